//! Chooses the rows of the code pane. A row is one line, or a gap of missing lines.

use std::ops::Range;

use model::frame::{Code, CodeLine, LineKind};

/// The rows that a phone has room for. The values take one of them.
pub(super) const EXCERPT_ROWS: usize = 4;

/// The lines of each row.
pub(super) fn of(code: &Code) -> Vec<Range<usize>> {
    let is_missing = |line: &CodeLine| line.kind == LineKind::Missing;
    let mut start = 0;
    let row = |lines: &[CodeLine]| {
        start += lines.len();
        start - lines.len()..start
    };
    code.lines.chunk_by(|one, next| is_missing(one) && is_missing(next)).map(row).collect()
}

/// The lit lines, or else the first that belong to the pattern, with as many neighbours as fit.
pub(super) fn excerpt(code: &Code) -> Vec<Range<usize>> {
    let rows = of(code);
    let row_of = |line| rows.iter().position(|row| row.contains(&line)).unwrap_or(0);
    let (mut shown, room) = match &code.ran {
        Some(ran) => {
            let lit = row_of(ran.lines.start)..row_of(ran.lines.end - 1) + 1;
            (lit, EXCERPT_ROWS - usize::from(ran.has_values()))
        }
        None => {
            let first = row_of(code.lines.iter().position(|line| line.kind != LineKind::Plain).unwrap_or(0));
            (first..first + 1, EXCERPT_ROWS)
        }
    };
    if shown.len() < room {
        shown.start = shown.start.saturating_sub(1);
    }
    shown.end = (shown.start + room).min(rows.len());
    rows[shown.end.saturating_sub(room)..shown.end].to_vec()
}
