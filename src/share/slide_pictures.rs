//! Draws a picture of each press of a slide.

use std::io::Write;

use base64::prelude::*;
use flate2::Compression;
use flate2::write::ZlibEncoder;
use leptos::prelude::*;
use model::frame::Frame;
use model::story::{Screen, Story};
use model::wire::ToWorker;
use model::words::Words;
use player::story::{self, StillScreen};
use player::{Action, Player};
use scene::export::pptx;
use scene::ring_and_logs;
use scene::slide::Slide;
use scene::slide::panels::Panels;
use scene::slide::presses::Presses;
use scene::story_slide::{HEADING_BOTTOM, StoryItem, StoryPage};
use scene::text::explanation::{Reason, RuleLine};
use scene::text::slide::Caption;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;

use super::progress::Progress;
use super::slide_frames::{Simulation, damaged, frames, open, open_story, reply, screens};
use crate::browser::image_export;
use crate::browser::page_config::attribute;
use crate::store::Store;

/// An SVG document of 16:9, and the words in it. A slide of text for PowerPoint has no document.
#[derive(Serialize, Deserialize)]
pub struct Picture {
    pub svg: String,
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub heading: Option<pptx::Heading>,
}

/// Draws an item of the parameter `deck`. `is_prepared` says that it comes from this build.
pub(super) async fn draw_item(
    item: &str,
    is_prepared: bool,
    theme: &str,
    words: &Words,
    progress: &Progress,
) -> Result<Vec<Picture>, JsValue> {
    let worker = Simulation::ForPictures.client().await?;
    let send = |request, on_reply| worker.send(&request, on_reply);
    if let Some(item) = StoryItem::parse(item) {
        let story = open_story(&send, &item).await?;
        let shown = screens(&send, &story).await?.split_off(item.first.into());
        return draw_story(&story, item.page, &shown, Some(theme), words, progress).await;
    }
    let Slide { share, presses, panels } =
        Slide::parse(item).ok_or_else(|| damaged("the slide cannot be read"))?;
    let presses = Presses { has_remarks: is_prepared, ..presses };
    let frames = frames(&send, &open(&send, share).await?, &presses).await;
    draw_steps(&frames, &presses, panels, Some(theme), words, progress).await
}

/// Draws the slide that the page shows.
pub(super) async fn draw_shown(store: Store, progress: &Progress) -> Result<Vec<Picture>, JsValue> {
    let send = |request, on_reply| store.ask(request, on_reply);
    let theme = attribute("data-theme");
    let shown_story = store.player.read_value().story();
    if let Some((story, page)) = shown_story.zip(super::story::page_of(store)) {
        let all = screens(&send, &story).await?;
        let shown: Vec<Screen> = store.player.with_value(|player| {
            let presses = 0..=player.last_press().unwrap_or(0);
            presses.filter_map(|press| all.get(usize::from(player.screen_of(press))).cloned()).collect()
        });
        return draw_story(&story, page, &shown, theme.as_deref(), &store.words(), progress).await;
    }
    store.dispatch(Action::Pause);
    // Once this is answered, every earlier action has had its effect on the run.
    reply(&send, ToWorker::Share).await.map_err(|_| "the simulation has ended")?;
    let run = store.player.read_value().opening().clone();
    let presses = store.player.read_value().presses().ok_or("the page is no slide with presses")?;
    let frames = frames(&send, &run, &presses);
    store.dispatch(Action::ShowPress(store.player.with_value(Player::coming_press).unwrap_or(0)));
    let panels = store.settings.with_value(|settings| settings.panels);
    draw_steps(&frames.await, &presses, panels, theme.as_deref(), &store.words(), progress).await
}

/// `frames` has the first picture, and then one for each press.
pub(super) async fn draw_steps(
    frames: &[Frame],
    presses: &Presses,
    panels: Panels,
    theme: Option<&str>,
    words: &Words,
    progress: &Progress,
) -> Result<Vec<Picture>, JsValue> {
    progress.each(frames, |press, frame| draw_press(frame, press as u16, presses, panels, theme, words)).await
}

pub(super) fn draw_press(
    frame: &Frame,
    press: u16,
    presses: &Presses,
    panels: Panels,
    theme: Option<&str>,
    words: &Words,
) -> Result<Picture, JsValue> {
    let caption = Caption::of_press(presses, press, frame, words);
    let markup = ring_and_logs::still(frame, &caption, panels, words);
    let svg = image_export::export_markup(&markup, theme)?;
    let text = caption.notes(words).join("\n");
    let RuleLine { decision, reasons, .. } = caption.shown();
    let heading = pptx::Heading {
        title: decision,
        caption: reasons,
        height: ring_and_logs::PICTURE_TOP,
        is_dark: theme == Some("dark"),
        description: ring_and_logs::description(frame, panels, words).join(" "),
        ..pptx::Heading::new(words)
    };
    Ok(Picture { svg, text, heading: Some(heading) })
}

pub(super) async fn draw_story(
    story: &Story,
    page: StoryPage,
    screens: &[Screen],
    theme: Option<&str>,
    words: &Words,
    progress: &Progress,
) -> Result<Vec<Picture>, JsValue> {
    progress.each(screens, |_, screen| draw_screen(story, page, screen, theme, words)).await
}

pub(super) fn draw_screen(
    story: &Story,
    page: StoryPage,
    screen: &Screen,
    theme: Option<&str>,
    words: &Words,
) -> Result<Picture, JsValue> {
    let StillScreen { svg, description, caption } = story::still(story, page, screen, words);
    let text = story::notes(story, &caption, screen, words).join("\n");
    let heading = pptx::Heading {
        title: caption.headline,
        caption: vec![Reason { parts: vec![(caption.sentence, caption.is_answer)], is_skipped: false }],
        height: HEADING_BOTTOM,
        is_dark: theme == Some("dark"),
        description,
        ..pptx::Heading::new(words)
    };
    let svg = image_export::export_markup(&svg, theme)?;
    Ok(Picture { svg, text, heading: Some(heading) })
}

/// A slide's first picture, in the form that `launch.js` reads from a URL before the simulation has loaded.
pub(super) fn encode_poster(first: &Picture) -> Option<String> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(first.svg.as_bytes()).ok()?;
    Some(BASE64_URL_SAFE_NO_PAD.encode(encoder.finish().ok()?))
}
