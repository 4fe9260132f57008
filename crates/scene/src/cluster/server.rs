//! Builds the view model of one server: its role, eyes, badges and pile of purchases. `paint.rs` draws it.

use model::clock::ClockRate;
use model::frame::{self, Answer, DiskSpeed, Frame, Role, Timer};
use model::ids::{Endpoint, ServerId};
use model::rules::TermRule;
use model::time::Span;

use super::layout::Layout;
use super::queries::{all_accept_writes, is_free_play, is_isolated};
use super::speech::{Speech, disputed_balance};
use crate::graphics::geometry::Point;
use crate::graphics::tile::Tile;

/// A server shows its newest purchases as a pile of at most this many.
const PILE_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct ServerShape {
    pub id: ServerId,
    pub at: Point,
    /// The scale factor, where 1 is the default size.
    pub scale: f64,
    pub role: Role,
    pub has_vote: bool,
    pub paused: bool,
    pub term: u64,
    /// `None` unless the server is behind the newest term, or one of several leaders.
    pub shown_term: Option<u64>,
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

impl ServerShape {
    /// Removes the speech bubble and the number badges, for pictures without text.
    pub fn without_text(self) -> ServerShape {
        ServerShape { speech: None, shown_term: None, queue: 0, inbox: 0, lease_left: None, ..self }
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

pub fn server_shape(frame: &Frame, server: &frame::Server, layout: &Layout) -> Option<ServerShape> {
    let is_running = |server: &frame::Server| !matches!(server.role, Role::Down | Role::Unknown);
    let running = frame.servers.iter().filter(|server| is_running(server));
    let newest = running.map(|server| server.term).max();
    let is_behind = is_running(server) && newest != Some(server.term);
    let leaders = frame.servers.iter().filter(|server| server.role == Role::Leader).count();
    // With several leaders, the term shows which one is current. It is hidden under the wrong rule
    // that ignores terms.
    let is_rival = server.role == Role::Leader && leaders > 1;
    let counts = frame.rules.term != TermRule::Ignored;
    let sold = server.log.iter().rev().filter(|entry| !is_refused(frame, server, entry));
    let purchases = sold.filter(|entry| entry.item.is_some()).map(|entry| Tile::of(server, entry));
    let is_lone = frame.servers.len() == 1 && (layout.lesson_picture.is_some() || !is_free_play(frame));
    let purchases = purchases.map(|tile| if is_lone { Tile { term: Some(1), ..tile } } else { tile });
    let at = layout.at(Endpoint::Server(server.id))?;
    let scale = layout.scale_of(server.id);
    let shows_log = layout.lesson_picture.is_some() || !layout.strips.is_empty();
    Some(ServerShape {
        id: server.id,
        at,
        scale,
        role: if all_accept_writes(frame) && server.role == Role::Leader {
            Role::Follower
        } else {
            server.role
        },
        has_vote: server.has_vote,
        paused: server.paused,
        term: server.term,
        shown_term: ((is_behind || is_rival) && counts && !layout.form.is_comparison())
            .then_some(server.term),
        face: Face::Eyes(gaze(server, layout)),
        is_lone,
        is_selected: false,
        is_dimmed: false,
        inward: match at.direction_to(layout.middle) {
            Point { x, y } if x.abs() > y.abs() => Point::new(x.signum(), 0.0),
            Point { y, .. } => Point::new(0.0, y.signum()),
        },
        speech: if is_running(server) {
            disputed_balance(frame, server, layout.form.is_comparison()).map(Speech::Balance)
        } else {
            None
        },
        is_isolated: is_isolated(frame, server.id),
        timer: server.timer.clone().filter(|_| server.role != Role::Down),
        queue: server.queue,
        inbox: server.inbox,
        pile: purchases.take(if shows_log { 0 } else { PILE_MAX }).collect(),
        entries_total: server.last_index,
        committed: server.commit_index,
        disk_hangs: server.disk_speed == DiskSpeed::Hangs,
        clock_rate: server.clock_rate,
        has_room_below: !is_free_play(frame) && (layout.strips.is_empty() || !layout.form.is_small()),
        lease_left: server.lease_left.map(|left| Span::from_ms(left.ms().div_ceil(100) * 100)),
    })
}

/// True if the server's reply cache shows that this entry's request was refused. If the server has not
/// applied the entry yet, the caches of all servers are checked.
pub fn is_refused(frame: &Frame, server: &frame::Server, entry: &frame::Entry) -> bool {
    frame.answers.iter().any(|saved| {
        let counts = saved.server == server.id || server.applied < entry.index;
        let is_same_client = counts && Some(saved.client) == entry.client;
        is_same_client && Some(saved.number) == entry.number && saved.answer != Answer::Done
    })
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
