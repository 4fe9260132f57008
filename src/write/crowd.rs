//! Visualizes the editor's hunt by drawing one customer per simulated run. They stand in rows up to the
//! horizon, with the latest in front. There can be thousands, so they are drawn on a canvas from two
//! sprites.

use leptos::html::{Canvas, Div};
use leptos::prelude::*;
use leptos::web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::{Desk, Outcome};
use crate::disaster::hunter::Search;
use crate::share::picture;
use crate::stage::Drawn;
use model::ids::ClientId;
use model::shop::Item;
use model::wire::Hunted;
use scene::Point;
use scene::crowd::places;
use scene::customer::{Mood, face};
use scene::goods::goods;
use scene::shape::Shape;

/// The shapes of a customer, with or without a sword, in a box of `SIZE`.
fn person(mood: Mood, has_sword: bool) -> Vec<Shape> {
    let sword = has_sword.then(|| goods(Item::LegendarySword, Point::new(122.0, 66.0), 48.0));
    sword.into_iter().chain([face(ClientId::of_customer(1), mood, 1.0)]).collect()
}

const SIZE: (u32, u32) = (150, 116);

#[component]
pub fn Crowd(desk: Desk) -> impl IntoView {
    let (canvas, models) = (NodeRef::<Canvas>::new(), NodeRef::<Div>::new());
    let search = desk.store.hunter.with_value(|hunter| hunter.search);
    let pictures = StoredValue::new_local(Vec::<HtmlImageElement>::new());
    let hunted = Memo::new(move |_| match search.get() {
        Search::Running(hunted) | Search::Ended(hunted) | Search::Stopped(hunted) => hunted,
        Search::Idle => Hunted::default(),
    });
    let held = move || desk.outcome.with(|outcome| matches!(outcome, Outcome::Held(_)));
    // The component may be unmounted before the sprites have loaded, hence the `try_` calls.
    let draw = move || {
        let Some(canvas) = canvas.try_get_untracked().flatten() else { return };
        pictures
            .try_with_value(|pictures| hunted.try_with_untracked(|hunted| draw(&canvas, pictures, hunted)));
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
        let (fine, has_ended) = hunted.with(|hunted| (hunted.fine, hunted.disaster.is_some()));
        let drawn = drawn.unwrap_or(0);
        if fine <= drawn + drawn / 10 && fine != drawn && !has_ended && !held() {
            return drawn;
        }
        draw();
        fine
    });
    let is_caught = move || hunted.with(|hunted| hunted.disaster.is_some());
    let first = move || {
        let mood = if is_caught() { Mood::Shocked } else { Mood::Happy };
        (is_caught() || held()).then(|| view! { <Drawn size=SIZE shapes=person(mood, !is_caught())/> })
    };
    // Show the code that passed, with the chosen snippet highlighted.
    let code = move || {
        held().then(|| {
            let body = desk.body.get();
            let (piece, begin) = desk.task.get_untracked().piece(&body).unwrap_or_default();
            let (before, after) = (body[..begin].to_string(), body[begin + piece.len()..].to_string());
            view! { <code translate="no">{before}<mark>{piece.to_string()}</mark>{after}</code> }
        })
    };
    let is_calm = desk.store.settings.with_value(|settings| settings.reduced_motion);
    view! {
        <div class="crowd" on:click=move |_| desk.hurry()>
            <div class="models" node_ref=models aria-hidden="true">
                <Drawn size=SIZE shapes=person(Mood::Happy, true)/>
                <Drawn size=SIZE shapes=person(Mood::Calm, false)/>
            </div>
            // With reduced motion, omit the crowd. The heading still shows the number of runs.
            {(!is_calm).then(|| view! { <canvas node_ref=canvas aria-hidden="true"></canvas> })}
            <div class="first">{first}</div>
            {code}
        </div>
    }
}

/// Converts an SVG element into an image that can be drawn on the canvas.
async fn drawn(svg: &Element) -> Option<HtmlImageElement> {
    let (text, _) = picture::alone(svg)?;
    let image = HtmlImageElement::new().ok()?;
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{}", js_sys::encode_uri_component(&text)));
    JsFuture::from(image.decode()).await.ok()?;
    Some(image)
}

fn draw(canvas: &HtmlCanvasElement, pictures: &[HtmlImageElement], hunted: &Hunted) {
    let [with_sword, without] = pictures else { return };
    let fine = window().device_pixel_ratio().min(2.0);
    let (width, height) = (f64::from(canvas.client_width()), f64::from(canvas.client_height()));
    canvas.set_width((width * fine) as u32);
    canvas.set_height((height * fine) as u32);
    let Ok(Some(context)) = canvas.get_context("2d") else { return };
    let context: CanvasRenderingContext2d = context.unchecked_into();
    let _ = context.scale(fine, fine);
    // Draw from back to front, so that nearer figures cover the others. The foremost figure is a
    // separate element above the canvas.
    for (nth, place) in places(width, height, hunted.fine).into_iter().rev() {
        let run = hunted.fine - 1 - nth;
        let picture = if hunted.has_sword(run) { with_sword } else { without };
        let (wide, high) = (f64::from(SIZE.0) * place.scale, f64::from(SIZE.1) * place.scale);
        let _ = context
            .draw_image_with_html_image_element_and_dw_and_dh(picture, place.at.x, place.at.y, wide, high);
    }
}
