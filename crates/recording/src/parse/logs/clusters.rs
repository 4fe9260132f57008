//! Tells the clusters in vendor logs apart, so that the terms of one are never compared with another's.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::recording::LocalizedText;

use super::Name;
use super::directory::Directory;
use super::selection::{Line, Source, by_writer, last_times};
use crate::event::Hint;
use crate::text::localized;

/// Groups the lines of servers that mention each other, directly or transitively. A server that mentions
/// nobody goes with the first cluster, unless it is the only voter of its own.
pub(super) fn split<'a>(lines: Vec<Line<'a>>, directory: &Directory<'a>) -> Vec<Vec<Line<'a>>> {
    let mut peers: BTreeMap<Name, BTreeSet<Name>> = BTreeMap::new();
    for line in &lines {
        let Some(writer) = &line.writer else { continue };
        for peer in mentioned(line, directory).filter(|peer| peer != writer || line.parsed.voters.len() == 1)
        {
            if peers.entry(writer.clone()).or_default().insert(peer.clone()) {
                peers.entry(peer).or_default().insert(writer.clone());
            }
        }
    }
    let (mut cluster_of, mut count) = (BTreeMap::new(), 0);
    while let Some(first) = peers.keys().next() {
        let mut pending = vec![first.clone()];
        while let Some(server) = pending.pop() {
            pending.extend(peers.remove(&server).into_iter().flatten());
            cluster_of.insert(server, count);
        }
        count += 1;
    }
    if count <= 1 {
        return vec![lines];
    }
    group(lines, |line| line.writer.as_ref().and_then(|writer| cluster_of.get(writer)).map_or(0, |nth| *nth))
}

/// Groups lines by a number, and keeps their order within each group.
pub(super) fn group<'a>(lines: Vec<Line<'a>>, number: impl Fn(&Line<'a>) -> usize) -> Vec<Vec<Line<'a>>> {
    let mut groups: BTreeMap<usize, Vec<Line>> = BTreeMap::new();
    lines.into_iter().for_each(|line| groups.entry(number(&line)).or_default().push(line));
    groups.into_values().collect()
}

fn mentioned<'a>(line: &Line<'a>, directory: &Directory<'a>) -> impl Iterator<Item = Name<'a>> {
    let Line { at, parsed, .. } = line;
    let peers = (parsed.voters.iter().chain(&parsed.vote).chain(&parsed.leader))
        .chain(parsed.messages.iter().map(|message| &message.other))
        .chain(parsed.hint.as_ref().and_then(Hint::server))
        .chain(parsed.symptom.as_ref().and_then(|symptom| symptom.other.as_ref()));
    peers.filter_map(|name| directory.peer(name, *at))
}

/// Refuses clusters that use the same IDs, because nothing says which of their servers belong together.
pub(super) fn check_ids(files: &[&str], texts: &[&str], lines: &[Line]) -> Result<(), LocalizedText> {
    let name = |Source { file, prefix, .. }| match prefix {
        "" => files[usize::from(file)].to_string(),
        _ => format!("{prefix} ({})", files[usize::from(file)]),
    };
    // A container's other lines can show that it outlives its supposed successor. A host's journal cannot,
    // because other programs write to it too.
    let mut ends = BTreeMap::new();
    let mut outlives = |one: Source, next: &Line| {
        if !are_two_hosts(one, next.source) || !one.program.is_empty() {
            return false;
        }
        let ends = ends.entry(one.file).or_insert_with(|| last_times(texts[usize::from(one.file)]));
        let times = ends.get(one.prefix).zip(next.time);
        times.is_some_and(|(end, next)| end.resolve(None, 0) > next.resolve(None, 0))
    };
    for own in by_writer(lines) {
        let is_state = |line: &&Line| line.parsed.role.is_some() || line.parsed.begins_process();
        let states = own.iter().map(|nth| &lines[*nth]).filter(is_state);
        let states: Vec<&Line> = states.filter(|line| line.time.is_some() && !line.has_copy).collect();
        let outlived = states.windows(2).find(|pair| outlives(pair[0].source, pair[1]));
        let outlived = outlived.map(|pair| [pair[0].source, pair[1].source]);
        if let Some([one, other]) = outlived.or_else(|| concurrent_sources(&states)) {
            let server = states[0].writer.as_deref().unwrap_or_default().to_string();
            let args = [("one", name(one)), ("other", name(other)), ("server", server)];
            return Err(localized("refused.same-id", &args));
        }
    }
    Ok(())
}

/// Finds a source that goes on without a restart after another has written under the same name. That alone
/// could be a file with a gap. So the two must also interrupt each other, disagree on the order of the terms,
/// or be two hosts in one file.
fn concurrent_sources<'a>(states: &[&Line<'a>]) -> Option<[Source<'a>; 2]> {
    // A clock that is set back divides one server's file into parts.
    let source = |line: &Line<'a>| Source { part: 0, ..line.source };
    let turns: Vec<&[&Line]> = states.chunk_by(|one, next| source(one) == source(next)).collect();
    let falls = |pair: &[&[&Line]]| {
        let before = pair[0].iter().rev().find_map(|line| line.parsed.term);
        pair[1].iter().find_map(|line| line.parsed.term).is_some_and(|term| Some(term) < before)
    };
    let mut interruptions = BTreeSet::new();
    turns.windows(3).find_map(|turns| {
        let [one, other, next] = [0, 1, 2].map(|nth| source(turns[nth][0]));
        // etcd logs its role before its start.
        if next != one || turns[2].iter().take(2).any(|line| line.parsed.begins_process()) {
            return None;
        }
        interruptions.insert((one, other));
        (are_two_hosts(one, other) || interruptions.contains(&(other, one)) || turns.windows(2).any(falls))
            .then_some([one, other])
    })
}

fn are_two_hosts(one: Source, other: Source) -> bool {
    one.file == other.file && one.prefix != other.prefix && !one.prefix.is_empty() && !other.prefix.is_empty()
}
