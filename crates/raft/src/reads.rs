//! Reads: the leader returns the latest value only when it is sure that it still leads.
//!
//! A leader may have been replaced without noticing, and then its accounts are out of date. So before it
//! answers a read, it sends a round of heartbeats and waits until a majority has answered. That proves
//! that no other leader had been elected when the read arrived, so nothing newer can have been committed
//! elsewhere. It answers from its current accounts, which include everything that was committed when the
//! read arrived (Raft dissertation, section 6.4).
//!
//! A new leader also has to wait until an entry of its own generation is committed. Only then does it
//! know everything that earlier leaders have committed.
//!
//! A client that accepts stale values may ask any server. The reply names the last entry that it
//! reflects.

use std::collections::BTreeMap;

use model::ids::{Ask, ClientId, Round, ServerId, ViewNumber};
use model::rules::{Bug, Reads};

use super::effect::{Effect, Outbox, Reply, View};
use super::note::Note;
use super::{Node, Role};

/// Reads that are waiting for the leader to confirm its leadership.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PendingViews {
    /// Each read waits for a majority to answer this round of heartbeats, or a later one.
    waiting: Vec<(ClientId, ViewNumber, Round)>,
    /// The newest round that each follower has answered.
    answered: BTreeMap<ServerId, Round>,
}

impl Node {
    /// Handles a client's read of its account.
    pub(super) fn receive_view(
        &mut self,
        client: ClientId,
        number: ViewNumber,
        latest: bool,
        out: &mut Outbox,
    ) {
        if !latest {
            return self.reply_with_account(client, number, false, out);
        }
        match self.config.rules.reads {
            Reads::AnyServer => self.reply_with_account(client, number, true, out),
            _ if !self.is_leader() => self.redirect(client, Ask::View(number), out),
            _ => self.read_latest(client, number, out),
        }
    }

    /// The leader answers as soon as it is sure that its accounts are the latest.
    fn read_latest(&mut self, client: ClientId, number: ViewNumber, out: &mut Outbox) {
        if !self.skips_leadership_check() {
            out.note(Note::ConfirmsLead { client, number });
            self.begin_round(out);
        }
        if let Role::Leader(leader) = &mut self.role {
            leader.views.waiting.push((client, number, leader.round));
        }
        // A cluster of one server needs no answers.
        self.answer_confirmed_views(out);
    }

    fn begin_round(&mut self, out: &mut Outbox) {
        if let Role::Leader(leader) = &mut self.role {
            leader.round = leader.round.next();
        }
        self.send_heartbeats(out);
    }

    /// Under these wrong rules, the leader skips the confirmation and assumes that it has not been
    /// replaced. Its last quorum check found a majority, but that majority may have elected another
    /// leader since.
    pub(super) fn skips_leadership_check(&self) -> bool {
        self.config.rules.reads == Reads::Unconfirmed || self.has(Bug::TrustsLastQuorumCheck)
    }

    /// A follower has answered a round of heartbeats.
    pub(super) fn confirm_round(&mut self, from: ServerId, round: Round, out: &mut Outbox) {
        let Role::Leader(leader) = &mut self.role else { return };
        let newest = leader.views.answered.entry(from).or_default();
        *newest = (*newest).max(round);
        self.answer_confirmed_views(out);
    }

    /// Answers all reads whose round of heartbeats a majority has answered.
    pub(super) fn answer_confirmed_views(&mut self, out: &mut Outbox) {
        let Role::Leader(leader) = &self.role else { return };
        if leader.views.waiting.is_empty() || !self.has_committed_in_own_generation() {
            return;
        }
        let answers = |round: Round| {
            let has_answered =
                |(peer, answered): &(&ServerId, &Round)| **answered >= round && self.members.contains(**peer);
            leader.views.answered.iter().filter(has_answered).count() as u8 + self.own_vote()
        };
        let is_confirmed = |round: Round| self.may_answer_reads(answers(round), &leader.living);
        let ready: Vec<(ClientId, ViewNumber, Round)> =
            leader.views.waiting.iter().filter(|(_, _, round)| is_confirmed(*round)).copied().collect();
        if let Some((_, _, round)) = ready.first().filter(|_| !self.skips_leadership_check()) {
            out.note(Note::ConfirmsRead { answers: answers(*round), servers: self.members.count() });
        }
        if let Role::Leader(leader) = &mut self.role {
            leader.views.waiting.retain(|view| !ready.contains(view));
        }
        for (client, number, _) in ready {
            self.reply_with_account(client, number, true, out);
        }
    }

    /// Whether this server, as leader, knows everything that earlier leaders have committed.
    pub fn has_committed_in_own_generation(&self) -> bool {
        self.log.id_at(self.mark).is_some_and(|id| id.generation == self.generation)
    }

    /// Tells the clients that wait for the latest value that this server no longer leads.
    pub(super) fn redirect_views(views: &PendingViews, leader: Option<ServerId>, out: &mut Outbox) {
        for (client, number, _) in &views.waiting {
            let ask = Ask::View(*number);
            out.push(Effect::Reply { client: *client, ask, reply: Reply::NotLeader { leader } });
        }
    }

    fn reply_with_account(&self, client: ClientId, number: ViewNumber, latest: bool, out: &mut Outbox) {
        let account = self.shop.accounts().get(&client.owner()).cloned().unwrap_or_default();
        let as_of = self.applied;
        out.note(Note::Shows { client, number, as_of, latest });
        let reply = Reply::View(View { as_of, account });
        out.push(Effect::Reply { client, ask: Ask::View(number), reply });
    }
}
