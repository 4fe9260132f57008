//! Integration tests of the language through its public API: evaluation, foreign syntax, diagnostics and
//! fuzzing.

mod decisions;
mod definitions;
mod diagnostics;
mod foreign_syntax;
mod fuzz;
mod rng;
mod rust_reference;
mod signatures;
mod values;
mod variants;
