//! The conditions under which the parts of a sheet are shown.

use std::fmt;
use std::ops::{BitAnd, Not};

use model::lesson::LessonId;

/// Something that may be true of a screen's place in its talk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    /// A bridge counts the patterns before it, and any other screen those of the whole talk.
    Shown(LessonId),
    First(LessonId),
    Last(LessonId),
    /// The screen is the bridge to this pattern.
    Next(LessonId),
    /// The site has a public address.
    Address,
}

/// A screen's place in its talk. `www/lecture-talk.js` finds the same facts in a deck.
#[derive(Clone, Debug, Default)]
pub struct Place {
    pub shown: Vec<LessonId>,
    pub next: Option<LessonId>,
    pub has_address: bool,
}

/// Every clause must hold, and a clause holds if one of its facts has the given truth. As a text, spaces separate the
/// clauses, and bars their facts: `shown-4|next-4 !shown-7`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Condition(Vec<Vec<(Fact, bool)>>);

impl Place {
    fn has(&self, fact: Fact) -> bool {
        match fact {
            Fact::Shown(pattern) => self.shown.contains(&pattern),
            Fact::First(pattern) => self.shown.first() == Some(&pattern),
            Fact::Last(pattern) => self.shown.last() == Some(&pattern),
            Fact::Next(pattern) => self.next == Some(pattern),
            Fact::Address => self.has_address,
        }
    }
}

impl Condition {
    pub(super) const ALWAYS: Condition = Condition(Vec::new());

    pub(super) fn any(facts: impl IntoIterator<Item = Fact>) -> Condition {
        Condition(vec![facts.into_iter().map(|fact| (fact, true)).collect()])
    }

    pub(super) fn all(facts: impl IntoIterator<Item = Fact>) -> Condition {
        Condition(facts.into_iter().map(|fact| vec![(fact, true)]).collect())
    }

    /// Its length is the product of both, so keep one of them to a single clause.
    pub(super) fn or(self, other: impl Into<Condition>) -> Condition {
        let other = other.into();
        let joined = |own: &Vec<_>| {
            Vec::from_iter(other.0.iter().map(|clause| [own.clone(), clause.clone()].concat()))
        };
        Condition(self.0.iter().flat_map(joined).collect())
    }

    pub(super) fn holds(&self, place: &Place) -> bool {
        self.0.iter().all(|clause| clause.iter().any(|(fact, truth)| place.has(*fact) == *truth))
    }
}

impl From<Fact> for Condition {
    fn from(fact: Fact) -> Condition {
        Condition::any([fact])
    }
}

impl<Other: Into<Condition>> BitAnd<Other> for Condition {
    type Output = Condition;

    fn bitand(self, other: Other) -> Condition {
        Condition([self.0, other.into().0].concat())
    }
}

impl Not for Condition {
    type Output = Condition;

    fn not(self) -> Condition {
        let fails = |clause: Vec<(Fact, bool)>| {
            Condition(clause.into_iter().map(|(fact, truth)| vec![(fact, !truth)]).collect())
        };
        self.0.into_iter().map(fails).fold(Condition::any([]), Condition::or)
    }
}

impl Not for Fact {
    type Output = Condition;

    fn not(self) -> Condition {
        !Condition::from(self)
    }
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let (name, pattern) = match self {
            Fact::Shown(pattern) => ("shown", pattern),
            Fact::First(pattern) => ("first", pattern),
            Fact::Last(pattern) => ("last", pattern),
            Fact::Next(pattern) => ("next", pattern),
            Fact::Address => return f.write_str("address"),
        };
        write!(f, "{name}-{}", pattern.number())
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let fact = |(fact, truth): &(Fact, bool)| format!("{}{fact}", if *truth { "" } else { "!" });
        let clauses = self.0.iter().map(|clause| Vec::from_iter(clause.iter().map(fact)).join("|"));
        f.write_str(&Vec::from_iter(clauses).join(" "))
    }
}
