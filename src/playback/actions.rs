//! Handles each `UiAction` that a component dispatches through the store. Most become a request to the
//! worker; the rest change playback or page state.

use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

use leptos::prelude::*;

use super::Player;
use super::step_slide;
use crate::browser::files::TextFile;
use crate::browser::history::push_run_entry;
use crate::browser::page_config::{attribute, capabilities, set_attribute, show_run};
use crate::browser::session_state::{self, SessionState};
use crate::browser::{fresh_seed, shared_run};
use crate::slides::question;
use crate::store::UiAction;
use crate::store::hunt::HuntBudget;
use crate::store::types::ChangedWord;
use crate::store::types::ShareTab;
use crate::store::types::SharedRun;
use model::frame::{Frame, Stride};
use model::time::Time;
use model::wire::{Counterexample, Part, Start, ToWorker};
use player::host::url_params::StageView;
use scene::rulebook::home_rule::WrongChoice;
use scene::rulebook::note::PAPER;

/// How long a replaced run can be brought back. The offer covers other buttons meanwhile.
const UNDO_OFFER: Duration = Duration::from_secs(10);

impl Player {
    pub fn register_action_handler(self: &Rc<Self>) {
        let player = StoredValue::new_local(Rc::clone(self));
        self.store
            .action_handler
            .set_value(Some(Callback::new(move |action| player.get_value().handle_action(action))));
    }

    fn handle_action(self: &Rc<Self>, action: UiAction) {
        if !self.simulation.is_ready()
            && matches!(action, UiAction::Command(_) | UiAction::MakeMove(_) | UiAction::SkipToNextCommand)
        {
            // The worker is still loading, so the user sees no effect yet. Drop repeats of an action
            // that is already queued.
            if self.early_actions.borrow().contains(&action) {
                return;
            }
            self.early_actions.borrow_mut().push(action.clone());
            set_attribute("data-waits", Some(""));
        }
        match action {
            UiAction::Play => self.play(),
            UiAction::Pause => self.pause(),
            UiAction::Step if self.step_in_chain(1) => {}
            UiAction::Back if self.step_in_chain(-1) => {}
            UiAction::Step => self.step_forward(),
            UiAction::Back => self.step_back(),
            UiAction::NextKeyEvent => self.pause_and_request(ToWorker::NextKey),
            UiAction::PreviousKeyEvent => self.pause_and_request(ToWorker::PreviousKey),
            UiAction::Undo => self.pause_and_request(ToWorker::Undo),
            UiAction::Redo => self.pause_and_request(ToWorker::Redo),
            UiAction::GoToEvent(event_number) => self.pause_and_request(ToWorker::SeekLine { event_number }),
            UiAction::ChooseLine(event_number) => self.choose_line(event_number),
            UiAction::Seek(at) => self.seek_coalesced(at),
            UiAction::ScrollLogs(first) => self.send(ToWorker::Columns { first }, |_| ()),
            UiAction::ShowRecordedRun(run) => self.show_recorded_run(run),
            UiAction::ShowDisk(of) => self.send(ToWorker::Disk { of }, |_| ()),
            UiAction::SetUp { servers, is_paper } => self.set_up(servers, is_paper),
            UiAction::SetSpeed(speed) => self.set_speed(speed),
            UiAction::StartOver if step_slide::presses(self.store).is_some() => self.reopen_slide(),
            // A comparison, or a run in the editor, must keep its commands, so rewind it instead of
            // reloading it.
            UiAction::StartOver
                if capabilities().has_editor || self.store.comparison.with_untracked(Option::is_some) =>
            {
                self.play_from(Time::ZERO)
            }
            UiAction::PlayFromStart => {
                let opening = |found: &Option<Counterexample>| Some(found.as_ref()?.start.at);
                self.play_from(self.store.counterexample.with_untracked(opening).unwrap_or(Time::ZERO));
            }
            UiAction::StartOver if self.is_story() => {
                self.adopt(Start::lost_receipt());
                self.open_story(|_| ());
            }
            UiAction::StartOver => {
                if capabilities().is_guided
                    && self.store.settings.with_value(|settings| settings.seed.is_none())
                {
                    self.start.borrow_mut().seed = fresh_seed();
                }
                self.load(|_| ());
            }
            UiAction::PlayCounterexample(found) => self.open_counterexample(found, Player::play),
            UiAction::ExplainCounterexample(found) => self.open_counterexample(found, Player::show_cause),
            UiAction::ShowCause => self.show_cause(),
            UiAction::GoToStop(chain, nth) => self.go_to_stop(chain, nth),
            UiAction::ChangeWord(word) => self.change(word),
            UiAction::MakeMove(name) => self.make_move(name),
            UiAction::SkipToNextCommand => self.skip_to_next_command(),
            UiAction::PlayAgain => self.restart_lesson(|start| {
                start.seed = start.seed.wrapping_add(1);
                if start.part != Part::SecondGame {
                    start.part = Part::Game;
                }
            }),
            UiAction::LoadChapter(chapter) => self.restart_lesson(|start| *start = *chapter),
            UiAction::SwitchRule => {
                let switch = self.store.frame.with_untracked(|frame| frame.as_ref()?.game.as_ref()?.switch);
                let Some(switch) = switch else { return };
                // Toggle only this rule, and keep any others that the URL has set.
                self.restart_lesson(|start| match start.rules.iter().position(|rule| *rule == switch) {
                    Some(index) => drop(start.rules.remove(index)),
                    None => start.rules.push(switch),
                });
            }
            UiAction::Challenge => self.restart_lesson(|start| {
                start.part = Part::Challenge;
                start.chapter = 0;
                start.seed = start.seed.wrapping_add(1);
                start.rules.clear();
            }),
            UiAction::ShowView(view) => self.show_view(view),
            UiAction::GoToSlideStep(step) => question::show(self, step, || ()),
            UiAction::Share(tab) => self.open_share_dialog(tab),
            UiAction::ListSlideSteps(file) => self.list_slide_steps(file),
            UiAction::ShareCounterexample(counterexample) => {
                let store = self.store;
                store.plays_after_share.set(false);
                self.simulation.share(&ToWorker::ShareCounterexample(counterexample), move |shared| {
                    store.shared.set(Some(shared))
                });
            }
            UiAction::PreparePrint => self.prepare_print(),
            UiAction::OpenFile(file) => self.open_file(file, true),
            UiAction::OpenLongFile(file) => self.open_file(file, false),
            UiAction::Command(command) => self.send_command(ToWorker::Press(vec![command])),
            UiAction::Commands(commands) => self.send_command(ToWorker::Press(commands)),
        }
    }

    /// A counterexample is listed whole, however far it has played.
    fn list_slide_steps(self: &Rc<Self>, file: String) {
        let (player, store) = (Rc::clone(self), self.store);
        let list = move |file| {
            let show = move |listed| store.slide_steps.set(Some(Arc::new(listed)));
            player.simulation.slide_steps(
                file,
                player.opened_at.get(),
                step_slide::stride_of_new_slide(store),
                show,
            );
        };
        match store.counterexample.get_untracked().filter(|_| attribute("data-view").is_some()) {
            Some(found) => {
                self.simulation.share(&ToWorker::ShareCounterexample(found), move |it| list(it.file))
            }
            None => list(file),
        }
    }

    /// Skips ahead until the incident's next command has run, then resumes playback.
    fn skip_to_next_command(self: &Rc<Self>) {
        let commands = |frame: &Frame| frame.game.as_ref().map(|game| game.commands);
        let before = self.store.frame.with_untracked(|frame| frame.as_ref().and_then(commands));
        let player = Rc::clone(self);
        self.send(ToWorker::NextKey, move |done| match commands(&done.frame) > before {
            true => player.play(),
            false => player.skip_to_next_command(),
        });
    }

    /// Replaces the run, and offers to bring it back.
    fn set_up(self: &Rc<Self>, servers: u8, is_paper: Option<bool>) {
        let mut start = self.start().with_servers(servers);
        if let Some(is_paper) = is_paper {
            start.rules.retain(|rule| PAPER.iter().all(|paper| paper.pattern() != rule.pattern()));
            start.rules.extend(PAPER.into_iter().filter(|_| is_paper));
        }
        let (player, store) = (Rc::clone(self), self.store);
        self.share(move |before| {
            let file = TextFile { name: store.text("button.undo"), text: Some(before.file) };
            player.load_from(start, move |_| {
                store.offer(store.text("setup.restarted"), "setup.undo", UiAction::OpenLongFile(file));
                let offer = store.offer.get_untracked();
                let withdraw = move || {
                    let is_shown = store.notice.get_untracked() == Some(store.text("setup.restarted"));
                    if is_shown && store.offer.get_untracked() == offer {
                        store.notice.set(None);
                    }
                };
                set_timeout(withdraw, UNDO_OFFER);
            });
        });
    }

    fn play_from(self: &Rc<Self>, at: Time) {
        let player = Rc::clone(self);
        self.send(ToWorker::Seek { at }, move |_| player.play());
    }

    pub fn show_view(self: &Rc<Self>, view: StageView) {
        let before = self.store.stride();
        self.store.view.set(view);
        // The Story view has paused with a frame that lacks the steps which only the Raft view shows.
        let is_paced =
            self.store.frame.with_untracked(|frame| frame.as_ref().is_some_and(|it| it.outlook.is_some()));
        if is_paced && !self.is_playing() && before != Stride::Raft && self.store.stride() == Stride::Raft {
            self.advance(self.playback.newest(), 0.0);
        }
        // A recording shows its timeline below either picture.
        match view == StageView::Timeline || !self.store.abilities().act {
            true => self.refresh_history(),
            false => self.store.history.set(None),
        }
    }

    /// Switches to another run of the recording. The timeline is rebuilt, so that it opens at that run's
    /// most important event.
    fn show_recorded_run(self: &Rc<Self>, run: u32) {
        self.pause();
        self.store.history.set(None);
        let player = Rc::clone(self);
        self.send(ToWorker::Recorded { run }, move |_| player.refresh_history());
    }

    fn open_counterexample(self: &Rc<Self>, counterexample: Counterexample, then: fn(&Rc<Player>)) {
        self.pause();
        if capabilities().is_guided && self.store.counterexample.with_untracked(Option::is_none) {
            let player = Rc::clone(self);
            self.share(move |own| drop(player.own_run.replace(Some(own.file))));
        }
        let start = counterexample.start.clone();
        let player = Rc::clone(self);
        self.show_counterexample(start, move || {
            player.store.counterexample.set(Some(counterexample));
            push_run_entry();
            then(&player);
        });
    }

    fn change(self: &Rc<Self>, word: Option<&'static WrongChoice>) {
        let store = self.store;
        store.changed_word.set(word.map(|word| ChangedWord { word, is_from_link: false }));
        match word {
            Some(word) => {
                store.hunt_client.with_value(|client| client.begin(word.start(), HuntBudget::default()))
            }
            None => store.hunt_client.with_value(|client| client.reset()),
        }
        if word.is_none() && store.counterexample.with_untracked(Option::is_some) {
            store.counterexample.set(None);
            if store.stop.with_untracked(Option::is_some) {
                self.show_view(StageView::Ring);
            }
            show_run(false);
            let player = Rc::clone(self);
            match self.own_run.take() {
                Some(text) => {
                    self.open_run(&ToWorker::OpenLongFile { text }, move |_| player.play(), |_| ());
                }
                // The page was opened from a shared link, so there is no earlier run to restore.
                None => self.load_from(Start::lost_receipt(), move |_| player.play()),
            }
        }
    }

    /// Prepares the print-only footer. The same response also updates the saved session state of an
    /// iframe with an `id`.
    fn prepare_print(self: &Rc<Self>) {
        let (store, asked) = (self.store, self.playback.newest());
        let player = Rc::clone(self);
        self.share(move |shared| {
            player.save_session(&shared);
            if player.playback.newest() == asked && !store.playing.get_untracked() {
                store.print_run.set(Some(shared));
            }
        });
    }

    fn save_session(&self, shared: &SharedRun) {
        let state = SessionState { run: shared.file.clone(), speed: self.store.speed.get_untracked() };
        self.store.settings.with_value(|settings| session_state::write(settings, &state));
    }

    /// Saves the session state during playback, because a slide deck may unload the iframe without
    /// notice.
    pub fn autosave_session(self: &Rc<Self>) {
        if self.store.settings.with_value(|settings| settings.id.is_some()) {
            let player = Rc::clone(self);
            self.share(move |shared| player.save_session(&shared));
        }
    }

    /// Pauses the run and opens the share dialog.
    fn open_share_dialog(self: &Rc<Self>, tab: ShareTab) {
        let store = self.store;
        store.share_tab.set(tab);
        store.plays_after_share.set(store.playing.get_untracked());
        self.pause();
        self.share(move |shared| store.shared.set(Some(shared)));
    }

    /// Restarts the lesson with `change` applied to its start.
    fn restart_lesson(self: &Rc<Self>, change: impl FnOnce(&mut Start)) {
        self.pause();
        self.store.selected.set(None);
        let mut start = self.start.borrow().clone();
        // A run opened from a file may have no lesson, so fall back to the page's.
        if start.lesson.is_none() {
            let lesson = self.store.settings.with_value(|settings| settings.lesson);
            start = Start { lesson, seed: start.seed, ..Start::default() };
        }
        start.at = Time::ZERO;
        change(&mut start);
        let reduced_motion = self.store.settings.with_value(|settings| settings.reduced_motion);
        let player = Rc::clone(self);
        self.load_from(start, move |_| {
            if !reduced_motion {
                player.play_unless_waiting();
            }
        });
    }

    /// Makes a move, then resumes playback unless the game is waiting for another move. The move "go"
    /// always resumes it.
    fn make_move(self: &Rc<Self>, name: String) {
        let (player, always_resumes) = (Rc::clone(self), name == "go");
        // Dismiss any hint that is still showing.
        self.store.notice.set(None);
        self.send(ToWorker::Choose { name }, move |_| match always_resumes {
            true => player.play(),
            false => player.play_unless_waiting(),
        });
    }

    fn pause_and_request(self: &Rc<Self>, request: ToWorker) {
        self.pause();
        self.send(request, |_| ());
    }

    fn send_command(self: &Rc<Self>, request: ToWorker) {
        let store = self.store;
        // Embedded pages, shared runs and pages with reduced motion start paused. Start playback after
        // the first action there, and after any action in a game, so that the user sees its effect.
        let reduced_motion = store.settings.with_value(|settings| settings.reduced_motion);
        let is_game =
            store.frame.with_untracked(|frame| frame.as_ref().is_some_and(|frame| frame.game.is_some()));
        let is_brought =
            shared_run().is_some() || store.settings.with_value(|settings| settings.logs.is_some());
        let began_paused = capabilities().is_embedded || reduced_motion || is_brought;
        let waits = is_game
            || self.is_at_press()
            || store.chosen_line.with_untracked(Option::is_some)
            || began_paused && self.playback.newest() == self.opened_at.get();
        let skips = self.skips_to_takeaway() && store.stride() == Stride::Episode;
        let player = Rc::clone(self);
        self.send(request, move |done| {
            match done.refused {
                None if skips => player.send(ToWorker::FinishEpisode, |_| ()),
                None if waits => player.play(),
                _ => (),
            }
            let why = done.refused.map(|refusal| store.text(&refusal.key()));
            store.notice.set(why);
        });
    }

    /// Seeks while the slider is dragged. The slider moves faster than a long run can be replayed, so
    /// only one seek is in flight and intermediate positions are dropped.
    fn seek_coalesced(self: &Rc<Self>, at: Time) {
        self.pending_seek.set(Some(at));
        if self.is_seeking.get() {
            return;
        }
        let Some(at) = self.pending_seek.take() else { return };
        self.is_seeking.set(true);
        let player = Rc::clone(self);
        self.send(ToWorker::Seek { at }, move |_| {
            player.is_seeking.set(false);
            if let Some(next) = player.pending_seek.take() {
                player.seek_coalesced(next);
            }
        });
    }
}
