//! A small Rust-like language in which users write a server's decision functions. `docs/language.md` is
//! its manual. The crate knows nothing about Raft.
//!
//! The caller supplies a list of signatures, compiles source code that implements some of them, and then
//! calls the functions by index:
//!
//! ```
//! use dsl::{Program, ParameterType, Signature, Argument, Type};
//!
//! static QUESTIONS: [Signature; 1] = [Signature {
//!     name: "is_majority",
//!     parameters: &[("count", ParameterType::Value(Type::Number)), ("servers", ParameterType::Value(Type::Number))],
//!     answer: Type::Flag,
//!     other_names: &[],
//!     absent: &[],
//! }];
//!
//! let text = "fn is_majority(count, servers) { count > servers / 2 }";
//! let program = Program::compile(text, &QUESTIONS).expect("a right program");
//! assert_eq!(program.call(0, &[Argument::Number(2), Argument::Number(4)]), Some(0));
//! ```
//!
//! Compilation takes a single pass. `lexer` produces tokens; `parser`, `statement`, `expression` and
//! `builtin` implement the grammar; and `checker` checks names and types and emits bytecode, which
//! `bytecode` interprets. `lint` then looks for code that compiles but may mislead its author.
//!
//! There are no loops, and no operation can fail. Every call therefore returns a value, after executing
//! each instruction at most once.

mod builtin;
mod bytecode;
mod checker;
mod cursor;
mod definitions;
mod diagnostic;
mod expression;
mod fractions;
mod habits;
mod head;
mod integer_ceil;
mod lexer;
mod lint;
mod operators;
mod outer_names;
mod parameter_order;
mod parser;
mod program;
mod render;
mod signature;
mod statement;
mod suggest;

pub use bytecode::{Argument, LIST_MAX};
pub use definitions::{CheckedSource, Definition, find_definitions};
pub use diagnostic::{Diagnostic, Fix, TextRange};
pub use integer_ceil::without_integer_ceil;
pub use lexer::{bare_code, normalize_line_breaks};
pub use outer_names::OuterNames;
pub use parser::{DEPTH_MAX, SOURCE_MAX, STEPS_MAX};
pub use program::{Program, TracedExpr};
pub use signature::{ParameterType, Signature, Type};
