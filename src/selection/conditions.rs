//! The three editable sentences of "Set-up". `scene::sandbox::conditions` computes them.

use leptos::prelude::*;
use leptos::web_sys::{Element, KeyboardEvent};
use wasm_bindgen::JsCast;

use crate::store::Store;
use crate::widgets::focus::{focus, focus_on};
use player::Action;
use scene::sandbox::conditions::{Choice, Conditions, Segment, Word};

/// Calls `select` with the current conditions, if the frame has any.
fn conditions<T>(store: Store, select: impl Fn(Conditions) -> T) -> Option<T> {
    let named = store.condition_targets.get();
    Conditions::new(&store.frame.read(), &named, &store.words()).map(select)
}

/// The sentences that describe the conditions. Pressing a highlighted word shows its alternatives.
#[component]
pub fn Sentences(store: Store) -> impl IntoView {
    let sentences = Memo::new(move |_| conditions(store, |conditions| conditions.sentences()));
    let piece = move |piece: Segment| match piece {
        Segment::Text(text) => view! { <span prop:textContent=text></span> }.into_any(),
        Segment::Word(word) => view! { <WordButton store word/> }.into_any(),
    };
    let sentence =
        move |pieces: Vec<Segment>| view! { <p>{pieces.into_iter().map(piece).collect_view()}</p> };
    view! {
        <div class="conditions" role="group" aria-label=store.text("what-if.name")>
            {move || sentences.get().into_iter().flatten().filter(|pieces| !pieces.is_empty()).map(sentence).collect_view()}
        </div>
    }
}

/// Down moves the focus from a highlighted word to its choices, and Up moves it back. Left and Right
/// move between siblings, and Escape closes the choices.
fn on_key(store: Store, event: &KeyboardEvent) {
    let here = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let beside =
        |there: fn(&Element) -> Option<Element>| here.as_ref().and_then(there).iter().for_each(focus);
    match event.key().as_str() {
        _ if store.open_condition.get_untracked().is_none() => return,
        "ArrowDown" => focus_on(".choice-of-word[aria-pressed=true]"),
        "ArrowUp" => focus_on(".conditions [aria-expanded=true]"),
        "ArrowRight" => beside(Element::next_element_sibling),
        "ArrowLeft" => beside(Element::previous_element_sibling),
        "Escape" => {
            focus_on(".conditions [aria-expanded=true]");
            store.open_condition.set(None);
        }
        _ => return,
    }
    event.prevent_default();
}

#[component]
fn WordButton(store: Store, word: Word) -> impl IntoView {
    let label = Memo::new(move |_| conditions(store, |conditions| conditions.label(word)));
    let is_costly =
        Memo::new(move |_| conditions(store, |conditions| conditions.adds_latency(word)) == Some(true));
    let is_open = move || store.open_condition.get() == Some(word);
    view! {
        <button
            type="button"
            class="gold"
            class:wrong=is_costly
            aria-expanded=move || is_open().to_string()
            on:keydown=move |event| on_key(store, &event)
            on:click=move |_| store.open_condition.update(|open| *open = Some(word).filter(|word| *open != Some(*word)))
            prop:textContent=label
        ></button>
    }
}

/// The other words. They stay until the golden word is pressed
/// again, so that one can try them in turn.
#[component]
pub fn Choices(store: Store, word: Word) -> impl IntoView {
    let choices =
        Memo::new(move |_| conditions(store, |conditions| conditions.choices(word)).unwrap_or_default());
    let count = Memo::new(move |_| choices.with(Vec::len));
    let choose = move |nth: usize| {
        let Some(Choice { chosen_servers, commands, .. }) =
            choices.with_untracked(|choices| choices.get(nth).cloned())
        else {
            return;
        };
        store.condition_targets.update(|before| *before = chosen_servers.or(std::mem::take(before)));
        store.shows_latency.update(|shows| *shows |= !commands.is_empty() && word != Word::Snapshots);
        store.dispatch(Action::Commands(commands));
        store.dispatch(Action::Play);
    };
    let of =
        move |nth: usize| move || choices.with(|choices| choices.get(nth).map(|choice| choice.label.clone()));
    let is_now =
        move |nth: usize| choices.with(|choices| choices.get(nth).is_some_and(|choice| choice.is_current));
    let button = move |nth: usize| {
        view! {
            <button
                type="button"
                class="choice-of-word"
                aria-pressed=move || is_now(nth).to_string()
                on:keydown=move |event| on_key(store, &event)
                on:click=move |_| choose(nth)
                prop:textContent=of(nth)
            ></button>
        }
    };
    move || (0..count.get()).map(button).collect_view()
}
