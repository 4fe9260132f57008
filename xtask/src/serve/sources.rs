//! Notices when a source of the site changes. It polls, which also works on network and container mounts, and
//! adds no crate to the first build.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, SystemTime};

/// The site generator reads these files while it runs.
const ASSETS: &[&str] = &["locales", "www", "index.html"];

/// Some files of `docs/` are compiled into the site generator.
const CODE: &[&str] = &["src", "crates", "docs", ".cargo", "build.rs", "Cargo.toml", "Cargo.lock"];

const POLL_INTERVAL: Duration = Duration::from_millis(100);

type ModificationTimes = BTreeMap<PathBuf, SystemTime>;

#[derive(PartialEq)]
pub struct Sources {
    root: PathBuf,
    assets: ModificationTimes,
    code: ModificationTimes,
}

impl Sources {
    pub fn read(root: &Path) -> Sources {
        let [assets, code] =
            [ASSETS, CODE].map(|names| names.iter().flat_map(|name| times_below(root.join(name))).collect());
        Sources { root: root.to_path_buf(), assets, code }
    }

    /// Returns the assets among the changed files.
    pub fn wait_for_change(&mut self) -> Vec<PathBuf> {
        loop {
            let now = Sources::read(&self.root);
            if now != *self {
                let old = std::mem::replace(self, now).assets;
                let paths = old.keys().chain(self.assets.keys());
                return paths.filter(|path| old.get(*path) != self.assets.get(*path)).cloned().collect();
            }
            thread::sleep(POLL_INTERVAL);
        }
    }
}

fn times_below(path: PathBuf) -> Vec<(PathBuf, SystemTime)> {
    let Ok(metadata) = path.metadata() else { return Vec::new() };
    if !metadata.is_dir() {
        return Vec::from_iter(metadata.modified().map(|time| (path, time)));
    }
    let entries = path.read_dir().into_iter().flatten().flatten();
    // Editors write hidden files while you type.
    let visible = entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with(['.', '#']));
    visible.flat_map(|entry| times_below(entry.path())).collect()
}

#[cfg(test)]
mod tests {
    use std::fs::{self, File};

    use super::*;
    use crate::files::scratch_folder;

    #[test]
    fn trunk_watches_the_same_files() {
        let watch = format!("watch = {:?}", [ASSETS, CODE].concat());
        assert!(include_str!("../../../Trunk.toml").contains(&watch), "Trunk.toml needs {watch}");
    }

    #[test]
    fn a_restored_or_deleted_file_is_a_change_but_a_swap_file_is_not() {
        let root = scratch_folder("sources", &[("www/css/tokens.css", ""), ("src/main.rs", "")]);
        let before = Sources::read(&root);
        fs::write(root.join("src/.main.rs.swp"), "").unwrap();
        assert!(Sources::read(&root) == before);

        let tokens = File::create(root.join("www/css/tokens.css")).unwrap();
        tokens.set_modified(SystemTime::UNIX_EPOCH).unwrap();
        let restored = Sources::read(&root);
        assert!(restored.assets != before.assets && restored.code == before.code);

        fs::remove_file(root.join("src/main.rs")).unwrap();
        assert_ne!(Sources::read(&root).code, before.code);
    }
}
