//! The default command, which detects the kind of input and prints a text report.
//!
//! - For a shared run: its settings, the event list up to the link's time, and the verdict on each
//!   promise.
//! - For a script: the script itself, with the event list below each block of commands.
//! - For a recording: each violation, with its file and line.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, anyhow, bail};

use model::frame::{Frame, Line, Promise, Verdict};
use model::rules::{Rule, Rules};
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use model::words::{Words, plain};
use recording::{File, Recording};
use simulation::driver::Driver;
use simulation::script::{self, Script};
use simulation::share::{self, SharedRun, Unreadable};
use simulation::sim::ENGINE;

use crate::english_texts::english;
use crate::{Outcome, print, print_stderr};

pub fn replay(sources: &[String]) -> Result<Outcome> {
    match read(sources)? {
        Source::Run(shared) => print_run(&shared),
        Source::Script(script) => print_script(&script),
        Source::Recording(recording) => print_recording(&recording),
    }
}

fn print_recording(recording: &Recording) -> Result<Outcome> {
    let words = english()?.with_recording_overrides();
    let names = recording.names().join(", ");
    let mut report = words.fill("recording.servers", &[("names".to_string(), plain(names))].into()) + "\n";
    for remark in recording.remarks() {
        report += &format!("{}\n", words.fill(&remark.text, &remark.args));
    }
    for change in recording.leader_changes().iter().flatten() {
        let (what, shown) = (words.fill(&change.message.text, &change.message.args), change.proof.last());
        let position = shown.map(|proof| format!("{}:{}: ", proof.file, proof.number));
        report += &format!("{}{what}\n", position.unwrap_or_default());
    }
    let runs = recording.findings();
    for (number, findings) in (1..).zip(runs) {
        for finding in findings {
            let why = finding.cause.as_ref().map(|why| format!(" {}", words.fill(&why.text, &why.args)));
            let what = words.fill(&finding.message.text, &finding.message.args) + &why.unwrap_or_default();
            let args = [("number", number.to_string()), ("what", what.clone())];
            let args = args.map(|(name, value)| (name.to_string(), plain(value))).into();
            let what = if runs.len() > 1 { words.fill("recording.run", &args) } else { what };
            report += &format!("\n{what}\n");
            // Use the `file:line:` format of compilers, so that editors can jump to the line.
            for proof in &finding.proof {
                report += &format!("{}:{}: {}", proof.file, proof.number, line_text(&proof.event, &words));
            }
        }
    }
    let promises = recording.promises();
    report += &format!("\n{}", verdicts(&promises, "recording.promise", &words));
    let is_broken = promises.iter().any(|promise| promise.verdict == Verdict::Broken);
    print(&report, if is_broken { Outcome::Broken } else { Outcome::Kept })
}

fn print_script(script: &Script) -> Result<Outcome> {
    let played = script.play(&english()?);
    let outcome = if played.failures.is_empty() { Outcome::Kept } else { Outcome::Broken };
    print(&played.text, outcome)?;
    // Failures go to standard error, so that standard output can be diffed against the script.
    played.failures.iter().for_each(|failure| print_stderr(failure));
    Ok(outcome)
}

fn print_run(shared: &SharedRun) -> Result<Outcome> {
    let words = english()?;
    let (lines, last) = play(shared.start.clone())?;
    let broken = last.promises.iter().any(|promise| promise.verdict == Verdict::Broken);
    let text: String = lines.iter().map(|line| line_text(line, &words)).collect();
    let verdicts = verdicts(&last.promises, "promise", &words);
    let report = format!("{}\n{text}\n{verdicts}", header(shared, &last));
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
pub fn read(sources: &[String]) -> Result<Source> {
    let named = |source: &str, reason: String| anyhow!("{source}: {reason}");
    let [source] = sources else { return read_recording(sources) };
    if !Path::new(source).is_file() {
        return share::decode(source).map(Source::Run).map_err(|reason| match reason {
            Unreadable::NoShare => named(source, format!("no such file. As a run: {reason}")),
            _ => anyhow!("{reason}"),
        });
    }
    let text = decode_text(&fs::read(source).with_context(|| source.clone())?);
    if script::is_script(&text) {
        return Script::read(&text).map(Source::Script).map_err(|reason| named(source, reason));
    }
    match share::open(&text) {
        Ok(shared) => Ok(Source::Run(shared)),
        Err(reason) => read_recording(sources).map_err(|cause| match reason {
            Unreadable::NoShare => anyhow!("{cause:#}\nAs a run: {reason}"),
            _ if has_run(&text) => named(source, reason.to_string()),
            _ => cause,
        }),
    }
}

/// Whether the text plausibly contains a share string. Logs often contain a version prefix, as in the
/// URL path `/v1/`, so a long token must follow it.
fn has_run(text: &str) -> bool {
    const SHORTEST: usize = 24;
    let words = text.split(|character: char| !character.is_ascii_alphanumeric() && !"-_".contains(character));
    let mut runs = words.filter_map(|word| word.split_once("v1").or(word.split_once("v4")));
    runs.any(|(_, run)| run.len() >= SHORTEST)
}

fn read_recording(sources: &[String]) -> Result<Source> {
    let file = |source: &String| {
        let bytes = fs::read(source).with_context(|| source.clone())?;
        Ok(File { name: source.clone(), bytes })
    };
    let files = sources.iter().map(file).collect::<Result<Vec<File>>>()?;
    let recording = Recording::open(&files).map(|recording| Source::Recording(Box::new(recording)));
    let words = english()?;
    recording.map_err(|cause| anyhow!("{}: {}", sources.join(", "), words.fill(&cause.text, &cause.args)))
}

/// Decodes UTF-8 with an optional byte order mark, or the UTF-16 that older versions of PowerShell
/// write.
pub fn decode_text(bytes: &[u8]) -> String {
    match bytes {
        [0xff, 0xfe, text @ ..] => {
            let units: Vec<u16> =
                text.chunks_exact(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]])).collect();
            String::from_utf16_lossy(&units)
        }
        _ => String::from_utf8_lossy(bytes).trim_start_matches('\u{feff}').to_string(),
    }
}

/// Plays a run up to `start.at`. Returns the event list and the last frame.
fn play(start: Start) -> Result<(Vec<Line>, Frame)> {
    let (mut driver, at) = (Driver::new(), start.at);
    // Load at time zero and then seek. Loading directly at `at` would return only the latest lines.
    let first = frame_of(driver.receive(ToWorker::Load(Start { at: Time::ZERO, ..start })))?;
    let last = frame_of(driver.receive(ToWorker::Seek { at }))?;
    // A game's opening may end after `at`. The driver then rewinds and resends all lines.
    let before = if last.lines_reset { Vec::new() } else { first.lines };
    Ok(([before, last.lines.clone()].concat(), last))
}

fn frame_of(answer: FromWorker) -> Result<Frame> {
    match answer {
        FromWorker::Done(done) => Ok(done.frame),
        other => bail!("unexpected answer from the simulation: {other:?}"),
    }
}

fn header(shared: &SharedRun, last: &Frame) -> String {
    let SharedRun { engine, start } = shared;
    let lesson = start.lesson.map_or("sandbox", |lesson| lesson.name());
    let named = Rules { written: None, ..last.rules };
    let wrong: Vec<String> = named.wrong().iter().map(Rule::to_string).collect();
    let rules = if wrong.is_empty() { "all right".to_string() } else { wrong.join(" ") };
    let code = last.rules.written.map(|code| format!("\n{}\n", code.text())).unwrap_or_default();
    let options: String = start.options.iter().map(|(name, value)| format!("{name} {value}\n")).collect();
    format!(
        "engine {engine}{}\nlesson {lesson}\nseed {}\nservers {}\nrules {rules}\n{options}actions {}\n{code}",
        if shared.plays_alike() {
            String::new()
        } else {
            format!(" (replayed by engine {ENGINE}, so it may play differently)")
        },
        start.seed,
        last.servers.len(),
        start.commands.len(),
    )
}

fn line_text(line: &Line, words: &Words) -> String {
    format!("{} {}\n", line.at, words.fill(&line.text, &line.args))
}

/// Formats the verdict on each promise. `texts` is the prefix of the promises' text keys.
fn verdicts(promises: &[Promise], texts: &str, words: &Words) -> String {
    let verdict = |promise: &Promise| {
        let key = format!("{texts}.{}", promise.name);
        match (promise.verdict, promise.broken_at) {
            (Verdict::Kept, _) => format!("kept     {}\n", words.text(&key)),
            (Verdict::Waiting, _) => format!("waiting  {}\n", words.text(&key)),
            (Verdict::NotVisible, _) => format!("not visible in this file: {}\n", words.text(&key)),
            (Verdict::Broken, at) => {
                let at = at.map(|at| format!(" (at {at})")).unwrap_or_default();
                format!("broken   {}{at}\n", words.text(&key))
            }
        }
    };
    promises.iter().map(verdict).collect()
}
