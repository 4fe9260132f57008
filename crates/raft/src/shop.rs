//! The item shop of an online game. It is the replicated state machine: each server has its own copy.
//! [`Shop::apply`] is deterministic, so servers that apply the same requests in the same order have the
//! same accounts.
//!
//! The shop has an account, just like each customer. Money and goods only move between accounts, so
//! their totals never change. No balance may fall below zero, but amounts are signed so that an
//! overdraft under a wrong rule is visible.

use std::collections::BTreeMap;
use std::fmt;

use model::rules::Rules;
use model::shop::{Item, Owner, Prices};
use model::sorted::SortedMap;
use serde::{Deserialize, Serialize};

use super::decisions::{MayBuy, ask};
use crate::decisions::inputs::{Customer, Stock};

/// The money and the items of one owner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Account {
    /// In won.
    pub money: i64,
    /// The quantity of each item. Items that this owner has never had are missing.
    pub items: SortedMap<Item, i64>,
}

impl Account {
    pub fn count(&self, item: Item) -> i64 {
        self.items.get(&item).copied().unwrap_or(0)
    }

    /// The quantity of each item, zeros included.
    pub fn counts(&self) -> BTreeMap<Item, i64> {
        // Collecting into a `BTreeMap` would add a sort to the download.
        let mut counts = BTreeMap::new();
        counts.extend(Item::ALL.map(|item| (item, self.count(item))));
        counts
    }
}

/// A request of a customer. It is applied completely or not at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Trade {
    /// Pay the shop and get the goods.
    Buy(Goods),
    /// Give the goods back and get the money.
    Sell(Goods),
}

impl Trade {
    /// The seller, the buyer and the goods.
    const fn sides(self, customer: Owner) -> (Owner, Owner, Goods) {
        match self {
            Trade::Buy(goods) => (Owner::Shop, customer, goods),
            Trade::Sell(goods) => (customer, Owner::Shop, goods),
        }
    }
}

/// An item and a quantity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Goods {
    pub item: Item,
    /// At least 1.
    pub count: u32,
}

/// The outcome of a trade. Only `Done` changes anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    Done,
    NotEnoughMoney,
    /// The shop has too few of the item in stock.
    SoldOut,
    /// The customer wants to sell something that they do not own.
    NotYours,
}

/// All accounts, and the prices.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shop {
    accounts: SortedMap<Owner, Account>,
    prices: Prices,
}

impl Shop {
    /// The initial state. Each of the `customers` has `money` won, and the shop has `stock` of each
    /// item.
    pub fn open(customers: u8, money: u64, stock: u64) -> Shop {
        let (money, stock) = (money as i64, stock as i64);
        let mut accounts: SortedMap<Owner, Account> = (1..=customers)
            .map(|number| (Owner::Customer(number), Account { money, ..Account::default() }))
            .collect();
        let items = SortedMap::from_iter(Item::ALL.map(|item| (item, stock)));
        accounts.insert(Owner::Shop, Account { money: 0, items });
        Shop { accounts, prices: Prices::default() }
    }

    pub fn with_prices(self, prices: Prices) -> Shop {
        Shop { prices, ..self }
    }

    /// All accounts, those of the customers first.
    pub fn accounts(&self) -> &SortedMap<Owner, Account> {
        &self.accounts
    }

    /// Replaces the given accounts and leaves all others as they are.
    pub(crate) fn overwrite(&mut self, accounts: SortedMap<Owner, Account>) {
        self.accounts.extend(accounts);
    }

    /// Whether any account has a negative amount of money or of an item.
    pub fn is_overdrawn(&self) -> bool {
        let overdrawn =
            |account: &Account| account.money < 0 || account.items.values().any(|count| *count < 0);
        self.accounts.values().any(overdrawn)
    }

    /// Applies a trade of this customer, or refuses it, under the right rules.
    pub fn apply(&mut self, customer: Owner, trade: Trade) -> Outcome {
        let outcome = self.check(customer, trade, &Rules::default());
        if outcome == Outcome::Done {
            self.transfer(customer, trade);
        }
        outcome
    }

    /// The outcome that a trade would have. When a customer sells, the shop is the buyer.
    pub fn check(&self, customer: Owner, trade: Trade, rules: &Rules) -> Outcome {
        let (seller, buyer, goods) = trade.sides(customer);
        let account = |owner| self.accounts.get(&owner);
        let money = account(buyer).map_or(0, |account| account.money);
        let stock = account(seller).map_or(0, |account| account.count(goods.item)) / i64::from(goods.count);
        match (ask(rules, MayBuy(Customer { money }, self.price(goods), Stock { stock })), seller) {
            (true, _) => Outcome::Done,
            _ if stock > 0 => Outcome::NotEnoughMoney,
            (_, Owner::Shop) => Outcome::SoldOut,
            _ => Outcome::NotYours,
        }
    }

    /// Moves money and goods without any check. Call [`Shop::check`] first. If other trades are
    /// applied between the two, accounts can fall below zero (the wrong rule `queue=many-writers`).
    pub fn transfer(&mut self, customer: Owner, trade: Trade) {
        let (seller, buyer, goods) = trade.sides(customer);
        let (count, price) = (i64::from(goods.count), self.price(goods));
        let from = self.account(seller);
        from.money += price;
        *from.items.get_or_default(goods.item) -= count;
        let to = self.account(buyer);
        to.money -= price;
        *to.items.get_or_default(goods.item) += count;
    }

    pub fn price(&self, goods: Goods) -> i64 {
        self.prices.of(goods.item) * i64::from(goods.count)
    }

    fn account(&mut self, owner: Owner) -> &mut Account {
        self.accounts.get_or_default(owner)
    }
}

impl fmt::Display for Trade {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (verb, goods) = match self {
            Trade::Buy(goods) => ("buy", goods),
            Trade::Sell(goods) => ("sell", goods),
        };
        write!(f, "{verb} {} {}", goods.count, goods.item.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHEOLSU: Owner = Owner::Customer(1);

    fn sword(count: u32) -> Goods {
        Goods { item: Item::LegendarySword, count }
    }

    #[test]
    fn a_purchase_moves_money_and_goods() {
        let mut shop = Shop::open(2, 100_000, 100);
        assert_eq!(shop.apply(CHEOLSU, Trade::Buy(sword(2))), Outcome::Done);
        assert_eq!(shop.accounts()[&CHEOLSU].money, 80_000);
        assert_eq!(shop.accounts()[&CHEOLSU].count(Item::LegendarySword), 2);
        assert_eq!(shop.accounts()[&Owner::Shop].money, 20_000);
        assert_eq!(shop.accounts()[&Owner::Shop].count(Item::LegendarySword), 98);
    }

    #[test]
    fn a_refusal_changes_nothing() {
        let mut shop = Shop::open(1, 10_000, 1);
        for (trade, refusal) in
            [(Trade::Buy(sword(2)), Outcome::SoldOut), (Trade::Sell(sword(1)), Outcome::NotYours)]
        {
            let before = shop.clone();
            assert_eq!(shop.apply(CHEOLSU, trade), refusal);
            assert_eq!(shop.accounts()[&Owner::Shop], before.accounts()[&Owner::Shop]);
            assert_eq!(shop.accounts()[&CHEOLSU].money, 10_000);
        }
        assert_eq!(shop.apply(CHEOLSU, Trade::Buy(sword(1))), Outcome::Done);
        let shield = Goods { item: Item::MagicShield, count: 1 };
        assert_eq!(shop.apply(CHEOLSU, Trade::Buy(shield)), Outcome::NotEnoughMoney);
    }

    #[test]
    fn the_shop_charges_its_own_prices() {
        let expensive = Prices { shield: 10_000, ..Prices::default() };
        let shield = Trade::Buy(Goods { item: Item::MagicShield, count: 1 });
        for (prices, outcome, left) in
            [(Prices::default(), Outcome::Done, 4_999), (expensive, Outcome::NotEnoughMoney, 9_999)]
        {
            let mut shop = Shop::open(1, 9_999, 1).with_prices(prices);
            assert_eq!(shop.apply(CHEOLSU, shield), outcome);
            assert_eq!(shop.accounts()[&CHEOLSU].money, left);
        }
    }

    #[test]
    fn a_transfer_without_a_new_check_can_overdraw_accounts() {
        let mut shop = Shop::open(1, 10_000, 1);
        let trade = Trade::Buy(sword(1));
        let check = || shop.check(CHEOLSU, trade, &Rules::default());
        assert_eq!([check(), check()], [Outcome::Done; 2]);
        shop.transfer(CHEOLSU, trade);
        shop.transfer(CHEOLSU, trade);
        let account =
            |owner| (shop.accounts()[&owner].money, shop.accounts()[&owner].count(Item::LegendarySword));
        assert_eq!((account(CHEOLSU), account(Owner::Shop)), ((-10_000, 2), (20_000, -1)));
    }

    #[test]
    fn money_and_goods_are_conserved() {
        let mut shop = Shop::open(2, 100_000, 5);
        for step in 0..200u32 {
            let goods = Goods { item: Item::ALL[(step % 2) as usize], count: 1 + step % 3 };
            let trade = if step % 5 < 3 { Trade::Buy(goods) } else { Trade::Sell(goods) };
            shop.apply(Owner::Customer(1 + (step % 2) as u8), trade);
            let money: i64 = shop.accounts().values().map(|account| account.money).sum();
            let swords: i64 =
                shop.accounts().values().map(|account| account.count(Item::LegendarySword)).sum();
            assert_eq!((money, swords), (200_000, 5));
        }
    }
}
