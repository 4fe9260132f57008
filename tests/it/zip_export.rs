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
