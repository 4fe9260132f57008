//! Chooses the lines of free play that stay in sight. The others remain in the list, for screen readers, the keyboard
//! and the Timeline.

use model::frame::{Episode, EpisodeLine, EventKind, Fact, Orders, Origin, Question, Rank, Reach, Takeaway};
use model::sort::SortFew;
use strum::IntoStaticStr;

/// The current line or step comes on top of these.
const KEPT_LINES: usize = 5;

/// How the page shows a line. The names are CSS classes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Prominence {
    /// It stands beside the answer on any screen.
    Deciding,
    /// The press that has asked the question. It stands before the deciding line wherever there is room.
    Asking,
    /// Says why the user's attempt was refused or redirected, that a vote split, or that the leader changed.
    /// A short result has it if a row is free.
    Detour,
    Kept,
    /// The least important of five kept lines, and so the first to go where they do not fit.
    Spare,
    Trimmed,
}

/// Each line is given by the number of its event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Trimming {
    deciding: Option<u64>,
    asking: Option<u64>,
    detour: Option<u64>,
    spare: Option<u64>,
    trimmed: Vec<u64>,
    /// The lines that are not trimmed, except the deciding one. The least important comes first.
    pub dispensable: Vec<u64>,
}

impl Trimming {
    /// The newest line of each `watched` kind is the last to go.
    pub(super) fn of(episode: &Episode, watched: &[EventKind]) -> Trimming {
        let asking_press = episode.lines.iter().rfind(|line| line.origin == Origin::AskingPress);
        let newest_press = episode.lines.iter().rfind(|line| line.origin != Origin::Cluster);
        let deciding = episode.deciding_line();
        // A detour may displace a routine line, but not what has happened to an order or a read.
        let is_essential = |line: &&EpisodeLine| {
            line.rank >= Rank::DuplicateRecognized
                || [asking_press, newest_press, deciding].contains(&Some(line))
        };
        let mut room = KEPT_LINES.saturating_sub(episode.lines.iter().filter(is_essential).count());
        let mut commits = commits_of_other_orders(episode);
        commits.drain(..commits.len().saturating_sub(room));
        room -= commits.len();
        let detour = if room > 0 { detour(episode) } else { None };

        let mut foremost = vec![detour, newest_press, asking_press];
        foremost.extend(commits.into_iter().map(Some));
        foremost.extend(watched.iter().map(|kind| episode.lines.iter().rfind(|line| line.kind == *kind)));
        let is_other = |line: &&EpisodeLine| !foremost.contains(&Some(line)) && Some(*line) != deciding;
        let mut others: Vec<_> = episode.lines.iter().filter(is_other).collect();

        // The lowest rank goes first, and within a rank the oldest line.
        others.sort_few_by_key(|line| line.rank);
        let (trimmed, kept) =
            others.split_at(episode.lines.len().saturating_sub(KEPT_LINES).min(others.len()));
        let spare = if episode.lines.len() >= KEPT_LINES { kept.first() } else { None };
        let dispensable =
            kept.iter().chain(foremost.iter().flatten()).filter(|line| Some(**line) != deciding);

        let mut trimming = Trimming {
            deciding: deciding.map(|line| line.event_number),
            asking: asking_press.map(|line| line.event_number),
            detour: detour.map(|line| line.event_number),
            spare: spare.map(|line| line.event_number),
            trimmed: trimmed.iter().map(|line| line.event_number).collect(),
            dispensable: dispensable.map(|line| line.event_number).collect(),
        };
        if episode.takeaway.is_none()
            && let Some(current) = episode.lines.last()
        {
            trimming.keep(current.event_number);
        }
        trimming
    }

    pub(super) fn keep(&mut self, line: u64) {
        self.trimmed.retain(|trimmed| *trimmed != line);
        self.spare.take_if(|spare| *spare == line);
    }

    pub(super) fn prominence(&self, line: u64) -> Prominence {
        if self.deciding == Some(line) {
            Prominence::Deciding
        } else if self.asking == Some(line) {
            Prominence::Asking
        } else if self.detour == Some(line) {
            Prominence::Detour
        } else if self.trimmed.contains(&line) {
            Prominence::Trimmed
        } else if self.spare == Some(line) {
            Prominence::Spare
        } else {
            Prominence::Kept
        }
    }
}

/// The commits since the question that the deciding line does not cover. They say why the books have fallen.
fn commits_of_other_orders(episode: &Episode) -> Vec<&EpisodeLine> {
    let Some(deciding) = episode.deciding_line() else { return Vec::new() };
    let is_other =
        |orders: &Orders| orders.numbers.iter().any(|number| !deciding.is_about(orders.client, *number));
    let commits = episode
        .lines
        .iter()
        .filter(|line| line.event_number >= episode.asked_by && matches!(line.fact, Fact::Commits { .. }));
    commits.filter(|line| line.orders.as_ref().is_some_and(is_other)).collect()
}

/// The first obstacle between the question and the line that decides it.
fn detour(episode: &Episode) -> Option<&EpisodeLine> {
    let deciding = episode.deciding_line()?;
    let on_the_way = episode.asked_by..deciding.event_number;
    let lines = || episode.lines.iter().filter(|line| on_the_way.contains(&line.event_number));

    if matches!(
        episode.question,
        Question::Order | Question::Retry(_) | Question::Request(_) | Question::Read(_)
    ) {
        // After a failure, a redirection is only its consequence.
        let failure = lines().find(|line| {
            matches!(line.fact, Fact::Copies { reach: Reach::TooFew, .. } | Fact::Detour { .. })
        });
        let redirection = || lines().find(|line| matches!(line.fact, Fact::Redirects { .. }));
        let takeover = || lines().rfind(|line| matches!(line.fact, Fact::Wins { .. }));
        return failure.or_else(redirection).or_else(takeover);
    }

    let has_lost = |server| {
        episode.question == Question::Campaign(server)
            && !matches!(episode.takeaway, Some(Takeaway::Won { .. }))
    };
    let refusal =
        lines().find(|line| matches!(line.fact, Fact::Refuses { candidate, .. } if has_lost(candidate)));
    lines().find(|line| line.fact == Fact::SplitVote).or(refusal)
}
