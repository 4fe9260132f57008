//! The rule line above the Raft view: the current step, the section that describes it, and its reasons.

use leptos::prelude::*;

use crate::store::Store;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use crate::widgets::concept::source_link;
use scene::text::announcement::Sentence;
use scene::text::explanation::{Reason, RuleLine as Contents, rule_line};

#[component]
pub fn RuleLine(store: Store, is_shown: Memo<bool>) -> impl IntoView {
    let contents = Memo::new(move |_| {
        is_shown.get().then_some(())?;
        rule_line(&store.frame.read(), &store.words())
    });
    announce(store, move || contents.get());
    move || contents.get().map(|contents| sentences(store, contents))
}

pub(super) fn announce(store: Store, contents: impl Fn() -> Option<Contents> + Send + Sync + 'static) {
    speak(store, Speaker::Step, move || {
        let step = store.frame.read_untracked().event_count;
        contents().iter().flat_map(Contents::plain_lines).map(|text| Sentence::Other(step, text)).collect()
    });
}

pub fn sentences(store: Store, contents: Contents) -> impl IntoView {
    let [decision_width, reason_width] = contents.widths().map(|width| format!("{width:.1}"));
    let Contents { decision, source, reasons } = contents;
    view! {
        <div class="rule-line" style=("--decision-ems", decision_width) style=("--reason-ems", reason_width)>
            <p><b>{decision}</b>{source.map(source_link)}</p>
            <div class="reasons">{reasons.into_iter().map(|text| reason(store, text)).collect_view()}</div>
        </div>
    }
}

pub fn reason(store: Store, reason: Reason) -> impl IntoView {
    let part = |(text, is_value): (String, bool)| view! { <span class:value=is_value>{text}</span> };
    // Screen readers do not announce that text is struck out.
    let note =
        reason.is_skipped.then(|| view! { <span class="unseen">{store.text("raft.skipped")}" "</span> });
    view! {
        <p class:skipped=reason.is_skipped>{note}{reason.parts.into_iter().map(part).collect_view()}" "</p>
    }
}
