//! Finds a fact that says more than an event's line of the event list, or that several servers can share, as in
//! "B and C refuse A". Nothing here changes the ledger, or decides whether the event is a step.

use model::command::{Command, partition_sides};
use model::frame::{EventKind, Fact, Line, MessageKind, Objection};
use model::ids::{Endpoint, EntryId, Index, RequestNumber, ServerId, Term};
use raft::{ChangeRefusal, Note, StepDown, VoteRefusal};
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

use crate::ChangeTracker;
use crate::ledger::Ledger;
use crate::steps::{self, routine, state};

pub(super) fn of(
    sim: &Sim,
    event: &TraceEvent,
    line: &Line,
    changes: &ChangeTracker,
    ledger: &Ledger,
) -> Option<Fact> {
    if let Cause::Command(Command::Partition { groups, .. }) = &event.cause {
        return cut_off(sim, groups);
    }
    if let Cause::Command(Command::TimeOut { server }) = event.cause {
        let why = state::obstacle(sim, server)?;
        return Some(Fact::CannotCampaign { server, why });
    }
    if let Some(fact) = lost_reply(sim, event, ledger) {
        return Some(fact);
    }

    // Prefer the last note, which is the consequence of the others.
    event.details.iter().rev().find_map(|detail| match detail {
        Detail::Noted { server, note } => of_note(sim, line.kind, *server, note, changes, ledger),
        _ => None,
    })
}

/// Names the smaller side of a partition. `None` unless there are exactly two sides.
fn cut_off(sim: &Sim, groups: &[Vec<ServerId>]) -> Option<Fact> {
    let mut sides = partition_sides(groups, &sim.server_ids());
    sides.retain(|side| !side.is_empty());

    let [first, second] = sides.as_slice() else { return None };
    // Of two equal sides, the picture marks the one with the first server.
    let smaller = std::cmp::min_by_key(first, second, |side| (side.len(), side.iter().min().copied()));
    Some(Fact::CutOff { servers: smaller.clone() })
}

/// `None` unless the event loses the reply to a purchase.
fn lost_reply(sim: &Sim, event: &TraceEvent, ledger: &Ledger) -> Option<Fact> {
    let message = steps::arrival(event)?;
    let Endpoint::Client(client) = message.to else { return None };
    if !message.is_lost || message.kind != MessageKind::Answer {
        return None;
    }

    // If the customer is waiting for a read, the reply may belong to that instead.
    let customer = sim.clients().iter().find(|customer| customer.id == client)?;
    if customer.reading.is_some_and(|read| read.waiting.is_some()) {
        return None;
    }

    let (RequestNumber(number), _) = ledger.newest_sale(client)?;
    Some(Fact::LosesReply { client, number })
}

fn of_note(
    sim: &Sim,
    line_kind: EventKind,
    server: ServerId,
    note: &Note,
    changes: &ChangeTracker,
    ledger: &Ledger,
) -> Option<Fact> {
    let has_led = ledger.leaders.contains(&server);
    match *note {
        // These are told whatever the line is about.
        Note::Truncates { from, is_conflict, .. } => {
            deletion(sim, server, from, is_conflict, changes, ledger)
        }
        Note::RejectsOldTerm { from, theirs, .. } => {
            Some(Fact::RefusesOldTerm { servers: vec![server], sender: from, term: theirs.0 })
        }
        Note::StepsDown { why: StepDown::NewerTerm } if has_led => {
            Some(Fact::Deposed { server, term: sim.node(server)?.term().0 })
        }
        Note::RefusesChange { why: ChangeRefusal::NothingCommittedYet } => {
            Some(Fact::PostponesChange { leader: server })
        }

        // These are told only if the line is about them.
        Note::Leads { term, votes } if line_kind == EventKind::Leads => state::win(sim, server, term, votes),
        Note::CountsVote { from, is_pre_vote: false, .. }
            if line_kind == EventKind::CountsVote && from == server =>
        {
            state::campaign(sim, server, false).filter(|fact| routine::is_worth_telling(sim, fact))
        }
        Note::Appends { first, .. } if line_kind == EventKind::Appends && !has_led => {
            let is_already_committed = first <= sim.node(server)?.commit_index();
            is_already_committed.then(|| Fact::CatchesUp { servers: vec![server] })
        }
        Note::Votes { candidate, earlier, mine, theirs, .. } if line_kind == EventKind::Votes => {
            if earlier.is_some_and(|earlier| earlier != candidate) {
                Some(Fact::VotesTwice { server, candidate })
            } else if theirs.term > mine.term {
                Some(Fact::VotesForNewer { server, candidate })
            } else {
                None
            }
        }
        Note::RefusesVote { candidate, why, .. } if line_kind == EventKind::RefusesVote => {
            Some(Fact::Refuses { servers: vec![server], candidate, why: objection(sim, server, why)? })
        }
        _ => None,
    }
}

/// A server truncates its log, beginning with the entry `from`. That is told if it resolves a conflict or deletes a sale.
fn deletion(
    sim: &Sim,
    server: ServerId,
    from: EntryId,
    is_conflict: bool,
    changes: &ChangeTracker,
    ledger: &Ledger,
) -> Option<Fact> {
    let last_index = sim.node(server)?.log().last().index.0;
    let mut trades = changes.remembered(server).entries_from(from.index);
    trades.retain(|entry| entry.item.is_some());

    // Without a conflict, the same message may have brought the entries back.
    if !is_conflict {
        trades.retain(|entry| entry.index > last_index);
    }

    // If sales are among the deleted trades, name only those.
    let is_sold = trades.iter().any(|entry| ledger.is_sold(entry));
    if is_sold {
        trades.retain(|entry| ledger.is_sold(entry));
    } else if !is_conflict {
        return None;
    }

    let has_led = ledger.leaders.contains(&server);
    let majority = trades.first().and_then(|trade| majority_with(sim, server, trade));
    Some(Fact::Deletes {
        servers: vec![server],
        term: from.term.0,
        trades,
        has_led,
        is_sold,
        is_late: false,
        majority,
    })
}

/// How many servers had saved an entry before `deleter` removed it, including those that are down. `None` unless
/// that is a majority.
fn majority_with(sim: &Sim, deleter: ServerId, entry: &model::frame::Entry) -> Option<u8> {
    let id = EntryId { term: Term(entry.term), index: Index(entry.index) };
    let holders = sim.servers().filter(|(server, state)| {
        *server == deleter || state.disk.stored().records.iter().any(|record| record.entry.id == id)
    });
    let copies = holders.count() as u8;
    (2 * copies > sim.node(deleter)?.members().count()).then_some(copies)
}

fn objection(sim: &Sim, voter: ServerId, refusal: VoteRefusal) -> Option<Objection> {
    match refusal {
        VoteRefusal::VotedFor(_) => Some(Objection::HasVoted),
        VoteRefusal::LogBehind { .. } => Some(Objection::LogBehind),
        VoteRefusal::LeaderAlive | VoteRefusal::Lease => {
            let leader = sim.node(voter)?.leader();
            Some(if leader == Some(voter) { Objection::Leads } else { Objection::HasLeader(leader) })
        }
        VoteRefusal::OldTerm => None,
    }
}
