//! The site's navigation, grouped by audience. The same links form the menus in the header of every page
//! and the three columns on the home page. The menus are popovers, so they need no script.

use model::lesson::LessonId;
use model::words::toml_loader::Language;

use crate::html::Html;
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
    pub fn header(&self, languages: &[Language]) -> Html {
        let name = [("class", "name"), ("href", &self.url(PageKind::Home))];
        let lessons = [("class", "lessons"), ("href", &self.target(PageKind::Home))];
        let lessons = Html::element("a", &lessons, self.text("site.lessons"));
        let menus = AUDIENCES.map(|(audience, pages)| self.menu(audience, pages));
        let others = languages.iter().filter(|other| other.lang != self.language.lang);
        let links = [lessons].into_iter().chain(menus).chain(others.map(|other| self.language_link(other)));
        let label = self.language.words.text("site.pages");
        let phone_button =
            [("type", "button"), ("class", "pages"), ("popovertarget", "pages"), ("aria-label", label)];
        let parts = [
            Html::element("a", &name, self.text("site.name")),
            Html::element("button", &phone_button, icon("M4 7h16M4 12h16M4 17h16")),
            Html::element(
                "nav",
                &[("id", "pages"), ("popover", ""), ("aria-label", label)],
                Html::concat(links),
            ),
        ];
        Html::element("header", &[("class", "site")], Html::concat(parts))
    }

    /// The three columns on the home page.
    pub fn columns(&self) -> Html {
        let column = |(audience, pages): (&str, &[PageKind])| {
            let heading = Html::element("h2", &[], self.text(&format!("navigation.{audience}")));
            Html::element("div", &[], Html::concat([heading, self.links(pages)]))
        };
        Html::element("section", &[("class", "below audiences")], Html::concat(AUDIENCES.map(column)))
    }

    /// The link "Start lesson 1" on the home page's first screen.
    pub fn first_lesson(&self) -> Html {
        let attributes = [("class", "first-lesson"), ("href", &self.url(PageKind::Lesson(LessonId::ALL[0])))];
        let content = [self.text("navigation.first-lesson"), icon("M4 12H19M13 6L19 12L13 18")];
        Html::element("a", &attributes, Html::concat(content))
    }

    /// A button and the list that it opens. The phone's menu shows the list's heading instead of the button.
    fn menu(&self, audience: &str, pages: &[PageKind]) -> Html {
        let (id, name) = (format!("for-{audience}"), self.text(&format!("navigation.{audience}")));
        let label = Html::concat([name.clone(), icon("M5 9L12 16L19 9")]);
        let button = Html::element("button", &[("type", "button"), ("popovertarget", &id)], label);
        let list = Html::concat([Html::element("strong", &[], name), self.links(pages)]);
        let list = Html::element("div", &[("id", &id), ("popover", "")], list);
        Html::element("div", &[("class", "audience")], Html::concat([button, list]))
    }

    fn links(&self, pages: &[PageKind]) -> Html {
        Html::concat(pages.iter().map(|page| self.link(*page)))
    }

    /// A page's name and a few words about it.
    fn link(&self, to: PageKind) -> Html {
        let name = match to {
            PageKind::Home => "site.lessons".to_string(),
            PageKind::Lecturers => "navigation.questions".to_string(),
            _ => format!("{}.link", to.name()),
        };
        let about = self.text(&format!("navigation.about.{}", to.name()));
        let content =
            [Html::element("b", &[], self.text(&name)), Html::text(" "), Html::element("span", &[], about)];
        let url = self.target(to);
        let attributes = [("href", url.as_str()), ("aria-current", "page")];
        let is_current = to == self.page && to != PageKind::Home;
        Html::element("a", if is_current { &attributes } else { &attributes[..1] }, Html::concat(content))
    }

    /// The name of a language is written in that language.
    fn language_link(&self, other: &Language) -> Html {
        let url = format!("{}{}", self.root, Route { lang: other.lang, kind: self.page }.path());
        let attributes =
            [("class", "language"), ("href", &url), ("hreflang", other.lang), ("lang", other.lang)];
        Html::element("a", &attributes, Html::text(other.words.text("site.language")))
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

    fn text(&self, key: &str) -> Html {
        Html::text(self.language.words.text(key))
    }
}

fn icon(path: &str) -> Html {
    // Set the size in attributes, so that it also applies without styles.
    let attributes = [
        ("class", "sign"),
        ("aria-hidden", "true"),
        ("viewBox", "0 0 24 24"),
        ("width", "24"),
        ("height", "24"),
    ];
    Html::element("svg", &attributes, Html::element("path", &[("d", path)], Html::default()))
}
