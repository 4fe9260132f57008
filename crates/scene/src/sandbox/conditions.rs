//! The editable "what if" sentences of the sandbox, which set disk speed, distance between regions,
//! packet loss and snapshots. Each choice carries the commands that apply it. [`super::latency`] shows the resulting
//! latency.

use model::command::Command;
use model::frame::{Condition, DiskSpeed, Frame, SandboxMeasurements};
use model::ids::{ClientId, ServerId};
use model::shop::Item;
use model::time::Span;
use model::words::{Words, plain};

use crate::cluster::layout::remote_region;
use crate::text::labels::{args, server_list};

/// An editable word. The sentence templates contain its name in braces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    Server,
    Disk,
    Region,
    Distance,
    Loss,
    Snapshots,
}

const WORDS: [(&str, Word); 6] = [
    ("server", Word::Server),
    ("disk", Word::Disk),
    ("region", Word::Region),
    ("distance", Word::Distance),
    ("loss", Word::Loss),
    ("snapshots", Word::Snapshots),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Segment {
    Text(String),
    Word(Word),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub label: String,
    pub is_current: bool,
    pub chosen_servers: ChosenServers,
    /// The commands that apply this choice, if it needs any. The last is a purchase, which shows the
    /// effect.
    pub commands: Vec<Command>,
}

/// The server and the region that the user has selected. The page must remember them, because the
/// simulation has no record of either until a fault is applied to it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChosenServers {
    pub server: Option<ServerId>,
    pub region: Option<Vec<ServerId>>,
}

impl ChosenServers {
    /// Fills the unset fields from an earlier selection.
    pub fn or(self, before: ChosenServers) -> ChosenServers {
        ChosenServers { server: self.server.or(before.server), region: self.region.or(before.region) }
    }
}

/// The sync time of a slow disk, in milliseconds. A normal disk in the sandbox takes at most 5.
const SLOW_MS: u32 = 100;

/// The choices for the ping to the remote region, in milliseconds.
const PINGS_MS: [u32; 3] = [0, 70, 200];

const LOSSES_PERCENT: [u8; 3] = [0, 1, 10];

/// The choices for the number of entries between two snapshots.
const SNAPSHOT_INTERVALS: [u32; 2] = [0, 3];

/// The current conditions of the sandbox, from which the sentences and their choices are derived.
pub struct Conditions<'a> {
    frame: &'a Frame,
    sandbox: &'a SandboxMeasurements,
    words: &'a Words,
    /// The server whose disk the first sentence is about.
    server: ServerId,
    region: Vec<ServerId>,
    ping_ms: u32,
}

impl<'a> Conditions<'a> {
    /// Reads the conditions from a frame, or returns `None` outside the sandbox. The first sentence is
    /// about a server with a slow or hanging disk if there is one, otherwise the selected server,
    /// otherwise the leader.
    pub fn new(frame: &'a Frame, chosen_servers: &ChosenServers, words: &'a Words) -> Option<Conditions<'a>> {
        let sandbox = frame.measurements.as_ref()?;
        let first = frame.servers.first()?;
        let faulty = frame.servers.iter().find(|server| server.disk_speed != DiskSpeed::Usual);
        let chosen =
            chosen_servers.server.filter(|chosen| frame.servers.iter().any(|server| server.id == *chosen));
        let server = faulty
            .map(|server| server.id)
            .or(chosen)
            .or(frame.leader().map(|leader| leader.id))
            .unwrap_or(first.id);
        let usual =
            || chosen_servers.region.clone().unwrap_or_else(|| last(frame, 2.min(frame.servers.len() - 1)));
        let remote_region = remote_region(frame);
        Some(Conditions {
            frame,
            sandbox,
            words,
            server,
            region: remote_region.map_or_else(usual, |remote_region| remote_region.servers.clone()),
            ping_ms: remote_region.map_or(0, |remote_region| remote_region.ping_ms),
        })
    }

    /// The sentences, split into fixed text and editable words.
    pub fn sentences(&self) -> [Vec<Segment>; 4] {
        let distance = if self.region.len() == 1 { "what-if.distance-one" } else { "what-if.distance" };
        ["what-if.disk", distance, "what-if.loss", "setup.snapshots"].map(|key| {
            // A single server has no other region.
            if key == distance && self.region.is_empty() {
                return Vec::new();
            }
            let segments = self.words.text(key).split(['{', '}']).filter(|segment| !segment.is_empty());
            let of_name =
                |name| WORDS.iter().find(|(known, _)| *known == name).map(|(_, word)| Segment::Word(*word));
            segments
                .map(|segment| of_name(segment).unwrap_or_else(|| Segment::Text(segment.to_string())))
                .collect()
        })
    }

    /// True if this word's condition adds to the latency of a purchase.
    pub fn adds_latency(&self, word: Word) -> bool {
        let condition = match word {
            Word::Disk => Condition::Disk,
            Word::Distance => Condition::Distance,
            Word::Loss => Condition::Loss,
            Word::Server | Word::Region | Word::Snapshots => return false,
        };
        self.sandbox.delay_causes.contains(&condition)
    }

    pub fn label(&self, word: Word) -> String {
        let current = self.choices(word).into_iter().find(|choice| choice.is_current);
        current.map_or_else(|| self.fallback_label(word), |choice| choice.label)
    }

    /// The text for a value that is not among the choices, such as one set by a host page, a script or a
    /// link.
    fn fallback_label(&self, word: Word) -> String {
        match word {
            Word::Server => self.server.to_string(),
            Word::Disk => self.words.text("what-if.slow").to_string(),
            Word::Region => server_list(&self.region, |id| id.to_string(), self.words),
            Word::Distance => self.distance_label(self.ping_ms),
            Word::Loss => self.percent(self.sandbox.loss_percent),
            Word::Snapshots => self.snapshots_label(self.sandbox.snapshot_every),
        }
    }

    pub fn choices(&self, word: Word) -> Vec<Choice> {
        let choice =
            |label: String, is_current, chosen_servers: ChosenServers, mut commands: Vec<Command>| {
                commands.extend((!commands.is_empty()).then(buy));
                Choice { label, is_current, chosen_servers, commands }
            };
        let about = |server| ChosenServers { server: Some(server), region: None };
        match word {
            Word::Server => {
                let of_server = |server: ServerId| {
                    let speed = self.speed();
                    let moved = [(self.server, DiskSpeed::Usual), (server, speed)];
                    let commands = moved.map(|(server, speed)| set_disk(server, speed)).into_iter();
                    let is_needed = speed != DiskSpeed::Usual && server != self.server;
                    let commands = commands.filter(|_| is_needed).collect();
                    choice(server.to_string(), server == self.server, about(server), commands)
                };
                self.frame.servers.iter().map(|server| of_server(server.id)).collect()
            }
            Word::Disk => {
                let speeds = [
                    ("what-if.fine", DiskSpeed::Usual),
                    ("what-if.slow", DiskSpeed::Slow(Span::from_ms(SLOW_MS.into()))),
                    ("what-if.hanging", DiskSpeed::Hangs),
                ];
                let of_speed = |(key, speed)| {
                    let commands = vec![set_disk(self.server, speed)];
                    choice(
                        self.words.text(key).to_string(),
                        speed == self.speed(),
                        about(self.server),
                        commands,
                    )
                };
                speeds.map(of_speed).into()
            }
            Word::Region => {
                let count = self.frame.servers.len();
                let of_size = |size| {
                    let servers = last(self.frame, size);
                    let moved = [(&self.region, 0), (&servers, self.ping_ms)];
                    let commands = moved.map(|(servers, ping_ms)| set_ping(servers, ping_ms)).into_iter();
                    let is_needed = self.ping_ms > 0 && servers != self.region;
                    let commands = commands.filter(|_| is_needed).collect();
                    let chosen_servers = ChosenServers { server: None, region: Some(servers.clone()) };
                    choice(
                        server_list(&servers, |id| id.to_string(), self.words),
                        servers == self.region,
                        chosen_servers,
                        commands,
                    )
                };
                (1..count.min(4)).map(of_size).collect()
            }
            Word::Distance => {
                let of_ping = |ping_ms| {
                    let commands = vec![set_ping(&self.region, ping_ms)];
                    choice(
                        self.distance_label(ping_ms),
                        ping_ms == self.ping_ms,
                        ChosenServers::default(),
                        commands,
                    )
                };
                PINGS_MS.map(of_ping).into()
            }
            Word::Loss => {
                let of_percent = |percent| {
                    let command =
                        Command::Option { name: "loss-percent".to_string(), value: u32::from(percent) };
                    choice(
                        self.percent(percent),
                        percent == self.sandbox.loss_percent,
                        ChosenServers::default(),
                        vec![command],
                    )
                };
                LOSSES_PERCENT.map(of_percent).into()
            }
            Word::Snapshots => SNAPSHOT_INTERVALS.map(|interval| self.snapshots_choice(interval)).into(),
        }
    }

    fn snapshots_choice(&self, interval: u32) -> Choice {
        Choice {
            label: self.snapshots_label(interval),
            is_current: interval == self.sandbox.snapshot_every,
            chosen_servers: ChosenServers::default(),
            commands: vec![Command::Option { name: "snapshot-every".to_string(), value: interval }, buy()],
        }
    }

    fn snapshots_label(&self, interval: u32) -> String {
        match interval {
            0 => self.words.text("setup.no-snapshots").to_string(),
            _ => self.words.fill("setup.snapshot-every", &args([("count", plain(interval))])),
        }
    }

    fn speed(&self) -> DiskSpeed {
        let server = self.frame.server(self.server);
        server.map_or(DiskSpeed::Usual, |server| server.disk_speed)
    }

    fn distance_label(&self, ping_ms: u32) -> String {
        match ping_ms {
            0 => self.words.text("what-if.nearby").to_string(),
            _ => self.words.fill("what-if.away", &args([("ms", plain(ping_ms))])),
        }
    }

    fn percent(&self, percent: u8) -> String {
        self.words.fill("what-if.percent", &args([("number", plain(percent))]))
    }
}

/// The last `count` servers in alphabetical order.
fn last(frame: &Frame, count: usize) -> Vec<ServerId> {
    frame.servers.iter().skip(frame.servers.len() - count).map(|server| server.id).collect()
}

fn buy() -> Command {
    Command::buy(ClientId::of_customer(1), Item::LegendarySword)
}

fn set_disk(server: ServerId, speed: DiskSpeed) -> Command {
    match speed {
        DiskSpeed::Usual => Command::SpeedUpDisk { server },
        DiskSpeed::Slow(span) => Command::SlowDisk { server, ms: Some(span.ms() as u32) },
        DiskSpeed::Hangs => Command::SlowDisk { server, ms: None },
    }
}

fn set_ping(servers: &[ServerId], ping_ms: u32) -> Command {
    Command::Option {
        name: format!("region-{}", servers.iter().map(ServerId::to_string).collect::<String>()),
        value: ping_ms,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::words;
    use crate::sandbox::latency::tests::{id, sold_by};

    fn about(server: ServerId) -> ChosenServers {
        ChosenServers { server: Some(server), region: None }
    }

    #[test]
    fn every_editable_word_appears_in_every_language() {
        for lang in ["en", "ko"] {
            let words = words(lang);
            let frame = sold_by(["A", "B", "C"], &[], &[]);
            let segments = Conditions::new(&frame, &ChosenServers::default(), &words)
                .expect("the sandbox")
                .sentences()
                .concat();
            let found = segments.iter().filter(|segment| matches!(segment, Segment::Word(_))).count();
            assert_eq!(found, WORDS.len(), "{lang}: {segments:?}");
        }
    }

    #[test]
    fn a_new_choice_undoes_the_previous_one() {
        let (words, mut frame) = (words("en"), sold_by(["A", "B", "C"], &["D", "E"], &[]));
        frame.servers[0].disk_speed = DiskSpeed::Hangs;
        let conditions = Conditions::new(&frame, &about(id("B")), &words).expect("the sandbox");
        assert_eq!(
            [Word::Server, Word::Disk, Word::Region, Word::Distance, Word::Loss]
                .map(|word| conditions.label(word)),
            ["A", "stalled", "D and E", "70 ms away", "0%"]
        );
        let commands = |word, label: &str| {
            let choice = conditions.choices(word).into_iter().find(|choice| choice.label == label);
            choice.unwrap_or_else(|| panic!("no {label}")).commands
        };
        let moved = [
            Command::SpeedUpDisk { server: id("A") },
            Command::SlowDisk { server: id("C"), ms: None },
            buy(),
        ];
        assert_eq!(commands(Word::Server, "C"), moved);
        let ping = |name: &str, value| Command::Option { name: name.to_string(), value };
        assert_eq!(commands(Word::Region, "E"), [ping("region-DE", 0), ping("region-E", 70), buy()]);
    }
}
