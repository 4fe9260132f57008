//! Builds the view model of one server: its role, eyes, badges and pile of purchases. `server_paint.rs` draws it.

use model::clock::ClockRate;
use model::frame::{self, DiskSpeed, Frame, Role, Timer};
use model::ids::{Endpoint, ServerId};
use model::rules::TermRule;
use model::time::Span;

use super::layout::{Form, Layout};
use super::server_paint::LEADER_SCALE;
use super::speech::{Speech, disputed_balance};
use crate::graphics::geometry::Point;
use crate::graphics::tile::Tile;
use crate::queries::{all_accept_writes, is_isolated, is_outside_lesson, is_refused};

/// A server shows its newest purchases as a pile of at most this many.
const PILE_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct ServerShape {
    pub id: ServerId,
    pub at: Point,
    /// The scale factor, where 1 is the default size.
    pub scale: f64,
    /// How much the style sheet enlarges the body and its texts on top of that.
    pub head_scale: f64,
    pub role: Role,
    pub has_vote: bool,
    pub paused: bool,
    pub term: u64,
    /// False in a recording whose files do not show the term.
    pub is_term_known: bool,
    /// The term on a tag below the server, such as "term 2".
    pub shown_term: Option<u64>,
    /// The term as a bare number, for a server of the Raft view that is too small for words.
    pub corner_term: Option<u64>,
    pub face: Face,
    /// The colour of a lone server in a lesson does not follow its term, which the lesson has not introduced.
    pub is_lone: bool,
    pub is_selected: bool,
    /// True if the current line of an episode is not about this server.
    pub is_dimmed: bool,
    /// The side that faces the middle of the picture, as a unit vector along one axis.
    pub inward: Point,
    pub speech: Option<Speech>,
    /// True if the server is cut off from all others in both directions.
    pub is_isolated: bool,
    pub timer: Option<Timer>,
    /// The number of requests in a leader's update queue.
    pub queue: u32,
    /// The number of messages and timers that wait because the process is paused.
    pub inbox: u32,
    /// The newest purchases in the log, newest first. Empty if the picture shows the log itself.
    pub pile: Vec<Tile>,
    pub entries_total: u64,
    pub committed: u64,
    /// True if the server's disk hangs.
    pub disk_hangs: bool,
    pub clock_rate: ClockRate,
    /// The time left on a leader's lease, by its own clock, in whole tenths of a second.
    pub lease_left: Option<Span>,
    /// Whether the space below the server is free for badges. Outside lessons, messages and strips need it.
    pub has_room_below: bool,
}

/// Each constructor adds some details to the one before it.
impl ServerShape {
    /// Only the body with its letter, in the look of its role and its term.
    pub fn plain(frame: &Frame, server: &frame::Server, at: Point, scale: f64) -> ServerShape {
        let hides_crown = server.role == Role::Leader && all_accept_writes(frame);
        ServerShape {
            id: server.id,
            at,
            scale,
            role: if hides_crown { Role::Follower } else { server.role },
            has_vote: server.has_vote,
            paused: server.paused,
            term: server.term,
            is_term_known: frame.known_term(server).is_some(),
            is_lone: frame.servers.len() == 1 && !is_outside_lesson(frame),
            queue: server.queue,
            inbox: server.inbox,
            entries_total: server.last_index,
            committed: server.commit_index,

            head_scale: 1.0,
            face: Face::Plain,
            shown_term: None,
            corner_term: None,
            is_selected: false,
            is_dimmed: false,
            inward: Point::default(),
            speech: None,
            is_isolated: false,
            timer: None,
            pile: Vec::new(),
            disk_hangs: false,
            clock_rate: ClockRate::default(),
            lease_left: None,
            has_room_below: false,
        }
    }

    /// Adds the election timer, the lease, and the signs of a faulty network, disk or clock.
    pub(crate) fn with_status(frame: &Frame, server: &frame::Server, at: Point, scale: f64) -> ServerShape {
        ServerShape {
            timer: if server.role == Role::Down { None } else { server.timer.clone() },
            lease_left: server.lease_left.map(|left| Span::from_ms(left.ms().div_ceil(100) * 100)),
            is_isolated: is_isolated(frame, server.id),
            disk_hangs: server.disk_speed == DiskSpeed::Hangs,
            clock_rate: server.clock_rate,
            ..ServerShape::plain(frame, server, at, scale)
        }
    }

    /// Adds the eyes, a notable term and a disputed balance. `None` if the server is not part of the layout.
    pub(crate) fn with_eyes(frame: &Frame, server: &frame::Server, layout: &Layout) -> Option<ServerShape> {
        let at = layout.at(Endpoint::Server(server.id))?;
        let is_comparison = layout.form.is_comparison();
        let is_lesson = !is_outside_lesson(frame);
        // On a phone, a comparison's verdict has the balances, because they would overprint in its ring.
        let has_tag = is_running(server) && layout.form != Form::SmallSide;
        let balance = if has_tag { disputed_balance(frame, server, is_comparison) } else { None };

        Some(ServerShape {
            face: Face::Eyes(gaze(server, layout)),
            shown_term: if is_comparison { None } else { notable_term(frame, server) },
            speech: balance.map(Speech::Balance),
            inward: nearest_axis(at.direction_to(layout.middle)),
            is_lone: frame.servers.len() == 1 && (is_lesson || layout.lesson_picture.is_some()),
            has_room_below: is_lesson && (layout.strips.is_empty() || !layout.form.is_small()),
            ..ServerShape::with_status(frame, server, at, layout.scale_of(server.id))
        })
    }

    /// Removes the speech bubble and the number badges, for pictures without text.
    pub fn without_text(self) -> ServerShape {
        ServerShape {
            speech: None,
            shown_term: None,
            corner_term: None,
            queue: 0,
            inbox: 0,
            lease_left: None,
            ..self
        }
    }
}

/// The content of a server's body, besides its letter.
#[derive(Clone, Debug, PartialEq)]
pub enum Face {
    Eyes(Gaze),
    /// A line below the letter, such as the term.
    Caption {
        text: String,
        is_cited: bool,
    },
    /// The term as that line, in the language in which the scene is painted.
    Term,
    Plain,
}

/// How a server's eyes are drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Gaze {
    /// A unit vector, or zero to look straight ahead.
    Towards(Point),
    Asleep,
    Dead,
    /// The server's state is unknown, so it has no eyes.
    Unknown,
}

/// A server of the Story view. It has a pile of purchases, unless the picture shows its log.
pub(crate) fn server_shape(frame: &Frame, server: &frame::Server, layout: &Layout) -> Option<ServerShape> {
    let mut shape = ServerShape::with_eyes(frame, server, layout)?;
    if shape.role == Role::Leader && !shape.is_lone && layout.lesson_picture.is_none() {
        shape.head_scale = LEADER_SCALE;
    }
    if layout.lesson_picture.is_some() || !layout.strips.is_empty() {
        return Some(shape);
    }

    let purchases =
        server.log.iter().rev().filter(|entry| entry.item.is_some() && !is_refused(frame, server, entry));
    let mut pile = Vec::new();
    for entry in purchases.take(PILE_MAX) {
        let term = if shape.is_lone { 1 } else { entry.term };
        pile.push(Tile { term: Some(term), ..Tile::of(server, entry) });
    }
    Some(ServerShape { pile, ..shape })
}

fn is_running(server: &frame::Server) -> bool {
    !matches!(server.role, Role::Down | Role::Unknown)
}

/// The term of one of several leaders, where it shows which is current. A lesson and a recording also have room for
/// that of a server that is behind.
fn notable_term(frame: &Frame, server: &frame::Server) -> Option<u64> {
    if frame.rules.term == TermRule::Ignored || !is_running(server) {
        return None;
    }

    let has_room = !is_outside_lesson(frame) || frame.recorded.is_some();
    let is_behind =
        has_room && frame.servers.iter().any(|other| is_running(other) && other.term > server.term);
    let leaders = frame.servers.iter().filter(|other| other.role == Role::Leader).count();
    let is_rival = server.role == Role::Leader && leaders > 1;
    if is_behind || is_rival { frame.known_term(server) } else { None }
}

fn nearest_axis(Point { x, y }: Point) -> Point {
    if x.abs() > y.abs() { Point::new(x.signum(), 0.0) } else { Point::new(0.0, y.signum()) }
}

/// A follower looks at its leader. A leader looks down and to the left, towards the customers.
fn gaze(server: &frame::Server, layout: &Layout) -> Gaze {
    let at = |id: ServerId| layout.at(Endpoint::Server(id));
    let followed = server.leader.filter(|leader| *leader != server.id).and_then(at);
    match (server.role, at(server.id), followed) {
        (Role::Down, ..) => Gaze::Dead,
        (Role::Unknown, ..) => Gaze::Unknown,
        _ if server.paused => Gaze::Asleep,
        (Role::Leader, ..) => Gaze::Towards(Point::new(-0.8, 0.6)),
        (_, Some(here), Some(there)) => Gaze::Towards(here.direction_to(there)),
        _ => Gaze::Towards(Point::default()),
    }
}
