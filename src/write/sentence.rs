//! Text helpers for the editor's heading and code panel: bold markup in translations, and the question
//! that a decision function answers.

use leptos::prelude::*;

use super::Desk;
use model::frame::Thought;
use model::ids::ServerId;
use model::words::{Args, grouped, plain};

/// Renders a text in which the parts between `*` characters are bold.
pub fn with_bold(text: &str) -> impl IntoView + use<> {
    let part = |(nth, part): (usize, &str)| {
        let part = part.to_string();
        if nth % 2 == 1 {
            view! { <strong>{part}</strong> }.into_any()
        } else {
            view! { <span>{part}</span> }.into_any()
        }
    };
    text.split('*').enumerate().map(part).collect_view()
}

/// The question that the server is deciding, filled in with the evaluation's inputs. Without an
/// evaluation, returns a generic description of the task.
pub fn asks(desk: Desk, thought: Option<&Thought>) -> String {
    let name = desk.task.get().name();
    let knows = thought.into_iter().flat_map(|thought| &thought.knows);
    let shown = |value: &String| value.parse().map_or_else(|_| value.clone(), grouped);
    let mut args: Args = knows.map(|(name, value)| (name.clone(), plain(shown(value)))).collect();
    let id = |value: &str| value.parse::<u8>().ok()?.checked_sub(1).map(ServerId::new);
    let candidate = thought.and_then(|thought| thought.knows.iter().find(|(name, _)| name == "candidate.id"));
    let candidate = candidate.and_then(|(_, value)| id(value));
    args.extend(candidate.map(|candidate| ("candidate".to_string(), plain(candidate))));
    match thought {
        Some(_) => desk.store.fill(&format!("write.asks.{name}"), &args),
        None => desk.store.text(&format!("write.about.{name}")),
    }
}
