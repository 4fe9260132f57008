//! Tests the simulated clients: their retries, and their sessions.

use std::collections::HashSet;

use model::command::{Command, Refusal};
use model::ids::{ClientId, ServerId};
use model::rules::Rules;
use model::shop::Item;
use model::time::{Span, Time};
use raft::shop::Outcome;
use simulation::sim::{Answer, Content, Options, Sim};

use tests::CHEOLSU;

/// Cheolsu buys a sword. Returns the request's number and its `first_outstanding` field.
fn buy(sim: &mut Sim) -> (u64, u64) {
    let item = Item::LegendarySword;
    let command = Command::buy(CHEOLSU, item);
    sim.execute(&command).expect("Cheolsu can buy");
    let (_, newest) = sim.network().flights().last().expect("a message is in flight");
    let Content::Request(request) = &newest.content else { panic!("not a request: {newest:?}") };
    (request.number.0, request.first_outstanding.0)
}

#[test]
fn a_client_tells_the_server_the_first_request_that_it_still_waits_for() {
    let mut sim = Sim::new(Options::default(), Rules::default(), 7, Time::ZERO);
    assert_eq!([buy(&mut sim), buy(&mut sim)], [(1, 1), (2, 1)]);
    while sim.clients()[0].requests.iter().any(|request| request.waiting.is_some()) {
        sim.step();
    }
    assert_eq!(buy(&mut sim), (3, 3));
}

fn run(sim: &mut Sim, ms: u64) {
    let end = sim.now() + Span::from_ms(ms);
    while sim.step_until(end).is_some() {}
    sim.advance_to(end);
}

/// Returns each customer's latest reply, and the number of tries that it took.
fn answers(sim: &Sim) -> Vec<(Option<Answer>, u32)> {
    let newest = sim.clients().iter().filter_map(|client| client.requests.last());
    newest.map(|request| (request.answer, request.tries)).collect()
}

#[test]
fn refused_customers_join_the_next_burst() {
    let options = Options { customers: 5, queue_limit: 1, sync: Span::from_ms(500), ..Options::default() };
    let mut sim = Sim::new(options, Rules::default(), 7, Time::ZERO);
    run(&mut sim, 10_000);
    let (done, busy) = ((Some(Answer::Outcome(Outcome::Done)), 1), (Some(Answer::Busy), 1));
    sim.execute(&Command::Burst { count: 5 }).expect("nobody has bought yet");
    run(&mut sim, 3_000);
    assert_eq!(answers(&sim).into_iter().collect::<HashSet<_>>(), [done, busy].into());
    while answers(&sim).contains(&busy) {
        sim.execute(&Command::Burst { count: 5 }).expect("some were turned away");
        run(&mut sim, 3_000);
    }
    assert_eq!(answers(&sim), [done; 5]);
    assert_eq!(sim.execute(&Command::Burst { count: 5 }).map(|_| ()), Err(Refusal::EverybodyAsked));
}

#[test]
fn a_timed_out_retry_keeps_the_earlier_answer() {
    let mut sim = Sim::new(Options::default(), Rules::default(), 7, Time::ZERO);
    buy(&mut sim);
    run(&mut sim, 10_000);
    ServerId::all(5).for_each(|server| drop(sim.execute(&Command::Crash { server })));
    sim.execute(&Command::Retry { client: CHEOLSU }).expect("he has bought something");
    run(&mut sim, 60_000);
    assert_eq!(answers(&sim)[0].0, Some(Answer::Outcome(Outcome::Done)));
}

/// Cheolsu's first request is delayed until his session has expired, so the servers cannot tell whether
/// it was already applied.
#[test]
fn a_client_whose_session_has_expired_can_buy_again_but_repeat_nothing() {
    let second = Span::from_ms(1_000);
    let patience = Span::from_ms(60_000);
    let options = Options { customers: 2, session: second, client_timeout: patience, ..Options::default() };
    let mut sim = Sim::new(options, Rules::default(), 7, Time::ZERO);
    run(&mut sim, 10_000);
    buy(&mut sim);
    let message = sim.network().flights().last().expect("his request is in flight").0.0;
    sim.execute(&Command::Delay { message, ms: Some(20_000) }).expect("it is in flight");
    buy(&mut sim);
    run(&mut sim, 5_000);
    // Session time advances only with new log entries, so append one.
    let (item, client) = (Item::LegendarySword, ClientId::of_customer(2));
    sim.execute(&Command::buy(client, item)).expect("Yeonghui can buy");
    run(&mut sim, 20_000);
    buy(&mut sim);
    run(&mut sim, 5_000);
    let done = Some(Answer::Outcome(Outcome::Done));
    let answers = sim.clients()[0].requests.iter().map(|request| request.answer);
    assert_eq!(answers.collect::<Vec<_>>(), [Some(Answer::Expired), done, done]);
}

#[test]
fn a_client_gets_one_session() {
    let mut sim = Sim::new(Options::default(), Rules::default(), 7, Time::ZERO);
    while sim.leader().is_none() {
        sim.step();
    }
    let last_index = |sim: &Sim| sim.node(sim.leader().unwrap()).unwrap().log().last().index.0;
    let before = last_index(&sim);

    sim.open_session(CHEOLSU);
    assert_eq!(last_index(&sim), before + 1, "the session is opened by an entry");
    sim.open_session(CHEOLSU);
    assert_eq!(last_index(&sim), before + 1, "the second call adds none");
}
