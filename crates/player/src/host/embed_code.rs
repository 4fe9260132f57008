//! Generates the code that embeds the playground in a web page, a slide deck or a notebook. Each tool
//! needs slightly different markup and URL parameters.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use strum::IntoStaticStr;

use model::escape::Escaped;
use scene::slide::Slide;

/// The kinds of document that can embed the playground.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum EmbedTarget {
    Html,
    Reveal,
    /// A document or a presentation.
    Quarto,
    Slidev,
    Marp,
    Jupyter,
    /// Notion, Moodle, Canvas and other tools that embed a plain URL.
    Address,
}

impl EmbedTarget {
    /// In the order in which the page offers them.
    pub const ALL: [EmbedTarget; 7] = [
        EmbedTarget::Reveal,
        EmbedTarget::Quarto,
        EmbedTarget::Slidev,
        EmbedTarget::Marp,
        EmbedTarget::Html,
        EmbedTarget::Jupyter,
        EmbedTarget::Address,
    ];

    /// The last segment of its text keys.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }

    /// Whether the document can load a page from its own folder. Otherwise it needs a public URL.
    pub const fn is_document(self) -> bool {
        !matches!(self, EmbedTarget::Address)
    }

    /// The URL under which the document finds its own files. Slidev serves its folder `public` at the root, and has
    /// its presenter view in a subfolder.
    pub const fn folder(self) -> &'static str {
        if matches!(self, EmbedTarget::Slidev) { "/" } else { "" }
    }

    /// Whether this is a slide deck, which needs keyboard focus returned after each click in the iframe.
    pub const fn is_deck(self) -> bool {
        matches!(self, EmbedTarget::Reveal | EmbedTarget::Quarto | EmbedTarget::Slidev | EmbedTarget::Marp)
    }

    /// Unlike reveal.js, these decks do not notify an iframe when its slide is shown.
    const fn is_silent_deck(self) -> bool {
        matches!(self, EmbedTarget::Slidev | EmbedTarget::Marp)
    }

    /// Separates pasted code from the text before it. Directly below a line of text, `---` would turn that line into a
    /// heading, and in the first line of a file it would open the front matter. Slidev splits its slides before that.
    pub(super) const fn separator(self) -> &'static str {
        if matches!(self, EmbedTarget::Marp | EmbedTarget::Quarto) { "\n\n" } else { "" }
    }

    /// reveal.js neither preloads nor prints a background whose URL contains the text `autoplay=1`, because it takes
    /// that for a video. `%31` is the same value, percent-encoded.
    const fn autoplay_parameter(self) -> &'static str {
        match self {
            EmbedTarget::Reveal | EmbedTarget::Quarto => "autoplay=%31",
            _ => "autoplay=1",
        }
    }
}

/// Appends query parameters to a URL that may already have some.
pub fn with_parameters(url: &str, parameters: &str) -> String {
    let separator = if url.contains('?') { '&' } else { '?' };
    format!("{url}{separator}{parameters}")
}

pub(super) fn percent_encoded(value: &str) -> String {
    const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-');
    utf8_percent_encode(value, RESERVED).to_string()
}

/// The code for a slide of plain text in a deck: a title and a list.
pub(super) fn list_slide(target: EmbedTarget, title: &str, rows: &[String]) -> String {
    // After an empty line, a deck would read the text as Markdown.
    let row = |text: &String| format!("<li>{}</li>", Escaped(&text.replace(char::is_control, " ")));
    let list = format!("<ul>{}</ul>", String::from_iter(rows.iter().map(row)));
    match target {
        EmbedTarget::Quarto => format!("## {title} {{.smaller}}\n\n```{{=html}}\n{list}\n```\n"),
        EmbedTarget::Slidev => format!("---\n\n# {title}\n\n<div v-pre>{list}</div>\n"),
        EmbedTarget::Marp => format!("---\n\n## {title}\n\n<div style=\"font-size: 0.8em\">{list}</div>\n"),
        _ => format!(
            "<section><h2>{}</h2><div style=\"font-size: 0.65em\">{list}</div></section>",
            Escaped(title)
        ),
    }
}

/// The settings of an iframe to embed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EmbedCode {
    /// The page's URL, without query and fragment.
    pub page: String,
    pub title: String,
    /// The share string of the run to open. `None` starts from the beginning.
    pub share: Option<String>,
    /// `None` uses the viewer's own theme.
    pub theme: Option<&'static str>,
    /// Additional URL parameters, such as `servers`.
    pub parameters: Vec<(String, String)>,
    /// Plays as soon as it is seen.
    pub autoplays: bool,
    /// Width and height in pixels.
    pub size: (u32, u32),
    /// The encoded picture that a slide shows while it loads.
    pub poster: Option<String>,
}

/// The default width and height of the iframe, in pixels.
pub const SIZE: (u32, u32) = (960, 540);

/// A size that fits below a slide's heading. A larger iframe would overlap Slidev's own buttons.
pub const SIZE_BELOW_HEADING: (u32, u32) = (720, 405);

/// Slidev's own buttons lie over the bottom of its slides.
const HEIGHT_IN_SLIDEV: &str = "calc(100% - 56px)";

impl EmbedCode {
    /// An iframe that opens the page at the beginning, with default settings.
    pub fn new(page: String, title: String) -> EmbedCode {
        EmbedCode {
            page,
            title,
            share: None,
            theme: None,
            parameters: Vec::new(),
            autoplays: false,
            size: SIZE,
            poster: None,
        }
    }

    /// A slide in the Raft view that a clicker steps through. `page` is the sandbox.
    pub fn of_slide(page: String, title: String, slide: &Slide) -> EmbedCode {
        let encoded = |(name, value): (&str, String)| (name.to_string(), percent_encoded(&value));
        let parameters = slide.parameters().into_iter().map(encoded).collect();
        EmbedCode { parameters, share: Some(slide.share.clone()), ..EmbedCode::new(page, title) }
    }

    /// The iframe's URL.
    pub fn url(&self, target: EmbedTarget) -> String {
        let mut parameters = vec!["embed=1".to_string()];
        parameters.extend(self.parameters.iter().map(|(name, value)| format!("{name}={value}")));
        parameters.extend(self.theme.map(|theme| format!("theme={theme}")));
        if target.is_deck() {
            parameters.push("host=slides".to_string());
        }
        if self.autoplays || target.is_silent_deck() {
            parameters.push(target.autoplay_parameter().to_string());
        }
        parameters.extend(self.share.as_ref().map(|share| format!("s={share}")));
        // Tools that take a plain URL may refuse a long one.
        let poster = self.poster.as_ref().filter(|_| target.is_document());
        let fragment = poster.map(|poster| format!("#poster={poster}")).unwrap_or_default();
        with_parameters(&self.page, &parameters.join("&")) + &fragment
    }

    /// The code to paste into a document. For [`EmbedTarget::Address`] it is just the URL.
    pub fn snippet(&self, target: EmbedTarget) -> String {
        let (width, height) = self.size;
        let url = self.url(target);
        match target {
            EmbedTarget::Html | EmbedTarget::Marp | EmbedTarget::Slidev => {
                self.frame("src", &url, "loading=\"lazy\" ")
            }
            EmbedTarget::Reveal => {
                format!("<section>\n  {}\n</section>", self.frame("data-src", &url, "data-preload "))
            }
            EmbedTarget::Quarto => {
                format!("```{{=html}}\n{}\n```", self.frame("src", &url, "data-external=\"1\" "))
            }
            EmbedTarget::Jupyter => {
                let quoted = url.replace('\\', "\\\\").replace('"', "\\\"");
                format!(
                    "from IPython.display import IFrame\nIFrame(\"{quoted}\", width={width}, height={height})"
                )
            }
            EmbedTarget::Address => url,
        }
    }

    /// The code for a slide that the iframe fills completely. Targets without slides get the same code
    /// as from [`EmbedCode::snippet`].
    pub fn slide(&self, target: EmbedTarget) -> String {
        let url = self.url(target);
        let (escaped, title) = (Escaped(&url), Escaped(&self.title));
        let height = if target == EmbedTarget::Slidev { HEIGHT_IN_SLIDEV } else { "100%" };
        let frame = format!(
            "<iframe src=\"{escaped}\" loading=\"lazy\" title=\"{title}\" allow=\"fullscreen; clipboard-write; web-share\" \
             style=\"position: absolute; inset: 0; width: 100%; height: {height}; border: 0\"></iframe>"
        );
        match target {
            EmbedTarget::Reveal => format!(
                "<section aria-label=\"{title}\" data-background-iframe=\"{escaped}\" \
                 data-background-interactive data-preload></section>"
            ),
            // Quarto turns a heading without text into the same kind of `<section>`.
            EmbedTarget::Quarto => format!(
                "## {{aria-label=\"{title}\" background-iframe=\"{escaped}\" \
                 background-interactive=\"true\" data-preload=\"true\"}}"
            ),
            // Render only on the slide itself, so that copies in the presenter view and the overview do
            // not capture the clicker.
            EmbedTarget::Slidev => format!("---\n\n<RenderWhen context=\"slide\">\n{frame}\n</RenderWhen>\n"),
            EmbedTarget::Marp => format!("---\n\n{frame}\n"),
            _ => self.snippet(target),
        }
    }

    /// The code for a slide whose presses the deck counts. `script` is the URL of `embed.js`. If that or the page
    /// is missing, the slide shows its title and the sentence `needs`.
    pub(crate) fn counted_slide(
        &self,
        target: EmbedTarget,
        script: &str,
        presses: u16,
        needs: &str,
    ) -> String {
        let url = self.url(EmbedTarget::Html);
        let [script, url, title, needs] = [script, &url, &self.title, needs].map(Escaped);
        let attributes = format!(r#"href="{url}" presses="{presses}" label="{title}""#);
        // Plain text, because the `embed.js` of 1.2.0 counts each child element as a press.
        let fallback = format!("{title} — {needs}");
        let html = format!(
            r#"<script src="{script}"></script><consensus-slide {attributes}>{fallback}</consensus-slide>"#
        );
        match target {
            EmbedTarget::Reveal => format!("<section>{html}</section>"),
            EmbedTarget::Quarto => format!("##\n\n```{{=html}}\n{html}\n```\n"),
            EmbedTarget::Marp => format!("---\n\n{html}\n"),
            // Vue refuses a plain `<script>` in a template, and would evaluate `{{ … }}` in a title.
            EmbedTarget::Slidev => format!(
                "---\nclicks: {presses}\n---\n\n<component is=\"script\" src=\"{script}\" />\n\
                 <consensus-slide {attributes} :press=\"$clicks\" style=\"height: {HEIGHT_IN_SLIDEV}\">\
                 <span v-pre>{fallback}</span></consensus-slide>\n"
            ),
            _ => self.snippet(target),
        }
    }

    fn frame(&self, attribute: &str, url: &str, more: &str) -> String {
        let (width, height) = self.size;
        let (url, title) = (Escaped(url), Escaped(&self.title));
        format!(
            "<iframe {attribute}=\"{url}\" {more}title=\"{title}\" width=\"{width}\" height=\"{height}\" \
             allow=\"fullscreen; clipboard-write; web-share\" style=\"border: 0; max-width: 100%\"></iframe>"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn embed(share: Option<&str>) -> EmbedCode {
        EmbedCode {
            page: "https://example.org/en/heartbeat/".to_string(),
            title: "HeartBeat \"& more\"".to_string(),
            share: share.map(str::to_string),
            theme: Some("projector"),
            parameters: vec![("servers".to_string(), "3".to_string())],
            autoplays: false,
            size: SIZE,
            poster: None,
        }
    }

    #[test]
    fn the_url_has_the_parameters_and_the_run() {
        let page = "https://example.org/en/heartbeat/?embed=1&servers=3&theme=projector";
        assert_eq!(embed(None).url(EmbedTarget::Html), page);
        assert_eq!(embed(Some("v2AB")).url(EmbedTarget::Reveal), format!("{page}&host=slides&s=v2AB"));
        assert_eq!(embed(None).url(EmbedTarget::Marp), format!("{page}&host=slides&autoplay=1"));
    }

    #[test]
    fn only_documents_carry_the_poster() {
        let embed = EmbedCode { poster: Some("eJw".to_string()), ..embed(Some("v2AB")) };
        assert!(embed.url(EmbedTarget::Marp).ends_with("&s=v2AB#poster=eJw"));
        assert!(embed.url(EmbedTarget::Address).ends_with("&s=v2AB"));
    }

    #[test]
    fn html_is_escaped_once() {
        let html = embed(Some("v2AB")).snippet(EmbedTarget::Html);
        assert!(html.contains(
            "src=\"https://example.org/en/heartbeat/?embed=1&amp;servers=3&amp;theme=projector&amp;s=v2AB\""
        ));
        assert!(
            html.contains("title=\"HeartBeat &quot;&amp; more&quot;\"")
                && html.contains("width=\"960\" height=\"540\"")
        );
        assert!(!embed(None).snippet(EmbedTarget::Address).contains("&amp;"));
    }

    #[test]
    fn every_snippet_contains_the_url() {
        for target in EmbedTarget::ALL {
            let embed = embed(Some("v2AB"));
            for snippet in [embed.snippet(target), embed.slide(target)] {
                assert!(snippet.replace("&amp;", "&").contains(&embed.url(target)), "{}", target.name());
            }
        }
    }
}
