//! Moves a request through the machines. It joins a machine's queue, is served, is forwarded to the
//! database if that machine is a web server, and ends as a reply or a failure.

use model::ids::{Ask, ServerId};
use model::rules::WebState;
use raft::Reply;

use super::machine::{Kind, MEMORY_KB};
use super::{Context, CustomerReply, CustomerRequest, Machines, Request};
use crate::sim::event_queue::Scheduled;
use crate::sim::trace::Detail;

impl Machines {
    /// Adds a request to a machine's queue. The request fails if the machine is down or the queue is
    /// full, and the machine crashes if it runs out of memory.
    pub(super) fn enqueue(&mut self, id: ServerId, request: Request, context: &mut Context) {
        let Some(machine) = self.machines.get_mut(&id).filter(|machine| machine.up) else {
            return self.fail(request, None, context);
        };
        if machine.queue() >= context.options.queue_limit as usize {
            machine.meter.failed(context.now);
            // Clients do not talk to the database, so the "busy" reply comes from the web server.
            let refused_by = if machine.kind == Kind::Database { request.via } else { id };
            return self.fail(request, Some(refused_by), context);
        }
        machine.meter.arrived(context.now);
        machine.backlog.push(Request { arrived_here: context.now, ..request });
        let machine = &self.machines[&id];
        if self.memory_kb(machine, context.options) > MEMORY_KB {
            context.details.push(Detail::OutOfMemory { server: id });
            return self.crash(id, context);
        }
        self.serve(id, context);
    }

    /// Starts serving the first queued request if the machine is idle.
    fn serve(&mut self, id: ServerId, context: &mut Context) {
        let Some(machine) = self.machines.get_mut(&id) else { return };
        if machine.busy.is_none() && machine.backlog.len() > 0 {
            let span = machine.rng.exponential(machine.kind.work().slowest());
            machine.busy = Some((span, context.event_queue.add(context.now + span, Scheduled::Served(id))));
        }
    }

    /// Completes the request that a machine was serving, and starts the next.
    pub fn served(&mut self, id: ServerId, context: &mut Context) {
        let Some(machine) = self.machines.get_mut(&id) else { return };
        let (Some((span, _)), Some(request)) = (machine.busy.take(), machine.backlog.pop()) else { return };
        machine.meter.worked(context.now, span);
        self.serve(id, context);
        self.route_served(id, request, context);
    }

    /// Routes a served request. A stateless web server forwards it to the database; other machines apply
    /// it and reply.
    fn route_served(&mut self, id: ServerId, request: Request, context: &mut Context) {
        let Some(machine) = self.machines.get_mut(&id) else { return };
        match machine.kind {
            Kind::Web if self.web_state == WebState::None => {
                self.enqueue(ServerId::DATABASE, Request { via: id, ..request }, context);
            }
            Kind::AllInOne | Kind::Web => {
                let reply = self.apply(id, request, context);
                self.answer(id, request, reply, context);
            }
            Kind::Database => {
                machine.meter.answered(context.now, context.now.since(request.arrived_here));
                let reply = self.apply(id, request, context);
                // Web servers are stateless, so any of them can relay the reply.
                let via = if self.is_up(request.via) { request.via } else { self.round_robin() };
                match self.is_up(via) {
                    true => self.answer(via, request, reply, context),
                    false => self.fail(request, None, context),
                }
            }
        }
    }

    /// Applies a named customer's request to the ledger. Returns `None` for anonymous requests, which
    /// change nothing.
    fn apply(&mut self, id: ServerId, request: Request, context: &mut Context) -> Option<CustomerReply> {
        let (client, asked) = *self.customer_requests.get(&request.customer_request)?;
        let ledger = self.machines.get_mut(&id)?.ledger.as_mut()?;
        let (note, ask, reply) = ledger.apply(context.now, client, asked);
        context.details.push(Detail::Noted { server: id, note });
        Some(CustomerReply { from: id, client, ask, reply })
    }

    fn answer(
        &mut self,
        at: ServerId,
        request: Request,
        reply: Option<CustomerReply>,
        context: &mut Context,
    ) {
        let (now, took) = (context.now, context.now.since(request.arrived));
        self.totals.answered += 1;
        self.meter.answered(now, took);
        self.measurement.response_times.add(took);
        if let Some(machine) = self.machines.get_mut(&at) {
            machine.meter.answered(now, took);
        }
        self.customer_requests.remove(&request.customer_request);
        context.replies.extend(reply.map(|reply| CustomerReply { from: at, ..reply }));
    }

    /// Records a failed request. A named customer gets a "busy" reply if a machine refused the request,
    /// and otherwise times out.
    pub(super) fn fail(&mut self, request: Request, refused_by: Option<ServerId>, context: &mut Context) {
        self.totals.failed += 1;
        self.measurement.failed += 1;
        self.meter.failed(context.now);
        let asked = self.customer_requests.remove(&request.customer_request);
        if let (Some(from), Some((client, CustomerRequest::Trade(purchase)))) = (refused_by, asked) {
            let ask = Ask::Request(purchase.number);
            context.replies.push(CustomerReply { from, client, ask, reply: Reply::Busy });
        }
    }
}
