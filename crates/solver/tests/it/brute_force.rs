//! A forward search over all rounds of a small cluster. It shares no code with the solver.

use std::collections::BTreeSet;

use solver::{Log, Picture, Round, Term, Verdict};
use tests::sample_size;

/// Each server's log, and the term that it still leads. Sorted, because the servers are alike.
pub(crate) type State = Vec<(Log, Option<Term>)>;

pub(crate) fn would_vote(voter: &[Term], candidate: &[Term]) -> bool {
    (voter.last(), voter.len()) <= (candidate.last(), candidate.len())
}

fn without_leaders(logs: &[Log]) -> State {
    logs.iter().map(|log| (log.clone(), None)).collect()
}

/// A leader that stays in office takes no part in later terms.
pub(crate) fn can_win(state: &State, candidate: &Log) -> bool {
    2 * state.iter().filter(|(log, led)| led.is_none() && would_vote(log, candidate)).count() > state.len()
}

/// Adds the states that one more term can lead to. With `may_stay`, its leader may stay in office.
pub(crate) fn after_term(
    states: &BTreeSet<State>,
    term: Term,
    entries_max: usize,
    may_stay: bool,
) -> BTreeSet<State> {
    let mut all = states.clone();
    for state in states {
        let winners = state.iter().enumerate().filter(|(_, (log, led))| led.is_none() && can_win(state, log));
        for (leader, (base, _)) in winners {
            for length in base.len()..=entries_max.max(base.len()) {
                let mut log = base.clone();
                log.resize(length, term);
                let mut partial =
                    BTreeSet::from([None, may_stay.then_some(term)].map(|led| vec![(log.clone(), led)]));
                for (_, (had, led)) in state.iter().enumerate().filter(|(server, _)| *server != leader) {
                    let sent = (0..=length).map(|count| &log[..count]);
                    let results: BTreeSet<&[Term]> = sent
                        .map(|sent| if led.is_some() || had.starts_with(sent) { had } else { sent })
                        .collect();
                    let with = |logs: &State, result: &[Term]| {
                        let mut logs = [&logs[..], &[(result.to_vec(), *led)]].concat();
                        logs.sort();
                        logs
                    };
                    partial = partial
                        .iter()
                        .flat_map(|logs| results.iter().map(|result| with(logs, result)))
                        .collect();
                }
                all.extend(partial);
            }
        }
    }
    all
}

pub(crate) fn reachable(servers: usize, terms: Term, entries_max: usize) -> BTreeSet<State> {
    (1..=terms).fold(BTreeSet::from([vec![(Log::new(), None); servers]]), |states, term| {
        after_term(&states, term, entries_max, false)
    })
}

/// All lists of this length that never fall.
fn ascending<T: Clone>(values: &[T], length: usize) -> Vec<Vec<T>> {
    let Some(shorter) = length.checked_sub(1) else { return vec![Vec::new()] };
    let ending_with = |last: usize| {
        ascending(&values[..=last], shorter)
            .into_iter()
            .map(move |start| [start, vec![values[last].clone()]].concat())
    };
    (0..values.len()).flat_map(ending_with).collect()
}

/// Asserts that a history follows the rules and ends in the picture.
pub(crate) fn check_history(picture: &Picture, rounds: &[Round]) {
    let mut now = vec![Log::new(); picture.servers.len()];
    assert!(rounds.is_sorted_by(|one, next| one.term < next.term));
    for Round { term, leader, voters, appended, reached, logs } in rounds {
        assert!(voters.contains(leader) && 2 * voters.len() > now.len(), "{picture:?}");
        assert!(voters.iter().all(|voter| would_vote(&now[*voter], &now[*leader])), "{picture:?}");
        now[*leader].extend(vec![*term; *appended]);
        for server in reached.iter().copied() {
            assert!(
                now[*leader].starts_with(&logs[server]) && !now[server].starts_with(&logs[server]),
                "{picture:?}"
            );
            now[server] = logs[server].clone();
        }
        assert_eq!(now, *logs, "{picture:?}");
    }
    assert!(
        picture
            .servers
            .iter()
            .zip(now)
            .all(|(server, log)| server.log.as_ref().is_none_or(|shown| *shown == log))
    );
    assert!(
        picture.leader.is_none_or(|named| rounds.iter().any(|round| (round.leader, round.term) == named))
    );
}

#[test]
fn the_verdicts_agree_on_every_small_picture() {
    for (servers, terms, entries_max) in
        sample_size(vec![(3, 3, 3), (4, 3, 2), (5, 3, 2)], vec![(3, 5, 4), (4, 4, 3), (5, 4, 3)])
    {
        let all_terms: Vec<Term> = (1..=terms).collect();
        let mut logs: Vec<Log> = (0..=entries_max).flat_map(|length| ascending(&all_terms, length)).collect();
        logs.sort();
        let possible = reachable(servers, terms + 2, entries_max);
        let mut counts = [0; 3];
        for state in ascending(&logs, servers) {
            let picture = Picture::of(&state);
            match picture.verdict() {
                Verdict::Possible(rounds) => {
                    check_history(&picture, &rounds);
                    counts[0] += 1;
                }
                other => {
                    assert!(
                        !possible.contains(&without_leaders(&state)),
                        "{state:?} is possible, but the verdict is {other:?}"
                    );
                    counts[if matches!(other, Verdict::Impossible(_)) { 1 } else { 2 }] += 1;
                }
            }
        }
        println!("{servers} servers: {counts:?} possible, impossible and not found");
        assert!(counts[0] > 0 && counts[1] > 0);
    }
}
