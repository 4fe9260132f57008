//! Test fixture for the promise checkers. It provides a small simulated cluster and constructors for
//! synthetic events, so that each checker can be tested in isolation.

use super::Check;
use crate::sim::{Answer, Cause, Detail, Options, Sim, TraceEvent};
use model::clause::Clause;
use model::command::Command;
use model::ids::{ClientId, EntryId, Index, RequestNumber, ServerId, Term};
use model::rules::{Dedupe, LogRule, Rules};
use model::shop::Item;
use model::time::Time;
use raft::shop::{Goods, Outcome, Trade};
use raft::{Entry, Note, Payload, Role};

pub(super) const CHEOLSU: ClientId = ClientId::of_customer(1);
pub(super) const YEONGHUI: ClientId = ClientId::of_customer(2);
pub(super) const FIRST: RequestNumber = RequestNumber(1);

/// One sword for 10,000 won.
pub(super) const BUY: Trade = Trade::Buy(Goods { item: Item::LegendarySword, count: 1 });

/// Three servers: a leader, a follower, and one that was down from the beginning and has just
/// started with an empty log.
pub(super) struct Fixture {
    pub sim: Sim,
    pub leader: ServerId,
    pub follower: ServerId,
    pub lagging: ServerId,
}

/// A cluster in which Cheolsu has bought a sword.
pub(super) fn fixture() -> Fixture {
    Fixture::with_rules(Rules::default())
}

/// A cluster in which Cheolsu has bought a sword and a snapshot has replaced the log.
pub(super) fn fixture_with_snapshot() -> Fixture {
    Fixture::new(Options { snapshot_every: 3, ..Options::default() }, Rules::default(), 1)
}

/// A fresh cluster whose servers overwrite their accounts in place instead of keeping a log.
pub(super) fn without_log(servers: u8) -> Sim {
    let rules = Rules { log: LogRule::InPlace, ..Rules::default() };
    Sim::new(Options { servers, ..Options::default() }, rules, 1, Time::ZERO)
}

impl Fixture {
    pub(super) fn with_rules(rules: Rules) -> Fixture {
        Fixture::new(Options::default(), rules, 1)
    }

    pub(super) fn new(options: Options, rules: Rules, seed: u32) -> Fixture {
        let mut sim = Sim::new(Options { servers: 3, ..options }, rules, seed, Time::ZERO);
        let lagging = ServerId::new(2);
        execute(&mut sim, Command::Crash { server: lagging });
        let leader = until_served(&mut sim);
        let item = Item::LegendarySword;
        execute(&mut sim, Command::Buy { client: CHEOLSU, item, count: None, server: Some(leader) });
        let follower = ServerId::new(1 - leader.index());
        while applied(&sim, follower) < Index(3) {
            sim.step();
        }
        execute(&mut sim, Command::Restart { server: lagging });
        Fixture { sim, leader, follower, lagging }
    }

    /// An entry of the leader's log.
    pub(super) fn entry(&self, index: u64) -> Entry {
        let log = self.sim.server(self.leader).node.as_ref().expect("it leads").log();
        *log.get(Index(index)).expect("the log reaches this far")
    }

    /// The leader's term and the next one.
    pub(super) fn terms(&self) -> (Term, Term) {
        let this = self.sim.server(self.leader).node.as_ref().expect("it leads").term();
        (this, this.next())
    }
}

/// The index of Cheolsu's purchase, after the leader's first entry and the opening of his session.
pub(super) const PURCHASE: u64 = 3;

pub(super) fn execute(sim: &mut Sim, command: Command) {
    assert!(sim.execute(&command).is_ok(), "{command:?}");
}

fn applied(sim: &Sim, server: ServerId) -> Index {
    sim.server(server).node.as_ref().expect("it is up").last_applied()
}

/// Runs the simulation until a leader has committed an entry of its own term.
pub(super) fn until_served(sim: &mut Sim) -> ServerId {
    loop {
        sim.step();
        let serves = sim.servers().find(|(_, server)| {
            server.node.as_ref().is_some_and(|node| {
                matches!(node.role(), Role::Leader(_)) && node.has_committed_in_own_term()
            })
        });
        if let Some((leader, _)) = serves {
            return leader;
        }
    }
}

/// Feeds events to a fresh check and returns its verdict on the last one. All others must pass.
pub(super) fn run_check<C: Check + Default>(sim: &Sim, events: &[Vec<Detail>]) -> Result<(), Clause> {
    let mut check = C::default();
    let (last, before) = events.split_last().expect("there are events");
    for event in before {
        assert_eq!(see(&mut check, sim, event), Ok(()), "only the last event may fail: {event:?}");
    }
    see(&mut check, sim, last)
}

fn see(check: &mut impl Check, sim: &Sim, details: &[Detail]) -> Result<(), Clause> {
    let cause = Cause::SyncReported { server: ServerId::new(0) };
    let event = TraceEvent { number: 1, at: sim.now(), cause, details: details.to_vec() };
    let seen = details.iter().try_for_each(|detail| check.see(sim, detail));
    seen.and(check.after(sim, &event))
}

/// An entry of the first term.
pub(super) fn entry(index: u64, payload: Payload) -> Entry {
    Entry { id: id(1, index), stamp: Time::ZERO, payload }
}

pub(super) fn id(term: u64, index: u64) -> EntryId {
    EntryId { term: Term(term), index: Index(index) }
}

pub(super) fn request(client: ClientId, number: RequestNumber) -> Payload {
    Payload::Request {
        client,
        number,
        trade: BUY,
        first_outstanding: number,
        dedupe: Dedupe::Replicated,
        decided: None,
    }
}

pub(super) fn noted(server: ServerId, note: Note) -> Detail {
    Detail::Noted { server, note }
}

/// The detail for a server applying an entry. If the entry is a trade, it succeeds.
pub(super) fn applies(server: ServerId, entry: Entry) -> Detail {
    let outcome = matches!(entry.payload, Payload::Request { .. }).then_some(Outcome::Done);
    noted(server, Note::Applies { entry, outcome, duplicate: false })
}

/// The details for a leader committing an entry.
pub(super) fn commits(server: ServerId, entry: Entry) -> Vec<Detail> {
    let rises = Note::CommitIndexRises { commit_index: entry.id.index, decided: true, holders: 3 };
    vec![noted(server, rises), applies(server, entry)]
}

pub(super) fn leads(server: ServerId, term: Term) -> Detail {
    noted(server, Note::Leads { term, votes: 2 })
}

pub(super) fn asked(client: ClientId, attempt: u32) -> Detail {
    Detail::Asked { client, number: FIRST, trade: BUY, server: ServerId::new(0), attempt }
}

pub(super) fn learned(client: ClientId, answer: Answer) -> Detail {
    Detail::Learned { client, number: FIRST, trade: BUY, answer, from: Some(ServerId::new(0)) }
}

/// Cheolsu gives up without a reply.
pub(super) fn gave_up() -> Detail {
    Detail::Learned { client: CHEOLSU, number: FIRST, trade: BUY, answer: Answer::Unknown, from: None }
}
