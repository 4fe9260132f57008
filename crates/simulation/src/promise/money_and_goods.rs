//! Checks that money and goods are conserved. On every server, the totals must equal their initial
//! values and no account may be overdrawn.

use super::{Check, ensure};
use crate::sim::{Detail, Options, Sim};
use model::clause::Clause;
use model::shop::Item;
use raft::Note;
use raft::shop::Shop;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct MoneyAndGoods;

impl Check for MoneyAndGoods {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { server, note } = detail else { return Ok(()) };
        let changes =
            matches!(note, Note::Applies { .. } | Note::Recovers { .. } | Note::InstallsSnapshot { .. });
        let Some(shop) = sim.shop(*server).filter(|_| changes) else { return Ok(()) };
        ensure(totals(shop) == totals_at_start(sim.options()), Clause::TotalsChanged)?;
        for account in shop.accounts().values() {
            ensure(account.money >= 0, Clause::Overdrawn)?;
            ensure(account.items.values().all(|count| *count >= 0), Clause::Oversold)?;
        }
        Ok(())
    }
}

fn totals(shop: &Shop) -> (i64, [i64; 2]) {
    let money = shop.accounts().values().map(|account| account.money).sum();
    (money, Item::ALL.map(|item| shop.accounts().values().map(|account| account.count(item)).sum()))
}

fn totals_at_start(options: &Options) -> (i64, [i64; 2]) {
    (options.money as i64 * i64::from(options.customers), Item::ALL.map(|_| options.stock as i64))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{CHEOLSU, execute, fixture, noted, run_check, until_served};
    use model::command::Command;
    use model::ids::{Index, ServerId};
    use model::rules::{LogRule, Rules};
    use model::time::Time;

    #[test]
    fn a_purchase_moves_money_and_keeps_the_totals() {
        let fixture = fixture();
        let recovers = Note::Recovers { snapshot: Index(0), last: Index(3) };
        for server in [fixture.leader, fixture.follower, fixture.lagging] {
            let seen = vec![noted(server, recovers.clone())];
            assert_eq!(run_check::<MoneyAndGoods>(&fixture.sim, &[seen]), Ok(()), "{server}");
        }
    }

    /// A server without a log that has crashed between the two writes of a purchase, and restarted.
    fn half_a_purchase() -> Sim {
        let rules = Rules { log: LogRule::InPlace, ..Rules::default() };
        let mut sim = Sim::new(Options { servers: 1, ..Options::default() }, rules, 1, Time::ZERO);
        let server = until_served(&mut sim);
        execute(&mut sim, Command::buy(CHEOLSU, Item::LegendarySword));
        let first_step = |detail: &Detail| {
            matches!(detail, Detail::Noted { note: Note::OverwritesInPlace { step: 1, .. }, .. })
        };
        while !sim.step().expect("something happens").details.iter().any(first_step) {}
        execute(&mut sim, Command::Crash { server });
        execute(&mut sim, Command::Restart { server });
        sim
    }

    #[test]
    fn lost_money_breaks_it() {
        let (sim, a) = (half_a_purchase(), ServerId::new(0));
        let recovers = noted(a, Note::Recovers { snapshot: Index(0), last: Index(0) });
        assert_eq!(run_check::<MoneyAndGoods>(&sim, &[vec![recovers]]), Err(Clause::TotalsChanged));
        let unrelated = noted(a, Note::StartsPreVote);
        assert_eq!(
            run_check::<MoneyAndGoods>(&sim, &[vec![unrelated]]),
            Ok(()),
            "checked only when accounts may have changed"
        );
    }
}
