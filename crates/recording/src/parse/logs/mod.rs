//! Parsers for vendor logs: the ordinary logs of products that embed Raft. Each vendor has a module that
//! turns a line into a [`ParsedLine`], and [`events`] lists the steps from those to events. This module also holds
//! the shared types and tokenizing helpers.

mod clusters;
mod damage;
mod directory;
mod duplicates;
mod etcd;
mod exports;
mod hashicorp;
mod histories;
mod implied_roles;
pub(crate) mod json_layout;
mod kafka;
mod labels;
mod mongodb;
mod order;
mod pre_votes;
mod prefix;
mod reconstruct;
pub(crate) mod selection;
mod temporary;
mod wrapper;
mod writers;

use std::borrow::Cow;
use std::ops::Range;

use model::frame::recording::LocalizedText;
use model::frame::{MessageKind, Role};

use super::server_names::Names;
use super::timestamp::{Calendar, DAY, format_clock};
use super::{count_remark, untimed_remark};
use crate::event::{Event, Hint, Symptom, SymptomKind};
use crate::text::localized;
use directory::Directory;
use histories::Histories;
use implied_roles::ImpliedRole;
use json_layout::Flattened;
use order::Clock;
use selection::{Line, Skipped};
use writers::Writers;

/// One cluster's events between two restores.
type History = Vec<Event>;

/// A server's name as it appears in a line.
pub(crate) type Name<'a> = Cow<'a, str>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// etcd and other users of its Raft library.
    Etcd,
    /// TiKV and other users of its port of that library.
    TiKv,
    CockroachDb,
    Kafka,
    /// Consul, Nomad, Vault and other users of `hashicorp/raft`.
    Hashicorp,
    MongoDb,
}

impl Kind {
    /// The name used in text keys.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Kind::Etcd => "etcd",
            Kind::TiKv => "tikv",
            Kind::CockroachDb => "cockroachdb",
            Kind::Kafka => "kafka",
            Kind::Hashicorp => "hashicorp",
            Kind::MongoDb => "mongodb",
        }
    }

    /// Whether servers are named by their addresses, which can change, and not by IDs.
    fn names_addresses(self) -> bool {
        matches!(self, Kind::Hashicorp | Kind::MongoDb)
    }
}

/// The facts that one line gives about one server. Empty fields mean "unchanged".
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ParsedLine<'a> {
    /// `None` if the line does not name its server, which is then the file's writer.
    pub server: Option<Name<'a>>,
    /// The server has just started.
    pub starts: bool,
    /// A process starts, so the next line with a role is the server's first.
    pub precedes_start: bool,
    /// Only such an earlier line shows the start.
    pub has_started: bool,
    /// Vault writes this line without a time. That of the next line may be that of its next start.
    pub is_shutdown_banner: bool,
    /// The server has no data, so it begins again at term 0.
    pub is_empty: bool,
    /// etcd is about to start with `force-new-cluster`, as the only member of a new cluster.
    pub is_forced: bool,
    /// A majority has refused the server's pre-vote.
    pub is_refused: bool,
    /// Kafka's controller repeats a transition of its Raft layer.
    pub is_from_controller: bool,
    /// The HashiCorp program that wrote the line, if the line identifies it.
    pub program: Option<hashicorp::Program>,
    /// The line shows that HashiCorp's library holds pre-votes in this cluster.
    pub is_about_pre_vote: bool,
    pub role: Option<Role>,
    /// A role that the line proves, although the product has another line for it.
    pub implied_role: Option<ImpliedRole>,
    pub term: Option<u64>,
    /// The candidate that the server voted for in this term.
    pub vote: Option<Name<'a>>,
    /// The leader that the server follows in this term.
    pub leader: Option<Name<'a>>,
    pub voters: Vec<Name<'a>>,
    pub messages: Vec<VoteMessage<'a>>,
    pub symptom: Option<Symptom<Name<'a>>>,
    pub hint: Option<Hint<Name<'a>>>,
    /// The server's election timeout, in microseconds.
    pub election_timeout: Option<i64>,
    /// Pairs of an ID or a node name, and the address that it has now.
    pub aliases: Vec<(Name<'a>, Name<'a>)>,
    /// The hosts of a MongoDB configuration. A vote names its candidate by the position in this list.
    pub hosts: Vec<Name<'a>>,
    /// The version of that configuration, or of the one that a vote refers to.
    pub version: Option<u64>,
    /// The Raft group, if several write to the same file.
    pub group: Option<&'a str>,
    /// The ID by which other lines refer to the writer.
    pub own_id: Option<Name<'a>>,
    /// The writer may be a broker or a client agent, which follows the leader but never votes.
    pub may_be_observer: bool,
}

impl<'a> ParsedLine<'a> {
    fn with_hint(hint: Hint<Name<'a>>) -> ParsedLine<'a> {
        ParsedLine { hint: Some(hint), ..ParsedLine::default() }
    }

    fn with_symptom(self, kind: SymptomKind, other: Option<&'a str>) -> ParsedLine<'a> {
        ParsedLine {
            symptom: Some(Symptom { kind, duration_us: None, other: other.map(Name::from) }),
            ..self
        }
    }

    fn announcing(role: Role) -> ParsedLine<'a> {
        ParsedLine { implied_role: Some(ImpliedRole::Announced(role)), ..ParsedLine::default() }
    }

    fn confirming(role: Role) -> ParsedLine<'a> {
        ParsedLine { implied_role: Some(ImpliedRole::Confirmed(role)), ..ParsedLine::default() }
    }

    /// The role that the server is about to take.
    fn announced_role(&self) -> Option<Role> {
        match self.implied_role {
            Some(ImpliedRole::Announced(role)) => Some(role),
            _ => self.has_symptom(SymptomKind::NoMajority).then_some(Role::Follower),
        }
    }

    fn has_symptom(&self, kind: SymptomKind) -> bool {
        self.symptom.as_ref().is_some_and(|symptom| symptom.kind == kind)
    }

    /// Whether a program may write this line without a time.
    fn is_banner(&self) -> bool {
        self.precedes_start || self.is_shutdown_banner
    }

    fn begins_process(&self) -> bool {
        self.starts || self.precedes_start
    }

    /// Whether the line says who leads, or that a leader is missing.
    fn concerns_leadership(&self) -> bool {
        use SymptomKind::{ElectionTimeout, LosesLeader, NoMajority};
        let is_loss =
            |symptom: &Symptom<Name>| matches!(symptom.kind, ElectionTimeout | LosesLeader | NoMajority);
        let is_leadership = |hint: &Hint<Name>| !matches!(hint, Hint::NotLeader(_));
        self.role.is_some()
            || self.implied_role.is_some()
            || self.hint.as_ref().is_some_and(is_leadership)
            || self.symptom.as_ref().is_some_and(is_loss)
    }
}

/// A vote request or reply.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct VoteMessage<'a> {
    pub is_sent: bool,
    pub kind: MessageKind,
    pub other: Name<'a>,
    pub is_refused: bool,
}

/// Properties of a vendor log as a whole.
pub(crate) struct LogInfo {
    pub log: Kind,
    /// The number of clusters, apart from servers that mention no other.
    pub clusters: usize,
    /// The most voters that a configuration lists, or 0 if the files have none.
    pub voters_max: usize,
    /// The names of leaders that may be aliases of any server, and therefore get no letter.
    pub other_names: Vec<String>,
    /// How to print times, or `None` if the files have none.
    clock: Option<Clock>,
}

impl LogInfo {
    /// The time of day in the files' zone, in microseconds.
    pub(crate) fn time_of_day(&self, at: i64) -> Option<i64> {
        self.clock.as_ref().map(|clock| (at + clock.utc_offset).rem_euclid(DAY))
    }

    /// Formats a time in the files' zone, with the date if the events span several days.
    pub(crate) fn format_time(&self, at: i64) -> Option<String> {
        self.clock.as_ref().map(|clock| format_clock(at + clock.utc_offset, clock.calendar))
    }

    /// The longest time without any line in the files, among those that end after `from` and no later than `until`.
    pub(crate) fn longest_silence(&self, from: i64, until: i64) -> Option<Range<i64>> {
        let times = &self.clock.as_ref()?.line_times;
        let count = |at: i64| times.partition_point(|time| *time <= at);
        let silences = times.get(count(from).saturating_sub(1)..count(until))?.array_windows();
        silences.map(|[before, after]| *before..*after).max_by_key(|silence| silence.end - silence.start)
    }
}

/// Converts vendor logs to the events of each history, and adds remarks on the lines that it leaves out.
/// Returns `None` if no line says anything about leadership.
pub(crate) fn events(
    names: &mut Names,
    files: &[&str],
    texts: &[&str],
    remarks: &mut Vec<LocalizedText>,
) -> Result<Option<(Vec<History>, LogInfo)>, LocalizedText> {
    // Find the lines of one product and one Raft group, and put them in order.
    let flattened: Vec<Flattened> = texts.iter().map(|text| json_layout::flatten(text)).collect();
    let texts: Vec<&str> = flattened.iter().map(|file| file.text.as_ref()).collect();
    exports::check(files, &texts)?;
    let mut skipped = Skipped::default();
    let mut lines = selection::election_lines(files, &flattened, &mut skipped)?;
    let other_lines = skipped.other_lines + kafka::remove_repetitions(&mut lines);
    let Some(log) = selection::select(&mut lines, remarks) else { return Ok(None) };
    remarks.extend(count_remark("other-lines", other_lines));
    remarks.extend(skipped.damage_remark());
    remarks.extend(untimed_remark(lines.iter().filter(|line| line.time.is_none()).count(), lines.len()));
    let clock = order::sort(&texts, &mut lines);

    // Find out who wrote each line, and keep one copy of it.
    let writers = identify_writers(files, &mut lines, log, remarks)?;
    remarks.extend(count_remark("duplicates", duplicates::remove(&mut lines)));
    if log == Kind::Etcd {
        remarks.extend(count_remark("temporary", temporary::remove(&mut lines)));
    }
    clusters::check_ids(files, &texts, &lines)?;

    // Add what a line says only together with others: its role, and whom its names mean.
    implied_roles::fill_in(&mut lines);
    mongodb::name_candidates(&mut lines);
    let directory = Directory::new(&writers, &by_time(&lines), log);
    implied_roles::mark_leaders(&mut lines, &directory);

    // Terms can be compared only within one history of one cluster, so each gets its own events.
    let voters_max = lines.iter().map(|line| line.parsed.voters.len()).max().unwrap_or(0);
    let mut info = LogInfo { log, clusters: 0, voters_max, other_names: Vec::new(), clock };
    let mut events = Vec::new();
    let mut history_starts = Vec::new();
    for lines in clusters::split(lines, &directory) {
        let histories = Histories::new(&by_time(&lines));
        let mut starts = Vec::new();
        for lines in clusters::group(lines, |line| histories.of(line)) {
            let history = reconstruct::events(names, &mut info.other_names, &directory, lines, log)?;
            starts.extend(history.iter().map(|event| event.at).min());
            events.extend((!history.is_empty()).then_some(history));
        }
        history_starts.push(starts);
        info.clusters += 1;
    }

    // Times need a date only if they span several days.
    let times = || events.iter().flatten().map(|event| event.at);
    let (Some(first), Some(last)) = (times().min(), times().max()) else { return Ok(None) };
    if let Some(clock) = &mut info.clock
        && (first + clock.utc_offset).div_euclid(DAY) == (last + clock.utc_offset).div_euclid(DAY)
    {
        clock.calendar = Calendar::TimeOnly;
    }
    remarks.extend(history_starts.iter().filter_map(|starts| restore_remark(starts, &info)));
    Ok(Some((events, info)))
}

/// Sets the writer of each line, or refuses a file whose writers cannot be told apart.
fn identify_writers<'a>(
    files: &[&str],
    lines: &mut [Line<'a>],
    log: Kind,
    remarks: &mut Vec<LocalizedText>,
) -> Result<Writers<'a>, LocalizedText> {
    let mut writers = writers::assign(files, lines, log);
    let is_usable = |line: &Line| line.writer.is_some() && line.parsed.concerns_leadership();
    if log.names_addresses() && !lines.iter().any(is_usable) {
        let file = files[usize::from(lines[0].source.file)];
        return Err(localized("refused.mixed", &[("file", file.to_string())]));
    }
    remarks.append(&mut writers.remarks);

    let copies = duplicates::join_copies(lines, |label| writers.servers[label].is_empty());
    writers.servers.retain(|label, _| !copies.contains(label));
    writers::check_parts(files, lines)?;
    Ok(writers)
}

fn by_time<'l, 'a>(lines: &'l [Line<'a>]) -> Vec<&'l Line<'a>> {
    let mut sorted: Vec<&Line> = lines.iter().collect();
    sorted.sort_by_key(|line| line.at);
    sorted
}

/// `starts` has the first time of each of a cluster's histories.
fn restore_remark(starts: &[i64], info: &LogInfo) -> Option<LocalizedText> {
    let count = ("count", starts.len().to_string());
    Some(match info.format_time(*starts.get(1)?) {
        Some(clock) => localized("remark.restored", &[count, ("clock", clock)]),
        None => localized("remark.restored-untimed", &[count]),
    })
}

fn read(line: &str) -> Option<(Kind, ParsedLine<'_>)> {
    let parsed = |kind, parsed: Option<_>| parsed.map(|parsed| (kind, parsed));
    etcd::read(line)
        .or_else(|| parsed(Kind::Kafka, kafka::read(line)))
        .or_else(|| parsed(Kind::Hashicorp, hashicorp::read(line)))
        .or_else(|| parsed(Kind::MongoDb, mongodb::read(line)))
}

/// Recognizes the log of a product that shows no usable elections, and says why it does not.
pub(crate) fn unsupported_product(text: &str) -> Option<LocalizedText> {
    let has = |markers: &[&str]| text.lines().any(|line| markers.iter().all(|marker| line.contains(marker)));
    // These log the elections of hundreds of Raft groups and rarely identify the server.
    let many_rafts = |log: &str| Some(localized("refused.many-rafts", &[("log", log.to_string())]));
    match () {
        () if has(&["queue '", " -> ", " in term: "]) => many_rafts("RabbitMQ"),
        () if has(&["[group_id:", "raft"]) => many_rafts("Redpanda"),
        () if ["CockroachDB", "cockroachdb/", " kv/kvserver/", " ⋮ ["]
            .iter()
            .any(|marker| text.contains(marker)) =>
        {
            Some(localized("refused.cockroachdb", &[]))
        }
        () => None,
    }
}

/// Whether a name has the form `host:port`.
fn is_address(name: &str) -> bool {
    name.rsplit_once(':').is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok())
}

/// Splits a line into words and drops the punctuation, so that plain text, JSON and text embedded in
/// JSON parse alike.
fn words(line: &str) -> Vec<&str> {
    let is_separator = |character: char| match character {
        '"' | '\'' | ',' | ';' | '=' | '\\' | '(' | ')' | '[' | ']' | '{' | '}' | '‹' | '›' => true,
        _ => character.is_whitespace() || character.is_control(),
    };
    let words = line.split(is_separator).map(|word| word.trim_matches(':'));
    words.filter(|word| !word.is_empty()).collect()
}

/// The position of `word` in `line`.
fn offset(line: &str, word: &str) -> usize {
    line.substr_range(word).expect("the word is a slice of the line").start
}

/// Whether a word of a line begins a statement, and does not continue a sentence.
fn begins_statement(line: &str, word: &str) -> bool {
    let before = &line[..offset(line, word)];
    !before.strip_suffix(' ').is_some_and(|before| before.ends_with(|last: char| last.is_ascii_lowercase()))
}

/// Returns the word after the first of `names` that occurs.
fn after<'a>(words: &[&'a str], names: &[&str]) -> Option<&'a str> {
    names.iter().find_map(|name| words.iter().skip_while(|word| *word != name).nth(1).copied())
}

/// Returns the words of the bracketed list that follows the word `name`. What comes after its closing
/// bracket, such as a column that a tool has added, is no part of it.
fn list_after<'w, 'a>(line: &str, words: &'w [&'a str], name: &str) -> &'w [&'a str] {
    let Some(nth) = words.iter().position(|word| *word == name) else { return &[] };
    let start = offset(line, words[nth]);
    let mut depth = 0;
    let closes_list = |character| {
        match character {
            '(' | '[' => depth += 1,
            ')' | ']' => depth -= 1,
            _ => return false,
        }
        depth <= 0
    };
    let end = line[start..].find(closes_list).map_or(line.len(), |length| start + length);
    let rest = &words[nth + 1..];
    &rest[..rest.iter().take_while(|word| (start..end).contains(&offset(line, word))).count()]
}

/// Returns the duration that follows one of `names`, in microseconds.
fn duration_after(words: &[&str], names: &[&str]) -> Option<i64> {
    words.windows(2).filter(|words| names.contains(&words[0])).find_map(|words| duration(words[1]))
}

fn number(word: &str) -> Option<u64> {
    word.trim_end_matches('.').parse().ok()
}

/// Parses a Go duration such as `1m3.2s` into microseconds. A bare number means seconds.
fn duration(text: &str) -> Option<i64> {
    const UNITS: [(&str, f64); 8] = [
        ("h", 3.6e9),
        ("ms", 1e3),
        ("m", 6e7),
        ("µs", 1.0),
        ("us", 1.0),
        ("ns", 1e-3),
        ("s", 1e6),
        ("", 1e6),
    ];
    let (mut rest, mut us) = (text, 0.0);
    while !rest.is_empty() {
        let digits = rest
            .find(|character: char| !character.is_ascii_digit() && character != '.')
            .unwrap_or(rest.len());
        let value: f64 = rest[..digits].parse().ok()?;
        let (unit, scale) = UNITS.iter().find(|(unit, _)| rest[digits..].starts_with(unit))?;
        us += value * scale;
        rest = &rest[digits + unit.len()..];
    }
    (!text.is_empty()).then_some(us as i64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_as_go_writes_them() {
        for (text, us) in [
            ("1m3.2s", Some(63_200_000)),
            ("150.5ms", Some(150_500)),
            ("3.2", Some(3_200_000)),
            ("soon", None),
        ] {
            assert_eq!(duration(text), us, "{text}");
        }
    }
}
