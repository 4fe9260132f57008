//! Builds the `Frame` for the current playback position. It is the same type that the simulation sends,
//! so the page draws a recording with the same code. Fields that the files do not provide get neutral
//! values.

use model::frame::{
    DiskSpeed, Entry, EntryKind, Frame, LOG_COLUMNS, Line, MessageKind, PACKETS_MAX, Packet, Quorum, Role,
    Server,
};
use model::ids::{Endpoint, ServerId};
use model::recording::{Recorded, Told, Turn};
use model::time::{Span, Time};

use crate::Recording;
use crate::event::{Kind, Member};
use crate::known::Known;
use crate::run::Run;
use crate::terms::Terms;

/// The typical message delay in the simulation, for which the stage animation is tuned.
const SIMULATED_TRIP_US: u64 = 150_000;

/// How far to search back for messages in flight and for the voters.
const RECENT: usize = 1_000;

pub fn frame(recording: &Recording, lines: Vec<Line>, lines_reset: bool) -> Frame {
    let Recording { upto, at, columns, .. } = recording;
    let run = recording.run();
    let server = |(id, member)| server(run, (id, member), *upto, *columns);
    let majority = majority(run, *upto);
    let turns = run.told_turns(&recording.log);
    Frame {
        at: *at,
        end: run.end(),
        happened: *upto as u64,
        servers: run.cast.members().map(server).collect(),
        quorum: Some(Quorum { votes: majority, copies: majority, commit: None, stuck: None }),
        columns: *columns,
        packets: packets(run, *upto, *at),
        promises: run.promises(),
        lines,
        lines_reset,
        recorded: Some(Recorded {
            names: recording.names(),
            slowdown: slowdown(run),
            runs: recording.runs.iter().map(Run::verdict).collect(),
            run: recording.shown as u32,
            headline: headline(recording, &turns),
            finding: recording.findings[recording.shown].first().cloned(),
            turns,
            remarks: recording.remarks(),
        }),
        ..Frame::default()
    }
}

/// Returns the worst violation or, if there is none, the explanation of the latest leader change.
fn headline(recording: &Recording, turns: &[Turn]) -> Told {
    let run = recording.run();
    let latest = turns.iter().rfind(|turn| turn.at <= recording.at).or(turns.first());
    let turn = latest.filter(|_| run.found().is_empty());
    turn.map_or_else(|| run.verdict(), |turn| turn.told.clone())
}

/// Returns the factor by which playback is slowed down so that messages are visible.
pub fn slowdown(run: &Run) -> u32 {
    run.trip.map_or(1, |trip| (SIMULATED_TRIP_US / trip.us().max(1_000)).max(1) as u32)
}

/// Returns the majority of the most recently listed voters, or of the shown servers if no recent event
/// lists any.
fn majority(run: &Run, upto: usize) -> u8 {
    let voters = run.events[..upto].iter().rev().take(RECENT).map(|event| event.voters.count());
    let voters = voters.into_iter().find(|count| *count > 0).unwrap_or(run.cast.len().into());
    (voters / 2 + 1) as u8
}

fn server(run: &Run, (id, member): (ServerId, Member), upto: usize, columns: Option<u64>) -> Server {
    let (log, voters) = Default::default();
    let nothing = Known { role: Role::Unknown, term: 0, vote: None, commit: 0, log, voters, leader: None };
    let known = run.known(member, upto).unwrap_or(&nothing);
    let others = || run.cast.members().filter(|(other, _)| *other != id);
    let in_its_term = |member| run.known(member, upto).filter(|other| other.term == known.term);
    let leads = |member| in_its_term(member).is_some_and(|other| other.role == Role::Leader);
    let votes_for_it = |voter| in_its_term(voter).is_some_and(|other| other.vote == Some(member));
    let leader = if known.role == Role::Leader {
        Some(id)
    } else {
        let named = known.leader.and_then(|leader| run.cast.id(leader));
        named.or_else(|| others().find(|(_, other)| leads(*other)).map(|(leader, _)| leader))
    };
    Server {
        id,
        role: known.role,
        paused: false,
        stays_down: false,
        generation: known.term,
        voted_for: known.vote.and_then(|vote| run.cast.id(vote)),
        leader,
        last_index: known.log.last,
        last_generation: known.log.at(known.log.last),
        durable_index: known.log.last,
        high_water_mark: known.commit,
        applied: known.commit,
        snapshot: 0,
        queue: 0,
        inbox: 0,
        has_vote: true,
        sends_to: others().map(|(other, _)| other).collect(),
        timer: None,
        votes: run.cast.members().filter(|(_, voter)| votes_for_it(*voter)).map(|(voter, _)| voter).collect(),
        progress: Vec::new(),
        log: entries(&known.log, (known.log.last + 1).saturating_sub(LOG_COLUMNS as u64)),
        earlier: columns.map(|first| entries(&known.log, first)).unwrap_or_default(),
        disk_speed: DiskSpeed::Usual,
        disk: None,
    }
}

fn entries(log: &Terms, first: u64) -> Vec<Entry> {
    let entry = |index| Entry {
        index,
        generation: log.at(index),
        kind: EntryKind::Unknown,
        client: None,
        number: None,
        item: None,
        count: None,
    };
    (first.max(1)..=log.last).take(LOG_COLUMNS).map(entry).collect()
}

/// Returns the messages in flight. A message that never arrives is shown for the median delay.
fn packets(run: &Run, upto: usize, at: Time) -> Vec<Packet> {
    let recent = (0..upto).rev().filter(|nth| run.events[*nth].kind == Kind::Sends).take(RECENT);
    let packet = |nth: usize| {
        let (sent, message) = (run.time(nth), run.events[nth].message?);
        let arrived = run.received_by[nth].map(|arrived| run.time(arrived));
        let due = arrived.unwrap_or(sent + run.trip.unwrap_or(Span::ZERO));
        let answers = matches!(message.kind, MessageKind::VoteAnswer | MessageKind::AppendAnswer);
        (due > at && message.from != message.to).then_some(Packet {
            id: nth as u64,
            kind: message.kind,
            generation: Some(message.term),
            from: Endpoint::Server(run.cast.id(message.from)?),
            to: Endpoint::Server(run.cast.id(message.to)?),
            sent,
            due,
            held: false,
            cut: run.is_lost(nth),
            granted: answers.then_some(!message.is_refused),
            entries: message.entries as u32,
            item: None,
            number: None,
            answer: None,
            is_saved: false,
        })
    };
    let mut packets: Vec<Packet> = recent.filter_map(packet).take(PACKETS_MAX).collect();
    packets.reverse();
    packets
}
