//! Tests the lessons' games. Each ending must be reachable by its walkthrough with nearly every seed,
//! and under the right rule no sequence of moves may break a promise.

use driver::Driver;
use lessons::{Chapter, Ending, Lesson};
use model::command::{Command, Refusal};
use model::frame::{Answer, Frame, Hint, MainButton, Role, Server, Verdict};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{CheckQuorum, Rule, Rules};
use model::time::Time;
use model::wire::{Part, Start, ToWorker};

use tests::{World, sample_size, words};

use crate::support::claims::leaders;

fn begin(lesson: LessonId, is_switched: bool, seed: u32) -> World {
    let rules = Lesson::of(lesson).game.switch.filter(|_| is_switched);
    World::start(Start { lesson: Some(lesson), seed, rules: rules.into_iter().collect(), ..Start::default() })
}

fn go(world: &mut World, walkthrough: &str) {
    world.play(|driver| driver.follow_walkthrough(walkthrough));
}

fn ending(frame: &Frame) -> Option<&str> {
    frame.game.as_ref()?.ending.as_deref()
}

fn end(world: &mut World) -> Frame {
    world.play(Driver::play_to_ending);
    world.frame()
}

fn broken(frame: &Frame) -> Vec<PromiseId> {
    let broken = frame.promises.iter().filter(|promise| promise.verdict == Verdict::Broken);
    broken.map(|promise| promise.name).collect()
}

fn play(lesson: LessonId, walkthrough: &str, seed: u32) -> Frame {
    World::of(Driver::play(lesson, walkthrough, seed)).frame()
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_ending_is_reached_with_nearly_every_seed_and_breaks_its_promise() {
    for lesson in Lesson::ALL.iter().chain(Lesson::INCIDENTS) {
        for Ending { name, walkthrough, breaks, .. } in lesson.endings() {
            let comes = |seed: u32| {
                let frame = play(lesson.id, walkthrough, seed);
                let keeps_all = *name != "cured" || broken(&frame).is_empty();
                let breaks = breaks.is_none_or(|promise| broken(&frame).contains(&promise));
                ending(&frame) == Some(name) && keeps_all && breaks
            };
            assert!(comes(LessonId::SEED), "{} {name}", lesson.id);
            // Use fewer seeds for games without a rule switch: lessons 1 and 2 simulate hundreds of
            // thousands of requests.
            let seeds = if lesson.game.switch.is_none() { sample_size(1, 20) } else { sample_size(8, 100) };
            let often = (0..seeds).filter(|seed| comes(*seed)).count() as u32;
            assert!(often * 100 >= seeds * 95, "{} {name}: {often} of {seeds}", lesson.id);
        }
    }
}

#[test]
fn a_shop_with_a_majority_is_not_closed_although_cheolsu_gives_up() {
    let walkthrough = "join 5000 join 5000 join 5000 leave 5000 scrap";
    let ends = Vec::from_iter((0..30).map(|seed| play(LessonId::NewMachines, walkthrough, seed)));
    assert!(ends.iter().all(|frame| ending(frame) == Some("edge") && leaders(frame).count() == 1));
    assert!(ends.iter().any(|frame| frame.clients[0].requests[0].answer == Some(Answer::Unknown)));
}

#[test]
fn the_main_button_alone_leads_through_failure_and_fix_to_the_last_screen() {
    for lesson in Lesson::ALL.iter().chain(Lesson::INCIDENTS) {
        let mut steps = Vec::new();
        for run in Driver::play_chapters(lesson.id) {
            let game = World::of(run).frame().game.expect("a game");
            let ending = lesson.endings().find(|ending| Some(ending.name) == game.ending.as_deref());
            let ending = ending.unwrap_or_else(|| panic!("{} has no ending: {game:?}", lesson.id));
            steps.push(if ending.is_bad || ending.name == "happened" { "failure" } else { "fix" });
            steps.extend(game.is_complete().then_some("done"));
            steps.extend((game.main_button == Some(MainButton::Summary)).then_some("summary"));
        }
        let expected = match lesson.id {
            // It poses the problem that the later lessons solve.
            LessonId::SingleServer => "failure done",
            // One run has the problem and the fix.
            LessonId::StatelessWebServers | LessonId::Heartbeat => "fix done",
            // It waits for too few copies, and then for too many.
            LessonId::MajorityQuorum => "failure failure fix done",
            // The second game first shows what a lease gains.
            LessonId::StaleReads => "failure fix done fix failure fix done",
            _ => "failure fix done",
        };
        assert_eq!(steps.join(" "), format!("{expected} summary"), "{}", lesson.id);
    }
}

#[test]
fn a_chapter_waits_for_the_first_press_unless_it_replays_a_fault() {
    for lesson in Lesson::ALL {
        for part in [Part::Game, Part::SecondGame] {
            let Some(game) = lesson.game_of(part) else { continue };
            for (index, Chapter { name, rule, .. }) in game.chapters.iter().enumerate() {
                let rules = Vec::from_iter(*rule);
                let start = Start {
                    lesson: Some(lesson.id),
                    part,
                    chapter: game.number_of(index),
                    rules,
                    seed: LessonId::SEED,
                    ..Start::default()
                };
                let shown = World::start(start).frame().game.expect("a game");
                let (waits, has_button) = match (lesson.id, index) {
                    // It plays its heartbeats meanwhile.
                    (LessonId::Heartbeat, 0) => (false, true),
                    (
                        LessonId::GenerationClock | LessonId::HighWaterMark | LessonId::IdempotentReceiver,
                        1,
                    )
                    | (LessonId::WriteAheadLog | LessonId::LeaderAndFollowers, 1)
                    | (LessonId::MajorityQuorum, 1 | 2) => (false, false),
                    (LessonId::UpdateQueue, 1) if part == Part::SecondGame => (false, false),
                    _ => (true, true),
                };
                assert_eq!(
                    (shown.waits, shown.main_button.is_some()),
                    (waits, has_button),
                    "{} {name}",
                    lesson.id
                );
                assert_eq!(shown.chapter.as_deref(), Some(*name), "{}", lesson.id);
            }
        }
    }
}

#[test]
fn the_main_button_leads_back_from_another_ending() {
    let button =
        |lesson, walkthrough| play(lesson, walkthrough, LessonId::SEED).game.expect("a game").main_button;
    assert_eq!(button(LessonId::WriteAheadLog, "3500 pull"), Some(MainButton::Again));
    assert_eq!(button(LessonId::HighWaterMark, "final-5"), Some(MainButton::Again));
}

#[test]
fn the_main_button_goes_on_after_a_purchase_that_was_left_alone() {
    for is_switched in [false, true] {
        let mut world = begin(LessonId::WriteAheadLog, is_switched, LessonId::SEED);
        go(&mut world, "5000");
        let game = world.frame().game.expect("a game");
        assert_eq!(game.main_button, Some(MainButton::Move("pull".to_string())));
        assert_eq!(game.variant.as_deref(), Some("sold"));
    }
}

/// Otherwise the page would consider the game stuck, and offer to leave it just before the ending.
#[test]
fn no_ending_of_a_lesson_is_overdue() {
    for lesson in Lesson::ALL {
        for walkthrough in lesson.endings().map(|ending| ending.walkthrough) {
            let frame = play(lesson.id, walkthrough, LessonId::SEED);
            assert!(!frame.game.expect("a game").is_overdue(frame.at), "{} {walkthrough}", lesson.id);
        }
    }
}

#[test]
fn response_time_of_a_single_server_rises_steeply() {
    for seed in LessonId::SEED..LessonId::SEED + sample_size(3, 20) {
        let load = play(LessonId::SingleServer, "page rise million", seed).load.expect("a server");
        let points: Vec<_> = load.points.iter().chain(&load.point).collect();
        println!("{seed}: {:?}", points.iter().map(|point| point.mean_us).collect::<Vec<_>>());
        assert!(points.len() == 7 && points.is_sorted_by_key(|point| point.mean_us), "{seed}: {points:?}");
        let [half_full, nearly_full] = [2, 5].map(|nth| points[nth].mean_us);
        assert!(
            half_full < 2_500 && nearly_full > 15_000,
            "several times as long: {half_full} and {nearly_full} µs"
        );
    }
}

#[test]
fn a_missing_ending_has_a_hint_that_fits_the_rule_in_force() {
    use Hint::{Between, Earlier, Extra, Later, Left, Right, Switch, Wait};
    let hints = |lesson, is_switched| -> Vec<Hint> {
        let game = begin(lesson, is_switched, LessonId::SEED).frame().game.expect("a game");
        game.endings.into_iter().map(|ending| ending.hint).collect()
    };
    let press = |name: &str| Hint::Move(name.to_string());
    assert_eq!(hints(LessonId::WriteAheadLog, false), [Earlier, Between, Later, Switch]);
    assert_eq!(hints(LessonId::WriteAheadLog, true), [Switch, Switch, Switch, press("pull")]);
    assert_eq!(
        hints(LessonId::HighWaterMark, false),
        [Extra, Extra, Extra, Extra, Switch, press("tell"), press("cut-power"), Wait]
    );
    let in_extra = Lesson::of(LessonId::HighWaterMark).game.endings[..4].iter();
    let in_extra = in_extra.map(|ending| Lesson::of(LessonId::HighWaterMark).game.hint(ending, false, true));
    assert_eq!(in_extra.collect::<Vec<_>>(), [Right, Left, Between, Switch]);
    assert_eq!(hints(LessonId::MajorityQuorum, false), [Earlier, Between, Later, Wait]);
    assert_eq!(hints(LessonId::Heartbeat, false), [press("crash"), Extra, Extra, Extra]);
}

#[test]
fn each_question_for_a_class_is_answered_by_an_ending() {
    for (lesson, question) in Lesson::with_questions() {
        let frame = play(lesson.id, question.walkthrough, LessonId::SEED);
        assert!((1..=3).contains(&question.right) && ending(&frame).is_some(), "{}", lesson.id);
    }
    // A class that expects the next server in order to win must be proved wrong.
    let winner =
        play(LessonId::Heartbeat, "crash", LessonId::SEED).leader().map(|leader| leader.id.to_string());
    assert_eq!(winner.as_deref(), Some("D"));
}

/// Returns whether the lesson's rule must be switched to make all rules right, or `None` if neither
/// setting does.
fn switch_for_right_rules(lesson: &Lesson) -> Option<bool> {
    let switch = lesson.game.switch?;
    let mut rules = (lesson.game.setup)().rules;
    let is_right =
        |rules: &Rules| rules.non_default().iter().all(|rule| *rule == Rule::CheckQuorum(CheckQuorum::Off));
    if is_right(&rules) {
        return Some(false);
    }
    rules.set(switch);
    is_right(&rules).then_some(true)
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn random_moves_break_no_promise_under_the_right_rule() {
    for lesson in Lesson::ALL {
        let Some(is_switched) = switch_for_right_rules(lesson) else { continue };
        let (mut rng, mut seed, mut decisions) = (7_u64, 0, 0);
        let mut upto = |most: usize| {
            rng = rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (rng >> 33) as usize % (most + 1)
        };
        let mut world = begin(lesson.id, is_switched, seed);
        while decisions < sample_size(200, 1_000) {
            let frame = world.frame();
            let game = frame.game.expect("a game");
            let moves_may_come = game.ending.is_none() && !game.is_overdue(frame.at);
            let moves = game.moves;
            if moves.is_empty() && moves_may_come {
                world.advance(frame.at.ms() + 1 + upto(1_500) as i64);
                continue;
            }
            if moves.is_empty() {
                let frame = end(&mut world);
                assert_eq!(broken(&frame), [], "{} with seed {seed}", lesson.id);
                assert!(decisions > 0, "{} offers no move", lesson.id);
                seed += 1;
                world = begin(lesson.id, is_switched, seed);
                continue;
            }
            let name = moves[upto(moves.len() - 1)].clone();
            world.ask(ToWorker::Choose { name });
            decisions += 1;
            let now = world.frame().at.ms();
            world.advance(now + 1 + upto(1_500) as i64);
        }
    }
}

#[test]
fn at_four_past_ten_a_and_b_lead() {
    for seed in 0..100 {
        let frame = begin(LessonId::GenerationClock, false, seed).frame();
        let leads = |server: &&Server| server.role == Role::Leader;
        let leaders: String = frame.servers.iter().filter(leads).map(|server| server.id.letter()).collect();
        assert_eq!(leaders, "AB", "seed {seed}");
    }
}

#[test]
fn time_stands_still_while_a_decision_is_due() {
    let mut world = begin(LessonId::IdempotentReceiver, false, LessonId::SEED);
    let game = |world: &World| world.frame().game.expect("a game");
    assert!(game(&world).waits, "the reply can be caught");
    go(&mut world, "catch");
    assert_eq!(game(&world).moves, ["ask-again", "crash-first"]);
    go(&mut world, "crash-first");
    assert!(!game(&world).waits);
    let last = world.frame().at.ms() + 60_000;
    world.advance(last);
    let frame = world.frame();
    assert!(frame.game.clone().expect("a game").pauses && frame.at < Time::from_ms(last), "at the ending");
    assert_eq!(ending(&frame), Some("twice"));
}

#[test]
fn undo_takes_back_a_whole_move_and_a_link_keeps_the_ending() {
    let mut world = begin(LessonId::LeaderAndFollowers, false, LessonId::SEED);
    let before = world.hash();
    go(&mut world, "at-once");
    let frame = end(&mut world);
    let mut shared = World::new(1);
    shared.open(world.share());
    assert_eq!((ending(&shared.frame()), shared.hash()), (ending(&frame), world.hash()));
    assert_eq!(world.ask(ToWorker::Undo).hash, before);
}

#[test]
fn undo_of_a_move_that_skips_time_restores_the_end_of_the_run() {
    let mut world = begin(LessonId::Heartbeat, false, LessonId::SEED);
    go(&mut world, "crash");
    go(&mut world, "2000");
    let before = world.frame().end;
    go(&mut world, "together");
    assert_eq!(world.ask(ToWorker::Undo).frame.end, before);
}

#[test]
fn the_first_press_starts_an_incident() {
    for lesson in Lesson::INCIDENTS {
        let mut world = begin(lesson.id, false, LessonId::SEED);
        let commands = |world: &World| world.frame().game.expect("a game").commands;
        let first = commands(&world) + 1;
        while commands(&world) < first {
            world.ask(ToWorker::NextKey);
        }
        for lang in ["en", "ko"] {
            let key = format!("{}.game.begin-{first}", lesson.id);
            assert_ne!(words(lang).text(&key), key, "the button has a name");
        }
        assert_eq!(ending(&end(&mut world)), Some("happened"));
    }
}

#[test]
fn an_incident_takes_no_commands_and_a_link_to_its_middle_leads_to_its_ending() {
    let mut world = begin(LessonId::Cloudflare2020, false, LessonId::SEED);
    go(&mut world, "4000");
    assert_eq!(world.try_act(Command::CrashLeader), Err(Refusal::NotInThisLesson));
    let mut shared = World::new(1);
    shared.open(world.share());
    assert_eq!(ending(&end(&mut shared)), Some("happened"));
}

#[test]
fn a_late_decision_also_leads_to_an_ending() {
    for (lesson, name) in [
        (LessonId::GenerationClock, "return"),
        (LessonId::HighWaterMark, "final-4"),
        (LessonId::IdempotentReceiver, "ask-again"),
    ] {
        let mut world = begin(lesson, false, LessonId::SEED);
        go(&mut world, "8000");
        go(&mut world, name);
        assert!(ending(&end(&mut world)).is_some(), "{lesson}");
    }
}

#[test]
fn after_a_crash_by_hand_a_move_still_leads_to_an_ending() {
    for (lesson, server, name) in [
        (LessonId::LeaderAndFollowers, ServerId::new(4), "at-once"),
        (LessonId::UpdateQueue, ServerId::new(4), "twice"),
    ] {
        let mut world = begin(lesson, false, LessonId::SEED);
        world.act(Command::Crash { server });
        go(&mut world, "2000");
        go(&mut world, name);
        assert!(ending(&end(&mut world)).is_some(), "{lesson}");
    }
}

#[test]
fn a_machine_that_was_crashed_by_hand_does_not_end_the_game() {
    let (single, web) = (ServerId::SINGLE, ServerId::web(1));
    for (lesson, server) in [(LessonId::SingleServer, single), (LessonId::StatelessWebServers, web)] {
        let mut world = begin(lesson, false, LessonId::SEED);
        world.act(Command::Crash { server });
        go(&mut world, "3000");
        assert_eq!(ending(&world.frame()), None, "{lesson}");
    }
}

#[test]
fn one_heartbeat_moves_the_followers_of_lesson_8_to_different_indexes() {
    let frame = play(LessonId::HighWaterMark, "tell", LessonId::SEED);
    let applied = |server: &Server| {
        server.log.iter().filter(|it| it.item.is_some() && it.index <= server.applied).count()
    };
    assert_eq!(frame.servers.iter().map(applied).collect::<Vec<_>>(), [4, 4, 4, 3, 2]);
    assert_eq!(frame.clients[0].last_view.as_ref().map(|view| view.money), Some(90_000));
}
