//! Whoever runs the cluster: lets servers join and leave. The operator asks the leader, and asks the next
//! one if the first is replaced, until the change is final.

use model::command::Refusal;
use model::ids::{Endpoint, SERVERS_MAX, ServerId};
use raft::{Change, Event, Members, Node, Role};

use super::Sim;
use super::rng::Stream;
use super::server::Server;
use super::trace::Detail;

impl Sim {
    /// The members, according to the newest log.
    pub fn members(&self) -> Members {
        let all = || self.servers().map(|(id, _)| id).collect();
        self.best_informed().map_or_else(all, |(_, node)| node.members())
    }

    /// Whoever has the newest log. Several may have it, and the leader is one of them, unless nobody leads.
    fn best_informed(&self) -> Option<(ServerId, &Node)> {
        self.nodes().max_by_key(|(_, node)| (node.log().last(), matches!(node.role(), Role::Leader(_))))
    }

    /// The changes that somebody wants and that are not final yet, oldest first.
    pub fn wishes(&self) -> &[Change] {
        &self.wishes
    }

    /// Starts a new machine with an empty disk, and wants it to join.
    pub(super) fn add_server(&mut self, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        let place = self.servers.len() as u8;
        if place == SERVERS_MAX {
            return Err(Refusal::NoLetterLeft);
        }
        let id = ServerId::new(place);
        self.servers.push(Server::new(id, Stream::of_election_timer(self.network.seed(), id)));
        self.start_server(id, details);
        self.want(Change::Add(id), details);
        Ok(())
    }

    pub(super) fn remove_server(&mut self, id: ServerId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        self.check(id)?;
        if self.servers().count() == 1 {
            return Err(Refusal::LastServer);
        }
        self.want(Change::Remove(id), details);
        Ok(())
    }

    /// The old server goes first. If it is dead, it could not help to let the new one in.
    pub(super) fn replace_server(&mut self, id: ServerId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        self.check(id)?;
        self.add_server(details)?;
        self.remove_server(id, details)
    }

    /// Asks the current leader once. Unlike a membership change, a failed transfer is not retried.
    pub(super) fn transfer_leadership(
        &mut self,
        target: ServerId,
        details: &mut Vec<Detail>,
    ) -> Result<(), Refusal> {
        self.check(target)?;
        let leader = self.leader().ok_or(Refusal::NoLeader)?;
        if leader == target || self.node(leader).is_none_or(|node| !node.members().contains(target)) {
            return Err(Refusal::NotAFollower);
        }
        self.tell(leader, Event::TransferLeadership(target), details);
        Ok(())
    }

    fn want(&mut self, change: Change, details: &mut Vec<Detail>) {
        let (Change::Add(server) | Change::Remove(server)) = change;
        self.wishes.retain(|wish| !matches!(wish, Change::Add(id) | Change::Remove(id) if *id == server));
        self.wishes.push(change);
        // The first answer may be a no.
        if let Some(leader) = self.leader() {
            self.tell(leader, Event::Change(change), details);
        }
    }

    /// Repeats what is not done yet, and switches off the machines of servers that have left.
    pub(super) fn operate(&mut self, details: &mut Vec<Detail>) {
        if self.wishes.is_empty() {
            return;
        }
        // An old leader that was cut off may believe that a change is done because it never heard of the server.
        let leads = |(_, node): &(_, &Node)| matches!(node.role(), Role::Leader(_));
        let Some((id, leader)) = self.best_informed().filter(leads) else { return };
        let members = leader.members();
        let is_met = |wish: &Change| members.after(*wish) == members;
        // A leader that has removed itself must stay on until it has handed over.
        let is_final =
            leader.has_committed_in_own_generation() && !leader.is_changing() && members.contains(id);
        // A machine behind a cut cable can't be switched off.
        let is_in_reach = |wish: &Change| match wish {
            Change::Remove(server) if self.is_up(*server) => {
                self.network.is_open(Endpoint::Server(id), Endpoint::Server(*server))
            }
            _ => true,
        };
        let is_done = |wish: &&Change| is_final && is_met(wish) && is_in_reach(wish);
        let done: Vec<Change> = self.wishes.iter().filter(is_done).copied().collect();
        let may_begin = |wish: &Change| !leader.works_on(*wish) && leader.change_refusal(*wish).is_none();
        let next = self.wishes.iter().copied().find(may_begin);
        self.wishes.retain(|wish| !done.contains(wish));
        for change in done {
            if let Change::Remove(server) = change {
                self.switch_off(server, details);
            }
        }
        if let Some(next) = next.filter(|_| !self.server(id).paused) {
            self.tell(id, Event::Change(next), details);
        }
    }

    fn switch_off(&mut self, id: ServerId, details: &mut Vec<Detail>) {
        self.stop_server(id);
        self.server_mut(id).has_left = true;
        details.push(Detail::SwitchedOff { server: id });
    }
}
