//! The decision at which the two runs of a comparison part.

use serde::{Deserialize, Serialize};

use super::Explanation;
use crate::ids::ServerId;
use crate::time::Time;

/// The wrong decision of a chain, as a comparison shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TurningPoint {
    pub at: Time,
    /// In the run under the changed rules.
    pub event_number: u64,
    pub server: ServerId,
    /// The server's decision, and its decision under the correct rules. `None` for nothing.
    pub wrong: Option<Explanation>,
    pub correct: Option<Explanation>,
    /// The chain forks here, but the comparison's other run is correct throughout, and may have gone another way. These
    /// are its decisions so far that are like `correct`: by the same server, of the same kind, and in the same term.
    pub of_correct_run: Vec<Explanation>,
}
