//! The stage of lessons 1 and 2, which show machines under load instead of a cluster. This module
//! positions the machines and draws the queue of customers. Its submodules add the latency curve and the
//! user's bet on the queue length.

use model::frame::{Frame, HostKind, Load, Point as Measured};
use model::ids::{ClientId, ServerId};
use model::words::{Words, plain};

use super::caption::{args, grouped};
use super::customer::{Mood, face};
use super::layout::{Layout, Machine, Room};
use super::machines::{self, duration};
use super::shape::{Shape, drawn, group, translate, units};
use super::{Point, Scene};

mod bet;
mod curve;

pub use bet::{answer, bets, ground, has_bets, nearest, takes_bets};
use curve::{Plot, curve, plot};

/// The arrangement of the stage, which depends on how long the queue is and where it forms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// A close-up with one large customer, for a load so light that no queue forms.
    Close,
    Line,
    /// A queue that reaches to the horizon.
    Endless,
    /// The queue is in front of the web servers.
    Outside,
    /// The queue is between the web servers and the database.
    Inside,
}

/// Up to this many users, requests hardly ever queue.
const FEW: u32 = 10_000;

/// A longer queue is drawn as a crowd, because the individual figures would be too small.
const COUNTED: u32 = 200;

impl View {
    pub fn of(frame: &Frame) -> Option<View> {
        let load = frame.load.as_ref()?;
        let queue = |kind| frame.hosts.iter().filter(move |host| host.kind == kind).map(|host| host.queue);
        let is_down = is_closed(frame);
        Some(match load.web_servers {
            0 if load.waiting > COUNTED || is_down && !has_balance(load) => View::Endless,
            0 if load.users <= FEW && !is_down => View::Close,
            0 => View::Line,
            _ if is_down || queue(HostKind::Database).sum::<u32>() > queue(HostKind::Web).sum() => {
                View::Inside
            }
            _ => View::Outside,
        })
    }
}

/// True if the last machine, which is the database or the only server, is down. No purchase can succeed
/// then.
fn is_closed(frame: &Frame) -> bool {
    frame.hosts.last().is_some_and(|host| !host.up)
}

/// True if the server can keep up with the load, so that the queue has a steady-state length.
fn has_balance(load: &Load) -> bool {
    load.service.as_ref().is_none_or(|service| load.users < service.users_max())
}

/// The measurement in progress, or else the last completed one.
fn measured(load: &Load) -> Option<&Measured> {
    load.point.as_ref().or(load.points.last())
}

/// The mean number of customers in the system, by Little's law. At least 1.
pub fn people(load: &Load) -> u32 {
    let mean = |point: &Measured| (u64::from(point.answered) * point.mean_us + 500_000) / 1_000_000;
    measured(load).map_or(1, |point| mean(point).max(1) as u32)
}

/// The measure of waiting that is shown beside a customer in place of the balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The response time, in microseconds.
    Time(u64),
    /// The number of people ahead in the queue.
    Line(u32),
    /// The shop is down.
    Forever,
}

impl Wait {
    pub fn of(frame: &Frame) -> Option<Wait> {
        let load = frame.load.as_ref()?;
        let last = load.p50_us.unwrap_or(0);
        Some(match load.web_servers {
            0 if has_balance(load) => Wait::Time(measured(load).map_or(last, |point| point.mean_us)),
            0 => Wait::Time(last),
            _ if is_closed(frame) => Wait::Forever,
            _ => Wait::Line(load.waiting),
        })
    }

    /// The label, the number and the unit to display.
    pub fn says(self, client: &str, words: &Words) -> [String; 3] {
        let (key, number) = match self {
            Wait::Time(us) => ("client.waits", duration(us, words)),
            Wait::Line(people) => ("client.in-line", grouped(people.into())),
            Wait::Forever => ("middle.closed", String::new()),
        };
        let end = number.find(|sign: char| !sign.is_ascii_digit() && !".,".contains(sign));
        let (number, unit) = number.split_at(end.unwrap_or(number.len()));
        let what = words.fill(key, &args([("client", plain(words.name(client)))]));
        [what, number.to_string(), unit.trim().to_string()]
    }
}

/// A figure in the queue.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Person {
    pub id: ClientId,
    /// The centre of the face.
    pub at: Point,
    pub scale: f64,
    pub mood: Mood,
}

/// The view model of the queue and the latency plot. The machines are separate.
#[derive(Clone, Debug, PartialEq)]
pub struct Shopfront {
    pub view: View,
    pub room: Room,
    pub people: Vec<Person>,
    /// Farthest row first, so that nearer rows are drawn on top.
    pub crowd: Vec<CrowdRow>,
    pub plot: Option<Plot>,
}

/// Positions the machines. `ids` is in frame order, with the database last.
pub fn place_machines(view: View, room: Room, is_upright: bool, ids: &[ServerId]) -> Vec<Machine> {
    let webs = ids.len() - 1;
    let place = |(nth, id): (usize, &ServerId)| {
        let along = (nth as f64 + 0.5) / webs.max(1) as f64;
        let (x, y, scale) = match (view, is_upright) {
            (View::Close, true) => (0.24, 0.25, 1.6),
            (View::Close, false) => (0.16, 0.22, 2.1),
            (View::Line, true) => (0.1, 0.14, 0.9),
            (View::Line, false) => (0.07, 0.15, 1.2),
            (View::Endless, true) => (0.5, 0.09, 0.62),
            (View::Endless, false) => (0.5, 0.1, 0.9),
            (_, true) if nth == webs => (0.5, 0.14, 0.95),
            (View::Inside, true) => (along, 0.89, 0.72),
            (_, true) => (along, 0.47, 0.72),
            (_, false) if nth == webs => (0.92, 0.5, 1.25),
            (View::Inside, false) => (0.06, along, 0.95),
            (_, false) => (0.7, along, 0.95),
        };
        let (right, down) = (Point::new(1.0, 0.0), Point::new(0.0, 1.0));
        let line = match (view, is_upright, nth == webs) {
            (View::Close | View::Line, ..) | (View::Inside, false, false) => right,
            (View::Inside, true, false) => Point::new(0.0, -1.0),
            (View::Endless, ..) | (_, true, _) => down,
            _ => Point::new(-1.0, 0.0),
        };
        Machine { id: *id, at: room.at(x, y), scale, line }
    };
    ids.iter().enumerate().map(place).collect()
}

pub fn shopfront(frame: &Frame, layout: &Layout) -> Option<Shopfront> {
    let (load, view, room) = (frame.load.as_ref()?, View::of(frame)?, layout.room);
    let is_down = is_closed(frame);
    let people = match view {
        View::Close => vec![Person {
            id: ClientId::of_customer(2),
            at: if layout.is_upright() { room.at(0.7, 0.27) } else { room.at(0.46, 0.24) },
            scale: if layout.is_upright() { 1.05 } else { 1.5 },
            mood: Mood::Happy,
        }],
        View::Line if is_down => Vec::new(),
        View::Line => line(layout, people(load)),
        View::Endless => Vec::new(),
        View::Outside | View::Inside => block(view, layout, load.waiting, is_down),
    };
    let plot = (load.web_servers == 0).then(|| plot(layout));
    let waiting = if is_down { u32::MAX } else { load.waiting };
    let crowd =
        plot.iter().filter(|_| view == View::Endless).flat_map(|plot| crowd(room, plot, waiting)).collect();
    Some(Shopfront { view, room, people, crowd, plot })
}

/// A grid of positions for the figures in a queue.
struct Rows {
    corner: Point,
    columns: u32,
    /// The distance between neighbours in a row. `deep` is the distance between rows.
    step: f64,
    deep: f64,
}

impl Rows {
    /// The grid with the largest cells, and at least six columns, that fits `count` figures. `depth` is
    /// a cell's height relative to its width.
    fn holding(count: u32, corner: Point, width: f64, height: f64, depth: f64) -> Rows {
        let rows = |columns: u32| Rows {
            corner,
            columns,
            step: width / f64::from(columns),
            deep: depth * width / f64::from(columns),
        };
        let fits = |rows: &Rows| rows.columns * (height / rows.deep) as u32 >= count;
        (6..).map(rows).find(fits).expect("smaller people fit")
    }

    fn at(&self, row: u32, column: u32) -> Point {
        let middle = |nth: u32| f64::from(nth) + 0.5;
        Point::new(self.corner.x + self.step * middle(column), self.corner.y + self.deep * middle(row))
    }

    /// The position of the `nth` figure. The queue reverses direction at the end of each row.
    fn place(&self, nth: u32) -> Point {
        let (row, column) = (nth / self.columns, nth % self.columns);
        self.at(row, if row.is_multiple_of(2) { column } else { self.columns - 1 - column })
    }

    fn person(&self, nth: u32, at: Point, mood: Mood) -> Person {
        Person { id: somebody(nth), at, scale: self.step / 66.0, mood }
    }
}

/// A customer id for the `nth` figure, chosen so that the two hairstyles alternate irregularly.
fn somebody(nth: u32) -> ClientId {
    ClientId::of_customer(1 + (nth * 7 % 5 % 2) as u8)
}

/// The minimum number of positions in the queue, and the highest possible bet.
pub const PLACES: u32 = 24;

fn rows(layout: &Layout, count: u32) -> Rows {
    let (room, left, height) = (
        layout.room,
        if layout.is_upright() { 0.2 } else { 0.15 },
        if layout.is_upright() { 0.52 } else { 0.42 },
    );
    Rows::holding(
        count.max(PLACES),
        room.at(left, 0.03),
        (1.0 - left) * room.width,
        height * room.height,
        1.5,
    )
}

fn line(layout: &Layout, count: u32) -> Vec<Person> {
    let mood = match count {
        0..=3 => Mood::Happy,
        4..=12 => Mood::Calm,
        _ => Mood::Waiting,
    };
    let rows = rows(layout, count);
    (0..count).map(|nth| rows.person(nth, rows.place(nth), mood)).collect()
}

/// With web servers, each figure represents this many waiting users.
const STANDS_FOR: u32 = 250;

/// The maximum number of figures with web servers. More would be too small.
const FACES: u32 = 60;

/// A row of a crowd that reaches to the horizon.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CrowdRow {
    /// The centre of the row's first face.
    pub at: Point,
    pub scale: f64,
    /// True if the queue is long enough to reach this row.
    pub is_there: bool,
}

/// The number of rows up to the horizon.
const CROWD_ROWS: i32 = 12;

/// The number of waiting users that each row of the crowd represents.
const ROW_OF: u32 = 18_000;

/// The size of each row relative to the one in front of it.
const FARTHER: f64 = 0.8;

/// The rows of the crowd for this many waiting users, farthest first.
fn crowd(room: Room, plot: &Plot, waiting: u32) -> Vec<CrowdRow> {
    let horizon = room.top + 0.15 * room.height;
    let first = (plot.top - horizon) * (1.0 - FARTHER) / (1.0 - FARTHER.powi(CROWD_ROWS));
    let row = |nth: i32| {
        let deep = first * FARTHER.powi(nth);
        let nearer = (first - deep * FARTHER) / (1.0 - FARTHER) - first;
        let scale = deep / 64.0;
        // Odd rows are offset by half a step.
        let aside = if nth % 2 == 0 { 0.0 } else { 35.0 * scale };
        CrowdRow {
            at: Point::new(room.left - aside, plot.top - 0.35 * first - nearer),
            scale,
            is_there: nth as u32 <= 1 + waiting / ROW_OF,
        }
    };
    (0..CROWD_ROWS).rev().map(row).collect()
}

fn block(view: View, layout: &Layout, waiting: u32, is_down: bool) -> Vec<Person> {
    let room = layout.room;
    let (from, to) = match (view, layout.is_upright()) {
        (View::Inside, true) => ((0.0, 0.29), (1.0, 0.78)),
        (_, true) => ((0.0, 0.6), (1.0, 1.04)),
        (View::Inside, false) => ((0.14, 0.0), (0.81, 1.0)),
        (_, false) => ((0.0, 0.0), (0.6, 1.0)),
    };
    let (corner, end) = (room.at(from.0, from.1), room.at(to.0, to.1));
    let rows = Rows::holding(FACES, corner, end.x - corner.x, end.y - corner.y, 1.25);
    let (mood, count) = match is_down {
        true => (Mood::Shocked, FACES),
        false => (Mood::Waiting, waiting.div_ceil(STANDS_FOR).min(FACES)),
    };
    let deep = ((end.y - corner.y) / rows.deep) as u32;
    let one = |nth: u32| {
        let at = match layout.is_upright() {
            true => rows.place(nth),
            // Fill columns from the right, next to the machine that the queue leads to.
            false => rows.at(nth % deep, rows.columns - 1 - nth / deep),
        };
        rows.person(nth, at, mood)
    };
    (0..count).map(one).collect()
}

fn person(person: &Person) -> Shape {
    let Person { id, at, scale, mood } = *person;
    let corner = Point::new(at.x - 52.0 * scale, at.y - 50.0 * scale);
    group("person", vec![face(id, mood, scale)]).with("transform", translate(corner))
}

/// Below this scale, a row is drawn as a line of dots instead of faces.
const FAR: f64 = 0.26;

/// Draws a row of the crowd across the whole area.
fn row(row: &CrowdRow, room: Room) -> Shape {
    let CrowdRow { at, scale, is_there } = *row;
    let step = 70.0 * scale;
    if !is_there {
        return group("far", Vec::new());
    }
    if scale < FAR {
        let heads = |class: &str, size: f64, lower: f64| {
            let path = format!(
                "M{} {} H{}",
                units(at.x),
                units(at.y + lower * scale),
                units(room.left + room.width)
            );
            drawn(class, &path)
                .with("stroke-width", format!("{:.2}", size * scale))
                .with("stroke-dasharray", format!("0 {step:.2}"))
        };
        return group("far", vec![heads("hairs", 64.0, -7.0), heads("faces", 50.0, 8.0)]);
    }
    let count = (room.width / step) as u32 + 2;
    let one = |nth: u32| {
        let at = Point::new(at.x + step * f64::from(nth), at.y);
        person(&Person { id: somebody(nth + (at.y as u32)), at, scale, mood: Mood::Waiting })
    };
    group("near", (0..count).map(one).collect())
}

pub fn paint(scene: &Scene, words: &Words) -> Vec<Shape> {
    let Some(shop) = &scene.shopfront else { return Vec::new() };
    let mut shapes = Vec::new();
    if let (View::Endless, Some(plot)) = (shop.view, shop.plot) {
        let Room { left, top, width, .. } = shop.room;
        let height = plot.top - top;
        let placed = |shape: Shape| {
            let corner = shape.with("x", units(left)).with("y", units(top));
            corner.with("width", units(width)).with("height", units(height))
        };
        shapes.push(placed(Shape::new("rect").class("trouble").with("rx", 18)));
        // A nested `<svg>` clips the crowd to the area.
        let part = [left, top, width, height].map(units).join(" ");
        let rows = shop.crowd.iter().map(|crowd| row(crowd, shop.room)).collect();
        shapes.push(placed(Shape::new("svg").with("viewBox", part)).holding(rows));
    }
    shapes.push(group("people", shop.people.iter().map(person).collect()));
    if let (Some(plot), Some(load)) = (&shop.plot, &scene.load) {
        let class = if shop.view == View::Endless { "plot left" } else { "plot" };
        shapes.push(group(class, curve(plot, load, words)));
    }
    shapes.extend(machines::titles(scene, words));
    vec![group("shopfront", shapes)]
}

#[cfg(test)]
mod tests {
    use super::super::tests::{one_machine, web_servers, words};
    use super::super::{Form, draw};
    use super::*;
    use model::frame::{Game, Service};
    use model::lesson::LessonId;
    use model::time::Time;

    /// A server near saturation: 950 purchases per second, with a mean response time of 20 ms.
    fn nearly_full() -> Frame {
        let mut frame = one_machine();
        let point = Measured {
            users: 95_000,
            web_servers: 0,
            ms: 10_000,
            arrived: 950,
            answered: 950,
            failed: 0,
            mean_us: 20_000,
            p50_us: 14_000,
            p99_us: 90_000,
        };
        let service = Service { think_time_us: 100_000_000, service_time_us: 1_000 };
        let load = frame.load.as_mut().expect("a machine under load");
        (load.point, load.service) = (Some(point), Some(service));
        frame
    }

    fn with_ending(name: &str) -> Frame {
        let game = Game {
            lesson: LessonId::SingleServer,
            endings: Vec::new(),
            switch: None,
            moves: Vec::new(),
            touch: Vec::new(),
            slider: None,
            commands: 1,
            last_command: Time::ZERO,
            waits: true,
            ending: Some(name.to_string()),
            percent: None,
            pauses: false,
        };
        Frame { game: Some(game), ..nearly_full() }
    }

    #[test]
    fn the_line_is_as_long_as_purchases_a_second_times_their_wait() {
        let frame = nearly_full();
        let shop = draw(&frame, &Layout::of(&frame, Form::Narrow)).shopfront.expect("a shop");
        assert_eq!((shop.view, shop.people.len()), (View::Line, 19));
        let wait = Wait::of(&frame).expect("a load");
        assert_eq!(wait.says("Cheolsu", &words("en")), ["Cheolsu waits", "20", "ms"]);
        assert_eq!(wait.says("Cheolsu", &words("ko")), ["철수가 기다린 시간", "20", "밀리초"]);
    }

    #[test]
    fn a_bet_is_answered_with_people_when_the_line_has_come() {
        let says =
            |bet, ending| answer(bet, &with_ending(ending), &words("en")).map(Option::unwrap_or_default);
        assert_eq!(says(3, "slow"), ["You bet on 3 in line. There are 19.", ""]);
        assert_eq!(says(17, "slow"), ["19. You knew it.", ""]);
        assert_eq!(says(3, "fine"), ["", "That’s your bet. Now let them in."]);
    }

    #[test]
    fn everybody_stands_in_the_picture_and_a_finger_finds_each_place() {
        let (mut queue, mut many) = (web_servers(), nearly_full());
        queue.load.as_mut().expect("a load").waiting = 24_000;
        many.load.as_mut().expect("a load").waiting = 90_000;
        for form in [Form::Home, Form::Wide, Form::Narrow] {
            for frame in [&nearly_full(), &queue, &many] {
                let layout = Layout::of(frame, form);
                let shop = draw(frame, &layout).shopfront.expect("a shop");
                let people = shop.people;
                assert!(people.len() >= 19 || shop.crowd.iter().filter(|row| row.is_there).count() == 7);
                // Only the centre must be inside, because a face at the edge may be half cut off.
                let is_seen =
                    |at: Point| (0.0..=layout.width).contains(&at.x) && (0.0..=layout.height).contains(&at.y);
                assert!(people.iter().all(|person| is_seen(person.at)), "{form:?}");
            }
            let layout = Layout::of(&nearly_full(), form);
            for place in 1..=PLACES {
                let at = rows(&layout, PLACES).place(place - 1);
                let ground = ground(&layout);
                let (x, y) = ((at.x - ground.left) / ground.width, (at.y - ground.top) / ground.height);
                assert!((0.0..1.0).contains(&x) && (0.0..1.0).contains(&y));
                assert_eq!(nearest(&layout, ground.at(x, y)), Some(place));
            }
        }
    }
}
