//! The popup menu of a server or machine on the stage. `scene::selection::actions` supplies the available
//! commands. This module positions the menu, handles its keyboard navigation, and dispatches the chosen
//! command.

use leptos::prelude::*;
use leptos::web_sys::{Element, HtmlElement, KeyboardEvent};
use wasm_bindgen::{JsCast, JsValue};

use crate::lazy::{SharedView, shared_view};
use crate::panels::inspector;
use crate::store::Store;
use crate::widgets::focus::{focus, focus_server, focus_without_scroll};
use crate::widgets::on_press_outside;
use model::ids::{Endpoint, ServerId};
use player::Action;
use player::host::url_params::Page;
use scene::cluster::layout::Layout;
use scene::selection::InspectTarget;
use scene::selection::actions::{MenuAction, clock_and_stock, direct_requests, items, membership};
use scene::text::labels;

#[component]
pub fn ServerMenu(
    store: Store,
    open: RwSignal<Option<ServerId>>,
    /// The positions of everything on the stage.
    layout: Memo<Layout>,
    /// Called when the user has chosen an action.
    #[prop(optional)]
    on_action: Option<Callback<()>>,
) -> impl IntoView {
    move || open.get().map(|id| shared_view(store, SharedView::ServerMenu { id, open, layout, on_action }))
}

/// Closes the menu and returns the focus to its server.
fn close(open: RwSignal<Option<ServerId>>, id: ServerId) {
    open.set(None);
    focus_server(id);
}

/// The position of the menu in percent of the picture, and the CSS class for the direction in which it
/// opens.
fn position(layout: &Layout, id: ServerId) -> (f64, f64, &'static str) {
    let at = layout.at(Endpoint::Server(id)).unwrap_or_default();
    let (x, y) = (at.x / layout.width * 100.0, at.y / layout.height * 100.0);
    let class = match (x > 55.0, y > 50.0) {
        (false, false) => "menu",
        (true, false) => "menu leftwards",
        (false, true) => "menu upwards",
        (true, true) => "menu leftwards upwards",
    };
    (x, y, class)
}

#[component]
pub fn Opened(
    store: Store,
    id: ServerId,
    open: RwSignal<Option<ServerId>>,
    layout: Memo<Layout>,
    on_action: Option<Callback<()>>,
) -> impl IntoView {
    on_press_outside(move |_| open.set(None));
    let menu = NodeRef::<leptos::html::Div>::new();
    let found = Memo::new(move |_| {
        let of_server = store.frame.with(|frame| frame.as_ref().map(|frame| items(frame, id)));
        let of_customer = direct_requests(id, store.client.get(), store.item.get());
        let of_sandbox = store.frame.with(|frame| {
            let frame = frame.as_ref()?;
            Some([membership(frame, id), clock_and_stock(frame, id, store.client.get())].concat())
        });
        let of_sandbox = of_sandbox.filter(|_| store.page() == Page::Sandbox).unwrap_or_default();
        let all = of_server.map(|items| [items, of_sandbox, of_customer].concat()).unwrap_or_default();
        all.into_iter().filter(|item| item.disabled_reason.is_none()).collect::<Vec<_>>()
    });
    // Fix the list of items when the menu opens, so that no item moves just as the user presses it.
    let keys: Vec<&'static str> = found.with_untracked(|items| items.iter().map(|item| item.key).collect());
    let at = Memo::new(move |_| layout.with(|layout| position(layout, id)));
    Effect::new(move |_| {
        let Some(menu) = menu.get() else { return };
        clamp_to_window(&menu);
        menu_items(&menu).first().into_iter().for_each(focus_without_scroll);
    });
    let title = store.words.with_value(|words| labels::menu(id, words));
    let row = move |key: &'static str| {
        let item = Memo::new(move |_| found.with(|items| items.iter().find(|item| item.key == key).cloned()));
        let on_chosen = Callback::new(move |()| {
            on_action.inspect(|on_action| on_action.run(()));
            close(open, id);
        });
        view! { <MenuItem store key item on_chosen/> }
    };
    view! {
        <div
            class=move || at.get().2
            role="menu"
            aria-label=title
            node_ref=menu
            style:left=move || format!("{}%", at.get().0)
            style:top=move || format!("{}%", at.get().1)
            on:keydown=move |event| on_key(&event, open, id)
        >
            {keys.into_iter().map(row).collect_view()}
            {inspector::is_available().then(|| view! { <InspectItem store id open/> })}
        </div>
    }
}

/// Opens the inspector below the stage.
#[component]
fn InspectItem(
    store: Store,
    id: ServerId,
    /// The server whose menu is open.
    open: RwSignal<Option<ServerId>>,
) -> impl IntoView {
    let open_inspector = move |_| {
        store.selected.set(Some(InspectTarget::Server(id)));
        open.set(None);
        inspector::focus_inspector();
    };
    view! {
        <button type="button" role="menuitem" tabindex="-1" on:click=open_inspector>
            <span>{store.text("inspect.heading")}</span>
        </button>
    }
}

#[component]
fn MenuItem(
    store: Store,
    key: &'static str,
    /// `None` while the action is unavailable.
    item: Memo<Option<MenuAction>>,
    /// Called after the action.
    on_chosen: Callback<()>,
) -> impl IntoView {
    let disabled = move || item.with(Option::is_none).then_some("true");
    let choose = move |_| {
        let Some(item) = item.get_untracked() else { return };
        store.dispatch(Action::Commands(item.commands));
        on_chosen.run(());
    };
    view! {
        <button type="button" role="menuitem" tabindex="-1" aria-disabled=disabled on:click=choose>
            {store.text(key)}
        </button>
    }
}

/// The smallest distance between a menu and the edge of the window, in pixels.
const EDGE_MARGIN: f64 = 8.0;

/// A menu may cover the buttons below the picture only if there is less space than this above them, in
/// pixels.
const MIN_HEIGHT: f64 = 200.0;

/// The top edge of the buttons below the picture, if a menu fits above them.
fn top_of_buttons() -> Option<f64> {
    let buttons = document().query_selector(".dock").ok()??;
    Some(buttons.get_bounding_client_rect().top()).filter(|top| *top >= MIN_HEIGHT)
}

/// In a small window a menu may not fit beside its server. This moves it into the window and off the
/// buttons, but no further than necessary.
pub fn clamp_to_window(menu: &HtmlElement) {
    let size =
        |found: Result<JsValue, JsValue>| found.ok().and_then(|size| size.as_f64()).unwrap_or(f64::MAX);
    let (width, height) = (size(window().inner_width()), size(window().inner_height()));
    let height = top_of_buttons().map_or(height, |top| top.min(height));
    let set = |name: &str, pixels: f64| {
        let set = HtmlElement::style(menu).set_property(name, &format!("{pixels:.0}px"));
        set.expect("these are names of properties");
    };
    set("max-height", height - 2.0 * EDGE_MARGIN);
    let rect = menu.get_bounding_client_rect();
    // If the menu is larger than the window, its top left corner stays visible.
    let inwards = |from: f64, to: f64, room: f64| (room - EDGE_MARGIN - to).min(0.0).max(EDGE_MARGIN - from);
    set("margin-left", inwards(rect.left(), rect.right(), width));
    set("margin-top", inwards(rect.top(), rect.bottom(), height));
}

fn menu_items(menu: &Element) -> Vec<Element> {
    let Ok(found) = menu.query_selector_all("[role=menuitem]") else { return Vec::new() };
    (0..found.length()).filter_map(|nth| found.item(nth)?.dyn_into().ok()).collect()
}

/// Escape and Tab close the menu; the arrows, Home and End move within it. No keys reach the stage,
/// except PageUp and PageDown, which a presenter's clicker needs.
fn on_key(event: &KeyboardEvent, open: RwSignal<Option<ServerId>>, id: ServerId) {
    if ["PageUp", "PageDown"].contains(&event.key().as_str()) {
        return;
    }
    event.stop_propagation();
    let Some(menu) = event.current_target().and_then(|menu| menu.dyn_into::<Element>().ok()) else { return };
    let items = menu_items(&menu);
    let current =
        items.iter().position(|item| document().active_element().as_ref() == Some(item)).unwrap_or(0);
    let next_index = match event.key().as_str() {
        "Escape" | "Tab" => return close_by_key(event, open, id),
        "ArrowDown" => (current + 1) % items.len().max(1),
        "ArrowUp" => (current + items.len().max(1) - 1) % items.len().max(1),
        "Home" => 0,
        "End" => items.len().saturating_sub(1),
        _ => return,
    };
    event.prevent_default();
    items.get(next_index).into_iter().for_each(focus);
}

fn close_by_key(event: &KeyboardEvent, open: RwSignal<Option<ServerId>>, id: ServerId) {
    event.prevent_default();
    close(open, id);
}
