//! The pictures of lessons 1, 2, 3, 8 and 9 and the boss, which look inside the shop instead of at a ring of servers. Each has fixed
//! places, once for wide screens and once for phones. Orders travel and wait in a [`lane`].

pub mod bet;
pub mod lane;
pub mod machines;
mod parts;
mod rounds;
mod row_notes;
pub mod rows;
mod single_disk;
pub mod single_server;
pub mod throughput;
mod web_servers;
mod workers;

use model::frame::{DETAILED_CLIENTS_MAX, Frame};
use model::ids::{Endpoint, ServerId};
use model::lesson::{LessonFocus, LessonId};
use model::words::Words;

use crate::Scene;
use crate::cluster::layout::Layout;
use crate::cluster::leader;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, line, path_shape};
use crate::text::description::{Detail, describe_servers};
use rounds::Rounds;
use rows::Rows;
use single_disk::SingleDisk;
use single_server::SingleServer;
use web_servers::WebServers;
use workers::Workers;

/// The kinds of picture that replace the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    SingleServer,
    WebServers,
    /// The memory and the disk of a cluster's only server.
    SingleDisk,
    /// The log of each server.
    Rows,
    /// The same with indexes, in this many columns from the first entry on. Only the article's figures ask for it.
    Logs {
        columns: u8,
        /// Whether to outline the entry that a message names as preceding its own.
        marks_preceding: bool,
    },
    /// How this server decides two orders of one customer.
    Workers {
        server: ServerId,
    },
    /// How this server's queue of a crowd's orders becomes rounds of replication.
    Rounds {
        server: ServerId,
    },
}

/// The size of a picture, and the position and scale of each server or machine in it.
pub struct Arrangement {
    pub size: Point,
    pub servers: Vec<(ServerId, Point, f64)>,
}

impl Subject {
    /// `None` for the ordinary picture of a cluster.
    pub fn of(frame: &Frame) -> Option<Subject> {
        if let Some(load) = &frame.load {
            return Some(if load.web_servers == 0 { Subject::SingleServer } else { Subject::WebServers });
        }
        if frame.focuses_on(LessonFocus::StageLogs) && frame.servers.len() == 5 {
            return Some(Subject::Rows);
        }
        let is_queue_lesson = frame.lesson == Some(LessonId::UpdateQueue) && frame.servers.len() == 5;
        match (frame.servers.as_slice(), frame.clients.len()) {
            ([server], 1) if server.disk.is_some() => Some(Subject::SingleDisk),
            (_, 1) if is_queue_lesson => Some(Subject::Workers { server: rounds::queue_holder(frame) }),
            (_, customers) if is_queue_lesson && customers > DETAILED_CLIENTS_MAX => {
                Some(Subject::Rounds { server: rounds::queue_holder(frame) })
            }
            _ => None,
        }
    }

    /// Whether the picture tells a comparison better than the ring does.
    pub(crate) fn can_be_compared(self) -> bool {
        !matches!(self, Subject::Rows | Subject::Workers { .. } | Subject::Rounds { .. })
    }

    pub(crate) fn arrangement(self, frame: &Frame, is_wide: bool) -> Arrangement {
        match self {
            Subject::SingleServer => single_server::arrangement(is_wide),
            Subject::WebServers => web_servers::arrangement(frame, is_wide),
            Subject::SingleDisk => single_disk::arrangement(frame, is_wide),
            Subject::Rows | Subject::Logs { .. } => rows::arrangement(frame, is_wide),
            Subject::Workers { server } => {
                with_followers(frame, server, workers::leader_place(is_wide), is_wide)
            }
            Subject::Rounds { server } => {
                with_followers(frame, server, rounds::leader_place(is_wide), is_wide)
            }
        }
    }
}

/// Lesson 9 has one large server. The other four stand at the right edge, or at the top of a phone.
fn with_followers(frame: &Frame, large: ServerId, (at, scale): (Point, f64), is_wide: bool) -> Arrangement {
    let (size, places, small) = match is_wide {
        true => {
            (Point::new(690.0, 385.0), [(634.0, 38.0), (658.0, 142.0), (658.0, 246.0), (634.0, 350.0)], 0.85)
        }
        false => {
            (Point::new(400.0, 355.0), [(172.0, 26.0), (238.0, 26.0), (304.0, 26.0), (370.0, 26.0)], 0.65)
        }
    };
    let others = frame.servers.iter().map(|server| server.id).filter(|id| *id != large);
    let others = others.zip(places).map(|(id, (x, y))| (id, Point::new(x, y), small));
    Arrangement { size, servers: std::iter::once((large, at, scale)).chain(others).collect() }
}

/// The view model of one of these pictures, without its servers, machines and messages.
#[derive(Clone, Debug, PartialEq)]
pub struct Shop {
    picture: Picture,
    /// The lines from the large server to the others.
    wires: Vec<[Point; 2]>,
}

#[derive(Clone, Debug, PartialEq)]
enum Picture {
    SingleServer(SingleServer),
    WebServers(WebServers),
    SingleDisk(SingleDisk),
    Rows(Rows),
    Workers(Workers),
    Rounds(Rounds),
}

impl Shop {
    /// Whether the routes of the messages fan out from one large server.
    pub(crate) fn is_fan(&self) -> bool {
        !self.wires.is_empty()
    }

    /// The picture in words, with its servers and machines.
    pub(crate) fn describe(&self, frame: &Frame, words: &Words) -> Vec<String> {
        let (detail, own) = match &self.picture {
            Picture::SingleServer(picture) => (Detail::Roles, picture.describe(words)),
            Picture::WebServers(picture) => (Detail::Roles, picture.describe(words)),
            Picture::SingleDisk(picture) => return picture.describe(words),
            Picture::Rows(_) => (Detail::Entries, Vec::new()),
            Picture::Workers(picture) => (Detail::Roles, picture.describe(words)),
            Picture::Rounds(picture) => (Detail::Roles, picture.describe(words)),
        };
        [own, describe_servers(frame, detail, words)].concat()
    }

    pub fn paint(&self, words: &Words) -> Shape {
        let wires = self.wires.iter().map(|ends| path_shape("trail", &line(ends)));
        let shapes = match &self.picture {
            Picture::SingleServer(picture) => picture.paint(words),
            Picture::WebServers(picture) => picture.paint(words),
            Picture::SingleDisk(picture) => picture.paint(words),
            Picture::Rows(picture) => picture.paint(words),
            Picture::Workers(picture) => picture.paint(words),
            Picture::Rounds(picture) => picture.paint(words),
        };
        group("shop-picture", wires.chain(shapes).collect())
    }
}

/// Adds the picture to a scene, and fits the scene's servers, messages and Cheolsu to it.
pub(super) fn add(scene: &mut Scene, subject: Subject, frame: &Frame, layout: &Layout) -> Option<()> {
    let is_wide = !layout.form.is_small();
    let picture = match subject {
        Subject::SingleServer => Picture::SingleServer(SingleServer::add(scene, frame, is_wide)?),
        Subject::WebServers => Picture::WebServers(WebServers::add(scene, frame, layout, is_wide)?),
        Subject::SingleDisk => Picture::SingleDisk(SingleDisk::add(scene, frame, is_wide)?),
        Subject::Rows => Picture::Rows(Rows::add(scene, frame, is_wide)?),
        Subject::Logs { columns, marks_preceding } => {
            Picture::Rows(Rows::add_indexed(scene, frame, is_wide, columns, marks_preceding)?)
        }
        Subject::Workers { server } => Picture::Workers(Workers::add(scene, frame, server, is_wide)?),
        Subject::Rounds { server } => Picture::Rounds(Rounds::add(scene, frame, server, is_wide)?),
    };
    let wires = match subject {
        Subject::Workers { server } | Subject::Rounds { server } => {
            let hub = layout.at(Endpoint::Server(server))?;
            scene.servers.iter().filter(|other| other.id != server).map(|other| [hub, other.at]).collect()
        }
        _ => Vec::new(),
    };
    // Timers matter only in an election, and the lane shows the queue.
    let has_election = frame.servers.len() > 1 && leader(frame).is_none();
    for server in &mut scene.servers {
        if !has_election {
            server.timer = None;
        }
        server.queue = 0;
    }
    // The games under load run too fast to follow a single message, and a dot stands for Cheolsu's order too.
    if frame.load.is_some() && frame.game.is_some() {
        scene.packets.clear();
    }
    if layout.form.is_comparison() {
        scene.clients.iter_mut().for_each(|cheolsu| cheolsu.speech = None);
    }
    scene.shop = Some(Shop { picture, wires });
    Some(())
}

/// Sends the messages between customers and a server along other paths. `way` gives one from the customer to the
/// server for a request, and one in the other direction for a reply.
fn reroute(scene: &mut Scene, server: ServerId, mut way: impl FnMut(&model::frame::Packet) -> Vec<Point>) {
    for shape in &mut scene.packets {
        if shape.packet.term.is_none()
            && [shape.packet.from, shape.packet.to].contains(&Endpoint::Server(server))
        {
            shape.path = way(&shape.packet);
        }
    }
}
