//! Keeps a lesson's lines to its own story, and says which purchase a line means.

use model::frame::{EpisodeLine, EventKind, Fact, Orders, Reach};
use model::ids::{ClientId, Index};
use model::lesson::LessonId;
use model::shop::{Item, ReadTarget};
use raft::shop::Trade;
use simulation::sim::Sim;

use super::CHEOLSU;
use super::takeaway::requests;
use crate::ledger::purchase_of;

/// `None` if the fact is no part of the lesson's story.
pub(super) fn fit(lesson: LessonId, sim: &Sim, mut fact: Fact) -> Option<Fact> {
    if is_background(lesson, sim, &fact) {
        return None;
    }
    if let Some(own) = in_own_terms(lesson, sim, &fact) {
        return Some(own);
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

/// Lessons 6 and 8 tell the part of an event that their pictures show.
fn in_own_terms(lesson: LessonId, sim: &Sim, fact: &Fact) -> Option<Fact> {
    match (lesson, fact) {
        (LessonId::GenerationClock, &Fact::Copies { leader, reach: Reach::All | Reach::Enough }) => {
            Some(Fact::SendsInTerm { leader, term: sim.node(leader)?.term().0 })
        }
        (LessonId::HighWaterMark, Fact::Event(line)) if line.kind == EventKind::LearnsCommitIndex => {
            let leader = sim.node(line.server?)?.leader()?;
            let node = sim.node(leader)?;
            let entries = node.log().entries_from(Index(1)).iter();
            let committed = entries.filter(|entry| entry.id.index <= node.commit_index());
            Some(Fact::AnnouncesMark { leader, purchases: committed.filter_map(purchase_of).count() as u64 })
        }
        (LessonId::HighWaterMark, Fact::Event(line)) if line.kind == EventKind::Sees => {
            let client = sim.clients().iter().find(|client| Some(client.id) == line.client)?;
            client.reading.filter(|read| read.target == ReadTarget::Account)?;
            let (server, read) = client.last_view.as_ref()?;
            let has_sword = read.account.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0);
            Some(Fact::ShowsSword { server: *server, client: client.id, has_sword })
        }
        _ => None,
    }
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
        // The rows of logs draw only Cheolsu's sword. The other purchases are there to fill them.
        (LessonId::HighWaterMark, &Fact::Commits { named: Some((client, (item, _))), .. }) => {
            (client, item) != (CHEOLSU, Item::LegendarySword)
        }
        (LessonId::HighWaterMark, &Fact::Tells { client: CHEOLSU, number, .. }) => {
            matches!(goods_of(sim, CHEOLSU, number), Some((Item::MagicShield, _)))
        }
        (LessonId::HighWaterMark, Fact::AccountChanges { .. }) => true,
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
