//! Chooses the buttons below a lesson's picture. The main button comes first and leads through the whole lesson.
//! The others offer the remaining moves or, after an ending, another try.

use model::frame::{Frame, Game, MainButton};
use model::lesson::LessonId;
use model::wire::Start;
use model::words::{Words, plain};
use scene::story_view::lesson_pictures::rows::index_of_purchase;
use scene::text::labels::args;

use crate::{Action, Situation};

/// The id of the main button while a chapter plays.
pub const SKIP: &str = "skip";

/// This move only resumes playback.
const GO: &str = "go";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Buttons {
    pub main: Option<Button>,
    pub others: Vec<Button>,
    /// Present at the last ending of a lesson of the course.
    pub next_page: Option<Link>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Button {
    pub id: String,
    pub icon: &'static str,
    pub label: String,
    pub note: Option<String>,
    pub press: Press,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Press {
    Dispatch(Action),
    /// Makes the move with this name, with the slider's value.
    SubmitSlider(String),
    /// Scrolls to the article below the stage.
    ShowExplanation,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub href: String,
    pub label: String,
}

/// There are none outside a game. `slider_value` matters only while the game has a slider.
pub fn buttons(frame: &Frame, situation: Situation, slider_value: u32, words: &Words) -> Buttons {
    let Some(game) = &frame.game else { return Buttons::default() };
    let lesson = Lesson { frame, game, situation, words };

    let mut others = lesson.move_buttons(slider_value);
    let main = match &game.main_button {
        Some(MainButton::Move(_)) if game.slider.is_some() => others.remove(0),
        _ => lesson.main_button(),
    };
    others.extend(lesson.extra());

    // A phone has room for one side button with words. The rule's switch takes that place once it is free.
    let is_over = lesson.is_stuck() || (game.ending.is_some() && others.is_empty());
    if is_over && game.switch.is_some() {
        others.push(lesson.switch(Action::SwitchRule));
    }
    // An incident always ends the same way, so do not offer to play it again.
    if (is_over || game.is_complete()) && !LessonId::INCIDENTS.contains(&game.lesson) {
        others.push(lesson.again());
    }
    others.retain(|other| other.id != main.id);
    Buttons { main: Some(main), others, next_page: lesson.next_page() }
}

/// The label of the button that switches the rule. A game can override the default text.
pub fn switch_label(frame: &Frame, game: &Game, words: &Words) -> String {
    let is_on = game.switch.is_some_and(|rule| frame.rules.has(rule));
    let name = if is_on { "switch-back" } else { "switch" };
    words.get(&game.text_key(name)).unwrap_or_else(|| words.text(&format!("game.{name}"))).to_string()
}

/// The number under which the picture shows the purchase that the slider has chosen.
pub fn number_in_picture(frame: &Frame, situation: Situation, slider_value: u32) -> u64 {
    match index_of_purchase(frame, slider_value as usize) {
        Some(index) if situation.shows_raft => index,
        _ => slider_value.into(),
    }
}

impl Button {
    fn new(id: &str, label: &str, press: Press) -> Button {
        Button { id: id.to_string(), icon: "", label: label.to_string(), note: None, press }
    }

    fn of_action(id: &str, label: &str, action: Action) -> Button {
        Button::new(id, label, Press::Dispatch(action))
    }
}

/// A lesson as the page shows it now.
struct Lesson<'a> {
    frame: &'a Frame,
    game: &'a Game,
    situation: Situation,
    words: &'a Words,
}

impl Lesson<'_> {
    /// A command from a server's menu can leave a game without moves and without an ending.
    fn is_stuck(&self) -> bool {
        self.game.main_button.is_none() && self.game.moves.is_empty() && self.game.is_overdue(self.frame.at)
    }

    fn is_needless(&self, name: &str) -> bool {
        name == GO && self.situation.is_playing
    }

    fn main_button(&self) -> Button {
        if self.is_stuck() {
            return self.again();
        }
        let is_playing = self.situation.is_playing;
        match self.game.main_button.clone() {
            None | Some(MainButton::Resume(_)) if is_playing => self.skip(),
            Some(MainButton::Move(name)) if self.is_needless(&name) => self.skip(),
            None => self.advance(),
            Some(MainButton::Move(name)) => self.of_move(&name, Action::MakeMove(name.clone())),
            Some(MainButton::Resume(name)) => self.of_move(&name, Action::Play),
            Some(MainButton::Again) => self.again(),
            Some(MainButton::Switch(start)) => self.switch(Action::LoadChapter(start)),
            Some(MainButton::Chapter(name, start)) => self.to_chapter(&name, start),
            Some(MainButton::SecondGame(start)) => self.to_chapter("second", start),
            Some(MainButton::Explanation) => {
                Button::new("explain", self.words.text("game.explain"), Press::ShowExplanation)
            }
        }
    }

    fn move_buttons(&self, slider_value: u32) -> Vec<Button> {
        if let Some(slider) = &self.game.slider {
            let id = format!("move-{}", slider.name);
            let count = number_in_picture(self.frame, self.situation, slider_value);
            let label = self.words.fill(&self.game.text_key(&id), &args([("count", plain(count))]));
            return vec![Button::new(&id, &label, Press::SubmitSlider(slider.name.clone()))];
        }

        let mut buttons = Vec::new();
        for name in &self.game.moves {
            // Some moves are made by tapping a server. The timeline shows no servers, so there they need buttons.
            let is_on_server =
                !self.situation.shows_timeline && self.game.touch.iter().any(|(_, touch)| touch == name);
            if !is_on_server && !self.is_needless(name) {
                buttons.push(self.of_move(name, Action::MakeMove(name.clone())));
            }
        }
        buttons
    }

    fn extra(&self) -> Option<Button> {
        Some(Button { id: "extra".to_string(), ..self.to_chapter("extra", self.game.extra.clone()?) })
    }

    /// The next lesson or, at the end of the course, the sandbox.
    fn next_page(&self) -> Option<Link> {
        let is_in_course = LessonId::ALL.contains(&self.game.lesson) && !self.situation.is_embedded;
        if !is_in_course || !matches!(self.game.main_button, Some(MainButton::Explanation)) {
            return None;
        }
        let (href, key) = match self.game.lesson.next() {
            Some(next) => (format!("../{next}/"), "goal.next"),
            None => ("../sandbox/?paper=1".to_string(), "game.to-sandbox"),
        };
        Some(Link { href, label: self.words.text(key).to_string() })
    }

    /// Advances a paused game that is not waiting for a move, normally by one step. If the lesson has a label for
    /// its next command, as at the start of an incident, the button runs that command and resumes playback.
    fn advance(&self) -> Button {
        let next = self.game.commands + 1;
        match self.words.get(&self.game.text_key(&format!("begin-{next}"))) {
            Some(label) => Button::of_action("begin", label, Action::SkipToCommand(next)),
            None => Button {
                icon: "step",
                ..Button::of_action("move-wait", self.words.text("game.wait"), Action::Step)
            },
        }
    }

    fn of_move(&self, name: &str, action: Action) -> Button {
        let id = format!("move-{name}");
        Button::of_action(&id, self.words.text(&self.game.text_key(&id)), action)
    }

    fn to_chapter(&self, name: &str, start: Box<Start>) -> Button {
        let label = self.words.text(&self.game.text_key(&format!("to-{name}")));
        Button::of_action("onward", label, Action::LoadChapter(start))
    }

    fn again(&self) -> Button {
        Button {
            icon: "retry",
            ..Button::of_action("again", self.words.text("game.again"), Action::PlayAgain)
        }
    }

    fn skip(&self) -> Button {
        Button { icon: "skip", ..Button::of_action(SKIP, self.words.text("game.skip"), Action::SkipToStop) }
    }

    fn switch(&self, action: Action) -> Button {
        let label = switch_label(self.frame, self.game, self.words);
        let note = self.words.get(&self.game.text_key("rule")).map(str::to_string);
        Button { note, ..Button::of_action("switch", &label, action) }
    }
}
