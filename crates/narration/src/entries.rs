//! Converts log entries and the shop's outcomes into their counterparts in a frame.

use model::frame::{Answer, Entry, EntryKind};
use raft::shop::{Goods, Outcome, Trade};
use raft::{Entry as LogEntry, Payload};

pub(super) fn entry(entry: &LogEntry) -> Entry {
    let (index, term) = (entry.id.index.0, entry.id.term.0);
    let empty =
        Entry { index, term, kind: EntryKind::Empty, client: None, number: None, item: None, count: None };
    match entry.payload {
        Payload::Empty => empty,
        Payload::Members(_) => Entry { kind: EntryKind::Members, ..empty },
        Payload::Open { client } => Entry { kind: EntryKind::Open, client: Some(client), ..empty },
        Payload::Request { client, number, trade, .. } => {
            let (kind, Goods { item, count }) = kind_and_goods(trade);
            let (client, number) = (Some(client), Some(number.0));
            Entry { kind, client, number, item: Some(item), count: Some(count), ..empty }
        }
    }
}

pub fn shop_answer(outcome: Outcome) -> Answer {
    match outcome {
        Outcome::Done => Answer::Done,
        Outcome::NotEnoughMoney => Answer::NotEnoughMoney,
        Outcome::SoldOut => Answer::SoldOut,
        Outcome::NotYours => Answer::NotYours,
    }
}

pub(super) fn kind_and_goods(trade: Trade) -> (EntryKind, Goods) {
    match trade {
        Trade::Buy(goods) => (EntryKind::Buy, goods),
        Trade::Sell(goods) => (EntryKind::Sell, goods),
    }
}
