//! Tests the simulated network: ordering, duplication, held links and limits. To show that servers and
//! clients communicate only through it, the first tests drop one message of each kind and check that the
//! outcome changes.

use model::command::Command;
use model::frame::{Frame, MessageKind, Packet, Role};
use model::ids::Endpoint;
use model::rules::Rules;
use model::shop::Item;
use model::time::{Span, Time};
use simulation::sim::{MessageId, Options, Sim};

use tests::{CHEOLSU, World};

/// A frame without the messages and the event list.
fn outcome(frame: &Frame) -> Frame {
    Frame { packets: Vec::new(), lines: Vec::new(), ..frame.clone() }
}

/// Plays the same run twice, once with and once without the first message of this kind. Returns
/// both frames, `after_ms` later.
fn with_and_without(prepare: impl Fn(&mut World), kind: MessageKind, after_ms: i64) -> (Frame, Frame) {
    let observe = |drop: bool| {
        let mut world = World::new(7);
        prepare(&mut world);
        let frame = world.until(|frame| frame.packets.iter().any(|packet| packet.kind == kind));
        let packet = frame.packets.iter().find(|packet| packet.kind == kind).expect("it was just there");
        // Both runs get a command now, so that the lost message is the only difference.
        world.act(if drop { Command::Drop { message: packet.id } } else { Command::HealAll });
        let now = world.frame().at.ms();
        world.advance(now + after_ms);
        world.frame()
    };
    (outcome(&observe(false)), outcome(&observe(true)))
}

fn led(world: &mut World) {
    world.until_led();
}

fn bought(world: &mut World) {
    world.until_led();
    world.buy();
}

#[test]
fn without_a_vote_request_a_server_does_not_vote() {
    let (kept, dropped) = with_and_without(|_| (), MessageKind::Vote, 300);
    let voters = |frame: &Frame| frame.servers.iter().filter(|server| server.voted_for.is_some()).count();
    assert_eq!((voters(&kept), voters(&dropped)), (5, 4));
}

#[test]
fn without_votes_no_candidate_wins() {
    let led_after = |drops: usize| {
        let mut world = World::new(7);
        for _ in 0..drops {
            world.drop_next(MessageKind::VoteAnswer);
        }
        world.until_led();
        world.frame().servers.iter().map(|server| server.term).max()
    };
    assert_eq!((led_after(0), led_after(4)), (Some(1), Some(2)), "nobody wins term 1");
}

#[test]
fn without_an_append_a_follower_lacks_the_entry() {
    let (kept, dropped) = with_and_without(led, MessageKind::Append, 300);
    let holders = |frame: &Frame| frame.servers.iter().filter(|server| server.last_index == 1).count();
    assert_eq!((holders(&kept), holders(&dropped)), (5, 4));
}

#[test]
fn without_an_acknowledgement_the_leader_does_not_count_the_copy() {
    let (kept, dropped) = with_and_without(led, MessageKind::AppendAnswer, 400);
    let known = |frame: &Frame| {
        let leading = frame.servers.iter().find(|server| server.role == Role::Leader).expect("a leader");
        leading.progress.iter().filter(|progress| progress.matched == 1).count()
    };
    assert_eq!((known(&kept), known(&dropped)), (4, 3));
}

#[test]
fn without_a_heartbeat_a_follower_does_not_reset_its_timer() {
    let (kept, dropped) = with_and_without(led, MessageKind::Heartbeat, 900);
    let timers = |frame: &Frame| frame.servers.iter().map(|server| server.timer.clone()).collect::<Vec<_>>();
    assert_ne!(timers(&kept), timers(&dropped), "one election timer is older");
}

#[test]
fn without_any_heartbeats_the_followers_elect_another_leader() {
    let mut world = World::new(7);
    let first = world.until_led();
    let others: Vec<_> = world.frame().server_ids().filter(|id| *id != first).collect();
    for to in others {
        world.act(Command::Cut { from: first, to, both: false });
    }
    world.until(|frame| frame.leader().map(|leader| leader.id).is_some_and(|leading| leading != first));
}

#[test]
fn without_the_request_the_client_gets_no_answer() {
    let (kept, dropped) = with_and_without(bought, MessageKind::Request, 1_000);
    let answered = |frame: &Frame| frame.clients[0].requests[0].answer.is_some();
    assert_eq!((answered(&kept), answered(&dropped)), (true, false));
}

#[test]
fn a_lost_answer_does_not_reach_the_client() {
    let (kept, dropped) = with_and_without(bought, MessageKind::Answer, 1_000);
    let answered = |frame: &Frame| frame.clients[0].requests[0].answer.is_some();
    assert_eq!((answered(&kept), answered(&dropped)), (true, false));
}

#[test]
fn duplicate_percent_doubles_messages() {
    for (percent, copies) in [(0, 1), (100, 2)] {
        let mut options = Options::default();
        options.set("duplicate-percent", percent).expect("the option exists");
        let mut sim = Sim::new(options, Rules::default(), 7, Time::ZERO);
        sim.execute(&Command::View { client: CHEOLSU, server: None }).expect("Cheolsu can look");
        assert_eq!(sim.network().flights().len(), copies, "{percent} percent");
    }
}

/// Messages that waited on a held link arrive before those that are due at the moment of the
/// release.
#[test]
fn a_link_keeps_its_order_when_it_is_released() {
    let options = Options { latency: Span::from_ms(1_500), jitter: Span::ZERO, ..Options::default() };
    let mut sim =
        Sim::new(Options { election: Span::from_ms(20_000), ..options }, Rules::default(), 7, Time::ZERO);
    let leader = loop {
        sim.step();
        if let Some(leader) = sim.leader() {
            break leader;
        }
    };
    let other = sim.servers().map(|(id, _)| id).find(|id| *id != leader).expect("a follower");
    let (from, to) = (Endpoint::Server(leader), Endpoint::Server(other));
    let in_flight = |sim: &Sim| -> Vec<MessageId> {
        let flights = sim.network().flights().filter(|(_, flight)| (flight.from, flight.to) == (from, to));
        flights.map(|(id, _)| id).collect()
    };
    sim.execute(&Command::Hold { from: leader, to: other }).expect("the link exists");
    // Go on until the third message is due. The first two are waiting by then.
    while in_flight(&sim).len() < 4 {
        sim.step();
    }
    let third = in_flight(&sim)[2];
    let due = sim.network().flight(third).expect("it is in flight").due;
    while sim.step_before(due).is_some() {}
    sim.advance_to(due);
    sim.execute(&Command::Release { from: leader, to: other }).expect("the link is held");
    let sent = in_flight(&sim);
    let mut arrived: Vec<MessageId> = Vec::new();
    while arrived.len() < 3 {
        sim.step();
        let left = in_flight(&sim);
        arrived.extend(sent.iter().find(|id| !left.contains(id) && !arrived.contains(*id)).copied());
    }
    assert_eq!(arrived, sent[..3]);
}

/// Cheolsu orders many swords at the same time, in separate requests.
fn rush(options: Options, swords: usize) -> Sim {
    let mut sim = Sim::new(options, Rules::default(), 7, Time::ZERO);
    let buy = Command::buy(CHEOLSU, Item::LegendarySword);
    (0..swords).for_each(|_| drop(sim.execute(&buy)));
    sim
}

#[test]
fn messages_on_a_link_overtake_each_other_only_if_an_option_allows_it() {
    for reorder in [false, true] {
        let sim = rush(Options { reorder, ..Options::default() }, 20);
        let in_order = sim.network().flights().map(|(_, flight)| flight.due).is_sorted();
        assert_eq!(in_order, !reorder);
    }
}

#[test]
fn a_link_holds_at_most_a_thousand_messages() {
    let sim = rush(Options::default(), 1_001);
    let lost = sim.network().flights().filter(|(_, flight)| flight.loss.is_some());
    assert_eq!(lost.count(), 1);
}

#[test]
fn messages_to_a_paused_server_wait() {
    let mut world = World::new(7);
    let server = world.until_led();
    world.act(Command::PauseServer { server });
    let now = world.frame().at.ms();
    world.advance(now + 2_000);
    let frame = world.frame();
    let inbox = frame.server(server).map(|found| found.inbox);
    assert!(inbox > Some(1), "{inbox:?}");
}

#[test]
fn a_message_is_held_only_at_the_end_of_a_held_link() {
    let mut world = World::new(7);
    let from = world.until_led();
    let to = world.frame().server_ids().find(|id| *id != from).expect("a follower");
    world.act(Command::Hold { from, to });
    let now = world.frame().at.ms();
    world.advance(now + 1_000);
    let held = |packet: &Packet| (packet.from, packet.to) == (Endpoint::Server(from), Endpoint::Server(to));
    let frame = world.frame();
    assert!(frame.packets.iter().any(|packet| packet.held));
    assert!(frame.packets.iter().all(|packet| !packet.held || held(packet)));
}
