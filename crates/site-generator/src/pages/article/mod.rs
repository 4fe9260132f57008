//! Generates the article "How Raft works". Its words are in `article.toml`.

mod camera;
pub(crate) mod figures;

use anyhow::Result;
use maud::{Html, html};
use model::lesson::LessonId::{self, *};
use model::words::Words;
use player::host::url_params::FREE_PLAY;

use super::navigation::FIRST_EXERCISE;
use super::{heading, prepared_slides};
use crate::routes::PageKind;

struct Section {
    /// Its anchor, and its part of a text key.
    id: &'static str,
    /// The lessons that link to it.
    lessons: &'static [LessonId],
    /// The page with something to try.
    task: &'static str,
}

const fn section(id: &'static str, lessons: &'static [LessonId], task: &'static str) -> Section {
    Section { id, lessons, task }
}

#[rustfmt::skip]
const SECTIONS: [Section; 10] = [
    section("commit", &[WriteAheadLog, LeaderAndFollowers, HighWaterMark, UpdateQueue], "rulebook/?rule=quorum:one&find=1"),
    section("takeover", &[Heartbeat], "rulebook/?rule=votes:many&find=1"),
    section("old-leader", &[GenerationClock], "rulebook/?rule=generation:ignored&find=1"),
    section("repair", &[], "exercises/?seed=1&question=occur"),
    section("overlap", &[MajorityQuorum], "exercises/?seed=1&question=winners"),
    section("old-entries", &[Boss], "exercises/?seed=1&question=safe"),
    section("retry", &[IdempotentReceiver], "rulebook/?rule=dedupe:leader-memory&find=1"),
    section("reads", &[StaleReads], "stale-reads/"),
    section("forgetting", &[], "rulebook/?rule=bug:old-snapshot-wins&find=1"),
    section("members", &[NewMachines], "new-machines/"),
];

const PAPER: &str = "https://raft.github.io/raft.pdf";

/// The summary follows this many sections, and the rest is optional.
const ESSENTIAL: usize = 7;

pub(crate) fn main(lang: &str, words: &Words) -> Result<Html> {
    Ok(html! {
        main.text.article data-films=(figures::file_name(lang)) data-next=(text("next", words)) data-skip=(text("skip", words))
            data-replay=(text("replay", words)) data-another=(text("another", words)) {
            (heading(words, PageKind::Article))
            (prose(text("text", words), words)?)
            (contents(words))
            @for (number, section) in (1..).zip(&SECTIONS) {
                h2 id=(section.id) { (number) ". " (section.text("heading", words)) }
                (prose(section.text("text", words), words)?)
                p.remember { (section.text("remember", words)) }
                (task(section.task, section.text("try", words), words))
                @if number == ESSENTIAL { (summary(words)?) }
            }
            (step_by_step(words)?)
            (ways_on(words))
        }
    })
}

/// The link from a lesson to its section, if it has one.
pub(crate) fn link_from(lesson: LessonId, words: &Words) -> Html {
    html! {
        @if let Some(section) = SECTIONS.iter().find(|it| it.lessons.contains(&lesson)) {
            p { a href={ "../how-raft-works/#" (section.id) } { (text("link", words)) ": " (section.text("heading", words)) } }
        }
    }
}

impl Section {
    fn text<'a>(&self, part: &str, words: &'a Words) -> &'a str {
        text(&format!("{}.{part}", self.id), words)
    }
}

fn text<'a>(key: &str, words: &'a Words) -> &'a str {
    words.text(&format!("how-raft-works.{key}"))
}

fn prose(text: &str, words: &Words) -> Result<Html> {
    Ok(html! {
        @for line in text.lines() {
            @match line.strip_circumfix('{', '}') {
                Some(film) => (figures::figure(film, words)?),
                None => p { (paragraph(line)) },
            }
        }
    })
}

/// Stars mark a new word, and underscores the link to the paper.
fn paragraph(line: &str) -> Html {
    let marked = |text: &str| {
        html! { @for (nth, part) in text.split('*').enumerate() { @if nth % 2 == 1 { dfn { (part) } } @else { (part) } } }
    };
    html! {
        @for (nth, part) in line.split('_').enumerate() {
            @if nth % 2 == 1 { a href=(PAPER) { (part) } } @else { (marked(part)) }
        }
    }
}

fn step_by_step(words: &Words) -> Result<Html> {
    Ok(html! {
        h2 #step-by-step { (words.text("navigation.step-by-step")) }
        p { (text("animations", words)) }
        ol.cards.animations { (prepared_slides::course_cards(words)?) }
    })
}

fn ways_on(words: &Words) -> Html {
    html! {
        h2 #your-turn { (text("your-turn", words)) }
        p { a href={ "../sandbox/" (FREE_PLAY) "#things-to-try" } { (words.text("experiment.name")) } ": " (text("to-tasks", words)) }
        p { a href={ "../exercises/" (FIRST_EXERCISE) } { (words.text("exercises.link")) } ": " (text("to-exercises", words)) }
    }
}

fn contents(words: &Words) -> Html {
    html! {
        nav aria-labelledby="contents" {
            b #contents { (text("contents", words)) }
            ol { @for section in &SECTIONS { li { a href={ "#" (section.id) } { (section.text("heading", words)) } } } }
        }
    }
}

fn task(page: &str, name: &str, words: &Words) -> Html {
    html! { p.to-try { (text("try", words)) " " a href={ "../" (page) } { (name) } } }
}

fn summary(words: &Words) -> Result<Html> {
    Ok(html! {
        h2 #summary { (text("summary.heading", words)) }
        (prose(text("summary.text", words), words)?)
        ol {
            @for section in &SECTIONS[..ESSENTIAL] {
                @let property = words.get(&format!("how-raft-works.{}.property", section.id));
                li { (section.text("remember", words)) @if let Some(name) = property { " (" (name) ")" } }
            }
        }
        (task("write/", text("summary.try", words), words))
        p { (text("summary.optional", words)) }
    })
}
