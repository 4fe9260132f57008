//! Packs exported files into a zip file.

use std::io::{Cursor, Write};

use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// A zip file with these names and contents. The names must differ. Nothing is compressed, because the large files are
/// compressed already.
pub fn pack(files: &[(String, Vec<u8>)]) -> Vec<u8> {
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        archive.start_file(name, options).expect("the names differ");
        archive.write_all(content).expect("a file has less than 4 GB");
    }
    archive.finish().expect("writing to memory cannot fail").into_inner()
}
