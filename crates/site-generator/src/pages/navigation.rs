//! The header of every page: the ten patterns, Teach, and one menu for all other pages. That is a popover, so it needs no
//! script.

use maud::{Html, html};
use model::lesson::LessonId;
use model::words::toml_loader::Language;
use player::host::url_params::FREE_PLAY;

use crate::routes::{PageKind, Route};

/// Without a question, the page of exercises opens with its answers showing.
pub(super) const FIRST_EXERCISE: &str = "?seed=1&question=winners";

/// A page, and the ID of the part that the link leads to.
type Link = (PageKind, Option<&'static str>);

/// The groups of "More on Raft", each with its text key.
const MORE: [(&str, &[Link]); 3] = [
    (
        "read",
        &[(PageKind::Article, None), (PageKind::Article, Some("step-by-step")), (PageKind::Glossary, None)],
    ),
    (
        "experiment",
        &[
            (PageKind::Sandbox, None),
            (PageKind::Rulebook, None),
            (PageKind::Editor, None),
            (PageKind::Incidents, None),
        ],
    ),
    ("check", &[(PageKind::Exercises, None), (PageKind::YourRaft, None)]),
];

pub(super) struct Navigation<'a> {
    pub language: &'a Language,
    /// The page that shows the navigation.
    pub page: PageKind,
    /// The relative URL of the site's root.
    pub root: &'a str,
}

impl Navigation<'_> {
    pub(super) fn header(&self, languages: &[Language]) -> Html {
        let label = self.text("site.pages");
        html! {
            header.site {
                a.name href=(self.url(PageKind::Home)) { (self.text("site.name")) }
                button.pages type="button" popovertarget="pages" aria-label=(label) {
                    (icon("M4 7h16M4 12h16M4 17h16"))
                }
                nav #pages popover aria-label=(label) {
                    a.patterns href=(self.target((PageKind::Home, Some("patterns")))) { (self.text("site.lessons")) }
                    a href=(self.url(PageKind::Lecturers)) aria-current=[self.current((PageKind::Lecturers, None))] {
                        (self.text("lecturers.link"))
                    }
                    (self.menu())
                    @for other in languages {
                        @if other.lang != self.language.lang { (self.language_link(other)) }
                    }
                }
            }
        }
    }

    /// The link to pattern 1 on the home page's first screen.
    pub(super) fn first_lesson(&self) -> Html {
        html! {
            a.first-lesson href=(self.url(PageKind::Lesson(LessonId::ALL[0]))) {
                (self.text("home.first-lesson")) (icon("M4 12H19M13 6L19 12L13 18"))
            }
        }
    }

    /// A button and the groups that it opens. The phone's menu shows the groups without the button.
    fn menu(&self) -> Html {
        html! {
            div.more-pages {
                button type="button" popovertarget="more-pages" { (self.text("navigation.more")) (icon("M5 9L12 16L19 9")) }
                div #more-pages popover {
                    @for (group, links) in MORE {
                        div { strong { (self.text(&format!("navigation.{group}"))) } @for link in links { (self.link(*link)) } }
                    }
                }
            }
        }
    }

    /// A page's name and a few words about it.
    fn link(&self, link: Link) -> Html {
        let name = match link {
            (_, Some(part)) => format!("navigation.{part}"),
            (PageKind::Exercises, _) => "navigation.practice".to_string(),
            (PageKind::YourRaft, _) => "navigation.your-raft".to_string(),
            (page, None) => format!("{}.link", page.name()),
        };
        let about = self.text(&format!("navigation.about.{}", link.1.unwrap_or(link.0.name())));
        html! {
            a href=(self.target(link)) aria-current=[self.current(link)] {
                b { (self.text(&name)) } " " span { (about) }
            }
        }
    }

    fn current(&self, link: Link) -> Option<&'static str> {
        (link == (self.page, None)).then_some("page")
    }

    /// The name of a language is written in that language.
    fn language_link(&self, other: &Language) -> Html {
        let url = format!("{}{}", self.root, Route { lang: other.lang, kind: self.page }.path());
        let name = other.words.text("site.language");
        html! { a.language href=(url) hreflang=(other.lang) lang=(other.lang) { (name) } }
    }

    fn target(&self, (page, part): Link) -> String {
        match part {
            Some(part) => format!("{}#{part}", self.url(page)),
            None if page == PageKind::Sandbox => self.url(page) + FREE_PLAY,
            None if page == PageKind::Exercises => self.url(page) + FIRST_EXERCISE,
            None => self.url(page),
        }
    }

    fn url(&self, kind: PageKind) -> String {
        format!("{}{}", self.root, Route { lang: self.language.lang, kind }.path())
    }

    fn text(&self, key: &str) -> &str {
        self.language.words.text(key)
    }
}

/// The size is set in attributes, so that it also applies without styles.
fn icon(path: &str) -> Html {
    html! { svg.sign aria-hidden="true" viewBox="0 0 24 24" width="24" height="24" { path d=(path) {} } }
}
