//! Merges the events of all servers into one order despite clock skew. If a message appears to arrive
//! before it was sent, each clock's offset is estimated from message delays and subtracted.

use std::collections::BTreeMap;

use model::frame::MessageKind;
use model::frame::recording::LocalizedText;

use crate::event::{Event, Kind, Member, Message};
use crate::text::localized;

/// Corrects the timestamps for skew and sorts the events. Returns a remark for the user if the clocks
/// differ, or if the files share no messages by which to compare them.
pub(super) fn align(events: &mut [Event], servers: usize, files: usize) -> Option<LocalizedText> {
    let delays = shortest_delays(events);
    let differ = delays.values().any(|delay| *delay < 0);
    let ahead = if differ { offsets(&delays, servers) } else { vec![0; servers] };
    // Within a file, keep each server's lines in order even if its clock jumps back.
    let mut latest: BTreeMap<(u16, Member), i64> = BTreeMap::new();
    for event in events.iter_mut() {
        let at = event.at - ahead[usize::from(event.server)];
        let latest = latest.entry((event.position.0, event.server)).or_insert(at);
        *latest = at.max(*latest);
        event.at = *latest;
    }
    events.sort_by_key(|event| event.at);
    let skew = ahead.iter().max()? - ahead.iter().min()?;
    // Differences below 1 ms are not reported: `step` in the vendor log parser shifts timestamps by up
    // to half of that. Lines without timestamps say nothing about the clocks.
    if differ && skew >= 1_000 && events.iter().all(|event| event.has_timestamp) {
        return Some(localized("remark.clocks", &[("seconds", format!("{:.3}", skew as f64 / 1e6))]));
    }
    (files > 1 && delays.is_empty()).then(|| localized("remark.order", &[]))
}

/// How often a message was sent, or received.
#[derive(Default)]
enum Seen {
    #[default]
    Never,
    /// With its time.
    Once(i64),
    Often,
}

/// Returns the shortest message delay for each sender and receiver, as measured by their own clocks.
/// Only messages that were sent once and received once count, because others cannot be paired reliably. Pre-votes
/// repeat within a term, so a log that lacks lines may show the send of one and the receipt of another.
fn shortest_delays(events: &[Event]) -> BTreeMap<(Member, Member), i64> {
    let mut messages: BTreeMap<Message, [Seen; 2]> = BTreeMap::new();
    for event in events {
        let end = match event.kind {
            Kind::Sends => 0,
            Kind::Receives => 1,
            _ => continue,
        };
        let may_repeat =
            |it: &Message| it.id == 0 && matches!(it.kind, MessageKind::PreVote | MessageKind::PreVoteAnswer);
        if let Some(message) =
            event.message.filter(|message| message.from != message.to && !may_repeat(message))
        {
            let seen = &mut messages.entry(message.pairing_key()).or_default()[end];
            *seen = if matches!(seen, Seen::Never) { Seen::Once(event.at) } else { Seen::Often };
        }
    }
    let mut shortest = BTreeMap::new();
    for (message, ends) in messages {
        if let [Seen::Once(sent), Seen::Once(received)] = ends {
            let delay = received - sent;
            let least = shortest.entry((message.from, message.to)).or_insert(delay);
            *least = delay.min(*least);
        }
    }
    shortest
}

/// Estimates how far each clock is ahead of the first. As in NTP, a message is assumed to take equally
/// long in both directions, so half of the measured difference is the offset.
fn offsets(delays: &BTreeMap<(Member, Member), i64>, servers: usize) -> Vec<i64> {
    let mut ahead: Vec<Option<i64>> = vec![None; servers];
    for first in 0..servers {
        ahead[first].get_or_insert(0);
        // Each round propagates the known offsets one hop further.
        for _ in 0..servers {
            for ((from, to), there) in delays {
                let (from, to) = (usize::from(*from), usize::from(*to));
                let back = delays.get(&(to as Member, from as Member));
                if let (Some(known), None, Some(back)) = (ahead[from], ahead[to], back) {
                    ahead[to] = Some(known + (there - back) / 2);
                }
            }
        }
    }
    ahead.into_iter().flatten().collect()
}

/// Reverses the lines if their timestamps mostly decrease, because some tools write the newest line
/// first. Clocks differ, so only lines from the same writer are compared.
pub(super) fn reverse_if_descending<T, W: Ord>(
    lines: &mut [T],
    writer: impl Fn(&T) -> W,
    at: impl Fn(&T) -> i64,
) {
    let (mut latest, mut rises) = (BTreeMap::new(), 0);
    for line in lines.iter() {
        let before = latest.insert(writer(line), at(line));
        rises += before.map_or(0, |before| (at(line) - before).signum());
    }
    if rises < 0 {
        lines.reverse();
    }
}
