//! Crashes the leader of lesson 5 at many moments, and compares each sentence of the main path with the run.

use std::collections::BTreeSet;

use model::frame::{Answer, Frame, MainButton, Role, Server};
use model::lesson::LessonId;
use model::rules::{PreVote, Rule};
use model::time::Span;
use model::wire::{Start, ToWorker};
use scene::lesson_prompt::prompt;
use tests::World;

use crate::support::hands::WORDS;
use crate::support::legibility::Findings;
use crate::support::screen::Screen;

/// The frame at each stop after the crash.
fn stops(start: Start, wait_ms: u64) -> Vec<Frame> {
    let mut world = World::start(start);
    world.advance((world.frame().at + Span::from_ms(wait_ms)).ms());
    world.ask(ToWorker::Choose { name: "crash".to_string() });
    let mut stops: Vec<Frame> = Vec::new();
    while stops.last().is_none_or(|frame| frame.summary.is_none()) {
        let frame = world.ask(ToWorker::NextStop).frame;
        let button = frame.game.as_ref().and_then(|game| game.main_button.clone());
        assert!(
            matches!(button, Some(MainButton::Resume(_) | MainButton::Summary)),
            "{wait_ms} ms: {button:?}"
        );
        assert!(stops.len() < 12, "{wait_ms} ms");
        stops.push(frame);
    }
    stops
}

/// Each sentence that is true of a stop. `first` is the server whose timer was due first after the crash.
fn true_sentences(frame: &Frame, first: &Server) -> Vec<String> {
    let order = &frame.clients[0].requests[0];
    let mut all =
        vec!["Each server votes once per term, and never for a log that is behind its own.".to_string()];
    if frame.servers[1..].iter().all(|server| server.role == Role::Follower) && order.waiting {
        all.push("A crashes, and Cheolsu’s order gets no answer.".to_string());
        all.push("Without heartbeats, the timers run down. What should happen at zero?".to_string());
    }
    for Server { id, term, votes, .. } in frame.servers.iter().filter(|server| server.role == Role::Candidate)
    {
        all.push(format!("{id}’s timer runs out."));
        all.extend((*id == first.id && *term == 2).then(|| format!("{id}’s timer runs out first.")));
        all.push(format!(
            "{id} starts an election. Each election has a number, its term, and this is term {term}."
        ));
        all.extend(votes.contains(id).then(|| format!("{id} votes for itself, and asks the others.")));
    }
    let Some(Server { id, term, .. }) = frame.leader() else { return all };
    let counted = frame.episode.iter().flat_map(|it| &it.votes).filter(|vote| vote.0 == *id).count();
    let voters = frame.servers.iter().filter(|it| (it.term, it.voted_for) == (*term, Some(*id))).count();
    let if_late = |sentence| if voters > counted { sentence } else { "" };
    all.push(format!("With {counted} votes of 5, {id} is the new leader."));
    all.push(format!(
        "{}Nobody else can get 3 votes in this term.",
        if_late("It does not wait for the last vote. ")
    ));
    if order.answer == Some(Answer::Done) && order.tries > 1 && frame.clients[0].believed_leader == *id {
        all.push(format!("{id} sends the heartbeats now, and the shop is open."));
        all.push(format!(
            "{}Cheolsu’s app tried again, and found {id}.",
            if_late("The late vote changed nothing. ")
        ));
    }
    all
}

/// Returns the winner, and the most candidates at one stop.
fn check(start: Start, wait_ms: u64, findings: &Findings) -> (String, usize) {
    let stops = stops(start, wait_ms);
    let first =
        stops[0].servers[1..].iter().min_by_key(|server| server.timer.as_ref().map(|timer| timer.due));
    for (nth, frame) in stops.iter().enumerate() {
        let (said, true_ones) =
            (prompt(frame, &WORDS).expect("a prompt"), true_sentences(frame, first.expect("a follower")));
        for sentence in [said.sentence, said.explanation] {
            assert!(true_ones.contains(&sentence), "{wait_ms} ms: “{sentence}” is not among {true_ones:?}");
        }
        findings.check(frame, wait_ms as usize + nth, &format!("{wait_ms} ms"));
    }
    let candidates = |frame: &Frame| frame.servers.iter().filter(|it| it.role == Role::Candidate).count();
    let winner = stops.last().and_then(Frame::leader).expect("a winner").id;
    (winner.to_string(), stops.iter().map(candidates).max().unwrap_or(0))
}

#[test]
fn whenever_a_crashes_the_main_button_reaches_the_last_screen_and_no_sentence_is_false() {
    let findings = Findings::default();
    let (winners, candidates): (BTreeSet<_>, BTreeSet<_>) =
        (0..60).map(|nth| check(Start::of_lesson(LessonId::Heartbeat), 937 * nth, &findings)).unzip();
    assert_eq!(Vec::from_iter(winners), ["B", "C", "D", "E"]);
    assert!(candidates.contains(&2), "{candidates:?}");
    findings.assert_none();
}

#[test]
fn a_urls_pre_vote_beats_the_lessons_command() {
    assert_eq!(Screen::at("heartbeat").frame.rules.pre_vote, PreVote::Off);
    let screen = Screen::at("heartbeat?rule=pre-vote:on");
    assert_eq!(screen.frame.rules.pre_vote, PreVote::On);

    let start = Start { rules: vec![Rule::PreVote(PreVote::On)], ..Start::of_lesson(LessonId::Heartbeat) };
    let findings = Findings::default();
    for nth in 0..10 {
        check(start.clone(), 937 * nth, &findings);
    }
    findings.assert_none();
}

#[test]
fn a_found_ending_of_a_bet_counts_as_the_election() {
    let stored = ["guessed", "missed", "split"].map(|name| LessonId::Heartbeat.renamed_ending(name));
    assert_eq!(stored, ["elected", "elected", "split"]);
}
