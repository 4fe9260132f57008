//! The moves of a search. A move injects a fault or sends requests, and then lets some events happen.

mod elections;
mod messages;
mod probes;

use crate::faults::{FaultGenerator, spare_disks};
use crate::rng::Rng;
use crate::world::decider;
use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::shop::Item;
use model::sort::SortFew;
use model::time::Span;
use simulation::sim::{Answer, Sim};

use super::threat::Threat;
use super::trial::Trial;
use messages::is_rare;

#[derive(Clone, Copy)]
enum Move {
    Request,
    AnyFault,
    Strike,
    Intercept,
    Elect,
    Rivals,
    Repair,
    ChangeMembers,
    Probe,
    CatchUp,
}

/// The moves, and how often each is chosen.
const MOVES: [(Move, u64); 10] = [
    (Move::Request, 8),
    (Move::AnyFault, 1),
    (Move::Strike, 6),
    (Move::Intercept, 5),
    (Move::Elect, 6),
    (Move::Rivals, 3),
    (Move::Repair, 3),
    (Move::ChangeMembers, 5),
    (Move::Probe, 6),
    (Move::CatchUp, 4),
];

pub(super) fn buy_sword(customer: u8, server: Option<ServerId>) -> Command {
    Command::Buy { client: ClientId::of_customer(customer), item: Item::LegendarySword, count: None, server }
}

pub(super) struct Mover<'a> {
    pub trial: Trial<'a>,
    pub rng: &'a mut Rng,
    pub faults: &'a mut FaultGenerator,
    /// Whether servers may join and leave, and moves may take many commands.
    pub is_elaborate: bool,
}

impl Mover<'_> {
    /// Plays a few moves. Returns whether the run ends with a customer who had to wait.
    pub(super) fn play(&mut self) -> bool {
        for _ in 0..=self.rng.below(3) {
            self.trial.begin_move();
            if let Some(threat) = Threat::find(&self.trial.run.world)
                && self.rng.below(4) > 0
            {
                self.elect_stale_candidate(threat);
                return false;
            }
            if let Some(divergence) = self.trial.run.divergence.filter(|divergence| divergence.age == 1)
                && self.rng.below(4) == 0
            {
                return self.probe_with(divergence.servers);
            }
            match self.choose() {
                Move::Request => self.request(),
                Move::AnyFault => {
                    let commands = self.faults.draw(&self.trial.run.world);
                    self.execute_all(commands);
                }
                Move::Strike => self.strike(),
                Move::Intercept => self.intercept(),
                Move::Elect => self.elect(),
                Move::Rivals => self.start_rivals(),
                Move::Repair => self.repair(),
                Move::ChangeMembers => self.change_members(),
                Move::Probe => return self.probe(),
                Move::CatchUp => return self.probe_catch_up(),
            }
            self.advance();
            if self.trial.run.world.promises.is_any_broken() {
                break;
            }
        }
        false
    }

    fn choose(&mut self) -> Move {
        let has_rare_message =
            self.sim().network().flights().any(|(_, flight)| is_rare(flight.content.kind()));
        let weights = MOVES.map(|(kind, weight)| match kind {
            Move::CatchUp if !self.is_elaborate => 0,
            Move::ChangeMembers if !self.may_change_members() => 0,
            Move::Intercept if has_rare_message => 4 * weight,
            _ => weight,
        });
        MOVES[self.rng.weighted(&weights)].0
    }

    /// Half of the clusters of odd size keep their members. Those of even size are rarer, and their
    /// majorities overlap least after a change.
    fn may_change_members(&self) -> bool {
        let has_even_size = self.sim().options().servers.is_multiple_of(2);
        self.is_elaborate && (has_even_size || self.trial.run.configuration.is_multiple_of(2))
    }

    fn sim(&self) -> &Sim {
        self.trial.sim()
    }

    fn execute_all(&mut self, commands: impl IntoIterator<Item = Command>) {
        commands.into_iter().for_each(|command| self.trial.execute(command));
    }

    /// Advances until the servers have made a few decisions, or until nothing has happened for a while.
    fn advance(&mut self) {
        let mut decisions = self.rng.pick(&[0, 1, 2, 3, 5, 8, 12, 20, 20]);
        let end = self.sim().now() + Span::from_ms(self.rng.pick(&[300, 1_500, 3_000, 9_000]));
        while decisions > 0
            && let Some(event) = self.trial.step(end)
        {
            decisions -= u32::from(decider(&event).is_some());
        }
    }

    fn any_server(&mut self) -> ServerId {
        self.rng.pick(&self.trial.sim().server_ids())
    }

    /// Often the server that has just decided something, or the leader.
    fn target(&mut self) -> ServerId {
        let preferred = self.rng.pick(&[self.trial.run.world.decider, self.trial.sim().leader(), None]);
        preferred.unwrap_or_else(|| self.any_server())
    }

    fn any_customer(&mut self) -> u8 {
        1 + self.rng.below(self.trial.sim().options().customers.into()) as u8
    }

    fn request(&mut self) {
        let customer = self.any_customer();
        let client = ClientId::of_customer(customer);
        let leaders: Vec<ServerId> = self.sim().leaders().map(|(id, _)| id).collect();
        let leader = (leaders.len() > 1).then(|| self.rng.pick(&leaders));
        let commands = match self.rng.below(12) {
            0..=2 => vec![buy_sword(customer, leader)],
            3 | 4 => vec![buy_sword(customer, leader); self.rng.pick(&[2, 2, 3, 8, 8])],
            5 | 6 => vec![Command::Retry { client }],
            7 => vec![Command::LoseAnswer { client }],
            8 | 9 => vec![Command::View { client, server: None }],
            _ => self.faults.client_commands(self.trial.sim()),
        };
        self.execute_all(commands);
    }

    /// Stops or disconnects one server, or cuts the power of all.
    fn strike(&mut self) {
        let server = self.target();
        let all = self.sim().server_ids();
        let others = || all.iter().copied().filter(|other| *other != server);
        match self.rng.below(16) {
            0 | 1 => self.trial.execute(Command::Crash { server }),
            2 | 3 => self.reboot(server),
            4 | 5 => self.split(vec![server]),
            6 => self.trial.execute(Command::PauseServer { server }),
            7 | 12 => self.execute_all(others().map(|from| Command::Cut { from, to: server, both: false })),
            8 | 13 => {
                let to = self.sim().leader().unwrap_or(server);
                let from = self.any_server();
                self.trial.execute(Command::Cut { from, to, both: false });
            }
            9 | 14 => {
                let ms = self.rng.pick(&[None, None, Some(2_000)]);
                self.trial.execute(Command::SlowDisk { server, ms });
            }
            10 | 11 if self.trial.run.world.lost_disks.len() < spare_disks(self.sim()) => {
                let damage = Command::Damage { server, index: self.rng.pick(&[None, Some(0)]) };
                self.execute_all([Command::Crash { server }, damage, Command::Restart { server }]);
            }
            _ => {
                self.execute_all(all.iter().map(|server| Command::Crash { server: *server }));
                self.execute_all(all.iter().map(|server| Command::Restart { server: *server }));
            }
        }
    }

    fn reboot(&mut self, server: ServerId) {
        self.execute_all([Command::Crash { server }, Command::Restart { server }]);
    }

    /// Restarts or resumes a server, if it needs that.
    fn revive(&mut self, server: ServerId) {
        if self.sim().node(server).is_none() {
            self.trial.execute(Command::Restart { server });
        } else if self.sim().server(server).paused {
            self.trial.execute(Command::ResumeServer { server });
        }
    }

    /// Partitions the network into `group` and the rest.
    fn split(&mut self, mut group: Vec<ServerId>) {
        group.sort_few_by_key(|item| *item);
        let mut rest = self.sim().server_ids();
        rest.retain(|server| !group.contains(server));
        if rest.is_empty() {
            return self.heal();
        }
        self.trial.execute(Command::Partition { groups: vec![group, rest], customers: None });
    }

    fn heal(&mut self) {
        if self.sim().network().faulty_links().next().is_some() {
            self.trial.execute(Command::HealAll);
        }
    }

    fn repair(&mut self) {
        self.heal();
        if self.rng.below(3) > 0 {
            self.revive_all();
        }
    }

    fn revive_all(&mut self) {
        self.sim().server_ids().into_iter().for_each(|server| self.revive(server));
    }

    fn change_members(&mut self) {
        let server = self.target();
        let commands = match self.rng.below(8) {
            0 | 1 => vec![Command::AddServer],
            2 => vec![Command::AddServer; 2],
            3..=5 => vec![Command::RemoveServer { server }],
            6 => vec![Command::ReplaceServer { server }],
            _ => vec![Command::TransferLeadership { server: self.any_server() }],
        };
        self.execute_all(commands);
        // A change is most dangerous while only some servers know of it.
        match (self.sim().leader(), self.rng.below(3)) {
            (Some(leader), 0) => self.isolate_from_members(leader),
            (Some(leader), 1) => _ = self.split_off_bare_majority(leader),
            _ => {}
        }
    }

    /// Leaves a server connected only to the servers that are joining.
    fn isolate_from_members(&mut self, server: ServerId) {
        let members = self.sim().members();
        let mut group = self.sim().server_ids();
        group.retain(|id| *id == server || !members.contains(*id));
        self.split(group);
    }

    /// Cuts a random third of the links, most of them in both directions.
    fn cut_some_links(&mut self) {
        let all = self.sim().server_ids();
        for (&from, &to) in all.iter().flat_map(|from| all.iter().map(move |to| (from, to))) {
            if from < to && self.rng.below(3) == 0 {
                let (from, to, both) = self.rng.pick(&[
                    (from, to, true),
                    (from, to, true),
                    (from, to, false),
                    (to, from, false),
                ]);
                self.trial.execute(Command::Cut { from, to, both });
            }
        }
    }
}

fn is_served(sim: &Sim) -> bool {
    let last = sim.clients()[0].requests.last();
    last.is_some_and(|request| matches!(request.answer, Some(Answer::Outcome(_))))
}
