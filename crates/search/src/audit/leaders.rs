//! A leader's duties over time: it steps down without a majority, admits only a server that has caught up, and
//! recognizes the requests in its queue. A breach of these only costs availability.

use std::collections::BTreeMap;

use model::frame::MessageKind;
use model::ids::{ClientId, Endpoint, Index, RequestNumber, ServerId};
use model::rules::CheckQuorum;
use model::sorted::SortedSet;
use model::time::{Span, Time};
use raft::{Change, Node, Note};
use simulation::sim::{Cause, Sim, TraceEvent};

use super::{Audit, Checked, ensure};

/// A leader that has just heard a majority passes one more check and fails the next. The third timeout allows for
/// a slow clock.
const DEAF_TIMEOUTS_MAX: u64 = 3;

/// A leader that makes way skips this many checks, which a slow clock stretches to less than one more timeout.
const SILENT_TIMEOUTS: u64 = 3;

#[derive(Clone, Default)]
pub(super) struct LeaderRecord {
    /// When the last reply of each follower arrived.
    heard: BTreeMap<ServerId, Time>,
    /// The leader cannot be expected to have heard anybody before this time.
    listens_since: Time,
    /// The leader's last index, from each time on at which it has changed.
    log_ends: Vec<(Time, Index)>,
    /// The requests that it has queued and not applied yet.
    queued: SortedSet<(ClientId, RequestNumber)>,
}

impl Audit {
    pub(super) fn check_leader(&mut self, sim: &Sim, event: &TraceEvent, node: &Node) -> Checked {
        let id = node.config().id;
        let timeout = sim.options().election;
        let timeouts = |count: u64| Span::from_us(timeout.us() * count);
        let term = self.terms.entry(node.term()).or_default();
        let record = &mut term.leader_record;
        record.see(sim, event, node);
        for (server, note) in event.notes() {
            match *note {
                _ if server != id => {}
                Note::Leads { .. } => record.listens_since = event.at,
                Note::MakesWay { .. } => record.listens_since = event.at + timeouts(SILENT_TIMEOUTS),
                Note::ChangesMembers { change, .. } => {
                    record.listens_since = record.listens_since.max(event.at);
                    if let Change::Add(newcomer) = change {
                        // On a slow clock, a round of one timeout lasts a ninth longer.
                        let needed =
                            record.log_end_before(event.at, timeouts(8).us() / 7).min(node.commit_index());
                        let acknowledged = term.acknowledged.get(&newcomer).copied().unwrap_or_default();
                        ensure(
                            acknowledged >= needed,
                            "a new server gets its vote only once it has caught up",
                        )?;
                    }
                }
                Note::Queues { client, number, .. } => _ = record.queued.insert((client, number)),
                Note::Applies { ref entry, .. } => {
                    record.queued.retain(|request| entry.payload.request() != Some(*request))
                }
                Note::QueueFull { client, number } => ensure(
                    !record.queued.contains(&(client, number)),
                    "a copy of a queued request is not turned away",
                )?,
                _ => {}
            }
        }
        let record = &self.terms[&node.term()].leader_record;
        let is_recent = |at: Time| event.at <= at + timeouts(DEAF_TIMEOUTS_MAX);
        let heard = record.heard.iter().filter(|(_, at)| is_recent(**at)).map(|(follower, _)| *follower);
        let is_excused = sim.rules().check_quorum == CheckQuorum::Off || is_recent(record.listens_since);
        ensure(
            is_excused || self.has_majority(node, heard, true),
            "a leader that hears no majority steps down",
        )
    }
}

impl LeaderRecord {
    fn see(&mut self, sim: &Sim, event: &TraceEvent, node: &Node) {
        let id = node.config().id;
        if let Cause::Arrived(message) = event.cause
            && let (Endpoint::Server(from), true) = (message.from, message.to == Endpoint::Server(id))
            && matches!(message.kind, MessageKind::HeartbeatAnswer | MessageKind::AppendAnswer)
        {
            self.heard.insert(from, event.at);
        }
        // A paused server handles its replies and its timers late.
        let server = sim.server(id);
        if server.paused || server.backlog_len() > 0 || matches!(event.cause, Cause::CaughtUp { .. }) {
            self.listens_since = self.listens_since.max(event.at);
        }
        let last = node.log().last().index;
        if self.log_ends.last().is_none_or(|(_, end)| *end != last) {
            self.log_ends.push((event.at, last));
        }
    }

    /// The last index this many microseconds before `now`, or at the election if that was later.
    fn log_end_before(&self, now: Time, us: u64) -> Index {
        let earlier = self.log_ends.iter().rfind(|(at, _)| now.since(*at).us() > us);
        earlier.or(self.log_ends.first()).map(|(_, end)| *end).unwrap_or_default()
    }
}
