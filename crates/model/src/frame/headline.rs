//! The kinds of headline. The simulation picks the most important recent event, and the page turns it
//! into the sentence above the stage.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::Stuck;
use crate::ids::{ClientId, ServerId};

/// A headline and its arguments. The variant names become text keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum HeadlineKind {
    /// The leader has sent a purchase to the other servers.
    Copying { leader: ServerId },
    /// The leader has committed a purchase that `have` out of `of` servers have on disk.
    Sold { have: u8, of: u8 },
    /// The reply to a completed purchase was lost.
    ReplyLost { client: ClientId },
    /// A client has given up waiting, and does not know whether the purchase was made.
    NoAnswer { client: ClientId },
    /// A client retried a completed purchase and got the cached reply.
    ChargedOnce { client: ClientId },
    /// The leader is gone, and no server has noticed yet.
    Silence { leader: ServerId },
    /// A server asks for votes.
    Campaign { server: ServerId },
    /// A generation has candidates, and none of them can win.
    SplitVote,
    /// A server was elected. Its log has every purchase that was confirmed to a client.
    Elected { leader: ServerId },
    /// The cluster cannot make progress. This remains the headline for as long as it is true.
    Stuck(Stuck),
    /// A crashed server has restarted.
    Back { server: ServerId },
    /// A server still acts as leader although a newer leader was elected.
    OldLeader { server: ServerId },
    /// A client was charged twice for one request.
    PaidTwice { client: ClientId },
    /// A purchase was confirmed to a client, but the current leader does not have it.
    SaleLost { client: ClientId },
}

impl HeadlineKind {
    /// The last segment of its text key.
    pub fn name(self) -> &'static str {
        match self {
            HeadlineKind::Stuck(why) => why.into(),
            kind => kind.into(),
        }
    }
}
