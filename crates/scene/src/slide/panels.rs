//! The parts of the Raft view that a slide chooses with the parameter `panels`.

use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Panels {
    pub ring: bool,
    pub logs: bool,
    /// The reply caches and the clients.
    pub caches: bool,
    /// The paper's Figure 4 takes the place of the ring, if it has room for the cluster.
    pub roles: bool,
}

const NAMES: [&str; 3] = ["ring", "logs", "caches"];
const ROLES: &str = "roles";

impl Panels {
    pub const ALL: Panels = Panels { ring: true, logs: true, caches: true, roles: false };
    pub const RING: Panels = Panels { logs: false, caches: false, ..Panels::ALL };
    pub const LOGS: Panels = Panels { ring: false, caches: false, ..Panels::ALL };
    pub const ROLES: Panels = Panels { roles: true, ..Panels::RING };

    /// Reads names joined by hyphens, such as `ring-logs`. Commas work too, except inside the parameter
    /// `deck`. The name `roles` stands alone.
    pub fn parse(value: &str) -> Option<Panels> {
        if value == ROLES {
            return Some(Panels::ROLES);
        }
        let names = || value.split(['-', ',']);
        let [ring, logs, caches] = NAMES.map(|name| names().any(|given| given == name));
        names().all(|given| NAMES.contains(&given)).then_some(Panels { ring, logs, caches, roles: false })
    }

    /// Whether each server has a row.
    pub fn has_rows(self) -> bool {
        self.logs || self.caches
    }
}

impl fmt::Display for Panels {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        if self.roles {
            return f.write_str(ROLES);
        }
        let chosen = NAMES.into_iter().zip([self.ring, self.logs, self.caches]).filter(|(_, is_on)| *is_on);
        f.write_str(&chosen.map(|(name, _)| name).collect::<Vec<_>>().join("-"))
    }
}
