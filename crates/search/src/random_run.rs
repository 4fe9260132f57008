//! Generates one long random run from a seed, as used by batches and the linearizability checker. The
//! seed determines the options and the faults. Near the end all faults stop, and the cluster must
//! recover, converge and serve a customer.

use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::promise::{NotChecked, PromiseId};
use model::rules::Rules;
use model::shop::Item;
use model::sort::SortFew;
use model::time::{Span, Time};
use raft::Change;
use raft::decisions::TimeoutRange;
use simulation::promise::{can_make_progress, excuse};
use simulation::sim::{Answer, Options, Sim};

use super::correct_rules::are_correct;
use super::counters::Counters;
use super::faults::{FaultGenerator, slow_disk, spare_disks};
use super::plan::Plan;
use super::rng::Rng;
use super::world::World;

/// The result of a run.
#[derive(Clone, Debug)]
pub struct RunResult {
    /// The plan that reproduces the run.
    pub plan: Plan,
    pub counters: Counters,
    /// The broken promises and when they broke, earliest first.
    pub broken: Vec<(PromiseId, Time)>,
    /// Why the cluster did not recover from the faults. `None` if it did.
    pub stuck: Option<String>,
    /// A mistake of a server that need not have broken a promise.
    pub mistake: Option<String>,
    /// Whether liveness had no verdict at the end, after the faults had stopped.
    pub is_liveness_unchecked: bool,
    /// Whether the run flooded. It then ends in the middle of an instant, and nothing is known of its recovery.
    pub is_abandoned: bool,
    /// The end time, a whole millisecond. All events due at that time have happened.
    pub end: Time,
    /// The hash of the state at the end.
    pub hash: u64,
}

/// Generates random options from a seed.
pub(crate) fn options(seed: u32) -> Options {
    let mut rng = Rng::new(seed, 1);
    let mut options =
        Options { servers: rng.pick(&[1, 2, 3, 3, 3, 4, 5, 5, 5, 5, 6, 7, 9]), ..Options::default() };
    let ms = |value: u64| Span::from_ms(value);
    options.heartbeat = ms(rng.pick(&[100, 300, 1_000]));
    options.sync = ms(rng.pick(&[0, 5, 20, 200]));
    options.latency = ms(rng.below(options.heartbeat.ms() / 5));
    options.jitter = ms(rng.below(options.heartbeat.ms() / 2));
    options.loss_percent = rng.pick(&[0, 0, 2, 10, 25]);
    options.duplicate_percent = rng.pick(&[0, 0, 5, 30]);
    options.reorder = rng.below(3) == 0;
    options.entries_per_append = rng.pick(&[1, 2, 16]);
    options.snapshot_every = rng.pick(&[0, 3, 8, 20]);
    options.queue_limit = rng.pick(&[2, 100]);
    options.queue_time = ms(rng.pick(&[0, 0, 10]));
    options.session = ms(rng.pick(&[8_000, 86_400_000, 86_400_000]));
    options.sync_report = ms(rng.pick(&[0, 0, 0, 30]));
    // An election takes two syncs and two messages each way. With a shorter timeout, the next election
    // would start before any candidate could win this one.
    let round = options.sync + options.sync_report + options.latency + options.jitter;
    let shortest = options.heartbeat.ms() * (2 + rng.below(3));
    options.election = ms(shortest.max(round.ms() * 4));
    options.customers = rng.pick(&[1, 2, 5]);
    options.client_timeout = ms(rng.pick(&[700, 2_000, 4_000]));
    options
}

/// Plays the random run for a seed, for about `events` trace events. The last quarter has no faults.
pub fn run(seed: u32, events: u64, rules: Rules) -> RunResult {
    let mut world = begin(seed, options(seed), rules);
    // Some runs are busier than others.
    let mut rng = Rng::new(seed, 3);
    let pause_ms_max = rng.pick(&[50, 300, 1_500]);
    let mut faults = FaultGenerator::new(seed, rng.pick(&[30, 60, 85])).with_stock_reads();
    if seed.is_multiple_of(2) {
        faults = faults.with_membership_changes(seed);
    }
    if seed.is_multiple_of(3) {
        faults = faults.with_transfers(seed);
    }
    while world.sim.event_count() < events * 3 / 4 && !world.is_abandoned() {
        let pause = Span::from_ms(1 + rng.below(pause_ms_max));
        let next = world.sim.now() + faults.pause_after_isolation(&world.sim).unwrap_or(pause);
        world.advance_before(next);
        let commands = faults.draw(&world);
        for command in commands {
            world.execute(command);
        }
    }
    let stuck = recover(&mut world, events).or_else(|| serve_customer(&mut world));
    result(world, stuck)
}

pub(crate) fn begin(seed: u32, options: Options, rules: Rules) -> World {
    let world = World::new(Plan { seed, options, rules, commands: Vec::new() });
    World { audit: are_correct(&rules).then(Box::default), ..world }
}

pub(crate) fn result(mut world: World, stuck: Option<String>) -> RunResult {
    // The run ends on a whole millisecond. Play the events due at exactly that time too.
    let end = world.sim.now();
    while world.step(end).is_some() {}
    let is_own_bug = world.is_abandoned() && are_correct(&world.plan.rules);
    let stuck = if is_own_bug { Some("the run floods under the correct rules".into()) } else { stuck };
    world.counters.split_votes = world.elections.split_votes().count() as u64;
    let mut broken: Vec<(PromiseId, Time)> = world.promises.broken().collect();
    broken.sort_few_by_key(|(_, at)| *at);
    let is_liveness_unchecked = world.promises.not_checked(&world.sim, PromiseId::ServesAgain).is_some();
    RunResult {
        is_abandoned: world.is_abandoned(),
        plan: world.plan,
        counters: world.counters,
        broken,
        stuck,
        mistake: world.audit.and_then(|audit| audit.finding),
        is_liveness_unchecked,
        end,
        hash: world.sim.hash(),
    }
}

/// Stops all faults and gives the cluster time to recover. Returns the reason if it does not. Servers
/// with a damaged disk stay down, and a slow disk stays slow if a majority remains without it.
fn recover(world: &mut World, events: u64) -> Option<String> {
    world.execute(Command::HealAll);
    world.execute(Command::Network {
        loss_percent: Some(0),
        latency_ms: None,
        jitter_ms: None,
        reorder: None,
    });
    world.execute(Command::Option { name: "duplicate-percent".into(), value: 0 });
    for server in world.sim.server_ids() {
        world.execute(Command::ResumeServer { server });
        if !world.lost_disks.contains(&server) {
            world.execute(Command::Restart { server });
        }
    }
    if let Some(server) = slow_disk(&world.sim)
        && world.lost_disks.len() >= spare_disks(&world.sim)
    {
        world.execute(Command::SpeedUpDisk { server });
    }
    let election = TimeoutRange::of(&world.plan.rules, world.sim.options().election).election_time().ms();
    let quiet_until = world.sim.now() + Span::from_ms(election * 20);
    world.advance_before(quiet_until);
    // If every disk is damaged, the event queue runs empty.
    while world.sim.event_count() < events && world.sim.next_due().is_some() && !world.is_abandoned() {
        let next = world.sim.now() + world.sim.options().heartbeat;
        world.advance_before(next);
    }
    settle(world, election)
}

/// A customer who keeps trying buys and reads. Returns the complaint if either gets no answer.
fn serve_customer(world: &mut World) -> Option<String> {
    if !can_make_progress(&world.sim) {
        return None;
    }
    let client = ClientId::of_customer(1);
    // Enough to ask each server three times.
    world.execute(Command::Option { name: "tries".into(), value: 30 });
    world.execute(Command::buy(client, Item::LegendarySword));
    world.execute(Command::View { client, server: None });
    loop {
        world.advance_before(world.sim.now() + world.sim.options().heartbeat);
        if world.is_abandoned() {
            return None;
        }
        let customer = &world.sim.clients()[0];
        let (purchase, read) = (customer.requests.last()?, customer.reading?);
        if read.tries == world.sim.options().tries {
            return Some("the last read gets no answer".into());
        }
        if purchase.waiting.is_none() && read.waiting.is_none() {
            let is_served = matches!(purchase.answer, Some(Answer::Outcome(_)));
            return (!is_served).then(|| format!("the last purchase ends as {:?}", purchase.answer));
        }
    }
}

/// Checks repeatedly whether the servers have converged, until every client must have given up. A single
/// check is not enough, because each retry makes the servers differ briefly. Nor is one per election timeout: without
/// pre-vote and check-quorum, a removed server deposes the leader about that often (Raft paper, section 6).
fn settle(world: &mut World, election: u64) -> Option<String> {
    let retry_window = world.sim.options().client_timeout.ms() * u64::from(world.sim.options().tries);
    let end = world.sim.now() + Span::from_ms(retry_window + election * 10);
    loop {
        if world.is_abandoned() {
            return None;
        }
        let stuck = disagreement(&world.sim);
        if stuck.is_none() || world.sim.now() >= end {
            return stuck;
        }
        let next = world.sim.now() + Span::from_ms(election.div_ceil(10));
        world.advance_before(next);
    }
}

/// Describes why the cluster has not converged, or returns `None` if it has. All running members must
/// have the leader's log and state, except one with a slow disk, and no membership change may be
/// pending.
fn disagreement(sim: &Sim) -> Option<String> {
    let Some(leader) = sim.leader() else {
        // No time limit applies to a candidate that can overtake its rival's term only by chance.
        let is_excused = has_lost_majority(sim) || excuse(sim) == Some(NotChecked::OutdatedMembers);
        return (!is_excused).then(|| "there is no leader".into());
    };
    // A new server that is down or has a slow disk may be unable to catch up.
    let is_excused = |id: ServerId| sim.node(id).is_none() || slow_disk(sim) == Some(id);
    let can_be_done = |change: &&Change| {
        !matches!(change, Change::Add(id) if is_excused(*id)) && !sim.waits_for_successor(**change)
    };
    if let Some(change) = sim.pending_changes().iter().find(can_be_done) {
        return Some(format!("{leader} has not done this: {change:?}"));
    }
    let members = sim.members();
    let up: Vec<_> = sim.nodes().filter(|(id, _)| members.contains(*id)).collect();
    let (_, of_leader) = up.iter().find(|(id, _)| *id == leader)?;
    for (id, node) in up.iter().filter(|(id, _)| Some(*id) != slow_disk(sim)) {
        if node.log().last() != of_leader.log().last() || node.last_applied() != of_leader.last_applied() {
            return Some(format!("{id} and {leader} have different logs"));
        }
        if node.shop() != of_leader.shop() || node.sessions() != of_leader.sessions() {
            return Some(format!("{id} and {leader} have different states"));
        }
    }
    (of_leader.last_applied() != of_leader.log().last().index)
        .then(|| format!("{leader} has not applied its whole log"))
}

/// Whether too many disks are lost for the members that the newest log names. Faults spare a majority of
/// the members known at the time, but a server that was down then can hold an uncommitted removal.
fn has_lost_majority(sim: &Sim) -> bool {
    let newest = sim.nodes().map(|(_, node)| node).max_by_key(|node| node.log().last());
    newest.is_some_and(|node| !node.members().is_quorum(sim.nodes().map(|(id, _)| id)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::rules::PreVote;

    /// The disks of B and E are lost, and H's log names the members B, C, E and H.
    #[test]
    fn a_cluster_that_has_lost_its_majority_for_good_is_not_blamed() {
        let result = run(281_516, crate::EVENTS, Rules { pre_vote: PreVote::Off, ..Rules::default() });
        assert_eq!((result.stuck, result.is_liveness_unchecked), (None, true));
    }

    #[test]
    fn servers_converge_between_the_campaigns_of_a_removed_one() {
        let result = run(199_338, crate::EVENTS, crate::correct_rules(7));
        assert_eq!((result.stuck, result.is_liveness_unchecked), (None, false));
    }

    #[test]
    fn a_candidate_that_its_voter_does_not_know_is_not_blamed_without_pre_vote() {
        let result = run(187_854, crate::EVENTS, crate::correct_rules(7));
        assert_eq!((result.stuck, result.is_liveness_unchecked), (None, true));
    }

    #[test]
    fn a_read_under_a_lease_is_not_blamed_for_the_change_of_members_that_follows_it() {
        assert_eq!(run(2_060_316, crate::EVENTS, crate::correct_rules(4)).mistake, None);
    }
}
