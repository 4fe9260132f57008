//! Visualizes the editor's hunt by drawing one customer per simulated run. They stand in rows up to the
//! horizon, with the latest in front. There can be thousands, so they are drawn on a canvas from two
//! sprites.

use leptos::html::{Canvas, Div};
use leptos::prelude::*;
use leptos::web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::{EditorState, Outcome};
use crate::browser::image_export;
use crate::store::hunt::HuntState;
use crate::widgets::shapes::StaticPicture;
use model::ids::ClientId;
use model::shop::Item;
use model::wire::HuntStatus;
use player::editor::Input;
use scene::cluster::customer::face;
use scene::editor::run_crowd::placements;
use scene::graphics::geometry::Point;
use scene::graphics::items::draw_item;
use scene::graphics::shape::Shape;
use scene::queries::Mood;

/// The shapes of a customer, with or without a sword, in a box of `SIZE`.
fn person(mood: Mood, has_sword: bool) -> Vec<Shape> {
    let sword = has_sword.then(|| draw_item(Item::LegendarySword, Point::new(122.0, 66.0), 48.0));
    sword.into_iter().chain([face(ClientId::of_customer(1), mood, 1.0)]).collect()
}

const SIZE: (u32, u32) = (150, 116);

#[component]
pub fn RunCrowd(editor: EditorState) -> impl IntoView {
    let (canvas, models) = (NodeRef::<Canvas>::new(), NodeRef::<Div>::new());
    let hunt_state = editor.store.hunt_client.with_value(|client| client.state);
    let pictures = StoredValue::new_local(Vec::<HtmlImageElement>::new());
    let status = Memo::new(move |_| match hunt_state.get() {
        HuntState::Running(status) | HuntState::Ended(status) | HuntState::Stopped(status) => status,
        HuntState::Idle => HuntStatus::default(),
    });
    let has_passed = move || editor.outcome.with(|outcome| matches!(outcome, Outcome::Passed(_)));
    // The component may be unmounted before the sprites have loaded, hence the `try_` calls.
    let draw = move || {
        let Some(canvas) = canvas.try_get_untracked().flatten() else { return };
        pictures
            .try_with_value(|pictures| status.try_with_untracked(|status| draw(&canvas, pictures, status)));
    };
    Effect::new(move |_| {
        let Some(models) = models.get() else { return };
        spawn_local(async move {
            let svgs = models.children();
            for svg in (0..svgs.length()).filter_map(|nth| svgs.item(nth)) {
                if let Some(picture) = drawn(&svg).await {
                    pictures.try_update_value(|pictures| pictures.push(picture));
                }
            }
            draw();
        });
    });
    // Drawing competes with the hunt for CPU time, so redraw only when the crowd has grown by a tenth or
    // the hunt ends.
    Effect::new(move |drawn: Option<u32>| {
        let (passed, has_ended) = status.with(|status| (status.passed, status.counterexample.is_some()));
        let drawn = drawn.unwrap_or(0);
        if passed <= drawn + drawn / 10 && passed != drawn && !has_ended && !has_passed() {
            return drawn;
        }
        draw();
        passed
    });
    let has_counterexample = move || status.with(|status| status.counterexample.is_some());
    let first = move || {
        let mood = if has_counterexample() { Mood::Shocked } else { Mood::Happy };
        (has_counterexample() || has_passed())
            .then(|| view! { <StaticPicture size=SIZE shapes=person(mood, !has_counterexample())/> })
    };
    // Show the code that passed, with the chosen snippet highlighted.
    let code = move || {
        has_passed().then(|| {
            let body = editor.body.get();
            let (snippet, begin) = editor.task.get_untracked().snippet(&body).unwrap_or_default();
            let (before, after) = (body[..begin].to_string(), body[begin + snippet.len()..].to_string());
            view! { <code translate="no">{before}<mark>{snippet.to_string()}</mark>{after}</code> }
        })
    };
    let reduced_motion = editor.store.settings.with_value(|settings| settings.reduced_motion);
    view! {
        <div class="crowd" on:click=move |_| editor.input(Input::OpenFound)>
            <div class="models" node_ref=models aria-hidden="true">
                <StaticPicture size=SIZE shapes=person(Mood::Happy, true)/>
                <StaticPicture size=SIZE shapes=person(Mood::Calm, false)/>
            </div>
            // With reduced motion, omit the crowd. The heading still shows the number of runs.
            {(!reduced_motion).then(|| view! { <canvas node_ref=canvas aria-hidden="true"></canvas> })}
            <div class="first">{first}</div>
            {code}
        </div>
    }
}

/// Converts an SVG element into an image that can be drawn on the canvas.
async fn drawn(svg: &Element) -> Option<HtmlImageElement> {
    let (text, _) = image_export::export_svg(svg)?;
    let image = HtmlImageElement::new().ok()?;
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{}", js_sys::encode_uri_component(&text)));
    JsFuture::from(image.decode()).await.ok()?;
    Some(image)
}

fn draw(canvas: &HtmlCanvasElement, pictures: &[HtmlImageElement], status: &HuntStatus) {
    let [with_sword, without] = pictures else { return };
    let pixel_ratio = window().device_pixel_ratio().min(2.0);
    let (width, height) = (f64::from(canvas.client_width()), f64::from(canvas.client_height()));
    canvas.set_width((width * pixel_ratio) as u32);
    canvas.set_height((height * pixel_ratio) as u32);
    let Ok(Some(context)) = canvas.get_context("2d") else { return };
    let context: CanvasRenderingContext2d = context.unchecked_into();
    let _ = context.scale(pixel_ratio, pixel_ratio);
    // Draw from back to front, so that nearer figures cover the others. The foremost figure is a
    // separate element above the canvas.
    for (nth, position) in placements(width, height, status.passed).into_iter().rev() {
        let run = status.passed - 1 - nth;
        let picture = if status.has_sword(run) { with_sword } else { without };
        let (wide, high) = (f64::from(SIZE.0) * position.scale, f64::from(SIZE.1) * position.scale);
        let _ = context.draw_image_with_html_image_element_and_dw_and_dh(
            picture,
            position.at.x,
            position.at.y,
            wide,
            high,
        );
    }
}
