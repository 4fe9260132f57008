//! The simulated cluster operator, which adds and removes servers. It submits each membership change to
//! the leader, and resubmits it to any new leader until the change is committed.

use model::command::Refusal;
use model::ids::{Endpoint, SERVERS_MAX, ServerId};
use raft::{Change, Event, Members, Node, Role};

use super::Sim;
use super::rng::Stream;
use super::server::Server;
use super::trace::Detail;

impl Sim {
    /// The cluster members according to the most up-to-date log.
    pub fn members(&self) -> Members {
        let all = || self.servers().map(|(id, _)| id).collect();
        self.most_up_to_date().map_or_else(all, |(_, node)| node.members())
    }

    /// The running server with the most up-to-date log. Ties go to a leader.
    fn most_up_to_date(&self) -> Option<(ServerId, &Node)> {
        self.nodes().max_by_key(|(_, node)| (node.log().last(), matches!(node.role(), Role::Leader(_))))
    }

    /// The requested membership changes that are not committed yet, oldest first.
    pub fn pending_changes(&self) -> &[Change] {
        &self.pending_changes
    }

    /// Starts a new server with an empty disk and requests that it join the cluster.
    pub(super) fn add_server(&mut self, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        let index = self.servers.len() as u8;
        if index == SERVERS_MAX {
            return Err(Refusal::NoLetterLeft);
        }
        let id = ServerId::new(index);
        self.servers.push(Server::new(id, Stream::of_election_timer(self.network.seed(), id)));
        self.start_server(id, details);
        self.request_change(Change::Add(id), details);
        Ok(())
    }

    pub(super) fn remove_server(&mut self, id: ServerId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        self.check_server(id)?;
        if self.servers().count() == 1 {
            return Err(Refusal::LastServer);
        }
        self.successors.remove(&id);
        self.request_change(Change::Remove(id), details);
        Ok(())
    }

    pub(super) fn replace_server(&mut self, id: ServerId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        self.check_server(id)?;
        self.add_server(details)?;
        self.successors.insert(id, ServerId::new(self.servers.len() as u8 - 1));
        self.request_change(Change::Remove(id), details);
        Ok(())
    }

    /// Whether a change is the removal of a running server whose successor has not joined yet. Until then, the
    /// cluster may need its vote (Raft dissertation, section 4.4). A server that is down leaves first.
    pub fn waits_for_successor(&self, change: Change) -> bool {
        let Change::Remove(old) = change else { return false };
        let is_joining = |new: &ServerId| self.pending_changes.contains(&Change::Add(*new));
        self.is_up(old) && self.successors.get(&old).is_some_and(is_joining)
    }

    /// Asks the current leader once. Unlike a membership change, a failed transfer is not retried.
    pub(super) fn transfer_leadership(
        &mut self,
        target: ServerId,
        details: &mut Vec<Detail>,
    ) -> Result<(), Refusal> {
        self.check_server(target)?;
        let leader = self.leader().ok_or(Refusal::NoLeader)?;
        if leader == target || self.node(leader).is_none_or(|node| !node.members().contains(target)) {
            return Err(Refusal::NotAFollower);
        }
        self.deliver_event(leader, Event::TransferLeadership(target), details);
        Ok(())
    }

    fn request_change(&mut self, change: Change, details: &mut Vec<Detail>) {
        let (Change::Add(server) | Change::Remove(server)) = change;
        self.pending_changes
            .retain(|pending| !matches!(pending, Change::Add(id) | Change::Remove(id) if *id == server));
        self.pending_changes.push(change);
        // Submit the change right away, even though the leader may refuse it at first.
        if let Some(leader) = self.leader().filter(|_| !self.waits_for_successor(change)) {
            self.deliver_event(leader, Event::Change(change), details);
        }
    }

    /// Runs after every event. Resubmits pending changes and switches off servers whose removal has been
    /// committed.
    pub(super) fn drive_membership_changes(&mut self, details: &mut Vec<Detail>) {
        if self.pending_changes.is_empty() {
            return;
        }
        // Trust only a leader with the most up-to-date log. An isolated old leader may consider a
        // removal complete simply because it never heard of the server.
        let leads = |(_, node): &(_, &Node)| matches!(node.role(), Role::Leader(_));
        let Some((id, leader)) = self.most_up_to_date().filter(leads) else { return };
        let members = leader.members();
        let is_met = |pending: &Change| members.after(*pending) == members;
        // A leader that has removed itself must stay on until it has handed over.
        let is_committed =
            leader.has_committed_in_own_term() && !leader.is_changing() && members.contains(id);
        // A running server cannot be switched off while the leader's link to it is cut.
        let is_in_reach = |pending: &Change| match pending {
            Change::Remove(server) if self.is_up(*server) => {
                self.network.is_open(Endpoint::Server(id), Endpoint::Server(*server))
            }
            _ => true,
        };
        let is_done = |pending: &&Change| is_committed && is_met(pending) && is_in_reach(pending);
        let done: Vec<Change> = self.pending_changes.iter().filter(is_done).copied().collect();
        let may_begin = |pending: &Change| {
            !leader.is_under_way(*pending)
                && leader.change_refusal(*pending).is_none()
                && !self.waits_for_successor(*pending)
        };
        let next = self.pending_changes.iter().copied().find(may_begin);
        self.pending_changes.retain(|pending| !done.contains(pending));
        for change in done {
            if let Change::Remove(server) = change {
                self.switch_off(server, details);
            }
        }
        if let Some(next) = next.filter(|_| !self.server(id).paused) {
            self.deliver_event(id, Event::Change(next), details);
        }
    }

    fn switch_off(&mut self, id: ServerId, details: &mut Vec<Detail>) {
        self.stop_server(id);
        self.server_mut(id).has_left = true;
        details.push(Detail::SwitchedOff { server: id });
    }
}
