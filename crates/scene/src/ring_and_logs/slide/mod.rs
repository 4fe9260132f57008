//! Chooses the marks of a slide. At rest, a slide shows the *state*: the servers, the logs, the partition, and the
//! customers with their balances. Every other mark must belong to the frame's step, so a slide's title and closing
//! screens have none.

pub(super) mod arrows;
pub(super) mod choice;
pub(super) mod citations;
mod names;
pub(super) mod tallies;
