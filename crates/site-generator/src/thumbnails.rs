//! Draws a small thumbnail for each lesson, for the lesson list, the progress card and the lecturers'
//! page. Each thumbnail plays the lesson's real simulation to a characteristic state and takes its
//! figures from that frame.

use std::sync::OnceLock;

use anyhow::{Result, anyhow, bail};
use driver::Driver;
use maud::{Markup, PreEscaped};
use model::frame::{Entry, Frame, Role};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Words;
use scene::cluster::bubble::bubble;
use scene::cluster::customer::face;
use scene::cluster::layout::{self, Form, Layout};
use scene::cluster::majority::Majority;
use scene::cluster::paint;
use scene::export::svg;
use scene::graphics::geometry::Point;
use scene::graphics::shape::{Shape, circle, group, path_shape, translate};
use scene::graphics::tile::Tile;
use scene::story_view::draw;
use scene::story_view::logs::servers_with_purchases;
use scene::story_view::machines::{MachineShape, class, machine};

const WIDTH: u32 = 210;
const HEIGHT: u32 = 126;

/// One stage of a thumbnail's script: play `moves`, advance until `until` holds, then draw `figures`.
struct Shot {
    moves: &'static [&'static str],
    until: fn(&Frame) -> bool,
    figures: &'static [Figure],
}

/// The subject of a figure, its x and y position, and its scale.
type Figure = (Subject, f64, f64, f64);

#[derive(Clone, Copy)]
enum Subject {
    Server(u8),
    /// A machine of lessons 1 and 2.
    Machine(ServerId),
    /// The queue in front of a machine, with at most this many heads.
    Queue(ServerId, u32),
    Cheolsu,
    Yeonghui,
    /// Cheolsu's pending orders.
    Orders,
    /// A question mark while Cheolsu waits for a reply.
    Question,
    /// The number of copies of the newest purchase, and the quorum.
    Copies,
    /// The purchases in the leader's log, with a line at the commit index.
    Log,
}

use Subject::{Cheolsu, Copies, Log, Machine, Orders, Question, Queue, Server, Yeonghui};

const WEB: [ServerId; 3] = [ServerId::web(1), ServerId::web(2), ServerId::web(3)];

/// The script of each thumbnail, in lesson order.
const SCRIPTS: [&[Shot]; LessonId::ALL.len()] = [
    &[Shot {
        moves: &["more", "more", "more", "more", "few", "million"],
        until: |frame| frame.hosts[0].queue > 1_000,
        figures: &[
            (Queue(ServerId::SINGLE, 5), 14.0, 72.0, 1.0),
            (Machine(ServerId::SINGLE), 156.0, 64.0, 1.0),
        ],
    }],
    &[Shot {
        moves: &["add", "add"],
        until: |frame| frame.hosts.last().is_some_and(|host| host.queue > 100),
        figures: &[
            (Machine(WEB[0]), 28.0, 22.0, 0.48),
            (Machine(WEB[1]), 28.0, 62.0, 0.48),
            (Machine(WEB[2]), 28.0, 102.0, 0.48),
            (Queue(ServerId::DATABASE, 3), 68.0, 64.0, 1.0),
            (Machine(ServerId::DATABASE), 164.0, 62.0, 0.98),
        ],
    }],
    // The crash comes when the payment is on disk but the sword is not.
    &[
        Shot { moves: &[], until: |frame| frame.at >= Time::from_ms(1_500), figures: &[] },
        Shot {
            moves: &["pull"],
            until: |frame| frame.servers[0].role == Role::Down,
            figures: &[(Server(0), 52.0, 66.0, 0.95)],
        },
        Shot { moves: &[], until: has_ended, figures: &[(Cheolsu, 108.0, 18.0, 0.92)] },
    ],
    &[Shot {
        moves: &["at-once"],
        until: has_ended,
        figures: &[
            (Server(1), 36.0, 62.0, 0.84),
            (Cheolsu, 72.0, 36.0, 0.66),
            (Server(3), 166.0, 62.0, 0.84),
        ],
    }],
    &[Shot {
        moves: &["crash"],
        until: |frame| frame.servers[0].role == Role::Down,
        figures: &[
            (Server(4), 32.0, 62.0, 0.74),
            (Server(1), 178.0, 62.0, 0.74),
            (Server(0), 102.0, 56.0, 0.98),
        ],
    }],
    &[Shot {
        moves: &[],
        until: |_| true,
        figures: &[(Server(0), 56.0, 74.0, 0.88), (Server(1), 154.0, 74.0, 0.88)],
    }],
    &[Shot {
        moves: &[],
        until: |frame| servers_with_purchases(frame, 1) > 2,
        figures: &[(Server(0), 105.0, 52.0, 0.68), (Copies, 105.0, 104.0, 1.0)],
    }],
    &[Shot { moves: &[], until: |_| true, figures: &[(Log, 25.0, 62.0, 1.25)] }],
    &[Shot {
        moves: &["twice"],
        until: |frame| frame.clients[0].requests.len() == 2,
        figures: &[(Cheolsu, 6.0, 18.0, 0.8), (Orders, 106.0, 60.0, 1.1), (Server(0), 172.0, 64.0, 0.6)],
    }],
    &[Shot {
        moves: &["catch"],
        until: |_| true,
        figures: &[(Cheolsu, 26.0, 10.0, 1.0), (Question, 160.0, 42.0, 1.5)],
    }],
    &[Shot {
        moves: &["crash-a", "crash-b", "wake-e", "go"],
        until: |frame| frame.servers[4].role == Role::Leader,
        figures: &[
            (Server(0), 20.0, 88.0, 0.5),
            (Server(1), 60.0, 74.0, 0.5),
            (Server(2), 100.0, 88.0, 0.5),
            (Server(4), 164.0, 66.0, 0.94),
        ],
    }],
    &[Shot {
        moves: &["join", "join", "join", "scrap"],
        until: has_ended,
        figures: &[
            (Server(3), 22.0, 62.0, 0.54),
            (Server(4), 61.0, 62.0, 0.54),
            (Server(5), 100.0, 62.0, 0.54),
            (Cheolsu, 126.0, 26.0, 0.78),
        ],
    }],
    &[Shot {
        moves: &["cut", "buy", "read"],
        until: |frame| frame.clients[1].last_stock.is_some(),
        figures: &[(Server(0), 32.0, 72.0, 0.7), (Yeonghui, 62.0, 32.0, 0.68), (Server(1), 163.0, 72.0, 0.7)],
    }],
];

fn has_ended(frame: &Frame) -> bool {
    frame.game.as_ref().is_some_and(|game| game.ending.is_some())
}

/// A lesson's thumbnail as an inline `<svg>` element.
pub fn picture(lesson: LessonId) -> Result<Markup> {
    let picture = svg::still("cluster still comic")
        .with("viewBox", format!("0 0 {WIDTH} {HEIGHT}"))
        .with("aria-hidden", "true")
        .with_children(shapes(lesson)?);
    Ok(PreEscaped(svg::text(&picture)))
}

/// Many pages show the thumbnails, and they are the same in every language, so each lesson is played only
/// once.
pub fn shapes(lesson: LessonId) -> Result<Vec<Shape>> {
    static PLAYED: [OnceLock<Result<Vec<Shape>>>; SCRIPTS.len()] = [const { OnceLock::new() }; SCRIPTS.len()];
    let shapes = PLAYED[usize::from(lesson.number()) - 1].get_or_init(|| play(lesson));
    shapes.as_ref().cloned().map_err(|why| anyhow!("the thumbnail of {lesson}: {why:#}"))
}

fn play(lesson: LessonId) -> Result<Vec<Shape>> {
    let mut run = Run { driver: Driver::new(), now: Time::ZERO };
    let start = Start { lesson: Some(lesson), seed: LessonId::SEED, ..Start::default() };
    let mut frame = run.send(ToWorker::Load(start))?;
    let mut shapes = Vec::new();
    for shot in SCRIPTS[usize::from(lesson.number()) - 1] {
        for name in shot.moves {
            let is_possible = |frame: &Frame| {
                frame.game.as_ref().is_some_and(|game| game.moves.iter().any(|one| one == name))
            };
            run.advance_until(&mut frame, is_possible)?;
            frame = run.send(ToWorker::Choose { name: name.to_string() })?;
        }
        run.advance_until(&mut frame, shot.until)?;
        shapes.extend(shot.figures.iter().filter_map(|figure| draw_figure(&frame, figure)));
    }
    Ok(shapes)
}

struct Run {
    driver: Driver,
    now: Time,
}

impl Run {
    fn send(&mut self, request: ToWorker) -> Result<Frame> {
        let FromWorker::Done(done) = self.driver.receive(request) else {
            bail!("the simulation did not answer with a frame");
        };
        self.now = done.frame.at;
        Ok(done.frame)
    }

    /// Advances the simulation until the condition holds. Fails after 60 simulated seconds.
    fn advance_until(&mut self, frame: &mut Frame, condition: impl Fn(&Frame) -> bool) -> Result<()> {
        let last = self.now + Span::from_ms(60_000);
        while !condition(frame) {
            if self.now > last {
                bail!("a moment of the comic never comes: {:?}", frame.game);
            }
            self.driver.receive(ToWorker::Advance { to: self.now + Span::from_ms(20) });
            *frame = self.send(ToWorker::State)?;
        }
        Ok(())
    }
}

fn draw_figure(frame: &Frame, (subject, x, y, scale): &Figure) -> Option<Shape> {
    let words = Words::default();
    let clients: Vec<_> = frame.clients.iter().map(|client| client.id).collect();
    // Always use the ring layout for a cluster, because the layout with logs omits the servers' piles of
    // purchases.
    let layout = match frame.hosts.is_empty() {
        true => Layout::new(Form::Narrow, frame.servers.len() as u8, &clients),
        false => Layout::of(frame, Form::Narrow),
    };
    let scene = draw(frame, &layout);
    let (class, shapes) = match subject {
        Server(nth) => {
            let mut server = scene.servers.get(usize::from(*nth))?.clone();
            (server.scale, server.speech, server.is_isolated, server.shown_term) = (1.0, None, false, None);
            server.orders = None;
            (paint::server_class(&server), paint::server(&server, &words))
        }
        Machine(id) => {
            let mut host = frame.hosts.iter().find(|host| host.id == *id)?.clone();
            let css_class = class(&host);
            host.queue = 0;
            let placement = layout::MachinePlacement {
                id: *id,
                at: Point::default(),
                scale: 1.0,
                queue_direction: Point::new(-1.0, 0.0),
            };
            (css_class.to_string(), machine(&MachineShape { host, placement }))
        }
        Queue(id, most) => {
            let waiting = frame.hosts.iter().find(|host| host.id == *id)?.queue.min(*most);
            let head = |nth: u32| {
                let at = Point::new(21.0 * f64::from(nth), if nth.is_multiple_of(2) { 0.0 } else { 6.0 });
                let hair = path_shape("hair", "M-10.5 0 a10.5 10.5 0 0 1 21 0 q-10.5 -7 -21 0Z");
                group("head", vec![circle("skin", 10.0), hair]).with("transform", translate(at))
            };
            ("line".to_string(), (0..waiting).map(head).collect())
        }
        Cheolsu | Yeonghui => {
            let client = scene.clients.get(usize::from(matches!(subject, Yeonghui)))?;
            ("client".to_string(), vec![face(client.id, client.mood, 1.0)])
        }
        Orders => {
            let orders = frame.clients.first()?.requests.iter().filter(|request| request.waiting).enumerate();
            let order = |(nth, request): (usize, &model::frame::Request)| {
                let at = Point::new(14.0 * nth as f64, 22.0 * nth as f64 - 11.0);
                Tile { item: Some(request.item), ..Tile::default() }.square(30.0).at(at)
            };
            ("orders".to_string(), orders.map(order).collect())
        }
        Question => {
            let waits = frame.clients.first()?.requests.first()?.waiting;
            ("packet".to_string(), if waits { bubble("?", 0.0) } else { Vec::new() })
        }
        Copies => ("copies".to_string(), vec![Majority::of_story(frame)?.sockets(WIDTH.into()).0]),
        Log => ("log".to_string(), log(frame)),
    };
    let placement = format!("{} scale({scale})", translate(Point::new(*x, *y)));
    Some(group(&class, shapes).with("transform", placement))
}

/// Draws the purchases in the leader's log, with a line after the last committed one.
fn log(frame: &Frame) -> Vec<Shape> {
    let Some(leader) = scene::cluster::leader(frame) else { return Vec::new() };
    let sold = leader.log.iter().filter(|entry| entry.item.is_some());
    let entry = |(nth, entry): (usize, &Entry)| {
        Tile::of(leader, entry).square(28.0).at(Point::new(32.0 * nth as f64, 0.0))
    };
    let committed = sold.clone().filter(|entry| entry.index <= leader.commit_index).count();
    let line = path_shape("upright", "M0 -32 V32")
        .with("transform", translate(Point::new(32.0 * committed as f64 - 16.0, 0.0)));
    sold.enumerate().map(entry).chain([line]).collect()
}
