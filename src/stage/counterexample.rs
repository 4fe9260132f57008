//! Presents a counterexample: a run in which a wrong rule breaks a promise, played beside the same run
//! under the correct rules. The home page and the rulebook both use `Outcome` as its heading.

use leptos::prelude::*;

use super::bar_items::WhyButton;
use super::episode::{Lines, shown};
use crate::store::Store;
use crate::widgets::clock_memo;
use crate::widgets::concept::VerdictTag;
use model::promise::PromiseId;
use model::time::Time;
use player::Action;
use scene::playback::counterexample::is_violation_shown;
use scene::text::promises::worst;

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
            store.dispatch(Action::Pause);
        }
        is_over
    });
}

/// The effect of the wrong rule, and the episode of the run that has it.
#[component]
pub fn Outcome(store: Store) -> impl IntoView {
    let now = clock_memo(store, |frame| frame.at);
    pause_after_violation(store, now);
    let broken = clock_memo(store, move |frame| {
        // A delay is measured against a second run, so the frame has no verdict on it.
        let delay = store.counterexample.with(|found| {
            let found = found.as_ref().filter(|found| found.promise == PromiseId::WaitsLonger)?;
            (frame.at >= found.at).then_some(found.promise)
        });
        worst(&frame.promises).map(|promise| promise.name).or(delay)
    });
    let verdict = move || broken.get().flatten().map(|promise| view! { <VerdictTag store promise/> });
    let why = move || broken.get().flatten().map(|_| view! { <WhyButton store/> });
    let headline = move || match (store.changed_word.get(), broken.get().flatten()) {
        (Some(changed), broken) => store.text(&changed.key(broken.is_some())),
        (None, Some(promise)) => store.text(&format!("violation.{promise}")),
        (None, None) => store.text("comparison.before"),
    };
    view! {
        <div class="outcome">
            <div class="outcome-heading" role="status"><h1 id=store.has_live_heading().then_some("heading") prop:textContent=headline></h1>{verdict}{why}</div>
            <Lines store episode=shown(store)/>
        </div>
    }
}
