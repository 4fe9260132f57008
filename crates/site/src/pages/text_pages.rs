//! Generates the main content of the pages without a simulation: the gallery, the evidence
//! page and the lecturers' page. The glossary, incident and bug pages have their own modules.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use model::host::embed_code::{EmbedCode, EmbedTarget, SIZE_BELOW_HEADING as SIZE};
use model::promise::PromiseId;
use model::wire::VERSION;
use model::words::{Args, Words, grouped, plain};
use scene::text::concepts::Concept;
use scene::text::promises::group_key;
use simulation::promise::Promises;

use super::class_questions::ClassQuestion;
use super::heading;
use super::principles;
use super::{glossary, incidents, lecturers, prepared_slides};
use crate::html::Html;
use crate::routes::{PageKind, Route};

/// The placeholder in examples when the site's URL is unknown.
const PLACEHOLDER_URL: &str = "https://example.org/playground";

/// The checks on the page "How do we know?": the text key of each, and the command that reproduces it.
const CHECKS: [(&str, &str); 6] = [
    ("orders", "cargo run -p replay -- evidence"),
    ("notices", "cargo run -p replay -- evidence"),
    ("runs", "cargo run -p replay -- hunt --seeds 0..10000"),
    ("answers", "cargo run -p replay -- evidence"),
    ("breaker", "cargo run -p replay -- evidence"),
    ("same", "cargo xtask test"),
];

type Parameters = &'static [(&'static str, &'static str)];

/// The gallery's iframes: the text key, the page and the URL parameters of each.
const EXAMPLES: [(&str, PageKind, Parameters); 4] = [
    ("plain", PageKind::Lesson(model::lesson::LessonId::Heartbeat), &[]),
    (
        "dark",
        PageKind::Lesson(model::lesson::LessonId::MajorityQuorum),
        &[("theme", "dark"), ("speed", "0.25")],
    ),
    ("stage", PageKind::Sandbox, &[("controls", "none"), ("seed", "7"), ("purchase", "1")]),
    ("wrong", PageKind::Sandbox, &[("rule", "dedupe:off"), ("seed", "7"), ("purchase", "1")]),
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
            PageKind::StepByStep => self.prepared_slides()?,
            PageKind::Gallery => self.gallery(),
            PageKind::Glossary => {
                Html::concat([glossary::entries(self.words)?, principles::section(self.words)])
            }
            PageKind::Evidence => self.evidence()?,
            _ => self.lecturers()?,
        };
        let heading = heading(self.words, kind);
        let is_wide = matches!(kind, PageKind::Incidents | PageKind::Lecturers | PageKind::StepByStep);
        let class = if is_wide { "text wide" } else { "text" };
        Ok(Html::element("main", &[("class", class)], Html::concat([heading, parts])))
    }

    fn text(&self, key: &str) -> String {
        self.words.text(key).to_string()
    }

    fn html(&self, key: &str) -> Html {
        Html::text(self.words.text(key))
    }

    fn h2(&self, key: &str) -> Html {
        Html::element("h2", &[], self.html(key))
    }

    fn p(&self, key: &str) -> Html {
        Html::element("p", &[], self.html(key))
    }

    /// An ordered list of the numbered texts under a key.
    fn list(&self, key: &str) -> Html {
        let prefix = format!("{key}.");
        let items = self.words.iter().filter(|(key, _)| key.starts_with(&prefix));
        Html::element(
            "ol",
            &[],
            Html::concat(items.map(|(_, text)| Html::element("li", &[], Html::text(text)))),
        )
    }

    fn lecturers(&self) -> Result<Html> {
        let mut version = Args::new();
        version.insert("version".to_string(), plain(VERSION));
        let cite = Html::element("p", &[], Html::text(&self.words.fill("lecturers.cite-text", &version)));
        Ok(Html::concat([
            lecturers::errands(self.class_questions, self.words, self.lang, self.site)?,
            self.h2("lecturers.slides"),
            self.list("lecturers.embed"),
            self.h2("lecturers.cite"),
            cite,
            self.h2("lecturers.privacy"),
            self.p("lecturers.privacy-text"),
        ]))
    }

    fn prepared_slides(&self) -> Result<Html> {
        let slides = prepared_slides::slide_list(self.words)?;
        Ok(Html::concat([slides, self.h2("lecturers.slides"), self.list("step-by-step.tip")]))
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

    fn gallery(&self) -> Html {
        let examples = EXAMPLES.iter().map(|(name, kind, parameters)| self.example(name, *kind, parameters));
        let formats = EmbedTarget::ALL.into_iter().map(|format| self.place(format));
        Html::concat(examples.chain([self.h2("gallery.places"), self.p("gallery.places-how")]).chain(formats))
    }

    fn example(&self, name: &str, kind: PageKind, parameters: &[(&str, &str)]) -> Html {
        let path = Route { lang: self.lang, kind }.path();
        let title = self.text(&format!("gallery.example.{name}"));
        let here = self.embed_code(format!("{}{path}", self.root), &title, parameters).url(EmbedTarget::Html);
        let elsewhere = self.embed_code(self.absolute(&path), &title, parameters).snippet(EmbedTarget::Html);
        let (width, height) = (SIZE.0.to_string(), SIZE.1.to_string());
        let frame = [
            ("src", here.as_str()),
            ("title", title.as_str()),
            ("width", &width),
            ("height", &height),
            ("loading", "lazy"),
            ("allow", "fullscreen; clipboard-write; web-share"),
        ];
        Html::concat([
            Html::element("h2", &[], Html::text(&title)),
            self.p(&format!("gallery.example.{name}-why")),
            Html::element("iframe", &frame, Html::default()),
            self.copyable_snippet(&elsewhere),
        ])
    }

    fn place(&self, place: EmbedTarget) -> Html {
        let kind = EXAMPLES[0].1;
        let path = self.absolute(&Route { lang: self.lang, kind }.path());
        let title = self.text(&format!("{}.title", kind.name()));
        Html::concat([
            Html::element("h3", &[], self.html(&format!("share.place-{}", place.name()))),
            self.p(&format!("share.note-{}", place.name())),
            Html::element("pre", &[], Html::text(&self.embed_code(path, &title, &[]).snippet(place))),
        ])
    }

    fn copyable_snippet(&self, snippet: &str) -> Html {
        let summary = Html::element("summary", &[], self.html("gallery.copy"));
        let code = Html::element("pre", &[], Html::text(snippet));
        Html::element("details", &[], Html::concat([summary, code]))
    }

    fn absolute(&self, path: &str) -> String {
        format!("{}/{path}", self.site.unwrap_or(PLACEHOLDER_URL))
    }

    fn embed_code(&self, page: String, title: &str, parameters: &[(&str, &str)]) -> EmbedCode {
        let kept = parameters.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
        EmbedCode { parameters: kept, size: SIZE, ..EmbedCode::new(page, title.to_string()) }
    }
}
