//! The facts that the parts of the picture share while they draw one frame: who acts, which values are cited, and
//! where the entries stand.
//!
//! The *rule line* above the picture gives the reasons for a step. A reason *cites* values, such as a server's term.
//! Each of them is a [`Pin`], and the picture outlines it or writes it out.

use model::frame::{ChangeKind, Episode, Fact, Frame, Pin, Progress, ProgressMarks, Role, Server, SlidePlan};
use model::ids::{ClientId, ServerId};
use model::words::{Words, plain};

use super::columns::Columns;
use super::layout::RaftLayout;
use super::slide;
use super::slide::choice::Marks;
use crate::cluster::partition;
use crate::graphics::geometry::{Point, Rect};
use crate::selection::Selection;
use crate::text::explanation;

/// The state of the page that affects the picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// The rule line gives the step's reasons, so the picture marks the values that they cite.
    pub is_explained: bool,
    /// The sandbox's Story view has faces and purchases instead of terms, indexes and marks.
    pub is_story_view: bool,
    /// The words give the result of an episode, so a cache hit that has decided it stays marked.
    pub shows_result: bool,
    /// A slide is on its way to the next press, or the presenter has left its run. Only then are messages seen in flight.
    pub is_moving: bool,
    /// Whether the links have scissors.
    pub can_act: bool,
    pub selected: Option<Selection>,
    pub reduced_motion: bool,
}

/// A place in a server's log, which need not hold an entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct LogPosition {
    pub server: ServerId,
    pub index: u64,
}

/// The request that a server has just found in its reply cache.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct CacheHit {
    pub client: ClientId,
    pub number: u64,
}

pub(super) struct Canvas<'a> {
    pub frame: &'a Frame,
    pub layout: &'a RaftLayout,
    pub focus: Focus,
    pub words: &'a Words,
    /// The server of the current step.
    pub acting: Option<&'a Server>,
    /// The leader to whose values the rule line refers: the one that acts, even if it is deposed, or else the newest.
    pub deciding_leader: Option<&'a Server>,
    /// The cited values, and the places in the logs that they point to.
    pub pins: Vec<Pin>,
    pub cited_positions: Vec<LogPosition>,
    pub marks: Marks,
    pub progress_marks: ProgressMarks,
    /// The servers that a partition has cut off.
    pub cut_off: Vec<ServerId>,
    pub columns: Columns,
    /// The slide's plan, with room for this frame, which may come from the presenter's own actions.
    pub plan: SlidePlan,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(
        frame: &'a Frame,
        layout: &'a RaftLayout,
        focus: Focus,
        words: &'a Words,
    ) -> Canvas<'a> {
        let acting = acting_server(frame);
        let deciding_leader = acting.filter(|server| server.role == Role::Leader).or_else(|| frame.leader());

        let is_slide = layout.playback.is_slide();
        let plan = if is_slide { frame.slide_plan.with_logs_of(frame) } else { SlidePlan::default() };

        let mut pins = if focus.is_explained { explanation::pins(frame).collect() } else { Vec::new() };
        let cited_positions = if is_slide && focus.is_explained {
            slide::citations::outlined(frame, deciding_leader)
        } else {
            pins.iter().filter_map(|pin| position_of(*pin, deciding_leader)).collect()
        };
        if is_slide {
            pins.retain(|pin| slide::citations::is_drawn(*pin, layout.panels));
        }
        let progress_marks = progress_marks(layout, focus, &pins);

        let columns = if focus.is_story_view {
            Columns::of_orders(frame, layout)
        } else if layout.panels.logs {
            let cited = cited_indexes(frame, &pins, &cited_positions);
            let planned = if is_slide { Columns::of_plan(frame, layout, plan) } else { None };
            planned.unwrap_or_else(|| Columns::of_entries(frame, layout, &cited, progress_marks))
        } else {
            Columns::default()
        };

        Canvas {
            frame,
            layout,
            focus,
            words,
            acting,
            deciding_leader,
            pins,
            cited_positions,
            marks: Marks::choose(layout, focus),
            progress_marks,
            cut_off: partition::cut_off(frame),
            columns,
            plan,
        }
    }

    /// The text `raft.<name>`.
    pub(super) fn text(&self, name: &str) -> String {
        self.words.text(&format!("raft.{name}")).to_string()
    }

    /// The text `raft.<name>`, with its placeholder `{value}` filled in.
    pub(super) fn fill(&self, name: &str, value: impl ToString) -> String {
        self.words.fill(&format!("raft.{name}"), &[("value".to_string(), plain(value))].into())
    }

    pub(super) fn is_cited(&self, pin: Pin) -> bool {
        self.pins.contains(&pin)
    }

    /// A slide marks only the nextIndex that its step cites.
    pub(super) fn cited_next_index(&self, follower: ServerId) -> Option<&'a Progress> {
        if !self.is_cited(Pin::NextIndex { follower }) {
            return None;
        }
        self.marked_progress(follower).filter(|progress| self.columns.has_own(progress.next))
    }

    pub(super) fn shows_commit_index(&self, id: ServerId) -> bool {
        cites_commit_index(&self.pins, id)
    }

    pub(super) fn selected_server(&self) -> Option<ServerId> {
        self.focus.selected?.server()
    }

    /// The leader whose matchIndex and nextIndex the rows show. Selecting a leader shows its own.
    pub(super) fn marked_leader(&self) -> Option<&'a Server> {
        if let Some(id) = self.selected_server()
            && let Some(selected) = self.frame.server(id)
            && selected.role == Role::Leader
        {
            return Some(selected);
        }
        if self.layout.playback.is_live() { self.frame.leader() } else { self.deciding_leader }
    }

    /// That leader's matchIndex and nextIndex for a follower.
    pub(super) fn marked_progress(&self, follower: ServerId) -> Option<&'a Progress> {
        progress_of(self.marked_leader()?, follower)
    }

    pub(super) fn cache_hit(&self, server: ServerId) -> Option<CacheHit> {
        if !self.marks.step {
            return None;
        }
        self.frame.changes(server).find_map(|change| match *change {
            ChangeKind::CacheHit { client, number } => Some(CacheHit { client, number }),
            _ => None,
        })
    }

    /// The episode, while the words give its result.
    pub(super) fn result(&self) -> Option<&'a Episode> {
        if self.focus.shows_result { self.frame.episode.as_ref() } else { None }
    }

    /// The cache hit of this server that has decided the result.
    pub(super) fn lasting_cache_hit(&self, id: ServerId) -> Option<CacheHit> {
        match self.result()?.lasting_cache_hit()?.fact {
            Fact::FindsInCache { server, client, number } if server == id => {
                Some(CacheHit { client, number })
            }
            _ => None,
        }
    }

    /// `None` for a server that has left the cluster. Its last messages may still be in flight.
    pub(super) fn row_of(&self, id: ServerId) -> Option<usize> {
        self.frame.servers.iter().position(|server| server.id == id)
    }

    /// The middle of the tiles in a server's row.
    pub(super) fn row_y(&self, id: ServerId) -> f64 {
        self.layout.table.row_y(self.row_of(id).unwrap_or(0))
    }

    /// The strip that the tiles of a server's log can fill.
    pub(super) fn log_area(&self, id: ServerId) -> Rect {
        let table = &self.layout.table;
        Rect { top: self.row_y(id) - table.tile_height / 2.0, height: table.tile_height, ..table.logs }
    }

    /// The place of an entry, whether or not the server has it.
    pub(super) fn cell(&self, id: ServerId, index: u64) -> Rect {
        let center = Point::new(self.columns.x(index), self.row_y(id));
        Rect::around(center, self.columns.tile_width(), self.layout.table.tile_height)
    }
}

fn acting_server(frame: &Frame) -> Option<&Server> {
    let step = frame.step.as_ref()?;
    let id = match &step.explanation {
        Some(explanation) => explanation.server,
        None => step.line.server?,
    };
    frame.server(id)
}

pub(super) fn progress_of(leader: &Server, follower: ServerId) -> Option<&Progress> {
    leader.progress.iter().find(|progress| progress.server == follower)
}

fn progress_marks(layout: &RaftLayout, focus: Focus, pins: &[Pin]) -> ProgressMarks {
    // No mark is drawn without its key, which stands in the footer.
    if focus.is_story_view || !layout.panels.logs || layout.footer.is_none() {
        return ProgressMarks::default();
    }
    // A phone's only row of legend explains the tiles, unless a step cites a mark.
    if layout.playback.is_live() && !layout.has_phone_footer() {
        return ProgressMarks::BOTH;
    }
    pins.iter().fold(ProgressMarks::default(), ProgressMarks::with)
}

/// The place in a log that a cited value points to. Index 0 has none.
fn position_of(pin: Pin, leader: Option<&Server>) -> Option<LogPosition> {
    let position = match pin {
        Pin::Entry { server, index } => LogPosition { server, index },
        Pin::MatchIndex { follower } => {
            LogPosition { server: follower, index: progress_of(leader?, follower)?.matched }
        }
        Pin::NextIndex { follower } => {
            LogPosition { server: follower, index: progress_of(leader?, follower)?.next }
        }
        _ => return None,
    };
    if position.index > 0 { Some(position) } else { None }
}

fn cited_indexes(frame: &Frame, pins: &[Pin], positions: &[LogPosition]) -> Vec<u64> {
    let mut indexes: Vec<u64> = positions.iter().map(|position| position.index).collect();
    for server in &frame.servers {
        if cites_commit_index(pins, server.id) {
            indexes.push(server.commit_index);
        }
    }
    indexes
}

fn cites_commit_index(pins: &[Pin], id: ServerId) -> bool {
    pins.contains(&Pin::CommitIndex(id)) || pins.contains(&Pin::LastApplied(id))
}
