//! Notes what the patterns do in the talk's finale.

use model::command::Command;
use model::frame::{Act, Finale};
use model::ids::ServerId;
use raft::{Entry, Note, Payload};
use simulation::sim::{Cause, Sim, TraceEvent};

/// Call this after every event. Each pattern is noted only when it first acts.
pub fn see(finale: &mut Finale, sim: &Sim, event: &TraceEvent) {
    let of_notes = event.notes().filter_map(|(server, note)| of_note(finale, sim, server, note));
    for act in Vec::from_iter(of_cause(finale, sim, &event.cause).into_iter().chain(of_notes)) {
        match (finale.acts.iter_mut().find(|earlier| earlier.pattern() == act.pattern()), act) {
            (Some(Act::Applies { followers, .. }), Act::Applies { followers: more, .. }) => {
                for follower in more {
                    if let Err(place) = followers.binary_search(&follower) {
                        followers.insert(place, follower);
                    }
                }
            }
            (Some(_), _) => {}
            (None, act) => finale.acts.push(act),
        }
    }
}

/// The leader that has taken the order.
fn seller(finale: &Finale) -> Option<ServerId> {
    if let Some(Act::Takes { leader, .. }) = finale.acts.first() { Some(*leader) } else { None }
}

fn order_number(entry: &Entry) -> Option<u64> {
    if let Payload::Request { number, .. } = entry.payload { Some(number.0) } else { None }
}

fn of_cause(finale: &Finale, sim: &Sim, cause: &Cause) -> Option<Act> {
    let leader = seller(finale)?;
    match cause {
        Cause::Synced { server, .. } if *server == leader => Some(Act::Writes { leader }),
        Cause::Command(Command::CrashLeader | Command::Crash { .. }) if sim.node(leader).is_none() => {
            Some(Act::Crashes { server: leader })
        }
        _ => None,
    }
}

fn of_note(finale: &Finale, sim: &Sim, server: ServerId, note: &Note) -> Option<Act> {
    let node = sim.node(server)?;
    let is_leader = node.leader() == Some(server);
    match *note {
        Note::Appends { last, .. } if is_leader => {
            Some(Act::Takes { leader: server, number: order_number(node.log().entries_from(last).first()?)? })
        }
        Note::CommitIndexRises { holders, .. } if seller(finale) == Some(server) => {
            Some(Act::Commits { holders, servers: sim.members().count() })
        }
        Note::Campaigns { .. } => Some(Act::TimesOut { server }),
        Note::Leads { term, .. } => Some(Act::Leads { server, term: term.0 }),
        Note::Applies { entry, .. } if !is_leader => {
            Some(Act::Applies { followers: vec![server], number: order_number(&entry)? })
        }
        Note::AnswersFromCache { number, .. } => Some(Act::AnswersRetry { leader: server, number: number.0 }),
        _ => None,
    }
}
