//! Generates the main content of the pages without a simulation. The evidence page is here, and the others
//! have modules of their own.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use maud::{Html, html};
use model::promise::PromiseId;
use model::words::{Args, Words, grouped, plain};
use scene::text::concepts::Concept;
use scene::text::promises::group_key;
use simulation::promise::Promises;

use super::class_questions::ClassQuestion;
use super::{glossary, heading, homework, incidents, list_items, principles};
use crate::routes::PageKind;

/// The checks on the page "How do we know?": the text key of each, and the command that reproduces it.
const CHECKS: [(&str, &str); 6] = [
    ("orders", "cargo run --profile cli -p replay -- evidence"),
    ("notices", "cargo run --profile cli -p replay -- evidence"),
    ("runs", "cargo run -p replay -- hunt --seeds 0..10000"),
    ("answers", "cargo run --profile cli -p replay -- evidence"),
    ("breaker", "cargo run --profile cli -p replay -- evidence"),
    ("same", "cargo xtask test"),
];

pub(super) struct TextPage<'a> {
    pub words: &'a Words,
    pub lang: &'static str,
    /// The URL at which the site will be published.
    pub site: Option<&'a str>,
    /// The classroom questions.
    pub class_questions: &'a [ClassQuestion],
}

impl TextPage<'_> {
    pub(super) fn main(&self, kind: PageKind) -> Result<Html> {
        let parts = match kind {
            PageKind::Incidents => incidents::cards(self.words),
            PageKind::Bug(bug) => incidents::bug_page(bug, self.words),
            PageKind::Homework => homework::section(self.words)?,
            PageKind::Glossary => {
                html! { (glossary::entries(self.words)?) (principles::section(self.words, "../")) }
            }
            PageKind::Evidence => self.evidence()?,
            _ => return self.lecturers(),
        };

        let is_wide = matches!(kind, PageKind::Incidents | PageKind::Homework);
        Ok(html! { main.text.wide[is_wide] { (heading(self.words, kind)) (parts) } })
    }

    /// The promises, the checks behind them with their figures, and the limits of these checks.
    fn evidence(&self) -> Result<Html> {
        let figures: BTreeMap<String, u64> =
            toml::from_str(include_str!("../../../../docs/evidence.toml")).context("docs/evidence.toml")?;
        let figures: Args =
            figures.into_iter().map(|(name, figure)| (name, plain(grouped(figure as i64)))).collect();
        let text = |key: &str| self.words.text(&format!("evidence.{key}"));
        Ok(html! {
            h2 { (text("promises")) }
            (self.promises())
            @for (name, command) in CHECKS {
                h2 { (text(name)) }
                p { (self.words.fill(&format!("evidence.{name}-how"), &figures)) }
                p { (text("repeat")) " " code { (command) } }
            }
            h2 { (text("limits")) }
            ol { (list_items(self.words, "evidence.limit")) }
        })
    }

    /// The standard name and the statement of each promise, in groups.
    fn promises(&self) -> Html {
        let promises: Vec<PromiseId> =
            Promises::default().verdicts().into_iter().map(|(name, _)| name).collect();
        html! {
            @for group in promises.chunk_by(|one, next| group_key(*one) == group_key(*next)) {
                h3 { (self.words.text(&group_key(group[0]))) }
                ul.properties {
                    @for promise in group {
                        li {
                            (glossary::label(Concept::of_promise(*promise), self.words))
                            p { (self.words.text(&format!("promise.{promise}"))) }
                        }
                    }
                }
            }
        }
    }
}
