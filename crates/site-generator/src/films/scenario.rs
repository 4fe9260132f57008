//! Reads the script of a film. Its comments mark where the film rests, and where the viewer decides:
//!
//! | comment | meaning |
//! |---|---|
//! | `# Stop: name` | The film rests here. It begins at its first stop. A later one must follow an `expect` or an `until` |
//! | `# Choice: name rule=value` | Begins another run, which continues from the lines before the first choice. The rest of the line joins its `world` |
//! | `# Guess: B C* D` | The viewer predicts what follows the preceding stop. The star marks the right answer |

use anyhow::{Context, Result, anyhow, ensure};
use driver::script::Script;
use model::time::Time;
use model::wire::Start;
use model::words::Words;

const STOP: &str = "# Stop: ";
const CHOICE: &str = "# Choice: ";
const GUESS: &str = "# Guess: ";

pub(crate) struct Scenario {
    /// One for each choice, or else a single one.
    pub runs: Vec<Run>,
    /// The number of stops up to and including the one at which the viewer decides. `None` without a decision.
    pub shared_stops: Option<usize>,
    /// The answers to a prediction, each with whether it is right.
    pub guesses: Vec<(String, bool)>,
}

pub(crate) struct Run {
    /// The name of its choice.
    pub choice: Option<String>,
    /// It opens at the first stop.
    pub start: Start,
    pub stops: Vec<Stop>,
}

pub(crate) struct Stop {
    pub name: String,
    pub at: Time,
}

impl Scenario {
    /// # Errors
    ///
    /// If a run does not do what its script expects.
    pub(crate) fn read(script: &str) -> Result<Scenario> {
        let mut sections = script.split(CHOICE);
        let shared = sections.next().unwrap_or_default();
        let of_choice = |section: &str| {
            let (heading, lines) = section.split_once('\n').unwrap_or((section, ""));
            let (name, rules) = heading.split_once(' ').unwrap_or((heading, ""));
            let with_rules = |line: &str| match line.starts_with("world ") {
                true => format!("{line} {rules}\n"),
                false => format!("{line}\n"),
            };
            let script = shared.lines().map(with_rules).collect::<String>() + lines;
            Run::read(Some(name), &script).with_context(|| format!("the choice `{name}`"))
        };
        let runs: Vec<Run> = sections.map(of_choice).collect::<Result<_>>()?;
        let stops_in = |text: &str| text.matches(STOP).count();
        if !runs.is_empty() {
            return Ok(Scenario { runs, shared_stops: Some(stops_in(shared)), guesses: Vec::new() });
        }
        let guess = script.split_once(GUESS);
        let answers = guess.and_then(|(_, rest)| rest.lines().next()).unwrap_or_default().split_whitespace();
        Ok(Scenario {
            runs: vec![Run::read(None, script)?],
            shared_stops: guess.map(|(before, _)| stops_in(before)),
            guesses: answers.map(|it| (it.trim_end_matches('*').to_string(), it.ends_with('*'))).collect(),
        })
    }
}

impl Run {
    fn read(choice: Option<&str>, text: &str) -> Result<Run> {
        // Only the solver's comments and error messages would need words.
        let solve = |logs: &str| solver::script::of_text(logs, &Words::default());
        let read = |text: &str| Script::read_solving(text, &solve).map_err(|why| anyhow!("{why}"));
        let script = read(text)?;
        let unmet = script.unmet();
        ensure!(unmet.is_empty(), "{}", unmet.join("\n"));
        let whole = script.run();
        let mut stops = Vec::new();
        for (offset, _) in text.match_indices(STOP) {
            let (before, rest) = text.split_at(offset);
            let name = rest[STOP.len()..].lines().next().unwrap_or_default().to_string();
            let last = before.lines().rfind(|line| !line.starts_with('#')).unwrap_or_default();
            let is_checked = last.starts_with("expect ") || last.starts_with("until ");
            ensure!(
                is_checked || stops.is_empty(),
                "the stop `{name}` must follow an `expect` or an `until`"
            );
            let so_far = read(before)?.run();
            // The next action may come at the same instant, and belongs to the next stop.
            let next =
                whole.commands.get(so_far.commands.len()).map(|timed| Time::from_us(timed.at.us() - 1));
            stops.push(Stop { name, at: next.map_or(so_far.at, |next| next.min(so_far.at)) });
        }
        let at = stops.first().with_context(|| format!("the script has no `{STOP}`"))?.at;
        Ok(Run { choice: choice.map(str::to_string), start: Start { at, ..whole }, stops })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SALE: &str = "world seed=4\ntime-out server=A\nuntil A mark=1\n# Stop: start\n\
        buy client=Cheolsu item=legendary-sword\npass ms=2000\n";

    fn error(rest: &str) -> String {
        format!("{:#}", Scenario::read(&format!("{SALE}{rest}")).err().expect("an error"))
    }

    #[test]
    fn a_run_that_misses_its_outcome_is_an_error() {
        assert!(error("expect Cheolsu 1=none\n# Stop: waits").contains("got 1=done"));
        assert!(error("# Stop: sold").contains("must follow an `expect`"));
        assert!(error("restart server=B\nexpect leader=A\n# Stop: back").contains("restart server=B"));
        assert!(
            error("# Choice: all quorum=all\nexpect leader=B\n# Stop: other").contains("the choice `all`")
        );
    }

    #[test]
    fn each_choice_has_its_own_rules_and_the_shared_stops() {
        let choices = "# Choice: one quorum=one\nexpect leader=A\n# Stop: a\n# Choice: most\nexpect leader=A\n# Stop: b";
        let scenario = Scenario::read(&format!("{SALE}{choices}")).unwrap();
        let described =
            |run: &Run| (run.start.rules.len(), Vec::from_iter(run.stops.iter().map(|it| it.name.clone())));
        let runs: Vec<_> = scenario.runs.iter().map(described).collect();
        assert_eq!(runs, [(1, vec!["start".into(), "a".into()]), (0, vec!["start".into(), "b".into()])]);
        assert_eq!(scenario.shared_stops, Some(1));
    }
}
