//! Parses and evaluates the conditions of `expect` and `until` lines. A condition is a subject followed
//! by `key=value` pairs. The keys depend on the subject:
//!
//! - No subject: `leader` (a server or `none`), or a promise (`kept`, `waiting`, `broken`).
//! - `events`: a kind of event. The value is the number of its lines in the event list.
//! - A server: `role`, `term` or `generation`, `voted`, `leader`, `log` (the term of each entry), `start`
//!   (the last entry in the snapshot), `last`, `durable`, `commit` or `mark`, `applied`, `members` and `lease`
//!   (the milliseconds left, by its own clock).
//! - A server and an owner: `money`, or an item.
//! - A customer: the number of a request, with its outcome as the value; or `saw`, the balance that the
//!   customer was shown and the log index that it reflects, such as `90000@4`; or `stock`, the
//!   number of swords that the customer was shown in the shop, in the same form.
//!
//! Values are compared as text, except that `3+` means at least three and `3-` at most three.

use std::collections::BTreeMap;

use model::frame::EventKind;
use model::ids::{ClientId, RequestNumber, ServerId};
use model::promise::PromiseId;
use model::shop::{Item, Owner};
use raft::shop::Outcome;
use raft::{Node, ReadResult, Role};
use simulation::promise::{Promises, Verdict};
use simulation::sim::{Answer, Client, Sim};

use super::lines::Line;
use super::{Result, command};

/// The state that expectations are evaluated against.
pub(super) struct View<'a> {
    pub sim: &'a Sim,
    pub promises: &'a Promises,
    /// The number of lines of each kind in the event list.
    pub line_counts: &'a BTreeMap<&'static str, usize>,
}

pub(super) struct Expectation {
    subject: Subject,
    key: String,
    value: String,
}

#[derive(Clone, Copy)]
enum Subject {
    World,
    Events,
    Server(ServerId),
    Account(ServerId, Owner),
    Client(ClientId),
}

const SERVER_KEYS: [&str; 14] = [
    "role",
    "term",
    "generation",
    "voted",
    "leader",
    "log",
    "start",
    "last",
    "durable",
    "commit",
    "mark",
    "applied",
    "members",
    "lease",
];

const ROLES: [&str; 5] = ["follower", "pre-candidate", "candidate", "leader", "down"];

impl Expectation {
    /// Parses `subject… key=value…` into one expectation per pair.
    pub(super) fn read(line: &Line) -> Result<Vec<Expectation>> {
        let subject = Subject::read(&line.subject().collect::<Vec<_>>())?;
        let expectation = |(key, value): (&str, &str)| {
            subject.check_key(key)?;
            subject.check_value(key, value)?;
            Ok(Expectation { subject, key: key.to_string(), value: value.to_string() })
        };
        match line.pairs() {
            pairs if pairs.is_empty() => Err("nothing is expected; write, for example, leader=A".to_string()),
            pairs => pairs.into_iter().map(expectation).collect(),
        }
    }

    /// The actual value, as `key=value`, if it differs from the expected one.
    pub(super) fn mismatch(&self, view: &View) -> Option<String> {
        let actual = self.subject.value(view, &self.key).unwrap_or("none".to_string());
        (!matches(&self.value, &actual)).then(|| format!("{}={actual}", self.key))
    }
}

impl Subject {
    fn read(words: &[&str]) -> Result<Subject> {
        let server = |name: &str| name.parse::<ServerId>();
        match *words {
            [] => Ok(Subject::World),
            ["events"] => Ok(Subject::Events),
            [name] if server(name).is_ok() => Ok(Subject::Server(server(name)?)),
            [name] => match command::client(name) {
                Some(client) => Ok(Subject::Client(client)),
                None => {
                    Err(format!("{name:?} is neither a server, such as A, nor a customer, such as Cheolsu"))
                }
            },
            [name, "shop"] => Ok(Subject::Account(server(name)?, Owner::Shop)),
            [name, owner] => match command::client(owner) {
                Some(client) => Ok(Subject::Account(server(name)?, client.owner())),
                None => Err(format!("{owner:?} has no account; Cheolsu and the shop have one")),
            },
            _ => Err("an expectation is about one thing, such as `A` or `A Cheolsu`".to_string()),
        }
    }

    /// Checks that `key` is valid for this subject.
    fn check_key(self, key: &str) -> Result<()> {
        let (name, known) = match self {
            Subject::World => ("the world", ["leader"].into_iter().chain(promises()).collect()),
            Subject::Events => {
                return super::parse_variant::<EventKind>(key).map(drop);
            }
            Subject::Server(_) => ("a server", SERVER_KEYS.to_vec()),
            Subject::Account(..) => {
                ("an account", ["money"].into_iter().chain(Item::ALL.map(Item::name)).collect())
            }
            Subject::Client(_) if key.parse::<u64>().is_ok() => return Ok(()),
            Subject::Client(_) => ("a customer", vec!["saw", "stock", "the numbers of requests"]),
        };
        if known.contains(&key) {
            Ok(())
        } else {
            Err(format!("{name} has no {key}, only {}", known.join(", ")))
        }
    }

    /// Checks the value of a key that takes a fixed set of words. A misspelled word would never match.
    fn check_value(self, key: &str, value: &str) -> Result<()> {
        let known: &[&str] = match (self, key) {
            (Subject::Server(_), "role") => &ROLES,
            (Subject::World | Subject::Server(_), "leader" | "voted") => {
                let is_known = value == "none" || value.parse::<ServerId>().is_ok();
                return if is_known {
                    Ok(())
                } else {
                    Err(format!("{key} is a server, or none, not {value:?}"))
                };
            }
            (Subject::World, _) => &["kept", "waiting", "broken"],
            _ => return Ok(()),
        };
        if known.contains(&value) {
            Ok(())
        } else {
            Err(format!("{key} cannot be {value:?}, only {}", known.join(", ")))
        }
    }

    /// The current value for `key`. `None` if there is none, for example because the server is down.
    fn value(self, view: &View, key: &str) -> Option<String> {
        match self {
            Subject::World => world_value(view, key),
            Subject::Events => Some(view.line_counts.get(key).unwrap_or(&0).to_string()),
            Subject::Server(server) => server_value(view.sim, server, key),
            Subject::Account(server, owner) => account_value(view.sim, server, owner, key),
            Subject::Client(client) => client_value(view.sim, client, key),
        }
    }
}

fn promises() -> impl Iterator<Item = &'static str> {
    Promises::default().verdicts().into_iter().map(|(name, _)| name.into_str())
}

pub(super) fn promise(name: &str) -> Result<PromiseId> {
    let names = || promises().collect::<Vec<_>>().join(", ");
    let known = Promises::default().verdicts().into_iter().find(|(known, _)| known.into_str() == name);
    known.map(|(promise, _)| promise).ok_or_else(|| format!("there is no promise {name:?}, only {}", names()))
}

fn matches(expected: &str, actual: &str) -> bool {
    let number = |text: &str| text.parse::<u64>().ok();
    match (
        expected.strip_suffix('+').and_then(number),
        expected.strip_suffix('-').and_then(number),
        number(actual),
    ) {
        (Some(least), _, Some(actual)) => actual >= least,
        (_, Some(most), Some(actual)) => actual <= most,
        _ => expected == actual,
    }
}

fn name_or_none<T: ToString>(name: Option<T>) -> String {
    name.map_or("none".to_string(), |name| name.to_string())
}

fn world_value(view: &View, key: &str) -> Option<String> {
    if key == "leader" {
        return Some(name_or_none(view.sim.leader()));
    }
    let verdict = view.promises.verdicts().into_iter().find(|(name, _)| name.into_str() == key)?.1;
    let word = match verdict {
        Verdict::Kept => "kept",
        Verdict::Waiting => "waiting",
        Verdict::Broken(_) => "broken",
    };
    Some(word.to_string())
}

fn server_value(sim: &Sim, id: ServerId, key: &str) -> Option<String> {
    let (_, server) = sim.servers().find(|(known, _)| *known == id)?;
    match &server.node {
        Some(_) if key == "lease" => sim.lease_left(id).map(|left| left.ms().to_string()),
        Some(node) => node_value(node, key),
        None => (key == "role").then(|| "down".to_string()),
    }
}

fn node_value(node: &Node, key: &str) -> Option<String> {
    let log = node.log();
    Some(match key {
        "role" => role(node.role()).to_string(),
        "term" | "generation" => node.term().to_string(),
        "voted" => name_or_none(node.voted_for()),
        "leader" => name_or_none(node.leader()),
        "log" => terms(node),
        "start" => log.start().index.to_string(),
        "last" => log.last().index.to_string(),
        "durable" => log.durable().to_string(),
        "commit" | "mark" => node.commit_index().to_string(),
        "applied" => node.last_applied().to_string(),
        "members" => node.members().iter().map(ServerId::letter).collect(),
        _ => return None,
    })
}

fn role(role: &Role) -> &'static str {
    match role {
        Role::Follower(_) => "follower",
        Role::PreCandidate(_) => "pre-candidate",
        Role::Candidate(_) => "candidate",
        Role::Leader(_) => "leader",
    }
}

/// The term of each entry after the snapshot, as in the figures of the Raft paper.
fn terms(node: &Node) -> String {
    let entries = node.log().entries_from(node.log().start().index.next());
    let terms: Vec<String> = entries.iter().map(|entry| entry.id.term.to_string()).collect();
    terms.join(".")
}

fn account_value(sim: &Sim, id: ServerId, owner: Owner, key: &str) -> Option<String> {
    let (_, account) = sim.node(id)?.shop().accounts().iter().find(|(name, _)| **name == owner)?;
    if key == "money" {
        return Some(account.money.to_string());
    }
    let item = Item::ALL.into_iter().find(|item| item.name() == key)?;
    Some(account.count(item).to_string())
}

fn client_value(sim: &Sim, id: ClientId, key: &str) -> Option<String> {
    let client = sim.clients().iter().find(|client| client.id == id)?;
    match key {
        "saw" => {
            let shown = |(_, view): &(ServerId, ReadResult)| format!("{}@{}", view.account.money, view.as_of);
            Some(name_or_none(client.last_view.as_ref().map(shown)))
        }
        "stock" => {
            let (_, view) = client.last_stock.as_ref()?;
            Some(format!("{}@{}", view.account.count(Item::LegendarySword), view.as_of))
        }
        _ => answer(client, RequestNumber(key.parse().ok()?)),
    }
}

fn answer(client: &Client, number: RequestNumber) -> Option<String> {
    let request = client.requests.iter().find(|request| request.number == number)?;
    let word = match request.answer {
        None => "none",
        Some(Answer::Outcome(Outcome::Done)) => "done",
        Some(Answer::Outcome(Outcome::NotEnoughMoney)) => "not-enough-money",
        Some(Answer::Outcome(Outcome::SoldOut)) => "sold-out",
        Some(Answer::Outcome(Outcome::NotYours)) => "not-yours",
        Some(Answer::Accepted) => "accepted",
        Some(Answer::Expired) => "expired",
        Some(Answer::Busy) => "busy",
        Some(Answer::Unknown) => "unknown",
    };
    Some(word.to_string())
}
