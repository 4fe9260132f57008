//! End-to-end tests of the `replay` binary: its output, its exit codes, and the command lines of earlier
//! releases.

use std::fs;
use std::process;

use model::command::{Command, Timed};
use model::ids::ClientId;
use model::lesson::LessonId;
use model::shop::Item;
use model::time::Time;
use model::wire::{Start, ToWorker};
use simulation::share::{self, SharedRun, Unreadable};
use simulation::sim::ENGINE;
use tests::World;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
const SAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/released");

/// Returns the exit code, and standard output followed by standard error.
fn replay(arguments: &[&str]) -> (Option<i32>, String) {
    replay_in(ROOT, arguments)
}

fn replay_in(folder: &str, arguments: &[&str]) -> (Option<i32>, String) {
    let mut program = process::Command::new(env!("CARGO_BIN_EXE_replay"));
    let arguments = match arguments {
        [arguments @ .., "<", file] => {
            program.stdin(fs::File::open(format!("{folder}/{file}")).expect(file));
            arguments
        }
        _ => arguments,
    };
    let output = program.args(arguments).current_dir(folder).output();
    let output = output.expect("cargo builds the program for its tests");
    (output.status.code(), String::from_utf8_lossy_owned([output.stdout, output.stderr].concat()))
}

#[test]
fn the_first_line_of_a_hunt_repeats_it() {
    let (code, output) = replay(&["hunt", "--seeds", "3..9", "--events=500"]);
    assert_eq!(code, Some(0), "{output}");
    let first = output.lines().next().expect("a line");
    assert_eq!(first, format!("replay hunt --seeds 3..9 --events 500   # engine {ENGINE}"));
    assert!(output.contains("6 runs, ") && output.contains("  split votes\n"), "{output}");
    let (repeated, _) = first.split_once('#').expect("a comment");
    let (_, again) = replay(&repeated.split_whitespace().skip(1).collect::<Vec<_>>());
    let counters = |output: &str| output.lines().skip(2).collect::<Vec<_>>().join("\n");
    assert_eq!(counters(&output), counters(&again));
}

#[test]
fn a_hunt_prints_a_link_that_shows_the_broken_promise() {
    let (code, output) = replay(&["hunt", "--seeds", "0..10", "--rule", "dedupe=off"]);
    assert_eq!(code, Some(1), "{output}");
    let header = format!("replay hunt --seeds 0..10 --events 2000 --rule dedupe=off   # engine {ENGINE}\n");
    assert!(output.starts_with(&header) && output.contains("broken: at-most-once in "), "{output}");
    let link = output.split_whitespace().find(|word| word.starts_with("v4")).expect("a share string");
    let (code, output) = replay(&[link]);
    assert_eq!(code, Some(1), "{output}");
    assert!(output.contains("rules dedupe:off") && output.contains("broken "), "{output}");
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_search_can_be_limited_and_kept_from_prepared_runs() {
    let search = |flags: &[&str]| {
        replay(&[&["hunt", "--rule", "first-change=at-once", "--seed", "2"], flags].concat())
    };
    let (code, output) = search(&["--runs", "500"]);
    assert!(code == Some(1) && output.contains("after 500 runs, by a prepared run"), "{output}");
    let (code, output) = search(&["--runs", "500", "--no-known"]);
    assert!(code == Some(0) && output.contains("no harm in 500 runs"), "{output}");
}

#[test]
fn a_timeline_can_be_exported() {
    let shared = SharedRun { engine: ENGINE, start: Start { at: Time::from_ms(3_000), ..Start::home(1) } };
    let link = share::encode(&shared).expect("a short run");
    for (form, begins) in [("svg", "<svg "), ("mermaid", "sequenceDiagram\n"), ("shiviz", "(?<event>.*)")] {
        let (code, output) = replay(&[&link, "--as", form]);
        assert!(code == Some(0) && output.starts_with(begins), "{form}: {}", &output[..200]);
        if form == "svg" {
            let for_browsers = ["<style", "class=", "color(", "var(", "light-dark("];
            assert!(!for_browsers.iter().any(|word| output.contains(word)), "{output}");
            // A path, circle or rectangle without an inlined fill would be drawn black.
            let mut shapes = output.split('<').filter(|tag| tag.starts_with(['p', 'c', 'r']));
            assert_eq!(shapes.find(|shape| !shape.contains("fill=")), None);
        }
    }
    assert_eq!(replay(&[&link, "--as", "gif"]).0, Some(2));
}

/// Mermaid draws nothing if the text is longer than 50,000 characters.
#[test]
fn a_diagram_that_mermaid_refuses_is_printed_with_a_warning() {
    for (purchases, is_drawn) in [(30, true), (80, false)] {
        let (client, item) = (ClientId::of_customer(1), Item::LegendarySword);
        let buy = |nth| Timed { at: Time::from_ms(5_000 + 500 * nth), command: Command::buy(client, item) };
        let commands = (1..=purchases).map(buy).collect();
        let at = Time::from_ms(5_000 + 500 * (purchases + 1));
        let start = Start { seed: 7, commands, at, ..Start::default() };
        let link = share::encode(&SharedRun { engine: ENGINE, start }).expect("it is short");
        let (code, output) = replay(&[&link, "--as", "mermaid"]);
        assert_eq!(code, Some(0), "{output}");
        assert_eq!(output.chars().count() < 50_000, is_drawn, "{purchases}: {}", output.len());
        assert_eq!(!output.contains("Raise `maxTextSize`"), is_drawn);
    }
}

#[test]
fn wrong_arguments_are_refused_with_the_reason() {
    for (arguments, why) in [
        (&["--events", "10"][..], "--seeds, --rule, --code or --option is missing"),
        (&["--seeds", "5..5"], "the range 5..5 is empty"),
        (&["--seeds", "5..4"], "the range 5..4 is empty"),
        (&["--seeds", "7"], "expected a range such as 0..10000"),
        (&["--seeds", "0..many"], "not \"many\""),
        (&["--seeds", "-1..4"], "not \"-1\""),
        (&["--seeds", "0..4294967296"], "not \"4294967296\""),
        (&["--seeds", "0..2", "--events", "0"], "1 to 1000000 events"),
        (&["--seeds", "0..2", "--rule", "dedupe"], "expected a rule such as quorum=one"),
        (&["--seeds", "0..2", "--rule", "luck=on"], "there is no pattern \"luck\", only log, "),
        (&["--seeds", "0..2", "--rule", "dedupe=on"], "dedupe cannot be \"on\", only replicated, off"),
        (&["--seeds", "0..2", "--option", "sync-ms=200"], "--seed and --option are for a search"),
        (&["--seeds", "0..2", "--seed", "5"], "--seed and --option are for a search"),
        (&["--rule", "dedupe=off", "--events", "10"], "--events is only for --seeds"),
        (&["--seeds", "0..2", "more"], "unexpected argument 'more'"),
        (&["--seeds", "0..2", "--no-known"], "are for a search"),
        (&["--rule", "quorum=one", "--runs", "0"], "a search has 1 to"),
        (&["--seeds"], "a value is required"),
    ] {
        let (code, output) = replay(&[&["hunt"], arguments].concat());
        assert_eq!(code, Some(2), "{arguments:?}: {output}");
        assert!(output.contains(why) && !output.contains("Usage:"), "{arguments:?}: {output}");
    }
    for command in ["hunt", "evidence"] {
        let (code, output) = replay(&[command, "--help"]);
        assert_eq!(code, Some(0), "{output}");
    }
    assert_eq!(replay(&["evidence", "more"]).0, Some(2));
}

#[test]
fn a_shared_run_is_printed_with_the_verdict_on_each_promise() {
    let (client, item) = (ClientId::of_customer(1), Item::LegendarySword);
    let commands = [
        (5_000, Command::LoseAnswer { client }),
        (5_000, Command::buy(client, item)),
        (7_000, Command::Retry { client }),
    ];
    let commands = commands.map(|(ms, command)| Timed { at: Time::from_ms(ms), command });
    let right = Start { seed: 7, commands: commands.into(), at: Time::from_ms(9_000), ..Start::default() };
    let wrong = Start { rules: vec![tests::rule("dedupe:off")], ..right.clone() };
    let link = |start| share::encode(&SharedRun { engine: ENGINE, start }).expect("it is short");

    let (code, output) = replay(&[&link(right)]);
    assert_eq!(code, Some(0), "{output}");
    assert!(output.contains("Cheolsu asks A: buy 1"), "{output}");
    let (code, output) = replay(&[&format!("https://example.org/ko/sandbox/#s={}", link(wrong))]);
    assert_eq!(code, Some(1), "{output}");
    assert!(output.contains("rules dedupe:off") && output.contains("broken"), "{output}");
    let (code, output) = replay(&["v4AAAA"]);
    assert_eq!(code, Some(2), "{output}");
    assert!(output.contains(&Unreadable::Damaged.to_string()), "{output}");
}

/// On the page, a game pauses at each decision and at its ending. The report must not stop there.
#[test]
fn a_game_is_printed_up_to_the_time_of_the_link() {
    let mut world = World::start(Start { lesson: Some(LessonId::LeaderAndFollowers), ..Start::default() });
    world.ask(ToWorker::Choose { name: "at-once".into() });
    for ms in (600..2_000).step_by(100) {
        let lines = world.ask(ToWorker::Seek { at: Time::from_ms(ms) }).frame.lines;
        let (_, output) = replay(&[&world.share()]);
        for line in lines {
            assert!(output.contains(&format!("\n{} ", line.at)), "the line at {}: {output}", line.at);
        }
    }
}

#[test]
fn the_documented_command_lines_work() {
    check_command_lines(|line| !is_search(line));
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_documented_command_lines_that_search_work() {
    check_command_lines(is_search);
}

fn is_search(line: &str) -> bool {
    line.contains("| hunt ") || line.contains("| judge ")
}

fn sample(name: &str) -> String {
    fs::read_to_string(format!("{SAMPLES}/{name}")).expect(name)
}

/// Each line has the form `exit code | arguments | texts that the output contains`.
fn check_command_lines(is_wanted: fn(&str) -> bool) {
    let lines = sample("replay.txt");
    for line in lines.lines().filter(|line| !line.is_empty() && !line.starts_with('#') && is_wanted(line)) {
        let columns: Vec<&str> = line.split('|').map(str::trim).collect();
        let [code, arguments, parts] = columns[..] else { panic!("{line}") };
        let (found, output) = replay_in(SAMPLES, &arguments.split_whitespace().collect::<Vec<_>>());
        assert_eq!(found, code.parse().ok(), "{line}: {output}");
        for part in parts.split(';') {
            assert!(output.contains(part), "{line}: {output}");
        }
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn released_homework_gets_the_same_marks() {
    let csv = format!("{}/released.csv", env!("CARGO_TARGET_TMPDIR"));
    let (code, table) = replay_in(SAMPLES, &["judge", "homework/formats", "--csv", &csv]);
    assert_eq!(code, Some(1), "{table}");
    // Only the first four columns are fixed: the name, the count and the marks for two functions.
    let marks = |text: &str, separator: char| -> Vec<String> {
        let rows = text.lines().take_while(|row| !row.is_empty());
        // That release had no row for a student without code.
        let rows = rows.filter(|row| !row.contains("9-nothing"));
        let cells = |row: &str| row.split(separator).take(4).collect::<Vec<_>>().join(" ");
        rows.map(cells).collect()
    };
    let unpadded = |text: &str| text.split(' ').filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    assert_eq!(marks(&unpadded(&table), ' '), marks(&unpadded(&sample("homework/judge.txt")), ' '));
    let (released, written) = (sample("homework/judge.csv"), fs::read_to_string(csv).expect("the CSV file"));
    assert_eq!(marks(&written, ','), marks(&released, ','));
    assert_eq!(written.split_inclusive('\n').next(), released.split_inclusive('\n').next(), "the header");

    let runs: Vec<&str> = released
        .lines()
        .filter_map(|row| row.rsplit(',').next())
        .filter(|run| run.starts_with("v4"))
        .collect();
    assert_eq!(runs.len(), 3);
    for run in runs {
        let (code, output) = replay(&[run]);
        assert!(matches!(code, Some(0 | 1)) && output.contains("\nfn "), "{output}");
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_released_submission_of_the_editor_passes() {
    let class = format!("{}/released-class", env!("CARGO_TARGET_TMPDIR"));
    fs::create_dir_all(&class).expect("a folder");
    fs::write(format!("{class}/my-raft.txt"), sample("code/my-raft.txt")).expect("a file");
    let (code, csv) = replay(&["judge", &class, "--csv", "-"]);
    assert!(code == Some(0) && csv.contains("\"my-raft\",2,1,1,"), "{csv}");
}

#[test]
fn the_reference_lists_every_command_and_flag() {
    let reference = include_str!("../../../docs/reference/command-line.md");
    let (_, help) = replay(&["--help"]);
    let (_, commands) = help.split_once("Commands:\n").expect("a list of commands");
    // Wrapped descriptions are indented further than the names.
    let commands = commands.lines().map_while(|line| line.strip_prefix("  ")?.split(' ').next());
    let mut all_help = help.clone();
    for command in commands.filter(|command| !command.is_empty()) {
        assert!(reference.contains(&format!("`replay {command}")), "{command}");
        all_help += &replay(&[command, "--help"]).1;
    }
    let words = all_help.split(|letter: char| !letter.is_ascii_alphabetic() && letter != '-');
    for flag in words.filter(|word| word.starts_with("--") && !["--help", "--version"].contains(word)) {
        assert!([' ', '`'].iter().any(|end| reference.contains(&format!("`{flag}{end}"))), "{flag}");
    }
}

#[test]
fn a_folder_of_logs_is_read_and_an_oversized_file_is_refused() {
    let folder = format!("{}/logs", env!("CARGO_TARGET_TMPDIR"));
    let _ = fs::remove_dir_all(&folder);
    for (day, id) in [(1, 7), (3, 8)] {
        fs::create_dir_all(format!("{folder}/{id}")).expect("a folder");
        let line = format!(
            "[2026-03-0{day} 10:00:01] [RaftManager id={id}] Completed transition to Leader(epoch=1)\n"
        );
        fs::write(format!("{folder}/{id}/server.log"), line).expect("a file");
    }
    let (code, output) = replay(&[&folder]);
    assert_eq!(code, Some(0), "{output}");
    for expected in ["Run 2: Names in your file: A = 8", "server.log:1: 2026-03-03 10:00:01: A wins term 1."]
    {
        assert!(output.contains(expected), "{output}");
    }
    assert_eq!(output.matches("not visible").count(), 1, "{output}");

    let other = format!("{folder}/other.log");
    fs::write(&other, "10:00:00 nothing about elections\n").expect("a file");
    let (code, output) = replay(&[&other]);
    assert!(code == Some(2) && !output.contains("As a run"), "{output}");

    let video = format!("{folder}/video.mp4");
    fs::File::create(&video).and_then(|file| file.set_len(300_000_001)).expect("a sparse file");
    let (code, output) = replay(&[&folder]);
    fs::remove_file(video).expect("it exists");
    assert!(
        code == Some(2) && output.contains("video.mp4 is too large") && output.contains("300 MB"),
        "{output}"
    );
}

#[test]
fn a_share_string_may_be_longer_than_a_link() {
    let commands = (0..1_000).map(|ms| Timed { at: Time::from_ms(ms), command: Command::HealAll });
    let start = Start { commands: commands.collect(), ..Start::default() };
    let text = share::save(&SharedRun { engine: ENGINE, start });
    let (code, output) = replay(&[&text]);
    assert!(
        text.len() > share::CHARACTERS_MAX && code == Some(0) && output.contains("actions 1000"),
        "{output}"
    );
}

#[test]
fn a_script_is_printed_with_its_events() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/scripts/");
    let path = format!("{folder}a_retry_gets_the_saved_reply.txt");
    let script = fs::read_to_string(&path).expect("a script");
    assert_eq!(replay(&[&path]), (Some(0), script));
    for (form, begins) in [("svg", "<svg "), ("mermaid", "sequenceDiagram\n"), ("shiviz", "(?<event>.*)")] {
        let (code, output) = replay(&[&path, "--as", form]);
        assert!(code == Some(0) && output.starts_with(begins), "{form}: {output}");
    }
}

#[test]
fn a_script_reports_failed_expectations_and_syntax_errors() {
    let path = format!("{}/script.txt", env!("CARGO_TARGET_TMPDIR"));
    let twice = "world seed=7 dedupe=off\npass ms=9000\nlose-answer client=Cheolsu\n\
                 buy client=Cheolsu item=legendary-sword\npass ms=9000\n";
    for (script, code, expected) in [
        ("world seed=7\npass ms=9\nexpect leader=A\n", 1, "line 3: expect leader=A: got leader=none"),
        (twice, 1, "at-most-once breaks at "),
        (
            "world seed=7\npass ms=9\ncrash server=A\ncrash server=A\n",
            0,
            "0.009 s crash server=A: That server is already down",
        ),
        ("world seed=7\nuntil kind=snapshot\n", 0, "No such message was sent within a minute"),
        ("world seed=7\npas ms=9\n", 2, "script.txt: line 2: there is no `pas`, only "),
        ("pass ms=9\n", 2, "a script with `world`"),
    ] {
        fs::write(&path, script).expect("cargo made the folder");
        let (ended, output) = replay(&[&path]);
        assert!(ended == Some(code) && output.contains(expected), "{script}: {output}");
    }
}

fn temporary_file(name: &str, text: &str) -> String {
    let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, text).expect("a file");
    path
}

#[test]
fn tables_and_scripts_may_be_in_cp949() {
    let path = format!("{}/cp949.txt", env!("CARGO_TARGET_TMPDIR"));
    // These four bytes are the word 서버.
    fs::write(&path, b"# \xbc\xad\xb9\xf6\nworld\n").expect("a file");
    let (code, output) = replay(&[&path]);
    assert!(code == Some(0) && output.starts_with("# 서버\n"), "{output}");

    fs::write(&path, b"\xbc\xad\xb9\xf6,1,2\nA,1,1\nB,1,1\nC,1,\n").expect("a file");
    let (code, output) = replay_in(env!("CARGO_TARGET_TMPDIR"), &["solve", "-", "<", "cp949.txt"]);
    assert_eq!(code, Some(0), "{output}");
}

#[test]
fn a_short_link_has_the_limits_of_a_saved_run() {
    let options = vec![("election-ms".to_string(), 10)];
    let start = Start { options, at: share::TIME_MAX, ..Start::default() };
    let link = share::encode(&SharedRun { engine: ENGINE, start }).expect("a link");
    let (code, output) = replay(&[&link]);
    assert!(code == Some(2) && output.contains("add --no-limits"), "{output}");
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_trace_is_drawn_up_to_a_limit() {
    let send = r#"{"event":{"name":"Send","nid":1,"role":"Leader","state":{"term":1},"msg":{"type":"MsgVote","from":1,"to":2,"term":1}}}"#;
    let draw = |count: usize| {
        replay(&[&temporary_file("sends.ndjson", &format!("{send}\n").repeat(count)), "--as", "svg"])
    };
    let (code, output) = draw(1);
    assert!(code == Some(0) && output.starts_with("<svg "), "{output}");
    let (code, output) = draw(200_001);
    assert!(code == Some(2) && output.contains("a picture holds 200000"), "{output:.300}");
}

/// A class that `STYLE_RULES` in `scene` lacks would leave its shape solid black.
#[test]
fn every_shape_of_a_picture_has_its_own_style() {
    let scripts = ["lease", "members", "region", "transfer", "truncates"];
    let scripts = scripts.map(|name| format!("{SAMPLES}/scripts/{name}.txt"));
    let timelines = scripts.iter().map(|script| replay(&[script, "--as", "svg"]));
    for (_, picture) in timelines.chain([replay(&["solve", "1 1 2 / 1 1 / 1 3", "--as", "svg"])]) {
        let tags = picture.split('<').filter_map(|rest| rest.split_once('>')).map(|(tag, _)| tag);
        let is_shape = |tag: &&str| ["path ", "rect ", "circle "].iter().any(|name| tag.starts_with(name));
        let shapes: Vec<&str> = tags.filter(is_shape).collect();
        assert!(shapes.len() > 5, "{picture:.300}");
        assert_eq!(shapes.iter().find(|shape| !shape.contains(" fill=")), None);
    }
}

#[test]
fn a_file_that_begins_with_the_word_logs_need_not_be_a_script() {
    let share = share::save(&SharedRun { engine: ENGINE, start: Start::default() });
    let link = format!("https://example.org/en/sandbox/?s={share}");
    let etcd = r#"{"ts":"2026-03-01T10:00:01Z","msg":"8e9e05c52164694d became leader at term 2"}"#;
    let file = format!("{}/begins-with-logs.txt", env!("CARGO_TARGET_TMPDIR"));
    for (text, code, expected) in [
        (format!("logs 1/3/26\n{etcd}"), 0, "8e9e05c5"),
        (format!("logs of A/B diverge:\n{link}"), 0, "lesson sandbox"),
        (format!("# {link}\nlogs 1 / 1 x / 1"), 2, "line 2: Row 2 of the logs: “x”"),
    ] {
        fs::write(&file, text).unwrap();
        let (found, output) = replay(&[&file]);
        assert!(found == Some(code) && output.contains(expected), "{output}");
    }
}

#[test]
fn an_action_that_is_not_played_is_named_in_every_output() {
    let script = temporary_file("refused.txt", "world servers=3\ncrash server=E\ndrop kind=snapshot\n");
    let commands = tests::timed(&[(5, Command::CrashLeader)]);
    let link = share::save(&SharedRun { engine: ENGINE, start: Start { commands, ..Start::default() } });
    for format in [&[][..], &["--as", "run"], &["--as", "mermaid"]] {
        let (code, output) = replay(&[&[script.as_str()], format].concat());
        assert_eq!(code, Some(0), "{output}");
        assert!(
            output.contains("not played: line 2: crash") && output.contains("not played: line 3: drop"),
            "{output}"
        );

        let (_, output) = replay(&[&[link.as_str()], format].concat());
        assert!(output.contains("not played: 0.005 s: crash-leader (no-leader)"), "{output}");
    }
}

#[test]
fn utf_16_without_a_byte_order_mark_is_refused_with_the_remedy() {
    let text: String = "world\n".chars().flat_map(|letter| [letter, '\0']).collect();
    temporary_file("utf-16.txt", &text);
    for arguments in ["utf-16.txt", "solve - < utf-16.txt", "hunt --code utf-16.txt"] {
        let (code, output) = replay_in(env!("CARGO_TARGET_TMPDIR"), &Vec::from_iter(arguments.split(' ')));
        assert!(code == Some(2) && output.contains("save it as UTF-8"), "{output}");
    }
}

#[test]
fn solve_reads_a_file_and_names_it_in_errors() {
    temporary_file("impossible.csv", "A,2,1\nB,1,\nC,1,\n");
    temporary_file("no-table.csv", "1\nx y\n1\n");
    for (file, expected, start) in [
        ("impossible.csv", 1, "Impossible."),
        ("no-table.csv", 2, "replay: no-table.csv: Line 2"),
        ("missing.csv", 2, "replay: missing.csv: no such file."),
    ] {
        let (code, output) = replay_in(env!("CARGO_TARGET_TMPDIR"), &["solve", file]);
        assert!(code == Some(expected) && output.starts_with(start), "{output}");
    }
}
