//! The sandbox's picture, list and selection during random play, and the wait while the user chooses.

use model::command::Command;
use model::frame::{Frame, MessageKind, PACKETS_MAX, Role};
use model::wire::{FromWorker, ToWorker};
use player::Action;
use player::host::incoming::Request;
use scene::cluster::message::Look;
use scene::cluster::partition;
use scene::graphics::geometry::Point;
use scene::graphics::shape::{Content, Shape};
use scene::ring_and_logs::{Focus, Playback, RaftLayout, Viewport, draw};
use scene::sandbox::past_actions::listed;
use scene::sandbox::queue::{Fate, Queue, Row, RowId};
use scene::selection::Selection;
use scene::slide::panels::Panels;
use search::Rng;
use tests::{CHEOLSU, sample_size};

use crate::support::hands::{BUY, CRASH, WORDS, id, in_flight, offered};
use crate::support::random_input::{pick, random_target};
use crate::support::screen::Screen;

const LAPTOP: Viewport = Viewport {
    width: 878.0,
    height: 532.0,
    has_large_type: false,
    playback: Playback::Live,
    panels: Panels::ALL,
    list: Point::new(421.0, 170.0),
};
const PHONE: Viewport = Viewport { width: 378.0, height: 354.0, list: Point::new(0.0, 0.0), ..LAPTOP };

/// Checks the screen after each action of random play.
fn play_at_random(mut check: impl FnMut(&Screen, &mut Rng)) {
    for seed in 0..sample_size(12, 200) {
        let mut rng = Rng::new(seed, 131);
        let mut screen = Screen::free_play(seed);
        screen.press(Action::SetSpeed(Some(0.3)));
        for _ in 0..40 {
            let actions = offered(&screen.frame, random_target(&mut rng, &screen.frame));
            screen.press(if rng.below(3) == 0 { BUY } else { Action::Commands(pick(&mut rng, &actions).1) });
            (0..rng.below(20)).for_each(|_| _ = screen.tick());
            check(&screen, &mut rng);
        }
    }
}

fn attribute<'a>(shape: &'a Shape, name: &str) -> &'a str {
    shape.attributes.iter().find(|(key, _)| *key == name).map_or("", |(_, value)| value)
}

fn children(shape: &Shape) -> &[Shape] {
    if let Content::Shapes(shapes) = &shape.content { shapes } else { &[] }
}

fn with_class<'a>(shapes: &'a [Shape], class: &str) -> Vec<&'a Shape> {
    let found = |shape: &'a Shape| match attribute(shape, "class").split(' ').any(|it| it == class) {
        true => vec![shape],
        false => with_class(children(shape), class),
    };
    shapes.iter().flat_map(found).collect()
}

/// The index that a viewer reads for a mark from the heading above it. `None` under a folded column.
fn read_mark(mark: &Shape, headings: &[Shape]) -> Option<u64> {
    let x: f64 = attribute(mark, "transform").split(['(', ' ']).nth(1).unwrap().parse().unwrap();
    let is_above = |heading: &&Shape| (attribute(heading, "x").parse::<f64>().unwrap() - x).abs() < 8.0;
    match headings.iter().find(is_above).map(|heading| &heading.content) {
        Some(Content::Text(text)) => text.parse().ok(),
        _ => Some(0),
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_marks_equal_the_values_of_the_selected_or_else_the_newest_leader() {
    let (mut read, mut folded, mut of_old_leader) = (0, 0, 0);
    play_at_random(|Screen { frame, .. }, rng| {
        let selected = pick(rng, &frame.servers);
        let owner = Some(&selected).filter(|it| it.role == Role::Leader).or(frame.leader());
        of_old_leader += usize::from(owner != frame.leader());
        let focus = Focus { selected: Some(Selection::Server(selected.id)), ..Focus::default() };
        let viewport = pick(rng, &[LAPTOP, PHONE]);
        let shapes = draw(frame, &RaftLayout::new(frame, viewport), focus, &WORDS).overlay;
        // A phone has no room for the key of these marks, so it leaves them out.
        let owner = if viewport == PHONE { None } else { owner };
        let headings = children(with_class(&shapes, "headings")[0]);
        for (server, row) in frame.servers.iter().zip(with_class(&shapes, "log")) {
            let progress = owner.and_then(|owner| owner.progress.iter().find(|it| it.server == server.id));
            for (class, value) in
                [("match-index", progress.map(|it| it.matched)), ("next-index", progress.map(|it| it.next))]
            {
                match with_class(children(row), class).first().map(|mark| read_mark(mark, headings)) {
                    Some(None) => folded += 1,
                    drawn => assert_eq!(drawn.flatten(), value, "{class} of {} at {:?}", server.id, frame.at),
                }
                read += usize::from(value.is_some());
            }
            // The red bars depend only on the network, whichever leader is selected.
            let is_cut_off = partition::cut_off(frame).contains(&server.id);
            assert_eq!(with_class(children(row), "cut-off").len(), usize::from(is_cut_off));
        }
    });
    assert!(read > 1_000 && folded < read / 10 && of_old_leader > 0, "{read}, {folded}, {of_old_leader}");
}

fn standing(frame: &Frame, previous: &Queue) -> Queue {
    Queue::standing(frame, previous, Look::Numbers, &WORDS)
}

#[test]
fn the_list_equals_the_network() {
    play_at_random(|Screen { frame, driver, .. }, _| {
        let flights: Vec<u64> = driver.sim().network().flights().map(|(id, _)| id.0).collect();
        let queue = standing(frame, &Queue::default());
        let mut listed: Vec<u64> = queue.rows.iter().filter_map(Row::message).collect();
        listed.sort_unstable();
        assert_eq!(listed, flights[flights.len().saturating_sub(PACKETS_MAX)..]);
        assert_eq!(queue.count, Some(flights.len()));

        let others = frame.packets.iter().filter(|packet| !packet.kind.is_heartbeat()).count();
        let moving = Queue::moving(frame, Look::Numbers, &WORDS);
        assert_eq!(moving.rows[..others], queue.rows[..others], "only heartbeats fold");
    });
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn no_selection_moves_a_server_a_heading_or_a_tile() {
    play_at_random(|Screen { frame, .. }, rng| {
        let layout = RaftLayout::new(frame, pick(rng, &[LAPTOP, PHONE]));
        let is_story_view = rng.below(2) == 0;
        let places = |selected| {
            let focus = Focus {
                selected,
                is_story_view,
                is_explained: !is_story_view,
                can_act: true,
                ..Focus::default()
            };
            let scene = draw(frame, &layout, focus, &WORDS);
            let fixed = ["headings", "tile", "requesters", "cache"]
                .map(|class| format!("{:?}", with_class(&scene.overlay, class)));
            (fixed, Vec::from_iter(scene.servers.iter().map(|server| server.at)))
        };
        assert_eq!(layout.panels, Panels::ALL);
        for target in [random_target(rng, frame), Selection::Entry(1), Selection::Customer(CHEOLSU)] {
            assert_eq!(places(Some(target)), places(None), "{target:?}");
        }
    });
}

#[test]
fn while_only_heartbeats_travel_the_list_does_not_change() {
    let mut screen = Screen::free_play(1);
    let first = Queue::moving(&screen.frame, Look::Numbers, &WORDS);
    assert_eq!(Vec::from_iter(first.rows.iter().map(|row| row.row_id)), [RowId::Heartbeats(id('C'))]);
    for _ in 0..100 {
        screen.tick();
        assert_eq!(Queue::moving(&screen.frame, Look::Numbers, &WORDS), first);
    }
}

#[test]
fn dropped_and_delayed_rows_keep_their_places_until_time_moves() {
    let mut screen = Screen::free_play(1);
    screen.press(BUY);
    screen.play_until(|frame| in_flight(frame, MessageKind::Append).len() == 4).unwrap();
    screen.press(Action::Wait { keeps: None });
    let before = standing(&screen.frame, &Queue::default());
    let [first, second] = [0, 1].map(|nth| before.rows[nth].message().unwrap());
    let mut queue = before.clone();
    for command in [Command::Drop { message: first }, Command::Delay { message: second, ms: None }] {
        screen.push(Action::Commands(vec![command])).unwrap();
        queue = standing(&screen.frame, &queue);
    }
    assert!(queue.rows.iter().map(|row| row.row_id).eq(before.rows.iter().map(|row| row.row_id)));
    assert_eq!([0, 1, 2].map(|nth| queue.rows[nth].fate), [Fate::Dropped, Fate::Late, Fate::Arrives]);
    screen.press(Action::Step);
    assert!(standing(&screen.frame, &queue).rows.iter().all(|row| row.fate != Fate::Dropped));
}

#[test]
fn time_waits_without_pausing_and_the_host_is_still_obeyed() {
    let moves = |screen: &mut Screen| {
        let before = screen.frame.at;
        (0..30).for_each(|_| _ = screen.tick());
        screen.frame.at > before
    };
    let host = |request| Action::Host(None, request);
    for (end, goes_on) in [
        (Action::EndWait, true),
        (Action::Play, true),
        (host(Request::Play), true),
        (host(Request::Pause), false),
        (Action::Step, false),
    ] {
        let mut screen = Screen::free_play(3);
        let commands = screen.driver.commands().len();
        screen.press(Action::Wait { keeps: None });
        assert!(!moves(&mut screen));
        assert_eq!((screen.frame.at.us() % 1_000, screen.driver.commands().len()), (0, commands));
        screen.press(host(Request::State));
        let (status, _) = screen.answers.pop().unwrap().result.unwrap();
        assert!(status.playing && !moves(&mut screen));
        screen.press(end.clone());
        assert_eq!(moves(&mut screen), goes_on, "{end:?}");
        screen.press(Action::EndWait);
        assert_eq!(moves(&mut screen), goes_on, "{end:?}, and then the selection closes");
    }
}

#[test]
fn your_actions_leave_out_the_opening_survive_a_seek_and_follow_undo() {
    let actions = |screen: &mut Screen| {
        let FromWorker::Marks(track) = screen.driver.receive(ToWorker::Marks) else { panic!("no marks") };
        listed(&track.actions, &WORDS)
    };
    let mut screen = Screen::free_play(1);
    screen
        .push(BUY)
        .and(screen.on('A', "Cut off"))
        .and(screen.on('C', "Buy"))
        .and(screen.on('C', "Buy"))
        .unwrap();
    screen.push(CRASH).unwrap();
    let all = actions(&mut screen);
    assert_eq!(
        Vec::from_iter(all.iter().map(|(_, text)| text)),
        ["ordered #2", "split BCDE | A", "ordered at C ×2", "crashed C"]
    );
    screen.press(Action::GoToEvent(all[0].0));
    assert_eq!((actions(&mut screen), screen.frame.links.len()), (all.clone(), 0));
    screen.press(Action::Undo);
    assert_eq!(actions(&mut screen), all[..3]);
}

#[test]
fn a_server_that_joins_later_is_no_part_of_an_earlier_split() {
    let mut screen = Screen::free_play(1);
    screen.on('E', "Cut off").unwrap();
    screen.press(Action::Commands(vec![Command::HealAll, Command::AddServer]));
    assert_eq!(screen.frame.servers.len(), 6);
    let FromWorker::Marks(track) = screen.driver.receive(ToWorker::Marks) else { panic!("no marks") };
    assert_eq!(listed(&track.actions, &WORDS)[0].1, "split ABCD | E");
}
