//! Compares the fates of entries with a brute force in which leaders stay in office and append later.

use std::collections::{BTreeMap, BTreeSet};

use solver::future::{Entry, Fate, Future};
use solver::{Log, Picture, Term, Verdict};
use tests::sample_size;

use crate::brute_force::{State, after_term, can_win, reachable, would_vote};

/// The earlier results of [`winners`], by sorted logs.
type Known = BTreeMap<Vec<Log>, BTreeSet<Log>>;

/// The logs that win any later election, if each winner hands out prefixes of its log.
fn winners(logs: &[Log], known: &Known) -> BTreeSet<Log> {
    let start: Vec<&[Term]> = logs.iter().map(Log::as_slice).collect();
    let (mut seen, mut open, mut winners) = (BTreeSet::new(), vec![start], BTreeSet::new());
    while let Some(state) = open.pop() {
        if let Some(later) = known.get(&Vec::from_iter(state.iter().map(|log| log.to_vec()))) {
            winners.extend(later.iter().map(Log::as_slice));
            continue;
        }
        let wins =
            |log: &&[Term]| 2 * state.iter().filter(|voter| would_vote(voter, log)).count() > state.len();
        let now: BTreeSet<&[Term]> = state.iter().copied().filter(wins).collect();
        let prefixes: BTreeSet<&[Term]> =
            now.iter().flat_map(|log| (1..=log.len()).map(|count| &log[..count])).collect();
        winners.extend(now);
        for sent in prefixes {
            for server in (0..state.len()).filter(|server| !state[*server].starts_with(sent)) {
                let mut next = state.clone();
                next[server] = sent;
                next.sort_unstable();
                if seen.insert(next.clone()) {
                    open.push(next);
                }
            }
        }
    }
    winners.into_iter().map(<[Term]>::to_vec).collect()
}

fn fate<'a>((index, term): Entry, winners: impl IntoIterator<Item = &'a Log>) -> Fate {
    let has: BTreeSet<bool> = winners.into_iter().map(|log| log.get(index - 1) == Some(&term)).collect();
    match (has.contains(&true), has.contains(&false)) {
        (true, true) => Fate::MayBeLost,
        (true, false) => Fate::Safe,
        (false, _) => Fate::Lost,
    }
}

/// The state as a picture shows it, with at most one leader named.
fn shown(state: &State, named: Option<Term>) -> State {
    let mut shown: State =
        state.iter().map(|(log, led)| (log.clone(), led.filter(|_| *led == named))).collect();
    shown.sort();
    shown
}

fn picture(state: &State) -> Picture {
    let leader = state.iter().enumerate().find_map(|(server, (_, led))| Some((server, (*led)?)));
    Picture { leader, ..Picture::of(&Vec::from_iter(state.iter().map(|(log, _)| log.clone()))) }
}

/// The future winners of these states, if each of their leaders appends an entry first, or steps down.
fn winners_after_appending(states: &[&State], known: &mut Known) -> BTreeSet<Log> {
    let mut starts = BTreeSet::new();
    for state in states {
        for appending in 0..1_u32 << state.len() {
            let log = |(server, (log, led)): (usize, &(Log, Option<Term>))| {
                log.iter().copied().chain(led.filter(|_| appending >> server & 1 == 1)).collect()
            };
            let mut logs: Vec<Log> = state.iter().enumerate().map(log).collect();
            logs.sort();
            starts.insert(logs);
        }
    }
    let mut all = BTreeSet::new();
    for logs in starts {
        let found = winners(&logs, known);
        all.extend(found.iter().cloned());
        known.insert(logs, found);
    }
    all
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_fates_agree_on_every_small_picture() {
    for (servers, terms, entries_max) in
        sample_size([(3, 4, 3), (4, 3, 2), (5, 3, 2)], [(3, 5, 4), (4, 4, 3), (5, 4, 3)])
    {
        let (mut states, mut known) = (reachable(servers, 0, 0), BTreeMap::new());
        let (mut checked, mut provisional) = (0, 0);
        // Some pictures need up to three further terms, whose leaders append nothing.
        for term in 1..=terms + sample_size(1, 3) {
            states = after_term(&states, term, if term <= terms { entries_max } else { 0 }, true);
            let mut pictures: BTreeMap<State, Vec<&State>> = BTreeMap::new();
            for state in &states {
                let leaders = state.iter().filter_map(|(_, led)| *led).filter(|led| *led <= terms);
                for named in leaders.map(Some).chain([None]) {
                    pictures.entry(shown(state, named)).or_default().push(state);
                }
            }
            for (state, behind) in pictures {
                let picture = picture(&state);
                let Verdict::Possible(history) = picture.verdict() else {
                    assert!(picture.leader.is_some_and(|(_, led)| led < term), "{picture}");
                    continue;
                };
                let Some(future) = Future::of(&picture, &history).filter(|it| it.newest_term == term) else {
                    continue;
                };
                let as_shown = winners_after_appending(&[&state], &mut known);
                let with_unseen = winners_after_appending(&behind, &mut known);
                for (entry, found) in future.fates {
                    let expected = fate(entry, &as_shown);
                    let expected = (expected, fate(entry, &with_unseen) != expected);
                    assert_eq!(
                        (found, future.provisional.contains(&entry)),
                        expected,
                        "{entry:?} in {picture}"
                    );
                }
                checked += 1;
                provisional += usize::from(!future.provisional.is_empty());
            }
        }
        println!("{servers} servers: {checked} pictures, {provisional} with a proviso");
        assert!(checked > 0);
    }
}

#[test]
fn the_entries_of_later_leaders_change_no_certain_fate() {
    for (servers, terms, entries_max, every) in
        sample_size([(3, 3, 3, 5), (5, 3, 2, 11)], [(3, 4, 3, 1), (5, 4, 3, 97)])
    {
        for state in reachable(servers, terms, entries_max).into_iter().step_by(every) {
            let later = (terms + 1..=terms + 2).fold(BTreeSet::from([state.clone()]), |states, term| {
                after_term(&states, term, entries_max, false)
            });
            let winners: BTreeSet<&Log> = later
                .iter()
                .flat_map(|state| state.iter().map(|(log, _)| log).filter(|log| can_win(state, log)))
                .collect();
            for (entry, found) in Future::of(&picture(&state), &[]).unwrap().fates {
                assert!(
                    [Fate::MayBeLost, fate(entry, winners.iter().copied())].contains(&found),
                    "{entry:?} in {state:?}"
                );
            }
        }
    }
}
