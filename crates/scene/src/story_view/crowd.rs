//! The chart of a crowd's purchases in the lesson on the update queue. Each customer has a stem as high as
//! the time that the purchase has taken, topped by a marker that says whether it is accepted or committed.
//! The throughput is computed from the same timestamps.

use model::frame::{Answer, Client, Frame};
use model::ids::Endpoint;
use model::time::{Span, Time};
use model::words::{Args, Words, plain};

use crate::cluster::layout::Layout;
use crate::cluster::queries::is_charted;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, circle, group, line, path_shape, text, translate, units};
use crate::text::labels::{self, args};

/// The time axis is at least this long, so that a slow and a fast run are drawn to the same scale.
const AXIS_MIN: Span = Span::from_ms(4_000);

const MARKER_RADIUS: f64 = 8.5;

/// The space for one item of the key.
const KEY_WIDTH: f64 = 125.0;
const KEY_HEIGHT: f64 = 22.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Status {
    /// The customer has sent the request, and has had no reply.
    Waiting,
    /// The leader has replied that the request is in its queue.
    Accepted,
    Committed,
}

impl Status {
    const ALL: [Status; 3] = [Status::Waiting, Status::Accepted, Status::Committed];

    const fn name(self) -> &'static str {
        match self {
            Status::Waiting => "waiting",
            Status::Accepted => "accepted",
            Status::Committed => "committed",
        }
    }
}

/// The progress of a customer's newest request.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Purchase {
    status: Status,
    /// When the request reached the leader's queue.
    start: Time,
    /// When it was committed, or else the current time.
    end: Time,
}

impl Purchase {
    fn of(client: &Client, now: Time) -> Option<Purchase> {
        let request = client.requests.first()?;
        let status = match (request.timeline.committed_at, request.answer) {
            (Some(_), _) => Status::Committed,
            (None, Some(Answer::Accepted)) => Status::Accepted,
            (None, _) => Status::Waiting,
        };
        let (start, end) = (request.timeline.accepted_at, request.timeline.committed_at);
        Some(Purchase { status, start: start.unwrap_or(now), end: end.unwrap_or(now) })
    }

    fn duration(&self) -> Span {
        self.end.since(self.start)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct CrowdChart {
    /// The space above the customers' heads.
    area: Rect,
    /// Each purchase, with the horizontal position of its customer.
    purchases: Vec<(f64, Purchase)>,
}

pub(super) fn chart(frame: &Frame, layout: &Layout) -> Option<CrowdChart> {
    let area = layout.crowd_chart?;
    let purchase =
        |client: &Client| Some((layout.at(Endpoint::Client(client.id))?.x, Purchase::of(client, frame.at)?));
    Some(CrowdChart { area, purchases: frame.clients.iter().filter_map(purchase).collect() })
}

/// The committed purchases, and the time from the first arrival to the last commit.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Throughput {
    committed: u64,
    elapsed: Span,
}

impl Throughput {
    /// `None` without a crowd, and before the first commit.
    pub fn of(frame: &Frame) -> Option<Throughput> {
        let clients = is_charted(frame).then_some(&frame.clients)?;
        let purchases = || clients.iter().filter_map(|client| Purchase::of(client, frame.at));
        let committed = || purchases().filter(|purchase| purchase.status == Status::Committed);
        let start = purchases().map(|purchase| purchase.start).min()?;
        let end = committed().map(|purchase| purchase.end).max()?;
        Some(Throughput { committed: committed().count() as u64, elapsed: end.since(start) })
    }

    pub fn per_second(self) -> u64 {
        (self.committed as f64 * 1e6 / self.elapsed.us().max(1) as f64).round() as u64
    }
}

/// The measurements that the lesson's texts quote.
pub fn text_args(frame: &Frame, words: &Words) -> Args {
    let throughput = Throughput::of(frame).unwrap_or(Throughput { committed: 0, elapsed: Span::ZERO });
    args([
        ("customers", plain(frame.clients.len())),
        ("committed", plain(throughput.committed)),
        ("elapsed", plain(labels::time_short(Time::ZERO + throughput.elapsed, words))),
        ("rate", plain(throughput.per_second())),
    ])
}

pub fn paint(chart: &CrowdChart, words: &Words) -> Shape {
    let Rect { left, top, width, height } = chart.area;
    let key_columns = if width < 3.0 * KEY_WIDTH { 1 } else { 3 };
    let key = Status::ALL.into_iter().enumerate().map(|(nth, status)| {
        let (column, row) = ((nth % key_columns) as f64, (nth / key_columns) as f64);
        let at = Point::new(left + 10.0 + column * width / 3.0, top + (row + 0.5) * KEY_HEIGHT);
        let count = chart.purchases.iter().filter(|(_, purchase)| purchase.status == status).count();
        let label = words
            .fill(&format!("update-queue.game.chart-{}", status.name()), &args([("count", plain(count))]));
        group("", vec![marker(status), text("count", 5.5, label).with("x", 14)])
            .with("transform", translate(at))
    });

    let longest = chart.purchases.iter().map(|(_, purchase)| purchase.duration()).fold(AXIS_MIN, Span::max);
    let (base, peak) = (top + height - MARKER_RADIUS, top + KEY_HEIGHT * (3 / key_columns) as f64 + 12.0);
    let y = |duration: Span| base - (base - peak) * duration.us() as f64 / longest.us() as f64;
    let level = |class, y| path_shape(class, &line(&[Point::new(left, y), Point::new(left + width, y)]));
    let time = plain(labels::time_short(Time::ZERO + AXIS_MIN, words));
    let scale = text(
        "scale",
        y(AXIS_MIN) + 18.0,
        words.fill("update-queue.game.chart-scale", &args([("time", time)])),
    );
    let axes = [level("axis", base), level("most", y(AXIS_MIN)), scale.with("x", units(left))];

    // In a narrow chart the markers shrink, so that neighbors do not overlap.
    let size = (width / chart.purchases.len().max(1) as f64 / (2.0 * MARKER_RADIUS + 2.0)).min(1.0);
    let stems = chart.purchases.iter().flat_map(|(x, purchase)| {
        let tip = Point::new(*x, y(purchase.duration()));
        [
            path_shape("stem", &line(&[Point::new(*x, base), tip])),
            marker(purchase.status).with("transform", format!("{} scale({size:.2})", translate(tip))),
        ]
    });
    group("crowd-chart", key.chain(axes).chain(stems).collect())
}

fn marker(status: Status) -> Shape {
    let symbol = match status {
        Status::Waiting => "",
        Status::Accepted => "M-4 0 h0.1 M0 0 h0.1 M4 0 h0.1",
        Status::Committed => "M-4 0 L-1 3 L4 -3",
    };
    group(
        &format!("status {}", status.name()),
        vec![circle("disc", MARKER_RADIUS), path_shape("symbol", symbol)],
    )
}
