//! Parses the logs of etcd and of other programs that use [its Raft
//! library](https://github.com/etcd-io/raft) or TiKV's port of it. It covers the log messages used from
//! 2015 to 2026.

use model::frame::{MessageKind, Role};

use super::{Kind, Name, ParsedLine, VoteMessage, after, duration_after, list_after, number, offset, words};
use crate::event::{Hint, Symptom, SymptomKind};

/// Parses lines such as `8e9e05c52164 became leader at term 2`, and tells the products apart.
pub(super) fn read(line: &str) -> Option<(Kind, ParsedLine<'_>)> {
    // Most lines are irrelevant, so reject them cheaply before splitting into words.
    const KEYWORDS: [&str; 12] = [
        "forcing restart",
        "term",
        "new election",
        "no leader",
        "voters",
        "MsgTimeoutNow",
        "quorum is not active",
        "heartbeat on time",
        "sync",
        "took too long",
        "peer",
        "shutting down",
    ];
    if !KEYWORDS.iter().any(|keyword| line.contains(keyword)) {
        return None;
    }
    let words = words(line);
    // These lines quote a client's keys and values, which can contain any text.
    if line.contains("request")
        && (line.contains("request took too long") || line.contains("\" took too long"))
    {
        let symptom = Symptom {
            kind: SymptomKind::SlowRequest,
            duration_us: Some(duration_after(&words, &["took", "long"])?),
            other: None,
        };
        return Some((Kind::Etcd, ParsedLine { symptom: Some(symptom), ..ParsedLine::default() }));
    }
    if line.contains("trace[") || line.contains("request stats") {
        return None;
    }
    if line.contains("forcing restart member") || line.contains("forcing restart of member") {
        let server =
            after(&words, &["local-member-id", "member"]).and_then(|id| subject(&[id])).map(Name::from);
        return Some((Kind::Etcd, ParsedLine { server, is_forced: true, ..ParsedLine::default() }));
    }
    let Some(parsed) = (0..words.len()).find_map(|nth| parse_election(line, &words, nth)) else {
        return Some((Kind::Etcd, symptom(line, &words)?));
    };
    // TiKV and CockroachDB run one Raft group per shard, written as `region_id=7`, `r7/3:/Table/53` or,
    // until 2016, `range=7` and `group 7`.
    let number_after = |names: &[&str]| after(&words, names).filter(|word| number(word).is_some());
    let range = words.iter().find_map(|word| {
        let (range, _) = word.split_once('/')?;
        range.strip_prefix('r')?.parse::<u64>().ok().map(|_| range)
    });
    let (region, range) = (number_after(&["region_id", "region"]), range.or(number_after(&["range"])));
    let kind = match () {
        () if region.is_some() || words.contains(&"raft_id") => Kind::TiKv,
        () if range.is_some() => Kind::CockroachDb,
        () => Kind::Etcd,
    };
    let group = region.or(range).or(number_after(&["group"])).or_else(|| named_group(line, &words));
    Some((kind, ParsedLine { group, ..parsed }))
}

/// The value of a field such as Hyperledger Fabric's `channel=sales`. A `region` that is a word is a place.
fn named_group<'a>(line: &'a str, words: &[&'a str]) -> Option<&'a str> {
    let around = |word: &str| line.split_at(offset(line, word));
    let is_field = |word: &str| {
        let (before, rest) = around(word);
        let has_value = before.ends_with('[') && rest[word.len()..].starts_with(' ')
            || rest[word.len()..].trim_start_matches(['\\', '"']).starts_with(['=', ':']);
        has_value && {
            let key = word.to_lowercase().replace(['_', '-', '.'], "");
            let name = key.trim_start_matches("raft").trim_end_matches("id").trim_end_matches("name");
            key == "regionid" || ["channel", "group", "shard", "partition", "range"].contains(&name)
        }
    };
    let value = words.windows(2).find(|pair| is_field(pair[0]))?[1];
    let (before, rest) = around(value);
    if before.ends_with('"') { rest.split(['"', '\\']).next() } else { Some(value) }
}

/// Parses an election message whose verb is the word at `nth`.
fn parse_election<'a>(line: &str, words: &[&'a str], nth: usize) -> Option<ParsedLine<'a>> {
    let (before, rest) = words.split_at(nth);
    let server = || after(words, &["raft_id"]).or_else(|| subject(before));
    let about = |parsed: ParsedLine<'a>| Some(ParsedLine { server: Some(server()?.into()), ..parsed });
    let at = |term: &str, parsed: ParsedLine<'a>| about(ParsedLine { term: Some(number(term)?), ..parsed });
    let at_term = |parsed| at(rest.windows(3).find(|words| words[..2] == ["at", "term"])?[2], parsed);
    let received_reply = |kind: &str, voter: &'a str, is_refused| {
        let (is_sent, kind) = (false, kinds(kind.trim_end_matches("Response").trim_end_matches("Resp"))?.1);
        at_term(ParsedLine {
            messages: vec![VoteMessage { is_sent, kind, other: voter.into(), is_refused }],
            ..ParsedLine::default()
        })
    };
    // A logged reply implies that the request was received.
    let sent_reply = |kind: &str, candidate: &'a str, is_refused| {
        let (request, answer) = kinds(kind)?;
        let vote_message =
            |is_sent, kind, is_refused| VoteMessage { is_sent, kind, other: candidate.into(), is_refused };
        let messages = vec![vote_message(false, request, false), vote_message(true, answer, is_refused)];
        at_term(ParsedLine { messages, ..ParsedLine::default() })
    };
    // TiKV's library says "vote" for a pre-vote too, and gives the kind in a separate field.
    let tikv_kind = || words.iter().copied().find(|word| word.starts_with("MsgRequest"));
    let follows = |leader: &'a str| ParsedLine {
        leader: Some(leader.into()),
        ..ParsedLine::with_hint(Hint::Leader(leader.into()))
    };
    let with_symptom = |kind, other| about(ParsedLine::default().with_symptom(kind, other));
    let hears_leader = |leader, term| {
        at(
            term,
            ParsedLine { role: Some(Role::Follower), ..follows(leader) }
                .with_symptom(SymptomKind::NewerTerm, None),
        )
    };
    match *rest {
        ["became", role, "at", "term", term, ..] => {
            let role = self::role(role)?;
            let hint = matches!(role, Role::Candidate | Role::PreCandidate).then_some(Hint::Campaigns);
            at(term, ParsedLine { role: Some(role), hint, ..ParsedLine::default() })
        }
        ["newRaft", ..] if words.contains(&"raft_id") => {
            let term = rest.windows(3).find(|words| words[0] != "last" && words[1] == "term")?[2];
            at(term, ParsedLine { starts: true, role: Some(Role::Follower), ..ParsedLine::default() })
        }
        ["newRaft", server, "peers", ref rest @ ..] => {
            let peers = rest.iter().take_while(|word| **word != "term").map(|peer| Name::from(*peer));
            let (term, voters) = (number(after(rest, &["term"])?), peers.collect());
            let role = Some(Role::Follower);
            Some(ParsedLine {
                server: Some(server.into()),
                starts: true,
                role,
                term,
                voters,
                ..ParsedLine::default()
            })
        }
        ["sent", kind, "request", "to", other, ..] => {
            let kind = kinds(kind)?.0;
            let role = if kind == MessageKind::Vote { Role::Candidate } else { Role::PreCandidate };
            let messages = vec![VoteMessage { is_sent: true, kind, other: other.into(), is_refused: false }];
            at_term(ParsedLine { role: Some(role), messages, ..ParsedLine::default() })
        }
        ["cast", "vote", "for", candidate, ..] => sent_reply(tikv_kind()?, candidate, false),
        ["rejected", "vote", "from", candidate, ..] => {
            sent_reply(tikv_kind().unwrap_or("vote"), candidate, true)
        }
        ["cast", kind, "for", candidate, ..] => sent_reply(kind, candidate, false),
        ["voted", "for", candidate, ..] => sent_reply("vote", candidate, false),
        ["rejected", kind, "from", candidate, ..] => sent_reply(kind, candidate, true),
        ["received", "MsgTimeoutNow", "from", leader, ..] => {
            with_symptom(SymptomKind::AskedToLead, Some(leader))
        }
        ["received", kind, "from", voter, ..] => received_reply(kind, voter, false),
        ["received", kind, "rejection", "from", voter, ..] => received_reply(kind, voter, true),
        // Only a leader sends these messages. Its term follows its ID.
        ["received", "a", "MsgApp" | "MsgHeartbeat" | "MsgSnap", "message", ..] => {
            let from = rest.iter().position(|word| *word == "from")?;
            let [_, leader, "term", term, ..] = rest[from..] else { return None };
            hears_leader(leader, term)
        }
        ["received", "a", "message", "with", "higher", "term", "from", leader, ..]
            if ["MsgAppend", "MsgHeartbeat", "MsgSnapshot"].iter().any(|kind| line.contains(kind))
                && !line.contains("Response") =>
        {
            hears_leader(leader, after(rest, &["message_term"])?)
        }
        ["received", "a", _, "message", "with", "higher", ..]
        | ["received", "a", "message", "with", "higher", ..] => with_symptom(SymptomKind::NewerTerm, None),
        ["no", "leader", "at", "term", ..] => about(ParsedLine::with_hint(Hint::NoLeader)),
        ["elected", "leader", leader, "at", "term", term, ..] => at(term, follows(leader)),
        ["changed", "leader", "from", before, "to", leader, "at", "term", term, ..] => {
            if server() == Some(before) {
                return at(term, ParsedLine { hint: Some(Hint::StepsDown), ..follows(leader) });
            }
            at(term, follows(leader).with_symptom(SymptomKind::LosesLeader, Some(before)))
        }
        ["lost", "leader", leader, "at", "term", ..] if server() == Some(leader) => {
            about(ParsedLine { hint: Some(Hint::StepsDown), ..ParsedLine::confirming(Role::Follower) })
        }
        ["lost", "leader", leader, "at", "term", ..] => with_symptom(SymptomKind::LosesLeader, Some(leader)),
        ["is", "starting", "a", "new", "election", ..] | ["starting", "a", "new", "election", ..] => {
            with_symptom(SymptomKind::ElectionTimeout, None)
        }
        ["starts", "to", "transfer", "leadership", "to", other, ..] => {
            with_symptom(SymptomKind::TransfersLeadership, Some(other))
        }
        ["stepped", "down", "to", "follower", "since", "quorum", ..] => {
            with_symptom(SymptomKind::NoMajority, None)
        }
        // This message prints IDs in decimal; all others use hexadecimal.
        ["switched", "to", "configuration", "voters", ..] => {
            let voters = list_after(line, rest, "voters")
                .iter()
                .map_while(|voter| Some(format!("{:x}", voter.parse::<u64>().ok()?).into()));
            about(ParsedLine { voters: voters.collect(), ..ParsedLine::default() })
        }
        _ => None,
    }
}

/// Parses a line about disk or network problems or a shutdown. These rarely name the server that logs
/// them.
fn symptom<'a>(line: &str, words: &[&'a str]) -> Option<ParsedLine<'a>> {
    let has = |text: &str| line.contains(text);
    let (kind, duration_us) = match () {
        () if has("/health") && has("no leader") => return Some(ParsedLine::with_hint(Hint::NoLeader)),
        // Clients log this error too.
        () if has("etcdserver: no leader") => {
            return Some(ParsedLine { may_be_observer: true, ..ParsedLine::with_hint(Hint::NoLeader) });
        }
        () if has("heartbeat on time") => {
            (SymptomKind::LateHeartbeat, Some(duration_after(words, &["exceeded-duration", "for"])?))
        }
        () if has("slow fdatasync") => (SymptomKind::SlowDisk, Some(duration_after(words, &["took"])?)),
        () if has("sync duration of") => (SymptomKind::SlowDisk, Some(duration_after(words, &["of"])?)),
        () if has("took too long") => {
            (SymptomKind::SlowRequest, Some(duration_after(words, &["took", "long"])?))
        }
        () if has("lost TCP streaming") || has("lost the TCP streaming") || has("became inactive") => {
            (SymptomKind::LosesPeer, None)
        }
        () if has("signal; shutting down") || has("signal, shutting down") => (SymptomKind::Stops, None),
        () => return None,
    };
    let peer =
        after(words, &["remote-peer-id", "peer-id", "peer"]).filter(|_| kind == SymptomKind::LosesPeer);
    let server = after(words, &["local-member-id"]).map(Name::from);
    let symptom = Some(Symptom { kind, duration_us, other: peer.map(Name::from) });
    Some(ParsedLine { server, symptom, ..ParsedLine::default() })
}

/// Returns the server ID before a verb, skipping fields such as `[logterm: 1, index: 9]`.
fn subject<'a>(mut words: &[&'a str]) -> Option<&'a str> {
    while let [before @ .., "logterm" | "index" | "vote" | "term", _] = words {
        words = before;
    }
    let is_id = |word: &&&str| word.len() <= 16 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    words.last().filter(is_id).copied()
}

fn role(word: &str) -> Option<Role> {
    Some(match word {
        "leader" => Role::Leader,
        "candidate" => Role::Candidate,
        "pre-candidate" => Role::PreCandidate,
        "follower" => Role::Follower,
        _ => return None,
    })
}

/// Returns the request and reply kinds for a vote message. Until 2016, `MsgVote` was logged as `vote`.
fn kinds(word: &str) -> Option<(MessageKind, MessageKind)> {
    match word {
        "MsgVote" | "MsgRequestVote" | "vote" => Some((MessageKind::Vote, MessageKind::VoteAnswer)),
        "MsgPreVote" | "MsgRequestPreVote" => Some((MessageKind::PreVote, MessageKind::PreVoteAnswer)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Until 2016, `MsgVote` was logged as `vote`.
    #[test]
    fn old_and_new_messages_parse_alike() {
        let parsed = |line| read(line).unwrap_or_else(|| panic!("{line}"));
        for (old, new) in [
            (
                "raft: 1a [logterm: 1, index: 9] sent vote request to 2b at term 3",
                "1a [logterm: 1, index: 9] sent MsgVote request to 2b at term 3",
            ),
            (
                "raft: 1a [logterm: 1, index: 9, vote: 0] voted for 2b [logterm: 1, index: 9] at term 3",
                "1a [logterm: 1, index: 9, vote: 0] cast MsgVote for 2b [logterm: 1, index: 9] at term 3",
            ),
            ("raft: 1a received vote from 2b at term 3", "1a received MsgVoteResp from 2b at term 3"),
            (
                "etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 1.2s, to 2b)",
                r#""leader failed to send out heartbeat on time; took too long","to":"2b","heartbeat-interval":"100ms","exceeded-duration":"1.2s""#,
            ),
            (
                "wal: sync duration of 3.2s, expected less than 1s",
                r#""slow fdatasync","took":"3.2s","expected-duration":"1s""#,
            ),
        ] {
            assert_eq!(parsed(old), parsed(new), "{old}");
        }
    }

    #[test]
    fn a_field_can_name_a_raft_group_by_a_word() {
        for (field, group) in [
            ("channel=sales node=1", Some("sales")),
            ("raftGroup=sales", Some("sales")),
            ("[group sales]", Some("sales")),
            (r#"{"shard_id": "eu sales"}"#, Some("eu sales")),
            ("region=seoul", None),
            ("in a group of three", None),
        ] {
            let line = format!("1 became leader at term 2 {field}");
            assert_eq!(named_group(&line, &words(&line)), group, "{field}");
        }
    }

    #[test]
    fn a_cockroachdb_range_is_a_raft_group() {
        let line = "I260301 10:00:00.123456 99 raft.go:890 [n1,s1,r5/2:/Table/53] 1 became leader at term 7";
        let (kind, parsed) = read(line).expect("a leader");
        assert_eq!(
            (kind, parsed.server.as_deref(), parsed.group),
            (Kind::CockroachDb, Some("1"), Some("r5"))
        );
    }
}
