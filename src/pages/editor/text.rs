//! Text helpers for the editor's heading and code panel: bold and code markup in translations, and the
//! question that a decision function answers.

use leptos::prelude::*;

use super::EditorState;
use model::frame::Evaluation;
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

/// Renders a text in which the parts between backticks are code.
pub fn with_code(text: &str) -> impl IntoView + use<> {
    let part = |(nth, part): (usize, &str)| match (nth % 2, part.to_string()) {
        (1, part) => view! { <code translate="no">{part}</code> }.into_any(),
        (_, part) => view! { <span>{part}</span> }.into_any(),
    };
    text.split('`').enumerate().map(part).collect_view()
}

/// The question that the server is deciding, filled in with the evaluation's inputs. Without an
/// evaluation, returns a generic description of the task.
pub fn question_text(editor: EditorState, evaluation: Option<&Evaluation>) -> String {
    let name = editor.task.get().name();
    let inputs = evaluation.into_iter().flat_map(|evaluation| &evaluation.arguments);
    let shown = |value: &String| value.parse().map_or_else(|_| value.clone(), grouped);
    let mut args: Args = inputs.map(|(name, value)| (name.clone(), plain(shown(value)))).collect();
    let id = |value: &str| value.parse::<u8>().ok()?.checked_sub(1).map(ServerId::new);
    let candidate = evaluation
        .and_then(|evaluation| evaluation.arguments.iter().find(|(name, _)| name == "candidate.id"));
    let candidate = candidate.and_then(|(_, value)| id(value));
    args.extend(candidate.map(|candidate| ("candidate".to_string(), plain(candidate))));
    match evaluation {
        Some(_) => editor.store.fill(&format!("write.question.{name}"), &args),
        None => editor.store.text(&format!("write.about.{name}")),
    }
}
