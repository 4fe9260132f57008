//! Remembers what a crash leaves no trace of in the simulation: the requests that a machine has lost, and that a
//! server has just read its disk.

use model::frame::Crash;
use model::ids::ServerId;
use model::sorted::{SortedMap, SortedSet};
use raft::Note;
use simulation::sim::{Detail, TraceEvent};

#[derive(Clone, Debug, Default)]
pub(super) struct Crashes {
    /// The latest crash of each server or machine that has had one.
    latest: SortedMap<ServerId, Crash>,
    recovered: SortedSet<ServerId>,
}

impl Crashes {
    pub(crate) fn latest(&self, id: ServerId) -> Option<Crash> {
        self.latest.get(&id).copied()
    }

    /// Whether the server has restarted, and has not begun another request since.
    pub(crate) fn was_recovered(&self, id: ServerId) -> bool {
        self.recovered.contains(&id)
    }

    pub(crate) fn see(&mut self, event: &TraceEvent) {
        for detail in &event.details {
            match *detail {
                Detail::Crashed { server } => {
                    let is_out_of_memory = event.details.contains(&Detail::OutOfMemory { server });
                    self.latest.insert(server, Crash { lost: 0, is_out_of_memory });
                    self.recovered.remove(&server);
                }
                Detail::Requests { server, lost, .. } if let Some(crash) = self.latest.get_mut(&server) => {
                    crash.lost = lost as u32;
                }
                Detail::Noted { server, note: Note::Recovers { .. } }
                    if self.latest.contains_key(&server) =>
                {
                    self.recovered.insert(server);
                }
                Detail::Noted { server, note: Note::Queues { .. } | Note::DecidesBeforeWriting { .. } } => {
                    self.recovered.remove(&server);
                }
                _ => {}
            }
        }
    }
}
