//! The picture of the cluster. [`draw`] turns a frame and a layout into a [`Scene`], which `paint.rs` turns
//! into shapes. The other modules add the parts of the picture: customers, messages, logs and partitions.

pub mod customer;
pub mod focus_target;
pub mod labels;
pub mod layout;
pub mod logs;
pub mod machines;
pub mod message;
pub mod motion;
pub mod paint;
pub mod partition;
pub mod shopfront;
pub mod single_disk;
pub mod update_queue;

use crate::graphics::geometry::{Point, Route};
use customer::ClientShape;
use layout::{Lane, Layout};
use logs::StageLog;
use machines::MachineShape;
use model::frame::{
    self, Answer, DiskSpeed, Frame, HostKind, Load, MessageKind, Promise, Role, Timer, Verdict,
};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonFocus;
use model::promise::PromiseId;
use model::rules::{GenerationRule, WebState, Writes};
use model::shop::Item;
use model::time::Time;
use shopfront::Shopfront;
use single_disk::SingleDisk;
use update_queue::Orders;

/// A server shows its newest purchases as a pile of at most this many.
const PILE_MAX: usize = 3;

/// The view model of the stage for one frame.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    pub at: Time,
    /// The size of the view box.
    pub width: f64,
    pub height: f64,
    /// One per region. Empty unless the cluster has at least two servers.
    pub floors: Vec<Floor>,
    pub center: Option<Center>,
    /// In alphabetical order.
    pub servers: Vec<ServerShape>,
    /// The machines of lessons 1 and 2, and their load.
    pub machines: Vec<MachineShape>,
    pub load: Option<Load>,
    pub shopfront: Option<Shopfront>,
    /// The logs beside the servers. Empty unless the layout shows them.
    pub logs: Vec<StageLog>,
    /// The disk of a lone server.
    pub single_disk: Option<SingleDisk>,
    pub clients: Vec<ClientShape>,
    pub links: Vec<LinkShape>,
    pub packets: Vec<PacketShape>,
}

/// The background shape under the cluster, coloured by the generation that can commit.
#[derive(Clone, Debug, PartialEq)]
pub struct Floor {
    pub corners: Vec<Point>,
    /// The leader's generation. `None` if nothing can be committed, which makes the floor dark.
    pub generation: Option<u64>,
    pub scale: f64,
}

/// The text in the centre of the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct Center {
    pub at: Point,
    pub text: CenterText,
}

#[derive(Clone, Debug, PartialEq)]
pub enum CenterText {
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
    Leads(ServerId),
    NobodyLeads,
    /// The ping between two regions, and the length of the line drawn between them.
    Ping {
        ping_ms: u32,
        length: f64,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct ServerShape {
    pub id: ServerId,
    pub at: Point,
    /// The scale factor, where 1 is the default size.
    pub scale: f64,
    pub role: Role,
    pub has_vote: bool,
    pub paused: bool,
    pub generation: u64,
    /// `None` unless the server is behind the newest generation, or one of several leaders.
    pub shown_generation: Option<u64>,
    pub gaze: Gaze,
    pub speech: Option<Speech>,
    /// True if the server is cut off from all others in both directions.
    pub is_isolated: bool,
    pub timer: Option<Timer>,
    /// The number of requests in a leader's update queue.
    pub queue: u32,
    pub orders: Orders,
    /// True if the server has a cached reply. Only set in the lesson that shows the reply cache.
    pub has_cached_reply: bool,
    /// The number of messages and timers that wait because the process is paused.
    pub inbox: u32,
    /// The newest purchases in the log, newest first.
    pub pile: Vec<PileEntry>,
    pub entries_total: u64,
    pub committed: u64,
    /// True if the server's disk hangs.
    pub disk_hangs: bool,
}

impl ServerShape {
    /// Removes the speech bubble and the number badges, for pictures without text.
    pub fn without_text(self) -> ServerShape {
        ServerShape { speech: None, shown_generation: None, queue: 0, inbox: 0, ..self }
    }
}

/// The content of a server's or a customer's speech bubble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Speech {
    /// A candidate asks for votes. Holds the key of the text.
    Campaign(&'static str),
    /// The customer's balance in won, if another server has a different one.
    Balance(i64),
    /// A message between a customer and a server, while it is in flight.
    Message(frame::Packet),
}

/// How a server's eyes are drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Gaze {
    /// A unit vector, or zero to look straight ahead.
    Towards(Point),
    Asleep,
    Dead,
    /// The server's state is unknown, so it has no eyes.
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PileEntry {
    pub item: Item,
    pub durable: bool,
}

/// The result of a customer's read of the account.
#[derive(Clone, Debug, PartialEq)]
pub struct ViewShape {
    /// The server that answered.
    pub server: ServerId,
    /// The last log index that the server had applied.
    pub as_of: u64,
    /// The balance, in won.
    pub money: i64,
    /// The view is stale: the most up-to-date server has a different balance or other items.
    pub is_stale: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LinkShape {
    pub kind: LinkKind,
    pub route: Route,
    /// The two servers, the lower one first. `None` if one end is a customer.
    pub between: Option<(ServerId, ServerId)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkKind {
    /// Two servers that can communicate in at least one direction.
    Working,
    /// A customer and the server that it believes to be the leader.
    Client,
    /// Messages in this direction are lost. A wall marks the link.
    Cut,
    /// Not a link, but the single wall between the two sides of a partition.
    Wall,
    /// Messages in this direction are delayed until the link is released. A gate marks the link.
    Held,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct PacketShape {
    pub packet: frame::Packet,
    pub route: Route,
}

/// Builds the scene for a frame.
pub fn draw(frame: &Frame, layout: &Layout) -> Scene {
    let servers: Vec<ServerShape> =
        frame.servers.iter().filter_map(|server| server_shape(frame, server, layout)).collect();
    // A narrow layout cannot fit both conflicting balances and the centre text, and the balances matter
    // more.
    let is_disputed = servers.iter().any(|server| matches!(server.speech, Some(Speech::Balance(_))));
    Scene {
        at: frame.at,
        width: layout.width,
        height: layout.height,
        floors: floors(frame, layout),
        center: center(frame, layout).filter(|_| !is_disputed || !layout.is_narrow()),
        servers,
        machines: machines::machines(frame, layout),
        load: frame.load.clone(),
        shopfront: shopfront::shopfront(frame, layout),
        logs: logs::stage_logs(frame, layout),
        single_disk: single_disk::records(frame).map(|records| {
            let (at, width) = layout.disk();
            SingleDisk { at, width, records }
        }),
        clients: frame.clients.iter().filter_map(|client| customer::shape(frame, client, layout)).collect(),
        links: links(frame, layout),
        packets: frame.packets.iter().filter_map(|packet| packet_shape(packet, layout)).collect(),
    }
}

/// True under the wrong rule `writes=any-server`. Every server then accepts writes, so none is drawn as
/// the leader.
fn all_accept_writes(frame: &Frame) -> bool {
    frame.rules.writes == Writes::AnyServer
}

/// The leader of the highest generation.
pub fn leader(frame: &Frame) -> Option<&frame::Server> {
    let leaders = frame.servers.iter().filter(|server| server.role == Role::Leader);
    leaders.max_by_key(|server| server.generation)
}

fn floors(frame: &Frame, layout: &Layout) -> Vec<Floor> {
    let far = layout::remote_region(frame).map(|far| far.servers.as_slice()).unwrap_or_default();
    let corners = |is_far: bool| -> Vec<Point> {
        let there = frame.servers.iter().filter(|server| far.contains(&server.id) == is_far);
        there.filter_map(|server| layout.at(Endpoint::Server(server.id))).collect()
    };
    let can_decide = frame.quorum.as_ref().is_some_and(|quorum| quorum.stuck.is_none());
    let generation = leader(frame).filter(|_| can_decide).map(|leader| leader.generation);
    let regions = [false, true].map(corners).into_iter().filter(|corners| !corners.is_empty());
    let floor = |corners| Floor { corners, generation, scale: layout.scale };
    regions.map(floor).filter(|_| frame.servers.len() > 1).collect()
}

fn center(frame: &Frame, layout: &Layout) -> Option<Center> {
    // During a two-way partition, the wall occupies the centre.
    let is_split = partition::wall(frame, layout).is_some();
    if let Some((at, length)) = layout.gap.filter(|_| !is_split) {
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
    let text = match (strongest, leader) {
        (Some(candidate), _) => CenterText::Votes {
            candidate: candidate.id,
            have: candidate.votes.len() as u8,
            of,
            needed: quorum.votes,
        },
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
    (of > 1 && winners.count() < 2).then_some(Center { at: layout.middle, text })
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

/// Adds the route to a message. `None` if the layout does not contain both of its endpoints.
pub fn packet_shape(packet: &frame::Packet, layout: &Layout) -> Option<PacketShape> {
    let route = layout.route(packet.from, packet.to, lane_of(packet.kind))?;
    Some(PacketShape { packet: packet.clone(), route })
}

/// The speech bubble for the last client request or reply that `speaker` has in flight, if the layout
/// has room for it.
fn message_of(frame: &Frame, speaker: Endpoint, layout: &Layout) -> Option<Speech> {
    let has_room = !layout.has_crowd() && !layout.form.is_comparison() && layout.log_area.is_none();
    let has_bubble =
        |kind| matches!(kind, MessageKind::Request | MessageKind::Redirect | MessageKind::Answer);
    let mut spoken = frame.packets.iter().filter(|packet| has_bubble(packet.kind) && !packet.held);
    spoken.rfind(|packet| packet.from == speaker).filter(|_| has_room).cloned().map(Speech::Message)
}

fn lane_of(kind: MessageKind) -> Lane {
    if kind.is_heartbeat() { Lane::Inner } else { Lane::Outer }
}

fn server_shape(frame: &Frame, server: &frame::Server, layout: &Layout) -> Option<ServerShape> {
    let is_running = |server: &frame::Server| !matches!(server.role, Role::Down | Role::Unknown);
    let running = frame.servers.iter().filter(|server| is_running(server));
    let newest = running.map(|server| server.generation).max();
    let is_behind = is_running(server) && newest != Some(server.generation);
    let leaders = frame.servers.iter().filter(|server| server.role == Role::Leader).count();
    // With several leaders, the generation shows which one is current. It is hidden under the wrong rule
    // that ignores generations.
    let is_rival = server.role == Role::Leader && leaders > 1;
    let counts = frame.rules.generation != GenerationRule::Ignored;
    let sold = server.log.iter().rev().filter(|entry| !is_refused(frame, server, entry));
    let purchases = sold.filter_map(|entry| {
        Some(PileEntry { item: entry.item?, durable: entry.index <= server.durable_index })
    });
    Some(ServerShape {
        id: server.id,
        at: layout.at(Endpoint::Server(server.id))?,
        scale: layout.scale,
        role: if all_accept_writes(frame) && server.role == Role::Leader {
            Role::Follower
        } else {
            server.role
        },
        has_vote: server.has_vote,
        paused: server.paused,
        generation: server.generation,
        shown_generation: ((is_behind || is_rival) && counts && !layout.form.is_comparison())
            .then_some(server.generation),
        gaze: gaze(server, layout),
        speech: match (server.role, message_of(frame, Endpoint::Server(server.id), layout)) {
            (Role::Down | Role::Unknown, _) => None,
            (_, Some(message)) => Some(message),
            // In a narrow layout, a long text would cover the text in the centre.
            (Role::PreCandidate | Role::Candidate, _) if layout.is_narrow() => None,
            (Role::PreCandidate, _) => Some(Speech::Campaign("say.anyone")),
            (Role::Candidate, _) => Some(Speech::Campaign("say.vote")),
            _ => disputed_balance(frame, server, layout.form.is_comparison()).map(Speech::Balance),
        },
        is_isolated: is_isolated(frame, server.id),
        timer: server.timer.clone().filter(|_| server.role != Role::Down),
        queue: server.queue,
        orders: update_queue::orders(frame, server),
        has_cached_reply: frame.focuses_on(LessonFocus::Answers)
            && frame.answers.iter().any(|saved| saved.server == server.id),
        inbox: server.inbox,
        pile: purchases.take(if layout.log_area.is_some() { 0 } else { PILE_MAX }).collect(),
        entries_total: server.last_index,
        committed: server.high_water_mark,
        disk_hangs: server.disk_speed == DiskSpeed::Hangs,
    })
}

/// The customer's balance on this server, if another server has a different one for a reason other than
/// replication lag. `None` with several customers, because there is no room to say whose balance it is.
/// Also `None` if `is_comparison` is set and the customer's own account shows the violation, as in a
/// comparison.
fn disputed_balance(frame: &Frame, server: &frame::Server, is_comparison: bool) -> Option<i64> {
    let [client] = frame.clients.as_slice() else { return None };
    if is_comparison && client.account.has_violation {
        return None;
    }
    let balance = |server: ServerId| {
        let mut accounts = frame.accounts.iter();
        accounts.find(|account| account.server == server && account.owner == client.name).map(|it| it.money)
    };
    let here = balance(server.id)?;
    let is_divergence =
        |promise: &Promise| promise.name == PromiseId::SameOrder && promise.verdict == Verdict::Broken;
    let have_diverged = frame.promises.iter().any(is_divergence);
    let mut equals = frame.servers.iter().filter(|other| have_diverged || other.applied == server.applied);
    equals.any(|other| balance(other.id).is_some_and(|there| there != here)).then_some(here)
}

/// True if the server's reply cache shows that this entry's request was refused. If the server has not
/// applied the entry yet, the caches of all servers are checked.
fn is_refused(frame: &Frame, server: &frame::Server, entry: &frame::Entry) -> bool {
    frame.answers.iter().any(|saved| {
        let counts = saved.server == server.id || server.applied < entry.index;
        let is_same_client = counts && Some(saved.client) == entry.client;
        is_same_client && Some(saved.number) == entry.number && saved.answer != Answer::Done
    })
}

/// A follower looks at its leader. A leader looks down and to the left, towards the customers.
fn gaze(server: &frame::Server, layout: &Layout) -> Gaze {
    let at = |id: ServerId| layout.at(Endpoint::Server(id));
    let followed = server.leader.filter(|leader| *leader != server.id).and_then(at);
    match (server.role, at(server.id), followed) {
        (Role::Down, ..) => Gaze::Dead,
        (Role::Unknown, ..) => Gaze::Unknown,
        _ if server.paused => Gaze::Asleep,
        (Role::Leader, ..) => Gaze::Towards(Point::new(-0.8, 0.6)),
        (_, Some(here), Some(there)) => Gaze::Towards(here.direction_to(there)),
        _ => Gaze::Towards(Point::default()),
    }
}

/// True if this server or machine is down.
pub fn is_down(frame: &Frame, id: ServerId) -> bool {
    frame.servers.iter().any(|server| server.id == id && server.role == Role::Down)
        || frame.hosts.iter().any(|host| host.id == id && !host.up)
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
    frame.servers.iter().map(|server| server.id).chain(machines).collect()
}

/// The server with the newest state: the one that has applied the most entries, or the only machine
/// that keeps the accounts. `None` if several machines keep accounts of their own, because none of
/// them is authoritative.
pub fn newest(frame: &Frame) -> Option<ServerId> {
    let up = frame.servers.iter().filter(|server| server.role != Role::Down);
    let server = up.max_by_key(|server| server.applied).map(|server| server.id);
    let sole_holder = || match servers_with_accounts(frame).as_slice() {
        [keeper] if !is_down(frame, *keeper) => Some(*keeper),
        _ => None,
    };
    server.or_else(sole_holder)
}

fn view_shape(frame: &Frame, client: &frame::Client) -> Option<ViewShape> {
    let view = client.last_view.as_ref()?;
    let newest = newest(frame);
    let now =
        frame.accounts.iter().find(|account| account.owner == client.name && Some(account.server) == newest);
    let is_stale = now.is_some_and(|now| (now.money, &now.items) != (view.money, &view.items));
    Some(ViewShape { server: view.server, as_of: view.as_of, money: view.money, is_stale })
}

/// The links to draw. Cut and held links come last, so that their walls and gates are drawn on top.
fn links(frame: &Frame, layout: &Layout) -> Vec<LinkShape> {
    // The layout with logs has no room for walls.
    if layout.log_area.is_some() {
        return Vec::new();
    }
    // Omit the customers' links in a narrow layout, where they would cross the centre text, and for a
    // crowd, where they would cover everything.
    let has_room = !layout.is_narrow() && !layout.has_crowd();
    let is_talking = |client: &&frame::Client| {
        let client = Endpoint::Client(client.id);
        frame.packets.iter().any(|packet| packet.from == client || packet.to == client)
    };
    let asking = frame.clients.iter().filter(move |client| has_room && is_talking(client));
    let asks = asking.filter_map(|client| {
        let route = layout.line(Endpoint::Client(client.id), Endpoint::Server(client.believed_leader))?;
        Some(LinkShape { kind: LinkKind::Client, route, between: None })
    });
    // An isolated server gets one outline instead of a wall on each link, and a crashed server needs no
    // walls.
    let needs_wall = |id| !is_isolated(frame, id) && !is_down(frame, id);
    let wall = partition::wall(frame, layout);
    let is_shown = |link: &&frame::Link| match (link.from, link.to, &wall) {
        (Endpoint::Server(from), Endpoint::Server(to), Some(wall)) if wall.is_between(from, to) => false,
        (Endpoint::Server(from), Endpoint::Server(to), _) => needs_wall(from) && needs_wall(to),
        _ => true,
    };
    let faulty = frame.links.iter().filter(is_shown).filter_map(|link| {
        let kind = if link.cut { LinkKind::Cut } else { LinkKind::Held };
        let between = match (link.from, link.to) {
            (Endpoint::Server(from), Endpoint::Server(to)) => Some((from.min(to), from.max(to))),
            _ => None,
        };
        Some(LinkShape { kind, route: layout.route(link.from, link.to, Lane::Middle)?, between })
    });
    let whole = wall.iter().map(|wall| LinkShape { kind: LinkKind::Wall, route: wall.route, between: None });
    working_links(frame, layout).chain(asks).chain(faulty).chain(whole).collect()
}

/// The pairs of servers that can communicate in at least one direction.
fn working_links<'a>(frame: &'a Frame, layout: &'a Layout) -> impl Iterator<Item = LinkShape> + 'a {
    let ids = frame.servers.iter().map(|server| server.id);
    let pairs = ids.clone().flat_map(move |a| ids.clone().filter(move |b| a < *b).map(move |b| (a, b)));
    pairs.filter(|(a, b)| !(is_cut(frame, *a, *b) && is_cut(frame, *b, *a))).filter_map(|(a, b)| {
        let route = layout.line(Endpoint::Server(a), Endpoint::Server(b))?;
        Some(LinkShape { kind: LinkKind::Working, route, between: Some((a, b)) })
    })
}

/// True if a server is cut off from all others.
fn is_isolated(frame: &Frame, id: ServerId) -> bool {
    let mut others = frame.servers.iter().map(|server| server.id).filter(|other| *other != id).peekable();
    others.peek().is_some() && others.all(|other| is_cut(frame, id, other) && is_cut(frame, other, id))
}

/// True if messages from `from` to `to` are lost.
pub fn is_cut(frame: &Frame, from: ServerId, to: ServerId) -> bool {
    let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
    frame.links.iter().any(|link| link.cut && link.from == from && link.to == to)
}

/// True if messages from `from` to `to` are delayed until the link is released.
pub fn is_held(frame: &Frame, from: ServerId, to: ServerId) -> bool {
    let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
    frame.links.iter().any(|link| link.held && link.from == from && link.to == to)
}

#[cfg(test)]
pub(crate) mod tests;
