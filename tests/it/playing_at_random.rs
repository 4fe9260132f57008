//! Uses each kind of page at random: as a user and as a host, with reloads, and with a worker that answers late.

use model::lesson::LessonId;
use model::time::Time;
use player::host::incoming::{Request, SlideSignal};
use player::host::url_params::{Page, StageView};
use player::{Action, Hold, Input, Mode};
use scene::rulebook::home_rule::WRONG_CHOICES;
use search::{Rng, parallel_for_each};
use tests::sample_size;

use crate::support::opening::{ELECTION, OLD_LINK, SCRIPT, drop_file, host, load, reloaded};
use crate::support::random_input::click;
use crate::support::screen::{ONE_OF_FIVE, Screen, majority};

const SLIDES: [&str; 3] = [
    ELECTION,
    "sandbox?embed=1&id=a&view=raft&steps=6",
    "sandbox?embed=1&id=a&view=raft&presses=2&stride=term&logs=1%202%0A1%202%0A1",
];

const OTHERS: [&str; 8] = [
    "home",
    "home?embed=1&id=a&motion=reduce",
    "one-of-five",
    "sandbox",
    "sandbox?embed=1&id=a&purchase=1",
    "rulebook",
    "heartbeat?embed=1&id=a",
    "heartbeat?ask=1",
];

/// Frames that restore their state.
const FRAMES: [&str; 9] = [
    "home?embed=1&id=a",
    "home?embed=1&id=a&controls=none",
    "one-of-five?embed=1&id=a",
    "sandbox?embed=1&id=a",
    "sandbox?embed=1&id=a&s=v4DQAABwAAAALwLiIAAoC23AUJDg",
    "rulebook?embed=1&id=a",
    "heartbeat?embed=1&id=a",
    "idempotent-receiver?embed=1&id=a",
    "write?embed=1&id=a&task=is_majority",
];

/// An action that leaves a slide its own run.
fn any_move(rng: &mut Rng, screen: &Screen) -> Action {
    let (at, press) = (Time::from_ms(rng.below(9_000) as i64), rng.below(8) as u16);
    let command = click(rng, &screen.frame);
    let requests = [
        Request::Play,
        Request::Pause,
        Request::Step,
        Request::Back,
        Request::Reset,
        Request::State,
        Request::Seek { at, force: false },
        Request::Press(press.into()),
        Request::Act(command.clone()),
    ];
    let mut all = vec![
        Action::Play,
        Action::Pause,
        Action::Step,
        Action::Back,
        Action::Undo,
        Action::Redo,
        Action::NextKeyEvent,
        Action::StartOver,
        Action::Seek(at),
        Action::Command(command),
        Action::ShowPress(screen.player.adjacent_press(true).unwrap_or(press)),
        Action::ChooseLine(screen.frame.event_count / 2, Box::default()),
        Action::ShowView(rng.pick(&StageView::ALL)),
        Action::Signal(rng.pick(&[SlideSignal::Start, SlideSignal::Stop])),
        load("v4AAAA"),
        drop_file("nonsense"),
    ];
    all.extend(requests.map(host));
    all.swap_remove(rng.below(all.len() as u64) as usize)
}

fn any_opening(rng: &mut Rng) -> Action {
    match rng.below(3) {
        0 => drop_file(SCRIPT),
        1 => load(OLD_LINK),
        _ => host(Request::Load { lesson: Some(LessonId::MajorityQuorum), share: None }),
    }
}

fn any_action(rng: &mut Rng, screen: &Screen) -> Action {
    match (rng.below(12), screen.player.mode()) {
        (0, _) => any_opening(rng),
        (1, _) => Action::SetUp { servers: 3, is_paper: None },
        (2, Mode::Free) => Action::ChangeWord(Some(&WRONG_CHOICES[0])),
        (2, Mode::WrongWord { .. }) => Action::ChangeWord(None),
        (3, Mode::WrongWord { .. } | Mode::Rules) => Action::PlayCounterexample(ONE_OF_FIVE.clone()),
        (4, Mode::WrongWord { .. } | Mode::Rules) => Action::ExplainCounterexample(ONE_OF_FIVE.clone()),
        (5 | 6, _) if screen.player.page() == Page::Write => Action::RunCode {
            code: majority(rng.pick(&[">", ">=", "=="])),
            counterexample: rng.pick(&[None, Some(&*ONE_OF_FIVE)]).cloned(),
        },
        (5 | 6, _) if let Some(game) = screen.frame.game.as_ref().filter(|game| !game.moves.is_empty()) => {
            Action::MakeMove(game.moves[rng.below(game.moves.len() as u64) as usize].clone())
        }
        _ => any_move(rng, screen),
    }
}

/// Ends with `last`, while earlier actions may still be waiting. Checks that the host gets each answer, in order.
fn use_page(url: &str, rng: &mut Rng, choose: fn(&mut Rng, &Screen) -> Action, last: Action) -> Screen {
    let (mut screen, mut asked) = (Screen::at(url), 0);
    for _ in 0..80 {
        match rng.below(40) {
            0 if screen.session.is_some() => (screen, asked) = (reloaded(url, &screen), 0),
            0..3 => screen.input(Input::Visible(rng.below(3) > 0)),
            3..11 => {
                let mut action = choose(rng, &screen);
                if let Action::Host(reference, _) = &mut action {
                    *reference = Some(asked.to_string());
                    asked += 1;
                }
                screen.input(Input::Action(action));
            }
            11..20 => {
                screen.now_ms += 100.0;
                screen.input(Input::Tick(screen.now_ms));
            }
            _ => _ = screen.reply(),
        }
    }
    screen.press(last);
    let answered = screen.answers.iter().filter_map(|answer| answer.reference.as_ref()?.parse().ok());
    assert_eq!(answered.collect::<Vec<u32>>(), Vec::from_iter(0..asked), "{url}");
    screen
}

/// Everything on the screen that belongs to the run.
fn shown(screen: &mut Screen) -> String {
    let (hash, Screen { player, frame, is_hunting, .. }) = (screen.hash(), screen);
    let mode = match player.mode() {
        // A page keeps asking, and the rulebook keeps its rules in front of a prepared run.
        Mode::Question(step) if !step.is_replay() => &Mode::Free,
        Mode::Rules => &Mode::Free,
        mode => mode,
    };
    let run =
        (hash, frame.at, frame.event_count, frame.comparison.is_some(), player.source(), player.opening());
    format!("{run:?} {:?}", (mode, player.hold(), player.page(), player.is_playing(), is_hunting))
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_press_always_shows_the_same() {
    parallel_for_each(0..sample_size(300, 5_000), |seed| {
        let (url, mut rng) = (SLIDES[seed as usize % SLIDES.len()], Rng::new(seed, 104));
        let (press, mut fresh) = (rng.below(7) as u16, Screen::at(url));
        fresh.press(Action::ShowPress(press));
        let mut used = use_page(url, &mut rng, any_move, host(Request::Press(press.into())));
        assert_eq!(shown(&mut used), shown(&mut fresh), "seed {seed}");
    });
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn opening_a_run_leaves_nothing_of_the_previous_one() {
    let urls = [&SLIDES[..], &OTHERS].concat();
    parallel_for_each(0..sample_size(550, 5_000), |seed| {
        let (url, mut rng) = (urls[seed as usize % urls.len()], Rng::new(seed, 104));
        let (opening, mut fresh) = (any_opening(&mut rng), Screen::at(url));
        fresh.press(opening.clone());
        let mut used = use_page(url, &mut rng, any_action, opening);
        assert_eq!(shown(&mut used), shown(&mut fresh), "seed {seed}");
        [&mut used, &mut fresh].into_iter().for_each(|screen| _ = screen.press(host(Request::Reset)));
        assert_eq!(shown(&mut used), shown(&mut fresh), "seed {seed}, after a reset");
    });
}

/// Everything that a reload must keep.
fn kept(screen: &mut Screen) -> String {
    let (hash, Screen { player, frame, driver, .. }) = (screen.hash(), screen);
    let hold = player.hold().map(|hold| match hold {
        Hold::Line(line) => format!("line {} {:?}", line.event_number, line.resumes_at),
        Hold::Stop(_, nth) => format!("stop {nth}"),
        Hold::Summary => "summary".to_string(),
        Hold::Press(caption) => format!("{caption:?}"),
    });
    let run = (hash, frame.at, frame.event_count, driver.commands(), frame.comparison.is_some());
    let chapter = frame.game.as_ref().map(|game| (&game.chapter, &game.ending, &game.moves));
    let state = (player.source(), player.opening(), player.mode(), player.view(), player.speed());
    format!("{run:?} {chapter:?} {state:?} {hold:?} {:?}", frame.episode)
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_reloaded_page_equals_one_that_was_not_reloaded() {
    let urls = [&SLIDES[..], &FRAMES].concat();
    parallel_for_each(0..sample_size(600, 6_000), |seed| {
        let (url, mut rng) = (urls[seed as usize % urls.len()], Rng::new(seed, 120));
        let mut stayed = use_page(url, &mut rng, any_action, Action::Pause);
        let mut restored = reloaded(url, &stayed);
        let seek = Request::Seek { at: Time::from_ms(12_000), force: false };
        for request in [Request::State, seek, Request::Reset] {
            let when = format!("seed {seed}, {url}, after {request:?}");
            for screen in [&mut stayed, &mut restored] {
                screen.press(host(request.clone()));
            }
            assert_eq!(kept(&mut restored), kept(&mut stayed), "{when}");
        }
    });
}
