//! The servers, the messages and Cheolsu, as the lessons' own pictures need them.

use model::frame::{Frame, Packet, Role};
use model::ids::{Endpoint, ServerId};

use super::{LessonPicture, Picture};
use crate::Scene;
use crate::cluster::barriers;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::{Layout, LessonPictureKind, Seat};
use crate::cluster::message::{Look, is_in_story};
use crate::cluster::{Face, PacketShape, ServerShape, links, packet_shape};
use crate::graphics::geometry::Point;
use crate::story_view::{customers, servers};

const EYES_SCALE_MIN: f64 = 0.6;

#[derive(Clone, Copy)]
pub(super) struct Shared<'a> {
    pub frame: &'a Frame,
    pub layout: &'a Layout,
}

impl Shared<'_> {
    pub(super) fn is_wide(self) -> bool {
        !self.layout.form.is_small()
    }

    pub(super) fn cheolsu(self) -> Option<ClientShape> {
        customers(self.frame, self.layout).into_iter().next()
    }

    /// Cheolsu at this place, without his name and his balance.
    pub(super) fn cheolsu_at(self, corner: Point) -> Option<ClientShape> {
        let cheolsu = self.cheolsu()?;
        Some(ClientShape {
            seat: Seat { corner, has_name: false, ..cheolsu.seat },
            shows_balance: false,
            ..cheolsu
        })
    }

    /// Timers matter only in an election, and the lane shows the queue.
    pub(super) fn servers(self) -> impl Iterator<Item = ServerShape> {
        let has_election = self.frame.servers.len() > 1 && self.frame.leader().is_none();
        servers(self.frame, self.layout).into_iter().map(move |server| ServerShape {
            timer: if has_election { server.timer } else { None },
            queue: 0,
            shown_term: None,
            ..server
        })
    }

    /// The servers without timers and balances. The smallest have no room for eyes.
    pub(super) fn bare_servers(self) -> impl Iterator<Item = ServerShape> {
        self.servers().map(|server| ServerShape {
            face: if server.scale < EYES_SCALE_MIN { Face::Plain } else { server.face },
            timer: None,
            speech: None,
            is_isolated: server.is_isolated && server.role != Role::Down,
            ..server
        })
    }

    /// Servers that only head their rows have neither badges nor links.
    pub(super) fn row_heads(self) -> Vec<ServerShape> {
        self.bare_servers().map(|server| ServerShape { is_isolated: false, ..server }).collect()
    }

    /// The messages in flight. `way` gives the path of each that travels between a customer and one of `servers`, which
    /// it gets with that server's position in the list.
    pub(super) fn messages(
        self,
        servers: &[ServerId],
        mut way: impl FnMut(&Packet, usize) -> Vec<Point>,
    ) -> Vec<PacketShape> {
        // The games under load run too fast to follow a single message, and a dot stands for Cheolsu's order too.
        if self.frame.load.is_some() && self.frame.game.is_some() {
            return Vec::new();
        }
        let message = |packet: &Packet| {
            let shape = packet_shape(packet, self.layout, Look::Items)?;
            Some(
                match servers.iter().rposition(|id| [packet.from, packet.to].contains(&Endpoint::Server(*id)))
                {
                    Some(nth) if packet.term.is_none() => PacketShape { path: way(packet, nth), ..shape },
                    _ => barriers::stopped(shape, self.frame, &[]),
                },
            )
        };
        self.frame.packets.iter().filter(|packet| is_in_story(packet)).filter_map(message).collect()
    }

    /// A picture with the servers and their links.
    pub(super) fn scene(self, picture: Picture, cheolsu: ClientShape, packets: Vec<PacketShape>) -> Scene {
        let speech = if self.layout.form.is_comparison() { None } else { cheolsu.speech };
        Scene {
            lesson_picture: Some(LessonPicture::new(picture, self.wires().unwrap_or_default())),
            servers: self.servers().collect(),
            links: links(self.frame, self.layout),
            clients: vec![ClientShape { speech, ..cheolsu }],
            packets,
            ..Scene::empty(self.frame, self.layout)
        }
    }

    /// A picture without links, which has placed its messages itself.
    pub(super) fn bare_scene(
        self,
        picture: Picture,
        servers: Vec<ServerShape>,
        cheolsu: ClientShape,
        packets: Vec<PacketShape>,
    ) -> Scene {
        Scene {
            lesson_picture: Some(LessonPicture::new(picture, Vec::new())),
            servers,
            clients: vec![cheolsu],
            packets,
            ..Scene::empty(self.frame, self.layout)
        }
    }

    fn wires(self) -> Option<Vec<[Point; 2]>> {
        let LessonPictureKind::Workers { server } = self.layout.lesson_picture? else { return None };
        let at = |id| self.layout.at(Endpoint::Server(id));
        let others = self.frame.servers.iter().filter(|other| other.id != server);
        others.map(|other| Some([at(server)?, at(other.id)?])).collect()
    }
}
