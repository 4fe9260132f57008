//! The settings of one server: its identity, timeouts, limits and rules. The simulation passes them to
//! `Node::new`, and to `Node::configure` when they change during a run.

use model::ids::ServerId;
use model::rules::Rules;
use model::time::Span;

/// Settings of one server. Everything except `id` and `servers` may change while it runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub id: ServerId,
    /// The initial cluster size, 1 to 9. The initial members are A, B and so on.
    pub servers: u8,
    /// The time between two heartbeats.
    pub heartbeat_interval: Span,
    /// The shortest election timeout. Each timeout is drawn between this and twice this.
    pub election_timeout: Span,
    /// The maximum number of entries in one append, at least 1.
    pub entries_per_append: u16,
    /// How long the leader works on a batch of requests before it appends them to its log.
    pub queue_time: Span,
    /// The maximum number of requests in the leader's queue. It answers further ones with
    /// [`Reply::Busy`](super::Reply::Busy).
    pub queue_limit: u32,
    /// Whether the leader immediately acknowledges that it has queued a request, before sending the
    /// outcome.
    pub tells_accepted: bool,
    /// Take a snapshot after applying this many entries. 0: never.
    pub snapshot_every: u32,
    /// A client that is inactive for longer than this loses its session.
    pub session_timeout: Span,
    pub rules: Rules,
}
