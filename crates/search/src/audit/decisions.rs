//! Each decision must rest on messages that were really sent, in the right term, by enough members.

use model::ids::{Index, ServerId, Term};
use model::rules::{PreVote, Reads};
use raft::{Entry, Node, Note, Payload};
use simulation::promise::{is_majority, members_in_log};
use simulation::sim::{Sim, TraceEvent};

use super::{Audit, Checked, ROUNDING_US, ensure};

impl Audit {
    pub(super) fn check_decision(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        id: ServerId,
        note: &Note,
    ) -> Checked {
        // The server has halted or left in this event.
        let Some(node) = sim.node(id) else { return Ok(()) };
        let has_note = |is_it: fn(&Note) -> bool| event.notes().any(|(_, note)| is_it(note));
        let timer_set = sim.server(id).election_timer().map(|timer| timer.set);
        let clock = sim.server(id).clock.reading(event.at);
        let has_leases = sim.rules().reads == Reads::Lease;
        let (term, before) =
            (self.terms.entry(node.term()).or_default(), self.servers.entry(id).or_default());
        let hears_leader = before
            .heard_leader
            .is_some_and(|at| clock.since(at).us() + ROUNDING_US < sim.options().election.us());
        match *note {
            Note::AcceptsAppend { leader, .. } | Note::RefusesAppend { leader, .. } => {
                before.heard_leader = Some(clock);
                ensure(term.leader == Some(leader), "a server follows only its term's leader")?;
                ensure(timer_set == Some(event.at), "the leader's message restarts the election timer")?;
            }
            Note::TimesOut { .. } | Note::Recovers { .. } if !has_leases => before.heard_leader = None,
            // No term has reached its disk, so it has never answered a leader.
            Note::Recovers { .. } if node.term() == Term(0) => before.heard_leader = None,
            Note::TimesOut { .. } | Note::WouldVote { .. } => {
                ensure(!hears_leader, "a server that hears a leader supports no election")?
            }
            Note::Campaigns { .. } => {
                before.heard_leader = None;
                term.candidates.insert(id, node.log().last());
                ensure(
                    sim.rules().pre_vote == PreVote::Off || self.may_campaign(node),
                    "a campaign follows a majority of pre-votes",
                )?;
            }
            Note::Votes { candidate, is_transfer, .. } => {
                let is_up_to_date =
                    term.candidates.get(&candidate).is_some_and(|last| *last >= node.log().last());
                ensure(is_up_to_date, "a vote goes to an up-to-date candidate of the term")?;
                ensure(timer_set == Some(event.at), "a vote restarts the election timer")?;
                ensure(!(has_leases && hears_leader) || is_transfer, "a follower respects the lease")?;
                ensure(
                    !is_transfer || self.is_successor(candidate, node.term()),
                    "only a leader begins a transfer",
                )?;
            }
            Note::RefusesVote { .. } if !has_note(|note| matches!(note, Note::StepsDown { .. })) => {
                ensure(
                    before.timer_set.is_none() || timer_set == before.timer_set,
                    "a refusal leaves the election timer alone",
                )?;
            }
            Note::Leads { .. } => {
                term.leader = Some(id);
                let voters = self.terms[&node.term()]
                    .votes
                    .iter()
                    .filter(|(_, vote)| **vote == id)
                    .map(|(voter, _)| *voter);
                ensure(self.has_majority(node, voters, true), "a leader has the votes of a majority")?;
            }
            Note::CommitIndexRises { commit_index, decided: true, .. } => {
                self.check_commit(node, commit_index)?
            }
            Note::Applies { entry: Entry { id, payload: Payload::Members(members), .. }, .. } => {
                _ = self.member_lists.insert(id.index, members)
            }
            Note::ChangesMembers { .. } => {
                let uncommitted = node.log().entries_from(node.commit_index().next());
                let changes = uncommitted.iter().filter(|entry| matches!(entry.payload, Payload::Members(_)));
                ensure(changes.count() <= 1, "members change one at a time")?;
                ensure(
                    is_of_own_term(node, node.commit_index()),
                    "a new leader commits before it changes the members",
                )?;
            }
            Note::ConfirmsLead { client, number } => {
                _ = term.reads.entry((client, number)).or_insert(event.at)
            }
            Note::Shows { client, number, latest: true, .. } => {
                ensure(
                    is_of_own_term(node, node.last_applied()),
                    "a new leader commits before it answers a read",
                )?;
                let term = &self.terms[&node.term()];
                let arrival = term.reads.get(&(client, number));
                let later =
                    term.heartbeat_replies.iter().filter(|(_, at)| arrival.is_some_and(|it| *at >= it));
                let is_confirmed = self.has_majority(node, later.map(|(follower, _)| *follower), true);
                ensure(
                    is_confirmed || has_note(|note| matches!(note, Note::UsesLease { .. })),
                    "a majority confirms a read after its arrival",
                )?;
            }
            // `check_lease` compares this answer with the replies that were sent. The answer is that after the event,
            // so it says nothing about the read if a change of the members has followed, which needs another majority.
            Note::UsesLease { .. } if !has_note(|note| matches!(note, Note::ChangesMembers { .. })) => {
                ensure(sim.lease_left(id).is_some(), "a lease is used only while it lasts")?
            }
            _ => {}
        }
        Ok(())
    }

    fn may_campaign(&self, node: &Node) -> bool {
        let id = node.config().id;
        let willing = self.servers[&id].pre_vote.and_then(|round| self.pre_votes.get(&(id, round)));
        self.is_successor(id, node.term())
            || self.has_majority(node, willing.into_iter().flat_map(|it| it.iter().copied()), true)
    }

    /// Whether the previous term's leader has told this server to campaign.
    fn is_successor(&self, id: ServerId, term: Term) -> bool {
        self.terms.get(&Term(term.0 - 1)).is_some_and(|previous| previous.successors.contains(&id))
    }

    fn check_commit(&mut self, node: &Node, index: Index) -> Checked {
        self.committed = self.committed.max(index);
        ensure(
            index < node.log().start().index || is_of_own_term(node, index),
            "a leader counts copies only of its own term's entries",
        )?;
        let holders = self.terms[&node.term()].acknowledged.iter().filter(|(_, upto)| **upto >= index);
        let is_stored = self.has_majority(node, holders.map(|(id, _)| *id), node.log().durable() >= index);
        ensure(is_stored, "a majority has acknowledged a committed entry, and has it on disk")
    }

    /// One event can decide something and then change the members, so the lists before and after it both count.
    pub(super) fn has_majority(
        &self,
        node: &Node,
        others: impl Iterator<Item = ServerId>,
        counts_itself: bool,
    ) -> bool {
        let id = node.config().id;
        let servers: raft::Members = others.chain(counts_itself.then_some(id)).collect();
        let before = self.servers.get(&id).and_then(|server| server.members);
        before.into_iter().chain([members_in_log(node)]).any(|members| is_majority(servers.iter(), members))
    }
}

fn is_of_own_term(node: &Node, index: Index) -> bool {
    node.log().id_at(index).is_some_and(|entry| entry.term == node.term())
}
