//! Turns shots into the keyframes that `www/film.js` plays. A keyframe lists the parts of each layer of the picture,
//! and a few poses for each moving part. The markup of a part is stored once.

use std::collections::BTreeMap;

use model::words::Words;
use scene::cluster::LinkShape;
use scene::cluster::motion::Moment;
use scene::export::svg;
use scene::graphics::shape::{Content, Shape};
use scene::paint::moving;
use scene::paint::moving::Place;
use scene::{Scene, paint};
use serde::Serialize;

use super::Shot;

/// The parts of several films.
#[derive(Default, Serialize)]
pub(crate) struct Reel {
    parts: Vec<String>,
    #[serde(skip)]
    numbers: BTreeMap<String, usize>,
}

/// The recording of one run.
#[derive(Serialize)]
pub(crate) struct Take {
    frames: Vec<Keyframe>,
    /// The times at which the film rests, in milliseconds.
    stops: Vec<u32>,
}

/// Its duration in milliseconds, the parts of each layer, and the poses of each moving part at even intervals. A pose
/// is a position, or the offset of a timer's dash.
#[derive(Serialize)]
struct Keyframe(u32, Vec<Vec<usize>>, Vec<Vec<Vec<i32>>>);

impl Reel {
    pub(crate) fn record(&mut self, shots: &[Shot], words: &Words) -> Take {
        let mut take = Take { frames: Vec::new(), stops: Vec::new() };
        for shot in shots {
            if shot.is_stop {
                take.stops.push(take.frames.iter().map(|frame| frame.0).sum());
            }
            take.frames.extend(self.keyframes(shot, words));
        }
        take
    }

    /// A shot has several keyframes if a part changes its look on the way, as a message does at a wall.
    fn keyframes(&mut self, shot: &Shot, words: &Words) -> Vec<Keyframe> {
        let scene = &shot.scene;
        let poses_at = |step: usize| -> Vec<moving::Pose> {
            moving::poses(scene, Moment { now: shot.times[step], reduced_motion: false }).collect()
        };
        let layers = layers(scene, words);
        let shapes = moving::shapes(scene, words);
        let standing: Vec<Vec<usize>> = layers.iter().map(|layer| self.numbers_of(children(layer))).collect();
        let mut frames: Vec<Keyframe> = Vec::new();
        let mut shown_classes = None;
        for step in 0..shot.times.len() - 1 {
            let (from, to) = (poses_at(step), poses_at(step + 1));
            let classes: Vec<String> = from.iter().map(|pose| pose.class.clone()).collect();
            if shown_classes.as_ref() != Some(&classes) {
                let dressed = shapes.iter().zip(&classes).map(|(shape, class)| shape.clone().class(class));
                let mut parts = standing.clone();
                parts[paint::MOVING_LAYER] = self.numbers_of(&Vec::from_iter(dressed));
                shown_classes = Some(classes);
                frames.push(Keyframe(0, parts, from.iter().map(|pose| vec![numbers_in(pose)]).collect()));
            }
            let Keyframe(duration, _, poses) = frames.last_mut().expect("a keyframe has begun");
            *duration += shot.step_ms;
            poses.iter_mut().zip(&to).for_each(|(poses, pose)| poses.push(numbers_in(pose)));
        }
        // A timer runs evenly, so its first and its last pose are enough.
        for poses in frames.iter_mut().flat_map(|frame| &mut frame.2).filter(|poses| poses[0].len() == 1) {
            poses.drain(1..poses.len() - 1);
        }
        frames
    }

    fn numbers_of(&mut self, shapes: &[Shape]) -> Vec<usize> {
        let number = |shape: &Shape| {
            *self.numbers.entry(svg::text(&without_titles(shape))).or_insert_with_key(|markup| {
                self.parts.push(markup.clone());
                self.parts.len() - 1
            })
        };
        shapes.iter().map(number).collect()
    }
}

/// A scene as an inline `<svg>` element with the layers of a keyframe, so that a film can go on in it.
pub(crate) fn key_picture(scene: &Scene, words: &Words) -> String {
    let layer = |layer: &Shape| {
        let parts = children(layer).iter().map(without_titles);
        layer.clone().with_children(parts.collect())
    };
    let picture =
        svg::still("cluster still").with("viewBox", format!("0 0 {} {}", scene.width, scene.height));
    svg::text(&picture.with_children(layers(scene, words).iter().map(layer).collect()))
}

fn numbers_in(pose: &moving::Pose) -> Vec<i32> {
    match pose.place {
        Place::At { x, y } => [x, y].map(|tenths| (f64::from(tenths) / 10.0).round() as i32).into(),
        Place::Elapsed(number) | Place::Width(number) | Place::Reading(number) => vec![number],
    }
}

/// Nobody presses a link in a film, so its links name no servers, and get no lines to press on.
fn layers(scene: &Scene, words: &Words) -> Vec<Shape> {
    let links = scene.links.iter().map(|link| LinkShape { between: None, ..*link }).collect();
    paint::picture(&Scene { links, ..scene.clone() }, words)
}

fn children(shape: &Shape) -> &[Shape] {
    match &shape.content {
        Content::Shapes(shapes) => shapes,
        Content::Text(_) => &[],
    }
}

/// A message's tooltip names entries and terms, so it would make nearly every part unique.
fn without_titles(shape: &Shape) -> Shape {
    match &shape.content {
        Content::Shapes(shapes) => {
            shape.clone().with_children(shapes.iter().filter(|it| it.tag != "title").cloned().collect())
        }
        Content::Text(_) => shape.clone(),
    }
}
