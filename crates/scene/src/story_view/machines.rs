//! Draws the machines of lessons 1 and 2, which have no cluster, and formats their response times. A
//! machine has the same face as a Raft server, and its body fills from the bottom to show its
//! utilization.

use model::frame::{Frame, Host, HostKind};
use model::words::{Words, plain, word};

use crate::cluster::layout::Layout;
use crate::cluster::layout::MachinePlacement;
use crate::cluster::paint::{SERVER_HALF_SIZE, eyes};
use crate::cluster::{Gaze, Scene};
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, rounded_square, text, translate, units};
use crate::text::labels::{self, args, grouped};

#[derive(Clone, Debug, PartialEq)]
pub struct MachineShape {
    pub host: Host,
    pub placement: MachinePlacement,
}

pub fn machines(frame: &Frame, layout: &Layout) -> Vec<MachineShape> {
    let shape = |host: &Host| Some(MachineShape { host: host.clone(), placement: layout.machine(host.id)? });
    frame.hosts.iter().filter_map(shape).collect()
}

/// Draws all machines for a still picture.
pub fn paint(scene: &Scene) -> Vec<Shape> {
    let machine = |machine: &MachineShape| {
        group(class(&machine.host), self::machine(machine)).with("transform", translate(machine.placement.at))
    };
    scene.machines.iter().map(machine).collect()
}

/// The CSS class of a machine's group.
pub fn class(host: &Host) -> &'static str {
    match (host.up, host.kind) {
        (false, _) => "machine down",
        (true, HostKind::Web) => "machine web",
        (true, _) => "machine up",
    }
}

/// The higher of CPU and disk utilization, in percent.
fn utilization(host: &Host) -> u8 {
    host.cpu.max(host.disk)
}

/// The contents of a machine's group, with its centre at the origin.
pub fn machine(machine: &MachineShape) -> Vec<Shape> {
    let MachineShape { host, placement } = machine;
    let gaze = if host.up { Gaze::Towards(placement.queue_direction) } else { Gaze::Dead };
    let empty = 100 - if host.up { utilization(host) } else { 0 };
    let level = rounded_square("level", Point::default(), SERVER_HALF_SIZE, 22.0)
        .with("clip-path", format!("inset({empty}% 0 0 0)"));
    let mut head = vec![
        rounded_square("target", Point::default(), 46.0, 34.0),
        rounded_square("body", Point::default(), SERVER_HALF_SIZE, 22.0),
        level,
    ];
    head.extend(eyes(gaze));
    head.extend(host.id.web_number().map(|number| text("letter", 25.0, number.to_string())));
    vec![group("sized", head).with("transform", format!("scale({})", placement.scale))]
}

/// Draws the database's label. Web servers need none, because they show their numbers.
pub fn titles(scene: &Scene, words: &Words) -> Vec<Shape> {
    let database = scene.machines.iter().filter(|machine| machine.host.kind == HostKind::Database);
    let title = |MachineShape { host, placement }: &MachineShape| {
        let (Point { x, y }, half) = (placement.at, SERVER_HALF_SIZE * placement.scale);
        let (class, x, y) = match placement.queue_direction.y > 0.0 {
            // The queue is below the database, so the label goes beside it.
            true => ("title beside", x + half + 20.0, y + 5.0),
            false => ("title", x, y + half + 30.0),
        };
        text(class, y, labels::title(host.id, words)).with("x", units(x))
    };
    database.map(title).collect()
}

/// The description for screen readers: "Web server 1, running: CPU 20 %, …".
pub fn name(host: &Host, words: &Words) -> String {
    let state = if host.up { "machine-state.up" } else { "machine-state.down" };
    let args = args([
        ("machine", plain(labels::title(host.id, words))),
        ("state", word(state)),
        ("cpu", plain(host.cpu)),
        ("memory", plain(host.memory)),
        ("disk", plain(host.disk)),
        ("network", plain(host.network)),
        ("queue", plain(grouped(host.queue.into()))),
    ]);
    words.fill("gauge.all", &args)
}

/// The lines from the web servers to the database.
pub fn wires(scene: &Scene) -> Vec<Shape> {
    let database = scene.machines.iter().find(|machine| machine.host.kind == HostKind::Database);
    let Some(database) = database else { return Vec::new() };
    let webs = scene.machines.iter().filter(|machine| machine.host.kind == HostKind::Web);
    let wire = |web: &MachineShape| {
        let (from, to) = (web.placement.at, database.placement.at);
        let class = if web.host.up && database.host.up { "link working" } else { "link cut" };
        let path = format!("M{} {} L{} {}", units(from.x), units(from.y), units(to.x), units(to.y));
        Shape::new("path").class(class).with("d", path)
    };
    webs.map(wire).collect()
}

/// Formats the median and the 99th percentile: "half within 2.6 ms, 99 % within 8 ms".
pub fn latency(p50_us: Option<u64>, p99_us: Option<u64>, words: &Words) -> String {
    let (Some(p50), Some(p99)) = (p50_us, p99_us) else { return words.text("load.no-latency").to_string() };
    words.fill(
        "load.latency",
        &args([("p50", plain(duration(p50, words))), ("p99", plain(duration(p99, words)))]),
    )
}

/// Formats a duration given in microseconds: "1.5 ms", "230 ms", "1.2 s", "12 s".
pub fn duration(us: u64, words: &Words) -> String {
    let (key, number) = match us {
        0..10_000 => ("load.ms", format!("{}.{}", us / 1_000, us % 1_000 / 100)),
        10_000..1_000_000 => ("load.ms", grouped(((us + 500) / 1_000) as i64)),
        1_000_000..10_000_000 => ("load.s", format!("{}.{}", us / 1_000_000, us % 1_000_000 / 100_000)),
        _ => ("load.s", grouped(((us + 500_000) / 1_000_000) as i64)),
    };
    words.fill(key, &args([("number", plain(number))]))
}
