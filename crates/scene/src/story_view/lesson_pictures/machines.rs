//! Draws the machines of lessons 1 and 2, which have no cluster. A machine has the same face as a Raft server, and its
//! body fills from the bottom with its load.

use model::frame::{Host, HostKind};
use model::shop::Item;
use model::words::Words;

use super::parts::counted;
use crate::Scene;
use crate::cluster::Gaze;
use crate::cluster::server_paint::{LARGE_SCALE, SERVER_HALF_SIZE, eyes};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{FONT, Label};
use crate::graphics::shape::{Shape, group, path_shape, rectangle, rounded_square};

/// The outline of the database, and the front edge of its lid.
const CYLINDER: &str = "M-32 -33 v66 a32 9 0 0 0 64 0 v-66 a32 9 0 0 0 -64 0 Z";
const LID: &str = "M-32 -33 a32 9 0 0 0 64 0";

/// Below this scale, a web server has room for its number only.
const EYES_SCALE_MIN: f64 = 0.7;

#[derive(Clone, Debug, PartialEq)]
pub struct MachineShape {
    pub host: Host,
    pub at: Point,
    /// The scale factor, where 1 is the default size of a server.
    pub scale: f64,
    /// How busy it is, in percent.
    pub level: u8,
    /// The main button acts on this machine.
    pub is_named: bool,
}

/// Draws all machines for a still picture.
pub fn paint(scene: &Scene, words: &Words) -> Vec<Shape> {
    scene
        .machines
        .iter()
        .map(|machine| group(&machine.class(), machine.shapes(words)).at(machine.at))
        .collect()
}

impl MachineShape {
    /// The CSS class of the machine's group.
    pub fn class(&self) -> String {
        let kind = match self.host.kind {
            _ if !self.host.up => "down",
            HostKind::Web => "web",
            HostKind::Server | HostKind::Database => "up",
        };
        let named = if self.is_named { " named" } else { "" };
        let large = if self.scale >= LARGE_SCALE { " large" } else { "" };
        format!("machine {kind}{named}{large}")
    }

    /// The contents of the machine's group, with its centre at the origin.
    pub fn shapes(&self, words: &Words) -> Vec<Shape> {
        let is_database = self.host.kind == HostKind::Database;
        let outline = |class| match is_database {
            true => path_shape(class, CYLINDER),
            false => rounded_square(class, Point::default(), SERVER_HALF_SIZE, 22.0),
        };
        let empty = 100 - if self.host.up { self.level } else { 0 };
        let level = outline("level").with("clip-path", format!("inset({empty}% 0 0 0)"));
        let mut head = vec![outline("body"), level, outline("body rim")];
        head.extend(is_database.then(|| path_shape("body rim", LID)));
        head.extend(self.face(words));
        let reach = if is_database { Point::new(76.0, 96.0) } else { Point::new(80.0, 80.0) };
        let target = rectangle(
            "target",
            Rect::around(Point::default(), reach.x, reach.y),
            if is_database { 18.0 } else { 28.0 },
        );
        vec![
            group("sized", vec![target, group("head", head)])
                .with("transform", format!("scale({})", self.scale)),
        ]
    }

    fn face(&self, words: &Words) -> Vec<Shape> {
        let text = |text: String, x, y, size: f64| {
            Label::new(text, x, y).size(size.max(FONT / self.scale + 0.05)).bold()
        };
        let mut shapes = eyes(if self.host.up { Gaze::Towards(Point::new(-1.0, 0.0)) } else { Gaze::Dead });
        match self.host.id.web_number() {
            Some(number) if self.scale < EYES_SCALE_MIN => {
                return vec![text(number.to_string(), 0.0, 0.0, 0.0).shape()];
            }
            Some(number) => shapes.push(text(number.to_string(), 0.0, 17.0, 22.0).class("letter").shape()),
            None if self.host.kind == HostKind::Database => {
                let sword = draw_item(Item::LegendarySword, Point::new(11.0, 22.0), 21.0);
                shapes.extend([text("₩".to_string(), -12.0, 22.0, 19.0).shape(), sword]);
            }
            None if self.host.up => {
                shapes.push(text(counted("cpu", self.level, words), 0.0, 16.0, 11.0).shape())
            }
            None => {}
        }
        shapes
    }
}
