//! Event list lines for the notes ([`Note`]) in which a Raft server explains its decisions. Each note
//! maps to a text key and its arguments.

use model::frame::EventKind;
use model::ids::{ClientId, Index, ServerId};
use model::shop::ReadTarget;
use model::words::{plain, word};
use raft::{Change, ChangeRefusal, Note, Payload, StartRefusal, StepDown, VoteRefusal};

use super::EventText;
use crate::entries::shop_answer;

/// `None` for a note that has no line of its own. The match has no wildcard, so that a new note does not
/// compile until it has a text.
pub(crate) fn note_text(server: ServerId, note: &Note) -> Option<EventText> {
    let at = |kind| EventText::at(kind, server);
    Some(match note {
        Note::StartsPreVote => at(EventKind::StartsPreVote),
        Note::Campaigns { term } => at(EventKind::Campaigns).with("term", plain(term)),
        Note::Leads { term, votes } => {
            let text = at(EventKind::Leads).with("term", plain(term)).key();
            if *votes == 1 { text.variant("-alone") } else { text.with("votes", plain(votes)) }
        }
        Note::StepsDown { why } => {
            let text = at(EventKind::StepsDown).key();
            match why {
                StepDown::NewerTerm => text.variant(".newer-generation"),
                StepDown::NoMajority => text.variant(".no-majority"),
                StepDown::DiskHangs => text.variant(".disk-hangs"),
                StepDown::Left => text.variant(".left"),
                StepDown::AnotherLeads(leader) => {
                    text.variant(".another-leads").with("leader", plain(leader))
                }
            }
        }
        Note::Votes { candidate, .. } => at(EventKind::Votes).with("candidate", plain(candidate)),
        Note::WouldVote { candidate, .. } => at(EventKind::WouldVote).with("candidate", plain(candidate)),
        Note::RefusesVote { candidate, why, .. } => {
            refusal_text(at(EventKind::RefusesVote).with("candidate", plain(candidate)), *why)
        }
        Note::CountsVote { from, votes, needed, is_pre_vote, .. } => {
            let variant = match (*is_pre_vote, *from == server) {
                (true, _) => ".promised",
                (false, true) => ".own",
                (false, false) => ".other",
            };
            let text = at(EventKind::CountsVote).variant(variant).with("from", plain(from));
            text.with("votes", plain(votes)).with("needed", plain(needed))
        }
        Note::Appends { first, last } if first == last => {
            at(EventKind::Appends).variant(".one").with("entry", plain(first))
        }
        Note::Appends { first, last } => {
            at(EventKind::Appends).variant(".several").with("first", plain(first)).with("last", plain(last))
        }
        Note::Truncates { from, to, is_conflict, .. } => at(EventKind::Truncates)
            .variant(if *is_conflict { "" } else { "-without-conflict" })
            .with("first", plain(from.index))
            .with("last", plain(to)),
        Note::RefusesAppend { prev, .. } => {
            let text = at(EventKind::RefusesAppend).with("entry", plain(prev.index));
            text.with("term", plain(prev.term))
        }
        Note::MissesEntry { entry } => at(EventKind::MissesEntry).with("entry", plain(entry.index)).key(),
        Note::Matched { follower, upto, holders, .. } => {
            let text = at(EventKind::Matched).with("follower", plain(follower));
            text.with("entry", plain(upto)).with("holders", plain(holders))
        }
        Note::SendsAgain { follower } => at(EventKind::SendsAgain).with("follower", plain(follower)),
        Note::CommitIndexRises { commit_index, decided: true, holders } => {
            let text = at(EventKind::Commits).variant(".quorum").key();
            text.with("entry", plain(commit_index)).with("holders", plain(holders))
        }
        Note::CommitIndexRises { commit_index, decided: false, .. } => {
            at(EventKind::LearnsCommitIndex).with("entry", plain(commit_index))
        }
        Note::Applies { entry, duplicate, .. } => {
            let text = at(EventKind::Applies).with("entry", plain(entry.id.index));
            match entry.payload {
                Payload::Request { client, number, .. } if *duplicate => {
                    text.variant(".duplicate").about(client).with("number", plain(number))
                }
                // Machines have a ledger instead of a log, so there is no entry to name.
                Payload::Request { client, number, .. } if !server.is_in_a_cluster() => {
                    text.variant(".machine").about(client).with("number", plain(number))
                }
                _ => text.variant(".first"),
            }
        }
        Note::Recovers { snapshot: Index(0), last } => {
            at(EventKind::Recovers).variant(".log").with("entry", plain(last))
        }
        Note::Recovers { snapshot, last } => {
            let text = at(EventKind::Recovers).variant(".snapshot").with("snapshot", plain(snapshot));
            text.with("entry", plain(last))
        }
        Note::CutsTornRecord { index } => at(EventKind::CutsTornRecord).with("entry", plain(index)),
        Note::RefusesToStart { why: StartRefusal::Damaged { index } } => {
            at(EventKind::RefusesToStart).variant(".damaged").with("entry", plain(index)).key()
        }
        Note::RefusesToStart { why: StartRefusal::NoIdentity } => {
            at(EventKind::RefusesToStart).variant(".no-identity").key()
        }
        Note::TakesSnapshot { upto, .. } => at(EventKind::TakesSnapshot).with("entry", plain(upto.index)),
        Note::SendsSnapshot { follower, upto, .. } => {
            at(EventKind::SendsSnapshot).with("follower", plain(follower)).with("entry", plain(upto))
        }
        Note::InstallsSnapshot { upto, .. } => {
            at(EventKind::InstallsSnapshot).with("entry", plain(upto.index))
        }
        Note::IgnoresSnapshot { upto } => at(EventKind::IgnoresSnapshot).with("entry", plain(upto.index)),
        Note::AdoptsTerm { from, term } => {
            at(EventKind::AdoptsTerm).with("from", plain(from)).with("term", plain(term))
        }
        Note::RejectsOldTerm { from, theirs, mine } => {
            let text = at(EventKind::RejectsOldTerm).with("from", plain(from));
            text.with("theirs", plain(theirs)).with("mine", plain(mine))
        }
        Note::AnswersFromCache { client, number } => {
            client_text(EventKind::AnswersFromCache, server, *client).with("number", plain(number))
        }
        Note::KnowsRequest { client, number } => {
            client_text(EventKind::KnowsRequest, server, *client).with("number", plain(number))
        }
        Note::Redirects { client, leader: Some(leader) } => {
            client_text(EventKind::Redirects, server, *client).variant(".known").with("leader", plain(leader))
        }
        Note::Redirects { client, leader: None } => {
            client_text(EventKind::Redirects, server, *client).variant(".unknown")
        }
        Note::QueueFull { client, number } => {
            client_text(EventKind::QueueFull, server, *client).with("number", plain(number))
        }
        Note::DecidesBeforeWriting { client, number, outcome } => {
            let text =
                client_text(EventKind::DecidesBeforeWriting, server, *client).with("number", plain(number));
            text.with("answer", word(format!("answer.{}", shop_answer(*outcome).name())))
        }
        Note::RefusesGivenUp { client, number } => {
            client_text(EventKind::RefusesGivenUp, server, *client).with("number", plain(number))
        }
        Note::RefusesExpired { client, number } => {
            client_text(EventKind::RefusesExpired, server, *client).with("number", plain(number)).key()
        }
        Note::SendsTimeoutNow { target } => at(EventKind::SendsTimeoutNow).with("target", plain(target)),
        Note::AbortsTransfer { target } => at(EventKind::AbortsTransfer).with("target", plain(target)).key(),
        Note::CatchesUp { newcomer } => at(EventKind::CatchesUp).with("newcomer", plain(newcomer)).key(),
        Note::ChangesMembers { change, members } => {
            let (variant, other) = match change {
                Change::Add(other) => (".joins", other),
                Change::Remove(other) => (".leaves", other),
            };
            let text = at(EventKind::ChangesMembers).variant(variant).key();
            text.with("other", plain(other)).with("count", plain(members))
        }
        Note::RefusesChange { why } => at(EventKind::RefusesChange).variant(match why {
            ChangeRefusal::NoLeader => ".no-leader",
            ChangeRefusal::AnotherChange => ".another",
            ChangeRefusal::NothingCommittedYet => ".nothing-final",
            ChangeRefusal::LastMember => ".last",
            ChangeRefusal::Transfer => ".transfer",
        }),
        Note::SessionExpires { client } => client_text(EventKind::SessionExpires, server, *client),
        Note::Queues { client, number, waiting } => {
            let text = client_text(EventKind::Queues, server, *client).with("number", plain(number));
            text.with("waiting", plain(waiting))
        }
        Note::ConfirmsLead { client, .. } => client_text(EventKind::ConfirmsLead, server, *client),
        Note::MakesWay { .. } => at(EventKind::MakesWay).key(),
        Note::DefersElection => at(EventKind::DefersElection),
        Note::Shows { client, as_of, target: ReadTarget::Stock, .. } => {
            client_text(EventKind::Shows, server, *client).variant(".stock").with("entry", plain(as_of))
        }
        Note::Shows { client, as_of, latest, .. } => client_text(EventKind::Shows, server, *client)
            .variant(if *latest { ".latest" } else { ".old" })
            .with("entry", plain(as_of)),
        Note::CommitsAlone { upto } => {
            at(EventKind::Commits).variant(".alone").with("entry", plain(upto)).key()
        }
        Note::IgnoresRival { from } => at(EventKind::IgnoresRival).with("from", plain(from)),
        Note::OverwritesInPlace { client, number, step } => {
            client_text(EventKind::OverwritesInPlace, server, *client)
                .variant(if *step == 1 { ".money" } else { ".rest" })
                .with("number", plain(number))
        }
        // The line reports the arrival of the message, and the explanation says what the server made of it.
        Note::AcceptsAppend { .. }
        | Note::GoesBack { .. }
        | Note::IgnoresRefusal { .. }
        | Note::IgnoresTerm { .. } => return None,
        // These only give the reasons for another note of the same event.
        Note::TimesOut { .. }
        | Note::MissesQuorum { .. }
        | Note::FindsConflict { .. }
        | Note::CountsCopies { .. }
        | Note::LearnsCommitIndex { .. }
        | Note::UsesLease { .. }
        | Note::ConfirmsRead { .. }
        | Note::Skips(_) => return None,
    })
}

fn client_text(kind: EventKind, server: ServerId, client: ClientId) -> EventText {
    EventText::at(kind, server).about(client).with("client", plain(client))
}

fn refusal_text(text: EventText, why: VoteRefusal) -> EventText {
    match why {
        VoteRefusal::OldTerm => text.variant(".old-generation"),
        VoteRefusal::LeaderAlive => text.variant(".leader-alive"),
        VoteRefusal::Lease => text.variant(".lease"),
        VoteRefusal::VotedFor(other) => text.variant(".voted-for").with("other", plain(other)),
        VoteRefusal::LogBehind { mine, theirs } => {
            let text = text
                .variant(".log-behind")
                .with("mine", plain(mine.index))
                .with("mine-term", plain(mine.term));
            text.with("theirs", plain(theirs.index)).with("theirs-term", plain(theirs.term))
        }
    }
}
