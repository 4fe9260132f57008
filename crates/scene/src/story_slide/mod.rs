//! A story (`model::story`) as a slide: its words, its form in a URL and in the parameter `deck`, and its still picture.

mod still;

use std::fmt;

use model::frame::Frame;
use model::lesson::LessonId;
use model::story::{Path, Story};
use model::wire::Start;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

pub use still::{HEADING_BOTTOM, Still, still};

use crate::cluster::layout::{Form, Layout, seated_customers};
use crate::rulebook::note::RuleNote;
use crate::slide::{escape, parse_share, unescape};

const TWO_BUTTONS: &str = "two-buttons";

/// The words around the picture. `player::story` chooses them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    pub headline: String,
    pub sentence: String,
    /// Whether the sentence answers the headline's question.
    pub is_answer: bool,
    /// Whether the headline of a "what if" tells of harm.
    pub is_alarmed: bool,
    /// The code pane takes its place.
    pub note: Option<RuleNote>,
    /// Such as "6 · Generation clock".
    pub name: String,
    /// This screen and the last one, counted from 0.
    pub nth: u16,
    pub last: u16,
}

/// A story in the parameter `deck`: `story.<page>`, `story.<page>.<stops>.<share string>[.<chapter>[.<title>]]`, or the
/// path of a finale.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryItem {
    pub page: StoryPage,
    pub path: Path,
    /// The run. A main path has none.
    pub share: Option<String>,
    pub chapter: u8,
    pub title: String,
    /// The screen from which its presses count.
    pub first: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryPage {
    Home,
    Sandbox,
    Lesson(LessonId),
}

impl StoryPage {
    fn parse(name: &str) -> Option<StoryPage> {
        match name {
            "home" => Some(StoryPage::Home),
            "sandbox" => Some(StoryPage::Sandbox),
            _ => name.parse().ok().map(StoryPage::Lesson),
        }
    }

    pub const fn name(self) -> &'static str {
        match self {
            StoryPage::Home => "home",
            StoryPage::Sandbox => "sandbox",
            StoryPage::Lesson(lesson) => lesson.name(),
        }
    }

    /// The places of the picture, as the page itself has them on a laptop.
    pub fn layout(self, frame: &Frame) -> Layout {
        let arrange = if self == StoryPage::Sandbox { Layout::without_books } else { Layout::seating };
        arrange(frame, &seated_customers(frame), Form::Wide)
    }

    /// The run of its main path. The sandbox has none, and gets home's.
    pub fn main_start(self) -> Start {
        if let StoryPage::Lesson(lesson) = self { Start::of_lesson(lesson) } else { Start::lost_receipt() }
    }

    /// Its path in a language's folder.
    pub fn folder(self) -> String {
        if self == StoryPage::Home { String::new() } else { format!("{}/", self.name()) }
    }
}

impl StoryItem {
    /// The item `two-buttons`, whose presses are "Crash leader" and "Retry request".
    pub const TWO_BUTTONS: StoryItem = {
        let mut item = StoryItem::main(StoryPage::Home);
        item.first = 1;
        item
    };

    pub const fn main(page: StoryPage) -> StoryItem {
        StoryItem { page, path: Path::Main, share: None, chapter: 0, title: String::new(), first: 0 }
    }

    pub fn whole_finale() -> StoryItem {
        StoryItem { path: Path::Finale(LessonId::patterns().collect()), ..StoryItem::main(StoryPage::Home) }
    }

    /// `share` is the story's run, unless it is a main path.
    pub fn of(page: StoryPage, story: &Story, share: Option<String>) -> StoryItem {
        let Story { start, path, title } = story;
        let chapter = if path.is_own() { start.chapter } else { 0 };
        StoryItem { page, path: path.clone(), share, chapter, title: title.clone(), first: 0 }
    }

    pub fn parse(item: &str) -> Option<StoryItem> {
        if item == TWO_BUTTONS {
            return Some(StoryItem::TWO_BUTTONS);
        }
        if let Some(path) = Path::parse_finale(item) {
            return Some(StoryItem { path, ..StoryItem::main(StoryPage::Home) });
        }
        let mut parts = item.strip_prefix("story.")?.split('.');
        let page = StoryPage::parse(parts.next()?)?;
        let Some(stops) = parts.next() else { return Some(StoryItem::main(page)) };
        let share = Some(parse_share(parts.next()?)?);
        Some(StoryItem {
            page,
            path: Path::parse(stops),
            share,
            chapter: parts.next().map_or(Some(0), |it| it.parse().ok())?,
            title: unescape(parts.next().unwrap_or_default()),
            first: 0,
        })
    }

    /// The query of its page. With its number of `presses`, a deck counts right even after the lesson has changed.
    pub fn query(&self, presses: u16) -> String {
        let mut pairs = vec![format!("story={}", self.path), format!("presses={presses}")];
        pairs.extend((self.first > 0).then(|| format!("first={}", self.first)));
        pairs.extend((self.chapter > 0).then(|| format!("chapter={}", self.chapter)));
        pairs.extend(
            (!self.title.is_empty())
                .then(|| format!("title={}", utf8_percent_encode(&self.title, NON_ALPHANUMERIC))),
        );
        pairs.extend(self.share.as_ref().map(|share| format!("s={share}")));
        pairs.join("&")
    }
}

impl fmt::Display for StoryItem {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        if *self == StoryItem::TWO_BUTTONS {
            return f.write_str(TWO_BUTTONS);
        }
        if let Path::Finale(_) = self.path {
            return self.path.fmt(f);
        }
        write!(f, "story.{}", self.page.name())?;
        if let Some(share) = &self.share {
            write!(f, ".{}.{share}", self.path)?;
        }
        if self.chapter > 0 || !self.title.is_empty() {
            write!(f, ".{}", self.chapter)?;
        }
        if !self.title.is_empty() {
            write!(f, ".{}", escape(&self.title))?;
        }
        Ok(())
    }
}
