//! "Spot the saboteur", a quiz on the rulebook page. Each round secretly changes one word and hunts for
//! a counterexample. The user sees only that failing run, and guesses which rule was changed.

use leptos::prelude::*;
use wasm_bindgen_futures::spawn_local;

use super::hunt_panel::CounterexampleSteps;
use crate::browser::fresh_saboteur_seed;
use crate::browser::site;
use crate::share::share_or_copy;
use crate::store::Store;
use crate::store::hunt::{HuntBudget, HuntState};
use crate::widgets::BigButton;
use model::wire::{Counterexample, HuntStatus, Start};
use model::words::plain;
use player::Action;
use player::host::embed_code::with_parameters;
use scene::rulebook::saboteur::{ROUNDS, Suspect, quiz_answer, suspects};
use scene::rulebook::{Change, wrong_sentences};
use scene::text::labels::args;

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
        Game { seed: fresh_saboteur_seed(), round: 0, caught: 0 }
    }

    /// The game named by the `saboteur` parameter of a shared URL.
    pub fn from_url() -> Option<Game> {
        let hunt_state = window().location().search().ok()?;
        let (_, seed) = hunt_state.split_once("saboteur=")?;
        let seed = seed.split('&').next()?.parse().ok()?;
        Some(Game { seed, round: 0, caught: 0 })
    }
}

#[component]
pub fn Saboteur(store: Store, game: RwSignal<Option<Game>>) -> impl IntoView {
    let client = store.hunt_client;
    let hunt_state = client.with_value(|client| client.state);
    let now = game.get_untracked().unwrap_or_else(Game::new);
    let Game { seed, round, caught } = now;
    if round >= ROUNDS {
        // Otherwise the rulebook would show the last round's counterexample as the result of its own
        // hunt.
        client.with_value(|client| client.reset());
        return view! { <Ended store game seed caught/> }.into_any();
    }
    let (slot, choice) = quiz_answer(seed, round);
    if let Change::Rule(rule) = choice.change {
        let rules = vec![rule];
        client.with_value(|client| {
            client.begin(Start { seed, rules, ..Start::default() }, HuntBudget::default())
        });
    }
    let guess = RwSignal::new(None::<Suspect>);
    let next = Callback::new(move |()| {
        let is_right = guess.get_untracked().is_some_and(|(_, guessed)| guessed == choice);
        let caught = caught + usize::from(is_right);
        game.set(Some(Game { seed, round: round + 1, caught }));
    });
    let found = Memo::new(move |_| match hunt_state.get() {
        HuntState::Ended(HuntStatus { counterexample: Some(counterexample), .. }) => Some(counterexample),
        _ => None,
    });
    let clues = move |counterexample: Counterexample| {
        let all = suspects(seed, round, counterexample.clause.promise());
        let play = counterexample.clone();
        view! {
            <CounterexampleSteps store counterexample/>
            <ul class="suspects">
                {all.into_iter().map(|suspect| view! { <SuspectButton store suspect guess culprit=(slot, choice)/> }).collect_view()}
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
                        <BigButton id="play-counterexample".to_string() icon="play" name=store.text("search.play")
                            press=Callback::new(move |()| store.dispatch(Action::PlayCounterexample(play.clone())))/>
                        <BigButton id="next-round".to_string() icon="step" name=store.text("saboteur.next") press=next/>
                    }
                })}
            </div>
        }
    };
    let progress = args([("round", plain(round + 1)), ("rounds", plain(ROUNDS))]);
    view! {
        <section class="search-panel" aria-live="polite">
            <div class="search-status">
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
    wrong_sentences(&[rule], 5, "", &store.words())
}

#[component]
fn SuspectButton(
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
        <li class="suspect">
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
    let message = store.fill("saboteur.dare", &score);
    let send = Callback::new(move |()| {
        let link = site::link(None).map(|page| with_parameters(&page, &format!("saboteur={seed}")));
        spawn_local(share_or_copy(store, message.clone(), link, None));
    });
    let again = move |()| game.set(Some(Game::new()));
    view! {
        <section class="search-panel" aria-live="polite">
            <div class="search-status">
                <h1 id="heading">{store.fill("saboteur.score", &score)}</h1>
                <BigButton id="send-dare".to_string() icon="share" name=store.text("saboteur.friend") press=send/>
            </div>
            <BigButton id="break".to_string() icon="retry" name=store.text("saboteur.again") press=Callback::new(again)/>
            <button type="button" class="link" on:click=move |_| game.set(None)>{store.text("rulebook.back")}</button>
        </section>
    }
}

#[component]
fn Leave(store: Store, game: RwSignal<Option<Game>>) -> impl IntoView {
    let leave = move |_| {
        store.hunt_client.with_value(|client| client.reset());
        game.set(None);
    };
    view! { <button type="button" class="link" on:click=leave>{store.text("rulebook.back")}</button> }
}
