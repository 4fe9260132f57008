//! Says why entries are safe or may be lost, and what these answers assume.

use std::cmp::Reverse;

use crate::future::{self, Entry, Fate, Future};
use crate::sentences::Sentences;

impl Sentences<'_> {
    /// The unseen leader that would change a fate.
    pub fn proviso(&self, future: &Future) -> Option<String> {
        let (server, term) = future.unseen.first()?;
        Some(self.say("unseen-leader", &[("server", self.name(*server)), ("term", term)]))
    }

    /// Why one entry may be lost, and why others are safe.
    pub fn reasons(&self, future: &Future) -> Vec<String> {
        let is_at_stake = |(entry, fate): (&Entry, &Fate)| {
            *fate != Fate::MayBeLost && self.copies(*entry) < self.picture.servers.len()
        };
        let assumption = future
            .fates
            .iter()
            .any(is_at_stake)
            .then(|| self.say("newest-term", &[("term", &future.newest_term)]));
        let safety =
            self.safety(future).into_iter().chain(assumption).reduce(|one, next| format!("{one} {next}"));
        self.threat(future).into_iter().chain(safety).collect()
    }

    /// Why a named leader can win although its log is behind.
    pub fn appending_leader(&self) -> Option<String> {
        let (leader, term) = future::wins_by_appending(self.picture)?;
        Some(self.say("by-appending", &[("server", self.name(leader)), ("term", &term)]))
    }

    fn has(&self, server: usize, (index, term): Entry) -> bool {
        self.log(server).get(index - 1) == Some(&term)
    }

    fn copies(&self, entry: Entry) -> usize {
        (0..self.picture.servers.len()).filter(|server| self.has(*server, entry)).count()
    }

    fn safety(&self, future: &Future) -> Option<String> {
        let (last, _) = future.fates.iter().rfind(|(_, fate)| **fate == Fate::Safe)?;
        let key = match self.copies(*last) {
            all if all == self.picture.servers.len() => "safe-everywhere",
            _ if future.provisional.contains(last) => "safe-by-votes-provided",
            _ => "safe-by-votes",
        };
        Some(self.say(
            key,
            &[
                ("index", &last.0),
                ("term", &last.1),
                ("servers", &self.names(&future::most_up_to_date(self.picture))),
            ],
        ))
    }

    /// Why the entry with the most copies among those that may be lost is not safe.
    fn threat(&self, future: &Future) -> Option<String> {
        let open = future.fates.iter().filter(|(_, fate)| **fate == Fate::MayBeLost);
        let entry = open.map(|(entry, _)| *entry).min_by_key(|entry| Reverse(self.copies(*entry)))?;
        // A rival that can win at once is easier to follow.
        let (winners, sitting) = (future::most_up_to_date(self.picture), self.picture.sitting_leader());
        let is_sitting = |server| sitting.is_some_and(|(leader, _)| leader == server);
        let rivals = future.leaders.iter().copied().filter(|server| !self.has(*server, entry));
        let rival = rivals.min_by_key(|rival| (!winners.contains(rival), !is_sitting(*rival)))?;
        let (count, servers, name) = (self.copies(entry), self.picture.servers.len(), self.name(rival));
        let threat = self.say(
            if count < self.picture.majority() { "threat" } else { "threat-to-majority" },
            &[
                ("index", &entry.0),
                ("term", &entry.1),
                ("count", &count),
                ("servers", &servers),
                ("server", name),
            ],
        );
        if winners.contains(&rival) || is_sitting(rival) {
            return Some(threat);
        }
        Some(format!("{threat} {}", self.say("wins-later", &[("server", name)])))
    }
}
