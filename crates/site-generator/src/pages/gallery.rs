//! Generates the cards of live pages, which have buttons instead of presses: the home page's picture, free play, and
//! the examples of embedding.

use anyhow::{Context, Result};
use driver::Driver;
use maud::{Markup, PreEscaped, html};
use model::frame::{Frame, MessageKind};
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{Start, ToWorker};
use model::words::Words;
use player::EarlyButton;
use player::host::offer::{Kind, Offer};
use player::host::url_params::FREE_PLAY;
use scene::Scene;
use scene::cluster::layout::{Form, Layout};
use scene::export::pptx::Heading;
use scene::graphics::geometry::Point;
use scene::ring_and_logs;
use scene::slide::panels::Panels;
use scene::story_view::{describe_story, draw_at_rest};
use scene::text::episode::EpisodeView;
use scene::text::explanation::Reason;

use super::card::Card;
use super::lectures::minutes_of_slide;
use super::question_picture;
use super::slide_image::{self, HEIGHT, WIDTH, text_shape};
use crate::{stills, thumbnails};

const SEED: u32 = 7;

/// The id of the home page's card, and its item in the parameter `deck`.
pub(super) const TWO_BUTTONS: &str = "two-buttons";
pub(super) const TWO_BUTTONS_PRESSES: u16 = EarlyButton::ALL.len() as u16;

pub(super) fn two_buttons(words: &Words) -> Result<Card<'_>> {
    let picture = html! {
        (stills::picture(&replication(Start::lost_receipt())?, Form::Wide, words))
        span.drawn-buttons { @for name in ["crash-leader", "retry"] { span { (words.text(&format!("button.{name}"))) } } }
    };
    let point = words.text("lecturers.point.two-buttons");
    let more = html! {
        button.btn.main.live type="button" aria-haspopup="dialog" { (words.text("lecturers.use")) }
        div.slide-image hidden { (PreEscaped(image_of_both_presses(point, words)?)) }
    };
    Ok(Card {
        id: TWO_BUTTONS,
        in_lecture: Some((TWO_BUTTONS.to_string(), minutes_of_slide(TWO_BUTTONS_PRESSES))),
        point: Some(point),
        more,
        ..card("home", "", "&autoplay=1", picture, words)
    })
}

/// For paper and PowerPoint: the leader has crashed, and its successor has answered the retry.
fn image_of_both_presses(point: &str, words: &Words) -> Result<String> {
    let mut run = Driver::new();
    stills::frame(&mut run, ToWorker::Load(Start::lost_receipt()))?;
    let mut frame = stills::frame(&mut run, ToWorker::FinishEpisode)?;
    let mut lines = Vec::new();
    for button in EarlyButton::ALL {
        stills::frame(&mut run, ToWorker::Press(vec![button.command()]))?;
        frame = stills::frame(&mut run, ToWorker::FinishEpisode)?;
        let episode = EpisodeView::of(&frame, words).context("a press of the home page has no episode")?;
        lines.push(format!("{} {}", episode.question.unwrap_or_default(), episode.takeaway));
    }

    const PICTURE_TOP: f64 = 270.0;
    let mut shapes = vec![text_shape(point, Point::new(48.0, 92.0), 57.0)];
    for (nth, line) in lines.iter().enumerate() {
        shapes.push(
            text_shape(line, Point::new(48.0, 170.0 + 54.0 * nth as f64), 38.0).with("font-weight", 400),
        );
    }
    let scene = Scene { packets: Vec::new(), ..draw_at_rest(&frame, &Layout::of(&frame, Form::Wide)) };
    let picture = question_picture::picture(&frame, &scene, words);
    shapes.push(
        picture.with("y", PICTURE_TOP).with("width", WIDTH).with("height", f64::from(HEIGHT) - PICTURE_TOP),
    );

    let heading = Heading {
        title: point.to_string(),
        caption: lines
            .iter()
            .map(|line| Reason { parts: vec![(line.clone(), false)], is_skipped: false })
            .collect(),
        height: PICTURE_TOP * 720.0 / f64::from(HEIGHT),
        description: describe_story(&frame, &scene, words).join(" "),
        ..Heading::new(words)
    };
    Ok(slide_image::image(shapes, &heading, &format!("{point}\n{}", lines.join("\n"))))
}

pub(super) fn free_play(words: &Words) -> Result<Markup> {
    let frame = stills::first_frame(Start { at: Time::from_ms(5_000), ..Start::paper(SEED) })?;
    let picture = PreEscaped(ring_and_logs::thumbnail(&frame, Panels::ALL, words));
    let parameters = format!("&{}&autoplay=1", FREE_PLAY.trim_start_matches('?'));
    Ok(card("free-play", "sandbox/", &parameters, picture, words).markup(words))
}

pub(super) fn examples(words: &Words) -> Result<Markup> {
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
        Card { id: "without-buttons", ..card("stage", "sandbox/", &shop("controls=none"), ring, words) },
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

fn card<'a>(name: &'a str, page: &str, parameters: &str, picture: Markup, words: &Words) -> Card<'a> {
    let key = format!("gallery.example.{name}");
    let (title, query) = (words.text(&key).to_string(), format!("embed=1{parameters}"));
    // Without its controls, nobody could clear a resumed run.
    let resumes = page == "sandbox/" && !query.contains("controls=none");
    Card {
        id: name,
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
