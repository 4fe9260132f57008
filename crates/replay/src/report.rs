//! The default command, which detects the kind of input and prints a text report.
//!
//! - For a shared run: its settings, the event list up to the link's time, and the verdict on each
//!   promise.
//! - For a script: the script itself, with the event list below each block of commands.
//! - For a recording: see [`crate::recording_report`].

use std::fmt::Display;
use std::path::Path;

use anyhow::{Result, anyhow, bail};

use driver::Driver;
use driver::script::{self, Script};
use model::frame::{Frame, Line, Verdict};
use model::rules::{Rule, Rules};
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Words;
use recording::{File, Recording};
use scene::queries::worst;
use scene::rulebook::note::variant_name;
use simulation::share::{self, SharedRun, Unreadable};
use simulation::sim::ENGINE;

use crate::english_texts::english;
use crate::recording_report::print_recording;
use crate::report_lines::{line_text, verdicts, violation_lines};
use crate::{Outcome, log_files, print, print_stderr};

pub fn replay(sources: &[String], has_limits: bool) -> Result<Outcome> {
    match read(sources, has_limits)? {
        Source::Run(shared) => print_run(&shared),
        Source::Script(script) => print_script(&script, &sources[0]),
        Source::Recording(recording) => print_recording(&recording),
    }
}

fn print_script(script: &Script, file: &str) -> Result<Outcome> {
    let played = script.play(&english()?);
    if let Some(why) = played.overrun {
        return Err(past_limits(file, why));
    }
    let outcome = if played.failures.is_empty() { Outcome::Kept } else { Outcome::Broken };
    print(&played.text, outcome)?;
    // Failures go to standard error, so that standard output can be diffed against the script.
    report_skipped(&played.skipped);
    played.failures.iter().for_each(|failure| print_stderr(failure));
    Ok(outcome)
}

/// An impossible action does not change the exit code, because a script may be meant to show its refusal.
pub fn report_skipped(skipped: &[String]) {
    for action in skipped {
        print_stderr(&format!("replay: not played: {action}"));
    }
}

fn print_run(shared: &SharedRun) -> Result<Outcome> {
    report_skipped(&driver::limits::skipped_commands(&shared.start));
    let words = english()?;
    let mut driver = Driver::new();
    let (lines, last) = play(&mut driver, shared.start.clone())?;
    let broken = last.promises.iter().any(|promise| promise.verdict == Verdict::Broken);
    let text: String = lines.iter().map(|line| line_text(line, &words)).collect();
    let verdicts = verdicts(&last.promises, "promise", &words);
    let clause = worst(&last.promises).and_then(|promise| promise.failed_clause);
    let worst = clause.map(|clause| violation_lines(clause, &words)).unwrap_or_default();
    let report = format!("{}\n{text}\n{verdicts}{worst}", header(shared, &last, &words));
    print(&report, if broken { Outcome::Broken } else { Outcome::Kept })
}

pub enum Source {
    Run(SharedRun),
    Script(Script),
    /// Traces or logs of another Raft implementation.
    Recording(Box<Recording>),
}

/// Reads files, or an argument that contains a share string, such as a link. Only a recording can
/// consist of several files.
pub fn read(sources: &[String], has_limits: bool) -> Result<Source> {
    let named = |source: &str, reason: String| anyhow!("{source}: {reason}");
    let source = match sources {
        [source] if !Path::new(source).is_dir() => source,
        _ => return open_recording(sources, &log_files::read(sources)?),
    };
    let run = |name: &str, shared: SharedRun| match has_limits {
        true => driver::limits::check_length(shared).map(Source::Run).map_err(|why| past_limits(name, why)),
        false => Ok(Source::Run(shared)),
    };
    if !Path::new(source).exists() {
        // `replay hunt` prints share strings of any length, so the length of a link does not apply.
        return match share::open(source) {
            Ok(shared) => run("the share string", shared),
            Err(reason @ Unreadable::NoShare) => {
                Err(named(source, format!("no such file. As a run: {reason}")))
            }
            Err(reason) => Err(anyhow!("{reason}")),
        };
    }
    let files = log_files::read(sources)?;
    let bytes = &files[0].bytes;
    let text = grading::decode(&bytes[..bytes.len().min(share::FILE_BYTES_MAX)], grading::Language::Korean);
    let is_script = script::is_script(&text);
    // A title such as "logs from /var/log" begins like a script.
    if is_script
        && script::logs(&text).is_some()
        && Script::read_solving(&text, &|_| Ok("world".to_string())).is_err()
        && let Ok(recording) = open_recording(sources, &files)
    {
        return Ok(recording);
    }
    if bytes.len() > share::FILE_BYTES_MAX {
        if !is_script && !text.starts_with("v4") {
            return open_recording(sources, &files);
        } else if has_limits {
            return Err(past_limits(source, Unreadable::TooLarge));
        }
    }
    if is_script {
        let words = english()?;
        let script = Script::read_solving(&grading::decode(bytes, grading::Language::Korean), &|logs| {
            solver::script::of_text(logs, &words)
        })
        .map_err(|reason| named(source, reason))?;
        return Ok(Source::Script(if has_limits { script } else { script.without_limits() }));
    }
    match share::open(&text) {
        Ok(shared) => run(source, shared),
        Err(reason) => open_recording(sources, &files).map_err(|cause| match reason {
            Unreadable::NoShare if is_log(&text) => cause,
            Unreadable::NoShare => anyhow!("{cause:#}\nAs a run: {reason}"),
            _ if has_run(&text) => named(source, reason.to_string()),
            _ => cause,
        }),
    }
}

/// The error for input that `--no-limits` would play.
pub fn past_limits(source: &str, why: impl Display) -> anyhow::Error {
    anyhow!("{source}: {why}. To play it anyway, add --no-limits.")
}

/// Whether the text has a time of day or a JSON record, unlike a script that lacks its first line.
fn is_log(text: &str) -> bool {
    let is_time = |bytes: &[u8]| matches!(bytes, [b'0'..=b'9', b':', b'0'..=b'9', b'0'..=b'9', b':']);
    text.contains("{\"") || text.as_bytes().windows(5).any(is_time)
}

/// Whether the text plausibly contains a share string. Logs often contain a version prefix, as in the
/// URL path `/v1/`, so a long token must follow it.
fn has_run(text: &str) -> bool {
    const SHORTEST: usize = 24;
    let words = text.split(|character: char| !character.is_ascii_alphanumeric() && !"-_".contains(character));
    let mut runs = words.filter_map(|word| word.split_once("v1").or(word.split_once("v4")));
    runs.any(|(_, run)| run.len() >= SHORTEST)
}

fn open_recording(sources: &[String], files: &[File]) -> Result<Source> {
    let recording = Recording::open(files).map_err(|why| log_files::refusal(sources, &why))?;
    Ok(Source::Recording(Box::new(recording)))
}

/// Plays a run up to `start.at`. Returns the event list and the last frame.
fn play(driver: &mut Driver, start: Start) -> Result<(Vec<Line>, Frame)> {
    let at = start.at;
    // Load at time zero and then seek. Loading directly at `at` would return only the latest lines.
    let first = frame_of(driver.receive(ToWorker::Load(Start { at: Time::ZERO, ..start })))?;
    let last = frame_of(driver.receive(ToWorker::ForceSeek { at }))?;
    // A game's opening may end after `at`. The driver then rewinds and resends all lines.
    let before = if last.lines_reset { Vec::new() } else { first.lines };
    Ok(([before, last.lines.clone()].concat(), last))
}

pub fn frame_of(answer: FromWorker) -> Result<Frame> {
    match answer {
        FromWorker::Done(done) => Ok(done.frame),
        other => bail!("unexpected answer from the simulation: {other:?}"),
    }
}

fn header(shared: &SharedRun, last: &Frame, words: &Words) -> String {
    let SharedRun { engine, start } = shared;
    let lesson = start.lesson.map_or("sandbox", |lesson| lesson.name());
    let named = Rules { written: None, ..last.rules };
    let wrong: Vec<String> = named.non_default().iter().map(Rule::to_string).collect();
    let rules = if wrong.is_empty() { "all right".to_string() } else { wrong.join(" ") };
    let rules =
        rules + &variant_name(&last.rules, words).map(|name| format!(" ({name})")).unwrap_or_default();
    let code = last.rules.written.map(|code| format!("\n{}\n", code.text())).unwrap_or_default();
    let options: String = start.options.iter().map(|(name, value)| format!("{name} {value}\n")).collect();
    format!(
        "engine {engine}{}\nlesson {lesson}\nseed {}\nservers {}\nrules {rules}\n{options}actions {}\n{code}",
        if *engine == ENGINE {
            String::new()
        } else {
            format!(" (replayed by engine {ENGINE}, so it may play differently)")
        },
        start.seed,
        last.servers.len(),
        start.commands.len(),
    )
}
