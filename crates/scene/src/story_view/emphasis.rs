//! Makes the picture follow its episode. A part appears when the story first needs it, and whatever
//! the newest line is not about is dimmed.

use model::frame::{Answer, Episode, EventKind, Fact, Frame, Question, Takeaway};
use model::ids::{Endpoint, ServerId};

use super::Center;
use super::episode_notes::{self, Note};
use crate::Scene;
use crate::cluster::layout::{Lane, Layout};
use crate::cluster::{Speech, leader};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::shape::group;

pub(super) fn follow(scene: &mut Scene, episode: &Episode, frame: &Frame, layout: &Layout) {
    scene.notes = episode_notes::notes(episode, frame, layout, &scene.strips);
    let is_hit = matches!(episode.newest_fact(), Some(Fact::FindsInCache { .. }));
    let is_in_ring =
        layout.is_narrow() && is_hit || scene.notes.iter().any(|note| note.covers(layout.middle));
    scene.center.take_if(|center| is_in_ring || matches!(center, Center::Term { term: ..=1, .. }));

    if let Some(&Fact::FindsInCache { server, client, .. }) = episode.newest_fact()
        && !layout.form.is_comparison()
    {
        let path = layout.path(Endpoint::Server(server), Endpoint::Client(client), Lane::Outer);
        scene.arrows = Vec::from_iter(path.map(|path| Arrow { kind: ArrowKind::Solid, path }));
    }
    // The rest needs the lines beside the picture.
    if !layout.form.is_home() {
        return;
    }
    let involved = involved(episode, frame, &scene.notes);
    let is_dimmed = |id: ServerId| involved.as_ref().is_some_and(|involved| !involved.contains(&id));
    let hides_timers = episode.question == Question::Arrival
        && !frame.clients[0].requests.is_empty()
        && leader(frame).is_some()
        && episode.takeaway.is_none();
    for server in &mut scene.servers {
        server.is_dimmed = is_dimmed(server.id);
        server.timer.take_if(|_| hides_timers);
    }
    for shape in &mut scene.packets {
        if let (Endpoint::Server(from), Endpoint::Server(to)) = (shape.packet.from, shape.packet.to)
            && (is_dimmed(from) || is_dimmed(to))
        {
            shape.symbol = vec![group("dimmed", std::mem::take(&mut shape.symbol))];
        }
    }
    for cheolsu in &mut scene.clients {
        let request = cheolsu.requests.first();
        let is_unsure = request.is_some_and(|it| !it.waiting && it.answer == Some(Answer::Unknown));
        cheolsu.speech = match episode.takeaway {
            Some(Takeaway::SavedReceipt | Takeaway::PaidOnce) => Some(Speech::Slogan("say.paid-once")),
            Some(_) if is_unsure => Some(Speech::Slogan("say.did-i-pay")),
            _ => None,
        };
        if let Some(view) = cheolsu
            .view
            .as_ref()
            .filter(|_| episode.lines.last().is_some_and(|it| it.kind == EventKind::Sees))
        {
            cheolsu.speech = Some(view.swords_in_stock.map_or(Speech::Balance(view.money), Speech::Stock));
        }
        cheolsu.is_dimmed = !matches!(episode.question, Question::Given | Question::Read(_))
            && episode.takeaway.is_none()
            && request.is_some_and(|it| !it.waiting);
    }
}

/// The servers that the newest line is about. `None` stands for all.
fn involved(episode: &Episode, frame: &Frame, notes: &[Note]) -> Option<Vec<ServerId>> {
    match *episode.newest_fact()? {
        Fact::FindsInCache { server, .. } => Some(vec![server]),
        // A newcomer's first picture shows all five.
        _ if episode.takeaway.is_some()
            || frame.game.as_ref().is_some_and(|game| game.waits || game.ending.is_some())
            || episode.question == Question::Arrival && episode.lines.len() == 1 =>
        {
            None
        }
        Fact::Orders { server, .. } => Some(vec![server]),
        Fact::Resends { .. } => Some(vec![frame.clients.first()?.believed_leader]),
        Fact::Detour { down, leader } => Some(vec![down, leader]),
        Fact::LosesReply { .. } => Some(vec![leader(frame)?.id]),
        Fact::Commits { .. } => notes.iter().find_map(Note::counted),
        _ => None,
    }
}
