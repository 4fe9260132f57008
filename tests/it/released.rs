//! Checks backward compatibility: the share strings, saved files and URLs of earlier releases, stored in
//! `tests/released/`, must still open the same way.

use std::fs;

use driver::Driver;
use model::frame::Frame;
use model::frame::Stride;
use model::host::url_params::{self, Page, PageContext, contains_shared_run};
use model::rules::Rule;
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use percent_encoding::percent_decode_str;
use simulation::share;
use simulation::sim::Options;
use tests::World;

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
            requests.to_string(),
            world.hash(),
        ];
        // Another engine version may play the run differently. Then the requests and the hash may
        // change, but the lesson, time and rules must not.
        let fixed = if shared.plays_alike() { 5 } else { 3 };
        assert_eq!(found[..fixed], expected[..fixed], "{name}");
        changed.extend((shared.engine >= 15 && found[..] != *expected).then_some(*name));
    }
    assert_eq!(changed, [""; 0], "the fixes of engine 16 concern none of these runs");
}

/// A slide with `steps=N` counts lines of the event list.
#[test]
fn released_slides_end_in_the_same_state() {
    for line in include_str!("../released/218b26ef/steps.txt").lines().filter(|line| !line.starts_with('#')) {
        let [name, steps, first, last, hash, _, url] = line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let mut world = World::new(1);
        world.open(url.to_string());
        let ms = |world: &World| world.frame().at.round_up_to_ms().ms().to_string();
        assert_eq!(ms(&world), first, "{name}");
        (0..steps.parse().expect("a number")).for_each(|_: u16| _ = world.ask(ToWorker::Step(Stride::Line)));
        assert_eq!([ms(&world), world.hash()], [last, hash], "{name}");
    }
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
