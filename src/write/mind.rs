//! The black panel is a thought of a server: its question, the code that answers, and what the code knows.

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
    // While somebody types, nobody thinks. Then the last question of this task stays.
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
                // On a phone, there is no room beside the code.
                <i class="answer" aria-hidden="true">{answer}</i>
            </p>
            <Undo desk/>
            <p class="unseen" id="thinks" prop:textContent=told></p>
            <div class="writes">
                <p class="head" translate="no">{head}</p>
                <Paper desk thought/>
                <Puzzled desk/>
            </div>
            // In the first task, the code itself has all that it knows.
            <Show when=move || { desk.task.get().decision != Decision::IsMajority }>
                <Shelf desk thought=asked/>
            </Show>
        </section>
    }
}

/// Holding it goes back to the beginning.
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
    // After a long press, the browser sends a click nevertheless.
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

/// One sentence about a mistake, said by the server that has to think this. Gold repairs it.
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

/// The place of a repair, which may hold nothing.
fn exactly(desk: Desk, body: &str, place: (u32, u32)) -> Option<std::ops::Range<usize>> {
    let range = within(desk, body, place)?;
    Some(if place.0 == place.1 { range.start..range.start } else { range })
}

/// The names that a function knows: each record with its fields, and below no record the others. Each also has
/// the text that stands in the code. Last come the words that it may answer.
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

/// Everything that the function knows, with the values of the moment. A press puts a name into the code.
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
