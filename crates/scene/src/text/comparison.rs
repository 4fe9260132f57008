//! Tells the two runs of a comparison. Each gets a few lines, preferably those in which it differs from the other, and
//! a takeaway.

use model::clause::Clause;
use model::frame::{Client, Fact, Frame, Verdict};
use model::ids::ClientId;
use model::promise::PromiseId;
use model::shop::Item;
use model::time::Time;
use model::wire::Counterexample;
use model::words::{Words, word};

use super::concepts::Concept;
use super::episode::{EpisodeView, LineView};
use super::labels::args;
use crate::queries::Mood;
use crate::queries::worst;

const LINES_MAX: usize = 3;

/// The one customer that both pictures show, chosen from the run under the changed rule: the harmed one, or else the
/// first who has ordered.
pub fn customer(changed: &Frame) -> Vec<ClientId> {
    let harmed = changed.clients.iter().find(|client| Mood::of(changed, client) == Mood::Shocked);
    let active = || changed.clients.iter().find(|client| !client.requests.is_empty());
    Vec::from_iter(harmed.or_else(active).or(changed.clients.first()).map(|client| client.id))
}

/// The lines of one run, oldest first, each with its time. The turning point replaces those before it, but a free
/// row tells the fault that has led there.
pub fn lines(own: &Frame, other: &Frame, words: &Words) -> Vec<(Time, LineView)> {
    let since = own.turning_point.as_ref().or(other.turning_point.as_ref()).map(|point| point.at);
    let all = |frame: &Frame| -> Vec<(Time, LineView)> {
        let times = frame.episode.iter().flat_map(|episode| &episode.lines).map(|line| line.at);
        times
            .zip(EpisodeView::of(frame, words).unwrap_or_default().lines)
            .filter(|(at, _)| Some(*at) >= since)
            .collect()
    };
    let mut lines = all(own);
    let theirs = all(other);
    let has =
        |lines: &[(Time, LineView)], line: &LineView| lines.iter().any(|(_, it)| it.text() == line.text());
    // Where only the other run has moved on, this one says what it is doing instead.
    let is_silent = lines.iter().all(|(_, line)| has(&theirs, line));
    if is_silent && theirs.iter().any(|(_, line)| !has(&lines, line)) {
        let since = theirs.last().map_or(own.at, |(at, _)| *at);
        let doing = state(own, words);
        lines.extend(doing.filter(|it| !has(&lines, it)).map(|it| (since, it)));
    }
    while lines.len() > LINES_MAX {
        // The newest line stays, because the picture shows it.
        let shared = lines[..lines.len() - 1].iter().position(|(_, line)| has(&theirs, line));
        lines.remove(shared.unwrap_or(0));
    }

    let mut faults = earlier_faults(own, since, words);
    let surplus = (faults.len() + lines.len()).saturating_sub(LINES_MAX);
    faults.drain(..surplus);
    faults.extend(lines);
    faults
}

/// The crashes, restarts and cuts before the turning point. A counterexample is shrunk, so it needs each of them.
fn earlier_faults(frame: &Frame, since: Option<Time>, words: &Words) -> Vec<(Time, LineView)> {
    use EventKind::{ClockRate, Crash, Cut, Damage, Partition, PauseServer, Restart};
    let views = EpisodeView::of(frame, words).unwrap_or_default().lines;
    let mut faults = Vec::new();
    for (line, view) in frame.episode.iter().flat_map(|episode| &episode.lines).zip(views) {
        let is_fault =
            matches!(line.kind, Crash | Restart | Partition | Cut | PauseServer | Damage | ClockRate)
                || matches!(line.fact, Fact::Restarts { .. } | Fact::ForgetsVote { .. });
        if is_fault && Some(line.at) < since {
            faults.push((line.at, view));
        }
    }
    faults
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

/// The takeaway of the correct run, where the changed rule has broken a promise. `None` while its customer still waits,
/// and if it has broken the promise too.
pub fn kept(correct: &Frame, changed: &Frame, clause: Clause, words: &Words) -> Option<String> {
    let broken = clause.promise();
    let shown = customer(changed);
    let [here, there] =
        [correct, changed].map(|frame| frame.clients.iter().find(|it| shown.contains(&it.id)));
    let waits = here.is_some_and(|client| client.requests.iter().any(|request| request.waiting));
    let is_broken = correct.promises.iter().any(|it| it.name == broken && it.verdict == Verdict::Broken);
    if is_broken || waits && !broken.needs_cluster() {
        return None;
    }
    let has_sword = |client: Option<&Client>| {
        client.is_some_and(|it| it.account.items.get(&Item::LegendarySword).is_some_and(|count| *count > 0))
    };
    Some(match clause {
        Clause::LateReply => words.text("comparison.faster").to_string(),
        Clause::OldBalance => words.text("comparison.newer").to_string(),
        Clause::OrderDropped | Clause::OrderTurnedAway => words.text("comparison.served").to_string(),
        _ if shown == [ClientId::of_customer(1)] && has_sword(here) && !has_sword(there) => {
            words.text("episode.takeaway.bought").to_string()
        }
        _ => words.fill("comparison.kept", &args([("property", word(Concept::of_promise(broken).key()))])),
    })
}
