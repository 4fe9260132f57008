//! The editor's URL fragment, such as `#grants_vote&opened=…`. It names the task and the code, so that a reload and the
//! other language return to both.

use std::fmt;

use model::decisions::Decision;

use super::workspace::OpenedId;

const OPENED: &str = "opened=";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// Without a task, the editor shows the first one that has not passed, or the completion card.
    pub task: Option<Decision>,
    pub opened: Option<OpenedId>,
}

impl Address {
    /// Ignores any part that it does not know, such as a shared run.
    pub fn parse(fragment: &str) -> Address {
        let parts = || fragment.trim_start_matches('#').split('&');
        Address {
            task: parts().find_map(Decision::named),
            opened: parts().find_map(|part| OpenedId::parse(part.strip_prefix(OPENED)?)),
        }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let task = self.task.map(|task| task.signature().name.to_string());
        let opened = self.opened.map(|id| format!("{OPENED}{id}"));
        write!(formatter, "#{}", Vec::from_iter(task.into_iter().chain(opened)).join("&"))
    }
}
