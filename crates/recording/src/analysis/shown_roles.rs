//! Limits the roles in the picture of a vendor log to what its lines show. The line of a step-down or of a win
//! may be missing, so a role cannot simply last until the server's next line.
//!
//! A leader keeps its role up to the last line that shows it in that term. While neither a leader nor an outage
//! is known, any server may lead, so each role becomes unknown a moment after its line.

use std::collections::BTreeMap;

use model::frame::Role;

use crate::event::{Event, Member, SAME_MOMENT_US, Standing, SymptomKind};

/// With the products' default settings, a follower names a leader for at most this long after its last message.
const TIMEOUT_US: i64 = 15_000_000;

/// By leader and term: the time of the last sign of that tenure.
type Tenures = BTreeMap<(Member, u64), i64>;

/// The latest state of a server.
struct Shown {
    /// Its latest event, as the picture shows it.
    event: Event,
    /// The role and term that the parser has carried forward from the server's own lines.
    carried: Option<(Role, u64)>,
    /// The lines show the role up to this time.
    until: i64,
}

/// Adds an inferred event wherever a role becomes unknown. `outages` has the end of each outage, by the index of
/// its first event.
pub(super) fn limit(events: Vec<Event>, outages: &BTreeMap<usize, i64>) -> Vec<Event> {
    let tenures = tenures(&events);
    let mut servers: BTreeMap<Member, Shown> = BTreeMap::new();
    // Up to this time, the lines show who leads, or that nobody does.
    let mut decided_until = i64::MIN;
    let mut limited = Vec::with_capacity(events.len());
    for (nth, mut event) in events.into_iter().enumerate() {
        let carried = (event.role, event.term);
        let tenure_end = tenures.get(&(event.server, event.term)).copied().unwrap_or(i64::MIN);
        let is_carried = servers.get(&event.server).is_some_and(|before| before.carried == Some(carried));
        let states_role = match event.role {
            Role::Leader => event.standing.is_some() || event.is_inferred && event.message.is_none(),
            _ => event.standing.is_some() || event.is_inferred || !is_carried,
        };
        let takes_office = states_role && event.role == Role::Leader;

        let first_fade = limited.len();
        for server in servers.values_mut().filter(|server| server.event.role != Role::Unknown) {
            let leads = server.event.role == Role::Leader;
            let until = if leads { server.until } else { server.until.max(decided_until) };
            let is_replaced = leads && takes_office && is_successor(&event, &server.event);
            if until + SAME_MOMENT_US < event.at || is_replaced {
                server.event = unknown_role(&server.event, event.at.min(until + SAME_MOMENT_US));
                limited.push(server.event.clone());
            }
        }
        limited[first_fade..].sort_by_key(|fade| fade.at);

        let mut until = event.at;
        if takes_office && event.at > tenure_end && !event.states_term && !event.is_inferred {
            // The server may have won again, in another term.
            event.term = 0;
            event.vote = None;
        } else if takes_office {
            until = until.max(tenure_end);
        } else if !states_role && let Some(before) = servers.get(&event.server) {
            until = before.until;
            event.role = before.event.role;
            event.term = before.event.term;
            event.leader = before.event.leader;
            if event.term != carried.1 {
                event.vote = None;
            }
        }
        if takes_office {
            decided_until = decided_until.max(until);
        }
        if let Some(end) = outages.get(&nth) {
            decided_until = *end;
        }
        let carried = if event.is_inferred {
            servers.get(&event.server).and_then(|it| it.carried)
        } else {
            Some(carried)
        };
        servers.insert(event.server, Shown { event: event.clone(), carried, until });
        limited.push(event);
    }
    limited
}

/// Two leaders of one term both stay in the picture, because they contradict each other.
fn is_successor(new: &Event, old: &Event) -> bool {
    new.server != old.server && (new.term == 0 || new.term > old.term)
}

fn unknown_role(latest: &Event, at: i64) -> Event {
    Event { at, role: Role::Unknown, leader: None, ..latest.inferred_state_change() }
}

/// Most signs of a leader give no term. They belong to its latest known one only if later lines rule out that it
/// has won another.
fn tenures(events: &[Event]) -> Tenures {
    let with_term = || events.iter().filter_map(Event::shown_leader).filter(|(_, term)| *term > 0);
    let leaders: BTreeMap<u64, Member> = with_term().map(|(leader, term)| (term, leader)).collect();

    let mut tenures = Tenures::new();
    let mut latest_terms = BTreeMap::new();
    for (event, term_max) in events.iter().zip(highest_terms(events)) {
        if let Some((leader, term @ 1..)) = event.shown_leader() {
            latest_terms.insert(leader, term);
            tenures.entry((leader, term)).or_insert(event.at);
        }
        let Some((leader, at)) = sign_of_leader(event) else { continue };
        let Some(&term) = latest_terms.get(&leader) else { continue };
        let is_next_taken =
            term_max.checked_sub(1) == Some(term) && leaders.get(&term_max).is_some_and(|it| *it != leader);
        if term_max <= term || is_next_taken {
            tenures.entry((leader, term)).and_modify(|until| *until = at.max(*until));
        }
    }
    tenures
}

/// A server that this line shows to have led, and up to when.
fn sign_of_leader(event: &Event) -> Option<(Member, i64)> {
    use SymptomKind::{LateHeartbeat, TransfersLeadership};
    let is_own = event.standing == Some(Standing::Leads)
        || event.steps_down()
        || event.symptom.is_some_and(|symptom| matches!(symptom.kind, LateHeartbeat | TransfersLeadership));
    if is_own {
        return Some((event.server, event.at));
    }
    let lost = event.symptom.filter(|symptom| symptom.kind.is_loss()).and_then(|symptom| symptom.other);
    Some((lost.or(event.named_leader())?, event.at - TIMEOUT_US))
}

/// For each event, the highest term whose leader it can be about. A server's term never falls, and a term has no
/// leader before its win.
fn highest_terms(events: &[Event]) -> Vec<u64> {
    let mut own_terms = BTreeMap::new();
    let mut before_next_win = u64::MAX;
    let mut terms = Vec::with_capacity(events.len());
    for event in events.iter().rev() {
        if event.states_term {
            own_terms.insert(event.server, event.term);
        }
        terms.push(own_terms.get(&event.server).map_or(before_next_win, |own| before_next_win.min(*own)));
        if event.standing == Some(Standing::Wins) && event.term > 0 {
            before_next_win = event.term - 1;
        }
    }
    terms.reverse();
    terms
}
