//! The results shown in the sandbox: the latency of the newest purchase, the time that each replica
//! took, and a sentence that names the cause of any delay. The user sets the conditions through the
//! sentences in `conditions.rs`.

use model::frame::{Condition, DiskSpeed, Frame, Purchase, Role, SandboxMeasurements, Server};
use model::ids::{ClientId, ServerId};
use model::words::{Args, Words, plain};

use crate::cluster::layout::remote_region;
use crate::text::Wording;
use crate::text::labels::args;

/// The cause of the newest purchase's latency, and an explanation. `None` until the reply has arrived, or if no
/// condition applies.
pub fn verdict(frame: &Frame, words: &Words) -> Option<Wording> {
    let sandbox = frame.measurements.as_ref()?;
    let purchase = sandbox.purchase.as_ref().filter(|purchase| purchase.replied_at.is_some())?;
    explain_latency(frame, sandbox, purchase, words)
}

/// Explains how distance, packet loss or a slow disk affected the purchase. `None` if none of them
/// applies.
fn explain_latency(
    frame: &Frame,
    sandbox: &SandboxMeasurements,
    purchase: &Purchase,
    words: &Words,
) -> Option<Wording> {
    let fill = |key: &str, args: &Args| words.fill(&format!("what-if.{key}"), args);
    let needed = usize::from(purchase.needed);
    let far = remote_region(frame).map(|far| far.servers.as_slice()).unwrap_or_default();
    let is_beside_leader =
        |id: &ServerId| purchase.leader.is_some_and(|leader| far.contains(&leader) == far.contains(id));
    let working: Vec<ServerId> =
        frame.servers.iter().filter(|server| is_healthy(server)).map(|server| server.id).collect();
    let near = working.iter().filter(|id| is_beside_leader(id)).count();
    let sold_by = needed.checked_sub(1).and_then(|nth| purchase.copies.get(nth));
    let faulty = frame.servers.iter().find(|server| server.disk_speed != DiskSpeed::Usual);
    let disk = |key: &str, server: &Server| {
        let args = args([("server", plain(server.id)), ("needed", plain(needed))]);
        Wording { sentence: fill(key, &args), explanation: fill(&format!("{key}-more"), &args) }
    };
    let costs = |condition| sandbox.delay_causes.contains(&condition);
    Some(match (sold_by, faulty) {
        (Some((last_needed, _)), _) if !is_beside_leader(last_needed) => {
            let leader = purchase.leader.map(|leader| leader.to_string()).unwrap_or_default();
            let args = args([("needed", plain(needed)), ("near", plain(near)), ("leader", plain(leader))]);
            // With an even split, neither region has a quorum, so a different leader would not help.
            let key = if near * 2 == working.len() { "long-more" } else { "long-side" };
            Wording { sentence: fill("long", &args), explanation: fill(key, &args) }
        }
        _ if costs(Condition::Loss) => {
            Wording { sentence: fill("lost", &Args::new()), explanation: fill("lost-more", &Args::new()) }
        }
        (_, Some(server)) if costs(Condition::Disk) => disk("waits", server),
        (_, Some(server)) => disk("unnoticed", server),
        _ if !far.is_empty() => {
            let args = args([("far", plain(far.len())), ("needed", plain(needed)), ("near", plain(near))]);
            let key = if far.len() == 1 { "far-one" } else { "far" };
            Wording { sentence: fill(key, &args), explanation: fill("far-more", &args) }
        }
        _ => return None,
    })
}

fn is_healthy(server: &Server) -> bool {
    server.disk_speed != DiskSpeed::Hangs && server.role != Role::Down
}

/// The totals since the start of the run: elections, downtime and lost sales.
pub fn since(frame: &Frame, words: &Words) -> Option<[String; 3]> {
    let sandbox = frame.measurements.as_ref()?;
    let count = |key: &str, count: u32| match count {
        0 => words.text(&format!("what-if.no-{key}")).to_string(),
        _ => words.fill(&format!("what-if.{key}"), &args([("count", plain(count))])),
    };
    let tenths = sandbox.downtime.ms() / 100;
    let closed = match tenths {
        0 => words.text("what-if.no-closed").to_string(),
        _ => {
            let seconds = format!("{}.{}", tenths / 10, tenths % 10);
            words.fill("what-if.closed-for", &args([("seconds", plain(seconds))]))
        }
    };
    Some([count("election", sandbox.elections), closed, count("sale-lost", frame.score.sales_lost)])
}

/// The latency of the newest purchase, formatted for display, with a bar for each replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Latency {
    pub client: ClientId,
    pub number: String,
    pub unit: String,
    pub is_delayed: bool,
    /// The latency of the previous purchase, if it was different.
    pub before: Option<String>,
    pub bars: Vec<Bar>,
    /// The number of copies needed to commit.
    pub needed: usize,
    /// The time at which the quorum was reached, in percent of the longest duration.
    pub quorum_percent: Option<u32>,
}

/// The replication time of the purchase on one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    pub server: ServerId,
    /// The time until the leader knew of this copy, in percent of the longest duration and as text.
    /// `None` if the copy is not acknowledged.
    pub took: Option<(u32, String)>,
    /// The server is down, or its disk hangs.
    pub is_stuck: bool,
}

pub fn latency(frame: &Frame, words: &Words) -> Option<Latency> {
    let sandbox = frame.measurements.as_ref()?;
    let purchase = sandbox.purchase.as_ref()?;
    let waited = purchase.latency(frame.at);
    let split_unit = |ms: u64| match ms {
        0..1_000 => ("ms", ms.to_string()),
        _ => ("s", format!("{}.{}", ms / 1_000, ms % 1_000 / 100)),
    };
    let format_ms = |ms| {
        let (unit, number) = split_unit(ms);
        words.fill(&format!("load.{unit}"), &args([("number", plain(number))]))
    };
    let (unit, number) = split_unit(waited.ms());
    let longest =
        purchase.copies.iter().map(|(_, took)| took.us()).max().unwrap_or_default().max(waited.us()).max(1);
    let percent = |us: u64| (us * 100 / longest) as u32;
    let known = purchase.copies.iter().map(|(server, took)| Bar {
        server: *server,
        took: Some((percent(took.us()).max(4), format_ms(took.ms()))),
        is_stuck: false,
    });
    let is_known = |server: &&Server| purchase.copies.iter().any(|(known, _)| *known == server.id);
    let voters = frame.servers.iter().filter(|server| server.has_vote);
    let unknown = voters.filter(|server| !is_known(server)).map(|server| Bar {
        server: server.id,
        took: None,
        is_stuck: !is_healthy(server),
    });
    let needed = usize::from(purchase.needed);
    let before =
        sandbox.previous_latency.filter(|before| purchase.replied_at.is_some() && before.ms() != waited.ms());
    let is_delayed = !sandbox.delay_causes.is_empty() && purchase.replied_at.is_some();
    Some(Latency {
        client: purchase.client,
        number,
        unit: words.text(&format!("what-if.{unit}")).to_string(),
        is_delayed,
        before: before
            .map(|before| words.fill("what-if.before", &args([("time", plain(format_ms(before.ms())))]))),
        bars: known.chain(unknown).collect(),
        needed,
        quorum_percent: needed
            .checked_sub(1)
            .and_then(|nth| purchase.copies.get(nth))
            .map(|(_, took)| percent(took.us()).max(4)),
    })
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::cluster::tests::{frame, words};
    use model::frame::Region;
    use model::time::{Span, Time};

    pub(crate) fn id(letter: &str) -> ServerId {
        letter.parse().expect("a server")
    }

    /// A sandbox frame in which leader A has committed a purchase with copies on `servers`.
    pub(crate) fn sold_by(servers: [&str; 3], far: &[&str], costly: &[Condition]) -> Frame {
        let purchase = Purchase {
            client: ClientId::of_customer(1),
            requested_at: Time::ZERO,
            replied_at: Some(Time::from_ms(79)),
            leader: Some(id("A")),
            copies: servers.map(|server| (id(server), Span::from_ms(8))).into(),
            needed: 3,
        };
        let region = Region { servers: far.iter().map(|server| id(server)).collect(), ping_ms: 70 };
        let measurements = SandboxMeasurements {
            purchase: Some(purchase),
            regions: if far.is_empty() { Vec::new() } else { vec![region] },
            delay_causes: costly.to_vec(),
            ..SandboxMeasurements::default()
        };
        let mut frame = Frame { measurements: Some(measurements), ..frame() };
        frame.servers[4].role = Role::Follower;
        frame
    }

    #[test]
    fn the_verdict_says_where_the_last_needed_copy_was() {
        let words = words("en");
        let sentence_of = |frame: &Frame| verdict(frame, &words).expect("it is over").sentence;
        assert_eq!(verdict(&sold_by(["A", "B", "C"], &[], &[]), &words), None);
        assert_eq!(
            sentence_of(&sold_by(["A", "B", "C"], &["D", "E"], &[])),
            "The purchase did not wait for the 2 distant servers."
        );
        let mut frame = sold_by(["B", "C", "D"], &["D", "E"], &[Condition::Disk, Condition::Distance]);
        frame.servers[0].disk_speed = DiskSpeed::Hangs;
        let Wording { sentence, explanation } = verdict(&frame, &words).expect("it is over");
        assert_eq!(sentence, "Every purchase now waits for a distant server.");
        assert_eq!(explanation, "A commit needs 3 copies, but each region has only 2 working disks.");
        frame.measurements.as_mut().expect("the sandbox").regions.clear();
        frame.measurements.as_mut().expect("the sandbox").delay_causes.clear();
        assert_eq!(sentence_of(&frame), "The purchase did not wait for A’s bad disk.");
    }
}
