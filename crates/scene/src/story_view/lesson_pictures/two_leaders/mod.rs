//! The picture of lesson 6. Every server wears its term, and A and B show their own copies of Cheolsu's balance. The
//! middle names the old leader's message with its term, and says what became of it.

mod order;
mod paint;
mod plan;

use model::frame::{Fact, Frame, MessageKind, Packet, Role, Server, Verdict};
use model::ids::{ClientId, Endpoint, ServerId};
use model::promise::PromiseId;
use model::time::Span;

use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::message::{self, Look};
use crate::cluster::{PacketShape, ServerShape, packet_path, packet_shape};
use crate::graphics::tile::Tile;
use crate::queries::is_isolated;
use crate::story_view::strip;
use order::Order;
use plan::Plan;
pub(super) use plan::arrangement;

const A: ServerId = ServerId::new(0);
const B: ServerId = ServerId::new(1);

/// If the user plays on, the middle is empty again this long after the last line.
const OUTCOME_LASTS: Span = Span::from_ms(2_000);

#[derive(Clone, Debug, PartialEq)]
pub(super) struct TwoLeaders {
    plan: &'static Plan,
    /// The term of the newest leader, which colours the floor.
    newest_term: Option<u64>,
    /// Each server's newest purchases, oldest first.
    purchases: Vec<Vec<Purchase>>,
    balances: Vec<Balance>,
    /// Present while A is cut off.
    cut: Option<Cut>,
    exchange: Option<Exchange>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Purchase {
    order: Order,
    is_deleted: bool,
}

/// The gap in the floor between A and the others.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Cut {
    /// The term of the leader on each side.
    term_of_a: Option<u64>,
    term_of_others: Option<u64>,
}

/// Cheolsu's balance on a server.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Balance {
    server: ServerId,
    money: i64,
    /// Present once the servers have applied different purchases.
    spent: Option<i64>,
}

/// A message between A and other servers.
#[derive(Clone, Debug, PartialEq)]
struct Exchange {
    stage: Stage,
    term: u64,
    others: Vec<ServerId>,
    /// The order that A has sent, unless the message goes to A.
    order: Option<Order>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Flying,
    Obeyed,
    /// The others are in this newer term.
    Refused {
        newer_term: u64,
    },
    /// A has heard of the newer term, from a refusal or from the new leader's own message.
    Deposed {
        by_refusal: bool,
    },
}

impl TwoLeaders {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let exchange = exchange(frame);
        // A refusal is about terms, and the balances would distract from them.
        let is_refused = matches!(exchange, Some(Exchange { stage: Stage::Refused { .. }, .. }));
        let with_balance: &[ServerId] = if is_refused { &[] } else { &[A, B] };
        let picture = TwoLeaders {
            plan: Plan::of(shared.is_wide()),
            newest_term: frame.leader().map(|leader| leader.term),
            purchases: frame.servers.iter().map(|server| purchases(frame, server)).collect(),
            balances: with_balance.iter().filter_map(|server| balance(frame, *server)).collect(),
            cut: cut(frame),
            exchange,
        };
        let packets = frame.packets.iter().filter_map(|packet| picture.message(packet, shared)).collect();

        let with_term = |server: ServerShape| {
            let shown_term = (server.role != Role::Down).then_some(server.term);
            // The cut in the floor replaces A's outline.
            let is_isolated = server.is_isolated && server.id != A;
            ServerShape { shown_term, speech: None, is_isolated, ..server }
        };
        let cheolsu = ClientShape { shows_balance: false, ..shared.cheolsu()? };
        let scene = shared.scene(Picture::TwoLeaders(picture), cheolsu, packets);
        Some(Scene { servers: shared.servers().map(with_term).collect(), ..scene })
    }

    /// `None` for a message that would distract from the exchange.
    fn message(&self, packet: &Packet, shared: Shared) -> Option<PacketShape> {
        let (Endpoint::Server(from), Endpoint::Server(to)) = (packet.from, packet.to) else {
            let is_shown = !shared.frame.has_ended() || self.exchange.is_none();
            return of_cheolsu(packet, shared).filter(|_| is_shown);
        };
        let own_term = shared.frame.servers[0].term;
        let is_refusal = to == A && packet.granted == Some(false) && packet.term > Some(own_term);
        let is_order = from == A && packet.kind == MessageKind::Append && packet.item.is_some();
        let is_shown = match &self.exchange {
            Some(Exchange { stage: Stage::Flying, .. }) => is_order,
            Some(Exchange { stage: Stage::Refused { .. }, .. }) => is_refusal,
            Some(_) => false,
            None => !packet.kind.is_heartbeat() || (shared.frame.has_ended() && message::is_in_story(packet)),
        };
        if !is_shown || packet.cut {
            return None;
        }

        let path = match (from, to) {
            (A, other) => self.plan.way_from_a(other).to_vec(),
            (other, A) => self.plan.way_from_a(other).into_iter().rev().collect(),
            _ => return packet_shape(packet, shared.layout, Look::Items),
        };
        let symbol = match self.exchange.as_ref().and_then(|exchange| exchange.order) {
            _ if is_refusal => vec![message::no_entry_sign()],
            Some(order) if is_order => vec![order.in_flight(self.plan.tile)],
            _ => message::symbol(packet, None, Look::Items),
        };
        Some(PacketShape::new(packet, path, symbol))
    }
}

/// An order looks like the entry that it will become.
fn of_cheolsu(packet: &Packet, shared: Shared) -> Option<PacketShape> {
    let plan = Plan::of(shared.is_wide());
    let straight = packet_path(packet, shared.layout, Look::Items)?;
    let path = match (packet.from, packet.to) {
        (_, Endpoint::Server(to)) if to != A => plan.way_past_a(*straight.first()?, to).to_vec(),
        (Endpoint::Server(from), _) if from != A => {
            plan.way_past_a(*straight.last()?, from).into_iter().rev().collect()
        }
        _ => straight,
    };

    let requests = &shared.frame.clients.first()?.requests;
    let order =
        requests.iter().find(|it| packet.kind == MessageKind::Request && packet.number == Some(it.number));
    let symbol = match order {
        Some(order) => {
            let order =
                Order { tile: Tile { item: Some(order.item), ..Tile::default() }, count: order.count };
            std::iter::once(order.in_flight(plan.tile)).chain(message::cross(packet)).collect()
        }
        None => message::symbol(packet, None, Look::Items),
    };
    Some(PacketShape::new(packet, path, symbol))
}

/// The old leader also keeps the order that it has dropped.
fn purchases(frame: &Frame, server: &Server) -> Vec<Purchase> {
    let sales = server.log.iter().filter(|entry| entry.item.is_some());
    let mut all: Vec<Purchase> =
        sales.map(|entry| Purchase { order: Order::of(server, entry), is_deleted: false }).collect();
    if server.id == A && all.len() < 2 {
        all.extend(deleted_order(frame).map(|order| Purchase { order, is_deleted: true }));
    }
    all.split_off(all.len().saturating_sub(2))
}

fn deleted_order(frame: &Frame) -> Option<Order> {
    let tile = strip::deleted(frame, A).filter(|tile| tile.item.is_some())?;
    let count = frame.episode.as_ref()?.lines.iter().rev().find_map(|line| match &line.fact {
        Fact::Deletes { servers, trades, .. } if servers.contains(&A) => trades.last()?.count,
        _ => None,
    });
    Some(Order { tile: Tile { is_several: false, ..tile }, count: count.unwrap_or(1) })
}

fn cut(frame: &Frame) -> Option<Cut> {
    if !is_isolated(frame, A) {
        return None;
    }
    let leaders = frame.servers.iter().filter(|server| server.role == Role::Leader);
    Some(Cut {
        term_of_a: leaders.clone().find(|leader| leader.id == A).map(|leader| leader.term),
        term_of_others: leaders.filter(|leader| leader.id != A).map(|leader| leader.term).max(),
    })
}

fn balance(frame: &Frame, server: ServerId) -> Option<Balance> {
    let cheolsu = &frame.client(ClientId::of_customer(1))?.name;
    let account = frame.accounts.iter().find(|it| it.server == server && it.owner == *cheolsu)?;
    let have_diverged =
        frame.promises.iter().any(|it| it.name == PromiseId::SameOrder && it.verdict == Verdict::Broken);
    let spent = account.items.iter().map(|(item, count)| frame.prices.of(*item) * count).sum();
    Some(Balance { server, money: account.money, spent: have_diverged.then_some(spent) })
}

fn exchange(frame: &Frame) -> Option<Exchange> {
    let old = &frame.servers[0];
    let order = old.log.iter().rfind(|entry| entry.item.is_some() && entry.term == old.term);
    let order = order.map(|entry| Order::of(old, entry));
    let order = order.map(|order| Order { tile: Tile { is_committed: false, ..order.tile }, ..order });
    let of_old =
        |stage, others: &[ServerId]| Exchange { stage, term: old.term, others: others.to_vec(), order };

    let lines = &frame.episode.as_ref()?.lines;
    if frame.at.since(lines.last()?.at) > OUTCOME_LASTS {
        return None;
    }
    let mut exchange: Option<Exchange> = None;
    for line in lines {
        exchange = Some(match &line.fact {
            Fact::SendsInTerm { leader: A, .. } => of_old(Stage::Flying, &[]),
            Fact::Deletes { servers, term, .. } if *term > old.term => of_old(Stage::Obeyed, servers),
            Fact::RefusesOldTerm { servers, sender: A, .. } if old.role == Role::Leader => {
                let newer_term = servers.iter().filter_map(|id| Some(frame.server(*id)?.term)).max()?;
                of_old(Stage::Refused { newer_term }, servers)
            }
            Fact::Deposed { server: A, term } => {
                let is_refusal = |fact: &Fact| matches!(fact, Fact::RefusesOldTerm { sender: A, .. });
                let by_refusal = lines.iter().any(|it| it.at < line.at && is_refusal(&it.fact));
                let others = vec![frame.leader()?.id];
                Exchange { stage: Stage::Deposed { by_refusal }, term: *term, others, order: None }
            }
            // The story has moved on to Cheolsu's retry.
            Fact::SendsInTerm { .. } => return None,
            _ => continue,
        });
    }
    exchange.filter(|exchange| exchange.others != [A] && !frame.is_down(A))
}
