//! Draws the customers on the stage: face, balance, items and speech bubble. A customer's mood is the
//! first visible sign of a broken promise. The timeline and the site's thumbnails reuse the faces.

use model::frame::{Answer, Client, ClientAccount, EntryKind, Frame, Request};
use model::ids::ClientId;
use model::shop::Owner;
use model::words::Words;

use super::account_view::{ViewShape, view_shape};
use super::bubble::{bubble_half_width, side_bubble};
use super::layout::{CustomerStyle, Layout, Seat};
use super::speech::Speech;
use crate::graphics::geometry::Point;
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, FONT, Label};
use crate::graphics::shape::{Shape, circle, group, path_shape, rounded_square, text, translate, units};
use crate::queries::Mood;
use crate::text::labels;

#[derive(Clone, Debug, PartialEq)]
pub struct ClientShape {
    pub id: ClientId,
    pub seat: Seat,
    pub name: String,
    pub mood: Mood,
    pub account: ClientAccount,
    /// Newest first.
    pub requests: Vec<Request>,
    /// The result of the customer's last read, if any.
    pub view: Option<ViewShape>,
    pub speech: Option<Speech>,
    /// False in the lessons that are not about his money, or show it elsewhere.
    pub shows_balance: bool,
    pub shows_items: bool,
    /// True if the balance may be outdated, because the newest request has had no reply.
    pub is_unsure: bool,
    /// The lowest and the highest balance that he may have. They replace his balance beside the leader's books, where
    /// a number that falls at the reply would look like a second charge.
    pub possible_balances: Option<[i64; 2]>,
    /// True if the current line of an episode is not about the customer.
    pub is_dimmed: bool,
}

pub fn shape(frame: &Frame, client: &Client, layout: &Layout) -> Option<ClientShape> {
    Some(ClientShape {
        id: client.id,
        seat: layout.seat(client.id)?,
        name: client.name.clone(),
        mood: Mood::of(frame, client),
        account: if frame.load.is_some() { newest_order(client) } else { client.account.clone() },
        shows_balance: true,
        shows_items: true,
        is_unsure: client.requests.first().is_some_and(|request| request.answer == Some(Answer::Unknown)),
        possible_balances: layout.books.and(client.account.possible_balances()),
        is_dimmed: false,
        requests: client.requests.clone(),
        view: view_shape(frame, client),
        speech: None,
    })
}

/// The customer's account, with the items reduced to those of the newest order if it has succeeded.
fn newest_order(client: &Client) -> ClientAccount {
    let served = client.requests.first().filter(|request| request.answer == Some(Answer::Done));
    let items = served.map(|request| (request.item, request.count.into())).into_iter().collect();
    ClientAccount { items, ..client.account.clone() }
}

pub(crate) fn paint(client: &ClientShape, words: &Words) -> Shape {
    let (size, shapes) = match client.seat.style {
        CustomerStyle::Corner => ("corner", in_a_corner(client, 0.8, words)),
        CustomerStyle::SmallCorner => ("corner small", in_a_corner(client, 0.52, words)),
        CustomerStyle::Crowd => ("one-of-many", one_of_many(client, words)),
    };
    // A customer without requests can be shocked too, but has lost nothing and so is not marked as a
    // victim.
    let victim_class =
        if client.mood == Mood::Shocked && !client.requests.is_empty() { " harmed" } else { "" };
    let dimmed = if client.is_dimmed { " dimmed" } else { "" };
    group(&format!("client {size} {}{victim_class}{dimmed}", client.mood.name()), shapes)
        .at(client.seat.corner)
}

/// The face has this scale, and the texts keep their size. A balance that may be outdated gets a question mark.
fn in_a_corner(client: &ClientShape, scale: f64, words: &Words) -> Vec<Shape> {
    let Seat { facing, has_name, .. } = client.seat;
    let is_small = client.seat.style == CustomerStyle::SmallCorner;
    let anchor = if facing > 0.0 { Anchor::Start } else { Anchor::End };
    let line = |text: String, y: f64| Label::new(text, facing * 6.0 * scale, y).anchor(anchor).bold();
    let (name_size, size) = if is_small { (FONT, 17.0) } else { (18.0, 21.0) };
    let below = FIGURE_HEIGHT * scale + 13.0;
    let mirror = format!("scale({} {scale})", facing * scale);
    let mut shapes = vec![group("", vec![face(client.id, client.mood, 1.0)]).with("transform", mirror)];
    shapes.extend(
        has_name.then(|| line(words.name(&client.name), below).size(name_size).class("name").shape()),
    );

    let balance_y = if has_name { below + size } else { below };
    if let Some(balances) = client.possible_balances {
        let size = if is_small { FONT } else { name_size };
        // On a phone, the crown of the nearest server leaves room only for the shorter amount, at the very edge.
        let x = facing * if is_small { -3.0 } else { 6.0 * scale };
        for (nth, won) in balances.into_iter().rev().enumerate() {
            let guess = Label::new(labels::money(won, words) + "?", x, balance_y + size * nth as f64);
            shapes.push(guess.anchor(anchor).size(size).faint().shape());
        }
    } else if client.shows_balance {
        let balance = labels::money(client.account.money, words) + if client.is_unsure { "?" } else { "" };
        shapes.push(line(balance, balance_y).size(size).class("money").shape());
    }

    shapes.extend(client.shows_items.then(|| inventory(client, scale, words)));
    shapes.extend(client.speech.as_ref().map(|speech| {
        let text = speech.text(words);
        let at = Point::new(facing * (112.0 * scale + 1.0 + bubble_half_width(&text)), 6.0 + 17.0 * scale);
        group("saying", side_bubble(&text, facing)).at(at)
    }));
    shapes
}

/// The items beside a face of this scale. A second kind of item stands above the first or, while a speech bubble
/// has that place, next to it.
fn inventory(client: &ClientShape, scale: f64, words: &Words) -> Shape {
    let facing = client.seat.facing;
    let (size, font) = (42.0 * scale, FONT.max(25.0 * scale));
    let first = Point::new(facing * (FIGURE_WIDTH * scale + 0.55 * size), FIGURE_HEIGHT * scale - size / 2.0);
    if has_only_a_receipt(client) {
        // Beside the ring, a larger receipt would overlap a server's saved reply. The lessons' pictures, which
        // have room for it, leave out the customer's name.
        let font = if client.seat.has_name { FONT } else { font };
        return group(
            "inventory",
            vec![receipt(Point::new(facing * FIGURE_WIDTH * scale, first.y), facing, font, words)],
        );
    }
    let mut shapes = Vec::new();
    let mut at = first;
    for (kind, count) in client.account.items.iter().filter(|(_, count)| **count > 0) {
        shapes.push(draw_item(*kind, at, size));
        let mut width = size;
        if *count > 1 {
            let label = Label::new(format!("×{count}"), at.x + facing * 0.42 * size, at.y + size / 2.0 - 6.0);
            let label = label.size(font);
            width += label.width();
            shapes.push(
                label.anchor(if facing > 0.0 { Anchor::Start } else { Anchor::End }).class("count").shape(),
            );
        }
        if client.speech.is_some() {
            at.x += facing * width;
        } else {
            at.y -= 1.1 * size;
        }
    }
    if shapes.is_empty() {
        shapes.push(rounded_square("empty", first, 0.42 * size, 0.25 * size));
    }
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

/// A receipt that says "Bought!", drawn in place of the lost item. It begins at this edge of the figure.
fn receipt(edge: Point, facing: f64, font: f64, words: &Words) -> Shape {
    let label = Label::new(words.text("say.answer-done"), 0.0, -1.0).size(font).bold().class("says");
    let half = label.width() / 2.0 + 7.0;
    let bottom: String =
        (0..8).map(|nth| format!("l{} {} ", units(-half / 4.0), if nth % 2 == 0 { 5 } else { -5 })).collect();
    let paper = path_shape("slip", &format!("M{} -16 H{} V12 {bottom}Z", units(-half), units(half)));
    let at = Point::new(edge.x + facing * (half + 3.0), edge.y - 6.0);
    group("worthless", vec![paper, label.shape()]).with("transform", format!("{} rotate(-4)", translate(at)))
}

/// The size of a customer's head and shoulders, before scaling.
pub(crate) const FIGURE_WIDTH: f64 = 104.0;
pub(crate) const FIGURE_HEIGHT: f64 = 112.0;

/// The width and the centre of the head with its hair, within that figure.
const HEAD_WIDTH: f64 = 76.0;
const HEAD_CENTER: Point = Point::new(FIGURE_WIDTH / 2.0, 44.0);

/// Draws a customer's head and shoulders, with the top left corner at the origin.
pub fn face(id: ClientId, mood: Mood, scale: f64) -> Shape {
    let shirt = path_shape("shirt", "M8 112 c0 -24 18 -32 44 -32 s44 8 44 32 Z");
    let collar = path_shape("collar", "M40 82 q12 12 24 0");
    let shapes = [vec![shirt, collar], head(id, mood)].concat();
    group("face", shapes).with("transform", format!("scale({scale})"))
}

/// Draws only the head, to mark something as this customer's.
pub(crate) fn head_icon(id: ClientId, center: Point, width: f64) -> Shape {
    let scale = width / HEAD_WIDTH;
    let transform =
        format!("{} scale({scale:.2}) {}", translate(center), translate(HEAD_CENTER.scaled(-1.0)));
    group("face", head(id, Mood::Calm)).with("transform", transform)
}

/// Draws the head at its place in the figure. Even-numbered customers have long hair.
pub(crate) fn head(id: ClientId, mood: Mood) -> Vec<Shape> {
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
