//! `replay judge homework/` grades the decision functions that a class has written. It prints one row
//! per submission: how many functions pass, which ones, and what the first failing one breaks. The
//! manual is `docs/judge.md`.
//!
//! Each function is tested by its own hunt, in a cluster that makes all other decisions correctly.

mod files;
mod hand_in;
mod table;
mod text;

use std::collections::BTreeMap;
use std::fs;
use std::sync::Mutex;

use lexopt::prelude::*;

use model::promise::PromiseId;
use model::rules::{Rule, Rules, WRITTEN};
use model::wire::Start;
use simulation::hunt::{Hunt, Progress, for_each};

use crate::run::english;
use crate::{Ending, Result, print};
use hand_in::HandIn;
use table::Line;

pub const USAGE: &str = "replay judge <folder or zip file> [--csv file, or - for the terminal]";

/// A function passes if it breaks no promise in this many runs, which takes about a second.
const RUNS: u32 = 5_000;

/// The result for one function.
#[derive(Clone)]
pub enum Verdict {
    Holds,
    Breaks {
        promise: PromiseId,
        /// The share string of the shrunk counterexample.
        run: String,
    },
}

/// Runs the command. `arguments` is the rest of the command line.
pub fn judge(mut arguments: lexopt::Parser) -> Result<Ending> {
    let (mut folder, mut csv) = (None, None);
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Short('h') | Long("help") => return print(&format!("{USAGE}\n"), Ending::Kept),
            Long("csv") => csv = Some(arguments.value().map_err(|error| error.to_string())?),
            Value(value) if folder.is_none() => folder = Some(value.to_string_lossy().into_owned()),
            other => return Err(format!("{}; use {USAGE}", other.unexpected())),
        }
    }
    let folder = folder.ok_or_else(|| format!("nothing to judge; use {USAGE}"))?;
    let mut hand_ins = Vec::new();
    for (name, entry) in files::open(&folder)? {
        match HandIn::read(&name, &entry) {
            Some(hand_in) => hand_ins.push(hand_in),
            None => eprintln!("{}: there is no function and no link in it", table::plain(&name)),
        }
    }
    if hand_ins.is_empty() {
        return Err(format!("nobody has handed in anything in {folder}"));
    }
    let lines = lines(hand_ins);
    let ending = if lines.iter().all(Line::holds) { Ending::Kept } else { Ending::Broken };
    let words = english()?;
    match csv {
        None => print(&table::text(&lines, &words), ending),
        Some(file) if file == "-" => print(&table::csv(&lines, &words), ending),
        Some(file) => {
            // Without a byte order mark, Excel misreads Korean names.
            let text = format!("\u{feff}{}", table::csv(&lines, &words));
            fs::write(&file, text).map_err(|error| format!("{}: {error}", file.to_string_lossy()))?;
            print(&table::text(&lines, &words), ending)
        }
    }
}

fn lines(hand_ins: Vec<HandIn>) -> Vec<Line> {
    // Many submissions contain identical functions, so test each distinct source once.
    let sources = hand_ins.iter().flat_map(|hand_in| hand_in.functions.iter().copied().flatten());
    let mut verdicts: BTreeMap<&str, Verdict> = sources.map(|source| (source, Verdict::Holds)).collect();
    let all: Vec<&str> = verdicts.keys().copied().collect();
    eprintln!("{} hand-ins, {} different functions", hand_ins.len(), all.len());
    let found = Mutex::new(Vec::new());
    for_each(0..all.len() as u32, |nth| {
        let source = all[nth as usize];
        let verdict = verdict(source);
        found.lock().expect("no thread panics while it adds a verdict").push((source, verdict));
    });
    verdicts.extend(found.into_inner().expect("all threads have ended"));
    let line = |HandIn { name, functions, mistake }| Line {
        name,
        functions: functions.into_iter().map(|source| verdicts.get(source?).cloned()).collect(),
        mistake,
    };
    hand_ins.into_iter().map(line).collect()
}

fn verdict(source: &str) -> Verdict {
    let rules: Rules = Rule::read_from(WRITTEN, source).into_iter().collect();
    let mut hunt = Hunt::of(&Start { seed: 1, rules: rules.wrong(), ..Start::default() });
    while hunt.runs() < RUNS {
        if let Progress::Done(found) = hunt.step() {
            return Verdict::Breaks { promise: found.promise, run: found.link().unwrap_or_default() };
        }
    }
    Verdict::Holds
}
