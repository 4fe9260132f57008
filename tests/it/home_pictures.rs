//! On the home page, the picture agrees with the answer, whatever is pressed and whenever.

use std::collections::BTreeMap;
use std::sync::Mutex;

use model::frame::{Fact, Frame, Question, Role, Suggestion, Takeaway};
use model::shop::Item;
use player::Action;
use scene::Scene;
use scene::cluster::layout::{Form, Layout};
use scene::cluster::majority::Counted;
use scene::story_view::episode_notes::Note;
use scene::story_view::{Cell, Strip, draw};
use search::{Rng, parallel_for_each};
use tests::{CHEOLSU, sample_size};

use crate::support::hands::{BUY, WORDS};
use crate::support::home_presses::{Button, sequences};
use crate::support::screen::Screen;

/// The picture of a log, without what only its server knows: whether an entry is committed and on disk.
fn drawn_log(strip: &Strip) -> String {
    let cell = |cell: &Cell| match cell {
        Cell::Purchase(tile, _) => format!("{:?} of term {:?}", tile.item, tile.term),
        other => format!("{other:?}"),
    };
    format!("{:?} {}", Vec::from_iter(strip.log.iter().map(cell)), strip.has_older_behind)
}

/// The faults of a picture at any moment.
fn faults_of_picture(frame: &Frame, scene: &Scene, layout: &Layout) -> Vec<&'static str> {
    let mut faults = Vec::new();
    let logs: Vec<_> = frame.servers.iter().zip(scene.strips.iter().map(drawn_log)).collect();
    let newest = frame.episode.as_ref().and_then(|episode| episode.newest_fact());
    let shows_deletion = matches!(newest, Some(Fact::Deletes { .. }));
    for (one, picture) in &logs {
        if !shows_deletion && logs.iter().any(|(other, its)| one.log == other.log && picture != its) {
            faults.push("1: equal logs look different");
        }
    }

    if scene.strips.iter().any(|strip| strip.is_hit) {
        let without_hit = draw(&Frame { episode: None, ..frame.clone() }, layout);
        if !without_hit.strips.iter().map(drawn_log).eq(scene.strips.iter().map(drawn_log)) {
            faults.push("1: a cache hit changes a log");
        }
    }

    for note in &scene.notes {
        let Note::Count { majority, .. } = note else { continue };
        let Counted::Copies(index) = majority.counted else { continue };
        let leader = frame.servers.iter().find(|server| server.id == majority.server).expect("its server");
        // The copies of an earlier term's entry are those of the leader's no-op.
        if leader.entry(index).is_none_or(|entry| entry.term != leader.term) {
            faults.push("2: a tally counts a hidden entry");
        }
    }
    faults
}

/// The faults of the screen that stays.
fn faults_of_answer(screen: &Screen) -> Vec<&'static str> {
    let mut faults = Vec::new();
    let frame = &screen.frame;
    let episode = frame.episode.as_ref().expect("an episode");

    let running = frame.servers.iter().filter(|server| server.role != Role::Down).count();
    let is_stuck = matches!(episode.takeaway, Some(Takeaway::Stuck(_)));
    if (running < 3) != is_stuck {
        faults.push("3: the answer is wrong about the majority");
    }
    if (running < 3) != (episode.suggestion == Some(Suggestion::BringBack)) {
        faults.push("3: the suggestion is wrong about the majority");
    }

    let swords = frame.client(CHEOLSU).and_then(|it| it.account.items.get(&Item::LegendarySword));
    let has_several = swords.is_some_and(|count| *count > 1);
    let names_order = screen.episode(&WORDS).takeaway.contains('#');
    if episode.question == Question::Retry(CHEOLSU) && has_several && !is_stuck && !names_order {
        faults.push("3: the answer does not name its order");
    }
    faults
}

/// Makes each press, and then waits this many seconds. Returns each kind of fault.
fn visit(presses: &[(Action, u64)]) -> Vec<&'static str> {
    let mut screen = Screen::at("home");
    screen.frame_ms = 100.0;
    screen.press(Action::Play);
    let layouts = [Form::Wide, Form::Narrow, Form::Low].map(|form| Layout::of(&screen.frame, form));

    let mut faults = Vec::new();
    for (action, seconds) in presses {
        screen.press(action.clone());
        for _ in 0..10 * seconds {
            if screen.tick() {
                for layout in &layouts {
                    faults.extend(faults_of_picture(&screen.frame, &draw(&screen.frame, layout), layout));
                }
            }
        }
    }
    screen.read_answer();
    faults.extend(faults_of_answer(&screen));
    faults
}

fn check(visits: &[Vec<(Action, u64)>]) {
    let found = Mutex::new(BTreeMap::new());
    parallel_for_each(0..visits.len() as u32, |nth| {
        let presses = &visits[nth as usize];
        for fault in visit(presses) {
            found.lock().unwrap().entry(fault).or_insert_with(|| format!("{presses:?}"));
        }
    });
    let found = found.into_inner().unwrap();
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn after_the_presses_of_the_transcripts() {
    let patient = |buttons: Vec<Button>| {
        let presses = buttons.into_iter().map(|button| (button.action(), 20));
        std::iter::once((Action::Play, 12)).chain(presses).collect()
    };
    check(&Vec::from_iter(sequences(3).into_iter().map(patient)));
}

#[test]
fn after_random_presses() {
    let random = |seed| {
        let mut rng = Rng::new(seed, 175);
        let mut presses = vec![(Action::Play, rng.below(12))];
        for _ in 0..2 + rng.below(6) {
            let actions = [Button::Crash.action(), Button::Retry.action(), BUY, BUY, Button::Back.action()];
            let action = actions[rng.below(actions.len() as u64) as usize].clone();
            presses.push((action, [0, 1, 2, 3, 5, 15][rng.below(6) as usize]));
        }
        presses
    };
    check(&Vec::from_iter((0..sample_size(150, 3_000)).map(random)));
}

#[test]
fn after_a_crash_that_leaves_no_majority_while_the_saved_reply_flies() {
    let [crash, retry] = [Button::Crash, Button::Retry].map(Button::action);
    let before = [(Action::Play, 12), (crash.clone(), 20), (retry.clone(), 20), (crash.clone(), 0)];
    let visits =
        (10..18).map(|seconds| [&before[..], &[(retry.clone(), seconds), (crash.clone(), 0)]].concat());
    check(&Vec::from_iter(visits));
}
