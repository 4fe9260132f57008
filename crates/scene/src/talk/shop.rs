//! The shop that grows by a part with each pattern. As a bridge, it names the newest part and marks the next problem.
//! As the finished shop, it names all parts with their principles.

use model::lesson::LessonId::{self, *};
use model::shop::Item;
use model::words::Words;

use super::Fact::{Last, Next, Shown};
use super::figures::{PIN_RADIUS, cheolsu, pin, scaled};
use super::sheet::{HEADLINE, SENTENCE, line_at};
use super::{Condition, Sheet, cluster, one_server, principles};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle};
use crate::queries::Mood;
use crate::text::labels::pattern_name;

/// Without these four, the shop is no Raft.
const NEEDED_BY_RAFT: [LessonId; 4] = [LeaderAndFollowers, Heartbeat, GenerationClock, MajorityQuorum];
const ALSO_OF_RAFT: [LessonId; 2] = [WriteAheadLog, HighWaterMark];

/// A part's number, with its name on one side.
#[derive(Clone, Copy)]
pub(super) struct Pin {
    pub pattern: LessonId,
    pub at: Point,
    pub name_anchor: Anchor,
    /// The end of its line, on the part.
    pub tip: Point,
}

/// The use that a sheet is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Use {
    Bridge,
    Finished,
    /// The finished shop without its heading and its pins.
    Picture,
}

/// What the shop can do now that it has this pattern.
pub fn gain(pattern: LessonId, words: &Words) -> &str {
    words.text(&format!("talk.gain.{pattern}"))
}

/// The question that this pattern answers.
pub fn question(pattern: LessonId, words: &Words) -> &str {
    words.text(&format!("talk.question.{pattern}"))
}

pub fn shop(used_as: Use, words: &Words) -> Sheet {
    let mut sheet = match used_as {
        Use::Bridge => bridge_words(words),
        Use::Finished => finished_words(words),
        Use::Picture => Sheet::new(HEADLINE, SENTENCE).cropped(128.0),
    };
    sheet.describe(Condition::any(LessonId::patterns().map(Shown)), words.text("talk.parts"));
    for pattern in LessonId::patterns() {
        sheet.describe(Shown(pattern), &format!("{} {}.", pattern.number(), pattern_name(pattern, words)));
    }

    one_server::draw(&mut sheet, used_as, words);
    cluster::draw(&mut sheet, used_as, words);
    for (layout, pins) in
        [(!cluster::is_shown(), &one_server::PINS[..]), (cluster::is_shown(), &cluster::PINS[..])]
    {
        for pin in pins {
            add_pin(&mut sheet, layout.clone(), *pin, used_as, words);
        }
    }
    if used_as != Use::Bridge {
        let sign = Rect::around(Point::new(922.0, 156.0), 172.0, 58.0);
        let name = Label::at("Raft", sign.center()).size(44.0).bold().class("on-gen");
        sheet.add(is_raft(), [rectangle("shop-sign", sign, 14.0), name.shape()]);
    }
    sheet
}

fn is_raft() -> Condition {
    Condition::all(NEEDED_BY_RAFT.map(Shown))
}

fn bridge_words(words: &Words) -> Sheet {
    let mut sheet = Sheet::new(line_at(92.0, HEADLINE.size), line_at(42.0, SENTENCE.size));
    for pattern in LessonId::patterns() {
        sheet.caption(Last(pattern), gain(pattern, words));
        sheet.title(Next(pattern), question(pattern, words));
    }
    sheet
}

fn finished_words(words: &Words) -> Sheet {
    let mut sheet = Sheet::new(HEADLINE, SENTENCE);
    let has_all_of_raft = || Condition::all(ALSO_OF_RAFT.map(Shown));
    sheet.title(is_raft(), words.text("talk.raft"));
    sheet.caption(is_raft() & has_all_of_raft(), words.text("talk.raft-more"));
    sheet.caption(is_raft() & !has_all_of_raft(), words.text("talk.raft-in-part"));
    sheet.title(!is_raft(), words.text("talk.finished"));
    sheet.caption(!is_raft(), words.text("talk.finished-more"));
    for pattern in LessonId::patterns() {
        if let Some((name, reason)) = principles::of(pattern, words) {
            sheet.note(Shown(pattern), &format!("{name}: {reason}"));
        }
    }
    sheet
}

/// Cheolsu waits on a bridge, and has his sword in the finished shop.
pub(super) fn customer(used_as: Use, corner: Point, scale: f64) -> Shape {
    if used_as == Use::Bridge {
        return cheolsu(Mood::Waiting, corner, scale);
    }
    let sword = draw_item(Item::LegendarySword, Point::new(100.0, 104.0), 54.0);
    group("", vec![cheolsu(Mood::Happy, corner, scale), scaled(sword, corner, scale)])
}

fn add_pin(sheet: &mut Sheet, layout: Condition, place: Pin, used_as: Use, words: &Words) {
    let Pin { pattern, at, name_anchor, tip } = place;
    let x = at.x + (PIN_RADIUS + 8.0) * if name_anchor == Anchor::End { -1.0 } else { 1.0 };
    let text = |text: &str, y: f64| Label::new(text, x, at.y + y).anchor(name_anchor);
    let name = pattern_name(pattern, words);
    let remark = match pattern {
        SingleServer => Some(words.text("talk.limit-remains")),
        _ => principles::of(pattern, words).map(|(principle, _)| principle),
    };
    let texts = match (used_as, remark) {
        (Use::Bridge, _) => vec![text(name, 0.0).size(26.0).bold()],
        (_, None) => vec![text(name, 0.0).size(22.0).bold()],
        (_, Some(remark)) => {
            vec![text(name, -12.0).size(22.0).bold(), text(remark, 13.0).size(20.0).faint()]
        }
    };
    let mut shapes = vec![path_shape("shop-stem", &line(&[at, tip])), pin(pattern, at)];
    shapes.extend(texts.into_iter().map(Label::shape));

    let is_of_raft = NEEDED_BY_RAFT.contains(&pattern) || ALSO_OF_RAFT.contains(&pattern);
    match used_as {
        Use::Picture => {}
        Use::Bridge => sheet.add(layout & Last(pattern), shapes),
        Use::Finished => {
            sheet.add(layout.clone() & Shown(pattern), shapes);
            if is_of_raft {
                sheet.add_classed(layout & Shown(pattern) & is_raft(), "of-raft", [pin(pattern, at)]);
            }
        }
    }
}
