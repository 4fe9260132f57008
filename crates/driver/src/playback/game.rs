//! Runs a lesson's game on top of the driver. It resolves the prepared opening, offers and executes the
//! player's moves, and reports which ending was reached.

use lessons::claims::Names;
use lessons::{Game, Lesson, Move, Offer, Program, Resolved, Situation, resolve};
use model::command::{Command, Refusal};
use model::frame::{self, Code, EpisodeLine, MainButton, Slider, Stride};
use model::time::{Span, Time};
use model::wire::{Part, Start};
use narration::episode::Episodes;

use super::Driver;
use crate::observed_run::Run;

impl Driver {
    pub(super) fn game(&self) -> Option<&'static Game> {
        game_of(&self.start)
    }

    pub(super) fn situation(&self) -> Situation<'_> {
        let Run { sim, promises, ledger, commands_done, .. } = &self.run;
        Situation {
            sim,
            done: &self.commands[..*commands_done],
            later: &self.commands[*commands_done..],
            promises,
            ledger,
            chapter: self.started_chapter().map_or("", |chapter| chapter.name),
            counts_steps: self.is_slide,
        }
    }

    pub(super) fn possible_moves(&self) -> impl Iterator<Item = &'static Move> {
        let now = self.situation();
        // A move discards all later commands, so none is offered until the opening has finished, or while
        // another has yet to act.
        let is_awaited = self.awaited_command.is_some_and(|nth| self.run.commands_done <= nth);
        let game = self.game().filter(|_| now.sim.now() >= self.opens_at && !is_awaited);
        let moves = game.map(|game| game.moves).unwrap_or_default();
        moves.iter().filter(move |chosen| (chosen.is_possible)(&now))
    }

    pub(super) fn challenge_moves(&self) -> &'static [Move] {
        match self.start.lesson.and_then(|lesson| Lesson::of(lesson).challenge.as_ref()) {
            Some(challenge) if self.start.part == Part::Challenge => challenge.moves,
            _ => &[],
        }
    }

    /// The possible moves that the page offers. An ending withdraws most of them.
    pub(super) fn offered_moves(&self) -> impl Iterator<Item = &'static Move> {
        let has_ended = self.ending().is_some();
        let elsewhere = if self.is_in_extra() { Offer::InMainPath } else { Offer::InExtra };
        self.possible_moves().filter(move |it| it.offer != elsewhere && (it.outlasts_ending || !has_ended))
    }

    /// Whether time stands still until the user presses.
    pub(super) fn waits(&self) -> bool {
        match self.cue() {
            _ if self.run.what_if.is_some() => false,
            Some(cue) => !cue.is_live,
            None => self.offered_moves().any(|chosen| !chosen.is_live),
        }
    }

    /// Whether a move with this name is possible now.
    pub(super) fn is_move_possible(&self, name: &str) -> bool {
        self.possible_moves().any(|chosen| chosen.has_choice(name))
    }

    pub(super) fn ending(&self) -> Option<&'static str> {
        (self.game()?.ending)(&self.situation())
    }

    /// `None` without an ending, or if its texts are not true of the run.
    pub(super) fn names_of_ending(&self) -> Option<Names> {
        (self.game()?.claims.check)(self.ending()?, &self.situation(), self.episode_lines())
    }

    pub(super) fn variant(&self, main_button: Option<&MainButton>) -> Option<&'static str> {
        let stop = self.ending().or(main_button.and_then(MainButton::name))?;
        (self.game()?.claims.variant)(stop, &self.situation(), self.episode_lines())
    }

    fn episode_lines(&self) -> &[EpisodeLine] {
        self.run.episodes.as_ref().map(Episodes::lines).unwrap_or_default()
    }

    /// Whether the game has ended with a broken promise.
    pub(super) fn has_ended_badly(&self) -> bool {
        let ending = self.ending();
        let endings = self.game().map(|game| game.endings).unwrap_or_default();
        endings.iter().any(|one| Some(one.name) == ending && one.breaks.is_some())
    }

    pub(super) fn game_frame(&self) -> Option<frame::Game> {
        let game = self.game()?;
        let ending = self.ending().map(str::to_string);
        let now = self.situation();
        let chapter = self.chapter().map(|(_, chapter)| chapter);
        let moves: Vec<&Move> =
            self.offered_moves().filter(|one| !self.is_story && (one.has_its_servers)(&now)).collect();
        let names = self.names_of_ending().unwrap_or_else(|| (game.claims.names)(&now));
        let slider = moves.iter().find(|chosen| !chosen.slider_values.is_empty());
        let slider = slider
            .map(|chosen| Slider { name: chosen.name.to_string(), values: chosen.slider_values.to_vec() });
        let is_switched = self.is_switched(game);
        let endings = game.endings.iter().map(|ending| frame::Ending {
            name: ending.name.to_string(),
            hint: game.hint(ending, is_switched, self.is_in_extra()),
        });
        let lesson = Lesson::of(self.start.lesson?);
        let (parts, current_part) = self.progress(lesson);
        let main_button = self.main_button();
        Some(frame::Game {
            lesson: lesson.id,
            part: self.start.part,
            chapter: chapter.map(|chapter| chapter.name.to_string()),
            parts,
            current_part,
            extra: self.extra(main_button.as_ref()),
            switched: self.switched(game),
            has_foreign_rules: game.foreign_rules(&self.start).next().is_some(),
            variant: self.variant(main_button.as_ref()).map(str::to_string),
            main_button,
            // A slide of steps shows all logs.
            viewpoint: chapter.filter(|_| !self.is_slide).and_then(|chapter| (chapter.viewpoint)(&now)),
            endings: endings.collect(),
            switch: game.switch,
            commands: self.run.commands_done,
            last_command: now.done.last().map_or(Time::ZERO, |timed| timed.at),
            ordered_at: now.done.iter().rfind(|it| matches!(it.command, Command::Buy { .. })).map(|it| it.at),
            waits: self.waits(),
            moves: moves.iter().flat_map(|chosen| chosen.choices()).map(|(name, _)| name).collect(),
            touch: moves
                .iter()
                .filter_map(|chosen| Some((chosen.server?, chosen.name.to_string())))
                .collect(),
            slider,
            ending,
            named_servers: names.into_iter().map(|(name, servers)| (name.to_string(), servers)).collect(),
            is_off_course: self.is_off_course(),
            speed_percent: game.speed_percent.map(|speed| speed(&now)),
            has_detours: game.has_detours,
            pauses: false,
        })
    }

    /// A slide of steps has words of its own for each of them.
    pub(super) fn code(&self) -> Option<Code> {
        let program = self.run.program.as_ref()?;
        let is_manual = self.started_chapter().is_some_and(|chapter| chapter.is_manual)
            || self.chapter().is_some_and(|(_, chapter)| chapter.is_manual);
        if self.is_slide || is_manual { None } else { program.code(&self.situation()) }
    }

    /// Makes the named move. Its commands replace all later commands of the run, and a single undo
    /// reverts all of them.
    pub(super) fn make_move(&mut self, name: &str) -> Result<(), Refusal> {
        let chosen = self.possible_moves().chain(self.challenge_moves()).find_map(|chosen| {
            let choice = chosen.choices().into_iter().find(|(known, _)| known == name);
            choice.map(|(_, position)| (chosen.steps, position))
        });
        let (steps, position) = chosen.ok_or(Refusal::NotInThisLesson)?;
        let mut steps = steps(&self.run.sim, position);
        if let Some(game) = self.game() {
            steps = game.under_rules_of(&self.start, steps);
        }
        let Resolved { commands, opens } = resolve(self.run.sim.clone(), steps);
        let Some(first) = commands.first().map(|timed| timed.at) else { return Ok(()) };
        self.begin_step();
        self.commands.truncate(self.run.commands_done);
        self.commands.extend(commands);
        self.fork(self.run.clone(), self.run.sim.event_count(), Vec::new());
        // The presses of a slide are counted from the command.
        if opens < first && !self.is_slide {
            self.awaited_command = Some(self.run.commands_done);
        } else {
            self.run_to_first_line(first);
        }
        Ok(())
    }

    /// Advances to `at`, but leaves a second line of that instant for playback, which shows the lines in turn.
    pub(super) fn run_to_first_line(&mut self, at: Time) {
        self.run_to(at - Span::from_us(1));
        let before = self.run.sentence(Stride::Episode);
        while self.run.sentence(Stride::Episode) == before || self.instant_goes_on_without_line() {
            if self.next(at).is_none() {
                break;
            }
        }
        self.end = self.end.max(at);
    }
}

pub(super) fn summary(game: &frame::Game) -> Option<Box<frame::Summary>> {
    let Lesson { summary, program, .. } = Lesson::of(game.lesson);
    (game.main_button == Some(MainButton::Summary)).then(|| {
        Box::new(frame::Summary {
            failure: summary.failure.to_string(),
            fix: summary.fix.map(str::to_string),
            code: program.as_ref().map(Program::whole),
        })
    })
}

pub(super) fn game_of(start: &Start) -> Option<&'static Game> {
    Lesson::of(start.lesson?).game_of(start.part)
}

/// Resolves the game's prepared opening. `None` if the run is not a game or already has commands.
pub(super) fn opening(start: &Start, run: &Run) -> Option<Resolved> {
    let game = game_of(start).filter(|_| start.commands.is_empty())?;
    Some(resolve(run.sim.clone(), game.opening_of(start)))
}
