//! Lets the user partition the network by dragging a line across the picture with a mouse or finger.
//! This module tracks the drag and draws the line. On release, `scene::selection::actions::wall` turns it
//! into a command.

use leptos::prelude::*;
use leptos::web_sys::{Element, MouseEvent, PointerEvent};
use wasm_bindgen::JsCast;

use crate::browser::page_config::attribute;
use crate::store::Store;
use player::Action;
use scene::cluster::layout::Layout;
use scene::graphics::geometry::Point;
use scene::selection::actions;

/// A line shorter than this, in picture units, is treated as an accidental drag.
const MIN_LENGTH: f64 = 40.0;

/// The ends of the line, as fractions of the picture's width and height.
pub type DragLine = Option<(Point, Point)>;

/// The pointer's position, as fractions of the width and height of the element that handles the event.
pub fn pointer_position(event: &MouseEvent) -> Option<Point> {
    let picture = event.current_target()?.dyn_into::<Element>().ok()?;
    let area = picture.get_bounding_client_rect();
    let fraction = |at: i32, start: f64, length: f64| (f64::from(at) - start) / length.max(1.0);
    Some(Point::new(
        fraction(event.client_x(), area.left(), area.width()),
        fraction(event.client_y(), area.top(), area.height()),
    ))
}

/// Whether the primary button is down. A mouse also sends move events while it only hovers.
pub fn is_pressed(event: &PointerEvent) -> bool {
    event.buttons() & 1 == 1
}

/// Starts a line, unless the drag begins on a server, customer, message or lesson input.
pub fn begin_drag(store: Store, drawn: RwSignal<DragLine>, event: &PointerEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let on_something = target.is_some_and(|element| {
        element.closest(".server, .client, .packet, .hand").is_ok_and(|found| found.is_some())
    });
    // On a slide, a finger or a pen means to turn the page.
    let is_slide = store.is_any_slide() || attribute("data-present").is_some();
    let is_swipe = is_slide && event.pointer_type() != "mouse";
    if event.button() == 0 && !on_something && !is_swipe {
        drawn.set(pointer_position(event).map(|at| (at, at)));
    }
}

pub fn continue_drag(drawn: RwSignal<DragLine>, event: &PointerEvent) {
    let Some((from, _)) = drawn.get_untracked() else { return };
    // The button may have been released outside the picture.
    drawn.set(pointer_position(event).filter(|_| is_pressed(event)).map(|at| (from, at)));
}

/// Ends the drag, and partitions the network if the line is long enough and separates any nodes. Returns
/// whether the line was long enough.
pub fn end_drag(store: Store, layout: Memo<Layout>, drawn: RwSignal<DragLine>, event: &PointerEvent) -> bool {
    let Some((from, _)) = drawn.get_untracked() else { return false };
    drawn.set(None);
    let Some(to) = pointer_position(event) else { return false };
    let servers = store.frame.with_untracked(|frame| {
        frame.iter().flat_map(|frame| &frame.servers).map(|server| server.id).collect::<Vec<_>>()
    });
    let (is_line, wall) = layout.with_untracked(|layout| {
        let units = |fraction: Point| Point::new(fraction.x * layout.width, fraction.y * layout.height);
        let (from, to) = (units(from), units(to));
        let is_line = from.distance(to) >= MIN_LENGTH;
        (is_line, is_line.then(|| actions::wall(layout, &servers, from, to)).flatten())
    });
    if let Some(command) = wall {
        store.dispatch(Action::Command(command));
    }
    is_line
}

#[component]
pub fn PartitionLine(
    /// The line while it is being drawn.
    drawn: RwSignal<DragLine>,
) -> impl IntoView {
    let percent = |fraction: f64| format!("{}%", (fraction * 1000.0).round() / 10.0);
    let at = move |select: fn((Point, Point)) -> f64| drawn.get().map(|line| percent(select(line)));
    view! {
        <line
            class="drawn-wall"
            x1=move || at(|(from, _)| from.x)
            y1=move || at(|(from, _)| from.y)
            x2=move || at(|(_, to)| to.x)
            y2=move || at(|(_, to)| to.y)
        ></line>
    }
}
