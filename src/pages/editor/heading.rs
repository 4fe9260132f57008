//! The heading of the editor page. It describes the current `Outcome`, such as the progress of a hunt or
//! the promise that the code broke, with a goal or the chain from its cause below it.

use leptos::prelude::*;

use super::text::with_bold;
use super::{EditorState, Outcome};
use crate::stage::chain::StopButtons;
use crate::store::hunt::HuntState;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use model::wire::{HuntStatus, Violation};
use model::words::plain;
use scene::text::announcement::Sentence;
use scene::text::labels::{args, grouped};
use scene::text::promises::violation;

#[component]
pub fn Heading(editor: EditorState) -> impl IntoView {
    let store = editor.store;
    let hunt_state = store.hunt_client.with_value(|client| client.state);
    let text = move |key: &str| store.text(key);
    let runs = move |key: &str, runs: u32| store.fill(key, &args([("runs", plain(grouped(runs.into())))]));
    let headline = Memo::new(move |before: Option<&String>| match editor.outcome.get() {
        _ if editor.code_error.with(Option::is_some) => text("write.has-error"),
        Outcome::Running => {
            text(if editor.is_homework() { "write.homework-heading" } else { "write.heading" })
        }
        Outcome::Searching => match hunt_state.get() {
            HuntState::Running(HuntStatus { counterexample: Some(_), passed, .. })
            | HuntState::Ended(HuntStatus { counterexample: Some(_), passed, .. }) => match passed {
                0 => text("write.found-at-once"),
                _ => runs("write.found", passed),
            },
            HuntState::Running(HuntStatus { passed, .. }) => runs("write.searching", passed),
            // The hunt is over, and its run is still opening.
            _ => before.cloned().unwrap_or_default(),
        },
        Outcome::Violated(Violation { clause, .. }) => {
            let task = editor.task.get();
            // The expected failure of a task's starter code has its own headline.
            if clause == task.breaks && editor.body.with(|body| *body == task.starter_code()) {
                text(&format!("write.starter-failure.{}", task.name()))
            } else {
                violation(clause, &store.words()).headline
            }
        }
        Outcome::Fixed => text("write.fixed"),
        Outcome::Passed(so_far) => runs("write.passed", so_far),
        Outcome::AllPassed => {
            text(if editor.is_homework() { "write.homework-done" } else { "write.all-passed" })
        }
    });
    let below = move || match editor.outcome.get() {
        _ if editor.code_error.with(Option::is_some) => {
            view! { <p class="goal">{text("write.waiting")}</p> }.into_any()
        }
        Outcome::Running => {
            let goal = text(if editor.is_homework() { "write.homework-goal" } else { "write.goal" });
            view! { <p class="goal">{goal}</p> }.into_any()
        }
        Outcome::Searching => ().into_any(),
        Outcome::AllPassed => {
            let all = (!editor.is_homework())
                .then(|| view! { <p class="goal">{text("write.all-passed-more")}</p> });
            all.into_any()
        }
        Outcome::Violated(Violation { chain, .. }) => {
            chain.map(|chain| view! { <StopButtons store chain=chain.into()/> }).into_any()
        }
        Outcome::Fixed => view! { <p class="goal">{text("write.fixed-more")}</p> }.into_any(),
        Outcome::Passed(_) => {
            let summary = text(&format!("write.summary.{}", editor.task.get().name()));
            view! { <p class="task-summary">{with_bold(&summary)}</p> }.into_any()
        }
    };
    let is_searching = move || editor.outcome.with(|outcome| *outcome == Outcome::Searching);
    // The count of runs changes too often to be spoken.
    speak(store, Speaker::Episode, move || {
        Vec::from_iter((!is_searching()).then(|| Sentence::plain(headline.get())))
    });
    view! {
        <div class="outcome" class:wide=is_searching>
            <div role="status" aria-live="off"><h1 id="heading" prop:textContent=headline></h1></div>
            {below}
        </div>
    }
}
