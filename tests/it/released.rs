//! Checks backward compatibility: the share strings, saved files and URLs of earlier releases, stored in
//! `tests/released/`, must still open the same way.

use std::fs;

use driver::Driver;
use model::frame::Frame;
use model::frame::Stride;
use model::host::url_params::{self, Page, PageContext, contains_shared_run};
use model::rules::Rule;
use model::stable_hash::stable_hash;
use model::time::Time;
use model::timeline::{History, LaneStep};
use model::wire::{FromWorker, Start, ToWorker};
use percent_encoding::percent_decode_str;
use simulation::share::{self, SharedRun};
use simulation::sim::Options;
use solver::Picture;
use solver::practice::{Exercise, Question};
use tests::World;

/// The digests of older samples were recorded with this engine.
const FIRST_DIGEST_ENGINE: u32 = 16;

const SHARES: [&str; 4] = [
    include_str!("../released/shares.txt"),
    include_str!("../released/shares-v1.txt"),
    include_str!("../released/e08a8f5/shares.txt"),
    include_str!("../released/218b26ef/shares.txt"),
];

#[test]
fn released_share_strings_open_with_their_lesson_time_and_rules() {
    let lines = SHARES.into_iter().flat_map(str::lines);
    let mut changed = Vec::new();
    for line in lines.filter(|line| !line.starts_with('#')) {
        let [name, expected @ .., text] = &line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let shared = share::open(text).unwrap_or_else(|reason| panic!("{name}: {reason}"));
        let mut world = World::new(1);
        let start = world.open(text.to_string());
        let frame = world.frame();
        let or_none = |text: String| if text.is_empty() { "-".to_string() } else { text };
        let name_of = |rule: &Rule| match rule {
            Rule::Written(_) => "written".to_string(),
            rule => rule.to_string(),
        };
        let wrong: Vec<String> = frame.rules.non_default().iter().map(name_of).collect();
        let requests: usize = frame.clients.iter().map(|client| client.requests.len()).sum();
        let found = [
            or_none(start.lesson.map(|lesson| lesson.to_string()).unwrap_or_default()),
            frame.at.round_up_to_ms().ms().to_string(),
            or_none(wrong.join(" ")),
        ];
        assert_eq!(found[..], expected[..3], "{name}");
        // Another engine version may play the run differently, but not change its lesson, time and rules.
        if world.plays_alike(&shared) {
            assert_eq!(requests.to_string(), expected[3], "{name}");
        }
        if world.plays_alike(&SharedRun { engine: shared.engine.max(FIRST_DIGEST_ENGINE), ..shared }) {
            changed.extend(changed_events(text, &mut world));
        }
    }
    assert!(changed.is_empty(), "not in digests.txt:\n{}", changed.join("\n"));
}

/// A slide with `steps` counts lines of the event list, and one with `presses` counts the steps of its stride.
#[test]
fn released_slides_end_at_the_same_moment() {
    let lists =
        [include_str!("../released/218b26ef/steps.txt"), include_str!("../released/3cedbc3b/presses.txt")];
    let mut changed = Vec::new();
    for line in lists.into_iter().flat_map(str::lines).filter(|line| !line.starts_with('#')) {
        let [name, count, first, last, .., url] = line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let is_in_url = |stride: &Stride| url.contains(&format!("stride={}", stride.into_str()));
        let stride = [Stride::Term, Stride::Story, Stride::Raft].into_iter().find(is_in_url);
        // The last press of a slide with a topic shows its point.
        let steps = count.parse::<u16>().expect("a number") - u16::from(url.contains("topic="));
        let mut world = World::new(1);
        world.open(url.to_string());
        let ms = |world: &World| world.frame().at.round_up_to_ms().ms().to_string();
        assert_eq!(ms(&world), first, "{name}");
        (0..steps).for_each(|_| _ = world.ask(ToWorker::Step(stride.unwrap_or(Stride::Line))));
        assert_eq!(ms(&world), last, "{name}");
        changed.extend(changed_events(url, &mut world));
    }
    assert!(changed.is_empty(), "not in digests.txt:\n{}", changed.join("\n"));
}

/// The line of `digests.txt` for a sample that has been played, unless the file has it. A line is a hash of the
/// sample and a digest of its events.
fn changed_events(sample: &str, world: &mut World) -> Option<String> {
    let History { lanes, steps, .. } = world.history();
    let kind = |step: &LaneStep| step.line.as_ref().map(|line| line.kind.to_string());
    let events: Vec<_> =
        steps.iter().map(|step| (step.at.us(), kind(step), lanes[step.lane].to_string())).collect();
    // The machines of lessons 1 and 2 have no timeline, so the end of the event list counts too.
    let listed: Vec<_> = world.lines.iter().map(|line| (line.at.us(), line.kind.to_string())).collect();
    let digest = stable_hash(&(events, listed, world.frame().event_count));
    let line = format!("{:016x} {digest:016x}", stable_hash(&sample));
    (!include_str!("../released/digests.txt").contains(&line)).then_some(line)
}

/// Opens a file the way the page does.
fn open_file(name: &str) -> Frame {
    let path = format!("{}/released/{name}", env!("CARGO_MANIFEST_DIR"));
    match Driver::new().receive(ToWorker::OpenFile { text: fs::read_to_string(path).expect(name) }) {
        FromWorker::Opened { done, .. } => done.frame,
        other => panic!("{name}: {other:?}"),
    }
}

#[test]
fn released_files_open_with_their_servers_and_code() {
    for (name, ms) in [
        ("e08a8f5/written.run.txt", 5_544),
        ("e08a8f5/written.saved-script.txt", 5_544),
        ("218b26ef/lease.script.txt", 5_791),
        ("218b26ef/clock.script.txt", 2_321),
        ("218b26ef/transfer.script.txt", 4_222),
        ("218b26ef/clock.run.txt", 2_321),
        ("218b26ef/clock.saved-script.txt", 2_322),
    ] {
        assert_eq!(open_file(name).at.round_up_to_ms(), Time::from_ms(ms), "{name}");
    }
    for (name, servers, has_code) in [
        ("written.run.txt", 3, true),
        ("written.saved-script.txt", 3, true),
        ("written.script.txt", 3, true),
        ("region.script.txt", 5, false),
        ("until-sent.script.txt", 5, false),
    ] {
        let frame = open_file(&format!("e08a8f5/{name}"));
        assert_eq!((frame.servers.len(), frame.rules.written.is_some()), (servers, has_code), "{name}");
    }
}

#[test]
fn every_parameter_of_a_released_url_takes_effect() {
    let lists = [
        include_str!("../released/e08a8f5/addresses.txt"),
        include_str!("../released/218b26ef/addresses.txt"),
    ];
    for url in lists.into_iter().flat_map(str::lines).filter(|line| line.contains('?')) {
        let (path, query) = url.split_once('?').expect("a query");
        if contains_shared_run(url) {
            World::new(1).open(url.to_string());
            continue;
        }
        let pairs = query.split('&').map(|pair| pair.split_once('=').expect("a name and a value"));
        let decoded = |text| percent_decode_str(text).decode_utf8_lossy().into_owned();
        let pairs: Vec<_> = pairs.map(|(name, value)| (name.to_string(), decoded(value))).collect();
        let given = |name: &str| {
            pairs.iter().filter(|pair| pair.0 == name).map(|pair| pair.1.clone()).collect::<Vec<_>>()
        };
        let page = match path.split('/').nth(2) {
            Some("sandbox") => Page::Sandbox,
            Some("rulebook") => Page::Rulebook,
            Some("write") => Page::Write,
            _ => Page::Home,
        };
        let context = PageContext {
            lang: "en".to_string(),
            page,
            framed: false,
            shared: false,
            prefers_reduced_motion: false,
        };
        let (settings, warnings) = url_params::read(&pairs, &context);
        assert_eq!(warnings, Vec::<String>::new(), "{url}");

        let tasks: Vec<&str> = settings.tasks.iter().map(|task| task.signature().name).collect();
        assert_eq!(tasks.join(","), given("task").concat(), "{url}");
        assert_eq!(settings.options.len(), given("option").len(), "{url}");
        for (name, value) in &settings.options {
            assert!(Options::default().set(name, *value).is_ok(), "{url}");
        }
        let world =
            World::start(Start { rules: settings.rules, options: settings.options, ..Start::default() });
        let rules: Vec<String> = world.frame().rules.non_default().iter().map(Rule::to_string).collect();
        assert_eq!(rules, given("rule"), "{url}");
    }
}

#[test]
fn released_practice_seeds_keep_their_exercises() {
    for line in
        include_str!("../released/3cedbc3b/practice.txt").lines().filter(|line| !line.starts_with('#'))
    {
        let [seed, wanted, asked, logs, answer] = line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let wanted = Question::ALL.into_iter().find(|question| question.name() == wanted);
        let exercise = Exercise::new(seed.parse().expect("a number"), wanted);
        assert_eq!(
            (exercise.question.name(), Ok(&exercise.picture)),
            (asked, Picture::read(logs).as_ref()),
            "{line}"
        );
        let choice = |text: &str| match text {
            "Yes" => 0,
            "No" => 1,
            _ => text.parse().unwrap_or_else(|_| usize::from(text.as_bytes()[0] - b'A')),
        };
        assert_eq!(exercise.answer(), answer.split(' ').map(choice).collect::<Vec<_>>(), "{line}");
    }
}
