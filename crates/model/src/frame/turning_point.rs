//! The decision at which the two runs of a comparison part.

use serde::{Deserialize, Serialize};

use super::Explanation;
use crate::ids::ServerId;
use crate::promise::PromiseId;
use crate::time::Time;

/// The wrong decision of a counterexample.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TurningPoint {
    pub at: Time,
    /// In the run under the changed rules.
    pub event_number: u64,
    pub server: ServerId,
    /// The promise that breaks in the end.
    pub promise: PromiseId,
    /// The server's decision, and its decision under the correct rules. `None` for nothing.
    pub wrong: Option<Explanation>,
    pub correct: Option<Explanation>,
    /// `correct`, as the run on the correct side has made it. A chain forks here, but a comparison's other run is correct
    /// throughout, and may have gone another way.
    pub of_correct_run: Option<Explanation>,
}
