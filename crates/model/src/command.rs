//! Commands: everything that a user, a lesson or a host page can do to the simulated world. The page
//! sends them to the worker, and share strings and scripts store them.
//!
//! A command takes effect at the current simulated time, rounded up to a whole millisecond, and before
//! any simulation event due at the same time. A run can therefore be replayed from its list of commands.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::fields::{Field, FieldError, FieldValue, Fields};
use crate::ids::{ClientId, ServerId};
use crate::rules::Rule;
use crate::shop::Item;
use crate::time::Time;

/// How long [`Command::Delay`] holds a message back unless it says otherwise.
pub const DEFAULT_DELAY_MS: u32 = 1_000;

/// Generates [`Command`] and its conversion to and from an action name with named fields. That form is
/// used in host page messages (`{"action": "crash", "server": "A"}`) and in script lines (`crash
/// server=A`).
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

            /// Parses an action from its name and fields. Unknown fields are ignored.
            ///
            /// # Errors
            /// A message for the author of the script or host page.
            pub fn read(action: &str, fields: &Fields) -> Result<Command, FieldError> {
                match action {
                    $($name => {
                        Ok(Command::$variant
                            $({ $($field: fields.get(stringify!($field))?,)* })?
                            $((<$has_fields>::read(fields)?))?)
                    })*
                    _ => Err(format!("there is no `{action}`, only `{}`", Command::NAMES.join("`, `")).into()),
                }
            }

            /// All fields of the action. An omitted optional field has the value `None`.
            pub fn fields(&self) -> Vec<(&'static str, Option<FieldValue>)> {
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
    /// One action, as in the table of actions of `docs/reference/host-api.md`. Optional fields have a
    /// default. Share strings hold commands, so the order of variants and fields is part of their
    /// format.
    pub enum Command {
        /// The server loses its memory and whatever was not synced to disk.
        Crash "crash" { server: ServerId },
        /// The server starts again from its disk.
        Restart "restart" { server: ServerId },
        /// Crashes the leader of the highest term.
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
        /// Restores a link that was cut.
        Heal "heal" {
            from: ServerId,
            to: ServerId,
            both: bool,
        },
        /// Messages from one server to the other are held until they are released; none is lost.
        Hold "hold" { from: ServerId, to: ServerId },
        /// Delivers the messages that were held, in order.
        Release "release" { from: ServerId, to: ServerId },
        /// Only servers in the same group can reach each other. A server in no group is isolated.
        Partition "partition" {
            groups: Vec<Vec<ServerId>>,
            /// Customers reach only the group of this server; by default, all servers.
            customers: Option<ServerId>,
        },
        /// Ends every cut and partition, and releases every held link.
        HealAll "heal-all",
        /// Drops a message in flight.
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
            /// The server to contact; by default, the one that the client believes is the leader.
            server: Option<ServerId>,
        },
        /// The client sends a new request to sell something back.
        Sell "sell" {
            client: ClientId,
            item: Item,
            /// One by default.
            count: Option<u32>,
            /// The server to contact; by default, the one that the client believes is the leader.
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
        /// Switches to another rule.
        Rule "rule" (rule: Rule),
        /// Changes the network settings. Omitted fields keep their values.
        Network "network" {
            /// 0 to 100.
            loss_percent: Option<u8>,
            /// The minimum one-way latency.
            latency_ms: Option<u32>,
            /// The maximum random delay added to that latency.
            jitter_ms: Option<u32>,
            /// Whether messages on one link may overtake each other.
            reorder: Option<bool>,
        },
        /// Changes the servers' timers and disk speed. Omitted fields keep their values.
        Pace "pace" {
            heartbeat_ms: Option<u32>,
            /// The shortest election timeout; the longest is twice as long.
            election_ms: Option<u32>,
            /// How long a disk takes to sync.
            sync_ms: Option<u32>,
        },
        /// Changes an option of the simulation, such as `snapshot-every`.
        Option "option" { name: String, value: u32 },
        /// Sets the number of web servers in front of the database, 1 to 8. A new server takes requests
        /// immediately; a removed one hands its requests over to the others.
        WebServers "web-servers" { count: u8 },
        /// Sets the number of users, up to a million.
        Users "users" { count: u32 },
        /// This many users, up to a million, each send a request at the same time.
        Burst "burst" { count: u32 },
        /// Forces the leader to commit everything up to this entry, whether or not it has been
        /// replicated.
        DeclareFinal "declare-final" { server: ServerId, index: u64 },
        /// Records the user's guess that this server will be the next leader. It has no effect on the
        /// cluster.
        Bet "bet" { server: ServerId },
        /// Each later sync on this server takes `ms` milliseconds. Other servers are not affected.
        SlowDisk "slow-disk" {
            server: ServerId,
            /// By default the disk hangs, so no sync ever completes.
            ms: Option<u32>,
        },
        /// Restores the server's normal disk speed.
        SpeedUpDisk "speed-up-disk" { server: ServerId },
        /// A new machine with an empty disk joins the cluster, named with the next unused letter. It
        /// becomes a voter once it has caught up.
        AddServer "add-server",
        /// The server leaves the cluster. Then its machine is switched off.
        RemoveServer "remove-server" { server: ServerId },
        /// The server leaves, and a new machine joins. A running server stays until the new one has joined.
        ReplaceServer "replace-server" { server: ServerId },
        /// The leader hands over to this server, after bringing its log up to date.
        TransferLeadership "transfer-leadership" { server: ServerId },
        /// The client reads the latest value of the shop's stock.
        ViewStock "view-stock" {
            client: ClientId,
            /// The server to contact; by default, the one that the client believes is the leader.
            server: Option<ServerId>,
        },
        /// From now on, the server's clock and its timers run at this percentage of the true speed.
        ClockRate "clock-rate" { server: ServerId, percent: u32 },
        /// This leader appends one entry without a command.
        AppendEmpty "append-empty" { server: ServerId },
        /// Sums up the newest term in one step. It has no effect on the cluster.
        Recap "recap",
    }
}

impl Command {
    /// An order for one item, sent to the server that the client chooses.
    pub const fn buy(client: ClientId, item: Item) -> Command {
        Command::Buy { client, item, count: None, server: None }
    }

    /// The client that this command concerns, if any.
    pub fn client(&self) -> Option<ClientId> {
        self.clone().client_mut().copied()
    }

    pub fn client_mut(&mut self) -> Option<&mut ClientId> {
        match self {
            Command::LoseAnswer { client }
            | Command::Buy { client, .. }
            | Command::Sell { client, .. }
            | Command::View { client, .. }
            | Command::ViewStock { client, .. }
            | Command::Retry { client }
            | Command::RetryAsNew { client } => Some(client),
            #[rustfmt::skip]
            Command::Crash { .. } | Command::Restart { .. } | Command::CrashLeader
            | Command::PauseServer { .. } | Command::ResumeServer { .. } | Command::TimeOut { .. }
            | Command::Cut { .. } | Command::Heal { .. } | Command::Hold { .. } | Command::Release { .. }
            | Command::Partition { .. } | Command::HealAll | Command::Drop { .. } | Command::Duplicate { .. }
            | Command::Delay { .. } | Command::Tear { .. } | Command::Damage { .. } | Command::Rule(_)
            | Command::Network { .. } | Command::Pace { .. } | Command::Option { .. }
            | Command::WebServers { .. } | Command::Users { .. } | Command::Burst { .. }
            | Command::DeclareFinal { .. } | Command::Bet { .. } | Command::SlowDisk { .. }
            | Command::SpeedUpDisk { .. } | Command::AddServer | Command::RemoveServer { .. }
            | Command::ReplaceServer { .. } | Command::TransferLeadership { .. } | Command::ClockRate { .. }
            | Command::AppendEmpty { .. } | Command::Recap => None,
        }
    }
}

/// The sides into which [`Command::Partition`] splits these servers: its groups, including any empty ones, and then
/// a side of its own for each server that is in no group.
pub fn partition_sides(groups: &[Vec<ServerId>], servers: &[ServerId]) -> Vec<Vec<ServerId>> {
    let mut sides = groups.to_vec();
    for server in servers {
        if !groups.iter().any(|group| group.contains(server)) {
            sides.push(vec![*server]);
        }
    }
    sides
}

/// Writes the sides of a partition, such as `AB | CD | E`.
pub fn format_sides(sides: &[Vec<ServerId>]) -> String {
    let letters: Vec<String> =
        sides.iter().map(|side| side.iter().map(|server| server.letter()).collect()).collect();
    letters.join(" | ")
}

/// A command and the time at which it took effect.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Timed {
    /// A whole millisecond.
    pub at: Time,
    pub command: Command,
}

/// How many commands two runs have in common before they differ.
pub fn common_length(one: &[Timed], other: &[Timed]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Why a command was refused. A refused command changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Refusal {
    /// There is no leader to crash.
    NoLeader,
    /// The server is already down or paused.
    AlreadyDown,
    /// The server is up, or is not paused.
    NotDown,
    /// The client has not sent a request yet.
    NothingToRetry,
    /// There is no such server, or no such client.
    NoSuchServer,
    /// No such message is in flight.
    NoSuchMessage,
    /// This change is possible only at the start of a run.
    NeedsReset,
    /// The lesson does not allow it.
    NotInThisLesson,
    /// The message is malformed, or a value is out of range.
    BadMessage,
    /// The run has reached its limit on the number of commands.
    TooMany,
    /// Every customer is either waiting for a reply or has received one.
    EverybodyAsked,
    /// The number of users exceeds the limit.
    TooLarge,
    /// The run has used all server names, A to I.
    NoLetterLeft,
    /// The last server cannot be removed.
    LastServer,
    /// The target of a leadership transfer already leads, or is not a voting member.
    NotAFollower,
    /// Only a leader can do this.
    NotALeader,
    /// The running servers' votes show no winner of the newest term.
    NoWinner,
    /// Simulating that far would exceed the limits of a run.
    TooLong,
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
