//! The code pane beside a pattern's picture. `stills.rs` in the site generator writes the same elements.

use leptos::prelude::*;
use scene::code_pane::{Pane, PaneForm};

use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::screen_state::state_on_screen;
use crate::widgets::shapes::ShapeGroup;

/// The pane of the run on the stage, where it has one.
#[component]
pub fn LivePane(store: Store) -> impl IntoView {
    let pane =
        frame_memo(store, move |frame| if store.situation.get().shows_code { Pane::of(frame) } else { None });
    let is_shown = Memo::new(move |_| pane.with(Option::is_some));
    state_on_screen("data-code", move || is_shown.get().then_some(""));
    view! { <Show when=move || is_shown.get()><CodePane store pane=pane.into() small=PaneForm::Excerpt/></Show> }
}

/// The style sheet shows the large form or the `small` one.
#[component]
pub fn CodePane(store: Store, pane: Signal<Option<Pane>>, small: PaneForm) -> impl IntoView {
    let large = if store.is_story() { PaneForm::Slide } else { PaneForm::Page };
    let drawing = move |class: &'static str, form: PaneForm| {
        let view_box = move || pane.read().as_ref().map(|pane| pane.size(form).view_box());
        let shapes = Signal::derive(move || {
            Vec::from_iter(pane.read().as_ref().map(|it| it.paint(form, &store.words())))
        });
        view! { <svg class=class viewBox=view_box preserveAspectRatio="xMinYMin" aria-hidden="true"><ShapeGroup class="cluster" shapes/></svg> }
    };
    let text = move || pane.read().as_ref().map(|pane| pane.describe(&store.words()).join("\n"));
    view! {
        <div class="code-pane" role="group" aria-label=store.text("code.name")>
            {drawing("lettering large-form", large)}
            {drawing("lettering small-form", small)}
            <pre class="unseen" prop:textContent=move || text().unwrap_or_default()></pre>
        </div>
    }
}
