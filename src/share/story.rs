//! The tab "Make a slide" in the Story view. It hands out the story that the user has just watched.

use std::sync::Arc;

use leptos::prelude::*;
use model::story::{Path, Screen, Story};
use model::wire::{FromWorker, Start, ToWorker};
use player::host::offer::{Choices, Export, Offer};
use player::host::url_params::Page;
use player::story::{still, title};
use scene::story_slide::{StoryItem, StoryPage};

use super::destinations::Destinations;
use super::dialog::{Pager, PresentLink, refusal, too_long};
use super::form::{Form, Work};
use super::progress::Progress;
use super::slide_files::draw_and_save_powerpoint;
use super::slide_pictures::{draw_screen, draw_story, encode_poster};
use super::{add_to_lecture, picture};
use crate::store::Store;
use crate::widgets::Icon;

/// A story with everything that the dialog shows and hands out.
struct Made {
    story: Story,
    item: StoryItem,
    screens: Vec<Screen>,
}

/// The page of the story that the user is watching. `None` in the other views, and beside a counterexample.
pub fn page_of(store: Store) -> Option<StoryPage> {
    let situation = store.situation.get_untracked();
    let is_other_view = situation.shows_raft || situation.shows_timeline;
    if (is_other_view && !situation.shows_summary) || store.is_compared.get_untracked() {
        return None;
    }
    match situation.page {
        Page::Home => Some(StoryPage::Home),
        Page::Sandbox => Some(StoryPage::Sandbox),
        Page::Lesson(lesson) => Some(StoryPage::Lesson(lesson)),
        Page::Rulebook | Page::Write | Page::Recording => None,
    }
}

/// `other_kind` is the button that makes a slide of Raft steps instead.
#[component]
pub fn StoryTab(
    store: Store,
    page: StoryPage,
    choices: RwSignal<Choices>,
    other_kind: ViewFn,
) -> impl IntoView {
    // The story, or the reason why there is none.
    let made = RwSignal::new(None);
    let make = move |story: Story, share: Option<String>| {
        let item =
            StoryItem { page, path: story.path.clone(), share, chapter: story.start.chapter, first: 0 };
        store.ask(ToWorker::Screens(story.clone()), move |reply| {
            let FromWorker::Screens(screens) = reply else { panic!("Screens is answered by Screens") };
            made.try_set(Some(match screens.len() {
                0 | 1 => Err(store.text("make-slide.no-steps")),
                _ => Ok(Arc::new(Made { story, item, screens })),
            }));
        });
    };
    let whole_lesson = match page {
        StoryPage::Lesson(lesson) => Some(Callback::new(move |()| {
            make(Story { start: Start::of_lesson(lesson), path: Path::Main }, None)
        })),
        _ => None,
    };

    if let Some(make_whole) = whole_lesson.filter(|_| store.situation.get_untracked().shows_summary) {
        make_whole.run(());
    } else {
        let opened_at = store.player.read_value().beginning();
        store.ask(ToWorker::StorySoFar { opened_at }, move |reply| match reply {
            FromWorker::Story { story, share } => make(story, share),
            FromWorker::TooLongForSlide { actions } => _ = made.try_set(Some(Err(too_long(store, actions)))),
            _ => panic!("the reply does not fit StorySoFar"),
        });
    }
    move || {
        Some(match made.get()? {
            Ok(made) => {
                view! { <NewStory store made choices whole_lesson other_kind=other_kind.clone()/> }.into_any()
            }
            Err(why) => refusal(why, &other_kind),
        })
    }
}

#[component]
fn NewStory(
    store: Store,
    made: Arc<Made>,
    choices: RwSignal<Choices>,
    whole_lesson: Option<Callback<()>>,
    other_kind: ViewFn,
) -> impl IntoView {
    let count = made.screens.len();
    let title = title(&made.story, &made.screens, &store.words());
    let offer = Offer::of_story(title.clone(), &made.item, count as u16 - 1);
    let whole_lesson = whole_lesson.filter(|_| made.item.path != Path::Main).map(|make| {
        view! { <button type="button" class="btn" on:click=move |_| make.run(())>{store.text("story.whole-lesson")}</button> }
    });
    // A user's own run ends on the picture that they have just seen.
    let shown = RwSignal::new(if made.item.path == Path::Main { 0 } else { count - 1 });

    let made = StoredValue::new(made);
    let form = Form::new(store.words, offer.into(), choices, move |form, what, progress| {
        export(made.get_value(), form, what, progress)
    });
    let lecture = Memo::new(move |_| {
        let made = made.read_value();
        add_to_lecture(&made.item.to_string(), &title, poster(&made, form).as_deref())
    });
    let preview = move || {
        let made = made.read_value();
        still(&made.story, made.item.page, &made.screens[shown.get()], &store.words()).svg
    };
    let adjacent = move |is_forward| {
        shown.get().checked_add_signed(if is_forward { 1 } else { -1 }).filter(|nth| *nth < count)
    };
    let can_turn = Callback::new(move |is_forward| adjacent(is_forward).is_some());
    let turn = Callback::new(move |is_forward| _ = adjacent(is_forward).map(|nth| shown.set(nth)));
    let position = Signal::derive(move || format!("{} / {count}", shown.get() + 1));
    view! {
        <div class="what">
            <div class="preview" style:color-scheme=move || form.theme() inner_html=preview></div>
            <div class="preview-bar">
                <Pager store position can_turn turn/>
                {whole_lesson}
                {other_kind.run()}
                <a class="btn plain adds" hidden=move || lecture.read().is_none() href=lecture target="_blank"><Icon name="new"/>{store.text("make-slide.add")}</a>
                <PresentLink form/>
            </div>
        </div>
        <div class="destinations"><Destinations form files=vec![Export::Png, Export::Svg]/></div>
    }
}

/// The picture on the card of an own story. A main path has its card already.
fn poster(made: &Made, form: Form) -> Option<String> {
    if made.item.path == Path::Main {
        return None;
    }
    let words = form.words.read_value();
    encode_poster(
        &draw_screen(&made.story, made.item.page, &made.screens[0], Some(form.theme()), &words).ok()?,
    )
}

fn export(made: Arc<Made>, form: Form, export: Export, progress: Progress) -> Work {
    if export != Export::Pptx {
        let picture = picture::captioned(form, picture::PREVIEW, vec![form.offer.get().title]);
        return picture::export(export, picture, "slide", progress);
    }
    let words = form.words.get_value();
    let theme = form.theme();
    let draw = async move |progress: &Progress| {
        draw_story(&made.story, made.item.page, &made.screens, Some(theme), &words, progress).await
    };
    draw_and_save_powerpoint(form, progress, draw)
}
