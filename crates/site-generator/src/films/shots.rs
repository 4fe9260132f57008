//! Plays a run, and keeps a scene for each moment at which the picture changes.

use anyhow::{Result, bail};
use driver::Driver;
use model::frame::Frame;
use model::time::{Span, Time};
use model::wire::{FromWorker, ToWorker};
use scene::Scene;

/// Events that are closer together than this appear at once.
const TICK: Span = Span::from_ms(4);

/// A scene that lasts from `scene.at` to `until`. Meanwhile only its messages and timers move.
pub struct Shot {
    pub scene: Scene,
    pub until: Time,
    /// Whether the film rests on this shot, which then takes no time.
    pub is_stop: bool,
}

/// The shots from the first of `stops`, at which `driver` stands, to the last.
pub fn shots(mut driver: Driver, stops: &[Time], mut draw: impl FnMut(&Frame) -> Scene) -> Result<Vec<Shot>> {
    let (mut shots, mut now): (Vec<Shot>, Time) = (Vec::new(), stops[0]);
    for &stop in stops {
        loop {
            now = stop.min(now + TICK);
            let is_stop = now == stop;
            let frame = match driver.receive(ToWorker::Advance { to: now }) {
                FromWorker::Frame(frame) => Some(frame),
                FromWorker::Unchanged { .. } if is_stop => {
                    Some(crate::stills::frame(&mut driver, ToWorker::State)?)
                }
                FromWorker::Unchanged { .. } => None,
                _ => bail!("the simulation did not advance"),
            };
            if let Some(last) = shots.last_mut() {
                last.until = now;
            }
            let is_new = |scene: &Scene| {
                is_stop
                    || shots
                        .last()
                        .is_none_or(|last| last.scene != Scene { at: last.scene.at, ..scene.clone() })
            };
            if let Some(scene) = frame.map(|frame| draw(&frame)).filter(is_new) {
                if is_stop {
                    // A heartbeat that stands still would look like news.
                    let mut scene = scene.clone();
                    scene.packets.retain(|shape| !shape.packet.kind.is_heartbeat());
                    shots.push(Shot { scene, until: now, is_stop });
                }
                shots.push(Shot { scene, until: now, is_stop: false });
            }
            if is_stop {
                break;
            }
        }
    }
    Ok(shots)
}
