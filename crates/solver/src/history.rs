//! Searches for a history by undoing its rounds, last first. For each server it keeps the set of logs that
//! the server may have had at that point. A log that the picture does not show is the set of all.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::tree::{Logs, Tree};
use crate::{Picture, Round, Term, Verdict, common, flaw, rank};

/// How many terms after the newest entry are searched.
const LATER_TERMS: Term = 3;

/// The search gives up after it has tried this many leaders and majorities.
const WORK_MAX: u32 = 200_000;

pub(crate) fn search(picture: &Picture) -> Verdict {
    let tree = Tree::of(picture);
    let newest = picture.known_logs().map(|(_, log)| rank(log).0).max().unwrap_or(0);
    let leaders_term = picture.leader.map_or(0, |(_, term)| term);
    // Nobody has replaced a named leader, unless the logs show that.
    let top = |later: Term| if leaders_term >= newest.max(1) { leaders_term } else { newest + later };
    let (goal, sitting) = (goal(picture, &tree), Vec::from_iter(picture.leader));
    let mut search = Search { picture, tree: &tree, sitting, failed: BTreeMap::new(), work: 0 };
    // The plainest history comes first.
    for later in 0..=LATER_TERMS {
        let silent_max = if later == LATER_TERMS { Term::MAX } else { later };
        if let Some(plan) = search.undo(top(later), &goal, silent_max) {
            return Verdict::Possible(search.play(&plan));
        }
    }
    Verdict::NotFound { up_to: top(LATER_TERMS), gave_up: search.work > WORK_MAX }
}

/// Whether a history up to the term `newest` leaves a further leader in office. All calls for a picture share
/// `work`. Once that is used up, only a proof rules a leader out.
pub(crate) fn may_be_in_office(
    picture: &Picture,
    leader: (usize, Term),
    newest: Term,
    work: &mut u32,
) -> bool {
    let is_taken = picture.leader.is_some_and(|named| named.0 == leader.0 || named.1 == leader.1);
    let has_flaw = || flaw::find(&Picture { leader: Some(leader), ..picture.clone() }).is_some();
    if is_taken || picture.servers[leader.0].is_down || has_flaw() {
        return false;
    }
    let (tree, sitting) = (&Tree::of(picture), picture.leader.into_iter().chain([leader]).collect());
    let mut search = Search { picture, tree, sitting, failed: BTreeMap::new(), work: *work };
    let is_found = search.undo(newest, &goal(picture, tree), Term::MAX).is_some();
    *work = search.work;
    is_found || *work > WORK_MAX
}

/// The logs that each server may have in the end.
fn goal(picture: &Picture, tree: &Tree) -> Vec<Logs> {
    let possible = |server: &crate::Server| match &server.log {
        Some(log) => Logs::only(tree.number(log)),
        None => tree.older_than(Term::MAX),
    };
    picture.servers.iter().map(possible).collect()
}

/// A round, and the logs that each server may have after it.
struct Planned {
    term: Term,
    leader: usize,
    log: usize,
    after: Vec<Logs>,
}

struct Search<'a> {
    picture: &'a Picture,
    tree: &'a Tree,
    /// The leaders that stay in office, and their terms.
    sitting: Vec<(usize, Term)>,
    /// The states without a history, each with the number of silent leaders that it was allowed.
    failed: BTreeMap<(Term, Vec<(Logs, Term)>), Term>,
    work: u32,
}

impl Search<'_> {
    /// The rounds up to `term` that leave each server with a log from its set in `after`. At most
    /// `silent_max` of their leaders leave no entry.
    fn undo(&mut self, term: Term, after: &[Logs], silent_max: Term) -> Option<Vec<Planned>> {
        if term == 0 {
            return Some(Vec::new());
        }
        // The order of the servers does not matter, except for a named leader.
        let office = |server| self.term_led_by(server).filter(|led| *led <= term).unwrap_or(0);
        let mut state: Vec<_> =
            after.iter().enumerate().map(|(server, logs)| (*logs, office(server))).collect();
        state.sort_unstable();
        let key = (term, state);
        if self.work > WORK_MAX || self.failed.get(&key).is_some_and(|allowed| *allowed >= silent_max) {
            return None;
        }
        let plan = self.undo_anew(term, after, silent_max);
        if plan.is_none() {
            self.failed.insert(key, silent_max);
        }
        plan
    }

    fn undo_anew(&mut self, term: Term, after: &[Logs], silent_max: Term) -> Option<Vec<Planned>> {
        let (tree, older) = (self.tree, self.tree.older_than(term));
        let named = self.sitting.iter().find(|(_, led)| *led == term).map(|(server, _)| *server);
        let untouched: Vec<Logs> = after.iter().map(|logs| *logs & older).collect();
        if named.is_none()
            && untouched.iter().all(|logs| !logs.is_empty())
            && let Some(plan) = self.undo(term - 1, &untouched, silent_max)
        {
            return Some(plan);
        }
        let is_silent = named.is_none() && older == tree.older_than(term + 1);
        let silent_max =
            if silent_max == Term::MAX { silent_max } else { silent_max.checked_sub(is_silent.into())? };
        let (present, allowed) = (self.present(term), tree.older_than(term + 1));
        for leader in named.map_or_else(|| self.candidates(term, after), |named| vec![named]) {
            for log in (0..tree.logs.len()).rev().filter(|log| after[leader].has(*log) && allowed.has(*log)) {
                self.work += 1;
                let (base, mut earlier) = (tree.base(log, term), untouched.clone());
                for server in present.iter().copied() {
                    // A server that may have got a prefix in this round may have had any log that lacks it.
                    if let Some(prefix) = tree.prefixes(log).find(|prefix| after[server].has(*prefix)) {
                        earlier[server] = earlier[server] | tree.lacking[prefix] & older;
                    }
                }
                earlier[leader] = Logs::only(base);
                let adds_nothing =
                    named.is_none() && earlier.iter().zip(&untouched).all(|(a, b)| a.is_within(*b));
                if adds_nothing || earlier.iter().any(|logs| logs.is_empty()) {
                    continue;
                }
                if let Some(mut plan) = self.undo_election(term, base, &earlier, silent_max) {
                    plan.push(Planned { term, leader, log, after: after.to_vec() });
                    return Some(plan);
                }
            }
        }
        None
    }

    /// Tries each majority that can have elected a leader with the log `base`.
    fn undo_election(
        &mut self,
        term: Term,
        base: usize,
        earlier: &[Logs],
        silent_max: Term,
    ) -> Option<Vec<Planned>> {
        let voting = self.tree.voting_for[base];
        let able = self.present(term).into_iter().filter(|server| !(earlier[*server] & voting).is_empty());
        let (sure, unsure): (Vec<usize>, Vec<usize>) =
            able.partition(|server| earlier[*server].is_within(voting));
        let missing = self.picture.majority().saturating_sub(sure.len()) as u32;
        // The last servers vote first, so that the first ones get entries early, as in the paper's figures.
        (0..1_u32 << unsure.len()).rev().filter(|chosen| chosen.count_ones() == missing).find_map(|chosen| {
            self.work += 1;
            let mut earlier = earlier.to_vec();
            for (_, server) in unsure.iter().enumerate().filter(|(nth, _)| chosen >> nth & 1 == 1) {
                earlier[*server] = earlier[*server] & voting;
            }
            self.undo(term - 1, &earlier, silent_max)
        })
    }

    fn term_led_by(&self, server: usize) -> Option<Term> {
        self.sitting.iter().find(|(leader, _)| *leader == server).map(|(_, term)| *term)
    }

    /// The servers that can take part in a term. A named leader has seen none after its own.
    fn present(&self, term: Term) -> Vec<usize> {
        let is_behind = |server| self.term_led_by(server).is_some_and(|led| led < term);
        (0..self.picture.servers.len()).filter(|server| !is_behind(*server)).collect()
    }

    /// The leaders to try, without two that are alike. One that still has many entries of its term comes
    /// first.
    fn candidates(&self, term: Term, after: &[Logs]) -> Vec<usize> {
        let own = |server: usize| {
            self.picture.servers[server].log.iter().flatten().filter(|it| **it == term).count()
        };
        let mut servers = self.present(term);
        servers.sort_by_key(|server| (after[*server].count() > 1, Reverse(own(*server)), after[*server]));
        servers.dedup_by_key(|server| (after[*server], self.term_led_by(*server)));
        servers
    }

    /// Plays a plan forwards. Each server gets its final entries as early as the plan allows.
    fn play(&self, plan: &[Planned]) -> Vec<Round> {
        let tree = self.tree;
        let mut now = vec![0; self.picture.servers.len()];
        let round = |Planned { term, leader, log, after }: &Planned| {
            let (present, base) = (self.present(*term), now[*leader]);
            let voters = present.iter().copied().filter(|server| now[*server] <= base).collect();
            let mut reached = Vec::new();
            for server in present.into_iter().filter(|server| server != leader) {
                let (had, wanted) =
                    (now[server], self.picture.servers[server].log.as_deref().unwrap_or_default());
                let choices =
                    tree.prefixes(*log).filter(|prefix| tree.lacking[*prefix].has(had)).chain([had]);
                let allowed = choices.filter(|choice| after[server].has(*choice));
                now[server] = allowed
                    .max_by_key(|choice| common(&tree.logs[*choice], wanted))
                    .expect("the search found one");
                reached.extend((now[server] != had).then_some(server));
            }
            now[*leader] = *log;
            let appended = tree.logs[*log].len() - tree.logs[base].len();
            let logs = now.iter().map(|log| tree.logs[*log].clone()).collect();
            Round { term: *term, leader: *leader, voters, appended, reached, logs }
        };
        plan.iter().map(round).collect()
    }
}
