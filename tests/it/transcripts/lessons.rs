//! Each lesson's main path, and each other button that it offers on the way.

use model::frame::{Frame, Game, MainButton};
use model::lesson::LessonId;
use model::words::Words;
use player::Action;
use scene::heading::{Context, heading};
use scene::text::episode::EpisodeView;

use super::{Row, Transcript, account, in_both_languages};
use crate::support::hands::{WORDS, id};
use crate::support::lessons::{main_press, other_presses};
use crate::support::screen::Screen;

/// No lesson has more stops.
const STOPS_MAX: usize = 30;

#[test]
fn the_lessons_are_up_to_date() {
    let mut transcript = of_lessons(LessonId::ALL);
    election_without_majority(&mut transcript);
    transcript.compare("lessons");
}

#[test]
fn the_incidents_are_up_to_date() {
    of_lessons(LessonId::INCIDENTS).compare("incidents");
}

fn of_lessons(lessons: &[LessonId]) -> Transcript {
    let mut transcript =
        Transcript::new("Lines pile up until a run ends, so each stop prints only the new ones.");
    for &lesson in lessons {
        let mut screen = Screen::at(lesson.name());
        transcript.begin_case(lesson.name());
        transcript.stop(None, &screen.frame);

        let mut detours = Vec::new();
        for stop in 0..STOPS_MAX {
            detours.extend(other_presses(&screen.frame).into_iter().map(|press| (stop, press)));
            let Some(press) = main_press(&screen.frame) else { break };
            transcript.press(&format!("{}. {}", stop + 1, label(&press, &screen.frame)));
            transcript.play(&mut screen, press);
        }
        for (stop, press) in detours {
            detour(&mut transcript, lesson, stop, press);
        }
    }
    transcript
}

/// Leaves the main path at a stop, and follows the main button to the next ending.
fn detour(transcript: &mut Transcript, lesson: LessonId, stop: usize, first: Action) {
    let mut screen = Screen::at_stop(lesson, stop).expect("the main path has this stop");
    transcript.begin_case(&format!("{lesson}, “{}” as press {}", label(&first, &screen.frame), stop + 1));
    transcript.play(&mut screen, first);
    for _ in 0..STOPS_MAX {
        let game = screen.frame.game.as_ref().expect("a lesson");
        if game.ending.is_some() {
            return;
        }
        // Past its cue, a lesson plays on until its remaining move is made.
        let next = match game.main_button {
            None => other_presses(&screen.frame).into_iter().next().or(Some(Action::Play)),
            Some(_) => main_press(&screen.frame),
        };
        let Some(press @ (Action::MakeMove(_) | Action::Play)) = next else { return };
        transcript.press(&label(&press, &screen.frame));
        transcript.play(&mut screen, press);
    }
    panic!("{} does not end", transcript.case);
}

fn election_without_majority(transcript: &mut Transcript) {
    use model::command::Command::{Crash, Restart};
    let mut screen = Screen::at(LessonId::Heartbeat.name());
    transcript.begin_case("heartbeat, with two followers down");
    transcript.press("Crash (D), Crash (E)");
    transcript.play(&mut screen, Action::Commands(['D', 'E'].map(|it| Crash { server: id(it) }).into()));
    for press in [Action::MakeMove("crash".into()), Action::Play] {
        transcript.press(&label(&press, &screen.frame));
        transcript.play(&mut screen, press);
    }
    transcript.press("Restart (D)");
    transcript.play(&mut screen, Action::Command(Restart { server: id('D') }));
}

impl Transcript {
    fn play(&mut self, screen: &mut Screen, press: Action) {
        let starts_anew = matches!(press, Action::LoadChapter(_) | Action::PlayAgain | Action::SwitchRule);
        let before = screen.frame.clone();
        screen.press(press);
        screen.press(Action::SkipToStop);
        self.stop(if starts_anew { None } else { Some(&before) }, &screen.frame);
    }

    /// `before` is the previous stop of the same run.
    fn stop(&mut self, before: Option<&Frame>, frame: &Frame) {
        self.episode(&in_both_languages(|words| rows(before, frame, words)));
        let before = before.unwrap_or(frame);
        if frame.has_ended() || account(before) != account(frame) {
            self.account(before, frame);
        }
    }
}

fn rows(before: Option<&Frame>, frame: &Frame, words: &Words) -> Vec<Row> {
    let game = frame.game.as_ref().expect("a lesson");
    let text = |part: &str| words.get(&game.text_key(part)).unwrap_or_default().to_string();
    let lines = |frame| EpisodeView::of(frame, words).unwrap_or_default().lines;
    let old_lines = before.map(lines).unwrap_or_default();
    let new_lines: Vec<_> = lines(frame).into_iter().filter(|line| !old_lines.contains(line)).collect();

    let mut rows = Vec::new();
    if old_lines.is_empty() && !new_lines.is_empty() {
        rows.push(("question", scene::lesson_prompt::question(frame, words).unwrap_or_default()));
    }
    rows.extend(new_lines.iter().map(|line| ("kept", line.text())));

    let context = Context { lesson: Some(game.lesson), shows_episode: true, ..Context::default() };
    let heading = heading(frame, &context, words);
    rows.push((if game.ending.is_some() { "answer" } else { "prompt" }, heading.sentence));
    rows.push(("", heading.explanation));
    if game.is_complete() {
        rows.push(("", text("named")));
    }
    rows
}

fn label(press: &Action, frame: &Frame) -> String {
    let game: &Game = frame.game.as_ref().expect("a lesson");
    let is_switched = game.switch.is_some_and(|rule| frame.rules.has(rule));
    let part = match (press, &game.main_button) {
        (Action::MakeMove(name), _) | (Action::Play, Some(MainButton::Resume(name))) => {
            format!("move-{name}")
        }
        (Action::Play, _) => return "Play".to_string(),
        (Action::PlayAgain, _) => "again".to_string(),
        (Action::LoadChapter(_), Some(MainButton::Chapter(name, _))) => format!("to-{name}"),
        (Action::LoadChapter(_), Some(MainButton::SecondGame(_))) => "to-second".to_string(),
        _ => if is_switched { "switch-back" } else { "switch" }.to_string(),
    };
    // A position of the slider has no text of its own.
    WORDS.get(&game.text_key(&part)).or(WORDS.get(&format!("game.{part}"))).unwrap_or(&part).to_string()
}
