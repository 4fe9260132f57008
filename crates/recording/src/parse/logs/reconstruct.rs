//! Reconstructs full server states from the [parsed lines](Said) of vendor logs. A line reports only
//! what changed and often does not name its server, so this module orders the lines, identifies the
//! writers and carries the state forward.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::recording::LocalizedText;
use model::frame::{MessageKind, Role};
use model::words::word;

use super::{Kind as LogKind, Name, ParsedLine, VoteMessage};
use crate::event::{Event, Kind, Member, Members, Message, Symptom, SymptomKind};
use crate::parse::clock_skew::reverse_if_descending;
use crate::parse::server_names::Names;
use crate::parse::timestamp::{self, Timestamp};
use crate::text::localized;

/// Where a line comes from: the file's index, and the host or container if the line has such a prefix.
type Source<'a> = (u16, &'a str);

/// A repeated symptom is suppressed for this long, unless its duration is greater.
const REPEAT_SUPPRESSION_US: i64 = 10_000_000;

pub struct Line<'a> {
    source: Source<'a>,
    number: u32,
    time: Option<Timestamp>,
    log: LogKind,
    parsed: ParsedLine<'a>,
}

/// Parses a file and returns the lines that concern Raft.
pub fn lines(file: u16, text: &str) -> Vec<Line<'_>> {
    let parsed = |(number, line)| {
        let (log, parsed) = super::read(line)?;
        Some(Line { source: (file, source(line)), number, time: timestamp::find(line), log, parsed })
    };
    (1..).zip(text.lines()).filter_map(parsed).collect()
}

/// Returns the container, pod or host name that tools prepend when they merge several logs, or an empty
/// string.
fn source(line: &str) -> &str {
    let line = line.trim_start();
    if let Some((name, _)) = line.split_once("] ").filter(|(name, _)| name.starts_with("[pod/")) {
        return &name[1..];
    }
    let is_name = |name: &str| name.len() < 64 && !name.trim_end().contains([' ', '"']);
    if let Some((name, _)) = line.split_once('|').filter(|(name, _)| is_name(name)) {
        return name.trim_end();
    }
    let mut words = line.split_whitespace().take(8).peekable();
    while let Some(word) = words.next() {
        // In syslog, the host precedes the program: `node-1 etcd[812]:`.
        if words.peek().is_some_and(|program| program.ends_with("]:") && program.contains('[')) {
            return word;
        }
    }
    ""
}

/// Properties of a vendor log as a whole.
pub struct LogInfo {
    pub log: LogKind,
    /// The Raft group that was selected, if the files contain several.
    pub group: Option<String>,
    pub has_times: bool,
    /// The UTC offset of the timestamps, in microseconds.
    pub utc_offset: i64,
}

impl LogInfo {
    /// Notes for the user on the limits of this log.
    pub fn remarks(&self) -> Vec<LocalizedText> {
        let log = ("log".to_string(), word(format!("recording.log.{}", self.log.name())));
        let elections = LocalizedText { text: "recording.remark.elections".to_string(), args: [log].into() };
        let group = self.group.iter().map(|group| localized("remark.group", &[("group", group.clone())]));
        let times = (!self.has_times).then(|| localized("remark.no-times", &[]));
        std::iter::once(elections).chain(group).chain(times).collect()
    }
}

/// Converts the lines to events, keeping only the most frequent vendor and Raft group. Returns `None` if
/// no line gives a role or a leader.
pub fn events(
    names: &mut Names,
    files: &[&str],
    mut lines: Vec<Line>,
) -> Result<Option<(Vec<Event>, LogInfo)>, LocalizedText> {
    let is_role = |line: &&Line| line.parsed.role.is_some() || line.parsed.leader.is_some();
    let Some(log) = most_frequent(lines.iter().filter(is_role).map(|line| line.log)) else { return Ok(None) };
    lines.retain(|line| line.log == log);
    let group = most_frequent(lines.iter().filter(is_role).filter_map(|line| line.parsed.group));
    let groups: BTreeSet<_> = lines.iter().filter_map(|line| line.parsed.group).collect();
    let group = group.filter(|_| groups.len() > 1).map(str::to_string);
    lines.retain(|line| group.is_none() || line.parsed.group == group.as_deref());
    let info = LogInfo {
        log,
        group,
        has_times: lines.iter().any(|line| line.time.is_some()),
        utc_offset: lines.iter().find_map(|line| line.time).map_or(0, |time| time.utc_offset),
    };
    let mut lines = in_order(lines);
    let writers = Writers::new(files, &lines, log);
    if log == LogKind::Hashicorp {
        correct_lost_pre_votes(&mut lines, &writers);
    }
    let mut reconstructor = Reconstructor {
        names,
        writers,
        log,
        states: BTreeMap::new(),
        symptoms: BTreeMap::new(),
        events: Vec::new(),
    };
    for (at, line) in &lines {
        reconstructor.add_line(*at, line)?;
    }
    let mut events = reconstructor.events;
    drop_unreceived_votes(&mut events);
    Ok(Some((events, info)))
}

/// Since version 1.7, HashiCorp's library logs "entering candidate state" with the next term before the pre-vote.
/// If the pre-vote then fails, the server was only a pre-candidate and stays in its old term.
fn correct_lost_pre_votes<'a>(lines: &mut [(i64, Line<'a>)], writers: &Writers<'a>) {
    let mut next_roles = BTreeMap::new();
    for (_, line) in lines.iter_mut().rev() {
        let (Some(server), Some(role)) = (writers.of(line), line.parsed.role) else { continue };
        if next_roles.insert(server, role) == Some(Role::PreCandidate) && role == Role::Candidate {
            line.parsed.role = Some(Role::PreCandidate);
            line.parsed.term = line.parsed.term.map(|term| term.saturating_sub(1));
        }
    }
}

fn most_frequent<T: Ord + Copy>(all: impl Iterator<Item = T>) -> Option<T> {
    let mut counts = BTreeMap::new();
    all.for_each(|one| *counts.entry(one).or_insert(0) += 1);
    counts.into_iter().max_by_key(|(_, count)| *count).map(|(one, _)| one)
}

/// Assigns each line a timestamp and puts the lines in chronological order. Some tools write the newest
/// line first.
fn in_order(lines: Vec<Line>) -> Vec<(i64, Line)> {
    let (mut of_files, mut before): (Vec<Vec<(i64, Line)>>, _) = (Vec::new(), None);
    for line in lines {
        // A line without a timestamp is placed 1 ms after the previous one.
        let at = line.time.map_or(before.unwrap_or(0) + 1_000, |time| time.resolve(before));
        before = Some(at);
        match of_files.last_mut().filter(|of_file| of_file[0].1.source.0 == line.source.0) {
            Some(of_file) => of_file.push((at, line)),
            None => of_files.push(vec![(at, line)]),
        }
    }
    of_files.iter_mut().for_each(|lines| {
        reverse_if_descending(lines, |(_, line)| (line.source, line.parsed.server.clone()), |(at, _)| *at)
    });
    let mut of_files: Vec<_> = of_files.into_iter().map(older_first).collect();
    // A restarted server may have started a new file.
    of_files.sort_by_key(|lines| lines[0].0);
    of_files.into_iter().flatten().collect()
}

/// Reorders rotated logs that were concatenated in the wrong order. A new part starts at a timestamp
/// before the first one of the current part; a clock adjustment does not jump back that far.
fn older_first(lines: Vec<(i64, Line<'_>)>) -> Vec<(i64, Line<'_>)> {
    let (mut parts, mut first): (_, BTreeMap<Source, i64>) = (vec![Vec::new()], BTreeMap::new());
    for (at, line) in lines {
        if first.get(&line.source).is_some_and(|first| at < *first) {
            parts.push(Vec::new());
            first.clear();
        }
        first.entry(line.source).or_insert(at);
        parts.last_mut().expect("there is a part").push((at, line));
    }
    parts.sort_by_key(|part| part.first().map(|(at, _)| *at));
    parts.into_iter().flatten().collect()
}

/// Determines which server wrote each source, and resolves aliases.
struct Writers<'a> {
    names: BTreeMap<Source<'a>, Option<Name<'a>>>,
    aliases: BTreeMap<Name<'a>, Name<'a>>,
    /// Some files do not name their server. Then a name that matches no writer cannot be trusted,
    /// because it may refer to one of those servers.
    has_unnamed_writers: bool,
}

impl<'a> Writers<'a> {
    fn new(files: &[&'a str], lines: &[(i64, Line<'a>)], log: LogKind) -> Writers<'a> {
        let aliases = lines.iter().flat_map(|(_, line)| line.parsed.aliases.iter().cloned());
        let aliases = aliases.filter(|(alias, name)| !alias.is_empty() && alias != name).collect();
        let mut writers = Writers { names: BTreeMap::new(), aliases, has_unnamed_writers: false };
        let mut own: BTreeMap<Source, BTreeSet<Name>> = BTreeMap::new();
        for (_, line) in lines {
            let own = own.entry(line.source).or_default();
            own.extend(
                line.parsed
                    .server
                    .iter()
                    .filter(|name| !is_wildcard(name))
                    .map(|name| writers.canonical(name)),
            );
        }
        for (source, own) in own {
            let is_nameless = own.is_empty() && matches!(log, LogKind::Hashicorp | LogKind::MongoDb);
            writers.has_unnamed_writers |= is_nameless;
            let name = match own.len() {
                0 if !is_nameless => None,
                0 if source.1.is_empty() => Some(name_of_file(files, source.0.into()).into()),
                0 => Some(source.1.into()),
                1 => own.first().cloned(),
                // Several servers share this source, so lines without a name cannot be attributed.
                _ => None,
            };
            writers.names.insert(source, name);
        }
        writers
    }

    fn canonical(&self, name: &Name<'a>) -> Name<'a> {
        self.aliases.get(name).unwrap_or(name).clone()
    }

    fn of(&self, line: &Line<'a>) -> Option<Name<'a>> {
        let named =
            line.parsed.server.as_ref().filter(|name| !is_wildcard(name)).map(|name| self.canonical(name));
        named.or_else(|| self.names.get(&line.source)?.clone())
    }

    /// Resolves the name of a peer. Returns `None` if it is ambiguous.
    fn other(&self, name: &Name<'a>) -> Option<Name<'a>> {
        let canonical = self.canonical(name);
        let writes = || self.names.values().flatten().any(|writer| *writer == canonical);
        (!canonical.starts_with('#') && (!self.has_unnamed_writers || writes())).then_some(canonical)
    }
}

/// Whether this is a wildcard address such as `0.0.0.0:8300`, which identifies no server.
fn is_wildcard(name: &str) -> bool {
    ["0.0.0.0", "[::]", ":"].iter().any(|any| name.starts_with(any))
}

/// Derives a server name from a file name. The extension is dropped so that rotated logs get the same
/// name. Files with identical names are distinguished by folder or, failing that, by number.
fn name_of_file(files: &[&str], nth: usize) -> String {
    let parts = |file: &&str| -> (Option<String>, String) {
        let mut parts = file.rsplit(['/', '\\']).map(str::to_string);
        let name = parts.next().unwrap_or_default();
        (parts.next(), name)
    };
    let (folder, name) = parts(&files[nth]);
    let stem = name.split('.').next().filter(|stem| !stem.is_empty()).unwrap_or(&name);
    let same_name_count = |files: &[&str]| files.iter().filter(|file| parts(file).1 == name).count();
    match (same_name_count(files), folder) {
        (1, _) => stem.to_string(),
        (_, Some(folder)) => folder,
        (_, None) => format!("{stem} {}", same_name_count(&files[..=nth])),
    }
}

/// A server's state after its latest line.
#[derive(Clone, Debug, PartialEq)]
struct ElectionState {
    role: Role,
    term: u64,
    vote: Option<Member>,
    leader: Option<Member>,
    voters: Members,
    election_timeout: Option<i64>,
}

struct Reconstructor<'a, 'n> {
    names: &'n mut Names,
    writers: Writers<'a>,
    log: LogKind,
    states: BTreeMap<Member, ElectionState>,
    /// When each server last reported each symptom, and with what duration.
    symptoms: BTreeMap<(Member, SymptomKind), (i64, Option<i64>)>,
    events: Vec<Event>,
}

impl<'a> Reconstructor<'a, '_> {
    fn add_line(&mut self, at: i64, line: &Line<'a>) -> Result<(), LocalizedText> {
        let Some(name) = self.writers.of(line) else { return Ok(()) };
        let (parsed, server) = (&line.parsed, self.names.member(&name)?);
        let before = self.states.get(&server).cloned();
        let current = self.next(server, before.clone(), parsed)?;
        let symptom = self.symptom(server, at, &current, parsed)?;
        self.states.insert(server, current.clone());
        if parsed.starts {
            self.forget_first_state(server, at);
        }
        let kind = match current.role {
            _ if parsed.starts => Kind::Starts,
            Role::Candidate | Role::PreCandidate => Kind::LocalEvent,
            _ => Kind::StateChange,
        };
        let ElectionState { role, term, vote, leader, voters, .. } = current;
        let position = (line.source.0, line.number);
        let state = Event {
            at,
            position,
            server,
            kind,
            role,
            term,
            vote,
            leader,
            voters,
            symptom,
            commit: None,
            last: None,
            message: None,
            is_inferred: false,
        };
        let voted = before.as_ref().filter(|before| before.term == term).and_then(|before| before.vote);
        let first = self.events.len();
        for VoteMessage { is_sent, kind, other, is_refused } in &parsed.messages {
            // Skip a candidate's messages to itself.
            let Some(other) = self.writers.other(other).filter(|other| *other != name) else { continue };
            let other = self.names.member(&other)?;
            let (from, to) = if *is_sent { (server, other) } else { (other, server) };
            let (id, index, entries, term) = (0, 0, 0, parsed.term.unwrap_or(term));
            let message =
                Message { from, to, id, kind: *kind, term, index, entries, is_refused: *is_refused };
            // On receipt, the server has not handled the message yet, so it still has its previous vote.
            let (kind, vote) = if *is_sent { (Kind::Sends, vote) } else { (Kind::Receives, voted) };
            self.events.push(Event { kind, vote, message: Some(message), ..state.clone() });
        }
        let has_changed =
            parsed.starts || symptom.is_some() || before.is_none_or(|before| before != self.states[&server]);
        if self.events.len() == first && has_changed {
            self.events.push(state);
        }
        // Timestamps have a resolution of milliseconds or even seconds, so break ties by the order of an
        // election.
        self.events[first..].iter_mut().for_each(|event| event.at += 100 * election_phase(event));
        Ok(())
    }

    /// Removes a follower state logged just before a start. Every server starts as a follower, and some
    /// log the role before the start itself.
    fn forget_first_state(&mut self, server: Member, at: i64) {
        let is_first = |event: &Event| {
            let is_state =
                event.kind == Kind::StateChange && event.message.is_none() && event.symptom.is_none();
            is_state && event.role == Role::Follower && event.at + 1_000_000 > at
        };
        let latest = self.events.iter().rposition(|event| event.server == server);
        if let Some(nth) = latest.filter(|nth| is_first(&self.events[*nth])) {
            self.events.remove(nth);
        }
    }

    fn next(
        &mut self,
        server: Member,
        before: Option<ElectionState>,
        parsed: &ParsedLine<'a>,
    ) -> Result<ElectionState, LocalizedText> {
        let (vote, leader, voters, election_timeout) = (None, None, Members::default(), None);
        let before = before.unwrap_or(ElectionState {
            role: Role::Unknown,
            term: 0,
            vote,
            leader,
            voters,
            election_timeout,
        });
        let mut member = |name: &Name<'a>| {
            let name = self.writers.other(name);
            name.map(|name| self.names.member(&name)).transpose()
        };
        let [mut vote, leader] =
            [&parsed.vote, &parsed.leader].map(|name| name.as_ref().map(&mut member).transpose());
        let leader = leader?.flatten();
        let is_own = parsed.role.is_some() || parsed.starts || leader.is_some();
        let term = parsed.term.map_or(before.term, |term| if is_own { term } else { term.max(before.term) });
        let is_new = term != before.term;
        let role = match (parsed.role, leader) {
            (Some(role), _) => role,
            (None, Some(leader)) if leader == server => Role::Leader,
            (None, Some(_)) => Role::Follower,
            (None, None) if is_new || parsed.starts => Role::Follower,
            (None, None) => before.role,
        };
        // A candidate may log its campaign before its own vote is on disk. Assume the vote only once a
        // reply arrives, because requests are sent after the write.
        let has_reply =
            parsed.messages.iter().any(|message| !message.is_sent && message.kind == MessageKind::VoteAnswer);
        let votes_for_itself =
            role == Role::Leader || role == Role::Candidate && (has_reply || self.log == LogKind::Kafka);
        let grants = parsed.messages.iter().find(|message| {
            message.is_sent
                && message.kind == MessageKind::VoteAnswer
                && !message.is_refused
                && parsed.term == Some(term)
        });
        if let Some(message) = grants {
            vote = member(&message.other).map(Some);
        }
        let vote = vote?.flatten().or(votes_for_itself.then_some(server));
        let mut voters = Members::default();
        for voter in &parsed.voters {
            member(voter)?.into_iter().for_each(|voter| voters.add(voter));
        }
        let keeps = |value: Option<Member>| value.filter(|_| !is_new);
        Ok(ElectionState {
            role,
            term,
            vote: vote.or(keeps(before.vote)),
            leader: leader.or(keeps(before.leader)).filter(|_| role == Role::Follower),
            voters: if voters.count() > 0 { voters } else { before.voters },
            election_timeout: parsed.election_timeout.or(before.election_timeout),
        })
    }

    fn symptom(
        &mut self,
        server: Member,
        at: i64,
        current: &ElectionState,
        parsed: &ParsedLine<'a>,
    ) -> Result<Option<Symptom>, LocalizedText> {
        let Some(Symptom { kind, duration_us, other }) = &parsed.symptom else { return Ok(None) };
        let duration_us =
            duration_us.or(current.election_timeout.filter(|_| *kind == SymptomKind::ElectionTimeout));
        let latest = self.symptoms.get(&(server, *kind));
        if latest.is_some_and(|(before, previous_us)| {
            at < before + REPEAT_SUPPRESSION_US && duration_us <= *previous_us
        }) {
            return Ok(None);
        }
        self.symptoms.insert((server, *kind), (at, duration_us));
        let other = other.as_ref().and_then(|other| self.writers.other(other));
        let other = other.map(|other| self.names.member(&other)).transpose()?;
        Ok(Some(Symptom { kind: *kind, duration_us, other }))
    }
}

/// Returns the event's position in the sequence of an election, to order lines with equal timestamps.
fn election_phase(event: &Event) -> i64 {
    let is_request = |kind| matches!(kind, MessageKind::Vote | MessageKind::PreVote);
    match (event.kind, event.message.is_some_and(|message| is_request(message.kind))) {
        (Kind::Starts | Kind::LocalEvent, _) => 0,
        (Kind::Sends, true) => 1,
        (Kind::Receives, true) => 2,
        (Kind::Sends, false) => 3,
        (Kind::Receives, false) => 4,
        (Kind::StateChange, _) if event.role == Role::Leader => 5,
        (Kind::StateChange, _) => 2,
    }
}

/// Removes vote replies that no server logged as received. A candidate does not log votes that arrive
/// after its election is decided, so they must not be shown as lost.
fn drop_unreceived_votes(events: &mut [Event]) {
    let answers =
        events.iter().filter(|event| event.kind == Kind::Receives).filter_map(|event| event.message);
    let received: BTreeSet<Message> = answers.collect();
    for event in events.iter_mut().filter(|event| event.kind == Kind::Sends) {
        let is_answer =
            |message: &Message| matches!(message.kind, MessageKind::VoteAnswer | MessageKind::PreVoteAnswer);
        if event.message.filter(is_answer).is_some_and(|answer| !received.contains(&answer)) {
            (event.kind, event.message) = (Kind::StateChange, None);
        }
    }
}
