//! Paces playback by its events, so that each lasts long enough to be seen.
//!
//! Every step of the protocol is a message, so the pacer slows down until a message's flight takes about a
//! second. After a change such as a commit it stays slow for that long, even if no message follows. Idle
//! waiting is hurried. If events keep coming, it gives up on showing each of them.

use model::frame::{Change, ChangeKind, Frame, Role};
use model::time::Time;

use super::auto_speed::{Wait, busy_speed, decisive_packets, idle_speed, own_speed, wait};
use super::clock::{self, PlaybackClock};

/// The real time that an event gets, in milliseconds.
const EVENT_MS: f64 = 900.0;

/// Slow motion ends after this much real time, which is enough for an election and a purchase.
const SLOW_MOTION_MS_MAX: f64 = 16_000.0;

/// After this much real time without an event, slow motion is available again.
const QUIET_MS: f64 = 1_500.0;

/// The shortest real time that "Step forward" takes. The longest is [`EVENT_MS`].
const STEP_MS_MIN: f64 = 400.0;

/// How playback compares to its usual speed. The page captions it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pace {
    #[default]
    Normal,
    Slow,
    Hurried(Wait),
}

#[derive(Debug, Default)]
pub struct Pacer {
    clock: PlaybackClock,
    pace: Pace,
    /// The number of events in the previous frame.
    event_count: Option<u64>,
    /// The real time for which playback must still stay slow after a change.
    hold_ms: f64,
    /// The real time spent in slow motion since the last quiet period.
    slow_ms: f64,
    /// The real time since the last event.
    quiet_ms: f64,
}

impl Pacer {
    /// The simulated microseconds by which the run advances in the animation frame at `now_ms`. A
    /// `chosen` speed replaces the pacing.
    pub fn step_us(&mut self, now_ms: f64, frame: &Frame, chosen: Option<f64>) -> i64 {
        let elapsed_ms = self.clock.tick(now_ms);
        let (target, pace) = match chosen.or_else(|| own_speed(frame)) {
            Some(speed) => (speed, if speed < 1.0 { Pace::Slow } else { Pace::Normal }),
            None => self.choose_speed(frame, elapsed_ms),
        };
        self.pace = pace;
        self.event_count = Some(frame.event_count);
        // Slow down recordings so that messages are visible.
        let slowdown = frame.recorded.as_ref().map_or(1, |recorded| recorded.slowdown);
        clock::simulated_us(elapsed_ms, self.clock.ease_to(target / f64::from(slowdown), elapsed_ms))
    }

    /// Makes slow motion available again, so that the user sees the effects of a new action.
    pub fn on_action(&mut self) {
        self.slow_ms = 0.0;
    }

    pub fn pace(&self) -> Pace {
        self.pace
    }

    /// The current speed, in simulated seconds per second.
    pub fn speed(&self) -> f64 {
        self.clock.speed().unwrap_or(1.0)
    }

    /// Whether the run must stop at each line of the event list. With realistic latencies, one animation
    /// frame at the idle speed would otherwise skip a whole election.
    pub fn needs_every_line(&self, frame: &Frame) -> bool {
        own_speed(frame).is_none() && self.slow_ms < SLOW_MOTION_MS_MAX
    }

    fn choose_speed(&mut self, frame: &Frame, elapsed_ms: f64) -> (f64, Pace) {
        let is_new = |change: &&Change| self.event_count.is_some_and(|seen| change.event_number > seen);
        let has_changed = frame.changes.iter().filter(is_new).any(|change| deserves_time(change, frame));
        self.hold_ms = if has_changed { EVENT_MS } else { self.hold_ms - elapsed_ms };
        let flight = flight_speed(frame);
        let hold = (self.hold_ms > 0.0).then(|| self.speed().min(busy_speed(frame)));
        let idle = idle_speed(frame);
        let Some(slow) = flight.into_iter().chain(hold).reduce(f64::min) else {
            self.quiet_ms += elapsed_ms;
            if self.quiet_ms >= QUIET_MS {
                self.slow_ms = 0.0;
            }
            // A short gap between two events, such as a write to disk, ends before the speed has risen.
            let has_sped_up = self.speed() >= idle / 2.0;
            let pace = match wait(frame) {
                Some(wait) if has_sped_up => Pace::Hurried(wait),
                _ if self.speed() < 1.0 => Pace::Slow,
                _ => Pace::Normal,
            };
            return (idle, pace);
        };
        self.quiet_ms = 0.0;
        self.slow_ms += elapsed_ms;
        let speed = if self.slow_ms < SLOW_MOTION_MS_MAX { slow.min(idle) } else { busy_speed(frame) };
        (speed, if speed < 1.0 { Pace::Slow } else { Pace::Normal })
    }
}

/// The real milliseconds that "Step forward" takes to reach the next line at `to`.
pub fn step_duration_ms(frame: &Frame, to: Time) -> f64 {
    let gap_ms = to.since(frame.at).us() as f64 / 1_000.0;
    (gap_ms / flight_speed(frame).unwrap_or(busy_speed(frame))).clamp(STEP_MS_MIN, EVENT_MS)
}

/// The speed at which the quickest decisive message takes [`EVENT_MS`].
fn flight_speed(frame: &Frame) -> Option<f64> {
    let flights = decisive_packets(frame).filter(|packet| packet.due > frame.at);
    let shortest_us = flights.map(|packet| packet.due.since(packet.sent).us()).min()?;
    Some(shortest_us as f64 / 1_000.0 / EVENT_MS)
}

fn deserves_time(change: &Change, frame: &Frame) -> bool {
    match change.kind {
        // Followers only repeat what the leader has already shown.
        ChangeKind::Appended { .. } | ChangeKind::Committed { .. } => {
            frame.servers.iter().any(|server| server.id == change.server && server.role == Role::Leader)
        }
        // A vote gets its time on the way back to the candidate.
        ChangeKind::Voted { .. } => false,
        ChangeKind::Truncated { .. }
        | ChangeKind::NextIndexBack { .. }
        | ChangeKind::CacheHit { .. }
        | ChangeKind::TimedOut
        | ChangeKind::Elected => true,
    }
}
