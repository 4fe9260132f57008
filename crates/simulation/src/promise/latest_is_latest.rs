//! Checks that responses are linearizable: consistent with one total order of requests that respects
//! real time.
//!
//! The log provides that order, and we check two things. First, if one request was answered before
//! another was sent, the second reply must reflect the first request. This includes a request that was
//! answered before any server had applied it. Second, every reply must match the result of applying the
//! log to the checker's own reference shop. "Expired" is true only if the request is never applied.
//!
//! The second check needs one log. Once servers have applied different entries at an index, the reference shop may
//! have followed the faulty one, and a correct reply would differ from it. Only the first check then remains.
//!
//! If the only server has no log (`log=in-place`), only its accounts survive a restart, so the check
//! restarts from those accounts.
//!
//! Without the log we would have to search for a valid order, and proving that none exists takes
//! exponential time.

use super::{Check, ensure, trade_outcome};
use crate::sim::{Answer, Detail, Sim};
use model::clause::Clause;
use model::ids::{Ask, ClientId, Index, RequestNumber};
use model::promise::NotChecked;
use model::shop::Owner;
use raft::shop::{Account, Outcome, Shop};
use raft::{Entry, Note, Payload, ReadResult};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LatestIsLatest {
    /// All effects that clients have observed so far.
    observed: ObservedEffects,
    /// The value of `observed` when each request was first sent. The reply must reflect all of it.
    floors: BTreeMap<(ClientId, Ask), ObservedEffects>,
    /// The index at which each request was first applied, and its true outcome there.
    applied: BTreeMap<(ClientId, RequestNumber), (Index, Outcome)>,
    /// The requests whose clients were told that they have expired.
    expired: BTreeSet<(ClientId, RequestNumber)>,
    reference: ReferenceShop,
    /// Whether `same-order` is broken.
    pub(super) has_several_logs: bool,
}

/// The effects that clients have observed: the log up to `upto`, plus the requests in `early`, which
/// were answered before any server had applied them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ObservedEffects {
    upto: Index,
    early: BTreeSet<(ClientId, RequestNumber)>,
}

/// A reference shop that applies the log in order and keeps the history of every account.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ReferenceShop {
    applied: Index,
    shop: Option<Shop>,
    history: BTreeMap<(Owner, Index), Account>,
}

impl Check for LatestIsLatest {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        match detail {
            Detail::Asked { client, number, attempt: 1, .. } => {
                self.floors.insert((*client, Ask::Request(*number)), self.observed.clone());
            }
            Detail::AskedRead { client, number, latest: true, attempt: 1, .. } => {
                self.floors.insert((*client, Ask::Read(*number)), self.observed.clone());
            }
            Detail::Noted { server, note: Note::Recovers { .. } } if sim.keeps_only_accounts() => {
                *self = LatestIsLatest::default();
                self.reference.shop = sim.shop(*server).cloned();
            }
            Detail::Noted { note: Note::Applies { entry, outcome, duplicate }, .. } => {
                // A duplicate changes nothing, but the reference shop must not skip an index.
                self.apply(sim, *entry, outcome.filter(|_| !duplicate));
                return ensure(
                    outcome.is_none() || entry.payload.request().is_none_or(|it| !self.expired.contains(&it)),
                    Clause::ExpiredButApplied,
                );
            }
            Detail::Learned { client, number, answer: Answer::Outcome(outcome), .. } => {
                return self.check_outcome(sim, (*client, *number), *outcome);
            }
            Detail::Learned { client, number, answer: Answer::Expired, .. } => {
                self.expired.insert((*client, *number));
                return ensure(!self.applied.contains_key(&(*client, *number)), Clause::ExpiredButApplied);
            }
            Detail::Saw { client, number, latest: true, view, .. } => {
                return self.check_view(*client, Ask::Read(*number), view);
            }
            _ => {}
        }
        Ok(())
    }

    fn excuse(&self, _: &Sim) -> Option<NotChecked> {
        self.has_several_logs.then_some(NotChecked::SeveralLogs)
    }
}

impl LatestIsLatest {
    fn apply(&mut self, sim: &Sim, entry: Entry, outcome: Option<Outcome>) {
        let options = sim.options();
        let ours = self.reference.apply(entry, outcome, || options.shop());
        if let (Payload::Request { client, number, .. }, Some(outcome)) = (entry.payload, ours.or(outcome)) {
            let (index, _) = *self.applied.entry((client, number)).or_insert((entry.id.index, outcome));
            if self.observed.early.remove(&(client, number)) {
                self.observed.upto = self.observed.upto.max(index);
            }
        }
    }

    fn check_outcome(
        &mut self,
        sim: &Sim,
        request: (ClientId, RequestNumber),
        reported: Outcome,
    ) -> Result<(), Clause> {
        let Some((index, outcome)) = self.applied.get(&request).copied() else {
            // Without a log, the request may have been applied before this check was reset.
            if !sim.keeps_only_accounts() {
                self.observed.early.insert(request);
            }
            return Ok(());
        };
        self.observed.upto = self.observed.upto.max(index);
        let (client, number) = request;
        let mistake = match (reported, outcome) {
            (Outcome::Done, _) => Clause::WronglyConfirmed,
            (_, Outcome::Done) => Clause::WronglyRefused,
            _ => Clause::WrongReason,
        };
        ensure(self.has_several_logs || outcome == reported, mistake)?;
        ensure(self.reflects_floor(client, Ask::Request(number), index.before()), Clause::OutOfOrder)
    }

    fn check_view(&mut self, client: ClientId, ask: Ask, view: &ReadResult) -> Result<(), Clause> {
        self.observed.upto = self.observed.upto.max(view.as_of);
        let owner = view.target.owner(client.owner());
        let is_value_at = |index| self.reference.account(owner, index).is_none_or(|it| *it == view.account);
        ensure(self.has_several_logs || is_value_at(view.as_of), Clause::WrongRead)?;
        if self.reflects_floor(client, ask, view.as_of) {
            return Ok(());
        }

        let newest = self.floors[&(client, ask)].upto.max(view.as_of);
        Err(if is_value_at(newest) { Clause::OutdatedCopy } else { Clause::StaleRead })
    }

    /// Whether the log up to `upto` includes every effect that clients had observed when the request was
    /// sent.
    fn reflects_floor(&self, client: ClientId, ask: Ask, upto: Index) -> bool {
        let Some(floor) = self.floors.get(&(client, ask)) else { return true };
        let is_included = |request| self.applied.get(request).is_some_and(|(index, _)| *index <= upto);
        floor.upto <= upto && floor.early.iter().all(is_included)
    }
}

impl ReferenceShop {
    /// Applies the next log entry and returns its true outcome. Entries that have already been applied
    /// are skipped.
    ///
    /// `outcome` is the server's result for the request, and normally only its presence matters. The
    /// exception is a server that decided before writing to the log (`queue=many-writers`). Its decision
    /// then changes the accounts, but the returned outcome is still the reference shop's.
    fn apply(
        &mut self,
        entry: Entry,
        outcome: Option<Outcome>,
        start: impl FnOnce() -> Shop,
    ) -> Option<Outcome> {
        if entry.id.index != self.applied.next() {
            return None;
        }
        self.applied = entry.id.index;
        let (Payload::Request { client, trade, decided, .. }, Some(reported)) = (entry.payload, outcome)
        else {
            return None;
        };
        let owner = client.owner();
        let shop = self.shop.get_or_insert_with(start);
        let ours = trade_outcome(shop, owner, trade);
        if decided.map_or(ours, |_| reported) == Outcome::Done {
            shop.transfer(owner, trade);
            for owner in [owner, Owner::Shop] {
                let account = shop.accounts().get(&owner).cloned().unwrap_or_default();
                self.history.insert((owner, self.applied), account);
            }
        }
        Some(ours)
    }

    /// The account as of this index, or `None` if no entry had changed it by then.
    fn account(&self, owner: Owner, as_of: Index) -> Option<&Account> {
        let ((whose, _), account) = self.history.range(..=(owner, as_of)).next_back()?;
        (*whose == owner).then_some(account)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{
        CHEOLSU, FIRST, YEONGHUI, applies, asked, entry, fixture, learned, noted, request, run_check,
        without_log,
    };
    use model::ids::{ReadNumber, ServerId};
    use model::shop::{Item, ReadTarget};
    use raft::shop::{Goods, Trade};

    const VIEW: ReadNumber = ReadNumber(1);

    /// Cheolsu buys a sword at index 2 of the log and learns that it is done.
    fn purchase() -> Vec<Vec<Detail>> {
        vec![
            vec![asked(CHEOLSU, 1)],
            vec![
                applies(ServerId::new(0), entry(1, Payload::Empty)),
                applies(ServerId::new(0), entry(2, request(CHEOLSU, FIRST))),
            ],
            vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))],
        ]
    }

    fn check_after(events: Vec<Vec<Detail>>, then: &[Detail]) -> Result<(), Clause> {
        let then = then.iter().map(|detail| vec![detail.clone()]);
        run_check::<LatestIsLatest>(&fixture().sim, &events.into_iter().chain(then).collect::<Vec<_>>())
    }

    fn asks_view(client: ClientId, latest: bool, attempt: u32) -> Detail {
        let target = ReadTarget::Account;
        Detail::AskedRead { client, number: VIEW, server: ServerId::new(0), latest, target, attempt }
    }

    fn saw(client: ClientId, latest: bool, as_of: u64, money: i64, swords: i64) -> Detail {
        let items = [(model::shop::Item::LegendarySword, swords)];
        let items = items.into_iter().filter(|(_, count)| *count > 0).collect();
        let view = ReadResult {
            as_of: Index(as_of),
            account: Account { money, items },
            target: ReadTarget::Account,
        };
        Detail::Saw { client, number: VIEW, server: ServerId::new(0), latest, view }
    }

    #[test]
    fn a_view_reflects_earlier_replies() {
        for (as_of, money, swords, verdict) in
            [(1, 100_000, 0, Err(Clause::StaleRead)), (2, 90_000, 1, Ok(())), (3, 90_000, 1, Ok(()))]
        {
            let then = [asks_view(CHEOLSU, true, 1), saw(CHEOLSU, true, as_of, money, swords)];
            assert_eq!(check_after(purchase(), &then), verdict, "as of {as_of}");
        }
    }

    #[test]
    fn a_restart_changes_nothing_about_earlier_replies() {
        let starts = noted(ServerId::new(0), Note::Recovers { snapshot: Index(0), last: Index(2) });
        let then = [starts, asks_view(CHEOLSU, true, 1), saw(CHEOLSU, true, 1, 100_000, 0)];
        assert_eq!(check_after(purchase(), &then), Err(Clause::StaleRead));
    }

    #[test]
    fn a_view_reflects_replies_to_other_clients() {
        for (as_of, verdict) in [(1, Err(Clause::OutdatedCopy)), (2, Ok(()))] {
            let then = [asks_view(YEONGHUI, true, 1), saw(YEONGHUI, true, as_of, 100_000, 0)];
            assert_eq!(check_after(purchase(), &then), verdict, "as of {as_of}");
        }
    }

    #[test]
    fn a_view_reflects_earlier_views() {
        let seen = vec![vec![asks_view(YEONGHUI, true, 1)], vec![saw(YEONGHUI, true, 5, 100_000, 0)]];
        for (as_of, verdict) in [(4, Err(Clause::OutdatedCopy)), (5, Ok(()))] {
            let then = [asks_view(CHEOLSU, true, 1), saw(CHEOLSU, true, as_of, 100_000, 0)];
            assert_eq!(check_after(seen.clone(), &then), verdict, "as of {as_of}");
        }
    }

    /// The view was in flight when the reply came, so it may or may not show the purchase.
    #[test]
    fn a_view_requested_before_the_reply_may_be_older() {
        let mut events = purchase();
        events.insert(0, vec![asks_view(YEONGHUI, true, 1)]);
        // A retry does not make it a later request.
        let then = [asks_view(YEONGHUI, true, 2), saw(YEONGHUI, true, 1, 100_000, 0)];
        assert_eq!(check_after(events, &then), Ok(()));
    }

    #[test]
    fn a_client_that_accepts_an_old_balance_may_get_one() {
        let then = [asks_view(CHEOLSU, false, 1), saw(CHEOLSU, false, 0, 100_000, 0)];
        assert_eq!(check_after(purchase(), &then), Ok(()));
    }

    #[test]
    fn a_balance_is_what_the_log_says() {
        for (money, swords, verdict) in [
            (90_000, 1, Ok(())),
            (100_000, 0, Err(Clause::WrongRead)),
            (90_000, 2, Err(Clause::WrongRead)),
            (80_000, 1, Err(Clause::WrongRead)),
        ] {
            let then = [asks_view(CHEOLSU, true, 1), saw(CHEOLSU, true, 2, money, swords)];
            assert_eq!(check_after(purchase(), &then), verdict, "{money} won and {swords} swords");
        }
    }

    #[test]
    fn the_stock_is_what_the_log_says() {
        for (swords, verdict) in [(99, Ok(())), (100, Err(Clause::WrongRead))] {
            let items = [(Item::LegendarySword, swords), (Item::MagicShield, 100)].into_iter().collect();
            let account = Account { money: 10_000, items };
            let view = ReadResult { as_of: Index(2), account, target: ReadTarget::Stock };
            let saw =
                Detail::Saw { client: YEONGHUI, number: VIEW, server: ServerId::new(0), latest: true, view };
            assert_eq!(check_after(purchase(), &[asks_view(YEONGHUI, true, 1), saw]), verdict, "{swords}");
        }
    }

    #[test]
    fn a_duplicate_in_the_log_changes_no_balance_and_hides_no_later_entry() {
        let entry_again = entry(3, request(CHEOLSU, FIRST));
        let duplicate = Note::Applies { entry: entry_again, outcome: Some(Outcome::Done), duplicate: true };
        for (money, swords, verdict) in
            [(80_000, 2, Ok(())), (70_000, 3, Err(Clause::WrongRead)), (90_000, 1, Err(Clause::WrongRead))]
        {
            let then = [
                noted(ServerId::new(0), duplicate.clone()),
                applies(ServerId::new(0), entry(4, request(CHEOLSU, FIRST.next()))),
                asks_view(CHEOLSU, true, 1),
                saw(CHEOLSU, true, 4, money, swords),
            ];
            assert_eq!(check_after(purchase(), &then), verdict, "{money} won and {swords} swords");
        }
    }

    #[test]
    fn a_request_sent_after_a_reply_comes_later_in_the_log() {
        let hers = |index| applies(ServerId::new(0), entry(index, request(YEONGHUI, FIRST)));
        let reported = learned(YEONGHUI, Answer::Outcome(Outcome::Done));
        for (index, verdict) in [(1, Err(Clause::OutOfOrder)), (3, Ok(()))] {
            let then = [asked(YEONGHUI, 1), hers(index), reported.clone()];
            assert_eq!(check_after(purchase(), &then), verdict, "at index {index}");
        }
        let mut events = purchase();
        events.insert(0, vec![asked(YEONGHUI, 1)]);
        let then = [asked(YEONGHUI, 2), hers(1), reported];
        assert_eq!(check_after(events, &then), Ok(()), "both were under way at once");
    }

    /// Cheolsu is told that his purchase is done before any server has applied it (at index 2).
    #[test]
    fn an_early_reply_counts_from_the_moment_it_arrives() {
        let events = vec![
            vec![asked(CHEOLSU, 1)],
            vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))],
            vec![asks_view(YEONGHUI, true, 1)],
            vec![applies(ServerId::new(0), entry(1, Payload::Empty))],
        ];
        assert_eq!(
            check_after(events.clone(), &[saw(YEONGHUI, true, 1, 100_000, 0)]),
            Err(Clause::OutdatedCopy)
        );
        let purchase = applies(ServerId::new(0), entry(2, request(CHEOLSU, FIRST)));
        for (as_of, verdict) in [(1, Err(Clause::OutdatedCopy)), (2, Ok(()))] {
            let then = [purchase.clone(), saw(YEONGHUI, true, as_of, 100_000, 0)];
            assert_eq!(check_after(events.clone(), &then), verdict, "as of {as_of}");
        }
        // Once the purchase is applied, later views must reflect it like any other.
        let then = [purchase, asks_view(CHEOLSU, true, 1), saw(CHEOLSU, true, 1, 100_000, 0)];
        assert_eq!(check_after(events, &then), Err(Clause::StaleRead));
    }

    /// The server restarts, repeats a saved reply, and counts its indexes from 1 again.
    #[test]
    fn without_a_log_the_check_starts_over_after_a_restart() {
        let starts = Note::Recovers { snapshot: Index(0), last: Index(0) };
        for (sim, verdict) in [
            (fixture().sim, Err(Clause::OutdatedCopy)),
            (without_log(3), Err(Clause::OutdatedCopy)),
            (without_log(1), Ok(())),
        ] {
            let then = [
                noted(ServerId::new(0), starts.clone()),
                learned(CHEOLSU, Answer::Outcome(Outcome::Done)),
                asks_view(CHEOLSU, true, 1),
                saw(CHEOLSU, true, 1, 90_000, 1),
            ];
            let events: Vec<_> = purchase().into_iter().chain(then.map(|detail| vec![detail])).collect();
            assert_eq!(run_check::<LatestIsLatest>(&sim, &events), verdict);
        }
    }

    #[test]
    fn the_outcome_that_a_server_claims_is_not_trusted() {
        let ten_swords = Trade::Buy(Goods { item: Item::LegendarySword, count: 10 });
        let decided_before = |index, number| {
            let decided = Some(Outcome::Done);
            let payload = request(CHEOLSU, number);
            let Payload::Request { client, first_outstanding, dedupe, .. } = payload else { unreachable!() };
            let payload =
                Payload::Request { client, number, trade: ten_swords, first_outstanding, dedupe, decided };
            applies(ServerId::new(0), entry(index, payload))
        };
        let reported = |number| Detail::Learned {
            client: CHEOLSU,
            number,
            trade: ten_swords,
            answer: Answer::Outcome(Outcome::Done),
            from: Some(ServerId::new(0)),
        };
        let both = vec![vec![decided_before(1, FIRST), decided_before(2, FIRST.next())]];
        for (number, verdict) in [(FIRST, Ok(())), (FIRST.next(), Err(Clause::WronglyConfirmed))] {
            assert_eq!(check_after(both.clone(), &[reported(number)]), verdict, "{number}");
        }
    }

    #[test]
    fn a_client_is_told_the_true_outcome() {
        let again = |outcome| learned(CHEOLSU, Answer::Outcome(outcome));
        for (reported, verdict) in [
            (again(Outcome::Done), Ok(())),
            (again(Outcome::NotEnoughMoney), Err(Clause::WronglyRefused)),
            (learned(CHEOLSU, Answer::Unknown), Ok(())),
            (learned(CHEOLSU, Answer::Expired), Err(Clause::ExpiredButApplied)),
        ] {
            assert_eq!(check_after(purchase(), std::slice::from_ref(&reported)), verdict, "{reported:?}");
        }
    }
}
