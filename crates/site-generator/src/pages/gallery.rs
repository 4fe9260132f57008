//! Generates the section of the lecturers' page on embedding: live examples, and the code for each program.

use model::host::embed_code::{EmbedCode, EmbedTarget, SIZE_BELOW_HEADING as SIZE};
use model::lesson::LessonId;

use super::text_pages::TextPage;
use crate::html::Html;
use crate::routes::{PageKind, Route};

/// The placeholder in examples when the site's URL is unknown.
const PLACEHOLDER_URL: &str = "https://example.org/playground";

type Parameters = &'static [(&'static str, &'static str)];

/// The text key, the page and the URL parameters of each iframe.
const EXAMPLES: [(&str, PageKind, Parameters); 4] = [
    ("plain", PageKind::Lesson(LessonId::Heartbeat), &[]),
    ("dark", PageKind::Lesson(LessonId::MajorityQuorum), &[("theme", "dark"), ("speed", "0.25")]),
    ("stage", PageKind::Sandbox, &[("controls", "none"), ("seed", "7"), ("purchase", "1")]),
    ("wrong", PageKind::Sandbox, &[("rule", "dedupe:off"), ("seed", "7"), ("purchase", "1")]),
];

impl TextPage<'_> {
    /// Everything is folded, so that no iframe loads before it is wanted.
    pub(super) fn gallery(&self) -> Html {
        let examples = EXAMPLES.map(|(name, kind, parameters)| self.example(name, kind, parameters));
        let places = EmbedTarget::ALL.map(|place| self.place(place));
        Html::concat([
            self.p("gallery.goal"),
            Html::element("div", &[("class", "examples")], Html::concat(examples)),
            Html::element("h3", &[], self.html("gallery.places")),
            self.p("gallery.places-how"),
            Html::element("div", &[("class", "places")], Html::concat(places)),
        ])
    }

    fn example(&self, name: &str, kind: PageKind, parameters: Parameters) -> Html {
        let title = self.words.text(&format!("gallery.example.{name}")).to_string();
        let here = embed_code(self.root, self.route(kind), &title, parameters).url(EmbedTarget::Html);
        let elsewhere = embed_code(&self.site_root(), self.route(kind), &title, parameters);
        let (width, height) = (SIZE.0.to_string(), SIZE.1.to_string());
        let frame = [
            ("src", here.as_str()),
            ("title", title.as_str()),
            ("width", &width),
            ("height", &height),
            ("loading", "lazy"),
            ("allow", "fullscreen; clipboard-write; web-share"),
        ];
        let content = [
            self.p(&format!("gallery.example.{name}-why")),
            Html::element("iframe", &frame, Html::default()),
        ];
        folded(Html::text(&title), Html::concat(content), &elsewhere.snippet(EmbedTarget::Html))
    }

    fn place(&self, place: EmbedTarget) -> Html {
        let kind = EXAMPLES[0].1;
        let title = self.words.text(&format!("{}.title", kind.name())).to_string();
        let code = embed_code(&self.site_root(), self.route(kind), &title, &[]).snippet(place);
        folded(
            self.html(&format!("share.place-{}", place.name())),
            self.p(&format!("share.note-{}", place.name())),
            &code,
        )
    }

    fn route(&self, kind: PageKind) -> Route {
        Route { lang: self.lang, kind }
    }

    fn site_root(&self) -> String {
        format!("{}/", self.site.unwrap_or(PLACEHOLDER_URL))
    }
}

fn folded(title: Html, content: Html, code: &str) -> Html {
    let parts = [Html::element("summary", &[], title), content, Html::element("pre", &[], Html::text(code))];
    Html::element("details", &[], Html::concat(parts))
}

fn embed_code(root: &str, route: Route, title: &str, parameters: Parameters) -> EmbedCode {
    let parameters = parameters.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
    EmbedCode {
        parameters,
        size: SIZE,
        ..EmbedCode::new(format!("{root}{}", route.path()), title.to_string())
    }
}
