//! Draws a picture of each press of a slide, and saves such pictures for PowerPoint or as a zip file.

use std::io::Write;

use base64::prelude::*;
use flate2::Compression;
use flate2::write::ZlibEncoder;
use futures_channel::oneshot;
use js_sys::{Array, Function, Uint8Array};
use leptos::prelude::*;
use model::story::{Screen, Story};
use player::story::{self, StillScreen};
use scene::story_slide::{HEADING_BOTTOM, StoryItem, StoryPage};
use scene::text::explanation::Reason;
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, HtmlElement, MessagePort};

use super::static_page::{self, Subject};
use crate::browser::page_config::{attribute, set_attribute};
use crate::browser::worker::{OnReply, WorkerClient};
use crate::browser::{files, image_export, site};
use crate::lazy;
use crate::store::Store;
use model::frame::Frame;
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Words;
use player::{Action, Player, press_request};
use scene::export::{pptx, zip};
use scene::ring_and_logs;
use scene::slide::Slide;
use scene::slide::panels::Panels;
use scene::slide::presses::Presses;
use scene::text::explanation::RuleLine;
use scene::text::slide::Caption;

/// An SVG document of 16:9, and the words in it. A slide of text for PowerPoint has no document.
#[derive(Serialize, Deserialize)]
pub struct Picture {
    pub svg: String,
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    heading: Option<pptx::Heading>,
}

impl Picture {
    /// `link` is the public URL of the picture's live slide.
    pub fn with_link(self, link: Option<String>) -> Picture {
        Picture { heading: self.heading.map(|heading| pptx::Heading { link, ..heading }), ..self }
    }
}

/// The entry point for `lecture-export.js`, whose page has no stage. `slide` is an item of the parameter `deck`, and
/// `is_prepared` says that it comes from this build.
#[wasm_bindgen(js_name = drawSlide)]
pub async fn draw_slide(
    port: MessagePort,
    words: JsValue,
    slide: String,
    is_prepared: bool,
    theme: String,
) -> Result<JsValue, JsValue> {
    lazy::export(Task::Draw { port, words, slide, is_prepared, theme }).await
}

/// Another entry point for `lecture-export.js`. It calls `on_progress` with the finished share.
#[wasm_bindgen(js_name = savePowerPoint)]
pub async fn save_lecture(
    pictures: JsValue,
    name: String,
    on_progress: Function,
) -> Result<JsValue, JsValue> {
    lazy::export(Task::PowerPoint { pictures, name, on_progress }).await
}

/// The entry point for `share.js`.
#[wasm_bindgen(js_name = showDestinations)]
pub async fn show_destinations(
    words: JsValue,
    parent: HtmlElement,
    subject: Subject,
) -> Result<JsValue, JsValue> {
    lazy::export(Task::Destinations { words, parent, subject }).await
}

/// Saves the files that belong beside a deck. In a zip file they keep their names, even if the folder for downloads
/// has them already.
pub async fn save_deck_files() -> Result<(), JsValue> {
    let mut files = Vec::new();
    for name in site::deck_files() {
        let text = JsFuture::from(site::read_file(&name)).await?.as_string().ok_or("it is no text")?;
        files.push((name, text.into_bytes()));
    }
    download("deck-files.zip", &zip::pack(&files))
}

/// Work for which this module is loaded.
pub enum Task {
    Draw {
        port: MessagePort,
        words: JsValue,
        slide: String,
        is_prepared: bool,
        theme: String,
    },
    PowerPoint {
        pictures: JsValue,
        name: String,
        on_progress: Function,
    },
    Destinations {
        words: JsValue,
        parent: HtmlElement,
        subject: Subject,
    },
    /// These two take the slide that the page shows.
    DrawShown(Store),
    Zip(Store),
}

pub async fn run(task: Task) -> Result<JsValue, JsValue> {
    let pictures = match task {
        Task::Draw { port, words, slide, is_prepared, theme } => {
            let worker = WorkerClient::open(port, drop);
            let send = |request, on_reply| worker.send(&request, on_reply);
            let words = Words::new(serde_wasm_bindgen::from_value(words)?);
            match StoryItem::parse(&slide) {
                Some(item) => {
                    let story = open_story(&send, &item).await?;
                    let shown = screens(&send, &story).await?.split_off(item.first.into());
                    draw_story(&story, item.page, &shown, Some(&theme), &words)?
                }
                None => {
                    let Slide { share, presses, panels } =
                        Slide::parse(&slide).ok_or("the slide cannot be read")?;
                    let presses = Presses { has_remarks: is_prepared, ..presses };
                    let frames = frames(&send, &open(&send, share).await?, &presses).await;
                    draw(&frames, &presses, panels, Some(&theme), &words)?
                }
            }
        }
        Task::DrawShown(store) => {
            // A host gets only the keys of `docs/reference/host-api.md`.
            draw_shown(store).await?.into_iter().map(|picture| Picture { heading: None, ..picture }).collect()
        }
        Task::PowerPoint { pictures, name, on_progress } => {
            let advance = |done: f64| drop(on_progress.call1(&JsValue::NULL, &done.into()));
            save_powerpoint(serde_wasm_bindgen::from_value(pictures)?, &name, advance).await?;
            Vec::new()
        }
        Task::Destinations { words, parent, subject } => {
            static_page::show(Words::new(serde_wasm_bindgen::from_value(words)?), parent, subject)?;
            Vec::new()
        }
        Task::Zip(store) => {
            let mut files = Vec::new();
            for (press, picture) in draw_shown(store).await?.iter().enumerate() {
                files.push((format!("step-{press:03}.png"), png(picture).await?));
            }
            download("raft-steps.zip", &zip::pack(&files))?;
            Vec::new()
        }
    };
    Ok(serde_wasm_bindgen::to_value(&pictures)?)
}

async fn draw_shown(store: Store) -> Result<Vec<Picture>, JsValue> {
    let send = |request, on_reply| store.ask(request, on_reply);
    let shown_story = store.player.read_value().story();
    if let Some((story, page)) = shown_story.zip(super::story::page_of(store)) {
        let all = screens(&send, &story).await?;
        let player = store.player.read_value();
        let presses = 0..=player.last_press().unwrap_or(0);
        let shown = Vec::from_iter(
            presses.filter_map(|press| all.get(usize::from(player.screen_of(press))).cloned()),
        );
        return draw_story(&story, page, &shown, attribute("data-theme").as_deref(), &store.words());
    }
    store.dispatch(Action::Pause);
    // Once this is answered, every earlier action has had its effect on the run.
    reply(&send, ToWorker::Share).await.map_err(|_| "the simulation has ended")?;
    let run = store.player.read_value().opening().clone();
    let presses = store.player.read_value().presses().ok_or("the page is no slide with presses")?;
    let frames = frames(&send, &run, &presses);
    store.dispatch(Action::ShowPress(store.player.with_value(Player::coming_press).unwrap_or(0)));
    let panels = store.settings.with_value(|settings| settings.panels);
    draw(&frames.await, &presses, panels, attribute("data-theme").as_deref(), &store.words())
}

async fn open(send: &dyn Fn(ToWorker, OnReply), share: String) -> Result<Start, JsValue> {
    match reply(send, ToWorker::Open { share }).await {
        Ok(FromWorker::Opened { start, .. }) => Ok(start),
        _ => Err("the slide's run cannot be opened".into()),
    }
}

pub(super) async fn open_story(send: &dyn Fn(ToWorker, OnReply), item: &StoryItem) -> Result<Story, JsValue> {
    let start = match &item.share {
        Some(share) => Start { chapter: item.chapter, ..open(send, share.clone()).await? },
        None => item.page.main_start(),
    };
    Ok(Story { start, path: item.path.clone() })
}

pub(super) async fn screens(send: &dyn Fn(ToWorker, OnReply), story: &Story) -> Result<Vec<Screen>, JsValue> {
    match reply(send, ToWorker::Screens(story.clone())).await {
        Ok(FromWorker::Screens(screens)) if !screens.is_empty() => Ok(screens),
        _ => Err("the story does not fit its run".into()),
    }
}

pub(super) fn reply(send: &dyn Fn(ToWorker, OnReply), request: ToWorker) -> oneshot::Receiver<FromWorker> {
    let (sender, receiver) = oneshot::channel();
    send(request, Box::new(|reply| drop(sender.send(reply))));
    receiver
}

/// Sends all requests at once, so that no action comes between them.
fn frames(
    send: &dyn Fn(ToWorker, OnReply),
    run: &Start,
    presses: &Presses,
) -> impl Future<Output = Vec<Frame>> + use<> {
    let replies: Vec<_> =
        (0..=presses.count).map(|press| reply(send, press_request(run, presses, press))).collect();
    async {
        let mut frames = Vec::new();
        for reply in replies {
            if let Ok(FromWorker::Done(done)) = reply.await {
                frames.push(done.frame);
            }
        }
        frames
    }
}

/// `frames` has the first picture, and then one for each press.
pub fn draw(
    frames: &[Frame],
    presses: &Presses,
    panels: Panels,
    theme: Option<&str>,
    words: &Words,
) -> Result<Vec<Picture>, JsValue> {
    let picture = |(press, frame)| {
        let caption = Caption::of_press(presses, press, frame, words);
        let svg = image_export::export_markup(&ring_and_logs::still(frame, &caption, panels, words))?;
        let text = caption.notes(words).join("\n");
        let height = ring_and_logs::PICTURE_TOP;
        let RuleLine { decision: title, reasons: caption, .. } = caption.shown();
        let description = ring_and_logs::description(frame, panels, words).join(" ");
        let is_dark = theme == Some("dark");
        let heading =
            pptx::Heading { title, caption, height, is_dark, description, ..pptx::Heading::new(words) };
        Some(Picture { svg, text, heading: Some(heading) })
    };
    in_theme(theme, || (0..).zip(frames).map(picture).collect())
}

pub fn draw_story(
    story: &Story,
    page: StoryPage,
    screens: &[Screen],
    theme: Option<&str>,
    words: &Words,
) -> Result<Vec<Picture>, JsValue> {
    let picture = |screen| {
        let StillScreen { svg, description, caption } = story::still(story, page, screen, words);
        let text = story::notes(&caption, screen, words).join("\n");
        let heading = pptx::Heading {
            title: caption.headline,
            caption: vec![Reason { parts: vec![(caption.sentence, caption.is_answer)], is_skipped: false }],
            height: HEADING_BOTTOM,
            is_dark: theme == Some("dark"),
            description,
            ..pptx::Heading::new(words)
        };
        Some(Picture { svg: image_export::export_markup(&svg)?, text, heading: Some(heading) })
    };
    in_theme(theme, || screens.iter().map(picture).collect())
}

/// A slide's first picture, in the form that `launch.js` reads from a URL before the simulation has loaded.
pub(super) fn encode_poster(first: &Picture) -> Option<String> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(first.svg.as_bytes()).ok()?;
    Some(BASE64_URL_SAFE_NO_PAD.encode(encoder.finish().ok()?))
}

/// The colours come from the page's styles. Its own theme is back before the browser paints.
pub(super) fn in_theme<T>(theme: Option<&str>, draw: impl FnOnce() -> Option<T>) -> Result<T, JsValue> {
    let own_theme = attribute("data-theme");
    set_attribute("data-theme", theme);
    let drawn = draw();
    set_attribute("data-theme", own_theme.as_deref());
    Ok(drawn.ok_or("the picture cannot be drawn")?)
}

pub async fn save_powerpoint(
    pictures: Vec<Picture>,
    name: &str,
    on_progress: impl Fn(f64),
) -> Result<(), JsValue> {
    let (mut slides, count) = (Vec::new(), pictures.len());
    for picture in pictures {
        slides.push(pptx::Slide {
            png: if picture.svg.is_empty() { Vec::new() } else { png(&picture).await? },
            text: picture.text,
            heading: picture.heading.unwrap_or_default(),
        });
        on_progress(slides.len() as f64 / count as f64);
    }
    download(&file_name(name, "pptx"), &pptx::presentation(slides))
}

pub(super) fn file_name(title: &str, extension: &str) -> String {
    format!("{}.{extension}", title.trim_end_matches(['.', '?']))
}

async fn png(picture: &Picture) -> Result<Vec<u8>, JsValue> {
    image_export::small_png(&picture.svg, (1_280.0, 720.0)).await
}

pub(super) fn download(name: &str, content: &[u8]) -> Result<(), JsValue> {
    files::download(name, &Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(content)))?)
}
