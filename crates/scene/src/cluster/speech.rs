//! Decides what the speech bubbles of servers and customers contain. `bubble.rs` draws them.

use model::frame::{self, Frame, MessageKind, Promise, Verdict};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;

use super::layout::Layout;

/// The content of a server's or a customer's speech bubble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Speech {
    /// A candidate asks for votes, or a leader asserts its lead. Holds the key of the text.
    Slogan(&'static str),
    /// The customer's balance in won, if another server has a different one.
    Balance(i64),
    /// A message between a customer and a server, while it is in flight.
    Message(Box<frame::Packet>),
}

/// The speech bubble for the last client request or reply that `speaker` has in flight, if the layout
/// has room for it.
pub(super) fn message_of(frame: &Frame, speaker: Endpoint, layout: &Layout) -> Option<Speech> {
    // A layout with strips shows these messages as arrows instead. In a narrow one, they would cover a neighbour.
    let has_room = !layout.has_crowd()
        && !layout.is_narrow()
        && !layout.form.is_comparison()
        && layout.log_area.is_none()
        && layout.strips.is_empty();
    let has_bubble = |packet: &frame::Packet| {
        matches!(packet.kind, MessageKind::Request | MessageKind::Answer | MessageKind::Redirect)
    };
    let mut spoken = frame.packets.iter().filter(|packet| has_bubble(packet) && !packet.held);
    spoken
        .rfind(|packet| packet.from == speaker)
        .filter(|_| has_room)
        .map(|packet| Speech::Message(Box::new(packet.clone())))
}

/// Whether the server has heartbeats in flight in the lesson that introduces them. Elsewhere they have no
/// label.
pub(super) fn announces_heartbeat(frame: &Frame, server: &frame::Server) -> bool {
    let is_own = |packet: &frame::Packet| {
        packet.kind == MessageKind::Heartbeat && packet.from == Endpoint::Server(server.id)
    };
    frame.game.as_ref().is_some_and(|game| game.lesson == LessonId::Heartbeat)
        && frame.packets.iter().any(is_own)
}

/// The customer's balance on this server, if another server has a different one for a reason other than
/// replication lag. `None` with several customers, because there is no room to say whose balance it is.
/// Also `None` if `is_comparison` is set and the customer's own account shows the violation, as in a
/// comparison.
pub(super) fn disputed_balance(frame: &Frame, server: &frame::Server, is_comparison: bool) -> Option<i64> {
    let [client] = frame.clients.as_slice() else { return None };
    if is_comparison && client.account.has_violation {
        return None;
    }
    let balance = |server: ServerId| {
        let mut accounts = frame.accounts.iter();
        accounts.find(|account| account.server == server && account.owner == client.name).map(|it| it.money)
    };
    let here = balance(server.id)?;
    let is_divergence =
        |promise: &Promise| promise.name == PromiseId::SameOrder && promise.verdict == Verdict::Broken;
    let have_diverged = frame.promises.iter().any(is_divergence);
    let mut equals = frame.servers.iter().filter(|other| have_diverged || other.applied == server.applied);
    equals.any(|other| balance(other.id).is_some_and(|there| there != here)).then_some(here)
}
