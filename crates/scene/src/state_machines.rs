//! Figure 1 of the Raft paper: each server's log, and the state that it has computed from that. It is shown before terms
//! are taught, so it has only Cheolsu's orders and his account.
//!
//! ```text
//!                  log                               state
//! A  [sword ₩10,000 ✓] [shield ₩5,000 ✓]  →  [₩0   sword sold   shield refused]
//! B  [sword ₩10,000  ] [shield ₩5,000  ]     [₩10,000                         ]
//! ```

use model::frame::{Account, Entry, Frame, Role, Server};
use model::ids::ClientId;
use model::shop::Item;
use model::words::{Words, plain};

use crate::Scene;
use crate::cluster::{Face, ServerShape};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, rectangle};
use crate::graphics::tile::{Tile, corner_radius};
use crate::queries::is_refused;
use crate::role_diagram::Orientation;
use crate::text::labels::{args, money};

const SERVERS_MAX: usize = 5;

/// A longer log shows only its newest orders.
const ORDERS_MAX: usize = 3;

const GAP: f64 = 8.0;

struct Plan {
    size: Point,
    /// The horizontal middle of the servers.
    servers: f64,
    scale: f64,
    /// The left and the right edge of each part.
    log: [f64; 2],
    state: [f64; 2],
    /// The balance stands at this fraction of the state's height, and the results as far from its bottom.
    balance_y: f64,
    /// The results begin this far from the state's left edge.
    results_inset: f64,
    top: f64,
    row_height: f64,
    font: f64,
}

impl Plan {
    fn icon_size(&self) -> f64 {
        1.3 * self.font
    }
}

/// The plans have the proportions of the roles' figure, so the same orientation fits both.
const WIDE: Plan = Plan {
    size: Point::new(818.0, 340.0),
    servers: 30.0,
    scale: 0.54,
    log: [70.0, 400.0],
    state: [456.0, 812.0],
    balance_y: 0.5,
    results_inset: 104.0,
    top: 36.0,
    row_height: 60.0,
    font: 20.0,
};

const UPRIGHT: Plan = Plan {
    size: Point::new(400.0, 422.0),
    servers: 22.0,
    scale: 0.46,
    log: [46.0, 202.0],
    state: [224.0, 398.0],
    balance_y: 0.27,
    results_inset: 0.0,
    top: 42.0,
    row_height: 70.0,
    font: 16.0,
};

fn plan(orientation: Orientation) -> &'static Plan {
    match orientation {
        Orientation::Wide => &WIDE,
        Orientation::Upright => &UPRIGHT,
    }
}

pub(crate) fn size(orientation: Orientation) -> Point {
    plan(orientation).size
}

/// Any other cluster gets the logs.
pub(crate) fn can_show(frame: &Frame) -> bool {
    frame.servers.len() <= SERVERS_MAX && frame.recorded.is_none()
}

struct Row {
    orders: Vec<Order>,
    /// `None` while the server is down.
    account: Option<Account>,
}

#[derive(Clone, Copy)]
struct Order {
    item: Item,
    is_committed: bool,
    progress: Progress,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Progress {
    Stored,
    Sold,
    Refused,
}

impl Row {
    fn of(frame: &Frame, server: &Server) -> Row {
        let order = |entry: &Entry| {
            let progress = if server.role == Role::Down || entry.index > server.applied {
                Progress::Stored
            } else if is_refused(frame, server, entry) {
                Progress::Refused
            } else {
                Progress::Sold
            };
            Some(Order { item: entry.item?, is_committed: entry.index <= server.commit_index, progress })
        };
        let is_cheolsus = |entry: &&Entry| entry.client == Some(ClientId::of_customer(1));
        let mut orders: Vec<Order> = server.log.iter().filter(is_cheolsus).filter_map(order).collect();
        let account = frame.accounts.iter().find(|it| it.server == server.id && it.owner == "Cheolsu");
        Row { orders: orders.split_off(orders.len().saturating_sub(ORDERS_MAX)), account: account.cloned() }
    }
}

impl Order {
    fn name(self, words: &Words) -> &str {
        words.text(&format!("item-short.{}", self.item.name()))
    }

    fn result(self, words: &Words) -> Option<&str> {
        match self.progress {
            Progress::Stored => None,
            Progress::Sold => Some(words.text("state.sold")),
            Progress::Refused => Some(words.text("state.refused")),
        }
    }

    /// A log holds the order, and never its result. A narrow tile has the price above the item.
    fn paint(self, place: Rect, frame: &Frame, plan: &Plan, words: &Words) -> Shape {
        let price =
            Label::at(money(frame.prices.of(self.item), words), Point::default()).size(plan.font).bold();
        let content = if let Some(side_by_side) = self.beside_item(&price, place.width, plan) {
            side_by_side
        } else if price.width() <= place.width {
            let offset = Point::new(0.0, place.height / 5.0);
            vec![price.shape().at(offset.scaled(-1.0)), draw_item(self.item, offset, plan.icon_size())]
        } else {
            vec![draw_item(self.item, Point::default(), plan.icon_size())]
        };

        let tile = Tile { term: Some(1), is_committed: self.is_committed, ..Tile::default() };
        tile.with_content(place.width, place.height, content).at(place.center())
    }

    /// The item with its result. Without room for words, only a sold item appears.
    fn paint_result(self, place: Rect, plan: &Plan, words: &Words) -> Option<Shape> {
        let is_refused = self.progress == Progress::Refused;
        let label = Label::at(self.result(words)?, Point::default()).size(plan.font);
        let label = if is_refused { label.bold().class("alarm") } else { label };

        if let Some(content) = self.beside_item(&label, place.width, plan) {
            return Some(group("", content).at(place.center()));
        }
        if is_refused { None } else { Some(draw_item(self.item, place.center(), plan.icon_size())) }
    }

    /// The item and a label, around the origin. `None` if together they are wider than `room`.
    fn beside_item(self, label: &Label, room: f64, plan: &Plan) -> Option<Vec<Shape>> {
        let icon = plan.icon_size();
        if icon + GAP / 2.0 + label.width() > room {
            return None;
        }
        let icon_at = Point::new(-(label.width() + GAP) / 2.0, 0.0);
        Some(vec![draw_item(self.item, icon_at, icon), label.clone().shape().at(Point::new(icon / 2.0, 0.0))])
    }
}

pub(crate) fn draw(frame: &Frame, orientation: Orientation, words: &Words) -> Scene {
    let plan = plan(orientation);
    let rows: Vec<Row> = frame.servers.iter().map(|server| Row::of(frame, server)).collect();
    let columns = rows.iter().map(|row| row.orders.len()).fold(2, usize::max);

    let heading = |key, [left, right]: [f64; 2]| {
        Label::new(words.text(key), (left + right) / 2.0, plan.top / 2.0).size(plan.font).bold().shape()
    };
    let mut overlay = vec![heading("state.log", plan.log), heading("state.name", plan.state)];
    let mut servers = Vec::new();
    for (nth, (server, row)) in frame.servers.iter().zip(&rows).enumerate() {
        let y = plan.top + plan.row_height * (nth as f64 + 0.5);
        let shape = ServerShape::plain(frame, server, Point::new(plan.servers, y), plan.scale);
        servers.push(ServerShape { face: Face::Plain, queue: 0, inbox: 0, timer: None, ..shape });

        let area = |[left, right]: [f64; 2]| {
            Rect::around(Point::new((left + right) / 2.0, y), right - left, 0.76 * plan.row_height)
        };
        let mut shapes = log(row, area(plan.log), columns, frame, plan, words);
        shapes.extend(state(row, area(plan.state), columns, plan, words));
        overlay.push(group(if row.account.is_some() { "row" } else { "row down" }, shapes));
    }
    let overlay = vec![group("rows", overlay)];
    Scene { at: frame.at, width: plan.size.x, height: plan.size.y, servers, overlay, ..Scene::default() }
}

fn log(row: &Row, area: Rect, columns: usize, frame: &Frame, plan: &Plan, words: &Words) -> Vec<Shape> {
    let width = (area.width + GAP) / columns as f64;
    let cell = |nth: usize| {
        let place = Rect { left: area.left + width * nth as f64, width: width - GAP, ..area };
        match row.orders.get(nth) {
            Some(order) => order.paint(place, frame, plan, words),
            None => rectangle("no-op", place, corner_radius(place)),
        }
    };
    (0..columns).map(cell).collect()
}

/// The balance and the result of each order. An arrow leads there from the log once an order has been applied.
fn state(row: &Row, area: Rect, columns: usize, plan: &Plan, words: &Words) -> Vec<Shape> {
    let middle = area.center();
    let Some(account) = &row.account else {
        let down = Label::at(words.text("shop.down"), middle).size(plan.font).faint();
        return vec![rectangle("no-op", area, corner_radius(area)), down.shape()];
    };

    let mut shapes = vec![rectangle("cover", area, corner_radius(area))];
    if row.orders.iter().any(|order| order.progress != Progress::Stored) {
        let path = [plan.log[1] + GAP / 2.0, area.left - GAP / 2.0].map(|x| Point::new(x, middle.y));
        shapes.push(Arrow { kind: ArrowKind::Solid, path: path.into() }.shape());
    }

    let balance_at = area.at(0.0, plan.balance_y);
    let balance = Label::new(money(account.money, words), balance_at.x + 0.6 * plan.font, balance_at.y);
    shapes.push(balance.size(plan.font).anchor(Anchor::Start).bold().shape());

    let width = (area.width - plan.results_inset) / columns as f64;
    for (nth, order) in row.orders.iter().enumerate() {
        let x = area.left + plan.results_inset + width * (nth as f64 + 0.5);
        let place = Rect::around(Point::new(x, area.at(0.0, 1.0 - plan.balance_y).y), width, area.height);
        shapes.extend(order.paint_result(place, plan, words));
    }
    shapes
}

pub(crate) fn describe(frame: &Frame, words: &Words) -> Vec<String> {
    let of_server = |server: &Server| {
        let row = Row::of(frame, server);
        let orders: Vec<&str> = row.orders.iter().map(|order| order.name(words)).collect();
        let log = if orders.is_empty() { words.text("state.empty").to_string() } else { orders.join(", ") };
        let state = row.account.map_or(words.text("shop.down").to_string(), |account| {
            let results = row
                .orders
                .iter()
                .filter_map(|it| Some(format!("{} ({})", it.name(words), it.result(words)?)));
            Vec::from_iter([money(account.money, words)].into_iter().chain(results)).join(", ")
        });
        let values = [("server", plain(server.id)), ("log", plain(log)), ("state", plain(state))];
        words.fill("state.described", &args(values))
    };
    frame.servers.iter().map(of_server).collect()
}
