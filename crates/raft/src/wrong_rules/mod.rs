//! What a server does under the wrong rules. `crates/model/src/rules.rs` explains each rule.
//!
//! You can skip this module to learn Raft: no correct server gets here. The guard at each call names the
//! rule.

mod decisions;
mod elections;
pub(crate) mod in_place;
mod replication;
mod requests;

use model::check::Check;
use model::ids::Index;

use crate::{Note, Outbox};

pub(crate) use decisions::*;
pub(crate) use elections::*;
pub(crate) use replication::*;
pub(crate) use requests::*;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct State {
    /// Under `log=replay-anonymous`, the last entry that was recovered after a restart.
    pub anonymous_upto: Index,
    pub in_place: in_place::InPlace,
}

impl State {
    /// Whether an entry is applied as if its client were unknown, so that a retry looks like a new request.
    pub(crate) fn replays_anonymously(&self, index: Index) -> bool {
        index <= self.anonymous_upto
    }
}

/// Tells observers that the server omits a check, so that the Raft view can strike it out.
pub(crate) fn skip(check: Check, out: &mut Outbox) {
    out.note(Note::Skips(check));
}
