//! The views of the sandbox page. Three editable "what if" sentences set the conditions, and a chart
//! shows the latency of the latest purchase and its cause. `scene::what_if` and `scene::price` compute
//! the content.

use leptos::prelude::*;
use leptos::web_sys::{Element, KeyboardEvent};
use wasm_bindgen::JsCast;

use crate::controls::keys::focus;
use crate::controls::parts::seen;
use crate::stage::Drawn;
use crate::state::{Click, Store};
use model::frame::Frame;
use model::words::{Words, plain};
use scene::caption::args;
use scene::customer::face;
use scene::price::{self, Bar, Price};
use scene::what_if::{Choice, Piece, Wishes, Word};

/// Memoizes a localized value derived from the newest frame.
fn told<T: Clone + PartialEq + Send + Sync + 'static>(
    store: Store,
    tell: fn(&Frame, &Words) -> Option<T>,
) -> Memo<Option<T>> {
    let told = seen(store, move |frame| store.words.with_value(|words| tell(frame, words)));
    Memo::new(move |_| told.get().flatten())
}

/// The result of the latest purchase and its explanation. On a phone, it also lists what has happened
/// since.
#[component]
pub fn Heading(store: Store) -> impl IntoView {
    let news = told(store, price::headline);
    let shown = Memo::new(move |before: Option<&[String; 2]>| {
        news.get().or_else(|| before.cloned()).unwrap_or_default()
    });
    let part = move |nth: usize| move || shown.with(|shown| shown[nth].clone());
    let since = told(store, price::since);
    view! {
        <div class="news" role="status">
            <h1 id="heading" prop:textContent=part(0)></h1>
            <p class="goal" prop:textContent=part(1)></p>
        </div>
        <p class="since" prop:textContent=move || since.get().map(|since| since.join(" · "))></p>
    }
}

/// The latency of the latest purchase, with a breakdown by server.
#[component]
pub fn Cost(store: Store) -> impl IntoView {
    let price = told(store, price::price);
    let of = move |look: fn(&Price) -> String| move || price.with(|price| price.as_ref().map(look));
    let buyer =
        Memo::new(move |_| price.with(|price| price.as_ref().map(|price| (price.client, price.mood))));
    let portrait = move || {
        buyer
            .get()
            .map(|(client, mood)| view! { <Drawn size=(104, 114) shapes=vec![face(client, mood, 1.0)]/> })
    };
    let name = move || {
        let (client, _) = buyer.get()?;
        let name = store.words.with_value(|words| words.name(&client.owner().name()));
        Some(store.fill("what-if.price", &args([("name", plain(name))])))
    };
    let since = told(store, price::since);
    let since = move || {
        since.get().into_iter().flatten().map(|fact| view! { <li prop:textContent=fact></li> }).collect_view()
    };
    view! {
        <section class="cost" class:costly=move || price.with(|price| price.as_ref().is_some_and(|price| price.is_costly))>
            <div class="buyer">
                {portrait}
                <p>
                    <b prop:textContent=name></b>
                    <span class="takes">
                        <strong prop:textContent=of(|price| price.number.clone())></strong>
                        <small prop:textContent=of(|price| price.unit.clone())></small>
                    </span>
                    <span class="before" prop:textContent=of(|price| price.before.clone().unwrap_or_default())></span>
                </p>
            </div>
            <Copies store price/>
            <ul class="since">{since}</ul>
        </section>
    }
}

/// One bar per server, showing how long it took to store the entry. A marker shows when the quorum was
/// reached.
#[component]
fn Copies(store: Store, price: Memo<Option<Price>>) -> impl IntoView {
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
        price.get().map(|Price { bars, needed, sold: at, .. }| {
            view! {
                <div class="copies">
                    {at.map(|percent| sold(needed, percent))}
                    <ol>{bars.into_iter().enumerate().map(|it| bar(it, needed)).collect_view()}</ol>
                </div>
            }
        })
    }
}

/// Calls `look` with the current conditions, if the frame has any.
fn wishes<T>(store: Store, look: impl Fn(Wishes) -> T) -> Option<T> {
    let named = store.named.get();
    store
        .frame
        .with(|frame| store.words.with_value(|words| Wishes::new(frame.as_ref()?, &named, words).map(&look)))
}

/// The sentences that describe the conditions. Pressing a highlighted word shows its alternatives.
#[component]
pub fn Sentences(store: Store) -> impl IntoView {
    let sentences = Memo::new(move |_| wishes(store, |wishes| wishes.sentences()));
    let piece = move |piece: Piece| match piece {
        Piece::Text(text) => view! { <span prop:textContent=text></span> }.into_any(),
        Piece::Word(word) => view! { <Golden store word/> }.into_any(),
    };
    let sentence = move |pieces: Vec<Piece>| view! { <p>{pieces.into_iter().map(piece).collect_view()}</p> };
    view! {
        <div class="wishes" role="group" aria-label=store.text("what-if.name")>
            {move || sentences.get().into_iter().flatten().map(sentence).collect_view()}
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
        _ if store.wish.get_untracked().is_none() => return,
        "ArrowDown" => focus_on(".choice-of-word[aria-pressed=true]"),
        "ArrowUp" => focus_on(".wishes [aria-expanded=true]"),
        "ArrowRight" => beside(Element::next_element_sibling),
        "ArrowLeft" => beside(Element::previous_element_sibling),
        "Escape" => {
            focus_on(".wishes [aria-expanded=true]");
            store.wish.set(None);
        }
        _ => return,
    }
    event.prevent_default();
}

#[component]
fn Golden(store: Store, word: Word) -> impl IntoView {
    let says = Memo::new(move |_| wishes(store, |wishes| wishes.says(word)));
    let is_costly = Memo::new(move |_| wishes(store, |wishes| wishes.is_costly(word)) == Some(true));
    let is_open = move || store.wish.get() == Some(word);
    view! {
        <button
            type="button"
            class="gold"
            class:wrong=is_costly
            aria-expanded=move || is_open().to_string()
            on:keydown=move |event| on_key(store, &event)
            on:click=move |_| store.wish.update(|open| *open = Some(word).filter(|word| *open != Some(*word)))
            prop:textContent=says
        ></button>
    }
}

/// The other words, in the place of the less important buttons. They stay until the golden word is pressed again, so that one
/// can try them in turn.
#[component]
pub fn Choices(store: Store, word: Word) -> impl IntoView {
    let choices = Memo::new(move |_| wishes(store, |wishes| wishes.choices(word)).unwrap_or_default());
    let count = Memo::new(move |_| choices.with(Vec::len));
    let choose = move |nth: usize| {
        let Some(Choice { named, commands, .. }) =
            choices.with_untracked(|choices| choices.get(nth).cloned())
        else {
            return;
        };
        store.named.update(|before| *before = named.or(std::mem::take(before)));
        store.click(Click::Together(commands));
        store.click(Click::Play);
    };
    let of =
        move |nth: usize| move || choices.with(|choices| choices.get(nth).map(|choice| choice.says.clone()));
    let is_now =
        move |nth: usize| choices.with(|choices| choices.get(nth).is_some_and(|choice| choice.is_now));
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
