//! Removes lines that are in two files, as when a folder holds both a log and a copy of the program's output.

use std::collections::{BTreeMap, VecDeque};

use model::frame::Role;

use super::Name;
use super::selection::{Line, Source, by_writer, remove_marked};

/// Two copies of a line differ by less than this, because a journal adds its own time.
const TOLERANCE_US: i64 = 1_000_000;

/// A line is compared with at most this many earlier ones, which keeps the time linear.
const WINDOW_MAX: usize = 256;

/// Gives one writer to sources that are named after their files, but share a line that no two servers can: a
/// win at the same moment, or a role in the same microsecond. Returns the labels that are no longer used.
pub(super) fn join_copies<'a>(lines: &mut [Line<'a>], is_unnamed: impl Fn(&Name) -> bool) -> Vec<Name<'a>> {
    let is_unique = |line: &&Line| {
        let role = line.parsed.role.or(line.parsed.announced_role());
        role.is_some_and(|role| role == Role::Leader || line.at % 1_000 != 0)
    };
    let (mut first, mut originals) = (BTreeMap::new(), BTreeMap::<Name, Name>::new());
    for line in lines.iter().filter(|line| line.time.is_some()).filter(is_unique) {
        let Some(writer) = line.writer.as_ref().filter(|writer| is_unnamed(writer)) else { continue };
        let (original, parsed) = *first.entry(line.at).or_insert((writer, &line.parsed));
        let [original, writer] =
            [original, writer].map(|label| originals.get(label).unwrap_or(label).clone());
        if original != writer && *parsed == line.parsed {
            originals
                .values_mut()
                .filter(|label| **label == writer)
                .for_each(|label| *label = original.clone());
            originals.insert(writer, original);
        }
    }
    for writer in lines.iter_mut().filter_map(|line| line.writer.as_mut()) {
        originals.get(writer).into_iter().for_each(|original| *writer = original.clone());
    }
    originals.into_keys().collect()
}

/// Removes each line that repeats one of the same writer from another source. Returns their number.
pub(super) fn remove(lines: &mut Vec<Line>) -> usize {
    let (mut is_copy, mut originals) = (vec![false; lines.len()], Vec::new());
    for mut own in by_writer(lines) {
        own.retain(|nth| lines[*nth].time.is_some());
        if own.iter().all(|nth| lines[*nth].source == lines[own[0]].source) {
            continue;
        }
        // The recent lines, each with the sources that have it.
        let mut recent: VecDeque<(usize, Vec<Source>)> = VecDeque::new();
        for (nth, line) in own.iter().map(|nth| (*nth, &lines[*nth])) {
            while recent.len() > WINDOW_MAX
                || recent.front().is_some_and(|(first, _)| line.at - lines[*first].at >= TOLERANCE_US)
            {
                recent.pop_front();
            }
            match recent.iter_mut().find(|(other, sources)| {
                !sources.contains(&line.source) && lines[*other].parsed == line.parsed
            }) {
                Some((original, sources)) => {
                    originals.push(*original);
                    sources.push(line.source);
                    is_copy[nth] = true;
                }
                None => recent.push_back((nth, vec![line.source])),
            }
        }
    }
    originals.into_iter().for_each(|nth| lines[nth].has_copy = true);
    remove_marked(lines, is_copy)
}
