//! Moves that end a run by checking that the cluster still serves.

use crate::plan::DELAY_THRESHOLD;
use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::sort::SortFew;
use model::time::{Span, Time};
use raft::Members;
use simulation::promise::{can_make_progress, nothing_waits};

use super::{Mover, buy_sword, is_served};

/// A probe lasts at most this many election timeouts, which is longer than `serves-again` allows.
const PROBE_TIMEOUTS_MAX: u32 = 70;

impl Mover<'_> {
    /// Checks that the cluster still serves. As in the liveness mode of TigerBeetle's simulator, some
    /// faults become permanent, because the next random fault or repair would end a livelock. Returns
    /// whether a customer had to wait.
    pub(super) fn probe(&mut self) -> bool {
        match self.rng.below(6) {
            0 if self.is_elaborate && self.rng.below(2) == 0 => self.cut_some_links(),
            0 => {}
            1 => self.repair(),
            2 | 3 => self.strike(),
            _ => {
                let target = self.target();
                self.leave_bare_majority(|server| server == target);
                self.heal();
            }
        }
        self.buy_and_wait(&[0, 0, 500, 8_000, 12_000])
    }

    /// Like [`Mover::probe`], but first crashes other servers, so that every majority includes `needed`.
    pub(super) fn probe_with(&mut self, needed: Members) -> bool {
        self.leave_majority_with(needed);
        self.heal();
        self.buy_and_wait(&[0, 0, 0, 500])
    }

    /// Lets one follower fall behind, or drops its replies, and then crashes other servers so that commits
    /// need it. Returns whether a customer had to wait.
    pub(super) fn probe_catch_up(&mut self) -> bool {
        let (Some(leader), follower) = (self.sim().leader(), self.any_server()) else { return false };
        if follower == leader {
            return self.probe();
        }
        self.heal();
        self.revive_all();
        match self.rng.below(4) {
            0 => self.trial.execute(Command::Crash { server: follower }),
            1 => self.split(vec![follower]),
            _ => self.trial.execute(Command::Cut { from: follower, to: leader, both: false }),
        }
        for _ in 0..=self.rng.below(2) {
            let count = [1, 2, 3, 32][self.rng.weighted(&[3, 5, 2, 1])];
            self.execute_all(vec![buy_sword(1, None); count]);
            self.trial.wait_until(DELAY_THRESHOLD.doubled(), is_served);
        }
        if self.rng.below(3) == 0 {
            self.trial.execute(Command::Crash { server: leader });
        }
        self.revive(follower);
        self.leave_majority_with(Members::from_iter([follower]));
        self.trial.execute(buy_sword(1, None));
        self.trial.wait(Span::from_ms(500));
        self.heal();
        self.buy_and_wait(&[0, 0, 500, 8_000])
    }

    /// Buys after one of these pauses, in milliseconds. Returns whether the customer had to wait.
    fn buy_and_wait(&mut self, pauses: &[u64]) -> bool {
        let pause = Span::from_ms(self.rng.pick(pauses));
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

    /// Leaves a bare majority that includes `needed` and, if there is room, the leader.
    fn leave_majority_with(&mut self, needed: Members) {
        let leader = self.sim().leader();
        self.leave_bare_majority(|server| (!needed.contains(server), Some(server) != leader));
    }

    /// Crashes as many servers as the cluster can spare. Those with the greatest `key` crash first.
    fn leave_bare_majority<K: Ord>(&mut self, key: impl Fn(ServerId) -> K) {
        let members = self.sim().members();
        let mut running: Vec<ServerId> =
            self.sim().nodes().map(|(id, _)| id).filter(|id| members.contains(*id)).collect();
        self.rng.shuffle(&mut running);
        running.sort_few_by_key(|server| key(*server));
        let spare = running.into_iter().skip(usize::from(raft::majority(members.count())));
        self.execute_all(spare.map(|server| Command::Crash { server }));
    }

    /// Reads one server's own copy well after a purchase. Returns whether that copy is behind the leader's.
    fn reads_stale_copy(&mut self) -> bool {
        self.trial.wait(DELAY_THRESHOLD.doubled());
        let server = self.any_server();
        self.trial.execute(Command::View { client: ClientId::of_customer(1), server: Some(server) });
        let sim = self.sim();
        let newest = sim.nodes().map(|(_, node)| node.last_applied()).max();
        sim.node(server).is_some_and(|node| Some(node.last_applied()) < newest)
    }
}
