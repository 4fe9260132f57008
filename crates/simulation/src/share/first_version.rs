//! Decodes the share strings of the first release, which begin with `v1`, so that old links keep
//! working. Nothing writes this format any more. It uses numbers where `v4` uses names, so the tables
//! below must never change.

use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::lesson::LessonId;
use model::rules::Rule;
use model::shop::Item;
use model::time::Time;
use model::wire::Part;
use serde::Deserialize;

use super::Link;

/// The last engine version that wrote this format.
const ENGINE_MAX: u32 = 7;

const PATTERNS: [(&str, &str); 16] = [
    ("log", "ahead in-place ack-before-sync replay-anonymous"),
    ("writes", "leader-only any-server"),
    ("reads", "confirmed unconfirmed any-server"),
    ("votes", "one-durable many forgotten-by-crash"),
    ("log-check", "generation-then-index length-only off"),
    ("generation", "checked ignored"),
    ("pre-vote", "on off"),
    ("check-quorum", "on off"),
    ("quorum", "majority one all of-the-living"),
    ("commit", "own-generation index-only nth-ascending"),
    ("mark", "matched blind apply-on-append never-told"),
    ("queue", "batched one-at-a-time answer-on-enqueue many-writers"),
    ("dedupe", "replicated off leader-memory at-propose last-five"),
    ("expiry", "logged-time local-clock"),
    ("disk", "identity amnesia"),
    ("web-state", "none in-web-servers"),
];

/// The values of the pattern `bug`, which follows those above.
const BUGS: &str = "none leader-counts-unsynced no-entry-after-election always-truncates progress-goes-backwards \
    ack-covers-everything unsorted-indexes read-quorum-too-small backs-up-one-by-one \
    late-sync-vouches vote-forgotten-on-step-down refusal-resets-timer mismatch-is-silence \
    duplicate-votes-count candidate-ignores-leader fixed-election-timeout pre-vote-hides-generation \
    pre-vote-raises-generation deaf-leader-stays old-snapshot-wins snapshot-drops-later-entries \
    snapshot-forgets-generation snapshot-without-sessions refuses-before-snapshot \
    damage-taken-for-torn repeats-always-succeed expired-session-reopens trusts-last-quorum-check";

const OPTIONS: &str = "servers heartbeat-ms election-ms sync-ms latency-ms jitter-ms loss-percent reorder \
    entries-per-append queue-limit snapshot-every queue-ms session-ms sync-report-ms duplicate-percent \
    patience-ms tries customers money stock tells-accepted web-servers users";

/// The number of integer fields of each action. Actions 10, 23 and 26 have fields of other types and are
/// decoded separately.
const FIELDS: [usize; 32] =
    [1, 1, 0, 1, 1, 1, 3, 3, 2, 2, 0, 0, 1, 1, 2, 1, 4, 4, 2, 1, 1, 2, 2, 0, 4, 3, 0, 1, 1, 1, 1, 2];

/// Decodes a run and returns it with the remaining bytes. `None` if the bytes are invalid.
pub(super) fn read(bytes: &[u8]) -> Option<(Link, &[u8])> {
    type Head = (u32, u8, u32, u32, Vec<(u8, u8)>, Vec<(u8, u32)>, u32);
    let mut rest = Reader(bytes);
    let (engine, lesson, seed, at_ms, rules, options, count): Head = rest.take()?;
    if engine > ENGINE_MAX {
        return None;
    }
    let lesson = match lesson {
        0 => None,
        number => Some(LessonId::ALL.get(usize::from(number) - 1)?.to_string()),
    };
    let options = options.into_iter().map(|(row, value)| Some((option(row)?, value)));
    let mut options: Vec<(String, u32)> = options.collect::<Option<_>>()?;
    let servers = options.iter().position(|(name, _)| name == "servers");
    let servers = servers.map(|index| options.remove(index).1);
    let (mut commands, mut waited) = (Vec::new(), 0_u32);
    for _ in 0..count {
        waited = waited.checked_add(rest.take()?)?;
        // Two actions no longer exist. They are skipped, and their delay carries over to the next
        // command.
        if let Some(command) = rest.command()? {
            commands.push((std::mem::take(&mut waited), command));
        }
    }
    let link = Link {
        engine,
        part: if lesson.is_some() { Part::FirstRelease } else { Part::Game },
        lesson,
        seed,
        servers: servers.map(u8::try_from).transpose().ok()?,
        rules: rules.into_iter().map(rule).collect::<Option<_>>()?,
        options,
        commands,
        at: Time::from_ms(at_ms.into()),
    };
    Some((link, rest.0))
}

fn rule((pattern, value): (u8, u8)) -> Option<(String, String)> {
    let (pattern, value) = (usize::from(pattern), usize::from(value));
    let (pattern, value) = match PATTERNS.get(pattern) {
        Some((pattern, values)) => (*pattern, values.split(' ').nth(value)?),
        None if pattern > PATTERNS.len() => return None,
        None => ("bug", BUGS.split_whitespace().nth(value)?),
    };
    Some((pattern.to_string(), value.to_string()))
}

fn option(row: u8) -> Option<String> {
    OPTIONS.split_whitespace().nth(row.into()).map(str::to_string)
}

struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    /// Reads the next value. The format encodes numbers exactly as postcard does.
    fn take<T: Deserialize<'a>>(&mut self) -> Option<T> {
        let (value, rest) = postcard::take_from_bytes(self.0).ok()?;
        self.0 = rest;
        Some(value)
    }

    /// Reads the fields of an action. `left_out`, the top two bits of the action's first byte, is the
    /// number of trailing zero fields that were omitted.
    fn fields(&mut self, action: usize, left_out: u8) -> Option<[u64; 4]> {
        let mut fields = [0; 4];
        for field in &mut fields[..FIELDS[action].checked_sub(left_out.into())?] {
            *field = self.take()?;
        }
        Some(fields)
    }

    /// Reads the next action. The outer `None` means invalid input, and the inner `None` an action that
    /// no longer exists.
    fn command(&mut self) -> Option<Option<Command>> {
        let first: u8 = self.take()?;
        let action = usize::from(first & 0b11_1111);
        if action >= FIELDS.len() {
            return None;
        }
        let [a, b, c, d] = self.fields(action, first >> 6)?;
        Some(Some(match action {
            0 => Command::Crash { server: server(a)? },
            1 => Command::Restart { server: server(a)? },
            2 => Command::CrashLeader,
            3 => Command::PauseServer { server: server(a)? },
            4 => Command::ResumeServer { server: server(a)? },
            5 => Command::TimeOut { server: server(a)? },
            6 => Command::Cut { from: server(a)?, to: server(b)?, both: c == 1 },
            7 => Command::Heal { from: server(a)?, to: server(b)?, both: c == 1 },
            8 => Command::Hold { from: server(a)?, to: server(b)? },
            9 => Command::Release { from: server(a)?, to: server(b)? },
            10 => {
                let (groups, customers): (Vec<u32>, u64) = self.take()?;
                let members = |group: u32| ServerId::all(9).filter(move |id| group >> id.index() & 1 == 1);
                let groups = groups.into_iter().map(|group| members(group).collect()).collect();
                Command::Partition { groups, customers: optional(customers, server)? }
            }
            11 => Command::HealAll,
            12 => Command::Drop { message: a },
            13 => Command::Duplicate { message: a },
            14 => Command::Delay { message: a, ms: optional(b, number)? },
            15 => Command::LoseAnswer { client: client(a)? },
            16 => Command::Buy {
                client: client(a)?,
                item: item(b)?,
                count: optional(c, number)?,
                server: optional(d, server)?,
            },
            17 => Command::Sell {
                client: client(a)?,
                item: item(b)?,
                count: optional(c, number)?,
                server: optional(d, server)?,
            },
            18 => Command::View { client: client(a)?, server: optional(b, server)? },
            19 => Command::Retry { client: client(a)? },
            20 => Command::RetryAsNew { client: client(a)? },
            21 => Command::Tear { server: server(a)?, index: optional(b, Some)? },
            22 => Command::Damage { server: server(a)?, index: optional(b, Some)? },
            23 => {
                let (pattern, value) = rule(self.take()?)?;
                Command::Rule(Rule::named(&pattern, &value).ok()?)
            }
            24 => Command::Network {
                loss_percent: optional(a, number)?,
                latency_ms: optional(b, number)?,
                jitter_ms: optional(c, number)?,
                reorder: optional(d, |on| Some(on == 1))?,
            },
            25 => Command::Pace {
                heartbeat_ms: optional(a, number)?,
                election_ms: optional(b, number)?,
                sync_ms: optional(c, number)?,
            },
            26 => {
                let (row, value) = self.take()?;
                Command::Option { name: option(row)?, value }
            }
            28 => Command::WebServers { count: number(a)? },
            29 => Command::Users { count: number(a)? },
            30 => Command::Burst { count: number(a)? },
            _ => return Some(None),
        }))
    }
}

fn number<T: TryFrom<u64>>(number: u64) -> Option<T> {
    number.try_into().ok()
}

fn server(index: u64) -> Option<ServerId> {
    ServerId::from_index(number(index)?)
}

fn client(index: u64) -> Option<ClientId> {
    Some(ClientId::of_customer(number::<u8>(index)?.checked_add(1)?))
}

fn item(index: u64) -> Option<Item> {
    Item::ALL.get(number::<usize>(index)?).copied()
}

/// Decodes an optional field, which is 0 if absent and otherwise its value plus one.
fn optional<T>(field: u64, read: impl FnOnce(u64) -> Option<T>) -> Option<Option<T>> {
    field.checked_sub(1).map_or(Some(None), |value| read(value).map(Some))
}
