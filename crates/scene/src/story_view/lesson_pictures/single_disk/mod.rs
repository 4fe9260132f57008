//! The picture of lesson 3: a lone server's memory above its disk, with the balance and the items in matching columns.
//! The disk has the tables and, with a log, its newest trade. Arrows show what is written, and what a restart reads.
//!
//! ```text
//!  Cheolsu ◀ speech
//! [ A  memory      [balance] [items] ]
//!        │ write 1     │        │
//! ( [ log entry ]  [balance] [items] )
//! ```

mod paint;

use std::collections::BTreeMap;

use model::frame::{Disk, EntryKind, Frame, Record, RecordState, Server, Verdict};
use model::ids::Endpoint;
use model::promise::PromiseId;
use model::rules::LogRule;
use model::shop::Item;
use model::words::Words;

use super::parts::{SMALL_FONT, text};
use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::Arrangement;
use crate::graphics::geometry::{Point, Rect};
use crate::queries::{Mood, is_refused};
use crate::text::labels;

#[derive(Debug, PartialEq)]
struct Plan {
    size: Point,
    cheolsu: Point,
    /// The tip of his bubble.
    mouth: Point,
    memory: Rect,
    server: Point,
    scale: f64,
    /// The left end of the memory's name.
    title_x: f64,
    /// The cells of the balance and of the items in memory.
    cells: [Rect; 2],
    /// The place of the log's entry. The tables have its height.
    log: Rect,
    /// The side of the disk, between the middles of its lid and its bottom.
    drum: Rect,
    /// The type size of amounts.
    figures: f64,
    font: f64,
}

const WIDE: Plan = Plan {
    size: Point::new(600.0, 424.0),
    cheolsu: Point::new(18.0, 0.0),
    mouth: Point::new(112.0, 38.0),
    memory: Rect { left: 0.0, top: 92.0, width: 598.0, height: 106.0 },
    server: Point::new(60.0, 145.0),
    scale: 1.15,
    title_x: 114.0,
    cells: [
        Rect { left: 272.0, top: 105.0, width: 184.0, height: 80.0 },
        Rect { left: 466.0, top: 105.0, width: 118.0, height: 80.0 },
    ],
    log: Rect { left: 16.0, top: 298.0, width: 242.0, height: 80.0 },
    drum: Rect { left: 2.0, top: 270.0, width: 594.0, height: 134.0 },
    figures: 31.0,
    font: 19.5,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 252.0),
    cheolsu: Point::new(6.0, 0.0),
    mouth: Point::new(70.0, 24.0),
    memory: Rect { left: 0.0, top: 59.0, width: 400.0, height: 64.0 },
    server: Point::new(33.0, 91.0),
    scale: 0.72,
    title_x: 65.0,
    cells: [
        Rect { left: 188.0, top: 65.0, width: 122.0, height: 52.0 },
        Rect { left: 316.0, top: 65.0, width: 76.0, height: 52.0 },
    ],
    log: Rect { left: 8.0, top: 174.0, width: 172.0, height: 52.0 },
    drum: Rect { left: 2.0, top: 160.0, width: 396.0, height: 80.0 },
    figures: 20.0,
    font: SMALL_FONT,
};

impl Plan {
    fn of(is_wide: bool) -> &'static Plan {
        if is_wide { &WIDE } else { &PHONE }
    }

    /// The way of a request from Cheolsu to the server.
    fn errand(&self) -> [Point; 3] {
        let turn = Point::new(self.title_x + self.figures, self.memory.top - self.font);
        [self.mouth, turn, Point::new(self.server.x + 30.0 * self.scale, self.memory.top + self.font / 2.0)]
    }
}

pub(super) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = Plan::of(is_wide);
    let servers = frame.servers.iter().map(|server| (server.id, plan.server, plan.scale));
    Arrangement { size: plan.size, servers: servers.collect() }
}

/// Cheolsu's balance and items, or what a trade changes in them.
#[derive(Clone, Debug, PartialEq)]
struct Values {
    money: i64,
    items: Vec<(Item, i64)>,
}

impl Values {
    fn new(money: i64, items: &BTreeMap<Item, i64>) -> Values {
        Values {
            money,
            items: items.iter().map(|(item, count)| (*item, *count)).filter(|it| it.1 != 0).collect(),
        }
    }

    /// The balance and the items in words.
    fn describe(&self, words: &Words) -> [String; 2] {
        let item = |(item, count): &(Item, i64)| {
            format!("{count} × {}", words.text(&format!("item.{}", item.name())))
        };
        let items = match self.items.is_empty() {
            true => words.text("client.owns-nothing").to_string(),
            false => Vec::from_iter(self.items.iter().map(item)).join(", "),
        };
        [("balance", labels::money(self.money, words)), ("items", items)]
            .map(|(name, value)| format!("{} {value}", text(name, words)))
    }
}

/// The newest trade in the log.
#[derive(Clone, Debug, PartialEq)]
struct Logged {
    change: Values,
    state: RecordState,
    is_applied: bool,
    is_refused: bool,
    has_older: bool,
}

impl Logged {
    fn of(frame: &Frame, server: &Server, disk: &Disk) -> Option<Logged> {
        let mut trades =
            disk.tables.outgoing.iter().chain(&disk.records).filter(|record| record.entry.item.is_some());
        let Record { entry, state } = trades.next_back()?;
        let count = i64::from(entry.count?) * if entry.kind == EntryKind::Sell { -1 } else { 1 };
        Some(Logged {
            change: Values {
                money: -count * frame.prices.of(entry.item?),
                items: vec![(entry.item?, count)],
            },
            state: *state,
            is_applied: entry.index <= server.applied,
            is_refused: is_refused(frame, server, entry),
            has_older: trades.next().is_some(),
        })
    }

    fn caption(&self) -> &'static str {
        match self.state {
            RecordState::Torn => "log-torn",
            RecordState::Damaged => "log-damaged",
            _ if self.is_refused => "log-refused",
            _ if self.has_older => "log-newest",
            _ => "log-entry",
        }
    }
}

/// The state of one write to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Write {
    Next,
    Saving,
    Saved,
    /// The power has failed before it.
    Cut,
}

/// What passes between the memory and the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Flow {
    Nothing,
    /// The balance and the items are overwritten one after the other.
    InPlace([Write; 2]),
    ToLog(Write),
    /// A restart has loaded the tables.
    Recovery,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct SingleDisk {
    plan: &'static Plan,
    /// `None` while the server is down.
    memory: Option<Values>,
    /// Only what is durable.
    tables: Values,
    has_log: bool,
    logged: Option<Logged>,
    flow: Flow,
    was_recovered: bool,
    /// The key of Cheolsu's words.
    speech: Option<&'static str>,
}

impl SingleDisk {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let (frame, plan) = (shared.frame, Plan::of(shared.is_wide()));
        let (server, client) = (frame.servers.first()?, frame.clients.first()?);
        let disk = server.disk.as_ref()?;
        let memory = frame.accounts.iter().find(|account| account.owner == client.name);
        let memory = memory.map(|account| Values::new(account.money, &account.items));
        let has_log = frame.rules.log != LogRule::InPlace;
        let logged = if has_log { Logged::of(frame, server, disk) } else { None };

        let is_half = frame
            .promises
            .iter()
            .any(|it| (it.name, it.verdict) == (PromiseId::MoneyAndGoods, Verdict::Broken));
        let written = disk.accounts.iter().find(|account| account.owner == client.name);
        let flow = match (&memory, &logged, written) {
            _ if is_half && (disk.was_recovered || memory.is_none()) => {
                Flow::InPlace([Write::Saved, Write::Cut])
            }
            _ if disk.was_recovered => Flow::Recovery,
            (_, Some(Logged { state: RecordState::Written, .. }), _) => Flow::ToLog(Write::Saving),
            (_, Some(Logged { state: RecordState::Synced, .. }), _) => Flow::ToLog(Write::Saved),
            (Some(memory), _, Some(written)) => {
                let values = Values::new(written.money, &written.items);
                let write = |is_begun, is_durable| match (is_begun, is_durable) {
                    (false, _) => Write::Next,
                    (true, false) => Write::Saving,
                    (true, true) => Write::Saved,
                };
                Flow::InPlace([
                    write(memory.money == values.money, written.money_durable),
                    write(memory.items == values.items, written.items_durable),
                ])
            }
            _ => Flow::Nothing,
        };

        let mut cheolsu = shared.cheolsu_at(plan.cheolsu)?;
        let has_item = cheolsu.account.items.values().any(|count| *count > 0);
        let is_first_order = frame.game.is_some() && matches!(&client.requests[..], [only] if only.waiting);
        let speech = match cheolsu.mood {
            _ if shared.layout.form.is_comparison() => None,
            Mood::Shocked if is_half => Some("say.where-is-my-sword"),
            _ if !is_first_order || disk.was_recovered => None,
            _ if memory.is_some() => Some("say.one-sword"),
            _ => has_log.then_some("say.not-again"),
        };
        // A lesson's ending is about what has happened to the account, and its owner is shown it.
        if frame.has_ended() && cheolsu.mood == Mood::Waiting {
            cheolsu.mood = if has_item { Mood::Happy } else { Mood::Calm };
        }

        let packets = shared.messages(&[server.id], |packet, _| match packet.to {
            Endpoint::Server(_) => plan.errand().to_vec(),
            Endpoint::Client(_) => plan.errand().into_iter().rev().collect(),
        });
        let tables = Values::new(disk.tables.money, &disk.tables.items);
        let was_recovered = disk.was_recovered;
        let picture = SingleDisk { plan, memory, tables, has_log, logged, flow, was_recovered, speech };
        let cheolsu = ClientShape { shows_items: speech.is_none() && has_item, ..cheolsu };
        Some(shared.scene(Picture::SingleDisk(picture), cheolsu, packets))
    }
}
