//! The arguments of each decision function as a value, so that one function, [`ask`], can choose who answers.

use model::rules::{
    Bug, Commit, CommitIndexRule, Dedupe, LogCheck, LogRule, Queue, Quorum, Rules, TermRule, Votes,
};

use super::inputs::*;
use super::user_code::UserDefined;
use super::*;
use crate::{Node, wrong_rules};

pub(crate) trait Question: UserDefined {
    /// The built-in result under these rules. It differs from the correct one only under a wrong rule.
    fn answer(&self, rules: &Rules) -> Self::Answer;
}

/// Makes a decision, using user code if it defines the function and the built-in rules otherwise.
/// Servers and observers must both call this, so that they get the same results.
pub(crate) fn ask<Q: Question>(rules: &Rules, question: Q) -> Q::Answer {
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

pub(crate) struct GrantsVote(pub Candidate, pub Voter);

impl Question for GrantsVote {
    fn answer(&self, rules: &Rules) -> bool {
        let GrantsVote(candidate, me) = self;
        if rules.has_wrong_rule(Votes::Many) || rules.lacks_correct_rule(LogCheck::TermThenIndex) {
            return wrong_rules::grants_vote(candidate, me, rules);
        }
        grants_vote(candidate, me)
    }
}

pub(crate) struct OnMessage(pub Message, pub Server);

impl Question for OnMessage {
    fn answer(&self, rules: &Rules) -> &'static str {
        let OnMessage(message, me) = self;
        if rules.has_wrong_rule(TermRule::Ignored) && message.is_about_log {
            return wrong_rules::ignore_term(message, me);
        }
        on_message(message, me)
    }
}

pub(crate) struct ElectionTimeout {
    pub shortest: i64,
    pub random: i64,
}

impl Question for ElectionTimeout {
    fn answer(&self, rules: &Rules) -> i64 {
        if rules.has_wrong_rule(Bug::FixedElectionTimeout) {
            return self.shortest;
        }
        election_timeout(self.shortest, self.random)
    }
}

pub(crate) struct IsMajority {
    pub count: i64,
    pub servers: i64,
    /// How many servers have replied recently (`quorum=of-the-living` only).
    pub living: i64,
}

impl Question for IsMajority {
    fn answer(&self, rules: &Rules) -> bool {
        if rules.has_wrong_rule(Quorum::OfTheLiving) {
            return is_majority(self.count, self.living);
        }
        is_majority(self.count, self.servers)
    }
}

pub(crate) struct Fits(pub Entry, pub FollowerLog);

impl Question for Fits {
    fn answer(&self, rules: &Rules) -> bool {
        let Fits(previous, me) = self;
        if rules.has_wrong_rule(Bug::RefusesBeforeSnapshot) && me.is_in_snapshot {
            return false;
        }
        fits(previous, me)
    }
}

pub(crate) struct Confirmed(pub Log);

impl Question for Confirmed {
    fn answer(&self, rules: &Rules) -> i64 {
        let Confirmed(log) = self;
        if rules.has_wrong_rule(LogRule::AckBeforeSync)
            || rules.has_wrong_rule(Bug::LeaderCountsUnsynced) && log.is_leaders
        {
            return log.last_index;
        }
        confirmed(log)
    }
}

pub(crate) struct Committed {
    pub copies: List,
    /// How many servers have answered recently (`quorum=of-the-living` only).
    pub living: i64,
}

impl Question for Committed {
    fn answer(&self, rules: &Rules) -> i64 {
        if rules.lacks_correct_rule(Quorum::Majority)
            || rules.has_wrong_rule(Commit::NthAscending)
            || rules.has_wrong_rule(Bug::UnsortedIndexes)
        {
            return wrong_rules::committed(&self.copies, self.living, rules);
        }
        committed(&self.copies)
    }
}

pub(crate) struct MayCommit(pub Entry, pub Server);

impl Question for MayCommit {
    fn answer(&self, rules: &Rules) -> bool {
        let MayCommit(entry, me) = self;
        if rules.has_wrong_rule(Commit::IndexOnly) {
            return true;
        }
        may_commit(entry, me)
    }
}

pub(crate) struct FollowerCommit(pub i64, pub Replica);

impl Question for FollowerCommit {
    fn answer(&self, rules: &Rules) -> i64 {
        let FollowerCommit(leader_commit, me) = self;
        if rules.has_wrong_rule(CommitIndexRule::Blind) {
            return me.last_index.min(*leader_commit).max(me.commit_index);
        }
        follower_commit(*leader_commit, me).max(me.commit_index)
    }
}

pub(crate) struct OnRequest(pub QueueLength);

impl Question for OnRequest {
    fn answer(&self, rules: &Rules) -> &'static str {
        let OnRequest(queue) = self;
        if rules.has_wrong_rule(Queue::AnswerOnEnqueue) && queue.waiting < queue.limit {
            return "done";
        }
        on_request(queue)
    }
}

pub(crate) struct AlreadyDone(pub Request, pub Client);

impl Question for AlreadyDone {
    fn answer(&self, rules: &Rules) -> bool {
        let AlreadyDone(request, client) = self;
        if rules.lacks_correct_rule(Dedupe::Replicated) {
            return wrong_rules::already_done(request, client, rules.dedupe);
        }
        already_done(request, client)
    }
}

pub(crate) struct MayBuy(pub Customer, pub i64, pub Stock);

impl Question for MayBuy {
    fn answer(&self, _: &Rules) -> bool {
        let MayBuy(customer, price, shop) = self;
        may_buy(customer, *price, shop)
    }
}
