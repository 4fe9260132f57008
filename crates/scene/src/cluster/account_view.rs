//! The result of a customer's latest read of the account or the stock, and whether it is now stale.

use model::frame::{self, Frame};
use model::ids::ServerId;
use model::shop::{Item, ReadTarget};

use crate::queries::newest;

/// The result of a customer's read.
#[derive(Clone, Debug, PartialEq)]
pub struct ViewShape {
    /// The server that answered.
    pub server: ServerId,
    /// The balance, in won.
    pub money: i64,
    /// The number of swords in the shop, if the customer has read the stock instead of the account.
    pub swords_in_stock: Option<i64>,
    /// The view is stale: the most up-to-date server has a different balance or other items.
    pub is_stale: bool,
}

pub(super) fn view_shape(frame: &Frame, client: &frame::Client) -> Option<ViewShape> {
    let is_stock = client.last_read == ReadTarget::Stock;
    let view = if is_stock { &client.last_stock } else { &client.last_view }.as_ref()?;
    let owner = client.last_read.owner(client.id.owner()).name();
    let swords_in_stock = view.items.get(&Item::LegendarySword).copied().filter(|_| is_stock);
    let newest = newest(frame);
    let now = frame.accounts.iter().find(|account| account.owner == owner && Some(account.server) == newest);
    let is_stale = now.is_some_and(|now| (now.money, &now.items) != (view.money, &view.items));
    Some(ViewShape { server: view.server, money: view.money, swords_in_stock, is_stale })
}
