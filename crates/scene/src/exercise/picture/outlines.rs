//! Finds the entries that an answer talks about, and the rectangles that outline them.
//!
//! ```text
//!      flawed cited
//! (A)  ┃[1]┃ │[3]│      "A and B share entry 2, but differ at index 1."
//! (B)  ┃[2]┃ │[3]│
//! ```

use solver::Flaw;
use solver::sentences::Sentences;

use super::grid::{Grid, TILE_MARGIN};
use crate::graphics::geometry::Rect;

/// The corner radius of an outline on the edge of a tile, and of one that keeps a margin.
const TIGHT_CORNER_RADIUS: f64 = 8.0;
const LOOSE_CORNER_RADIUS: f64 = 10.0;

pub(super) struct Outline {
    pub kind: OutlineKind,
    pub area: Rect,
    pub corner_radius: f64,
}

#[derive(Clone, Copy)]
pub(super) enum OutlineKind {
    /// These entries make the logs impossible.
    Flawed,
    /// The explanation refers to these entries.
    Cited,
}

/// Consecutive entries of one log, by their indexes. It is empty if `last` is less than `first`.
struct Excerpt {
    kind: OutlineKind,
    server: usize,
    first: usize,
    last: usize,
}

/// Outlines the last entry of each log, which is what voters compare.
pub(super) fn of_last_entries(grid: &Grid, text: &Sentences) -> Vec<Outline> {
    let mut outlines = Vec::new();
    for server in 0..grid.rows {
        let last_index = text.log(server).len();
        if last_index > 0 {
            let area = grid.tile(server, last_index);
            outlines.push(Outline { kind: OutlineKind::Cited, area, corner_radius: TIGHT_CORNER_RADIUS });
        }
    }
    outlines
}

pub(super) fn of_flaw(grid: &Grid, text: &Sentences, flaw: &Flaw) -> Vec<Outline> {
    let mut outlines = Vec::new();
    for Excerpt { kind, server, first, last } in excerpts(text, flaw) {
        if first <= last {
            let area = grid.tiles(server, first, last).grown(TILE_MARGIN);
            outlines.push(Outline { kind, area, corner_radius: LOOSE_CORNER_RADIUS });
        }
    }
    outlines
}

fn excerpts(text: &Sentences, flaw: &Flaw) -> Vec<Excerpt> {
    use OutlineKind::{Cited, Flawed};

    let mut excerpts = Vec::new();
    match *flaw {
        Flaw::Gap { server, index } | Flaw::NotTheLeaders { server, index } => {
            excerpts.push(one_entry(Flawed, server, index));
        }
        Flaw::FallingTerm { server, index } => {
            excerpts.push(Excerpt { kind: Flawed, server, first: index - 1, last: index });
        }
        Flaw::Mismatch { servers, shared, differing } => {
            for server in servers {
                excerpts.push(one_entry(Flawed, server, differing));
                excerpts.push(one_entry(Cited, server, shared));
            }
        }
        Flaw::TwoBeginnings { entries, .. } => {
            for (server, index) in entries {
                excerpts.push(one_entry(Flawed, server, index));
            }
        }
        // Show the log with which the candidate ran, and the entries by which each rival was ahead of it.
        Flaw::MissingVotes { holder, base, ref rivals, .. } => {
            let candidate_log = &text.log(holder)[..base];
            for &(server, last) in rivals {
                let pairs = text.log(server).iter().zip(candidate_log);
                let shared = pairs.take_while(|(rival, candidate)| rival == candidate).count();
                excerpts.push(Excerpt { kind: Flawed, server, first: shared + 1, last });
            }
            excerpts.push(Excerpt { kind: Cited, server: holder, first: 1, last: base });
        }
    }
    excerpts
}

fn one_entry(kind: OutlineKind, server: usize, index: usize) -> Excerpt {
    Excerpt { kind, server, first: index, last: index }
}
