//! Keeps a lesson's lines to its own story, and says which purchase a line means.

use model::frame::{EpisodeLine, Fact, Orders};
use model::ids::ClientId;
use model::lesson::LessonId;
use model::shop::Item;
use raft::shop::Trade;
use simulation::sim::Sim;

use super::CHEOLSU;
use super::takeaway::requests;

/// `None` if the fact is no part of the lesson's story.
pub(super) fn fit(lesson: LessonId, sim: &Sim, mut fact: Fact) -> Option<Fact> {
    if is_background(lesson, sim, &fact) {
        return None;
    }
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

fn is_background(lesson: LessonId, sim: &Sim, fact: &Fact) -> bool {
    match (lesson, fact) {
        // The rows of logs draw only Cheolsu. Yeonghui is there to fill them.
        (LessonId::HighWaterMark, Fact::Commits { named: Some((client, _)), .. }) => *client != CHEOLSU,
        (LessonId::HighWaterMark, _) => fact.client().is_some_and(|client| client != CHEOLSU),
        // A shield comes with each change of members, only to keep the shop busy.
        (LessonId::NewMachines, &Fact::Tells { client, number, .. }) => {
            matches!(goods_of(sim, client, number), Some((Item::MagicShield, _)))
        }
        _ => false,
    }
}

fn purchases(sim: &Sim, client: ClientId) -> usize {
    requests(sim, client).iter().filter(|request| matches!(request.trade, Trade::Buy(_))).count()
}

fn goods_of(sim: &Sim, client: ClientId, number: u64) -> Option<(Item, u32)> {
    let request = requests(sim, client).iter().find(|request| request.number.0 == number)?;
    let Trade::Buy(goods) = request.trade else { return None };
    Some((goods.item, goods.count))
}
