//! Arranges the servers, the machines and Cheolsu for the lessons that have a picture of their own. Each picture
//! defines its positions itself, in `story_view/lesson_pictures/`.

use model::ids::{ClientId, Endpoint, ServerId};

use super::{Form, Layout, PlacedServer};
use crate::graphics::geometry::Point;

/// The kinds of picture that replace the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonPictureKind {
    SingleServer,
    WebServers,
    /// The memory and the disk of a cluster's only server.
    SingleDisk,
    /// Five rows, each with a server's newest purchases and its copy of Cheolsu's balance.
    Balances,
    /// Five rows, each with a server's election timer, its ballot or its tally.
    Election,
    /// Every server with its term, and the two leaders with their balances.
    TwoLeaders,
    /// The servers that have a purchase, and those that elect the next leader.
    Overlap,
    /// An order and its retry, and what the leader keeps of them.
    Retry,
    /// The purchases in each log, and the leader's commit index.
    HighWater,
    /// The log of each server, with its terms.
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
pub(crate) struct Arrangement {
    pub size: Point,
    pub servers: Vec<(ServerId, Point, f64)>,
}

impl Layout {
    pub(crate) fn of_arrangement(arrangement: Arrangement, kind: LessonPictureKind, form: Form) -> Layout {
        let Arrangement { size, servers } = arrangement;
        let servers = servers.into_iter().map(|(id, at, scale)| PlacedServer { id, at, scale }).collect();

        // Only Cheolsu has a seat, which is the same in a comparison. All other messages come from the top left corner.
        let seat_form = if form.is_small() { Form::Narrow } else { Form::Wide };
        let customers = Layout::of_customers(seat_form, size, &[ClientId::of_customer(1)]);
        let door = Some(Point::new(0.0, 0.0));

        Layout { form, lesson_picture: Some(kind), servers, door, ..customers }.with_detours()
    }

    /// One picture shows a large server from inside. Its messages follow the wires that are drawn, without detours.
    pub(super) fn has_straight_wires(&self, endpoint: Endpoint) -> bool {
        matches!(self.lesson_picture, Some(LessonPictureKind::Workers { server }) if endpoint == Endpoint::Server(server))
    }
}
