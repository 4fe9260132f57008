//! Converts simulation state and trace events into data for the page: frames, event list lines, slider
//! marks and the timeline diagram. It also exports runs as trace files. Nothing here changes the
//! simulation.

mod disk;
mod frame;
mod history;
mod journal;
mod lines;
mod machines;
mod marks;
mod notes;
mod thought;
mod written;

pub use frame::{Focus, client_account, frame, initial_account};
pub use history::TimelineRecorder;
pub use lines::line;
pub use machines::{service, shops as machine_shops};
pub use marks::{Status, marks, thinned};
pub use thought::{Logs, evaluation, logs};
pub use written::TraceWriter;
