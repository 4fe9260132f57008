//! Generates the section of the lecturers' page on embedding: live examples, and the code for each program.

use maud::{Markup, html};
use model::lesson::LessonId;
use player::host::embed_code::{EmbedCode, EmbedTarget, SIZE_BELOW_HEADING as SIZE};

use super::text_pages::TextPage;
use crate::routes::{PageKind, Route};

/// The placeholder in examples when the site's URL is unknown.
const PLACEHOLDER_URL: &str = "https://example.org/playground";

type Parameters = &'static [(&'static str, &'static str)];

/// The text key, the page and the URL parameters of each iframe.
const EXAMPLES: [(&str, PageKind, Parameters); 5] = [
    ("home", PageKind::Home, &[]),
    ("plain", PageKind::Lesson(LessonId::Heartbeat), &[]),
    ("dark", PageKind::Lesson(LessonId::MajorityQuorum), &[("theme", "dark"), ("speed", "0.25")]),
    ("stage", PageKind::Sandbox, &[("controls", "none"), ("seed", "7"), ("purchase", "1")]),
    ("wrong", PageKind::Sandbox, &[("rule", "dedupe:off"), ("seed", "7"), ("purchase", "1")]),
];

impl TextPage<'_> {
    /// Everything is folded, so that no iframe loads before it is wanted.
    pub(super) fn gallery(&self) -> Markup {
        html! {
            p { (self.words.text("gallery.goal")) }
            div.examples {
                @for (name, kind, parameters) in EXAMPLES { (self.example(name, kind, parameters)) }
            }
            h3 { (self.words.text("gallery.places")) }
            p { (self.words.text("gallery.places-how")) }
            div.places { @for place in EmbedTarget::ALL { (self.place(place)) } }
        }
    }

    fn example(&self, name: &str, kind: PageKind, parameters: Parameters) -> Markup {
        let title = self.words.text(&format!("gallery.example.{name}"));
        let code = |root: &str| embed_code(root, self.route(kind), title, parameters);
        html! {
            details {
                summary { (title) }
                p { (self.words.text(&format!("gallery.example.{name}-why"))) }
                iframe src=(code(self.root).url(EmbedTarget::Html)) title=(title) width=(SIZE.0)
                    height=(SIZE.1) loading="lazy" allow="fullscreen; clipboard-write; web-share" {}
                pre { (code(&self.site_root()).snippet(EmbedTarget::Html)) }
            }
        }
    }

    fn place(&self, place: EmbedTarget) -> Markup {
        let kind = EXAMPLES[0].1;
        let title = self.words.text(&format!("{}.title", kind.name()));
        html! {
            details {
                summary { (self.words.text(&format!("share.place-{}", place.name()))) }
                p { (self.words.text(&format!("share.note-{}", place.name()))) }
                pre { (embed_code(&self.site_root(), self.route(kind), title, &[]).snippet(place)) }
            }
        }
    }

    fn route(&self, kind: PageKind) -> Route {
        Route { lang: self.lang, kind }
    }

    fn site_root(&self) -> String {
        format!("{}/", self.site.unwrap_or(PLACEHOLDER_URL))
    }
}

fn embed_code(root: &str, route: Route, title: &str, parameters: Parameters) -> EmbedCode {
    let parameters = parameters.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
    EmbedCode {
        parameters,
        size: SIZE,
        autoplays: route.kind == PageKind::Home,
        ..EmbedCode::new(format!("{root}{}", route.path()), title.to_string())
    }
}
