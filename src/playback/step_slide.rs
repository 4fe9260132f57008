//! Slides that a presenter steps through (`?view=raft&presses=N`). Showing a press loads the slide's run
//! again, so an action of the presenter never gets the slide's words.

use std::rc::Rc;

use leptos::prelude::*;

use super::Player;
use crate::browser::shared_run;
use crate::later;
use crate::slides::export::Task;
use crate::store::Store;
use model::frame::Stride;
use model::wire::{FrameReply, Start, ToWorker};
use player::host::url_params::{Settings, StageView};
use scene::slide::presses::Presses;
use scene::text::slide::Caption;

/// `None` if the page is no such slide. A topic that this release does not know is left out.
pub fn presses(store: Store) -> Option<Presses> {
    let is_question = store.slide_step.with_untracked(Option::is_some);
    let is_slide = |settings: &Settings| settings.view == StageView::Raft && !is_question;
    let mut presses =
        store.settings.with_value(|settings| settings.presses.clone().filter(|_| is_slide(settings)))?;
    presses.topic.take_if(|topic| {
        store.words.with_value(|words| words.get(&format!("topic.{topic}.title")).is_none())
    });
    Some(presses)
}

/// Where "Step forward" and the clicker stop.
pub fn stride(store: Store) -> Stride {
    presses(store).map_or_else(|| store.stride(), |presses| presses.stride)
}

/// The stride of "Make a slide". A history that is shown a term at a time stays so.
pub fn stride_of_new_slide(store: Store) -> Stride {
    if stride(store) == Stride::Term { Stride::Term } else { Stride::Raft }
}

pub fn request(start: Start, presses: &Presses, press: u16) -> ToWorker {
    ToWorker::LoadStep { start, stride: presses.stride, steps: presses.step(press) }
}

/// On such a slide, shows the press that the URL asks for.
pub fn install(player: &Rc<Player>) {
    let store = player.store();
    let Some(presses) = presses(store) else { return };
    player.is_replaced.set(false);
    player.show_caption(&presses, 0);
    let settings = store.settings.get_value();
    if settings.saves_pictures {
        store.notice.set(Some(store.text("slide.pictures-drawing")));
        let task = Task::Zip(Rc::clone(player));
        leptos::task::spawn_local(async move {
            let key =
                if later::export(task).await.is_ok() { "slide.pictures-saved" } else { "share.not-saved" };
            store.notice.set(Some(store.text(key)));
        });
    } else if settings.opens_at_last_step {
        player.jump_to_press(presses.count, |_| ());
    } else if settings.autoplay && settings.logs.is_some() {
        player.press(true);
    }
}

impl Player {
    /// The slide's run, at its first picture.
    pub fn slide_run(&self) -> Start {
        self.opened.borrow().clone().unwrap_or_else(|| Start { at: self.opened_at.get(), ..self.start() })
    }

    /// False after an action, and after any move that was no press.
    pub fn is_at_press(&self) -> bool {
        self.store.slide_caption.with_untracked(Option::is_some)
    }

    /// Shows the next or the previous press. Returns false if there is none.
    pub fn press(self: &Rc<Self>, is_forward: bool) -> bool {
        let press = self.store.press.get_untracked().checked_add_signed(if is_forward { 1 } else { -1 });
        let press = press.filter(|press| presses(self.store).is_some_and(|it| *press <= it.count));
        press.inspect(|press| self.show_press(*press, |_| ())).is_some()
    }

    /// Plays up to the next press, and jumps to any other.
    pub fn show_press(self: &Rc<Self>, press: u16, then: impl FnOnce(&FrameReply) + 'static) {
        self.pause();
        let before = self.store.press.get_untracked();
        self.store.press.set(press);
        match presses(self.store).filter(|_| self.is_at_press() && press == before + 1) {
            Some(it) => self.play_steps(it.step(press) - it.step(before), move |player| {
                player.jump_to_press(press, then)
            }),
            None => self.jump_to_press(press, then),
        }
    }

    pub fn jump_to_press(self: &Rc<Self>, press: u16, then: impl FnOnce(&FrameReply) + 'static) {
        let (Some(presses), player) = (presses(self.store), Rc::clone(self)) else { return };
        self.send(request(self.slide_run(), &presses, press), move |done| {
            player.show_caption(&presses, press);
            then(done);
        });
        self.store.press.set(press);
    }

    fn show_caption(&self, presses: &Presses, press: u16) {
        let (frame, words) = (self.store.frame.read_untracked(), self.store.words.read_value());
        let frame = frame.as_ref().filter(|_| !self.is_playing());
        self.store.slide_caption.set(frame.map(|frame| match self.is_replaced.get() {
            true => Caption::of_frame(frame, &words),
            false => Caption::of_press(presses, press, frame, &words),
        }));
    }

    /// Goes to the first picture of the run in the URL, even if another run has been opened since.
    pub fn reopen_slide(self: &Rc<Self>) {
        let player = Rc::clone(self);
        match shared_run() {
            Some(share) => self.open(share, move |_| {
                player.is_replaced.set(false);
                player.show_press(0, |_| ());
            }),
            None => self.show_press(0, |_| ()),
        }
    }
}

/// Whether the page has presses, asks a question, or is part of a deck.
pub fn is_any_slide(store: Store) -> bool {
    store.is_in_deck.get_value()
        || store.slide_step.with_untracked(Option::is_some)
        || presses(store).is_some()
}
