//! Annotations for the editor's code panel: the values of subexpressions in the latest evaluation, and
//! the error message for code that does not compile.

use model::frame::Evaluation;
use model::wire::CodeError;
use model::words::{Words, plain};

/// A value that is overlaid on the code without shifting any characters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Annotation {
    /// The byte range of the expression within the function body.
    pub begin: usize,
    pub end: usize,
    pub value: String,
    pub placement: Placement,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// Below the expression.
    Below,
    /// At the end of the line, for the value of an `if` condition.
    Beside,
    /// At the end of the line, for the function's result.
    Answer,
}

/// The annotations for a function body, in source order. `head` is the byte offset of the body within
/// the evaluated source. A line of more than `columns` characters wraps.
pub fn annotations(body: &str, head: usize, columns: usize, evaluation: &Evaluation) -> Vec<Annotation> {
    let inside = |part: &model::frame::ExprValue| {
        let (begin, end) = ((part.begin as usize).checked_sub(head)?, (part.end as usize).checked_sub(head)?);
        let value = part.value.clone();
        body.get(begin..end)?;
        Some(Annotation { begin, end, value, placement: Placement::Below })
    };
    let parts: Vec<Annotation> = evaluation.expressions.iter().filter_map(inside).collect();
    let text = |annotation: &Annotation| &body[annotation.begin..annotation.end];
    let is_short = |annotation: &&Annotation| !text(annotation).contains('\n');
    // A branch has the same value as its whole `if`, so take the last single-line expression that has
    // the result's value.
    let Some(answer) =
        parts.iter().rev().filter(|part| part.value == evaluation.return_value()).find(is_short)
    else {
        return Vec::new();
    };
    let is_condition = |part: &&Annotation| {
        body[..part.begin].trim_end().ends_with("if") && body[part.end..].trim_start().starts_with('{')
    };
    let within = |inner: &Annotation, outer: &Annotation| {
        inner.begin >= outer.begin && inner.end <= outer.end && inner != outer
    };
    // Show the operands of a comparison, which say more than its boolean value. Literals need no
    // annotation.
    let is_number = |part: &&Annotation| !["true", "false", text(part)].contains(&part.value.as_str());
    let is_informative =
        |part: &&Annotation| within(part, answer) && is_number(part) && is_free_below(body, part, columns);
    let inner: Vec<&Annotation> = parts.iter().filter(is_informative).collect();
    let largest = inner.iter().filter(|part| !inner.iter().any(|other| within(part, other)));
    let mut annotations: Vec<Annotation> = largest.map(|part| (*part).clone()).collect();
    let conditions = parts.iter().filter(is_condition).filter(is_short);
    annotations.extend(conditions.map(|part| Annotation { placement: Placement::Beside, ..part.clone() }));
    annotations.push(Annotation { placement: Placement::Answer, ..answer.clone() });
    annotations.sort_by_key(|annotation| (annotation.begin, annotation.end));
    annotations
}

/// True if there is room for a value below this expression: its line does not wrap, and the next one is
/// short.
fn is_free_below(body: &str, part: &Annotation, columns: usize) -> bool {
    let column = body[..part.begin].chars().rev().take_while(|character| *character != '\n').count();
    let next = body[part.end..].split('\n').nth(1).unwrap_or_default();
    let rest = body[part.begin..].chars().take_while(|character| *character != '\n').count();
    column + rest <= columns && next.chars().count() <= column
}

/// The error message in three parts: the text before the suggested fix, the fix, and the text after it.
/// The editor shows the fix as a button that applies it.
pub fn error_message(CodeError { key, args, fix: repair, .. }: &CodeError, words: &Words) -> [String; 3] {
    const HERE: char = '\0';
    let fix_text = repair.as_ref().map(|(_, text)| match text.trim() {
        "" => words.text("written.remove"),
        text => text,
    });
    let args = args.iter().map(|(name, value)| (name.clone(), plain(value)));
    let text = words.fill(key, &args.chain([("repair".to_string(), plain(HERE))]).collect());
    let (before, after) = text.split_once(HERE).unwrap_or((&text, ""));
    [before, fix_text.unwrap_or_default(), after].map(str::to_string)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_value_stands_below_a_line_that_wraps() {
        let body = "me.last_term >= 1 && me.last_index >= 2";
        let part = Annotation { begin: 0, end: 12, value: "3".to_string(), placement: Placement::Below };
        assert_eq!([39, 38].map(|columns| is_free_below(body, &part, columns)), [true, false]);
    }
}
