//! Parses the logs of Kafka controllers and brokers, which use Raft (KRaft) since version 2.8. Each
//! transition line contains the server's full election state.

use std::collections::BTreeSet;

use model::frame::Role;

use super::selection::{Line, remove_marked};
use super::{Kind, Name, ParsedLine, after, duration_after, list_after, number, words};
use crate::event::{Hint, SymptomKind};

const CONTROLLER_MESSAGES: [&str; 3] =
    ["n the new epoch", "Renouncing the leadership", "Creating new QuorumController"];

/// Parses lines such as `[RaftManager id=1] Completed transition to Leader(localId=1, epoch=2, …) from
/// CandidateState(…)`.
pub(super) fn read(line: &str) -> Option<ParsedLine<'_>> {
    // This is the first line of the process. Until version 3.4, nothing else shows a start.
    if line.contains("Registered") && line.contains("kafka:type=kafka.Log4jController") {
        return Some(ParsedLine { precedes_start: true, may_be_observer: true, ..ParsedLine::default() });
    }
    if line.contains("Becoming the active controller") {
        return active_controller(&words(line));
    }
    if CONTROLLER_MESSAGES.iter().any(|message| line.contains(message)) {
        return controller_state(&words(line));
    }
    if !line.contains("RaftManager") {
        return None;
    }
    let words = words(line);
    let about = &words[words.iter().position(|word| *word == "RaftManager")?..];
    let [_, "id" | "nodeId", server, rest @ ..] = about else { return None };
    let parsed = match rest {
        ["Completed", "transition", "to", state, rest @ ..] => {
            let ends = rest.iter().position(|word| *word == "from").unwrap_or(rest.len());
            let (parsed, before) = (transition(line, server, state, &rest[..ends])?, &rest[ends..]);
            let previous = before.get(1).map(|state| state.trim_end_matches("State"));
            let previous_epoch = after(before, &["epoch"]).and_then(number);
            let hint = match previous {
                Some("Leader") => Some(Hint::StepsDown),
                // After a failed pre-vote, a server tries its previous leader again, even a dead one.
                Some("Prospective") if previous_epoch == parsed.term && parsed.leader.is_some() => None,
                _ => parsed.hint.clone(),
            };
            let has_lost =
                previous == Some("Follower") && matches!(hint, Some(Hint::Campaigns | Hint::NoLeader));
            let is_deposed =
                previous == Some("Leader") && previous_epoch.is_some_and(|it| Some(it) < parsed.term);
            let may_be_observer = parsed.may_be_observer && previous != Some("Leader");
            let parsed = ParsedLine { starts: previous == Some("null"), hint, may_be_observer, ..parsed };
            match leader(before) {
                Some(lost) if has_lost => parsed.with_symptom(SymptomKind::LosesLeader, Some(lost)),
                None if is_deposed => parsed.with_symptom(SymptomKind::NewerTerm, None),
                _ => parsed,
            }
        }
        ["Election", "timed", "out", ..] | ["Election", "has", "timed", ..] => {
            ParsedLine::with_hint(Hint::NoLeader)
        }
        ["Insufficient", "remaining", ..] => {
            ParsedLine { is_refused: true, ..ParsedLine::with_hint(Hint::NoLeader) }
        }
        _ => {
            let kind = match () {
                () if line.contains("due to fetch timeout") => SymptomKind::ElectionTimeout,
                () if line.contains("fetch request from the majority") => SymptomKind::NoMajority,
                // An active controller asks for this only after an exception.
                () if line.contains("request to resign") => SymptomKind::Resigns,
                () if line.contains("Beginning graceful shutdown") => SymptomKind::Stops,
                () => return None,
            };
            let may_be_observer = matches!(kind, SymptomKind::Stops | SymptomKind::ElectionTimeout);
            ParsedLine { may_be_observer, ..ParsedLine::default() }.with_symptom(kind, None)
        }
    };
    Some(ParsedLine { server: Some((*server).into()), ..parsed })
}

/// Parses `[QuorumController id=1] Becoming the active controller at epoch 2`, which follows a win.
fn active_controller<'a>(words: &[&'a str]) -> Option<ParsedLine<'a>> {
    let server = find_id(words, |words| match *words {
        ["QuorumController", "id", id, "Becoming", ..] | ["Controller", id, "Becoming", ..] => Some(id),
        _ => None,
    })?;
    let term = number(after(words, &["epoch"])?)?;
    Some(ParsedLine { server: Some(server.into()), term: Some(term), ..ParsedLine::confirming(Role::Leader) })
}

/// Parses the other lines about elections in `controller.log`, such as `[QuorumController id=1] In the new
/// epoch 19, the leader is 3.`
fn controller_state<'a>(words: &[&'a str]) -> Option<ParsedLine<'a>> {
    let (server, message) = (0..words.len()).find_map(|nth| match words[nth..] {
        ["QuorumController", "id", id, ref message @ ..] | ["Controller", id, ref message @ ..] => {
            number(id).map(|_| (id, message))
        }
        _ => None,
    })?;
    let parsed = match message {
        ["Creating", "new", "QuorumController", ..] => {
            ParsedLine { precedes_start: true, ..ParsedLine::default() }
        }
        ["In", "the", "new", "epoch", ..] => new_epoch(message)?,
        ["Renouncing", "the", "leadership", ..] => {
            // Older versions name only the epoch that has ended.
            let term = after(message, &["oldEpoch"]).and_then(number);
            let state = new_epoch(message).unwrap_or(ParsedLine { term, ..ParsedLine::default() });
            ParsedLine { role: Some(Role::Follower), hint: Some(Hint::StepsDown), ..state }
        }
        ["We", "were", "the", "leader", ..] if message.contains(&"still") => {
            let term = Some(number(new_epoch_word(message)?)?);
            ParsedLine { role: Some(Role::Leader), term, ..ParsedLine::confirming(Role::Leader) }
        }
        _ => return None,
    };
    Some(ParsedLine { server: Some(server.into()), is_from_controller: true, ..parsed })
}

fn new_epoch_word<'a>(message: &[&'a str]) -> Option<&'a str> {
    message.windows(3).find(|words| words[..2] == ["new", "epoch"]).map(|words| words[2])
}

/// Parses `in the new epoch 19, the leader is 3.` During an election, the leader is `(none)`.
fn new_epoch<'a>(message: &[&'a str]) -> Option<ParsedLine<'a>> {
    let term = number(new_epoch_word(message)?)?;
    let leader = after(message, &["is"])?.trim_end_matches('.');
    let leader = number(leader).map(|_| Name::from(leader));
    let hint = leader.clone().map_or(Hint::NoLeader, Hint::Leader);
    Some(ParsedLine {
        role: Some(Role::Follower),
        term: Some(term),
        leader,
        hint: Some(hint),
        ..ParsedLine::default()
    })
}

/// Removes the controller's lines of each server whose Raft layer has lines too, and returns their number.
/// They repeat those with a delay.
pub(super) fn remove_repetitions(lines: &mut Vec<Line>) -> usize {
    let is_transition = |line: &&Line| {
        line.log == Kind::Kafka && line.parsed.role.is_some() && !line.parsed.is_from_controller
    };
    let servers: BTreeSet<_> =
        lines.iter().filter(is_transition).map(|line| line.parsed.server.clone()).collect();
    let is_repetition = |line: &Line| line.parsed.is_from_controller && servers.contains(&line.parsed.server);
    let marks = lines.iter().map(is_repetition).collect();
    remove_marked(lines, marks)
}

/// Decides from the line before whether a follower's leader is really in office. A starting server only
/// remembers it from its disk. A server whose pre-vote was refused has heard from a majority that still
/// follows it.
pub(super) fn confirm_leaders(lines: &mut [Line]) {
    let mut refused = BTreeSet::new();
    for Line { writer, parsed, .. } in lines {
        let was_refused = parsed.role.is_some() && refused.remove(writer);
        refused.extend(parsed.is_refused.then(|| writer.clone()));
        match parsed.leader.as_ref().filter(|_| parsed.role == Some(Role::Follower)) {
            Some(_) if parsed.starts => parsed.hint = None,
            Some(leader) if was_refused => parsed.hint = Some(Hint::Leader(leader.clone())),
            _ => {}
        }
    }
}

/// The server ID that `pattern` finds first in a state's fields.
fn find_id<'a>(fields: &[&'a str], pattern: impl Fn(&[&'a str]) -> Option<&'a str>) -> Option<&'a str> {
    (0..fields.len()).find_map(|nth| pattern(&fields[nth..])).filter(|id| number(id).is_some())
}

fn leader<'a>(fields: &[&'a str]) -> Option<&'a str> {
    find_id(fields, |fields| match *fields {
        // Some versions put the leader's address before its ID.
        ["leader", _, "id", leader, ..] | ["leaderId", "OptionalInt", leader, ..] => Some(leader),
        ["leader" | "leaderId", leader, ..] if number(leader).is_some() => Some(leader),
        _ => None,
    })
}

fn transition<'a>(line: &str, server: &'a str, state: &str, fields: &[&'a str]) -> Option<ParsedLine<'a>> {
    let name = |found: &&'a str| number(found).map(|_| Name::from(*found));
    let role = match state.trim_end_matches("State") {
        "Leader" => Role::Leader,
        "Candidate" => Role::Candidate,
        "Prospective" => Role::PreCandidate,
        "Follower" | "Unattached" | "Voted" | "Resigned" => Role::Follower,
        _ => return None,
    };
    let voters: Vec<Name> = list_after(line, fields, "voters").iter().map_while(name).collect();
    let vote = find_id(fields, |fields| match *fields {
        ["votedId", vote, ..]
        | ["votedKey", "ReplicaKey", "id", vote, ..]
        | ["votedKey", _, "ReplicaKey", "id", vote, ..] => Some(vote),
        _ => None,
    });
    // Brokers follow the leader too, and a new node does not know the voters yet.
    let may_be_observer = role == Role::Follower
        && vote.is_none()
        && !state.starts_with("Resigned")
        && voters.iter().all(|voter| voter != server);
    let leader = leader(fields).map(Name::from);
    let term = number(after(fields, &["epoch"])?);
    let election_timeout = duration_after(fields, &["fetchTimeoutMs"]).map(|ms| ms / 1_000);
    let hint = match (role, &leader) {
        (Role::Candidate | Role::PreCandidate, _) => Some(Hint::Campaigns),
        (Role::Follower, Some(leader)) => Some(Hint::Leader(leader.clone())),
        _ => state.starts_with("Unattached").then_some(Hint::NoLeader),
    };
    Some(ParsedLine {
        role: Some(role),
        hint,
        may_be_observer,
        term,
        vote: vote.map(Name::from),
        leader,
        voters,
        election_timeout,
        ..ParsedLine::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(state: &str) -> Option<ParsedLine<'_>> {
        read(state)
    }

    /// Covers versions 2.8 to 4.1, which name the same fields differently.
    #[test]
    fn every_state_is_read() {
        let line = |state: &str| {
            format!("[2026-03-01 10:00:00,691] INFO [RaftManager id=2] Completed transition to {state}")
        };
        for (state, role, vote, leader) in [
            (
                "Leader(localId=2, epoch=5, epochStartOffset=9, highWatermark=Optional.empty, voterStates={1=ReplicaState(nodeId=1)}) from CandidateState(localId=2, epoch=5)",
                Role::Leader,
                None,
                None,
            ),
            (
                "CandidateState(localId=2, localDirectoryId=AbC,epoch=5, retries=1, voteStates={1=UNRECORDED}) from Voted(epoch=4, votedId=1)",
                Role::Candidate,
                None,
                None,
            ),
            (
                "ProspectiveState(epoch=5, leaderId=OptionalInt[3], votedKey=Optional[ReplicaKey(id=1, directoryId=x)], voters=[1, 2, 3]) from null",
                Role::PreCandidate,
                Some("1"),
                Some("3"),
            ),
            (
                "Voted(epoch=5, votedKey=ReplicaKey(id=1, directoryId=Optional.empty), voters=[1, 2, 3]) from null",
                Role::Follower,
                Some("1"),
                None,
            ),
            (
                "Voted(epoch=5, votedId=1, voters=[1, 2, 3], electionTimeoutMs=1) from null",
                Role::Follower,
                Some("1"),
                None,
            ),
            (
                "Unattached(epoch=5, votedKey=null, voters=[1, 2, 3], electionTimeoutMs=1) from null",
                Role::Follower,
                None,
                None,
            ),
            (
                "UnattachedState(epoch=5, leaderId=OptionalInt.empty, votedKey=Optional.empty, voters=[1, 2, 3]) from null",
                Role::Follower,
                None,
                None,
            ),
            (
                "FollowerState(fetchTimeoutMs=2000, epoch=5, leaderId=3, voters=[1, 2, 3], highWatermark=Optional.empty) from null",
                Role::Follower,
                None,
                Some("3"),
            ),
            (
                "FollowerState(fetchTimeoutMs=2000, epoch=5, leader=3, leaderEndpoints=Endpoints(endpoints={}), voters=[1, 2, 3]) from null",
                Role::Follower,
                None,
                Some("3"),
            ),
            (
                "FollowerState(fetchTimeoutMs=2000, epoch=5, leader=kafka-3:9093 (id: 3 rack: null), voters=[1, 2, 3]) from null",
                Role::Follower,
                None,
                Some("3"),
            ),
        ] {
            let line = line(state);
            let parsed = parsed(&line).unwrap_or_else(|| panic!("{state}"));
            assert_eq!((parsed.role, parsed.term), (Some(role), Some(5)), "{state}");
            assert_eq!((parsed.vote.as_deref(), parsed.leader.as_deref()), (vote, leader), "{state}");
            assert_eq!(parsed.starts, state.ends_with("null"), "{state}");
        }
        let broker = line("Unattached(epoch=5, votedKey=null, voters=[1, 3]) from null");
        assert!(parsed(&broker).expect("a broker").may_be_observer);
    }
}
