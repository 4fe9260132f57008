//! Chooses the buttons of a lesson. The main button comes first and leads through the whole lesson. The others offer
//! the remaining moves or, after an ending, another try.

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
}

#[derive(Clone, Debug, PartialEq)]
pub struct Button {
    pub id: String,
    pub icon: &'static str,
    pub label: String,
    pub press: Press,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Press {
    Dispatch(Action),
    /// Makes the move with this name, with the slider's value.
    SubmitSlider(String),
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
    let rests_on_the_way = matches!(game.main_button, Some(MainButton::Resume(_)));
    let is_over = lesson.is_stuck() || (game.ending.is_some() && others.is_empty() && !rests_on_the_way);
    if is_over && let Some(start) = game.switched.clone() {
        others.push(lesson.switch(start));
    }
    // An incident always ends the same way, so do not offer to play it again.
    if (is_over || game.is_complete()) && !LessonId::INCIDENTS.contains(&game.lesson) {
        others.push(lesson.again());
    }
    others.retain(|other| other.id != main.id);
    // A question slide goes on with its answer.
    let ends_question = situation.question_step.is_some() && game.main_button == Some(MainButton::Summary);
    Buttons { main: (!ends_question).then_some(main), others }
}

/// The label of the button that switches the rule.
pub fn switch_label(frame: &Frame, game: &Game, words: &Words) -> String {
    if !game.switch.is_some_and(|rule| frame.rules.has(rule)) {
        return words.text(&game.text_key("switch")).to_string();
    }
    words.get(&game.text_key("switch-back")).unwrap_or_else(|| words.text("game.switch-back")).to_string()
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
        Button { id: id.to_string(), icon: "", label: label.to_string(), press }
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
            Some(MainButton::Switch(start)) => self.switch(start),
            Some(MainButton::Chapter(name, start)) => self.to_chapter(&name, start),
            Some(MainButton::SecondGame(start)) => self.to_chapter("second", start),
            Some(MainButton::Summary) => {
                Button::of_action("sum-up", self.words.text("game.sum-up"), Action::SumUp)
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
        Button::of_action("again", self.words.text("game.again"), Action::PlayAgain)
    }

    fn skip(&self) -> Button {
        Button { icon: "skip", ..Button::of_action(SKIP, self.words.text("game.skip"), Action::SkipToStop) }
    }

    fn switch(&self, start: Box<Start>) -> Button {
        let label = switch_label(self.frame, self.game, self.words);
        Button::of_action("switch", &label, Action::LoadChapter(start))
    }
}
