//! Annotations for the editor's code panel: the values of subexpressions in the latest evaluation, and
//! the error message for code that does not compile.

use model::frame::Thought;
use model::wire::Misread;
use model::words::{Words, plain};

/// A value that is overlaid on the code without shifting any characters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The byte range of the expression within the function body.
    pub begin: usize,
    pub end: usize,
    pub says: String,
    pub place: Place,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// Below the expression.
    Below,
    /// At the end of the line, for the value of an `if` condition.
    Beside,
    /// At the end of the line, for the function's result.
    Answer,
}

/// The annotations for a function body, in source order. `head` is the byte offset of the body within
/// the evaluated source.
pub fn marks(body: &str, head: usize, thought: &Thought) -> Vec<Mark> {
    let inside = |part: &model::frame::Worth| {
        let (begin, end) = ((part.begin as usize).checked_sub(head)?, (part.end as usize).checked_sub(head)?);
        let says = part.value.clone();
        body.get(begin..end)?;
        Some(Mark { begin, end, says, place: Place::Below })
    };
    let parts: Vec<Mark> = thought.parts.iter().filter_map(inside).collect();
    let text = |mark: &Mark| &body[mark.begin..mark.end];
    let is_short = |mark: &&Mark| !text(mark).contains('\n');
    // A branch has the same value as its whole `if`, so take the last single-line expression that has
    // the result's value.
    let Some(answer) = parts.iter().rev().filter(|part| part.says == thought.answer()).find(is_short) else {
        return Vec::new();
    };
    let is_condition = |part: &&Mark| {
        body[..part.begin].trim_end().ends_with("if") && body[part.end..].trim_start().starts_with('{')
    };
    let within =
        |inner: &Mark, outer: &Mark| inner.begin >= outer.begin && inner.end <= outer.end && inner != outer;
    // Show the operands of a comparison, which say more than its boolean value. Literals need no
    // annotation.
    let is_number = |part: &&Mark| !["true", "false", text(part)].contains(&part.says.as_str());
    let is_worth_saying = |part: &&Mark| within(part, answer) && is_number(part) && is_free_below(body, part);
    let inner: Vec<&Mark> = parts.iter().filter(is_worth_saying).collect();
    let largest = inner.iter().filter(|part| !inner.iter().any(|other| within(part, other)));
    let mut marks: Vec<Mark> = largest.map(|part| (*part).clone()).collect();
    let conditions = parts.iter().filter(is_condition).filter(is_short);
    marks.extend(conditions.map(|part| Mark { place: Place::Beside, ..part.clone() }));
    marks.push(Mark { place: Place::Answer, ..answer.clone() });
    marks.sort_by_key(|mark| (mark.begin, mark.end));
    marks
}

/// True if the next line is short enough to leave room for a value below this expression.
fn is_free_below(body: &str, part: &Mark) -> bool {
    let column = body[..part.begin].chars().rev().take_while(|letter| *letter != '\n').count();
    let next = body[part.end..].split('\n').nth(1).unwrap_or_default();
    next.chars().count() <= column
}

/// The error message in three parts: the text before the suggested fix, the fix, and the text after it.
/// The editor shows the fix as a button that applies it.
pub fn puzzled(Misread { key, args, repair, .. }: &Misread, words: &Words) -> [String; 3] {
    const HERE: char = '\0';
    let repaired = repair.as_ref().map(|(_, text)| match text.trim() {
        "" => words.text("written.remove"),
        text => text,
    });
    let args = args.iter().map(|(name, value)| (name.clone(), plain(value)));
    let text = words.fill(key, &args.chain([("repair".to_string(), plain(HERE))]).collect());
    let (before, after) = text.split_once(HERE).unwrap_or((&text, ""));
    [before, repaired.unwrap_or_default(), after].map(str::to_string)
}
