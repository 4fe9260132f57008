//! Inputs that lessons draw inside the picture. In lesson 1 the user bets on the length of a queue, and
//! in lesson 8 drags a line across the logs. They write to `Store::bet` and `Store::place`.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, MouseEvent, PointerEvent};

use super::partition::{is_pressed, pointer_position};
use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::shapes::ShapeGroup;
use model::frame::Slider;
use model::words::plain;
use scene::cluster::layout::Layout;
use scene::graphics::shape::units;
use scene::story_view::shop::bet::{self, QUEUE_POSITIONS};
use scene::text::labels::args;

#[component]
pub fn LessonInput(store: Store, layout: Memo<Layout>) -> impl IntoView {
    let has_queue = frame_memo(store, bet::has_bets);
    let slider = frame_memo(store, |frame| frame.game.as_ref()?.slider.clone());
    view! {
        <Show when=move || has_queue.get() == Some(true)><Bet store layout/></Show>
        {move || slider.get().flatten().map(|slider| view! { <LineSlider store layout slider/> })}
    }
}

/// The empty spots in a queue. A tap marks where the user expects the queue to end.
#[component]
fn Bet(store: Store, layout: Memo<Layout>) -> impl IntoView {
    // Clear the bet when its queue goes away.
    on_cleanup(move || store.bet.set(None));
    let is_open = frame_memo(store, bet::takes_bets);
    let shapes = Signal::derive(move || {
        let bet = store.bet.get();
        let draw = |layout: &Layout| {
            store.frame.with(|frame| {
                let frame = frame.as_ref()?;
                Some(store.words.with_value(|words| bet::bet_shapes(frame, layout, bet, words)))
            })
        };
        layout.with(draw).unwrap_or_default()
    });
    let touch = move |event: MouseEvent| {
        let Some(fraction) = pointer_position(&event) else { return };
        layout.with_untracked(|layout| {
            store.bet.set(bet::nearest_position(layout, bet::bet_area(layout).at(fraction.x, fraction.y)));
        });
    };
    let on_key = move |event: KeyboardEvent| {
        let now = store.bet.get_untracked().unwrap_or(0);
        let next = match event.key().as_str() {
            "ArrowUp" | "ArrowRight" => now + 1,
            "ArrowDown" | "ArrowLeft" => now.saturating_sub(1),
            "Home" => 1,
            "End" => QUEUE_POSITIONS,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        store.bet.set(Some(next.clamp(1, QUEUE_POSITIONS)));
    };
    let value_text = move || {
        let place = store.bet.get().unwrap_or(0);
        store.fill("bet.place", &args([("place", plain(place)), ("of", plain(QUEUE_POSITIONS))]))
    };
    view! {
        <ShapeGroup class="bets" shapes=shapes/>
        <Show when=move || is_open.get() == Some(true)>
            <rect
                class="hand canvas"
                x=move || layout.with(|layout| units(bet::bet_area(layout).left))
                y=move || layout.with(|layout| units(bet::bet_area(layout).top))
                width=move || layout.with(|layout| units(bet::bet_area(layout).width))
                height=move || layout.with(|layout| units(bet::bet_area(layout).height))
                role="slider"
                tabindex="0"
                aria-label=store.text("bet.ask")
                aria-valuemin="1"
                aria-valuemax=QUEUE_POSITIONS.to_string()
                aria-valuenow=move || store.bet.get().unwrap_or(0).to_string()
                aria-valuetext=value_text
                // Do not take the focus on a click, so that the focus ring appears only for keyboard
                // users.
                on:mousedown=move |event| event.prevent_default()
                on:click=touch
                on:keydown=on_key
            ></rect>
        </Show>
    }
}

#[component]
fn LineSlider(store: Store, layout: Memo<Layout>, slider: Slider) -> impl IntoView {
    // The left edge of the first entry, the distance between two, and the height of the picture.
    let geometry = Memo::new(move |_| {
        layout.with(|layout| {
            let log_area = layout.log_area.as_ref()?;
            let first = log_area.positions.first()?;
            Some((first.x - log_area.step / 2.0, log_area.step, layout.height_above_customers()))
        })
    });
    let numbers = StoredValue::new(slider.values);
    let drag = move |event: PointerEvent| {
        if let Some(fraction) = pointer_position(&event).filter(|_| is_pressed(&event)) {
            let number = (fraction.x * 5.0).round() as u32;
            let nearest =
                numbers.with_value(|all| all.iter().copied().min_by_key(|one| one.abs_diff(number)));
            store.slider_value.set(nearest.unwrap_or(number));
        }
    };
    move || {
        geometry.get().map(|(left, step, bottom)| {
            let x = move || units(left + step * f64::from(store.slider_value.get()));
            view! {
                <g class="hand">
                    <line class="upright" x1=x x2=x y1="6" y2=units(bottom - 8.0)></line>
                    <circle class="handle" r="11" cx=x cy=units(bottom / 2.0)></circle>
                    <rect
                        class="canvas sideways"
                        x=units(left)
                        y="0"
                        width=units(5.0 * step)
                        height=units(bottom)
                        on:pointerdown=drag
                        on:pointermove=drag
                    ></rect>
                </g>
            }
        })
    }
}
