//! The site's navigation, grouped by audience. The same links form the menus in the header of every page
//! and the three columns on the home page. The menus are popovers, so they need no script.

use maud::{Markup, html};
use model::lesson::LessonId;
use model::words::toml_loader::Language;

use crate::routes::{PageKind, Route};

/// Each audience's text key and pages. The home page stands for its list of lessons.
const AUDIENCES: [(&str, &[PageKind]); 3] = [
    (
        "students",
        &[PageKind::Home, PageKind::Rulebook, PageKind::Editor, PageKind::Exercises, PageKind::Glossary],
    ),
    ("lecturers", &[PageKind::Lecturers, PageKind::Homework]),
    ("engineers", &[PageKind::Sandbox, PageKind::Incidents, PageKind::YourRaft, PageKind::Evidence]),
];

pub struct Navigation<'a> {
    pub language: &'a Language,
    /// The page that shows the navigation.
    pub page: PageKind,
    /// The relative URL of the site's root.
    pub root: &'a str,
}

impl Navigation<'_> {
    pub fn header(&self, languages: &[Language]) -> Markup {
        let label = self.text("site.pages");
        html! {
            header.site {
                a.name href=(self.url(PageKind::Home)) { (self.text("site.name")) }
                button.pages type="button" popovertarget="pages" aria-label=(label) {
                    (icon("M4 7h16M4 12h16M4 17h16"))
                }
                nav #pages popover aria-label=(label) {
                    a.lessons href=(self.target(PageKind::Home)) { (self.text("site.lessons")) }
                    @for (audience, pages) in AUDIENCES { (self.menu(audience, pages)) }
                    @for other in languages {
                        @if other.lang != self.language.lang { (self.language_link(other)) }
                    }
                }
            }
        }
    }

    /// The three columns on the home page.
    pub fn columns(&self) -> Markup {
        html! {
            section.below.audiences {
                @for (audience, pages) in AUDIENCES {
                    div { h2 { (self.text(&format!("navigation.{audience}"))) } (self.links(pages)) }
                }
            }
        }
    }

    /// The link "Start lesson 1" on the home page's first screen.
    pub fn first_lesson(&self) -> Markup {
        html! {
            a.first-lesson href=(self.url(PageKind::Lesson(LessonId::ALL[0]))) {
                (self.text("navigation.first-lesson")) (icon("M4 12H19M13 6L19 12L13 18"))
            }
        }
    }

    /// A button and the list that it opens. The phone's menu shows the list's heading instead of the button.
    fn menu(&self, audience: &str, pages: &[PageKind]) -> Markup {
        let name = self.text(&format!("navigation.{audience}"));
        html! {
            div.audience {
                button type="button" popovertarget={ "for-" (audience) } { (name) (icon("M5 9L12 16L19 9")) }
                div id={ "for-" (audience) } popover { strong { (name) } (self.links(pages)) }
            }
        }
    }

    fn links(&self, pages: &[PageKind]) -> Markup {
        html! { @for page in pages { (self.link(*page)) } }
    }

    /// A page's name and a few words about it.
    fn link(&self, to: PageKind) -> Markup {
        let name = match to {
            PageKind::Home => "site.lessons".to_string(),
            PageKind::Lecturers => "navigation.questions".to_string(),
            _ => format!("{}.link", to.name()),
        };
        let about = self.text(&format!("navigation.about.{}", to.name()));
        let is_current = to == self.page && to != PageKind::Home;
        html! {
            a href=(self.target(to)) aria-current=[is_current.then_some("page")] {
                b { (self.text(&name)) } " " span { (about) }
            }
        }
    }

    /// The name of a language is written in that language.
    fn language_link(&self, other: &Language) -> Markup {
        let url = format!("{}{}", self.root, Route { lang: other.lang, kind: self.page }.path());
        let name = other.words.text("site.language");
        html! { a.language href=(url) hreflang=(other.lang) lang=(other.lang) { (name) } }
    }

    /// The URL that the navigation opens for a page.
    fn target(&self, kind: PageKind) -> String {
        let suffix = match kind {
            PageKind::Home => "#patterns",
            PageKind::Sandbox => "?view=raft",
            _ => "",
        };
        self.url(kind) + suffix
    }

    fn url(&self, kind: PageKind) -> String {
        format!("{}{}", self.root, Route { lang: self.language.lang, kind }.path())
    }

    fn text(&self, key: &str) -> &str {
        self.language.words.text(key)
    }
}

/// The size is set in attributes, so that it also applies without styles.
fn icon(path: &str) -> Markup {
    html! { svg.sign aria-hidden="true" viewBox="0 0 24 24" width="24" height="24" { path d=(path) {} } }
}
