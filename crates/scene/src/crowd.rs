//! Lays out a crowd in rows that recede to the horizon. The editor draws one figure per simulated run at
//! these positions.

use super::Point;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Place {
    /// The upper left corner.
    pub at: Point,
    pub scale: f64,
}

/// The height of a figure in the front row, relative to the height of the picture. Unscaled, a figure is
/// `HIGH` units tall and stands `APART` units from its neighbour.
const FIRST: f64 = 0.3;
const HIGH: f64 = 116.0;
const APART: f64 = 90.0;

/// The distance between rows, as a fraction of the viewer's distance from the front row.
const DEEPER: f64 = 0.16;

/// The index and position of each of `count` figures, nearest first.
pub fn places(width: f64, height: f64, count: u32) -> Vec<(u32, Place)> {
    let (first, horizon) = (height * FIRST / HIGH, height * 0.04);
    let mut places = Vec::with_capacity(count as usize);
    for row in 0.. {
        let far = 1.0 + DEEPER * f64::from(row);
        let scale = first / far;
        let feet = horizon + (height * 0.96 - horizon) / far;
        let in_row = (width / (APART * scale)).ceil() as u32 + 1;
        for nth in 0..in_row {
            if places.len() == count as usize {
                return places;
            }
            // Fill each row from the centre outwards. Odd rows are offset by half a step.
            let side = if nth % 2 == 0 { 1.0 } else { -1.0 };
            let steps = f64::from(nth.div_ceil(2)) * side + if row % 2 == 0 { 0.0 } else { 0.5 };
            // Add deterministic jitter, so that the rows do not look like a grid.
            let aside = f64::from((row * 31 + nth * 17) % 23) - 11.0;
            let x = width / 2.0 + (steps * APART + aside - 52.0) * scale;
            places.push((places.len() as u32, Place { at: Point::new(x, feet - HIGH * scale), scale }));
        }
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn everybody_has_a_place_in_sight() {
        for count in [1, 267, 20_000] {
            let places = places(1200.0, 376.0, count);
            assert_eq!(places.len(), count as usize);
            assert!(places.iter().all(|(_, place)| place.at.y > 0.0 && place.at.y < 376.0), "{count}");
        }
    }
}
