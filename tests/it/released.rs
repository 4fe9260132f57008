//! Checks backward compatibility: the share strings, saved files and URLs of earlier releases, stored in
//! `tests/released/`, must still open the same way.

use std::fs;

use driver::Driver;
use lessons::Lesson;
use model::frame::{EventKind, Frame, Line, Stride};
use model::lesson::LessonId;
use model::rules::Rule;
use model::stable_hash::stable_hash;
use model::time::{Span, Time};
use model::timeline::{LaneStep, Timeline};
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Arg;
use player::host::url_params::{self, Page, PageContext, Settings, contains_shared_run};
use scene::slide::presses::Presses;
use scene::text::slide::Caption;
use simulation::sim::Options;
use solver::Picture;
use solver::practice::{Exercise, Question};
use tests::{World, words};

use crate::support::parameters;

const SHARES: [&str; 9] = [
    include_str!("../released/shares.txt"),
    include_str!("../released/shares-v1.txt"),
    include_str!("../released/e08a8f5/shares.txt"),
    include_str!("../released/218b26ef/shares.txt"),
    include_str!("../released/e855c43e/shares.txt"),
    include_str!("../released/1.4.0/shares.txt"),
    include_str!("../released/1.5.0/shares.txt"),
    include_str!("../released/dd67e8d9/shares.txt"),
    include_str!("../released/1.9.0/shares.txt"),
];

#[test]
fn released_share_strings_open_with_their_lesson_time_and_rules() {
    let lines = SHARES.into_iter().flat_map(str::lines);
    let mut changed = Vec::new();
    for line in lines.filter(|line| !line.starts_with('#')) {
        let [name, expected @ .., text] = &line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let mut world = World::new(1);
        let start = world.open(text.to_string());
        let frame = world.frame();
        let or_none = |text: String| if text.is_empty() { "-".to_string() } else { text };
        let name_of = |rule: &Rule| match rule {
            Rule::Written(_) => "written".to_string(),
            rule => rule.to_string(),
        };
        let wrong: Vec<String> = frame.rules.non_default().iter().map(name_of).collect();
        let found = [
            or_none(start.lesson.map(|lesson| lesson.to_string()).unwrap_or_default()),
            frame.at.round_up_to_ms().ms().to_string(),
            or_none(wrong.join(" ")),
        ];
        assert_eq!(found[..], expected[..3], "{name}");
        changed.extend(changed_events(text, &mut world));
    }
    assert_unchanged(&changed);
}

fn assert_unchanged(changed: &[String]) {
    assert!(
        changed.is_empty(),
        "A released run must not change. Not in digests.txt:\n{}\n",
        changed.join("\n")
    );
}

/// The columns of each line of a sample file.
fn rows(file: &str) -> impl Iterator<Item = Vec<&str>> {
    file.lines().filter(|line| !line.starts_with('#')).map(|line| line.split(" | ").collect())
}

fn ms(at: Time) -> String {
    at.round_up_to_ms().ms().to_string()
}

/// Plays a slide, and returns its first picture and the one after each press.
fn play_slide(world: &mut World, url: &str) -> (Presses, Vec<Frame>) {
    let presses = settings(url).presses.expect("a slide");
    world.open(url.to_string());
    let mut frames = vec![world.frame()];
    for press in 1..=presses.count {
        for _ in presses.step(press - 1)..presses.step(press) {
            world.ask(ToWorker::Step(presses.stride));
        }
        frames.push(world.frame());
    }
    (presses, frames)
}

#[test]
fn released_slides_keep_every_press() {
    let lists = [
        include_str!("../released/218b26ef/steps.txt"),
        include_str!("../released/3cedbc3b/presses.txt"),
        include_str!("../released/a276a4f0/presses.txt"),
        include_str!("../released/1.3.0/presses.txt"),
        include_str!("../released/1.8.0/presses.txt"),
        include_str!("../released/1.9.0/presses.txt"),
    ];
    let (mut changed, words) = (Vec::new(), words("en"));
    for row in lists.into_iter().flat_map(rows) {
        let [name, _, first, last, .., url] = row[..] else { panic!("{row:?}") };
        let mut world = World::new(1);
        let (presses, frames) = play_slide(&mut world, url);
        let times: Vec<String> = frames.iter().map(|frame| ms(frame.at)).collect();
        assert_eq!([&times[0], &times[times.len() - 1]], [first, last], "{name}");
        // Only the samples with stops list the time of each press.
        if !presses.stops.is_empty() {
            assert_eq!(times[1..].join(" "), row[4], "{name}");
        }
        // A topic's remarks are looked up by the number of the press.
        let without_topic = Presses { topic: None, ..presses.clone() };
        let shown = (0..).zip(&frames).map(|(press, frame)| {
            let [own, plain] =
                [&presses, &without_topic].map(|it| Caption::of_press(it, press, frame, &words));
            (frame.at.us(), frame.event_count, (own.line, own.is_step) != (plain.line, plain.is_step))
        });
        changed.extend(missing_digest(&format!("presses {url}"), stable_hash(&shown.collect::<Vec<_>>())));
        changed.extend(changed_events(url, &mut world));
    }
    assert_unchanged(&changed);
}

#[test]
fn an_own_slide_of_an_offline_deck_keeps_its_presses() {
    let code = include_str!("../released/e855c43e/slides.txt").split("=== an own slide").nth(1).unwrap();
    let query = code.split(['#', '"']).find_map(|part| part.split_once("page=en/sandbox/&amp;")).unwrap().1;
    let url = format!("/en/sandbox/?{}", query.replace("&amp;", "&"));
    let mut world = World::new(1);
    let (_, frames) = play_slide(&mut world, &url);
    assert_eq!([ms(frames[0].at), ms(frames[9].at)], ["4000", "8106"]);
    assert_unchanged(changed_events(&url, &mut world).as_slice());
}

/// The walkthroughs that released versions had, and that no ending has today.
const EARLIER_WALKTHROUGHS: [(LessonId, &str); 4] = [
    (LessonId::GenerationClock, "ask-a"),
    (LessonId::GenerationClock, "switch ask-a"),
    (LessonId::HighWaterMark, "ask-b"),
    (LessonId::HighWaterMark, "switch ask-b"),
];

#[test]
fn a_slide_of_a_lesson_keeps_its_steps() {
    let mut changed = Vec::new();
    for lesson in LessonId::ALL.iter().chain(LessonId::INCIDENTS).copied().map(Lesson::of) {
        let games =
            lesson.second_game.iter().chain([&lesson.game]).filter(|game| game.speed_percent.is_none());
        let current = games.flat_map(|game| game.endings).filter_map(|ending| ending.walkthrough);
        let earlier = EARLIER_WALKTHROUGHS.iter().filter(|(id, _)| *id == lesson.id).map(|(_, moves)| *moves);
        for walkthrough in current.chain(earlier) {
            let mut world = World::of(Driver::play(lesson.id, walkthrough, LessonId::SEED));
            let end = world.commands().last().expect("an opening").at + Span::from_ms(20_000);
            let share = world.share();
            let start = Start { at: Time::ZERO, ..world.open(share) };
            let mut steps = Vec::new();
            for stride in [Stride::Story, Stride::Raft] {
                world.ask(ToWorker::LoadStep { start: start.clone(), stride, steps: 0, shown: Vec::new() });
                let next = |_| Some(world.ask(ToWorker::Step(stride)).frame).filter(|frame| frame.at < end);
                steps.extend(
                    (0..200)
                        .map_while(next)
                        .map(|frame| (frame.event_count, frame.game.and_then(|game| game.ending))),
                );
            }
            changed
                .extend(missing_digest(&format!("steps {} {walkthrough}", lesson.id), stable_hash(&steps)));
        }
    }
    assert_unchanged(&changed);
}

#[test]
fn released_retries_ask_the_same_servers() {
    let server = |line: &Line| match &line.args["server"] {
        Arg::Plain(name) | Arg::Word(name) => name.clone(),
    };
    let mut changed = Vec::new();
    for row in rows(include_str!("../released/a276a4f0/retries.txt")) {
        let [name, expected, share] = row[..] else { panic!("{row:?}") };
        let mut world = World::new(1);
        world.open(share.to_string());
        let lines = world.timeline().steps.into_iter().filter_map(|step| step.line);
        let asked = lines
            .filter(|line| matches!(line.kind, EventKind::Buy | EventKind::Retry | EventKind::TriesAgain));
        let asked: Vec<_> = asked.map(|line| format!("{}:{}", ms(line.at), server(&line))).collect();
        assert_eq!(asked.join(" "), expected, "{name}");
        changed.extend(changed_events(share, &mut world));
    }
    assert_unchanged(&changed);
}

#[test]
fn released_runs_and_scripts_keep_their_events() {
    let mut changed = Vec::new();
    for folder in ["", "e08a8f5/", "218b26ef/", "3cedbc3b/", "a276a4f0/", "1.5.0/"] {
        let files = fs::read_dir(format!("{}/released/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
        let names = files.map(|file| format!("{folder}{}", file.unwrap().file_name().display()));
        // One script only shows the limit of twelve hours. For `logs`, the contract lets the solver find another history.
        let has_fixed_run =
            |name: &str| !["218b26ef/long.script.txt", "3cedbc3b/from-logs.script.txt"].contains(&name);
        for name in names
            .filter(|name| (name.ends_with("run.txt") || name.ends_with("script.txt")) && has_fixed_run(name))
        {
            changed.extend(changed_events(&name, &mut open_file(&name)));
        }
    }
    assert_unchanged(&changed);
}

/// The line of `digests.txt` for a sample that has been played, unless the file has it. A line is a hash of the
/// sample and a digest of its events.
fn changed_events(sample: &str, world: &mut World) -> Option<String> {
    let Timeline { lanes, steps, .. } = world.timeline();
    let kind = |step: &LaneStep| step.line.as_ref().map(|line| line.kind.to_string());
    let events: Vec<_> =
        steps.iter().map(|step| (step.at.us(), kind(step), lanes[step.lane].to_string())).collect();
    // The machines of lessons 1 and 2 have no timeline, so the end of the event list counts too.
    let listed: Vec<_> = world.lines.iter().map(|line| (line.at.us(), line.kind.to_string())).collect();
    missing_digest(sample, stable_hash(&(events, listed, world.frame().event_count)))
}

fn missing_digest(sample: &str, digest: u64) -> Option<String> {
    let line = format!("{:016x} {digest:016x}", stable_hash(&sample));
    (!include_str!("../released/digests.txt").contains(&line)).then_some(line)
}

/// Opens a file the way the page does.
fn open_file(name: &str) -> World {
    let path = format!("{}/released/{name}", env!("CARGO_MANIFEST_DIR"));
    let mut driver = Driver::new();
    match driver.receive(ToWorker::open_file(fs::read_to_string(path).expect(name))) {
        FromWorker::Opened { .. } => World::of(driver),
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
        assert_eq!(open_file(name).frame().at.round_up_to_ms(), Time::from_ms(ms), "{name}");
    }
    for (name, servers, has_code) in [
        ("written.run.txt", 3, true),
        ("written.saved-script.txt", 3, true),
        ("written.script.txt", 3, true),
        ("region.script.txt", 5, false),
        ("until-sent.script.txt", 5, false),
    ] {
        let frame = open_file(&format!("e08a8f5/{name}")).frame();
        assert_eq!((frame.servers.len(), frame.rules.written.is_some()), (servers, has_code), "{name}");
    }
}

/// Reads a URL as the page does, and checks that it has no complaint.
fn settings(url: &str) -> Settings {
    let page = match url.split('/').nth(2) {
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
    let (settings, warnings) = url_params::read(&parameters(url), &context);
    assert_eq!(warnings, Vec::<String>::new(), "{url}");
    settings
}

#[test]
fn every_parameter_of_a_released_url_takes_effect() {
    let lists = [
        include_str!("../released/e08a8f5/addresses.txt"),
        include_str!("../released/218b26ef/addresses.txt"),
        include_str!("../released/a276a4f0/addresses.txt"),
        include_str!("../released/ec91c1cd/addresses.txt"),
    ];
    for url in lists.into_iter().flat_map(str::lines).filter(|line| line.contains('?')) {
        if contains_shared_run(url) {
            World::new(1).open(url.to_string());
            continue;
        }
        let pairs = parameters(url);
        let given = |name: &str| {
            pairs.iter().filter(|pair| pair.0 == name).map(|pair| pair.1.clone()).collect::<Vec<_>>()
        };
        let settings = settings(url);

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
