//! Queries about the cluster in a frame: who keeps the accounts, who is isolated, and which links are held.
//! They need no layout, so the panels use them too.

use model::frame::{self, Frame, HostKind, Role};
use model::ids::{Endpoint, ServerId};
use model::rules::{WebState, Writes};

/// True under the wrong rule `writes=any-server`. Every server then accepts writes, so none is drawn as
/// the leader.
pub fn all_accept_writes(frame: &Frame) -> bool {
    frame.rules.writes == Writes::AnyServer
}

/// True outside a lesson's game, which shows only what it has introduced so far, and outside a recording,
/// which reveals neither reply caches nor all votes.
pub fn is_outside_lesson(frame: &Frame) -> bool {
    frame.game.is_none() && frame.recorded.is_none()
}

/// The servers that keep the accounts: every server of a cluster; otherwise the single server or
/// the database. Under the wrong rule `web-state=in-web-servers`, each web server keeps its own.
pub fn servers_with_accounts(frame: &Frame) -> Vec<ServerId> {
    let in_web_servers = frame.rules.web_state == WebState::InWebServers;
    let keeps = |host: &&frame::Host| match host.kind {
        HostKind::Server => true,
        HostKind::Web => in_web_servers,
        HostKind::Database => !in_web_servers,
    };
    let machines = frame.hosts.iter().filter(keeps).map(|host| host.id);
    frame.server_ids().chain(machines).collect()
}

/// The server with the newest state: the one that has applied the most entries, or the only machine
/// that keeps the accounts. `None` if several machines keep accounts of their own, because none of
/// them is authoritative.
pub fn newest(frame: &Frame) -> Option<ServerId> {
    let up = frame.servers.iter().filter(|server| server.role != Role::Down);
    let server = up.max_by_key(|server| server.applied).map(|server| server.id);
    let sole_holder = || match servers_with_accounts(frame).as_slice() {
        [keeper] if !frame.is_down(*keeper) => Some(*keeper),
        _ => None,
    };
    server.or_else(sole_holder)
}

/// True if a server is cut off from all others.
pub fn is_isolated(frame: &Frame, id: ServerId) -> bool {
    let mut others = frame.server_ids().filter(|other| *other != id).peekable();
    others.peek().is_some() && others.all(|other| frame.is_cut(id, other) && frame.is_cut(other, id))
}

/// True if messages from `from` to `to` are delayed until the link is released.
pub fn is_held(frame: &Frame, from: ServerId, to: ServerId) -> bool {
    let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
    frame.links.iter().any(|link| link.held && link.from == from && link.to == to)
}

/// True if a message is held, or is on its way to the gate of a held link.
pub fn will_wait(frame: &Frame, packet: &frame::Packet) -> bool {
    packet.held
        || frame.links.iter().any(|link| link.held && (link.from, link.to) == (packet.from, packet.to))
}

/// True if no purchase can succeed in lessons 1 and 2, because the machines that it needs are down.
pub fn is_closed(frame: &Frame) -> bool {
    let is_up = |kind| frame.hosts.iter().any(|host| host.kind == kind && host.up);
    let has_data = frame.rules.web_state == WebState::InWebServers || is_up(HostKind::Database);
    let can_sell = is_up(HostKind::Server) || is_up(HostKind::Web) && has_data;
    !frame.hosts.is_empty() && !can_sell
}
