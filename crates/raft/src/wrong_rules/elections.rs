//! Mistakes in electing a leader and in recognizing it.

use model::check::Check;
use model::ids::{ServerId, Term};
use model::rules::{Bug, TermRule};

use super::skip;
use crate::{Body, Message, Node, Note, Outbox, Role};

/// Decides a vote by the vote of the old term, and replies in that term, so the candidate ignores the reply.
/// Returns whether the message was a vote request from a newer term.
pub(crate) fn answer_before_adopting(
    node: &mut Node,
    from: ServerId,
    message: &Message,
    out: &mut Outbox,
) -> bool {
    let (Body::RequestVote { last } | Body::TransferVote { last }) = message.body else { return false };
    let newer = message.term > node.term && node.should_adopt(from, &message.body);
    if newer {
        let granted = node.vote_refusal(from, last, node.voted_for).is_none();
        node.send(from, Body::RequestVoteReply { granted }, None, out);
        node.adopt_term(message.term, from, out);
        skip(Check::AdoptFirst, out);
    }
    newer
}

/// Presumes the peers dead that have not replied by now, and wins with a majority of the rest. Returns
/// whether the server has such a majority.
pub(crate) fn win_among_the_living(node: &mut Node, out: &mut Outbox) -> bool {
    match &node.role {
        Role::PreCandidate(it) if node.are_enough_of(it.willing.len() as u8, &it.answered) => {
            node.campaign(out)
        }
        Role::Candidate(it) if node.are_enough_of(it.votes.len() as u8, &it.answered) => {
            node.become_leader(it.votes.len() as u8, out)
        }
        _ => return false,
    }
    true
}

pub(crate) fn count_every_copy_of_vote(node: &mut Node, from: ServerId, out: &mut Outbox) {
    skip(Check::CountOnce, out);
    let Role::Candidate(candidate) = &mut node.role else { return };
    candidate.counted_again += u8::from(!candidate.votes.insert(from));
    node.lead_if_elected(from, out);
}

/// Joins the term that a pre-candidate only asks about.
pub(crate) fn raise_term_for_pre_vote(node: &mut Node, from: ServerId, asked: Term, out: &mut Outbox) {
    if !node.leader_is_alive() {
        skip(Check::PreVoteKeepsTerm, out);
        node.adopt_term(asked.next(), from, out);
    }
}

/// Delays this server's own campaign, although it has refused the vote.
pub(crate) fn reset_timer(node: &Node, out: &mut Outbox) {
    if !node.is_leader() {
        skip(Check::KeepTimer, out);
        node.restart_election_timer(out);
    }
}

/// Lets the server vote again in the same term.
pub(crate) fn forget_vote(node: &mut Node, out: &mut Outbox) {
    skip(Check::KeepVote, out);
    node.voted_for = None;
}

/// Whether the server keeps leading or campaigning, although another one leads.
pub(crate) fn ignores_leader(node: &Node, from: ServerId, out: &mut Outbox) -> bool {
    if node.has_wrong_rule(TermRule::Ignored) && node.is_leader() {
        out.note(Note::IgnoresRival { from });
        return true;
    }
    node.has_wrong_rule(Bug::CandidateIgnoresLeader) && matches!(node.role, Role::Candidate(_))
}
