//! Builds the parts of a frame for lessons 1 and 2, which have machines under load instead of a cluster:
//! resource usage, latency percentiles, accounts and cached replies.

use model::ids::ServerId;
use model::time::Span;
use raft::shop::Shop;
use simulation::load::{Kind, Ledger, MEMORY_KB, Machine, Machines, Reading, THINK_TIME};
use simulation::sim::Sim;

use super::crashes::Crashes;
use super::entries::shop_answer;
use model::frame::{Host, HostKind, Load, REQUESTS_MAX, SavedAnswer, Service};

/// All machines, web servers before the database.
pub(super) fn machine_views(sim: &Sim, crashes: &Crashes) -> Vec<Host> {
    let Some(machines) = sim.machines() else { return Vec::new() };
    let (database, others): (Vec<&Machine>, Vec<&Machine>) =
        machines.iter().partition(|host| host.kind == Kind::Database);
    others.into_iter().chain(database).map(|host| self::host(sim, machines, host, crashes)).collect()
}

/// The ledgers of the running machines that keep one.
fn ledgers(sim: &Sim) -> impl Iterator<Item = (ServerId, &Ledger)> {
    let up = sim.machines().into_iter().flat_map(Machines::iter).filter(|machine| machine.up);
    up.filter_map(|machine| Some((machine.id, machine.ledger.as_ref()?)))
}

/// The shop state of each running machine that has a ledger.
pub(crate) fn shops(sim: &Sim) -> impl Iterator<Item = (ServerId, &Shop)> {
    ledgers(sim).map(|(id, ledger)| (id, ledger.shop()))
}

/// The newest cached replies for each client.
pub(crate) fn saved_answers(sim: &Sim) -> impl Iterator<Item = SavedAnswer> {
    ledgers(sim).flat_map(|(server, ledger)| {
        let saved: Vec<SavedAnswer> = ledger
            .saved_replies()
            .map(|(client, number, outcome)| SavedAnswer {
                server,
                client,
                number: number.0,
                answer: shop_answer(outcome),
                index: None,
            })
            .collect();
        let newest = |of_one: &[SavedAnswer]| of_one[of_one.len().saturating_sub(REQUESTS_MAX)..].to_vec();
        let by_client = saved.chunk_by(|one, other| one.client == other.client);
        by_client.flat_map(newest).collect::<Vec<_>>()
    })
}

pub(crate) fn load(sim: &Sim) -> Option<Load> {
    let machines = sim.machines()?;
    let reading = machines.reading(sim.now());
    let (p50_us, p99_us) = percentiles(&reading);
    let totals = machines.totals();
    Some(Load {
        users: sim.options().users,
        web_servers: sim.options().web_servers,
        queue_limit: sim.options().queue_limit,
        service: service(machines),
        arrived: reading.arrived,
        answered: reading.answered,
        failed: reading.failed,
        p50_us,
        p99_us,
        waiting: (totals.arrived - totals.answered - totals.failed) as u32,
        points: machines.points().to_vec(),
        point: machines.measurement().point(sim.now()),
    })
}

/// The parameters of the queueing model, which describes only a single machine.
pub(crate) fn service(machines: &Machines) -> Option<Service> {
    let work = machines.get(ServerId::SINGLE)?.kind.work();
    Some(Service { think_time_us: THINK_TIME.us(), service_time_us: work.slowest().us() })
}

fn host(sim: &Sim, machines: &Machines, host: &Machine, crashes: &Crashes) -> Host {
    let reading = machines.reading_at(host, sim.now());
    let work = host.kind.work();
    let percent = |percent: u64| if host.up { percent.min(100) as u8 } else { 0 };
    let busy = |part: Span| percent(u64::from(reading.busy) * part.us() / work.slowest().us());
    // A 2.5 KB message takes 20 µs at 1 Gbit/s. That is short enough to count toward utilization without
    // modeling a network queue.
    let network = percent(u64::from(reading.arrived + reading.answered) * 20 / 10_000);
    let (p50_us, p99_us) = percentiles(&reading);
    Host {
        id: host.id,
        kind: match host.kind {
            Kind::AllInOne => HostKind::Server,
            Kind::Web => HostKind::Web,
            Kind::Database => HostKind::Database,
        },
        up: host.up,
        users: machines.users_at(host, sim.options()),
        cpu: busy(work.cpu),
        memory: (machines.memory_kb(host, sim.options()) * 100 / MEMORY_KB).min(100) as u8,
        disk: busy(work.disk),
        network,
        queue: host.queue() as u32,
        arrived: reading.arrived,
        answered: reading.answered,
        p50_us,
        p99_us,
        crash: if host.up { None } else { crashes.latest(host.id) },
    }
}

fn percentiles(reading: &Reading) -> (Option<u64>, Option<u64>) {
    let of = |percent| reading.response_times.percentile(percent).map(Span::us);
    (of(50), of(99))
}
