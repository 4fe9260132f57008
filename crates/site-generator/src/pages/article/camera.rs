//! Draws a frame for a figure, with only the parts that the article has introduced by then. Two comments in the
//! figure's script choose them:
//!
//! | comment | meaning |
//! |---|---|
//! | `# Shows: timers votes` | the [`Part`]s to draw besides servers, purchases and customers |
//! | `# Logs: 2 5` | draws the logs of this many servers, with this many columns, instead of the ring |

use anyhow::{Context, Result};
use model::frame::{EventKind, Fact, Frame, MessageKind, Packet, Role};
use model::ids::ServerId;
use model::words::Words;
use scene::Scene;
use scene::cluster::Face;
use scene::cluster::layout::{Form, Layout, LessonPictureKind, seated_customers};
use scene::cluster::majority::{Counted, Majority};
use scene::cluster::{LinkKind, Speech};
use scene::role_diagram::Orientation;
use scene::story_view::episode_notes::Note;
use scene::story_view::lesson_pictures::PAINTER;
use scene::story_view::{self};
use scene::text::description::{Detail, describe};
use strum::EnumString;

/// In a smaller server, "term 1" runs into the outline.
const CAPTIONED_SCALE_MIN: f64 = 0.9;

#[derive(Clone, Copy, PartialEq, Eq, EnumString)]
#[strum(serialize_all = "kebab-case")]
enum Part {
    /// The followers' answers to the leader's entries.
    Acks,
    /// Cheolsu's balance at each server, where they disagree.
    Balances,
    Heartbeats,
    Timers,
    /// The requests for votes, and their answers.
    Votes,
    /// The counts in the middle of the ring.
    Ballots,
    Copies,
    Terms,
    /// The numbers of orders, and the reply caches.
    Receipts,
    /// The entry that a message names as preceding its own, in the rows of logs.
    Preceding,
    /// The paper's Figure 4, instead of the ring.
    Roles,
}

pub(super) struct Camera {
    parts: Vec<Part>,
    /// The number of rows and of columns.
    logs: Option<(usize, u8)>,
    /// Routes take long to compute, so they are kept while the same servers are there.
    layout: Option<(Vec<ServerId>, Layout)>,
}

impl Camera {
    pub(super) fn of(script: &str) -> Result<Camera> {
        let comment = |prefix| script.lines().find_map(|line| line.strip_prefix(prefix));
        let names = comment("# Shows: ").unwrap_or_default().split_whitespace();
        let parts = names.map(|name| name.parse().ok().with_context(|| format!("there is no part `{name}`")));
        let grid = |text: &str| {
            let (rows, columns) = text.split_once(' ')?;
            rows.parse().ok().zip(columns.parse().ok())
        };
        let logs = comment("# Logs: ").map(|text| grid(text).context("`# Logs:` takes two numbers"));
        Ok(Camera { parts: parts.collect::<Result<_>>()?, logs: logs.transpose()?, layout: None })
    }

    /// The URL parameters with which the sandbox shows a similar picture, each followed by `&`.
    pub(super) fn parameters(&self) -> &'static str {
        if self.shows(Part::Roles) {
            "view=raft&panels=roles&"
        } else if self.shows_logs() {
            "view=raft&panels=logs&"
        } else {
            ""
        }
    }

    fn shows_logs(&self) -> bool {
        self.logs.is_some()
    }

    fn shows(&self, part: Part) -> bool {
        self.parts.contains(&part)
    }

    pub(super) fn draw(&mut self, whole: &Frame) -> Scene {
        if self.shows(Part::Roles) {
            return Scene::of_roles(whole, Orientation::Upright, true);
        }

        let frame = self.simplified(whole);
        let ids: Vec<_> = frame.server_ids().collect();
        let layout = match self.layout.take() {
            Some((same, layout)) if same == ids => layout,
            _ => self.arrange(&frame),
        };
        let mut scene = story_view::draw(&frame, &layout);
        scene.arrows.clear();
        scene.links.retain(|link| link.kind != LinkKind::Working);
        if !self.shows(Part::Terms) {
            scene.center = None;
        }
        scene.notes.retain(|note| match note {
            Note::Count { majority, .. } => majority.counted == Counted::Votes && self.shows(Part::Ballots),
            // Several candidates share one tally.
            Note::Captions { .. } => self.shows(Part::Ballots),
            Note::CutOff(_) => true,
            Note::LostReceipt { .. } | Note::SavedReceipt { .. } => self.shows(Part::Receipts),
            _ => false,
        });
        // The count stays for as long as its leader does.
        if self.shows(Part::Copies)
            && let Some(majority) = Majority::of_own_purchase(whole)
        {
            let spot = layout.spot_inside(layout.middle);
            scene.notes.push(Note::Count { majority, spot, pointer: Vec::new() });
        }
        let terms =
            || frame.servers.iter().filter(|server| server.role != Role::Down).map(|server| server.term);
        let shows_terms = self.shows(Part::Terms) && terms().min() != terms().max();
        for server in &mut scene.servers {
            server.shown_term = None;
            if shows_terms && server.role != Role::Down {
                server.face = Face::Term;
                server.scale = server.scale.max(CAPTIONED_SCALE_MIN / server.head_scale);
            }
            if !self.shows(Part::Balances) {
                server.speech = None;
            }
            // These numbers are not drawn, and would only split the shots.
            server.queue = 0;
            server.entries_total = 0;
            server.committed = 0;
        }
        for client in &mut scene.clients {
            client.speech.take_if(|speech| matches!(speech, Speech::Slogan(_)));
        }
        self.layout = Some((ids, layout));
        scene
    }

    /// The picture in words.
    pub(super) fn describe(&self, frame: &Frame, words: &Words) -> String {
        let detail = if self.shows(Part::Roles) {
            Detail::Roles
        } else if self.shows_logs() {
            Detail::Entries
        } else {
            Detail::Orders
        };
        describe(&self.simplified(frame), detail, words).join(" ")
    }

    fn arrange(&self, frame: &Frame) -> Layout {
        match self.logs {
            Some((_, columns)) => {
                let counted =
                    LessonPictureKind::Logs { columns, marks_preceding: self.shows(Part::Preceding) };
                PAINTER.layout_of(frame, counted, Form::Narrow)
            }
            None => Layout::without_books(frame, &seated_customers(frame), Form::Narrow),
        }
    }

    /// The frame without what the figure hides.
    fn simplified(&self, frame: &Frame) -> Frame {
        let mut frame = frame.clone();
        frame.servers.truncate(self.logs.map_or(usize::MAX, |(rows, _)| rows));
        frame.packets.retain(|packet| self.shows_packet(packet));
        for server in &mut frame.servers {
            if !self.shows(Part::Timers) {
                server.timer = None;
            }
            // No figure is about the moment before an entry is on disk.
            server.durable_index = server.last_index;
        }
        if !self.shows(Part::Receipts) {
            frame.answers.clear();
            for packet in &mut frame.packets {
                packet.number = None;
                packet.is_saved = false;
            }
        }
        // The captions tell the story. The picture needs only these lines, and dims nothing without the others.
        if let Some(episode) = &mut frame.episode {
            episode.lines.retain(|line| {
                let is_receipt = matches!(line.fact, Fact::FindsInCache { .. }) && self.shows(Part::Receipts);
                is_receipt || matches!(line.fact, Fact::Deletes { .. }) || line.kind == EventKind::Sees
            });
        }
        frame
    }

    fn shows_packet(&self, packet: &Packet) -> bool {
        match packet.kind {
            MessageKind::Heartbeat => self.shows(Part::Heartbeats),
            MessageKind::HeartbeatAnswer => false,
            // The ring draws only purchases.
            MessageKind::Append => packet.item.is_some() || self.shows_logs(),
            MessageKind::AppendAnswer => self.shows(Part::Acks),
            MessageKind::Vote
            | MessageKind::VoteAnswer
            | MessageKind::PreVote
            | MessageKind::PreVoteAnswer => self.shows(Part::Votes),
            _ => true,
        }
    }
}
