//! Grades the decision functions that a class has written. `replay judge` and the homework page both
//! use this crate, and `docs/judge.md` is their manual.
//!
//! Grading has three steps, so that callers can run the slow second one in parallel:
//!
//! 1. [`Class::read`] assigns the files to students and extracts each student's functions.
//! 2. [`judge`] searches for a failing run, once for each of [`Class::sources`].
//! 3. [`Table::new`] combines the class and the verdicts into one row per student.
//!
//! Submissions are untrusted. A file that cannot be read, or that exceeds one of the [`limits`], becomes
//! a sentence in its student's row and does not affect other students.

mod class;
mod cleaning;
mod encoding;
mod file;
mod formats;
pub mod limits;
mod links;
mod namesakes;
mod platforms;
mod problem;
mod submission;
mod table;
mod unpack;
mod verdict;

pub use class::Class;
pub use encoding::{Language, decode};
pub use file::{File, Seekable, is_ignored};
pub use problem::{Problem, Reason};
pub use table::{Cell, Row, Table};
pub use verdict::{Verdict, judge};
