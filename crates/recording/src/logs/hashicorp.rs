//! Parses the logs of Consul, Nomad, Vault and other users of [HashiCorp's Raft
//! library](https://github.com/hashicorp/raft). It covers the log messages used from 2013 to 2026.
//! Followers do not log their term.

use model::frame::{MessageKind, Role};

use super::{Name, Passed, Said, after, number, words};
use crate::event::{Trouble, TroubleKind};

/// Parses lines such as `raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]"
/// term=12`.
pub fn read(line: &str) -> Option<Said<'_>> {
    const MARKS: [&str; 4] = ["raft", "hutting down server", "shutdown triggered", "from active operation"];
    if !MARKS.iter().any(|mark| line.contains(mark)) {
        return None;
    }
    let words = words(line);
    // Take the address in "Node at 10.0.0.1:8300 [Leader]" from the raw line, because an IPv6 address
    // contains brackets.
    let server = line.split_once("Node at ").and_then(|(_, rest)| Some(rest.split_once(" [")?.0.into()));
    let said = (0..words.len()).find_map(|nth| sentence(line, &words[nth..]))?;
    Some(Said { server, ..said })
}

fn sentence<'a>(line: &str, words: &[&'a str]) -> Option<Said<'a>> {
    let term = || after(words, &["term"]).and_then(number);
    let is_troubled = |kind, other: Option<&'a str>| {
        let trouble = Trouble { kind, lasts: None, other: other.map(Name::from) };
        Some(Said { trouble: Some(trouble), ..Said::default() })
    };
    match *words {
        ["entering", role, "state", ..] => {
            let role = match role.to_ascii_lowercase().as_str() {
                "leader" => Role::Leader,
                "candidate" => Role::Candidate,
                "follower" => Role::Follower,
                _ => return None,
            };
            Some(Said {
                role: Some(role),
                term: term().filter(|_| role == Role::Candidate),
                ..Said::default()
            })
        }
        // The term in this line is that of a voter's answer, not the server's own.
        ["pre-vote", "campaign", "failed", ..] => {
            Some(Said { role: Some(Role::PreCandidate), ..Said::default() })
        }
        ["election", "won", "term", term, ..] => Some(Said { term: number(term), ..Said::default() }),
        ["vote" | "Vote", "granted", "from", voter, ..] => {
            let (is_sent, kind, is_refused) = (false, MessageKind::VoteAnswer, false);
            let messages = vec![Passed { is_sent, kind, other: voter.into(), is_refused }];
            Some(Said { term: Some(term()?), messages, ..Said::default() })
        }
        ["initial" | "Initial", "configuration", ..] => Some(Said { starts: true, ..members(words) }),
        ["updating" | "Updating", "configuration", ..] => Some(members(words)),
        ["heartbeat" | "Heartbeat", "timeout", ..] if line.contains("starting election") => {
            is_troubled(TroubleKind::Silence, None)
        }
        ["failed" | "Failed", "to", "contact", "quorum", ..] => is_troubled(TroubleKind::NoMajority, None),
        ["failed" | "Failed", "to", "contact", "server-id", peer, ..] => {
            is_troubled(TroubleKind::LosesPeer, Some(peer))
        }
        ["failed" | "Failed", "to", "contact", peer, "in", ..] => {
            is_troubled(TroubleKind::LosesPeer, Some(peer))
        }
        ["starting", "leadership", "transfer", "id", other, ..] => {
            is_troubled(TroubleKind::HandsOver, Some(other).filter(|other| *other != "<nil>"))
        }
        ["stepping", "down", "from", "active", "operation", ..] => is_troubled(TroubleKind::HandsOver, None),
        ["shutting" | "Shutting", "down", "server", ..] | ["Vault", "shutdown", "triggered", ..] => {
            is_troubled(TroubleKind::Stops, None)
        }
        _ => None,
    }
}

/// Parses a configuration. Votes name a server by ID and other lines by address, so each ID becomes an
/// alias.
fn members<'a>(words: &[&'a str]) -> Said<'a> {
    let mut said = Said::default();
    let mut has_vote = false;
    let mut id = "";
    for &word in words {
        if let Some(suffrage) = word.strip_prefix("Suffrage:") {
            has_vote = suffrage == "Voter";
        } else if let Some(word) = word.strip_prefix("ID:") {
            id = word;
        } else if let Some(address) = word.strip_prefix("Address:") {
            said.aliases.push((id.into(), address.into()));
            said.voters.extend(has_vote.then(|| Name::from(address)));
        }
    }
    said
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sentences_have_changed_but_say_the_same() {
        let role = |role, term| Said {
            server: Some("10.0.0.1:8300".into()),
            role: Some(role),
            term,
            ..Said::default()
        };
        for (line, expected) in [
            (
                r#"[INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=12"#,
                role(Role::Candidate, Some(12)),
            ),
            (
                "[INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 12",
                role(Role::Candidate, Some(12)),
            ),
            (
                r#"[INFO]  storage.raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]""#,
                role(Role::Leader, None),
            ),
            (
                r#"[INFO] raft: Node at 10.0.0.1:8300 [Follower] entering Follower state (Leader: "")"#,
                role(Role::Follower, None),
            ),
        ] {
            assert_eq!(read(line), Some(expected), "{line}");
        }
        for line in [
            "[DEBUG] raft: Vote granted from n2 in term 3. Tally: 2",
            "[DEBUG] raft: vote granted: from=n2 term=3 tally=2",
        ] {
            let said = read(line).expect("a vote");
            assert_eq!((said.term, said.messages[0].other.as_ref()), (Some(3), "n2"), "{line}");
        }
        assert_eq!(
            read(r#"[ERROR] agent.http: Request error: url=/v1/status/leader error="No cluster leader""#),
            None
        );
    }

    #[test]
    fn a_configuration_says_which_id_has_which_address() {
        let line = r#"raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:n1 Address:10.0.0.1:8300} {Suffrage:Nonvoter ID:n2 Address:10.0.0.2:8300}]""#;
        let said = read(line).expect("a start");
        assert!(said.starts);
        assert_eq!(said.voters, ["10.0.0.1:8300"]);
        assert_eq!(said.aliases[1], ("n2".into(), "10.0.0.2:8300".into()));
    }
}
