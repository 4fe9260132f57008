//! Plays runs with the page's pacer at 60 frames per second, and measures how long each phase lasts in real
//! time. `--nocapture` prints the measurements.

use model::command::Command;
use model::frame::{EventKind, Line};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use scene::playback::auto_speed::Wait;
use scene::playback::pacer::{Pace, Pacer};
use simulation::driver::Driver;
use tests::CHEOLSU;

const FRAME_MS: f64 = 1_000.0 / 60.0;

/// What a viewer saw, with real times in milliseconds.
struct Viewing {
    lines: Vec<(f64, Line)>,
    /// The pace of each animation frame.
    paces: Vec<Pace>,
    simulated_ms: i64,
}

impl Viewing {
    /// Issues a command, and plays for this many real seconds.
    fn of(driver: &mut Driver, request: ToWorker, seconds: usize) -> Viewing {
        let FromWorker::Done(done) = driver.receive(request) else { panic!("a command is answered by Done") };
        assert_eq!(done.refused, None);
        let (mut frame, mut pacer) = (done.frame, Pacer::default());
        let (start, mut lines, mut paces) = (frame.at, Vec::new(), Vec::new());
        lines.extend(frame.lines.last().map(|line| (0.0, line.clone())));
        for now_ms in (0..seconds * 60).map(|nth| nth as f64 * FRAME_MS) {
            let to = Time::from_us(frame.at.us() + pacer.step_us(now_ms, &frame, None));
            paces.push(pacer.pace());
            let request = match pacer.needs_every_line(&frame) {
                true => ToWorker::AdvanceToLine { to },
                false => ToWorker::Advance { to },
            };
            match driver.receive(request) {
                FromWorker::Frame(next) => {
                    lines.extend(next.lines.iter().map(|line| (now_ms, line.clone())));
                    frame = next;
                }
                FromWorker::Unchanged { at } => frame.at = at,
                other => panic!("{other:?} does not answer Advance"),
            }
        }
        Viewing { lines, paces, simulated_ms: frame.at.ms() - start.ms() }
    }

    /// Asserts that lines of these kinds follow each other, each after this many milliseconds.
    fn assert_phases(&self, name: &str, phases: &[(EventKind, std::ops::Range<u32>)]) {
        let (mut lines, mut before) = (self.lines.iter(), 0.0);
        let mut measure = |kind| {
            let (at, _) = lines.find(|(_, line)| line.kind == kind)?;
            Some((at - std::mem::replace(&mut before, *at)) as u32)
        };
        let measured: Vec<_> = phases.iter().map(|(kind, _)| (*kind, measure(*kind))).collect();
        println!("{name}: {measured:?}");
        let fits = phases
            .iter()
            .zip(&measured)
            .all(|((_, range), (_, ms))| ms.is_some_and(|ms| range.contains(&ms)));
        assert!(fits, "{name}: {measured:?}");
    }

    fn real_ms(&self, pace: Pace) -> f64 {
        self.paces.iter().filter(|seen| **seen == pace).count() as f64 * FRAME_MS
    }
}

fn loaded(start: Start) -> Driver {
    let mut driver = Driver::new();
    driver.receive(ToWorker::Load(start));
    driver
}

/// The home page has a latency of over 100 ms, and the sandbox of 1 ms.
fn shops() -> [(&'static str, Driver); 2] {
    let home = Start { at: Time::from_ms(5_000), ..Start::home(Start::HOME_SEED) };
    [("home", loaded(home)), ("sandbox", loaded(Start::what_if(1)))]
}

const ABOUT_A_SECOND: std::ops::Range<u32> = 700..2_000;
const HURRIED: std::ops::Range<u32> = 1_000..3_000;

#[test]
fn each_phase_of_a_failover_and_a_retry_is_visible() {
    use EventKind::{
        AnswersFromCache, Appends, Campaigns, Commits, Leads, Learns, Lost, StartsPreVote, TriesAgain, Votes,
        WouldVote,
    };
    for (name, mut driver) in shops() {
        let crash = Viewing::of(&mut driver, ToWorker::Do(Command::CrashLeader), 14);
        let phases =
            [WouldVote, Campaigns, Votes, Leads, Appends, Commits].map(|kind| (kind, ABOUT_A_SECOND));
        crash.assert_phases(name, &[&[(StartsPreVote, HURRIED)], &phases[..]].concat());
        assert!(crash.real_ms(Pace::Hurried(Wait::ElectionTimeout)) > 1_000.0, "{name}");

        let retry = Viewing::of(&mut driver, ToWorker::Do(Command::Retry { client: CHEOLSU }), 10);
        let phases = [
            (Lost, ABOUT_A_SECOND),
            (TriesAgain, HURRIED),
            (AnswersFromCache, 700..3_500),
            (Learns, ABOUT_A_SECOND),
        ];
        retry.assert_phases(name, &phases);
        let caption_ms = retry.real_ms(Pace::Hurried(Wait::Retry(CHEOLSU)));
        println!("{name}: the wait is captioned for {caption_ms:.0} ms");
        assert!(caption_ms > 1_000.0, "{name}");
    }
}

#[test]
fn a_commit_without_a_reply_is_held() {
    for (name, mut driver) in shops() {
        let crash = Viewing::of(&mut driver, ToWorker::Do(Command::CrashLeader), 14);
        let (commit_ms, _) = crash.lines.iter().find(|(_, line)| line.kind == EventKind::Commits).unwrap();
        let after = &crash.paces[(commit_ms / FRAME_MS) as usize + 1..][..50];
        assert!(after.iter().all(|pace| *pace == Pace::Slow), "{name}");
    }
}

#[test]
fn a_long_burst_of_events_ends_slow_motion() {
    let options = vec![("customers".to_string(), 20)];
    let rules = vec!["queue:one-at-a-time".parse().unwrap()];
    let mut driver = loaded(Start { seed: 7, options, rules, ..Start::default() });
    driver.receive(ToWorker::Do(Command::TimeOut { server: ServerId::new(0) }));
    driver.receive(ToWorker::Seek { at: Time::from_ms(2_000) });
    let burst = Viewing::of(&mut driver, ToWorker::Do(Command::Burst { count: 20 }), 30);
    println!("30 s of a burst play {} ms", burst.simulated_ms);
    assert!(burst.simulated_ms > 8_000);
}

#[test]
fn a_lesson_keeps_its_own_speed() {
    let start = Start { lesson: Some(LessonId::UpdateQueue), seed: LessonId::SEED, ..Start::default() };
    let lesson = Viewing::of(&mut Driver::new(), ToWorker::Load(start), 2);
    assert!((490..=500).contains(&lesson.simulated_ms), "{}", lesson.simulated_ms);
}

#[test]
fn playing_up_to_the_next_line_ends_where_a_step_does() {
    for ((_, mut played), (_, mut stepped)) in shops().into_iter().zip(shops()) {
        for driver in [&mut played, &mut stepped] {
            driver.receive(ToWorker::Do(Command::CrashLeader));
        }
        for _ in 0..20 {
            let FromWorker::StepTime(Some(at)) = played.receive(ToWorker::StepTime) else {
                panic!("a line follows")
            };
            played.receive(ToWorker::Advance { to: Time::from_us(at.us() - 1) });
            let [played, stepped] =
                [&mut played, &mut stepped].map(|driver| match driver.receive(ToWorker::Step) {
                    FromWorker::Done(done) => (done.frame.at, done.hash),
                    other => panic!("{other:?} does not answer Step"),
                });
            assert_eq!((&played, played.0), (&stepped, at));
        }
    }
}
