//! Generates the sheets of a talk (`scene::talk`), and the cards of its opening and its ending. `lecture-talk.js` makes
//! the screens of them.

use maud::{Html, html};
use model::lesson::LessonId;
use model::words::Words;
use player::host::offer::{Kind, Offer};
use scene::export::svg;
use scene::talk::{self, Place, Sheet, Use};

use super::card::Card;
use super::lectures::minutes_of_slide;
use super::story_cards;

pub(super) fn sheets(words: &Words) -> Html {
    let all = [
        ("opening", talk::opening(words)),
        ("bridge", talk::shop(Use::Bridge, words)),
        ("shop", talk::shop(Use::Finished, words)),
        ("systems", talk::systems(words)),
        ("end", talk::last_screen(words)),
    ];
    html! {
        template #talk-sheets {
            @for (name, sheet) in all {
                @let picture = sheet.whole().with("data-sheet", name).with("data-heading", serde_json::json!(sheet.heading(words)));
                (Html::from_already_escaped(svg::text(&picture)))
            }
        }
    }
}

pub(super) fn cards(words: &Words) -> [Card<'static>; 4] {
    [
        card("problems", words.text("lecture.opening"), 0, &talk::opening(words)),
        story_cards::finale(words),
        card("principles", words.text("talk.finished"), 1, &talk::shop(Use::Finished, words)),
        card("end", words.text("lecture.end"), 0, &talk::last_screen(words)),
    ]
}

/// The finished shop, for the card of the whole deck.
pub(super) fn shop_without_words(words: &Words) -> Html {
    let place = Place { shown: LessonId::patterns().collect(), ..Place::default() };
    Html::from_already_escaped(svg::text(&talk::shop(Use::Picture, words).at(&place)))
}

/// Its picture is that of the whole talk.
fn card(id: &str, title: &str, presses: u16, sheet: &Sheet) -> Card<'static> {
    let place = Place { shown: LessonId::patterns().collect(), ..Place::default() };
    Card {
        id: id.to_string(),
        offer: Offer {
            kind: Kind::Slide,
            title: title.to_string(),
            page: Some("lecture/".to_string()),
            query: format!("deck={id}"),
            presses,
            ..Offer::default()
        },
        picture: Html::from_already_escaped(svg::text(&sheet.at(&place))),
        in_lecture: Some((id.to_string(), minutes_of_slide(presses))),
        point: Some(title.to_string()),
        ..Card::default()
    }
}
