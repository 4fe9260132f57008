//! Names the messages on the ring as the Raft paper does, with their most important fields. A broadcast gets one
//! tag. Tags stand still, and a line connects each to its moving token.

use model::frame::{EntryId, MessageKind, Packet};
use model::words::plain;

use super::canvas::Canvas;
use super::label::{Label, Rect};
use super::layout::{LABELLED_SERVERS_MAX, RaftForm};
use super::messages::{Token, along};
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group};
use crate::panels::message_card::rpc_name;
use crate::text::labels::args;

/// Tags are tried at the points of a grid with this spacing.
const GRID: f64 = 18.0;

pub fn place(canvas: &mut Canvas, tokens: &mut [Token]) -> Vec<Shape> {
    let Some(area) = canvas.layout.ring_area else { return Vec::new() };
    let mut order: Vec<usize> =
        (0..tokens.len()).filter(|nth| !tokens[*nth].packet().kind.is_heartbeat()).collect();
    // Requests go before replies. Within a broadcast, the tag goes to the message that arrives last, so that it
    // stays in place for as long as possible.
    order.sort_by_key(|nth| {
        let packet = tokens[*nth].packet();
        (packet.granted.is_some(), packet.granted, packet.cut, std::cmp::Reverse(packet.due))
    });
    let paths = order.iter().map(|nth| &tokens[*nth].path);
    let mut crossings: Vec<Point> =
        paths.flat_map(|path| [0.2, 0.35, 0.5, 0.65, 0.8].map(|fraction| along(path, fraction))).collect();
    // While a step is explained, the tokens stand still, so covering one counts several times.
    if !canvas.named.is_empty() {
        crossings.extend(order.iter().flat_map(|nth| [tokens[*nth].position(Some(canvas.frame.at)).0; 5]));
    }
    // More tags would hide the messages themselves.
    let is_crowded =
        canvas.layout.form == RaftForm::Slide && canvas.frame.servers.len() > LABELLED_SERVERS_MAX;
    let tags_max = if is_crowded { 1 } else { 2 };
    let (mut shapes, mut named) = (Vec::new(), Vec::new());
    for nth in order {
        let packet = tokens[nth].packet();
        let kind = (packet.kind, packet.granted, packet.granted.is_none().then_some(packet.from));
        if named.contains(&kind) || named.len() == tags_max {
            continue;
        }
        named.push(kind);
        let labels = labels(canvas, packet);
        let leading = 1.25 * canvas.layout.font_size;
        let size =
            (labels.iter().map(Label::width).fold(0.0, f64::max) + 14.0, leading * labels.len() as f64 + 8.0);
        let Some(rect) = find_place(canvas, area, size, along(&tokens[nth].path, 0.5), &crossings) else {
            continue;
        };
        canvas.take(rect);
        tokens[nth].tag = Some(rect);
        let line = |(nth, label): (usize, Label)| {
            label.moved_to(rect.center().x, rect.top + 4.0 + leading * (nth as f64 + 0.5)).shape()
        };
        let parts = [rect.shape("", 8.0)].into_iter().chain(labels.into_iter().enumerate().map(line));
        shapes.push(group("rpc-tag", parts.collect()).with("data-message", tokens[nth].packet().id));
    }
    shapes
}

/// The free place that is closest to `near` and covers the fewest of the `crossings`.
fn find_place(
    canvas: &Canvas,
    area: Rect,
    (width, height): (f64, f64),
    near: Point,
    crossings: &[Point],
) -> Option<Rect> {
    let steps = |from: f64, to: f64| {
        (0..).map(move |nth| from + GRID * f64::from(nth)).take_while(move |at| *at <= to)
    };
    let xs = steps(area.left + width / 2.0 + 1.0, area.right - width / 2.0);
    let centers = xs.flat_map(|x| {
        steps(area.top + height / 2.0 + 1.0, area.bottom - height / 2.0).map(move |y| Point::new(x, y))
    });
    let cost = |rect: &Rect| {
        let covered = crossings.iter().filter(|at| rect.overlaps(&Rect::around(**at, 26.0, 26.0))).count();
        rect.center().distance(near) + 45.0 * covered as f64
    };
    let free = centers.map(|at| Rect::around(at, width, height)).filter(|rect| canvas.is_free(rect));
    free.map(|rect| (cost(&rect), rect)).min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, rect)| rect)
}

fn labels(canvas: &Canvas, packet: &Packet) -> Vec<Label> {
    let entry = |name: &str, id: EntryId| {
        canvas.words.fill(
            &format!("raft.{name}"),
            &args([("term", plain(id.generation)), ("index", plain(id.index))]),
        )
    };
    let term = canvas.fill("term", packet.generation.unwrap_or(0));
    let rpc = &packet.rpc;
    let name = rpc_name(packet, canvas.words);
    let is_short = canvas.layout.form != RaftForm::Laptop;
    let (entries, detail) = match (packet.kind, packet.granted) {
        (MessageKind::Append, _) => {
            let entries = rpc.prev.map(|prev| match u64::from(packet.entries) {
                0 => canvas.text("no-entries"),
                1 => canvas.fill("one-entry", prev.index + 1),
                count => canvas.fill("entries", format!("{}–{}", prev.index + 1, prev.index + count)),
            });
            (entries, rpc.prev.map(|prev| entry("prev", prev)))
        }
        (MessageKind::AppendAnswer, Some(is_granted)) => {
            return vec![
                canvas.label(canvas.text(if is_granted { "success" } else { "failure" }), 0.0, 0.0).bold(),
            ];
        }
        (kind, Some(is_granted)) => {
            let what = if kind == MessageKind::PreVoteAnswer { "pre-vote" } else { "vote" };
            let text = canvas.text(&format!("{what}-{}", if is_granted { "granted" } else { "refused" }));
            return vec![canvas.label(text, 0.0, 0.0).bold()];
        }
        _ => (None, rpc.last.map(|last| entry("last", last))),
    };
    let lines = match (is_short, entries) {
        (true, Some(entries)) => vec![format!("{name}, {entries}")],
        (true, None) => vec![format!("{name}, {term}")],
        (false, Some(entries)) => vec![name, format!("{term}, {entries}")],
        (false, None) => vec![name, term],
    };
    let label = |(nth, text): (usize, String)| {
        let label = canvas.label(text, 0.0, 0.0);
        if nth == 0 { label.bold() } else { label }.fit(12.0 * canvas.layout.font_size)
    };
    lines.into_iter().chain(detail).enumerate().map(label).collect()
}
