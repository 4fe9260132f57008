//! Runs the editor's two hunts, and reports their results to it. The long one has its own worker, so that the user can
//! test the next task meanwhile.

use std::rc::Rc;

use leptos::prelude::*;

use crate::store::hunt::{HuntBudget, HuntClient, HuntState};
use model::wire::{HuntStatus, Start};
use player::editor::{HuntNews, Ticket};

pub const TASK_BUDGET: HuntBudget = HuntBudget { runs: 20_000, ms: 6_000.0 };
pub const LONG_BUDGET: HuntBudget = HuntBudget { runs: 1_000_000, ms: f64::INFINITY };

#[derive(Clone, Copy)]
pub struct Hunt {
    client: StoredValue<Rc<HuntClient>, LocalStorage>,
    budget: HuntBudget,
    /// The ticket of the hunt that began last.
    ticket: StoredValue<Ticket>,
}

impl Hunt {
    pub fn new(client: Rc<HuntClient>, budget: HuntBudget) -> Hunt {
        Hunt { client: StoredValue::new_local(client), budget, ticket: StoredValue::default() }
    }

    pub fn begin(&self, ticket: Ticket, start: Start) {
        self.ticket.set_value(ticket);
        self.client.with_value(|client| client.begin(start, self.budget));
    }

    pub fn cancel(&self) {
        self.client.with_value(|client| client.reset());
    }

    /// The number of runs so far. This read is reactive.
    pub fn runs(&self) -> u32 {
        match self.state() {
            HuntState::Idle => 0,
            HuntState::Running(status) | HuntState::Stopped(status) | HuntState::Ended(status) => status.runs,
        }
    }

    pub fn watch(self, report: impl Fn(Ticket, HuntNews) + 'static) {
        Effect::new(move |_| {
            let news = match self.state() {
                HuntState::Running(HuntStatus { counterexample: Some(_), .. }) => HuntNews::Shrinking,
                HuntState::Ended(HuntStatus { counterexample: Some(found), .. }) => HuntNews::Found(found),
                HuntState::Ended(status) => HuntNews::Passed(status.runs - status.abandoned),
                _ => return,
            };
            report(self.ticket.get_value(), news);
        });
    }

    fn state(&self) -> HuntState {
        self.client.with_value(|client| client.state).get()
    }
}
