//! Keeps a lesson's lines to its own story, and says which purchase a line means.

use model::frame::{EpisodeLine, EventKind, Fact, Orders};
use model::ids::ClientId;
use model::shop::Item;
use raft::shop::Trade;
use simulation::sim::Sim;

use super::takeaway::requests;

/// The facts that a lesson tells.
#[derive(Clone, Copy, Debug)]
pub struct Narration {
    /// Few kinds keep a list short.
    pub kinds: &'static [EventKind],
    /// Drops a fact that is only background, or replaces it by the part that the lesson's picture shows.
    pub retell: fn(&Sim, Fact) -> Option<Fact>,
}

impl Narration {
    pub const fn of(kinds: &'static [EventKind]) -> Narration {
        Narration { kinds, retell: |_, fact| Some(fact) }
    }
}

/// `None` if the fact is no part of the lesson's story.
pub(super) fn fit(narration: Narration, sim: &Sim, fact: Fact) -> Option<Fact> {
    let mut fact = (narration.retell)(sim, fact)?;
    match fact {
        Fact::Tells { client, number, ref mut named, .. } if purchases(sim, client) > 1 => {
            *named = goods_of(sim, client, number);
        }
        Fact::SaleLost { winner: None, ref mut newer_leader, .. } if sim.leaders().count() > 1 => {
            *newer_leader = sim.leader();
        }
        _ => {}
    }
    Some(fact)
}

/// A reply names its order by number if the `earlier` lines have two orders of that item.
pub(super) fn numbered(sim: &Sim, fact: &Fact, earlier: &[EpisodeLine]) -> Option<Orders> {
    let Fact::Tells { client, number, is_cached: false, .. } = *fact else { return None };
    let (answered, _) = goods_of(sim, client, number)?;
    let alike = earlier.iter().filter(|line| {
        line.fact.client() == Some(client)
            && matches!(line.fact, Fact::Orders { item, .. } if item == answered)
    });
    (alike.count() > 1).then(|| Orders { client, numbers: vec![number] })
}

fn purchases(sim: &Sim, client: ClientId) -> usize {
    requests(sim, client).iter().filter(|request| matches!(request.trade, Trade::Buy(_))).count()
}

/// The item and the count of a purchase.
pub fn goods_of(sim: &Sim, client: ClientId, number: u64) -> Option<(Item, u32)> {
    let request = requests(sim, client).iter().find(|request| request.number.0 == number)?;
    let Trade::Buy(goods) = request.trade else { return None };
    Some((goods.item, goods.count))
}
