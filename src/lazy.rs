//! Lazy loading of views that are not needed at startup. Each `wasm_split` function below is compiled
//! into a separate file, such as `split_later.wasm`, which is fetched when one of its views is first
//! shown.
//!
//! A split file contains only code that is reachable from its function alone. Using one of these views
//! directly anywhere else moves it back into the main wasm module.

use std::time::Duration;

use leptos::prelude::*;
use leptos::wasm_split::{SplitLoaderError, wasm_split};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise};

use crate::browser::start_script;
use crate::host;
use crate::pages::{editor, lesson, rulebook};
use crate::selection::experiments::Experiments;
use crate::selection::panel::Panel;
use crate::selection::past_actions::PastActions;
use crate::share::{self, export_tasks};
use crate::stage::chain::ChainView;
use crate::stage::code_pane::LivePane;
use crate::stage::lesson_input::LessonInput;
use crate::stage::ring_and_logs::{QuestionPicture, RingAndLogs};
use crate::stage::story_slide::StorySlide;
use crate::stage::{self, counterexample};
use crate::store::Store;
use crate::store::types::LessonViews;
use crate::widgets::frame_memo;
use crate::widgets::screen_state::state_on_screen;
use crate::{controls, panels};
use model::rules::Rule;
use model::wire::{ExportedRun, Start};
use player::host::url_params::Settings;
use player::{Notice, NoticeKind};
use scene::cluster::layout::LessonPictureKind;
use scene::story_view::lesson_pictures::PAINTER;

/// Views that every page can show.
#[derive(Clone)]
pub enum SharedView {
    Timeline {
        is_upright: Signal<bool>,
    },
    Share(ExportedRun),
    Print(Option<ExportedRun>),
    OverflowMenu,
    Outcome,
    /// A lesson's last screen.
    Summary,
}

/// Views that only a few pages use.
#[derive(Clone)]
pub enum PageView {
    Rulebook(Start),
    Recording,
    LoadControls,
}

/// The sandbox shows its actions from the start, so its panel is loaded before the first selection.
#[derive(Clone, Copy)]
pub enum PanelView {
    Selection,
    ExperimentsAndActions,
}

/// Views that need the Raft view.
#[derive(Clone, Copy)]
pub enum Raft {
    Live,
    Question,
}

/// Views that are far below the first screen.
#[derive(Clone, Copy)]
pub enum BelowStage {
    /// "Look inside".
    Panels,
    Endings,
}

/// Renders a view as soon as its wasm file has loaded.
pub fn shared_view(store: Store, part: SharedView) -> impl IntoView {
    when_loaded(store, move || build(store, part.clone()))
}

pub fn page_view(store: Store, own: PageView) -> impl IntoView {
    when_loaded(store, move || build_own(store, own.clone()))
}

pub fn panel_view(store: Store, part: PanelView) -> impl IntoView {
    when_loaded(store, move || build_panel(store, part))
}

pub fn ring_and_logs(store: Store, part: Raft) -> impl IntoView {
    when_loaded(store, move || build_raft_view(store, part))
}

pub fn below_stage(store: Store, part: BelowStage) -> impl IntoView {
    when_loaded(store, move || build_below_stage(store, part))
}

/// Any page can come to show a lesson's run, from a link, a file or a host, and the sandbox draws a single server as
/// lesson 3 does. The picture is hidden meanwhile, because it would be the wrong one.
pub fn lesson_views_when_needed(store: Store) -> impl IntoView {
    let are_needed = frame_memo(store, move |frame| {
        store.is_story() || frame.lesson.is_some() || LessonPictureKind::of(frame).is_some()
    });
    let are_missing = move || are_needed.get() && store.lesson_views.read().is_none();
    state_on_screen("data-lacks-picture", move || are_missing().then_some(""));
    move || are_needed.get().then(|| when_loaded(store, move || load_lesson_views(store)))
}

/// Shows a view once its file has loaded. After a failure, it tells the visitor and keeps retrying for as
/// long as the view is wanted.
fn when_loaded<F>(store: Store, build: impl Fn() -> F + Send + 'static) -> impl IntoView
where
    F: Future<Output = Result<AnyView, SplitLoaderError>> + Send + 'static,
{
    let failures = RwSignal::new(0);
    let reported = StoredValue::new(None);
    move || {
        failures.track();
        let view = build();
        Suspend::new(async move {
            match view.await {
                Ok(view) => {
                    withdraw_report(store, reported);
                    view
                }
                Err(_) => {
                    report_and_retry(store, reported, failures);
                    ().into_any()
                }
            }
        })
    }
}

/// `reported` is the `is_gone` of the notice that the visitor has already seen. It is not repeated, so that it can
/// be dismissed.
fn report_and_retry(store: Store, reported: StoredValue<Option<bool>>, failures: RwSignal<u32>) {
    let Some(failed) = failures.try_get_untracked() else { return };
    let is_gone = start_script::is_part_gone();
    if reported.get_value() != Some(is_gone) {
        reported.set_value(Some(is_gone));
        let text = store.text(if is_gone { "card.gone" } else { "card.missing" });
        store.notice.set(Some(Notice { text, kind: NoticeKind::MissingPart { is_gone } }));
    }
    // A connection usually comes back soon, but a removed file rarely does.
    let seconds_max = if is_gone { 60 } else { 4 };
    let delay = Duration::from_secs(2_u64.saturating_pow(failed).min(seconds_max));
    set_timeout(move || _ = failures.try_set(failed + 1), delay);
}

fn withdraw_report(store: Store, reported: StoredValue<Option<bool>>) {
    if reported.try_get_value().flatten().is_some() {
        store.notice.write().take_if(|notice| matches!(notice.kind, NoticeKind::MissingPart { .. }));
    }
}

#[wasm_split(later, fallible, wasm_split_path = leptos::wasm_split)]
fn build(store: Store, part: SharedView) -> Result<AnyView, SplitLoaderError> {
    Ok(match part {
        SharedView::Timeline { is_upright } => view! { <stage::TimelineView store is_upright/> }.into_any(),
        SharedView::Share(shared) => view! { <share::DialogContent store shared/> }.into_any(),
        SharedView::Print(shared) => share::footer_content(store, shared).into_any(),
        SharedView::OverflowMenu => view! { <stage::MoreOpened store/> }.into_any(),
        SharedView::Outcome => view! { <counterexample::Outcome store/> }.into_any(),
        SharedView::Summary => view! { <lesson::summary::LastScreen store/> }.into_any(),
    })
}

/// Puts the views into the store, and returns an empty one.
#[wasm_split(lessons, fallible, wasm_split_path = leptos::wasm_split)]
pub fn load_lesson_views(store: Store) -> Result<AnyView, SplitLoaderError> {
    static VIEWS: LessonViews = LessonViews {
        painter: &PAINTER,
        title: |store| view! { <lesson::LessonTitle store/> }.into_any(),
        moves: |store| view! { <lesson::Moves store/> }.into_any(),
        code_pane: |store| view! { <LivePane store/> }.into_any(),
        input: |store, layout| view! { <LessonInput store layout/> }.into_any(),
        story_slide: |store| view! { <StorySlide store/> }.into_any(),
    };
    if store.lesson_views.read_untracked().is_none() {
        store.lesson_views.set(Some(&VIEWS));
    }
    Ok(().into_any())
}

#[wasm_split(own, fallible, wasm_split_path = leptos::wasm_split)]
fn build_own(store: Store, own: PageView) -> Result<AnyView, SplitLoaderError> {
    Ok(match own {
        PageView::Rulebook(start) => view! { <rulebook::Rulebook store start/> }.into_any(),
        PageView::Recording => view! { <crate::pages::recording::RecordingStage store/> }.into_any(),
        PageView::LoadControls => view! { <controls::LoadControls store/> }.into_any(),
    })
}

#[wasm_split(panel, fallible, wasm_split_path = leptos::wasm_split)]
fn build_panel(store: Store, part: PanelView) -> Result<AnyView, SplitLoaderError> {
    Ok(match part {
        PanelView::Selection => view! { <Panel store/> }.into_any(),
        PanelView::ExperimentsAndActions => view! { <Experiments store/><PastActions store/> }.into_any(),
    })
}

#[wasm_split(raft, fallible, wasm_split_path = leptos::wasm_split)]
fn build_raft_view(store: Store, part: Raft) -> Result<AnyView, SplitLoaderError> {
    if let Raft::Question = part {
        return Ok(view! { <QuestionPicture store/> }.into_any());
    }
    let is_at_stop = Memo::new(move |_| store.stop().is_some());
    let shown = move || match is_at_stop.get() {
        true => view! { <ChainView store/> }.into_any(),
        false => view! { <RingAndLogs store/> }.into_any(),
    };
    Ok(shown.into_any())
}

/// Only a page in a frame has a host.
#[wasm_split(host, fallible, wasm_split_path = leptos::wasm_split)]
pub fn connect_to_host(store: Store) -> Result<(), SplitLoaderError> {
    host::connect(store);
    Ok(())
}

#[wasm_split(inside, fallible, wasm_split_path = leptos::wasm_split)]
fn build_below_stage(store: Store, part: BelowStage) -> Result<AnyView, SplitLoaderError> {
    Ok(match part {
        BelowStage::Panels => view! { <panels::Panels store/> }.into_any(),
        BelowStage::Endings => view! { <lesson::FoundEndings store/> }.into_any(),
    })
}

/// Loads the code that exports slides, and runs a task with it.
pub async fn export(task: export_tasks::Task) -> Result<JsValue, JsValue> {
    JsFuture::from(start_export(task).await.map_err(|_| "a file did not load")?).await
}

#[wasm_split(pictures, fallible, wasm_split_path = leptos::wasm_split)]
fn start_export(task: export_tasks::Task) -> Result<js_sys::Promise, SplitLoaderError> {
    Ok(future_to_promise(export_tasks::run(task)))
}

/// Loads and mounts the whole editor page, "Write it yourself".
#[wasm_split(write, fallible, wasm_split_path = leptos::wasm_split)]
pub fn write_page(store: Store) -> Result<(), SplitLoaderError> {
    editor::show(store);
    Ok(())
}

/// The code with which the editor opens. Reading it needs the lexer, which no other page does.
#[wasm_split(write, fallible, wasm_split_path = leptos::wasm_split)]
pub fn first_code(settings: &Settings) -> Result<Rule, SplitLoaderError> {
    Ok(editor::first_code(settings))
}
