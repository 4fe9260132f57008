//! The bar above the editor. It names the current task, shows the progress, and opens the task list or
//! the reference in a side panel.

use leptos::prelude::*;

use super::EditorState;
use super::reference::Reference;
use crate::widgets::Icon;
use crate::widgets::concept::ConceptLabel;
use crate::widgets::focus::focus;
use model::words::plain;
use player::editor::Input;
use scene::editor::tasks::Task;
use scene::text::concepts::Concept;
use scene::text::labels::args;

/// A panel that covers a part of the editor. It is not modal, so users can type while they read it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum SidePanel {
    Tasks,
    Reference,
}

impl SidePanel {
    const fn button_id(self) -> &'static str {
        match self {
            SidePanel::Tasks => "open-tasks",
            SidePanel::Reference => "open-reference",
        }
    }

    /// Closes the open panel, and returns the focus to its button.
    pub fn close(open: RwSignal<Option<SidePanel>>) {
        let button = open.get_untracked().and_then(|panel| document().get_element_by_id(panel.button_id()));
        button.iter().for_each(focus);
        open.set(None);
    }
}

#[component]
pub fn TaskBar(editor: EditorState, open: RwSignal<Option<SidePanel>>) -> impl IntoView {
    let store = editor.store;
    let passed = editor.watch(|it| Vec::from_iter(it.tasks().into_iter().map(|task| it.has_passed(task))));
    let position = move || {
        let (nth, of) = (task_number(editor), editor.tasks().len());
        store.fill("write.position", &args([("nth", plain(nth)), ("of", plain(of))]))
    };
    let progress = move || {
        let (count, of) =
            passed.with(|passed| (passed.iter().filter(|passed| **passed).count(), passed.len()));
        store.fill("write.progress", &args([("passed", plain(count)), ("of", plain(of))]))
    };
    let segments = move || {
        let current = task_number(editor);
        let segment = |(nth, passed): (usize, bool)| view! { <i class:passed=passed class:current={nth == current}></i> };
        (1..).zip(passed.get()).map(segment).collect_view()
    };
    let concept = move || {
        let concept = Concept::of_decision(editor.task.get().decision);
        view! { <ConceptLabel store concept/> }
    };
    let toggle = move |panel| move |_| open.update(|open| *open = (*open != Some(panel)).then_some(panel));
    let is_open = move |panel| move || (open.get() == Some(panel)).to_string();
    let panel = move || {
        let (title, content) = match open.get()? {
            SidePanel::Tasks => ("write.tasks", view! { <TaskList editor passed open/> }.into_any()),
            SidePanel::Reference => ("write.reference.open", view! { <Reference editor/> }.into_any()),
        };
        Some(view! {
            <section class="side-panel" aria-label=store.text(title)>
                <button type="button" class="press" aria-label=store.text("write.close") on:click=move |_| SidePanel::close(open)>
                    <Icon name="close"/>
                </button>
                {content}
            </section>
        })
    };
    view! {
        <div class="task-bar">
            <button type="button" id=SidePanel::Tasks.button_id() aria-expanded=is_open(SidePanel::Tasks) on:click=toggle(SidePanel::Tasks)>
                <span prop:textContent=position></span><Icon name="chevron"/>
            </button>
            <p class="task-name">{concept}</p>
            <span class="task-progress" role="img" aria-label=progress title=progress>{segments}</span>
            <button type="button" id=SidePanel::Reference.button_id() aria-expanded=is_open(SidePanel::Reference) on:click=toggle(SidePanel::Reference)>
                <span class="long-label">{store.text("write.reference.open")}</span>
                <span class="short-label">{store.text("write.reference.open-short")}</span>
            </button>
        </div>
        {panel}
    }
}

/// The one-based number of the current task.
fn task_number(editor: EditorState) -> usize {
    let current = editor.task.get().decision;
    editor.tasks().iter().position(|task| task.decision == current).map_or(1, |index| index + 1)
}

/// Every task of this page, in any of which the user may continue.
#[component]
fn TaskList(
    editor: EditorState,
    passed: Memo<Vec<bool>>,
    open: RwSignal<Option<SidePanel>>,
) -> impl IntoView {
    let store = editor.store;
    let item = move |(task, has_passed): (&'static Task, bool)| {
        let name = Concept::of_decision(task.decision).name(&store.words());
        let is_current = editor.task.get().decision == task.decision;
        let press = move |_| {
            SidePanel::close(open);
            editor.input(Input::ChooseTask(task.decision));
        };
        view! {
            <li class:passed=has_passed>
                <button type="button" aria-current=is_current.then_some("step") on:click=press>
                    <b>{name}</b>
                    <span>{store.text(&format!("write.about.{}", task.name()))}</span>
                    {has_passed.then(|| view! { <i class="unseen">{store.text("write.task-passed")}</i> })}
                </button>
            </li>
        }
    };
    view! {
        <h2>{store.text("write.tasks")}</h2>
        <ol class="task-list">{move || editor.tasks().into_iter().zip(passed.get()).map(item).collect_view()}</ol>
    }
}
