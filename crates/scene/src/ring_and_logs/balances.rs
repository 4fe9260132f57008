//! Draws the balance that each server has computed for a slide's customer. The saved replies appear below the balances
//! only while the step cites one.
//!
//! ```text
//!   balance
//! ┌─────────┐
//! │ ₩50,000 │
//! └─────────┘
//!  #7 bought
//! ```

use model::frame::{Pin, SavedAnswer, Server};
use model::ids::ClientId;

use super::canvas::Canvas;
use super::logs::BOX_RADIUS;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{FONT, LINE, Label};
use crate::graphics::shape::{Shape, group, rectangle};
use crate::text::labels::{money, reply};

/// The width of the column, and the part of it that keeps the boxes away from the logs.
pub(super) const WIDTH: f64 = 90.0;
const LEFT_MARGIN: f64 = 4.0;
const HEIGHT_MAX: f64 = 34.0;
/// A row needs this pitch for a saved reply below the balance. In a lower one, the reply takes the balance's place.
const PITCH_FOR_BOTH: f64 = HEIGHT_MAX + LINE + 2.0;

pub(super) fn draw(canvas: &Canvas) -> Vec<Shape> {
    if !canvas.layout.panels.caches {
        return Vec::new();
    }

    let customer = canvas.frame.slide_plan.customer.unwrap_or(canvas.layout.customer);
    let mut shapes = vec![group("", heading(canvas, customer).into_iter().map(Label::shape).collect())];
    for server in &canvas.frame.servers {
        shapes.push(group("", row(canvas, server, customer)));
    }
    shapes
}

fn box_area(canvas: &Canvas, y: f64) -> Rect {
    let table = &canvas.layout.table;
    let center = Point::new(table.caches.center().x + LEFT_MARGIN / 2.0, y);
    Rect::around(center, WIDTH - LEFT_MARGIN, table.tile_height.min(HEIGHT_MAX))
}

/// With several customers, a line above it names the owner.
fn heading(canvas: &Canvas, customer: ClientId) -> Vec<Label> {
    let at = box_area(canvas, canvas.layout.table.heading_y()).center();
    let mut labels = vec![Label::at(canvas.text("balance"), at).faint()];
    let name_y = at.y - LINE;
    if canvas.frame.clients.len() > 1 && name_y >= FONT / 2.0 {
        labels
            .push(Label::new(canvas.fill("marks-of", canvas.words.customer(customer)), at.x, name_y).faint());
    }
    labels
}

fn row(canvas: &Canvas, server: &Server, customer: ClientId) -> Vec<Shape> {
    let area = box_area(canvas, canvas.row_y(server.id));
    let balance = balance(canvas, server, customer, area);
    let Some(saved) = cited_reply(canvas, server) else { return Vec::from_iter(balance) };

    if canvas.layout.table.pitch >= PITCH_FOR_BOTH {
        let below = Rect { top: area.bottom() + 1.0, height: LINE, ..area };
        return balance.into_iter().chain([paint_reply(canvas, saved, below)]).collect();
    }
    let is_acting = canvas.acting.is_some_and(|acting| acting.id == server.id);
    if is_acting { vec![paint_reply(canvas, saved, area)] } else { Vec::from_iter(balance) }
}

/// `None` while the server is down.
fn balance(canvas: &Canvas, server: &Server, customer: ClientId, area: Rect) -> Option<Shape> {
    let owner = &canvas.frame.client(customer)?.name;
    let account = canvas.frame.accounts.iter().find(|it| it.server == server.id && it.owner == *owner)?;
    let label = Label::at(money(account.money, canvas.words), area.center()).bold();
    let size = FONT * (area.width / label.width()).min(1.0);
    Some(group("balance", vec![rectangle("", area, BOX_RADIUS), label.size(size).shape()]))
}

/// This server's copy of the reply that the step cites.
fn cited_reply<'a>(canvas: &Canvas<'a>, server: &Server) -> Option<&'a SavedAnswer> {
    let acting = canvas.acting?.id;
    canvas.frame.answers.iter().find(|saved| {
        let row = Pin::CacheRow { server: acting, client: saved.client, number: saved.number };
        saved.server == server.id && canvas.is_cited(row)
    })
}

fn paint_reply(canvas: &Canvas, saved: &SavedAnswer, area: Rect) -> Shape {
    let number = saved.number;
    let texts = [format!("#{number} {}", reply(canvas.frame, saved, canvas.words)), format!("#{number}")];
    let mut shapes = vec![rectangle("frame", area, BOX_RADIUS)];
    shapes.extend(Label::fitting(texts, area.center(), area.width).map(Label::shape));
    group(if canvas.cache_hit(saved.server).is_some() { "cache hit" } else { "cache" }, shapes)
}
