//! Assembles every page from its header, content and footer: the pages of each language, the root page
//! and the 404 page. `write_site` calls `Site` and writes the results. The content of specific pages
//! comes from the other modules.

use anyhow::{Context, Result};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use model::decisions::Decision;
use model::lesson::LessonId;
use model::wire::pack;
use model::words::Words;
use scene::headline::sentences;
use scene::rulebook::{Book, SENTENCES};
use scene::wrong_word::{WRONG_WORDS, WrongWord};
use simulation::lesson::Lesson;

use super::card;
use super::happened::{BUGS, Bug};
use super::harm::Harm;
use super::html::Html;
use super::lesson;
use super::path;
use super::picture;
use super::preview::Preview;
use super::slides::{self, Asked};
use super::template::{Page, Template};
use super::text_pages::Text;
use super::words;
use super::your_raft;
use model::texts::Language;

/// The pages that every language has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Home,
    Sandbox,
    Rulebook,
    /// The home page with a wrong choice in its rule, as opened from a shared link.
    Broken(&'static WrongWord),
    /// A lesson or an incident.
    Lesson(LessonId),
    /// The list of real-world incidents and common implementation bugs.
    Happened,
    /// The page of one common implementation bug.
    Bug(&'static Bug),
    /// Questions for slides and handouts, homework, and how to embed and cite the site.
    Lecturers,
    /// Examples of embedded frames.
    Gallery,
    Glossary,
    /// "How do we know?": the checks that the simulation has passed.
    Evidence,
    /// Plays back trace files and logs from the user's own servers.
    YourRaft,
    /// The editor, where the user writes the servers' decision functions.
    Write,
}

impl Kind {
    /// All kinds of pages, with the lessons in order.
    pub fn all() -> impl Iterator<Item = Kind> {
        let lessons = Lesson::ALL.iter().chain(Lesson::INCIDENTS).map(|lesson| Kind::Lesson(lesson.id));
        let first = [Kind::Home, Kind::Rulebook, Kind::Write, Kind::Happened, Kind::YourRaft, Kind::Sandbox];
        let texts = [Kind::Lecturers, Kind::Gallery, Kind::Glossary, Kind::Evidence];
        let others = BUGS.iter().map(Kind::Bug).chain(WRONG_WORDS.iter().map(Kind::Broken));
        first.into_iter().chain(lessons).chain(others).chain(texts)
    }

    /// The value of `data-page`, which only pages with a simulation have.
    fn data_page(self) -> Option<&'static str> {
        match self {
            Kind::Home | Kind::Broken(_) => Some("home"),
            Kind::Sandbox => Some("sandbox"),
            Kind::Rulebook => Some("rulebook"),
            Kind::Lesson(_) => Some("lesson"),
            Kind::YourRaft => Some("recording"),
            Kind::Write => Some("write"),
            _ => None,
        }
    }

    /// The prefix of the page's text keys in `words/`. Except for the home page, it is also the URL path
    /// segment.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Home => "home",
            Kind::Sandbox => "sandbox",
            Kind::Rulebook => "rulebook",
            Kind::Lesson(lesson) => lesson.name(),
            Kind::Happened => "happened",
            Kind::Bug(bug) => bug.id,
            Kind::Broken(word) => word.id,
            Kind::Lecturers => "lecturers",
            Kind::Gallery => "gallery",
            Kind::Glossary => "glossary",
            Kind::Evidence => "evidence",
            Kind::YourRaft => "your-raft",
            Kind::Write => "write",
        }
    }

    fn has_simulation(self) -> bool {
        self.data_page().is_some()
    }

    /// The path relative to the language's folder.
    fn path(self) -> String {
        match self {
            Kind::Home => String::new(),
            _ => format!("{}/", self.name()),
        }
    }

    pub fn lesson(self) -> Option<LessonId> {
        match self {
            Kind::Lesson(lesson) => Some(lesson),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address {
    pub lang: &'static str,
    pub kind: Kind,
}

impl Address {
    /// The path relative to the site's root, with a trailing slash.
    pub fn path(self) -> String {
        format!("{}/{}", self.lang, self.kind.path())
    }

    fn root(self) -> String {
        "../".repeat(self.path().matches('/').count())
    }
}

pub struct Site<'a> {
    pub template: &'a Template,
    /// All languages, the default one first.
    pub languages: &'a [Language],
    /// The URL at which the site will be published, without a trailing slash.
    pub address: Option<&'a str>,
    /// The counterexample for each wrong choice of the home page's rule.
    pub harms: &'a [Harm],
    /// The classroom questions.
    pub asked: &'a [Asked],
}

impl Site<'_> {
    /// Every page of every language, without the root page.
    pub fn pages(&self) -> Result<Vec<(Address, Page)>> {
        let of = |language: &Language| {
            let lang = language.lang;
            Kind::all().map(move |kind| Address { lang, kind })
        };
        let addresses = self.languages.iter().flat_map(of);
        addresses.map(|address| Ok((address, self.page(address)?))).collect()
    }

    fn page(&self, address: Address) -> Result<Page> {
        let language = self.language(address.lang);
        let root = address.root();
        Ok(Page {
            title: language.words.text(&format!("{}.title", address.kind.name())).to_string(),
            attributes: self.html_attributes(address, &root),
            head: Html::all([
                head(&language.words, address.kind),
                self.absolute(address, &address.path()),
                self.script(address.kind, &root),
            ]),
            body: self.body(language, address.kind, &root)?,
            root,
        })
    }

    /// The root page, which is the home page in the default language. It holds the other languages in
    /// `<template>` elements, from which `start.js` picks the user's language.
    pub fn root(&self) -> Result<String> {
        let (first, others) = self.languages.split_first().context("there is no language")?;
        let root = "./".to_string();
        let here = Address { lang: first.lang, kind: Kind::Home };
        let mut attributes = self.html_attributes(here, &root);
        let languages: Vec<&str> = self.languages.iter().map(|language| language.lang).collect();
        attributes.push(("data-choose", languages.join(" ")));
        let mut body = vec![self.body(first, Kind::Home, &root)?];
        for other in others {
            let attributes = [("lang", other.lang), ("data-title", other.words.text("home.title"))];
            body.push(Html::element("template", &attributes, self.body(other, Kind::Home, &root)?));
        }
        let head = Html::all([head(&first.words, Kind::Home), self.absolute(here, "")]);
        let title = first.words.text("home.title").to_string();
        Ok(self.template.fill(&Page { attributes, root, title, head, body: Html::all(body) }))
    }

    /// The 404 page. Web servers serve it at any path depth, so its links start at the root of the host.
    pub fn not_found(&self) -> String {
        let root = self.address.map_or("/".to_string(), |address| format!("{}/", path_of(address)));
        let first = &self.languages[0];
        let title = format!("{} · {}", first.words.text("lost.title"), first.words.text("site.name"));
        let texts = Html::all(self.languages.iter().map(|language| lost_in(language, &root)));
        self.template.fill(&Page {
            attributes: vec![("lang", first.lang.to_string())],
            root,
            title,
            head: Html::default(),
            body: Html::element("main", &[("class", "lost")], texts),
        })
    }

    fn language(&self, lang: &str) -> &Language {
        self.languages
            .iter()
            .find(|language| language.lang == lang)
            .expect("addresses name languages that there are")
    }

    fn html_attributes(&self, address: Address, root: &str) -> Vec<(&'static str, String)> {
        let mut attributes = vec![
            ("lang", address.lang.to_string()),
            ("data-root", root.to_string()),
            ("data-build", self.template.build.clone()),
        ];
        attributes.extend(address.kind.data_page().map(|page| ("data-page", page.to_string())));
        attributes.extend(address.kind.lesson().map(|lesson| ("data-lesson", lesson.name().to_string())));
        let first = picture::first(address.kind);
        attributes.extend(first.map(|first| ("data-first", STANDARD.encode(pack(&first)))));
        attributes.extend(self.asked(address.kind).map(|asked| ("data-answer", asked.answer.clone())));
        attributes.extend(self.asked(address.kind).and_then(|asked| Some(("data-fix", asked.fix.clone()?))));
        if let Some(harm) = self.harm(address.kind) {
            attributes.push(("data-view", "run".to_string()));
            attributes.push(("data-word", harm.word.id.to_string()));
            attributes.push(("data-disaster", STANDARD.encode(pack(&harm.disaster))));
        }
        attributes
    }

    fn asked(&self, kind: Kind) -> Option<&Asked> {
        self.asked.iter().find(|asked| kind == Kind::Lesson(asked.lesson.id))
    }

    fn harm(&self, kind: Kind) -> Option<&Harm> {
        self.harms.iter().find(|harm| kind == Kind::Broken(harm.word))
    }

    /// The `<head>` elements that need absolute URLs: canonical and alternate links, and link preview
    /// metadata. Empty if the site's URL is unknown.
    fn absolute(&self, address: Address, path: &str) -> Html {
        let Some(site) = self.address else { return Html::default() };
        let kind = address.kind;
        let preview = self.preview(address, &address.path()).map(|preview| preview.head());
        let link = |rel: &str, lang: &str, path: &str| {
            Html::void("link", &[("rel", rel), ("hreflang", lang), ("href", &format!("{site}/{path}"))])
        };
        let here = format!("{site}/{path}");
        let languages = self
            .languages
            .iter()
            .map(|language| link("alternate", language.lang, &Address { lang: language.lang, kind }.path()));
        let default = if kind == Kind::Home {
            String::new()
        } else {
            Address { lang: self.languages[0].lang, kind }.path()
        };
        Html::all(
            [Html::void("link", &[("rel", "canonical"), ("href", &here)])]
                .into_iter()
                .chain(languages)
                .chain([link("alternate", "x-default", &default)])
                .chain(preview),
        )
    }

    /// The link preview of a page. `None` for pages without a simulation, or if the site's URL is
    /// unknown.
    pub fn preview<'a>(&'a self, address: Address, path: &'a str) -> Option<Preview<'a>> {
        let site = self.address.filter(|_| address.kind.has_simulation())?;
        let words = &self.language(address.lang).words;
        Some(Preview { words, lang: address.lang, kind: address.kind, site, path })
    }

    fn body(&self, language: &Language, kind: Kind, root: &str) -> Result<Html> {
        let words = &language.words;
        if kind == Kind::YourRaft {
            return Ok(Html::all([
                self.header(language, kind, root),
                your_raft::main(words)?,
                self.footer(language, root),
                words::own(language, kind)?,
            ]));
        }
        if !kind.has_simulation() {
            let text = Text { words, lang: language.lang, root, site: self.address, asked: self.asked };
            return Ok(Html::all([
                self.header(language, kind, root),
                text.main(kind)?,
                self.footer(language, root),
            ]));
        }
        let still = match self.harm(kind) {
            Some(harm) => harm.still(words)?,
            None => picture::still(kind, words)?,
        };
        let empty = |id: &str| Html::element("section", &[("id", id)], Html::default());
        let home = format!("{root}{}/", language.lang);
        let below = |inside: Html| Html::element("section", &[("class", "below")], inside);
        let rest = match kind {
            Kind::Home | Kind::Broken(_) => {
                let path = [("class", "path"), ("id", "patterns")];
                let path = Html::element("section", &path, path::path(words, &home)?);
                vec![path, empty("panels"), below(path::principles(words, &home))]
            }
            Kind::Lesson(id) => {
                let text = lesson::Text { words, lesson: Lesson::of(id), root };
                let card = if id == LessonId::Boss { card::card(words)? } else { Html::default() };
                vec![card, below(text.article()), empty("panels")]
            }
            Kind::Sandbox => vec![empty("panels"), below(part(words, kind, "try"))],
            Kind::Write => vec![questions(words)],
            _ => vec![empty("panels")],
        };
        let heading = match self.harm(kind) {
            Some(harm) => harm.told(words),
            None => heading(words, kind),
        };
        // The rulebook, the editor and shared counterexamples cannot open with a classroom question.
        let question = match kind {
            Kind::Rulebook | Kind::Broken(_) | Kind::Write => Html::default(),
            _ => {
                let path = Address { lang: language.lang, kind }.path();
                slides::place(self.asked(kind), words, self.address, &path)
            }
        };
        let in_sight = [text(words, kind, heading), Html::element("section", &[("id", "stage")], still)];
        let in_sight = Html::element("div", &[("class", "screen")], Html::all(in_sight));
        let main = Html::all([question, in_sight, Html::all(rest)]);
        Ok(Html::all([
            self.header(language, kind, root),
            Html::element("main", &[("class", "play")], main),
            self.footer(language, root),
            words::own(language, kind)?,
        ]))
    }

    /// The `<script>` element of a page that has its own script. The single-file build inlines these
    /// scripts in its own head instead.
    fn script(&self, kind: Kind, root: &str) -> Html {
        let name = match kind {
            Kind::Lecturers => "lecturers.js",
            Kind::YourRaft => "your-raft.js",
            _ => return Html::default(),
        };
        let address = format!("{root}{}/{name}", self.template.folder());
        Html::element("script", &[("src", &address)], Html::default())
    }

    fn footer(&self, language: &Language, root: &str) -> Html {
        let link = |kind: Kind| {
            let address = format!("{root}{}", Address { lang: language.lang, kind }.path());
            let name = Html::text(language.words.text(&format!("{}.link", kind.name())));
            Html::element("a", &[("href", &address)], name)
        };
        let dot = Html::text(" · ");
        let others = [Kind::Evidence, Kind::Glossary, Kind::Lecturers, Kind::Gallery];
        let others = others.map(|kind| Html::all([dot.clone(), link(kind)]));
        let links = Html::all([link(Kind::YourRaft)].into_iter().chain(others));
        footer(&language.words, &self.template.build, links)
    }

    fn header(&self, language: &Language, kind: Kind, root: &str) -> Html {
        let words = &language.words;
        let link = |to: Kind| {
            let address = format!("{root}{}", Address { lang: language.lang, kind: to }.path());
            nav_link(&address, words.text(&format!("{}.link", to.name())), to == kind)
        };
        let lessons =
            nav_link(&format!("{root}{}/#patterns", language.lang), words.text("site.lessons"), false);
        let links = [Kind::Happened, Kind::Sandbox, Kind::Rulebook, Kind::Write].map(link);
        let others = self.languages.iter().filter(|other| other.lang != language.lang);
        let others = others.map(|other| {
            language_link(other, &format!("{root}{}", Address { lang: other.lang, kind }.path()))
        });
        let home = format!("{root}{}/", language.lang);
        Html::element(
            "header",
            &[("class", "site")],
            Html::all([
                Html::element(
                    "a",
                    &[("class", "name"), ("href", &home)],
                    Html::text(words.text("site.name")),
                ),
                pages_button(words),
                Html::element(
                    "nav",
                    &[("id", "pages"), ("popover", ""), ("aria-label", words.text("site.pages"))],
                    Html::all([lessons].into_iter().chain(links).chain(others)),
                ),
            ]),
        )
    }
}

fn head(words: &Words, kind: Kind) -> Html {
    let title = words.text(&format!("{}.title", kind.name())).to_string();
    let description = words.text(&format!("{}.description", kind.name())).to_string();
    Html::all([
        Html::void("meta", &[("name", "description"), ("content", &description)]),
        Html::void("meta", &[("property", "og:title"), ("content", &title)]),
        Html::void("meta", &[("property", "og:description"), ("content", &description)]),
    ])
}

fn nav_link(address: &str, name: &str, current: bool) -> Html {
    let attributes = [("href", address), ("aria-current", "page")];
    Html::element("a", if current { &attributes } else { &attributes[..1] }, Html::text(name))
}

/// The menu button that opens the navigation on a phone.
fn pages_button(words: &Words) -> Html {
    let lines = Html::element("path", &[("d", "M4 7h16M4 12h16M4 17h16")], Html::default());
    // Set the size in attributes, so that it also applies without styles.
    let size = [("viewBox", "0 0 24 24"), ("width", "24"), ("height", "24")];
    let sign =
        Html::element("svg", &[&[("class", "sign"), ("aria-hidden", "true")], &size[..]].concat(), lines);
    let attributes = [
        ("type", "button"),
        ("class", "pages"),
        ("popovertarget", "pages"),
        ("aria-label", words.text("site.pages")),
    ];
    Html::element("button", &attributes, sign)
}

/// The name of a language is written in that language.
fn language_link(other: &Language, address: &str) -> Html {
    let attributes =
        [("class", "language"), ("href", address), ("hreflang", other.lang), ("lang", other.lang)];
    Html::element("a", &attributes, Html::text(other.words.text("site.language")))
}

/// The text beside the stage.
fn text(words: &Words, kind: Kind, heading: Html) -> Html {
    let rules = if kind == Kind::Rulebook { rules(words) } else { Html::default() };
    let attributes = [("id", "lesson"), ("aria-labelledby", "heading")];
    Html::element("section", &attributes, Html::all([heading, rules]))
}

/// Wraps each sentence in a `<span>`, so that lines break between short sentences instead of within
/// them.
pub fn apart(sentences: &[&str]) -> Html {
    let span = |says: &&str| Html::all([Html::element("span", &[], Html::text(says)), Html::text(" ")]);
    Html::all(sentences.iter().map(span))
}

/// The page's heading and goal. A lesson shows its title and then its opening prompt as the heading, as
/// the app does.
pub fn heading(words: &Words, kind: Kind) -> Html {
    let name = if kind == Kind::Sandbox { "what-if" } else { kind.name() };
    let say = |part: &str| Html::text(words.text(&format!("{name}.{part}")));
    if let Kind::Lesson(id) = kind {
        let opening = apart(&sentences(words.text(&format!("{id}.game.opening"))));
        return Html::all([
            Html::element(
                "p",
                &[("class", "kicker")],
                Html::element("a", &[("href", "../#patterns")], say("link")),
            ),
            Html::element("h1", &[("id", "heading")], opening),
            without_script(words),
        ]);
    }
    let (heading, goal) = match kind {
        Kind::Bug(_) => ("link", "description"),
        Kind::Sandbox => ("quiet", "quiet-more"),
        _ => ("heading", "goal"),
    };
    Html::all([
        Html::element("h1", &[("id", "heading")], say(heading)),
        Html::element("p", &[("class", "goal")], say(goal)),
        if kind.has_simulation() { without_script(words) } else { Html::default() },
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
    Html::element("noscript", &[], Html::element("ol", &[], Html::all(Decision::ALL.map(question))))
}

pub fn without_script(words: &Words) -> Html {
    let note = Html::element("p", &[("class", "note")], Html::text(words.text("site.noscript")));
    Html::element("noscript", &[], note)
}

/// A heading and an ordered list of the page's numbered texts under the key `name`.
fn part(words: &Words, kind: Kind, name: &str) -> Html {
    let prefix = format!("{}.{name}.", kind.name());
    let items = words
        .iter()
        .filter(|(key, _)| key.starts_with(&prefix))
        .map(|(_, text)| Html::element("li", &[], Html::text(text)));
    let heading = Html::element("h2", &[], Html::text(words.text(&format!("parts.{name}"))));
    Html::all([heading, Html::element("ol", &[("class", name)], Html::all(items))])
}

/// The rulebook as plain text, shown until the app replaces it with the editable version.
fn rules(words: &Words) -> Html {
    let book = Book::default();
    let rule = |number| Html::element("li", &[], Html::text(&book.plain(number, words)));
    Html::element("ol", &[], Html::all((1..SENTENCES).map(rule)))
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
        Html::all([
            Html::element("p", &[], links),
            line("site.private"),
            line("site.source"),
            line("site.licence"),
            build,
        ]),
    )
}

fn lost_in(language: &Language, root: &str) -> Html {
    let words = &language.words;
    let link = |address: &str, key: &str| {
        Html::element("li", &[], Html::element("a", &[("href", address)], Html::text(words.text(key))))
    };
    let links = Kind::all().filter(|kind| !matches!(kind, Kind::Bug(_) | Kind::Broken(_))).map(|kind| {
        let path = Address { lang: language.lang, kind }.path();
        link(&format!("{root}{path}"), &format!("{}.link", kind.name()))
    });
    Html::element(
        "section",
        &[("lang", language.lang)],
        Html::all([
            Html::element("h1", &[], Html::text(words.text("lost.title"))),
            Html::element("p", &[], Html::text(words.text("lost.text"))),
            Html::element("ul", &[], Html::all(links)),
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
        let contract = include_str!("../../../docs/contract.md");
        // The contract gives only examples of incident and bug pages.
        let is_named = |kind: &Kind| match kind {
            Kind::Bug(_) => false,
            Kind::Lesson(id) => !LessonId::INCIDENTS.contains(id),
            _ => true,
        };
        for kind in Kind::all().filter(is_named) {
            let address = format!("`/<lang>/{}`", kind.path());
            let of_home = kind == Kind::Home && contract.contains("`/ko/`, `/en/`");
            assert!(of_home || contract.contains(&address), "docs/contract.md lacks {address}");
        }
    }
}
