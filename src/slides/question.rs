//! The buttons and the answer of a question slide. `crates/player/src/question.rs` has its steps.

use std::time::Duration;

use leptos::prelude::*;
use leptos::web_sys::Element;
use wasm_bindgen::JsCast;

use super::lecture;
use crate::browser::mount;
use crate::lazy;
use crate::store::Store;
use crate::widgets::focus::keep_focus;
use crate::widgets::wrong_rules::WrongRules;
use crate::widgets::{BigButton, frame_memo};
use model::frame::Frame;
use model::words::plain;
use player::{Action, Question, QuestionStep};
use scene::heading::is_replay_over;
use scene::text::labels::args;

/// While the answer plays, it pauses at each decision of the game for this long.
const DECISION_PAUSE: Duration = Duration::from_millis(1_500);

/// Call this only on a question slide.
pub fn shown(store: Store) -> Question {
    store.player.read_value().visit().question().expect("the page asks a question")
}

/// On a question slide, installs the listeners for the buttons.
pub fn install_listeners(store: Store) {
    if store.slide_step.with_untracked(Option::is_none) {
        return;
    }
    mount("question-note", move || view! { <WrongRules store/> });
    // Behind a lesson's own question, the run is at its answer, which must stay hidden.
    let shows_run = Memo::new(move |_| {
        store.shows_raft()
            && shown(store).answer.is_none()
            && store.slide_step.get() == Some(QuestionStep::Question)
    });
    mount("premise", move || {
        move || shows_run.get().then(|| lazy::ring_and_logs(store, lazy::Raft::Question))
    });
    window_event_listener(leptos::ev::click, move |event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        if target.is_some_and(|target| matches!(target.closest("#try"), Ok(Some(_)))) {
            lecture::press_button(store, true);
        }
    });
    keep_focus_on_buttons(store);
    // The answer run already contains its moves, so resume automatically whenever the game pauses for
    // one.
    let is_waiting =
        |frame: &Frame| !is_replay_over(frame) && frame.game.as_ref().is_some_and(|game| game.pauses);
    let waits = move || {
        store.frame.with(is_waiting) && store.slide_step.get_untracked().is_some_and(QuestionStep::is_replay)
    };
    Effect::new(move |_| {
        if waits() {
            // The clicker may have moved on by then.
            set_timeout(move || _ = waits().then(|| store.dispatch(Action::Play)), DECISION_PAUSE);
        }
    });
}

/// Each step has its own button, so the one that had the focus disappears.
fn keep_focus_on_buttons(store: Store) {
    let is_button = |element: Element| element.matches("#try, #answer") == Ok(true);
    let is_on_button = StoredValue::new(document().active_element().is_some_and(is_button));
    window_event_listener(leptos::ev::focusin, move |event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        // The dock gives a lost focus to the stage.
        if let Some(target) = target.filter(|it| it.matches(".stage") != Ok(true)) {
            is_on_button.set_value(is_button(target));
        }
    });
    Effect::new(move |_| {
        store.slide_step.track();
        store.situation.track();
        if is_on_button.get_value() {
            keep_focus(&["#try", "#answer", "#step-forward", "#button-play"]);
        }
    });
}

fn next_step_callback(store: Store) -> Callback<()> {
    Callback::new(move |()| lecture::press_button(store, true))
}

/// The button below the game that goes to the answer.
#[component]
pub fn AnswerButton(store: Store) -> impl IntoView {
    let press = next_step_callback(store);
    shown(store)
        .answer
        .map(|_| view! { <BigButton id="answer".to_string() icon="" name=store.text("slide.answer") press/> })
}

/// Shows the correct answer, unless a prepared run is still leading to it, and a button for the next question.
#[component]
pub fn CorrectAnswer(store: Store) -> impl IntoView {
    let Question { right, answer, fix, .. } = shown(store);
    let has_ended = frame_memo(store, move |frame| {
        // A prepared run opens at its end, and is then rewound.
        let is_over = is_replay_over(frame) && !store.player.read_value().has_press_to_finish();
        frame.game.is_none() || answer.is_none() || is_over
    });
    let right = StoredValue::new(right);
    let revealed = move || right.get_value().filter(|_| has_ended.get());
    view! {
        {move || revealed().map(|(_, text)| view! { <p class="right">{text}</p> })}
        {match fix {
            Some(_) => view! { <BigButton id="answer".to_string() icon="" name=store.text("slide.fix") press=next_step_callback(store)/> }.into_any(),
            None => view! { <NextQuestion store/> }.into_any(),
        }}
    }
}

/// Names the rule that has been corrected.
#[component]
pub fn Fix(store: Store) -> impl IntoView {
    let text = move || {
        let rule = store.text(&format!("{}.game.switch", store.lesson.get()?));
        Some(store.fill("slide.fix-rule", &args([("rule", plain(rule))])))
    };
    view! {
        <p class="right" prop:textContent=text></p>
        <NextQuestion store/>
    }
}

#[component]
fn NextQuestion(store: Store) -> impl IntoView {
    let press = next_step_callback(store);
    lecture::has_next_slide(store)
        .then(|| view! { <BigButton id="answer".to_string() icon="" name=store.text("slide.next") press/> })
}
