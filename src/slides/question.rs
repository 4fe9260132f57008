//! Question slides for lectures (`?ask=1`). A lesson is shown in three steps: a question for the audience,
//! the game, and a prepared run that reveals the answer. The boss level has a fourth step, the same run
//! under the correct rule. A presenter's clicker moves through the steps, and on to the next question.

use std::rc::Rc;
use std::time::Duration;

use leptos::prelude::*;
use leptos::web_sys::Element;
use wasm_bindgen::JsCast;

use super::deck;
use crate::browser::page_config::{attribute, set_attribute};
use crate::browser::{mount, shared_run};
use crate::initial_start;
use crate::later;
use crate::playback::Player;
use crate::stage::WrongRules;
use crate::store::types::QuestionStep;
use crate::store::{Store, UiAction};
use crate::widgets::{BigButton, frame_memo};
use model::frame::Frame;
use model::time::Time;
use model::wire::ToWorker;
use model::words::plain;
use scene::text::heading::is_replay_over;
use scene::text::labels::args;

/// While the answer plays, it pauses at each decision of the game for this long.
const DECISION_PAUSE: Duration = Duration::from_millis(1_500);

impl QuestionStep {
    /// The current step, or `None` if this is not a question slide. The start script sets the first step
    /// from the URL.
    pub fn from_page() -> Option<QuestionStep> {
        match attribute("data-step")?.as_str() {
            "question" => Some(QuestionStep::Question),
            "game" => Some(QuestionStep::Game),
            "fix" if fix().is_some() => Some(QuestionStep::Fix),
            _ => Some(QuestionStep::Answer),
        }
    }

    const fn name(self) -> &'static str {
        match self {
            QuestionStep::Question => "question",
            QuestionStep::Game => "game",
            QuestionStep::Answer => "answer",
            QuestionStep::Fix => "fix",
        }
    }

    /// Whether this step plays a prepared run, in which the class has nothing to decide.
    pub const fn is_replay(self) -> bool {
        matches!(self, QuestionStep::Answer | QuestionStep::Fix)
    }
}

/// The prepared run that answers the question. `None` if the URL supplies the lecturer's own run, which
/// serves as the answer instead.
fn answer_run() -> Option<String> {
    attribute("data-answer").filter(|_| shared_run().is_none())
}

/// The run of the answer with its wrong rule corrected, as a share string.
fn fix() -> Option<String> {
    answer_run().and(attribute("data-fix"))
}

/// Goes to a step. `then` is called with its first frame.
pub fn show(player: &Rc<Player>, step: QuestionStep, then: impl FnOnce() + 'static) {
    let before = player.store().slide_step.get_untracked();
    player.pause();
    set_attribute("data-step", Some(step.name()));
    player.store().slide_step.set(Some(step));
    let handle = Rc::clone(player);
    let prepared = if step == QuestionStep::Fix { fix() } else { answer_run() };
    match (prepared, shared_run()) {
        // Open the answer run behind the question, so that a printout shows its final state below the
        // question.
        (Some(run), _) if step == QuestionStep::Question => player.open(run, move |_| then()),
        (Some(run), _) if step.is_replay() => player.open(run, move |_| {
            then();
            // `embed.js` prints a deck with reduced motion, to get the end of the answer.
            if handle.store().settings.with_value(|it| it.deck_counts && it.reduced_motion) {
                return;
            }
            let playing = Rc::clone(&handle);
            handle.send(ToWorker::Seek { at: Time::ZERO }, move |_| playing.play());
        }),
        // A lecturer's own answer appears below the run as the class has left it.
        (None, _) if before == Some(QuestionStep::Game) && step == QuestionStep::Answer => then(),
        (_, Some(run)) => player.open(run, move |_| {
            then();
            if step != QuestionStep::Question {
                handle.play();
            }
        }),
        (_, None)
            if let Some(logs) = player.store().settings.with_value(|settings| settings.logs.clone()) =>
        {
            player.open_logs(&logs, move |_| {
                then();
                if step != QuestionStep::Question {
                    handle.play();
                }
            });
        }
        (_, None) => {
            let start = handle.store().settings.with_value(initial_start);
            player.load_from(start, move |_| {
                then();
                if step != QuestionStep::Question {
                    handle.play_unless_waiting();
                }
            });
        }
    }
}

/// On a question slide, installs the listeners for the buttons.
pub fn install_listeners(store: Store) {
    if store.slide_step.with_untracked(Option::is_none) {
        return;
    }
    mount("question-note", move || view! { <WrongRules store/> });
    // Behind a lesson's own question, the run is at its answer, which must stay hidden.
    let shows_run = Memo::new(move |_| {
        store.shows_raft() && answer_run().is_none() && store.slide_step.get() == Some(QuestionStep::Question)
    });
    mount("premise", move || move || shows_run.get().then(|| later::raft_view(store, later::Raft::Question)));
    window_event_listener(leptos::ev::click, move |event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        if target.is_some_and(|target| matches!(target.closest("#try"), Ok(Some(_)))) {
            navigate(store, true);
        }
    });
    // The answer run already contains its moves, so resume automatically whenever the game pauses for
    // one.
    let is_waiting =
        |frame: &Frame| !is_replay_over(frame) && frame.game.as_ref().is_some_and(|game| game.pauses);
    Effect::new(move |_| {
        let waits = store.frame.with(|frame| frame.as_ref().is_some_and(is_waiting));
        if waits && store.slide_step.get_untracked().is_some_and(QuestionStep::is_replay) {
            set_timeout(move || store.dispatch(UiAction::Play), DECISION_PAUSE);
        }
    });
}

/// The text of the question, which the lecturer may have replaced.
pub fn question() -> String {
    let heading = document().query_selector("#question h2").ok().flatten();
    heading.and_then(|heading| heading.text_content()).unwrap_or_default().trim().to_string()
}

fn next_step_callback(store: Store) -> Callback<()> {
    Callback::new(move |()| {
        if !navigate(store, true) {
            deck::turn(store, true);
        }
    })
}

fn right_answer() -> Option<Element> {
    document().query_selector("#question .right").ok().flatten()
}

pub fn steps() -> Vec<QuestionStep> {
    let steps = [
        Some(QuestionStep::Question),
        Some(QuestionStep::Game),
        (answer_run().is_some() || right_answer().is_some()).then_some(QuestionStep::Answer),
        fix().map(|_| QuestionStep::Fix),
    ];
    steps.into_iter().flatten().collect()
}

/// Goes to the next or the previous step. Returns false if there is none.
pub fn navigate(store: Store, is_forward: bool) -> bool {
    let Some(here) = store.slide_step.get_untracked() else { return false };
    let there = deck::adjacent(&steps(), steps().iter().position(|it| *it == here).unwrap_or(0), is_forward);
    there.inspect(|(_, step)| store.dispatch(UiAction::GoToSlideStep(*step))).is_some()
}

/// The button below the game that goes to the answer.
#[component]
pub fn AnswerButton(store: Store) -> impl IntoView {
    let press = next_step_callback(store);
    answer_run()
        .map(|_| view! { <BigButton id="answer".to_string() icon="" name=store.text("slide.answer") press/> })
}

/// Shows the correct answer, unless a prepared run is still leading to it, and a button for the next question.
#[component]
pub fn CorrectAnswer(store: Store) -> impl IntoView {
    let has_ended =
        frame_memo(store, |frame| frame.game.is_none() || answer_run().is_none() || is_replay_over(frame));
    let right = right_answer().map(|right| {
        let before =
            std::iter::successors(right.previous_element_sibling(), Element::previous_element_sibling);
        (before.count() + 1, right.text_content().unwrap_or_default())
    });
    let right = StoredValue::new(right);
    let revealed = move || right.get_value().filter(|_| has_ended.get() == Some(true));
    view! {
        {move || revealed().map(|(number, text)| view! { <p class="right"><b>{number}</b> {text}</p> })}
        {match fix() {
            Some(_) => view! { <BigButton id="answer".to_string() icon="" name=store.text("slide.fix") press=next_step_callback(store)/> }.into_any(),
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
    let press = next_step_callback(store);
    deck::adjacent_slide(store, true)
        .map(|_| view! { <BigButton id="answer".to_string() icon="" name=store.text("slide.next") press/> })
}
