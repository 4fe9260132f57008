//! The speeds that suit a frame when the user has not chosen one. The `Pacer` selects among them.

use model::frame::{DiskSpeed, Frame, Packet, Role, Server, WhatIf};
use model::ids::{ClientId, Endpoint};
use model::time::Span;

pub const BUSY: f64 = 0.5;
const NORMAL: f64 = 1.0;
const FAST: f64 = 2.0;
/// Lesson games play faster, because the user is waiting for the outcome of a decision.
const IDLE_GAME: f64 = 3.0;

/// The event that an idle cluster is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// There is no leader, and the election timers are running.
    ElectionTimeout,
    /// This client has no reply, and has not sent its request again yet.
    Retry(ClientId),
}

/// The speed without pauses for single events, in simulated seconds per second.
pub fn auto_speed(frame: &Frame) -> f64 {
    own_speed(frame).unwrap_or_else(|| match decisive_packets(frame).next() {
        Some(_) => busy_speed(frame),
        None => idle_speed(frame),
    })
}

/// The speed of a run that is not paced by its events.
pub(super) fn own_speed(frame: &Frame) -> Option<f64> {
    let percent = frame.game.as_ref().and_then(|game| game.speed_percent);
    // Recordings are already slowed down by a constant factor, and keep their relative timing.
    let is_steady = frame.recorded.is_some() || !frame.has_cluster();
    percent.map(|percent| f64::from(percent) / 100.0).or(is_steady.then_some(NORMAL))
}

/// The highest speed while something is happening.
pub(super) fn busy_speed(frame: &Frame) -> f64 {
    let is_closed = frame.what_if.as_ref().is_some_and(|sandbox| sandbox.is_unavailable);
    BUSY * if is_closed { election_scale(frame) } else { heartbeat_scale(frame) }
}

/// The speed while only heartbeats are in flight.
pub(super) fn idle_speed(frame: &Frame) -> f64 {
    match (frame.game.is_some(), wait(frame)) {
        (true, _) => IDLE_GAME,
        (false, Some(_)) => FAST * election_scale(frame),
        (false, None) => NORMAL * heartbeat_scale(frame),
    }
}

pub(super) fn wait(frame: &Frame) -> Option<Wait> {
    // A leader whose disk hangs is about to be replaced, so it does not count.
    let leads = |server: &Server| server.role == Role::Leader && server.disk_speed != DiskSpeed::Hangs;
    if !frame.servers.iter().any(leads) && frame.servers.iter().any(|server| server.timer.is_some()) {
        return Some(Wait::ElectionTimeout);
    }
    let waiting = frame.clients.iter().find(|client| client.requests.iter().any(|request| request.waiting));
    waiting.map(|client| Wait::Retry(client.id))
}

/// The messages in flight that are worth slowing down for. Servers keep sending to a peer that they cannot
/// reach, so such messages do not count. A client's message counts even if it will be lost.
pub(super) fn decisive_packets(frame: &Frame) -> impl Iterator<Item = &Packet> {
    let is_up = |id| frame.servers.iter().any(|server| server.id == id && server.role != Role::Down);
    frame.packets.iter().filter(move |packet| {
        let is_futile = match (packet.from, packet.to) {
            (Endpoint::Server(_), Endpoint::Server(to)) => packet.cut || !is_up(to),
            _ => false,
        };
        !packet.held && !packet.kind.is_heartbeat() && !is_futile
    })
}

/// The sandbox can use realistic timeouts. This factor makes its heartbeat interval last a second.
fn heartbeat_scale(frame: &Frame) -> f64 {
    scale(frame, 1_000.0, |sandbox| sandbox.heartbeat)
}

/// The factor that makes the sandbox's election timeout last three seconds.
fn election_scale(frame: &Frame) -> f64 {
    scale(frame, 3_000.0, |sandbox| sandbox.election)
}

fn scale(frame: &Frame, usual_ms: f64, span: fn(&WhatIf) -> Span) -> f64 {
    frame.what_if.as_ref().map_or(1.0, |sandbox| (span(sandbox).ms() as f64 / usual_ms).min(1.0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::tests::frame;

    #[test]
    fn real_servers_are_shown_in_slow_motion() {
        let (heartbeat, election) = (Span::from_ms(100), Span::from_ms(1_500));
        let mut frame =
            Frame { what_if: Some(WhatIf { heartbeat, election, ..WhatIf::default() }), ..frame() };
        assert_eq!(auto_speed(&frame), BUSY * 0.1);
        frame.what_if.as_mut().expect("the sandbox").is_unavailable = true;
        assert_eq!(auto_speed(&frame), BUSY / 2.0, "nobody wants to wait as long for an election");
        frame.packets.clear();
        frame.clients.clear();
        assert_eq!(auto_speed(&frame), NORMAL * 0.1);
        frame.servers[0].disk_speed = DiskSpeed::Hangs;
        assert_eq!(auto_speed(&frame), FAST / 2.0, "it will make way");
    }
}
