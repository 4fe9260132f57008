//! Writes: only the leader accepts them. So one server decides the order of all requests, and the others
//! copy its log.
//!
//! Any other server just tells the client who the leader is. If every server appended the requests of
//! its own clients, two of them would put different entries at the same index, and their accounts would
//! diverge.

use model::ids::{Ask, ClientId};
use model::rules::Writes;

use super::effect::{Effect, Outbox, Reply};
use super::event::Request;
use super::note::Note;
use super::{Node, wrong_rules};

impl Node {
    /// A client wants to buy or sell something.
    pub(super) fn receive_request(&mut self, client: ClientId, request: Request, out: &mut Outbox) {
        if self.is_leader() {
            self.take_request(client, request, out);
        } else if self.has_wrong_rule(Writes::AnyServer) {
            wrong_rules::write_without_leading(self, client, request, out);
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
}
