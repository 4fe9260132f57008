//! Lays out a crowd in rows that recede to the horizon. The editor draws one figure per simulated run at
//! these positions.

use crate::graphics::geometry::Point;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Placement {
    /// The upper left corner.
    pub at: Point,
    pub scale: f64,
}

/// The height of a figure in the front row, relative to the height of the picture. Unscaled, a figure is
/// `FIGURE_HEIGHT` units tall and stands `FIGURE_SPACING` units from its neighbour.
const FRONT_ROW_HEIGHT: f64 = 0.3;
const FIGURE_HEIGHT: f64 = 116.0;
const FIGURE_SPACING: f64 = 90.0;

/// The distance between rows, as a fraction of the viewer's distance from the front row.
const ROW_DEPTH: f64 = 0.16;

/// The index and position of each of `count` figures, nearest first.
pub fn placements(width: f64, height: f64, count: u32) -> Vec<(u32, Placement)> {
    let (first, horizon) = (height * FRONT_ROW_HEIGHT / FIGURE_HEIGHT, height * 0.04);
    let mut placements = Vec::with_capacity(count as usize);
    for row in 0.. {
        let distance = 1.0 + ROW_DEPTH * f64::from(row);
        let scale = first / distance;
        let feet = horizon + (height * 0.96 - horizon) / distance;
        let in_row = (width / (FIGURE_SPACING * scale)).ceil() as u32 + 1;
        for nth in 0..in_row {
            if placements.len() == count as usize {
                return placements;
            }
            // Fill each row from the centre outwards. Odd rows are offset by half a step.
            let side = if nth % 2 == 0 { 1.0 } else { -1.0 };
            let steps = f64::from(nth.div_ceil(2)) * side + if row % 2 == 0 { 0.0 } else { 0.5 };
            // Add deterministic jitter, so that the rows do not look like a grid.
            let jitter = f64::from((row * 31 + nth * 17) % 23) - 11.0;
            let x = width / 2.0 + (steps * FIGURE_SPACING + jitter - 52.0) * scale;
            placements.push((
                placements.len() as u32,
                Placement { at: Point::new(x, feet - FIGURE_HEIGHT * scale), scale },
            ));
        }
    }
    placements
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_figure_is_within_the_picture_height() {
        for count in [1, 267, 20_000] {
            let placements = placements(1200.0, 376.0, count);
            assert_eq!(placements.len(), count as usize);
            assert!(
                placements.iter().all(|(_, placement)| placement.at.y > 0.0 && placement.at.y < 376.0),
                "{count}"
            );
        }
    }
}
