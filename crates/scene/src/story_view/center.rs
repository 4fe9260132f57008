//! The text in the centre of the ring: the term, or the distance between two regions.

use model::frame::{Frame, Role};
use model::words::{Words, plain};

use crate::cluster::layout::{self, Layout};
use crate::cluster::{PacketShape, coasts, partition};
use crate::graphics::geometry::{Point, Rect, along};
use crate::graphics::label::{FONT, Label};
use crate::graphics::shape::{Shape, group, path_shape, rectangle, units};
use crate::queries::all_accept_writes;
use crate::text::labels::args;

#[derive(Clone, Debug, PartialEq)]
pub enum Center {
    /// The newest term of a leader or candidate.
    Term { at: Point, term: u64, size: f64 },
    /// The line between two regions, and their ping if it is known.
    Cable { at: Point, length: f64, ping_ms: Option<u32>, is_cut: bool },
}

pub(super) fn center(frame: &Frame, layout: &Layout, packets: &[PacketShape]) -> Option<Center> {
    let is_cut = partition::wall(frame, layout).is_some();
    if let Some([left, right]) = layout.regions {
        let region = if coasts::west(frame).is_some() { None } else { layout::remote_region(frame) };
        let ping_ms = region.map(|region| region.ping_ms);
        return Some(Center::Cable { at: layout.middle, length: right.left - left.right(), ping_ms, is_cut });
    }
    // The centre belongs to the wall of a two-way partition, or to the books.
    if is_cut || layout.books.is_some() {
        return None;
    }
    let size = layout.term_size.filter(|_| !all_accept_writes(frame))?;
    // On a small ring, a customer's message cannot always go round the term.
    let text = Layout::term_area(layout.middle, size).grown(crate::cluster::message::RADIUS - 2.0);
    let crosses =
        |it: &PacketShape| (0..=30).any(|step| text.distance(along(&it.path, f64::from(step) / 30.0)) == 0.0);
    if packets.iter().filter(|it| it.packet.term.is_none()).any(crosses) {
        return None;
    }
    let active = frame.servers.iter().filter(|server| matches!(server.role, Role::Leader | Role::Candidate));
    Some(Center::Term {
        at: layout.middle,
        term: active.filter_map(|server| frame.known_term(server)).max()?,
        size,
    })
}

pub(crate) fn paint(center: &Center, words: &Words) -> Shape {
    match *center {
        Center::Term { at, term, size } => {
            let text = words.fill("center.term", &args([("term", plain(term))]));
            Label::new(text, at.x, at.y).size(size).bold().class("faint").shape()
        }
        Center::Cable { at, length, is_cut: true, .. } => {
            let half = units(length / 2.0 - 16.0);
            let end = units(length / 2.0);
            let shapes = vec![
                path_shape("link cut", &format!("M-{end} 0 h{half} M{end} 0 h-{half}")),
                path_shape("struck", "M-7 -7 L7 7 M7 -7 L-7 7"),
                Label::new(words.text("part.cut-off"), 0.0, 24.0).bold().class("alarm").shape(),
            ];
            group("middle", shapes).at(at)
        }
        Center::Cable { at, length, ping_ms, .. } => {
            let mut shapes =
                vec![path_shape("way", &format!("M{} 0 h{}", units(-length / 2.0), units(length)))];
            if let Some(ping_ms) = ping_ms {
                let text = words.fill("load.ms", &args([("number", plain(ping_ms))]));
                let label = Label::new(text, 0.0, 0.0).size(if length < 100.0 { FONT } else { 20.0 }).bold();
                let frame = Rect::around(Point::default(), label.width() + 12.0, 36.0);
                shapes.extend([rectangle("label", frame, 18.0), label.shape()]);
            }
            group("middle", shapes).at(at)
        }
    }
}
