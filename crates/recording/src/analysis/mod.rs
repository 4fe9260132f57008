//! Analyzes one recorded run in a single pass: it pairs messages, reconstructs server states and runs
//! the checker. The resulting `Run` can be queried at any event, so frames and the timeline need no
//! replay.

pub(crate) mod checker;
pub(crate) mod gap;
pub(crate) mod leader_changes;
pub(crate) mod log_terms;
pub(crate) mod report;
pub(crate) mod server_state;
mod shown_roles;
pub(crate) mod starts;
pub(crate) mod state_change;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;

use model::clause::Clause;
use model::frame::recording::{Finding, LeaderChange, LocalizedText, SourceLine};
use model::frame::{Line, Mark, MarkKind, MessageKind, Promise, Role, Verdict};
use model::ids::{SERVERS_MAX, ServerId};
use model::promise::PromiseId;
use model::time::{Span, Time, TimeOfDay};

use crate::event::{Event, Kind, Member, Members, Message};
use crate::parse::Log;
use crate::parse::logs::Kind as LogKind;
use crate::text::{list_files, localized};
use checker::{CHECKED, Checker, UNCHECKABLE, Violation, ViolationKind};
use gap::{End, Gap};
use report::{Turn, report};
use server_state::{ServerState, StateTracker};
use state_change::Change;

/// The servers shown on the stage, which has room for nine.
pub(crate) struct ShownServers {
    members: Vec<Member>,
    /// The names that the files use, for all servers.
    names: Rc<[String]>,
}

impl ShownServers {
    /// Selects the servers in `needed`, then those with the most events. Servers that appear only in
    /// other runs are left out.
    fn new(events: &[Event], names: Rc<[String]>, needed: Members) -> ShownServers {
        let servers = names.len();
        let mut wrote = vec![0usize; servers];
        events.iter().for_each(|event| wrote[usize::from(event.server)] += 1);
        let is_here = |member: &Member| wrote[usize::from(*member)] > 0 || needed.has(*member);
        let mut shown: Vec<Member> = (0..servers as Member).filter(is_here).collect();
        shown.sort_by_key(|member| (!needed.has(*member), std::cmp::Reverse(wrote[usize::from(*member)])));
        shown.truncate(SERVERS_MAX.into());
        shown.sort_unstable();
        ShownServers { members: shown, names }
    }

    pub(crate) fn len(&self) -> u8 {
        self.members.len() as u8
    }

    pub(crate) fn id(&self, member: Member) -> Option<ServerId> {
        self.members.iter().position(|shown| *shown == member).map(|index| ServerId::new(index as u8))
    }

    pub(crate) fn members(&self) -> impl Iterator<Item = (ServerId, Member)> {
        ServerId::all(self.len()).zip(self.members.iter().copied())
    }

    /// Returns the server's letter, or its name in the files if it is not shown.
    pub(crate) fn name(&self, member: Member) -> String {
        self.id(member).map_or_else(|| self.names[usize::from(member)].clone(), |id| id.to_string())
    }
}

pub(crate) struct Run {
    pub events: Vec<Event>,
    pub is_vendor_log: bool,
    /// For each receive event, the index of the matching send.
    pub sent_by: Vec<Option<usize>>,
    /// For each send event, the index of the first matching receipt.
    pub received_by: Vec<Option<usize>>,
    pub changes: Vec<Option<Change>>,
    /// For each server, its successive states, each with the index of the event that produced it.
    states: Vec<Vec<(usize, ServerState)>>,
    violations: Vec<Violation>,
    /// The promises that this run has enough information to check.
    checked: Vec<PromiseId>,
    pub shown_servers: ShownServers,
    /// The median message delay.
    pub median_delay: Option<Span>,
    /// The leader changes, gaps and starts. Only for vendor logs, because tests force leader changes on
    /// purpose.
    pub report: Vec<Turn>,
    /// By server: the files that have its lines.
    files: Vec<BTreeSet<u16>>,
    /// Servers that are mentioned but wrote no lines.
    silent: Vec<Member>,
    /// The first and last event that each server wrote itself.
    wrote: Vec<Option<(usize, usize)>>,
}

impl Run {
    pub(crate) fn analyze(events: Vec<Event>, files: &Log) -> Run {
        let (servers, log) = (files.names.len(), files.info.as_ref().map(|info| info.log));
        let tell = |events: &[Event]| files.info.as_ref().map_or_else(Vec::new, |info| report(events, info));
        let events = if log.is_some() {
            let ends = outages(&tell(&events)).into_iter().map(|it| (it.start, events[it.end].at)).collect();
            shown_roles::limit(events, &ends)
        } else {
            events
        };
        let sent_by = senders(&events);
        let mut received_by = vec![None; events.len()];
        for (nth, sent) in sent_by.iter().enumerate().rev() {
            sent.iter().for_each(|sent| received_by[*sent] = Some(nth));
        }
        let is_append = |message: &Message| message.kind == MessageKind::Append;
        let shows_appends = events.iter().any(|event| event.message.as_ref().is_some_and(is_append));
        let mut now: Vec<StateTracker> = (0..servers).map(|_| StateTracker::new(shows_appends)).collect();
        let mut states: Vec<Vec<(usize, ServerState)>> = vec![Vec::new(); servers];
        let mut checker = Checker::new(log.is_none());
        let mut changes = Vec::with_capacity(events.len());
        for (nth, event) in events.iter().enumerate() {
            let server = usize::from(event.server);
            let before = now[server].state.clone();
            let after = now[server].apply(event);
            let is_paired = sent_by[nth].or(received_by[nth]).is_some();
            checker.check_event(nth, event, is_paired, before.as_ref(), after);
            changes.push(before.as_ref().and_then(|before| Change::between(before, after, event)));
            if before.as_ref() != Some(after) {
                states[server].push((nth, after.clone()));
            }
            if let (Kind::Receives, Some(message)) = (event.kind, event.message) {
                let log = sent_by[nth].and_then(|sent| latest(&states[usize::from(message.from)], sent + 1));
                let log = log.map(|sender| sender.log.clone()).unwrap_or_default();
                now[server].receive(message, log);
            }
        }
        let (found, mut checked) = checker.finish();
        checked.retain(|promise| log.is_none_or(|log| is_tested(*promise, &events, log)));
        let (median_delay, silent) = (median_message_delay(&events, &sent_by), silent(&events, servers));
        let proof = found.iter().flat_map(|found| &found.proof).map(|nth| events[*nth].server);
        let shown_servers = ShownServers::new(
            &events,
            Rc::clone(&files.names),
            proof.chain(silent.iter().copied()).collect(),
        );
        let wrote = spans(&events, servers);
        let report = tell(&events);
        let mut own_files = vec![BTreeSet::new(); servers];
        for event in events.iter().filter(|event| !event.is_inferred) {
            own_files[usize::from(event.server)].insert(event.position.0);
        }
        // A single server's vendor log may not mention its peers, so they can be missing without
        // appearing in `silent`.
        let is_alone = log.is_some() && wrote.iter().flatten().count() < 2;
        let checked = if silent.is_empty() && !is_alone { checked } else { Vec::new() };
        Run {
            events,
            is_vendor_log: log.is_some(),
            sent_by,
            received_by,
            changes,
            states,
            violations: found,
            checked,
            shown_servers,
            median_delay,
            report,
            files: own_files,
            silent,
            wrote,
        }
    }

    pub(crate) fn time(&self, nth: usize) -> Time {
        Time::from_us(self.events[nth].at - self.events[0].at)
    }

    pub(crate) fn end(&self) -> Time {
        self.time(self.events.len() - 1)
    }

    /// Returns the number of events up to and including the time `at`.
    pub(crate) fn upto(&self, at: Time) -> usize {
        self.events.partition_point(|event| event.at - self.events[0].at <= at.us())
    }

    /// Whether a message was never received although the receiver's file covers the time when it was
    /// sent. In a vendor log, only the line of its receipt may be missing.
    pub(crate) fn is_lost(&self, sent: usize) -> bool {
        let to = self.events[sent].message.and_then(|message| self.wrote[usize::from(message.to)]);
        !self.is_vendor_log
            && self.received_by[sent].is_none()
            && to.is_some_and(|(first, last)| first < sent && sent < last)
    }

    /// Returns a server's state after the first `upto` events.
    pub(crate) fn known(&self, member: Member, upto: usize) -> Option<&ServerState> {
        latest(&self.states[usize::from(member)], upto)
    }

    pub(crate) fn is_step_target(&self, nth: usize, is_key: bool) -> bool {
        self.changes[nth].is_some_and(|change| !is_key || change.is_key())
    }

    pub(crate) fn line(&self, nth: usize) -> Option<Line> {
        Some(self.changes[nth]?.line(nth + 1, self.time(nth), self.events[nth].server, &self.shown_servers))
    }

    /// Returns the last `limit` lines of the event list for a range of events.
    pub(crate) fn lines(&self, events: Range<usize>, limit: usize) -> Vec<Line> {
        let mut lines: Vec<Line> = events.rev().filter_map(|nth| self.line(nth)).take(limit).collect();
        lines.reverse();
        lines
    }

    /// The violations, worst first.
    pub(crate) fn found(&self) -> &[Violation] {
        &self.violations
    }

    pub(crate) fn promises(&self) -> Vec<Promise> {
        let promise = |name| {
            let broken = self.violations.iter().find(|found| found.kind.promise() == name);
            let unbroken = if self.checked.contains(&name) { Verdict::Kept } else { Verdict::NotVisible };
            Promise {
                name,
                verdict: if broken.is_some() { Verdict::Broken } else { unbroken },
                broken_at: broken.and_then(|found| found.proof.last()).map(|nth| self.time(*nth)),
                failed_clause: broken.map(|_| Clause::Whole(name)),
                not_checked: None,
            }
        };
        CHECKED.into_iter().chain(UNCHECKABLE).map(promise).collect()
    }

    /// Describes the violations. One whose proof is contained in that of a worse one is omitted, such as
    /// the double vote behind two leaders.
    pub(crate) fn findings(&self, log: &Log) -> Vec<Finding> {
        let is_redundant = |nth: usize, found: &Violation| {
            let worse = &self.violations[..nth];
            worse.iter().any(|worse| found.proof.iter().all(|line| worse.proof.contains(line)))
        };
        let new = self.violations.iter().enumerate().filter(|(nth, found)| !is_redundant(*nth, found));
        new.map(|(_, found)| self.finding(found, log)).collect()
    }

    /// Describes the worst violation or, if there is none, whether anything could be checked.
    pub(crate) fn verdict(&self, log: &Log) -> LocalizedText {
        match self.violations.first() {
            Some(found) => self.finding(found, log).message,
            None if self.checked.is_empty() => localized("unjudged", &[]),
            None => localized("fine", &[]),
        }
    }

    /// Tells this run from the others: a test by its verdict, and a cluster by its servers and its start.
    pub(crate) fn summary(&self, log: &Log) -> LocalizedText {
        if log.info.is_none() {
            return self.verdict(log);
        }
        let names = self.shown_servers.members().map(|(_, member)| log.names[usize::from(member)].as_str());
        let args = [("names", names.collect::<Vec<_>>().join(", ")), ("clock", self.clock(0, log))];
        localized(if self.violations.is_empty() { "cluster" } else { "contradiction.cluster" }, &args)
    }

    fn clock(&self, nth: usize, log: &Log) -> String {
        let clock = log.info.as_ref().and_then(|info| info.format_time(self.events[nth].at));
        match clock {
            Some(clock) if self.events[nth].has_timestamp => clock,
            Some(_) => "??:??:??".to_string(),
            None => self.time(nth).to_string(),
        }
    }

    /// The time of day at which the run begins, if it is a vendor log with timestamps.
    pub(crate) fn start_of_clock(&self, log: &Log) -> Option<TimeOfDay> {
        log.info.as_ref()?.time_of_day(self.events[0].at).map(TimeOfDay)
    }

    /// The periods in which the terms prove that there was no leader.
    pub(crate) fn outages(&self) -> Vec<Range<Time>> {
        outages(&self.report).into_iter().map(|it| self.time(it.start)..self.time(it.end)).collect()
    }

    pub(crate) fn describe(&self, turn: &Turn, log: &Log) -> LeaderChange {
        let (events, nth) = (&self.events[..], turn.nth());
        let name = |member| self.shown_servers.name(member);
        let clock = |nth| self.clock(nth, log);
        let (message, detail, other_lines) = match turn {
            Turn::Starts(starts) => {
                let silence = log.info.as_ref().and_then(|info| starts.describe_silence(info));
                (starts.describe(events, clock, name), silence, starts.events[1..].to_vec())
            }
            Turn::Gap(gap) => {
                let cause = gap.describe_cause(events, clock(nth), name);
                (cause, gap.describe_end(events, name), Vec::from_iter(gap.last()))
            }
            Turn::Leader(change) => {
                let other_names = log.info.as_ref().map_or(&[][..], |info| &info.other_names);
                let leader = change.describe(events, clock(nth), name, other_names);
                (leader, change.describe_symptom(events, name), Vec::from_iter(change.symptom))
            }
        };
        let is_long = turn.marked_us(events).is_some();
        let proof = other_lines.into_iter().chain([nth]).map(|nth| self.proof(nth, None, log));
        LeaderChange { at: self.time(nth), message, detail, is_long, proof: proof.collect() }
    }

    /// In the log of a mature product, a violation is far more likely to come from the choice of files than
    /// from a bug. So it is reported as a contradiction between lines.
    fn finding(&self, found: &Violation, log: &Log) -> Finding {
        let name = |member| self.shown_servers.name(member);
        let (violation, is_contradiction) = (found.kind.describe(name), log.info.is_some());
        let (message, cause) = match found.kind {
            // Vendor logs show only leaders and votes.
            kind if is_contradiction => {
                let about = if kind.promise() == PromiseId::OneLeaderPerTerm { "leaders" } else { "votes" };
                let detail = LocalizedText { text: format!("recording.contradiction.{about}"), ..violation };
                (localized("contradiction.headline", &[]), Some(detail))
            }
            ViolationKind::TwoLeaders { witness: Some(witness), .. } => {
                (violation, Some(localized("broken.witness", &[("server", name(witness))])))
            }
            _ => (violation, None),
        };
        let proof = found.proof.iter().map(|nth| self.proof(*nth, Some(found.kind), log));
        Finding {
            promise: found.kind.promise(),
            is_contradiction,
            message,
            cause,
            proof: proof.collect(),
            page: found.kind.page().filter(|_| !is_contradiction).map(str::to_string),
        }
    }

    fn proof(&self, nth: usize, kind: Option<ViolationKind>, log: &Log) -> SourceLine {
        let (file, number) = self.events[nth].position;
        SourceLine { file: log.files[usize::from(file)].clone(), number, event: self.proof_line(nth, kind) }
    }

    /// Describes an event as part of a proof. The relevant change may not be the one in the event list:
    /// an event that shows a vote may also enter a new term.
    fn proof_line(&self, nth: usize, kind: Option<ViolationKind>) -> Line {
        let event = &self.events[nth];
        let change = match (kind, event.votes_for()) {
            (Some(ViolationKind::TwoLeaders { .. } | ViolationKind::TwoVotes { .. }), Some(candidate))
                if event.role != Role::Leader =>
            {
                Change::Votes { candidate }
            }
            (_, _) if event.role == Role::Leader && self.changes[nth].is_none() => {
                Change::Leads { term: event.term }
            }
            _ => self.changes[nth].unwrap_or(Change::EntersTerm { term: event.term }),
        };
        change.line(nth + 1, self.time(nth), event.server, &self.shown_servers)
    }

    /// Returns slider marks for the start and end of each leadership.
    pub(crate) fn marks(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        for (server, member) in self.shown_servers.members() {
            let mut led = None;
            for (nth, state) in &self.states[usize::from(member)] {
                let leads = (state.role == Role::Leader).then_some(state.term);
                let mut mark =
                    |kind| marks.push(Mark { event_number: *nth as u64 + 1, at: self.time(*nth), kind });
                if led != leads && led.is_some() {
                    mark(MarkKind::Ends { server });
                }
                if let Some(term) = leads.filter(|_| led != leads) {
                    mark(MarkKind::Leads { server, term });
                }
                led = leads;
            }
        }
        marks.sort_by_key(|mark| (mark.event_number, mark.kind));
        marks
    }

    /// Lists the servers' names and files, such as `A = db-1:27017 (one.log), B = db-2:27017`.
    fn legend(&self, log: &Log) -> LocalizedText {
        // A trace in one file has the lines of all servers.
        let names_files = log.info.is_some() || log.files.len() > 1;
        let describe = |(id, member): (ServerId, Member)| {
            let name = &log.names[usize::from(member)];
            let name = if *name == id.to_string() { name.clone() } else { format!("{id} = {name}") };
            let files =
                self.files[usize::from(member)].iter().map(|file| log.files[usize::from(*file)].as_str());
            let files: Vec<&str> = files.collect();
            if names_files && !files.is_empty() { format!("{name} ({})", list_files(&files)) } else { name }
        };
        let names: Vec<String> = self.shown_servers.members().map(describe).collect();
        localized(
            if log.is_example { "servers-of-example" } else { "servers" },
            &[("names", names.join(", "))],
        )
    }

    /// The servers' names, and notes for the user on missing or hidden servers and on a recording that
    /// starts in the middle of a run.
    pub(crate) fn remarks(&self, log: &Log) -> Vec<LocalizedText> {
        let (names, mut remarks) = (&log.names, vec![self.legend(log)]);
        if log.info.is_some() && self.report.iter().all(|turn| matches!(turn, Turn::Starts(_))) {
            remarks.push(localized("remark.no-story", &[]));
        }
        if !self.silent.is_empty() {
            let list: Vec<&str> =
                self.silent.iter().map(|member| names[usize::from(*member)].as_str()).collect();
            remarks.push(localized("remark.silent", &[("servers", list.join(", "))]));
        }
        let hidden = (0..names.len() as Member).filter(|member| self.shown_servers.id(*member).is_none());
        let hidden = hidden.filter(|member| !self.states[usize::from(*member)].is_empty()).count();
        if hidden > 0 {
            remarks.push(localized("remark.hidden", &[("count", hidden.to_string())]));
        }
        let first = &self.events[0];
        let before = first.last.filter(|last| first.kind != Kind::Starts && *last > 0);
        remarks.extend(before.map(|last| localized("remark.middle", &[("entry", last.to_string())])));
        remarks
    }
}

/// The first and the last event of each outage.
fn outages(report: &[Turn]) -> Vec<Range<usize>> {
    let outage = |turn: &Turn| match turn {
        Turn::Gap(Gap { nth, end: End::Outage(win), .. }) => Some(*nth..*win),
        _ => None,
    };
    report.iter().filter_map(outage).collect()
}

/// Whether a vendor log has lines that could contradict each other about this promise.
fn is_tested(promise: PromiseId, events: &[Event], log: LogKind) -> bool {
    let own = || events.iter().filter(|event| !event.is_inferred);
    let votes_for_other = |event: &Event| event.vote.is_some_and(|vote| vote != event.server);
    match promise {
        // In HashiCorp logs only candidates log votes, and not always, so double votes can go unseen.
        PromiseId::OneVotePerTerm => log != LogKind::Hashicorp && own().any(votes_for_other),
        _ => {
            let gives_term = |event: &Event| event.shown_leader().is_some_and(|(_, term)| term > 0);
            let witnesses = own().filter(|event| gives_term(event) || votes_for_other(event));
            witnesses.map(|event| event.server).collect::<Members>().count() > 1
        }
    }
}

fn latest(states: &[(usize, ServerState)], upto: usize) -> Option<&ServerState> {
    let after = states.partition_point(|(nth, _)| *nth < upto);
    after.checked_sub(1).map(|last| &states[last].1)
}

/// Pairs each receipt with its send. Among identical messages it picks the latest, assuming that the
/// delay is shorter than the retry interval.
fn senders(events: &[Event]) -> Vec<Option<usize>> {
    let mut in_flight: BTreeMap<Message, Vec<usize>> = BTreeMap::new();
    let sender = |(nth, event): (usize, &Event)| {
        let message = event.message?.pairing_key();
        match event.kind {
            Kind::Sends => in_flight.entry(message).or_default().push(nth),
            // A message with a sequence number may be delivered twice.
            Kind::Receives if message.id > 0 => return in_flight.get(&message)?.last().copied(),
            Kind::Receives => {
                let mut sends = in_flight.remove(&message)?;
                let latest = sends.pop();
                if !sends.is_empty() {
                    in_flight.insert(message, sends);
                }
                return latest;
            }
            _ => {}
        }
        None
    };
    events.iter().enumerate().map(sender).collect()
}

/// Returns the median delay of messages between different servers.
fn median_message_delay(events: &[Event], sent_by: &[Option<usize>]) -> Option<Span> {
    let arrived = sent_by.iter().enumerate().filter_map(|(nth, sent)| Some((nth, (*sent)?)));
    let apart = arrived.filter(|(nth, sent)| events[*nth].server != events[*sent].server);
    let mut delays: Vec<i64> = apart.map(|(nth, sent)| events[nth].at - events[sent].at).collect();
    let middle = delays.len() / 2;
    (!delays.is_empty()).then(|| Span::from_us(*delays.select_nth_unstable(middle).1 as u64))
}

/// The first and the last event that each server wrote itself.
fn spans(events: &[Event], servers: usize) -> Vec<Option<(usize, usize)>> {
    let mut spans = vec![None; servers];
    for (nth, event) in events.iter().enumerate().filter(|(_, event)| !event.is_inferred) {
        spans[usize::from(event.server)].get_or_insert((nth, nth)).1 = nth;
    }
    spans
}

/// Returns the servers that events mention but that wrote no lines.
fn silent(events: &[Event], servers: usize) -> Vec<Member> {
    let (mut wrote, mut named) = (Members::default(), Members::default());
    for event in events {
        if !event.is_inferred {
            wrote.add(event.server);
        }
        named.join(event.mentioned_servers());
    }
    (0..servers as Member).filter(|member| named.has(*member) && !wrote.has(*member)).collect()
}
