//! The short proofs that logs cannot occur, however many terms have passed. Some impossible logs have none of
//! them.

use std::collections::BTreeMap;

use crate::{Log, Picture, Term, before, common, rank};

/// Indexes count from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// A log lacks an entry, but has later ones.
    Gap { server: usize, index: usize },
    /// This entry has a lower term than the one before it.
    FallingTerm { server: usize, index: usize },
    /// Two logs share an entry, but differ before it.
    Mismatch { servers: [usize; 2], shared: usize, differing: usize },
    /// A term's entries follow different logs, although its one leader began with one log.
    TwoBeginnings { term: Term, entries: [(usize, usize); 2] },
    /// The named leader has an entry from a later term, or lacks one from its own.
    NotTheLeaders { server: usize, index: usize },
    /// The leader of `term` was elected with the first `base` entries of `holder`. Each of the `rivals`,
    /// given by its last entry, was more up to date and on a server of its own, so too few voters remain.
    MissingVotes { term: Term, holder: usize, base: usize, rivals: Vec<(usize, usize)> },
}

pub(crate) fn find(picture: &Picture) -> Option<Flaw> {
    let tests = [malformed_log, mismatch, leaders_log, two_beginnings, missing_votes];
    tests.into_iter().find_map(|test| test(picture))
}

/// If no term has followed the named leader's, the logs that it has not reached are as at its election.
pub(crate) fn refused_leader(picture: &Picture) -> Option<Flaw> {
    let (holder, term) = picture.leader?;
    let base = before(picture.servers[holder].log.as_ref()?, term);
    let rivals = picture.known_logs().filter(|(_, log)| rank(log) > rank(base) && rank(log).0 < term);
    let rivals: Vec<(usize, usize)> = rivals.map(|(server, log)| (server, log.len())).collect();
    let is_newest = picture.known_logs().all(|(_, log)| rank(log).0 <= term);
    let is_short = picture.servers.len() - rivals.len() < picture.majority();
    (is_newest && is_short).then_some(Flaw::MissingVotes { term, holder, base: base.len(), rivals })
}

fn malformed_log(picture: &Picture) -> Option<Flaw> {
    picture.known_logs().find_map(|(server, log)| {
        let gap = log.iter().position(|term| *term == 0).map(|at| Flaw::Gap { server, index: at + 1 });
        let fall = || log.windows(2).position(|pair| pair[1] < pair[0]);
        gap.or_else(|| fall().map(|at| Flaw::FallingTerm { server, index: at + 2 }))
    })
}

fn mismatch(picture: &Picture) -> Option<Flaw> {
    picture.known_logs().find_map(|(first, one)| {
        picture.known_logs().find_map(|(second, other)| {
            let agreed = common(one, other);
            let shared = (agreed..one.len().min(other.len())).find(|at| one[*at] == other[*at])?;
            Some(Flaw::Mismatch { servers: [first, second], shared: shared + 1, differing: agreed + 1 })
        })
    })
}

fn leaders_log(picture: &Picture) -> Option<Flaw> {
    let (leader, term) = picture.leader?;
    let own = picture.servers[leader].log.as_ref()?;
    picture.known_logs().find_map(|(server, log)| {
        let is_foreign = |at: &usize| {
            if server == leader { log[*at] > term } else { log[*at] == term && own.get(*at) != Some(&term) }
        };
        (0..log.len()).find(is_foreign).map(|at| Flaw::NotTheLeaders { server, index: at + 1 })
    })
}

/// Each term that is known to have had a leader, with a server that shows the log with which it was elected.
fn elections(picture: &Picture) -> impl Iterator<Item = (Term, usize, &[Term])> {
    let of_entries =
        picture.known_logs().flat_map(|(server, log)| log.iter().map(move |term| (*term, server, log)));
    let of_leader =
        picture.leader.and_then(|(server, term)| Some((term, server, picture.servers[server].log.as_ref()?)));
    of_entries.chain(of_leader).map(|(term, server, log)| (term, server, before(log, term)))
}

fn two_beginnings(picture: &Picture) -> Option<Flaw> {
    let mut first = BTreeMap::new();
    elections(picture).find_map(|(term, server, base)| {
        let (other, others) = *first.entry(term).or_insert((server, base));
        (base != others).then_some(Flaw::TwoBeginnings {
            term,
            entries: [(other, others.len() + 1), (server, base.len() + 1)],
        })
    })
}

/// Entries older than a term that still exist also existed when that term was won.
fn missing_votes(picture: &Picture) -> Option<Flaw> {
    let elections: BTreeMap<Term, (usize, &[Term])> =
        elections(picture).map(|(term, server, base)| (term, (server, base))).collect();
    elections.into_iter().find_map(|(term, (holder, base))| {
        let older = |(server, log): (usize, &'_ Log)| (before(log, term).to_vec(), server);
        let older: BTreeMap<Log, usize> = picture.known_logs().map(older).collect();
        let is_tip = |log: &Log| older.keys().all(|other| other == log || !other.starts_with(log));
        let rivals = older.iter().filter(|(log, _)| rank(log) > rank(base) && is_tip(log));
        let rivals: Vec<(usize, usize)> = rivals.map(|(log, server)| (*server, log.len())).collect();
        let is_short = picture.servers.len() - rivals.len() < picture.majority();
        is_short.then_some(Flaw::MissingVotes { term, holder, base: base.len(), rivals })
    })
}
