//! The names and counts in the picture. Each part is named once, at the part itself, and a count
//! of votes stands beside its candidate. All have fixed places.

use model::frame::{Episode, Fact, Frame, Question, Role, Takeaway};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::words::Words;

use super::Strip;
use super::evidence::{self, Caption};
use super::goods::Shelf;
use super::heartbeat_name::HeartbeatName;
use crate::cluster::ServerShape;
use crate::cluster::layout::{Form, Lane, Layout, Seat};
use crate::cluster::majority::{self, Counted, Majority};
use crate::cluster::message::{self, receipt, request_number};
use crate::cluster::server_paint::SERVER_HALF_SIZE;
use crate::graphics::geometry::{Point, Rect, along};
use crate::graphics::label::{Anchor, LINE, Label};
use crate::graphics::ring::REACH;
use crate::graphics::shape::{Shape, group, line, path_shape, translate};

/// How much wider than its spot the caption of a count may be.
const CAPTION_OVERHANG: f64 = 12.0;

/// The room for the name "election timer" at the right edge of a phone.
const SMALL_TIMER_NAME_WIDTH: f64 = 116.0;

#[derive(Clone, Debug, PartialEq)]
pub enum Note {
    /// `pointer` leads to its server.
    Count {
        majority: Majority,
        spot: Rect,
        pointer: Vec<Point>,
    },
    Captions {
        at: Point,
        size: f64,
        captions: Vec<Caption>,
    },
    /// "cut off", around this point.
    CutOff(Point),
    /// The place of the name "late message", and the way of that message.
    Late {
        at: Point,
        path: Vec<Point>,
    },
    /// "log", above this point.
    Log(Point),
    /// "reply cache", beside this receipt or, on a phone, above it.
    Cache {
        at: Point,
        is_small: bool,
        /// The reply has just been saved.
        is_new: bool,
    },
    Heartbeats(HeartbeatName),
    Timer {
        spot: Rect,
        pointer: Vec<Point>,
        is_small: bool,
    },
    LostReceipt {
        at: Point,
        number: u64,
        is_small: bool,
        /// `None` if a strip has that place.
        name_at: Option<Point>,
    },
    /// The receipt from a reply cache, in a customer's hands.
    SavedReceipt {
        at: Point,
        number: u64,
    },
}

/// The parts of the picture that notes name, and must keep clear of.
#[derive(Clone, Copy)]
pub(super) struct Occupied<'a> {
    pub servers: &'a [ServerShape],
    pub strips: &'a [Strip],
    pub shelves: &'a [Shelf],
}

pub(super) fn notes(episode: &Episode, frame: &Frame, layout: &Layout, occupied: Occupied) -> Vec<Note> {
    let mut notes = counts_and_names(episode, frame, layout, occupied);
    notes.extend(late_message(frame, layout));
    notes.extend(cut_off(&notes, occupied, layout));
    notes
}

fn counts_and_names(episode: &Episode, frame: &Frame, layout: &Layout, occupied: Occupied) -> Vec<Note> {
    let mut notes = counts(frame, layout, occupied);
    if layout.form.is_comparison() || layout.has_crowd() {
        return notes;
    }
    if has_room_for_names(frame, layout) {
        let is_arrival = episode.question == Question::Arrival;
        let is_lesson = frame.game.as_ref().is_some_and(|game| game.lesson == LessonId::Heartbeat);
        if notes.is_empty() && (is_lesson || is_arrival && episode.takeaway.is_some()) {
            notes.extend(heartbeats_and_timer(frame, layout).into_iter().flatten());
        }
        // The lesson on retries names the cache before the retry finds it.
        let awaits_retry = layout.books.is_some() && frame.game.is_some() && lost_reply(episode).is_some();
        if let Some(strip) = occupied.strips.first()
            && (is_arrival || (awaits_retry && strip.receipt.is_some()))
        {
            notes.extend(log_and_cache(strip, episode, layout));
        }
    }
    notes.extend(customers_receipt(episode, frame, layout));
    notes
}

/// The votes of each candidate or, if those have no room, their numbers or the one count that the story is about.
fn counts(frame: &Frame, layout: &Layout, occupied: Occupied) -> Vec<Note> {
    let mut counts = Majority::of_votes(frame);
    counts.retain(|votes| frame.servers.iter().all(|it| it.role == Role::Down || it.term <= votes.term));
    let ways = ways_from_the_door(frame, layout);
    // There is one place inside the ring, and a low picture has no room for the counts of two neighbours.
    let beside = |id: ServerId| {
        let spot = layout.spot_beside(layout.at(Endpoint::Server(id))?);
        spot.filter(|spot| occupied.shelves.iter().all(|shelf| !shelf.place.overlaps(spot)))
            .filter(|spot| ways.iter().all(|at| spot.distance(*at) > message::RADIUS))
    };
    let collides = |one: &Majority, other: &Majority| {
        beside(one.server).zip(beside(other.server)).is_none_or(|(a, b)| one != other && a.overlaps(&b))
    };
    if counts.is_empty() || counts.iter().any(|one| counts.iter().any(|other| collides(one, other))) {
        counts.retain(|it| it.counted == Counted::Votes);
        // In a larger ring, messages pass through the middle.
        let has_room = layout.has_room_inside() && frame.servers.len() <= 5;
        if counts.len() > 1 && has_room && frame.leader().is_none() {
            return vec![evidence::tally(counts, layout)];
        }
        counts = Vec::from_iter(Majority::of_story(frame));
    }
    // A comparison has no line for a pre-vote, and nor have most incidents.
    if layout.form.is_comparison() || is_incident_without_pre_vote(frame) {
        counts.retain(|it| it.counted != Counted::PreVotes);
    }
    let count = |majority: Majority| {
        // The place beside a leader belongs to its reply cache, so copies are counted inside the ring.
        if matches!(majority.counted, Counted::Copies(_)) && layout.has_room_inside() {
            return Some(Note::Count {
                majority,
                spot: between_servers(layout.spot_inside(layout.middle), occupied.servers),
                pointer: Vec::new(),
            });
        }
        if let Some(spot) = beside(majority.server) {
            return Some(Note::Count { majority, spot, pointer: Vec::new() });
        }
        let (spot, pointer) = spot(layout, majority.server, None)?;
        let spot = between_servers(spot, occupied.servers);
        layout.has_room_inside().then_some(Note::Count { majority, spot, pointer })
    };
    counts.into_iter().filter_map(count).collect()
}

/// Narrows a spot inside the ring until its caption clears the servers that stand level with it.
fn between_servers(spot: Rect, servers: &[ServerShape]) -> Rect {
    let caption = Point::new(spot.center().x, spot.top + LINE / 2.0);
    let mut width = spot.width;
    for server in servers {
        let half_size = SERVER_HALF_SIZE * server.scale;
        let offset = caption.vector_to(server.at);
        let is_level = offset.y.abs() < half_size + LINE / 2.0;
        let gap = offset.x.abs() - half_size;
        // No width would clear a server right above the caption.
        if is_level && gap > half_size {
            width = width.min(2.0 * gap - CAPTION_OVERHANG);
        }
    }
    Rect::around(spot.center(), width, spot.height)
}

fn is_incident_without_pre_vote(frame: &Frame) -> bool {
    let mut lines = frame.episode.iter().flat_map(|episode| &episode.lines);
    frame.game.as_ref().is_some_and(|game| LessonId::INCIDENTS.contains(&game.lesson))
        && !lines.any(|line| matches!(line.fact, Fact::PreVote { .. }))
}

/// Points on the paths of the customers without a seat. In a large ring, these cannot go round every count.
fn ways_from_the_door(frame: &Frame, layout: &Layout) -> Vec<Point> {
    let Some(client) = frame.clients.iter().find(|it| layout.seat(it.id).is_none()) else {
        return Vec::new();
    };
    let ends = frame.servers.iter().map(|server| (Endpoint::Client(client.id), Endpoint::Server(server.id)));
    let both_ways = ends.flat_map(|(client, server)| [(client, server), (server, client)]);
    let paths = both_ways.filter_map(|(from, to)| layout.path(from, to, Lane::Outer));
    paths.flat_map(|path| (0..=30).map(move |step| along(&path, f64::from(step) / 30.0))).collect()
}

/// The parts are named at the top of a ring like the home page's, if its leader stands there.
fn has_room_for_names(frame: &Frame, layout: &Layout) -> bool {
    layout.ring.is_some()
        && frame.servers.len() == 5
        && frame.clients.len() == 1
        && layout.form != Form::Low
        && frame.leader().is_some_and(|leader| leader.id == frame.servers[0].id)
}

fn log_and_cache(strip: &Strip, episode: &Episode, layout: &Layout) -> Vec<Note> {
    let is_small = layout.form.is_small();
    let is_new = matches!(episode.newest_fact(), Some(Fact::Commits { .. }));
    let log = strip.first_tile().map(Note::Log);
    let cache = strip.receipt_at().map(|at| Note::Cache { at, is_small, is_new });
    // A phone has room for one name there.
    if is_small { Vec::from_iter(cache.or(log)) } else { log.into_iter().chain(cache).collect() }
}

/// The loss of a reply, if nothing has happened since except that followers have applied the sale.
pub(super) fn lost_reply(episode: &Episode) -> Option<&Fact> {
    let mut newest_first = episode.lines.iter().rev().map(|line| &line.fact);
    let fact = newest_first.find(|fact| !matches!(fact, Fact::FollowersApply { .. }))?;
    if episode.lasting_cache_hit().is_none() && matches!(fact, Fact::LosesReply { .. }) {
        Some(fact)
    } else {
        None
    }
}

/// The receipt that the newest line is about: lost, or returned from a reply cache.
fn customers_receipt(episode: &Episode, frame: &Frame, layout: &Layout) -> Option<Note> {
    let fact = lost_reply(episode).or(episode.marked_fact())?;
    let client = frame.clients.iter().find(|client| Some(client.id) == fact.client())?;
    let Seat { anchor: at, facing, .. } = layout.seat(client.id)?;
    // After several tries, an earlier reply can answer the question while the saved one is still on its way.
    let is_under_way = frame.packets.iter().any(|it| [it.from, it.to].contains(&Endpoint::Client(client.id)));
    let is_answered =
        matches!(episode.takeaway, Some(Takeaway::SavedReceipt | Takeaway::PaidOnce { .. } | Takeaway::Done))
            && !is_under_way
            || frame.has_ended();
    let is_hand_full = client.account.items.values().filter(|count| **count > 0).count() > 1;
    let has_count = client.account.items.values().any(|count| *count > 1);
    match *fact {
        Fact::LosesReply { number, .. } if frame.packets.iter().all(|packet| packet.term.is_some()) => {
            let is_small = layout.form.is_small();
            let name_at = Some(Point::new(at.x, at.y + if is_small { 29.0 } else { 34.4 }))
                .filter(|at| layout.strips.iter().all(|(_, strip)| strip.distance(*at) > 0.0));
            (!is_hand_full || !has_count).then_some(Note::LostReceipt { at, number, is_small, name_at })
        }
        Fact::FindsInCache { number, .. } if is_answered && !is_hand_full => {
            // It stands close to the items, unless their count needs that place.
            let closer = if has_count { 0.0 } else { 18.0 };
            Some(Note::SavedReceipt { at: Point::new(at.x - closer * facing, at.y), number })
        }
        _ => None,
    }
}

/// Names a message that a game has delayed, which would otherwise seem to hang in the air.
fn late_message(frame: &Frame, layout: &Layout) -> Option<Note> {
    let packet = frame.packets.iter().find(|it| !it.delays.is_empty() && frame.game.is_some())?;
    let path = layout.path(packet.from, packet.to, Lane::Inner)?;
    let ends = frame.servers.iter().take(2).map(|server| Endpoint::Server(server.id));
    let has_place = has_room_for_names(frame, layout) && ends.eq([packet.from, packet.to]);
    // On a phone, the descenders of this name would touch the follower's timer.
    let at = name_of_way(&path, layout)
        .plus(Point::new(0.0, -1.0), if layout.form.is_small() { 5.0 } else { 0.0 });
    has_place.then_some(Note::Late { at, path })
}

/// The name of the way from the first server to the second stands between the first one's strip and the second.
fn name_of_way(path: &[Point], layout: &Layout) -> Point {
    let middle = along(path, 0.5);
    let (x, y) = if layout.form.is_small() { (100.0, 18.0) } else { (116.0, 37.0) };
    Point::new(middle.x + x, middle.y - y)
}

/// Names the outline of the first server that is cut off, if there is room beside it.
fn cut_off(notes: &[Note], occupied: Occupied, layout: &Layout) -> Option<Note> {
    let island = occupied.servers.iter().find(|server| server.is_isolated && server.role != Role::Down)?;
    let spots = notes.iter().filter_map(|note| match note {
        Note::Count { spot, .. } | Note::Timer { spot, .. } => Some(*spot),
        Note::LostReceipt { at, .. } => Some(Rect::around(*at, 52.0, 52.0)),
        _ => None,
    });
    let term = layout.books.or(layout.term_size.map(|size| Layout::term_area(layout.middle, size)));
    let mut taken: Vec<Rect> = spots.chain(term).chain(occupied.shelves.iter().map(|it| it.place)).collect();
    if !occupied.strips.is_empty() {
        taken.extend(layout.strips.iter().map(|(_, strip)| *strip));
    }
    taken.extend(occupied.strips.iter().filter_map(|strip| strip.name_place));
    // A server at the top has its strip on the right, so the name counts as being left of the middle.
    let at = Point::new(island.at.x - 2.0, island.at.y);
    let place = layout.place_beside(at, Point::new(56.0, LINE), 10.0, &taken)?;
    Some(Note::CutOff(place.center()))
}

/// Their places suit a cluster that the first server leads, as at the arrival.
fn heartbeats_and_timer(frame: &Frame, layout: &Layout) -> Option<[Note; 2]> {
    let [first, second, third, ..] = frame.servers.as_slice() else { return None };
    frame.leader().filter(|leader| leader.id == first.id && third.timer.is_some())?;
    let path = layout.path(Endpoint::Server(first.id), Endpoint::Server(second.id), Lane::Inner)?;
    let name = HeartbeatName::new(name_of_way(&path, layout), first.term, layout);
    Some([Note::Heartbeats(name), timer(third.id, layout)?])
}

/// A phone has room for one line, above the server's strip.
fn timer(server: ServerId, layout: &Layout) -> Option<Note> {
    let at = layout.at(Endpoint::Server(server))?;
    if !layout.form.is_small() {
        let (spot, pointer) = spot(layout, server, layout.spot_beside(at))?;
        return Some(Note::Timer { spot, pointer, is_small: false });
    }

    let reach = REACH * layout.scale;
    let spot = Rect {
        left: layout.width - SMALL_TIMER_NAME_WIDTH,
        top: at.y - reach - LINE,
        width: SMALL_TIMER_NAME_WIDTH,
        height: LINE,
    };
    let on_timer = Point::new(at.x + 0.95 * reach, at.y - 0.7 * reach);
    Some(Note::Timer {
        spot,
        pointer: vec![Point::new(on_timer.x + 10.0, spot.bottom() + 1.0), on_timer],
        is_small: true,
    })
}

/// The place `beside` a server or else inside the ring, and a short line that points from there to the server.
fn spot(layout: &Layout, server: ServerId, beside: Option<Rect>) -> Option<(Rect, Vec<Point>)> {
    let at = layout.at(Endpoint::Server(server))?;
    let spot = beside.unwrap_or(layout.spot_inside(at));
    let away = at.direction_to(spot.center());
    let edge = at.plus(away, 1.2 * REACH * layout.scale);
    Some((spot, vec![edge.plus(away, 16.0), edge]))
}

impl Note {
    /// The story's count for a picture of its own, which is 170 by 58 units large.
    pub fn lone_count(frame: &Frame) -> Option<Note> {
        let spot = Rect { left: 0.0, top: 0.0, width: 170.0, height: 58.0 };
        Some(Note::Count { majority: Majority::of_story(frame)?, spot, pointer: Vec::new() })
    }

    pub(super) fn covers(&self, point: Point) -> bool {
        match self {
            Note::Count { spot, .. } | Note::Timer { spot, .. } => spot.distance(point) == 0.0,
            Note::Captions { at, .. } => *at == point,
            _ => false,
        }
    }

    pub(super) fn is_inside_ring(&self, layout: &Layout) -> bool {
        matches!(self, Note::Captions { .. }) || self.covers(layout.middle)
    }

    /// The words of a count or of the evidence.
    pub(crate) fn describe(&self, words: &Words) -> Option<String> {
        match self {
            Note::Count { majority, .. } => {
                Some(format!("{}: {}.", majority.server, majority.caption_beside(f64::MAX, words)))
            }
            Note::Captions { captions, .. } => {
                Some(Vec::from_iter(captions.iter().map(|it| it.text(words))).join(", ") + ".")
            }
            _ => None,
        }
    }

    pub(super) fn saved_receipt(&self) -> Option<Point> {
        if let Note::SavedReceipt { at, .. } = self { Some(*at) } else { None }
    }

    /// The servers whose copies this note counts.
    pub(super) fn counted(&self) -> Option<Vec<ServerId>> {
        match self {
            Note::Count { majority, .. } if matches!(majority.counted, Counted::Copies(_)) => {
                Some(majority.members.clone())
            }
            _ => None,
        }
    }

    pub fn paint(&self, words: &Words) -> Shape {
        let name = |key, x, y| Label::new(words.text(key), x, y).bold().shape();
        let remark = |key, x, y| Label::new(words.text(key), x, y + LINE).faint().shape();
        let pointer = |points: &[Point]| path_shape("pointer", &line(points));
        let shapes = match *self {
            Note::Count { ref majority, spot, pointer: ref points } => {
                let x = spot.center().x;
                let room = spot.width + CAPTION_OVERHANG;
                let caption = Label::new(majority.caption_beside(room, words), x, spot.top + LINE / 2.0);
                let sockets = majority.sockets(spot.width);
                let sockets = sockets.at(Point::new(x, spot.bottom() - majority::HEIGHT / 2.0));
                vec![pointer(points), caption.bold().shape(), sockets]
            }
            Note::Captions { at, size, ref captions } => vec![evidence::paint(captions, at, size, words)],
            Note::CutOff(at) => {
                vec![Label::new(words.text("part.cut-off"), at.x, at.y).bold().class("alarm").shape()]
            }
            Note::Late { at, ref path } => {
                let middle = along(path, 0.5);
                let start = Point::new(
                    middle.x.clamp(at.x - 50.0, at.x + 50.0),
                    middle.y.clamp(at.y - 10.0, at.y + 10.0),
                );
                vec![
                    pointer(&[start, Point::new(middle.x + 14.0, middle.y - 8.0)]),
                    name("part.late", at.x, at.y),
                ]
            }
            Note::Log(at) => vec![name("strip.log", at.x, at.y - 26.0)],
            Note::Cache { at, is_small, is_new } => {
                let line = |key, y| {
                    let x = if is_small { at.x - 16.0 } else { at.x + 21.0 };
                    Label::new(words.text(key), x, y).anchor(Anchor::Start)
                };
                let name = |y| line("strip.reply-cache", y).bold().shape();
                match (is_small, is_new) {
                    (true, _) => vec![name(at.y - 26.0)],
                    (false, false) => vec![name(at.y)],
                    (false, true) => {
                        vec![
                            name(at.y - LINE / 2.0),
                            line("part.cache-more", at.y + LINE / 2.0).faint().shape(),
                        ]
                    }
                }
            }
            Note::Heartbeats(ref name) => name.paint(words),
            Note::Timer { spot, pointer: ref points, is_small: true } => {
                vec![pointer(points), name("part.timer", spot.center().x, spot.center().y)]
            }
            Note::Timer { spot, pointer: ref points, is_small: false } => {
                let Point { x, y } = spot.at(0.5, 0.4);
                vec![pointer(points), name("part.timer", x, y), remark("part.timer-more", x, y)]
            }
            Note::LostReceipt { at, number, is_small, name_at } => {
                let (key, scale) = if is_small { ("part.lost", 1.0) } else { ("part.receipt-lost", 1.3) };
                let shapes = vec![
                    receipt(request_number(number), false),
                    path_shape("struck", "M8 6 L20 18 M20 6 L8 18"),
                ];
                let transform = format!("{} scale({scale}) rotate(-12)", translate(at));
                let label =
                    name_at.map(|at| Label::new(words.text(key), at.x, at.y).bold().class("alarm").shape());
                std::iter::once(group("", shapes).with("transform", transform)).chain(label).collect()
            }
            Note::SavedReceipt { at, number } => vec![receipt(request_number(number), true).at(at)],
        };
        group("note-of-episode", shapes)
    }
}
