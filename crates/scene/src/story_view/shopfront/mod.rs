//! The stage of lessons 1 and 2, which show machines under load instead of a cluster. This module
//! positions the machines and draws the queue of customers. Its submodules add the latency curve and the
//! user's bet on the queue length.

use model::frame::{Frame, Load, Point as Measured};
use model::ids::ClientId;
use model::words::{Words, plain};

use super::machines::{self, duration};
use crate::cluster::Scene;
use crate::cluster::customer::{Mood, face};
use crate::cluster::layout::Layout;
use crate::cluster::layout::shop::{ShopView, is_closed, is_stable};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, group, path_shape, translate, units};
use crate::text::labels::{args, grouped};

mod bet;
pub mod latency_curve;

pub use bet::{bet_area, bet_headline, bet_shapes, has_bets, nearest_position, takes_bets};
use latency_curve::{Plot, curve, plot};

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
            0 if is_stable(load) => Wait::Time(measured(load).map_or(last, |point| point.mean_us)),
            0 => Wait::Time(last),
            _ if is_closed(frame) => Wait::Forever,
            _ => Wait::Line(load.waiting),
        })
    }

    /// The label, the number and the unit to display.
    pub fn label_parts(self, client: &str, words: &Words) -> [String; 3] {
        let (key, number) = match self {
            Wait::Time(us) => ("client.waits", duration(us, words)),
            Wait::Line(people) => ("client.in-line", grouped(people.into())),
            Wait::Forever => ("center.closed", String::new()),
        };
        let end = number.find(|character: char| !character.is_ascii_digit() && !".,".contains(character));
        let (number, unit) = number.split_at(end.unwrap_or(number.len()));
        let label = words.fill(key, &args([("client", plain(words.name(client)))]));
        [label, number.to_string(), unit.trim().to_string()]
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
    pub view: ShopView,
    pub area: Rect,
    pub people: Vec<Person>,
    /// Farthest row first, so that nearer rows are drawn on top.
    pub crowd: Vec<CrowdRow>,
    pub plot: Option<Plot>,
}

pub fn shopfront(frame: &Frame, layout: &Layout) -> Option<Shopfront> {
    let (load, view, area) = (frame.load.as_ref()?, ShopView::of(frame)?, layout.area);
    let is_down = is_closed(frame);
    let people = match view {
        ShopView::CloseUp => vec![Person {
            id: ClientId::of_customer(2),
            at: if layout.is_portrait() { area.at(0.7, 0.27) } else { area.at(0.46, 0.24) },
            scale: if layout.is_portrait() { 1.05 } else { 1.5 },
            mood: Mood::Happy,
        }],
        ShopView::Line if is_down => Vec::new(),
        ShopView::Line => line(layout, people(load)),
        ShopView::Endless => Vec::new(),
        ShopView::AtWebServers | ShopView::AtDatabase => {
            web_server_queue(view, layout, load.waiting, is_down)
        }
    };
    let plot = (load.web_servers == 0).then(|| plot(layout));
    let waiting = if is_down { u32::MAX } else { load.waiting };
    let crowd = plot
        .iter()
        .filter(|_| view == ShopView::Endless)
        .flat_map(|plot| crowd(area, plot, waiting))
        .collect();
    Some(Shopfront { view, area, people, crowd, plot })
}

/// A grid of positions for the figures in a queue.
struct Rows {
    corner: Point,
    columns: u32,
    /// The distance between neighbours in a row. `deep` is the distance between rows.
    step: f64,
    row_depth: f64,
}

impl Rows {
    /// The grid with the largest cells, and at least six columns, that fits `count` figures. `depth` is
    /// a cell's height relative to its width.
    fn fitting(count: u32, corner: Point, width: f64, height: f64, depth: f64) -> Rows {
        let rows = |columns: u32| Rows {
            corner,
            columns,
            step: width / f64::from(columns),
            row_depth: depth * width / f64::from(columns),
        };
        let fits = |rows: &Rows| rows.columns * (height / rows.row_depth) as u32 >= count;
        (6..).map(rows).find(fits).expect("smaller people fit")
    }

    fn at(&self, row: u32, column: u32) -> Point {
        let middle = |nth: u32| f64::from(nth) + 0.5;
        Point::new(self.corner.x + self.step * middle(column), self.corner.y + self.row_depth * middle(row))
    }

    /// The position of the `nth` figure. The queue reverses direction at the end of each row.
    fn position(&self, nth: u32) -> Point {
        let (row, column) = (nth / self.columns, nth % self.columns);
        self.at(row, if row.is_multiple_of(2) { column } else { self.columns - 1 - column })
    }

    fn person(&self, nth: u32, at: Point, mood: Mood) -> Person {
        Person { id: figure_id(nth), at, scale: self.step / 66.0, mood }
    }
}

/// A customer id for the `nth` figure, chosen so that the two hairstyles alternate irregularly.
fn figure_id(nth: u32) -> ClientId {
    ClientId::of_customer(1 + (nth * 7 % 5 % 2) as u8)
}

/// The minimum number of positions in the queue, and the highest possible bet.
pub const QUEUE_POSITIONS: u32 = 24;

fn rows(layout: &Layout, count: u32) -> Rows {
    let (area, left, height) = (
        layout.area,
        if layout.is_portrait() { 0.2 } else { 0.15 },
        if layout.is_portrait() { 0.52 } else { 0.42 },
    );
    Rows::fitting(
        count.max(QUEUE_POSITIONS),
        area.at(left, 0.03),
        (1.0 - left) * area.width,
        height * area.height,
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
    (0..count).map(|nth| rows.person(nth, rows.position(nth), mood)).collect()
}

/// With web servers, each figure represents this many waiting users.
const USERS_PER_FIGURE: u32 = 250;

/// The maximum number of figures with web servers. More would be too small.
const MAX_FIGURES: u32 = 60;

/// A row of a crowd that reaches to the horizon.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CrowdRow {
    /// The centre of the row's first face.
    pub at: Point,
    pub scale: f64,
    /// True if the queue is long enough to reach this row.
    pub is_occupied: bool,
}

/// The number of rows up to the horizon.
const CROWD_ROWS: i32 = 12;

/// The number of waiting users that each row of the crowd represents.
const USERS_PER_ROW: u32 = 18_000;

/// The size of each row relative to the one in front of it.
const ROW_SHRINK_FACTOR: f64 = 0.8;

/// The rows of the crowd for this many waiting users, farthest first.
fn crowd(area: Rect, plot: &Plot, waiting: u32) -> Vec<CrowdRow> {
    let horizon = area.top + 0.15 * area.height;
    let first = (plot.top - horizon) * (1.0 - ROW_SHRINK_FACTOR) / (1.0 - ROW_SHRINK_FACTOR.powi(CROWD_ROWS));
    let row = |nth: i32| {
        let deep = first * ROW_SHRINK_FACTOR.powi(nth);
        let nearer = (first - deep * ROW_SHRINK_FACTOR) / (1.0 - ROW_SHRINK_FACTOR) - first;
        let scale = deep / 64.0;
        // Odd rows are offset by half a step.
        let offset = if nth % 2 == 0 { 0.0 } else { 35.0 * scale };
        CrowdRow {
            at: Point::new(area.left - offset, plot.top - 0.35 * first - nearer),
            scale,
            is_occupied: nth as u32 <= 1 + waiting / USERS_PER_ROW,
        }
    };
    (0..CROWD_ROWS).rev().map(row).collect()
}

fn web_server_queue(view: ShopView, layout: &Layout, waiting: u32, is_down: bool) -> Vec<Person> {
    let area = layout.area;
    let (from, to) = match (view, layout.is_portrait()) {
        (ShopView::AtDatabase, true) => ((0.0, 0.29), (1.0, 0.78)),
        (_, true) => ((0.0, 0.6), (1.0, 1.04)),
        (ShopView::AtDatabase, false) => ((0.14, 0.0), (0.81, 1.0)),
        (_, false) => ((0.0, 0.0), (0.6, 1.0)),
    };
    let (corner, end) = (area.at(from.0, from.1), area.at(to.0, to.1));
    let rows = Rows::fitting(MAX_FIGURES, corner, end.x - corner.x, end.y - corner.y, 1.25);
    let (mood, count) = match is_down {
        true => (Mood::Shocked, MAX_FIGURES),
        false => (Mood::Waiting, waiting.div_ceil(USERS_PER_FIGURE).min(MAX_FIGURES)),
    };
    let deep = ((end.y - corner.y) / rows.row_depth) as u32;
    let one = |nth: u32| {
        let at = match layout.is_portrait() {
            true => rows.position(nth),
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
const MIN_FACE_SCALE: f64 = 0.26;

/// Draws a row of the crowd across the whole area.
fn row(row: &CrowdRow, area: Rect) -> Shape {
    let CrowdRow { at, scale, is_occupied } = *row;
    let step = 70.0 * scale;
    if !is_occupied {
        return group("far", Vec::new());
    }
    if scale < MIN_FACE_SCALE {
        let heads = |class: &str, size: f64, lower: f64| {
            let path = format!(
                "M{} {} H{}",
                units(at.x),
                units(at.y + lower * scale),
                units(area.left + area.width)
            );
            path_shape(class, &path)
                .with("stroke-width", format!("{:.2}", size * scale))
                .with("stroke-dasharray", format!("0 {step:.2}"))
        };
        return group("far", vec![heads("hairs", 64.0, -7.0), heads("faces", 50.0, 8.0)]);
    }
    let count = (area.width / step) as u32 + 2;
    let one = |nth: u32| {
        let at = Point::new(at.x + step * f64::from(nth), at.y);
        person(&Person { id: figure_id(nth + (at.y as u32)), at, scale, mood: Mood::Waiting })
    };
    group("near", (0..count).map(one).collect())
}

pub fn paint(scene: &Scene, words: &Words) -> Vec<Shape> {
    let Some(shop) = &scene.shopfront else { return Vec::new() };
    let mut shapes = Vec::new();
    if let (ShopView::Endless, Some(plot)) = (shop.view, shop.plot) {
        let Rect { left, top, width, .. } = shop.area;
        let height = plot.top - top;
        let placed = |shape: Shape| {
            let corner = shape.with("x", units(left)).with("y", units(top));
            corner.with("width", units(width)).with("height", units(height))
        };
        shapes.push(placed(Shape::new("rect").class("overloaded").with("rx", 18)));
        // A nested `<svg>` clips the crowd to the area.
        let part = [left, top, width, height].map(units).join(" ");
        let rows = shop.crowd.iter().map(|crowd| row(crowd, shop.area)).collect();
        shapes.push(placed(Shape::new("svg").with("viewBox", part)).with_children(rows));
    }
    shapes.push(group("people", shop.people.iter().map(person).collect()));
    if let (Some(plot), Some(load)) = (&shop.plot, &scene.load) {
        let class = if shop.view == ShopView::Endless { "plot left" } else { "plot" };
        shapes.push(group(class, curve(plot, load, words)));
    }
    shapes.extend(machines::titles(scene, words));
    vec![group("shopfront", shapes)]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::Form;
    use crate::cluster::tests::{one_machine, web_servers, words};
    use crate::story_view::draw;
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
            part: model::wire::Part::Game,
            chapter: None,
            main_button: None,
            endings: Vec::new(),
            switch: None,
            moves: Vec::new(),
            touch: Vec::new(),
            slider: None,
            commands: 1,
            last_command: Time::ZERO,
            waits: true,
            ending: Some(name.to_string()),
            speed_percent: None,
            pauses: false,
        };
        Frame { game: Some(game), ..nearly_full() }
    }

    #[test]
    fn queue_length_follows_littles_law() {
        let frame = nearly_full();
        let shop = draw(&frame, &Layout::of(&frame, Form::Narrow)).shopfront.expect("a shop");
        assert_eq!((shop.view, shop.people.len()), (ShopView::Line, 19));
        let wait = Wait::of(&frame).expect("a load");
        assert_eq!(wait.label_parts("Cheolsu", &words("en")), ["Cheolsu waits", "20", "ms"]);
        assert_eq!(wait.label_parts("Cheolsu", &words("ko")), ["철수가 기다린 시간", "20", "ms"]);
    }

    #[test]
    fn bet_is_compared_with_the_final_queue_length() {
        let texts = |bet, ending| {
            bet_headline(bet, &with_ending(ending), &words("en")).map(Option::unwrap_or_default)
        };
        assert_eq!(texts(3, "slow"), ["You guessed 3, and 19 are waiting.", ""]);
        assert_eq!(texts(17, "slow"), ["Good guess: 19 are waiting.", ""]);
        assert_eq!(texts(3, "fine"), ["", "You have made your guess. Now add customers."]);
    }

    #[test]
    fn figures_are_visible_and_every_position_can_be_tapped() {
        let (mut queue, mut many) = (web_servers(), nearly_full());
        queue.load.as_mut().expect("a load").waiting = 24_000;
        many.load.as_mut().expect("a load").waiting = 90_000;
        for form in [Form::Wide, Form::Narrow] {
            for frame in [&nearly_full(), &queue, &many] {
                let layout = Layout::of(frame, form);
                let shop = draw(frame, &layout).shopfront.expect("a shop");
                let people = shop.people;
                assert!(people.len() >= 19 || shop.crowd.iter().filter(|row| row.is_occupied).count() == 7);
                // Only the centre must be inside, because a face at the edge may be half cut off.
                let is_seen =
                    |at: Point| (0.0..=layout.width).contains(&at.x) && (0.0..=layout.height).contains(&at.y);
                assert!(people.iter().all(|person| is_seen(person.at)), "{form:?}");
            }
            let layout = Layout::of(&nearly_full(), form);
            for position in 1..=QUEUE_POSITIONS {
                let at = rows(&layout, QUEUE_POSITIONS).position(position - 1);
                let bet_area = bet_area(&layout);
                let (x, y) =
                    ((at.x - bet_area.left) / bet_area.width, (at.y - bet_area.top) / bet_area.height);
                assert!((0.0..1.0).contains(&x) && (0.0..1.0).contains(&y));
                assert_eq!(nearest_position(&layout, bet_area.at(x, y)), Some(position));
            }
        }
    }
}
