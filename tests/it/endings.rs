//! Chooses each item of each server's menu at each stop of a lesson, follows the main button from there, and checks the
//! words and the buttons against the run.

use driver::Driver;
use lessons::Lesson;
use model::command::Command;
use model::frame::{Answer, Entry, Fact, Frame, MainButton, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::words::Words;
use player::Action;
use scene::lesson_prompt::prompt;
use scene::selection::{Selection, focus_target};
use search::{Rng, parallel_for_each};
use tests::{CHEOLSU, World, sample_size, words};

use crate::support::hands::{id, offered};
use crate::support::screen::Screen;

/// No chapter has more stops.
const STOPS_MAX: usize = 10;

/// The label and the commands of each possible item in a server's menu.
fn menu(frame: &Frame, server: ServerId) -> Vec<(String, Vec<Command>)> {
    offered(frame, Selection::Server(server))
}

/// The frame at each further stop of the chapter.
fn stops_after(mut screen: Screen, commands: Vec<Command>) -> Vec<Frame> {
    screen.press(Action::Commands(commands));
    screen.press(Action::Pause);
    let mut stops = vec![screen.frame.clone()];
    while let Some(press @ (Action::MakeMove(_) | Action::Play | Action::Step)) = screen.main_press()
        && stops.len() < STOPS_MAX
    {
        screen.press(if press == Action::Step { Action::Play } else { press });
        screen.press(Action::SkipToStop);
        stops.push(screen.frame.clone());
    }
    stops
}

fn told(frame: &Frame, words: &Words) -> String {
    prompt(frame, words).unwrap_or_default().into_texts().join(" ")
}

/// Phrases of prompts, endings and buttons, each with whether it would be true of this frame.
fn claims(frame: &Frame) -> Vec<(String, bool)> {
    let facts = || frame.episode.iter().flat_map(|episode| &episode.lines).map(|line| &line.fact);
    let down = frame.server_ids().filter(|id| frame.is_down(*id)).count();
    // A server that has just restarted has not heard of the new term yet.
    let restarts = frame
        .servers
        .iter()
        .filter(|it| {
            [id('A'), id('B')].contains(&it.id)
                && it.role != Role::Down
                && it.term < frame.leader().map_or(0, |leader| leader.term)
        })
        .count();
    let refusers: usize = facts()
        .map(|fact| if let Fact::RefusesOldTerm { servers, .. } = fact { servers.len() } else { 0 })
        .sum();
    let mut claims = vec![
        ("survives the same power cut".to_string(), down + restarts >= 2),
        ("told everyone".to_string(), down == 0),
        (
            "in its cache, and sends".to_string(),
            facts().any(|fact| matches!(fact, Fact::FindsInCache { .. })),
        ),
        (" is the new leader".to_string(), frame.leader().is_some()),
        ("A tells her that the sword is sold out".to_string(), false),
        ("The leader counts, and sets".to_string(), down == 0),
        ("A and B lose power".to_string(), down + restarts >= 2),
        ("Each follower has told".to_string(), down == 0),
        ("Each follower applies".to_string(), down == 0),
        ("B, C, D and E refuse".to_string(), refusers == 4),
        ("The refusal makes".to_string(), refusers > 0),
        ("{".to_string(), false),
    ];
    for id in frame.server_ids() {
        let is_up = !frame.is_down(id);
        let leads = frame.leader().is_some_and(|leader| leader.id == id);
        let said = |wanted| {
            facts().any(|fact| matches!(*fact, Fact::Tells { server, answer, .. } if (server, answer) == (id, wanted)))
        };
        let has_found =
            facts().any(|fact| matches!(*fact, Fact::FindsInCache { server, .. } if server == id));
        claims.extend([
            (format!("{id} has crashed"), !is_up),
            (format!("{id} is down"), !is_up),
            (format!("{id} finds #1"), has_found),
            (format!("{id}, which lost power"), !is_up),
            (format!("{id} sold the"), said(Answer::Done)),
            (format!("{id}’s sale"), said(Answer::Done)),
            (format!("{id} refused"), said(Answer::NotEnoughMoney)),
            (format!("{id}, which handled"), said(Answer::Done) && said(Answer::NotEnoughMoney)),
            (format!("{id} recognized the retry"), has_found),
            (format!("{id} follows"), is_up),
            (format!("follows {id}"), leads),
            (format!("new leader {id}"), leads),
        ]);
        for state in [
            "is the leader",
            "sends a heartbeat",
            "leads term",
            "answers reads",
            "may answer reads",
            "measures its",
            "cannot reach",
            "has no lease",
            "still thinks",
            "has stored",
            "has applied",
            "has committed",
        ] {
            claims.push((format!("{id} {state}"), is_up));
        }
        for button in ["Pick", "Crash", "swords from", "Retry with", "Cut"] {
            claims.push((format!("{button} {id}"), is_up));
        }
        // No button may offer to ask a crashed server, but the user can do so from its menu.
        let is_asked = frame.packets.iter().any(|it| it.term.is_none() && it.to == Endpoint::Server(id));
        claims.push((format!("asks {id}"), is_up || is_asked));
    }
    claims
}

/// The phrases of endings about logs, accounts and links.
fn claims_about_logs(frame: &Frame) -> Vec<(String, bool)> {
    let [a, b] = ['A', 'B'].map(id);
    let order = |server: &Server, number| -> Option<Entry> {
        server.log.iter().find(|entry| (entry.client, entry.number) == (Some(CHEOLSU), Some(number))).cloned()
    };
    let at_leader = |number| order(frame.leader()?, number);
    let is_only_on_rack = frame.servers.iter().all(|it| [a, b].contains(&it.id) || order(it, 3).is_none());
    let hears = |one: ServerId, other: ServerId| {
        let ends = (Endpoint::Server(one), Endpoint::Server(other));
        !frame.is_down(other) && !frame.links.iter().any(|link| link.cut && (link.from, link.to) == ends)
    };
    let voters = || frame.servers.iter().filter(|server| server.has_vote);
    let reach = |server: ServerId| voters().filter(|other| hears(server, other.id)).count();
    let widest_reach = voters().filter(|it| it.role != Role::Down).map(|it| reach(it.id)).max().unwrap_or(0);
    let majority = voters().count() / 2 + 1;
    let copies: Vec<_> = frame.accounts.iter().filter(|copy| copy.owner == "Cheolsu").collect();
    let orders = frame.client(CHEOLSU).map_or(0, |client| client.requests.len());
    let follows_b = frame.server(a).is_some_and(|server| server.leader == Some(b));
    let has_applied_mark = |server: &Server| {
        server.applied
            >= server.log.iter().filter(|it| it.number.is_some()).take(4).last().map_or(0, |it| it.index)
    };

    let claims = [
        ("Only A and B had it", is_only_on_rack),
        ("only A and B had stored it", is_only_on_rack),
        ("a sword that was never committed", is_only_on_rack),
        ("Each follower applies", frame.servers.iter().all(has_applied_mark)),
        ("copies B’s log", frame.leader().is_some_and(|it| it.id == b) && reach(b) >= majority),
        ("A follows B", follows_b),
        ("has two balances", copies.windows(2).any(|pair| pair[0].money != pair[1].money)),
        ("Now the servers disagree", copies.windows(2).any(|pair| pair[0].items != pair[1].items)),
        ("The purchase survives the same", at_leader(1).is_some()),
        ("The purchase survived, but", at_leader(1).is_some()),
        ("wins without the purchase", at_leader(1).is_none()),
        ("only A and B have entry 5", is_only_on_rack),
        ("Entry 5 is lost again", is_only_on_rack && at_leader(3).is_none()),
        ("has never heard of it", at_leader(1).is_none()),
        ("The purchase survived.", at_leader(2).is_some_and(|entry| entry.term == 1)),
        ("A confirmed purchase was overwritten", at_leader(2).is_none()),
        ("Cheolsu retried and got his sword", at_leader(2).is_some_and(|entry| entry.term > 1)),
        ("can even survive a crash", widest_reach > majority),
        ("The shop is open, but", widest_reach == majority),
        ("The shop managed", frame.clients.iter().all(|client| client.requests.len() == 1)),
        ("pays twice for one order", orders == 1),
        ("pays only once", orders == 1),
        ("Both orders", orders == 2),
        ("is ₩10,000 in debt", frame.client(CHEOLSU).is_some_and(|it| it.account.money == -10_000)),
        (
            "The purchase is on 3 of 5",
            frame.servers.iter().filter(|it| order(it, 2).is_some_and(|entry| entry.term == 1)).count() >= 3,
        ),
    ];
    claims.map(|(claim, is_true)| (claim.to_string(), is_true)).into()
}

fn check(frame: &Frame, words: &Words, case: &str) {
    let game = frame.game.as_ref().expect("a game");
    let labels = game.moves.iter().filter_map(|name| words.get(&game.text_key(&format!("move-{name}"))));
    let mut shown: Vec<String> = labels.map(str::to_string).collect();
    shown.push(told(frame, words));
    for (claim, is_true) in claims(frame).into_iter().chain(claims_about_logs(frame)) {
        assert!(is_true || !shown.iter().any(|text| text.contains(&claim)), "{case}: “{claim}” in {shown:?}");
    }
}

#[test]
fn no_item_of_a_menu_makes_a_prompt_an_ending_or_a_button_false() {
    let few = [LessonId::LeaderAndFollowers, LessonId::GenerationClock, LessonId::HighWaterMark];
    let lessons = sample_size(&few[..], LessonId::ALL);
    let words = words("en");
    parallel_for_each(0..lessons.len() as u32, |nth| {
        let lesson = lessons[nth as usize];
        for (stop, screen) in (0..).map_while(|stop| Screen::at_stop(lesson, stop)).enumerate() {
            for server in focus_target::ids(&screen.frame) {
                for (item, commands) in menu(&screen.frame, server) {
                    let case = format!("{lesson}, “{item}” on {server} at stop {stop}");
                    let stops = stops_after(Screen::at_stop(lesson, stop).expect("the same stop"), commands);
                    stops.iter().for_each(|frame| check(frame, &words, &case));
                    let has_button = |frame: &Frame| {
                        frame.game.as_ref().is_some_and(|it| it.main_button.is_some() || !it.moves.is_empty())
                    };
                    assert!(
                        stops.len() < STOPS_MAX || stops[1..].iter().any(has_button),
                        "{case} leaves the lesson without an answer"
                    );
                }
            }
        }
    });
}

#[test]
fn an_ending_names_the_servers_of_the_run_or_offers_another_try() {
    let after_crash = |lesson: LessonId, server: &str| {
        let stops = stops_after(
            Screen::at(lesson.name()),
            vec![Command::Crash { server: server.parse().expect("a server") }],
        );
        stops.last().expect("a stop").clone()
    };
    let words = words("en");
    let rerouted = told(&after_crash(LessonId::LeaderAndFollowers, "B"), &words);
    assert!(rerouted.starts_with("C refused") && rerouted.contains("D’s sale"), "{rerouted}");

    let leaderless = after_crash(LessonId::MajorityQuorum, "A");
    assert!(told(&leaderless, &words).starts_with("This run took a different turn."));
    assert_eq!(leaderless.game.expect("a game").main_button, Some(MainButton::Again));
}

#[test]
fn a_lessons_own_moves_stay_on_course() {
    parallel_for_each(0..sample_size(1, 20), |nth| {
        for lesson in Lesson::ALL {
            for walkthrough in lesson.endings().map(|ending| ending.walkthrough) {
                let frame = World::of(Driver::play(lesson.id, walkthrough, LessonId::SEED + nth)).frame();
                assert!(
                    !frame.game.expect("a game").is_off_course,
                    "{}, try {nth}: {walkthrough}",
                    lesson.id
                );
            }
        }
    });
}

/// Each try leaves the main path at some stop. It presses at stops, after single steps, and while the run plays.
#[test]
fn any_sequence_of_a_lessons_buttons_stays_on_course() {
    // Lessons 1 and 2 simulate up to a million customers, and their transcripts have every branch.
    let lessons = &LessonId::ALL[2..];
    parallel_for_each(0..sample_size(10, 300) * lessons.len() as u32, |seed| {
        let lesson = lessons[seed as usize % lessons.len()];
        let mut rng = Rng::new(seed, 155);
        let mut screen =
            Screen::at_stop(lesson, rng.below(16) as usize).unwrap_or_else(|| Screen::at(lesson.name()));
        screen.frame_ms = 100.0;
        for _ in 0..12 {
            let mut presses = screen.other_presses();
            presses.push(screen.main_press().unwrap_or(Action::PlayAgain));
            screen.press(presses.swap_remove(rng.below(presses.len() as u64) as usize));
            match rng.below(4) {
                0 => (0..rng.below(40)).for_each(|_| _ = screen.tick()),
                1 if screen.player.is_playing() => _ = screen.press(Action::Step),
                _ => _ = screen.press(Action::SkipToStop),
            }
            let game = screen.frame.game.as_ref().expect("a game");
            assert!(!game.is_off_course, "{lesson}, seed {seed}: {:?}", screen.driver.commands());
        }
    });
}

#[test]
fn a_lesson_says_that_it_waits_for_a_majority_until_a_restart() {
    let words = words("en");
    let servers = ['C', 'D', 'E'].map(id);
    for lesson in [LessonId::Heartbeat, LessonId::UpdateQueue, LessonId::IdempotentReceiver] {
        let mut screen = Screen::at(lesson.name());
        screen.press(Action::Commands(servers.map(|server| Command::Crash { server }).into()));
        while let Some(press @ Action::MakeMove(_)) = screen.main_press() {
            screen.press(press);
        }
        assert!(told(&screen.frame, &words).starts_with("Too few servers are running."), "{lesson}");

        screen.press(Action::Commands(servers.map(|server| Command::Restart { server }).into()));
        assert!(!told(&screen.frame, &words).starts_with("Too few"), "{lesson}");
    }
}
