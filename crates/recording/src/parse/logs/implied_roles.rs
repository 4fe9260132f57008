//! Lets a line stand in for a change of role whose own line is missing, as in a log that was filtered with
//! `grep`. For example, "election won" is followed by "entering leader state", and either shows the win. If
//! both are there, the line of the role counts, so that the change is reported once. Only a line that says
//! "stepping down" always stays, because a follower's line alone may also be that of a restart.

use model::frame::Role;

use super::directory::Directory;
use super::selection::{Line, by_writer, remove_marked};
use super::{Kind, ParsedLine};
use crate::event::{Hint, SAME_MOMENT_US, SymptomKind};

/// A line that confirms a change of role is at most this late. Some wait for a lock or for a queue.
const SAME_CHANGE_US: i64 = 60_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ImpliedRole {
    /// The line comes before that of the role.
    Announced(Role),
    /// The line comes after it.
    Confirmed(Role),
}

/// Sets the role of each line that is the only sign of it, and removes the lines that only repeat one.
pub(super) fn fill_in(lines: &mut Vec<Line>) {
    let mut is_repetition = vec![false; lines.len()];
    for own in by_writer(lines) {
        let mut known = KnownRole::default();
        for (nth, next_role) in own.iter().copied().zip(next_roles(lines, &own)) {
            let line = &lines[nth];
            let own_line = next_role.filter(|next| is_announced(&lines[*next], line));
            if let Some(next) = own_line {
                lines[next].parsed.term = lines[next].parsed.term.or(lines[nth].parsed.term);
                is_repetition[nth] = !has_other_facts(&lines[nth].parsed);
            } else if let Some(role) = known.missing_role(line) {
                stand_in(&mut lines[nth].parsed, role);
            } else if line.parsed.implied_role.is_some() {
                is_repetition[nth] = !has_other_facts(&line.parsed);
            }
            known.see(&lines[nth]);
        }
    }
    remove_marked(lines, is_repetition);
}

/// Gives the leader's role to the lines that only a leader of HashiCorp's library writes: "failed to contact", and
/// a refused vote in which it names itself.
pub(super) fn mark_leaders<'a>(lines: &mut [Line<'a>], directory: &Directory<'a>) {
    for Line { at, writer, parsed, .. } in lines.iter_mut().filter(|line| line.log == Kind::Hashicorp) {
        let is_refusal = parsed.role.is_none() && !parsed.may_be_observer;
        let names_itself =
            matches!(&parsed.hint, Some(Hint::Leader(name)) if directory.peer(name, *at) == *writer);
        if is_refusal && names_itself || parsed.has_symptom(SymptomKind::LosesPeer) {
            parsed.role = Some(Role::Leader);
            parsed.implied_role = Some(ImpliedRole::Confirmed(Role::Leader));
        }
    }
}

/// For each of one writer's lines: the position of its next line with a role or a start.
fn next_roles(lines: &[Line], own: &[usize]) -> Vec<Option<usize>> {
    let mut next_roles = Vec::with_capacity(own.len());
    let mut next = None;
    for &nth in own.iter().rev() {
        next_roles.push(next);
        if lines[nth].parsed.role.is_some() || lines[nth].parsed.begins_process() {
            next = Some(nth);
        }
    }
    next_roles.reverse();
    next_roles
}

fn is_announced(line: &Line, announcement: &Line) -> bool {
    announcement.parsed.implied_role != Some(ImpliedRole::Announced(Role::Follower))
        && announcement.parsed.announced_role().is_some_and(|role| line.parsed.role == Some(role))
        && line.at - announcement.at <= SAME_MOMENT_US
}

fn stand_in(parsed: &mut ParsedLine, role: Role) {
    parsed.role = Some(role);
    if role == Role::Follower && !parsed.has_symptom(SymptomKind::NoMajority) {
        parsed.hint = Some(Hint::StepsDown);
    }
}

fn has_other_facts(parsed: &ParsedLine) -> bool {
    parsed.symptom.is_some() || parsed.hint.is_some() || parsed.is_about_pre_vote
}

/// A server's role, as far as its earlier log lines reveal it.
#[derive(Default)]
struct KnownRole {
    role: Option<Role>,
    /// The term in the line of that role.
    term: Option<u64>,
    /// When it last became the leader.
    won_at: Option<i64>,
    /// When it last stopped leading.
    stepped_down_at: Option<i64>,
}

impl KnownRole {
    fn see(&mut self, Line { at, parsed, .. }: &Line) {
        if parsed.hint == Some(Hint::StepsDown) || parsed.has_symptom(SymptomKind::NoMajority) {
            self.stepped_down_at = Some(*at);
        }

        let role = if parsed.role.is_some() {
            parsed.role
        } else if parsed.leader.is_some() {
            Some(if parsed.leader == parsed.server { Role::Leader } else { Role::Follower })
        } else if parsed.begins_process() || parsed.has_symptom(SymptomKind::ElectionTimeout) {
            Some(Role::Follower)
        } else if parsed.has_symptom(SymptomKind::Stops) {
            Some(Role::Down)
        } else {
            return;
        };
        if role == Some(Role::Leader) {
            self.won_at = Some(*at);
        } else if self.role == Some(Role::Leader) {
            self.stepped_down_at = Some(*at);
        }
        self.role = role;
        self.term = parsed.term;
    }

    /// The role that a line implies, unless an earlier line has shown that change.
    fn missing_role(&self, line: &Line) -> Option<Role> {
        match line.parsed.implied_role {
            Some(ImpliedRole::Announced(Role::Leader)) => Some(Role::Leader),
            Some(ImpliedRole::Announced(role) | ImpliedRole::Confirmed(role)) => {
                self.lacks(role, line).then_some(role)
            }
            None => line.parsed.announced_role(),
        }
    }

    /// Another thread may write such a line late, when the role has already changed again.
    fn lacks(&self, role: Role, line: &Line) -> bool {
        if let Some((term, known)) = line.parsed.term.zip(self.term)
            && term != known
        {
            return term > known;
        }
        let changed_at = match role {
            Role::Leader => self.won_at,
            Role::Follower => self.stepped_down_at,
            _ => None,
        };
        let may_be_late = changed_at.is_some_and(|at| line.at - at <= SAME_CHANGE_US);
        let is_change = match role {
            Role::Follower => matches!(self.role, None | Some(Role::Leader)),
            _ => self.role != Some(role),
        };
        let is_in_campaign_term =
            self.role == Some(Role::Candidate) && self.term.is_some() && line.parsed.term == self.term;
        is_change && (!may_be_late || is_in_campaign_term)
    }
}
