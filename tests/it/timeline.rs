//! Tests the timeline of a run: its happened-before relation, its agreement with the event list, and its
//! export to ShiViz.

use driver::Driver;
use model::command::Command;
use model::frame::{Frame, Line, Role, Stride};
use model::ids::{Endpoint, ServerId};
use model::time::Time;
use model::timeline::Timeline;
use model::wire::{FromWorker, Start, ToWorker};
use scene::graphics::shape::{Content, Shape};
use scene::timeline::text_formats;
use scene::timeline::{Diagram, Room, Told, ToldLine, View};
use search::Rng;
use std::collections::{BTreeMap, BTreeSet};

use tests::{CHEOLSU, World, sample_size, words};

/// Plays a purchase on a lossy network, with crashes, restarts and retries.
fn random_run(seed: u32) -> (Timeline, Vec<Line>) {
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
    (world.timeline(), world.lines)
}

/// Returns all steps from which this step is reachable along lanes and messages.
fn causes_of(timeline: &Timeline, step: usize) -> BTreeSet<usize> {
    let (mut found, mut open) = (BTreeSet::new(), vec![step]);
    while let Some(step) = open.pop() {
        if found.insert(step) {
            let lane = timeline.steps[step].lane;
            open.extend((0..step).rev().find(|before| timeline.steps[*before].lane == lane));
            let sent = timeline.messages.iter().filter(|message| message.caused == Some(step));
            open.extend(sent.map(|message| message.from));
        }
    }
    found
}

#[test]
fn the_timeline_of_a_long_run_ends_early_and_says_so() {
    let mut driver = Driver::new();
    driver.receive(ToWorker::Load(Start { at: Time::from_ms(60_000), ..Start::default() }));
    let (cut, whole) = (driver.timeline(100), driver.timeline(100_000));
    assert!(cut.is_cut && cut.end < whole.end && !whole.is_cut && whole.end == Time::from_ms(60_000));
}

#[test]
fn vector_clocks_agree_with_graph_reachability() {
    let mut independent = 0;
    for seed in 0..sample_size(200, 1_000) {
        let (timeline, _) = random_run(seed);
        let last = timeline.steps.len() - 1;
        for step in [last / 3, last / 2, last] {
            let causes: BTreeSet<usize> =
                (0..=last).filter(|cause| timeline.could_influence(*cause, step)).collect();
            assert_eq!(causes, causes_of(&timeline, step), "seed {seed}, step {step}");
            independent += step + 1 - causes.len();
        }
    }
    assert!(independent > sample_size(2_000, 10_000), "otherwise this test would show nothing");
}

#[test]
fn the_timeline_has_every_line_of_the_event_list() {
    for seed in 0..20 {
        let (timeline, lines) = random_run(seed);
        let in_timeline: BTreeSet<u64> = timeline
            .steps
            .iter()
            .filter_map(|step| step.line.as_deref())
            .chain(&timeline.global_events)
            .map(|line| line.event_number)
            .collect();
        let lost = |line: &&Line| line.text.starts_with("event.lost") || line.text.starts_with("event.waits");
        let missing: Vec<&Line> =
            lines.iter().filter(|line| !lost(line) && !in_timeline.contains(&line.event_number)).collect();
        assert_eq!(missing, Vec::<&Line>::new(), "seed {seed}");
        for message in timeline.messages.iter().filter(|message| message.caused.is_some()) {
            let step = &timeline.steps[message.caused.expect("just seen")];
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
    let timeline = world.timeline();
    assert_eq!(timeline.end, world.frame().at);
    let leads = |step: &model::timeline::LaneStep| step.state.is_some_and(|(role, _)| role == Role::Leader);
    let elected = timeline.steps.iter().position(leads).expect("a leader");
    let answered =
        timeline.steps.iter().rposition(|step| matches!(timeline.lanes[step.lane], Endpoint::Client(_)));
    let answered = answered.expect("Cheolsu has his answer");
    assert!(timeline.could_influence(elected, answered) && !timeline.could_influence(answered, elected));
    assert!(timeline.steps[0].at == Time::ZERO);
}

#[test]
fn messages_of_the_fast_sandbox_network_have_a_visible_length() {
    let timeline = World::start(Start::sandbox(1)).timeline();
    let axis = Diagram::new(timeline.clone().into(), View::default()).axis;
    let drawn = timeline.messages.iter().filter(|message| timeline.shows(message));
    let lengths = drawn.map(|message| axis.at(message.ends) - axis.at(timeline.steps[message.from].at));
    let shortest = lengths.reduce(f64::min).expect("an election and a purchase");
    assert!(shortest >= 20.0, "{shortest}");
}

fn random_request(frame: &Frame, rng: &mut Rng) -> ToWorker {
    let server = ServerId::new(rng.below(5) as u8);
    let message = frame.packets.first().map_or(0, |packet| packet.id);
    let commands = [
        Command::Crash { server },
        Command::Restart { server },
        Command::Restart { server },
        Command::TimeOut { server },
        Command::Retry { client: CHEOLSU },
        Command::Hold { from: server, to: ServerId::new(0) },
        Command::Drop { message },
        Command::Duplicate { message },
        Command::Delay { message, ms: Some(5_000) },
        Command::AddServer,
    ];
    match rng.below(10) {
        0 => ToWorker::Undo,
        1 => ToWorker::Redo,
        2 => ToWorker::Back(Stride::Raft),
        3 => ToWorker::Step(Stride::Raft),
        4 => ToWorker::Seek { at: Time::from_ms(rng.below(frame.end.ms() as u64 + 1) as i64) },
        5 | 6 => ToWorker::Seek { at: Time::from_ms(frame.end.ms() + rng.below(6_000) as i64) },
        _ => ToWorker::Press(vec![commands[rng.below(commands.len() as u64) as usize].clone()]),
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_timeline_equals_that_of_a_full_replay_after_random_actions_seeks_and_undos() {
    for seed in 0..sample_size(12, 300) {
        let mut world = World::start([Start::home, Start::sandbox, Start::paper][seed as usize % 3](seed));
        let (mut shown, mut rng) = (Timeline::default(), Rng::new(seed, 133));
        for round in 0..25 {
            for _ in 0..=rng.below(2) {
                world.ask(random_request(&world.frame(), &mut rng));
            }
            let FromWorker::TimelineChange(change) = world.reply(ToWorker::TimelineChange) else { panic!() };
            change.into_iter().for_each(|change| shown = shown.changed(change));
            assert!(shown == world.timeline().without_routine(), "seed {seed}, round {round}");
        }
        for export in [text_formats::mermaid, text_formats::shiviz] {
            assert!(export(&shown, &words("en")) == export(&world.timeline(), &words("en")), "seed {seed}");
        }
    }
}

#[test]
fn a_long_run_sends_only_what_is_new() {
    let mut world = World::start(Start::sandbox(1));
    for round in 1..=40 {
        world.advance(2_000 * round);
        world.buy();
    }
    let mut bytes_after = |request, asked| {
        world.ask(request);
        model::wire::pack(&world.reply(asked)).len()
    };
    let whole = bytes_after(ToWorker::State, ToWorker::Timeline);
    assert!(bytes_after(ToWorker::FinishEpisode, ToWorker::TimelineChange) < whole / 10);
    assert!(bytes_after(ToWorker::Back(Stride::Raft), ToWorker::TimelineChange) < 10);
}

fn visible_texts(shape: Shape) -> Vec<String> {
    let is_hidden = shape
        .attributes
        .iter()
        .any(|(name, class)| *name == "class" && (class.contains("cut") || class.contains("halo")));
    match shape.content {
        Content::Text(text) if !is_hidden => vec![text],
        Content::Shapes(shapes) if !is_hidden => shapes.into_iter().flat_map(visible_texts).collect(),
        _ => Vec::new(),
    }
}

#[test]
fn an_election_fills_the_picture_with_its_terms_and_messages_named_once() {
    for (start, pre_votes) in [(Start::lost_receipt(), 0), (Start::sandbox(1), 1)] {
        let mut world = World::start(start);
        world.advance(6_000);
        world.act(Command::CrashLeader);
        world.advance(16_000);
        let episode = world.frame().episode.unwrap();
        let lines: Vec<_> = episode
            .lines
            .iter()
            .map(|line| ToldLine { event_number: line.event_number, at: line.at })
            .collect();
        let view = View {
            room: Some(Room { width: 800.0, height: 500.0 }),
            told: Told { ended_at: lines.last().map(|line| line.at), lines },
            ..View::default()
        };
        let diagram = Diagram::new(world.timeline().into(), view);
        let span = diagram.episode_span().unwrap();
        assert!((700.0..790.0).contains(&(span.end - span.start)), "{span:?}");
        let shapes =
            diagram.draw_texts(&(0.0..diagram.axis.length), &(span.start..span.start + 800.0), &words("en"));
        let texts: Vec<String> = shapes.into_iter().map(|shape| visible_texts(shape).join(" ")).collect();
        let counts = ["term 1", "term 2", "vote request", "vote", "pre-vote", "asks for votes"]
            .map(|text| texts.iter().filter(|it| *it == text).count());
        assert_eq!(counts, [1, 1, 1, 1, pre_votes, 0], "{texts:?}");
    }
}

#[test]
fn the_lanes_of_a_minority_are_shaded_until_the_network_heals() {
    let mut world = World::start(Start::paper(1));
    let groups = ["ABE", "CD"].map(|group| group.chars().map(crate::support::hands::id).collect());
    world.act(Command::Partition { groups: groups.into(), customers: None });
    world.advance(4_000);
    world.act(Command::HealAll);
    let healed_at = world.frame().at;
    world.advance(8_000);

    let diagram = Diagram::new(world.timeline().into(), View::default());
    let shades = |span| format!("{:?}", diagram.draw(&span, &words("en"))).matches("cut-off-lane").count();
    let healed = diagram.axis.at(healed_at);
    assert_eq!([0.0..healed, healed + 1.0..diagram.axis.length].map(shades), [2, 0]);
}
