//! A simulated disk. A write is durable only after a sync, which takes time. A crash loses the writes
//! that were not synced.
//!
//! One sync runs at a time. It covers everything that was written before it began, and later writes wait
//! for the next one. A disk may be slower than the others, or it may hang, in which case no sync
//! completes. Reads always work.
//!
//! A crash may also interrupt a write and leave the last record torn, that is, partially written. On
//! restart, the server must distinguish a torn record from a damaged one. It can drop a torn record,
//! which was never acknowledged as durable, but it must not drop a damaged one. Each record therefore
//! has a checksum, and each sync also stores the last synced index.

use std::sync::Arc;

use model::frame::DiskSpeed;
use model::ids::{Index, ServerId, WriteId};
use model::time::Span;
use raft::{Entry, Record, Recovered, Snapshot, Write};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    stored: Recovered,
    unsynced: Vec<(WriteId, Write)>,
    /// The last write that the running sync covers.
    syncing: Option<WriteId>,
    pub speed: DiskSpeed,
}

impl Disk {
    /// An empty disk that belongs to `owner`.
    pub fn new(owner: ServerId) -> Disk {
        Disk { stored: Recovered { identity: Some(owner), ..Recovered::default() }, ..Disk::default() }
    }

    /// The contents that survive a crash.
    pub fn stored(&self) -> &Recovered {
        &self.stored
    }

    /// The index of the last durable entry.
    pub fn synced(&self) -> Index {
        self.stored.synced
    }

    /// The writes that are not durable yet, oldest first.
    pub fn unsynced(&self) -> impl Iterator<Item = &Write> {
        self.unsynced.iter().map(|(_, write)| write)
    }

    /// The contents including the writes that are not durable yet.
    pub fn written(&self) -> Recovered {
        let mut stored = self.stored.clone();
        self.unsynced().for_each(|write| apply(&mut stored, write.clone()));
        stored
    }

    pub fn write(&mut self, id: WriteId, write: Write) {
        self.unsynced.push((id, write));
    }

    /// How long a sync takes on this disk. `None` if it never ends.
    pub(crate) fn sync_time(&self, usual: Span) -> Option<Span> {
        match self.speed {
            DiskSpeed::Usual => Some(usual),
            DiskSpeed::Slow(span) => Some(span),
            DiskSpeed::Hangs => None,
        }
    }

    /// The last write that the running sync covers, if one is running.
    pub(crate) fn syncing(&self) -> Option<WriteId> {
        self.syncing
    }

    /// Starts a sync of everything written so far and returns the last write that it covers. `None`
    /// if a sync is still running or there is nothing to sync.
    pub(crate) fn begin_sync(&mut self) -> Option<WriteId> {
        if self.syncing.is_some() {
            return None;
        }
        self.syncing = self.unsynced.last().map(|(id, _)| *id);
        self.syncing
    }

    /// Completes a sync, making all writes up to `upto` durable. Returns the newly durable entries.
    pub fn end_sync(&mut self, upto: WriteId) -> Vec<Entry> {
        self.syncing = None;
        let covered = self.unsynced.iter().take_while(|(id, _)| *id <= upto).count();
        for (_, write) in self.unsynced.drain(..covered) {
            apply(&mut self.stored, write);
        }
        let known = self.stored.synced;
        self.stored.synced = last_index(&self.stored);
        let records = &self.stored.records;
        let first = records.partition_point(|record| record.entry.id.index <= known);
        records[first..].iter().map(|record| record.entry).collect()
    }

    /// Loses everything that was not synced.
    pub fn crash(&mut self) {
        self.unsynced.clear();
        self.syncing = None;
    }

    /// Crashes in the middle of a write. The unsynced writes reach the disk up to the record at
    /// `index` (by default the last one), and that record is torn. Returns its index, or `None` if
    /// no such record was being written.
    pub(crate) fn crash_torn(&mut self, index: Option<Index>) -> Option<Index> {
        let unsynced = std::mem::take(&mut self.unsynced);
        self.crash();
        let last_record = |write: &Write| match write {
            Write::Records { records, .. } => records.last().map(|record| record.entry.id.index),
            _ => None,
        };
        let target = index.or_else(|| unsynced.iter().rev().find_map(|(_, write)| last_record(write)))?;
        let reaches = |write: &Write| last_record(write).is_some_and(|last| last >= target);
        let position = unsynced.iter().position(|(_, write)| reaches(write))?;
        for (_, write) in unsynced.into_iter().take(position + 1) {
            apply(&mut self.stored, write);
        }
        let torn = target.max(self.stored.synced.next());
        self.stored.records.retain(|record| record.entry.id.index <= torn);
        let record = self.stored.records.last_mut().filter(|record| record.entry.id.index == torn)?;
        corrupt(record);
        Some(torn)
    }

    /// Damages the record at `index`, by default the last one. Index 0 wipes the whole disk.
    /// Returns whether there was anything to damage.
    pub(crate) fn damage(&mut self, index: Option<Index>) -> bool {
        if index == Some(Index(0)) {
            self.stored = Recovered::default();
            return true;
        }
        let wanted = index.unwrap_or(last_index(&self.stored));
        let found = self.stored.records.iter_mut().find(|record| record.entry.id.index == wanted);
        found.map(corrupt).is_some()
    }
}

fn corrupt(record: &mut Record) {
    if record.is_intact() {
        record.checksum = !record.checksum;
    }
}

fn snapshot_index(disk: &Recovered) -> Index {
    disk.snapshot.as_ref().map_or(Index(0), |snapshot| snapshot.last.index)
}

fn last_index(disk: &Recovered) -> Index {
    disk.records.last().map_or(snapshot_index(disk), |record| record.entry.id.index)
}

fn apply(disk: &mut Recovered, write: Write) {
    match write {
        Write::Identity(server) => disk.identity = Some(server),
        Write::Vote { term, voted_for } => {
            disk.term = term;
            disk.voted_for = voted_for;
        }
        Write::Records { truncate_from, records } => {
            if let Some(first) = truncate_from {
                disk.records.retain(|record| record.entry.id.index < first);
                disk.synced = disk.synced.min(first.before());
            }
            disk.records.extend(records);
        }
        Write::Snapshot { snapshot, keep_rest } => install_snapshot(disk, snapshot, keep_rest),
        Write::InPlace(accounts) => disk.in_place.extend(accounts),
    }
}

/// Replaces the records that the snapshot covers.
fn install_snapshot(disk: &mut Recovered, snapshot: Arc<Snapshot>, keep_rest: bool) {
    let covered = snapshot.last.index;
    disk.records.retain(|record| keep_rest && record.entry.id.index > covered);
    disk.synced = if keep_rest { disk.synced.max(covered) } else { covered };
    disk.snapshot = Some(snapshot);
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::ids::{EntryId, Term};
    use model::time::Time;
    use raft::Payload;

    fn vote(term: u64) -> Write {
        Write::Vote { term: Term(term), voted_for: None }
    }

    fn record(index: u64) -> Record {
        let id = EntryId { term: Term(1), index: Index(index) };
        Record::of(Entry { id, stamp: Time::ZERO, payload: Payload::Empty })
    }

    fn records(indexes: &[u64]) -> Write {
        Write::Records { truncate_from: None, records: indexes.iter().map(|index| record(*index)).collect() }
    }

    fn owner() -> ServerId {
        ServerId::new(0)
    }

    /// A disk on which entries 1 and 2 are synced, and 3 and 4 are not.
    fn busy() -> Disk {
        let mut disk = Disk::new(owner());
        disk.write(WriteId(1), records(&[1, 2]));
        disk.begin_sync();
        disk.end_sync(WriteId(1));
        disk.write(WriteId(2), records(&[3]));
        disk.write(WriteId(3), records(&[4]));
        disk
    }

    #[test]
    fn a_sync_covers_what_was_written_before_it_began() {
        let mut disk = Disk::new(owner());
        disk.write(WriteId(1), vote(1));
        assert_eq!(disk.begin_sync(), Some(WriteId(1)));
        disk.write(WriteId(2), vote(2));
        assert_eq!(disk.begin_sync(), None, "only one sync runs at a time");
        disk.end_sync(WriteId(1));
        assert_eq!(disk.stored().term, Term(1));
        assert_eq!(disk.begin_sync(), Some(WriteId(2)));
    }

    #[test]
    fn a_sync_returns_the_entries_that_it_made_durable() {
        let mut disk = busy();
        disk.begin_sync();
        let indexes =
            |entries: Vec<Entry>| -> Vec<u64> { entries.iter().map(|entry| entry.id.index.0).collect() };
        assert_eq!(indexes(disk.end_sync(WriteId(3))), [3, 4], "1 and 2 were durable before");
        disk.write(WriteId(4), Write::Records { truncate_from: Some(Index(4)), records: vec![record(4)] });
        assert_eq!(disk.written().records.len(), 4);
        disk.begin_sync();
        assert_eq!(indexes(disk.end_sync(WriteId(4))), [4], "the new entry 4 was not durable before");
    }

    #[test]
    fn a_crash_loses_unsynced_writes() {
        let mut disk = busy();
        disk.begin_sync();
        disk.crash();
        assert_eq!((disk.stored().records.len(), disk.synced()), (2, Index(2)));
        assert_eq!(disk.begin_sync(), None);
    }

    #[test]
    fn a_torn_write_leaves_a_bad_record_after_the_synced_ones() {
        for (index, torn, kept) in [(None, 4, 4), (Some(Index(3)), 3, 3), (Some(Index(1)), 3, 3)] {
            let mut disk = busy();
            assert_eq!(disk.crash_torn(index), Some(Index(torn)));
            assert_eq!((disk.stored().records.len(), disk.synced()), (kept, Index(2)));
            assert!(!disk.stored().records[kept - 1].is_intact());
        }
        let mut idle = Disk::new(owner());
        assert_eq!(idle.crash_torn(None), None, "nothing was being written");
    }

    #[test]
    fn damage_needs_a_record_to_damage() {
        let mut disk = busy();
        assert!(disk.damage(None) && !disk.stored().records[1].is_intact());
        assert!(!disk.damage(Some(Index(9))));
        assert!(disk.damage(Some(Index(0))));
        assert_eq!(disk.stored(), &Recovered::default(), "the disk does not even know its owner");
    }
}
