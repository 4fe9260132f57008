//! Tells steps from the routine lines of the event list.
//!
//! Released slides count these steps, so a change here moves their presses (`docs/contract.md`).

use model::frame::{EventKind, Fact, Line, MessageKind};
use model::ids::Endpoint;
use raft::{Note, Role, StepDown, VoteRefusal};

use super::Report;
use crate::narration::event_list::has_note;
use crate::narration::explanation::withholds_commit;
use simulation::sim::{self, Answer, Cause, Detail, Flight, Sim, TraceEvent};

/// How many broadcasts may overlap.
const BROADCASTS_MAX: usize = 8;

/// Whether a line without a headline reports something that is no decision, or a decision without effect.
pub fn is_routine(sim: &Sim, event: &TraceEvent, report: &Report) -> bool {
    match report.line.kind {
        EventKind::Synced | EventKind::Waits | EventKind::SendsAgain | EventKind::CountsVote => true,
        EventKind::Arrives => !has_note(&event.details, |note| matches!(note, Note::GoesBack { .. })),
        EventKind::Matched => !event.details.iter().any(|detail| match *detail {
            Detail::Noted { server, note: Note::Matched { upto, holders, .. } } => {
                sim.node(server).is_some_and(|leader| withholds_commit(leader, upto, holders))
            }
            _ => false,
        }),
        EventKind::Applies => report.decided.is_none(),
        // Those that concern a customer have a headline.
        EventKind::Learns | EventKind::Lost => true,
        EventKind::Votes | EventKind::WouldVote | EventKind::RefusesVote => {
            has_note(&event.details, |note| is_late_vote(sim, note))
        }
        _ => false,
    }
}

/// Whether the election that a vote is about has been decided.
fn is_late_vote(sim: &Sim, note: &Note) -> bool {
    let role = |candidate| sim.node(candidate).map(|node| node.role());
    match *note {
        Note::WouldVote { candidate, .. } | Note::RefusesVote { candidate, is_pre_vote: true, .. } => {
            !matches!(role(candidate), Some(Role::PreCandidate(_)))
        }
        Note::Votes { candidate, .. } | Note::RefusesVote { candidate, .. } => {
            matches!(role(candidate), Some(Role::Leader(_)))
        }
        _ => false,
    }
}

/// Whether the Story view tells a line that is about neither a purchase nor an election.
pub fn concerns_story(sim: &Sim, event: &TraceEvent, line: &Line) -> bool {
    use EventKind::{
        AsksViewAgain, Commits, ConfirmsLead, KnowsRequest, Leads, Learns, Lost, MissesEntry, QueueFull,
        RefusesGivenUp, StepsDown,
    };
    match line.kind {
        AsksViewAgain | ConfirmsLead | KnowsRequest | QueueFull | RefusesGivenUp => true,
        Commits | Leads | MissesEntry => false,
        // A message to a client has no server.
        Lost => line.server.is_none(),
        Learns => {
            !event.details.iter().any(|it| matches!(it, Detail::Learned { answer: Answer::Accepted, .. }))
        }
        // A candidate that gives up is no news, unlike a leader.
        StepsDown => {
            sim.leader().is_none()
                && !has_note(&event.details, |note| *note == Note::StepsDown { why: StepDown::NewerTerm })
        }
        _ => line.key,
    }
}

/// A single server holds no real elections, and those of a stuck cluster lead nowhere. A pre-vote does not
/// interrupt one that is under way.
pub fn is_worth_telling(sim: &Sim, fact: &Fact) -> bool {
    use Fact::{Campaigns, Copies, PreVote, SplitVote, Wins};
    let has_peers = sim.options().servers > 1;
    let is_pre_vote_of_another = |server, flight: &Flight| match flight.content.kind() {
        MessageKind::PreVote => flight.from != Endpoint::Server(server),
        MessageKind::PreVoteAnswer => flight.to != Endpoint::Server(server),
        _ => false,
    };
    match *fact {
        PreVote { server } if sim.network().flights().any(|(_, one)| is_pre_vote_of_another(server, one)) => {
            false
        }
        PreVote { .. } | Campaigns { .. } | SplitVote => has_peers && sim::stuck(sim).is_none(),
        Copies { .. } | Wins { .. } => has_peers,
        _ => true,
    }
}

/// Whether a fact would drown in a crowd of customers.
pub fn concerns_one_customer(fact: &Fact) -> bool {
    use Fact::*;
    match fact {
        Retries { .. } | RequestLost { .. } | Redirects { .. } | Copies { .. } | Commits { .. } => true,
        Tells { .. } | LosesReply { .. } | GivesUp { .. } | FindsInCache { .. } => true,
        Event(line) => line.client.is_some(),
        _ => false,
    }
}

/// The recent lines that other servers may repeat, because they got the same message.
#[derive(Clone, Debug, Default)]
pub struct Broadcasts(Vec<Line>);

impl Broadcasts {
    /// If another server has just done the same as in `line`, the number of that event.
    pub fn first_receiver(&mut self, sim: &Sim, event: &TraceEvent, line: &Line) -> Option<u64> {
        use EventKind::{
            AdoptsTerm, Appends, Applies, Campaigns, Leads, LearnsCommitIndex, RefusesVote, RejectsOldTerm,
            SessionExpires, StartsPreVote, TakesSnapshot, WouldVote,
        };
        if matches!(event.cause, Cause::Command(_)) || matches!(line.kind, StartsPreVote | Campaigns | Leads)
        {
            self.0.clear();
        }
        let may_repeat = match line.kind {
            AdoptsTerm | Applies | LearnsCommitIndex | RejectsOldTerm | SessionExpires | TakesSnapshot
            | WouldVote => true,
            Appends => !sim.leaders().any(|(leader, _)| Some(leader) == line.server),
            RefusesVote => has_note(&event.details, |note| {
                matches!(note, Note::RefusesVote { why: VoteRefusal::LeaderAlive, .. })
            }),
            _ => false,
        };
        if !may_repeat {
            return None;
        }
        let mut line = line.clone();
        line.args.remove("server");
        if let Some(first) =
            self.0.iter().find(|first| (&first.text, &first.args) == (&line.text, &line.args))
        {
            return Some(first.event_number);
        }
        self.0.push(line);
        self.0.drain(..self.0.len().saturating_sub(BROADCASTS_MAX));
        None
    }
}
