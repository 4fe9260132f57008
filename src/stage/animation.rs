//! Animates the timers and messages of a picture. The player moves them on every animation frame, so they are
//! kept outside the reactive graph, and only the attributes that have changed are written.

use std::collections::VecDeque;

use leptos::prelude::*;
use leptos::svg;

use crate::browser::real_ms;
use crate::store::Store;
use crate::widgets::shapes::repaint;
use model::time::Time;
use scene::Scene;
use scene::cluster::motion::Moment;
use scene::graphics::shape::Shape;
use scene::paint::moving;
use scene::paint::moving::{Pose, Setting};

/// A press is aimed at what was on the screen up to this many milliseconds ago.
const REACTION_MS: f64 = 350.0;

/// What the picture shows, and has just shown.
pub struct Drawn {
    pub moment: Moment,
    /// The real time at which each earlier simulated time has left the screen.
    recent: VecDeque<(f64, Time)>,
}

impl Drawn {
    fn show(&mut self, now: Time) {
        let real_ms = real_ms();
        self.recent.retain(|(ms, _)| real_ms - ms <= REACTION_MS);
        self.recent.push_back((real_ms, std::mem::replace(&mut self.moment.now, now)));
    }

    /// The earliest time that a press may be aimed at.
    pub fn aimed_at(&self) -> Time {
        let real_ms = real_ms();
        self.recent.iter().find(|(ms, _)| real_ms - ms <= REACTION_MS).map_or(self.moment.now, |(_, at)| *at)
    }
}

/// Keeps `layer` in step with the scene and with the player.
pub fn animate(store: Store, scene: Memo<Scene>, layer: NodeRef<svg::G>) -> StoredValue<Drawn> {
    let now = store.frame.read_untracked().at;
    let reduced_motion = store.settings.with_value(|settings| settings.reduced_motion);
    let drawn = StoredValue::new(Drawn { moment: Moment { now, reduced_motion }, recent: VecDeque::new() });
    let poses = StoredValue::new(Vec::<Pose>::new());
    let draw = move |now: Time| {
        drawn.write_value().show(now);
        let Some(children) = layer.get_untracked().map(|layer| layer.children()) else { return };
        let new: Vec<Pose> = moving::poses(&scene.read_untracked(), Moment { now, reduced_motion }).collect();
        poses.update_value(|old| {
            for (nth, pose) in new.iter().enumerate().filter(|(nth, pose)| old.get(*nth) != Some(pose)) {
                let Some(element) = children.item(nth as u32) else { continue };
                // These fail only for an invalid name.
                if old.get(nth).is_none_or(|old| old.class != pose.class) {
                    let _ = element.set_attribute("class", &pose.class);
                }
                match pose.place.setting() {
                    Setting::Attribute(name, value) => drop(element.set_attribute(name, &value)),
                    Setting::Text(text) => element.set_text_content(Some(&text)),
                }
            }
            *old = new;
        });
    };
    store.set_animator(Callback::new(draw));
    Effect::new(move |shown: Option<Vec<Shape>>| {
        let mut shown = shown.unwrap_or_default();
        let shapes = moving::shapes(&scene.read(), &store.words());
        if let Some(layer) = layer.get() {
            // An element that changes its kind is replaced, and has lost its pose.
            let kept = shown.iter().zip(&shapes).take_while(|(old, new)| old.tag == new.tag).count();
            poses.update_value(|poses| poses.truncate(kept));
            repaint(&layer, &mut shown, shapes);
            draw(drawn.with_value(|drawn| drawn.moment.now));
        }
        shown
    });
    drawn
}
