//! Tests the layout of the Raft view with the frames of random runs.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use model::frame::{ChangeKind, Entry, Frame, Pin};
use model::wire::Start;
use model::words::Words;
use scene::graphics::shape::{Content, Shape};
use scene::raft_view::{RaftForm, RaftLayout, RaftScene, text_width};
use scene::text::explanation::pins;
use tests::{World, sample_size, words};

use crate::explanations::for_each_step;

/// Each form, with the lowest and a typical ratio of its space.
const SPACES: [(RaftForm, f64); 6] = [
    (RaftForm::Laptop, 2.55),
    (RaftForm::Laptop, 3.2),
    (RaftForm::Slide, 2.4),
    (RaftForm::Slide, 3.2),
    (RaftForm::Phone, 0.95),
    (RaftForm::Phone, 1.3),
];

/// A text, with its left, top, right and bottom edge.
type TextBox = (String, [f64; 4]);

#[test]
fn no_labels_overlap_in_random_runs() {
    let languages = [words("en"), words("ko")];
    let problems = Mutex::new(BTreeMap::new());
    for_each_step(|seed, _, frame| {
        let turn = (frame.event_count + u64::from(seed)) as usize;
        if !turn.is_multiple_of(sample_size(7, 1)) {
            return;
        }
        let (form, ratio) = SPACES[turn % SPACES.len()];
        for problem in layout_problems(frame, form, ratio, &languages[seed as usize % 2]) {
            let kind = format!("{form:?}: {}", problem.replace(char::is_numeric, ""));
            problems
                .lock()
                .unwrap()
                .entry(kind)
                .or_insert(format!("seed {seed} at {}, ratio {ratio}", frame.at));
        }
    });
    let problems = problems.into_inner().unwrap();
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn every_cluster_size_fits() {
    for servers in 1..=9 {
        let mut world = World::start(Start { servers: Some(servers), seed: 3, ..Start::default() });
        world.buy();
        for ms in (0..9_000).step_by(150) {
            world.advance(ms);
            for (form, ratio) in SPACES {
                let problems = layout_problems(&world.frame(), form, ratio, &words_of(ms));
                assert!(
                    problems.is_empty(),
                    "{servers} servers at {ms} ms, {form:?} at {ratio}: {problems:?}"
                );
            }
        }
    }
}

fn words_of(ms: i64) -> Words {
    thread_local!(static LANGUAGES: [Words; 2] = [words("en"), words("ko")]);
    LANGUAGES.with(|languages| languages[(ms / 150 % 2) as usize].clone())
}

fn layout_problems(frame: &Frame, form: RaftForm, ratio: f64, words: &Words) -> Vec<String> {
    let layout = RaftLayout::new(frame, form, ratio);
    let scene = RaftScene::new(frame, &layout, words, true);
    let mut boxes = Vec::new();
    scene.shapes.iter().for_each(|shape| collect_texts(shape, (0.0, 0.0), &mut boxes));
    let mut problems = Vec::new();
    for (nth, (text, [left, top, right, bottom])) in boxes.iter().enumerate() {
        if *left < -1.0
            || *top < -1.0
            || *right > layout.ring.width + 1.0
            || *bottom > layout.ring.height + 1.0
        {
            problems.push(format!("`{text}` is clipped"));
        }
        if bottom - top < 7.5 {
            problems.push(format!("`{text}` is too small"));
        }
        let overlaps = |[l, t, r, b]: &[f64; 4]| {
            right.min(*r) - left.max(*l) > 0.5 && bottom.min(*b) - top.max(*t) > 0.5
        };
        let covered = boxes[..nth].iter().filter(|(_, other)| overlaps(other));
        problems.extend(covered.map(|(other, _)| format!("`{text}` overlaps `{other}`")));
    }
    let is_shown =
        |pin: &Pin| matches!(pin, Pin::CommitIndex(_) | Pin::CacheRow { .. }) && form != RaftForm::Phone;
    if pins(frame).iter().flatten().any(is_shown) && scene.pins.is_empty() {
        problems.push("a pin is missing".to_string());
    }
    problems
}

/// Reads the boxes of the texts back from the finished shapes. `offset` is the sum of the enclosing translations.
fn collect_texts(shape: &Shape, (mut x, mut y): (f64, f64), boxes: &mut Vec<TextBox>) {
    let attribute =
        |name| shape.attributes.iter().find(|(key, _)| *key == name).map_or("", |(_, value)| value);
    let number = |name| attribute(name).parse::<f64>().expect("a number");
    if let Some((by, _)) =
        attribute("transform").strip_prefix("translate(").and_then(|rest| rest.split_once(')'))
    {
        let (dx, dy) = by.split_once(' ').expect("two numbers");
        (x, y) = (x + dx.parse::<f64>().unwrap(), y + dy.parse::<f64>().unwrap());
    }
    match &shape.content {
        Content::Shapes(shapes) => shapes.iter().for_each(|shape| collect_texts(shape, (x, y), boxes)),
        Content::Text(text) if text.is_empty() => {}
        Content::Text(text) => {
            let (class, size) = (attribute("class"), number("font-size"));
            let width = text_width(text, size, class.contains("bold"));
            let before = if class.contains("starts") {
                0.0
            } else if class.contains("ends") {
                width
            } else {
                width / 2.0
            };
            let (left, baseline) = (x + number("x") - before, y + number("y"));
            boxes.push((text.clone(), [left, baseline - 0.85 * size, left + width, baseline + 0.15 * size]));
        }
    }
}

#[test]
fn removed_entries_are_struck_out_at_their_own_index() {
    let checked = AtomicUsize::new(0);
    for_each_step(|_, _, frame| {
        let mut changes = frame.step.iter().flat_map(|step| &step.changes);
        let Some(removed) = changes.find_map(|change| match &change.kind {
            ChangeKind::Truncated { removed } => Some(removed),
            _ => None,
        }) else {
            return;
        };
        let scene =
            RaftScene::new(frame, &RaftLayout::new(frame, RaftForm::Laptop, 2.55), &words_of(0), true);
        let texts_in = |class: &str| {
            let mut boxes = Vec::new();
            scene
                .shapes
                .iter()
                .flat_map(|shape| with_class(shape, class))
                .for_each(|shape| collect_texts(shape, (0.0, 0.0), &mut boxes));
            boxes
                .into_iter()
                .map(|(text, [left, _, right, _])| (text, (left + right) / 2.0))
                .collect::<Vec<_>>()
        };
        let headings = texts_in("headings");
        for (term, x) in texts_in("removed") {
            let (index, _) = headings.iter().find(|(_, at)| (at - x).abs() < 1.0).expect("a column");
            let is_it = |entry: &Entry| {
                [entry.index, entry.generation].map(|it| it.to_string()) == [index.clone(), term.clone()]
            };
            assert!(removed.iter().any(is_it), "term {term} at index {index}: {removed:?}");
            checked.fetch_add(1, Ordering::Relaxed);
        }
    });
    assert!(checked.into_inner() > 10);
}

fn with_class<'a>(shape: &'a Shape, class: &str) -> Vec<&'a Shape> {
    let has_class =
        shape.attributes.iter().any(|(key, value)| *key == "class" && value.split(' ').any(|it| it == class));
    match &shape.content {
        _ if has_class => vec![shape],
        Content::Shapes(shapes) => shapes.iter().flat_map(|shape| with_class(shape, class)).collect(),
        Content::Text(_) => Vec::new(),
    }
}
