//! Turns the outcomes of a last screen, and the systems below them, into shapes.

use model::frame::HostKind;
use model::ids::{ClientId, ServerId};
use model::words::Words;

use super::{Figure, Outcome, Summary};
use crate::cluster::customer::{FIGURE_HEIGHT, FIGURE_WIDTH, face};
use crate::cluster::server_paint::SERVER_HALF_SIZE;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label, bold_width, regular_width, wrap};
use crate::graphics::shape::{Shape, group, rectangle};
use crate::queries::Mood;
use crate::story_view::lesson_pictures::machines::Look;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SummaryForm {
    /// In the pixels of a slide.
    Large,
    Phone,
}

/// The measures of a form.
struct Plan {
    /// The size beside or below the code pane, and without it.
    sizes: [Point; 2],
    gap: f64,
    font: f64,
    headline_font: f64,
    /// The height of the systems, and the type size of their words.
    systems: f64,
    word_font: f64,
    face_height: f64,
}

const LARGE: Plan = Plan {
    sizes: [Point::new(720.0, 510.0), Point::new(1_168.0, 490.0)],
    gap: 16.0,
    font: 27.0,
    headline_font: 66.0,
    systems: 88.0,
    word_font: 21.0,
    face_height: 165.0,
};

const PHONE: Plan = Plan {
    sizes: [Point::new(400.0, 250.0), Point::new(400.0, 350.0)],
    gap: 6.0,
    font: 16.0,
    headline_font: 33.0,
    systems: 62.0,
    word_font: 15.0,
    face_height: 78.0,
};

const LEADING: f64 = 1.2;

impl SummaryForm {
    fn plan(self) -> &'static Plan {
        if self == SummaryForm::Large { &LARGE } else { &PHONE }
    }
}

impl Summary {
    pub fn size(&self, form: SummaryForm) -> Point {
        form.plan().sizes[usize::from(self.pane.is_none())]
    }

    pub fn paint(&self, form: SummaryForm, words: &Words) -> Shape {
        let (plan, size) = (form.plan(), self.size(form));
        let room = size.y - if self.used_in.is_empty() { 0.0 } else { plan.systems };
        let height = (room - plan.gap) / 2.0;
        // A single outcome is half as high again.
        let height = if self.outcomes.len() == 1 { 1.5 * height } else { height };
        let card = |(nth, outcome)| {
            card(
                plan,
                outcome,
                Rect { left: 0.0, top: (height + plan.gap) * nth as f64, width: size.x, height },
                words,
            )
        };
        let mut shapes = Vec::from_iter(self.outcomes.iter().enumerate().map(card));
        if !self.used_in.is_empty() {
            let row = Rect { left: 0.0, top: room, width: size.x, height: plan.systems };
            shapes.push(self.systems(plan, row, form == SummaryForm::Large, words));
        }
        group("", shapes)
    }

    /// Each system stands above its word. A phone has no room for the heading, and may wrap the words.
    fn systems(&self, plan: &Plan, row: Rect, has_heading: bool, words: &Words) -> Shape {
        let start = |text: &str, x: f64, y: f64| Label::new(text, x, y).anchor(Anchor::Start);
        let name_y = row.top + plan.gap + 0.75 * plan.font;
        let heading = start(words.text("summary.used-in"), 0.0, name_y).size(plan.word_font).faint();
        let mut x = if has_heading { heading.width() + plan.font } else { 2.0 * plan.gap };
        let mut labels = Vec::from_iter(has_heading.then_some(heading));

        let columns = |line_width: f64| {
            let column = |(name, word): &(String, &str)| {
                let lines = wrap(word, line_width / plan.word_font);
                let widths = lines.iter().map(|line| regular_width(line, plan.word_font));
                (widths.fold(bold_width(name, plan.font), f64::max), lines)
            };
            Vec::from_iter(self.used_in.iter().map(column))
        };
        let (room, count) = (row.width - x, self.used_in.len() as f64);
        let spare =
            |columns: &[(f64, Vec<String>)]| (room - columns.iter().map(|it| it.0).sum::<f64>()) / count;
        let columns =
            Some(columns(room)).filter(|it| spare(it) >= plan.gap).unwrap_or_else(|| columns(room / count));
        let spare = spare(&columns).min(3.0 * plan.font);
        for ((name, _), (width, lines)) in self.used_in.iter().zip(columns) {
            labels.push(start(name, x, name_y).size(plan.font).bold());
            for (nth, line) in lines.iter().enumerate() {
                let y = name_y + LEADING * (plan.font + 0.9 * plan.word_font * nth as f64);
                labels.push(start(line, x, y).size(plan.word_font).faint());
            }
            x += width + spare;
        }
        group("systems", labels.into_iter().map(Label::shape).collect())
    }
}

/// It fits into the place of Cheolsu's head and shoulders.
fn figure(outcome: &Outcome, place: Rect, words: &Words) -> Shape {
    let machine = |id, kind, is_up, (size, at): (f64, Point)| {
        let look = Look {
            id,
            kind,
            is_up,
            level: if kind == HostKind::Web { 0 } else { 100 },
            scale: size / (2.0 * SERVER_HALF_SIZE),
        };
        group(&look.class(), vec![look.shape(words)]).at(at)
    };
    match outcome.figure {
        Figure::Cheolsu => {
            let mood = if outcome.is_failure { Mood::Shocked } else { Mood::Happy };
            let cheolsu = face(ClientId::of_customer(1), mood, place.height / FIGURE_HEIGHT);
            group("client", vec![cheolsu]).at(place.at(0.0, 0.0))
        }
        Figure::Server { is_up } => {
            machine(ServerId::SINGLE, HostKind::Server, is_up, (0.96 * place.width, place.center()))
        }
        Figure::WebServers(count) => {
            let at = |nth: u8| match count {
                1 => place.center(),
                _ => place.at(0.23 + 0.54 * f64::from(nth % 2), 0.25 + 0.5 * f64::from(nth / 2)),
            };
            let web =
                |nth| machine(ServerId::web(nth + 1), HostKind::Web, true, (0.48 * place.width, at(nth)));
            group("", (0..count).map(web).collect())
        }
    }
}

/// The figure, and beside it the condition, the headline and the detail.
fn card(plan: &Plan, outcome: &Outcome, area: Rect, words: &Words) -> Shape {
    let (sign, class) = if outcome.is_failure { ("✕", "summed-up failure") } else { ("✓", "summed-up") };
    let scale = plan.face_height / FIGURE_HEIGHT;
    // Cheolsu stands on the lower edge.
    let margin = if outcome.figure == Figure::Cheolsu { 2.0 } else { (area.height - plan.face_height) / 2.0 };
    let top = area.bottom() - plan.face_height - margin;
    let place = Rect { left: plan.font, top, width: FIGURE_WIDTH * scale, height: plan.face_height };

    let x = FIGURE_WIDTH * scale + 2.0 * plan.font;
    let small_lines = if outcome.detail.is_empty() { 1.0 } else { 2.0 };
    let room =
        Point::new(area.width - x - plan.font, area.height - plan.gap - LEADING * plan.font * small_lines);
    let (font, headline) = fitted(&outcome.headline, plan.headline_font, room);

    let mut lines = vec![(format!("{sign} {}", outcome.condition), plan.font, "circumstance bold")];
    lines.extend(headline.into_iter().map(|line| (line, font, "upshot bold")));
    lines.extend((!outcome.detail.is_empty()).then(|| (outcome.detail.clone(), plan.font, "")));
    let mut y = area.center().y - lines.iter().map(|(_, size, _)| LEADING * size).sum::<f64>() / 2.0;
    let mut shapes = vec![rectangle("summary-ground", area, 0.8 * plan.font), figure(outcome, place, words)];
    for (text, size, class) in lines {
        shapes.push(
            Label::new(text, x, y + LEADING * size / 2.0)
                .anchor(Anchor::Start)
                .size(size)
                .class(class)
                .shape(),
        );
        y += LEADING * size;
    }
    group(class, shapes)
}

/// The largest type size at which a text fits, and its lines.
fn fitted(text: &str, largest: f64, room: Point) -> (f64, Vec<String>) {
    let mut font = largest;
    loop {
        let lines = wrap(text, room.x / font);
        if LEADING * font * lines.len() as f64 <= room.y {
            return (font, lines);
        }
        font -= 1.0;
    }
}
