//! Draws the newest reply in each server's reply cache, or the one that the step is about.

use model::frame::{Frame, Pin, SavedAnswer, Server};
use model::words::Words;

use super::canvas::Canvas;
use super::clients::{self, reply_name};
use super::layout::WIDE_CACHE;
use crate::cluster::message::{receipt, request_number};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{LINE, Label};
use crate::graphics::shape::{Shape, group, rectangle};

/// The width of a client's head in front of its reply.
const HEAD: f64 = 22.0;

pub fn draw(canvas: &Canvas) -> Vec<Shape> {
    let layout = canvas.layout;
    if !layout.panels.caches {
        return Vec::new();
    }
    let x = layout.rows.right() - layout.cache_width / 2.0;
    let name = canvas.text("reply-cache");
    let lines: Vec<&str> =
        if layout.cache_width >= WIDE_CACHE { vec![&name] } else { name.rsplit(' ').collect() };
    let heading = lines.into_iter().zip([layout.heading_y(), layout.heading_y() - LINE + 2.0]);
    let heading =
        heading.filter(|(_, y)| *y >= 8.0).map(|(text, y)| Label::new(text, x, y).stress(false).shape());
    let heading = group("", heading.take(if layout.has_low_rows() { 1 } else { 2 }).collect());
    let cache = |server: &Server| {
        let at = Point::new(x, canvas.row_y(server.id));
        cache(canvas, server, Rect::around(at, layout.cache_width, layout.tile_height.min(36.0)))
    };
    std::iter::once(heading).chain(canvas.frame.servers.iter().map(cache)).collect()
}

fn cache(canvas: &Canvas, server: &Server, rect: Rect) -> Shape {
    let is_hit = |row: &SavedAnswer| canvas.cache_hit(server.id) == Some((row.client, row.number));
    let is_cited = |row: &SavedAnswer| {
        canvas.is_cited(Pin::CacheRow { server: server.id, client: row.client, number: row.number })
    };
    let rows = canvas.frame.answers.iter().filter(|row| row.server == server.id);
    let Some(row) = rows.max_by_key(|row| (is_hit(row) || is_cited(row), row.index, row.number)) else {
        return group(
            "cache",
            Vec::from_iter((rect.width >= WIDE_CACHE).then(|| rectangle("empty-slot", rect, 8.0))),
        );
    };
    if rect.width < WIDE_CACHE {
        return narrow(canvas, row, rect, is_hit(row), is_cited(row));
    }
    let mut shapes = vec![rectangle("frame", rect, 8.0)];
    let head = if canvas.frame.clients.len() > 1 { HEAD } else { 0.0 };
    shapes.extend(
        (head > 0.0).then(|| clients::head(row.client, Point::new(rect.left + 14.0, rect.center().y), 20.0)),
    );
    let texts =
        [format!("#{} {}", row.number, reply(canvas.frame, row, canvas.words)), format!("#{}", row.number)];
    let label = Label::fitting(
        texts,
        Point::new(rect.center().x + head / 2.0, rect.center().y),
        rect.width - head - 4.0,
    );
    shapes.extend(label.map(|label| label.stress(is_hit(row)).shape()));
    shapes.extend((is_cited(row) && !is_hit(row)).then(|| rectangle("cited", rect.grown(2.5), 10.0)));
    group(if is_hit(row) { "cache hit" } else { "cache" }, shapes)
}

/// Only the number of the request, on a receipt if the row is high enough.
fn narrow(canvas: &Canvas, row: &SavedAnswer, rect: Rect, is_hit: bool, is_cited: bool) -> Shape {
    let at = Point::new(rect.right() - 25.0, rect.center().y);
    let paper = Rect::around(at, 36.0, rect.height.min(34.0));
    let number = request_number(row.number);
    let mut shapes = match canvas.layout.has_low_rows() {
        true if is_hit => vec![rectangle("frame", paper, 5.0), group("", Vec::from_iter(number)).at(at)],
        true => vec![group("", Vec::from_iter(number)).at(at)],
        false => vec![receipt(number, is_hit).at(at)],
    };
    if canvas.frame.clients.len() > 1 {
        shapes.push(clients::head(row.client, Point::new(rect.left + 17.0, at.y), 18.0));
    }
    shapes.extend((is_cited && !is_hit).then(|| rectangle("cited", paper.grown(2.0), 8.0)));
    group(if is_hit { "cache hit" } else { "cache narrow" }, shapes)
}

/// The short text of a cached reply, such as "bought".
pub fn reply(frame: &Frame, saved: &SavedAnswer, words: &Words) -> String {
    let client = frame.clients.iter().find(|client| client.id == saved.client);
    let request =
        client.and_then(|client| client.requests.iter().find(|request| request.number == saved.number));
    words.text(&format!("raft.{}", reply_name(saved.answer, request.map(|request| request.kind)))).to_string()
}
