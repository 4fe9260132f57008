//! The site's navigation, grouped by task. The menus in the header of every page are popovers, so they need no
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

/// Each task's text key and links. In the header, a task with one link has no menu.
const TASKS: [(&str, &[Link]); 5] = [
    (
        "learn",
        &[
            (PageKind::Article, None),
            (PageKind::Home, Some("patterns")),
            (PageKind::Article, Some("step-by-step")),
            (PageKind::Glossary, None),
        ],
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
    ("practice", &[(PageKind::Exercises, None)]),
    ("teach", &[(PageKind::Lecturers, None)]),
    ("your-raft", &[(PageKind::YourRaft, None)]),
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
                    @for (task, links) in TASKS { (self.menu(task, links)) }
                    @for other in languages {
                        @if other.lang != self.language.lang { (self.language_link(other)) }
                    }
                }
            }
        }
    }

    /// The link "Start lesson 1" on the home page's first screen.
    pub(super) fn first_lesson(&self) -> Html {
        html! {
            a.first-lesson href=(self.url(PageKind::Lesson(LessonId::ALL[0]))) {
                (self.text("home.first-lesson")) (icon("M4 12H19M13 6L19 12L13 18"))
            }
        }
    }

    /// A button and the list that it opens. The phone's menu shows the list's heading instead of the button.
    fn menu(&self, task: &str, links: &[Link]) -> Html {
        let name = self.text(&format!("navigation.{task}"));
        html! {
            @if let [only] = links {
                a href=(self.target(*only)) aria-current=[self.current(*only)] { (name) }
            } @else {
                div.menu-of-task {
                    button type="button" popovertarget={ "to-" (task) } { (name) (icon("M5 9L12 16L19 9")) }
                    div id={ "to-" (task) } popover { strong { (name) } @for link in links { (self.link(*link)) } }
                }
            }
        }
    }

    /// A page's name and a few words about it.
    fn link(&self, link: Link) -> Html {
        let name = match link {
            (PageKind::Home, _) => "site.lessons".to_string(),
            (_, Some(part)) => format!("navigation.{part}"),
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
