//! The picture of lesson 6. Every server wears its term, and A and B show their own copies of Cheolsu's balance. A card
//! between them names A's message with its term, and says what became of it.

mod paint;
mod plan;

use model::frame::{Fact, Frame, MessageKind, Packet, Role, Verdict};
use model::ids::{Endpoint, ServerId};
use model::promise::PromiseId;
use model::shop::Item;
use model::time::Span;

use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::message::{self, Look};
use crate::cluster::{PacketShape, ServerShape};
use crate::queries::is_isolated;
use plan::Plan;
pub(super) use plan::arrangement;

const A: ServerId = ServerId::new(0);
const B: ServerId = ServerId::new(1);

/// If the user plays on, the card is gone this long after the last line.
const OUTCOME_LASTS: Span = Span::from_ms(2_000);

#[derive(Clone, Debug, PartialEq)]
pub(super) struct TwoLeaders {
    plan: &'static Plan,
    /// The terms of the leaders of A and of the others, which colour the floors.
    floors: [Option<u64>; 2],
    is_a_cut_off: bool,
    /// The term of each running server.
    terms: Vec<(ServerId, u64)>,
    /// Cheolsu's balance on A and on B.
    balances: Vec<(ServerId, i64)>,
    /// Whether the servers have applied different purchases.
    have_diverged: bool,
    exchange: Option<Exchange>,
}

/// A message between A and other servers.
#[derive(Clone, Debug, PartialEq)]
struct Exchange {
    content: Content,
    term: u64,
    /// The servers that A's message has reached, or the sender of the one to A.
    others: Vec<ServerId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Content {
    Heartbeat,
    Order {
        item: Item,
        count: u32,
        fate: Fate,
    },
    /// A has heard of the newer term, from a refusal or from the new leader's own message.
    NewerTerm {
        is_refusal: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Flying,
    Obeyed,
    Refused,
}

impl Exchange {
    fn fate(&self) -> Option<Fate> {
        if let Content::Order { fate, .. } = self.content { Some(fate) } else { None }
    }
}

impl TwoLeaders {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let plan = Plan::of(shared.is_wide());
        let exchange = exchange(frame).or_else(|| heartbeat(frame));
        // A refusal is about terms, and the balances would distract from them.
        let is_refused = exchange.as_ref().and_then(Exchange::fate) == Some(Fate::Refused);
        let has_ordered = !frame.clients.first()?.requests.is_empty();
        let running = frame.servers.iter().filter(|server| server.role != Role::Down);
        let picture = TwoLeaders {
            plan,
            floors: floors(frame),
            is_a_cut_off: is_isolated(frame, A) && !frame.is_down(A),
            terms: running.map(|server| (server.id, server.term)).collect(),
            balances: if has_ordered && !is_refused {
                [A, B].into_iter().filter_map(|id| balance(frame, id)).collect()
            } else {
                Vec::new()
            },
            have_diverged: frame
                .promises
                .iter()
                .any(|it| (it.name, it.verdict) == (PromiseId::SameOrder, Verdict::Broken)),
            exchange,
        };
        let packets = frame.packets.iter().filter_map(|packet| picture.message(packet, frame)).collect();

        // The line between the floors replaces A's outline.
        let server =
            |server: ServerShape| ServerShape { is_isolated: server.is_isolated && server.id != A, ..server };
        let servers = shared.bare_servers().map(server).collect();
        let cheolsu = ClientShape { shows_items: has_ordered, ..shared.cheolsu_at(plan.cheolsu)? };
        Some(shared.bare_scene(Picture::TwoLeaders(picture), servers, cheolsu, packets))
    }

    /// `None` for a message that would distract from the exchange.
    fn message(&self, packet: &Packet, frame: &Frame) -> Option<PacketShape> {
        let plan = self.plan;
        let to_server = |id| match id {
            A => vec![plan.hand, plan.lower_port(A)],
            _ => vec![plan.hand, plan.passage, plan.lower_port(id)],
        };
        let is_outcome = frame.has_ended() && self.exchange.is_some();
        let path = match (packet.from, packet.to) {
            (Endpoint::Server(from), Endpoint::Server(to)) if self.shows(packet, frame) => {
                plan.way(from, to, self.exchange.is_some())
            }
            (Endpoint::Client(_), Endpoint::Server(to)) if !is_outcome => to_server(to),
            (Endpoint::Server(from), Endpoint::Client(_)) if !is_outcome => {
                to_server(from).into_iter().rev().collect()
            }
            _ => return None,
        };
        let symbol = match is_refusal_to_a(packet, frame) {
            true => vec![message::no_entry_sign()],
            false => message::symbol(packet, None, Look::Items),
        };
        Some(PacketShape::new(packet, path, symbol))
    }

    fn shows(&self, packet: &Packet, frame: &Frame) -> bool {
        let is_shown = match self.exchange.as_ref().map(|exchange| exchange.content) {
            Some(Content::Order { fate: Fate::Flying, .. }) => {
                packet.from == Endpoint::Server(A)
                    && packet.kind == MessageKind::Append
                    && packet.item.is_some()
            }
            Some(Content::Order { fate: Fate::Refused, .. }) => is_refusal_to_a(packet, frame),
            Some(Content::Order { .. } | Content::NewerTerm { .. }) => false,
            Some(Content::Heartbeat) | None => message::is_in_story(packet),
        };
        is_shown && !packet.cut
    }
}

fn is_refusal_to_a(packet: &Packet, frame: &Frame) -> bool {
    packet.to == Endpoint::Server(A)
        && packet.granted == Some(false)
        && packet.term > Some(frame.servers[0].term)
}

/// A side without a leader of its own has that of the other, unless A is cut off.
fn floors(frame: &Frame) -> [Option<u64>; 2] {
    let leaders = frame.servers.iter().filter(|server| server.role == Role::Leader);
    let of_a = leaders.clone().find(|leader| leader.id == A).map(|leader| leader.term);
    let of_others = leaders.filter(|leader| leader.id != A).map(|leader| leader.term).max();
    if is_isolated(frame, A) { [of_a, of_others] } else { [of_a.or(of_others), of_others.or(of_a)] }
}

fn balance(frame: &Frame, server: ServerId) -> Option<(ServerId, i64)> {
    let cheolsu = &frame.clients.first()?.name;
    let account = frame.accounts.iter().find(|it| it.server == server && it.owner == *cheolsu)?;
    Some((server, account.money))
}

/// The message with which A keeps its office, as long as it has no rival.
fn heartbeat(frame: &Frame) -> Option<Exchange> {
    let leader = frame.leader().filter(|leader| leader.id == A && !leader.paused)?;
    let is_reached = |id: &ServerId| *id != A && !frame.is_down(*id) && !frame.is_cut(A, *id);
    let others = Vec::from_iter(frame.server_ids().filter(is_reached));
    (!others.is_empty()).then_some(Exchange { content: Content::Heartbeat, term: leader.term, others })
}

/// The newest step of A's order, or of its fall.
fn exchange(frame: &Frame) -> Option<Exchange> {
    let old = &frame.servers[0];
    let order = old.log.iter().rfind(|entry| entry.item.is_some() && entry.term == old.term);
    let of_order = |fate, others: &[ServerId]| {
        let content = Content::Order { item: order?.item?, count: order?.count.unwrap_or(1), fate };
        Some(Exchange { content, term: old.term, others: others.to_vec() })
    };

    let lines = &frame.episode.as_ref()?.lines;
    if frame.at.since(lines.last()?.at) > OUTCOME_LASTS {
        return None;
    }
    let mut exchange = None;
    for line in lines {
        exchange = match &line.fact {
            Fact::SendsInTerm { leader: A, .. } => of_order(Fate::Flying, &[]),
            Fact::SendsInTerm { .. } => None,
            Fact::Deletes { servers, term, .. } if *term > old.term => of_order(Fate::Obeyed, servers),
            Fact::RefusesOldTerm { servers, sender: A, .. } if old.role == Role::Leader => {
                of_order(Fate::Refused, servers)
            }
            Fact::Deposed { server: A, term } => {
                let is_refusal = |fact: &Fact| matches!(fact, Fact::RefusesOldTerm { sender: A, .. });
                let is_refusal = lines.iter().any(|it| it.at < line.at && is_refusal(&it.fact));
                Some(Exchange {
                    content: Content::NewerTerm { is_refusal },
                    term: *term,
                    others: vec![frame.leader()?.id],
                })
            }
            _ => continue,
        };
    }
    exchange.filter(|exchange| exchange.others != [A] && !frame.is_down(A) && !is_isolated(frame, A))
}
