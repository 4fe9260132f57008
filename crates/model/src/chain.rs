//! A counterexample as a short chain of stops, from the wrong decision to its effect on a customer.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::clause::Clause;
use crate::frame::{Frame, MessageKind, TurningPoint};
use crate::ids::Endpoint;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chain {
    pub clause: Clause,
    /// The wrong decision, and the input to which its server reacted.
    pub point: Box<TurningPoint>,
    pub input: Input,
    /// The wrong decision, the steps that lead on from it, and the outcome. At least two.
    pub stops: Vec<Stop>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Input {
    Message {
        kind: MessageKind,
        from: Endpoint,
    },
    Timer,
    /// Its disk has finished a write.
    Disk,
    Restart,
    Other,
}

/// One instant of two runs. They are the same until the wrong decision, and one follows the correct rules
/// from there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    pub wrong: Frame,
    pub correct: Frame,
}
