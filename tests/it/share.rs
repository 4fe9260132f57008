//! Tests share strings, which encode runs in links and files: round trips, the stored format, size
//! limits, and damaged or wrapped input.

use std::fs;
use std::path::Path;

use driver::Driver;
use model::command::{Command, Timed};
use model::frame::Stride;
use model::ids::{ClientId, ServerId};
use model::lesson::LessonId;
use model::rules::{Rule, Rules};
use model::shop::Item;
use model::time::Time;
use model::wire::{FromWorker, OpenError, Part, Start, ToWorker};
use simulation::share::{self, SharedRun, TIME_MAX, Unreadable};
use tests::{CHEOLSU, World, rule, sample_size};

/// A random run. Its options are random, too, and it has almost every kind of command.
fn run(seed: u32) -> Start {
    let run = search::run(seed, 1_000, Rules::default());
    run.plan.start(run.end)
}

fn shared(start: Start) -> SharedRun {
    SharedRun { engine: 8, start }
}

fn with_commands(count: i64) -> Start {
    let timed = |nth| Timed { at: Time::from_ms(nth * 150), command: Command::Retry { client: CHEOLSU } };
    Start { seed: u32::MAX, commands: (0..count).map(timed).collect(), ..Start::default() }
}

#[test]
fn reading_a_share_string_gives_the_run_that_was_written() {
    for seed in 0..200 {
        let run = shared(run(seed));
        assert_eq!(share::open(&share::save(&run)), Ok(run), "seed {seed}");
    }
    let lesson = Start {
        lesson: Some(LessonId::StatelessWebServers),
        rules: vec![rule("dedupe:off")],
        commands: vec![Timed { at: Time::from_ms(5), command: Command::Crash { server: ServerId::web(2) } }],
        at: Time::from_us(1_234_567),
        ..Start::default()
    };
    assert_eq!(share::decode(&share::encode(&shared(lesson.clone())).unwrap()), Ok(shared(lesson)));
}

/// A link from release 1.0 must open in every later release, so no command, field or item may ever
/// change its position.
#[test]
fn the_format_of_links_is_frozen() {
    let [a, b] = [ServerId::new(0), ServerId::new(1)];
    let (client, item, server) = (CHEOLSU, Item::MagicShield, Some(b));
    let commands = [
        Command::Crash { server: a },
        Command::Restart { server: a },
        Command::CrashLeader,
        Command::PauseServer { server: a },
        Command::ResumeServer { server: a },
        Command::TimeOut { server: a },
        Command::Cut { from: a, to: b, both: true },
        Command::Heal { from: a, to: b, both: false },
        Command::Hold { from: a, to: b },
        Command::Release { from: a, to: b },
        Command::Partition { groups: vec![vec![a], vec![b]], customers: server },
        Command::HealAll,
        Command::Drop { message: 1 },
        Command::Duplicate { message: 2 },
        Command::Delay { message: 3, ms: Some(4) },
        Command::LoseAnswer { client },
        Command::Buy { client, item, count: Some(5), server },
        Command::Sell { client, item, count: None, server: None },
        Command::View { client, server },
        Command::Retry { client },
        Command::RetryAsNew { client },
        Command::Tear { server: a, index: Some(6) },
        Command::Damage { server: a, index: None },
        Command::Rule(rule("quorum:one")),
        Command::Network { loss_percent: Some(7), latency_ms: Some(8), jitter_ms: None, reorder: Some(true) },
        Command::Pace { heartbeat_ms: Some(9), election_ms: None, sync_ms: Some(10) },
        Command::Option { name: "tries".into(), value: 11 },
        Command::WebServers { count: 4 },
        Command::Users { count: 12 },
        Command::Burst { count: 13 },
        Command::DeclareFinal { server: a, index: 15 },
        Command::Bet { server: b },
    ];
    let timed = |(nth, command)| Timed { at: Time::from_ms(nth), command };
    let start = Start {
        lesson: Some(LessonId::MajorityQuorum),
        part: Part::Challenge,
        chapter: 0,
        seed: 16,
        servers: Some(5),
        rules: vec![rule("dedupe:off")],
        options: vec![("customers".into(), 1)],
        commands: (0..).zip(commands).map(timed).collect(),
        at: Time::from_ms(17),
    };
    let link = concat!(
        "v4CAEPbWFqb3JpdHktcXVvcnVtARABBQEGZGVkdXBlA29mZgEJY3VzdG9tZXJzASAAAAABAQABAgEDAAEEAAEFAAEGAA",
        "EBAQcAAQABCAABAQkAAQEKAgEAAQEBAQELAQwBAQ0CAQ4DAQQBD3sBEHsBAQUBAQERewEAAAESewEBARN7ARR7ARUAAQ",
        "YBFgAAARcGcXVvcnVtA29uZQEYAQcBCAABAQEZAQkAAQoBGgV0cmllcwsBGwQBHAwBHQ0BHgAPAR8B0IkCzT8",
    );
    assert_eq!(share::save(&shared(start)), link);
}

/// Freezes the encoding of the commands that were added after release 1.0.
#[test]
fn the_format_of_newer_commands_is_frozen() {
    let [a, b] = [0, 1].map(ServerId::new);
    let commands = [Command::SlowDisk { server: a, ms: Some(5) }, Command::SpeedUpDisk { server: b }];
    let commands = commands.map(|command| Timed { at: Time::ZERO, command }).into();
    assert_eq!(share::save(&shared(Start { commands, ..Start::default() })), "v4CAAAAAAAAAIAIAABBQAhAQCaxA");
    let client = ClientId::of_customer(2);
    let commands =
        [Command::ViewStock { client, server: Some(a) }, Command::ClockRate { server: b, percent: 40 }];
    let commands = commands.map(|command| Timed { at: Time::ZERO, command }).into();
    assert_eq!(share::save(&shared(Start { commands, ..Start::default() })), "v4CAAAAAAAAAIAJnwBAAAnASgAhW4");
}

#[test]
fn sixty_commands_fit_into_a_link_and_any_run_into_a_file() {
    let link = share::encode(&shared(with_commands(60))).unwrap();
    assert!(link.len() < 500, "{} characters", link.len());
    let long = shared(with_commands(1_000));
    assert_eq!(share::encode(&long), None);
    let file = share::save(&long);
    assert_eq!(share::decode(&file), Err(Unreadable::TooLong));
    assert_eq!(share::open(&file), Ok(long));
}

#[test]
fn a_link_holds_at_most_one_hour() {
    let at = |at| shared(Start { at, ..Start::default() });
    assert!(share::encode(&at(TIME_MAX)).is_some());
    let late = at(TIME_MAX + model::time::Span::from_us(1));
    assert_eq!(share::encode(&late), None);
    assert_eq!(share::decode(&share::save(&late)), Err(Unreadable::TooLate));
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_file_beyond_twelve_hours_opens_only_on_request() {
    let saved = |ms| share::save(&shared(Start { at: Time::from_ms(ms), ..Start::default() }));
    let (mut driver, text) = (Driver::new(), saved(43_200_001));
    let refusal = driver.receive(ToWorker::open_file(text.clone()));
    assert_eq!(refusal, FromWorker::Unreadable(OpenError::Endless));
    let opened = driver.receive(ToWorker::OpenFile { text, has_limits: false, history: None });
    assert!(matches!(opened, FromWorker::Opened { done, .. } if done.frame.at == Time::from_ms(43_200_001)));
    assert_eq!(share::open(&(saved(0) + &" ".repeat(1_000_000))), Err(Unreadable::TooLarge));
}

#[test]
fn presses_that_find_no_step_stay_within_the_limits() {
    for commands in [vec![], vec![Timed { at: TIME_MAX, command: Command::CrashLeader }]] {
        let options = vec![("election-ms".to_string(), 10)];
        let mut world = World::start(Start { options, commands, ..Start::default() });
        for _ in 0..3 {
            world.ask(ToWorker::Step(model::frame::Stride::Term));
        }
        assert_eq!(world.frame().at, Time::from_ms(10_000));
    }
}

#[test]
fn a_time_beyond_the_limits_is_refused_before_it_is_simulated() {
    let start = Start { options: vec![("election-ms".to_string(), 10)], at: TIME_MAX, ..Start::default() };
    let mut driver = Driver::new();
    let share = share::encode(&shared(start.clone())).expect("a link");
    assert_eq!(driver.receive(ToWorker::Open { share }), FromWorker::Unreadable(OpenError::Endless));
    let mut outcome = |request| match driver.receive(request) {
        FromWorker::Done(done) => (done.refused, done.frame.at),
        other => panic!("{other:?}"),
    };
    let (refused, soon) = (Some(model::command::Refusal::TooLong), Time::from_ms(100));
    assert_eq!(outcome(ToWorker::LoadWithinLimits(start)), (refused, Time::ZERO));
    assert_eq!(outcome(ToWorker::SeekWithinLimits { at: soon }), (None, soon));
    assert_eq!(outcome(ToWorker::SeekWithinLimits { at: TIME_MAX }), (refused, soon));
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_run_with_a_changed_or_missing_character_never_opens_as_another_one() {
    for seed in 0..sample_size(3, 20) {
        let run = shared(run(seed));
        let link = share::save(&run);
        for index in 0..link.len() {
            assert!(share::open(&link[..index]).is_err());
            for other in ["", "A", "B", "z", "1", "4", "_", ".", " "] {
                let changed = format!("{}{other}{}", &link[..index], &link[index + 1..]);
                let opened = share::open(&changed);
                assert!(opened.is_err() || opened == Ok(run.clone()), "{link} opens as {changed}");
            }
        }
    }
}

/// Mail and chat programs add text around a share string, wrap it across lines, and encode it.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_run_opens_however_it_was_wrapped() {
    let before = [
        "",
        "https://example.org/en/sandbox/#s=",
        "https://example.org/en/sandbox/#s%3D",
        "https://example.org/en/sandbox/%2523s%253D",
        "https://example.org/en/?embed=1&theme=dark&s=",
        "See my notes, v4 and v1: <https://example.org/en/#s=3D",
        "[InternetShortcut]\r\nURL=http://localhost:9000/en/#S=",
        "\u{feff}\"",
        "> > ",
        "이 링크를 보세요(",
    ];
    let between = ["", "\n", "=\r\n", "\r\n> ", "%0A", "%2520", "\0", "\u{200b}"];
    let after = [
        "",
        ".",
        ").",
        "%3E",
        "\"\t1",
        "를 눌러 보세요",
        "and",
        "&utm_source=v4",
        "\r\n\r\nFrom: Kim",
        "%C2%A0",
    ];
    let mut seed = 0;
    for before in before {
        for between in between {
            for after in after {
                seed += 1;
                let run = shared(search::run(seed, 100, Rules::default()).plan.start(Time::from_ms(1_000)));
                let width = if between == "\0" { 1 } else { 5 + seed as usize % 72 };
                let link = share::save(&run);
                let lines: Vec<&str> =
                    link.as_bytes().chunks(width).map(|line| str::from_utf8(line).unwrap()).collect();
                let text = format!("{before}{}{after}", lines.join(between));
                assert_eq!(share::open(&text), Ok(run), "{text:?}");
            }
        }
    }
}

/// Each file contains a run, as saved by Notepad, PowerShell, Excel, a mail program or Windows.
#[test]
fn files_of_other_programs_open() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("passed_on");
    for file in fs::read_dir(folder).unwrap() {
        let path = file.unwrap().path();
        // Finder adds `.DS_Store`, which has no extension.
        if path.extension().is_none() {
            continue;
        }
        let text = String::from_utf8_lossy_owned(fs::read(&path).unwrap());
        let opened = share::open(&text).unwrap_or_else(|reason| panic!("{}: {reason}", path.display()));
        assert!(!opened.start.commands.is_empty());
    }
}

#[test]
fn invalid_strings_are_refused_with_the_reason() {
    let with = |change: fn(&mut Start)| {
        let mut start = Start::default();
        change(&mut start);
        share::save(&shared(start))
    };
    for (text, reason) in [
        (String::new(), Unreadable::NoShare),
        ("hello".into(), Unreadable::NoShare),
        ("v3AAAA".into(), Unreadable::OtherVersion),
        ("v4".into(), Unreadable::Damaged),
        ("v4검".into(), Unreadable::Damaged),
        ("ipv4 and ".repeat(100_000), Unreadable::Damaged),
        // With the rule `dedupe:perhaps`.
        ("v4CAAAAAABBmRlZHVwZQdwZXJoYXBzAAAAyjM".into(), Unreadable::Unknown),
        // With the decision `fn is_majority(yes, all) { yes > al }`.
        (
            "v4CAAAAAABB3dyaXR0ZW4lZm4gaXNfbWFqb3JpdHkoeWVzLCBhbGwpIHsgeWVzID4gYWwgfQAAAAAS".into(),
            Unreadable::Mistake(
                Rule::compile_user_code("fn is_majority(yes, all) { yes > al }").unwrap_err(),
            ),
        ),
        (with(|start| start.options = vec![("customers".into(), 1_000_000)]), Unreadable::Unknown),
        (with(|start| start.servers = Some(10)), Unreadable::Unknown),
        (with(|start| start.at = Time::from_ms(-1)), Unreadable::Unknown),
    ] {
        assert_eq!(share::decode(&text), Err(reason), "{text}");
    }
}

/// Links are untrusted input, so their commands may be impossible and their numbers huge.
#[test]
fn playing_a_hostile_run_does_not_panic() {
    let message = u64::MAX;
    let server = ServerId::DATABASE;
    for command in [
        Command::Drop { message },
        Command::Delay { message: 1, ms: Some(u32::MAX) },
        Command::Partition { groups: vec![vec![server, server], vec![]], customers: Some(server) },
        Command::Cut { from: server, to: server, both: true },
        Command::Tear { server: ServerId::new(8), index: Some(u64::MAX) },
        Command::Burst { count: u32::MAX },
    ] {
        for lesson in [None, Some(LessonId::SingleServer), Some(LessonId::StatelessWebServers)] {
            let commands = vec![Timed { at: Time::from_ms(1), command: command.clone() }];
            let start = Start { lesson, commands, at: Time::from_ms(2_000), ..Start::default() };
            let link = share::encode(&shared(start)).unwrap();
            World::start(share::decode(&link).unwrap().start);
        }
    }
}

#[test]
fn a_shared_run_opens_in_the_same_state() {
    for seed in 0..20 {
        let mut driver = Driver::new();
        driver.receive(ToWorker::Load(run(seed)));
        // Share right after an event, which rarely falls on a whole millisecond.
        driver.receive(ToWorker::Seek { at: Time::from_ms(i64::from(seed) * 300) });
        let there = driver.receive(ToWorker::Step(Stride::Line)).into_done();
        // Several events may have that time, and a link opens after all of them.
        let all = driver.receive(ToWorker::Seek { at: there.frame.at });
        let there = all.into_done();
        let file = driver.receive(ToWorker::Share).into_shared().file;
        let opened = Driver::new().receive(ToWorker::open_file(file));
        let FromWorker::Opened { done, .. } = opened else { panic!("just written: {opened:?}") };
        assert_eq!(done.hash, there.hash, "seed {seed} at {}", there.frame.at);
    }
}

#[test]
fn an_unreadable_link_leaves_the_current_run_alone() {
    let mut driver = Driver::new();
    let before = driver.receive(ToWorker::Load(with_commands(2))).into_done();
    let refused = driver.receive(ToWorker::Open { share: "v4AAAA".into() });
    assert_eq!(refused, FromWorker::Unreadable(OpenError::Damaged));
    let after = driver.receive(ToWorker::State).into_done();
    assert_eq!(after.hash, before.hash);
}
