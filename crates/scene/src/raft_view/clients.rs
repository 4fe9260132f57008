//! Draws the clients with the state of their newest request, and computes the path of their messages.

use model::frame::{Answer, Client, EntryKind, Request};
use model::ids::{ClientId, Endpoint, ServerId};

use super::canvas::Canvas;
use super::label::{Anchor, Rect};
use super::layout::RaftForm;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, line, path_shape, translate};
use crate::stage::customer::{self, Mood};
use crate::stage::is_down;

/// The width of the clients' column beside the reply caches.
const WIDTH: f64 = 88.0;

/// A client's head, `size` wide, as an icon for its requests.
pub fn head(id: ClientId, at: Point, size: f64) -> Shape {
    let transform = format!("{} scale({:.2}) translate(-52 -44)", translate(at), size / 76.0);
    group("face", customer::head(id, Mood::Calm)).with("transform", transform)
}

pub fn draw(canvas: &mut Canvas) -> Vec<Shape> {
    let (frame, layout) = (canvas.frame, canvas.layout);
    let mut shapes = Vec::new();
    for (client, (_, at)) in frame.clients.iter().zip(&layout.clients) {
        let parts = [miss(canvas, client), portrait(canvas, client, *at)];
        shapes.push(group("", parts.concat()));
    }
    let others = frame.clients.len() - layout.clients.len();
    if others > 0 && layout.form != RaftForm::Phone {
        let Point { x, y } = layout.other_clients;
        shapes.push(canvas.label(canvas.fill("more-clients", others), x, y).stress(false).fit(WIDTH).shape());
    }
    shapes
}

fn portrait(canvas: &mut Canvas, client: &Client, at: Point) -> Vec<Shape> {
    let size = canvas.layout.font_size;
    let name = canvas.words.name(&client.name);
    let status = client.requests.first().map(|request| status(canvas, request)).unwrap_or_default();
    let (scale, labels) = match canvas.layout.form {
        RaftForm::Phone => {
            canvas.take(Rect { left: 0.0, top: 0.0, right: 130.0, bottom: 52.0 });
            let labels = [
                canvas.label(name, 34.0, at.y - 8.0).bold(),
                canvas.label(status, 34.0, at.y + 7.0).stress(false),
            ];
            (0.29, labels.map(|label| label.anchor(Anchor::Start).fit(96.0)))
        }
        _ => {
            let y = at.y + 31.0 + 0.6 * size;
            let labels = [
                canvas.label(name, at.x, y).bold(),
                canvas.label(status, at.x, y + 1.2 * size).stress(false),
            ];
            (0.52, labels.map(|label| label.fit(WIDTH)))
        }
    };
    let corner = Point::new(at.x - 52.0 * scale, at.y - 56.0 * scale);
    let face = customer::face(client.id, Mood::of(canvas.frame, client), scale);
    let [name, status] = labels.map(|label| label.shape());
    vec![group("", vec![face]).with("transform", translate(corner)), name, status]
}

fn status(canvas: &Canvas, request: &Request) -> String {
    match request.answer.filter(|answer| !request.waiting && *answer != Answer::Accepted) {
        Some(answer) => {
            format!("#{} {}", request.number, canvas.text(reply_name(answer, Some(request.kind))))
        }
        None if request.answer.is_some_and(|answer| answer != Answer::Accepted) || request.tries > 1 => {
            canvas.fill("retries", request.number)
        }
        None => canvas.fill("waits-for", request.number),
    }
}

/// The name of the short text for a reply to a request of this kind.
pub fn reply_name(answer: Answer, kind: Option<EntryKind>) -> &'static str {
    match (answer, kind) {
        (Answer::Done, Some(EntryKind::Buy)) => "bought",
        (Answer::Done, Some(EntryKind::Sell)) => "sold",
        (Answer::Done, _) => "done",
        (Answer::Unknown, _) => "unknown",
        _ => "refused",
    }
}

/// While a client waits for a server that is down, its request is drawn as a dead end.
fn miss(canvas: &Canvas, client: &Client) -> Vec<Shape> {
    let frame = canvas.frame;
    let is_waiting = client.requests.iter().any(|request| request.waiting);
    let is_sending = frame.packets.iter().any(|packet| packet.from == Endpoint::Client(client.id));
    let path = path(canvas, client.id, client.believed_leader);
    match path.last().filter(|_| is_waiting && !is_sending && is_down(frame, client.believed_leader)) {
        Some(end) => {
            let cross = path_shape("dead-end", "M-6 -6 L6 6 M6 -6 L-6 6").with("transform", translate(*end));
            vec![path_shape("trail", &line(&path)), cross]
        }
        None => Vec::new(),
    }
}

/// The path from a client to a server's reply cache, which is the first thing that a request meets. On a phone,
/// it leads to the server itself.
pub fn path(canvas: &Canvas, client: ClientId, server: ServerId) -> Vec<Point> {
    let layout = canvas.layout;
    let seat = layout.seat(client);
    let Some((_, right)) = layout.caches else {
        let Some(end) = layout.ring.at(Endpoint::Server(server)) else { return Vec::new() };
        let start = Point::new(seat.x, seat.y + 24.0);
        return vec![start, end.plus(end.direction_to(start), 72.0 * layout.ring.scale)];
    };
    let (lane, y) = (right + 0.75 * layout.font_size + 6.0, layout.row_top(server) + layout.font_size + 1.0);
    vec![Point::new(seat.x - 26.0, seat.y), Point::new(lane, seat.y), Point::new(lane, y)]
}
