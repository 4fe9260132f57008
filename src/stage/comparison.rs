//! Shows a run twice, side by side: under Raft's rules on the left, and under the changed ones on the right. The stage
//! wraps its picture in `Comparison`, which adds everything else during a comparison. `home_counterexample.rs` in the site
//! generator writes the same elements.

use leptos::html::Div;
use leptos::prelude::*;

use super::pinned_decision::PinnedDecision;
use super::{Picture, form, layout, ratio, scene_of};
use crate::store::Store;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use crate::widgets::concept::VerdictTag;
use crate::widgets::shapes::ShapeGroup;
use crate::widgets::{Icon, clock_memo, frame_memo};
use model::clause::Clause;
use model::ids::ClientId;
use player::Action;
use player::host::url_params::Page;
use scene::cluster::layout::Layout;
use scene::rulebook::note::mistakes;
use scene::story_view::episode_notes::Note;
use scene::text::announcement::Sentence;
use scene::text::comparison;
use scene::text::episode::LineView;
use scene::text::harm::conflicting_values;
use scene::text::promises::violation;
use scene::text::turning_point::Side;

/// Builds the home page's rule with the word of one side, which can be pressed.
pub type RuleBuilder = fn(store: Store, is_changed: bool) -> AnyView;

/// The promise that the changed rule has broken by now.
pub fn broken(store: Store) -> Memo<Option<Clause>> {
    clock_memo(store, move |frame| comparison::broken(frame, store.counterexample.read().as_ref()))
}

#[component]
pub fn Comparison(
    store: Store,
    area: NodeRef<Div>,
    area_ratio: Signal<Option<f64>>,
    customers: Memo<Vec<ClientId>>,
    home_rule: RuleBuilder,
    /// The picture of the main run, which has the changed rules during a comparison.
    children: Children,
) -> impl IntoView {
    let is_compared = store.is_compared;
    let is_searching = Memo::new(move |_| store.changed_word.with(Option::is_some) && !is_compared.get());
    let shown = Memo::new(move |_| is_compared.get() || is_searching.get());
    let has_mistake = frame_memo(store, |frame| !mistakes(&frame.rules).is_empty());
    let both_correct = move || is_compared.get() && !has_mistake.get();
    let has_two_corners = move || customers.with(Vec::len) == 2;
    let correct = move || {
        view! {
            <div class="world right">
                <Title store is_changed=false home_rule/>
                <div class="run-view">
                    <CorrectPicture store area_ratio customers/>
                    <Lines store is_changed=false/>
                </div>
                <Takeaway store is_changed=false/>
            </div>
        }
    };
    let searching =
        move || view! { <p class="searching" aria-live="polite">{store.text("home.searching")}</p> };
    view! {
        <div class="pictures" class:has-two-corners=has_two_corners class:worlds=shown class:both-correct=both_correct class:searches=is_searching node_ref=area>
            {move || shown.get().then(correct)}
            <div class="mine" class:world=shown>
                {move || shown.get().then(|| view! { <Title store is_changed=true home_rule/> })}
                <div class="run-view">
                    {children()}
                    {move || shown.get().then(|| view! { <Lines store is_changed=true/> })}
                    {move || is_searching.get().then(searching)}
                </div>
                {move || shown.get().then(|| view! { <Takeaway store is_changed=true/> })}
            </div>
        </div>
    }
}

/// The picture of the run under Raft's rules. During the search for that run, an empty picture keeps its place.
#[component]
fn CorrectPicture(
    store: Store,
    area_ratio: Signal<Option<f64>>,
    customers: Memo<Vec<ClientId>>,
) -> impl IntoView {
    move || {
        if !store.is_compared.get() {
            let empty = Layout::new(form(store, area_ratio.get()), 0, &[]);
            return view! { <div class="picture" style=("--ratio", ratio(&empty))></div> }.into_any();
        }

        let own = store.comparison_store();
        let layout = layout(own, area_ratio, customers);
        view! {
            <div class="picture" style=("--ratio", move || layout.with(ratio))>
                <Picture store=own scene=scene_of(own, layout) layout names=["comparison.name", "comparison.machines"]/>
            </div>
        }.into_any()
    }
}

/// Names one side. The home page adds its rule, and the rulebook what this side has decided.
#[component]
fn Title(store: Store, is_changed: bool, home_rule: RuleBuilder) -> impl IntoView {
    let is_home = Memo::new(move |_| store.changed_word.with(Option::is_some));
    let side = if is_changed { Side::Changed } else { Side::Correct };
    let name = frame_memo(store, move |frame| {
        // While the home page searches, its run does not have the changed rule yet.
        if is_home.get() {
            return store.text(if is_changed {
                "comparison.changed.rule"
            } else {
                "comparison.correct.rule"
            });
        }
        comparison::side_name(&frame.rules, side, &store.words())
    });
    view! {
        <h2>
            <b prop:textContent=name></b>" "
            {move || is_home.get().then(|| home_rule(store, is_changed))}
        </h2>
        {(store.page() == Page::Rulebook).then(|| view! { <PinnedDecision store is_changed/> })}
    }
}

/// A press on a line goes back to its moment.
#[component]
fn Lines(store: Store, is_changed: bool) -> impl IntoView {
    let lines = Memo::new(move |_| {
        if !store.is_compared.get() {
            return Vec::new();
        }
        let changed = store.frame.read();
        let correct = store.comparison.read();
        let (own, other) = if is_changed { (changed, correct) } else { (correct, changed) };
        comparison::lines(&own, &other, &store.words())
    });
    // The run under the changed rule is the story. The other one is there to be read.
    if is_changed {
        speak(store, Speaker::Episode, move || {
            lines.read().iter().map(|it| Sentence::Line(it.event_number, it.text())).collect()
        });
    }
    let line = move |LineView { at, parts, .. }| {
        let part = |(text, class): (String, Option<String>)| view! { <span class=class>{text}</span> };
        let go_back =
            move |_| [Action::Pause, Action::Seek(at)].into_iter().for_each(|it| store.dispatch(it));
        view! { <li><button type="button" on:click=go_back>{parts.into_iter().map(part).collect_view()}</button></li> }
    };
    view! { <ol class="story-lines"><For each=move || lines.get() key=LineView::clone children=line/></ol> }
}

/// On a phone, whose ring is too small for it, the count of votes or copies stands here until the takeaway comes.
#[component]
fn Takeaway(store: Store, is_changed: bool) -> impl IntoView {
    let broken = broken(store);
    let kept = Memo::new(move |_| {
        if is_changed || !store.is_compared.get() {
            return None;
        }
        let (correct, clause, words) = (store.comparison.read(), broken.get()?, store.words());
        match comparison::kept(&correct, &store.frame.read(), clause, &words) {
            None if !store.playing.get() => comparison::kept_so_far(&correct, clause, &words),
            kept => kept,
        }
    });
    let text = Memo::new(move |_| {
        if is_changed {
            Some(violation(broken.get()?, &store.words()).headline)
        } else {
            Some(kept.get()?.sentence)
        }
    });
    let values = frame_memo(store, move |frame| {
        if is_changed { conflicting_values(frame, broken.get()?, &store.words()) } else { None }
    });
    if is_changed {
        speak(store, Speaker::ConflictingValues, move || Vec::from_iter(values.get().map(Sentence::plain)));
    } else {
        speak(store, Speaker::CorrectResult, move || {
            let side =
                comparison::side_name(&store.frame.read_untracked().rules, Side::Correct, &store.words());
            Vec::from_iter(text.get().map(|text| Sentence::plain(format!("{side}: {text}"))))
        });
    }

    let own = if is_changed { store } else { store.comparison_store() };
    let count = frame_memo(own, move |frame| {
        let has_run = is_changed || store.is_compared.get();
        if has_run { Note::lone_count(frame) } else { None }
    });
    let count = Signal::derive(move || Vec::from_iter(count.get().map(|count| count.paint(&store.words()))));
    let verdict = move || {
        if is_changed {
            let clause = broken.get()?;
            return Some(view! { <VerdictTag store clause/> }.into_any());
        }
        let verdict = kept.get()?.verdict?;
        Some(view! { <span class="concept verdict-tag holds"><b>{verdict}</b></span> }.into_any())
    };
    move || {
        match text.get() {
        Some(text) => {
            let values = move || values.get().map(|text| view! { <small class="values">{text}</small> });
            view! { <p class="takeaway"><Icon name=if is_changed { "close" } else { "check" }/><span>{text}{values}</span>{verdict}</p> }.into_any()
        }
        None => view! { <svg class="cluster count" viewBox="0 0 170 58" aria-hidden="true"><ShapeGroup class="" shapes=count/></svg> }.into_any(),
    }
    }
}
