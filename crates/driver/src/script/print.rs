//! Plays a script and prints it with the resulting events below each block, which is the format of the
//! golden files. It also handles `under` lines by replaying the script under a wrong rule.

use model::command::Refusal;
use model::frame::{self, EventKind};
use model::promise::PromiseId;
use model::rules::Rule;
use model::words::Words;

use simulation::sim::check_arguments;

use super::lines::Line;
use super::player::Player;
use super::step::ScriptStep;
use super::{Block, Played, Script};

pub(super) fn print(script: &Script, words: &Words) -> Played {
    let mut player = Player::new(script, &[], false);
    let mut texts = Vec::new();
    for Block { source, lines } in &script.blocks {
        let happened: String =
            lines.iter().map(|(line, step)| happened(script, &mut player, words, line, step)).collect();
        texts.push(match (lines.is_empty(), happened.as_str()) {
            (true, _) => source.clone(),
            (false, "") => format!("{source}---\nok\n"),
            (false, _) => format!("{source}---\n{happened}"),
        });
    }
    let missed = player.failures.iter().map(|(line, missed)| line.error_message(missed));
    Played {
        text: texts.join("\n"),
        failures: missed.chain(player.broken()).collect(),
        skipped: player.skipped(),
        overrun: player.overrun.as_ref().map(|overrun| script.overrun_message(overrun)),
    }
}

/// Plays one line and returns its printed output.
fn happened<'a>(
    script: &'a Script,
    player: &mut Player<'a>,
    words: &Words,
    line: &'a Line,
    step: &ScriptStep,
) -> String {
    if let ScriptStep::Under { rule, breaks } = step
        && player.overrun.is_none()
    {
        return replay_under(script, player, line, *rule, *breaks);
    }
    let known = player.lines.len();
    let refused = player.step(line, step).err();
    let is_printed =
        |new: &&frame::Line| !matches!(step, ScriptStep::History(_)) || new.kind == EventKind::Recap;
    let new = player.lines[known..].iter().filter(|_| !line.is_silent).filter(is_printed);
    let new = new.map(|line| format!("{} {}\n", line.at, words.fill(&line.text, &line.args)));
    // A refused command is reported even if its line is in parentheses.
    let refused = refused.map(|refusal| {
        let detail = match step {
            ScriptStep::Act(command) | ScriptStep::PartitionFromOthers(command) => {
                check_arguments(command).err()
            }
            ScriptStep::UntilSent(_) | ScriptStep::ActOn(..) if refusal == Refusal::NoSuchMessage => {
                Some(words.text("refusal.never-sent").to_string())
            }
            _ => None,
        };
        let why = detail.unwrap_or_else(|| words.text(&refusal.key()).to_string());
        format!("{} {line}: {why}\n", player.run.sim.now())
    });
    new.chain(refused).collect()
}

/// Replays the whole script under a wrong rule and describes the effects. Records a failure if the rule
/// makes no difference or the expected promise holds.
fn replay_under<'a>(
    script: &'a Script,
    player: &mut Player<'a>,
    line: &'a Line,
    rule: Rule,
    breaks: Option<PromiseId>,
) -> String {
    let other = Player::new(script, &[rule], false).play();
    let broken = other.broken();
    player.overrun = other.overrun;
    if breaks.is_some_and(|promise| !broken.iter().any(|broken| broken.starts_with(promise.into_str()))) {
        player.failures.push((line, format!("{line}: got {broken:?}")));
    }
    let missed = other.failures.into_iter().map(|(_, missed)| missed).take(1);
    let effects: Vec<String> = broken.into_iter().chain(missed).collect();
    if effects.is_empty() {
        player.failures.push((line, format!("{line}: it makes no difference")));
    }
    effects.iter().map(|effect| format!("{}={}: {effect}\n", rule.pattern(), rule.value())).collect()
}
