//! Converts a run to a script, so that a shared run can be read and edited as text. This is the inverse
//! of `Script::run`.

use model::rules::Rule;
use model::time::Time;
use model::wire::Part;
use simulation::share::SharedRun;
use simulation::sim::Options;

use super::{PARTS, command, lines};

/// Formats a run as a script that issues the same commands at the same times.
pub fn write(SharedRun { engine, start }: &SharedRun) -> String {
    let mut world = format!("world seed={}", start.seed);
    let mut add = |name: &str, value: &str| world += &format!(" {name}={value}");
    if let Some(lesson) = start.lesson {
        add("lesson", lesson.name());
        let part = PARTS.iter().find(|(_, part)| *part == start.part && *part != Part::Game);
        part.iter().for_each(|(name, _)| add("part", name));
    } else if !start.options.iter().any(|(name, _)| name == "jitter-ms") {
        // Scripts default to zero jitter, so state the run's default explicitly.
        add("jitter-ms", &Options::default().jitter.ms().to_string());
    }
    start.servers.iter().for_each(|servers| add("servers", &servers.to_string()));
    start.options.iter().for_each(|(name, value)| add(name, &value.to_string()));
    let (code, named): (Vec<Rule>, Vec<Rule>) =
        start.rules.iter().partition(|rule| matches!(rule, Rule::Written(_)));
    named.iter().for_each(|rule| add(rule.pattern(), rule.value()));

    let mut text = format!("# Engine {engine}. Another one may play it differently.\n{world}\n");
    code.iter().for_each(|rule| text += &lines::format_user_code(rule.value()));
    let mut now = Time::ZERO;
    let mut pass = |text: &mut String, to: Time| {
        if to > now {
            *text += &format!("pass ms={}\n", to.since(now).ms());
            now = to;
        }
    };
    for timed in &start.commands {
        if let Some(line) = command::write(&timed.command) {
            pass(&mut text, timed.at);
            text += &format!("{line}\n");
        }
    }
    // `pass` stops before the events at its end time, but the run includes the events at `start.at`. Add
    // a millisecond to cover them.
    pass(&mut text, Time::from_ms(start.at.ms() + 1));
    text
}
