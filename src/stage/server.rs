//! A server or a machine on the stage: a button. It opens a menu, unless the lesson has a move for
//! it. All of them share one tab stop. In the second picture of a comparison, it is only an image.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use crate::store::Store;
use crate::store::selection::{PANEL_ID, toggle};
use crate::widgets::focus::{focus_server, server_element_id};
use crate::widgets::frame_memo;
use crate::widgets::shapes::ShapeGroup;
use model::command::Command;
use model::frame::Frame;
use model::ids::ServerId;
use model::words::Words;
use player::Action;
use player::host::url_params::Page;
use scene::Scene;
use scene::graphics::shape;
use scene::selection::Selection;
use scene::selection::focus_target::{self, Target, neighbour};

#[component]
pub fn Servers(store: Store, scene: Memo<Scene>) -> impl IntoView {
    // In the Story view, a timeline of two operations takes the place of the servers.
    let ids = frame_memo(store, move |frame| {
        if frame.operations.is_none() || store.shows_logs.get() {
            focus_target::ids(frame)
        } else {
            Vec::new()
        }
    });
    let focused = RwSignal::new(None);
    // The server that had the focus last, unless it has been removed.
    let tab_stop = Memo::new(move |_| {
        let last = focused.get();
        ids.with(|ids| last.filter(|last| ids.contains(last)).or_else(|| ids.first().copied()))
    });
    let server = move |id| view! { <Server store id ids scene tab_stop focused/> };
    view! {
        <g class="servers">
            <For each=move || ids.get() key=|id| *id children=server/>
        </g>
    }
}

/// The element is kept while its appearance changes, so that it does not lose the focus.
#[component]
fn Server(
    store: Store,
    id: ServerId,
    ids: Memo<Vec<ServerId>>,
    scene: Memo<Scene>,
    /// The Tab key reaches only this server.
    tab_stop: Memo<Option<ServerId>>,
    /// Set to the server that gets the focus.
    focused: RwSignal<Option<ServerId>>,
) -> impl IntoView {
    let is_button = store.has_menus() || store.shows_logs.get_untracked();
    let target = Memo::new(move |_| Target::find(&scene.read(), id));
    let of = move |select: fn(&Target) -> String| {
        target.with(|target| target.as_ref().map(select).unwrap_or_default())
    };
    let describe = move |to_text: fn(&Target, &Words) -> String| {
        target.with(|target| target.as_ref().map(|target| to_text(target, &store.words())))
    };
    let move_key = frame_memo(store, move |frame| {
        Some(frame.game.as_ref()?.text_key(&format!("move-{}", move_of(frame, id)?)))
    });
    let touch_move = move || move_key.get().filter(|_| store.has_menus());
    let name = move || match (describe(Target::name), touch_move()) {
        (Some(name), Some(label)) => Some(format!("{name}. {}", store.text(&label))),
        (name, _) => name,
    };
    let has_menu = move || is_button && move_key.with(Option::is_none);
    let is_open = move || store.selected.get() == Some(Selection::Server(id));
    let shapes = Memo::new(move |_| {
        let shapes = |target: &Target| target.shapes(&store.words());
        target.with(|target| target.as_ref().map(shapes).unwrap_or_default())
    });
    view! {
        <g
            id=is_button.then(|| server_element_id(id))
            class=move || format!("{}{}", of(Target::class), if touch_move().is_some() { " asked" } else { "" })
            transform=move || of(|target| shape::translate(target.at()))
            role=if is_button { "button" } else { "img" }
            tabindex=move || is_button.then(|| if tab_stop.get() == Some(id) { "0" } else { "-1" })
            data-button-of=is_button.then(|| id.to_string())
            aria-haspopup=move || has_menu().then_some("menu")
            aria-expanded=move || has_menu().then(|| is_open().to_string())
            aria-controls=move || is_open().then_some(PANEL_ID)
            aria-label=name
            on:focus=move |_| focused.set(Some(id))
            on:keydown=move |event| if is_button { on_key(&event, id, ids, || press(store, id, false)) }
        >
            <title>{name}</title>
            <ShapeGroup class="looks" shapes=shapes/>
        </g>
    }
}

/// The lesson's move that a press on this server makes.
fn move_of(frame: &Frame, server: ServerId) -> Option<&String> {
    frame.game.as_ref()?.touch.iter().find(|(id, _)| *id == server).map(|(_, name)| name)
}

/// On the home page, a touch skips the menu and crashes or restarts the server directly.
pub fn opens_panel(store: Store, server: ServerId, is_touch: bool) -> bool {
    let has_move = store.frame.with_untracked(|frame| move_of(frame, server).is_some());
    !(has_move || is_touch && untrack(|| store.is_full(Page::Home)))
}

pub fn press(store: Store, server: ServerId, is_touch: bool) {
    if opens_panel(store, server, is_touch) {
        return toggle(store, Selection::Server(server));
    }
    let action = store.frame.with_untracked(|frame| match move_of(frame, server) {
        Some(name) => Action::MakeMove(name.clone()),
        None if frame.is_down(server) => Action::Command(Command::Restart { server }),
        None => Action::Command(Command::Crash { server }),
    });
    store.dispatch(action);
}

/// Enter and Space press the server, and arrows move around the ring. All other keys, and arrows with
/// Shift, are left to the stage.
fn on_key(event: &KeyboardEvent, id: ServerId, ids: Memo<Vec<ServerId>>, press: impl Fn()) {
    let go = |offset| ids.with_untracked(|ids| neighbour(ids, id, offset)).into_iter().for_each(focus_server);
    match event.key().as_str() {
        _ if event.shift_key() => return,
        "Enter" | " " => press(),
        "ArrowRight" | "ArrowDown" => go(1),
        "ArrowLeft" | "ArrowUp" => go(-1),
        _ => return,
    }
    event.prevent_default();
    event.stop_propagation();
}
