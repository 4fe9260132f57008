//! Words one line of an episode. In free play, a line names its orders, so that it can be read without the lines
//! before it.

use model::frame::{Episode, EpisodeLine, Fact, Orders, Question};
use model::ids::{ClientId, ServerId};
use model::shop::Item;
use model::words::{Words, plain};

use super::marked;
use crate::text::description::Detail;
use crate::text::fact::{text_name, values, wording};
use crate::text::labels::args;

/// The line in the general words of a headline.
pub(super) fn unnamed(line: &EpisodeLine, words: &Words) -> String {
    wording(&line.fact, marked, words).sentence
}

pub(super) fn named(line: &EpisodeLine, episode: &Episode, detail: Detail, words: &Words) -> String {
    let sentence = with_orders(line, episode, detail, words).unwrap_or_else(|| unnamed(line, words));
    if line.times > 1 { format!("{sentence} ×{}", line.times) } else { sentence }
}

/// `None` if the general words name the order already, or need none.
fn with_orders(line: &EpisodeLine, episode: &Episode, detail: Detail, words: &Words) -> Option<String> {
    let orders = line.orders.as_ref()?;
    let is_single = orders.numbers.len() == 1;
    let mut values = values(&line.fact, marked, words);
    values.extend(args([
        ("orders", plain(order_names(orders, words))),
        ("numbers", plain(numbers(&orders.numbers))),
    ]));

    let name = match line.fact {
        Fact::Orders { is_directed: false, item: Item::LegendarySword, .. } if is_single => return None,
        Fact::Orders { .. } if is_single => "asks-for",
        Fact::Orders { .. } | Fact::Tells { .. } => line.fact.name(),
        Fact::Deletes { ref trades, is_sold: false, majority: Some(copies), .. } if trades.len() == 1 => {
            values.extend(args([("index", plain(trades[0].index)), ("copies", plain(copies))]));
            if detail == Detail::Entries { "overwrites-entry" } else { "overwrites-order" }
        }
        Fact::Commits { leader, is_saved: true, is_premature: false, .. }
            if has_taken_over(leader, line, episode) =>
        {
            "new-leader-commits"
        }
        _ => text_name(&line.fact),
    };
    let key = format!("fact.of-orders.{name}");
    words.get(&key)?;
    Some(words.fill(&key, &values))
}

/// Whether this server has become the leader between a customer's question and this line. A short result may have no
/// room for the line of its election.
fn has_taken_over(server: ServerId, line: &EpisodeLine, episode: &Episode) -> bool {
    let on_the_way = episode.asked_by..line.event_number;
    let mut earlier = episode.lines.iter().filter(|it| on_the_way.contains(&it.event_number));
    let is_of_customer =
        matches!(episode.question, Question::Order | Question::Retry(_) | Question::Request(_));
    is_of_customer
        && earlier.any(|it| match it.fact {
            Fact::Wins { leader, .. } => leader == server,
            Fact::Copies { leader, .. } => leader != server,
            _ => false,
        })
}

/// A plain number is one of Cheolsu's orders.
fn order_names(orders: &Orders, words: &Words) -> String {
    let numbers = numbers(&orders.numbers);
    if orders.client == ClientId::of_customer(1) {
        return numbers;
    }
    let name = words.customer(orders.client);
    words.fill("fact.of-orders.owner", &args([("name", plain(name)), ("numbers", plain(numbers))]))
}

/// Such as "#2–4, #6".
fn numbers(rising: &[u64]) -> String {
    let ranges = rising.chunk_by(|one, next| one + 1 == *next).map(|range| match range {
        [first, .., last] => format!("#{first}–{last}"),
        _ => format!("#{}", range[0]),
    });
    ranges.collect::<Vec<_>>().join(", ")
}
