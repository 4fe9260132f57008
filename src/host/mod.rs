//! The connection to a host page that embeds the playground in an iframe. It executes the host's
//! commands through the player, reports events and state with `postMessage`, and returns the keyboard
//! focus to slide decks. `docs/contract/host-api.md` specifies the messages.

use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;

use leptos::prelude::*;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, KeyboardEvent, PointerEvent, Window};

use crate::browser::page_config::set_attribute;
use crate::browser::start_script;
use crate::controls::shortcuts::is_needed_by_target;
use crate::later;
use crate::playback::{Player, step_slide};
use crate::slides::clicker::{self, FocusHint, is_silent_deck, must_keep_focus, take_clicker};
use crate::slides::export::Task;
use crate::slides::question;
use crate::store::Store;
use model::command::Refusal;
use model::fields::Fields;
use model::frame::GoalDone;
use model::frame::Stride;
use model::lesson::LessonId;
use model::wire::{FrameReply, ToWorker, VERSION};
use player::host::incoming::{self, Rejection, Request, SlideSignal};
use player::host::outgoing::{Error, Event, Goal, PageStatus, Ready, State};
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

struct Host {
    parent: Window,
    store: Store,
    player: Rc<Player>,
    /// True until the host starts or stops playback with a slide signal, or sends a command that pauses.
    is_silent: Cell<bool>,
}

/// Starts listening to the host and sends it the `ready` message. Call this once the page is ready.
pub fn connect(store: Store, player: Rc<Player>, parent: Window) {
    let slides = store.settings.with_value(|settings| settings.slides);
    store.is_in_deck.set_value(slides == Some(true));
    let host = Rc::new(Host { parent, store, player, is_silent: Cell::new(true) });
    host.report_events();
    host.report_goal();
    host.return_focus_after_input();
    leptos::mount::mount_to_body(move || view! { <FocusHint store/> });
    host.post(&Ready::new(VERSION));
    let listening = Rc::clone(&host);
    let on_message = Closure::new(move |message| listening.on_message(&message));
    start_script::listen(&on_message);
    on_message.forget();
    if is_silent_deck(store) {
        set_timeout(move || host.autoplay_if_silent(), DECK_SIGNAL_TIMEOUT);
    }
}

impl Host {
    fn on_message(self: &Rc<Self>, message: &JsValue) {
        match message.as_string() {
            Some(text) => self.on_slide_signal(&text),
            None if message.is_object() => self.on_object(message),
            None => {}
        }
    }

    /// Starts playback if the host has sent no signal. Slidev and Marp never report the current slide,
    /// so they rely on `autoplay`.
    fn autoplay_if_silent(&self) {
        if self.is_silent.get() {
            self.player.play_unless_waiting();
        }
    }

    fn on_slide_signal(&self, text: &str) {
        let Some(signal) = SlideSignal::of(text) else { return };
        let configured = self.store.settings.with_value(|settings| settings.slides);
        self.store.is_in_deck.set_value(configured.unwrap_or(true));
        let was_silent = self.is_silent.replace(false);
        match signal {
            SlideSignal::Start => {
                take_clicker(self.store);
                if was_silent && self.player.is_playing() && is_silent_deck(self.store) {
                    return self.player.play_from_opening();
                }
                self.player.play_unless_waiting();
            }
            SlideSignal::Stop => {
                self.player.pause();
                if self.store.is_in_deck.get_value() {
                    self.release_focus();
                }
            }
        }
    }

    /// Handles an object message.
    fn on_object(self: &Rc<Self>, message: &JsValue) {
        // A message with a cycle or a `BigInt` has no JSON form, and is rejected as not being flat.
        let json =
            js_sys::JSON::stringify(message).ok().and_then(|json| json.as_string()).unwrap_or_default();
        if let Err(rejection) = incoming::check_limits(&json) {
            let ours = js_sys::Reflect::get(message, &"playground".into()).is_ok_and(|mark| mark == 1);
            return if ours {
                self.refuse(None, rejection)
            };
        }
        // After a round trip through JSON the message is plain data, whatever it was before.
        let Ok(plain) = js_sys::JSON::parse(&json) else { return };
        if let Ok(fields) = serde_wasm_bindgen::from_value::<Fields>(plain)
            && incoming::is_ours(&fields)
        {
            self.handle_message(&fields);
        }
    }

    fn handle_message(self: &Rc<Self>, message: &Fields) {
        let reference = incoming::reference(message);
        match incoming::parse(message) {
            Ok(request) => self.execute(reference, request),
            Err(rejection) => self.refuse(reference, rejection),
        }
    }

    fn execute(self: &Rc<Self>, reference: Option<String>, request: Request) {
        let to_worker = match request {
            Request::Play => self.run_locally(|| self.player.play()),
            Request::Pause => self.pause_before(ToWorker::State),
            Request::Speed { value } => self.run_locally(|| self.player.set_speed(Some(value))),
            Request::Theme { value } => self.run_locally(|| set_theme(value)),
            Request::State => ToWorker::State,
            Request::Step => self.pause_before(ToWorker::Step(Stride::Line)),
            Request::Back => self.pause_before(ToWorker::Back(Stride::Line)),
            Request::Seek { at, force: true } => ToWorker::Seek { at },
            Request::Seek { at, force: false } => ToWorker::SeekWithinLimits { at },
            Request::Act(command) => ToWorker::Do(command),
            Request::Press(press) => return self.show_press(reference, press),
            Request::Pictures => return self.post_pictures(reference),
            Request::Reset => return self.start_over(reference),
            Request::Load { lesson, share } => return self.load(reference, lesson, share),
        };
        let host = Rc::clone(self);
        self.player.send(to_worker, move |done| host.answer(reference, done));
    }

    /// Runs a command that affects only the page, and returns a request for the state, which the host
    /// still gets as its reply.
    fn run_locally(&self, act: impl FnOnce()) -> ToWorker {
        act();
        ToWorker::State
    }

    fn pause_before(&self, request: ToWorker) -> ToWorker {
        self.is_silent.set(false);
        self.player.pause();
        request
    }

    /// A press beyond the last shows the last, because Slidev counts on when it leaves a slide.
    fn show_press(self: &Rc<Self>, reference: Option<String>, press: u32) {
        let host = Rc::clone(self);
        if let Some(presses) = step_slide::presses(self.store) {
            let press = press.min(presses.count.into()) as u16;
            self.player.show_press(press, move |done| host.answer(reference, done));
        } else if self.store.slide_step.with_untracked(Option::is_some) {
            let steps = question::steps();
            let step = steps[(press as usize).min(steps.len() - 1)];
            question::show(&self.player, step, move || host.execute(reference, Request::State));
        } else {
            self.refuse(
                reference,
                incoming::bad("the frame's URL needs `view=raft&presses=…` or `ask`".into()),
            );
        }
    }

    fn post_pictures(self: &Rc<Self>, reference: Option<String>) {
        let host = Rc::clone(self);
        leptos::task::spawn_local(async move {
            match later::export(Task::DrawShown(Rc::clone(&host.player))).await {
                Ok(pictures) => {
                    host.post(&Pictures { playground: 1, ev: "pictures", pictures });
                    host.execute(reference, Request::State);
                }
                Err(why) => host.refuse(reference, incoming::bad(why.as_string().unwrap_or_default())),
            }
        });
    }

    fn start_over(self: &Rc<Self>, reference: Option<String>) {
        let host = Rc::clone(self);
        self.player.load(move |done| host.answer(reference, done));
    }

    fn load(self: &Rc<Self>, reference: Option<String>, lesson: Option<LessonId>, share: Option<String>) {
        let host = Rc::clone(self);
        match share {
            None => {
                self.player.pause();
                self.player.switch_lesson(lesson, move |done| host.answer(reference, done));
            }
            Some(share) => self.player.open_for_host(share, move |opened| match opened {
                Ok(done) => {
                    host.player.pause();
                    host.answer(reference, done);
                }
                Err(why) => host.refuse(reference, Rejection { code: Refusal::BadMessage, text: why }),
            }),
        }
    }

    fn answer(&self, reference: Option<String>, done: &FrameReply) {
        match done.refused {
            None => self.post_state(reference, done),
            Some(refusal) => {
                let text = self.store.text(&refusal.key());
                self.post(&Error::new(reference, refusal, text));
            }
        }
    }

    fn post_state(&self, reference: Option<String>, done: &FrameReply) {
        let settings = self.store.settings.get_value();
        let facts = PageStatus {
            version: VERSION,
            engine: self.player.engine(),
            lang: &settings.lang,
            lesson: self.store.lesson.get_untracked().map(|lesson| lesson.name()),
            playing: self.store.playing.get_untracked(),
            speed: self.store.speed.get_untracked(),
            hash: &done.hash,
        };
        let state = self.store.words.with_value(|words| State::new(reference, facts, &done.frame, words));
        self.post(&state);
    }

    fn refuse(&self, reference: Option<String>, rejection: Rejection) {
        self.post(&Error::new(reference, rejection.code, rejection.text));
    }

    fn report_events(self: &Rc<Self>) {
        let host = Rc::clone(self);
        self.player.on_lines(move |lines| {
            for line in lines {
                host.post(&host.store.words.with_value(|words| Event::new(line, words)));
            }
        });
    }

    /// Reports the completed challenge once per run.
    fn report_goal(self: &Rc<Self>) {
        let host = Rc::clone(self);
        let store = self.store;
        let done = Memo::new(move |_| store.frame.with(|frame| frame.as_ref().and_then(|frame| frame.goal)));
        Effect::new(move |reported: Option<Option<GoalDone>>| {
            let lesson = store.lesson.get_untracked();
            let now = done.get();
            // Do not report a run that was already solved when it opened, or a goal that is reached
            // again after rewinding.
            if let (Some(reported), Some(now), Some(lesson)) = (reported, now, lesson)
                && reported != Some(now)
            {
                host.post(&Goal::new(lesson, now));
            }
            now.or(reported.flatten())
        });
    }

    /// Any site may embed the page, so the target origin is `*`.
    fn post(&self, message: &impl Serialize) {
        let value = message.serialize(&Serializer::json_compatible()).expect("messages are plain values");
        // This fails only if the host is gone.
        let _ = self.parent.post_message(&value, "*");
    }

    /// In a slide deck the arrow keys must change slides, so return the focus to the deck after each
    /// mouse, pen or touch interaction with this iframe.
    fn return_focus_after_input(self: &Rc<Self>) {
        let pointed = Rc::new(Cell::new(false));
        let (host, was_pointed) = (Rc::clone(self), Rc::clone(&pointed));
        let clicked = move |event: PointerEvent| {
            was_pointed.set(is_pointer_click(&event));
            let host = Rc::clone(&host);
            if host.store.is_in_deck.get_value() && is_pointer_click(&event) {
                // The click may close a menu, so check only after it has been handled.
                set_timeout(
                    move || {
                        if !host.needs_keys() {
                            host.release_focus()
                        }
                    },
                    Duration::ZERO,
                );
            }
        };
        window_event_listener_untyped("click", move |event| clicked(event.unchecked_into()));
        let (host, was_pointed) = (Rc::clone(self), Rc::clone(&pointed));
        window_event_listener(leptos::ev::change, move |_| {
            if host.store.is_in_deck.get_value() && was_pointed.get() && !must_keep_focus(host.store) {
                host.release_focus();
            }
        });
        let host = Rc::clone(self);
        Effect::new(move |_| {
            if host.store.slide_step.get().is_some()
                && host.store.is_in_deck.get_value()
                && !must_keep_focus(host.store)
            {
                host.release_focus();
            }
        });
        let host = Rc::clone(self);
        window_event_listener(leptos::ev::keydown, move |event| {
            pointed.set(false);
            host.on_key(&event);
        });
    }

    fn on_key(&self, event: &KeyboardEvent) {
        match clicker::direction(self.store, event) {
            Some(is_forward) if self.store.is_in_deck.get_value() => {
                self.forward_clicker_key(if is_forward { "next" } else { "prev" })
            }
            None if event.key() == "Escape" && !event.default_prevented() => self.release_focus(),
            None if self.store.is_in_deck.get_value() && must_keep_focus(self.store) => {
                self.forward_other_key(event)
            }
            _ => {}
        }
    }

    /// Passes on a key that the page has no use for, such as the one that blanks the screen. Only reveal.js takes
    /// it as a message. Any other deck gets the focus, so that the next press reaches it.
    fn forward_other_key(&self, event: &KeyboardEvent) {
        let is_used =
            event.default_prevented() || is_needed_by_target(event) || event.ctrl_key() || event.meta_key();
        if is_used || ["Tab", "Shift", "Alt", "Enter"].contains(&event.key().as_str()) {
            return;
        }
        let message = format!(r#"{{"method":"triggerKey","args":[{}]}}"#, event.key_code());
        let _ = self.parent.post_message(&message.into(), "*");
        if is_silent_deck(self.store) {
            self.release_focus();
        }
    }

    /// Forwards a key from a presenter's clicker, which goes to the focused iframe, as a message that
    /// reveal.js understands. Other decks ignore the message, but they regain the focus, so the next
    /// press works.
    fn forward_clicker_key(&self, method: &str) {
        self.release_focus();
        let message = format!(r#"{{"method":"{method}"}}"#);
        let _ = self.parent.post_message(&message.into(), "*");
    }

    /// Whether the page must keep the focus. An open menu, dialog or select needs the keyboard, and so
    /// does a text field. A slide with a question or with steps needs the clicker.
    fn needs_keys(&self) -> bool {
        let open = "[role=menu], dialog[open], select:focus, input:not([type=range], [type=checkbox]):focus";
        document().query_selector(open).is_ok_and(|found| found.is_some()) || must_keep_focus(self.store)
    }

    /// Returns the focus to the host. Does nothing if the focus is elsewhere, such as in a speaker view.
    fn release_focus(&self) {
        if !document().has_focus().unwrap_or_default() {
            return;
        }
        let focused = document().active_element().and_then(|element| element.dyn_into::<HtmlElement>().ok());
        if let Some(element) = focused {
            let _ = element.blur();
        }
        let _ = self.parent.focus();
    }
}

/// Whether a click came from a mouse, pen or touch, rather than from a keyboard or screen reader. Older
/// browsers do not set `pointerType` on clicks.
fn is_pointer_click(event: &PointerEvent) -> bool {
    let kind = js_sys::Reflect::get(event, &"pointerType".into()).ok().and_then(|kind| kind.as_string());
    event.detail() > 0 && kind.is_none_or(|kind| !kind.is_empty())
}

fn set_theme(theme: Theme) {
    set_attribute("data-theme", (theme != Theme::Auto).then_some(theme.name()));
}
