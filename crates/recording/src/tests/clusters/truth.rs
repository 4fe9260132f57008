//! Reads a real cluster's logs, and what really happened.

use std::collections::BTreeMap;
use std::fs;
use std::ops::Range;
use std::path::Path;

use crate::File;

/// A frozen leader that resumes claims its role for less than this.
const STALE_CLAIM_S: f64 = 0.5;

/// By server: its log.
pub(super) type Logs = BTreeMap<String, String>;

/// The time in which a server gave one answer to the polls, in seconds since midnight.
pub(super) struct Period {
    pub server: String,
    pub answer: String,
    pub time: Range<f64>,
}

pub(super) struct Action {
    pub at: f64,
    pub name: String,
    pub server: String,
}

#[derive(Default)]
pub(super) struct Cluster {
    pub name: String,
    pub logs: Logs,
    /// From each name that a report may use to its server.
    pub servers: BTreeMap<String, String>,
    /// In the order of their beginnings.
    pub periods: Vec<Period>,
    pub actions: Vec<Action>,
    /// By term, according to the complete logs.
    pub winners: BTreeMap<u64, String>,
}

pub(super) fn clusters() -> Vec<Cluster> {
    let folders = fs::read_dir("clusters").unwrap().map(|entry| entry.unwrap().path());
    let mut clusters: Vec<Cluster> =
        folders.filter(|path| path.is_dir()).map(|it| Cluster::read(&it)).collect();
    assert!(!clusters.is_empty());
    clusters.sort_by_key(|cluster| cluster.name.clone());
    clusters
}

pub(super) fn files(logs: &Logs) -> Vec<File> {
    logs.iter()
        .map(|(server, text)| File { name: format!("{server}.log"), bytes: text.clone().into() })
        .collect()
}

pub(super) fn seconds(clock: &str) -> f64 {
    clock.split(':').fold(0.0, |sum, part| 60.0 * sum + part.parse::<f64>().expect(clock))
}

/// The first time of day in a line, such as `11:22:13.456`.
pub(super) fn clock_of(line: &str) -> Option<&str> {
    let mut numbers = line.split(|it: char| !it.is_ascii_digit() && it != ':' && it != '.');
    numbers.find(|it| it.len() >= 8 && it.matches(':').count() == 2 && it.find(':') == Some(2))
}

/// The term that a line announces a win of.
pub(super) fn won_term(line: &str) -> Option<u64> {
    let is_win = ["became leader", "election won", "Election succeeded"].iter().any(|it| line.contains(it));
    if !is_win {
        return None;
    }
    line.rsplit_once("term")?.1.split(|it: char| !it.is_ascii_digit()).find_map(|it| it.parse().ok())
}

impl Period {
    pub(super) fn is_tenure(&self) -> bool {
        self.answer == "leads" && self.time.end - self.time.start >= STALE_CLAIM_S
    }
}

impl Cluster {
    fn read(folder: &Path) -> Cluster {
        let read = |file: &str| fs::read_to_string(folder.join(file)).unwrap();
        let mut cluster = Cluster { name: folder.display().to_string(), ..Cluster::default() };
        for line in read("truth.txt").lines() {
            match line.split(' ').collect::<Vec<_>>()[..] {
                ["server", server, ref names @ ..] => {
                    let log = read(&format!("{server}.log"));
                    cluster
                        .winners
                        .extend(log.lines().filter_map(won_term).map(|term| (term, server.into())));
                    cluster.logs.insert(server.into(), log);
                    cluster
                        .servers
                        .extend(names.iter().chain([&server]).map(|name| (name.to_string(), server.into())));
                }
                ["#", clock, name, ref server @ ..] => {
                    cluster.actions.push(Action {
                        at: seconds(clock),
                        name: name.into(),
                        server: server.concat(),
                    });
                }
                [clock, server, answer] => {
                    if let Some(before) = cluster.periods.iter_mut().rfind(|period| period.server == server) {
                        before.time.end = seconds(clock);
                    }
                    let time = seconds(clock)..f64::INFINITY;
                    cluster.periods.push(Period { server: server.into(), answer: answer.into(), time });
                }
                _ => panic!("{line}"),
            }
        }
        cluster
    }

    pub(super) fn during(&self, time: Range<f64>) -> impl Iterator<Item = &Period> {
        self.periods.iter().filter(move |it| it.time.start < time.end && time.start < it.time.end)
    }

    pub(super) fn has_led(&self, server: &str, time: Range<f64>) -> bool {
        self.during(time).any(|period| period.server == server && period.answer == "leads")
    }

    /// When the server last answered a poll, up to this time.
    pub(super) fn last_awake(&self, server: &str, at: f64) -> f64 {
        let latest =
            self.periods.iter().rfind(|it| it.server == server && it.answer != "down" && it.time.start <= at);
        latest.map_or(at, |period| period.time.end.min(at))
    }

    pub(super) fn has_action(&self, names: &[&str], server: &str, time: Range<f64>) -> bool {
        self.actions
            .iter()
            .any(|it| names.contains(&it.name.as_str()) && it.server == server && time.contains(&it.at))
    }

    /// The leaders up to this time, in their order and without repetitions.
    pub(super) fn leaders(&self, until: f64) -> Vec<&str> {
        let mut leaders: Vec<&str> =
            self.during(0.0..until).filter(|it| it.is_tenure()).map(|it| &*it.server).collect();
        leaders.dedup();
        leaders
    }
}
