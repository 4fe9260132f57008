//! Parses the logs of MongoDB replica sets, whose elections follow Raft since version 3.2. Each line
//! describes the server that writes the file. Votes identify a candidate by its index in the
//! configuration.

use model::frame::{MessageKind, Role};

use super::{Name, Passed, Said, after, lasts, number, words};
use crate::event::{Trouble, TroubleKind};

/// Parses lines such as `"msg":"Election succeeded, assuming primary role","attr":{"term":3}`, and their
/// plain text equivalents.
pub fn read(line: &str) -> Option<Said<'_>> {
    let is_ours = ["ELECTION", "REPL", "CONTROL"].iter().any(|component| line.contains(component));
    if !is_ours {
        return None;
    }
    let words = words(line);
    (0..words.len()).find_map(|nth| sentence(&words[nth..]))
}

fn sentence<'a>(words: &[&'a str]) -> Option<Said<'a>> {
    let value = |names: &[&str]| after(words, names).and_then(number);
    let becomes = |role, term| Some(Said { role: Some(role), term, ..Said::default() });
    let is_troubled = |kind, other: Option<&'a str>, lasts| {
        let trouble = Trouble { kind, lasts, other: other.map(Name::from) };
        Some(Said { trouble: Some(trouble), ..Said::default() })
    };
    match *words {
        ["MongoDB", "starting", ..] => Some(Said { starts: true, ..Said::default() }),
        ["Found", "self", "in", "config", ..] => {
            Some(Said { server: Some(after(words, &["hostAndPort"])?.into()), ..Said::default() })
        }
        ["This", "node", "is", server, "in", "the", "config", ..] => {
            Some(Said { server: Some(server.into()), ..Said::default() })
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
        ["Replica", "set", "state", "transition", ..] => state(after(words, &["newState"])?),
        ["transition", "to", state, ..] => self::state(state),
        ["VoteRequester", "processResponse", ..] => {
            let is_dry = after(words, &["dryRun"])? == "true";
            Some(hears(value(&["term"])?, is_dry, after(words, &["vote"])?, after(words, &["from"])?))
        }
        ["VoteRequester", "term", term, ref rest @ ..] => {
            let ["received", "a", vote, "vote", "from", voter, ..] =
                *rest.strip_prefix(&["dry", "run"]).unwrap_or(rest)
            else {
                return None;
            };
            Some(hears(number(term)?, rest[0] == "dry", vote, voter))
        }
        ["Responding", "to", "vote", "request", ..] => {
            let is_dry = after(words, &["dryRun"])? == "true";
            let kind = if is_dry { MessageKind::PreVoteAnswer } else { MessageKind::VoteAnswer };
            let other = format!("#{}", value(&["candidateIndex"])?).into();
            let is_refused = after(words, &["voteGranted"])? != "true";
            let messages = vec![Passed { is_sent: true, kind, other, is_refused }];
            Some(Said { term: Some(value(&["term"])?), messages, ..Said::default() })
        }
        ["Starting", "an", "election", "since", ..] => {
            let ms = lasts(words, &["electionTimeoutPeriodMillis"]).map(|ms| ms / 1_000);
            is_troubled(TroubleKind::Silence, None, ms.or_else(|| lasts(words, &["past"])))
        }
        ["Starting", "an", "election", "for", "a", "priority", ..] => {
            is_troubled(TroubleKind::IsPreferred, None, None)
        }
        ["Starting", "an", "election", "due", "to", "step", "up", ..] => {
            is_troubled(TroubleKind::IsAsked, None, None)
        }
        ["see", "a", "majority", "of", "the", "set", ..] => is_troubled(TroubleKind::NoMajority, None, None),
        ["Handing", "off", "election", ..] => {
            is_troubled(TroubleKind::HandsOver, after(words, &["target"]), None)
        }
        ["Received", "signal", ..] | ["got", "signal", ..] => is_troubled(TroubleKind::Stops, None, None),
        _ => None,
    }
}

/// Maps a replica set member state to a Raft role.
fn state(name: &str) -> Option<Said<'_>> {
    let role = match name {
        "PRIMARY" => Role::Leader,
        "SECONDARY" | "STARTUP2" | "RECOVERING" | "ROLLBACK" | "ARBITER" => Role::Follower,
        _ => return None,
    };
    Some(Said { role: Some(role), ..Said::default() })
}

fn hears<'a>(term: u64, is_dry: bool, vote: &str, voter: &'a str) -> Said<'a> {
    let kind = if is_dry { MessageKind::PreVoteAnswer } else { MessageKind::VoteAnswer };
    let messages = vec![Passed { is_sent: false, kind, other: voter.into(), is_refused: vote != "yes" }];
    Said { term: Some(term), messages, ..Said::default() }
}

/// Parses a configuration. Each host gets the alias `#<index>`, and hosts with `votes: 0` are not
/// voters.
fn members<'a>(words: &[&'a str]) -> Said<'a> {
    let mut said = Said::default();
    for words in words.windows(2) {
        match *words {
            ["host", host] => {
                said.aliases.push((format!("#{}", said.aliases.len()).into(), host.into()));
                said.voters.push(host.into());
            }
            ["votes", "0"] => drop(said.voters.pop()),
            _ => {}
        }
    }
    said
}

#[cfg(test)]
mod tests {
    use super::*;

    /// MongoDB logs JSON since version 4.4, and plain text before.
    #[test]
    fn text_and_json_say_the_same() {
        let leads = |term| Said { role: Some(Role::Leader), term: Some(term), ..Said::default() };
        let json = r#"{"t":{"$date":"2026-03-01T10:00:00.000+00:00"},"s":"I","c":"ELECTION","id":21450,"ctx":"ReplCoord-4","msg":"Election succeeded, assuming primary role","attr":{"term":3}}"#;
        let text = "2021-10-06T06:50:48.960-0400 I  ELECTION [replexec-8] election succeeded, assuming primary role in term 3";
        assert_eq!([json, text].map(read), [Some(leads(3)), Some(leads(3))]);
        let json = r#"{"c":"ELECTION","msg":"VoteRequester processResponse","attr":{"term":3,"dryRun":false,"vote":"yes","from":"b:27017"}}"#;
        let text = "I  ELECTION [replexec-1] VoteRequester(term 3) received a yes vote from b:27017; response message: {}";
        let heard = Some(hears(3, false, "yes", "b:27017"));
        assert_eq!([json, text].map(read), [heard.clone(), heard]);
    }

    #[test]
    fn a_vote_names_the_place_of_its_candidate() {
        let config = r#"{"c":"REPL","msg":"New replica set config in use","attr":{"config":{"members":[{"_id":4,"host":"a:1","votes":1},{"_id":7,"host":"b:1","votes":0}]}}}"#;
        let said = read(config).expect("a configuration");
        assert_eq!(
            (said.voters.as_slice(), &said.aliases[1]),
            (&["a:1".into()][..], &("#1".into(), "b:1".into()))
        );
        let vote = r#"{"c":"ELECTION","msg":"Responding to vote request","attr":{"request":"{ replSetRequestVotes: 1, setName: \"rs0\", dryRun: false, term: 3, candidateIndex: 1, configVersion: 1 }","response":"{ term: 3, voteGranted: true, reason: \"\" }"}}"#;
        let said = read(vote).expect("a vote");
        assert_eq!(
            (said.term, said.messages[0].other.as_ref(), said.messages[0].is_refused),
            (Some(3), "#1", false)
        );
    }
}
