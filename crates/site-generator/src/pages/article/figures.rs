//! Draws the article's figures from the presses of the prepared slides. The page has the key picture of each, and
//! `article.js` fetches the others.

use std::collections::BTreeMap;

use anyhow::{Context, Result, bail};
use driver::Driver;
use maud::{Markup, PreEscaped, html};
use model::lesson::LessonId;
use model::wire::{FromWorker, ToWorker};
use model::words::Words;
use model::words::toml_loader::Language;
use scene::cluster::layout::{Form, Layout};
use scene::raft_view::{self, Focus, Viewport};
use scene::slide::panels::Panels;
use scene::text::slide::Caption;

use super::text;
use crate::pages::prepared_slides::Prepared;

pub(super) fn file_name(lang: &str) -> String {
    format!("figures-{lang}.json")
}

/// The name and contents of the file with all pictures, by topic.
pub fn file(language: &Language) -> Result<(String, Vec<u8>)> {
    let of = |it: &Prepared| (0..it.frames.len()).map(|press| picture(it, press, &language.words)).collect();
    let pictures: BTreeMap<_, Vec<_>> = Prepared::all()?.iter().map(|it| (it.name, of(it))).collect();
    Ok((file_name(language.lang), serde_json::to_vec(&pictures)?))
}

pub(super) fn figure(topic: &str, words: &Words) -> Result<Markup> {
    let prepared = Prepared::all()?
        .iter()
        .find(|it| it.name == topic)
        .with_context(|| format!("article.toml names {topic}, which is no prepared slide"))?;
    Ok(html! {
        figure data-topic=(topic) {
            figcaption {
                b { (words.text(&format!("topic.{topic}.title"))) } " "
                a href={ "../sandbox/?view=raft&s=" (prepared.slide.share) } { (text("live", words)) }
            }
            div.key-picture aria-hidden="true" { (PreEscaped(picture(prepared, prepared.key_press, words))) }
            div.step-picture aria-hidden="true" {}
            ol {
                @for press in 0..prepared.frames.len() {
                    @let [event, why] = caption(prepared, press, words);
                    li.pictured[press == prepared.key_press] { b { (event) } " " span { (why) } }
                }
            }
            div.stepper {
                button type="button" { (text("back", words)) }
                input type="range" max=(prepared.frames.len() - 1) value="0" aria-label=(text("slider", words));
                button type="button" { (text("next", words)) }
            }
            p.unseen role="status" {}
        }
    })
}

/// The event, and the article's note on it, or else the slide's remark, or else the server's reasons.
fn caption(prepared: &Prepared, press: usize, words: &Words) -> [String; 2] {
    let (topic, lines) =
        (prepared.name, Caption::of_frame(&prepared.frames[press], words).line.plain_lines());
    let (event, remark) = match press {
        0 => (text("at-start", words), format!("topic.{topic}.opening")),
        _ => (lines[0].as_str(), format!("topic.{topic}.press-{press}")),
    };
    let note = words.get(&format!("how-raft-works.step.{topic}.{press}")).or(words.get(&remark));
    [event.to_string(), note.map_or_else(|| lines[1..].join(" "), str::to_string)]
}

/// One upright picture serves every screen. With three panels, its layout would change between presses.
fn picture(prepared: &Prepared, press: usize, words: &Words) -> String {
    let (frame, panels) = (&prepared.frames[press], prepared.slide.panels);
    let panels = Panels { ring: panels.ring && !panels.caches, ..panels };
    // The paper's Figure 7 needs twelve columns.
    let (width, height) = if frame.servers.len() > 5 { (434.0, 399.0) } else { (374.0, 425.0) };
    let viewport = Viewport { width, height, is_slide: true, panels, has_card: false };
    raft_view::picture(frame, viewport, Focus { is_explained: press > 0, ..Focus::default() }, words)
}

/// The last pictures of a lesson's failure and of its fix.
pub(super) fn endings(lesson: LessonId, words: &Words) -> Result<Markup> {
    let figure = |mut run: Driver| {
        let FromWorker::Done(done) = run.receive(ToWorker::State) else { bail!("{lesson} has no frame") };
        let [title, _] = scene::lesson_prompt::prompt(&done.frame, words).context("an ending")?;
        let scene = scene::story_view::draw(&done.frame, &Layout::of(&done.frame, Form::Narrow));
        Ok(
            html! { figure { figcaption { b { (title) } } (PreEscaped(scene::export::svg::svg(&scene, words))) } },
        )
    };
    Ok(
        html! { div.two-endings { @for run in Driver::play_chapters(lesson, LessonId::SEED) { (figure(run)?) } } },
    )
}
