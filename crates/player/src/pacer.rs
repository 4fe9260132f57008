//! Turns screen time into simulated time. The player passes in the browser's time, so this module needs no
//! clock.
//!
//! # The model
//!
//! A *speed* is simulated time divided by screen time. One sentence is current at any moment, and the driver's
//! [`Outlook`] says when it ends. In every animation frame, the run plays at the lowest of three speeds:
//!
//! - The *reading* speed reaches the next sentence just when this one has been read.
//! - The *flight* speed keeps the quickest message on the screen long enough to be seen.
//! - The *cruising* speed shows one heartbeat a second. Once the sentence has been read and only routine messages
//!   fly, the pacer *hurries* instead, so that any wait takes the same short time.
//!
//! A repetition gets no reading time and no flight time: see [`super::repetitions`]. Nor does a *detour*, which is
//! whatever one of the longer games still does without a word, well after its sentence has been read. A speed that the
//! user has chosen replaces all these rules.
//!
//! Lessons 1 and 2 and recordings have a constant speed instead. `tests/it/watching.rs` measures how long messages
//! are visible in every lesson.

use model::frame::{Episode, Fact, Frame, Outlook, Packet, Role, Stride};
use model::ids::Endpoint;
use model::time::{Span, Time};
use model::wire::ToWorker;

use super::repetitions::Repetitions;

// These durations are screen time, in milliseconds.

/// A line has about eight words, and people read about four a second.
const LINE_MS: f64 = 2_000.0;
/// The Raft view tells several times as many steps, and its reader pauses to study one.
const DECISION_MS: f64 = 1_000.0;
/// After a new line, the picture takes this long to pick up speed, so that the eye can get back to it.
const MOMENT_MS: f64 = 700.0;
/// The eye needs half a second to find a moving symbol and follow it. The rest is a margin for slow animation frames.
const MESSAGE_MS: f64 = 600.0;
/// A routine message is only a sign of life. It must be noticed, but need not be followed.
const ROUTINE_MS: f64 = 400.0;
/// A hurried wait is still long enough to see the timers run down.
const WAIT_MS: f64 = 1_200.0;
/// Without a running timer, a wait shows nothing.
const STILL_WAIT_MS: f64 = 400.0;
/// A detour begins after this long. With its hurried wait and the next cause, no sentence stands for six seconds.
const DETOUR_AFTER_MS: f64 = 3_000.0;
/// The audience of a "what if" waits for its answer, and only a question stands on the slide meanwhile.
const WHAT_IF_DETOUR_AFTER_MS: f64 = 4_000.0;
/// A presenter waits for each step, so playing up to it takes a time within these limits.
const STEP_MS_MIN: f64 = 400.0;
const STEP_MS_MAX: f64 = 900.0;

/// The most that one animation frame accounts for, so that a stutter cannot swallow a message.
const FRAME_MS_MAX: f64 = 100.0;
/// The games under load show figures instead of messages. Nobody can read those in every animation frame, and a slow
/// phone needs the time for the moving dots.
const LOAD_TICK_MS: f64 = 75.0;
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
    /// `None` until the first outlook since playback has started.
    sentence: Option<Sentence>,
    repetitions: Repetitions,
    /// The speed at which the current wait is hurried through.
    hurry: Option<f64>,
}

/// The current sentence.
#[derive(Clone, Copy, Debug)]
struct Sentence {
    outlook: Outlook,
    shown_ms: f64,
    /// Whether it tells an action, or was on the screen when playback started.
    is_action: bool,
    is_repetition: bool,
}

/// The flight speeds of the messages on the screen. Each is `None` if there is no such message.
#[derive(Clone, Copy, Debug)]
struct Flights {
    news: Option<f64>,
    routine: Option<f64>,
}

impl Pacer {
    /// The simulated time to show in the animation frame at `now_ms`. `shown` is that of the previous one,
    /// and `reached` is how far the worker has come. A slow worker slows playback instead of building up a
    /// backlog.
    pub fn tick(&mut self, now_ms: f64, frame: &Frame, [shown, reached]: [Time; 2], viewer: Viewer) -> Time {
        let is_load_game = frame.load.is_some() && frame.game.is_some();
        if is_load_game && self.last_ms.is_some_and(|last_ms| now_ms - last_ms < LOAD_TICK_MS) {
            return shown.max(reached);
        }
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
            (None, Some(outlook)) => {
                let sentence = self.follow_sentence(outlook, frame, viewer.stride, elapsed_ms);
                (self.speed(sentence, frame, now, viewer), limit(sentence, viewer.stride, reached))
            }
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

    /// Notices a new sentence, and counts for how long the current one has been shown.
    fn follow_sentence(
        &mut self,
        outlook: Outlook,
        frame: &Frame,
        stride: Stride,
        elapsed_ms: f64,
    ) -> Sentence {
        let before = self.sentence.map(|sentence| sentence.outlook);
        let has_acted = before.is_none_or(|before| before.actions != outlook.actions);
        let is_rewound = before.is_some_and(|before| outlook.sentence < before.sentence);
        if has_acted || is_rewound {
            self.repetitions.forget();
        }
        if before != Some(outlook) {
            self.hurry = None;
        }
        let sentence = match self.sentence {
            Some(same) if same.outlook.sentence == outlook.sentence => {
                Sentence { outlook, shown_ms: same.shown_ms + elapsed_ms, ..same }
            }
            // The user has read a game's prompt before pressing its button.
            None if frame.game.as_ref().is_some_and(|game| game.waits) => {
                Sentence { outlook, shown_ms: LINE_MS, is_action: true, is_repetition: false }
            }
            _ => {
                // An episode merges its repetitions, so each of its lines is news, except one that only counts on.
                let may_repeat = stride != Stride::Episode || counts_customers(frame);
                let is_repetition = may_repeat && self.repetitions.see_sentence(frame, outlook.sentence);
                Sentence { outlook, shown_ms: 0.0, is_action: has_acted, is_repetition }
            }
        };
        self.sentence = Some(sentence);
        sentence
    }

    /// The lowest of the three speeds of the model.
    fn speed(&mut self, sentence: Sentence, frame: &Frame, now: Time, viewer: Viewer) -> f64 {
        let outlook = sentence.outlook;
        let goal = viewer.goal.filter(|goal| *goal > now);
        let end = goal.map_or(outlook.until, |goal| goal.min(outlook.until));
        let left_ms = (end.us() - now.us()).max(0) as f64 / 1_000.0;
        let is_prepared = outlook.is_prepared || goal.is_some();

        let reading = reading_speed(sentence, viewer.stride, left_ms);
        let flights = self.flight_speeds(sentence, frame);
        let is_watched = outlook.watched_until.is_some_and(|until| now < until);
        let is_idle = reading.is_none() && flights.news.is_none() && !is_watched;
        if is_idle && self.hurry.is_none() && (is_prepared || outlook.has_end) {
            self.hurry = hurrying_speed(left_ms, outlook, frame);
        }
        // After a quiet heartbeat interval, whatever happens next is news again.
        if !is_prepared && flights.news.is_none() && left_ms * 1_000.0 >= outlook.heartbeat_us as f64 {
            self.repetitions.forget();
        }
        self.pace = match (flights.news, self.hurry) {
            (None, Some(_)) => Pace::Fast,
            (None, None) if cruising_speed(outlook) >= 1.0 && !outlook.has_end => Pace::Normal,
            _ => Pace::Slow,
        };

        let (highest, routine) = match self.hurry {
            Some(hurry) => (hurry, None),
            None => (cruising_speed(outlook), flights.routine),
        };
        let lowest = [reading, flights.news, routine].into_iter().flatten().fold(highest, f64::min);
        lowest * picking_up(sentence, viewer.stride)
    }

    /// The message that brings the next sentence is news even if it is a heartbeat or a repetition.
    fn flight_speeds(&mut self, sentence: Sentence, frame: &Frame) -> Flights {
        let mut news = Vec::new();
        let mut routine = Vec::new();
        for packet in flying(frame) {
            let is_cause = sentence.outlook.cause_sent == Some(packet.sent) && !sentence.is_repetition;
            if is_detour(sentence, frame) && !is_cause {
                continue;
            }
            if is_cause || !is_routine(packet, frame) && !self.repetitions.see_message(packet) {
                news.push(packet);
            } else if is_routine(packet, frame) {
                routine.push(packet);
            }
        }
        let routine_ms = if sentence.outlook.watched_until.is_some() { MESSAGE_MS } else { ROUTINE_MS };
        Flights { news: flight_speed(news, MESSAGE_MS), routine: flight_speed(routine, routine_ms) }
    }
}

fn is_detour(sentence: Sentence, frame: &Frame) -> bool {
    if let Some(what_if) = &frame.what_if {
        return what_if.takeaway.is_none() && sentence.shown_ms > WHAT_IF_DETOUR_AFTER_MS;
    }
    let Some(game) = &frame.game else { return false };
    game.has_detours && game.ending.is_none() && sentence.shown_ms > DETOUR_AFTER_MS
}

fn counts_customers(frame: &Frame) -> bool {
    matches!(frame.episode.as_ref().and_then(Episode::newest_fact), Some(Fact::Served { .. }))
}

/// How much longer the sentence needs to be read.
fn unread_ms(sentence: Sentence, stride: Stride) -> f64 {
    let reading_ms = match stride {
        _ if sentence.is_repetition => 0.0,
        Stride::Raft if !sentence.is_action => DECISION_MS,
        _ => LINE_MS,
    };
    reading_ms - sentence.shown_ms
}

/// The speed at which `left_ms` of the run last until the sentence has been read. `None` once it has.
fn reading_speed(sentence: Sentence, stride: Stride, left_ms: f64) -> Option<f64> {
    let unread_ms = unread_ms(sentence, stride);
    (unread_ms > 0.0).then(|| left_ms / unread_ms)
}

/// The speed at which the quickest of these messages takes `flight_ms`.
fn flight_speed<'a>(packets: impl IntoIterator<Item = &'a Packet>, flight_ms: f64) -> Option<f64> {
    let shortest_us = packets.into_iter().map(|packet| packet.due.since(packet.sent).us()).min()?;
    Some(shortest_us as f64 / 1_000.0 / flight_ms)
}

/// Real time, or slower if the servers send more than one heartbeat a second.
fn cruising_speed(outlook: Outlook) -> f64 {
    (outlook.heartbeat_us as f64 / 1e6).min(1.0)
}

/// The speed at which a wait of `left_ms` takes its fixed time. `None` if the wait is too short to need one.
fn hurrying_speed(left_ms: f64, outlook: Outlook, frame: &Frame) -> Option<f64> {
    let has_timers = frame.servers.iter().any(|server| server.timer.is_some());
    let speed = left_ms / if has_timers { WAIT_MS } else { STILL_WAIT_MS };
    (speed > cruising_speed(outlook)).then_some(speed)
}

/// The share of its speed that the run has regained since a new line of an episode. It grows with the square of the
/// time, which looks like a start from rest.
fn picking_up(sentence: Sentence, stride: Stride) -> f64 {
    if stride == Stride::Episode && !sentence.is_action && !sentence.is_repetition && sentence.outlook.has_end
    {
        (sentence.shown_ms / MOMENT_MS).min(1.0).powi(2)
    } else {
        1.0
    }
}

/// The time that the next animation frame must not pass: the departure of the message that brings the next sentence,
/// or the end of a sentence that is still being read.
fn limit(sentence: Sentence, stride: Stride, reached: Time) -> Option<Time> {
    let departure = sentence.outlook.cause_sent.filter(|sent| *sent > reached);
    let end = (unread_ms(sentence, stride) > 0.0).then(|| sentence.outlook.until - Span::from_us(1));
    departure.into_iter().chain(end).min()
}

fn flying(frame: &Frame) -> impl Iterator<Item = &Packet> {
    frame.packets.iter().filter(|packet| !packet.held && packet.due > frame.at)
}

/// Whether servers send such messages all the time: heartbeats, and anything to a peer that they cannot reach.
fn is_routine(packet: &Packet, frame: &Frame) -> bool {
    let (Endpoint::Server(_), Endpoint::Server(to)) = (packet.from, packet.to) else { return false };
    let is_down = frame.servers.iter().any(|server| server.id == to && server.role == Role::Down);
    packet.kind.is_heartbeat() || packet.cut || is_down
}

pub(crate) fn has_only_heartbeats(frame: &Frame) -> bool {
    frame.has_cluster() && flying(frame).all(|packet| is_routine(packet, frame))
}

/// The user's speed, or that of a run that has no steps to follow.
fn constant_speed(frame: &Frame, viewer: Viewer) -> Option<f64> {
    let percent = frame.game.as_ref().and_then(|game| game.speed_percent).unwrap_or(100);
    let has_steps = frame.recorded.is_none() && frame.has_cluster();
    viewer.speed.or((!has_steps).then(|| f64::from(percent) / 100.0))
}

/// How long "Step forward" takes to reach the next step at `to`.
pub(crate) fn step_duration_ms(frame: &Frame, to: Time) -> f64 {
    let gap_ms = to.since(frame.at).us() as f64 / 1_000.0;
    let news = flying(frame).filter(|packet| !is_routine(packet, frame));
    flight_speed(news, MESSAGE_MS)
        .map_or(MESSAGE_MS, |speed| (gap_ms / speed).clamp(STEP_MS_MIN, STEP_MS_MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chosen_speed_is_obeyed_and_does_not_catch_up_after_gaps() {
        let (mut pacer, frame) = (Pacer::default(), Frame::default());
        let viewer = Viewer { stride: Stride::StoryView, speed: Some(2.0), goal: None };
        let mut advance = |now_ms| pacer.tick(now_ms, &frame, [Time::ZERO; 2], viewer).ms();
        assert_eq!(advance(1_000.0), 0, "the first animation frame starts the count");
        assert_eq!(advance(1_016.0), 32);
        assert_eq!(advance(1_216.0), 200, "a slow frame makes up for 100 ms at most");
        assert_eq!(advance(9_999.0), 0, "a page that was away goes on from where it was");
        assert_eq!(advance(9_990.0), 0, "a clock that goes back takes no time back");
    }
}
