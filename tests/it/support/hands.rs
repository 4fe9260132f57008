//! Uses the sandbox as a visitor does: from the menu's link, and only with the actions that the screen offers.

use std::sync::LazyLock;

use model::command::Command;
use model::frame::{Frame, MessageKind, Role, Server};
use model::ids::ServerId;
use model::shop::Item;
use model::time::Span;
use model::words::Words;
use player::host::url_params::FREE_PLAY;
use player::{Action, Visit};
use scene::selection::{Inspection, Press, Selection, Viewer, inspect};
use scene::text::description::Detail;
use scene::text::episode::EpisodeView;
use tests::{CHEOLSU, words};

use super::screen::{Screen, visit};

pub static WORDS: LazyLock<Words> = LazyLock::new(|| words("en"));

pub const CRASH: Action = Action::Command(Command::CrashLeader);
pub const BUY: Action = Action::Command(Command::buy(CHEOLSU, Item::LegendarySword));

pub fn id(letter: char) -> ServerId {
    letter.to_string().parse().expect("a server")
}

pub fn server(frame: &Frame, letter: char) -> &Server {
    frame.server(id(letter)).expect("the cluster has it")
}

pub fn terms(frame: &Frame, letter: char) -> Vec<u64> {
    server(frame, letter).log.iter().map(|entry| entry.term).collect()
}

pub fn leaders(frame: &Frame) -> Vec<char> {
    "ABCDE".chars().filter(|letter| server(frame, *letter).role == Role::Leader).collect()
}

pub fn in_flight(frame: &Frame, kind: MessageKind) -> Vec<u64> {
    frame.packets.iter().filter(|packet| packet.kind == kind).map(|packet| packet.id).collect()
}

/// The actions that are possible after a press on something in the picture.
pub fn offered(frame: &Frame, target: Selection) -> Vec<(String, Vec<Command>)> {
    let viewer = Viewer {
        client: CHEOLSU,
        item: Item::LegendarySword,
        shows_raft: true,
        shows_ring: true,
        is_sandbox: true,
        can_act: true,
    };
    let Inspection { main, minor, rows, .. } = inspect(frame, target, viewer, &WORDS).unwrap_or_default();
    let buttons = main.into_iter().chain(minor).chain(rows.into_iter().flat_map(|row| row.buttons));
    buttons
        .filter_map(|it| if let Press::Runs(commands) = it.press { Some((it.label, commands)) } else { None })
        .collect()
}

impl Screen {
    pub fn free_play(seed: u32) -> Screen {
        Screen::visited(FREE_PLAY, seed)
    }

    /// The sandbox after it has played for a moment. The seed is the visit's own, and not a parameter.
    pub fn visited(query: &str, seed: u32) -> Screen {
        let mut screen = Screen::new(Visit { random_seed: seed, ..visit(&format!("sandbox{query}")) });
        screen.frame_ms = 100.0;
        screen.press(Action::Autoplay);
        (0..seed % 23).for_each(|_| _ = screen.tick());
        screen
    }

    /// Presses a button, and takes a second to find the next one.
    pub fn push(&mut self, action: Action) -> Option<()> {
        let is_accepted = self.press(action);
        (0..10).for_each(|_| _ = self.tick());
        is_accepted.then_some(())
    }

    pub fn choose(&mut self, target: Selection, label: &str) -> Option<()> {
        let (_, commands) =
            offered(&self.frame, target).into_iter().find(|(name, _)| name.starts_with(label))?;
        self.push(Action::Commands(commands))
    }

    pub fn on(&mut self, server: char, label: &str) -> Option<()> {
        self.choose(Selection::Server(id(server)), label)
    }

    pub fn drop_first(&mut self, kind: MessageKind) -> Option<()> {
        self.choose(Selection::Message(*in_flight(&self.frame, kind).first()?), "Drop")
    }

    pub fn split(&mut self, groups: &str) -> Option<()> {
        let groups = groups.split('|').map(|group| group.chars().map(id).collect()).collect();
        self.push(Action::Command(Command::Partition { groups, customers: None }))
    }

    pub fn play_until(&mut self, holds: impl Fn(&Frame) -> bool) -> Option<()> {
        let limit = self.frame.at + Span::from_ms(10_000);
        self.press(Action::Play);
        while !holds(&self.frame) && self.frame.at < limit {
            self.tick();
        }
        holds(&self.frame).then_some(())
    }

    /// The question, the visible lines and the answer, ten seconds after that has come. The deciding line has a star.
    pub fn result(&mut self) -> Vec<String> {
        self.play_until(|frame| frame.episode.as_ref().unwrap().takeaway.is_some())
            .expect("it gets an answer");
        self.watch_for(&WORDS, 10);
        let episode = EpisodeView::in_detail(&self.frame, Detail::Entries, &WORDS).unwrap();
        let mut texts = Vec::from_iter(episode.question.clone());
        for line in episode.visible_lines() {
            let star = if episode.deciding_line() == Some(line) { "* " } else { "" };
            texts.push(format!("{star}{}", line.text()));
        }
        texts.push(episode.takeaway);
        texts
    }

    pub fn step_until(&mut self, holds: impl Fn(&Frame) -> bool) -> Option<()> {
        (0..30).any(|_| self.press(Action::Step) && holds(&self.frame)).then_some(())
    }
}
