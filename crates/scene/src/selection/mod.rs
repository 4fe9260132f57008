//! The view model of the inspector panel. It describes the selected server, message, link or log entry,
//! and lists the available actions. The stage shows a short version when the user taps a message or a
//! link.

pub mod actions;
pub mod disk;
mod isolation;
pub mod message;

use model::clock::ClockRate;
use model::command::{Command, Refusal};
use model::frame::{Entry, Frame, Host, HostKind, Packet, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::time::Time;
use model::words::{Words, plain, word};

use crate::cluster::{is_cut, is_held, servers_with_accounts};
use crate::text::labels::{self, args};
use crate::text::machines;
use actions::MenuAction;

/// The selected element.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum InspectTarget {
    Server(ServerId),
    /// A message, by its id.
    Message(u64),
    /// The link between two servers, in both directions.
    Link(ServerId, ServerId),
    /// A log index. Servers may have different entries there.
    Entry(u64),
}

/// The details of the selected element.
#[derive(Clone, Debug, PartialEq)]
pub struct Inspection {
    pub title: String,
    /// The description, one sentence per item.
    pub sentences: Vec<String>,
    pub actions: Vec<MenuAction>,
    /// Related elements that can be selected next, such as the links of a server.
    pub others: Vec<(InspectTarget, String)>,
}

/// Describes the selected element. `None` if it no longer exists.
pub fn inspect(frame: &Frame, target: InspectTarget, words: &Words) -> Option<Inspection> {
    let mut found = describe(frame, target, words)?;
    if frame.recorded.is_some() {
        found.actions.clear();
    }
    Some(found)
}

fn describe(frame: &Frame, target: InspectTarget, words: &Words) -> Option<Inspection> {
    match target {
        InspectTarget::Server(id) => {
            let of_cluster = frame.servers.iter().find(|server| server.id == id);
            let alone = || frame.hosts.iter().find(|host| host.id == id);
            let of_cluster = of_cluster.map(|found| server(frame, found, words));
            of_cluster.or_else(|| alone().map(|found| machine(frame, found, words)))
        }
        InspectTarget::Message(id) => {
            frame.packets.iter().find(|packet| packet.id == id).map(|found| message(found, words))
        }
        InspectTarget::Link(one, other) => Some(link(frame, one, other, words)),
        InspectTarget::Entry(index) => entry(frame, index, words),
    }
}

fn server(frame: &Frame, server: &Server, words: &Words) -> Inspection {
    let id = server.id;
    let mut sentences = vec![describe_role(frame, server, words)];
    if server.paused {
        sentences.push(words.text("inspect.paused").to_string());
    }
    let is_known = !matches!(server.role, Role::Down | Role::Unknown);
    if is_known {
        sentences.extend(server.voted_for.map(|candidate| {
            let args = args([("candidate", plain(candidate)), ("term", plain(server.term))]);
            words.fill("inspect.voted", &args)
        }));
    }
    if server.queue > 0 {
        sentences.push(words.fill("inspect.queue", &args([("waiting", plain(server.queue))])));
    }
    if is_known {
        sentences.push(log(server, words));
    }
    sentences.extend(server.timer.as_ref().filter(|_| server.role != Role::Leader).map(|timer| {
        let left = Time::from_us((timer.due.us() - frame.at.us()).max(0));
        words.fill("inspect.timer", &args([("time", plain(labels::time_short(left, words)))]))
    }));
    if server.clock_rate != ClockRate::EXACT {
        sentences.push(words.fill("inspect.clock", &args([("percent", plain(server.clock_rate.percent()))])));
    }
    sentences.extend(server.lease_left.map(|left| {
        words.fill("inspect.lease", &args([("time", plain(labels::time_short(Time::ZERO + left, words)))]))
    }));
    sentences.extend(progress(server, words));
    let mut actions = actions::items(frame, id);
    actions.push(pause(server));
    Inspection {
        title: words.fill("inspect.server", &args([("server", plain(id))])),
        sentences,
        actions,
        others: related_elements(frame, id, words),
    }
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
    Inspection {
        title: labels::title(host.id, words),
        sentences,
        actions: actions::items(frame, host.id),
        others: Vec::new(),
    }
}

/// A sentence about the server's role, such as which leader it follows or which votes it has.
fn describe_role(frame: &Frame, server: &Server, words: &Words) -> String {
    let votes = match server.votes.iter().map(ServerId::to_string).collect::<Vec<_>>().join(", ") {
        none if none.is_empty() => words.text("table.nothing").to_string(),
        some => some,
    };
    let args = args([
        ("server", plain(server.id)),
        ("term", plain(server.term)),
        ("leader", plain(server.leader.map(|id| id.to_string()).unwrap_or_default())),
        ("votes", plain(votes)),
        ("needed", plain(frame.quorum.as_ref().map_or(0, |quorum| quorum.votes))),
        ("entry", plain(server.durable_index)),
    ]);
    let key = match (server.role, server.leader) {
        (Role::Leader, _) => "inspect.leads",
        (Role::Follower, Some(_)) => "inspect.follows",
        (Role::Follower, None) => "inspect.knows-no-leader",
        (Role::PreCandidate, _) => "inspect.pre-vote",
        (Role::Candidate, _) => "inspect.campaigns",
        (Role::Down, _) => "inspect.is-down",
        (Role::Unknown, _) => "inspect.is-unknown",
    };
    words.fill(key, &args)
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

/// The match index of each follower, as a sentence. `None` unless the server is a leader with followers.
fn progress(server: &Server, words: &Words) -> Option<String> {
    if server.role != Role::Leader || server.progress.is_empty() {
        return None;
    }
    let each = server.progress.iter().map(|progress| {
        let args = args([("server", plain(progress.server)), ("entry", plain(progress.matched))]);
        let key = if progress.matched == 0 { "inspect.holds-nothing" } else { "inspect.holds" };
        words.fill(key, &args)
    });
    let list = each.collect::<Vec<_>>().join(", ");
    Some(words.fill("inspect.progress", &args([("list", plain(list))])))
}

fn pause(server: &Server) -> MenuAction {
    let (key, command) = match server.paused {
        false => ("button.pause-server", Command::PauseServer { server: server.id }),
        true => ("button.resume-server", Command::ResumeServer { server: server.id }),
    };
    let down = server.role == Role::Down;
    MenuAction::unless(key, command, down.then(|| Refusal::AlreadyDown.key()))
}

/// The links of a server, and the messages in flight from or to it.
fn related_elements(frame: &Frame, id: ServerId, words: &Words) -> Vec<(InspectTarget, String)> {
    let others = frame.servers.iter().map(|server| server.id).filter(|other| *other != id);
    let links = others.map(|other| {
        let args = args([
            ("one", plain(id)),
            ("other", plain(other)),
            ("state", word(link_state_key(frame, id, other))),
        ]);
        (InspectTarget::Link(id, other), words.fill("inspect.link-of", &args))
    });
    let here = Endpoint::Server(id);
    let messages = frame.packets.iter().filter(|packet| packet.from == here || packet.to == here);
    let messages =
        messages.map(|packet| (InspectTarget::Message(packet.id), labels::packet_name(packet, words)));
    links.chain(messages).collect()
}

fn message(packet: &Packet, words: &Words) -> Inspection {
    let time = |at: Time| plain(labels::time(at, words));
    let when = match (packet.held, packet.cut) {
        (true, _) => "inspect.waits",
        (_, true) => "inspect.will-be-lost",
        _ => "inspect.on-its-way",
    };
    let times = args([("sent", time(packet.sent)), ("due", time(packet.due))]);
    let mut sentences =
        vec![words.text(&format!("why.{}", packet.kind.name())).to_string(), words.fill(when, &times)];
    if packet.entries > 0 {
        sentences.insert(1, words.fill("inspect.carries", &args([("entries", plain(packet.entries))])));
    }
    Inspection {
        title: labels::packet_name(packet, words),
        sentences,
        actions: message::faults(packet.id),
        others: Vec::new(),
    }
}

/// The text key for the state of a link, with both directions taken together.
fn link_state_key(frame: &Frame, one: ServerId, other: ServerId) -> &'static str {
    let cut = [is_cut(frame, one, other), is_cut(frame, other, one)];
    match cut {
        [true, true] => "inspect.link-cut",
        [true, false] | [false, true] => "inspect.link-half",
        _ if is_held(frame, one, other) || is_held(frame, other, one) => "inspect.link-held",
        _ => "inspect.link-works",
    }
}

fn link(frame: &Frame, one: ServerId, other: ServerId, words: &Words) -> Inspection {
    let directions = [(one, other), (other, one)];
    let sentence = |(from, to): (ServerId, ServerId)| {
        let key = match (is_cut(frame, from, to), is_held(frame, from, to)) {
            (true, _) => "inspect.way-cut",
            (_, true) => "inspect.way-held",
            _ => "inspect.way-works",
        };
        words.fill(key, &args([("from", plain(from)), ("to", plain(to))]))
    };
    let both = is_cut(frame, one, other) && is_cut(frame, other, one);
    let whole = match both {
        true => MenuAction::new("button.heal", Command::Heal { from: one, to: other, both: true }),
        false => MenuAction::new("button.cut", Command::Cut { from: one, to: other, both: true }),
    };
    let per_direction = directions.into_iter().flat_map(|(from, to)| direction_actions(frame, from, to));
    Inspection {
        title: words.fill("inspect.link", &args([("one", plain(one)), ("other", plain(other))])),
        sentences: directions.map(sentence).to_vec(),
        actions: std::iter::once(whole).chain(per_direction).collect(),
        others: [one, other]
            .map(|id| {
                (InspectTarget::Server(id), words.fill("inspect.server", &args([("server", plain(id))])))
            })
            .to_vec(),
    }
}

/// The actions for one direction of a link.
fn direction_actions(frame: &Frame, from: ServerId, to: ServerId) -> [MenuAction; 2] {
    let cut = match is_cut(frame, from, to) {
        false => MenuAction::new("button.cut-way", Command::Cut { from, to, both: false }),
        true => MenuAction::new("button.heal-way", Command::Heal { from, to, both: false }),
    };
    let hold = match is_held(frame, from, to) {
        false => MenuAction::new("button.hold-way", Command::Hold { from, to }),
        true => MenuAction::new("button.release-way", Command::Release { from, to }),
    };
    [cut, hold]
}

/// Describes all entries that the servers have at this log index. There may be several, because
/// logs can diverge.
fn entry(frame: &Frame, index: u64, words: &Words) -> Option<Inspection> {
    let held = |server: &Server| server.entry(index).cloned();
    let mut found: Vec<Entry> = frame.servers.iter().filter_map(held).collect();
    found.sort_by_key(|entry| entry.term);
    found.dedup_by_key(|entry| entry.term);
    let sentences: Vec<String> = found.iter().flat_map(|entry| describe_entry(frame, entry, words)).collect();
    (!sentences.is_empty()).then(|| Inspection {
        title: words.fill("inspect.entry", &args([("entry", plain(index))])),
        sentences,
        actions: Vec::new(),
        others: [index.wrapping_sub(1), index + 1]
            .into_iter()
            .filter(|other| frame.servers.iter().any(|server| has_index(server, *other)))
            .map(|other| {
                (InspectTarget::Entry(other), words.fill("inspect.entry", &args([("entry", plain(other))])))
            })
            .collect(),
    })
}

/// True if the log still has an entry at this index. Older ones have been replaced by the snapshot.
fn has_index(server: &Server, index: u64) -> bool {
    (server.snapshot + 1..=server.last_index).contains(&index)
}

/// Describes an entry, the servers that have it, and those that know that it is committed.
fn describe_entry(frame: &Frame, entry: &Entry, words: &Words) -> [String; 2] {
    let holders = frame
        .servers
        .iter()
        .filter(|server| server.entry(entry.index).is_some_and(|held| held.term == entry.term));
    let names = |servers: Vec<&Server>| match servers.is_empty() {
        true => words.text("inspect.nobody").to_string(),
        false => servers.iter().map(|server| server.id.to_string()).collect::<Vec<_>>().join(", "),
    };
    let holders: Vec<&Server> = holders.collect();
    let of = |knows: fn(&Server, u64) -> bool| {
        names(holders.iter().copied().filter(|server| knows(server, entry.index)).collect())
    };
    let what = args([("term", plain(entry.term)), ("what", plain(labels::entry(entry, words)))]);
    let where_ = args([
        ("holders", plain(names(holders.clone()))),
        ("durable", plain(of(|server, index| server.durable_index >= index))),
        ("committed", plain(of(|server, index| server.commit_index >= index))),
        ("needed", plain(frame.quorum.as_ref().map_or(0, |quorum| quorum.copies))),
    ]);
    [words.fill("inspect.entry-is", &what), words.fill("inspect.entry-held", &where_)]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::{cut_between, frame, one_machine, web_servers};
    use model::rules::WebState;

    fn id(letter: char) -> ServerId {
        letter.to_string().parse().expect("a server")
    }

    fn words() -> Words {
        crate::cluster::tests::keys()
    }

    #[test]
    fn every_server_and_message_can_be_inspected() {
        let frame = frame();
        for server in &frame.servers {
            let found = inspect(&frame, InspectTarget::Server(server.id), &words()).expect("it is there");
            let least = if server.role == Role::Down { 1 } else { 2 };
            assert!(found.sentences.len() >= least && found.actions.len() == 6, "{found:?}");
            let links =
                found.others.iter().filter(|(other, _)| matches!(other, InspectTarget::Link(..))).count();
            assert_eq!(links, frame.servers.len() - 1);
        }
        for packet in &frame.packets {
            let found =
                inspect(&frame, InspectTarget::Message(packet.id), &words()).expect("it is in flight");
            assert_eq!(found.sentences[0], format!("why.{}", packet.kind.name()));
            assert_eq!(found.actions.len(), 3);
        }
        assert_eq!(inspect(&frame, InspectTarget::Message(u64::MAX), &words()), None, "it has arrived");
    }

    #[test]
    fn machine_shows_its_purpose_and_status() {
        let mut frame = web_servers();
        let first = |frame: &Frame, id| {
            let found = inspect(frame, InspectTarget::Server(id), &words()).expect("it is there");
            (found.sentences[0].clone(), found.sentences.len())
        };
        assert_eq!(first(&frame, ServerId::web(1)), ("inspect.web-server".to_string(), 4));
        assert_eq!(first(&frame, ServerId::web(2)), ("inspect.web-server".to_string(), 2), "it is down");
        assert_eq!(first(&frame, ServerId::DATABASE), ("inspect.database".to_string(), 4));
        frame.rules.web_state = WebState::InWebServers;
        assert_eq!(first(&frame, ServerId::web(1)).0, "inspect.stateful-web-server");
        assert_eq!(first(&one_machine(), ServerId::SINGLE).0, "inspect.single-server");
    }

    #[test]
    fn link_actions_depend_on_link_state() {
        let mut frame = frame();
        let words = crate::cluster::tests::words("en");
        let labels = |frame: &Frame| -> Vec<String> {
            let link = InspectTarget::Link(id('D'), id('A'));
            let found = inspect(frame, link, &words).expect("links are always there");
            found.actions.iter().map(|item| item.label(&words)).collect()
        };
        assert_eq!(labels(&frame), ["Cut both ways", "Cut D → A", "Hold D → A", "Cut A → D", "Hold A → D"]);
        cut_between(&mut frame, &[id('A')], &[id('D')]);
        assert_eq!(
            labels(&frame),
            ["Repair both ways", "Repair D → A", "Hold D → A", "Repair A → D", "Hold A → D"]
        );
    }

    #[test]
    fn log_index_describes_each_distinct_entry() {
        let mut frame = frame();
        let found = inspect(&frame, InspectTarget::Entry(1), &words()).expect("every log has it");
        assert_eq!(found.sentences.len(), 2, "one entry: what, and where");
        assert_eq!(found.others.len(), 1, "there is a next one");
        frame.servers[1].log[0].term = 9;
        let found = inspect(&frame, InspectTarget::Entry(1), &words()).expect("every log has it");
        assert_eq!(found.sentences.len(), 4, "two different entries");
        assert_eq!(inspect(&frame, InspectTarget::Entry(99), &words()), None);
    }
}
