//! Finds the headline of each event, and keeps the score and the account that each customer sees.
//!
//! Like the promise checkers, it observes the cluster from outside. It reports a sale when the leader
//! commits it, not when some number of servers has it on disk. It reports that nothing was lost only
//! after checking every acknowledged purchase.

use model::command::Command;
use model::frame::{
    ClientAccount, DETAILED_CLIENTS_MAX, HeadlineKind, MessageKind, OperationPair, RequestTimeline, Score,
    Stuck,
};
use model::ids::{ClientId, Endpoint, Index, RequestNumber, ServerId, Term};
use model::rules::Writes;
use model::shop::Item;
use model::sorted::{SortedMap, SortedSet};

use super::operations::OperationTracker;
use super::steps::state;
use raft::shop::{Goods, Outcome, Shop, Trade};
use raft::{Entry, Note, Payload};
use simulation::order_tracker::{self, Order, OrderId, Orders, Sale};
use simulation::promise::{has_entry_or_request, has_request, retains_entry};
use simulation::sim::{self, Answer, Cause, Detail, Flight, Sim, TraceEvent};

/// Observes every event and tracks the state needed for headlines and the score.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    orders: Orders,
    operations: OperationTracker,
    /// Each account as displayed to its customer.
    client_accounts: SortedMap<ClientId, ClientAccount>,
    /// The customers who have lost a purchase or paid twice.
    harmed: SortedSet<ClientId>,
    leaders_crashed: u32,
    requests_repeated: u32,
    /// The leader before the current event.
    leader: Option<ServerId>,
    is_split: bool,
    is_lesson: bool,
}

impl Ledger {
    pub fn new(is_lesson: bool) -> Ledger {
        Ledger { is_lesson, ..Ledger::default() }
    }

    /// Each account as displayed to its customer. A customer appears only after the first update from
    /// the shop.
    pub fn client_accounts(&self) -> &SortedMap<ClientId, ClientAccount> {
        &self.client_accounts
    }

    /// The last two purchases or reads of the stock that were completed.
    pub fn last_operations(&self, sim: &Sim) -> Option<OperationPair> {
        self.operations.pair(sim)
    }

    pub fn score(&self) -> Score {
        let count =
            |is_so: fn(&Order) -> bool| self.orders.values().filter(|order| is_so(order)).count() as u32;
        Score {
            leaders_crashed: self.leaders_crashed,
            requests_repeated: self.requests_repeated,
            sales_lost: count(|order| order.is_lost),
            paid_twice: count(|order| order.is_paid_twice),
        }
    }

    /// Whether a client retried this purchase and the server answered from its reply cache.
    pub fn is_repeated(&self, client: ClientId, number: RequestNumber) -> bool {
        self.sale((client, number)).is_some_and(|sale| sale.is_repeated)
    }

    /// When a request was accepted and committed. Empty if no leader has accepted it.
    pub fn timeline(&self, client: ClientId, number: RequestNumber) -> RequestTimeline {
        self.orders.get(&(client, number)).map(|order| order.timeline).unwrap_or_default()
    }

    /// How many servers were known to hold a client's latest purchase when it was applied.
    pub fn confirmed(&self, client: ClientId) -> Option<u8> {
        self.newest_sale(client)?.sale.as_ref().map(|sale| sale.confirmed)
    }

    pub fn order(&self, id: OrderId) -> Option<&Order> {
        self.orders.get(&id)
    }

    fn sale(&self, order: OrderId) -> Option<&Sale> {
        self.orders.get(&order)?.sale.as_ref()
    }

    fn sale_mut(&mut self, order: OrderId) -> Option<&mut Sale> {
        self.orders.get_mut(&order)?.sale.as_mut()
    }

    fn newest_sale(&self, client: ClientId) -> Option<&Order> {
        self.orders_of(client).rfind(|order| order.sale.is_some())
    }

    fn orders_of(&self, client: ClientId) -> impl DoubleEndedIterator<Item = &Order> {
        let of = self.orders.range((client, RequestNumber(0))..=(client, RequestNumber(u64::MAX)));
        of.map(|(_, order)| order)
    }

    /// Whether the client has an acknowledged purchase that no server has applied.
    pub fn has_unapplied_acknowledgment(&self, client: ClientId) -> bool {
        self.orders_of(client).any(|order| order.is_acknowledged && order.sale.is_none())
    }

    /// Call this after every event, like [`simulation::promise::Promises::see`]. Returns the event's
    /// headline, if it has one.
    pub fn see(&mut self, sim: &Sim, event: &TraceEvent) -> Option<HeadlineKind> {
        order_tracker::record_times(&mut self.orders, event);
        self.operations.see(event);
        if sim.machines().is_some() {
            self.refresh_accounts(sim, event, false);
            return None;
        }
        let mut headlines = Vec::from_iter(self.headline_for_cause(sim, &event.cause));
        for detail in &event.details {
            headlines.extend(self.headline_for_detail(sim, &event.cause, detail));
        }
        self.leader = sim.leader();
        let was_split = std::mem::replace(&mut self.is_split, self.leader.is_none() && state::is_split(sim));
        headlines.extend((self.is_split && !was_split).then_some(HeadlineKind::SplitVote));
        headlines.retain(|kind| is_worth_telling(sim, kind) && state::is_true(sim, kind));
        for kind in &headlines {
            if let HeadlineKind::PaidTwice { client } | HeadlineKind::SaleLost { client } = kind
                && let Some(displayed) = self.client_accounts.get_mut(client)
            {
                displayed.has_violation = true;
            }
        }
        let violation = headlines.iter().position(HeadlineKind::is_violation);
        self.refresh_accounts(sim, event, violation.is_some());
        // Later details are the consequences of earlier ones.
        violation.map(|nth| headlines.swap_remove(nth)).or_else(|| headlines.pop())
    }

    /// Refreshes the displayed accounts after a reply, an applied entry or a lost purchase. A client
    /// that is waiting for a reply, or has never got the last one, keeps its previous display, unless it has
    /// lost a purchase or paid twice.
    fn refresh_accounts(&mut self, sim: &Sim, event: &TraceEvent, has_violation: bool) {
        let may_change = |detail: &Detail| {
            matches!(detail, Detail::Learned { .. } | Detail::Noted { note: Note::Applies { .. }, .. })
        };
        if !has_violation && !event.details.iter().any(may_change) {
            return;
        }
        // After a loss, use the new leader's state even if it has not caught up yet. Its log lacks the
        // lost purchase, whatever it applies later.
        let of_leader = || sim.leader().filter(|_| has_violation).and_then(|leader| sim.node(leader));
        let Some(shop) = newest_shop(sim).or_else(|| Some(of_leader()?.shop())) else { return };
        for client in sim.clients().iter().take(DETAILED_CLIENTS_MAX) {
            // A lesson's ending is about what has happened to the account, whether or not its owner knows.
            let is_unsure = client.requests.last().is_some_and(|it| it.answer == Some(Answer::Unknown));
            let waits = client.requests.iter().any(|it| it.waiting.is_some()) || is_unsure && !self.is_lesson;
            let is_harmed = self.harmed.contains(&client.id);
            let account = shop.accounts().get(&client.id.owner()).filter(|_| !waits || is_harmed);
            if let Some(account) = account {
                self.client_accounts.insert(client.id, super::client_account(account, is_harmed));
            }
        }
    }

    fn headline_for_cause(&mut self, sim: &Sim, cause: &Cause) -> Option<HeadlineKind> {
        match cause {
            Cause::Lost { message, .. } => match (message.from, message.to) {
                (Endpoint::Client(client), Endpoint::Server(server)) => {
                    Some(HeadlineKind::RequestLost { client, server })
                }
                (_, Endpoint::Client(client)) if message.kind == MessageKind::Answer => {
                    let is_unacknowledged = !self.newest_sale(client)?.is_acknowledged;
                    is_unacknowledged.then_some(HeadlineKind::ReplyLost { client })
                }
                _ => None,
            },
            Cause::Command(Command::Retry { .. }) => {
                self.requests_repeated += 1;
                None
            }
            Cause::Command(Command::CrashLeader) => Some(self.on_crash(sim, self.leader?)),
            Cause::Command(Command::Crash { server }) => Some(self.on_crash(sim, *server)),
            Cause::Command(Command::Restart { server }) => {
                sim.node(*server).map(|_| HeadlineKind::Back { server: *server })
            }
            _ => None,
        }
    }

    fn on_crash(&mut self, sim: &Sim, server: ServerId) -> HeadlineKind {
        let has_led = self.leader == Some(server);
        self.leaders_crashed += u32::from(has_led);
        match sim::stuck(sim) {
            Some(why @ Stuck::FewRunning { .. }) => HeadlineKind::Stuck(why),
            None if has_led => HeadlineKind::LeaderCrashed { server },
            _ => HeadlineKind::Crashed { server },
        }
    }

    fn headline_for_detail(&mut self, sim: &Sim, cause: &Cause, detail: &Detail) -> Option<HeadlineKind> {
        match *detail {
            Detail::Noted { server, ref note } => self.headline_for_note(sim, server, note),
            Detail::Asked { client, number: RequestNumber(number), server, .. } => match cause {
                Cause::Command(Command::Burst { .. }) => None,
                Cause::Command(Command::Buy { .. } | Command::Sell { .. } | Command::RetryAsNew { .. }) => {
                    Some(HeadlineKind::Sends { client, number, server })
                }
                _ => Some(HeadlineKind::Retries { client, number, server }),
            },
            Detail::Learned { client, answer: Answer::Unknown, from: None, .. } => {
                Some(HeadlineKind::NoAnswer { client })
            }
            Detail::Learned { client, number, trade, answer: Answer::Outcome(Outcome::Done), .. } => {
                let Trade::Buy(goods) = trade else { return None };
                self.on_acknowledged(sim, (client, number), goods)
            }
            _ => None,
        }
    }

    /// Handles a client receiving the acknowledgment of a purchase.
    fn on_acknowledged(&mut self, sim: &Sim, id: OrderId, goods: Goods) -> Option<HeadlineKind> {
        let (client, _) = id;
        let was_acknowledged =
            std::mem::replace(&mut self.orders.entry(id).or_default().is_acknowledged, true);
        if !was_acknowledged && newest_shop(sim).is_none() {
            self.apply_reply_to_account(sim, client, goods);
        }
        let is_repeated = self.sale(id)?.is_repeated;
        let is_lost = sim.leaders().any(|(leader, _)| self.is_lost(sim, leader, id));
        let order = self.orders.get_mut(&id)?;
        order.is_lost |= is_lost;
        self.harmed.extend(is_lost.then_some(client));
        let is_cheolsus_sword = client == ClientId::of_customer(1) && goods.item == Item::LegendarySword;
        let headlines = [
            (is_lost, HeadlineKind::SaleLost { client }),
            (order.is_paid_twice, HeadlineKind::PaidTwice { client }),
            (is_repeated, HeadlineKind::ChargedOnce { client }),
            (is_cheolsus_sword, HeadlineKind::Served { client }),
        ];
        headlines.into_iter().find_map(|(applies, headline)| applies.then_some(headline))
    }

    /// Updates the displayed account from the reply alone, for when no leader has an authoritative
    /// state.
    fn apply_reply_to_account(&mut self, sim: &Sim, client: ClientId, goods: Goods) {
        let displayed =
            self.client_accounts.get_or_insert_with(client, || super::initial_account(sim, client));
        displayed.money -= sim.options().prices.of(goods.item) * i64::from(goods.count);
        *displayed.items.entry(goods.item).or_default() += i64::from(goods.count);
    }

    fn headline_for_note(&mut self, sim: &Sim, server: ServerId, note: &Note) -> Option<HeadlineKind> {
        match note {
            Note::Appends { first, last } if sim.leaders().any(|(leader, _)| leader == server) => {
                let log = sim.node(server)?.log();
                let mut new = (first.0..=last.0).filter_map(|index| log.get(Index(index)));
                new.any(|entry| purchase_of(entry).is_some())
                    .then_some(HeadlineKind::Copying { leader: server })
            }
            Note::Applies { entry, outcome: Some(Outcome::Done), duplicate } => {
                self.on_applied(sim, server, entry, *duplicate)
            }
            Note::AnswersFromCache { client, number } => {
                if let Some(sale) = self.sale_mut((*client, *number)) {
                    sale.is_repeated = true;
                }
                Some(HeadlineKind::FromCache { server, client: *client, number: number.0 })
            }
            Note::Redirects { client, leader } => Some(match *leader {
                Some(leader) => HeadlineKind::Redirected { client: *client, server, leader },
                None => HeadlineKind::TurnedAway { client: *client, server },
            }),
            Note::OverwritesInPlace { client, number, step: 1 } => {
                if let Some(sale) = self.sale_mut((*client, *number)) {
                    sale.is_charged = true;
                }
                None
            }
            Note::Recovers { .. } if sim.keeps_only_accounts() => {
                for order in self.orders.values_mut() {
                    order.sale.take_if(|sale| !sale.is_charged);
                }
                None
            }
            Note::Campaigns { .. } => Some(HeadlineKind::Campaign { server }),
            Note::StartsPreVote => Some(HeadlineKind::PreVote { server }),
            // Late votes can elect a server when there is, or was, a newer leader.
            Note::Leads { term, .. } if sim.leader() != Some(server) || self.has_sales_after(*term) => {
                Some(HeadlineKind::OldLeader { server })
            }
            Note::Leads { .. } => Some(match self.record_losses(sim, server) {
                Some(client) => HeadlineKind::SaleLost { client },
                None => HeadlineKind::Elected { leader: server },
            }),
            _ => None,
        }
    }

    /// Handles a server applying a purchase. The leader is usually the first to do so.
    fn on_applied(
        &mut self,
        sim: &Sim,
        server: ServerId,
        entry: &Entry,
        duplicate: bool,
    ) -> Option<HeadlineKind> {
        let order = purchase_of(entry)?;
        let node = sim.node(server)?;
        // If this server lacks the recorded entry, the earlier sale was lost and this counts as a new
        // one.
        let Some(known) = self.sale_mut(order).filter(|known| retains_entry(sim, server, known.entry)) else {
            let have = node.holders(entry.id.index).max(1);
            self.orders.entry(order).or_default().sale = Some(Sale {
                entry: entry.id,
                term: node.term(),
                confirmed: have,
                is_repeated: false,
                is_charged: false,
            });
            return state::sale(sim, server, entry.id.index);
        };
        known.is_repeated |= duplicate;
        let is_second = !duplicate && known.entry != entry.id;
        let (client, RequestNumber(number)) = order;
        let is_paid_twice = &mut self.orders.entry(order).or_default().is_paid_twice;
        if is_second && !std::mem::replace(is_paid_twice, true) {
            self.harmed.insert(order.0);
            return Some(HeadlineKind::PaidTwice { client });
        }
        // Followers also find the second copy in their caches, but they answer nobody.
        (duplicate && sim.leader() == Some(server)).then_some(HeadlineKind::FromCache {
            server,
            client,
            number,
        })
    }

    fn has_sales_after(&self, term: Term) -> bool {
        let mut sales = self.orders.values().filter_map(|order| order.sale.as_ref());
        sales.any(|sale| sale.term > term)
    }

    /// Marks the acknowledged purchases that a new leader lacks as lost. Returns one affected client.
    fn record_losses(&mut self, sim: &Sim, leader: ServerId) -> Option<ClientId> {
        let acknowledged = self.orders.iter().filter(|(_, order)| order.is_acknowledged).map(|(id, _)| *id);
        let lost: Vec<OrderId> = acknowledged.filter(|id| self.is_lost(sim, leader, *id)).collect();
        for id in &lost {
            self.orders.entry(*id).or_default().is_lost = true;
            self.harmed.insert(id.0);
        }
        lost.first().map(|(client, _)| *client)
    }

    /// Whether a leader lacks a purchase that an earlier leader applied or acknowledged.
    fn is_lost(&self, sim: &Sim, leader: ServerId, order: OrderId) -> bool {
        match self.sale(order) {
            Some(sale) => {
                let is_later = sim.node(leader).is_some_and(|node| sale.term < node.term());
                is_later && !has_entry_or_request(sim, leader, sale.entry, order)
            }
            // A wrong rule lets the leader say "done" before any server has applied the entry.
            None => !has_request(sim, leader, order),
        }
    }
}

/// The authoritative accounts: those of the newest leader or, in lessons 1 and 2, of a machine. `None`
/// if any server may accept writes, if two servers won the same election, or if the leader has not yet
/// applied an entry of its own term and so may still be missing its predecessor's sales.
pub(crate) fn newest_shop(sim: &Sim) -> Option<&Shop> {
    if sim.rules().writes == Writes::AnyServer {
        return None;
    }
    let newest = sim.leaders().map(|(_, node)| node.term()).max();
    if sim.leaders().filter(|(_, node)| Some(node.term()) == newest).count() > 1 {
        return None;
    }
    let Some(leader) = sim.leader() else {
        return super::machine_shops(sim).last().map(|(_, shop)| shop);
    };
    let node = sim.node(leader)?;
    let applied = node.log().id_at(node.last_applied())?;
    (applied.term == node.term()).then(|| node.shop())
}

/// The request ID of an entry, if the entry is a purchase.
pub(super) fn purchase_of(entry: &Entry) -> Option<OrderId> {
    match entry.payload {
        Payload::Request { client, number, trade: Trade::Buy(_), .. } => Some((client, number)),
        _ => None,
    }
}

/// A single server holds no real elections, and those of a stuck cluster lead nowhere. A pre-vote does not
/// interrupt one that is under way.
fn is_worth_telling(sim: &Sim, kind: &HeadlineKind) -> bool {
    use HeadlineKind::{Back, Campaign, Copying, Elected, PreVote, SplitVote};
    let has_peers = sim.options().servers > 1;
    let is_pre_vote_of_another = |server, flight: &Flight| match flight.content.kind() {
        MessageKind::PreVote => flight.from != Endpoint::Server(server),
        MessageKind::PreVoteAnswer => flight.to != Endpoint::Server(server),
        _ => false,
    };
    match *kind {
        PreVote { server } if sim.network().flights().any(|(_, one)| is_pre_vote_of_another(server, one)) => {
            false
        }
        PreVote { .. } | Campaign { .. } | SplitVote | Back { .. } => has_peers && sim::stuck(sim).is_none(),
        Copying { .. } | Elected { .. } => has_peers,
        _ => true,
    }
}
