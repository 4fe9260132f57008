//! Picks the playback speed when the user has not chosen one. The player runs slowly while an important
//! message is in flight, and fast while the cluster is idle without a leader.

use model::frame::{DiskSpeed, Frame, Role, Server, WhatIf};
use model::time::Span;

const SLOW: f64 = 0.2;
pub const GAME: f64 = 0.5;
const NORMAL: f64 = 1.0;
const FAST: f64 = 2.0;

/// The playback speed, in simulated seconds per second.
pub fn auto_speed(frame: &Frame) -> f64 {
    if let Some(percent) = frame.game.as_ref().and_then(|game| game.speed_percent) {
        return f64::from(percent) / 100.0;
    }
    // Recordings are already slowed down by a constant factor, and keep their relative timing.
    if frame.recorded.is_some() {
        return NORMAL;
    }
    // The sandbox can use realistic timeouts. Slow it down, so that a heartbeat interval still takes a
    // second and an election timeout three.
    let slower = |usual_ms: f64, span: fn(&WhatIf) -> Span| {
        frame.what_if.as_ref().map_or(1.0, |sandbox| (span(sandbox).ms() as f64 / usual_ms).min(1.0))
    };
    let (heartbeat, election) =
        (slower(1_000.0, |sandbox| sandbox.heartbeat), slower(3_000.0, |sandbox| sandbox.election));
    let is_closed = frame.what_if.as_ref().is_some_and(|sandbox| sandbox.is_unavailable);
    let is_decisive = frame.packets.iter().any(|packet| !packet.held && !packet.kind.is_heartbeat());
    // A leader whose disk hangs is about to be replaced, so it does not count.
    let leads = |server: &Server| server.role == Role::Leader && server.disk_speed != DiskSpeed::Hangs;
    let has_leader = frame.servers.iter().any(leads);
    match (frame.has_cluster(), is_decisive, frame.game.is_some()) {
        (false, ..) => NORMAL,
        // Lesson games play faster, because the user is waiting for the outcome of a decision.
        (true, true, true) => GAME,
        (true, false, true) => 1.5 * FAST,
        (true, true, false) => SLOW * if is_closed { election } else { heartbeat },
        (true, false, false) => {
            if has_leader {
                NORMAL * heartbeat
            } else {
                FAST * election
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::tests::frame;

    #[test]
    fn purchases_play_slowly_and_leaderless_idling_fast() {
        let mut frame = frame();
        assert_eq!(auto_speed(&frame), SLOW, "votes and a purchase are in flight");
        frame.packets.retain(|packet| packet.kind.is_heartbeat());
        assert_eq!(auto_speed(&frame), NORMAL);
        frame.servers[0].role = Role::Down;
        assert_eq!(auto_speed(&frame), FAST);
    }

    #[test]
    fn real_servers_are_shown_in_slow_motion() {
        let (heartbeat, election) = (Span::from_ms(100), Span::from_ms(1_500));
        let mut frame =
            Frame { what_if: Some(WhatIf { heartbeat, election, ..WhatIf::default() }), ..frame() };
        assert_eq!(auto_speed(&frame), SLOW * 0.1);
        frame.what_if.as_mut().expect("the sandbox").is_unavailable = true;
        assert_eq!(auto_speed(&frame), SLOW / 2.0, "nobody wants to wait as long for an election");
        frame.packets.clear();
        assert_eq!(auto_speed(&frame), NORMAL * 0.1);
        frame.servers[0].disk_speed = DiskSpeed::Hangs;
        assert_eq!(auto_speed(&frame), FAST / 2.0, "it will make way");
    }
}
