//! The editable rule on the home page. Pressing its highlighted word swaps in a wrong one and starts a
//! hunt. The counterexample then plays beside the correct run, with a button to share it.

use leptos::prelude::*;
use wasm_bindgen_futures::spawn_local;

use crate::controls::parts::{Big, Sign, seen};
use crate::disaster::go_back;
use crate::disaster::hunter::Search;
use crate::fresh_case;
use crate::settings::{attribute, way_home};
use crate::share::{address_of, pass_on};
use crate::state::{Click, Store};
use model::frame::{Answer, Frame};
use model::wire::Hunted;
use scene::wrong_word::{self, WRONG_WORDS, WrongWord};

/// A wrong word in the rule.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Changed {
    pub word: &'static WrongWord,
    pub by_friend: bool,
}

impl Changed {
    /// The wrong word preset by a shared page, such as `/one-of-five/`.
    pub fn of_page() -> Option<Changed> {
        let id = attribute("data-word")?;
        let word = WRONG_WORDS.iter().find(|word| word.id == id)?;
        Some(Changed { word, by_friend: true })
    }

    /// The text key of the headline, which depends on whether a promise has been broken yet.
    pub fn key(&self, has_harmed: bool) -> String {
        match (self.by_friend, has_harmed) {
            (true, _) => format!("{}.friend", self.word.id),
            (false, true) => format!("{}.you", self.word.id),
            (false, false) => "home.changed".to_string(),
        }
    }
}

/// The next word in the cycle. `None` stands for the correct word.
fn next(word: Option<Changed>) -> Option<&'static WrongWord> {
    word.map_or(WRONG_WORDS.first(), |changed| changed.word.next())
}

/// Shows the rule, "Sold, once saved by three of five servers." Until the first purchase completes, it
/// shows an introduction instead.
#[component]
pub fn Rule(store: Store) -> impl IntoView {
    let search = store.hunter.with_value(|hunter| hunter.search);
    Effect::new(move |_| {
        if let Search::Ended(Hunted { disaster: Some(disaster), .. }) = search.get() {
            store.click(Click::Disaster(disaster));
        }
    });
    window_event_listener_untyped("popstate", move |_| {
        // Following a link to an anchor also fires `popstate`, but must not leave the counterexample.
        if store.disaster.with_untracked(Option::is_some)
            && window().location().hash().unwrap_or_default().is_empty()
        {
            store.click(Click::Change(None));
        }
    });
    let has_bought = seen(store, |frame| {
        let mut requests = frame.clients.iter().flat_map(|client| &client.requests);
        requests.any(|request| request.answer == Some(Answer::Done))
    });
    // The URL may have set wrong rules, in which case the sentence would be false.
    let is_right = seen(store, |frame| frame.rules.wrong().is_empty());
    let is_alone = move || store.disaster.with(Option::is_none) && store.lesson.get().is_none();
    let has_room = Memo::new(move |_| is_alone() && is_right.get() == Some(true));
    move || {
        has_room.get().then(|| match has_bought.get() {
            Some(true) => view! { <Sentence store/> }.into_any(),
            _ => view! { <div class="rule"><p class="goal">{store.text("home.goal")}</p></div> }.into_any(),
        })
    }
}

#[component]
fn Sentence(store: Store) -> impl IntoView {
    let text = store.text("home.rule");
    let (before, after) = text.split_once("{word}").unwrap_or((&text, ""));
    // Keep a Korean particle on the same line as the word that it follows.
    let (ending, after) = after.split_at(after.find(' ').unwrap_or(after.len()));
    let [before, ending, after] = [before, ending, after].map(str::to_string);
    let press = move |_| store.click(Click::Change(next(store.word.get_untracked())));
    let has_survived =
        seen(store, |frame: &Frame| frame.score.leaders_crashed > 0 && frame.score.requests_repeated > 0);
    let hint = move || match (store.word.get(), has_survived.get()) {
        (Some(_), _) => "home.searching",
        (None, Some(true)) => "button.switch-rule-off",
        (None, _) => "home.change",
    };
    view! {
        <div class="rule">
            <p>
                <span>{before}</span>
                <span class="one">
                    <Word store word=store.word press=Callback::new(press)/>
                    <span>{ending}</span>
                </span>
                <span>{after}</span>
            </p>
            <button type="button" class="hint" on:click=press>
                <Sign name="up"/>
                <span aria-live="polite" prop:textContent=move || store.text(hint())></span>
            </button>
        </div>
    }
}

/// The button that shows the editable word.
#[component]
fn Word(
    store: Store,
    #[prop(into)] word: Signal<Option<Changed>>,
    press: Callback<leptos::ev::MouseEvent>,
) -> impl IntoView {
    let says = move || {
        let word = word.get().map(|changed| changed.word);
        store.words.with_value(|words| wrong_word::text(word, words))
    };
    view! {
        <button
            type="button"
            class="gold"
            class:wrong=move || word.with(Option::is_some)
            on:click=move |event| press.run(event)
            prop:textContent=says
        ></button>
    }
}

/// Labels one side of the comparison with its word. Pressing the correct word leaves the comparison;
/// pressing the wrong one tries the next word.
#[component]
pub fn WorldsWord(store: Store, is_wrong: bool) -> impl IntoView {
    let word = Signal::derive(move || store.word.get().filter(|_| is_wrong));
    let press = move |_| match next(store.word.get_untracked()).filter(|_| is_wrong) {
        Some(next) => store.click(Click::Change(Some(next))),
        None => go_back(|| store.click(Click::Change(None))),
    };
    view! { <Word store word press=Callback::new(press)/> }
}

/// The share button and the links below the comparison.
#[component]
pub fn PassOn(store: Store) -> impl IntoView {
    let press = Callback::new(move |()| {
        if let Some(Changed { word, .. }) = store.word.get_untracked() {
            let text = store.text(&format!("{}.title", word.id));
            let link = address_of(&format!("{}/", word.id));
            spawn_local(pass_on(store, text, link, None));
        }
    });
    let rulebook = format!("{}rulebook/", way_home());
    let case = format!("{rulebook}?saboteur={}", fresh_case());
    view! {
        <Big id="tell-friend".to_string() sign="share" name=store.text("home.tell") press/>
        <div class="onwards">
            <a href=rulebook>{store.text("home.another")}</a>
            <a href=case>{store.text("saboteur.name")}</a>
        </div>
    }
}
