//! Detects a network partition and positions a wall between its sides. On the stage, that is easier to read
//! than a wall on every cut link.

use model::frame::Frame;
use model::ids::{Endpoint, ServerId};

use super::layout::{Layout, far_servers};
use crate::graphics::geometry::Route;
use crate::queries::{groups_among, partition_groups};

/// How far the wall reaches beyond the ring.
const OVERHANG: f64 = 70.0;

pub struct Wall {
    pub routes: Vec<Route>,
    /// The servers on each side. Those of the last side may be left out.
    sides: Vec<Vec<ServerId>>,
}

impl Wall {
    pub(crate) fn is_between(&self, one: ServerId, other: ServerId) -> bool {
        self.sides.iter().any(|side| side.contains(&one) != side.contains(&other))
    }
}

/// The servers that a partition has cut off from the rest. The rest is the largest group or, of equally large ones, the
/// last. This depends only on the network, and not on who leads.
pub fn cut_off(frame: &Frame) -> Vec<ServerId> {
    if frame.links.is_empty() {
        return Vec::new();
    }
    cut_off_among(&Vec::from_iter(frame.server_ids()), &|from, to| frame.is_cut(from, to))
}

pub(crate) fn cut_off_among(
    servers: &[ServerId],
    is_cut: &dyn Fn(ServerId, ServerId) -> bool,
) -> Vec<ServerId> {
    let rest = groups_among(servers, is_cut).into_iter().max_by_key(Vec::len).unwrap_or_default();
    servers.iter().copied().filter(|id| !rest.contains(id)).collect()
}

/// The groups that "Split network" begins with: the present ones, or else the largest minority around the leader.
pub fn suggested_groups(frame: &Frame) -> Vec<Vec<ServerId>> {
    let groups = partition_groups(frame);
    let [all] = groups.as_slice() else { return groups };
    let first = all.iter().position(|id| frame.leader().is_some_and(|leader| leader.id == *id));
    let mut minority = all.clone();
    minority.rotate_left(first.unwrap_or(0));
    let majority = minority.split_off(((all.len() - 1) / 2).max(1));
    vec![majority, minority]
}

pub fn wall(frame: &Frame, layout: &Layout) -> Option<Wall> {
    // A single wall divides a ring, but not the servers of a lesson's own picture.
    if layout.lesson_picture.is_some() {
        return None;
    }
    // Between two regions, the cable itself is drawn as cut.
    if layout.regions.is_some() {
        let far = far_servers(frame);
        let near = frame.server_ids().filter(|id| !far.contains(id));
        let mut pairs = near.flat_map(|one| far.iter().map(move |other| (one, *other)));
        let is_apart = pairs.all(|(one, other)| frame.is_cut(one, other) && frame.is_cut(other, one));
        return is_apart.then(|| Wall { routes: Vec::new(), sides: vec![far.to_vec()] });
    }
    spokes(frame, layout).or_else(|| chord(frame, layout))
}

/// The walls from the middle of the ring between three or more groups. `None` if a group's servers are not
/// adjacent.
fn spokes(frame: &Frame, layout: &Layout) -> Option<Wall> {
    let sides =
        Some(partition_groups(frame)).filter(|all| all.iter().filter(|group| group.len() > 1).count() > 2)?;
    let mut wall = Wall { routes: Vec::new(), sides };
    let ids = frame.server_ids();
    for (one, next) in ids.clone().zip(ids.cycle().skip(1)) {
        if wall.is_between(one, next) {
            let gap = layout.at(Endpoint::Server(one))?.middle(layout.at(Endpoint::Server(next))?);
            let end = gap.plus(layout.middle.direction_to(gap), OVERHANG * layout.scale);
            wall.routes.push(Route { start: layout.middle, control: layout.middle.middle(end), end });
        }
    }
    (wall.routes.len() == wall.sides.len()).then_some(wall)
}

/// The wall between two groups of servers that cannot reach each other. `None` if there are no such
/// groups, if one of them is a single server or is down, or if a group's servers are not adjacent on the ring.
fn chord(frame: &Frame, layout: &Layout) -> Option<Wall> {
    let ids: Vec<ServerId> = frame.server_ids().collect();
    let count = ids.len();
    let is_apart = |(first, last): &(usize, usize)| {
        let (part, others) = (&ids[*first..*last], ids[..*first].iter().chain(&ids[*last..]));
        others.clone().count() > 1
            && others
                .flat_map(|a| part.iter().map(move |b| (*a, *b)))
                .all(|(a, b)| frame.is_cut(a, b) && frame.is_cut(b, a))
    };
    // Try only ranges that exclude the first server, so that none has to wrap around the ring.
    let mut parts = (1..count).flat_map(|first| (first + 2..=count).map(move |last| (first, last)));
    let (first, last) = parts.find(is_apart)?;
    let mut others = ids[..first].iter().chain(&ids[last..]);
    if ids[first..last].iter().all(|id| frame.is_down(*id)) || others.all(|id| frame.is_down(*id)) {
        return None;
    }
    let at = |nth: usize| layout.at(Endpoint::Server(ids[nth % count]));
    let gap = |nth: usize| Some(at(nth - 1)?.middle(at(nth)?));
    let (start, end) = (gap(first)?, gap(last)?);
    let (ahead, beyond) = (start.direction_to(end), OVERHANG * layout.scale);
    let route =
        Route { start: start.plus(ahead, -beyond), control: start.middle(end), end: end.plus(ahead, beyond) };
    Some(Wall { routes: vec![route], sides: vec![ids[first..last].to_vec()] })
}
