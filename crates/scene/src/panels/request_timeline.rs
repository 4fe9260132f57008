//! The view model of the request timeline panel. Each request is a bar from the time it was accepted to
//! the time it was committed. The bar of an uncommitted request is dashed and extends to the current
//! time.

use model::frame::{Frame, Request, RequestTimeline};
use model::ids::ClientId;
use model::time::Time;

/// Enough for one request from each of twenty customers.
const ROWS_MAX: usize = 20;

/// After a gap of this many microseconds, a request starts a new group. Only the newest group is
/// shown.
const PAUSE_US: i64 = 700_000;

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub client: ClientId,
    pub number: u64,
    pub accepted_at: Time,
    pub committed_at: Option<Time>,
    /// The time from acceptance to commit, or to now if the request is not committed yet.
    pub took_ms: i64,
    /// The client got a response before the request was committed.
    pub answered_early: bool,
    /// The left end of the bar, in percent.
    pub start: f64,
    /// The width of the bar, in percent.
    pub width: f64,
}

/// The newest group of requests, in the order in which they were accepted.
pub fn rows(frame: &Frame) -> Vec<Row> {
    let mut accepted: Vec<(Time, ClientId, &Request)> = frame
        .clients
        .iter()
        .flat_map(|client| client.requests.iter().map(|request| (client.id, request)))
        .filter_map(|(client, request)| Some((request.timeline.accepted_at?, client, request)))
        .collect();
    accepted.sort_by_key(|(at, client, request)| (*at, *client, request.number));
    let group = &accepted[newest_group_start(&accepted)..];
    let Some(from) = group.first().map(|(at, ..)| *at) else { return Vec::new() };
    let ends = group.iter().map(|(_, _, request)| request.timeline.committed_at.unwrap_or(frame.at));
    let to = ends.max().unwrap_or(frame.at);
    group.iter().map(|(at, client, request)| row(*client, request, *at, (from, to), frame.at)).collect()
}

/// The index at which the newest group starts. If the group has too many requests, the oldest ones
/// are left out.
fn newest_group_start(accepted: &[(Time, ClientId, &Request)]) -> usize {
    let pause = accepted.windows(2).rposition(|two| two[1].0.us() - two[0].0.us() > PAUSE_US);
    pause.map_or(0, |before| before + 1).max(accepted.len().saturating_sub(ROWS_MAX))
}

fn row(client: ClientId, request: &Request, accepted_at: Time, (from, to): (Time, Time), now: Time) -> Row {
    let whole = (to.us() - from.us()).max(1) as f64;
    let RequestTimeline { committed_at, replied_early: told_early, .. } = request.timeline;
    let end = committed_at.unwrap_or(now);
    let share = |since: Time, until: Time| (until.us() - since.us()).max(0) as f64 * 100.0 / whole;
    Row {
        client,
        number: request.number,
        accepted_at,
        committed_at,
        took_ms: end.ms() - accepted_at.ms(),
        answered_early: told_early,
        start: share(from, accepted_at),
        width: share(accepted_at, end),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests;

    /// A frame with one request for each tuple: the customer, and the times in milliseconds at
    /// which it was accepted, committed and answered early.
    fn frame(now: i64, requests: &[(u8, i64, Option<i64>, Option<i64>)]) -> Frame {
        let mut frame = tests::frame();
        frame.at = Time::from_ms(now);
        let template = frame.clients[0].requests[0].clone();
        frame.clients.iter_mut().for_each(|client| client.requests.clear());
        for (number, (customer, accepted, committed, answered)) in (1..).zip(requests) {
            frame.clients[usize::from(*customer) - 1].requests.push(Request {
                number,
                timeline: RequestTimeline {
                    accepted_at: Some(Time::from_ms(*accepted)),
                    committed_at: committed.map(Time::from_ms),
                    replied_early: answered.is_some(),
                },
                ..template.clone()
            });
        }
        frame
    }

    #[test]
    fn bars_reach_from_accepted_to_committed_or_up_to_now() {
        let rows = rows(&frame(151, &[(1, 1, Some(101), None), (2, 51, None, None)]));
        let bars: Vec<(u64, f64, f64, i64)> =
            rows.iter().map(|row| (row.number, row.start, row.width, row.took_ms)).collect();
        assert_eq!(bars, [(1, 0.0, 200.0 / 3.0, 100), (2, 100.0 / 3.0, 200.0 / 3.0, 100)]);
        assert_eq!(rows[1].committed_at, None);
    }

    #[test]
    fn a_pause_starts_a_new_group() {
        let of = |gap: i64| {
            let rows = rows(&frame(9_000, &[(1, 1, Some(201), None), (2, 1 + gap, None, None)]));
            rows.iter().map(|row| row.number).collect::<Vec<_>>()
        };
        assert_eq!((of(700), of(701)), (vec![1, 2], vec![2]));
        assert_eq!(rows(&frame(9_000, &[])), []);
    }

    #[test]
    fn a_reply_before_the_commit_is_marked_early() {
        let early = |committed, answered| rows(&frame(500, &[(1, 1, committed, answered)]))[0].answered_early;
        assert!(early(None, Some(2)) && early(Some(201), Some(2)) && !early(Some(201), None));
    }

    #[test]
    fn row_count_is_limited() {
        let many: Vec<_> = (0..30).map(|nth| (1, nth, None, None)).collect();
        let rows = rows(&frame(100, &many));
        assert_eq!((rows.len(), rows[0].number), (20, 11));
    }
}
