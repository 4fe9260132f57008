//! The mouse and the keyboard in the list of messages. Time waits while either is on a row.

use std::time::Duration;

use leptos::prelude::*;
use leptos::task::{spawn_local, tick};
use leptos::web_sys::{Element, FocusEvent, KeyboardEvent, PointerEvent};

use crate::store::Store;
use crate::store::types::Aim;
use crate::widgets::around_target;
use crate::widgets::focus::{elements, focus, is_focus_lost, move_among};
use scene::sandbox::queue::{Fate, Queue, RowId};

/// A mouse that has not moved for this long is only lying there, and time goes on.
const MOUSE_RESTS: Duration = Duration::from_secs(3);

const ROWS: &str = ".queue li:not(.dropped)";

#[derive(Clone, Copy)]
pub struct QueueInput {
    pointed: RwSignal<Option<Aim>>,
    rest_timer: StoredValue<Option<TimeoutHandle>>,
    focused: RwSignal<Option<Aim>>,
    /// The position of the row that had the focus last, among those that are not dropped.
    position: RwSignal<usize>,
    /// The Tab key reaches only this row.
    pub tab_stop: Memo<Option<RowId>>,
}

impl QueueInput {
    pub fn new(store: Store, queue: Memo<Queue>) -> QueueInput {
        let position = RwSignal::new(0);
        let tab_stop = Memo::new(move |_| {
            let queue = queue.read();
            let row =
                queue.rows.iter().filter(|row| row.fate != Fate::Dropped).take(position.get() + 1).last();
            row.filter(|_| store.selected.read().is_none()).map(|row| row.row_id)
        });
        let input = QueueInput {
            pointed: RwSignal::new(None),
            rest_timer: StoredValue::new(None),
            focused: RwSignal::new(None),
            position,
            tab_stop,
        };
        let aim = Memo::new(move |_| input.pointed.get().or(input.focused.get()));
        Effect::new(move |_| store.aim.set(aim.get()));
        on_cleanup(move || store.aim.set(None));
        Effect::new(move |_| {
            queue.track();
            if store.selected.read().is_some() {
                input.focused.set(None);
            } else if input.focused.get_untracked().is_some() {
                spawn_local(refocus());
            }
        });
        input
    }

    /// A row that appears under the mouse also causes an event, but without any movement.
    pub fn point(self, event: &PointerEvent) {
        if event.type_() == "pointermove" && event.movement_x() == 0 && event.movement_y() == 0 {
            return;
        }
        let Some(row) = around_target(event, "li") else { return };
        self.pointed.set(Some(aim_at(&row)));
        // Whoever has dropped a message is choosing the next one, and gets longer.
        let patience = if elements(".queue .dropped").is_empty() && event.buttons() == 0 {
            MOUSE_RESTS
        } else {
            2 * MOUSE_RESTS
        };
        let timer = set_timeout_with_handle(move || self.stop_pointing(), patience).ok();
        std::mem::replace(&mut *self.rest_timer.write_value(), timer).inspect(|earlier| earlier.clear());
    }

    pub fn stop_pointing(self) {
        self.pointed.try_set(None);
    }

    /// A click also gives the focus, but no visible one.
    pub fn focus_in(self, event: &FocusEvent) {
        let row = around_target(event, "li:has(:focus-visible)");
        self.position.set(elements(ROWS).iter().position(|other| Some(other) == row.as_ref()).unwrap_or(0));
        self.focused.set(row.as_ref().map(aim_at));
    }

    /// If its row has disappeared, the focus has not left the list: `refocus` hands it on.
    pub fn focus_out(self, event: &FocusEvent) {
        let button = around_target(event, "button");
        spawn_local(async move {
            tick().await;
            let has_left = button.is_some_and(|it| it.is_connected()) && elements(".queue :focus").is_empty();
            if has_left || !document().has_focus().unwrap_or_default() {
                self.focused.try_set(None);
            }
        });
    }

    pub fn on_key(self, store: Store, event: &KeyboardEvent) {
        if event.key() == "Escape" && store.selected.get_untracked().is_none() {
            event.prevent_default();
            return around_target(event, ".stage").iter().for_each(focus);
        }
        // Rows come and go around the focus. From the list's one stop, the Tab key always leaves it.
        if event.key() == "Tab" {
            return elements(".queue [tabindex='0']").iter().for_each(focus);
        }
        // A line of chips has no further buttons, so there all four arrows choose a row.
        let mut buttons = elements(".queue li:focus-within button");
        buttons.retain(|button| button.client_width() > 0);
        move_among(&elements(ROWS), event, &["ArrowUp"], &["ArrowDown"]);
        move_among(
            &if buttons.len() == 1 { elements(ROWS) } else { buttons },
            event,
            &["ArrowLeft"],
            &["ArrowRight"],
        );
    }
}

fn aim_at(row: &Element) -> Aim {
    Aim { message: row.get_attribute("data-message").and_then(|id| id.parse().ok()) }
}

/// Gives a lost focus to the next row, or else to the list.
async fn refocus() {
    tick().await;
    if is_focus_lost() {
        elements(".queue ul, .queue [tabindex='0']").last().into_iter().for_each(focus);
    }
}
