//! The picture of a majority in every view: one *socket* for each vote or copy that is needed, round for votes and square
//! for copies. The sockets fill with the servers that the candidate or the leader knows of. One is pale while its reply
//! is on the way.

use std::cmp::Reverse;
use std::fmt::Display;

use model::frame::{ChangeKind, Entry, Fact, Frame, Role, Server};
use model::ids::ServerId;
use model::lesson::{LessonFocus, LessonId};
use model::sort::SortFew;
use model::words::{Words, plain};

use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{FONT, Label, bold_width};
use crate::graphics::shape::{Shape, circle, group, rectangle, rounded_square, term_class};
use crate::queries::all_accept_writes;
use crate::queries::{is_commit_manual, is_refused};
use crate::text::labels::args;

/// The space between two sockets, and the height of their frame.
const SOCKET_GAP: f64 = 4.0;
pub const HEIGHT: f64 = 36.0;
const FRAMED: SocketStyle = SocketStyle { side: 25.0, has_frame: true };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    PreVotes,
    Votes,
    /// The copies of the entry at this index.
    Copies(u64),
}

impl Counted {
    /// Its part of a text key.
    const fn name(self) -> &'static str {
        match self {
            Counted::PreVotes => "pre-votes",
            Counted::Votes => "votes",
            Counted::Copies(_) => "copies",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Majority {
    /// The server that counts.
    pub server: ServerId,
    pub counted: Counted,
    /// The counting server comes first, if it is among them.
    pub members: Vec<ServerId>,
    pub needed: usize,
    /// The number of voters.
    of: u8,
    is_committed: bool,
    /// Its own vote or copy does not count until it is on disk. Until then it takes a pale socket.
    is_own_pending: bool,
    /// The other servers whose votes or, in the Story view, whose copies exist but are not counted yet. They take the
    /// free sockets, which stay pale too.
    uncounted: Vec<ServerId>,
    pub term: u64,
    /// False in the lesson that asks how many are needed, and for an entry of an older term, which
    /// no number of copies commits.
    names_need: bool,
}

impl Majority {
    fn new(frame: &Frame, server: &Server, counted: Counted, mut members: Vec<ServerId>) -> Option<Majority> {
        let quorum = frame.quorum.as_ref().filter(|_| frame.voters() > 1 && !all_accept_writes(frame))?;
        let needed: usize = match counted {
            // In lesson 8, a socket for every server would contradict lesson 7.
            Counted::Copies(_) if is_commit_manual(frame) && frame.focuses_on(LessonFocus::StageLogs) => {
                members.len()
            }
            Counted::Copies(_) => quorum.copies.into(),
            _ => quorum.votes.into(),
        };
        members.sort_few_by_key(|member| (*member != server.id, *member));
        let term = server.term;
        let is_old =
            matches!(counted, Counted::Copies(index) if server.entry(index).is_none_or(|it| it.term < term));
        let names_need =
            frame.game.as_ref().is_none_or(|game| game.lesson != LessonId::MajorityQuorum) && !is_old;
        let is_own_pending = server.has_vote && !members.contains(&server.id) && members.len() < needed;
        let (of, is_committed) =
            (frame.voters(), matches!(counted, Counted::Copies(index) if index <= server.commit_index));
        let uncounted = frame.servers.iter().filter(|voter| is_vote_uncounted(frame, voter, server));
        Some(Majority {
            server: server.id,
            counted,
            members,
            needed,
            of,
            is_committed,
            is_own_pending,
            uncounted: uncounted.map(|voter| voter.id).collect(),
            term,
            names_need,
        })
    }

    /// The votes of each candidate, and of a leader in the step in which it wins. The server of the current
    /// step comes first, and then the strongest.
    pub fn of_votes(frame: &Frame) -> Vec<Majority> {
        let count = |server: &Server| {
            let won = frame.changes(server.id).find_map(|change| match change {
                ChangeKind::Elected { voters } => Some(voters.clone()),
                _ => None,
            });
            match server.role {
                Role::PreCandidate => Majority::new(frame, server, Counted::PreVotes, server.votes.clone()),
                Role::Candidate => Majority::new(frame, server, Counted::Votes, server.votes.clone()),
                Role::Leader => Majority::new(frame, server, Counted::Votes, won?),
                _ => None,
            }
        };
        let mut counts: Vec<Majority> = frame.servers.iter().filter_map(count).collect();
        let acting = frame.step.as_ref().and_then(|step| step.line.server);
        counts.sort_few_by_key(|it| Reverse((Some(it.server) == acting, it.term, it.members.len())));
        counts
    }

    /// The copies of an entry that a leader knows of.
    pub fn of_copies(frame: &Frame, leader: &Server, index: u64) -> Option<Majority> {
        // A recording does not reveal what a leader knows.
        let commit = frame
            .quorum
            .as_ref()
            .filter(|_| frame.recorded.is_none())?
            .commit
            .as_ref()
            .filter(|commit| commit.leader == leader.id);
        // The frame has the count of the newest leader only.
        let of_deposed = || {
            let followers = leader.progress.iter().map(|progress| (progress.server, progress.matched));
            let has_vote = |id| frame.servers.iter().any(|server| server.id == id && server.has_vote);
            followers.chain([(leader.id, leader.durable_index)]).filter(|(id, _)| has_vote(*id)).collect()
        };
        let known: Vec<_> = commit.map_or_else(of_deposed, |commit| commit.match_indexes.clone());
        let members = known.into_iter().filter(|(_, upto)| *upto >= index).map(|(server, _)| server);
        Majority::new(frame, leader, Counted::Copies(index), members.collect())
    }

    /// The decision that the Story view counts: an election, or else the newest purchase until the step after
    /// its commit. The lesson on majorities keeps the count, because its endings are about it.
    pub fn of_story(frame: &Frame) -> Option<Majority> {
        let leader = frame.leader();
        let is_current = |votes: &Majority| leader.is_none_or(|leader| leader.term <= votes.term);
        Majority::of_votes(frame).into_iter().find(is_current).or_else(|| Majority::of_drawn_purchase(frame))
    }

    pub(crate) fn of_drawn_purchase(frame: &Frame) -> Option<Majority> {
        let (leader, index, copies) = Majority::of_newest_purchase(frame)?;
        let entry = leader.entry(index)?;
        let is_subject = frame.game.as_ref().is_some_and(|game| game.lesson == LessonId::MajorityQuorum);
        let has_enough = copies.members.len() >= copies.needed;
        if is_subject && has_enough {
            return Some(copies);
        }

        // A new leader counts the copies of its own no-op, which the Story view hides, as it does a refused order.
        if entry.term < leader.term || is_refused(frame, leader, entry) {
            return None;
        }
        let has_committed = frame.changes(leader.id).any(|change| *change == ChangeKind::Committed);
        if index <= leader.commit_index && !(has_enough && has_committed) {
            return None;
        }

        Some(copies.with_uncounted_copies(frame, entry))
    }

    /// Adds the followers that have the entry, although the leader has not heard so yet.
    pub(crate) fn with_uncounted_copies(self, frame: &Frame, entry: &Entry) -> Majority {
        let holders = frame.servers.iter().filter(|it| it.has_vote && it.entry(entry.index) == Some(entry));
        let followers = holders.map(|it| it.id).filter(|id| *id != self.server);
        Majority { uncounted: followers.filter(|id| !self.members.contains(id)).collect(), ..self }
    }

    /// The copies of the newest purchase, if the leader has appended it in its own term. Its caption only counts.
    pub fn of_own_purchase(frame: &Frame) -> Option<Majority> {
        let (leader, index, copies) = Majority::of_newest_purchase(frame)?;
        (leader.entry(index)?.term == leader.term).then_some(Majority { is_committed: false, ..copies })
    }

    /// The leader, the index of its newest purchase, and the copies up to a majority.
    fn of_newest_purchase(frame: &Frame) -> Option<(&Server, u64, Majority)> {
        if frame.focuses_on(LessonFocus::UpdateQueue) {
            return None;
        }
        let leader = frame.leader()?;
        let index = leader.log.iter().rfind(|entry| entry.item.is_some())?.index;
        if let Some(holders) = deciding_copies(frame, leader.id, index) {
            return Some((leader, index, Majority::new(frame, leader, Counted::Copies(index), holders)?));
        }
        let mut copies = Majority::of_copies(frame, leader, index)?;
        copies.members.truncate(copies.needed);
        Some((leader, index, copies))
    }

    /// The caption, and a shorter one for a narrow place.
    pub fn captions(&self, words: &Words) -> [String; 2] {
        let counted = self.counted.name();
        let (verb, count) = match self.members.len() {
            have if have < self.needed && self.names_need => ("needs", self.needed),
            0 if matches!(self.counted, Counted::Copies(_)) => ("awaits", 0),
            have => ("has", have),
        };
        let values = args([("server", plain(self.server)), ("count", plain(count))]);
        [format!("majority.{verb}-{counted}"), format!("majority.{counted}")]
            .map(|key| words.fill(&key, &values))
    }

    /// The caption of a count that stands beside its server, and so need not name it. It leaves out how many are
    /// needed if that would make it wider than `room`.
    pub(crate) fn caption_beside(&self, room: f64, words: &Words) -> String {
        let counted = self.counted.name();
        let key = match self.members.len() < self.needed && self.names_need {
            _ if self.is_committed => "count.committed".to_string(),
            true => format!("count.needs-{counted}"),
            false => format!("count.{counted}"),
        };
        let (count, needed) = (plain(self.members.len()), plain(self.needed));
        let values = args([("count", count), ("needed", needed), ("of", plain(self.of))]);
        let whole = Some(words.fill(&key, &values)).filter(|text| bold_width(text, FONT) <= room);
        whole.unwrap_or_else(|| words.fill(&format!("count.{counted}"), &values))
    }

    /// The sockets around the origin. They overlap if they would be wider than `room`.
    pub fn sockets(&self, room: f64) -> Shape {
        self.row(FRAMED, room).paint(&self.filled(), self.term)
    }

    pub(crate) fn sockets_width(&self, room: f64) -> f64 {
        self.row(FRAMED, room).width
    }

    /// The same without a frame and with sockets of this size. Also returns their width.
    pub(crate) fn unframed_sockets(&self, side: f64, room: f64) -> (Shape, f64) {
        let row = self.row(SocketStyle { side, has_frame: false }, room);
        (row.paint(&self.filled(), self.term), row.width)
    }

    fn row(&self, style: SocketStyle, room: f64) -> SocketRow {
        let is_square = matches!(self.counted, Counted::Copies(_));
        SocketRow { is_square, ..SocketRow::new(self.members.len().max(self.needed), style, room) }
    }

    fn filled(&self) -> Vec<Filled> {
        let mut filled = Vec::new();
        if self.is_own_pending {
            filled.push(Filled::pending(self.server));
        }
        filled.extend(self.members.iter().map(Filled::counted));
        filled.extend(self.uncounted.iter().map(Filled::pending));
        filled
    }
}

/// Whether another server has granted a vote that the candidate does not know of. It waits for the voter's disk, is
/// in flight, or was lost. A recording does not reveal what a candidate knows.
fn is_vote_uncounted(frame: &Frame, voter: &Server, candidate: &Server) -> bool {
    if candidate.role != Role::Candidate || voter.id == candidate.id || frame.recorded.is_some() {
        return false;
    }
    let has_granted = voter.term == candidate.term && voter.voted_for == Some(candidate.id);
    has_granted && !candidate.votes.contains(&voter.id)
}

/// A socket with a server in it.
struct Filled {
    name: String,
    is_counted: bool,
}

impl Filled {
    fn counted(server: impl Display) -> Filled {
        Filled { name: server.to_string(), is_counted: true }
    }

    fn pending(server: impl Display) -> Filled {
        Filled { name: server.to_string(), is_counted: false }
    }
}

#[derive(Clone, Copy)]
struct SocketStyle {
    /// The width of one socket.
    side: f64,
    has_frame: bool,
}

/// The spacing of the sockets in their frame.
struct SocketRow {
    style: SocketStyle,
    is_square: bool,
    /// One less than the number of sockets.
    gaps: f64,
    step: f64,
    width: f64,
}

impl SocketRow {
    fn new(count: usize, style: SocketStyle, room: f64) -> SocketRow {
        let gaps = count.saturating_sub(1) as f64;
        let width_of_one = if style.has_frame { HEIGHT } else { style.side };
        let step = (style.side + SOCKET_GAP).min((room - width_of_one) / gaps);
        SocketRow { style, is_square: false, gaps, step, width: step * gaps + width_of_one }
    }

    fn paint(&self, filled: &[Filled], term: u64) -> Shape {
        let mut shapes = Vec::new();
        if self.style.has_frame {
            let frame = Rect::around(Point::default(), self.width, HEIGHT);
            shapes.push(rectangle("frame", frame, if self.is_square { HEIGHT / 4.0 } else { HEIGHT / 2.0 }));
        }
        for nth in 0..=self.gaps as usize {
            let parts = match filled.get(nth) {
                Some(Filled { name, is_counted }) => vec![
                    self.socket(if *is_counted { "socket full" } else { "socket pending" }),
                    Label::new(name, 0.0, 0.0).bold().shape(),
                ],
                None => vec![self.socket("socket")],
            };
            shapes.push(group("", parts).at(Point::new(self.step * (nth as f64 - self.gaps / 2.0), 0.0)));
        }
        group(&format!("majority {}", term_class(term)), shapes)
    }

    fn socket(&self, class: &str) -> Shape {
        let half = self.style.side / 2.0;
        if self.is_square {
            rounded_square(class, Point::default(), half, half / 3.0)
        } else {
            circle(class, half)
        }
    }
}

/// The copies with which a line of the episode says that this entry was committed. The count rests there, so that it
/// agrees with the line.
fn deciding_copies(frame: &Frame, server: ServerId, entry: u64) -> Option<Vec<ServerId>> {
    frame.episode.as_ref()?.lines.iter().rev().find_map(|line| match &line.fact {
        Fact::Commits { leader, index, holders, .. } if (*leader, *index) == (server, entry) => {
            Some(holders.clone())
        }
        _ => None,
    })
}

/// See [`Majority::sockets`]. A `pending` server takes the first socket, which stays pale.
pub(crate) fn sockets<T: Display>(
    members: &[T],
    pending: Option<&T>,
    needed: usize,
    term: u64,
    room: f64,
) -> (Shape, f64) {
    let filled: Vec<Filled> =
        pending.map(Filled::pending).into_iter().chain(members.iter().map(Filled::counted)).collect();
    let row = SocketRow::new(members.len().max(needed), FRAMED, room);
    (row.paint(&filled, term), row.width)
}
