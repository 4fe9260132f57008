//! Packs files into a zip file without compression. The `zip` crate would add a dozen dependencies to the
//! page, for files that are compressed already.

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};

pub(super) const CHECKSUM: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC);

/// The version of the format that a reader needs: 1.0.
const VERSION: u16 = 10;

/// `unzip` converts the names in an archive from MS-DOS, even those that are marked as UTF-8.
const MADE_ON_UNIX: u16 = 3 << 8 | VERSION;

/// A regular file that everybody can read, in the upper half of the external attributes.
const FILE_MODE: u32 = 0o100_644 << 16;

/// The flag for a name in UTF-8.
const UTF8_NAME: u16 = 1 << 11;

/// 1 January 1980, the earliest date that the format can express.
const DATE: u16 = 0x21;

/// A zip file with these names and contents. The total size must be below 4 GB.
pub fn pack(files: &[(String, Vec<u8>)]) -> Vec<u8> {
    let (mut archive, mut directory) = (Vec::new(), Vec::new());
    for (name, content) in files {
        let size = content.len() as u32;
        // The version, flags, method, time and date; the checksum and both sizes; the lengths of the name
        // and of the extra field.
        let header = [
            [VERSION, UTF8_NAME, 0, 0, DATE].map(u16::to_le_bytes).as_flattened(),
            [CHECKSUM.checksum(content), size, size].map(u32::to_le_bytes).as_flattened(),
            [name.len() as u16, 0].map(u16::to_le_bytes).as_flattened(),
        ]
        .concat();
        let offset = (archive.len() as u32).to_le_bytes();
        archive.extend([b"PK\x03\x04", &header[..], name.as_bytes(), content].concat());
        // The zeros are the length of the comment, the disk number and the internal attributes.
        let [made_by, mode] = [&MADE_ON_UNIX.to_le_bytes()[..], &FILE_MODE.to_le_bytes()];
        directory.extend([b"PK\x01\x02", made_by, &header, &[0; 6], mode, &offset, name.as_bytes()].concat());
    }
    let count = files.len() as u16;
    let end = [
        b"PK\x05\x06",
        [0, 0, count, count].map(u16::to_le_bytes).as_flattened(),
        [directory.len() as u32, archive.len() as u32].map(u32::to_le_bytes).as_flattened(),
        &[0; 2],
    ]
    .concat();
    [archive, directory, end].concat()
}
