//! The home page's four buttons.

use player::Action;

use super::hands::{BUY, CRASH};
use super::random_input::RETRY;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Button {
    Crash,
    Retry,
    Buy,
    Back,
}

use Button::{Back, Buy, Crash, Retry};

impl Button {
    pub fn action(self) -> Action {
        match self {
            Crash => CRASH,
            Retry => Action::Command(RETRY),
            Buy => BUY,
            Back => Action::BringBack,
        }
    }
}

/// Every sequence of this length in which a server is brought back only after a crash.
pub fn sequences(length: usize) -> Vec<Vec<Button>> {
    if length == 0 {
        return vec![Vec::new()];
    }
    let mut longer = Vec::new();
    for earlier in sequences(length - 1) {
        let count = |button| earlier.iter().filter(|it| **it == button).count();
        for next in [Crash, Retry, Buy, Back] {
            if next != Back || count(Crash) > count(Back) {
                longer.push([&earlier[..], &[next]].concat());
            }
        }
    }
    longer
}
