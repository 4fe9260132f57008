//! "Spot the saboteur", a quiz on the rulebook page. Each round secretly changes one word and hunts for
//! a counterexample. The user sees only that failing run, and guesses which rule was changed.

use leptos::prelude::*;
use wasm_bindgen_futures::spawn_local;

use super::panel::Happened;
use crate::controls::parts::Big;
use crate::disaster::hunter::{Patience, Search};
use crate::fresh_case;
use crate::share::{page_address, pass_on};
use crate::state::{Click, Store};
use model::host::snippet::with_parameters;
use model::wire::{Disaster, Hunted, Start};
use model::words::plain;
use scene::caption::args;
use scene::rulebook::{Change, ROUNDS, Suspect, culprit, suspects, wrong_sentences};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Game {
    /// The same seed gives the same ten rounds.
    seed: u32,
    /// Zero-based.
    round: usize,
    caught: usize,
}

impl Game {
    pub fn new() -> Game {
        Game { seed: fresh_case(), round: 0, caught: 0 }
    }

    /// The game named by the `saboteur` parameter of a shared URL.
    pub fn of_address() -> Option<Game> {
        let search = window().location().search().ok()?;
        let (_, seed) = search.split_once("saboteur=")?;
        let seed = seed.split('&').next()?.parse().ok()?;
        Some(Game { seed, round: 0, caught: 0 })
    }
}

#[component]
pub fn Saboteur(store: Store, game: RwSignal<Option<Game>>) -> impl IntoView {
    let hunter = store.hunter;
    let search = hunter.with_value(|hunter| hunter.search);
    let now = game.get_untracked().unwrap_or_else(Game::new);
    let Game { seed, round, caught } = now;
    if round >= ROUNDS {
        // Otherwise the rulebook would show the last round's counterexample as the result of its own
        // hunt.
        hunter.with_value(|hunter| hunter.forget());
        return view! { <Ended store game seed caught/> }.into_any();
    }
    let (slot, choice) = culprit(seed, round);
    if let Change::Rule(rule) = choice.change {
        let rules = vec![rule];
        hunter.with_value(|hunter| {
            hunter.begin(Start { seed, rules, ..Start::default() }, Patience::default())
        });
    }
    let guess = RwSignal::new(None::<Suspect>);
    let next = Callback::new(move |()| {
        let is_right = guess.get_untracked().is_some_and(|(_, guessed)| guessed == choice);
        let caught = caught + usize::from(is_right);
        game.set(Some(Game { seed, round: round + 1, caught }));
    });
    let found = Memo::new(move |_| match search.get() {
        Search::Ended(Hunted { disaster: Some(disaster), .. }) => Some(disaster),
        _ => None,
    });
    let clues = move |disaster: Disaster| {
        let all = suspects(seed, round, &disaster.also_guilty);
        let play = disaster.clone();
        view! {
            <Happened store disaster/>
            <ul class="suspects">
                {all.into_iter().map(|suspect| view! { <Accused store suspect guess culprit=(slot, choice)/> }).collect_view()}
            </ul>
            {move || guess.get().map(|(_, guessed)| {
                let key = if guessed == choice { "saboteur.caught" } else { "saboteur.innocent" };
                view! { <p class="verdict">{store.text(key)}</p> }
            })}
            <div class="two-buttons">
                // Playing the run reveals the wrong rule, so offer it only after the guess.
                {move || guess.get().map(|_| {
                    let play = play.clone();
                    view! {
                        <Big id="play-disaster".to_string() sign="play" name=store.text("break.play")
                            press=Callback::new(move |()| store.click(Click::Disaster(play.clone())))/>
                        <Big id="next-round".to_string() sign="step" name=store.text("saboteur.next") press=next/>
                    }
                })}
            </div>
        }
    };
    let progress = args([("round", plain(round + 1)), ("rounds", plain(ROUNDS))]);
    view! {
        <section class="machine-says" aria-live="polite">
            <div class="says">
                <p><b>{store.text("saboteur.name")}</b>" · "{store.fill("saboteur.round", &progress)}</p>
                <h1 id="heading">{store.text("saboteur.question")}</h1>
                {move || found.get().map(clues)}
            </div>
            <Leave store game/>
        </section>
    }
    .into_any()
}

/// The whole sentence, with the changed word in it.
fn sentence(store: Store, (_, choice): Suspect) -> String {
    let Change::Rule(rule) = choice.change else { return String::new() };
    store.words.with_value(|words| wrong_sentences(&[rule], 5, words))
}

#[component]
fn Accused(
    store: Store,
    suspect: Suspect,
    guess: RwSignal<Option<Suspect>>,
    culprit: Suspect,
) -> impl IntoView {
    let is_over = move || guess.with(Option::is_some);
    let is_chosen = move || guess.get().is_some_and(|(_, guessed)| guessed == suspect.1);
    let accuse = move |_| {
        if !untrack(is_over) {
            guess.set(Some(suspect));
        }
    };
    view! {
        <li>
            <button
                type="button"
                class:guilty=move || is_over() && suspect.1 == culprit.1
                aria-pressed=move || is_chosen().to_string()
                aria-disabled=move || is_over().then_some("true")
                on:click=accuse
            >
                {sentence(store, suspect)}
            </button>
        </li>
    }
}

#[component]
fn Ended(store: Store, game: RwSignal<Option<Game>>, seed: u32, caught: usize) -> impl IntoView {
    let score = args([("score", plain(caught)), ("rounds", plain(ROUNDS))]);
    let says = store.fill("saboteur.dare", &score);
    let send = Callback::new(move |()| {
        let link = page_address().map(|page| with_parameters(&page, &format!("saboteur={seed}")));
        spawn_local(pass_on(store, says.clone(), link, None));
    });
    let again = move |()| game.set(Some(Game::new()));
    view! {
        <section class="machine-says" aria-live="polite">
            <div class="says">
                <h1 id="heading">{store.fill("saboteur.score", &score)}</h1>
                <Big id="send-dare".to_string() sign="share" name=store.text("saboteur.friend") press=send/>
            </div>
            <Big id="break".to_string() sign="retry" name=store.text("saboteur.again") press=Callback::new(again)/>
            <button type="button" class="link" on:click=move |_| game.set(None)>{store.text("rulebook.back")}</button>
        </section>
    }
}

#[component]
fn Leave(store: Store, game: RwSignal<Option<Game>>) -> impl IntoView {
    let leave = move |_| {
        store.hunter.with_value(|hunter| hunter.forget());
        game.set(None);
    };
    view! { <button type="button" class="link" on:click=leave>{store.text("rulebook.back")}</button> }
}
