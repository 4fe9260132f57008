//! Puts a fact into words, for a headline or for a line of an episode.

use model::frame::{
    AccountChange, Answer, Entry, EntryKind, Fact, Objection, Obstacle, Reach, Reading, RecoveredLog, Stuck,
};
use model::ids::{ClientId, ServerId};
use model::shop::Item;
use model::words::{Arg, Args, Words, grouped, plain, word};

use super::Wording;
use super::labels::{args, server_list};

/// `letter` writes a server's name.
pub(crate) fn wording(fact: &Fact, letter: fn(ServerId) -> String, words: &Words) -> Wording {
    let filled = |key: String, values: &Args| words.get(&key).map(|_| words.fill(&key, values));
    if let Fact::Event(line) = fact {
        // Frequent events have shorter words than in the event list, whose lines lack a full stop.
        let values = with_letters(&line.args, letter);
        let listed = || words.fill("fact.listed", &args([("line", plain(words.fill(&line.text, &values)))]));
        let detail = filled(format!("event-detail.{}", line.kind), &values);
        return Wording {
            sentence: filled(format!("fact.{}", line.text), &values).unwrap_or_else(listed),
            explanation: detail.unwrap_or_default(),
        };
    }
    let (name, values) = (text_name(fact), values(fact, letter, words));
    let detail =
        [name, fact.name()].into_iter().find_map(|name| filled(format!("fact-detail.{name}"), &values));
    Wording {
        sentence: words.fill(&format!("fact.{name}"), &values),
        explanation: detail.unwrap_or_default(),
    }
}

/// Writes the servers among the arguments with `letter`.
pub(super) fn with_letters(values: &Args, letter: fn(ServerId) -> String) -> Args {
    let mut values = values.clone();
    for value in values.values_mut() {
        if let Arg::Plain(text) = value
            && let Some(id) = text.parse().ok().filter(|id: &ServerId| id.is_in_a_cluster())
        {
            *text = letter(id);
        }
    }
    values
}

pub(super) fn text_name(fact: &Fact) -> &'static str {
    match *fact {
        Fact::Orders { is_directed: true, .. } | Fact::Orders { item: Item::MagicShield, .. } => "asks-for",
        Fact::Orders { number: 2.., .. } => "orders-another",
        Fact::Redirects { leader: None, .. } => "turns-away",
        Fact::Copies { reach: Reach::Enough, .. } => "copies-to-some",
        Fact::Copies { reach: Reach::TooFew, .. } => "cannot-copy",
        Fact::Commits { is_premature: true, named: Some(_), .. } => "applies-named-early",
        Fact::Commits { is_premature: true, .. } => "applies-early",
        Fact::Commits { is_saved: false, named: Some(_), .. } => "commits-named-unsaved",
        Fact::Commits { is_safe: true, named: Some(_), .. } => "commits-named-safely",
        Fact::Commits { named: Some(_), .. } => "commits-named",
        Fact::Commits { is_saved: false, .. } => "commits-unsaved",
        Fact::Commits { is_safe: true, .. } => "commits-safely",
        Fact::Tells { is_cached: true, .. } => "charged-once",
        Fact::Tells { named: Some(_), answer: Answer::Done, .. } => "confirms-named",
        Fact::Tells { named: Some(_), .. } => "refuses-named",
        Fact::ShowsOld { latest: Some(Reading::SwordsInStock(_)), .. } => "shows-stale-stock",
        Fact::ShowsOld { latest: Some(_), .. } => "shows-stale-balance",
        Fact::ShowsOld { value: Reading::SwordsInStock(_), .. } => "shows-old-stock",
        Fact::ShowsSword { has_sword: false, .. } => "shows-no-sword",
        Fact::SaleLost { winner: Some(_), .. } => "wins-without-sale",
        Fact::SaleLost { newer_leader: Some(_), .. } => "leader-lacks-sale",
        Fact::Crashes { ref servers, has_led: true } if servers.len() == 1 => "leader-crashes",
        Fact::Wins { counts_duplicates: true, .. } => "wins-by-own-count",
        Fact::Restarts { log: RecoveredLog::Cut, .. } => "restarts-cut",
        Fact::Restarts { log: RecoveredLog::Empty, .. } => "restarts-empty",
        Fact::FollowersApply { saves_reply: false, .. } => "followers-save-nothing",
        Fact::AccountChanges { why: AccountChange::SavedReply, .. } => "gets-saved-reply",
        Fact::AccountChanges { why: AccountChange::LastReply, .. } => "gets-last-reply",
        Fact::AccountChanges { why: AccountChange::TwoOrders, .. } => "gets-two-orders",
        Fact::AccountChanges { why: AccountChange::PaymentOnly, .. } => "only-pays",
        Fact::AccountChanges { why: AccountChange::Undone, .. } => "loses-purchase",
        Fact::Deletes { is_sold: false, has_led, ref trades, .. } if !trades.is_empty() => {
            if has_led {
                "steps-down-and-discards"
            } else {
                "discards"
            }
        }
        Fact::Deletes { is_late: true, has_led: false, .. } => "deletes-late",
        Fact::Deletes { has_led: true, .. } => "steps-down-and-deletes",
        Fact::Campaigns { ref rivals, .. } if rivals.len() > 1 => "many-campaign",
        Fact::Campaigns { ref rivals, .. } if rivals.len() == 1 => "two-campaign",
        Fact::Campaigns { is_again: true, .. } => "campaigns-again",
        Fact::Campaigns { by_timer: true, .. } => "times-out",
        Fact::Refuses { why: Objection::HasVoted, .. } => "has-voted",
        Fact::Refuses { why: Objection::LogBehind, .. } => "refuses-old-log",
        Fact::Refuses { why: Objection::HasLeader(Some(_)), .. } => "has-leader",
        Fact::Refuses { why: Objection::HasLeader(None), .. } => "presumes-leader",
        Fact::Refuses { why: Objection::Leads, .. } => "refuses-as-leader",
        Fact::CannotCampaign { why: Obstacle::Leads, .. } => "leads-already",
        Fact::CannotCampaign { why: Obstacle::Paused, .. } => "times-out-paused",
        Fact::CannotCampaign { why: Obstacle::NoMember, .. } => "times-out-outside",
        Fact::CannotCampaign { why: Obstacle::NoMajority, .. } => "times-out-alone",
        Fact::Stuck(Stuck::FewRunning { running: 0, .. }) => "none-running",
        Fact::Stuck(Stuck::LogBehind { only: None }) => "logs-behind",
        _ => fact.name(),
    }
}

pub(super) fn values(fact: &Fact, letter: fn(ServerId) -> String, words: &Words) -> Args {
    let name = |client: ClientId| ("name", plain(words.customer(client)));
    let (at, other) = (|id| ("server", plain(letter(id))), |id| ("other", plain(letter(id))));
    let (all, count) = (
        |ids: &[ServerId]| ("servers", plain(server_list(ids, letter, words))),
        |ids: &[ServerId]| ("count", plain(ids.len())),
    );
    let share = |have: u32, of: u32| [("have", plain(have)), ("of", plain(of))];
    match *fact {
        Fact::Orders { client, number, item, server, .. } => args([
            name(client),
            at(server),
            ("number", plain(number)),
            ("item", word(format!("item.{}", item.name()))),
        ]),
        Fact::Resends { client, number }
        | Fact::Duplicates { client, number }
        | Fact::ChargesAsNew { client, number } => args([name(client), ("number", plain(number))]),
        Fact::ResendsAsNew { client, number } => {
            args([name(client), ("old", plain(number - 1)), ("number", plain(number))])
        }
        Fact::Retries { client, number, server }
        | Fact::FindsInCache { client, number, server }
        | Fact::AnswersRetry { client, number, server }
        | Fact::KnowsOrder { client, number, server } => {
            args([name(client), at(server), ("number", plain(number))])
        }
        Fact::RequestLost { client, server } | Fact::Redirects { client, server, leader: None } => {
            args([name(client), at(server)])
        }
        Fact::SaleLost { client, goods, winner: Some(server), .. }
        | Fact::SaleLost { client, goods, newer_leader: Some(server), .. } => {
            args([at(server), ("purchase", plain(purchase(client, goods, words)))])
        }
        Fact::Redirects { client, server, leader: Some(leader) } => {
            args([name(client), at(server), other(leader)])
        }
        Fact::Tells { server, client, answer, named, .. } => {
            let named = named.map(|goods| purchase(client, goods, words)).unwrap_or_default();
            let answer = word(format!("say.answer-{}", answer.name()));
            args([at(server), name(client), ("answer", answer), ("purchase", plain(named))])
        }
        Fact::LosesReply { client, .. }
        | Fact::AccountChanges { client, .. }
        | Fact::GivesUp { client }
        | Fact::ChargesAgain { client }
        | Fact::SaleLost { client, .. }
        | Fact::Replying { client }
        | Fact::Waiting { client } => args([name(client)]),
        Fact::Commits { leader, have, of, named, .. } => {
            let named = named.map(|(client, goods)| purchase(client, goods, words)).unwrap_or_default();
            args([at(leader), ("have", plain(have)), ("of", plain(of)), ("purchase", plain(named))])
        }
        Fact::Wins { leader, votes, of, term, .. } => {
            args([at(leader), ("have", plain(votes)), ("of", plain(of)), ("term", plain(term))])
        }
        Fact::ShowsOld { server, client, value, latest } => {
            let number = |(Reading::Balance(it) | Reading::SwordsInStock(it))| plain(grouped(it));
            args([
                at(server),
                name(client),
                ("value", number(value)),
                ("latest", number(latest.unwrap_or(value))),
            ])
        }
        Fact::Served { count, of } => args(share(count, of)),
        Fact::Stuck(Stuck::FewRunning { running, of }) => args(share(running.into(), of.into())),
        Fact::Stuck(Stuck::NoMajority { together }) => args([("count", plain(together))]),
        Fact::Crashes { ref servers, .. }
        | Fact::CutOff { ref servers }
        | Fact::FollowersApply { ref servers, .. }
        | Fact::CatchesUp { ref servers }
        | Fact::TimeOutTogether { ref servers } => args([all(servers), count(servers)]),
        Fact::Refuses { ref servers, candidate, why: Objection::HasLeader(Some(leader)) } => {
            args([all(servers), count(servers), other(candidate), at(leader)])
        }
        Fact::RefusesOldTerm { ref servers, sender, term } => {
            args([all(servers), count(servers), other(sender), ("term", plain(term))])
        }
        Fact::Refuses { ref servers, candidate, .. } => {
            args([all(servers), count(servers), other(candidate)])
        }
        Fact::Deletes { ref servers, ref trades, .. } => args([
            all(servers),
            count(servers),
            ("entries", plain(deleted(trades, words))),
            ("copies", plain(trades.len())),
        ]),
        Fact::Campaigns { server, ref rivals, .. } => {
            let candidates = [&rivals[..], &[server]].concat();
            args([all(&candidates), count(&candidates)])
        }
        Fact::Detour { down: server, leader: second }
        | Fact::VotesTwice { server, candidate: second }
        | Fact::VotesForNewer { server, candidate: second } => args([at(server), other(second)]),
        Fact::Deposed { server, term } | Fact::SendsInTerm { leader: server, term } => {
            args([at(server), ("term", plain(term))])
        }
        Fact::AnnouncesMark { leader, purchases } => args([at(leader), ("count", plain(purchases))]),
        Fact::ShowsSword { server, client, .. } => args([at(server), name(client)]),
        Fact::Copies { leader, .. }
        | Fact::PostponesChange { leader }
        | Fact::Silence { leader }
        | Fact::Heartbeats { leader }
        | Fact::Alone { leader } => args([at(leader)]),
        Fact::Restarts { server, .. }
        | Fact::ArrivesLate { server }
        | Fact::PreVote { server }
        | Fact::CannotCampaign { server, .. }
        | Fact::OldLeader { server }
        | Fact::Stuck(Stuck::LogBehind { only: Some(server) }) => args([at(server)]),
        Fact::NoLeader | Fact::SplitVote | Fact::Stuck(_) | Fact::Event(_) => Args::new(),
    }
}

/// Names deleted entries as the Story view shows them, without their indexes.
fn deleted(trades: &[Entry], words: &Words) -> String {
    match trades {
        [] => words.text("fact.conflicting").to_string(),
        [
            Entry {
                kind: EntryKind::Buy, client: Some(client), item: Some(item), count: Some(count), ..
            },
        ] => {
            let purchase = purchase(*client, (*item, *count), words);
            words.fill("fact.deleted-purchase", &args([("purchase", plain(purchase))]))
        }
        _ => words.fill("fact.trades", &args([("count", plain(trades.len()))])),
    }
}

/// Such as "Cheolsu’s sword".
fn purchase(client: ClientId, (item, count): (Item, u32), words: &Words) -> String {
    let values = args([("name", plain(words.customer(client))), ("count", plain(count))]);
    let amount = if count == 1 { "one" } else { "several" };
    words.fill(&format!("fact.{amount}-{}", item.name()), &values)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::words;

    #[test]
    fn a_deletion_names_the_purchases_and_agrees_with_its_servers() {
        let swords = |count| Entry {
            index: 4,
            term: 1,
            kind: EntryKind::Buy,
            client: Some(ClientId::of_customer(1)),
            number: Some(1),
            item: Some(Item::LegendarySword),
            count: Some(count),
        };
        let sentence = |servers, trades, lang| {
            let fact = Fact::Deletes {
                servers: ServerId::all(servers).collect(),
                term: 1,
                trades,
                has_led: false,
                is_sold: true,
                is_late: false,
                majority: None,
            };
            wording(&fact, |id| id.to_string(), &words(lang)).sentence
        };
        assert_eq!(sentence(1, vec![swords(1)], "en"), "A deletes Cheolsu’s sword.");
        assert_eq!(sentence(3, vec![swords(2)], "en"), "A, B and C delete Cheolsu’s 2 swords.");
        assert_eq!(sentence(1, vec![swords(1), swords(1)], "en"), "A deletes 2 orders.");
        assert_eq!(sentence(3, vec![swords(2)], "ko"), "A, B, C가 철수의 검 2자루 주문을 지웁니다.");
    }
}
