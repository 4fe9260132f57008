//! The path on which the main button leads through a game. A chapter is one run, and the usual path has two:
//! the failure, and the same run with the fix.
//!
//! A chapter only suggests moves. The user may make others, and the simulation decides how the run ends.
//! Playback pauses at a chapter's *cues*, which determine what the main button does (`main_button.rs` in `driver`).

use model::frame::LessonPart;
use model::ids::ServerId;
use model::rules::Rule;

use super::{LessonStep, Program, Situation};

pub struct Chapter {
    /// Selects texts: `to-<name>` labels the button that leads here if the game's `switch` stays the same,
    /// `ask-<move>-<name>` replaces the prompt of a move, and `without-<name>`, `with-<name>` or `note-<name>` says how
    /// the rules stand.
    pub name: &'static str,
    /// Its `Start::chapter`, which links and stories store. Without one, that is its place in the game. A number never gets
    /// another meaning, and 0 is always the game's own opening.
    pub number: Option<u8>,
    /// The rule that it adds to the game's set-up, usually the game's `switch`.
    pub rule: Option<Rule>,
    /// The option that it adds, by name.
    pub option: Option<(&'static str, u32)>,
    /// It takes the place of the lesson's program.
    pub program: Option<&'static Program>,
    pub part: LessonPart,
    /// Whether a chapter that begins with the problem has come to the fix.
    pub is_fixed: fn(&Situation) -> bool,
    /// Whether a shared run that names no chapter is of this one, if a later one has the same rule.
    pub fits: fn(&Situation) -> bool,
    /// The steps that take the place of the game's opening.
    pub opening: Option<fn() -> Vec<LessonStep>>,
    /// The main button offers the first cue that is due. If none is, it offers the first possible move that
    /// pauses time.
    pub cues: &'static [Cue],
    /// The endings that complete the chapter.
    pub endings: &'static [&'static str],
    /// Whether the user commits in the leader's place, which no program can show.
    pub is_manual: bool,
    /// The server whose knowledge the picture shows now, instead of the whole truth.
    pub viewpoint: fn(&Situation) -> Option<ServerId>,
}

impl Chapter {
    /// The run under the wrong rule with which a game starts.
    pub(crate) const fn failure(endings: &'static [&'static str], cues: &'static [Cue]) -> Chapter {
        Chapter {
            name: "failure",
            number: None,
            rule: None,
            option: None,
            program: None,
            part: LessonPart::Problem,
            is_fixed: |_| false,
            fits: |_| true,
            opening: None,
            cues,
            endings,
            is_manual: false,
            viewpoint: |_| None,
        }
    }

    pub(crate) const fn fix(endings: &'static [&'static str], cues: &'static [Cue]) -> Chapter {
        Chapter { name: "fix", part: LessonPart::Fix, ..Chapter::failure(endings, cues) }
    }

    pub(crate) const fn with(self, rule: Rule) -> Chapter {
        Chapter { rule: Some(rule), ..self }
    }

    pub(crate) const fn numbered(self, number: u8) -> Chapter {
        Chapter { number: Some(number), ..self }
    }

    pub(crate) const fn opening_with(self, opening: fn() -> Vec<LessonStep>) -> Chapter {
        Chapter { opening: Some(opening), ..self }
    }

    pub(crate) const fn in_extra(self) -> Chapter {
        Chapter { part: LessonPart::Extra, ..self }
    }

    pub fn is_extra(&self) -> bool {
        self.part == LessonPart::Extra
    }
}

/// The two outcomes on a lesson's last screen. Each names the first stop of the main path that has this ending or cue.
pub struct Summary {
    pub failure: &'static str,
    pub fix: Option<&'static str>,
}

impl Summary {
    pub(crate) const fn of(failure: &'static str, fix: &'static str) -> Summary {
        Summary { failure, fix: Some(fix) }
    }
}

/// A moment at which playback pauses for the main button, so that no lesson depends on quick reflexes.
pub struct Cue {
    /// The button's text key is `<lesson>.game.move-<name>`.
    pub name: &'static str,
    /// Whether the button makes the move with that name. Otherwise it only resumes playback.
    pub is_move: bool,
    pub is_due: fn(&Situation) -> bool,
    /// Whether the run plays on while the button waits for its press.
    pub is_live: bool,
    /// Whether the servers are as its prompt says. Otherwise the game is off course.
    pub has_its_servers: fn(&Situation) -> bool,
}

impl Cue {
    /// Offers a move, provided that it is possible.
    pub const fn press(name: &'static str, is_due: fn(&Situation) -> bool) -> Cue {
        Cue { name, is_move: true, is_due, is_live: false, has_its_servers: |_| true }
    }

    /// Offers to resume playback. While the cue stays due, its prompt stays on screen.
    pub const fn resume(name: &'static str, is_due: fn(&Situation) -> bool) -> Cue {
        Cue { name, is_move: false, is_due, is_live: false, has_its_servers: |_| true }
    }
}
