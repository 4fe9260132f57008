//! Lists the files of a class on disk, without opening them.

use std::ffi::OsStr;
use std::fs::{self, Metadata};
use std::io::{self, BufReader};
use std::path::Path;

use grading::{File, Reason, is_ignored, limits};

/// Lists a file, or everything in a folder. Each path begins with the name of that file or folder.
pub fn list(path: &Path) -> io::Result<Vec<File>> {
    let metadata = fs::metadata(path)?;
    // The folder may be `.`, and is graded even if it is hidden.
    let absolute = path.canonicalize()?;
    let name = absolute.file_name().map(OsStr::to_string_lossy).filter(|name| !is_ignored(name));
    let mut files = Vec::new();
    add(path, name.as_deref().unwrap_or("homework").as_bytes(), &metadata, 0, &mut files)?;
    Ok(files)
}

fn add(path: &Path, name: &[u8], metadata: &Metadata, depth: usize, files: &mut Vec<File>) -> io::Result<()> {
    if metadata.is_file() {
        let path = path.to_path_buf();
        files.push(File::new(name, metadata.len(), move || {
            Ok(Box::new(BufReader::new(fs::File::open(&path)?)))
        }));
        return Ok(());
    }
    // A symbolic link could lead to another student's answer, and reading a named pipe would block.
    if !metadata.is_dir() {
        files.push(File::unreadable(name, Reason::NotRegular));
        return Ok(());
    }
    files.push(File::folder(name));
    // `grading` reports both limits, so there is no need to go further.
    if depth > limits::FOLDER_DEPTH {
        return Ok(());
    }
    for entry in fs::read_dir(path)? {
        let entry = entry?;
        if files.len() <= limits::CLASS_FILES && !is_ignored(&entry.file_name().to_string_lossy()) {
            let name = [name, b"/", entry.file_name().as_encoded_bytes()].concat();
            let added =
                entry.metadata().and_then(|metadata| add(&entry.path(), &name, &metadata, depth + 1, files));
            if let Err(error) = added {
                files.push(File::unreadable(&name, Reason::Io(error.to_string())));
            }
        }
    }
    Ok(())
}
