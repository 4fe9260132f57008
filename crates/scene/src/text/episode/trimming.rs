//! Chooses the lines of free play that stay in sight. The others remain in the list, for screen readers, the keyboard
//! and the Timeline.

use model::frame::{Episode, Origin};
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
    Kept,
    /// The least important of the kept lines, for which the home page has no row on a phone.
    Spare,
    Trimmed,
}

/// Each line is given by the number of its event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Trimming {
    deciding: Option<u64>,
    asking: Option<u64>,
    spare: Option<u64>,
    trimmed: Vec<u64>,
}

impl Trimming {
    pub fn of(episode: &Episode) -> Trimming {
        let asking_press = episode.lines.iter().rfind(|line| line.origin == Origin::AskingPress);
        let newest_press = episode.lines.iter().rfind(|line| line.origin != Origin::Cluster);
        let deciding = episode.deciding_line();
        let mut others: Vec<_> = episode
            .lines
            .iter()
            .filter(|line| ![asking_press, newest_press, deciding].contains(&Some(line)))
            .collect();

        // The lowest rank goes first, and within a rank the oldest line.
        let mut take_least_important = || {
            let nth = (0..others.len()).min_by_key(|nth| others[*nth].rank)?;
            Some(others.remove(nth).event_number)
        };
        let surplus = episode.lines.len().saturating_sub(KEPT_LINES);
        let trimmed = (0..surplus).filter_map(|_| take_least_important()).collect();
        let spare = if episode.lines.len() >= KEPT_LINES { take_least_important() } else { None };

        let mut trimming = Trimming {
            deciding: deciding.map(|line| line.event_number),
            asking: asking_press.map(|line| line.event_number),
            spare,
            trimmed,
        };
        if episode.takeaway.is_none()
            && let Some(current) = episode.lines.last()
        {
            trimming.keep(current.event_number);
        }
        trimming
    }

    pub fn keep(&mut self, line: u64) {
        self.trimmed.retain(|trimmed| *trimmed != line);
        self.spare.take_if(|spare| *spare == line);
    }

    pub fn prominence(&self, line: u64) -> Prominence {
        if self.deciding == Some(line) {
            Prominence::Deciding
        } else if self.asking == Some(line) {
            Prominence::Asking
        } else if self.trimmed.contains(&line) {
            Prominence::Trimmed
        } else if self.spare == Some(line) {
            Prominence::Spare
        } else {
            Prominence::Kept
        }
    }
}
