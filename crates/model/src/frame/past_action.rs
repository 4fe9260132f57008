//! A command of the run with what it has acted on, for the list "Your actions".

use serde::{Deserialize, Serialize};

use crate::command::Timed;
use crate::ids::{Endpoint, ServerId};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastAction {
    pub event_number: u64,
    pub timed: Timed,
    pub object: Option<ActionObject>,
}

/// What a command has acted on, where the command itself does not say.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ActionObject {
    Server(ServerId),
    Message {
        from: Endpoint,
        to: Endpoint,
    },
    Request {
        number: u64,
    },
    /// The sides of a partition, among the servers of that moment.
    Sides(Vec<Vec<ServerId>>),
}
