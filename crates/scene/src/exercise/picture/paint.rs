//! Turns the [`Layout`] of a picture of logs into shapes. `exercises.css` gives them their colours.

use solver::Term;

use super::grid::{Badge, Row};
use super::layout::Layout;
use super::outlines::{Outline, OutlineKind};
use super::piece::Piece;
use crate::cluster::server_paint::CROWN;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{FONT, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle};
use crate::graphics::tile::{Tile, corner_radius};

const BADGE_CORNER_RADIUS: f64 = 9.0;
const TAG_CORNER_RADIUS: f64 = 2.0;

/// Shrinks a server's crown so that it sits on a badge.
const CROWN_ON_BADGE: &str = "translate(0 1) scale(0.42)";

const STAR: &str = "M0 -8 L2.4 -3.2 7.6 -2.5 3.8 1.2 4.7 6.5 0 4 -4.7 6.5 -3.8 1.2 -7.6 -2.5 -2.4 -3.2 Z";

/// The type size of a term with one digit. Longer ones have the usual size.
const ONE_DIGIT_SIZE: f64 = 19.0;

/// The distance from the corners of a lost tile to the ends of the slash through it.
const SLASH_INSET: Point = Point::new(4.0, 6.0);
/// This share of the slash is left out in the middle, to keep the term legible.
const SLASH_GAP_SHARE: f64 = 0.55;

/// The shapes from back to front.
pub(super) fn picture(layout: &Layout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if let Some(corners) = &layout.fence {
        shapes.push(path_shape("fence", &format!("{} Z", line(corners))));
    }

    shapes.extend(layout.headings.iter().map(faint));
    shapes.extend(layout.rows.iter().flat_map(row));
    shapes.extend(layout.outlines.iter().map(outline));

    for placed in &layout.pieces {
        shapes.extend(placed.badge.as_ref().map(badge));
        shapes.push(piece(&placed.piece).at(placed.origin));
    }
    shapes
}

fn faint(label: &Label) -> Shape {
    label.clone().faint().shape()
}

fn row(row: &Row) -> Vec<Shape> {
    let mut shapes = vec![badge(&row.badge)];
    shapes.extend(row.unknown.as_ref().map(faint));

    for entry in &row.entries {
        let term = Some(entry.term);
        let size = Point::new(entry.tile.width, entry.tile.height);
        let shape = if entry.is_lost { lost_tile(term, size) } else { tile(term, size) };
        shapes.push(shape.at(entry.tile.center()));
        shapes.extend(entry.star.map(star));
    }
    shapes
}

fn badge(badge: &Badge) -> Shape {
    let frame = around_origin(badge.size);
    let name = Label::new(&badge.name, 0.0, 0.0);
    let mut shapes = if badge.is_down {
        vec![rectangle("owner down", frame, BADGE_CORNER_RADIUS), faint(&name)]
    } else {
        vec![rectangle("owner", frame, BADGE_CORNER_RADIUS), name.bold().shape()]
    };

    if badge.is_leader {
        let crown = group("log-owner leader", vec![path_shape("crown", CROWN)]);
        shapes.push(crown.with("transform", CROWN_ON_BADGE));
    }
    group("", shapes).at(badge.center)
}

fn outline(outline: &Outline) -> Shape {
    let class = match outline.kind {
        OutlineKind::Flawed => "flawed",
        OutlineKind::Cited => "cited",
    };
    rectangle(class, outline.area, outline.corner_radius)
}

fn piece(piece: &Piece) -> Shape {
    let mut shapes = Vec::new();
    shapes.extend(piece.symbol.clone());
    shapes.extend(piece.labels.iter().cloned().map(Label::shape));
    group("", shapes)
}

/// The background of the word "safe".
pub(super) fn tag(area: Rect) -> Shape {
    rectangle("fence-tag", area, TAG_CORNER_RADIUS)
}

/// Marks a fate that an unseen leader could change.
pub(super) fn star(center: Point) -> Shape {
    path_shape("proviso", STAR).at(center)
}

/// An entry around the origin. A sample in the legend has no term.
pub(super) fn tile(term: Option<Term>, size: Point) -> Shape {
    let content = match term {
        Some(term) => vec![term_label(term).shape()],
        None => Vec::new(),
    };
    Tile { term: term.map(u64::from), ..Tile::default() }.with_content(size.x, size.y, content)
}

/// Like [`tile`], but hollow and struck out.
pub(super) fn lost_tile(term: Option<Term>, size: Point) -> Shape {
    let area = around_origin(size);
    let frame = rectangle("doomed", area, corner_radius(area));

    let gap_share = if term.is_some() { SLASH_GAP_SHARE } else { 0.0 };
    let top_right = Point::new(size.x / 2.0 - SLASH_INSET.x, SLASH_INSET.y - size.y / 2.0);
    let bottom_left = top_right.scaled(-1.0);
    let slash = format!("{} {}", half_slash(bottom_left, gap_share), half_slash(top_right, gap_share));

    let mut shapes = vec![frame, path_shape("doomed", &slash)];
    if let Some(term) = term {
        shapes.push(term_label(term).class("alarm").shape());
    }
    group("", shapes)
}

/// The path data of a line from `end` towards the origin, which leaves out the last `gap_share` of the way.
fn half_slash(end: Point, gap_share: f64) -> String {
    format!("M{:.1} {:.1} L{:.1} {:.1}", end.x, end.y, end.x * gap_share, end.y * gap_share)
}

fn term_label(term: Term) -> Label {
    let size = if term < 10 { ONE_DIGIT_SIZE } else { FONT };
    Label::new(term, 0.0, 0.0).size(size).bold()
}

fn around_origin(size: Point) -> Rect {
    Rect::around(Point::default(), size.x, size.y)
}
