//! The texts for screen readers: the announcements of an episode, and the description of a frame.

use std::collections::BTreeMap;

use driver::Driver;
use model::frame::{Frame, Role};
use model::ids::Endpoint;
use model::lesson::LessonId;
use model::wire::Start;
use scene::cluster::layout::{Form, Layout};
use scene::story_view;
use scene::story_view::describe_story;
use scene::text::announcement::{Sentence, news, of_episode};
use scene::text::description::{Detail, describe};
use scene::text::episode::EpisodeView;
use tests::{World, sample_size, words};

use crate::support::lessons::{lessons_and_incidents, play_lesson};
use crate::support::random_input::press_at_random;

#[test]
fn each_line_and_takeaway_is_announced_whole_when_it_appears() {
    let words = words("en");
    for seed in 0..sample_size(10, 200) {
        let mut before = EpisodeView::default();
        press_at_random(World::start(Start::lost_receipt()), seed, |frame| {
            let now = EpisodeView::of(frame, &words).unwrap();
            let said = news(&of_episode(&before), &of_episode(&now));
            let is_old = |line: &&_| before.lines.iter().any(|old| old == *line);
            let mut rest = said.as_str();
            for line in now.lines.iter().filter(|line| !is_old(line)) {
                rest = rest.split_once(&line.text()).unwrap_or_else(|| panic!("seed {seed}: {said}")).1;
            }
            assert!(before.takeaway == now.takeaway || rest.ends_with(&now.takeaway), "seed {seed}: {said}");
            assert!(before != now || said.is_empty(), "seed {seed}: {said} is said again");
            before = now;
        });
    }
}

#[test]
fn the_description_has_each_role_log_and_cache() {
    let words = words("en");
    for seed in 0..sample_size(6, 100) {
        press_at_random(World::start(Start::lost_receipt()), seed, |frame| {
            let sentences = describe(frame, Detail::Entries, &words);
            for server in &frame.servers {
                let text = sentences.iter().find(|it| it.starts_with(&format!("{}, ", server.id))).unwrap();
                assert_eq!(text.contains(", leader,"), server.role == Role::Leader, "{text}");
                assert_eq!(text.contains(", paused,"), server.paused, "{text}");
                let last = server.log.last().filter(|entry| entry.index > server.snapshot);
                assert!(last.is_none_or(|entry| text.contains(&format!(" {}.", entry.term))), "{text}");
                let committed = format!("Committed up to entry {}.", server.commit_index);
                assert_eq!(text.contains(&committed), server.commit_index > 0, "{text}");
                let has_cache = frame.answers.iter().any(|saved| saved.server == server.id);
                assert_eq!(text.contains("reply cache"), has_cache, "{text}");
            }
        });
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_description_has_each_cut_link_and_only_the_numbers_that_are_drawn() {
    let words = words("en");
    let mut faults = BTreeMap::new();
    let mut look = |frame: &Frame| {
        let scene = story_view::draw(frame, &Layout::of(frame, Form::Wide));
        let sentences = describe_story(frame, &scene, &words);
        let split = sentences.iter().find_map(|it| it.strip_prefix("The network is split: "));
        for link in frame.links.iter().filter(|link| link.cut && scene.operations.is_none()) {
            let (Endpoint::Server(from), Endpoint::Server(to)) = (link.from, link.to) else { continue };
            let names_both = |text: &str| [from, to].iter().all(|id| text.contains(&id.to_string()));
            let is_split = split.is_some_and(|groups| !groups.split(';').any(names_both));
            if !is_split && !sentences.iter().any(|it| it.ends_with("is cut.") && names_both(it)) {
                faults.insert(format!("a link in {:?}", frame.lesson), sentences.join(" "));
            }
        }
        let Some(picture) = &scene.lesson_picture else { return };
        let (drawn, text) = (format!("{:?}", picture.paint(&words)), sentences.join(" ").to_lowercase());
        for rest in text.split("entry ").skip(1) {
            let number: String = rest.chars().take_while(char::is_ascii_digit).collect();
            if !number.is_empty() && !drawn.contains(&format!("{number:?}")) {
                faults.insert(format!("a number in {:?}", frame.lesson), text.clone());
            }
        }
    };
    lessons_and_incidents().into_iter().for_each(|lesson| play_lesson(lesson, &mut look));
    for seed in 0..sample_size(12, 200) {
        let lesson = (seed % 2 == 0).then_some(LessonId::HighWaterMark);
        let start = lesson.map_or_else(Start::lost_receipt, |_| Start { lesson, ..Start::default() });
        press_at_random(World::start(start), seed, &mut look);
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_lessons_own_picture_is_described_by_what_it_shows() {
    for (lesson, walkthrough, expected) in [
        (LessonId::SingleServer, "page rise", &["95,000 customers: wait ", "queue: "][..]),
        (LessonId::StatelessWebServers, "add add add", &["Web server 4: running.", "waiting, bottleneck."]),
        (LessonId::WriteAheadLog, "1600 pull", &["disk, tables: balance ₩90,000, items no sword."]),
        (LessonId::LeaderAndFollowers, "at-once", &["D: Magic Shield (sold), Cheolsu’s balance ₩5,000."]),
        (
            LessonId::Heartbeat,
            "crash 2000 together",
            &["B: votes of B and E, needs 3.", "E: sends its vote to B."],
        ),
        (
            LessonId::UpdateQueue,
            "second crowd",
            &["one round: 200 ms for 1 order.", "time: 4.0 s, 20 rounds."],
        ),
        (LessonId::UpdateQueue, "buy 150 buy", &["two workers at once.", "saw ₩10,000, sold again."]),
    ] {
        let frame = World::of(Driver::play(lesson, walkthrough, LessonId::SEED)).frame();
        let scene = story_view::draw(&frame, &Layout::of(&frame, Form::Wide));
        let text = describe_story(&frame, &scene, &words("en")).join(" ");
        assert!(expected.iter().all(|part| text.contains(part)), "{text}");
    }
}

#[test]
fn a_decision_is_not_announced_again_as_a_line() {
    let before = [Sentence::Decision(7, "C starts an election.".into())];
    let now = [Sentence::Line(7, "C asks for votes.".into()), Sentence::Decision(9, "B votes.".into())];
    assert_eq!(news(&before, &now), "B votes.");
}
