//! The answer to each of the twelve decisions under the rules in force. Without a wrong rule, it is that of
//! the function in [`crate::decisions`].

use std::cmp::min;

use model::rules::{
    Bug, Commit, CommitIndexRule, Dedupe, LogCheck, LogRule, Queue, Quorum, Rules, TermRule, Votes,
};

use crate::decisions::inputs::*;
use crate::decisions::*;

impl Question for GrantsVote {
    fn answer(&self, rules: &Rules) -> bool {
        let GrantsVote(candidate, me) = self;
        let voted_for = if rules.votes == Votes::Many { 0 } else { me.voted_for };
        let has_vote = voted_for == 0 || voted_for == candidate.id;
        match rules.log_check {
            LogCheck::TermThenIndex => grants_vote(candidate, &Voter { voted_for, ..*me }),
            LogCheck::LengthOnly => has_vote && candidate.last_index >= me.last_index,
            LogCheck::Off => has_vote,
        }
    }
}

impl Question for OnMessage {
    fn answer(&self, rules: &Rules) -> &'static str {
        let OnMessage(message, me) = self;
        match rules.term {
            TermRule::Ignored if message.is_about_log => {
                if message.term > me.term && !me.leads {
                    "join"
                } else {
                    "obey"
                }
            }
            _ => on_message(message, me),
        }
    }
}

impl Question for ElectionTimeout {
    fn answer(&self, rules: &Rules) -> i64 {
        match rules.bug {
            Bug::FixedElectionTimeout => self.shortest,
            _ => election_timeout(self.shortest, self.random),
        }
    }
}

impl Question for IsMajority {
    fn answer(&self, rules: &Rules) -> bool {
        match rules.quorum {
            Quorum::OfTheLiving => is_majority(self.count, self.living),
            // The other wrong quorum rules affect only commits, not votes.
            _ => is_majority(self.count, self.servers),
        }
    }
}

impl Question for Fits {
    fn answer(&self, rules: &Rules) -> bool {
        let Fits(previous, me) = self;
        match rules.bug {
            Bug::RefusesBeforeSnapshot if me.is_in_snapshot => false,
            _ => fits(previous, me),
        }
    }
}

impl Question for Confirmed {
    fn answer(&self, rules: &Rules) -> i64 {
        let Confirmed(log) = self;
        match (rules.log, rules.bug) {
            (LogRule::AckBeforeSync, _) => log.last_index,
            (_, Bug::LeaderCountsUnsynced) if log.is_leaders => log.last_index,
            _ => confirmed(log),
        }
    }
}

impl Question for Committed {
    fn answer(&self, rules: &Rules) -> i64 {
        let Committed { copies, living } = self;
        let (last, is_sorted) = (copies.len() - 1, rules.bug != Bug::UnsortedIndexes);
        let index = match (rules.commit, rules.quorum) {
            (Commit::NthAscending, _) => copies.len() / 2,
            (_, Quorum::One) => last,
            (_, Quorum::All) => 0,
            (_, Quorum::OfTheLiving) => last - living / 2,
            (_, Quorum::Majority) if is_sorted => return committed(copies),
            (_, Quorum::Majority) => last / 2,
        };
        if is_sorted { copies.sorted()[index] } else { copies[last - index] }
    }
}

impl Question for MayCommit {
    fn answer(&self, rules: &Rules) -> bool {
        let MayCommit(entry, me) = self;
        match rules.commit {
            Commit::IndexOnly => true,
            _ => may_commit(entry, me),
        }
    }
}

impl Question for FollowerCommit {
    fn answer(&self, rules: &Rules) -> i64 {
        let FollowerCommit(leader_commit, me) = self;
        let index = match rules.commit_index {
            CommitIndexRule::Blind => min(*leader_commit, me.last_index),
            _ => follower_commit(*leader_commit, me),
        };
        index.max(me.commit_index)
    }
}

impl Question for OnRequest {
    fn answer(&self, rules: &Rules) -> &'static str {
        let OnRequest(queue) = self;
        match rules.queue {
            Queue::AnswerOnEnqueue if queue.waiting < queue.limit => "done",
            _ => on_request(queue),
        }
    }
}

impl Question for AlreadyDone {
    fn answer(&self, rules: &Rules) -> bool {
        let AlreadyDone(request, client) = self;
        match rules.dedupe {
            Dedupe::Off => false,
            // These rules check for duplicates only when the request arrives.
            Dedupe::LeaderMemory | Dedupe::AtPropose if request.is_in_log => false,
            _ => already_done(request, client),
        }
    }
}

impl Question for MayBuy {
    /// No wrong rule changes this.
    fn answer(&self, _: &Rules) -> bool {
        let MayBuy(customer, price, shop) = self;
        may_buy(customer, *price, shop)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_wrong_quorum_needs_another_number_of_copies() {
        for (quorum, living, expected) in [
            (Quorum::One, 3, 7),
            (Quorum::Majority, 3, 3),
            (Quorum::All, 3, 0),
            (Quorum::OfTheLiving, 3, 3),
            (Quorum::OfTheLiving, 1, 7),
        ] {
            let copies = List(vec![3, 7, 0]);
            let rules = Rules { quorum, ..Rules::default() };
            assert_eq!(ask(&rules, Committed { copies, living }), expected, "{quorum:?} of {living}");
        }
    }
}
