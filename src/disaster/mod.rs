//! Presents a counterexample: a run in which a wrong rule breaks a promise, played beside the same run
//! under the correct rules. The home page and the rulebook both use `Outcome` as its heading.

pub mod hunter;

use leptos::prelude::*;

use crate::controls::parts::frame_memo;
use crate::settings::{has_heading, is_framed};
use crate::state::{Store, UiAction};
use model::time::Time;
use scene::disaster::{explain_cause, is_violation_shown};
use scene::happens;
use scene::promises::worst;

/// Pauses playback once the violation has been shown. The user can resume it.
fn pause_after_violation(store: Store, now: Memo<Option<Time>>) {
    let is_over = Memo::new(move |_| {
        let Some(now) = now.get() else { return false };
        store.counterexample.with(|counterexample| {
            let counterexample = counterexample.as_ref();
            store
                .comparison
                .with(|right| counterexample.is_some_and(|it| is_violation_shown(it, now, right.as_ref())))
        })
    });
    Effect::new(move |before: Option<bool>| {
        let is_over = is_over.get();
        if is_over && before == Some(false) {
            store.dispatch(UiAction::Pause);
        }
        is_over
    });
}

/// The effect of the wrong rule, and the steps that led to it.
#[component]
pub fn Outcome(store: Store) -> impl IntoView {
    let now = frame_memo(store, |frame| frame.at);
    pause_after_violation(store, now);
    let broken = frame_memo(store, |frame| worst(&frame.promises).map(|promise| promise.name));
    let headline = move || match (store.changed_word.get(), broken.get().flatten()) {
        (Some(changed), broken) => store.text(&changed.key(broken.is_some())),
        (None, Some(promise)) => store.text(&format!("disaster.{promise}")),
        (None, None) => store.text("comparison.before"),
    };
    let steps = move || {
        let counterexample = store.counterexample.get();
        let commands =
            counterexample.map(|counterexample| counterexample.steps().to_vec()).unwrap_or_default();
        store.words.with_value(|words| happens::told(&commands, words))
    };
    let why = frame_memo(store, move |frame| store.words.with_value(|words| explain_cause(frame, words)));
    let why = move || why.get().flatten();
    let step = move |(at, text): (Time, String)| {
        let is_done = move || now.get().is_some_and(|now| now >= at);
        view! { <li class:done=is_done prop:textContent=text></li> }
    };
    view! {
        <div class="outcome">
            <div role="status"><h1 id=has_heading().then_some("heading") prop:textContent=headline></h1></div>
            <ol>{move || steps().into_iter().map(step).collect_view()}</ol>
            <p class="goal" aria-live="polite" prop:textContent=why></p>
        </div>
    }
}

const RUN_ENTRY: &str = "run";

/// Pushes a history entry, so that the browser's Back button returns from a run to the rules. Does
/// nothing in an iframe, where that button belongs to the host page.
pub fn push_run_entry() {
    if let Ok(history) = window().history()
        && !is_framed()
        && !is_run_entry()
    {
        let _ = history.push_state(&RUN_ENTRY.into(), "");
    }
}

/// Acts like the browser's Back button. If no history entry was pushed, calls `leave` to return to the
/// rules instead.
pub fn go_back(leave: impl Fn()) {
    match window().history() {
        Ok(history) if is_run_entry() => history.back().unwrap_or_default(),
        _ => leave(),
    }
}

/// Whether the current history entry was pushed by [`push_run_entry`].
fn is_run_entry() -> bool {
    window().history().and_then(|history| history.state()).is_ok_and(|state| state == RUN_ENTRY)
}
