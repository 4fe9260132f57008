//! Builds the `Frame` for the current playback position. It is the same type that the simulation sends,
//! so the page draws a recording with the same code. Fields that the files do not provide get neutral
//! values.

use model::clock::ClockRate;
use model::frame::recording::{LeaderChange, LocalizedText, MissingLeader, Recorded};
use model::frame::{
    DiskSpeed, EntryId, Frame, LOG_COLUMNS, Line, MessageKind, PACKETS_MAX, Packet, Quorum, RPC_ENTRIES_MAX,
    Role, RpcFields, Server,
};
use model::ids::{Endpoint, ServerId};
use model::time::{Span, Time};

use super::changes::step;
use super::{LOOKBACK, entries};
use crate::Recording;
use crate::analysis::Run;
use crate::analysis::log_terms::UNKNOWN;
use crate::analysis::report::Turn;
use crate::analysis::server_state::ServerState;
use crate::event::{Kind, Member, Message};
use crate::parse::logs::Kind as LogKind;
use crate::text::localized;

/// The typical message delay in the simulation, for which the stage animation is tuned.
const SIMULATED_DELAY_US: u64 = 150_000;

/// The maximum number of leader changes in a frame.
const LISTED_TURNS_MAX: usize = 200;

pub(crate) fn frame(recording: &Recording, lines: Vec<Line>, lines_reset: bool) -> Frame {
    let Recording { upto, at, columns, .. } = recording;
    let run = recording.run();
    let server = |(id, member)| server(run, (id, member), *upto, *columns);
    let servers: Vec<Server> = run.shown_servers.members().map(server).collect();
    let log = recording.log.info.as_ref().map(|info| info.log);
    let unknown_terms =
        servers.iter().filter(|it| !is_term_known(it, &servers, log)).map(|it| it.id).collect();
    let majority = majority(run, *upto);
    let report = listed_report(run, *upto);
    let leader_changes: Vec<_> = report.iter().map(|turn| run.describe(turn, &recording.log)).collect();
    let counts = [("count", report.len().to_string()), ("all", run.report.len().to_string())];
    let shortened = (report.len() < run.report.len()).then(|| localized("remark.shortened", &counts));
    let missing_leader = log.and_then(|_| missing_leader(run, *upto, *at));
    Frame {
        at: *at,
        end: run.end(),
        event_count: *upto as u64,
        servers,
        quorum: Some(Quorum { votes: majority, copies: majority, commit: None, stuck: None }),
        first_column: *columns,
        packets: packets(run, *upto, *at),
        promises: run.promises(),
        lines,
        lines_reset,
        step: step(run, *upto),
        recorded: Some(Recorded {
            is_example: recording.log.is_example,
            slowdown: slowdown(run),
            runs: recording.runs.iter().map(|run| run.summary(&recording.log)).collect(),
            run: recording.shown as u32,
            headline: headline(recording, &leader_changes),
            finding: recording.findings[recording.shown].first().cloned(),
            leader_changes,
            unknown_terms,
            missing_leader,
            clock: run.start_of_clock(&recording.log),
            remarks: [&run.remarks(&recording.log), shortened.as_slice(), recording.file_remarks()].concat(),
        }),
        ..Frame::default()
    }
}

/// Says why the picture of a vendor log has no leader, or returns `None` if it has one.
fn missing_leader(run: &Run, upto: usize, at: Time) -> Option<MissingLeader> {
    let leads = |(_, member)| run.known(member, upto).is_some_and(|state| state.role == Role::Leader);
    if run.shown_servers.members().any(leads) {
        None
    } else if run.outages().iter().any(|outage| outage.contains(&at)) {
        Some(MissingLeader::Nobody)
    } else {
        Some(MissingLeader::Unknown)
    }
}

/// Whether the files show a server's current term. `log` is `None` for a trace.
fn is_term_known(server: &Server, all: &[Server], log: Option<LogKind>) -> bool {
    let is_zero = server.term == 0;
    match (log, server.role) {
        (_, Role::Unknown) | (Some(_), Role::Down) if is_zero => false,
        // These followers adopt a new leader's term without logging it.
        (Some(LogKind::Hashicorp | LogKind::MongoDb), role) => {
            let may_be_ahead =
                |other: &Server| other.term > server.term || (other.role == Role::Leader && other.term == 0);
            let may_be_outdated =
                matches!(role, Role::Follower | Role::Unknown) && all.iter().any(may_be_ahead);
            !is_zero && !may_be_outdated
        }
        _ => true,
    }
}

/// Returns the page of the report that contains the playback position. Pages are counted from the end,
/// where a recording opens.
fn listed_report(run: &Run, upto: usize) -> &[Turn] {
    let later = run.report.len() - run.report.partition_point(|turn| turn.nth() < upto);
    let mut pages = run.report.rchunks(LISTED_TURNS_MAX);
    pages.clone().nth(later / LISTED_TURNS_MAX).or(pages.next_back()).unwrap_or_default()
}

/// Returns the worst violation or, if there is none, the explanation of the latest leader change.
fn headline(recording: &Recording, leader_changes: &[LeaderChange]) -> LocalizedText {
    let run = recording.run();
    let latest = leader_changes.iter().rfind(|change| change.at <= recording.at).or(leader_changes.first());
    let change = latest.filter(|_| run.found().is_empty());
    change.map_or_else(|| run.verdict(&recording.log), |change| change.message.clone())
}

/// Returns the factor by which playback is slowed down so that messages are visible.
pub(crate) fn slowdown(run: &Run) -> u32 {
    run.median_delay.map_or(1, |delay| (SIMULATED_DELAY_US / delay.us().max(1_000)).max(1) as u32)
}

/// Returns the majority of the most recently listed voters, or of the shown servers if no recent event
/// lists any.
fn majority(run: &Run, upto: usize) -> u8 {
    let voters = run.events[..upto].iter().rev().take(LOOKBACK).map(|event| event.voters.count());
    let voters = voters.into_iter().find(|count| *count > 0).unwrap_or(run.shown_servers.len().into());
    (voters / 2 + 1) as u8
}

fn server(run: &Run, (id, member): (ServerId, Member), upto: usize, columns: Option<u64>) -> Server {
    let (log, voters) = Default::default();
    let unknown =
        ServerState { role: Role::Unknown, term: 0, vote: None, commit: 0, log, voters, leader: None };
    let state = run.known(member, upto).unwrap_or(&unknown);
    let others = || run.shown_servers.members().filter(|(other, _)| *other != id);
    let in_its_term = |member| run.known(member, upto).filter(|other| other.term == state.term);
    let leads = |member| in_its_term(member).is_some_and(|other| other.role == Role::Leader);
    let votes_for_it = |voter| in_its_term(voter).is_some_and(|other| other.vote == Some(member));
    let leader = if state.role == Role::Leader {
        Some(id)
    } else {
        let named = state.leader.and_then(|leader| run.shown_servers.id(leader));
        named.or_else(|| others().find(|(_, other)| leads(*other)).map(|(leader, _)| leader))
    };
    Server {
        id,
        role: state.role,
        paused: false,
        stays_down: false,
        term: state.term,
        voted_for: state.vote.and_then(|vote| run.shown_servers.id(vote)),
        leader,
        last_index: state.log.last,
        last_term: state.log.at(state.log.last),
        durable_index: state.log.last,
        commit_index: state.commit,
        applied: state.commit,
        snapshot: 0,
        queue: 0,
        inbox: 0,
        has_vote: true,
        sends_to: others().map(|(other, _)| other).collect(),
        timer: None,
        votes: run
            .shown_servers
            .members()
            .filter(|(_, voter)| votes_for_it(*voter))
            .map(|(voter, _)| voter)
            .collect(),
        progress: Vec::new(),
        log: entries(&state.log, (state.log.last + 1).saturating_sub(LOG_COLUMNS as u64)),
        earlier: columns.map(|first| entries(&state.log, first)).unwrap_or_default(),
        disk_speed: DiskSpeed::Usual,
        clock_rate: ClockRate::EXACT,
        lease_left: None,
        disk: None,
    }
}

/// Returns the messages in flight. A message that never arrives is shown for the median delay.
fn packets(run: &Run, upto: usize, at: Time) -> Vec<Packet> {
    let recent = (0..upto).rev().filter(|nth| run.events[*nth].kind == Kind::Sends).take(LOOKBACK);
    let packet = |nth: usize| {
        let (sent, message) = (run.time(nth), run.events[nth].message?);
        let arrived = run.received_by[nth].map(|arrived| run.time(arrived));
        let due = arrived.unwrap_or(sent + run.median_delay.unwrap_or(Span::ZERO));
        let answers = matches!(message.kind, MessageKind::VoteAnswer | MessageKind::AppendAnswer);
        (due > at && message.from != message.to).then_some(Packet {
            id: nth as u64,
            kind: message.kind,
            term: Some(message.term),
            from: Endpoint::Server(run.shown_servers.id(message.from)?),
            to: Endpoint::Server(run.shown_servers.id(message.to)?),
            sent,
            due,
            delays: Vec::new(),
            held: false,
            cut: run.is_lost(nth),
            granted: answers.then_some(!message.is_refused),
            entries: message.entries as u32,
            item: None,
            number: None,
            answer: None,
            is_saved: false,
            rpc: rpc_fields(message, run.known(message.from, nth + 1)),
        })
    };
    let mut packets: Vec<Packet> = recent.filter_map(packet).take(PACKETS_MAX).collect();
    packets.reverse();
    packets
}

/// Returns the fields that the files reveal. The terms of entries come from the sender's log.
fn rpc_fields(message: Message, sender: Option<&ServerState>) -> RpcFields {
    let Some(ServerState { log, .. }) = sender else { return RpcFields::default() };
    let known = |index| Some(EntryId { index, term: log.at(index) }).filter(|id| id.term != UNKNOWN);
    let mut fields = RpcFields::default();
    match message.kind {
        MessageKind::Append => {
            fields.prev = if message.index == 0 { Some(EntryId::default()) } else { known(message.index) };
            fields.entries = entries(log, message.index + 1);
            fields.entries.truncate(RPC_ENTRIES_MAX.min(message.entries as usize));
        }
        MessageKind::AppendAnswer if !message.is_refused => fields.matched = Some(message.index),
        MessageKind::Vote | MessageKind::PreVote => fields.last = known(log.last),
        _ => {}
    }
    fields
}
