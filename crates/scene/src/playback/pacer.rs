//! Turns screen time into simulated time. The player passes in the browser's time, so this module needs no
//! clock.
//!
//! Each sentence stays long enough to be read, and each message flies long enough to be seen. Once the
//! sentence has been read, the pacer hurries to the next one. If steps keep coming, it gives up on showing
//! each of them. A lesson's lines keep a fixed rhythm, whatever happens between them.

use model::frame::{Frame, Outlook, Packet, Role, Stride};
use model::ids::Endpoint;
use model::time::{Span, Time};
use model::wire::ToWorker;

// All durations in this module are screen time, in milliseconds.

/// The time from one line of a story to the next, and that from one detail to the next.
const LINE_MS: f64 = 2_000.0;
const DETAIL_MS: f64 = 1_000.0;
/// After a line of an episode, the run takes this long to pick up speed, so that its moment can be seen.
const MOMENT_MS: f64 = 700.0;
/// The time from one line of a lesson to the next, and the same while the run repeats the previous one.
const LESSON_LINE_MS: f64 = 1_800.0;
const REPEAT_MS: f64 = 900.0;
const MESSAGE_MS: f64 = 600.0;
const HEARTBEAT_MS: f64 = 400.0;
/// How long a wait takes after its sentence has been read.
const WAIT_MS: f64 = 1_200.0;
/// After this long without an action or a rest, the durations above halve with each second.
const PATIENCE_MS: f64 = 16_000.0;

/// The most that one animation frame accounts for.
const FRAME_MS_MAX: f64 = 100.0;
/// After a gap this long, the page was probably hidden. The run continues as if no time had passed.
const HIDDEN_MS: f64 = 500.0;

/// How playback compares to real time. The page captions it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pace {
    #[default]
    Normal,
    Slow,
    Fast,
}

/// How the user watches the run.
#[derive(Clone, Copy, Debug)]
pub struct Viewer {
    pub stride: Stride,
    /// A speed that replaces the pacing, in simulated seconds per second.
    pub speed: Option<f64>,
    /// The time that the run is being played to reach, such as the violation of a counterexample.
    pub goal: Option<Time>,
}

#[derive(Debug, Default)]
pub struct Pacer {
    last_ms: Option<f64>,
    pace: Pace,
    /// The outlook of the previous animation frame.
    outlook: Option<Outlook>,
    /// For how long the sentence has been shown.
    shown_ms: f64,
    /// Whether it came with an action.
    is_action: bool,
    /// The time since the last action or rest.
    busy_ms: f64,
    /// The speed at which the current wait is skipped.
    hurry: Option<f64>,
}

impl Pacer {
    /// The simulated time to show in the animation frame at `now_ms`. `shown` is that of the previous one,
    /// and `reached` is how far the worker has come. A slow worker slows playback instead of building up a
    /// backlog.
    pub fn tick(&mut self, now_ms: f64, frame: &Frame, [shown, reached]: [Time; 2], viewer: Viewer) -> Time {
        let gap_ms = self.last_ms.replace(now_ms).map_or(0.0, |last_ms| now_ms - last_ms);
        let elapsed_ms = if gap_ms > HIDDEN_MS { 0.0 } else { gap_ms.clamp(0.0, FRAME_MS_MAX) };
        // A recording skips idle periods, so the worker may be ahead.
        let now = shown.max(reached);
        let (speed, limit) = match (constant_speed(frame, viewer), frame.outlook) {
            (Some(speed), _) => {
                self.pace = if speed < 1.0 { Pace::Slow } else { Pace::Normal };
                // Recordings are slowed down by a constant factor, and keep their relative timing.
                (speed / f64::from(frame.recorded.as_ref().map_or(1, |recorded| recorded.slowdown)), None)
            }
            (None, Some(outlook)) => self.follow(outlook, frame, now, viewer, elapsed_ms),
            // Any later time makes the player ask the worker, which answers with an outlook.
            (None, None) => return reached + Span::from_us(1),
        };
        let after = |time: Time, ms: f64| time + Span::from_us((ms * speed * 1_000.0).ceil() as u64);
        let to = after(now, elapsed_ms).min(after(reached, FRAME_MS_MAX));
        limit.map_or(to, |limit| to.min(limit).max(reached))
    }

    /// The request that advances the run to `to`.
    pub fn request(&self, to: Time, frame: &Frame, viewer: Viewer) -> ToWorker {
        let stops_at_heartbeats = self.hurry.is_none();
        match constant_speed(frame, viewer) {
            Some(_) => ToWorker::Advance { to },
            None => ToWorker::AdvanceToStep { to, stride: viewer.stride, stops_at_heartbeats },
        }
    }

    pub fn pace(&self) -> Pace {
        self.pace
    }

    /// The speed, and the time that playback must not pass while the sentence is being read.
    fn follow(
        &mut self,
        outlook: Outlook,
        frame: &Frame,
        now: Time,
        viewer: Viewer,
        elapsed_ms: f64,
    ) -> (f64, Option<Time>) {
        let goal = viewer.goal.filter(|goal| *goal > now);
        let is_prepared = outlook.is_prepared || goal.is_some();
        let left_us = goal.map_or(outlook.until, |goal| goal.min(outlook.until)).us() - now.us();
        let (left_ms, messages) = (left_us.max(0) as f64 / 1_000.0, speed_for(frame, false));
        let is_rest = !is_prepared && messages.is_none() && left_us >= outlook.heartbeat_us as i64;
        self.count_time(outlook, is_rest, elapsed_ms);

        let patience = ((PATIENCE_MS - self.busy_ms) / 1_000.0).clamp(-8.0, 0.0).exp2();
        // A counterexample has the rhythm of a lesson.
        let is_lesson = viewer.stride == Stride::Episode
            && (frame.comparison.is_some() || frame.game.as_ref().is_some_and(|game| game.ending.is_none()));
        let line_ms = if outlook.is_repeat { REPEAT_MS } else { LESSON_LINE_MS };
        let reading_ms = match viewer.stride {
            _ if is_lesson => 0.8 * line_ms,
            Stride::Raft if !self.is_action => DETAIL_MS,
            _ => LINE_MS,
        };
        let unread_ms = reading_ms * patience - self.shown_ms;
        // Heartbeats come once a second, however often real servers send them.
        let usual = (outlook.heartbeat_us as f64 / 1e6).min(1.0);
        if unread_ms <= 0.0 && messages.is_none() && (is_prepared || outlook.has_end) {
            self.hurry = self.hurry.or(Some(left_ms / (WAIT_MS * patience)).filter(|hurry| *hurry > usual));
        }
        let limits = [
            messages.map(|speed| speed / patience),
            speed_for(frame, true).filter(|_| self.hurry.is_none()).map(|speed| speed / patience),
            (unread_ms > 0.0).then(|| left_ms / unread_ms),
        ];
        let speed = limits.into_iter().flatten().fold(self.hurry.unwrap_or(usual / patience), f64::min);
        self.pace = match (messages, self.hurry) {
            (None, Some(_)) => Pace::Fast,
            (None, None) if usual >= 1.0 && !outlook.has_end => Pace::Normal,
            _ => Pace::Slow,
        };
        let lingers = viewer.stride == Stride::Episode && !self.is_action && outlook.has_end;
        let moment = if lingers { (self.shown_ms / MOMENT_MS).min(1.0).powi(2) } else { 1.0 };
        let speed = speed * moment;
        let needed = needed_speed(left_ms, line_ms - self.shown_ms, outlook);
        let speed =
            if is_lesson && (is_prepared || outlook.has_end) { speed.max(needed * moment) } else { speed };
        self.pace = if is_lesson && speed > 1.0 { Pace::Fast } else { self.pace };
        (speed, (unread_ms > 0.0).then(|| outlook.until - Span::from_us(1)))
    }

    fn count_time(&mut self, outlook: Outlook, is_rest: bool, elapsed_ms: f64) {
        let before = self.outlook.replace(outlook);
        let has_acted = before.is_none_or(|before| before.actions != outlook.actions);
        let is_new = has_acted || before.is_some_and(|before| before.sentence != outlook.sentence);
        self.is_action = has_acted || self.is_action && !is_new;
        self.shown_ms = if is_new { 0.0 } else { self.shown_ms + elapsed_ms };
        self.busy_ms = if has_acted || is_rest { 0.0 } else { self.busy_ms + elapsed_ms };
        self.hurry.take_if(|_| before != Some(outlook));
    }
}

/// The speed that covers `left_ms` of the run in `time_ms`. It is highest at first, so that the messages which
/// lead to the next line can be seen.
fn needed_speed(left_ms: f64, time_ms: f64, outlook: Outlook) -> f64 {
    let haste = (4_000.0 * left_ms / outlook.heartbeat_us as f64).clamp(1.0, 4.0);
    haste * left_ms / time_ms.max(FRAME_MS_MAX)
}

/// The user's speed, or that of a run that has no steps to follow.
fn constant_speed(frame: &Frame, viewer: Viewer) -> Option<f64> {
    let percent = frame.game.as_ref().and_then(|game| game.speed_percent).unwrap_or(100);
    let has_steps = frame.recorded.is_none() && frame.has_cluster();
    viewer.speed.or((!has_steps).then(|| f64::from(percent) / 100.0))
}

/// How long "Step forward" takes to reach the next step at `to`.
pub fn step_duration_ms(frame: &Frame, to: Time) -> f64 {
    let gap_ms = to.since(frame.at).us() as f64 / 1_000.0;
    speed_for(frame, false).map_or(MESSAGE_MS, |speed| (gap_ms / speed).clamp(HEARTBEAT_MS, 900.0))
}

/// The speed at which the quickest heartbeat in flight, or the quickest other message, can be seen. Servers
/// keep sending entries to a peer that they cannot reach, so those get no more time than a heartbeat.
fn speed_for(frame: &Frame, are_heartbeats: bool) -> Option<f64> {
    let is_down = |id| frame.servers.iter().any(|server| server.id == id && server.role == Role::Down);
    let is_routine = |packet: &Packet| match (packet.from, packet.to) {
        (Endpoint::Server(_), Endpoint::Server(to)) => {
            packet.kind.is_heartbeat() || packet.cut || is_down(to)
        }
        _ => false,
    };
    let flying = frame.packets.iter().filter(|packet| !packet.held && packet.due > frame.at);
    let flights = flying.filter(|packet| is_routine(packet) == are_heartbeats);
    let shortest_us = flights.map(|packet| packet.due.since(packet.sent).us()).min()?;
    Some(shortest_us as f64 / 1_000.0 / if are_heartbeats { HEARTBEAT_MS } else { MESSAGE_MS })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::frame;

    #[test]
    fn a_chosen_speed_is_obeyed_and_does_not_catch_up_after_gaps() {
        let (mut pacer, frame) = (Pacer::default(), frame());
        let viewer = Viewer { stride: Stride::Story, speed: Some(2.0), goal: None };
        let mut advance = |now_ms| pacer.tick(now_ms, &frame, [Time::ZERO; 2], viewer).ms();
        assert_eq!(advance(1_000.0), 0, "the first animation frame starts the count");
        assert_eq!(advance(1_016.0), 32);
        assert_eq!(advance(1_216.0), 200, "a slow frame makes up for 100 ms at most");
        assert_eq!(advance(9_999.0), 0, "a page that was away goes on from where it was");
        assert_eq!(advance(9_990.0), 0, "a clock that goes back takes no time back");
    }
}
