//! A page that asks first (`?ask=1`): its question, then the game, then the run that shows who was right.
//! The boss level ends with a fourth step, the same run under the right rule.
//! A presenter's clicker leads through these steps, and from one question of a lecture to the next.

use std::rc::Rc;
use std::time::Duration;

use leptos::prelude::*;
use leptos::web_sys::{Element, KeyboardEvent, Url};
use wasm_bindgen::JsCast;

use super::controls::parts::{Big, seen};
use super::playhead::Playhead;
use super::settings::{attribute, is_framed, set_attribute};
use super::stage::WrongWorld;
use super::state::{Click, Store};
use super::{first_start, mount, shared_run};
use model::frame::Frame;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::ToWorker;
use model::words::plain;
use scene::caption::args;

/// While the answer plays, each decision of the game is shown for so long.
const BEAT: Duration = Duration::from_millis(1_500);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Question,
    Game,
    Answer,
    Fix,
}

impl Step {
    /// The step that the page shows. The start script reads the first one from the address.
    pub fn of_page() -> Option<Step> {
        match attribute("data-step")?.as_str() {
            "question" => Some(Step::Question),
            "game" => Some(Step::Game),
            "fix" if fix().is_some() => Some(Step::Fix),
            _ => Some(Step::Answer),
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Step::Question => "question",
            Step::Game => "game",
            Step::Answer => "answer",
            Step::Fix => "fix",
        }
    }

    /// Whether this step plays a prepared run, in which the class has nothing to decide.
    pub const fn is_replay(self) -> bool {
        matches!(self, Step::Answer | Step::Fix)
    }
}

/// A run that the lecturer has brought along answers by itself.
fn answer() -> Option<String> {
    attribute("data-answer").filter(|_| shared_run().is_none())
}

/// The run of the answer with its wrong rule corrected, as a share string.
fn fix() -> Option<String> {
    answer().and(attribute("data-fix"))
}

/// Goes to a step. `then` is called with its first frame.
pub fn show(playhead: &Rc<Playhead>, step: Step, then: impl FnOnce() + 'static) {
    playhead.pause();
    set_attribute("data-step", Some(step.name()));
    playhead.store().step.set(Some(step));
    let player = Rc::clone(playhead);
    let prepared = if step == Step::Fix { fix() } else { answer() };
    match (prepared, shared_run()) {
        // On paper, the question has the end of that run below it.
        (Some(run), _) if step == Step::Question => playhead.open(run, move |_| then()),
        (Some(run), _) if step.is_replay() => playhead.open(run, move |_| {
            then();
            let playing = Rc::clone(&player);
            player.ask(ToWorker::Seek { at: Time::ZERO }, move |_| playing.play());
        }),
        (_, Some(run)) => playhead.open(run, move |_| {
            then();
            if step != Step::Question {
                player.play();
            }
        }),
        (_, None) => {
            let start = player.store().settings.with_value(first_start);
            playhead.begin_from(start, move |_| {
                then();
                if step != Step::Question {
                    player.play_unless_it_waits();
                }
            });
        }
    }
}

/// Follows the clicker and the buttons.
pub fn follow(store: Store) {
    if store.step.with_untracked(Option::is_none) {
        return;
    }
    mount("question-note", move || view! { <WrongWorld store/> });
    window_event_listener(leptos::ev::keydown, move |event| {
        if let Some(is_forward) = direction(store, &event)
            && turn(store, is_forward)
        {
            event.prevent_default();
        }
    });
    window_event_listener(leptos::ev::click, move |event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        if target.is_some_and(|target| matches!(target.closest("#try"), Ok(Some(_)))) {
            turn(store, true);
        }
    });
    // The decisions of that run have been made already.
    let is_held_up = |frame: &Frame| !is_over(frame) && frame.game.as_ref().is_some_and(|game| game.pauses);
    Effect::new(move |_| {
        let waits = store.frame.with(|frame| frame.as_ref().is_some_and(is_held_up));
        if waits && store.step.get_untracked().is_some_and(Step::is_replay) {
            set_timeout(move || store.click(Click::Play), BEAT);
        }
    });
}

/// Clickers send PageUp and PageDown. Before the game begins, other keys have nothing else to do.
fn direction(store: Store, event: &KeyboardEvent) -> Option<bool> {
    let is_asked = store.step.get_untracked() == Some(Step::Question);
    let on_button =
        event.target().is_some_and(|target| target.has_type::<leptos::web_sys::HtmlButtonElement>());
    match event.key().as_str() {
        "PageDown" => Some(true),
        "PageUp" => Some(false),
        "ArrowRight" if is_asked => Some(true),
        "ArrowLeft" if is_asked => Some(false),
        " " | "Enter" if is_asked && !on_button => Some(true),
        _ => None,
    }
}

/// Whether the run that answers has come to its last ending. Some lessons have others on the way.
pub fn is_over(frame: &Frame) -> bool {
    frame.at >= frame.end && frame.game.as_ref().is_some_and(|game| game.ending.is_some())
}

/// The question of the page, or the lecturer's own.
pub fn question() -> String {
    let heading = document().query_selector("#question h2").ok().flatten();
    heading.and_then(|heading| heading.text_content()).unwrap_or_default().trim().to_string()
}

fn go_on(store: Store) -> Callback<()> {
    Callback::new(move |()| {
        turn(store, true);
    })
}

fn steps() -> Vec<Step> {
    let steps =
        [Some(Step::Question), Some(Step::Game), answer().map(|_| Step::Answer), fix().map(|_| Step::Fix)];
    steps.into_iter().flatten().collect()
}

/// Goes to the next or the previous step, also of another question. Returns false at both ends.
fn turn(store: Store, is_forward: bool) -> bool {
    let steps = steps();
    let here = steps.iter().position(|step| store.step.get_untracked() == Some(*step)).unwrap_or_default();
    match (beside(&steps, here, is_forward), neighbour(store, is_forward)) {
        (Some(step), _) => store.click(Click::Turn(step)),
        (None, Some(lesson)) => {
            // A page without a fix opens at its answer instead.
            let address = address_of(lesson, if is_forward { Step::Question } else { Step::Fix });
            return address.is_some_and(|address| window().location().assign(&address).is_ok());
        }
        (None, None) => return false,
    }
    true
}

fn beside<T: Copy>(all: &[T], here: usize, is_forward: bool) -> Option<T> {
    let there = if is_forward { here.checked_add(1) } else { here.checked_sub(1) };
    all.get(there?).copied()
}

/// The next or the previous question of the lecture.
fn neighbour(store: Store, is_forward: bool) -> Option<LessonId> {
    store.settings.with_value(|settings| {
        let here = settings.deck.iter().position(|lesson| Some(*lesson) == settings.lesson)?;
        beside(&settings.deck, here, is_forward)
    })
}

/// The same address for another lesson. In the site as one file, a parameter names the page.
fn address_of(lesson: LessonId, step: Step) -> Option<String> {
    let here = Url::new(&window().location().href().ok()?).ok()?;
    let there = match here.search_params().has("page") {
        true => here,
        false => {
            let there = Url::new_with_base(&format!("../{lesson}/"), &here.href()).ok()?;
            there.set_search(&here.search());
            there
        }
    };
    if there.search_params().has("page") {
        there.search_params().set("page", &format!("{}/{lesson}/", attribute("lang")?));
    }
    there.search_params().set("step", step.name());
    Some(there.href())
}

/// Slidev and Marp do not say which slide is shown. Our code for them contains `autoplay`, unlike that
/// for reveal.js.
pub fn is_silent_deck(store: Store) -> bool {
    store.settings.with_value(|settings| settings.slides == Some(true) && settings.autoplay)
}

/// In a slide deck, the clicker belongs to the frame while it has a step left. Silent decks do not
/// understand that there is none left, so they get it back with the last one.
pub fn needs_clicker(store: Store) -> bool {
    let is_last = |step| steps().last() == Some(&step);
    store.step.get_untracked().is_some_and(|step| !is_silent_deck(store) || !is_last(step))
}

/// The decks in a speaker view are frames themselves, and must not take the clicker.
pub fn take_clicker(store: Store) {
    if is_framed() && window().parent() == window().top() && needs_clicker(store) {
        let _ = window().focus();
    }
}

/// Below the game: the way to what really happens.
#[component]
pub fn Onwards(store: Store) -> impl IntoView {
    let press = go_on(store);
    answer().map(|_| view! { <Big id="answer".to_string() sign="" name=store.text("slide.answer") press/> })
}

/// At the end of that run: who was right.
#[component]
pub fn Right(store: Store) -> impl IntoView {
    let has_ended = seen(store, is_over);
    let right = document().query_selector("#question .right").ok().flatten().map(|right| {
        let before =
            std::iter::successors(right.previous_element_sibling(), Element::previous_element_sibling);
        (before.count() + 1, right.text_content().unwrap_or_default())
    });
    let right = StoredValue::new(right);
    let told = move || right.get_value().filter(|_| has_ended.get() == Some(true));
    view! {
        {move || told().map(|(number, text)| view! { <p class="right"><b>{number}</b> {text}</p> })}
        {match fix() {
            Some(_) => view! { <Big id="answer".to_string() sign="" name=store.text("slide.fix") press=go_on(store)/> }.into_any(),
            None => view! { <NextQuestion store/> }.into_any(),
        }}
    }
}

/// Names the rule that has been corrected.
#[component]
pub fn Fix(store: Store) -> impl IntoView {
    let text = move || {
        let rule = store.text(&format!("{}.game.rule", store.lesson.get()?));
        Some(store.fill("slide.fix-rule", &args([("rule", plain(rule))])))
    };
    view! {
        <p class="right" prop:textContent=text></p>
        <NextQuestion store/>
    }
}

#[component]
fn NextQuestion(store: Store) -> impl IntoView {
    let press = go_on(store);
    neighbour(store, true)
        .map(|_| view! { <Big id="answer".to_string() sign="" name=store.text("slide.next") press/> })
}
