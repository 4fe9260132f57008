//! Integration tests of the language through its public API: evaluation, foreign syntax, diagnostics and
//! fuzzing.

mod chance;
mod decisions;
mod habits;
mod mistakes;
mod nonsense;
mod signatures;
mod twins;
mod values;
