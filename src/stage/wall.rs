//! Lets the user partition the network by dragging a line across the picture with a mouse or finger.
//! This module tracks the drag and draws the line. On release, `scene::menu::wall` turns it into a
//! command.

use leptos::prelude::*;
use leptos::web_sys::{Element, MouseEvent, PointerEvent};
use wasm_bindgen::JsCast;

use crate::state::{Click, Store};
use scene::{Layout, Point, menu};

/// A line shorter than this, in picture units, is treated as an accidental drag.
const SHORTEST: f64 = 40.0;

/// The ends of the line, as fractions of the picture's width and height.
pub type Drawn = Option<(Point, Point)>;

/// The pointer's position, as fractions of the width and height of the element that handles the event.
pub fn place(event: &MouseEvent) -> Option<Point> {
    let picture = event.current_target()?.dyn_into::<Element>().ok()?;
    let area = picture.get_bounding_client_rect();
    let share = |at: i32, start: f64, length: f64| (f64::from(at) - start) / length.max(1.0);
    Some(Point::new(
        share(event.client_x(), area.left(), area.width()),
        share(event.client_y(), area.top(), area.height()),
    ))
}

/// Whether the primary button is down. A mouse also sends move events while it only hovers.
pub fn draws(event: &PointerEvent) -> bool {
    event.buttons() & 1 == 1
}

/// Starts a line, unless the drag begins on a server, customer, message or lesson input.
pub fn begin(drawn: RwSignal<Drawn>, event: &PointerEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let on_something = target.is_some_and(|element| {
        element.closest(".server, .client, .packet, .hand").is_ok_and(|found| found.is_some())
    });
    if event.button() == 0 && !on_something {
        drawn.set(place(event).map(|at| (at, at)));
    }
}

pub fn go_on(drawn: RwSignal<Drawn>, event: &PointerEvent) {
    let Some((from, _)) = drawn.get_untracked() else { return };
    // The button may have been released outside the picture.
    drawn.set(place(event).filter(|_| draws(event)).map(|at| (from, at)));
}

/// Ends the drag, and partitions the network if the line is long enough and separates any nodes. Returns
/// whether the line was long enough.
pub fn end(store: Store, layout: Memo<Layout>, drawn: RwSignal<Drawn>, event: &PointerEvent) -> bool {
    let Some((from, _)) = drawn.get_untracked() else { return false };
    drawn.set(None);
    let Some(to) = place(event) else { return false };
    let servers = store.frame.with_untracked(|frame| {
        frame.iter().flat_map(|frame| &frame.servers).map(|server| server.id).collect::<Vec<_>>()
    });
    let (is_line, wall) = layout.with_untracked(|layout| {
        let units = |share: Point| Point::new(share.x * layout.width, share.y * layout.height);
        let (from, to) = (units(from), units(to));
        let is_line = from.distance(to) >= SHORTEST;
        (is_line, is_line.then(|| menu::wall(layout, &servers, from, to)).flatten())
    });
    if let Some(command) = wall {
        store.click(Click::Do(command));
    }
    is_line
}

#[component]
pub fn Wall(
    /// The line while it is being drawn.
    drawn: RwSignal<Drawn>,
) -> impl IntoView {
    let percent = |share: f64| format!("{}%", (share * 1000.0).round() / 10.0);
    let at = move |look: fn((Point, Point)) -> f64| drawn.get().map(|line| percent(look(line)));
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
