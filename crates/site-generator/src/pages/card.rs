//! A card of the lecturers' page: a picture, a title and one line. It is a link to its slide, and `lecturers.js` opens the
//! share dialog instead.

use maud::{Html, html};
use model::words::Words;
use player::host::offer::Offer;

#[derive(Default)]
pub(super) struct Card<'a> {
    /// Stored lectures and links name the card by this.
    pub id: String,
    /// The retired cards whose links and places in stored lectures lead to this one.
    pub former: Vec<Former<'a>>,
    pub offer: Offer,
    pub picture: Html,
    pub line: String,
    /// The description in the dialog.
    pub about: String,
    /// The press with which the dialog's preview opens.
    pub key_press: usize,
    /// If a lecture can hold it: its item in the parameter `deck`, and the minutes that it takes.
    pub in_lecture: Option<(String, u16)>,
    /// Its sentence in a lecture's summary.
    pub point: Option<String>,
    /// Further children of the card.
    pub more: Html,
}

pub(super) struct Former<'a> {
    pub id: &'a str,
    /// Its own words, if a lecture's link still shows them.
    pub title: Option<&'a str>,
    pub point: Option<&'a str>,
}

impl Card<'_> {
    /// The part of the card from which a lecture's shell takes a slide's item, title, picture and presses.
    pub(super) fn for_shell(self) -> Html {
        html! {
            li id=(self.id) data-item=[self.in_lecture.map(|(item, _)| item)] data-offer=(serde_json::json!(self.offer)) data-point=[self.point] {
                span.thumb aria-hidden="true" { (self.picture) }
                @for Former { id, title, point } in self.former {
                    span id=(id) data-title=[title] data-point=[point] {}
                }
            }
        }
    }

    pub(super) fn markup(self, words: &Words) -> Html {
        let url = self.offer.link(&format!("../{}", self.offer.page.as_deref().unwrap_or_default()));
        let (item, minutes) = self.in_lecture.unzip();
        html! {
            li id=(self.id) data-offer=(serde_json::json!(self.offer)) data-about=(self.about) data-key-press=(self.key_press) data-minutes=[minutes] data-point=[self.point] {
                a href=(url) {
                    span.thumb aria-hidden="true" { (self.picture) }
                    b { (self.offer.title) } " " small { (self.line) }
                }
                @if let Some(item) = item {
                    label.add.live {
                        input type="checkbox" autocomplete="off" value=(item) aria-label=(words.text("make-slide.add"))
                            aria-description=(self.offer.title);
                        span aria-hidden="true" { "+" }
                    }
                }
                (self.more)
                @for former in self.former { span.former id=(former.id) {} }
            }
        }
    }
}
