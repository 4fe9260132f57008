//! Clicks at random while runs play, and checks each claim of each sentence against the frame that it is
//! shown with. The checks read the English words and the servers' state, and nothing that chose those words.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Mutex;

use model::frame::{Answer, Role, Server};
use model::rules::Rule;
use model::wire::Start;
use player::Action;
use search::{Rng, parallel_for_each};
use tests::{sample_size, words};

use crate::support::claims::{
    self, Claim, is_newest_leader, leaders, matches, number, purchases, running, server,
};
use crate::support::random_input::click;
use crate::support::screen::{Screen, View};

const CLAIMS: &[(&str, Claim)] = &[
    ("_ of _ servers have it: committed", |frame, is| {
        let have = number(is[0]);
        let is_it = |leader: &Server, index| {
            let known = leader.progress.iter().filter(|known| known.matched >= index).count();
            let copies = frame.servers.iter().filter(|one| one.durable_index >= index).count();
            known + usize::from(leader.durable_index >= index) == have && copies >= have
        };
        leaders(frame)
            .any(|leader| purchases(leader).any(|index| index <= leader.commit_index && is_it(leader, index)))
    }),
    ("Leader _ copies the order", claims::is_copying),
    ("_ commits entry _.", |frame, is| server(frame, is[0]).commit_index >= number(is[1]) as u64),
    ("_ accepts entry _.", |frame, is| server(frame, is[0]).last_index >= number(is[1]) as u64),
    ("_ of _ have confirmed it", |frame, is| {
        let committed = leaders(frame).map(|leader| leader.commit_index).min().unwrap_or_default();
        frame.servers.iter().filter(|one| one.durable_index >= committed).count() >= number(is[0])
    }),
    ("_ tells Cheolsu: “Bought!”", |frame, _| {
        frame.clients[0].requests.iter().any(|request| request.answer == Some(Answer::Done))
    }),
    ("Cheolsu is still waiting", |frame, _| frame.clients[0].requests.iter().any(|request| request.waiting)),
    ("_ finds #_ in its reply cache", claims::has_cached_reply),
    ("_ gets _ of _ votes and leads", |frame, is| is_newest_leader(frame, is[0])),
    ("_ sends heartbeats", |frame, is| is_newest_leader(frame, is[0]) && !server(frame, is[0]).paused),
    ("_ leads term _.", |frame, is| {
        let leader = server(frame, is[0]);
        (leader.role, leader.term) == (Role::Leader, number(is[1]) as u64)
    }),
    ("_ still acts as leader", |frame, is| {
        let old = server(frame, is[0]);
        old.role == Role::Leader && !old.paused && leaders(frame).any(|new| new.term > old.term)
    }),
    ("There is no leader.", |frame, _| leaders(frame).count() == 0),
    ("_’s timer runs out. Could", claims::is_pre_candidate),
    ("_ starts an election", claims::is_campaigning),
    ("_ asks for votes", claims::is_campaigning),
    ("_ grants its vote to _.", |frame, is| server(frame, is[0]).voted_for == Some(server(frame, is[1]).id)),
    ("The vote is split", |frame, _| {
        let newest = running(frame).map(|one| one.term).max();
        let candidates: Vec<&Server> =
            running(frame).filter(|one| one.role == Role::Candidate && Some(one.term) == newest).collect();
        let is_counted = |voter: &Server| candidates.iter().any(|one| one.votes.contains(&voter.id));
        candidates.len() > 1 && running(frame).all(is_counted)
    }),
    ("_ crashes.", claims::is_down),
    ("_ restarts", claims::is_up),
    ("Only _ of _ servers", |frame, is| running(frame).count() == number(is[0])),
    ("The network splits: _", |_, is| is[0].chars().filter(char::is_ascii_uppercase).count() == 5),
];

/// Half of the runs have the right rules. The others have one wrong rule, or follow the paper without its
/// extensions.
fn start(seed: u32, view: View) -> Start {
    let wrong: Vec<Rule> = Rule::all_wrong().collect();
    let rules = match seed / 3 % 4 {
        0 => vec![wrong[seed as usize / 4 % wrong.len()]],
        1 => model::rules::PAPER.to_vec(),
        _ => Vec::new(),
    };
    let has_real_timing = seed % 3 == 1 || view == View::Raft && seed.is_multiple_of(2);
    Start { rules, ..if has_real_timing { Start::sandbox(seed) } else { Start::home(seed) } }
}

#[test]
fn no_sentence_is_false_after_random_clicks() {
    check_sentences(0..20);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_sentence_occurs_and_is_true_in_many_runs() {
    let seen = check_sentences(0..sample_size(1_000, 5_000));
    let unseen: Vec<_> = CLAIMS.iter().map(|(pattern, _)| pattern).filter(|it| !seen.contains(*it)).collect();
    assert!(unseen.is_empty(), "these sentences never occurred: {unseen:?}");
}

/// Returns the patterns that have occurred.
fn check_sentences(seeds: Range<u32>) -> Vec<&'static str> {
    let words = words("en");
    // For each pattern, how often it was checked and the first frame that contradicts it.
    let checked = Mutex::new(BTreeMap::<&str, (u32, Option<String>)>::new());
    parallel_for_each(seeds, |seed| {
        let view = [View::Story, View::Story, View::Raft][seed as usize % 3];
        let (mut screen, mut rng) = (Screen::open(start(seed, view), view), Rng::new(seed, 77));
        screen.frame_ms = 100.0;
        let check = |screen: &Screen| {
            for sentence in screen.text(&words) {
                assert!(!sentence.contains(['{', '}']) && !sentence.contains("headline"), "{sentence}");
                for (pattern, claim) in CLAIMS {
                    let Some(found) = matches(pattern, &sentence) else { continue };
                    let example = || format!("seed {seed}, {view:?}, at {}: {sentence}", screen.frame.at);
                    let failure = (!claim(&screen.frame, &found)).then(example);
                    let mut checked = checked.lock().unwrap();
                    let (count, first) = checked.entry(pattern).or_default();
                    (*count, *first) = (*count + 1, first.take().or(failure));
                }
            }
        };
        for _ in 0..6 {
            let command = click(&mut rng, &screen.frame);
            if screen.press(Action::Command(command.clone())) {
                let step = screen.frame.step.as_ref().map(|step| step.line.at);
                assert_eq!(step, Some(screen.frame.at), "seed {seed}: the words do not follow {command:?}");
            }
            check(&screen);
            let longest = if rng.below(2) == 0 { 10 } else { 90 };
            for _ in 0..rng.below(longest) {
                if screen.tick() {
                    check(&screen);
                }
            }
        }
    });
    let checked = checked.into_inner().unwrap();
    let failures: Vec<&String> = checked.values().filter_map(|(_, failure)| failure.as_ref()).collect();
    assert!(failures.is_empty(), "{failures:#?}");
    println!("{} claims checked", checked.values().map(|(count, _)| count).sum::<u32>());
    checked.into_keys().collect()
}
