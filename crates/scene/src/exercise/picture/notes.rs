//! The notes on the servers: the votes that each would get, or why it would refuse a candidate.
//!
//! ```text
//!            votes                  refusals
//! heading    needs 3 votes          election of term 4
//! rows       (A)(C)(D) yes          refuses    reason
//!            (B)(E)( ) no           candidate  its log
//! footer     └sockets┘              (✓)(✓)( ) at most 2 of 3
//! ```
//!
//! Each line is a [`Piece`], which `layout.rs` places.

use model::sort::SortFew;
use solver::sentences::Sentences;
use solver::{Flaw, Term, future};

use super::Marks;
use super::piece::{Piece, label_at};
use crate::cluster::majority;
use crate::graphics::geometry::Point;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group};

/// The space before the sockets of a row, and between those and "yes" or "no".
const VOTES_INDENT: f64 = 1.0;
const VERDICT_GAP: f64 = 7.0;
/// The space between the bold word of a row and its detail.
const DETAIL_GAP: f64 = 6.0;
/// The space between the footer's sockets and its text.
const FOOTER_GAP: f64 = 8.0;

/// A socket has room for this many characters.
const SOCKET_CHARACTERS_MAX: usize = 2;

pub(super) struct Notes {
    pub heading: Piece,
    /// In the order of the servers. Some servers may have none.
    pub rows: Vec<Note>,
    pub footer: Option<Piece>,
}

pub(super) struct Note {
    pub server: usize,
    pub piece: Piece,
}

/// A row of circles, one for each vote that a majority needs.
struct Sockets {
    shape: Shape,
    right: f64,
}

impl Notes {
    pub(super) fn width(&self) -> f64 {
        let pieces = self.rows.iter().map(|note| &note.piece).chain(&self.footer);
        pieces.map(|piece| piece.width).fold(self.heading.width, f64::max)
    }
}

/// The notes that these marks call for.
pub(super) fn of(text: &Sentences, marks: Marks) -> Option<Notes> {
    match marks {
        Marks::Future { has_votes: true, .. } => votes(text),
        Marks::Flaw(flaw) => refusals(text, flaw),
        _ => None,
    }
}

/// Shows who can win the next election. `None` if a log is unknown.
pub(super) fn votes(text: &Sentences) -> Option<Notes> {
    let mut rows = Vec::new();
    for (server, voters) in future::voters(text.picture)?.into_iter().enumerate() {
        rows.push(Note { server, piece: votes_for(text, server, voters) });
    }

    let heading = text.fill("solver.picture.needs", &[("needed", &text.picture.majority())]);
    Some(Notes { heading: Piece::faint(heading), rows, footer: None })
}

fn votes_for(text: &Sentences, candidate: usize, mut voters: Vec<usize>) -> Piece {
    // A running server has at least its own vote.
    if voters.is_empty() {
        return Piece::faint(text.fill("solver.picture.down", &[]));
    }

    // The candidate's own vote comes first. Votes beyond a majority are not drawn.
    let needed = text.picture.majority();
    voters.sort_few_by_key(|voter| *voter != candidate);
    voters.truncate(needed);
    let names: Vec<String> =
        voters.iter().map(|voter| short_name(&text.picture.servers[*voter].name)).collect();
    let sockets = sockets(&names, needed, VOTES_INDENT);

    let verdict_x = sockets.right + VERDICT_GAP;
    if voters.len() == needed {
        let yes = label_at(text.fill("solver.picture.yes", &[]), verdict_x).bold();
        Piece::with_symbol(group("wins", vec![sockets.shape]), yes)
    } else {
        let no = label_at(text.fill("solver.picture.no", &[]), verdict_x).faint();
        Piece::with_symbol(group("loses", vec![sockets.shape]), no)
    }
}

/// The last word of a name if that fits into a socket, such as the 2 of "Server 2". Otherwise its first character.
fn short_name(name: &str) -> String {
    let last_word = name.rsplit(' ').next().unwrap_or(name);
    if last_word.chars().count() <= SOCKET_CHARACTERS_MAX {
        return last_word.to_string();
    }
    name.chars().take(1).collect()
}

/// Shows why a past election cannot have been won. `None` for any other flaw.
fn refusals(text: &Sentences, flaw: &Flaw) -> Option<Notes> {
    let Flaw::MissingVotes { term, holder, base, ref rivals } = *flaw else { return None };

    // The candidate ran with the first `base` entries of the holder's log.
    let candidate_last_term = text.log(holder)[..base].last().copied().unwrap_or(0);
    let mut rows = Vec::new();
    for &(server, last_index) in rivals {
        let voter_last_term = text.log(server)[last_index - 1];
        rows.push(Note { server, piece: refusal(text, voter_last_term, candidate_last_term) });
    }
    rows.push(Note { server: holder, piece: candidacy(text, base) });
    rows.sort_few_by_key(|note| note.server);

    let heading = Piece::faint(text.fill("solver.picture.election", &[("term", &term)]));
    let footer = possible_votes(text, text.picture.servers.len() - rivals.len());
    Some(Notes { heading, rows, footer: Some(footer) })
}

fn refusal(text: &Sentences, voter_last_term: Term, candidate_last_term: Term) -> Piece {
    let reason = if voter_last_term == candidate_last_term {
        "solver.picture.longer"
    } else if candidate_last_term == 0 {
        "solver.picture.not-empty"
    } else {
        "solver.picture.later"
    };

    let word = label_at(text.fill("solver.picture.refuses", &[]), 0.0).bold().class("alarm");
    with_detail(word, text.fill(reason, &[("last", &voter_last_term), ("own", &candidate_last_term)]))
}

fn candidacy(text: &Sentences, last_index: usize) -> Piece {
    let word = label_at(text.fill("solver.picture.candidate", &[]), 0.0).bold();
    with_detail(word, text.fill("solver.picture.before", &[("index", &(last_index + 1))]))
}

fn with_detail(word: Label, detail: String) -> Piece {
    let detail = label_at(detail, word.width() + DETAIL_GAP);
    Piece::of_labels(vec![word, detail])
}

fn possible_votes(text: &Sentences, count: usize) -> Piece {
    let needed = text.picture.majority();
    let sockets = sockets(&vec!["✓".to_string(); count], needed, 0.0);
    let caption = text.fill("solver.picture.at-most", &[("count", &count), ("needed", &needed)]);
    Piece::with_symbol(sockets.shape, label_at(caption, sockets.right + FOOTER_GAP).bold())
}

/// `needed` sockets that begin at `left`. The first ones are filled with the `votes`.
fn sockets(votes: &[String], needed: usize, left: f64) -> Sockets {
    // These votes are hypothetical, so none is waiting for a disk, and they have no term's colour.
    let pending_vote = None;
    let term = 0;
    let width_max = f64::MAX;
    let (centered, width) = majority::sockets(votes, pending_vote, needed, term, width_max);

    Sockets { shape: centered.at(Point::new(left + width / 2.0, 0.0)), right: left + width }
}
