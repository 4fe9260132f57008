//! Words an episode's question, its answer and its hint. An answer must make sense without its question.

use model::frame::{Answer, Episode, EventKind, Frame, Question, Reading, Role, Stuck, Suggestion, Takeaway};
use model::ids::{ClientId, ServerId};
use model::words::{Args, Words, grouped, plain, word};

use crate::text::labels::{args, server_list};

pub(super) fn question(question: Question, words: &Words) -> Option<String> {
    if matches!(question, Question::Arrival | Question::Given) {
        return None;
    }
    Some(words.fill(&format!("episode.question.{}", <&str>::from(question)), &subject(question, words)))
}

/// Empty until the question is settled, like the hint.
pub(super) fn takeaway(episode: &Episode, frame: &Frame, words: &Words) -> String {
    let Some(takeaway) = episode.takeaway else { return String::new() };
    let mut all_values = subject(episode.question, words);
    all_values.extend(values(takeaway, episode.question, frame, words));
    let sentence =
        words.fill(&format!("episode.takeaway.{}", text_name(takeaway, episode, frame)), &all_values);

    // A second charge answers any question, but only one of them with "Yes".
    if matches!((episode.question, takeaway), (Question::Retry(_), Takeaway::PaidAgain { .. })) {
        return words.fill("episode.takeaway.yes", &args([("sentence", plain(sentence))]));
    }
    sentence
}

pub(super) fn hint(episode: &Episode, frame: &Frame, words: &Words) -> String {
    let Some(suggestion) = episode.suggestion else { return String::new() };
    let name = match suggestion {
        Suggestion::Crash if episode.takeaway == Some(Takeaway::Unsure) => "crash-or-retry",
        Suggestion::Retry if newest_reply(episode.question, frame) == Some(Answer::Unknown) => "no-receipt",
        _ => suggestion.into(),
    };
    words.text(&format!("episode.hint.{name}")).to_string()
}

/// The customer and the server that a question is about.
fn subject(question: Question, words: &Words) -> Args {
    let mut values = args([("name", plain(words.customer(customer(question))))]);
    if let Question::Return(server)
    | Question::Campaign(server)
    | Question::Transfer(server)
    | Question::LeaderStays(server) = question
    {
        values.extend(args([("server", plain(server))]));
    }
    values
}

fn customer(question: Question) -> ClientId {
    match question {
        Question::Request(client)
        | Question::Retry(client)
        | Question::Read(client)
        | Question::Notices(client) => client,
        _ => ClientId::of_customer(1),
    }
}

fn newest_reply(question: Question, frame: &Frame) -> Option<Answer> {
    let customer = frame.clients.iter().find(|client| client.id == customer(question))?;
    customer.requests.first()?.answer
}

fn text_name(takeaway: Takeaway, episode: &Episode, frame: &Frame) -> &'static str {
    // A crash puts an open retry to the test, and does not replace its question.
    let mut since_question = episode.lines.iter().filter(|line| line.event_number > episode.asked_by);
    let has_lost_leader =
        frame.leader().is_none() && since_question.any(|line| line.kind == EventKind::Crash);
    let asks_for_leader = episode.question == Question::Takeover || has_lost_leader;
    // `FewRunning` counts no joining or paused server, so a count of zero does not mean that all are down.
    let are_all_down = frame.servers.iter().all(|server| server.role == Role::Down);
    match takeaway {
        Takeaway::Stuck(Stuck::FewRunning { .. }) if asks_for_leader && are_all_down => "nobody-left",
        Takeaway::Stuck(Stuck::FewRunning { running, of }) if asks_for_leader && 2 * running <= of => {
            "nobody"
        }
        Takeaway::Stuck(why) => why.into(),
        Takeaway::SideCarriesOn { rival: Some(_), .. } => "two-leaders",
        Takeaway::Agree if episode.lines.iter().any(|line| line.kind == EventKind::Duplicate) => {
            "stored-once"
        }
        Takeaway::PaidOnce { newer: Some((first, last)), .. } if first < last => "paid-once-and-several-new",
        Takeaway::PaidOnce { newer: Some(_), .. } => "paid-once-and-new",
        Takeaway::Bought { count: 2.. } => "bought-several",
        Takeaway::PaidAgain { times: 2, first, last, .. } if first == last => "paid-twice",
        Takeaway::PaidAgain { times: 2, .. } => "paid-for-both",
        Takeaway::Current(Reading::SwordsInStock(_)) => "current-stock",
        Takeaway::Outdated(Reading::SwordsInStock(_)) => "outdated-stock",
        _ => takeaway.into(),
    }
}

fn values(takeaway: Takeaway, question: Question, frame: &Frame, words: &Words) -> Args {
    match takeaway {
        Takeaway::PaidOnce { number, newer } => {
            let (first, last) = newer.unwrap_or_default();
            args([("number", plain(number)), ("newer", plain(first)), ("last", plain(last))])
        }
        Takeaway::Bought { count } => args([("count", plain(count))]),
        Takeaway::PaidAgain { client, first, last, times } => args([
            ("name", plain(words.customer(client))),
            ("first", plain(first)),
            ("last", plain(last)),
            ("count", plain(times)),
        ]),
        Takeaway::Current(latest) | Takeaway::Outdated(latest) => {
            let (Reading::Balance(value) | Reading::SwordsInStock(value)) = latest;
            args([("value", plain(grouped(value)))])
        }
        Takeaway::SideCarriesOn { side, of, rival: Some(rival) } => {
            args([("count", plain(side)), ("of", plain(of)), ("server", plain(rival))])
        }
        Takeaway::Stuck(Stuck::FewRunning { running: count, of })
        | Takeaway::StaysOpen { running: count, of }
        | Takeaway::SideCarriesOn { side: count, of, .. }
        | Takeaway::SomeAgree { count, of }
        | Takeaway::Stays { heard: count, of } => args([("count", plain(count)), ("of", plain(of))]),
        Takeaway::Served { count, of } => args([("count", plain(count)), ("of", plain(of))]),
        Takeaway::Won { term } => args([("term", plain(term))]),
        Takeaway::OtherLeads { leader, term } => args([("server", plain(leader)), ("term", plain(term))]),
        Takeaway::Members => {
            let members: Vec<ServerId> =
                frame.servers.iter().filter(|it| it.has_vote).map(|it| it.id).collect();
            args([
                ("count", plain(members.len())),
                ("servers", plain(server_list(&members, |id| id.to_string(), words))),
            ])
        }
        Takeaway::Refused if let Some(answer) = newest_reply(question, frame) => {
            args([("answer", word(format!("say.answer-{}", answer.name())))])
        }
        _ => Args::new(),
    }
}
