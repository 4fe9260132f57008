//! Compares the reports on the logs of real clusters with what really happened. `clusters/README.md` in this
//! crate describes the files.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::path::Path;

use model::words::Arg;

use super::stories::english;
use super::*;

/// Reports and some logs give whole seconds, and the polls lag a little.
const TOLERANCE_S: f64 = 2.0;

/// A server goes on naming a lost leader for up to an election timeout.
const TIMEOUT_S: f64 = 12.0;

/// A frozen leader that resumes claims its role for less than this.
const STALE_CLAIM_S: f64 = 1.0;

type Filter = fn(&str) -> bool;

const FILTERS: [(&str, Filter); 5] = [
    ("unfiltered", |_| true),
    ("level WARN", is_warning),
    ("grep -i leader", |line| line.to_lowercase().contains("leader")),
    ("grep -i elect", |line| line.to_lowercase().contains("elect")),
    ("grep -i term", |line| line.to_lowercase().contains("term")),
];

fn is_warning(line: &str) -> bool {
    let in_text = ["[WARN]", "[ERROR]", " WARN: ", " W | ", " E | "];
    let in_json = [r#"level":"warn""#, r#"level":"error""#, r#""s":"W""#, r#""s":"E""#];
    in_text.iter().chain(&in_json).any(|level| line.contains(level))
}

/// The time in which a server gave one answer to the polls, in seconds since midnight.
struct Period {
    server: String,
    answer: String,
    time: Range<f64>,
}

struct Cluster {
    name: String,
    /// By server.
    logs: BTreeMap<String, String>,
    /// From each name that a report may use to its server.
    servers: BTreeMap<String, String>,
    /// In the order of their beginnings.
    periods: Vec<Period>,
}

fn clusters() -> Vec<Cluster> {
    let folders = fs::read_dir("clusters").unwrap().map(|entry| entry.unwrap().path());
    let clusters: Vec<Cluster> = folders.filter(|path| path.is_dir()).map(|it| Cluster::read(&it)).collect();
    assert!(!clusters.is_empty());
    clusters
}

fn seconds(clock: &str) -> f64 {
    clock.split(':').fold(0.0, |sum, part| 60.0 * sum + part.parse::<f64>().expect(clock))
}

fn argument(text: &LocalizedText, name: &str) -> Option<String> {
    let (Arg::Plain(value) | Arg::Word(value)) = text.args.get(name)?;
    Some(value.clone())
}

fn duration_s(length: &LocalizedText) -> f64 {
    let amount: f64 = argument(length, "amount").unwrap().parse().unwrap();
    if argument(length, "unit").unwrap().ends_with("minutes") { 60.0 * amount } else { amount }
}

impl Cluster {
    fn read(folder: &Path) -> Cluster {
        let read = |file: &str| fs::read_to_string(folder.join(file)).unwrap();
        let mut logs = BTreeMap::new();
        let mut servers = BTreeMap::new();
        let mut periods: Vec<Period> = Vec::new();
        for line in read("truth.txt").lines().filter(|line| !line.starts_with('#')) {
            match line.split(' ').collect::<Vec<_>>()[..] {
                ["server", ref names @ ..] => {
                    logs.insert(names[0].to_string(), read(&format!("{}.log", names[0])));
                    servers.extend(names.iter().map(|name| (name.to_string(), names[0].to_string())));
                }
                [clock, server, answer] => {
                    if let Some(before) = periods.iter_mut().rfind(|period| period.server == server) {
                        before.time.end = seconds(clock);
                    }
                    let time = seconds(clock)..f64::INFINITY;
                    periods.push(Period { server: server.to_string(), answer: answer.to_string(), time });
                }
                _ => panic!("{line}"),
            }
        }
        Cluster { name: folder.display().to_string(), logs, servers, periods }
    }

    fn open(&self, servers: &[&String], keeps: Filter) -> Result<Recording, LocalizedText> {
        let file = |server: &&String| {
            let text: String = self.logs[*server].split_inclusive('\n').filter(|line| keeps(line)).collect();
            File { name: format!("{server}.log"), bytes: text.into() }
        };
        Recording::open(&servers.iter().map(file).collect::<Vec<_>>())
    }

    fn during(&self, time: Range<f64>) -> impl Iterator<Item = &Period> {
        self.periods.iter().filter(move |it| it.time.start < time.end && time.start < it.time.end)
    }

    fn has_led(&self, server: &str, time: Range<f64>) -> bool {
        self.during(time).any(|period| period.server == server && period.answer == "leads")
    }

    /// The server's latest answer before this time.
    fn last_answer(&self, server: &str, at: f64) -> Option<&Period> {
        self.periods.iter().rfind(|it| it.server == server && it.answer != "down" && it.time.start <= at)
    }

    /// The leaders up to this time, in their order and without repetitions.
    fn leaders(&self, until: f64) -> Vec<&str> {
        let is_tenure = |it: &&Period| it.answer == "leads" && it.time.end - it.time.start >= STALE_CLAIM_S;
        let mut leaders: Vec<&str> =
            self.during(0.0..until).filter(is_tenure).map(|it| &*it.server).collect();
        leaders.dedup();
        leaders
    }

    /// The true server behind each letter of a report.
    fn letters(&self, recording: &Recording) -> BTreeMap<String, &str> {
        let shown = recording.run().shown_servers.members();
        let server = |member: u8| self.servers.get(&recording.log.names[usize::from(member)]);
        shown.map(|(id, member)| (id.to_string(), server(member).map_or("nobody", String::as_str))).collect()
    }

    fn false_statements(&self, recording: &Recording) -> Vec<String> {
        let letters = self.letters(recording);
        if !self.has_right_servers(recording, &letters) {
            return recording.run_remarks().iter().map(|remarks| english(&remarks[0])).collect();
        }
        let mut found: Vec<String> = recording.findings()[0].iter().map(|it| english(&it.message)).collect();
        for change in &recording.leader_changes()[0] {
            let server = |name: &str| Some(letters[&argument(&change.message, name)?]);
            let at = seconds(&argument(&change.message, "clock").unwrap());
            let Some(subject) = server("server") else { continue };
            let is_true = if change.message.text.contains("leader-change") {
                let is_own = change.proof.last().unwrap().file == format!("{subject}.log");
                let since = at - if is_own { TOLERANCE_S } else { TIMEOUT_S };
                self.is_true_win(subject, server("before"), since..at + 2.0 * TOLERANCE_S)
            } else {
                self.is_true_loss(&change.message.text, subject, server("leader"), at)
            };
            let is_long_enough = change.outage.as_ref().is_none_or(|it| self.lasts(it, subject, at));
            if !is_true || !is_long_enough {
                let length = change.outage.as_ref().map(english).unwrap_or_default();
                found.push(format!("{} {length} {letters:?}", english(&change.message)));
            }
        }
        found
    }

    /// Whether each server has one letter, which also gets all of its lines.
    fn has_right_servers(&self, recording: &Recording, letters: &BTreeMap<String, &str>) -> bool {
        let distinct: BTreeSet<&str> = letters.values().copied().collect();
        let is_own = |event: &event::Event| {
            let letter = recording.run().shown_servers.name(event.server);
            recording.log.files[usize::from(event.position.0)] == format!("{}.log", letters[&letter])
        };
        recording.runs.len() == 1
            && distinct.len() == letters.len()
            && !distinct.contains("nobody")
            && recording.run().events.iter().all(|event| event.is_inferred || is_own(event))
    }

    fn is_true_win(&self, leader: &str, before: Option<&str>, time: Range<f64>) -> bool {
        let leaders = self.leaders(time.end);
        let own = leaders.iter().rposition(|it| *it == leader);
        let predecessor = own.and_then(|own| leaders[..own].last().copied());
        let is_successor = before.is_none() || before == Some(leader) || before == predecessor;
        own.is_some() && self.has_led(leader, time) && is_successor
    }

    /// A leader that was frozen or down reports its loss only when it runs again.
    fn is_true_loss(&self, key: &str, server: &str, lost: Option<&str>, at: f64) -> bool {
        let around = at - TOLERANCE_S..at + TOLERANCE_S;
        let before = self.last_answer(server, around.start);
        if !key.ends_with("loses-leader") && !key.ends_with("no-leader") {
            return self.has_led(server, around) || before.is_some_and(|it| it.answer == "leads");
        }

        let is_without = |it: &Period| it.server == server && it.answer != "follows" && it.answer != "leads";
        let is_other =
            |it: &Period| it.server != server && it.answer == "leads" && it.time.start > around.start;
        let is_in_trouble = self.during(around.clone()).any(|it| is_without(it) || is_other(it))
            || !self.during(around.clone()).any(|it| it.answer == "leads" && it.time.start < at);
        let last_contact = before.map_or(at, |it| it.time.end.min(at));
        is_in_trouble && lost.is_none_or(|lost| self.has_led(lost, last_contact - TIMEOUT_S..around.end))
    }

    /// Whether there was no leader for as long as the sentence says.
    fn lasts(&self, length: &LocalizedText, server: &str, since: f64) -> bool {
        let is_open = length.text.contains("to-end") || length.text.ends_with("undecided");
        let until = if is_open { f64::INFINITY } else { since + duration_s(length) };
        let time = since + TOLERANCE_S..until - TOLERANCE_S / 2.0;
        let ends_it = |it: &Period| {
            let is_stale = it.time.end - it.time.start < STALE_CLAIM_S;
            let has_leader = if length.text.contains("cluster") {
                it.answer == "leads"
            } else {
                it.server == server && (it.answer == "leads" || it.answer == "follows")
            };
            has_leader && !is_stale
        };
        time.is_empty() || !self.during(time).any(ends_it)
    }
}

#[test]
fn no_choice_of_files_and_lines_leads_to_a_false_statement() {
    let mut combinations = 0;
    let mut failures = Vec::new();
    for cluster in clusters() {
        let all: Vec<&String> = cluster.logs.keys().collect();
        for servers in all.chunks(1).chain([&all[..]]) {
            for (filter, keeps) in FILTERS {
                combinations += 1;
                let found = match cluster.open(servers, keeps) {
                    Ok(recording) => cluster.false_statements(&recording),
                    Err(why) if why.text.ends_with("no-states") || why.text.ends_with("empty") => Vec::new(),
                    Err(why) => vec![english(&why)],
                };
                if !found.is_empty() {
                    failures.push(format!(
                        "{}, {servers:?}, {filter}:\n  {}",
                        cluster.name,
                        found.join("\n  ")
                    ));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{} of {combinations} fail:\n{}", failures.len(), failures.join("\n"));
}

/// Saying nothing would pass the test above.
#[test]
fn complete_logs_show_every_leader_and_how_long_a_majority_was_missing() {
    for cluster in clusters() {
        let recording = cluster.open(&cluster.logs.keys().collect::<Vec<_>>(), |_| true).unwrap();
        let letters = cluster.letters(&recording);
        let changes = &recording.leader_changes()[0];

        let wins = changes.iter().filter(|change| change.message.text.contains("leader-change"));
        let mut leaders: Vec<&str> =
            wins.map(|it| letters[&argument(&it.message, "server").unwrap()]).collect();
        leaders.dedup();
        assert_eq!(leaders, cluster.leaders(f64::INFINITY), "{}", cluster.name);

        let mut outages = 0;
        for change in changes.iter().filter(|change| change.message.text == "recording.loss.no-majority") {
            let Some(length) = change.outage.as_ref().filter(|it| it.text.contains("cluster.for")) else {
                continue;
            };
            let end = seconds(&argument(&change.message, "clock").unwrap()) + duration_s(length);
            let is_led = cluster.during(end..end + 2.0 * TOLERANCE_S).any(|period| period.answer == "leads");
            assert!(is_led, "{}: {}", cluster.name, english(length));
            outages += 1;
        }
        assert!(outages > 0, "{}", cluster.name);
    }
}
