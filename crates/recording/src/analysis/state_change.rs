//! Compares a server's state before and after an event and picks the most important change. Each change
//! becomes one line of the event list, and can be a stop for the step buttons.

use model::frame::{EventKind, Line, Role, Stride};
use model::ids::ServerId;
use model::time::Time;
use model::words::{Args, plain};

use super::ShownServers;
use super::server_state::ServerState;
use crate::event::{Event, Kind, Member, Symptom, SymptomKind};
use crate::text::format_seconds;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    Restarts,
    Stops,
    Leads {
        term: u64,
    },
    StepsDown,
    Campaigns {
        term: u64,
    },
    /// The server starts a pre-vote.
    StartsPreVote,
    Commits {
        entry: u64,
    },
    /// The server truncates its log from this entry on.
    Truncates {
        entry: u64,
    },
    Votes {
        candidate: Member,
    },
    Appends {
        first: u64,
        last: u64,
    },
    EntersTerm {
        term: u64,
    },
    LearnsCommit {
        entry: u64,
    },
    CommitFalls {
        from: u64,
        to: u64,
    },
    /// The server reports a symptom. Only vendor logs contain these.
    Symptom(Symptom),
}

impl Change {
    pub(crate) fn between(before: &ServerState, after: &ServerState, event: &Event) -> Option<Change> {
        let begins = |role: Role| after.role == role && (before.role, before.term) != (role, after.term);
        let (lost, led) = (before.first_lost(after), after.role == Role::Leader);
        let (term, entry) = (after.term, after.commit);
        let appended = Change::Appends { first: lost.unwrap_or(before.log.last + 1), last: after.log.last };
        // A candidate's vote for itself is not worth a line.
        let candidate = after.vote.filter(|vote| *vote != event.server);
        let candidate = candidate.filter(|vote| before.vote != Some(*vote) || before.term < term);
        let falls = Change::CommitFalls { from: before.commit, to: entry };
        // Kafka reports the loss of a leader and the campaign in one line. A new term has its own line.
        let campaigns = begins(Role::Candidate) || begins(Role::PreCandidate);
        let is_implied = |symptom: &Symptom| {
            symptom.kind == SymptomKind::NewerTerm || (campaigns && symptom.kind == SymptomKind::LosesLeader)
        };
        if let Some(symptom) =
            event.symptom.filter(|symptom| event.kind != Kind::Starts && !is_implied(symptom))
        {
            return Some(Change::Symptom(symptom));
        }
        // A role that becomes unknown is no event.
        let steps_down = before.role == Role::Leader && !led && after.role != Role::Unknown;
        // In order of importance: the first match wins.
        let changes = [
            (event.kind == Kind::Starts, Change::Restarts),
            (begins(Role::Down) && before.role != Role::Down, Change::Stops),
            (begins(Role::Leader), Change::Leads { term }),
            (steps_down, Change::StepsDown),
            (begins(Role::Candidate), Change::Campaigns { term }),
            (begins(Role::PreCandidate), Change::StartsPreVote),
            (entry < before.commit, falls),
            (led && entry > before.commit, Change::Commits { entry }),
            (lost.is_some(), Change::Truncates { entry: lost.unwrap_or_default() }),
            (candidate.is_some(), Change::Votes { candidate: candidate.unwrap_or_default() }),
            (after.log.last > before.log.last, appended),
            (term > before.term, Change::EntersTerm { term }),
            (entry > before.commit, Change::LearnsCommit { entry }),
        ];
        changes.into_iter().find(|(has_happened, _)| *has_happened).map(|(_, change)| change)
    }

    /// Whether "next key event" stops at this change.
    pub(crate) fn is_key(self) -> bool {
        use Change::{Leads, Restarts, StepsDown, Stops};
        matches!(self, Restarts | Stops | Leads { .. } | StepsDown)
    }

    /// Builds the line for the event list. `happened` is the event's number, counted from 1.
    pub(crate) fn line(
        self,
        event_number: usize,
        at: Time,
        server: Member,
        shown_servers: &ShownServers,
    ) -> Line {
        let (kind, variant, args) = self.text(shown_servers);
        let text = match self {
            Change::Symptom(symptom) => format!("recording.symptom.{}{variant}", symptom.kind.name()),
            _ => format!("recording.event.{kind}{variant}"),
        };
        let args = args.into_iter().map(|(name, value)| (name.to_string(), plain(value)));
        let args = args.chain([("server".to_string(), plain(shown_servers.name(server)))]).collect::<Args>();
        let id: Option<ServerId> = shown_servers.id(server);
        Line {
            event_number: event_number as u64,
            at,
            kind,
            server: id,
            client: None,
            text,
            args,
            key: self.is_key(),
            stride: Stride::StoryView,
        }
    }

    fn text(self, shown_servers: &ShownServers) -> (EventKind, &'static str, Vec<(&'static str, String)>) {
        let number = |name: &'static str, number: u64| (name, number.to_string());
        match self {
            Change::Restarts => (EventKind::Restart, "", vec![]),
            Change::Stops => (EventKind::Crash, "", vec![]),
            // Term 0 means that the log line gives no term.
            Change::Leads { term: 0 } => (EventKind::Leads, "-now", vec![]),
            Change::Campaigns { term: 0 } => (EventKind::Campaigns, "-now", vec![]),
            Change::Leads { term } => (EventKind::Leads, "", vec![number("term", term)]),
            Change::StepsDown => (EventKind::StepsDown, "", vec![]),
            Change::Campaigns { term } => (EventKind::Campaigns, "", vec![number("term", term)]),
            Change::StartsPreVote => (EventKind::StartsPreVote, "", vec![]),
            Change::Commits { entry } => (EventKind::Commits, "", vec![number("entry", entry)]),
            Change::Truncates { entry } => (EventKind::Truncates, "", vec![number("entry", entry)]),
            Change::Votes { candidate } => {
                (EventKind::Votes, "", vec![("candidate", shown_servers.name(candidate))])
            }
            Change::Appends { first, last } if first == last => {
                (EventKind::Appends, "-one", vec![number("entry", last)])
            }
            Change::Appends { first, last } => {
                (EventKind::Appends, "", vec![number("first", first), number("last", last)])
            }
            Change::EntersTerm { term } => (EventKind::AdoptsTerm, "", vec![number("term", term)]),
            Change::LearnsCommit { entry } => {
                (EventKind::LearnsCommitIndex, "", vec![number("entry", entry)])
            }
            Change::CommitFalls { from, to } => {
                (EventKind::LearnsCommitIndex, "-back", vec![number("from", from), number("to", to)])
            }
            Change::Symptom(Symptom { kind, duration_us, other }) => {
                let kind =
                    if kind == SymptomKind::SlowDisk { EventKind::SlowDisk } else { EventKind::SeesNothing };
                match (other, duration_us) {
                    (Some(other), _) => (kind, "-with", vec![("other", shown_servers.name(other))]),
                    (None, Some(us)) => (kind, "-for", vec![("seconds", format_seconds(us))]),
                    (None, None) => (kind, "", vec![]),
                }
            }
        }
    }
}
