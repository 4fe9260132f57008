//! A customer's simulated client. It sends each request to the server that it believes is the leader, and
//! follows redirects. On a timeout it retries with the same request number, and it gives up after
//! `options.tries` attempts. A manual retry gets that many again.
//!
//! Attempts rotate through all servers. The rotation ignores redirects, because the servers of a minority may
//! all name a leader that can commit nothing.

use model::ids::{Ask, ClientId, Endpoint, ReadNumber, RequestNumber, ServerId};
use model::shop::ReadTarget;
use model::time::Time;
use raft::shop::{Outcome, Trade};
use raft::{ReadResult, Reply, Request as RequestMessage};

use super::Sim;
use super::event_queue::{EventHandle, Scheduled};
use super::network::Content;
use super::trace::Detail;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    pub id: ClientId,
    /// The presumed leader, which receives the next request.
    pub presumed_leader: ServerId,
    /// Whether an attempt has timed out since the last answer.
    has_timed_out: bool,
    /// Only the state hash reads this. Hosts may have stored hashes of engine 17.
    has_ever_timed_out: bool,
    /// Oldest first.
    pub requests: Vec<Request>,
    pub next_number: RequestNumber,
    /// The most recent read.
    pub reading: Option<Reading>,
    /// The account as it was last shown, and the server that showed it.
    pub last_view: Option<(ServerId, ReadResult)>,
    /// The stock as it was last shown, and the server that showed it.
    pub last_stock: Option<(ServerId, ReadResult)>,
    /// Whether the user has asked for the next reply to this client to be dropped.
    pub loses_next_answer: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The same for every attempt, so that servers can recognize a retry.
    pub number: RequestNumber,
    pub trade: Trade,
    /// The number of attempts, excluding redirects and manual retries by the user.
    pub tries: u32,
    /// The client gives up after this many. It is set whenever the user sends the request.
    tries_max: u32,
    /// The last answer that the client got.
    pub answer: Option<Answer>,
    /// Whether an earlier attempt got no final answer, so that a server may have accepted it.
    pub maybe_accepted: bool,
    /// `None` if the client is not waiting for a reply.
    pub waiting: Option<Waiting>,
}

/// A read of the client's account or of the stock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reading {
    pub number: ReadNumber,
    /// Whether the read must return the latest value. Otherwise the server may answer from its possibly
    /// stale local copy.
    pub latest: bool,
    pub target: ReadTarget,
    pub tries: u32,
    /// `None` if the client is not waiting for a reply.
    pub waiting: Option<Waiting>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Waiting {
    /// The server that received the last copy.
    pub asked: ServerId,
    /// The server with which this attempt began, before any redirect.
    began_with: ServerId,
    /// When this attempt began. A manual retry at the same server continues the attempt.
    since: Time,
    pub(super) slot: EventHandle,
}

/// The outcome of a request, as far as the client knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    /// The shop's final result for the request.
    Outcome(Outcome),
    /// The request is in the leader's update queue. The outcome will follow.
    Accepted,
    /// The session had expired. The request was never applied, and never will be.
    Expired,
    /// The leader's queue was full, so it did not accept this copy of the request.
    Busy,
    /// The client gave up waiting, or the servers no longer have the reply. The request may or may not have
    /// been applied.
    Unknown,
}

impl Answer {
    /// Whether the client still does not know the outcome.
    const fn is_inconclusive(self) -> bool {
        matches!(self, Answer::Accepted | Answer::Unknown)
    }
}

impl Client {
    /// A client that has sent nothing yet and will try server A first.
    pub fn new(id: ClientId) -> Client {
        Client {
            id,
            presumed_leader: ServerId::new(0),
            has_timed_out: false,
            has_ever_timed_out: false,
            requests: Vec::new(),
            next_number: RequestNumber(1),
            reading: None,
            last_view: None,
            last_stock: None,
            loses_next_answer: false,
        }
    }

    pub fn request(&mut self, number: RequestNumber) -> Option<&mut Request> {
        self.requests.iter_mut().rev().find(|request| request.number == number)
    }

    /// Adds a request with a new number.
    pub(crate) fn new_request(&mut self, trade: Trade) -> RequestNumber {
        let number = self.next_number;
        self.next_number = number.next();
        self.requests.push(Request {
            number,
            trade,
            tries: 0,
            tries_max: 0,
            answer: None,
            maybe_accepted: false,
            waiting: None,
        });
        number
    }

    /// Starts a new read, replacing the previous one.
    pub(crate) fn new_read(&mut self, latest: bool, target: ReadTarget) -> ReadNumber {
        let number = self.reading.map_or(ReadNumber(1), |reading| reading.number.next());
        self.reading = Some(Reading { number, latest, target, tries: 0, waiting: None });
        number
    }

    /// The oldest request that still needs a reply at the time when `number` is sent. Servers may
    /// discard their cached replies to all earlier requests.
    fn first_outstanding(&self, number: RequestNumber) -> RequestNumber {
        let waits = |request: &&Request| request.waiting.is_some();
        self.requests
            .iter()
            .filter(waits)
            .map(|request| request.number)
            .min()
            .map_or(number, |first| first.min(number))
    }

    fn waiting(&mut self, ask: Ask) -> Option<&mut Option<Waiting>> {
        match ask {
            Ask::Request(number) => self.request(number).map(|request| &mut request.waiting),
            Ask::Read(number) => {
                let newest = self.reading.as_mut().filter(|reading| reading.number == number);
                newest.map(|reading| &mut reading.waiting)
            }
        }
    }

    fn content(&mut self, ask: Ask) -> Option<Content> {
        match ask {
            Ask::Request(number) => {
                let first_outstanding = self.first_outstanding(number);
                let trade = self.request(number)?.trade;
                Some(Content::Request(RequestMessage { number, first_outstanding, trade }))
            }
            Ask::Read(number) => {
                let Reading { latest, target, .. } =
                    self.reading.filter(|reading| reading.number == number)?;
                Some(Content::Read { number, latest, target })
            }
        }
    }

    /// The server to try next after `asked` did not reply.
    pub(crate) fn next_server(asked: ServerId, all: &[ServerId]) -> ServerId {
        all.iter().copied().find(|server| *server > asked).or(all.first().copied()).unwrap_or(asked)
    }
}

impl Sim {
    /// Sends a request or read to a server and restarts its timeout. `counts` is false for a manual
    /// retry by the user, which does not use up one of the client's attempts.
    pub(super) fn ask(
        &mut self,
        id: ClientId,
        ask: Ask,
        server: ServerId,
        counts: bool,
        details: &mut Vec<Detail>,
    ) {
        self.stop_waiting(id, ask);
        self.continue_attempt(id, ask, (server, None), counts, details);
    }

    /// Like [`Sim::ask`], for a user who repeats a request or a read without naming a server. `earlier` is
    /// the attempt that this cuts short. Repeating restarts the timeout, so it must not keep the client at a
    /// silent server.
    pub(super) fn ask_again(
        &mut self,
        id: ClientId,
        ask: Ask,
        earlier: Option<Waiting>,
        details: &mut Vec<Detail>,
    ) {
        let Some(believed) = self.client_mut(id).map(|client| client.presumed_leader) else { return };
        let server =
            match earlier.filter(|earlier| self.now.since(earlier.since) > self.options.client_timeout) {
                Some(earlier) => self.move_on(id, earlier),
                None => self.server_to_ask(believed),
            };
        self.continue_attempt(id, ask, (server, earlier), matches!(ask, Ask::Read(_)), details);
    }

    fn continue_attempt(
        &mut self,
        id: ClientId,
        ask: Ask,
        (server, earlier): (ServerId, Option<Waiting>),
        counts: bool,
        details: &mut Vec<Detail>,
    ) {
        let slot =
            self.event_queue.add(self.now + self.options.client_timeout, Scheduled::ClientTimeout(id, ask));
        let attempt = match earlier {
            Some(earlier) if earlier.asked == server => Waiting { slot, ..earlier },
            _ => Waiting { asked: server, began_with: server, since: self.now, slot },
        };
        let tries = self.options.tries;
        let Some(client) = self.client_mut(id) else { return };
        if let Some(waiting) = client.waiting(ask) {
            *waiting = Some(attempt);
        }
        let Some(content) = client.content(ask) else { return };
        details.extend(client.record_try(ask, server, counts, tries));
        self.send(Endpoint::Client(id), Endpoint::Server(server), content);
    }

    /// Makes the next server of the rotation the presumed leader, after an attempt without an answer.
    fn move_on(&mut self, id: ClientId, attempt: Waiting) -> ServerId {
        let servers = self.server_ids();
        let next = match Client::next_server(attempt.began_with, &servers) {
            _ if self.machines.is_some() => self.server_to_ask(attempt.asked),
            // A redirect has just led there.
            next if next == attempt.asked => Client::next_server(next, &servers),
            next => next,
        };
        if let Some(client) = self.client_mut(id) {
            client.presumed_leader = next;
        }
        next
    }

    pub(super) fn stop_waiting(&mut self, id: ClientId, ask: Ask) -> Option<Waiting> {
        let waiting = self.client_mut(id)?.waiting(ask)?.take()?;
        self.event_queue.cancel(waiting.slot);
        Some(waiting)
    }

    pub(super) fn client_receives(
        &mut self,
        id: ClientId,
        server: ServerId,
        ask: Ask,
        reply: Reply,
        details: &mut Vec<Detail>,
    ) {
        let answer = match reply {
            Reply::NotLeader { leader } => return self.follow_redirect(id, server, ask, leader),
            Reply::Read(view) => return self.receive_read(id, server, ask, view, details),
            Reply::Outcome(outcome) => Answer::Outcome(outcome),
            Reply::Accepted => return self.accepted(id, ask, server, details),
            Reply::Expired => Answer::Expired,
            Reply::Forgotten => Answer::Unknown,
            Reply::Busy => Answer::Busy,
        };
        let Ask::Request(number) = ask else { return };
        let Some(request) = self.client_mut(id).and_then(|client| client.request(number)) else { return };
        // "Busy" is about this copy only. An earlier copy may still be applied, so keep waiting.
        if answer == Answer::Busy && request.maybe_accepted {
            return;
        }
        // A delayed copy may be refused long after the client has received its reply.
        let is_late = request.waiting.is_none() && matches!(answer, Answer::Expired | Answer::Unknown);
        let has_outcome = matches!(request.answer, Some(Answer::Outcome(_)));
        self.stop_waiting(id, ask);
        if matches!(answer, Answer::Outcome(_)) || !(has_outcome || is_late) {
            self.record_answer(id, number, answer, Some(server), details);
        }
    }

    /// Records that the request is in the leader's queue, and keeps waiting for the outcome. If the
    /// client already has a more definite answer, this reply is late or a duplicate and is ignored.
    fn accepted(&mut self, id: ClientId, ask: Ask, server: ServerId, details: &mut Vec<Detail>) {
        let Ask::Request(number) = ask else { return };
        let Some(request) = self.client_mut(id).and_then(|client| client.request(number)) else { return };
        if request.waiting.is_some() && matches!(request.answer, None | Some(Answer::Unknown)) {
            self.record_answer(id, number, Answer::Accepted, Some(server), details);
        }
    }

    /// Resends the request to the leader named by `from`, unless the client has since moved on to
    /// another server. The timeout keeps running.
    fn follow_redirect(&mut self, id: ClientId, from: ServerId, ask: Ask, leader: Option<ServerId>) {
        let Some(leader) = leader.filter(|leader| *leader != from) else { return };
        let Some(client) = self.client_mut(id) else { return };
        let Some(content) = client.content(ask) else { return };
        match client.waiting(ask) {
            Some(Some(waiting)) if waiting.asked == from => waiting.asked = leader,
            _ => return,
        }
        if matches!(content, Content::Request(_)) || matches!(content, Content::Read { latest: true, .. }) {
            client.presumed_leader = leader;
        }
        self.send(Endpoint::Client(id), Endpoint::Server(leader), content);
    }

    fn receive_read(
        &mut self,
        id: ClientId,
        server: ServerId,
        ask: Ask,
        view: ReadResult,
        details: &mut Vec<Detail>,
    ) {
        // Ignore a reply to an older read, or a duplicate reply to this one.
        if self.stop_waiting(id, ask).is_none() {
            return;
        }
        let Some(client) = self.client_mut(id) else { return };
        let (Ask::Read(number), Some(reading)) = (ask, client.reading) else { return };
        client.has_timed_out = false;
        let last = match view.target {
            ReadTarget::Account => &mut client.last_view,
            ReadTarget::Stock => &mut client.last_stock,
        };
        *last = Some((server, view.clone()));
        details.push(Detail::Saw { client: id, number, server, latest: reading.latest, view });
    }

    fn record_answer(
        &mut self,
        id: ClientId,
        number: RequestNumber,
        answer: Answer,
        from: Option<ServerId>,
        details: &mut Vec<Detail>,
    ) {
        let Some(client) = self.client_mut(id) else { return };
        client.has_timed_out &= from.is_none();
        if let Some(request) = client.request(number) {
            request.answer = Some(answer);
            details.push(Detail::Learned { client: id, number, trade: request.trade, answer, from });
        }
    }

    /// Retries at the next server. After the last attempt the answer is "unknown", because the client
    /// cannot tell whether its request was applied.
    pub(super) fn client_timed_out(&mut self, id: ClientId, ask: Ask, details: &mut Vec<Detail>) {
        let tries = self.options.tries;
        let Some(attempt) = self.stop_waiting(id, ask) else { return };
        let Some(client) = self.client_mut(id) else { return };
        let (has_tries_left, answer, needs_leader) = match ask {
            Ask::Request(number) => {
                let Some(request) = client.request(number) else { return };
                (request.tries < request.tries_max, request.answer, true)
            }
            Ask::Read(_) => {
                let Some(reading) = client.reading else { return };
                (reading.tries < tries, None, reading.latest)
            }
        };
        let reading = client.reading;
        client.has_ever_timed_out = true;
        // A client that gives up after a single timeout keeps its server, whose reply may just have been lost.
        // A read of one server's local copy must be retried at that same server.
        let moves_on = needs_leader && (std::mem::replace(&mut client.has_timed_out, true) || has_tries_left);
        let next = if moves_on { self.move_on(id, attempt) } else { attempt.asked };
        match ask {
            _ if has_tries_left => self.ask(id, ask, next, true, details),
            Ask::Request(number) if answer.is_none_or(Answer::is_inconclusive) => {
                self.record_answer(id, number, Answer::Unknown, None, details)
            }
            Ask::Request(_) => {}
            Ask::Read(number) => details.extend(reading.map(|Reading { target, .. }| Detail::GaveUpRead {
                client: id,
                number,
                target,
            })),
        }
    }
}

impl Client {
    /// Counts an attempt and returns its trace detail. If the user has made it, `tries` more are allowed.
    fn record_try(&mut self, ask: Ask, server: ServerId, counts: bool, tries: u32) -> Option<Detail> {
        let client = self.id;
        match ask {
            Ask::Request(number) => {
                self.presumed_leader = server;
                let request = self.request(number)?;
                let inconclusive = request.answer.is_none_or(Answer::is_inconclusive);
                request.maybe_accepted |= request.tries > 0 && inconclusive;
                // Clear a "busy" answer, because the new attempt may be accepted.
                request.answer = request.answer.filter(|answer| *answer != Answer::Busy);
                if !counts || request.tries == 0 {
                    request.tries_max = request.tries + tries;
                }
                request.tries += u32::from(counts);
                let (trade, attempt) = (request.trade, if counts { request.tries } else { 0 });
                Some(Detail::Asked { client, number, trade, server, attempt })
            }
            Ask::Read(number) => {
                let reading = self.reading.as_mut()?;
                reading.tries += 1;
                let Reading { latest, target, tries: attempt, .. } = *reading;
                Some(Detail::AskedRead { client, number, server, latest, target, attempt })
            }
        }
    }
}
