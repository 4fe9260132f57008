//! Identifiers for servers, clients, requests and log entries, shared by the Raft implementation, the
//! simulation and the page. Each is its own type, so that an index cannot be mistaken for a term.

use std::fmt;
use std::str::FromStr;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::shop::Owner;

/// A cluster server, `A` to `I`, or a machine in lessons 1 and 2: `server`, `database`, or `web-1` to
/// `web-8`. The inner value is the index in that order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServerId(u8);

/// The maximum cluster size.
pub const SERVERS_MAX: u8 = 9;

pub const WEB_SERVERS_MAX: u8 = 8;

const FIRST_WEB: u8 = SERVERS_MAX + 2;

impl ServerId {
    /// The cluster server with this zero-based index.
    pub const fn new(index: u8) -> ServerId {
        assert!(index < SERVERS_MAX, "a cluster has at most nine servers");
        ServerId(index)
    }

    /// The single server of lesson 1.
    pub const SINGLE: ServerId = ServerId(SERVERS_MAX);

    /// The database of lesson 2.
    pub const DATABASE: ServerId = ServerId(SERVERS_MAX + 1);

    /// A web server of lesson 2, counted from 1.
    pub const fn web(number: u8) -> ServerId {
        assert!(1 <= number && number <= WEB_SERVERS_MAX, "there are at most eight web servers");
        ServerId(FIRST_WEB + number - 1)
    }

    /// The inverse of [`ServerId::index`].
    pub const fn from_index(index: u8) -> Option<ServerId> {
        if index < FIRST_WEB + WEB_SERVERS_MAX { Some(ServerId(index)) } else { None }
    }

    /// False for the machines of lessons 1 and 2.
    pub const fn is_in_a_cluster(self) -> bool {
        self.0 < SERVERS_MAX
    }

    /// The servers of a cluster of this size, A first.
    pub fn all(servers: u8) -> impl Iterator<Item = ServerId> + Clone {
        (0..servers).map(ServerId::new)
    }

    /// The zero-based index. The machines of lessons 1 and 2 come after all possible cluster servers.
    pub const fn index(self) -> u8 {
        self.0
    }

    /// The name of a server of the cluster.
    pub const fn letter(self) -> char {
        (b'A' + self.0) as char
    }

    /// Absent unless this is a web server.
    pub const fn web_number(self) -> Option<u8> {
        if self.0 >= FIRST_WEB { Some(self.0 - FIRST_WEB + 1) } else { None }
    }
}

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (*self, self.web_number()) {
            (ServerId::SINGLE, _) => f.write_str("server"),
            (ServerId::DATABASE, _) => f.write_str("database"),
            (_, Some(number)) => write!(f, "web-{number}"),
            _ => write!(f, "{}", self.letter()),
        }
    }
}

impl FromStr for ServerId {
    type Err = String;

    fn from_str(text: &str) -> Result<ServerId, String> {
        match text.as_bytes() {
            [letter @ b'A'..=b'I'] => Ok(ServerId(letter - b'A')),
            b"server" => Ok(ServerId::SINGLE),
            b"database" => Ok(ServerId::DATABASE),
            [b'w', b'e', b'b', b'-', number @ b'1'..=b'8'] => Ok(ServerId::web(number - b'0')),
            _ => {
                Err(format!("no server is named {text:?}: they are A to I, server, database, web-1 to web-8"))
            }
        }
    }
}

/// Identifies a customer's client. The first one, `client-123`, belongs to Cheolsu.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(u32);

const FIRST_CLIENT: u32 = 123;

impl ClientId {
    /// The client of a customer, counted from 1.
    pub const fn of_customer(number: u8) -> ClientId {
        ClientId(FIRST_CLIENT - 1 + number as u32)
    }

    fn of_number(number: u32) -> Option<ClientId> {
        (FIRST_CLIENT..=300).contains(&number).then_some(ClientId(number))
    }

    pub const fn owner(self) -> Owner {
        Owner::Customer((self.0 - FIRST_CLIENT + 1) as u8)
    }

    /// The text key of the customer's name.
    pub fn name_key(self) -> String {
        format!("name.{}", self.owner().name())
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "client-{}", self.0)
    }
}

impl FromStr for ClientId {
    type Err = String;

    fn from_str(text: &str) -> Result<ClientId, String> {
        let number = text.strip_prefix("client-").and_then(|number| number.parse().ok());
        number
            .and_then(ClientId::of_number)
            .ok_or_else(|| format!("no client is named {text:?}: the first one is client-{FIRST_CLIENT}"))
    }
}

/// Serializes an ID as its name in human-readable formats such as JSON, and as a number in postcard,
/// which keeps share links short.
macro_rules! name_or_number {
    ($type:ident, $number:ty, $from_number:expr) => {
        impl Serialize for $type {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                match serializer.is_human_readable() {
                    true => serializer.collect_str(self),
                    false => self.0.serialize(serializer),
                }
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<$type, D::Error> {
                if deserializer.is_human_readable() {
                    return String::deserialize(deserializer)?.parse().map_err(D::Error::custom);
                }
                let number = <$number>::deserialize(deserializer)?;
                $from_number(number).ok_or_else(|| D::Error::custom("no such number"))
            }
        }
    };
}

name_or_number!(ServerId, u8, ServerId::from_index);
name_or_number!(ClientId, u32, ClientId::of_number);

/// One end of a network link. It is serialized as its name, such as `A` or `client-123`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub enum Endpoint {
    Server(ServerId),
    Client(ClientId),
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Endpoint::Server(id) => id.fmt(f),
            Endpoint::Client(id) => id.fmt(f),
        }
    }
}

impl From<Endpoint> for String {
    fn from(endpoint: Endpoint) -> String {
        endpoint.to_string()
    }
}

impl TryFrom<String> for Endpoint {
    type Error = String;

    fn try_from(text: String) -> Result<Endpoint, String> {
        match text.parse() {
            Ok(client) => Ok(Endpoint::Client(client)),
            Err(_) => text.parse().map(Endpoint::Server),
        }
    }
}

macro_rules! number {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(transparent)]
        pub struct $name(pub u64);

        impl $name {
            pub const fn next(self) -> $name {
                $name(self.0 + 1)
            }

            /// The previous number, saturating at zero.
            pub const fn before(self) -> $name {
                $name(self.0.saturating_sub(1))
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}", self.0)
            }
        }
    };
}

number! {
    /// A term of the Raft paper, also known as a generation clock. Each election increments it. Zero
    /// means that there has been no election yet.
    Term
}
number! {
    /// The index of an entry in the log, counted from 1. Zero means that there is no entry.
    Index
}
number! {
    /// A client numbers its requests from 1. A retry keeps the number, so that servers recognize
    /// it.
    RequestNumber
}
number! {
    /// A client numbers the reads of its account separately, from 1.
    ReadNumber
}
number! {
    /// A leader numbers its rounds of heartbeats, and each reply carries the number of its round.
    Round
}
number! {
    /// A server numbers its writes to disk. Once a write is durable, so are all before it.
    WriteId
}

/// Identifies one of a client's operations. Trades and reads are numbered separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Ask {
    /// A purchase or a sale.
    Request(RequestNumber),
    /// A read of the client's account.
    Read(ReadNumber),
}

/// Identifies an entry across all logs. Two logs with the same `EntryId` are equal up to that entry
/// (Raft paper, section 5.3, Log Matching). The order is by term, then by index, because that
/// decides which of two logs is more up to date (section 5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct EntryId {
    /// The term of the leader that appended it.
    pub term: Term,
    pub index: Index,
}

impl fmt::Display for EntryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "entry {} of term {}", self.index, self.term)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_can_be_parsed_and_unknown_ones_are_refused() {
        let machines: Vec<ServerId> = (0..=u8::MAX).map_while(ServerId::from_index).collect();
        assert_eq!(machines.len(), 9 + 2 + 8);
        for id in machines {
            assert_eq!(id.to_string().parse(), Ok(id));
        }
        assert_eq!(ServerId::web(8).to_string(), "web-8");
        assert_eq!("database".parse(), Ok(ServerId::DATABASE));
        for text in ["", "J", "a", "AB", "서버", "web-0", "web-9", "web-10", "web", "Database"] {
            assert!(text.parse::<ServerId>().is_err(), "{text}");
        }
        assert_eq!(ClientId::of_customer(2).to_string(), "client-124");
        assert_eq!("client-123".parse::<ClientId>().map(ClientId::owner), Ok(Owner::Customer(1)));
        for text in ["client-", "client-1", "client-4294967295", "123"] {
            assert!(text.parse::<ClientId>().is_err(), "{text}");
        }
    }

    #[test]
    fn a_later_term_is_more_up_to_date_than_a_longer_log() {
        let id = |term, index| EntryId { term: Term(term), index: Index(index) };
        assert!(id(3, 1) > id(2, 9));
        assert!(id(2, 3) > id(2, 2));
    }
}
