//! Event list lines for the notes ([`Note`]) in which a Raft server explains its decisions. Each note
//! maps to a text key and its arguments.

use model::frame::EventKind;
use model::ids::{ClientId, Index, ServerId};
use model::shop::ReadTarget;
use model::words::{plain, word};
use raft::{Change, ChangeRefusal, Note, Payload, StartRefusal, StepDown, VoteRefusal};

use super::{EventText, name};
use crate::observe::entries::shop_answer;

pub(crate) fn note_text(server: ServerId, note: &Note) -> EventText {
    match note {
        Note::StartsPreVote | Note::Campaigns { .. } | Note::Leads { .. } | Note::StepsDown { .. } => {
            role_text(server, note)
        }
        Note::Votes { .. } | Note::WouldVote { .. } | Note::RefusesVote { .. } | Note::CountsVote { .. } => {
            vote_text(server, note)
        }
        Note::AdoptsGeneration { from, generation } => EventText::at(EventKind::AdoptsGeneration, server)
            .with("from", plain(from))
            .with("generation", plain(generation)),
        Note::RejectsOldGeneration { from, theirs, mine } => {
            let text = EventText::at(EventKind::RejectsOldGeneration, server).with("from", plain(from));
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
        Note::SendsTimeoutNow { target } => {
            EventText::at(EventKind::SendsTimeoutNow, server).with("target", plain(target))
        }
        Note::AbortsTransfer { target } => {
            EventText::at(EventKind::AbortsTransfer, server).with("target", plain(target)).key()
        }
        Note::CatchesUp { newcomer } => {
            EventText::at(EventKind::CatchesUp, server).with("newcomer", plain(newcomer)).key()
        }
        Note::ChangesMembers { change, members } => {
            let (variant, other) = match change {
                Change::Add(other) => (".joins", other),
                Change::Remove(other) => (".leaves", other),
            };
            let text = EventText::at(EventKind::ChangesMembers, server).variant(variant).key();
            text.with("other", plain(other)).with("count", plain(members))
        }
        Note::RefusesChange { why } => EventText::at(EventKind::RefusesChange, server).variant(match why {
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
        Note::DefersElection => EventText::at(EventKind::DefersElection, server),
        Note::Shows { client, as_of, target: ReadTarget::Stock, .. } => {
            client_text(EventKind::Shows, server, *client).variant(".stock").with("entry", plain(as_of))
        }
        Note::Shows { client, as_of, latest, .. } => client_text(EventKind::Shows, server, *client)
            .variant(if *latest { ".latest" } else { ".old" })
            .with("entry", plain(as_of)),
        Note::CommitsAlone { upto } => {
            EventText::at(EventKind::Commits, server).variant(".alone").with("entry", plain(upto)).key()
        }
        Note::IgnoresRival { from } => {
            EventText::at(EventKind::IgnoresRival, server).with("from", plain(from))
        }
        Note::OverwritesInPlace { client, number, step } => {
            client_text(EventKind::OverwritesInPlace, server, *client)
                .variant(if *step == 1 { ".money" } else { ".rest" })
                .with("number", plain(number))
        }
        _ => disk_text(server, note).unwrap_or_else(|| log_text(server, note)),
    }
}

/// The text of a note about the disk or a snapshot. `None` for any other note.
pub(crate) fn disk_text(server: ServerId, note: &Note) -> Option<EventText> {
    Some(match note {
        Note::Recovers { snapshot: Index(0), last } => {
            EventText::at(EventKind::Recovers, server).variant(".log").with("entry", plain(last))
        }
        Note::Recovers { snapshot, last } => {
            let text = EventText::at(EventKind::Recovers, server)
                .variant(".snapshot")
                .with("snapshot", plain(snapshot));
            text.with("entry", plain(last))
        }
        Note::CutsTornRecord { index } => {
            EventText::at(EventKind::CutsTornRecord, server).with("entry", plain(index))
        }
        Note::RefusesToStart { why: StartRefusal::Damaged { index } } => {
            EventText::at(EventKind::RefusesToStart, server)
                .variant(".damaged")
                .with("entry", plain(index))
                .key()
        }
        Note::RefusesToStart { why: StartRefusal::NoIdentity } => {
            EventText::at(EventKind::RefusesToStart, server).variant(".no-identity").key()
        }
        Note::TakesSnapshot { upto, .. } => {
            EventText::at(EventKind::TakesSnapshot, server).with("entry", plain(upto.index))
        }
        Note::SendsSnapshot { follower, upto, .. } => EventText::at(EventKind::SendsSnapshot, server)
            .with("follower", plain(follower))
            .with("entry", plain(upto)),
        Note::InstallsSnapshot { upto, .. } => {
            EventText::at(EventKind::InstallsSnapshot, server).with("entry", plain(upto.index))
        }
        Note::IgnoresSnapshot { upto } => {
            EventText::at(EventKind::IgnoresSnapshot, server).with("entry", plain(upto.index))
        }
        _ => return None,
    })
}

fn client_text(kind: EventKind, server: ServerId, client: ClientId) -> EventText {
    EventText::at(kind, server).with("name", name(client)).with("client", plain(client))
}

fn role_text(server: ServerId, note: &Note) -> EventText {
    match note {
        Note::Campaigns { generation } => {
            EventText::at(EventKind::Campaigns, server).with("generation", plain(generation))
        }
        Note::Leads { generation, votes } => {
            let text = EventText::at(EventKind::Leads, server).with("generation", plain(generation)).key();
            if *votes == 1 { text.variant("-alone") } else { text.with("votes", plain(votes)) }
        }
        Note::StepsDown { why } => {
            let text = EventText::at(EventKind::StepsDown, server).key();
            match why {
                StepDown::NewerGeneration => text.variant(".newer-generation"),
                StepDown::NoMajority => text.variant(".no-majority"),
                StepDown::DiskHangs => text.variant(".disk-hangs"),
                StepDown::Left => text.variant(".left"),
                StepDown::AnotherLeads(leader) => {
                    text.variant(".another-leads").with("leader", plain(leader))
                }
            }
        }
        _ => EventText::at(EventKind::StartsPreVote, server),
    }
}

fn vote_text(server: ServerId, note: &Note) -> EventText {
    match note {
        Note::Votes { candidate, .. } => {
            EventText::at(EventKind::Votes, server).with("candidate", plain(candidate))
        }
        Note::WouldVote { candidate, .. } => {
            EventText::at(EventKind::WouldVote, server).with("candidate", plain(candidate))
        }
        Note::RefusesVote { candidate, why, .. } => refusal_text(
            EventText::at(EventKind::RefusesVote, server).with("candidate", plain(candidate)),
            *why,
        ),
        Note::CountsVote { from, votes, needed, is_pre_vote, .. } => {
            let variant = match (*is_pre_vote, *from == server) {
                (true, _) => ".promised",
                (false, true) => ".own",
                (false, false) => ".other",
            };
            let text =
                EventText::at(EventKind::CountsVote, server).variant(variant).with("from", plain(from));
            text.with("votes", plain(votes)).with("needed", plain(needed))
        }
        _ => unreachable!("note_text passes on no other notes"),
    }
}

fn refusal_text(text: EventText, why: VoteRefusal) -> EventText {
    match why {
        VoteRefusal::OldGeneration => text.variant(".old-generation"),
        VoteRefusal::LeaderAlive => text.variant(".leader-alive"),
        VoteRefusal::Lease => text.variant(".lease"),
        VoteRefusal::VotedFor(other) => text.variant(".voted-for").with("other", plain(other)),
        VoteRefusal::LogBehind { mine, theirs } => {
            let text = text
                .variant(".log-behind")
                .with("mine", plain(mine.index))
                .with("mine-generation", plain(mine.generation));
            text.with("theirs", plain(theirs.index)).with("theirs-generation", plain(theirs.generation))
        }
    }
}

fn log_text(server: ServerId, note: &Note) -> EventText {
    match note {
        Note::Appends { first, last } if first == last => {
            EventText::at(EventKind::Appends, server).variant(".one").with("entry", plain(first))
        }
        Note::Appends { first, last } => EventText::at(EventKind::Appends, server)
            .variant(".several")
            .with("first", plain(first))
            .with("last", plain(last)),
        Note::Truncates { from, to, is_conflict, .. } => EventText::at(EventKind::Truncates, server)
            .variant(if *is_conflict { "" } else { "-without-conflict" })
            .with("first", plain(from.index))
            .with("last", plain(to)),
        Note::RefusesAppend { prev, .. } => {
            let text = EventText::at(EventKind::RefusesAppend, server).with("entry", plain(prev.index));
            text.with("generation", plain(prev.generation))
        }
        Note::MissesEntry { entry } => {
            EventText::at(EventKind::MissesEntry, server).with("entry", plain(entry.index)).key()
        }
        Note::Matched { follower, upto, holders, .. } => {
            let text = EventText::at(EventKind::Matched, server).with("follower", plain(follower));
            text.with("entry", plain(upto)).with("holders", plain(holders))
        }
        Note::SendsAgain { follower } => {
            EventText::at(EventKind::SendsAgain, server).with("follower", plain(follower))
        }
        Note::MarkRises { mark, decided: true, holders } => {
            let text = EventText::at(EventKind::Commits, server).variant(".quorum").key();
            text.with("entry", plain(mark)).with("holders", plain(holders))
        }
        Note::MarkRises { mark, decided: false, .. } => {
            EventText::at(EventKind::LearnsMark, server).with("entry", plain(mark))
        }
        Note::Applies { entry, duplicate, .. } => {
            let text = EventText::at(EventKind::Applies, server).with("entry", plain(entry.id.index));
            match entry.payload {
                Payload::Request { client, number, .. } if *duplicate => {
                    text.variant(".duplicate").with("name", name(client)).with("number", plain(number))
                }
                // Machines have a ledger instead of a log, so there is no entry to name.
                Payload::Request { client, number, .. } if !server.is_in_a_cluster() => {
                    text.variant(".machine").with("name", name(client)).with("number", plain(number))
                }
                _ => text.variant(".first"),
            }
        }
        _ => unreachable!("note_text passes on no other notes"),
    }
}
