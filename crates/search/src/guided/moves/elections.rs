//! Moves that arrange an election.

use crate::guided::threat::Threat;
use crate::plan::DELAY_THRESHOLD;
use model::command::Command;
use model::frame::{DiskSpeed, MessageKind};
use model::ids::{ClientId, Endpoint, ServerId};
use model::sort::SortFew;
use model::time::Span;
use raft::{Node, Role};
use simulation::sim::{Flight, Sim};

use super::{Mover, buy_sword, is_served};

impl Mover<'_> {
    /// Gives a server a bare majority of the members that it knows, cuts off the rest, and makes it
    /// campaign. If the server leads already, it goes on with that majority.
    pub(super) fn elect(&mut self) {
        let candidate = self.any_server();
        self.revive(candidate);
        let leader = self.sim().leader();
        let Some(mut voters) = self.split_off_bare_majority(candidate) else { return };
        if let Some(leader) = leader.filter(|leader| *leader != candidate) {
            if voters.contains(&leader) {
                self.reboot(leader);
            } else if self.rng.below(3) == 0 {
                let (customer, count) = (self.any_customer(), self.rng.pick(&[1, 1, 3]));
                self.execute_all(vec![buy_sword(customer, Some(leader)); count]);
            }
        }
        if leader != Some(candidate) {
            self.campaign(candidate, &voters);
        }
        if !leads(self.sim(), candidate) {
            return;
        }
        // A new leader may not know of an unfinished change, so that is the time for another one.
        let odds = if self.sim().pending_changes().is_empty() { 8 } else { 2 };
        if self.may_change_members() && self.rng.below(odds) == 0 {
            return self.change_members();
        }
        let deposed = leader.filter(|old| *old != candidate && leads(self.sim(), *old) && self.is_elaborate);
        if let Some(old) = deposed
            && self.rng.below(2) == 0
        {
            // The old leader takes one more request, and then replaces a voter in the new majority.
            let customer = self.any_customer();
            self.trial.execute(buy_sword(customer, Some(old)));
            voters[0] = old;
            self.split(voters);
            self.trial.wait(DELAY_THRESHOLD.doubled());
        } else if self.rng.below(2) == 0 {
            self.trial.execute(buy_sword(1, Some(candidate)));
            self.read_at_old_leader();
        }
    }

    /// Cuts a server off from all but a bare majority of the members that it knows, and returns that group,
    /// with the server last. `None` if the server is down.
    pub(super) fn split_off_bare_majority(&mut self, server: ServerId) -> Option<Vec<ServerId>> {
        let members = self.sim().node(server).map(Node::members)?;
        let exists = self.sim().server_ids();
        let mut group: Vec<ServerId> =
            members.iter().filter(|id| *id != server && exists.contains(id)).collect();
        self.rng.shuffle(&mut group);
        let leader = self.sim().leader();
        group.sort_few_by_key(|voter| Some(*voter) == leader);
        group.truncate(usize::from(members.count() / 2 + u8::from(!members.contains(server))));
        group.iter().for_each(|voter| self.revive(*voter));
        group.push(server);
        self.split(group.clone());
        Some(group)
    }

    /// Holds the election that a threat makes possible.
    pub(super) fn elect_stale_candidate(&mut self, Threat { candidate, voters }: Threat) {
        let others: Vec<ServerId> =
            self.sim().nodes().map(|(id, _)| id).filter(|id| !voters.contains(id)).collect();
        let has_faulty_link = self.sim().network().faulty_links().next().is_some();
        if others.len() > 1 || has_faulty_link || self.rng.below(2) == 0 {
            self.split(voters.clone());
        } else {
            self.execute_all(others.into_iter().map(|server| Command::Crash { server }));
        }
        for &server in &voters {
            let has_unsynced = self.sim().server(server).disk.unsynced().next().is_some();
            if has_unsynced || leads(self.sim(), server) {
                self.reboot(server);
            }
            self.revive(server);
            if self.sim().server(server).disk.speed != DiskSpeed::Usual {
                self.trial.execute(Command::SpeedUpDisk { server });
            }
        }
        self.campaign(candidate, &voters);
        self.advance();
    }

    /// If a deposed leader is still in office, reads from it once Cheolsu's last request is answered.
    fn read_at_old_leader(&mut self) {
        let newest = self.sim().leader();
        let server = self.sim().leaders().map(|(id, _)| id).find(|id| Some(*id) != newest);
        if let Some(old) = server
            && self.trial.wait_until(DELAY_THRESHOLD, is_served)
            && leads(self.sim(), old)
        {
            self.revive(old);
            self.trial.execute(Command::ViewStock { client: ClientId::of_customer(1), server });
        }
    }

    /// Makes a server time out until it leads. Its first attempt may only teach it the newest term.
    fn campaign(&mut self, candidate: ServerId, voters: &[ServerId]) {
        self.wait_for_silence(voters);
        let options = self.trial.sim().options();
        let round = options.slowest_message() + options.sync + options.sync_report;
        let election = round.doubled().doubled();
        let patience = self.rng.pick(&[election, election, Span::from_ms(options.election.ms() * 5 / 6)]);
        let has_leader = |sim: &Sim| voters.iter().any(|voter| leads(sim, *voter));
        for _ in 0..3 {
            self.trial.execute(Command::TimeOut { server: candidate });
            if self.trial.wait_until(patience, has_leader) {
                return;
            }
        }
    }

    /// Waits until these servers have stopped hearing from a leader, and would therefore vote.
    fn wait_for_silence(&mut self, servers: &[ServerId]) {
        let options = self.trial.sim().options();
        let limit = options.election + options.slowest_message();
        let is_silent = |sim: &Sim, id: &ServerId| sim.node(*id).is_none_or(|node| !node.leader_is_alive());
        self.trial.wait_until(limit, |sim| servers.iter().all(|id| is_silent(sim, id)));
    }

    /// Removes the leader and makes two servers campaign at the same time. One vote request may be late.
    pub(super) fn start_rivals(&mut self) {
        if let Some(server) = self.sim().leader() {
            self.trial.execute(Command::Crash { server });
            if self.rng.below(3) > 0 {
                self.trial.execute(Command::Restart { server });
            }
        }
        let mut running: Vec<ServerId> = self.sim().nodes().map(|(id, _)| id).collect();
        self.rng.shuffle(&mut running);
        let [from, to, ..] = running[..] else { return };
        self.wait_for_silence(&running);
        match self.rng.below(4) {
            0 | 1 => self.trial.execute(Command::Cut { from, to, both: true }),
            2 => self.split(running.iter().copied().step_by(2).collect()),
            _ => {}
        }
        self.execute_all([from, to].map(|server| Command::TimeOut { server }));
        if let Some(&voter) = running.get(2).filter(|_| self.is_elaborate && self.rng.below(2) == 0) {
            let request = (MessageKind::Vote, Endpoint::Server(from), Endpoint::Server(voter));
            let is_request = |flight: &Flight| (flight.content.kind(), flight.from, flight.to) == request;
            let is_sent = |sim: &Sim| sim.network().flights().any(|(_, flight)| is_request(flight));
            if self.trial.wait_until(DELAY_THRESHOLD, is_sent) {
                self.reorder(from, voter);
            }
        } else if self.is_elaborate && self.rng.below(2) == 0 {
            // Both get through the pre-vote, and then each reaches only half of the voters.
            let campaigns =
                |sim: &Sim, id| sim.node(id).is_some_and(|node| matches!(node.role(), Role::Candidate(_)));
            if self.trial.wait_until(DELAY_THRESHOLD, |sim| campaigns(sim, from) && campaigns(sim, to)) {
                self.split(running.into_iter().step_by(2).collect());
            }
        }
    }
}

fn leads(sim: &Sim, server: ServerId) -> bool {
    sim.node(server).is_some_and(|node| matches!(node.role(), Role::Leader(_)))
}
