//! Generates the article "How Raft works". Its words are in `article.toml`.

pub mod figures;

use anyhow::{Context, Result};
use driver::lesson::Lesson;
use maud::{Markup, html};
use model::lesson::LessonId::{self, *};
use model::words::Words;

use super::heading;
use crate::routes::PageKind;

struct Section {
    /// Its anchor, and its part of a text key.
    id: &'static str,
    /// The lessons that link to it.
    lessons: &'static [LessonId],
    /// The lesson whose class question it asks.
    question: Option<LessonId>,
    /// The page with something to try.
    task: &'static str,
}

const fn section(
    id: &'static str,
    lessons: &'static [LessonId],
    question: Option<LessonId>,
    task: &'static str,
) -> Section {
    Section { id, lessons, question, task }
}

#[rustfmt::skip]
const SECTIONS: [Section; 10] = [
    section("commit", &[WriteAheadLog, LeaderAndFollowers, HighWaterMark, UpdateQueue], Some(HighWaterMark), "rulebook/?rule=quorum:one&find=1"),
    section("takeover", &[Heartbeat], Some(Heartbeat), "rulebook/?rule=votes:many&find=1"),
    section("old-leader", &[GenerationClock], None, "rulebook/?rule=generation:ignored&find=1"),
    section("repair", &[], None, "exercises/?seed=1&question=occur"),
    section("overlap", &[MajorityQuorum], None, "exercises/?seed=1&question=winners"),
    section("old-entries", &[Boss], None, "exercises/?seed=1&question=safe"),
    section("retry", &[IdempotentReceiver], Some(IdempotentReceiver), "rulebook/?rule=dedupe:leader-memory&find=1"),
    section("reads", &[StaleReads], None, "stale-reads/"),
    section("forgetting", &[], None, "rulebook/?rule=bug:old-snapshot-wins&find=1"),
    section("members", &[NewMachines], None, "new-machines/"),
];

/// The summary follows this many sections, and the rest is optional.
const ESSENTIAL: usize = 7;

pub fn main(lang: &str, words: &Words) -> Result<Markup> {
    Ok(html! {
        main.text.article data-figures=(figures::file_name(lang)) {
            (heading(words, PageKind::Article))
            (prose(text("text", words), words)?)
            @for (number, section) in (1..).zip(&SECTIONS) {
                h2 id=(section.id) { (number) ". " (section.text("heading", words)) }
                (prose(section.text("text", words), words)?)
                p.remember { (section.text("remember", words)) }
                @if let Some(lesson) = section.question { (question(lesson, words)?) }
                (task(section.task, section.text("try", words), words))
                @if number == ESSENTIAL { (summary(words)?) }
            }
        }
    })
}

/// The link from a lesson to its section, if it has one.
pub fn link_from(lesson: LessonId, words: &Words) -> Markup {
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

fn prose(text: &str, words: &Words) -> Result<Markup> {
    Ok(html! {
        @for line in text.lines() {
            @match line.strip_prefix('{').and_then(|it| it.strip_suffix('}')) {
                Some("two-majorities") => (figures::endings(MajorityQuorum, words)?),
                Some(topic) => (figures::figure(topic, words)?),
                None => p { @for (nth, part) in line.split('*').enumerate() { @if nth % 2 == 1 { dfn { (part) } } @else { (part) } } },
            }
        }
    })
}

fn question(lesson: LessonId, words: &Words) -> Result<Markup> {
    let right =
        Lesson::of(lesson).question.as_ref().with_context(|| format!("{lesson} has no question"))?.right;
    let answer = |nth| words.text(&format!("{lesson}.slide.answer-{nth}"));
    Ok(html! {
        div.self-test {
            p { b { (words.text(&format!("{lesson}.aloud"))) } }
            ol { @for nth in 1..=3 { li { (answer(nth)) } } }
            details { summary { (text("answer", words)) } p { (right) ". " (answer(right)) } }
        }
    })
}

fn task(page: &str, name: &str, words: &Words) -> Markup {
    html! { p.to-try { (text("try", words)) " " a href={ "../" (page) } { (name) } } }
}

fn summary(words: &Words) -> Result<Markup> {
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
