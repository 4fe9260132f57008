//! The path on which the main button leads through a game. A chapter is one run, and the usual path has two:
//! the failure, and the same run with the fix.
//!
//! A chapter only suggests moves. The user may make others, and the simulation decides how the run ends.
//! Playback pauses at a chapter's *cues*, which determine what the main button does (`main_button.rs` in `driver`).

use model::ids::ServerId;

use super::Situation;

pub struct Chapter {
    /// Selects texts: `to-<name>` labels the button that leads here if the rule stays the same, and
    /// `ask-<move>-<name>` replaces the prompt of a move.
    pub name: &'static str,
    /// Whether the game's `switch` is on.
    pub is_switched: bool,
    /// The main button offers the first cue that is due. If none is, it offers the first possible move that
    /// pauses time.
    pub cues: &'static [Cue],
    /// The endings that complete the chapter. Without any, the main button leads on at once.
    pub endings: &'static [&'static str],
    /// The server whose knowledge the picture shows now, instead of the whole truth.
    pub viewpoint: fn(&Situation) -> Option<ServerId>,
}

impl Chapter {
    /// The run under the wrong rule with which a game starts.
    pub(crate) const fn failure(endings: &'static [&'static str], cues: &'static [Cue]) -> Chapter {
        Chapter { name: "failure", is_switched: false, cues, endings, viewpoint: |_| None }
    }

    /// The run with the game's rule switched on.
    pub const fn fix(endings: &'static [&'static str], cues: &'static [Cue]) -> Chapter {
        Chapter { name: "fix", is_switched: true, cues, endings, viewpoint: |_| None }
    }
}

/// A moment at which playback pauses for the main button, so that no lesson depends on quick reflexes.
pub struct Cue {
    /// The button's text key is `<lesson>.game.move-<name>`.
    pub name: &'static str,
    /// Whether the button makes the move with that name. Otherwise it only resumes playback.
    pub is_move: bool,
    pub is_due: fn(&Situation) -> bool,
    /// Whether the servers are as its prompt says. Otherwise the game is off course.
    pub has_its_servers: fn(&Situation) -> bool,
}

impl Cue {
    /// Offers a move, provided that it is possible.
    pub const fn press(name: &'static str, is_due: fn(&Situation) -> bool) -> Cue {
        Cue { name, is_move: true, is_due, has_its_servers: |_| true }
    }

    /// Offers to resume playback. While the cue stays due, its prompt stays on screen.
    pub const fn resume(name: &'static str, is_due: fn(&Situation) -> bool) -> Cue {
        Cue { name, is_move: false, is_due, has_its_servers: |_| true }
    }
}
