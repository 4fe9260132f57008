//! Follows the steps of "Things to try" (`sandbox.try` in `locales/`), and checks what each answer claims.

use model::command::Command;
use model::frame::MessageKind::{Answer, Append};
use model::frame::{Fact, Frame, Role, Takeaway};
use model::shop::Item;
use player::Action;
use scene::cluster::partition::suggested_groups;
use scene::selection::Selection;
use tests::CHEOLSU;

use super::hands::{BUY, CRASH, WORDS, id, in_flight, leaders, server, terms};
use super::screen::Screen;

/// Returns `None` as soon as a step is impossible or has another result.
pub type Steps = fn(&mut Screen) -> Option<()>;

pub const TASKS: [Steps; 10] = [
    the_first_timer_to_expire_wins,
    an_entry_that_only_the_leader_has_is_overwritten,
    terms_rise_without_a_leader_until_a_majority_is_back,
    a_follower_catches_up,
    two_copies_are_not_enough_to_commit,
    the_entry_of_a_leader_in_the_minority_is_replaced,
    two_candidates_split_the_vote,
    one_cut_link_deposes_the_leader,
    the_reply_cache_answers_a_retry,
    figure_8_overwrites_an_entry_that_a_majority_has,
];

pub const HEAL: Action = Action::Command(Command::HealAll);

/// The sandbox after a visitor has chosen a question. All of them open the same run.
pub fn chosen() -> Screen {
    let mut screen = Screen::visited("", 7);
    screen.press(Action::StartExperiment(1));
    screen
}

fn the_first_timer_to_expire_wins(screen: &mut Screen) -> Option<()> {
    screen.press(Action::StartEmpty);
    expect(screen.frame.servers.iter().all(|it| it.role == Role::Follower && it.log.is_empty()))?;
    screen.play_until(|frame| frame.servers.iter().all(|it| it.timer.is_some()))?;
    let first = screen.frame.servers.iter().min_by_key(|it| it.timer.as_ref().map(|timer| timer.due))?.id;
    screen.play_until(has_leader)?;
    expect(id(leaders(&screen.frame)[0]) == first)
}

fn an_entry_that_only_the_leader_has_is_overwritten(screen: &mut Screen) -> Option<()> {
    buy_until_sent(screen)?;
    (0..4).try_for_each(|_| screen.drop_first(Append))?;
    screen.push(CRASH)?;
    screen.play_until(has_leader)?;
    expect(terms(&screen.frame, 'C') == [1; 4])?;
    expect(screen.frame.servers.iter().all(|it| it.commit_index <= 3))?;
    screen.push(Action::BringBack)?;
    screen.play_until(|frame| terms(frame, 'C').get(3) > Some(&1))?;
    screen.play_until(|frame| frame.clients[0].account.items.get(&Item::LegendarySword) == Some(&2))
}

pub fn crash_three(screen: &mut Screen) -> Option<()> {
    screen.push(CRASH)?;
    screen.on('A', "Crash")?;
    screen.on('B', "Crash")
}

fn terms_rise_without_a_leader_until_a_majority_is_back(screen: &mut Screen) -> Option<()> {
    crash_three(screen)?;
    screen.play_until(|frame| has_leader(frame) || server(frame, 'E').term >= 4)?;
    expect(!has_leader(&screen.frame))?;
    screen.push(Action::BringBack)?;
    screen.play_until(has_leader)?;
    expect(['B', 'C'].iter().all(|it| server(&screen.frame, *it).role == Role::Down))
}

fn a_follower_catches_up(screen: &mut Screen) -> Option<()> {
    let matched =
        |frame: &Frame| Some(frame.leader()?.progress.iter().find(|it| it.server == id('A'))?.matched);
    screen.on('A', "Crash")?;
    screen.push(Action::Play)?;
    (0..3).try_for_each(|_| screen.push(BUY))?;
    screen.play_until(|frame| server(frame, 'C').commit_index == 6)?;
    expect(terms(&screen.frame, 'A').len() == 3 && matched(&screen.frame) == Some(3))?;
    screen.push(Action::BringBack)?;
    screen.play_until(|frame| terms(frame, 'A') == [1; 6] && matched(frame) == Some(6))
}

fn two_copies_are_not_enough_to_commit(screen: &mut Screen) -> Option<()> {
    ['A', 'B', 'D'].into_iter().try_for_each(|follower| screen.on(follower, "Crash"))?;
    screen.push(BUY)?;
    screen.play_until(|frame| copies_of_entry_4(frame) == 2)?;
    screen.watch_for(&WORDS, 20);
    expect(copies_of_entry_4(&screen.frame) == 2 && server(&screen.frame, 'C').commit_index == 3)?;
    screen.push(Action::BringBack)?;
    screen.play_until(|frame| server(frame, 'C').commit_index == 4)?;
    expect(copies_of_entry_4(&screen.frame) == 3)
}

fn the_entry_of_a_leader_in_the_minority_is_replaced(screen: &mut Screen) -> Option<()> {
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
}

fn two_candidates_split_the_vote(screen: &mut Screen) -> Option<()> {
    let candidates = ['A', 'B'];
    screen.push(CRASH)?;
    for candidate in candidates {
        screen.on(candidate, "Time out now")?;
    }
    screen.play_until(|frame| matches!(frame.headline, Some((Fact::SplitVote, _))))?;
    for candidate in candidates {
        let voters = screen.frame.servers.iter().filter(|it| it.voted_for == Some(id(candidate)));
        expect(voters.count() == 2)?;
    }
    screen.play_until(has_leader)?;
    expect(screen.frame.leader()?.term > 2)
}

fn one_cut_link_deposes_the_leader(screen: &mut Screen) -> Option<()> {
    cut_one_link(screen)?;
    screen.play_until(|frame| server(frame, 'A').term == 2)?;
    expect(leaders(&screen.frame) == ['C'])?;
    screen.play_until(|frame| server(frame, 'C').role == Role::Follower && server(frame, 'C').term > 1)
}

fn the_reply_cache_answers_a_retry(screen: &mut Screen) -> Option<()> {
    buy_until_sent(screen)?;
    screen.step_until(|frame| server(frame, 'C').commit_index == 4)?;
    screen.drop_first(Answer)?;
    screen.push(Action::Command(Command::Retry { client: CHEOLSU }))?;
    let answer = Takeaway::PaidOnce { number: 2, newer: None };
    screen.play_until(|frame| frame.episode.as_ref().unwrap().takeaway == Some(answer))?;
    expect(screen.frame.episode.as_ref()?.lasting_cache_hit().is_some())?;
    expect(screen.frame.clients[0].account.money == 980_000 && copies_of_entry_4(&screen.frame) == 5)
}

fn figure_8_overwrites_an_entry_that_a_majority_has(screen: &mut Screen) -> Option<()> {
    let fourth =
        |frame: &Frame| ['A', 'B', 'C', 'D', 'E'].map(|it| terms(frame, it).get(3).copied().unwrap_or(0));
    fn time_out_twice(screen: &mut Screen, server: char) -> Option<()> {
        (0..2).try_for_each(|_| screen.on(server, "Time out now"))
    }
    screen.split("BC|ADE")?;
    screen.push(BUY)?;
    screen.step_until(|frame| fourth(frame) == [0, 1, 1, 0, 0])?;
    screen.push(CRASH)?;

    screen.on('E', "Time out now")?;
    screen.step_until(|frame| leaders(frame) == ['E'])?;
    screen.split("ABC|D|E")?;
    screen.push(CRASH)?;
    screen.push(Action::BringBack)?;

    time_out_twice(screen, 'C')?;
    screen.step_until(|frame| leaders(frame) == ['C'])?;
    screen.on('B', "Cut off")?;
    screen.step_until(|frame| fourth(frame) == [1, 1, 1, 0, 2])?;

    screen.push(Action::BringBack)?;
    screen.push(CRASH)?;
    screen.push(HEAL)?;
    time_out_twice(screen, 'E')?;
    screen.play_until(|frame| fourth(frame) == [2, 2, 1, 2, 2])?;
    let decides = "* A and B overwrite entry 4 (#2). It had 3 copies, but no commit.";
    expect(screen.result().iter().any(|line| line == decides))
}

fn copies_of_entry_4(frame: &Frame) -> usize {
    frame.servers.iter().filter(|it| it.last_index == 4).count()
}

fn expect(holds: bool) -> Option<()> {
    holds.then_some(())
}

pub fn has_leader(frame: &Frame) -> bool {
    !leaders(frame).is_empty()
}

fn buy_until_sent(screen: &mut Screen) -> Option<()> {
    screen.push(BUY)?;
    screen.step_until(|frame| terms(frame, 'C').len() == 4)?;
    expect(in_flight(&screen.frame, Append).len() == 4)
}

pub fn cut_one_link(screen: &mut Screen) -> Option<()> {
    screen.choose(Selection::Link(id('A'), id('C')), "Cut both ways")
}
