//! Measures how long a cluster takes to commit again after six faults that are known to stall Raft: five
//! partial network failures, and term starvation.
//!
//! The metric is the longest gap between two commits, rounded to whole ticks, and the baseline is
//! raft-rs 0.7 with pre-vote and check-quorum. In both, the leader sends a heartbeat every 2 ticks, a
//! sync takes no time, and a client sends a request every tick. Election timeouts in raft-rs are 10 to
//! 19 whole ticks, 14.5 on average. Ours are between 9.67 and 19.33 ticks, with the same average.
//!
//! Each network is measured with message delays of zero and of one tick. For zero delay, the baseline is
//! the known figures for raft-rs from 200 trials, which can be reproduced only without delay. For one
//! tick, it is our own measurement of raft-rs over 2,000 trials.

use std::sync::Mutex;

use model::command::Command;
use model::ids::{Index, ServerId};
use model::rules::Rules;
use model::shop::Item;
use model::time::{Span, Time};
use raft::Note;
use simulation::sim::{Detail, Options, Sim, TraceEvent};

use crate::support::from_env;
use search::parallel_for_each;
use tests::{CHEOLSU, rule};

const TICK: Span = Span::from_ms(100);

/// A cluster that commits nothing for this many ticks is stuck.
const STUCK_TICKS: u64 = 600;

/// How many ticks a cluster is observed after the fault. A gap that is still open then is followed to
/// its end.
const WATCHED_TICKS: u64 = 150;

/// Three times the longest election timeout, in ticks.
const THREE_TIMEOUTS: u64 = 60;

/// Five servers and a customer who never stops buying.
struct Cluster {
    sim: Sim,
    /// The highest committed index so far.
    highest: Index,
    committed_at: Time,
    longest: Span,
}

impl Cluster {
    /// Returns a cluster that has been committing for 20 to 39 ticks.
    fn new(rules: Rules, latency: Span, seed: u32) -> Cluster {
        let ticks = |count| Span::from_ms(TICK.ms() * count);
        let options = Options {
            servers: 5,
            heartbeat: ticks(2),
            election: Span::from_ms(967),
            sync: Span::ZERO,
            latency,
            jitter: Span::ZERO,
            client_timeout: ticks(10),
            tries: 1,
            ..Options::default()
        };
        let sim = Sim::new(options, rules, seed, Time::ZERO);
        let mut cluster = Cluster { committed_at: sim.now(), sim, highest: Index(0), longest: Span::ZERO };
        while cluster.highest == Index(0) {
            cluster.tick();
        }
        for _ in 0..20 + seed % 20 {
            cluster.tick();
        }
        cluster.longest = Span::ZERO;
        cluster
    }

    fn leader(&self) -> ServerId {
        self.sim.leader().expect("a working cluster has a leader")
    }

    fn followers(&self) -> [ServerId; 4] {
        let others: Vec<ServerId> = ServerId::all(5).filter(|server| *server != self.leader()).collect();
        others.try_into().expect("five servers without the leader")
    }

    fn act(&mut self, command: Command) {
        assert!(self.sim.execute(&command).is_ok(), "{command:?}");
    }

    fn cut(&mut self, from: ServerId, to: ServerId, both: bool) {
        self.act(Command::Cut { from, to, both });
    }

    /// Sends a request to the leader and advances by one tick.
    fn tick(&mut self) {
        if let Some(leader) = self.sim.leader() {
            let item = Item::LegendarySword;
            self.act(Command::Buy { client: CHEOLSU, item, count: None, server: Some(leader) });
        }
        let end = self.sim.now() + TICK;
        while let Some(event) = self.sim.step_until(end) {
            self.observe(&event);
        }
        self.sim.advance_to(end);
    }

    fn observe(&mut self, event: &TraceEvent) {
        for detail in &event.details {
            if let Detail::Noted { note: Note::CommitIndexRises { commit_index, decided: true, .. }, .. } =
                detail
                && *commit_index > self.highest
            {
                self.highest = *commit_index;
                self.longest = self.longest.max(event.at.since(self.committed_at));
                self.committed_at = event.at;
            }
        }
    }

    /// The length of the current gap, in ticks.
    fn gap(&self) -> u64 {
        ticks(self.sim.now().since(self.committed_at))
    }

    /// The longest gap from now on, in ticks. `None` if the cluster is stuck.
    fn watch(mut self) -> Option<u64> {
        for _ in 0..WATCHED_TICKS {
            self.tick();
        }
        while self.gap() > 2 {
            if self.gap() >= STUCK_TICKS {
                return None;
            }
            self.tick();
        }
        Some(ticks(self.longest))
    }
}

/// Rounds to whole ticks.
fn ticks(span: Span) -> u64 {
    (span.us() + TICK.us() / 2) / TICK.us()
}

/// A fault to inject into a working cluster.
type Fault = fn(&mut Cluster);

fn isolate_the_leader(cluster: &mut Cluster) {
    let leader = cluster.leader();
    for follower in cluster.followers() {
        cluster.cut(leader, follower, true);
    }
}

fn deafen_the_leader(cluster: &mut Cluster) {
    let leader = cluster.leader();
    for follower in cluster.followers() {
        cluster.cut(follower, leader, false);
    }
}

/// The leader can reach only one follower, the bridge. The bridge can also reach two others, and the
/// last follower is isolated (openraft #2080). Only the bridge and those two can still commit. The
/// bridge receives all of the old leader's entries, so it has the newest log and must win the election.
/// But it also receives the old leader's heartbeats, which keep it from campaigning.
fn build_a_bridge(cluster: &mut Cluster) {
    let (leader, [bridge, one, other, alone]) = (cluster.leader(), cluster.followers());
    for server in [one, other, alone] {
        cluster.cut(leader, server, true);
    }
    for server in [bridge, one, other] {
        cluster.cut(alone, server, true);
    }
}

fn cut_a_follower_off_from_the_leader(cluster: &mut Cluster) {
    let (leader, [follower, ..]) = (cluster.leader(), cluster.followers());
    cluster.cut(leader, follower, true);
}

fn deafen_a_follower(cluster: &mut Cluster) {
    let [deaf, ..] = cluster.followers();
    for server in ServerId::all(5).filter(|server| *server != deaf) {
        cluster.cut(server, deaf, false);
    }
}

/// The median and maximum, over many trials, of the longest gap in ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Gaps {
    median: u64,
    max: u64,
}

/// Runs trials with different seeds. Returns their gaps and the number of stuck clusters.
fn measure(trials: u32, measured: impl Fn(u32) -> Option<u64> + Sync) -> (Gaps, usize) {
    let gaps = Mutex::new(Vec::new());
    parallel_for_each(0..trials, |seed| {
        let gap = measured(seed);
        gaps.lock().expect("no thread panics while it adds a gap").push(gap.unwrap_or(STUCK_TICKS));
    });
    let mut gaps = gaps.into_inner().expect("all threads have finished");
    gaps.sort_unstable();
    let stuck = gaps.iter().filter(|gap| **gap >= STUCK_TICKS).count();
    (Gaps { median: gaps[gaps.len() / 2], max: gaps[gaps.len() - 1] }, stuck)
}

fn gap_after(fault: Fault, rules: Rules, latency: Span, seed: u32) -> Option<u64> {
    let mut cluster = Cluster::new(rules, latency, seed);
    fault(&mut cluster);
    cluster.watch()
}

/// To publish figures, use 200 trials. Fewer are enough to notice a regression.
fn trials() -> u32 {
    from_env("TOPOLOGY_TRIALS", 60)
}

/// One server is isolated and campaigns repeatedly, which raises its term. Then two others crash,
/// leaving three. The isolated server cannot win, because its log is too old, and the other two can win
/// only after learning its term (openraft #1796).
fn starve_a_term(cluster: &mut Cluster) {
    let (leader, [behind, crashes, ..]) = (cluster.leader(), cluster.followers());
    let pre_vote = |value: &str| Command::Rule(rule(&format!("pre-vote:{value}")));
    for server in ServerId::all(5).filter(|server| *server != behind) {
        cluster.cut(behind, server, true);
    }
    cluster.act(pre_vote("off"));
    for _ in 0..THREE_TIMEOUTS {
        cluster.tick();
    }
    cluster.act(pre_vote("on"));
    let term = |server| cluster.sim.server(server).node.as_ref().expect("it is up").term();
    assert!(term(behind) > term(leader), "it has campaigned alone");
    for server in [leader, crashes] {
        cluster.act(Command::Crash { server });
    }
    cluster.act(Command::HealAll);
    cluster.longest = Span::ZERO;
}

#[test]
fn in_bad_networks_the_gap_is_at_most_two_ticks_longer_than_with_raft_rs() {
    let gaps = |median, max| Gaps { median, max };
    let mut too_long = Vec::new();
    println!("{:>36} | a message takes | ours | raft-rs 0.7 (ticks, median / max)", "");
    for (name, fault, at_once, in_a_tick) in [
        ("leader isolated", isolate_the_leader as Fault, gaps(12, 28), gaps(17, 59)),
        ("leader can send but not receive", deafen_the_leader, gaps(26, 43), gaps(34, 95)),
        ("bridge", build_a_bridge, gaps(35, 42), gaps(38, 47)),
        ("one follower loses only the leader", cut_a_follower_off_from_the_leader, gaps(3, 3), gaps(1, 1)),
        ("one follower deaf", deafen_a_follower, gaps(3, 3), gaps(1, 1)),
    ] {
        for (latency, theirs) in [(Span::ZERO, at_once), (TICK, in_a_tick)] {
            let (ours, stuck) = measure(trials(), |seed| gap_after(fault, Rules::default(), latency, seed));
            let (Gaps { median, max }, ticks) = (ours, latency.ms() / TICK.ms());
            println!("{name:>36} | {ticks} | {median} / {max} | {} / {}", theirs.median, theirs.max);
            // Across a slow bridge, the followers refuse the new leader's first append, and their replies arrive just
            // as its resend timer fires. It then restarts from its first entry, which costs another round trip.
            let tolerance = if name == "bridge" && latency == TICK { 2 } else { 0 };
            if stuck > 0 || median > theirs.median + tolerance || max > theirs.max + tolerance {
                too_long.push((name, ticks, ours, theirs));
            }
        }
    }
    assert_eq!(too_long, [], "network, ticks per message, our gaps, gaps of raft-rs");
}

/// All three remaining servers must agree, so two simultaneous campaigns both fail, which is more likely
/// with longer delays. With the lessons' delay (a third of a tick), a leader emerges within three
/// maximum election timeouts. With a delay of one tick it may take longer, but no cluster gets stuck.
#[test]
fn a_cluster_recovers_from_a_starving_term() {
    for (latency, most) in
        [(Span::ZERO, THREE_TIMEOUTS), (Span::from_ms(33), THREE_TIMEOUTS), (TICK, 2 * THREE_TIMEOUTS)]
    {
        let (gaps, stuck) =
            measure(trials(), |seed| gap_after(starve_a_term, Rules::default(), latency, seed));
        println!("a starving term, {} ms a message: {} / {} ticks", latency.ms(), gaps.median, gaps.max);
        assert_eq!(stuck, 0);
        assert!(gaps.max <= most, "{} ms: {gaps:?}", latency.ms());
    }
}

/// Checks the test itself: without the rule that guards against it, each of these faults stalls the
/// cluster permanently.
#[test]
fn without_the_rule_against_it_a_fault_stops_the_cluster() {
    for (name, fault, wrong) in [
        ("leader can send but not receive", deafen_the_leader as Fault, rule("check-quorum:off")),
        ("bridge", build_a_bridge, rule("check-quorum:off")),
        ("a term that starves", starve_a_term, rule("bug:pre-vote-hides-generation")),
    ] {
        let (_, stuck) = measure(4, |seed| gap_after(fault, wrong.into(), TICK, seed));
        assert_eq!(stuck, 4, "{name} with {wrong}");
    }
}
