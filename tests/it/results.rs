//! What stays on the screen after a press. A star marks the deciding line.

use model::command::Command;
use model::frame::{Fact, Frame, MessageKind};
use model::time::Time;
use model::wire::Start;
use player::Action;
use scene::selection::Selection;
use scene::text::explanation::rule_line;
use tests::CHEOLSU;

use crate::support::hands::{BUY, CRASH, WORDS, id, in_flight};
use crate::support::random_input::RETRY;
use crate::support::screen::{Screen, View};

fn home() -> Screen {
    Screen::open(Start { at: Time::from_ms(6_000), ..Start::lost_receipt() }, View::Episode)
}

fn has_lost_reply(frame: &Frame) -> bool {
    matches!(frame.episode.as_ref().unwrap().newest_fact(), Some(Fact::LosesReply { .. }))
}

#[test]
fn a_retry_as_new_is_charged_twice_although_the_old_number_hits_the_cache() {
    let mut screen = Screen::free_play(1);
    screen.choose(Selection::Customer(CHEOLSU), "Lose next reply").unwrap();
    screen.press(BUY);
    screen.play_until(has_lost_reply).unwrap();
    screen.choose(Selection::Customer(CHEOLSU), "Retry as new").unwrap();
    assert_eq!(
        screen.result(),
        [
            "Will Cheolsu pay twice?",
            "3 of 5 servers have #2: committed.",
            "The reply to #2 is lost.",
            "Cheolsu resends #2 as a new order, #3.",
            "* #3 looks new, so Cheolsu is charged again.",
            "C answers a retry of #2 from its cache.",
            "Yes. Cheolsu paid for both #2 and #3.",
        ]
    );
    assert_eq!(screen.frame.clients[0].account.money, 970_000);
}

#[test]
fn a_duplicated_request_makes_no_second_entry() {
    let mut screen = Screen::free_play(1);
    screen.press(Action::Pause);
    screen.press(BUY);
    let request = in_flight(&screen.frame, MessageKind::Request)[0];
    screen.choose(Selection::Message(request), "Duplicate").unwrap();
    assert_eq!(
        screen.result(),
        [
            "Will Cheolsu pay twice?",
            "Cheolsu sends a new order, #2.",
            "The network duplicates order #2.",
            "Leader C copies #2 to every log.",
            "* C already has #2: no new entry.",
            "3 of 5 servers have #2: committed.",
            "No. Cheolsu pays only once for #2.",
        ]
    );
}

#[test]
fn the_question_of_a_retry_survives_a_crash() {
    let mut screen = home();
    screen.push(Action::Command(RETRY)).unwrap();
    screen.press(Action::Command(Command::CrashLeader));
    assert_eq!(
        screen.result(),
        [
            "Will Cheolsu pay twice?",
            "Cheolsu sends order #1 again.",
            "A crashes. Its heartbeats stop.",
            "C gets 3 of 5 votes and leads term 2.",
            "A is down, so the order goes to C.",
            "* C finds #1 in its reply cache.",
            "No. He gets the saved reply.",
        ]
    );
}

#[test]
fn quick_purchases_share_their_lines() {
    let mut screen = Screen::free_play(1);
    for _ in 0..3 {
        screen.push(BUY).unwrap();
    }
    assert_eq!(
        screen.result(),
        [
            "Will he get another sword?",
            "Cheolsu sends orders #2–4.",
            "Leader C copies #2–4 to every log.",
            "* 3 of 5 servers have #2–4: committed.",
            "Cheolsu gets 3 more swords.",
        ]
    );
}

#[test]
fn a_stale_read_names_both_balances() {
    let mut screen = Screen::free_play(1);
    screen.on('A', "Cut off").unwrap();
    screen.press(BUY);
    screen.result();
    screen.on('A', "Read the account").unwrap();
    let mut result = screen.result();
    // The server that is cut off campaigns meanwhile.
    result.retain(|line| !line.ends_with("votes."));
    assert_eq!(
        result,
        [
            "Does Cheolsu see the latest value?",
            "Cheolsu asks A for its copy of the balance.",
            "* A shows Cheolsu an old balance: ₩990,000.",
            "No. The latest balance is ₩980,000.",
        ]
    );
}

#[test]
fn repeated_retries_are_counted_and_do_not_postpone_the_answer() {
    let mut screen = home();
    for second in 0..8 {
        screen.press(Action::Command(RETRY));
        screen.watch_for(&WORDS, 1);
        assert!(second < 4 || !screen.episode(&WORDS).takeaway.is_empty(), "after {second} s");
    }
    assert_eq!(
        screen.result()[1..],
        [
            "Cheolsu sends order #1 again. ×8",
            "* A finds #1 in its reply cache. ×8",
            "No. He gets the saved reply.",
        ]
    );
}

#[test]
fn a_leader_is_not_said_to_stay_while_a_cut_link_is_about_to_depose_it() {
    let mut screen = Screen::free_play(1);
    screen.press(Action::Command(Command::Cut { from: id('A'), to: id('C'), both: true }));
    screen.play_until(|frame| frame.episode.as_ref().unwrap().takeaway.is_some()).unwrap();
    assert_eq!(screen.episode(&WORDS).takeaway, "No. A leads term 2.");
}

#[test]
fn stepping_back_from_a_result_shows_a_step_whenever_the_heartbeats_fall() {
    for ms in 800..900 {
        let mut screen = Screen::at(&format!("sandbox?embed=1&view=raft&paper=1&at={ms}"));
        for action in [Action::Command(RETRY), Action::Seek(Time::from_ms(1_200)), Action::Back] {
            screen.press(action);
        }
        assert!(rule_line(&screen.frame, &WORDS).is_some(), "a retry at {ms} ms");
    }
}

#[test]
fn no_refused_vote_is_listed_while_too_few_servers_run() {
    let mut screen = home();
    screen.frame_ms = 100.0;
    for _ in 0..3 {
        screen.press(CRASH);
        screen.result();
    }
    screen.watch_for(&WORDS, 120);
    let result = screen.result();
    assert!(result.len() == 3 && result[1].starts_with('*') && result[1].contains("crashes"), "{result:?}");
}

#[test]
fn an_order_whose_reply_was_lost_is_named_once_when_a_later_reply_brings_it() {
    let mut screen = home();
    screen.press(BUY);
    assert_eq!(
        screen.result()[3..],
        [
            "* 3 of 5 servers have #2: committed.",
            "Cheolsu also gets #1, committed earlier.",
            "He gets his sword."
        ]
    );
    screen.push(BUY).and_then(|()| screen.push(BUY)).unwrap();
    assert_eq!(
        screen.result()[3..],
        ["* 3 of 5 servers have #3–4: committed.", "Cheolsu gets 2 more swords."]
    );
}
