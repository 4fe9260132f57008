//! Figure 4 of the Raft paper: a box for each role, and an arrow for each transition. Every server stands in the box of
//! its role, and the arrows that the current step has taken are lit.

mod places;

use model::frame::{ChangeKind, Frame, Role, Server, Transition};
use model::ids::ServerId;
use model::words::{Words, plain};

use crate::cluster::partition;
use crate::cluster::{Face, ServerShape};
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, LINE, Label, wrap};
use crate::graphics::shape::{Shape, group, path_shape, rectangle};
use crate::text::description::{Detail, describe_servers};
use crate::text::labels::{args, server_list};
pub use places::Orientation;
use places::{Arrow, Places};

/// Each box has this many seats.
const SERVERS: usize = 3;

const ROLES: [Role; 3] = [Role::Follower, Role::Candidate, Role::Leader];
const BOX_RADIUS: f64 = 18.0;

/// The bar to the left of a server that is cut off, relative to the server's center.
const CUT_BAR: &str = "M-40 -26 V26";

#[derive(Clone, Debug, PartialEq)]
pub struct RoleDiagram {
    orientation: Orientation,
    lit: Vec<(ServerId, Transition)>,
    /// The positions of the servers that are cut off.
    cut_off: Vec<Point>,
}

/// Any other cluster gets the ring.
pub fn can_show(frame: &Frame) -> bool {
    frame.servers.len() == SERVERS && frame.recorded.is_none()
}

/// Describes the boxes, each server's role and the arrows for a screen reader.
pub(crate) fn describe(frame: &Frame, words: &Words) -> Vec<String> {
    let mut sentences = vec![words.text("roles.described").to_string()];
    sentences.extend(describe_servers(frame, Detail::Roles, words));
    sentences.push(words.text("roles.described-arrows").to_string());
    sentences
}

/// A crashed server waits among the followers, where it will restart. A pre-candidate has started no election yet.
fn box_of(role: Role) -> usize {
    ROLES.iter().position(|it| *it == role).unwrap_or(0)
}

impl RoleDiagram {
    /// No arrow is lit unless the words beside the picture tell the frame's step.
    pub(crate) fn new(frame: &Frame, orientation: Orientation, tells_step: bool) -> RoleDiagram {
        let cut_off = partition::cut_off(frame);
        let mut diagram = RoleDiagram { orientation, lit: Vec::new(), cut_off: Vec::new() };
        for (nth, server) in frame.servers.iter().enumerate() {
            if tells_step && let Some(transition) = last_transition(frame, server) {
                diagram.lit.push((server.id, transition));
            }
            if cut_off.contains(&server.id) {
                diagram.cut_off.push(diagram.seat(nth, server));
            }
        }
        diagram
    }

    fn seat(&self, nth: usize, server: &Server) -> Point {
        self.orientation.places().seat(box_of(server.role), nth)
    }

    pub(crate) fn servers(&self, frame: &Frame) -> Vec<ServerShape> {
        let shape = |(nth, server)| ServerShape {
            face: Face::Term,
            queue: 0,
            inbox: 0,
            ..ServerShape::plain(frame, server, self.seat(nth, server), 1.0)
        };
        frame.servers.iter().enumerate().map(shape).collect()
    }

    /// Everything but the servers.
    pub(crate) fn paint(&self, words: &Words) -> Shape {
        let places = self.orientation.places();
        let mut shapes = Vec::new();
        for (nth, role) in ROLES.into_iter().enumerate() {
            shapes.extend(paint_box(places, nth, role, words));
        }
        for arrow in &places.arrows {
            shapes.push(self.paint_arrow(arrow, words));
        }

        shapes.extend(self.cut_off.iter().map(|at| path_shape("cut-off", CUT_BAR).at(*at)));
        if !self.cut_off.is_empty() {
            let key = Label::at(words.text("raft.cut-legend"), places.legend_end);
            shapes.push(key.size(places.type_size).anchor(Anchor::End).class("alarm").shape());
        }
        group("roles", shapes)
    }

    fn paint_arrow(&self, arrow: &Arrow, words: &Words) -> Shape {
        let places = self.orientation.places();
        let name = arrow.transition.into_str();
        let takers: Vec<ServerId> =
            self.lit.iter().filter(|(_, taken)| *taken == arrow.transition).map(|(id, _)| *id).collect();
        let is_lit = !takers.is_empty();
        let text = if is_lit {
            let servers = server_list(&takers, |id| id.to_string(), words);
            let values = args([("servers", plain(servers)), ("count", plain(takers.len()))]);
            words.fill(&format!("roles.taken.{name}"), &values)
        } else {
            words.text(&format!("roles.arrow.{name}")).to_string()
        };

        let mut shapes = vec![path_shape("", arrow.path)];
        let lines = wrap(&text, arrow.label_width / places.type_size);
        let first_y = arrow.label.y - LINE * (lines.len() - 1) as f64 / 2.0;
        for (nth, line) in lines.into_iter().enumerate() {
            let label = Label::new(line, arrow.label.x, first_y + LINE * nth as f64);
            shapes.push(label.size(places.type_size).anchor(places.anchor).bold_or_faint(is_lit).shape());
        }
        group(if is_lit { "transition lit" } else { "transition" }, shapes)
    }
}

/// The newest arrow that a server has taken in the current step, unless it has left that role since.
fn last_transition(frame: &Frame, server: &Server) -> Option<Transition> {
    let taken = frame.changes(server.id).filter_map(|change| match change {
        ChangeKind::Role(transition) => Some(*transition),
        _ => None,
    });
    taken.last().filter(|transition| transition.target() == server.role)
}

fn paint_box(places: &Places, nth: usize, role: Role, words: &Words) -> [Shape; 3] {
    let area = places.area_of(nth);
    let label = |table: &str, offset: Point| {
        let text = words.text(&format!("roles.{table}.{}", role.name()));
        Label::new(text, area.left + offset.x, area.top + offset.y).anchor(places.anchor)
    };
    [
        rectangle("role", area, BOX_RADIUS),
        label("name", places.name).size(places.name_size).bold().shape(),
        label("job", places.job).size(places.type_size).faint().shape(),
    ]
}
