//! Whatever a message vouches for must be true, and on disk, when it is sent.

use model::frame::MessageKind;
use model::ids::ServerId;
use raft::{AppendResult, Body, Message};
use simulation::sim::{Cause, Disk, Sim, TraceEvent};

use super::state::stored_id;
use super::{Audit, Checked, ensure};

impl Audit {
    pub(super) fn check_message(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        (from, to): (ServerId, ServerId),
        message: &Message,
        disk: Option<&Disk>,
    ) -> Checked {
        let stored = disk.map(Disk::stored);
        ensure(stored.is_none_or(|it| it.term >= message.term), "a message's term is on disk")?;
        // The message may have waited for a sync that has also stored a later term.
        let stored = stored.filter(|it| it.term == message.term);
        let term = self.terms.entry(message.term).or_default();
        let mut vote_for = |candidate| {
            ensure(
                stored.is_none_or(|it| it.voted_for == Some(candidate)),
                "a vote is on disk before it is sent",
            )?;
            ensure(*term.votes.entry(from).or_insert(candidate) == candidate, "a server votes once per term")
        };
        match message.body {
            Body::RequestVote { last } | Body::TransferVote { last } => {
                vote_for(from)?;
                ensure(term.candidates.get(&from) == Some(&last), "a candidate names its last entry")?;
            }
            Body::RequestVoteReply { granted: true } => vote_for(to)?,
            Body::PreVoteReply { granted: true, round, .. } => {
                _ = self.pre_votes.entry((to, round)).or_default().insert(from)
            }
            Body::AppendEntriesReply(AppendResult::Matched { upto }) => {
                ensure(term.leader == Some(to), "only the term's leader gets an acknowledgement")?;
                ensure(stored.is_none_or(|it| it.synced >= upto), "an acknowledged entry is on disk")?;
                // After a restart, the leader may have lost entries that it had sent.
                let leaders =
                    sim.node(to).filter(|it| it.term() == message.term).and_then(|it| it.log().id_at(upto));
                let both = stored.and_then(|it| stored_id(it, upto)).zip(leaders);
                ensure(
                    both.is_none_or(|(own, leaders)| own == leaders),
                    "the acknowledged entry on disk is the leader's",
                )?;
                let acknowledged = term.acknowledged.entry(from).or_default();
                *acknowledged = upto.max(*acknowledged);
            }
            Body::AppendEntriesReply(AppendResult::Lost { .. }) => {
                return Err("a follower keeps what it has acknowledged");
            }
            Body::HeartbeatReply { round: Some(_) } => {
                ensure(term.leader == Some(to), "only the term's leader is confirmed")?;
                term.heartbeat_replies.insert(from, event.at);
                if matches!(event.cause, Cause::Arrived(message) if message.kind == MessageKind::Heartbeat) {
                    self.servers.entry(from).or_default().heard_leader =
                        Some(sim.server(from).clock.reading(event.at));
                }
            }
            Body::AppendEntries { leader_commit, .. } | Body::Heartbeat { leader_commit, .. } => {
                ensure(term.leader == Some(from), "only the term's leader replicates")?;
                ensure(leader_commit <= self.committed, "a leader announces only what is committed")?;
            }
            Body::TimeoutNow => _ = term.successors.insert(to),
            _ => {}
        }
        Ok(())
    }
}
