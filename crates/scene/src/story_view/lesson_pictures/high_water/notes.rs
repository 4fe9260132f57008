//! The few words in the empty places of lesson 8's rows. They are derived from the frame, so that they are also true
//! off the main path.

use model::frame::Frame;
use model::words::Words;

use super::{MarkLine, News, Row, Viewpoint};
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
    /// The follower's log ends before the mark.
    HasOnly {
        number: usize,
    },
    /// The follower has the sword, and may not apply it yet.
    HeldBack,
    /// The leader has something else where another server has the sword.
    NoSword,
}

impl Kind {
    /// It has a line break where its place needs one.
    pub(super) fn text(self, words: &Words) -> String {
        match self {
            Kind::Majority { copies } => counted("majority", copies as u32, words),
            Kind::TooFew { copies } => counted("too-few", copies as u32, words),
            Kind::HasOnly { number } => counted("has-only", number as u32, words),
            Kind::HeldBack => text("held-back", words).to_string(),
            Kind::NoSword => text("no-sword", words).to_string(),
        }
    }
}

pub(super) fn of(
    rows: &[Row],
    viewpoint: Option<Viewpoint>,
    mark: Option<MarkLine>,
    frame: &Frame,
) -> Vec<Note> {
    match viewpoint {
        Some(Viewpoint::Follower(_)) => Vec::new(),
        Some(Viewpoint::Leader { majority, .. }) => of_count(rows, majority),
        None => {
            let of_mark = mark.map(|mark| of_followers(rows, mark)).unwrap_or_default();
            let mut notes = Vec::from_iter(missing_sword(rows, frame));
            for note in of_mark {
                // A note may reach into the next column, so a row has room for one.
                if notes.iter().all(|other| other.row != note.row) {
                    notes.push(note);
                }
            }
            notes
        }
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

/// Why a follower that has heard the mark has applied less than it has, or less than the mark.
fn of_followers(rows: &[Row], mark: MarkLine) -> Vec<Note> {
    if mark.news != News::Heard {
        return Vec::new();
    }
    let mut notes = Vec::new();
    for (nth, row) in rows.iter().enumerate() {
        if nth == mark.leader_row || row.absence.is_some() {
            continue;
        }
        if row.end() < mark.number {
            let kind = Kind::HasOnly { number: row.end() };
            notes.push(Note { kind, subject: Some(nth), row: nth, number: row.end() + 1 });
        } else if let Some(sword) = row.sword().filter(|sword| sword.number > mark.number) {
            notes.extend(below(rows, nth, sword.number, Kind::HeldBack));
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
