//! Animates the timers and messages of a picture. The player moves them on every animation frame, so they are
//! kept outside the reactive graph, and only the attributes that have changed are written.

use leptos::prelude::*;
use leptos::svg;

use crate::store::Store;
use crate::widgets::shapes::repaint;
use model::time::Time;
use scene::Scene;
use scene::cluster::motion::{self, Moment, Pose};
use scene::graphics::shape::Shape;

/// Keeps `layer` in step with the scene and with the player. Returns the moment that is drawn.
pub fn animate(store: Store, scene: Memo<Option<Scene>>, layer: NodeRef<svg::G>) -> StoredValue<Moment> {
    let now = store.frame.with_untracked(|frame| frame.as_ref().map_or(Time::ZERO, |frame| frame.at));
    let reduced_motion = store.settings.with_value(|settings| settings.reduced_motion);
    let (moment, poses) =
        (StoredValue::new(Moment { now, reduced_motion }), StoredValue::new(Vec::<Pose>::new()));
    let draw = move |now: Time| {
        moment.set_value(Moment { now, reduced_motion });
        let Some(children) = layer.get_untracked().map(|layer| layer.children()) else { return };
        let new: Vec<Pose> = scene.with_untracked(|scene| {
            scene.iter().flat_map(|scene| motion::poses(scene, moment.get_value())).collect()
        });
        poses.update_value(|old| {
            for (nth, pose) in new.iter().enumerate().filter(|(nth, pose)| old.get(*nth) != Some(pose)) {
                let Some(element) = children.item(nth as u32) else { continue };
                // These fail only for an invalid name.
                if old.get(nth).is_none_or(|old| old.class != pose.class) {
                    let _ = element.set_attribute("class", &pose.class);
                }
                let (name, value) = pose.place.attribute();
                let _ = element.set_attribute(name, &value);
            }
            *old = new;
        });
    };
    store.set_animator(Callback::new(draw));
    Effect::new(move |shown: Option<Vec<Shape>>| {
        let mut shown = shown.unwrap_or_default();
        let shapes = scene.with(|scene| Some(motion::shapes(scene.as_ref()?, &store.words.read_value())));
        if let (Some(layer), Some(shapes)) = (layer.get(), shapes) {
            // An element that changes its kind is replaced, and has lost its pose.
            let kept = shown.iter().zip(&shapes).take_while(|(old, new)| old.tag == new.tag).count();
            poses.update_value(|poses| poses.truncate(kept));
            repaint(&layer, &mut shown, shapes);
            draw(moment.get_value().now);
        }
        shown
    });
    moment
}
