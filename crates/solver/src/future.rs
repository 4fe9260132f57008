//! Who can win the next election, and which entries every later leader will have. Both need all logs, and a
//! picture that is possible. Current terms and earlier votes do not matter, because a candidate can time out
//! again.

use std::collections::{BTreeMap, BTreeSet};

use crate::tree::Tree;
use crate::{Log, Picture, Term, common, rank};

/// With more reachable states than this, the fates stay unknown.
const STATES_MAX: usize = 50_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Every future leader has the entry. No server needs to know that it is committed.
    Safe,
    MayBeLost,
    /// No future leader has it.
    Lost,
}

/// For each server, those that would vote for it now, itself included. A server that is down has none, and
/// gives none.
pub fn voters(picture: &Picture) -> Option<Vec<Vec<usize>>> {
    let ranks: Vec<_> =
        picture.servers.iter().map(|server| server.log.as_deref().map(rank)).collect::<Option<_>>()?;
    let is_up = |server: usize| !picture.servers[server].is_down;
    let of = |candidate| {
        (0..ranks.len())
            .filter(|voter| is_up(candidate) && is_up(*voter) && ranks[*voter] <= ranks[candidate])
            .collect()
    };
    Some((0..ranks.len()).map(of).collect())
}

/// The fate of each entry, by its index and term. Servers that are down may come back.
pub fn fates(picture: &Picture) -> Option<BTreeMap<(usize, Term), Fate>> {
    let tree = Tree::of(picture);
    let leaders = future_leaders(picture, &tree)?;
    let fate = |entry: usize| match leaders.iter().filter(|leader| tree.lacking[entry].has(**leader)).count()
    {
        0 => Fate::Safe,
        lacking if lacking == leaders.len() => Fate::Lost,
        _ => Fate::MayBeLost,
    };
    Some(
        (1..tree.logs.len())
            .map(|entry| ((tree.logs[entry].len(), rank(&tree.logs[entry]).0), fate(entry)))
            .collect(),
    )
}

/// The logs that can lead now or later.
pub fn leaders(picture: &Picture) -> Option<Vec<Log>> {
    let tree = Tree::of(picture);
    Some(future_leaders(picture, &tree)?.into_iter().map(|log| tree.logs[log].clone()).collect())
}

/// A leader may replace a follower's tail with one older entry and crash. That
/// follower then votes for servers that it would refuse now, so today's winners are not enough.
fn future_leaders(picture: &Picture, tree: &Tree) -> Option<BTreeSet<usize>> {
    let numbers = picture.servers.iter().map(|server| Some(tree.number(server.log.as_ref()?)));
    let mut start: Vec<usize> = numbers.collect::<Option<_>>()?;
    start.sort_unstable();
    let (mut seen, mut open, mut leaders) = (BTreeSet::from([start.clone()]), vec![start], BTreeSet::new());
    while let Some(state) = open.pop().filter(|_| seen.len() <= STATES_MAX) {
        for leader in state[picture.majority() - 1..].iter().copied() {
            leaders.insert(leader);
            for (server, had) in state.iter().copied().enumerate() {
                let leaders_log = &tree.logs[leader];
                let Some(cut) = leaders_log.get(..=common(leaders_log, &tree.logs[had])) else { continue };
                let mut next = state.clone();
                next[server] = tree.number(cut).min(had);
                next.sort_unstable();
                if seen.insert(next.clone()) {
                    open.push(next);
                }
            }
        }
    }
    (seen.len() <= STATES_MAX).then_some(leaders)
}
