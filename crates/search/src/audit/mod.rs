//! Checks each server against Raft's local rules, after every event of a random run.
//!
//! A mistake often breaks a promise only after a second, rare fault. The audit notices the
//! mistake itself: a vote that is sent before it is on disk, whether or not a crash follows. It records what was sent
//! ([`messages`]), and requires each server's [`decisions`] and [`state`] to rest on that. It also watches
//! the duties of [`leaders`].
//!
//! It knows how our own servers work, so it runs neither under a wrong rule nor with user code.

mod decisions;
mod leaders;
mod messages;
mod state;

use std::collections::BTreeMap;

use model::command::Command;
use model::ids::{ClientId, Endpoint, EntryId, Index, ReadNumber, ServerId, Term};
use model::sorted::SortedSet;
use model::time::Time;
use raft::{Members, PreVoteRound, Role, Sessions};
use simulation::sim::{Cause, Content, Detail, Sim, TraceEvent};

/// A clock that runs fast or slow rounds its readings and its timers.
const ROUNDING_US: u64 = 100;

/// The error is the rule that was broken.
type Checked = Result<(), &'static str>;

fn ensure(holds: bool, rule: &'static str) -> Checked {
    if holds { Ok(()) } else { Err(rule) }
}

#[derive(Clone, Default)]
pub(crate) struct Audit {
    /// The first broken rule, with its server and time.
    pub finding: Option<String>,
    last_message: u64,
    terms: BTreeMap<Term, TermRecord>,
    servers: BTreeMap<ServerId, ServerRecord>,
    /// The servers that have granted each pre-vote.
    pre_votes: BTreeMap<(ServerId, PreVoteRound), SortedSet<ServerId>>,
    /// The highest commit index that a leader has decided.
    committed: Index,
    /// The committed member lists, by their index.
    member_lists: BTreeMap<Index, Members>,
    /// The sessions of the first server that had applied exactly this many entries.
    sessions: BTreeMap<Index, Sessions>,
}

#[derive(Clone, Default)]
struct TermRecord {
    /// Each candidate's last entry when it began to campaign.
    candidates: BTreeMap<ServerId, EntryId>,
    /// The vote that each server has sent.
    votes: BTreeMap<ServerId, ServerId>,
    leader: Option<ServerId>,
    /// The highest index that each follower has acknowledged.
    acknowledged: BTreeMap<ServerId, Index>,
    /// When each follower last answered a heartbeat.
    heartbeat_replies: BTreeMap<ServerId, Time>,
    /// When each read first reached the leader.
    reads: BTreeMap<(ClientId, ReadNumber), Time>,
    /// The receivers of TimeoutNow.
    successors: SortedSet<ServerId>,
    leader_record: leaders::LeaderRecord,
}

/// A server as it was before the current event.
#[derive(Clone, Default)]
struct ServerRecord {
    members: Option<Members>,
    last_applied: Index,
    pre_vote: Option<PreVoteRound>,
    timer_set: Option<Time>,
    /// Its own clock's reading when it last followed a leader's message, while that keeps it from voting.
    heard_leader: Option<Time>,
}

impl Audit {
    /// A damaged disk has lost what its server wrote, so the disks of `lost_disks` are not compared.
    pub(crate) fn see(&mut self, sim: &Sim, event: &TraceEvent, lost_disks: &SortedSet<ServerId>) {
        if self.finding.is_none()
            && let Err((server, rule)) = self.check(sim, event, lost_disks)
        {
            self.finding = Some(format!("at {}, {server} breaks the rule that {rule}", event.at));
        }
    }

    fn check(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        lost_disks: &SortedSet<ServerId>,
    ) -> Result<(), (ServerId, &'static str)> {
        let disk = |id| (!lost_disks.contains(&id)).then(|| &sim.server(id).disk);
        for detail in &event.details {
            if let Detail::Noted { server, note } = detail {
                self.check_decision(sim, event, *server, note).map_err(|rule| (*server, rule))?;
            }
        }
        let seen = self.last_message;
        let is_copy = matches!(event.cause, Cause::Command(Command::Duplicate { .. }));
        for (id, flight) in sim.network().flights().rev().take_while(|(id, _)| id.0 > seen) {
            self.last_message = self.last_message.max(id.0);
            if let (Endpoint::Server(from), Endpoint::Server(to), Content::Message(message)) =
                (flight.from, flight.to, &flight.content)
                && !is_copy
            {
                self.check_message(sim, event, (from, to), message, disk(from))
                    .map_err(|rule| (from, rule))?;
            }
        }
        for (id, node) in sim.nodes().filter(|(id, _)| may_change(event, *id)) {
            if matches!(node.role(), Role::Leader(_)) {
                self.check_leader(sim, event, node).map_err(|rule| (id, rule))?;
            }
            self.check_state(sim, node, disk(id)).map_err(|rule| (id, rule))?;
        }
        Ok(())
    }
}

fn may_change(event: &TraceEvent, id: ServerId) -> bool {
    let is_subject = match event.cause {
        Cause::Command(_) => true,
        Cause::Arrived(message) => message.to == Endpoint::Server(id),
        Cause::TimerFired { server, .. }
        | Cause::CaughtUp { server }
        | Cause::Synced { server, .. }
        | Cause::SyncReported { server } => server == id,
        _ => false,
    };
    is_subject || event.notes().any(|(server, _)| server == id)
}

#[cfg(test)]
mod tests {
    use model::rules::{Bug, Rule};

    use super::*;
    use crate::world::World;
    use crate::{EVENTS, Plan, run};

    /// Wrong rules stand in for bugs here.
    #[test]
    fn it_names_the_rule_that_a_mistake_breaks() {
        for (wrong, named) in [
            ("votes:forgotten-by-crash", "disk"),
            ("log:ack-before-sync", "disk"),
            ("quorum:one", "majority"),
            ("reads:unconfirmed", "a read"),
            ("bug:counts-members-once-applied", "members"),
            ("bug:refusal-resets-timer", "timer"),
            ("bug:snapshot-without-sessions", "sessions"),
            ("bug:heartbeat-vouches-for-log", "acknowledged"),
            (&Rule::from(Bug::DeafLeaderStays).to_string(), "hears no majority"),
            (&Rule::from(Bug::NewcomerVotesAtOnce).to_string(), "caught up"),
        ] {
            let rule: Rule = wrong.parse().expect(wrong);
            let finding = (0..30).find_map(|seed| {
                let plan = run(seed, EVENTS, rule.into()).plan;
                let mut world = World::new(Plan { commands: Vec::new(), ..plan.clone() });
                world.audit = Some(Box::<Audit>::default());
                world.replay(plan.commands);
                world.audit?.finding
            });
            assert!(finding.as_ref().is_some_and(|it| it.contains(named)), "{wrong}: {finding:?}");
        }
    }
}
