//! Scripts: a human-readable and editable text format for runs. `docs/scripts.md` describes the
//! language, and the golden tests in `tests/scripts/` are written in it.
//!
//! [`Script::play`] prints the event list below each block of commands. The output is itself a script,
//! which must print the same text when it is played again. [`Script::run`] converts a script to an
//! ordinary run, and [`write()`] does the reverse.

pub(crate) mod command;
mod expectation;
mod lines;
mod player;
mod print;
mod step;
pub mod write;

use model::promise::PromiseId;
use model::rules::{Rule, Rules};
use model::time::{Span, Time};
use model::wire::{Part, Start};
use model::words::Words;
use serde::de::DeserializeOwned;
use serde::de::value::StrDeserializer;

use crate::limits::WorkLimit;
use crate::observed_run::COMMANDS_MAX;
use lines::Line;
use player::Player;
use simulation::share::{self, FILE_DURATION_MAX, Unreadable};
use step::ScriptStep;

pub use write::write;

/// Errors are messages for the script's author and include the line number.
pub type Result<T> = std::result::Result<T, String>;

/// The maximum number of `under` lines. Each plays the whole script again.
const REPLAYS_MAX: u64 = 100;

/// The script names of a lesson's parts.
const PARTS: [(&str, Part); 4] = [
    ("game", Part::Game),
    ("challenge", Part::Challenge),
    ("first-release", Part::FirstRelease),
    ("second-game", Part::SecondGame),
];

pub struct Script {
    /// The initial configuration from the `world` line, without commands.
    start: Start,
    blocks: Vec<Block>,
    has_limits: bool,
}

/// Why a script cannot be converted to a run. Each variant holds the message for its author.
#[derive(Debug)]
pub enum Unplayable {
    /// [`Script::without_limits`] would play it.
    TooLong(String, Unreadable),
    TooManyActions(String),
}

/// A group of script lines. Their events are printed below the group.
struct Block {
    /// The original text, including comments and blank lines.
    source: String,
    lines: Vec<(Line, ScriptStep)>,
}

/// The outcome of a script.
pub struct Played {
    /// The script, with the event list below each block.
    pub text: String,
    /// The expectations that did not hold, and the promises that were broken.
    pub failures: Vec<String>,
    /// The lines that were not played, because their action was impossible.
    pub skipped: Vec<String>,
    /// The error if the script exceeds the limit on time or events. The rest was then not played.
    pub overrun: Option<String>,
}

/// A user's script as a run.
#[derive(Debug)]
pub struct CheckedRun {
    pub start: Start,
    /// A message for each expectation that does not hold.
    pub failures: Vec<String>,
    /// A message for each line that the run lacks, because its action was impossible.
    pub skipped: Vec<String>,
}

impl Script {
    /// Parses a script.
    ///
    /// # Errors
    ///
    /// If the script is empty, a line is invalid, or there are too many `under` lines.
    pub fn read(script: &str) -> Result<Script> {
        Script::read_solving(script, &|_| Err("a script cannot start from logs here".to_string()))
    }

    /// Like [`Script::read`], for a script that may begin with a `logs` line. `solve` returns the script that
    /// leads to these logs, which then plays in place of that line.
    ///
    /// # Errors
    ///
    /// Also those of `solve`.
    pub fn read_solving(script: &str, solve: &dyn Fn(&str) -> Result<String>) -> Result<Script> {
        let mut start: Option<Start> = None;
        let mut read = |line: &Line| match &mut start {
            Some(start) if line.name() == "written" => {
                start.rules.push(line.code()?);
                Ok(ScriptStep::Begin)
            }
            Some(_) => ScriptStep::read(line).map_err(|why| line.error_message(&why)),
            None if let Some(logs) = line.logs() => {
                let history = solve(logs)
                    .and_then(|text| Script::read(&text))
                    .map_err(|why| line.error_message(&why))?;
                start = Some(history.start);
                let lines = history.blocks.into_iter().flat_map(|block| block.lines);
                Ok(ScriptStep::History(lines.map(|(_, step)| step).collect()))
            }
            None => {
                start = Some(step::world(line).map_err(|why| line.error_message(&why))?);
                Ok(ScriptStep::Begin)
            }
        };
        let mut blocks = Vec::new();
        for (source, lines) in lines::blocks(script) {
            let steps = lines.into_iter().map(|line| read(&line).map(|step| (line, step)));
            blocks.push(Block { source, lines: steps.collect::<Result<_>>()? });
        }
        let script = Script { start: start.ok_or("the script is empty")?, blocks, has_limits: true };
        if script.replays() > REPLAYS_MAX {
            return Err(format!("a script may have at most {REPLAYS_MAX} `under` lines"));
        }
        Ok(script)
    }

    /// Lifts the limits on simulated time and events.
    pub fn without_limits(self) -> Script {
        Script { has_limits: false, ..self }
    }

    /// The `pass` line that exceeds the time limit, which is known without playing.
    fn declared_overrun(&self) -> Option<&Line> {
        let (mut time, (limit, _)) = (Time::ZERO, self.limits()?);
        let mut lines = self.blocks.iter().flat_map(|block| &block.lines);
        lines.find_map(|(line, step)| {
            let ScriptStep::Pass(span) = step else { return None };
            time += *span;
            (time > limit).then_some(line)
        })
    }

    fn replays(&self) -> u64 {
        self.steps().filter(|step| matches!(step, ScriptStep::Under { .. })).count() as u64
    }

    /// The time and the amount of work at which one pass through the script ends. All passes share
    /// the limits.
    fn limits(&self) -> Option<(Time, WorkLimit)> {
        let passes = 1 + self.replays();
        let time = Time::ZERO + Span::from_ms(FILE_DURATION_MAX.ms() / passes);
        self.has_limits.then_some((time, WorkLimit::shared_by(passes)))
    }

    fn overrun_message(&self, (line, why): &(&Line, Unreadable)) -> String {
        let replays = if self.replays() > 0 { ", including the replay for each `under` line" } else { "" };
        line.error_message(&format!("{why}{replays}"))
    }

    fn steps(&self) -> impl Iterator<Item = &ScriptStep> {
        self.blocks.iter().flat_map(|block| &block.lines).map(|(_, step)| step)
    }

    /// Plays the script and prints its events, using `words` for the event list texts.
    pub fn play(&self, words: &Words) -> Played {
        print::print(self, words)
    }

    /// The promise that the script's `under` line expects this wrong rule to break. `None` if there is
    /// no such line.
    pub fn breaks(&self, wrong: Rule) -> Option<PromiseId> {
        self.steps().find_map(|step| match step {
            ScriptStep::Under { rule, breaks } if *rule == wrong => {
                Some(breaks.unwrap_or(PromiseId::WaitsLonger))
            }
            _ => None,
        })
    }

    /// Replaces the script's rules and overrides some of its options.
    pub(crate) fn with_overrides(mut self, rules: &Rules, options: &[(String, u32)]) -> Script {
        self.start.rules = rules.non_default();
        self.start.options.extend_from_slice(options);
        let servers = options.iter().find(|(name, _)| name == "servers").map(|(_, number)| *number as u8);
        self.start.servers = servers.or(self.start.servers);
        self
    }

    /// Converts the script to a run that opens at its end, for the page, links and images.
    ///
    /// A script may wait for an event and act at the same timestamp. In a run, commands precede the
    /// events of their timestamp, so such a command is moved one millisecond later.
    pub fn run(&self) -> Start {
        self.run_of(Player::new(self, &[], true).play())
    }

    /// The lines that do not come true in [`Script::run`]: refused actions, and expectations that fail.
    pub fn unmet(&self) -> Vec<String> {
        let mut player = Player::new(self, &[], true);
        let mut unmet = Vec::new();
        for (line, step) in self.blocks.iter().flat_map(|block| &block.lines) {
            unmet.extend(player.step(line, step).err().map(|_| format!("{line}: it is refused")));
        }
        unmet.extend(player.failures.into_iter().map(|(_, failure)| failure));
        unmet
    }

    /// Like [`Script::run`], for a user's script.
    ///
    /// # Errors
    ///
    /// If the script lasts too long, or has more actions than a run can hold.
    pub fn checked_run(&self) -> std::result::Result<CheckedRun, Unplayable> {
        let mut player = Player::new(self, &[], true);
        for (line, step) in self.blocks.iter().flat_map(|block| &block.lines) {
            // A refused command has no effect, and the script goes on.
            let _ = player.step(line, step);
            if player.commands.len() > COMMANDS_MAX {
                let why = format!("a run holds at most {COMMANDS_MAX} actions, and this script has more");
                return Err(Unplayable::TooManyActions(line.error_message(&why)));
            }
        }
        player.finish_instant();
        match player.overrun {
            Some(overrun) => Err(Unplayable::TooLong(self.overrun_message(&overrun), overrun.1)),
            None => {
                // A run delays some commands by a millisecond, so only the script's own timing can fault it.
                let failures = if player.failures.is_empty() {
                    Vec::new()
                } else {
                    Player::new(self, &[], false).play().failures
                };
                let failures = failures.iter().map(|(line, found)| line.error_message(found)).collect();
                Ok(CheckedRun { failures, skipped: player.skipped(), start: self.run_of(player) })
            }
        }
    }

    fn run_of(&self, player: Player) -> Start {
        Start { at: player.run.sim.now(), commands: player.commands, ..self.start.clone() }
    }
}

/// Whether a text is a script, meaning that its first non-comment line is a `world` or a `logs` line. A note
/// about a link may also begin with "logs", but a script has links only in its comments.
pub fn is_script(text: &str) -> bool {
    let has_link = || {
        let lines = text
            .trim_start_matches('\u{feff}')
            .split(['\n', '\r'])
            .filter(|line| !line.trim_start().starts_with('#'));
        let lines: Vec<&str> = lines.filter_map(|line| line.split(" # ").next()).collect();
        lines.iter().any(|line| line.contains("s=v")) || share::open(&lines.join("\n")).is_ok()
    };
    first_line(text).is_some_and(|line| step::is_world(&line) || line.logs().is_some() && !has_link())
}

/// The logs from which a script starts.
pub fn logs(text: &str) -> Option<String> {
    first_line(text)?.logs().map(str::to_string)
}

fn first_line(text: &str) -> Option<Line> {
    lines::blocks(text).into_iter().flat_map(|(_, lines)| lines).next()
}

/// Parses an enum variant from its serde name, and rewords the error for script authors.
fn parse_variant<T: DeserializeOwned>(name: &str) -> Result<T> {
    let parse_variant = T::deserialize(StrDeserializer::<serde::de::value::Error>::new(name));
    parse_variant.map_err(|error| {
        let text = error.to_string().replace("unknown variant", "there is no");
        text.replace(", expected one of", ", only")
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed_run::Run;
    use lessons::Setup;
    use std::fs;

    /// Converting a script to a run delays some commands by a millisecond. Its expectations must still
    /// hold.
    #[test]
    fn the_run_of_a_script_fulfils_its_expectations_and_can_be_repeated() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/scripts");
        for file in fs::read_dir(folder).expect("the folder of the scripts") {
            let path = file.expect("a readable folder").path();
            if path.extension().is_none_or(|extension| extension != "txt") {
                continue;
            }
            let script = Script::read(&fs::read_to_string(&path).expect("a text")).expect("it makes sense");
            let player = Player::new(&script, &[], true).play();
            let missed: Vec<&str> = player.failures.iter().map(|(_, missed)| missed.as_str()).collect();
            assert_eq!(missed, Vec::<&str>::new(), "{}", path.display());
            let mut played = player.run.sim;
            while played.step_until(played.now()).is_some() {}
            let start = script.run();
            let mut repeated = Run::new(&Setup::of(&start), &start).sim;
            search::play(&mut repeated, &start.commands, start.at, |_, _| None::<()>);
            repeated.advance_to(start.at);
            assert_eq!(repeated.hash(), played.hash(), "{}", path.display());
        }
    }

    #[test]
    fn an_error_is_reported_with_its_line_number() {
        for (line, why) in [
            ("world seed=1", "there is a world already; a script has only one"),
            ("wait ms=5", "there is no `wait`, only `crash`, "),
            ("pass 5", "`pass` takes a time in milliseconds, such as: pass ms=500"),
            ("pass ms=soon", "`pass` takes a time in milliseconds, such as: pass ms=500"),
            ("crash", "`server` is missing"),
            ("crash A", "\"A\" has no name: write name=value"),
            ("crash server=Z", "no server is named \"Z\": they are A to I"),
            ("crash server=A at=5", "`crash` has no at, only server"),
            ("heal-all server=A", "`heal-all` takes nothing, so no server"),
            (
                "buy client=Cheolsu item=sword",
                "there is no `sword`, only `legendary-sword` or `magic-shield`",
            ),
            ("buy client=Bob item=magic-shield", "no client is named \"Bob\""),
            ("drop kind=letter", "there is no `letter`, only `heartbeat`, "),
            ("expect", "nothing is expected"),
            ("expect A", "nothing is expected"),
            ("expect A leads=1", "a server has no leads, only role, term, generation, "),
            ("until A role=leeder", "role cannot be \"leeder\", only follower, "),
            ("until leader=Cheolsu", "leader is a server, or none, not \"Cheolsu\""),
            ("until events lead=1", "there is no `lead`, only `aborts-transfer`, "),
            ("expect Bob 1=done", "\"Bob\" is neither a server, such as A, nor a customer, such as Cheolsu"),
            ("expect A Bob money=1", "\"Bob\" has no account"),
            ("expect kept=all", "the world has no kept, only leader, one-leader-per-generation, "),
            ("under quorum=two", "quorum cannot be \"two\", only majority, "),
            ("under luck=off", "there is no pattern \"luck\", only log, "),
            ("under quorum=one breaks=it", "there is no promise \"it\", only one-leader-per-generation, "),
        ] {
            let read = Script::read(&format!("# A comment.\nworld seed=7\n\n({line}) # Another one.\n"));
            let error = read.err().unwrap_or_default();
            assert!(error.starts_with(&format!("line 4: {why}")), "{line}: {error}");
        }
        for (world, why) in [
            ("seed=7", "a script begins with its world"),
            ("world latency=10", "there is no option \"latency\", only servers, "),
            ("world region-DE=60001", "region-DE goes from 0 to 60000"),
            ("world loss-percent=101", "loss-percent goes from 0 to 100"),
            ("world luck=off", "there is no pattern \"luck\", only log, "),
            ("world lesson=none", "no lesson is named \"none\""),
        ] {
            let error = Script::read(world).err().unwrap_or_default();
            assert!(error.starts_with(&format!("line 1: {why}")), "{world}: {error}");
        }
    }
}
