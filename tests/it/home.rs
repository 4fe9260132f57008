//! Tests the home page's run. It starts with a leader already elected and makes the first purchase
//! automatically.

use model::command::{Command, Refusal};
use model::frame::{Role, Verdict};
use model::ids::{ClientId, ServerId};
use model::lesson::LessonId;
use model::shop::Item;
use model::time::Span;
use model::wire::{Start, ToWorker};
use player::Action;
use search::Rng;
use tests::{CHEOLSU, World, rule};

use crate::support::home_presses::Button::{Back, Buy, Crash, Retry};
use crate::support::screen::Screen;

/// Returns the money and the number of swords that Cheolsu's client shows.
fn account(world: &World) -> (i64, i64) {
    let account = &world.frame().clients[0].account;
    (account.money, account.items[&Item::LegendarySword])
}

#[test]
fn a_leader_can_be_crashed_at_once_whatever_the_seed() {
    for seed in 0..200 {
        let frame = World::start(Start::home(seed)).frame();
        assert_eq!(frame.leader().map(|leader| leader.id), Some(ServerId::new(0)), "seed {seed}");
        assert_eq!((frame.crash_leader_refusal, frame.clients.len()), (None, 1));
    }
}

#[test]
fn the_first_purchase_is_automatic() {
    let mut world = World::start(Start::home(1));
    assert_eq!(account(&world), (100_000, 0));
    world.advance(2_150);
    assert!(world.frame().clients[0].requests[0].waiting);
    world.advance(3_500);
    assert_eq!(account(&world), (90_000, 1));
    assert!(world.frame().promises.iter().all(|promise| promise.verdict == Verdict::Kept));
    assert!(world.frame().answers.len() >= 3, "a majority has saved the answer");
}

#[test]
fn after_a_crash_the_account_keeps_its_purchase() {
    let mut world = World::start(Start::home(1));
    world.advance(3_500);
    world.act(Command::CrashLeader);
    for ms in (3_500..20_000).step_by(20) {
        world.advance(ms);
        assert_eq!(account(&world), (90_000, 1), "at {ms} ms");
    }
    assert!(world.frame().servers.iter().any(|server| server.role == Role::Leader));
}

/// The wrong rule must be visible to a user who watches only Cheolsu.
#[test]
fn a_lost_reply_and_a_retry_cost_nothing_or_another_sword() {
    for (wrong, shown) in [(None, (90_000, 1)), (Some(rule("dedupe:off")), (80_000, 2))] {
        let mut world = World::start(Start { rules: wrong.into_iter().collect(), ..Start::home(1) });
        world.act(Command::LoseAnswer { client: CHEOLSU });
        world.advance(3_000);
        world.retry();
        world.advance(6_000);
        assert_eq!(account(&world), shown, "{wrong:?}");
        assert_eq!(world.frame().clients[0].account.has_violation, wrong.is_some());
    }
}

/// A host page may name more customers than the run starts with.
#[test]
fn a_customer_joins_when_an_action_names_them() {
    let (client, item) = (ClientId::of_customer(3), Item::MagicShield);
    let lesson = |id: &LessonId| Start { lesson: Some(*id), seed: LessonId::SEED, ..Start::default() };
    for start in LessonId::ALL.iter().map(lesson).chain([Start::home(1)]) {
        let [mut world, mut without] = [World::start(start.clone()), World::start(start)];
        let (hash, now) = (world.hash(), world.frame().at);
        assert_eq!(world.try_act(Command::Retry { client }), Err(Refusal::NothingToRetry));
        assert_eq!(world.hash(), hash, "a refused action changes nothing");
        world.act(Command::buy(client, item));
        assert_eq!(world.frame().clients[2].requests.len(), 1);
        let mut shared = World::new(2);
        shared.open(world.share());
        assert_eq!(shared.hash(), world.hash());
        let before = ToWorker::Seek { at: now - Span::from_ms(1) };
        assert_eq!(world.ask(before.clone()).frame.servers, without.ask(before).frame.servers);
    }
}

/// The leader crashes while its reply is on its way, so Cheolsu has the sword before any running server has applied it.
#[test]
fn no_line_gives_cheolsu_an_order_that_he_has_already() {
    for seed in 0..20 {
        let mut rng = Rng::new(seed, 1);
        let mut screen = Screen::at("home");
        screen.frame_ms = 100.0;
        screen.press(Action::Autoplay);
        for (button, least_ticks) in [(Retry, 0), (Crash, 15), (Buy, 250), (Crash, 5), (Back, 5), (Crash, 5)]
        {
            (0..least_ticks + rng.below(20)).for_each(|_| _ = screen.tick());
            screen.press(button.action());
        }
        (0..300).for_each(|_| _ = screen.tick());

        let lines = &screen.frame.episode.as_ref().expect("an episode").lines;
        assert!(lines.iter().any(|line| line.is_about(CHEOLSU, 2)), "seed {seed}");
        assert!(!lines.iter().any(|line| line.is_about(CHEOLSU, 1)), "seed {seed}");
    }
}
