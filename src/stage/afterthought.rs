//! The "Now write it" link, shown as a server's thought bubble at the end of a lesson. It opens the
//! editor at the function that the lesson is about. Embedded pages omit it.

use leptos::prelude::*;

use crate::controls::parts::seen;
use crate::settings::is_embedded;
use crate::state::Store;
use scene::shape::Shape;
use scene::tasks::Task;
use scene::thinker::afterthought;
use scene::{Layout, Point};

/// The position of the link, and the dots that connect it to the server.
pub type Thought = Memo<Option<(Point, Vec<Shape>)>>;

pub fn thought(store: Store, layout: Memo<Layout>) -> Thought {
    let has_ended = seen(store, |frame| {
        let ended = frame.game.as_ref().filter(|game| game.ending.is_some() && game.moves.is_empty());
        ended.is_some_and(|game| Task::about(game.lesson).is_some())
    });
    Memo::new(move |_| {
        if is_embedded() || has_ended.get() != Some(true) {
            return None;
        }
        layout.with(|layout| store.frame.with(|frame| afterthought(frame.as_ref()?, layout)))
    })
}

/// Links to the editor task for this lesson's rule.
#[component]
pub fn Afterthought(store: Store, thought: Thought, layout: Memo<Layout>) -> impl IntoView {
    let task = move || Task::about(store.lesson.get()?);
    let place = Memo::new(move |_| {
        let at = thought.with(|thought| thought.as_ref().map(|(at, _)| *at))?;
        layout.with(|layout| Some((100.0 * at.x / layout.width, 100.0 * at.y / layout.height)))
    });
    move || {
        place.get().zip(task()).map(|((x, y), task)| {
            let href = format!("../write/#{}", task.name());
            view! {
                <a class="now-write" href=href style:left=format!("{x}%") style:top=format!("{y}%")>
                    {store.text("lesson.write")}
                </a>
            }
        })
    }
}
