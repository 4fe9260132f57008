//! Keeps the page's timeline up to date. Only the part of the run that has changed is replayed, from the checkpoint
//! before it, and only the difference is sent.

use model::command::{Command, Timed};
use model::ids::SERVERS_MAX;
use model::time::Time;
use model::timeline::{TIMELINE_EVENTS_MAX, Timeline, TimelineChange};
use narration::TimelineRecorder;

use super::Driver;
use super::history::first_difference;
use crate::observed_run::Run;

pub(super) struct TimelineCache {
    recorder: TimelineRecorder,
    /// The version of the run that was recorded.
    commands: Vec<Timed>,
    end: Time,
    /// What the page has.
    sent: Timeline,
}

impl Driver {
    /// Replays the whole run and records all its steps, up to `events_max` events.
    pub fn timeline(&self, events_max: u64) -> Timeline {
        self.record_from_start(events_max).into_timeline()
    }

    pub(super) fn whole_timeline(&mut self) -> Timeline {
        self.timeline_change();
        self.timeline.as_ref().expect("it has just been recorded").sent.clone()
    }

    pub(super) fn timeline_change(&mut self) -> Option<TimelineChange> {
        let (recorder, old) = match self.timeline.take() {
            Some(same) if same.end == self.end && same.commands == self.commands => {
                self.timeline = Some(same);
                return None;
            }
            Some(TimelineCache { recorder, commands, sent, .. }) => {
                (self.record_again(recorder, &commands), sent)
            }
            None => (self.record_from_start(TIMELINE_EVENTS_MAX), Timeline::default()),
        };
        let sent = recorder.timeline().without_routine();
        let change = sent.change_since(&old);
        self.timeline =
            Some(TimelineCache { recorder, commands: self.commands.clone(), end: self.end, sent });
        Some(change)
    }

    fn record_from_start(&self, events_max: u64) -> TimelineRecorder {
        let run = self.checkpoint(|_| false);
        self.record(TimelineRecorder::new(&run.sim, joining(&self.commands)), run, events_max)
    }

    /// `recorded` are the commands of the run that the recorder has seen.
    fn record_again(&self, mut recorder: TimelineRecorder, recorded: &[Timed]) -> TimelineRecorder {
        // Every vector clock has a place for each lane.
        if joining(recorded) != joining(&self.commands) {
            drop(recorder);
            return self.record_from_start(TIMELINE_EVENTS_MAX);
        }
        let end = recorder.timeline().end.min(self.end);
        let same_until = first_difference(recorded, &self.commands).map_or(end, |at| at.min(end));
        let run = self.checkpoint(|run| run.sim.now() < same_until);
        recorder.rewind(&run.sim);
        self.record(recorder, run, TIMELINE_EVENTS_MAX)
    }

    fn record(&self, recorder: TimelineRecorder, mut run: Run, events_max: u64) -> TimelineRecorder {
        run.recorder = Some(recorder);
        while run.sim.event_count() <= events_max && run.next(&self.commands, self.end).is_some() {}
        let is_cut = run.sim.event_count() > events_max;
        if !is_cut {
            run.sim.advance_to(self.end);
        }
        let mut recorder = run.recorder.expect("a run keeps its recorder");
        recorder.finish(&run.sim, &run.promises, is_cut);
        recorder
    }
}

/// How many servers these commands add.
fn joining(commands: &[Timed]) -> u8 {
    let joins = |timed: &&Timed| matches!(timed.command, Command::AddServer | Command::ReplaceServer { .. });
    commands.iter().filter(joins).count().min(usize::from(SERVERS_MAX)) as u8
}
