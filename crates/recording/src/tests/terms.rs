//! Tests which term a server of a vendor log is shown in.

use super::maintenance::{log, plain};
use super::*;

const TIMEOUT: &str = "heartbeat timeout reached, starting election";
const RETRY: &str = "Election timeout reached, restarting election";
const FOLLOWS: &str = "entering follower state";
const FOR_4: &str = "entering candidate state: term=4";
const FOR_5: &str = "entering candidate state: term=5";
const PASSES: &str = "pre-vote successful, starting election: term=4 tally=2";

/// Writes one line per second in the given minute.
fn in_minute(minute: u32, messages: &[&str]) -> String {
    let line = |(second, message)| log(&[&format!("{minute:02}:{second:02} {message}")], plain);
    messages.iter().enumerate().map(line).collect()
}

fn leader_of_term_3(has_pre_votes: bool) -> String {
    let pre_vote = if has_pre_votes { "pre-vote successful, starting election: term=3 tally=2" } else { "" };
    in_minute(0, &["entering candidate state: term=3", pre_vote, "election won: term=3 tally=2"])
}

/// The term of each server at the end, if it is known.
fn last_terms(files: &[String]) -> Vec<Option<u64>> {
    let named =
        |(nth, text): (usize, &String)| File { name: format!("{nth}.log"), bytes: text.clone().into() };
    let mut recording = Recording::open(&files.iter().enumerate().map(named).collect::<Vec<_>>()).unwrap();
    let at = recording.run().end();
    let frame = frame(&mut recording, ToWorker::Seek { at });
    frame.servers.iter().map(|server| frame.known_term(server)).collect()
}

#[test]
fn a_pre_vote_never_raises_the_term() {
    let cases: [(bool, &[&str], u64); 10] = [
        (false, &[FOLLOWS, FOR_4, FOR_4, FOLLOWS], 3),
        (false, &[FOR_4, "pre-voting for self: term=4 id=b"], 3),
        (true, &[FOLLOWS, TIMEOUT, FOR_4, FOLLOWS], 3),
        (true, &[TIMEOUT, FOR_4, RETRY], 3),
        (true, &[TIMEOUT, FOR_4, PASSES, RETRY, FOR_5], 4),
        // These are elections.
        (true, &[TIMEOUT, FOR_4, RETRY, FOR_4, PASSES], 4),
        (true, &[TIMEOUT, FOR_4, "voting for self: term=4 id=b"], 4),
        (false, &[TIMEOUT, FOR_4, FOLLOWS], 4),
        // A server with an older version has no pre-votes, and neither has a transfer.
        (true, &[TIMEOUT, FOR_4, RETRY, FOR_5], 5),
        (true, &[TIMEOUT, "entering candidate state: term=3", FOLLOWS, FOR_4, FOLLOWS], 4),
    ];
    for (has_pre_votes, lines, term) in cases {
        let files = [leader_of_term_3(has_pre_votes), in_minute(1, lines)];
        assert_eq!(last_terms(&files)[1], Some(term), "{lines:?}");
    }
}

#[test]
fn a_term_that_the_files_do_not_show_is_unknown() {
    let never_campaigns = in_minute(0, &[FOLLOWS]);
    let campaigned_long_ago = in_minute(0, &["entering candidate state: term=2", "", "", FOLLOWS]);
    assert_eq!(
        last_terms(&[leader_of_term_3(false), never_campaigns, campaigned_long_ago]),
        [Some(3), None, None]
    );
    assert_eq!(last_terms(&[in_minute(0, &["entering leader state"])]), [None]);

    assert_eq!(last_terms(&[in_minute(0, &["a1 became follower at term 0"])]), [Some(0)]);
    assert_eq!(last_terms(&[line(0, "A follower 0 A 0 0")]), [Some(0)]);
}
