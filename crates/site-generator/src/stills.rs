//! Runs the simulation at build time to produce the still pictures and the precomputed first frame that
//! pages embed. The stills use the same drawing code as the live stage, and show until the app has
//! loaded.

use anyhow::{Result, anyhow};
use driver::Driver;
use maud::{Markup, PreEscaped, html};
use model::frame::Frame;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::{FromWorker, PrecomputedReplies, Start, ToWorker};
use model::words::Words;
use scene::cluster::layout::{Form, Layout};
use scene::export::svg;
use scene::rulebook::note::{RuleNote, unnamed_note};
use scene::story_view::draw;

use crate::routes::PageKind;

/// The seed of the still picture on pages whose live run gets a random seed.
const SEED: u32 = 1;

/// The still picture of an incident at the given time, under its wrong rule.
pub fn of_incident(id: LessonId, at: Time, words: &Words) -> Result<Markup> {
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
pub fn still(kind: PageKind, words: &Words) -> Result<Markup> {
    let form = match kind {
        PageKind::Home => Form::Home,
        PageKind::Lesson(_) => Form::Lesson,
        _ => Form::Wide,
    };
    let frame = first_frame(start(kind))?;
    Ok(html! {
        div.stage {
            (banner(unnamed_note(&frame, words)))
            div.pictures { (picture(&frame, form, words)) }
            div.pictures.for-phones { (picture(&frame, Form::Narrow, words)) }
            @if kind == PageKind::Home { (early_buttons(words)) }
        }
    })
}

/// The home page's buttons until the app has loaded. `start.js` records their presses by ID, and the app
/// repeats them on its own buttons. The first purchase is still under way, so the last button is disabled.
fn early_buttons(words: &Words) -> Markup {
    html! {
        div.dock.live {
            button #button-crash-leader .big.live type="button" { (words.text("button.crash-leader")) }
            button #button-retry .big.live type="button" { (words.text("button.retry")) }
            button.big type="button" aria-disabled="true" { (words.text("button.buy-another")) }
        }
    }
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

pub fn picture(frame: &Frame, form: Form, words: &Words) -> Markup {
    PreEscaped(svg::svg(&draw(frame, &Layout::of(frame, form)), words))
}

/// The static version of the note that the page shows above a run with a wrong rule.
pub fn banner(note: Option<RuleNote>) -> Markup {
    html! {
        @if let Some(note) = note {
            div.banners { p class=(note.class()) role="note" { (note.text) } }
        }
    }
}
