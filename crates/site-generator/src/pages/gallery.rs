//! Generates the cards of live pages, which have buttons instead of presses: the home page's picture, free play, and
//! the examples of embedding.

use anyhow::Result;
use driver::Driver;
use maud::{Html, html};
use model::frame::{Frame, MessageKind};
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{Start, ToWorker};
use model::words::Words;
use player::host::offer::{Kind, Offer};
use player::host::url_params::FREE_PLAY;
use scene::cluster::layout::Form;
use scene::ring_and_logs;
use scene::slide::panels::Panels;

use super::card::Card;
use crate::{stills, thumbnails};

const SEED: u32 = 7;

/// The home page's picture with its own buttons.
pub(super) fn live_run(words: &Words) -> Result<Html> {
    let picture = stills::picture(&replication(Start::lost_receipt())?, Form::Wide, words);
    Ok(card("live-run", "", "&autoplay=1", picture, words).markup(words))
}

pub(super) fn free_play(words: &Words) -> Result<Html> {
    let frame = stills::first_frame(Start { at: Time::from_ms(5_000), ..Start::paper(SEED) })?;
    let picture = Html::from_already_escaped(ring_and_logs::thumbnail(
        &frame,
        Panels::ALL,
        ring_and_logs::Playback::Still,
        words,
    ));
    let parameters = format!("&{}&autoplay=1", FREE_PLAY.trim_start_matches('?'));
    Ok(card("free-play", "sandbox/", &parameters, picture, words).markup(words))
}

pub(super) fn examples(words: &Words) -> Result<Html> {
    let ring = stills::picture(&replication(Start::home(SEED))?, Form::Wide, words);
    let shop = |parameter: &str| format!("&{parameter}&seed={SEED}&purchase=1");
    let cards = [
        card("plain", "heartbeat/", "", thumbnails::picture(LessonId::Heartbeat)?, words),
        card(
            "dark",
            "majority-quorum/",
            "&theme=dark&speed=0.25",
            thumbnails::picture(LessonId::MajorityQuorum)?,
            words,
        ),
        Card {
            id: "without-buttons".to_string(),
            ..card("stage", "sandbox/", &shop("controls=none"), ring, words)
        },
        card(
            "wrong",
            "sandbox/",
            &shop("rule=dedupe:off"),
            thumbnails::picture(LessonId::IdempotentReceiver)?,
            words,
        ),
    ];
    Ok(html! { @for card in cards { (card.markup(words)) } })
}

fn card(name: &str, page: &str, parameters: &str, picture: Html, words: &Words) -> Card<'static> {
    let key = format!("gallery.example.{name}");
    let (title, query) = (words.text(&key).to_string(), format!("embed=1{parameters}"));
    // Without its controls, nobody could clear a resumed run.
    let resumes = page == "sandbox/" && !query.contains("controls=none");
    Card {
        id: name.to_string(),
        offer: Offer {
            kind: Kind::Page,
            title,
            page: Some(page.to_string()),
            query,
            resumes,
            ..Offer::default()
        },
        picture,
        line: words.get(&format!("{key}-line")).unwrap_or_default().to_string(),
        about: words.text(&format!("{key}-why")).to_string(),
        ..Card::default()
    }
}

/// The moment at which the copies of a run's purchase are about to reach the followers.
fn replication(start: Start) -> Result<Frame> {
    let mut run = Driver::new();
    let mut frame = stills::frame(&mut run, ToWorker::Load(start))?;
    let end = frame.at + Span::from_ms(10_000);
    while frame.at < end {
        if let Some(copy) =
            frame.packets.iter().find(|it| it.kind == MessageKind::Append && it.item.is_some())
        {
            let at = Time::from_us((copy.sent.us() + 3 * copy.due.us()) / 4);
            return stills::frame(&mut run, ToWorker::Seek { at });
        }
        frame = stills::frame(&mut run, ToWorker::Seek { at: frame.at + Span::from_ms(2) })?;
    }
    anyhow::bail!("the run of a card has no purchase")
}
