//! Plays a run to a given time as the page would, but with ticks of a fixed length. Films are recorded with it.

use model::frame::{Frame, Stride};
use model::time::Time;
use model::wire::{FromWorker, ToWorker};

use crate::pacer::{Pacer, Viewer};

pub struct SteadyPlayback {
    pacer: Pacer,
    viewer: Viewer,
    end: Time,
    tick_ms: u32,
    ticks: u32,
    wanted: Time,
    reached: Time,
}

impl SteadyPlayback {
    /// `goal` is as in [`Viewer`].
    pub fn new(start: Time, end: Time, goal: Option<Time>, tick_ms: u32) -> SteadyPlayback {
        let viewer = Viewer { stride: Stride::Episode, speed: None, goal };
        SteadyPlayback {
            pacer: Pacer::default(),
            viewer,
            end,
            tick_ms,
            ticks: 0,
            wanted: start,
            reached: start,
        }
    }

    pub fn now(&self) -> Time {
        self.reached
    }

    pub fn is_over(&self) -> bool {
        self.reached >= self.end
    }

    /// The request of the next tick. Its reply goes to [`SteadyPlayback::receive`].
    pub fn tick(&mut self, shown: &Frame) -> ToWorker {
        let now_ms = f64::from(self.tick_ms * self.ticks);
        self.ticks += 1;
        self.wanted = self.pacer.tick(now_ms, shown, [self.wanted, self.reached], self.viewer).min(self.end);
        self.pacer.request(self.wanted, shown, self.viewer)
    }

    /// Returns the frame to show from now on, if the picture has changed.
    pub fn receive(&mut self, reply: FromWorker) -> Option<Frame> {
        match reply {
            FromWorker::Frame(frame) => {
                // The run stops at each line, even if more time was asked for.
                (self.wanted, self.reached) = (frame.at, frame.at);
                Some(frame)
            }
            FromWorker::Unchanged { at, .. } => {
                self.reached = at;
                None
            }
            _ => panic!("an advance is answered by Frame or Unchanged"),
        }
    }
}
