//! Checks what an English sentence claims against the servers' state in a frame.

use model::frame::{EntryKind, Frame, Role, Server};

/// Checks a sentence against a frame. It gets the words that stand for the `_` in the pattern.
pub type Claim = fn(&Frame, &[&str]) -> bool;

pub fn number(word: &str) -> usize {
    word.parse().expect("a number")
}

pub fn server<'a>(frame: &'a Frame, letter: &str) -> &'a Server {
    let found = frame.servers.iter().find(|server| server.id.to_string() == letter);
    found.unwrap_or_else(|| panic!("{letter} is not drawn at {:?}", frame.step))
}

pub fn running(frame: &Frame) -> impl Iterator<Item = &Server> {
    frame.servers.iter().filter(|server| server.role != Role::Down && !server.paused)
}

pub fn leaders(frame: &Frame) -> impl Iterator<Item = &Server> {
    frame.servers.iter().filter(|server| server.role == Role::Leader)
}

pub fn is_newest_leader(frame: &Frame, letter: &str) -> bool {
    let named = server(frame, letter);
    named.role == Role::Leader && leaders(frame).all(|leader| leader.term <= named.term)
}

pub fn purchases(server: &Server) -> impl Iterator<Item = u64> {
    server.log.iter().filter(|entry| entry.kind == EntryKind::Buy).map(|entry| entry.index)
}

/// The words in the places of `_`, if the sentence begins with the pattern. A final `_` takes the rest.
pub fn matches<'a>(pattern: &str, sentence: &'a str) -> Option<Vec<&'a str>> {
    let mut parts = pattern.split('_');
    let (mut rest, mut found) = (sentence.strip_prefix(parts.next()?)?, Vec::new());
    for part in parts {
        let end = rest
            .find(|letter: char| !part.is_empty() && !letter.is_alphanumeric() && letter != '–')
            .unwrap_or(rest.len());
        found.push(&rest[..end]);
        rest = rest[end..].strip_prefix(part)?;
    }
    Some(found)
}

/// Whether a sentence names a position in a log, which the Story view does not show.
pub fn names_index(sentence: &str) -> bool {
    let words: Vec<String> = sentence.to_lowercase().split(' ').map(str::to_string).collect();
    words.windows(2).any(|pair| {
        ["entry", "entries", "index", "record"].contains(&pair[0].as_str())
            && pair[1].starts_with(|it: char| it.is_ascii_digit())
    })
}

// The claims that both headlines and episodes make. The first blank of their patterns is a server.

pub fn is_down(frame: &Frame, blanks: &[&str]) -> bool {
    server(frame, blanks[0]).role == Role::Down
}

pub fn is_up(frame: &Frame, blanks: &[&str]) -> bool {
    server(frame, blanks[0]).role != Role::Down
}

pub fn is_pre_candidate(frame: &Frame, blanks: &[&str]) -> bool {
    server(frame, blanks[0]).role == Role::PreCandidate
}

pub fn is_campaigning(frame: &Frame, blanks: &[&str]) -> bool {
    server(frame, blanks[0]).role == Role::Candidate
}

/// The server leads, and has an uncommitted purchase.
pub fn is_copying(frame: &Frame, blanks: &[&str]) -> bool {
    let leader = server(frame, blanks[0]);
    leader.role == Role::Leader && purchases(leader).any(|index| index > leader.commit_index)
}

/// The second blank is the number of the request.
pub fn has_cached_reply(frame: &Frame, blanks: &[&str]) -> bool {
    let id = server(frame, blanks[0]).id;
    let request = number(blanks[1]) as u64;
    frame.answers.iter().any(|saved| saved.server == id && saved.number == request)
}
