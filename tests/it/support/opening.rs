//! Ways to open a run on the page: links, files, a host's requests and a reload.

use model::wire::{pack, unpack};
use player::host::incoming::Request;
use player::{Action, Session, Source, TextFile, Visit};

use super::screen::{Screen, visit};

/// The slide "An election", as release 1.2.0 hands it out.
pub const ELECTION: &str = "sandbox?embed=1&id=one&view=raft&presses=6&topic=election&stops=1-2-3-4-5&s=v4EQAABAACCHByZS12b3RlA29mZgxjaGVjay1xdW9ydW0Db2ZmAwljdXN0b21lcnMBB3N5bmMtbXMoC3BhdGllbmNlLW1z4NQDBgAFANwFEHsAAAD7DQoCAgAEAwECAwAAEHsBAADKBAsAAACwytYDIYY";

/// A crash of the leader, saved by engine 13.
pub const OLD_LINK: &str = "v4DQAABwAAAALwLiIAAoC23AUJDg";

pub const SCRIPT: &str = "world seed=7 servers=3\ntime-out server=A\npass ms=2000";

pub fn drop_file(text: &str) -> Action {
    Action::Open(Source::File {
        file: TextFile { name: "run.txt".into(), text: Some(text.into()) },
        has_limits: true,
    })
}

pub fn host(request: Request) -> Action {
    Action::Host(None, request)
}

pub fn load(share: &str) -> Action {
    host(Request::Load { lesson: None, share: Some(share.into()) })
}

pub fn reloaded(url: &str, before: &Screen) -> Screen {
    let stored =
        |session: Session| Session { bookmark: unpack(&pack(&session.bookmark)).unwrap(), ..session };
    Screen::new(Visit { session: before.session.clone().map(stored), random_seed: 2, ..visit(url) })
}
