//! Describes a server's simulated disk for the frame. Each record is marked as synced, written but
//! unsynced, torn or damaged, so that the page can show what a crash would lose.

use model::shop::Owner;
use raft::shop::Account;
use raft::{Record as Stored, Recovered};
use simulation::sim;

use super::entries::entry;
use model::frame::{Disk, InPlace, LOG_COLUMNS, Record, RecordState, Tables};

/// Every customer begins with `opening_money`.
pub(super) fn disk(disk: &sim::Disk, was_recovered: bool, opening_money: i64) -> Disk {
    let (stored, written) = (disk.stored(), disk.written());
    let earlier = written.records.len().saturating_sub(LOG_COLUMNS);
    let record = |record: &Stored| Record { entry: entry(&record.entry), state: state(stored, record) };
    let account =
        |(owner, account): (&Owner, &Account)| in_place(*owner, account, stored.in_place.get(owner));
    Disk {
        has_identity: written.identity.is_some(),
        term: written.term.0,
        voted_for: written.voted_for,
        vote_durable: (stored.term, stored.voted_for) == (written.term, written.voted_for),
        snapshot: written.snapshot.as_ref().map_or(0, |snapshot| snapshot.last.index.0),
        synced: stored.synced.0,
        records: written.records[earlier..].iter().map(record).collect(),
        earlier: earlier as u64,
        accounts: written.in_place.iter().map(account).collect(),
        tables: tables(stored, &written, opening_money),
        was_recovered,
    }
}

fn tables(stored: &Recovered, written: &Recovered, opening_money: i64) -> Tables {
    let (owner, opening) = (Owner::Customer(1), Account { money: opening_money, ..Account::default() });
    let of_snapshot = stored.snapshot.as_ref().and_then(|snapshot| snapshot.shop.accounts().get(&owner));
    let account = stored.in_place.get(&owner).or(of_snapshot).unwrap_or(&opening);

    let covered = written.snapshot.as_ref().map(|snapshot| snapshot.last.index);
    let mut outgoing = stored.records.iter().filter(|record| Some(record.entry.id.index) <= covered);
    let trade = outgoing.rfind(|record| record.entry.payload.request().is_some());
    Tables {
        money: account.money,
        items: account.counts(),
        outgoing: trade.map(|record| Record { entry: entry(&record.entry), state: state(stored, record) }),
    }
}

fn state(stored: &Recovered, record: &Stored) -> RecordState {
    let was_synced = record.entry.id.index <= stored.synced && stored.records.contains(record);
    match (was_synced, record.is_intact()) {
        (true, true) => RecordState::Synced,
        (true, false) => RecordState::Damaged,
        (false, true) => RecordState::Written,
        (false, false) => RecordState::Torn,
    }
}

fn in_place(owner: Owner, account: &Account, stored: Option<&Account>) -> InPlace {
    let items = account.counts();
    InPlace {
        owner: owner.name(),
        money: account.money,
        money_durable: stored.is_some_and(|stored| stored.money == account.money),
        items_durable: stored.is_some_and(|stored| stored.counts() == items),
        items,
    }
}
