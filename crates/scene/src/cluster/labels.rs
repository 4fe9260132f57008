//! Labels and screen reader texts for the servers and balances on the stage.

use super::{ServerShape, ViewShape};
use crate::text::labels::{args, grouped, money, place, role};
use model::ids::Endpoint;
use model::words::{Words, plain};

/// The screen reader description of a server: "Server A, leader, term 3, 5 entries, 4 committed".
pub fn server(server: &ServerShape, words: &Words) -> String {
    let args = args([
        ("server", plain(server.id)),
        ("role", plain(role(server.role, server.paused, words))),
        ("term", plain(server.term)),
        ("entries", plain(server.entries_total)),
        ("committed", plain(server.committed)),
    ]);
    let mut name = words.fill("server.name", &args);
    for (key, waiting) in [("server.queue", server.queue), ("server.inbox", server.inbox)] {
        if waiting > 0 {
            name += &words.fill(key, &crate::text::labels::args([("waiting", plain(waiting))]));
        }
    }
    name
}

/// The warning for a stale read, with the server that answered and its balance: "E says 90,000 won".
pub fn stale_balance(view: &ViewShape, words: &Words) -> String {
    let server = place(Endpoint::Server(view.server), words);
    words.fill(
        "client.sees-old",
        &args([("money", plain(money(view.money, words))), ("server", plain(server))]),
    )
}

/// The stock that a customer has read, with the server that answered: "A: 1 sword left".
pub fn stock(view: &ViewShape, swords: i64, words: &Words) -> String {
    words
        .fill("client.sees-stock", &args([("count", plain(grouped(swords))), ("server", plain(view.server))]))
}

/// The source of the balance that a customer has read: "as of entry 4, at E". Machines have no log, so
/// their text is "at web server 2".
pub fn as_of(view: &ViewShape, words: &Words) -> String {
    let key = if view.server.is_in_a_cluster() { "client.as-of" } else { "client.at-machine" };
    let server = place(Endpoint::Server(view.server), words);
    words.fill(key, &args([("entry", plain(view.as_of)), ("server", plain(server))]))
}
