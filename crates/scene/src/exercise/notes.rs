//! The column beside the logs: each server's votes, or why it would refuse one.

use solver::sentences::Sentences;
use solver::{Flaw, future};

use crate::cluster::majority;
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, FONT, Label, text_width};
use crate::graphics::shape::{Shape, group};

/// A shape that begins at the origin, and its width.
pub type Piece = (Shape, f64);

/// A column with a note for some of the servers.
#[derive(Default)]
pub struct Notes {
    pub heading: String,
    pub rows: Vec<(usize, Piece)>,
    pub footer: Option<Piece>,
}

pub fn from_left(text: String, x: f64) -> Label {
    Label::new(text, x, 0.0).anchor(Anchor::Start)
}

pub fn piece(labels: Vec<Label>, mut shapes: Vec<Shape>, end: f64) -> Piece {
    let width = labels.iter().map(|label| label.rect().right()).fold(end, f64::max);
    shapes.extend(labels.into_iter().map(Label::shape));
    (group("", shapes), width)
}

impl Notes {
    pub fn width(&self) -> f64 {
        let pieces = self.rows.iter().map(|(_, piece)| piece).chain(&self.footer);
        pieces.map(|(_, width)| *width).fold(text_width(&self.heading, FONT, false), f64::max)
    }
}

/// What a socket shows of a name, such as the 2 of "Server 2".
fn initial(name: &str) -> String {
    let last = name.rsplit(' ').next().filter(|word| word.chars().count() <= 2);
    last.map_or_else(|| name.chars().take(1).collect(), str::to_string)
}

fn sockets(names: &[String], needed: usize, x: f64) -> (Shape, f64) {
    let (shape, width) = majority::sockets(names, None, needed, 0, f64::MAX);
    (shape.at(Point::new(x + width / 2.0, 0.0)), x + width)
}

/// Who can win. The votes beyond a majority are left to the sentences.
pub fn votes(text: &Sentences) -> Option<Notes> {
    let (picture, word) = (text.picture, |key: &str| text.fill(&format!("solver.picture.{key}"), &[]));
    let needed = picture.majority();
    let row = |(server, mut voters): (usize, Vec<usize>)| {
        if voters.is_empty() {
            return (server, piece(vec![from_left(word("down"), 0.0).stress(false)], Vec::new(), 0.0));
        }
        voters.sort_by_key(|voter| *voter != server);
        let names: Vec<String> =
            voters.iter().take(needed).map(|voter| initial(&picture.servers[*voter].name)).collect();
        let (wins, (shape, end)) = (names.len() == needed, sockets(&names, needed, 1.0));
        let label = from_left(word(if wins { "yes" } else { "no" }), end + 7.0).stress(wins);
        (server, piece(vec![label], vec![group(if wins { "wins" } else { "loses" }, vec![shape])], end))
    };
    Some(Notes {
        heading: text.fill("solver.picture.needs", &[("needed", &needed)]),
        rows: future::voters(picture)?.into_iter().enumerate().map(row).collect(),
        footer: None,
    })
}

/// The election that nobody could have won.
pub fn refusals(text: &Sentences, flaw: &Flaw) -> Option<Notes> {
    let Flaw::MissingVotes { term, holder, base, ref rivals } = *flaw else { return None };
    let own = text.log(holder)[..base].last().copied().unwrap_or(0);
    let row = |key: &str, detail: String, class| {
        let word = from_left(text.fill(&format!("solver.picture.{key}"), &[]), 0.0).bold().class(class);
        let detail = from_left(detail, word.width() + 6.0);
        piece(vec![word, detail], Vec::new(), 0.0)
    };
    let refusal = |(server, length): &(usize, usize)| {
        let last = text.log(*server)[length - 1];
        let key = if last == own {
            "longer"
        } else if own == 0 {
            "not-empty"
        } else {
            "later"
        };
        (
            *server,
            row(
                "refuses",
                text.fill(&format!("solver.picture.{key}"), &[("last", &last), ("own", &own)]),
                "alarm",
            ),
        )
    };
    let before = text.fill("solver.picture.before", &[("index", &(base + 1))]);
    let mut rows: Vec<_> =
        rivals.iter().map(refusal).chain([(holder, row("candidate", before, ""))]).collect();
    rows.sort_by_key(|(server, _)| *server);
    let (left, needed) = (text.picture.servers.len() - rivals.len(), text.picture.majority());
    let (shape, end) = sockets(&vec!["✓".to_string(); left], needed, 0.0);
    let count =
        from_left(text.fill("solver.picture.at-most", &[("count", &left), ("needed", &needed)]), end + 8.0)
            .bold();
    let heading = text.fill("solver.picture.election", &[("term", &term)]);
    Some(Notes { heading, rows, footer: Some(piece(vec![count], vec![shape], end)) })
}
