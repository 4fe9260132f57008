//! Finds what has decided a run. Each function looks for one kind of evidence in the frame and the episode.

use model::frame::{Episode, EventKind, Fact, Frame, Objection, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::rules::Dedupe;
use model::words::{Arg, plain};

use super::{Caption, Evidence, SETS};
use crate::text::labels::args;

const ALARM: &str = "alarm";

pub(super) fn of(frame: &Frame, episode: &Episode) -> Option<Evidence> {
    let leader = frame.leader()?;
    [overlap, retry].into_iter().find_map(|find| find(frame, episode, leader))
}

/// A fault that has decided the run, even if that was long before its ending and nobody leads now.
pub(super) fn cause(frame: &Frame, episode: &Episode) -> Option<Evidence> {
    [members, cut_link, late_message].into_iter().find_map(|find| find(frame, episode))
}

pub(super) fn caption<const N: usize>(
    name: &'static str,
    class: &'static str,
    values: [(&'static str, Arg); N],
) -> Caption {
    Caption { name, values: args(values), class }
}

fn named(server: ServerId) -> (&'static str, Arg) {
    ("server", plain(server))
}

fn count(number: usize) -> (&'static str, Arg) {
    ("count", plain(number))
}

fn listed(servers: &[ServerId]) -> (&'static str, Arg) {
    ("servers", plain(servers.iter().map(ServerId::to_string).collect::<Vec<_>>().join(", ")))
}

fn servers(frame: &Frame, is_so: impl Fn(&Server) -> bool) -> Vec<ServerId> {
    frame.servers.iter().filter(|it| is_so(it)).map(|it| it.id).collect()
}

fn voters(frame: &Frame, episode: &Episode, leader: &Server) -> Vec<ServerId> {
    servers(frame, |it| episode.votes.contains(&(leader.id, it.id)))
}

fn facts(episode: &Episode) -> impl DoubleEndedIterator<Item = &Fact> {
    episode.lines.iter().map(|line| &line.fact)
}

/// The copies of the newest purchase and the voters, until the winner begins to copy its log.
fn overlap(frame: &Frame, episode: &Episode, leader: &Server) -> Option<Evidence> {
    episode.lines.last().filter(|it| it.kind == EventKind::Leads)?;
    frame.servers.iter().all(|it| it.id == leader.id || it.last_term < leader.term).then_some(())?;
    let sale = frame
        .servers
        .iter()
        .flat_map(|it| &it.log)
        .filter(|it| it.item.is_some() && it.term < leader.term)
        .max_by_key(|it| it.index)?;
    let sets = vec![servers(frame, |it| it.log.contains(sale)), voters(frame, episode, leader)];
    let both = servers(frame, |it| sets.iter().all(|set| set.contains(&it.id)));
    let mut captions = vec![
        caption("copies", SETS[0], [count(sets[0].len())]),
        caption("voters", SETS[1], [count(sets[1].len())]),
        if both.is_empty() {
            caption("in-neither", ALARM, [])
        } else {
            caption("in-both", "", [listed(&both), count(both.len())])
        },
    ];
    let refused = servers(frame, |server| {
        facts(episode).any(|it| matches!(it, Fact::Refuses { servers, candidate, why: Objection::LogBehind } if *candidate == server.id && *servers == both))
    });
    captions.extend(
        (!refused.is_empty())
            .then(|| caption("refused", "", [("server", listed(&both).1), listed(&refused)])),
    );
    Some(Evidence { sets, captions, ..Evidence::default() })
}

fn retry(frame: &Frame, episode: &Episode, leader: &Server) -> Option<Evidence> {
    let (&Fact::ChargesAgain { client } | &Fact::FindsInCache { client, .. }) = episode.newest_fact()? else {
        return None;
    };
    let number = frame.client(client)?.requests.first()?.number;
    let mut evidence =
        Evidence { captions: vec![caption("again", "", [("number", plain(number))])], ..Evidence::default() };
    if episode.newest_fact()?.is_violation() {
        evidence.arrows.push((Endpoint::Client(client), Endpoint::Server(leader.id)));
        let why =
            if frame.rules.dedupe == Dedupe::LeaderMemory { "reply-not-shared" } else { "not-recognized" };
        evidence.captions.extend([caption(why, "", []), caption("sold-again", ALARM, [named(leader.id)])]);
    } else {
        let saved = frame.answers.iter().filter(|it| (it.client, it.number) == (client, number));
        evidence.captions.push(caption("saved-replies", "", [count(saved.count())]));
    }
    Some(evidence)
}

/// After servers were switched off in a change of members, how many of the members still run.
fn members(frame: &Frame, episode: &Episode) -> Option<Evidence> {
    let has = |kind| episode.lines.iter().any(|line| line.kind == kind);
    if !has(EventKind::ChangesMembers) || !has(EventKind::Crash) && !has(EventKind::SwitchedOff) {
        return None;
    }
    let running = servers(frame, |it| it.has_vote && it.role != Role::Down);
    let needed = usize::from(frame.quorum.as_ref()?.votes);
    let captions = vec![
        caption("members-running", "", [count(running.len()), ("of", plain(frame.voters()))]),
        caption("members-needed", if running.len() < needed { ALARM } else { "" }, [count(needed)]),
    ];
    Some(Evidence { captions, ..Evidence::default() })
}

/// The only cut link, and what the server that could not hear the leader has done about it.
fn cut_link(frame: &Frame, episode: &Episode) -> Option<Evidence> {
    let ends = servers(frame, |one| frame.servers.iter().any(|other| frame.is_cut(one.id, other.id)));
    let [one, other] = ends[..] else { return None };
    let (deaf, has_campaigned) = facts(episode).find_map(|it| match *it {
        Fact::PreVote { server } => Some((server, false)),
        Fact::Campaigns { server, .. } => Some((server, true)),
        _ => None,
    })?;
    let first_leader = if deaf == one { other } else { one };
    let is_deposed =
        facts(episode).any(|it| matches!(*it, Fact::Deposed { server, .. } if server == first_leader));
    let outcome = match (has_campaigned, is_deposed) {
        _ if !ends.contains(&deaf) => return None,
        (true, true) => {
            [caption("raised-term", "", [named(deaf)]), caption("deposed", ALARM, [named(first_leader)])]
        }
        (false, false) if frame.leader()?.id == first_leader => {
            [caption("kept-term", "", [named(deaf)]), caption("still-leads", "", [named(first_leader)])]
        }
        _ => return None,
    };
    let cut = caption("cannot-hear", "", [named(deaf), ("other", plain(first_leader))]);
    let captions = std::iter::once(cut).chain(outcome).collect();
    Some(Evidence { captions, shows_terms: has_campaigned, ..Evidence::default() })
}

fn late_message(_: &Frame, episode: &Episode) -> Option<Evidence> {
    let (server, outcome) = facts(episode).find_map(|it| match it {
        Fact::Deletes { servers, is_late: true, is_sold: true, .. } => {
            Some((*servers.first()?, caption("deleted-sale", ALARM, [])))
        }
        Fact::ArrivesLate { server } => Some((*server, caption("kept-log", "", []))),
        _ => None,
    })?;
    let captions = vec![caption("got-late", SETS[0], [named(server)]), outcome];
    Some(Evidence { sets: vec![vec![server]], captions, ..Evidence::default() })
}
