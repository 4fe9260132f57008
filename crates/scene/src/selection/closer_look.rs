//! A server's second page: its rarer faults, its links, and its state in sentences.

use model::clock::ClockRate;
use model::command::{Command, Refusal};
use model::frame::{Frame, Host, HostKind, Role, Server};
use model::ids::ServerId;
use model::time::Time;
use model::words::{Words, plain};

use super::actions::{MenuAction, membership};
use super::server::describe_role;
use super::{Button, Inspection, Row, Selection, Viewer, chip, disk, link};
use crate::queries::servers_with_accounts;
use crate::text::labels::{self, args};
use crate::text::machines;

pub(super) fn inspect(frame: &Frame, id: ServerId, viewer: Viewer, words: &Words) -> Option<Inspection> {
    let Some(server) = frame.server(id) else {
        return frame.hosts.iter().find(|host| host.id == id).map(|host| machine(frame, host, words));
    };
    Some(Inspection {
        chip: chip(server),
        title: words.text("inspect.heading").to_string(),
        rows: rows(frame, server, viewer, words),
        sentences: sentences(frame, server, words),
        ..Inspection::default()
    })
}

fn rows(frame: &Frame, server: &Server, viewer: Viewer, words: &Words) -> Vec<Row> {
    let id = server.id;
    let in_sandbox =
        |actions: Vec<MenuAction>| if viewer.is_sandbox { Button::all(actions, words) } else { Vec::new() };
    let links = frame.servers.iter().filter(|other| other.id != id).map(|other| Button {
        name: Some(link::title(id, other.id, words)),
        ..Button::to(Selection::Link(id, other.id), other.id.to_string())
    });
    let stock = MenuAction::new(
        "button.view-stock-here",
        Command::ViewStock { client: viewer.client, server: Some(id) },
    );
    let customer = words.customer(viewer.client);
    let rows = [
        (
            words.text("inspect.process"),
            [Button::all([pause(server)], words), in_sandbox(vec![clock(server)])].concat(),
        ),
        (words.text("disk.heading"), Button::all(disk::actions(server), words)),
        (words.text("stage.name"), in_sandbox(membership(frame, id))),
        (words.text("inspect.link-to"), links.collect()),
        (&customer, in_sandbox(vec![stock])),
    ];
    let rows = rows.into_iter().filter(|(_, buttons)| !buttons.is_empty());
    rows.map(|(name, buttons)| Row { name: name.to_string(), buttons, ..Row::default() }).collect()
}

fn pause(server: &Server) -> MenuAction {
    let (key, command) = match server.paused {
        false => ("button.pause-server", Command::PauseServer { server: server.id }),
        true => ("button.resume-server", Command::ResumeServer { server: server.id }),
    };
    let down = server.role == Role::Down;
    MenuAction::unless(key, command, down.then(|| Refusal::AlreadyDown.key()))
}

fn clock(server: &Server) -> MenuAction {
    let (key, rate) = match server.clock_rate {
        ClockRate::EXACT => ("button.slow-clock", ClockRate::SLOW),
        _ => ("button.exact-clock", ClockRate::EXACT),
    };
    MenuAction::new(key, Command::ClockRate { server: server.id, percent: rate.percent() })
}

fn sentences(frame: &Frame, server: &Server, words: &Words) -> Vec<String> {
    let timed =
        |key, left| words.fill(key, &args([("time", plain(labels::time_short(Time::ZERO + left, words)))]));
    let mut sentences = vec![describe_role(frame, server, words)];
    if server.paused {
        sentences.push(words.text("inspect.paused").to_string());
    }
    if server.queue > 0 {
        sentences.push(words.fill("inspect.queue", &args([("waiting", plain(server.queue))])));
    }
    if !matches!(server.role, Role::Down | Role::Unknown) {
        sentences.extend(server.voted_for.map(|candidate| {
            words
                .fill("inspect.voted", &args([("candidate", plain(candidate)), ("term", plain(server.term))]))
        }));
        sentences.push(log(server, words));
    }
    let timer = server.timer.as_ref().filter(|_| server.role != Role::Leader);
    sentences.extend(timer.map(|timer| timed("inspect.timer", timer.due.since(frame.at))));
    if server.clock_rate != ClockRate::EXACT {
        sentences.push(words.fill("inspect.clock", &args([("percent", plain(server.clock_rate.percent()))])));
    }
    sentences.extend(server.lease_left.map(|left| timed("inspect.lease", left)));
    sentences
}

fn log(server: &Server, words: &Words) -> String {
    let key = if server.last_index == 0 { "inspect.log-empty" } else { "inspect.log" };
    let args = args([
        ("entry", plain(server.last_index)),
        ("term", plain(server.last_term)),
        ("durable", plain(server.durable_index)),
        ("commit", plain(server.commit_index)),
        ("applied", plain(server.applied)),
    ]);
    words.fill(key, &args)
}

fn machine(frame: &Frame, host: &Host, words: &Words) -> Inspection {
    let count = |count: u32| plain(labels::grouped(count.into()));
    let args = args([
        ("users", count(host.users)),
        ("arrived", count(host.arrived)),
        ("answered", count(host.answered)),
    ]);
    let does = match host.kind {
        HostKind::Server => "inspect.single-server",
        HostKind::Web if servers_with_accounts(frame).contains(&host.id) => "inspect.stateful-web-server",
        HostKind::Web => "inspect.web-server",
        HostKind::Database => "inspect.database",
    };
    let mut sentences = vec![words.text(does).to_string()];
    if host.up {
        sentences.push(machines::name(host, words));
        sentences.push(words.fill("inspect.serves", &args));
        sentences.push(machines::latency(host.p50_us, host.p99_us, words));
    } else {
        sentences.push(words.text("inspect.machine-down").to_string());
    }
    Inspection { title: labels::title(host.id, words), sentences, ..Inspection::default() }
}
