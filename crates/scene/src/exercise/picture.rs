//! Draws a picture of logs, with the solver's answers beside it.

use model::words::Words;
use solver::future::{Fate, Future};
use solver::sentences::Sentences;
use solver::{Flaw, Log, Picture, Round, Server, Term};

use super::notes::{Notes, Piece, from_left, piece, refusals, votes};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, Label, text_width};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle};
use crate::graphics::tile::Tile;
use crate::paint::CROWN;

/// The height of the headings, and the distance between two rows. `exercises.css` aligns the checkboxes with them.
pub const HEAD: f64 = 26.0;
pub const PITCH: f64 = 42.0;

const TILE_HEIGHT: f64 = 33.0;

/// The smallest and the largest distance between two columns.
const STEPS: (f64, f64) = (29.0, 52.0);

/// Notes go below the logs if they would leave a column less than this.
const STEP_BESIDE_NOTES: f64 = 32.0;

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
    /// Where the first column begins, and the distance between two.
    pub columns: (f64, f64),
}

/// The width that the logs and a column of notes would like.
pub fn wanted_width(picture: &Picture, marks: Marks, words: &Words) -> f64 {
    let grid = Grid::new(Sentences { picture, words });
    grid.left + STEP_BESIDE_NOTES * grid.columns as f64 + grid.reserve(marks) + 1.0
}

/// The tiles have the same places under all marks of one picture. If the notes do not fit beside them in `room`, they
/// go below. Long logs may still be wider than that.
pub fn draw(picture: &Picture, marks: Marks, room: f64, words: &Words) -> Drawing {
    let after_round = if let Marks::Round(round) = marks { Some(after(round, picture)) } else { None };
    let mut grid = Grid::new(Sentences { picture, words });
    let step_beside = |notes: f64| (room - grid.left - notes) / grid.columns as f64;
    let beside = Some(step_beside(grid.reserve(marks))).filter(|step| *step >= STEP_BESIDE_NOTES);
    grid.step = beside.unwrap_or(step_beside(2.0)).clamp(STEPS.0, STEPS.1);
    if let Some(picture) = &after_round {
        let later = Grid::new(Sentences { picture, words });
        grid = Grid { step: grid.step, columns: grid.columns.max(later.columns), ..later };
    }
    let servers = picture.servers.len();
    let (width, height) = (grid.edge(grid.columns) + 2.0, row_y(servers) - PITCH / 2.0 + 2.0);
    let future = if let Marks::Future { fates, .. } = marks { fates } else { None };
    let mut drawing = Drawing { shapes: grid.logs(future), width, height, columns: (grid.left, grid.step) };
    let notes = match marks {
        Marks::Future { has_votes: true, .. } => votes(&grid.text),
        Marks::Flaw(flaw) => refusals(&grid.text, flaw),
        _ => None,
    };
    match (marks, future) {
        (Marks::Flaw(flaw), _) => drawing.shapes.extend(grid.outlines(flaw)),
        (_, Some(future)) => drawing.add_fates(&grid, future, if notes.is_some() { 0.0 } else { room }, room),
        _ if notes.is_some() => drawing.shapes.extend(grid.last_entries()),
        (Marks::Future { .. } | Marks::Round(_), _) => {
            let label = from_left(grid.text.fill("solver.picture.numbers", &[]), 2.0).stress(false);
            let y = drawing.new_line(24.0);
            drawing.add(piece(vec![label], Vec::new(), 0.0), grid.left, y);
        }
        _ => {}
    }
    match notes {
        Some(notes) if beside.is_some() => drawing.add_beside(notes, width + GAP - 4.0, servers),
        Some(notes) => drawing.add_below(notes, &grid),
        None => {}
    }
    drawing
}

/// The picture's servers with their logs after a term of its history.
fn after(Round { leader, term, logs, .. }: &Round, picture: &Picture) -> Picture {
    let server = |(server, log): (&Server, &Log)| Server {
        name: server.name.clone(),
        log: Some(log.clone()),
        is_down: false,
    };
    Picture {
        servers: picture.servers.iter().zip(logs).map(server).collect(),
        leader: Some((*leader, *term)),
    }
}

fn row_y(row: usize) -> f64 {
    HEAD + (row as f64 + 0.5) * PITCH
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

    /// Outlines the safe entries. Each other fate is named at the end of a row that has it, as far as `row_end`, or else in
    /// a legend.
    fn add_fates(&mut self, grid: &Grid, future: &Future, row_end: f64, room: f64) {
        let text = &grid.text;
        let label =
            |key: &str, x| from_left(text.fill(&format!("solver.picture.{key}"), &[]), x).stress(false);
        let of_row =
            |server| (1..).zip(text.log(server)).map(|(index, term)| future.fates[&(index, *term)]).collect();
        let rows: Vec<Vec<Fate>> = (0..text.picture.servers.len()).map(of_row).collect();
        let mut legend = Vec::new();
        if future.safe_index() > 0 {
            let safe = rows.iter().map(|row| row.iter().filter(|fate| **fate == Fate::Safe).count());
            self.shapes.insert(0, grid.fence(safe));
            let word = label("safe", 8.0).bold().class("on-fence");
            // The tag spans the safe columns, so that it does not seem to name only the first.
            let width = (grid.edge(future.safe_index()) - grid.left + 2.0).max(word.width() + 18.0);
            let tag = Rect { left: -1.0, top: -14.0, width, height: 25.0 };
            legend.push(piece(vec![word], vec![rectangle("fence-tag", tag, 2.0)], tag.width));
        }
        for (fate, key) in [(Fate::MayBeLost, "may-be-lost"), (Fate::Lost, "lost")] {
            let word = |x| if fate == Fate::Lost { label(key, x).class("alarm") } else { label(key, x) };
            let ends = rows.iter().enumerate().filter(|(_, row)| row.last() == Some(&fate));
            let mut ends = ends.map(|(server, row)| (server, grid.edge(row.len()) + 6.0));
            if let Some((server, x)) = ends.find(|(_, x)| x + word(0.0).width() + 2.0 <= row_end) {
                self.add(piece(vec![word(0.0)], Vec::new(), 0.0), x, row_y(server));
            } else if rows.iter().any(|row| row.contains(&fate)) {
                legend.push(piece(
                    vec![word(25.0)],
                    vec![tile(None, Some(fate), 20.0, 18.0).at(Point::new(10.0, 0.0))],
                    0.0,
                ));
            }
        }
        if !future.provisional.is_empty() {
            legend.push(piece(vec![label("provided", 25.0)], vec![star(Point::new(10.0, 0.0))], 0.0));
        }
        let (mut x, mut y) = (room, 0.0);
        for item in legend {
            if x + item.1 + 2.0 > room {
                (x, y) = (grid.left, self.new_line(24.0));
            }
            let end = x + item.1;
            self.add(item, x, y);
            x = end + 12.0;
        }
    }

    fn add_beside(&mut self, notes: Notes, left: f64, servers: usize) {
        self.add(
            piece(vec![from_left(notes.heading, 0.0).stress(false)], Vec::new(), 0.0),
            left,
            HEAD / 2.0 - 2.0,
        );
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
    columns: usize,
}

impl Grid<'_> {
    fn new(text: Sentences) -> Grid {
        let servers = &text.picture.servers;
        let badge =
            servers.iter().map(|server| text_width(&server.name, FONT, true) + 14.0).fold(32.0, f64::max);
        let columns = (0..servers.len()).map(|server| text.log(server).len()).fold(3, usize::max);
        let left = badge.max(text_width(&text.fill("solver.picture.index", &[]), FONT, false)) + 6.0;
        Grid { text, badge, left, step: STEPS.1, columns }
    }

    /// The room beside the logs. It is kept for the votes even while another question is shown.
    fn reserve(&self, marks: Marks) -> f64 {
        let refusals = if let Marks::Flaw(flaw) = marks { refusals(&self.text, flaw) } else { None };
        refusals.or_else(|| votes(&self.text)).map_or(0.0, |notes| notes.width()) + GAP
    }

    /// Where the column with this index ends.
    fn edge(&self, index: usize) -> f64 {
        self.left + index as f64 * self.step
    }

    /// One outline around so many first entries of each row.
    fn fence(&self, lengths: impl Iterator<Item = usize>) -> Shape {
        let side =
            |(row, length)| [-0.5, 0.5].map(|half| Point::new(self.edge(length), row_y(row) + half * PITCH));
        let mut corners: Vec<Point> = lengths.enumerate().flat_map(side).collect();
        corners.extend([corners[corners.len() - 1].y, HEAD].map(|y| Point::new(self.left, y)));
        path_shape("fence", &format!("{} Z", line(&corners)))
    }

    /// Outlines what voters compare.
    fn last_entries(&self) -> impl Iterator<Item = Shape> {
        let lasts = (0..self.text.picture.servers.len()).map(|server| (server, self.text.log(server).len()));
        lasts
            .filter(|(_, last)| *last > 0)
            .map(|(server, last)| rectangle("cited", self.cells(server, last, last), 8.0))
    }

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

    fn logs(&self, future: Option<&Future>) -> Vec<Shape> {
        let picture = self.text.picture;
        let heading = |text: String, x| Label::new(text, x, HEAD / 2.0 - 2.0).stress(false).shape();
        let mut shapes = vec![heading(self.text.fill("solver.picture.index", &[]), (self.left - 6.0) / 2.0)];
        shapes.extend(
            (1..=self.columns)
                .map(|index| heading(index.to_string(), self.cells(0, index, index).center().x)),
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
    let content = Vec::from_iter(label.map(Label::shape));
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
