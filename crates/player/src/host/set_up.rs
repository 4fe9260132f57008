//! Writes the sandbox's set-up as URL parameters. It is the inverse of [`crate::Visit::start`].

use model::rules::{CheckQuorum, PreVote, Rule};
use model::wire::Start;

use super::embed_code::percent_encoded;
use super::url_params::Page;
use crate::Player;

/// The extensions that `paper=1` switches off.
const EXTENSIONS: [Rule; 2] = [Rule::PreVote(PreVote::On), Rule::CheckQuorum(CheckQuorum::On)];

impl Player {
    /// The parameters that start a new run with this run's servers, rules and options. `None` if the page's own URL
    /// does that, which a shared run or "Set-up" can change.
    pub fn set_up_parameters(&self) -> Option<Vec<String>> {
        let run = &self.opening;
        let of_url = Start { seed: run.seed, ..self.visit.start() };
        if self.page() != Page::Sandbox || run.without_commands() == of_url.without_commands() {
            return None;
        }

        let mut parameters = Vec::new();
        let mut rules = run.rules.clone();
        let mut options = run.options.clone();
        if run.is_from_paper() {
            let paper = Start::paper(run.seed);
            let is_on = |extension: &Rule| run.rules.iter().all(|rule| rule.pattern() != extension.pattern());
            parameters.push("paper=1".to_string());
            rules.retain(|rule| !paper.rules.contains(rule));
            rules.extend(EXTENSIONS.into_iter().filter(is_on));
            options.retain(|option| !paper.options.contains(option));
        } else {
            parameters.push("purchase=1".to_string());
        }

        parameters.extend(self.visit.settings.seed.map(|seed| format!("seed={seed}")));
        parameters.extend(run.servers.map(|servers| format!("servers={servers}")));
        for rule in rules {
            parameters.push(format!("rule={}:{}", rule.pattern(), percent_encoded(rule.value())));
        }
        for (name, value) in options {
            parameters.push(format!("option={name}:{value}"));
        }
        Some(parameters)
    }
}
