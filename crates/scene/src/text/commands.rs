//! Describes the commands of a run in sentences, such as "A and B crash." The page and the site use them
//! to list the steps of a counterexample.

use model::command::{Command, Timed};
use model::ids::{ClientId, ServerId};
use model::shop::Item;
use model::time::Time;
use model::words::{Words, plain, word};
use strum::IntoStaticStr;

use super::labels::{self, args, server_list};

/// The kinds of sentence. Their names are the suffixes of the text keys.
#[derive(Clone, Copy, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case", const_into_str)]
enum Kind {
    AddServer,
    Apart,
    Buy,
    BuyAt,
    BuyInTurn,
    Crash,
    Cut,
    Damage,
    Delay,
    DiskHangs,
    Drop,
    Duplicate,
    ExactClock,
    FastClock,
    Heal,
    Hold,
    LateCopy,
    LoseAnswer,
    NewDisk,
    Other,
    Partition,
    PartitionInstead,
    Pause,
    Reboot,
    Release,
    RemoveServer,
    ReplaceServer,
    Restart,
    Resume,
    Retry,
    RetryNew,
    Sell,
    SlowClock,
    SlowDisk,
    SpeedUpDisk,
    TimeOut,
    TransferLeadership,
    View,
    ViewAt,
    ViewStock,
    ViewStockAt,
    Wipe,
}

/// The data for one sentence. Related commands with the same time are merged into one step.
struct CommandGroup {
    at: Time,
    kind: Kind,
    client: Option<ClientId>,
    servers: Vec<ServerId>,
    other: Option<ServerId>,
    item: Option<Item>,
    count: u32,
}

/// Describes the commands in order, and returns each sentence with its time.
pub fn told(commands: &[Timed], words: &Words) -> Vec<(Time, String)> {
    let mut steps: Vec<CommandGroup> = Vec::new();
    for timed in commands {
        let mut next = step(timed);
        if next.kind == Kind::Partition && is_partitioned(&steps) {
            next.kind = Kind::PartitionInstead;
        }
        let is_merged = steps.last_mut().is_some_and(|last| last.at == next.at && try_merge(last, &next));
        if !is_merged {
            steps.push(next);
        }
    }
    steps.iter().map(|step| (step.at, sentence(step, words))).collect()
}

/// True if these steps leave the network partitioned. A further partition then replaces the current one.
fn is_partitioned(steps: &[CommandGroup]) -> bool {
    let mut kinds = steps.iter().rev().map(|step| step.kind);
    kinds
        .find(|kind| matches!(kind, Kind::Partition | Kind::PartitionInstead | Kind::Heal))
        .is_some_and(|kind| kind != Kind::Heal)
}

/// Describes the conditions of a run in a sentence, or returns `None` if there are none. They are those that the user
/// has `asked` for, and the `options` that the search has changed. If it has changed one that was asked for, the
/// sentence adds that it found nothing with that value.
pub fn describe_options(options: &[(String, u32)], asked: &[(String, u32)], words: &Words) -> Option<String> {
    let is_other = |(name, _): &&(String, u32)| options.iter().any(|(other, _)| other == name);
    let missed = list(asked.iter().filter(is_other), words);
    let list = list(asked.iter().filter(|option| !is_other(option)).chain(options), words);
    let key = if missed.is_empty() { "condition.intro" } else { "condition.elsewhere" };
    let args = labels::args([("list", plain(&list)), ("missed", plain(missed))]);
    (!list.is_empty()).then(|| words.fill(key, &args))
}

fn list<'a>(options: impl Iterator<Item = &'a (String, u32)>, words: &Words) -> String {
    let descriptions = options.map(|(name, value)| {
        // A value can have its own text, such as the one that switches a fault off.
        let usual = format!("condition.{name}-{value}");
        let key = if words.get(&usual).is_some() { usual } else { format!("condition.{name}") };
        words.fill(&key, &labels::args([("value", plain(labels::grouped((*value).into())))]))
    });
    descriptions.collect::<Vec<_>>().join(", ")
}

/// Merges `next` into `last` if one sentence can describe both. Returns whether it did.
fn try_merge(last: &mut CommandGroup, next: &CommandGroup) -> bool {
    let same_servers = last.servers == next.servers;
    match (last.kind, next.kind) {
        (Kind::Crash, Kind::Restart) if same_servers => last.kind = Kind::Reboot,
        (Kind::Crash, Kind::Wipe) if same_servers => last.kind = Kind::NewDisk,
        (Kind::NewDisk, Kind::Restart) if same_servers => {}
        (Kind::Crash, Kind::Crash) | (Kind::Restart, Kind::Restart) | (Kind::TimeOut, Kind::TimeOut)
            if !same_servers =>
        {
            last.servers.extend(&next.servers);
        }
        (Kind::Buy | Kind::BuyInTurn, Kind::Buy) if (last.client, last.item) == (next.client, next.item) => {
            (last.kind, last.count) = (Kind::BuyInTurn, last.count + next.count)
        }
        (Kind::AddServer, Kind::AddServer) => last.count += 1,
        (Kind::Duplicate, Kind::Delay) => last.kind = Kind::LateCopy,
        _ => return false,
    }
    true
}

fn step(timed: &Timed) -> CommandGroup {
    let one = |server: &ServerId| vec![*server];
    let (kind, client, servers, other) = match &timed.command {
        Command::Buy { client, server: None, .. } => (Kind::Buy, Some(*client), vec![], None),
        Command::Buy { client, server, .. } => (Kind::BuyAt, Some(*client), vec![], *server),
        Command::Sell { client, .. } => (Kind::Sell, Some(*client), vec![], None),
        Command::View { client, server: None } => (Kind::View, Some(*client), vec![], None),
        Command::View { client, server } => (Kind::ViewAt, Some(*client), vec![], *server),
        Command::ViewStock { client, server: None } => (Kind::ViewStock, Some(*client), vec![], None),
        Command::ViewStock { client, server } => (Kind::ViewStockAt, Some(*client), vec![], *server),
        Command::ClockRate { server, percent: ..100 } => (Kind::SlowClock, None, one(server), None),
        Command::ClockRate { server, percent: 100 } => (Kind::ExactClock, None, one(server), None),
        Command::ClockRate { server, .. } => (Kind::FastClock, None, one(server), None),
        Command::Retry { client } => (Kind::Retry, Some(*client), vec![], None),
        Command::RetryAsNew { client } => (Kind::RetryNew, Some(*client), vec![], None),
        Command::LoseAnswer { client } => (Kind::LoseAnswer, Some(*client), vec![], None),
        Command::Crash { server } | Command::Tear { server, .. } => (Kind::Crash, None, one(server), None),
        Command::Restart { server } => (Kind::Restart, None, one(server), None),
        Command::PauseServer { server } => (Kind::Pause, None, one(server), None),
        Command::ResumeServer { server } => (Kind::Resume, None, one(server), None),
        Command::TimeOut { server } => (Kind::TimeOut, None, one(server), None),
        Command::SlowDisk { server, ms: None } => (Kind::DiskHangs, None, one(server), None),
        Command::SlowDisk { server, .. } => (Kind::SlowDisk, None, one(server), None),
        Command::SpeedUpDisk { server } => (Kind::SpeedUpDisk, None, one(server), None),
        Command::AddServer => (Kind::AddServer, None, vec![], None),
        Command::RemoveServer { server } => (Kind::RemoveServer, None, one(server), None),
        Command::ReplaceServer { server } => (Kind::ReplaceServer, None, one(server), None),
        Command::TransferLeadership { server } => (Kind::TransferLeadership, None, one(server), None),
        Command::Damage { server, index: Some(0) } => (Kind::Wipe, None, one(server), None),
        Command::Damage { server, .. } => (Kind::Damage, None, one(server), None),
        Command::Partition { groups, .. } => {
            match groups.iter().min_by_key(|group| (group.len(), group.iter().min())) {
                Some(few) if groups.len() > 1 => (Kind::Partition, None, few.clone(), None),
                _ => (Kind::Heal, None, vec![], None),
            }
        }
        Command::Cut { from, to, both: true } => (Kind::Apart, None, vec![*from, *to], None),
        Command::Cut { from, to, .. } => (Kind::Cut, None, one(from), Some(*to)),
        Command::Hold { from, to } => (Kind::Hold, None, one(from), Some(*to)),
        Command::Release { from, to } => (Kind::Release, None, one(from), Some(*to)),
        Command::Heal { .. } | Command::HealAll => (Kind::Heal, None, vec![], None),
        Command::Drop { .. } => (Kind::Drop, None, vec![], None),
        Command::Duplicate { .. } => (Kind::Duplicate, None, vec![], None),
        Command::Delay { .. } => (Kind::Delay, None, vec![], None),
        #[rustfmt::skip]
        Command::CrashLeader | Command::Rule(_) | Command::Network { .. } | Command::Pace { .. }
        | Command::Option { .. } | Command::WebServers { .. } | Command::Users { .. } | Command::Burst { .. }
        | Command::DeclareFinal { .. } | Command::Bet { .. } | Command::AppendEmpty { .. }
        | Command::Recap => (Kind::Other, None, vec![], None),
    };
    let (item, count) = match timed.command {
        Command::Buy { item, count, .. } | Command::Sell { item, count, .. } => (Some(item), count),
        _ => (None, None),
    };
    CommandGroup { at: timed.at, kind, client, servers, other, item, count: count.unwrap_or(1).max(1) }
}

fn sentence(step: &CommandGroup, words: &Words) -> String {
    let servers = server_list(&step.servers, |id| id.to_string(), words);
    let has_many = matches!(step.kind, Kind::Crash | Kind::Restart | Kind::TimeOut | Kind::Partition)
        && step.servers.len() > 1;
    let many = if has_many || step.count > 1 && step.item.is_none() { "-many" } else { "" };
    let key = format!("step.{}{many}", step.kind.into_str());
    let mut args = args([("servers", plain(servers)), ("count", plain(step.count))]);
    if let Some(item) = step.item {
        let amount = if step.count > 1 { "several" } else { "one" };
        let goods = words.fill(&format!("step.{amount}.{}", item.name()), &args);
        args.insert("goods".to_string(), plain(goods));
    }
    if let Some(client) = step.client {
        args.insert("client".to_string(), word(client.name_key()));
    }
    if let Some(other) = step.other {
        args.insert("server".to_string(), plain(other));
        args.insert("other".to_string(), plain(other));
    }
    words.fill(&key, &args)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests;

    #[test]
    fn simultaneous_commands_share_a_sentence() {
        let [a, b, c] = [0, 1, 2].map(ServerId::new);
        let client = ClientId::of_customer(1);
        let buy = Command::buy(client, Item::LegendarySword);
        let commands = [
            (0, Command::Crash { server: a }),
            (0, Command::Crash { server: b }),
            (0, Command::Crash { server: c }),
            (5, Command::Restart { server: a }),
            (9, Command::Crash { server: a }),
            (9, Command::Restart { server: a }),
            (9, buy.clone()),
            (9, buy),
            (10, Command::Buy { client, item: Item::LegendarySword, count: Some(3), server: Some(a) }),
            (15, Command::Sell { client, item: Item::MagicShield, count: None, server: None }),
            (20, Command::Crash { server: b }),
            (20, Command::Damage { server: b, index: Some(0) }),
            (20, Command::Restart { server: b }),
            (30, Command::Partition { groups: vec![vec![c], vec![a, b]], customers: None }),
            (35, Command::Partition { groups: vec![vec![a], vec![b, c]], customers: None }),
            (40, Command::Cut { from: a, to: b, both: true }),
            (50, Command::HealAll),
            (60, Command::AddServer),
            (60, Command::AddServer),
            (70, Command::Partition { groups: vec![vec![a], vec![b, c]], customers: None }),
        ];
        let commands = commands.map(|(ms, command)| Timed { at: Time::from_ms(ms), command });
        let sentences = told(&commands, &tests::words("en")).into_iter().map(|(_, text)| text);
        let expected = [
            "A, B and C crash.",
            "A restarts.",
            "A crashes and restarts.",
            "Cheolsu orders 2 swords, one after the other.",
            "Cheolsu buys 3 swords at A.",
            "Cheolsu sells a shield to the shop.",
            "B gets an empty disk.",
            "C is cut off from the others.",
            "Now A can’t reach the others instead.",
            "A and B can’t reach each other.",
            "The network recovers.",
            "2 new servers join at once.",
            "A is cut off from the others.",
        ];
        assert_eq!(sentences.collect::<Vec<_>>(), expected);
    }
}
