//! Draws the clients with the state of their newest request, and computes the paths of their messages.

use model::frame::{Answer, Client, EntryKind, Fact, Request};
use model::ids::{ClientId, Endpoint};
use model::shop::Item;

use super::canvas::Canvas;
use super::seats::{Seat, seated};
use crate::cluster::customer::{self, Mood};
use crate::cluster::layout::Lane;
use crate::graphics::geometry::Point;
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, FONT, LINE, Label, text_width};
use crate::graphics::shape::{Shape, group, translate};
use crate::text::labels;

/// The distance of a request's path, and of a reply's, from the line between them.
const LANE: f64 = 7.0;

/// The distance of a path's end from the reply cache.
const MARGIN: f64 = 19.0;

/// A client's head, `size` wide, as an icon for its requests.
pub fn head(id: ClientId, at: Point, size: f64) -> Shape {
    let transform = format!("{} scale({:.2}) translate(-52 -44)", translate(at), size / 76.0);
    group("face", customer::head(id, Mood::Calm)).with("transform", transform)
}

pub fn draw(canvas: &Canvas) -> Vec<Shape> {
    let Canvas { frame, layout, .. } = *canvas;
    let mut shapes: Vec<Shape> =
        seated(frame, layout).into_iter().map(|(id, seat)| portrait(canvas, id, seat)).collect();
    let others = frame.clients.len().saturating_sub(layout.seats.len());
    if others > 0 && layout.panels.caches && !layout.panels.ring {
        let Point { x, y } = other_clients(canvas);
        shapes.push(Label::new(canvas.fill("more-clients", others), x, y).stress(false).shape());
    }
    shapes
}

/// The place that stands for all clients without a seat.
fn other_clients(canvas: &Canvas) -> Point {
    let first = canvas.layout.seats[0].area;
    Point::new(first.center().x, first.top - LINE / 2.0)
}

fn portrait(canvas: &Canvas, id: ClientId, seat: Seat) -> Shape {
    let client = canvas.frame.clients.iter().find(|client| client.id == id);
    let mood = client.map_or(Mood::Calm, |client| Mood::of(canvas.frame, client));
    let scale = (seat.face.height / 1.12).floor() / 100.0;
    let corner = Point::new(seat.face.center().x - 52.0 * scale, seat.face.top);
    let mut shapes = vec![group("", vec![customer::face(id, mood, scale)]).at(corner)];
    if let Some(line) = seat.name {
        let is_below = line.top > seat.face.bottom();
        let (anchor, x) =
            if is_below { (Anchor::Middle, line.center().x) } else { (Anchor::Start, line.left) };
        let name = Label::new(canvas.words.name(&id.owner().name()), x, line.center().y).bold();
        let texts = client.map(|client| states(canvas, client)).unwrap_or_default();
        let text = texts.into_iter().find(|text| text_width(text, FONT, false) <= line.width);
        let class = if mood == Mood::Shocked { "alarm" } else { "faint" };
        let state = text.map(|text| Label::new(text, x, line.center().y + LINE).class(class));
        shapes.extend(std::iter::once(name).chain(state).map(|label| label.anchor(anchor).shape()));
        if canvas.focus.is_story && is_below {
            let owned =
                client.into_iter().flat_map(|client| &client.account.items).filter(|(_, count)| **count > 0);
            let at = |nth: usize| {
                Point::new(seat.face.right() + 6.0, seat.face.bottom() - 22.0 - 26.0 * nth as f64)
            };
            shapes.extend(owned.enumerate().map(|(nth, (item, _))| draw_item(*item, at(nth), 26.0)));
        }
    }
    group("", shapes)
}

/// The line below a name, and shorter versions of it.
fn states(canvas: &Canvas, client: &Client) -> Vec<String> {
    let mut texts =
        Vec::from_iter(canvas.focus.is_story.then(|| labels::money(client.account.money, canvas.words)));
    if let Some(request) = client.requests.first() {
        texts.extend([status(canvas, client, request), format!("#{}", request.number)]);
    }
    texts.extend(
        client.last_stock.as_ref().map(|view| canvas.fill("in-stock", view.items[&Item::LegendarySword])),
    );
    texts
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

/// The path between a client and a server. Without a ring, it ends at the reply cache, which is the first thing that
/// a request meets. `None` for other messages, and if the caches are not shown.
pub fn path(canvas: &Canvas, from: Endpoint, to: Endpoint) -> Option<Vec<Point>> {
    let layout = Some(canvas.layout).filter(|layout| layout.panels.caches)?;
    let (client, server, lane) = match (from, to) {
        (Endpoint::Client(client), Endpoint::Server(server)) => (client, server, -LANE),
        (Endpoint::Server(server), Endpoint::Client(client)) => (client, server, LANE),
        _ => return None,
    };
    canvas.has_row(server).then_some(())?;
    if layout.panels.ring {
        return layout.stage.path(from, to, Lane::Outer);
    }
    let seat = seated(canvas.frame, layout).into_iter().find(|(id, _)| *id == client);
    let y = seat.map_or_else(|| other_clients(canvas).y, |(_, seat)| seat.hand.y);
    let mut path = vec![
        Point::new(layout.seats[0].hand.x, y + lane),
        Point::new(layout.rows.right() + MARGIN, canvas.row_y(server) + lane),
    ];
    if lane > 0.0 {
        path.reverse();
    }
    Some(path)
}
