//! Assembles every page from its header, content and footer: the pages of each language, the root page
//! and the 404 page. `write_site` calls `Site` and writes the results. The content of specific pages
//! comes from the other modules.

pub mod class_questions;
mod exercises;
mod gallery;
mod glossary;
mod grading;
pub mod home_counterexample;
mod homework;
mod incidents;
mod lecturers;
pub mod lesson;
pub mod lesson_list;
mod navigation;
mod prepared_slides;
#[cfg(feature = "previews")]
mod preview_image;
mod principles;
mod progress_card;
mod question_picture;
mod text_pages;
mod your_raft;

use anyhow::{Context, Result};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use driver::lesson::Lesson;
use model::decisions::Decision;
use model::lesson::LessonId;
use model::wire::pack;
use model::words::Words;
use scene::rulebook::{CONCEPTS, RulebookState, SENTENCES};
use scene::text::headline::sentences;

use super::html::Html;
use super::preview::Preview;
use super::template::{Page, Template};
use super::words;
use crate::routes::{PageKind, Route};
use crate::stills;
use class_questions::ClassQuestion;
use home_counterexample::HomeCounterexample;
use model::words::toml_loader::Language;
use navigation::Navigation;
use text_pages::TextPage;

pub struct Site<'a> {
    pub template: &'a Template,
    /// All languages, the default one first.
    pub languages: &'a [Language],
    /// The URL at which the site will be published, without a trailing slash.
    pub url: Option<&'a str>,
    /// The counterexample for each wrong choice of the home page's rule.
    pub counterexamples: &'a [HomeCounterexample],
    /// The classroom questions.
    pub class_questions: &'a [ClassQuestion],
}

impl Site<'_> {
    /// Every page of every language, without the root page.
    pub fn pages(&self) -> Result<Vec<(Route, Page)>> {
        let of = |language: &Language| {
            let lang = language.lang;
            PageKind::all().map(move |kind| Route { lang, kind })
        };
        let routes = self.languages.iter().flat_map(of);
        routes.map(|route| Ok((route, self.page(route)?))).collect()
    }

    fn page(&self, route: Route) -> Result<Page> {
        let language = self.language(route.lang);
        let root = route.root();
        Ok(Page {
            title: language.words.text(&format!("{}.title", route.kind.name())).to_string(),
            attributes: self.html_attributes(route, &root),
            head: Html::concat([
                head(&language.words, route.kind),
                self.absolute_links(route, &route.path()),
                self.script(route.kind, &root),
            ]),
            body: self.body(language, route.kind, &root)?,
            root,
        })
    }

    /// The root page, which is the home page in the default language. It holds the other languages in
    /// `<template>` elements, from which `start.js` picks the user's language.
    pub fn root(&self) -> Result<String> {
        let (first, others) = self.languages.split_first().context("there is no language")?;
        let root = "./".to_string();
        let here = Route { lang: first.lang, kind: PageKind::Home };
        let mut attributes = self.html_attributes(here, &root);
        let languages: Vec<&str> = self.languages.iter().map(|language| language.lang).collect();
        attributes.push(("data-choose", languages.join(" ")));
        let mut body = vec![self.body(first, PageKind::Home, &root)?];
        for other in others {
            let attributes = [("lang", other.lang), ("data-title", other.words.text("home.title"))];
            body.push(Html::element("template", &attributes, self.body(other, PageKind::Home, &root)?));
        }
        let head = Html::concat([head(&first.words, PageKind::Home), self.absolute_links(here, "")]);
        let title = first.words.text("home.title").to_string();
        Ok(self.template.fill(&Page { attributes, root, title, head, body: Html::concat(body) }))
    }

    /// The 404 page. Web servers serve it at any path depth, so its links start at the root of the host.
    pub fn not_found(&self) -> String {
        let root = self.url.map_or("/".to_string(), |url| format!("{}/", path_of(url)));
        let first = &self.languages[0];
        let title = format!("{} · {}", first.words.text("lost.title"), first.words.text("site.name"));
        let texts = Html::concat(self.languages.iter().map(|language| not_found_section(language, &root)));
        self.template.fill(&Page {
            attributes: vec![("lang", first.lang.to_string())],
            root,
            title,
            head: Html::default(),
            body: Html::element("main", &[("class", "lost")], texts),
        })
    }

    /// A page that has become a section of the lecturers' page. `start.js` follows `data-moved`.
    pub fn moved(&self, language: &Language, anchor: &str) -> String {
        let target = format!("../{}#{anchor}", PageKind::Lecturers.path());
        let name = language.words.text("lecturers.link");
        let refresh =
            Html::void("meta", &[("http-equiv", "refresh"), ("content", &format!("0; url={target}"))]);
        self.template.fill(&Page {
            attributes: vec![
                ("lang", language.lang.to_string()),
                ("data-root", "../../".to_string()),
                ("data-moved", target.clone()),
            ],
            root: "../../".to_string(),
            title: language.words.text("lecturers.title").to_string(),
            head: Html::element("noscript", &[], refresh),
            body: Html::element(
                "main",
                &[("class", "text")],
                Html::element("a", &[("href", &target)], Html::text(name)),
            ),
        })
    }

    fn language(&self, lang: &str) -> &Language {
        self.languages
            .iter()
            .find(|language| language.lang == lang)
            .expect("addresses name languages that there are")
    }

    fn html_attributes(&self, route: Route, root: &str) -> Vec<(&'static str, String)> {
        let mut attributes = vec![
            ("lang", route.lang.to_string()),
            ("data-root", root.to_string()),
            ("data-build", self.template.build.clone()),
        ];
        attributes.extend(route.kind.data_page().map(|page| ("data-page", page.to_string())));
        attributes.extend(route.kind.lesson().map(|lesson| ("data-lesson", lesson.name().to_string())));
        let first = stills::first_responses(route.kind);
        attributes.extend(first.map(|first| ("data-first", STANDARD.encode(pack(&first)))));
        attributes.extend(self.asked(route.kind).map(|question| ("data-answer", question.answer.clone())));
        attributes
            .extend(self.asked(route.kind).and_then(|question| Some(("data-fix", question.fix.clone()?))));
        if let Some(counterexample) = self.counterexample(route.kind) {
            attributes.push(("data-view", "run".to_string()));
            attributes.push(("data-word", counterexample.word.id.to_string()));
            attributes.push(("data-counterexample", STANDARD.encode(pack(&counterexample.counterexample))));
        }
        attributes
    }

    fn asked(&self, kind: PageKind) -> Option<&ClassQuestion> {
        self.class_questions.iter().find(|class_question| kind == PageKind::Lesson(class_question.lesson.id))
    }

    fn counterexample(&self, kind: PageKind) -> Option<&HomeCounterexample> {
        self.counterexamples.iter().find(|counterexample| kind == PageKind::WrongRule(counterexample.word))
    }

    /// The `<head>` elements that need absolute URLs: canonical and alternate links, and link preview
    /// metadata. Empty if the site's URL is unknown.
    fn absolute_links(&self, route: Route, path: &str) -> Html {
        let Some(site) = self.url else { return Html::default() };
        let kind = route.kind;
        let preview = self.preview(route, &route.path()).map(|preview| preview.head());
        let link = |rel: &str, lang: &str, path: &str| {
            Html::void("link", &[("rel", rel), ("hreflang", lang), ("href", &format!("{site}/{path}"))])
        };
        let here = format!("{site}/{path}");
        let languages = self
            .languages
            .iter()
            .map(|language| link("alternate", language.lang, &Route { lang: language.lang, kind }.path()));
        let default = if kind == PageKind::Home {
            String::new()
        } else {
            Route { lang: self.languages[0].lang, kind }.path()
        };
        Html::concat(
            [Html::void("link", &[("rel", "canonical"), ("href", &here)])]
                .into_iter()
                .chain(languages)
                .chain([link("alternate", "x-default", &default)])
                .chain(preview),
        )
    }

    /// The link preview of a page. `None` for pages without a simulation, or if the site's URL is
    /// unknown.
    pub fn preview<'a>(&'a self, route: Route, path: &'a str) -> Option<Preview<'a>> {
        let site = self.url.filter(|_| route.kind.has_simulation())?;
        let words = &self.language(route.lang).words;
        Some(Preview { words, lang: route.lang, kind: route.kind, site, path })
    }

    fn body(&self, language: &Language, kind: PageKind, root: &str) -> Result<Html> {
        let words = &language.words;
        let navigation = Navigation { language, page: kind, root };
        if matches!(kind, PageKind::YourRaft | PageKind::Exercises) {
            return Ok(Html::concat([
                navigation.header(self.languages),
                if kind == PageKind::YourRaft { your_raft::main(words)? } else { exercises::main(words) },
                self.footer(language, root),
                words::own(language, kind)?,
            ]));
        }
        if !kind.has_simulation() {
            let text = TextPage {
                words,
                lang: language.lang,
                root,
                site: self.url,
                class_questions: self.class_questions,
            };
            return Ok(Html::concat([
                navigation.header(self.languages),
                text.main(kind)?,
                self.footer(language, root),
            ]));
        }
        let still = match self.counterexample(kind) {
            Some(counterexample) => counterexample.still(words)?,
            None => stills::still(kind, words)?,
        };
        let empty = |id: &str| Html::element("section", &[("id", id)], Html::default());
        let home = format!("{root}{}/", language.lang);
        let below = |content: Html| Html::element("section", &[("class", "below")], content);
        let rest = match kind {
            PageKind::Home | PageKind::WrongRule(_) => {
                let path = [("class", "path"), ("id", "patterns")];
                let path = Html::element("section", &path, lesson_list::path(words, &home)?);
                vec![path, navigation.columns(), empty("panels")]
            }
            PageKind::Lesson(id) => {
                let text = lesson::LessonArticle { words, lesson: Lesson::of(id), root };
                let card = if id == LessonId::Boss { progress_card::card(words)? } else { Html::default() };
                vec![below(text.article(card)?), empty("panels")]
            }
            PageKind::Sandbox => vec![empty("panels"), below(part(words, kind, "try"))],
            PageKind::Editor => vec![questions(words)],
            _ => vec![empty("panels")],
        };
        let heading = match self.counterexample(kind) {
            Some(counterexample) => counterexample.heading_and_steps(words),
            None => heading(words, kind),
        };
        // The rulebook, the editor and shared counterexamples cannot open with a classroom question.
        let question = match kind {
            PageKind::Rulebook | PageKind::WrongRule(_) | PageKind::Editor => Html::default(),
            _ => {
                let path = Route { lang: language.lang, kind }.path();
                class_questions::place(self.asked(kind), words, self.url, &path)
            }
        };
        let is_home = kind.data_page() == Some("home");
        let first_screen = [
            text(words, kind, heading),
            if is_home { navigation.first_lesson() } else { Html::default() },
            Html::element("section", &[("id", "stage")], still),
        ];
        let first_screen = Html::element("div", &[("class", "screen")], Html::concat(first_screen));
        let main = Html::concat([question, first_screen, Html::concat(rest)]);
        Ok(Html::concat([
            navigation.header(self.languages),
            Html::element("main", &[("class", "play")], main),
            self.footer(language, root),
            words::own(language, kind)?,
        ]))
    }

    /// The `<script>` element of a page that has its own script. The single-file build inlines these
    /// scripts in its own head instead.
    fn script(&self, kind: PageKind, root: &str) -> Html {
        let names: &[&str] = match kind {
            PageKind::Lecturers => &["lecturers.js"],
            PageKind::Homework => &["lecturers.js", "grading.js"],
            PageKind::Exercises => &["exercises.js"],
            PageKind::YourRaft => &["your-raft.js"],
            _ => &[],
        };
        let urls = names.iter().map(|name| format!("{root}{}/{name}", self.template.folder()));
        Html::concat(urls.map(|url| Html::element("script", &[("src", &url)], Html::default())))
    }

    fn footer(&self, language: &Language, root: &str) -> Html {
        let link = |kind: PageKind| {
            let url = format!("{root}{}", Route { lang: language.lang, kind }.path());
            let name = Html::text(language.words.text(&format!("{}.link", kind.name())));
            Html::element("a", &[("href", &url)], name)
        };
        let dot = Html::text(" · ");
        let others = [PageKind::Evidence, PageKind::Glossary, PageKind::Lecturers, PageKind::Homework];
        let others = others.map(|kind| Html::concat([dot.clone(), link(kind)]));
        let links = Html::concat([link(PageKind::YourRaft)].into_iter().chain(others));
        footer(&language.words, &self.template.build, links)
    }
}

fn head(words: &Words, kind: PageKind) -> Html {
    let title = words.text(&format!("{}.title", kind.name())).to_string();
    let description = words.text(&format!("{}.description", kind.name())).to_string();
    Html::concat([
        Html::void("meta", &[("name", "description"), ("content", &description)]),
        Html::void("meta", &[("property", "og:title"), ("content", &title)]),
        Html::void("meta", &[("property", "og:description"), ("content", &description)]),
    ])
}

/// The text beside the stage.
fn text(words: &Words, kind: PageKind, heading: Html) -> Html {
    let rules = if kind == PageKind::Rulebook { rules(words) } else { Html::default() };
    let attributes = [("id", "lesson"), ("aria-labelledby", "heading")];
    Html::element("section", &attributes, Html::concat([heading, rules]))
}

/// Wraps each sentence in a `<span>`, so that lines break between short sentences instead of within
/// them.
pub fn sentence_spans(sentences: &[&str]) -> Html {
    let span =
        |sentence: &&str| Html::concat([Html::element("span", &[], Html::text(sentence)), Html::text(" ")]);
    Html::concat(sentences.iter().map(span))
}

/// The page's heading and goal. A lesson shows its title and then its opening prompt as the heading, as
/// the app does.
pub fn heading(words: &Words, kind: PageKind) -> Html {
    let name = if kind == PageKind::Sandbox { "what-if" } else { kind.name() };
    let text_of = |part: &str| Html::text(words.text(&format!("{name}.{part}")));
    if let PageKind::Lesson(id) = kind {
        let opening = sentence_spans(&sentences(words.text(&format!("{id}.game.opening"))));
        return Html::concat([
            Html::element(
                "p",
                &[("class", "kicker")],
                Html::element("a", &[("href", "../#patterns")], text_of("link")),
            ),
            Html::element("h1", &[("id", "heading")], opening),
            noscript_note(words),
        ]);
    }
    let (heading, goal) = match kind {
        PageKind::Bug(_) => ("link", "description"),
        PageKind::Sandbox => ("normal", "normal-more"),
        _ => ("heading", "goal"),
    };
    // A phone shows only the first sentence of the home page's subtitle.
    let goal = match kind {
        PageKind::Home => sentence_spans(&sentences(words.text("home.goal"))),
        _ => text_of(goal),
    };
    Html::concat([
        Html::element("h1", &[("id", "heading")], text_of(heading)),
        Html::element("p", &[("class", "goal")], goal),
        if kind.has_simulation() { noscript_note(words) } else { Html::default() },
    ])
}

/// The editor's `<noscript>` fallback: a list of the decision functions. Each item has an id, so that
/// links to a task still have a target.
fn questions(words: &Words) -> Html {
    let question = |decision: Decision| {
        let name = decision.signature().name;
        let text = format!("{name}: {}", words.text(&format!("write.about.{name}")));
        Html::element("li", &[("id", name)], Html::text(&text))
    };
    Html::element("noscript", &[], Html::element("ol", &[], Html::concat(Decision::ALL.map(question))))
}

pub fn noscript_note(words: &Words) -> Html {
    let note = Html::element("p", &[("class", "note")], Html::text(words.text("site.noscript")));
    Html::element("noscript", &[], note)
}

/// A heading and an ordered list of the page's numbered texts under the key `name`.
fn part(words: &Words, kind: PageKind, name: &str) -> Html {
    let prefix = format!("{}.{name}.", kind.name());
    let items = words
        .iter()
        .filter(|(key, _)| key.starts_with(&prefix))
        .map(|(_, text)| Html::element("li", &[], Html::text(text)));
    let heading = Html::element("h2", &[], Html::text(words.text(&format!("parts.{name}"))));
    Html::concat([heading, Html::element("ol", &[("class", name)], Html::concat(items))])
}

/// The rulebook as plain text, shown until the app replaces it with the editable version.
fn rules(words: &Words) -> Html {
    let book = RulebookState::default();
    let rule = |number: usize| {
        let names: Vec<String> = CONCEPTS[number - 1].iter().map(|concept| concept.label(words)).collect();
        let text = format!("{}: {}", names.join(", "), book.sentence_text(number, words));
        Html::element("li", &[], Html::text(&text))
    };
    Html::element("ol", &[], Html::concat((1..SENTENCES).map(rule)))
}

fn footer(words: &Words, build: &str, links: Html) -> Html {
    let line = |key: &str| Html::element("p", &[], Html::text(words.text(key)));
    let build = Html::element(
        "p",
        &[("class", "build")],
        Html::text(&format!("{} {build}", words.text("site.build"))),
    );
    Html::element(
        "footer",
        &[("class", "site")],
        Html::concat([
            Html::element("p", &[], links),
            line("site.private"),
            line("site.source"),
            line("site.licence"),
            build,
        ]),
    )
}

fn not_found_section(language: &Language, root: &str) -> Html {
    let words = &language.words;
    let link = |url: &str, key: &str| {
        Html::element("li", &[], Html::element("a", &[("href", url)], Html::text(words.text(key))))
    };
    let links = PageKind::all()
        .filter(|kind| !matches!(kind, PageKind::Bug(_) | PageKind::WrongRule(_)))
        .map(|kind| {
            let path = Route { lang: language.lang, kind }.path();
            link(&format!("{root}{path}"), &format!("{}.link", kind.name()))
        });
    Html::element(
        "section",
        &[("lang", language.lang)],
        Html::concat([
            Html::element("h1", &[], Html::text(words.text("lost.title"))),
            Html::element("p", &[], Html::text(words.text("lost.text"))),
            Html::element("ul", &[], Html::concat(links)),
        ]),
    )
}

/// The path of a URL such as `https://example.org/playground`, without a trailing slash.
fn path_of(site: &str) -> &str {
    let behind_scheme = site.find("://").map_or(0, |at| at + 3);
    site[behind_scheme..].find('/').map_or("", |at| &site[behind_scheme + at..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_contract_names_every_page() {
        let contract = include_str!("../../../../docs/contract.md");
        // The contract gives only examples of incident and bug pages.
        let is_named = |kind: &PageKind| match kind {
            PageKind::Bug(_) => false,
            PageKind::Lesson(id) => !LessonId::INCIDENTS.contains(id),
            _ => true,
        };
        for kind in PageKind::all().filter(is_named) {
            let url = format!("`/<lang>/{}`", kind.path());
            let of_home = kind == PageKind::Home && contract.contains("`/ko/`, `/en/`");
            assert!(of_home || contract.contains(&url), "docs/contract.md lacks {url}");
        }
    }
}
