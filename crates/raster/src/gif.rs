//! Encodes pictures as a GIF that loops. Each frame is opaque, and has only the rectangle that has changed.

use std::ops::Range;

use gif::{DisposalMethod, Encoder, EncodingError, Frame, Repeat};

use crate::palette::{ColorCounts, Palette, Pixel, is_same};

pub struct GifEncoder {
    encoder: Encoder<Vec<u8>>,
    palette: Palette,
    width: usize,
    previous: Vec<u8>,
    /// The newest frame. It is written once the picture changes, because until then its delay grows.
    pending: Option<Frame<'static>>,
}

impl GifEncoder {
    /// The palette is chosen for the counted colors.
    pub fn new(width: u16, height: u16, counts: ColorCounts) -> Result<GifEncoder, EncodingError> {
        let palette = counts.palette();
        let mut encoder = Encoder::new(Vec::new(), width, height, palette.colors.as_flattened())?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(GifEncoder { encoder, palette, width: width.into(), previous: Vec::new(), pending: None })
    }

    /// `rgba` has the rows of an opaque picture, as a canvas returns them.
    pub fn add(&mut self, rgba: Vec<u8>, ms: u32) -> Result<(), EncodingError> {
        let pixels = rgba.as_chunks().0;
        if let Some((columns, rows)) = changed_area(self.previous.as_chunks().0, pixels, self.width) {
            let mut indices = Vec::with_capacity(columns.len() * rows.len());
            for row in pixels.chunks(self.width).take(rows.end).skip(rows.start) {
                self.palette.append_indices(&row[columns.clone()], &mut indices);
            }
            self.write_pending()?;
            self.pending = Some(Frame {
                left: columns.start as u16,
                top: rows.start as u16,
                width: columns.len() as u16,
                height: rows.len() as u16,
                dispose: DisposalMethod::Keep,
                buffer: indices.into(),
                ..Frame::default()
            });
        }
        if let Some(frame) = &mut self.pending {
            frame.delay = frame.delay.saturating_add((ms / 10) as u16);
        }
        self.previous = rgba;
        Ok(())
    }

    pub fn finish(mut self) -> Result<Vec<u8>, EncodingError> {
        self.write_pending()?;
        self.encoder.into_inner()
    }

    fn write_pending(&mut self) -> Result<(), EncodingError> {
        self.pending.take().map_or(Ok(()), |frame| self.encoder.write_frame(&frame))
    }
}

/// The columns and the rows of the smallest rectangle around all differences. `before` is empty for the first picture.
fn changed_area(before: &[Pixel], after: &[Pixel], width: usize) -> Option<(Range<usize>, Range<usize>)> {
    if before.is_empty() {
        return Some((0..width, 0..after.len() / width));
    }
    let changes = before.chunks(width).zip(after.chunks(width)).enumerate().filter_map(|(y, (old, new))| {
        let first = old.iter().zip(new).position(|(old, new)| !is_same(old, new))?;
        let last = old.iter().zip(new).rposition(|(old, new)| !is_same(old, new))?;
        Some((first..last + 1, y..y + 1))
    });
    changes.reduce(|(columns, rows), (more, row)| {
        (columns.start.min(more.start)..columns.end.max(more.end), rows.start..row.end)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const WHITE: Pixel = [255; 4];
    const RED: Pixel = [200, 40, 40, 255];

    #[test]
    fn a_frame_has_only_the_changes_and_lasts_until_the_next_one() {
        let picture = |marks: &[(usize, Pixel)]| {
            let mut pixels = [WHITE; 8 * 4];
            marks.iter().for_each(|(nth, color)| pixels[*nth] = *color);
            pixels.as_flattened().to_vec()
        };
        let (first, moved) = (picture(&[(10, RED)]), picture(&[(21, [190, 45, 45, 255])]));
        let mut counts = ColorCounts::default();
        counts.add(&first);
        let mut encoder = GifEncoder::new(8, 4, counts).unwrap();
        for (rgba, ms) in [(first.clone(), 3_000), (first.clone(), 80), (moved, 80)] {
            encoder.add(rgba, ms).unwrap();
        }
        let file = encoder.finish().unwrap();

        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let frames = options.read_info(file.as_slice()).unwrap().into_iter();
        let [whole, change] = frames.collect::<Result<Vec<_>, _>>().unwrap().try_into().unwrap();
        assert_eq!((whole.delay, whole.buffer.to_vec()), (308, first));
        assert_eq!((change.delay, change.left, change.top, change.width, change.height), (8, 2, 1, 4, 2));
        // A color that was not counted gets the nearest one.
        assert_eq!(change.buffer.as_chunks().0, [WHITE, WHITE, WHITE, WHITE, WHITE, WHITE, WHITE, RED]);
    }
}
