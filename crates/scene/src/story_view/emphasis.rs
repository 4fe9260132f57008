//! Makes the picture follow its episode. A part appears when the story first needs it, and whatever
//! the newest line is not about is dimmed.

use model::frame::{Answer, Episode, EventKind, Fact, Frame, Question, Takeaway};
use model::ids::{ClientId, Endpoint, ServerId};

use super::Center;
use super::episode_notes::{self, Note};
use crate::Scene;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::{Lane, Layout};
use crate::cluster::{Speech, ViewShape, leader};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Route, along};
use crate::graphics::shape::group;

const CHEOLSU: ClientId = ClientId::of_customer(1);

/// The distances from the middle of a receipt at which its arrow turns towards it, and ends.
const TURN_DISTANCE: f64 = 60.0;
const TIP_DISTANCE: f64 = 21.0;

pub(super) fn follow(scene: &mut Scene, episode: &Episode, frame: &Frame, layout: &Layout) {
    scene.notes = episode_notes::notes(episode, frame, layout, scene);
    let cut_off = episode_notes::cut_off(scene, layout);
    scene.notes.extend(cut_off);
    let is_hit = matches!(episode.newest_fact(), Some(Fact::FindsInCache { .. }));
    let is_in_ring =
        layout.form.is_small() && is_hit || scene.notes.iter().any(|note| note.covers(layout.middle));
    scene.center.take_if(|center| is_in_ring || matches!(center, Center::Term { term: ..=1, .. }));

    if let Some(&Fact::FindsInCache { server, client, .. }) = episode.newest_fact()
        && !layout.form.is_comparison()
        && let Some(mut path) = layout.path(Endpoint::Server(server), Endpoint::Client(client), Lane::Outer)
    {
        if let Some(receipt) = scene.notes.iter().find_map(Note::saved_receipt) {
            path = aimed_at(receipt, &path);
        }
        scene.arrows = vec![Arrow { kind: ArrowKind::Solid, path }];
    }
    // Both runs of a comparison stay whole, so that they can be compared.
    if layout.form.is_comparison() {
        scene.servers.iter_mut().for_each(|server| server.timer = None);
        scene.clients.iter_mut().for_each(|client| client.speech = read(client, episode, layout));
        return;
    }
    dim_servers(scene, episode, frame);
    if !layout.has_crowd() {
        follow_with_customers(scene, episode, layout);
    }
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

/// Dims the servers that the newest line is not about, and their messages.
fn dim_servers(scene: &mut Scene, episode: &Episode, frame: &Frame) {
    let involved = involved(episode, frame, &scene.notes);
    let is_dimmed = |id: ServerId| involved.as_ref().is_some_and(|involved| !involved.contains(&id));
    let hides_timers = episode.question == Question::Arrival
        && !episode.lines.is_empty()
        && frame.clients.first().is_some_and(|cheolsu| !cheolsu.requests.is_empty())
        && leader(frame).is_some()
        && episode.takeaway.is_none();
    for server in &mut scene.servers {
        server.is_dimmed = is_dimmed(server.id);
        if hides_timers {
            server.timer = None;
        }
    }
    for shape in &mut scene.packets {
        if let (Endpoint::Server(from), Endpoint::Server(to)) = (shape.packet.from, shape.packet.to)
            && (is_dimmed(from) || is_dimmed(to))
        {
            shape.symbol = vec![group("dimmed", std::mem::take(&mut shape.symbol))];
        }
    }
}

/// Gives each customer a bubble, and dims those who only look on.
fn follow_with_customers(scene: &mut Scene, episode: &Episode, layout: &Layout) {
    let is_hit = matches!(episode.newest_fact(), Some(Fact::FindsInCache { .. }));
    // The customer that the episode has named last.
    let subject = episode.lines.iter().rev().find_map(|line| line.fact.client());
    for client in &mut scene.clients {
        let is_subject = subject.unwrap_or(CHEOLSU) == client.id;
        let request = client.requests.first();
        let is_unsure = request.is_some_and(|it| !it.waiting && it.answer == Some(Answer::Unknown));
        let slogan = match episode.takeaway {
            Some(Takeaway::SavedReceipt | Takeaway::PaidOnce) if is_subject => Some("say.paid-once"),
            Some(Takeaway::Done) if is_subject && is_hit => Some("say.paid-once"),
            Some(_) if is_unsure => Some("say.did-i-pay"),
            _ => None,
        };
        let is_idle = request.map_or(client.id != CHEOLSU, |it| !it.waiting);
        let is_open = episode.takeaway.is_none() && !episode.lines.is_empty();
        client.is_dimmed = match episode.question {
            Question::Given => false,
            Question::Read(reader) => reader != client.id,
            _ => is_idle && (is_open || subject.is_some() && !is_subject),
        };
        client.speech = read(client, episode, layout).or(slogan.map(Speech::Slogan));
    }
}

/// The result of a customer's read, while that is the newest line about any customer.
fn read(client: &ClientShape, episode: &Episode, layout: &Layout) -> Option<Speech> {
    let newest = episode.lines.iter().rfind(|line| line.fact.client().is_some())?;
    if newest.kind != EventKind::Sees || newest.fact.client() != Some(client.id) {
        return None;
    }
    let &ViewShape { server, money, swords_in_stock, .. } = client.view.as_ref()?;
    // A lone customer on a phone stands too close to the ring for a sentence.
    let is_short = layout.form.is_small() && !client.seat.has_name;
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
        Fact::Resends { client, .. } => {
            Some(vec![frame.clients.iter().find(|it| it.id == client)?.believed_leader])
        }
        Fact::Detour { down, leader } => Some(vec![down, leader]),
        Fact::LosesReply { .. } => Some(vec![leader(frame)?.id]),
        Fact::Commits { .. } => notes.iter().find_map(Note::counted),
        _ => None,
    }
}
