//! Tests stepping, seeking, branching and undo. However a point in a run is reached, the state must
//! equal that of a fresh run up to that point.

use model::command::{Command, Refusal, Timed};
use model::frame::{EventKind, MarkKind, Stride};
use model::ids::ServerId;
use model::rules::Rules;
use model::time::Time;
use model::wire::{FrameReply, Start, ToWorker};
use search::Rng;

use tests::{CHEOLSU, World, rule, sample_size, timed};

fn eventful_run() -> Start {
    let buy = Command::buy(CHEOLSU, model::shop::Item::LegendarySword);
    let commands =
        timed(&[(9_000, buy), (11_000, Command::CrashLeader), (12_000, Command::Retry { client: CHEOLSU })]);
    Start { seed: 11, commands, ..Start::default() }
}

#[test]
fn a_seek_gives_the_state_of_a_fresh_run() {
    let mut world = World::start(eventful_run());
    for ms in [25_000, 3, 11_000, 10_999, 0, 17_531, 17_531, 2_000, 24_999, 11_001] {
        let at = Time::from_ms(ms);
        let there = world.ask(ToWorker::Seek { at });
        assert_eq!(there.frame.at, at);
        let fresh = World::start(Start { at, ..eventful_run() }).hash();
        assert_eq!(there.hash, fresh, "at {ms} ms");
    }
}

#[test]
fn a_click_does_not_take_back_the_step_on_the_screen() {
    let options = vec![("jitter-ms".to_string(), 0)];
    let mut world = World::start(Start { seed: 11, options, ..Start::default() });
    world.until_led();
    world.buy();
    let commit = std::iter::repeat_with(|| world.ask(ToWorker::Step(Stride::Raft)).frame.step)
        .find_map(|step| step.filter(|step| step.line.kind == EventKind::Commits));
    assert_eq!(world.ask(ToWorker::Press(vec![Command::CrashLeader])).refused, None);
    assert!(world.lines.contains(&commit.unwrap().line));
}

#[test]
fn playing_in_small_steps_gives_the_same_state_as_a_seek() {
    let mut world = World::start(eventful_run());
    for ms in (0..20_000).step_by(17) {
        world.advance(ms);
    }
    world.advance(20_000);
    assert_eq!(world.hash(), World::start(Start { at: Time::from_ms(20_000), ..eventful_run() }).hash());
}

#[test]
fn a_step_adds_one_line_and_back_removes_it() {
    let mut world = World::start(eventful_run());
    let mut hashes = vec![world.hash()];
    for step in 1..=100 {
        let before = world.lines.len();
        let done = world.ask(ToWorker::Step(Stride::Line));
        assert_eq!(world.lines.len(), before + 1, "step {step} adds one line");
        assert_eq!(world.lines.last().map(|line| line.event_number), Some(done.frame.event_count));
        hashes.push(done.hash);
    }
    for step in (0..100).rev() {
        assert_eq!(world.ask(ToWorker::Back(Stride::Line)).hash, hashes[step], "back to step {step}");
    }
    for expected in &hashes[1..] {
        assert_eq!(&world.ask(ToWorker::Step(Stride::Line)).hash, expected);
    }
}

#[test]
fn seeking_a_line_stops_right_after_it() {
    let mut world = World::start(Start { at: Time::from_ms(20_000), ..eventful_run() });
    let line = world.lines.iter().find(|line| line.kind.name() == "leads").expect("an election").clone();
    let done = world.ask(ToWorker::SeekLine { event_number: line.event_number });
    assert_eq!((done.frame.event_count, done.frame.at), (line.event_number, line.at));
    assert_eq!(world.lines.last(), Some(&line), "the list ends with this line");
    assert_eq!(done.frame.end, Time::from_ms(20_000), "the future is still there");
}

#[test]
fn an_action_in_the_past_replaces_the_future() {
    let mut world = World::start(Start { at: Time::from_ms(20_000), ..eventful_run() });
    world.ask(ToWorker::Seek { at: Time::from_ms(10_000) });
    world.act(Command::HealAll);
    let done = world.ask(ToWorker::Seek { at: Time::from_ms(20_000) });
    assert_eq!(world.commands().len(), 2, "crash and retry are gone");
    let fresh = World::start(Start {
        seed: 11,
        commands: world.commands(),
        at: Time::from_ms(20_000),
        ..Start::default()
    })
    .hash();
    assert_eq!(done.hash, fresh, "the remaining commands replay to the same state");
}

#[test]
fn a_refused_action_keeps_the_step_that_is_shown() {
    let mut world = World::new(7);
    for _ in 0..40 {
        let shown = world.ask(ToWorker::Step(Stride::Line)).frame.step;
        let reply = world.ask(ToWorker::Do(Command::Restart { server: ServerId::new(0) }));
        assert_eq!((reply.refused, reply.frame.step), (Some(Refusal::NotDown), shown));
    }
}

#[test]
fn a_refused_action_in_the_past_keeps_the_future() {
    let mut world = World::start(Start { at: Time::from_ms(20_000), ..eventful_run() });
    world.ask(ToWorker::Seek { at: Time::from_ms(1_000) });
    assert!(world.try_act(Command::CrashLeader).is_err());
    let done = world.ask(ToWorker::Seek { at: Time::from_ms(20_000) });
    assert_eq!(done.hash, World::start(Start { at: Time::from_ms(20_000), ..eventful_run() }).hash());
}

/// With round delays, messages arrive at whole milliseconds, like commands. A command at such a time
/// must run first, or the run would not replay to the same state.
#[test]
fn commands_come_before_other_events_at_the_same_time() {
    let round =
        Command::Network { loss_percent: None, latency_ms: Some(100), jitter_ms: Some(0), reorder: None };
    let mut world = World::start(Start {
        seed: 3,
        servers: Some(1),
        commands: timed(&[(0, round.clone())]),
        ..Start::default()
    });
    world.until_led();
    let asked = world.frame().at.ms();
    world.buy();
    let arrival = asked + 100;
    world.ask(ToWorker::Seek { at: Time::from_ms(arrival) });
    assert!(
        world.lines.iter().any(|line| line.kind.name() == "appends" && line.at == Time::from_ms(arrival)),
        "{}",
        world.event_list()
    );
    world.act(Command::Crash { server: "A".parse().expect("a server") });
    let done = world.ask(ToWorker::State);
    assert_eq!(done.frame.at, Time::from_ms(arrival));
    assert!(
        world.lines.iter().any(|line| line.text == "event.lost.down"),
        "the server is down when the request arrives\n{}",
        world.event_list()
    );
    let replayed = World::start(Start {
        seed: 3,
        servers: Some(1),
        commands: world.commands(),
        at: done.frame.at,
        ..Start::default()
    })
    .hash();
    assert_eq!(done.hash, replayed);
}

#[test]
fn a_message_can_be_dropped_at_the_moment_it_is_sent() {
    let round =
        Command::Network { loss_percent: None, latency_ms: Some(100), jitter_ms: Some(0), reorder: None };
    let mut world = World::start(Start { seed: 3, commands: timed(&[(0, round)]), ..Start::default() });
    world.until_led();
    let asked = world.frame().at.ms() + 1_500;
    world.advance(asked);
    world.buy();
    world.ask(ToWorker::Seek { at: Time::from_ms(asked + 100) });
    let frame = world.frame();
    let just_sent = frame.packets.iter().find(|packet| packet.sent == frame.at).unwrap_or_else(|| {
        panic!("nothing was sent at {:?}: {:?}\n{}", frame.at, frame.packets, world.event_list())
    });
    world.act(Command::Drop { message: just_sent.id });
    assert_eq!(world.frame().at, Time::from_ms(asked + 101));
}

#[test]
fn back_also_removes_the_very_first_line() {
    let mut world = World::new(11);
    let before = world.hash();
    world.buy();
    assert_eq!(world.ask(ToWorker::Back(Stride::Line)).hash, before);
}

#[test]
fn undo_returns_to_the_time_of_the_action_and_restores_the_old_future() {
    let mut world = World::start(eventful_run());
    let end = Time::from_ms(20_000);
    world.ask(ToWorker::Seek { at: end });
    let old_future = world.hash();
    let before = world.ask(ToWorker::Seek { at: Time::from_ms(10_000) });
    assert!(!before.frame.history.can_undo() && !before.frame.history.can_redo);
    world.act(Command::CrashLeader);
    let acted = world.hash();
    world.advance(15_000);
    let new_future = world.hash();

    let undone = world.ask(ToWorker::Undo);
    assert_eq!((undone.hash, undone.frame.at), (before.hash, before.frame.at));
    assert_eq!(world.commands().len(), 3, "the replaced commands are back");
    assert_eq!(undone.frame.end, end, "the run is as long as before");
    assert!(!undone.frame.history.can_undo() && undone.frame.history.can_redo);
    assert_eq!(world.ask(ToWorker::Seek { at: end }).hash, old_future);

    let redone = world.ask(ToWorker::Redo);
    assert_eq!(redone.frame.at, Time::from_ms(15_000), "where the page was at the undo");
    assert_eq!(redone.hash, new_future);
    assert_eq!(world.ask(ToWorker::Seek { at: Time::from_ms(10_000) }).hash, acted);
}

#[test]
fn the_replaced_future_is_shown_until_the_next_action_or_an_undo() {
    let mut world = World::start(eventful_run());
    let end = Time::from_ms(20_000);
    world.ask(ToWorker::Seek { at: end });
    let whole = world.marks();
    assert_eq!(world.track().replaced, None);
    world.ask(ToWorker::Seek { at: Time::from_ms(10_000) });
    world.act(Command::CrashLeader);
    let branch = world.track().replaced.expect("a future was replaced");
    assert_eq!((branch.from, branch.end), (Time::from_ms(10_000), end));
    let gone: Vec<_> = whole.iter().filter(|mark| mark.at > branch.from).cloned().collect();
    assert!(!gone.is_empty());
    assert_eq!(branch.marks, gone);

    world.ask(ToWorker::Undo);
    assert_eq!(world.track().replaced, None, "the old future is the present run again");
    assert_eq!(world.marks(), whole);
    world.ask(ToWorker::Redo);
    assert_eq!(world.track().replaced, Some(branch));
    world.advance(11_000);
    world.retry();
    assert_eq!(world.track().replaced, None, "one undo can no longer bring it back");
}

#[test]
fn several_actions_are_undone_and_redone_one_by_one() {
    let mut world = World::new(3);
    let mut hashes = vec![];
    for ms in [4_000, 8_000, 12_000, 16_000] {
        world.advance(ms);
        hashes.push(world.hash());
        world.buy();
    }
    let last = world.hash();
    for expected in hashes.iter().rev() {
        assert_eq!(&world.ask(ToWorker::Undo).hash, expected);
    }
    assert_eq!(world.ask(ToWorker::Undo).hash, hashes[0], "nothing more to undo");
    for _ in 0..4 {
        world.ask(ToWorker::Redo);
    }
    assert_eq!(world.hash(), last);
    world.ask(ToWorker::Undo);
    world.retry();
    assert!(!world.frame().history.can_redo, "a new action ends the redo history");
}

#[test]
fn seeking_key_events_works_in_both_directions() {
    let mut world = World::start(eventful_run());
    world.ask(ToWorker::Seek { at: Time::from_ms(20_000) });
    let keys: Vec<u64> = world.lines.iter().filter(|line| line.key).map(|line| line.event_number).collect();
    assert!(keys.len() > 5, "{}", world.event_list());
    for expected in keys.iter().rev() {
        assert_eq!(world.ask(ToWorker::PreviousKey).frame.event_count, *expected);
    }
    assert_eq!(world.ask(ToWorker::PreviousKey).frame.at, Time::ZERO);
    for expected in &keys {
        assert_eq!(world.ask(ToWorker::NextKey).frame.event_count, *expected);
    }
}

#[test]
fn the_marks_show_leaders_and_key_events() {
    let mut world = World::start(eventful_run());
    world.ask(ToWorker::Seek { at: Time::from_ms(25_000) });
    let marks = world.marks();
    let kinds: Vec<MarkKind> = marks.iter().map(|mark| mark.kind).collect();
    let leads = kinds.iter().filter(|kind| matches!(kind, MarkKind::Leads { .. })).count();
    assert_eq!(leads, 2, "{kinds:?}");
    let crash = kinds.iter().position(|kind| *kind == MarkKind::Crash).expect("the leader crashed");
    let led = kinds[..crash].iter().rev().find_map(|kind| match kind {
        MarkKind::Leads { server, .. } => Some(*server),
        _ => None,
    });
    let server = led.expect("a leader before the crash");
    assert!(kinds[crash..].contains(&MarkKind::Ends { server }), "{kinds:?}");
    assert!(kinds.contains(&MarkKind::Commits) && kinds.contains(&MarkKind::Answers), "{kinds:?}");
    assert!(marks.is_sorted_by_key(|mark| mark.event_number));

    world.ask(ToWorker::Seek { at: Time::from_ms(10_000) });
    assert_eq!(world.marks(), marks, "going back keeps the marks");
    world.act(Command::HealAll);
    assert!(
        world.marks().iter().all(|mark| mark.at <= Time::from_ms(10_000)),
        "an action drops the later ones"
    );
}

#[test]
fn a_cut_off_leader_keeps_leading_beside_the_next_one() {
    let rules = vec![rule("check-quorum:off")];
    let mut world = World::start(Start { rules, ..eventful_run() });
    let leader = world.until_led();
    let others = world.frame().server_ids().filter(|id| *id != leader).collect();
    world.act(Command::Partition { groups: vec![vec![leader], others], customers: None });
    world.ask(ToWorker::Seek { at: Time::from_ms(25_000) });
    let mut leaders = Vec::new();
    let at_once = world.marks().into_iter().map(|mark| {
        match mark.kind {
            MarkKind::Leads { server, .. } => leaders.push(server),
            MarkKind::Ends { server } => leaders.retain(|leader| *leader != server),
            _ => (),
        }
        leaders.len()
    });
    assert_eq!(at_once.max(), Some(2));
}

/// Plays these commands in a fresh run, up to this time.
fn fresh(start: &Start, commands: &[Timed], at: Time) -> FrameReply {
    let mut world = World::start(Start { commands: commands.to_vec(), at, ..start.clone() });
    world.ask(ToWorker::State)
}

/// Compares the verdicts as well, because the hash covers only the simulation.
fn assert_same(there: &FrameReply, fresh: &FrameReply, context: &str) {
    assert_eq!(there.hash, fresh.hash, "{context}");
    assert_eq!(there.frame.promises, fresh.frame.promises, "{context}");
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn in_random_runs_seeks_and_branches_give_the_state_of_a_fresh_run() {
    for seed in 0..sample_size(6, 30) {
        let run = search::run(seed, 800, Rules::default());
        let start = run.plan.start(run.end);
        let (all, end) = (start.commands.clone(), start.at.ms() as u64);
        let mut world = World::start(start.clone());
        let mut rng = Rng::new(seed, 3);
        for _ in 0..15 {
            let at = Time::from_ms(rng.below(end + 1_000) as i64);
            let there = world.ask(ToWorker::Seek { at });
            assert_same(&there, &fresh(&start, &all, at), &format!("seed {seed}, at {at}"));
        }
        let branch = Time::from_ms(rng.below(end) as i64);
        world.ask(ToWorker::Seek { at: branch });
        world.act(Command::HealAll);
        let branched = world.ask(ToWorker::Seek { at: start.at });
        let kept = all.iter().filter(|timed| timed.at <= branch).count();
        assert_eq!(world.commands().len(), kept + 1, "seed {seed}: the old future is gone");
        let again = fresh(&start, &world.commands(), start.at);
        assert_same(&branched, &again, &format!("seed {seed}, branch at {branch}"));
    }
}
