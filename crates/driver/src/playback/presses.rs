//! Opens a run at one press of a slide.

use model::frame::{ProgressMarks, Stride};
use model::wire::Start;

use super::Driver;

impl Driver {
    pub(super) fn load_step(&mut self, start: &Start, stride: Stride, steps: u16, total: u16) {
        *self = Driver {
            has_other_engine: self.has_other_engine,
            cited_progress: Driver::at_first_picture(start, stride).progress_cited_in(total),
            ..Driver::at_first_picture(start, stride)
        };
        (0..steps).for_each(|_| self.next_step(stride));
    }

    fn at_first_picture(start: &Start, stride: Stride) -> Driver {
        let mut driver = Driver { stride, is_slide: true, ..Driver::of(start) };
        driver.seek(start.at);
        driver
    }

    /// Plays the whole slide, so that a mark can be drawn from its first picture on.
    fn progress_cited_in(mut self, total: u16) -> ProgressMarks {
        let mut cited = ProgressMarks::default();
        for _ in 0..total {
            self.next_step(self.stride);
            if let Some(explanation) = self.run.steps.step(self.stride).and_then(|step| step.explanation) {
                cited = explanation
                    .grounds
                    .iter()
                    .flat_map(|ground| &ground.pins)
                    .fold(cited, ProgressMarks::with);
            }
        }
        cited
    }
}
