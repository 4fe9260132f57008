//! Singular update queue: all requests go through one queue, and a single worker appends them to the log
//! in order.
//!
//! The leader accepts requests while its disk is still busy with the last batch. When the disk is done,
//! everything that has piled up goes into the log as the next batch. That costs one sync and one message
//! per follower, instead of one per request.
//!
//! The queue is bounded. When it is full, the leader answers that it is busy. That is better than a
//! queue so long that clients give up before it is their turn. If the leader steps down, it tells the
//! clients in its queue that it no longer leads.
//!
//! Accepted does not mean committed: the queue is in memory, and is lost if the leader crashes. So the
//! client is told at most that its request was accepted, and gets the outcome once the entry is applied.
//! The wrong rule `answer-on-enqueue` replies "done" right away, so a crash before the commit loses a
//! confirmed purchase.
//!
//! Nor does the queue check whether the customer has enough money. That is decided when the entry is
//! applied, after all entries before it. Under the wrong rule `many-writers` each request gets a writer
//! of its own, which reads the accounts, decides, and only then appends an entry. It cannot see what the
//! others have decided but not applied yet, so two of them can spend the same money.

use std::collections::VecDeque;

use model::ids::{Ask, ClientId, Index, RequestNumber, ServerId};
use model::rules::Queue;
use model::time::Span;

use super::effect::{Effect, Outbox, Reply};
use super::event::{Request, TimerKind};
use super::leader::Leader;
use super::note::Note;
use super::write_ahead_log::Payload;
use super::{Node, Role, wrong_rules};
use crate::decisions::OnRequest;
use crate::decisions::inputs::QueueLength;
use crate::shop::Outcome;

/// The maximum number of requests in one batch.
const BATCH_MAX: usize = 64;

/// The leader's queue of requests, and the state of its worker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct UpdateQueue {
    waiting: VecDeque<(ClientId, Request)>,
    /// The last entry that the worker has appended.
    appended: Option<Index>,
    /// The worker is preparing the next batch, which takes `queue_time`. Requests that arrive in
    /// the meantime join that batch.
    preparing: bool,
}

impl UpdateQueue {
    pub fn len(&self) -> usize {
        self.waiting.len()
    }

    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }
}

impl Node {
    /// Puts a request into the queue, unless the queue is full.
    pub(super) fn enqueue(&mut self, client: ClientId, request: Request, out: &mut Outbox) {
        if self.has_wrong_rule(Queue::ManyWriters) {
            return wrong_rules::decide_and_append(self, client, request, out);
        }
        let (number, ask) = (request.number, Ask::Request(request.number));
        let Role::Leader(Leader { queue, .. }) = &self.role else { return };
        let length = QueueLength { waiting: queue.len() as i64, limit: self.config.queue_limit.into() };
        let answer = self.ask(OnRequest(length));
        if answer == "busy" {
            out.note(Note::QueueFull { client, number });
            out.push(Effect::Reply { client, ask, reply: Reply::Busy });
            return;
        }
        let Role::Leader(Leader { queue, .. }) = &mut self.role else { return };
        queue.waiting.push_back((client, request));
        out.note(Note::Queues { client, number, waiting: queue.len() as u32 });
        if answer == "done" {
            // Only a wrong rule or user code gives this answer.
            out.push(Effect::Reply { client, ask, reply: Reply::Outcome(Outcome::Done) });
        } else {
            self.accept_request(client, number, out);
        }
        self.run_worker(out);
    }

    /// Registers the client as waiting for the outcome, which it gets when the entry is applied. If
    /// `tells_accepted` is set, also replies at once that the request was accepted.
    pub(super) fn accept_request(&mut self, client: ClientId, number: RequestNumber, out: &mut Outbox) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.waiting.insert((client, number));
        if self.config.tells_accepted {
            out.push(Effect::Reply { client, ask: Ask::Request(number), reply: Reply::Accepted });
        }
    }

    /// Lets the worker append the waiting requests, if it is free.
    pub(super) fn run_worker(&mut self, out: &mut Outbox) {
        while self.worker_is_free() {
            let Role::Leader(leader) = &mut self.role else { return };
            leader.queue.preparing = true;
            let time = self.config.queue_time;
            if time > Span::ZERO {
                out.push(Effect::SetTimer { kind: TimerKind::UpdateQueue, between: (time, time) });
                return;
            }
            self.append_batch(out);
        }
    }

    /// The worker has finished preparing the next batch.
    pub(super) fn batch_is_ready(&mut self, out: &mut Outbox) {
        self.append_batch(out);
        self.run_worker(out);
    }

    fn worker_is_free(&self) -> bool {
        let Role::Leader(Leader { queue, .. }) = &self.role else { return false };
        let has_finished = queue.appended.is_none_or(|last| self.may_continue_after(last));
        !queue.preparing && !queue.is_empty() && has_finished && self.transfer_target().is_none()
    }

    /// Whether the worker may append more after the entry `last`. It waits for the leader's own
    /// disk, but not for the followers: the next batch can be sent while the last one is still in
    /// flight.
    fn may_continue_after(&self, last: Index) -> bool {
        if self.has_wrong_rule(Queue::OneAtATime) {
            return wrong_rules::is_committed(self, last);
        }
        self.pending_write(last).is_none()
    }

    /// Moves the waiting requests, in order, from the queue to the log.
    fn append_batch(&mut self, out: &mut Outbox) {
        // The log must not grow while the target of a leadership transfer catches up.
        let mut most = if self.transfer_target().is_some() { 0 } else { BATCH_MAX };
        if self.has_wrong_rule(Queue::OneAtATime) {
            most = most.min(1);
        }
        let Role::Leader(leader) = &mut self.role else { return };
        let size = leader.queue.len().min(most);
        let batch: Vec<(ClientId, Request)> = leader.queue.waiting.drain(..size).collect();
        if !batch.is_empty() {
            self.append_requests(&batch, None, out);
        }
        let last = self.log.last().index;
        if let Role::Leader(leader) = &mut self.role {
            leader.queue.preparing = false;
            leader.queue.appended = Some(last);
        }
    }

    /// Appends one entry for each request. If a client has no session yet, an entry that opens one
    /// comes first.
    pub(super) fn append_requests(
        &mut self,
        batch: &[(ClientId, Request)],
        decided: Option<Outcome>,
        out: &mut Outbox,
    ) {
        let dedupe = self.config.rules.dedupe;
        let mut payloads = Vec::with_capacity(batch.len() + 1);
        for (client, Request { number, first_outstanding, trade }) in batch.iter().copied() {
            if !self.has_session(client, out.now()) && !payloads.contains(&Payload::Open { client }) {
                payloads.push(Payload::Open { client });
            }
            payloads.push(Payload::Request { client, number, trade, first_outstanding, dedupe, decided });
        }
        self.append_payloads(&payloads, out);
    }

    pub(super) fn is_queued(&self, client: ClientId, number: RequestNumber) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        leader.queue.waiting.iter().any(|(c, request)| (*c, request.number) == (client, number))
    }

    /// Tells the clients in the queue that this server no longer leads.
    pub(super) fn redirect_queue(queue: &UpdateQueue, leader: Option<ServerId>, out: &mut Outbox) {
        for (client, request) in &queue.waiting {
            let ask = Ask::Request(request.number);
            out.push(Effect::Reply { client: *client, ask, reply: Reply::NotLeader { leader } });
        }
    }
}
