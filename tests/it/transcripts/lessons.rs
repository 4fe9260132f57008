//! Each lesson's main path, and each other button that it offers on the way.

use model::frame::Frame;
use model::lesson::LessonId;
use model::words::Words;
use player::lesson_buttons::Buttons;
use player::{Action, Hold, episode, rule_note};
use scene::code_pane::Pane;
use scene::heading::heading;
use scene::lesson_summary::Summary;

use super::{Row, Transcript, account, in_both_languages};
use crate::support::hands::{WORDS, id};
use crate::support::lessons::action;
use crate::support::screen::Screen;

/// No lesson has more stops.
const STOPS_MAX: usize = 30;

#[test]
fn the_lessons_are_up_to_date() {
    let mut transcript = of_lessons(LessonId::ALL);
    election_without_majority(&mut transcript);
    handle_of_the_mark(&mut transcript);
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
        transcript.stop(None, &screen);

        let mut detours = Vec::new();
        for stop in 0..STOPS_MAX {
            detours.extend(screen.other_presses().into_iter().map(|press| (stop, press)));
            let Some(press) = screen.main_press() else { break };
            transcript.press(&format!("{}. {}", stop + 1, label(&press, &screen)));
            transcript.play(&mut screen, press);
        }
        transcript.last_screen(lesson, &mut screen);
        if let Some(extra) = screen.frame.game.clone().and_then(|game| game.extra) {
            transcript.extra(lesson, &mut screen, Action::LoadChapter(extra));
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
    transcript.begin_case(&format!("{lesson}, “{}” as press {}", label(&first, &screen), stop + 1));
    transcript.play(&mut screen, first);
    for _ in 0..STOPS_MAX {
        let game = screen.frame.game.as_ref().expect("a lesson");
        if game.ending.is_some() {
            return;
        }
        // Past its cue, a lesson plays on until its remaining move is made.
        let next = match game.main_button {
            None => screen.other_presses().into_iter().next().or(screen.main_press()),
            Some(_) => screen.main_press(),
        };
        let Some(press @ (Action::MakeMove(_) | Action::Play)) = next else { return };
        transcript.press(&label(&press, &screen));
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
    let crash = Action::MakeMove("crash".into());
    transcript.press(&label(&crash, &screen));
    transcript.play(&mut screen, crash);
    transcript.press("Play");
    transcript.play(&mut screen, Action::Play);
    transcript.press("Restart (D)");
    transcript.play(&mut screen, Action::Command(Restart { server: id('D') }));
}

/// The endings of lesson 8's extra, of which the last has the wrong rule.
fn handle_of_the_mark(transcript: &mut Transcript) {
    let mut screen = Screen::at_stop(LessonId::HighWaterMark, 5).expect("the last ending");
    let extra = Action::LoadChapter(screen.frame.game.clone().and_then(|game| game.extra).expect("an extra"));
    transcript.begin_case("high-water-mark, with the handle");
    screen.press(extra);
    for (mark, next) in [(3, "again"), (5, "again"), (4, "switch"), (4, "")] {
        let declare = Action::MakeMove(format!("final-{mark}"));
        transcript.press(&label(&declare, &screen));
        transcript.play(&mut screen, declare);
        let Buttons { main, others } = screen.buttons();
        if let Some(button) = main.into_iter().chain(others).find(|button| button.id == next) {
            transcript.press(&button.label);
            transcript.play(&mut screen, action(&button).expect("it is no slider"));
        }
    }
}

impl Transcript {
    fn last_screen(&mut self, lesson: LessonId, screen: &mut Screen) {
        self.press(&label(&Action::SumUp, screen));
        screen.press(Action::SumUp);
        assert_eq!(screen.player.hold(), Some(&Hold::Summary), "{lesson} has no last screen");
        self.episode(&in_both_languages(|words| {
            let summary = Summary::of(&screen.frame, words).expect("a last screen");
            let mut rows = vec![("answer", summary.name.clone()), ("", summary.sentence.clone())];
            rows.extend(summary.describe(words).into_iter().map(|text| ("kept", text)));
            rows
        }));
    }

    fn extra(&mut self, lesson: LessonId, screen: &mut Screen, first: Action) {
        self.begin_case(&format!("{lesson}, the extra"));
        self.play(screen, first);
        while let Some(press) = screen.main_press() {
            self.press(&label(&press, screen));
            self.play(screen, press);
        }
    }

    fn play(&mut self, screen: &mut Screen, press: Action) {
        let starts_anew = matches!(press, Action::LoadChapter(_) | Action::PlayAgain);
        let before = screen.frame.clone();
        screen.press(press);
        screen.press(Action::SkipToStop);
        self.stop(if starts_anew { None } else { Some(&before) }, screen);
    }

    /// `before` is the previous stop of the same run.
    fn stop(&mut self, before: Option<&Frame>, screen: &Screen) {
        self.episode(&in_both_languages(|words| rows(before, screen, words)));
        let frame = &screen.frame;
        let before = before.unwrap_or(frame);
        if frame.has_ended() || account(before) != account(frame) {
            self.account(before, frame);
        }
    }
}

fn rows(before: Option<&Frame>, screen: &Screen, words: &Words) -> Vec<Row> {
    let frame = &screen.frame;
    let lines = |frame| episode::shown(frame, screen.player.situation(), words).lines;
    let old_lines = before.map(lines).unwrap_or_default();
    let new_lines: Vec<_> = lines(frame).into_iter().filter(|line| !old_lines.contains(line)).collect();

    let mut rows = Vec::new();
    if old_lines.is_empty() && !new_lines.is_empty() {
        rows.push(("question", scene::lesson_prompt::question(frame, words).unwrap_or_default()));
    }
    rows.extend(new_lines.iter().map(|line| ("kept", line.text())));

    let heading = heading(frame, &screen.player.heading_context(None, ""), words);
    rows.push((if frame.has_ended() { "answer" } else { "prompt" }, heading.sentence));
    rows.push(("", heading.explanation));
    let note = rule_note::note(frame, screen.player.situation(), None, words);
    rows.push(("", note.map(|note| format!("[{}]", note.text)).unwrap_or_default()));
    let code = Pane::of(frame).map(|pane| pane.describe_briefly(words)).unwrap_or_default();
    rows.extend(code.into_iter().map(|text| ("", format!("<{text}>"))));
    rows
}

/// The label of the button that does this. A move on a server or the slider has none, and goes by its text or name.
fn label(press: &Action, screen: &Screen) -> String {
    let Buttons { main, others, .. } = screen.buttons();
    if let Some(button) = main.into_iter().chain(others).find(|it| action(it).as_ref() == Some(press)) {
        return button.label;
    }
    let Action::MakeMove(name) = press else { panic!("no button offers {press:?}") };
    let part = format!("move-{name}");
    WORDS.get(&screen.frame.game.as_ref().expect("a lesson").text_key(&part)).unwrap_or(&part).to_string()
}
