//! The lesson definitions. Each lesson is one file with its game, its challenge and its references; its
//! texts are in `locales/`. The driver plays the lessons, and the `site-generator` crate generates their
//! pages.
//!
//! No outcome is prepared. A move issues the same commands as a user would, the simulation determines
//! what happens, and the game only recognizes the ending.

mod batching;
mod boss;
mod busy_shop;
mod chapter;
pub mod claims;
mod cluster_state;
mod crash_challenge;
mod first_release;
mod game;
mod generation_clock;
mod goal;
mod heartbeat;
mod helpers;
mod high_water_mark;
mod idempotent_receiver;
mod incidents;
mod leader_and_followers;
mod majority_quorum;
mod new_machines;
mod program;
mod single_server;
mod stale_reads;
mod stateless_web_servers;
mod steps;
mod update_queue;
mod write_ahead_log;

use model::command::{Command, Timed};
use model::ids::{ClientId, Endpoint, ServerId};
use model::lesson::LessonId;
use model::rules::Rules;
use model::time::{Span, Time};
use model::wire::{Part, Start};
use simulation::sim::{Options, Sim, TraceEvent};
use simulation::work::Budget;

pub use chapter::{Chapter, Cue, Summary};
pub use game::{Ending, Game, Move, Offer, Situation};
pub use goal::Goal;
pub use program::{Program, ProgramTracker};
pub use steps::{LessonStep, Resolved, resolve};

/// Everything about a lesson except its texts.
pub struct Lesson {
    pub id: LessonId,
    /// A question that a lecturer can ask before the class plays.
    pub question: Option<Question>,
    pub game: Game,
    /// Another game, with its own failure and fix. Its texts are under `<lesson>.game.second`.
    pub second_game: Option<Game>,
    /// The lines that the code pane shows during the game with which the lesson opens.
    pub program: Option<Program>,
    pub summary: Summary,
    /// `None` for the boss level, the levels after it and the incidents.
    pub challenge: Option<Challenge>,
    /// The source files that implement the pattern. `raft/…` is in the crate `raft`, and the others are in
    /// `simulation`.
    pub code: &'static [&'static str],
    /// The URL of documentation for a real system that uses the pattern.
    pub example_url: &'static str,
    /// Further reading, as title and URL.
    pub sources: &'static [(&'static str, &'static str)],
}

/// A multiple-choice question for a class. Its text keys are `<lesson>.aloud` and those under
/// `<lesson>.slide`.
pub struct Question {
    /// The number of the right answer, counted from 1.
    pub right: u8,
    /// The walkthrough that demonstrates the answer, in the format of [`Ending::walkthrough`].
    pub walkthrough: &'static str,
}

/// A task to solve in free play.
pub struct Challenge {
    pub setup: fn() -> Setup,
    /// Creates the tracker that detects when the task is solved.
    pub goal: fn() -> Goal,
    /// Buttons beside those of free play, for an action that needs exact timing.
    pub moves: &'static [Move],
    /// The shortest known solution.
    pub solution: fn() -> Vec<LessonStep>,
}

impl Challenge {
    /// The number of actions in the reference solution.
    pub fn par(&self) -> u32 {
        let mut steps = (self.solution)();
        steps.dedup_by(|one, other| {
            matches!((one, other), (LessonStep::Do(one), LessonStep::Do(other)) if are_one_action(one, other))
        });
        steps.iter().filter(|step| matches!(step, LessonStep::Do(_) | LessonStep::Choose(_))).count() as u32
    }
}

/// Whether two commands of the same instant count as one action in a challenge, because one button issues them.
pub fn are_one_action(one: &Command, other: &Command) -> bool {
    match (one, other) {
        (Command::TimeOut { .. }, Command::TimeOut { .. }) => true,
        // "Cut off" and "Reconnect" may need a command for each link of their server.
        (Command::Cut { from, .. }, Command::Cut { from: same, .. })
        | (Command::Heal { from, .. }, Command::Heal { from: same, .. }) => from == same,
        _ => false,
    }
}

impl Lesson {
    pub const ALL: &'static [Lesson] = &[
        single_server::LESSON,
        stateless_web_servers::LESSON,
        write_ahead_log::LESSON,
        leader_and_followers::LESSON,
        heartbeat::LESSON,
        generation_clock::LESSON,
        majority_quorum::LESSON,
        high_water_mark::LESSON,
        update_queue::LESSON,
        idempotent_receiver::LESSON,
        boss::LESSON,
        new_machines::LESSON,
        stale_reads::LESSON,
    ];

    pub const INCIDENTS: &'static [Lesson] = incidents::ALL;

    /// Returns the lessons and incidents that have a classroom question, in lecture order.
    pub fn with_questions() -> impl Iterator<Item = (&'static Lesson, &'static Question)> {
        let all = Lesson::ALL.iter().chain(Lesson::INCIDENTS);
        all.filter_map(|lesson| Some((lesson, lesson.question.as_ref()?)))
    }

    /// The game of this part of the lesson. `None` for free play.
    pub fn game_of(&self, part: Part) -> Option<&Game> {
        match part {
            Part::Game => Some(&self.game),
            Part::SecondGame => self.second_game.as_ref(),
            Part::Challenge | Part::FirstRelease => None,
        }
    }

    /// The program that the code pane shows during a run.
    pub fn program_of(&'static self, start: &Start) -> Option<&'static Program> {
        if start.part != Part::main_of(self.id) {
            return None;
        }
        let game = self.game_of(start.part)?;
        let chapter = game.started_chapter(start).map(|index| &game.chapters[index]);
        chapter.and_then(|chapter| chapter.program).or(self.program.as_ref())
    }

    /// Its own program, and that of its extra.
    pub fn programs(&self) -> impl Iterator<Item = &Program> {
        self.program.iter().chain(self.game.chapters.iter().find_map(|chapter| chapter.program))
    }

    /// Whether its second game follows the first.
    pub fn has_two_parts(&self) -> bool {
        self.second_game.is_some() && Part::main_of(self.id) == Part::Game
    }

    /// The endings of both games.
    pub fn endings(&self) -> impl Iterator<Item = &Ending> {
        [&self.game].into_iter().chain(&self.second_game).flat_map(|game| game.endings)
    }

    pub fn of(id: LessonId) -> &'static Lesson {
        let mut all = Lesson::ALL.iter().chain(Lesson::INCIDENTS);
        all.find(|lesson| lesson.id == id).expect("each name has its lesson")
    }
}

/// The initial conditions of a run. The home page and the sandbox use the default.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setup {
    pub options: Options,
    /// The rules that the lesson begins with.
    pub rules: Rules,
    /// Links with a fixed delay, as sender, receiver and delay.
    pub delays: Vec<(Endpoint, Endpoint, Span)>,
    /// When the servers start. With a prelude, this is before time zero.
    pub begin: Time,
    /// Commands that run before time zero. The page shows the run from time zero on.
    pub prelude: Vec<Timed>,
    /// Clients that get a session in the prelude, at [`SESSIONS_OPEN`].
    pub sessions: Vec<ClientId>,
}

/// When the prelude opens sessions. By then there is a leader, which has time to commit them before time
/// zero.
const SESSIONS_OPEN: Time = Time::from_ms(-1_500);

impl Default for Setup {
    /// The setup of the home page and the sandbox. It has no prelude, so the first election is part of
    /// the run.
    fn default() -> Setup {
        Setup {
            options: Options::default(),
            rules: Rules::default(),
            delays: Vec::new(),
            begin: Time::ZERO,
            prelude: Vec::new(),
            sessions: Vec::new(),
        }
    }
}

impl Setup {
    pub fn of(start: &Start) -> Setup {
        let Some(lesson) = start.lesson.map(Lesson::of) else { return Setup::default() };
        match (start.part, &lesson.challenge) {
            (Part::FirstRelease, _) => first_release::setup(lesson.id),
            (Part::Challenge, Some(challenge)) => (challenge.setup)(),
            (part, _) => (lesson.game_of(part).unwrap_or(&lesson.game).setup)(),
        }
    }

    /// Simulates the prelude and returns the simulation at time zero. Calls `observe` for each event.
    pub fn world(
        &self,
        options: Options,
        rules: Rules,
        seed: u32,
        mut observe: impl FnMut(&Sim, &TraceEvent),
    ) -> Sim {
        let mut sim = Sim::new(options, rules, seed, self.begin);
        for (from, to, delay) in &self.delays {
            sim.set_delay(*from, *to, *delay);
        }
        let mut budget = Budget::for_request();
        let mut prelude = &self.prelude[..];
        if !self.sessions.is_empty() {
            budget.advance_before(&mut sim, &mut prelude, SESSIONS_OPEN, &mut observe);
        }
        for client in &self.sessions {
            if let Some(event) = sim.open_session(*client) {
                observe(&sim, &event);
            }
        }
        budget.advance_before(&mut sim, &mut prelude, Time::ZERO, &mut observe);
        sim
    }
}

/// Returns a setup in which server A campaigns first and leads from about -2.5 seconds on.
///
/// From time zero on, A's heartbeats fall on whole seconds. To align them, the first heartbeat interval
/// is long, and a command in the prelude shortens it so that it ends at zero.
pub(crate) fn led_by_a(options: Options) -> Setup {
    let (begin, pace) = (Time::from_ms(-3_000), options.heartbeat.us() / 1_000);
    let quick = Command::Pace { heartbeat_ms: Some(pace as u32), election_ms: None, sync_ms: None };
    Setup {
        options: Options { heartbeat: Span::from_ms(2_500), ..options },
        begin,
        prelude: vec![
            Timed { at: begin, command: Command::TimeOut { server: ServerId::new(0) } },
            Timed { at: Time::ZERO - options.heartbeat, command: quick },
        ],
        ..Setup::default()
    }
}
