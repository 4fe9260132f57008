//! Determines which server wrote each line of a vendor log. Few lines name their server, so the others belong
//! to whoever wrote their source at that time.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::Role;
use model::frame::recording::LocalizedText;

use super::labels::Labels;
use super::selection::{Line, Source};
use super::{Kind, Name, ParsedLine, is_address};
use crate::event::{Hint, SymptomKind};
use crate::text::localized;

/// No server starts twice within this time, or campaigns twice for one term.
const REPEAT_US: i64 = 500_000;

/// No candidate becomes a follower, and then wins another election, within this time.
const ELECTION_US: i64 = 50_000;

/// The time in which a source's lines call its writer by one name.
#[derive(Clone)]
pub(super) struct Stretch<'a> {
    pub name: Name<'a>,
    pub from: i64,
    pub to: i64,
}

/// Each server is identified by its label, which is its first name.
#[derive(Default)]
pub(super) struct Writers<'a> {
    /// By label: the names that the server has called itself. Empty if the label comes from a file or a
    /// prefix.
    pub servers: BTreeMap<Name<'a>, Vec<Stretch<'a>>>,
    pub remarks: Vec<LocalizedText>,
}

/// Sets [`Line::writer`] wherever it is certain.
pub(super) fn assign<'a>(files: &[&str], lines: &mut [Line<'a>], log: Kind) -> Writers<'a> {
    let labels = Labels::new(files, lines);
    let mut sources: BTreeMap<Source, Vec<&mut Line>> = BTreeMap::new();
    // The lines of other products usually name their server, but an excerpt may have none of those.
    let takes_file_names = log.names_addresses() || lines.iter().all(|line| own_name(line).is_none());
    let peers: BTreeSet<Vec<Name>> = lines.iter().map(|line| line.parsed.voters.clone()).collect();
    lines.iter_mut().for_each(|line| sources.entry(line.source).or_default().push(line));
    let mut sources: Vec<_> = sources.into_iter().collect();
    sources.sort_by_key(|(_, lines)| lines[0].at);
    let mut writers = Writers::default();
    for (source, mut lines) in sources {
        match stretches(&lines).filter(|stretches| !log.names_addresses() || !are_peers(stretches, &peers)) {
            Some(stretches) if stretches.is_empty() && takes_file_names && !is_mixed(&lines) => {
                let name = labels.of(source);
                lines.iter_mut().for_each(|line| line.writer = Some(name.clone().into()));
                writers.servers.entry(name.into()).or_default();
            }
            Some(stretches) if log.names_addresses() && !stretches.is_empty() => {
                let label = writers.add(stretches.into_iter().map(|(_, stretch)| stretch).collect());
                lines.iter_mut().for_each(|line| line.writer = Some(label.clone()));
            }
            // A new ID is a new member, even if it writes to the same file.
            Some(stretches) => {
                let ends: Vec<usize> =
                    stretches.iter().skip(1).map(|(first, _)| *first).chain([lines.len()]).collect();
                for ((first, stretch), end) in stretches.into_iter().zip(ends) {
                    let label = writers.add(vec![stretch]);
                    lines[first..end].iter_mut().for_each(|line| line.writer = Some(label.clone()));
                }
            }
            None => lines.iter_mut().for_each(|line| line.writer = own_name(line).cloned()),
        }
        // A line may call a known server by a later name, which is not its label.
        for line in &mut lines {
            if let Some(name) = line.writer.clone().filter(|name| !writers.servers.contains_key(name)) {
                line.writer = Some(writers.add(vec![Stretch { name, from: line.at, to: line.at }]));
            }
        }
    }
    writers.remarks = remarks(files, lines, writers.servers.len());
    writers
}

impl<'a> Writers<'a> {
    /// Returns the label of the server that has these names. Sources with a common name belong to one server,
    /// as rotated logs do, unless they have different names at the same time. Then an address has passed to
    /// another server.
    fn add(&mut self, stretches: Vec<Stretch<'a>>) -> Name<'a> {
        let any = |known: &[Stretch], test: fn(&Stretch, &Stretch) -> bool| {
            known.iter().any(|one| stretches.iter().any(|other| test(one, other)))
        };
        let is_same = |known: &[Stretch]| {
            any(known, |one, other| one.name == other.name)
                && !any(known, |one, other| {
                    one.name != other.name && one.from < other.to && other.from < one.to
                })
        };
        let found = self.servers.iter().find(|(_, known)| is_same(known)).map(|(label, _)| label.clone());
        let label = found.unwrap_or_else(|| match &stretches[0].name {
            taken if self.servers.contains_key(taken) => {
                format!("{taken} ({})", self.servers.len() + 1).into()
            }
            name => name.clone(),
        });
        self.servers.entry(label.clone()).or_default().extend(stretches);
        label
    }
}

/// Refuses a file whose jumps in time have given more servers than its cluster has ever had, as after `sort -u` on JSON.
/// A member that was replaced, or has moved, counts twice.
pub(super) fn check_parts(files: &[&str], lines: &[Line]) -> Result<(), LocalizedText> {
    let configurations = || lines.iter().map(|line| &line.parsed).filter(|parsed| !parsed.voters.is_empty());
    let with_ids: BTreeSet<_> = configurations().flat_map(|parsed| &parsed.aliases).collect();
    let hosts: BTreeSet<_> = configurations().flat_map(|parsed| &parsed.hosts).collect();
    let members = with_ids.len() + hosts.len();

    let mut writers: BTreeMap<Source, BTreeSet<&Name>> = BTreeMap::new();
    for line in lines.iter().filter(|line| line.source.part > 0) {
        writers.entry(Source { part: 0, ..line.source }).or_default().extend(&line.writer);
    }
    // Those that have named themselves are no guess.
    let named: BTreeSet<&Name> = lines.iter().filter_map(own_name).collect();
    for (source, writers) in writers {
        if members > 0 && writers.len() > members && !writers.is_subset(&named) {
            let file = files[usize::from(source.file)].to_string();
            let args =
                [("file", file), ("count", writers.len().to_string()), ("members", members.to_string())];
            return Err(localized("refused.unordered", &args));
        }
    }
    Ok(())
}

/// Whether nothing but its file tells a line's writer. MongoDB names itself only once, which counts for all its lines.
pub(super) fn is_guessed(line: &Line) -> bool {
    let has_named_itself = line.log == Kind::MongoDb && line.writer.as_deref().is_some_and(is_address);
    own_name(line).is_none() && line.source.prefix.is_empty() && !has_named_itself
}

/// A wildcard address such as `0.0.0.0:8300` identifies no server.
fn own_name<'l, 'a>(line: &'l Line<'a>) -> Option<&'l Name<'a>> {
    line.parsed
        .server
        .as_ref()
        .filter(|name| !["0.0.0.0", "[::]", ":"].iter().any(|any| name.starts_with(any)))
}

/// The names of a source's writer, each with the position of its first line. Returns `None` if the name
/// changes without a restart, because then several servers write to this source. A new configuration can also
/// rename a MongoDB server.
fn stretches<'a>(lines: &[&mut Line<'a>]) -> Option<Vec<(usize, Stretch<'a>)>> {
    let named: Vec<(usize, &Name)> =
        lines.iter().enumerate().filter_map(|(nth, line)| Some((nth, own_name(line)?))).collect();
    let starts = |nth: &usize| lines[*nth].parsed.begins_process();
    let stops = |nth: &usize| lines[*nth].parsed.has_symptom(SymptomKind::Stops);
    let renames = |hosts: &[Name], old: usize, new: &Name| {
        hosts.contains(new) && own_name(lines[old]).is_some_and(|old| !hosts.contains(old))
    };
    let (mut stretches, mut previous): (Vec<(usize, Stretch)>, Option<usize>) = (Vec::new(), None);
    for run in named.chunk_by(|one, next| one.1 == next.1) {
        let ((first, name), (last, _)) = (run[0], run[run.len() - 1]);
        let begins = match previous.replace(last) {
            None => 0,
            Some(previous) => (previous + 1..=first)
                .find(starts)
                .or_else(|| (previous..first).rfind(stops).map(|stop| stop + 1))
                // etcd names itself twice before it logs its start.
                .or_else(|| (first..=last).take(3).any(|nth| starts(&nth)).then_some(first))
                .or_else(|| {
                    (previous + 1..first).find(|nth| renames(&lines[*nth].parsed.hosts, previous, name))
                })
                .or_else(|| ends_initialization(lines[previous], name).then_some(first))?,
        };
        if let Some((_, before)) = stretches.last_mut() {
            before.to = lines[begins].at;
        }
        stretches.push((
            begins,
            Stretch { name: name.clone(), from: lines[begins].at, to: lines[lines.len() - 1].at },
        ));
    }
    Some(stretches)
}

/// While Vault is initialized, it calls itself by its ID. A filter may hide the restart that follows.
fn ends_initialization(previous: &Line, name: &str) -> bool {
    previous.log == Kind::Hashicorp
        && own_name(previous).is_some_and(|old| !is_address(old))
        && is_address(name)
}

/// Whether one configuration lists two of these names, which therefore belong to different servers.
fn are_peers(stretches: &[(usize, Stretch)], configurations: &BTreeSet<Vec<Name>>) -> bool {
    let is_listed = |voter: &&Name| stretches.iter().any(|(_, stretch)| stretch.name == **voter);
    stretches.len() > 1 && configurations.iter().any(|voters| voters.iter().filter(is_listed).count() > 1)
}

/// Whether lines without names cannot be those of one server, whichever of its lines are missing: two start or
/// campaign at once, or one gives up as the other wins.
fn is_mixed(lines: &[&mut Line]) -> bool {
    let timed = |test: fn(&ParsedLine) -> bool| -> Vec<&Line> {
        lines.iter().map(|line| &**line).filter(|line| line.time.is_some() && test(&line.parsed)).collect()
    };
    let are_at_once = |pair: &[&Line]| (pair[1].at - pair[0].at).abs() < REPEAT_US;
    let are_rivals = |pair: &[&Line]| {
        let (one, other) = (&pair[0].parsed, &pair[1].parsed);
        are_at_once(pair) && one.term.is_some() && (one.role, one.term) == (other.role, other.term)
    };
    let are_loser_and_winner = |lines: &[&Line]| {
        let (campaign, win) = (&lines[0].parsed, &lines[2].parsed);
        (campaign.role, lines[1].parsed.role) == (Some(Role::Candidate), Some(Role::Follower))
            && win.role.or(win.announced_role()) == Some(Role::Leader)
            && (win.term.is_none() || win.term == campaign.term)
            && (1..ELECTION_US).contains(&(lines[2].at - lines[1].at))
    };
    timed(|parsed| parsed.starts).windows(2).any(are_at_once)
        || timed(|parsed| parsed.hint == Some(Hint::Campaigns)).windows(2).any(are_rivals)
        || timed(|parsed| parsed.role.or(parsed.announced_role()).is_some())
            .windows(3)
            .any(are_loser_and_winner)
}

/// Notes for the user on files that hold several servers' lines without saying whose they are.
fn remarks(files: &[&str], lines: &[Line], servers: usize) -> Vec<LocalizedText> {
    let file = |line: &Line| ("file", files[usize::from(line.source.file)].to_string());
    let nameless = || lines.iter().filter(|line| own_name(line).is_none() && !line.parsed.precedes_start);
    let joined = nameless().find(|line| line.source.part > 0 && line.writer.is_some() && servers > 1);
    let dropped = || nameless().filter(|line| line.writer.is_none());
    let count = ("count", dropped().count().to_string());
    let dropped = dropped().next().map(|line| localized("remark.unknown-writer", &[file(line), count]));
    joined.map(|line| localized("remark.joined", &[file(line)])).into_iter().chain(dropped).collect()
}
