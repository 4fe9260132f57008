//! Tests the timeline of a run: its happened-before relation, its agreement with the event list, and its
//! export to ShiViz.

use driver::Driver;
use model::command::Command;
use model::frame::{Line, Role};
use model::ids::{Endpoint, ServerId};
use model::time::Time;
use model::timeline::History;
use model::wire::{Start, ToWorker};
use scene::graphics::shape::{Content, Shape};
use scene::timeline::Diagram;
use scene::timeline::text_formats;
use std::collections::{BTreeMap, BTreeSet};

use tests::{CHEOLSU, World, sample_size, words};

/// Plays a purchase on a lossy network, with crashes, restarts and retries.
fn random_run(seed: u32) -> (History, Vec<Line>) {
    let options =
        [("loss-percent", 5), ("duplicate-percent", 5), ("election-ms", 300), ("heartbeat-ms", 100)];
    let options = options.map(|(name, value)| (name.to_string(), value)).into();
    let mut world = World::start(Start { seed, options, ..Start::default() });
    world.buy();
    for round in 1..=6 {
        world.advance(400 * i64::from(round));
        let server = ServerId::new((seed.wrapping_mul(7) + round) as u8 % 5);
        // Ignore refusals, such as crashing a server that is already down.
        let _ = match round % 3 {
            0 => world.try_act(Command::Crash { server }),
            1 => world.try_act(Command::Restart { server }),
            _ => world.try_act(Command::Retry { client: CHEOLSU }),
        };
    }
    (world.history(), world.lines)
}

/// Returns all steps from which this step is reachable along lanes and messages.
fn causes_of(history: &History, step: usize) -> BTreeSet<usize> {
    let (mut found, mut open) = (BTreeSet::new(), vec![step]);
    while let Some(step) = open.pop() {
        if found.insert(step) {
            let lane = history.steps[step].lane;
            open.extend((0..step).rev().find(|before| history.steps[*before].lane == lane));
            let sent = history.messages.iter().filter(|message| message.caused == Some(step));
            open.extend(sent.map(|message| message.from));
        }
    }
    found
}

#[test]
fn the_timeline_of_a_long_run_ends_early_and_says_so() {
    let mut driver = Driver::new();
    driver.receive(ToWorker::Load(Start { at: Time::from_ms(60_000), ..Start::default() }));
    let (cut, whole) = (driver.history(100), driver.history(100_000));
    assert!(cut.is_cut && cut.end < whole.end && !whole.is_cut && whole.end == Time::from_ms(60_000));
}

#[test]
fn vector_clocks_agree_with_graph_reachability() {
    let mut independent = 0;
    for seed in 0..sample_size(200, 1_000) {
        let (history, _) = random_run(seed);
        let last = history.steps.len() - 1;
        for step in [last / 3, last / 2, last] {
            let causes: BTreeSet<usize> =
                (0..=last).filter(|cause| history.could_influence(*cause, step)).collect();
            assert_eq!(causes, causes_of(&history, step), "seed {seed}, step {step}");
            independent += step + 1 - causes.len();
        }
    }
    assert!(independent > sample_size(2_000, 10_000), "otherwise this test would show nothing");
}

#[test]
fn the_history_has_every_line_of_the_event_list() {
    for seed in 0..20 {
        let (history, lines) = random_run(seed);
        let in_timeline: BTreeSet<u64> = history
            .steps
            .iter()
            .flat_map(|step| &step.line)
            .chain(&history.global_events)
            .map(|line| line.event_number)
            .collect();
        let lost = |line: &&Line| line.text.starts_with("event.lost") || line.text.starts_with("event.waits");
        let missing: Vec<&Line> =
            lines.iter().filter(|line| !lost(line) && !in_timeline.contains(&line.event_number)).collect();
        assert_eq!(missing, Vec::<&Line>::new(), "seed {seed}");
        for message in history.messages.iter().filter(|message| message.caused.is_some()) {
            let step = &history.steps[message.caused.expect("just seen")];
            assert_eq!((step.lane, step.at), (message.to, message.ends));
        }
    }
}

/// ShiViz expects two lines per event, and each host's own clock must increase by one each time.
#[test]
fn shiviz_can_read_the_log() {
    for seed in 0..20 {
        let log = text_formats::shiviz(&random_run(seed).0, &words("en"));
        let lines: Vec<&str> = log.lines().skip(2).collect();
        let mut counted: BTreeMap<&str, u64> = BTreeMap::new();
        for event in lines.chunks(2) {
            let (host, clock) = event[1].split_once(' ').expect("a host and a clock");
            let clock: BTreeMap<String, u64> = serde_json::from_str(clock).expect("a clock is JSON");
            let own = counted.entry(host).or_default();
            *own += 1;
            assert_eq!(clock[host], *own, "{event:?}");
            let is_known = |(other, known): (&String, &u64)| {
                counted.get(other.as_str()).is_some_and(|counted| known <= counted)
            };
            let (time, text) = event[0].split_once(" s ").expect("a time and a text");
            assert!(time.parse::<f64>().is_ok() && !text.is_empty(), "{event:?}");
            assert!(clock.iter().all(is_known), "{event:?}");
        }
        assert!(counted.len() >= 6, "five servers and Cheolsu");
    }
}

#[test]
fn an_answer_depends_on_the_election_and_not_the_other_way_round() {
    let mut world = World::new(1);
    world.until_led();
    world.buy();
    world.until_answered(1);
    let history = world.history();
    assert_eq!(history.end, world.frame().at);
    let leads = |step: &model::timeline::LaneStep| step.state.is_some_and(|(role, _)| role == Role::Leader);
    let elected = history.steps.iter().position(leads).expect("a leader");
    let answered =
        history.steps.iter().rposition(|step| matches!(history.lanes[step.lane], Endpoint::Client(_)));
    let answered = answered.expect("Cheolsu has his answer");
    assert!(history.could_influence(elected, answered) && !history.could_influence(answered, elected));
    assert!(history.steps[0].at == Time::ZERO);
}

#[test]
fn messages_of_the_fast_sandbox_network_have_a_visible_length() {
    let history = World::start(Start::sandbox(1)).history();
    let axis = scene::timeline::TimeAxis::new(&history);
    let drawn = history.messages.iter().filter(|message| scene::timeline::is_drawn(&history, message));
    let lengths = drawn.map(|message| axis.at(message.ends) - axis.at(history.steps[message.from].at));
    let shortest = lengths.reduce(f64::min).expect("an election and a purchase");
    assert!(shortest >= 20.0, "{shortest}");
}

/// The text and the class of each caption of a purchase's timeline, if this much of the time axis is visible.
fn captions_of_a_purchase(is_vertical: bool, visible: f64) -> Vec<(String, String)> {
    let mut world = World::start(Start::lost_receipt());
    world.advance(3_000);
    let words = words("en");
    let diagram = Diagram::new(world.history().into(), is_vertical, Some(400.0), None, &words);
    let shapes = diagram.draw_captions(&(0.0..diagram.axis.length), &(0.0..visible), &words);
    let caption = |shape: Shape| {
        let (_, class) = shape.attributes.into_iter().find(|(name, _)| *name == "class")?;
        let Content::Text(text) = shape.content else { return None };
        (!class.contains("halo")).then_some((text, class))
    };
    shapes.into_iter().filter_map(caption).collect()
}

#[test]
fn a_fan_of_replies_is_named_once_and_a_caption_at_the_edge_is_hidden() {
    for is_vertical in [false, true] {
        let whole = captions_of_a_purchase(is_vertical, f64::INFINITY);
        // The followers acknowledge the leader's no-op, and then the purchase.
        let acknowledgements = whole.iter().filter(|(text, _)| text == "acknowledgement").count();
        assert!((1..=2).contains(&acknowledgements), "{whole:?}");
        assert!(whole.iter().all(|(_, class)| !class.contains("cut")), "{whole:?}");
        let part = captions_of_a_purchase(is_vertical, 400.0);
        assert!(
            !part[0].1.contains("cut") && part.iter().any(|(_, class)| class.contains("cut")),
            "{part:?}"
        );
    }
}
