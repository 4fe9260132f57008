//! The slider of a move that takes a number. The button beside it submits the value.

use leptos::prelude::*;

use super::game_texts::game_text;
use crate::store::Store;
use model::frame::{Frame, Slider};
use model::words::plain;
use player::lesson_buttons::number_in_picture;
use scene::story_view::lesson_pictures::rows::servers_with_purchases;
use scene::text::labels::args;

#[component]
pub fn MoveSlider(store: Store, slider: Slider) -> impl IntoView {
    let values = slider.values;
    let label = untrack(|| game_text(store, "slider"));
    store.slider_value.set(values[values.len() / 2]);
    let last = values.len() - 1;
    let values = StoredValue::new(values);
    let nth = move || {
        let now = store.slider_value.get();
        values
            .with_value(|values| values.iter().position(|position| *position >= now))
            .unwrap_or(0)
            .to_string()
    };
    let drag = move |nth: String| {
        store.slider_value.set(values.with_value(|values| values[nth.parse().unwrap_or(0)]));
    };
    let value_text = Memo::new(move |_| {
        let position = store.slider_value.get();
        let describe = |frame: &Frame| {
            let (have, of) = (servers_with_purchases(frame, position as usize), frame.servers.len());
            let args = args([
                ("count", plain(number_in_picture(frame, store.situation.get(), position))),
                ("have", plain(have)),
                ("of", plain(of)),
            ]);
            Some(store.fill(&frame.game.as_ref()?.text_key("place"), &args))
        };
        store.frame.with(describe).unwrap_or_default()
    });
    view! {
        <label class="slide">
            <span class="unseen">{label}</span>
            <input
                id="slider"
                type="range"
                min="0"
                max=last.to_string()
                prop:value=nth
                aria-valuetext=value_text
                on:input:target=move |event| drag(event.target().value())
            />
            <output aria-hidden="true" prop:textContent=value_text></output>
        </label>
    }
}
