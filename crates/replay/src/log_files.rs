//! Reads the trace and log files that the command line names, including those in folders. It stops at
//! the limits of the `recording` crate, so that an oversized input is refused before it fills the memory.

use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, bail, ensure};
use model::frame::recording::LocalizedText;
use recording::{BYTES_MAX, FILES_MAX, File};

use crate::english_texts::english;

pub fn read(sources: &[String]) -> Result<Vec<File>> {
    let mut paths = Vec::new();
    for source in sources {
        if Path::new(source).is_dir() {
            let before = paths.len();
            list_folder(Path::new(source), &mut paths).with_context(|| source.clone())?;
            ensure!(paths.len() > before, "{source}: this folder has no files");
        } else {
            paths.push(source.into());
        }
    }
    let (mut files, mut bytes_max) = (Vec::new(), BYTES_MAX as u64);
    for path in paths {
        let name = path.display().to_string();
        let Some(bytes) = read_at_most(&path, bytes_max).with_context(|| name.clone())? else {
            return Err(refusal(sources, &recording::too_large(&name)));
        };
        bytes_max -= bytes.len() as u64;
        files.push(File { name, bytes });
    }
    Ok(files)
}

/// Returns `None` if the file is larger. A pipe has no size, so it is read up to the limit.
fn read_at_most(path: &Path, limit: u64) -> Result<Option<Vec<u8>>> {
    let file = fs::File::open(path)?;
    let size = file.metadata()?.len();
    if size > limit {
        return Ok(None);
    }
    let mut bytes = Vec::with_capacity(size as usize);
    file.take(limit + 1).read_to_end(&mut bytes)?;
    Ok((bytes.len() as u64 <= limit).then_some(bytes))
}

/// Adds the plain files of a folder and its subfolders, except hidden ones. Links to folders are not
/// followed, because they can form a loop.
fn list_folder(folder: &Path, paths: &mut Vec<PathBuf>) -> Result<()> {
    let mut entries = fs::read_dir(folder)?.collect::<Result<Vec<_>, _>>()?;
    entries.retain(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        if entry.file_type()?.is_dir() {
            list_folder(&entry.path(), paths)?;
        } else if entry.path().is_file() {
            paths.push(entry.path());
        }
        if paths.len() > FILES_MAX {
            bail!("at most {FILES_MAX} files can be read together. Name only the log files.");
        }
    }
    Ok(())
}

/// Converts a refusal of the `recording` crate to an error that names the files.
pub fn refusal(sources: &[String], why: &LocalizedText) -> anyhow::Error {
    let text = match english() {
        Ok(words) => words.fill(&why.text, &why.args),
        Err(error) => return error,
    };
    match sources {
        _ if why.args.contains_key("file") => anyhow!("{text}"),
        [first, _, _, _, ..] => anyhow!("{first} and {} more: {text}", sources.len() - 1),
        _ => anyhow!("{}: {text}", sources.join(", ")),
    }
}
