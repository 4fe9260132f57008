//! Converts simulation state and trace events into data for the page: frames, event list lines and their
//! explanations, slider marks and the timeline diagram. It also exports runs as trace files. Nothing here
//! changes the simulation.

mod books;
mod changes;
mod crashes;
mod disk;
mod entries;
pub mod episode;
pub mod evaluation;
mod event_list;
mod explanation;
pub mod fact;
pub mod finale;
mod frame;
pub mod latency;
pub mod ledger;
mod machines;
pub mod marks;
mod operations;
mod past_action;
mod rpc;
pub mod steps;
mod timeline;
mod trace_writer;

pub use changes::ChangeTracker;
pub use entries::shop_answer;
pub use evaluation::{Logs, evaluation, logs};
pub use event_list::{is_in_scripts, line};
pub use explanation::{Decided, decision, decision_among};
pub use frame::{Focus, frame};
pub(crate) use frame::{client_account, initial_account};
pub use marks::{Status, marks, thinned};
pub use past_action::past_action;
pub use timeline::TimelineRecorder;
pub use trace_writer::TraceWriter;
