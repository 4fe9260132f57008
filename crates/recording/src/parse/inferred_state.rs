//! Infers the state of servers whose files are missing from the lines of other servers. For example, a
//! candidate logs who voted for it, and a follower logs who leads. The inferred events are marked with
//! `Event::is_inferred`.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::{MessageKind, Role};

use crate::event::{Event, Hint, Kind, Member, Members, Message, Standing, SymptomKind};

/// A server that is told to shut down writes its last line within this time.
const SHUTDOWN_US: i64 = 30_000_000;

/// Adds inferred events for servers without a file. For vendor logs, it also adds votes that a server
/// with a file did not log, and the end of each shutdown. The input and the output are sorted by time.
pub(super) fn add_inferred_events(events: Vec<Event>, is_vendor_log: bool) -> Vec<Event> {
    let writers: Members = events.iter().map(|event| event.server).collect();
    let mut messages = events.iter().filter_map(|event| event.message);
    if !is_vendor_log && messages.all(|message| writers.has(message.from)) {
        return events;
    }
    let wins = events.iter().filter(|event| event.standing == Some(Standing::Wins));
    let led = wins.filter_map(Event::shown_leader).collect();
    let sent = events.iter().filter(|event| event.kind == Kind::Sends).filter_map(|event| event.message);
    let sent: BTreeSet<Message> = sent.map(Message::pairing_key).collect();
    let mut inferred =
        InferredState { led, latest: BTreeMap::new(), requests: BTreeMap::new(), events: Vec::new() };
    let shutdowns = shutdowns(&events);
    for (nth, event) in events.into_iter().enumerate() {
        if let Some(message) = event.message {
            let lacks_file = !writers.has(message.from);
            let is_unlogged = event.kind == Kind::Receives && !sent.contains(&message.pairing_key());
            if is_unlogged && (lacks_file || is_vendor_log && message.grants_vote()) {
                inferred.infer_send(&event, message);
            }
            if event.kind == Kind::Sends && message.kind == MessageKind::Vote {
                inferred.requests.insert((message.from, message.to, message.term), event.clone());
            }
        }
        inferred.infer_leader(&event);
        let down =
            shutdowns.contains(&nth).then(|| inferred.state(event.server, &event, Role::Down, event.term));
        inferred.add(event);
        inferred.events.extend(down.map(|down| Event { role: Role::Down, ..down }));
    }
    // Inferred replies may be backdated, so sort again.
    inferred.events.sort_by_key(|event| event.at);
    inferred.events
}

/// The index of the last event of each process that was told to shut down.
fn shutdowns(events: &[Event]) -> BTreeSet<usize> {
    // By server: the last event before its next start. `None` if it campaigns first, and so is running.
    let (mut last_events, mut shutdowns) = (BTreeMap::new(), BTreeSet::new());
    for (nth, event) in events.iter().enumerate().rev() {
        let last = last_events.entry(event.server).or_insert(Some(nth));
        if event.kind == Kind::Starts {
            last_events.remove(&event.server);
        } else if event.hint == Some(Hint::Campaigns) {
            *last = None;
        } else if event.symptom.is_some_and(|symptom| symptom.kind == SymptomKind::Stops) {
            shutdowns.extend(last.filter(|last| events[*last].at - event.at <= SHUTDOWN_US));
        }
    }
    shutdowns
}

struct InferredState {
    /// The servers and terms whose wins are logged, or have been inferred.
    led: BTreeSet<(Member, u64)>,
    /// The latest event of each server, logged or inferred.
    latest: BTreeMap<Member, Event>,
    /// Vote requests, by sender, receiver and term.
    requests: BTreeMap<(Member, Member, u64), Event>,
    events: Vec<Event>,
}

impl InferredState {
    /// Builds the state of `server` that another server's event implies. The term never decreases.
    fn state(&self, server: Member, evidence: &Event, role: Role, term: u64) -> Event {
        let before = self.latest.get(&server);
        let is_later = before.is_some_and(|before| before.term > term);
        Event {
            server,
            role: before
                .filter(|before| is_later || before.term == term && before.role == role)
                .map_or(role, |before| before.role),
            term: before.map_or(term, |before| before.term.max(term)),
            vote: before.filter(|before| before.term >= term).and_then(|before| before.vote),
            leader: None,
            commit: None,
            last: None,
            ..evidence.inferred_state_change()
        }
    }

    fn infer_send(&mut self, evidence: &Event, message: Message) {
        let (server, term) = (message.from, message.term);
        let role = match message.kind {
            MessageKind::Vote => Role::Candidate,
            MessageKind::PreVote => Role::PreCandidate,
            _ if message.is_from_leader() => Role::Leader,
            _ => Role::Follower,
        };
        let mut state = self.state(server, evidence, role, term);
        if state.term == term {
            let votes =
                [(role == Role::Candidate).then_some(server), message.grants_vote().then_some(message.to)];
            state.vote = votes.into_iter().flatten().next().or(state.vote);
        }
        // A reply implies that the request arrived. The time is unknown, so assume the middle of the
        // round trip.
        let request = self
            .requests
            .remove(&(message.to, server, term))
            .filter(|_| message.kind == MessageKind::VoteAnswer);
        if let Some(request) = request {
            state.at -= (evidence.at - request.at) / 2;
            self.events.push(Event { kind: Kind::Receives, message: request.message, ..state.clone() });
        }
        self.add(Event { kind: Kind::Sends, message: Some(message), ..state });
    }

    /// Infers that a server leads when another names it as the leader of a term whose win no line shows. A line
    /// without a term may name a leader that is long gone.
    fn infer_leader(&mut self, evidence: &Event) {
        let Some((leader, term @ 1..)) = evidence.shown_leader() else { return };
        let has_moved_on = |latest: &Event| latest.term > term || latest.term == term && latest.steps_down();
        let is_new = self.led.insert((leader, term));
        if is_new && leader != evidence.server && !self.latest.get(&leader).is_some_and(has_moved_on) {
            let state = self.state(leader, evidence, Role::Leader, term);
            self.add(Event { vote: Some(leader), ..state });
        }
    }

    fn add(&mut self, event: Event) {
        self.latest.insert(event.server, event.clone());
        self.events.push(event);
    }
}
