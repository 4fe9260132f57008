//! The editor's code panel, styled as a server's thought bubble. It shows the question that the server
//! is deciding, the code that answers it, any compile error, and the variables with their current
//! values.

use std::time::Duration;

use leptos::leptos_dom::helpers::TimeoutHandle;
use leptos::prelude::*;

use super::code_input::{CodeInput, body_range};
use super::text::{question_text, with_code};
use super::{EditorState, Outcome};
use crate::widgets::Icon;
use model::decisions::{Decision, ParameterType, Type};
use model::frame::Evaluation;
use model::words::plain;
use scene::editor::annotations::error_message;
use scene::text::labels::args;

#[component]
pub fn CodePanel(editor: EditorState, evaluation: Memo<Option<Evaluation>>) -> impl IntoView {
    let store = editor.store;
    // There is no current evaluation while the user types, so keep showing the last one for this task.
    let last_evaluation = Memo::new(move |before: Option<&Option<Evaluation>>| {
        let decision = editor.task.get().decision;
        evaluation.get().or_else(|| before?.clone()).filter(|evaluation| evaluation.decision == decision)
    });
    let question =
        Memo::new(move |_| last_evaluation.with(|evaluation| question_text(editor, evaluation.as_ref())));
    let answer = move || {
        evaluation
            .with(|evaluation| evaluation.as_ref().map(|evaluation| evaluation.return_value().to_string()))
    };
    let description = move || {
        evaluation.with(|evaluation| {
            let evaluation = evaluation.as_ref()?;
            let code = editor.body.get();
            let (server, answer) = (plain(evaluation.server), plain(evaluation.return_value()));
            let arguments = [
                ("server", server),
                ("asks", plain(question.get())),
                ("code", plain(code)),
                ("answer", answer),
            ];
            Some(store.fill("write.thinks", &args(arguments)))
        })
    };
    let reasons = move || match editor.outcome.get() {
        Outcome::Violated(violation) if editor.code_error.with(Option::is_none) => violation
            .reasons
            .iter()
            .map(|reason| store.fill(&reason.key, &reason.args))
            .collect::<Vec<_>>()
            .join(" "),
        _ => String::new(),
    };
    let head = move || {
        let head = editor.task.get().decision.signature().header();
        head.trim_start_matches("fn ").to_string()
    };
    view! {
        <section class="mind">
            <p class="asks">
                <span prop:textContent=question></span>
                // On a phone the result goes here, because there is no room beside the code.
                <i class="answer" aria-hidden="true">{answer}</i>
            </p>
            <Undo editor/>
            <p class="unseen" id="thinks" prop:textContent=description></p>
            <div class="writes">
                <p class="head" translate="no">{head}</p>
                <CodeInput editor evaluation/>
                <ErrorMessage editor/>
                <p class="reasons" aria-live="polite" prop:textContent=reasons></p>
            </div>
            // The first task needs no variable list, because its code already uses every variable.
            <Show when=move || { editor.task.get().decision != Decision::IsMajority }>
                <Variables editor evaluation=last_evaluation/>
            </Show>
        </section>
    }
}

/// Holding the undo button for this long resets the task to its starter code.
const LONG_PRESS: Duration = Duration::from_millis(700);

#[component]
fn Undo(editor: EditorState) -> impl IntoView {
    let press_timer = StoredValue::new(None::<TimeoutHandle>);
    let release = move || {
        press_timer.update_value(|timer| {
            if let Some(timer) = timer.take() {
                timer.clear()
            }
        })
    };
    // The browser also sends a click after a long press, which must not trigger an undo.
    let was_long_press = StoredValue::new(false);
    let hold = move |_| {
        release();
        was_long_press.set_value(false);
        let reset = move || {
            was_long_press.set_value(true);
            editor.reset_to_starter();
        };
        press_timer.set_value(set_timeout_with_handle(reset, LONG_PRESS).ok());
    };
    let name = editor.store.text("write.undo");
    let title = editor.store.text("write.undo-more");
    view! {
        <Show when=move || editor.history.can_undo()>
            <button
                type="button"
                class="undo"
                aria-label=name.clone()
                title=title.clone()
                on:pointerdown=hold
                on:pointerup=move |_| release()
                on:pointerleave=move |_| release()
                on:click=move |_| if !was_long_press.get_value() { editor.undo() }
            >
                <Icon name="undo"/>
            </button>
        </Show>
    }
}

/// The message for a compile error. If there is a suggested fix, it is a highlighted button that applies
/// it.
#[component]
fn ErrorMessage(editor: EditorState) -> impl IntoView {
    let sentence = move || {
        let code_error = editor.code_error.get()?;
        let [before, fix_label, after] =
            editor.store.words.with_value(|words| error_message(&code_error, words));
        let button = code_error.fix.map(|(span, text)| {
            let apply_fix = move |_| {
                let body = editor.body.get_untracked();
                if let Some(span) = fix_range(editor, &body, span) {
                    editor.replace_body([&body[..span.start], &text, &body[span.end..]].concat());
                }
            };
            view! { <button type="button" class="gold" translate="no" on:click=apply_fix>{fix_label}</button> }
        });
        Some(view! { {with_code(&before)}{button}{with_code(&after)} })
    };
    view! { <p class="puzzled" aria-live="polite">{sentence}</p> }
}

/// The range of the body that a fix replaces. Unlike with `body_range`, it can be empty, for an insertion.
fn fix_range(editor: EditorState, body: &str, span: (u32, u32)) -> Option<std::ops::Range<usize>> {
    let range = body_range(editor, body, span)?;
    Some(if span.0 == span.1 { range.start..range.start } else { range })
}

/// The names available to a function, in groups with a heading: plain parameters, then the fields of
/// each record, then the words that it may return. Only records have a nonempty heading. Each name is a
/// label and the text to insert.
fn variable_groups(decision: Decision) -> Vec<(String, Vec<(String, String)>)> {
    let parameters = decision.signature().parameters;
    let scalars = parameters.iter().filter(|(_, shape)| matches!(shape, ParameterType::Value(_)));
    let scalars: Vec<(String, String)> =
        scalars.map(|(name, _)| (name.to_string(), name.to_string())).collect();
    let records = parameters.iter().filter_map(|(record, shape)| match shape {
        ParameterType::Record(fields) => {
            let field = |(name, _): &(&str, Type)| (format!(".{name}"), format!("{record}.{name}"));
            Some((record.to_string(), fields.iter().map(field).collect()))
        }
        ParameterType::Value(_) => None,
    });
    let answers = match decision.signature().answer {
        Type::Word(words) => words.iter().map(|word| format!("\"{word}\"")).collect(),
        _ => Vec::new(),
    };
    let answers = answers.into_iter().map(|word| (word.clone(), word)).collect();
    let named = [(String::new(), scalars)].into_iter().chain(records).chain([(String::new(), answers)]);
    named.filter(|(_, names): &(String, Vec<(String, String)>)| !names.is_empty()).collect()
}

/// Lists the function's variables with their current values. Pressing one inserts it into the code.
#[component]
fn Variables(editor: EditorState, evaluation: Memo<Option<Evaluation>>) -> impl IntoView {
    let variables = Memo::new(move |_| {
        evaluation.with(|evaluation| evaluation.as_ref().map(|evaluation| evaluation.arguments.clone()))
    });
    let value = move |name: String| {
        let variables = variables.get().unwrap_or_default();
        variables.into_iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    };
    let row = move |(record, names): (String, Vec<(String, String)>)| {
        let name = move |(name, full): (String, String)| {
            let (put, shown) = (full.clone(), full);
            view! {
                <button type="button" on:click=move |_| editor.insert(&put)>
                    <span>{name}</span><b>{move || value(shown.clone())}</b>
                </button>
            }
        };
        view! { <p><b class="record">{record}</b>{names.into_iter().map(name).collect_view()}</p> }
    };
    view! {
        <div class="knows" role="group" aria-label=editor.store.text("write.knows") translate="no">
            {move || variable_groups(editor.task.get().decision).into_iter().map(row).collect_view()}
        </div>
    }
}
