//! Finds two files of one name. They may come from two students, so they are never combined in silence.

use std::collections::{BTreeMap, BTreeSet};

use crate::file::File;
use crate::problem::{Problem, Reason};

/// Files of equal size are compared this far. Functions that differ later are still reported as a conflict.
const COMPARED_BYTES: u64 = 1 << 16;

/// A file whose path an earlier file has too, with other contents. A zip file next to its unpacked copy is no problem.
pub(crate) fn different_namesake(files: &[File]) -> Option<Problem> {
    let differ = |one: &File, other: &File| {
        one.size != other.size || one.read(COMPARED_BYTES) != other.read(COMPARED_BYTES)
    };
    let mut by_path = BTreeMap::new();
    for file in files.iter().filter(|file| !file.is_folder()) {
        if by_path.insert(&file.path, file).is_some_and(|earlier| differ(earlier, file)) {
            return Some(file.problem(Reason::SameName));
        }
    }
    None
}

/// The second of two files that the lecturer chose under one name, whatever their contents.
pub(crate) fn chosen_namesake(files: &[File]) -> Option<Problem> {
    let mut names = BTreeSet::new();
    let mut chosen = files.iter().filter(|file| !file.is_folder() && !file.path.contains('/'));
    chosen.find(|file| !names.insert(&file.path)).map(|file| file.problem(Reason::SameName))
}
