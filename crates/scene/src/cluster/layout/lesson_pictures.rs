//! Arranges the servers, the machines and Cheolsu for the lessons that have a picture of their own. Each picture
//! defines its positions itself, in `story_view/lesson_pictures/`.

use model::frame::Frame;
use model::ids::{ClientId, Endpoint};

use super::{Form, Layout, PlacedServer};
use crate::graphics::geometry::Point;
use crate::story_view::lesson_pictures::{Arrangement, LessonPictureKind};

impl Layout {
    /// These pictures have fixed places, for a wide screen or for a phone.
    pub fn of_lesson_picture(frame: &Frame, kind: LessonPictureKind, form: Form) -> Layout {
        let is_wide = !form.is_small();
        let Arrangement { size, servers } = kind.arrangement(frame, is_wide);
        let servers = servers.into_iter().map(|(id, at, scale)| PlacedServer { id, at, scale }).collect();

        // Only Cheolsu has a seat, which is the same in a comparison. All other messages come from the top left corner.
        let seat_form = if is_wide { Form::Wide } else { Form::Narrow };
        let customers = Layout::of_customers(seat_form, size, &[ClientId::of_customer(1)]);
        let door = Some(Point::new(0.0, 0.0));

        Layout { form, lesson_picture: Some(kind), servers, door, ..customers }.with_detours()
    }

    /// Some pictures show one large server from inside. Its messages follow the wires that are drawn, without detours.
    pub(super) fn has_straight_wires(&self, endpoint: Endpoint) -> bool {
        match self.lesson_picture {
            Some(LessonPictureKind::Workers { server } | LessonPictureKind::Rounds { server }) => {
                endpoint == Endpoint::Server(server)
            }
            _ => false,
        }
    }
}
