//! File operations whose errors name the file.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io, thread};

use anyhow::{Context, Result};

pub fn read_text(path: impl AsRef<Path>) -> Result<String> {
    fs::read_to_string(&path).with_context(|| format!("{} cannot be read", path.as_ref().display()))
}

pub fn remove(folder: &Path) -> Result<()> {
    if folder.exists() {
        patiently(|| fs::remove_dir_all(folder))
            .with_context(|| format!("{} cannot be removed", folder.display()))?;
    }
    Ok(())
}

pub fn replace(folder: &Path, new: &Path) -> Result<()> {
    remove(folder)?;
    patiently(|| fs::rename(new, folder)).with_context(|| format!("{} cannot be replaced", folder.display()))
}

/// Tries for up to five seconds. Windows refuses to move or delete a folder while a virus scanner reads a file in it.
fn patiently(mut operation: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    for _ in 0..50 {
        if operation().is_ok() {
            return Ok(());
        }
        thread::sleep(Duration::from_millis(100));
    }
    operation()
}

/// All files below a folder, sorted.
pub fn below(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("{} cannot be read", folder.display()))? {
        let path = entry?.path();
        if path.is_dir() { found.extend(below(&path)?) } else { found.push(path) }
    }
    found.sort();
    Ok(found)
}

/// A new folder beside the test binary, with these files.
#[cfg(test)]
pub fn scratch_folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = std::env::current_exe().unwrap().with_file_name("scratch").join(name);
    remove(&folder).unwrap();
    for (name, content) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    folder
}
