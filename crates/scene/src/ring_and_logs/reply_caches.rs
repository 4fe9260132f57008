//! Draws the newest reply in each server's reply cache, or the one that the step is about.
//!
//! ```text
//!         wide               narrow
//! ┌──────────────────┐          ┌────┐
//! │ head   #2 bought │     head │ #2 │ paper
//! └──────────────────┘          └/\/\┘
//! ```
//!
//! The head says whose reply it is, so it appears only if there are several clients.

use model::frame::{Frame, Pin, SavedAnswer, Server};

use super::canvas::{CacheHit, Canvas};
use super::logs::{BOX_RADIUS, CITED_BOX_RADIUS};
use super::viewport::Viewport;
use crate::cluster::customer::head_icon;
use crate::cluster::message::{receipt, request_number};
use crate::cluster::server_paint::CITED_MARGIN;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{FONT, LINE, Label};
use crate::graphics::shape::{Shape, group, rectangle};
use crate::slide::panels::Panels;
use crate::text::labels::reply;

/// The widths of a cache without its head, and the width that the head adds.
const WIDE_WIDTH: f64 = 108.0;
const NARROW_WIDTH: f64 = 50.0;
const HEAD_ROOM: f64 = 22.0;
const HEIGHT_MAX: f64 = 36.0;
/// The distance between the two lines of a narrow heading.
const HEADING_LINE: f64 = LINE - 2.0;

/// The reply that a cache shows.
struct Shown<'a> {
    saved: &'a SavedAnswer,
    is_hit: bool,
    /// A cited reply gets an outline, unless it is a hit, which is dark.
    is_outlined: bool,
}

/// The width of the column. It is narrow where the logs need the space.
pub(super) fn width(frame: &Frame, panels: Panels, viewport: Viewport) -> f64 {
    if !panels.caches {
        return 0.0;
    }
    let is_narrow = panels.logs && (panels.ring || viewport.is_upright());
    head_room(frame) + if is_narrow { NARROW_WIDTH } else { WIDE_WIDTH }
}

fn has_heads(frame: &Frame) -> bool {
    frame.clients.len() > 1
}

fn head_room(frame: &Frame) -> f64 {
    if has_heads(frame) { HEAD_ROOM } else { 0.0 }
}

fn is_wide(canvas: &Canvas) -> bool {
    canvas.layout.table.caches.width >= WIDE_WIDTH
}

pub(super) fn draw(canvas: &Canvas) -> Vec<Shape> {
    if !canvas.layout.panels.caches {
        return Vec::new();
    }

    let mut shapes = vec![group("", heading(canvas).into_iter().map(Label::shape).collect())];
    for server in &canvas.frame.servers {
        let area = cache_area(canvas, server);
        shapes.push(match shown_reply(canvas, server) {
            Some(shown) if is_wide(canvas) => WideCache::new(canvas, area, &shown).paint(&shown),
            Some(shown) => NarrowCache::new(canvas, area).paint(&shown),
            None if is_wide(canvas) => group("cache", vec![rectangle("empty-slot", area, BOX_RADIUS)]),
            None => group("cache", Vec::new()),
        });
    }
    shapes
}

/// A narrow column has one word on each line. If only one line fits, it keeps the last word.
fn heading(canvas: &Canvas) -> Vec<Label> {
    let table = &canvas.layout.table;
    let name = canvas.text("reply-cache");
    let bottom_up: Vec<&str> = if is_wide(canvas) { vec![&name] } else { name.rsplit(' ').collect() };
    let lines_max = if table.has_low_rows() { 1 } else { 2 };

    let mut labels = Vec::new();
    for (nth, text) in bottom_up.into_iter().take(lines_max).enumerate() {
        let y = table.heading_y() - HEADING_LINE * nth as f64;
        let is_in_picture = y >= FONT / 2.0;
        if is_in_picture {
            labels.push(Label::new(text, table.caches.center().x, y).faint());
        }
    }
    labels
}

fn cache_area(canvas: &Canvas, server: &Server) -> Rect {
    let table = &canvas.layout.table;
    let center = Point::new(table.caches.center().x, canvas.row_y(server.id));
    Rect::around(center, table.caches.width, table.tile_height.min(HEIGHT_MAX))
}

fn shown_reply<'a>(canvas: &Canvas<'a>, server: &Server) -> Option<Shown<'a>> {
    let saved_here = canvas.frame.answers.iter().filter(|saved| saved.server == server.id);
    let candidates = saved_here.map(|saved| {
        let SavedAnswer { server, client, number, .. } = *saved;
        let is_hit = canvas.cache_hit(server).or(canvas.lasting_cache_hit(server))
            == Some(CacheHit { client, number });
        let is_cited = canvas.is_cited(Pin::CacheRow { server, client, number });
        Shown { saved, is_hit, is_outlined: is_cited && !is_hit }
    });

    // The reply of the step wins, and otherwise the newest.
    candidates.max_by_key(|shown| (shown.is_hit || shown.is_outlined, shown.saved.index, shown.saved.number))
}

/// The number of the request and its reply, in a frame.
struct WideCache {
    area: Rect,
    head: Option<Point>,
    label: Option<Label>,
}

impl WideCache {
    const HEAD_SIZE: f64 = 20.0;
    /// From the left edge to the centre of the head.
    const HEAD_INSET: f64 = 14.0;
    const TEXT_PADDING: f64 = 2.0;

    fn new(canvas: &Canvas, area: Rect, shown: &Shown) -> WideCache {
        let number = shown.saved.number;
        let reply = reply(canvas.frame, shown.saved, canvas.words);
        let texts = [format!("#{number} {reply}"), format!("#{number}")];

        let head_room = head_room(canvas.frame);
        let text_center = Point::new(area.center().x + head_room / 2.0, area.center().y);
        let label = Label::fitting(texts, text_center, area.width - head_room - 2.0 * Self::TEXT_PADDING);
        WideCache { area, head: head_center(canvas, area, Self::HEAD_INSET), label }
    }

    fn paint(self, shown: &Shown) -> Shape {
        let mut shapes = vec![rectangle("frame", self.area, BOX_RADIUS)];
        if let Some(at) = self.head {
            shapes.push(head_icon(shown.saved.client, at, Self::HEAD_SIZE));
        }
        if let Some(label) = self.label {
            shapes.push(if shown.is_hit { label.bold().shape() } else { label.faint().shape() });
        }
        if shown.is_outlined {
            shapes.push(rectangle("cited", self.area.grown(CITED_MARGIN), CITED_BOX_RADIUS));
        }
        group(if shown.is_hit { "cache hit" } else { "cache" }, shapes)
    }
}

/// Only the number of the request, on a receipt if the row is high enough.
struct NarrowCache {
    paper: Rect,
    head: Option<Point>,
    fits_receipt: bool,
}

impl NarrowCache {
    const HEAD_SIZE: f64 = 18.0;
    /// From the left edge to the centre of the head.
    const HEAD_INSET: f64 = 17.0;
    const PAPER_WIDTH: f64 = 36.0;
    const PAPER_HEIGHT_MAX: f64 = 34.0;
    const PAPER_RADIUS: f64 = 5.0;
    const OUTLINE_MARGIN: f64 = 2.0;

    fn new(canvas: &Canvas, area: Rect) -> NarrowCache {
        let center = Point::new(area.right() - NARROW_WIDTH / 2.0, area.center().y);
        NarrowCache {
            paper: Rect::around(center, Self::PAPER_WIDTH, area.height.min(Self::PAPER_HEIGHT_MAX)),
            head: head_center(canvas, area, Self::HEAD_INSET),
            fits_receipt: !canvas.layout.table.has_low_rows(),
        }
    }

    fn paint(self, shown: &Shown) -> Shape {
        let number = request_number(shown.saved.number);
        let mut shapes = Vec::new();
        if self.fits_receipt {
            shapes.push(receipt(number, shown.is_hit).at(self.paper.center()));
        } else {
            if shown.is_hit {
                shapes.push(rectangle("frame", self.paper, Self::PAPER_RADIUS));
            }
            shapes.push(group("", Vec::from_iter(number)).at(self.paper.center()));
        }

        if let Some(at) = self.head {
            shapes.push(head_icon(shown.saved.client, at, Self::HEAD_SIZE));
        }
        if shown.is_outlined {
            shapes.push(rectangle("cited", self.paper.grown(Self::OUTLINE_MARGIN), BOX_RADIUS));
        }
        group(if shown.is_hit { "cache hit" } else { "cache narrow" }, shapes)
    }
}

fn head_center(canvas: &Canvas, cache: Rect, inset: f64) -> Option<Point> {
    if has_heads(canvas.frame) { Some(Point::new(cache.left + inset, cache.center().y)) } else { None }
}
