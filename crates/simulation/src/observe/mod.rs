//! Converts simulation state and trace events into data for the page: frames, event list lines, slider
//! marks and the timeline diagram. It also exports runs as trace files. Nothing here changes the
//! simulation.

mod disk;
pub mod evaluation;
mod event_list;
mod frame;
pub mod latency;
mod machines;
pub mod marks;
mod rpc;
pub mod story;
mod timeline;
mod trace_writer;

pub use evaluation::{Logs, evaluation, logs};
pub use event_list::line;
pub use frame::{Focus, client_account, frame, initial_account};
pub use machines::{service, shops as machine_shops};
pub use marks::{Status, marks, thinned};
pub use timeline::TimelineRecorder;
pub use trace_writer::TraceWriter;
