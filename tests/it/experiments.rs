//! Follows the steps of "Things to try" (`sandbox.try` in `locales/`), and expects what the Raft paper predicts.

use model::command::Command;
use model::frame::MessageKind::{Answer, Append};
use model::frame::{Extension, Fact, Frame, Role, Takeaway};
use player::Action;
use scene::selection::Selection;
use tests::CHEOLSU;

use crate::support::hands::{BUY, WORDS, id, in_flight, leaders, server, terms};
use crate::support::screen::Screen;

const HEAL: Action = Action::Command(Command::HealAll);

/// An experiment returns `None` as soon as a step is impossible or has another result.
#[track_caller]
fn works(experiment: impl Fn(&mut Screen) -> Option<()>) {
    let failed: Vec<u32> =
        (1..=20).filter(|seed| experiment(&mut Screen::free_play(*seed)).is_none()).collect();
    assert!(failed.len() <= 1, "it fails with the seeds {failed:?}");
}

fn expect(holds: bool) -> Option<()> {
    holds.then_some(())
}

fn has_leader(frame: &Frame) -> bool {
    !leaders(frame).is_empty()
}

fn buy_until_sent(screen: &mut Screen) -> Option<()> {
    screen.push(Action::Pause)?;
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
        screen.push(Action::BringBack)?;
        screen.play_until(|frame| terms(frame, 'C').get(3) > Some(&1))
    });
}

#[test]
fn terms_rise_without_a_leader_until_a_majority_is_back() {
    works(|screen| {
        (0..3).try_for_each(|_| screen.push(Action::Crash))?;
        screen.play_until(|frame| has_leader(frame) || server(frame, 'E').term >= 4)?;
        expect(!has_leader(&screen.frame))?;
        (0..3).try_for_each(|_| screen.push(Action::BringBack))?;
        screen.play_until(|frame| has_leader(frame) && frame.servers.iter().all(|it| it.leader.is_some()))
    });
}

#[test]
fn a_follower_catches_up() {
    works(|screen| {
        screen.on('A', "Crash")?;
        (0..3).try_for_each(|_| screen.push(BUY))?;
        screen.play_until(|frame| server(frame, 'C').commit_index == 6)?;
        expect(terms(&screen.frame, 'A').len() == 3)?;
        screen.push(Action::BringBack)?;
        screen.play_until(|frame| terms(frame, 'A') == [1; 6])
    });
}

fn drop_three_appends(screen: &mut Screen) -> Option<()> {
    for left in [3, 2, 1] {
        screen.drop_first(Append)?;
        expect(in_flight(&screen.frame, Append).len() == left)?;
    }
    let copies = |frame: &Frame| frame.servers.iter().filter(|it| it.last_index == 4).count();
    screen.step_until(|frame| copies(frame) > 1)?;
    expect(copies(&screen.frame) == 2 && server(&screen.frame, 'C').commit_index == 3)
}

#[test]
fn one_of_four_appends_travels_on() {
    works(|screen| buy_until_sent(screen).and_then(|()| drop_three_appends(screen)));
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
        screen.split("ABE|CD")?;
        screen.play_until(|frame| leaders(frame).len() == 2)?;
        let new = leaders(&screen.frame).into_iter().find(|leader| *leader != 'C')?;
        screen.on('C', "Buy here")?;
        screen.on(new, "Buy here")?;
        screen.play_until(|frame| terms(frame, 'D') == [1; 4] && server(frame, new).commit_index >= 5)?;
        screen.push(HEAL)?;
        screen.play_until(|frame| ['C', 'D'].iter().all(|it| terms(frame, *it) == terms(frame, new)))?;
        expect(terms(&screen.frame, 'C')[3] > 1)
    });
}

#[test]
fn two_candidates_split_the_vote_within_five_tries() {
    works(|screen| {
        ["AB", "AD", "AE", "BD", "BE"].into_iter().find_map(|pair| {
            screen.push(Action::StartOver)?;
            screen.push(Action::Pause)?;
            screen.push(Action::Crash)?;
            pair.chars().try_for_each(|follower| screen.on(follower, "Time out now"))?;
            screen.play_until(|frame| {
                has_leader(frame) || matches!(frame.headline, Some((Fact::SplitVote, _)))
            })?;
            expect(!has_leader(&screen.frame))
        })
    });
}

fn cut_one_link(screen: &mut Screen) -> Option<()> {
    screen.choose(Selection::Link(id('A'), id('C')), "Cut")
}

#[test]
fn one_cut_link_deposes_the_leader() {
    works(|screen| {
        cut_one_link(screen)?;
        screen.play_until(|frame| server(frame, 'C').role == Role::Follower && server(frame, 'C').term > 1)
    });
}

#[test]
fn the_reply_cache_answers_a_retry() {
    works(|screen| {
        buy_until_sent(screen)?;
        screen.step_until(|frame| !in_flight(frame, Answer).is_empty())?;
        screen.drop_first(Answer)?;
        screen.push(Action::Command(Command::Retry { client: CHEOLSU }))?;
        screen
            .play_until(|frame| frame.episode.as_ref().unwrap().takeaway == Some(Takeaway::SavedReceipt))?;
        expect(screen.frame.clients[0].account.money == 980_000)
    });
}

#[test]
fn figure_8_overwrites_an_entry_that_a_majority_has() {
    let fourth =
        |frame: &Frame| ['A', 'B', 'C', 'D', 'E'].map(|it| terms(frame, it).get(3).copied().unwrap_or(0));
    fn return_and_campaign(screen: &mut Screen, server: char) -> Option<()> {
        ["Restart", "Time out now", "Time out now"].into_iter().try_for_each(|label| screen.on(server, label))
    }
    works(|screen| {
        screen.push(Action::Pause)?;
        screen.split("BC|ADE")?;
        screen.push(BUY)?;
        screen.step_until(|frame| fourth(frame) == [0, 1, 1, 0, 0])?;
        screen.on('C', "Crash")?;

        screen.on('E', "Time out now")?;
        screen.step_until(|frame| leaders(frame) == ['E'])?;
        screen.split("ABC|D|E")?;
        screen.on('E', "Crash")?;

        return_and_campaign(screen, 'C')?;
        screen.step_until(|frame| leaders(frame) == ['C'])?;
        screen.on('B', "Cut off")?;
        screen.step_until(|frame| fourth(frame) == [1, 1, 1, 0, 2])?;

        screen.on('C', "Crash")?;
        screen.push(HEAL)?;
        return_and_campaign(screen, 'E')?;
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
