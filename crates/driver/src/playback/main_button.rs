//! Determines what a lesson's main button does now, from the game's chapters and the state of the run.

use lessons::{Chapter, Cue, Game, Lesson, Offer};
use model::frame::MainButton;
use model::wire::{Part, Start};

use super::Driver;

/// `Start::chapter` of a game's extra.
const EXTRA: u8 = u8::MAX;

impl Driver {
    /// The chapter that is being played, with its index. A link does not store it and the user can switch the
    /// rule at any ending, so the rule and the ending take precedence over `Start::chapter`.
    pub(super) fn chapter(&self) -> Option<(usize, &'static Chapter)> {
        let (game, ending) = (self.game()?, self.ending());
        if self.is_in_extra() && ending.is_none() {
            return None;
        }
        let is_switched = self.is_switched(game);
        let candidates = game.chapters.iter().enumerate().filter(|(_, one)| one.is_switched == is_switched);
        candidates.min_by_key(|(index, chapter)| {
            let is_complete = ending.is_some_and(|ending| chapter.endings.contains(&ending));
            (!is_complete, *index != usize::from(self.start.chapter))
        })
    }

    pub(super) fn is_in_extra(&self) -> bool {
        self.start.chapter == EXTRA
    }

    /// The start of the game's extra, once its chapters are over.
    pub(super) fn extra(&self) -> Option<Box<Start>> {
        let has_extra = self.game()?.moves.iter().any(|one| one.offer == Offer::InExtra);
        let is_due = has_extra && !self.is_in_extra() && self.main_button() == Some(MainButton::Explanation);
        is_due.then(|| Box::new(Start { chapter: EXTRA, ..self.start.without_commands() }))
    }

    pub(super) fn is_switched(&self, game: &Game) -> bool {
        game.switch.is_some_and(|rule| self.run.sim.rules().has(rule))
    }

    /// The current chapter's first cue that is due.
    pub(super) fn cue(&self) -> Option<&'static Cue> {
        let now = self.situation();
        let is_offered = |cue: &Cue| !cue.is_move || self.offered_moves().any(|one| one.has_choice(cue.name));
        self.chapter()?.1.cues.iter().find(|cue| (cue.is_due)(&now) && is_offered(cue))
    }

    pub(super) fn main_button(&self) -> Option<MainButton> {
        if self.is_off_course() || self.waits_for_majority() {
            Some(MainButton::Again)
        } else {
            self.planned_button()
        }
    }

    pub(super) fn is_off_course(&self) -> bool {
        if self.ending().is_some() {
            return self.names_of_ending().is_none();
        }
        (self.lacks_its_servers() || self.is_stalled()) && !self.waits_for_majority()
    }

    /// Whether the game has nothing left to offer or to wait for. An incident takes no commands.
    fn is_stalled(&self) -> bool {
        let Some(game) = self.game() else { return false };
        let now = self.situation();
        let has_offer =
            self.planned_button().is_some() || self.offered_moves().any(|one| (one.has_its_servers)(&now));
        !game.moves.is_empty() && !has_offer && game.claims.is_stalled(&now)
    }

    /// Whether nothing can happen until the user restarts a server. A move that is due may well do that.
    fn waits_for_majority(&self) -> bool {
        if self.ending().is_some() || !self.situation().needs_restart() {
            return false;
        }
        self.lacks_its_servers() || matches!(self.planned_button(), None | Some(MainButton::Resume(_)))
    }

    /// Whether the cue or the move that is due relies on a server that cannot play its part.
    fn lacks_its_servers(&self) -> bool {
        if self.cue().is_some_and(|cue| !(cue.has_its_servers)(&self.situation())) {
            return true;
        }
        let Some(MainButton::Move(name)) = self.planned_button() else { return false };
        self.offered_moves().any(|one| one.has_choice(&name) && !(one.has_its_servers)(&self.situation()))
    }

    /// The button on the chapter's own path.
    fn planned_button(&self) -> Option<MainButton> {
        let (game, ending, chapter) = (self.game()?, self.ending(), self.chapter());
        if let Some((index, chapter)) = chapter
            && ending.map_or_else(
                || chapter.endings.is_empty() && self.offered_moves().next().is_some(),
                |it| chapter.endings.contains(&it),
            )
        {
            return Some(self.button_to_chapter(game, index + 1));
        }
        if ending.is_none() && self.has_stopped() {
            return Some(MainButton::Again);
        }
        if let Some(cue) = self.cue() {
            let name = cue.name.to_string();
            return Some(if cue.is_move { MainButton::Move(name) } else { MainButton::Resume(name) });
        }
        if let Some(due) = self.offered_moves().find(|one| !one.is_live) {
            return due.choices().into_iter().next().map(|(name, _)| MainButton::Move(name));
        }
        ending.map(|_| match chapter {
            Some(_) => MainButton::Again,
            None => self.button_to_chapter(game, self.start.chapter.into()),
        })
    }

    /// Whether every server of the cluster is down, and no command will restart one.
    fn has_stopped(&self) -> bool {
        let sim = &self.run.sim;
        sim.machines().is_none()
            && sim.nodes().next().is_none()
            && self.run.commands_done == self.commands.len()
    }

    /// The button that loads a chapter with the same seed, or that leads on if the game has no more chapters.
    fn button_to_chapter(&self, game: &Game, index: usize) -> MainButton {
        // Keep any other rules that the URL has set.
        let mut start = Box::new(self.start.clone());
        start.rules.retain(|rule| Some(*rule) != game.switch);
        let has_second_game = start.lesson.is_some_and(|lesson| Lesson::of(lesson).second_game.is_some());
        let Some(chapter) = game.chapters.get(index) else {
            return match start.part == Part::Game && has_second_game {
                true => {
                    MainButton::SecondGame(Box::new(Start { part: Part::SecondGame, chapter: 0, ..*start }))
                }
                false => MainButton::Explanation,
            };
        };
        start.chapter = index as u8;
        start.rules.extend(game.switch.filter(|_| chapter.is_switched));
        match chapter.is_switched == self.is_switched(game) {
            true => MainButton::Chapter(chapter.name.to_string(), start),
            false => MainButton::Switch(start),
        }
    }
}
