//! Generates the metadata with which other sites show a page: link previews (Open Graph and Twitter
//! cards), and the oEmbed response that note-taking apps and wikis use to turn a URL into an iframe.

use maud::{Html, html};
use model::words::Words;
use player::host::embed_code::{EmbedCode, EmbedTarget, SIZE};
use scene::rulebook::home_rule::WrongChoice;
use serde_json::json;

use crate::routes::PageKind;

/// The default preview image, copied from `www/` to the root of the site.
const PICTURE: &str = "preview.png";

pub(crate) const PICTURE_SIZE: (u32, u32) = (1200, 630);

/// The file name of the preview image for a wrong choice of the home page's rule, in the root of the
/// site.
pub(crate) fn image_name(word: &WrongChoice) -> String {
    format!("{}.png", word.id)
}

/// The name of the oEmbed response file in each page's folder.
pub(crate) const OEMBED: &str = "oembed.json";

pub(crate) struct Preview<'a> {
    pub words: &'a Words,
    pub lang: &'a str,
    pub kind: PageKind,
    /// The URL of the site, without a trailing slash.
    pub site: &'a str,
    pub path: &'a str,
}

impl Preview<'_> {
    /// Elements for `<head>`.
    pub(crate) fn head(&self) -> Html {
        html! {
            meta property="og:url" content=(self.url_of(""));
            meta property="og:type" content="website";
            meta property="og:site_name" content=(self.words.text("site.name"));
            meta property="og:locale" content=(self.words.text("site.locale"));
            meta property="og:image" content=(self.image_url());
            meta property="og:image:width" content=(PICTURE_SIZE.0);
            meta property="og:image:height" content=(PICTURE_SIZE.1);
            meta name="twitter:card" content="summary_large_image";
            link rel="alternate" type="application/json+oembed" href=(self.url_of(OEMBED))
                title=(self.title());
        }
    }

    /// The oEmbed response. It contains the same iframe as the page's share dialog.
    pub(crate) fn oembed(&self) -> String {
        let (width, height) = SIZE;
        let autoplays = self.kind == PageKind::Home;
        let html = EmbedCode { autoplays, ..EmbedCode::new(self.url_of(""), self.title()) }
            .snippet(EmbedTarget::Html);
        let answer = json!({
            "version": "1.0",
            "type": "rich",
            "title": self.title(),
            "provider_name": self.words.text("site.name"),
            "provider_url": format!("{}/{}/", self.site, self.lang),
            "width": width,
            "height": height,
            "html": html,
            "thumbnail_url": self.image_url(),
            "thumbnail_width": PICTURE_SIZE.0,
            "thumbnail_height": PICTURE_SIZE.1,
        });
        format!("{answer:#}\n")
    }

    fn title(&self) -> String {
        self.words.text(&format!("{}.title", self.kind.name())).to_string()
    }

    fn image_url(&self) -> String {
        match self.kind {
            PageKind::WrongRule(word) => format!("{}/{}", self.site, image_name(word)),
            _ => format!("{}/{PICTURE}", self.site),
        }
    }

    fn url_of(&self, file: &str) -> String {
        format!("{}/{}{file}", self.site, self.path)
    }
}
