//! Shows the entries that a server has just removed. Each leaves a tag with its term struck out: in the empty cell,
//! or at the top right corner of the entry that has replaced it. On a slide, the tag of an order shows its item instead.

use model::frame::{Entry, Server};

use super::canvas::Canvas;
use super::entries;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, path_shape, rectangle};

const TAG_HEIGHT: f64 = 17.0;
const TAG_RADIUS: f64 = 5.0;
/// The space on each side of the term.
const TAG_PADDING: f64 = 3.5;
/// How far the centre of a tag lies inside the corner of a tile.
const CORNER_INSET: Point = Point::new(3.0, 2.0);
const ITEM_SIZE: f64 = 18.0;
const STRIKE_PATH: &str = "M-9 4 L9 -4";

struct Tag {
    center: Point,
    /// The paper and the content are relative to the centre.
    paper: Rect,
    content: Shape,
}

/// The removed entries that get a tag. A fold has no place for one, and the Story view shows no terms.
pub(super) fn tagged<'a>(canvas: &'a Canvas, server: &Server) -> impl Iterator<Item = &'a Entry> + use<'a> {
    let has_tags = !canvas.focus.is_story_view && canvas.marks.step;
    entries::truncated(canvas.frame, server)
        .filter(move |entry| has_tags && canvas.columns.has_own(entry.index))
}

pub(super) fn draw(canvas: &Canvas, server: &Server) -> Vec<Shape> {
    tagged(canvas, server).map(|entry| paint(lay_out(canvas, server, entry))).collect()
}

fn lay_out(canvas: &Canvas, server: &Server, entry: &Entry) -> Tag {
    let cell = canvas.cell(server.id, entry.index);
    let is_replaced = entry.index <= server.last_index;
    let center = if is_replaced {
        Point::new(cell.right() - CORNER_INSET.x, cell.top + CORNER_INSET.y)
    } else {
        cell.center()
    };

    if let Some(item) = entry.item
        && canvas.marks.removed_items
    {
        let side = ITEM_SIZE + TAG_PADDING;
        let paper = Rect::around(Point::default(), side, side);
        return Tag { center, paper, content: draw_item(item, Point::default(), ITEM_SIZE) };
    }

    let term = Label::at(entry.term, Point::default()).bold();
    let paper = Rect::around(Point::default(), term.width() + 2.0 * TAG_PADDING, TAG_HEIGHT);
    Tag { center, paper, content: term.shape() }
}

fn paint(tag: Tag) -> Shape {
    let parts = vec![rectangle("", tag.paper, TAG_RADIUS), tag.content, path_shape("strike", STRIKE_PATH)];
    group("removed", parts).at(tag.center)
}
