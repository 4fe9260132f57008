//! Encodes a picture as a PNG with 256 colors. A slide has a few flat colors, and about 3,000 more in the edges of its
//! letters and shapes. With a palette, it takes less than a third of the bytes of a browser's own PNG.

use std::collections::BTreeMap;

const PALETTE_SIZE: usize = 256;

/// Red, green, blue and alpha.
type Pixel = [u8; 4];

/// One color of the picture.
struct Color {
    pixel: Pixel,
    count: u64,
    /// The index of the nearest color in the palette, and the squared distance to it.
    nearest: u8,
    distance: u32,
}

/// `rgba` has the rows of an opaque picture, as a canvas returns them.
pub fn encode(rgba: &[u8], width: u32, height: u32) -> Result<Vec<u8>, png::EncodingError> {
    let (pixels, _) = rgba.as_chunks::<4>();
    let runs: Vec<&[Pixel]> = pixels.chunk_by(|left, right| left == right).collect();
    let mut colors = count_colors(&runs);
    let palette = choose_palette(&mut colors);

    let index_of: BTreeMap<Pixel, u8> = colors.iter().map(|color| (color.pixel, color.nearest)).collect();
    let mut indices = Vec::with_capacity(pixels.len());
    for run in runs {
        indices.resize(indices.len() + run.len(), index_of[&run[0]]);
    }

    let mut file = Vec::new();
    let mut encoder = png::Encoder::new(&mut file, width, height);
    encoder.set_color(png::ColorType::Indexed);
    encoder.set_palette(palette.as_flattened());
    // A filter subtracts neighboring values, which means nothing for the indices of a palette.
    encoder.set_filter(png::Filter::NoFilter);
    let mut writer = encoder.write_header()?;
    writer.write_image_data(&indices)?;
    writer.finish()?;
    Ok(file)
}

fn count_colors(runs: &[&[Pixel]]) -> Vec<Color> {
    let mut counts = BTreeMap::new();
    for run in runs {
        *counts.entry(run[0]).or_default() += run.len() as u64;
    }
    counts.into_iter().map(|(pixel, count)| Color { pixel, count, nearest: 0, distance: u32::MAX }).collect()
}

/// Adds the color whose pixels are furthest off in total, until the palette is full. So flat areas keep their exact
/// color, which the averages of a quantizer for photographs would shift.
fn choose_palette(colors: &mut [Color]) -> Vec<[u8; 3]> {
    let mut palette = Vec::new();
    for index in 0..PALETTE_SIZE.min(colors.len()) {
        let Some(worst) = colors.iter().max_by_key(|color| color.count * u64::from(color.distance)) else {
            break;
        };
        let [red, green, blue, _] = worst.pixel;
        palette.push([red, green, blue]);
        for color in colors.iter_mut() {
            let distance = squared_distance(color.pixel, palette[index]);
            if distance < color.distance {
                color.nearest = index as u8;
                color.distance = distance;
            }
        }
    }
    palette
}

fn squared_distance(pixel: Pixel, entry: [u8; 3]) -> u32 {
    (0..3).map(|channel| u32::from(pixel[channel].abs_diff(entry[channel])).pow(2)).sum()
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;

    fn decode(file: &[u8]) -> Vec<u8> {
        let mut decoder = png::Decoder::new(Cursor::new(file));
        decoder.set_transformations(png::Transformations::EXPAND);
        let mut reader = decoder.read_info().unwrap();
        let mut rgb = vec![0; reader.output_buffer_size().unwrap()];
        reader.next_frame(&mut rgb).unwrap();
        rgb
    }

    #[test]
    fn flat_areas_keep_their_color_and_edges_stay_close() {
        const WIDTH: usize = 256;
        let flat: [Pixel; 6] = [
            [255, 255, 255, 255],
            [253, 253, 251, 255],
            [20, 20, 30, 255],
            [200, 40, 40, 255],
            [30, 110, 200, 255],
            [240, 190, 0, 255],
        ];
        let mut pixels: Vec<Pixel> = flat.iter().flat_map(|&color| [color; 8 * WIDTH]).collect();
        let flat_count = pixels.len();
        for one in flat {
            for other in flat {
                let blend = |share: usize, channel: usize| {
                    ((usize::from(one[channel]) * share + usize::from(other[channel]) * (255 - share)) / 255)
                        as u8
                };
                pixels.extend((0..WIDTH).map(|share| [0, 1, 2, 3].map(|channel| blend(share, channel))));
            }
        }

        let file = encode(pixels.as_flattened(), WIDTH as u32, (pixels.len() / WIDTH) as u32).unwrap();

        let decoded = decode(&file);
        assert_eq!(decoded.len(), 3 * pixels.len());
        for (nth, (&before, &after)) in pixels.iter().zip(decoded.as_chunks::<3>().0).enumerate() {
            // An edge may be off by a sixteenth of a channel's range.
            let limit = if nth < flat_count { 0 } else { 16 * 16 };
            assert!(squared_distance(before, after) <= limit, "{before:?} became {after:?}");
        }
    }
}
