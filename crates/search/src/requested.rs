//! The options that a user has asked a search to keep.

use model::wire::Start;
use simulation::sim::Options;

/// The options under which the user wants a counterexample.
#[derive(Clone, Debug)]
pub struct RequestedOptions {
    pub options: Options,
    /// The options that the user set explicitly. The search may vary all others.
    pub chosen: Vec<(String, u32)>,
}

impl RequestedOptions {
    pub fn of(start: &Start) -> RequestedOptions {
        let mut chosen = start.options.clone();
        chosen.extend(start.servers.map(|servers| ("servers".to_string(), servers.into())));
        let mut requested =
            RequestedOptions { options: Options { customers: 1, ..Options::default() }, chosen };
        requested.options = requested.apply_chosen(requested.options.clone());
        requested
    }

    /// Overrides `options` with the explicitly chosen values.
    pub(crate) fn apply_chosen(&self, mut options: Options) -> Options {
        for (name, value) in &self.chosen {
            // Ignore unknown or out-of-range options.
            let _ = options.set(name, *value);
        }
        options
    }
}
