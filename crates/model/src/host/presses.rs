//! How a presenter's clicker moves through a run.

use crate::frame::Stride;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Presses {
    /// The press after these turns the slide.
    pub count: u16,
    pub stride: Stride,
    /// The name of a prepared slide. It opens with its title, and its last press shows its point.
    pub topic: Option<String>,
}

impl Presses {
    /// The maximum of the parameters `steps` and `presses`.
    pub const COUNT_MAX: u16 = 200;

    /// The names of all URL parameters that describe presses.
    pub const PARAMETERS: [&str; 4] = ["steps", "presses", "stride", "topic"];

    /// Reads the parameter `steps`, which counts lines of the event list.
    pub fn of_lines(count: &str) -> Option<Presses> {
        let count = count.parse().ok().filter(|count| (1..=Presses::COUNT_MAX).contains(count))?;
        Some(Presses { count, stride: Stride::Line, topic: None })
    }

    pub fn parameters(&self) -> Vec<(String, String)> {
        let count = self.count.to_string();
        let pairs = match self.stride {
            Stride::Line => vec![("steps", count)],
            stride => vec![("presses", count), ("stride", stride.into_str().to_string())],
        };
        let pairs = pairs.into_iter().chain(self.topic.clone().map(|topic| ("topic", topic)));
        pairs.map(|(name, value)| (name.to_string(), value)).collect()
    }
}
