//! Describes the timeline's selected event, and lists its possible causes and effects.

use leptos::portal::Portal;
use leptos::prelude::*;
use leptos::web_sys::Element;

use crate::store::Store;
use crate::widgets::Icon;
use crate::widgets::focus::focus_on;
use model::frame::Line;
use model::words::plain;
use player::Action;
use scene::text::labels::{self, args};
use scene::timeline::{Diagram, Related};

/// The lists of causes and effects name at most this many events, the closest ones.
const MAX_LISTED: usize = 100;

fn timed_text(store: Store, line: &Line) -> String {
    let time = labels::moment(line.at, store.frame.with_untracked(|frame| frame.clock()), &store.words());
    format!("{time} {}", store.fill(&line.text, &line.args))
}

/// The selected event, or else a hint.
pub fn sentence(store: Store, picture: Memo<Option<Diagram>>) -> String {
    let selected = picture.with(|picture| Some(timed_text(store, picture.as_ref()?.selected()?)));
    selected.unwrap_or_else(|| store.text("history.hint"))
}

/// Stands below the lines of the episode. Where there are none, as beside a recording, it stays with the picture.
#[component]
pub fn EventDetails(
    store: Store,
    picture: Memo<Option<Diagram>>,
    selected: RwSignal<Option<usize>>,
) -> impl IntoView {
    move || match store.event_place.get().filter(|_| store.shows_episode()) {
        Some(place) => {
            view! { <Portal mount=Element::from(place)>{details(store, picture, selected)}</Portal> }
                .into_any()
        }
        None => details(store, picture, selected),
    }
}

fn details(store: Store, picture: Memo<Option<Diagram>>, selected: RwSignal<Option<usize>>) -> AnyView {
    let event_number = Memo::new(move |_| Some(picture.read().as_ref()?.selected()?.event_number));
    let heard = move || picture.read().as_ref()?.describe_trigger(&store.words());
    let lists = Memo::new(move |_| {
        let picture = picture.read();
        let Related { causes, effects } =
            picture.as_ref().map(Diagram::causes_and_effects).unwrap_or_default();
        let list = |key: &str, count: usize, events: &[(usize, &Line)]| {
            let events: Vec<_> = events.iter().map(|(step, line)| (*step, timed_text(store, line))).collect();
            (store.fill(key, &args([("count", plain(count))])), events)
        };
        [
            list("history.causes", causes.len(), &causes[causes.len().saturating_sub(MAX_LISTED)..]),
            list("history.effects", effects.len(), &effects[..effects.len().min(MAX_LISTED)]),
        ]
    });
    let list = move |(name, events): (String, Vec<(usize, String)>)| {
        let event = |(step, text)| view! { <li><button type="button" on:click=move |_| selected.set(Some(step)) prop:textContent=text></button></li> };
        view! { <b prop:textContent=name></b><ul>{events.into_iter().map(event).collect_view()}</ul> }
    };
    let go =
        move |_| event_number.get().into_iter().for_each(|number| store.dispatch(Action::GoToEvent(number)));
    let close = move |_| {
        focus_on(".picture.long .lanes");
        selected.set(None);
    };
    view! {
        <div class="told" class:has-event=move || event_number.get().is_some()>
            <p id="told-step" prop:textContent=move || sentence(store, picture)></p>
            <Show when=move || event_number.get().is_some()>
                <p class="quiet">{store.text("history.legend")}</p>
                <button type="button" on:click=go>{store.text("history.go")}</button>
                <button type="button" class="close" aria-label=store.text("share.close") on:click=close><Icon name="close"/></button>
                <details>
                    <summary>{store.text("history.relations")}</summary>
                    <p prop:textContent=heard></p>
                    {move || lists.get().map(list)}
                </details>
            </Show>
        </div>
    }
    .into_any()
}
