//! Removes the lines of a temporary etcd. Before each start, k3s and RKE2 run one on a copy of the data, with
//! the same member ID and `force-new-cluster`. It elects itself and is then discarded, so its term and its
//! vote never reach the cluster.

use model::frame::Role;

use super::ParsedLine;
use super::selection::{Line, by_writer, remove_marked};

/// A temporary etcd is replaced within this time.
const LIFETIME_US: i64 = 60_000_000;

/// Returns the number of lines that were removed.
pub(super) fn remove(lines: &mut Vec<Line>) -> usize {
    let mut is_temporary = vec![false; lines.len()];
    for own in by_writer(lines) {
        let parsed: Vec<&ParsedLine> = own.iter().map(|nth| &lines[*nth].parsed).collect();
        let starts: Vec<usize> = (0..own.len()).filter(|nth| parsed[*nth].starts).collect();
        if let Some(&start) = starts.first()
            && lines[own[start]].at - lines[own[0]].at <= LIFETIME_US
            && is_cut_off_process(&parsed[..start], parsed[start].term.unwrap_or(0))
        {
            own[..first_line(&parsed, start)].iter().for_each(|nth| is_temporary[*nth] = true);
        }
        for pair in starts.windows(2) {
            let [term, next_term] = [pair[0], pair[1]].map(|start| parsed[start].term);
            let process = first_line(&parsed, pair[0])..first_line(&parsed, pair[1]);
            // A filtered log lacks the line about forcing. New and restored clusters begin in term 0 or 1.
            let is_forced =
                parsed[process.start].is_forced || term > Some(1) && wins_alone(&parsed[process.clone()]);
            if is_forced && next_term == term {
                own[process].iter().for_each(|nth| is_temporary[*nth] = true);
            }
        }
    }
    remove_marked(lines, is_temporary)
}

/// Before the line of its start, a process logs that it is forced, its configuration and its role.
fn first_line(lines: &[&ParsedLine], start: usize) -> usize {
    let backwards: [fn(&ParsedLine) -> bool; 3] = [
        |line| line.role == Some(Role::Follower) && !line.starts,
        |line| line.term.is_none() && line.symptom.is_none() && line.hint.is_none() && !line.is_forced,
        |line| line.is_forced,
    ];
    backwards.iter().fold(start, |first, fits| first - usize::from(first > 0 && fits(lines[first - 1])))
}

/// Whether a log begins within a temporary etcd: it leads without a message from any peer, and the next
/// process starts one term earlier.
fn is_cut_off_process(lines: &[&ParsedLine], next_term: u64) -> bool {
    let leads = |line: &ParsedLine| {
        line.role == Some(Role::Leader) || line.leader.is_some() && line.leader == line.server
    };
    let is_alone =
        |line: &&ParsedLine| line.messages.iter().all(|it| Some(&it.other) == line.server.as_ref());
    next_term > 1
        && lines.iter().all(is_alone)
        && lines.iter().any(|line| leads(line) && line.term == next_term.checked_add(1))
}

fn wins_alone(process: &[&ParsedLine]) -> bool {
    let configuration = process.iter().rfind(|line| !line.voters.is_empty());
    configuration.is_some_and(|line| line.voters.len() == 1)
        && process.iter().any(|line| line.role == Some(Role::Leader))
}
