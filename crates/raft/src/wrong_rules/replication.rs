//! Mistakes in copying the log and in deciding what is committed.

use model::check::Check;
use model::ids::{Index, ServerId};
use model::rules::{Bug, CommitIndexRule, Quorum};

use crate::{Effect, Node, Outbox, Role, TimerKind};

impl Node {
    /// `quorum=of-the-living`: the leader presumes a follower dead when this timer fires.
    pub(crate) fn restart_silence_timer(&self, follower: ServerId, out: &mut Outbox) {
        if self.config.rules.quorum == Quorum::OfTheLiving {
            let span = self.config.election_timeout;
            out.push(Effect::SetTimer { kind: TimerKind::FollowerSilent(follower), between: (span, span) });
        }
    }

    /// Under `quorum=of-the-living` a silent follower does not count any more, so the entries that
    /// wait for it may be committed now.
    pub(crate) fn follower_is_silent(&mut self, follower: ServerId, out: &mut Outbox) {
        if let Role::Leader(leader) = &mut self.role {
            leader.living.remove(&follower);
            self.commit(out);
        }
    }

    /// The commit index that this leader tells its followers: its own, except under `mark=never-told`.
    pub(crate) fn advertised_commit_index(&self) -> Index {
        if self.config.rules.commit_index == CommitIndexRule::NeverTold {
            Index(0)
        } else {
            self.commit_index
        }
    }

    /// [`Bug::HeartbeatVouchesForLog`]: a heartbeat does not check the follower's log, but the leader treats
    /// the reply as a match.
    pub(crate) fn take_heartbeat_for_match(&mut self, follower: ServerId, out: &mut Outbox) {
        if out.skips(self.has(Bug::HeartbeatVouchesForLog), Check::OnlyConfirmed)
            && let Some(progress) = self.progress_of(follower)
        {
            self.follower_matches(follower, progress.next_index.before(), out);
        }
    }

    /// The index that the leader wrongly records for a follower that has acknowledged `upto`, if any.
    pub(crate) fn wrong_match_index(&self, upto: Index, out: &mut Outbox) -> Option<Index> {
        out.skips(self.has(Bug::AckCoversEverything), Check::OnlyConfirmed);
        match self.config.rules.bug {
            Bug::ProgressGoesBackwards => Some(upto),
            Bug::AckCoversEverything => Some(self.log.last().index),
            _ => None,
        }
    }

    /// [`Bug::AlwaysTruncates`]: whether the follower removes the entries after `prev` without a conflict.
    pub(crate) fn truncates_blindly(&self, prev: Index) -> bool {
        self.has(Bug::AlwaysTruncates) && (self.log.start().index..self.log.last().index).contains(&prev)
    }

    /// `mark=apply-on-append`: the server applies entries before they are committed.
    pub(crate) fn apply_on_append(&mut self, out: &mut Outbox) {
        if out.skips(self.config.rules.commit_index == CommitIndexRule::ApplyOnAppend, Check::CommitFirst) {
            self.raise_commit_index(self.log.last().index, false, out);
        }
    }
}
