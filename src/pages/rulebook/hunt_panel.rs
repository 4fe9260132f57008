//! The panel beside the rulebook's sentences. It starts and stops the hunt, shows its progress, and
//! presents the counterexample with buttons to play or share it.

use leptos::prelude::*;

use super::saboteur_quiz::Game;
use crate::store::Store;
use crate::store::hunt::{HuntBudget, HuntState};
use crate::widgets::BigButton;
use crate::widgets::concept::VerdictTag;
use crate::widgets::shapes::StaticPicture;
use model::ids::ClientId;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::Rule;
use model::wire::{Counterexample, HuntStatus, ToWorker};
use model::words::plain;
use player::Action;
use scene::cluster::customer::{Mood, face};
use scene::rulebook::note::{mistakes, variant_name};
use scene::rulebook::{RulebookState, SLOTS, named_bugs};
use scene::text::commands;
use scene::text::labels::{args, grouped};
use scene::text::promises::{abandoned, violation};

#[component]
pub fn HuntPanel(store: Store, book: RwSignal<RulebookState>, game: RwSignal<Option<Game>>) -> impl IntoView {
    let client = store.hunt_client;
    let hunt_state = client.with_value(|client| client.state);
    let begin = Callback::new(move |()| {
        // Use a fixed seed, so that the same rules always give the same counterexample.
        let seed = store.settings.with_value(|settings| settings.seed).unwrap_or(LessonId::SEED);
        let start = book.with_untracked(|book| book.start(seed));
        client.with_value(|client| client.begin(start, HuntBudget::default()));
    });
    // Pages about a bug link here with `find=1`, which starts the hunt immediately and opens the result.
    if store.settings.with_value(|settings| settings.find) {
        // Clear the flag, because this panel is mounted again after a saboteur game.
        store.settings.update_value(|settings| settings.find = false);
        begin.run(());
        // Open only the result of this first hunt automatically.
        Effect::new(move |has_ended: Option<bool>| match hunt_state.get() {
            HuntState::Ended(status) if has_ended != Some(true) => {
                if let Some(counterexample) = status.counterexample {
                    store.dispatch(match store.settings.with_value(|settings| settings.opens_at_cause) {
                        true => Action::ExplainCounterexample(counterexample),
                        false => Action::PlayCounterexample(counterexample),
                    });
                }
                true
            }
            HuntState::Idle => true,
            _ => has_ended == Some(true),
        });
    }
    let content = move || match hunt_state.get() {
        HuntState::Idle => view! { <Idle store book/> }.into_any(),
        HuntState::Running(status) => view! { <Running store status/> }.into_any(),
        HuntState::Stopped(status) => {
            let text = store.fill("search.stopped", &args([("runs", plain(grouped(status.runs.into())))]));
            view! { <h2>{text}</h2> }.into_any()
        }
        HuntState::Ended(HuntStatus { runs, counterexample: Some(counterexample), .. }) => {
            view! { <Found store book runs counterexample/> }.into_any()
        }
        HuntState::Ended(status) => {
            view! { <NothingFound store book runs=status.runs - status.abandoned/> }.into_any()
        }
    };
    let abandoned = move || match hunt_state.get() {
        HuntState::Idle | HuntState::Running(_) => None,
        HuntState::Stopped(status) | HuntState::Ended(status) => {
            abandoned(status.abandoned, &store.words()).map(|text| view! { <p class="small">{text}</p> })
        }
    };
    let next = Memo::new(move |_| match hunt_state.get() {
        HuntState::Idle => Some(("search.button", "crash")),
        HuntState::Running(_) => Some(("search.stop", "pause")),
        HuntState::Ended(status) if status.counterexample.is_some() => None,
        HuntState::Stopped(_) | HuntState::Ended(_) => Some(("search.go-on", "crash")),
    });
    let press = Callback::new(move |()| match hunt_state.get_untracked() {
        HuntState::Idle => begin.run(()),
        HuntState::Running(_) => client.with_value(|client| client.stop()),
        HuntState::Stopped(_) | HuntState::Ended(_) => client.with_value(|client| client.resume()),
    });
    let button = move || {
        next.get().map(|(key, icon)| {
            view! { <BigButton id="break".to_string() icon name=store.text(key) press/> }
        })
    };
    let sandbox = move || format!("../sandbox/?{}", book.with(RulebookState::query));
    let play_game = move |_| {
        book.set(RulebookState::default());
        game.set(Some(Game::new()));
    };
    view! {
        <section class="search-panel" aria-live="polite">
            <div class="search-status">{content}{abandoned}</div>
            {button}
            <p class="yourself">
                <a href=sandbox>{store.text("search.yourself")}</a>
                <button type="button" class="link" on:click=play_game>{store.text("saboteur.name")}</button>
            </p>
        </section>
    }
}

/// The wrong words in sentence order, followed by the named bugs, each with a description of its
/// consequence.
fn changed(store: Store, book: &RulebookState) -> Vec<(String, String)> {
    let words = &store.words();
    // User code has no prepared description.
    let own = SLOTS.iter().filter_map(|slot| Some((book.user_code(slot)?, String::new())));
    let slots = SLOTS.iter().map(|slot| (slot, book.chosen(slot)));
    let changed = slots.filter(|(_, choice)| choice.is_mistake()).map(|(slot, choice)| {
        let key = format!("effect.{}.{}", slot.name, choice.name);
        (book.word(slot, choice, words), words.text(&key).to_string())
    });
    let mut descriptions: Vec<(String, String)> = own.chain(changed).collect();
    // Two words may map to the same function.
    descriptions.dedup();
    let named_bugs = named_bugs().into_iter().filter(|bug| book.rules.has(*bug));
    descriptions.extend(named_bugs.map(|bug| {
        let text = |part: &str| words.text(&format!("bug.{}.{part}", bug.value())).to_string();
        (text("name"), text("what"))
    }));
    descriptions
}

fn variant(store: Store, book: &RulebookState) -> Option<String> {
    variant_name(&book.rules, &store.words())
}

fn quoted(store: Store, key: &str, word: String) -> String {
    store.fill(key, &args([("word", plain(word))]))
}

#[component]
fn Idle(store: Store, book: RwSignal<RulebookState>) -> impl IntoView {
    move || {
        let wrong_word = book.with(|book| changed(store, book)).into_iter().next();
        let (heading, hint, mood) = match (wrong_word, book.with(|book| variant(store, book))) {
            (Some((word, _)), _) => (quoted(store, "search.changed", word), None, Mood::Waiting),
            (None, Some(name)) => (name, Some("search.idle-variant"), Mood::Calm),
            (None, None) => (store.text("search.idle"), Some("search.idle-more"), Mood::Calm),
        };
        view! {
            <h2 prop:textContent=heading></h2>
            {hint.map(|key| view! { <p prop:textContent=store.text(key)></p> })}
            <Face mood/>
        }
        .into_any()
    }
}

#[component]
fn Face(mood: Mood) -> impl IntoView {
    view! { <div class="face-of" aria-hidden="true"><StaticPicture size=(100, 116) shapes=vec![face(ClientId::of_customer(1), mood, 1.0)]/></div> }
}

#[component]
fn Running(store: Store, status: HuntStatus) -> impl IntoView {
    let fault_counts = args([
        ("crashes", plain(grouped(status.crashes as i64))),
        ("cuts", plain(grouped(status.cuts as i64))),
        ("losses", plain(grouped(status.losses as i64))),
    ]);
    view! {
        // Screen readers should announce the result, but not every update of the counters.
        <p class="huge" aria-live="off" translate="no">{grouped(status.runs.into())}</p>
        <p>{store.text("search.runs")}</p>
        <p aria-live="off" translate="no">{store.fill("search.struck", &fault_counts)}</p>
        {status.counterexample.is_some().then(|| view! { <h2>{store.text("search.shrinking")}</h2> })}
    }
}

#[component]
fn Found(
    store: Store,
    book: RwSignal<RulebookState>,
    runs: u32,
    counterexample: Counterexample,
) -> impl IntoView {
    let words = book.with_untracked(|book| changed(store, book));
    let words = words.into_iter().map(|(word, _)| view! { <li>{word}</li> }).collect_view();
    let variant = book.with_untracked(|book| variant(store, book));
    let is_wrong = variant.is_none();
    let (explained, play) = (counterexample.clone(), counterexample.clone());
    let shared = counterexample.clone();
    let share = move |()| crate::share::show_dialog(store, ToWorker::ShareCounterexample(shared.clone()));
    let found = if counterexample.is_prepared { "search.prepared" } else { "search.found" };
    let found = store.fill(found, &args([("runs", plain(grouped(runs.into())))]));
    let restore =
        move |_| book.update(|book| book.rules.extend(mistakes(&book.rules).into_iter().map(Rule::right)));
    let why = violation(counterexample.clause, &store.words()).detail;
    view! {
        <ul class="changed-words">{words}{variant.map(|name| view! { <li class="variant">{name}</li> })}</ul>
        <p>{found}</p>
        <CounterexampleSteps store counterexample chosen_options=book.with_untracked(|book| book.environment.clone())/>
        <p>{why}</p>
        <div class="two-buttons">
            <BigButton id="show-cause".to_string() icon="on" name=store.text("chain.show")
                press=Callback::new(move |()| store.dispatch(Action::ExplainCounterexample(explained.clone())))/>
            <BigButton id="play-counterexample".to_string() icon="play" name=store.text("search.play")
                press=Callback::new(move |()| store.dispatch(Action::PlayCounterexample(play.clone())))/>
            <BigButton id="share-counterexample".to_string() icon="share" name=store.text("search.share") press=Callback::new(share)/>
        </div>
        {is_wrong.then(|| view! { <button type="button" class="link" on:click=restore>{store.text("search.restore")}</button> })}
    }
}

/// The steps of a counterexample, and the violation that they lead to.
#[component]
pub fn CounterexampleSteps(
    store: Store,
    counterexample: Counterexample,
    /// The options that the user chose. The hunt may have needed different ones to find a violation.
    #[prop(optional)]
    chosen_options: Vec<(String, u32)>,
) -> impl IntoView {
    let steps = commands::told(counterexample.steps(), &store.words());
    let steps: Vec<_> = steps.into_iter().map(|(_, text)| view! { <li>{text}</li> }).collect();
    let nothing_to_do =
        steps.is_empty().then(|| view! { <p><b>{store.text("search.nothing-to-do")}</b></p> });
    let world = commands::describe_options(&counterexample.changed_options, &chosen_options, &store.words());
    let text = violation(counterexample.clause, &store.words());
    // Higher latency is not a safety violation, so present it less dramatically.
    let is_slower = text.property == PromiseId::WaitsLonger;
    let mood = if is_slower { Mood::Waiting } else { Mood::Shocked };
    view! {
        {world.map(|world| view! { <p class="small">{world}</p> })}
        <ol class="steps">{steps}</ol>
        {nothing_to_do}
        <div class="violation" class:slower=is_slower>
            <Face mood/>
            <h2>{text.headline}</h2>
        </div>
        <VerdictTag store clause=counterexample.clause/>
    }
}

#[component]
fn NothingFound(store: Store, book: RwSignal<RulebookState>, runs: u32) -> impl IntoView {
    let runs = plain(grouped(runs.into()));
    match book.with_untracked(|book| changed(store, book)).into_iter().next() {
        None => view! {
            <h2>{store.text("search.held")}</h2>
            <p>{store.fill("search.no-proof", &args([("runs", runs)]))}</p>
            <Face mood=Mood::Happy/>
        }
        .into_any(),
        Some((word, consequence)) => {
            let not_right = store.fill("search.not-right", &args([("runs", runs), ("word", plain(word))]));
            view! {
                <h2>{store.text("search.survived")}</h2>
                <p>{not_right}</p>
                {(!consequence.is_empty()).then(|| view! { <p>{store.fill("search.could", &args([("effect", plain(consequence))]))}</p> })}
                <Face mood=Mood::Waiting/>
            }
            .into_any()
        }
    }
}
