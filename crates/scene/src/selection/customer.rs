//! A selected customer: the account as he knows it, his newest requests, and his own faults.

use model::command::{Command, Refusal};
use model::frame::Frame;
use model::ids::ClientId;
use model::words::Words;

use super::actions::MenuAction;
use super::{Button, Inspection, Value};
use crate::text::labels;

const REQUESTS_MAX: usize = 3;

/// A customer is not in the frame before his first action.
pub(super) fn inspect(frame: &Frame, id: ClientId, words: &Words) -> Inspection {
    let client = frame.client(id);
    let is_losing = client.is_some_and(|client| client.loses_next_answer);
    let no_retry = client.map_or(Some(Refusal::NothingToRetry), |client| client.retry_refusal);
    let main = [
        MenuAction::unless(
            "button.lose-answer",
            Command::LoseAnswer { client: id },
            is_losing.then(|| "inspect.loses-reply".to_string()),
        ),
        MenuAction::unless(
            "button.retry-as-new",
            Command::RetryAsNew { client: id },
            no_retry.map(Refusal::key),
        ),
    ];
    let mut found = Inspection {
        title: words.customer(id),
        state: if is_losing { words.text("inspect.loses-reply").to_string() } else { String::new() },
        main: Button::all(main, words),
        minor: Button::all(
            [MenuAction::new("button.view-latest", Command::View { client: id, server: None })],
            words,
        ),
        ..Inspection::default()
    };
    if let Some(client) = client {
        found
            .values
            .push(Value::new(words.text("inspect.balance"), labels::money(client.account.money, words)));
        for (item, count) in client.account.items.iter().filter(|(_, count)| **count != 0) {
            found.values.push(Value::new(words.text(&format!("item-short.{}", item.name())), count));
        }
        let describe = |request| {
            format!("{}: {}", labels::request(request, words), labels::request_status(request, words))
        };
        found.sentences = client.requests.iter().take(REQUESTS_MAX).map(describe).collect();
    }
    found
}
