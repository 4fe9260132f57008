//! Parses the logs of MongoDB replica sets, whose elections follow Raft since version 3.2. Each line
//! describes the server that writes the file. Votes identify a candidate by its index in the
//! configuration.

use std::collections::BTreeMap;

use model::frame::{MessageKind, Role};

use super::selection::Line;
use super::{
    Kind, Name, ParsedLine, VoteMessage, after, duration_after, is_address, list_after, number, words,
};
use crate::event::{Hint, Symptom, SymptomKind};

const COMPONENTS: [&str; 4] = ["ELECTION", "REPL", "REPL_HB", "CONTROL"];

/// Parses lines such as `"msg":"Election succeeded, assuming primary role","attr":{"term":3}`, and their
/// plain text equivalents.
pub(super) fn read(line: &str) -> Option<ParsedLine<'_>> {
    if !COMPONENTS.iter().any(|component| line.contains(component)) {
        return None;
    }
    // Other messages quote these, and so can a client's query. So only the beginning of the message is
    // matched.
    let words = words(line);
    let message = match words.iter().position(|word| *word == "msg") {
        Some(key) if let Some(component) = after(&words[..key], &["c"]) => {
            COMPONENTS.contains(&component).then_some(key + 1)?
        }
        // In plain text, the component is followed by the thread's name.
        _ => words.iter().position(|word| COMPONENTS.contains(word))? + 2,
    };
    // If a tool has sorted the keys, the attributes come before the message.
    let (before, message) = words.split_at_checked(message)?;
    let attributes = before.iter().position(|word| *word == "attr").map_or(&[][..], |key| &before[key..]);
    parse_message(line, &[message, attributes].concat())
}

fn parse_message<'a>(line: &str, words: &[&'a str]) -> Option<ParsedLine<'a>> {
    let value = |names: &[&str]| after(words, names).and_then(number);
    let becomes = |role, term| {
        let hint = (role != Role::Leader).then_some(Hint::Campaigns);
        Some(ParsedLine { role: Some(role), term, hint, ..ParsedLine::default() })
    };
    let with_symptom = |kind, other: Option<&'a str>, duration_us| {
        let symptom = Symptom { kind, duration_us, other: other.map(Name::from) };
        Some(ParsedLine { symptom: Some(symptom), ..ParsedLine::default() })
    };
    match *words {
        ["MongoDB", "starting", ..] => Some(ParsedLine { starts: true, ..ParsedLine::default() }),
        ["Did", "not", "find", "local", "replica", "set", "configuration", ..] => {
            Some(ParsedLine { is_empty: true, term: Some(0), ..ParsedLine::default() })
        }
        ["Found", "self", "in", "config", ..] => {
            Some(ParsedLine { server: Some(after(words, &["hostAndPort"])?.into()), ..ParsedLine::default() })
        }
        ["This", "node", "is", server, "in", "the", "config", ..] => {
            Some(ParsedLine { server: Some(server.into()), ..ParsedLine::default() })
        }
        ["New", "replica", "set", "config", ..] => Some(members(line, words)),
        ["Conducting" | "conducting", "a", "dry", "run", ..] => {
            becomes(Role::PreCandidate, value(&["currentTerm", "term"]))
        }
        ["dry" | "Dry", "election", "run", "succeeded", ..] | ["skipping" | "Skipping", "dry", "run", ..] => {
            // Before version 3.6 this line has no term and is skipped.
            becomes(Role::Candidate, Some(value(&["newTerm", "term"])?))
        }
        ["election" | "Election", "succeeded", "assuming", ..] => {
            becomes(Role::Leader, Some(value(&["term"])?))
        }
        ["Replica", "set", "state", "transition", ..] => {
            transition(after(words, &["newState"])?, after(words, &["oldState"]))
        }
        ["transition" | "Transition", "to", "primary", "complete", ..] => {
            Some(ParsedLine { term: value(&["term"]), ..ParsedLine::confirming(Role::Leader) })
        }
        ["stepping" | "Stepping", "down", "from", "primary", "because", "a", "new", "term", ..] => {
            Some(ParsedLine::announcing(Role::Follower).with_symptom(SymptomKind::NewerTerm, None))
        }
        ["stepping" | "Stepping", "down", "from", "primary", ..] => {
            Some(ParsedLine::announcing(Role::Follower))
        }
        ["transition", "to", state, ..] => transition(state, after(words, &["from"])),
        ["Member", "is", "in", "new", "state", ..] => {
            Some(member_state(after(words, &["hostAndPort"])?, after(words, &["newState"])?))
        }
        ["Member", "is", "now", "in", "state", state, ..] => {
            Some(member_state(after(words, &["hostAndPort"])?, state))
        }
        ["Member", host, "is", "now", "in", "state", state, ..] => Some(member_state(host, state)),
        // The election timeout has expired, but this server cannot win. The other reasons for not starting
        // one, such as a shutdown, are logged whether or not there is a primary.
        ["Not", "starting", "an", "election", "since", "we", "are", "not", "electable", ..] => {
            Some(ParsedLine::with_hint(Hint::NoLeader))
        }
        ["VoteRequester", "processResponse", ..] => {
            let is_dry = after(words, &["dryRun"])? == "true";
            Some(received_vote(value(&["term"])?, is_dry, after(words, &["vote"])?, after(words, &["from"])?))
        }
        ["VoteRequester", "term", term, ref rest @ ..] => {
            let ["received", "a", vote, "vote", "from", voter, ..] =
                *rest.strip_prefix(&["dry", "run"]).unwrap_or(rest)
            else {
                return None;
            };
            Some(received_vote(number(term)?, rest[0] == "dry", vote, voter))
        }
        ["Responding", "to", "vote", "request", ..] => {
            let is_dry = after(words, &["dryRun"])? == "true";
            let kind = if is_dry { MessageKind::PreVoteAnswer } else { MessageKind::VoteAnswer };
            let other = after(words, &["candidateIndex"])?.into();
            let is_refused = after(words, &["voteGranted"])? != "true";
            let messages = vec![VoteMessage { is_sent: true, kind, other, is_refused }];
            let version = value(&["configVersion"]);
            Some(ParsedLine { term: Some(value(&["term"])?), messages, version, ..ParsedLine::default() })
        }
        ["Starting", "an", "election", "since", ..] => {
            let ms = duration_after(words, &["electionTimeoutPeriodMillis"]).map(|ms| ms / 1_000);
            with_symptom(SymptomKind::ElectionTimeout, None, ms.or_else(|| duration_after(words, &["past"])))
        }
        ["Starting", "an", "election", "for", "a", "priority", ..] => {
            with_symptom(SymptomKind::PriorityTakeover, None, None)
        }
        ["Starting", "an", "election", "for", "a", "catchup", ..] => {
            with_symptom(SymptomKind::CatchupTakeover, None, None)
        }
        ["Starting", "an", "election", "due", "to", "step", "up", ..] => {
            with_symptom(SymptomKind::AskedToLead, None, None)
        }
        ["can" | "Can", "t", "see", "a", "majority", "of", "the", "set", "relinquishing", ..] => {
            with_symptom(SymptomKind::NoMajority, None, None)
        }
        ["Handing", "off", "election", ..] => {
            with_symptom(SymptomKind::TransfersLeadership, after(words, &["target"]), None)
        }
        // SIGUSR1 rotates the log, and SIGUSR2 prints stack traces.
        ["Received" | "got", "signal", ..]
            if !words.contains(&"User")
                && !words.windows(2).any(|words| matches!(words, ["signal", "10" | "12"])) =>
        {
            // The router `mongos` writes this line too.
            Some(ParsedLine { may_be_observer: true, ..with_symptom(SymptomKind::Stops, None, None)? })
        }
        _ => None,
    }
}

/// Parses what the writer has learned about another member.
fn member_state<'a>(host: &'a str, state: &str) -> ParsedLine<'a> {
    ParsedLine::with_hint(if state == "PRIMARY" {
        Hint::Leader(host.into())
    } else {
        Hint::NotLeader(host.into())
    })
}

/// Maps the writer's new member state to a Raft role.
fn transition<'a>(state: &str, before: Option<&str>) -> Option<ParsedLine<'a>> {
    let role = match state {
        "PRIMARY" => Role::Leader,
        "SECONDARY" | "STARTUP2" | "RECOVERING" | "ROLLBACK" | "ARBITER" => Role::Follower,
        "REMOVED" if before == Some("PRIMARY") => Role::Follower,
        _ => return None,
    };
    let hint = (before == Some("PRIMARY") && role != Role::Leader).then_some(Hint::StepsDown);
    Some(ParsedLine { role: Some(role), hint, ..ParsedLine::default() })
}

fn received_vote<'a>(term: u64, is_dry: bool, vote: &str, voter: &'a str) -> ParsedLine<'a> {
    let kind = if is_dry { MessageKind::PreVoteAnswer } else { MessageKind::VoteAnswer };
    let messages = vec![VoteMessage { is_sent: false, kind, other: voter.into(), is_refused: vote != "yes" }];
    ParsedLine { term: Some(term), messages, ..ParsedLine::default() }
}

/// Parses a configuration. Hosts with `votes: 0` are not voters.
fn members<'a>(line: &str, words: &[&'a str]) -> ParsedLine<'a> {
    let mut parsed =
        ParsedLine { version: after(words, &["version"]).and_then(number), ..ParsedLine::default() };
    for words in list_after(line, words, "members").windows(2) {
        match *words {
            ["host", host] => {
                parsed.hosts.push(host.into());
                parsed.voters.push(host.into());
            }
            ["votes", "0"] => drop(parsed.voters.pop()),
            _ => {}
        }
    }
    parsed
}

/// Replaces the position by which a vote names its candidate with the host. Positions shift when a member is
/// removed, so the configuration is the voter's own at that time, or the newer one that the request names.
/// Without it, the vote is dropped.
pub(super) fn name_candidates(lines: &mut [Line]) {
    let configuration = |line: &Line<'_>| !line.parsed.hosts.is_empty();
    let mut own: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    // Every replica set counts its own versions, so they are listed by host. `None` stands for
    // a writer without a name.
    let mut of_version: BTreeMap<(Option<u64>, Option<Name>), Vec<usize>> = BTreeMap::new();
    let mut configurations: Vec<usize> = (0..lines.len()).filter(|nth| configuration(&lines[*nth])).collect();
    configurations.sort_by_key(|nth| lines[*nth].at);
    let is_one_set = configurations.windows(2).all(|pair| {
        lines[pair[0]].parsed.hosts.iter().any(|host| lines[pair[1]].parsed.hosts.contains(host))
    });
    for nth in configurations {
        own.entry(lines[nth].writer.clone()).or_default().push(nth);
        for host in lines[nth].parsed.hosts.iter().cloned().map(Some).chain(is_one_set.then_some(None)) {
            of_version.entry((lines[nth].parsed.version, host)).or_default().push(nth);
        }
    }
    for nth in 0..lines.len() {
        let Line { log, at, writer, parsed, .. } = &lines[nth];
        let Some(vote) = parsed.messages.first().filter(|message| *log == Kind::MongoDb && message.is_sent)
        else {
            continue;
        };
        let count = |all: &[usize]| all.partition_point(|other| lines[*other].at <= *at);
        let in_force = own.get(writer).and_then(|all| all[..count(all)].last());
        let in_force =
            in_force.filter(|own| lines[**own].parsed.version.is_none_or(|own| Some(own) >= parsed.version));
        let host = writer.clone().filter(|writer| is_address(writer));
        let named = || of_version.get(&(parsed.version, host)).map(|all| &all[count(all).saturating_sub(1)]);
        let position = vote.other.parse::<usize>().ok();
        match in_force.or_else(named).and_then(|found| lines[*found].parsed.hosts.get(position?)).cloned() {
            Some(host) => lines[nth].parsed.messages[0].other = host,
            None => lines[nth].parsed.messages.clear(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// MongoDB logs JSON since version 4.4, and plain text before.
    #[test]
    fn text_and_json_parse_alike() {
        let leads = |term| ParsedLine { role: Some(Role::Leader), term: Some(term), ..ParsedLine::default() };
        let json = r#"{"t":{"$date":"2026-03-01T10:00:00.000+00:00"},"s":"I","c":"ELECTION","id":21450,"ctx":"ReplCoord-4","msg":"Election succeeded, assuming primary role","attr":{"term":3}}"#;
        let text = "2021-10-06T06:50:48.960-0400 I  ELECTION [replexec-8] election succeeded, assuming primary role in term 3";
        assert_eq!([json, text].map(read), [Some(leads(3)), Some(leads(3))]);
        let json = r#"{"c":"ELECTION","msg":"VoteRequester processResponse","attr":{"term":3,"dryRun":false,"vote":"yes","from":"b:27017"}}"#;
        let text = "I  ELECTION [replexec-1] VoteRequester(term 3) received a yes vote from b:27017; response message: {}";
        let received = Some(received_vote(3, false, "yes", "b:27017"));
        assert_eq!([json, text].map(read), [received.clone(), received]);
    }

    #[test]
    fn a_vote_names_its_candidate_by_index() {
        let config = r#"{"c":"REPL","msg":"New replica set config in use","attr":{"config":{"members":[{"_id":4,"host":"a:1","votes":1},{"_id":7,"host":"b:1","votes":0}]}}}"#;
        let parsed = read(config).expect("a configuration");
        assert_eq!((parsed.voters.as_slice(), parsed.hosts.len()), (&["a:1".into()][..], 2));
        let vote = r#"{"c":"ELECTION","msg":"Responding to vote request","attr":{"request":"{ replSetRequestVotes: 1, setName: \"rs0\", dryRun: false, term: 3, candidateIndex: 1, configVersion: 1 }","response":"{ term: 3, voteGranted: true, reason: \"\" }"}}"#;
        let parsed = read(vote).expect("a vote");
        assert_eq!(
            (parsed.term, parsed.messages[0].other.as_ref(), parsed.messages[0].is_refused),
            (Some(3), "1", false)
        );
    }
}
