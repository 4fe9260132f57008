//! What a mouse, a pen or a finger does in the picture. A press selects something or uses the scissors, and a drag
//! splits the network.

use std::str::FromStr;

use leptos::prelude::*;
use leptos::web_sys::{Element, MouseEvent, PointerEvent};
use wasm_bindgen::JsCast;

use super::animation::Drawn;
use super::server;
use crate::browser::page_config::attribute;
use crate::store::Store;
use crate::store::selection::{close, end_choice};
use crate::store::types::Aim;
use crate::widgets::around_target;
use model::command::Command;
use model::ids::ServerId;
use player::Action;
use player::host::url_params::Page;
use scene::Scene;
use scene::cluster::layout::Layout;
use scene::graphics::geometry::Point;
use scene::graphics::shape::{Shape, line, path_shape};
use scene::paint::moving;
use scene::selection::{Selection, actions};

/// A line shorter than this, in picture units, is an unsteady press and no drag.
const DRAG_MIN: f64 = 40.0;

/// How far from a message or from scissors a mouse may press, and a finger, in pixels.
const REACH_PX: (f64, f64) = (22.0, 30.0);

#[derive(Clone, Debug, PartialEq)]
enum Hit {
    Server { id: ServerId, is_touch: bool },
    Thing(Selection),
    Scissors(Vec<Command>),
    Nothing,
}

/// From the button going down to its click.
struct Press {
    /// What remains to be done at the click.
    hit: Option<Hit>,
    /// Present if a drag may begin here.
    from: Option<Point>,
}

#[derive(Clone, Copy)]
pub struct Pointer {
    store: Store,
    scene: Memo<Scene>,
    layout: Memo<Layout>,
    drawn: StoredValue<Drawn>,
    press: StoredValue<Option<Press>>,
    wall: RwSignal<Option<[Point; 2]>>,
}

impl Pointer {
    pub fn new(store: Store, scene: Memo<Scene>, layout: Memo<Layout>, drawn: StoredValue<Drawn>) -> Pointer {
        let pointer =
            Pointer { store, scene, layout, drawn, press: StoredValue::new(None), wall: RwSignal::new(None) };
        let escape = window_event_listener(leptos::ev::keydown, move |event| {
            if event.key() == "Escape" && pointer.wall.get_untracked().is_some() {
                pointer.release();
            }
        });
        on_cleanup(move || {
            escape.remove();
            store.aim.try_set(None);
        });
        pointer
    }

    /// A mouse selects at once. A finger may be about to scroll, so it only holds a message still.
    pub fn down(self, event: &PointerEvent) {
        if ![0, 2].contains(&event.button()) {
            return;
        }
        let store = self.store;
        let is_mouse = event.pointer_type() == "mouse";
        let mut hit = self.hit(event, event.pointer_type() == "touch");
        // On a slide, a finger or a pen means to turn the page.
        let is_swipe = !is_mouse && (store.is_any_slide() || attribute("data-present").is_some());
        let is_on_floor = around_target(event, ".server, .client, .hand, .log").is_none();
        let from = self
            .position(event)
            .filter(|_| store.has_menus() && event.button() == 0 && is_on_floor && !is_swipe);
        let selects = |hit: &mut Hit| match hit {
            Hit::Server { id, is_touch } => server::opens_panel(store, *id, *is_touch),
            Hit::Thing(_) => true,
            Hit::Scissors(_) | Hit::Nothing => false,
        };
        if is_mouse && let Some(hit) = hit.take_if(selects) {
            self.apply(hit);
        }
        if let Some(Hit::Thing(Selection::Message(id))) = hit {
            capture(event);
            store.aim.set(Some(Aim { message: Some(id) }));
        }
        self.press.set_value(Some(Press { hit, from }));
    }

    /// After a selection, the browser must neither take the focus from the panel nor open its own menu.
    pub fn keep_browser_out(self, event: &MouseEvent) {
        if self.press.read_value().as_ref().is_some_and(|press| press.hit.is_none())
            && self.store.selected.get_untracked().is_some()
        {
            event.prevent_default();
            // That also keeps the press from giving a frame the keyboard.
            let _ = window().focus();
        }
    }

    pub fn drag(self, event: &PointerEvent) {
        let from =
            self.press.read_value().as_ref().and_then(|press| press.from).filter(|_| is_pressed(event));
        let Some((from, to)) = from.zip(self.position(event)) else { return };
        if self.wall.get_untracked().is_none() {
            if from.distance(to) < DRAG_MIN {
                return;
            }
            capture(event);
            self.press.set_value(Some(Press { hit: None, from: Some(from) }));
            self.store.aim.set(Some(Aim::default()));
            end_choice(self.store);
        }
        self.wall.set(Some([from, to]));
    }

    pub fn up(self) {
        if let Some([from, to]) =
            self.wall.get_untracked().filter(|[from, to]| from.distance(*to) >= DRAG_MIN)
        {
            let servers: Vec<ServerId> =
                self.scene.read_untracked().servers.iter().map(|server| server.id).collect();
            let command = actions::wall(&self.layout.read_untracked(), &servers, from, to);
            command.into_iter().for_each(|command| self.store.dispatch(Action::Command(command)));
        }
        // A message must not fly on between the finger's release and its click.
        let is_message = |hit: &mut Hit| matches!(hit, Hit::Thing(Selection::Message(_)));
        let held = self.press.write_value().as_mut().and_then(|press| press.hit.take_if(is_message));
        held.into_iter().for_each(|hit| self.apply(hit));
        self.release();
    }

    pub fn release(self) {
        self.wall.set(None);
        self.store.aim.set(None);
        self.press.write_value().iter_mut().for_each(|press| press.from = None);
    }

    /// Screen readers and scripts click without pressing first.
    pub fn click(self, event: &MouseEvent) {
        let press = self.press.write_value().take().filter(|_| event.is_trusted());
        press
            .map_or_else(|| self.hit(event, false), |press| press.hit)
            .into_iter()
            .for_each(|hit| self.apply(hit));
    }

    pub fn wall(self) -> Option<Shape> {
        self.wall.get().map(|ends| path_shape("drawn-wall", &line(&ends)))
    }

    fn apply(self, hit: Hit) {
        match hit {
            Hit::Server { id, is_touch } => server::press(self.store, id, is_touch),
            Hit::Thing(target) => self.store.selected.set(Some(target)),
            Hit::Scissors(commands) => self.store.dispatch(Action::Commands(commands)),
            Hit::Nothing if matches!(self.store.selected.get_untracked(), Some(Selection::Entry(_))) => {
                close(self.store)
            }
            Hit::Nothing => end_choice(self.store),
        }
    }

    /// `None` where the press belongs to a lesson's own input, or the picture is only there to be compared with.
    fn hit(self, event: &MouseEvent, is_touch: bool) -> Option<Hit> {
        let store = self.store;
        if around_target(event, ".hand, .world.right").is_some() {
            return None;
        }
        let server = attribute_of(event, "data-button-of").map(|id| Hit::Server { id, is_touch });
        // A message wins over the invisible margin of a server, unless that press is an answer or crashes it.
        let is_on_margin = around_target(event, ".server .target").is_some()
            && matches!(server, Some(Hit::Server { id, .. }) if server::opens_panel(store, id, is_touch));
        if server.is_some() && !is_on_margin {
            return server;
        }
        let in_logs = attribute_of(event, "data-server").map(Selection::Server);
        let in_logs = in_logs.or_else(|| attribute_of(event, "data-index").map(Selection::Entry));
        // Links would distract from the Story pictures of home and the lessons.
        let has_links = store.shows_logs.get_untracked()
            || store.page.get_untracked() == Page::Sandbox
            || !store.abilities().act;
        let link = link_of(event).filter(|_| has_links).map(Hit::Thing);
        Some(
            in_logs
                .map(Hit::Thing)
                .or_else(|| self.nearby(event, is_touch))
                .or(server)
                .or(link)
                .unwrap_or(Hit::Nothing),
        )
    }

    /// The scissors or the message within reach.
    fn nearby(self, event: &MouseEvent, is_touch: bool) -> Option<Hit> {
        let (at, scene, drawn) =
            (self.position(event)?, self.scene.read_untracked(), self.drawn.read_value());
        let width_px = around_target(event, ".cluster")?.get_bounding_client_rect().width().max(1.0);
        let reach = if is_touch { REACH_PX.1 } else { REACH_PX.0 } * (scene.width / width_px).max(1.0);
        if let Some(scissors) = scene.scissors.iter().find(|scissors| scissors.at.distance(at) <= 0.8 * reach)
        {
            return Some(Hit::Scissors(scissors.commands.clone()));
        }
        let id = moving::message_near(&scene, at, reach, drawn.moment, drawn.aimed_at())?;
        Some(Hit::Thing(Selection::Message(id)))
    }

    /// In the units of the picture.
    fn position(self, event: &MouseEvent) -> Option<Point> {
        let (Point { x, y }, layout) = (pointer_position(event)?, self.layout.read_untracked());
        Some(Point::new(x * layout.width, y * layout.height))
    }
}

/// Makes the picture hear of the release, wherever it happens. This fails only if it has happened already.
fn capture(event: &PointerEvent) {
    let _ = around_target(event, ".cluster").map(|picture| picture.set_pointer_capture(event.pointer_id()));
}

/// The value of an attribute of the shape under the pointer.
fn attribute_of<T: FromStr>(event: &MouseEvent, name: &str) -> Option<T> {
    around_target(event, &format!("[{name}]"))?.get_attribute(name)?.parse().ok()
}

fn link_of(event: &MouseEvent) -> Option<Selection> {
    let ends: String = attribute_of(event, "data-link")?;
    let (one, other) = ends.split_once(' ')?;
    Some(Selection::Link(one.parse().ok()?, other.parse().ok()?))
}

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
