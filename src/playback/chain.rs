//! Moves between the stops of a counterexample's chain. The run follows, so that the other views, the panels
//! and "Share" are at the same instant.

use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;

use super::Player;
use model::chain::Chain;
use model::wire::ToWorker;
use player::host::url_params::StageView;

impl Player {
    /// Opens the chain of the current run at its wrong decision.
    pub(super) fn show_cause(self: &Rc<Self>) {
        self.pause();
        let violation = self
            .store
            .counterexample
            .with_untracked(|found| Some((found.as_ref()?.promise, found.as_ref()?.at)));
        let player = Rc::clone(self);
        self.simulation.chain(violation, move |chain| match chain {
            Some(chain) => {
                player.go_to_stop(Arc::new(chain), 0);
                player.show_view(StageView::Raft);
            }
            None => player.show_notice("chain.none"),
        });
    }

    pub fn go_to_stop(self: &Rc<Self>, chain: Arc<Chain>, nth: usize) {
        let Some(frame) = chain.stops.get(nth).map(|stop| &stop.wrong) else { return };
        self.pause();
        let request = match nth + 1 == chain.stops.len() {
            true => ToWorker::Seek { at: frame.at },
            false => ToWorker::SeekLine { event_number: frame.event_count },
        };
        self.send(request, |_| ());
        self.store.stop.set(Some((chain, nth)));
    }

    /// Goes to the next or the previous stop. Returns false if the run is not at a stop.
    pub(super) fn step_in_chain(self: &Rc<Self>, by: isize) -> bool {
        let Some((chain, nth)) = self.store.stop.get_untracked() else { return false };
        self.go_to_stop(chain, nth.saturating_add_signed(by));
        true
    }

    /// Call this whenever something else moves the run.
    pub(super) fn leave_stop(&self) {
        if self.store.stop.with_untracked(Option::is_some) {
            self.store.stop.set(None);
        }
    }
}
