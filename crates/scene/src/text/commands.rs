//! Describes the commands of a run in sentences, such as "A and B crash." The page and the site use them
//! to list the steps of a counterexample.

use model::command::{Command, Timed};
use model::ids::{ClientId, ServerId};
use model::shop::Item;
use model::time::Time;
use model::words::{Words, plain, word};

use super::labels::{self, args};

/// The data for one sentence. Related commands with the same time are merged into one step.
struct CommandGroup {
    at: Time,
    /// The suffix of the sentence's text key.
    key: &'static str,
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
        if next.key == "partition" && is_partitioned(&steps) {
            next.key = "partition-instead";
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
    let mut keys = steps.iter().rev().map(|step| step.key);
    keys.find(|key| key.starts_with("partition") || *key == "heal").is_some_and(|key| key != "heal")
}

/// Describes the non-default options of a run in a sentence, or returns `None` if there are none. If
/// `asked` has other values for these options, the sentence adds that the search found nothing with
/// those.
pub fn describe_options(options: &[(String, u32)], asked: &[(String, u32)], words: &Words) -> Option<String> {
    let is_other = |(name, _): &&(String, u32)| options.iter().any(|(other, _)| other == name);
    let missed = list(asked.iter().filter(is_other), words);
    let list = list(options.iter(), words);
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
    match (last.key, next.key) {
        ("crash", "restart") if same_servers => last.key = "reboot",
        ("crash", "wipe") if same_servers => last.key = "new-disk",
        ("new-disk", "restart") if same_servers => {}
        ("crash", "crash") | ("restart", "restart") | ("time-out", "time-out") if !same_servers => {
            last.servers.extend(&next.servers);
        }
        ("buy" | "buy-in-turn", "buy") if (last.client, last.item) == (next.client, next.item) => {
            (last.key, last.count) = ("buy-in-turn", last.count + next.count)
        }
        ("add-server", "add-server") => last.count += 1,
        ("duplicate", "delay") => last.key = "late-copy",
        _ => return false,
    }
    true
}

fn step(timed: &Timed) -> CommandGroup {
    let one = |server: &ServerId| vec![*server];
    let (key, client, servers, other) = match &timed.command {
        Command::Buy { client, server: None, .. } => ("buy", Some(*client), vec![], None),
        Command::Buy { client, server, .. } => ("buy-at", Some(*client), vec![], *server),
        Command::Sell { client, .. } => ("sell", Some(*client), vec![], None),
        Command::View { client, server: None } => ("view", Some(*client), vec![], None),
        Command::View { client, server } => ("view-at", Some(*client), vec![], *server),
        Command::ViewStock { client, server: None } => ("view-stock", Some(*client), vec![], None),
        Command::ViewStock { client, server } => ("view-stock-at", Some(*client), vec![], *server),
        Command::ClockRate { server, percent: ..100 } => ("slow-clock", None, one(server), None),
        Command::ClockRate { server, percent: 100 } => ("exact-clock", None, one(server), None),
        Command::ClockRate { server, .. } => ("fast-clock", None, one(server), None),
        Command::Retry { client } => ("retry", Some(*client), vec![], None),
        Command::RetryAsNew { client } => ("retry-new", Some(*client), vec![], None),
        Command::LoseAnswer { client } => ("lose-answer", Some(*client), vec![], None),
        Command::Crash { server } | Command::Tear { server, .. } => ("crash", None, one(server), None),
        Command::Restart { server } => ("restart", None, one(server), None),
        Command::PauseServer { server } => ("pause", None, one(server), None),
        Command::ResumeServer { server } => ("resume", None, one(server), None),
        Command::TimeOut { server } => ("time-out", None, one(server), None),
        Command::SlowDisk { server, ms: None } => ("disk-hangs", None, one(server), None),
        Command::SlowDisk { server, .. } => ("slow-disk", None, one(server), None),
        Command::SpeedUpDisk { server } => ("speed-up-disk", None, one(server), None),
        Command::AddServer => ("add-server", None, vec![], None),
        Command::RemoveServer { server } => ("remove-server", None, one(server), None),
        Command::ReplaceServer { server } => ("replace-server", None, one(server), None),
        Command::TransferLeadership { server } => ("transfer-leadership", None, one(server), None),
        Command::Damage { server, index: Some(0) } => ("wipe", None, one(server), None),
        Command::Damage { server, .. } => ("damage", None, one(server), None),
        Command::Partition { groups, .. } => match groups.iter().min_by_key(|group| group.len()) {
            Some(few) if groups.len() > 1 => ("partition", None, few.clone(), None),
            _ => ("heal", None, vec![], None),
        },
        Command::Cut { from, to, both: true } => ("apart", None, vec![*from, *to], None),
        Command::Cut { from, to, .. } => ("cut", None, one(from), Some(*to)),
        Command::Hold { from, to } => ("hold", None, one(from), Some(*to)),
        Command::Release { from, to } => ("release", None, one(from), Some(*to)),
        Command::Heal { .. } | Command::HealAll => ("heal", None, vec![], None),
        Command::Drop { .. } => ("drop", None, vec![], None),
        Command::Duplicate { .. } => ("duplicate", None, vec![], None),
        Command::Delay { .. } => ("delay", None, vec![], None),
        _ => ("other", None, vec![], None),
    };
    let (item, count) = match timed.command {
        Command::Buy { item, count, .. } | Command::Sell { item, count, .. } => (Some(item), count),
        _ => (None, None),
    };
    CommandGroup { at: timed.at, key, client, servers, other, item, count: count.unwrap_or(1).max(1) }
}

fn sentence(step: &CommandGroup, words: &Words) -> String {
    let names: Vec<String> = step.servers.iter().map(ServerId::to_string).collect();
    let servers = match names.split_last() {
        Some((last, others)) if !others.is_empty() => {
            format!("{}{}{last}", others.join(", "), words.text("step.and"))
        }
        _ => names.concat(),
    };
    let has_many = matches!(step.key, "crash" | "restart" | "time-out" | "partition") && names.len() > 1;
    let many = if has_many || step.count > 1 && step.item.is_none() { "-many" } else { "" };
    let key = format!("step.{}{many}", step.key);
    let mut args = args([("servers", plain(servers)), ("count", plain(step.count))]);
    if let Some(item) = step.item {
        let amount = if step.count > 1 { "several" } else { "one" };
        let goods = words.fill(&format!("step.{amount}.{}", item.name()), &args);
        args.insert("goods".to_string(), plain(goods));
    }
    if let Some(client) = step.client {
        args.insert("client".to_string(), word(format!("name.{}", client.owner().name())));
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
        let buy = Command::Buy { client, item: Item::LegendarySword, count: None, server: None };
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
