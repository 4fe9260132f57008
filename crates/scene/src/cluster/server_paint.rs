//! Turns the view model of one server into SVG shapes: its face, crown, badges and timer.

use model::frame::Role;
use model::words::{Words, plain};

use super::bubble::tag;
use super::{Face, Gaze, ServerShape, Speech, clock_badges, term_tag};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{FONT, Label, regular_width};
use crate::graphics::shape::{
    Shape, circle, group, path_shape, rectangle, rounded_square, term_class, text, translate, units,
};
use crate::text::labels::args;

/// Half the side length of a server.
pub(crate) const SERVER_HALF_SIZE: f64 = 34.0;

/// `stage.css` enlarges a leader in the Story view's ring by this factor.
pub(crate) const LEADER_SCALE: f64 = 1.28;

/// The part of a body that a caption may take. It stays clear of the outline.
const CAPTION_WIDTH_MAX: f64 = 2.0 * SERVER_HALF_SIZE - 3.0;

/// From this scale on, a server or machine gets thinner lines, so that they match those around it.
pub(crate) const LARGE_SCALE: f64 = 1.2;

/// The distance between a cited value and its outline.
pub(crate) const CITED_MARGIN: f64 = 2.5;

const PILE_HALF_SIZE: f64 = 15.0;

/// The path of a leader's crown, relative to the server's center.
pub(crate) const CROWN: &str = "M-16 -45 L-8.5 -38.5 L0 -52 L8.5 -38.5 L16 -45 L12.5 -26 H-12.5 Z";

/// The box around that crown, including the lift that it gets above a caption.
pub(crate) fn crown_area(server: Point, scale: f64) -> Rect {
    Rect::around(Point::new(server.x, server.y - 42.0 * scale), 32.0 * scale, 30.0 * scale)
}

/// The CSS class of a server's group.
pub fn server_class(server: &ServerShape) -> String {
    class_with_state("server", server)
}

/// A CSS class, followed by those for the server's role, term and state.
pub(crate) fn class_with_state(class: &str, server: &ServerShape) -> String {
    let paused = if server.paused { " paused" } else { "" };
    let newcomer = if server.has_vote { "" } else { " newcomer" };
    let colour = if server.is_lone { "gen-1 lone".to_string() } else { term_class(server.term) };
    let selected = if server.is_selected { " selected" } else { "" };
    let dimmed = if server.is_dimmed { " dimmed" } else { "" };
    let large = if server.scale >= LARGE_SCALE { " large" } else { "" };
    format!("{class} {} {colour}{paused}{newcomer}{selected}{dimmed}{large}", server.role.name())
}

/// The contents of a server's group, with its centre at the origin.
pub fn server(server: &ServerShape, words: &Words) -> Vec<Shape> {
    let mut head = vec![rounded_square("body", Point::default(), SERVER_HALF_SIZE, 22.0)];
    head.extend(face(server, words));
    head.push(path_shape("crown", CROWN));
    let mut shapes = vec![rounded_square("target", Point::default(), 48.0, 34.0)];
    shapes.push(group("head", head));
    if server.is_isolated {
        shapes.push(rounded_square("island", Point::default(), 50.0, 37.0));
    }
    shapes.extend(if server.disk_hangs { Some(hourglass()) } else { pile(server) });
    // Enlarge the badges of a small server, so that they stay legible.
    let larger = (1.0 / server.scale).max(1.0);
    let at_corner = |corner| format!("{} scale({larger:.2})", translate(corner));
    let pile_left = (!server.pile.is_empty()).then(|| pile_center(server).x - PILE_HALF_SIZE);
    shapes.extend(clock_badges::paint(server, larger, pile_left, words));
    if let Some(term) = server.shown_term {
        let below = Point::new(0.0, term_tag::distance(server) / server.scale);
        let transform = format!("{} scale({:.2})", translate(below), 1.0 / server.scale);
        shapes.push(term_tag::paint(term, words).with("transform", transform));
    }
    if let Some(term) = server.corner_term {
        let badge = vec![circle("badge", 12.0), text("number", 5.0, term.to_string())];
        shapes.push(group("generation", badge).with("transform", at_corner(Point::new(-36.0, -34.0))));
    }
    let waiting = server.queue + server.inbox;
    if waiting > 0 && server.face != Face::Plain {
        let badge = vec![
            rounded_square("badge", Point::default(), 13.0, 6.0),
            text("number", 5.0, waiting.to_string()),
        ];
        shapes.push(group("waiting-line", badge).with("transform", at_corner(Point::new(44.0, -36.0))));
    }
    if let Some(balance @ Speech::Balance(_)) = &server.speech {
        let (tag, size) = tag(&balance.text(words));
        let Point { x, y } = server.inward;
        let crown = if server.role == Role::Leader && y < 0.0 { 22.0 } else { 0.0 };
        let at = Point::new(x * (40.0 + larger * size.x / 2.0), y * (42.0 + crown + larger * size.y / 2.0));
        shapes.push(group("speech", tag).with("transform", at_corner(at)));
    }
    vec![group("sized", shapes).with("transform", format!("scale({})", server.scale))]
}

/// The letter with the eyes above it or a caption below it. Texts keep their size when the server shrinks.
fn face(server: &ServerShape, words: &Words) -> Vec<Shape> {
    let least = (FONT / (server.scale * server.head_scale) + 0.05).max(15.0);
    let letter = |y: f64, size: f64| {
        Label::new(server.id, 0.0, y).size(size.max(least)).bold().class("letter").shape()
    };
    let captioned = |text: &str, is_cited: bool| {
        let caption = Label::new(text, 0.0, 15.0).size(least).class("caption");
        let outline = is_cited.then(|| rectangle("cited", caption.rect().grown(CITED_MARGIN), 7.0));
        [letter(-11.0, 26.0), caption.shape()].into_iter().chain(outline).collect()
    };
    match &server.face {
        Face::Eyes(gaze) => [eyes(*gaze), vec![letter(16.5, 24.0)]].concat(),
        Face::Caption { text, is_cited } => captioned(text, *is_cited),
        Face::Term => captioned(&term_caption(server, least, words), false),
        Face::Plain => vec![letter(0.0, 34.0)],
    }
}

/// "term 12", or only the number if the body has no room for the word in this type size.
fn term_caption(server: &ServerShape, size: f64, words: &Words) -> String {
    if server.role == Role::Down {
        return words.text("role.down").to_string();
    }
    let named = words.fill("roles.term", &args([("term", plain(server.term))]));
    if regular_width(&named, size) <= CAPTION_WIDTH_MAX { named } else { server.term.to_string() }
}

pub(crate) fn eyes(gaze: Gaze) -> Vec<Shape> {
    [-11.5, 11.5]
        .into_iter()
        .flat_map(|x| match gaze {
            Gaze::Dead => vec![
                path_shape("dead eye", "M-5 -5 L5 5 M5 -5 L-5 5")
                    .with("transform", translate(Point::new(x, -9.0))),
            ],
            Gaze::Unknown => Vec::new(),
            Gaze::Asleep => {
                vec![path_shape("dead eye", "M-6 0 H6").with("transform", translate(Point::new(x, -9.0)))]
            }
            Gaze::Towards(direction) => {
                let (dx, dy) = (3.8 * direction.x, 3.8 * direction.y);
                vec![
                    circle("white eye", 8.5).with("cx", x).with("cy", -9),
                    circle("pupil eye", 4.2).with("cx", units(x + dx)).with("cy", units(-9.0 + dy)),
                ]
            }
        })
        .collect()
}

/// Draws the hourglass that replaces the pile of purchases while the disk hangs.
fn hourglass() -> Shape {
    let icon = "M-6 -8 H6 M-6 8 H6 M-5 -8 C-5 -2 5 2 5 8 M5 -8 C5 -2 -5 2 -5 8";
    let shapes = vec![circle("badge", 17.0), path_shape("sign", icon)];
    group("hangs", shapes).with("transform", translate(Point::new(38.0, 36.0)))
}

/// Draws the newest purchase in the server's log, on top of a pile of older ones.
fn pile(server: &ServerShape) -> Option<Shape> {
    let newest = server.pile.first()?;
    let older = server.pile.iter().skip(1).enumerate().map(|(nth, _)| {
        let aside = 4.0 * (nth + 1) as f64;
        rounded_square("older", Point::new(aside, -aside), PILE_HALF_SIZE, 8.0)
    });
    let shapes = older.rev().chain([newest.square(2.0 * PILE_HALF_SIZE)]).collect();
    Some(group("pile", shapes).with("transform", translate(pile_center(server))))
}

/// The server's lower right corner. It is farther out for a leader, which is drawn larger.
fn pile_center(server: &ServerShape) -> Point {
    if server.role == Role::Leader { Point::new(44.0, 42.0) } else { Point::new(34.0, 32.0) }
}

/// The measures of the [`timer_ring`], which is a rounded square.
pub(crate) const TIMER_STRAIGHT_SIDE: f64 = 24.0;
pub(crate) const TIMER_CORNER_RADIUS: f64 = 32.0;

/// The ring around a server that shows how much of its election timeout is left. Its `pathLength` is
/// 100, so dash offsets are percentages.
pub(crate) fn timer_ring() -> Shape {
    Shape::new("path").with("d", "M-12 -44 h24 a32 32 0 0 1 32 32 v24 a32 32 0 0 1 -32 32 h-24 a32 32 0 0 1 -32 -32 v-24 a32 32 0 0 1 32 -32").with("pathLength", 100)
}

/// The outline around that ring, for a step that cites the timer.
pub(crate) fn cited_timer(server: &ServerShape) -> Shape {
    rounded_square("cited", server.at, 51.0 * server.scale, 38.0 * server.scale)
}
