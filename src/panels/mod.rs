//! "Look inside", the tabbed panels below the stage that show the current frame in detail. One panel is
//! open at a time, and the lesson determines the default. Until the user scrolls near them, only the
//! tables for screen readers are there.

pub mod accounts;
mod commit_rule;
pub mod events;
pub mod logs;
pub mod machine_load;
pub mod promises;
mod reply_cache;
pub mod request_timeline;
pub mod servers;

use leptos::prelude::*;

use crate::browser::viewport;
use crate::runtime::ReadOnly;
use crate::store::Store;
use crate::store::types::Panel;
use crate::widgets::{frame_memo, reading_moment};
use accounts::Accounts;
use events::Events;
use logs::Logs;
use machine_load::Machines;
use model::frame::Frame;
use model::lesson::{LessonFocus, LessonId};
use player::host::url_params::Page;
use promises::Promises;
use reply_cache::ReplyCache;
use request_timeline::RequestTimeline;
use servers::Servers;

impl Panel {
    /// The text key of the panel's name.
    const fn key(self) -> &'static str {
        match self {
            Panel::Events => "table.events",
            Panel::Accounts => "table.accounts",
            Panel::Tables => "table.tables",
            Panel::RequestTimeline => "request-timeline.name",
            Panel::Machines => "table.machines",
            Panel::Promises => "table.promises",
        }
    }

    /// The panel that is most relevant to a lesson.
    fn of(lesson: Option<LessonId>) -> Panel {
        let panel = |focus: &LessonFocus| match focus {
            LessonFocus::Accounts => Some(Panel::Accounts),
            LessonFocus::Logs | LessonFocus::Answers => Some(Panel::Tables),
            LessonFocus::UpdateQueue => Some(Panel::RequestTimeline),
            LessonFocus::StageLogs | LessonFocus::Operations => None,
        };
        lesson.and_then(|lesson| lesson.focuses().iter().find_map(panel)).unwrap_or(Panel::Events)
    }

    /// The panels for this page, the most important one first.
    fn all(lesson: Option<LessonId>, has_cluster: bool, has_customers: bool) -> Vec<Panel> {
        if !has_customers {
            return vec![Panel::Events, Panel::Tables];
        }
        if !has_cluster {
            return vec![Panel::Machines, Panel::Events, Panel::Accounts, Panel::Promises];
        }
        let first = Panel::of(lesson);
        let others = [Panel::Events, Panel::Accounts, Panel::Tables, Panel::Promises];
        std::iter::once(first).chain(others.into_iter().filter(|panel| *panel != first)).collect()
    }
}

/// A store whose frame changes less often while the panels are out of sight, so that they cost the picture no time.
fn calm_store(store: Store, is_near: RwSignal<bool>) -> Store {
    let frame = RwSignal::new(store.frame.get_untracked());
    let moment = reading_moment(store);
    Effect::new(move |_| {
        moment.get();
        frame.set(if is_near.get() { store.frame.get() } else { store.frame.get_untracked() });
    });
    Store { frame: ReadOnly::new(frame), ..store }
}

#[component]
pub fn Panels(store: Store) -> impl IntoView {
    let lesson = store.settings.with_value(|settings| settings.lesson);
    let has_cluster = frame_memo(store, Frame::has_cluster);
    let all = Memo::new(move |_| Panel::all(lesson, has_cluster.get(), store.abilities().customers));
    let open = Memo::new(move |_| {
        let chosen = store.panel.get();
        all.with(|all| chosen.filter(|panel| all.contains(panel)).unwrap_or(all[0]))
    });
    let tab = move |panel: Panel| {
        view! {
            <button
                type="button"
                aria-pressed=move || (open.get() == panel).to_string()
                on:click=move |_| store.panel.set(Some(panel))
            >
                {store.text(panel.key())}
            </button>
        }
    };
    let is_near = RwSignal::new(false);
    viewport::when_near("panels", move || is_near.set(true));
    // The lab sheet pushes the panels far down, but scripts find the sandbox's "Events" without scrolling.
    viewport::when_near("things-to-try", move || is_near.set(true));
    let for_tables = calm_store(store, is_near);
    let content = move || match open.get() {
        _ if !is_near.get() => ().into_any(),
        Panel::Events => view! { <Events store/> }.into_any(),
        Panel::Accounts => view! { <Accounts store/> }.into_any(),
        Panel::Tables => ().into_any(),
        Panel::RequestTimeline => view! { <RequestTimeline store/> }.into_any(),
        Panel::Machines => view! { <Machines store/> }.into_any(),
        Panel::Promises => view! { <Promises store/> }.into_any(),
    };
    view! {
        <div class="inside">
            <h2>{store.text("table.inside")}</h2>
            {store.is_full(Page::Home).then(|| view! { <p class="quiet">{store.text("home.real")}</p> })}
            <div class="tabs" role="group" aria-label=store.text("table.inside")>
                <For each=move || all.get() key=|panel| *panel as u8 children=tab/>
            </div>
            {content}
            // Screen readers need these tables in every view, because they cannot read the picture.
            <Show when=move || has_cluster.get()>
                <div class="tables" class:closed=move || open.get() != Panel::Tables>
                    <Servers store=for_tables/>
                    <Logs store=for_tables/>
                    {store.abilities().customers.then(|| view! { <ReplyCache store=for_tables/> })}
                </div>
            </Show>
        </div>
    }
}
