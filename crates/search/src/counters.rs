//! Coverage counters for hunts: elections, crashes, truncations and so on. A run in which nothing
//! happens keeps every promise trivially, so a large batch must reach a minimum for each counter.

use std::fmt;

use raft::Note;
use simulation::sim::{Cause, Detail, Loss, TraceEvent};

use super::EVENTS;
use model::command::Command;

macro_rules! counters {
    ($($(#[$doc:meta])* $field:ident $name:literal $minimum:literal,)*) => {
        #[derive(Clone, Debug, Default, PartialEq, Eq)]
        pub struct Counters {
            /// The total number of trace events.
            pub events: u64,
            $($(#[$doc])* pub $field: u64,)*
        }

        impl Counters {
            pub fn add(&mut self, other: &Counters) {
                self.events += other.events;
                $(self.$field += other.$field;)*
            }

            /// Lists each counter with the minimum expected, under the correct rules, from `runs` runs
            /// of `events` events each.
            pub fn table(&self, runs: u32, events: u64) -> Vec<Row> {
                vec![$(Row { name: $name, seen: self.$field, minimum: minimum($minimum, runs, events) },)*]
            }
        }
    };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: &'static str,
    pub seen: u64,
    pub minimum: u64,
}

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:>12}  at least {:>9}  {}", self.seen, self.minimum, self.name)
    }
}

/// Scales a minimum with the number of runs. Small batches and short runs may miss rare events, so they
/// have no minimum.
fn minimum(in_a_thousand: u64, runs: u32, events: u64) -> u64 {
    let enough = runs >= 1_000 && events >= EVENTS;
    if enough { in_a_thousand * u64::from(runs) / 1_000 } else { 0 }
}

// The last column is the minimum per thousand runs of the default length. Each is well below the lowest
// count seen in the first twelve batches of a thousand runs.
counters! {
    elections "elections" 2_500,
    campaigns "candidates" 3_000,
    /// Terms with at least two candidates and no leader.
    split_votes "split votes" 100,
    steps_down "leaders that stepped down" 300,
    timeouts_now "TimeoutNow messages" 100,
    member_changes "changes of the members" 300,
    truncations "truncations" 400,
    commits "commits" 10_000,
    snapshots "snapshots taken" 1_000,
    installs "snapshots installed" 30,
    /// Retries that a server answered from its reply cache or recognized as duplicates when applying
    /// them.
    duplicates "duplicates suppressed" 300,
    torn "torn records cut off" 15,
    /// Servers that refused to start, because their disk was damaged.
    refused "starts refused" 20,
    expired "sessions expired" 30,
    /// Requests rejected because the queue was full.
    busy "requests turned away" 3,
    /// Reads of the latest value that were answered.
    views "latest values shown" 200,
    /// Those of them that a leader answered from its lease. They occur only under `reads=lease`.
    lease_reads "reads under a lease" 0,
    crashes "crashes" 3_000,
    /// Commands that cut a link or partitioned the network.
    cuts "links cut" 1_000,
    /// Commands that made a disk slow or hang.
    slow_disks "disks slowed down" 100,
    /// Messages lost by the network, excluding those sent to a server that was down.
    losses "messages lost" 10_000,
    /// Requests on which the client gave up without learning the outcome.
    unknown "outcomes unknown" 100,
}

impl Counters {
    pub fn count(&mut self, event: &TraceEvent) {
        self.events += 1;
        self.losses += u64::from(matches!(event.cause, Cause::Lost { why, .. } if why != Loss::Down));
        let cuts = |command: &Command| matches!(command, Command::Cut { .. } | Command::Partition { .. });
        self.cuts += u64::from(matches!(&event.cause, Cause::Command(command) if cuts(command)));
        self.slow_disks += u64::from(matches!(&event.cause, Cause::Command(Command::SlowDisk { .. })));
        for detail in &event.details {
            match detail {
                Detail::Noted { note, .. } => self.count_note(note),
                Detail::Crashed { .. } => self.crashes += 1,
                Detail::Learned { from: None, .. } => self.unknown += 1,
                _ => {}
            }
        }
    }

    fn count_note(&mut self, note: &Note) {
        match note {
            Note::Leads { .. } => self.elections += 1,
            Note::Campaigns { .. } => self.campaigns += 1,
            Note::StepsDown { .. } => self.steps_down += 1,
            Note::SendsTimeoutNow { .. } => self.timeouts_now += 1,
            Note::ChangesMembers { .. } => self.member_changes += 1,
            Note::Truncates { .. } => self.truncations += 1,
            Note::CommitIndexRises { decided: true, .. } => self.commits += 1,
            Note::TakesSnapshot { .. } => self.snapshots += 1,
            Note::InstallsSnapshot { .. } => self.installs += 1,
            Note::AnswersFromCache { .. } | Note::Applies { duplicate: true, .. } => self.duplicates += 1,
            Note::CutsTornRecord { .. } => self.torn += 1,
            Note::RefusesToStart { .. } => self.refused += 1,
            Note::SessionExpires { .. } => self.expired += 1,
            Note::QueueFull { .. } => self.busy += 1,
            Note::UsesLease { .. } => self.lease_reads += 1,
            Note::Shows { latest: true, .. } => self.views += 1,
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_thousand_runs_in_which_nothing_happens_miss_every_minimum() {
        let table = |runs, events| Counters::default().table(runs, events);
        let thousand = table(1_000, EVENTS);
        assert!(
            thousand.len() > 15 && thousand.iter().filter(|row| row.seen >= row.minimum).count() == 1,
            "{thousand:?}"
        );
        let more = table(3_000, EVENTS);
        assert!(thousand.iter().zip(more).all(|(row, larger)| larger.minimum == row.minimum * 3));
        for too_little in [table(999, EVENTS), table(1_000, EVENTS - 1)] {
            assert!(too_little.iter().all(|row| row.minimum == 0));
        }
    }
}
