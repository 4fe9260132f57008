//! Checks that `replay` follows the conventions of command-line tools.

use std::io;
use std::process::Command;

fn replay(arguments: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_replay"));
    command.args(arguments.split_whitespace());
    command
}

/// Returns the exit code, standard output and standard error.
fn output(arguments: &str) -> (Option<i32>, String, String) {
    let output = replay(arguments).output().expect("the program starts");
    let text = |bytes| String::from_utf8(bytes).expect("the output is UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[test]
fn version_is_printed_to_standard_output() {
    let version = format!("replay {}\n", env!("CARGO_PKG_VERSION"));
    assert_eq!(output("--version"), (Some(0), version, String::new()));
}

#[test]
fn errors_have_a_prefix_and_no_usage_text() {
    for arguments in ["", "--unknown", "judge", "hunt", "hunt --seeds 7", "no-such-file"] {
        let (code, stdout, stderr) = output(arguments);
        assert_eq!((code, stdout.as_str()), (Some(2), ""), "{arguments}");
        assert!(stderr.starts_with("replay: ") && !stderr.contains("Usage:"), "{arguments}: {stderr}");
    }
}

#[test]
fn the_last_of_a_repeated_option_counts() {
    let (_, stdout, _) = output("hunt --seeds 0..9 --seeds=3..5 --events 900 --events 500");
    assert!(stdout.starts_with("replay hunt --seeds 3..5 --events 500 "), "{stdout}");
}

#[test]
fn a_search_states_its_limit_and_draws_no_bar_into_a_pipe() {
    let (_, _, stderr) = output("hunt --rule dedupe=off");
    assert_eq!(stderr, "Searching up to 300000 runs for a broken promise\n");
}

#[test]
fn closed_pipes_do_not_change_the_exit_code() {
    for (arguments, code) in [("--help", 0), ("hunt --rule dedupe=off", 1), ("--unknown", 2)] {
        let (reader, writer) = io::pipe().expect("a pipe");
        drop(reader);
        let status = replay(arguments).stdout(writer.try_clone().expect("a handle")).stderr(writer).status();
        assert_eq!(status.expect("the program starts").code(), Some(code), "{arguments}");
    }
}

#[test]
fn solve_tells_the_verdict_by_its_exit_code_in_every_format() {
    for (logs, code, start) in [
        ("1 1 1 / 1 1 2 2 2 / 1 1", 0, "Possible."),
        ("-/2,1/1", 1, "Impossible."),
        ("1 / x y / 1", 2, ""),
        ("1 / 1 / 2 2 / 2 3", 3, "No history found up to term 6."),
    ] {
        let script = if code == 0 { "world " } else { "" };
        let svg = if code == 2 { "" } else { "<svg " };
        for (flags, start) in [("", start), ("--as script", script), ("--as svg", svg)] {
            let (found, stdout, stderr) = output(&format!("solve {logs} {flags}"));
            assert_eq!(found, Some(code), "{logs} {flags}");
            assert!(stdout.starts_with(start), "{stdout}");
            assert_eq!(
                (stdout.is_empty(), stderr.is_empty()),
                (start.is_empty(), !start.is_empty()),
                "{stderr}"
            );
        }
    }
}
