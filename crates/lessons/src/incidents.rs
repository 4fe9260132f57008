//! Real-world failures, reproduced on the simulated cluster. Each is a `Lesson` without moves that plays
//! by itself under one wrong rule. The user can then restore the right rule and see the same commands
//! end well.

use model::command::{Command, Timed};
use model::frame::EventKind::{
    self, Appends, Buy, Campaigns, ChangesMembers, Commits, Crash, Cut, Damage, GivesUp, Heal, HealAll,
    KnowsRequest, Leads, Learns, OverwritesInPlace, Partition, RefusesToStart, RefusesVote, RemoveServer,
    Restart, Sees, SlowDisk, StartsPreVote, StepsDown, Truncates,
};
use model::frame::MessageKind;
use model::ids::{ClientId, Endpoint, ServerId};
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Bug, FirstChange, LogRule, PreVote, Quorum, Rule, Rules, Votes};
use model::shop::Item;
use model::time::{Span, Time};
use narration::episode::Narration;
use simulation::sim::{Options, Sim};

use super::claims::Claims;
use super::game::{breaks, good_ending};
use super::helpers::{A, B, C, CHEOLSU, D, E, YEONGHUI, client_got_reply, heartbeat_fired};
use super::{Chapter, Ending, Game, Lesson, LessonStep, Question, Setup, Situation, Summary, led_by_a};

pub(crate) const ALL: &[Lesson] = &[
    with_question(3, CLOUDFLARE),
    with_question(2, GITHUB),
    ZEEBE,
    KAFKA,
    ETCD,
    with_question(2, MONGODB),
    ROBUSTIRC,
    NURAFT,
    RAFT,
];

/// Builds an incident: a lesson with no moves, only a rule to restore. Its lines tell these `kinds` of fact.
const fn incident(
    (id, kinds): (LessonId, &'static [EventKind]),
    setup: fn() -> Setup,
    opening: fn() -> Vec<LessonStep>,
    chapters: &'static [Chapter; 2],
    endings: &'static [Ending],
    ending: fn(&Situation) -> Option<&'static str>,
    sources: &'static [(&'static str, &'static str)],
) -> Lesson {
    let game = Game {
        setup,
        opening,
        switch: chapters[1].rule,
        moves: &[],
        endings,
        chapters,
        ending,
        claims: Claims::NONE,
        narration: Narration::of(kinds),
        has_detours: true,
        speed_percent: None,
    };
    Lesson {
        id,
        question: None,
        game,
        second_game: None,
        program: None,
        summary: Summary::of("happened", "cured"),
        challenge: None,
        code: &[],
        example_url: "",
        sources,
    }
}

const fn fixed_by(rule: Rule) -> [Chapter; 2] {
    [Chapter::failure(&["happened"], &[]), Chapter::fix(&["cured"], &[]).with(rule)]
}

/// Adds a classroom question about how the incident ends.
const fn with_question(right: u8, incident: Lesson) -> Lesson {
    Lesson { question: Some(Question { right, walkthrough: "" }), ..incident }
}

/// Returns the ending once all `commands` have run and `ms` milliseconds have passed since the last.
fn ends(now: &Situation, commands: usize, ms: u64, has_failed: bool) -> Option<&'static str> {
    let is_over = now.done.len() == commands && now.idle_for(ms);
    is_over.then_some(if has_failed { "happened" } else { "cured" })
}

fn options(customers: u8) -> Options {
    Options { customers, latency: Span::from_ms(50), jitter: Span::ZERO, ..Options::default() }
}

fn buy(client: ClientId, item: Item, server: Option<ServerId>) -> LessonStep {
    LessonStep::Do(Command::Buy { client, item, count: None, server })
}

fn view(server: Option<ServerId>) -> LessonStep {
    LessonStep::Do(Command::View { client: CHEOLSU, server })
}

fn partition(groups: &[&[ServerId]]) -> LessonStep {
    let groups = groups.iter().map(|group| group.to_vec()).collect();
    LessonStep::Do(Command::Partition { groups, customers: None })
}

fn cut(one: ServerId, other: ServerId) -> LessonStep {
    LessonStep::Do(Command::Cut { from: one, to: other, both: true })
}

const SWORD: Item = Item::LegendarySword;

/// A partially failed switch, with etcd's default settings at the time (no pre-vote). C cannot hear the
/// leader and keeps campaigning. Then one heartbeat gets through, and the higher term in C's reply
/// deposes the leader.
const CLOUDFLARE: Lesson = incident(
    (
        LessonId::Cloudflare2020,
        &[StepsDown, RefusesVote, StartsPreVote, Learns, GivesUp, Campaigns, Heal, Cut],
    ),
    || {
        let (election, timeout) = (Span::from_ms(6_000), Span::from_ms(1_500));
        Setup {
            rules: Rules { pre_vote: PreVote::Off, ..Rules::default() },
            ..led_by_a(Options { servers: 3, election, client_timeout: timeout, ..options(1) })
        }
    },
    || {
        vec![
            LessonStep::Open,
            LessonStep::At(2_500),
            cut(A, C),
            // By now, C has campaigned at least once. Let only A's next heartbeat and its reply through.
            LessonStep::At(14_000),
            LessonStep::After(heartbeat_fired),
            LessonStep::Later(900),
            LessonStep::Do(Command::Heal { from: A, to: C, both: true }),
            LessonStep::Later(250),
            cut(A, C),
            LessonStep::Later(2_300),
            buy(CHEOLSU, SWORD, None),
        ]
    },
    &fixed_by(Rule::PreVote(PreVote::On)),
    &[good_ending("happened", ""), good_ending("cured", "switch")],
    |now| {
        let has_sword = now.bought(CHEOLSU)? == 1;
        ends(now, 4, 1_000, !has_sword)
    },
    &[
        (
            "A Byzantine failure in the real world (Cloudflare, 27 November 2020)",
            "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/",
        ),
        (
            "Howard, Abraham: Raft does not Guarantee Liveness in the face of Network Faults",
            "https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/",
        ),
        (
            "Pre-vote becomes the default in etcd 3.5 (etcd pull request 12770)",
            "https://github.com/etcd-io/etcd/pull/12770",
        ),
    ],
);

/// A partition between two coasts, each of which accepts a majority of the reachable servers as a
/// quorum.
const GITHUB: Lesson = incident(
    (LessonId::GitHub2018, &[Learns, Truncates, StepsDown, Leads, HealAll, Partition]),
    || Setup {
        rules: Rules { quorum: Quorum::OfTheLiving, ..Rules::default() },
        ..led_by_a(Options { stock: 1, ..options(2) })
    },
    || {
        vec![
            LessonStep::Open,
            LessonStep::At(2_500),
            partition(&[&[A, B], &[C, D, E]]),
            LessonStep::Later(2_500),
            buy(CHEOLSU, SWORD, None),
            LessonStep::Later(9_000),
            buy(YEONGHUI, SWORD, Some(C)),
            LessonStep::Later(5_000),
            LessonStep::Do(Command::HealAll),
        ]
    },
    &fixed_by(Rule::Quorum(Quorum::Majority)),
    &[breaks(PromiseId::DoneIsKept, "happened", ""), good_ending("cured", "switch")],
    |now| ends(now, 4, 6_000, now.is_broken(PromiseId::DoneIsKept)),
    &[(
        "October 21 post-incident analysis (GitHub, 30 October 2018)",
        "https://github.blog/2018-10-30-oct21-post-incident-analysis/",
    )],
);

/// The leader's disk hangs without an error. Heartbeats do not need the disk, so the leader is never
/// replaced.
const ROBUSTIRC: Lesson = incident(
    (LessonId::RobustIrc2022, &[StepsDown, GivesUp, SlowDisk, Leads, KnowsRequest, Learns, Buy]),
    || Setup {
        rules: Rules { bug: Bug::LeadsWithoutDisk, ..Rules::default() },
        ..led_by_a(Options { client_timeout: Span::from_ms(3_000), tries: 5, ..options(2) })
    },
    || {
        vec![
            LessonStep::Open,
            LessonStep::At(2_500),
            LessonStep::Do(Command::SlowDisk { server: A, ms: None }),
            LessonStep::Later(2_500),
            buy(CHEOLSU, SWORD, None),
            LessonStep::Later(2_500),
            buy(YEONGHUI, Item::MagicShield, None),
        ]
    },
    &fixed_by(Rule::Bug(Bug::None)),
    &[good_ending("happened", ""), good_ending("cured", "switch")],
    |now| {
        let has_shield = now.bought(YEONGHUI)? == 1;
        ends(now, 3, 1_000, !has_shield)
    },
    &[
        (
            "simulate hanging disk i/o (RobustIRC issue 164)",
            "https://github.com/robustirc/robustirc/issues/164",
        ),
        (
            "When the leader’s raft.LogStore hangs indefinitely (hashicorp/raft issue 503)",
            "https://github.com/hashicorp/raft/issues/503",
        ),
        (
            "fix liveness issue when leader's disk stalls (hashicorp/raft pull request 683)",
            "https://github.com/hashicorp/raft/pull/683",
        ),
    ],
);

/// Two candidates run in the same term, and servers vote for both.
const ZEEBE: Lesson = incident(
    (LessonId::Zeebe5356, &[EventKind::Votes, RefusesVote, Leads, Campaigns, Learns, Cut]),
    || Setup {
        options: Options { election: Span::from_ms(6_000), ..options(2) },
        rules: Rules { votes: Votes::Many, ..Rules::default() },
        ..Setup::default()
    },
    || {
        vec![
            LessonStep::Open,
            LessonStep::At(2_500),
            cut(A, B),
            LessonStep::Later(2_000),
            LessonStep::Do(Command::TimeOut { server: A }),
            LessonStep::Do(Command::TimeOut { server: B }),
            LessonStep::Later(2_000),
            buy(YEONGHUI, Item::MagicShield, Some(A)),
            LessonStep::Later(2_000),
            buy(CHEOLSU, SWORD, Some(B)),
        ]
    },
    &fixed_by(Rule::Votes(Votes::OneDurable)),
    &[breaks(PromiseId::OneLeaderPerTerm, "happened", ""), good_ending("cured", "switch")],
    |now| ends(now, 5, 4_000, now.is_broken(PromiseId::OneLeaderPerTerm)),
    &[
        (
            "Raft elects two leaders at the same term (Zeebe issue 5356)",
            "https://github.com/camunda/camunda/issues/5356",
        ),
        ("Fix voting for two candidates at same term", "https://github.com/camunda/camunda/pull/5368"),
    ],
);

/// Returns the ID of the nth append in flight from A to B. The opening uses 0 for the original and 1 for
/// its duplicate.
fn append_to_b(sim: &Sim, nth: usize) -> Option<u64> {
    let mut appends = sim.network().flights().filter(|(_, flight)| {
        let info = flight.info();
        (info.kind, info.from, info.to) == (MessageKind::Append, Endpoint::Server(A), Endpoint::Server(B))
    });
    appends.nth(nth).map(|(id, _)| id.0)
}

/// A server truncates entries although they do not conflict, and then becomes the leader.
const KAFKA: Lesson = incident(
    (LessonId::KafkaKip101, &[Truncates, Leads, Learns, RefusesVote, Partition, HealAll]),
    || {
        // Timed so that A wins its election as the run begins.
        let begin = Time::from_ms(-230);
        Setup {
            options: options(1),
            rules: Rules { bug: Bug::AlwaysTruncates, ..Rules::default() },
            begin,
            prelude: vec![Timed { at: begin, command: Command::TimeOut { server: A } }],
            ..Setup::default()
        }
    },
    || {
        vec![
            LessonStep::After(|sim, _| append_to_b(sim, 0).is_some()),
            LessonStep::Choose(|sim| Some(Command::Duplicate { message: append_to_b(sim, 0)? })),
            LessonStep::Choose(|sim| Some(Command::Delay { message: append_to_b(sim, 1)?, ms: Some(8_000) })),
            LessonStep::Open,
            LessonStep::Later(2_500),
            partition(&[&[A, B, C], &[D, E]]),
            LessonStep::Later(2_500),
            buy(CHEOLSU, SWORD, None),
            LessonStep::After(client_got_reply),
            // The delayed duplicate arrives. Cut A off before it can resend the purchase to B.
            LessonStep::After(|sim, _| append_to_b(sim, 0).is_none()),
            partition(&[&[A, C], &[B, D, E]]),
            LessonStep::Later(2_500),
            // The purchase is gone from B's log, but stays in its accounts until it restarts.
            LessonStep::Do(Command::Crash { server: B }),
            LessonStep::Do(Command::Restart { server: B }),
            LessonStep::Later(11_000),
            LessonStep::Do(Command::HealAll),
        ]
    },
    &fixed_by(Rule::Bug(Bug::None)),
    &[breaks(PromiseId::DoneIsKept, "happened", ""), good_ending("cured", "switch")],
    |now| ends(now, 8, 6_000, now.is_broken(PromiseId::DoneIsKept)),
    &[(
        "KIP-101: Alter Replication Protocol to use Leader Epoch rather than High Watermark for Truncation",
        "https://cwiki.apache.org/confluence/display/KAFKA/KIP-101+-+Alter+Replication+Protocol+to+use+Leader+Epoch+rather+than+High+Watermark+for+Truncation",
    )],
);

/// A crash between two writes that should be atomic.
const ETCD: Lesson = incident(
    (LessonId::Etcd35, &[Sees, OverwritesInPlace, Crash, Commits, Restart, Buy]),
    || Setup {
        rules: Rules { log: LogRule::InPlace, ..Rules::default() },
        ..led_by_a(Options { sync: Span::from_ms(400), latency: Span::from_ms(200), ..options(1) })
    },
    || {
        vec![
            LessonStep::Open,
            LessonStep::At(2_500),
            buy(CHEOLSU, SWORD, None),
            LessonStep::Later(1_200),
            LessonStep::Do(Command::Crash { server: A }),
            LessonStep::Later(2_500),
            LessonStep::Do(Command::Restart { server: A }),
            LessonStep::Later(12_000),
            view(Some(B)),
            LessonStep::Later(2_500),
            view(Some(A)),
        ]
    },
    &fixed_by(Rule::LogRule(LogRule::Ahead)),
    &[breaks(PromiseId::MoneyAndGoods, "happened", ""), good_ending("cured", "switch")],
    |now| ends(now, 5, 2_500, now.is_broken(PromiseId::MoneyAndGoods)),
    &[
        (
            "v3.5 data inconsistency postmortem (etcd, 20 April 2022)",
            "https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md",
        ),
        (
            "Inconsistent revision and data occurs (etcd issue 13766)",
            "https://github.com/etcd-io/etcd/issues/13766",
        ),
    ],
);

/// B mistakes its damaged last record for a torn write and discards it. C never had the record, and the
/// two outvote A.
const NURAFT: Lesson = incident(
    (
        LessonId::NuRaft185,
        &[RefusesToStart, Damage, Truncates, Leads, Learns, Restart, Crash, Partition, HealAll],
    ),
    || Setup {
        rules: Rules { bug: Bug::DamageTakenForTorn, ..Rules::default() },
        ..led_by_a(Options { servers: 3, ..options(1) })
    },
    || {
        vec![
            LessonStep::Open,
            LessonStep::At(2_500),
            partition(&[&[A, B], &[C]]),
            LessonStep::Later(2_500),
            buy(CHEOLSU, SWORD, None),
            LessonStep::After(client_got_reply),
            LessonStep::Later(2_000),
            LessonStep::Do(Command::Crash { server: B }),
            LessonStep::Do(Command::Damage { server: B, index: None }),
            LessonStep::Later(2_500),
            partition(&[&[A], &[B, C]]),
            LessonStep::Later(2_500),
            LessonStep::Do(Command::Restart { server: B }),
            LessonStep::Later(11_000),
            LessonStep::Do(Command::HealAll),
        ]
    },
    &fixed_by(Rule::Bug(Bug::None)),
    &[breaks(PromiseId::DoneIsKept, "happened", ""), good_ending("cured", "switch")],
    |now| ends(now, 7, 6_000, now.is_broken(PromiseId::DoneIsKept)),
    &[
        (
            "Rollback of committed entries (eBay/NuRaft issue 185)",
            "https://github.com/eBay/NuRaft/issues/185",
        ),
        (
            "Jepsen for nukeeper (ClickHouse pull request 21677)",
            "https://github.com/ClickHouse/ClickHouse/pull/21677",
        ),
    ],
);

/// The leader confirms a purchase as soon as it has its own copy.
const MONGODB: Lesson = incident(
    (LessonId::MongoDbW1, &[Truncates, Learns, Commits, Appends, Leads, HealAll, Partition]),
    || Setup { rules: Rules { quorum: Quorum::One, ..Rules::default() }, ..led_by_a(options(1)) },
    || {
        vec![
            LessonStep::Open,
            LessonStep::At(2_500),
            partition(&[&[A], &[B, C, D, E]]),
            LessonStep::Later(2_500),
            buy(CHEOLSU, SWORD, None),
            LessonStep::Later(12_000),
            LessonStep::Do(Command::HealAll),
        ]
    },
    &fixed_by(Rule::Quorum(Quorum::Majority)),
    &[breaks(PromiseId::DoneIsKept, "happened", ""), good_ending("cured", "switch")],
    |now| ends(now, 3, 5_000, now.is_broken(PromiseId::DoneIsKept)),
    &[
        ("Jepsen: MongoDB (Kyle Kingsbury, May 2013)", "https://aphyr.com/posts/284-jepsen-mongodb"),
        (
            "Rollbacks During Replica Set Failover (MongoDB manual)",
            "https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/",
        ),
    ],
);

/// The first of the three cases in Ongaro's announcement. One leader adds a server and the next removes
/// one. Neither knows the other's configuration, and the two configurations have disjoint majorities.
const RAFT: Lesson = incident(
    (LessonId::Raft2015, &[RemoveServer, Truncates, Commits, Leads, ChangesMembers]),
    || Setup {
        rules: Rules { first_change: FirstChange::AtOnce, ..Rules::default() },
        ..led_by_a(Options { servers: 4, ..options(1) })
    },
    || {
        vec![
            LessonStep::Open,
            LessonStep::At(2_500),
            LessonStep::Do(Command::AddServer),
            partition(&[&[A, E], &[B, C, D]]),
            // Only B can win the next election.
            cut(C, D),
            LessonStep::After(|sim, _| sim.leader() == Some(B)),
            LessonStep::Do(Command::RemoveServer { server: A }),
            partition(&[&[A, D, E], &[B, C]]),
            // Only A can win the election after B's.
            cut(D, E),
            LessonStep::Later(2_500),
            buy(CHEOLSU, SWORD, Some(B)),
            LessonStep::After(|sim, _| sim.leader() == Some(A)),
            LessonStep::Later(2_500),
            LessonStep::Do(Command::HealAll),
        ]
    },
    &fixed_by(Rule::FirstChange(FirstChange::AfterOwnEntry)),
    &[breaks(PromiseId::DoneIsKept, "happened", ""), good_ending("cured", "switch")],
    |now| ends(now, 8, 6_000, now.is_broken(PromiseId::DoneIsKept)),
    &[
        (
            "Bug in single-server membership changes (Diego Ongaro, raft-dev, July 2015)",
            "https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E",
        ),
        (
            "Consensus: Bridging Theory and Practice, chapter 4 (Diego Ongaro, 2014)",
            "https://github.com/ongardie/dissertation",
        ),
    ],
);
