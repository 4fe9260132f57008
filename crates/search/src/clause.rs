//! Finds the clause that fails in a counterexample. The search and the shrinker need only its promise, so the finished
//! run is played once more.

use model::clause::Clause;
use model::promise::PromiseId;
use raft::Note;
use simulation::order_tracker::OrderId;
use simulation::promise::Promises;
use simulation::sim::{Answer, Detail};

use crate::{Delay, Shrunk, play};

impl Shrunk {
    /// `None` if the plan does not break its promise by its time.
    pub fn clause(&self) -> Option<Clause> {
        if self.promise == PromiseId::WaitsLonger {
            return Some(match self.plan.delay(self.at)? {
                Delay::Request(client, number) => self.why_unanswered((client, number)),
                Delay::Balance(_) => Clause::OldBalance,
            });
        }

        let mut promises = Promises::default();
        play(&mut self.plan.sim(), &self.plan.commands, self.at, |sim, event| {
            promises.see(sim, event);
            promises.failed_clause(self.promise)
        })
    }

    /// Why the customer has no result for this order.
    fn why_unanswered(&self, order: OrderId) -> Clause {
        let mut is_dropped = None;
        let mut is_turned_away = false;
        play(&mut self.plan.sim(), &self.plan.commands, self.at, |_, event| {
            for detail in &event.details {
                match *detail {
                    Detail::Noted { note: Note::Applies { entry, duplicate, .. }, .. }
                        if entry.payload.request() == Some(order) =>
                    {
                        is_dropped.get_or_insert(duplicate);
                    }
                    Detail::Learned { client, number, answer, from: Some(_), .. }
                        if (client, number) == order =>
                    {
                        is_turned_away = answer != Answer::Accepted;
                    }
                    _ => {}
                }
            }
            None::<()>
        });

        if is_dropped == Some(true) {
            Clause::OrderDropped
        } else if is_turned_away {
            Clause::OrderTurnedAway
        } else {
            Clause::LateReply
        }
    }
}
