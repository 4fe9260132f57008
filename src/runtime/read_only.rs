//! A signal or stored value that views can read, but only the runtime can write. A view's write would be undone at the
//! next input, when the runtime copies the player's state again.

use std::panic::Location;

use leptos::prelude::*;

/// Has the reading methods of `S`, such as `get` and `read`. Unlike a pair of `ReadSignal` and `WriteSignal`, it adds no
/// code for each type of value.
#[derive(Clone, Copy, Default)]
pub struct ReadOnly<S>(S);

impl<S> ReadOnly<S> {
    pub fn new(inner: S) -> ReadOnly<S> {
        ReadOnly(inner)
    }

    pub(super) fn writable(self) -> S {
        self.0
    }
}

impl<S: DefinedAt> DefinedAt for ReadOnly<S> {
    fn defined_at(&self) -> Option<&'static Location<'static>> {
        self.0.defined_at()
    }
}

impl<S: Track> Track for ReadOnly<S> {
    fn track(&self) {
        self.0.track();
    }
}

impl<S: ReadUntracked> ReadUntracked for ReadOnly<S> {
    type Value = S::Value;

    fn try_read_untracked(&self) -> Option<S::Value> {
        self.0.try_read_untracked()
    }
}

impl<S: ReadValue> ReadValue for ReadOnly<S> {
    type Value = S::Value;

    fn try_read_value(&self) -> Option<S::Value> {
        self.0.try_read_value()
    }
}
