//! Draws the shareable card that the editor shows when all tasks have passed: the servers above a
//! miniature of the user's code. Each word of the code becomes a bar, so different solutions give
//! different cards.

use model::words::Words;

use crate::cluster::{ServerShape, server_paint};
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, text, translate, units};

pub const WIDTH: f64 = 640.0;
pub const HEIGHT: f64 = 420.0;

/// The upper left corner, width and height of the dark code panel.
const PANEL: (Point, f64, f64) = (Point::new(30.0, 150.0), 580.0, 240.0);
const COLUMNS: usize = 3;

/// Draws the card. `revealed` names the functions whose solutions the user has revealed, which are drawn in
/// grey.
pub fn card(
    code: &str,
    revealed: &[&str],
    servers: &[ServerShape],
    title: &str,
    words: &Words,
) -> Vec<Shape> {
    let (corner, width, height) = PANEL;
    let rect = |class: &str, at: Point, width: f64, height: f64, round: f64| {
        let rect = Shape::new("rect").class(class).with("x", units(at.x)).with("y", units(at.y));
        rect.with("width", units(width)).with("height", units(height)).with("rx", units(round))
    };
    let sheet = rect("sheet", Point::new(4.0, 4.0), WIDTH - 8.0, HEIGHT - 12.0, 22.0);
    let heads = servers.iter().enumerate().map(|(nth, server)| {
        let share = (nth as f64 + 0.5) / servers.len() as f64;
        let transform = translate(Point::new(corner.x + width * share, corner.y - 4.0));
        group(
            &server_paint::server_class(server),
            server_paint::server(&server.clone().without_text(), words),
        )
        .with("transform", transform)
    });
    let heads = group("heads", heads.collect());
    let mut shapes = vec![
        sheet,
        text("caption", 58.0, title).with("x", 34),
        rect("code-ground", corner, width, height, 16.0),
    ];
    shapes.extend(
        bars(code, revealed).into_iter().map(|(class, at, length)| rect(class, at, length, 5.0, 2.5)),
    );
    shapes.push(heads);
    shapes
}

/// The CSS class, position and length of the bar for each word of the code.
fn bars(code: &str, revealed: &[&str]) -> Vec<(&'static str, Point, f64)> {
    let (corner, width, height) = PANEL;
    let lines: Vec<&str> = code.lines().filter(|line| !line.trim().is_empty()).collect();
    let in_column = lines.len().div_ceil(COLUMNS).max(1);
    let leading = ((height - 66.0) / in_column as f64).min(12.0);
    // The width of a character, chosen so that 60 fit in a column. Longer lines are truncated.
    let character = (width / COLUMNS as f64 - 24.0) / 60.0;
    let (mut bars, mut is_revealed) = (Vec::new(), false);
    for (nth, line) in lines.iter().enumerate() {
        let left = corner.x + 22.0 + (nth / in_column) as f64 * (width - 20.0) / COLUMNS as f64;
        let y = corner.y + 46.0 + (nth % in_column) as f64 * leading;
        let mut column = 0;
        let name = line.strip_prefix("fn ").and_then(|line| line.split('(').next());
        is_revealed = name.map_or(is_revealed, |name| revealed.contains(&name));
        for word in line.split_inclusive(' ') {
            let length = word.trim().chars().take(60 - column.min(60)).count();
            let is_name = word.contains(|character: char| character.is_alphanumeric());
            let class = if is_revealed || name.is_some() {
                "muted"
            } else if is_name {
                "code-word"
            } else {
                "operator"
            };
            if length > 0 {
                bars.push((
                    class,
                    Point::new(left + character * column as f64, y),
                    character * length as f64,
                ));
            }
            column += word.chars().count();
        }
    }
    bars
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bar_fits_in_the_panel() {
        let long = "fn fits(previous, me) {\n".to_string() + &"word ".repeat(100) + "\n}\n";
        for code in ["", "fn may_commit(entry, me) {\nentry.term == me.term\n}", &long.repeat(40)] {
            let (corner, width, height) = PANEL;
            for (_, at, length) in bars(code, &[]) {
                assert!(at.x + length < corner.x + width && at.y + 5.0 < corner.y + height, "{at:?}");
            }
        }
    }
}
