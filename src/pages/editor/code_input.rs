//! The code input of the editor. It is a plain `<textarea>` under three overlays, which repeat its text
//! invisibly so that their annotations line up with it. They show the values of subexpressions, the
//! location of an error, and a clickable operator.

use std::ops::Range;

use leptos::prelude::*;
use leptos::web_sys::{HtmlTextAreaElement, KeyboardEvent};

use super::{EditorState, Outcome};
use model::frame::Evaluation;
use player::editor::Edit;
use scene::editor::annotations::{Annotation, Placement, annotations};

const INDENT: &str = "  ";

/// A single line of up to this many characters is shown in a large font.
const LARGE_FONT_MAX_CHARS: usize = 24;

/// The width of a character at the smallest size in `write.css`, and the padding around the code.
const CHARACTER_PX_MIN: f64 = 7.8;
const PADDING_PX: f64 = 23.0;

#[component]
pub fn CodeInput(editor: EditorState, evaluation: Memo<Option<Evaluation>>) -> impl IntoView {
    let textarea = editor.textarea;
    let frame = NodeRef::new();
    let frame_size = crate::widgets::aspect_ratio::size(frame);
    let columns =
        move || frame_size.get().map_or(0, |(width, _)| ((width - PADDING_PX) / CHARACTER_PX_MIN) as usize);
    let marks = Memo::new(move |_| {
        let head = editor.task.get().head().len();
        editor
            .body
            .with(|body| {
                evaluation.with(|evaluation| {
                    evaluation.as_ref().map(|evaluation| annotations(body, head, columns(), evaluation))
                })
            })
            .filter(|_| editor.code_error.with(Option::is_none))
            .unwrap_or_default()
    });
    let is_large = Memo::new(move |_| {
        editor.body.with(|body| !body.contains('\n') && body.chars().count() <= LARGE_FONT_MAX_CHARS)
    });
    let size =
        move || editor.body.with(|body| body.lines().map(|line| line.chars().count()).max().unwrap_or(0));
    // A body without spaces is a single name, so it has no subexpression values to show.
    let is_bare = move || editor.body.with(|body| !body.contains(' '));
    view! {
        <div class="code-input" node_ref=frame class:large=is_large class:bare=is_bare style=("--columns", move || size().to_string())>
            <textarea
                node_ref=textarea
                spellcheck="false"
                autocapitalize="off"
                autocomplete="off"
                translate="no"
                rows="1"
                aria-label=editor.store.text("write.code")
                aria-describedby="evaluation"
                prop:value=editor.body
                on:input=move |_| editor.on_typing()
                on:keydown=move |event| if let Some(textarea) = textarea.get_untracked() { on_key(editor, &textarea, &event) }
            ></textarea>
            <pre aria-hidden="true">{move || value_overlay(editor, &marks.get())}</pre>
            <pre aria-hidden="true">{move || error_overlay(editor)}</pre>
            <pre>{move || operator_overlay(editor)}</pre>
            <span class="editable" aria-hidden="true">{editor.store.text("write.editable")}</span>
        </div>
    }
}

/// Renders the body with the given ranges replaced by views. The ranges must be sorted and must not
/// overlap.
fn body_with_views(editor: EditorState, ranges: Vec<(Range<usize>, AnyView)>) -> AnyView {
    editor.body.with_untracked(|body| {
        let (mut parts, mut done) = (Vec::new(), 0);
        for (range, view) in ranges {
            parts.push(body[done..range.start].to_string().into_any());
            parts.push(view);
            done = range.end;
        }
        parts.push(format!("{}\n", &body[done..]).into_any());
        parts.into_any()
    })
}

/// The overlay that shows the values of subexpressions.
fn value_overlay(editor: EditorState, marks: &[Annotation]) -> AnyView {
    let body = editor.body.get();
    let end_of_line = |at: usize| body[at..].find('\n').map_or(body.len(), |length| at + length);
    let annotation = |mark: &Annotation| {
        let label = mark.value.clone();
        let (begin, end) = (mark.begin, mark.end);
        match mark.placement {
            Placement::Below => (begin..end, {
                // A value such as a list may be wider than its expression. Flag it so that it does not
                // overflow the panel on the left.
                let is_long = label.chars().count() > end - begin + 2;
                view! { <span class="expr-value" class:long=is_long data-value=label>{body[begin..end].to_string()}</span> }
                        .into_any()
            }),
            Placement::Beside => (
                end_of_line(end)..end_of_line(end),
                view! { <i class="line-value" data-value=label></i> }.into_any(),
            ),
            Placement::Answer => (
                end_of_line(end)..end_of_line(end),
                view! { <i class="line-value answer" data-value=label></i> }.into_any(),
            ),
        }
    };
    let mut ranges: Vec<(Range<usize>, AnyView)> = marks.iter().map(annotation).collect();
    ranges.sort_by_key(|(annotation, _)| (annotation.start, annotation.end));
    body_with_views(editor, ranges)
}

/// The overlay that marks the location of an error.
fn error_overlay(editor: EditorState) -> AnyView {
    let range = editor.code_error.with(|code_error| code_error.as_ref().map(|code_error| code_error.range));
    let body = editor.body.get();
    let Some(range) = range.and_then(|range| body_range(editor, &body, range)) else { return ().into_any() };
    let text = body[range.clone()].to_string();
    body_with_views(editor, vec![(range, view! { <span class="error-range">{text}</span> }.into_any())])
}

/// Converts a byte range of the whole function into a range of its body. An empty range is widened to
/// one character, except at the end of the body.
pub fn body_range(editor: EditorState, body: &str, (begin, end): (u32, u32)) -> Option<Range<usize>> {
    let head = editor.task.get_untracked().head().len();
    let inside = |at: u32| body.floor_char_boundary((at as usize).saturating_sub(head).min(body.len()));
    let (begin, end) = (inside(begin), inside(end));
    let next = body.ceil_char_boundary((begin + 1).min(body.len()));
    (end >= begin).then(|| begin..end.max(next))
}

/// The overlay for the first task, in which a press cycles through the operators, so that it can be
/// solved without a keyboard.
fn operator_overlay(editor: EditorState) -> AnyView {
    let task = editor.task.get();
    let body = editor.body.get();
    let Some((snippet, at)) = task.snippet(&body).filter(|_| task.name() == "is_majority") else {
        return ().into_any();
    };
    let nth = task.snippets.iter().position(|known| *known == snippet).unwrap_or(0);
    let next = task.snippets[(nth + 1) % task.snippets.len()];
    let press = move |_| editor.edit(Edit::Replace(task.body_with(next)));
    let hint = move || {
        let has_violation = editor.outcome.with(|outcome| matches!(outcome, Outcome::Violated(..)));
        has_violation.then(
            || view! { <span class="fix-it">{format!("↑ {}", editor.store.text("write.fix-it"))}</span> },
        )
    };
    let operator_button = view! { <span class="operator"><button type="button" class="gold" on:click=press>{snippet.to_string()}</button>{hint}</span> };
    body_with_views(editor, vec![(at..at + snippet.len(), operator_button.into_any())])
}

/// Handles undo, redo and indentation. Tab indents, so Escape is the way to leave the text area.
fn on_key(editor: EditorState, textarea: &HtmlTextAreaElement, event: &KeyboardEvent) {
    let command = event.ctrl_key() || event.meta_key();
    match event.key().as_str() {
        // Keys belong to the input method while it is composing, and must not trigger the stage's
        // shortcuts.
        _ if event.is_composing() => return event.stop_propagation(),
        "Enter" if command => return,
        "Escape" => drop(textarea.blur()),
        "Tab" if !command => indent(editor, textarea, event.shift_key()),
        "z" | "Z" if command && !event.shift_key() => editor.edit(Edit::Undo),
        "z" | "Z" | "y" if command => editor.edit(Edit::Redo),
        _ => return event.stop_propagation(),
    }
    event.prevent_default();
    event.stop_propagation();
}

fn indent(editor: EditorState, textarea: &HtmlTextAreaElement, is_back: bool) {
    let text = textarea.value();
    let caret = textarea.selection_start().ok().flatten().unwrap_or(0);
    // Selection offsets are in UTF-16 code units.
    let before: Vec<u16> = text.encode_utf16().take(caret as usize).collect();
    let line = before.iter().rposition(|unit| *unit == u16::from(b'\n')).map_or(0, |end| end as u32 + 1);
    let rest = String::from_utf16_lossy(&text.encode_utf16().skip(line as usize).collect::<Vec<_>>());
    let (added, end) = match is_back {
        true if rest.starts_with(INDENT) => ("", line + INDENT.len() as u32),
        true => return,
        false => (INDENT, line),
    };
    if textarea.set_range_text_with_start_and_end_and_mode(added, line, end, "preserve").is_ok() {
        editor.on_typing();
    }
}
