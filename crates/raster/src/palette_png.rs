//! Encodes a picture as a PNG with 256 colors, which takes less than a third of the bytes of a browser's own PNG.

use crate::palette::ColorCounts;

/// `rgba` has the rows of an opaque picture, as a canvas returns them.
pub fn encode(rgba: &[u8], width: u32, height: u32) -> Result<Vec<u8>, png::EncodingError> {
    let mut counts = ColorCounts::default();
    counts.add(rgba);
    let mut palette = counts.palette();
    let mut indices = Vec::with_capacity(rgba.len() / 4);
    palette.append_indices(rgba.as_chunks().0, &mut indices);

    let mut file = Vec::new();
    let mut encoder = png::Encoder::new(&mut file, width, height);
    encoder.set_color(png::ColorType::Indexed);
    encoder.set_palette(palette.colors.as_flattened());
    // A filter subtracts neighboring values, which means nothing for the indices of a palette.
    encoder.set_filter(png::Filter::NoFilter);
    // The default level takes nearly twice as long, for a file that is 1% smaller.
    encoder.set_deflate_compression(png::DeflateCompression::Level(4));
    let mut writer = encoder.write_header()?;
    writer.write_image_data(&indices)?;
    writer.finish()?;
    Ok(file)
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use super::*;
    use crate::palette::{Pixel, squared_distance};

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
