//! Parses and formats the commands in a script. They are the actions of `docs/reference/host-api.md`, written as
//! `buy client=Cheolsu item=legendary-sword`.

use model::command::Command;
use model::fields::{FieldValue, Fields};
use model::ids::ClientId;

use super::Result;
use super::lines::Line;

pub(super) fn fields(line: &Line) -> Result<Fields> {
    if let Some(value) = line.subject().next() {
        return Err(format!("{value:?} has no name: write name=value"));
    }
    Ok(Fields(
        line.pairs().into_iter().map(|(name, value)| (name.to_string(), parse_value(name, value))).collect(),
    ))
}

pub(super) fn parse_value(name: &str, value: &str) -> FieldValue {
    let text = |value: &str| FieldValue::Text(value.to_string());
    let letters =
        |group: &str| FieldValue::List(group.chars().map(|letter| text(&letter.to_string())).collect());
    match (name, value.parse::<u32>()) {
        ("groups", _) => FieldValue::List(value.split('/').map(letters).collect()),
        (_, Ok(number)) => FieldValue::Number(number.into()),
        _ if ["true", "false"].contains(&value) => FieldValue::Flag(value == "true"),
        ("client" | "from" | "to", _) => {
            client(value).map_or(text(value), |client| text(&client.to_string()))
        }
        _ => text(value),
    }
}

/// Looks up a client ID by customer name.
pub(super) fn client(name: &str) -> Option<ClientId> {
    (1..=20).map(ClientId::of_customer).find(|client| client.owner().name() == name)
}

/// Parses an action. Unknown fields are an error in a script, unlike in a message from a host page.
pub(super) fn command(action: &str, fields: &Fields) -> Result<Command> {
    let command = Command::read(action, fields)?;
    let known: Vec<&str> = command.fields().iter().map(|(name, _)| *name).collect();
    match fields.0.keys().find(|name| !known.contains(&name.as_str())) {
        Some(name) if known.is_empty() => Err(format!("`{action}` takes nothing, so no {name}")),
        Some(name) => Err(format!("`{action}` has no {name}, only {}", known.join(", "))),
        None => Ok(command),
    }
}

/// Formats a command as a script line. Returns `None` if the line would not parse back to the same
/// command. That can happen for an invalid command from an untrusted link, which has no effect anyway.
pub(crate) fn write(command: &Command) -> Option<String> {
    let fields = command.fields().into_iter().filter_map(|(name, value)| Some((name, value?)));
    let text = fields.fold(command.name().to_string(), |text, (name, value)| {
        format!("{text} {name}={}", format_value(&value))
    });
    let line = Line::read(0, &text)?;
    let again = self::fields(&line).and_then(|fields| self::command(line.name(), &fields));
    (again.as_ref() == Ok(command)).then_some(text)
}

fn format_value(value: &FieldValue) -> String {
    match value {
        FieldValue::Text(text) => text.parse().map_or(text.clone(), |client: ClientId| client.owner().name()),
        FieldValue::List(groups) => groups.iter().map(letters).collect::<Vec<_>>().join("/"),
        other => other.to_string(),
    }
}

fn letters(group: &FieldValue) -> String {
    match group {
        FieldValue::List(servers) => servers.iter().map(format_value).collect(),
        other => format_value(other),
    }
}
