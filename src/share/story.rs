//! The tab "Make a slide" in the Story view. It hands out the story that the user has just watched.

use std::sync::Arc;

use leptos::prelude::*;
use model::story::{Path, Screen, Story};
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Words;
use player::host::offer::{Choices, Export, Offer};
use player::host::url_params::Page;
use player::story::{self, still};
use scene::story_slide::{StoryItem, StoryPage};

use super::destinations::Destinations;
use super::dialog::{Pager, PresentLink, refusal, too_long};
use super::form::{Form, Work};
use super::kept_edits::{OF_STORY, Slot};
use super::picture;
use super::progress::Progress;
use super::slide_files::draw_and_save_powerpoint;
use super::slide_pictures::{draw_screen, draw_story, encode_poster};
use super::to_lecture::{Card, SaveChanges, edited_item};
use crate::store::Store;
use crate::widgets::Icon;

/// A story with everything that the dialog shows and hands out.
struct Made {
    story: Story,
    page: StoryPage,
    /// The run. A main path has none.
    share: Option<String>,
    screens: Vec<Screen>,
}

/// Any longer title would not fit beside the picture.
const TITLE_MAX: usize = 60;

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

/// `run` is the identity of the run, and `other_kind` is the button that makes a slide of Raft steps instead.
#[component]
pub fn StoryTab(
    store: Store,
    page: StoryPage,
    run: u64,
    choices: RwSignal<Choices>,
    other_kind: ViewFn,
) -> impl IntoView {
    // The story, or the reason why there is none.
    let made = RwSignal::new(None);
    let make = move |story: Story, share: Option<String>| {
        store.ask(ToWorker::Screens(story.clone()), move |reply| {
            let FromWorker::Screens(screens) = reply else { panic!("Screens is answered by Screens") };
            made.try_set(Some(match screens.len() {
                0 | 1 => Err(store.text("make-slide.no-steps")),
                _ => Ok(Arc::new(Made { story, page, share, screens })),
            }));
        });
    };
    let whole_lesson = match page {
        StoryPage::Lesson(lesson) => {
            Some(Callback::new(move |()| make(Story::untitled(Start::of_lesson(lesson), Path::Main), None)))
        }
        _ => None,
    };

    let edited =
        store.player.read_value().story().zip(edited_item().and_then(|item| StoryItem::parse(&item)));
    if let Some((story, item)) = edited {
        make(story, item.share);
    } else if let Some(make_whole) = whole_lesson
        && store.situation.get_untracked().shows_summary
    {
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
                view! { <NewStory store made run choices whole_lesson other_kind=other_kind.clone()/> }
                    .into_any()
            }
            Err(why) => refusal(why, &other_kind),
        })
    }
}

#[component]
fn NewStory(
    store: Store,
    made: Arc<Made>,
    run: u64,
    choices: RwSignal<Choices>,
    whole_lesson: Option<Callback<()>>,
    other_kind: ViewFn,
) -> impl IntoView {
    let (count, is_own) = (made.screens.len(), made.story.path.is_own());
    let whole_lesson = if is_own { whole_lesson } else { None };
    let whole_lesson = whole_lesson.map(|make| {
        view! { <button type="button" class="btn" on:click=move |_| make.run(())>{store.text("story.whole-lesson")}</button> }
    });
    // A user's own run ends on the picture that they have just seen.
    let shown = RwSignal::new(if is_own { count - 1 } else { 0 });

    let first_title = story::title(&made.story, &made.screens, &store.words());
    let edits_slot = Slot { kind: OF_STORY, run };
    let kept_title = if is_own { edits_slot.read() } else { None };
    let typed = RwSignal::new(kept_title.unwrap_or(first_title));
    edits_slot.follow(typed);
    let made = StoredValue::new(made);
    let story = Memo::new(move |_| titled(&made.read_value(), &typed.read(), &store.words()));
    let offer = Memo::new(move |_| {
        let (made, story) = (made.read_value(), story.read());
        let item = StoryItem::of(made.page, &story, made.share.clone());
        Offer::of_story(story::name(&story, &store.words()), &item, count as u16 - 1)
    });
    let form = Form::new(store.words, offer.into(), choices, move |form, what, progress| {
        export(made.get_value(), story.get(), form, what, progress)
    });
    let card = move || {
        let Offer { title, story: item, .. } = offer.get();
        Card {
            item: item.unwrap_or_default(),
            title,
            poster: poster(&made.read_value(), &story.read(), form),
        }
    };
    let preview = move || {
        let made = made.read_value();
        still(&story.read(), made.page, &made.screens[shown.get()], &store.words()).svg
    };
    let adjacent = move |is_forward| {
        shown.get().checked_add_signed(if is_forward { 1 } else { -1 }).filter(|nth| *nth < count)
    };
    let can_turn = Callback::new(move |is_forward| adjacent(is_forward).is_some());
    let turn = Callback::new(move |is_forward| _ = adjacent(is_forward).map(|nth| shown.set(nth)));
    let position = Signal::derive(move || format!("{} / {count}", shown.get() + 1));
    let title_field = is_own.then(|| view! {
        <label class="labelled">
            <span>{store.text("make-slide.title")}</span>
            <input class="field" maxlength=TITLE_MAX value=typed.get_untracked() on:input:target=move |event| typed.set(event.target().value())/>
        </label>
    });
    let (ways, destinations) = if edited_item().is_some() {
        let save = view! { <SaveChanges store card=Callback::new(move |()| card()) edits_slot/> };
        (().into_any(), view! { <div class="particulars"></div> {save} }.into_any())
    } else {
        let lecture = Memo::new(move |_| card().url());
        let ways = view! {
            {whole_lesson}
            {other_kind.run()}
            <a class="btn plain adds" hidden=move || lecture.read().is_none() href=lecture target="_blank"><Icon name="new"/>{store.text("make-slide.add")}</a>
            <PresentLink form/>
        };
        (ways.into_any(), view! { <Destinations form files=vec![Export::Png, Export::Svg]/> }.into_any())
    };
    view! {
        <div class="what">
            <div class="preview" style:color-scheme=move || form.theme() inner_html=preview></div>
            <div class="preview-bar"><Pager store position can_turn turn/>{ways}</div>
        </div>
        <div class="destinations">{title_field}{destinations}</div>
    }
}

/// The story with the typed title. One that only repeats its usual name is left out, so that it follows the language.
fn titled(made: &Made, typed: &str, words: &Words) -> Story {
    let untitled = Story::untitled(made.story.start.clone(), made.story.path.clone());
    if typed.trim() == story::name(&untitled, words) {
        untitled
    } else {
        Story { title: typed.trim().into(), ..untitled }
    }
}

/// The picture on the card of an own story. A main path has its card already.
fn poster(made: &Made, story: &Story, form: Form) -> Option<String> {
    if !story.path.is_own() {
        return None;
    }
    let words = form.words.read_value();
    encode_poster(&draw_screen(story, made.page, &made.screens[0], Some(form.theme()), &words).ok()?)
}

fn export(made: Arc<Made>, story: Story, form: Form, export: Export, progress: Progress) -> Work {
    if export != Export::Pptx {
        let picture = picture::captioned(form, picture::PREVIEW, vec![form.offer.get().title]);
        return picture::export(export, picture, "slide", progress);
    }
    let words = form.words.get_value();
    let theme = form.theme();
    let draw = async move |progress: &Progress| {
        draw_story(&story, made.page, &made.screens, Some(theme), &words, progress).await
    };
    draw_and_save_powerpoint(form, progress, draw)
}
