//! The checkers' own statement of when a trade succeeds, so that they need not trust the servers' `may_buy`.

use model::shop::Owner;
use raft::shop::{Outcome, Shop, Trade};

/// A trade succeeds unless it would overdraw the seller's goods or the buyer's money.
pub fn trade_outcome(shop: &Shop, customer: Owner, trade: Trade) -> Outcome {
    let (seller, buyer, goods, shortage) = match trade {
        Trade::Buy(goods) => (Owner::Shop, customer, goods, Outcome::SoldOut),
        Trade::Sell(goods) => (customer, Owner::Shop, goods, Outcome::NotYours),
    };
    let mut after = shop.clone();
    after.transfer(customer, trade);
    if after.accounts()[&seller].count(goods.item) < 0 {
        shortage
    } else if after.accounts()[&buyer].money < 0 {
        Outcome::NotEnoughMoney
    } else {
        Outcome::Done
    }
}
