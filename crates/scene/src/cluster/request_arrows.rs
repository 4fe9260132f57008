//! The arrows that follow a customer's latest request.

use model::frame::{Frame, MessageKind};
use model::ids::Endpoint::{self, Client, Server};

use super::layout::{Lane, Layout};
use super::queries::is_down;
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::story_view::strip::cache_hit;

pub fn arrows(frame: &Frame, layout: &Layout) -> Vec<Arrow> {
    if layout.ring.is_none() || layout.form.is_comparison() || layout.has_crowd() {
        return Vec::new();
    }
    let request = frame.packets.iter().rfind(|packet| packet.kind == MessageKind::Request);
    let ways = match (request, cache_hit(frame)) {
        (Some(request), _) => vec![(ArrowKind::Dotted, request.from, request.to)],
        (None, Some(hit)) => vec![
            (ArrowKind::Solid, Client(hit.client), Server(hit.server)),
            (ArrowKind::Dotted, Server(hit.server), Client(hit.client)),
        ],
        (None, None) => Vec::from_iter(miss(frame).map(|(from, to)| (ArrowKind::Missed, from, to))),
    };
    let arrow = |(kind, from, to)| Some(Arrow { kind, path: layout.path(from, to, Lane::Outer)? });
    ways.into_iter().filter_map(arrow).collect()
}

/// A client that is waiting for a server that is down, and that server.
pub fn miss(frame: &Frame) -> Option<(Endpoint, Endpoint)> {
    let client = frame.clients.iter().find(|client| {
        let is_talking =
            frame.packets.iter().any(|packet| [packet.from, packet.to].contains(&Client(client.id)));
        client.requests.iter().any(|request| request.waiting)
            && !is_talking
            && is_down(frame, client.believed_leader)
    })?;
    Some((Client(client.id), Server(client.believed_leader)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::Form;
    use crate::cluster::tests::{frame, with_cache_hit};
    use model::frame::Role;

    fn kinds(frame: &Frame) -> Vec<ArrowKind> {
        arrows(frame, &Layout::of(frame, Form::Wide)).iter().map(|arrow| arrow.kind).collect()
    }

    #[test]
    fn a_cache_hit_has_an_arrow_in_each_direction() {
        assert_eq!(kinds(&with_cache_hit()), [ArrowKind::Solid, ArrowKind::Dotted]);
    }

    #[test]
    fn waiting_for_a_crashed_server_is_a_miss() {
        let mut frame = Frame { packets: Vec::new(), ..frame() };
        assert_eq!(kinds(&frame), []);
        frame.servers[0].role = Role::Down;
        assert_eq!(kinds(&frame), [ArrowKind::Missed]);
    }
}
