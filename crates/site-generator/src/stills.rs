//! Runs the simulation at build time to produce the still pictures and the precomputed first frame that
//! pages embed. The stills use the same drawing code as the live stage, and show until the app has
//! loaded.

use anyhow::{Result, anyhow};
use driver::Driver;
use model::frame::Frame;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::{FromWorker, PrecomputedReplies, Start, ToWorker};
use model::words::Words;
use scene::cluster::layout::{Form, Layout};
use scene::export::svg;
use scene::rulebook::note::{RuleNote, unnamed_note};
use scene::story_view::draw;

use crate::html::Html;
use crate::routes::PageKind;

/// The seed of the still picture on pages whose live run gets a random seed.
const SEED: u32 = 1;

/// The still picture of an incident at the given time, under its wrong rule.
pub fn of_incident(id: LessonId, at: Time, words: &Words) -> Result<Html> {
    let frame = first_frame(Start { lesson: Some(id), seed: LessonId::SEED, at, ..Start::default() })?;
    Ok(picture(&frame, Form::Wide, words))
}

/// The start of a page's run.
fn start(kind: PageKind) -> Start {
    let lesson = kind.lesson();
    match (lesson, kind) {
        (Some(_), _) => Start { lesson, seed: LessonId::SEED, ..Start::default() },
        (None, PageKind::Home | PageKind::Editor) => Start::home(Start::HOME_SEED),
        (None, PageKind::Sandbox) => Start::what_if(SEED),
        (None, _) => Start { seed: SEED, ..Start::default() },
    }
}

/// The simulation's first responses, precomputed so that the app can draw before the worker has loaded.
/// The home page and the lessons start the same way on every visit. The sandbox picks a new seed, but its
/// opening differs only in the election timers.
pub fn first_responses(kind: PageKind) -> Option<PrecomputedReplies> {
    if kind.lesson().is_none() && ![PageKind::Home, PageKind::Sandbox].contains(&kind) {
        return None;
    }
    let (mut run, start) = (Driver::new(), start(kind));
    let hello = run.hello();
    match run.receive(ToWorker::Load(start.clone())) {
        FromWorker::Done(done) => Some(PrecomputedReplies { start, hello, done }),
        _ => None,
    }
}

/// The stage with the page's first frame, drawn once for wide windows and once for phones.
pub fn still(kind: PageKind, words: &Words) -> Result<Html> {
    let form = match kind {
        PageKind::Home => Form::Home,
        PageKind::Lesson(_) => Form::Lesson,
        _ => Form::Wide,
    };
    let frame = first_frame(start(kind))?;
    let container =
        |class: &str, form| Html::element("div", &[("class", class)], picture(&frame, form, words));
    let banner = banner(unnamed_note(&frame, words));
    let content = [banner, container("pictures", form), container("pictures for-phones", Form::Narrow)];
    let dock = if kind == PageKind::Home { early_buttons(words) } else { Html::default() };
    Ok(Html::element("div", &[("class", "stage")], Html::concat([Html::concat(content), dock])))
}

/// The home page's buttons until the app has loaded. `start.js` records their presses by ID, and the app repeats
/// them on its own buttons. The first purchase is still under way, so the last button is disabled.
fn early_buttons(words: &Words) -> Html {
    let button = |key: &str, attributes: &[(&str, &str)]| {
        Html::element("button", &[&[("type", "button")], attributes].concat(), Html::text(words.text(key)))
    };
    let buttons = [
        button("button.crash-leader", &[("id", "button-crash-leader"), ("class", "big live")]),
        button("button.retry", &[("id", "button-retry"), ("class", "big live")]),
        button("button.buy-another", &[("class", "big"), ("aria-disabled", "true")]),
    ];
    Html::element("div", &[("class", "dock live")], Html::concat(buttons))
}

pub fn first_frame(start: Start) -> Result<Frame> {
    frame(&mut Driver::new(), ToWorker::Load(start))
}

pub fn frame(run: &mut Driver, request: ToWorker) -> Result<Frame> {
    match run.receive(request) {
        FromWorker::Done(done) => Ok(done.frame),
        _ => Err(anyhow!("the simulation did not answer with a frame")),
    }
}

pub fn picture(frame: &Frame, form: Form, words: &Words) -> Html {
    Html::raw(svg::svg(&draw(frame, &Layout::of(frame, form)), words))
}

/// The static version of the note that the page shows above a run with a wrong rule.
pub fn banner(note: Option<RuleNote>) -> Html {
    let note = note
        .map(|note| Html::element("p", &[("class", note.class()), ("role", "note")], Html::text(&note.text)));
    note.map(|note| Html::element("div", &[("class", "banners")], note)).unwrap_or_default()
}
