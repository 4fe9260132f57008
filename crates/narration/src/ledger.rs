//! Keeps track of each purchase, the score and the account that each customer sees.
//!
//! Like the promise checkers, it observes the cluster from outside. It reports a sale when the leader
//! commits it, not when some number of servers has it on disk. It reports that nothing was lost only
//! after checking every acknowledged purchase.

use model::command::Command;
use model::frame::{ClientAccount, DETAILED_CLIENTS_MAX, OperationPair, RequestTimeline, Score};
use model::ids::{ClientId, RequestNumber, ServerId, Term};
use model::rules::Writes;
use model::sorted::{SortedMap, SortedSet};

use super::books::BooksTracker;
use super::operations::OperationTracker;
use super::steps::state;
use raft::shop::{Goods, Shop, Trade};
use raft::{Entry, Node, Note, Payload};
use simulation::order_tracker::{self, Order, OrderId, Orders, Sale};
use simulation::promise::{has_entry_or_request, has_request, retains_entry};
use simulation::sim::{Answer, Cause, Client, Detail, Sim, TraceEvent};

/// What applying or acknowledging a purchase means for the customer's money.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Charge {
    First,
    Second,
    /// A retry was answered from the reply cache.
    Cached,
    /// The leader no longer has the purchase.
    Lost,
}

/// [`super::fact::of`] passes every event to it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    orders: Orders,
    operations: OperationTracker,
    /// Each account as displayed to its customer.
    client_accounts: SortedMap<ClientId, ClientAccount>,
    /// Each customer's newest request at the time when the displayed account was last copied from the shop.
    displayed_upto: SortedMap<ClientId, RequestNumber>,
    pub(super) books: BooksTracker,
    /// The customers who have lost a purchase or paid twice.
    harmed: SortedSet<ClientId>,
    leaders_crashed: u32,
    requests_repeated: u32,
    /// The servers that led before the current event, and the newest of them.
    pub(super) leaders: Vec<ServerId>,
    pub(super) leader: Option<ServerId>,
    is_split: bool,
    is_lesson: bool,
}

impl Ledger {
    pub fn new(is_lesson: bool) -> Ledger {
        Ledger { is_lesson, ..Ledger::default() }
    }

    /// Each account as displayed to its customer. A customer appears only after the first update from
    /// the shop.
    pub(crate) fn client_accounts(&self) -> &SortedMap<ClientId, ClientAccount> {
        &self.client_accounts
    }

    /// The trades that may have changed a customer's account, although the displayed one does not include them.
    pub(crate) fn open_trades(&self, client: &Client) -> Vec<Trade> {
        let displayed_upto = self.displayed_upto.get(&client.id).copied();
        let mut trades = Vec::new();
        for request in client.requests.iter().filter(|request| Some(request.number) > displayed_upto) {
            let is_acknowledged =
                self.order((client.id, request.number)).is_some_and(|order| order.is_acknowledged);
            let is_open = request.waiting.is_some() || request.answer == Some(Answer::Unknown);
            if is_open && !is_acknowledged {
                trades.push(request.trade);
            }
        }
        trades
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
    pub(crate) fn is_repeated(&self, client: ClientId, number: RequestNumber) -> bool {
        self.sale((client, number)).is_some_and(|sale| sale.is_repeated)
    }

    /// When a request was accepted and committed. Empty if no leader has accepted it.
    pub fn timeline(&self, client: ClientId, number: RequestNumber) -> RequestTimeline {
        self.orders.get(&(client, number)).map(|order| order.timeline).unwrap_or_default()
    }

    /// How many servers were known to hold a client's latest purchase when it was applied.
    pub fn confirmed(&self, client: ClientId) -> Option<u8> {
        self.newest_sale(client)?.1.sale.as_ref().map(|sale| sale.confirmed)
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

    pub(super) fn newest_sale(&self, client: ClientId) -> Option<(RequestNumber, &Order)> {
        self.orders_of(client).rfind(|(_, order)| order.sale.is_some())
    }

    /// Whether this very entry has made a sale. A retry may have left other copies of the same order.
    pub(super) fn is_sold(&self, entry: &model::frame::Entry) -> bool {
        let id = entry.client.zip(entry.number.map(RequestNumber));
        let Some(order) = id.and_then(|id| self.order(id)) else { return false };
        let is_this = |sale: &Sale| (sale.entry.index.0, sale.entry.term.0) == (entry.index, entry.term);
        order.is_lost || order.sale.as_ref().map_or(order.is_acknowledged, is_this)
    }

    fn orders_of(&self, client: ClientId) -> impl DoubleEndedIterator<Item = (RequestNumber, &Order)> {
        let of = self.orders.range((client, RequestNumber(0))..=(client, RequestNumber(u64::MAX)));
        of.map(|(id, order)| (id.1, order))
    }

    /// Whether the client has an acknowledged purchase that no server has applied.
    pub(crate) fn has_unapplied_acknowledgment(&self, client: ClientId) -> bool {
        self.orders_of(client).any(|(_, order)| order.is_acknowledged && order.sale.is_none())
    }

    pub(super) fn begin(&mut self, sim: &Sim, event: &TraceEvent) {
        order_tracker::record_times(&mut self.orders, event);
        order_tracker::record_balances(&mut self.orders, sim, event);
        self.operations.see(event);
        self.books.see(sim, event);
        self.requests_repeated += u32::from(matches!(event.cause, Cause::Command(Command::Retry { .. })));
    }

    pub(super) fn end(&mut self, sim: &Sim, event: &TraceEvent, has_violation: bool) {
        self.leader = sim.leader();
        self.leaders.clear();
        self.leaders.extend(sim.leaders().map(|(id, _)| id));
        for client in self.harmed.iter() {
            if let Some(displayed) = self.client_accounts.get_mut(client) {
                displayed.has_violation = true;
            }
        }
        self.refresh_accounts(sim, event, has_violation);
    }

    /// Whether the current event has split the vote.
    pub(super) fn finds_split_vote(&mut self, sim: &Sim) -> bool {
        !std::mem::replace(&mut self.is_split, sim.leader().is_none() && state::is_split(sim))
            && self.is_split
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
        let leader = if has_violation { self.leader_after_loss(sim) } else { None };
        let Some(shop) = newest_shop(sim).or(leader.map(Node::shop)) else { return };
        for client in sim.clients().iter().take(DETAILED_CLIENTS_MAX) {
            // A lesson's ending is about what has happened to the account, whether or not its owner knows.
            let is_unsure = client.requests.last().is_some_and(|it| it.answer == Some(Answer::Unknown));
            let waits = client.requests.iter().any(|it| it.waiting.is_some()) || is_unsure && !self.is_lesson;
            let is_harmed = self.harmed.contains(&client.id);
            let account = shop.accounts().get(&client.id.owner()).filter(|_| !waits || is_harmed);
            if let Some(account) = account {
                self.client_accounts.insert(client.id, super::client_account(account, is_harmed));
                if let Some(newest) = client.requests.last() {
                    self.displayed_upto.insert(client.id, newest.number);
                }
            }
        }
    }

    /// The newest leader. Of two winners of one term, it is the one that lacks a confirmed purchase.
    fn leader_after_loss<'s>(&self, sim: &'s Sim) -> Option<&'s Node> {
        let lacks_purchase =
            |leader| self.orders.iter().any(|(id, order)| order.is_lost && self.is_lost(sim, leader, *id));
        sim.leaders().max_by_key(|(id, node)| (node.term(), lacks_purchase(*id))).map(|(_, node)| node)
    }

    /// Returns whether the server was the leader.
    pub(super) fn count_crash(&mut self, server: ServerId) -> bool {
        let has_led = self.leader == Some(server);
        self.leaders_crashed += u32::from(has_led);
        has_led
    }

    /// Handles a client receiving the acknowledgment of a purchase.
    pub(super) fn acknowledge(&mut self, sim: &Sim, id: OrderId, goods: Goods) -> Option<Charge> {
        let (client, _) = id;
        let was_acknowledged =
            std::mem::replace(&mut self.orders.entry(id).or_default().is_acknowledged, true);
        if !was_acknowledged {
            self.apply_reply_to_account(sim, client, goods);
        }
        let is_repeated = self.sale(id)?.is_repeated;
        let is_lost = sim.leaders().any(|(leader, _)| self.is_lost(sim, leader, id));
        let order = self.orders.get_mut(&id)?;
        order.is_lost |= is_lost;
        self.harmed.extend(is_lost.then_some(client));
        let charges =
            [(is_lost, Charge::Lost), (order.is_paid_twice, Charge::Second), (is_repeated, Charge::Cached)];
        charges.into_iter().find_map(|(applies, charge)| applies.then_some(charge))
    }

    /// Updates the displayed account from the reply alone, for when no leader has an authoritative
    /// state, or the client still waits for another reply.
    fn apply_reply_to_account(&mut self, sim: &Sim, client: ClientId, goods: Goods) {
        let displayed =
            self.client_accounts.get_or_insert_with(client, || super::initial_account(sim, client));
        // A late reply may confirm a purchase that is displayed already.
        let count = displayed.items.get(&goods.item).copied().unwrap_or(0);
        let actual = newest_shop(sim).and_then(|shop| shop.accounts().get(&client.owner()));
        if actual.is_some_and(|actual| actual.count(goods.item) <= count) {
            return;
        }
        // The money may come from selling an item, which only the next refresh displays.
        if actual.is_some() && has_asked_to_sell(sim, client) {
            return;
        }
        displayed.money -= sim.options().prices.of(goods.item) * i64::from(goods.count);
        *displayed.items.entry(goods.item).or_default() += i64::from(goods.count);
    }

    pub(super) fn see_note(&mut self, sim: &Sim, note: &Note) {
        match *note {
            Note::AnswersFromCache { client, number } if let Some(sale) = self.sale_mut((client, number)) => {
                sale.is_repeated = true
            }
            Note::OverwritesInPlace { client, number, step: 1 }
                if let Some(sale) = self.sale_mut((client, number)) =>
            {
                sale.is_charged = true
            }
            Note::Recovers { .. } if sim.keeps_only_accounts() => {
                for order in self.orders.values_mut() {
                    order.sale.take_if(|sale| !sale.is_charged);
                }
            }
            _ => {}
        }
    }

    /// Handles a server applying a purchase. The leader is usually the first to do so.
    pub(super) fn apply(
        &mut self,
        sim: &Sim,
        server: ServerId,
        entry: &Entry,
        duplicate: bool,
    ) -> Option<Charge> {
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
            return Some(Charge::First);
        };
        known.is_repeated |= duplicate;
        let is_second = !duplicate && known.entry != entry.id;
        let is_paid_twice = &mut self.orders.entry(order).or_default().is_paid_twice;
        if is_second && !std::mem::replace(is_paid_twice, true) {
            self.harmed.insert(order.0);
            return Some(Charge::Second);
        }
        duplicate.then_some(Charge::Cached)
    }

    pub(super) fn has_sales_after(&self, term: Term) -> bool {
        let mut sales = self.orders.values().filter_map(|order| order.sale.as_ref());
        sales.any(|sale| sale.term > term)
    }

    /// Marks the acknowledged purchases that a new leader lacks as lost. Returns one of them.
    pub(super) fn record_losses(&mut self, sim: &Sim, leader: ServerId) -> Option<OrderId> {
        let acknowledged = self.orders.iter().filter(|(_, order)| order.is_acknowledged).map(|(id, _)| *id);
        let lost: Vec<OrderId> = acknowledged.filter(|id| self.is_lost(sim, leader, *id)).collect();
        for id in &lost {
            self.orders.entry(*id).or_default().is_lost = true;
            self.harmed.insert(id.0);
        }
        lost.first().copied()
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

pub(super) fn has_asked_to_sell(sim: &Sim, client: ClientId) -> bool {
    let mut requests = sim.clients().iter().filter(|it| it.id == client).flat_map(|it| &it.requests);
    requests.any(|request| matches!(request.trade, Trade::Sell(_)))
}

/// The authoritative accounts: those of the newest leader or, in lessons 1 and 2, of a machine. `None`
/// if any server may accept writes, if two servers won the same election, or if the leader has not yet
/// applied an entry of its own term and so may still be missing its predecessor's sales.
pub fn newest_shop(sim: &Sim) -> Option<&Shop> {
    if sim.rules().writes == Writes::AnyServer {
        return None;
    }
    let newest = sim.leaders().map(|(_, node)| node.term()).max();
    if sim.leaders().filter(|(_, node)| Some(node.term()) == newest).count() > 1 {
        return None;
    }
    let Some(leader) = sim.leader() else {
        return super::machines::shops(sim).last().map(|(_, shop)| shop);
    };
    let node = sim.node(leader)?;
    let applied = node.log().id_at(node.last_applied())?;
    (applied.term == node.term()).then(|| node.shop())
}

/// The request ID of an entry, if the entry is a purchase.
pub fn purchase_of(entry: &Entry) -> Option<OrderId> {
    match entry.payload {
        Payload::Request { client, number, trade: Trade::Buy(_), .. } => Some((client, number)),
        _ => None,
    }
}
