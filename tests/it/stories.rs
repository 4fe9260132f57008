//! Story slides: a lesson's or a run's own screens, one for each press.

use driver::Driver;
use model::command::Command;
use model::frame::Frame;
use model::lesson::LessonId;
use model::story::{Path, Story};
use model::time::Time;
use model::wire::{FromWorker, ToWorker};
use player::host::incoming::Request;
use player::story::still;
use player::{Action, Hold};
use scene::story_slide::{StoryItem, StoryPage};
use tests::CHEOLSU;

use crate::support::hands::{BUY, CRASH, WORDS, id};
use crate::support::opening::reloaded;
use crate::support::screen::Screen;

const RETRY: Action = Action::Command(Command::Retry { client: CHEOLSU });

/// The state of the simulation, the words of a lesson, and whether its last screen is shown.
fn seen(screen: &mut Screen) -> String {
    let prompt = scene::lesson_prompt::prompt(&screen.frame, &WORDS);
    let is_summary = screen.player.hold() == Some(&Hold::Summary);
    format!("{} {prompt:?} {is_summary}", screen.hash())
}

fn play_to_rest(screen: &mut Screen) {
    while screen.player.is_playing() {
        assert!(screen.now_ms < 1e7, "it never rests");
        screen.tick();
    }
}

fn press_and_watch(screen: &mut Screen, press: u16) {
    screen.press(Action::ShowPress(press));
    play_to_rest(screen);
}

/// Every screen of a story slide. It must be the same forward, backward and after a reload.
fn screens(url: &str) -> Vec<String> {
    let mut screen = Screen::at(url);
    screen.frame_ms = 100.0;
    play_to_rest(&mut screen);
    let mut all = vec![seen(&mut screen)];
    while let Some(press) = screen.player.adjacent_press(true) {
        press_and_watch(&mut screen, press);
        all.push(seen(&mut screen));
    }
    for press in (0..all.len()).rev() {
        screen.press(Action::ShowPress(press as u16));
        assert!(!screen.player.is_playing(), "{url}: the way back does not play");
        assert_eq!(seen(&mut screen), all[press], "{url}, back to {press}");
        if press == all.len() / 2 {
            assert_eq!(seen(&mut reloaded(url, &screen)), all[press], "{url}, reloaded at {press}");
        }
    }
    all
}

fn assert_follows_main_button(lesson: LessonId) {
    let mut page = Screen::at(lesson.name());
    let mut expected = vec![seen(&mut page)];
    while let Some(press) = page.main_press() {
        page.press(press);
        page.press(Action::SkipToStop);
        expected.push(seen(&mut page));
    }
    page.press(Action::SumUp);
    expected.push(seen(&mut page));
    assert_eq!(screens(&format!("{lesson}?story=main")), expected, "{lesson}");
}

#[test]
fn a_lessons_story_has_the_screens_of_its_main_button() {
    LessonId::ALL[2..].iter().copied().for_each(assert_follows_main_button);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn so_have_the_stories_of_the_machines_under_load() {
    LessonId::ALL[..2].iter().copied().for_each(assert_follows_main_button);
}

#[test]
fn the_story_of_home_has_the_order_the_lost_reply_the_crash_and_the_retry() {
    let mut page = Screen::at("home?embed=1&motion=reduce");
    let mut expected = vec![seen(&mut page)];
    for press in [Action::Ask(ToWorker::FinishEpisode), CRASH, RETRY] {
        page.press(press);
        expected.push(seen(&mut page));
    }
    assert_eq!(screens("home?story=main"), expected);
    assert_eq!(screens("home?story=main&first=1&motion=reduce"), expected[1..]);

    let mut by_itself = Screen::at("home?story=main&first=1");
    assert_eq!(seen(&mut by_itself), expected[0]);
    play_to_rest(&mut by_itself);
    assert_eq!(seen(&mut by_itself), expected[1]);
}

#[test]
fn a_pasted_story_keeps_its_presses_if_its_lesson_grows_or_shrinks() {
    let whole = screens("generation-clock?story=main");
    let last = whole.len() - 1;
    assert_eq!(screens("generation-clock?story=main&presses=2"), [0, 1, last].map(|nth| whole[nth].clone()));
    let with_spare_presses = screens(&format!("generation-clock?story=main&presses={}", last + 2));
    assert_eq!(with_spare_presses, [&whole[..], &whole[last..], &whole[last..]].concat());
}

#[test]
fn a_screen_that_a_deck_has_counted_is_shown_before_the_story_goes_on() {
    let whole = screens("home?story=main");
    let mut screen = Screen::at("home?story=main&presses=3");
    for press in [1, 2] {
        screen.press(Action::Host(None, Request::Press(press)));
        screen.tick();
    }
    let pressed_ms = screen.now_ms;
    while seen(&mut screen) == whole[1] {
        screen.tick();
    }
    assert!((900.0..1_200.0).contains(&(screen.now_ms - pressed_ms)), "{}", screen.now_ms - pressed_ms);
    play_to_rest(&mut screen);
    assert_eq!(seen(&mut screen), whole[2]);
}

#[test]
fn a_what_if_lasts_until_the_next_press() {
    let whole = screens("home?story=main");
    let mut screen = Screen::at("home?story=main");
    press_and_watch(&mut screen, 1);
    screen.press(Action::Command(Command::Crash { server: id('B') }));
    assert!(screen.player.situation().is_what_if && screen.frame.is_down(id('B')));
    press_and_watch(&mut screen, 2);
    assert_eq!(seen(&mut screen), whole[2]);
}

/// The story that "Make a slide" offers, and its URL.
fn made(screen: &mut Screen, page: StoryPage) -> (Story, String) {
    let request = ToWorker::StorySoFar { opened_at: screen.player.beginning() };
    let FromWorker::Story { story, share } = screen.driver.receive(request) else { panic!("no story") };
    let item = StoryItem::of(page, &story, share);
    assert_eq!(StoryItem::parse(&item.to_string()).as_ref(), Some(&item));
    let last = screen.driver.screens(story.clone()).len() as u16 - 1;
    (story, format!("{}?{}", page.name(), item.query(last)))
}

fn answers(screen: &mut Screen, story: Story) -> Vec<String> {
    let takeaway = |frame: &Frame| scene::text::episode::EpisodeView::of(frame, &WORDS).unwrap().takeaway;
    screen.driver.screens(story).iter().map(|it| takeaway(&it.frame)).collect()
}

#[test]
fn an_own_run_has_its_opening_each_answer_and_an_unfinished_present() {
    let mut screen = Screen::at("home");
    assert_eq!(made(&mut screen, StoryPage::Home).0.path, Path::Main);
    for press in [RETRY, CRASH] {
        screen.press(press);
        screen.press(Action::Play);
        screen.watch_for(&WORDS, 20);
    }
    screen.press(BUY);
    let (story, url) = made(&mut screen, StoryPage::Home);
    let expected = [
        "",
        "He cannot tell if he paid.",
        "No. He gets the saved reply.",
        "New leader. The sale survived.",
        "",
    ];
    assert_eq!(answers(&mut screen, story), expected);
    assert_eq!(screens(&url).len(), expected.len());

    let mut sandbox = Screen::at("sandbox");
    sandbox.press(CRASH);
    sandbox.press(Action::Ask(ToWorker::FinishEpisode));
    let (_, url) = made(&mut sandbox, StoryPage::Sandbox);
    assert_eq!(screens(&url).len(), 2);
}

#[test]
fn an_action_that_the_next_one_interrupts_has_its_own_screen() {
    let mut screen = Screen::at("home");
    screen.press(RETRY);
    screen.press(Action::Play);
    screen.watch_for(&WORDS, 20);
    screen.press(BUY);
    screen.watch_for(&WORDS, 4);
    screen.press(CRASH);
    screen.watch_for(&WORDS, 30);
    let (story, url) = made(&mut screen, StoryPage::Home);
    let question = |frame: &Frame| scene::text::episode::EpisodeView::of(frame, &WORDS).unwrap().question;
    let all = screen.driver.screens(story.clone());
    assert_eq!(question(&all[3].frame).as_deref(), Some("Will he get another sword?"));
    assert_eq!(answers(&mut screen, story)[3], "");
    assert_eq!(screens(&url).len(), 5);
}

#[test]
fn a_lesson_gives_its_main_path_unless_the_user_has_left_it() {
    for lesson in &LessonId::ALL[2..] {
        for mut screen in (0..).map_while(|stop| Screen::at_stop(*lesson, stop)) {
            assert_eq!(made(&mut screen, StoryPage::Lesson(*lesson)).0.path, Path::Main, "{lesson}");
        }
    }
    let lesson = LessonId::LeaderAndFollowers;
    let mut screen = Screen::at(lesson.name());
    let opening = seen(&mut screen);
    screen.press(Action::MakeMove("in-turn".into()));
    screen.press(Action::SkipToStop);
    let (_, url) = made(&mut screen, StoryPage::Lesson(lesson));
    let words = |seen: &String| seen.split_once(' ').unwrap().1.to_string();
    assert_eq!(
        Vec::from_iter(screens(&url).iter().map(words)),
        [opening, seen(&mut screen)].each_ref().map(words)
    );
}

#[test]
fn each_screen_of_an_incident_has_a_headline_and_a_sentence() {
    for incident in LessonId::INCIDENTS {
        let page = StoryPage::Lesson(*incident);
        let story = Story::untitled(page.main_start(), Path::Main);
        for screen in Driver::new().screens(story.clone()) {
            let caption = still(&story, page, &screen, &WORDS).caption;
            assert!(!caption.headline.is_empty() && !caption.sentence.is_empty(), "{incident}: {caption:?}");
        }
    }
}

#[test]
fn a_screen_without_a_sentence_has_only_numbers_as_coordinates() {
    let mut screen = Screen::at("sandbox?seed=1");
    screen.press(Action::Seek(Time::from_ms(10_000)));
    let (story, _) = made(&mut screen, StoryPage::Sandbox);
    let first = still(&story, StoryPage::Sandbox, &screen.driver.screens(story.clone())[0], &WORDS);
    assert_eq!(first.caption.sentence, "");
    assert!(!first.svg.contains("\"--"), "{}", first.svg);
}

#[test]
fn an_own_story_opens_with_its_number_of_servers() {
    let mut screen = Screen::at("sandbox?seed=1&servers=3");
    screen.press(Action::Seek(Time::from_ms(10_000)));
    let (story, _) = made(&mut screen, StoryPage::Sandbox);
    let first = still(&story, StoryPage::Sandbox, &screen.driver.screens(story.clone())[0], &WORDS);
    assert_eq!(first.caption.headline, "One shop runs on 3 servers.");
}

#[test]
fn a_run_that_is_too_long_says_how_many_actions_fit() {
    let story_of = |purchases: usize| {
        let mut screen = Screen::at("sandbox");
        for _ in 0..purchases {
            screen.press(BUY);
            screen.press(Action::Ask(ToWorker::FinishEpisode));
        }
        screen.driver.receive(ToWorker::StorySoFar { opened_at: screen.player.beginning() })
    };
    let FromWorker::TooLongForSlide { actions } = story_of(250) else { panic!("it fits") };
    assert!(matches!(story_of(actions), FromWorker::Story { share: Some(_), .. }), "{actions}");
    assert!(matches!(story_of(actions + 1), FromWorker::TooLongForSlide { .. }), "{actions}");
}

#[test]
fn a_damaged_story_says_so() {
    let mut screen = Screen::at("home?motion=reduce");
    screen.press(CRASH);
    let (story, url) = made(&mut screen, StoryPage::Home);
    let stops = story.path.to_string();
    let reversed = Vec::from_iter(stops.split('-').rev()).join("-");
    for damaged in ["", "abc", "41-97", "1_99", "99999999999_4", "-1_0", &reversed, &format!("{stops}-")] {
        let notice = Screen::at(&url.replace(&stops, damaged)).notice.map(|notice| notice.text);
        assert_eq!(notice.as_deref(), Some(WORDS.text("story.damaged")), "{damaged}");
    }
    let notice = Screen::at("sandbox?story=main").notice.map(|notice| notice.text);
    assert_eq!(notice.as_deref(), Some(WORDS.text("story.no-main-path")));
}

#[test]
fn a_released_story_has_a_screen_at_each_of_its_stops() {
    for line in include_str!("../released/stories.txt").lines().filter(|line| !line.starts_with('#')) {
        let item = StoryItem::parse(line).expect(line);
        let Path::Own(stops) = &item.path else { panic!("{line} has no stops") };
        let mut screen = Screen::at(&format!("{}?{}", item.page.name(), item.query(stops.len() as u16 - 1)));
        for (press, stop) in (0..).zip(stops) {
            press_and_watch(&mut screen, press);
            assert_eq!((screen.player.now(), screen.notice.is_some()), (stop.at, false), "{line}");
        }
    }
}
