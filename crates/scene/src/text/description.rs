//! Describes the picture of a frame for those who cannot see it: a sentence or two for each server and each customer.

use model::frame::{Client, DETAILED_CLIENTS_MAX, Entry, Frame, Link, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::words::{Words, plain, word};

use super::labels::{args, entry, money, record, role, spoken_term};
use crate::queries::is_refused;
use crate::queries::partition_groups;

/// A longer log is described from this many entries before its end.
const ENTRIES_MAX: usize = 12;

/// The parts of the logs that a picture draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    /// Nothing of them, and no reply cache.
    Roles,
    /// Only the orders, as on the ring of the Story view.
    Orders,
    /// Every entry with its index and term, and the votes.
    Entries,
}

/// Describes the servers and the customers.
pub fn describe(frame: &Frame, detail: Detail, words: &Words) -> Vec<String> {
    let mut sentences = describe_servers(frame, detail, words);
    if frame.clients.len() <= DETAILED_CLIENTS_MAX {
        sentences.extend(frame.clients.iter().map(|client| of_customer(client, None, words)));
    }
    sentences
}

pub(crate) fn describe_servers(frame: &Frame, detail: Detail, words: &Words) -> Vec<String> {
    let servers = frame.servers.iter().map(|server| describe_server(frame, server, detail, words));
    describe_network(frame, words).into_iter().chain(servers).collect()
}

/// The sides of a partition, and every other link that is cut or held.
pub(crate) fn describe_network(frame: &Frame, words: &Words) -> Vec<String> {
    let groups = partition_groups(frame);
    let sides: Vec<String> =
        groups.iter().map(|group| Vec::from_iter(group.iter().map(ServerId::to_string)).join(", ")).collect();
    let split = (sides.len() > 1)
        .then(|| words.fill("described.split", &args([("groups", plain(sides.join("; ")))])));
    let end = |end| match end {
        Endpoint::Server(id) => plain(id),
        Endpoint::Client(id) => plain(words.customer(id)),
    };
    let of_link = |link: &Link| {
        if let (Endpoint::Server(from), Endpoint::Server(to)) = (link.from, link.to) {
            groups.iter().find(|group| group.contains(&from) && group.contains(&to))?;
        }
        let is_mutual =
            frame.links.iter().any(|back| back.cut && (back.to, back.from) == (link.from, link.to));
        let key = match (link.cut, is_mutual) {
            (true, true) if link.from > link.to => return None,
            (true, true) => "described.cut",
            (true, false) => "described.cut-one-way",
            (false, _) => "described.held",
        };
        Some(words.fill(key, &args([("from", end(link.from)), ("to", end(link.to))])))
    };
    split.into_iter().chain(frame.links.iter().filter_map(of_link)).collect()
}

/// A part of a picture with its labels, such as "queue: 12 waiting".
pub(crate) fn labelled(name: &str, labels: &[String]) -> String {
    format!("{name}: {}.", labels.join(", "))
}

pub(crate) fn describe_server(frame: &Frame, server: &Server, detail: Detail, words: &Words) -> String {
    let values = args([
        ("server", plain(server.id)),
        ("role", plain(role(server.role, server.paused, words))),
        ("term", plain(spoken_term(frame.known_term(server), words))),
    ]);
    let is_running = !matches!(server.role, Role::Down | Role::Unknown);
    let mut sentences =
        vec![words.fill(if is_running { "described.server" } else { "described.stopped" }, &values)];
    if detail == Detail::Entries
        && let Some(candidate) = server.voted_for
    {
        sentences.push(words.fill("described.voted", &args([("server", plain(candidate))])));
    }
    sentences.push(match detail {
        Detail::Roles => return sentences.join(" "),
        Detail::Orders => orders(frame, server, words),
        Detail::Entries => entries(server, words),
    });
    if detail == Detail::Entries
        && let Some(leader) = frame.leader()
        && let Some(progress) = leader.progress.iter().find(|progress| progress.server == server.id)
    {
        sentences.push(record(leader.id, progress, words));
    }
    let saved = frame.answers.iter().filter(|saved| saved.server == server.id);
    if let Some(newest) = saved.max_by_key(|saved| (saved.index, saved.number)) {
        let values = args([("name", plain(words.customer(newest.client))), ("number", plain(newest.number))]);
        sentences.push(words.fill("described.cache", &values));
    }
    sentences.join(" ")
}

fn orders(frame: &Frame, server: &Server, words: &Words) -> String {
    let order = |entry: &Entry| {
        let item = word(format!("item.{}", entry.item?.name()));
        let state =
            word(if entry.index <= server.commit_index { "log.committed" } else { "log.uncommitted" });
        Some(words.fill("described.order", &args([("item", item), ("state", state)])))
    };
    let shown = server.log.iter().filter(|entry| !is_refused(frame, server, entry));
    let orders: Vec<String> = shown.filter_map(order).collect();
    match orders.len() {
        0 => words.text("described.no-orders").to_string(),
        count => {
            let key = if count > ENTRIES_MAX { "described.newest-orders" } else { "described.orders" };
            words
                .fill(key, &args([("orders", plain(orders[count.saturating_sub(ENTRIES_MAX)..].join("; ")))]))
        }
    }
}

/// The terms of the entries in a row, and then those that hold a trade.
fn entries(server: &Server, words: &Words) -> String {
    let log: Vec<&Entry> = server.log.iter().filter(|entry| entry.index > server.snapshot).collect();
    let log = &log[log.len().saturating_sub(ENTRIES_MAX)..];
    let mut sentences = Vec::new();
    if server.snapshot > 0 {
        sentences.push(words.fill("described.snapshot", &args([("index", plain(server.snapshot))])));
    }
    match log.first() {
        None => sentences.push(words.text("described.no-entries").to_string()),
        Some(first) => {
            let terms: Vec<String> = log.iter().map(|entry| entry.term.to_string()).collect();
            let values = args([("index", plain(first.index)), ("terms", plain(terms.join(", ")))]);
            sentences.push(words.fill("described.terms", &values));
        }
    }
    let trade = |it: &&Entry| {
        words.fill("described.trade", &args([("index", plain(it.index)), ("entry", plain(entry(it, words)))]))
    };
    sentences.extend(log.iter().filter(|it| it.item.is_some()).map(trade));
    if server.commit_index > 0 {
        sentences.push(words.fill("described.committed", &args([("index", plain(server.commit_index))])));
    }
    sentences.join(" ")
}

/// `possible_balances` replace the customer's balance, if the picture shows them.
pub(crate) fn of_customer(client: &Client, possible_balances: Option<[i64; 2]>, words: &Words) -> String {
    let balance = match possible_balances {
        Some([lowest, highest]) => {
            let values =
                args([("lowest", plain(money(lowest, words))), ("highest", plain(money(highest, words)))]);
            words.fill("described.balance-range", &values)
        }
        None => money(client.account.money, words),
    };
    let owned = client.account.items.iter().filter(|(_, count)| **count > 0);
    let owned: Vec<String> = owned
        .map(|(item, count)| format!("{count} × {}", words.text(&format!("item.{}", item.name()))))
        .collect();
    let values = args([
        ("name", plain(words.name(&client.name))),
        ("money", plain(balance)),
        ("items", plain(owned.join(", "))),
    ]);
    let mut text =
        words.fill(if owned.is_empty() { "described.customer" } else { "described.owner" }, &values);
    if client.requests.iter().any(|request| request.waiting) {
        text = format!("{text} {}", words.text("described.waits"));
    }
    text
}
