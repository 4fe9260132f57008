//! Draws each seated customer with the status of his newest request. `seats.rs` decides where he sits.
//!
//! ```text
//! ┌────────┐
//! │ figure │ item    Only the Story view shows his items,
//! │        │ count   and his balance as the status.
//! └────────┘
//!    name
//!   status
//! ```

use model::frame::{Answer, Client, Fact, Question, Request, Takeaway};
use model::ids::ClientId;
use model::shop::Item;

use super::canvas::Canvas;
use super::seats::{self, Seat, seated};
use crate::cluster::customer::{self, FIGURE_HEIGHT, FIGURE_WIDTH};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, FONT, LINE, Label, regular_width};
use crate::graphics::shape::{Shape, group};
use crate::queries::Mood;
use crate::text::labels;
use crate::text::labels::reply_name;

const ITEM_SIZE: f64 = 26.0;
/// Each kind of item has a cell of this height, from the bottom of the column up.
const ITEM_CELL_HEIGHT: f64 = 35.0;
/// The heights of the item's centre and of its count above the bottom of the cell.
const ITEM_RISE: f64 = 24.0;
const COUNT_RISE: f64 = 6.0;

struct Portrait {
    id: ClientId,
    mood: Mood,
    /// The top left corner of the figure.
    corner: Point,
    scale: f64,
    labels: Vec<Label>,
    items: Vec<OwnedItem>,
}

struct OwnedItem {
    item: Item,
    center: Point,
    /// `None` for a single one.
    count: Option<Label>,
}

pub(super) fn draw(canvas: &Canvas) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (id, seat) in seated(canvas.frame, canvas.layout) {
        shapes.push(paint(lay_out(canvas, id, seat)));
    }
    shapes.extend(unseated_label(canvas).map(Label::shape));
    shapes
}

/// Such as "+3 clients". Only the column beside the reply caches has room for it.
fn unseated_label(canvas: &Canvas) -> Option<Label> {
    let Canvas { frame, layout, .. } = canvas;
    let unseated = frame.clients.len().saturating_sub(layout.seats.len());
    if unseated == 0 || layout.panels.ring || !layout.panels.caches {
        return None;
    }
    Some(
        Label::at(canvas.fill("more-clients", unseated), seats::area_of_unseated(&layout.seats).center())
            .faint(),
    )
}

fn lay_out(canvas: &Canvas, id: ClientId, seat: Seat) -> Portrait {
    // A customer is no client until he has sent a request.
    let client = canvas.frame.client(id);
    let mood = client.map_or(Mood::Calm, |client| Mood::of(canvas.frame, client));

    let scale_percent = (seat.face.height / (FIGURE_HEIGHT / 100.0)).floor();
    let scale = scale_percent / 100.0;
    let corner = Point::new(seat.face.center().x - FIGURE_WIDTH / 2.0 * scale, seat.face.top);

    let mut labels = Vec::new();
    if let Some(line) = seat.name {
        labels.push(label_in(line, seat, canvas.words.customer(id)).bold());
        if let Some(status) = client.and_then(|client| fitting_status(canvas, client, line.width)) {
            let next_line = Rect { top: line.top + LINE, ..line };
            let label = label_in(next_line, seat, status);
            labels.push(if mood == Mood::Shocked { label.class("alarm") } else { label.faint() });
        }
    }

    let items = match client {
        Some(client) if canvas.focus.is_story_view => owned_items(client, seat),
        _ => Vec::new(),
    };
    Portrait { id, mood, corner, scale, labels, items }
}

/// A text is centred below the face, and aligned to the left beside it.
fn label_in(line: Rect, seat: Seat, text: String) -> Label {
    if seat.has_name_below() {
        Label::at(text, line.center())
    } else {
        Label::new(text, line.left, line.center().y).anchor(Anchor::Start)
    }
}

fn owned_items(client: &Client, seat: Seat) -> Vec<OwnedItem> {
    let Some(column) = seat.items_area() else { return Vec::new() };
    let x = column.center().x;

    let mut items = Vec::new();
    let mut cell_bottom = column.bottom();
    for (&item, &count) in client.account.items.iter().filter(|(_, count)| **count > 0) {
        // A long count grows away from the figure.
        let label =
            Label::new(format!("×{count}"), column.left, cell_bottom - COUNT_RISE).anchor(Anchor::Start);
        let center = Point::new(x, cell_bottom - ITEM_RISE);
        items.push(OwnedItem { item, center, count: if count > 1 { Some(label) } else { None } });
        cell_bottom -= ITEM_CELL_HEIGHT;
    }
    items
}

fn paint(portrait: Portrait) -> Shape {
    let figure = customer::face(portrait.id, portrait.mood, portrait.scale);
    let mut shapes = vec![group("", vec![figure]).at(portrait.corner)];
    shapes.extend(portrait.labels.into_iter().map(Label::shape));
    for owned in portrait.items {
        shapes.push(draw_item(owned.item, owned.center, ITEM_SIZE));
        shapes.extend(owned.count.map(Label::shape));
    }
    group("", shapes)
}

/// The most useful status that fits into this width.
fn fitting_status(canvas: &Canvas, client: &Client, width: f64) -> Option<String> {
    let mut candidates = Vec::new();
    if canvas.focus.is_story_view {
        candidates.push(labels::money(client.account.money, canvas.words));
    }
    if let Some(newest) = client.requests.first() {
        candidates.push(request_status(canvas, client, newest));
        candidates.push(format!("#{}", newest.number));
    }
    if let Some(stock) = &client.last_stock {
        candidates.push(canvas.fill("in-stock", stock.items[&Item::LegendarySword]));
    }

    candidates.into_iter().find(|text| regular_width(text, FONT) <= width)
}

/// Such as "waits for #2" or "#2 bought".
fn request_status(canvas: &Canvas, client: &Client, request: &Request) -> String {
    // "Accepted" only says that the outcome will follow.
    let outcome = request.answer.filter(|answer| *answer != Answer::Accepted);

    if let Some(answer) = outcome
        && !request.waiting
    {
        if headline_tells_of_cached_reply(canvas, client.id) || result_is_one_charge(canvas, client.id) {
            return canvas.text("charged-once");
        }
        return format!("#{} {}", request.number, canvas.text(reply_name(answer, Some(request.kind))));
    }

    let was_sent_before = request.tries > 1 || outcome.is_some();
    canvas.fill(if was_sent_before { "retries" } else { "waits-for" }, request.number)
}

fn result_is_one_charge(canvas: &Canvas, id: ClientId) -> bool {
    let Some(episode) = canvas.result() else { return false };
    episode.question == Question::Retry(id)
        && matches!(episode.takeaway, Some(Takeaway::SavedReceipt | Takeaway::PaidOnce { .. }))
}

fn headline_tells_of_cached_reply(canvas: &Canvas, id: ClientId) -> bool {
    let Some((Fact::Tells { client, is_cached, .. }, _)) = canvas.frame.headline else { return false };
    client == id && is_cached
}
