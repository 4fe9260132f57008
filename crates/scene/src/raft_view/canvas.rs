//! The state that the parts of the Raft view share while they draw one frame: the columns, the pins of the rule
//! line, and the space that labels have taken.

use model::frame::{ChangeKind, Frame, Pin, Role, Server};
use model::ids::{ClientId, ServerId};
use model::words::{Words, plain};

use super::columns::Columns;
use super::label::{Label, Rect};
use super::layout::RaftLayout;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, path_shape, translate, units};
use crate::stage::leader;
use crate::text::explanation;

/// The symbols of the rule line's two reasons, a diamond and a star, as path data for a radius of 10. They
/// are not digits or letters, because those stand for terms and servers.
pub const PIN_SYMBOLS: [&str; 2] = [
    "M0 -9 L8 0 L0 9 L-8 0 Z",
    "M0 -10 L2.9 -3.6 L10 -2.8 L4.7 2 L6.2 9 L0 5.4 L-6.2 9 L-4.7 2 L-10 -2.8 L-2.9 -3.6 Z",
];

pub struct Canvas<'a> {
    pub frame: &'a Frame,
    pub layout: &'a RaftLayout,
    pub words: &'a Words,
    pub columns: Columns,
    /// The servers that the rule line names, the deciding one first. Empty while the run plays.
    pub named: Vec<ServerId>,
    pub pins: [Vec<Pin>; 2],
    /// The pins that have been placed. They are drawn on top of everything else.
    pub pin_shapes: Vec<Shape>,
    taken: Vec<Rect>,
}

impl<'a> Canvas<'a> {
    pub fn new(frame: &'a Frame, layout: &'a RaftLayout, words: &'a Words, is_explained: bool) -> Canvas<'a> {
        let (pins, named) = match is_explained {
            true => (explanation::pins(frame), explanation::named_servers(frame)),
            false => Default::default(),
        };
        let columns = Columns::new(frame, layout, &pins);
        Canvas { frame, layout, words, columns, named, pins, pin_shapes: Vec::new(), taken: Vec::new() }
    }

    /// The text `raft.<name>`.
    pub fn text(&self, name: &str) -> String {
        self.words.text(&format!("raft.{name}")).to_string()
    }

    /// The text `raft.<name>`, with its placeholder `{value}` filled in.
    pub fn fill(&self, name: &str, value: impl ToString) -> String {
        self.words.fill(&format!("raft.{name}"), &[("value".to_string(), plain(value))].into())
    }

    pub fn label(&self, text: impl Into<String>, x: f64, y: f64) -> Label {
        Label::new(text, x, y, self.layout.font_size)
    }

    pub fn is_pinned(&self, pin: Pin) -> bool {
        self.pins.iter().any(|pins| pins.contains(&pin))
    }

    pub fn pin_radius(&self) -> f64 {
        0.62 * self.layout.font_size
    }

    /// Draws the symbol of each reason that refers to this value.
    pub fn pin(&mut self, pin: Pin, at: Point) {
        let radius = self.pin_radius();
        let symbols = PIN_SYMBOLS.iter().zip(&self.pins).filter(|(_, pins)| pins.contains(&pin));
        let shapes = symbols.enumerate().map(|(nth, (symbol, _))| {
            let at = Point::new(at.x + 1.7 * radius * nth as f64, at.y);
            path_shape("pin", symbol)
                .with("transform", format!("{} scale({})", translate(at), units(radius / 10.0)))
        });
        self.pin_shapes.extend(shapes);
    }

    pub fn is_free(&self, rect: &Rect) -> bool {
        !self.taken.iter().any(|taken| taken.overlaps(rect))
    }

    pub fn take(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// A server's changes in the current step.
    pub fn changes(&self, server: ServerId) -> impl Iterator<Item = &'a ChangeKind> + use<'a> {
        let changes = self.frame.step.iter().flat_map(|step| &step.changes);
        changes.filter(move |change| change.server == server).map(|change| &change.kind)
    }

    /// The request that a server has just found in its reply cache.
    pub fn cache_hit(&self, server: ServerId) -> Option<(ClientId, u64)> {
        self.changes(server).find_map(|change| match change {
            ChangeKind::CacheHit { client, number } => Some((*client, *number)),
            _ => None,
        })
    }

    /// The server whose row is highlighted.
    pub fn acting_server(&self) -> Option<ServerId> {
        let hit =
            || self.frame.servers.iter().map(|server| server.id).find(|id| self.cache_hit(*id).is_some());
        self.named.first().copied().or_else(hit)
    }

    /// The leader whose nextIndex and matchIndex are shown. A deposed leader that decides takes precedence,
    /// because the rule line refers to its values.
    pub fn shown_leader(&self) -> Option<&'a Server> {
        let deciding = self.frame.servers.iter().find(|server| Some(&server.id) == self.named.first());
        deciding.filter(|server| server.role == Role::Leader).or_else(|| leader(self.frame))
    }
}
