//! Tests that frames survive serialization on their way to the page, contain what the page requested,
//! and stay within the size limit.

use model::command::Command;
use model::frame::{Answer, FRAME_BYTES_MAX, Frame};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::rules::{Queue, Rule, WebState};
use model::wire::{Part, Start, ToWorker, pack, unpack};
use tests::World;

use crate::support::frame_size::{FRAME_MS, Peak, busy, measure};

#[test]
fn the_page_reads_the_frame_that_was_sent() {
    let mut world = busy();
    for nth in 0..40 {
        if nth == 20 {
            world.ask(ToWorker::Columns { first: Some(2) });
            world.ask(ToWorker::Disk { of: Some("C".parse().expect("a server")) });
        }
        let frame = world.frame();
        assert_eq!(unpack::<Frame>(&pack(&frame)).expect("just written"), frame);
        world.advance(frame.at.ms() + 250);
    }
}

/// Makes one purchase in lesson 2. Returns the run and the machines that cached the reply.
fn after_a_purchase(web_state: WebState) -> (World, Vec<ServerId>) {
    let lesson = LessonId::StatelessWebServers;
    let rules = vec![Rule::WebState(web_state)];
    let start = Start { lesson: Some(lesson), part: Part::Challenge, rules, ..Start::default() };
    let mut world = World::start(start);
    world.buy();
    let frame = world.until_answered(1);
    (world, frame.answers.iter().map(|saved| saved.server).collect())
}

#[test]
fn the_machine_with_the_accounts_saves_the_answers() {
    let (world, saved) = after_a_purchase(WebState::None);
    assert_eq!(saved, [ServerId::DATABASE]);
    let frame = world.frame();
    assert_eq!((frame.answers[0].number, frame.answers[0].answer), (1, Answer::Done));
    let text = serde_json::to_string(&frame).expect("a frame is plain data");
    assert_eq!(serde_json::from_str::<Frame>(&text).expect("just written"), frame);
    let (_, saved) = after_a_purchase(WebState::InWebServers);
    assert!(
        matches!(saved[..], [one] if one.web_number().is_some()),
        "the server that sold the sword: {saved:?}"
    );
}

#[test]
fn the_page_can_ask_for_earlier_entries_even_of_a_crashed_server() {
    let mut world = busy();
    world.until(|frame| frame.servers.iter().all(|server| server.last_index > 30));
    let a = world.frame().servers[0].id;
    world.act(Command::Crash { server: a });
    let newest = world.frame();
    assert!(newest.servers.iter().all(|server| server.entry(2).is_none() && server.entry(30).is_some()));
    let asked = world.ask(ToWorker::Columns { first: Some(2) }).frame;
    for (server, before) in asked.servers.iter().zip(&newest.servers) {
        let indexes: Vec<u64> = server.earlier.iter().map(|entry| entry.index).collect();
        assert_eq!(indexes, (2..26).collect::<Vec<_>>(), "{}", server.id);
        assert_eq!(server.log, before.log, "the newest entries are still there");
    }
    let now = asked.at.ms();
    world.advance(now + 100);
    assert_eq!(world.frame().first_column, Some(2), "until the page asks for something else");
    let back = world.ask(ToWorker::Columns { first: None }).frame;
    assert!(back.servers.iter().all(|server| server.earlier.is_empty()));
}

#[test]
fn a_frame_stays_small_when_twenty_customers_buy_at_once() {
    for queue in [Queue::Batched, Queue::OneAtATime] {
        let lesson = LessonId::UpdateQueue;
        let rules = vec![Rule::Queue(queue)];
        let mut world =
            World::start(Start { lesson: Some(lesson), part: Part::Challenge, rules, ..Start::default() });
        world.act(Command::Burst { count: 20 });
        let Peak { bytes, messages, .. } = measure(&mut world, 200);
        assert!(messages >= 20, "all requests are in flight: {messages}");
        assert!(bytes <= FRAME_BYTES_MAX, "{bytes} bytes");
        println!("the largest frame of twenty customers, {queue:?}: {bytes} bytes");
    }
}

#[test]
fn a_busy_frame_stays_small() {
    let mut world = busy();
    let now = world.frame().at.ms();
    world.advance(now + FRAME_MS);
    let Peak { bytes, messages, entries } = measure(&mut world, 400);
    assert!(messages >= 30 && entries == 5 * 24, "only {messages} messages and {entries} entries");
    assert!(bytes <= FRAME_BYTES_MAX, "{bytes} bytes");
    println!("the largest frame: {bytes} bytes");
}
