//! Keeps the evidence drawn at a game's ending. `findings` derives it from the run, whatever the lesson, and this module
//! places it in the picture.

mod findings;

use model::frame::{Frame, Role};
use model::ids::{Endpoint, ServerId};
use model::time::Span;
use model::words::{Args, Words};

use super::episode_notes::Note;
use crate::Scene;
use crate::cluster::layout::{Lane, Layout};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::Point;
use crate::graphics::label::{FONT, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, units};

/// If the user plays on, the ordinary picture returns this long after the last line.
const LASTS: Span = Span::from_ms(2_000);

/// The CSS classes of the two sets, and of their captions.
const SETS: [&str; 2] = ["first-set", "second-set"];

#[derive(Default)]
struct Evidence {
    sets: Vec<Vec<ServerId>>,
    arrows: Vec<(Endpoint, Endpoint)>,
    captions: Vec<Caption>,
    shows_terms: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    /// Its text is `finding.<name>`.
    name: &'static str,
    values: Args,
    class: &'static str,
}

pub(super) fn add(scene: &mut Scene, frame: &Frame, layout: &Layout) -> Option<()> {
    let episode = frame.episode.as_ref()?;
    episode.lines.last().filter(|newest| frame.at.since(newest.at) <= LASTS)?;
    let evidence = findings::of(frame, episode)?;
    let ring = layout.ring?;
    // Keep clear of a crown below the middle.
    let is_crown_low = scene.servers.iter().any(|it| it.role == Role::Leader && it.at.y > layout.middle.y);
    let lift = if is_crown_low { 6.0 * evidence.captions.len() as f64 } else { 0.0 };
    let at = Point::new(layout.middle.x, layout.middle.y + 0.19 * ring.radius - lift);
    let arrow =
        |&(from, to): &_| Some(Arrow { kind: ArrowKind::Solid, path: layout.path(from, to, Lane::Outer)? });
    scene.arrows.extend(evidence.arrows.iter().filter_map(arrow));
    scene.bands = evidence.sets.iter().enumerate().map(|(nth, set)| band(scene, set, nth)).collect();
    scene.floors.retain(|_| evidence.sets.is_empty());
    scene.notes.retain(|note| matches!(note, Note::SavedReceipt { .. } | Note::CutOff(_)));
    scene.notes.push(Note::Captions {
        at,
        size: layout.term_size.unwrap_or(FONT),
        captions: evidence.captions,
    });
    (scene.center, scene.packets) = (None, Vec::new());
    // A customer who still waits for a reply knows the account from a read.
    for (shape, client) in scene.clients.iter_mut().zip(&frame.clients) {
        if let Some(view) = &client.last_view
            && shape.view.take_if(|it| !it.is_stale).is_some()
        {
            (shape.account.money, shape.account.items) = (view.money, view.items.clone());
        }
    }
    for server in &mut scene.servers {
        (server.timer, server.is_dimmed) = (None, false);
        let is_rival = evidence.shows_terms && server.role == Role::Leader;
        server.shown_term = server.shown_term.or(is_rival.then_some(server.term));
        server.speech.take_if(|_| !is_rival);
    }
    Some(())
}

/// A halo around each server of a set, joined with those of its neighbours. The second is narrower, so that both show.
fn band(scene: &Scene, set: &[ServerId], nth: usize) -> Shape {
    let pairs = scene
        .servers
        .iter()
        .zip(scene.servers.iter().cycle().skip(1))
        .filter(|(one, _)| set.contains(&one.id));
    let path: String = pairs
        .map(|(one, next)| line(&[one.at, if set.contains(&next.id) { next.at } else { one.at }]))
        .collect();
    let width = [124.0, 102.0][nth] * scene.servers[0].scale;
    path_shape(&format!("server-set {}", SETS[nth]), &path).with("stroke-width", units(width))
}

pub(super) fn paint(captions: &[Caption], at: Point, size: f64, words: &Words) -> Shape {
    let top = at.y - 1.3 * size * (captions.len() - 1) as f64 / 2.0;
    let label = |(nth, it): (usize, &Caption)| {
        let text = words.fill(&format!("finding.{}", it.name), &it.values);
        Label::new(text, at.x, top + 1.3 * size * nth as f64).size(size).bold().class(it.class).shape()
    };
    group("findings", captions.iter().enumerate().map(label).collect())
}
