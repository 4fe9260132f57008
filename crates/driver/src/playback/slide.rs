//! Turns a run into a slide: the pictures that a presenter's clicker shows, one for each press. Prepared
//! slides and those of "Make a slide" both come from here.

use std::collections::VecDeque;

use model::chain::Stop;
use model::frame::{Frame, Stride};
use model::time::{Span, Time};
use model::wire::{FromWorker, PRESSES_MAX, SlideStep, SlideSteps, Start, ToWorker};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use super::{Driver, STEP_MAX};

/// How many steps are offered after the moment at which the run was shared.
const STEPS_AHEAD: usize = 30;

/// How long after its last action a run that has not been played is searched for a violation.
const VIOLATION_AHEAD: Span = Span::from_ms(30_000);

/// The picture at `start.at`, and then the one after each press, until a press would find no step.
pub fn pictures(start: &Start, stride: Stride) -> impl Iterator<Item = Frame> + use<> {
    let mut driver = Driver::new();
    let first = frame_after(&mut driver, ToWorker::Load(as_stored(start)));
    driver.is_slide = true;
    std::iter::successors(first, move |before: &Frame| {
        let frame = frame_after(&mut driver, ToWorker::Step(stride))?;
        let is_step = frame.step.as_ref().is_some_and(|step| step.line.event_number > before.event_count);
        // A lesson also stops at its questions.
        (is_step || frame.at < before.at + STEP_MAX).then_some(frame)
    })
}

/// A slide of steps has no chapter, which could add a pause to the steps that it has counted.
pub(super) fn as_stored(start: &Start) -> Start {
    Start { chapter: 0, ..start.clone() }
}

fn frame_after(driver: &mut Driver, request: ToWorker) -> Option<Frame> {
    let FromWorker::Done(done) = driver.receive(request) else { return None };
    done.refused.is_none().then_some(done.frame)
}

/// The share string of a slide that opens at `start.at`. `None` if the run is too long for a link.
pub fn share(start: Start) -> Option<String> {
    share::encode(&SharedRun { engine: ENGINE, start })
}

/// How many of a run's first commands fit into a link.
pub(super) fn commands_in_link(start: &Start) -> usize {
    let fits = |count: &usize| {
        let commands = start.commands[..*count].to_vec();
        // The last of them may play until the next one.
        let at = start.commands.get(*count).map_or(start.at, |next| next.at);
        share(Start { commands, at, ..start.clone() }).is_some()
    };
    Vec::from_iter(1..=start.commands.len()).partition_point(fits)
}

/// The answer to [`ToWorker::SlideSteps`].
pub(super) fn list(start: &Start, opened_at: Time, stride: Stride) -> FromWorker {
    let listed = steps(start, opened_at, stride);
    if !listed.steps.is_empty() || share(start.clone()).is_some() {
        return FromWorker::SlideSteps(listed);
    }
    let of_opening = start.commands.partition_point(|timed| timed.at < opened_at);
    FromWorker::TooLongForSlide { actions: commands_in_link(start).saturating_sub(of_opening) }
}

/// The newest steps of a shared run. A counterexample has the steps of its chain ticked. Any other run has those
/// from the first action since `opened_at` to the moment of sharing, or all if it has not been played yet.
fn steps(start: &Start, opened_at: Time, stride: Stride) -> SlideSteps {
    let acted_at = start.commands.last().map_or(Time::ZERO, |timed| timed.at);
    let is_played = start.at >= acted_at;
    let mut driver = Driver::new();
    driver.receive(ToWorker::Load(start.clone()));
    if !is_played {
        driver.receive(ToWorker::Seek { at: acted_at + VIOLATION_AHEAD });
    }
    let stops = match driver.receive(ToWorker::Chain { violation: None }) {
        FromWorker::Chain(Some(chain)) => chain.stops,
        _ => Vec::new(),
    };
    let end = stops.last().map_or(start.at, |stop| stop.wrong.at).max(start.at).max(acted_at);
    let steps = newest_steps(&mut driver, start, stride, end, STEPS_AHEAD);
    let until = |at: Time| steps.partition_point(|step| step.frame.at <= at);
    let action = start.commands.iter().find(|timed| timed.at >= opened_at && timed.at > Time::ZERO);
    let last = if is_played { until(start.at) } else { steps.len() }.saturating_sub(1);
    let first = action.map_or(0, |timed| until(Time::from_us(timed.at.us() - 1))).min(last);
    // The last stop is the outcome, which is no step.
    let of_stop =
        |stop: &Stop| steps.iter().rposition(|step| step.frame.event_count <= stop.wrong.event_count);
    let mut chosen: Vec<usize> = stops.iter().rev().skip(1).rev().filter_map(of_stop).collect();
    chosen.dedup();
    SlideSteps { chosen: if chosen.is_empty() { (first..=last).collect() } else { chosen }, steps }
}

/// The answer to [`ToWorker::StepsOfSlide`].
pub(super) fn steps_of_slide(start: &Start, stride: Stride, shown: &[u16]) -> SlideSteps {
    let last = usize::from(shown.last().copied().unwrap_or(0));
    let of_slide: Vec<(Time, u64)> =
        pictures(start, stride).take(last + 1).map(|it| (it.at, it.event_count)).collect();
    let end = of_slide.last().map_or(start.at, |(at, _)| *at);
    // A list has room for all steps of a slide, but not for more.
    let steps_ahead = STEPS_AHEAD.min(usize::from(PRESSES_MAX).saturating_sub(last));
    let mut driver = Driver::of(&as_stored(start));
    let steps = newest_steps(&mut driver, start, stride.min(Stride::Raft), end, steps_ahead);
    let of_step = |step: &u16| {
        let (_, event_count) = of_slide.get(usize::from(*step))?;
        steps.iter().position(|step| step.frame.event_count >= *event_count)
    };
    let mut chosen: Vec<usize> = shown.iter().filter_map(of_step).collect();
    chosen.dedup();
    SlideSteps { steps, chosen }
}

/// The steps up to `end`, and so many more. `driver` has this run open.
fn newest_steps(
    driver: &mut Driver,
    start: &Start,
    stride: Stride,
    end: Time,
    steps_ahead: usize,
) -> Vec<SlideStep> {
    let (mut frames, mut ahead) = (VecDeque::new(), 0);
    for frame in pictures(&Start { at: Time::ZERO, ..start.clone() }, stride) {
        ahead += usize::from(frame.at > end);
        if ahead > steps_ahead {
            break;
        }
        frames.push_back(frame);
        // The oldest frame only tells when the step before the first one was.
        if frames.len() > usize::from(PRESSES_MAX) + 1 {
            frames.pop_front();
        }
    }
    let mut before = frames.pop_front().map_or(Time::ZERO, |frame| frame.at);
    let step = |frame: Frame| {
        // A link opens after all events of an instant, so a slide cannot open between two of them.
        let previous = std::mem::replace(&mut before, frame.at);
        // A whole term plays during its press.
        let at = if stride == Stride::Term { previous } else { Time::from_us(frame.at.us() - 1) };
        let at = (frame.at > previous).then_some(at);
        let open = |at| share(Start { at, ..start.clone() }).zip(frame_after(driver, ToWorker::Seek { at }));
        SlideStep { opening: at.and_then(open), frame }
    };
    frames.into_iter().map(step).skip_while(|step| step.opening.is_none()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Script;
    use model::frame::EventKind;

    fn run(script: &str) -> Start {
        Script::read(script).unwrap().run()
    }

    const CRASH: &str =
        "world seed=4 servers=3\ntime-out server=A\npass ms=25000\ncrash server=A\nuntil events leads=2";

    #[test]
    fn the_default_slide_leads_from_the_first_action_to_now() {
        let SlideSteps { steps, chosen } = steps(&run(CRASH), Time::ZERO, Stride::Raft);
        let (first, last) = (chosen[0], chosen[chosen.len() - 1]);
        let kind = |nth: usize| steps[nth].frame.step.as_ref().unwrap().line.kind;
        assert_eq!((kind(first), kind(last)), (EventKind::Crash, EventKind::Leads));
        assert!(first > 0 && last + 1 < steps.len(), "earlier and later steps are offered too");
    }

    #[test]
    fn a_slide_from_any_step_plays_exactly_the_listed_steps() {
        let listed = steps(&run(CRASH), Time::ZERO, Stride::Raft).steps;
        let openings =
            listed.iter().enumerate().filter_map(|(nth, step)| Some((nth, &step.opening.as_ref()?.0)));
        assert!(openings.clone().count() > 5);
        for (nth, share) in openings {
            let played =
                pictures(&share::decode(share).unwrap().start, Stride::Raft).skip(1).map(|frame| frame.step);
            assert!(played.eq(listed[nth..].iter().map(|step| step.frame.step.clone())), "from step {nth}");
        }
    }

    #[test]
    fn a_slide_lists_the_steps_from_which_it_was_made() {
        let listed = steps(&run(CRASH), Time::ZERO, Stride::Raft);
        let first = listed.chosen[0];
        let start = share::decode(&listed.steps[first].opening.as_ref().unwrap().0).unwrap().start;
        let SlideSteps { steps, chosen } = steps_of_slide(&start, Stride::Raft, &[1, 3]);
        assert_eq!(chosen, [first, first + 2]);
        assert!(steps.iter().zip(&listed.steps).all(|(one, other)| one.frame.step == other.frame.step));
        assert!(steps.len() > first + 3, "later steps are offered too");
    }

    #[test]
    fn a_long_run_offers_its_newest_steps() {
        let elections = "time-out server=B\npass ms=3000\ntime-out server=A\npass ms=3000\n".repeat(20);
        let start = run(&format!("world seed=4 pre-vote=off check-quorum=off\n{elections}"));
        let SlideSteps { steps, chosen } = steps(&start, Time::ZERO, Stride::Raft);
        assert!((195..=200).contains(&steps.len()) && chosen.len() == steps.len());
        assert!(steps.last().unwrap().frame.at > start.commands.last().unwrap().at);
    }

    #[test]
    fn a_counterexample_starts_with_the_steps_of_its_chain() {
        let faults = "partition groups=A/BC\nbuy client=Cheolsu item=magic-shield\npass ms=9000";
        let start =
            run(&format!("world seed=7 servers=3 quorum=one\ntime-out server=A\npass ms=2000\n{faults}"));
        let SlideSteps { steps, chosen } =
            steps(&Start { at: Time::ZERO, ..start }, Time::ZERO, Stride::Raft);
        let kinds: Vec<_> =
            chosen.iter().map(|nth| steps[*nth].frame.step.as_ref().unwrap().line.kind).collect();
        assert!(kinds.len() <= 4, "{kinds:?}");
        assert_eq!((kinds[0], kinds.last()), (EventKind::Commits, Some(&EventKind::Leads)));
    }
}
