//! Plays a run, and keeps a scene for each moment at which the picture changes.

use anyhow::{Result, bail};
use driver::Driver;
use model::frame::Frame;
use model::time::{Span, Time};
use model::wire::{FromWorker, ToWorker};
use scene::Scene;

use crate::stills;

/// Events that are closer together than this appear at once.
const TICK: Span = Span::from_ms(4);

/// How many times longer than in the simulation a shot lasts, by what moves in it.
const SLOWDOWN_OF_MESSAGES: f64 = 7.0;
const SLOWDOWN_OF_HEARTBEATS: f64 = 4.0;
const SLOWDOWN_OF_TIMERS: f64 = 0.7;

/// A wait between two messages keeps the pace of heartbeats for up to this many milliseconds of the film.
const SHORT_WAIT_MS: f64 = 200.0;

/// A shot in which nothing moves lasts at most this many milliseconds.
const STILL_MAX_MS: f64 = 600.0;

/// A moving part has a pose at least this often, in milliseconds of the film.
const POSE_MS: f64 = 130.0;

/// A scene in which only the messages and the timers move.
pub(crate) struct Shot {
    pub scene: Scene,
    /// The simulated times of their poses, which are `step_ms` of the film apart. There are at least two.
    pub times: Vec<Time>,
    pub step_ms: u32,
    /// Whether the film rests on this shot.
    pub is_stop: bool,
}

/// A shot whose end is still being found.
struct Cut {
    scene: Scene,
    until: Time,
    is_stop: bool,
}

impl Cut {
    fn looks_like(&self, other: &Scene) -> bool {
        self.scene == Scene { at: self.scene.at, ..other.clone() }
    }
}

impl Shot {
    fn new(Cut { scene, until, is_stop }: Cut) -> Shot {
        let us = until.since(scene.at).us() as i64;
        let ms = duration_ms(&scene, us as f64 / 1_000.0);
        let steps = (ms / POSE_MS).ceil().max(1.0) as i64;
        let times = (0..=steps).map(|step| Time::from_us(scene.at.us() + us * step / steps)).collect();
        Shot { scene, times, step_ms: (ms / steps as f64).round().max(1.0) as u32, is_stop }
    }
}

/// The shots from the first of `stops`, at which `driver` stands, to the last.
pub(crate) fn shots(
    mut driver: Driver,
    stops: &[Time],
    mut draw: impl FnMut(&Frame) -> Scene,
) -> Result<Vec<Shot>> {
    let mut cuts: Vec<Cut> = Vec::new();
    let mut now = stops[0];
    for &stop in stops {
        loop {
            now = stop.min(now + TICK);
            let is_stop = now == stop;
            let frame = match driver.receive(ToWorker::Advance { to: now }) {
                FromWorker::Frame(frame) => Some(frame),
                FromWorker::Unchanged { .. } if is_stop => Some(stills::frame(&mut driver, ToWorker::State)?),
                FromWorker::Unchanged { .. } => None,
                _ => bail!("the simulation did not advance"),
            };
            if let Some(last) = cuts.last_mut() {
                last.until = now;
            }
            let Some(frame) = frame else { continue };
            let scene = draw(&frame);
            if is_stop {
                // A heartbeat that stands still would look like news.
                let mut calm = scene.clone();
                calm.packets.retain(|shape| !shape.packet.kind.is_heartbeat());
                cuts.push(Cut { scene: calm, until: now, is_stop: true });
                cuts.push(Cut { scene, until: now, is_stop: false });
                break;
            }
            if !cuts.last().is_some_and(|last| last.looks_like(&scene)) {
                cuts.push(Cut { scene, until: now, is_stop: false });
            }
        }
    }
    Ok(cuts.into_iter().map(Shot::new).collect())
}

/// How long the film takes for this many milliseconds of a scene.
fn duration_ms(scene: &Scene, ms: f64) -> f64 {
    let mut flying = scene.packets.iter().filter(|shape| !shape.packet.held).peekable();
    match flying.peek().is_some() {
        true if flying.all(|shape| shape.packet.kind.is_heartbeat()) => SLOWDOWN_OF_HEARTBEATS * ms,
        true => SLOWDOWN_OF_MESSAGES * ms,
        false if scene.servers.iter().any(|server| server.timer.is_some()) => {
            f64::max(SLOWDOWN_OF_TIMERS * ms, f64::min(SLOWDOWN_OF_HEARTBEATS * ms, SHORT_WAIT_MS))
        }
        false => STILL_MAX_MS.min(SLOWDOWN_OF_MESSAGES * ms),
    }
}
