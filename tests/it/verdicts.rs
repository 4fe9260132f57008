//! Checks the sentence of each verdict against its counterexample. The claims are read from the trace and the accounts,
//! without the promise checkers.

use std::collections::BTreeMap;

use driver::counterexample;
use model::frame::{self, Client, Request};
use model::ids::{EntryId, Index, ServerId, Term};
use model::promise::PromiseId;
use model::rules::Rule;
use model::shop::Item;
use model::time::Time;
use model::wire::Start;
use raft::shop::{Account, Outcome, Shop, Trade};
use raft::{Entry, Node, Note, Payload, ReadResult, Role};
use scene::text::promises::violation;
use search::evidence::has_linearizable_history;
use search::{DELAY_THRESHOLD, Plan, Shrunk, parallel_for_each};
use simulation::order_tracker::OrderId;
use simulation::promise::trade_outcome;
use simulation::sim::{Answer, Detail, Sim};
use tests::{rule, sample_size, words};

use crate::support::wrong_answers::{GRADED, wrong_answers};

struct Reply {
    order: OrderId,
    trade: Trade,
    answer: Answer,
}

struct Application {
    server: ServerId,
    entry: Entry,
    outcome: Option<Outcome>,
    is_duplicate: bool,
}

/// A run up to some time.
struct History {
    sim: Sim,
    replies: Vec<Reply>,
    reads: Vec<ReadResult>,
    applied: Vec<Application>,
    /// Each entry that a server has appended, after the one before it.
    appended: Vec<(Option<Entry>, Entry)>,
    leaders: Vec<(Term, ServerId)>,
    snapshots: Vec<(Index, u64)>,
    truncated: Vec<EntryId>,
    has_leader_truncated: bool,
    /// After any event, because a server can apply a further entry within the same instant.
    have_accounts_differed: bool,
    last_commit: Time,
    longest_queue: u32,
}

impl History {
    fn of(plan: &Plan, until: Time) -> History {
        let mut history = History {
            sim: plan.sim(),
            replies: Vec::new(),
            reads: Vec::new(),
            applied: Vec::new(),
            appended: Vec::new(),
            leaders: Vec::new(),
            snapshots: Vec::new(),
            truncated: Vec::new(),
            has_leader_truncated: false,
            have_accounts_differed: false,
            last_commit: Time::ZERO,
            longest_queue: 0,
        };
        let mut commands = &plan.commands[..];
        while let Some(event) = history.sim.play(&mut commands, until) {
            for detail in event.details {
                match detail {
                    Detail::Learned { client, number, trade, answer, from: Some(_) } => {
                        history.replies.push(Reply { order: (client, number), trade, answer })
                    }
                    Detail::Saw { view, .. } => history.reads.push(view),
                    Detail::Noted { server, note } => history.add_note(server, note),
                    _ => {}
                }
            }
            let nodes = Vec::from_iter(history.sim.nodes().map(|(_, node)| node));
            history.have_accounts_differed |=
                any_pair(&nodes, |a, b| a.last_applied() == b.last_applied() && a.shop() != b.shop());
        }
        history
    }

    fn add_note(&mut self, server: ServerId, note: Note) {
        let Some(node) = self.sim.node(server) else { return };
        match note {
            Note::Applies { entry, outcome, duplicate } => {
                self.applied.push(Application { server, entry, outcome, is_duplicate: duplicate })
            }
            Note::Appends { first, last } => {
                let entry = |index| node.log().get(Index(index)).copied();
                self.appended
                    .extend((first.0..=last.0).filter_map(|index| Some((entry(index - 1), entry(index)?))));
            }
            Note::Queues { waiting, .. } => self.longest_queue = self.longest_queue.max(waiting),
            Note::Leads { term, .. } => self.leaders.push((term, server)),
            Note::TakesSnapshot { upto, state } | Note::InstallsSnapshot { upto, state } => {
                self.snapshots.push((upto.index, state))
            }
            Note::Truncates { from, .. } => {
                self.truncated.push(from);
                self.has_leader_truncated |= matches!(node.role(), Role::Leader(_));
            }
            Note::CommitIndexRises { decided: true, .. } => self.last_commit = self.sim.now(),
            _ => {}
        }
    }

    fn accounts(&self) -> impl Iterator<Item = &Account> {
        self.sim.nodes().flat_map(|(_, node)| node.shop().accounts().values())
    }

    fn adds_up(&self) -> bool {
        let totals = |shop: &Shop| {
            let money: i64 = shop.accounts().values().map(|it| it.money).sum();
            (money, Item::ALL.map(|item| shop.accounts().values().map(|it| it.count(item)).sum::<i64>()))
        };
        self.sim.nodes().all(|(_, node)| totals(node.shop()) == totals(&self.sim.options().shop()))
    }

    fn applications(&self, order: OrderId) -> impl Iterator<Item = &Application> {
        self.applied.iter().filter(move |it| it.entry.payload.request() == Some(order) && !it.is_duplicate)
    }

    /// Whether a leader's log lacks an order with such a reply.
    fn has_lost(&self, is_meant: impl Fn(Trade, bool) -> bool) -> bool {
        let lacks = |node: &Node, order| {
            node.log().entries_from(Index(0)).iter().all(|it| it.payload.request() != Some(order))
        };
        self.replies.iter().any(|reply| {
            matches!(reply.answer, Answer::Outcome(outcome) if is_meant(reply.trade, outcome == Outcome::Done))
                && self.sim.leaders().any(|(_, node)| lacks(node, reply.order))
        })
    }

    /// Whether a server has carried out an order from a second entry, after a success or after a refusal.
    fn has_repeated(&self, after_success: bool) -> bool {
        any_pair(&self.applied, |first, second| {
            first.server == second.server
                && first.entry != second.entry
                && first.entry.payload.request() == second.entry.payload.request()
                && first.outcome.is_some_and(|it| (it == Outcome::Done) == after_success)
                && second.outcome == Some(Outcome::Done)
                && !second.is_duplicate
        })
    }

    /// The accounts and the results of a correct single server that gets the orders up to an index.
    fn correct_shop(&self, upto: Index) -> (Shop, BTreeMap<OrderId, Outcome>) {
        let mut shop = self.sim.options().shop();
        let mut correct = BTreeMap::new();
        for applied in self.applied.iter().filter(|it| it.outcome.is_some() && it.entry.id.index <= upto) {
            let Payload::Request { client, number, trade, .. } = applied.entry.payload else { continue };
            correct.entry((client, number)).or_insert_with(|| {
                let outcome = trade_outcome(&shop, client.owner(), trade);
                if outcome == Outcome::Done {
                    shop.transfer(client.owner(), trade);
                }
                outcome
            });
        }
        (shop, correct)
    }

    fn has_wrong_reply(&self, is_confirmed: bool, should_be_confirmed: bool) -> bool {
        let (_, correct) = self.correct_shop(Index(u64::MAX));
        self.replies.iter().any(|reply| {
            let (Answer::Outcome(told), Some(&right)) = (reply.answer, correct.get(&reply.order)) else {
                return false;
            };
            told != right
                && (told == Outcome::Done) == is_confirmed
                && (right == Outcome::Done) == should_be_confirmed
        })
    }

    /// Whether the last read lacks an entry that has been applied.
    fn has_read_before(&self, is_meant: impl Fn(&Application) -> bool) -> bool {
        self.reads
            .last()
            .is_some_and(|read| self.applied.iter().any(|it| it.entry.id.index > read.as_of && is_meant(it)))
    }

    fn lacks_applied_entry(&self, node: &Node) -> bool {
        self.applied
            .iter()
            .any(|it| it.entry.id.index > node.log().start().index && !node.log().holds(it.entry.id))
    }

    fn has_result(&self, order: OrderId) -> bool {
        self.replies.iter().any(|it| it.order == order && matches!(it.answer, Answer::Outcome(_)))
    }

    fn is_turned_away(&self, order: OrderId) -> bool {
        self.replies
            .iter()
            .any(|it| it.order == order && !matches!(it.answer, Answer::Outcome(_) | Answer::Accepted))
    }
}

fn any_pair<T>(items: &[T], holds: impl Fn(&T, &T) -> bool) -> bool {
    items.iter().enumerate().any(|(nth, first)| items[nth + 1..].iter().any(|second| holds(first, second)))
}

fn is_true(headline: &str, found: &Shrunk) -> bool {
    let run = History::of(&found.plan, found.at);
    let correct = History::of(&found.plan.reference(), found.at - DELAY_THRESHOLD);
    let mut late = correct
        .replies
        .iter()
        .map(|it| it.order)
        .filter(|it| correct.has_result(*it) && !run.has_result(*it));
    let nodes: Vec<&Node> = run.sim.nodes().map(|(_, node)| node).collect();

    match headline {
        "One term has two leaders." => any_pair(&run.leaders, |a, b| a.0 == b.0 && a.1 != b.1),
        "The leader rewrote its own log." => run.has_leader_truncated,
        "Two different entries have the same index and term." => {
            any_pair(&run.appended, |(_, a), (_, b)| a.id == b.id && a != b)
        }
        "Two logs differ before a shared entry." => any_pair(&run.appended, |a, b| a.1 == b.1 && a.0 != b.0),
        "A committed entry is lost." => run.sim.leaders().any(|(_, node)| run.lacks_applied_entry(node)),
        "A server deleted a committed entry." => {
            run.applied.iter().any(|it| run.truncated.contains(&it.entry.id))
                || nodes.iter().any(|node| run.lacks_applied_entry(node))
        }
        "Two entries were committed at one index." | "Different entries were applied at one index." => {
            any_pair(&run.applied, |a, b| a.entry.id.index == b.entry.id.index && a.entry != b.entry)
        }
        "One entry had two different results." => any_pair(&run.applied, |a, b| {
            a.entry == b.entry && (a.outcome, a.is_duplicate) != (b.outcome, b.is_duplicate)
        }),
        "Two snapshots differ at the same index." => {
            any_pair(&run.snapshots, |a, b| a.0 == b.0 && a.1 != b.1)
        }
        "Two servers show different accounts." => run.have_accounts_differed,
        "An old leader still holds its lease." => run.sim.leaders().any(|(id, node)| {
            run.sim.lease_left(id).is_some() && run.leaders.iter().any(|(term, _)| *term > node.term())
        }),

        "The queue grew beyond its limit." => run.longest_queue > run.sim.options().queue_limit,

        "A confirmed purchase is lost." => {
            run.has_lost(|trade, is_done| is_done && matches!(trade, Trade::Buy(_)))
        }
        "A confirmed sale is lost." => {
            run.has_lost(|trade, is_done| is_done && matches!(trade, Trade::Sell(_)))
        }
        "The shop forgot an order that it had refused." => run.has_lost(|_, is_done| !is_done),
        "A reply turned out to be false." => run.replies.iter().any(|reply| {
            run.applications(reply.order).any(|it| it.outcome.map(Answer::Outcome) != Some(reply.answer))
        }),
        "One request was applied twice." => run.has_repeated(true),
        "A refused order went through after all." => run.has_repeated(false),
        "A server applied the same index twice." => {
            any_pair(&run.applied, |a, b| a.server == b.server && a.entry.id.index >= b.entry.id.index)
        }
        "The accounts don’t add up." => !run.adds_up(),
        "An account is overdrawn." => run.accounts().any(|it| it.money < 0),
        "An item was sold that wasn’t there." => {
            run.accounts().any(|it| it.items.values().any(|count| *count < 0))
        }

        "An order was wrongly confirmed." => run.has_wrong_reply(true, false),
        "An order was wrongly refused." => run.has_wrong_reply(false, true),
        "An order was refused for the wrong reason." => run.has_wrong_reply(false, false),
        "An “expired” order was applied." => run.replies.iter().any(|reply| {
            reply.answer == Answer::Expired && run.applications(reply.order).any(|it| it.outcome.is_some())
        }),
        "A read showed a wrong value." => run.reads.last().is_some_and(|read| {
            run.correct_shop(read.as_of).0.accounts().values().all(|it| *it != read.account)
        }),
        "An order was applied out of turn." => any_pair(&run.replies, |earlier, later| {
            let index = |reply: &Reply| run.applications(reply.order).next().map(|it| it.entry.id.index);
            earlier.order != later.order && index(earlier).is_none_or(|first| index(later) <= Some(first))
        }),
        "A customer got a stale reply." => run.has_read_before(|it| it.outcome == Some(Outcome::Done)),
        "A read was answered from a stale copy." => {
            run.has_read_before(|_| true)
                || run.replies.iter().any(|it| run.applications(it.order).next().is_none())
        }

        "The servers cannot commit anything." => {
            run.sim.next_due().is_none()
                || found.at.since(run.last_commit).ms() > 10 * run.sim.options().election.ms()
        }
        "The shop turns orders away without cause." => {
            run.replies.last().is_some_and(|it| run.is_turned_away(it.order))
        }
        "A new order was dropped as a duplicate." => late.any(|order| {
            run.applications(order).next().is_none()
                && run.applied.iter().any(|it| it.entry.payload.request() == Some(order))
        }),
        "An order was turned away." => late.any(|order| run.is_turned_away(order)),
        "The shop is slower." => late.any(|order| !run.is_turned_away(order)),
        "A server shows an old balance." => run
            .reads
            .iter()
            .zip(&correct.reads)
            .any(|(old, new)| old.as_of < new.as_of && old.account.money != new.account.money),
        _ => panic!("say what this verdict claims: {headline}"),
    }
}

/// The headline for the counterexample to a rule, if the search finds one.
fn checked_headline(rule: Rule, seed: u32) -> Option<String> {
    let mut hunt = counterexample::hunt(&Start { seed, rules: vec![rule], ..Start::default() });
    let found = hunt.finish(3_000, |_, _| ())?;
    let clause = found.clause().unwrap();
    let text = violation(clause, &words("en"));
    assert!(clause.promise() == found.promise && !text.detail.is_empty(), "{rule}");
    assert!(is_true(&text.headline, &found), "{rule}: “{}” is false of {}", text.headline, found.file());
    Some(text.headline)
}

#[test]
fn one_promise_gets_different_verdicts_for_different_harm() {
    let may_buy = |body| Rule::written(&format!("fn may_buy(customer, price, shop) {{ {body} }}"));
    for (rule, expected) in [
        (rule("queue:many-writers"), "An account is overdrawn."),
        (may_buy("customer.money >= price"), "An item was sold that wasn’t there."),
        (rule("mark:never-told"), "A server shows an old balance."),
        (rule("bug:repeats-always-succeed"), "An order was wrongly confirmed."),
        (may_buy("customer.money > price && shop.stock > 0"), "An order was wrongly refused."),
    ] {
        assert_eq!(checked_headline(rule, 1).as_deref(), Some(expected));
    }
}

#[test]
fn code_that_ignores_the_limit_of_the_queue_fails() {
    for condition in ["true", "queue.waiting <= queue.limit", "queue.waiting < 100"] {
        let code = format!(r#"fn on_request(queue) {{ if {condition} {{ "wait" }} else {{ "busy" }} }}"#);
        let headline = checked_headline(Rule::written(&code), 1);
        assert_eq!(headline.as_deref(), Some("The queue grew beyond its limit."), "{condition}");
    }
}

#[test]
fn the_verdict_on_each_wrong_rule_and_wrong_answer_is_true_of_its_run() {
    let rules: Vec<Rule> =
        Rule::all_wrong().chain(wrong_answers().map(Rule::written)).step_by(sample_size(24, 1)).collect();
    parallel_for_each(0..rules.len() as u32, |nth| {
        for seed in 1..=sample_size(1, 3) {
            checked_headline(rules[nth as usize], seed);
        }
    });
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_last_stop_of_a_lost_purchase_shows_its_customer_without_it() {
    let mut losses = 0;
    for (code, found) in GRADED.iter() {
        let Some(found) = found.as_ref().filter(|found| found.promise == PromiseId::DoneIsKept) else {
            continue;
        };
        losses += 1;
        let outcome = counterexample::chain(found).unwrap().stops.pop().unwrap().wrong;
        // An order without a reply may have gone through.
        let lacks_purchase = |client: &Client| {
            let may_own =
                |it: &&Request| matches!(it.answer, Some(frame::Answer::Done | frame::Answer::Unknown));
            let count: u32 = client.requests.iter().filter(may_own).map(|request| request.count).sum();
            client.account.has_violation && client.account.items.values().sum::<i64>() < count.into()
        };
        assert!(outcome.clients.iter().any(lacks_purchase), "{code}");
    }
    assert!(losses > 0);
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_grader_denies_linearizability_only_where_the_independent_checker_does() {
    let mut denied = 0;
    for (code, found) in GRADED.iter() {
        let Some(found) = found.as_ref().filter(|found| found.promise == PromiseId::LatestIsLatest) else {
            continue;
        };
        denied += 1;
        assert_eq!(has_linearizable_history(&found.plan, found.at), Some(false), "{code}");
    }
    assert!(denied > 0);
}
