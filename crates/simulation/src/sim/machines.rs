//! Connects the machines of lessons 1 and 2 ([`crate::load`]) to the simulator. Named customers
//! reach them through the simulated network, exactly as clients reach a cluster.

use model::command::Refusal;
use model::ids::{Endpoint, ServerId};
use model::options::USERS_MAX;
use raft::Event;

use super::Sim;
use super::client::Client;
use super::network::Content;
use super::trace::Detail;
use crate::load::{Context, CustomerReply, CustomerRequest, Machines};

impl Sim {
    /// Calls `act` on the machines and sends the resulting replies. Does nothing if the simulation has a
    /// cluster instead.
    pub(super) fn with_machines(
        &mut self,
        details: &mut Vec<Detail>,
        act: impl FnOnce(&mut Machines, &mut Context),
    ) {
        let Some(machines) = &mut self.machines else { return };
        let (now, options, event_queue) = (self.now, &self.options, &mut self.event_queue);
        let mut context = Context { now, options, event_queue, details, replies: Vec::new() };
        act(machines, &mut context);
        for CustomerReply { from, client, ask, reply } in context.replies {
            self.send(Endpoint::Server(from), Endpoint::Client(client), Content::Reply { ask, reply });
        }
    }

    /// Whether a server or machine is running.
    pub fn is_up(&self, id: ServerId) -> bool {
        self.node(id).is_some() || self.machines().is_some_and(|machines| machines.is_up(id))
    }

    /// Picks the server for a request that does not name one: the client's presumed leader or, without a
    /// cluster, the next web server in round-robin order.
    pub(super) fn server_to_ask(&mut self, believed: ServerId) -> ServerId {
        if let Some(machines) = &mut self.machines {
            return machines.round_robin();
        }
        // Clients are assumed to know when a server has left the cluster.
        let has_left = self.check_server(believed).is_err();
        if has_left { Client::next_server(believed, &self.server_ids()) } else { believed }
    }

    /// Delivers a client's request to a machine.
    pub(super) fn deliver_to_machine(&mut self, id: ServerId, event: Event, details: &mut Vec<Detail>) {
        let (client, request) = match event {
            Event::Request { client, request } => (client, CustomerRequest::Trade(request)),
            Event::Read { client, number, .. } => (client, CustomerRequest::View(number)),
            _ => unreachable!("only clients send messages to machines"),
        };
        self.with_machines(details, |machines, context| {
            machines.receive_customer_request(id, client, request, context)
        });
    }

    pub(super) fn crash_machine(&mut self, id: ServerId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        if !self.is_up(id) {
            return Err(Refusal::AlreadyDown);
        }
        self.with_machines(details, |machines, context| machines.crash(id, context));
        Ok(())
    }

    pub(super) fn restart_machine(&mut self, id: ServerId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        if self.is_up(id) {
            return Err(Refusal::NotDown);
        }
        self.with_machines(details, |machines, context| machines.restart(id, context));
        Ok(())
    }

    pub(super) fn check_machine(&self, id: ServerId) -> Result<(), Refusal> {
        let exists = self.machines().is_some_and(|machines| machines.get(id).is_some());
        if exists { Ok(()) } else { Err(Refusal::NoSuchServer) }
    }

    pub(super) fn set_users(&mut self, count: u32, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        if self.machines.is_none() {
            return Err(Refusal::NotInThisLesson);
        }
        check_users(count)?;
        self.options.users = count;
        self.with_machines(details, |machines, context| machines.users_changed(context));
        Ok(())
    }

    /// Changes the number of web servers in front of the database.
    pub(super) fn set_web_servers(&mut self, count: u8, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        if self.machines.is_none() || self.options.web_servers == 0 {
            return Err(Refusal::NotInThisLesson);
        }
        self.options.web_servers = count;
        self.with_machines(details, |machines, context| machines.set_web_servers(count, context));
        Ok(())
    }
}

/// Refuses a number of users that is too large to simulate.
pub(super) fn check_users(count: u32) -> Result<(), Refusal> {
    if count <= USERS_MAX { Ok(()) } else { Err(Refusal::TooLarge) }
}
