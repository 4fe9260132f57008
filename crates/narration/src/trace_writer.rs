//! Exports a simulated run as a trace file in the format of `docs/your-raft.md`, as a third-party Raft
//! implementation would log it. The `recording` crate reads that format and must reach the same verdicts
//! as the simulation.

use std::fmt::Write as _;

use model::command::Command;
use model::frame::MessageKind;
use model::ids::{Endpoint, Index, ServerId};
use model::sorted::SortedMap;
use model::time::Time;
use raft::{AppendResult, Body, Members, Note, Role};

use simulation::sim::{Cause, Content, Detail, Flight, MessageId, Server, Sim, TraceEvent};

/// The server state included in every trace line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct State {
    role: &'static str,
    term: u64,
    vote: Option<ServerId>,
    commit: u64,
    last: u64,
    voters: Members,
}

impl State {
    fn of(server: &Server, before: Option<State>) -> State {
        let disk = server.disk.stored();
        let Some(node) = &server.node else {
            let voters = Members::default();
            let nothing = State { role: "Down", term: 0, vote: None, commit: 0, last: 0, voters };
            return State { role: "Down", ..before.unwrap_or(nothing) };
        };
        State {
            role: match node.role() {
                Role::Follower(_) => "Follower",
                Role::PreCandidate(_) => "PreCandidate",
                Role::Candidate(_) => "Candidate",
                Role::Leader(_) => "Leader",
            },
            term: node.term().0,
            // A vote counts only once it is durable.
            vote: disk.voted_for.filter(|_| disk.term == node.term()),
            commit: node.commit_index().0,
            last: node.log().last().index.0,
            voters: node.members(),
        }
    }
}

/// Builds a trace file from the events of a run, which must be passed in order.
#[derive(Clone, Debug, Default)]
pub struct TraceWriter {
    text: String,
    last_state: SortedMap<ServerId, State>,
    /// The server-to-server messages in flight, each with its receiver and its JSON form.
    in_flight: SortedMap<MessageId, (ServerId, String)>,
    last_sent: Option<MessageId>,
}

impl TraceWriter {
    pub fn new(sim: &Sim) -> TraceWriter {
        let mut writer = TraceWriter::default();
        for (id, server) in sim.servers() {
            let state = State::of(server, None);
            writer.last_state.insert(id, state);
            writer.line(sim.now(), "InitState", id, state, None);
        }
        writer.send(sim);
        writer
    }

    pub fn finish(self) -> String {
        self.text
    }

    pub fn see(&mut self, sim: &Sim, event: &TraceEvent) {
        self.receive(sim, event);
        for (id, server) in sim.servers() {
            let before = self.last_state.get(&id).copied();
            let state = State::of(server, before);
            if before == Some(state) {
                continue;
            }
            // A removed server has no line that says "Down", but it can be switched on again.
            let starts = before.is_none_or(|before| before.role == "Down")
                || matches!(event.cause, Cause::Command(Command::Restart { server }) if server == id);
            let name = match state.role {
                "Candidate" | "PreCandidate" if matches!(event.cause, Cause::TimerFired { .. }) => {
                    "BecomeCandidate"
                }
                "Follower" if starts => "InitState",
                _ => "State",
            };
            // A new leader appends an entry immediately. Report the log as it was before that, since
            // that is the log it was elected with.
            if state.role == "Leader" && before.is_none_or(|before| before.role != "Leader") {
                let last = first_appended(event, id).map_or(state.last, |first| first.before().0);
                self.line(event.at, "BecomeLeader", id, State { last, ..state }, None);
            }
            self.last_state.insert(id, state);
            self.line(event.at, name, id, state, None);
        }
        self.send(sim);
    }

    /// Writes a `Receive` line if the event delivered a message. The line shows the receiver's state
    /// before it handled the message.
    fn receive(&mut self, sim: &Sim, event: &TraceEvent) {
        let gone = self.in_flight.keys().copied().find(|id| sim.network().flight(*id).is_none());
        let Some((to, message)) = gone.and_then(|id| self.in_flight.remove(&id)) else { return };
        if let (Cause::Arrived(_), Some(state)) = (&event.cause, self.last_state.get(&to)) {
            self.line(event.at, "Receive", to, *state, Some(&message));
        }
    }

    fn send(&mut self, sim: &Sim) {
        let flights = sim.network().flights().rev();
        let new: Vec<_> = flights.take_while(|(id, _)| Some(*id) > self.last_sent).collect();
        for (id, flight) in new.into_iter().rev() {
            self.last_sent = Some(id);
            if let (Endpoint::Server(from), Endpoint::Server(to)) = (flight.from, flight.to)
                && let Some(message) = message(id, from, to, flight)
            {
                self.line(flight.sent, "Send", from, self.last_state[&from], Some(&message));
                self.in_flight.insert(id, (to, message));
            }
        }
    }

    fn line(&mut self, at: Time, name: &str, server: ServerId, state: State, message: Option<&str>) {
        let State { role, term, vote, commit, last, voters } = state;
        let voters: Vec<String> = voters.iter().map(|voter| format!("\"{voter}\"")).collect();
        let voters = voters.join(",");
        let vote = vote.map(|vote| vote.to_string()).unwrap_or_default();
        let message = message.map(|message| format!(",\"msg\":{message}")).unwrap_or_default();
        // Offset the simulated time so that it looks like a real Unix timestamp.
        let us = 1_700_000_000_000_000 + at.us();
        writeln!(
            self.text,
            "{{\"ts\":{us},\"event\":{{\"name\":\"{name}\",\"nid\":\"{server}\",\"role\":\"{role}\",\"log\":{last},\
             \"state\":{{\"term\":{term},\"vote\":\"{vote}\",\"commit\":{commit}}},\"conf\":[[{voters}]]{message}}}}}"
        )
        .expect("a text takes everything");
    }
}

fn first_appended(event: &TraceEvent, id: ServerId) -> Option<Index> {
    event.details.iter().find_map(|detail| match detail {
        Detail::Noted { server, note: Note::Appends { first, .. } } if *server == id => Some(*first),
        _ => None,
    })
}

fn message(id: MessageId, from: ServerId, to: ServerId, flight: &Flight) -> Option<String> {
    let Content::Message(message) = &flight.content else { return None };
    let (index, entries) = match &message.body {
        Body::PreVote { last, .. } | Body::RequestVote { last } | Body::TransferVote { last } => {
            (last.index.0, 0)
        }
        Body::AppendEntries { prev, entries, .. } => (prev.index.0, entries.len() as u64),
        Body::AppendEntriesReply(AppendResult::Matched { upto }) => (upto.0, 0),
        Body::InstallSnapshot { snapshot } => (0, snapshot.last.index.0),
        _ => (0, 0),
    };
    let kind = match flight.content.kind() {
        MessageKind::PreVote => "MsgPreVote",
        MessageKind::PreVoteAnswer => "MsgPreVoteResp",
        MessageKind::Vote => "MsgVote",
        MessageKind::VoteAnswer => "MsgVoteResp",
        MessageKind::Append => "MsgApp",
        MessageKind::AppendAnswer => "MsgAppResp",
        MessageKind::Heartbeat => "MsgHeartbeat",
        MessageKind::HeartbeatAnswer => "MsgHeartbeatResp",
        MessageKind::Snapshot => "MsgSnap",
        _ => return None,
    };
    let (number, term) = (id.0 + 1, message.term);
    let refused = flight.content.granted() == Some(false);
    Some(format!(
        "{{\"id\":{number},\"type\":\"{kind}\",\"from\":\"{from}\",\"to\":\"{to}\",\"term\":{term},\
         \"index\":{index},\"entries\":{entries},\"reject\":{refused}}}"
    ))
}
