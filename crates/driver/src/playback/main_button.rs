//! Determines what a lesson's main button does now, from the game's chapters and the state of the run.

use lessons::{Chapter, Cue, Game, Lesson};
use model::frame::{LessonPart, MainButton};
use model::rules::Rule;
use model::wire::{Part, Start};

use super::Driver;

impl Driver {
    /// The chapter that is being played, with its index. The user can switch the rule at any ending, and can reach the
    /// ending of another chapter. Both take precedence over `Start::chapter`.
    pub(super) fn chapter(&self) -> Option<(usize, &'static Chapter)> {
        let game = self.game()?;
        let ending = self.ending();
        // Lesson 7's extra has the rules of two chapters, but from its set-up and its move.
        let is_chosen = |rule: &Rule| self.start.rules.contains(rule) || game.switch == Some(*rule);
        let mut rules = game.chapters.iter().filter_map(|one| one.rule).filter(is_chosen);
        let rule = rules.find(|rule| self.run.sim.rules().has(*rule));
        let started = game.started_chapter(&self.start);
        let candidates = game.chapters.iter().enumerate().filter(|(_, one)| one.rule == rule);
        let (index, chapter) = candidates.min_by_key(|(index, chapter)| {
            let is_complete = ending.is_some_and(|ending| chapter.endings.contains(&ending));
            let is_started = Some(*index) == started;
            let is_in_same_part = chapter.is_extra() == self.has_started_extra();
            // A slide of steps has no chapter, and has counted the pauses of the one that fits at each moment.
            let is_unfit = self.is_slide && !(chapter.fits)(&self.situation());
            (!is_complete, !is_started, is_unfit, !is_in_same_part)
        })?;
        // An extra may have no chapter for the rule that the user has switched to.
        let is_foreign = self.has_started_extra() && !chapter.is_extra() && ending.is_none();
        (!is_foreign).then_some((index, chapter))
    }

    /// The chapter that the run was loaded for.
    pub(super) fn started_chapter(&self) -> Option<&'static Chapter> {
        let game = self.game()?;
        Some(&game.chapters[game.started_chapter(&self.start)?])
    }

    fn has_started_extra(&self) -> bool {
        self.started_chapter().is_some_and(Chapter::is_extra)
    }

    pub(super) fn is_in_extra(&self) -> bool {
        self.has_started_extra() || self.chapter().is_some_and(|(_, chapter)| chapter.is_extra())
    }

    /// The start of the game's extra, once a last chapter is over.
    pub(super) fn extra(&self, main_button: Option<&MainButton>) -> Option<Box<Start>> {
        if main_button != Some(&MainButton::Summary) {
            return None;
        }
        let game = &Lesson::of(self.start.lesson?).game;
        let start = self.start_of_chapter(game, game.chapters.iter().position(Chapter::is_extra)?);
        Some(Box::new(Start { part: Part::Game, ..*start }))
    }

    /// The start of the run in which the game's rule is set the other way.
    pub(super) fn switched(&self, game: &Game) -> Option<Box<Start>> {
        let rule = game.switch?;
        let is_wanted = !self.is_switched(game);
        let is_in_extra = self.is_in_extra();
        let fits = |one: &Chapter| one.is_extra() == is_in_extra && (one.rule == Some(rule)) == is_wanted;
        if let Some(index) = game.chapters.iter().position(fits) {
            return Some(self.start_of_chapter(game, index));
        }
        let extra = game.chapters.iter().position(Chapter::is_extra).filter(|_| is_in_extra)?;
        let mut start = self.start_of_chapter(game, extra);
        start.rules.push(rule);
        Some(start)
    }

    /// The parts of the lesson in their order, and the one that is being played.
    pub(super) fn progress(&self, lesson: &Lesson) -> (Vec<LessonPart>, LessonPart) {
        let current = match self.chapter() {
            _ if self.is_in_extra() => LessonPart::Extra,
            _ if self.start.part == Part::SecondGame && lesson.has_two_parts() => LessonPart::SecondGame,
            Some((_, chapter)) if (chapter.is_fixed)(&self.situation()) => LessonPart::Fix,
            Some((_, chapter)) => chapter.part,
            None => LessonPart::Problem,
        };
        let mut parts = vec![LessonPart::Problem];
        parts.extend(lesson.summary.fix.map(|_| LessonPart::Fix));
        parts.extend(lesson.has_two_parts().then_some(LessonPart::SecondGame));
        parts.push(LessonPart::Pattern);
        parts.extend((current == LessonPart::Extra).then_some(current));
        (parts, current)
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
            && ending.is_some_and(|it| chapter.endings.contains(&it))
        {
            return Some(self.button_after(game, index));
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
        ending.map(|_| MainButton::Again)
    }

    /// Whether every server of the cluster is down, and no command will restart one.
    fn has_stopped(&self) -> bool {
        let sim = &self.run.sim;
        sim.machines().is_none()
            && sim.nodes().next().is_none()
            && self.run.commands_done == self.commands.len()
    }

    /// The button that loads the next chapter, or that leads on after the last one.
    fn button_after(&self, game: &Game, index: usize) -> MainButton {
        let is_extra = game.chapters[index].is_extra();
        if let Some(next) = game.chapters.get(index + 1).filter(|next| next.is_extra() == is_extra) {
            let start = self.start_of_chapter(game, index + 1);
            let is_switched = game.switch.is_some() && next.rule == game.switch;
            if is_switched == self.is_switched(game) {
                return MainButton::Chapter(next.name.to_string(), start);
            }
            return MainButton::Switch(start);
        }
        let has_two_parts = self.start.lesson.is_some_and(|lesson| Lesson::of(lesson).has_two_parts());
        if self.start.part == Part::Game && has_two_parts {
            let first = self.start_of_chapter(game, 0);
            return MainButton::SecondGame(Box::new(Start { part: Part::SecondGame, ..*first }));
        }
        MainButton::Summary
    }

    /// It has the same seed, and keeps the rules and options of the URL that are about something else.
    fn start_of_chapter(&self, game: &Game, index: usize) -> Box<Start> {
        let mut start = Box::new(Start { chapter: game.number_of(index), ..self.start.clone() });
        let own_rules = game.chapters.iter().filter_map(|one| one.rule);
        start.rules.retain(|rule| own_rules.clone().all(|own| own.pattern() != rule.pattern()));
        start.rules.extend(game.chapters[index].rule);
        let own_options = game.chapters.iter().filter_map(|one| one.option);
        start.options.retain(|(name, _)| own_options.clone().all(|(own, _)| own != name));
        start.options.extend(game.chapters[index].option.map(|(name, value)| (name.to_string(), value)));
        start
    }
}
