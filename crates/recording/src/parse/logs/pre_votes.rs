//! Tells the pre-votes of HashiCorp's library from its elections. Since version 1.7, it logs "entering
//! candidate state" with the next term before the pre-vote, but raises its term only if the pre-vote
//! succeeds. It logs a pre-vote that a majority refuses, but not one that times out.

use model::frame::Role;

use super::ParsedLine;
use super::selection::{Line, by_writer};
use crate::event::{Hint, SymptomKind};

/// The lines from "entering candidate state" to the server's next role.
struct Campaign {
    /// The position of its first line.
    nth: usize,
    /// Whether it has raised the term, if the lines show that.
    raises_term: Option<bool>,
    /// No timeout caused it, so it is a leadership transfer, which skips the pre-vote.
    is_transfer: bool,
}

/// Turns each candidate that did not get past its pre-vote into a pre-candidate in its old term.
pub(super) fn correct(lines: &mut [Line]) {
    let cluster_has_pre_votes = lines.iter().any(|line| line.parsed.is_about_pre_vote);
    let mut pre_votes = Vec::new();
    for own in by_writer(lines) {
        // A restart may change the version, or turn pre-votes off.
        for process in own.chunk_by(|_, next| !lines[*next].parsed.starts) {
            let campaigns = campaigns(lines, process);
            let has_pre_votes = has_pre_votes(lines, process, &campaigns).unwrap_or(cluster_has_pre_votes);
            for campaign in campaigns {
                if !campaign.raises_term.unwrap_or(campaign.is_transfer || !has_pre_votes) {
                    pre_votes.push(campaign.nth);
                }
            }
        }
    }
    for nth in pre_votes {
        let parsed = &mut lines[nth].parsed;
        parsed.role = Some(Role::PreCandidate);
        parsed.term = parsed.term.map(|term| term.saturating_sub(1));
    }
}

/// Whether a process holds pre-votes, if its own lines show that.
fn has_pre_votes(lines: &[Line], process: &[usize], campaigns: &[Campaign]) -> Option<bool> {
    let logs_them = process.iter().any(|nth| lines[*nth].parsed.is_about_pre_vote);
    if logs_them || campaigns.iter().any(|campaign| campaign.raises_term == Some(false)) {
        return Some(true);
    }
    let skips_them =
        campaigns.iter().any(|campaign| campaign.raises_term == Some(true) && !campaign.is_transfer);
    skips_them.then_some(false)
}

fn campaigns(lines: &[Line], process: &[usize]) -> Vec<Campaign> {
    let times_out = |nth: &usize| is_timeout(&lines[*nth].parsed);
    let shows_timeouts = process.iter().any(times_out);
    let by_role: Vec<&[usize]> = process.chunk_by(|_, next| lines[*next].parsed.role.is_none()).collect();

    let mut campaigns = Vec::new();
    for (position, own) in by_role.iter().enumerate() {
        if lines[own[0]].parsed.hint != Some(Hint::Campaigns) {
            continue;
        }
        let next = by_role.get(position + 1).map(|next| &lines[next[0]].parsed);
        let before = by_role[..position].last();
        campaigns.push(Campaign {
            nth: own[0],
            raises_term: raises_term(lines, own, next),
            is_transfer: shows_timeouts && before.is_some_and(|before| !before.iter().any(times_out)),
        });
    }

    // A campaign that has raised the term leaves a higher one for the next.
    for later in 1..campaigns.len() {
        let term = lines[campaigns[later].nth].parsed.term;
        let earlier = &mut campaigns[later - 1];
        if term.is_some() && term == lines[earlier.nth].parsed.term {
            earlier.raises_term.get_or_insert(false);
        }
    }
    campaigns
}

/// Whether a campaign has raised the term. `None` if neither its lines nor the line of the next role tell.
fn raises_term(lines: &[Line], campaign: &[usize], next: Option<&ParsedLine>) -> Option<bool> {
    let term = lines[campaign[0]].parsed.term;
    // Versions that log no term have no pre-votes either.
    if term.is_none() || campaign.iter().any(|nth| is_of_election(&lines[*nth].parsed)) {
        return Some(true);
    }
    let next = next?;
    match next.role? {
        Role::Leader => Some(true),
        Role::PreCandidate => Some(false),
        // A higher term from another server would have made it a follower first.
        Role::Candidate if next.term > term => Some(true),
        _ => None,
    }
}

/// Whether a line is "pre-vote successful", "voting for self" or "vote granted".
fn is_of_election(parsed: &ParsedLine) -> bool {
    let votes_for_itself = parsed.own_id.is_some() && !parsed.is_about_pre_vote;
    let passes_pre_vote = parsed.is_about_pre_vote && parsed.implied_role.is_some();
    passes_pre_vote || votes_for_itself || !parsed.messages.is_empty()
}

fn is_timeout(parsed: &ParsedLine) -> bool {
    let restarts_election = parsed.hint == Some(Hint::NoLeader) && !parsed.may_be_observer;
    restarts_election || parsed.has_symptom(SymptomKind::ElectionTimeout)
}
