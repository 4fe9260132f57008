//! Lesson 5's rows: each server's election timer, its ballot or its tally, and how long Cheolsu has waited.

use model::frame::{Answer, EventKind, Frame, MessageKind, Packet, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::time::{Span, Time};
use model::words::{Args, Words, plain};

use super::election_paint::ballot;
use super::{Trails, cast, of_customer, order, plan};
use crate::Scene;
use crate::cluster::PacketShape;
use crate::cluster::message::{self, Look};
use crate::cluster::stopwatch::{Bar, Counts, Stopwatch};
use crate::graphics::arrow::ArrowKind;
use crate::graphics::geometry::{Point, Rect, Route};
use crate::graphics::shape::{Shape, group};
use crate::story_view::lesson_pictures::row_grid::Plan;
use crate::story_view::lesson_pictures::{Picture, Shared};
use crate::text::labels::args;

/// The longest timeout of the lesson. Every bar has this scale, unless a timeout is longer.
const FULL_BAR: Span = Span::from_ms(6_000);

#[derive(Clone, Debug, PartialEq)]
pub(in crate::story_view::lesson_pictures) struct Election {
    pub(super) plan: &'static Plan,
    pub(super) rows: Vec<Row>,
    /// The votes that win.
    pub(super) needed: usize,
    pub(super) wait: Option<Stopwatch>,
    pub(super) speech: Option<&'static str>,
    pub(super) has_sword: bool,
    pub trails: Trails,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    pub server: ServerId,
    pub term: u64,
    pub content: Content,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Content {
    Nothing,
    /// A leader whose election was before the lesson.
    Alive,
    Countdown(Stopwatch),
    /// Until its own vote counts.
    TimeIsUp,
    Tally {
        voters: Vec<ServerId>,
        standing: Standing,
    },
    /// There are several candidates only under a wrong rule.
    Ballot(Vec<ServerId>),
    /// Its ballot has not reached the winner, who no longer needs it.
    BallotOnItsWay,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    Open,
    Elected,
    /// The others have heard from the winner. This server's vote was not counted.
    Past {
        late: Option<ServerId>,
    },
}

/// The servers whose votes a candidate has counted, in that order.
fn counted(frame: &Frame, candidate: ServerId) -> Vec<ServerId> {
    let votes = frame.episode.iter().flat_map(|episode| &episode.votes);
    votes.filter(|(counter, _)| *counter == candidate).map(|(_, voter)| *voter).collect()
}

/// A server that has voted for the leader, who has won without it.
fn late_voter(frame: &Frame, leader: &Server) -> Option<ServerId> {
    let counted = counted(frame, leader.id);
    let is_late =
        |it: &&Server| (it.term, it.voted_for) == (leader.term, Some(leader.id)) && !counted.contains(&it.id);
    frame.servers.iter().find(is_late).map(|server| server.id)
}

fn is_followed(frame: &Frame, leader: &Server) -> bool {
    frame.servers.iter().any(|it| it.role == Role::Follower && it.leader == Some(leader.id))
}

fn leaders(frame: &Frame) -> usize {
    frame.servers.iter().filter(|server| server.role == Role::Leader).count()
}

impl Plan {
    fn countdown(&self, server: &Server, full: Span) -> Option<Stopwatch> {
        let content = self.content(server.id);
        let place = Rect { width: content.width - 3.2 * self.font, ..content.grown(-0.14 * self.row_height) };
        Some(Stopwatch {
            counts: Counts::DownTo(server.timer.as_ref()?.due),
            at: Point::new(content.right() - self.font, content.center().y),
            font: self.font,
            bar: Some(Bar { place: Rect { left: content.left, ..place }, full, term: server.term }),
        })
    }

    /// The place of the nth vote in a tally, counted from 0.
    pub(super) fn socket(&self, server: ServerId, nth: usize) -> Rect {
        let (content, side) = (self.content(server), 0.72 * self.row_height);
        let x = content.left + side * (0.62 + 1.12 * nth as f64);
        Rect::around(Point::new(x, content.center().y), side, side)
    }

    /// The way of a ballot from its voter's row into a tally.
    fn way_of_ballot(&self, voter: ServerId, candidate: ServerId, nth: usize) -> Vec<Point> {
        let start = self.content(voter).at(0.0, 0.5);
        let end = self.socket(candidate, nth).at(0.5, if voter < candidate { -0.16 } else { 1.16 });
        Route { start, control: Point::new(end.x, start.y), end }.points()
    }
}

impl Election {
    pub(in crate::story_view::lesson_pictures) fn draw(shared: Shared) -> Option<Scene> {
        let (frame, plan) = (shared.frame, plan(shared.is_wide()));
        let timers = frame.servers.iter().filter_map(|server| server.timer.as_ref());
        let full = timers.map(|timer| timer.due.since(timer.set)).fold(FULL_BAR, Span::max);
        let row = |server: &Server| Row {
            server: server.id,
            term: server.term,
            content: content(frame, server, plan.countdown(server, full)),
        };

        let request = frame.clients.first()?.requests.first();
        let has_sword = request.is_some_and(|request| request.answer == Some(Answer::Done));
        let game = frame.game.as_ref()?;
        let ordered_at = if request.is_some_and(|it| it.waiting) { game.ordered_at } else { None };
        let at = plan.below_figure(1.05);
        let wait = ordered_at.map(|start| Stopwatch {
            counts: Counts::UpFrom(start),
            at: Point::new(at.x + 0.4 * plan.font, at.y),
            font: 0.9 * plan.font,
            bar: None,
        });
        let speech = match request.and_then(|request| request.answer) {
            Some(Answer::Done) => Some("answer-done"),
            Some(Answer::Unknown) => Some("no-reply"),
            _ => silent_server(frame).map(|_| "hello"),
        };

        let mut picture = Election {
            plan,
            rows: frame.servers.iter().map(row).collect(),
            needed: frame.quorum.as_ref()?.votes.into(),
            wait,
            speech,
            has_sword,
            trails: Trails::default(),
        };
        picture.add_trails(frame);
        let stopwatches = picture.stopwatches().collect();
        let packets = frame.packets.iter().filter_map(|packet| picture.message(packet)).collect();
        let (servers, cheolsu) = cast(shared)?;
        Some(Scene {
            stopwatches,
            ..shared.bare_scene(Picture::Election(picture), servers, cheolsu, packets)
        })
    }

    pub(super) fn stopwatches(&self) -> impl Iterator<Item = Stopwatch> {
        let countdown =
            |row: &Row| if let Content::Countdown(watch) = row.content { Some(watch) } else { None };
        self.rows.iter().filter_map(countdown).chain(self.wait)
    }

    /// `None` for a message that the lesson is not about.
    fn message(&self, packet: &Packet) -> Option<PacketShape> {
        let plan = self.plan;
        let symbol = match (packet.kind, packet.from) {
            (MessageKind::VoteAnswer, Endpoint::Server(voter))
                if packet.granted == Some(true) && !packet.cut =>
            {
                return Some(PacketShape::new(
                    packet,
                    plan.way(packet.from, packet.to),
                    vec![ballot(plan, voter)],
                ));
            }
            (MessageKind::Heartbeat, ..) => message::heart(),
            // A new leader's first message is its first heartbeat.
            (MessageKind::Append, ..) => packet.item.map_or_else(message::heart, order),
            (MessageKind::Vote | MessageKind::VoteAnswer, ..) => question_or_answer(packet),
            _ if packet.term.is_none() => of_customer(packet),
            _ => return None,
        };
        Some(plan.message(packet, symbol))
    }

    fn add_trails(&mut self, frame: &Frame) {
        let plan = self.plan;
        let active = Vec::from_iter(
            frame.servers.iter().filter(|it| matches!(it.role, Role::Leader | Role::Candidate)),
        );
        if let Some(server) = silent_server(frame) {
            let (cheolsu, item) = (&frame.clients[0], frame.clients[0].requests[0].item);
            let way = plan.way(Endpoint::Client(cheolsu.id), Endpoint::Server(server));
            self.trails.add(ArrowKind::Missed, way, None, vec![plan.enlarged(order(item))]);
        }
        // The trails of two would cross.
        let [sender] = active[..] else { return };
        if sender.role == Role::Leader && !is_followed(frame, sender) {
            return self.add_ballots(frame, sender);
        }
        if sender.role == Role::Candidate && sender.votes.is_empty() {
            return;
        }
        for other in frame.servers.iter().filter(|other| other.id != sender.id) {
            let way = plan.way(Endpoint::Server(sender.id), Endpoint::Server(other.id));
            if other.role == Role::Down || frame.is_cut(sender.id, other.id) {
                self.trails.add(ArrowKind::Missed, way, None, Vec::new());
                continue;
            }
            let symbol = if sender.role == Role::Leader { message::heart() } else { message::question() };
            self.trails.add(ArrowKind::Solid, way, Some(sender.term), vec![plan.enlarged(symbol)]);
        }
    }

    /// An arrow for each counted vote, unless it would cross the content of another row.
    fn add_ballots(&mut self, frame: &Frame, winner: &Server) {
        for (nth, voter) in counted(frame, winner.id).into_iter().enumerate().filter(|it| it.1 != winner.id) {
            let is_crossed =
                |row: &&Row| row.server != winner.id && (row.server < voter) != (row.server < winner.id);
            if self.rows.iter().filter(is_crossed).all(|row| row.content == Content::Nothing) {
                let way = self.plan.way_of_ballot(voter, winner.id, nth);
                self.trails.add(ArrowKind::Solid, way, Some(winner.term), Vec::new());
            }
        }
    }
}

fn question_or_answer(packet: &Packet) -> Shape {
    group("", message::symbol(&Packet { cut: false, ..packet.clone() }, None, Look::Items))
}

/// The crashed server from which Cheolsu expects an answer, until an election begins.
fn silent_server(frame: &Frame) -> Option<ServerId> {
    let cheolsu = frame.clients.first()?;
    let is_quiet = frame.servers.iter().all(|server| matches!(server.role, Role::Follower | Role::Down));
    let is_lost =
        cheolsu.requests.first()?.waiting && frame.packets.iter().all(|packet| packet.term.is_some());
    Some(cheolsu.believed_leader).filter(|server| is_quiet && is_lost && frame.is_down(*server))
}

fn content(frame: &Frame, server: &Server, countdown: Option<Stopwatch>) -> Content {
    let voters = counted(frame, server.id);
    match server.role {
        Role::Down | Role::Unknown => Content::Nothing,
        Role::Leader if voters.is_empty() => Content::Alive,
        Role::Leader if is_followed(frame, server) && leaders(frame) == 1 => {
            Content::Tally { voters, standing: Standing::Past { late: late_voter(frame, server) } }
        }
        Role::Leader => Content::Tally { voters, standing: Standing::Elected },
        Role::Candidate if !server.votes.is_empty() => Content::Tally { voters, standing: Standing::Open },
        Role::Candidate | Role::PreCandidate => Content::TimeIsUp,
        Role::Follower => {
            ballot_of(frame, server).or(countdown.map(Content::Countdown)).unwrap_or(Content::Nothing)
        }
    }
}

/// A follower's ballot stays until it hears from a leader.
fn ballot_of(frame: &Frame, voter: &Server) -> Option<Content> {
    let is_counted_by = |candidate: &Server| counted(frame, candidate.id).contains(&voter.id);
    let has_vote = |it: &&Server| {
        let stands = matches!(it.role, Role::Candidate | Role::Leader) && it.term == voter.term;
        stands && (voter.voted_for == Some(it.id) || is_counted_by(it))
    };
    if voter.leader.is_some() {
        return None;
    }
    let candidates = Vec::from_iter(frame.servers.iter().filter(has_vote));
    Some(match candidates[..] {
        [] => return None,
        [winner] if winner.role == Role::Leader && is_counted_by(winner) => Content::Nothing,
        [winner] if winner.role == Role::Leader => Content::BallotOnItsWay,
        _ => Content::Ballot(candidates.iter().map(|candidate| candidate.id).collect()),
    })
}

/// The figures that the lesson's texts quote. The seconds count from Cheolsu's order, and are whole.
pub(crate) fn text_args(frame: &Frame, words: &Words) -> Args {
    let ordered_at = frame.game.as_ref().and_then(|game| game.ordered_at).unwrap_or_default();
    let seconds = |at: Option<Time>| plain((at.unwrap_or_default().since(ordered_at).ms() + 500) / 1_000);
    let mut lines = frame.episode.iter().flat_map(|episode| &episode.lines);
    let order = frame.clients.first().and_then(|client| client.requests.first());
    let late = frame.leader().and_then(|leader| late_voter(frame, leader));
    let if_late = |key| plain(late.map(|_| format!("{} ", words.text(key))).unwrap_or_default());
    args([
        ("term", plain(frame.servers.iter().map(|server| server.term).max().unwrap_or(0))),
        ("needed", plain(frame.quorum.as_ref().map_or(0, |quorum| quorum.votes))),
        ("voters", plain(frame.voters())),
        ("unneeded", if_late("heartbeat.game.aside-unneeded-vote")),
        ("late", if_late("heartbeat.game.aside-late-vote")),
        ("elected", seconds(lines.rfind(|line| line.kind == EventKind::Leads).map(|line| line.at))),
        ("sold", seconds(order.and_then(|order| order.timeline.committed_at))),
    ])
}
