//! Draws the clients with the state of their newest request, and computes the paths of their messages.

use model::frame::{Answer, Client, EntryKind, Fact, Request};
use model::ids::{ClientId, Endpoint};
use model::shop::Item;

use super::canvas::Canvas;
use crate::cluster::customer::{self, Mood};
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, LINE, Label};
use crate::graphics::shape::{Shape, group, translate};

const FACE_SCALE: f64 = 0.56;

/// The width of a client's name and status.
const TEXT_WIDTH: f64 = 108.0;

/// The distance of a request's path, and of a reply's, from the line between them.
const LANE: f64 = 7.0;

/// The distance of a path's end from the reply cache and from the client.
const MARGIN: f64 = 19.0;

/// A client's head, `size` wide, as an icon for its requests.
pub fn head(id: ClientId, at: Point, size: f64) -> Shape {
    let transform = format!("{} scale({:.2}) translate(-52 -44)", translate(at), size / 76.0);
    group("face", customer::head(id, Mood::Calm)).with("transform", transform)
}

pub fn draw(canvas: &Canvas) -> Vec<Shape> {
    let (frame, layout) = (canvas.frame, canvas.layout);
    if !layout.panels.caches {
        return Vec::new();
    }
    let mut shapes: Vec<Shape> =
        seated(canvas).map(|(client, at)| group("", portrait(canvas, client, at))).collect();
    let others = frame.clients.len() - layout.seats.len();
    if others > 0 && !layout.is_client_below {
        let Point { x, y } = other_clients(canvas);
        shapes.push(Label::new(canvas.fill("more-clients", others), x, y).stress(false).shape());
    }
    shapes
}

fn as_client(endpoint: Endpoint) -> Option<ClientId> {
    match endpoint {
        Endpoint::Client(id) => Some(id),
        Endpoint::Server(_) => None,
    }
}

/// The client that the step is about.
fn of_step(canvas: &Canvas) -> Option<ClientId> {
    let step = canvas.frame.step.as_ref()?;
    step.arrival.and_then(|it| as_client(it.from).or(as_client(it.to))).or(step.line.client)
}

/// The first clients with their seats. The client of the step takes the last seat if it has none.
fn seated<'a>(canvas: &Canvas<'a>) -> impl Iterator<Item = (&'a Client, Point)> + use<'a> {
    let (clients, seats) = (&canvas.frame.clients, &canvas.layout.seats);
    let involved = clients.iter().skip(seats.len()).find(|client| Some(client.id) == of_step(canvas));
    let first = clients.iter().take(seats.len().saturating_sub(usize::from(involved.is_some())));
    first.chain(involved).zip(seats.iter().copied())
}

/// The place that stands for all clients without a seat.
fn other_clients(canvas: &Canvas) -> Point {
    let first = canvas.layout.seats[0];
    Point::new(first.x, first.y - 34.0 - LINE / 2.0)
}

fn portrait(canvas: &Canvas, client: &Client, at: Point) -> Vec<Shape> {
    let (anchor, first) = match canvas.layout.is_client_below {
        true => (Anchor::End, Point::new(at.x - 34.0, at.y - LINE / 2.0)),
        false => (Anchor::Middle, Point::new(at.x, at.y + 43.0)),
    };
    let name = Label::new(canvas.words.name(&client.name), first.x, first.y).bold();
    let status = client.requests.first().and_then(|request| {
        let texts = [status(canvas, client, request), format!("#{}", request.number)];
        Some(Label::fitting(texts, Point::new(first.x, first.y + LINE), TEXT_WIDTH)?.stress(false))
    });
    let stock =
        client.last_stock.as_ref().map(|view| canvas.fill("in-stock", view.items[&Item::LegendarySword]));
    let status = status.or_else(|| Label::fitting(stock, Point::new(first.x, first.y + LINE), TEXT_WIDTH));
    let corner = Point::new(at.x - 52.0 * FACE_SCALE, at.y - 56.0 * FACE_SCALE);
    let face =
        group("", vec![customer::face(client.id, Mood::of(canvas.frame, client), FACE_SCALE)]).at(corner);
    std::iter::once(face)
        .chain([name].into_iter().chain(status).map(|label| label.anchor(anchor).shape()))
        .collect()
}

fn status(canvas: &Canvas, client: &Client, request: &Request) -> String {
    let is_charged_once = matches!(canvas.frame.headline, Some((Fact::Tells { client: id, is_cached: true, .. }, _)) if id == client.id);
    match request.answer.filter(|answer| !request.waiting && *answer != Answer::Accepted) {
        Some(_) if is_charged_once => canvas.text("charged-once"),
        Some(answer) => {
            format!("#{} {}", request.number, canvas.text(reply_name(answer, Some(request.kind))))
        }
        None if is_retry(request) => canvas.fill("retries", request.number),
        None => canvas.fill("waits-for", request.number),
    }
}

/// Whether a request that is waiting has been sent before.
fn is_retry(request: &Request) -> bool {
    request.tries > 1 || request.answer.is_some_and(|answer| answer != Answer::Accepted)
}

/// The name of a client's request, or of the cached reply to it. `None` unless it is clear which request that
/// is.
pub fn message_name(canvas: &Canvas, client: Endpoint, is_reply: bool) -> Option<String> {
    let frame = canvas.frame;
    let client = frame.clients.iter().find(|it| Endpoint::Client(it.id) == client)?;
    let acting = canvas.acting()?.id;
    let (_, number) = canvas.cache_hit(acting).unzip();
    let saved = frame
        .answers
        .iter()
        .find(|it| (it.server, it.client, Some(it.number)) == (acting, client.id, number));
    Some(match (number, is_reply) {
        (_, true) => super::reply_caches::reply(canvas.frame, saved?, canvas.words),
        (Some(number), false) => canvas.fill("retry", number),
        (None, false) => canvas.text("request"),
    })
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

/// The path between a client and a server's reply cache, which is the first thing that a request meets.
/// `None` for other messages, and if the caches are not shown.
pub fn path(canvas: &Canvas, from: Endpoint, to: Endpoint) -> Option<Vec<Point>> {
    let layout = Some(canvas.layout).filter(|layout| layout.panels.caches)?;
    let (client, server, lane) = match (from, to) {
        (Endpoint::Client(client), Endpoint::Server(server)) => (client, server, -LANE),
        (Endpoint::Server(server), Endpoint::Client(client)) => (client, server, LANE),
        _ => return None,
    };
    canvas.has_row(server).then_some(())?;
    let seat = seated(canvas).find(|(it, _)| it.id == client).map(|(_, at)| at);
    let (end, y) = (layout.rows.right() + MARGIN, canvas.row_y(server));
    let mut path = match seat {
        _ if !layout.is_client_below => {
            let seat = seat.unwrap_or_else(|| other_clients(canvas));
            vec![Point::new(layout.clients_left() - MARGIN, seat.y + lane), Point::new(end, y + lane)]
        }
        seat => {
            let (seat, corner) = (seat?, end + 7.0 + 0.7 * lane);
            let [low, high] = [seat.y + lane, y - lane];
            [(seat.x + 30.0 + MARGIN, low), (corner, low), (corner, high), (end - 8.0, high)]
                .map(|(x, y)| Point::new(x, y))
                .into()
        }
    };
    if lane > 0.0 {
        path.reverse();
    }
    Some(path)
}
