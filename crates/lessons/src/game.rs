//! The types that define a lesson's game: its setup, the moves that the user can make, and its endings.
//! Each lesson declares a `Game`, and the driver plays it. An ending is detected from the simulation's
//! state, regardless of which moves led there.

use model::command::{Command, Timed};
use model::frame::{Hint, Stuck};
use model::ids::{ClientId, ServerId};
use model::promise::PromiseId;
use model::rules::Rule;
use model::time::Span;
use model::wire::Start;
use narration::episode::Narration;
use narration::ledger::{Ledger, newest_shop};
use raft::decisions::is_majority;
use raft::shop::{Account, Outcome};
use simulation::promise::Promises;
use simulation::sim::{Answer, Request, Sim, stuck};

use super::claims::Claims;
use super::helpers::{A, B};
use super::{Chapter, LessonStep, Setup};

pub struct Game {
    /// The initial setup. It usually lacks the rule that the lesson teaches.
    pub setup: fn() -> Setup,
    /// The steps that run before the page opens, and those that continue while the user has not moved yet. Questions
    /// and slides of steps build on them, so a lesson that begins otherwise gives its chapters their own.
    pub opening: fn() -> Vec<LessonStep>,
    /// A rule that the user can switch on after the first ending.
    pub switch: Option<Rule>,
    pub moves: &'static [Move],
    pub endings: &'static [Ending],
    /// The runs through which the main button leads, in order.
    pub chapters: &'static [Chapter],
    /// Returns the name of the ending that has been reached, if any.
    pub ending: fn(&Situation) -> Option<&'static str>,
    pub claims: Claims,
    pub narration: Narration,
    /// Whether it goes on for long without a word. The other games are about their messages, and show each one.
    pub has_detours: bool,
    /// The playback speed, in percent of real time. Only for machines under load, which have no steps.
    pub speed_percent: Option<fn(&Situation) -> u16>,
}

impl Game {
    /// The `Start::chapter` of the chapter at this place.
    pub fn number_of(&self, index: usize) -> u8 {
        self.chapters[index].number.unwrap_or(index as u8)
    }

    /// The rule of one of its chapters with which a run begins.
    pub fn rule_of(&self, start: &Start) -> Option<Rule> {
        self.chapters.iter().filter_map(|one| one.rule).find(|rule| start.rules.contains(rule))
    }

    /// The place of the chapter that a run was loaded for. A URL's rule may ask for another than its number does. The
    /// number 0 keeps the game's own opening under any rule, as in a class question, and may thus have no chapter.
    pub fn started_chapter(&self, start: &Start) -> Option<usize> {
        let rule = self.rule_of(start);
        let numbered = (0..self.chapters.len()).find(|index| self.number_of(*index) == start.chapter)?;
        match &self.chapters[numbered] {
            chapter if chapter.rule == rule => Some(numbered),
            _ if start.chapter == 0 => None,
            chapter if chapter.is_extra() => Some(numbered),
            _ => self.chapters.iter().position(|one| one.rule == rule),
        }
    }

    /// The steps with which a run without commands begins.
    pub fn opening_of(&self, start: &Start) -> Vec<LessonStep> {
        let own = self.started_chapter(start).and_then(|index| self.chapters[index].opening);
        self.under_rules_of(start, own.unwrap_or(self.opening)())
    }

    /// Makes each step that changes a rule keep to the URL's, if that has one.
    pub fn under_rules_of(&self, start: &Start, mut steps: Vec<LessonStep>) -> Vec<LessonStep> {
        for step in &mut steps {
            if let LessonStep::Do(Command::Rule(rule)) = step {
                *rule = self.foreign_rules(start).find(|it| it.pattern() == rule.pattern()).unwrap_or(*rule);
            }
        }
        steps
    }

    /// The rules of a run that no chapter sets.
    pub fn foreign_rules(&self, start: &Start) -> impl Iterator<Item = Rule> {
        start.rules.iter().copied().filter(|rule| self.chapters.iter().all(|one| one.rule != Some(*rule)))
    }

    /// Returns a hint for reaching `ending`. `is_switched` says whether the lesson's rule is switched
    /// on.
    pub fn hint(&self, ending: &Ending, is_switched: bool, is_in_extra: bool) -> Hint {
        let walkthrough = ending.walkthrough;
        let needs_switch = walkthrough.split_whitespace().any(|word| word == "switch");
        let mut of_extra = self.moves.iter().filter(|one| one.offer == Offer::InExtra);
        let has_move_of_extra =
            of_extra.any(|one| walkthrough.split_whitespace().any(|word| one.has_choice(word)));
        let has_rules_of_extra =
            !needs_switch && self.chapters[0].rule.is_some_and(|it| Some(it) != self.switch);
        if !is_in_extra && (has_move_of_extra || has_rules_of_extra) {
            return Hint::Extra;
        }
        if needs_switch != is_switched {
            return Hint::Switch;
        }
        // The same moves can lead to different endings, depending on timing or the slider position.
        let (moves, number) = split(walkthrough);
        let others = self.endings.iter().map(|other| split(other.walkthrough));
        let others: Vec<u32> = others.filter(|other| other.0 == moves).map(|other| other.1).collect();
        let is_first = others.iter().all(|other| number <= *other);
        let is_last = others.iter().all(|other| number >= *other);
        let by_slider = walkthrough.ends_with(|character: char| character.is_ascii_digit());
        match (is_first, is_last) {
            (false, false) => Hint::Between,
            (true, false) if by_slider => Hint::Left,
            (true, false) => Hint::Earlier,
            (false, true) if by_slider => Hint::Right,
            (false, true) => Hint::Later,
            (true, true) => match moves.rsplit(' ').next().unwrap_or_default() {
                "" | "page" | "second" | "switch" => Hint::Wait,
                last => Hint::Move(last.trim_end_matches('-').to_string()),
            },
        }
    }
}

/// Splits a walkthrough into its text without digits and the number that the digits form.
fn split(walkthrough: &str) -> (String, u32) {
    let (digits, moves): (String, String) = walkthrough.chars().partition(char::is_ascii_digit);
    (moves, digits.parse().unwrap_or_default())
}

/// A button or a slider. A button's text key is `<lesson>.game.move-<name>`.
pub struct Move {
    pub name: &'static str,
    /// The slider's values, in ascending order, or empty for a button. Each value is a separate choice,
    /// such as `final-3`.
    pub slider_values: &'static [u32],
    /// The server that the user taps to make this move. If `None`, the move has a button.
    pub server: Option<ServerId>,
    /// Whether time keeps running while this move is on offer.
    pub is_live: bool,
    /// Whether the move remains available after an ending, so that it can lead to another.
    pub outlasts_ending: bool,
    pub offer: Offer,
    pub is_possible: fn(&Situation) -> bool,
    /// Whether the servers that the move relies on can play their part. If not, the page does not offer it. Playback
    /// pauses all the same, so that a saved run keeps its steps.
    pub has_its_servers: fn(&Situation) -> bool,
    /// Returns the steps that carry out the move. The number is the slider's value, or 0 for a button.
    pub steps: fn(&Sim, u32) -> Vec<LessonStep>,
}

/// Where the page offers a possible move. Playback pauses for it wherever it is possible, so that a saved run keeps
/// its steps.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Offer {
    Always,
    InMainPath,
    /// Only in the *extra*, the chapters that a link on the last screen starts.
    InExtra,
}

impl Move {
    /// The defaults: a button that does nothing, and pauses time until it is pressed.
    pub(crate) const BUTTON: Move = Move {
        name: "",
        slider_values: &[],
        server: None,
        is_live: false,
        outlasts_ending: false,
        offer: Offer::Always,
        is_possible: |_| true,
        has_its_servers: |_| true,
        steps: |_, _| Vec::new(),
    };

    /// A move that only resumes playback, for a user who declines the main button's suggestion.
    pub const fn go(is_possible: fn(&Situation) -> bool) -> Move {
        Move { name: "go", is_live: true, is_possible, ..Move::BUTTON }
    }

    pub fn has_choice(&self, name: &str) -> bool {
        self.choices().iter().any(|(known, _)| known == name)
    }

    /// Returns the names by which the move can be chosen, each with its slider value.
    pub fn choices(&self) -> Vec<(String, u32)> {
        match self.slider_values {
            [] => vec![(self.name.to_string(), 0)],
            slider_values => {
                slider_values.iter().map(|value| (format!("{}-{value}", self.name), *value)).collect()
            }
        }
    }
}

/// One possible outcome of a game. Its text keys are `<lesson>.game.ending-<name>` and
/// `<lesson>.game.ending-<name>-more`.
pub struct Ending {
    pub name: &'static str,
    /// The walkthrough that reaches this ending: move names, and milliseconds to wait between them. A
    /// leading `second` selects the lesson's second game, and `page` the run with which its page opens. Then `switch`
    /// turns on `Game::switch`.
    pub walkthrough: &'static str,
    /// The promise that this ending breaks.
    pub breaks: Option<PromiseId>,
    /// Whether this is a bad outcome, with or without a broken promise.
    pub is_bad: bool,
}

pub(crate) const fn good_ending(name: &'static str, walkthrough: &'static str) -> Ending {
    Ending { name, walkthrough, breaks: None, is_bad: false }
}

pub(crate) const fn breaks(promise: PromiseId, name: &'static str, walkthrough: &'static str) -> Ending {
    Ending { name, walkthrough, breaks: Some(promise), is_bad: true }
}

/// A bad ending that breaks no promise. Promises cover clusters and customers, not machines under load.
pub(crate) const fn bad_ending(name: &'static str, walkthrough: &'static str) -> Ending {
    Ending { name, walkthrough, breaks: None, is_bad: true }
}

/// A read-only view of the run, from which moves and endings are determined.
pub struct Situation<'a> {
    pub sim: &'a Sim,
    /// The commands so far, including those of the opening.
    pub done: &'a [Timed],
    /// The commands that are still to come.
    pub later: &'a [Timed],
    pub promises: &'a Promises,
    pub ledger: &'a Ledger,
    /// The name of the chapter that the run was loaded for. It is empty if the game's own opening has none.
    pub chapter: &'static str,
    /// Whether the run is a slide of steps. Each pause and each ending is one of its steps, and stored slides count them.
    /// So a game reads this wherever it would otherwise add a step to such a slide, or move one.
    pub counts_steps: bool,
}

impl Situation<'_> {
    pub(crate) fn did(&self, predicate: fn(&Command) -> bool) -> bool {
        self.done.iter().any(|timed| predicate(&timed.command))
    }

    /// Whether the user commits in the leader's place, at any time of the run.
    pub(crate) fn has_manual_commit(&self) -> bool {
        self.done.iter().chain(self.later).any(|timed| matches!(timed.command, Command::DeclareFinal { .. }))
    }

    pub(crate) fn has_crashed(&self, server: ServerId) -> bool {
        self.done.iter().any(|timed| timed.command == Command::Crash { server })
    }

    pub(crate) fn has_rack_failed(&self) -> bool {
        self.has_crashed(A) && self.has_crashed(B)
    }

    /// The commands before the network was first healed.
    pub(crate) fn before_healing(&self) -> impl Iterator<Item = &Command> {
        self.done.iter().map(|timed| &timed.command).take_while(|command| **command != Command::HealAll)
    }

    pub(crate) fn is_broken(&self, promise: PromiseId) -> bool {
        self.promises.broken_at(promise).is_some()
    }

    /// Whether the last command was at least this many milliseconds ago.
    pub(crate) fn idle_for(&self, ms: u64) -> bool {
        self.done.last().is_some_and(|last| self.sim.now().since(last.at) >= Span::from_ms(ms))
    }

    /// The requests of a client so far.
    pub fn requests(&self, id: ClientId) -> &[Request] {
        let client = self.sim.clients().iter().find(|client| client.id == id);
        client.map(|client| client.requests.as_slice()).unwrap_or_default()
    }

    /// Returns the replies to all of a client's requests, or `None` while any is pending.
    pub fn answers(&self, id: ClientId) -> Option<Vec<Option<Answer>>> {
        let requests = self.requests(id);
        let waits = requests.iter().any(|request| request.waiting.is_some());
        (!waits).then(|| requests.iter().map(|request| request.answer).collect())
    }

    /// Returns how many of a client's requests succeeded, or `None` while any is pending.
    pub(crate) fn bought(&self, id: ClientId) -> Option<usize> {
        let done = Some(Answer::Outcome(Outcome::Done));
        self.answers(id).map(|answers| answers.into_iter().filter(|answer| *answer == done).count())
    }

    /// Returns the client's account on the newest leader, or `None` while that leader may lack its
    /// predecessor's sales.
    pub fn account(&self, id: ClientId) -> Option<&Account> {
        newest_shop(self.sim)?.accounts().get(&id.owner())
    }

    /// Returns the newest leader once it has committed in its own term, and so knows of all
    /// earlier commits.
    pub(crate) fn settled_leader(&self) -> Option<ServerId> {
        let leader = self.sim.leader()?;
        self.sim.node(leader)?.has_committed_in_own_term().then_some(leader)
    }

    /// The winner of an election, once that may end the game.
    pub(crate) fn winner(&self) -> Option<ServerId> {
        if self.counts_steps { self.settled_leader() } else { self.sim.leader() }
    }

    /// Also if another server leads a newer term.
    pub fn leads(&self, server: ServerId) -> bool {
        self.sim.leaders().any(|(id, _)| id == server)
    }

    /// Whether a majority of the members is running.
    pub(crate) fn has_majority(&self) -> bool {
        let members = self.sim.members();
        let running = members.iter().filter(|server| self.is_up(*server)).count();
        is_majority(running as i64, members.count().into())
    }

    /// Whether the running servers lack a majority that they need, and that restarts can bring back.
    pub fn needs_restart(&self) -> bool {
        let has_lost_disk = self.sim.servers().any(|(_, server)| server.disk.stored().identity.is_none());
        !self.has_majority()
            && !has_lost_disk
            && matches!(stuck(self.sim), Some(Stuck::FewRunning { running: 1.., .. }))
    }

    pub fn is_up(&self, server: ServerId) -> bool {
        self.sim.node(server).is_some()
    }
}
