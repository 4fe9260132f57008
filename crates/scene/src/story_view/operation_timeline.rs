//! Draws two operations as bars on a time axis, and below them whether either order of the two explains
//! their replies. At the endings of the lesson on stale reads, this takes the place of the servers.

use model::frame::{Operation, OperationPair, OperationResult, OrderVerdict};
use model::time::Time;
use model::words::{Words, plain, word};

use crate::cluster::customer::head;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, group, line, path_shape, text, translate, units};
use crate::queries::Mood;
use crate::text::labels::{args, time_short};

const WIDTH: f64 = 380.0;
const SCALE_MAX: f64 = 1.75;

/// The left end of the time axis and of all texts.
const LEFT: f64 = 40.0;
const AXIS_Y: f64 = 50.0;

/// For each operation, the centre of its bar and the baseline of its caption. The captions are on the
/// outside, so that the line between the bars crosses no text.
const ROWS: [(f64, f64); 2] = [(33.0, 15.0), (67.0, 96.0)];
const BARS_HEIGHT: f64 = 104.0;
const VERDICT_HEIGHT: f64 = 46.0;

/// The names of the two orders, as in `OperationPair::orders`.
const ORDERS: [&str; 2] = ["purchase-first", "read-first"];

#[derive(Clone, Debug, PartialEq)]
pub struct OperationTimeline {
    pub pair: OperationPair,
    pub area: Rect,
}

pub(crate) fn paint(OperationTimeline { pair, area }: &OperationTimeline, words: &Words) -> Shape {
    let [first, second] = pair.operations;
    let (begin, end) = (first.begins.min(second.begins), first.ends.max(second.ends));
    let x = |at: Time| {
        LEFT + (WIDTH - LEFT - 44.0) * at.since(begin).us() as f64 / end.since(begin).us().max(1) as f64
    };
    let axis = format!("M{LEFT} {AXIS_Y} H{WIDTH} m-6 -4 l6 4 l-6 4");
    let axis_label = text("caption", AXIS_Y - 8.0, words.text("operations.time"));
    let mut shapes = vec![path_shape("edge", &axis), axis_label.with("x", WIDTH - 18.0)];
    if pair.orders.is_some() {
        let ends = [ROWS[0].0 - 11.0, ROWS[1].0 + 11.0].map(|y| Point::new(x(first.ends), y));
        shapes.push(path_shape("way", &line(&ends)).with("stroke-dasharray", "4 3"));
    }
    for (operation, (bar_y, caption_y)) in pair.operations.iter().zip(ROWS) {
        let face = format!("{} scale(0.36)", translate(Point::new(-3.0, (bar_y + caption_y) / 2.0 - 20.0)));
        shapes.push(group("client", head(operation.client, Mood::Calm)).with("transform", face));
        shapes.push(bar(x(operation.begins), x(operation.ends), bar_y));
        shapes.push(sentence("label", caption_y, caption(operation, pair.orders.is_none(), words)));
    }
    let verdicts = pair.orders.into_iter().flatten().zip(ORDERS);
    shapes.extend(verdicts.enumerate().map(|(nth, (verdict, order))| {
        let at = Point::new(0.0, BARS_HEIGHT + 26.0 + VERDICT_HEIGHT * nth as f64);
        self::verdict(verdict, order, words).with("transform", translate(at))
    }));
    let height = BARS_HEIGHT + if pair.orders.is_some() { 2.0 * VERDICT_HEIGHT + 6.0 } else { 0.0 };
    let scale = (area.width / WIDTH).min(area.height / height).min(SCALE_MAX);
    let center = area.at(0.5, 0.5);
    let corner = Point::new(center.x - scale * WIDTH / 2.0, center.y - scale * height / 2.0);
    group("operations", shapes).with("transform", format!("{} scale({scale:.2})", translate(corner)))
}

pub(crate) fn describe(OperationTimeline { pair, .. }: &OperationTimeline, words: &Words) -> Vec<String> {
    let captions = pair.operations.iter().map(|operation| caption(operation, pair.orders.is_none(), words));
    let verdicts = pair.orders.into_iter().flatten().zip(ORDERS).map(|(verdict, order)| {
        format!("{} {}", words.text(&format!("operations.{order}")), reason(verdict, order, words))
    });
    captions.chain(verdicts).collect()
}

fn bar(from: f64, to: f64, y: f64) -> Shape {
    Shape::new("rect")
        .class("pill lease")
        .with("x", units(from))
        .with("y", units(y - 8.0))
        .with("width", units(to - from))
        .with("height", 16)
        .with("rx", 4)
}

/// Two reads are compared by their duration, and a read and a purchase by their replies.
fn caption(operation: &Operation, compares_durations: bool, words: &Words) -> String {
    let (key, swords) = match operation.result {
        OperationResult::Bought => ("bought", 0),
        OperationResult::Stock { swords, .. } if !compares_durations => ("read", swords),
        OperationResult::Stock { swords, is_leased: true } => ("leased", swords),
        OperationResult::Stock { swords, is_leased: false } => ("confirmed", swords),
    };
    let duration = time_short(Time::ZERO + operation.ends.since(operation.begins), words);
    let values = args([
        ("name", word(operation.client.name_key())),
        ("server", plain(operation.server)),
        ("count", plain(swords)),
        ("time", plain(duration)),
    ]);
    words.fill(&format!("operations.{key}"), &values)
}

fn reason(verdict: OrderVerdict, order: &str, words: &Words) -> String {
    match verdict {
        OrderVerdict::Fits => words.text("operations.fits").to_string(),
        OrderVerdict::OtherValue { swords } => {
            words.fill("operations.other-value", &args([("count", plain(swords))]))
        }
        OrderVerdict::AgainstTime => words.text(&format!("operations.{order}-against-time")).to_string(),
    }
}

fn verdict(verdict: OrderVerdict, order: &str, words: &Words) -> Shape {
    let mark = match verdict {
        OrderVerdict::Fits => path_shape("tick", "M6 4 l7 8 l13 -17"),
        _ => path_shape("cross", "M8 -4 l16 16 m0 -16 l-16 16"),
    };
    let name = sentence("label", 0.0, words.text(&format!("operations.{order}")));
    group("order", vec![mark, name, sentence("caption", 19.0, reason(verdict, order, words))])
}

fn sentence(class: &str, y: f64, content: impl Into<String>) -> Shape {
    text(&format!("{class} from-left"), y, content).with("x", LEFT)
}
