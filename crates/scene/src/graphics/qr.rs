//! Encodes links as QR codes and draws them as SVG shapes, for the share dialog, exported pictures, slides and
//! printed pages.

use qrcodegen::{QrCode, QrCodeEcc};

use super::shape::Shape;

/// The quiet zone that the standard requires, in modules.
const MARGIN: i32 = 4;

/// The longest text. Its code is 81 modules wide, without the quiet zone. The style sheets give each module 3
/// pixels or 0.4 mm, so a larger code would not fit in the share dialog of a phone or below a printed
/// picture.
pub const BYTES_MAX: usize = 586;

/// A QR code. It is always dark on light, even in the dark theme, so that cameras can read it.
#[derive(Clone, Debug, PartialEq)]
pub struct Code {
    /// The width and height in modules, including the quiet zone.
    pub size: u32,
    pub path: String,
}

/// Encodes a text. `None` if the code would be too dense to scan.
pub fn code(text: &str) -> Option<Code> {
    if text.len() > BYTES_MAX {
        return None;
    }
    let code = QrCode::encode_text(text, QrCodeEcc::Low).ok()?;
    let mut path = String::new();
    // Each run starts relative to the previous one. Such numbers repeat, so pages with codes compress better.
    let (mut last_x, mut last_y) = (-MARGIN, -MARGIN);
    for y in 0..code.size() {
        for (x, length) in dark_runs(&code, y) {
            path.push_str(&format!("m{} {}h{length}v1h-{length}z", x - last_x, y - last_y));
            (last_x, last_y) = (x, y);
        }
    }
    Some(Code { size: (code.size() + 2 * MARGIN) as u32, path })
}

/// The runs of dark modules in a row, as start and length.
fn dark_runs(code: &QrCode, y: i32) -> Vec<(i32, i32)> {
    let mut runs: Vec<(i32, i32)> = Vec::new();
    for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
        match runs.last_mut() {
            Some((start, length)) if *start + *length == x => *length += 1,
            _ => runs.push((x, 1)),
        }
    }
    runs
}

impl Code {
    /// The QR code in a view box of `size` by `size`.
    pub fn shapes(&self) -> Vec<Shape> {
        let background =
            Shape::new("rect").with("width", self.size).with("height", self.size).with("fill", "#ffffff");
        let dark = Shape::new("path")
            .with("d", &self.path)
            .with("fill", "#000000")
            .with("shape-rendering", "crispEdges");
        vec![background, dark]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Renders the code at `scale` pixels per module, for the decoder.
    fn pixels(code: &Code, scale: usize) -> (usize, Vec<u8>) {
        let width = code.size as usize * scale;
        let mut image = vec![255; width * width];
        let (mut x, mut y) = (0_usize, 0_usize);
        for run in code.path.split('m').skip(1) {
            let (right, rest) = run.split_once(' ').unwrap();
            let (down, rest) = rest.split_once('h').unwrap();
            let length: usize = rest.split_once('v').unwrap().0.parse().unwrap();
            x = x.checked_add_signed(right.parse().unwrap()).unwrap();
            y += down.parse::<usize>().unwrap();
            for row in y * scale..(y + 1) * scale {
                image[row * width + x * scale..row * width + (x + length) * scale].fill(0);
            }
        }
        (width, image)
    }

    fn read(code: &Code) -> String {
        let (width, image) = pixels(code, 3);
        let mut image =
            rqrr::PreparedImage::prepare_from_greyscale(width, width, |x, y| image[y * width + x]);
        image.detect_grids()[0].decode().expect("it can be read").1
    }

    #[test]
    fn qr_code_decodes_to_the_link() {
        let short = "https://example.org/en/heartbeat/#s=v1AB".to_string();
        let long = format!("https://example.org/en/sandbox/#s=v1{}", "aB3_-".repeat(110));
        for link in [short, long] {
            assert_eq!(read(&code(&link).unwrap()), link);
        }
    }

    #[test]
    fn overlong_text_has_no_qr_code() {
        assert_eq!([586, 587, 3_000].map(|length| code(&"x".repeat(length)).is_some()), [true, false, false]);
    }
}
