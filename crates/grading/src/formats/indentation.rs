//! Converts the margin of a paragraph to spaces. The indent button of a text editor sets a margin, and Python
//! needs it.

const PIXELS_PER_SPACE: f32 = 10.0;

const PIXELS_PER_UNIT: [(&str, f32); 7] =
    [("px", 1.0), ("pt", 96.0 / 72.0), ("rem", 16.0), ("em", 16.0), ("in", 96.0), ("cm", 37.8), ("mm", 3.78)];

/// `style` is the value of an HTML element's attribute.
pub(super) fn of_style(style: &str) -> usize {
    let left = |declaration: &str| {
        let (property, value) = declaration.split_once(':')?;
        let mut lengths = value.split_whitespace();
        let length = match property.trim().to_ascii_lowercase().as_str() {
            "margin" | "padding" => lengths.nth(3)?,
            "margin-left"
            | "padding-left"
            | "margin-inline-start"
            | "padding-inline-start"
            | "text-indent" => lengths.next()?,
            _ => return None,
        };
        PIXELS_PER_UNIT
            .iter()
            .find_map(|(unit, pixels)| Some(length.strip_suffix(unit)?.parse::<f32>().ok()? * pixels))
    };
    spaces(style.split(';').filter_map(left).sum())
}

/// Word measures in twentieths of a point.
pub(super) fn of_twips(twips: &str) -> usize {
    spaces(twips.parse::<f32>().unwrap_or(0.0) / 15.0)
}

fn spaces(pixels: f32) -> usize {
    usize::from((pixels / PIXELS_PER_SPACE).round() as u8)
}
