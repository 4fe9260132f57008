//! Handles each `Click` that a component dispatches through the store. Most become a request to the
//! worker; the rest change playback or page state.

use std::rc::Rc;

use leptos::prelude::*;

use super::Playhead;
use crate::disaster::add_way_back;
use crate::disaster::hunter::Patience;
use crate::home::Changed;
use crate::session_state::{self, SessionState};
use crate::settings::{is_embedded, is_home, is_writing, set_attribute, show_run};
use crate::share::Shared;
use crate::slide;
use crate::state::Click;
use crate::{fresh_seed, shared_run};
use model::frame::Frame;
use model::time::Time;
use model::wire::{Disaster, Part, Start, ToWorker};
use scene::wrong_word::WrongWord;

impl Playhead {
    pub(super) fn take_clicks(self: &Rc<Self>) {
        let playhead = StoredValue::new_local(Rc::clone(self));
        self.store.clicks.set_value(Some(Callback::new(move |click| playhead.get_value().click(click))));
    }

    fn click(self: &Rc<Self>, click: Click) {
        if !self.link.is_there() && matches!(click, Click::Do(_) | Click::Choose(_) | Click::Begin) {
            // The worker is still loading, so the user sees no effect yet. Drop repeats of an action
            // that is already queued.
            if self.early.borrow().contains(&click) {
                return;
            }
            self.early.borrow_mut().push(click.clone());
            set_attribute("data-waits", Some(""));
        }
        match click {
            Click::Play => self.play(),
            Click::Pause => self.pause(),
            Click::Step => self.move_to(ToWorker::Step),
            Click::Back => self.move_to(ToWorker::Back),
            Click::NextKey => self.move_to(ToWorker::NextKey),
            Click::PreviousKey => self.move_to(ToWorker::PreviousKey),
            Click::Undo => self.move_to(ToWorker::Undo),
            Click::Redo => self.move_to(ToWorker::Redo),
            Click::GoTo(happened) => self.move_to(ToWorker::SeekLine { happened }),
            Click::Seek(at) => self.drag(at),
            Click::Columns(first) => self.ask(ToWorker::Columns { first }, |_| ()),
            Click::Recorded(run) => self.show_recorded(run),
            Click::Disk(of) => self.ask(ToWorker::Disk { of }, |_| ()),
            Click::Speed(speed) => self.set_speed(speed),
            // A comparison, or a run in the editor, must keep its commands, so rewind it instead of
            // reloading it.
            Click::StartOver if is_writing() || self.store.comparison.with_untracked(Option::is_some) => {
                let playhead = Rc::clone(self);
                self.ask(ToWorker::Seek { at: Time::ZERO }, move |_| playhead.play());
            }
            Click::StartOver => {
                if is_home() && self.store.settings.with_value(|settings| settings.seed.is_none()) {
                    self.start.borrow_mut().seed = fresh_seed();
                }
                self.load(|_| ());
            }
            Click::Disaster(disaster) => self.play_disaster(disaster),
            Click::Change(word) => self.change(word),
            Click::Choose(name) => self.choose(name),
            Click::Begin => self.set_off(),
            Click::Again => self.begin(|start| start.part = Part::Game),
            Click::Switch => {
                let switch = self.store.frame.with_untracked(|frame| frame.as_ref()?.game.as_ref()?.switch);
                let Some(switch) = switch else { return };
                // Toggle only this rule, and keep any others that the URL has set.
                self.begin(|start| match start.rules.iter().position(|rule| *rule == switch) {
                    Some(place) => drop(start.rules.remove(place)),
                    None => start.rules.push(switch),
                });
            }
            Click::Challenge => self.begin(|start| {
                start.part = Part::Challenge;
                start.rules.clear();
            }),
            Click::Timeline(true) => self.ask_for_history(),
            Click::Timeline(false) => self.store.history.set(None),
            Click::Turn(step) => slide::show(self, step, || ()),
            Click::Share => self.offer(),
            Click::ShareDisaster(disaster) => {
                let store = self.store;
                store.plays_after_share.set(false);
                self.share_by(&ToWorker::ShareDisaster(disaster), move |shared| {
                    store.shared.set(Some(shared))
                });
            }
            Click::PreparePaper => self.prepare_paper(),
            Click::OpenFile(text) => self.open_file(text),
            Click::Do(command) => self.act(ToWorker::Do(command)),
            Click::Together(commands) => self.act(ToWorker::Together(commands)),
        }
    }

    /// Skips ahead until the incident's next command has run, then resumes playback.
    fn set_off(self: &Rc<Self>) {
        let commands = |frame: &Frame| frame.game.as_ref().map(|game| game.commands);
        let before = self.store.frame.with_untracked(|frame| frame.as_ref().and_then(commands));
        let playhead = Rc::clone(self);
        self.ask(ToWorker::NextKey, move |done| match commands(&done.frame) > before {
            true => playhead.play(),
            false => playhead.set_off(),
        });
    }

    /// Switches to another run of the recording. The timeline is rebuilt, so that it opens at that run's
    /// most important event.
    fn show_recorded(self: &Rc<Self>, run: u32) {
        self.pause();
        self.store.history.set(None);
        let playhead = Rc::clone(self);
        self.ask(ToWorker::Recorded { run }, move |_| playhead.ask_for_history());
    }

    fn play_disaster(self: &Rc<Self>, disaster: Disaster) {
        self.pause();
        if is_home() && self.store.disaster.with_untracked(Option::is_none) {
            let playhead = Rc::clone(self);
            self.share(move |own| drop(playhead.own.replace(Some(own.file))));
        }
        let start = disaster.start.clone();
        let playhead = Rc::clone(self);
        self.show_disaster(start, move || {
            playhead.store.disaster.set(Some(disaster));
            add_way_back();
            playhead.play();
        });
    }

    fn change(self: &Rc<Self>, word: Option<&'static WrongWord>) {
        let store = self.store;
        store.word.set(word.map(|word| Changed { word, by_friend: false }));
        match word {
            Some(word) => store.hunter.with_value(|hunter| hunter.begin(word.start(), Patience::default())),
            None => store.hunter.with_value(|hunter| hunter.forget()),
        }
        if word.is_none() && store.disaster.with_untracked(Option::is_some) {
            store.disaster.set(None);
            show_run(false);
            let playhead = Rc::clone(self);
            match self.own.take() {
                Some(text) => {
                    self.take_over(&ToWorker::OpenFile { text }, move |_| playhead.play(), |_| ());
                }
                // The page was opened from a shared link, so there is no earlier run to restore.
                None => {
                    let seed = self.start.borrow().seed;
                    self.begin_from(Start::home(seed), move |_| playhead.play());
                }
            }
        }
    }

    /// Prepares the print-only footer. The same response also updates the saved session state of an
    /// iframe with an `id`.
    fn prepare_paper(self: &Rc<Self>) {
        let (store, asked) = (self.store, self.newest.get());
        let playhead = Rc::clone(self);
        self.share(move |shared| {
            playhead.keep(&shared);
            if playhead.newest.get() == asked && !store.playing.get_untracked() {
                store.paper.set(Some(shared));
            }
        });
    }

    fn keep(&self, shared: &Shared) {
        let state = SessionState { run: shared.file.clone(), speed: self.store.speed.get_untracked() };
        self.store.settings.with_value(|settings| session_state::write(settings, &state));
    }

    /// Saves the session state during playback, because a slide deck may unload the iframe without
    /// notice.
    pub(super) fn keep_on_the_way(self: &Rc<Self>) {
        if self.store.settings.with_value(|settings| settings.id.is_some()) {
            let playhead = Rc::clone(self);
            self.share(move |shared| playhead.keep(&shared));
        }
    }

    /// Pauses the run and opens the share dialog.
    fn offer(self: &Rc<Self>) {
        let store = self.store;
        store.plays_after_share.set(store.playing.get_untracked());
        self.pause();
        self.share(move |shared| store.shared.set(Some(shared)));
    }

    /// Restarts the lesson with `change` applied to its start. Each attempt gets a different seed.
    fn begin(self: &Rc<Self>, change: impl FnOnce(&mut Start)) {
        self.pause();
        self.store.chosen.set(None);
        let mut start = self.start.borrow().clone();
        // A run opened from a file may have no lesson, so fall back to the page's.
        if start.lesson.is_none() {
            let lesson = self.store.settings.with_value(|settings| settings.lesson);
            start = Start { lesson, seed: start.seed, ..Start::default() };
        }
        start.seed = start.seed.wrapping_add(1);
        start.at = Time::ZERO;
        change(&mut start);
        let is_calm = self.store.settings.with_value(|settings| settings.reduced_motion);
        let playhead = Rc::clone(self);
        self.begin_from(start, move |_| {
            if !is_calm {
                playhead.play_unless_it_waits();
            }
        });
    }

    /// Makes a move, then resumes playback unless the game is waiting for another move. The move "go"
    /// always resumes it.
    fn choose(self: &Rc<Self>, name: String) {
        let (playhead, goes_on) = (Rc::clone(self), name == "go");
        // Dismiss any hint that is still showing.
        self.store.notice.set(None);
        self.ask(ToWorker::Choose { name }, move |_| match goes_on {
            true => playhead.play(),
            false => playhead.play_unless_it_waits(),
        });
    }

    fn move_to(self: &Rc<Self>, request: ToWorker) {
        self.pause();
        self.ask(request, |_| ());
    }

    fn act(self: &Rc<Self>, request: ToWorker) {
        let store = self.store;
        // Embedded pages, shared runs and pages with reduced motion start paused. Start playback after
        // the first action there, and after any action in a game, so that the user sees its effect.
        let is_calm = store.settings.with_value(|settings| settings.reduced_motion);
        let is_game =
            store.frame.with_untracked(|frame| frame.as_ref().is_some_and(|frame| frame.game.is_some()));
        let began_paused = is_embedded() || is_calm || shared_run().is_some();
        let waits = is_game || began_paused && self.newest.get() == self.opened.get();
        let playhead = Rc::clone(self);
        self.ask(request, move |done| {
            if waits && done.refused.is_none() {
                playhead.play();
            }
            let why = done.refused.map(|refusal| store.text(&refusal.key()));
            store.notice.set(why);
        });
    }

    /// Seeks while the slider is dragged. The slider moves faster than a long run can be replayed, so
    /// only one seek is in flight and intermediate positions are dropped.
    fn drag(self: &Rc<Self>, at: Time) {
        self.dragged.set(Some(at));
        if self.dragging.get() {
            return;
        }
        let Some(at) = self.dragged.take() else { return };
        self.dragging.set(true);
        let playhead = Rc::clone(self);
        self.ask(ToWorker::Seek { at }, move |_| {
            playhead.dragging.set(false);
            if let Some(next) = playhead.dragged.take() {
                playhead.drag(next);
            }
        });
    }
}
