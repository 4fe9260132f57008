//! Draws a small thumbnail for each lesson, for the lesson list, the progress card and the lecturers'
//! page. Each thumbnail plays the lesson's real simulation to a characteristic state and takes its
//! figures from that frame.

use std::sync::OnceLock;

use anyhow::{Result, anyhow, bail};
use driver::Driver;
use lessons::Lesson;
use maud::Html;
use model::frame::{Entry, Frame, Packet};
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{Start, ToWorker};
use model::words::Words;
use scene::cluster::bubble::bubble;
use scene::cluster::customer::face;
use scene::cluster::layout::{Form, Layout};
use scene::cluster::majority::Majority;
use scene::cluster::message::no_entry_sign;
use scene::cluster::server_paint;
use scene::export::svg;
use scene::graphics::geometry::Point;
use scene::graphics::shape::{Content, Shape, group, path_shape, translate};
use scene::graphics::tile::Tile;
use scene::story_view::draw;
use scene::{Scene, paint};

use crate::lesson_table::{Illustration, row};

const WIDTH: u32 = 210;
const HEIGHT: u32 = 126;

/// A thumbnail's script: play `moves`, advance until `until` holds, then draw `figures`.
pub(crate) struct Shot {
    pub moves: &'static [&'static str],
    pub until: fn(&Frame) -> bool,
    pub figures: &'static [Figure],
}

/// The subject of a figure, its x and y position, and its scale.
type Figure = (Motif, f64, f64, f64);

#[derive(Clone, Copy)]
pub(crate) enum Motif {
    Server(u8),
    /// The lesson's own picture without its words, from this far left and top, and as much of it as fits.
    Picture(f64, f64),
    Cheolsu,
    Yeonghui,
    /// A question mark while Cheolsu waits for a reply.
    Question,
    /// The number of copies of the newest purchase, and the quorum.
    Copies,
    /// The sign of a refusal, while one is in flight.
    Refusal,
    /// The purchases in the leader's log, with a line at the commit index.
    Log,
}

/// A lesson's thumbnail as an inline `<svg>` element.
pub(crate) fn picture(lesson: LessonId) -> Result<Html> {
    let picture = svg::still("cluster still comic")
        .with("viewBox", format!("0 0 {WIDTH} {HEIGHT}"))
        .with("aria-hidden", "true")
        .with_children(shapes(lesson)?);
    Ok(Html::from_already_escaped(svg::text(&picture)))
}

/// Many pages show the thumbnails, and they are the same in every language, so each lesson is played only
/// once.
pub(crate) fn shapes(lesson: LessonId) -> Result<Vec<Shape>> {
    static PLAYED: [OnceLock<Result<Vec<Shape>>>; LessonId::ALL.len()] =
        [const { OnceLock::new() }; LessonId::ALL.len()];
    let shapes = PLAYED[usize::from(lesson.number()) - 1].get_or_init(|| play(lesson));
    shapes.as_ref().cloned().map_err(|why| anyhow!("the thumbnail of {lesson}: {why:#}"))
}

fn play(lesson: LessonId) -> Result<Vec<Shape>> {
    let (start, shot) = match &row(lesson).illustration {
        Illustration::Thumbnail(shot) => {
            (Start { chapter: 0, rules: Vec::new(), ..Start::of_lesson(lesson) }, shot)
        }
        Illustration::ThumbnailOfChapter(index, shot) => (start_of_chapter(lesson, *index), shot),
        Illustration::Still(_) => bail!("an incident has a still instead"),
    };
    let mut run = Run { driver: Driver::new(), now: Time::ZERO };
    let mut frame = run.send(ToWorker::Load(start));
    for name in shot.moves {
        let is_possible =
            |frame: &Frame| frame.game.as_ref().is_some_and(|game| game.moves.iter().any(|one| one == name));
        run.advance_until(&mut frame, is_possible)?;
        frame = run.send(ToWorker::Choose { name: name.to_string() });
    }
    run.advance_until(&mut frame, shot.until)?;
    Ok(shot.figures.iter().filter_map(|figure| draw_figure(&frame, figure)).collect())
}

fn start_of_chapter(lesson: LessonId, index: usize) -> Start {
    let game = &Lesson::of(lesson).game;
    Start {
        chapter: game.number_of(index),
        rules: Vec::from_iter(game.chapters[index].rule),
        ..Start::of_lesson(lesson)
    }
}

struct Run {
    driver: Driver,
    now: Time,
}

impl Run {
    fn send(&mut self, request: ToWorker) -> Frame {
        let done = self.driver.receive(request).into_done();
        self.now = done.frame.at;
        done.frame
    }

    /// Advances the simulation until the condition holds. Fails after two simulated minutes.
    fn advance_until(&mut self, frame: &mut Frame, condition: impl Fn(&Frame) -> bool) -> Result<()> {
        let last = self.now + Span::from_ms(120_000);
        while !condition(frame) {
            if self.now > last {
                bail!("a moment of the comic never comes: {:?}", frame.game);
            }
            self.driver.receive(ToWorker::Advance { to: self.now + Span::from_ms(20) });
            *frame = self.send(ToWorker::State);
        }
        Ok(())
    }
}

fn draw_figure(frame: &Frame, (motif, x, y, scale): &Figure) -> Option<Shape> {
    use Motif::*;
    let words = Words::default();
    let clients: Vec<_> = frame.clients.iter().map(|client| client.id).collect();
    // The plain ring gives the servers their piles of purchases.
    let scene = draw(frame, &Layout::new(Form::Narrow, frame.servers.len() as u8, &clients));
    let (class, shapes) = match motif {
        Server(nth) => {
            let mut server = scene.servers.get(usize::from(*nth))?.clone();
            (server.scale, server.speech, server.is_isolated, server.shown_term) = (1.0, None, false, None);
            (server_paint::server_class(&server), server_paint::server(&server, &words))
        }
        Picture(left, top) => {
            let mut scene = draw(frame, &Layout::of(frame, Form::Wide));
            scene.servers.truncate(1);
            let lesson_picture = scene.lesson_picture.map(|lesson_picture| lesson_picture.without_legends());
            let scene = Scene {
                lesson_picture,
                clients: Vec::new(),
                packets: Vec::new(),
                links: Vec::new(),
                ..scene
            };
            let shapes = paint::picture(&scene, &words).into_iter().filter_map(without_words).collect();
            ("cropped".to_string(), vec![group("", shapes).at(Point::new(-left, -top))])
        }
        Cheolsu | Yeonghui => {
            let client = scene.clients.get(usize::from(matches!(motif, Yeonghui)))?;
            ("client".to_string(), vec![face(client.id, client.mood, 1.0)])
        }
        Question => {
            let waits = frame.clients.first()?.requests.first()?.waiting;
            ("packet".to_string(), if waits { bubble("?", 0.0) } else { Vec::new() })
        }
        Copies => ("copies".to_string(), vec![Majority::of_story(frame)?.sockets(WIDTH.into())]),
        Refusal => {
            ("refusal".to_string(), Vec::from_iter(frame.packets.iter().any(is_refusal).then(no_entry_sign)))
        }
        Log => ("log".to_string(), log(frame)),
    };
    let placement = format!("{} scale({scale})", translate(Point::new(*x, *y)));
    Some(group(&class, shapes).with("transform", placement))
}

pub(crate) fn is_refusal(packet: &Packet) -> bool {
    packet.granted == Some(false)
}

fn without_words(mut shape: Shape) -> Option<Shape> {
    if shape.tag == "text" {
        return None;
    }
    if let Content::Shapes(shapes) = shape.content {
        shape.content = Content::Shapes(shapes.into_iter().filter_map(without_words).collect());
    }
    Some(shape)
}

/// Draws the purchases in the leader's log, with a line after the last committed one.
fn log(frame: &Frame) -> Vec<Shape> {
    let Some(leader) = frame.leader() else { return Vec::new() };
    let sold = leader.log.iter().filter(|entry| entry.item.is_some());
    let entry = |(nth, entry): (usize, &Entry)| {
        // As in the lesson, only the newest purchase shows its item.
        let item = if entry.index == leader.last_index { entry.item } else { None };
        Tile { item, ..Tile::of(leader, entry) }.square(28.0).at(Point::new(32.0 * nth as f64, 0.0))
    };
    let committed = sold.clone().filter(|entry| entry.index <= leader.commit_index).count();
    let line = path_shape("water-mark", "M0 -32 V32")
        .with("transform", translate(Point::new(32.0 * committed as f64 - 16.0, 0.0)));
    sold.enumerate().map(entry).chain([line]).collect()
}
