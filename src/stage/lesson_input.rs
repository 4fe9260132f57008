//! Inputs that lessons draw inside the picture. In lesson 1 the user bets on the length of a queue, and
//! in lesson 8 drags a line across the logs. They write to `Store::bet` and `Store::slider_value`.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, MouseEvent, PointerEvent};

use super::pointer::{is_pressed, pointer_position};
use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::shapes::ShapeGroup;
use model::frame::Slider;
use model::words::plain;
use scene::cluster::layout::Layout;
use scene::cluster::layout::LessonPictureKind;
use scene::graphics::geometry::Rect;
use scene::graphics::shape::units;
use scene::story_view::lesson_pictures::bet::{self, QUEUE_POSITIONS};
use scene::story_view::lesson_pictures::high_water::Chooser;
use scene::story_view::lesson_pictures::rows::servers_with_purchases;
use scene::text::labels::args;

#[component]
pub fn LessonInput(store: Store, layout: Memo<Layout>) -> impl IntoView {
    let has_queue = frame_memo(store, bet::has_bets);
    let slider = frame_memo(store, |frame| frame.game.as_ref()?.slider.clone());
    let line_slider = move || {
        let slider = slider.get()?;
        let has_rows = layout.read().lesson_picture == Some(LessonPictureKind::HighWater);
        has_rows.then(|| view! { <LineSlider store layout slider/> })
    };
    view! {
        <Show when=move || has_queue.get()><Bet store layout/></Show>
        {line_slider}
    }
}

/// The empty spots in a queue. A tap marks where the user expects the queue to end.
#[component]
fn Bet(store: Store, layout: Memo<Layout>) -> impl IntoView {
    // Clear the bet when its queue goes away.
    on_cleanup(move || store.bet.set(None));
    let is_open = frame_memo(store, bet::takes_bets);
    let shapes = Signal::derive(move || {
        bet::bet_shapes(&store.frame.read(), &layout.read(), store.bet.get(), &store.words())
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
        <Show when=move || is_open.get()>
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
    let chooser = frame_memo(store, move |frame| layout.with(|layout| Chooser::of(frame, layout)));
    let shapes = Signal::derive(move || {
        let purchases = store.slider_value.get();
        let copies = servers_with_purchases(&store.frame.read(), purchases as usize);
        chooser.get().shapes(purchases, copies, &store.words())
    });
    let values = StoredValue::new(slider.values);
    let drag = move |event: PointerEvent| {
        if !is_pressed(&event) {
            return;
        }
        let pointer = pointer_position(&event);
        let Some(fraction) = pointer else { return };
        let chooser = chooser.get_untracked();
        let value = chooser.value_at(chooser.area().at(fraction.x, fraction.y).x);
        let nearest = values.with_value(|all| all.iter().copied().min_by_key(|one| one.abs_diff(value)));
        store.slider_value.set(nearest.unwrap_or(value));
    };
    let measure = move |of: fn(Rect) -> f64| move || units(of(chooser.get().area()));
    view! {
        <ShapeGroup class="chooser" shapes/>
        <rect
            class="hand canvas sideways"
            x=measure(|area| area.left)
            y=measure(|area| area.top)
            width=measure(|area| area.width)
            height=measure(|area| area.height)
            on:pointerdown=drag
            on:pointermove=drag
        ></rect>
    }
}
