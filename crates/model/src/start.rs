//! The definition of a run, and the runs that the home page and the sandbox prepare.

use serde::{Deserialize, Serialize};

use crate::command::{Command, Timed};
use crate::ids::{ClientId, ServerId};
use crate::lesson::LessonId;
use crate::rules::{PAPER, PreVote, Rule};
use crate::shop::Item;
use crate::stable_hash::stable_hash;
use crate::time::Time;

/// Everything that determines a run. The same `Start` gives the same run in every browser, as long as
/// the simulation version is the same.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Start {
    /// Absent on the home page and in the sandbox.
    pub lesson: Option<LessonId>,
    /// Which part of the lesson to load. Outside lessons, this is always the default.
    pub part: Part,
    /// The number of the game's chapter that the main button follows. A share string lacks it, so links and saved files
    /// name it beside that.
    pub chapter: u8,
    /// The source of all randomness.
    pub seed: u32,
    /// 1 to 9. If absent, the lesson's cluster size, or five.
    pub servers: Option<u8>,
    /// Rules that differ from those of the lesson.
    pub rules: Vec<Rule>,
    /// Options that differ from those of the lesson, by name. `servers` is not among them.
    pub options: Vec<(String, u32)>,
    /// Sorted by time. If empty, a lesson's game begins with its opening commands.
    pub commands: Vec<Timed>,
    /// The time to seek to after loading.
    pub at: Time,
}

/// The separately configured parts of a lesson. Share strings store the variant index, so add new
/// variants at the end.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Part {
    /// The guided game.
    #[default]
    Game,
    /// The challenge in free play.
    Challenge,
    /// Free play with the lesson's configuration from the first release, so that old links still open.
    FirstRelease,
    /// Another game of the same lesson.
    SecondGame,
}

impl Part {
    /// The game with which a lesson opens. Lesson 9's first game is its extra.
    pub fn main_of(lesson: LessonId) -> Part {
        if lesson == LessonId::UpdateQueue { Part::SecondGame } else { Part::Game }
    }
}

/// A message flies for many milliseconds, so that commands fit in between. The jitter lets two candidates split the
/// vote. With an instant disk, a server keeps every entry that it is drawn with, as in the paper.
const PAPER_OPTIONS: [(&str, u32); 5] =
    [("latency-ms", 10), ("jitter-ms", 5), ("sync-ms", 0), ("money", 1_000_000), ("stock", 1_000)];

impl Start {
    /// The seed of [`Start::home`] if the URL names none.
    pub const HOME_SEED: u32 = 1;

    /// The time at which the home page opens. A is the leader, and Cheolsu's first request is in flight.
    pub const HOME_AT: Time = Time::from_ms(2_020);

    /// A time at which that purchase is complete, and every server knows it.
    pub const PURCHASED_AT: Time = Time::from_ms(4_000);

    /// The same run at its very beginning, before anybody has acted.
    pub fn without_commands(&self) -> Start {
        Start { commands: Vec::new(), at: Time::ZERO, ..self.clone() }
    }

    /// A hash of the run without its opening time.
    pub fn identity(&self) -> u64 {
        stable_hash(&Start { at: Time::ZERO, chapter: 0, ..self.clone() })
    }

    /// A new run with the same seed, rules and options, in which A leads this many servers and has sold one
    /// sword.
    pub fn with_servers(mut self, servers: u8) -> Start {
        // A region names its servers.
        self.options.retain(|(name, _)| !name.starts_with("region-"));
        let commands = Start::home(self.seed).commands;
        Start { servers: Some(servers), commands, at: Start::PURCHASED_AT, ..self }
    }

    /// The run with which a lesson's page opens.
    pub fn of_lesson(lesson: LessonId) -> Start {
        let (chapter, rule) = lesson.first_chapter();
        Start {
            lesson: Some(lesson),
            part: Part::main_of(lesson),
            chapter,
            seed: LessonId::SEED,
            rules: Vec::from_iter(rule),
            ..Start::default()
        }
    }

    /// The run of a lesson's class question. It is the set-up, except that lessons 1 and 8 ask about their first screens.
    pub fn of_question(lesson: LessonId) -> Start {
        match lesson {
            LessonId::SingleServer | LessonId::HighWaterMark => Start::of_lesson(lesson),
            _ => Start { lesson: Some(lesson), seed: LessonId::SEED, ..Start::default() },
        }
    }

    /// The home page's story. Cheolsu's receipt is lost, so that both buttons have a motive.
    pub fn lost_receipt() -> Start {
        // With this seed, the election timers stay far enough apart for a single candidate.
        let Start { seed, mut commands, at, .. } = Start::home(88_509_694);
        let (client, ordered) = (ClientId::of_customer(1), commands[1].at);
        commands.insert(1, Timed { at: ordered, command: Command::LoseAnswer { client } });
        // He sends his first order once. From then on, he keeps trying.
        commands.push(Timed { at: ordered, command: Command::Option { name: "tries".into(), value: 30 } });
        let options = [("customers", 1), ("tries", 1), ("patience-ms", 1_000)];
        let options = options.map(|(name, value)| (name.to_string(), value)).into();
        Start { seed, rules: vec![Rule::PreVote(PreVote::Off)], options, commands, at, ..Start::default() }
    }

    /// The same story where nobody can press a button. Cheolsu retries by himself, so that his purchase completes.
    pub fn retried_receipt() -> Start {
        let mut start = Start::lost_receipt();
        start.commands.push(Timed {
            at: Time::from_ms(3_500),
            command: Command::Retry { client: ClientId::of_customer(1) },
        });
        start
    }

    /// The home page's run if the URL sets up its own. A is elected at the start, and the first purchase is
    /// prepared.
    pub fn home(seed: u32) -> Start {
        let buy = Command::buy(ClientId::of_customer(1), Item::LegendarySword);
        Start {
            seed,
            // With the default of three tries, Cheolsu could give up during an election.
            options: vec![("customers".to_string(), 1), ("tries".to_string(), 30)],
            commands: vec![
                Timed { at: Time::ZERO, command: Command::TimeOut { server: ServerId::new(0) } },
                Timed { at: Time::from_ms(2_000), command: buy },
            ],
            at: Start::HOME_AT,
            ..Start::default()
        }
    }

    /// The sandbox's run, with realistic timings. C is the leader, and the first purchase has completed.
    pub fn sandbox(seed: u32) -> Start {
        let buy = Command::Buy {
            client: ClientId::of_customer(1),
            item: Item::LegendarySword,
            count: None,
            server: Some(ServerId::new(2)),
        };
        let options = [
            ("heartbeat-ms", 100),
            ("election-ms", 1_000),
            ("latency-ms", 1),
            ("jitter-ms", 0),
            ("sync-ms", 5),
            ("patience-ms", 1_000),
            ("tries", 30),
            ("customers", 1),
            ("money", 100_000_000),
            ("stock", 1_000_000),
        ];
        Start {
            seed,
            options: options.map(|(name, value)| (name.to_string(), value)).into(),
            commands: vec![
                Timed { at: Time::ZERO, command: Command::TimeOut { server: ServerId::new(2) } },
                Timed { at: Time::from_ms(500), command: buy },
            ],
            at: Time::from_ms(600),
            ..Start::default()
        }
    }

    /// The sandbox's run with `paper=1`. It opens between two rounds of heartbeats, whatever the seed.
    pub fn paper(seed: u32) -> Start {
        let mut start = Start { rules: PAPER.into(), at: Time::from_ms(800), ..Start::sandbox(seed) };
        start.options.retain(|(name, _)| PAPER_OPTIONS.iter().all(|(own, _)| own != name));
        start.options.extend(PAPER_OPTIONS.map(|(name, value)| (name.to_string(), value)));
        start
    }

    /// Whether this run comes from [`Start::paper`], also through a link or with other rules.
    pub fn is_from_paper(&self) -> bool {
        PAPER_OPTIONS
            .iter()
            .all(|(name, value)| self.options.iter().any(|it| it.0 == *name && it.1 == *value))
    }
}
