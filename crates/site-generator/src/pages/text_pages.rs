//! Generates the main content of the pages without a simulation. The evidence page is here, and the others have modules
//! of their own.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use model::promise::PromiseId;
use model::words::{Args, Words, grouped, plain};
use scene::text::concepts::Concept;
use scene::text::promises::group_key;
use simulation::promise::Promises;

use super::class_questions::ClassQuestion;
use super::heading;
use super::principles;
use super::{glossary, homework, incidents};
use crate::html::Html;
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

pub struct TextPage<'a> {
    pub words: &'a Words,
    pub lang: &'static str,
    /// The relative URL of the site's root.
    pub root: &'a str,
    /// The URL at which the site will be published.
    pub site: Option<&'a str>,
    /// The classroom questions.
    pub class_questions: &'a [ClassQuestion],
}

impl TextPage<'_> {
    pub fn main(&self, kind: PageKind) -> Result<Html> {
        let parts = match kind {
            PageKind::Incidents => incidents::cards(self.words)?,
            PageKind::Bug(bug) => incidents::bug_page(bug, self.words),
            PageKind::Homework => homework::section(self.words)?,
            PageKind::Glossary => {
                Html::concat([glossary::entries(self.words)?, principles::section(self.words)])
            }
            PageKind::Evidence => self.evidence()?,
            _ => self.lecturers()?,
        };
        let heading = heading(self.words, kind);
        let is_wide = matches!(kind, PageKind::Incidents | PageKind::Lecturers | PageKind::Homework);
        let class = if is_wide { "text wide" } else { "text" };
        Ok(Html::element("main", &[("class", class)], Html::concat([heading, parts])))
    }

    pub(super) fn html(&self, key: &str) -> Html {
        Html::text(self.words.text(key))
    }

    pub(super) fn h2(&self, key: &str) -> Html {
        Html::element("h2", &[], self.html(key))
    }

    pub(super) fn p(&self, key: &str) -> Html {
        Html::element("p", &[], self.html(key))
    }

    /// An ordered list of the numbered texts under a key.
    pub(super) fn list(&self, key: &str) -> Html {
        let prefix = format!("{key}.");
        let items = self.words.iter().filter(|(key, _)| key.starts_with(&prefix));
        Html::element(
            "ol",
            &[],
            Html::concat(items.map(|(_, text)| Html::element("li", &[], Html::text(text)))),
        )
    }

    /// The promises, the checks behind them with their figures, and the limits of these checks.
    fn evidence(&self) -> Result<Html> {
        let figures: BTreeMap<String, u64> =
            toml::from_str(include_str!("../../../../docs/evidence.toml")).context("docs/evidence.toml")?;
        let figures: Args =
            figures.into_iter().map(|(name, figure)| (name, plain(grouped(figure as i64)))).collect();
        let checks = CHECKS.iter().map(|(name, command)| {
            let command = Html::element("code", &[], Html::text(command));
            Html::concat([
                self.h2(&format!("evidence.{name}")),
                Html::element(
                    "p",
                    &[],
                    Html::text(&self.words.fill(&format!("evidence.{name}-how"), &figures)),
                ),
                Html::element(
                    "p",
                    &[],
                    Html::concat([self.html("evidence.repeat"), Html::text(" "), command]),
                ),
            ])
        });
        Ok(Html::concat([
            self.h2("evidence.promises"),
            self.promises(),
            Html::concat(checks),
            self.h2("evidence.limits"),
            self.list("evidence.limit"),
        ]))
    }

    /// The standard name and the statement of each promise, in groups.
    fn promises(&self) -> Html {
        let promises: Vec<PromiseId> =
            Promises::default().verdicts().into_iter().map(|(name, _)| name).collect();
        let item = |promise: &PromiseId| {
            let label = glossary::label(Concept::of_promise(*promise), self.words);
            Html::element("li", &[], Html::concat([label, self.p(&format!("promise.{promise}"))]))
        };
        Html::concat(promises.chunk_by(|one, next| group_key(*one) == group_key(*next)).flat_map(|group| {
            let items = Html::element("ul", &[("class", "properties")], Html::concat(group.iter().map(item)));
            [Html::element("h3", &[], self.html(&group_key(group[0]))), items]
        }))
    }
}
