//! Parses the logs of Consul, Nomad, Vault and other users of [HashiCorp's Raft
//! library](https://github.com/hashicorp/raft). It covers the log messages used from 2013 to 2026.
//! Followers do not log their term.

use model::frame::{MessageKind, Role};

use super::{
    Name, ParsedLine, VoteMessage, after, begins_statement, is_address, number, offset, prefix, words,
};
use crate::event::{Hint, SymptomKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Program {
    Consul,
    Nomad,
    Vault,
}

/// Parses lines such as `raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]"
/// term=12`.
pub(super) fn read(line: &str) -> Option<ParsedLine<'_>> {
    const KEYWORDS: [&str; 13] = [
        "raft",
        "marked as sealed",
        "transferred leadership",
        "hutting down server",
        "shutdown triggered",
        "from active operation",
        "stopping active operation",
        "ew leader elected",
        "cluster leadership",
        "No cluster leader",
        "dding LAN server",
        "Starting Consul agent",
        "Starting Nomad agent",
    ];
    if !KEYWORDS.iter().any(|keyword| line.contains(keyword)) && !is_library_message(line) {
        return None;
    }
    let words = words(line);
    // Take the address in "Node at 10.0.0.1:8300 [Leader]" from the raw line, because an IPv6 address
    // contains brackets.
    let server = line.split_once("Node at ").and_then(|(_, rest)| Some(rest.split_once(" [")?.0.into()));
    let mut statements = (0..words.len()).filter(|nth| begins_statement(line, words[*nth]));
    let mut parsed = statements.find_map(|nth| parse_message(line, &words[nth..]))?;
    parsed.aliases.extend(leader_alias(line, &words));
    Some(ParsedLine { server: server.or(parsed.server.clone()), program: program(line, &words), ..parsed })
}

/// An application can give the library's logger any name, so the line need not say "raft". Other programs have
/// elections and heartbeats too, so each message must come with one of the library's fields, or with the rest
/// of its sentence. Old versions begin with a capital letter, so some first letters are left out.
fn is_library_message(line: &str) -> bool {
    const MESSAGES: [(&str, &str); 27] = [
        ("entering ", "Node at "),
        // In JSON, these fields are empty.
        ("entering follower state", "follower"),
        ("entering candidate state", "node"),
        ("entering leader state", "leader"),
        ("lection won", "ally"),
        ("ote granted", "ally"),
        ("voting for self", "term"),
        ("pre-vote successful", "tally"),
        ("pre-vote campaign failed", "tally"),
        ("vote request", "since we have a leader"),
        ("lection timeout reached", "restarting election"),
        ("not part of stable configuration", "aborting election"),
        ("no known peers", "aborting election"),
        ("nitial configuration", "Suffrage:"),
        ("initial configuration", "servers"),
        ("Initial configuration", "(index="),
        ("pdating configuration", "Suffrage:"),
        ("restored from snapshot", "last-term"),
        ("eartbeat timeout", "reached, starting election"),
        ("heartbeat timeout reached", "not part of a stable configuration"),
        ("ailed to contact", "quorum of nodes"),
        ("failed to contact", "server-id"),
        ("starting leadership transfer", "address"),
        ("dded peer", "starting replication"),
        ("has newer term", "stopping replication"),
        ("emoved ourself", "transitioning to follower"),
        ("emoved ourself", "shutting down"),
    ];
    MESSAGES.iter().any(|(message, field)| {
        line.contains(message) && line.split(message).any(|outside| outside.contains(field))
    })
}

/// Recognizes the program by its logger or its banner, or else by the name that the journal gives it. The
/// logger comes first, because Nomad and Vault also log the errors of the Consul that they use.
fn program(line: &str, words: &[&str]) -> Option<Program> {
    let named = |name: &str| match name.to_ascii_lowercase().split('.').collect::<Vec<_>>()[..] {
        ["consul", ..] | [_, "consul", ..] | ["agent", _, ..] => Some(Program::Consul),
        ["nomad" | "worker" | "client", ..] => Some(Program::Nomad),
        ["vault" | "core", ..] | ["storage" | "ha", "raft", ..] => Some(Program::Vault),
        _ => None,
    };
    let keys = ["@module", "DEBUG", "INFO", "WARN", "ERROR", "ERR", "Starting", ">", "SYSLOG_IDENTIFIER"];
    (keys.iter().find_map(|key| named(after(words, &[key])?)))
        .or_else(|| line.contains("oordinate update error").then_some(Program::Consul))
        .or_else(|| named(prefix::program(line, prefix::of(line))))
}

/// Fields are found by their names, because JSON sorts them and puts the logger and the time before them.
fn parse_message<'a>(line: &str, words: &[&'a str]) -> Option<ParsedLine<'a>> {
    let term = || after(words, &["term"]).and_then(number);
    let with_symptom = |kind, other| Some(ParsedLine::default().with_symptom(kind, other));
    let address_after = |names: &[&str]| address(line, words, names);
    // Client agents write these lines too.
    let of_any_agent = |parsed| Some(ParsedLine { may_be_observer: true, ..parsed });
    match *words {
        ["entering", role, "state", ..] => {
            let role = match role.to_ascii_lowercase().as_str() {
                "leader" => Role::Leader,
                "candidate" => Role::Candidate,
                "follower" => Role::Follower,
                _ => return None,
            };
            let hint = match role {
                Role::Candidate => Some(Hint::Campaigns),
                Role::Follower => address_after(&["leader-address", "leader", "Leader"])
                    .map(|leader| Hint::Leader(leader.into())),
                _ => None,
            };
            Some(ParsedLine {
                role: Some(role),
                term: term().filter(|_| role == Role::Candidate),
                hint,
                ..ParsedLine::default()
            })
        }
        // The term in this line is that of a voter's answer, not the server's own.
        ["pre-vote", "campaign", "failed", ..] => Some(ParsedLine {
            role: Some(Role::PreCandidate),
            is_about_pre_vote: true,
            ..ParsedLine::default()
        }),
        ["pre-vote", "successful", ..] => Some(ParsedLine {
            term: term(),
            is_about_pre_vote: true,
            ..ParsedLine::confirming(Role::Candidate)
        }),
        ["election" | "Election", "won" | "won.", ..] => {
            Some(ParsedLine { term: term(), ..ParsedLine::announcing(Role::Leader) })
        }
        ["added" | "Added", "peer", ..] if line.contains("starting replication") => {
            Some(ParsedLine::confirming(Role::Leader))
        }
        ["new" | "New", "leader", "elected", "stepping", "down", ..]
        | ["removed" | "Removed", "ourself", "transitioning" | "shutting", ..] => {
            Some(ParsedLine::announcing(Role::Follower))
        }
        ["peer", "has", "newer", "term", ..] | ["peer", _, "has", "newer", "term", ..] => {
            Some(ParsedLine::announcing(Role::Follower).with_symptom(SymptomKind::NewerTerm, None))
        }
        ["vote" | "Vote", "granted", ..] => {
            let voter = after(words, &["from"])?;
            let (is_sent, kind, is_refused) = (false, MessageKind::VoteAnswer, false);
            let messages = vec![VoteMessage { is_sent, kind, other: voter.into(), is_refused }];
            Some(ParsedLine { term: Some(term()?), messages, ..ParsedLine::default() })
        }
        [verb @ ("voting" | "pre-voting"), "for", "self", ..] => Some(ParsedLine {
            own_id: Some(after(words, &["id"])?.into()),
            is_about_pre_vote: verb == "pre-voting",
            ..ParsedLine::default()
        }),
        ["New", "leader", "elected", ref rest @ ..] => {
            let name = after(rest, &["payload"]).or(rest.first().copied())?;
            of_any_agent(ParsedLine::with_hint(Hint::Leader(name.into())))
        }
        ["rejecting" | "Rejecting", request, ..] if line.contains("since we have a leader") => {
            let hint = Hint::Leader(address_after(&["leader"])?.into());
            Some(ParsedLine { is_about_pre_vote: request == "pre-vote", ..ParsedLine::with_hint(hint) })
        }
        ["No", "cluster", "leader", ..] => of_any_agent(ParsedLine::with_hint(Hint::NoLeader)),
        // At the log level WARN, these are the only signs of an outage.
        ["restarting" | "aborting" | "Aborting", "election" | "election.", ..] => {
            Some(ParsedLine::with_hint(Hint::NoLeader))
        }
        ["Adding" | "adding", "LAN", "server", ..] => {
            let [name, _, address] = *words.windows(3).find(|words| words[1] == "Addr")? else { return None };
            let aliases = vec![(name.into(), address.trim_start_matches("tcp/").into())];
            of_any_agent(ParsedLine { aliases, ..ParsedLine::default() })
        }
        ["Starting", "Consul" | "Nomad", "agent..." | "agent", ..]
        | ["Restored" | "restored", "from", "snapshot", ..] => {
            of_any_agent(ParsedLine { precedes_start: true, ..ParsedLine::default() })
        }
        ["initial" | "Initial", "configuration", ..] => {
            // Index 0 means an empty data directory, so the server restarts its terms.
            let term = after(words, &["index"]).and_then(number).filter(|index| *index == 0);
            Some(ParsedLine { starts: true, is_empty: term.is_some(), term, ..members(words) })
        }
        ["updating" | "Updating", "configuration", ..] => Some(members(words)),
        ["heartbeat" | "Heartbeat", "timeout", ..] if line.contains("starting election") => with_symptom(
            SymptomKind::ElectionTimeout,
            address_after(&["last-leader-addr", "last-leader", "from"]),
        ),
        ["heartbeat", "timeout", "reached", "not", "part", ..] => Some(ParsedLine::with_hint(Hint::NoLeader)),
        ["failed" | "Failed", "to", "contact", "quorum", ..] => with_symptom(SymptomKind::NoMajority, None),
        ["failed", "to", "contact", ..] if let Some(peer) = after(words, &["server-id"]) => {
            with_symptom(SymptomKind::LosesPeer, Some(peer))
        }
        ["failed" | "Failed", "to", "contact", peer, "in", ..] => {
            with_symptom(SymptomKind::LosesPeer, Some(peer))
        }
        ["starting", "leadership", "transfer", ..] => {
            let target = Some(after(words, &["id"])?).filter(|id| !["<nil>", "null"].contains(id));
            with_symptom(SymptomKind::TransfersLeadership, target)
        }
        // Nomad's former leader writes this when the transfer is complete.
        ["transferred", "leadership", ..] => Some(ParsedLine {
            server: Some(address_after(&["from_peer_addr"])?.into()),
            ..with_symptom(SymptomKind::TransfersLeadership, address_after(&["to_peer_addr"]))?
        }),
        ["marked", "as", "sealed", ..] => with_symptom(SymptomKind::Sealed, None),
        ["stepping", "down", "from", "active", "operation", ..] => {
            with_symptom(SymptomKind::TransfersLeadership, None)
        }
        // Unrelated programs in the same journal say these too.
        ["cluster", "leadership", "acquired", ..] => of_any_agent(ParsedLine::confirming(Role::Leader)),
        ["cluster", "leadership", "lost", ..] => of_any_agent(ParsedLine::confirming(Role::Follower)),
        ["shutting" | "Shutting", "down", "server", ..] => {
            of_any_agent(with_symptom(SymptomKind::Stops, None)?)
        }
        ["leadership", "lost", "stopping", "active", ..] => Some(ParsedLine::confirming(Role::Follower)),
        ["Vault", "shutdown", "triggered", ..] => {
            Some(ParsedLine { is_shutdown_banner: true, ..with_symptom(SymptomKind::Stops, None)? })
        }
        _ => None,
    }
}

/// The values of the fields with these names. The word after an empty field is no value, but the name of the
/// next field, or a column that a tool has added.
fn values<'a>(line: &str, words: &[&'a str], names: &[&str]) -> Vec<&'a str> {
    let is_value = |pair: &&[&str]| {
        let between = &line[offset(line, pair[0]) + pair[0].len()..offset(line, pair[1])];
        let is_empty = between.starts_with('=') && between.contains(' ');
        !is_empty && !between.contains([',', ';', '\t', ')', '}'])
    };
    words.windows(2).filter(|pair| names.contains(&pair[0])).filter(is_value).map(|pair| pair[1]).collect()
}

/// An IPv6 address is not returned, because `words` has taken it apart.
fn address<'a>(line: &str, words: &[&'a str], names: &[&str]) -> Option<&'a str> {
    values(line, words, names).into_iter().find(|value| is_address(value) && value.matches(':').count() == 1)
}

/// The ID and the address of a leader, if the line has both.
fn leader_alias<'a>(line: &str, words: &[&'a str]) -> Option<(Name<'a>, Name<'a>)> {
    let address = address(line, words, &["leader", "leader-address", "last-leader-addr"])?;
    let id = *values(line, words, &["leader-id", "last-leader-id"]).first()?;
    Some((id.into(), address.into()))
}

/// Parses a configuration. Votes name a server by ID and other lines by address, so each ID becomes an
/// alias.
fn members<'a>(words: &[&'a str]) -> ParsedLine<'a> {
    let mut parsed = ParsedLine::default();
    let mut has_vote = false;
    let mut id = "";
    for &word in words {
        if let Some(suffrage) = word.strip_prefix("Suffrage:") {
            has_vote = suffrage == "Voter";
        } else if let Some(word) = word.strip_prefix("ID:") {
            id = word;
        } else if let Some(address) = word.strip_prefix("Address:") {
            parsed.aliases.push((id.into(), address.into()));
            parsed.voters.extend(has_vote.then(|| Name::from(address)));
        }
    }
    parsed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_is_read_whatever_its_logger_is_called() {
        for message in [
            r#"entering candidate state: node="Node at shop1:7000 [Candidate]" term=2"#,
            "heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=",
            "election won: term=2 tally=2",
            "vote granted: from=shop2 term=2 tally=2",
            "failed to contact quorum of nodes, stepping down",
            "initial configuration: index=0 servers=[]",
            r#"initial configuration","index":0,"servers":"[]""#,
            r#"vote granted","@timestamp":"10:00:00","from":"shop2","tally":2,"term":2"#,
            r#"failed to contact","@timestamp":"10:00:00","server-id":"shop2""#,
            "Election won. Tally: 2",
            r#"Heartbeat timeout from "" reached, starting election"#,
        ] {
            let [usual, renamed] = ["raft", "shop1"].map(|logger| format!("[INFO]  {logger}: {message}"));
            assert!(read(&usual).is_some() && read(&renamed) == read(&usual), "{message}");
        }
        for unrelated in
            ["game: entering leader state", "poll: election won: term=2", "db: restored from snapshot"]
        {
            assert_eq!(read(unrelated), None);
        }
    }

    #[test]
    fn old_and_new_messages_parse_alike() {
        let role = |role, term| ParsedLine {
            server: Some("10.0.0.1:8300".into()),
            role: Some(role),
            term,
            hint: (role == Role::Candidate).then_some(Hint::Campaigns),
            ..ParsedLine::default()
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
            assert_eq!(ParsedLine { program: None, ..read(line).expect(line) }, expected, "{line}");
        }
        for line in [
            "[DEBUG] raft: Vote granted from n2 in term 3. Tally: 2",
            "[DEBUG] raft: vote granted: from=n2 term=3 tally=2",
        ] {
            let parsed = read(line).expect("a vote");
            assert_eq!((parsed.term, parsed.messages[0].other.as_ref()), (Some(3), "n2"), "{line}");
        }
    }

    #[test]
    fn a_configuration_maps_ids_to_addresses() {
        let line = r#"raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:n1 Address:10.0.0.1:8300} {Suffrage:Nonvoter ID:n2 Address:10.0.0.2:8300}]""#;
        let parsed = read(line).expect("a start");
        assert!(parsed.starts);
        assert_eq!(parsed.voters, ["10.0.0.1:8300"]);
        assert_eq!(parsed.aliases[1], ("n2".into(), "10.0.0.2:8300".into()));
    }
}
