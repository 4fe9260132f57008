//! Opens runs, starts over and steps through slides, with the page's player.

use model::command::{Command, Refusal};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::rules::PAPER;
use model::rules::Rule;
use model::time::Time;
use model::wire::{ExportedRun, FromWorker, Start};
use player::host::incoming::{Request, SlideSignal};
use player::host::url_params::{HOME_PARAMETERS, Page};
use player::{Action, Early, EarlyButton, Hold, Input, Mode, NoticeKind, QuestionStep, Session, Visit};
use scene::rulebook::home_rule::WRONG_CHOICES;
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;
use tests::World;

use crate::support::hands::CRASH;
use crate::support::opening::{ELECTION, OLD_LINK, SCRIPT, drop_file, host, load, reloaded};
use crate::support::screen::{ONE_OF_FIVE, Screen, majority, visit, visit_with_warnings};

fn after(url: &str, actions: impl IntoIterator<Item = Action>) -> Screen {
    let mut screen = Screen::at(url);
    actions.into_iter().for_each(|action| _ = screen.press(action));
    screen
}

fn caption(screen: &Screen) -> &str {
    if let Some(Hold::Press(caption)) = screen.player.hold() { &caption.headline } else { "" }
}

fn in_other_language(url: &str, mut screen: Screen) -> Screen {
    match screen.player.share_for_other_language().map(|request| screen.driver.receive(request)) {
        Some(FromWorker::Shared(ExportedRun { share: Some(share), .. })) => {
            Screen::at(&format!("{url}&s={share}"))
        }
        _ => Screen::at(url),
    }
}

#[test]
fn a_slide_keeps_its_presses_with_a_session_of_an_earlier_release() {
    let mut before = after(ELECTION, [Action::ShowPress(4)]);
    let stored = serde_json::json!({ "run": before.session.take().unwrap().run, "speed": 2 });
    before.session = serde_json::from_value::<Session>(stored).ok();
    let mut screen = reloaded(ELECTION, &before);
    assert_eq!((screen.frame.at, screen.player.speed()), (before.frame.at, Some(2.0)));
    screen.press(Action::ShowPress(2));
    assert_eq!(caption(&screen), "E refuses to vote for B.");
}

#[test]
fn a_reload_keeps_the_step_of_a_slide_that_counts_its_own_presses() {
    let url = ELECTION.replace("embed=1&id=one", "controls=steps");
    let before = after(&url, [Action::ShowPress(2)]);
    assert_eq!(caption(&reloaded(&url, &before)), "E refuses to vote for B.");
    assert_eq!(after(&format!("{url}&in-lecture="), [Action::ShowPress(2)]).session, None);
}

#[test]
fn a_host_resets_the_editor_with_its_newest_code() {
    let edit = Action::RunCode { code: majority(">"), counterexample: None };
    let screen = after("write?embed=1&task=is_majority", [edit, host(Request::Reset)]);
    assert_eq!(screen.frame.rules.non_default(), [Rule::written(&majority(">"))]);
}

#[test]
fn a_pause_shows_at_once_and_autoplay_lets_a_press_play_to_its_end() {
    let mut screen = after("home", [Action::Play]);
    [Input::Tick(0.0), Input::Action(Action::Pause)].into_iter().for_each(|input| screen.input(input));
    assert!(!screen.player.is_playing());
    let mut slide = Screen::at(ELECTION);
    slide.input(Input::Action(Action::ShowPress(1)));
    slide.press(Action::Autoplay);
    assert!(slide.now_ms > 300.0);
}

#[test]
fn a_frame_is_saved_only_if_it_has_an_id_and_another_build_restores_it() {
    let seek = Action::Seek(Time::from_ms(5_000));
    assert_eq!(after("sandbox?embed=1&purchase=1", [seek.clone()]).session, None);
    for url in ["sandbox?embed=1&purchase=1&id=a", "home?embed=1&id=a", "one-of-five?embed=1&id=a"] {
        let mut before = after(url, [seek.clone()]);
        before.session.as_mut().unwrap().bookmark = None;
        let mut screen = reloaded(url, &before);
        assert_eq!(
            (screen.hash(), screen.frame.comparison.is_some()),
            (before.hash(), before.frame.comparison.is_some()),
            "{url}"
        );
        screen.press(host(Request::Reset));
        assert_eq!(screen.hash(), Screen::at(url).hash(), "{url}");
    }
}

#[test]
fn a_file_ends_a_counterexample_and_its_hunt() {
    let screen = after("one-of-five", [Action::ChangeWord(Some(&WRONG_CHOICES[1])), drop_file(SCRIPT)]);
    assert_eq!(
        (screen.player.mode(), screen.player.counterexample(), screen.is_hunting),
        (&Mode::Free, None, false)
    );
}

#[test]
fn the_correct_word_brings_back_the_users_own_run() {
    let mut screen = after("home", [CRASH]);
    let own = screen.hash();
    for word in &WRONG_CHOICES {
        screen.press(Action::ChangeWord(Some(word)));
        screen.press(Action::PlayCounterexample(ONE_OF_FIVE.clone()));
        assert!(screen.frame.comparison.is_some());
    }
    screen.press(Action::ChangeWord(None));
    assert_eq!((screen.hash(), screen.player.mode()), (own, &Mode::Free));
}

#[test]
fn the_other_language_starts_over_with_the_same_run() {
    let set_up = Action::SetUp { servers: 3, is_paper: Some(true) };
    for (url, first) in [
        ("sandbox?", Action::Pause),
        ("sandbox?", set_up),
        ("home?", Action::Pause),
        ("home?seed=7", Action::Pause),
        (ELECTION, Action::Pause),
    ] {
        let mut screen = in_other_language(url, after(url, [first.clone(), Action::Step, CRASH]));
        screen.press(Action::StartOver);
        assert_eq!(screen.hash(), after(url, [first]).hash(), "{url}");
    }
}

#[test]
fn reset_leads_to_the_first_picture_of_a_slide_but_drops_the_actions_of_a_link() {
    let screen = after(ELECTION, [host(Request::Press(3)), host(Request::Reset)]);
    assert_eq!((caption(&screen), screen.player.adjacent_press(true)), ("An election", Some(1)));
    let screen = after("home?embed=1", [load(OLD_LINK), host(Request::Reset)]);
    assert_eq!((screen.frame.at, screen.driver.commands()), (Time::ZERO, &[][..]));
}

#[test]
fn a_run_says_at_once_which_of_its_actions_cannot_be_played() {
    let crash = Command::Crash { server: ServerId::new(0) };
    let commands = tests::timed(&[(1_000, crash.clone()), (5_000, crash.clone()), (9_000, crash)]);
    let start = Start { commands, at: Time::from_ms(2_000), ..Start::default() };
    let share = share::save(&SharedRun { engine: ENGINE - 1, start });
    for page in ["sandbox?", "sandbox?embed=1&view=raft&presses=3&"] {
        let notice = Screen::at(&format!("{page}s={share}")).notice.expect(page);
        assert!(
            notice.text.starts_with("2 actions")
                && notice.text.ends_with("5.000 s: crash server=A (already-down)"),
            "{}",
            notice.text
        );
    }
}

#[test]
fn a_script_opens_and_names_the_line_that_cannot_be_played() {
    let screen =
        after("sandbox", [drop_file("world servers=3\npass ms=100\ncrash server=E\ncrash server=A")]);
    assert_eq!(screen.driver.commands().len(), 1);
    assert!(screen.notice.unwrap().text.ends_with("line 3: crash server=E (no-such-server)"));
}

#[test]
fn a_link_opens_alike_from_the_url_and_from_the_host() {
    let lesson = host(Request::Load { lesson: Some(LessonId::Boss), share: None });
    for screen in [Screen::at(&format!("sandbox?s={OLD_LINK}")), after("sandbox", [lesson, load(OLD_LINK)])] {
        assert_eq!((screen.player.page(), screen.frame.at), (Page::Sandbox, Time::from_ms(6_000)));
        assert_eq!(screen.notice, None, "its older engine is no news");
    }
}

#[test]
fn another_run_gets_neither_the_words_of_a_slide_nor_the_answer_of_a_question() {
    let slide = after(ELECTION, [Action::ShowPress(3), load(OLD_LINK)]);
    assert!(slide.player.press() == Some(0) && caption(&slide).starts_with("A "), "it tells of the crash");
    let question = after("heartbeat?ask=1&step=answer", [load(OLD_LINK)]);
    assert_eq!(question.player.mode(), &Mode::Question(QuestionStep::Game));
}

#[test]
fn a_broken_link_gives_a_fresh_run_from_the_url_and_changes_nothing_from_the_host() {
    let mut screen = Screen::at("sandbox?s=v4AAAA");
    assert_eq!(screen.hash(), Screen::at("sandbox").hash());
    assert!(screen.notice.is_some_and(|notice| notice.text.starts_with("Part of this link is missing")));
    let screen = after("sandbox", [CRASH, Action::Play, load("v4AAAA")]);
    assert!(screen.answers[0].result.as_ref().is_err_and(|it| it.code == Refusal::BadMessage));
    assert!(screen.player.is_playing() && screen.frame.history.has_actions && screen.notice.is_none());
}

#[test]
fn a_link_or_an_opening_time_beyond_the_limits_is_offered_instead() {
    for query in ["seed=7&option=election-ms:10&at=3600000", "s=v4DwAABwAAAQtlbGVjdGlvbi1tcwoAgJCd6Rqe6Q"] {
        let screen = Screen::at(&format!("sandbox?{query}"));
        assert!(screen.frame.at < Time::from_ms(1_000), "{query}");
        assert!(matches!(screen.notice.unwrap().kind, NoticeKind::TooLong(_)), "{query}");
    }
}

#[test]
fn a_new_set_up_offers_the_old_run_back() {
    let mut screen = after("sandbox", [CRASH]);
    let before = screen.hash();
    screen.press(Action::SetUp { servers: 3, is_paper: Some(true) });
    assert_eq!((screen.frame.servers.len(), screen.frame.rules.non_default()), (3, PAPER.to_vec()));
    assert_eq!(screen.notice.clone().unwrap().kind, NoticeKind::Replaced);
    screen.press(Action::Undo);
    assert_eq!(screen.hash(), before);
}

#[test]
fn a_deck_that_speaks_decides_when_a_frame_begins() {
    let url = "home?embed=1&host=slides&autoplay=1";
    assert!(!after(url, [Action::Signal(SlideSignal::Stop), Action::Autoplay]).player.is_playing());
    let late = after(
        url,
        [Action::Autoplay, Action::Seek(Time::from_ms(4_000)), Action::Signal(SlideSignal::Start)],
    );
    assert_eq!((late.frame.at, late.player.is_playing()), (Start::HOME_AT, true));
}

#[test]
fn only_a_host_command_that_moves_the_run_ends_a_wait() {
    let waits_after = |request| {
        let actions = [Action::Play, Action::Wait { keeps: None }, host(request)];
        after("home?embed=1&seed=7", actions).player.waits()
    };
    assert!(!waits_after(Request::Act(Command::CrashLeader)));
    assert!(!waits_after(Request::Seek { at: Time::from_ms(3_000), force: false }));
    assert!(!waits_after(Request::Reset));
    assert!(waits_after(Request::State));
}

#[test]
fn starting_over_clears_a_rehearsal_but_keeps_the_shared_run() {
    let prepared = after("sandbox?paper=1", [CRASH, Action::Seek(Time::from_ms(4_000))]);
    let url = format!("sandbox?embed=1&id=a&s={}", World::of(prepared.driver).share());
    let mut resumed = reloaded(&url, &after(&url, [CRASH]));
    assert_ne!(resumed.hash(), Screen::at(&url).hash());
    resumed.press(Action::StartOver);
    assert_eq!(resumed.hash(), Screen::at(&url).hash());
}

#[test]
fn a_link_from_the_beginning_keeps_the_set_up_of_a_shared_run() {
    for (url, is_paper) in [
        ("sandbox?paper=1", None),
        ("sandbox?paper=1&rule=dedupe:off&option=tries:2", Some(false)),
        ("sandbox", Some(true)),
    ] {
        let sender = after(url, [Action::SetUp { servers: 3, is_paper }]);
        let receiver = Screen::at(&format!("sandbox?s={}", World::of(sender.driver).share()));
        let query = receiver.player.set_up_parameters().expect("its URL has no set-up").join("&");
        let mut fresh = Screen::at(&format!("sandbox?{query}"));
        assert_eq!(fresh.hash(), after(url, [Action::SetUp { servers: 3, is_paper }]).hash(), "{query}");
    }
}

#[test]
fn a_signal_that_the_film_has_obeyed_does_not_rewind_its_run() {
    let answered = Some(EarlyButton::CrashLeader.id().to_string());
    let early = Early { answered, is_started_by_deck: true, ..Early::default() };
    let mut screen = Screen::new(Visit { early, ..visit("home?embed=1&host=slides&autoplay=1") });
    let crashed = screen.hash();
    screen.press(Action::Autoplay);
    screen.press(Action::Signal(SlideSignal::Start));
    assert_eq!(screen.hash(), crashed);
}

#[test]
fn a_quick_clicker_loses_no_press() {
    let (mut screen, mut clicks) = (Screen::at(ELECTION), 0);
    while let Some(press) = screen.player.adjacent_press(true) {
        screen.input(Input::Action(Action::ShowPress(press)));
        clicks += 1;
    }
    screen.settle();
    assert_eq!((clicks, caption(&screen)), (6, "A majority elects the leader."));
}

#[test]
fn only_the_first_crash_or_retry_recalls_the_lost_reply() {
    let recalls =
        |url, actions: &[Action]| after(url, actions.to_vec()).frame.episode.unwrap().follows_lost_reply;
    let retry = Action::Command(Command::Retry { client: tests::CHEOLSU });
    for url in ["home", "home?embed=1"] {
        assert!(recalls(url, &[CRASH]) && recalls(url, std::slice::from_ref(&retry)));
        assert!(!recalls(url, &[]) && !recalls(url, &[CRASH, retry.clone()]));
    }
    assert!(!recalls("home?seed=7", &[Action::Seek(Time::from_ms(4_000)), CRASH]), "this reply arrives");
}

/// The parameters and their values come from the reference, so a new one is covered.
#[test]
fn the_film_of_the_home_page_knows_every_parameter_that_changes_its_run() {
    let shown = |screen: Screen| {
        (
            screen.player.opening().clone(),
            screen.player.mode().clone(),
            screen.player.view(),
            screen.player.speed(),
        )
    };
    let own = shown(Screen::at("home"));
    let (_, tables) = include_str!("../../docs/reference/urls.md").split_once("## Parameters").unwrap();
    let mut changing = 0;
    for row in tables.lines().filter(|line| line.starts_with("| `")) {
        let cells: Vec<&str> = row.split('|').collect();
        let name = cells[1].split('`').nth(1).unwrap();
        for value in cells[2].split('`').skip(1).step_by(2).chain(["3", "dedupe:off", "sync-ms:9"]) {
            let pair = format!("{name}={value}");
            let (visit, _) = visit_with_warnings(&format!("home?{pair}"));
            if shown(Screen::new(visit)) != own {
                assert!(
                    HOME_PARAMETERS.contains(&name) || HOME_PARAMETERS.contains(&pair.as_str()),
                    "{pair}"
                );
                changing += 1;
            }
        }
    }
    assert!(changing >= HOME_PARAMETERS.len());
}
