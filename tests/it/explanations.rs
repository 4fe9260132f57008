//! Tests the rule line of the Raft view: every decision has an explanation in both languages, and its
//! values are those of the server. Also tests the changes and the RPC fields of a frame.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use driver::script::Script;
use model::command::Command;
use model::frame::{
    ChangeKind, EntryId, EventKind, Explanation, Fact, Frame, MessageKind, Pin, REQUESTS_MAX, Role, Server,
    Stride,
};
use model::ids::ServerId;
use model::rules::{Rule, Rules};
use model::time::Time;
use model::wire::{Start, ToWorker};
use model::words::{Arg, Words, placeholders};
use scene::text::explanation::{RuleLine, rule_line};
use tests::{World, rule, sample_size, words};

use crate::support::random_runs::for_each_step;

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_decision_of_random_runs_is_explained_with_the_servers_values() {
    let languages = [words("en"), words("ko")];
    // For each kind of problem, the first example.
    let problems = Mutex::new(BTreeMap::new());
    let decisions = Mutex::new(BTreeSet::new());
    for_each_step(|seed, before, frame| {
        let Some(line) =
            frame.step.as_ref().map(|step| &step.line).filter(|line| line.event_number == frame.event_count)
        else {
            return;
        };
        let found = match frame.explanation() {
            Some(explanation) => {
                decisions.lock().unwrap().insert(explanation.decision.clone());
                let texts = languages.iter().flat_map(|words| text_problems(frame, explanation, words));
                texts.chain(value_problems(before, frame, explanation)).collect()
            }
            None if frame
                .headline
                .as_ref()
                .is_some_and(|(kind, _)| kind.is_violation() || *kind == Fact::SplitVote) =>
            {
                Vec::new()
            }
            None if is_decision(line.kind) => vec![format!("{} has no explanation", line.text)],
            None => Vec::new(),
        };
        for problem in found {
            let example = || format!("seed {seed} at {}: {}", frame.at, sentence(frame, &languages[0]));
            problems.lock().unwrap().entry(problem).or_insert_with(example);
        }
    });
    let (problems, decisions) = (problems.into_inner().unwrap(), decisions.into_inner().unwrap());
    assert!(problems.is_empty(), "{problems:#?}");
    let all = languages[0].iter().map(|(key, _)| key).filter(|key| key.starts_with("explain.decision."));
    let unseen: Vec<&str> = all.filter(|key| !decisions.contains(*key)).collect();
    println!("{} decisions occurred, but not {unseen:?}", decisions.len());
    assert!(unseen.len() <= sample_size(5, 3), "the runs hardly cover the decisions: {unseen:?}");
}

fn is_decision(kind: EventKind) -> bool {
    use EventKind::*;
    let elections = [StartsPreVote, WouldVote, Campaigns, Votes, RefusesVote, CountsVote, Leads, StepsDown];
    let terms = [MakesWay, AdoptsTerm, RejectsOldTerm, IgnoresRival, SendsTimeoutNow, AbortsTransfer];
    let log =
        [Appends, Truncates, RefusesAppend, MissesEntry, Matched, SendsAgain, Commits, LearnsCommitIndex];
    let requests = [Applies, AnswersFromCache, KnowsRequest, Queues, QueueFull, DecidesBeforeWriting];
    let sessions =
        [Redirects, RefusesExpired, RefusesGivenUp, SessionExpires, ConfirmsLead, Shows, DefersElection];
    let disk = [Restart, Recovers, RefusesToStart, CutsTornRecord, OverwritesInPlace];
    let snapshots = [TakesSnapshot, SendsSnapshot, InstallsSnapshot, IgnoresSnapshot];
    let members = [CatchesUp, ChangesMembers, RefusesChange];
    [&elections[..], &terms, &log, &requests, &sessions, &disk, &snapshots, &members]
        .iter()
        .any(|kinds| kinds.contains(&kind))
}

fn text_problems(frame: &Frame, explanation: &Explanation, words: &Words) -> Vec<String> {
    let mut problems = Vec::new();
    for key in explanation.grounds.iter().map(|ground| &ground.text).chain([&explanation.decision]) {
        if words.get(key).is_none() {
            problems.push(format!("{key} has no text"));
        }
        let unfilled =
            placeholders(words.text(key)).into_iter().filter(|name| !explanation.args.contains_key(name));
        problems.extend(unfilled.map(|name| format!("{key} lacks {name}")));
    }
    let line = rule_line(frame, words).expect("there is a line");
    let reasons: usize =
        line.reasons.iter().flat_map(|reason| &reason.parts).map(|part| part.0.chars().count()).sum();
    if !(1..=2).contains(&line.reasons.len()) || line.decision.chars().count() > 60 || reasons > 135 {
        let keys: Vec<&String> = explanation.grounds.iter().map(|ground| &ground.text).collect();
        problems.push(format!("{} with {keys:?} does not fit the line", explanation.decision));
    }
    problems
}

/// Compares the values of an explanation with the servers in the frames before and after the decision.
fn value_problems(before: &Frame, frame: &Frame, explanation: &Explanation) -> Vec<String> {
    let text = |name: &str| match explanation.args.get(name) {
        Some(Arg::Plain(text)) => Some(text.as_str()),
        _ => None,
    };
    let number = |name: &str| text(name).map(|text| text.parse::<u64>().expect(name));
    let named = |name: &str| text(name).map(|text| text.parse::<ServerId>().expect(name));
    let (Some(old), Some(new)) = (before.server(explanation.server), frame.server(explanation.server)) else {
        return vec!["the server is not in the frame".to_string()];
    };
    let decision = explanation.decision.trim_start_matches("explain.decision.");
    let has = |key: &str| explanation.grounds.iter().any(|ground| ground.text.ends_with(key));
    let term_at = |server: &Server, name| Some(server.entry(number(name)?)?.term);
    let progress =
        |server: &Server| server.progress.iter().find(|known| Some(known.server) == named("peer")).cloned();
    let arrived =
        before.packets.iter().filter(|packet| packet.due == frame.at && !old.paused && old.inbox == 0);
    let arrived: Vec<_> = arrived.filter(|packet| packet.to.to_string() == new.id.to_string()).collect();
    // A crowded frame leaves out its oldest messages, and one of those may have arrived instead.
    let is_known = arrived.len() == 1 && before.omitted_packets == 0;
    let packet = arrived.first().filter(|packet| is_known && !packet.kind.is_heartbeat());
    let is_right = frame.rules == Rules::default();
    // During a membership change, the frame also lists votes that do not count.
    let is_counting = decision.starts_with("counts-") && frame.servers.iter().all(|server| server.has_vote);
    let expected = [
        ("term", Some(new.term)),
        ("old-term", Some(old.term)),
        ("own-last", Some(new.last_index)),
        ("own-last-term", Some(new.last_term)),
        ("commit", Some(new.commit_index)),
        ("old-applied", Some(old.applied)),
        ("snapshot", Some(new.snapshot)),
        ("last", Some(if decision.starts_with("replaces") { old.last_index } else { new.last_index })),
        ("first", decision.starts_with("a").then_some(old.last_index + 1)),
        (
            "entry",
            (decision.starts_with("commits") || decision == "learns-commit").then_some(new.commit_index),
        ),
        ("entry-term", term_at(new, "entry")),
        ("removed-term", term_at(old, "first")),
        ("first-term", term_at(new, "first")),
        ("found-term", term_at(new, "prev")),
        ("prev-term", term_at(new, "prev").filter(|_| has("has-previous") || has("refused-term"))),
        ("next", progress(new).map(|known| known.next)),
        ("match", progress(new).map(|known| known.matched)),
        ("votes", (is_counting && is_right).then_some(new.votes.len() as u64)),
        ("prev", packet.and_then(|packet| packet.rpc.prev.map(|id| id.index).or(packet.rpc.rejected))),
        ("their-last", packet.and_then(|packet| Some(packet.rpc.last?.index))),
        ("their-last-term", packet.and_then(|packet| Some(packet.rpc.last?.term))),
        ("their-term", packet.and_then(|packet| packet.term).filter(|_| has("reason.terms"))),
        ("leader-commit", packet.and_then(|packet| packet.rpc.leader_commit)),
    ];
    let differs = |(name, value): &(&str, Option<u64>)| number(name).zip(*value).is_some_and(|(a, b)| a != b);
    let mut wrong: Vec<&str> = expected.into_iter().filter(differs).map(|(name, _)| name).collect();
    let holds = |pin: &Pin| match *pin {
        Pin::Entry { server: id, index } if has("copies-on-disk") && id != new.id => {
            new.progress.iter().all(|known| known.server != id || known.matched >= index)
        }
        Pin::Entry { index, .. } if has("copies-on-disk") => new.durable_index >= index,
        Pin::CacheRow { server, client, number } if has("in-cache") => {
            let rows = || frame.answers.iter().filter(|saved| saved.server == server);
            // A frame leaves out the older rows of a long cache.
            rows().any(|saved| (saved.client, saved.number) == (client, number))
                || rows().count() >= REQUESTS_MAX
        }
        _ => true,
    };
    let facts = [
        ("vote", named("vote").is_none_or(|vote| new.voted_for == Some(vote))),
        ("not-voted", !has("not-voted") || old.term < new.term || old.voted_for.is_none()),
        ("reads-no-vote", !has("reads-no-vote") || new.voted_for.is_none()),
        ("role", decision != "leads" || new.role == Role::Leader),
        ("pins", explanation.grounds.iter().flat_map(|ground| &ground.pins).all(holds)),
        ("skipped", !is_right || explanation.grounds.iter().all(|ground| !ground.is_skipped)),
        ("user-code", frame.rules.written.is_some() || !has("user-code")),
    ];
    wrong.extend(facts.into_iter().filter(|(_, is_true)| !is_true).map(|(name, _)| name));
    wrong.into_iter().map(|name| format!("{decision}: wrong {name}")).collect()
}

/// The rule line as text. A skipped reason is enclosed in tildes.
fn sentence(frame: &Frame, words: &Words) -> String {
    let Some(RuleLine { decision, reasons, .. }) = rule_line(frame, words) else { return String::new() };
    reasons.iter().fold(decision, |sentence, reason| {
        let text: String = reason.parts.iter().map(|(part, _)| part.as_str()).collect();
        if reason.is_skipped { format!("{sentence} ~{text}~") } else { format!("{sentence} {text}") }
    })
}

/// Opens a script at its beginning.
fn open(script: &str) -> World {
    World::start(Start { at: Time::ZERO, ..Script::read(script).expect("a valid script").run() })
}

/// Steps forward until the English rule line contains `wanted`.
fn step_to(world: &mut World, wanted: &str) -> Frame {
    let (words, mut seen) = (words("en"), Vec::new());
    for _ in 0..400 {
        let frame = world.ask(ToWorker::Step(Stride::Line)).frame;
        let sentence = sentence(&frame, &words);
        if sentence.contains(wanted) {
            return frame;
        }
        seen.push(sentence);
    }
    panic!("no step says {wanted:?}: {seen:#?}")
}

fn changes(frame: &Frame) -> Vec<ChangeKind> {
    frame.step.iter().flat_map(|step| &step.changes).map(|change| change.kind.clone()).collect()
}

/// A is left with entries 2 and 3 of term 1. B leads term 2 and C leads term 3 before A returns.
const REPAIR: &str = "world seed=4 patience-ms=60000
time-out server=A
until A mark=1
partition groups=A/BCDE
buy client=Cheolsu item=magic-shield server=A
until A durable=3
crash server=A
heal-all
pass ms=2700
time-out server=B
until B mark=2
crash server=B
pass ms=2800
time-out server=C
until C mark=3
restart server=A
until A generation=3
";

#[test]
fn stepping_stops_where_the_leader_goes_back_and_the_tail_is_replaced() {
    let mut world = open(REPAIR);
    step_to(
        &mut world,
        "A refuses C’s entries. The preceding entry must be term 2, index 2. At index 2 it has term 1.",
    );
    let back = step_to(
        &mut world,
        "C backs up and resends from entry 2. A refused: at index 2 it has term 1, where C has term 2. \
         The logs may still agree at index 1: nextIndex 3 → 2.",
    );
    let append = back.packets.iter().rfind(|packet| packet.kind == MessageKind::Append).unwrap();
    let terms: Vec<u64> = append.rpc.entries.iter().map(|entry| entry.term).collect();
    assert_eq!((append.rpc.prev, terms), (Some(EntryId { index: 1, term: 1 }), vec![2, 3]));

    let replaced = step_to(&mut world, "Its entry 2 had term 1, not term 2, so it truncates its log there.");
    let removed = back.servers[0].log[1..].to_vec();
    assert!(changes(&replaced).contains(&ChangeKind::Truncated { removed }));

    world.act(Command::Crash { server: ServerId::new(0) });
    assert_eq!(world.frame().explanation(), None);
    world.ask(ToWorker::Undo);
    let rewound = world.ask(ToWorker::SeekLine { event_number: back.event_count }).frame;
    assert_eq!(rewound.step, back.step);
    world.advance(replaced.at.ms() + 10_000);
    assert_eq!(world.frame().step, None, "a highlight ends with its step");
}

#[test]
fn a_retry_at_the_next_leader_names_the_entry_that_saved_its_reply() {
    let script = "world seed=4 patience-ms=6000\ntime-out server=A\nuntil A mark=1\nlose-answer client=Cheolsu\n\
                  buy client=Cheolsu item=magic-shield\nuntil A mark=3\npass ms=300\ncrash-leader\n";
    let frame = step_to(&mut open(script), "Cheolsu #1 is already there, with the reply “bought”.");
    assert!(sentence(&frame, &words("en")).contains("when it applied entry 3"));
    assert!(!frame.answers.is_empty() && frame.answers.iter().all(|saved| saved.index == Some(3)));
    assert!(matches!(changes(&frame)[0], ChangeKind::CacheHit { number: 1, .. }));
}

#[test]
fn stepping_stops_at_a_snapshot_that_follows_a_heartbeat() {
    let script = "world seed=4 snapshot-every=3\ntime-out server=A\nuntil E mark=1\ncrash server=E\n\
                  buy client=Cheolsu item=magic-shield\npass ms=5000\nrestart server=E\n";
    let mut world = open(script);
    step_to(&mut world, "E restarts as a follower.");
    step_to(&mut world, "A sends E a snapshot (InstallSnapshot). E needs the entries from index 2 on.");
}

#[test]
fn a_wrong_rule_strikes_out_its_reason_and_user_code_is_named() {
    let own_code = Rule::read_from("written", "fn grants_vote(candidate, me) { true }").unwrap();
    for (rule, wanted) in [
        (rule("votes:many"), "~It may vote only once in term 1.~"),
        (rule("log-check:off"), "must not be behind its own (term 0, index 0).~"),
        (rule("quorum:one"), "~It takes a majority of all servers: 3 of 5.~"),
        (rule("commit:index-only"), "~The entry’s term 1 must equal its own term 1.~"),
        (own_code, "Your code decided: grants_vote."),
    ] {
        step_to(&mut World::start(Start { rules: vec![rule], ..Start::default() }), wanted);
    }
}

#[test]
fn decisions_that_the_random_runs_miss_are_explained() {
    let late_append = include_str!("../scripts/a_late_copy_of_an_append_truncates_nothing.txt");
    let old_leader = include_str!("../scripts/a_cut_off_leader_returns_and_follows.txt");
    let early_change = include_str!("../scripts/a_new_leader_changes_nothing_before_it_has_committed.txt");
    for (script, name, wanted) in [
        (
            late_append,
            "bug:always-truncates",
            "~It may remove only entries that conflict with the leader’s.~",
        ),
        (old_leader, "generation:ignored", "keeps leading and ignores"),
        (early_change, "bug:none", "It has not yet committed an entry of its own term"),
    ] {
        let mut start = Start { at: Time::ZERO, ..Script::read(script).unwrap().run() };
        start.rules.push(rule(name));
        step_to(&mut World::start(start), wanted);
    }
}
