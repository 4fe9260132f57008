//! The live picture with the logs, and its words: the Raft view, and the Story view of the sandbox.
//! `scene::ring_and_logs` computes its scene.

mod customers;
mod queue;
mod queue_input;
pub(super) mod rule_line;
mod slide_words;

use leptos::html::Div;
use leptos::prelude::*;

use super::episode::Episode;
use super::headline::Headline;
use super::{Picture, ratio};
use crate::browser::page_config::attribute;
use crate::store::Store;
use crate::widgets::{aspect_ratio, frame_memo};
use customers::Customers;
use model::frame::Frame;
use queue::MessageQueue;
use rule_line::RuleLine;
use scene::Scene;
use scene::graphics::geometry::Point;
use scene::ring_and_logs::{self, Focus, Playback, RaftLayout, Viewport, draw};
use scene::selection::Selection;
use scene::selection::focus_target;
use scene::selection::outline::{dropped, outlined, planned_split};
use scene::slide::panels::Panels;
use scene::text::slide::Subject;
use slide_words::SlideWords;

#[component]
pub fn RingAndLogs(store: Store) -> impl IntoView {
    // A lesson that waits for a move or has ended keeps its own text.
    let is_prompted = frame_memo(store, |frame| {
        frame.game.as_ref().is_some_and(|game| game.waits || game.pauses || game.ending.is_some())
    });
    let is_explained =
        Memo::new(move |_| store.shows_episode() || !store.playing.get() && !is_prompted.get());
    let is_slide = store.presses().is_some();
    let shows_result = super::result::is_shown(store);
    let (area, list) = (NodeRef::new(), NodeRef::new());
    let layout = layout(store, area, list);
    let stage = Memo::new(move |_| layout.with(|layout| layout.stage.clone()));
    let reduced_motion = store.settings.with_value(|settings| settings.reduced_motion);
    let selected = Memo::new(move |_| store.outlined());
    let scene = Memo::new(move |previous: Option<&Scene>| {
        let is_story_view = !store.shows_raft();
        let subject = store.slide_caption().map(|caption| caption.subject);
        let is_explained = !is_story_view
            && is_explained.get()
            && !shows_result.get()
            && subject.is_none_or(|subject| subject == Subject::Step);
        let is_what_if = store.situation.get().is_what_if;
        let focus = Focus {
            is_explained,
            is_story_view,
            shows_result: shows_result.get(),
            is_moving: subject == Some(Subject::Motion) || is_what_if || store.playing.get(),
            can_act: store.has_menus(),
            selected: selected.get(),
            reduced_motion,
        };
        let layout = layout.read();
        let frame = &store.frame.read();
        let mut scene = outlined(draw(frame, &layout, focus, &store.words()), focus.selected, &layout.stage);
        // A slide's press looks the same whichever picture came before it.
        if let Some(previous) = previous
            && (!is_slide || focus.is_moving)
        {
            scene.dropped = dropped(frame, previous, reduced_motion);
        }
        if focus.selected == Some(Selection::Split) && layout.panels.ring && layout.panels.figure.is_none() {
            scene.overlay.extend(planned_split(frame, &layout.stage, &store.planned_groups.read()));
        }
        scene
    });
    view! {
        <Show when=move || !store.shows_episode() fallback=move || view! { <Episode store/> }>
            <div class="raft-heading" class:calm=is_slide>
                {store.abilities().act.then(|| view! { <h1 class="unseen">{name(store)}</h1> })}
                <Headline store>
                    {if is_slide {
                        view! { <SlideWords store is_shown=is_explained/> }.into_any()
                    } else {
                        view! { <RuleLine store is_shown=is_explained/> }.into_any()
                    }}
                </Headline>
            </div>
        </Show>
        <div class="pictures" node_ref=area>
            <div class="picture" class:calm=is_slide style=("--ratio", move || stage.with(ratio))>
                <Picture store scene layout=stage has_logs=true/>
                <Customers store layout/>
            </div>
        </div>
        <MessageQueue store place=list/>
        <Progress store/>
    }
}

fn name(store: Store) -> String {
    let of_slide = store.presses().and_then(|presses| presses.name(&store.words()).map(str::to_string));
    of_slide.unwrap_or_else(|| store.text("raft.name"))
}

/// Recomputes the layout only when the servers, the clients, the panels or the available space change.
fn layout(store: Store, area: NodeRef<Div>, list: NodeRef<Div>) -> Memo<RaftLayout> {
    let (size, list_size) = (aspect_ratio::size(area), aspect_ratio::size(list));
    let viewport = Memo::new(move |_| {
        let (width, height) = size.get().unwrap_or((1_200.0, 470.0));
        Viewport {
            width,
            height,
            has_large_type: store.is_embedded() || attribute("data-present").is_some(),
            playback: playback(store),
            panels: if store.shows_raft() { store.settings.read_value().panels } else { Panels::ALL },
            list: list_size.get().and_then(|_| covered_corner(area, list)).unwrap_or_default(),
        }
    });
    let inputs = frame_memo(store, move |frame| {
        (focus_target::ids(frame), frame.clients.len(), viewport.get().panels_for(frame))
    });
    Memo::new(move |_| {
        // Read the memo, because one that is never read does not notify of changes.
        let _ = inputs.get();
        let frame = store.frame.read_untracked();
        RaftLayout::for_customer(&frame, viewport.get(), store.client.get())
    })
}

/// A slide's Story view has no words for single steps, so it keeps all its messages.
fn playback(store: Store) -> Playback {
    if store.presses().is_none() {
        Playback::Live
    } else if store.shows_raft() {
        Playback::Slide
    } else {
        Playback::Still
    }
}

/// The style sheets place the list. If that is in the picture's lower right corner, this is the size that it takes.
fn covered_corner(area: NodeRef<Div>, list: NodeRef<Div>) -> Option<Point> {
    let [area, list] = [area.get_untracked()?, list.get_untracked()?].map(|it| it.get_bounding_client_rect());
    let corner = Point::new((area.right() - list.left()).round(), (area.bottom() - list.top()).round());
    (corner.y > 1.0 && list.height() > 1.0).then_some(corner)
}

const ENTRIES_BESIDE_RING: u64 = 8;

/// The situation that a lecturer's question asks about. It does not mark the step that has led there.
#[component]
pub fn QuestionPicture(store: Store) -> impl IntoView {
    let area = NodeRef::new();
    let size = aspect_ratio::size(area);
    let picture = move || {
        let (width, height) = size.get().filter(|(_, height)| *height > 0.0)?;
        let frame = Frame { step: None, ..store.frame.get() };
        // Unless the lecturer has chosen panels, the logs get the room that they need.
        let ring = frame.servers.iter().all(|server| server.last_index <= ENTRIES_BESIDE_RING);
        let chosen =
            Some(store.settings.with_value(|settings| settings.panels)).filter(|it| *it != Panels::ALL);
        let panels = chosen.unwrap_or(Panels { ring, ..Panels::LOGS });
        let viewport = Viewport::of_still(width, height, panels);
        Some(ring_and_logs::picture(&frame, viewport, Focus::default(), &store.words()))
    };
    view! { <div class="premise-picture" node_ref=area inner_html=move || picture().unwrap_or_default()></div> }
}

/// One dot for each press of a slide.
#[component]
fn Progress(store: Store) -> impl IntoView {
    let dot = move |nth: u16| view! { <i class:done=move || { nth < store.press.get() } hidden=move || store.situation.get().is_what_if></i> };
    store.presses().map(|presses| {
        view! { <p class="presses" aria-hidden="true">{(0..presses.count).map(dot).collect_view()}</p> }
    })
}
