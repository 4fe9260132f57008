//! The page's choices of words and buttons that no transcript shows.

use driver::Driver;
use model::command::Command;
use model::lesson::LessonId;
use model::rules::{Dedupe, Rule};
use model::wire::{Start, ToWorker};
use player::episode::Offer;
use player::host::url_params::{FREE_PLAY, StageView};
use player::lesson_buttons::SKIP;
use player::{Action, ExperimentPage, Hold, episode, rule_note};
use scene::sandbox::experiments::{Experiment, NUMBERS, watched};
use tests::CHEOLSU;

use crate::support::hands::{BUY, CRASH, WORDS};
use crate::support::opening::reloaded;
use crate::support::screen::Screen;
use crate::support::tasks::{TASKS, chosen};

fn note(screen: &Screen) -> Option<String> {
    rule_note::note(&screen.frame, screen.player.situation(), None, &WORDS).map(|note| note.text)
}

#[test]
fn a_note_is_true_of_the_rules_and_never_gives_away_the_answer_to_a_question() {
    assert_eq!(note(&Screen::at("leader-and-followers")).as_deref(), Some("Without a leader"));
    let with_other_rule = note(&Screen::at("leader-and-followers?rule=quorum:one")).unwrap();
    assert!(with_other_rule.starts_with("Changed on purpose: "), "{with_other_rule}");

    let mut question = Screen::at("generation-clock?embed=1&ask=1");
    assert!(
        question.frame.has_ended() && note(&question).is_none(),
        "the answer is open behind the question"
    );
    question.press(Action::ShowPress(2));
    assert_eq!(note(&question).as_deref(), Some("With a term check"));
}

#[test]
fn only_the_plain_page_of_lesson_10_lacks_the_cache() {
    let dedupe = |url| Screen::at(url).frame.rules.dedupe;
    assert_eq!(dedupe("idempotent-receiver"), Dedupe::Off);
    assert_eq!(dedupe("idempotent-receiver?embed=1"), Dedupe::Off);
    assert_eq!(dedupe("idempotent-receiver?rule=dedupe:replicated"), Dedupe::Replicated);
    assert_eq!(dedupe("idempotent-receiver?embed=1&ask=1&step=game"), Dedupe::LeaderMemory);
}

#[test]
fn a_link_into_lesson_10_goes_on_in_the_chapter_of_its_run() {
    let reopened = |mut run: Driver| {
        let share = run.receive(ToWorker::Share).into_shared().share.unwrap();
        let game = Screen::at(&format!("idempotent-receiver?s={share}")).frame.game.unwrap();
        (game.chapter.unwrap(), game.main_button.and_then(|it| Some(it.name()?.to_string())))
    };
    for (rules, chapter) in [(vec![], "leader-only"), (vec![Rule::Dedupe(Dedupe::Replicated)], "everywhere")]
    {
        let mut run = Driver::new();
        run.receive(ToWorker::Load(Start { rules, ..Start::of_question(LessonId::IdempotentReceiver) }));
        run.follow_walkthrough("catch");
        assert_eq!(reopened(run), (chapter.to_string(), Some("crash-first".to_string())));
    }
    let chapters = Driver::play_chapters(LessonId::IdempotentReceiver).into_iter().map(|run| reopened(run).0);
    assert_eq!(Vec::from_iter(chapters), ["failure", "fix"]);
}

#[test]
fn home_offers_the_lesson_after_a_retry_and_the_rule_after_another_purchase() {
    let retry = Action::Command(Command::Retry { client: CHEOLSU });
    let offers = |presses: [Action; 3]| {
        let mut screen = Screen::at("home?motion=reduce");
        presses.map(|press| {
            screen.press(press);
            episode::offer(&screen.frame, screen.player.situation())
        })
    };
    assert_eq!(offers([CRASH, retry.clone(), BUY]), [None, Some(Offer::WithoutCache), Some(Offer::Rule)]);
    assert_eq!(
        offers([retry, CRASH, BUY]),
        [Some(Offer::WithoutCache), Some(Offer::WithoutCache), Some(Offer::Rule)]
    );
}

#[test]
fn the_sandbox_invites_until_a_press_asks_a_question() {
    let said = |screen: &Screen| {
        let situation = screen.player.situation();
        let shown = episode::shown(&screen.frame, situation, &WORDS);
        [episode::title(&shown, situation, &WORDS).heading, episode::hint(&shown, situation, &WORDS)]
    };
    let mut screen = Screen::visited(FREE_PLAY, 1);
    assert_eq!(said(&screen), ["what-if.invitation", "queue.hint-press"].map(|key| WORDS.text(key)));

    screen.press(CRASH);
    screen.press(Action::Play);
    assert_eq!(
        said(&screen),
        ["episode.question.takeover", "episode.hint.reasons"].map(|key| WORDS.text(key))
    );
    screen.press(Action::Pause);
    assert_eq!(said(&screen)[1], "", "the reasons are in sight");
}

#[test]
fn the_main_button_skips_while_a_chapter_plays() {
    let mut screen = Screen::at("heartbeat");
    screen.press(screen.main_press().unwrap());
    assert!(screen.player.is_playing());
    assert_eq!(screen.buttons().main.unwrap().id, SKIP);
}

#[test]
fn a_move_on_a_server_gets_a_button_in_the_timeline() {
    let has_touch = |screen: &Screen| screen.frame.game.as_ref().is_some_and(|game| game.touch.len() > 1);
    let mut stops = (0..).map_while(|stop| Screen::at_stop(LessonId::StatelessWebServers, stop));
    let mut screen = stops.find(has_touch).expect("the lesson asks for a server");
    let before = screen.buttons().others.len();
    screen.press(Action::ShowView(StageView::Timeline));
    assert!(screen.buttons().others.len() > before);
}

#[test]
fn the_last_screen_outlasts_a_reload() {
    let mut screen = Screen::at_stop(LessonId::IdempotentReceiver, 3).unwrap();
    screen.press(Action::SumUp);
    assert_eq!(reloaded("idempotent-receiver", &screen).player.hold(), Some(&Hold::Summary));
}

#[test]
fn the_line_that_an_experiment_asks_to_watch_for_is_the_last_to_give_way() {
    for (number, task) in NUMBERS.zip(TASKS) {
        let mut screen = chosen();
        task(&mut screen).expect("the task works");
        let step = Experiment::read(number, &WORDS).unwrap().steps.len() - 1;
        screen.press(Action::ShowExperiment(Some(ExperimentPage { number, step })));
        screen.watch_for(&WORDS, 20);

        let shown = episode::shown(&screen.frame, screen.player.situation(), &WORDS);
        let lines = &screen.frame.episode.as_ref().unwrap().lines;
        for kind in watched(number, step) {
            let nth = lines.iter().rposition(|line| line.kind == *kind);
            let nth = nth.unwrap_or_else(|| panic!("experiment {number} has no line of {kind:?}"));
            let is_deciding = shown.deciding_line() == Some(&shown.lines[nth]);
            assert!(is_deciding || shown.dispensable_lines().last() == Some(&nth), "{number}: {kind:?}");
        }
    }
}
