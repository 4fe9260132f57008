//! Calls user code (`docs/language.md`) in place of the built-in decisions. Each implementation flattens
//! a decision's inputs into arguments and converts the result back.
//!
//! Servers act on whatever the code returns, right or wrong. Only impossible results are clamped: a
//! server cannot apply or acknowledge an entry that does not exist, and its election timeout must stay
//! within bounds.

use std::fmt::Debug;

use dsl::{Argument, Program, Type};
use model::decisions::Decision;

use super::inputs::*;
use super::*;

/// The longest election timeout that user code can choose, in milliseconds. In a run, this is
/// effectively forever.
pub(super) const TIMEOUT_MAX: i64 = 60_000;

pub(crate) trait UserDefined {
    type Answer: PartialEq + Debug;

    /// Runs the user's function. Returns `None` if the code does not define it.
    fn run_user_code(&self, code: Program) -> Option<Self::Answer>;
}

fn call(code: Program, decision: Decision, arguments: &[Argument]) -> Option<i64> {
    let answer = code.call(decision as usize, arguments)?;
    call_trace::record_call(decision, arguments);
    Some(answer)
}

fn number<const COUNT: usize>(code: Program, decision: Decision, arguments: [i64; COUNT]) -> Option<i64> {
    call(code, decision, &arguments.map(Argument::Number))
}

fn flag<const COUNT: usize>(code: Program, decision: Decision, arguments: [i64; COUNT]) -> Option<bool> {
    number(code, decision, arguments).map(|answer| answer != 0)
}

fn word<const COUNT: usize>(
    code: Program,
    decision: Decision,
    arguments: [i64; COUNT],
) -> Option<&'static str> {
    let Type::Word(words) = decision.signature().answer else { return None };
    number(code, decision, arguments).and_then(|answer| words.get(answer as usize).copied())
}

impl UserDefined for GrantsVote {
    type Answer = bool;

    fn run_user_code(&self, code: Program) -> Option<bool> {
        let GrantsVote(Candidate { id, last_term, last_index }, me) = self;
        let arguments = [*id, *last_term, *last_index, me.voted_for, me.last_term, me.last_index];
        flag(code, Decision::GrantsVote, arguments)
    }
}

impl UserDefined for OnMessage {
    type Answer = &'static str;

    fn run_user_code(&self, code: Program) -> Option<&'static str> {
        let OnMessage(message, me) = self;
        word(code, Decision::OnMessage, [message.term, me.term])
    }
}

impl UserDefined for ElectionTimeout {
    type Answer = i64;

    fn run_user_code(&self, code: Program) -> Option<i64> {
        let answer = number(code, Decision::ElectionTimeout, [self.shortest, self.random])?;
        // With a shorter timeout, vote requests would flood the network and the run would take too long
        // to simulate.
        let least = (self.shortest / 10).clamp(10, TIMEOUT_MAX);
        Some(answer.clamp(least, TIMEOUT_MAX))
    }
}

impl UserDefined for IsMajority {
    type Answer = bool;

    fn run_user_code(&self, code: Program) -> Option<bool> {
        flag(code, Decision::IsMajority, [self.count, self.servers])
    }
}

impl UserDefined for Fits {
    type Answer = bool;

    fn run_user_code(&self, code: Program) -> Option<bool> {
        let Fits(previous, me) = self;
        flag(code, Decision::Fits, [previous.index, previous.term, me.last_index, me.term_there])
    }
}

impl UserDefined for Confirmed {
    type Answer = i64;

    fn run_user_code(&self, code: Program) -> Option<i64> {
        let Confirmed(log) = self;
        let answer = number(code, Decision::Confirmed, [log.last_index, log.synced_index])?;
        Some(answer.clamp(0, log.last_index))
    }
}

impl UserDefined for Committed {
    type Answer = i64;

    fn run_user_code(&self, code: Program) -> Option<i64> {
        let List(copies) = &self.copies;
        let answer = call(code, Decision::Committed, &[Argument::List(copies)])?;
        Some(answer.clamp(0, copies.iter().copied().max().unwrap_or(0)))
    }
}

impl UserDefined for MayCommit {
    type Answer = bool;

    fn run_user_code(&self, code: Program) -> Option<bool> {
        let MayCommit(entry, me) = self;
        flag(code, Decision::MayCommit, [entry.index, entry.term, me.term])
    }
}

impl UserDefined for FollowerCommit {
    type Answer = i64;

    fn run_user_code(&self, code: Program) -> Option<i64> {
        let FollowerCommit(leader_commit, me) = self;
        let arguments = [*leader_commit, me.last_index, me.same_upto, me.commit_index];
        Some(number(code, Decision::FollowerCommit, arguments)?.clamp(0, me.last_index).max(me.commit_index))
    }
}

impl UserDefined for OnRequest {
    type Answer = &'static str;

    fn run_user_code(&self, code: Program) -> Option<&'static str> {
        let OnRequest(queue) = self;
        word(code, Decision::OnRequest, [queue.waiting, queue.limit])
    }
}

impl UserDefined for AlreadyDone {
    type Answer = bool;

    fn run_user_code(&self, code: Program) -> Option<bool> {
        let AlreadyDone(request, Client { done: List(done) }) = self;
        let last = done.iter().copied().max().unwrap_or(0);
        let arguments = [Argument::Number(request.number), Argument::List(done), Argument::Number(last)];
        call(code, Decision::AlreadyDone, &arguments).map(|answer| answer != 0)
    }
}

impl UserDefined for MayBuy {
    type Answer = bool;

    fn run_user_code(&self, code: Program) -> Option<bool> {
        let MayBuy(customer, price, shop) = self;
        flag(code, Decision::MayBuy, [customer.money, *price, shop.stock])
    }
}
