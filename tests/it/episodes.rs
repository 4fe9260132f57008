//! Reads the home page's episodes as a visitor does. The checks of truth use the English words and the servers'
//! state, and nothing that chose those words.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use model::command::{Command, Timed};
use model::frame::{
    Answer, DiskSpeed, EPISODE_LINES_MAX, EventKind, Frame, Question, Request, Role, Server, Stride,
};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::Rule;
use model::shop::Item;
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use player::Action;
use scene::cluster::partition::suggested_groups;
use scene::text::episode::{EpisodeView, LineView};
use search::{Rng, parallel_for_each};
use tests::{CHEOLSU, World, rule, sample_size, words};

use crate::screen::{Screen, View};
use crate::sentences::{
    Claim, click, is_newest_leader, leaders, matches, number, purchases, running, server,
};

const RETRY: Command = Command::Retry { client: CHEOLSU };

/// The question, the lines, the takeaway and the suggested button.
fn texts(episode: EpisodeView) -> Vec<String> {
    let lines = episode.lines.iter().map(LineView::text);
    episode
        .question
        .clone()
        .into_iter()
        .chain(lines)
        .chain([episode.takeaway.clone(), episode.suggests.into()])
        .collect()
}

/// Plays until the takeaway. Each line must have time to be read, and must not keep the reader waiting.
fn watch(screen: &mut Screen) -> Vec<String> {
    let words = words("en");
    let seen = screen.watch(&words, |screen| !screen.episode(&words).takeaway.is_empty());
    assert!(seen.iter().all(|(_, ms)| (1_900..3_600).contains(ms)), "{seen:#?}");
    let episode = screen.episode(&words);
    screen.watch_for(&words, 8);
    assert_eq!(screen.episode(&words), episode, "it stays");
    texts(episode)
}

fn after(screen: &mut Screen, command: Command) -> Vec<String> {
    assert!(screen.press(Action::Command(command)));
    watch(screen)
}

const TAKEOVER: [&str; 5] = [
    "Who takes over?",
    "A crashes. Its heartbeats stop.",
    "C’s timer runs out. It asks for votes.",
    "C gets 3 of 5 votes and leads term 2.",
    "New leader. The sale survived.",
];

#[test]
fn the_arrival_leads_to_a_crash_a_retry_and_the_rule() {
    let mut screen = Screen::open(Start::lost_receipt(), View::Episode);
    assert_eq!(
        watch(&mut screen),
        [
            "Cheolsu orders a sword from the shop.",
            "Leader A copies the order to every log.",
            "With 3 of 5 copies it is safe: committed.",
            "But Cheolsu’s receipt gets lost.",
            "He cannot tell if he paid.",
            "crash",
        ]
    );
    assert_eq!(screen.frame.clients[0].account.money, 100_000, "he has not been told");
    screen.press(Action::Seek(Time::from_ms(6_000)));
    assert_eq!(after(&mut screen, Command::CrashLeader), [&TAKEOVER[..], &["retry"]].concat());
    assert_eq!(
        after(&mut screen, RETRY),
        [
            "Will Cheolsu pay twice?",
            "Cheolsu sends order #1 again.",
            "A is down, so he ends up at C.",
            "C finds #1 in its reply cache: no charge.",
            "No. He gets the saved receipt.",
            "rule",
        ]
    );
    assert_eq!(screen.frame.clients[0].account.money, 90_000);
}

#[test]
fn a_retry_can_come_first() {
    let mut screen = Screen::open(Start { at: Time::from_ms(6_000), ..Start::lost_receipt() }, View::Episode);
    let cached = ["A finds #1 in its reply cache: no charge.", "No. He gets the saved receipt.", "crash"];
    assert_eq!(after(&mut screen, RETRY)[2..], cached);
    assert_eq!(after(&mut screen, Command::CrashLeader)[4..], [TAKEOVER[4], "rule"]);
}

#[test]
fn a_crash_before_the_copies_are_sent_loses_the_order() {
    let mut screen = Screen::open(Start::lost_receipt(), View::Episode);
    assert_eq!(
        after(&mut screen, Command::CrashLeader)[4..],
        ["New leader. It never got the order.", "retry"]
    );
}

#[test]
fn during_the_first_minute_an_election_has_one_candidate() {
    parallel_for_each(0..580 / sample_size(7, 1), |nth| {
        let at = Time::from_ms(2_020 + 100 * i64::from(nth * sample_size(7, 1)));
        let mut world = World::start(Start { at, ..Start::lost_receipt() });
        let before = world.lines.len();
        world.act(Command::CrashLeader);
        world.ask(ToWorker::FinishEpisode);
        let count = |kind| world.lines[before..].iter().filter(|line| line.kind == kind).count();
        let kinds = [EventKind::StartsPreVote, EventKind::Campaigns, EventKind::Leads];
        assert_eq!(kinds.map(count), [0, 1, 1], "a crash at {at}");
    });
}

#[test]
fn stepping_seeking_undo_and_a_link_show_the_same_episode_as_playing() {
    let mut world = World::start(Start { at: Time::from_ms(6_000), ..Start::lost_receipt() });
    world.act(Command::CrashLeader);
    let end = world.ask(ToWorker::FinishEpisode).frame;
    let lines = end.episode.clone().unwrap().lines;
    let mut shared = World::new(2);
    shared.open(world.share());
    assert_eq!(shared.frame().episode, end.episode);
    for shown in (1..=lines.len()).rev() {
        assert_eq!(world.ask(ToWorker::Back(Stride::Episode)).frame.episode.unwrap().lines, lines[..shown]);
    }
    for shown in 2..=lines.len() {
        assert_eq!(world.ask(ToWorker::Step(Stride::Episode)).frame.episode.unwrap().lines, lines[..shown]);
    }
    assert_eq!(world.ask(ToWorker::Step(Stride::Episode)).frame.episode, end.episode);
    world.act(RETRY);
    assert_eq!(world.ask(ToWorker::Undo).frame.episode, end.episode);
}

fn request(frame: &Frame) -> &Request {
    &frame.clients[0].requests[0]
}

/// Whether a server has the newest order in its log.
fn has_order(frame: &Frame, server: &Server) -> bool {
    server.log.iter().any(|entry| entry.number == Some(request(frame).number))
}

fn newest_leader(frame: &Frame) -> Option<&Server> {
    leaders(frame).max_by_key(|leader| leader.term)
}

fn is_candidate(frame: &Frame, letter: &str) -> bool {
    server(frame, letter).role == Role::Candidate
}

fn is_broken(frame: &Frame, name: PromiseId) -> bool {
    frame.promises.iter().any(|promise| promise.name == name && promise.broken_at.is_some())
}

/// He has a receipt, and has paid for no more swords than he has ordered.
fn has_paid_once(frame: &Frame, _: &[&str]) -> bool {
    let Request { number, waiting, answer, .. } = *request(frame);
    let swords = frame.clients[0].account.items[&Item::LegendarySword];
    !waiting && answer == Some(Answer::Done) && (swords <= number as i64 || frame.score.paid_twice > 0)
}

/// The most servers with a working disk that one leader reaches.
fn reach(frame: &Frame) -> usize {
    let works = |one: &&Server| one.disk_speed != DiskSpeed::Hangs;
    let of = |leader: &Server| {
        running(frame)
            .filter(works)
            .filter(|one| one.id == leader.id || leader.sends_to.contains(&one.id))
            .count()
    };
    leaders(frame).filter(|leader| !leader.paused).map(of).max().unwrap_or(0)
}

fn needed(frame: &Frame) -> usize {
    frame.quorum.as_ref().map_or(0, |quorum| quorum.copies.max(quorum.votes).into())
}

const LINES: &[(&str, Claim)] = &[
    ("Cheolsu orders a sword", |frame, _| request(frame).waiting && request(frame).number == 1),
    ("Cheolsu sends a new order, #_.", |frame, is| request(frame).number as usize == number(is[0])),
    ("Cheolsu sends order #_ again.", |frame, is| {
        request(frame).waiting && request(frame).number as usize == number(is[0])
    }),
    ("_ is down, so he ends up at _.", |frame, is| {
        server(frame, is[0]).role == Role::Down && is_newest_leader(frame, is[1])
    }),
    ("Leader _ copies the order to every log.", |frame, is| {
        let leader = server(frame, is[0]);
        let is_reached = |one: &Server| one.id == leader.id || leader.sends_to.contains(&one.id);
        leader.role == Role::Leader
            && frame.servers.iter().all(|one| one.role != Role::Down && is_reached(one))
    }),
    ("Leader _ sends copies", |frame, is| {
        let leader = server(frame, is[0]);
        leader.role == Role::Leader && purchases(leader).any(|index| index > leader.commit_index)
    }),
    ("With _ of _ copies it is safe", |frame, is| {
        let has_copies = |leader: &Server, index| {
            let is_copy =
                |one: &&Server| one.durable_index >= index && one.entry(index) == leader.entry(index);
            index <= leader.commit_index && frame.servers.iter().filter(is_copy).count() >= number(is[0])
        };
        2 * number(is[0]) > number(is[1])
            && frame.rules.are_correct()
            && leaders(frame).any(|leader| purchases(leader).any(|index| has_copies(leader, index)))
    }),
    ("The leader counts _ of _, and commits.", |frame, _| {
        leaders(frame).any(|leader| purchases(leader).any(|index| index <= leader.commit_index))
    }),
    ("But Cheolsu’s receipt gets lost.", |frame, _| {
        let arrival = frame.step.as_ref().and_then(|step| step.arrival);
        arrival.is_some_and(|it| it.is_lost && it.to == Endpoint::Client(CHEOLSU))
    }),
    ("_ finds #_ in its reply cache: no charge.", |frame, is| {
        let id = server(frame, is[0]).id;
        frame.answers.iter().any(|saved| saved.server == id && saved.number as usize == number(is[1]))
    }),
    ("The shop charges him again.", |frame, _| is_broken(frame, PromiseId::AtMostOnce)),
    ("_ crashes.", |frame, is| server(frame, is[0]).role == Role::Down),
    ("_ and _ are cut off.", |frame, is| {
        let side: Vec<ServerId> = is.iter().map(|letter| server(frame, letter).id).collect();
        running(frame).all(|one| one.sends_to.iter().all(|to| side.contains(to) == side.contains(&one.id)))
    }),
    ("The network is repaired.", |frame, _| frame.links.is_empty()),
    ("_ hears of term _ and steps down.", |frame, is| {
        server(frame, is[0]).role != Role::Leader && server(frame, is[0]).term as usize == number(is[1])
    }),
    ("_ hears no majority and steps down.", |frame, is| server(frame, is[0]).role == Role::Follower),
    ("_ restarts", |frame, is| server(frame, is[0]).role != Role::Down),
    ("_’s timer runs out. Could", |frame, is| server(frame, is[0]).role == Role::PreCandidate),
    ("_’s timer runs out. It asks", |frame, is| is_candidate(frame, is[0])),
    ("_ asks for votes.", |frame, is| is_candidate(frame, is[0])),
    ("Nobody won. Now _ asks", |frame, is| {
        is_candidate(frame, is[0]) && leaders(frame).all(|leader| leader.term + 1 < server(frame, is[0]).term)
    }),
    ("_ and _ both ask", |frame, is| is.iter().all(|letter| is_candidate(frame, letter))),
    ("_ servers ask for votes", |frame, is| {
        running(frame).filter(|one| one.role == Role::Candidate).count() >= number(is[0])
    }),
    ("_ gets _ of _ votes and leads term _.", |frame, is| {
        let (leader, term) = (server(frame, is[0]), number(is[3]) as u64);
        let voters = frame.servers.iter().filter(|one| one.voted_for == Some(leader.id) || one.term > term);
        is_newest_leader(frame, is[0])
            && leader.term == term
            && (voters.count() >= number(is[1]) || !frame.rules.are_correct())
    }),
];

const TAKEAWAYS: &[(&str, Claim)] = &[
    ("He cannot tell if he paid.", |frame, _| {
        !request(frame).waiting && request(frame).answer == Some(Answer::Unknown)
    }),
    ("He gets his sword.", has_paid_once),
    ("No. He gets the saved receipt.", has_paid_once),
    ("No. He pays only once.", has_paid_once),
    ("New leader. The sale survived.", |frame, _| {
        newest_leader(frame).is_some_and(|it| has_order(frame, it))
    }),
    ("New leader. It never got", |frame, _| newest_leader(frame).is_some_and(|it| !has_order(frame, it))),
    ("Yes. _ of _ servers are enough.", |frame, is| {
        let up = frame.servers.iter().filter(|one| one.role != Role::Down).count();
        up == number(is[0]) && reach(frame) > 0
    }),
    ("Yes. It has the leader’s log.", |frame, _| {
        let has_log = |leader: &Server| running(frame).filter(|one| one.log == leader.log).count();
        let is_alone = |leader: &Server| {
            frame.episode.as_ref().is_some_and(|it| it.question == Question::Return(leader.id))
        };
        newest_leader(frame).is_some_and(|leader| has_log(leader) > 1 || is_alone(leader))
    }),
    ("The side with _ of _ servers.", |frame, is| {
        let is_near =
            |leader: &Server, one: &Server| one.id == leader.id || leader.sends_to.contains(&one.id);
        let side = |leader| {
            frame.servers.iter().filter(|one| one.role != Role::Down && is_near(leader, one)).count()
        };
        newest_leader(frame).map(side) == Some(number(is[0]))
            && (2 * number(is[0]) > number(is[1]) || !frame.rules.are_correct())
    }),
    ("Yes. The running servers agree.", |frame, _| {
        newest_leader(frame).is_some_and(|leader| running(frame).all(|one| one.log == leader.log))
    }),
    ("The shop is open.", |frame, _| reach(frame) >= needed(frame) || !frame.rules.are_correct()),
    ("Too few servers are up", |frame, _| running(frame).count() < needed(frame)),
    ("Too few servers are connected.", |frame, _| !frame.links.is_empty() && reach(frame) < needed(frame)),
    ("One order was paid twice.", |frame, _| is_broken(frame, PromiseId::AtMostOnce)),
    ("A confirmed sale is lost.", |frame, _| is_broken(frame, PromiseId::DoneIsKept)),
];

/// Presses eight times, often in mid-episode, and passes each frame after an event to `look`. Most presses are
/// buttons of the home page or the sandbox.
pub fn press_at_random(start: Start, seed: u32, mut look: impl FnMut(&Frame)) {
    let (mut world, mut rng) = (World::start(start), Rng::new(seed, 89));
    look(&world.frame());
    for _ in 0..8 {
        let longest = rng.pick(&[3, 12, 80]);
        for _ in 0..rng.below(longest) {
            look(&world.ask(ToWorker::Step(Stride::Line)).frame);
        }
        let frame = world.frame();
        let first_up = running(&frame).next().map_or(ServerId::new(0), |server| server.id);
        let command = match rng.below(5) {
            2 if !frame.links.is_empty() => Command::HealAll,
            2 if seed.is_multiple_of(2) => {
                Command::Partition { groups: suggested_groups(&frame), customers: None }
            }
            0 if frame.crash_leader_refusal.is_some() => Command::Crash { server: first_up },
            0 => Command::CrashLeader,
            1 => RETRY,
            _ => click(&mut rng, &frame),
        };
        look(&world.ask(ToWorker::Press(vec![command])).frame);
    }
    look(&world.ask(ToWorker::FinishEpisode).frame);
}

#[test]
fn every_line_is_true_of_its_moment_and_every_takeaway_of_the_present() {
    let (languages, wrong) = (["en", "ko"].map(words), Rule::all_wrong().collect::<Vec<_>>());
    let (seen, false_ones) = (Mutex::new(BTreeSet::new()), Mutex::new(BTreeMap::new()));
    parallel_for_each(0..sample_size(400, 5_000), |seed| {
        let mut start =
            if seed % 4 == 0 { Start::home(seed) } else { Start { seed, ..Start::lost_receipt() } };
        // Most wrong rules seldom harm Cheolsu, but these two do.
        start.rules.extend(match seed % 9 {
            0 => Some(rule("quorum:one")),
            1 => Some(rule("dedupe:off")),
            2 | 3 => Some(wrong[seed as usize % wrong.len()]),
            _ => None,
        });
        // A sale is lost only if it was made in a minority, which random presses seldom arrange.
        if seed % 36 == 0 {
            let groups = vec![vec![ServerId::new(0)], ServerId::all(5).skip(1).collect()];
            let buy = start.commands.last().expect("the first purchase").command.clone();
            let commands = [Command::Partition { groups, customers: None }, buy];
            start.commands.extend(commands.map(|command| Timed { at: Start::PURCHASED_AT, command }));
            start.at = Time::from_ms(5_000);
        }
        press_at_random(start, seed, |frame| {
            let [episode, korean] = languages.each_ref().map(|words| EpisodeView::of(frame, words).unwrap());
            assert!((1..=EPISODE_LINES_MAX).contains(&episode.lines.len()), "seed {seed}: {episode:?}");
            assert!(!texts(korean).concat().contains(|it: char| it == '{' || it.is_control()), "seed {seed}");
            let newest = episode.lines.last().filter(|line| line.event_number == frame.event_count);
            for (claims, text) in
                [(LINES, newest.map(LineView::text)), (TAKEAWAYS, Some(episode.takeaway.clone()))]
            {
                for (pattern, claim) in claims {
                    let Some(found) = text.as_ref().and_then(|text| matches(pattern, text)) else { continue };
                    seen.lock().unwrap().insert(*pattern);
                    if !claim(frame, &found) {
                        let example = format!(
                            "seed {seed} at {}, {:?}: {:?}",
                            frame.at,
                            frame.rules.non_default(),
                            texts(episode.clone())
                        );
                        false_ones.lock().unwrap().entry(*pattern).or_insert(example);
                    }
                }
            }
        });
    });
    let (seen, false_ones) = (seen.into_inner().unwrap(), false_ones.into_inner().unwrap());
    assert!(false_ones.is_empty(), "{false_ones:#?}");
    let patterns = LINES.iter().chain(TAKEAWAYS).map(|(pattern, _)| *pattern);
    assert_eq!(patterns.filter(|it| !seen.contains(it)).collect::<Vec<_>>(), [""; 0], "these never occurred");
}

#[test]
fn cheolsu_keeps_trying_after_a_press_at_the_first_line() {
    let mut world = World::start(Start::lost_receipt());
    let first = world.frame().episode.expect("the run is no lesson").lines[0].event_number;
    world.ask(ToWorker::SeekLine { event_number: first });
    world.act(Command::CrashLeader);
    world.act(RETRY);
    let frame = world.ask(ToWorker::FinishEpisode).frame;
    assert_eq!(request(&frame).answer.map(|answer| answer.name()), Some("done"));
}

#[test]
fn lesson_3_shows_the_payment_that_cheolsu_was_never_told_of() {
    let mut run = driver::Driver::play(LessonId::WriteAheadLog, "1600 pull", LessonId::SEED);
    let FromWorker::Done(done) = run.receive(ToWorker::State) else { panic!("no frame") };
    assert_eq!(done.frame.clients[0].account.money, 90_000);
}
