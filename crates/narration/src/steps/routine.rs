//! Distinguishes steps from the routine lines of the event list.
//!
//! Slides count these steps, so a change here moves their presses, which `tests/released/digests.txt` shows.

use model::frame::{EventKind, Fact, Line, MessageKind};
use model::ids::{Endpoint, ServerId};
use raft::{Note, Role, StepDown};
use simulation::sim::{self, Answer, Detail, Sim, TraceEvent};

use super::Report;
use super::state::role;
use crate::event_list::has_note;
use crate::explanation::withholds_commit;

/// Whether a line without a headline reports something that is no decision, or a decision without effect.
pub(crate) fn is_routine(sim: &Sim, event: &TraceEvent, report: &Report) -> bool {
    match report.line.kind {
        EventKind::Synced | EventKind::Waits | EventKind::SendsAgain | EventKind::CountsVote => true,
        EventKind::Arrives => !has_note(&event.details, |note| matches!(note, Note::GoesBack { .. })),
        EventKind::Matched => !event.details.iter().any(|detail| is_withheld_commit(sim, detail)),
        EventKind::Applies => report.decided.is_none(),
        // A reply or a loss that matters to a customer has a headline, and does not get here.
        EventKind::Learns | EventKind::Lost => true,
        EventKind::Votes | EventKind::WouldVote | EventKind::RefusesVote => {
            has_note(&event.details, |note| is_late_vote(sim, note))
        }
        _ => false,
    }
}

/// Whether a leader learns of a copy, and withholds the commit that a viewer would now expect.
fn is_withheld_commit(sim: &Sim, detail: &Detail) -> bool {
    let Detail::Noted { server, note: Note::Matched { upto, holders, .. } } = *detail else { return false };
    sim.node(server).is_some_and(|leader| withholds_commit(leader, upto, holders))
}

/// Whether the election that a vote is about has been decided.
fn is_late_vote(sim: &Sim, note: &Note) -> bool {
    match *note {
        Note::WouldVote { candidate, .. } | Note::RefusesVote { candidate, is_pre_vote: true, .. } => {
            !matches!(role(sim, candidate), Some(Role::PreCandidate(_)))
        }
        Note::Votes { candidate, .. } | Note::RefusesVote { candidate, .. } => {
            matches!(role(sim, candidate), Some(Role::Leader(_)))
        }
        _ => false,
    }
}

/// Whether the Story view tells a line that is about neither a purchase nor an election.
pub(crate) fn concerns_story(sim: &Sim, event: &TraceEvent, line: &Line) -> bool {
    use EventKind::*;
    match line.kind {
        AsksViewAgain | ConfirmsLead | KnowsRequest | QueueFull | RefusesGivenUp => true,
        Commits | Leads | MissesEntry => false,
        // Only the loss of a message to a customer is told. Its line names no server.
        Lost => line.server.is_none(),
        Learns => !event.details.iter().any(is_mere_acceptance),
        // A candidate that gives up is no news, unlike a leader.
        StepsDown => {
            sim.leader().is_none()
                && !has_note(&event.details, |note| *note == Note::StepsDown { why: StepDown::NewerTerm })
        }
        _ => line.key,
    }
}

/// Whether a customer learns that a request was accepted, but not yet its outcome.
fn is_mere_acceptance(detail: &Detail) -> bool {
    matches!(detail, Detail::Learned { answer: Answer::Accepted, .. })
}

/// False for the elections and copies that would mean nothing to a viewer.
pub(crate) fn is_worth_telling(sim: &Sim, fact: &Fact) -> bool {
    match *fact {
        // Of several pre-votes at once, only the first is told.
        Fact::PreVote { server } => !has_other_pre_vote(sim, server) && elections_matter(sim),
        Fact::Campaigns { .. } | Fact::SplitVote => elections_matter(sim),
        Fact::Copies { .. } | Fact::Wins { .. } => sim.options().servers > 1,
        _ => true,
    }
}

/// A single server holds no real elections, and those of a stuck cluster lead nowhere.
fn elections_matter(sim: &Sim) -> bool {
    sim.options().servers > 1 && sim::stuck(sim).is_none()
}

/// Whether the pre-vote of any other server than this one is under way.
fn has_other_pre_vote(sim: &Sim, server: ServerId) -> bool {
    sim.network().flights().any(|(_, flight)| match flight.content.kind() {
        MessageKind::PreVote => flight.from != Endpoint::Server(server),
        MessageKind::PreVoteAnswer => flight.to != Endpoint::Server(server),
        _ => false,
    })
}

/// Whether a fact is about a single customer's request. A crowd causes too many of those to tell.
pub(crate) fn concerns_one_customer(fact: &Fact) -> bool {
    use Fact::*;
    match fact {
        Retries { .. } | RequestLost { .. } | Redirects { .. } | Copies { .. } | Commits { .. } => true,
        Tells { .. } | LosesReply { .. } | GivesUp { .. } | FindsInCache { .. } => true,
        Event(line) => line.client.is_some(),
        _ => false,
    }
}
