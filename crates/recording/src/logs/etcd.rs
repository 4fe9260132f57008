//! Parses the logs of etcd and of other programs that use [its Raft
//! library](https://github.com/etcd-io/raft) or TiKV's port of it. It covers the log messages used from
//! 2015 to 2026.

use model::frame::{MessageKind, Role};

use super::{Name, Passed, Said, after, lasts, number, words};
use crate::event::{Trouble, TroubleKind};

/// Parses lines such as `8e9e05c52164 became leader at term 2`.
pub fn read(line: &str) -> Option<Said<'_>> {
    // Most lines are irrelevant, so reject them cheaply before splitting into words.
    const MARKS: [&str; 9] = [
        "term",
        "voters",
        "MsgTimeoutNow",
        "quorum is not active",
        "heartbeat on time",
        "sync",
        "took too long",
        "peer",
        "shutting down",
    ];
    if !MARKS.iter().any(|mark| line.contains(mark)) {
        return None;
    }
    let words = words(line);
    let said = (0..words.len()).find_map(|nth| election(&words, nth)).or_else(|| trouble(line, &words))?;
    // TiKV and CockroachDB run one Raft group per shard, written as `region_id=7` or `r7/3:/Table/53`.
    let range = words.iter().find_map(|word| {
        let (range, _) = word.split_once('/')?;
        range.strip_prefix('r')?.parse::<u64>().ok().map(|_| range)
    });
    Some(Said { group: after(&words, &["region_id", "region"]).or(range), ..said })
}

/// Parses an election message whose verb is the word at `nth`.
fn election<'a>(words: &[&'a str], nth: usize) -> Option<Said<'a>> {
    let (before, rest) = words.split_at(nth);
    let server = || subject(before).or_else(|| after(words, &["raft_id"]));
    let about = |said: Said<'a>| Some(Said { server: Some(server()?.into()), ..said });
    let at = |term: &str, said: Said<'a>| about(Said { term: Some(number(term)?), ..said });
    let at_term = |said| at(rest.windows(3).find(|words| words[..2] == ["at", "term"])?[2], said);
    let hears = |kind: &str, voter: &'a str, is_refused| {
        let (is_sent, kind) = (false, kinds(kind.trim_end_matches("Resp"))?.1);
        at_term(Said {
            messages: vec![Passed { is_sent, kind, other: voter.into(), is_refused }],
            ..Said::default()
        })
    };
    // A logged reply implies that the request was received.
    let answers = |kind: &str, candidate: &'a str, is_refused| {
        let (request, answer) = kinds(kind)?;
        let passed =
            |is_sent, kind, is_refused| Passed { is_sent, kind, other: candidate.into(), is_refused };
        let messages = vec![passed(false, request, false), passed(true, answer, is_refused)];
        at_term(Said { messages, ..Said::default() })
    };
    let follows = |leader: &'a str| Said { leader: Some(leader.into()), ..Said::default() };
    let is_troubled = |kind: TroubleKind, other: Option<&'a str>| {
        let trouble = Trouble { kind, lasts: None, other: other.map(Name::from) };
        about(Said { trouble: Some(trouble), ..Said::default() })
    };
    match *rest {
        ["became", role, "at", "term", term, ..] => {
            at(term, Said { role: Some(self::role(role)?), ..Said::default() })
        }
        ["newRaft", server, "peers", ref rest @ ..] => {
            let peers = rest.iter().take_while(|word| **word != "term").map(|peer| Name::from(*peer));
            let (term, voters) = (number(after(rest, &["term"])?), peers.collect());
            let role = Some(Role::Follower);
            Some(Said { server: Some(server.into()), starts: true, role, term, voters, ..Said::default() })
        }
        ["sent", kind, "request", "to", other, ..] => {
            let kind = kinds(kind)?.0;
            let role = if kind == MessageKind::Vote { Role::Candidate } else { Role::PreCandidate };
            let messages = vec![Passed { is_sent: true, kind, other: other.into(), is_refused: false }];
            at_term(Said { role: Some(role), messages, ..Said::default() })
        }
        ["cast", kind, "for", candidate, ..] => answers(kind, candidate, false),
        ["voted", "for", candidate, ..] => answers("vote", candidate, false),
        ["rejected", kind, "from", candidate, ..] => answers(kind, candidate, true),
        ["received", "MsgTimeoutNow", "from", leader, ..] => is_troubled(TroubleKind::IsAsked, Some(leader)),
        ["received", kind, "from", voter, ..] => hears(kind, voter, false),
        ["received", kind, "rejection", "from", voter, ..] => hears(kind, voter, true),
        // Only a leader sends these messages. Its term follows its ID.
        ["received", "a", "MsgApp" | "MsgHeartbeat" | "MsgSnap", "message", ..] => {
            let from = rest.iter().position(|word| *word == "from")?;
            let [_, leader, "term", term, ..] = rest[from..] else { return None };
            at(term, Said { role: Some(Role::Follower), ..follows(leader) })
        }
        ["elected", "leader", leader, "at", "term", term, ..] => at(term, follows(leader)),
        ["changed", "leader", "from", before, "to", leader, "at", "term", term, ..] => {
            let trouble = Trouble { kind: TroubleKind::LosesLeader, lasts: None, other: Some(before.into()) };
            at(term, Said { trouble: Some(trouble), ..follows(leader) })
        }
        ["lost", "leader", leader, "at", "term", ..] => is_troubled(TroubleKind::LosesLeader, Some(leader)),
        ["is", "starting", "a", "new", "election", ..] => is_troubled(TroubleKind::Silence, None),
        ["starts", "to", "transfer", "leadership", "to", other, ..] => {
            is_troubled(TroubleKind::HandsOver, Some(other))
        }
        ["stepped", "down", "to", "follower", "since", "quorum", ..] => {
            is_troubled(TroubleKind::NoMajority, None)
        }
        // This message prints IDs in decimal; all others use hexadecimal.
        ["switched", "to", "configuration", "voters", ref rest @ ..] => {
            let voters =
                rest.iter().map_while(|voter| Some(format!("{:x}", voter.parse::<u64>().ok()?).into()));
            about(Said { voters: voters.collect(), ..Said::default() })
        }
        _ => None,
    }
}

/// Parses a line about disk or network problems or a shutdown. These rarely name the server that logs
/// them.
fn trouble<'a>(line: &str, words: &[&'a str]) -> Option<Said<'a>> {
    let has = |text: &str| line.contains(text);
    let (kind, lasts) = match () {
        () if has("heartbeat on time") => {
            (TroubleKind::LateHeartbeat, Some(lasts(words, &["exceeded-duration", "for"])?))
        }
        () if has("slow fdatasync") => (TroubleKind::SlowDisk, Some(lasts(words, &["took"])?)),
        () if has("sync duration of") => (TroubleKind::SlowDisk, Some(lasts(words, &["of"])?)),
        () if has("took too long") => (TroubleKind::SlowRequest, Some(lasts(words, &["took", "long"])?)),
        () if has("lost TCP streaming") || has("lost the TCP streaming") || has("became inactive") => {
            (TroubleKind::LosesPeer, None)
        }
        () if has("signal; shutting down") || has("signal, shutting down") => (TroubleKind::Stops, None),
        () => return None,
    };
    let peer =
        after(words, &["remote-peer-id", "peer-id", "peer"]).filter(|_| kind == TroubleKind::LosesPeer);
    let server = after(words, &["local-member-id"]).map(Name::from);
    let trouble = Some(Trouble { kind, lasts, other: peer.map(Name::from) });
    Some(Said { server, trouble, ..Said::default() })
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
        "MsgVote" | "vote" => Some((MessageKind::Vote, MessageKind::VoteAnswer)),
        "MsgPreVote" => Some((MessageKind::PreVote, MessageKind::PreVoteAnswer)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Until 2016, `MsgVote` was logged as `vote`.
    #[test]
    fn old_and_new_sentences_say_the_same() {
        let said = |line| read(line).unwrap_or_else(|| panic!("{line}"));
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
            assert_eq!(said(old), said(new), "{old}");
        }
    }

    #[test]
    fn a_range_of_cockroachdb_is_a_raft() {
        let line = "I260301 10:00:00.123456 99 raft.go:890 [n1,s1,r5/2:/Table/53] 1 became leader at term 7";
        let said = read(line).expect("a leader");
        assert_eq!((said.server.as_deref(), said.group), (Some("1"), Some("r5")));
    }
}
