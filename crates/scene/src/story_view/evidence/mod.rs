//! Keeps the evidence drawn at a game's ending. `findings` derives it from the run, whatever the lesson, and this module
//! places it in the picture.

mod findings;

use model::frame::{Client, ClientAccount, Frame, Role};
use model::ids::{Endpoint, ServerId};
use model::sort::SortFew;
use model::time::Span;
use model::words::{Args, Words, plain};

use super::episode_notes::Note;
use crate::cluster::ServerShape;
use crate::cluster::customer::ClientShape;
use crate::cluster::layout::{Lane, Layout};
use crate::cluster::majority::Majority;
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::Point;
use crate::graphics::label::{FONT, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, units};

/// If the user plays on, the ordinary picture returns this long after the last line.
const LASTS: Span = Span::from_ms(2_000);

/// Some endings come only after several quiet seconds.
const CAUSE_LASTS: Span = Span::from_ms(8_000);

/// The CSS classes of the two sets, and of their captions.
const SETS: [&str; 2] = ["first-set", "second-set"];

#[derive(Default)]
pub(super) struct Evidence {
    sets: Vec<Vec<ServerId>>,
    arrows: Vec<(Endpoint, Endpoint)>,
    captions: Vec<Caption>,
    /// The captions compare terms, and take the place where the newest one usually stands.
    shows_terms: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    /// Its text is `finding.<name>`.
    name: &'static str,
    values: Args,
    class: &'static str,
}

impl Caption {
    pub(super) fn text(&self, words: &Words) -> String {
        words.fill(&format!("finding.{}", self.name), &self.values)
    }
}

/// The votes of two to five candidates in the middle of the ring, such as "B 2, C 1, D 1".
pub(super) fn tally(mut counts: Vec<Majority>, layout: &Layout) -> Note {
    counts.sort_few_by_key(|it| it.server);
    let row = |row: &[Majority]| {
        let votes = |nth: usize| {
            plain(row.get(nth).map(|it| format!("{} {}", it.server, it.members.len())).unwrap_or_default())
        };
        let name = if row.len() == 2 { "tally-of-two" } else { "tally-of-three" };
        findings::caption(name, "", [("first", votes(0)), ("second", votes(1)), ("third", votes(2))])
    };
    let heading = findings::caption("votes-to-win", "faint", [("count", plain(counts[0].needed))]);
    let captions = std::iter::once(heading)
        .chain(counts.chunks(if counts.len() == 4 { 2 } else { 3 }).map(row))
        .collect();
    Note::Captions { at: layout.middle, size: layout.term_size.unwrap_or(FONT), captions }
}

impl Evidence {
    /// `None` unless a game on the ring has just ended.
    pub(super) fn of(frame: &Frame, layout: &Layout) -> Option<Evidence> {
        let episode = frame.episode.as_ref().filter(|_| frame.has_ended() && layout.ring.is_some())?;
        let age = frame.at.since(episode.lines.last()?.at);
        let cause = findings::cause(frame, episode).filter(|_| age <= CAUSE_LASTS);
        cause.or_else(|| findings::of(frame, episode).filter(|_| age <= LASTS))
    }

    pub(super) fn arrows(&self, layout: &Layout) -> Vec<Arrow> {
        let arrow = |&(from, to): &_| {
            Some(Arrow { kind: ArrowKind::Solid, path: layout.path(from, to, Lane::Outer)? })
        };
        self.arrows.iter().filter_map(arrow).collect()
    }

    pub(super) fn bands(&self, servers: &[ServerShape]) -> Vec<Shape> {
        let sets = self.sets.iter().enumerate().filter(|(_, set)| !set.is_empty());
        sets.map(|(nth, set)| band(servers, set, nth)).collect()
    }

    /// The captions, and those of the episode's notes that do not compete with them.
    pub(super) fn notes(&self, of_episode: Vec<Note>, servers: &[ServerShape], layout: &Layout) -> Vec<Note> {
        // Keep clear of a crown below the middle.
        let is_crown_low = servers.iter().any(|it| it.role == Role::Leader && it.at.y > layout.middle.y);
        let lift = if is_crown_low { 6.0 * self.captions.len() as f64 } else { 0.0 };
        let captions = layout.ring.map(|ring| Note::Captions {
            at: Point::new(layout.middle.x, layout.middle.y + 0.19 * ring.radius - lift),
            size: layout.term_size.unwrap_or(FONT),
            captions: self.captions.clone(),
        });
        let kept =
            of_episode.into_iter().filter(|note| matches!(note, Note::SavedReceipt { .. } | Note::CutOff(_)));
        kept.chain(captions).collect()
    }

    pub(super) fn server(&self, server: ServerShape) -> ServerShape {
        if self.shows_terms && matches!(server.role, Role::Leader | Role::Candidate) {
            ServerShape { timer: None, shown_term: Some(server.term), ..server }
        } else {
            ServerShape { timer: None, speech: None, ..server }
        }
    }

    /// A customer who still waits for a reply knows the account from a read.
    pub(super) fn customer(shape: ClientShape, client: &Client) -> ClientShape {
        match (&client.last_view, &shape.view) {
            (Some(read), Some(view)) if !view.is_stale => {
                let account = ClientAccount { money: read.money, items: read.items.clone(), ..shape.account };
                ClientShape { account, view: None, possible_balances: None, ..shape }
            }
            _ => shape,
        }
    }
}

/// A halo around each server of a set, joined with those of its neighbours. The second is narrower, so that both show.
fn band(servers: &[ServerShape], set: &[ServerId], nth: usize) -> Shape {
    let pairs = servers.iter().zip(servers.iter().cycle().skip(1)).filter(|(one, _)| set.contains(&one.id));
    let path: String = pairs
        .map(|(one, next)| line(&[one.at, if set.contains(&next.id) { next.at } else { one.at }]))
        .collect();
    let width = [124.0, 102.0][nth] * servers[0].scale;
    path_shape(&format!("server-set {}", SETS[nth]), &path).with("stroke-width", units(width))
}

pub(super) fn paint(captions: &[Caption], at: Point, size: f64, words: &Words) -> Shape {
    let top = at.y - 1.3 * size * (captions.len() - 1) as f64 / 2.0;
    let label = |(nth, it): (usize, &Caption)| {
        Label::new(it.text(words), at.x, top + 1.3 * size * nth as f64)
            .size(size)
            .bold()
            .class(it.class)
            .shape()
    };
    group("findings", captions.iter().enumerate().map(label).collect())
}
