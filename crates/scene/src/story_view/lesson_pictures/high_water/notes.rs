//! The few words in the empty places of lesson 8's rows. They are derived from the frame, so that they are also true
//! off the main path.

use model::frame::Frame;
use model::words::Words;

use super::{Row, Viewpoint};
use crate::story_view::lesson_pictures::parts::{counted, text};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Note {
    pub kind: Kind,
    /// The row that it is about, if it is not about a column.
    pub subject: Option<usize>,
    /// Its place, which is empty.
    pub row: usize,
    pub number: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Majority {
        copies: usize,
    },
    TooFew {
        copies: usize,
    },
    /// The leader has something else where another server has the sword.
    NoSword,
}

impl Kind {
    /// It has a line break where its place needs one.
    pub(super) fn text(self, words: &Words) -> String {
        match self {
            Kind::Majority { copies } => counted("majority", copies as u32, words),
            Kind::TooFew { copies } => counted("too-few", copies as u32, words),
            Kind::NoSword => text("no-sword", words).to_string(),
        }
    }
}

pub(super) fn of(rows: &[Row], viewpoint: Option<Viewpoint>, frame: &Frame) -> Vec<Note> {
    match viewpoint {
        Some(Viewpoint::Follower(_)) => Vec::new(),
        Some(Viewpoint::Leader { majority, .. }) => of_count(rows, majority),
        None => Vec::from_iter(missing_sword(rows, frame)),
    }
}

/// The note in the place right below this entry, if that is empty.
fn below(rows: &[Row], row: usize, number: usize, kind: Kind) -> Option<Note> {
    rows.get(row + 1).filter(|next| next.end() < number)?;
    Some(Note { kind, subject: Some(row), row: row + 1, number })
}

/// The copies of the last entry that a majority has, and of the next one.
fn of_count(rows: &[Row], majority: usize) -> Vec<Note> {
    let mut notes = Vec::new();
    for number in [majority, majority + 1] {
        let copies = rows.iter().filter(|row| row.end() >= number).count();
        let kind = if number == majority { Kind::Majority { copies } } else { Kind::TooFew { copies } };
        if let Some(last) = rows.iter().rposition(|row| row.end() >= number) {
            notes.extend(below(rows, last, number, kind).map(|note| Note { subject: None, ..note }));
        }
    }
    notes
}

fn missing_sword(rows: &[Row], frame: &Frame) -> Option<Note> {
    let leader = usize::from(frame.leader()?.id.index());
    if rows[leader].sword().is_some() {
        return None;
    }
    let number = rows.iter().find_map(Row::sword)?.number;
    below(rows, leader, number, Kind::NoSword)
}
