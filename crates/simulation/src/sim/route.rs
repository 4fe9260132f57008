//! The key of a link in the network. Every message looks up its link twice, so the key is compared as a
//! single number. It has the same order as the pair of its endpoints.

use std::cmp::Ordering;

use model::ids::Endpoint;

use super::rng::endpoint_number;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Route {
    pub from: Endpoint,
    pub to: Endpoint,
    rank: u64,
}

impl Route {
    pub(super) fn new(from: Endpoint, to: Endpoint) -> Route {
        Route { from, to, rank: endpoint_number(from) << 16 | endpoint_number(to) }
    }
}

impl Ord for Route {
    #[inline]
    fn cmp(&self, other: &Route) -> Ordering {
        self.rank.cmp(&other.rank)
    }
}

impl PartialOrd for Route {
    fn partial_cmp(&self, other: &Route) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}
