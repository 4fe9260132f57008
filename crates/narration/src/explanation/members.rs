//! Explains membership changes and leadership transfers.

use model::check::Check;
use model::frame::Pin;
use model::rules::Reads;
use raft::{Change, ChangeRefusal, Note};

use super::{Context, Draft};

impl Context<'_> {
    pub(super) fn members(&self, note: &Note) -> Option<Draft> {
        Some(match *note {
            Note::CatchesUp { newcomer } => {
                let draft = Draft::dissertation("catches-up", "§4.2.1").with("peer", newcomer);
                match self.skips(Check::CatchUpFirst) {
                    true => draft,
                    false => draft.because("no-vote-yet", [Pin::MatchIndex { follower: newcomer }]),
                }
            }
            Note::ChangesMembers { change, members } => Self::change(change, members),
            Note::RefusesChange { why } => {
                let refusal =
                    |section, reason| Draft::dissertation("refuses-change", section).because(reason, []);
                match why {
                    ChangeRefusal::NoLeader => refusal("§4.1", "not-leader"),
                    ChangeRefusal::AnotherChange => refusal("§4.1", "change-pending"),
                    ChangeRefusal::NothingCommittedYet => {
                        refusal("§4.1", "nothing-committed").because("added-in-2015", [])
                    }
                    ChangeRefusal::LastMember => refusal("§4.1", "last-member"),
                    ChangeRefusal::Transfer => refusal("§3.10", "transfer-pending"),
                }
            }
            Note::SendsTimeoutNow { target } if self.rules.reads == Reads::Lease => {
                Draft::dissertation("hands-over", "§3.10, §6.4.1")
                    .with("peer", target)
                    .because("has-whole-log", [Pin::MatchIndex { follower: target }])
                    .because("gives-up-lease", [])
            }
            Note::SendsTimeoutNow { target } => Draft::dissertation("hands-over", "§3.10")
                .with("peer", target)
                .because("has-whole-log", [Pin::MatchIndex { follower: target }])
                .because("campaigns-at-once", [Pin::Timer(target)]),
            Note::AbortsTransfer { target } => Draft::dissertation("aborts-transfer", "§3.10")
                .with("peer", target)
                .because("transfer-too-slow", []),
            _ => return None,
        })
    }

    fn change(change: Change, members: u8) -> Draft {
        let draft = match change {
            Change::Add(follower) => {
                let draft = Draft::dissertation("adds-member", "§4.1, §4.2.1").with("peer", follower);
                draft.because("caught-up", [Pin::MatchIndex { follower }])
            }
            Change::Remove(server) => Draft::dissertation("removes-member", "§4.1")
                .with("peer", server)
                .with("count", members)
                .because("new-size", []),
        };
        draft.because("one-change", [])
    }
}
