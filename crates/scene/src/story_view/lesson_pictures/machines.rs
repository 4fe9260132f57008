//! Draws the machines of lessons 1 and 2, which have no cluster. A machine has the same face as a Raft server, and its
//! body fills from the bottom with its load.

use model::frame::{Host, HostKind};
use model::ids::ServerId;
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

/// The database's disk, and the front edge of its lid. Its server stands above it, at this scale.
const CYLINDER: &str = "M-32 11 v27 a32 6 0 0 0 64 0 v-27 a32 6 0 0 0 -64 0 Z";
const LID: &str = "M-32 11 a32 6 0 0 0 64 0 a32 6 0 0 0 -64 0 Z";
const ABOVE_DISK: &str = "translate(0 -22) scale(0.72)";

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
    fn look(&self) -> Look {
        Look {
            id: self.host.id,
            kind: self.host.kind,
            is_up: self.host.up,
            level: self.level,
            scale: self.scale,
        }
    }

    /// The CSS class of the machine's group.
    pub fn class(&self) -> String {
        self.look().class() + if self.is_named { " named" } else { "" }
    }

    /// The contents of the machine's group, with its centre at the origin.
    pub fn shapes(&self, words: &Words) -> Vec<Shape> {
        vec![self.look().shape(words)]
    }
}

/// All that the drawing of a machine depends on.
#[derive(Clone, Copy)]
pub(crate) struct Look {
    pub id: ServerId,
    pub kind: HostKind,
    pub is_up: bool,
    pub level: u8,
    pub scale: f64,
}

impl Look {
    pub(crate) fn class(self) -> String {
        let kind = match self.kind {
            _ if !self.is_up => "down",
            HostKind::Web => "web",
            HostKind::Server | HostKind::Database => "up",
        };
        format!("machine {kind}{}", if self.scale >= LARGE_SCALE { " large" } else { "" })
    }

    pub(crate) fn shape(self, words: &Words) -> Shape {
        let outline = |class| rounded_square(class, Point::default(), SERVER_HALF_SIZE, 22.0);
        let empty = 100 - if self.is_up { self.level } else { 0 };
        let level = outline("level").with("clip-path", format!("inset({empty}% 0 0 0)"));
        let head =
            group("head", [vec![outline("body"), level, outline("body rim")], self.face(words)].concat());
        let target = |width, height, radius| {
            rectangle("target", Rect::around(Point::default(), width, height), radius)
        };
        let shapes = match self.kind {
            HostKind::Database => vec![
                target(76.0, 102.0, 18.0),
                path_shape("drum", CYLINDER),
                path_shape("drum lid", LID),
                self.text("₩", Point::new(-11.0, 30.0), 17.0).shape(),
                draw_item(Item::LegendarySword, Point::new(11.0, 30.0), 19.0),
                group("", vec![head]).with("transform", ABOVE_DISK),
            ],
            HostKind::Server | HostKind::Web => vec![target(80.0, 80.0, 28.0), head],
        };
        group("sized", shapes).with("transform", format!("scale({})", self.scale))
    }

    fn text(self, text: impl ToString, at: Point, size: f64) -> Label {
        Label::at(text, at).size(size.max(FONT / self.scale + 0.05)).bold()
    }

    fn face(self, words: &Words) -> Vec<Shape> {
        let letter = |text: String| self.text(text, Point::new(0.0, 17.0), 22.0).class("letter").shape();
        let mut shapes = eyes(if self.is_up { Gaze::Towards(Point::new(-1.0, 0.0)) } else { Gaze::Dead });
        match self.id.web_number() {
            Some(number) if self.scale < EYES_SCALE_MIN => {
                return vec![self.text(number, Point::default(), 0.0).shape()];
            }
            Some(number) => shapes.push(letter(number.to_string())),
            // From lesson 3 on, this server is A.
            None if self.kind == HostKind::Database => shapes.push(letter(ServerId::new(0).to_string())),
            None if self.is_up && self.scale >= LARGE_SCALE => {
                shapes.push(self.text(counted("cpu", self.level, words), Point::new(0.0, 16.0), 11.0).shape())
            }
            None => {}
        }
        shapes
    }
}
