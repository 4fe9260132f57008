//! Opens the share strings, slides and files that earlier releases have stored, in `tests/released/`.

use std::fmt::Write as _;
use std::fs;

use driver::Driver;
use lessons::{Game, Lesson};
use model::frame::{EventKind, Frame, Line, Stride};
use model::lesson::LessonId;
use model::rules::Rule;
use model::stable_hash::stable_hash;
use model::time::{Span, Time};
use model::timeline::{LaneStep, Timeline};
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Arg;
use player::host::url_params::{self, Page, PageContext};
use player::{Action, Hold, press_request};
use scene::slide::presses::Presses;
use search::parallel_for_each;
use solver::Picture;
use solver::practice::{Exercise, Question};
use tests::golden::{IF_ON_PURPOSE, difference};
use tests::{World, sample_size};

use crate::support::lessons::action;
use crate::support::parameters;
use crate::support::screen::Screen;

const SHARES: [&str; 2] = [include_str!("../released/shares.txt"), include_str!("../released/shares-v1.txt")];
const CHAPTERS: &str = include_str!("../released/chapters.txt");
const SLIDES: &str = include_str!("../released/slides.txt");
const RETRIES: &str = include_str!("../released/retries.txt");

/// The columns of each line of a sample file.
fn rows(file: &str) -> impl Iterator<Item = Vec<&str>> {
    let lines = file.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(|line| line.split(" | ").collect())
}

fn ms(at: Time) -> String {
    at.round_up_to_ms().ms().to_string()
}

#[test]
fn released_share_strings_open_with_their_lesson_time_and_rules() {
    for row in SHARES.into_iter().flat_map(rows) {
        let [name, lesson, at, rules, .., text] = row[..] else { panic!("{row:?}") };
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
            ms(frame.at),
            or_none(wrong.join(" ")),
        ];
        assert_eq!(found, [lesson, at, rules], "{name}");
    }
}

/// The chapters of 2.0.0 whose place another has taken, each with the number of that one.
const SUCCESSORS: [(&str, u8); 11] = [
    ("single-server chapter 0", 1),
    ("stateless-web-servers chapter 0", 1),
    ("write-ahead-log chapter 0", 2),
    ("leader-and-followers chapter 0", 2),
    ("leader-and-followers chapter 1", 3),
    ("heartbeat chapter 0", 3),
    ("generation-clock chapter 0", 2),
    ("high-water-mark chapter 0", 2),
    ("update-queue second chapter 0", 2),
    ("update-queue second chapter 1", 3),
    ("idempotent-receiver chapter 0", 4),
];

/// These links do not name their chapter, and some chapters begin like another with the same rule. Each row has the
/// number of stops until the two differ, and the number of the other one.
const ALIKE: [(&str, u32, u8); 7] = [
    ("heartbeat chapter 2", 3, 3),
    ("majority-quorum chapter 1", 2, 0),
    ("high-water-mark chapter 3", 1, 2),
    ("idempotent-receiver chapter 1", 1, 3),
    ("new-machines chapter 1", 6, 0),
    ("stale-reads second chapter 1", 5, 0),
    ("stale-reads second chapter 2", 6, 0),
];

/// The chapter that a row such as `heartbeat chapter 1 stop 2` must open.
fn chapter_of_row(name: &str, game: &Game) -> &'static str {
    let (chapter, stop) = name.split_once(" stop ").expect(name);
    let stop: u32 = stop.parse().expect(name);
    let named = chapter.rsplit(' ').next().and_then(|number| number.parse().ok());
    let successor = SUCCESSORS.iter().find(|it| it.0 == chapter).map(|it| it.1);
    let alike = ALIKE.iter().find(|it| it.0 == chapter && stop < it.1).map(|it| it.2);
    let number = alike.or(successor).or(named);
    let index = (0..game.chapters.len()).find(|index| Some(game.number_of(*index)) == number);
    game.chapters[index.expect(name)].name
}

#[test]
fn a_released_link_from_any_chapter_keeps_its_run_and_leads_to_the_last_screen() {
    // Lessons 1 and 2 simulate up to a million customers.
    let is_quick = |row: &Vec<&str>| !LessonId::ALL[..2].iter().any(|lesson| lesson.name() == row[1]);
    let links: Vec<Vec<&str>> = rows(CHAPTERS).filter(|row| sample_size(is_quick(row), true)).collect();
    parallel_for_each(0..links.len() as u32, |nth| {
        let [name, lesson, at, _, share] = links[nth as usize][..] else { panic!("row {nth}") };
        let mut screen = Screen::at(&format!("{lesson}?s={share}"));
        let stored = simulation::share::decode(share).expect(name).start;
        assert_eq!(
            (ms(screen.frame.at), screen.driver.commands()),
            (at.to_string(), &stored.commands[..]),
            "{name}"
        );
        let game = Lesson::of(stored.lesson.expect(name)).game_of(stored.part).expect(name);
        let opened = screen.frame.game.as_ref().and_then(|game| game.chapter.as_deref());
        assert_eq!(opened, Some(chapter_of_row(name, game)), "{name}");

        for _ in 0..30 {
            let game = screen.frame.game.as_ref().expect(name);
            assert!(!game.is_off_course, "{name}");
            let press = match game.slider {
                Some(_) => Action::MakeMove("final-4".into()),
                None => screen.buttons().main.as_ref().and_then(action).expect(name),
            };
            screen.press(if press == Action::Step { Action::Play } else { press });
            if screen.player.hold() == Some(&Hold::Summary) {
                return;
            }
            screen.press(Action::SkipToStop);
        }
        panic!("{name} does not end");
    });
}

/// A stored run, opened as the page opens it.
struct Sample {
    name: String,
    world: World,
    /// The number of its actions that cannot be played.
    skipped: usize,
}

impl Sample {
    fn open(name: &str, request: ToWorker) -> Sample {
        let mut world = World::new(1);
        let FromWorker::Opened { skipped, done, .. } = world.driver.receive(request) else {
            panic!("{name}")
        };
        world.take(done.frame);
        Sample { name: name.to_string(), world, skipped: skipped.len() }
    }

    fn of_file(name: &str) -> Sample {
        let path = format!("{}/released/{name}", env!("CARGO_MANIFEST_DIR"));
        Sample::open(name, ToWorker::open_file(fs::read_to_string(path).expect(name)))
    }

    fn all() -> impl Iterator<Item = Sample> {
        let linked = SHARES.into_iter().chain([SLIDES, RETRIES]).flat_map(rows);
        let linked =
            linked.map(|row| Sample::open(row[0], ToWorker::Open { share: row[row.len() - 1].to_string() }));

        let mut names = Vec::new();
        for folder in ["runs", "scripts"] {
            let files = fs::read_dir(format!("{}/released/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
            names.extend(files.map(|file| format!("{folder}/{}", file.unwrap().file_name().display())));
        }
        names.sort();
        // The first exceeds the limit of twelve hours, and the second needs the solver. `replay.txt` plays both.
        names.retain(|name| !["scripts/long.txt", "scripts/from-logs.txt"].contains(&name.as_str()));
        linked.chain(names.into_iter().map(|name| Sample::of_file(&name)))
    }
}

#[test]
fn every_stored_run_plays_all_its_actions() {
    let incomplete = Sample::all().filter(|sample| sample.skipped > 0);
    let incomplete: Vec<String> = incomplete.map(|it| format!("{}: {}", it.name, it.skipped)).collect();
    // These three were generated, with actions such as the crash of a server that is down. 1.9.0 skips the same ones.
    assert_eq!(incomplete, ["released, every action: 48", "released, sixty presses: 14", "runs/run.txt: 1"]);
}

#[test]
fn the_digests_are_up_to_date() {
    let mut text = "# Written by `cargo xtask update`.\n".to_string();
    for Sample { name, mut world, .. } in Sample::all() {
        writeln!(text, "{:016x} events of {name}", digest_of_events(&mut world)).unwrap();
    }
    for row in rows(SLIDES) {
        let frames = play_slide(row[row.len() - 1]);
        let shown: Vec<_> = frames.iter().map(|frame| (frame.at.us(), frame.event_count)).collect();
        writeln!(text, "{:016x} presses of {}", stable_hash(&shown), row[0]).unwrap();
    }
    for lesson in LessonId::ALL.iter().chain(LessonId::INCIDENTS).copied().map(Lesson::of) {
        let games =
            lesson.second_game.iter().chain([&lesson.game]).filter(|game| game.speed_percent.is_none());
        for walkthrough in games.flat_map(|game| game.endings).map(|ending| ending.walkthrough) {
            let digest = digest_of_steps(Driver::play(lesson.id, walkthrough, LessonId::SEED));
            writeln!(text, "{digest:016x} steps of {} \"{walkthrough}\"", lesson.id).unwrap();
        }
    }
    // The main paths have other openings and moves than the walkthroughs.
    for lesson in LessonId::patterns().skip(2) {
        for (nth, run) in Driver::play_chapters(lesson).into_iter().enumerate() {
            writeln!(text, "{:016x} slide of {lesson}, run {nth} of its main path", digest_of_steps(run))
                .unwrap();
        }
    }
    let why =
        "Stored runs or slides play differently. That needs a gain for users, and a line in the changelog.";
    assert_eq!(difference("tests/released/digests.txt", &text), None, "{why} {IF_ON_PURPOSE}");
}

/// Covers the times, kinds and servers of a run's events.
fn digest_of_events(world: &mut World) -> u64 {
    let Timeline { lanes, steps, .. } = world.timeline();
    let kind = |step: &LaneStep| step.line.as_ref().map(|line| line.kind.to_string());
    let events: Vec<_> =
        steps.iter().map(|step| (step.at.us(), kind(step), lanes[step.lane].to_string())).collect();
    // The machines of lessons 1 and 2 have no timeline, so the end of the event list counts too.
    let listed: Vec<_> = world.lines.iter().map(|line| (line.at.us(), line.kind.to_string())).collect();
    stable_hash(&(events, listed, world.frame().event_count))
}

/// Covers the steps that a slide of this way through a lesson would have.
fn digest_of_steps(run: Driver) -> u64 {
    let mut world = World::of(run);
    let end = world.commands().last().expect("an opening").at + Span::from_ms(20_000);
    let share = world.share();
    let start = Start { at: Time::ZERO, ..world.open(share) };
    let mut steps = Vec::new();
    for stride in [Stride::StoryView, Stride::Raft] {
        world.ask(ToWorker::LoadStep { start: start.clone(), stride, steps: 0, shown: Vec::new() });
        let next = |_| Some(world.ask(ToWorker::Step(stride)).frame).filter(|frame| frame.at < end);
        let frames = (0..200).map_while(next);
        steps.extend(frames.map(|frame| (frame.event_count, frame.game.and_then(|game| game.ending))));
    }
    stable_hash(&steps)
}

/// Reads the URL of a slide as the page does, and checks that it has no complaint.
fn presses_of(url: &str) -> Presses {
    let context = PageContext {
        lang: "en".to_string(),
        page: Page::Sandbox,
        framed: false,
        shared: false,
        prefers_reduced_motion: false,
    };
    let (settings, warnings) = url_params::read(&parameters(url), &context);
    assert_eq!(warnings, Vec::<String>::new(), "{url}");
    settings.steps().expect("a slide").clone()
}

/// The first picture of a slide, and the one after each press.
fn play_slide(url: &str) -> Vec<Frame> {
    let presses = presses_of(url);
    let mut world = World::new(1);
    let start = world.open(url.to_string());
    (0..=presses.count).map(|press| world.ask(press_request(&start, &presses, press)).frame).collect()
}

#[test]
fn released_slides_keep_every_press() {
    for row in rows(SLIDES) {
        let [name, count, first, .., url] = row[..] else { panic!("{row:?}") };
        let presses = presses_of(url);
        let frames = play_slide(url);
        assert_eq!([presses.count.to_string(), ms(frames[0].at)], [count, first], "{name}");
        for (press, pair) in (1..).zip(frames.windows(2)) {
            let is_point = presses.step(press) == presses.step(press - 1);
            assert!(is_point || pair[0].event_count < pair[1].event_count, "{name}: press {press} is idle");
        }
    }
}

#[test]
fn released_retries_ask_the_same_servers() {
    let server = |line: &Line| match &line.args["server"] {
        Arg::Plain(name) | Arg::Word(name) => name.clone(),
    };
    for row in rows(RETRIES) {
        let [name, expected, share] = row[..] else { panic!("{row:?}") };
        let mut world = World::new(1);
        world.open(share.to_string());
        let lines = world.timeline().steps.into_iter().filter_map(|step| step.line);
        let asked = lines
            .filter(|line| matches!(line.kind, EventKind::Buy | EventKind::Retry | EventKind::TriesAgain));
        let asked: Vec<_> = asked.map(|line| format!("{}:{}", ms(line.at), server(&line))).collect();
        assert_eq!(asked.join(" "), expected, "{name}");
    }
}

#[test]
fn released_files_open_with_their_servers_and_code() {
    for (name, at) in [
        ("runs/written.txt", "5544"),
        ("runs/clock.txt", "2321"),
        ("scripts/saved-written.txt", "5544"),
        ("scripts/lease.txt", "5791"),
        ("scripts/clock.txt", "2321"),
        ("scripts/transfer.txt", "4222"),
        ("scripts/saved-clock.txt", "2322"),
    ] {
        assert_eq!(ms(Sample::of_file(name).world.frame().at), at, "{name}");
    }
    for (name, servers, has_code) in [
        ("runs/written.txt", 3, true),
        ("scripts/saved-written.txt", 3, true),
        ("scripts/written.txt", 3, true),
        ("scripts/region.txt", 5, false),
        ("scripts/until-sent.txt", 5, false),
    ] {
        let frame = Sample::of_file(name).world.frame();
        assert_eq!((frame.servers.len(), frame.rules.written.is_some()), (servers, has_code), "{name}");
    }
}

#[test]
fn released_practice_seeds_keep_their_exercises() {
    for line in include_str!("../released/practice.txt").lines().filter(|line| !line.starts_with('#')) {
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
