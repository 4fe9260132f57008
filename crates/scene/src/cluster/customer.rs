//! Draws the customers on the stage: face, balance, items and speech bubble. A customer's mood is the
//! first visible sign of a broken promise. The timeline and the site's thumbnails reuse the faces.

use model::frame::{Answer, Client, ClientAccount, EntryKind, Frame, Request};
use model::ids::{ClientId, Endpoint};
use model::promise::PromiseId;
use model::shop::{Item, Owner};
use model::words::Words;

use super::account_view::{ViewShape, view_shape};
use super::bubble::{bubble, bubble_half_width, side_bubble};
use super::layout::{CustomerStyle, Layout, Seat};
use super::queries::is_closed;
use super::speech::{Speech, message_of};
use crate::Scene;
use crate::graphics::geometry::Point;
use crate::graphics::items::draw_item;
use crate::graphics::shape::{Shape, circle, group, path_shape, rounded_square, text, translate, units};
use crate::text::labels;
use crate::text::promises::worst;

#[derive(Clone, Debug, PartialEq)]
pub struct ClientShape {
    pub id: ClientId,
    pub seat: Seat,
    pub name: String,
    pub mood: Mood,
    pub account: ClientAccount,
    /// Newest first.
    pub requests: Vec<Request>,
    pub loses_next_answer: bool,
    /// The result of the customer's last read, if any.
    pub view: Option<ViewShape>,
    pub speech: Option<Speech>,
    /// False in the first lesson, which is not about money.
    pub shows_balance: bool,
    /// True if the balance may be outdated, because the newest request has had no reply.
    pub is_unsure: bool,
    /// True if the current line of an episode is not about the customer.
    pub is_dimmed: bool,
}

/// Customers look impatient when the median response time exceeds this many microseconds.
const ACCEPTABLE_WAIT_US: u64 = 500_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mood {
    Calm,
    Waiting,
    Happy,
    Shocked,
}

impl Mood {
    pub(crate) fn of(frame: &Frame, client: &Client) -> Mood {
        let is_closed = is_closed(frame)
            || worst(&frame.promises).is_some_and(|promise| promise.name == PromiseId::ServesAgain);
        let is_slow = frame.load.as_ref().is_some_and(|load| load.p50_us > Some(ACCEPTABLE_WAIT_US));
        // The customer may be waiting for any request, not only the newest.
        let is_open = |request: &Request| request.waiting || request.answer == Some(Answer::Unknown);
        let has_stale_stock = client.last_stock.is_some()
            && worst(&frame.promises).is_some_and(|promise| promise.name == PromiseId::LatestIsLatest);
        match client.requests.first() {
            _ if has_stale_stock => Mood::Shocked,
            _ if client.account.has_violation || client.account.money < 0 || is_closed => Mood::Shocked,
            _ if is_slow || client.requests.iter().any(is_open) => Mood::Waiting,
            Some(Request { answer: Some(Answer::Done), .. }) => Mood::Happy,
            _ => Mood::Calm,
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Mood::Calm => "calm",
            Mood::Waiting => "waiting",
            Mood::Happy => "happy",
            Mood::Shocked => "shocked",
        }
    }
}

pub fn shape(frame: &Frame, client: &Client, layout: &Layout) -> Option<ClientShape> {
    Some(ClientShape {
        id: client.id,
        seat: layout.seat(client.id)?,
        name: client.name.clone(),
        mood: Mood::of(frame, client),
        account: if frame.load.is_some() { newest_order(client) } else { client.account.clone() },
        shows_balance: true,
        is_unsure: client.requests.first().is_some_and(|request| request.answer == Some(Answer::Unknown)),
        is_dimmed: false,
        requests: client.requests.clone(),
        loses_next_answer: client.loses_next_answer,
        view: view_shape(frame, client),
        speech: message_of(frame, Endpoint::Client(client.id), layout),
    })
}

/// The customer's account, with the items reduced to those of the newest order if it has succeeded.
fn newest_order(client: &Client) -> ClientAccount {
    let served = client.requests.first().filter(|request| request.answer == Some(Answer::Done));
    let items = served.map(|request| (request.item, request.count.into())).into_iter().collect();
    ClientAccount { items, ..client.account.clone() }
}

pub fn customers(scene: &Scene, words: &Words) -> Vec<Shape> {
    scene.clients.iter().map(|shape| customer(shape, words)).collect()
}

fn customer(client: &ClientShape, words: &Words) -> Shape {
    let (size, mut shapes) = match client.seat.style {
        CustomerStyle::Tall => ("large", large(client, words)),
        CustomerStyle::Corner => ("corner", in_a_corner(client, 0.8, words)),
        CustomerStyle::SmallCorner => ("corner small", in_a_corner(client, 0.52, words)),
        CustomerStyle::Row => ("large row", in_a_row(client, words)),
        CustomerStyle::Small => ("small", small(client, words)),
        CustomerStyle::Crowd => ("one-of-many", one_of_many(client, words)),
    };
    shapes.extend(client.speech.as_ref().map(|speech| speech_bubble(speech, &client.seat, words)));
    let transform = format!("{} scale({})", translate(client.seat.corner), client.seat.scale);
    // A customer without requests can be shocked too, but has lost nothing and so is not marked as a
    // victim.
    let victim_class =
        if client.mood == Mood::Shocked && !client.requests.is_empty() { " harmed" } else { "" };
    let dimmed = if client.is_dimmed { " dimmed" } else { "" };
    group(&format!("client {size} {}{victim_class}{dimmed}", client.mood.name()), shapes)
        .with("transform", transform)
}

fn large(client: &ClientShape, words: &Words) -> Vec<Shape> {
    // The texts go beside the face or below it.
    let (x, y) = (0.0, 120.0);
    let transform = translate(Point::new(x, y));
    let texts = vec![
        line("name", 0.0, 18.0, words.name(&client.name)),
        money(client, 54.0, words),
        inventory(client, Point::new(0.0, 66.0), 34.0, words),
        note(client, 122.0, words),
    ];
    vec![face(client.id, client.mood, 1.0), group("texts", texts).with("transform", transform)]
}

/// The face has this scale, and the texts keep their size. A balance that may be outdated gets a question mark.
fn in_a_corner(client: &ClientShape, scale: f64, words: &Words) -> Vec<Shape> {
    let has_name = client.seat.style == CustomerStyle::Corner;
    let (below, size) = (112.0 * scale + 19.0, 42.0 * scale);
    let item = Point::new(104.0 * scale + 0.55 * size, 112.0 * scale - size / 2.0);
    let balance = labels::money(client.account.money, words) + if client.is_unsure { "?" } else { "" };
    let mut shapes = vec![face(client.id, client.mood, scale)];
    shapes.extend(has_name.then(|| line("name", 6.0, below, words.name(&client.name))));
    let y = if has_name { below + 23.0 } else { below };
    shapes.extend(client.shows_balance.then(|| line("money", 6.0 * scale, y, balance)));
    // A second kind of item stands above the first.
    let owned = client.account.items.iter().filter(|(_, count)| **count > 0);
    let drawn = |(nth, (kind, count)): (usize, (&Item, &i64))| {
        let at = Point::new(item.x, item.y - 1.1 * size * nth as f64);
        let count =
            (*count > 1).then(|| line("count", at.x + 0.3 * size, at.y + size / 2.0, format!("×{count}")));
        std::iter::once(draw_item(*kind, at, size)).chain(count)
    };
    let mut inventory: Vec<Shape> = owned.enumerate().flat_map(drawn).collect();
    if has_only_a_receipt(client) {
        inventory.push(receipt(Point::new(item.x - 0.4 * size, item.y - size), 34.0, words));
    } else if inventory.is_empty() {
        inventory.push(rounded_square("empty", item, 0.42 * size, 0.25 * size));
    }
    shapes.push(group("inventory", inventory));
    shapes
}

/// The right edge of the `CustomerStyle::Row` layout, relative to the customer's corner.
const END_OF_ROW: f64 = 378.0;

fn in_a_row(client: &ClientShape, words: &Words) -> Vec<Shape> {
    let item_count = client.account.items.values().sum::<i64>().clamp(1, DRAWN_MAX) as f64;
    let size = f64::min(50.0, 108.0 / item_count);
    // Leave room for the receipt, or for the count that follows a large number of items.
    let receipt_width = 2.2 * bubble_half_width(words.text("say.answer-done"));
    let width = if has_only_a_receipt(client) { receipt_width } else { 1.1 * size * item_count };
    let left = END_OF_ROW - width - if item_count < DRAWN_MAX as f64 { 0.0 } else { 30.0 };
    let texts = vec![
        line("name", 0.0, 22.0, words.name(&client.name)),
        money(client, 54.0, words),
        note(client, 75.0, words),
    ];
    vec![
        face(client.id, client.mood, 0.72),
        group("texts", texts).with("transform", translate(Point::new(90.0, 0.0))),
        inventory(client, Point::new(left, 42.0 - size / 2.0), size, words),
    ]
}

fn small(client: &ClientShape, words: &Words) -> Vec<Shape> {
    let transform = translate(Point::new(60.0, 0.0));
    let texts = vec![
        line("name", 0.0, 14.0, words.name(&client.name)),
        money(client, 34.0, words),
        inventory(client, Point::new(0.0, 39.0), 20.0, words),
        note(client, 74.0, words),
    ];
    vec![face(client.id, client.mood, 0.52), group("texts", texts).with("transform", transform)]
}

/// A speech bubble at the upper right of the face, where it covers neither the balance nor the items. It
/// undoes the seat's scale, so that all bubbles have the same size.
fn speech_bubble(speech: &Speech, seat: &Seat, words: &Words) -> Shape {
    let text = speech.text(words);
    let (half, at) = (bubble_half_width(&text), beside_face(seat.style));
    let transform = translate(Point::new(at.x + half / seat.scale, at.y));
    let is_beside = matches!(seat.style, CustomerStyle::Corner | CustomerStyle::SmallCorner);
    group("saying", if is_beside { side_bubble(&text, 1.0) } else { bubble(&text, 24.0 - half) })
        .with("transform", format!("{transform} scale({:.2})", 1.0 / seat.scale))
}

/// The midpoint of the speech bubble's left edge, relative to the customer's corner.
const fn beside_face(style: CustomerStyle) -> Point {
    match style {
        CustomerStyle::Corner => Point::new(90.0, 20.0),
        CustomerStyle::SmallCorner => Point::new(60.0, 15.0),
        CustomerStyle::Row => Point::new(168.0, -2.0),
        CustomerStyle::Tall => Point::new(112.0, 10.0),
        CustomerStyle::Small | CustomerStyle::Crowd => Point::new(58.0, -28.0),
    }
}

fn line(class: &str, x: f64, y: f64, content: impl Into<String>) -> Shape {
    text(class, y, content).with("x", units(x))
}

/// The balance, with the number larger than its unit.
fn money(client: &ClientShape, y: f64, words: &Words) -> Shape {
    let text = labels::money(client.account.money, words);
    let (amount, unit) = text.split_at(text.trim_end_matches(|last: char| !last.is_ascii_digit()).len());
    let amount = Shape::new("tspan").with_text(amount);
    let unit = Shape::new("tspan").class("unit").with("dx", 6).with_text(unit.trim_start());
    Shape::new("text").class("money").with("y", units(y)).with_children(vec![amount, unit])
}

/// At most this many items are drawn one by one. Beyond that, a number gives the total.
const DRAWN_MAX: i64 = 4;

fn inventory(client: &ClientShape, at: Point, size: f64, words: &Words) -> Shape {
    if has_only_a_receipt(client) {
        return receipt(at, size, words);
    }
    let owned = client.account.items.iter().flat_map(|(item, count)| {
        let drawn = (*count).clamp(0, DRAWN_MAX) as usize;
        std::iter::repeat_n(*item, drawn)
    });
    let owned: Vec<Item> = owned.take(DRAWN_MAX as usize).collect();
    let total: i64 = client.account.items.values().sum();
    let position = |nth: usize| Point::new(at.x + size * (1.1 * nth as f64 + 0.5), at.y + size / 2.0);
    let mut shapes: Vec<Shape> =
        owned.iter().enumerate().map(|(nth, item)| draw_item(*item, position(nth), size)).collect();
    let label = match total {
        0 if matches!(client.seat.style, CustomerStyle::Small | CustomerStyle::Row) => String::new(),
        0 => words.text("client.owns-nothing").to_string(),
        1..=DRAWN_MAX => String::new(),
        _ => format!("× {total}"),
    };
    if total == 0 {
        shapes.push(rounded_square("empty", position(0), size / 2.0 - 1.0, 0.28 * size));
    }
    let beside = at.x + size * 1.1 * owned.len().max(1) as f64 + 4.0;
    shapes.push(line("count", beside, at.y + size / 2.0 + 6.0, label));
    group("inventory", shapes)
}

/// True if the shop confirmed a purchase but has since lost it, leaving the customer with no items.
fn has_only_a_receipt(client: &ClientShape) -> bool {
    let is_confirmed =
        |request: &Request| request.kind == EntryKind::Buy && request.answer == Some(Answer::Done);
    client.account.has_violation
        && client.account.items.values().all(|count| *count == 0)
        && client.requests.iter().any(is_confirmed)
}

/// A receipt that says "Bought!", drawn in place of the lost item.
fn receipt(at: Point, size: f64, words: &Words) -> Shape {
    let label = words.text("say.answer-done");
    let (half, scale) = (bubble_half_width(label), (size / 34.0).clamp(0.8, 1.1));
    let teeth = 2.0 * half / 8.0;
    let bottom: String =
        (0..8).map(|nth| format!("l{} {} ", units(-teeth), if nth % 2 == 0 { 5 } else { -5 })).collect();
    let paper = path_shape("slip", &format!("M0 0 H{} V30 {bottom}Z", units(2.0 * half)));
    let text = text("says", 21.0, label).with("x", units(half));
    let transform = format!("{} scale({scale:.2}) rotate(-4)", translate(Point::new(at.x, at.y + 4.0)));
    group("inventory", vec![group("worthless", vec![paper, text]).with("transform", transform)])
}

/// The line below the balance: where the value was read, or a warning.
fn note(client: &ClientShape, y: f64, words: &Words) -> Shape {
    match &client.view {
        _ if client.loses_next_answer => line("warning", 0.0, y, words.text("client.loses-next-answer")),
        Some(view) if let Some(swords) = view.swords_in_stock => line(
            if view.is_stale { "warning" } else { "as-of" },
            0.0,
            y,
            super::labels::stock(view, swords, words),
        ),
        Some(view) if view.is_stale => line("warning", 0.0, y, super::labels::stale_balance(view, words)),
        Some(view) => line("as-of", 0.0, y, super::labels::as_of(view, words)),
        None => line("as-of", 0.0, y, ""),
    }
}

/// Draws a customer's head and shoulders, 104 units wide and 112 high before scaling.
pub fn face(id: ClientId, mood: Mood, scale: f64) -> Shape {
    let shirt = path_shape("shirt", "M8 112 c0 -24 18 -32 44 -32 s44 8 44 32 Z");
    let collar = path_shape("collar", "M40 82 q12 12 24 0");
    let shapes = [vec![shirt, collar], head(id, mood)].concat();
    group("face", shapes).with("transform", format!("scale({scale})"))
}

/// Draws a head centred at (52, 48). Even-numbered customers have long hair.
pub fn head(id: ClientId, mood: Mood) -> Vec<Shape> {
    let eye = |x: f64, radius: f64, look: f64, pupil: f64| {
        let white = circle("white", radius).with("cx", x).with("cy", 46);
        vec![white, circle("pupil", pupil).with("cx", x + look).with("cy", if look > 0.0 { 45 } else { 46 })]
    };
    let eyes = match mood {
        Mood::Happy => vec![path_shape("line", "M36 47 q5 -7 10 0 M58 47 q5 -7 10 0")],
        Mood::Shocked => [eye(41.0, 9.0, 0.0, 3.0), eye(63.0, 9.0, 0.0, 3.0)].concat(),
        Mood::Calm | Mood::Waiting => [eye(41.0, 7.5, 3.0, 3.8), eye(63.0, 7.5, 3.0, 3.8)].concat(),
    };
    let mouth = match mood {
        Mood::Happy => path_shape("pupil", "M43 59 q9 11 18 0 Z"),
        Mood::Shocked => path_shape("pupil", "M46 66 a6 7.5 0 1 1 12 0 a6 7.5 0 1 1 -12 0 Z"),
        Mood::Waiting => path_shape("line", "M46 64 h12"),
        Mood::Calm => path_shape("line", "M46 62 q6 5 12 0"),
    };
    let skin = rounded_square("skin", Point::new(52.0, 48.0), 32.0, 28.0);
    let fringe = "M20 42 C16 14 34 4 54 5 c22 0 34 12 30 37 c-5 -4 -8 -9 -9 -15 c-12 6 -32 6 -43 0 c-2 7 -6 12 -12 15 Z";
    let tufts = "M50 8 c0 -8 9 -9 14 -5 c-5 0 -7 3 -6 7 M66 9 c4 -5 11 -3 12 1 c-4 -1 -7 1 -8 4";
    let bob = "M14 84 C6 40 16 4 52 4 S98 40 90 84 Q78 92 70 84 H34 Q26 92 14 84 Z";
    let has_long_hair = matches!(id.owner(), Owner::Customer(number) if number % 2 == 0);
    let mut shapes = match has_long_hair {
        true => vec![path_shape("hair", bob), skin, path_shape("hair", fringe)],
        false => vec![skin, path_shape("hair", fringe), path_shape("hair", tufts)],
    };
    shapes.extend(eyes);
    shapes.push(mouth);
    shapes
}

/// Draws a customer in a crowd: a numbered disc, a status symbol for each request, and a tooltip with
/// the details.
fn one_of_many(client: &ClientShape, words: &Words) -> Vec<Shape> {
    let Owner::Customer(number) = client.id.owner() else { return Vec::new() };
    let describe =
        |request| [labels::request(request, words), labels::request_status(request, words)].join(", ");
    let descriptions: Vec<String> = client.requests.iter().rev().map(describe).collect();
    let name = words.name(&client.name);
    let title = if descriptions.is_empty() { name } else { format!("{name}: {}", descriptions.join("; ")) };
    vec![
        Shape::new("title").with_text(title),
        circle("disc", 14.0),
        text("number", 5.5, number.to_string()),
        text("fate", 30.0, client.requests.iter().rev().map(status_symbol).collect::<String>()),
    ]
}

/// The status of a request as a single symbol.
fn status_symbol(request: &Request) -> &'static str {
    match request.answer {
        Some(Answer::Done) => "✓",
        Some(Answer::Accepted) => "…",
        // The outcome is unknown, so it must not look like a refusal.
        Some(Answer::Unknown) | None => "?",
        Some(_) => "✕",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::Form;
    use model::ids::ServerId;

    #[test]
    fn customer_speech_bubble_covers_no_server() {
        for (form, customers) in [(Form::Wide, 1), (Form::Wide, 2)] {
            let clients: Vec<ClientId> = (1..=customers).map(ClientId::of_customer).collect();
            let layout = Layout::new(form, 5, &clients);
            for Seat { style, scale, corner, .. } in clients.iter().filter_map(|id| layout.seat(*id)) {
                let Point { x, y } = beside_face(style);
                let (left, middle) = (corner.x + scale * x, corner.y + scale * y);
                let right = left + 2.0 * bubble_half_width("Sword, please. #1");
                for at in ServerId::all(5).filter_map(|id| layout.at(Endpoint::Server(id))) {
                    let (nearest, half) = (at.x.clamp(left, right), 34.0 * layout.scale);
                    let is_clear = (at.x - nearest).abs() > half || (at.y - middle).abs() > half + 18.0;
                    assert!(is_clear, "{form:?} with {customers} customers: {at:?}");
                }
            }
        }
    }
}
