//! Analyzes one recorded run in a single pass: it pairs messages, reconstructs server states and runs
//! the checker. The resulting `Run` can be queried at any event, so frames and the timeline need no
//! replay.

use std::collections::BTreeMap;
use std::rc::Rc;

use model::frame::{Line, Mark, MarkKind, MessageKind, Promise, Role, Verdict};
use model::ids::{SERVERS_MAX, ServerId};
use model::promise::PromiseId;
use model::recording::{Finding, Proof, Told};
use model::time::{Span, Time};

use crate::change::Change;
use crate::event::{Event, Kind, Member, Members, Message};
use crate::judge::{Breach, Found, JUDGED, Judge, UNSEEN};
use crate::known::{Known, Server};
use crate::logs::Kind as LogKind;
use crate::read::{Log, told};
use crate::turns::{Turn, turns};

/// The servers shown on the stage, which has room for nine.
pub struct Cast(Vec<Member>);

impl Cast {
    /// Selects the servers in `needed`, then those with the most events. Servers that appear only in
    /// other runs are left out.
    fn new(events: &[Event], servers: usize, needed: Members) -> Cast {
        let mut wrote = vec![0usize; servers];
        events.iter().for_each(|event| wrote[usize::from(event.server)] += 1);
        let is_here = |member: &Member| wrote[usize::from(*member)] > 0 || needed.has(*member);
        let mut shown: Vec<Member> = (0..servers as Member).filter(is_here).collect();
        shown.sort_by_key(|member| (!needed.has(*member), std::cmp::Reverse(wrote[usize::from(*member)])));
        shown.truncate(SERVERS_MAX.into());
        shown.sort_unstable();
        Cast(shown)
    }

    pub fn len(&self) -> u8 {
        self.0.len() as u8
    }

    pub fn id(&self, member: Member) -> Option<ServerId> {
        self.0.iter().position(|shown| *shown == member).map(|place| ServerId::new(place as u8))
    }

    pub fn members(&self) -> impl Iterator<Item = (ServerId, Member)> {
        ServerId::all(self.len()).zip(self.0.iter().copied())
    }

    /// Returns the server's letter, or its number if it is not shown.
    pub fn name(&self, member: Member) -> String {
        self.id(member).map_or_else(|| format!("#{}", member + 1), |id| id.to_string())
    }

    pub fn names(&self, of_log: &[String]) -> Vec<String> {
        self.0.iter().map(|member| of_log[usize::from(*member)].clone()).collect()
    }
}

pub struct Run {
    pub events: Vec<Event>,
    /// For each receive event, the index of the matching send.
    pub sent_by: Vec<Option<usize>>,
    /// For each send event, the index of the first matching receipt.
    pub received_by: Vec<Option<usize>>,
    pub changes: Vec<Option<Change>>,
    /// For each server, its successive states, each with the index of the event that produced it.
    known: Vec<Vec<(usize, Known)>>,
    found: Vec<Found>,
    /// The promises that this run has enough information to check.
    judged: Vec<PromiseId>,
    pub cast: Cast,
    /// The median message delay.
    pub trip: Option<Span>,
    /// The leader changes and their reasons. Only for vendor logs, because tests force leader changes on
    /// purpose.
    pub turns: Vec<Turn>,
    /// Servers that are mentioned but wrote no lines.
    silent: Vec<Member>,
    /// The first and last event that each server wrote itself.
    wrote: Vec<Option<(usize, usize)>>,
}

impl Run {
    pub fn play(events: Vec<Event>, servers: usize, log: Option<LogKind>) -> Run {
        let sent_by = senders(&events);
        let mut received_by = vec![None; events.len()];
        for (nth, sent) in sent_by.iter().enumerate().rev() {
            sent.iter().for_each(|sent| received_by[*sent] = Some(nth));
        }
        let is_append = |message: &Message| message.kind == MessageKind::Append;
        let shows_appends = events.iter().any(|event| event.message.as_ref().is_some_and(is_append));
        let mut now: Vec<Server> = (0..servers).map(|_| Server::new(shows_appends)).collect();
        let mut known: Vec<Vec<(usize, Known)>> = vec![Vec::new(); servers];
        let mut judge = Judge::new(log.is_none());
        let mut changes = Vec::with_capacity(events.len());
        for (nth, event) in events.iter().enumerate() {
            let server = usize::from(event.server);
            let before = now[server].known.clone();
            let after = now[server].see(event);
            let is_paired = sent_by[nth].or(received_by[nth]).is_some();
            judge.see(nth, event, is_paired, before.as_ref(), after);
            changes.push(before.as_ref().and_then(|before| Change::between(before, after, event)));
            if before.as_ref() != Some(after) {
                known[server].push((nth, after.clone()));
            }
            if let (Kind::Receives, Some(message)) = (event.kind, event.message) {
                let log = sent_by[nth].and_then(|sent| latest(&known[usize::from(message.from)], sent + 1));
                let log = log.map(|sender| Rc::clone(&sender.log)).unwrap_or_default();
                now[server].receive(message, log);
            }
        }
        let (found, mut judged) = judge.finish();
        // In HashiCorp logs only candidates log votes, and not always, so double votes can go unseen.
        judged
            .retain(|promise| log != Some(LogKind::Hashicorp) || *promise != PromiseId::OneVotePerGeneration);
        let (trip, silent) = (usual_trip(&events, &sent_by), silent(&events, servers));
        let proof = found.iter().flat_map(|found| &found.proof).map(|nth| events[*nth].server);
        let cast = Cast::new(&events, servers, proof.chain(silent.iter().copied()).collect());
        let wrote = spans(&events, servers);
        let turns = log.map_or_else(Vec::new, |_| turns(&events));
        // A single server's vendor log may not mention its peers, so they can be missing without
        // appearing in `silent`.
        let is_alone = log.is_some() && wrote.iter().flatten().count() < 2;
        let judged = if silent.is_empty() && !is_alone { judged } else { Vec::new() };
        Run { events, sent_by, received_by, changes, known, found, judged, cast, trip, turns, silent, wrote }
    }

    pub fn time(&self, nth: usize) -> Time {
        Time::from_us(self.events[nth].at - self.events[0].at)
    }

    pub fn end(&self) -> Time {
        self.time(self.events.len() - 1)
    }

    /// Returns the number of events up to and including the time `at`.
    pub fn upto(&self, at: Time) -> usize {
        self.events.partition_point(|event| event.at - self.events[0].at <= at.us())
    }

    /// Whether a message was never received although the receiver's file covers the time when it was
    /// sent.
    pub fn is_lost(&self, sent: usize) -> bool {
        let to = self.events[sent].message.and_then(|message| self.wrote[usize::from(message.to)]);
        self.received_by[sent].is_none() && to.is_some_and(|(first, last)| first < sent && sent < last)
    }

    /// Returns a server's state after the first `upto` events.
    pub fn known(&self, member: Member, upto: usize) -> Option<&Known> {
        latest(&self.known[usize::from(member)], upto)
    }

    pub fn tells(&self, nth: usize, is_key: bool) -> bool {
        self.changes[nth].is_some_and(|change| !is_key || change.is_key())
    }

    pub fn line(&self, nth: usize) -> Option<Line> {
        Some(self.changes[nth]?.line(nth + 1, self.time(nth), self.events[nth].server, &self.cast))
    }

    /// Returns the last `most` lines of the event list for a range of events.
    pub fn lines(&self, events: std::ops::Range<usize>, most: usize) -> Vec<Line> {
        let mut lines: Vec<Line> = events.rev().filter_map(|nth| self.line(nth)).take(most).collect();
        lines.reverse();
        lines
    }

    /// The violations, worst first.
    pub fn found(&self) -> &[Found] {
        &self.found
    }

    pub fn promises(&self) -> Vec<Promise> {
        let broken = |name| self.found.iter().find(|found| found.breach.promise() == name);
        let promise = |name| match broken(name) {
            Some(found) => Promise {
                name,
                verdict: Verdict::Broken,
                broken_at: found.proof.last().map(|nth| self.time(*nth)),
            },
            None if self.judged.contains(&name) => Promise { name, verdict: Verdict::Kept, broken_at: None },
            None => Promise { name, verdict: Verdict::NotVisible, broken_at: None },
        };
        JUDGED.into_iter().chain(UNSEEN).map(promise).collect()
    }

    /// Describes the violations. One whose proof is contained in that of a worse one is omitted, such as
    /// the double vote behind two leaders.
    pub fn findings(&self, log: &Log) -> Vec<Finding> {
        let is_told = |nth: usize, found: &Found| {
            let worse = &self.found[..nth];
            worse.iter().any(|worse| found.proof.iter().all(|line| worse.proof.contains(line)))
        };
        let new = self.found.iter().enumerate().filter(|(nth, found)| !is_told(*nth, found));
        new.map(|(_, found)| self.finding(found, log)).collect()
    }

    /// Describes the worst violation or, if there is none, whether anything could be checked.
    pub fn verdict(&self) -> Told {
        match self.found.first() {
            Some(found) => found.breach.told(|member| self.cast.name(member)),
            None if self.judged.is_empty() => told("unjudged", &[]),
            None => told("fine", &[]),
        }
    }

    pub fn told_turns(&self, log: &Log) -> Vec<model::recording::Turn> {
        let name = |member| self.cast.name(member);
        let told = |turn: &Turn| model::recording::Turn {
            at: self.time(turn.nth),
            told: turn.told(log.clock(self, turn.nth), name),
            proof: turn
                .shown_by
                .into_iter()
                .chain([turn.nth])
                .map(|nth| self.proof(nth, None, log))
                .collect(),
        };
        self.turns.iter().map(told).collect()
    }

    fn finding(&self, found: &Found, log: &Log) -> Finding {
        let name = |member| self.cast.name(member);
        let why = match found.breach {
            Breach::TwoLeaders { witness: Some(witness), .. } => {
                Some(told("broken.witness", &[("server", name(witness))]))
            }
            _ => None,
        };
        let proof = found.proof.iter().map(|nth| self.proof(*nth, Some(found.breach), log));
        Finding {
            promise: found.breach.promise(),
            what: found.breach.told(name),
            why,
            proof: proof.collect(),
            page: found.breach.page().map(str::to_string),
        }
    }

    fn proof(&self, nth: usize, breach: Option<Breach>, log: &Log) -> Proof {
        let (file, number) = self.events[nth].place;
        Proof { file: log.files[usize::from(file)].clone(), number, shows: self.shows(nth, breach) }
    }

    /// Describes an event as part of a proof. The relevant change may not be the one in the event list:
    /// an event that shows a vote may also enter a new term.
    fn shows(&self, nth: usize, breach: Option<Breach>) -> Line {
        let event = &self.events[nth];
        let change = match (breach, event.votes_for()) {
            (Some(Breach::TwoLeaders { .. } | Breach::TwoVotes { .. }), Some(candidate))
                if event.role != Role::Leader =>
            {
                Change::Votes { candidate }
            }
            (_, _) if event.role == Role::Leader && self.changes[nth].is_none() => {
                Change::Leads { term: event.term }
            }
            _ => self.changes[nth].unwrap_or(Change::Joins { term: event.term }),
        };
        change.line(nth + 1, self.time(nth), event.server, &self.cast)
    }

    /// Returns slider marks for the start and end of each leadership.
    pub fn marks(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        for (server, member) in self.cast.members() {
            let mut led = None;
            for (nth, known) in &self.known[usize::from(member)] {
                let leads = (known.role == Role::Leader).then_some(known.term);
                let mut mark =
                    |kind| marks.push(Mark { happened: *nth as u64 + 1, at: self.time(*nth), kind });
                if led != leads && led.is_some() {
                    mark(MarkKind::Ends { server });
                }
                if let Some(generation) = leads.filter(|_| led != leads) {
                    mark(MarkKind::Leads { server, generation });
                }
                led = leads;
            }
        }
        marks.sort_by_key(|mark| (mark.happened, mark.kind));
        marks
    }

    /// Notes for the user on missing or hidden servers, and on a recording that starts in the middle of
    /// a run.
    pub fn remarks(&self, names: &[String]) -> Vec<Told> {
        let mut remarks = Vec::new();
        if !self.silent.is_empty() {
            let list: Vec<&str> =
                self.silent.iter().map(|member| names[usize::from(*member)].as_str()).collect();
            remarks.push(told("remark.silent", &[("servers", list.join(", "))]));
        }
        let hidden = (0..names.len() as Member).filter(|member| self.cast.id(*member).is_none());
        let hidden = hidden.filter(|member| !self.known[usize::from(*member)].is_empty()).count();
        if hidden > 0 {
            remarks.push(told("remark.hidden", &[("count", hidden.to_string())]));
        }
        let first = &self.events[0];
        let before = first.last.filter(|last| first.kind != Kind::Starts && *last > 0);
        remarks.extend(before.map(|last| told("remark.middle", &[("entry", last.to_string())])));
        remarks
    }
}

fn latest(known: &[(usize, Known)], upto: usize) -> Option<&Known> {
    let after = known.partition_point(|(nth, _)| *nth < upto);
    after.checked_sub(1).map(|last| &known[last].1)
}

/// Pairs each receipt with its send. Among identical messages it picks the latest, assuming that the
/// delay is shorter than the retry interval.
fn senders(events: &[Event]) -> Vec<Option<usize>> {
    let mut on_their_way: BTreeMap<Message, Vec<usize>> = BTreeMap::new();
    let sender = |(nth, event): (usize, &Event)| {
        let message = event.message?.mark();
        match event.kind {
            Kind::Sends => on_their_way.entry(message).or_default().push(nth),
            // A message with a sequence number may be delivered twice.
            Kind::Receives if message.id > 0 => return on_their_way.get(&message)?.last().copied(),
            Kind::Receives => return on_their_way.get_mut(&message)?.pop(),
            _ => {}
        }
        None
    };
    events.iter().enumerate().map(sender).collect()
}

/// Returns the median delay of messages between different servers.
fn usual_trip(events: &[Event], sent_by: &[Option<usize>]) -> Option<Span> {
    let arrived = sent_by.iter().enumerate().filter_map(|(nth, sent)| Some((nth, (*sent)?)));
    let apart = arrived.filter(|(nth, sent)| events[*nth].server != events[*sent].server);
    let mut trips: Vec<i64> = apart.map(|(nth, sent)| events[nth].at - events[sent].at).collect();
    let middle = trips.len() / 2;
    (!trips.is_empty()).then(|| Span::from_us(*trips.select_nth_unstable(middle).1 as u64))
}

/// The first and the last event that each server wrote itself.
fn spans(events: &[Event], servers: usize) -> Vec<Option<(usize, usize)>> {
    let mut spans = vec![None; servers];
    for (nth, event) in events.iter().enumerate().filter(|(_, event)| !event.is_hearsay) {
        spans[usize::from(event.server)].get_or_insert((nth, nth)).1 = nth;
    }
    spans
}

/// Returns the servers that events mention but that wrote no lines.
fn silent(events: &[Event], servers: usize) -> Vec<Member> {
    let (mut wrote, mut named) = (Members::default(), Members::default());
    for event in events {
        if !event.is_hearsay {
            wrote.add(event.server);
        }
        named.join(event.named());
    }
    (0..servers as Member).filter(|member| named.has(*member) && !wrote.has(*member)).collect()
}
