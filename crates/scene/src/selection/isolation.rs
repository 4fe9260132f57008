//! The commands for "Cut off" and "Reconnect", which change only the links of their own server. `Partition` and
//! `HealAll` set every link, so they serve only where that leaves all others as they are.

use model::command::Command;
use model::frame::{Frame, Link};
use model::ids::{Endpoint, ServerId};

/// Empty if the server is cut off already.
pub(super) fn cut_off(frame: &Frame, id: ServerId) -> Vec<Command> {
    let others = frame.server_ids().filter(|other| *other != id);
    let linked = others.filter(|other| !frame.is_cut(id, *other) || !frame.is_cut(*other, id));
    let cuts: Vec<Command> = linked.map(|to| Command::Cut { from: id, to, both: true }).collect();
    let groups = groups_without(frame, id);
    if !cuts.is_empty() && explain_other_cuts(&groups, frame, id) { vec![partition(groups)] } else { cuts }
}

/// Joins a server to the largest group. Empty if it has all its links to that.
pub(super) fn reconnect(frame: &Frame, id: ServerId) -> Vec<Command> {
    let mut groups = groups_without(frame, id);
    let Some(largest) = groups.first_mut() else { return Vec::new() };
    let apart = largest.iter().filter(|other| frame.is_cut(id, **other) || frame.is_cut(**other, id));
    let heals: Vec<Command> = apart.map(|&to| Command::Heal { from: id, to, both: true }).collect();
    largest.push(id);
    largest.sort();
    if heals.is_empty() || !explain_other_cuts(&groups, frame, id) {
        heals
    } else if groups.len() > 1 {
        vec![partition(groups)]
    } else if other_links(frame, id).any(|link| link.held) {
        heals
    } else {
        vec![Command::HealAll]
    }
}

fn partition(mut groups: Vec<Vec<ServerId>>) -> Command {
    groups.retain(|group| group.len() > 1);
    Command::Partition { groups, customers: None }
}

/// The faulty links that do not belong to this server.
fn other_links(frame: &Frame, id: ServerId) -> impl Iterator<Item = &Link> {
    frame.links.iter().filter(move |link| ![link.from, link.to].contains(&Endpoint::Server(id)))
}

/// Whether, apart from this server's, exactly the links between these groups are cut.
fn explain_other_cuts(groups: &[Vec<ServerId>], frame: &Frame, id: ServerId) -> bool {
    let others = || frame.server_ids().filter(move |other| *other != id);
    let are_apart = |one, other| !groups.iter().any(|group| group.contains(&one) && group.contains(&other));
    let cuts_customer = |link: &Link| link.cut && matches!(link.from, Endpoint::Client(_));
    !frame.links.iter().any(cuts_customer)
        && others().all(|from| others().all(|to| frame.is_cut(from, to) == are_apart(from, to)))
}

fn groups_without(frame: &Frame, id: ServerId) -> Vec<Vec<ServerId>> {
    let mut groups = groups(frame);
    groups.iter_mut().for_each(|group| group.retain(|member| *member != id));
    groups.retain(|group| !group.is_empty());
    groups
}

/// The servers that this one can reach in both directions, directly or through others. Includes the
/// server itself.
fn group_of(frame: &Frame, id: ServerId) -> Vec<ServerId> {
    let mut group = vec![id];
    let mut next = 0;
    while let Some(member) = group.get(next).copied() {
        next += 1;
        for other in frame.server_ids() {
            if !group.contains(&other) && !frame.is_cut(member, other) && !frame.is_cut(other, member) {
                group.push(other);
            }
        }
    }
    group.sort();
    group
}

/// The partitions of the cluster, largest first.
fn groups(frame: &Frame) -> Vec<Vec<ServerId>> {
    let mut groups: Vec<Vec<ServerId>> =
        frame.servers.iter().map(|server| group_of(frame, server.id)).collect();
    groups.sort_by(|a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
    groups.dedup();
    groups
}
