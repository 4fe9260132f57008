//! The arrows that follow a customer's latest request.

use model::frame::{Frame, MessageKind};
use model::ids::Endpoint::{self, Client, Server};

use super::layout::{Lane, Layout};
use super::smooth_path;
use crate::graphics::arrow::{Arrow, ArrowKind};

pub(crate) fn arrows(frame: &Frame, layout: &Layout) -> Vec<Arrow> {
    if layout.ring.is_none() || layout.form.is_comparison() || layout.has_crowd() {
        return Vec::new();
    }
    let request = frame.packets.iter().rfind(|packet| packet.kind == MessageKind::Request);
    let request = request.map(|request| (ArrowKind::Dotted, request.from, request.to));
    let way = request.or_else(|| miss(frame).map(|(from, to)| (ArrowKind::Missed, from, to)));
    let arrow = |(kind, from, to)| Some(Arrow { kind, path: smooth_path(layout, from, to, Lane::Outer)? });
    Vec::from_iter(way.and_then(arrow))
}

/// A client that is waiting for a server that is down, and that server.
pub(crate) fn miss(frame: &Frame) -> Option<(Endpoint, Endpoint)> {
    let client = frame.clients.iter().find(|client| {
        let is_talking =
            frame.packets.iter().any(|packet| [packet.from, packet.to].contains(&Client(client.id)));
        client.requests.iter().any(|request| request.waiting)
            && !is_talking
            && frame.is_down(client.believed_leader)
    })?;
    Some((Client(client.id), Server(client.believed_leader)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::Form;
    use crate::cluster::tests::frame;
    use model::frame::Role;

    fn kinds(frame: &Frame) -> Vec<ArrowKind> {
        arrows(frame, &Layout::of(frame, Form::Wide)).iter().map(|arrow| arrow.kind).collect()
    }

    #[test]
    fn waiting_for_a_crashed_server_is_a_miss() {
        let mut frame = Frame { packets: Vec::new(), ..frame() };
        assert_eq!(kinds(&frame), []);
        frame.servers[0].role = Role::Down;
        assert_eq!(kinds(&frame), [ArrowKind::Missed]);
    }
}
