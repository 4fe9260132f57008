//! Makes a story of the run on the screen, for "Make a slide".

use model::frame::{MainButton, Stride};
use model::story::{Path, Stop, Story};
use model::time::{Span, Time};
use model::wire::{FromWorker, PRESSES_MAX, Start};
use narration::episode::Episodes;

use super::{Driver, slide};

impl Driver {
    pub(super) fn story_so_far(&self, opened_at: Time) -> FromWorker {
        if let Some(start) = self.start_of_main_path() {
            return FromWorker::Story { story: Story::untitled(start, Path::Main), share: None };
        }
        let commands = self.commands[..self.run.commands_done].to_vec();
        let start = Start { commands, at: self.run.sim.now(), ..self.start.clone() };
        let stops = self.stops_so_far(opened_at);
        let surplus_stop = stops.get(usize::from(PRESSES_MAX) + 1);
        if let (None, Some(share)) = (surplus_stop, slide::share(start.clone())) {
            return FromWorker::Story { story: Story::untitled(start, Path::Own(stops)), share: Some(share) };
        }
        let with_screens = surplus_stop.map_or(usize::MAX, |stop| stop.actions.saturating_sub(1));
        let fitting = slide::commands_in_link(&start).min(with_screens);
        FromWorker::TooLongForSlide { actions: fitting.saturating_sub(stops[0].actions) }
    }

    /// `None` if the user has acted on home, or has left a lesson's main path.
    fn start_of_main_path(&self) -> Option<Start> {
        let Some(lesson) = self.start.lesson else {
            let home = Start::lost_receipt();
            return (self.start == home.without_commands() && self.commands == home.commands).then_some(home);
        };
        let start = Start::of_lesson(lesson);
        (self.game().is_some() && self.is_on_main_path(&start)).then_some(start)
    }

    /// The opening, each place at which the run has rested, and the present if that shows more.
    fn stops_so_far(&self, opened_at: Time) -> Vec<Stop> {
        let now = Stop { at: self.run.sim.now(), actions: self.run.commands_done };
        let mut replay = Driver::of(&self.start);
        // A link opens at its own moment, but its story begins where its game does.
        let opening = if self.game().is_some() { replay.opens_at } else { opened_at };
        // An action in a run that has opened paused has the time of the opening.
        let earlier_actions = self.commands.partition_point(|timed| timed.at < opened_at);
        let opening_actions = if self.game().is_some() { replay.commands.len() } else { earlier_actions };
        replay.commands = self.commands[..now.actions.min(opening_actions)].to_vec();
        replay.run_to(opening.min(now.at));
        replay.commands = self.commands[..now.actions].to_vec();

        let mut stops = vec![replay.here()];
        let shown = |run: &Driver| {
            (run.run.commands_done, run.run.sentence(Stride::Episode), run.game().map(|_| run.outcome()))
        };
        let mut last_shown = shown(&replay);
        while replay.play_to_rest(now.at) {
            stops.push(replay.here());
            last_shown = shown(&replay);
        }
        stops.extend((shown(&replay) != last_shown && stops.last() != Some(&now)).then_some(now));
        if self.game().is_none() {
            stops.extend(self.interruptions(&stops));
            stops.sort_by_key(|stop| (stop.at, stop.actions));
        }
        stops
    }

    /// Where the user acted again before the answer. Without a stop there, the earlier action would have no screen.
    fn interruptions(&self, stops: &[Stop]) -> Vec<Stop> {
        let mut replay = Driver::of(&self.start);
        let mut found = Vec::new();
        for actions in stops[0].actions + 1..self.run.commands_done {
            let (earlier, next) = (self.commands[actions - 1].at, self.commands[actions].at);
            if earlier == next || stops.iter().any(|stop| stop.actions == actions) {
                continue;
            }
            replay.commands = self.commands[..actions].to_vec();
            replay.run_to(earlier);
            let told = replay.run.sentence(Stride::Episode);
            replay.run_to(next - Span::from_us(1));
            if replay.run.sentence(Stride::Episode) != told {
                found.push(replay.here());
            }
        }
        found
    }

    fn here(&self) -> Stop {
        Stop { at: self.run.sim.now(), actions: self.run.commands_done }
    }

    /// Plays until a game pauses or an episode has a new answer. Returns false if it comes to `limit` first.
    fn play_to_rest(&mut self, limit: Time) -> bool {
        let since =
            |driver: &Driver| driver.run.episodes.as_ref().filter(|it| it.is_settled()).map(Episodes::since);
        let (answer, actions) = (since(self), self.run.commands_done);
        let rests = |driver: &Driver| {
            let has_acted = driver.run.commands_done > actions && !driver.has_command_due();
            match driver.game() {
                Some(_) => has_acted && driver.waits() && driver.main_button() != Some(MainButton::Again),
                None => has_acted && since(driver).is_some() && since(driver) != answer,
            }
        };
        let is_arriving = self.game().is_none() && answer.is_none();
        let stops = |driver: &Driver| rests(driver) || (is_arriving && since(driver).is_some());
        self.play_to(limit, stops) || stops(self)
    }

    pub(super) fn has_command_due(&self) -> bool {
        self.commands.get(self.run.commands_done).is_some_and(|next| next.at <= self.run.sim.now())
    }
}
