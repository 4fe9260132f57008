//! The picture of lesson 10: each attempt at Cheolsu's order as two arrows, and below them what the leader keeps.
//!
//! ```text
//!  Cheolsu ──( order )──▶        · B
//!          ✕──[ reply ]──   A    · C
//!          ──( order )──▶        · D
//!  swords  ◀──[ reply ]──   ╱╲   · E
//! ╭─────────────────────────╯ ╰───────╮
//! │ balance                           │
//! │ the charges, or the reply cache   │
//! ╰───────────────────────────────────╯
//! ```

mod paint;

use model::frame::{
    Answer, BookedOrder, Booking, Books, Fact, Frame, MessageKind, Packet, Request, SavedAnswer,
};
use model::ids::{Endpoint, ServerId};
use model::rules::Dedupe;

use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::PacketShape;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::Arrangement;
use crate::cluster::message::{self, Look};
use crate::graphics::geometry::{Point, Rect};

const A: ServerId = ServerId::new(0);

#[derive(Debug, PartialEq)]
struct Plan {
    size: Point,
    cheolsu: Point,
    /// The middle and the size of his first sword.
    sword: (Point, f64),
    /// The left and the right end of the arrows, and the heights of those of each attempt.
    arrows: [f64; 2],
    attempts: [[f64; 2]; 2],
    leader: (Point, f64),
    /// The first follower with its scale, and the distance to the next.
    follower: (Point, f64),
    follower_step: f64,
    card: Rect,
    /// The height of the balance's row.
    head: f64,
    font: f64,
    large_font: f64,
}

const WIDE: Plan = Plan {
    size: Point::new(600.0, 424.0),
    cheolsu: Point::new(8.0, 16.0),
    sword: (Point::new(30.0, 150.0), 48.0),
    arrows: [118.0, 388.0],
    attempts: [[20.0, 62.0], [116.0, 158.0]],
    leader: (Point::new(446.0, 90.0), 1.0),
    follower: (Point::new(578.0, 22.0), 0.57),
    follower_step: 46.0,
    card: Rect { left: 2.0, top: 196.0, width: 596.0, height: 226.0 },
    head: 72.0,
    font: 21.0,
    large_font: 36.0,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 252.0),
    cheolsu: Point::new(4.0, 6.0),
    sword: (Point::new(18.0, 96.0), 30.0),
    arrows: [72.0, 258.0],
    attempts: [[14.0, 42.0], [76.0, 104.0]],
    leader: (Point::new(296.0, 62.0), 0.66),
    follower: (Point::new(383.0, 17.0), 0.42),
    follower_step: 31.0,
    card: Rect { left: 1.0, top: 129.0, width: 398.0, height: 122.0 },
    head: 36.0,
    font: 15.0,
    large_font: 21.0,
};

impl Plan {
    fn of(is_wide: bool) -> &'static Plan {
        if is_wide { &WIDE } else { &PHONE }
    }

    fn place(&self, server: ServerId) -> (Point, f64) {
        let Some(nth) = server.index().checked_sub(1) else { return self.leader };
        let (first, scale) = self.follower;
        (Point::new(first.x, first.y + self.follower_step * f64::from(nth)), scale)
    }

    /// The way of an attempt's order, and that of its reply.
    fn ways(&self, attempt: usize) -> [Vec<Point>; 2] {
        let ([left, right], [order, reply]) = (self.arrows, self.attempts[attempt]);
        [
            vec![Point::new(left, order), Point::new(right, order)],
            vec![Point::new(right, reply), Point::new(left, reply)],
        ]
    }
}

pub(super) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = Plan::of(is_wide);
    let servers = frame.server_ids().map(|id| (id, plan.place(id).0, plan.place(id).1));
    Arrangement { size: plan.size, servers: servers.collect() }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Retry {
    plan: &'static Plan,
    books: Books,
    order: Option<Request>,
    /// The stage that each attempt has reached.
    attempts: Vec<Stage>,
    price: i64,
    charges: u32,
    swords: i64,
    /// `None` if the servers save no replies.
    cache: Option<Cache>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Sent,
    Received,
    Replied,
    ReplyLost,
    Answered(Answer),
}

#[derive(Clone, Debug, PartialEq)]
struct Cache {
    /// The leader's entry for the order.
    saved: Option<SavedAnswer>,
    /// How many of how many servers have it.
    holders: usize,
    servers: usize,
    is_hit: bool,
}

fn facts(frame: &Frame) -> impl Iterator<Item = &Fact> {
    frame.episode.iter().flat_map(|episode| &episode.lines).map(|line| &line.fact)
}

/// `None` unless this is one order to the leader A, which is repeated at most once, after a lost reply.
fn attempts(frame: &Frame) -> Option<Vec<Stage>> {
    frame.books.filter(|books| books.leader == A)?;
    let order = match &frame.clients.first()?.requests[..] {
        [] => return Some(Vec::new()),
        [order] if order.count == 1 => order,
        _ => return None,
    };
    let mut attempts = vec![Stage::Received];
    for fact in facts(frame) {
        match (fact, attempts.last_mut()?) {
            (Fact::LosesReply { .. }, last) => *last = Stage::ReplyLost,
            (Fact::Resends { .. } | Fact::Retries { server: A, .. }, Stage::ReplyLost) => {
                attempts.push(Stage::Received)
            }
            (
                Fact::Resends { .. }
                | Fact::Retries { .. }
                | Fact::Redirects { .. }
                | Fact::RequestLost { .. },
                _,
            ) => return None,
            _ => {}
        }
    }
    let flying = frame.packets.iter().find(|packet| packet.number.is_some() && !packet.cut);
    if let last @ Stage::Received = attempts.last_mut()? {
        *last = match (flying.map(|packet| packet.kind), order.answer) {
            (Some(MessageKind::Request), _) => Stage::Sent,
            (Some(_), _) => Stage::Replied,
            (None, Some(answer)) if !order.waiting && answer != Answer::Unknown => Stage::Answered(answer),
            (None, _) => Stage::Received,
        };
    }
    let is_with_a = flying.is_none_or(|packet| [packet.from, packet.to].contains(&Endpoint::Server(A)));
    (attempts.len() <= WIDE.attempts.len() && is_with_a).then_some(attempts)
}

pub(super) fn can_show(frame: &Frame) -> bool {
    frame.rules.dedupe != Dedupe::LeaderMemory && attempts(frame).is_some()
}

impl Retry {
    pub(super) fn draw(shared: Shared) -> Option<Scene> {
        let frame = shared.frame;
        let (plan, books, client) = (Plan::of(shared.is_wide()), frame.books?, frame.clients.first()?);
        let order = client.requests.first().cloned();
        let saved = frame.answers.iter().filter(|saved| saved.client == client.id);
        let cache = (frame.rules.dedupe != Dedupe::Off).then(|| Cache {
            saved: saved.clone().find(|saved| saved.server == A).cloned(),
            holders: saved.count(),
            servers: frame.servers.len(),
            is_hit: facts(frame).any(|fact| matches!(fact, Fact::FindsInCache { server: A, .. })),
        });
        let picture = Retry {
            plan,
            books,
            attempts: attempts(frame)?,
            price: order.as_ref().map_or(0, |order| frame.prices.of(order.item)),
            charges: match books.last_order {
                Some(BookedOrder { booking: Booking::Paid { times }, .. }) => times,
                _ => 0,
            },
            swords: order
                .as_ref()
                .and_then(|order| client.account.items.get(&order.item))
                .copied()
                .unwrap_or(0),
            order,
            cache,
        };

        let packets = frame.packets.iter().filter_map(|packet| picture.message(packet)).collect();
        let cheolsu = ClientShape { shows_items: false, ..shared.cheolsu_at(plan.cheolsu)? };
        Some(shared.bare_scene(Picture::Retry(picture), shared.bare_servers().collect(), cheolsu, packets))
    }

    /// A lost message has its arrow instead.
    fn message(&self, packet: &Packet) -> Option<PacketShape> {
        let path = match (packet.from, packet.to) {
            _ if packet.cut || !message::is_in_story(packet) => return None,
            (Endpoint::Server(from), Endpoint::Server(to)) => {
                [from, to].map(|id| self.plan.place(id).0).to_vec()
            }
            (from, _) => {
                let [order, reply] = self.plan.ways(self.attempts.len().checked_sub(1)?);
                if from == Endpoint::Server(A) { reply } else { order }
            }
        };
        Some(PacketShape::new(packet, path, message::symbol(packet, None, Look::Items)))
    }
}
