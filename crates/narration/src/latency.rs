//! Measures the effect of the sandbox's "what if" conditions: the latency of the latest purchase, when
//! each server replicated it, the number of elections, and the total downtime. The driver adds these
//! figures to the frame.

use model::command::Command;
use model::frame::{self, DiskSpeed, Region};
use model::ids::{EntryId, Index, ServerId};
use model::time::{Span, Time};
use raft::{Node, Note, Role};

use simulation::order_tracker::OrderId;
use simulation::promise::serving;
use simulation::sim::{self, Answer, Cause, Detail, Sim, TraceEvent};

/// Observes every event and tracks the latest purchase and the cluster's downtime.
#[derive(Clone, Debug, Default)]
pub struct LatencyTracker {
    newest: Option<(OrderId, frame::Purchase)>,
    /// The leader's term and last index when it was requested. In that term, its entry comes later.
    log_end: Option<EntryId>,
    previous_latency: Option<Span>,
    leaders: u32,
    downtime: Span,
    down_since: Option<Time>,
}

impl LatencyTracker {
    pub fn see(&mut self, sim: &Sim, event: &TraceEvent) {
        if let Cause::Command(Command::Buy { client, .. }) = &event.cause {
            self.begin(sim, *client, event.at);
        }
        for detail in &event.details {
            match detail {
                Detail::Noted { note: Note::Leads { .. }, .. } => self.leaders += 1,
                Detail::Learned { client, number, answer: Answer::Outcome(_), .. } => {
                    let newest = self.newest.as_mut().filter(|(id, _)| *id == (*client, *number));
                    if let Some((_, newest)) = newest {
                        newest.replied_at.get_or_insert(event.at);
                    }
                }
                _ => {}
            }
        }
        self.record_copies(sim, event.at);
        match (self.leaders > 0 && !is_available(sim), self.down_since) {
            (true, None) => self.down_since = Some(event.at),
            (false, Some(since)) => {
                self.downtime = self.downtime + event.at.since(since);
                self.down_since = None;
            }
            _ => {}
        }
    }

    fn begin(&mut self, sim: &Sim, id: model::ids::ClientId, at: Time) {
        let client = sim.clients().iter().find(|client| client.id == id);
        let Some(request) = client.and_then(|client| client.requests.last()) else { return };
        let before = self.purchase().and_then(|before| Some(before.replied_at?.since(before.requested_at)));
        self.previous_latency = before.or(self.previous_latency);
        let purchase = frame::Purchase {
            client: id,
            requested_at: at,
            replied_at: None,
            leader: None,
            copies: Vec::new(),
            needed: 0,
        };
        let leader = sim.leader().and_then(|leader| sim.node(leader));
        self.log_end = leader.map(|node| EntryId { term: node.term(), ..node.log().last() });
        self.newest = Some(((id, request.number), purchase));
    }

    pub fn purchase(&self) -> Option<&frame::Purchase> {
        self.newest.as_ref().map(|(_, purchase)| purchase)
    }

    fn record_copies(&mut self, sim: &Sim, now: Time) {
        let Some((id, purchase)) = &mut self.newest else { return };
        let Some((leader, node)) = sim.leader().and_then(|leader| Some((leader, sim.node(leader)?))) else {
            return;
        };
        if purchase.copies.len() >= usize::from(node.members().count()) {
            return;
        }
        let log_end = self.log_end.filter(|end| end.term == node.term());
        let mut entries = node.log().entries_from(log_end.map_or(Index(1), |end| end.index)).iter().rev();
        let Some(entry) = entries.find(|entry| entry.payload.request() == Some(*id)) else { return };
        if purchase.replied_at.is_none() {
            (purchase.leader, purchase.needed) = (Some(leader), node.copies_needed());
        }
        for (server, upto) in node.known_copies() {
            if upto >= entry.id.index && purchase.copies.iter().all(|(known, _)| *known != server) {
                purchase.copies.push((server, now.since(purchase.requested_at)));
            }
        }
    }

    pub fn frame(&self, sim: &Sim) -> frame::SandboxMeasurements {
        let options = sim.options();
        let region = |(servers, ping): (raft::Members, Span)| Region {
            servers: servers.iter().collect(),
            ping_ms: ping.ms() as u32,
        };
        let current = self.down_since.map_or(Span::ZERO, |since| sim.now().since(since));
        frame::SandboxMeasurements {
            purchase: self.purchase().cloned(),
            previous_latency: self.previous_latency,
            delay_causes: Vec::new(),
            elections: self.leaders.saturating_sub(1),
            downtime: self.downtime + current,
            is_unavailable: self.down_since.is_some(),
            regions: options.regions.iter().map(region).collect(),
            loss_percent: options.loss_percent,
            snapshot_every: options.snapshot_every,
            heartbeat: options.heartbeat,
            election: options.election,
        }
    }
}

/// Whether a leader could serve a new purchase now.
fn is_available(sim: &Sim) -> bool {
    // If the leader's disk hangs, queued requests are stuck behind the unfinished write.
    let can_progress = |(id, node): (ServerId, &Node)| {
        let Role::Leader(leader) = node.role() else { return false };
        leader.queue().is_empty() || sim.server(id).disk.speed != DiskSpeed::Hangs
    };
    sim::stuck(sim).is_none() && serving(sim).any(can_progress)
}
