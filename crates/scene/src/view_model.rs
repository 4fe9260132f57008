//! The view model that both views build, and that `paint/` turns into shapes.

use model::frame::Frame;
use model::time::Time;

use crate::cluster::Scissors;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::Layout;
use crate::cluster::stopwatch::Stopwatch;
use crate::cluster::{Floor, LinkShape, PacketShape, ServerShape};
use crate::graphics::arrow::Arrow;
use crate::graphics::geometry::Point;
use crate::graphics::shape::Shape;
use crate::role_diagram::{Orientation, RoleDiagram};
use crate::story_view::books::BooksCard;
use crate::story_view::center::Center;
use crate::story_view::episode_notes::Note;
use crate::story_view::goods::{PriceList, Shelf};
use crate::story_view::lesson_pictures::LessonPicture;
use crate::story_view::lesson_pictures::machines::MachineShape;
use crate::story_view::operation_timeline::OperationTimeline;
use crate::story_view::strip::Strip;

/// The view model of one frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    pub at: Time,
    /// The size of the view box.
    pub width: f64,
    pub height: f64,
    /// One per region. Empty unless the cluster has at least two servers.
    pub floors: Vec<Floor>,
    /// What is drawn on the floor, such as the sets of servers that the evidence of an ending marks.
    pub bands: Vec<Shape>,
    pub center: Option<Center>,
    pub books: Option<BooksCard>,
    /// In alphabetical order.
    pub servers: Vec<ServerShape>,
    /// The reply cache and the log beside each server. Empty unless the layout has room for them.
    pub strips: Vec<Strip>,
    /// They take the place of the strips where a story is about the last sword.
    pub shelves: Vec<Shelf>,
    pub prices: Option<PriceList>,
    pub arrows: Vec<Arrow>,
    /// The names and counts that go with the current line of an episode.
    pub notes: Vec<Note>,
    /// The machines of lessons 1 and 2.
    pub machines: Vec<MachineShape>,
    /// A lesson's own picture, without its servers and machines.
    pub lesson_picture: Option<LessonPicture>,
    /// If present, the servers stand in its boxes, and the scene has nothing else.
    pub roles: Option<RoleDiagram>,
    /// If present, the scene has no servers.
    pub operations: Option<OperationTimeline>,
    pub clients: Vec<ClientShape>,
    pub links: Vec<LinkShape>,
    pub scissors: Vec<Scissors>,
    pub packets: Vec<PacketShape>,
    pub stopwatches: Vec<Stopwatch>,
    /// The messages that have just been dropped, and where they were.
    pub dropped: Vec<(u64, Point)>,
    /// The names of the messages that the current step explains.
    pub names: Vec<Shape>,
    /// Everything else that a view draws beneath the servers.
    pub overlay: Vec<Shape>,
}

impl Scene {
    /// The paper's Figure 4, for a frame that [`crate::role_diagram::can_show`].
    pub fn of_roles(frame: &Frame, orientation: Orientation, tells_step: bool) -> Scene {
        let diagram = RoleDiagram::new(frame, orientation, tells_step);
        let size = orientation.size();
        let servers = diagram.servers(frame);
        Scene {
            at: frame.at,
            width: size.x,
            height: size.y,
            servers,
            roles: Some(diagram),
            ..Scene::default()
        }
    }

    pub(crate) fn empty(frame: &Frame, layout: &Layout) -> Scene {
        Scene { at: frame.at, width: layout.width, height: layout.height, ..Scene::default() }
    }
}
