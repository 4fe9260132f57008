//! The checks of a command that do not depend on the state of the run.

use std::ops::RangeInclusive;

use model::clock::ClockRate;
use model::command::Command;
use model::ids::WEB_SERVERS_MAX;
use model::options::{MS_MAX, PACE_MS_MIN};
use model::sorted::SortedSet;

use super::options::Options;

/// The maximum number of items in one request. No shop has more in stock, and the total price cannot
/// overflow.
const COUNT_MAX: u32 = 1_000_000;

/// # Errors
///
/// If no run would accept these arguments. The message says which ones it would.
pub fn check_arguments(command: &Command) -> Result<(), String> {
    match command {
        Command::Buy { count, .. } | Command::Sell { count, .. } => within("count", *count, 1..=COUNT_MAX),
        Command::Burst { count: 0 } => Err("count must be at least 1".to_string()),
        Command::ClockRate { percent, .. } => within("percent", Some(*percent), ClockRate::PERCENTS),
        Command::SlowDisk { ms, .. } => within("ms", *ms, 0..=MS_MAX),
        Command::Network { loss_percent, latency_ms, jitter_ms, .. } => {
            within("loss_percent", loss_percent.map(u32::from), 0..=100)?;
            within("latency_ms", *latency_ms, 0..=MS_MAX)?;
            within("jitter_ms", *jitter_ms, 0..=MS_MAX)
        }
        Command::Pace { heartbeat_ms, election_ms, sync_ms } => {
            within("heartbeat_ms", *heartbeat_ms, PACE_MS_MIN..=MS_MAX)?;
            within("election_ms", *election_ms, PACE_MS_MIN..=MS_MAX)?;
            within("sync_ms", *sync_ms, 0..=MS_MAX)
        }
        Command::Option { name, value } => {
            Options::default().set(name, *value).map_err(|_| Options::error_message(name))
        }
        Command::WebServers { count } => within("count", Some((*count).into()), 1..=WEB_SERVERS_MAX.into()),
        Command::Cut { from, to, .. }
        | Command::Heal { from, to, .. }
        | Command::Hold { from, to }
        | Command::Release { from, to }
            if from == to =>
        {
            Err("a link connects two different servers".to_string())
        }
        Command::Partition { groups, .. } => {
            let mut named = SortedSet::default();
            let twice = groups.iter().flatten().find(|server| !named.insert(**server));
            twice.map_or(Ok(()), |server| Err(format!("{server} may be in only one group")))
        }
        #[rustfmt::skip]
        Command::Crash { .. } | Command::Restart { .. } | Command::CrashLeader | Command::PauseServer { .. }
        | Command::ResumeServer { .. } | Command::TimeOut { .. } | Command::Cut { .. } | Command::Heal { .. }
        | Command::Hold { .. } | Command::Release { .. } | Command::HealAll | Command::Drop { .. }
        | Command::Duplicate { .. } | Command::Delay { .. } | Command::LoseAnswer { .. }
        | Command::View { .. } | Command::Retry { .. } | Command::RetryAsNew { .. } | Command::Tear { .. }
        | Command::Damage { .. } | Command::Rule(_) | Command::Users { .. } | Command::Burst { .. }
        | Command::DeclareFinal { .. } | Command::Bet { .. } | Command::SpeedUpDisk { .. }
        | Command::AddServer | Command::RemoveServer { .. } | Command::ReplaceServer { .. }
        | Command::TransferLeadership { .. } | Command::ViewStock { .. } | Command::AppendEmpty { .. }
        | Command::Recap => Ok(()),
    }
}

fn within(name: &str, value: Option<u32>, range: RangeInclusive<u32>) -> Result<(), String> {
    match value {
        Some(value) if !range.contains(&value) => {
            Err(format!("{name} goes from {} to {}", range.start(), range.end()))
        }
        _ => Ok(()),
    }
}
