//! The sandbox's "Set-up" panel. Three editable sentences set the conditions. Above them stands the size of the
//! cluster or, once a condition has changed, the latency of the latest purchase and its cause.
//! `scene::sandbox::conditions` and `scene::sandbox::latency` compute the content.

use leptos::prelude::*;
use leptos::web_sys::{Element, KeyboardEvent};
use wasm_bindgen::JsCast;

use crate::controls::Setup;
use crate::store::Store;
use crate::widgets::focus::focus;
use crate::widgets::{Icon, clock_memo};
use model::frame::Frame;
use model::words::{Words, plain};
use player::Action;
use scene::sandbox::conditions::{Choice, Conditions, Segment, Word};
use scene::sandbox::latency::{self, Bar, Latency};
use scene::text::labels::args;

/// Memoizes a localized value derived from the newest frame.
fn localized_memo<T: Clone + PartialEq + Send + Sync + 'static>(
    store: Store,
    localize: fn(&Frame, &Words) -> Option<T>,
) -> Memo<Option<T>> {
    let localized_memo =
        clock_memo(store, move |frame| store.words.with_value(|words| localize(frame, words)));
    Memo::new(move |_| localized_memo.get().flatten())
}

#[component]
pub fn Panel(store: Store) -> impl IntoView {
    let close = move || {
        focus_on("#button-setup");
        store.setup_open.set(false);
    };
    let close_on_escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" && !event.default_prevented() {
            close();
        }
    };
    view! {
        <section class="setup-panel" aria-label=store.text("setup.name") on:keydown=close_on_escape>
            <label class="switch">
                <input type="checkbox" prop:checked=store.shows_latency on:change:target=move |event| store.shows_latency.set(event.target().checked())/>
                <span>{store.text("setup.latency")}</span>
            </label>
            <button type="button" class="press" aria-label=store.text("setup.close") on:click=move |_| close()><Icon name="close"/></button>
            <Show when=move || store.shows_latency.get() fallback=move || view! { <Setup store/> }><LatencyChart store/></Show>
            <Sentences store/>
            <div class="choices">{move || store.open_condition.get().map(|word| view! { <Choices store word/> })}</div>
        </section>
    }
}

/// The latency of the latest purchase, with a breakdown by server.
#[component]
fn LatencyChart(store: Store) -> impl IntoView {
    let latency = localized_memo(store, latency::latency);
    let of =
        move |select: fn(&Latency) -> String| move || latency.with(|latency| latency.as_ref().map(select));
    let name = move || {
        let client = latency.with(|latency| Some(latency.as_ref()?.client))?;
        let name = store.words.with_value(|words| words.name(&client.owner().name()));
        Some(store.fill("what-if.wait-time", &args([("name", plain(name))])))
    };
    let verdict = localized_memo(store, latency::verdict);
    let verdict = move |nth: usize| move || verdict.get().map(|it| it[nth].clone()).unwrap_or_default();
    let since = localized_memo(store, latency::since);
    let since = move || {
        since.get().into_iter().flatten().map(|fact| view! { <li prop:textContent=fact></li> }).collect_view()
    };
    view! {
        <section class="cost" class:costly=move || latency.with(|latency| latency.as_ref().is_some_and(|latency| latency.is_delayed))>
            <div class="buyer">
                <p>
                    <b prop:textContent=name></b>
                    <span class="latency">
                        <strong prop:textContent=of(|latency| latency.number.clone())></strong>
                        <small prop:textContent=of(|latency| latency.unit.clone())></small>
                    </span>
                    <span class="before" prop:textContent=of(|latency| latency.before.clone().unwrap_or_default())></span>
                </p>
            </div>
            <ReplicaBars store latency/>
            <p class="verdict" aria-live="polite"><b prop:textContent=verdict(0)></b>" "<span prop:textContent=verdict(1)></span></p>
            <ul class="since">{since}</ul>
        </section>
    }
}

/// One bar per server, showing how long it took to store the entry. A marker shows when the quorum was
/// reached.
#[component]
fn ReplicaBars(store: Store, latency: Memo<Option<Latency>>) -> impl IntoView {
    let bar = |(nth, Bar { server, took, is_stuck }): (usize, Bar), needed: usize| {
        match took {
        Some((percent, time)) => view! {
            <li class:sells=nth < needed>
                <b translate="no">{server.to_string()}</b><i style:width=format!("{percent}%")></i><span class="unseen" prop:textContent=time></span>
            </li>
        }
        .into_any(),
        None => view! {
            <li class:stuck=is_stuck><b translate="no">{server.to_string()}</b>{is_stuck.then(|| view! { <i></i> })}</li>
        }
        .into_any(),
    }
    };
    let sold = move |needed: usize, percent: u32| {
        let text = store.fill("what-if.sold", &args([("count", plain(needed))]));
        let class = if percent > 50 { "sold late" } else { "sold" };
        view! { <p class=class style=("--at", percent.to_string()) style=("--rows", needed.to_string())><span prop:textContent=text></span></p> }
    };
    move || {
        latency.get().map(|Latency { bars, needed, quorum_percent: at, .. }| {
            view! {
                <div class="copies">
                    {at.map(|percent| sold(needed, percent))}
                    <ol>{bars.into_iter().enumerate().map(|it| bar(it, needed)).collect_view()}</ol>
                </div>
            }
        })
    }
}

/// Calls `select` with the current conditions, if the frame has any.
fn conditions<T>(store: Store, select: impl Fn(Conditions) -> T) -> Option<T> {
    let named = store.condition_targets.get();
    store.frame.with(|frame| {
        store.words.with_value(|words| Conditions::new(frame.as_ref()?, &named, words).map(&select))
    })
}

/// The sentences that describe the conditions. Pressing a highlighted word shows its alternatives.
#[component]
fn Sentences(store: Store) -> impl IntoView {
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

fn focus_on(selector: &str) {
    document().query_selector(selector).ok().flatten().iter().for_each(focus);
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
fn Choices(store: Store, word: Word) -> impl IntoView {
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
        store.shows_latency.update(|shows| *shows |= !commands.is_empty());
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
                class="big choice-of-word"
                aria-pressed=move || is_now(nth).to_string()
                on:keydown=move |event| on_key(store, &event)
                on:click=move |_| choose(nth)
                prop:textContent=of(nth)
            ></button>
        }
    };
    move || (0..count.get()).map(button).collect_view()
}
