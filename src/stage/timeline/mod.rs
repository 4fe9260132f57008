//! The timeline view, an alternative to the ring of servers. It draws a lane per server with the
//! messages between them, and shows the causes and effects of a selected event. `scene::timeline`
//! computes the shapes; this module handles scrolling and selection.

pub mod export;

use std::ops::Range;

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::{Element, KeyboardEvent, MouseEvent};
use wasm_bindgen::JsCast;

use crate::store::Store;
use crate::widgets::aspect_ratio;
use crate::widgets::clock_memo;
use crate::widgets::shapes::ShapeGroup;
use export::ExportButtons;
use model::frame::Line;
use model::time::Time;
use model::words::plain;
use player::Action;
use scene::graphics::shape::Shape;
use scene::text::labels::{self, args};
use scene::timeline::{Diagram, HEADER_HEIGHT, HEADER_LENGTH, HEADER_WIDTH};

/// The timeline is rendered in chunks of this length, and only the chunks near the viewport are drawn.
const CHUNK_LENGTH: f64 = 600.0;

/// The lists of causes and effects name at most this many events, the closest ones.
const MAX_LISTED: usize = 100;

#[component]
pub fn Timeline(
    store: Store,
    /// Whether time runs downwards rather than to the right.
    is_upright: Signal<bool>,
) -> impl IntoView {
    let selected = RwSignal::new(None::<usize>);
    // Clear the selection when the history gets shorter, which means that the run was replaced.
    Effect::new(move |before: Option<usize>| {
        let count = store.history.with(|history| history.as_ref().map_or(0, |history| history.steps.len()));
        if before.is_some_and(|before| count < before) {
            selected.set(None);
        }
        count
    });
    let scroller =
        Scroller { element: NodeRef::new(), visible_range: RwSignal::new(0.0..1_200.0), is_upright };
    let size = aspect_ratio::size(scroller.element);
    // The lanes stay where they are when the details of an event take some of their room.
    let room = Memo::new(move |before: Option<&Option<f64>>| {
        let room = size.get().map(|(width, height)| if is_upright.get() { width } else { height });
        before.copied().filter(|_| selected.get().is_some()).unwrap_or(room)
    });
    let picture =
        Memo::new(move |_| {
            let history = store.history.get()?;
            Some(store.words.with_value(|words| {
                Diagram::new(history, is_upright.get(), room.get(), selected.get(), words)
            }))
        });
    let length = Memo::new(move |_| picture.with(|it| it.as_ref().map_or(0.0, |it| it.axis.length)));
    let breadth = Memo::new(move |_| picture.with(|it| it.as_ref().map_or(0.0, Diagram::breadth)));
    let resized = window_event_listener(leptos::ev::resize, move |_| scroller.measure());
    on_cleanup(move || resized.remove());
    let now = clock_memo(store, |frame| frame.at);
    // Open at the violation or else at the episode's start, and follow the run until the episode is over.
    Effect::new(move |before: Option<()>| {
        let (now, is_first) = (now.get(), before.is_none());
        let episode = store.frame.with_untracked(|frame| {
            let episode = frame.as_ref()?.episode.as_ref().filter(|_| store.shows_episode.get_untracked())?;
            Some((episode.lines.first()?.at, episode.takeaway.is_some()))
        });
        if is_first || store.playing.get_untracked() && episode.is_none_or(|(_, is_over)| !is_over) {
            let (start, position) = picture.with_untracked(|picture| {
                let Some(picture) = picture else { return (None, None) };
                let start = episode.filter(|_| is_first).map(|(at, _)| picture.axis.at(at));
                let shown = picture.broken_at().filter(|_| is_first).or(now.filter(|_| start.is_none()));
                (start, shown.map(|at| picture.axis.at(at)))
            });
            request_animation_frame(move || {
                // The timeline may have been unmounted before this callback runs.
                if scroller.element.try_get_untracked().flatten().is_some() {
                    scroller.measure();
                    start.into_iter().for_each(|start| scroller.scroll_to(start - HEADER_LENGTH - 40.0));
                    position.into_iter().for_each(|position| scroller.reveal(position));
                }
            });
        }
    });
    // The chunks to draw, and the range of the time axis that they cover. Scrolling within that range
    // redraws nothing.
    let covered = Memo::new(move |_| {
        let (length, Range { start, end }) = (length.get(), scroller.visible_range.get());
        let last = (end.min(length) / CHUNK_LENGTH) as usize;
        // Include the previous chunk, because its messages can extend into this one.
        let parts = ((start.min(length) / CHUNK_LENGTH) as usize).saturating_sub(1)..last + 1;
        let stretch = CHUNK_LENGTH * parts.start as f64..(CHUNK_LENGTH * parts.end as f64).min(length);
        (parts, stretch)
    });
    let drawn_from = move || covered.with(|(_, stretch)| stretch.start);
    let drawn_length = move || covered.with(|(_, stretch)| stretch.end - stretch.start);
    let view_box = move || match is_upright.get() {
        true => format!("0 {} {} {}", drawn_from(), breadth.get(), drawn_length()),
        false => format!("{} 0 {} {}", drawn_from(), drawn_length(), breadth.get()),
    };
    let part = move |nth: usize| {
        let span = CHUNK_LENGTH * nth as f64..CHUNK_LENGTH * (nth + 1) as f64;
        view! { <ShapeGroup class="part" shapes=drawn(picture, move |picture| picture.draw_range(&span))/> }
    };
    let lanes = drawn(picture, move |picture| store.words.with_value(|words| picture.lanes(words)));
    let labels = drawn(picture, move |it| {
        it.draw_captions(&covered.get().1, &scroller.visible_range.get(), &store.words.read_value())
    });
    let heads = drawn(picture, move |picture| store.words.with_value(|words| picture.lane_headers(words)));
    // Lengths along the time axis: heights on a phone, widths elsewhere.
    let pixels =
        move |is_height: bool, length: f64| (is_upright.get() == is_height).then(|| format!("{length}px"));
    let size = move |is_height: bool| pixels(is_height, length.get());
    let heads_box = move || match is_upright.get() {
        true => format!("0 0 {} {HEADER_HEIGHT}", breadth.get()),
        false => format!("0 0 {} {}", HEADER_WIDTH, breadth.get()),
    };
    let line_of_now = move || picture.with(|picture| Some(picture.as_ref()?.now(now.get()?)));
    let pick = move |event: MouseEvent| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let step = target.and_then(|target| target.closest("[data-step]").ok().flatten());
        store.dispatch(Action::Pause);
        selected.set(step.and_then(|step| step.get_attribute("data-step")?.parse().ok()));
    };
    let on_key = move |event| on_key(&event, picture, selected, scroller, now.get_untracked());
    let option_id = move || format!("event-{}", selected.get().map_or(0, |step| step + 1));
    view! {
        <div class="picture long" class:downwards=is_upright style=("--breadth", move || format!("{}px", breadth.get()))>
            <div
                class="lanes"
                tabindex="0"
                role="application"
                aria-label=store.text("history.name")
                aria-activedescendant=option_id
                node_ref=scroller.element
                on:scroll=move |_| scroller.measure()
                on:keydown=on_key
            >
                // A screen reader leaves the arrow keys to the page only while the focus is inside the application.
                <div class="unseen" role="listbox" aria-label=store.text("history.name")>
                    <For each=move || [option_id()] key=Clone::clone children=move |id| view! {
                        <p id=id role="option" aria-selected="true" prop:textContent=move || sentence(store, picture)></p>
                    }/>
                </div>
                <div class="run" style:width=move || size(false) style:height=move || size(true)>
                    <svg class="heads" viewBox=heads_box aria-hidden="true">
                        <ShapeGroup class="names" shapes=heads/>
                    </svg>
                    <svg
                        class="cluster"
                        viewBox=view_box
                        style:left=move || pixels(false, drawn_from())
                        style:width=move || pixels(false, drawn_length())
                        style:top=move || pixels(true, drawn_from())
                        style:height=move || pixels(true, drawn_length())
                        on:click=pick
                        aria-hidden="true"
                    >
                        <ShapeGroup class="all" shapes=lanes/>
                        <For each=move || covered.get().0 key=|nth| *nth children=part/>
                        <ShapeGroup class="part" shapes=labels/>
                        <path class="now" d=line_of_now></path>
                    </svg>
                </div>
            </div>
            <div class="told">
                <EventDetails store picture selected/>
                {(!store.abilities().share).then(|| view! { <ExportButtons store/> })}
            </div>
        </div>
    }
}

/// The element that scrolls along the time axis.
#[derive(Clone, Copy)]
struct Scroller {
    element: NodeRef<html::Div>,
    visible_range: RwSignal<Range<f64>>,
    is_upright: Signal<bool>,
}

impl Scroller {
    fn measure(self) {
        let Some(element) = self.element.get_untracked() else { return };
        let (from, size) = match self.is_upright.get_untracked() {
            true => (element.scroll_top(), element.client_height()),
            false => (element.scroll_left(), element.client_width()),
        };
        self.visible_range.set(f64::from(from)..f64::from(from + size));
    }

    fn scroll_to(self, position: f64) {
        let Some(element) = self.element.get_untracked() else { return };
        match self.is_upright.get_untracked() {
            true => element.set_scroll_top(position as i32),
            false => element.set_scroll_left(position as i32),
        }
        self.measure();
    }

    /// Scrolls a position into view, unless it is visible.
    fn reveal(self, position: f64) {
        let Range { start, end } = self.visible_range.get_untracked();
        if !(start + HEADER_LENGTH + 20.0..end - 40.0).contains(&position) {
            self.scroll_to((position - 0.7 * (end - start)).max(0.0));
        }
    }
}

/// Moves the selection with the arrow keys, and scrolls with Home and End.
fn on_key(
    event: &KeyboardEvent,
    picture: Memo<Option<Diagram>>,
    selected: RwSignal<Option<usize>>,
    scroller: Scroller,
    now: Option<Time>,
) {
    let (along, across) = match event.key().as_str() {
        "ArrowRight" => (1, 0),
        "ArrowLeft" => (-1, 0),
        "ArrowDown" => (0, 1),
        "ArrowUp" => (0, -1),
        "Home" | "End" => {
            event.prevent_default();
            event.stop_propagation();
            let end = picture.with_untracked(|it| it.as_ref().map_or(0.0, |it| it.axis.length));
            return scroller.scroll_to(if event.key() == "Home" { 0.0 } else { end });
        }
        "Escape" if selected.get_untracked().is_some() => {
            event.stop_propagation();
            return selected.set(None);
        }
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    let (along, across) = if scroller.is_upright.get_untracked() { (across, along) } else { (along, across) };
    let next = picture.with_untracked(|picture| {
        let picture = picture.as_ref()?;
        let Some(here) = selected.get_untracked() else { return picture.latest(now?) };
        if across == 0 {
            picture.adjacent_in_lane(here, along > 0)
        } else {
            picture.nearest_in_adjacent_lane(here, across)
        }
    });
    if let Some(next) = next {
        selected.set(Some(next));
        scroller.reveal(
            picture.with_untracked(|picture| {
                picture.as_ref().map_or(0.0, |picture| picture.axis_position(next))
            }),
        );
    }
}

/// Derives a layer of shapes that is recomputed whenever the picture changes.
fn drawn(
    picture: Memo<Option<Diagram>>,
    draw: impl Fn(&Diagram) -> Vec<Shape> + Send + Sync + 'static,
) -> Signal<Vec<Shape>> {
    Signal::derive(move || picture.with(|picture| picture.as_ref().map(&draw).unwrap_or_default()))
}

fn timed_text(store: Store, line: &Line) -> String {
    format!("{} {}", labels::time(line.at, &store.words.read_value()), store.fill(&line.text, &line.args))
}

/// The selected event, or else a hint.
fn sentence(store: Store, picture: Memo<Option<Diagram>>) -> String {
    let selected = picture.with(|picture| Some(timed_text(store, picture.as_ref()?.selected()?)));
    selected.unwrap_or_else(|| store.text("history.hint"))
}

/// Describes the selected event, and lists its causes and effects.
#[component]
fn EventDetails(
    store: Store,
    picture: Memo<Option<Diagram>>,
    selected: RwSignal<Option<usize>>,
) -> impl IntoView {
    let describe = move |line: &Line| timed_text(store, line);
    let line = Memo::new(move |_| picture.with(|picture| picture.as_ref()?.selected().cloned()));
    let heard = Memo::new(move |_| {
        picture.with(|picture| store.words.with_value(|words| picture.as_ref()?.describe_trigger(words)))
    });
    let causes_and_effects = Memo::new(move |_| {
        picture.with(|picture| {
            let lists = picture.as_ref().map(Diagram::causes_and_effects).unwrap_or_default();
            lists.map(|list| list.into_iter().map(|(step, line)| (step, describe(line))).collect::<Vec<_>>())
        })
    });
    let lists = move || {
        let [causes, effects] = causes_and_effects.get();
        // The closest events: the last causes and the first effects.
        let (before, after) = (causes.len().saturating_sub(MAX_LISTED), effects.len().min(MAX_LISTED));
        let list = move |key: &'static str, count: usize, events: &[(usize, String)]| {
            let event = |(step, describe): &(usize, String)| {
                let step = *step;
                view! { <li><button type="button" on:click=move |_| selected.set(Some(step)) prop:textContent=describe.clone()></button></li> }
            };
            view! {
                <details>
                    <summary prop:textContent=store.fill(key, &args([("count", plain(count))]))></summary>
                    <ol>{events.iter().map(event).collect_view()}</ol>
                </details>
            }
        };
        view! {
            {list("history.causes", causes.len(), &causes[before..])}
            {list("history.effects", effects.len(), &effects[..after])}
        }
    };
    view! {
        <p id="told-step" role="status" aria-live="off" prop:textContent=move || sentence(store, picture)></p>
        {move || heard.get().map(|heard| view! { <p><b prop:textContent=heard></b></p> })}
        {move || line.get().map(|line| view! {
            <p class="quiet">{store.text("history.legend")}</p>
            <button type="button" on:click=move |_| store.dispatch(Action::GoToEvent(line.event_number))>{store.text("history.go")}</button>
            {lists()}
        })}
    }
}
