//! The last stop of a chain: what a customer was told, and what they have.

use std::collections::BTreeMap;

use model::chain::{Chain, Stop};
use model::frame::{Answer, Client, EntryKind, Frame, Request};
use model::ids::{ClientId, ServerId};
use model::promise::PromiseId;
use model::shop::Item;
use model::words::{Words, plain, word};

use super::letters;
use crate::queries::Mood;
use crate::text::labels::{self, args};

#[derive(Clone, Debug, PartialEq)]
pub struct Receipt {
    pub client: ClientId,
    pub name: String,
    pub mood: Mood,
    /// The flag marks a confirmed purchase that is lost. It is drawn struck out.
    pub told: Vec<(String, bool)>,
    pub has: Vec<String>,
    /// The customer notices the violation, so the logs need not be shown.
    pub stands_alone: bool,
}

/// One side's receipt for the customer who is worst off under the wrong rules. `None` if nobody has used the
/// shop.
pub fn receipt(chain: &Chain, frame: &Frame, words: &Words) -> Option<Receipt> {
    let Stop { wrong, correct } = chain.stops.last()?;
    let harm = |client: &&Client| {
        let same = correct.client(client.id);
        (
            client.account.has_violation,
            same.is_none_or(|same| told(same, &[], words) != told(client, &[], words)),
        )
    };
    let id =
        wrong.clients.iter().rev().filter(|client| !told(client, &[], words).is_empty()).max_by_key(harm)?.id;
    let client = frame.client(id)?;
    let promise = chain.clause.promise();
    let lost = lost(frame, client).filter(|_| promise == PromiseId::DoneIsKept).unwrap_or_default();
    let mut told = told(client, &lost, words);
    if told.is_empty() {
        told.push((words.text("chain.no-reply").to_string(), false));
    }
    Some(Receipt {
        client: id,
        name: words.name(&client.name),
        mood: Mood::of(frame, client),
        told,
        has: versions(promise, frame, client, words).unwrap_or_else(|| has(frame, client, &lost, words)),
        stands_alone: PromiseId::COSTLY.contains(&promise)
            || matches!(promise, PromiseId::LatestIsLatest | PromiseId::SameAccounts),
    })
}

/// The confirmed requests that the leader's log lacks. `None` if the frame does not tell.
fn lost<'a>(frame: &Frame, client: &'a Client) -> Option<Vec<&'a Request>> {
    let leader = frame.leader().filter(|leader| leader.log.len() as u64 == leader.last_index)?;
    let is_missing = |request: &&Request| {
        let id = (Some(client.id), Some(request.number));
        request.answer == Some(Answer::Done)
            && leader.log.iter().all(|entry| (entry.client, entry.number) != id)
    };
    Some(client.requests.iter().rev().filter(is_missing).collect())
}

/// The kind of request, its item, the text key of its answer, and whether the purchase is lost.
type Reply = (EntryKind, Item, String, bool);

/// The replies to a customer's requests, with equal ones on one line, and the results of their reads.
fn told(client: &Client, lost: &[&Request], words: &Words) -> Vec<(String, bool)> {
    let status = |request: &Request| match request.answer {
        None | Some(Answer::Unknown) if request.waiting => "chain.still-waiting".to_string(),
        None | Some(Answer::Unknown) => "chain.no-reply".to_string(),
        Some(Answer::Done) if request.kind == EntryKind::Sell => "answer.sold".to_string(),
        Some(answer) => format!("answer.{}", answer.name()),
    };
    let mut replies: Vec<(Reply, Vec<&Request>)> = Vec::new();
    for request in client.requests.iter().rev() {
        let reply = (request.kind, request.item, status(request), lost.contains(&request));
        match replies.iter_mut().find(|(known, _)| *known == reply) {
            Some((_, requests)) => requests.push(request),
            None => replies.push((reply, vec![request])),
        }
    }
    let line = |((kind, item, status, is_lost), requests): (Reply, Vec<&Request>)| {
        let goods = goods(item, requests.iter().map(|request| i64::from(request.count)).sum(), words);
        let values =
            [("goods", plain(goods)), ("numbers", plain(numbers(&requests))), ("reply", word(status))];
        (
            words.fill(
                if kind == EntryKind::Sell { "chain.sale-reply" } else { "chain.reply" },
                &args(values),
            ),
            is_lost,
        )
    };
    // A frame has only the newest requests.
    let earlier = client.requests.last().filter(|oldest| oldest.number > 1).map(|_| "…".to_string());
    let balance = client.last_view.as_ref().map(|view| balance(view.money, words));
    let stock = client.last_stock.as_ref().map(|view| stock(&view.items, words));
    let kept = |text: Option<String>| text.map(|text| (text, false));
    let replies = replies.into_iter().map(line);
    kept(earlier).into_iter().chain(replies).chain(kept(balance)).chain(kept(stock)).collect()
}

fn numbers(requests: &[&Request]) -> String {
    match requests {
        [first, _, .., last] if last.number + 1 == first.number + requests.len() as u64 => {
            format!("#{}–{}", first.number, last.number)
        }
        _ => requests.iter().map(|request| format!("#{}", request.number)).collect::<Vec<_>>().join(", "),
    }
}

/// The customer's account, the confirmed requests that the leader lacks, and the stock if the customer has
/// read it.
fn has(frame: &Frame, client: &Client, lost: &[&Request], words: &Words) -> Vec<String> {
    let mut lines = account(client.account.money, &client.account.items, words);
    let Some(leader) = frame.leader() else { return lines };
    if !lost.is_empty() {
        // With other purchases in it, the account may hold more than on the correct side, and hide the loss.
        lines.retain(|_| client.requests.len() == lost.len());
        lines.push(
            words.fill(
                "chain.missing",
                &args([("numbers", plain(numbers(lost))), ("server", plain(leader.id))]),
            ),
        );
    }
    let shop = frame.accounts.iter().find(|copy| copy.server == leader.id && copy.owner == "shop");
    lines.extend(shop.filter(|_| client.last_stock.is_some()).map(|shop| stock(&shop.items, words)));
    lines
}

/// Each version of the account, if the violation is about the servers' copies and they differ.
fn versions(promise: PromiseId, frame: &Frame, client: &Client, words: &Words) -> Option<Vec<String>> {
    let mut versions: BTreeMap<String, Vec<ServerId>> = BTreeMap::new();
    for copy in frame.accounts.iter().filter(|copy| copy.owner == client.name) {
        versions.entry(account(copy.money, &copy.items, words).join(", ")).or_default().push(copy.server);
    }
    let line = |(text, servers): (String, Vec<ServerId>)| format!("{}: {text}", letters(&servers, ", "));
    let matters = matches!(promise, PromiseId::SameAccounts | PromiseId::MoneyAndGoods);
    // Under the correct rules, copies differ only until the followers catch up.
    let is_broken = frame.promises.iter().any(|it| it.name == promise && it.broken_at.is_some());
    (matters && is_broken && versions.len() > 1).then(|| versions.into_iter().map(line).collect())
}

fn account(money: i64, items: &BTreeMap<Item, i64>, words: &Words) -> Vec<String> {
    let owned = items.iter().filter(|(_, count)| **count != 0);
    let mut lines: Vec<String> = owned.map(|(item, count)| goods(*item, *count, words)).collect();
    if lines.is_empty() {
        lines.push(words.text("chain.no-item").to_string());
    }
    lines.push(balance(money, words));
    lines
}

fn goods(item: Item, count: i64, words: &Words) -> String {
    words.fill(
        "chain.goods",
        &args([("count", plain(count)), ("item", word(format!("item.{}", item.name())))]),
    )
}

fn balance(money: i64, words: &Words) -> String {
    words.fill("chain.balance", &args([("money", plain(labels::money(money, words)))]))
}

fn stock(items: &BTreeMap<Item, i64>, words: &Words) -> String {
    let count = |item| plain(items.get(&item).copied().unwrap_or(0));
    words.fill(
        "chain.stock",
        &args([("swords", count(Item::LegendarySword)), ("shields", count(Item::MagicShield))]),
    )
}
