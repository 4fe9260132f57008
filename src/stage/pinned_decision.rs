//! Shows the decision of one side of a comparison at the turning point, and on the changed side the way from there to
//! the harm. Their places are reserved from the start.

use leptos::prelude::*;

use super::comparison::broken;
use super::ring_and_logs::rule_line::reason;
use crate::store::Store;
use crate::store::types::Speaker;
use crate::widgets::announcer::speak;
use crate::widgets::{clock_memo, frame_memo};
use model::frame::Frame;
use scene::playback::counterexample::is_violation_shown;
use scene::text::announcement::Sentence;
use scene::text::comparison::kept;
use scene::text::harm::cause_or_risk;
use scene::text::turning_point::{Decision, Side, decision};

#[component]
pub fn PinnedDecision(store: Store, is_changed: bool) -> impl IntoView {
    let side = if is_changed { Side::Changed } else { Side::Correct };
    let broken = broken(store);
    let decided =
        frame_memo(store, move |frame| decision(frame.turning_point.as_ref()?, frame, side, &store.words()));
    let cause = frame_memo(store, move |frame| {
        if is_changed { cause_or_risk(&frame.rules, broken.get()?, &store.words()) } else { None }
    });
    if is_changed {
        speak(store, Speaker::Decision, move || Vec::from_iter(decided.get().map(|it| spoken(store, it))));
        speak(store, Speaker::Cause, move || Vec::from_iter(cause.get().map(Sentence::plain)));
    }

    // A phone has one place for these and the lines. The decision has it while it is news, and both have it at the end.
    let is_news = frame_memo(store, |frame| !has_later_line(frame));
    // With both verdicts on the screen, the comparison looks finished, although playback goes on for a moment.
    let looks_over = clock_memo(store, move |frame| {
        let (Some(clause), Some(found)) = (broken.get(), &*store.counterexample.read()) else { return false };
        let correct = store.comparison.read();
        kept(&correct, frame, clause, &store.words()).is_some()
            && !is_violation_shown(found, frame.at, Some(&correct))
    });
    let is_foremost = move || {
        let is_over = (broken.get().is_some() && !store.playing.get()) || looks_over.get();
        (decided.read().is_some() && (is_news.get() || is_over)) || (cause.read().is_some() && is_over)
    };

    let part =
        |(text, class): (String, Option<String>)| view! { <span class=class prop:textContent=text></span> };
    let sentences = move |Decision { line, is_introduction, check }| {
        view! {
            <p class="decided" class:introduces=is_introduction>{line.parts.into_iter().map(part).collect_view()}</p>
            {check.map(|it| reason(store, it))}
        }
    };
    view! {
        <div class="pinned-decision" data-foremost=is_foremost data-has-cause=move || cause.read().is_some()>
            {move || decided.get().map(sentences)}
        </div>
        {is_changed.then(|| view! { <p class="cause" prop:textContent=move || cause.get().unwrap_or_default()></p> })}
    }
}

fn has_later_line(frame: &Frame) -> bool {
    let newest = frame.episode.as_ref().and_then(|episode| episode.lines.last());
    newest.zip(frame.turning_point.as_ref()).is_some_and(|(line, point)| line.at > point.at)
}

fn spoken(store: Store, Decision { line, check, .. }: Decision) -> Sentence {
    let mut texts = vec![line.text()];
    if let Some(check) = check {
        texts.extend(check.is_skipped.then(|| store.text("raft.skipped")));
        texts.push(check.text());
    }
    Sentence::plain(texts.join(" "))
}
