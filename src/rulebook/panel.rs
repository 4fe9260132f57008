//! The panel beside the rulebook's sentences. It starts and stops the hunt, shows its progress, and
//! presents the counterexample with buttons to play or share it.

use leptos::prelude::*;

use super::saboteur::Game;
use crate::controls::parts::Big;
use crate::disaster::hunter::{Patience, Search};
use crate::stage::Drawn;
use crate::state::{Click, Store};
use model::ids::ClientId;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::wire::{Disaster, Hunted};
use model::words::plain;
use scene::caption::{args, grouped};
use scene::customer::{Mood, face};
use scene::happens;
use scene::rulebook::{Book, SLOTS, slips};

#[component]
pub fn Panel(store: Store, book: RwSignal<Book>, game: RwSignal<Option<Game>>) -> impl IntoView {
    let hunter = store.hunter;
    let search = hunter.with_value(|hunter| hunter.search);
    let begin = Callback::new(move |()| {
        // Use a fixed seed, so that the same rules always give the same counterexample.
        let seed = store.settings.with_value(|settings| settings.seed).unwrap_or(LessonId::SEED);
        let start = book.with_untracked(|book| book.start(seed));
        hunter.with_value(|hunter| hunter.begin(start, Patience::default()));
    });
    // Pages about a bug link here with `find=1`, which starts the hunt immediately and plays the result.
    if store.settings.with_value(|settings| settings.find) {
        // Clear the flag, because this panel is mounted again after a saboteur game.
        store.settings.update_value(|settings| settings.find = false);
        begin.run(());
        // Play only the result of this first hunt automatically.
        Effect::new(move |has_ended: Option<bool>| match search.get() {
            Search::Ended(hunted) if has_ended != Some(true) => {
                if let Some(disaster) = hunted.disaster {
                    store.click(Click::Disaster(disaster));
                }
                true
            }
            Search::Idle => true,
            _ => has_ended == Some(true),
        });
    }
    let said = move || match search.get() {
        Search::Idle => view! { <Idle store book/> }.into_any(),
        Search::Running(hunted) => view! { <Running store hunted/> }.into_any(),
        Search::Stopped(hunted) => {
            let text = store.fill("break.stopped", &args([("runs", plain(grouped(hunted.runs.into())))]));
            view! { <h2>{text}</h2> }.into_any()
        }
        Search::Ended(Hunted { runs, disaster: Some(disaster), .. }) => {
            view! { <Found store book runs disaster/> }.into_any()
        }
        Search::Ended(hunted) => view! { <NothingFound store book runs=hunted.runs/> }.into_any(),
    };
    let next = Memo::new(move |_| match search.get() {
        Search::Idle => Some(("break.button", "crash")),
        Search::Running(_) => Some(("break.stop", "pause")),
        Search::Ended(hunted) if hunted.disaster.is_some() => None,
        Search::Stopped(_) | Search::Ended(_) => Some(("break.go-on", "crash")),
    });
    let press = Callback::new(move |()| match search.get_untracked() {
        Search::Idle => begin.run(()),
        Search::Running(_) => hunter.with_value(|hunter| hunter.stop()),
        Search::Stopped(_) | Search::Ended(_) => hunter.with_value(|hunter| hunter.go_on()),
    });
    let button = move || {
        next.get().map(|(key, sign)| {
            view! { <Big id="break".to_string() sign name=store.text(key) press/> }
        })
    };
    let sandbox = move || format!("../sandbox/?{}", book.with(Book::query));
    let play_game = move |_| {
        book.set(Book::default());
        game.set(Some(Game::new()));
    };
    view! {
        <section class="machine-says" aria-live="polite">
            <div class="says">{said}</div>
            {button}
            <p class="yourself">
                <a href=sandbox>{store.text("break.yourself")}</a>
                <button type="button" class="link" on:click=play_game>{store.text("saboteur.name")}</button>
            </p>
        </section>
    }
}

/// The changed words in sentence order, followed by the named bugs, each with a description of its
/// consequence.
fn changed(store: Store, book: &Book) -> Vec<(String, String)> {
    store.words.with_value(|words| {
        // User code has no prepared description.
        let own = SLOTS.iter().filter_map(|slot| Some((book.own(slot)?, String::new())));
        let slots = SLOTS.iter().map(|slot| (slot, book.chosen(slot)));
        let changed = slots.filter(|(slot, choice)| *choice != slot.choices[0]);
        let changed = changed.filter_map(|(slot, choice)| {
            let key = format!("harm.{}.{}", slot.name, choice.name);
            let harm = words.text(&key);
            (harm != key).then(|| (book.word(slot, choice, words), harm.to_string()))
        });
        let mut told: Vec<(String, String)> = own.chain(changed).collect();
        // Two words may map to the same function.
        told.dedup();
        let slips = slips().into_iter().filter(|slip| book.rules.has(*slip));
        told.extend(slips.map(|slip| {
            let text = |part: &str| words.text(&format!("slip.{}.{part}", slip.value())).to_string();
            (text("name"), text("what"))
        }));
        told
    })
}

fn quoted(store: Store, key: &str, word: String) -> String {
    store.fill(key, &args([("word", plain(word))]))
}

#[component]
fn Idle(store: Store, book: RwSignal<Book>) -> impl IntoView {
    move || {
        match book.with(|book| changed(store, book)).first() {
        Some((word, _)) => view! {
            <h2 prop:textContent=quoted(store, "break.changed", word.clone())></h2>
            <Face mood=Mood::Waiting/>
        }
        .into_any(),
        None => view! {
            <h2>{store.text("break.idle")}</h2>
            <p>{store.text("break.idle-more")}</p>
            <Face mood=Mood::Calm/>
            <p class="must"><b>{store.text("break.must-stay")}</b><br/>{store.text("break.must-1")}<br/>{store.text("break.must-2")}</p>
        }
        .into_any(),
    }
    }
}

#[component]
fn Face(mood: Mood) -> impl IntoView {
    view! { <div class="face-of" aria-hidden="true"><Drawn size=(100, 116) shapes=vec![face(ClientId::of_customer(1), mood, 1.0)]/></div> }
}

#[component]
fn Running(store: Store, hunted: Hunted) -> impl IntoView {
    let struck = args([
        ("crashes", plain(grouped(hunted.crashes as i64))),
        ("cuts", plain(grouped(hunted.cuts as i64))),
        ("losses", plain(grouped(hunted.losses as i64))),
    ]);
    view! {
        // Screen readers should announce the result, but not every update of the counters.
        <p class="huge" aria-live="off" translate="no">{grouped(hunted.runs.into())}</p>
        <p>{store.text("break.runs")}</p>
        <p aria-live="off" translate="no">{store.fill("break.struck", &struck)}</p>
        {hunted.disaster.is_some().then(|| view! { <h2>{store.text("break.shrinking")}</h2> })}
    }
}

#[component]
fn Found(store: Store, book: RwSignal<Book>, runs: u32, disaster: Disaster) -> impl IntoView {
    let words = book.with_untracked(|book| changed(store, book));
    let words = words.into_iter().map(|(word, _)| view! { <li>{word}</li> }).collect_view();
    let play = disaster.clone();
    let shared = disaster.clone();
    let share = move |()| store.click(Click::ShareDisaster(shared.clone()));
    let found = if disaster.is_known { "break.known" } else { "break.found" };
    let found = store.fill(found, &args([("runs", plain(grouped(runs.into())))]));
    let put_back = move |_| book.update(|book| book.rules = Default::default());
    let why = store.text(&format!("disaster-why.{}", disaster.promise));
    view! {
        <ul class="changed-words">{words}</ul>
        <p>{found}</p>
        <Happened store disaster asked=book.with_untracked(|book| book.world.clone())/>
        <p>{why}</p>
        <div class="two-buttons">
            <Big id="play-disaster".to_string() sign="play" name=store.text("break.play")
                press=Callback::new(move |()| store.click(Click::Disaster(play.clone())))/>
            <Big id="share-disaster".to_string() sign="share" name=store.text("break.share") press=Callback::new(share)/>
        </div>
        <button type="button" class="link" on:click=put_back>{store.text("break.put-back")}</button>
    }
}

/// The steps of a counterexample, and the violation that they lead to.
#[component]
pub fn Happened(
    store: Store,
    disaster: Disaster,
    /// The options that the user chose. The hunt may have needed different ones to find a violation.
    #[prop(optional)]
    asked: Vec<(String, u32)>,
) -> impl IntoView {
    let steps = store.words.with_value(|words| happens::told(disaster.steps(), words));
    let steps: Vec<_> = steps.into_iter().map(|(_, text)| view! { <li>{text}</li> }).collect();
    let nothing_to_do = steps.is_empty().then(|| view! { <p><b>{store.text("break.nothing-to-do")}</b></p> });
    let world = store.words.with_value(|words| happens::world(&disaster.world, &asked, words));
    // Higher latency is not a safety violation, so present it less dramatically.
    let is_slower = disaster.promise == PromiseId::WaitsLonger;
    let mood = if is_slower { Mood::Waiting } else { Mood::Shocked };
    view! {
        {world.map(|world| view! { <p class="small">{world}</p> })}
        <ol class="steps">{steps}</ol>
        {nothing_to_do}
        <div class="disaster" class:slower=is_slower>
            <Face mood/>
            <h2>{store.text(&format!("disaster.{}", disaster.promise))}</h2>
        </div>
    }
}

#[component]
fn NothingFound(store: Store, book: RwSignal<Book>, runs: u32) -> impl IntoView {
    let runs = plain(grouped(runs.into()));
    match book.with_untracked(|book| changed(store, book)).into_iter().next() {
        None => view! {
            <h2>{store.text("break.held")}</h2>
            <p>{store.fill("break.search", &args([("runs", runs)]))}</p>
            <Face mood=Mood::Happy/>
        }
        .into_any(),
        Some((word, harm)) => {
            let not_right = store.fill("break.not-right", &args([("runs", runs), ("word", plain(word))]));
            view! {
                <h2>{store.text("break.survived")}</h2>
                <p>{not_right}</p>
                {(!harm.is_empty()).then(|| view! { <p>{store.fill("break.could", &args([("harm", plain(harm))]))}</p> })}
                <Face mood=Mood::Waiting/>
            }
            .into_any()
        }
    }
}
