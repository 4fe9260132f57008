//! The vocabulary of the example application, a game's item shop: items, prices and account owners. The
//! state machine that uses them is in `crates/raft/src/shop.rs`.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Item {
    /// 전설의 검 in Korean.
    LegendarySword,
    /// 마법의 방패 in Korean.
    MagicShield,
}

impl Item {
    /// In the order in which the page offers them.
    pub const ALL: [Item; 2] = [Item::LegendarySword, Item::MagicShield];

    /// The name used in URLs, host messages and text keys.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}

impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Item {
    type Err = String;

    fn from_str(text: &str) -> Result<Item, String> {
        let found = Item::ALL.into_iter().find(|item| item.name() == text);
        found.ok_or_else(|| {
            format!("there is no `{text}`, only `{}`", Item::ALL.map(Item::name).join("` or `"))
        })
    }
}

/// The price of each item in won. The shop buys items back at the same price.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Prices {
    pub sword: i64,
    pub shield: i64,
}

impl Default for Prices {
    fn default() -> Prices {
        Prices { sword: 10_000, shield: 5_000 }
    }
}

impl Prices {
    pub const fn of(self, item: Item) -> i64 {
        match item {
            Item::LegendarySword => self.sword,
            Item::MagicShield => self.shield,
        }
    }
}

/// The subject of a customer's read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ReadTarget {
    /// The customer's own account.
    #[default]
    Account,
    /// The shop's stock, which all customers share.
    Stock,
}

impl ReadTarget {
    /// The owner of the account that `customer` reads.
    pub const fn owner(self, customer: Owner) -> Owner {
        match self {
            ReadTarget::Account => customer,
            ReadTarget::Stock => Owner::Shop,
        }
    }
}

/// The owner of an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Owner {
    /// Counted from 1. The first two are Cheolsu and Yeonghui.
    Customer(u8),
    Shop,
}

impl Owner {
    /// The name used in host messages: `Cheolsu`, `Yeonghui`, `customer-3`, …, `shop`.
    pub fn name(self) -> String {
        match self {
            Owner::Customer(1) => "Cheolsu".to_string(),
            Owner::Customer(2) => "Yeonghui".to_string(),
            Owner::Customer(number) => format!("customer-{number}"),
            Owner::Shop => "shop".to_string(),
        }
    }
}
