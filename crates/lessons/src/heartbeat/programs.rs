//! The programs of lesson 5: the timers and the candidate in the main path, and the voter in the extra.

use model::frame::{CodeValue, MessageKind, Ran};
use model::ids::{Endpoint, ServerId};
use model::time::Span;
use raft::{Note, TimerKind, VoteRefusal};
use simulation::sim::{Cause, MessageInfo, Sim, TraceEvent};

use super::MANY_VOTES;
use crate::program::{Line, Noted, Program};

pub(super) const ELECTION: Program = Program {
    lines: &[
        Line::plain("every second, if is_leader:"),
        Line::plain("  send(others, heartbeat)"),
        Line::plain("on heartbeat:"),
        Line::plain("  timer = random(3, 6)"),
        Line::plain("on timeout:"),
        Line::unreached("  save_term(term+1)"),
        Line::unreached("  votes = ask_for_votes(term)"),
        Line::unreached("  if votes >= 3: lead()"),
    ],
    has_its_figures: |sim| {
        let options = sim.options();
        (options.heartbeat, options.election) == (Span::from_ms(1_000), Span::from_ms(3_000))
            && sim.members().count() == 5
    },
    ran: of_candidate,
    ran_without_note: of_heartbeat,
    ..Program::EMPTY
};

fn of_candidate(noted: &Noted) -> Option<Ran> {
    match *noted.note {
        Note::Campaigns { term } => Some(Ran::lines(5..6).with_text("term+1", term.0)),
        Note::CountsVote { votes, needed, is_pre_vote: false, .. } if votes < needed => {
            let ran = Ran::lines(6..7).skipping(7..8);
            Some(ran.with_text("votes", votes).with_text("term", noted.node.term().0))
        }
        Note::Leads { votes, .. } => {
            Some(Ran::lines(7..8).finding(true).with_text("votes", votes).with_operator(">= 3"))
        }
        _ => None,
    }
}

fn of_heartbeat(sim: &Sim, event: &TraceEvent, _: Option<usize>) -> Option<(ServerId, Ran)> {
    match event.cause {
        Cause::TimerFired { server, kind: TimerKind::Heartbeat }
            if sim.node(server)?.leader() == Some(server) =>
        {
            Some((server, Ran::lines(0..2).finding(true)))
        }
        Cause::Arrived(MessageInfo {
            kind: MessageKind::Heartbeat, to: Endpoint::Server(server), ..
        }) => {
            let timer = sim.server(server).election_timer().filter(|timer| timer.set == event.at)?;
            let tenths = (timer.slot.due.since(timer.set).ms() + 50) / 100;
            let seconds = CodeValue::Text(format!("{}.{}", tenths / 10, tenths % 10));
            Some((server, Ran::lines(3..4).with_one_more("random(3, 6)", server, seconds)))
        }
        _ => None,
    }
}

pub(super) const VOTER: Program = Program {
    lines: &[
        Line::plain("on vote_request(peer):"),
        Line::plain("  join_if_newer(peer.term)"),
        Line::plain("  if peer.term < term: return"),
        Line::added("  if voted_for_other: return", |rules| !rules.has(MANY_VOTES)),
        Line::plain("  if is_behind(peer): return"),
        Line::plain("  save_vote(peer)"),
        Line::plain("  reply(YES)"),
    ],
    wrong_rules: &[MANY_VOTES],
    ran: of_voter,
    ..Program::EMPTY
};

fn of_voter(noted: &Noted) -> Option<Ran> {
    let returns = |line: usize| Some(Ran::lines(line..line + 1).finding(true).skipping(line + 1..7));
    match *noted.note {
        Note::RefusesVote { why, is_pre_vote: false, .. } => match why {
            VoteRefusal::OldTerm => returns(2),
            VoteRefusal::VotedFor(_) => returns(3),
            VoteRefusal::LogBehind { .. } => returns(4),
            VoteRefusal::LeaderAlive | VoteRefusal::Lease => None,
        },
        Note::Votes { .. } => Some(Ran::lines(5..7)),
        _ => None,
    }
}
