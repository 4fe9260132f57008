//! The view model of the disk panel: a summary of one server's disk, its records, and the disk faults
//! that the user can inject.

use model::command::{Command, Refusal};
use model::frame::{Disk, DiskSpeed, Frame, InPlace, RecordState, Role, Server};
use model::ids::ServerId;
use model::rules::LogRule;
use model::shop::Item as Goods;
use model::time::Time;
use model::words::{Words, plain, word};

use super::actions::MenuAction;
use crate::text::labels::{self, args};

#[derive(Clone, Debug, PartialEq)]
pub struct DiskView {
    /// Sentences about the synced part of the log, the vote and the snapshot.
    pub facts: Vec<String>,
    pub log: Vec<Row>,
    /// Account records, which are overwritten in place.
    pub in_place: Vec<Row>,
    /// The wrong rule `log=in-place` is in force, so accounts are overwritten without a log.
    pub without_log: bool,
}

/// A record on the disk. Its border and its text both show whether it is durable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Row {
    /// A log index, or the owner of an account.
    pub name: String,
    /// The term that wrote the record. It determines the colour.
    pub term: Option<u64>,
    /// The content of the record.
    pub content: String,
    pub state: RecordState,
    /// The state as text.
    pub state_label: String,
}

/// The view of a server's disk. `None` if the frame does not include that disk.
pub fn disk_view(frame: &Frame, id: ServerId, words: &Words) -> Option<DiskView> {
    let server = frame.server(id)?;
    let disk = server.disk.as_ref()?;
    let without_log = frame.rules.log == LogRule::InPlace;
    Some(DiskView {
        facts: speed(server, words).into_iter().chain(facts(disk, without_log, words)).collect(),
        log: log(disk, words),
        in_place: disk.accounts.iter().flat_map(|account| in_place(account, words)).collect(),
        without_log,
    })
}

/// A sentence about a slow or hanging disk. `None` at normal speed.
fn speed(server: &Server, words: &Words) -> Option<String> {
    match server.disk_speed {
        DiskSpeed::Usual => None,
        DiskSpeed::Slow(sync) => {
            let time = plain(labels::time_short(Time::ZERO + sync, words));
            Some(words.fill("disk.slow", &args([("time", time)])))
        }
        DiskSpeed::Hangs => Some(words.text("disk.hangs").to_string()),
    }
}

fn facts(disk: &Disk, without_log: bool, words: &Words) -> Vec<String> {
    let key = |name: &str| format!("disk.{name}");
    let mut facts = Vec::new();
    if !disk.has_identity {
        facts.push(words.text(&key("lost")).to_string());
    }
    let synced = match disk.synced {
        _ if without_log => "without-log",
        0 => "nothing-synced",
        _ => "synced-upto",
    };
    facts.push(words.fill(&key(synced), &args([("entry", plain(disk.synced))])));
    let vote = if disk.voted_for.is_some() { "vote" } else { "no-vote" };
    let state = if disk.vote_durable { RecordState::Synced } else { RecordState::Written };
    let vote_args = args([
        ("term", plain(disk.term)),
        ("candidate", plain(disk.voted_for.map(|id| id.to_string()).unwrap_or_default())),
        ("state", word(state_key(state))),
    ]);
    facts.push(words.fill(&key(vote), &vote_args));
    if disk.snapshot > 0 {
        facts.push(words.fill(&key("snapshot"), &args([("entry", plain(disk.snapshot))])));
    }
    if disk.earlier > 0 {
        facts.push(words.fill(&key("earlier"), &args([("count", plain(disk.earlier))])));
    }
    facts
}

fn log(disk: &Disk, words: &Words) -> Vec<Row> {
    let row = |record: &model::frame::Record| {
        let content = match record.state {
            RecordState::Synced | RecordState::Written => labels::entry(&record.entry, words),
            RecordState::Torn | RecordState::Damaged => words.text("disk.unreadable").to_string(),
        };
        Row {
            name: record.entry.index.to_string(),
            term: Some(record.entry.term),
            content,
            state: record.state,
            state_label: words.text(&state_key(record.state)).to_string(),
        }
    };
    disk.records.iter().map(row).collect()
}

/// Money and items are separate records, so a crash can leave only one of them on disk.
fn in_place(account: &InPlace, words: &Words) -> [Row; 2] {
    let items: Vec<String> = Goods::ALL.iter().map(|item| item_count_text(account, *item, words)).collect();
    let row = |content, is_durable: bool| {
        let state = if is_durable { RecordState::Synced } else { RecordState::Written };
        let state_label = words.text(&state_key(state)).to_string();
        Row { name: words.name(&account.owner), term: None, content, state, state_label }
    };
    [
        row(labels::money(account.money, words), account.money_durable),
        row(items.join(", "), account.items_durable),
    ]
}

fn item_count_text(account: &InPlace, item: Goods, words: &Words) -> String {
    let count = account.items.get(&item).copied().unwrap_or(0);
    let args = args([("item", word(format!("item.{}", item.name()))), ("count", plain(count))]);
    words.fill("disk.goods", &args)
}

fn state_key(state: RecordState) -> String {
    format!("record.{}", state.name())
}

/// The sync time, in milliseconds, of a disk that the user has slowed down.
const SLOW_MS: u32 = 1_000;

/// The actions on a server's disk.
pub fn actions(server: &Server) -> Vec<MenuAction> {
    let down = server.role == Role::Down;
    let nothing = server.disk.as_ref().is_none_or(|disk| disk.synced == 0);
    let item = MenuAction::unless;
    let id = server.id;
    let speeds = match server.disk_speed {
        DiskSpeed::Usual => vec![
            MenuAction::new("button.slow-disk", Command::SlowDisk { server: id, ms: Some(SLOW_MS) }),
            MenuAction::new("button.hang-disk", Command::SlowDisk { server: id, ms: None }),
        ],
        _ => vec![MenuAction::new("button.speed-up-disk", Command::SpeedUpDisk { server: id })],
    };
    let faults = [
        item(
            "button.tear",
            Command::Tear { server: id, index: None },
            down.then(|| Refusal::AlreadyDown.key()),
        ),
        item(
            "button.damage",
            Command::Damage { server: id, index: None },
            nothing.then(|| "disk.nothing-synced".to_string()),
        ),
    ];
    faults.into_iter().chain(speeds).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::frame;
    use model::frame::Record;
    use model::time::Span;

    fn record(index: u64, state: RecordState) -> Record {
        Record { entry: model::frame::Entry { index, ..frame().servers[0].log[0].clone() }, state }
    }

    fn disk(records: Vec<Record>) -> Disk {
        Disk {
            was_recovered: false,
            has_identity: true,
            term: 1,
            voted_for: None,
            vote_durable: true,
            snapshot: 0,
            synced: 1,
            records,
            earlier: 0,
            accounts: Vec::new(),
            tables: Default::default(),
        }
    }

    fn with_disk(disk: Disk) -> Frame {
        let mut frame = frame();
        frame.servers[0].disk = Some(disk);
        frame
    }

    #[test]
    fn records_show_their_state_and_bad_ones_are_unreadable() {
        let states = [RecordState::Synced, RecordState::Written, RecordState::Torn, RecordState::Damaged];
        let records = states.into_iter().zip(1..).map(|(state, index)| record(index, state)).collect();
        let frame = with_disk(disk(records));
        let found =
            disk_view(&frame, frame.servers[0].id, &crate::cluster::tests::keys()).expect("it is there");
        let state_label: Vec<&str> = found.log.iter().map(|row| row.state_label.as_str()).collect();
        assert_eq!(state_label, ["record.synced", "record.written", "record.torn", "record.damaged"]);
        let unreadable = found.log.iter().map(|row| row.content == "disk.unreadable").collect::<Vec<_>>();
        assert_eq!(unreadable, [false, false, true, true]);
        assert_eq!(
            disk_view(&frame, frame.servers[1].id, &crate::cluster::tests::keys()),
            None,
            "nobody looks at that one"
        );
    }

    #[test]
    fn in_place_account_has_two_separately_synced_records() {
        let account = InPlace {
            owner: "Cheolsu".to_string(),
            money: 90_000,
            money_durable: true,
            items: Default::default(),
            items_durable: false,
        };
        let frame = with_disk(Disk { accounts: vec![account], ..disk(Vec::new()) });
        let found =
            disk_view(&frame, frame.servers[0].id, &crate::cluster::tests::keys()).expect("it is there");
        let states: Vec<RecordState> = found.in_place.iter().map(|row| row.state).collect();
        assert_eq!(states, [RecordState::Synced, RecordState::Written]);
    }

    #[test]
    fn tear_needs_a_running_server_and_damage_needs_synced_records() {
        let mut server = with_disk(disk(Vec::new())).servers[0].clone();
        let possible = |server: &Server| -> Vec<bool> {
            actions(server).iter().take(2).map(|item| item.disabled_reason.is_none()).collect()
        };
        assert_eq!(possible(&server), [true, true]);
        server.role = Role::Down;
        assert_eq!(possible(&server), [false, true]);
        server.disk = Some(Disk { synced: 0, ..disk(Vec::new()) });
        assert_eq!(possible(&server), [false, false], "nor is there anything to be damaged");
    }

    #[test]
    fn slow_disk_is_reported_and_can_be_restored() {
        let offers = |speed| {
            let mut frame = with_disk(disk(Vec::new()));
            frame.servers[0].disk_speed = speed;
            let first = disk_view(&frame, frame.servers[0].id, &crate::cluster::tests::keys())
                .expect("it is there")
                .facts
                .remove(0);
            let actions = actions(&frame.servers[0]).into_iter().skip(2).map(|item| item.key);
            (first, actions.collect::<Vec<_>>())
        };
        let (slower, restore) = (["button.slow-disk", "button.hang-disk"], ["button.speed-up-disk"]);
        assert_eq!(offers(DiskSpeed::Usual), ("disk.synced-upto".to_string(), slower.to_vec()));
        assert_eq!(
            offers(DiskSpeed::Slow(Span::from_ms(1_000))),
            ("disk.slow".to_string(), restore.to_vec())
        );
        assert_eq!(offers(DiskSpeed::Hangs), ("disk.hangs".to_string(), restore.to_vec()));
    }
}
