//! The editable rule on the home page. Pressing its highlighted word swaps in a wrong one and starts a
//! hunt. The counterexample then plays beside the correct run, with a button to share it.

use leptos::prelude::*;
use player::episode::{self, Offer};
use wasm_bindgen_futures::spawn_local;

use crate::browser::fresh_saboteur_seed;
use crate::browser::history::go_back;
use crate::browser::site;
use crate::share::share_or_copy;
use crate::stage::counterexample::WhyAtTheEnd;
use crate::store::Store;
use crate::store::hunt::HuntState;
use crate::widgets::{Icon, frame_memo};
use model::lesson::LessonId;
use model::wire::HuntStatus;
use player::{Action, ChangedWord};
use scene::rulebook::home_rule::{self, WRONG_CHOICES, WrongChoice};

/// The next word in the cycle. `None` stands for the correct word.
fn next_word(word: Option<ChangedWord>) -> Option<&'static WrongChoice> {
    word.map_or(WRONG_CHOICES.first(), |changed| changed.word.next())
}

/// The row below the answer. It has the rule, "Sales count when 3 of 5 servers save them", or a link to lesson 10.
#[component]
pub fn HomeOffer(store: Store) -> impl IntoView {
    let hunt_state = store.hunt_client.with_value(|client| client.state);
    Effect::new(move |_| {
        if let HuntState::Ended(HuntStatus { counterexample: Some(counterexample), .. }) = hunt_state.get() {
            store.dispatch(Action::PlayCounterexample(counterexample));
        }
    });
    window_event_listener_untyped("popstate", move |_| {
        // Following a link to an anchor also fires `popstate`, but must not leave the counterexample. The
        // skip link's anchor belongs to the user's own run.
        if store.counterexample.with_untracked(Option::is_some)
            && matches!(window().location().hash().unwrap_or_default().as_str(), "" | "#button-crash-leader")
        {
            store.dispatch(Action::ChangeWord(None));
        }
    });
    let offer = frame_memo(store, move |frame| episode::offer(frame, store.situation.get()));
    move || {
        offer.get().map(|offer| match offer {
            Offer::Rule => view! { <Sentence store/> }.into_any(),
            Offer::WithoutCache => view! { <WithoutCache store/> }.into_any(),
        })
    }
}

#[component]
fn WithoutCache(store: Store) -> impl IntoView {
    let href = format!("{}{}/", store.language_folder(), LessonId::IdempotentReceiver);
    view! {
        <p class="offer">
            <a id="without-cache" href=href>{store.text("home.without-cache")}<span aria-hidden="true">" →"</span></a>
        </p>
    }
}

#[component]
fn Sentence(store: Store) -> impl IntoView {
    let [before, after] = home_rule::around_word(&store.words());
    // Keep a Korean particle on the same line as the word that it follows.
    let (ending, after) = after.split_at(after.find(' ').unwrap_or(after.len()));
    let [before, ending, after] = [&before, ending, after].map(str::to_string);
    let press = move |_| store.dispatch(Action::ChangeWord(next_word(None)));
    view! {
        <div class="offer rule">
            <p>
                <span>{before}</span>
                <span class="one">
                    <span class="gold">
                        <button type="button" on:click=press>{word_text(store, None)}</button>
                        <button type="button" aria-label=store.text("button.switch-rule-off") on:click=press>
                            <Icon name="chevron"/>
                        </button>
                    </span>
                    <span>{ending}</span>
                </span>
                <span>{after}</span>
            </p>
        </div>
    }
}

fn word_text(store: Store, word: Option<ChangedWord>) -> String {
    home_rule::text(word.map(|changed| changed.word), &store.words())
}

/// The rule with the word of one side of the comparison. Pressing the correct word leaves the comparison;
/// pressing the wrong one tries the next word.
#[component]
pub fn RuleOfSide(store: Store, is_wrong: bool) -> impl IntoView {
    let word = Signal::derive(move || store.changed_word.get().filter(|_| is_wrong));
    let press = move |_| match next_word(store.changed_word.get_untracked()).filter(|_| is_wrong) {
        Some(next_word) => store.dispatch(Action::ChangeWord(Some(next_word))),
        None => go_back(|| store.dispatch(Action::ChangeWord(None))),
    };
    let [before, after] = home_rule::around_word(&store.words());
    view! {
        <span>{before}</span>
        <button
            type="button"
            class="gold"
            class:wrong=move || word.with(Option::is_some)
            on:click=press
            prop:textContent=move || word_text(store, word.get())
        ></button>
        <span>{after}</span>
    }
}

/// The ways onward below the comparison.
#[component]
pub fn ShareButtons(store: Store) -> impl IntoView {
    let tell = move |_| {
        if let Some(ChangedWord { word, .. }) = store.changed_word.get_untracked() {
            let text = store.text(&format!("{}.title", word.id));
            let link = site::link(Some(&format!("{}/", word.id)));
            spawn_local(share_or_copy(store, text, link, None));
        }
    };
    let root = store.language_folder();
    let rulebook = format!("{root}rulebook/");
    let case = format!("{rulebook}?saboteur={}", fresh_saboteur_seed());
    view! {
        <a class="onward" href=format!("{root}{}/", LessonId::ALL[0])>{store.text("home.first-lesson")}<Icon name="on"/></a>
        <Show when=move || !store.shows_raft()><WhyAtTheEnd store/></Show>
        <div class="next-links">
            <button type="button" id="tell-friend" on:click=tell>{store.text("home.tell")}</button>
            <a href=rulebook>{store.text("home.another")}</a>
            <a href=case>{store.text("saboteur.name")}</a>
        </div>
    }
}
