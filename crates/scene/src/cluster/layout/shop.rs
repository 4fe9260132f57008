//! Arranges the servers, the machines and Cheolsu for the lessons that have a picture of their own.

use model::frame::Frame;
use model::ids::{ClientId, Endpoint, ServerId};

use super::space::Space;
use super::{Form, Layout, RUN_LABEL_HEIGHT, Seat};
use crate::graphics::geometry::Point;
use crate::story_view::shop::{Arrangement, Subject};

/// In a comparison, the name of the run takes Cheolsu's corner, and he stands this far to the right.
const BESIDE_RUN_LABEL: f64 = 246.0;

impl Layout {
    /// These pictures have fixed places, so they are only scaled to the available space.
    pub(super) fn of_shop(frame: &Frame, subject: Subject, clients: &[ClientId], form: Form) -> Layout {
        let is_wide = matches!(form, Form::Home | Form::Wide);
        let Arrangement { size, servers } = subject.arrangement(frame, is_wide);
        let seating = match form {
            Form::Stacked => form,
            _ if is_wide => Form::Home,
            _ => Form::HomePhone,
        };
        // The names of two stacked runs reach up from the customers' row.
        let size = if form == Form::Stacked { Point::new(size.x, size.y + RUN_LABEL_HEIGHT) } else { size };
        let cheolsu = &clients[..clients.len().min(1)];
        let mut layout = Layout::without_servers(&Space::of_size(seating, size), cheolsu);
        if form == Form::SideBySide {
            for (_, Seat { corner, anchor, .. }) in &mut layout.clients {
                (corner.x, anchor.x) = (corner.x + BESIDE_RUN_LABEL, anchor.x + BESIDE_RUN_LABEL);
            }
        }
        let mut layout = Layout {
            form: if form.is_comparison() { form } else { seating },
            shop: Some(subject),
            servers: servers.iter().map(|&(id, at, _)| (id, at)).collect(),
            scales: servers.iter().map(|&(id, _, scale)| (id, scale)).collect(),
            door: Some(Point::default()),
            ..layout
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
