//! Crashes and restarts machines, and adds and removes web servers. Each of these changes starts a new
//! measurement.

use model::ids::{Index, ServerId};
use raft::Note;

use super::machine::Kind;
use super::{Context, Machines};
use crate::sim::trace::Detail;

impl Machines {
    /// Crashes a machine, which loses its memory and thus its queue. If it is a web server, the load
    /// balancer redistributes its requests to the others.
    pub fn crash(&mut self, id: ServerId, context: &mut Context) {
        let Some(machine) = self.machines.get_mut(&id).filter(|machine| machine.up) else { return };
        machine.up = false;
        let (kind, backlog) = (machine.kind, std::mem::take(&mut machine.backlog));
        machine.busy.take().into_iter().for_each(|(_, end)| context.event_queue.cancel(end));
        context.details.push(Detail::Crashed { server: id });
        self.restart_measurement(context.now, context.options);
        let failed_before = self.totals.failed;
        let is_replaced = kind == Kind::Web && self.web_servers_up() > 0;
        for request in backlog.iter() {
            match is_replaced {
                true => {
                    let next = self.round_robin();
                    self.enqueue(next, *request, context);
                }
                false => self.fail(*request, None, context),
            }
        }
        let lost = self.totals.failed - failed_before;
        let moved = if is_replaced { (backlog.len() + self.at_database(id)) as u64 } else { 0 };
        context.details.push(Detail::Requests { server: id, moved: moved - lost.min(moved), lost });
    }

    /// The number of requests that a web server has forwarded to the database and that are not answered
    /// yet.
    fn at_database(&self, via: ServerId) -> usize {
        let database = self.get(ServerId::DATABASE);
        database.map_or(0, |database| database.backlog.iter().filter(|request| request.via == via).count())
    }

    /// Restarts a machine. The single server and the database recover their ledger from disk. A web
    /// server that keeps a ledger starts again with the initial one.
    pub fn restart(&mut self, id: ServerId, context: &mut Context) {
        let Some(kind) = self.get(id).map(|machine| machine.kind) else { return };
        let empty = self.initial_ledger(kind, context.options);
        let Some(machine) = self.machines.get_mut(&id) else { return };
        machine.up = true;
        if kind == Kind::Web && empty.is_some() {
            machine.ledger = empty;
            let note = Note::Recovers { snapshot: Index(0), last: Index(0) };
            context.details.push(Detail::Noted { server: id, note });
        }
        self.restart_measurement(context.now, context.options);
    }

    /// Changes the number of web servers. New ones start immediately. The requests of removed ones are
    /// redistributed as after a crash.
    pub(crate) fn set_web_servers(&mut self, count: u8, context: &mut Context) {
        for number in 1..=count {
            if !self.machines.contains_key(&ServerId::web(number)) {
                self.add(ServerId::web(number), Kind::Web, context.options);
            }
        }
        let surplus: Vec<ServerId> =
            self.iter().map(|machine| machine.id).filter(|id| *id > ServerId::web(count)).collect();
        for id in surplus {
            self.crash(id, context);
            // A planned removal should not be reported as a crash.
            context.details.retain(|detail| *detail != Detail::Crashed { server: id });
            self.machines.remove(&id);
        }
        self.restart_measurement(context.now, context.options);
    }
}
