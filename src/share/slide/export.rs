//! Turns the draft of a slide into what the dialog hands out.

use leptos::prelude::*;

use crate::browser::site;
use crate::share::form::{Form, Work};
use crate::share::picture;
use crate::share::slide_pictures::{draw, encode_poster, save_powerpoint};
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
    let first = draw(&frames[..1], &presses, draft.panels, Some(theme.name()), words).ok()?.pop()?;
    encode_poster(&first)
}

pub fn export(draft: &Draft, form: Form, export: Export) -> Work {
    let (name, words) = (form.offer.get().title, form.words.read_value());
    if export != Export::Pptx {
        return picture::export(
            export,
            picture::captioned(form, picture::PREVIEW, vec![name.clone()]),
            "slide",
        );
    }
    let pictures =
        draw(&draft.frames(&words), &draft.slide(&words).presses, draft.panels, Some(form.theme()), &words);
    let link = form.link().filter(|_| site::has_public_address());
    Box::pin(async move {
        let pictures = pictures?.into_iter().map(|it| it.with_link(link.clone())).collect();
        save_powerpoint(pictures, &name, |done| _ = form.progress.try_set(Some(done))).await
    })
}
