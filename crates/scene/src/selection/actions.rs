//! The actions that the user can take on a server or a machine, each with the command that it sends. The
//! panel shows them. An action that is currently unavailable carries the reason.

use model::command::{Command, Refusal};
use model::frame::{Frame, Role, Server};
use model::ids::{ClientId, Endpoint, ServerId};
use model::shop;
use model::words::{Args, Words, plain};

use super::isolation::{cut_off, reconnect};
use crate::cluster::layout::Layout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::REACH;
use crate::selection::focus_target;
use crate::text::labels::args;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MenuAction {
    /// The text key of the label.
    pub key: &'static str,
    pub commands: Vec<Command>,
    /// The text key of the reason why the action is impossible now. `None` if it is possible.
    pub disabled_reason: Option<String>,
}

impl MenuAction {
    /// An action that is possible.
    pub fn new(key: &'static str, command: Command) -> MenuAction {
        MenuAction::unless(key, command, None)
    }

    /// An action that is possible unless there is a reason against it.
    pub(crate) fn unless(key: &'static str, command: Command, disabled_reason: Option<String>) -> MenuAction {
        MenuAction { key, commands: vec![command], disabled_reason }
    }

    /// The localized label. For an action on one direction of a link, it names both ends.
    pub fn label(&self, words: &Words) -> String {
        let args = match self.commands.first() {
            Some(
                Command::Cut { from, to, .. }
                | Command::Heal { from, to, .. }
                | Command::Hold { from, to }
                | Command::Release { from, to },
            ) => args([("from", plain(from)), ("to", plain(to))]),
            _ => Args::new(),
        };
        words.fill(self.key, &args)
    }
}

/// The menu of a server or a machine. Empty if the frame does not contain it.
pub fn items(frame: &Frame, id: ServerId) -> Vec<MenuAction> {
    let mut items = crash_or_restart(frame, id);
    if let Some(server) = frame.server(id) {
        items.extend(of_server(frame, server));
    }
    items
}

/// The actions that servers and machines have in common.
fn crash_or_restart(frame: &Frame, server: ServerId) -> Vec<MenuAction> {
    if !focus_target::ids(frame).contains(&server) {
        return Vec::new();
    }
    let down = frame.is_down(server);
    let (no_crash, no_restart) = match down {
        true => (Some(Refusal::AlreadyDown.key()), None),
        false => (None, Some(Refusal::NotDown.key())),
    };
    vec![
        MenuAction::unless("button.crash", Command::Crash { server }, no_crash),
        MenuAction::unless("button.restart", Command::Restart { server }, no_restart),
    ]
}

fn of_server(frame: &Frame, server: &Server) -> Vec<MenuAction> {
    let id = server.id;
    let of_links = |key, commands: Vec<Command>, reason: &str| MenuAction {
        key,
        disabled_reason: commands.is_empty().then(|| reason.to_string()),
        commands,
    };
    let is_alone = frame.servers.len() == 1;
    vec![
        MenuAction::unless("button.time-out", Command::TimeOut { server: id }, no_time_out(server)),
        of_links(
            "button.cut-off",
            cut_off(frame, id),
            if is_alone { "reason.only-one" } else { "reason.already-cut" },
        ),
        of_links("button.reconnect", reconnect(frame, id), "reason.connected"),
    ]
}

/// The membership changes for a server: replace it, or remove it from the cluster.
pub(crate) fn membership(frame: &Frame, id: ServerId) -> Vec<MenuAction> {
    let Some(server) = frame.server(id) else { return Vec::new() };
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

/// The requests that a customer can send to a particular server, even if it is not the leader: a
/// read, which may be stale, and a purchase. Customers cannot reach the database.
pub(crate) fn direct_requests(server: ServerId, client: ClientId, item: shop::Item) -> Vec<MenuAction> {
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

/// The partition that results when the user draws a wall across the stage. `None` if all servers are on
/// the same side of it.
pub fn wall(layout: &Layout, servers: &[ServerId], from: Point, to: Point) -> Option<Command> {
    let is_left = |id: &&ServerId| {
        let at = layout.at(Endpoint::Server(**id)).unwrap_or_default();
        (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x) > 0.0
    };
    let (left, right): (Vec<ServerId>, Vec<ServerId>) = servers.iter().partition(is_left);
    // A line over the logs would divide the servers too, if it were long enough.
    let crosses = layout.ring.is_none_or(|ring| {
        Rect::around(ring.middle, 2.0 * ring.radius * ring.stretch, 2.0 * ring.radius)
            .grown(REACH)
            .is_crossed(from, to)
    });
    let parts = crosses && !left.is_empty() && !right.is_empty();
    parts.then_some(Command::Partition { groups: vec![left, right], customers: None })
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
            items.flat_map(|item| item.commands).collect::<Vec<_>>()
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
            [Command::Partition { groups: vec![ids("ACDE")], customers: None }]
        );
        cut_between(&mut frame, &ids("B"), &ids("ACDE"));
        assert_eq!(possible(&frame, 'B'), ["button.crash", "button.time-out", "button.reconnect"]);
        assert_eq!(
            cut_off(&frame, id('C')),
            [Command::Partition { groups: vec![ids("ADE")], customers: None }]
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
        assert_eq!(reconnect(&frame, id('B')), [Command::HealAll]);
        cut_between(&mut frame, &ids("C"), &ids("ADE"));
        assert_eq!(
            reconnect(&frame, id('B')),
            [Command::Partition { groups: vec![ids("ABDE")], customers: None }]
        );
    }
}
