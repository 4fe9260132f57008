//! The editor's code panel. It shows the question that a server is deciding, the code that answers it, any
//! compile error or verdict, and the function's inputs with their types and current values.

use std::time::Duration;

use leptos::leptos_dom::helpers::TimeoutHandle;
use leptos::prelude::*;

use super::code_input::{CodeInput, body_range};
use super::text::{question_text, with_code};
use super::{EditorState, Outcome};
use crate::store::types::Speaker;
use crate::widgets::Icon;
use crate::widgets::announcer::speak;
use crate::widgets::concept::VerdictTag;
use crate::widgets::focus::focus_stage_if_lost;
use model::decisions::Type;
use model::frame::Evaluation;
use model::words::plain;
use player::editor::{Edit, Editor};
use scene::editor::annotations::error_message;
use scene::editor::reference::{Input, signature, type_name};
use scene::text::announcement::Sentence;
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
                ("question", plain(question.get())),
                ("code", plain(code)),
                ("answer", answer),
            ];
            Some(store.fill("write.evaluation", &args(arguments)))
        })
    };
    let caller = move || last_evaluation.with(|evaluation| Some(evaluation.as_ref()?.server.to_string()));
    view! {
        <section class="code-panel">
            <p class="decision">
                <b class="caller-name" translate="no" prop:textContent=caller></b>
                <span prop:textContent=question></span>
                // On a phone the result goes here, because there is no room beside the code.
                <i class="answer" aria-hidden="true">{answer}</i>
            </p>
            <Redo editor/>
            <Undo editor/>
            <p class="unseen" id="evaluation" prop:textContent=description></p>
            <div class="function">
                <p class="signature" translate="no">{move || signature(editor.task.get().decision)}</p>
                <CodeInput editor evaluation/>
                <ErrorMessage editor/>
            </div>
            <Feedback editor/>
            <Variables editor evaluation=last_evaluation/>
        </section>
    }
}

/// The verdict on the counterexample, and the hint once the user has asked for it.
#[component]
fn Feedback(editor: EditorState) -> impl IntoView {
    let store = editor.store;
    let violation = move || match editor.outcome.get() {
        Outcome::Violated(violation) if editor.code_error.with(Option::is_none) => {
            let reasons = violation.reasons.iter().map(|reason| store.fill(&reason.key, &reason.args));
            Some((violation.clause, reasons.collect::<Vec<_>>().join(" ")))
        }
        _ => None,
    };
    let has_hint = editor.watch(Editor::has_hint);
    let hint =
        move || has_hint.get().then(|| store.text(&format!("write.hints.{}", editor.task.get().name())));
    speak(store, Speaker::Headline, move || {
        violation().map(|(_, reasons)| reasons).into_iter().chain(hint()).map(Sentence::plain).collect()
    });
    view! {
        <div class="feedback">
            {move || violation().map(|(clause, reasons)| view! { <div><VerdictTag store clause/>" "<span>{reasons}</span></div> })}
            {move || hint().map(|text| view! { <p class="task-hint"><b>{store.text("write.hint")}</b>" "<span>{text}</span></p> })}
        </div>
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
            editor.edit(Edit::ResetToStarter);
        };
        press_timer.set_value(set_timeout_with_handle(reset, LONG_PRESS).ok());
    };
    let can_undo = editor.watch(Editor::can_undo);
    let name = editor.store.text("write.undo");
    let title = editor.store.text("write.undo-more");
    view! {
        <Show when=move || can_undo.get()>
            <button
                type="button"
                class="undo"
                aria-label=name.clone()
                title=title.clone()
                on:pointerdown=hold
                on:pointerup=move |_| release()
                on:pointerleave=move |_| release()
                on:click=move |_| if !was_long_press.get_value() { editor.edit(Edit::Undo) }
            >
                <Icon name="undo"/>
            </button>
        </Show>
    }
}

/// Without a keyboard, one Undo too many would otherwise lose what was typed.
#[component]
fn Redo(editor: EditorState) -> impl IntoView {
    let can_redo = editor.watch(Editor::can_redo);
    let name = move || editor.store.text("button.redo");
    let redo = move |_| {
        editor.edit(Edit::Redo);
        // The button may be about to be removed.
        request_animation_frame(focus_stage_if_lost);
    };
    view! {
        <Show when=move || can_redo.get()>
            <button type="button" class="redo" aria-label=name title=name on:click=redo><Icon name="redo"/></button>
        </Show>
    }
}

/// The message for a compile error or a lint. If there is a suggested fix, it is a highlighted button that
/// applies it. A lint is only a quiet hint, unless the code has failed.
#[component]
fn ErrorMessage(editor: EditorState) -> impl IntoView {
    let diagnostic = editor.watch(|it| it.diagnostic().cloned());
    let sentence = move || {
        let code_error = diagnostic.get()?;
        let [before, fix_label, after] = error_message(&code_error, &editor.store.words());
        let button = code_error.fix.map(|(span, text)| {
            let apply_fix = move |_| {
                let body = editor.body.get_untracked();
                if let Some(span) = fix_range(editor, &body, span) {
                    editor.edit(Edit::Replace([&body[..span.start], &text, &body[span.end..]].concat()));
                }
            };
            view! { <button type="button" class="gold" translate="no" on:click=apply_fix>{fix_label}</button> }
        });
        Some(view! { {with_code(&before)}{button}{with_code(&after)} })
    };
    let is_lint = move || editor.code_error.with(Option::is_none);
    view! { <p class="code-error" class:lint=is_lint aria-live="polite">{sentence}</p> }
}

/// The range of the body that a fix replaces. Unlike with `body_range`, it can be empty, for an insertion.
fn fix_range(editor: EditorState, body: &str, span: (u32, u32)) -> Option<std::ops::Range<usize>> {
    let range = body_range(editor, body, span)?;
    Some(if span.0 == span.1 { range.start..range.start } else { range })
}

/// Lists the function's inputs with their types and current values, and the words that it may return.
/// Pressing one inserts it into the code.
#[component]
fn Variables(editor: EditorState, evaluation: Memo<Option<Evaluation>>) -> impl IntoView {
    let variable = move |input: Input| {
        let value = move || evaluation.with(|evaluation| input.value(evaluation.as_ref()?));
        let label = input.field.map_or_else(|| input.name(), |field| format!(".{field}"));
        view! {
            <button type="button" title=editor.store.text(&input.description_key()) on:click=move |_| editor.insert(&input.name())>
                <span>{label}</span><small>{type_name(input.kind)}</small><b>{value}</b>
            </button>
        }
    };
    let rows = move || {
        let record = |input: &Input| input.field.map(|_| input.parameter);
        let row = |row: &[Input]| {
            view! { <p><b class="record">{record(&row[0])}</b>{row.iter().copied().map(variable).collect_view()}</p> }
        };
        Input::all(editor.task.get().decision).chunk_by(|a, b| record(a) == record(b)).map(row).collect_view()
    };
    let results = move || {
        let Type::Word(words) = editor.task.get().decision.signature().answer else { return None };
        let result = |word| {
            let quoted = format!("\"{word}\"");
            let label = quoted.clone();
            view! { <button type="button" on:click=move |_| editor.insert(&quoted)>{label}</button> }
        };
        Some(view! { <p>{words.iter().map(result).collect_view()}</p> })
    };
    view! {
        <div class="variables" role="group" aria-label=editor.store.text("write.variables") translate="no">
            {rows}
            {results}
        </div>
    }
}
