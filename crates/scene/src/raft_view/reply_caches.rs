//! Draws the newest reply in each server's reply cache, or the one that the step is about.

use model::frame::{Frame, Pin, SavedAnswer, Server};
use model::words::Words;

use super::canvas::Canvas;
use super::clients::{self, reply_name};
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
    let heading = Label::new(canvas.text("reply-cache"), x, layout.rows.top - LINE / 2.0 - 8.0).stress(false);
    let cache = |server: &Server| {
        let at = Point::new(x, canvas.row_y(server.id));
        cache(canvas, server, Rect::around(at, layout.cache_width, layout.tile_height.min(36.0)))
    };
    std::iter::once(heading.shape()).chain(canvas.frame.servers.iter().map(cache)).collect()
}

fn cache(canvas: &Canvas, server: &Server, rect: Rect) -> Shape {
    let is_hit = |row: &SavedAnswer| canvas.cache_hit(server.id) == Some((row.client, row.number));
    let is_cited = |row: &SavedAnswer| {
        canvas.is_cited(Pin::CacheRow { server: server.id, client: row.client, number: row.number })
    };
    let rows = canvas.frame.answers.iter().filter(|row| row.server == server.id);
    let Some(row) = rows.max_by_key(|row| (is_hit(row) || is_cited(row), row.index, row.number)) else {
        return group("cache", vec![rectangle("empty-slot", rect, 8.0)]);
    };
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

/// The short text of a cached reply, such as "bought".
pub fn reply(frame: &Frame, saved: &SavedAnswer, words: &Words) -> String {
    let client = frame.clients.iter().find(|client| client.id == saved.client);
    let request =
        client.and_then(|client| client.requests.iter().find(|request| request.number == saved.number));
    words.text(&format!("raft.{}", reply_name(saved.answer, request.map(|request| request.kind)))).to_string()
}
