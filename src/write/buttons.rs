//! The buttons below the editor. The main button depends on the `Outcome`: it starts a hunt ("Break it
//! for me"), stops it, goes to the next task, or shares the finished code. Hints appear beside it after
//! a failure.

use leptos::prelude::*;
use leptos::task::spawn_local;

use super::desk::FAILURES_BEFORE_ANSWER;
use super::mine::{PassOn, SaveCode};
use super::{Desk, Outcome};
use crate::controls::keys::focus_stage_if_lost;
use crate::controls::parts::{Big, Sign};
use model::words::plain;
use scene::caption::{args, grouped};

#[component]
pub fn Buttons(desk: Desk) -> impl IntoView {
    let store = desk.store;
    let kind = Memo::new(move |_| match desk.outcome.get() {
        Outcome::Searching => 0,
        Outcome::Held(_) => 1,
        Outcome::Mine => 3,
        _ => 2,
    });
    // Changing the buttons may remove the focused one, so move the focus to the stage.
    Effect::new(move |before: Option<()>| {
        kind.track();
        if before.is_some() {
            spawn_local(async {
                leptos::task::tick().await;
                focus_stage_if_lost();
            });
        }
    });
    let is_useless = move || {
        // While the code still fails in this run, a hunt would find nothing new.
        desk.misread.with(Option::is_some)
            || desk.outcome.with(|outcome| matches!(outcome, Outcome::Harmed(..)))
    };
    view! {
        <div class="dock" class:useless=is_useless role="group" aria-label=store.text("controls.actions")>
            {move || match kind.get() {
                0 => {
                    let stop = Callback::new(move |()| desk.stop());
                    view! { <Big id="stop".to_string() sign="pause" name=store.text("break.stop") press=stop/> }.into_any()
                }
                1 => view! { <Next desk/><KeepTrying desk/> }.into_any(),
                3 => view! { <PassOn desk/> }.into_any(),
                _ => {
                    let search = Callback::new(move |()| desk.search());
                    view! {
                        <Big id="break".to_string() sign="crash" name=store.text("break.button") press=search/>
                        <Hint desk/>
                        <Show when=move || desk.is_unkept.get()><SaveCode desk/></Show>
                        <Show when=move || desk.is_guest.get()>
                            <a class="link" href="./">{store.text("write.back-to-mine")}</a>
                        </Show>
                    }.into_any()
                }
            }}
        </div>
    }
}

#[component]
fn Next(desk: Desk) -> impl IntoView {
    let store = desk.store;
    let next = desk.next();
    let name = match next {
        Some(next) => {
            let title = store.text(&format!("{}.link", next.lesson));
            store.fill("write.next", &args([("title", plain(title))]))
        }
        None => store.text(if desk.is_homework() { "write.homework-end" } else { "write.end" }),
    };
    let press = move |_| match next {
        Some(next) => desk.turn_to(next, None),
        None => desk.finish(),
    };
    view! {
        <button type="button" class="big next" id="next" on:click=press>
            <span>{name}</span><Sign name="on"/>
        </button>
    }
}

/// Offers to keep hunting in the background, since passing a finite number of runs proves nothing.
#[component]
fn KeepTrying(desk: Desk) -> impl IntoView {
    let store = desk.store;
    let press = move |_| {
        if let Outcome::Held(runs) = desk.outcome.get_untracked() {
            let task = desk.task.get_untracked();
            desk.patient.begin(&desk.body.with_untracked(|body| task.function(body)), Some(task), runs);
        }
    };
    move || {
        match desk.patient.survived(Some(desk.task.get())) {
        Some(runs) => {
            let text = store.fill("write.trying", &args([("runs", plain(grouped(runs.into())))]));
            view! { <p class="trying" translate="no">{text}</p> }.into_any()
        }
        None => view! { <button type="button" class="link" id="more" on:click=press>{store.text("write.more")}</button> }.into_any(),
    }
    }
}

/// Offers a hint once the code has failed, and the answer after several failures. Homework never offers
/// the answer.
#[component]
fn Hint(desk: Desk) -> impl IntoView {
    let store = desk.store;
    let has_failed = move || desk.disaster.with(Option::is_some);
    let is_lost = move || desk.failures.get() >= FAILURES_BEFORE_ANSWER && !desk.is_homework();
    let hint = move || {
        match desk.has_hint.get() {
        true => view! { <p class="tip" aria-live="polite">{store.text(&format!("write.tip.{}", desk.task.get().name()))}</p> }.into_any(),
        false => {
            let press = move |_| desk.has_hint.set(true);
            view! { <button type="button" class="link" id="hint" on:click=press>{store.text("write.hint")}</button> }.into_any()
        }
    }
    };
    view! {
        <Show when=has_failed>
            {hint}
            <Show when=is_lost>
                <button type="button" class="link" id="answer" on:click=move |_| desk.show_answer()>
                    {store.text("write.answer")}
                </button>
            </Show>
        </Show>
    }
}
