//! Parses the logs of MongoDB replica sets, whose elections follow Raft since version 3.2. Each line
//! describes the server that writes the file. Votes identify a candidate by its index in the
//! configuration.

use model::frame::{MessageKind, Role};

use super::{Name, ParsedLine, VoteMessage, after, duration_after, number, words};
use crate::event::{Hint, Symptom, SymptomKind};

/// Parses lines such as `"msg":"Election succeeded, assuming primary role","attr":{"term":3}`, and their
/// plain text equivalents.
pub fn read(line: &str) -> Option<ParsedLine<'_>> {
    let is_ours = ["ELECTION", "REPL", "CONTROL"].iter().any(|component| line.contains(component));
    if !is_ours {
        return None;
    }
    let words = words(line);
    (0..words.len()).find_map(|nth| parse_message(&words[nth..]))
}

fn parse_message<'a>(words: &[&'a str]) -> Option<ParsedLine<'a>> {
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
        ["Found", "self", "in", "config", ..] => {
            Some(ParsedLine { server: Some(after(words, &["hostAndPort"])?.into()), ..ParsedLine::default() })
        }
        ["This", "node", "is", server, "in", "the", "config", ..] => {
            Some(ParsedLine { server: Some(server.into()), ..ParsedLine::default() })
        }
        ["New", "replica", "set", "config", ..] => Some(members(words)),
        ["Conducting" | "conducting", "a", "dry", "run", ..] => {
            becomes(Role::PreCandidate, value(&["currentTerm", "term"]))
        }
        ["election" | "Election", "run", "succeeded", ..] | ["dry", "run", "and", "running", ..] => {
            // Before version 3.6 this line has no term and is skipped.
            becomes(Role::Candidate, Some(value(&["newTerm", "term"])?))
        }
        ["election" | "Election", "succeeded", "assuming", ..] => {
            becomes(Role::Leader, Some(value(&["term"])?))
        }
        ["Replica", "set", "state", "transition", ..] => {
            transition(after(words, &["newState"])?, after(words, &["oldState"]))
        }
        ["transition", "to", state, ..] => transition(state, after(words, &["from"])),
        ["Member", "is", "in", "new", "state", ..] => {
            Some(member_state(after(words, &["hostAndPort"])?, after(words, &["newState"])?))
        }
        ["Member", "is", "now", "in", "state", state, ..] => {
            Some(member_state(after(words, &["hostAndPort"])?, state))
        }
        ["Member", host, "is", "now", "in", "state", state, ..] => Some(member_state(host, state)),
        // The election timeout has expired, but this server cannot win.
        ["Not", "starting", "an", "election", "since", ..] => Some(ParsedLine::with_hint(Hint::NoLeader)),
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
            let other = format!("#{}", value(&["candidateIndex"])?).into();
            let is_refused = after(words, &["voteGranted"])? != "true";
            let messages = vec![VoteMessage { is_sent: true, kind, other, is_refused }];
            Some(ParsedLine { term: Some(value(&["term"])?), messages, ..ParsedLine::default() })
        }
        ["Starting", "an", "election", "since", ..] => {
            let ms = duration_after(words, &["electionTimeoutPeriodMillis"]).map(|ms| ms / 1_000);
            with_symptom(SymptomKind::ElectionTimeout, None, ms.or_else(|| duration_after(words, &["past"])))
        }
        ["Starting", "an", "election", "for", "a", "priority", ..] => {
            with_symptom(SymptomKind::PriorityTakeover, None, None)
        }
        ["Starting", "an", "election", "due", "to", "step", "up", ..] => {
            with_symptom(SymptomKind::AskedToLead, None, None)
        }
        ["see", "a", "majority", "of", "the", "set", "relinquishing", ..] => {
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
            with_symptom(SymptomKind::Stops, None, None)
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

/// Parses a configuration. Each host gets the alias `#<index>`, and hosts with `votes: 0` are not
/// voters.
fn members<'a>(words: &[&'a str]) -> ParsedLine<'a> {
    let mut parsed = ParsedLine::default();
    for words in words.windows(2) {
        match *words {
            ["host", host] => {
                parsed.aliases.push((format!("#{}", parsed.aliases.len()).into(), host.into()));
                parsed.voters.push(host.into());
            }
            ["votes", "0"] => drop(parsed.voters.pop()),
            _ => {}
        }
    }
    parsed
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
        assert_eq!(
            (parsed.voters.as_slice(), &parsed.aliases[1]),
            (&["a:1".into()][..], &("#1".into(), "b:1".into()))
        );
        let vote = r#"{"c":"ELECTION","msg":"Responding to vote request","attr":{"request":"{ replSetRequestVotes: 1, setName: \"rs0\", dryRun: false, term: 3, candidateIndex: 1, configVersion: 1 }","response":"{ term: 3, voteGranted: true, reason: \"\" }"}}"#;
        let parsed = read(vote).expect("a vote");
        assert_eq!(
            (parsed.term, parsed.messages[0].other.as_ref(), parsed.messages[0].is_refused),
            (Some(3), "#1", false)
        );
    }
}
