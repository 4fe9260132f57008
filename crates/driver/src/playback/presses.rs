//! Opens a run at one press of a slide.

use model::command::Refusal;
use model::frame::{SlidePlan, Stride};
use model::wire::Start;

use super::{Driver, slide};

impl Driver {
    pub(super) fn load_step(
        &mut self,
        start: &Start,
        stride: Stride,
        steps: u16,
        shown: &[u16],
    ) -> Result<(), Refusal> {
        *self = Driver {
            slide_plan: Driver::at_first_picture(start, stride).plan_slide(shown),
            ..Driver::at_first_picture(start, stride)
        };
        (0..steps).try_for_each(|_| self.within_budget(|driver| driver.next_step(stride)))
    }

    fn at_first_picture(start: &Start, stride: Stride) -> Driver {
        let mut driver = Driver { stride, is_slide: true, ..Driver::of(&slide::as_stored(start)) };
        driver.seek(start.at);
        driver
    }

    /// Plays the whole slide, so that its first picture has the columns of its last. Only the steps that a press shows
    /// count.
    fn plan_slide(mut self, shown: &[u16]) -> SlidePlan {
        let mut plan = SlidePlan::opening_with(&self.frame());
        let last = shown.last().copied().unwrap_or(0);
        for nth in 1..=last {
            if self.within_budget(|driver| driver.next_step(driver.stride)).is_err() {
                break;
            }
            if shown.contains(&nth) {
                plan = plan.including(&self.frame());
            }
        }
        plan
    }
}
