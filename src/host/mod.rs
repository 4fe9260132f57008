//! The connection to a host page that embeds the playground in an iframe. It passes the host's commands to the
//! player, and reports events and answers with `postMessage`. `docs/reference/host-api.md` specifies the messages.

mod escape;
mod focus;

use std::time::Duration;

use leptos::prelude::*;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

use crate::browser::page_config::set_attribute;
use crate::browser::start_script;
use crate::lazy;
use crate::share::export_tasks::Task;
use crate::slides::clicker::{FocusHint, take_clicker};
use crate::slides::lecture;
use crate::store::Store;
use model::fields::Fields;
use model::frame::GoalDone;
use model::wire::{ToWorker, VERSION};
use player::Action;
use player::host::commands::Answer;
use player::host::incoming::{self, Rejection, Request, SlideSignal};
use player::host::outgoing::{Error, Event, Goal, Ready, State};
use player::host::url_params::Theme;

/// How long to wait for a slide deck to report the current slide before assuming that it never will.
const DECK_SIGNAL_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Serialize)]
struct Pictures {
    playground: u8,
    ev: &'static str,
    #[serde(with = "serde_wasm_bindgen::preserve")]
    pictures: JsValue,
}

/// Starts listening to the host and sends it the `ready` message. Call this once the page is ready.
pub fn connect(store: Store) {
    store.is_in_deck.set_value(store.settings.read_value().slides == Some(true));
    let runtime = store.runtime.get_value().expect("the page has started");
    runtime.to_host.set(report);
    report_goal(store);
    focus::share_keyboard(store);
    escape::report_to_slide_element(store);
    leptos::mount::mount_to_body(move || view! { <FocusHint store/> });
    post(&Ready::new(VERSION));
    runtime.unreported.take().into_iter().for_each(|effect| report(store, effect));
    let on_message = Closure::new(move |message: JsValue| match message.as_string() {
        Some(text) if text == escape::FROM_SLIDE_ELEMENT => escape::on_slide_element(store),
        Some(text) => on_slide_signal(store, &text),
        None if message.is_object() => on_object(store, &message),
        None => {}
    });
    start_script::listen(&on_message);
    on_message.forget();
    if store.settings.read_value().is_in_silent_deck()
        && store.player.read_value().visit().early.plays.is_none()
    {
        set_timeout(move || leptos::task::spawn_local(autoplay_when_shown(store)), DECK_SIGNAL_TIMEOUT);
    }
}

async fn autoplay_when_shown(store: Store) {
    let _ = JsFuture::from(start_script::when_shown()).await;
    store.dispatch(Action::Autoplay);
}

fn on_slide_signal(store: Store, text: &str) {
    let Some(signal) = SlideSignal::of(text) else { return };
    store.is_in_deck.set_value(store.settings.read_value().slides.unwrap_or(true));
    store.overflow_open.set(false);
    store.dispatch(Action::Signal(signal));
    match signal {
        SlideSignal::Start => take_clicker(store),
        SlideSignal::Stop if store.is_in_deck.get_value() => focus::release_focus(),
        SlideSignal::Stop => {}
    }
}

/// Handles an object message.
fn on_object(store: Store, message: &JsValue) {
    // A message with a cycle or a `BigInt` has no JSON form, and is rejected as not being flat.
    let json = js_sys::JSON::stringify(message).ok().and_then(|json| json.as_string()).unwrap_or_default();
    if let Err(rejection) = incoming::check_limits(&json) {
        let ours = js_sys::Reflect::get(message, &"playground".into()).is_ok_and(|mark| mark == 1);
        return if ours {
            refuse_in_turn(store, None, rejection)
        };
    }
    // After a round trip through JSON the message is plain data, whatever it was before.
    let Ok(plain) = js_sys::JSON::parse(&json) else { return };
    if let Ok(fields) = serde_wasm_bindgen::from_value::<Fields>(plain)
        && incoming::is_ours(&fields)
    {
        handle_message(store, &fields);
    }
}

fn handle_message(store: Store, message: &Fields) {
    if is_finish_of_lecture(store, message) {
        return store.dispatch(Action::FinishPress);
    }
    let reference = incoming::reference(message);
    match incoming::parse(message) {
        Ok(Request::Pictures) => leptos::task::spawn_local(post_pictures(store, reference)),
        Ok(request) => {
            if let Request::Theme { value } = request {
                set_attribute("data-theme", (value != Theme::Auto).then_some(value.name()));
            }
            store.dispatch(Action::Host(reference, request));
        }
        Err(rejection) => refuse_in_turn(store, reference, rejection),
    }
}

/// Only a lecture's shell has the command `finish`, which shows the end of a press that is still playing.
fn is_finish_of_lecture(store: Store, message: &Fields) -> bool {
    lecture::is_in_lecture(store) && message.get::<String>("cmd").is_ok_and(|command| command == "finish")
}

/// Answers after the earlier commands, because a host that sends no `ref` can match answers only by their order.
fn refuse_in_turn(store: Store, reference: Option<String>, rejection: Rejection) {
    store.ask(ToWorker::Marks, move |_| refuse(reference, rejection));
}

async fn post_pictures(store: Store, reference: Option<String>) {
    match lazy::export(Task::DrawShown(store)).await {
        Ok(pictures) => {
            post(&Pictures { playground: 1, ev: "pictures", pictures });
            store.dispatch(Action::Host(reference, Request::Pictures));
        }
        Err(why) => refuse(reference, incoming::bad(why.as_string().unwrap_or_default())),
    }
}

fn report(store: Store, effect: player::Effect) {
    let words = store.words();
    match effect {
        player::Effect::Events(lines) => lines.iter().for_each(|line| post(&Event::new(line, &words))),
        player::Effect::Answer(Answer { reference, result }) => match result {
            Ok((status, frame)) => post(&State::new(reference, status, &frame, &words)),
            Err(rejection) => refuse(reference, rejection),
        },
        _ => {}
    }
}

fn refuse(reference: Option<String>, rejection: Rejection) {
    post(&Error::new(reference, rejection.code, rejection.text));
}

/// Reports the completed challenge once per run.
fn report_goal(store: Store) {
    let done = Memo::new(move |_| store.frame.read().goal);
    Effect::new(move |reported: Option<Option<GoalDone>>| {
        let lesson = store.lesson.get_untracked();
        let now = done.get();
        // Do not report a run that was already solved when it opened, or a goal that is reached
        // again after rewinding.
        if let (Some(reported), Some(now), Some(lesson)) = (reported, now, lesson)
            && reported != Some(now)
        {
            post(&Goal::new(lesson, now));
        }
        now.or(reported.flatten())
    });
}

/// Any site may embed the page, so the target origin is `*`.
fn post(message: &impl Serialize) {
    let value = message.serialize(&Serializer::json_compatible()).expect("messages are plain values");
    // This fails only if the host is gone.
    let _ = parent().post_message(&value, "*");
}

fn parent() -> web_sys::Window {
    window().parent().ok().flatten().unwrap_or_else(window)
}
