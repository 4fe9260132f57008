//! Parses each script line into a `ScriptStep` for the script player. The first line, `world`, is parsed into
//! the run's initial configuration instead.

use lessons::Setup;
use model::command::Command;
use model::fields::{FieldValue, Fields};
use model::frame::MessageKind;
use model::ids::Endpoint;
use model::promise::PromiseId;
use model::rules::Rule;
use model::time::Span;
use model::wire::{Part, Start};
use simulation::sim::{MessageInfo, Options};

use super::expectation::{Expectation, promise};
use super::lines::Line;
use super::{PARTS, Result, command};

pub(super) enum ScriptStep {
    /// The `world` line or a `written` block of user code. Both only configure the run.
    Begin,
    /// The steps that lead to the logs of a `logs` line.
    History(Vec<ScriptStep>),
    Pass(Span),
    Until(Vec<Expectation>),
    UntilSent(MessagePattern),
    Expect(Vec<Expectation>),
    Under {
        /// The wrong rule under which to replay the script.
        rule: Rule,
        /// The promise that must break.
        breaks: Option<PromiseId>,
    },
    Act(Command),
    /// A partition whose last group is `others`: all servers that the other groups do not name.
    PartitionFromOthers(Command),
    /// Waits for a message, and then acts on it.
    ActOn(MessagePattern, Command),
}

/// A pattern for messages in flight. Omitted fields match anything.
pub(super) struct MessagePattern {
    kind: Option<MessageKind>,
    from: Option<Endpoint>,
    to: Option<Endpoint>,
    /// Which of the matching messages to pick, counting from 1.
    pub nth: usize,
}

impl MessagePattern {
    const NAMES: [&str; 4] = ["kind", "from", "to", "nth"];

    fn is_named(line: &Line) -> bool {
        let pairs = line.pairs();
        !pairs.is_empty() && pairs.iter().all(|(name, _)| MessagePattern::NAMES.contains(name))
    }

    fn read(fields: &Fields) -> Result<MessagePattern> {
        let text = |name| fields.get::<Option<String>>(name);
        let end = |name| text(name)?.map(Endpoint::try_from).transpose();
        Ok(MessagePattern {
            kind: text("kind")?.map(|kind| super::parse_variant(&kind)).transpose()?,
            from: end("from")?,
            to: end("to")?,
            nth: fields.get::<Option<u32>>("nth")?.unwrap_or(1) as usize,
        })
    }

    pub(super) fn matches(&self, message: &MessageInfo) -> bool {
        self.kind.is_none_or(|kind| kind == message.kind)
            && self.from.is_none_or(|from| from == message.from)
            && self.to.is_none_or(|to| to == message.to)
    }
}

impl ScriptStep {
    /// Parses any line except the first.
    pub(super) fn read(line: &Line) -> Result<ScriptStep> {
        match line.name() {
            "world" => Err("there is a world already; a script has only one".to_string()),
            "logs" => Err("`logs` takes the place of `world`, so it must be the first line".to_string()),
            "pass" => pass(line),
            "until" if MessagePattern::is_named(line) => {
                MessagePattern::read(&command::fields(line)?).map(ScriptStep::UntilSent)
            }
            "until" => Expectation::read(line).map(ScriptStep::Until),
            "expect" => Expectation::read(line).map(ScriptStep::Expect),
            "under" => under(line),
            _ => act(line).map_err(|why| {
                let is_unknown = why.starts_with(&format!("there is no `{}`", line.name()));
                if is_unknown { why + ", `pass`, `until`, `expect`, `under`, `written`" } else { why }
            }),
        }
    }
}

fn pass(line: &Line) -> Result<ScriptStep> {
    let ms = match line.pairs()[..] {
        [("ms", ms)] if line.subject().next().is_none() => ms.parse::<u32>().ok(),
        _ => None,
    };
    let ms = ms.ok_or("`pass` takes a time in milliseconds, such as: pass ms=500")?;
    Ok(ScriptStep::Pass(Span::from_ms(ms.into())))
}

fn under(line: &Line) -> Result<ScriptStep> {
    let (pattern, value, breaks) = match line.pairs()[..] {
        [(pattern, value)] => (pattern, value, None),
        [(pattern, value), ("breaks", name)] => (pattern, value, Some(promise(name)?)),
        _ => return Err("`under` takes one rule, such as: under quorum=one breaks=done-is-kept".to_string()),
    };
    let rule = Rule::read_from(pattern, value)?;
    Ok(ScriptStep::Under { rule, breaks })
}

fn act(line: &Line) -> Result<ScriptStep> {
    let mut fields = command::fields(line)?;
    let groups = line.pairs().into_iter().find(|(name, _)| line.name() == "partition" && *name == "groups");
    if let Some(named) = groups.and_then(|(_, groups)| groups.strip_suffix("/others")) {
        fields.0.insert("groups".to_string(), command::parse_value("groups", named));
        return command::command(line.name(), &fields).map(ScriptStep::PartitionFromOthers);
    }
    if !["drop", "duplicate", "delay"].contains(&line.name()) || fields.0.contains_key("message") {
        return command::command(line.name(), &fields).map(ScriptStep::Act);
    }
    let pattern = MessagePattern::read(&fields)?;
    fields.0.retain(|name, _| !MessagePattern::NAMES.contains(&name.as_str()));
    fields.0.insert("message".to_string(), FieldValue::Number(0));
    Ok(ScriptStep::ActOn(pattern, command::command(line.name(), &fields)?))
}

/// Besides `name=value` pairs, a `world` line may have rules as URLs write them, such as `quorum:one`.
pub(super) fn is_world(line: &Line) -> bool {
    line.name() == "world" && line.subject().all(|word| url_rule(word).is_some())
}

fn url_rule(word: &str) -> Option<Rule> {
    word.split_once(':').and_then(|(pattern, value)| Rule::named(pattern, value).ok())
}

/// Parses the `world` line. Without a lesson, jitter defaults to zero.
pub(super) fn world(line: &Line) -> Result<Start> {
    if !is_world(line) {
        return Err("a script begins with its world, such as: world seed=7 servers=3".to_string());
    }
    let mut start =
        Start { seed: 1, rules: line.subject().filter_map(url_rule).collect(), ..Start::default() };
    for (name, value) in line.pairs() {
        match (name, value.parse::<u32>()) {
            ("seed", Ok(seed)) => start.seed = seed,
            ("seed", Err(_)) => return Err(format!("a seed is a number up to {}, not {value:?}", u32::MAX)),
            ("lesson", _) => start.lesson = Some(value.parse()?),
            ("part", _) => start.part = part(value)?,
            (_, Ok(number)) => {
                Options::default().set(name, number).map_err(|_| Options::error_message(name))?;
                start.options.push((name.to_string(), number));
            }
            (_, Err(_)) => {
                start.rules.push(Rule::read_from(name, value)?);
            }
        }
    }
    if start.lesson.is_none() && !start.options.iter().any(|(name, _)| name == "jitter-ms") {
        start.options.push(("jitter-ms".to_string(), 0));
    }
    // `Start` stores only non-default options, and keeps the number of servers in a separate field.
    let usual = Setup::of(&start).options;
    start.options.retain(|(name, value)| usual.get(name) != Some(*value));
    let servers = start.options.iter().find(|(name, _)| name == "servers");
    start.servers = servers.map(|(_, number)| *number as u8);
    start.options.retain(|(name, _)| name != "servers");
    Ok(start)
}

fn part(name: &str) -> Result<Part> {
    let found = PARTS.into_iter().find(|(known, _)| *known == name).map(|(_, part)| part);
    found.ok_or_else(|| format!("there is no part {name:?}, only {}", PARTS.map(|(name, _)| name).join(", ")))
}
