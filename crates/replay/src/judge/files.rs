//! Loads a class's submissions into an in-memory file tree. Mail programs and learning platforms deliver
//! them as arbitrarily nested folders and zip files, so zip files are unpacked, within limits on size
//! and depth.

use std::collections::BTreeMap;
use std::fs;
use std::io::{Cursor, Read};
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use zip::ZipArchive;

/// Larger files are treated as empty: they are images or videos, not code.
const CODE_MAX: usize = 1_000_000;

/// The limit on the total bytes read, as a guard against zip bombs.
const UNPACKED_MAX: u64 = 1_000_000_000;

/// The maximum nesting of folders and zip files.
const DEPTH_MAX: u32 = 8;

pub type Folder = BTreeMap<String, Entry>;

pub enum Entry {
    File(Vec<u8>),
    /// A folder or a zip file, which includes Word documents.
    Folder(Folder),
}

/// Reads a folder or a zip file.
pub fn open(path: &str) -> Result<Folder> {
    let mut reader = Reader { bytes_left: UNPACKED_MAX };
    let entry = reader.read(Path::new(path), 0).with_context(|| path.to_string())?;
    let Entry::Folder(mut entries) = entry else {
        bail!("{path} is neither a folder nor a zip file");
    };
    ensure!(reader.bytes_left > 0, "{path} is too large. Remove the files that contain no code.");
    // Some platforms wrap everything in an extra folder.
    while entries.len() == 1 && matches!(entries.values().next(), Some(Entry::Folder(_))) {
        let Some((_, Entry::Folder(inner))) = entries.pop_first() else { break };
        entries = inner;
    }
    Ok(entries)
}

struct Reader {
    /// The remaining byte budget.
    bytes_left: u64,
}

impl Reader {
    fn read(&mut self, path: &Path, depth: u32) -> std::io::Result<Entry> {
        if !path.is_dir() {
            let bytes = self.bytes(fs::File::open(path)?)?;
            return Ok(self.unpacked(bytes, depth));
        }
        let mut entries = Folder::new();
        for entry in fs::read_dir(path)? {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            // Skip symbolic links, which could form a cycle.
            if is_user_file(&name) && !entry.file_type()?.is_symlink() && depth < DEPTH_MAX {
                entries.insert(name, self.read(&entry.path(), depth + 1)?);
            }
        }
        Ok(Entry::Folder(entries))
    }

    fn bytes(&mut self, file: impl Read) -> std::io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        file.take(self.bytes_left).read_to_end(&mut bytes)?;
        self.bytes_left -= bytes.len() as u64;
        Ok(bytes)
    }

    fn unpacked(&mut self, mut bytes: Vec<u8>, depth: u32) -> Entry {
        let archive = || ZipArchive::new(Cursor::new(&bytes)).ok();
        let Some(mut archive) = (bytes.starts_with(b"PK") && depth < DEPTH_MAX).then(archive).flatten()
        else {
            if bytes.len() > CODE_MAX {
                bytes = Vec::new();
            }
            return Entry::File(bytes);
        };
        let mut entries = Folder::new();
        for nth in 0..archive.len() {
            // Skip entries that cannot be read, such as encrypted ones.
            let Ok(file) = archive.by_index(nth) else { continue };
            let path = name(file.name_raw()).replace('\\', "/");
            let names: Vec<&str> = path.split('/').filter(|name| !name.is_empty()).collect();
            if !file.is_dir() && names.iter().all(|name| is_user_file(name)) {
                let bytes = self.bytes(file).unwrap_or_default();
                insert(&mut entries, &names, self.unpacked(bytes, depth + 1));
            }
        }
        Entry::Folder(entries)
    }
}

/// Returns false for hidden files and for metadata that operating systems add.
fn is_user_file(name: &str) -> bool {
    !name.starts_with('.') && name != "__MACOSX" && name != "Thumbs.db"
}

/// Decodes a file name. Old zip tools use a local encoding; such names are read as Latin-1, which
/// garbles them but keeps them distinct.
fn name(bytes: &[u8]) -> String {
    let as_latin1 = || bytes.iter().map(|byte| char::from(*byte)).collect();
    std::str::from_utf8(bytes).map_or_else(|_| as_latin1(), str::to_string)
}

fn insert(entries: &mut Folder, path: &[&str], entry: Entry) {
    match path {
        [] => {}
        [name] => drop(entries.insert(name.to_string(), entry)),
        [folder, rest @ ..] => {
            let inner = entries.entry(folder.to_string()).or_insert_with(|| Entry::Folder(Folder::new()));
            if let Entry::Folder(inner) = inner {
                insert(inner, rest, entry);
            }
        }
    }
}

impl Entry {
    /// Returns the name and contents of every file in this entry, recursively. `name` is the entry's own
    /// name.
    pub fn files<'a>(&'a self, name: &'a str) -> Vec<(&'a str, &'a [u8])> {
        match self {
            Entry::File(bytes) => vec![(name, bytes)],
            Entry::Folder(entries) => entries.iter().flat_map(|(name, entry)| entry.files(name)).collect(),
        }
    }
}
