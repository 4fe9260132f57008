//! Writes a PowerPoint file (ISO 29500) in which each slide has a title, a caption and a picture.

mod shapes;

use model::escape::Escaped;
use model::wire::VERSION;
use model::words::{CODE, Words, plain};
use serde::{Deserialize, Serialize};

use super::zip;
use crate::graphics::inline_styles::light_and_dark;
use crate::text::explanation::Reason;
use crate::text::labels::args;

const SCHEMAS: &str = "http://schemas.openxmlformats.org";

/// A slide of 16:9, in English Metric Units.
const SIZE: &str = r#"cx="12192000" cy="6858000""#;

/// The root of an empty list of table styles, with the id of the usual default.
const TABLE_STYLES: &str = r#"a:tblStyleLst def="{5C22544A-7EE6-4342-B048-85BDC9FD1C3A}""#;

const ACCENTS: [&str; 8] =
    ["accent1", "accent2", "accent3", "accent4", "accent5", "accent6", "hlink", "folHlink"];

pub struct Slide {
    /// A picture of 16:9. It is empty if the slide has only text.
    pub png: Vec<u8>,
    /// The speaker's notes, without the credit.
    pub text: String,
    pub heading: Heading,
}

/// The words at the top of a picture. The slide crops them, and has them as text that can be edited.
#[derive(Default, Serialize, Deserialize)]
pub struct Heading {
    pub title: String,
    pub caption: Vec<Reason>,
    /// Their height in a picture of 1280 by 720.
    pub height: f64,
    /// The places of the title and the caption on a picture that lacks them, and that is not cropped.
    pub boxes: Option<[TextBox; 2]>,
    pub is_dark: bool,
    /// The rest of the picture, in words.
    pub description: String,
    /// A code such as `ko`, from which a screen reader takes its voice.
    pub language: String,
    /// Names the source and the license, at the end of the notes.
    pub credit: String,
    /// The public URL of the live slide, and the words that link to it.
    pub link: Option<String>,
    pub link_text: String,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct TextBox {
    /// Left, top, width and height in a picture of 1280 by 720.
    pub area: [f64; 4],
    /// The largest type size.
    pub size: f64,
}

impl Heading {
    /// An empty heading in this language.
    pub fn new(words: &Words) -> Heading {
        Heading {
            language: words.text(CODE).to_string(),
            credit: words.fill("slide.credit", &args([("version", plain(VERSION))])),
            link_text: words.text("slide.live").to_string(),
            ..Heading::default()
        }
    }
}

/// PowerPoint reports a file with a longer link as damaged.
pub const LINK_MAX: usize = 2_000;

pub fn presentation(slides: Vec<Slide>) -> Vec<u8> {
    let mut package = Package::default();
    package.add_outline(slides.len());
    package.add_masters();
    for (number, Slide { png, text, mut heading }) in (1..).zip(slides) {
        heading.link.take_if(|link| link.len() > LINK_MAX);
        let image = format!("ppt/media/image{number}.png");
        let mut links = vec![part("slideLayout", 1), part("notesSlide", number)];
        let content = if png.is_empty() {
            shapes::text_slide(&heading)
        } else {
            links.insert(1, ("image", image.clone()));
            links.extend(heading.link.clone().map(|url| (HYPERLINK, url)));
            package.files.push((image, png));
            shapes::slide(&heading)
        };
        package.add(part("slide", number), "p:sld", &content, &links);
        let text = format!("{text}\n\n{}", heading.credit);
        let links = [part("notesMaster", 1), part("slide", number)];
        package.add(part("notesSlide", number), "p:notes", &shapes::notes(&text, &heading.language), &links);
    }
    package.finish()
}

/// The kind of a file in the package, and its path.
type Part = (&'static str, String);

/// The kind of a link to a URL outside the package.
const HYPERLINK: &str = "hyperlink";

fn part(kind: &'static str, number: usize) -> Part {
    (kind, format!("ppt/{kind}s/{kind}{number}.xml"))
}

#[derive(Default)]
struct Package {
    files: Vec<(String, Vec<u8>)>,
    content_types: String,
}

impl Package {
    fn add_outline(&mut self, slides: usize) {
        let path = "ppt/presentation.xml".to_string();
        let ids: String = (0..slides)
            .map(|nth| format!(r#"<p:sldId id="{}" r:id="rId{}"/>"#, nth + 256, nth + 3))
            .collect();
        let content = format!(
            r#"<p:sldMasterIdLst><p:sldMasterId id="2147483648" r:id="rId1"/></p:sldMasterIdLst>
            <p:notesMasterIdLst><p:notesMasterId r:id="rId2"/></p:notesMasterIdLst>
            <p:sldIdLst>{ids}</p:sldIdLst><p:sldSz {SIZE}/><p:notesSz cx="6858000" cy="9144000"/>"#
        );
        let mut links = vec![part("slideMaster", 1), part("notesMaster", 1)];
        links.extend((1..=slides).map(|number| part("slide", number)));
        links.push(part("theme", 1));
        for (kind, root) in
            [("presProps", "p:presentationPr"), ("viewProps", "p:viewPr"), ("tableStyles", TABLE_STYLES)]
        {
            let properties = (kind, format!("ppt/{kind}.xml"));
            self.add(properties.clone(), root, "", &[]);
            links.push(properties);
        }
        self.add_links("_rels/.rels".to_string(), "", &[("officeDocument", path.clone())]);
        self.add(("presentation.main", path), "p:presentation", &content, &links);
    }

    fn add_masters(&mut self) {
        let accents = ACCENTS.map(|name| format!(r#"{name}="{name}""#)).join(" ");
        let colours = format!(r#"<p:clrMap bg1="lt1" tx1="dk1" bg2="lt2" tx2="dk2" {accents}/>"#);
        let layouts = r#"<p:sldLayoutIdLst><p:sldLayoutId id="2147483649" r:id="rId1"/></p:sldLayoutIdLst>"#;
        let master = shapes::layout() + &colours + layouts + &shapes::text_styles();
        self.add(part("slideMaster", 1), "p:sldMaster", &master, &[part("slideLayout", 1), part("theme", 1)]);
        self.add(part("slideLayout", 1), "p:sldLayout", &shapes::layout(), &[part("slideMaster", 1)]);
        self.add(
            part("notesMaster", 1),
            "p:notesMaster",
            &(shapes::notes("", "") + &colours + &shapes::notes_style()),
            &[part("theme", 2)],
        );
        (1..=2).for_each(|number| self.add(part("theme", number), r#"a:theme name="Plain""#, &theme(), &[]));
    }

    /// `root` is a tag with its attributes. `content` refers to the `links` as `rId1`, `rId2` and so on.
    fn add(&mut self, (kind, path): Part, root: &str, content: &str, links: &[Part]) {
        let family = if kind == "theme" { "officedocument" } else { "officedocument.presentationml" };
        self.content_types += &format!(
            r#"<Override PartName="/{path}" ContentType="application/vnd.openxmlformats-{family}.{kind}+xml"/>"#
        );
        if let Some((folder, name)) = path.rsplit_once('/').filter(|_| !links.is_empty()) {
            self.add_links(format!("{folder}/_rels/{name}.rels"), folder, links);
        }
        let tag = root.split(' ').next().unwrap_or_default();
        let xml = format!(
            r#"<{root} xmlns:a="{SCHEMAS}/drawingml/2006/main" xmlns:p="{SCHEMAS}/presentationml/2006/main"
            xmlns:r="{SCHEMAS}/officeDocument/2006/relationships">{content}</{tag}>"#
        );
        self.add_xml(path, &xml);
    }

    /// The targets are relative to the folder of the part that links to them.
    fn add_links(&mut self, path: String, folder: &str, links: &[Part]) {
        let link = |(number, (kind, target)): (u32, &Part)| {
            let mode = if *kind == HYPERLINK { r#" TargetMode="External""# } else { "" };
            let target = match folder {
                _ if *kind == HYPERLINK => Escaped(target).to_string(),
                "" => target.clone(),
                "ppt" => target.replacen("ppt/", "", 1),
                _ => target.replacen("ppt", "..", 1),
            };
            let kind = format!("{SCHEMAS}/officeDocument/2006/relationships/{kind}");
            format!(r#"<Relationship Id="rId{number}" Type="{kind}" Target="{target}"{mode}/>"#)
        };
        let links: String = (1..).zip(links).map(link).collect();
        self.add_xml(
            path,
            &format!(
                r#"<Relationships xmlns="{SCHEMAS}/package/2006/relationships">{links}</Relationships>"#
            ),
        );
    }

    fn add_xml(&mut self, path: String, xml: &str) {
        self.files.push((path, format!(r#"<?xml version="1.0" encoding="UTF-8"?>{xml}"#).into_bytes()));
    }

    fn finish(mut self) -> Vec<u8> {
        let types = format!(
            r#"<Types xmlns="{SCHEMAS}/package/2006/content-types"><Default Extension="png" ContentType="image/png"/>
            <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
            {}</Types>"#,
            self.content_types
        );
        self.add_xml("[Content_Types].xml".to_string(), &types);
        // Some programs recognize the format by its first file.
        self.files.rotate_right(1);
        zip::pack(&self.files)
    }
}

fn theme() -> String {
    let [[page, dark_page], [ink, dark_ink]] =
        ["--page", "--ink"].map(|token| light_and_dark(token).map(|colour| colour.trim_start_matches('#')));
    let base = [("dk1", ink), ("lt1", page), ("dk2", dark_page), ("lt2", dark_ink)];
    let colour = |(name, rgb)| format!(r#"<a:{name}><a:srgbClr val="{rgb}"/></a:{name}>"#);
    let colours: String = base.into_iter().chain(ACCENTS.map(|name| (name, "0072B2"))).map(colour).collect();
    // PowerPoint brings this Korean font along, also on a Mac.
    let font = r#"<a:latin typeface="Arial"/><a:ea typeface="Malgun Gothic"/><a:cs typeface=""/>
        <a:font script="Hang" typeface="맑은 고딕"/>"#;
    let fills = r#"<a:solidFill><a:schemeClr val="phClr"/></a:solidFill>"#.repeat(3);
    let (lines, effects) = ("<a:ln/>".repeat(3), "<a:effectStyle><a:effectLst/></a:effectStyle>".repeat(3));
    format!(
        r#"<a:themeElements><a:clrScheme name="Plain">{colours}</a:clrScheme>
        <a:fontScheme name="Plain"><a:majorFont>{font}</a:majorFont><a:minorFont>{font}</a:minorFont></a:fontScheme>
        <a:fmtScheme name="Plain"><a:fillStyleLst>{fills}</a:fillStyleLst><a:lnStyleLst>{lines}</a:lnStyleLst>
        <a:effectStyleLst>{effects}</a:effectStyleLst><a:bgFillStyleLst>{fills}</a:bgFillStyleLst></a:fmtScheme>
        </a:themeElements>"#
    )
}
