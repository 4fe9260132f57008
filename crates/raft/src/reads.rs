//! Reads: the leader returns the latest value only when it is sure that it still leads.
//!
//! A leader may have been replaced without noticing, and then its accounts are out of date. So before it
//! answers a read, it sends a round of heartbeats and waits until a majority has answered. That proves
//! that no other leader had been elected when the read arrived, so nothing newer can have been committed
//! elsewhere. It answers from its current accounts, which include everything that was committed when the
//! read arrived (Raft dissertation, section 6.4).
//!
//! A new leader also has to wait until an entry of its own term is committed. Only then does it
//! know everything that earlier leaders have committed.
//!
//! A [`lease`](super::lease) saves the round of heartbeats, but relies on clocks.
//!
//! A client that accepts stale values may ask any server. The reply names the last entry that it
//! reflects.

use model::ids::{Ask, ClientId, ReadNumber, Round, ServerId};
use model::rules::{Bug, Reads};
use model::shop::ReadTarget;
use model::sorted::SortedMap;

use super::effect::{Effect, Outbox, ReadResult, Reply};
use super::note::Note;
use super::{Node, Role};

/// A client's read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Read {
    pub client: ClientId,
    pub number: ReadNumber,
    pub target: ReadTarget,
}

/// Reads that are waiting for the leader to confirm its leadership.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct PendingReads {
    /// Each read waits for a majority to answer this round of heartbeats, or a later one.
    waiting: Vec<(Read, Round)>,
    /// The newest round that each follower has answered.
    answered: SortedMap<ServerId, Round>,
}

impl Node {
    /// Whether this leader has reads that it has not answered yet.
    pub fn has_pending_reads(&self) -> bool {
        matches!(&self.role, Role::Leader(leader) if !leader.reads.waiting.is_empty())
    }

    /// Handles a client's read of its account or of the stock.
    pub(super) fn receive_read(&mut self, read: Read, latest: bool, out: &mut Outbox) {
        if !latest {
            return self.reply_with_account(read, false, out);
        }
        if self.has_wrong_rule(Reads::AnyServer) {
            return self.reply_with_account(read, true, out);
        }
        if self.is_leader() {
            self.read_latest(read, out)
        } else {
            self.redirect(read.client, Ask::Read(read.number), out)
        }
    }

    /// The leader answers as soon as it is sure that its accounts are the latest.
    fn read_latest(&mut self, read: Read, out: &mut Outbox) {
        if self.has_wrong_rule(Reads::Unconfirmed) || self.has_wrong_rule(Bug::TrustsLastQuorumCheck) {
            return self.wait_for_round(read, out);
        }
        if let Some(left) = self.lease_left(out.now()) {
            out.note(Note::UsesLease { left });
            return self.reply_with_account(read, true, out);
        }
        out.note(Note::ConfirmsLead { client: read.client, number: read.number });
        self.begin_round(out);
        self.wait_for_round(read, out);
    }

    fn wait_for_round(&mut self, read: Read, out: &mut Outbox) {
        if let Role::Leader(leader) = &mut self.role {
            leader.reads.waiting.push((read, leader.round));
        }
        // A cluster of one server needs no answers.
        self.answer_confirmed_reads(out);
    }

    pub(super) fn begin_round(&mut self, out: &mut Outbox) {
        if let Role::Leader(leader) = &mut self.role {
            leader.round = leader.round.next();
        }
        self.record_round(out.now());
        self.send_heartbeats(out);
    }

    /// A follower has answered a round of heartbeats.
    pub(super) fn confirm_round(&mut self, from: ServerId, round: Round, out: &mut Outbox) {
        let Role::Leader(leader) = &mut self.role else { return };
        let newest = leader.reads.answered.get_or_default(from);
        *newest = (*newest).max(round);
        self.answer_confirmed_reads(out);
    }

    /// How many members have answered this round of heartbeats or a later one, the leader included.
    fn answers_to(&self, round: Round) -> u8 {
        let Role::Leader(leader) = &self.role else { return 0 };
        let has_answered =
            |(peer, answered): &(&ServerId, &Round)| **answered >= round && self.members.contains(**peer);
        leader.reads.answered.iter().filter(has_answered).count() as u8 + self.own_vote()
    }

    /// Whether a majority has answered this round of heartbeats.
    pub(super) fn is_confirmed(&self, round: Round) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let mut answers = self.answers_to(round);
        if self.has_wrong_rule(Reads::Unconfirmed) || self.has_wrong_rule(Bug::TrustsLastQuorumCheck) {
            return answers > 0;
        }
        if self.has_wrong_rule(Bug::ReadQuorumTooSmall) {
            answers += 1;
        }
        self.are_enough_of(answers, &leader.living)
    }

    /// Answers all reads whose round of heartbeats a majority has answered.
    pub(super) fn answer_confirmed_reads(&mut self, out: &mut Outbox) {
        let Role::Leader(leader) = &self.role else { return };
        if leader.reads.waiting.is_empty() || !self.has_committed_in_own_term() {
            return;
        }
        let ready: Vec<(Read, Round)> =
            leader.reads.waiting.iter().filter(|(_, round)| self.is_confirmed(*round)).copied().collect();
        if self.has_wrong_rule(Reads::Unconfirmed) || self.has_wrong_rule(Bug::TrustsLastQuorumCheck) {
            // Nothing was confirmed.
        } else if let Some((_, round)) = ready.first() {
            out.note(Note::ConfirmsRead { answers: self.answers_to(*round), servers: self.members.count() });
        }
        if let Role::Leader(leader) = &mut self.role {
            leader.reads.waiting.retain(|read| !ready.contains(read));
        }
        for (read, _) in ready {
            self.reply_with_account(read, true, out);
        }
    }

    /// Whether this server, as leader, knows everything that earlier leaders have committed.
    pub fn has_committed_in_own_term(&self) -> bool {
        self.log.id_at(self.commit_index).is_some_and(|id| id.term == self.term)
    }

    /// Tells the clients that wait for the latest value that this server no longer leads.
    pub(super) fn redirect_reads(reads: &PendingReads, leader: Option<ServerId>, out: &mut Outbox) {
        for (Read { client, number, .. }, _) in &reads.waiting {
            let ask = Ask::Read(*number);
            out.push(Effect::Reply { client: *client, ask, reply: Reply::NotLeader { leader } });
        }
    }

    fn reply_with_account(&self, read: Read, latest: bool, out: &mut Outbox) {
        let Read { client, number, target } = read;
        let account = self.shop.accounts().get(&target.owner(client.owner())).cloned().unwrap_or_default();
        let as_of = self.last_applied;
        out.note(Note::Shows { client, number, as_of, latest, target });
        let reply = Reply::Read(ReadResult { as_of, account, target });
        out.push(Effect::Reply { client, ask: Ask::Read(number), reply });
    }
}
