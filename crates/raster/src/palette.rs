//! Chooses 256 colors for a picture. A slide has a few flat colors, and about 3,000 more in the edges of its letters
//! and shapes.

use rustc_hash::FxHashMap;

const PALETTE_SIZE: usize = 256;

/// Red, green, blue and alpha.
pub(crate) type Pixel = [u8; 4];

/// How often each color occurs in some pictures.
#[derive(Default)]
pub struct ColorCounts(FxHashMap<u32, u64>);

pub(crate) struct Palette {
    pub colors: Vec<[u8; 3]>,
    nearest: FxHashMap<u32, u8>,
}

/// One color of the pictures.
struct Color {
    pixel: Pixel,
    count: u64,
    /// The index of the nearest color in the palette, and the squared distance to it.
    nearest: u8,
    distance: u32,
}

fn number(pixel: Pixel) -> u32 {
    u32::from_be_bytes(pixel)
}

/// Wasm compares arrays byte by byte, but numbers at once.
pub(crate) fn is_same(left: &Pixel, right: &Pixel) -> bool {
    u32::from_ne_bytes(*left) == u32::from_ne_bytes(*right)
}

impl ColorCounts {
    /// `rgba` has the rows of an opaque picture, as a canvas returns them.
    pub fn add(&mut self, rgba: &[u8]) {
        for run in rgba.as_chunks().0.chunk_by(is_same) {
            *self.0.entry(number(run[0])).or_default() += run.len() as u64;
        }
    }

    /// Adds the color whose pixels are furthest off in total, until the palette is full. So flat areas keep their exact
    /// color, which the averages of a quantizer for photographs would shift. `quantette` is also several times slower here.
    pub(crate) fn palette(self) -> Palette {
        let color = |(number, count)| Color {
            pixel: u32::to_be_bytes(number),
            count,
            nearest: 0,
            distance: u32::MAX,
        };
        let mut all = Vec::from_iter(self.0.into_iter().map(color));
        // Ties must not depend on the order of a hash map.
        all.sort_unstable_by_key(|color| number(color.pixel));
        let mut colors = Vec::new();
        for index in 0..PALETTE_SIZE.min(all.len()) {
            let Some(worst) = all.iter().max_by_key(|color| color.count * u64::from(color.distance)) else {
                break;
            };
            let [red, green, blue, _] = worst.pixel;
            colors.push([red, green, blue]);
            for color in &mut all {
                let distance = squared_distance(color.pixel, colors[index]);
                if distance < color.distance {
                    color.nearest = index as u8;
                    color.distance = distance;
                }
            }
        }
        Palette { colors, nearest: all.iter().map(|color| (number(color.pixel), color.nearest)).collect() }
    }
}

impl Palette {
    /// Appends the index of the nearest color for each pixel, also for colors that were not counted.
    pub(crate) fn append_indices(&mut self, pixels: &[Pixel], indices: &mut Vec<u8>) {
        for run in pixels.chunk_by(is_same) {
            let search = || {
                let distances = (0..=u8::MAX).zip(&self.colors);
                distances
                    .min_by_key(|(_, color)| squared_distance(run[0], **color))
                    .map_or(0, |(index, _)| index)
            };
            let index = *self.nearest.entry(number(run[0])).or_insert_with(search);
            indices.resize(indices.len() + run.len(), index);
        }
    }
}

pub(crate) fn squared_distance(pixel: Pixel, entry: [u8; 3]) -> u32 {
    (0..3).map(|channel| u32::from(pixel[channel].abs_diff(entry[channel])).pow(2)).sum()
}
