//! Chooses how a link names its run: by a share string, or by URL parameters, as the inverse of [`crate::Visit::start`].

use model::rules::{CheckQuorum, PreVote, Rule};
use model::wire::{ExportedRun, Start};

use super::embed_code::percent_encoded;
use super::url_params::Page;
use crate::{Player, Source};

/// The extensions that `paper=1` switches off.
const EXTENSIONS: [Rule; 2] = [Rule::PreVote(PreVote::On), Rule::CheckQuorum(CheckQuorum::On)];

impl Player {
    /// The share string for a link or for embed code. `None` if the page's parameters give that run, or if it is too long.
    pub fn share_string(&self, run: &ExportedRun, is_code: bool, is_at_moment: bool) -> Option<String> {
        let at_moment = run.share.clone()?;
        // In the code for a story, the audience presses the buttons.
        let is_for_audience = is_code && matches!(self.page(), Page::Home | Page::Lesson(_));
        match (is_for_audience, is_at_moment) {
            (true, true) => Some(run.so_far.clone()),
            (true, false) => None,
            (false, true) => Some(at_moment),
            (false, false) if self.is_as_prepared(run) => None,
            (false, false) => run.share_from_beginning.clone(),
        }
    }

    /// Whether nobody has acted on a run that the page has prepared. A game's opening has no commands here to compare.
    fn is_as_prepared(&self, run: &ExportedRun) -> bool {
        let is_untouched = if self.frame.game.is_some() {
            !self.frame.history.has_actions
        } else {
            run.identity == self.opening.identity()
        };
        is_untouched && matches!(self.source, Source::Prepared(_))
    }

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
