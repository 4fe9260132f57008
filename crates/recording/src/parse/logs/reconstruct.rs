//! Reconstructs full server states from the [parsed lines](ParsedLine) of vendor logs. A line reports
//! only what changed, so this module carries the state forward.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::recording::LocalizedText;
use model::frame::{MessageKind, Role};

use super::directory::Directory;
use super::implied_roles::ImpliedRole;
use super::selection::Line;
use super::{Kind as LogKind, Name, ParsedLine, VoteMessage, kafka, pre_votes, writers};
use crate::event::{Event, Hint, Kind, Member, Members, Message, Standing, Symptom, SymptomKind};
use crate::parse::server_names::Names;

/// A repeated symptom is suppressed for this long, unless its duration is greater.
pub(super) const REPEAT_SUPPRESSION_US: i64 = 10_000_000;

/// A win without a term has that of a line at most this long before it. No election times out sooner, so no
/// missing line can have raised the term.
const SAME_ELECTION_US: i64 = 1_000_000;

/// Converts the ordered lines to events. Lines whose writer is unknown are skipped.
pub(super) fn events<'a>(
    names: &mut Names,
    other_names: &mut Vec<String>,
    directory: &Directory<'a>,
    mut lines: Vec<Line<'a>>,
    log: LogKind,
) -> Result<Vec<Event>, LocalizedText> {
    mark_starts(&mut lines);
    if log == LogKind::Kafka {
        kafka::confirm_leaders(&mut lines);
    }
    if log == LogKind::Hashicorp {
        pre_votes::correct(&mut lines);
    }
    let (states, term_times, symptoms, events) = Default::default();
    let mut reconstructor =
        Reconstructor { names, other_names, directory, log, states, term_times, symptoms, events };
    for line in &lines {
        reconstructor.add_line(line)?;
    }
    let mut events = reconstructor.events;
    drop_unreceived_votes(&mut events);
    Ok(events)
}

/// Replaces each banner of a starting process with a mark on the server's first role.
fn mark_starts(lines: &mut Vec<Line>) {
    let mut starting = BTreeSet::new();
    lines.retain_mut(|Line { source, parsed, .. }| {
        if parsed.precedes_start {
            starting.insert(*source);
        } else if (parsed.starts || parsed.role.is_some()) && starting.remove(source) {
            parsed.has_started = !parsed.starts && parsed.role != Some(Role::Leader);
            parsed.starts |= parsed.has_started;
        }
        !parsed.precedes_start && !parsed.is_forced
    });
}

/// A server's state after its latest line.
#[derive(Clone, Debug, PartialEq)]
struct ElectionState {
    role: Role,
    term: u64,
    vote: Option<Member>,
    leader: Option<Member>,
    voters: Members,
    election_timeout: Option<i64>,
}

/// The reporting server, the symptom, and the peer that it concerns.
type SymptomKey = (Member, SymptomKind, Option<Member>);

struct Reconstructor<'a, 'n> {
    names: &'n mut Names,
    other_names: &'n mut Vec<String>,
    directory: &'n Directory<'a>,
    log: LogKind,
    states: BTreeMap<Member, ElectionState>,
    /// When each server last logged its term.
    term_times: BTreeMap<Member, i64>,
    /// When each server last reported each symptom about each peer, and with what duration.
    symptoms: BTreeMap<SymptomKey, (i64, Option<i64>)>,
    events: Vec<Event>,
}

impl<'a> Reconstructor<'a, '_> {
    fn add_line(&mut self, line: &Line<'a>) -> Result<(), LocalizedText> {
        let Line { writer: Some(name), parsed, .. } = line else { return Ok(()) };
        let (at, server) = (line.at, self.names.member(name)?);
        let before = self.states.get(&server).cloned();
        let standing = standing(name, parsed);
        let term = parsed.term.or_else(|| self.term_of_win(server, at, standing));
        let current = self.next(server, at, before.clone(), parsed, term, standing)?;
        if parsed.term == Some(current.term) {
            self.term_times.insert(server, at);
        }
        let states_term = term.is_some() && standing.is_some();
        let symptom = self.symptom(server, at, &current, parsed)?;
        let hint = self.hint(server, at, before.as_ref(), &current, parsed)?;
        self.states.insert(server, current.clone());
        if parsed.starts {
            self.forget_first_state(server, at);
        }
        let kind = match current.role {
            _ if parsed.starts => Kind::Starts,
            Role::Candidate | Role::PreCandidate => Kind::LocalEvent,
            _ => Kind::StateChange,
        };
        let ElectionState { role, term, vote, leader, voters, .. } = current;
        let position = (line.source.file, line.number);
        let state = Event {
            at,
            has_timestamp: line.time.is_some() && !parsed.is_shutdown_banner,
            position,
            server,
            kind,
            role,
            term,
            vote,
            leader,
            voters,
            symptom,
            hint,
            standing,
            states_term,
            commit: None,
            last: None,
            message: None,
            is_writer_guessed: writers::is_guessed(line),
            is_inferred: false,
        };
        let voted = before.as_ref().filter(|before| before.term == term).and_then(|before| before.vote);
        let first = self.events.len();
        for VoteMessage { is_sent, kind, other, is_refused } in &parsed.messages {
            // Skip a candidate's messages to itself.
            let Some(other) = self.directory.peer(other, at).filter(|other| other != name) else { continue };
            let other = self.names.member(&other)?;
            let (from, to) = if *is_sent { (server, other) } else { (other, server) };
            let (id, index, entries, term) = (0, 0, 0, parsed.term.unwrap_or(term));
            let message =
                Message { from, to, id, kind: *kind, term, index, entries, is_refused: *is_refused };
            // On receipt, the server has not handled the message yet, so it still has its previous vote.
            let (kind, vote) = if *is_sent { (Kind::Sends, vote) } else { (Kind::Receives, voted) };
            self.events.push(Event { kind, vote, message: Some(message), ..state.clone() });
        }
        if self.events.len() == first && (state.is_news() || before.as_ref() != self.states.get(&server)) {
            self.events.push(state);
        }
        // Timestamps have a resolution of milliseconds or even seconds, so break ties by the order of an
        // election.
        self.events[first..].iter_mut().for_each(|event| event.at += 100 * election_phase(event));
        Ok(())
    }

    /// The term of a leader's line that gives none, if the line before leaves no doubt.
    fn term_of_win(&self, server: Member, at: i64, standing: Option<Standing>) -> Option<u64> {
        let before = self.states.get(&server)?;
        let is_same_election = matches!(standing, Some(Standing::Wins | Standing::Leads))
            && matches!(before.role, Role::Candidate | Role::Leader)
            && at - self.term_times.get(&server)? <= SAME_ELECTION_US;
        is_same_election.then_some(before.term)
    }

    /// Removes a follower state logged just before a start. Every server starts as a follower, and some
    /// log the role before the start itself.
    fn forget_first_state(&mut self, server: Member, at: i64) {
        let is_first = |event: &Event| {
            let is_state = event.kind == Kind::StateChange
                && event.message.is_none()
                && event.symptom.is_none()
                && event.hint.is_none();
            is_state && event.role == Role::Follower && event.at + 1_000_000 > at
        };
        let latest = self.events.iter().rposition(|event| event.server == server);
        if let Some(nth) = latest.filter(|nth| is_first(&self.events[*nth])) {
            self.events.remove(nth);
        }
    }

    fn next(
        &mut self,
        server: Member,
        at: i64,
        before: Option<ElectionState>,
        parsed: &ParsedLine<'a>,
        term: Option<u64>,
        standing: Option<Standing>,
    ) -> Result<ElectionState, LocalizedText> {
        let (vote, leader, voters, election_timeout) = (None, None, Members::default(), None);
        let before = before.unwrap_or(ElectionState {
            role: Role::Unknown,
            term: 0,
            vote,
            leader,
            voters,
            election_timeout,
        });
        let mut member = |name: &Name<'a>| {
            let name = self.directory.peer(name, at);
            name.map(|name| self.names.member(&name)).transpose()
        };
        let [mut vote, leader] =
            [&parsed.vote, &parsed.leader].map(|name| name.as_ref().map(&mut member).transpose());
        let leader = leader?.flatten();
        let is_own = parsed.role.is_some() || parsed.starts || leader.is_some();
        let term = match term {
            Some(term) if is_own => term,
            Some(term) => term.max(before.term),
            // The line of the campaign is missing, and with it the term of this win.
            None if standing == Some(Standing::Wins) => 0,
            None if standing == Some(Standing::Leads) && before.role != Role::Leader => 0,
            None => before.term,
        };
        // MongoDB logs no role when a campaign fails.
        let gives_up = self.log == LogKind::MongoDb
            && matches!(
                (&parsed.hint, before.role),
                (Some(Hint::Leader(_)), Role::Candidate | Role::PreCandidate)
            );
        let is_new = term != before.term;
        let role = match (parsed.role, leader) {
            (Some(role), _) => role,
            (None, Some(leader)) if leader == server => Role::Leader,
            (None, Some(_)) => Role::Follower,
            (None, None) if is_new || parsed.starts || gives_up => Role::Follower,
            (None, None) if before.role == Role::Leader && standing.is_some() => Role::Follower,
            (None, None) => before.role,
        };
        // A candidate may log its campaign before its own vote is on disk. Assume the vote only once a
        // reply arrives, because requests are sent after the write.
        let has_reply =
            parsed.messages.iter().any(|message| !message.is_sent && message.kind == MessageKind::VoteAnswer);
        let votes_for_itself = role == Role::Leader && term > 0
            || role == Role::Candidate && (has_reply || self.log == LogKind::Kafka);
        let grants = parsed.messages.iter().find(|message| {
            message.is_sent
                && message.kind == MessageKind::VoteAnswer
                && !message.is_refused
                && parsed.term == Some(term)
        });
        if let Some(message) = grants {
            vote = member(&message.other).map(Some);
        }
        let vote = vote?.flatten().or(votes_for_itself.then_some(server));
        let mut voters = Members::default();
        for voter in &parsed.voters {
            member(voter)?.into_iter().for_each(|voter| voters.add(voter));
        }
        let keeps = |value: Option<Member>| value.filter(|_| !is_new);
        let followed = if parsed.hint == Some(Hint::StepsDown) { None } else { keeps(before.leader) };
        Ok(ElectionState {
            role,
            term,
            vote: vote.or(keeps(before.vote)),
            leader: leader.or(followed).filter(|_| role == Role::Follower),
            voters: if voters.count() > 0 { voters } else { before.voters },
            election_timeout: parsed.election_timeout.or(before.election_timeout),
        })
    }

    fn hint(
        &mut self,
        server: Member,
        at: i64,
        before: Option<&ElectionState>,
        current: &ElectionState,
        parsed: &ParsedLine<'a>,
    ) -> Result<Option<Hint>, LocalizedText> {
        let Some(hint) = &parsed.hint else {
            // An excerpt may begin in the middle of a campaign.
            let is_new =
                before.is_none_or(|before| (before.role, before.term) != (current.role, current.term));
            let campaigns = matches!(current.role, Role::Candidate | Role::PreCandidate);
            return Ok((is_new && campaigns).then_some(Hint::Campaigns));
        };
        let other = match hint {
            Hint::Leader(name) => match self.directory.peer(name, at) {
                Some(leader) => Some(self.names.member(&leader)?),
                // A leader may be naming itself.
                None if current.role == Role::Leader => return Ok(None),
                None => {
                    self.other_names.push(name.to_string());
                    return Ok(Some(Hint::UnknownLeader(self.other_names.len() as u32 - 1)));
                }
            },
            // A server that nothing else mentions cannot be the current leader.
            Hint::NotLeader(name) => self.directory.peer(name, at).and_then(|name| self.names.find(&name)),
            Hint::Campaigns | Hint::StepsDown | Hint::NoLeader | Hint::UnknownLeader(_) => None,
        };
        Ok(hint.with_server(other.filter(|other| *other != server)))
    }

    fn symptom(
        &mut self,
        server: Member,
        at: i64,
        current: &ElectionState,
        parsed: &ParsedLine<'a>,
    ) -> Result<Option<Symptom>, LocalizedText> {
        let Some(Symptom { kind, duration_us, other }) = &parsed.symptom else { return Ok(None) };
        let duration_us =
            duration_us.or(current.election_timeout.filter(|_| *kind == SymptomKind::ElectionTimeout));
        let other = other.as_ref().and_then(|other| self.directory.peer(other, at));
        let other = other.map(|other| self.names.member(&other)).transpose()?;
        // A former leader may still name itself as the leader that it has lost.
        let other = other.filter(|other| *other != server);
        let latest = self.symptoms.get(&(server, *kind, other));
        // Each of these is a change of role or term.
        let may_repeat =
            !matches!(kind, SymptomKind::NoMajority | SymptomKind::LosesLeader | SymptomKind::NewerTerm);
        if may_repeat
            && latest.is_some_and(|(before, previous_us)| {
                (*before..before + REPEAT_SUPPRESSION_US).contains(&at) && duration_us <= *previous_us
            })
        {
            return Ok(None);
        }
        self.symptoms.insert((server, *kind, other), (at, duration_us));
        Ok(Some(Symptom { kind: *kind, duration_us, other }))
    }
}

/// Returns the writer's role, if this line states it.
fn standing(writer: &Name, parsed: &ParsedLine) -> Option<Standing> {
    if parsed.role == Some(Role::Leader) || parsed.leader.as_ref() == Some(writer) {
        let is_later = parsed.implied_role == Some(ImpliedRole::Confirmed(Role::Leader));
        return Some(if is_later { Standing::Leads } else { Standing::Wins });
    }
    if parsed.has_started {
        return Some(Standing::HasStarted);
    }
    let does_not_lead = parsed.role.is_some()
        || parsed.starts
        || parsed.leader.is_some()
        || parsed.hint == Some(Hint::StepsDown)
        || parsed.has_symptom(SymptomKind::NoMajority)
        || parsed.has_symptom(SymptomKind::ElectionTimeout);
    does_not_lead.then_some(Standing::DoesNotLead)
}

/// Returns the event's position in the sequence of an election, to order lines with equal timestamps.
fn election_phase(event: &Event) -> i64 {
    let is_request = |kind| matches!(kind, MessageKind::Vote | MessageKind::PreVote);
    match (event.kind, event.message.is_some_and(|message| is_request(message.kind))) {
        (Kind::Starts | Kind::LocalEvent, _) => 0,
        (Kind::Sends, true) => 1,
        (Kind::Receives, true) => 2,
        (Kind::Sends, false) => 3,
        (Kind::Receives, false) => 4,
        (Kind::StateChange, _) if event.role == Role::Leader => 5,
        (Kind::StateChange, _) if matches!(event.hint, Some(Hint::Leader(_))) => 6,
        (Kind::StateChange, _) => 2,
    }
}

/// Removes vote replies that no server logged as received. A candidate does not log votes that arrive
/// after its election is decided, so they must not be shown as lost.
fn drop_unreceived_votes(events: &mut [Event]) {
    let answers =
        events.iter().filter(|event| event.kind == Kind::Receives).filter_map(|event| event.message);
    let received: BTreeSet<Message> = answers.collect();
    for event in events.iter_mut().filter(|event| event.kind == Kind::Sends) {
        let is_answer =
            |message: &Message| matches!(message.kind, MessageKind::VoteAnswer | MessageKind::PreVoteAnswer);
        if event.message.filter(is_answer).is_some_and(|answer| !received.contains(&answer)) {
            (event.kind, event.message) = (Kind::StateChange, None);
        }
    }
}
