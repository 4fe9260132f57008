//! Generates the random commands of a hunt: client requests and server, network and disk faults.
//!
//! A fault is most likely to expose a bug if it hits a server right after that server has voted, written
//! or acknowledged something. Half of all faults therefore target the server that most recently made a
//! decision.

use model::command::Command;
use model::frame::DiskSpeed;
use model::ids::{ClientId, ServerId};
use model::rules::Reads;
use model::shop::Item;
use model::time::Span;
use simulation::sim::Sim;

use super::lease_faults;
use super::rng::Rng;
use super::world::World;

/// The server whose disk is slower than the others, if any.
pub(crate) fn slow_disk(sim: &Sim) -> Option<ServerId> {
    let mut slow = sim.servers().filter(|(_, server)| server.disk.speed != DiskSpeed::Usual);
    slow.next().map(|(id, _)| id)
}

/// How many disks the cluster can lose and still have a majority. This is zero during a membership
/// change, because the majority is ambiguous then. Switched-off servers are excluded, since `members`
/// can be out of date while the servers that know of the latest change are down.
pub(crate) fn spare_disks(sim: &Sim) -> usize {
    let members = sim.members();
    let there = sim.server_ids().into_iter().filter(|id| members.contains(*id)).count();
    if sim.pending_changes().is_empty() { there.saturating_sub(1) / 2 } else { 0 }
}

pub(crate) struct FaultGenerator {
    rng: Rng,
    /// The percentage of draws that are client requests rather than faults.
    clients_percent: u64,
    /// Whether the last draw isolated the leader.
    has_cut_off: bool,
    /// The generator for membership changes. `None` keeps the membership fixed.
    membership_rng: Option<Rng>,
    /// Draws leadership transfers. `None`: there are none.
    transfers: Option<Rng>,
    /// Draws the faults that concern leases, under `reads=lease`.
    leases: Rng,
    /// Whether half of the reads of the latest value ask for the stock.
    reads_stock: bool,
}

impl FaultGenerator {
    pub(crate) fn new(seed: u32, clients_percent: u64) -> FaultGenerator {
        FaultGenerator {
            rng: Rng::new(seed, 2),
            clients_percent,
            has_cut_off: false,
            membership_rng: None,
            transfers: None,
            leases: Rng::new(seed, 17),
            reads_stock: false,
        }
    }

    /// Enables random membership changes.
    pub(crate) fn with_membership_changes(self, seed: u32) -> FaultGenerator {
        FaultGenerator { membership_rng: Some(Rng::new(seed, 5)), ..self }
    }

    /// Also draws leadership transfers.
    pub(crate) fn with_transfers(self, seed: u32) -> FaultGenerator {
        FaultGenerator { transfers: Some(Rng::new(seed, 6)), ..self }
    }

    /// Also draws reads of the stock.
    pub(crate) fn with_stock_reads(self) -> FaultGenerator {
        FaultGenerator { reads_stock: true, ..self }
    }

    /// Returns how long to pause if the last draw isolated the leader. Logs cannot diverge until the
    /// other servers have had time to elect a new one.
    pub(crate) fn pause_after_isolation(&mut self, sim: &Sim) -> Option<Span> {
        let pause_after_isolation = Span::from_ms(sim.options().election.ms() * 4);
        std::mem::take(&mut self.has_cut_off).then_some(pause_after_isolation)
    }

    /// Draws the next command, or several simultaneous ones. The simulator may refuse some of them.
    pub(crate) fn draw(&mut self, world: &World) -> Vec<Command> {
        let sim = &world.sim;
        if let Some(rng) = &mut self.membership_rng
            && sim.pending_changes().is_empty()
            && rng.below(10) == 0
        {
            return membership_change(rng, world);
        }
        if let Some(rng) = &mut self.transfers
            && rng.below(20) == 0
        {
            return vec![Command::TransferLeadership { server: rng.pick(&sim.server_ids()) }];
        }
        if sim.rules().reads == Reads::Lease
            && let Some(commands) = lease_faults::draw(&mut self.leases, sim)
        {
            return commands;
        }
        if self.rng.below(100) < self.clients_percent {
            return self.client_commands(sim);
        }
        let server = match (self.rng.below(4), world.decider, sim.leader()) {
            (0 | 1, Some(decider), _) => decider,
            (2, _, Some(leader)) => leader,
            _ => self.any_server(sim),
        };
        match self.rng.below(100) {
            0..=34 => self.server_fault(world, server),
            35..=77 => self.network_fault(world, server),
            78..=84 => self.disk_fault(world, server),
            85..=89 => vec![self.slow_disk(sim, server)],
            _ => vec![Command::HealAll],
        }
    }

    fn any_server(&mut self, sim: &Sim) -> ServerId {
        self.rng.pick(&sim.server_ids())
    }

    pub(crate) fn client_commands(&mut self, sim: &Sim) -> Vec<Command> {
        let client = ClientId::of_customer(1 + self.rng.below(u64::from(sim.options().customers)) as u8);
        let (item, count) = (self.rng.pick(&Item::ALL), Some(1 + self.rng.below(3) as u32));
        let server = (self.rng.below(5) == 0).then(|| self.any_server(sim));
        let buy = Command::Buy { client, item, count, server };
        match self.rng.below(24) {
            0..=9 => vec![buy],
            // A burst of six purchases.
            10 => vec![buy; 6],
            11 | 12 => vec![Command::Sell { client, item, count, server }],
            13..=16 => vec![Command::Retry { client }],
            17 | 18 => vec![Command::LoseAnswer { client }],
            19 => vec![Command::RetryAsNew { client }],
            20 | 21 if self.reads_stock && server.is_none() => vec![Command::ViewStock { client, server }],
            _ => vec![Command::View { client, server }],
        }
    }

    fn server_fault(&mut self, world: &World, server: ServerId) -> Vec<Command> {
        let sim = &world.sim;
        match self.rng.below(32) {
            0..=3 => vec![Command::Crash { server }],
            4 => self.power_cut(sim),
            5..=16 => vec![Command::Crash { server }, Command::Restart { server }],
            17 => vec![Command::Tear { server, index: None }],
            18..=21 => self.restarts(world),
            22 | 23 => vec![Command::PauseServer { server }],
            24 | 25 => vec![Command::ResumeServer { server }],
            26..=28 => vec![Command::TimeOut { server }],
            // Two candidates at once.
            _ => vec![Command::TimeOut { server }, Command::TimeOut { server: self.any_server(sim) }],
        }
    }

    /// Crashes some or all servers simultaneously.
    fn power_cut(&mut self, sim: &Sim) -> Vec<Command> {
        let spared = self.rng.below(3);
        let hit = sim.server_ids().into_iter().filter(|_| spared == 0 || self.rng.below(3) > 0);
        hit.map(|server| Command::Crash { server }).collect()
    }

    /// Restarts one or all of the servers that are down. Servers with a damaged disk always refuse to
    /// start, so they are included only occasionally.
    fn restarts(&mut self, world: &World) -> Vec<Command> {
        let sim = &world.sim;
        let is_down = |server: &ServerId| sim.node(*server).is_none();
        let may_start = |server: &ServerId| !world.lost_disks.contains(server);
        let mut down: Vec<ServerId> = sim.server_ids().into_iter().filter(is_down).collect();
        if self.rng.below(10) > 0 {
            down.retain(may_start);
        }
        if !down.is_empty() && self.rng.below(2) == 0 {
            down = vec![self.rng.pick(&down)];
        }
        down.into_iter().map(|server| Command::Restart { server }).collect()
    }

    fn network_fault(&mut self, world: &World, from: ServerId) -> Vec<Command> {
        let sim = &world.sim;
        let to = self.any_server(sim);
        let flights = sim.network().flights().len() as u64;
        let index = self.rng.below(flights) as usize;
        let message = sim.network().flights().nth(index).map_or(0, |(id, _)| id.0);
        let late = Command::Delay { message, ms: Some(self.rng.below(9_000) as u32) };
        match self.rng.below(20) {
            0 => vec![Command::Cut { from, to, both: self.rng.below(2) == 0 }],
            1 | 2 => vec![Command::Heal { from, to, both: true }],
            3 => vec![Command::Hold { from, to }],
            4 => vec![Command::Release { from, to }],
            5 => vec![Command::Drop { message }],
            6 => vec![Command::Duplicate { message }],
            7 => vec![late],
            // One copy arrives on time and the other late.
            8 | 9 => vec![Command::Duplicate { message }, late],
            10 | 11 => vec![self.partition(sim, from)],
            12..=17 => self.cut_off_leader_with_customers(world, from),
            _ => vec![Command::HealAll],
        }
    }

    /// Partitions a server from the rest, alone or together with some others.
    fn partition(&mut self, sim: &Sim, server: ServerId) -> Command {
        let same_side_tenths = self.rng.pick(&[0, 0, 3, 5]);
        let stays = |other: &ServerId| *other == server || self.rng.below(10) < same_side_tenths;
        let (few, many): (Vec<ServerId>, Vec<ServerId>) = sim.server_ids().into_iter().partition(stays);
        let customers = self.rng.pick(&[None, Some(server), many.first().copied()]);
        // Omit empty groups, which have no effect.
        let groups = [few, many].into_iter().filter(|group| !group.is_empty()).collect();
        Command::Partition { groups, customers }
    }

    /// Isolates the leader together with the customers, who keep sending it requests. Restarts the other
    /// servers so that they can elect a new leader.
    fn cut_off_leader_with_customers(&mut self, world: &World, server: ServerId) -> Vec<Command> {
        let sim = &world.sim;
        self.has_cut_off = true;
        let server = sim.leader().unwrap_or(server);
        let others: Vec<ServerId> = sim.server_ids().into_iter().filter(|other| *other != server).collect();
        let is_down = |other: &&ServerId| sim.node(**other).is_none() && !world.lost_disks.contains(other);
        let restarts = others.iter().filter(is_down).map(|other| Command::Restart { server: *other });
        let mut commands: Vec<Command> = restarts.collect();
        commands.push(Command::Partition { groups: vec![vec![server], others], customers: Some(server) });
        let client = ClientId::of_customer(1 + self.rng.below(u64::from(sim.options().customers)) as u8);
        let buy = Command::Buy { client, item: Item::LegendarySword, count: None, server: Some(server) };
        commands.extend(match self.rng.below(3) {
            0 => vec![Command::View { client, server: None }],
            1 => vec![buy.clone(), buy],
            _ => vec![buy],
        });
        commands
    }

    /// Makes a disk slow or hang, or restores the disk that is already slow. At most one disk is slow at
    /// a time, so that the other servers can still make progress.
    fn slow_disk(&mut self, sim: &Sim, server: ServerId) -> Command {
        match slow_disk(sim) {
            Some(server) => Command::SpeedUpDisk { server },
            None => Command::SlowDisk { server, ms: self.rng.pick(&[None, None, Some(500), Some(5_000)]) },
        }
    }

    /// Damages a disk. At most a minority of disks is ever damaged, because otherwise the cluster could
    /// not recover.
    fn disk_fault(&mut self, world: &World, server: ServerId) -> Vec<Command> {
        if world.lost_disks.len() >= spare_disks(&world.sim) && !world.lost_disks.contains(&server) {
            return vec![Command::Tear { server, index: None }];
        }
        let damage = Command::Damage { server, index: self.rng.pick(&[None, Some(0), Some(0), Some(1)]) };
        match self.rng.below(2) {
            0 => vec![damage],
            _ => vec![Command::Crash { server }, damage, Command::Restart { server }],
        }
    }
}

/// Draws a membership change. A server with a damaged disk is replaced first, because removing healthy
/// servers instead could leave the cluster unable to recover. At least three servers remain, since a
/// cluster of two tolerates no failure.
fn membership_change(rng: &mut Rng, world: &World) -> Vec<Command> {
    let sim = &world.sim;
    let servers = sim.server_ids();
    if let Some(server) = servers.iter().copied().find(|server| world.lost_disks.contains(server)) {
        return vec![Command::ReplaceServer { server }];
    }
    let server = rng.pick(&servers);
    match rng.below(4) {
        0 => vec![Command::AddServer],
        // Two concurrent changes.
        1 => vec![Command::AddServer; 2],
        2 if servers.len() > 3 => vec![Command::RemoveServer { server }],
        _ => vec![Command::ReplaceServer { server }],
    }
}
