//! Labels and screen reader texts for the servers on the stage.

use super::ServerShape;
use crate::text::labels::{args, role, spoken_term};
use model::words::{Words, plain};

/// The screen reader description of a server: "Server A, leader, term 3, 5 entries, 4 committed".
pub fn server(server: &ServerShape, words: &Words) -> String {
    let args = args([
        ("server", plain(server.id)),
        ("role", plain(role(server.role, server.paused, words))),
        ("term", plain(spoken_term(server.is_term_known.then_some(server.term), words))),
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
