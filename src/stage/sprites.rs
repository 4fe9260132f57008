//! Moves messages without making the browser paint. Each is an `<svg>` of its own, with a paused animation for each
//! axis, and the time of that animation is its position. Writing an attribute or a style would cost twice as much.

use leptos::web_sys::Element;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::widgets::shapes::repaint;
use scene::graphics::shape::Shape;
use scene::paint::moving::{Place, Pose};

/// A sprite's box has this share of the picture's width and height, as `stage.css` says. Its shapes overflow it.
const BOX_SHARE: f64 = 0.1;

/// Each animation takes three seconds, and crosses the picture in the middle one. Percentages refer to the sprite's
/// box, so a resized picture needs no update.
const KEYFRAMES: [Keyframes; 2] = [
    Keyframes::Translate(["-1000%", "2000%"]),
    Keyframes::Transform(["translateY(-1000%)", "translateY(2000%)"]),
];
const CROSSING_MS: f64 = 1_000.0;

/// Up to this many sprites are kept, empty, for the next messages.
const KEPT_MAX: usize = 16;

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum Keyframes {
    Translate([&'static str; 2]),
    Transform([&'static str; 2]),
}

#[derive(Serialize)]
struct Timing {
    duration: f64,
    fill: &'static str,
}

// `web-sys` has `animate` only among its unstable APIs.
#[wasm_bindgen]
extern "C" {
    type Animated;
    type Animation;

    #[wasm_bindgen(method)]
    fn animate(this: &Animated, keyframes: &JsValue, timing: &JsValue) -> Animation;

    #[wasm_bindgen(method)]
    fn pause(this: &Animation);

    #[wasm_bindgen(method)]
    fn cancel(this: &Animation);

    #[wasm_bindgen(method, setter = playbackRate)]
    fn set_playback_rate(this: &Animation, rate: f64);

    #[wasm_bindgen(method, setter = currentTime)]
    fn set_current_time(this: &Animation, ms: f64);
}

pub struct Sprites {
    holder: Element,
    shapes: Vec<Shape>,
    sprites: Vec<Sprite>,
    /// The width and height of the picture, in its units.
    size: (f64, f64),
}

struct Sprite {
    element: Element,
    axes: [Animation; 2],
    pose: Option<Pose>,
}

impl Sprites {
    pub fn new(holder: Element) -> Sprites {
        holder.set_text_content(None);
        Sprites { holder, shapes: Vec::new(), sprites: Vec::new(), size: (0.0, 0.0) }
    }

    pub fn repaint(&mut self, messages: Vec<Shape>, size: (f64, f64)) {
        let kept_poses = if size == self.size { messages.len() } else { 0 };
        self.sprites.iter_mut().skip(kept_poses).for_each(|sprite| sprite.pose = None);
        self.size = size;

        let empty =
            Shape::new("svg").with("viewBox", format!("0 0 {} {}", BOX_SHARE * size.0, BOX_SHARE * size.1));
        let mut shapes: Vec<Shape> =
            messages.into_iter().map(|message| empty.clone().with_children(vec![message])).collect();
        shapes.resize(shapes.len().max(self.shapes.len().min(KEPT_MAX)), empty);
        repaint(&self.holder, &mut self.shapes, shapes);

        self.sprites.truncate(self.shapes.len());
        let added =
            (self.sprites.len()..self.shapes.len()).filter_map(|nth| self.holder.children().item(nth as u32));
        self.sprites.extend(added.map(Sprite::new));
    }

    pub fn pose(&mut self, poses: Vec<Pose>) {
        for (sprite, pose) in self.sprites.iter_mut().zip(poses) {
            sprite.set_pose(pose, self.size);
        }
    }
}

impl Sprite {
    fn new(element: Element) -> Sprite {
        let timing = to_js(&Timing { duration: 3.0 * CROSSING_MS, fill: "both" });
        let axes = KEYFRAMES
            .each_ref()
            .map(|keyframes| element.unchecked_ref::<Animated>().animate(&to_js(keyframes), &timing));
        for axis in &axes {
            axis.pause();
            // Otherwise a tool that finishes all animations for a screenshot would move the message out of the picture.
            axis.set_playback_rate(0.0);
        }
        Sprite { element, axes, pose: None }
    }

    fn set_pose(&mut self, pose: Pose, (width, height): (f64, f64)) {
        let shown = self.pose.as_ref();
        if shown.is_none_or(|shown| shown.class != pose.class)
            && let Some(message) = self.element.first_element_child()
        {
            message.set_attribute("class", &pose.class).expect("the name is valid");
        }
        if shown.is_none_or(|shown| shown.place != pose.place)
            && let Place::At { x, y } = pose.place
        {
            let shares = [f64::from(x) / 10.0 / width, f64::from(y) / 10.0 / height];
            for (axis, share) in self.axes.iter().zip(shares) {
                axis.set_current_time((1.0 + share) * CROSSING_MS);
            }
        }
        self.pose = Some(pose);
    }
}

/// The document keeps a paused animation alive.
impl Drop for Sprite {
    fn drop(&mut self) {
        self.axes.iter().for_each(Animation::cancel);
    }
}

fn to_js(value: &impl Serialize) -> JsValue {
    serde_wasm_bindgen::to_value(value).expect("it has only texts and numbers")
}
