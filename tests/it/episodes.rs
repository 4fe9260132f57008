//! Reads the home page's episodes as a visitor does. The checks of truth use the English words and the servers'
//! state, and nothing that chose those words.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use model::command::{Command, Timed};
use model::frame::{
    Answer, ChangeKind, DiskSpeed, Entry, EntryKind, EventKind, Fact, Frame, MainButton, Origin, Question,
    Request, Role, Server, Stride,
};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::PAPER;
use model::rules::Rule;
use model::shop::Item;
use model::time::Time;
use model::wire::{FromWorker, Part, Start, ToWorker};
use player::Action;
use player::host::incoming;
use scene::cluster::majority::Majority;
use scene::cluster::partition::suggested_groups;
use scene::text::Wording;
use scene::text::episode::{EpisodeView, LineView};
use scene::text::headline::headline;
use search::parallel_for_each;
use tests::{CHEOLSU, World, rule, sample_size, words};

use crate::support::claims::{
    self, Claim, is_newest_leader, leaders, matches, names_index, number, purchases, running, server,
};
use crate::support::lessons::{lessons_and_incidents, play_lesson};
use crate::support::random_input::{RETRY, other_actions, press_at_random};
use crate::support::screen::{Screen, View};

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
fn the_arrival_leads_to_a_crash_and_a_retry() {
    let mut screen = Screen::open(Start::lost_receipt(), View::Episode);
    assert_eq!(
        watch(&mut screen),
        [
            "Cheolsu sends order #1 for a sword.",
            "Leader A copies the order to every log.",
            "3 of 5 servers have it: committed.",
            "The reply to Cheolsu is lost.",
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
            "A is down, so the order goes to C.",
            "C finds #1 in its reply cache.",
            "No. He gets the saved reply.",
            "",
        ]
    );
    assert_eq!(screen.frame.clients[0].account.money, 90_000);
}

/// The test above has the words. The film of the home page and the README's picture rely on this pace.
#[test]
fn the_three_ordinary_episodes_keep_their_pace_and_their_steps() {
    let words = words("en");
    let mut screen = Screen::open(Start::lost_receipt(), View::Episode);
    let mut tenths_of_seconds = Vec::new();
    for command in [None, Some(Command::CrashLeader), Some(RETRY)] {
        if let Some(command) = command {
            screen.press(Action::Command(command));
        }
        let seen = screen.watch(&words, |screen| !screen.episode(&words).takeaway.is_empty());
        tenths_of_seconds.extend(seen.iter().map(|(_, ms)| ms / 100));
    }

    let end = screen.frame.event_count;
    let mut world = World::of(screen.driver);
    let steps = [Stride::Episode, Stride::StoryView, Stride::Raft, Stride::Line].map(|stride| {
        world.ask(ToWorker::Seek { at: Start::HOME_AT });
        (0..).take_while(|_| world.ask(ToWorker::Step(stride)).frame.event_count < end).count()
    });
    assert_eq!(tenths_of_seconds, [20, 22, 20, 20, 30, 20, 20, 30, 20, 20]);
    assert_eq!(steps, [11, 12, 19, 48]);
}

#[test]
fn a_retry_can_come_first() {
    let mut screen = Screen::open(Start { at: Time::from_ms(6_000), ..Start::lost_receipt() }, View::Episode);
    let cached = ["A finds #1 in its reply cache.", "No. He gets the saved reply.", "crash"];
    assert_eq!(after(&mut screen, RETRY)[2..], cached);
    assert_eq!(after(&mut screen, Command::CrashLeader)[4..], [TAKEOVER[4], ""]);
}

#[test]
fn a_candidate_with_a_stale_log_is_told_why_it_loses() {
    let mut world =
        World::start(Start { at: Time::from_ms(6_000), rules: PAPER.to_vec(), ..Start::lost_receipt() });
    let server = server(&world.frame(), "B").id;
    let buy = Command::Buy { client: CHEOLSU, item: Item::LegendarySword, count: None, server: None };
    for command in [Command::Crash { server }, buy] {
        world.act(command);
        world.ask(ToWorker::FinishEpisode);
    }
    for command in [Command::CrashLeader, Command::Restart { server }, Command::TimeOut { server }] {
        world.act(command);
    }
    let told = texts(EpisodeView::of(&world.ask(ToWorker::FinishEpisode).frame, &words("en")).unwrap());
    assert!(told.iter().any(|line| line.ends_with("refuse B, whose log is behind.")), "{told:#?}");
}

#[test]
fn a_press_finishes_the_arrival_first_but_a_host_acts_at_once() {
    let mut screen = Screen::at("home?embed=1");
    assert_eq!(after(&mut screen, Command::CrashLeader)[4..], [TAKEOVER[4], "retry"]);
    let mut screen = Screen::open(Start::lost_receipt(), View::Episode);
    screen.press(Action::Host(None, incoming::Request::Act(Command::CrashLeader)));
    assert_eq!(watch(&mut screen)[4..], ["New leader. It never got the order.", "retry"]);
}

#[test]
fn without_buttons_the_first_purchase_completes() {
    let mut screen = Screen::at("home?embed=1&controls=none");
    screen.press(Action::Seek(Start::PURCHASED_AT));
    assert_eq!(request(&screen.frame).answer, Some(Answer::Done));
}

#[test]
fn the_reference_names_the_run_without_that_retry() {
    let reference = include_str!("../../docs/reference/urls.md");
    let share = reference.split("controls=none&s=").nth(1).unwrap().split('`').next().unwrap();
    let mut screen = Screen::at(&format!("home?embed=1&controls=none&s={share}"));
    screen.press(Action::Seek(Start::PURCHASED_AT));
    assert_eq!(screen.driver.commands(), Start::lost_receipt().commands);
    assert_eq!(request(&screen.frame).answer, Some(Answer::Unknown));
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

/// The newest request, unless the question has outlasted later orders.
fn request_in_question(frame: &Frame) -> &Request {
    let lines = &frame.episode.as_ref().unwrap().lines;
    // If the shop has refused a retry as new, the receipt is that of the original.
    if let Some(Fact::ResendsAsNew { number, .. }) =
        lines.iter().map(|line| &line.fact).find(|fact| matches!(fact, Fact::ResendsAsNew { .. }))
    {
        let mut tries = frame.clients[0].requests.iter().filter(|request| request.number + 1 >= *number);
        return tries.find(|request| request.answer == Some(Answer::Done)).unwrap_or(request(frame));
    }
    match lines.iter().rfind(|line| line.origin == Origin::AskingPress).map(|line| &line.fact) {
        Some(Fact::Resends { number, .. } | Fact::Duplicates { number, .. }) => {
            frame.clients[0].requests.iter().find(|request| request.number == *number).unwrap()
        }
        _ => request(frame),
    }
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
    let Request { waiting, answer, .. } = *request_in_question(frame);
    let number = request(frame).number;
    let swords = frame.clients[0].account.items[&Item::LegendarySword];
    // A repeated retry leaves the answer in place while it is under way.
    let has_retried_again =
        frame.episode.iter().flat_map(|episode| &episode.lines).any(|line| line.times > 1);
    (!waiting || has_retried_again)
        && answer == Some(Answer::Done)
        && (swords <= number as i64 || frame.score.paid_twice > 0)
}

/// The most members with a working disk that one leader reaches.
fn reach(frame: &Frame) -> usize {
    let works = |one: &&Server| one.has_vote && one.disk_speed != DiskSpeed::Hangs;
    let of = |leader: &Server| {
        running(frame)
            .filter(works)
            .filter(|one| one.id == leader.id || leader.sends_to.contains(&one.id))
            .count()
    };
    leaders(frame).filter(|leader| !leader.paused).map(of).max().unwrap_or(0)
}

/// The running members that the newest leader reaches, itself included.
fn heard_by(frame: &Frame) -> Option<usize> {
    let leader = newest_leader(frame)?;
    Some(
        running(frame)
            .filter(|one| one.has_vote && (one.id == leader.id || leader.sends_to.contains(&one.id)))
            .count(),
    )
}

fn needed(frame: &Frame) -> usize {
    frame.quorum.as_ref().map_or(0, |quorum| quorum.copies.max(quorum.votes).into())
}

fn deletes_nothing_committed(frame: &Frame, is: &[&str]) -> bool {
    let is_committed = |entry: &Entry| {
        entry.item.is_some()
            && frame
                .servers
                .iter()
                .any(|one| entry.index <= one.commit_index && one.entry(entry.index) == Some(entry))
    };
    let is_it = |change: &ChangeKind| matches!(change, ChangeKind::Truncated { removed } if !removed.iter().any(is_committed));
    frame.changes(server(frame, is[0]).id).any(is_it)
}

const LINES: &[(&str, Claim)] = &[
    ("Cheolsu sends order #1 for a sword", |frame, _| request(frame).waiting && request(frame).number == 1),
    ("Cheolsu sends a new order, #_.", |frame, is| request(frame).number as usize == number(is[0])),
    ("Cheolsu sends order #_ again.", |frame, is| {
        request(frame).waiting && request(frame).number as usize == number(is[0])
    }),
    ("_ is down, so the order goes to _.", |frame, is| {
        // A removed server is switched off, and no longer part of the frame.
        let mut named = frame.servers.iter().filter(|one| one.id.to_string() == is[0]);
        named.all(|one| one.role == Role::Down) && is_newest_leader(frame, is[1])
    }),
    ("Leader _ copies ", |frame, is| {
        let leader = server(frame, is[0]);
        let is_reached = |one: &Server| one.id == leader.id || leader.sends_to.contains(&one.id);
        leader.role == Role::Leader
            && frame.servers.iter().all(|one| one.role != Role::Down && is_reached(one))
    }),
    ("Leader _ sends copies", claims::is_copying),
    ("_ of _ servers have it: committed", |frame, is| {
        let has_copies = |leader: &Server, index| {
            let is_copy =
                |one: &&Server| one.durable_index >= index && one.entry(index) == leader.entry(index);
            index <= leader.commit_index && frame.servers.iter().filter(is_copy).count() >= number(is[0])
        };
        2 * number(is[0]) > number(is[1])
            && frame.rules.are_correct()
            && leaders(frame).any(|leader| purchases(leader).any(|index| has_copies(leader, index)))
    }),
    ("_ of _ servers have #_: committed", |frame, is| {
        let is_committed = |leader: &Server, order: u64| {
            leader.log.iter().filter(|entry| entry.number == Some(order)).any(|entry| {
                let copies = frame
                    .servers
                    .iter()
                    .filter(|one| one.durable_index >= entry.index && one.entry(entry.index) == Some(entry));
                entry.index <= leader.commit_index && copies.count() >= number(is[0])
            })
        };
        let orders = named_orders(&format!("#{}", is[2]));
        2 * number(is[0]) > number(is[1])
            && leaders(frame).any(|leader| orders.iter().all(|order| is_committed(leader, *order)))
    }),
    ("_ commits with _ of _ copies.", |frame, _| {
        leaders(frame).any(|leader| purchases(leader).any(|index| index <= leader.commit_index))
    }),
    ("The reply to ", |frame, _| {
        let arrival = frame.step.as_ref().and_then(|step| step.arrival);
        arrival.is_some_and(|it| it.is_lost && it.to == Endpoint::Client(CHEOLSU))
    }),
    ("_ finds #_ in its reply cache.", claims::has_cached_reply),
    ("The shop charges Cheolsu again", |frame, _| is_broken(frame, PromiseId::AtMostOnce)),
    ("_ crashes.", claims::is_down),
    ("_ and _ are cut off.", |frame, is| {
        let side: Vec<ServerId> = is.iter().map(|letter| server(frame, letter).id).collect();
        running(frame).all(|one| one.sends_to.iter().all(|to| side.contains(to) == side.contains(&one.id)))
    }),
    ("The network is repaired.", |frame, _| frame.links.is_empty()),
    ("_ hears of term _ and steps down.", |frame, is| {
        server(frame, is[0]).role != Role::Leader && server(frame, is[0]).term as usize == number(is[1])
    }),
    ("_ loses its majority and steps down.", |frame, is| server(frame, is[0]).role == Role::Follower),
    ("_ refuses _: already voted.", |frame, is| {
        server(frame, is[0]).voted_for.is_some_and(|it| it != server(frame, is[1]).id)
    }),
    ("_ refuses _: it just heard from _.", |frame, is| {
        server(frame, is[0]).leader == Some(server(frame, is[2]).id)
    }),
    ("_ refuses _: term _ is over.", |frame, is| server(frame, is[0]).term as usize > number(is[2])),
    ("_ catches up with the leader’s log.", |frame, is| {
        let follower = server(frame, is[0]);
        let is_step = frame.step.as_ref().is_some_and(|step| step.line.event_number == frame.event_count);
        let has_appended =
            frame.changes(follower.id).any(|change| matches!(change, ChangeKind::Appended { .. }));
        let is_level = frame.leader().is_some_and(|leader| {
            (leader.last_index, leader.last_term) == (follower.last_index, follower.last_term)
        });
        // The late copy of a broadcast makes no step, so the frame lists no change for it.
        has_appended || (!is_step && is_level)
    }),
    ("_ deletes Cheolsu’s sword.", |frame, is| {
        let is_sword =
            |entry: &Entry| (entry.client, entry.item) == (Some(CHEOLSU), Some(Item::LegendarySword));
        let is_it = |change: &ChangeKind| matches!(change, ChangeKind::Truncated { removed } if removed.iter().any(is_sword));
        frame.changes(server(frame, is[0]).id).any(is_it)
    }),
    ("_ discards its unconfirmed copy.", deletes_nothing_committed),
    ("_ overwrites its uncommitted", deletes_nothing_committed),
    ("_ shows Cheolsu _ swords in stock.", |frame, is| {
        frame.clients[0].last_stock.as_ref().is_some_and(|it| {
            (it.server, it.items[&Item::LegendarySword]) == (server(frame, is[0]).id, number(is[1]) as i64)
        })
    }),
    ("_ adds _.", |frame, is| {
        server(frame, is[0]).log.last().is_some_and(|it| it.kind == EntryKind::Members)
    }),
    ("_ restarts with the log", |frame, is| claims::is_up(frame, is) && server(frame, is[0]).last_index > 0),
    ("_ restarts", claims::is_up),
    ("_’s timer runs out. Could", claims::is_pre_candidate),
    ("_’s timer runs out. It asks", |frame, is| {
        is_candidate(frame, is[0]) && !server(frame, is[0]).votes.is_empty()
    }),
    ("_ asks for votes.", claims::is_campaigning),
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
    ("No. He gets the saved reply.", has_paid_once),
    ("No. Cheolsu pays only once", has_paid_once),
    ("New leader. The sale survived.", |frame, _| {
        newest_leader(frame).is_some_and(|it| has_order(frame, it))
    }),
    ("New leader. It never got", |frame, _| newest_leader(frame).is_some_and(|it| !has_order(frame, it))),
    ("Yes. _ of _ keep the shop open.", |frame, is| {
        // A leader in office needs copies, and no votes.
        let can_commit = frame.quorum.as_ref().is_some_and(|quorum| number(is[0]) >= quorum.copies.into());
        heard_by(frame) == Some(number(is[0])) && can_commit
    }),
    ("Yes. _ has the leader’s log.", |frame, _| {
        let has_log = |leader: &Server| running(frame).filter(|one| one.log == leader.log).count();
        let is_alone = |leader: &Server| {
            frame.episode.as_ref().is_some_and(|it| it.question == Question::Return(leader.id))
        };
        newest_leader(frame).is_some_and(|leader| has_log(leader) > 1 || is_alone(leader))
    }),
    ("The side with _ of _ carries on.", |frame, is| {
        heard_by(frame) == Some(number(is[0]))
            && (2 * number(is[0]) > number(is[1]) || !frame.rules.are_correct())
    }),
    ("Yes. The running servers agree.", |frame, _| {
        newest_leader(frame)
            .is_some_and(|leader| running(frame).all(|one| one.log == leader.log && one.term == leader.term))
    }),
    ("So far, _ leads and reaches _ of _.", |frame, is| {
        is_newest_leader(frame, is[0]) && heard_by(frame) == Some(number(is[1]))
    }),
    ("Yes. _ leads term _.", |frame, is| {
        is_newest_leader(frame, is[0]) && server(frame, is[0]).term == number(is[1]) as u64
    }),
    ("No. _ leads term _.", |frame, is| {
        is_newest_leader(frame, is[0]) && server(frame, is[0]).term == number(is[1]) as u64
    }),
    ("No. Only _ of _ logs are up to date.", |frame, is| {
        let is_like = |leader: &Server, one: &Server| {
            one.role != Role::Down
                && (one.last_index, one.last_term, one.commit_index)
                    == (leader.last_index, leader.last_term, leader.commit_index)
        };
        leaders(frame)
            .any(|leader| frame.servers.iter().filter(|one| is_like(leader, one)).count() == number(is[0]))
    }),
    ("No leader: _ of _ is no majority.", |frame, is| {
        running(frame).filter(|it| it.has_vote).count() == number(is[0]) && 2 * number(is[0]) <= number(is[1])
    }),
    ("No leader. All servers are down.", |frame, _| running(frame).count() == 0),
    ("Too few servers are running", |frame, _| {
        running(frame).filter(|it| it.has_vote).count() < needed(frame)
    }),
    ("Too few servers are connected.", |frame, _| !frame.links.is_empty() && reach(frame) < needed(frame)),
    ("Yes. Cheolsu paid twice", |frame, _| is_broken(frame, PromiseId::AtMostOnce)),
    ("A confirmed sale is lost.", |frame, _| is_broken(frame, PromiseId::DoneIsKept)),
];

/// How each question may be answered. A stuck cluster and a violation answer any of them.
const ANSWERS: &[(&str, &[&str])] = &[
    ("Will he get another sword?", &["He gets", "Cheolsu gets", "He cannot tell", "The shop says"]),
    (
        "Will Cheolsu pay twice?",
        &[
            "No. He",
            "No. Cheolsu",
            "No. #_ is paid once.",
            "Yes. Cheolsu paid",
            "He cannot tell",
            "The shop says",
        ],
    ),
    ("Does _’s request", &["Yes. The request", "_ has got no reply", "The shop says"]),
    (
        "Does _ see",
        &["Yes. ₩", "Yes. _ is the latest", "Yes. _,_ is the latest", "No. The latest", "_ has got no reply"],
    ),
    ("Will _ notice?", &["_ notices nothing"]),
    ("How many", &["Nobody is waiting now."]),
    ("Who takes over?", &["New leader.", "No leader"]),
    ("Does the shop stay open?", &["Yes. _ of _ keep"]),
    ("Can _ catch up?", &["Yes. _ has", "No. Only", "The logs agree"]),
    ("Which side", &["The side"]),
    ("Do the _ ", &["Yes. The running", "Yes. Each log", "No. Only", "The logs agree"]),
    ("_ _ take over?", &["Yes. _ leads", "No. _ leads"]),
    ("Does _ stay leader?", &["So far, _ leads", "No. _ leads"]),
    ("Who is in", &["The members are", "The only member"]),
];

fn answers_its_question(episode: &EpisodeView) -> bool {
    let Some(question) = episode.question.as_ref().filter(|_| !episode.takeaway.is_empty()) else {
        return true;
    };
    let own = ANSWERS
        .iter()
        .filter(|(pattern, _)| matches(pattern, question).is_some())
        .flat_map(|(_, answers)| *answers);
    own.chain(&["Too few", "No leader", "Nobody can win", "_ paid", "A confirmed sale"])
        .any(|pattern| matches(pattern, &episode.takeaway).is_some())
}

fn told(world: &mut World, command: Command) -> Vec<String> {
    world.act(command);
    texts(EpisodeView::of(&world.ask(ToWorker::FinishEpisode).frame, &words("en")).unwrap())
}

#[test]
fn every_action_of_the_sandbox_gets_an_answer() {
    for (rules, server) in [vec![], PAPER.to_vec()]
        .into_iter()
        .flat_map(|rules| [1, 2].map(|nth| (rules.clone(), ServerId::new(nth))))
    {
        let open = || {
            let mut world = World::start(Start { rules: rules.clone(), ..Start::sandbox(1) });
            // These actions need a message.
            if server == ServerId::new(1) {
                world.act(RETRY);
                assert!(!world.frame().packets.is_empty());
            }
            world
        };
        for command in other_actions(&open().frame(), server, ServerId::new(0))
            .into_iter()
            .filter(|it| open().try_act(it.clone()).is_ok())
        {
            let told = told(&mut open(), command);
            assert!(told.len() > 3 && !told[told.len() - 2].is_empty(), "{rules:?}: {told:?}");
        }
    }
}

#[test]
fn under_the_papers_rules_a_split_explains_both_crowns_the_retry_and_the_deleted_entry() {
    let mut world = World::start(Start { rules: PAPER.to_vec(), ..Start::sandbox(1) });
    let split = Command::Partition { groups: suggested_groups(&world.frame()), customers: None };
    let buy = Command::Buy { client: CHEOLSU, item: Item::LegendarySword, count: None, server: None };
    for (command, expected) in [
        (split, "C has not heard of the new term"),
        (buy, "Cheolsu retries order #2"),
        (Command::HealAll, "uncommitted copy of #2"),
    ] {
        let told = told(&mut world, command).join(" ");
        assert!(told.contains(expected), "{told}");
    }
}

#[test]
fn stopping_every_server_gets_an_answer_although_no_event_follows() {
    let mut world = World::start(Start { at: Time::from_ms(6_000), ..Start::lost_receipt() });
    for server in ServerId::all(5) {
        world.act(Command::Crash { server });
    }
    let told = texts(EpisodeView::of(&world.frame(), &words("en")).unwrap());
    assert_eq!(told[2..], ["No leader. All servers are down.", "bring-back"]);

    let mut world = World::start(Start { lesson: Some(LessonId::Heartbeat), ..Start::default() });
    for server in ServerId::all(5) {
        world.act(Command::Crash { server });
    }
    let frame = world.frame();
    let prompt = scene::lesson_prompt::prompt(&frame, &words("en")).unwrap();
    assert_eq!(prompt.sentence, "No server is left to run the shop.");
    assert_eq!(frame.game.unwrap().main_button, Some(MainButton::Again));
}

#[test]
fn a_server_that_is_joining_or_paused_is_not_called_down_and_delays_no_answer() {
    let server = ServerId::new(4);
    let cases = [
        (vec![Command::PauseServer { server }], "No leader: 0 of 5 is no majority."),
        (vec![Command::Crash { server }, Command::AddServer], "Too few servers are running."),
        (vec![RETRY, Command::Crash { server }, Command::AddServer], "No leader: 0 of 5 is no majority."),
    ];
    for (commands, expected) in cases {
        let mut world = World::start(Start { at: Time::from_ms(6_000), ..Start::lost_receipt() });
        for server in ServerId::all(4) {
            world.act(Command::Crash { server });
        }
        for command in commands {
            world.act(command);
        }
        assert_eq!(EpisodeView::of(&world.frame(), &words("en")).unwrap().takeaway, expected);
    }
}

#[test]
fn a_timer_that_starts_no_election_gets_a_line_that_says_why() {
    let [a, b] = [0, 1].map(ServerId::new);
    let cut_off = Command::Partition {
        groups: vec![vec![b], ServerId::all(5).filter(|id| *id != b).collect()],
        customers: None,
    };
    let cases = [
        (None, a, "A leads, so it has no election timer."),
        (None, b, "refuse B: they just heard from A."),
        (Some(Command::Crash { server: a }), b, "refuse B: they just heard from A."),
        (Some(Command::PauseServer { server: b }), b, "B is paused, so its timer must wait."),
        (Some(cut_off), b, "B times out, but reaches no majority."),
        (Some(Command::AddServer), ServerId::new(5), "F is not a member, so it cannot run."),
    ];
    // A challenge has an episode for each press, and a game has one for its whole run.
    for part in [Part::Challenge, Part::Game] {
        for (before, server, expected) in cases.clone() {
            let lesson = Some(LessonId::LeaderAndFollowers);
            let mut world = World::start(Start { lesson, part, at: Time::from_ms(600), ..Start::default() });
            before.into_iter().for_each(|command| world.act(command));
            world.act(Command::TimeOut { server });
            world.advance(1_200);
            let told = texts(EpisodeView::of(&world.frame(), &words("en")).unwrap());
            assert!(told.iter().any(|line| line.contains(expected)), "{part:?}, {expected}: {told:?}");
        }
    }
}

#[test]
fn the_count_of_copies_rests_where_its_line_does() {
    let mut world = World::start(Start::lost_receipt());
    let mut counts = BTreeSet::new();
    while world.frame().at < Time::from_ms(4_000) {
        let frame = world.ask(ToWorker::Step(Stride::Line)).frame;
        if frame.episode.as_ref().is_some_and(|it| it.lines.len() >= 3) {
            counts.extend(Majority::of_story(&frame).map(|count| count.members));
        }
    }
    assert_eq!(counts.iter().map(Vec::len).collect::<Vec<_>>(), [3]);
}

#[test]
fn ten_quick_retries_find_the_reply_once() {
    let mut world = World::start(Start { at: Time::from_ms(6_000), ..Start::lost_receipt() });
    (0..10).for_each(|_| world.act(RETRY));
    world.advance(9_000);
    assert_eq!(world.frame().episode.unwrap().lines.len(), 2);
}

#[test]
fn equal_refusals_share_a_line_and_leave_the_commit_in_sight() {
    let mut world = World::start(Start { at: Time::from_ms(6_000), ..Start::lost_receipt() });
    told(&mut world, RETRY);
    (0..14).for_each(|_| world.act(Command::buy(CHEOLSU, Item::LegendarySword)));
    world.advance(9_000);
    let episode = EpisodeView::of(&world.frame(), &words("en")).unwrap();
    let lines: Vec<String> = episode.lines.iter().map(LineView::text).collect();
    assert_eq!(lines[2..], ["3 of 5 servers have #2–10: committed.", "A answers #11–15: “Balance too low.”"]);
}

#[test]
fn an_hour_of_elections_leaves_a_bounded_list() {
    let options = vec![("loss-percent".to_string(), 50)];
    let frame = World::start(Start {
        options,
        rules: PAPER.to_vec(),
        at: Time::from_ms(3_600_000),
        ..Start::home(1)
    })
    .frame();
    assert!(frame.servers[0].term > 100 && (30..40).contains(&frame.episode.unwrap().lines.len()));
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn however_the_network_stays_split_no_line_piles_up() {
    // Each digit in base 3 is the group of one server.
    parallel_for_each(1..81, |split| {
        let group_of = |nth: &u8| split / 3_u32.pow((*nth).into()) % 3;
        let members = |group| Vec::from_iter((0..5).filter(|nth| group_of(nth) == group).map(ServerId::new));
        for rules in [&[][..], &PAPER[..1], &PAPER] {
            let groups = (0..3).map(members).filter(|group| !group.is_empty()).collect();
            let mut start = Start { rules: rules.to_vec(), at: Time::from_ms(30_000), ..Start::sandbox(1) };
            let command = Command::Partition { groups, customers: None };
            start.commands.push(Timed { at: Time::from_ms(5_000), command });
            let episode = World::start(start).frame().episode.unwrap();
            assert!(episode.lines.len() <= 8, "split {split}, {rules:?}: {:?}", episode.lines);
        }
    });
}

/// Parts of the sentences that say why an account has changed.
const REASONS: &[&str] = &[
    "tells",
    " confirms ",
    " answers #",
    "account now shows",
    "gets his sword",
    "saved reply",
    "only once",
    "Yes. The request",
    "answers #",
    " commits ",
    "servers have #",
    "charged again",
    "charges",
    "purchase is lost",
    "lacks",
    "earlier",
    "their reply",
    "a reply",
    "applies the order",
];

/// The numbers of the orders whose customer has stopped waiting between two frames.
fn just_answered(before: &Frame, frame: &Frame) -> impl Iterator<Item = u64> {
    let requests = before
        .clients
        .iter()
        .zip(&frame.clients)
        .flat_map(|(old, new)| old.requests.iter().zip(&new.requests));
    requests
        .filter(|(old, new)| (old.waiting, old.answer) != (new.waiting, new.answer))
        .map(|(_, new)| new.number)
}

fn tells_outcome(line: &str, order: u64) -> bool {
    let is_outcome = ["committed.", " commits ", "before the commit", "cache", "charge"]
        .iter()
        .any(|word| line.contains(word));
    // The arrival's only order is called "it".
    is_outcome && (named_orders(line).contains(&order) || !line.contains('#'))
}

/// The numbers in a text such as "#2–4, #6".
fn named_orders(text: &str) -> Vec<u64> {
    let mut orders = Vec::new();
    for after_sign in text.split('#').skip(1) {
        let range =
            after_sign.split(|letter: char| !letter.is_ascii_digit() && letter != '–').next().unwrap();
        let (first, last) = range.split_once('–').unwrap_or((range, range));
        orders.extend(number(first) as u64..=number(last) as u64);
    }
    orders
}

/// Lesson 8 draws neither Yeonghui, nor shields, nor a balance. The shields of the lesson on members only keep the shop busy.
fn customers_in_story(before: &Frame, frame: &Frame) -> usize {
    let swords =
        |frame: &Frame| frame.clients[0].account.items.get(&Item::LegendarySword).copied().unwrap_or(0);
    match frame.game.as_ref().map(|game| game.lesson) {
        Some(LessonId::HighWaterMark | LessonId::NewMachines)
            if !before.clients.is_empty() && swords(before) == swords(frame) =>
        {
            0
        }
        Some(LessonId::HighWaterMark) => 1,
        _ => 2,
    }
}

/// The rules that this episode breaks, among those that concern more than one sentence.
fn broken_rules(before: &Frame, frame: &Frame, episode: &EpisodeView) -> Vec<&'static str> {
    let lines: Vec<String> = episode.lines.iter().map(LineView::text).collect();
    let old = episode.lines.iter().filter(|line| line.event_number <= before.event_count).count();
    let chapter = |frame: &Frame| frame.game.as_ref().map(|game| game.chapter.clone());
    let is_new_episode = chapter(before) != chapter(frame)
        || frame.event_count < before.event_count
        || old == 0 && frame.game.is_none();
    let has_changed = before.clients.iter().zip(&frame.clients).take(customers_in_story(before, frame)).any(
        |(old, new)| {
            (old.account.money, old.account.items.values().sum::<i64>())
                != (new.account.money, new.account.items.values().sum())
        },
    );
    let mut news = lines[old..].iter().chain([&episode.takeaway]);
    let is_explained = news.any(|text| REASONS.iter().any(|reason| text.contains(reason)))
        || frame.game.is_some() && lines.last().is_some_and(|line| line.contains("reply cache"))
        // In free play, the line of a commit or a cache hit also stands for the reply that follows.
        || frame.game.is_none() && just_answered(before, frame).any(|order| lines.iter().any(|line| tells_outcome(line, order)))
        || frame.clients.len() > 5;
    let pronoun = lines.iter().position(|line| line.contains("have it") || line.starts_with("It "));
    let names_order = |line: &String| line.contains('#') || line.contains(" for a ");
    let deletes_sale = frame
        .episode
        .iter()
        .flat_map(|it| &it.lines)
        .any(|line| matches!(line.fact, Fact::Deletes { is_sold: true, .. }));
    let is_safe = frame.rules.are_correct() && frame.promises.iter().all(|it| it.broken_at.is_none());
    let rules = [
        ("a line says why an account changes", !has_changed || is_new_episode || is_explained),
        ("“it” follows the order’s name", pronoun.is_none_or(|nth| lines[..nth].iter().any(names_order))),
        ("correct Raft deletes no sale", !(deletes_sale && is_safe)),
    ];
    rules.into_iter().filter(|(_, holds)| !holds).map(|(rule, _)| rule).collect()
}

fn random_world(seed: u32) -> World {
    let wrong: Vec<_> = Rule::all_wrong().collect();
    let mut start =
        if seed.is_multiple_of(4) { Start::home(seed) } else { Start { seed, ..Start::lost_receipt() } };
    // Most wrong rules seldom harm Cheolsu, but these two do.
    start.rules.extend(match seed % 9 {
        0 => Some(rule("quorum:one")),
        1 => Some(rule("dedupe:off")),
        2 | 3 => Some(wrong[seed as usize % wrong.len()]),
        _ => None,
    });
    // A sale is lost only if it was made in a minority, which random presses seldom arrange.
    if seed.is_multiple_of(36) {
        let groups = vec![vec![ServerId::new(0)], ServerId::all(5).skip(1).collect()];
        let buy = start.commands.last().expect("the first purchase").command.clone();
        let commands = [Command::Partition { groups, customers: None }, buy];
        start.commands.extend(commands.map(|command| Timed { at: Start::PURCHASED_AT, command }));
        start.at = Time::from_ms(5_000);
    }
    // Lessons 4 to 10 have a challenge with a cluster.
    if seed % 10 == 5 {
        start = Start {
            lesson: Some(LessonId::ALL[3 + seed as usize / 10 % 7]),
            part: Part::Challenge,
            seed,
            ..Start::default()
        };
    }
    let mut world = World::start(start);
    if seed % 10 == 9 {
        world.ask(ToWorker::CompareRight);
    }
    world
}

#[test]
fn every_line_is_true_of_its_moment_and_every_takeaway_of_the_present() {
    check_lines(20, &[]);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_line_occurs_and_is_true_in_many_runs_and_all_lessons() {
    let seen = check_lines(sample_size(400, 5_000), &lessons_and_incidents());
    let patterns = LINES.iter().chain(TAKEAWAYS).map(|(pattern, _)| *pattern);
    assert_eq!(patterns.filter(|it| !seen.contains(it)).collect::<Vec<_>>(), [""; 0], "these never occurred");
}

/// Plays random runs and lessons, and returns the patterns that have occurred.
fn check_lines(runs: u32, lessons: &[LessonId]) -> BTreeSet<&'static str> {
    let languages = ["en", "ko"].map(words);
    let (seen, false_ones) = (Mutex::new(BTreeSet::new()), Mutex::new(BTreeMap::new()));
    let indexed = Mutex::new(BTreeSet::new());
    parallel_for_each(0..runs + lessons.len() as u32, |seed| {
        let lesson = seed.checked_sub(runs).map(|nth| lessons[nth as usize]);
        let mut before: Option<Frame> = None;
        let look = |frame: &Frame| {
            let [episode, korean] = languages.each_ref().map(|words| EpisodeView::of(frame, words).unwrap());
            let report = |claim: &'static str| {
                let (rules, texts) = (frame.rules.non_default(), texts(episode.clone()));
                let example = format!("seed {seed} at {}, {rules:?}: {texts:?}", frame.at);
                false_ones.lock().unwrap().entry((claim, lesson.map(|it| it.to_string()))).or_insert(example);
            };
            if let Some(before) = before.replace(frame.clone()) {
                broken_rules(&before, frame, &episode).into_iter().for_each(report);
            }
            assert!(answers_its_question(&episode), "seed {seed}: {:?}", texts(episode));
            assert!(!texts(korean).concat().contains(|it: char| it == '{' || it.is_control()), "seed {seed}");
            let stepped = episode.clone().with_step(frame, Stride::StoryView, &languages[0]);
            let sentences = texts(stepped)
                .into_iter()
                .chain(headline(frame, &languages[0]).into_iter().flat_map(Wording::into_texts));
            for sentence in sentences.filter(|sentence| names_index(sentence)) {
                indexed
                    .lock()
                    .unwrap()
                    .insert(sentence.replace(|it: char| it.is_numeric() || it.is_uppercase(), ""));
            }
            let newest = episode.lines.last().filter(|line| line.event_number == frame.event_count);
            for (claims, text) in
                [(LINES, newest.map(LineView::text)), (TAKEAWAYS, Some(episode.takeaway.clone()))]
            {
                for (pattern, claim) in claims {
                    let Some(found) = text.as_ref().and_then(|text| matches(pattern, text)) else { continue };
                    seen.lock().unwrap().insert(*pattern);
                    if !claim(frame, &found) {
                        report(pattern);
                    }
                }
            }
        };
        match lesson {
            Some(lesson) => play_lesson(lesson, look),
            None => press_at_random(random_world(seed), seed, look),
        }
    });
    let (seen, false_ones) = (seen.into_inner().unwrap(), false_ones.into_inner().unwrap());
    assert!(false_ones.is_empty(), "{false_ones:#?}");
    assert_eq!(indexed.into_inner().unwrap(), BTreeSet::new(), "these name an index");
    seen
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

#[test]
fn lesson_10_plays_the_heartbeat_with_which_the_followers_save_the_reply() {
    for (rules, receipts, expected) in [
        (vec![], 1, "B, C, D and E apply the order, but save no reply."),
        (vec![rule("dedupe:replicated")], 5, "B, C, D and E apply the order and save the reply."),
    ] {
        let lesson = Some(LessonId::IdempotentReceiver);
        let mut world = World::start(Start { lesson, rules, seed: LessonId::SEED, ..Start::default() });
        world.ask(ToWorker::Choose { name: "catch".into() });
        let pressed = world.ask(ToWorker::Choose { name: "crash-first".into() }).frame;
        assert_eq!((pressed.answers.len(), pressed.game.unwrap().waits), (1, false));
        world.advance(1_390);
        let frame = world.frame();
        assert_eq!((frame.servers[0].role, frame.answers.len()), (Role::Leader, receipts));
        assert_eq!(EpisodeView::of(&frame, &words("en")).unwrap().lines.last().unwrap().text(), expected);
    }
}
