//! The editor's code panel, styled as a server's thought bubble. It shows the question that the server
//! is deciding, the code that answers it, any compile error, and the variables with their current
//! values.

use std::time::Duration;

use leptos::leptos_dom::helpers::TimeoutHandle;
use leptos::prelude::*;

use super::Desk;
use super::paper::{Paper, within};
use super::sentence::asks;
use crate::controls::parts::Sign;
use model::decisions::{Decision, Shape, Type};
use model::frame::Thought;
use model::words::plain;
use scene::caption::args;
use scene::thought::puzzled;

#[component]
pub fn Mind(desk: Desk, thought: Memo<Option<Thought>>) -> impl IntoView {
    let store = desk.store;
    // There is no current evaluation while the user types, so keep showing the last one for this task.
    let asked = Memo::new(move |before: Option<&Option<Thought>>| {
        let decision = desk.task.get().decision;
        thought.get().or_else(|| before?.clone()).filter(|thought| thought.decision == decision)
    });
    let question = Memo::new(move |_| asked.with(|thought| asks(desk, thought.as_ref())));
    let answer = move || thought.with(|thought| thought.as_ref().map(|thought| thought.answer().to_string()));
    let told = move || {
        thought.with(|thought| {
            let thought = thought.as_ref()?;
            let code = desk.body.get();
            let (server, answer) = (plain(thought.server), plain(thought.answer()));
            let said = [
                ("server", server),
                ("asks", plain(question.get())),
                ("code", plain(code)),
                ("answer", answer),
            ];
            Some(store.fill("write.thinks", &args(said)))
        })
    };
    let head = move || {
        let head = desk.task.get().decision.signature().head();
        head.trim_start_matches("fn ").to_string()
    };
    view! {
        <section class="mind">
            <p class="asks">
                <span prop:textContent=question></span>
                // On a phone the result goes here, because there is no room beside the code.
                <i class="answer" aria-hidden="true">{answer}</i>
            </p>
            <Undo desk/>
            <p class="unseen" id="thinks" prop:textContent=told></p>
            <div class="writes">
                <p class="head" translate="no">{head}</p>
                <Paper desk thought/>
                <Puzzled desk/>
            </div>
            // The first task needs no variable list, because its code already uses every variable.
            <Show when=move || { desk.task.get().decision != Decision::IsMajority }>
                <Shelf desk thought=asked/>
            </Show>
        </section>
    }
}

/// Holding the undo button for this long resets the task to its starter code.
const TO_HOLD: Duration = Duration::from_millis(700);

#[component]
fn Undo(desk: Desk) -> impl IntoView {
    let held = StoredValue::new(None::<TimeoutHandle>);
    let release = move || {
        held.update_value(|timer| {
            if let Some(timer) = timer.take() {
                timer.clear()
            }
        })
    };
    // The browser also sends a click after a long press, which must not trigger an undo.
    let has_held = StoredValue::new(false);
    let hold = move |_| {
        release();
        has_held.set_value(false);
        let begin_again = move || {
            has_held.set_value(true);
            desk.begin_again();
        };
        held.set_value(set_timeout_with_handle(begin_again, TO_HOLD).ok());
    };
    let name = desk.store.text("write.undo");
    let title = desk.store.text("write.undo-more");
    view! {
        <Show when=move || desk.earlier.with(|earlier| !earlier.is_empty())>
            <button
                type="button"
                class="undo"
                aria-label=name.clone()
                title=title.clone()
                on:pointerdown=hold
                on:pointerup=move |_| release()
                on:pointerleave=move |_| release()
                on:click=move |_| if !has_held.get_value() { desk.undo() }
            >
                <Sign name="undo"/>
            </button>
        </Show>
    }
}

/// The message for a compile error. If there is a suggested fix, it is a highlighted button that applies
/// it.
#[component]
fn Puzzled(desk: Desk) -> impl IntoView {
    let sentence = move || {
        let misread = desk.misread.get()?;
        let [before, repaired, after] = desk.store.words.with_value(|words| puzzled(&misread, words));
        let button = misread.repair.map(|(place, text)| {
            let repair = move |_| {
                let body = desk.body.get_untracked();
                if let Some(place) = exactly(desk, &body, place) {
                    desk.put([&body[..place.start], &text, &body[place.end..]].concat());
                }
            };
            view! { <button type="button" class="gold" translate="no" on:click=repair>{repaired}</button> }
        });
        Some(view! { <span>{before}</span>{button}<span>{after}</span> })
    };
    view! { <p class="puzzled" aria-live="polite">{sentence}</p> }
}

/// The range of the body that a fix replaces. Unlike with `within`, it can be empty, for an insertion.
fn exactly(desk: Desk, body: &str, place: (u32, u32)) -> Option<std::ops::Range<usize>> {
    let range = within(desk, body, place)?;
    Some(if place.0 == place.1 { range.start..range.start } else { range })
}

/// The names available to a function, in groups with a heading: plain parameters, then the fields of
/// each record, then the words that it may return. Only records have a nonempty heading. Each name is a
/// label and the text to insert.
fn groups(decision: Decision) -> Vec<(String, Vec<(String, String)>)> {
    let parameters = decision.signature().parameters;
    let alone = parameters.iter().filter(|(_, shape)| matches!(shape, Shape::Value(_)));
    let alone: Vec<(String, String)> = alone.map(|(name, _)| (name.to_string(), name.to_string())).collect();
    let records = parameters.iter().filter_map(|(record, shape)| match shape {
        Shape::Record(fields) => {
            let field = |(name, _): &(&str, Type)| (format!(".{name}"), format!("{record}.{name}"));
            Some((record.to_string(), fields.iter().map(field).collect()))
        }
        Shape::Value(_) => None,
    });
    let answers = match decision.signature().answer {
        Type::Word(words) => words.iter().map(|word| format!("\"{word}\"")).collect(),
        _ => Vec::new(),
    };
    let answers = answers.into_iter().map(|word| (word.clone(), word)).collect();
    let named = [(String::new(), alone)].into_iter().chain(records).chain([(String::new(), answers)]);
    named.filter(|(_, names): &(String, Vec<(String, String)>)| !names.is_empty()).collect()
}

/// Lists the function's variables with their current values. Pressing one inserts it into the code.
#[component]
fn Shelf(desk: Desk, thought: Memo<Option<Thought>>) -> impl IntoView {
    let knows =
        Memo::new(move |_| thought.with(|thought| thought.as_ref().map(|thought| thought.knows.clone())));
    let value = move |name: String| {
        let knows = knows.get().unwrap_or_default();
        knows.into_iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    };
    let row = move |(record, names): (String, Vec<(String, String)>)| {
        let name = move |(name, full): (String, String)| {
            let (put, shown) = (full.clone(), full);
            view! {
                <button type="button" on:click=move |_| desk.insert(&put)>
                    <span>{name}</span><b>{move || value(shown.clone())}</b>
                </button>
            }
        };
        view! { <p><b class="record">{record}</b>{names.into_iter().map(name).collect_view()}</p> }
    };
    view! {
        <div class="knows" role="group" aria-label=desk.store.text("write.knows") translate="no">
            {move || groups(desk.task.get().decision).into_iter().map(row).collect_view()}
        </div>
    }
}
