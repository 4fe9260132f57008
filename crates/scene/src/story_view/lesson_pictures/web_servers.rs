//! The picture of lesson 2: a lane before each web server, and a funnel from all of them to the database. Red marks
//! the bottleneck.

use model::frame::{Frame, Host, HostKind};
use model::ids::{Endpoint, ServerId};
use model::rules::WebState;
use model::words::{Args, Words, plain};

use super::lane::{self, Lane, Look};
use super::machines::MachineShape;
use super::parts::{SMALL_FONT, alarm, counted, label, saying, saying_at, text, thousands};
use super::{Picture, Shared, is_broad};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::Arrangement;
use crate::cluster::server_paint::SERVER_HALF_SIZE;
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, FONT, Label};
use crate::graphics::shape::{Shape, group, line, path_shape};
use crate::queries::is_closed;
use crate::text::description::labelled;
use crate::text::labels::{args, grouped, title};

/// The orders in a pile. A queue shows from half a pile on.
const PILE: u32 = 2_000;

/// The rows that the game fills. More web servers get narrower rows.
const ROWS: usize = 4;

/// The places in a web server's lane. A narrow lane also holds the count, so it has fewer.
const LANE_PLACES: usize = 5;
const NARROW_LANE_PLACES: usize = 2;

/// The places of the funnel stand in this many columns, of one, two, three and four.
const FUNNEL_COLUMNS: u8 = 4;

#[derive(Debug, PartialEq)]
struct Plan {
    size: Point,
    cheolsu: Point,
    /// The tip of his bubble.
    mouth: Point,
    /// Where the lanes begin beside him, his bubble is above him.
    is_bubble_above: bool,
    /// The left end of the lanes, and the middle of the web servers.
    entrance: f64,
    column: f64,
    /// The top of the first web server, and the bottom of the last.
    top: f64,
    bottom: f64,
    web_scale: f64,
    lane_width: f64,
    tile: f64,
    database: Point,
    database_scale: f64,
    /// The funnel's place next to the database.
    head: Point,
    web_title: Point,
    database_title: Point,
    database_count: Point,
    database_anchor: Anchor,
    /// The middle of the large rates of orders and of sales, and their type size. A phone has a line for them instead.
    rates: Option<([Point; 2], f64)>,
    font: f64,
}

/// The game has the whole width, with a rate at each end.
const BROAD: Plan = Plan {
    size: Point::new(930.0, 416.0),
    cheolsu: Point::new(32.0, 96.0),
    mouth: Point::new(74.0, 94.0),
    is_bubble_above: true,
    entrance: 180.0,
    column: 408.0,
    top: 56.0,
    bottom: 412.0,
    web_scale: 0.95,
    lane_width: 44.0,
    tile: 33.0,
    database: Point::new(696.0, 234.0),
    database_scale: 1.8,
    head: Point::new(608.0, 234.0),
    web_title: Point::new(408.0, 12.0),
    database_title: Point::new(696.0, 100.0),
    database_count: Point::new(696.0, 346.0),
    database_anchor: Anchor::Middle,
    rates: Some(([Point::new(74.0, 228.0), Point::new(852.0, 228.0)], 52.0)),
    font: 20.5,
};

const WIDE: Plan = Plan {
    size: Point::new(690.0, 400.0),
    cheolsu: Point::new(6.0, 4.0),
    mouth: Point::new(100.0, 24.0),
    is_bubble_above: false,
    entrance: 160.0,
    column: 358.0,
    top: 64.0,
    bottom: 390.0,
    web_scale: 1.0,
    lane_width: 44.0,
    tile: 30.0,
    database: Point::new(622.0, 227.0),
    database_scale: 1.79,
    head: Point::new(534.0, 227.0),
    web_title: Point::new(358.0, 20.0),
    database_title: Point::new(622.0, 106.0),
    database_count: Point::new(622.0, 328.0),
    database_anchor: Anchor::Middle,
    rates: Some(([Point::new(70.0, 205.0), Point::new(622.0, 28.0)], 34.0)),
    font: FONT,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 378.0),
    cheolsu: Point::new(4.0, 4.0),
    mouth: Point::new(66.0, 20.0),
    is_bubble_above: false,
    entrance: 17.0,
    column: 166.0,
    top: 92.0,
    bottom: 329.0,
    web_scale: 0.71,
    lane_width: 32.0,
    tile: 22.0,
    database: Point::new(354.0, 210.5),
    database_scale: 1.21,
    head: Point::new(295.0, 210.5),
    web_title: Point::new(182.0, 54.0),
    database_title: Point::new(398.0, 112.0),
    database_count: Point::new(398.0, 290.0),
    database_anchor: Anchor::End,
    rates: None,
    font: SMALL_FONT,
};

fn plan(frame: &Frame, is_wide: bool) -> &'static Plan {
    match is_wide {
        true if is_broad(frame) => &BROAD,
        true => &WIDE,
        false => &PHONE,
    }
}

impl Plan {
    fn bubble(&self, said: &str) -> Shape {
        match self.is_bubble_above {
            true => saying_at(said, self.mouth, -1.0, self.font, false),
            false => saying(said, self.mouth, self.font, false),
        }
    }

    /// The scale of each of this many web servers.
    fn scale(&self, servers: usize) -> f64 {
        let pitch = (self.bottom - self.top) / servers.max(ROWS) as f64;
        self.web_scale.min((100.0 * 0.9 * pitch / (2.0 * SERVER_HALF_SIZE)).round() / 100.0)
    }

    /// The middle of the `nth` of this many web servers.
    fn row(&self, nth: usize, servers: usize) -> Point {
        let half = SERVER_HALF_SIZE * self.scale(servers);
        let along = nth as f64 / (servers.max(ROWS) - 1) as f64;
        Point::new(self.column, self.top + half + along * (self.bottom - self.top - 2.0 * half))
    }

    fn lane(&self, nth: usize, servers: usize) -> Lane {
        let at = self.row(nth, servers);
        let half = SERVER_HALF_SIZE * self.scale(servers);
        let width = self.lane_width.min(1.9 * half);
        let tile = self.tile.min(0.8 * width);
        let places = if servers > ROWS { NARROW_LANE_PLACES } else { LANE_PLACES };
        Lane::straight(self.entrance, Point::new(at.x - half - 0.9 * tile, at.y), places, width, tile)
    }

    /// The first is next to the database.
    fn funnel_places(&self) -> Vec<Point> {
        let across = 1.17 * self.tile;
        let down = 1.27 * self.tile;
        let column = |nth: u8| {
            let x = self.head.x - across * f64::from(nth);
            let top = self.head.y - down * f64::from(nth) / 2.0;
            (0..=nth).map(move |row| Point::new(x, top + down * f64::from(row)))
        };
        (0..FUNNEL_COLUMNS).flat_map(column).collect()
    }

    /// A smooth curve from this height beside the web servers to that height at the database.
    fn curve(&self, from: f64, to: f64) -> Vec<Point> {
        let left = self.column + 20.0 * self.web_scale;
        let right = self.database.x - 24.0 * self.database_scale;
        let point = |along: f64| {
            Point::new(
                left + along * (right - left),
                from + (to - from) * along * along * (3.0 - 2.0 * along),
            )
        };
        (0..=24).map(|step| point(f64::from(step) / 24.0)).collect()
    }

    /// The point that is this many lines of labels lower.
    fn below(&self, at: Point, lines: f64) -> Point {
        Point::new(at.x, at.y + 1.2 * self.font * lines)
    }

    fn funnel(&self, servers: usize) -> Shape {
        let half = 0.65 * SERVER_HALF_SIZE * self.scale(servers);
        let mouth = 14.0 * self.database_scale;
        let (top, bottom) = (self.row(0, servers).y - half, self.row(servers - 1, servers).y + half);
        let mut outline = vec![Point::new(self.column, top)];
        outline.extend(self.curve(top, self.database.y - mouth));
        outline.extend(self.curve(bottom, self.database.y + mouth).into_iter().rev());
        outline.push(Point::new(self.column, bottom));
        path_shape("lane-ground", &line(&outline))
    }
}

pub(super) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = plan(frame, is_wide);
    let webs = frame.hosts.len().saturating_sub(1);
    let place = |(nth, host): (usize, &Host)| match host.kind {
        HostKind::Web => (host.id, plan.row(nth, webs), plan.scale(webs)),
        _ => (host.id, plan.database, plan.database_scale),
    };
    Arrangement { size: plan.size, servers: frame.hosts.iter().enumerate().map(place).collect() }
}

/// The orders that wait at a machine, or that were lost with it.
fn orders(host: &Host) -> u32 {
    host.crash.map_or(host.queue, |crash| crash.lost)
}

fn has_queue(host: &Host) -> bool {
    lane::piles(host.queue, PILE) > 0
}

/// The orders and the sales per second. The game has round ones, and otherwise two digits are more than chance.
fn rates(frame: &Frame) -> Option<[u32; 2]> {
    let rounded = |rate: u32| {
        let unit = 10_u32.pow(rate.checked_ilog10().unwrap_or(0).saturating_sub(1));
        if frame.game.is_some() { thousands(rate) } else { (rate + unit / 2) / unit * unit }
    };
    let load = frame.load.as_ref()?;
    // The measured rate takes two seconds to fall.
    Some([rounded(load.arrived), if is_closed(frame) { 0 } else { rounded(load.answered) }])
}

/// The figures that the lesson's texts quote.
pub(crate) fn text_args(frame: &Frame) -> Args {
    let [orders, sales] = rates(frame).unwrap_or_default().map(|rate| plain(grouped(rate.into())));
    args([("orders", orders), ("sales", sales)])
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct WebServers {
    plan: &'static Plan,
    webs: Vec<Host>,
    database: Host,
    orders_per_second: u32,
    sales_per_second: u32,
    /// False under the wrong rule that keeps the accounts in the web servers.
    is_stateless: bool,
    is_closed: bool,
    /// A web server has crashed, and the others have taken over. The database's queue is no longer the subject.
    has_survived: bool,
}

impl WebServers {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let plan = plan(frame, shared.is_wide());
        let [orders_per_second, sales_per_second] = rates(frame)?;
        let (database, webs) = frame.hosts.split_last()?;
        let named = named_machine(frame);
        let machine = |host: &Host| {
            Some(MachineShape {
                host: host.clone(),
                at: shared.layout.at(Endpoint::Server(host.id))?,
                scale: shared.layout.scale_of(host.id),
                // In the game, the queues say who is busy.
                level: if frame.game.is_some() && host.kind == HostKind::Web {
                    0
                } else {
                    host.cpu.max(host.disk)
                },
                is_named: named == Some(host.id),
            })
        };
        let machines = frame.hosts.iter().filter_map(machine).collect();
        // The game is about the crowd, and the challenge also takes Cheolsu's own orders.
        let cheolsu = match frame.game {
            Some(_) => ClientShape { shows_items: false, ..shared.cheolsu_at(plan.cheolsu)? },
            None => shared.cheolsu()?,
        };
        let hand = Point::new(plan.entrance, cheolsu.seat.anchor.y);
        let ids: Vec<_> = webs.iter().map(|web| web.id).collect();
        let packets = shared.messages(&ids, |packet, nth| {
            let lane = plan.lane(nth, webs.len());
            match packet.to {
                Endpoint::Server(_) => vec![hand, lane.entrance(), lane.places[0]],
                Endpoint::Client(_) => vec![lane.places[0], lane.entrance(), hand],
            }
        });
        let picture = WebServers {
            plan,
            webs: webs.to_vec(),
            database: database.clone(),
            orders_per_second,
            sales_per_second,
            is_stateless: frame.rules.web_state == WebState::None,
            is_closed: is_closed(frame),
            has_survived: frame
                .game
                .as_ref()
                .is_some_and(|game| game.ending.as_deref() == Some("web-server")),
        };
        Some(Scene { machines, ..shared.scene(Picture::WebServers(picture), cheolsu, packets) })
    }

    pub(super) fn describe(&self, words: &Words) -> Vec<String> {
        let rates = [(self.orders_per_second, "orders-a-second"), (self.sales_per_second, "sales-a-second")];
        let count = self.webs.len() as u32;
        let [webs, database] = self.storage();
        let mut sentences = vec![
            rates.map(|(rate, name)| counted(name, rate, words)).join(", ") + ".",
            labelled(&counted("web-servers", count, words), &[counted(webs, count, words)]),
            labelled(text("database", words), &[text(database, words).to_string()]),
        ];
        for host in self.webs.iter().chain([&self.database]) {
            let mut labels =
                vec![words.text(if host.up { "machine-state.up" } else { "machine-state.down" }).into()];
            if lane::piles(orders(host), PILE) > 0 {
                labels.push(counted(
                    if host.up { "waiting" } else { "lost" },
                    thousands(orders(host)),
                    words,
                ));
            }
            if self.is_bottleneck(host) {
                labels.push(text("bottleneck", words).into());
            }
            sentences.push(labelled(&title(host.id, words), &labels));
        }
        sentences
    }

    fn is_bottleneck(&self, host: &Host) -> bool {
        has_queue(host) && (host.id == self.database.id || !has_queue(&self.database))
    }

    /// The names of the texts that say what the web servers and the database store.
    fn storage(&self) -> [&'static str; 2] {
        if self.is_stateless { ["no-data", "all-data"] } else { ["own-data", "unused"] }
    }

    pub(super) fn paint(&self, words: &Words) -> Vec<Shape> {
        let lanes = self.webs.iter().enumerate().map(|(nth, web)| self.lane(nth, web, words));
        let speech = self.is_closed.then(|| self.plan.bubble(words.text("say.closed")));
        vec![
            self.funnel(words),
            group("lanes", lanes.collect()),
            group("", self.titles(words).into_iter().chain(self.rates(words)).map(Label::shape).collect()),
            group("", speech.into_iter().collect()),
        ]
    }

    fn funnel(&self, words: &Words) -> Shape {
        let plan = self.plan;
        let database = &self.database;
        let mut places = plan.funnel_places();
        places.truncate(lane::piles(orders(database), PILE));
        let flow = |(nth, web): (usize, &Host)| {
            let mut way = plan.curve(plan.row(nth, self.webs.len()).y, plan.database.y);
            let is_blocked = |at: &Point| places.iter().any(|tile| tile.distance(*at) < 0.8 * plan.tile);
            way.truncate(way.iter().position(is_blocked).unwrap_or(way.len()));
            lane::dots(&way, if self.is_stateless { web.users } else { 0 })
        };
        let look = if database.up { Look::Pile } else { Look::Lost };
        let tiles = places.iter().map(|at| lane::tile(look, plan.tile).at(*at));
        let line = |text: &str, nth| {
            label(text, plan.below(plan.database_count, nth))
                .size(plan.font)
                .anchor(plan.database_anchor)
                .class("alarm")
        };
        let (class, labels) = match orders(database) {
            0 if !database.up => ("unlit", Vec::new()),
            lost if !database.up => {
                ("unlit", vec![line(&counted("lost", thousands(lost), words), 0.0).bold()])
            }
            waiting if has_queue(database) => {
                let count = counted("waiting", thousands(waiting), words);
                match self.has_survived {
                    true => ("jammed recedes", vec![line(&count, 0.0).faint()]),
                    false => ("jammed", vec![line(text("bottleneck", words), 0.0).bold(), line(&count, 1.0)]),
                }
            }
            _ => ("", Vec::new()),
        };
        let flows = group("", self.webs.iter().enumerate().map(flow).collect());
        let labels = group("", labels.into_iter().map(Label::shape).collect());
        group(class, vec![plan.funnel(self.webs.len()), flows, group("tiles", tiles.collect()), labels])
    }

    fn lane(&self, nth: usize, web: &Host, words: &Words) -> Shape {
        let plan = self.plan;
        let lane = self.plan.lane(nth, self.webs.len());
        let tiles = lane::piles(orders(web), PILE);
        let is_narrow = self.webs.len() > ROWS;
        let is_bottleneck = self.is_bottleneck(web);
        let head = lane.places[0];
        let mut labels = Vec::new();
        if tiles > 0 {
            let count = match is_narrow {
                true => {
                    Label::new(grouped(orders(web).into()), plan.entrance - 6.0, head.y).anchor(Anchor::Start)
                }
                false => {
                    let count =
                        counted(if web.up { "waiting" } else { "lost" }, thousands(orders(web)), words);
                    Label::new(count, head.x + lane.tile / 2.0, head.y + lane.width / 2.0 + 0.75 * plan.font)
                        .anchor(Anchor::End)
                }
            };
            labels.push(if is_bottleneck || !web.up { alarm(count) } else { count.faint() });
        }
        // A second line has room only above a free row.
        if is_bottleneck && nth + 1 == self.webs.len() && nth + 1 < ROWS {
            let at = Point::new(head.x + lane.tile / 2.0, head.y + lane.width / 2.0 + 0.75 * plan.font);
            labels.push(
                label(text("bottleneck", words), plan.below(at, 1.0)).anchor(Anchor::End).class("alarm"),
            );
        }
        let shapes = vec![
            lane.floor(),
            lane::dots(lane.way_to_end_of(tiles), if is_narrow && tiles > 0 { 0 } else { web.users }),
            group(
                "tiles",
                if web.up { lane.advancing(Look::Pile, tiles) } else { lane.standing(Look::Lost, tiles) },
            ),
            group("", labels.into_iter().map(|label| label.size(plan.font).shape()).collect()),
        ];
        let class = match web.up {
            false => "unlit",
            true if is_bottleneck => "jammed",
            true => "",
        };
        group(class, shapes)
    }

    fn titles(&self, words: &Words) -> [Label; 4] {
        let plan = self.plan;
        let count = self.webs.len() as u32;
        let [webs, database] = self.storage();
        let of_database = |name, nth| {
            label(text(name, words), plan.below(plan.database_title, nth)).anchor(plan.database_anchor)
        };
        [
            label(counted("web-servers", count, words), plan.web_title).size(plan.font).bold(),
            label(counted(webs, count, words), plan.below(plan.web_title, 1.0)).size(plan.font).faint(),
            of_database("database", 0.0).size(plan.font).bold(),
            of_database(database, 1.0).size(plan.font).faint(),
        ]
    }

    fn rates(&self, words: &Words) -> Vec<Label> {
        let plan = self.plan;
        let toned = |sales: Label| if self.sales_per_second == 0 { alarm(sales) } else { sales };
        let Some(([orders, sales], font)) = plan.rates else {
            let rate = |name, rate: u32, x| Label::new(counted(name, rate, words), x, 364.0).bold();
            return vec![
                rate("orders-a-second", self.orders_per_second, 4.0).anchor(Anchor::Start),
                toned(rate("sales-a-second", self.sales_per_second, 398.0).anchor(Anchor::End)),
            ];
        };
        let number = |rate: u32, at| label(grouped(rate.into()), at).size(font).bold();
        let unit = |name, at: Point, line| {
            label(text(name, words), plan.below(Point::new(at.x, at.y + 0.8 * font), line))
                .size(plan.font)
                .faint()
        };
        let mut labels = vec![
            number(self.orders_per_second, orders),
            unit("orders-unit", orders, 0.0),
            toned(number(self.sales_per_second, sales)),
            unit("sales-unit", sales, 0.0),
        ];
        // With a queue before it, the database sells all that it can.
        let is_as_before = self.has_survived && has_queue(&self.database);
        labels.extend(is_as_before.then(|| unit("as-before", sales, 1.1).bold().class("good-news")));
        labels
    }
}

/// The machine that the game's main button acts on.
fn named_machine(frame: &Frame) -> Option<ServerId> {
    let game = frame.game.as_ref()?;
    let main = game.main_button.as_ref()?.name()?;
    game.touch.iter().find(|(_, name)| name == main).map(|(id, _)| *id)
}
