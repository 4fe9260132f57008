//! The words above a slide: its headline and its further line. Screen readers and the learners' page also get the
//! details and the source.

use leptos::prelude::*;

use super::rule_line::{announce, reason, sentences};
use crate::store::Store;
use crate::widgets::concept::source_link;
use scene::text::explanation::Reason;
use scene::text::slide::{Caption, Fit};

#[component]
pub fn SlideWords(store: Store, is_shown: Memo<bool>) -> impl IntoView {
    let caption = Memo::new(move |_| {
        is_shown.get().then_some(())?;
        let of_frame = || Caption::of_frame(&store.frame.read(), &store.words());
        let mut caption = store.slide_caption().unwrap_or_else(of_frame);
        if store.situation.get().is_what_if {
            caption.further = Some(Reason::plain(store.text("slide.what-if")));
        }
        Some(caption)
    });
    announce(store, move || Some(caption.get()?.whole()));
    move || caption.get().map(|caption| words(store, &caption))
}

fn words(store: Store, caption: &Caption) -> impl IntoView + use<> {
    let is_for_learner = store.settings.with_value(|settings| settings.only_steps);
    let details = caption.details().into_iter().map(|detail| reason(store, detail)).collect_view();
    // A link that cannot be seen must not take the focus.
    let source = caption
        .whole()
        .source
        .map(|source| if is_for_learner { source_link(source).into_any() } else { source.label.into_any() });
    let has_small_type = caption.fit() == Fit::SmallType;
    view! {
        <div class:small-type=has_small_type>{sentences(store, caption.shown())}</div>
        <div class="reasons step-details" class:unseen=!is_for_learner>{details}{source}</div>
    }
}
