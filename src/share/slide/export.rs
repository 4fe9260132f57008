//! Turns the draft of a slide into what the dialog hands out.

use leptos::prelude::*;

use crate::share::form::{Form, Work};
use crate::share::picture;
use crate::share::progress::Progress;
use crate::share::slide_files::draw_and_save_powerpoint;
use crate::share::slide_pictures::{draw_press, draw_steps, encode_poster};
use model::words::Words;
use player::host::offer::{Choices, Export, Kind, Offer};
use player::host::url_params::Theme;
use scene::panels::slide_draft::Draft;

pub fn offer(draft: &Draft, choices: Choices, words: &Words) -> Offer {
    let offer = Offer::of_slide(Kind::NewSlide, draft.name(words), &draft.slide(words));
    Offer { poster: poster(draft, offer.theme(choices), words), ..offer }
}

fn poster(draft: &Draft, theme: Theme, words: &Words) -> Option<String> {
    let (frames, presses) = (draft.frames(words), draft.slide(words).presses);
    encode_poster(&draw_press(&frames[0], 0, &presses, draft.panels, Some(theme.name()), words).ok()?)
}

pub fn export(draft: &Draft, form: Form, export: Export, progress: Progress) -> Work {
    let (name, words) = (form.offer.get().title, form.words.get_value());
    if export != Export::Pptx {
        let picture = picture::captioned(form, picture::PREVIEW, vec![name]);
        return picture::export(export, picture, "slide", progress);
    }
    let frames = draft.frames(&words);
    let presses = draft.slide(&words).presses;
    let panels = draft.panels;
    let theme = form.theme();
    let draw = async move |progress: &Progress| {
        draw_steps(&frames, &presses, panels, Some(theme), &words, progress).await
    };
    draw_and_save_powerpoint(form, progress, draw)
}
