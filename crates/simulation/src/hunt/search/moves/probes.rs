//! Moves that end a run by checking that the cluster still serves.

use crate::hunt::plan::DELAY_THRESHOLD;
use crate::promise::{can_make_progress, nothing_waits};
use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::time::{Span, Time};

use super::{Mover, buy_sword, is_served};

/// A probe lasts at most this many election timeouts, which is longer than `serves-again` allows.
const PROBE_TIMEOUTS_MAX: u32 = 70;

impl Mover<'_> {
    /// Checks that the cluster still serves. As in the liveness mode of TigerBeetle's simulator, some
    /// faults become permanent, because the next random fault or repair would end a livelock. Returns
    /// whether a customer had to wait.
    pub(super) fn probe(&mut self) -> bool {
        match self.rng.below(6) {
            0 => {}
            1 => self.repair(),
            2 | 3 => self.strike(),
            _ => {
                self.leave_bare_majority();
                self.heal();
            }
        }
        let pause = Span::from_ms(self.rng.pick(&[0, 0, 500, 8_000, 12_000]));
        self.trial.wait(pause);
        let count = self.rng.pick(&[1, 1, 1, 8]);
        self.execute_all(vec![buy_sword(1, None); count]);
        if self.trial.wait_until(DELAY_THRESHOLD, is_served) {
            return self.rng.below(4) == 0 && self.reads_stale_copy();
        }
        let world = &mut self.trial.run.world;
        let election = world.sim.options().election;
        for _ in 0..PROBE_TIMEOUTS_MAX {
            if !can_make_progress(&world.sim) || world.promises.is_any_broken() {
                break;
            }
            world.advance_before(Time::from_ms(world.sim.now().ms()) + election);
            if nothing_waits(&world.sim) {
                break;
            }
        }
        true
    }

    fn leave_bare_majority(&mut self) {
        let members = self.sim().members();
        let mut running: Vec<ServerId> =
            self.sim().nodes().map(|(id, _)| id).filter(|id| members.contains(*id)).collect();
        self.rng.shuffle(&mut running);
        let target = self.target();
        running.sort_by_key(|server| *server == target);
        let spare = running.into_iter().skip(usize::from(members.count() / 2 + 1));
        self.execute_all(spare.map(|server| Command::Crash { server }));
    }

    /// Reads one server's own copy well after a purchase. Returns whether that copy is behind the leader's.
    fn reads_stale_copy(&mut self) -> bool {
        self.trial.wait(DELAY_THRESHOLD.doubled());
        let server = self.any_server();
        self.trial.execute(Command::View { client: ClientId::of_customer(1), server: Some(server) });
        let sim = self.sim();
        let newest = sim.nodes().map(|(_, node)| node.applied()).max();
        sim.node(server).is_some_and(|node| Some(node.applied()) < newest)
    }
}
