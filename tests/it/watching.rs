//! Watches every lesson and incident by its main button, the answers to the questions for a class, and some
//! counterexamples. It measures how long each message and each line is on the screen. `--nocapture` prints the medians.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use lessons::Lesson;
use model::frame::{Fact, Frame, LessonPart, MessageKind, Packet};
use model::lesson::LessonId;
use model::time::Time;
use model::wire::Start;
use model::words::Words;
use player::Action;
use scene::cluster::layout::{Form, Layout, LessonPictureKind};
use scene::cluster::message;
use scene::cluster::motion::{self, Moment};
use scene::graphics::geometry::Point;
use scene::heading::is_replay_over;
use scene::text::Wording;
use scene::text::episode::{EpisodeView, LineView};
use scene::text::headline::headline;
use scene::{lesson_prompt, story_view};
use search::parallel_for_each;
use tests::{rule, words};

use crate::support::claims::names_index;
use crate::support::screen::{Screen, find};

const FLIGHT_MS_MIN: f64 = 500.0;
const READING_MS_MIN: f64 = 1_900.0;
const STILLNESS_MS_MAX: f64 = 3_000.0;
/// For the games whose detours the pacer hurries through.
const SILENCE_MS_MAX: f64 = 6_000.0;

/// Limits in seconds, at about twice the lengths that `report` prints. They only catch a regression, so hurry nothing
/// for them.
fn length_limit(name: &str) -> f64 {
    match name {
        "single-server" | "dedupe:off" | "quorum:all" => 20.0,
        "stateless-web-servers" | "votes:many" => 30.0,
        "write-ahead-log"
        | "leader-and-followers"
        | "generation-clock"
        | "high-water-mark"
        | "quorum:one" => 40.0,
        "majority-quorum" | "idempotent-receiver" | "bug:fixed-election-timeout" => 65.0,
        "heartbeat"
        | "update-queue"
        | "boss"
        | "cloudflare-2020"
        | "zeebe-5356"
        | "log-check:length-only" => 90.0,
        "stale-reads" | "kafka-kip-101" | "raft-2015" => 180.0,
        "the answer of boss" | "the answer of new-machines" => 100.0,
        _ if name.starts_with("the answer of") => 50.0,
        _ => 120.0,
    }
}

static WORDS: LazyLock<Words> = LazyLock::new(|| words("en"));

/// The flight times and faults measured while a run plays.
#[derive(Default)]
struct Viewing {
    /// The messages on the screen, by id, and for how long each has been there.
    flying: BTreeMap<u64, (Packet, f64)>,
    /// The same for each kind of message that has arrived.
    flights_ms: BTreeMap<MessageKind, Vec<f64>>,
    length_ms: f64,
    /// The longest time for which the run has played without new words.
    silence_ms: f64,
    was_off_course: bool,
    faults: Vec<String>,
}

impl Viewing {
    /// Presses a button, and watches until playback rests or `is_over` holds.
    fn watch(&mut self, screen: &mut Screen, press: Action, is_over: impl Fn(&Frame) -> bool) {
        let lines_before = lines(&screen.frame);
        screen.press(press);
        // A message that was on the screen during the rest has been seen.
        self.flying = screen.frame.packets.iter().map(|it| (it.id, (it.clone(), f64::INFINITY))).collect();
        if screen.player.is_playing() && lines(&screen.frame).len() > lines_before.len() + 1 {
            self.faults.push(format!("a press brings several lines: {:?}", lines(&screen.frame)));
        }
        let (mut changed_ms, mut line_ms) = (screen.now_ms, f64::NEG_INFINITY);
        let mut told_ms = screen.now_ms;
        while screen.player.is_playing() && !is_over(&screen.frame) {
            let before = screen.frame.clone();
            screen.tick();
            self.length_ms += screen.frame_ms;
            assert!(self.length_ms < 600_000.0, "the run never rests: {:?}", lines(&before));
            self.follow_messages(&before, &screen.frame, screen.frame_ms);

            self.read(&screen.frame);
            let added = lines(&screen.frame).len().saturating_sub(lines(&before).len());
            if added > 1 || added == 1 && screen.now_ms - line_ms < READING_MS_MIN {
                self.faults.push(format!("no time to read the last but one of {:?}", lines(&screen.frame)));
            }
            if added > 0 {
                line_ms = screen.now_ms;
            }
            self.silence_ms = self.silence_ms.max(screen.now_ms - told_ms);
            if sentences(&before) != sentences(&screen.frame) {
                told_ms = screen.now_ms;
            }
            if has_moved(&before, &screen.frame) || sentences(&before) != sentences(&screen.frame) {
                changed_ms = screen.now_ms;
            } else if screen.now_ms - changed_ms > STILLNESS_MS_MAX {
                self.faults.push(format!(
                    "nothing happens at {:?} after {:?}",
                    before.at,
                    sentences(&before)
                ));
                changed_ms = screen.now_ms;
            }
        }
    }

    /// Checks the words against the picture.
    fn read(&mut self, frame: &Frame) {
        // Lesson 8's own picture numbers its entries, and its words use those numbers.
        let has_numbers = LessonPictureKind::of(frame) == Some(LessonPictureKind::HighWater);
        let told = if has_numbers { lines(frame) } else { sentences(frame) };
        let told = told.into_iter().chain(headline(frame, &WORDS).into_iter().flat_map(Wording::into_texts));
        self.faults
            .extend(told.filter(|it| names_index(it)).map(|it| format!("the picture has no index: {it}")));
        let Some(game) = &frame.game else { return };
        self.was_off_course |= game.is_off_course;
        let opening = WORDS.text(&game.text_key("opening"));
        if !lines(frame).is_empty() && !game.waits && sentences(frame)[0] == opening {
            self.faults.push(format!("the opening returns: {:?}", sentences(frame)));
        }
    }

    /// Checks that no message hides another. At an ending, the page shows none.
    fn look_at_rest(&mut self, frame: &Frame) {
        if frame.has_ended() {
            return;
        }
        for form in [Form::Wide, Form::Narrow] {
            let scene = story_view::draw_at_rest(frame, &Layout::of(frame, form));
            let messages = scene.packets.iter().filter(|it| !it.packet.kind.is_heartbeat());
            let moment = Moment { now: frame.at, reduced_motion: false };
            let places: Vec<Point> = messages.map(|it| motion::position(it, moment)).collect();
            let hides =
                |nth: usize| places[..nth].iter().any(|it| it.distance(places[nth]) < message::RADIUS);
            if (0..places.len()).any(hides) {
                self.faults.push(format!("messages are piled on {form:?}: {:?}", sentences(frame)));
            }
        }
    }

    fn follow_messages(&mut self, before: &Frame, frame: &Frame, frame_ms: f64) {
        // After two rounds of a crowd's purchases, the rest are repetitions, and their line only counts on.
        let newest = frame.episode.as_ref().and_then(|episode| episode.newest_fact());
        let has_new_line =
            lines(before) != lines(frame) && !matches!(newest, Some(Fact::Served { count: 3.., .. }));
        let is_about_heartbeats =
            lesson_prompt::prompt(before, &WORDS).is_some_and(|prompt| prompt.sentence.contains("heartbeat"));
        // Of the messages that arrive at the instant of a new line, one has caused it.
        let mut causes_ms = Vec::new();
        for (id, (packet, ms)) in std::mem::take(&mut self.flying) {
            let ms = ms + frame_ms;
            if frame.packets.iter().any(|it| it.id == id) {
                self.flying.insert(id, (packet, ms));
                continue;
            }
            if has_new_line && newest_line_at(frame) == Some(packet.due) {
                causes_ms.push(ms);
            }
            if is_about_heartbeats && packet.kind == MessageKind::Heartbeat && ms < FLIGHT_MS_MIN {
                self.faults.push(format!("a heartbeat flies for {ms:.0} ms: {:?}", sentences(before)));
            }
            if ms.is_finite() {
                self.flights_ms.entry(packet.kind).or_default().push(ms);
            }
        }
        if causes_ms.into_iter().reduce(f64::max).is_some_and(|ms| ms < FLIGHT_MS_MIN) {
            self.faults.push(format!("the cause of the last line flies too briefly: {:?}", lines(frame)));
        }
        for packet in &frame.packets {
            self.flying.entry(packet.id).or_insert_with(|| (packet.clone(), 0.0));
        }
        if has_new_line && arrives_unseen(before, frame) {
            self.faults.push(format!("the cause was never on the screen: {:?}", lines(frame)));
        }
    }

    fn report(mut self, name: &str) {
        let medians = self.flights_ms.iter_mut().map(|(kind, all)| {
            all.sort_by(f64::total_cmp);
            format!("{} {:.2}", kind.name(), all[all.len() / 2] / 1_000.0)
        });
        let medians = medians.collect::<Vec<_>>().join(", ");
        println!(
            "{name}: {:.0} s, silent for {:.1} s; {medians}",
            self.length_ms / 1_000.0,
            self.silence_ms / 1_000.0
        );
        assert!(self.length_ms < 1_000.0 * length_limit(name), "{name} has become much longer");
        assert!(self.faults.is_empty(), "{name}: {:#?}", self.faults);
    }
}

fn lines(frame: &Frame) -> Vec<String> {
    let episode = EpisodeView::of(frame, &WORDS).unwrap_or_default();
    episode.lines.iter().map(LineView::text).collect()
}

/// The heading and the lines.
fn sentences(frame: &Frame) -> Vec<String> {
    lesson_prompt::prompt(frame, &WORDS)
        .into_iter()
        .flat_map(Wording::into_texts)
        .chain(lines(frame))
        .collect()
}

fn newest_line_at(frame: &Frame) -> Option<Time> {
    Some(frame.episode.as_ref()?.lines.last()?.at)
}

/// Whether the latest event was the arrival of a message that the previous frame lacked.
fn arrives_unseen(before: &Frame, frame: &Frame) -> bool {
    let step = frame.step.as_ref().filter(|step| step.line.event_number == frame.event_count);
    step.and_then(|step| step.arrival).is_some_and(|arrival| {
        before.packets.iter().all(|it| (it.kind, it.from, it.to) != (arrival.kind, arrival.from, arrival.to))
    })
}

/// Whether a message or an election timer has moved, or a server or the load of a machine has changed.
fn has_moved(before: &Frame, frame: &Frame) -> bool {
    let has_timer = frame.servers.iter().any(|server| server.timer.is_some());
    let has_message = frame.packets.iter().any(|packet| !packet.held);
    let roles = |frame: &Frame| frame.servers.iter().map(|server| server.role).collect::<Vec<_>>();
    frame.at > before.at && (has_timer || has_message)
        || roles(frame) != roles(before)
        || frame.hosts != before.hosts
}

fn open(url: &str) -> Screen {
    let mut screen = Screen::at(url);
    // A slow phone's rate is the harder case, because more happens between two frames.
    screen.frame_ms = 1_000.0 / 30.0;
    screen
}

/// Presses only the main button, and then that of the extra. Returns the lines that stand at each ending.
fn play_by_main_button(lesson: LessonId) -> Vec<String> {
    let (mut screen, mut viewing, mut endings) = (open(lesson.name()), Viewing::default(), Vec::new());
    let (mut is_complete, mut is_in_extra) = (false, false);
    for _ in 0..60 {
        let game = screen.frame.game.clone().expect("a game");
        is_complete |= game.is_complete();
        endings.extend(game.ending.as_ref().map(|it| format!("{it}: {}", lines(&screen.frame).join(" "))));
        is_in_extra |= game.current_part == LessonPart::Extra;
        let extra = game.extra.filter(|_| !is_in_extra).map(Action::LoadChapter);
        let Some(press) = screen.main_press().or(extra) else { break };
        viewing.look_at_rest(&screen.frame);
        viewing.watch(&mut screen, press, |_| false);
    }
    assert!(is_complete, "{lesson}");
    let has_detours = [&[LessonId::IdempotentReceiver, LessonId::NewMachines], LessonId::INCIDENTS]
        .concat()
        .contains(&lesson);
    if has_detours && viewing.silence_ms > SILENCE_MS_MAX {
        viewing.faults.push(format!("nothing new to read for {:.0} ms", viewing.silence_ms));
    }
    assert!(!viewing.was_off_course, "{lesson} offers another try on its main path");
    viewing.report(lesson.name());
    endings
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_eye_can_follow_every_lesson_and_incident_to_its_subject() {
    let lessons = [LessonId::ALL, LessonId::INCIDENTS].concat();
    parallel_for_each(0..lessons.len() as u32, |nth| {
        let lesson = lessons[nth as usize];
        let endings = play_by_main_button(lesson);
        for (_, word) in BACKGROUNDS.iter().filter(|(of, _)| *of == lesson) {
            assert!(!endings.iter().any(|it| it.contains(word)), "{lesson}: {endings:#?}");
        }
        for (_, ending, line) in SUBJECTS.iter().filter(|(of, ..)| *of == lesson) {
            assert!(
                endings.iter().any(|it| it.starts_with(ending) && it.contains(line)),
                "{lesson}: {endings:#?}"
            );
        }
    });
}

/// Words that no line of a lesson may have.
const BACKGROUNDS: &[(LessonId, &str)] =
    &[(LessonId::HighWaterMark, "Yeonghui"), (LessonId::NewMachines, "Bought!")];

/// An ending, and a line that must still stand when it is reached.
const SUBJECTS: &[(LessonId, &str, &str)] = &[
    (LessonId::WriteAheadLog, "half", "A saves the payment first."),
    (LessonId::WriteAheadLog, "all-or-nothing", "A applies the order from its log."),
    (LessonId::LeaderAndFollowers, "ask-a", "on to its leader A."),
    (LessonId::Heartbeat, "two-winners", "votes a second time"),
    (LessonId::Heartbeat, "split", "already voted."),
    (LessonId::GenerationClock, "two-truths", "leader B lacks Cheolsu’s 2 swords."),
    (LessonId::GenerationClock, "stepped-down", "refuse A: term 1 is over."),
    (LessonId::GenerationClock, "stepped-down", "A hears of term 2 and steps down."),
    (LessonId::MajorityQuorum, "too-early", "lacks Cheolsu’s sword."),
    (LessonId::MajorityQuorum, "safe", "whose log is behind."),
    (LessonId::HighWaterMark, "shown", "B shows Cheolsu a sword."),
    (LessonId::HighWaterMark, "told", "The followers hear “up to 4” from A."),
    (LessonId::UpdateQueue, "one-line", "in its queue."),
    (LessonId::IdempotentReceiver, "twice", "The shop charges Cheolsu again."),
    (LessonId::IdempotentReceiver, "twice", "order #1"),
    (LessonId::IdempotentReceiver, "receipt", "in its reply cache"),
    (LessonId::IdempotentReceiver, "receipt", "A is down, so the order goes to B."),
    (LessonId::Boss, "overwritten", "votes for E, whose log is newer."),
    (LessonId::Boss, "overwritten", "C deletes Cheolsu’s sword."),
    (LessonId::NewMachines, "closed", "A, B and C crash."),
    (LessonId::StaleReads, "confirmed", "A first asks whether it still leads."),
    (LessonId::Cloudflare2020, "happened", "A hears of term 2 and steps down."),
    (LessonId::GitHub2018, "cured", "A loses its majority"),
    (LessonId::Zeebe5356, "happened", "votes a second time"),
    (LessonId::KafkaKip101, "happened", "The late message makes B delete Cheolsu’s sword."),
    (LessonId::Etcd35, "happened", "A saves the payment, but not the item."),
    (LessonId::MongoDbW1, "happened", "A commits Cheolsu’s sword with 1 of 5."),
    (LessonId::RobustIrc2022, "cured", "A cannot write, and steps down."),
    (LessonId::NuRaft185, "cured", "B finds the damage"),
    (LessonId::Raft2015, "cured", "B must first commit an entry of its own."),
];

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn skipping_reaches_the_same_stops_as_watching() {
    let lessons = [LessonId::ALL, LessonId::INCIDENTS].concat();
    parallel_for_each(0..lessons.len() as u32, |nth| {
        let [mut watched, mut skipped] = [(); 2].map(|()| open(lessons[nth as usize].name()));
        watched.press(Action::SetSpeed(Some(100.0)));
        while let Some(press) = watched.main_press() {
            watched.press(press.clone());
            while watched.player.is_playing() {
                watched.tick();
            }
            skipped.press(press);
            // The second comes too late, and must leave the stop alone.
            skipped.press(Action::SkipToStop);
            skipped.press(Action::SkipToStop);
            assert!(!skipped.player.is_playing());
            assert_eq!(sentences(&skipped.frame), sentences(&watched.frame));
            assert_eq!(skipped.main_press(), watched.main_press());
        }
    });
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_eye_can_follow_the_answer_to_each_question() {
    let lessons: Vec<LessonId> = Lesson::with_questions().map(|(lesson, _)| lesson.id).collect();
    parallel_for_each(0..lessons.len() as u32, |nth| {
        let lesson = lessons[nth as usize];
        let (mut screen, mut viewing) = (open(&format!("{lesson}?embed=1&ask=1")), Viewing::default());
        viewing.watch(&mut screen, Action::ShowPress(2), is_replay_over);
        // The page resumes the answer after each decision.
        for _ in 0..20 {
            if !is_replay_over(&screen.frame) {
                viewing.watch(&mut screen, Action::Play, is_replay_over);
            }
        }
        assert!(is_replay_over(&screen.frame), "{lesson} rests at {}", screen.frame.at);
        // Until the end, the heading shows the question instead of the game's words.
        assert!(!screen.frame.game.as_ref().unwrap().is_off_course, "{lesson}");
        viewing.report(&format!("the answer of {lesson}"));
    });
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_eye_can_follow_a_counterexample() {
    let names = [
        "quorum:one",
        "dedupe:off",
        "votes:many",
        "log-check:length-only",
        "commit:index-only",
        "quorum:all",
        "bug:fixed-election-timeout",
    ];
    parallel_for_each(0..names.len() as u32, |nth| {
        let name = names[nth as usize];
        let found = find(&Start { seed: 1, rules: vec![rule(name)], ..Start::default() });
        let (mut screen, mut viewing) = (open("rulebook"), Viewing::default());
        viewing.watch(&mut screen, Action::PlayCounterexample(found.clone()), |frame| frame.at >= found.at);
        assert!(screen.frame.at >= found.at, "{name}");
        viewing.report(name);
    });
}
