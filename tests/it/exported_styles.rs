//! Timelines, exercises and link previews are exported without the style sheets, so `inline_styles.rs` repeats their rules.
//! Its own test finds a rule that the sheets have lost. This one finds a rule that the copy lacks.

use std::collections::BTreeSet;

use driver::Driver;
use lessons::Lesson;
use model::ids::ClientId;
use model::lesson::LessonId;
use scene::cluster::customer::face;
use scene::cluster::layout::{Form, Layout};
use scene::cluster::server_paint::{server, server_class};
use scene::exercise::{Room, check};
use scene::export::svg;
use scene::graphics::inline_styles::inline;
use scene::graphics::shape::{Content, Shape, group};
use scene::timeline::Diagram;
use solver::Picture;
use tests::World;

use crate::support::hands::WORDS;

const SHEETS: [&str; 3] = [
    include_str!("../../www/css/stage.css"),
    include_str!("../../www/css/timeline.css"),
    include_str!("../../www/css/exercises.css"),
];

/// Without these, a shape is black or invisible, or hides what lies behind it.
const PAINTS: [&str; 3] = ["fill", "stroke", "opacity"];

/// A selector of classes, such as `.tile.committed .paper`, and one of the properties that it sets.
struct Rule {
    selector: String,
    property: &'static str,
}

impl Rule {
    /// Selectors with an element, an attribute or a state never match.
    fn matches(&self, own: &str, ancestors: &str) -> bool {
        let has_all = |classes: &str, compound: &str| {
            let Some(wanted) = compound.strip_prefix('.') else { return false };
            wanted.split('.').all(|class| classes.split(' ').any(|it| it == class))
        };
        let mut compounds = self.selector.split_whitespace().rev();
        compounds.next().is_some_and(|last| has_all(own, last)) && compounds.all(|it| has_all(ancestors, it))
    }
}

fn rules() -> Vec<Rule> {
    let mut rules = Vec::new();
    for (selectors, declarations) in
        SHEETS.iter().flat_map(|it| it.lines()).filter_map(|it| it.split_once('{'))
    {
        let sets = |property: &&str| declarations.contains(&format!(" {property}:"));
        for property in PAINTS.into_iter().filter(sets) {
            rules.extend(alternatives(selectors).into_iter().map(|selector| Rule { selector, property }));
        }
    }
    rules
}

/// Splits a list of selectors, and multiplies out each `:is()`.
fn alternatives(selectors: &str) -> Vec<String> {
    let Some((before, rest)) = selectors.rsplit_once(":is(") else {
        return selectors.split(',').map(|it| it.trim().to_string()).collect();
    };
    let (inside, after) = rest.split_once(')').expect(selectors);
    inside.split(',').flat_map(|one| alternatives(&format!("{before}{}{after}", one.trim()))).collect()
}

/// The classes of each element, and those of its ancestors.
fn elements(markup: &str) -> Vec<(String, String)> {
    let mut open = vec!["cluster"];
    let mut found = Vec::new();
    for tag in markup.split('<').filter_map(|part| Some(part.split_once('>')?.0)) {
        if tag.starts_with('/') {
            open.pop();
            continue;
        }
        let class = tag.split_once(" class=\"").and_then(|(_, rest)| rest.split('"').next()).unwrap_or("");
        found.push((class.to_string(), open.join(" ")));
        open.push(class);
    }
    found
}

/// A timeline and the parts of a link preview, at each ending of the lessons that have a cluster.
fn pictures_of_runs() -> Vec<String> {
    let mut pictures = Vec::new();
    for lesson in &Lesson::ALL[2..] {
        for ending in lesson.endings() {
            let mut world = World::of(Driver::play(lesson.id, ending.walkthrough, LessonId::SEED));
            let diagram = Diagram::new(world.timeline().into(), Default::default());
            let whole = 0.0..diagram.axis.length;
            let mut lanes =
                [diagram.draw(&whole, &WORDS), diagram.draw_texts(&whole, &whole, &WORDS)].concat();
            lanes.push(diagram.heads(0.0, &WORDS));
            pictures.push(group("lanes", lanes));

            let (frame, cheolsu) = (world.frame(), ClientId::of_customer(1));
            let layout = Layout::new(Form::Narrow, frame.servers.len() as u8, &[cheolsu]);
            let scene = scene::story_view::draw(&frame, &layout);
            let servers = scene.servers.iter().map(|it| it.clone().without_text());
            pictures.extend(servers.map(|it| group(&server_class(&it), server(&it, &WORDS))));
            pictures.extend(scene.clients.first().map(|customer| face(cheolsu, customer.mood, 1.0)));
        }
    }
    pictures.iter().map(svg::text).collect()
}

fn pictures_of_exercises() -> [String; 3] {
    [
        "1 1 3 3 / 1 1 2 2 2 / 1 1 3 / 1 1 3 / 1 1",
        "1 1 1 1 / 1 1 2 2 / 1 1 3 / 1 1 4 / 1 1",
        "1 2 4 leader 4 / 1 2 / 1 3",
    ]
    .map(|logs| {
        let room = Room::Page { width: 1_000.0, height: 500.0 };
        check(&Picture::read(logs).expect(logs), None, None, room, &WORDS).picture
    })
}

#[test]
fn an_exported_picture_has_each_paint_that_the_style_sheets_give_it() {
    let pictures = pictures_of_runs().into_iter().chain(pictures_of_exercises());
    let elements = BTreeSet::from_iter(pictures.flat_map(|markup| elements(&markup)));
    let rules = rules();

    let mut missing = BTreeSet::new();
    let mut matches = 0;
    for (own, ancestors) in &elements {
        let exported = inline(&group(ancestors, vec![Shape::new("path").class(own)]));
        let Content::Shapes(shapes) = exported.content else { panic!("a group has shapes") };
        // An export leaves out what only the pointer needs.
        let Some(shape) = shapes.first() else { continue };
        for rule in rules.iter().filter(|rule| rule.matches(own, ancestors)) {
            matches += 1;
            if shape.attributes.iter().all(|(name, _)| *name != rule.property) {
                missing.insert(format!("`{}` of `{}`", rule.property, rule.selector));
            }
        }
    }
    assert!(matches > 100, "the sheets were not understood");
    assert!(missing.is_empty(), "add these to STYLE_RULES in inline_styles.rs: {missing:#?}");
}
