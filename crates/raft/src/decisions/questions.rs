//! The arguments of each decision function as a value, so that one function, [`ask`], can choose who answers.

use model::rules::Rules;

use super::call_trace;
use super::inputs::*;
use super::user_code::UserDefined;
use crate::Node;

pub trait Question: UserDefined {
    /// The built-in result under these rules. It differs from the correct one only under a wrong rule.
    fn answer(&self, rules: &Rules) -> Self::Answer;
}

/// Makes a decision, using user code if it defines the function and the built-in rules otherwise.
/// Servers and observers must both call this, so that they get the same results.
pub fn ask<Q: Question>(rules: &Rules, question: Q) -> Q::Answer {
    let Some(user_result) = rules.written.and_then(|code| question.run_user_code(code)) else {
        return question.answer(rules);
    };
    call_trace::record_result(&user_result, || question.answer(rules));
    user_result
}

impl Node {
    pub(crate) fn ask<Q: Question>(&self, question: Q) -> Q::Answer {
        ask(&self.config.rules, question)
    }
}

pub struct GrantsVote(pub Candidate, pub Voter);

pub struct OnMessage(pub Message, pub Server);

pub struct ElectionTimeout {
    pub shortest: i64,
    pub random: i64,
}

pub struct IsMajority {
    pub count: i64,
    pub servers: i64,
    /// How many servers have replied recently (`quorum=of-the-living` only).
    pub living: i64,
}

pub struct Fits(pub Entry, pub FollowerLog);

pub struct Confirmed(pub Log);

pub struct Committed {
    pub copies: List,
    /// How many servers have answered recently (`quorum=of-the-living` only).
    pub living: i64,
}

pub struct MayCommit(pub Entry, pub Server);

pub struct FollowerCommit(pub i64, pub Replica);

pub struct OnRequest(pub QueueLength);

pub struct AlreadyDone(pub Request, pub Client);

pub struct MayBuy(pub Customer, pub i64, pub Stock);
