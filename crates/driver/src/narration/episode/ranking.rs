//! Decides which facts of free play get a line, and how much each matters. The question has no say in that.

use model::frame::{EpisodeLine, EventKind, Fact, Rank};
use model::ids::ServerId;
use raft::{Note, Role};
use simulation::sim::{Sim, TraceEvent};

use crate::narration::event_list::has_note;
use crate::narration::steps::state;

/// `None` if the fact gets no line. `kind` comes from [`super::kinds::of_fact`].
pub fn rank(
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
        (_, AnswersFromCache | KnowsRequest) => Rank::DuplicateRecognized,
        (Fact::Commits { .. } | Fact::LosesReply { .. } | Fact::Tells { .. } | Fact::Served { .. }, _) => {
            Rank::OrderDecided
        }
        (_, Leads | StepsDown | MakesWay | ChangesMembers | CatchesUp | InstallsSnapshot | Truncates) => {
            Rank::ClusterChanges
        }
        (Fact::Detour { .. }, _) => Rank::RetryReachesLeader,
        (&Fact::Retries { server, client, number }, _) if sim.leader() == Some(server) => {
            // Without its retry, an order would seem to be overwritten and yet committed.
            let is_overwritten = earlier
                .iter()
                .any(|line| line.rank == Rank::OrderOverwritten && line.is_about(client, number));
            if is_overwritten { Rank::OrderDecided } else { Rank::RetryReachesLeader }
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
