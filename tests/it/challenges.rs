//! Tests the lessons' challenges: each reference solution works and needs its last action, and failed
//! attempts get the right explanation.

use lessons::{Challenge, Lesson, LessonStep, Resolved, resolve};
use model::command::Command;
use model::frame::{EventKind, Frame, Stride};
use model::ids::ClientId;
use model::lesson::LessonId;
use model::shop::Item;
use model::time::Time;
use model::wire::{Part, Start, ToWorker};
use scene::heading::{Context, heading};
use scene::text::Wording;

use tests::{CHEOLSU, World, rule, words};

/// Plays an attempt at a challenge and returns the last frame.
fn attempt(lesson: LessonId, challenge: &Challenge, steps: Vec<LessonStep>) -> Frame {
    let (setup, seed) = ((challenge.setup)(), LessonId::SEED);
    let sim = setup.world(setup.options.clone(), setup.rules, seed, |_, _| ());
    let Resolved { commands, opens } = resolve(sim, steps);
    let (lesson, part) = (Some(lesson), Part::Challenge);
    World::start(Start { lesson, part, seed, commands, at: opens, ..Start::default() }).frame()
}

/// If the steps solve the challenge, returns their number of actions and that of the reference solution.
fn solved(lesson: LessonId, challenge: &Challenge, steps: Vec<LessonStep>) -> Option<(u32, u32)> {
    attempt(lesson, challenge, steps).goal.map(|goal| (goal.actions, goal.par))
}

#[test]
fn each_reference_solution_works_and_needs_its_last_action() {
    for lesson in Lesson::ALL {
        let Some(challenge) = &lesson.challenge else { continue };
        let (par, mut steps) = (challenge.par(), (challenge.solution)());
        assert_eq!(solved(lesson.id, challenge, steps.clone()), Some((par, par)), "{}", lesson.id);
        let last = steps.iter().rposition(|step| matches!(step, LessonStep::Do(_) | LessonStep::Choose(_)));
        steps.remove(last.expect("something is done"));
        let less = solved(lesson.id, challenge, steps);
        assert_eq!(less, None, "{} without its last action", lesson.id);
    }
}

#[test]
fn a_failed_attempt_says_why() {
    let buy = || LessonStep::Do(Command::buy(CHEOLSU, Item::LegendarySword));
    let look =
        LessonStep::Do(Command::View { client: CHEOLSU, server: Some("E".parse().expect("a server")) });
    let crash_after =
        |ms| vec![buy(), LessonStep::Later(ms), LessonStep::Do(Command::CrashLeader), LessonStep::Later(100)];
    let split = |tries: &[(i64, &str)]| {
        let time_out = |(ms, server): &(i64, &str)| {
            [
                LessonStep::At(*ms),
                LessonStep::Do(Command::TimeOut { server: server.parse().expect("a server") }),
            ]
        };
        let crash = [LessonStep::Do(Command::CrashLeader)];
        [&crash[..], &tries.iter().flat_map(time_out).collect::<Vec<_>>(), &[LessonStep::Later(6_000)]]
            .concat()
    };
    let crowd = vec![
        LessonStep::Do(Command::Users { count: 400_000 }),
        LessonStep::Do(Command::WebServers { count: 4 }),
    ];
    let attempts = [
        (LessonId::StatelessWebServers, [crowd, vec![LessonStep::Later(4_000)]].concat(), "busy-many"),
        (LessonId::WriteAheadLog, crash_after(150), "sold-once-waits"),
        (LessonId::IdempotentReceiver, crash_after(150), "sold-once-waits"),
        (
            LessonId::LeaderAndFollowers,
            vec![buy(), LessonStep::Later(3_000), look, LessonStep::Later(1_000)],
            "old-late",
        ),
        (LessonId::Heartbeat, split(&[]), "split-one"),
        (LessonId::Heartbeat, split(&[(3_150, "B")]), "split-slow"),
        (LessonId::Heartbeat, split(&[(3_150, "B"), (3_150, "C"), (3_600, "D")]), "split-helped"),
        (LessonId::GenerationClock, crash_after(3_000), "old-crashed"),
        (LessonId::MajorityQuorum, vec![buy(), LessonStep::Later(3_000)], "gives-up-answered"),
        (LessonId::HighWaterMark, crash_after(50), "orphan-early"),
        (LessonId::HighWaterMark, crash_after(3_000), "orphan-late"),
    ];
    for (lesson, steps, why) in attempts {
        let challenge = Lesson::of(lesson).challenge.as_ref().expect("it has one");
        let tasks = attempt(lesson, challenge, steps).tasks;
        assert!(tasks.iter().any(|task| task.name == why), "{lesson}: {tasks:?}");
    }
}

#[test]
fn the_election_challenge_is_solved_by_its_hints_at_any_moment_and_keeps_its_heading() {
    let (lesson, words) = (Some(LessonId::Heartbeat), words("en"));
    let context = Context { lesson, shows_episode: true, ..Context::default() };
    for (seed, wait_ms) in (0..30).map(|seed| (seed, i64::from(seed) * 67)) {
        let at = Time::from_ms(wait_ms * 3);
        let mut world = World::start(Start { lesson, part: Part::Challenge, seed, at, ..Start::default() });
        world.act(Command::CrashLeader);
        world.advance(at.ms() + wait_ms);
        let frame = world.ask(ToWorker::Choose { name: "together".into() }).frame;
        assert_eq!(heading(&frame, &context, &words).sentence, words.text("heartbeat.game.task"));
        world.advance(frame.at.ms() + 20_000);
        let Wording { sentence: solved, explanation: learned } = heading(&world.frame(), &context, &words);
        assert_eq!(
            [&solved, &learned],
            ["Solved in 2 moves!", words.text("heartbeat.game.learned")],
            "seed {seed}"
        );
    }
}

/// Steps, as the → key does, until the step's line is of this kind.
fn step_to(world: &mut World, kind: EventKind) {
    let is_there = |_: &u8| {
        let frame = world.ask(ToWorker::Step(Stride::StoryView)).frame;
        frame.step.is_some_and(|step| step.line.kind == kind)
    };
    assert!((0..20).find(is_there).is_some(), "no step stops at {kind:?}");
}

#[test]
fn the_crash_challenges_are_solved_by_the_steps_that_their_hints_name() {
    use EventKind::{Commits, Complete, Learns};
    let challenges = [
        (LessonId::WriteAheadLog, vec![None, Some(Complete), Some(Learns)]),
        (LessonId::HighWaterMark, vec![Some(Commits)]),
        (LessonId::IdempotentReceiver, vec![None, Some(Commits), Some(Learns)]),
    ];
    for (lesson, moments) in challenges {
        let (part, seed) = (Part::Challenge, LessonId::SEED);
        let mut world = World::start(Start { lesson: Some(lesson), part, seed, ..Start::default() });
        let play_on = |world: &mut World| world.advance(world.frame().at.ms() + 12_000);
        for moment in moments {
            assert_eq!(world.frame().goal, None, "{lesson}");
            if lesson == LessonId::IdempotentReceiver && moment == Some(Commits) {
                world.act(Command::LoseAnswer { client: CHEOLSU });
            }
            let server = world.until_led();
            world.buy();
            moment.into_iter().for_each(|kind| step_to(&mut world, kind));
            world.act(Command::CrashLeader);
            world.act(Command::Restart { server });
            play_on(&mut world);
        }
        assert!(world.frame().goal.is_some(), "{lesson}: {:?}", world.frame().tasks);
    }
}

#[test]
fn an_overdraft_fails_the_queue_challenge() {
    let lesson = Lesson::of(LessonId::UpdateQueue);
    let challenge = lesson.challenge.as_ref().expect("it has one");
    let buy = |customer| {
        let client = ClientId::of_customer(customer);
        let sword = Command::buy(client, Item::LegendarySword);
        [LessonStep::Do(sword), LessonStep::Later(60)]
    };
    let one_by_one: Vec<LessonStep> = (1..=20).flat_map(buy).chain([LessonStep::Later(2_000)]).collect();
    assert_eq!(solved(lesson.id, challenge, one_by_one.clone()), Some((20, 4)));
    let several = LessonStep::Do(Command::Rule(rule("queue:many-writers")));
    let twice = [several, buy(1)[0].clone()].into_iter().chain(one_by_one).collect();
    assert_eq!(solved(lesson.id, challenge, twice), None);
}
