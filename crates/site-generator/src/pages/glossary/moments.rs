//! Finds the moment that shows each concept of the glossary. A moment is defined by a script and a condition,
//! not by a time, so the links stay right when the simulation changes. The build fails if a condition never
//! holds.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use anyhow::{Context, Result, anyhow, bail};
use driver::Driver;
use model::frame::{EventKind, Frame, Host, MessageKind, Role, Stride, Verdict};
use model::promise::PromiseId;
use model::time::Span;
use model::wire::{Start, ToWorker};
use scene::text::concepts::Concept;
use scene::text::promises::worst;
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use crate::pages::prepared_slides::slide_run;
use crate::stills;

const ELECTION: &str = include_str!("../../../slides/election.txt");
const SPLIT_VOTE: &str = include_str!("../../../slides/split-vote.txt");
const REPLICATION: &str = include_str!("../../../slides/majority-commit.txt");
const LOG_REPAIR: &str = include_str!("../../../slides/log-repair.txt");
const FIGURE_8: &str = include_str!("../../../slides/own-term-entry.txt");
const RETRY: &str = include_str!("../../../slides/reply-cache.txt");
const SNAPSHOT: &str = include_str!("../../../slides/snapshot.txt");
const BATCH: &str = include_str!("../../../moments/batch.txt");
const DOUBLE_PURCHASE: &str = include_str!("../../../moments/double-purchase.txt");
const DOUBLE_SPENDING: &str = include_str!("../../../moments/double-spending.txt");
const LEASE: &str = include_str!("../../../moments/lease.txt");
const NO_QUORUM: &str = include_str!("../../../moments/no-quorum.txt");
const OPERATIONS: &str = include_str!("../../../moments/operations.txt");
const OUTDATED_LEADER: &str = include_str!("../../../moments/outdated-leader.txt");
const OVERLOAD: &str = include_str!("../../../moments/overload.txt");
const PARTITION: &str = include_str!("../../../moments/partition.txt");
const SLOW_CLOCK: &str = include_str!("../../../moments/slow-clock.txt");
const SPLIT_BRAIN: &str = include_str!("../../../moments/split-brain.txt");
const STALE_READ: &str = include_str!("../../../moments/stale-read.txt");
const TWO_LEADERS: &str = include_str!("../../../moments/two-leaders.txt");
const TWO_MAJORITIES: &str = include_str!("../../../moments/two-majorities.txt");
const WEB_SERVERS: &str = include_str!("../../../moments/web-servers.txt");

/// The condition that a moment's frame must meet.
#[derive(Clone, Copy)]
enum Shows {
    /// The current step, which the Raft view explains.
    Event(EventKind),
    Message(MessageKind),
    Violation(PromiseId),
    State(fn(&Frame) -> bool),
}

impl Shows {
    fn holds(self, frame: &Frame) -> bool {
        match self {
            Shows::Event(kind) => frame.step.as_ref().is_some_and(|step| step.line.kind == kind),
            Shows::Message(kind) => frame
                .packets
                .iter()
                .any(|packet| packet.kind == kind && packet.sent + VISIBLE_AFTER <= frame.at),
            Shows::Violation(name) => frame
                .promises
                .iter()
                .any(|promise| promise.name == name && promise.verdict == Verdict::Broken),
            Shows::State(holds) => holds(frame),
        }
    }
}

/// A message is hidden behind its sender until it has been in flight for this long.
const VISIBLE_AFTER: Span = Span::from_ms(50);

fn moment(concept: Concept) -> (&'static str, Shows) {
    use Concept as C;
    use EventKind as E;
    use Shows::{Event, Message, State, Violation};
    match concept {
        C::Consensus | C::Paxos | C::Committed | C::Quorum => (REPLICATION, Event(E::Commits)),
        C::StateMachine | C::ReplicaConsistency | C::HighWaterMark => {
            (REPLICATION, Event(E::LearnsCommitIndex))
        }
        C::Leader | C::Log | C::Entry | C::LeaderAppendOnly => (REPLICATION, Event(E::Appends)),
        C::Follower | C::LogReplication | C::WriteAheadLog | C::Sync => {
            (REPLICATION, State(follower_is_writing))
        }
        C::AppendEntries => (REPLICATION, Message(MessageKind::Append)),
        C::Acknowledgement => (REPLICATION, Message(MessageKind::AppendAnswer)),
        C::Client => (REPLICATION, Message(MessageKind::Request)),
        C::Majority | C::Election | C::NoOp | C::Availability => (ELECTION, Event(E::Leads)),
        C::ElectionTimeout | C::Candidate => (ELECTION, Event(E::Campaigns)),
        C::RequestVote => (ELECTION, Message(MessageKind::Vote)),
        C::Vote => (ELECTION, Event(E::Votes)),
        C::ElectionRestriction => (ELECTION, Event(E::RefusesVote)),
        C::SplitVote => (SPLIT_VOTE, State(votes_are_split)),
        C::ConsistencyCheck => (LOG_REPAIR, Event(E::RefusesAppend)),
        C::MatchIndex => (REPLICATION, Event(E::Commits)),
        C::LogMatching => (LOG_REPAIR, Event(E::Truncates)),
        C::CommitRule => (FIGURE_8, Event(E::Matched)),
        C::Snapshot => (SNAPSHOT, Event(E::InstallsSnapshot)),
        C::FailureModel => (RETRY, Event(E::Lost)),
        C::Crash => (RETRY, Event(E::Crash)),
        C::TimeOut => (RETRY, Event(E::TriesAgain)),
        C::Idempotent | C::ReplyCache => (RETRY, Event(E::AnswersFromCache)),
        C::Session => (RETRY, Event(E::Commits)),
        C::Partition => (PARTITION, Event(E::Partition)),
        C::PreVote => (PARTITION, Event(E::StartsPreVote)),
        C::CheckQuorum => (PARTITION, Event(E::StepsDown)),
        C::Term => (PARTITION, Event(E::AdoptsTerm)),
        C::Heartbeat => (OPERATIONS, Message(MessageKind::Heartbeat)),
        C::ReadIndex => (OPERATIONS, Event(E::ConfirmsLead)),
        C::Record => (OPERATIONS, Event(E::Torn)),
        C::Durable => (OPERATIONS, Event(E::Restart)),
        C::LeadershipTransfer => (OPERATIONS, Message(MessageKind::TimeoutNow)),
        C::MembershipChange => (OPERATIONS, Event(E::ChangesMembers)),
        C::UpdateQueue => (BATCH, Event(E::Queues)),
        C::Batching => (BATCH, State(leader_appends_a_batch)),
        C::JointConsensus => (TWO_MAJORITIES, Violation(PromiseId::CommittedStays)),
        C::SplitBrain => (SPLIT_BRAIN, Violation(PromiseId::SameOrder)),
        C::Linearizability | C::StaleRead => (STALE_READ, State(stale_value_is_shown)),
        C::Lease => (LEASE, Event(E::Shows)),
        C::ClockDrift => (SLOW_CLOCK, State(stale_value_is_shown)),
        C::ElectionSafety | C::Invariant => (TWO_LEADERS, Violation(PromiseId::OneLeaderPerTerm)),
        C::LeaderCompleteness => (OUTDATED_LEADER, Violation(PromiseId::CommittedStays)),
        C::Safety | C::Durability => (OUTDATED_LEADER, Violation(PromiseId::DoneIsKept)),
        C::StateMachineSafety => (OUTDATED_LEADER, Violation(PromiseId::SameOrder)),
        C::Liveness => (NO_QUORUM, Violation(PromiseId::ServesAgain)),
        C::AtMostOnce => (DOUBLE_PURCHASE, Violation(PromiseId::AtMostOnce)),
        C::ApplicationInvariant => (DOUBLE_SPENDING, Violation(PromiseId::MoneyAndGoods)),
        C::Latency | C::Percentile | C::Throughput | C::Load | C::Queue => {
            (OVERLOAD, State(requests_pile_up))
        }
        C::Bottleneck | C::Stateless => (WEB_SERVERS, State(database_is_saturated)),
    }
}

fn follower_is_writing(frame: &Frame) -> bool {
    let mut followers = frame.servers.iter().filter(|server| server.role == Role::Follower);
    followers.any(|server| server.durable_index < server.last_index)
}

fn votes_are_split(frame: &Frame) -> bool {
    frame.servers.iter().filter(|server| server.role == Role::Candidate && server.votes.len() == 2).count()
        == 2
}

fn leader_appends_a_batch(frame: &Frame) -> bool {
    let mut leaders = frame.servers.iter().filter(|server| server.role == Role::Leader);
    leaders.any(|server| server.last_index >= server.durable_index + 3)
}

fn stale_value_is_shown(frame: &Frame) -> bool {
    Shows::Violation(PromiseId::LatestIsLatest).holds(frame) && Shows::Event(EventKind::Sees).holds(frame)
}

fn requests_pile_up(frame: &Frame) -> bool {
    frame.hosts.iter().any(|host| host.cpu >= 99 && host.queue > 100 && host.p99_us.is_some())
}

fn database_is_saturated(frame: &Frame) -> bool {
    let load = |host: &Host| host.cpu.max(host.disk);
    frame.hosts.split_last().is_some_and(|(database, web_servers)| {
        load(database) >= 99 && web_servers.len() > 1 && web_servers.iter().all(|host| load(host) < 90)
    })
}

#[derive(Clone)]
pub struct Link {
    /// Relative to the glossary.
    pub url: String,
    /// The moment shows a broken promise.
    pub is_violation: bool,
}

/// The links are the same in every language, so the scripts are played only once.
static LINKS: LazyLock<BTreeMap<Concept, Result<Link>>> =
    LazyLock::new(|| Concept::ALL.iter().map(|concept| (*concept, find(*concept))).collect());

pub fn link(concept: Concept) -> Result<Link> {
    LINKS[&concept].as_ref().cloned().map_err(|why| anyhow!("the glossary entry `{}`: {why:#}", concept.id()))
}

/// Visits the time of each event, and the time at which its messages become visible.
fn find(concept: Concept) -> Result<Link> {
    let (script, shows) = moment(concept);
    let (start, end) = slide_run(script)?;
    let mut driver = Driver::new();
    let mut frame = stills::frame(&mut driver, ToWorker::Load(start.clone()))?;
    while !shows.holds(&frame) {
        if frame.at >= end {
            bail!("its script never shows it");
        }
        let at = frame.at + VISIBLE_AFTER;
        let next_line = if frame.has_cluster() {
            stills::frame(&mut driver, ToWorker::Step(Stride::Line))?.at
        } else {
            at
        };
        let at = at.min(next_line.round_up_to_ms().max(frame.at + Span::from_ms(1)));
        frame = stills::frame(&mut driver, ToWorker::Seek { at })?;
    }
    let page = start.lesson.map_or("sandbox/?view=raft&".to_string(), |lesson| format!("{lesson}/?"));
    let share = share::encode(&SharedRun { engine: ENGINE, start: Start { at: frame.at, ..start } });
    let url = format!("../{page}s={}", share.context("its run is too long for a link")?);
    Ok(Link { url, is_violation: worst(&frame.promises).is_some() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow; `cargo xtask test --full` runs it"]
    fn every_link_opens_at_a_moment_that_shows_its_concept() {
        let check = |concept: &Concept| -> Result<()> {
            let link = link(*concept)?;
            let shared = share::open(&link.url).map_err(|why| anyhow!("{why}"))?;
            let frame = stills::frame(&mut Driver::new(), ToWorker::Load(shared.start))?;
            let is_broken = frame.promises.iter().any(|promise| promise.verdict == Verdict::Broken);
            anyhow::ensure!(moment(*concept).1.holds(&frame), "{concept:?} is not shown");
            anyhow::ensure!(is_broken == link.is_violation, "{concept:?} has the wrong link text");
            Ok(())
        };
        let failures: Vec<String> = Concept::ALL
            .iter()
            .filter_map(|concept| check(concept).err())
            .map(|why| why.to_string())
            .collect();
        assert!(failures.is_empty(), "{failures:#?}");
    }
}
