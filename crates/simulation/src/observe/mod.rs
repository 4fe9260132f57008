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

pub use frame::{Focus, frame, opening_purse, purse};
pub use history::Recorder;
pub use lines::line;
pub use machines::{service, shops as machine_shops};
pub use marks::{Status, marks, thinned};
pub use thought::{Logs, logs, thought};
pub use written::Writer;
