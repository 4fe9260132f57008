//! The shapes on the slides, the notes pages and their masters. Lengths are pixels of a slide of 1280 by 720.

use model::escape::Escaped;

use super::{Heading, TextBox};
use crate::graphics::label::{bold_width, regular_width, wrap};
use crate::text::explanation::Reason;

const WIDTH: f64 = 1_280.0;
const HEIGHT: f64 = 720.0;
const MARGIN: f64 = 32.0;
const TEXT_WIDTH: f64 = WIDTH - 2.0 * MARGIN;
const TITLE_TOP: f64 = 20.0;
const LINK_HEIGHT: f64 = 28.0;
const LEADING: f64 = 1.3;
const TIGHT_LEADING: f64 = 1.25;

/// The smallest and the largest type size.
const TITLE_SIZES: (f64, f64) = (28.0, 38.0);
const CAPTION_SIZES: (f64, f64) = (20.0, 24.0);

const TITLE: &str = r#"type="title""#;
const BODY: &str = r#"type="body" idx="1""#;

/// The theme's fonts: `mj` for titles, and `mn` for any other text.
fn fonts(kind: &str) -> String {
    format!(r#"<a:latin typeface="+{kind}-lt"/><a:ea typeface="+{kind}-ea"/>"#)
}

pub(super) fn text_styles() -> String {
    let [title, body] = ["mj", "mn"].map(fonts);
    format!(
        r#"<p:txStyles>
        <p:titleStyle><a:lvl1pPr algn="l"><a:defRPr sz="2800" b="1">{title}</a:defRPr></a:lvl1pPr></p:titleStyle>
        <p:bodyStyle><a:lvl1pPr marL="0" indent="0"><a:buNone/><a:defRPr sz="1800">{body}</a:defRPr></a:lvl1pPr></p:bodyStyle>
        <p:otherStyle><a:lvl1pPr><a:defRPr>{body}</a:defRPr></a:lvl1pPr></p:otherStyle></p:txStyles>"#
    )
}

pub(super) fn notes_style() -> String {
    format!(
        r#"<p:notesStyle><a:lvl1pPr><a:defRPr sz="1200">{}</a:defRPr></a:lvl1pPr></p:notesStyle>"#,
        fonts("mn")
    )
}

/// Left, top, width and height.
type Area = [f64; 4];

/// A slide's title and caption, as XML.
struct Texts {
    background: &'static str,
    title: String,
    caption: String,
    caption_top: f64,
    caption_height: f64,
}

/// The colours of the background and of the text. `theme` has those of the dark theme as its second pair.
fn colours(heading: &Heading) -> (&'static str, &'static str) {
    if heading.is_dark { ("tx2", "bg2") } else { ("bg1", "tx1") }
}

fn title_line(heading: &Heading) -> [Reason; 1] {
    [Reason { parts: vec![(heading.title.clone(), true)], is_skipped: false }]
}

fn texts(heading: &Heading) -> Texts {
    let (background, ink) = colours(heading);
    let fitted = |lines: &[Reason], (smallest, largest): (f64, f64)| {
        let size =
            (TEXT_WIDTH / lines.iter().map(width).fold(1.0, f64::max)).floor().clamp(smallest, largest);
        (paragraphs(lines, size, ink, &heading.language), LEADING * largest * rows(lines, size, TEXT_WIDTH))
    };
    let (title, title_height) = fitted(&title_line(heading), TITLE_SIZES);
    let (caption, caption_height) = fitted(&heading.caption, CAPTION_SIZES);
    Texts { background, title, caption, caption_top: TITLE_TOP + title_height, caption_height }
}

pub(super) fn text_slide(heading: &Heading) -> String {
    let Texts { background, title, caption, caption_top, .. } = texts(heading);
    page(background, &words(&title, caption_top, &caption, HEIGHT - MARGIN))
}

pub(super) fn slide(heading: &Heading) -> String {
    if let Some(boxes) = heading.boxes {
        return slide_with_boxes(heading, boxes);
    }
    let Texts { background, title, caption, caption_top, caption_height } = texts(heading);
    let picture_top = heading.height.max(caption_top + caption_height);
    let bottom = if heading.link.is_some() { HEIGHT - LINK_HEIGHT } else { HEIGHT };
    let mut shapes = words(&title, caption_top, &caption, picture_top)
        + &picture(heading.height, [picture_top, bottom], &heading.description);
    if heading.link.is_some() {
        shapes += &link(heading);
    }
    page(background, &shapes)
}

/// The picture fills the slide, and the words lie on it.
fn slide_with_boxes(heading: &Heading, [title, caption]: [TextBox; 2]) -> String {
    let (background, ink) = colours(heading);
    let fitted = |lines: &[Reason], TextBox { area: [.., width, height], size }: TextBox| {
        let mut sizes = (1..=size as u32).rev().map(f64::from);
        let size =
            sizes.find(|size| TIGHT_LEADING * size * rows(lines, *size, width) <= height).unwrap_or(size);
        anchored_text_body("b", &paragraphs(lines, size, ink, &heading.language))
    };
    let mut shapes = picture(0.0, [0.0, HEIGHT], &heading.description)
        + &placeholder((2, "Title"), TITLE, title.area, &fitted(&title_line(heading), title));
    // An empty placeholder would ask for a text.
    if !heading.caption.is_empty() {
        shapes += &placeholder((3, "Caption"), BODY, caption.area, &fitted(&heading.caption, caption));
    }
    if heading.link.is_some() {
        shapes += &link(heading);
    }
    page(background, &shapes)
}

/// A line below the picture. The picture itself is no link, because a click on it must advance the slide.
fn link(Heading { link_text, language, .. }: &Heading) -> String {
    let run = format!(
        r#"<a:p><a:r><a:rPr lang="{}" sz="1200"><a:hlinkClick r:id="rId4"/></a:rPr><a:t>{}</a:t></a:r></a:p>"#,
        escaped(language),
        escaped(link_text)
    );
    format!(
        r#"<p:sp><p:nvSpPr><p:cNvPr id="5" name="Link"/><p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr>{}{}</p:sp>"#,
        rectangle([MARGIN, HEIGHT - LINK_HEIGHT, TEXT_WIDTH / 2.0, LINK_HEIGHT]),
        text_body(&run)
    )
}

pub(super) fn layout() -> String {
    page("bg1", &words("", 70.0, "", 152.0))
}

pub(super) fn notes(text: &str, language: &str) -> String {
    let language = escaped(language);
    let lines: String = text
        .lines()
        .map(|line| {
            format!(r#"<a:p><a:r><a:rPr lang="{language}"/><a:t>{}</a:t></a:r></a:p>"#, escaped(line))
        })
        .collect();
    let slide = placeholder((2, "Slide"), r#"type="sldImg" idx="2""#, [72.0, 72.0, 576.0, 324.0], "");
    page("bg1", &(slide + &placeholder((3, "Notes"), BODY, [72.0, 430.0, 576.0, 458.0], &text_body(&lines))))
}

fn page(background: &str, shapes: &str) -> String {
    format!(
        r#"<p:cSld><p:bg><p:bgPr>{}<a:effectLst/></p:bgPr></p:bg><p:spTree>
        <p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>{shapes}</p:spTree></p:cSld>"#,
        fill(background)
    )
}

fn words(title: &str, caption_top: f64, caption: &str, bottom: f64) -> String {
    let between = |top: f64, bottom: f64| [MARGIN, top, TEXT_WIDTH, bottom - top];
    placeholder((2, "Title"), TITLE, between(TITLE_TOP, caption_top), &text_body(title))
        + &placeholder((3, "Caption"), BODY, between(caption_top, bottom), &text_body(caption))
}

/// In multiples of the type size.
fn width(line: &Reason) -> f64 {
    let of_part = |(text, is_bold): &(String, bool)| {
        if *is_bold { bold_width(text, 1.0) } else { regular_width(text, 1.0) }
    };
    line.parts.iter().map(of_part).sum()
}

/// The number of rows into which the lines wrap.
fn rows(lines: &[Reason], size: f64, room: f64) -> f64 {
    let of_line = |line: &Reason| match (width(line) * size / room).ceil() {
        ..=1.0 => 1.0,
        // A word that is longer than a row is broken too.
        least => {
            let text = String::from_iter(line.parts.iter().map(|(text, _)| text.as_str()));
            least.max(wrap(&text, room / size).len() as f64)
        }
    };
    lines.iter().map(of_line).sum()
}

fn paragraphs(lines: &[Reason], size: f64, colour: &str, language: &str) -> String {
    let language = escaped(language);
    let mut xml = String::new();
    for line in lines {
        let strike = if line.is_skipped { "sngStrike" } else { "noStrike" };
        let run = |(text, is_bold): &(String, bool)| {
            // The size is in hundredths of a point.
            let style = format!(
                r#"lang="{language}" sz="{}" b="{}" strike="{strike}""#,
                size * 75.0,
                u8::from(*is_bold)
            );
            format!("<a:r><a:rPr {style}>{}</a:rPr><a:t>{}</a:t></a:r>", fill(colour), escaped(text))
        };
        xml += &format!("<a:p>{}</a:p>", line.parts.iter().map(run).collect::<String>());
    }
    xml
}

fn text_body(paragraphs: &str) -> String {
    anchored_text_body("t", paragraphs)
}

/// The `anchor` is `t` for the top, or `b` for the bottom.
fn anchored_text_body(anchor: &str, paragraphs: &str) -> String {
    let paragraphs = if paragraphs.is_empty() { "<a:p/>" } else { paragraphs };
    format!(
        r#"<p:txBody><a:bodyPr lIns="0" tIns="0" rIns="0" bIns="0" anchor="{anchor}"><a:normAutofit/></a:bodyPr>{paragraphs}</p:txBody>"#
    )
}

fn placeholder((id, name): (u8, &str), kind: &str, area: Area, content: &str) -> String {
    format!(
        r#"<p:sp><p:nvSpPr><p:cNvPr id="{id}" name="{name}"/><p:cNvSpPr/><p:nvPr><p:ph {kind}/></p:nvPr></p:nvSpPr>{}{content}</p:sp>"#,
        rectangle(area)
    )
}

/// The picture without its first `cropped` rows, as large as it fits between `top` and `bottom`.
fn picture(cropped: f64, [top, bottom]: [f64; 2], description: &str) -> String {
    let width = WIDTH * (bottom - top) / (HEIGHT - cropped);
    format!(
        r#"<p:pic><p:nvPicPr><p:cNvPr id="4" name="Picture" descr="{}"/><p:cNvPicPr/><p:nvPr/></p:nvPicPr>
        <p:blipFill><a:blip r:embed="rId2"/><a:srcRect t="{}"/><a:stretch><a:fillRect/></a:stretch></p:blipFill>{}</p:pic>"#,
        escaped(description),
        (100_000.0 * cropped / HEIGHT).round(),
        rectangle([(WIDTH - width) / 2.0, top, width, bottom - top])
    )
}

fn rectangle(area: Area) -> String {
    // A pixel has 9,525 English Metric Units.
    let [x, y, width, height] = area.map(|pixels| (pixels * 9_525.0) as i64);
    format!(
        r#"<p:spPr><a:xfrm><a:off x="{x}" y="{y}"/><a:ext cx="{width}" cy="{height}"/></a:xfrm><a:prstGeom prst="rect"/></p:spPr>"#
    )
}

fn fill(colour: &str) -> String {
    format!(r#"<a:solidFill><a:schemeClr val="{colour}"/></a:solidFill>"#)
}

/// XML cannot hold most control characters, even as references.
fn escaped(text: &str) -> String {
    Escaped(&text.replace(|it: char| it.is_control() && it != '\n', " ")).to_string()
}
