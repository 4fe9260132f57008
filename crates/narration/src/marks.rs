//! Derives the marks on the playback slider from trace events: leader changes, crashes, commits,
//! responses and broken promises. The driver collects the marks and thins them out before sending them
//! to the page.

use model::frame::{MARKS_MAX, Mark, MarkKind};
use model::ids::ServerId;
use model::sorted::SortedSet;
use model::time::Time;
use raft::Note;
use simulation::promise::Promises;
use simulation::sim::{Answer, Detail, Sim, TraceEvent};

/// The state from which leader and broken-promise marks are derived, by comparing it before and after
/// each event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The leaders and their terms. There may be several at once, because an isolated leader has
    /// not heard of its successor, and because wrong rules may elect two.
    leaders: Vec<(ServerId, u64)>,
    /// The number of broken promises.
    broken: usize,
}

impl Status {
    pub fn of(sim: &Sim, promises: &Promises) -> Status {
        let leaders = sim.leaders().map(|(id, node)| (id, node.term().0)).collect();
        Status { leaders, broken: promises.broken().count() }
    }

    /// The marks at the beginning of a run. A lesson may begin with a leader.
    pub fn first_marks(&self, event_number: u64) -> Vec<Mark> {
        let leads = self.leaders.iter().map(|&(server, term)| MarkKind::Leads { server, term });
        leads.map(|kind| Mark { event_number, at: Time::ZERO, kind }).collect()
    }
}

pub fn marks(event: &TraceEvent, before: &Status, after: &Status) -> Vec<Mark> {
    let ended = before.leaders.iter().filter(|leader| !after.leaders.contains(leader));
    let ended = ended.map(|&(server, _)| MarkKind::Ends { server });
    let began = after.leaders.iter().filter(|leader| !before.leaders.contains(leader));
    let began = began.map(|&(server, term)| MarkKind::Leads { server, term });
    let breaks = (after.broken > before.broken).then_some(MarkKind::Breaks);
    let of_details = event.details.iter().filter_map(|detail| match detail {
        Detail::Crashed { .. } => Some(MarkKind::Crash),
        Detail::Noted { note: Note::CommitIndexRises { decided: true, .. }, .. } => Some(MarkKind::Commits),
        Detail::Learned { answer, .. } if *answer != Answer::Accepted => Some(MarkKind::Answers),
        _ => None,
    });
    let kinds: SortedSet<MarkKind> = of_details.chain(ended).chain(began).chain(breaks).collect();
    kinds.into_iter().map(|kind| Mark { event_number: event.number, at: event.at, kind }).collect()
}

/// Drops marks that would overlap on the slider. Of several commit marks close together, only the first
/// is kept, and likewise for response marks. At most the newest `MARKS_MAX` marks are returned.
pub fn thinned(marks: &[Mark], end: Time) -> Vec<Mark> {
    let apart = (end.us() / 200).max(1);
    let mut last = [None::<i64>; 2];
    let has_room = |mark: &&Mark| {
        let last = match mark.kind {
            MarkKind::Commits => &mut last[0],
            MarkKind::Answers => &mut last[1],
            _ => return true,
        };
        let is_far = last.is_none_or(|before| mark.at.us() - before >= apart);
        if is_far {
            *last = Some(mark.at.us());
        }
        is_far
    };
    let kept: Vec<Mark> = marks.iter().filter(has_room).cloned().collect();
    kept[kept.len().saturating_sub(MARKS_MAX)..].to_vec()
}
