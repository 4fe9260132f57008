//! Says whom a name meant at a given time. Lines refer to other servers by address, ID or node name, and an
//! address can change or pass to another server.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::Role;

use super::selection::Line;
use super::writers::Writers;
use super::{Kind, Name, is_address};
use crate::event::{Hint, SAME_MOMENT_US, SymptomKind};

/// Consul announces a leader within this time after its election.
const ANNOUNCEMENT_US: i64 = 15_000_000;

/// The meanings of each name, with the times from which they hold.
#[derive(Default)]
struct Meanings<'a>(BTreeMap<Name<'a>, Vec<(i64, Name<'a>)>>);

impl<'a> Meanings<'a> {
    fn add(&mut self, name: &Name<'a>, at: i64, meaning: &Name<'a>) {
        let all = self.0.entry(name.clone()).or_default();
        let nth = all.partition_point(|(since, _)| *since <= at);
        if all[..nth].last().is_none_or(|(_, before)| before != meaning) {
            all.insert(nth, (at, meaning.clone()));
        }
    }

    /// The first meaning also holds before its time, because a log rarely begins with it.
    fn get(&self, name: &str, at: i64) -> Option<&Name<'a>> {
        let all = self.0.get(name)?;
        Some(&all[all.partition_point(|(since, _)| *since <= at).saturating_sub(1)].1)
    }
}

pub(super) struct Directory<'a> {
    log: Kind,
    /// From an ID or a node name to an address.
    addresses: Meanings<'a>,
    /// From a name to the label of its server.
    owners: Meanings<'a>,
    /// The servers whose addresses are unknown. Each has the addresses that its own lines show to be another
    /// server's.
    unlinked: BTreeMap<Name<'a>, BTreeSet<Name<'a>>>,
}

/// The latest election that a server has won according to its own log.
struct Win<'a> {
    writer: Name<'a>,
    at: i64,
    term: Option<u64>,
    is_in_office: bool,
}

impl<'a> Directory<'a> {
    /// The lines must be in the order of their times.
    pub(super) fn new(writers: &Writers<'a>, lines: &[&Line<'a>], log: Kind) -> Directory<'a> {
        let (addresses, owners, unlinked) = Default::default();
        let mut directory = Directory { log, addresses, owners, unlinked };
        for (label, stretches) in &writers.servers {
            stretches.iter().for_each(|stretch| directory.owners.add(&stretch.name, stretch.from, label));
            if stretches.iter().all(|stretch| directory.is_alias(&stretch.name)) {
                directory.unlinked.insert(label.clone(), BTreeSet::new());
            }
        }
        for line in lines {
            let aliases =
                line.parsed.aliases.iter().filter(|(alias, address)| !alias.is_empty() && alias != address);
            aliases.for_each(|(alias, address)| directory.addresses.add(alias, line.at, address));
        }
        for line in lines {
            let own_alias = line.parsed.server.as_ref().filter(|name| directory.is_alias(name));
            if let (Some(id), Some(writer)) = (line.parsed.own_id.as_ref().or(own_alias), &line.writer) {
                directory.link(id, line.at, writer);
            }
        }
        directory.find_peers(lines);
        directory.follow_moves(false);
        directory.link_leaders(lines);
        directory.link_labels(lines);
        directory.link_node_names(lines);
        directory.link_last_writer(writers, lines);
        directory.follow_moves(true);
        directory
    }

    fn address<'s>(&'s self, name: &'s Name<'a>, at: i64) -> &'s Name<'a> {
        self.addresses.get(name, at).unwrap_or(name)
    }

    fn owner(&self, name: &Name<'a>, at: i64) -> Option<Name<'a>> {
        self.owners.get(self.address(name, at), at).cloned()
    }

    /// Records that a name belongs to a server, unless its owner is known, or that server has named it as a peer.
    fn link(&mut self, name: &Name<'a>, at: i64, label: &Name<'a>) {
        let address = self.address(name, at).clone();
        let is_peer = self.unlinked.get(label).is_some_and(|peers| peers.contains(&address));
        if self.owner(name, at).is_none() && !is_peer {
            self.owners.add(&address, at, label);
            if !self.is_alias(&address) {
                self.unlinked.remove(label);
            }
        }
    }

    fn find_peers(&mut self, lines: &[&Line<'a>]) {
        for Line { at, writer, parsed, .. } in lines {
            // MongoDB reports only the states of other members, and a follower does not follow itself.
            let names_other = self.log == Kind::MongoDb || parsed.role == Some(Role::Follower);
            let member = if names_other { parsed.hint.as_ref().and_then(Hint::server) } else { None };
            let Some(peer) = member.or(parsed.symptom.as_ref().and_then(|it| it.other.as_ref())) else {
                continue;
            };
            let address = self.address(peer, *at).clone();
            if let Some(peers) = writer.as_ref().and_then(|writer| self.unlinked.get_mut(writer)) {
                peers.insert(address);
            }
        }
    }

    /// Without a win to go by, a file or a container that is named like an ID is taken for that server.
    fn link_labels(&mut self, lines: &[&Line<'a>]) {
        let mut labels = BTreeMap::new();
        for line in lines {
            let Some(label) = line.writer.as_ref().filter(|label| self.unlinked.contains_key(*label)) else {
                continue;
            };
            let parts = [label.as_ref(), line.source.prefix].map(|name| name.split(['/', ' ']));
            labels.extend(parts.into_iter().flatten().map(|part| (part, label)));
        }
        for line in lines {
            for (id, address) in &line.parsed.aliases {
                if let Some(label) = labels.get(id.as_ref()) {
                    self.link(address, line.at, label);
                }
            }
        }
    }

    /// An ID or a node name keeps its server when its address changes. With `adds_servers`, that is also
    /// applied to servers without a file.
    fn follow_moves(&mut self, adds_servers: bool) {
        for moves in self.addresses.0.values().filter(|moves| moves.len() > 1) {
            let known = moves.iter().find_map(|(at, address)| self.owners.get(address, *at)).cloned();
            let is_missing = adds_servers && self.unlinked.is_empty();
            let Some(mut label) = known.or_else(|| is_missing.then(|| moves[0].1.clone())) else { continue };
            for (at, address) in moves {
                match self.owners.get(address, *at) {
                    Some(owner) => label = owner.clone(),
                    None => self.owners.add(address, *at, &label),
                }
            }
        }
    }

    /// Finds out which server a named leader is. In JSON, HashiCorp's library never names the writer, and a
    /// MongoDB excerpt may not either. A leader that is named right after a win is the winner. So is the last
    /// leader of a server that campaigns in the very next term.
    fn link_leaders(&mut self, lines: &[&Line<'a>]) {
        let mut win: Option<Win> = None;
        // By writer: its latest term, and the leader that it has last lost, each with the time of that line.
        let (mut terms, mut lost) = (BTreeMap::new(), BTreeMap::new());
        for Line { at, writer, parsed, .. } in lines.iter().copied() {
            let Some(writer) = writer else { continue };
            terms.extend(parsed.term.map(|term| (writer, (*at, term))));
            let is_recent = |since: i64| at - since <= SAME_MOMENT_US;
            if parsed.role == Some(Role::Leader) {
                let term = terms.get(writer).filter(|(since, _)| is_recent(*since)).map(|(_, term)| *term);
                win = Some(Win { writer: writer.clone(), at: *at, term, is_in_office: true });
            }
            let Some(win) = &mut win else { continue };
            let is_winner = win.writer == *writer;
            win.is_in_office &=
                !is_winner || !parsed.starts && parsed.role.is_none_or(|role| role == Role::Leader);
            let timeout =
                parsed.symptom.as_ref().filter(|symptom| symptom.kind == SymptomKind::ElectionTimeout);
            lost.extend(timeout.and_then(|timeout| timeout.other.as_ref()).map(|name| (writer, (*at, name))));

            let (name, is_certain) = match &parsed.hint {
                // MongoDB reports only the states of other members.
                Some(Hint::Leader(_)) if is_winner && self.log == Kind::MongoDb => continue,
                Some(Hint::Leader(name)) if parsed.may_be_observer => {
                    (name, win.is_in_office && at - win.at <= ANNOUNCEMENT_US)
                }
                Some(Hint::Leader(name)) => (name, win.is_in_office && is_recent(win.at)),
                Some(Hint::Campaigns) if let Some((since, name)) = lost.remove(writer) => {
                    let is_next_term =
                        win.term.is_some() && win.term.and_then(|it| it.checked_add(1)) == parsed.term;
                    (name, !is_winner && is_recent(since) && is_next_term)
                }
                _ => continue,
            };
            if is_certain
                && (self.unlinked.contains_key(&win.writer) || self.is_alias(self.address(name, *at)))
            {
                self.link(name, *at, &win.writer);
            }
        }
    }

    /// Consul announces a node name where Raft logs an address. Without the leader's own log, the two belong
    /// together if a server logs both about the leader that it follows.
    fn link_node_names(&mut self, lines: &[&Line<'a>]) {
        // By writer: the leader's address in its latest role, and the node name announced since.
        let (mut followed, mut announced) = (BTreeMap::new(), BTreeMap::new());
        for Line { at, writer, parsed, .. } in lines.iter().copied() {
            if parsed.role.is_some() {
                followed.remove(writer);
                announced.remove(writer);
            }
            let timeout =
                parsed.symptom.as_ref().filter(|symptom| symptom.kind == SymptomKind::ElectionTimeout);
            if let Some(address) = timeout.and_then(|timeout| timeout.other.as_ref())
                && let Some((name, since)) = announced.remove(writer)
            {
                self.addresses.add(name, since, address);
            }
            match &parsed.hint {
                Some(Hint::Leader(address)) if !self.is_alias(address) => {
                    followed.insert(writer, (*at, address));
                }
                Some(Hint::Leader(name))
                    if self.is_alias(self.address(name, *at)) && self.owner(name, *at).is_none() =>
                {
                    match followed.get(writer).filter(|(since, _)| at - since <= ANNOUNCEMENT_US) {
                        Some((_, address)) => self.addresses.add(name, *at, address),
                        None => _ = announced.insert(writer, (name, *at)),
                    }
                }
                _ => {}
            }
        }
    }

    /// If there is a file for every voter, the one address that remains belongs to the one file that remains.
    fn link_last_writer(&mut self, writers: &Writers<'a>, lines: &[&Line<'a>]) {
        self.follow_moves(false);
        let voters: BTreeMap<&Name, i64> =
            lines.iter().flat_map(|line| line.parsed.voters.iter().map(|voter| (voter, line.at))).collect();
        let unowned: Vec<_> = voters.iter().filter(|(voter, at)| self.owner(voter, **at).is_none()).collect();
        if let ([(voter, at)], Some(writer)) = (&unowned[..], self.unlinked.keys().next().cloned())
            && self.unlinked.len() == 1
            && writers.servers.len() == voters.len()
        {
            self.link(voter, **at, &writer);
        }
    }

    /// Whether this is a HashiCorp server's ID or node name.
    fn is_alias(&self, name: &str) -> bool {
        self.log == Kind::Hashicorp && !is_address(name)
    }

    /// The label of a peer. Returns `None` if the name may be another one for a server that has a file.
    pub(super) fn peer(&self, name: &Name<'a>, at: i64) -> Option<Name<'a>> {
        let address = self.address(name, at);
        let has_no_file = || !self.is_alias(address) && self.unlinked.values().all(|it| it.contains(address));
        self.owner(name, at).or_else(|| has_no_file().then(|| address.clone()))
    }
}
