//! Regions: groups of servers that are far away from the rest, which adds network latency.
//!
//! The option `region-DE` sets the round-trip time between D or E and any other server. Half of it is
//! added to each message's normal delay. Messages within a region and messages to or from customers are
//! not affected. If several regions separate two servers, the largest round-trip time applies.

use model::ids::{Endpoint, ServerId};
use model::options::{REGION_PREFIX, servers_of_region};
use model::sorted::SortedMap;
use model::time::Span;
use raft::Members;

/// The round-trip time of each region.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Regions(SortedMap<Members, Span>);

/// The name of the option for a region of these servers.
pub(crate) fn option_name(servers: impl IntoIterator<Item = ServerId>) -> String {
    let servers: Members = servers.into_iter().collect();
    servers.iter().fold(REGION_PREFIX.to_string(), |name, server| name + &server.to_string())
}

/// Parses the servers from a region option's name. `None` if the name is not a region option.
pub fn servers(name: &str) -> Option<Members> {
    Some(servers_of_region(name)?.into_iter().collect())
}

impl Regions {
    /// The regions with their round-trip times.
    pub fn iter(&self) -> impl Iterator<Item = (Members, Span)> {
        self.0.iter().map(|(servers, ping)| (*servers, *ping))
    }

    pub(crate) fn ping(&self, servers: Members) -> Span {
        self.0.get(&servers).copied().unwrap_or_default()
    }

    /// Sets a region's round-trip time. Zero removes the region.
    pub fn set(&mut self, servers: Members, ping: Span) {
        match ping {
            Span::ZERO => self.0.remove(&servers),
            _ => self.0.insert(servers, ping),
        };
    }

    /// The extra one-way delay between two endpoints.
    pub(crate) fn extra_delay(&self, from: Endpoint, to: Endpoint) -> Span {
        let (Endpoint::Server(from), Endpoint::Server(to)) = (from, to) else { return Span::ZERO };
        let between = self.iter().filter(|(servers, _)| servers.contains(from) != servers.contains(to));
        between.map(|(_, ping)| ping.halved()).max().unwrap_or_default()
    }

    /// The largest extra one-way delay between two of these servers.
    pub(crate) fn max_extra_delay(&self, servers: Members) -> Span {
        let divides = |region: Members| {
            servers.iter().any(|id| region.contains(id)) && !servers.iter().all(|id| region.contains(id))
        };
        self.iter()
            .filter(|(region, _)| divides(*region))
            .map(|(_, ping)| ping.halved())
            .max()
            .unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_pair_of_servers_has_a_distance() {
        let mut regions = Regions::default();
        for (name, ms) in [("region-DE", 30), ("region-E", 180)] {
            regions.set(servers(name).expect("a region"), Span::from_ms(ms));
        }
        let extra_delay = |from: &str, to: &str| {
            let [from, to] = [from, to].map(|end| Endpoint::try_from(end.to_string()).expect("an endpoint"));
            assert_eq!(regions.extra_delay(from, to), regions.extra_delay(to, from));
            regions.extra_delay(from, to).ms()
        };
        let pairs = [("A", "B"), ("A", "D"), ("C", "E"), ("D", "E"), ("client-123", "E")];
        assert_eq!(pairs.map(|(from, to)| extra_delay(from, to)), [0, 15, 90, 90, 0]);
        assert_eq!(regions.max_extra_delay(ServerId::all(5).collect()).ms(), 90);
        assert_eq!(regions.max_extra_delay(ServerId::all(4).collect()).ms(), 15);
    }

    #[test]
    fn a_region_is_named_after_its_servers() {
        assert_eq!(option_name(servers("region-EDD").expect("a region").iter()), "region-DE");
        for other in ["region-", "region-Z", "region-D,E", "region-가", "regions"] {
            assert_eq!(servers(other), None, "{other}");
        }
    }
}
