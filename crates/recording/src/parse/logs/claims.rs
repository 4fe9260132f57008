//! Weighs the lines that say who leads without giving a term. Nothing in such a *claim* tells a current
//! leader from a deposed one that has not noticed yet, so a claim that its writer withdraws at once is
//! dropped.

use std::collections::BTreeMap;

use model::frame::Role;

use super::coverage::Coverage;
use super::directory::Directory;
use super::selection::{Line, by_writer};
use super::{Kind, Name, ParsedLine};
use crate::event::{Hint, SymptomKind};

/// A deposed leader that resumes steps down at once, and MongoDB's next heartbeat tells the others.
const WITHDRAWAL_US: i64 = 3_000_000;

/// A follower of HashiCorp's library names a dead leader until its timeout, by default for up to this long.
const TIMEOUT_US: i64 = 10_000_000;

/// A claim is compared with at most this many later lines, which keeps the time linear.
const LOOKAHEAD_MAX: usize = 64;

/// Gives the role of the leader to lines that only a leader writes, where no other line shows that role.
pub(super) fn weigh<'a>(lines: &mut [Line<'a>], directory: &Directory<'a>, all: &BTreeMap<Name, Coverage>) {
    for own in by_writer(lines) {
        let shows_wins = lines[own[0]].writer.as_ref().is_some_and(|writer| all[writer].wins);
        let mut role = None;
        for (position, &nth) in own.iter().enumerate() {
            let later = own[position + 1..].iter().take(LOOKAHEAD_MAX).map(|later| &lines[*later]);
            let line = &lines[nth];
            let is_own_claim = if shows_wins {
                // In an excerpt, this may be the only sign of the role.
                role.is_none() && names_itself(line, directory)
            } else {
                names_itself(line, directory) || is_from_leader(line)
            };

            if is_own_claim {
                let is_doubtful = !shows_wins && steps_down_at_once(line, later);
                lines[nth].parsed.role = Some(if is_doubtful { Role::Unknown } else { Role::Leader });
            } else if is_withdrawn(line, later) {
                lines[nth].parsed.hint = None;
            } else if !shows_wins && role.is_some() && steps_down(&line.parsed) {
                lines[nth].parsed.role = Some(Role::Follower);
            }
            role = lines[nth].parsed.role.or(role);
        }
    }
}

/// The leader that a server names, unless the line reports an election or a change of role.
fn claimed_leader<'l, 'a>(parsed: &'l ParsedLine<'a>) -> Option<&'l Name<'a>> {
    match &parsed.hint {
        Some(Hint::Leader(name)) if !parsed.may_be_observer && parsed.role.is_none() => Some(name),
        _ => None,
    }
}

/// A leader that refuses a vote names itself.
fn names_itself<'a>(line: &Line<'a>, directory: &Directory<'a>) -> bool {
    let leader = claimed_leader(&line.parsed);
    line.log == Kind::Hashicorp && leader.is_some_and(|name| directory.peer(name, line.at) == line.writer)
}

/// Only a leader writes "failed to contact".
pub(super) fn is_from_leader(line: &Line) -> bool {
    line.log == Kind::Hashicorp && line.parsed.has_symptom(SymptomKind::LosesPeer)
}

pub(super) fn steps_down(parsed: &ParsedLine) -> bool {
    parsed.hint == Some(Hint::StepsDown) || parsed.has_symptom(SymptomKind::NoMajority)
}

fn steps_down_at_once<'l, 'a: 'l>(claim: &Line, later: impl Iterator<Item = &'l Line<'a>>) -> bool {
    later.take_while(|line| line.at - claim.at <= WITHDRAWAL_US).any(|line| steps_down(&line.parsed))
}

fn is_withdrawn<'l, 'a: 'l>(claim: &Line<'a>, later: impl Iterator<Item = &'l Line<'a>>) -> bool {
    let Some(leader) = claimed_leader(&claim.parsed) else { return false };
    let withdraws = |line: &Line<'a>| match (&line.parsed.hint, &line.parsed.symptom) {
        (Some(Hint::NotLeader(name)), _) => name == leader && line.at - claim.at <= WITHDRAWAL_US,
        (_, Some(lost)) => lost.kind == SymptomKind::ElectionTimeout && lost.other.as_ref() == Some(leader),
        _ => false,
    };
    later.take_while(|line| line.at - claim.at <= TIMEOUT_US).any(withdraws)
}
