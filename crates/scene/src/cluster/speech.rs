//! Decides what the speech bubbles of servers and customers contain. `bubble.rs` draws them.

use model::frame::{self, Frame, Promise, Verdict};
use model::ids::ServerId;
use model::promise::PromiseId;

/// The content of a server's or a customer's speech bubble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Speech {
    /// Cheolsu's remark on the outcome, as a text key.
    Slogan(&'static str),
    /// The customer's balance in won, as it was read, or if another server has a different one.
    Balance(i64),
    /// The balance that a customer has read at a server.
    Read { server: ServerId, won: i64 },
    /// Whether the account that a customer has read at a server has a sword.
    Sword { server: ServerId, has_sword: bool },
    /// How long a purchase takes, in microseconds.
    Wait(u64),
    /// He has had no reply for this many seconds.
    GivesUp(u64),
    /// The swords in stock that a customer has read at a server.
    Stock { server: ServerId, swords: i64 },
    /// The same without the server.
    Left(i64),
}

/// A customer's balance on this server, if another server has a different one for a reason other than replication lag.
/// Of several customers, it is the first on whom diverged servers disagree. `None` in a comparison if the customer's own
/// account shows the violation.
pub(super) fn disputed_balance(frame: &Frame, server: &frame::Server, is_comparison: bool) -> Option<i64> {
    let is_divergence = |promise: &Promise| {
        let is_about_copies = promise.name == PromiseId::SameOrder
            || (is_comparison && promise.name == PromiseId::SameAccounts);
        is_about_copies && promise.verdict == Verdict::Broken
    };
    let have_diverged = frame.promises.iter().any(is_divergence);
    let is_shown_elsewhere = frame.clients.iter().any(|client| client.account.has_violation);
    if is_comparison && is_shown_elsewhere || frame.clients.len() > 1 && !(have_diverged && is_comparison) {
        return None;
    }
    frame.clients.iter().find_map(|client| {
        let balance = |server: ServerId| {
            frame.accounts.iter().find(|it| it.server == server && it.owner == client.name).map(|it| it.money)
        };
        let here = balance(server.id)?;
        let mut equals =
            frame.servers.iter().filter(|other| have_diverged || other.applied == server.applied);
        equals.any(|other| balance(other.id).is_some_and(|there| there != here)).then_some(here)
    })
}
