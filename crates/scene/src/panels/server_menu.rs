//! The actions that the user can take on a server or a machine, each with the command that it sends. The
//! server menu and the inspector show them. An action that is currently unavailable carries the reason.

use model::clock::ClockRate;
use model::command::{Command, Refusal};
use model::frame::{Frame, Role, Server};
use model::ids::{ClientId, Endpoint, ServerId};
use model::shop;
use model::words::{Args, Words, plain};

use crate::cluster::layout::Layout;
use crate::cluster::{focus_target, is_cut, is_down};
use crate::graphics::geometry::Point;
use crate::text::labels::args;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MenuAction {
    /// The text key of the label.
    pub key: &'static str,
    pub command: Command,
    /// The text key of the reason why the action is impossible now. `None` if it is possible.
    pub disabled_reason: Option<String>,
}

impl MenuAction {
    /// An action that is possible.
    pub fn new(key: &'static str, command: Command) -> MenuAction {
        MenuAction { key, command, disabled_reason: None }
    }

    /// The localized label. For an action on one direction of a link, it names both ends.
    pub fn label(&self, words: &Words) -> String {
        let args = match &self.command {
            Command::Cut { from, to, .. }
            | Command::Heal { from, to, .. }
            | Command::Hold { from, to }
            | Command::Release { from, to } => args([("from", plain(from)), ("to", plain(to))]),
            _ => Args::new(),
        };
        words.fill(self.key, &args)
    }
}

/// The menu of a server or a machine. Empty if the frame does not contain it.
pub fn items(frame: &Frame, id: ServerId) -> Vec<MenuAction> {
    let mut items = crash_or_restart(frame, id);
    if let Some(server) = frame.servers.iter().find(|server| server.id == id) {
        items.extend(of_server(frame, server));
    }
    items
}

/// The actions that servers and machines have in common.
fn crash_or_restart(frame: &Frame, server: ServerId) -> Vec<MenuAction> {
    if !focus_target::ids(frame).contains(&server) {
        return Vec::new();
    }
    let down = is_down(frame, server);
    let item = |key, command, disabled_reason| MenuAction { key, command, disabled_reason };
    let (no_crash, no_restart) = match down {
        true => (Some(Refusal::AlreadyDown.key()), None),
        false => (None, Some(Refusal::NotDown.key())),
    };
    vec![
        item("button.crash", Command::Crash { server }, no_crash),
        item("button.restart", Command::Restart { server }, no_restart),
    ]
}

fn of_server(frame: &Frame, server: &Server) -> Vec<MenuAction> {
    let id = server.id;
    let item = |key, command, disabled_reason| MenuAction { key, command, disabled_reason };
    let alone = group_of(frame, id).len() == 1 && frame.servers.len() > 1;
    let back = reconnect(frame, id);
    // Reconnecting has no effect if it would produce the current partition, as for a server on the
    // largest side.
    let mut present = groups(frame);
    present.retain(|group| group.len() > 1);
    let present = Command::Partition { groups: present, customers: None };
    let has_no_effect = !is_cut_somewhere(frame, id) || back == present;
    vec![
        item("button.time-out", Command::TimeOut { server: id }, no_time_out(server)),
        item("button.cut-off", cut_off(frame, id), cut_off_reason(frame, alone)),
        item("button.reconnect", back, has_no_effect.then(|| "reason.connected".to_string())),
    ]
}

/// The membership changes for a server: replace it, or remove it from the cluster.
pub fn membership(frame: &Frame, id: ServerId) -> Vec<MenuAction> {
    let Some(server) = frame.servers.iter().find(|server| server.id == id) else { return Vec::new() };
    let transfer = MenuAction::new("button.transfer-leadership", Command::TransferLeadership { server: id });
    let last = (frame.servers.len() == 1).then(|| Refusal::LastServer.key());
    vec![
        MenuAction { disabled_reason: no_transfer(frame, server).map(Refusal::key), ..transfer },
        MenuAction::new("button.replace", Command::ReplaceServer { server: id }),
        MenuAction {
            disabled_reason: last,
            ..MenuAction::new("button.take-out", Command::RemoveServer { server: id })
        },
    ]
}

/// The actions with which to test a leader's lease: slow the server's clock down or restore it, and read the
/// stock there.
pub fn clock_and_stock(frame: &Frame, id: ServerId, client: ClientId) -> Vec<MenuAction> {
    let Some(server) = frame.servers.iter().find(|server| server.id == id) else { return Vec::new() };
    let (key, rate) = match server.clock_rate {
        ClockRate::EXACT => ("button.slow-clock", ClockRate::SLOW),
        _ => ("button.exact-clock", ClockRate::EXACT),
    };
    vec![
        MenuAction::new(key, Command::ClockRate { server: id, percent: rate.percent() }),
        MenuAction::new("button.view-stock-here", Command::ViewStock { client, server: Some(id) }),
    ]
}

/// The requests that a customer can send to a particular server, even if it is not the leader: a
/// read, which may be stale, and a purchase. Customers cannot reach the database.
pub fn direct_requests(server: ServerId, client: ClientId, item: shop::Item) -> Vec<MenuAction> {
    if server == ServerId::DATABASE {
        return Vec::new();
    }
    let server = Some(server);
    vec![
        MenuAction::new("button.view-here", Command::View { client, server }),
        MenuAction::new("button.buy-here", Command::Buy { client, item, count: None, server }),
    ]
}

fn no_transfer(frame: &Frame, target: &Server) -> Option<Refusal> {
    match target.role {
        Role::Down => Some(Refusal::AlreadyDown),
        Role::Leader => Some(Refusal::NotAFollower),
        _ if !frame.servers.iter().any(|server| server.role == Role::Leader) => Some(Refusal::NoLeader),
        _ => None,
    }
}

fn no_time_out(server: &Server) -> Option<String> {
    match server.role {
        Role::Down => Some(Refusal::AlreadyDown.key()),
        Role::Leader => Some("reason.leads".to_string()),
        _ => None,
    }
}

fn cut_off_reason(frame: &Frame, alone: bool) -> Option<String> {
    if frame.servers.len() == 1 {
        return Some("reason.only-one".to_string());
    }
    alone.then(|| "reason.already-cut".to_string())
}

fn is_cut_somewhere(frame: &Frame, id: ServerId) -> bool {
    frame.servers.iter().any(|other| is_cut(frame, id, other.id) || is_cut(frame, other.id, id))
}

/// The servers that this one can reach in both directions, directly or through others. Includes the
/// server itself.
fn group_of(frame: &Frame, id: ServerId) -> Vec<ServerId> {
    let mut group = vec![id];
    let mut next = 0;
    while let Some(member) = group.get(next).copied() {
        next += 1;
        for other in frame.servers.iter().map(|server| server.id) {
            if !group.contains(&other) && !is_cut(frame, member, other) && !is_cut(frame, other, member) {
                group.push(other);
            }
        }
    }
    group.sort();
    group
}

/// The partition that results when the user draws a wall across the stage. `None` if all servers are on
/// the same side of it.
pub fn wall(layout: &Layout, servers: &[ServerId], from: Point, to: Point) -> Option<Command> {
    let is_left = |id: &&ServerId| {
        let at = layout.at(Endpoint::Server(**id)).unwrap_or_default();
        (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x) > 0.0
    };
    let (left, right): (Vec<ServerId>, Vec<ServerId>) = servers.iter().partition(is_left);
    let parts = !left.is_empty() && !right.is_empty();
    parts.then_some(Command::Partition { groups: vec![left, right], customers: None })
}

/// The partitions of the cluster, largest first.
fn groups(frame: &Frame) -> Vec<Vec<ServerId>> {
    let mut groups: Vec<Vec<ServerId>> =
        frame.servers.iter().map(|server| group_of(frame, server.id)).collect();
    groups.sort_by(|a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
    groups.dedup();
    groups
}

/// Isolates a server and leaves the other partitions as they are.
fn cut_off(frame: &Frame, id: ServerId) -> Command {
    let mut groups = groups(frame);
    groups.iter_mut().for_each(|group| group.retain(|member| *member != id));
    groups.retain(|group| group.len() > 1);
    Command::Partition { groups, customers: None }
}

/// Moves a server to the largest partition. If that reunites the cluster, all links are healed.
fn reconnect(frame: &Frame, id: ServerId) -> Command {
    let mut groups = groups(frame);
    groups.iter_mut().for_each(|group| group.retain(|member| *member != id));
    groups.retain(|group| !group.is_empty());
    match groups.first_mut() {
        Some(largest) if largest.len() + 1 < frame.servers.len() => {
            largest.push(id);
            largest.sort();
            groups.retain(|group| group.len() > 1);
            Command::Partition { groups, customers: None }
        }
        _ => Command::HealAll,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::Form;
    use crate::cluster::tests::{cut_between, frame, web_servers};

    fn id(letter: char) -> ServerId {
        letter.to_string().parse().unwrap()
    }

    fn ids(letters: &str) -> Vec<ServerId> {
        letters.chars().map(id).collect()
    }

    fn possible(frame: &Frame, letter: char) -> Vec<&'static str> {
        items(frame, id(letter))
            .into_iter()
            .filter(|item| item.disabled_reason.is_none())
            .map(|item| item.key)
            .collect()
    }

    #[test]
    fn enabled_actions_depend_on_role() {
        let frame = frame();
        assert_eq!(possible(&frame, 'A'), ["button.crash", "button.cut-off"], "A leads");
        assert_eq!(possible(&frame, 'B'), ["button.crash", "button.time-out", "button.cut-off"], "B follows");
        assert_eq!(possible(&frame, 'E'), ["button.restart", "button.cut-off"], "E is down");
        assert!(items(&frame, id('I')).is_empty());
    }

    /// `tests/it/machines.rs` checks that the simulation accepts these commands.
    #[test]
    fn a_machine_can_be_crashed_or_restarted_and_customers_ask_any_but_the_database() {
        let frame = web_servers();
        let possible = |id: ServerId| {
            let items = items(&frame, id).into_iter().filter(|item| item.disabled_reason.is_none());
            items.map(|item| item.command).collect::<Vec<_>>()
        };
        let (up, down) = (ServerId::web(1), ServerId::web(2));
        assert_eq!(possible(up), [Command::Crash { server: up }]);
        assert_eq!(possible(down), [Command::Restart { server: down }]);
        assert_eq!(possible(ServerId::DATABASE), [Command::Crash { server: ServerId::DATABASE }]);
        assert_eq!(possible(ServerId::SINGLE), [], "there is none in this world");
        let direct_requests =
            |id| direct_requests(id, ClientId::of_customer(1), shop::Item::MagicShield).len();
        assert_eq!((direct_requests(up), direct_requests(ServerId::DATABASE)), (2, 0));
    }

    #[test]
    fn cutting_off_leaves_the_others_together() {
        let mut frame = frame();
        assert_eq!(
            cut_off(&frame, id('B')),
            Command::Partition { groups: vec![ids("ACDE")], customers: None }
        );
        cut_between(&mut frame, &ids("B"), &ids("ACDE"));
        assert_eq!(possible(&frame, 'B'), ["button.crash", "button.time-out", "button.reconnect"]);
        assert_eq!(
            cut_off(&frame, id('C')),
            Command::Partition { groups: vec![ids("ADE")], customers: None }
        );
    }

    #[test]
    fn wall_partitions_servers_by_side() {
        let all = ids("ABCDE");
        let layout = Layout::new(Form::Wide, 5, &[]);
        let middle = Point::new(layout.width / 2.0, layout.height * 0.5);
        let across = |from: Point, to: Point| wall(&layout, &all, from, to);
        let (left, right) = (Point::new(0.0, middle.y), Point::new(layout.width, middle.y));
        let parted = across(left, right).expect("some are above it, some below");
        let Command::Partition { groups, customers: None } = parted else { panic!("a wall parts") };
        let mut together: Vec<Vec<ServerId>> = groups;
        together.sort();
        assert_eq!(together, [ids("ABE"), ids("CD")], "the ring has A at the top");
        assert_eq!(across(Point::new(0.0, 0.0), Point::new(layout.width, 0.0)), None, "all are below it");
    }

    #[test]
    fn reconnecting_keeps_other_servers_isolated() {
        let mut frame = frame();
        cut_between(&mut frame, &ids("B"), &ids("ACDE"));
        assert_eq!(reconnect(&frame, id('B')), Command::HealAll);
        cut_between(&mut frame, &ids("C"), &ids("ADE"));
        assert_eq!(
            reconnect(&frame, id('B')),
            Command::Partition { groups: vec![ids("ABDE")], customers: None }
        );
    }
}
