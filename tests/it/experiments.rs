//! Follows the steps of "Things to try" (`sandbox.try` in `locales/`), and checks what each answer claims.

use model::command::Command;
use model::frame::MessageKind::{Answer, Append};
use model::frame::{Extension, Fact, Frame, Role, Takeaway};
use model::shop::Item;
use player::host::url_params::FREE_PLAY;
use player::{Action, Visit};
use scene::cluster::partition::suggested_groups;
use scene::sandbox::experiments::{Experiment, NUMBERS};
use scene::selection::Selection;
use tests::{CHEOLSU, words};

use crate::support::hands::{BUY, WORDS, id, in_flight, leaders, server, terms};
use crate::support::screen::{Screen, visit};

const HEAL: Action = Action::Command(Command::HealAll);

/// The sandbox after a visitor has chosen a question. All of them open the same run.
fn chosen() -> Screen {
    let mut screen = Screen::visited("", 7);
    screen.press(Action::StartExperiment(1));
    assert!(screen.notice.is_some(), "it offers the previous run");
    screen
}

/// An experiment returns `None` as soon as a step is impossible or has another result. A student's own timing changes
/// the run, so it must also work with nearly all other seeds.
#[track_caller]
fn works(experiment: impl Fn(&mut Screen) -> Option<()>) {
    assert!(experiment(&mut chosen()).is_some(), "it fails in its own run");
    let fails = |seed: &u32| {
        let mut screen = Screen::free_play(*seed);
        screen.push(Action::Pause).and_then(|()| experiment(&mut screen)).is_none()
    };
    let failed: Vec<u32> = (1..=20).filter(fails).collect();
    assert!(failed.len() <= 1, "it fails with the seeds {failed:?}");
}

fn copies_of_entry_4(frame: &Frame) -> usize {
    frame.servers.iter().filter(|it| it.last_index == 4).count()
}

fn expect(holds: bool) -> Option<()> {
    holds.then_some(())
}

fn has_leader(frame: &Frame) -> bool {
    !leaders(frame).is_empty()
}

fn buy_until_sent(screen: &mut Screen) -> Option<()> {
    screen.push(BUY)?;
    screen.step_until(|frame| terms(frame, 'C').len() == 4)?;
    expect(in_flight(&screen.frame, Append).len() == 4)
}

#[test]
fn the_first_timer_to_expire_wins() {
    works(|screen| {
        screen.press(Action::StartEmpty);
        expect(screen.frame.servers.iter().all(|it| it.role == Role::Follower && it.log.is_empty()))?;
        screen.play_until(|frame| frame.servers.iter().all(|it| it.timer.is_some()))?;
        let first = screen.frame.servers.iter().min_by_key(|it| it.timer.as_ref().map(|timer| timer.due))?.id;
        screen.play_until(has_leader)?;
        expect(id(leaders(&screen.frame)[0]) == first)
    });
}

#[test]
fn an_entry_that_only_the_leader_has_is_overwritten() {
    works(|screen| {
        buy_until_sent(screen)?;
        (0..4).try_for_each(|_| screen.drop_first(Append))?;
        screen.push(Action::Crash)?;
        screen.play_until(has_leader)?;
        expect(terms(&screen.frame, 'C') == [1; 4])?;
        expect(screen.frame.servers.iter().all(|it| it.commit_index <= 3))?;
        screen.push(Action::BringBack)?;
        screen.play_until(|frame| terms(frame, 'C').get(3) > Some(&1))?;
        screen.play_until(|frame| frame.clients[0].account.items.get(&Item::LegendarySword) == Some(&2))
    });
}

#[test]
fn terms_rise_without_a_leader_until_a_majority_is_back() {
    works(|screen| {
        (0..3).try_for_each(|_| screen.push(Action::Crash))?;
        screen.play_until(|frame| has_leader(frame) || server(frame, 'E').term >= 4)?;
        expect(!has_leader(&screen.frame))?;
        screen.push(Action::BringBack)?;
        screen.play_until(has_leader)?;
        expect(['B', 'C'].iter().all(|it| server(&screen.frame, *it).role == Role::Down))
    });
}

#[test]
fn a_follower_catches_up() {
    let matched =
        |frame: &Frame| Some(frame.leader()?.progress.iter().find(|it| it.server == id('A'))?.matched);
    works(|screen| {
        screen.on('A', "Crash")?;
        screen.push(Action::Play)?;
        (0..3).try_for_each(|_| screen.push(BUY))?;
        screen.play_until(|frame| server(frame, 'C').commit_index == 6)?;
        expect(terms(&screen.frame, 'A').len() == 3 && matched(&screen.frame) == Some(3))?;
        screen.push(Action::BringBack)?;
        screen.play_until(|frame| terms(frame, 'A') == [1; 6] && matched(frame) == Some(6))
    });
}

fn drop_three_appends(screen: &mut Screen) -> Option<()> {
    for left in [3, 2, 1] {
        screen.drop_first(Append)?;
        expect(in_flight(&screen.frame, Append).len() == left)?;
    }
    screen.step_until(|frame| copies_of_entry_4(frame) > 1)?;
    expect(copies_of_entry_4(&screen.frame) == 2 && server(&screen.frame, 'C').commit_index == 3)
}

#[test]
fn two_copies_are_not_enough_to_commit() {
    works(|screen| {
        buy_until_sent(screen)?;
        drop_three_appends(screen)?;
        screen.play_until(|frame| server(frame, 'C').commit_index == 4)?;
        expect(copies_of_entry_4(&screen.frame) >= 3)
    });
}

#[test]
fn one_of_four_appends_travels_on_in_the_plain_sandbox_too() {
    for (seed, ticks) in (1..).zip([0, 1, 2, 3]) {
        let mut screen = Screen::visited("", seed);
        screen.press(BUY);
        screen.play_until(|frame| in_flight(frame, Append).len() == 4).unwrap();
        (0..ticks).for_each(|_| _ = screen.tick());
        screen.press(Action::Pause);
        for left in [3, 2, 1] {
            screen.drop_first(Append).unwrap();
            assert_eq!(in_flight(&screen.frame, Append).len(), left);
        }
    }
}

#[test]
fn the_entry_of_a_leader_in_the_minority_is_replaced() {
    works(|screen| {
        expect(suggested_groups(&screen.frame)[1] == ['C', 'D'].map(id))?;
        screen.split("ABE|CD")?;
        screen.play_until(|frame| leaders(frame).len() == 2)?;
        let new = leaders(&screen.frame).into_iter().find(|leader| *leader != 'C')?;
        screen.on('C', "Buy here")?;
        screen.on(new, "Buy here")?;
        screen.play_until(|frame| terms(frame, 'D') == [1; 4] && server(frame, new).commit_index >= 5)?;
        let old = server(&screen.frame, 'C');
        expect(old.commit_index == 3 && old.term < server(&screen.frame, new).term)?;
        screen.push(HEAL)?;
        screen.play_until(|frame| ['C', 'D'].iter().all(|it| terms(frame, *it) == terms(frame, new)))?;
        expect(terms(&screen.frame, 'C')[3] > 1 && leaders(&screen.frame) == [new])
    });
}

#[test]
fn two_candidates_split_the_vote_on_the_first_try() {
    let candidates = ['A', 'B'];
    let mut screen = chosen();
    screen.push(Action::Crash).unwrap();
    for candidate in candidates {
        screen.on(candidate, "Time out now").unwrap();
    }
    screen.play_until(|frame| matches!(frame.headline, Some((Fact::SplitVote, _)))).unwrap();
    for candidate in candidates {
        let voters = screen.frame.servers.iter().filter(|it| it.voted_for == Some(id(candidate)));
        assert_eq!(voters.count(), 2);
    }
    screen.play_until(has_leader).unwrap();
    assert!(screen.frame.leader().unwrap().term > 2);
}

fn cut_one_link(screen: &mut Screen) -> Option<()> {
    screen.choose(Selection::Link(id('A'), id('C')), "Cut both ways")
}

#[test]
fn one_cut_link_deposes_the_leader() {
    works(|screen| {
        cut_one_link(screen)?;
        screen.play_until(|frame| server(frame, 'A').term == 2)?;
        expect(leaders(&screen.frame) == ['C'])?;
        screen.play_until(|frame| server(frame, 'C').role == Role::Follower && server(frame, 'C').term > 1)
    });
}

#[test]
fn the_reply_cache_answers_a_retry() {
    works(|screen| {
        buy_until_sent(screen)?;
        screen.step_until(|frame| server(frame, 'C').commit_index == 4)?;
        screen.drop_first(Answer)?;
        screen.push(Action::Command(Command::Retry { client: CHEOLSU }))?;
        screen
            .play_until(|frame| frame.episode.as_ref().unwrap().takeaway == Some(Takeaway::SavedReceipt))?;
        expect(screen.frame.clients[0].account.money == 980_000 && copies_of_entry_4(&screen.frame) == 5)
    });
}

#[test]
fn figure_8_overwrites_an_entry_that_a_majority_has() {
    let fourth =
        |frame: &Frame| ['A', 'B', 'C', 'D', 'E'].map(|it| terms(frame, it).get(3).copied().unwrap_or(0));
    fn time_out_twice(screen: &mut Screen, server: char) -> Option<()> {
        (0..2).try_for_each(|_| screen.on(server, "Time out now"))
    }
    works(|screen| {
        screen.split("BC|ADE")?;
        screen.push(BUY)?;
        screen.step_until(|frame| fourth(frame) == [0, 1, 1, 0, 0])?;
        screen.push(Action::Crash)?;

        screen.on('E', "Time out now")?;
        screen.step_until(|frame| leaders(frame) == ['E'])?;
        screen.split("ABC|D|E")?;
        screen.push(Action::Crash)?;
        screen.push(Action::BringBack)?;

        time_out_twice(screen, 'C')?;
        screen.step_until(|frame| leaders(frame) == ['C'])?;
        screen.on('B', "Cut off")?;
        screen.step_until(|frame| fourth(frame) == [1, 1, 1, 0, 2])?;

        screen.push(Action::BringBack)?;
        screen.push(Action::Crash)?;
        screen.push(HEAL)?;
        time_out_twice(screen, 'E')?;
        screen.play_until(|frame| fourth(frame) == [2, 2, 1, 2, 2])?;
        let decides = "* A and B overwrite entry 4 (#2). It had 3 copies, but no commit.";
        expect(screen.result().iter().any(|line| line == decides))
    });
}

#[test]
fn the_words_name_the_extension_that_decides_an_experiment() {
    type Steps = fn(&mut Screen) -> Option<()>;
    let only_check_quorum = "?paper=1&rule=check-quorum:on";
    let cases: [(&str, Steps, Extension, &str); 6] = [
        ("", |it| it.on('A', "Time out now"), Extension::PreVoteFailed, "Pre-vote kept A"),
        ("", |it| it.on('A', "Cut off"), Extension::PreVoteFailed, "Pre-vote kept A"),
        ("", cut_one_link, Extension::PreVoteFailed, "Pre-vote kept A"),
        ("", |it| (0..3).try_for_each(|_| it.push(Action::Crash)), Extension::PreVoteFailed, "Pre-vote"),
        ("", |it| it.split("ABE|CD"), Extension::QuorumMissed, "Check-quorum made C"),
        (only_check_quorum, cut_one_link, Extension::VotesWithheld, "refused A"),
    ];
    let decided_by = |frame: &Frame| frame.episode.as_ref()?.decided_by.map(|(extension, _)| extension);
    for (query, steps, extension, words) in cases {
        let mut screen = Screen::visited(query, 1);
        steps(&mut screen).unwrap();
        assert!(screen.play_until(|frame| decided_by(frame) == Some(extension)).is_some(), "{words}");
        assert!(screen.episode(&WORDS).extension.contains(words), "{words}");
    }
    let mut screen = Screen::visited("", 1);
    screen.push(Action::Crash).and_then(|()| screen.play_until(has_leader)).unwrap();
    assert_eq!(decided_by(&screen.frame), None, "this election ends as in the paper");
}

#[test]
fn the_steps_quote_only_the_names_of_buttons() {
    for (lang, quotes) in [("en", ['“', '”']), ("ko", ['‘', '’'])] {
        let words = words(lang);
        let buttons = words.iter().filter(|(key, _)| key.starts_with("button.") || key.starts_with("setup."));
        let names: Vec<String> = buttons
            .flat_map(|(_, name)| ["A", "B", "C", "E"].map(|it| name.replace("{server}", it)))
            .collect();
        for step in NUMBERS.flat_map(|number| Experiment::read(number, &words).unwrap().steps) {
            for quoted in step.split(quotes).skip(1).step_by(2) {
                assert!(names.iter().any(|name| name == quoted), "{quoted} in {step}");
            }
        }
    }
}

#[test]
fn a_link_opens_the_same_run_and_only_play_moves_it() {
    let mut screen =
        Screen::new(Visit { random_seed: 9, ..visit(&format!("sandbox{FREE_PLAY}&try=1&motion=reduce")) });
    assert_eq!(screen.player.opening(), chosen().player.opening());
    screen.push(Action::Crash).unwrap();
    assert!(!screen.player.is_playing());
}

#[test]
fn undo_and_starting_over_keep_the_experiment() {
    for action in [Action::Undo, Action::StartOver] {
        let mut screen = chosen();
        screen.push(Action::Play).and_then(|()| screen.push(action)).unwrap();
        assert!(screen.player.experiment().is_some() && !screen.player.is_playing());
    }
}

#[test]
fn only_a_touched_run_is_kept_for_the_next_visit() {
    let mut before = chosen();
    before.push(Action::Play).and_then(|()| before.push(Action::Pause)).unwrap();
    assert_eq!(before.kept_run, None);
    before.push(Action::Crash).unwrap();

    let mut screen = Screen::free_play(2);
    screen.press(Action::Restore(before.kept_run.unwrap()));
    assert_eq!(screen.frame.servers, before.frame.servers);
    assert_eq!(screen.player.experiment(), before.player.experiment());

    let mut embedded = Screen::visited("?embed=1&paper=1", 1);
    embedded.push(Action::Crash).unwrap();
    assert_eq!(embedded.kept_run, None);
}
