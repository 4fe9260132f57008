//! Makes the picture follow its episode. A part appears when the story first needs it, and whatever
//! the newest line is not about is dimmed.

use model::frame::{Answer, EntryKind, Episode, EventKind, Fact, Frame, Question, Request, Takeaway};
use model::ids::{ClientId, Endpoint, ServerId};

use super::Center;
use super::episode_notes::{Note, lost_reply};
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::{Form, Lane, Layout, Seat};
use crate::cluster::{PacketShape, ServerShape, Speech, ViewShape, smooth_path};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Route, along, fractions, length, rounded};
use crate::graphics::shape::group;

const CHEOLSU: ClientId = ClientId::of_customer(1);

/// The distances from the middle of a receipt at which its arrow turns towards it, and ends.
const TURN_DISTANCE: f64 = 60.0;
const TIP_DISTANCE: f64 = 21.0;
/// An arrow to an empty hand turns over this length of its path, and needs this width to end level.
const LAST_TURN_LENGTH: f64 = 60.0;
const LAST_TURN_WIDTH: f64 = 26.0;
/// It ends this much nearer to the customer than his hand is.
const REACH_PAST_HAND: f64 = 15.0;

pub(super) struct Emphasis<'a> {
    episode: &'a Episode,
    layout: &'a Layout,
    /// While the servers disagree about a balance, the picture does not follow the episode.
    is_disputed: bool,
    /// The servers that the newest line is about. `None` stands for all.
    involved: Option<Vec<ServerId>>,
    hides_timers: bool,
}

impl<'a> Emphasis<'a> {
    pub(super) fn new(
        episode: &'a Episode,
        frame: &Frame,
        layout: &'a Layout,
        notes: &[Note],
        is_disputed: bool,
    ) -> Emphasis<'a> {
        let is_first_purchase = episode.question == Question::Arrival
            && !episode.lines.is_empty()
            && frame.clients.first().is_some_and(|cheolsu| !cheolsu.requests.is_empty())
            && frame.leader().is_some()
            && episode.takeaway.is_none();
        // Both runs of a comparison stay whole, so that they can be compared.
        let is_compared = layout.form.is_comparison();
        Emphasis {
            episode,
            layout,
            is_disputed,
            involved: if is_disputed || is_compared { None } else { involved(episode, frame, notes) },
            // The talk draws timers as bars.
            hides_timers: frame.finale.is_some() || !is_disputed && (is_compared || is_first_purchase),
        }
    }

    /// The term in the middle gives way to other words, and the first term is not worth naming.
    pub(super) fn has_room_for(&self, center: &Center, notes: &[Note]) -> bool {
        let is_taken = self.layout.form.is_small() && is_hit(self.episode)
            || notes.iter().any(|note| note.covers(self.layout.middle));
        !self.is_disputed && !is_taken && !matches!(center, Center::Term { term: ..=1, .. })
    }

    /// The arrow from a reply cache to the customer.
    pub(super) fn saved_reply(&self, notes: &[Note]) -> Option<Arrow> {
        let &Fact::FindsInCache { server, client, .. } = self.episode.marked_fact()? else { return None };
        if self.is_disputed || self.layout.form.is_comparison() {
            return None;
        }

        let to_hand =
            smooth_path(self.layout, Endpoint::Server(server), Endpoint::Client(client), Lane::Outer)?;
        let path = if let Some(receipt) = notes.iter().find_map(Note::saved_receipt) {
            aimed_at(receipt, &to_hand)
        } else if let Some(seat) = self.layout.seat(client)
            && !self.layout.has_crowd()
        {
            turned_to_customer(seat, &to_hand)
        } else {
            to_hand
        };
        Some(Arrow { kind: ArrowKind::Solid, path })
    }

    pub(super) fn server(&self, server: ServerShape) -> ServerShape {
        let timer = if self.hides_timers { None } else { server.timer };
        ServerShape { is_dimmed: self.dims(server.id), timer, ..server }
    }

    pub(super) fn message(&self, shape: PacketShape) -> PacketShape {
        match (shape.packet.from, shape.packet.to) {
            (Endpoint::Server(from), Endpoint::Server(to)) if self.dims(from) || self.dims(to) => {
                PacketShape { symbol: vec![group("dimmed", shape.symbol)], ..shape }
            }
            _ => shape,
        }
    }

    pub(super) fn customer(&self, client: ClientShape) -> ClientShape {
        let is_compared = self.layout.form.is_comparison();
        if self.is_disputed || self.layout.has_crowd() && !is_compared {
            client
        } else if is_compared {
            ClientShape { speech: read(&client, self.episode, self.layout), ..client }
        } else {
            in_episode(client, self.episode, self.layout)
        }
    }

    fn dims(&self, id: ServerId) -> bool {
        self.involved.as_ref().is_some_and(|involved| !involved.contains(&id))
    }
}

fn is_hit(episode: &Episode) -> bool {
    matches!(episode.marked_fact(), Some(Fact::FindsInCache { .. }))
}

/// Turns the end of a reply's path towards the receipt in the customer's hand, and stops it just short of that.
fn aimed_at(receipt: Point, path: &[Point]) -> Vec<Point> {
    let points = (0..=32).map(|nth| along(path, f64::from(nth) / 32.0));
    let mut kept: Vec<Point> = points.take_while(|at| at.distance(receipt) > TURN_DISTANCE).collect();
    let start = kept.pop().unwrap_or(path[0]);
    let control = start.plus(start.direction_to(along(path, 1.0)), TURN_DISTANCE / 3.0);
    let end = receipt.plus(receipt.direction_to(control), TIP_DISTANCE);
    kept.extend(Route { start, control, end }.points());
    kept
}

/// A customer's hand is beside him, so a path from below would point past him. This one ends level.
fn turned_to_customer(seat: Seat, path: &[Point]) -> Vec<Point> {
    let outward = Point::new(seat.facing, 0.0);
    let last_piece = along(path, 1.0).direction_to(along(path, 0.98));
    let is_nearly_level = last_piece.dot(outward) > 1.5 * last_piece.y.abs();
    if is_nearly_level {
        return path.to_vec();
    }

    let turn_begins = (1.0 - LAST_TURN_LENGTH / length(path)).max(0.0);
    let end = seat.anchor.plus(outward, -REACH_PAST_HAND);
    let turn = Route { start: along(path, turn_begins), control: end.plus(outward, LAST_TURN_WIDTH), end };

    let before_turn = fractions(32).take_while(|fraction| *fraction < turn_begins);
    rounded(before_turn.map(|fraction| along(path, fraction)).chain(turn.points()).collect())
}

/// Gives a customer a bubble, and dims one who only looks on.
fn in_episode(client: ClientShape, episode: &Episode, layout: &Layout) -> ClientShape {
    // The customer that the episode has named last.
    let subject = episode.lines.iter().rev().find_map(|line| line.fact.client());
    let is_subject = subject.unwrap_or(CHEOLSU) == client.id;
    let request = client.requests.first();
    let is_unsure = request.is_some_and(|it| !it.waiting && it.answer == Some(Answer::Unknown));
    // On a phone, a longer bubble would cover the crown.
    let relief = if layout.form.is_small() { "say.paid-once-short" } else { "say.paid-once" };
    // Beside the balance of two purchases, that bubble would be false.
    let is_relieved = is_subject && client.requests.iter().filter(|it| may_be_charged(it)).count() <= 1;
    // A lesson has no takeaway.
    let is_lesson_on_retries = episode.question == Question::Given && layout.books.is_some();
    let is_answered = request.is_some_and(|it| !it.waiting && it.answer == Some(Answer::Done));
    let slogan = match episode.takeaway {
        Some(Takeaway::SavedReceipt | Takeaway::PaidOnce { .. }) if is_relieved => Some(relief),
        Some(Takeaway::Done) if is_relieved && is_hit(episode) => Some(relief),
        Some(_) if is_unsure => Some("say.did-i-pay"),
        None if is_lesson_on_retries && lost_reply(episode).is_some() => Some("say.did-i-pay"),
        None if is_lesson_on_retries && is_relieved && is_answered && is_hit(episode) => Some(relief),
        _ => None,
    };
    let is_idle = request.map_or(client.id != CHEOLSU, |it| !it.waiting);
    let is_open = episode.takeaway.is_none() && !episode.lines.is_empty();
    let is_dimmed = match episode.question {
        Question::Given => false,
        _ if is_subject
            && matches!(episode.newest_fact(), Some(Fact::AccountChanges { .. } | Fact::Tells { .. })) =>
        {
            false
        }
        Question::Read(reader) => reader != client.id,
        _ => is_idle && (is_open || subject.is_some() && !is_subject),
    };
    ClientShape { is_dimmed, speech: read(&client, episode, layout).or(slogan.map(Speech::Slogan)), ..client }
}

fn may_be_charged(request: &Request) -> bool {
    request.kind == EntryKind::Buy
        && matches!(request.answer, None | Some(Answer::Done | Answer::Accepted | Answer::Unknown))
}

/// The result of a customer's read, while that is the newest line about any customer.
fn read(client: &ClientShape, episode: &Episode, layout: &Layout) -> Option<Speech> {
    let newest = episode.lines.iter().rfind(|line| line.fact.client().is_some())?;
    if newest.kind != EventKind::Sees || newest.fact.client() != Some(client.id) {
        return None;
    }
    let &ViewShape { server, money, swords_in_stock, .. } = client.view.as_ref()?;
    // A lone customer on a phone stands too close to the ring for a sentence.
    let is_near_ring = layout.form.is_small() && !client.seat.has_name;
    // In a low picture, replies to the customer on the right pass above the first strip, where a sentence would begin.
    let is_near_replies = layout.form == Form::Low && client.seat.facing < 0.0 && !layout.strips.is_empty();
    let is_short = is_near_ring || is_near_replies;
    Some(match swords_in_stock {
        Some(swords) if is_short => Speech::Left(swords),
        Some(swords) => Speech::Stock { server, swords },
        None if is_short => Speech::Balance(money),
        None => Speech::Read { server, won: money },
    })
}

/// The servers that the newest line is about. `None` stands for all.
fn involved(episode: &Episode, frame: &Frame, notes: &[Note]) -> Option<Vec<ServerId>> {
    match *episode.newest_fact()? {
        Fact::FindsInCache { server, .. } => Some(vec![server]),
        // A newcomer's first picture shows all servers.
        _ if episode.takeaway.is_some()
            || frame.game.as_ref().is_some_and(|game| game.waits || game.ending.is_some())
            || episode.question == Question::Arrival && episode.lines.len() == 1 =>
        {
            None
        }
        Fact::Orders { server, .. } => Some(vec![server]),
        Fact::Resends { client, .. } => Some(vec![frame.client(client)?.believed_leader]),
        Fact::Detour { down, leader } => Some(vec![down, leader]),
        Fact::LosesReply { .. } => Some(vec![frame.leader()?.id]),
        Fact::Commits { .. } => notes.iter().find_map(Note::counted),
        _ => None,
    }
}
