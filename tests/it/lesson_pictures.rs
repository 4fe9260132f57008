//! Reads the pictures of the lessons as a viewer would, and compares what they say with their runs.

use driver::Driver;
use lessons::Lesson;
use model::command::Command;
use model::frame::{Frame, HostKind};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{Part, Start, ToWorker};
use player::Action;
use scene::cluster::layout::{Form, Layout};
use scene::graphics::shape::{Content, Shape, group};
use scene::paint;
use scene::selection::Selection;
use scene::story_view::{draw, draw_at_rest};
use scene::text::labels::grouped;
use tests::{World, words};

use crate::support::hands::{WORDS, id, offered};
use crate::support::legibility::Findings;
use crate::support::screen::Screen;

/// The English picture of a frame.
struct Picture(Shape);

impl Picture {
    fn of(frame: &Frame) -> Picture {
        Picture(group("", paint::picture(&draw_at_rest(frame, &Layout::of(frame, Form::Wide)), &words("en"))))
    }

    /// The parts that have all of these classes.
    fn parts(&self, classes: &str) -> Vec<Picture> {
        let own = self.0.attributes.iter().find(|(name, _)| *name == "class").map_or("", |(_, own)| own);
        if classes.split(' ').all(|class| own.split(' ').any(|it| it == class)) {
            return vec![Picture(self.0.clone())];
        }
        self.children().flat_map(|child| child.parts(classes)).collect()
    }

    fn children(&self) -> impl Iterator<Item = Picture> {
        let shapes = if let Content::Shapes(shapes) = &self.0.content { shapes.as_slice() } else { &[] };
        shapes.iter().cloned().map(Picture)
    }

    fn texts(&self) -> Vec<String> {
        let inner = || self.children().flat_map(|child| child.texts()).collect::<Vec<_>>();
        match &self.0.content {
            Content::Text(text) => vec![text.clone()],
            Content::Shapes(_) if self.0.tag == "text" => vec![inner().join(" ")],
            Content::Shapes(_) => inner(),
        }
    }

    /// The texts of the first part with these classes.
    fn texts_of(&self, classes: &str) -> Vec<String> {
        self.parts(classes).first().map(Picture::texts).unwrap_or_default()
    }

    /// The number of tiles in each queue, without the one that is about to join it.
    fn tiles(&self) -> Vec<usize> {
        let count = |queue: Picture| {
            queue.parts("tile").len() - queue.parts("joins").iter().flat_map(Picture::children).count()
        };
        self.parts("tiles").into_iter().map(count).collect()
    }

    #[track_caller]
    fn assert_says(&self, expected: &[&str]) {
        let texts = self.texts();
        for text in expected {
            assert!(texts.iter().any(|it| it == text), "`{text}` is not among {texts:?}");
        }
    }
}

fn play(lesson: LessonId, walkthrough: &str) -> World {
    World::of(Driver::play(lesson, walkthrough, LessonId::SEED))
}

fn challenge(lesson: LessonId) -> World {
    World::start(Start {
        lesson: Some(lesson),
        part: Part::Challenge,
        seed: LessonId::SEED,
        ..Start::default()
    })
}

/// A count as the pictures round it.
fn about(count: u32) -> String {
    grouped(i64::from((count + 500) / 1_000 * 1_000))
}

fn wait(world: &mut World, ms: i64) -> Frame {
    world.advance(world.frame().at.ms() + ms);
    world.frame()
}

#[test]
fn a_nearly_full_server_shows_its_mean_queue_and_every_measured_wait() {
    let frame = play(LessonId::SingleServer, "page rise").frame();
    let (picture, load) = (Picture::of(&frame), frame.load.as_ref().expect("a load"));
    let now = load.point.as_ref().expect("a measurement");
    let queue = (f64::from(now.answered) * now.mean_us as f64 / 1e6).round() as usize;
    assert_eq!(picture.tiles(), [queue]);
    picture.assert_says(&["950 orders a second", "CPU 95%", &format!("{queue} waiting")]);
    let columns = picture.parts("column");
    assert_eq!(columns.len(), 6);
    for (column, point) in columns.iter().zip(load.points.iter().chain([now])) {
        let [wait, users] = &column.texts()[..] else { panic!("{:?}", column.texts()) };
        assert_eq!(*wait, (point.mean_us as f64 / 1e3).round().to_string(), "{point:?}");
        assert_eq!(*users, (point.users / 1_000).to_string());
    }
}

#[test]
fn a_million_customers_fill_the_lane_and_the_memory_until_all_orders_are_lost() {
    let mut world = challenge(LessonId::SingleServer);
    world.act(Command::Users { count: 1_000_000 });
    let frame = wait(&mut world, 10_000);
    let (picture, host) = (Picture::of(&frame), &frame.hosts[0]);
    let [waiting, memory] = [format!("{} waiting", about(host.queue)), format!("memory {}%", host.memory)];
    picture.assert_says(&["10,000 orders a second", "CPU 100%", "1000", &waiting, &memory]);
    assert_eq!(picture.tiles(), [9]);

    // 16 GB, less 5 KB for each customer, hold 220,000 orders of 50 KB.
    let picture = Picture::of(&wait(&mut world, 20_000));
    picture.assert_says(&["220,000 orders lost", "memory full", "No reply!"]);
    assert_eq!(picture.tiles(), [22]);
}

#[test]
fn the_bottleneck_moves_from_the_web_server_to_the_database() {
    let lesson = LessonId::StatelessWebServers;
    let waiting = |frame: &Frame, nth: usize| format!("{} waiting", about(frame.hosts[nth].queue));
    let frame =
        World::start(Start { lesson: Some(lesson), seed: LessonId::SEED, ..Start::default() }).frame();
    assert_eq!(Picture::of(&frame).texts_of("jammed"), [waiting(&frame, 0), "bottleneck".into()]);

    let frame = play(lesson, "add add add").frame();
    let picture = Picture::of(&frame);
    assert_eq!(picture.texts_of("jammed"), ["bottleneck".into(), waiting(&frame, 4)]);
    picture.assert_says(&["4,000", "3,000"]);
    assert_eq!(picture.parts("machine named").iter().flat_map(Picture::texts).collect::<Vec<_>>(), ["1"]);

    let queue = i64::from(frame.hosts[4].queue);
    let frame = play(lesson, "add add add crash-database").frame();
    let lost = i64::from(frame.hosts[4].crash.expect("a crash").lost);
    assert!((lost - queue).abs() < 10, "{lost} of {queue}");
    Picture::of(&frame).assert_says(&[&format!("{} lost", about(lost as u32)), "0", "Closed?"]);
}

#[test]
fn eight_web_servers_each_show_their_own_queue() {
    let mut world = challenge(LessonId::StatelessWebServers);
    world.act(Command::WebServers { count: 8 });
    world.act(Command::Users { count: 1_000_000 });
    world.act(Command::Burst { count: 100_000 });
    let frame = wait(&mut world, 3_000);
    let picture = Picture::of(&frame);
    let webs = frame.hosts.iter().filter(|host| host.kind == HostKind::Web);
    assert_eq!(picture.texts_of("lanes"), webs.map(|web| grouped(web.queue.into())).collect::<Vec<_>>());
    let orders = grouped((frame.load.as_ref().expect("a load").arrived + 50) as i64 / 100 * 100);
    picture.assert_says(&["8", &orders, &format!("{} waiting", about(frame.hosts[8].queue))]);
    assert_eq!(picture.tiles(), [10, 2, 2, 2, 2, 2, 2, 2, 2]);
}

#[test]
fn the_tables_stay_on_the_disk_and_only_the_log_brings_the_sword_back() {
    let screens = main_path(LessonId::WriteAheadLog);
    let values = |part| {
        let of_screen = |screen: &Picture| {
            let amounts = Vec::from_iter(screen.texts_of(part).into_iter().filter(|text| text.contains('₩')));
            format!("{} {}", amounts.join(" "), "⚔".repeat(screen.parts(part)[0].parts("goods").len()))
        };
        Vec::from_iter(screens.iter().map(of_screen))
    };
    assert_eq!(values("memory"), ["₩90,000 ⚔", "₩90,000 ", "₩100,000 ", " ", "₩90,000 ⚔"]);
    let with_log = "₩100,000 −₩10,000 + ⚔";
    assert_eq!(values("disk"), ["₩90,000 ", "₩90,000 ", with_log, with_log, with_log]);
    assert_eq!(
        Vec::from_iter(screens.iter().map(|screen| screen.texts_of("arrows").join(", "))),
        ["write 1, write 2", "write 1, power cut", "write 1", "write 1, power cut", "load, replay"]
    );
}

#[test]
fn the_tables_are_the_snapshot_and_catch_up_at_the_next_one() {
    let mut screen = Screen::at_stop(LessonId::WriteAheadLog, 4).expect("the last stop");
    let at = screen.frame.at + Span::from_ms(1_000);
    screen.driver.receive(ToWorker::Advance { to: at });
    let picture = Picture::of(&screen.driver.receive(ToWorker::State).into_done().frame);
    assert_eq!(picture.texts_of("disk"), ["disk", "tables", "balance", "₩90,000", "items", "log"]);
}

#[test]
fn the_balances_diverge_without_a_leader_and_agree_with_one() {
    let screens = main_path(LessonId::LeaderAndFollowers);
    let balances = |picture: &Picture| {
        let amounts = picture.texts().into_iter().filter(|text| text.starts_with('₩'));
        Vec::from_iter(amounts.take(5)).join(" ").replace('₩', "")
    };
    assert_eq!(balances(&screens[1]), "0 0 0 5,000 0");
    assert_eq!(screens[2].texts().iter().filter(|text| *text == "Go to leader A.").count(), 2);
    assert_eq!(balances(&screens[3]), ["10,000"; 5].join(" "));
    assert_eq!(balances(&screens[4]), "0 0 0 0 0");
    assert_eq!(Vec::from_iter(screens.iter().map(|it| it.parts("committed").len())), [0, 5, 0, 0, 10]);
    screens[4].assert_says(&["refused", "Only the sword."]);
}

#[test]
fn heartbeats_have_no_mark_before_their_lesson() {
    let mut screen = Screen::at(LessonId::LeaderAndFollowers.name());
    while let Some(press) = screen.main_press() {
        screen.press(press);
        while screen.player.situation().is_playing {
            screen.tick();
            let scene = draw(&screen.frame, &Layout::of(&screen.frame, Form::Wide));
            assert!(Picture(group("", paint::picture(&scene, &WORDS))).parts("heart").is_empty());
        }
    }
    assert!(screen.frame.summary.is_some());
}

#[test]
fn an_election_shows_its_timers_then_its_ballots_and_its_tally() {
    let screens = main_path(LessonId::Heartbeat);
    let count = |class| Vec::from_iter(screens.iter().map(|it| it.parts(class).len()));
    assert_eq!(count("countdown"), [4, 4, 3, 0, 0, 3]);
    assert_eq!(count("socket full"), [0, 0, 0, 1, 3, 0]);
    assert_eq!(count("heart"), [4, 0, 0, 0, 0, 3]);
    screens[2].assert_says(&["time is up", "waiting"]);
    assert_eq!(screens[3].texts().iter().filter(|text| *text == "sends its vote to C").count(), 3);
    screens[4].assert_says(&["elected", "on its way"]);
    screens[5].assert_says(&["late", "Bought!"]);
}

#[test]
fn each_candidate_of_a_split_vote_has_its_own_tally() {
    let picture = Picture::of(&play(LessonId::Heartbeat, "crash 2000 together").frame());
    assert_eq!((picture.parts("ballot-box").len(), picture.parts("socket full").len()), (3, 4));
    Picture::of(&play(LessonId::Heartbeat, "switch crash 2000 together").frame())
        .assert_says(&["votes for B and C"]);
}

#[test]
fn each_order_shows_the_balance_that_it_was_checked_against() {
    let orders = |walkthrough| {
        let picture = Picture::of(&play(LessonId::UpdateQueue, walkthrough).frame());
        picture.parts("order").iter().map(|order| order.texts().join(", ")).collect::<Vec<_>>()
    };
    assert_eq!(orders("twice"), ["#1, saw ₩10,000, sold", "#2, saw ₩10,000, sold again"]);
    assert_eq!(orders("switch twice"), ["#1, saw ₩10,000, sold", "#2, saw ₩0, refused"]);
    assert_eq!(orders("buy 600 buy"), ["#1, saw ₩10,000, sold", "#2, saw ₩0, refused"]);
}

#[test]
fn a_crowd_takes_twenty_rounds_or_two() {
    let endings = [
        ("second crowd", ["one round 200 ms for 1 order", "20 rounds", "4.0 s"]),
        ("second switch crowd", ["one round 200 ms for 19 orders", "2 rounds, which overlap", "0.3 s"]),
    ];
    for (walkthrough, texts) in endings {
        Picture::of(&play(LessonId::UpdateQueue, walkthrough).frame()).assert_says(&texts);
    }
    Picture::of(&play(LessonId::UpdateQueue, "second switch crowd crash").frame())
        .assert_says(&["queue 19 orders lost"]);
}

/// The picture at each stop of a lesson's main path.
fn main_path(lesson: LessonId) -> Vec<Picture> {
    (0..).map_while(|stop| Screen::at_stop(lesson, stop)).map(|screen| Picture::of(&screen.frame)).collect()
}

#[test]
fn a_follower_applies_only_what_the_heartbeat_has_announced() {
    let screens = main_path(LessonId::HighWaterMark);
    let applied =
        |picture: &Picture| picture.parts("row").iter().map(|row| row.parts("committed").len()).collect();
    let applied: Vec<Vec<usize>> = [0, 1, 3, 4].map(|stop| applied(&screens[stop])).into();
    assert_eq!(applied, [[0, 5, 0, 0, 0], [5, 5, 4, 3, 2], [4, 2, 2, 2, 0], [4, 4, 4, 3, 2]]);
    assert_eq!(Vec::from_iter(screens.iter().map(|it| it.parts("cover").len())), [4, 0, 0, 0, 0, 0]);

    screens[1].assert_says(&["B said “You have a sword”", "only 2 copies"]);
    screens[2].assert_says(&["Where is my sword?", "no sword"]);
    screens[3].assert_says(&["mark = 4", "3 of 5", "not applied"]);
    screens[4].assert_says(&["mark = 4", "B said “No sword yet”"]);
    assert_eq!(Vec::from_iter(screens.iter().map(|it| it.parts("arrow").len())), [0, 0, 0, 0, 4, 0]);
    assert!(screens[5].parts("alarm").is_empty() && screens[5].parts("alarmed").is_empty());
}

#[test]
fn once_the_followers_have_caught_up_cheolsu_has_his_sword() {
    let picture = Picture::of(&play(LessonId::HighWaterMark, "tell 3000").frame());
    assert!(picture.parts("row").iter().all(|row| row.parts("committed").len() == 5));
    assert!(picture.parts("arrow").is_empty());
    assert_eq!(picture.parts("inventory")[0].parts("goods").len(), 1);
}

#[test]
fn a_server_that_the_user_cuts_off_is_marked_in_each_patterns_picture() {
    for lesson in [
        LessonId::LeaderAndFollowers,
        LessonId::Heartbeat,
        LessonId::GenerationClock,
        LessonId::MajorityQuorum,
        LessonId::HighWaterMark,
        LessonId::IdempotentReceiver,
    ] {
        let mut screen = Screen::at(lesson.name());
        assert!(Picture::of(&screen.frame).parts("island").is_empty(), "{lesson}");
        let (_, commands) = offered(&screen.frame, Selection::Server(id('B')))
            .into_iter()
            .find(|it| it.0 == "Cut off")
            .expect("an item");
        screen.press(Action::Commands(commands));
        assert_eq!(Picture::of(&screen.frame).parts("server")[1].parts("island").len(), 1, "{lesson}");
    }
}

#[test]
fn the_same_message_is_obeyed_without_terms_and_refused_with_them() {
    let screens = main_path(LessonId::GenerationClock);
    let cards: Vec<String> = screens.iter().map(|it| it.texts_of("announcement").join(", ")).collect();
    let order = "Sell 2 swords, term 1";
    assert_eq!(
        cards,
        [
            "heartbeat, term 1",
            "",
            "",
            &format!("{order}, obeyed"),
            &format!("{order}, refused"),
            "Refused, term 2"
        ]
    );
    assert_eq!(screens[4].parts("no-entry").len(), 4);
    assert_eq!(Vec::from_iter(screens.iter().map(|it| it.parts("cut-line").len())), [0, 1, 1, 0, 0, 0]);

    let balances = |picture: &Picture| {
        Vec::from_iter(picture.texts().into_iter().filter(|text| text.starts_with('₩'))).join(" ")
    };
    assert_eq!(
        Vec::from_iter(screens.iter().map(balances)),
        ["", "", "₩50,000 ₩40,000", "₩30,000 ₩40,000", "", "₩40,000 ₩40,000"]
    );
}

#[test]
fn only_a_majority_of_copies_overlaps_with_the_voters() {
    let screens = main_path(LessonId::MajorityQuorum);
    screens[0].assert_says(&["1 copy", "Bought!", "on its"]);
    screens[1].assert_says(&["1 copy", "3 voters", "No voter has a copy", "Where is my sword?"]);
    screens[2].assert_says(&["4 copies", "No reply after 6 s"]);
    screens[3].assert_says(&["3 copies", "Bought!"]);
    screens[4].assert_says(&["3 copies", "3 voters", "C is in both"]);
}

#[test]
fn cheolsu_does_not_cheer_again_when_the_new_leader_crashes() {
    let mut screen = Screen::at_stop(LessonId::MajorityQuorum, 4).expect("the stop after the election");
    screen.press(Action::Commands(vec![Command::Crash { server: id('C') }]));
    assert!(screen.frame.leader().is_none());
    let picture = Picture::of(&screen.frame);
    assert_eq!(picture.parts("server").len(), 5);
    assert!(!picture.texts().contains(&"Bought!".to_string()));
}

#[test]
fn the_leader_charges_twice_without_a_cache_and_finds_the_reply_with_it() {
    let screens = main_path(LessonId::IdempotentReceiver);
    let count = |text: &str| {
        Vec::from_iter(screens.iter().map(|it| it.texts().iter().filter(|it| *it == text).count()))
    };
    assert_eq!(count("#1 Buy a sword"), [1, 2, 1, 2]);
    assert_eq!(count("−10,000"), [1, 2, 0, 0]);
    assert_eq!(count("₩90,000"), [1, 0, 1, 1]);
    assert_eq!(count("the same on every server"), [0, 0, 1, 1]);
    assert_eq!(Vec::from_iter(screens.iter().map(|it| it.parts("hit").len())), [0, 0, 0, 1]);
}

#[test]
fn the_ring_takes_over_when_the_retry_needs_another_leader() {
    let mut screen = Screen::at(LessonId::IdempotentReceiver.name());
    assert_eq!(Picture::of(&screen.frame).parts("retry").len(), 1);
    screen.press(Action::Command(Command::CrashLeader));
    assert!(Picture::of(&screen.frame).parts("retry").is_empty());
}

#[test]
fn an_overwritten_purchase_lies_at_the_end_of_its_row() {
    let frame = World::of(Driver::play_chapters(LessonId::Boss).remove(0)).frame();
    let rows = Picture::of(&frame).parts("row");
    assert_eq!(rows[2].texts(), ["term 3", "term 5", "term 1"]);
    let deleted = |row: &Picture| row.parts("deleted").iter().flat_map(|it| it.parts("goods")).count();
    assert_eq!(rows.iter().map(deleted).collect::<Vec<_>>(), [0, 0, 1, 0, 0]);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_moment_of_every_ending_and_challenge_is_legible() {
    let findings = Findings::default();
    let lessons = [
        LessonId::SingleServer,
        LessonId::StatelessWebServers,
        LessonId::WriteAheadLog,
        LessonId::LeaderAndFollowers,
        LessonId::Heartbeat,
        LessonId::GenerationClock,
        LessonId::MajorityQuorum,
        LessonId::HighWaterMark,
        LessonId::UpdateQueue,
        LessonId::IdempotentReceiver,
        LessonId::Boss,
    ];
    for lesson in lessons.map(Lesson::of) {
        for ending in [&lesson.game].into_iter().chain(&lesson.second_game).flat_map(|game| game.endings) {
            let mut world = play(lesson.id, ending.walkthrough);
            let end = world.frame().at.ms();
            for ms in (0..=end).step_by((end / 25).max(1) as usize).chain([end]) {
                let at = Time::from_ms(ms);
                findings.check_shop(&world.ask(ToWorker::Seek { at }).frame, ending.name);
            }
        }
    }
    let mut world = challenge(LessonId::SingleServer);
    for count in [1, 999_999, 30, 100_000, 99_000, 1_000_000, 316_000, 5] {
        world.act(Command::Users { count });
        findings.check_shop(&wait(&mut world, 3_000), "challenge 1");
    }
    let mut world = challenge(LessonId::StatelessWebServers);
    world.act(Command::Users { count: 1_000_000 });
    for count in 1..=8 {
        world.act(Command::WebServers { count });
        world.act(Command::Burst { count: 20_000 });
        findings.check_shop(&wait(&mut world, 500), "challenge 2");
    }
    world.act(Command::Crash { server: ServerId::DATABASE });
    findings.check_shop(&wait(&mut world, 500), "challenge 2");
    findings.assert_none();
}
