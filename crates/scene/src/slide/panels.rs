//! The parts of the Raft view that a slide chooses with the parameter `panels`.

use std::fmt;

use strum::IntoStaticStr;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Panels {
    pub ring: bool,
    pub logs: bool,
    /// The reply caches and the clients.
    pub caches: bool,
    /// It takes the place of the ring, if it can show the cluster.
    pub figure: Option<Figure>,
}

/// A figure of the paper that stands alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Figure {
    /// Figure 1.
    State,
    /// Figure 4.
    Roles,
}

const NAMES: [&str; 3] = ["ring", "logs", "caches"];

impl Panels {
    pub const ALL: Panels = Panels { ring: true, logs: true, caches: true, figure: None };
    pub const RING: Panels = Panels { logs: false, caches: false, ..Panels::ALL };
    pub const LOGS: Panels = Panels { ring: false, caches: false, ..Panels::ALL };

    pub const fn of(figure: Figure) -> Panels {
        Panels { figure: Some(figure), ..Panels::RING }
    }

    /// Reads names joined by hyphens, such as `ring-logs`. Commas work too, except inside the parameter
    /// `deck`. The name of a figure stands alone.
    pub fn parse(value: &str) -> Option<Panels> {
        if let Some(figure) = [Figure::State, Figure::Roles].into_iter().find(|it| it.into_str() == value) {
            return Some(Panels::of(figure));
        }
        let names = || value.split(['-', ',']);
        let [ring, logs, caches] = NAMES.map(|name| names().any(|given| given == name));
        names().all(|given| NAMES.contains(&given)).then_some(Panels { ring, logs, caches, figure: None })
    }

    /// Whether each server has a row.
    pub fn has_rows(self) -> bool {
        self.logs || self.caches
    }
}

impl fmt::Display for Panels {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        if let Some(figure) = self.figure {
            return f.write_str(figure.into_str());
        }
        let chosen = NAMES.into_iter().zip([self.ring, self.logs, self.caches]).filter(|(_, is_on)| *is_on);
        f.write_str(&chosen.map(|(name, _)| name).collect::<Vec<_>>().join("-"))
    }
}
