//! The pictures of the ten patterns and of the boss, which replace the ordinary ring of servers. Each has fixed
//! places, once for wide screens and once for phones. Orders travel and wait in a [`lane`].

pub mod bet;
mod five_rows;
pub mod high_water;
pub(crate) mod lane;
pub mod machines;
mod overlap;
mod painter;
pub(crate) mod parts;
mod retry;
mod rounds;
mod row_description;
mod row_grid;
mod row_notes;
pub mod rows;
mod shared;
mod single_disk;
pub(crate) mod single_server;
pub mod throughput;
mod two_leaders;
pub(crate) mod web_servers;
mod workers;

use model::frame::{DETAILED_CLIENTS_MAX, Frame, LessonPart};
use model::ids::Endpoint;
use model::lesson::LessonId;
use model::words::Words;

use crate::Scene;
use crate::cluster::layout::{Arrangement, Layout, LessonPictureKind};
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, line, path_shape};
use crate::queries::is_isolated;
use crate::text::description::{Detail, describe_servers};
pub(crate) use five_rows::election;
use five_rows::{Balances, Election};
use high_water::HighWater;
use overlap::Overlap;
pub use painter::{LessonPainter, PAINTER};
use retry::Retry;
use rounds::Rounds;
use rows::Rows;
use shared::Shared;
use single_disk::SingleDisk;
use single_server::SingleServer;
use two_leaders::TwoLeaders;
use web_servers::WebServers;
use workers::Workers;

impl LessonPictureKind {
    /// `None` for the ordinary picture of a cluster.
    pub fn of(frame: &Frame) -> Option<LessonPictureKind> {
        if let Some(load) = &frame.load {
            return Some(if load.web_servers == 0 {
                LessonPictureKind::SingleServer
            } else {
                LessonPictureKind::WebServers
            });
        }
        if frame.servers.len() == 5
            && let Some(game) = &frame.game
        {
            let is_simple = frame.clients.len() == 1 && has_simple_faults(frame);
            let is_one_order =
                is_simple && game.current_part != LessonPart::Extra && frame.clients[0].requests.len() <= 1;
            match game.lesson {
                LessonId::LeaderAndFollowers if is_simple => return Some(LessonPictureKind::Balances),
                LessonId::Heartbeat if is_simple => return Some(LessonPictureKind::Election),
                LessonId::GenerationClock if is_simple => return Some(LessonPictureKind::TwoLeaders),
                LessonId::MajorityQuorum if is_one_order => return Some(LessonPictureKind::Overlap),
                LessonId::HighWaterMark => return Some(LessonPictureKind::HighWater),
                LessonId::IdempotentReceiver if is_one_order && retry::can_show(frame) => {
                    return Some(LessonPictureKind::Retry);
                }
                LessonId::Boss => return Some(LessonPictureKind::Rows),
                _ => {}
            }
        }
        let is_queue_lesson = frame.lesson == Some(LessonId::UpdateQueue) && frame.servers.len() == 5;
        match (frame.servers.as_slice(), frame.clients.len()) {
            ([server], 1) if server.disk.is_some() => Some(LessonPictureKind::SingleDisk),
            (_, 1) if is_queue_lesson => {
                Some(LessonPictureKind::Workers { server: rounds::queue_holder(frame) })
            }
            (_, customers)
                if is_queue_lesson && customers > DETAILED_CLIENTS_MAX && rounds::can_show(frame) =>
            {
                Some(LessonPictureKind::Rounds { server: rounds::queue_holder(frame) })
            }
            _ => None,
        }
    }

    /// Whether the picture tells a comparison better than the ring does.
    fn can_be_compared(self) -> bool {
        matches!(
            self,
            LessonPictureKind::SingleServer
                | LessonPictureKind::WebServers
                | LessonPictureKind::SingleDisk
                | LessonPictureKind::Logs { .. }
        )
    }

    fn arrangement(self, frame: &Frame, is_wide: bool) -> Arrangement {
        match self {
            LessonPictureKind::SingleServer => single_server::arrangement(frame, is_wide),
            LessonPictureKind::WebServers => web_servers::arrangement(frame, is_wide),
            LessonPictureKind::SingleDisk => single_disk::arrangement(frame, is_wide),
            LessonPictureKind::Balances | LessonPictureKind::Election => {
                five_rows::plan(is_wide).arrangement(frame)
            }
            LessonPictureKind::TwoLeaders => two_leaders::arrangement(frame, is_wide),
            LessonPictureKind::Overlap => overlap::arrangement(frame, is_wide),
            LessonPictureKind::Retry => retry::arrangement(frame, is_wide),
            LessonPictureKind::HighWater => high_water::plan(is_wide).arrangement(frame),
            LessonPictureKind::Rows | LessonPictureKind::Logs { .. } => {
                rows::plan(is_wide).arrangement(frame)
            }
            LessonPictureKind::Workers { server } => workers::arrangement(frame, server, is_wide),
            LessonPictureKind::Rounds { server } => rounds::arrangement(frame, server, is_wide),
        }
    }
}

/// Whether the servers themselves can show each faulty link, because one of its ends is down or cut off from all others.
fn has_simple_faults(frame: &Frame) -> bool {
    let is_apart = |end| matches!(end, Endpoint::Server(id) if frame.is_down(id) || is_isolated(frame, id));
    let is_server = |end| matches!(end, Endpoint::Server(_));
    frame.links.iter().all(|link| {
        link.cut
            && [link.from, link.to].into_iter().all(is_server)
            && (is_apart(link.from) || is_apart(link.to))
    })
}

/// Whether the picture of a game takes the whole width. A note on other rules needs the column beside it.
pub fn is_broad(frame: &Frame) -> bool {
    frame.load.is_some() && frame.game.as_ref().is_some_and(|game| !game.has_foreign_rules)
}

/// The view model of one of these pictures, without its servers, machines and messages.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonPicture {
    picture: Picture,
    /// The lines from the large server to the others.
    wires: Vec<[Point; 2]>,
    painter: &'static LessonPainter,
}

#[derive(Clone, Debug, PartialEq)]
enum Picture {
    SingleServer(SingleServer),
    WebServers(WebServers),
    SingleDisk(SingleDisk),
    Balances(Balances),
    Election(Election),
    TwoLeaders(TwoLeaders),
    Overlap(Overlap),
    HighWater(HighWater),
    Retry(Retry),
    Rows(Rows),
    Workers(Workers),
    Rounds(Rounds),
}

impl LessonPicture {
    fn new(picture: Picture, wires: Vec<[Point; 2]>) -> LessonPicture {
        LessonPicture { picture, wires, painter: &PAINTER }
    }

    /// Leaves out what cannot be understood without its words or without the followers, for a thumbnail.
    pub fn without_legends(self) -> LessonPicture {
        let picture = match self.picture {
            Picture::SingleServer(picture) => Picture::SingleServer(picture.without_legends()),
            other => other,
        };
        LessonPicture::new(picture, Vec::new())
    }

    /// The trails of the deciding messages take the place of those in flight.
    pub(super) fn come_to_rest(&mut self) {
        match &mut self.picture {
            Picture::Balances(picture) => picture.trails.are_shown = true,
            Picture::Election(picture) => picture.trails.are_shown = true,
            Picture::HighWater(picture) => picture.has_heart = true,
            _ => {}
        }
    }

    /// Whether the routes of the messages fan out from one large server.
    pub(crate) fn is_fan(&self) -> bool {
        !self.wires.is_empty()
    }

    /// The picture in words, with its servers and machines.
    pub(crate) fn describe(&self, frame: &Frame, words: &Words) -> Vec<String> {
        (self.painter.describe)(&self.picture, frame, words)
    }

    pub fn paint(&self, words: &Words) -> Shape {
        let wires = self.wires.iter().map(|ends| path_shape("trail", &line(ends)));
        group("shop-picture", wires.chain((self.painter.paint)(&self.picture, words)).collect())
    }

    /// Paints Cheolsu's speech bubble in patterns 4 and 5. It is drawn after the messages, because their paths cross it.
    pub(crate) fn paint_front(&self, words: &Words) -> Option<Shape> {
        let bubble = match &self.picture {
            Picture::Balances(picture) => picture.paint_speech(words),
            Picture::Election(picture) => picture.paint_speech(words),
            _ => None,
        };
        Some(group("in-front", vec![bubble?]))
    }
}

impl Picture {
    fn describe(&self, frame: &Frame, words: &Words) -> Vec<String> {
        let (detail, own) = match self {
            Picture::SingleServer(picture) => (Detail::Roles, picture.describe(words)),
            Picture::WebServers(picture) => (Detail::Roles, picture.describe(words)),
            Picture::SingleDisk(picture) => return picture.describe(words),
            Picture::Balances(picture) => (Detail::Roles, picture.describe(words)),
            Picture::Election(picture) => (Detail::Roles, picture.describe(frame.at, words)),
            Picture::TwoLeaders(picture) => (Detail::Roles, picture.describe(words)),
            Picture::Overlap(picture) => (Detail::Roles, picture.describe(words)),
            Picture::Retry(picture) => (Detail::Roles, picture.describe(words)),
            Picture::HighWater(picture) => return picture.describe(frame, words),
            Picture::Rows(picture) => return row_description::describe(picture, frame, words),
            Picture::Workers(picture) => (Detail::Roles, picture.describe(words)),
            Picture::Rounds(picture) => (Detail::Roles, picture.describe(words)),
        };
        [own, describe_servers(frame, detail, words)].concat()
    }

    fn paint(&self, words: &Words) -> Vec<Shape> {
        match self {
            Picture::SingleServer(picture) => picture.paint(words),
            Picture::WebServers(picture) => picture.paint(words),
            Picture::SingleDisk(picture) => picture.paint(words),
            Picture::Balances(picture) => picture.paint(words),
            Picture::Election(picture) => picture.paint(words),
            Picture::TwoLeaders(picture) => picture.paint(words),
            Picture::Overlap(picture) => picture.paint(words),
            Picture::HighWater(picture) => picture.paint(words),
            Picture::Retry(picture) => picture.paint(words),
            Picture::Rows(picture) => picture.paint(words),
            Picture::Workers(picture) => picture.paint(words),
            Picture::Rounds(picture) => picture.paint(words),
        }
    }
}

/// `None` if the layout is for the ordinary picture.
fn draw(frame: &Frame, layout: &Layout) -> Option<Scene> {
    let shared = Shared { frame, layout };
    match layout.lesson_picture? {
        LessonPictureKind::SingleServer => SingleServer::draw(shared),
        LessonPictureKind::WebServers => WebServers::draw(shared),
        LessonPictureKind::SingleDisk => SingleDisk::draw(shared),
        LessonPictureKind::Balances => Balances::draw(shared),
        LessonPictureKind::Election => Election::draw(shared),
        LessonPictureKind::TwoLeaders => TwoLeaders::draw(shared),
        LessonPictureKind::Overlap => Overlap::draw(shared),
        LessonPictureKind::HighWater => HighWater::draw(shared),
        LessonPictureKind::Retry => Retry::draw(shared),
        LessonPictureKind::Rows => Rows::draw(shared),
        LessonPictureKind::Logs { columns, marks_preceding } => {
            Some(Rows::draw_indexed(shared, columns, marks_preceding))
        }
        LessonPictureKind::Workers { server } => Workers::draw(shared, server),
        LessonPictureKind::Rounds { server } => Rounds::draw(shared, server),
    }
}
