//! Writes: only the leader accepts them. So one server decides the order of all requests, and the others
//! copy its log.
//!
//! Any other server just tells the client who the leader is. If every server appended the requests of
//! its own clients, two of them would put different entries at the same index, and their accounts would
//! diverge.

use model::ids::{Ask, ClientId};
use model::rules::Writes;

use super::Node;
use super::effect::{Effect, Outbox, Reply};
use super::event::Request;
use super::message::Body;
use super::note::Note;
use super::write_ahead_log::Payload;

impl Node {
    /// A client wants to buy or sell something.
    pub(super) fn receive_request(&mut self, client: ClientId, request: Request, out: &mut Outbox) {
        if self.is_leader() {
            self.take_request(client, request, out);
        } else if self.config.rules.writes == Writes::AnyServer {
            self.write_without_leading(client, request, out);
        } else {
            self.redirect(client, Ask::Request(request.number), out);
        }
    }

    /// Redirects the client to the leader, if this server knows one.
    pub(super) fn redirect(&mut self, client: ClientId, ask: Ask, out: &mut Outbox) {
        let leader = self.leader();
        out.note(Note::Redirects { client, leader });
        out.push(Effect::Reply { client, ask, reply: Reply::NotLeader { leader } });
    }

    /// The wrong rule `writes=any-server`: this server appends the request to its own log, applies it
    /// and replies, all without replicating it first. Then it sends the entry to the others, which may
    /// already have another entry at that index.
    fn write_without_leading(&mut self, client: ClientId, request: Request, out: &mut Outbox) {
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
        self.send_to_all(&Body::Append { prev, entries, commit_index: last }, out);
    }
}
