//! Animates the timers and messages of a picture. The player moves them on every animation frame, so they are
//! kept outside the reactive graph, and only what has changed is written. Any change inside an `<svg>` makes the browser
//! paint it again. So the messages are [`Sprites`], and the gauges wait for the clock, which ticks ten times a second.

use std::collections::VecDeque;

use leptos::prelude::*;
use leptos::web_sys::Element;
use leptos::{html, svg};

use super::sprites::Sprites;
use crate::browser::real_ms;
use crate::store::Store;
use crate::widgets::shapes::{change_text, repaint};
use model::time::Time;
use model::words::Words;
use scene::Scene;
use scene::cluster::motion::Moment;
use scene::graphics::shape::Shape;
use scene::paint::moving::{Part, Pose, Setting};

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

/// The elements that hold the moving parts.
#[derive(Clone, Copy, Default)]
pub struct Holders {
    pub gauges: NodeRef<svg::G>,
    pub messages: NodeRef<html::Div>,
    pub names: NodeRef<svg::G>,
}

/// Keeps the moving parts in step with the scene and with the player.
pub fn animate(store: Store, scene: Memo<Scene>, holders: Holders) -> StoredValue<Drawn> {
    let now = store.frame.read_untracked().at;
    let reduced_motion = store.settings.with_value(|settings| settings.reduced_motion);
    let drawn = StoredValue::new(Drawn { moment: Moment { now, reduced_motion }, recent: VecDeque::new() });
    let layers = StoredValue::new_local(None::<Layers>);
    store.set_animator(Callback::new(move |now: Time| {
        drawn.write_value().show(now);
        let may_lag = store.player.read_value().is_animating();
        if let Some(layers) = layers.write_value().as_mut() {
            layers.pose(&scene.read_untracked(), drawn.read_value().moment, may_lag);
        }
    }));
    Effect::new(move |_| {
        let (scene, mut layers) = (scene.read(), layers.write_value());
        if layers.is_none() {
            *layers = Layers::new(holders);
        }
        if let Some(layers) = layers.as_mut() {
            layers.repaint(&scene, &store.words());
            layers.pose(&scene, drawn.read_value().moment, false);
        }
    });
    Effect::new(move |_| {
        store.tick.track();
        if let Some(layers) = layers.write_value().as_mut() {
            layers.pose(&scene.read_untracked(), drawn.read_value().moment, false);
        }
    });
    drawn
}

struct Layers {
    gauges: Group,
    messages: Sprites,
    names: Group,
}

impl Layers {
    /// `None` until the elements are mounted.
    fn new(holders: Holders) -> Option<Layers> {
        Some(Layers {
            gauges: Group::new(holders.gauges.get()?.into()),
            messages: Sprites::new(holders.messages.get()?.into()),
            names: Group::new(holders.names.get()?.into()),
        })
    }

    fn repaint(&mut self, scene: &Scene, words: &Words) {
        self.gauges.repaint(Part::Gauges.shapes(scene, words));
        self.messages.repaint(Part::Messages.shapes(scene, words), (scene.width, scene.height));
        self.names.repaint(Part::Names.shapes(scene, words));
    }

    fn pose(&mut self, scene: &Scene, moment: Moment, may_lag: bool) {
        let gauges = Part::Gauges.poses(scene, moment);
        if !may_lag || !self.gauges.poses.iter().zip(&gauges).all(|(shown, due)| shown.is_close_to(due)) {
            self.gauges.pose(gauges);
        }
        self.messages.pose(Part::Messages.poses(scene, moment));
        self.names.pose(Part::Names.poses(scene, moment));
    }
}

/// A `<g>` element, and what it shows.
struct Group {
    element: Element,
    shapes: Vec<Shape>,
    poses: Vec<Pose>,
}

impl Group {
    fn new(element: Element) -> Group {
        // When Leptos rebuilds a view, it hands on the old element with the old shapes in it.
        element.set_text_content(None);
        Group { element, shapes: Vec::new(), poses: Vec::new() }
    }

    fn repaint(&mut self, shapes: Vec<Shape>) {
        // An element that changes its kind is replaced, and has lost its pose.
        let kept = self.shapes.iter().zip(&shapes).take_while(|(old, new)| old.tag == new.tag).count();
        self.poses.truncate(kept);
        repaint(&self.element, &mut self.shapes, shapes);
    }

    fn pose(&mut self, poses: Vec<Pose>) {
        let old = &self.poses;
        for (nth, pose) in poses.iter().enumerate().filter(|(nth, pose)| old.get(*nth) != Some(pose)) {
            let Some(element) = self.element.children().item(nth as u32) else { continue };
            // These fail only for an invalid name.
            if old.get(nth).is_none_or(|old| old.class != pose.class) {
                let _ = element.set_attribute("class", &pose.class);
            }
            match pose.place.setting() {
                Setting::Attribute(name, value) => drop(element.set_attribute(name, &value)),
                Setting::Text(text) => change_text(&element, &text),
            }
        }
        self.poses = poses;
    }
}
