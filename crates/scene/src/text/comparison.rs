//! Tells the two runs of a comparison. Each gets a few lines, preferably those in which it differs from the other, and
//! a takeaway.

use model::clause::Clause;
use model::frame::{Answer, Client, EpisodeLine, Fact, Frame, Role, Verdict};
use model::ids::{ClientId, ServerId};
use model::promise::PromiseId;
use model::rules::Rules;
use model::shop::Item;
use model::wire::Counterexample;
use model::words::{Args, Words, word};

use super::concepts::Concept;
use super::episode::{EpisodeView, LineView};
use super::labels::args;
use super::promises::violation;
use super::turning_point::Side;
use crate::queries::{Mood, worst};

const LINES_MAX: usize = 3;

/// The one customer that both pictures show, chosen from the run under the changed rule: the harmed one, or else the
/// first who has ordered.
pub fn customer(changed: &Frame) -> Vec<ClientId> {
    let harmed = changed.clients.iter().find(|client| Mood::of(changed, client) == Mood::Shocked);
    let active = || changed.clients.iter().find(|client| !client.requests.is_empty());
    Vec::from_iter(harmed.or_else(active).or(changed.clients.first()).map(|client| client.id))
}

/// The lines of one run, oldest first. Those before the turning point, and those that both runs have, give way first.
pub fn lines(own: &Frame, other: &Frame, words: &Words) -> Vec<LineView> {
    let since = own.turning_point.as_ref().or(other.turning_point.as_ref()).map(|point| point.at);
    let is_special = |line: &EpisodeLine, frame: &Frame| {
        Some(line.at) >= since && !told(frame).iter().any(|theirs| is_same(line, theirs))
    };
    let views = EpisodeView::of(own, words).unwrap_or_default().lines;
    let mut lines = Vec::new();
    for (line, view) in told(own).iter().zip(views) {
        let view = own_words(line, own).map_or(view, |key| LineView::reworded(line, key, words));
        lines.push((view, is_special(line, other)));
    }

    // Where only the other run has moved on, this one says what it is doing instead.
    let is_silent = lines.iter().all(|(_, is_special)| !is_special);
    if is_silent
        && let Some(news) = told(other).iter().rfind(|line| is_special(line, own))
        && let Some(doing) = state(own, words)
    {
        lines.push((LineView { at: news.at, ..doing }, true));
    }

    while lines.len() > LINES_MAX {
        // The newest line stays, because the picture shows it.
        let ordinary = lines[..lines.len() - 1].iter().position(|(_, is_special)| !is_special);
        lines.remove(ordinary.unwrap_or(0));
    }
    lines.into_iter().map(|(view, _)| view).collect()
}

fn told(frame: &Frame) -> &[EpisodeLine] {
    frame.episode.as_ref().map_or(&[], |episode| &episode.lines)
}

/// Whether lines of two runs tell the same, apart from its time and its position in the log.
fn is_same(one: &EpisodeLine, other: &EpisodeLine) -> bool {
    let is_same_fact = match (&one.fact, &other.fact) {
        (Fact::Event(one), Fact::Event(other)) => (one.kind, &one.args) == (other.kind, &other.args),
        (
            Fact::Commits { leader, have, is_saved, .. },
            Fact::Commits { leader: other_leader, have: other_have, is_saved: is_other_saved, .. },
        ) => (leader, have, is_saved) == (other_leader, other_have, is_other_saved),
        (one, other) => one == other,
    };
    is_same_fact && one.orders == other.orders
}

/// The text key of a line whose usual words would mislead here. Side by side, a difference in words reads as the
/// difference between the rules, and good news as a sign that the wrong rule works.
fn own_words(line: &EpisodeLine, frame: &Frame) -> Option<&'static str> {
    let is_wrong = !frame.rules.are_correct();
    let leads = |id: ServerId| frame.server(id).is_some_and(|server| server.role == Role::Leader);
    match line.fact {
        Fact::Commits { is_safe: true, named: None, .. } => Some("fact.commits"),
        Fact::Commits { is_safe: true, .. } => Some("fact.commits-named"),
        Fact::FindsInCache { .. } if is_wrong => Some("fact.answers-retry"),
        Fact::Tells { is_cached: true, .. } if is_wrong => Some("fact.tells"),
        Fact::Wins { leader, .. } if !leads(leader) => Some("comparison.won"),
        Fact::SaleLost { winner: Some(winner), .. } if !leads(winner) => Some("comparison.won-without-sale"),
        _ => None,
    }
}

/// A line about the present that lasts long enough to be read, unlike the headline of a step.
fn state(frame: &Frame, words: &Words) -> Option<LineView> {
    let waiting = frame.clients.iter().find(|client| client.requests.iter().any(|request| request.waiting));
    if let Some(client) = waiting {
        return Some(LineView::of_fact(&Fact::Waiting { client: client.id }, frame, words));
    }
    let is_open = frame.has_cluster() && frame.leader().is_none();
    is_open.then(|| LineView::of_decision("comparison.no-winner", &Args::new(), frame, words))
}

/// The clause of the worst promise that the changed rule has broken by now.
pub fn broken(changed: &Frame, counterexample: Option<&Counterexample>) -> Option<Clause> {
    // A delay is measured against a second run, so the frame has no verdict on it.
    let delay = counterexample
        .filter(|found| found.clause.promise() == PromiseId::WaitsLonger && changed.at >= found.at);
    worst(&changed.promises).and_then(|promise| promise.failed_clause).or(delay.map(|found| found.clause))
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kept {
    /// Names the harm that Raft has prevented, such as "No term has two leaders."
    pub sentence: String,
    /// Such as "Durability holds." A mere delay has no property.
    pub verdict: Option<String>,
}

impl Kept {
    fn new(key: &str, clause: Clause, words: &Words) -> Kept {
        let property = violation(clause, words).property;
        let verdict = (property != PromiseId::WaitsLonger).then(|| {
            words.fill("comparison.kept", &args([("property", word(Concept::of_promise(property).key()))]))
        });
        Kept { sentence: words.text(key).to_string(), verdict }
    }
}

/// The takeaway of the correct run, where the changed rule has broken a promise. `None` while its customer still waits,
/// and if it has broken the promise too.
pub fn kept(correct: &Frame, changed: &Frame, clause: Clause, words: &Words) -> Option<Kept> {
    let broken = clause.promise();
    let shown = customer(changed);
    let [here, there] =
        [correct, changed].map(|frame| frame.clients.iter().find(|it| shown.contains(&it.id)));
    let waits = here.is_some_and(|client| client.requests.iter().any(|request| request.waiting));
    if has_broken(correct, broken) || waits && !broken.needs_cluster() {
        return None;
    }
    let has_sword = |client: Option<&Client>| {
        client.is_some_and(|it| it.account.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0))
    };
    let is_cheolsu = shown == [ClientId::of_customer(1)];
    let has_given_up =
        here.is_some_and(|it| it.requests.iter().any(|request| request.answer == Some(Answer::Unknown)));
    let key = match clause {
        Clause::LateReply => "comparison.faster",
        Clause::OldBalance => "comparison.newer",
        Clause::OrderDropped | Clause::OrderTurnedAway => "comparison.served",
        _ if is_cheolsu && has_sword(here) && !has_sword(there) => {
            if has_sold_since_decision(correct, changed) {
                "episode.takeaway.bought"
            } else {
                "comparison.keeps-sword"
            }
        }
        _ if broken == PromiseId::DoneIsKept && has_given_up => "comparison.nothing-promised",
        _ => prevented(broken),
    };
    Some(Kept::new(key, clause, words))
}

/// The takeaway of a correct run that is paused while its customer still waits. It claims nothing about that order.
pub fn kept_so_far(correct: &Frame, clause: Clause, words: &Words) -> Option<Kept> {
    let key = match clause.promise() {
        broken if has_broken(correct, broken) => return None,
        PromiseId::ServesAgain => "comparison.can-commit",
        broken => prevented(broken),
    };
    Some(Kept::new(key, clause, words))
}

fn has_broken(frame: &Frame, promise: PromiseId) -> bool {
    frame.promises.iter().any(|it| it.name == promise && it.verdict == Verdict::Broken)
}

fn has_sold_since_decision(correct: &Frame, changed: &Frame) -> bool {
    let since = changed.turning_point.as_ref().map(|point| point.at);
    told(correct).iter().any(|line| {
        let is_sale =
            matches!(line.fact, Fact::Commits { .. } | Fact::Tells { .. } | Fact::AccountChanges { .. });
        is_sale && Some(line.at) >= since
    })
}

/// The text key of what a kept promise has prevented.
fn prevented(promise: PromiseId) -> &'static str {
    use PromiseId::*;
    match promise {
        OneLeaderPerTerm | OneVotePerTerm => "comparison.one-leader",
        LeaderAppendsOnly | LogsMatch | SameOrder | OldLeadersAreRefused => "comparison.same-logs",
        CommittedStays
        | ServersKeepCommitted
        | CommitIndexNeverFalls
        | RestartsForgetNothing
        | MajorityHasCommitted => "comparison.entries-stay",
        DoneIsKept => "comparison.nothing-lost",
        AtMostOnce => "comparison.applied-once",
        MoneyAndGoods => "comparison.accounts-add-up",
        SameAccounts => "comparison.same-accounts",
        LatestIsLatest | LeaseIsExclusive => "comparison.nothing-stale",
        ServesAgain => "comparison.stays-open",
        QueueIsBounded => "comparison.queue-bounded",
        WaitsLonger => "comparison.faster",
    }
}

/// The title of a side, in a comparison and under "Why?". `changed` are the rules of the changed side.
pub fn side_name(changed: &Rules, side: Side, words: &Words) -> String {
    let kind = if changed.written.is_some() {
        "code"
    } else if changed.non_default().iter().all(|rule| rule.is_variant()) {
        "variant"
    } else {
        "rule"
    };
    let table = if side == Side::Changed { "changed" } else { "correct" };
    words.text(&format!("comparison.{table}.{kind}")).to_string()
}
