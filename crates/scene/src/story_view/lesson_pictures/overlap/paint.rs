//! Turns lesson 7's picture into shapes, and into words for a screen reader.

use model::ids::ServerId;
use model::words::{Words, plain};

use super::{Column, Overlap, Slot};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, path_shape, rectangle, term_class};
use crate::graphics::tile::corner_radius;
use crate::story_view::lesson_pictures::parts::{alarm, counted, label, lines, saying, text};
use crate::text::labels::{args, server_list};

/// The space between the grounds of two neighbours.
const GAP: f64 = 4.0;

impl Overlap {
    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let [voters_top, voters_bottom] = plan.voters;
        let [copies_top, copies_bottom] = plan.copies;
        let below = voters_bottom.midpoint(copies_bottom);
        let copies = self.ground(Column::has_copy, plan.copies, "copies", below, words);
        let voters =
            self.ground(|it| it.is_voter, plan.voters, "voters", voters_top.midpoint(copies_top), words);
        let both = self.areas(is_in_both, [copies_top, voters_bottom]);
        let speech = self
            .speech
            .iter()
            .map(|it| saying(&it.text(words), plan.mouth, plan.large_font, self.is_sword_lost));
        let shapes = vec![
            group(&term_class(self.copies_term), copies),
            group(&term_class(self.voters_term), voters),
            group("", both.map(|area| rectangle("compared", area, plan.font)).collect()),
            group("", self.columns.iter().map(|column| self.slot(column, words)).collect()),
            group("", Vec::from_iter(self.verdict_label(below, words).map(Label::shape))),
            group("", speech.collect()),
        ];
        vec![group("overlap", shapes)]
    }

    /// One area for each run of neighbouring columns.
    fn areas(&self, is_member: fn(&Column) -> bool, [top, bottom]: [f64; 2]) -> impl Iterator<Item = Rect> {
        let width = self.plan.column_width();
        let runs = self.columns.chunk_by(move |one, next| is_member(one) == is_member(next));
        runs.filter(move |run| is_member(&run[0])).map(move |run| Rect {
            left: self.plan.x(run[0].server) - (width - GAP) / 2.0,
            top,
            width: width * run.len() as f64 - GAP,
            height: bottom - top,
        })
    }

    fn widest(&self, is_member: fn(&Column) -> bool) -> Option<Rect> {
        self.areas(is_member, self.plan.copies).max_by(|one, other| one.width.total_cmp(&other.width))
    }

    /// The areas of a set of servers, and their number on the widest.
    fn ground(
        &self,
        is_member: fn(&Column) -> bool,
        span: [f64; 2],
        name: &str,
        y: f64,
        words: &Words,
    ) -> Vec<Shape> {
        let plan = self.plan;
        let mut shapes =
            Vec::from_iter(self.areas(is_member, span).map(|area| rectangle("set-ground", area, plan.font)));
        if let Some(widest) = self.widest(is_member) {
            let name = counted(name, self.servers(is_member).len() as u32, words);
            let styled = |x| Label::new(&name, x, y).size(plan.large_font).bold().class("of-gen");
            let half = styled(0.0).width() / 2.0;
            shapes.push(styled(widest.center().x.clamp(half, plan.size.x - half)).shape());
        }
        shapes
    }

    fn servers(&self, is_member: fn(&Column) -> bool) -> Vec<ServerId> {
        self.columns.iter().filter(|column| is_member(column)).map(|column| column.server).collect()
    }

    fn slot(&self, column: &Column, words: &Words) -> Shape {
        let plan = self.plan;
        let place = Rect::around(Point::default(), plan.slot, plan.slot);
        let mut shapes = match column.slot {
            Slot::Filled(tile) => vec![tile.square(plan.slot)],
            _ => vec![rectangle("place", place, corner_radius(place))],
        };
        match column.slot {
            Slot::OnItsWay => {
                shapes.extend(lines(text("on-its-way", words), Point::default(), plan.font, Label::faint))
            }
            Slot::Lacking => {
                let cross = path_shape("cross", "M-15 -15 L15 15 M15 -15 L-15 15");
                shapes.push(cross.with("transform", format!("scale({:.2})", plan.scale)));
            }
            Slot::Empty | Slot::Filled(_) => {}
        }
        let class = if column.is_down && column.has_copy() { "dimmed" } else { "" };
        group(class, shapes).at(Point::new(plan.x(column.server), plan.slots_y))
    }

    /// Says who has both a copy and a vote. `None` before an election.
    fn verdict(&self, words: &Words) -> Option<String> {
        self.columns.iter().find(|column| column.is_voter)?;
        let both = self.servers(is_in_both);
        let values = args([
            ("servers", plain(server_list(&both, |id| id.to_string(), words))),
            ("count", plain(both.len())),
        ]);
        Some(words.fill(if both.is_empty() { "shop.none-in-both" } else { "shop.in-both" }, &values))
    }

    /// It stands below the servers without a copy, if it fits there.
    fn verdict_label(&self, y: f64, words: &Words) -> Option<Label> {
        let free = self.widest(|column| !column.has_copy())?;
        let verdict =
            label(self.verdict(words)?, Point::new(free.center().x, y)).size(1.1 * self.plan.font).bold();
        let verdict = if self.is_sword_lost { alarm(verdict) } else { verdict };
        (verdict.width() <= free.width).then_some(verdict)
    }

    pub(in crate::story_view::lesson_pictures) fn describe(&self, words: &Words) -> Vec<String> {
        let list = |name: &str, is_member| {
            let servers = self.servers(is_member);
            let count = counted(name, servers.len() as u32, words);
            (!servers.is_empty())
                .then(|| format!("{count}: {}.", server_list(&servers, |id| id.to_string(), words)))
        };
        let verdict = self.verdict(words).map(|verdict| format!("{verdict}."));
        let speech = self.speech.as_ref().map(|speech| speech.text(words));
        [list("copies", Column::has_copy), list("voters", |it| it.is_voter), verdict, speech]
            .into_iter()
            .flatten()
            .collect()
    }
}

fn is_in_both(column: &Column) -> bool {
    column.is_voter && column.has_copy()
}
