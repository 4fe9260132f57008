//! Tests the figures of lesson 9's main path.

use driver::Driver;
use lessons::Lesson;
use model::frame::Frame;
use model::lesson::LessonId;
use model::wire::{Part, Start, ToWorker};
use scene::story_view::lesson_pictures::throughput::Throughput;

use tests::World;

fn play(walkthrough: &str) -> Frame {
    World::of(Driver::play(LessonId::UpdateQueue, walkthrough, LessonId::SEED)).frame()
}

/// The milliseconds from the arrival of each committed purchase to its commit, in ascending order.
fn latencies(frame: &Frame) -> Vec<u64> {
    let timelines = frame.clients.iter().map(|client| client.requests[0].timeline);
    let mut all: Vec<u64> =
        timelines.filter_map(|it| Some(it.committed_at?.since(it.accepted_at?).ms())).collect();
    all.sort_unstable();
    all
}

#[test]
fn one_at_a_time_sells_five_swords_a_second() {
    let frame = play("second crowd");
    assert_eq!(latencies(&frame), (1..20).map(|nth| 200 * nth).chain([3_999]).collect::<Vec<u64>>());
    assert_eq!(Throughput::of(&frame).map(Throughput::per_second), Some(5));
}

#[test]
fn all_requests_after_the_first_are_committed_as_one_batch() {
    let frame = play("second switch crowd");
    // Cheolsu's order arrives a millisecond after the others.
    assert_eq!(latencies(&frame), [vec![200, 299], vec![300; 18]].concat());
}

#[test]
fn playback_pauses_when_all_orders_are_queued_and_none_is_answered() {
    let lesson = LessonId::UpdateQueue;
    let rules = Lesson::of(lesson).second_game.iter().filter_map(|game| game.switch).collect();
    let mut world =
        World::start(Start { lesson: Some(lesson), part: Part::SecondGame, rules, ..Start::default() });
    world.ask(ToWorker::Choose { name: "crowd".to_string() });
    world.advance(10_000);
    let frame = world.frame();
    assert_eq!(frame.servers[0].queue, 19);
    assert!(frame.clients.iter().all(|client| client.requests[0].answer.is_none()));
    assert_eq!(Throughput::of(&frame), None);
}

#[test]
fn a_crash_loses_the_orders_that_were_still_queued() {
    assert_eq!(latencies(&play("second switch crowd crash")).len(), 1);
}
