//! Asks a simulation for the frames of all presses of a slide.

use std::cell::OnceCell;
use std::rc::Rc;

use futures_channel::oneshot;
use model::frame::Frame;
use model::story::{Screen, Story};
use model::wire::{FromWorker, Start, ToWorker};
use player::press_request;
use scene::slide::presses::Presses;
use scene::story_slide::StoryItem;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

use crate::browser::start_script;
use crate::browser::worker::{OnReply, WorkerClient};

/// The simulations that exports use in place of the page's own. Each starts when it is first needed.
#[derive(Clone, Copy)]
pub(super) enum Simulation {
    /// Each request brings its own run, so several slides can be drawn at once.
    ForPictures,
    /// A recording goes on from one request to the next.
    ForGif,
}

impl Simulation {
    pub(super) async fn client(self) -> Result<Rc<WorkerClient>, JsValue> {
        thread_local! {
            static STARTED: [OnceCell<Rc<WorkerClient>>; 2] = Default::default();
        }
        if let Some(client) = STARTED.with(|started| started[self as usize].get().cloned()) {
            return Ok(client);
        }
        let port = JsFuture::from(start_script::start_simulation()).await?.unchecked_into();
        Ok(STARTED
            .with(|started| Rc::clone(started[self as usize].get_or_init(|| WorkerClient::open(port, drop)))))
    }
}

/// The name of an error that no second attempt can help. `www/lecture-export.js` says in its message which slide it is.
pub(super) const DAMAGED: &str = "DamagedSlide";

pub(super) fn damaged(why: &str) -> JsValue {
    let error = js_sys::Error::new(why);
    error.set_name(DAMAGED);
    error.into()
}

pub(super) async fn open(send: &dyn Fn(ToWorker, OnReply), share: String) -> Result<Start, JsValue> {
    match reply(send, ToWorker::Open { share }).await {
        Ok(FromWorker::Opened { start, .. }) => Ok(start),
        _ => Err(damaged("the slide's run cannot be opened")),
    }
}

pub(super) async fn open_story(send: &dyn Fn(ToWorker, OnReply), item: &StoryItem) -> Result<Story, JsValue> {
    let start = match &item.share {
        Some(share) => Start { chapter: item.chapter, ..open(send, share.clone()).await? },
        None => item.page.main_start(),
    };
    Ok(Story { start, path: item.path.clone(), title: item.title.clone() })
}

pub(super) async fn screens(send: &dyn Fn(ToWorker, OnReply), story: &Story) -> Result<Vec<Screen>, JsValue> {
    match reply(send, ToWorker::Screens(story.clone())).await {
        Ok(FromWorker::Screens(screens)) if !screens.is_empty() => Ok(screens),
        _ => Err(damaged("the story does not fit its run")),
    }
}

pub(super) fn reply(send: &dyn Fn(ToWorker, OnReply), request: ToWorker) -> oneshot::Receiver<FromWorker> {
    let (sender, receiver) = oneshot::channel();
    send(request, Box::new(|reply| drop(sender.send(reply))));
    receiver
}

/// Sends all requests at once, so that no action comes between them.
pub(super) fn frames(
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
