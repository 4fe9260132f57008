//! What the share dialog hands out, where that can go, and the code that the user's choices make of it.

use scene::slide::Slide;
use scene::story_slide::StoryItem;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::embed_code::{EmbedCode, EmbedTarget, SIZE, list_slide, with_parameters};
use super::url_params::Theme;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    /// The run on the screen.
    #[default]
    Run,
    /// The slide in "Make a slide".
    NewSlide,
    /// The logs on the page of exercises.
    Exercise,
    /// A card with a page that is operated by its own buttons.
    Page,
    /// A card with a prepared or stored slide.
    Slide,
    /// A story, in "Make a slide" or on a card.
    Story,
    Question,
    Lecture,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "lowercase", const_into_str)]
pub enum Destination {
    Present,
    PowerPoint,
    Gif,
    Code,
    Link,
    Print,
    File,
}

/// Something that must be drawn or packed before the user gets it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Export {
    Pptx,
    Print,
    /// A printout of the speaker's notes.
    Handout,
    /// The site as one file, which opens with these slides.
    Html,
    CopiedPicture,
    Png,
    Svg,
    Run,
    Script,
    Mermaid,
    Shiviz,
}

impl Kind {
    pub fn destinations(self) -> &'static [Destination] {
        use Destination::*;
        match self {
            Kind::Lecture => &[Present, PowerPoint, Code, Print, File, Link],
            Kind::Story => &[PowerPoint, Gif, Code, Link, File],
            _ => &[PowerPoint, Code, Link, File],
        }
    }

    /// The destination with which the dialog opens.
    pub fn first_destination(self) -> Destination {
        match self {
            Kind::Run | Kind::Exercise => Destination::Link,
            Kind::Slide | Kind::Story | Kind::Question => Destination::PowerPoint,
            Kind::NewSlide | Kind::Page => Destination::Code,
            Kind::Lecture => Destination::Present,
        }
    }

    /// Whether a clicker steps through it.
    pub fn has_presses(self) -> bool {
        !matches!(self, Kind::Run | Kind::Exercise | Kind::Page)
    }

    pub fn themes(self) -> &'static [Theme] {
        if self.has_presses() { &[Theme::Light, Theme::Dark] } else { &Theme::ALL }
    }
}

/// The pages without a stage pass this to the app as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Offer {
    pub kind: Kind,
    pub title: String,
    /// A path in the language's folder, such as `sandbox/`. `None` is the current page.
    pub page: Option<String>,
    /// The encoded parameters of its link, without the `?`.
    pub query: String,
    pub presses: u16,
    /// A story's item in the parameter `deck`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub story: Option<String>,
    /// The encoded picture that a slide shows while it loads.
    pub poster: Option<String>,
    /// The part of a lecture's link after the `#`, if its slides do not fit into the query.
    #[serde(skip_serializing)]
    pub fragment: Option<String>,
    /// The lecture as another browser needs it, which knows nothing of the own slides but their items.
    #[serde(skip_serializing)]
    pub elsewhere: Option<Box<Offer>>,
    /// Whether the run does not fit into a link.
    #[serde(skip)]
    pub is_too_long: bool,
    /// Whether its code gets an `id`, so that its run resumes after a deck has unloaded the iframe.
    pub resumes: bool,
    /// The slides of a lecture.
    #[serde(skip_serializing)]
    pub parts: Vec<Offer>,
    /// The rows of a lecture's summary. A deck gets them as a list.
    #[serde(skip_serializing)]
    pub rows: Option<Vec<String>>,
}

/// What the user has chosen in the dialog. With `None`, the offer decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choices {
    pub destination: Option<Destination>,
    pub theme: Option<Theme>,
    pub target: EmbedTarget,
    pub size: (u32, u32),
    pub fills_slide: bool,
    /// Whether a slide must do without `embed.js`.
    pub is_plain: bool,
    /// Whether code names files beside the deck although the site has a public address.
    pub is_offline: bool,
    /// Whether a printed question shows its answer.
    pub with_answers: bool,
    /// Whether a printout has the speaker's notes, and not a page for each picture.
    pub is_handout: bool,
}

impl Default for Choices {
    fn default() -> Choices {
        Choices {
            destination: None,
            theme: None,
            target: EmbedTarget::Reveal,
            size: SIZE,
            fills_slide: true,
            is_plain: false,
            is_offline: false,
            with_answers: false,
            is_handout: false,
        }
    }
}

impl Offer {
    pub fn of_slide(kind: Kind, title: String, slide: &Slide) -> Offer {
        let url = EmbedCode::of_slide(String::new(), String::new(), slide).url(EmbedTarget::Address);
        let (page, query) = (Some("sandbox/".to_string()), url.trim_start_matches('?').to_string());
        Offer { kind, title, page, query, presses: slide.presses.count, ..Offer::default() }
    }

    pub fn of_story(title: String, item: &StoryItem, presses: u16) -> Offer {
        let (page, story) = (Some(item.page.folder()), Some(item.to_string()));
        Offer {
            kind: Kind::Story,
            title,
            page,
            story,
            query: item.query(presses),
            presses,
            ..Offer::default()
        }
    }

    fn parameters(&self) -> impl Iterator<Item = (&str, &str)> {
        self.query.split('&').filter_map(|pair| pair.split_once('='))
    }

    fn parameter(&self, name: &str) -> Option<&str> {
        self.parameters().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    /// `page` is the URL of [`Offer::page`], here and below.
    pub fn link(&self, page: &str) -> String {
        if self.query.is_empty() { page.to_string() } else { with_parameters(page, &self.query) }
    }

    /// The link that presents a lecture.
    pub fn link_in_theme(&self, page: &str, theme: &str) -> String {
        let fragment = self.fragment.as_ref().map(|fragment| format!("#{fragment}")).unwrap_or_default();
        with_parameters(&self.link(page), &format!("theme={theme}{fragment}"))
    }

    /// Projectors show a light picture best, whatever the lecturer's own system prefers.
    pub fn theme(&self, choices: Choices) -> Theme {
        let chosen = choices.theme.filter(|theme| self.kind.themes().contains(theme));
        chosen.or(self.parameter("theme").and_then(Theme::of)).unwrap_or(Theme::Light)
    }

    pub fn has_script(&self, choices: Choices) -> bool {
        self.kind.has_presses() && choices.target.is_deck() && !choices.is_plain
    }

    pub fn fills_slide(&self, choices: Choices) -> bool {
        choices.target.is_deck() && (choices.fills_slide || self.kind.has_presses())
    }

    /// After a jump straight to a slide, the deck sends its start signal before the iframe listens. So a live run
    /// in a deck must be able to start by itself.
    fn autoplays(&self, target: EmbedTarget) -> bool {
        let is_live_slide = target.is_deck() && matches!(self.kind, Kind::Run | Kind::Page);
        is_live_slide || self.parameter("autoplay") == Some("1")
    }

    pub fn embed_code(&self, page: String, choices: Choices) -> EmbedCode {
        let others =
            self.parameters().filter(|(name, _)| !["embed", "theme", "autoplay", "s"].contains(name));
        EmbedCode {
            page,
            title: self.title.clone(),
            share: self.parameter("s").map(str::to_string),
            theme: Some(self.theme(choices)).filter(|theme| *theme != Theme::Auto).map(Theme::name),
            parameters: others.map(|(name, value)| (name.to_string(), value.to_string())).collect(),
            autoplays: self.autoplays(choices.target),
            size: choices.size,
            poster: self.poster.clone(),
        }
    }

    /// The offer for one copy of its code. Copies with different numbers keep separate runs.
    pub fn numbered(&self, copy: u32) -> Offer {
        if !self.resumes {
            return self.clone();
        }
        Offer { query: format!("{}&id=run-{copy:08x}", self.query), ..self.clone() }
    }

    /// The code to paste. [`EmbedCode::counted_slide`] explains `script` and `needs`.
    pub fn code(&self, page: String, choices: Choices, script: &str, needs: &str) -> String {
        format!("{}{}", choices.target.separator(), self.markup(page, choices, script, needs))
    }

    fn markup(&self, page: String, choices: Choices, script: &str, needs: &str) -> String {
        if let Some(rows) = &self.rows {
            return list_slide(choices.target, &self.title, rows);
        }
        let code = self.embed_code(page, choices);
        if self.has_script(choices) {
            code.counted_slide(choices.target, script, self.presses, needs)
        } else if self.fills_slide(choices) {
            code.slide(choices.target)
        } else {
            code.snippet(choices.target)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn code(kind: Kind, query: &str, choices: Choices) -> String {
        Offer { kind, query: query.into(), ..Offer::default() }.code("en/".into(), choices, "embed.js", "")
    }

    #[test]
    fn code_for_any_deck_is_light_and_has_no_size_of_its_own() {
        for target in EmbedTarget::ALL.into_iter().filter(|target| target.is_deck()) {
            for kind in [Kind::Run, Kind::NewSlide, Kind::Exercise, Kind::Page, Kind::Slide, Kind::Question] {
                let code = code(kind, "", Choices { target, ..Choices::default() });
                assert!(code.contains("theme=light") && !code.contains("width="), "{code}");
                assert_eq!(code.contains("<consensus-slide"), kind.has_presses(), "{code}");
            }
        }
    }

    #[test]
    fn the_rows_of_a_summary_stay_text_in_any_deck() {
        let offer = Offer { rows: Some(vec!["<b>{{ 1 }}\n\n# *".into()]), ..Offer::default() };
        for target in EmbedTarget::ALL.into_iter().filter(|target| target.is_deck()) {
            let code = offer.code(String::new(), Choices { target, ..Choices::default() }, "", "");
            assert!(code.contains("<li>&lt;b&gt;{{ 1 }}  # *</li>"), "{code}");
            assert_eq!(code.contains("v-pre"), target == EmbedTarget::Slidev, "{code}");
        }
    }

    #[test]
    fn markdown_cannot_join_the_text_before_it_or_open_the_front_matter() {
        for target in [EmbedTarget::Marp, EmbedTarget::Quarto] {
            for (kind, fills_slide) in [(Kind::Run, true), (Kind::Run, false), (Kind::Slide, true)] {
                let code = code(kind, "", Choices { target, fills_slide, ..Choices::default() });
                assert!(code.starts_with("\n\n"), "{code}");
            }
        }
    }

    #[test]
    fn a_chosen_theme_replaces_that_of_the_offer() {
        let url = |theme| {
            let choices = Choices { theme, target: EmbedTarget::Address, ..Choices::default() };
            code(Kind::Page, "embed=1&theme=dark&speed=0.25", choices)
        };
        assert_eq!(url(None), "en/?embed=1&speed=0.25&theme=dark");
        assert_eq!(url(Some(Theme::Auto)), "en/?embed=1&speed=0.25");
    }
}
