//! "Things to try": the button that offers them, the panel's list of questions, and the card with the current step.
//! The steps are plain text, and the lab sheet below the stage has the same texts.

use leptos::prelude::*;

use crate::store::Store;
use crate::store::selection::{PANEL_ID, toggle};
use crate::widgets::Icon;
use crate::widgets::focus::{elements, focus_on, focus_stage_if_lost, move_among};
use crate::widgets::screen_state::state_on_screen;
use player::{Action, ExperimentPage};
use scene::sandbox::experiments::Experiment;
use scene::selection::Selection;

#[component]
pub fn Experiments(store: Store) -> impl IntoView {
    let number = Memo::new(move |_| store.experiment.get().map(|page| page.number));
    // The offer and the card replace each other, so the focus must pass from one to the other.
    let pass_focus = || {
        focus_on("#experiment-next, #button-experiments");
        focus_stage_if_lost();
    };
    Effect::watch(move || number.get(), move |_, _, _| request_animation_frame(pass_focus), false);
    view! {
        <Show when=move || store.offers_experiments() && number.get().is_none()><Offer store/></Show>
        <For
            each=move || number.get().and_then(|number| Experiment::read(number, &store.words()))
            key=|experiment| experiment.number
            children=move |experiment| view! { <Card store experiment/> }
        />
    }
}

#[component]
fn Offer(store: Store) -> impl IntoView {
    let is_open = move || store.selected.get() == Some(Selection::Experiments);
    view! {
        <button
            type="button"
            id="button-experiments"
            class="experiment-offer"
            aria-expanded=move || is_open().to_string()
            aria-controls=move || is_open().then_some(PANEL_ID)
            on:click=move |_| toggle(store, Selection::Experiments)
        >
            <span><b>{store.text("experiment.name")}</b>" "<span>{store.text("experiment.offer")}</span></span>
            <Icon name="next"/>
        </button>
    }
}

#[component]
pub fn Questions(store: Store) -> impl IntoView {
    let row = move |Experiment { number, question, .. }| {
        let is_current = move || store.experiment.get().is_some_and(|page| page.number == number);
        view! {
            <li>
                <button
                    type="button"
                    aria-current=move || is_current().then_some("true")
                    on:click=move |_| store.dispatch(Action::StartExperiment(number))
                >
                    <span>{number.to_string()}</span>" "{question}
                </button>
            </li>
        }
    };
    let on_key = |event| move_among(&elements(".of-experiments li"), &event, &["ArrowUp"], &["ArrowDown"]);
    view! { <ol class="details" on:keydown=on_key>{Experiment::all(&store.words()).into_iter().map(row).collect_view()}</ol> }
}

#[component]
fn Card(store: Store, experiment: Experiment) -> impl IntoView {
    let heading = experiment.heading();
    let Experiment { number, steps, answer, reason, .. } = experiment;
    let count = steps.len();
    let step = Memo::new(move |_| store.experiment.get().map_or(0, |page| page.step));
    let is_answer = move || step.get() >= count;

    state_on_screen("data-task", move || Some(if is_answer() { "answer" } else { "step" }));

    let turn_to = move |step| store.dispatch(Action::ShowExperiment(Some(ExperimentPage { number, step })));
    let go_on = move |_| match is_answer() {
        true => toggle(store, Selection::Experiments),
        false => turn_to(step.get() + 1),
    };
    let next_name = move || match count.saturating_sub(step.get()) {
        0 => store.text("experiment.all"),
        1 => store.text("experiment.answer"),
        _ => store.text("experiment.next"),
    };
    view! {
        <section class="experiment" class:answered=is_answer aria-labelledby="experiment-question">
            <p id="experiment-question">{heading}</p>
            <p id="experiment-step" aria-live="polite" aria-atomic="true">
                <b prop:textContent=move || steps.get(step.get()).unwrap_or(&answer).clone()></b>
                <span prop:textContent=move || is_answer().then(|| format!(" {reason}"))></span>
            </p>
            <button
                type="button"
                class="previous"
                aria-label=store.text("experiment.previous")
                aria-disabled=move || (step.get() == 0).then_some("true")
                on:click=move |_| turn_to(step.get().saturating_sub(1))
            >
                <Icon name="previous"/>
            </button>
            <span class="position" prop:textContent=move || (!is_answer()).then(|| format!("{}/{count}", step.get() + 1))></span>
            <button type="button" id="experiment-next" class:suggested=move || store.has_acted_in_experiment.get() aria-describedby=move || (step.get() == 0).then_some("experiment-step") on:click=go_on>
                <span prop:textContent=next_name></span><Icon name="next"/>
            </button>
            <button type="button" class="close" aria-label=store.text("experiment.close") on:click=move |_| store.dispatch(Action::ShowExperiment(None))>
                <Icon name="close"/>
            </button>
        </section>
    }
}
