//! Lays out the words that a step adds to a row: the variables that it cites, and the slot that a retry has left empty.
//!
//! ```text
//!                  unused_slot       variables, after the log
//! (A) [ 1 ] [ 1 ] ╎ no new entry ╎   commitIndex 2
//!
//! (B) [ 1 ] [ 1 ] [ 2 ] [ 2 ] [ 2 ] [ 2 ] [ 2 ] [ 2 ]
//!                   ▲ nextIndex 3    variables, below a log that fills its row
//! ```

use model::frame::{EventKind, Pin, Server};
use model::ids::Endpoint;

use super::canvas::Canvas;
use super::logs::BOX_INSET;
use super::removed;
use crate::cluster::server_paint::SERVER_HALF_SIZE;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, LINE, Label, bold_width};
use crate::graphics::shape::Shape;

/// From the end of the log, or of its unused slot, to the variables.
const GAP_AFTER_LOG: f64 = 6.0;
/// From the tiles to the variables below them.
const GAP_BELOW_LOG: f64 = 2.5;
/// From the centre of the mark for matchIndex or nextIndex to the variables.
const GAP_AFTER_MARK: f64 = 12.0;
/// The height that the variables need below a log.
const HEIGHT_BELOW_LOG: f64 = LINE + 4.0;
/// The distance of a text from the ends of the log above it, or of the slot around it.
const PADDING: f64 = 4.0;
const SLOT_WIDTH_MAX: f64 = 136.0;

/// A note beside the ring ends at most this far from the ring's middle, and at least this far from the picture's edge.
const RING_DISTANCE_MAX: f64 = 320.0;
const EDGE_MARGIN: f64 = 2.0;

const SEPARATOR: &str = ", ";

pub(super) struct Notes {
    pub unused_slot: Option<UnusedSlot>,
    pub variables: Option<Label>,
}

/// Where a retry would have been appended, had the reply cache not answered it.
pub(super) struct UnusedSlot {
    pub area: Rect,
    pub label: Label,
}

impl Notes {
    pub(super) fn of_row(canvas: &Canvas, server: &Server) -> Notes {
        if !canvas.marks.variables {
            let variables = if canvas.marks.named_next_index { at_next_index(canvas, server) } else { None };
            return Notes { unused_slot: None, variables };
        }

        let mut texts: Vec<String> =
            canvas.pins.iter().filter_map(|pin| variable(canvas, server, *pin)).collect();
        texts.dedup();

        // If the slot has no room, its words join the variables.
        let appends_nothing = canvas.layout.panels.logs
            && (step_is_cache_hit(canvas, server) || result_is_cache_hit(canvas, server));
        let unused_slot = if appends_nothing { unused_slot(canvas, server) } else { None };
        if appends_nothing && unused_slot.is_none() {
            texts.push(canvas.text("no-new-entry"));
        }

        let log_end = match &unused_slot {
            Some(slot) => slot.area.right(),
            None => end_of_cells(canvas, server),
        };
        let after_log = Point::new(log_end + GAP_AFTER_LOG, canvas.row_y(server.id));
        let variables = fit(canvas, &texts, after_log).or_else(|| below_log(canvas, server, &texts, log_end));
        Notes { unused_slot, variables }
    }

    /// The parts of the row that the notes cover.
    pub(super) fn areas(&self) -> Vec<Rect> {
        let slot = self.unused_slot.as_ref().map(|slot| slot.area);
        self.variables.iter().map(Label::rect).chain(slot).collect()
    }
}

/// The name of a slide's mark, beside it if the gap below the row has room, and otherwise after the log.
fn at_next_index(canvas: &Canvas, server: &Server) -> Option<Label> {
    let next = canvas.cited_next_index(server.id)?.next;
    let texts = [next_index(canvas, next)];

    let below_y = canvas.log_area(server.id).bottom() + LINE / 2.0;
    let beside_mark = Point::new(canvas.columns.x(next) + GAP_AFTER_MARK, below_y);
    if canvas.layout.table.gap() >= FONT
        && let Some(label) = fit(canvas, &texts, beside_mark)
    {
        return Some(label);
    }
    fit(canvas, &texts, Point::new(end_of_cells(canvas, server) + GAP_AFTER_LOG, canvas.row_y(server.id)))
}

/// False for a duplicate that is caught only when it is applied, because that one does have an entry.
fn step_is_cache_hit(canvas: &Canvas, server: &Server) -> bool {
    let Some(step) = &canvas.frame.step else { return false };
    step.line.kind == EventKind::AnswersFromCache && canvas.cache_hit(server.id).is_some()
}

/// Whether a cache hit of this server has decided the episode whose result is shown. "No new entry" stays true
/// only until a later line tells of an append, a membership change or a new leader.
fn result_is_cache_hit(canvas: &Canvas, server: &Server) -> bool {
    use EventKind::{Appends, ChangesMembers, Leads};
    let Some(episode) = canvas.result() else { return false };
    let (Some(line), Some(hit)) = (episode.lasting_cache_hit(), canvas.lasting_cache_hit(server.id)) else {
        return false;
    };

    let entries = server
        .log
        .iter()
        .filter(|entry| entry.client == Some(hit.client) && entry.number == Some(hit.number));
    let has_grown =
        episode.lines_after(line).any(|later| matches!(later.kind, Appends | ChangesMembers | Leads));
    // One entry is the original request. A second would be the retry.
    entries.count() <= 1 && !has_grown
}

/// `None` if its label does not fit.
fn unused_slot(canvas: &Canvas, server: &Server) -> Option<UnusedSlot> {
    let log = canvas.log_area(server.id);
    // The Story view draws only the entries that are orders.
    let last_order = server.log.iter().rfind(|entry| entry.item.is_some());
    let last_drawn = match last_order {
        Some(order) if canvas.focus.is_story_view => order.index,
        _ => server.last_index,
    };
    let left = canvas.columns.x_after(last_drawn) + BOX_INSET;
    let area = Rect { left, width: (log.right() - left).min(SLOT_WIDTH_MAX), ..log };
    let label = Label::fitting([canvas.text("no-new-entry")], area.center(), area.width - 2.0 * PADDING)?;
    Some(UnusedSlot { area, label: label.bold() })
}

/// The right edge of the last column in which the row has an entry, a tag or an outline.
fn end_of_cells(canvas: &Canvas, server: &Server) -> f64 {
    let tagged = removed::tagged(canvas, server).map(|entry| entry.index);
    let cited =
        canvas.cited_positions.iter().filter(|cited| cited.server == server.id).map(|cited| cited.index);
    let last_index = tagged.chain(cited).fold(server.last_index, u64::max);

    if last_index == 0 || !canvas.layout.panels.logs {
        return canvas.layout.table.logs.left;
    }
    canvas.columns.x(last_index) + canvas.columns.step / 2.0
}

fn below_log(canvas: &Canvas, server: &Server, texts: &[String], log_end: f64) -> Option<Label> {
    let table = &canvas.layout.table;
    let log = canvas.log_area(server.id);
    let is_last_row = canvas.frame.servers.last().is_some_and(|last| last.id == server.id);
    let free_height = if is_last_row { table.rows.bottom() - log.bottom() } else { table.gap() };
    if free_height < HEIGHT_BELOW_LOG {
        return None;
    }

    let x = match canvas.marked_progress(server.id) {
        Some(progress) if canvas.progress_marks.next_index => {
            canvas.columns.x(progress.next) + GAP_AFTER_MARK
        }
        Some(progress) if canvas.progress_marks.match_index => {
            canvas.columns.x(progress.matched) + GAP_AFTER_MARK
        }
        _ => {
            // Right-align with the log's end. At the left, "not on disk" would seem to describe the first entry.
            let right = log_end.min(log.right()) - PADDING;
            let width = bold_width(&texts.join(SEPARATOR), FONT);
            (right - width).max(log.left + PADDING)
        }
    };
    fit(canvas, texts, Point::new(x, log.bottom() + LINE / 2.0 + GAP_BELOW_LOG))
}

/// As many of the texts as fit between `start` and the right edge of the logs.
fn fit(canvas: &Canvas, texts: &[String], start: Point) -> Option<Label> {
    let longest_first = (1..=texts.len()).rev().map(|count| texts[..count].join(SEPARATOR));
    let label = Label::fitting(longest_first, start, canvas.layout.table.logs.right() - start.x)?;
    Some(label.anchor(Anchor::Start).bold())
}

/// The text of a cited value, if it belongs into this server's row.
fn variable(canvas: &Canvas, server: &Server, pin: Pin) -> Option<String> {
    let Canvas { layout, .. } = canvas;
    let id = server.id;
    if pin == Pin::VotedFor(id) {
        return Some(voted_for(canvas, server));
    }
    // On the ring, a server shows its term itself.
    if pin == Pin::Term(id) && !layout.panels.ring {
        return Some(canvas.fill("term", server.term));
    }

    // The other variables point into the log.
    if !layout.panels.logs {
        return None;
    }
    // In a live run, the marks alone show a follower's progress.
    let progress = if layout.playback.is_live() { None } else { canvas.marked_progress(id) };
    let has_unsynced = server.durable_index < server.last_index;
    match pin {
        Pin::MatchIndex { follower } if follower == id => Some(format!("matchIndex {}", progress?.matched)),
        Pin::NextIndex { follower } if follower == id => Some(next_index(canvas, progress?.next)),
        Pin::CommitIndex(owner) if owner == id => Some(format!("commitIndex {}", server.commit_index)),
        Pin::LastApplied(owner) if owner == id => Some(format!("lastApplied {}", server.applied)),
        Pin::Durable(owner) if owner == id && has_unsynced => Some(canvas.text("not-on-disk")),
        _ => None,
    }
}

/// Such as "nextIndex 4", or "nextIndex 5 → 4" in the step that moves it.
fn next_index(canvas: &Canvas, next: u64) -> String {
    if let Some(explanation) = canvas.frame.explanation()
        && explanation.args.contains_key("old-next")
    {
        return canvas.words.fill("raft.next-index-moves", &explanation.args);
    }
    format!("nextIndex {next}")
}

fn voted_for(canvas: &Canvas, server: &Server) -> String {
    let candidate = server.voted_for.map_or_else(|| canvas.text("none"), |id| id.to_string());
    format!("votedFor {candidate}")
}

/// The ring alone has no rows, so a cited vote stands in its lower right corner, unless a server is there.
pub(super) fn beside_ring(canvas: &Canvas) -> Option<Shape> {
    let voter = canvas.acting?;
    if !canvas.marks.variables || canvas.layout.panels.has_rows() || !canvas.is_cited(Pin::VotedFor(voter.id))
    {
        return None;
    }

    let stage = &canvas.layout.stage;
    let right = (stage.middle.x + RING_DISTANCE_MAX).min(stage.width - EDGE_MARGIN);
    let text = format!("{}: {}", voter.id, voted_for(canvas, voter));
    let label = Label::new(text, right, stage.height - LINE / 2.0).anchor(Anchor::End).bold();
    let mut servers = canvas.frame.servers.iter().filter_map(|server| stage.at(Endpoint::Server(server.id)));
    let is_covered = servers.any(|at| label.rect().distance(at) < SERVER_HALF_SIZE * stage.scale);
    (!is_covered).then(|| label.shape())
}
