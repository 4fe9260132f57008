//! Opens a run at one press of a slide.

use model::command::Refusal;
use model::frame::{ProgressMarks, Stride};
use model::wire::Start;

use super::Driver;

impl Driver {
    pub(super) fn load_step(
        &mut self,
        start: &Start,
        stride: Stride,
        steps: u16,
        shown: &[u16],
    ) -> Result<(), Refusal> {
        *self = Driver {
            cited_progress: Driver::at_first_picture(start, stride).progress_cited_in(shown),
            ..Driver::at_first_picture(start, stride)
        };
        (0..steps).try_for_each(|_| self.within_budget(|driver| driver.next_step(stride)))
    }

    fn at_first_picture(start: &Start, stride: Stride) -> Driver {
        let mut driver = Driver { stride, is_slide: true, ..Driver::of(start) };
        driver.seek(start.at);
        driver
    }

    /// Plays the whole slide, so that a mark can be drawn from its first picture on. A step that no press shows cites
    /// nothing.
    fn progress_cited_in(mut self, shown: &[u16]) -> ProgressMarks {
        let mut cited = ProgressMarks::default();
        let last = shown.last().copied().unwrap_or(0);
        for nth in 1..=last {
            if self.within_budget(|driver| driver.next_step(driver.stride)).is_err() {
                break;
            }
            if shown.contains(&nth)
                && let Some(explanation) = self.run.steps.step(self.stride).and_then(|step| step.explanation)
            {
                let pins = explanation.grounds.iter().flat_map(|ground| &ground.pins);
                cited = pins.fold(cited, ProgressMarks::with);
            }
        }
        cited
    }
}
