//! Adds lines to an episode. Equal lines fold into one, which collects their servers or their orders, or counts them.

use model::frame::{Chip, EpisodeLine, EventKind, Fact, Origin, Rank, Role};
use model::ids::ClientId;
use simulation::sim::Sim;

use super::Episodes;
use crate::frame::role;

/// From this many lines on, each kind has one more, which shows its newest fact.
const LONG_LIST: usize = 30;

/// For each order, one line of these kinds makes the point, whichever server or customer a later one names.
const TOLD_ONCE: &[EventKind] = &[
    EventKind::KnowsRequest,
    EventKind::LearnsCommitIndex,
    EventKind::OverwritesInPlace,
    EventKind::SendsAgain,
    EventKind::TriesAgain,
    EventKind::AsksViewAgain,
    EventKind::Votes,
];

impl Episodes {
    /// Makes a line the newest one, unless the list has it.
    pub(super) fn add(&mut self, sim: &Sim, mut line: EpisodeLine) {
        if line.rank == Rank::Harm && matches!(line.fact, Fact::ChargesAgain { .. }) {
            return self.add_charge(sim, line);
        }
        if self.count_repetition(&line) || line.origin == Origin::Cluster && self.has_told(sim, &line) {
            return;
        }

        let folded = self.fold_orders(&mut line).or_else(|| self.fold_servers(&mut line));
        if folded.is_some_and(|nth| says_the_same(&self.episode.lines[nth], &line)) {
            return;
        }
        if folded.is_none() || must_be_read_again(&line.fact) {
            self.since = line.event_number;
        }
        if let Some(nth) = folded {
            let old = self.episode.lines.remove(nth);
            line.origin = line.origin.max(old.origin);
        }
        self.push(sim, line);
    }

    pub(super) fn push(&mut self, sim: &Sim, line: EpisodeLine) {
        if let Some(nth) = self.surplus_line(&line) {
            self.episode.lines.remove(nth);
        }
        self.episode.lines.push(EpisodeLine { chips: chips(sim), ..line });
    }

    /// Each further charge is news, so its line moves to the end, and counts them.
    fn add_charge(&mut self, sim: &Sim, mut line: EpisodeLine) {
        if let Some(nth) = self.episode.lines.iter().position(|old| says_the_same(old, &line)) {
            line.times = self.episode.lines.remove(nth).times.saturating_add(1);
        }
        self.since = line.event_number;
        self.push(sim, line);
    }

    /// Counts a repeated retry, or what became of it, on its first line. That takes no time to read, so it does not
    /// postpone the answer. Returns false if there is no such line.
    fn count_repetition(&mut self, line: &EpisodeLine) -> bool {
        let is_counted = matches!(line.rank, Rank::DuplicateRecognized)
            || matches!(line.fact, Fact::Resends { .. } | Fact::Duplicates { .. });
        if !is_counted || !self.is_free_play() {
            return false;
        }
        let mut since_press = self.episode.lines.iter_mut().filter(|old| old.at >= self.pressed_at);
        let Some(first) = since_press.find(|old| says_the_same(old, line)) else { return false };
        first.times = first.times.saturating_add(1);
        true
    }

    /// Whether a line since the press says the same, or the list has its one line of this kind.
    fn has_told(&self, sim: &Sim, line: &EpisodeLine) -> bool {
        let reaches_leader =
            matches!(line.fact, Fact::Retries { server, .. } if sim.leader() == Some(server));
        let is_told_once = TOLD_ONCE.contains(&line.kind) && line.rank == Rank::Other && !reaches_leader;
        self.episode.lines.iter().any(|old| {
            let is_of_same_kind = old.kind == line.kind && old.orders == line.orders;
            (is_told_once && is_of_same_kind) || (old.at >= self.pressed_at && says_the_same(old, line))
        })
    }

    /// Gives `line` the orders of an earlier line about the same stage of a purchase, and returns the position of that
    /// line. Only purchases that follow each other without any other news are folded.
    fn fold_orders(&self, line: &mut EpisodeLine) -> Option<usize> {
        let orders = line.orders.as_mut()?;
        let newest_first = self.episode.lines.iter().enumerate().rev();
        let mut purchases = newest_first.take_while(|(_, old)| {
            matches!(old.fact, Fact::Orders { .. } | Fact::Copies { .. } | Fact::Commits { .. })
                || is_same_stage(&old.fact, &line.fact)
        });
        let (nth, old) = purchases.find(|(_, old)| is_same_stage(&old.fact, &line.fact))?;
        let earlier = old.orders.as_ref().filter(|earlier| earlier.client == orders.client)?;
        merge(&mut orders.numbers, &earlier.numbers);
        Some(nth)
    }

    /// Makes `line` say what an earlier line says too, and returns the position of that line. Nothing joins a line from
    /// before the press, or from before the newest leader.
    fn fold_servers(&self, line: &mut EpisodeLine) -> Option<usize> {
        let lines = &self.episode.lines;
        let first = lines.iter().rposition(|old| matches!(old.fact, Fact::Wins { .. })).unwrap_or(0);
        (first..lines.len()).rfind(|nth| {
            lines[*nth].at >= self.pressed_at && join(&mut line.fact, &lines[*nth].fact, self.is_settled())
        })
    }

    /// The line of a long list that makes room for a newer one like it.
    fn surplus_line(&self, new: &EpisodeLine) -> Option<usize> {
        let lines = &self.episode.lines;
        (LONG_LIST..lines.len()).find(|nth| lines[*nth].kind == new.kind && lines[*nth].rank == new.rank)
    }

    /// All lines of a lesson, and otherwise those from the press on that has asked the present question.
    pub(super) fn lines_since_question(&self) -> impl DoubleEndedIterator<Item = &EpisodeLine> {
        self.episode.lines.iter().filter(|line| line.event_number >= self.episode.asked_by)
    }

    /// Whether a line tells the commit or the cache hit of this order. Its reply is then no news.
    pub(super) fn tells_outcome(&self, client: ClientId, number: u64) -> bool {
        let is_outcome = |kind| matches!(kind, EventKind::Commits | EventKind::AnswersFromCache);
        self.episode.lines.iter().any(|line| is_outcome(line.kind) && line.is_about(client, number))
    }
}

/// One more name in a folded line needs no time of its own, but these get other words.
fn must_be_read_again(folded: &Fact) -> bool {
    matches!(folded, Fact::PreVote { .. } | Fact::Campaigns { .. } | Fact::Served { .. })
}

fn chips(sim: &Sim) -> Vec<Chip> {
    let chip = |(server, _)| match sim.node(server) {
        Some(node) => Chip { server, role: role(node.role()), term: node.term().0 },
        None => Chip { server, role: Role::Down, term: 0 },
    };
    sim.servers().map(chip).collect()
}

fn says_the_same(one: &EpisodeLine, other: &EpisodeLine) -> bool {
    match (&one.fact, &other.fact) {
        (Fact::Event(one), Fact::Event(other)) => (one.kind, &one.args) == (other.kind, &other.args),
        _ => one.fact == other.fact && one.orders == other.orders,
    }
}

/// Whether two facts would have the same words but for their orders.
fn is_same_stage(one: &Fact, other: &Fact) -> bool {
    match (one, other) {
        (
            Fact::Orders { item, is_directed: false, .. },
            Fact::Orders { item: same, is_directed: false, .. },
        ) => item == same,
        // An earlier entry is in every log that has the later one.
        (Fact::Commits { leader, .. }, Fact::Commits { leader: same, .. }) => leader == same,
        (Fact::Copies { .. }, _) => one == other,
        (
            Fact::Tells { server, answer, is_cached: false, named: None, .. },
            Fact::Tells { server: same, answer: same_answer, is_cached: false, named: None, .. },
        ) => (server, answer) == (same, same_answer),
        _ => false,
    }
}

fn merge<T: Copy + Ord>(sorted: &mut Vec<T>, others: &[T]) {
    for other in others {
        if let Err(position) = sorted.binary_search(other) {
            sorted.insert(position, *other);
        }
    }
}

/// Makes `new` say what `old` says too. Returns false if they need a line each.
fn join(new: &mut Fact, old: &Fact, is_settled: bool) -> bool {
    match (new, old) {
        (Fact::Crashes { servers, .. }, Fact::Crashes { servers: others, .. }) => merge(servers, others),
        (
            Fact::Refuses { servers, candidate, why },
            Fact::Refuses { servers: others, candidate: same, why: reason },
        ) if (*candidate, *why) == (*same, *reason) => merge(servers, others),
        (Fact::FollowersApply { servers, .. }, Fact::FollowersApply { servers: others, .. })
        | (Fact::CatchesUp { servers }, Fact::CatchesUp { servers: others }) => merge(servers, others),
        (
            Fact::Deletes { servers, trades, has_led: false, majority, .. },
            Fact::Deletes {
                servers: others,
                trades: same,
                has_led: false,
                is_late: false,
                majority: at_first,
                ..
            },
        ) if trades == same => {
            merge(servers, others);
            *majority = *at_first;
        }
        (
            Fact::RefusesOldTerm { servers, sender, term },
            Fact::RefusesOldTerm { servers: others, sender: same, term: same_term },
        ) if (*sender, *term) == (*same, *same_term) => merge(servers, others),
        // The rivals of one term share a line, and so do all further rounds of an election. Servers that are cut off
        // from the leader campaign for ever, so their rounds share a line after the question is answered.
        (
            Fact::Campaigns { term, is_again, .. },
            Fact::Campaigns { term: before, is_again: was_again, .. },
        ) => return term == before || is_again == was_again && (*is_again || is_settled),
        (Fact::PreVote { server } | Fact::Campaigns { server, by_timer: true, .. }, Fact::Event(line)) => {
            return line.kind == EventKind::TimeOut && line.server == Some(*server);
        }
        (Fact::Served { .. }, Fact::Served { .. }) => {}
        _ => return false,
    }
    true
}
