//! Arranges the servers, the machines and Cheolsu for the lessons that have a picture of their own.

use model::frame::Frame;
use model::ids::{ClientId, Endpoint, ServerId};

use super::{Form, Layout};
use crate::graphics::geometry::Point;
use crate::story_view::lesson_pictures::{Arrangement, Subject};

impl Layout {
    /// These pictures have fixed places, for a wide screen or for a phone.
    pub fn of_lesson_picture(frame: &Frame, subject: Subject, form: Form) -> Layout {
        let is_wide = !form.is_small();
        let Arrangement { size, servers } = subject.arrangement(frame, is_wide);
        let seating = if is_wide { Form::Wide } else { Form::Narrow };
        let mut layout = Layout {
            form,
            lesson_picture: Some(subject),
            servers: servers.iter().map(|&(id, at, _)| (id, at)).collect(),
            scales: servers.iter().map(|&(id, _, scale)| (id, scale)).collect(),
            door: Some(Point::default()),
            ..Layout::of_customers(seating, size, &[ClientId::of_customer(1)])
        }
        .with_routes();
        // The large server's messages follow its straight wires.
        if let Subject::Workers { server } | Subject::Rounds { server } = subject {
            layout.detours.retain(|((one, other), _)| ![*one, *other].contains(&Endpoint::Server(server)));
        }
        layout
    }

    /// The scale factor of a server or machine, where 1 is the default size.
    pub fn scale_of(&self, id: ServerId) -> f64 {
        self.scales.iter().find(|(server, _)| *server == id).map_or(self.scale, |(_, scale)| *scale)
    }
}
