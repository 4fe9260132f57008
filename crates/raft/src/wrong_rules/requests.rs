//! Mistakes in handling the requests and reads of clients.

use model::check::Check;
use model::ids::{Ask, ClientId, RequestNumber, ServerId};
use model::rules::{Bug, Dedupe, Expiry, Queue, Reads};
use model::sorted::{SortedMap, SortedSet};
use model::time::Time;

use crate::shop::Outcome;
use crate::{Body, Effect, Leader, Node, Note, Outbox, Payload, Reply, Request, Role};

impl Node {
    /// The wrong rule `writes=any-server`: this server appends the request to its own log, applies it
    /// and replies, all without replicating it first. Then it sends the entry to the others, which may
    /// already have another entry at that index.
    pub(crate) fn write_without_leading(&mut self, client: ClientId, request: Request, out: &mut Outbox) {
        let Request { number, first_outstanding, trade } = request;
        let dedupe = self.config.rules.dedupe;
        let mut payloads =
            vec![Payload::Request { client, number, trade, first_outstanding, dedupe, decided: None }];
        if !self.has_session(client, out.now()) {
            payloads.insert(0, Payload::Open { client });
        }
        let prev = self.log.last();
        let entries = self.new_entries(&payloads, out);
        self.append(None, entries.clone(), out);
        let last = self.log.last().index;
        out.note(Note::CommitsAlone { upto: last });
        self.raise_commit_index(last, true, out);
        if let Some(outcome) = self.sessions.saved_reply(client, number) {
            out.push(Effect::Reply { client, ask: Ask::Request(number), reply: Reply::Outcome(outcome) });
        }
        self.send_to_all(&Body::AppendEntries { prev, entries, leader_commit: last }, out);
    }

    /// The wrong rule `queue=many-writers`: decides the request based on the current accounts, and
    /// appends it together with that decision.
    pub(crate) fn decide_and_append(&mut self, client: ClientId, request: Request, out: &mut Outbox) {
        let (number, outcome) =
            (request.number, self.shop.check(client.owner(), request.trade, &self.config.rules));
        out.note(Note::DecidesBeforeWriting { client, number, outcome });
        self.accept_request(client, number, out);
        self.append_requests(&[(client, request)], Some(outcome), out);
    }

    /// `dedupe=leader-memory`: the leader saves its replies, but in its own memory only.
    pub(crate) fn remember(&mut self, client: ClientId, number: RequestNumber, outcome: Option<Outcome>) {
        if self.config.rules.dedupe == Dedupe::LeaderMemory
            && let (Role::Leader(leader), Some(outcome)) = (&mut self.role, outcome)
            && leader.waiting.contains(&(client, number))
        {
            leader.remembered.insert((client, number), outcome);
        }
    }

    /// `dedupe=leader-memory`: the replies to a client that only this leader has saved.
    pub(crate) fn remembered_replies(&self, client: ClientId) -> Option<SortedMap<RequestNumber, Outcome>> {
        let Role::Leader(leader) = &self.role else { return None };
        let own = leader.remembered.iter().filter(|((whose, _), _)| *whose == client);
        (self.config.rules.dedupe == Dedupe::LeaderMemory)
            .then(|| own.map(|((_, number), outcome)| (*number, *outcome)).collect())
    }

    /// The outcome that a retry gets: the saved one, except under [`Bug::RepeatsAlwaysSucceed`].
    pub(crate) fn repeated_outcome(&self, saved: Outcome, out: &mut Outbox) -> Outcome {
        out.skips(self.config.rules.dedupe == Dedupe::LeaderMemory, Check::ReplicatedCache);
        if out.skips(self.has(Bug::RepeatsAlwaysSucceed), Check::SameReply) { Outcome::Done } else { saved }
    }

    /// Tells observers which checks a new request will not get.
    pub(crate) fn note_skipped_request_checks(&self, out: &mut Outbox) {
        let rules = &self.config.rules;
        out.skips(rules.dedupe == Dedupe::Off, Check::LookInCache);
        out.skips(rules.dedupe == Dedupe::AtPropose, Check::CheckOnApply);
        out.skips(rules.queue == Queue::AnswerOnEnqueue, Check::NoEarlyReply);
    }

    /// [`Bug::SaysDoneOnStepDown`]: a leader that steps down tells all waiting clients that they have succeeded.
    pub(crate) fn say_done_on_step_down(&self, leader: &Leader, out: &mut Outbox) {
        if out.skips(self.has(Bug::SaysDoneOnStepDown), Check::NoEarlyReply) {
            for (client, number) in leader.waiting.iter() {
                let (ask, reply) = (Ask::Request(*number), Reply::Outcome(Outcome::Done));
                out.push(Effect::Reply { client: *client, ask, reply });
            }
        }
    }

    /// The time that decides which sessions expire when an entry is applied. It should be `stamp`, which
    /// the leader has written into the entry, and not `now`, the time on this server's own clock.
    pub(crate) fn session_time(&self, stamp: Time, now: Time) -> Time {
        match self.config.rules.expiry {
            Expiry::LoggedTime => stamp,
            Expiry::LocalClock => now,
        }
    }

    /// Under these wrong rules, the leader skips the confirmation and assumes that it has not been
    /// replaced. Its last quorum check found a majority, but that majority may have elected another
    /// leader since.
    pub(crate) fn skips_leadership_check(&self) -> bool {
        self.config.rules.reads == Reads::Unconfirmed || self.has(Bug::TrustsLastQuorumCheck)
    }

    /// Whether a leader may answer a read after `count` servers, including itself, have acknowledged a
    /// round of heartbeats. They should be a majority.
    pub(crate) fn may_answer_reads(&self, count: u8, living: &SortedSet<ServerId>) -> bool {
        match self.config.rules.bug {
            _ if self.skips_leadership_check() => count > 0,
            Bug::ReadQuorumTooSmall => self.are_enough_of(count + 1, living),
            _ => self.are_enough_of(count, living),
        }
    }
}
