//! The parts of an exported PowerPoint file.

use std::io::Cursor;

use scene::export::pptx::{Heading, Slide, presentation};
use scene::text::explanation::Reason;

/// A part of a presentation whose only slide has markup in all its texts.
fn part(name: &str) -> String {
    let text = "<b>\"A\"\u{7}&".to_string();
    let caption = vec![Reason { parts: vec![(text.clone(), false)], is_skipped: true }];
    let link = Some(format!("https://example.org/ppt/?a=1&title={}", text.replace('\u{7}', " ")));
    let heading = Heading {
        title: text.clone(),
        caption,
        description: text.clone(),
        link,
        ..Heading::new(&tests::words("ko"))
    };
    let file = presentation(vec![Slide { png: vec![1], text, heading }]);
    let mut archive = zip::ZipArchive::new(Cursor::new(file)).unwrap();
    std::io::read_to_string(archive.by_name(name).expect(name)).unwrap()
}

#[test]
fn markup_stays_text_in_the_title_the_caption_the_alternative_text_and_the_notes() {
    let escaped = "&lt;b&gt;&quot;A&quot; &amp;";
    let slide = part("ppt/slides/slide1.xml");
    for mark in [r#"<p:ph type="title""#, r#"<p:ph type="body""#, "sngStrike", "descr="] {
        assert!(
            slide.split("</p:sp>").any(|shape| shape.contains(mark) && shape.contains(escaped)),
            "{mark}"
        );
    }
    assert!(part("ppt/notesSlides/notesSlide1.xml").contains(escaped));
}

#[test]
fn every_text_names_its_language() {
    for xml in ["ppt/slides/slide1.xml", "ppt/notesSlides/notesSlide1.xml"].map(part) {
        let texts = xml.matches("<a:t>").count();
        assert!(texts > 0, "{xml}");
        assert_eq!(xml.matches(r#"<a:rPr lang="ko""#).count(), texts, "{xml}");
    }
}

#[test]
fn a_presentation_has_the_parts_that_powerpoint_expects() {
    for name in ["presProps.xml", "viewProps.xml", "tableStyles.xml", "themes/theme1.xml"] {
        assert!(part(&format!("ppt/{name}")).starts_with("<?xml"));
        assert!(part("ppt/_rels/presentation.xml.rels").contains(name), "{name}");
        assert!(part("[Content_Types].xml").contains(name), "{name}");
    }
}

#[test]
fn a_slide_links_to_its_live_slide_and_its_notes_name_the_license() {
    let url = "https://example.org/ppt/?a=1&amp;title=&lt;b&gt;&quot;A&quot; &amp;";
    let links = part("ppt/slides/_rels/slide1.xml.rels");
    let link = links.split("<Relationship ").find(|link| link.starts_with(r#"Id="rId4""#)).unwrap();
    assert!(link.contains(&format!(r#"Target="{url}" TargetMode="External""#)), "{link}");
    assert!(part("ppt/slides/slide1.xml").contains(r#"<a:hlinkClick r:id="rId4"/>"#));
    assert!(part("ppt/notesSlides/notesSlide1.xml").contains("CC BY 4.0"));
}
