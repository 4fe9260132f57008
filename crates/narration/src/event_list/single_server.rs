//! Event list lines for a single-server cluster, formatted like a database journal:
//!
//! - `START` when the record of a purchase is durable,
//! - `COMPLETE` or `FAILED` when the purchase is applied or refused,
//! - `RECOVER` when the server reads its disk after a restart.
//!
//! In a larger cluster every server would repeat these lines for every entry, so the event list
//! describes logs and majorities instead.

use model::command::Command;
use model::frame::EventKind;
use model::ids::{Index, ServerId};
use model::rules::LogRule;
use model::shop::Prices;
use model::words::plain;
use raft::shop::{Goods, Outcome, Trade};
use raft::{Note, Payload};
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

use super::{EventText, priority};
use crate::entries::shop_answer;

/// The maximum number of records per line. The newest ones are shown.
const RECORDS_MAX: usize = 3;

/// Details with a [`priority`] value below this, such as an election, take precedence over the journal
/// line.
const PRIORITY: u8 = 4;

/// The journal line for an event. `None` if the event involves no record or has a more important detail.
pub(crate) fn text(sim: &Sim, event: &TraceEvent) -> Option<EventText> {
    if let Cause::Command(command) = &event.cause {
        return matches!(command, Command::Restart { .. }).then(|| recovered(&event.details)).flatten();
    }
    if event.details.iter().any(|detail| priority(detail) < PRIORITY) {
        return None;
    }
    match sim.rules().log {
        LogRule::InPlace => in_memory(&event.details),
        _ => journal(&event.details, sim.options().prices),
    }
}

/// Combines all records of an event into one line. The line takes the most important kind among them:
/// `COMPLETE`, then `FAILED`, then `START`.
fn journal(details: &[Detail], prices: Prices) -> Option<EventText> {
    let found: Vec<(ServerId, EventKind, String)> =
        details.iter().filter_map(|detail| record(detail, prices)).collect();
    let kind = [EventKind::Complete, EventKind::Failed, EventKind::Start]
        .into_iter()
        .find(|kind| found.iter().any(|(_, of, _)| of == kind))?;
    let server = found.first()?.0;
    let records: Vec<String> = found.into_iter().map(|(.., record)| record).collect();
    Some(EventText::at(kind, server).with("record", plain(join(&records))).key())
}

/// The record that a detail adds to the journal, with the server and the kind of record.
fn record(detail: &Detail, prices: Prices) -> Option<(ServerId, EventKind, String)> {
    match detail {
        Detail::Durable { server, entry } => match entry.payload {
            Payload::Request { client, trade, .. } => {
                Some((*server, EventKind::Start, start(&client.owner().name(), trade, prices)))
            }
            _ => None,
        },
        Detail::Noted { server, note: Note::Applies { entry, outcome: Some(outcome), duplicate: false } } => {
            let Payload::Request { number, trade, .. } = entry.payload else { return None };
            let kind = if *outcome == Outcome::Done { EventKind::Complete } else { EventKind::Failed };
            Some((*server, kind, end(number.0, trade, *outcome)))
        }
        _ => None,
    }
}

fn join(records: &[String]) -> String {
    let newest = &records[records.len().saturating_sub(RECORDS_MAX)..];
    let before = if newest.len() < records.len() { "… · " } else { "" };
    format!("{before}{}", newest.join(" · "))
}

fn start(user: &str, trade: Trade, prices: Prices) -> String {
    let (verb, Goods { item, count }) = verb(trade);
    let price = prices.of(item) * i64::from(count);
    let several = if count > 1 { format!(" count={count}") } else { String::new() };
    format!("START {verb}_ITEM user={user} item={}{several} price={price}", item.name())
}

fn end(number: u64, trade: Trade, outcome: Outcome) -> String {
    let (verb, _) = verb(trade);
    match outcome {
        Outcome::Done => format!("COMPLETE {verb}_ITEM id={number}"),
        refusal => format!("FAILED {verb}_ITEM id={number} reason={}", shop_answer(refusal).name()),
    }
}

fn verb(trade: Trade) -> (&'static str, Goods) {
    match trade {
        Trade::Buy(goods) => ("BUY", goods),
        Trade::Sell(goods) => ("SELL", goods),
    }
}

/// `RECOVER`, with the number of records that were still on the disk.
fn recovered(details: &[Detail]) -> Option<EventText> {
    let found = details.iter().find_map(|detail| match detail {
        Detail::Noted { server, note: Note::Recovers { snapshot, last } } => {
            Some((*server, *snapshot, *last))
        }
        _ => None,
    });
    let torn = details.iter().find_map(|detail| match detail {
        Detail::Noted { note: Note::CutsTornRecord { index }, .. } => Some(*index),
        _ => None,
    });
    let (server, snapshot, last) = found?;
    let snapshot_read = if snapshot == Index(0) { String::new() } else { format!("snapshot={snapshot} ") };
    let records = last.0 - snapshot.0;
    let text = EventText::at(EventKind::Recovers, server)
        .with("record", plain(format!("RECOVER {snapshot_read}records={records}")))
        .key();
    Some(match torn {
        Some(index) => text.variant(".alone-torn").with("entry", plain(index)),
        None => text.variant(".alone"),
    })
}

/// The line for a purchase under `log=in-place`, where accounts change in memory first and no log record
/// is written.
fn in_memory(details: &[Detail]) -> Option<EventText> {
    details.iter().rev().find_map(|detail| match detail {
        Detail::Noted {
            server,
            note: Note::Applies { entry, outcome: Some(Outcome::Done), duplicate: false },
        } => {
            let (client, number) = entry.payload.request()?;
            let text = EventText::at(EventKind::Applies, *server).variant(".memory").about(client);
            Some(text.with("number", plain(number)).key())
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_shows_the_newest_records() {
        let records: Vec<String> = (1..=5).map(|number| format!("COMPLETE BUY_ITEM id={number}")).collect();
        assert_eq!(
            join(&records),
            "… · COMPLETE BUY_ITEM id=3 · COMPLETE BUY_ITEM id=4 · COMPLETE BUY_ITEM id=5"
        );
        assert_eq!(join(&records[..1]), "COMPLETE BUY_ITEM id=1");
    }
}
