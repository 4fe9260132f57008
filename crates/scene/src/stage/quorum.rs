//! The parts of the scene that describe the cluster as a whole: the floor, which shows whether it can
//! commit, and the text in the centre of the ring, which counts votes, or copies in a lesson.

use model::frame::{self, Frame, MessageKind, Role};
use model::ids::{Endpoint, ServerId};

use super::cluster_queries::{all_accept_writes, is_free_play, leader};
use super::crowd::Throughput;
use super::layout::{self, Layout};
use super::{coasts, partition};
use crate::graphics::geometry::Point;

/// The background shape under the cluster, coloured by the generation that can commit.
#[derive(Clone, Debug, PartialEq)]
pub struct Floor {
    pub corners: Vec<Point>,
    /// The leader's generation. `None` if nothing can be committed, which makes the floor dark.
    pub generation: Option<u64>,
    pub scale: f64,
    /// The text key and the position of the region's name, if it has one.
    pub label: Option<(&'static str, Point)>,
}

/// The text in the centre of the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct Center {
    pub at: Point,
    pub text: CenterText,
}

#[derive(Clone, Debug, PartialEq)]
pub enum CenterText {
    /// In free play: the generation of the leader or the strongest candidate, and its votes.
    Term {
        generation: u64,
        server: ServerId,
        /// `None` once too few of a leader's voters are left to show that it has won.
        votes: Option<VoteCount>,
        scale: f64,
    },
    /// The copies of the newest purchase that are on disk, as far as the leader knows.
    Copies {
        have: u8,
        of: u8,
        needed: u8,
    },
    /// The votes of the candidate that has the most.
    Votes {
        candidate: ServerId,
        have: u8,
        of: u8,
        needed: u8,
    },
    /// The committed purchases per second of a crowd.
    Throughput(u64),
    Leads(ServerId),
    NobodyLeads,
    /// The ping between two regions, and the length of the line drawn between them.
    Ping {
        ping_ms: u32,
        length: f64,
    },
    /// The length of the line between two coasts.
    Cable(f64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteCount {
    pub have: u8,
    pub of: u8,
}

pub(super) fn floors(frame: &Frame, layout: &Layout) -> Vec<Floor> {
    let far = if layout.gap.is_some() { layout::far_servers(frame) } else { &[] };
    let has_coasts = !far.is_empty() && coasts::west(frame).is_some();
    // The floor also lies under the strips, so it is lower and wider with them.
    let (shift, margin) = if layout.strips.is_some() { (20.0 * layout.scale, 1.37) } else { (0.0, 1.0) };
    let corners = |is_far: bool| -> Vec<Point> {
        let there = frame.servers.iter().filter(|server| far.contains(&server.id) == is_far);
        let positions = there.filter_map(|server| layout.at(Endpoint::Server(server.id)));
        positions.map(|at| Point::new(at.x, at.y + shift)).collect()
    };
    let can_decide = frame.quorum.as_ref().is_some_and(|quorum| quorum.stuck.is_none());
    let generation = leader(frame).filter(|_| can_decide).map(|leader| leader.generation);
    let floor = |is_far: bool| {
        let corners = Some(corners(is_far)).filter(|corners| !corners.is_empty())?;
        let label = coasts::label(is_far, &corners, layout.scale).filter(|_| has_coasts);
        Some(Floor { corners, generation, scale: margin * layout.scale, label })
    };
    [false, true].into_iter().filter_map(floor).filter(|_| frame.servers.len() > 1).collect()
}

pub(super) fn center(frame: &Frame, layout: &Layout) -> Option<Center> {
    // During a two-way partition, the wall occupies the centre.
    let is_split = partition::wall(frame, layout).is_some();
    if let Some((at, length)) = layout.gap.filter(|_| !is_split) {
        if coasts::west(frame).is_some() {
            return Some(Center { at, text: CenterText::Cable(length) });
        }
        let ping_ms = layout::remote_region(frame)?.ping_ms;
        return Some(Center { at, text: CenterText::Ping { ping_ms, length } });
    }
    let has_room =
        layout.log_area.is_none() && !is_split && !all_accept_writes(frame) && !layout.form.is_comparison();
    let quorum = frame.quorum.as_ref().filter(|_| has_room)?;
    let of = frame.voters();
    let leader = leader(frame);
    let candidates = frame.servers.iter().filter(|server| server.role == Role::Candidate);
    let strongest = candidates
        .filter(|candidate| leader.is_none_or(|leader| leader.generation < candidate.generation))
        .max_by_key(|candidate| candidate.votes.len());
    let (at, scale) = layout.center();
    let term = |server: &frame::Server, have: Option<u8>| CenterText::Term {
        generation: server.generation,
        server: server.id,
        votes: have.map(|have| VoteCount { have, of }),
        scale,
    };
    // A candidate has voted for itself, even before that vote is on its disk.
    let votes = |candidate: &frame::Server| candidate.votes.len().max(1) as u8;
    let text = match (strongest, leader) {
        (Some(candidate), _) if is_free_play(frame) => term(candidate, Some(votes(candidate))),
        (None, Some(leader)) if is_free_play(frame) => {
            term(leader, Some(votes_for(frame, leader)).filter(|have| *have >= quorum.votes))
        }
        (Some(candidate), _) => {
            CenterText::Votes { candidate: candidate.id, have: votes(candidate), of, needed: quorum.votes }
        }
        (None, Some(_)) if let Some(throughput) = Throughput::of(frame) => {
            CenterText::Throughput(throughput.per_second())
        }
        (None, Some(leader)) => match copies(quorum, leader) {
            Some(have) => CenterText::Copies { have, of, needed: quorum.copies },
            None => CenterText::Leads(leader.id),
        },
        (None, None) => CenterText::NobodyLeads,
    };
    // Under the wrong rule `votes=many`, an election can have two winners.
    let winners = frame.servers.iter().filter(|server| {
        server.role == Role::Leader && leader.is_some_and(|leader| leader.generation == server.generation)
    });
    (of > 1 && winners.count() < 2).then_some(Center { at, text })
}

/// The number of members that voted for the leader in its generation. A vote in flight does not count yet.
fn votes_for(frame: &Frame, leader: &frame::Server) -> u8 {
    let is_in_flight = |voter: ServerId| {
        let route = (Endpoint::Server(voter), Endpoint::Server(leader.id));
        frame.packets.iter().any(|it| it.kind == MessageKind::VoteAnswer && (it.from, it.to) == route)
    };
    let voters = frame.servers.iter().filter(|server| {
        server.has_vote && server.generation == leader.generation && server.voted_for == Some(leader.id)
    });
    voters.filter(|voter| !is_in_flight(voter.id)).count() as u8
}

/// The number of servers that have the newest purchase on disk, as far as the leader knows.
fn copies(quorum: &frame::Quorum, leader: &frame::Server) -> Option<u8> {
    let newest = leader.log.iter().rev().find(|entry| entry.item.is_some())?;
    let known = &quorum.commit.as_ref()?.match_indexes;
    let have = known.iter().filter(|(_, upto)| *upto >= newest.index).count() as u8;
    // A new leader does not yet know the followers' match indexes, so its count would be too low for an
    // entry that is already committed.
    let is_sold = newest.index <= leader.high_water_mark;
    (have >= quorum.copies || !is_sold).then_some(have)
}
