//! The leader's books change only at a commit, and no number of Cheolsu's falls at a reply.

use driver::script::Script;
use model::command::Command;
use model::frame::{Fact, Frame, Role, Stride};
use model::ids::ServerId;
use model::time::Time;
use model::wire::{Start, ToWorker};
use player::Action;
use scene::Scene;
use scene::cluster::layout::Form;
use scene::story_view::books::LastRow;
use scene::story_view::{describe_story, draw};
use scene::text::episode::{EpisodeView, Prominence};
use search::parallel_for_each;
use tests::{CHEOLSU, World, rule, sample_size};

use crate::support::hands::WORDS;
use crate::support::home_presses::Button::{self, Back, Buy, Crash, Retry};
use crate::support::home_presses::sequences;
use crate::support::legibility::{layout_of, texts_of};
use crate::support::screen::Screen;

const START_BALANCE: i64 = 100_000;
const PRICE: i64 = 10_000;

fn scene(frame: &Frame) -> Scene {
    draw(frame, &layout_of(frame, Form::Narrow))
}

/// The texts on the card, from top to bottom. Empty without a card.
fn card(frame: &Frame) -> Vec<String> {
    let texts = texts_of(&scene::paint::counts(&scene(frame), &WORDS));
    texts.into_iter().filter(|text| text.is("books")).map(|text| text.content).collect()
}

/// The amounts below Cheolsu, the lowest first.
fn cheolsus_amounts(scene: &Scene) -> Vec<i64> {
    let cheolsu = &scene.clients[0];
    cheolsu.possible_balances.map_or(vec![cheolsu.account.money], Vec::from)
}

/// Checks each frame of a run against the ones before it.
#[derive(Default)]
struct Watcher {
    /// The numbers of the orders that any server has committed.
    committed: Vec<u64>,
    orders_sent: usize,
    lowest_amount: Option<i64>,
}

impl Watcher {
    fn see(&mut self, frame: &Frame, origin: &str) {
        let origin = format!("{origin} at {}", frame.at);
        for server in &frame.servers {
            let committed = server.log.iter().filter(|entry| entry.index <= server.commit_index);
            for number in committed.filter_map(|entry| entry.number) {
                if !self.committed.contains(&number) {
                    self.committed.push(number);
                }
            }
        }
        let balance = START_BALANCE - PRICE * self.committed.len() as i64;

        let scene = scene(frame);
        let has_committed = |leader: &&model::frame::Server| {
            leader.entry(leader.commit_index).is_some_and(|entry| entry.term == leader.term)
        };
        let expected = frame.leader().filter(has_committed).map(|leader| (leader.id, balance));
        let shown = scene.books.as_ref().map(|card| (card.books.leader, card.books.money));
        assert_eq!(shown, expected, "{origin}");

        let amounts = cheolsus_amounts(&scene);
        assert!((amounts[0]..=amounts[amounts.len() - 1]).contains(&balance), "{origin}: {amounts:?}");
        let orders_sent = frame.clients[0].requests.len();
        if orders_sent == self.orders_sent {
            assert!(Some(amounts[0]) >= self.lowest_amount, "{origin}: {amounts:?} has fallen");
        }
        self.orders_sent = orders_sent;
        self.lowest_amount = Some(amounts[0]);
    }
}

/// Presses these buttons on the home page, and watches for this many seconds after each.
fn visit(buttons: &[Button], seconds: u32) -> Screen {
    let mut screen = Screen::at("home");
    screen.frame_ms = 100.0;
    let mut watcher = Watcher::default();
    let presses = buttons.iter().map(|button| (button.action(), seconds));
    for (action, seconds) in [(Action::Play, 12)].into_iter().chain(presses).chain([(Action::Play, 20)]) {
        screen.press(action);
        watcher.see(&screen.frame, &format!("{buttons:?}"));
        for _ in 0..10 * seconds {
            if screen.tick() {
                watcher.see(&screen.frame, &format!("{buttons:?}"));
            }
        }
    }
    screen
}

#[test]
fn the_amount_is_that_of_the_committed_orders_whatever_is_pressed_and_whenever() {
    let sequences = sequences(3);
    parallel_for_each(0..sequences.len() as u32, |nth| {
        for seconds in [0, 2, 15] {
            visit(&sequences[nth as usize], seconds);
        }
    });
}

/// Waits for this many seconds after each press, and for the answer after the last. Returns the frames before and
/// after that press.
fn around_last_press(buttons: &[Button], seconds: u32) -> [Frame; 2] {
    let mut screen = Screen::at("home");
    screen.frame_ms = 100.0;
    let mut press = |action, seconds| {
        screen.press(action);
        (0..10 * seconds).for_each(|_| _ = screen.tick());
        Frame::clone(&screen.frame)
    };
    let (last, earlier) = buttons.split_last().expect("a press");
    let mut before = press(Action::Play, 12);
    for button in earlier {
        before = press(button.action(), if *button == Crash { 8 } else { seconds });
    }
    [before, press(last.action(), 60)]
}

fn committed_orders(frame: &Frame) -> Vec<u64> {
    let mut numbers = Vec::new();
    for server in &frame.servers {
        let committed = server.log.iter().filter(|entry| entry.index <= server.commit_index);
        numbers.extend(committed.filter_map(|entry| entry.number));
    }
    numbers
}

#[test]
fn the_lines_that_say_why_the_books_have_fallen_are_the_last_to_give_way() {
    let mut cases = vec![vec![Retry, Buy, Buy], vec![Buy, Retry, Buy, Buy]];
    cases.extend(sequences(sample_size(2, 3)));
    parallel_for_each(0..cases.len() as u32, |nth| {
        let buttons = [&[Crash; 3], &cases[nth as usize][..], &[Back]].concat();
        for seconds in [0, 3, 15] {
            let [before, after] = around_last_press(&buttons, seconds);
            let view = EpisodeView::of(&after, &WORDS).expect("an episode");
            let lines = &after.episode.as_ref().expect("an episode").lines;
            let is_commit = |nth: &usize| matches!(lines[*nth].fact, Fact::Commits { .. });
            let dispensable = view.dispensable_lines();
            let last_to_go = dispensable.iter().rev().copied().take_while(is_commit);
            let deciding =
                lines.iter().position(|it| view.prominence(it.event_number) == Prominence::Deciding);
            let shown: Vec<usize> = last_to_go.chain(deciding).collect();

            let known = committed_orders(&before);
            for number in committed_orders(&after).into_iter().filter(|number| !known.contains(number)) {
                let is_told = shown.iter().any(|nth| lines[*nth].is_about(CHEOLSU, number));
                assert!(is_told, "{buttons:?}, {seconds} s, #{number}: {shown:?} of {:#?}", view.lines);
            }
        }
    });
}

#[test]
fn the_answer_to_a_retry_names_the_new_orders_in_the_books() {
    let [_, frame] = around_last_press(&[Crash, Crash, Crash, Retry, Buy, Buy, Back], 3);
    assert_eq!(EpisodeView::of(&frame, &WORDS).unwrap().takeaway, "No. #1 is paid once. #2–3 are new.");
}

#[test]
fn the_last_row_says_what_the_last_press_has_done() {
    let cases: [(&[Button], [&str; 2]); 7] = [
        (&[], ["₩90,000", "#1 paid"]),
        (&[Crash], ["₩90,000", "#1 paid"]),
        (&[Crash, Retry], ["₩90,000", "unchanged"]),
        (&[Retry], ["₩90,000", "unchanged"]),
        (&[Retry, Crash], ["₩90,000", "#1 paid"]),
        (&[Retry, Buy], ["₩80,000", "#2 paid"]),
        (&[Crash, Crash, Crash, Buy, Back], ["₩80,000", "#2 paid"]),
    ];
    for (buttons, [amount, last_row]) in cases {
        let frame = visit(buttons, 20).frame;
        let title = format!("{}’s books", frame.leader().expect("a leader").id);
        assert_eq!(card(&frame), [&title, amount, last_row], "{buttons:?}");
    }
}

fn after_arrival(start: Start) -> World {
    let mut world = World::start(start);
    world.ask(ToWorker::FinishEpisode);
    world
}

fn press(world: &mut World, command: Command) -> Frame {
    world.ask(ToWorker::Press(vec![command]));
    world.ask(ToWorker::FinishEpisode).frame
}

#[test]
fn an_order_without_a_majority_is_counted_on_the_card_and_not_charged() {
    let mut world = after_arrival(Start::lost_receipt());
    for server in ServerId::all(5).skip(2) {
        world.act(Command::Crash { server });
    }
    world.buy();
    let has_two_copies = |frame: &Frame| {
        let row = scene(frame).books.and_then(|card| card.last_row);
        matches!(row, Some(LastRow::Tally { copies, .. }) if copies.members.len() == 2)
    };
    let frame = world.until(has_two_copies);
    assert_eq!(card(&frame), ["A’s books", "₩90,000", "#2", "A", "B"]);
    assert!(scene(&frame).notes.is_empty());
}

#[test]
fn without_a_cache_every_retry_is_charged() {
    let mut start = Start::lost_receipt();
    start.rules.push(rule("dedupe:off"));
    let mut world = after_arrival(start);
    let frame = press(&mut world, Command::Retry { client: CHEOLSU });
    assert_eq!(card(&frame), ["A’s books", "₩80,000", "#1 paid twice"]);

    world.retry();
    let frame = world.until(|frame| frame.books.is_some_and(|books| books.money < 80_000));
    assert_eq!(card(&frame), ["A’s books", "₩70,000", "#1 paid 3×"]);
}

#[test]
fn rewinding_shows_the_books_of_that_moment() {
    let mut world = World::start(Start::lost_receipt());
    let mut seen = Vec::new();
    let buy = Command::buy(CHEOLSU, model::shop::Item::LegendarySword);
    for command in [Command::CrashLeader, Command::Retry { client: CHEOLSU }, buy, Command::CrashLeader] {
        for _ in 0..60 {
            world.advance(world.frame().at.ms() + 70);
            seen.push(world.frame());
        }
        world.advance(world.frame().at.ms() + 1);
        world.ask(ToWorker::Press(vec![command]));
    }
    assert!(seen.iter().any(|frame| card(frame).contains(&"₩80,000".to_string())));

    for played in seen.iter().rev() {
        let rewound = world.ask(ToWorker::Seek { at: played.at }).frame;
        assert_eq!(card(&rewound), card(played), "at {}", played.at);
        assert_eq!(cheolsus_amounts(&scene(&rewound)), cheolsus_amounts(&scene(played)), "at {}", played.at);
    }
}

#[test]
fn a_new_leader_that_has_not_heard_of_the_commit_shows_no_card() {
    let script = "world seed=7 pre-vote=off customers=1
        time-out server=A
        until A commit=1
        buy client=Cheolsu item=legendary-sword
        pass ms=500
        expect A Cheolsu money=90000
        crash server=A
        pass ms=9000";
    let mut world = World::start(Start { at: Time::ZERO, ..Script::read(script).unwrap().run() });
    let mut watcher = Watcher::default();
    let mut has_lagged = false;
    for _ in 0..150 {
        let frame = world.ask(ToWorker::Step(Stride::Line)).frame;
        watcher.see(&frame, "the script");
        if let Some(leader) = frame.leader().filter(|leader| leader.term > 1) {
            let mut own = frame.accounts.iter().filter(|it| it.server == leader.id && it.owner == "Cheolsu");
            has_lagged |= own.any(|account| account.money == START_BALANCE);
        }
    }
    assert!(has_lagged);
    assert_eq!(card(&world.frame())[1..], ["₩90,000", "#1 paid"]);
}

#[test]
fn a_leader_that_outlasts_its_successor_shows_no_old_amount() {
    let mut start = Start::lost_receipt();
    start.rules.push(rule("check-quorum:off"));
    let mut world = after_arrival(start);
    let others = ServerId::all(5).skip(1).collect();
    world.act(Command::Partition { groups: vec![vec![ServerId::new(0)], others], customers: None });
    let successor =
        world.until(|frame| frame.books.is_some_and(|books| books.term > 1)).books.unwrap().leader;
    world.act(Command::Crash { server: successor });
    assert_eq!(world.frame().servers[0].role, Role::Leader);
    assert_eq!(card(&world.frame()), [""; 0]);
}

#[test]
fn a_screen_reader_gets_the_books_and_both_amounts() {
    let frame = after_arrival(Start::lost_receipt()).frame();
    let description = describe_story(&frame, &scene(&frame), &WORDS).join(" ");
    assert!(description.contains("A’s books: Cheolsu has ₩90,000. (#1 paid)"), "{description}");
    assert!(description.contains("between ₩90,000 and ₩100,000"), "{description}");
}
