//! The code input of the editor. It is a plain `<textarea>` under three overlays, which repeat its text
//! invisibly so that their annotations line up with it. They show the values of subexpressions, the
//! location of an error, and a clickable operator.

use std::ops::Range;

use leptos::prelude::*;
use leptos::web_sys::{HtmlTextAreaElement, KeyboardEvent};

use super::{Desk, Outcome};
use model::frame::Thought;
use scene::thought::{Mark, Place, marks};

const INDENT: &str = "  ";

/// A single line of up to this many characters is shown in a large font.
const LARGE: usize = 24;

#[component]
pub fn Paper(desk: Desk, thought: Memo<Option<Thought>>) -> impl IntoView {
    let area = desk.area;
    let marks = Memo::new(move |_| {
        let head = desk.task.get().head().len();
        desk.body
            .with(|body| thought.with(|thought| thought.as_ref().map(|thought| marks(body, head, thought))))
            .filter(|_| desk.misread.with(Option::is_none))
            .unwrap_or_default()
    });
    let is_large =
        Memo::new(move |_| desk.body.with(|body| !body.contains('\n') && body.chars().count() <= LARGE));
    let harms = move || desk.outcome.with(|outcome| matches!(outcome, Outcome::Harmed(..)));
    let size =
        move || desk.body.with(|body| body.lines().map(|line| line.chars().count()).max().unwrap_or(0));
    // A body without spaces is a single name, so it has no subexpression values to show.
    let is_bare = move || desk.body.with(|body| !body.contains(' '));
    view! {
        <div class="paper" class:large=is_large class:bare=is_bare class:harms=harms style=("--letters", move || size().to_string())>
            <textarea
                node_ref=area
                spellcheck="false"
                autocapitalize="off"
                autocomplete="off"
                translate="no"
                rows="1"
                aria-label=desk.store.text("write.code")
                aria-describedby="thinks"
                prop:value=desk.body
                on:input:target=move |event| desk.type_in(event.target().value())
                on:keydown=move |event| if let Some(area) = area.get_untracked() { on_key(desk, &area, &event) }
            ></textarea>
            <pre aria-hidden="true">{move || values(desk, &marks.get())}</pre>
            <pre aria-hidden="true">{move || odd(desk)}</pre>
            <pre class="over">{move || gold(desk)}</pre>
        </div>
    }
}

/// Renders the body with the given ranges replaced by views. The ranges must be sorted and must not
/// overlap.
fn text_with(desk: Desk, places: Vec<(Range<usize>, AnyView)>) -> AnyView {
    desk.body.with_untracked(|body| {
        let (mut parts, mut done) = (Vec::new(), 0);
        for (place, view) in places {
            parts.push(body[done..place.start].to_string().into_any());
            parts.push(view);
            done = place.end;
        }
        parts.push(format!("{}\n", &body[done..]).into_any());
        parts.into_any()
    })
}

/// The overlay that shows the values of subexpressions.
fn values(desk: Desk, marks: &[Mark]) -> AnyView {
    let body = desk.body.get();
    let end_of_line = |at: usize| body[at..].find('\n').map_or(body.len(), |length| at + length);
    let place = |mark: &Mark| {
        let says = mark.says.clone();
        let (begin, end) = (mark.begin, mark.end);
        match mark.place {
            Place::Below => (begin..end, {
                // A value such as a list may be wider than its expression. Flag it so that it does not
                // overflow the panel on the left.
                let is_long = says.chars().count() > end - begin + 2;
                view! { <span class="worth" class:long=is_long data-is=says>{body[begin..end].to_string()}</span> }
                        .into_any()
            }),
            Place::Beside => {
                (end_of_line(end)..end_of_line(end), view! { <i class="said" data-is=says></i> }.into_any())
            }
            Place::Answer => (
                end_of_line(end)..end_of_line(end),
                view! { <i class="said answer" data-is=says></i> }.into_any(),
            ),
        }
    };
    let mut places: Vec<(Range<usize>, AnyView)> = marks.iter().map(place).collect();
    places.sort_by_key(|(place, _)| (place.start, place.end));
    text_with(desk, places)
}

/// The overlay that marks the location of an error.
fn odd(desk: Desk) -> AnyView {
    let place = desk.misread.with(|misread| misread.as_ref().map(|misread| misread.place));
    let body = desk.body.get();
    let Some(place) = place.and_then(|place| within(desk, &body, place)) else { return ().into_any() };
    let text = body[place.clone()].to_string();
    text_with(desk, vec![(place, view! { <span class="odd">{text}</span> }.into_any())])
}

/// Converts a byte range of the whole function into a range of its body. An empty range is widened to
/// one character, except at the end of the body.
pub fn within(desk: Desk, body: &str, (begin, end): (u32, u32)) -> Option<Range<usize>> {
    let head = desk.task.get_untracked().head().len();
    let inside = |at: u32| body.floor_char_boundary((at as usize).saturating_sub(head).min(body.len()));
    let (begin, end) = (inside(begin), inside(end));
    let next = body.ceil_char_boundary((begin + 1).min(body.len()));
    (end >= begin).then(|| begin..end.max(next))
}

/// The overlay for the first task, in which a press cycles through the operators, so that it can be
/// solved without a keyboard.
fn gold(desk: Desk) -> AnyView {
    let task = desk.task.get();
    let body = desk.body.get();
    let Some((piece, at)) = task.piece(&body).filter(|_| task.name() == "is_majority") else {
        return ().into_any();
    };
    let nth = task.pieces.iter().position(|known| *known == piece).unwrap_or(0);
    let next = task.pieces[(nth + 1) % task.pieces.len()];
    let press = move |_| desk.put(task.with(next));
    let hint = move || {
        let is_harmed = desk.outcome.with(|outcome| matches!(outcome, Outcome::Harmed(..)));
        is_harmed
            .then(|| view! { <span class="mend">{format!("↑ {}", desk.store.text("write.mend"))}</span> })
    };
    let sign = view! { <span class="place"><button type="button" class="gold" on:click=press>{piece.to_string()}</button>{hint}</span> };
    text_with(desk, vec![(at..at + piece.len(), sign.into_any())])
}

/// Handles undo, redo and indentation. Tab indents, so Escape is the way to leave the text area.
fn on_key(desk: Desk, area: &HtmlTextAreaElement, event: &KeyboardEvent) {
    let command = event.ctrl_key() || event.meta_key();
    match event.key().as_str() {
        // Keys belong to the input method while it is composing, and must not trigger the stage's
        // shortcuts.
        _ if event.is_composing() => return event.stop_propagation(),
        "Enter" if command => return,
        "Escape" => drop(area.blur()),
        "Tab" if !command => indent(desk, area, event.shift_key()),
        "z" | "Z" if command && !event.shift_key() => desk.undo(),
        "z" | "Z" | "y" if command => desk.redo(),
        _ => return event.stop_propagation(),
    }
    event.prevent_default();
    event.stop_propagation();
}

fn indent(desk: Desk, area: &HtmlTextAreaElement, is_back: bool) {
    let text = area.value();
    let caret = area.selection_start().ok().flatten().unwrap_or(0);
    // Selection offsets are in UTF-16 code units.
    let before: Vec<u16> = text.encode_utf16().take(caret as usize).collect();
    let line = before.iter().rposition(|unit| *unit == u16::from(b'\n')).map_or(0, |end| end as u32 + 1);
    let rest = String::from_utf16_lossy(&text.encode_utf16().skip(line as usize).collect::<Vec<_>>());
    let (added, end) = match is_back {
        true if rest.starts_with(INDENT) => ("", line + INDENT.len() as u32),
        true => return,
        false => (INDENT, line),
    };
    if area.set_range_text_with_start_and_end_and_mode(added, line, end, "preserve").is_ok() {
        desk.type_in(area.value());
    }
}
