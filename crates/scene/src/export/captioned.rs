//! Composes the SVG document that the user can download or share as an image. It holds the current
//! picture, a caption, and a link back to the run as text and as a QR code.

use std::fmt::Write;

use crate::graphics::qr::Code;
use model::escape::Escaped;

/// The margin, in units of the picture.
const MARGIN: f64 = 16.0;

/// The width of a QR code module, in units of the picture.
const MODULE: f64 = 2.0;

/// The line height of the caption.
const LEADING: f64 = 20.0;

/// The line height of the link.
const LINK_LEADING: f64 = 13.0;

/// The width of a character in the link, which is set in a monospaced font.
const LINK_CHARACTER: f64 = 6.1;

/// The contents of that document.
#[derive(Clone, Debug, PartialEq)]
pub struct Captioned<'a> {
    /// An `<svg>` element with all styles inline, because the document has no style sheet.
    pub picture: &'a str,
    /// The width and height of the picture's view box.
    pub size: (f64, f64),
    /// The lines of the caption.
    pub caption: Vec<String>,
    /// The link to this point in the run. `None` if the run is too long to fit in a link.
    pub link: Option<&'a str>,
    /// The link as a QR code.
    pub code: Option<&'a Code>,
    /// The background colour.
    pub background: &'a str,
    pub text_colour: &'a str,
    /// The font family.
    pub font: &'a str,
}

impl Captioned<'_> {
    /// The width and height of the whole document.
    pub fn extent(&self) -> (f64, f64) {
        let text = LEADING * self.caption.len() as f64 + LINK_LEADING * self.link_lines().len() as f64;
        (self.width() + 2.0 * MARGIN, self.size.1 + text.max(self.code_width()) + 3.0 * MARGIN)
    }

    /// The width without margins. It is at least enough for the QR code and 30 characters of the link.
    fn width(&self) -> f64 {
        self.size.0.max(self.code_width() + MARGIN + 30.0 * LINK_CHARACTER)
    }

    fn code_width(&self) -> f64 {
        self.code.map_or(0.0, |code| f64::from(code.size) * MODULE)
    }

    /// The link, broken after a fixed number of characters, because it has no spaces.
    fn link_lines(&self) -> Vec<String> {
        let width = self.width() - self.code_width() - MARGIN;
        let characters: Vec<char> = self.link.unwrap_or_default().chars().collect();
        characters.chunks((width / LINK_CHARACTER) as usize).map(|line| line.iter().collect()).collect()
    }

    /// The document as a complete SVG document.
    pub fn svg(&self) -> String {
        let ((width, height), below) = (self.extent(), self.size.1 + 2.0 * MARGIN);
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">\
             <rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\
             <svg x=\"{MARGIN}\" y=\"{MARGIN}\" width=\"{}\" height=\"{}\">{}</svg>",
            Escaped(self.background),
            self.size.0,
            self.size.1,
            self.picture
        );
        let mut y = below;
        for line in &self.caption {
            y += LEADING;
            self.write_line(&mut svg, y - 5.0, 15.0, self.font, line);
        }
        if let Some(link) = self.link {
            let _ = write!(svg, "<a href=\"{}\">", Escaped(link));
            for line in self.link_lines() {
                y += LINK_LEADING;
                self.write_line(&mut svg, y - 3.0, 10.0, "monospace", &line);
            }
            svg.push_str("</a>");
        }
        if let Some(code) = self.code {
            let x = width - MARGIN - self.code_width();
            let _ = write!(
                svg,
                "<g transform=\"translate({x} {below}) scale({MODULE})\">{}</g>",
                code.shapes().iter().map(super::svg::text).collect::<String>()
            );
        }
        svg.push_str("</svg>");
        svg
    }

    fn write_line(&self, svg: &mut String, y: f64, size: f64, font: &str, line: &str) {
        let (font, text_colour, line) = (Escaped(font), Escaped(self.text_colour), Escaped(line));
        let _ = write!(
            svg,
            "<text x=\"{MARGIN}\" y=\"{y}\" font-size=\"{size}\" font-family=\"{font}\" fill=\"{text_colour}\">{line}</text>"
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::graphics::qr;

    fn captioned<'a>(link: &'a str, code: Option<&'a Code>) -> Captioned<'a> {
        Captioned {
            picture: "<svg viewBox=\"0 0 800 470\"></svg>",
            size: (800.0, 470.0),
            caption: vec!["Lesson <5>".to_string(), "3.000 s".to_string()],
            link: Some(link),
            code,
            background: "#fff",
            text_colour: "#000",
            font: "\"A\", sans-serif",
        }
    }

    #[test]
    fn whole_link_fits_beside_the_qr_code() {
        let link = format!("https://example.org/en/#s=v1{}", "aB3_-".repeat(80));
        let code = qr::code(&link).unwrap();
        let captioned = captioned(&link, Some(&code));
        assert_eq!(captioned.link_lines().concat(), link);
        let widest = captioned.link_lines().iter().map(|line| line.len()).max().unwrap();
        assert!(
            widest as f64 * LINK_CHARACTER <= 800.0 - captioned.code_width(),
            "text and code do not touch"
        );
        let (_, height) = captioned.extent();
        assert!(height >= 470.0 + captioned.code_width() + 2.0 * MARGIN, "the code lies on the document");
        let svg = captioned.svg();
        assert!(
            captioned.link_lines().iter().all(|line| svg.contains(line.as_str())) && svg.contains(&code.path)
        );
        let narrow = Captioned { size: (196.0, 900.0), ..captioned };
        assert_eq!(narrow.link_lines().concat(), link);
        assert!(narrow.extent().0 > 196.0 + 2.0 * MARGIN, "the document is wider than its picture");
    }

    #[test]
    fn the_text_is_escaped() {
        let svg = captioned("https://example.org/", None).svg();
        assert!(svg.contains("Lesson &lt;5&gt;") && svg.contains("&quot;A&quot;"));
    }
}
