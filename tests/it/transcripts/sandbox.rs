//! The sandbox's tasks, and short experiments of a visitor's own.

use model::command::Command;
use model::frame::MessageKind::{Answer, Append, Request};
use player::host::url_params::FREE_PLAY;
use player::{Action, ExperimentPage};
use scene::sandbox::experiments::{Experiment, NUMBERS};
use scene::selection::Selection;
use tests::CHEOLSU;

use super::{Transcript, in_both_languages};
use crate::support::hands::{BUY, CRASH, WORDS, id, in_flight, server, terms};
use crate::support::random_input::RETRY;
use crate::support::screen::Screen;
use crate::support::tasks::{HEAL, Steps, TASKS, chosen};

#[test]
fn the_tasks_are_up_to_date() {
    let mut transcript =
        Transcript::new("“Things to try”. Each case ends with the task's own question and answer.");
    for (number, task) in NUMBERS.zip(TASKS) {
        let mut screen = chosen();
        task(&mut screen).expect("the task works");
        let step = Experiment::read(number, &WORDS).expect("its texts").steps.len() - 1;
        screen.press(Action::ShowExperiment(Some(ExperimentPage { number, step })));
        screen.read_answer();
        transcript.begin_case(&format!("Task {number}"));
        transcript.visit(&screen);
        transcript.episode(&in_both_languages(|words| {
            let card = Experiment::read(number, words).expect("its texts");
            vec![("task", card.question), ("solution", card.answer), ("reason", card.reason)]
        }));
    }
    transcript.compare("tasks");
}

#[test]
fn the_experiments_are_up_to_date() {
    let mut transcript =
        Transcript::new("The sandbox in the Raft view, as the menu opens it. C leads, and #1 is sold.");
    let mut play = |name: &str, seed: u32, steps: Steps| {
        let mut screen = Screen::free_play(seed);
        steps(&mut screen).expect(name);
        screen.read_answer();
        transcript.begin_case(name);
        transcript.visit(&screen);
    };
    for (name, steps) in EXPERIMENTS {
        play(name, 1, *steps);
    }
    for (name, steps) in WITH_TWO_SEEDS {
        for seed in [1, 2] {
            play(&format!("{name}, seed {seed}"), seed, *steps);
        }
    }
    transcript.compare("sandbox");
}

const WITH_TWO_SEEDS: &[(&str, Steps)] = &[
    ("A purchase right after a split", |screen| {
        screen.split("ABE|CD")?;
        screen.push(BUY)
    }),
    ("A purchase with two leaders, and the repair", |screen| {
        screen.split("ABE|CD")?;
        in_turn(screen, [BUY, HEAL])
    }),
    ("A split while the leader copies an order", |screen| {
        buy_until_stored(screen, 'C')?;
        screen.split("ABE|CD")
    }),
    ("A crash before the order arrives", |screen| {
        screen.press(BUY);
        screen.push(CRASH)
    }),
    ("A crash while the leader copies an order", |screen| {
        buy_until_stored(screen, 'C')?;
        screen.push(CRASH)
    }),
];

const EXPERIMENTS: &[(&str, Steps)] = &[
    ("A crash, a retry and a return", |screen| {
        in_turn(screen, [CRASH, Action::Command(RETRY), Action::BringBack])
    }),
    ("Three quick purchases", |screen| (0..3).try_for_each(|_| screen.push(BUY))),
    ("A lost reply", |screen| {
        screen.choose(Selection::Customer(CHEOLSU), "Lose next reply")?;
        screen.push(BUY)
    }),
    ("A dropped reply", |screen| {
        buy_until_committed(screen)?;
        screen.drop_first(Answer)
    }),
    ("A dropped reply and a crash", |screen| {
        buy_until_committed(screen)?;
        screen.drop_first(Answer)?;
        screen.push(CRASH)
    }),
    ("A retry as a new request", |screen| {
        buy_until_committed(screen)?;
        screen.drop_first(Answer)?;
        screen.choose(Selection::Customer(CHEOLSU), "Retry as new")
    }),
    ("A dropped request", |screen| {
        screen.press(BUY);
        screen.drop_first(Request)
    }),
    ("A duplicated request", |screen| {
        screen.press(BUY);
        screen.choose(Selection::Message(in_flight(&screen.frame, Request)[0]), "Duplicate")
    }),
    ("A delayed append", |screen| {
        buy_until_stored(screen, 'C')?;
        screen.choose(Selection::Message(in_flight(&screen.frame, Append)[0]), "Delay")
    }),
    ("A follower crashes during a purchase", |screen| {
        buy_until_stored(screen, 'A')?;
        screen.on('A', "Crash")
    }),
    ("A purchase at a follower", |screen| screen.on('A', "Buy here")),
    ("A purchase without a majority, and a return", |screen| {
        ['A', 'B', 'D'].into_iter().try_for_each(|follower| screen.on(follower, "Crash"))?;
        in_turn(screen, [BUY, Action::BringBack])
    }),
    ("A stale read", |screen| {
        screen.on('A', "Cut off")?;
        screen.push(BUY)?;
        screen.read_answer();
        screen.on('A', "Read the account")
    }),
    ("A follower times out", |screen| screen.on('A', "Time out now")),
    ("A candidate with an old log", |screen| {
        screen.on('A', "Crash")?;
        in_turn(screen, [BUY, Action::Pause])?;
        screen.push(CRASH)?;
        screen.on('A', "Restart")?;
        screen.on('A', "Time out now")
    }),
    ("A server returns with a newer term, and a purchase follows the first answer", |screen| {
        screen.on('A', "Cut off")?;
        screen.play_until(|frame| server(frame, 'A').term == 2 && frame.packets.is_empty())?;
        screen.on('A', "Reconnect")?;
        screen.play_until(|frame| frame.episode.as_ref().is_some_and(|it| it.takeaway.is_some()))?;
        screen.push(BUY)
    }),
    ("The leader is cut off, and returns", |screen| {
        screen.on('C', "Cut off")?;
        in_turn(screen, [HEAL])
    }),
    ("No side has a majority", |screen| {
        screen.split("AB|CD|E")?;
        in_turn(screen, [HEAL])
    }),
    ("The leader pauses", |screen| {
        screen.push(Action::Command(Command::PauseServer { server: id('C') }))?;
        in_turn(screen, [Action::Command(Command::ResumeServer { server: id('C') })])
    }),
    ("A sixth server", |screen| screen.push(Action::Command(Command::AddServer))),
    ("A wiped disk", restart_with_wiped_disk),
    ("A wiped disk under the wrong rule", |screen| {
        *screen = Screen::visited(&format!("{FREE_PLAY}&rule=disk:amnesia"), 1);
        restart_with_wiped_disk(screen)
    }),
    ("A retry at a leader that is cut off", |screen| {
        screen.split("ABE|CD")?;
        screen.push(BUY)?;
        screen.push(Action::Command(RETRY))
    }),
];

/// Waits for the answer before each press.
fn in_turn(screen: &mut Screen, actions: impl IntoIterator<Item = Action>) -> Option<()> {
    for action in actions {
        screen.read_answer();
        screen.push(action)?;
    }
    Some(())
}

fn buy_until_stored(screen: &mut Screen, holder: char) -> Option<()> {
    screen.press(BUY);
    screen.step_until(|frame| terms(frame, holder).len() == 4)
}

fn buy_until_committed(screen: &mut Screen) -> Option<()> {
    screen.press(BUY);
    screen.step_until(|frame| server(frame, 'C').commit_index == 4)
}

fn restart_with_wiped_disk(screen: &mut Screen) -> Option<()> {
    screen.on('A', "Crash")?;
    screen.push(Action::Command(Command::Damage { server: id('A'), index: Some(0) }))?;
    screen.push(Action::Command(Command::Restart { server: id('A') }))
}
