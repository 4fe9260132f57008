//! Turns lesson 5's rows into shapes, and into words for a screen reader.

use model::ids::ServerId;
use model::shop::Item;
use model::time::Time;
use model::words::{Words, plain};

use super::election::{Content, Election, Row, Standing};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, rectangle, rounded_square, term_class};
use crate::graphics::tile::corner_radius;
use crate::story_view::lesson_pictures::parts::{alarm, counted, label, saying, text};
use crate::story_view::lesson_pictures::row_grid::Plan;
use crate::text::description::labelled;
use crate::text::labels::{args, server_list};

/// A server's vote around the origin.
pub(super) fn ballot(plan: &Plan, voter: ServerId) -> Shape {
    let half = 0.32 * plan.row_height;
    let name = Label::new(format!("✓{voter}"), 0.0, 0.0).size(plan.note_font).bold();
    group("", vec![rounded_square("token", Point::default(), half, 0.4 * half), name.shape()])
}

fn votes_for(candidates: &[ServerId], words: &Words) -> String {
    let servers = server_list(candidates, |id| id.to_string(), words);
    let key = if candidates.len() > 1 { "shop.votes-twice" } else { "shop.votes-for" };
    words.fill(key, &args([("servers", plain(servers))]))
}

impl Election {
    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let rows = self.rows.iter().map(|row| group(&term_class(row.term), self.row(row, words)));
        let wait = self
            .wait
            .map(|_| label(text("waits", words), plan.below_figure(0.0)).size(plan.note_font).class("alarm"));
        let sword =
            self.has_sword.then(|| draw_item(Item::LegendarySword, plan.below_figure(0.5), 1.6 * plan.font));
        let shapes = vec![
            self.trails.shape(),
            group("", rows.collect()),
            group("", self.heading(words).into_iter().chain(wait).map(Label::shape).chain(sword).collect()),
            group("", self.stopwatches().map(|watch| watch.unit(words)).collect()),
        ];
        vec![group("rows", shapes)]
    }

    pub(in crate::story_view::lesson_pictures) fn paint_speech(&self, words: &Words) -> Option<Shape> {
        Some(self.plan.speech(self.speech?, !self.has_sword, words))
    }

    /// It stands above the first countdown that has room for it.
    fn heading(&self, words: &Words) -> Option<Label> {
        let above = [&Content::Nothing].into_iter().chain(self.rows.iter().map(|row| &row.content));
        let bar = self.rows.iter().zip(above).find_map(|(row, above)| match (&row.content, above) {
            (Content::Countdown(watch), Content::Nothing | Content::Alive) => Some((row.server, watch.bar?)),
            _ => None,
        });
        let (plan, (server, bar)) = (self.plan, bar?);
        let at = Point::new(plan.content(server).right(), bar.place.top - 0.7 * plan.note_font);
        Some(label(text("election-timer", words), at).size(plan.note_font).anchor(Anchor::End).faint())
    }

    fn row(&self, row: &Row, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let content = plan.content(row.server);
        let with_ballot = |name: &str, is_wrong: bool| {
            let at = Point::new(content.left + 0.34 * plan.row_height, content.center().y);
            let name = Label::new(name, at.x + 0.46 * plan.row_height, at.y).anchor(Anchor::Start);
            let name = name.size(1.1 * plan.note_font).bold();
            vec![ballot(plan, row.server).at(at), if is_wrong { alarm(name) } else { name }.shape()]
        };
        match &row.content {
            Content::Nothing => Vec::new(),
            Content::Alive => {
                let mouth = Point::new(content.left - 6.0, content.center().y - 0.1 * plan.row_height);
                vec![saying(words.text("say.alive"), mouth, 1.05 * plan.note_font, false)]
            }
            Content::Countdown(watch) => Vec::from_iter(
                watch.bar.map(|bar| rectangle("countdown-room", bar.place, bar.corner_radius())),
            ),
            Content::TimeIsUp => {
                let place = Rect { left: content.left, ..content.grown(-0.12 * plan.row_height) };
                let name = label(text("time-is-up", words), place.center()).size(0.9 * plan.font).bold();
                vec![rectangle("value ran-out", place, corner_radius(place)), name.shape()]
            }
            Content::Tally { voters, standing } => self.tally(row.server, voters, *standing, words),
            Content::Ballot(candidates) => with_ballot(&votes_for(candidates, words), candidates.len() > 1),
            Content::BallotOnItsWay => with_ballot(&text("on-its-way", words).replace('\n', " "), false),
        }
    }

    fn tally(&self, server: ServerId, voters: &[ServerId], standing: Standing, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let [first, last] = [0, self.needed - 1].map(|nth| plan.socket(server, nth));
        let frame = Rect { width: last.right() - first.left, ..first }.grown(0.12 * first.width);
        let is_past = matches!(standing, Standing::Past { .. });
        let mut shapes = vec![rectangle(
            if is_past { "ballot-box done" } else { "ballot-box" },
            frame,
            corner_radius(frame),
        )];
        for nth in 0..self.needed {
            let place = plan.socket(server, nth);
            let class = match voters.get(nth) {
                None => "socket",
                Some(_) if is_past => "socket done",
                Some(_) => "socket full",
            };
            shapes.push(rectangle(class, place, corner_radius(place)));
            let name = |voter| {
                label(format!("✓{voter}"), place.center()).size(0.9 * plan.font).bold_or_faint(!is_past)
            };
            shapes.extend(voters.get(nth).map(|voter| name(voter).shape()));
        }

        let x = frame.right().midpoint(plan.content(server).right());
        let [figure, caption] =
            [-0.17, 0.3].map(|down| Point::new(x, frame.center().y + down * plan.row_height));
        let count = label(voters.len(), figure).size(1.3 * plan.font).bold().shape();
        let (figure, name) = match standing {
            Standing::Open => (count, counted("needs", self.needed as u32, words)),
            Standing::Elected => (count, text("elected", words).to_string()),
            Standing::Past { late: None } => return shapes,
            Standing::Past { late: Some(voter) } => {
                let mark = label(format!("✓{voter}"), figure).size(plan.note_font).bold();
                (mark.shape(), text("late", words).to_string())
            }
        };
        shapes.extend([figure, label(name, caption).size(plan.note_font).bold().shape()]);
        shapes
    }

    pub(in crate::story_view::lesson_pictures) fn describe(&self, now: Time, words: &Words) -> Vec<String> {
        let row = |row: &Row| {
            let labels = match &row.content {
                Content::Nothing | Content::Alive => return None,
                Content::Countdown(watch) => {
                    vec![format!("{} {}", text("election-timer", words), watch.counts.text(now, words))]
                }
                Content::TimeIsUp => vec![text("time-is-up", words).to_string()],
                Content::Tally { voters, standing } => {
                    let result = match standing {
                        Standing::Open => counted("needs", self.needed as u32, words),
                        Standing::Elected | Standing::Past { .. } => text("elected", words).to_string(),
                    };
                    let voters = plain(server_list(voters, |id| id.to_string(), words));
                    vec![words.fill("shop.votes-of", &args([("servers", voters)])), result]
                }
                Content::Ballot(candidates) => vec![votes_for(candidates, words)],
                Content::BallotOnItsWay => vec![text("ballot-on-its-way", words).to_string()],
            };
            Some(labelled(&row.server.to_string(), &labels))
        };
        let wait = self.wait.map(|watch| labelled(text("waits", words), &[watch.counts.text(now, words)]));
        let speech = self.speech.map(|name| words.text(&format!("say.{name}")).to_string());
        self.rows.iter().filter_map(row).chain(wait).chain(speech).collect()
    }
}
