//! Names the writers whose lines never name them, after a prefix or after their file.

use std::collections::{BTreeMap, BTreeSet};

use super::selection::{Line, Source};

pub(super) struct Labels<'a> {
    file_names: Vec<String>,
    /// The prefixes that different servers have in different files.
    shared_prefixes: BTreeSet<&'a str>,
    /// By file: the number of its prefixes.
    prefix_counts: BTreeMap<u16, usize>,
    /// By prefix: the name of its first file, if no other prefix is in the files of that name.
    own_files: BTreeMap<&'a str, String>,
}

/// The times of the lines with one prefix, by the name of their files.
type Times<'n> = BTreeMap<&'n str, BTreeSet<i64>>;

impl<'a> Labels<'a> {
    pub(super) fn new(files: &[&str], lines: &[Line<'a>]) -> Labels<'a> {
        let file_names = names_of_files(files);
        let mut times: BTreeMap<&str, Times> = BTreeMap::new();
        let mut sources = BTreeSet::new();
        for Line { source, at, .. } in lines.iter().filter(|line| !line.source.prefix.is_empty()) {
            let file_name = &file_names[usize::from(source.file)];
            times.entry(source.prefix).or_default().entry(file_name).or_default().insert(*at);
            sources.insert((source.file, source.prefix));
        }

        // Hosts and pods have unique names. But every host can have a container `vault-1`, and such a prefix
        // tells nothing apart if it is the only one.
        let is_container =
            |line: &Line| line.source.program.is_empty() && !line.source.prefix.starts_with("pod/");
        let is_only_container = times.len() == 1 && lines.iter().all(is_container);
        let is_shared = |times: &Times| times.len() > 1 && (is_only_container || run_side_by_side(times));
        let shared_prefixes =
            times.iter().filter(|(_, it)| is_shared(it)).map(|(prefix, _)| *prefix).collect();

        let mut prefix_counts = BTreeMap::new();
        for (file, _) in sources {
            *prefix_counts.entry(file).or_default() += 1;
        }

        // A prefix that only repeats what the choice of files says must not change the report.
        let mut of_names: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for Line { source, .. } in lines.iter().filter(|line| !line.parsed.precedes_start) {
            of_names.entry(&file_names[usize::from(source.file)]).or_default().insert(source.prefix);
        }
        let mut own_files = BTreeMap::new();
        for (name, prefixes) in of_names.into_iter().filter(|(_, prefixes)| prefixes.len() == 1) {
            prefixes.into_iter().for_each(|prefix| _ = own_files.entry(prefix).or_insert(name.to_string()));
        }
        Labels { file_names, shared_prefixes, prefix_counts, own_files }
    }

    pub(super) fn of(&self, source: Source) -> String {
        let file_name = &self.file_names[usize::from(source.file)];
        let is_shared = self.shared_prefixes.contains(source.prefix);
        let name = if source.prefix.is_empty() || (is_shared && self.prefix_counts[&source.file] == 1) {
            file_name.clone()
        } else if is_shared {
            format!("{} ({file_name})", source.prefix)
        } else {
            self.own_files.get(source.prefix).cloned().unwrap_or_else(|| source.prefix.to_string())
        };
        if source.part > 0 { format!("{name} ({})", source.part) } else { name }
    }
}

/// Whether a file begins within the time of another that lacks its first line. The files of one server follow
/// each other, or are copies where they overlap.
fn run_side_by_side(times: &Times) -> bool {
    let mut files: Vec<&BTreeSet<i64>> = times.values().collect();
    files.sort_by_key(|times| times.first());
    files.windows(2).any(|pair| {
        let is_missing = |start: &i64| pair[0].last() > Some(start) && !pair[0].contains(start);
        pair[1].first().is_some_and(is_missing)
    })
}

/// Derives a server name from each file name. The extension is dropped so that rotated logs get the same
/// name. If several folders have a file of that name, the folder is the name. Files with identical paths
/// are numbered.
fn names_of_files(files: &[&str]) -> Vec<String> {
    fn folder_and_stem(file: &str) -> (Option<&str>, &str) {
        let mut parts = file.rsplit(['/', '\\']);
        let name = parts.next().unwrap_or_default();
        (parts.next(), name.split('.').next().filter(|stem| !stem.is_empty()).unwrap_or(name))
    }
    let parts: Vec<_> = files.iter().map(|file| folder_and_stem(file)).collect();
    let name = |(nth, &(folder, stem)): (usize, &(Option<&str>, &str))| {
        let copies = |among: &[&str]| among.iter().filter(|file| **file == files[nth]).count();
        match folder {
            _ if copies(files) > 1 => format!("{stem} {}", copies(&files[..=nth])),
            Some(name) if parts.iter().any(|other| other.1 == stem && other.0 != folder) => name.to_string(),
            _ => stem.to_string(),
        }
    };
    parts.iter().enumerate().map(name).collect()
}
