//! Who can win the next election, and which entries every later leader will have. Both need all logs, and a
//! picture that is possible.

use std::collections::{BTreeMap, BTreeSet};

use crate::{Log, Picture, Round, Term, common, history, rank};

/// An entry's index and term.
pub type Entry = (usize, Term);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Every future leader has the entry. No server needs to know that it is committed.
    Safe,
    MayBeLost,
    /// No future leader has it.
    Lost,
}

/// The possible outcomes of later elections. Crashed servers may restart, and a named leader may append.
#[derive(Clone, Debug)]
pub struct Future {
    pub fates: BTreeMap<Entry, Fate>,
    /// The servers that can become leader, now or later, with all the entries that they have now.
    pub leaders: Vec<usize>,
    /// The last term of the history. No later one is taken to have begun.
    pub newest_term: Term,
    /// The entries that are safe or lost only if none of the `unseen` leaders is in office.
    pub provisional: BTreeSet<Entry>,
    /// Servers that may have won a term and appended nothing yet, so that no log shows it.
    pub unseen: Vec<(usize, Term)>,
}

impl Future {
    /// Without a history, no unseen leader is considered.
    pub fn of(picture: &Picture, history: &[Round]) -> Option<Future> {
        let (logs, newest_term) = (&all_logs(picture)?, history.last().map_or(0, |round| round.term));
        let mut sitting = Vec::from_iter(picture.sitting_leader());
        let leaders = leaders(logs, &sitting);
        let fates = fates(logs, &leaders);
        let mut future =
            Future { fates, leaders, newest_term, provisional: BTreeSet::new(), unseen: Vec::new() };
        let mut work = 0;
        // A later term outranks more logs, and its leader can open the way for that of an earlier term.
        for term in (1..newest_term).rev().filter(|term| logs.iter().all(|log| !log.contains(term))) {
            for server in (0..logs.len()).filter(|server| rank(&logs[*server]).0 < term) {
                let with_it = [&sitting[..], &[(server, term)]].concat();
                let changed = future.changed_by(logs, &with_it);
                if changed != future.provisional
                    && history::may_be_in_office(picture, (server, term), newest_term, &mut work)
                {
                    future.unseen.push((server, term));
                    (future.provisional, sitting) = (changed, with_it);
                }
            }
        }
        Some(future)
    }

    /// The index of the last safe entry, or 0.
    pub fn safe_index(&self) -> usize {
        self.fates.values().filter(|fate| **fate == Fate::Safe).count()
    }

    fn changed_by(&self, logs: &[Log], sitting: &[(usize, Term)]) -> BTreeSet<Entry> {
        let fates = fates(logs, &leaders(logs, sitting)).into_iter();
        fates.filter(|(entry, fate)| self.fates[entry] != *fate).map(|(entry, _)| entry).collect()
    }
}

/// For each server, those that would vote for it, itself included. A server that is down has none, and gives
/// none. Current terms and earlier votes do not matter, because a candidate can time out again.
pub fn voters(picture: &Picture) -> Option<Vec<Vec<usize>>> {
    let mut logs = all_logs(picture)?;
    if let Some((leader, term)) = wins_by_appending(picture) {
        logs[leader].push(term);
    }
    let of = |(server, log): (usize, &Log)| {
        if picture.servers[server].is_down { Vec::new() } else { voters_for(picture, log) }
    };
    Some(logs.iter().enumerate().map(of).collect())
}

/// The named leader, if it can win the next election only after it has appended an entry.
pub(crate) fn wins_by_appending(picture: &Picture) -> Option<(usize, Term)> {
    let (leader, term) = picture.sitting_leader()?;
    let log = picture.servers[leader].log.as_deref()?;
    let wins = |log: &[Term]| voters_for(picture, log).len() >= picture.majority();
    (!wins(log) && wins(&[log, &[term]].concat())).then_some((leader, term))
}

/// The servers whose logs a majority would vote for, if all were up. Every majority includes one of them.
pub(crate) fn most_up_to_date(picture: &Picture) -> Vec<usize> {
    let Some(bar) = all_logs(picture).as_deref().map(median) else { return Vec::new() };
    picture.known_logs().filter(|(_, log)| rank(log) >= bar).map(|(server, _)| server).collect()
}

fn all_logs(picture: &Picture) -> Option<Vec<Log>> {
    picture.servers.iter().map(|server| server.log.clone()).collect()
}

fn voters_for(picture: &Picture, candidate: &[Term]) -> Vec<usize> {
    let willing = picture.known_logs().filter(|(_, log)| rank(log) <= rank(candidate));
    willing.map(|(server, _)| server).filter(|server| !picture.servers[*server].is_down).collect()
}

/// The lowest rank that wins an election now.
fn median(logs: &[Log]) -> (Term, usize) {
    let mut ranks: Vec<_> = logs.iter().map(|log| rank(log)).collect();
    ranks.sort_unstable();
    ranks[logs.len() / 2]
}

/// Today's winners are not enough. Two of them whose logs fork can take turns as leader, and cut the other
/// servers back to the first entry after the fork. That lowers the bar, which may let a further log win.
/// Nothing else lowers it, because a follower drops entries only for one that conflicts with them.
fn leaders(logs: &[Log], sitting: &[(usize, Term)]) -> Vec<usize> {
    let appended = sitting.iter().map(|(server, term)| (*server, [&logs[*server][..], &[*term]].concat()));
    let candidates: Vec<(usize, Log)> = logs.iter().cloned().enumerate().chain(appended).collect();
    let mut bar = median(logs);
    loop {
        let winners = || candidates.iter().filter(|(_, log)| rank(log) >= bar);
        let after_fork = |one: &Log, other: &Log| {
            let shared = common(one, other);
            (shared < one.len().min(other.len())).then(|| rank(&one[..=shared]))
        };
        let cuts = winners().flat_map(|(_, one)| winners().filter_map(|(_, other)| after_fork(one, other)));
        match cuts.min() {
            Some(lowest) if lowest < bar => bar = lowest,
            _ => return (0..logs.len()).filter(|server| winners().any(|(it, _)| it == server)).collect(),
        }
    }
}

fn fates(logs: &[Log], leaders: &[usize]) -> BTreeMap<Entry, Fate> {
    let fate = |(index, term): Entry| match leaders
        .iter()
        .filter(|leader| logs[**leader].get(index - 1) == Some(&term))
        .count()
    {
        0 => Fate::Lost,
        all if all == leaders.len() => Fate::Safe,
        _ => Fate::MayBeLost,
    };
    logs.iter().flat_map(|log| (1..).zip(log.iter().copied())).map(|entry| (entry, fate(entry))).collect()
}
