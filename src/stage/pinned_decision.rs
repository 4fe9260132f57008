//! Shows the decision of one side of a comparison at the turning point. Its place is reserved from the start.

use leptos::prelude::*;

use super::comparison::broken;
use super::ring_and_logs::rule_line::reason;
use crate::store::Store;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use crate::widgets::frame_memo;
use model::frame::Frame;
use scene::text::announcement::Sentence;
use scene::text::turning_point::{Decision, Side, decision, risk_alone};

#[component]
pub fn PinnedDecision(store: Store, is_changed: bool) -> impl IntoView {
    let side = if is_changed { Side::Changed } else { Side::Correct };
    let broken = broken(store);
    let decided = frame_memo(store, move |frame| {
        let words = store.words();
        let is_harmed = is_changed && broken.get().is_some();
        decision(frame, side, &words).or_else(|| if is_harmed { risk_alone(frame, &words) } else { None })
    });
    if is_changed {
        speak(store, Speaker::Decision, move || Vec::from_iter(decided.get().map(|it| spoken(store, it))));
    }

    // A phone has one place for the decision and the lines. The decision has it while it is news, and at the end.
    let is_news = frame_memo(store, |frame| !has_later_line(frame));
    let is_foremost = move || {
        decided.read().is_some() && (is_news.get() || (broken.get().is_some() && !store.playing.get()))
    };

    let part =
        |(text, class): (String, Option<String>)| view! { <span class=class prop:textContent=text></span> };
    let sentences = move |Decision { line, check }| {
        let line = line
            .map(|line| view! { <p class="decided">{line.parts.into_iter().map(part).collect_view()}</p> });
        view! { {line}{check.map(|it| reason(store, it))} }
    };
    view! { <div class="pinned-decision" data-foremost=is_foremost>{move || decided.get().map(sentences)}</div> }
}

fn has_later_line(frame: &Frame) -> bool {
    let newest = frame.episode.as_ref().and_then(|episode| episode.lines.last());
    newest.zip(frame.turning_point.as_ref()).is_some_and(|(line, point)| line.at > point.at)
}

fn spoken(store: Store, Decision { line, check }: Decision) -> Sentence {
    let mut texts = Vec::from_iter(line.map(|line| line.text()));
    if let Some(check) = check {
        texts.extend(check.is_skipped.then(|| store.text("raft.skipped")));
        texts.push(check.text());
    }
    Sentence::plain(texts.join(" "))
}
