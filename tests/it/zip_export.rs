//! The page's own zip writer, checked with the `zip` crate.

use std::io::{Cursor, Read};

#[test]
fn another_program_can_unpack_the_pictures() {
    let files =
        [("step-000.png", vec![7; 70_000]), ("empty.png", Vec::new()), ("b.png", b"PK\x05\x06".to_vec())];
    let files = files.map(|(name, content)| (name.to_string(), content));
    let mut archive = zip::ZipArchive::new(Cursor::new(scene::export::zip::pack(&files))).unwrap();
    assert_eq!(archive.len(), files.len());
    for (name, content) in files {
        let mut unpacked = Vec::new();
        archive.by_name(&name).unwrap().read_to_end(&mut unpacked).unwrap();
        assert_eq!(unpacked, content, "{name}");
    }
}

#[test]
fn markup_stays_text_in_the_notes_and_the_alternative_text_of_a_presentation() {
    let file = scene::export::pptx::presentation(vec![
        (vec![1], "First".into()),
        (vec![2], "<b>\"A\"\u{7}&".into()),
    ]);
    let mut archive = zip::ZipArchive::new(Cursor::new(file)).unwrap();
    for name in ["ppt/slides/slide2.xml", "ppt/notesSlides/notesSlide2.xml"] {
        let xml = std::io::read_to_string(archive.by_name(name).unwrap()).unwrap();
        assert!(xml.contains("&lt;b&gt;&quot;A&quot; &amp;"), "{xml}");
    }
}
