//! An action in the sandbox applies to the picture that the user sees.

use model::command::Command;
use model::frame::{Frame, Packet, Stride};
use model::ids::Endpoint;
use model::rules::PAPER;
use model::wire::Start;
use player::Action;
use scene::selection::Selection;
use search::Rng;
use tests::{World, sample_size};

use crate::support::hands::{BUY, CRASH, WORDS, offered, server};
use crate::support::random_input::{pick, random_target};
use crate::support::screen::Screen;

/// The messages and the faulty links that do not belong to the target.
fn others(frame: &Frame, target: Selection) -> (Vec<u64>, Vec<model::frame::Link>) {
    let ends = match target {
        Selection::Server(id) => vec![id],
        Selection::Link(one, other) => vec![one, other],
        _ => Vec::new(),
    };
    let mut links = frame.links.clone();
    links.retain(|it| {
        ends.is_empty() || ends.iter().any(|end| ![it.from, it.to].contains(&Endpoint::Server(*end)))
    });
    // The messages that a link holds belong to it, and may arrive as soon as it is released.
    let is_inside = |packet: &Packet| {
        let is_end = |end: &Endpoint| ends.iter().any(|id| *end == Endpoint::Server(*id));
        packet.held && [packet.from, packet.to].iter().all(is_end)
    };
    let messages = frame.packets.iter().filter(|packet| !is_inside(packet)).map(|packet| packet.id);
    (messages.filter(|id| target != Selection::Message(*id)).collect(), links)
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_paused_action_is_accepted_and_changes_only_its_target() {
    for seed in 0..sample_size(40, 1_000) {
        let mut rng = Rng::new(seed, 129);
        let mut screen = Screen::free_play(seed);
        screen.press(BUY);
        screen.press(Action::Pause);
        for round in 0..30 {
            let mut target = None;
            match rng.below(6) {
                0 | 1 => _ = screen.press(Action::Step),
                2 => _ = screen.press(Action::Back),
                3 | 4 => {
                    screen.press(Action::Play);
                    (0..rng.below(20)).for_each(|_| _ = screen.tick());
                    // A press on a moving message stops time too.
                    let pressed = *target.insert(random_target(&mut rng, &screen.frame));
                    let keeps = if let Selection::Message(id) = pressed { Some(id) } else { None };
                    screen.press(Action::Wait { keeps });
                }
                _ => {}
            }
            let before = screen.frame.clone();
            // Beyond this, a frame leaves messages out.
            if before.packets.len() > model::frame::PACKETS_MAX / 2 {
                break;
            }
            let target = target.unwrap_or_else(|| random_target(&mut rng, &before));
            let action = pick(&mut rng, &offered(&before, target));
            let case = format!("seed {seed}, round {round}: {action:?}");
            let is_time_out = |it: &model::command::Timed| {
                it.at == before.at && matches!(it.command, Command::TimeOut { .. })
            };
            let follows_time_out = screen.driver.commands().iter().any(is_time_out);
            assert!(screen.press(Action::Commands(action.1)), "{case}");
            let (messages, links) = others(&before, target);
            let (messages_after, links_after) = others(&screen.frame, target);
            assert_eq!(links, links_after, "{case}");
            // A time-out takes effect after the commands of its instant, so acting on that effect takes a millisecond.
            if follows_time_out && screen.frame.at.ms() == before.at.ms() + 1 {
                continue;
            }
            assert_eq!(screen.frame.at, before.at, "{case}");
            assert!(messages.iter().all(|id| messages_after.contains(id)), "{case}");
        }
    }
}

#[test]
fn stepping_lists_every_step_and_stepping_back_visits_the_same_places() {
    let mut passed = 0;
    for seed in 0..10 {
        let mut screen = Screen::free_play(seed);
        [Action::Pause, BUY, Action::Step, CRASH].into_iter().for_each(|it| _ = screen.press(it));
        let mut places = Vec::new();
        for _ in 0..8 {
            places.push((screen.frame.at, screen.frame.event_count));
            screen.press(Action::Step);
            let listed = screen.episode(&WORDS).with_step(&screen.frame, Stride::Raft, &WORDS).lines;
            for step in screen.frame.lines.iter().filter(|line| line.stride <= Stride::Raft) {
                assert!(
                    listed.iter().any(|it| it.event_number == step.event_number),
                    "seed {seed}: {step:?}"
                );
            }
            passed += screen.frame.passed_steps.len();
        }
        for place in places.into_iter().rev() {
            screen.press(Action::Back);
            assert_eq!((screen.frame.at, screen.frame.event_count), place, "seed {seed}");
        }
    }
    assert!(passed > 0);
}

#[test]
fn each_repeated_time_out_starts_a_term_and_a_crash_takes_none_back() {
    let mut screen = Screen::free_play(1);
    screen.press(Action::Pause);
    for label in ["Time out now", "Time out now", "Time out now", "Crash", "Restart"] {
        screen.on('A', label).unwrap();
    }
    assert_eq!(server(&screen.frame, 'A').term, 4);
}

#[test]
fn each_start_with_empty_logs_is_another_race_and_starting_over_returns_to_the_shop() {
    let mut screen = Screen::free_play(1);
    let races = [(); 2].map(|()| {
        screen.press(Action::StartEmpty);
        screen.hash()
    });
    assert_ne!(races[0], races[1]);
    screen.press(Action::StartOver);
    assert_eq!(server(&screen.frame, 'C').commit_index, 3);
}

#[test]
fn the_papers_shop_opens_with_the_same_picture_for_every_seed() {
    let picture = |seed| {
        let frame = World::start(Start::paper(seed)).frame();
        let servers = frame.servers.into_iter().map(|it| (it.role, it.term, it.commit_index, it.log));
        (servers.collect::<Vec<_>>(), frame.packets, frame.step, frame.clients[0].account.money)
    };
    (0..100).for_each(|seed| assert_eq!(picture(seed), picture(1), "seed {seed}"));
}

#[test]
fn the_papers_rules_survive_other_parameters_a_new_size_and_starting_over() {
    for query in ["", "&embed=1", "&seed=7", "&servers=1", "&servers=9"] {
        let mut screen = Screen::at(&format!("sandbox?paper=1{query}"));
        for action in [Action::Pause, Action::SetUp { servers: 3, is_paper: None }, Action::StartOver] {
            screen.press(action);
            assert_eq!(screen.frame.rules.non_default(), PAPER, "{query}");
            assert_eq!(screen.frame.clients[0].account.money, 990_000, "{query}");
        }
        let before = screen.hash();
        screen.press(Action::SetUp { servers: 3, is_paper: Some(false) });
        assert!(screen.frame.rules.non_default().is_empty() && screen.frame.history.can_undo());
        screen.press(Action::Undo);
        assert_eq!(screen.hash(), before, "{query}");
    }
}
