//! Checks what the texts of an ending claim against the run, and finds the servers that they name.
//!
//! A game recognizes an ending by its outcome alone. From a server's menu, the user can reach the same outcome in a way
//! that the texts do not describe.
//!
//! If a text would be false, or the next move lacks a server that it needs, the game is *off course*: its words are
//! neutral, and the main button offers another try. A game that only lacks a majority says so, and goes on after a
//! restart. A game that can no longer reach any ending is off course too. `tests/it/endings.rs` chooses each item of each
//! server's menu at each stop.

use model::frame::EpisodeLine;
use model::ids::ServerId;

use super::Situation;

/// No game waits this long for its next move or its ending while the cluster has a leader.
const STALL_MS: u64 = 6_000;

/// Several votes may split before there is one.
const STALL_WITHOUT_LEADER_MS: u64 = 30_000;

/// The games under load measure for up to a minute before they go on.
const STALL_UNDER_LOAD_MS: u64 = 65_000;

/// The servers for each placeholder of the texts.
pub type Names = Vec<(&'static str, Vec<ServerId>)>;

/// The checks of a game. Each gets the name of an ending, the run, and the lines that the run has told.
pub struct Claims {
    /// `None` if the ending's texts are not true of this run.
    pub check: fn(&str, &Situation, &[EpisodeLine]) -> Option<Names>,
    /// Names the texts that say more about this run than the general ones. It also gets the main button's move.
    pub variant: fn(&str, &Situation, &[EpisodeLine]) -> Option<&'static str>,
    /// The servers that the prompts name before an ending.
    pub names: fn(&Situation) -> Names,
    /// Whether the run can no longer answer the game's question.
    pub is_pointless: fn(&Situation) -> bool,
}

impl Claims {
    /// For a game in which the condition of each ending is all that its texts say.
    pub(crate) const NONE: Claims = Claims {
        check: |_, _, _| Some(Names::new()),
        variant: |_, _, _| None,
        names: |_| Names::new(),
        is_pointless: |_| false,
    };

    /// Whether a game without an ending and without a move will not get either.
    pub fn is_stalled(&self, now: &Situation) -> bool {
        if !now.later.is_empty() {
            return false;
        }
        let waits = now.sim.clients().iter().any(|client| now.answers(client.id).is_none());
        (self.is_pointless)(now) || (!waits && now.idle_for(patience_ms(now)))
    }
}

fn patience_ms(now: &Situation) -> u64 {
    if now.sim.machines().is_some() {
        STALL_UNDER_LOAD_MS
    } else if now.sim.leader().is_some() {
        STALL_MS
    } else {
        STALL_WITHOUT_LEADER_MS
    }
}
