//! Wrong answers to the decisions of [`crate::decisions`].

use model::rules::{Bug, Commit, Dedupe, LogCheck, Quorum, Rules, Votes};

use crate::decisions as correct;
use crate::decisions::inputs::*;

pub(crate) fn grants_vote(candidate: &Candidate, me: &Voter, rules: &Rules) -> bool {
    let voted_for = if rules.votes == Votes::Many { 0 } else { me.voted_for };
    let has_vote = voted_for == 0 || voted_for == candidate.id;
    match rules.log_check {
        LogCheck::TermThenIndex => correct::grants_vote(candidate, &Voter { voted_for, ..*me }),
        LogCheck::LengthOnly => has_vote && candidate.last_index >= me.last_index,
        LogCheck::Off => has_vote,
    }
}

pub(crate) fn ignore_term(message: &Message, me: &Server) -> &'static str {
    if message.term > me.term && !me.leads { "join" } else { "obey" }
}

pub(crate) fn committed(copies: &List, living: i64, rules: &Rules) -> i64 {
    let last = copies.len() - 1;
    let index = match (rules.commit, rules.quorum) {
        (Commit::NthAscending, _) => copies.len() / 2,
        (_, Quorum::One) => last,
        (_, Quorum::All) => 0,
        (_, Quorum::OfTheLiving) => last - living / 2,
        (_, Quorum::Majority) => last / 2,
    };
    if rules.bug == Bug::UnsortedIndexes { copies[last - index] } else { copies.sorted()[index] }
}

pub(crate) fn already_done(request: &Request, client: &Client, dedupe: Dedupe) -> bool {
    match dedupe {
        Dedupe::Off => false,
        // These rules check for duplicates only when the request arrives.
        Dedupe::LeaderMemory | Dedupe::AtPropose if request.is_in_log => false,
        _ => correct::already_done(request, client),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decisions::{Committed, ask};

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
