//! The text of the headline above the stage: one sentence about the current step or state, and one that
//! explains it. The simulation picks the headline, and this module picks the wording.

use model::frame::{Frame, HeadlineKind, Line, Stuck};
use model::ids::{ClientId, ServerId};
use model::words::{Args, Words, plain};

use super::labels::args;

/// The frame's headline and its explanation.
pub fn headline(frame: &Frame, words: &Words) -> Option<[String; 2]> {
    let (kind, _) = frame.headline.as_ref()?;
    if let HeadlineKind::Event(line) = kind {
        return Some(of_line(line, words));
    }
    let mut requests = frame.clients.iter().flat_map(|client| &client.requests);
    let has_had_leader = frame.servers.iter().any(|server| server.last_index > 0);
    let key = match *kind {
        HeadlineKind::Elected { .. } if !requests.any(|request| request.answer.is_some()) => "first-leader",
        HeadlineKind::PreVote { .. } if has_had_leader && crate::cluster::leader(frame).is_none() => {
            "leader-gone"
        }
        HeadlineKind::Sold { is_saved: false, .. } => "sold-unsaved",
        HeadlineKind::Sold { have: 1, .. } => "sold-alone",
        HeadlineKind::Stuck(Stuck::FewRunning { running: 0, .. }) => "none-running",
        HeadlineKind::Stuck(Stuck::LogBehind { only: None }) => "logs-behind",
        _ => kind.name(),
    };
    let args = values(kind, words);
    Some(["headline", "headline-detail"].map(|table| words.fill(&format!("{table}.{key}"), &args)))
}

/// A line of the event list as a sentence. Faults come with an explanation.
pub fn of_line(line: &Line, words: &Words) -> [String; 2] {
    let detail = words.get(&format!("event-detail.{}", line.kind)).unwrap_or_default();
    let text = plain(words.fill(&line.text, &line.args));
    [words.fill("headline.event", &args([("line", text)])), detail.to_string()]
}

fn values(kind: &HeadlineKind, words: &Words) -> Args {
    use HeadlineKind as Kind;
    let name = |client: ClientId| ("client", plain(words.name(&client.owner().name())));
    let letter = |server: ServerId| ("server", plain(server));
    match *kind {
        Kind::Sends { client, number, server }
        | Kind::Retries { client, number, server }
        | Kind::FromCache { client, number, server } => {
            args([name(client), letter(server), ("number", plain(number))])
        }
        Kind::RequestLost { client, server } | Kind::TurnedAway { client, server } => {
            args([name(client), letter(server)])
        }
        Kind::Redirected { client, server, leader } => {
            args([name(client), letter(server), ("leader", plain(leader))])
        }
        Kind::Copying { leader: server }
        | Kind::Silence { leader: server }
        | Kind::Elected { leader: server }
        | Kind::Heartbeats { leader: server }
        | Kind::Alone { leader: server }
        | Kind::Crashed { server }
        | Kind::LeaderCrashed { server }
        | Kind::PreVote { server }
        | Kind::Campaign { server }
        | Kind::Back { server }
        | Kind::OldLeader { server }
        | Kind::Stuck(Stuck::LogBehind { only: Some(server) }) => args([letter(server)]),
        Kind::Served { client }
        | Kind::ReplyLost { client }
        | Kind::Replying { client }
        | Kind::Waiting { client }
        | Kind::NoAnswer { client }
        | Kind::ChargedOnce { client }
        | Kind::PaidTwice { client }
        | Kind::SaleLost { client } => args([name(client)]),
        Kind::Sold { leader, have, of, .. } => {
            args([letter(leader), ("have", plain(have)), ("of", plain(of))])
        }
        Kind::Stuck(Stuck::FewRunning { running, of }) => {
            args([("running", plain(running)), ("of", plain(of))])
        }
        Kind::Stuck(Stuck::NoMajority { together }) => args([("together", plain(together))]),
        Kind::NoLeader | Kind::SplitVote | Kind::Stuck(_) | Kind::Event(_) => Args::new(),
    }
}

/// Splits a text into sentences, so that the page can break lines between sentences instead of within
/// them.
pub fn sentences(text: &str) -> Vec<&str> {
    let is_end = |at: &usize| text[..*at].ends_with(['.', '?', '!']);
    let spaces = text.match_indices(' ').map(|(at, _)| at).filter(is_end);
    let starts = std::iter::once(0).chain(spaces.clone().map(|at| at + 1));
    let all = starts.zip(spaces.chain([text.len()])).map(|(start, end)| &text[start..end]);
    all.filter(|sentence| !sentence.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::{frame, words};
    use model::time::Time;

    #[test]
    fn headline_includes_names_and_counts() {
        let sentence_of = |kind: &HeadlineKind, lang| {
            let frame = Frame { headline: Some((kind.clone(), Time::ZERO)), ..frame() };
            headline(&frame, &words(lang)).expect("it has one")[0].clone()
        };
        let sold = HeadlineKind::Sold { leader: ServerId::new(0), index: 3, have: 3, of: 5, is_saved: true };
        assert_eq!(sentence_of(&sold, "en"), "A knows that 3 of 5 saved it. It is committed.");
        assert_eq!(sentence_of(&sold, "ko"), "A가 5대 중 3대의 저장을 확인해 커밋했습니다.");
        let twice = HeadlineKind::PaidTwice { client: ClientId::of_customer(1) };
        assert_eq!(sentence_of(&twice, "en"), "Cheolsu paid more than once for one order.");
    }

    #[test]
    fn text_splits_into_sentences() {
        assert_eq!(sentences("“Not me. Ask A.”"), ["“Not me.", "Ask A.”"]);
        assert_eq!(sentences("99 of 100 within 1.5 ms"), ["99 of 100 within 1.5 ms"]);
        assert!(sentences("").is_empty());
    }
}
