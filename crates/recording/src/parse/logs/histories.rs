//! Splits vendor logs where a cluster was restored or set up again. Its terms then begin anew, so what
//! happens afterwards cannot contradict what happened before.
//!
//! A server *falls* when it starts in a lower term than it had, or with an empty disk. A new history begins
//! when a fallen server wins or votes in a term that is already decided, and most servers have fallen too. If
//! only a minority has, it has forgotten its votes, which is a fault that the checker must see.
//! A server that is forced to form a new cluster always begins a history.

use std::collections::BTreeMap;

use model::frame::{MessageKind, Role};

use super::selection::Line;
use super::{Name, ParsedLine};

/// A starting server writes some lines this long before the one that gives its term.
const STARTUP_US: i64 = 1_000_000;

/// What a line shows of its writer's own term.
#[derive(Clone, Copy)]
struct Reading {
    /// The line's position.
    nth: usize,
    at: i64,
    term: u64,
    /// If the server falls here: the time of its start.
    fall: Option<i64>,
}

#[derive(Default)]
struct Server {
    readings: Vec<Reading>,
    /// The times of its first and its last line.
    span: (i64, i64),
    /// The time of its latest fall, until it has caught up with the others.
    fallen: Option<i64>,
    /// The times of its starts.
    starts: Vec<i64>,
    /// Whether it has been seen in the cluster's current term.
    has_caught_up: bool,
    /// The times from which its lines belong to a later history, with the number of that history.
    histories: Vec<(i64, usize)>,
}

pub(super) struct Histories<'a>(BTreeMap<Name<'a>, Server>);

impl<'a> Histories<'a> {
    /// The lines must be in the order of their times.
    pub(super) fn new(lines: &[&Line<'a>]) -> Histories<'a> {
        let mut servers = servers(lines);
        let mut readings: Vec<Reading> =
            servers.values().flat_map(|server| server.readings.iter().copied()).collect();
        readings.sort_by_key(|reading| reading.nth);
        // The number of the current history, its highest term with a leader, and when that was decided.
        let (mut current, mut decided, mut decided_at) = (0, 0, i64::MIN);
        for reading in readings {
            let (Line { writer, parsed, .. }, term) = (lines[reading.nth], reading.term);
            let writer = writer.as_deref().expect("a line with a reading has a writer");
            if parsed.is_forced {
                (current, decided) = (current + 1, 0);
                let members =
                    servers.iter_mut().filter(|(name, it)| *name == writer || it.span.0 > reading.at);
                members.for_each(|(_, server)| server.histories.push((reading.at, current)));
                continue;
            }
            let server = servers.get_mut(writer).expect("every writer is a server");
            match (reading.fall, server.history() < current) {
                // This server was restored after the others.
                (Some(at), true) => server.begin(at, current),
                (Some(at), false) => server.fallen = Some(at),
                (None, true) => continue,
                (None, false) => {}
            }
            let is_led = parsed.role == Some(Role::Leader) || parsed.leader.is_some();
            let is_election =
                parsed.role == Some(Role::Leader) || grants_vote(parsed) || is_led && term < decided;
            let is_behind = server.fallen.is_some() || !server.has_caught_up;
            if is_election
                && is_behind
                && (1..=decided).contains(&term)
                && have_most_fallen(&servers, reading)
            {
                (current, decided) = (current + 1, 0);
                let began = servers.values().filter_map(|server| server.fallen).fold(reading.at, i64::min);
                for server in servers.values_mut() {
                    // A new member belongs to the new history, unless it had left before.
                    let joined = (!server.has_caught_up && server.span.1 >= began)
                        .then_some(if server.span.0 > decided_at { server.span.0.min(began) } else { began });
                    // A server that was far behind can be restored without a fall.
                    let restarted =
                        server.starts.iter().copied().rfind(|at| (decided_at..=reading.at).contains(at));
                    server
                        .fallen
                        .take()
                        .or(joined)
                        .or(restarted)
                        .into_iter()
                        .for_each(|at| server.begin(at, current));
                }
            }
            if term > decided || term == decided && is_led {
                let server = servers.get_mut(writer).expect("every writer is a server");
                (server.fallen, server.has_caught_up) = (None, true);
            }
            if is_led && term > decided {
                (decided, decided_at) = (term, reading.at);
            }
        }
        Histories(servers)
    }

    pub(super) fn of(&self, line: &Line) -> usize {
        let own = line
            .writer
            .as_deref()
            .and_then(|writer| self.0.get(writer))
            .into_iter()
            .flat_map(|server| &server.histories);
        own.filter(|(from, _)| *from <= line.at).map(|(_, history)| *history).max().unwrap_or(0)
    }
}

impl Server {
    fn history(&self) -> usize {
        self.histories.last().map_or(0, |(_, history)| *history)
    }

    fn begin(&mut self, at: i64, history: usize) {
        self.histories.push((at.saturating_sub(STARTUP_US), history));
    }
}

fn grants_vote(parsed: &ParsedLine) -> bool {
    parsed.messages.iter().any(|message| message.kind == MessageKind::VoteAnswer && !message.is_refused)
}

fn servers<'a>(lines: &[&Line<'a>]) -> BTreeMap<Name<'a>, Server> {
    let mut servers = BTreeMap::new();
    // By writer: its highest term since its last fall, its latest start since it had that term, and whether
    // it has had a role.
    let mut states: BTreeMap<&Name, (u64, Option<i64>, bool)> = BTreeMap::new();
    for (nth, Line { at, writer, parsed, .. }) in lines.iter().copied().enumerate() {
        let Some(writer) = writer else { continue };
        let server =
            servers.entry(writer.clone()).or_insert_with(|| Server { span: (*at, *at), ..Server::default() });
        let (highest, started, has_run) = states.entry(writer).or_default();
        server.span.1 = *at;
        *started = if parsed.begins_process() { Some(*at) } else { *started };
        server.starts.extend(parsed.starts.then_some(*at));
        server.readings.extend(parsed.is_forced.then_some(Reading {
            nth,
            at: *at,
            term: *highest,
            fall: None,
        }));
        *has_run |= parsed.role.is_some();
        let is_own = parsed.role.is_some()
            || parsed.starts
            || parsed.leader.is_some()
            || grants_vote(parsed)
            || parsed.is_empty;
        // A win without a term is in that of the campaign just before.
        let campaign = || {
            server
                .readings
                .last()
                .filter(|last| lines[last.nth].parsed.role == Some(Role::Candidate))
                .map(|last| last.term)
        };
        let term = parsed.term.or_else(|| campaign().filter(|_| parsed.role == Some(Role::Leader)));
        let Some(term) = term.filter(|_| is_own) else { continue };
        let fall = match *started {
            Some(start) if term < *highest => Some(start),
            _ if parsed.is_empty && *has_run => Some(started.unwrap_or(*at)),
            // The start is not in the log. A pre-vote is logged with the next term, so one term less proves
            // nothing.
            None if parsed.role.is_some() && term < highest.saturating_sub(1) => Some(*at),
            _ => None,
        };
        if fall.is_some() || term >= *highest {
            (*highest, *started) = (term, None);
            server.readings.push(Reading { nth, at: *at, term, fall });
        }
    }
    servers
}

/// Whether more servers have fallen, or do so next, than have gone on in their terms since the first fall.
fn have_most_fallen(servers: &BTreeMap<Name, Server>, now: Reading) -> bool {
    let Some(since) = servers.values().filter_map(|server| server.fallen).min() else { return false };
    let vote = |server: &Server| {
        let (past, future) =
            server.readings.split_at(server.readings.partition_point(|reading| reading.nth <= now.nth));
        match future.first() {
            _ if server.fallen.is_some() => 1,
            Some(next) if next.fall.is_some() => 1,
            // A new member knows nothing of earlier terms.
            _ if !server.has_caught_up && server.span.0 >= since.saturating_sub(STARTUP_US) => 0,
            Some(_) => -1,
            None => -i32::from(past.last().is_some_and(|last| last.at >= since)),
        }
    };
    servers.values().map(vote).sum::<i32>() > 0
}
