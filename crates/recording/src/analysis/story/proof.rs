//! Decides what the time between two lines proves. No line about a leader means that there was none only if
//! the files would have had such a line, which depends on the product, the filter and the choice of files.

use model::frame::Role;

use super::{Story, Tenure, is_loss, steps_down, times_out};
use crate::analysis::outage::{End, NOTICE_US, OpenOutage, Proof};
use crate::event::{Event, Hint, Kind, Member};
use crate::parse::logs::Kind as LogKind;

impl Story<'_> {
    /// Whether the files rule out another leader between a tenure and this event.
    pub(super) fn is_latest(&self, tenure: &Tenure, event: &Event) -> bool {
        let gives_term = matches!(event.role, Role::Candidate | Role::Leader) || event.leader.is_some();
        let is_next_term =
            gives_term && self.term_min > 0 && event.term.checked_sub(self.term_min) == Some(1);
        is_next_term
            || self.shows_all_wins
            || self.coverage(event.server).changed_leaders
            || event.at - tenure.is_latest_until <= NOTICE_US
    }

    /// Records that the tenure is still the latest, if the event or the outage since its end shows that.
    pub(super) fn extend_tenure(&mut self, event: &Event, old_leader: Option<Member>) {
        let Some(tenure) = self.tenure else { return };
        let lost = event.symptom.filter(is_loss).and_then(|loss| loss.other);
        let is_named = [old_leader, lost, event.named_leader()].contains(&Some(tenure.leader));
        let is_own = event.server == tenure.leader && !tenure.has_ended && event.kind != Kind::Starts;
        let is_in_office = is_own && (self.coverage(event.server).step_downs || steps_down(event));

        let mut until = tenure.is_latest_until;
        if is_named || is_in_office {
            until = event.at;
        } else if let Some(outage) = &self.outage
            && outage.since - until <= NOTICE_US
        {
            until = until.max(outage.proven_until);
        }
        self.tenure = Some(Tenure { is_latest_until: until, ..tenure });
    }

    /// Whether a server without a leader would write a line if it found one now.
    fn would_show_leader(&self, server: Member) -> bool {
        let coverage = self.coverage(server);
        let Some(latest) = self.writers[usize::from(server)].latest.map(|nth| &self.events[nth]) else {
            return false;
        };
        let is_campaigning = matches!(latest.role, Role::Candidate | Role::PreCandidate) || times_out(latest);
        // A candidate that gives up without naming a leader is in a new term, so it needs a new leader.
        let needs_win = self.shows_all_wins && coverage.is_unfiltered && latest.kind != Kind::Starts;
        coverage.found_leaders || (coverage.lost_campaigns && (is_campaigning || needs_win))
    }

    /// A majority is without a leader only for as long as each of its servers is known to be.
    pub(super) fn keep_track_of(&mut self, event: &Event) {
        if !self.shows_all_wins
            && !self.would_show_leader(event.server)
            && let Some(outage) = &mut self.outage
        {
            outage.lose_sight_of(event);
        }
    }

    fn proof_by_silence(&self, outage: &OpenOutage) -> Proof {
        let needs_new_leader = outage.is_leader_gone || outage.first_affected.count() >= self.majority;
        if self.shows_all_wins && needs_new_leader {
            Proof::SinceStart
        } else if self.would_show_leader(outage.server) {
            Proof::SinceOwnEvent
        } else {
            Proof::None
        }
    }

    /// Whether a line of HashiCorp's library shows that its server has had no leader since its previous one.
    fn continues_outage(&self, event: &Event) -> bool {
        // Versions that log no terms have no transfers either, so a follower would have named its lost
        // leader.
        let is_old_election = self.coverage(event.server).is_unfiltered
            && event.term == 0
            && matches!(event.role, Role::Candidate | Role::Leader);
        self.log == LogKind::Hashicorp && (event.hint == Some(Hint::NoLeader) || is_old_election)
    }

    pub(super) fn extend_outage(&mut self, event: &Event) {
        let Some(mut outage) = self.outage.take() else { return };
        let proof = match self.proof_by_silence(&outage) {
            Proof::None | Proof::SinceOwnEvent if outage.is_in_same_election(event) => Proof::SinceStart,
            Proof::None if event.server == outage.server && self.continues_outage(event) => {
                Proof::SinceOwnEvent
            }
            proof => proof,
        };
        outage.extend(event.at, Some(event.server), proof);
        self.outage = Some(outage);
    }

    pub(super) fn finish(&mut self, at: i64) {
        self.expire_outage(at);
        let Some(mut outage) = self.outage.take() else { return };
        let proof = match self.proof_by_silence(&outage) {
            // A server that reports the lack of a leader keeps doing so.
            Proof::None if outage.is_explicit && self.coverage(outage.server).is_unfiltered => {
                Proof::SinceOwnEvent
            }
            proof => proof,
        };
        outage.extend(at, None, proof);
        self.outage = Some(outage);
        self.close_outage(End::LogEnds { at, is_covered: proof != Proof::None });
    }
}
