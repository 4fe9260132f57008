//! Helpers for the integration tests. `World` runs the simulation through the driver, as the page does,
//! and collects its frames and event list.

pub mod golden;

use std::sync::LazyLock;

use driver::Driver;
use model::command::{Command, Refusal, Timed};
use model::frame::{Account, Frame, Line, Mark, MessageKind, SliderTrack};
use model::ids::{ClientId, ServerId};
use model::rules::Rule;
use model::shop::Item;
use model::time::Time;
use model::timeline::Timeline;
use model::wire::{FrameReply, FromWorker, Start, ToWorker};
use model::words::Words;
use model::words::toml_loader::{self, Language};

pub const CHEOLSU: ClientId = ClientId::of_customer(1);

pub struct World {
    pub driver: Driver,
    newest: Option<Frame>,
    /// The event list, accumulated from the frames as on the page.
    pub lines: Vec<Line>,
}

impl World {
    pub fn new(seed: u32) -> World {
        World::start(Start { seed, ..Start::default() })
    }

    pub fn start(start: Start) -> World {
        let mut world = World { driver: Driver::new(), newest: None, lines: Vec::new() };
        world.ask(ToWorker::Load(start));
        world
    }

    /// Wraps an existing driver in its current state.
    pub fn of(driver: Driver) -> World {
        let mut world = World { driver, newest: None, lines: Vec::new() };
        world.ask(ToWorker::State);
        world
    }

    /// Runs `play` directly on the driver, then fetches a new frame.
    pub fn play(&mut self, play: impl FnOnce(&mut Driver)) {
        play(&mut self.driver);
        self.ask(ToWorker::State);
    }

    pub fn ask(&mut self, request: ToWorker) -> FrameReply {
        let done = self.driver.receive(request).into_done();
        self.take(done.frame.clone());
        done
    }

    pub fn commands(&self) -> Vec<Timed> {
        self.driver.commands().to_vec()
    }

    /// The marks that the slider shows for the whole run.
    pub fn marks(&mut self) -> Vec<Mark> {
        self.track().run
    }

    /// The marks of the run, and of the future that the last action replaced.
    pub fn track(&mut self) -> SliderTrack {
        let FromWorker::Marks(track) = self.driver.receive(ToWorker::Marks) else {
            panic!("the driver must answer with Marks")
        };
        track
    }

    /// The reply to a request that does not move the run.
    pub fn reply(&mut self, request: ToWorker) -> FromWorker {
        self.driver.receive(request)
    }

    pub fn timeline(&mut self) -> Timeline {
        self.driver.timeline(u64::MAX)
    }

    /// Advances to this time, in milliseconds.
    pub fn advance(&mut self, to_ms: i64) {
        match self.driver.receive(ToWorker::Advance { to: Time::from_ms(to_ms) }) {
            FromWorker::Frame(frame) => self.take(frame),
            FromWorker::Unchanged { at, .. } => self.newest.as_mut().expect("a run is loaded").at = at,
            other => panic!("Advance is answered by Frame or Unchanged, not {other:?}"),
        }
    }

    pub fn take(&mut self, frame: Frame) {
        if frame.lines_reset {
            self.lines.clear();
        }
        self.lines.extend(frame.lines.iter().cloned());
        self.newest = Some(frame);
    }

    pub fn frame(&self) -> Frame {
        self.newest.clone().expect("a run is loaded")
    }

    /// Returns the share string for the run up to the current time.
    pub fn share(&mut self) -> String {
        let share = self.driver.receive(ToWorker::Share).into_shared().share;
        share.expect("a run short enough for a link")
    }

    /// Opens a shared run and returns its start.
    pub fn open(&mut self, share: String) -> Start {
        let FromWorker::Opened { start, done, .. } = self.driver.receive(ToWorker::Open { share }) else {
            panic!("the share string must be readable")
        };
        self.take(done.frame);
        start
    }

    pub fn hash(&mut self) -> String {
        self.ask(ToWorker::State).hash
    }

    pub fn try_act(&mut self, command: Command) -> Result<(), Refusal> {
        self.ask(ToWorker::Do(command)).refused.map_or(Ok(()), Err)
    }

    pub fn act(&mut self, command: Command) {
        assert_eq!(self.try_act(command.clone()), Ok(()), "{command:?}");
    }

    pub fn buy(&mut self) {
        self.act(Command::buy(CHEOLSU, Item::LegendarySword));
    }

    pub fn retry(&mut self) {
        self.act(Command::Retry { client: CHEOLSU });
    }

    /// Lets time pass in steps of 10 ms until the condition holds, for at most a simulated minute.
    pub fn until(&mut self, mut condition: impl FnMut(&Frame) -> bool) -> Frame {
        for _ in 0..6_000 {
            let frame = self.frame();
            if condition(&frame) {
                return frame;
            }
            self.advance(frame.at.ms() + 10);
        }
        panic!("it did not happen within a simulated minute:\n{}", self.event_list());
    }

    pub fn until_led(&mut self) -> ServerId {
        let frame = self.until(|frame| frame.leader().is_some());
        frame.leader().expect("just seen").id
    }

    pub fn until_answered(&mut self, number: u64) -> Frame {
        self.until(|frame| {
            let request = frame.clients[0].requests.iter().find(|request| request.number == number);
            request.is_some_and(|request| !request.waiting && request.answer.is_some())
        })
    }

    /// Waits for a message of this kind and drops it.
    pub fn drop_next(&mut self, kind: MessageKind) {
        let frame = self.until(|frame| frame.packets.iter().any(|packet| packet.kind == kind));
        let packet = frame.packets.iter().find(|packet| packet.kind == kind).expect("just seen");
        self.act(Command::Drop { message: packet.id });
    }

    /// The event list in English.
    pub fn event_list(&self) -> String {
        let words = words("en");
        self.lines
            .iter()
            .map(|line| format!("{} {}\n", line.at, words.fill(&line.text, &line.args)))
            .collect()
    }
}

/// Cheolsu's account on every running server.
pub fn cheolsu(frame: &Frame) -> Vec<&Account> {
    frame.accounts.iter().filter(|account| account.owner == "Cheolsu").collect()
}

/// How often a test repeats: `few` times, or `many` times if `ALL` is set, as by `cargo xtask test --all`.
pub fn sample_size<T>(few: T, many: T) -> T {
    if std::env::var_os("ALL").is_some() { many } else { few }
}

/// Parses a rule such as `dedupe:off`.
pub fn rule(text: &str) -> Rule {
    text.parse().expect(text)
}

pub fn words(lang: &str) -> Words {
    static LANGUAGES: LazyLock<Vec<Language>> =
        LazyLock::new(|| toml_loader::load(&toml_loader::folder()).expect("the folder of the words"));
    let language = LANGUAGES.iter().find(|language| language.lang == lang);
    language.expect("a folder for each language").words.clone().on_missing(model::words::panic_on_missing)
}

/// Builds timed commands from times in milliseconds.
pub fn timed(commands: &[(i64, Command)]) -> Vec<Timed> {
    commands.iter().map(|(ms, command)| Timed { at: Time::from_ms(*ms), command: command.clone() }).collect()
}
