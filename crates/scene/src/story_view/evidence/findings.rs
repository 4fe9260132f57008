//! Finds what has decided a run. Each function looks for one kind of evidence in the frame and the episode.

use model::frame::{Answer, Episode, EventKind, Fact, Frame, Objection, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::rules::Dedupe;
use model::shop::ReadTarget;
use model::words::{Arg, grouped, plain, word};

use super::{Caption, Evidence, SETS};
use crate::text::labels::args;

const ALARM: &str = "alarm";

pub(super) fn of(frame: &Frame, episode: &Episode) -> Option<Evidence> {
    let leader = frame.leader()?;
    [two_winners, overlap, election, retry, terms, followers_answer, orders]
        .into_iter()
        .find_map(|find| find(frame, episode, leader))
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

fn rival<'a>(frame: &'a Frame, leader: &Server) -> Option<&'a Server> {
    frame.servers.iter().find(|it| it.role == Role::Leader && it.id != leader.id)
}

fn two_winners(frame: &Frame, episode: &Episode, leader: &Server) -> Option<Evidence> {
    let winners = [rival(frame, leader).filter(|it| it.term == leader.term)?, leader];
    let sets = winners.map(|it| voters(frame, episode, it)).to_vec();
    let both = servers(frame, |it| sets.iter().all(|set| set.contains(&it.id)));
    let votes_for =
        |nth: usize, class| caption("votes-for", class, [named(winners[nth].id), listed(&sets[nth])]);

    // Two outlines around the same servers would mix into one color. The second is narrower, and so clear of the text.
    if sets[0] == sets[1] {
        let captions =
            vec![votes_for(0, SETS[1]), votes_for(1, SETS[1]), caption("all-voted-twice", ALARM, [])];
        return Some(Evidence { sets: vec![Vec::new(), both], captions, ..Evidence::default() });
    }

    let mut captions = vec![votes_for(0, SETS[0]), votes_for(1, SETS[1])];
    captions.extend((!both.is_empty()).then(|| caption("voted-twice", ALARM, [listed(&both)])));
    Some(Evidence { sets, captions, ..Evidence::default() })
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

fn election(frame: &Frame, episode: &Episode, leader: &Server) -> Option<Evidence> {
    let has_timed_out = facts(episode)
        .any(|it| matches!(*it, Fact::Campaigns { server, by_timer: true, .. } if server == leader.id));
    episode.newest_fact().filter(|it| has_timed_out && matches!(it, Fact::Wins { .. }))?;
    let voters = voters(frame, episode, leader);
    let silent = servers(frame, |it| it.role == Role::Down);
    let captions = [
        (!silent.is_empty()).then(|| caption("no-heartbeat", "faint", [listed(&silent)])),
        Some(caption("timed-out", "", [named(leader.id)])),
        Some(caption("one-vote-each", SETS[0], [listed(&voters)])),
    ];
    Some(Evidence {
        sets: vec![voters],
        captions: captions.into_iter().flatten().collect(),
        ..Evidence::default()
    })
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

/// A leader that has stepped down, or followers that obey the older of two leaders.
fn terms(frame: &Frame, episode: &Episode, leader: &Server) -> Option<Evidence> {
    let (from, to, captions) = match rival(frame, leader) {
        Some(old) => {
            let misled = facts(episode).rev().find_map(|it| match it {
                Fact::Deletes { servers, term, .. } if *term > old.term => Some(servers),
                _ => None,
            })?;
            let captions = vec![
                caption("obey", ALARM, [listed(misled), count(misled.len())]),
                caption("old-term", ALARM, [("term", plain(old.term))]),
            ];
            (old.id, *misled.last()?, captions)
        }
        None => {
            let (server, term) = facts(episode).rev().find_map(|it| match *it {
                Fact::Deposed { server, term } if term == leader.term => Some((server, term)),
                _ => None,
            })?;
            (
                leader.id,
                server,
                vec![
                    caption("sees-term", "", [named(server), ("term", plain(term))]),
                    caption("steps-down", "", []),
                ],
            )
        }
    };
    Some(Evidence {
        arrows: vec![(Endpoint::Server(from), Endpoint::Server(to))],
        captions,
        shows_terms: true,
        ..Evidence::default()
    })
}

/// In the lesson on followers, the balance that one of them has just shown, and whether it is out of date.
fn followers_answer(frame: &Frame, episode: &Episode, leader: &Server) -> Option<Evidence> {
    if frame.lesson != Some(LessonId::LeaderAndFollowers) || episode.lines.last()?.kind != EventKind::Sees {
        return None;
    }
    let customer = frame.clients.first().filter(|it| it.last_read == ReadTarget::Account)?;
    let read = customer.last_view.as_ref()?;
    let follower = frame.servers.iter().find(|it| it.id == read.server && it.id != leader.id)?;
    let latest = frame.accounts.iter().find(|it| it.server == leader.id && it.owner == customer.name)?;

    let value = || ("value", plain(grouped(read.money)));
    let mut captions = vec![caption("follower-answers", "faint", [named(follower.id)])];
    if read.money == latest.money {
        captions.push(caption("up-to-date", "", [value()]));
        return Some(Evidence { captions, ..Evidence::default() });
    }
    captions.push(caption("out-of-date", ALARM, [value()]));
    let sale = leader.log.iter().find(|entry| entry.item.is_some() && entry.index > read.as_of)?;
    if follower.applied < sale.index {
        let item = word(format!("item-short.{}", sale.item?.name()));
        captions.push(caption("not-applied", "", [("item", item)]));
    }
    Some(Evidence { captions, ..Evidence::default() })
}

/// Two orders of one customer, who has decided them, and how.
fn orders(frame: &Frame, episode: &Episode, _: &Server) -> Option<Evidence> {
    let [customer] = frame.clients.as_slice() else { return None };
    // A read is the only message of a customer without a number. Evidence would hide it.
    if frame.packets.iter().any(|packet| packet.term.is_none() && packet.number.is_none()) {
        return None;
    }
    let mut evidence = Evidence::default();
    let mut deciders = Vec::new();
    for fact in facts(episode) {
        let Fact::Tells { server, number, answer: answer @ (Answer::Done | Answer::NotEnoughMoney), .. } =
            *fact
        else {
            continue;
        };
        let item = word(format!(
            "item-short.{}",
            customer.requests.iter().find(|it| it.number == number)?.item.name()
        ));
        let class = if customer.account.money < 0 && !deciders.is_empty() { ALARM } else { "" };
        let name = if answer == Answer::Done { "sold" } else { "no-money" };
        evidence.captions.push(caption(name, class, [named(server), ("item", item)]));
        deciders.push(server);
    }
    let [first, second] = deciders[..] else { return None };
    let how = if first == second { "leader-decides" } else { "each-decides" };
    if facts(episode).any(|it| matches!(it, Fact::Orders { is_directed: true, .. })) {
        evidence.sets.push(deciders);
    }
    evidence.captions.insert(0, caption(how, "faint", []));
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
