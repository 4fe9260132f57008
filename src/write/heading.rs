//! The heading of the editor page. It describes the current `Outcome`, such as the progress of a hunt or
//! the promise that the code broke, with a goal or the failing steps below it.

use leptos::prelude::*;

use super::sentence::with_bold;
use super::{Desk, Outcome};
use crate::disaster::hunter::Search;
use model::time::Time;
use model::wire::{Harm, Hunted};
use model::words::plain;
use scene::caption::{args, grouped};
use scene::happens;
use scene::promises::as_seen;

#[component]
pub fn Heading(desk: Desk) -> impl IntoView {
    let store = desk.store;
    let search = store.hunter.with_value(|hunter| hunter.search);
    let text = move |key: &str| store.text(key);
    let runs = move |key: &str, runs: u32| store.fill(key, &args([("runs", plain(grouped(runs.into())))]));
    let says = Memo::new(move |_| match desk.outcome.get() {
        _ if desk.misread.with(Option::is_some) => text("write.your-turn"),
        Outcome::Running => text("write.heading"),
        Outcome::Searching => match search.get() {
            Search::Running(Hunted { disaster: Some(_), fine, .. })
            | Search::Ended(Hunted { disaster: Some(_), fine, .. }) => match fine {
                0 => text("write.found-at-once"),
                _ => runs("write.found", fine),
            },
            Search::Running(Hunted { fine, .. }) => runs("write.searching", fine),
            _ => runs("write.searching", 0),
        },
        Outcome::Harmed(Harm { promise, .. }) => {
            let task = desk.task.get();
            // The expected failure of a task's starter code has its own headline.
            let is_first = desk.body.with(|body| *body == task.begins()) && promise == task.breaks;
            text(&if is_first {
                format!("write.cost.{}", task.name())
            } else if let Some(key) = task.specific_verdict(promise) {
                key.to_string()
            } else {
                // Read the frame untracked: it is at the violation now, and the headline must not change
                // when the user rewinds.
                let seen =
                    store.frame.with_untracked(|frame| Some(as_seen(promise, &frame.as_ref()?.clients)));
                format!("write.harmed.{}", seen.unwrap_or(promise))
            })
        }
        Outcome::Mended => text("write.mended"),
        Outcome::Held(so_far) => runs("write.held", so_far),
        Outcome::Mine => text(if desk.is_homework() { "write.homework-done" } else { "write.mine" }),
    });
    let below = move || match desk.outcome.get() {
        _ if desk.misread.with(Option::is_some) => {
            view! { <p class="goal">{text("write.waiting")}</p> }.into_any()
        }
        Outcome::Running => {
            let (nth, of) = desk.place();
            let place = args([("nth", plain(nth)), ("of", plain(of))]);
            let goal =
                if desk.is_homework() { store.fill("write.place", &place) } else { text("write.goal") };
            view! { <p class="goal">{goal}</p> }.into_any()
        }
        Outcome::Searching => ().into_any(),
        Outcome::Mine => {
            let all = (!desk.is_homework()).then(|| view! { <p class="goal">{text("write.all-yours")}</p> });
            all.into_any()
        }
        Outcome::Harmed(..) => view! { <Steps desk/> }.into_any(),
        Outcome::Mended => view! { <p class="goal">{text("write.and-the-others")}</p> }.into_any(),
        Outcome::Held(_) => {
            let called = text(&format!("write.called.{}", desk.task.get().name()));
            view! { <p class="called">{with_bold(&called)}</p> }.into_any()
        }
    };
    view! {
        <div class="outcome" class:wide=move || desk.outcome.with(|outcome| *outcome == Outcome::Searching)>
            <div role="status"><h1 id="heading" prop:textContent=says></h1></div>
            {below}
        </div>
    }
}

/// The steps of the counterexample.
#[component]
fn Steps(desk: Desk) -> impl IntoView {
    let commands =
        desk.disaster.get_untracked().map(|disaster| disaster.steps().to_vec()).unwrap_or_default();
    let steps = desk.store.words.with_value(|words| happens::told(&commands, words));
    let step = |(_, text): (Time, String)| view! { <li class="done" prop:textContent=text></li> };
    view! { <ol>{steps.into_iter().map(step).collect_view()}</ol> }
}
