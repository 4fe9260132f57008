//! Notices when pre-vote or check-quorum makes a run go otherwise than the Raft paper says.

use model::frame::{Extension, MessageKind, Question};
use model::ids::{Endpoint, ServerId};
use raft::{Node, Note, Role, StepDown, VoteRefusal};
use simulation::sim::{Detail, Sim, TraceEvent};

#[derive(Clone, Debug, Default)]
pub(super) struct Extensions {
    /// The servers whose pre-vote is under way.
    asking: Vec<ServerId>,
    pub decided_by: Option<(Extension, ServerId)>,
}

impl Extensions {
    pub(super) fn see(&mut self, sim: &Sim, event: &TraceEvent) {
        for detail in &event.details {
            let Detail::Noted { server, ref note } = *detail else { continue };
            match *note {
                Note::StartsPreVote if !self.asking.contains(&server) => self.asking.push(server),
                Note::Campaigns { .. } => {
                    self.asking.retain(|id| *id != server);
                    self.decided_by.take_if(|it| *it == (Extension::PreVoteFailed, server));
                }
                Note::RefusesVote {
                    candidate, why: VoteRefusal::LeaderAlive, is_pre_vote: false, ..
                } => {
                    self.decided_by = Some((Extension::VotesWithheld, candidate));
                }
                Note::Leads { .. } => _ = self.decided_by.take_if(|(_, id)| *id == server),
                Note::StepsDown { why: StepDown::NoMajority } => {
                    self.decided_by = Some((Extension::QuorumMissed, server));
                }
                _ => {}
            }
        }
        for server in self.asking.extract_if(.., |id| !has_pre_vote_in_flight(sim, *id)) {
            // One that has meanwhile crashed, or voted for a quicker candidate, would have lost anyway.
            if sim.node(server).is_some() && (sim.leader().is_some() || is_pre_candidate(sim, server)) {
                self.decided_by.get_or_insert((Extension::PreVoteFailed, server));
            }
        }
    }

    /// Keeps for the next episode only what still matters: a server that has been held back and has no leader yet.
    /// A crash raises another question.
    pub(super) fn after_press(mut self, sim: &Sim, question: Question) -> Extensions {
        let is_crash = matches!(question, Question::Takeover | Question::FollowerCrash);
        self.decided_by
            .take_if(|(_, id)| is_crash || sim.node(*id).is_none_or(|node| node.leader().is_some()));
        self
    }
}

fn is_pre_candidate(sim: &Sim, server: ServerId) -> bool {
    matches!(sim.node(server).map(Node::role), Some(Role::PreCandidate(_)))
}

fn has_pre_vote_in_flight(sim: &Sim, server: ServerId) -> bool {
    sim.network().flights().any(|(_, flight)| match flight.content.kind() {
        _ if flight.is_held() => false,
        MessageKind::PreVote => flight.from == Endpoint::Server(server),
        MessageKind::PreVoteAnswer => flight.to == Endpoint::Server(server),
        _ => false,
    })
}
