//! Reconstructs a server's state after each event. Events give only the last log index, so the terms of
//! the entries are derived from the appends that the server received. The result feeds the checker and
//! the frames.

use model::frame::{MessageKind, Role};

use super::log_terms::{LogTerms, UNKNOWN};
use crate::event::{Event, Kind, Member, Members, Message};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ServerState {
    pub role: Role,
    pub term: u64,
    pub vote: Option<Member>,
    pub commit: u64,
    pub log: LogTerms,
    /// Empty if the files do not name the voters.
    pub voters: Members,
    /// The leader that this server follows, if the files name it.
    pub leader: Option<Member>,
}

impl ServerState {
    pub(crate) fn leads(&self, term: u64) -> bool {
        self.role == Role::Leader && self.term == term
    }

    /// Returns the first entry that was replaced or truncated between this state and `after`.
    pub(crate) fn first_lost(&self, after: &ServerState) -> Option<u64> {
        let replaced = self.log.first_difference(&after.log, 1..=after.log.last);
        replaced.or((after.log.last < self.log.last).then_some(after.log.last + 1))
    }
}

/// Tracks one server's state while its events are processed.
pub(crate) struct StateTracker {
    pub state: Option<ServerState>,
    /// Whether the files contain append messages.
    shows_appends: bool,
    /// The last append received, with the sender's log. Its effect appears in a later event.
    pending_append: Option<(Message, LogTerms)>,
}

impl StateTracker {
    pub(crate) fn new(shows_appends: bool) -> StateTracker {
        StateTracker { state: None, shows_appends, pending_append: None }
    }

    pub(crate) fn apply(&mut self, event: &Event) -> &ServerState {
        let log = self.log_after(event);
        let commit = event.commit.or(self.commit()).unwrap_or(0);
        let Event { role, term, vote, voters, leader, .. } = *event;
        self.state.insert(ServerState { role, term, vote, commit, log, voters, leader })
    }

    fn commit(&self) -> Option<u64> {
        self.state.as_ref().map(|state| state.commit)
    }

    /// Holds an append until a later event shows its effect.
    pub(crate) fn receive(&mut self, message: Message, log_of_sender: LogTerms) {
        let has_entries = matches!(message.kind, MessageKind::Append | MessageKind::Snapshot);
        self.pending_append = has_entries.then_some((message, log_of_sender));
    }

    /// Returns the log after an event. The terms of new entries come from the pending append or, on a
    /// leader, from its own term. Otherwise they are unknown.
    fn log_after(&mut self, event: &Event) -> LogTerms {
        let mut log = self.state.as_ref().map(|state| state.log.clone()).unwrap_or_default();
        let last = event.last.unwrap_or(log.last);
        let leads =
            event.role == Role::Leader && self.state.as_ref().is_some_and(|state| state.leads(event.term));
        if let Some(state) = self.state.as_ref().filter(|_| !leads && !self.shows_appends) {
            // Without appends in the trace, a leader may have replaced uncommitted entries unnoticed.
            log.forget_after(state.commit);
        }
        let answer = event.message.filter(|message| message.kind == MessageKind::AppendAnswer);
        let answer = answer.filter(|_| event.kind == Kind::Sends);
        if answer.is_some_and(|answer| answer.is_refused) || event.kind == Kind::Starts {
            self.pending_append = None;
        }
        if let Some((append, sender)) = &self.pending_append {
            let (appended, replaced) = append_to(&log, append, sender);
            let shows = last != log.last || answer.is_some() || event.commit > self.commit();
            let has_happened = appended.last == last && shows;
            if has_happened {
                log = appended;
                self.pending_append = None;
            } else if event.kind == Kind::Receives {
                // The next message arrived before any effect was visible, so it is unknown whether these
                // entries were replaced.
                if let Some(first) = replaced {
                    log.forget_after(first - 1);
                }
                self.pending_append = None;
            }
        }
        if last != log.last {
            let term = if leads { event.term } else { UNKNOWN };
            log.truncate(last);
            log.extend(last, term);
        }
        log
    }
}

/// Applies an append as the Raft paper specifies. Returns the new log and the first entry that was
/// replaced.
fn append_to(log: &LogTerms, append: &Message, sender: &LogTerms) -> (LogTerms, Option<u64>) {
    let upto = append.index.saturating_add(append.entries);
    let replaced = log.first_difference(sender, append.index + 1..=upto);
    let mut log = log.clone();
    if let Some(first) = replaced {
        log.truncate(first - 1);
    }
    log.extend(append.index, UNKNOWN);
    log.extend_from(sender, upto);
    (log, replaced)
}
