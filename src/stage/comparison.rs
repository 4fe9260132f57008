//! Shows a run twice, side by side: under the correct rules on the left, and under the wrong rules on
//! the right. The stage wraps its picture in `Comparison`, which adds the second picture while
//! `Store::comparison` is set. On a phone the two share one area, which shows both customers but only
//! the servers of the side that was tapped last.

use leptos::html::Div;
use leptos::prelude::*;

use super::{Picture, layout, ratio, scene_of};
use crate::store::Store;
use crate::widgets::frame_memo;
use scene::rulebook::changed_words;
use scene::rulebook::note::mistakes;

/// Builds the button that labels one side after the user has changed a word of the home page's rule.
pub type WordButtonBuilder = fn(store: Store, is_wrong: bool) -> AnyView;

#[component]
pub fn Comparison(
    store: Store,
    area: NodeRef<Div>,
    area_ratio: Signal<Option<f64>>,
    word_button: WordButtonBuilder,
    /// The picture of the main run, which has the wrong rules during a comparison.
    children: Children,
) -> impl IntoView {
    let shown = Memo::new(move |_| store.comparison.with(Option::is_some));
    let shows_correct = RwSignal::new(false);
    let has_mistake = frame_memo(store, |frame| !mistakes(&frame.rules).is_empty());
    let both_correct = move || shown.get() && has_mistake.get() == Some(false);
    view! {
        <div class="pictures" class:two=shown class:both-correct=both_correct class:shows-right=shows_correct node_ref=area>
            {move || shown.get().then(|| {
                // Show the failing side first.
                shows_correct.set(false);
                view! { <CorrectRun store shows_correct area_ratio word_button/> }
            })}
            <div class="mine" on:click=move |_| shows_correct.set(false)>
                {move || shown.get().then(|| view! { <SideLabel store is_wrong=true word_button/> })}
                {children()}
            </div>
        </div>
    }
}

/// The picture of the run under the correct rules.
#[component]
fn CorrectRun(
    store: Store,
    shows_correct: RwSignal<bool>,
    area_ratio: Signal<Option<f64>>,
    word_button: WordButtonBuilder,
) -> impl IntoView {
    let right = store.comparison_store();
    let layout = layout(right, area_ratio);
    let scene = scene_of(right, layout);
    view! {
        <div class="right" on:click=move |_| shows_correct.set(true)>
            <SideLabel store is_wrong=false word_button/>
            <div class="picture" style=("--ratio", move || layout.with(ratio))>
                <Picture store=right scene layout names=["comparison.name", "comparison.machines"]/>
            </div>
        </div>
    }
}

/// Labels one side with its version of the words that differ.
#[component]
fn SideLabel(store: Store, is_wrong: bool, word_button: WordButtonBuilder) -> impl IntoView {
    let changed = frame_memo(store, move |frame| {
        let wrong = frame.rules.non_default();
        store.words.with_value(|words| changed_words(&wrong, frame.servers.len(), words))
    });
    let word = move |[right, wrong]: [String; 2]| {
        view! { <span class="gold" class:wrong=is_wrong>{if is_wrong { wrong } else { right }}</span> }
    };
    let words = move || changed.get().unwrap_or_default().into_iter().map(word).collect_view();
    view! {
        <p class="world">
            {move || match store.changed_word.with(Option::is_some) {
                true => word_button(store, is_wrong),
                false => words().into_any(),
            }}
        </p>
    }
}
