//! Everything that a visitor, a lesson or a host page can do to the world.
//!
//! A command takes effect at the current simulated moment, rounded up to a whole millisecond, and
//! before the world's own events of that moment. So a run can be repeated from its list of
//! commands.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::ids::{ClientId, ServerId};
use crate::plain::{Field, Fields, Plain};
use crate::rules::Rule;
use crate::shop::Item;
use crate::time::Time;

/// Generates [`Command`] and its plain form: the name of the action, with fields by their names, as
/// in the messages of a host page (`{"action": "crash", "server": "A"}`) and in the lines of a script
/// (`crash server=A`).
macro_rules! commands {
    (
        $(#[$doc:meta])*
        pub enum Command {
            $(
                $(#[$about:meta])*
                $variant:ident $name:literal $({ $($(#[$note:meta])* $field:ident: $type:ty),* $(,)? })?
                    $(($whole:ident: $has_fields:ty))?,
            )*
        }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
        pub enum Command {
            $($(#[$about])* $variant $({ $($(#[$note])* $field: $type,)* })? $(($has_fields))?,)*
        }

        impl Command {
            /// The names of all actions.
            pub const NAMES: &'static [&'static str] = &[$($name,)*];

            /// The name of the action.
            pub const fn name(&self) -> &'static str {
                match self {
                    $(Command::$variant { .. } => $name,)*
                }
            }

            /// # Errors
            /// A message for the author of the action. Fields that it does not have are ignored.
            pub fn read(action: &str, fields: &Fields) -> Result<Command, String> {
                match action {
                    $($name => {
                        Ok(Command::$variant
                            $({ $($field: fields.get(stringify!($field))?,)* })?
                            $((<$has_fields>::read(fields)?))?)
                    })*
                    _ => Err(format!("there is no `{action}`, only `{}`", Command::NAMES.join("`, `"))),
                }
            }

            /// All fields of the action. An optional one that is absent has no value.
            pub fn fields(&self) -> Vec<(&'static str, Option<Plain>)> {
                let mut fields = Vec::new();
                match self {
                    $(Command::$variant $({ $($field,)* })? $(($whole))? => {
                        $($(fields.push((stringify!($field), $field.write()));)*)?
                        $(fields.extend($whole.fields());)?
                    })*
                }
                fields
            }
        }
    };
}

commands! {
    /// One action, as in the table of actions of `docs/contract.md`. Optional fields have a
    /// default. Share strings hold commands, so the order of variants and fields is part of their
    /// format.
    pub enum Command {
        /// The server loses its memory and whatever was not synced to disk.
        Crash "crash" { server: ServerId },
        /// The server starts again from its disk.
        Restart "restart" { server: ServerId },
        /// Crashes the leader of the highest generation.
        CrashLeader "crash-leader",
        /// Suspends the process: messages to it and its timers wait until it resumes.
        PauseServer "pause-server" { server: ServerId },
        ResumeServer "resume-server" { server: ServerId },
        /// The server's election timer fires now.
        TimeOut "time-out" { server: ServerId },
        /// Messages from one server to the other are lost; with `both`, in the other direction too.
        Cut "cut" {
            from: ServerId,
            to: ServerId,
            both: bool,
        },
        /// Ends a cut.
        Heal "heal" {
            from: ServerId,
            to: ServerId,
            both: bool,
        },
        /// Messages from one server to the other wait; none is lost.
        Hold "hold" { from: ServerId, to: ServerId },
        /// Delivers the messages that were held, in order.
        Release "release" { from: ServerId, to: ServerId },
        /// Only servers of the same group reach each other. A server in no group is alone.
        Partition "partition" {
            groups: Vec<Vec<ServerId>>,
            /// Customers reach only the group of this server; by default, all servers.
            customers: Option<ServerId>,
        },
        /// Ends every cut and partition, and releases every held link.
        HealAll "heal-all",
        /// Loses a message in flight.
        Drop "drop" { message: u64 },
        /// Delivers a message in flight twice.
        Duplicate "duplicate" { message: u64 },
        /// Delays a message in flight.
        Delay "delay" {
            message: u64,
            /// 1,000 by default.
            ms: Option<u32>,
        },
        /// The next reply to this client is lost.
        LoseAnswer "lose-answer" { client: ClientId },
        /// The client sends a new request to buy.
        Buy "buy" {
            client: ClientId,
            item: Item,
            /// One by default.
            count: Option<u32>,
            /// The server to ask; by default, the one that the client takes for the leader.
            server: Option<ServerId>,
        },
        /// The client sends a new request to sell something back.
        Sell "sell" {
            client: ClientId,
            item: Item,
            /// One by default.
            count: Option<u32>,
            /// The server to ask; by default, the one that the client takes for the leader.
            server: Option<ServerId>,
        },
        /// The client reads its account.
        View "view" {
            client: ClientId,
            /// Reads this server's own copy, which may be stale; by default, the latest value.
            server: Option<ServerId>,
        },
        /// The client sends its last request again, under the same number.
        Retry "retry" { client: ClientId },
        /// The client sends its last request again, under a new number. No server can recognize
        /// such a request as a duplicate.
        RetryAsNew "retry-as-new" { client: ClientId },
        /// The server crashes in the middle of a write and leaves a torn record on its disk. If
        /// nothing is being written, this is an ordinary crash.
        Tear "tear" {
            server: ServerId,
            /// The record to tear; by default, the last one written.
            index: Option<u64>,
        },
        /// Corrupts a record on the server's disk.
        Damage "damage" {
            server: ServerId,
            /// The last record by default; 0 erases the whole disk.
            index: Option<u64>,
        },
        /// Puts another rule in force.
        Rule "rule" (rule: Rule),
        /// Changes the network. Whatever is left out stays as it is.
        Network "network" {
            /// 0 to 100.
            loss_percent: Option<u8>,
            /// The shortest time one way.
            latency_ms: Option<u32>,
            /// The most that is added to it at random.
            jitter_ms: Option<u32>,
            /// Whether messages on one link may overtake each other.
            reorder: Option<bool>,
        },
        /// Changes the servers' timers and disks. Whatever is left out stays as it is.
        Pace "pace" {
            heartbeat_ms: Option<u32>,
            /// The shortest election timeout; the longest is twice as long.
            election_ms: Option<u32>,
            /// How long a disk takes to sync.
            sync_ms: Option<u32>,
        },
        /// Changes an option of the simulation, such as `snapshot-every`.
        Option "option" { name: String, value: u32 },
        /// Sets the number of web servers in front of the database, 1 to 8. A new one serves at
        /// once; one that is removed hands its requests over.
        WebServers "web-servers" { count: u8 },
        /// Sets the number of users, up to a million.
        Users "users" { count: u32 },
        /// That many users, up to a million, press the button at this moment.
        Burst "burst" { count: u32 },
        /// The leader treats everything up to this entry as committed, whatever it knows of the others.
        DeclareFinal "declare-final" { server: ServerId, index: u64 },
        /// The visitor bets that this server will be the next leader. That changes nothing.
        Bet "bet" { server: ServerId },
        /// From now on, a sync of this server's disk takes this long. The disks of the others are as
        /// fast as before.
        SlowDisk "slow-disk" {
            server: ServerId,
            /// By default, the disk hangs: no sync ends.
            ms: Option<u32>,
        },
        /// The server's disk is as fast as the others again.
        SpeedUpDisk "speed-up-disk" { server: ServerId },
        /// A new machine with an empty disk joins the cluster, under the next letter. It gets a vote once
        /// it has caught up.
        AddServer "add-server",
        /// The server leaves the cluster. Then its machine is switched off.
        RemoveServer "remove-server" { server: ServerId },
        /// The server leaves, and a new machine joins.
        ReplaceServer "replace-server" { server: ServerId },
        /// The leader hands over to this server, after bringing its log up to date.
        TransferLeadership "transfer-leadership" { server: ServerId },
    }
}

impl Command {
    /// The client that does something, if this is about one.
    pub const fn client(&self) -> Option<ClientId> {
        match self {
            Command::LoseAnswer { client }
            | Command::Buy { client, .. }
            | Command::Sell { client, .. }
            | Command::View { client, .. }
            | Command::Retry { client }
            | Command::RetryAsNew { client } => Some(*client),
            _ => None,
        }
    }
}

/// A command and the moment at which it took effect.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Timed {
    /// A whole millisecond.
    pub at: Time,
    pub command: Command,
}

/// Why a command was refused. A refused command changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Refusal {
    /// There is no leader to crash.
    NoLeader,
    /// The server is down, or is paused already.
    AlreadyDown,
    /// The server is up, or is not paused.
    NotDown,
    /// The client has not sent a request yet.
    NothingToRetry,
    /// There is no such server, or no such client.
    NoSuchServer,
    /// No such message is in flight.
    NoSuchMessage,
    /// Possible only at the start of a run.
    NeedsReset,
    /// The lesson does not allow it.
    NotInThisLesson,
    /// The message makes no sense, or a value is out of bounds.
    BadMessage,
    /// The run already holds as many actions as it may.
    TooMany,
    /// Every customer either waits for an answer or has one.
    EverybodyAsked,
    /// More users than there can be.
    TooLarge,
    /// The run has had servers from A to I.
    NoLetterLeft,
    /// Nobody would be left.
    LastServer,
    /// The target of a leadership transfer already leads, or is not a voting member.
    NotAFollower,
}

impl Refusal {
    /// The code in `error` messages to a host page.
    pub const fn code(self) -> &'static str {
        self.into_str()
    }

    /// The key of the text that explains it.
    pub fn key(self) -> String {
        format!("refusal.{}", self.code())
    }
}
