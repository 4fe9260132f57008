//! The facts that the parts of the Raft view share while they draw one frame: the columns, the cited values,
//! and the positions of the rows.

use model::frame::{ChangeKind, Frame, Pin, ProgressMarks, Role, Server};
use model::ids::{ClientId, ServerId};
use model::words::{Words, plain};

use super::columns::Columns;
use super::layout::RaftLayout;
use crate::cluster::leader;
use crate::graphics::geometry::{Point, Rect};
use crate::selection::InspectTarget;
use crate::text::explanation;

/// The state of the page that affects the picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// The rule line gives the step's reasons, so the picture marks the values that they cite.
    pub is_explained: bool,
    /// The sandbox's Story view has faces and purchases instead of terms, indexes and marks.
    pub is_story: bool,
    /// Whether the links have scissors.
    pub can_act: bool,
    pub selected: Option<InspectTarget>,
    pub reduced_motion: bool,
}

pub struct Canvas<'a> {
    pub frame: &'a Frame,
    pub layout: &'a RaftLayout,
    pub focus: Focus,
    pub words: &'a Words,
    pub columns: Columns,
    pub pins: Vec<Pin>,
    pub marks: ProgressMarks,
}

impl<'a> Canvas<'a> {
    pub fn new(frame: &'a Frame, layout: &'a RaftLayout, focus: Focus, words: &'a Words) -> Canvas<'a> {
        let pins: Vec<Pin> = explanation::pins(frame).filter(|_| focus.is_explained).collect();
        let marks = match layout.is_free_play {
            _ if focus.is_story || !layout.panels.logs => ProgressMarks::default(),
            true => ProgressMarks::BOTH,
            false => pins.iter().fold(frame.cited_progress, ProgressMarks::with),
        };
        let mut canvas = Canvas { frame, layout, focus, words, columns: Columns::default(), pins, marks };
        if focus.is_story {
            canvas.columns = Columns::of_orders(frame, layout);
        } else if layout.panels.logs {
            let commits = frame
                .servers
                .iter()
                .filter(|server| canvas.shows_commit_index(server.id))
                .map(|server| server.commit_index);
            let cited: Vec<u64> = canvas.cited_cells().map(|(_, index)| index).chain(commits).collect();
            canvas.columns = Columns::new(frame, layout, &cited, marks);
        }
        canvas
    }

    /// The text `raft.<name>`.
    pub fn text(&self, name: &str) -> String {
        self.words.text(&format!("raft.{name}")).to_string()
    }

    /// The text `raft.<name>`, with its placeholder `{value}` filled in.
    pub fn fill(&self, name: &str, value: impl ToString) -> String {
        self.words.fill(&format!("raft.{name}"), &[("value".to_string(), plain(value))].into())
    }

    pub fn is_cited(&self, pin: Pin) -> bool {
        self.pins.contains(&pin)
    }

    pub fn shows_commit_index(&self, id: ServerId) -> bool {
        self.is_cited(Pin::CommitIndex(id)) || self.is_cited(Pin::LastApplied(id))
    }

    pub fn selected_server(&self) -> Option<ServerId> {
        self.focus.selected?.server()
    }

    /// The leader to whom the marks belong: the selected one, or else the newest.
    pub fn marked_leader(&self) -> Option<&'a Server> {
        let is_selected =
            |server: &&Server| Some(server.id) == self.selected_server() && server.role == Role::Leader;
        let otherwise = if self.layout.is_free_play { leader(self.frame) } else { self.deciding_leader() };
        self.frame.servers.iter().find(is_selected).or(otherwise)
    }

    /// False for a server that has left the cluster. Its last messages may still be in flight.
    pub fn has_row(&self, id: ServerId) -> bool {
        self.frame.servers.iter().any(|server| server.id == id)
    }

    /// The places in the logs that the reasons refer to, each as a server and an index.
    pub fn cited_cells(&self) -> impl Iterator<Item = (ServerId, u64)> {
        let progress = |follower| self.deciding_leader()?.progress.iter().find(|it| it.server == follower);
        let cells = self.pins.iter().filter_map(move |pin| match *pin {
            Pin::Entry { server, index } => Some((server, index)),
            Pin::MatchIndex { follower } => Some((follower, progress(follower)?.matched)),
            Pin::NextIndex { follower } => Some((follower, progress(follower)?.next)),
            _ => None,
        });
        cells.filter(|(_, index)| *index > 0)
    }

    /// The request that a server has just found in its reply cache.
    pub fn cache_hit(&self, server: ServerId) -> Option<(ClientId, u64)> {
        self.frame.changes(server).find_map(|change| match change {
            ChangeKind::CacheHit { client, number } => Some((*client, *number)),
            _ => None,
        })
    }

    /// The server of the current step.
    pub fn acting(&self) -> Option<&'a Server> {
        let step = self.frame.step.as_ref()?;
        let id = step.explanation.as_ref().map(|explanation| explanation.server).or(step.line.server)?;
        self.frame.servers.iter().find(|server| server.id == id)
    }

    /// The leader whose knowledge is shown. A deposed leader that decides takes precedence, because the rule
    /// line refers to its values.
    pub fn deciding_leader(&self) -> Option<&'a Server> {
        self.acting().filter(|server| server.role == Role::Leader).or_else(|| leader(self.frame))
    }

    /// The height of the centre of a server's row.
    pub fn row_y(&self, id: ServerId) -> f64 {
        let RaftLayout { rows, pitch, tile_height, .. } = *self.layout;
        let nth = self.frame.servers.iter().position(|server| server.id == id).unwrap_or(0);
        rows.top + pitch * nth as f64 + 2.0 + tile_height / 2.0
    }

    /// The place of an entry, whether or not the server has it.
    pub fn cell(&self, id: ServerId, index: u64) -> Rect {
        let at = Point::new(self.columns.x(index), self.row_y(id));
        Rect::around(at, self.columns.tile_width(), self.layout.tile_height)
    }
}
