//! Draws the newest rows of each server's reply cache. A phone has room for the cache of only one server.

use std::cmp::Reverse;

use model::frame::{Pin, Role, SavedAnswer, Server};

use super::canvas::Canvas;
use super::clients::{self, reply_name};
use super::label::{Anchor, Label, Rect};
use super::layout::RaftForm;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group};

/// The left edges of the client, the request number and the reply within a cache on a laptop, and its right edge.
const FIELDS: [f64; 4] = [8.0, 74.0, 104.0, 164.0];

pub fn draw(canvas: &mut Canvas) -> Vec<Shape> {
    let (frame, layout) = (canvas.frame, canvas.layout);
    let Some((left, right)) = layout.caches else {
        return if frame.clients.is_empty() { Vec::new() } else { single_cache(canvas) };
    };
    let mut shapes = vec![group("headings", headings(canvas, left))];
    shapes.extend(frame.servers.iter().map(|server| group("", cache(canvas, server, left, right))));
    shapes
}

fn headings(canvas: &Canvas, left: f64) -> Vec<Shape> {
    let layout = canvas.layout;
    let (x, y) = match layout.form {
        RaftForm::Laptop => (left + FIELDS[0], layout.logs.top - 31.0),
        _ => (left, layout.logs.top - 0.75 * layout.font_size),
    };
    let mut labels = vec![Label::new(canvas.text("reply-cache"), x, y, layout.font_size + 2.0).bold()];
    if layout.form == RaftForm::Laptop {
        let names = ["client", "seq", "reply"].into_iter().zip(FIELDS);
        labels
            .extend(names.map(|(name, x)| canvas.label(canvas.text(name), left + x, y + 20.0).stress(false)));
    }
    labels.into_iter().map(|label| label.anchor(Anchor::Start).shape()).collect()
}

/// The newest rows of a server's cache. A row that was hit or is pinned comes first.
fn rows<'a>(canvas: &Canvas<'a>, server: &Server, count: usize) -> Vec<&'a SavedAnswer> {
    let mut rows: Vec<&SavedAnswer> =
        canvas.frame.answers.iter().filter(|row| row.server == server.id).collect();
    rows.sort_by_key(|row| {
        Reverse((is_hit(canvas, row) || canvas.is_pinned(pin(row)), row.index, row.number))
    });
    rows.dedup_by_key(|row| (row.client, row.number));
    rows.truncate(count);
    rows
}

fn is_hit(canvas: &Canvas, row: &SavedAnswer) -> bool {
    canvas.cache_hit(row.server) == Some((row.client, row.number))
}

fn pin(row: &SavedAnswer) -> Pin {
    Pin::CacheRow { server: row.server, client: row.client, number: row.number }
}

fn cache(canvas: &mut Canvas, server: &Server, left: f64, right: f64) -> Vec<Shape> {
    let layout = canvas.layout;
    let leading = 1.45 * layout.font_size;
    let count = if layout.row_height >= 2.0 * leading + 9.0 { 2 } else { 1 };
    let top = layout.row_top(server.id) + 2.0;
    let rect =
        Rect { left, top, right, bottom: top + (leading * count as f64 + 5.0).min(layout.row_height - 4.0) };
    let rows = rows(canvas, server, count);
    if rows.is_empty() {
        let label = canvas.label(why_empty(canvas, server), rect.center().x, rect.center().y).stress(false);
        let label = (layout.form == RaftForm::Laptop).then(|| label.fit(right - left - 10.0).shape());
        return [rect.shape("cache empty", 8.0)].into_iter().chain(label).collect();
    }
    let mut shapes = vec![rect.shape(if server.role == Role::Leader { "cache leads" } else { "cache" }, 8.0)];
    let height = (rect.bottom - rect.top - 4.0) / count as f64;
    for (nth, saved) in rows.into_iter().enumerate() {
        let top = top + 2.0 + height * nth as f64;
        shapes.push(row(canvas, saved, Rect { top, bottom: top + height, ..rect }));
    }
    shapes
}

fn why_empty(canvas: &Canvas, server: &Server) -> String {
    canvas.text(match server.role {
        Role::Down => "cache-down",
        _ if server.applied == 0 => "nothing-applied",
        _ => "cache-empty",
    })
}

fn row(canvas: &mut Canvas, saved: &SavedAnswer, rect: Rect) -> Shape {
    let (y, size) = (rect.center().y, canvas.layout.font_size);
    let is_hit = is_hit(canvas, saved);
    let reply = reply(canvas, saved);
    let (head, fields) = match canvas.layout.form {
        RaftForm::Laptop => {
            let texts =
                [canvas.words.name(&saved.client.owner().name()), format!("#{}", saved.number), reply];
            (
                None,
                texts.into_iter().zip(FIELDS.windows(2)).map(|(text, x)| (text, x[0], x[1] - 2.0)).collect(),
            )
        }
        form => {
            let text = if form == RaftForm::Phone {
                format!("#{} {reply}", saved.number)
            } else {
                format!("#{}", saved.number)
            };
            let head = clients::head(saved.client, Point::new(rect.left + 0.95 * size, y), 1.25 * size);
            (Some(head), vec![(text, 1.85 * size, rect.right - rect.left - 4.0)])
        }
    };
    let label = |(text, from, to): (String, f64, f64)| {
        canvas.label(text, rect.left + from, y).anchor(Anchor::Start).stress(is_hit).fit(to - from).shape()
    };
    let shapes =
        [rect.shape("ground", 8.0)].into_iter().chain(head).chain(fields.into_iter().map(label)).collect();
    canvas.pin(pin(saved), Point::new(rect.left - 2.0, rect.top));
    group(if is_hit { "cache-row hit" } else { "cache-row" }, shapes)
}

fn reply(canvas: &Canvas, saved: &SavedAnswer) -> String {
    let client = canvas.frame.clients.iter().find(|client| client.id == saved.client);
    let request =
        client.and_then(|client| client.requests.iter().find(|request| request.number == saved.number));
    canvas.text(reply_name(saved.answer, request.map(|request| request.kind)))
}

/// The cache of the acting server or else the leader, in one line below the logs.
fn single_cache(canvas: &mut Canvas) -> Vec<Shape> {
    let (frame, layout) = (canvas.frame, canvas.layout);
    let acting = frame.servers.iter().find(|server| Some(server.id) == canvas.acting_server());
    let running = || frame.servers.iter().find(|server| server.role != Role::Down);
    let Some(server) = acting.or(canvas.shown_leader()).or_else(running) else { return Vec::new() };
    let (top, bottom) = (layout.logs.bottom + 5.0, layout.ring.height - 2.0);
    let y = (top + bottom) / 2.0;
    let title = canvas.label(canvas.fill("cache-of", server.id), 4.0, y).anchor(Anchor::Start).stress(false);
    let mut shapes = vec![title.fit(112.0).shape()];
    let rows = rows(canvas, server, 2);
    if rows.is_empty() {
        shapes.push(
            canvas.label(why_empty(canvas, server), 128.0, y).anchor(Anchor::Start).stress(false).shape(),
        );
    }
    for (nth, saved) in rows.into_iter().enumerate() {
        let left = 126.0 + 124.0 * nth as f64;
        let rect = Rect { left, top, right: left + 120.0, bottom };
        shapes.extend([rect.shape("cache", 8.0), row(canvas, saved, rect)]);
    }
    shapes
}
