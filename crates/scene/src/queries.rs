//! Queries about the cluster in a frame: who keeps the accounts, who is isolated, and how a customer feels.
//! They need no layout and no words, so pictures, texts and panels share them.

use model::frame::{self, Answer, Client, Frame, HostKind, LessonPart, Promise, Request, Role, Verdict};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Quorum, WebState, Writes};
use model::sort::SortFew;

/// True under the wrong rule `writes=any-server`. Every server then accepts writes, so none is drawn as
/// the leader.
pub fn all_accept_writes(frame: &Frame) -> bool {
    frame.rules.writes == Writes::AnyServer
}

/// True outside a lesson's game, which shows only what it has introduced so far, and outside a recording,
/// which reveals neither reply caches nor all votes.
pub fn is_outside_lesson(frame: &Frame) -> bool {
    frame.game.is_none() && frame.recorded.is_none()
}

/// The servers that keep the accounts: every server of a cluster; otherwise the single server or
/// the database. Under the wrong rule `web-state=in-web-servers`, each web server keeps its own.
pub fn servers_with_accounts(frame: &Frame) -> Vec<ServerId> {
    let in_web_servers = frame.rules.web_state == WebState::InWebServers;
    let keeps = |host: &&frame::Host| match host.kind {
        HostKind::Server => true,
        HostKind::Web => in_web_servers,
        HostKind::Database => !in_web_servers,
    };
    let machines = frame.hosts.iter().filter(keeps).map(|host| host.id);
    frame.server_ids().chain(machines).collect()
}

/// The server with the newest state: the one that has applied the most entries, or the only machine
/// that keeps the accounts. `None` if several machines keep accounts of their own, because none of
/// them is authoritative.
pub fn newest(frame: &Frame) -> Option<ServerId> {
    let up = frame.servers.iter().filter(|server| server.role != Role::Down);
    let server = up.max_by_key(|server| server.applied).map(|server| server.id);
    let sole_holder = || match servers_with_accounts(frame).as_slice() {
        [keeper] if !frame.is_down(*keeper) => Some(*keeper),
        _ => None,
    };
    server.or_else(sole_holder)
}

/// True if a server is cut off from all others.
pub(crate) fn is_isolated(frame: &Frame, id: ServerId) -> bool {
    let mut others = frame.server_ids().filter(|other| *other != id).peekable();
    others.peek().is_some() && others.all(|other| frame.is_cut(id, other) && frame.is_cut(other, id))
}

/// True if messages from `from` to `to` are delayed until the link is released.
pub(crate) fn is_held(frame: &Frame, from: ServerId, to: ServerId) -> bool {
    let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
    frame.links.iter().any(|link| link.held && link.from == from && link.to == to)
}

/// True if a message is held, or is on its way to the gate of a held link.
pub(crate) fn will_wait(frame: &Frame, packet: &frame::Packet) -> bool {
    packet.held
        || frame.links.iter().any(|link| link.held && (link.from, link.to) == (packet.from, packet.to))
}

/// True if no purchase can succeed in lessons 1 and 2, because the machines that it needs are down.
pub(crate) fn is_closed(frame: &Frame) -> bool {
    let is_up = |kind| frame.hosts.iter().any(|host| host.kind == kind && host.up);
    let has_data = frame.rules.web_state == WebState::InWebServers || is_up(HostKind::Database);
    let can_sell = is_up(HostKind::Server) || is_up(HostKind::Web) && has_data;
    !frame.hosts.is_empty() && !can_sell
}

/// True if the server's reply cache shows that this entry's request was refused. If the server has not
/// applied the entry yet, the caches of all servers are checked.
pub(crate) fn is_refused(frame: &Frame, server: &frame::Server, entry: &frame::Entry) -> bool {
    frame.answers.iter().any(|saved| {
        let counts = saved.server == server.id || server.applied < entry.index;
        let is_same_client = counts && Some(saved.client) == entry.client;
        is_same_client && Some(saved.number) == entry.number && saved.answer != Answer::Done
    })
}

/// Lesson 8 and the extra of lesson 7 make the leader wait for all servers only so that a move can commit in its place. No
/// text may present that number as Raft's rule.
pub(crate) fn is_commit_manual(frame: &Frame) -> bool {
    let is_staged = |game: &frame::Game| match game.lesson {
        LessonId::MajorityQuorum => game.current_part == LessonPart::Extra,
        lesson => lesson == LessonId::HighWaterMark,
    };
    frame.game.as_ref().is_some_and(is_staged) && frame.rules.quorum == Quorum::All
}

/// The broken promise that customers notice most.
pub fn worst(promises: &[Promise]) -> Option<&Promise> {
    let broken = promises.iter().filter(|promise| promise.verdict == Verdict::Broken);
    broken.min_by_key(|promise| (promise.name.rank(), promise.broken_at))
}

/// The groups of servers between which every link is cut in both directions. Without a partition, there is
/// one.
pub(crate) fn partition_groups(frame: &Frame) -> Vec<Vec<ServerId>> {
    groups_among(&Vec::from_iter(frame.server_ids()), &|from, to| frame.is_cut(from, to))
}

pub(crate) fn groups_among(
    servers: &[ServerId],
    is_cut: &dyn Fn(ServerId, ServerId) -> bool,
) -> Vec<Vec<ServerId>> {
    let mut groups: Vec<Vec<ServerId>> = Vec::new();
    for &id in servers {
        let is_linked = |other: &ServerId| !is_cut(id, *other) || !is_cut(*other, id);
        let joined = groups.extract_if(.., |group| group.iter().any(is_linked));
        let mut group: Vec<ServerId> = joined.flatten().chain([id]).collect();
        group.sort_few_by_key(|item| *item);
        groups.push(group);
    }
    groups.sort_few_by_key(Vec::clone);
    groups
}

/// Customers look impatient when the median response time exceeds this many microseconds.
const ACCEPTABLE_WAIT_US: u64 = 500_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mood {
    Calm,
    Waiting,
    Happy,
    Shocked,
}

impl Mood {
    pub(crate) fn of(frame: &Frame, client: &Client) -> Mood {
        let is_closed = is_closed(frame)
            || worst(&frame.promises).is_some_and(|promise| promise.name == PromiseId::ServesAgain);
        let is_slow = frame.load.as_ref().is_some_and(|load| load.p50_us > Some(ACCEPTABLE_WAIT_US));
        // The customer may be waiting for any request, not only the newest.
        let is_open = |request: &Request| request.waiting || request.answer == Some(Answer::Unknown);
        let has_stale_stock = client.last_stock.is_some()
            && worst(&frame.promises).is_some_and(|promise| promise.name == PromiseId::LatestIsLatest);
        match client.requests.first() {
            _ if has_stale_stock => Mood::Shocked,
            _ if client.account.has_violation || client.account.money < 0 || is_closed => Mood::Shocked,
            _ if is_slow || client.requests.iter().any(is_open) => Mood::Waiting,
            Some(Request { answer: Some(Answer::Busy), .. }) => Mood::Waiting,
            Some(Request { answer: Some(Answer::Done), .. }) => Mood::Happy,
            _ => Mood::Calm,
        }
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Mood::Calm => "calm",
            Mood::Waiting => "waiting",
            Mood::Happy => "happy",
            Mood::Shocked => "shocked",
        }
    }
}
