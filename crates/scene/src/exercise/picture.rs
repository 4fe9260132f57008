//! Draws a picture of logs, with the solver's answers beside it.

use model::words::Words;
use solver::future::{self, Fate, Future};
use solver::sentences::Sentences;
use solver::{Flaw, Log, Picture, Round, Server, Term};

use crate::cluster::majority;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, Label, text_width};
use crate::graphics::shape::{Shape, group, path_shape, rectangle};
use crate::graphics::tile::Tile;
use crate::paint::CROWN;

/// The height of the headings, and the distance between two rows. `exercises.css` aligns the input with them.
pub const HEAD: f64 = 26.0;
pub const PITCH: f64 = 42.0;

const TILE_HEIGHT: f64 = 33.0;

/// The smallest and the largest distance between two columns.
const STEPS: (f64, f64) = (29.0, 48.0);

/// The space between the logs and the notes beside them.
const GAP: f64 = 16.0;

#[derive(Clone, Copy)]
pub enum Marks<'a> {
    None,
    /// The fate of each entry, the votes of each server, or both.
    Future {
        fates: Option<&'a Future>,
        has_votes: bool,
    },
    Flaw(&'a Flaw),
    /// The logs after this term take the place of the picture's.
    Round(&'a Round),
}

pub struct Drawing {
    pub shapes: Vec<Shape>,
    pub width: f64,
    pub height: f64,
}

/// A shape that begins at the origin, and its width.
type Piece = (Shape, f64);

/// A column with a note for some of the servers.
#[derive(Default)]
struct Notes {
    heading: String,
    rows: Vec<(usize, Piece)>,
    footer: Option<Piece>,
}

/// If the notes do not fit beside the logs in `room`, they go below. Long logs may still be wider than that.
pub fn draw(picture: &Picture, marks: Marks, room: f64, words: &Words) -> Drawing {
    let after_round;
    let picture = if let Marks::Round(Round { leader, term, logs, .. }) = marks {
        let server = |(server, log): (&Server, &Log)| Server {
            name: server.name.clone(),
            log: Some(log.clone()),
            is_down: false,
        };
        after_round = Picture {
            servers: picture.servers.iter().zip(logs).map(server).collect(),
            leader: Some((*leader, *term)),
        };
        &after_round
    } else {
        picture
    };
    let text = Sentences { picture, words };
    let names = picture.servers.iter().map(|server| text_width(&server.name, FONT, true) + 14.0);
    let badge = names.fold(32.0, f64::max);
    let columns = (0..picture.servers.len()).map(|server| text.log(server).len()).fold(3, usize::max);
    let left = badge.max(text_width(&text.fill("solver.picture.index", &[]), FONT, false)) + 6.0;
    let step_beside = |notes: f64| ((room - left - notes) / columns as f64).min(STEPS.1);
    let fits = |notes: &Notes| step_beside(notes.width() + GAP) >= STEPS.0 + 6.0;
    let notes = |is_brief| match marks {
        Marks::Future { has_votes: true, .. } => votes(&text, is_brief),
        Marks::Flaw(flaw) => refusals(&text, flaw),
        _ => None,
    };
    let notes = notes(false).filter(fits).or_else(|| notes(true));
    let beside = notes.as_ref().filter(|notes| fits(notes)).map(|notes| notes.width() + GAP);
    let grid = Grid { text, badge, left, step: step_beside(beside.unwrap_or(0.0)).max(STEPS.0) };
    let (width, height) = (left + columns as f64 * grid.step, row_y(picture.servers.len()) - PITCH / 2.0);
    let future = if let Marks::Future { fates, .. } = marks { fates } else { None };
    let mut drawing = Drawing { shapes: grid.logs(columns, future), width, height };
    if let Marks::Flaw(flaw) = marks {
        drawing.shapes.extend(grid.outlines(flaw));
    }
    if let Some(future) = future.filter(|future| !future.fates.is_empty()) {
        drawing.add_legend(&grid.text, future, room);
    }
    match notes {
        Some(mut notes) if beside.is_some() => {
            let left = drawing.width.min(room - notes.width() - GAP).max(width) + GAP;
            // The footer shares its line with the legend.
            notes.footer.take_if(|_| left < drawing.width);
            drawing.add_beside(notes, left, picture.servers.len());
        }
        Some(notes) => drawing.add_below(notes, &grid),
        None => {}
    }
    drawing
}

fn row_y(row: usize) -> f64 {
    HEAD + (row as f64 + 0.5) * PITCH
}

fn from_left(text: String, x: f64) -> Label {
    Label::new(text, x, 0.0).anchor(Anchor::Start)
}

fn piece(labels: Vec<Label>, mut shapes: Vec<Shape>, end: f64) -> Piece {
    let width = labels.iter().map(|label| label.rect().right()).fold(end, f64::max);
    shapes.extend(labels.into_iter().map(Label::shape));
    (group("", shapes), width)
}

impl Notes {
    fn width(&self) -> f64 {
        let pieces = self.rows.iter().map(|(_, piece)| piece).chain(&self.footer);
        pieces.map(|(_, width)| *width).fold(text_width(&self.heading, FONT, false), f64::max)
    }
}

impl Drawing {
    fn add(&mut self, (shape, width): Piece, x: f64, y: f64) {
        self.shapes.push(shape.at(Point::new(x, y)));
        self.width = self.width.max(x + width + 2.0);
    }

    /// Makes room for one more line at the bottom, and returns its middle.
    fn new_line(&mut self, height: f64) -> f64 {
        self.height += height;
        self.height - height / 2.0
    }

    fn add_legend(&mut self, text: &Sentences, future: &Future, room: f64) {
        let (mut x, mut y) = (2.0, self.new_line(36.0));
        for (fate, key) in [(Fate::Safe, "safe"), (Fate::MayBeLost, "may-be-lost"), (Fate::Lost, "lost")] {
            let label = from_left(text.fill(&format!("solver.picture.{key}"), &[]), 29.0).stress(false);
            let item =
                piece(vec![label], vec![tile(None, Some(fate), 24.0, 22.0).at(Point::new(12.0, 0.0))], 0.0);
            if x + item.1 > room {
                (x, y) = (2.0, self.new_line(26.0) - 4.0);
            }
            let end = x + item.1;
            self.add(item, x, y);
            x = end + 12.0;
        }
        if !future.provisional.is_empty() {
            let label = from_left(text.fill("solver.picture.provided", &[]), 29.0).stress(false);
            let y = self.new_line(24.0) - 4.0;
            self.add(piece(vec![label], vec![star(Point::new(12.0, 0.0))], 0.0), 2.0, y);
        }
    }

    fn add_beside(&mut self, notes: Notes, left: f64, servers: usize) {
        self.add(piece(vec![from_left(notes.heading, 0.0).stress(false)], Vec::new(), 0.0), left, HEAD / 2.0);
        notes.rows.into_iter().for_each(|(server, piece)| self.add(piece, left, row_y(server)));
        if let Some(footer) = notes.footer {
            self.add(footer, left, row_y(servers));
            self.height = self.height.max(row_y(servers) + PITCH / 2.0);
        }
    }

    fn add_below(&mut self, notes: Notes, grid: &Grid) {
        let y = self.new_line(HEAD + 8.0) + 4.0;
        self.add(piece(vec![from_left(notes.heading, 0.0).stress(false)], Vec::new(), 0.0), 0.0, y);
        for (server, piece) in notes.rows {
            let y = self.new_line(PITCH);
            self.shapes.push(grid.badge(server, y));
            self.add(piece, grid.left, y);
        }
        if let Some(footer) = notes.footer {
            let y = self.new_line(PITCH);
            self.add(footer, grid.left, y);
        }
    }
}

struct Grid<'a> {
    text: Sentences<'a>,
    /// The width of a server's name with its frame.
    badge: f64,
    /// Where the first column begins, and the distance between two.
    left: f64,
    step: f64,
}

impl Grid<'_> {
    /// The rectangle around the entries of a server from one index to another.
    fn cells(&self, server: usize, first: usize, last: usize) -> Rect {
        let (left, top) =
            (self.left + (first - 1) as f64 * self.step + 2.5, row_y(server) - TILE_HEIGHT / 2.0);
        Rect { left, top, width: (last + 1 - first) as f64 * self.step - 5.0, height: TILE_HEIGHT }
    }

    fn badge(&self, server: usize, y: f64) -> Shape {
        let Server { name, is_down, .. } = &self.text.picture.servers[server];
        let frame = Rect::around(Point::default(), self.badge - 2.0, 28.0);
        let mut shapes = vec![
            rectangle(if *is_down { "owner down" } else { "owner" }, frame, 9.0),
            Label::new(name, 0.0, 0.0).stress(!is_down).shape(),
        ];
        if self.text.picture.leader.is_some_and(|(leader, _)| leader == server) {
            let crown = group("log-owner leader", vec![path_shape("crown", CROWN)]);
            shapes.push(crown.with("transform", "translate(0 1) scale(0.42)"));
        }
        group("", shapes).at(Point::new((self.left - 6.0) / 2.0, y))
    }

    fn logs(&self, columns: usize, future: Option<&Future>) -> Vec<Shape> {
        let picture = self.text.picture;
        let heading = |text: String, x| Label::new(text, x, HEAD / 2.0).stress(false).shape();
        let mut shapes = vec![heading(self.text.fill("solver.picture.index", &[]), (self.left - 6.0) / 2.0)];
        shapes.extend(
            (1..=columns).map(|index| heading(index.to_string(), self.cells(0, index, index).center().x)),
        );
        for (server, Server { log, .. }) in picture.servers.iter().enumerate() {
            shapes.push(self.badge(server, row_y(server)));
            if log.is_none() {
                let label =
                    Label::new(self.text.fill("solver.picture.unknown", &[]), self.left + 4.0, row_y(server));
                shapes.push(label.anchor(Anchor::Start).stress(false).shape());
            }
            for (index, term) in (1..).zip(self.text.log(server)).filter(|(_, term)| **term > 0) {
                let cell = self.cells(server, index, index);
                let fate = future.map(|future| future.fates[&(index, *term)]);
                shapes.push(tile(Some(*term), fate, cell.width, cell.height).at(cell.center()));
                if future.is_some_and(|future| future.provisional.contains(&(index, *term))) {
                    shapes.push(star(Point::new(cell.left + 7.0, cell.top + 2.0)));
                }
            }
        }
        shapes
    }

    fn outlines(&self, flaw: &Flaw) -> impl Iterator<Item = Shape> {
        let spans = concerned(&self.text, flaw).into_iter().filter(|(_, first, last, _)| first <= last);
        spans.map(|(server, first, last, class)| {
            rectangle(class, self.cells(server, first, last).grown(2.5), 10.0)
        })
    }
}

/// Marks a fate that an unseen leader could change.
fn star(center: Point) -> Shape {
    path_shape(
        "proviso",
        "M0 -8 L2.4 -3.2 7.6 -2.5 3.8 1.2 4.7 6.5 0 4 -4.7 6.5 -3.8 1.2 -7.6 -2.5 -2.4 -3.2 Z",
    )
    .at(center)
}

/// A tile without a term belongs to the legend.
fn tile(term: Option<Term>, fate: Option<Fate>, width: f64, height: f64) -> Shape {
    let (x, y) = (width / 2.0, height / 2.0);
    let label = term.map(|term| Label::new(term, 0.0, 0.0).size(if term < 10 { 19.0 } else { FONT }).bold());
    if fate == Some(Fate::Lost) {
        // The stroke leaves the number free.
        let gap = if term.is_some() { 0.55 } else { 0.0 };
        let (x, y) = (x - 4.0, y - 6.0);
        let stroke = format!(
            "M{:.1} {y:.1} L{:.1} {:.1} M{x:.1} {:.1} L{:.1} {:.1}",
            -x,
            -x * gap,
            y * gap,
            -y,
            x * gap,
            -y * gap
        );
        let frame =
            rectangle("doomed", Rect::around(Point::default(), width, height), 0.24 * width.min(height));
        let label = label.map(|label| label.class("alarm").shape());
        return group("", [frame, path_shape("doomed", &stroke)].into_iter().chain(label).collect());
    }
    let corner = if term.is_some() { Point::new(x - 6.5, 7.5 - y) } else { Point::default() };
    let lock = path_shape(
        "padlock",
        "M-4 -1 h8 v6 h-8 Z M-3 -1 v-2 a3 3 0 0 1 6 0 v2 h-1.5 v-2 a1.5 1.5 0 0 0 -3 0 v2 Z",
    )
    .at(corner);
    // In a narrow tile, the number makes way for the padlock.
    let shift =
        if fate == Some(Fate::Safe) && width < 38.0 { Point::new(-3.0, 3.0) } else { Point::default() };
    let label = label.map(|label| label.shape().at(shift));
    let content = label.into_iter().chain((fate == Some(Fate::Safe)).then_some(lock)).collect();
    Tile { term: term.map(u64::from), ..Tile::default() }.with_content(width, height, content)
}

/// The entries that a flaw concerns: the server, the first and the last index, and the class of the outline.
fn concerned(text: &Sentences, flaw: &Flaw) -> Vec<(usize, usize, usize, &'static str)> {
    let one = |(server, index)| (server, index, index, "flawed");
    match *flaw {
        Flaw::Gap { server, index } | Flaw::NotTheLeaders { server, index } => vec![one((server, index))],
        Flaw::FallingTerm { server, index } => vec![(server, index - 1, index, "flawed")],
        Flaw::Mismatch { servers, shared, differing } => servers
            .into_iter()
            .flat_map(|server| [one((server, differing)), (server, shared, shared, "cited")])
            .collect(),
        Flaw::TwoBeginnings { entries, .. } => entries.map(one).to_vec(),
        Flaw::MissingVotes { holder, base, ref rivals, .. } => {
            let shared = |server| {
                text.log(server).iter().zip(&text.log(holder)[..base]).take_while(|(a, b)| a == b).count()
            };
            let rivals =
                rivals.iter().map(|(server, length)| (*server, shared(*server) + 1, *length, "flawed"));
            rivals.chain([(holder, 1, base, "cited")]).collect()
        }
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

/// Who can win. The brief form leaves out the votes beyond a majority.
fn votes(text: &Sentences, is_brief: bool) -> Option<Notes> {
    let (picture, word) = (text.picture, |key: &str| text.fill(&format!("solver.picture.{key}"), &[]));
    let needed = picture.majority();
    let indent =
        ["yes", "no"].map(|key| text_width(&word(key), FONT, true)).into_iter().fold(0.0, f64::max) + 8.0;
    let row = |(server, mut voters): (usize, Vec<usize>)| {
        if voters.is_empty() {
            return (server, piece(vec![from_left(word("down"), 0.0).stress(false)], Vec::new(), 0.0));
        }
        voters.sort_by_key(|voter| *voter != server);
        let mut names: Vec<String> =
            voters.iter().map(|voter| initial(&picture.servers[*voter].name)).collect();
        let (wins, others) = (names.len() >= needed, names.split_off(needed.min(voters.len())));
        let (shape, end) = sockets(&names, needed, indent);
        let mut labels = vec![from_left(word(if wins { "yes" } else { "no" }), 0.0).stress(wins)];
        if !is_brief && !others.is_empty() {
            labels.push(
                from_left(text.fill("solver.picture.also", &[("servers", &others.join(", "))]), end + 8.0)
                    .stress(false),
            );
        }
        (server, piece(labels, vec![shape], end))
    };
    let needs =
        text.fill("solver.picture.needs", &[("needed", &needed), ("servers", &picture.servers.len())]);
    Some(Notes {
        heading: word(if is_brief { "wins-brief" } else { "wins" }),
        rows: future::voters(picture)?.into_iter().enumerate().map(row).collect(),
        footer: (!is_brief).then(|| piece(vec![from_left(needs, 0.0).stress(false)], Vec::new(), 0.0)),
    })
}

/// The election that nobody could have won.
fn refusals(text: &Sentences, flaw: &Flaw) -> Option<Notes> {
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
