//! Decides which facts of free play get a line, and how much each matters. The question has no say in that.

use model::frame::{EpisodeLine, EventKind, Fact, Rank, Reach, Stuck};
use model::ids::ServerId;
use raft::{Node, Note, Role};
use simulation::sim::{Sim, TraceEvent, stuck};

use crate::event_list::has_note;
use crate::steps::state;

/// `None` if the fact gets no line. `kind` comes from [`super::kinds::of_fact`].
pub(super) fn rank(
    sim: &Sim,
    event: &TraceEvent,
    fact: &Fact,
    kind: EventKind,
    earlier: &[EpisodeLine],
) -> Option<Rank> {
    use EventKind::*;
    let rank = match (fact, kind) {
        (Fact::ChargesAgain { .. } | Fact::ChargesAsNew { .. } | Fact::SaleLost { .. }, _) => Rank::Harm,
        (_, Sees | SeesNothing) => Rank::ValueRead,
        (Fact::Deletes { trades, .. }, _) if !trades.is_empty() => Rank::OrderOverwritten,
        (_, AnswersFromCache | KnowsRequest) => return of_duplicate(fact, earlier),
        (Fact::Commits { .. } | Fact::LosesReply { .. } | Fact::Tells { .. } | Fact::Served { .. }, _) => {
            Rank::OrderDecided
        }
        (Fact::AccountChanges { .. }, _) => Rank::OrderDecided,
        (_, Leads | StepsDown | MakesWay | ChangesMembers | CatchesUp | InstallsSnapshot | Truncates) => {
            Rank::ClusterChanges
        }
        (Fact::Copies { reach: Reach::TooFew, .. }, _) => Rank::Detour,
        (&Fact::Detour { leader, .. }, _) if can_commit(sim, leader) => Rank::Detour,
        (&Fact::Retries { server, client, number }, _) if can_commit(sim, server) => {
            // Without its retry, an order would seem to be overwritten and yet committed.
            let is_overwritten = earlier
                .iter()
                .any(|line| line.rank == Rank::OrderOverwritten && line.is_about(client, number));
            if is_overwritten { Rank::OrderDecided } else { Rank::Detour }
        }

        // No vote could have made a leader.
        (Fact::Refuses { .. }, _)
            if matches!(stuck(sim), Some(Stuck::FewRunning { .. } | Stuck::NoMajority { .. })) =>
        {
            return None;
        }
        (&Fact::Refuses { ref servers, candidate, .. }, _)
            if !is_still_asking(sim, candidate, servers[0]) =>
        {
            return None;
        }
        (_, SendsAgain) if !reaches_follower(sim, event) => return None,
        (Fact::CannotCampaign { .. }, _)
        | (_, StartsPreVote | Campaigns | RefusesVote | DefersElection | RejectsOldTerm)
        | (_, TriesAgain | Redirects | Appends | SendsAgain | RefusesExpired | QueueFull)
        | (_, ConfirmsLead | AsksViewAgain | SendsTimeoutNow | AbortsTransfer | SwitchedOff) => Rank::Other,
        _ => return None,
    };
    Some(rank)
}

/// A customer also retries by himself after a crash or a split. That duplicate is a side effect, which nobody asked about.
fn of_duplicate(fact: &Fact, earlier: &[EpisodeLine]) -> Option<Rank> {
    let (Fact::FindsInCache { client, number, .. }
    | Fact::AnswersRetry { client, number, .. }
    | Fact::KnowsOrder { client, number, .. }) = *fact
    else {
        return Some(Rank::Other);
    };

    let provokes = [
        Fact::Resends { client, number },
        Fact::Duplicates { client, number },
        Fact::LosesReply { client, number },
    ];
    if earlier.iter().any(|line| provokes.contains(&line.fact)) {
        return Some(Rank::DuplicateRecognized);
    }
    if matches!(fact, Fact::KnowsOrder { .. }) {
        return None;
    }

    // Without its commit, the saved reply is all that tells of the sale.
    let has_commit =
        earlier.iter().any(|line| line.kind == EventKind::Commits && line.is_about(client, number));
    Some(if has_commit { Rank::Other } else { Rank::OrderDecided })
}

/// Whether this is the newest leader, and it reaches enough servers.
fn can_commit(sim: &Sim, server: ServerId) -> bool {
    let reaches_enough = |node: &Node| state::reached(sim, node).count() >= node.copies_needed().into();
    sim.leader() == Some(server) && sim.node(server).is_some_and(reaches_enough)
}

/// A refusal would mislead once the candidate has won, or has moved on to a later term.
fn is_still_asking(sim: &Sim, candidate: ServerId, voter: ServerId) -> bool {
    let (Some(candidate), Some(voter)) = (sim.node(candidate), sim.node(voter)) else { return false };
    match candidate.role() {
        Role::Leader(_) => false,
        // A voter that still has a leader refuses without adopting the candidate's term.
        Role::Candidate(_) => candidate.term() <= voter.term() || voter.leader().is_some(),
        _ => true,
    }
}

/// A leader resends for ever to a server that is down or cut off, and that is no news.
fn reaches_follower(sim: &Sim, event: &TraceEvent) -> bool {
    let Some(leader) = sim.leader().and_then(|id| sim.node(id)) else { return false };
    let is_reached = |follower| state::reached(sim, leader).any(|node| node.config().id == follower);
    !has_note(&event.details, |note| matches!(*note, Note::SendsAgain { follower } if !is_reached(follower)))
}
