//! Splits a parsed log into independent runs, which are then checked separately. Test suites write many
//! runs to one file, and users may supply the logs of several clusters at once.

use std::collections::BTreeMap;

use model::frame::Role;

use super::Log;
use crate::event::{Event, Kind, Member, Members};
use crate::text::localized;

impl Log {
    /// Takes the events out of the log and returns them grouped by run.
    pub(crate) fn runs(&mut self) -> Vec<Vec<Event>> {
        let histories = std::mem::take(&mut self.histories).into_iter();
        // In a trace, servers need not mention each other.
        let Some(info) = &self.info else {
            return histories.flat_map(|events| split_at_restarts(events, self.names.len())).collect();
        };
        // Servers that mention no other can be told apart only within a history, by the terms that they led.
        let runs: Vec<Vec<Vec<Event>>> = histories.map(split_into_clusters).collect();
        let count = info.clusters + runs.iter().map(|runs| runs.len() - 1).max().unwrap_or(0);
        self.remarks
            .extend((count > 1).then(|| localized("remark.clusters", &[("count", count.to_string())])));
        let mut runs: Vec<Vec<Event>> = runs.into_iter().flatten().collect();
        runs.sort_by_key(|events| events[0].at);
        runs
    }
}

fn split_into_clusters(events: Vec<Event>) -> Vec<Vec<Event>> {
    let clusters = clusters(&events);
    let mut of_clusters = vec![Vec::new(); clusters.len()];
    for event in events {
        let index = clusters.iter().position(|cluster| cluster.has(event.server));
        of_clusters[index.expect("every server has a cluster")].push(event);
    }
    of_clusters.retain(|events| !events.is_empty());
    of_clusters
}

/// Splits a trace into consecutive runs. A run starts where every server restarts with its initial state,
/// in a term below the highest so far. The initial state is taken from each server's first event,
/// because some implementations count terms from 1.
fn split_at_restarts(mut events: Vec<Event>, servers: usize) -> Vec<Vec<Event>> {
    let mut first = BTreeMap::new();
    events.iter().for_each(|event| _ = first.entry(event.server).or_insert(event));
    let is_new = |event: &Event| {
        let first = first[&event.server];
        let starts = event.kind == Kind::Starts && first.kind == Kind::Starts;
        starts && event.term <= first.term && event.last <= first.last
    };
    // Per server: whether its next event is a fresh start, or it has no further event.
    let mut next = vec![true; servers];
    let mut begins = vec![false; events.len()];
    for (nth, event) in events.iter().enumerate().rev() {
        next[usize::from(event.server)] = is_new(event);
        begins[nth] = next.iter().all(|is_new| *is_new);
    }
    let (mut later_starts, mut highest) = (Vec::new(), 0);
    for (nth, event) in events.iter().enumerate() {
        if begins[nth] && event.term < highest {
            later_starts.push(nth);
            highest = 0;
        }
        highest = event.term.max(highest);
    }
    // The first run stays where it is, because a long trace usually has no other.
    let mut runs: Vec<Vec<Event>> = later_starts.into_iter().rev().map(|nth| events.split_off(nth)).collect();
    runs.push(events);
    runs.reverse();
    runs
}

/// Groups servers that mention each other, directly or transitively.
fn clusters(events: &[Event]) -> Vec<Members> {
    let mut clusters: Vec<Members> = Vec::new();
    for event in events {
        let mut named = event.mentioned_servers();
        clusters.retain(|cluster| {
            let is_same = cluster.overlaps(named);
            if is_same {
                named.join(*cluster);
            }
            !is_same
        });
        clusters.push(named);
    }
    // A server that mentions no other joins the first cluster in which no server led the same term as it
    // did.
    let (alone, mut clusters): (Vec<Members>, _) =
        clusters.into_iter().partition(|cluster| cluster.count() == 1);
    let leads = events.iter().filter(|event| event.role == Role::Leader && event.term > 0);
    let mut leaders: Vec<(u64, Member)> = leads.map(|event| (event.term, event.server)).collect();
    leaders.sort_unstable();
    leaders.dedup();
    for server in alone {
        let rivals = |cluster: &Members| {
            leaders.windows(2).any(|pair| {
                let [(term, one), (other_term, other)] = [pair[0], pair[1]];
                let meet = server.has(one) && cluster.has(other) || server.has(other) && cluster.has(one);
                term == other_term && meet
            })
        };
        match clusters.iter_mut().find(|cluster| !rivals(cluster)) {
            Some(cluster) => cluster.join(server),
            None => clusters.push(server),
        }
    }
    clusters
}
