//! What can be selected, and what the panel says about it: its name, its state and its actions.

pub mod actions;
mod closer_look;
mod customer;
pub mod disk;
mod entry;
pub mod focus_target;
mod isolation;
mod link;
pub mod message;
pub mod outline;
pub(crate) mod server;

use model::command::{Command, Refusal};
use model::frame::{Frame, Server};
use model::ids::{ClientId, ServerId};
use model::lesson::LessonId;
use model::shop::Item;
use model::words::{Words, plain};

use crate::graphics::shape::term_class;
use crate::sandbox::latency::{Latency, latency};
use crate::text::labels::args;
use actions::MenuAction;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Selection {
    /// A server or a machine, with its menu.
    Server(ServerId),
    /// Its second page.
    CloserLook(ServerId),
    /// A message, by its id.
    Message(u64),
    /// The link between two servers, in both directions.
    Link(ServerId, ServerId),
    /// A log index. Servers may have different entries there.
    Entry(u64),
    Customer(ClientId),
    Split,
    Setup,
    /// The questions of "Things to try".
    Experiments,
}

impl Selection {
    /// Whether time waits while this is selected. An action closes such a selection, and leaves any other open.
    pub fn stops_time(self) -> bool {
        !matches!(self, Selection::CloserLook(_) | Selection::Entry(_) | Selection::Setup)
    }

    pub fn server(self) -> Option<ServerId> {
        match self {
            Selection::Server(id) | Selection::CloserLook(id) => Some(id),
            _ => None,
        }
    }

    pub fn message(self) -> Option<u64> {
        if let Selection::Message(id) = self { Some(id) } else { None }
    }
}

/// The state of the page that affects the panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Viewer {
    /// Who buys what with "Buy here".
    pub client: ClientId,
    pub item: Item,
    pub shows_raft: bool,
    /// False in the Timeline.
    pub shows_ring: bool,
    pub is_sandbox: bool,
    pub can_act: bool,
}

/// The contents of the panel, from top to bottom. Any part may be empty.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inspection {
    /// A server's letter before the title, with its CSS classes.
    pub chip: Option<(ServerId, String)>,
    pub title: String,
    pub state: String,
    pub values: Vec<Value>,
    /// A leader's matchIndex and nextIndex for each follower.
    pub followers: Vec<[Value; 2]>,
    pub rows: Vec<Row>,
    pub sentences: Vec<String>,
    /// These keep their places, also while they are impossible.
    pub main: Vec<Button>,
    pub minor: Vec<Button>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    pub name: String,
    /// It may have several lines.
    pub text: String,
    /// The current step has changed or cites it.
    pub is_marked: bool,
}

impl Value {
    fn new(name: impl ToString, text: impl ToString) -> Value {
        Value { name: name.to_string(), text: text.to_string(), is_marked: false }
    }

    fn marked(self, is_marked: bool) -> Value {
        Value { is_marked, ..self }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Row {
    pub name: String,
    pub text: String,
    pub buttons: Vec<Button>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Button {
    pub label: String,
    /// Its accessible name, if the label needs its row to be understood.
    pub name: Option<String>,
    pub press: Press,
    pub is_harmful: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Press {
    Runs(Vec<Command>),
    Selects(Selection),
    /// Nothing happens, for this reason.
    Impossible(String),
}

impl Button {
    fn of(action: MenuAction, words: &Words) -> Button {
        Button {
            label: action.label(words),
            name: None,
            is_harmful: ["button.crash", "button.drop", "button.cut", "button.lose-answer"]
                .contains(&action.key),
            press: match action.disabled_reason {
                Some(key) => Press::Impossible(words.text(&key).to_string()),
                None => Press::Runs(action.commands),
            },
        }
    }

    fn all(actions: impl IntoIterator<Item = MenuAction>, words: &Words) -> Vec<Button> {
        actions.into_iter().map(|action| Button::of(action, words)).collect()
    }

    fn to(target: Selection, label: String) -> Button {
        Button { label, name: None, press: Press::Selects(target), is_harmful: false }
    }
}

/// `None` if the target no longer exists. The page adds the forms of "Split network", "Set-up" and
/// "Things to try".
pub fn inspect(frame: &Frame, target: Selection, viewer: Viewer, words: &Words) -> Option<Inspection> {
    let titled = |key| Inspection { title: words.text(key).to_string(), ..Inspection::default() };
    let mut found = match target {
        Selection::Server(id) => server::inspect(frame, id, viewer, words)?,
        Selection::CloserLook(id) => closer_look::inspect(frame, id, viewer, words)?,
        Selection::Message(id) => message::inspect(frame, id, words)?,
        Selection::Link(one, other) => link::inspect(frame, one, other, words)?,
        Selection::Entry(index) => entry::inspect(frame, index, words)?,
        Selection::Customer(id) => customer::inspect(frame, id, words),
        Selection::Split if !viewer.shows_ring => titled("setup.split"),
        Selection::Split => {
            Inspection { state: words.text("setup.split-how").to_string(), ..titled("setup.split") }
        }
        Selection::Experiments => {
            Inspection { state: words.text("experiment.fresh-run").to_string(), ..titled("experiment.name") }
        }
        Selection::Setup => {
            Inspection { state: last_wait(frame, words).unwrap_or_default(), ..titled("setup.name") }
        }
    };
    if !viewer.can_act {
        let rows = found.rows.iter_mut().map(|row| &mut row.buttons);
        for buttons in rows.chain([&mut found.main, &mut found.minor]) {
            buttons.retain(|button| matches!(button.press, Press::Selects(_)));
        }
        found.rows.retain(|row| !row.buttons.is_empty() || !row.text.is_empty());
    }
    if frame.game.as_ref().is_some_and(|game| LessonId::INCIDENTS.contains(&game.lesson)) {
        disable_commands(&mut found, words);
    }
    Some(found)
}

/// An incident plays by itself, and refuses every command.
fn disable_commands(inspection: &mut Inspection, words: &Words) {
    let in_rows = inspection.rows.iter_mut().flat_map(|row| &mut row.buttons);
    for button in in_rows.chain(&mut inspection.main).chain(&mut inspection.minor) {
        if matches!(button.press, Press::Runs(_)) {
            button.press = Press::Impossible(words.text(&Refusal::NotInThisLesson.key()).to_string());
        }
    }
}

/// Such as "Cheolsu's last wait: 63 ms", so that a change shows its cost where the chart is out of sight.
fn last_wait(frame: &Frame, words: &Words) -> Option<String> {
    let Latency { client, number, unit, .. } = latency(frame, words)?;
    let name = args([("name", plain(words.customer(client)))]);
    Some(format!("{}: {number} {unit}", words.fill("what-if.wait-time", &name)))
}

fn chip(server: &Server) -> Option<(ServerId, String)> {
    Some((server.id, format!("server-chip {} {}", server.role.name(), term_class(server.term))))
}

#[cfg(test)]
mod tests;
