//! A selected link: the state of each direction, and the ways to cut or hold it.

use model::command::Command;
use model::frame::Frame;
use model::ids::{Endpoint, ServerId};
use model::words::{Words, plain};

use super::actions::MenuAction;
use super::{Button, Inspection, Row};
use crate::queries::is_held;
use crate::text::labels::args;

pub(super) fn inspect(frame: &Frame, one: ServerId, other: ServerId, words: &Words) -> Option<Inspection> {
    frame.server(one).and(frame.server(other))?;
    let both = match frame.is_cut(one, other) && frame.is_cut(other, one) {
        true => MenuAction::new("button.heal", Command::Heal { from: one, to: other, both: true }),
        false => MenuAction::new("button.cut", Command::Cut { from: one, to: other, both: true }),
    };
    Some(Inspection {
        title: title(one, other, words),
        rows: vec![direction(frame, one, other, words), direction(frame, other, one, words)],
        sentences: vec![words.text("inspect.link-help").to_string()],
        main: Button::all([both], words),
        ..Inspection::default()
    })
}

pub(super) fn title(one: ServerId, other: ServerId, words: &Words) -> String {
    words.fill("inspect.link", &args([("one", plain(one)), ("other", plain(other))]))
}

fn direction(frame: &Frame, from: ServerId, to: ServerId, words: &Words) -> Row {
    let button = |label, name, command| {
        let button = Button::of(MenuAction::new(name, command), words);
        Button { label: words.text(label).to_string(), name: Some(button.label), ..button }
    };
    let (is_cut, is_held) = (frame.is_cut(from, to), is_held(frame, from, to));
    let cut = match is_cut {
        false => button("inspect.cut", "button.cut-way", Command::Cut { from, to, both: false }),
        true => button("inspect.repair", "button.heal-way", Command::Heal { from, to, both: false }),
    };
    let hold = match is_held {
        false => button("inspect.hold", "button.hold-way", Command::Hold { from, to }),
        true => button("inspect.release", "button.release-way", Command::Release { from, to }),
    };
    let ends = (Endpoint::Server(from), Endpoint::Server(to));
    let waiting = frame.packets.iter().filter(|packet| (packet.from, packet.to) == ends).count();
    let key = match (is_cut, is_held) {
        (true, _) => "inspect.link-cut",
        (_, true) if waiting > 0 && frame.omitted_packets == 0 => "inspect.link-holds",
        (_, true) => "inspect.link-held",
        _ => "inspect.link-works",
    };
    Row {
        name: format!("{from} → {to}"),
        text: words.fill(key, &args([("count", plain(waiting))])),
        buttons: vec![cut, hold],
    }
}
