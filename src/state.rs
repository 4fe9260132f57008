//! The state of the page, as a `Store` of signals that every component receives. Anything that affects
//! the run is dispatched as a [`Click`] and handled by the player, which writes the worker's frames back
//! to the store. Components write view state, such as the selection, the open panel or the notice,
//! directly to its signals.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;

use model::command::Command;
use model::frame::{Frame, Line, Track};
use model::history::History;
use model::ids::{ClientId, ServerId};
use model::lesson::LessonId;
use model::shop::Item;
use model::time::Time;
use model::wire::{Abilities, Disaster};
use model::words::{Args, Words};
use scene::inspect::Chosen;
use scene::what_if::{Named, Word};
use scene::wrong_word::WrongWord;

use super::disaster::hunter::Hunter;
use super::home::Changed;
use super::panels::Panel;
use super::settings::Settings;
use super::share::Shared;
use super::slide::Step;

/// A user action, from a click, key, touch or dropped file. The player handles it.
#[derive(Clone, Debug, PartialEq)]
pub enum Click {
    Play,
    Pause,
    /// Goes to the next line of the event list and pauses.
    Step,
    /// Goes to the previous line of the event list and pauses.
    Back,
    /// Goes to the next key event and pauses.
    NextKey,
    /// Goes to the previous key event and pauses.
    PreviousKey,
    Undo,
    Redo,
    Seek(Time),
    /// Goes to the position right after this line of the event list.
    GoTo(u64),
    /// Sets the first log index to show. `None` follows the newest entries.
    Columns(Option<u64>),
    /// Switches to the run of a recording with this zero-based index.
    Recorded(u32),
    /// Selects the server whose disk contents frames should include, if any.
    Disk(Option<ServerId>),
    /// Sets the speed in simulated seconds per real second. `None` selects automatic speed.
    Speed(Option<f64>),
    /// Restarts the run from the beginning.
    StartOver,
    /// Plays a counterexample beside the same run under the correct rules, up to the violation.
    Disaster(Disaster),
    /// Runs several commands as a single undo step.
    Together(Vec<Command>),
    ShareDisaster(Disaster),
    /// Makes the named move in the lesson's game.
    Choose(String),
    /// Skips to the incident's next command and resumes playback.
    Begin,
    /// Restarts the lesson's game with a new seed.
    Again,
    /// Restarts the lesson's game with its switchable rule toggled.
    Switch,
    /// Starts the lesson's challenge.
    Challenge,
    /// Puts a wrong word into the home page's rule and hunts for a counterexample. `None` restores the
    /// correct word and the user's own run.
    Change(Option<&'static WrongWord>),
    /// Shows the timeline (`true`) or the ring (`false`).
    Timeline(bool),
    /// Goes to a step of a question slide.
    Turn(Step),
    /// Pauses and opens the share dialog.
    Share,
    /// Prepares the print-only footer.
    PreparePaper,
    /// Opens a saved run from a file's contents. `None` means that the file was unreadable or too large.
    OpenFile(Option<String>),
    Do(Command),
}

/// The signals behind everything on screen. It is cheap to copy, so components get it as a prop.
#[derive(Clone, Copy)]
pub struct Store {
    pub words: StoredValue<Words>,
    /// The settings from the page's URL.
    pub settings: StoredValue<Settings>,
    /// The actions that this run allows. Known before the stage is shown.
    pub can: StoredValue<Abilities>,
    /// The lesson of the current run, which may differ from the one in the URL.
    pub lesson: RwSignal<Option<LessonId>>,
    /// `None` until the worker has sent the first frame.
    pub frame: RwSignal<Option<Frame>>,
    /// The event list, oldest first.
    pub lines: RwSignal<Vec<Line>>,
    /// During a comparison, the frame of the other run at the same time.
    pub comparison: RwSignal<Option<Frame>>,
    /// The history of the run while the timeline shows it.
    pub history: RwSignal<Option<Arc<History>>>,
    /// The marks on the slider, for the whole run.
    pub marks: RwSignal<Track>,
    /// Whether playback is on. It stays true while playback is suspended because the page is hidden.
    pub playing: RwSignal<bool>,
    /// Simulated seconds per real second. `None` means automatic speed.
    pub speed: RwSignal<Option<f64>>,
    pub panel: RwSignal<Option<Panel>>,
    /// The customer that Buy and Retry act for.
    pub client: RwSignal<ClientId>,
    /// The item that Buy orders.
    pub item: RwSignal<Item>,
    /// The object selected in the inspector.
    pub chosen: RwSignal<Option<Chosen>>,
    /// The counterexample that is being shown.
    pub disaster: RwSignal<Option<Disaster>>,
    /// The wrong word in the home page's rule, if any.
    pub word: RwSignal<Option<Changed>>,
    /// The current step of a question slide. `None` on other pages.
    pub step: RwSignal<Option<Step>>,
    /// The client that hunts for counterexamples.
    pub hunter: StoredValue<Rc<Hunter>, LocalStorage>,
    /// The content of the share dialog while it is open.
    pub shared: RwSignal<Option<Shared>>,
    /// Whether to resume playback when the share dialog closes.
    pub plays_after_share: RwSignal<bool>,
    /// The exported run for the print-only footer. `None` while the run plays.
    pub paper: RwSignal<Option<Shared>>,
    /// Whether the overflow menu is open.
    pub view_open: RwSignal<bool>,
    /// The names of the endings that the user has found in the current lesson.
    pub found: RwSignal<BTreeSet<String>>,
    /// The queue length that the user has bet on in lesson 1.
    pub bet: RwSignal<Option<u32>>,
    /// The word of the sandbox's conditions whose choices are open.
    pub wish: RwSignal<Option<Word>>,
    pub named: RwSignal<Named>,
    /// The value of the lesson's slider.
    pub place: RwSignal<u32>,
    /// Whether the single-letter shortcuts are enabled.
    pub letters: RwSignal<bool>,
    /// A message to the user, for example why an action was refused.
    pub notice: RwSignal<Option<String>>,
    /// The handler for user actions, set once by [`super::playhead`].
    pub(super) clicks: StoredValue<Option<Callback<Click>>>,
    /// Moves messages and timers on each animation frame while the run plays, and once after each
    /// new frame. Set by the stage.
    pub(super) motion: StoredValue<Option<Callback<Time>>>,
    /// Like `motion`, for the second picture of a comparison.
    pub(super) comparison_motion: StoredValue<Option<Callback<Time>>>,
}

impl Store {
    pub fn new(words: Words, settings: Settings) -> Store {
        let (speed, lesson) = (settings.speed, settings.lesson);
        Store {
            words: StoredValue::new(words),
            settings: StoredValue::new(settings),
            can: StoredValue::new(Abilities::default()),
            lesson: RwSignal::new(lesson),
            frame: RwSignal::new(None),
            lines: RwSignal::new(Vec::new()),
            comparison: RwSignal::new(None),
            history: RwSignal::new(None),
            marks: RwSignal::default(),
            playing: RwSignal::new(false),
            speed: RwSignal::new(speed),
            panel: RwSignal::new(None),
            client: RwSignal::new(ClientId::of_customer(1)),
            item: RwSignal::new(Item::LegendarySword),
            chosen: RwSignal::new(None),
            disaster: RwSignal::new(None),
            word: RwSignal::new(None),
            step: RwSignal::new(None),
            hunter: StoredValue::new_local(Hunter::new()),
            shared: RwSignal::new(None),
            plays_after_share: RwSignal::new(false),
            paper: RwSignal::new(None),
            view_open: RwSignal::new(false),
            found: RwSignal::default(),
            bet: RwSignal::new(None),
            wish: RwSignal::new(None),
            named: RwSignal::default(),
            place: RwSignal::new(0),
            letters: RwSignal::new(true),
            notice: RwSignal::new(None),
            clicks: StoredValue::new(None),
            motion: StoredValue::new(None),
            comparison_motion: StoredValue::new(None),
        }
    }

    pub fn can(&self) -> Abilities {
        self.can.get_value()
    }

    pub fn text(&self, key: &str) -> String {
        self.words.with_value(|words| words.text(key).to_string())
    }

    /// The text of a key, with its arguments filled in.
    pub fn fill(&self, key: &str, args: &Args) -> String {
        self.words.with_value(|words| words.fill(key, args))
    }

    pub fn click(&self, click: Click) {
        if let Some(carry_out) = self.clicks.get_value() {
            carry_out.run(click);
        }
    }

    /// A store for the other run of a comparison, so that the same components can render it. It ignores
    /// actions.
    pub fn compared(&self) -> Store {
        Store {
            frame: self.comparison,
            motion: self.comparison_motion,
            chosen: RwSignal::new(None),
            clicks: StoredValue::new(None),
            ..*self
        }
    }

    /// Registers the callback that moves messages and timers to their positions at a given time.
    pub fn on_motion(&self, mover: Callback<Time>) {
        self.motion.set_value(Some(mover));
    }
}
