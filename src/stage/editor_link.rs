//! The "Now write it" link, shown as a server's thought bubble at the end of a lesson. It opens the
//! editor at the function that the lesson is about. Embedded pages omit it.

use leptos::prelude::*;

use crate::browser::page_config::is_embedded;
use crate::store::Store;
use crate::widgets::frame_memo;
use scene::editor::tasks::Task;
use scene::editor::thought_bubble::editor_link;
use scene::graphics::geometry::Point;
use scene::graphics::shape::Shape;
use scene::stage::layout::Layout;

/// The position of the link, and the dots that connect it to the server.
pub type LinkBubble = Memo<Option<(Point, Vec<Shape>)>>;

pub fn bubble(store: Store, layout: Memo<Layout>) -> LinkBubble {
    let has_ended = frame_memo(store, |frame| {
        let ended = frame.game.as_ref().filter(|game| game.ending.is_some() && game.moves.is_empty());
        ended.is_some_and(|game| Task::for_lesson(game.lesson).is_some())
    });
    Memo::new(move |_| {
        if is_embedded() || has_ended.get() != Some(true) {
            return None;
        }
        layout.with(|layout| store.frame.with(|frame| editor_link(frame.as_ref()?, layout)))
    })
}

/// Links to the editor task for this lesson's rule.
#[component]
pub fn EditorLink(store: Store, bubble: LinkBubble, layout: Memo<Layout>) -> impl IntoView {
    let task = move || Task::for_lesson(store.lesson.get()?);
    let position = Memo::new(move |_| {
        let at = bubble.with(|bubble| bubble.as_ref().map(|(at, _)| *at))?;
        layout.with(|layout| Some((100.0 * at.x / layout.width, 100.0 * at.y / layout.height)))
    });
    move || {
        position.get().zip(task()).map(|((x, y), task)| {
            let href = format!("../write/#{}", task.name());
            view! {
                <a class="now-write" href=href style:left=format!("{x}%") style:top=format!("{y}%")>
                    {store.text("lesson.write")}
                </a>
            }
        })
    }
}
