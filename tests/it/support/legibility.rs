//! Draws a frame on many screens, and finds the texts that are too small, covered or false.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::{LazyLock, Mutex};

use model::frame::{ChangeKind, DETAILED_CLIENTS_MAX, Frame, Pin};
use model::words::Words;
use scene::cluster::layout::LessonPictureKind;
use scene::cluster::layout::{Form, Layout, remote_region, seated_customers};
use scene::cluster::{self, PacketShape, ServerShape, message};
use scene::graphics::geometry::{Point, Rect, along};
use scene::graphics::label::{FONT, bold_width, regular_width};
use scene::graphics::shape::{Content, Shape};
use scene::ring_and_logs::{self, Focus, Playback, RaftLayout, Viewport};
use scene::slide::panels::Panels;
use scene::story_view;
use scene::story_view::episode_notes::Note;
use scene::story_view::goods::is_about_last_sword;
use scene::text::comparison;
use scene::text::explanation::{pins, rule_line};
use scene::{Scene, paint};
use tests::words;

pub static LANGUAGES: LazyLock<[Words; 2]> = LazyLock::new(|| [words("en"), words("ko")]);

#[derive(Clone, Copy, Debug)]
pub enum Screen {
    /// The size of the picture in pixels, its panels, and the smallest type that it may have.
    Raft(f64, f64, &'static str, f64),
    /// A slide at rest, with these panels.
    Slide(&'static str),
    Story(Form),
}

pub const SCREENS: [Screen; 21] = [
    Screen::Raft(878.0, 532.0, "ring-logs-caches", 14.0),
    Screen::Raft(378.0, 354.0, "ring-logs-caches", 14.0),
    Screen::Raft(1_200.0, 470.0, "ring-logs-caches", 14.0),
    Screen::Raft(1_680.0, 770.0, "ring-logs-caches", 14.0),
    Screen::Raft(632.0, 280.0, "ring-logs-caches", 13.0),
    Screen::Raft(360.0, 200.0, "ring-logs-caches", 8.0),
    Screen::Raft(374.0, 400.0, "ring-logs-caches", 14.0),
    Screen::Raft(374.0, 580.0, "ring-logs-caches", 14.0),
    Screen::Raft(1_216.0, 490.0, "ring-logs-caches", 20.0),
    Screen::Raft(1_216.0, 490.0, "ring-logs", 20.0),
    Screen::Raft(1_216.0, 490.0, "logs-caches", 20.0),
    Screen::Raft(1_216.0, 490.0, "ring-caches", 20.0),
    Screen::Raft(1_216.0, 490.0, "logs", 20.0),
    Screen::Raft(1_216.0, 490.0, "ring", 20.0),
    Screen::Slide("ring-logs-caches"),
    Screen::Slide("ring-logs"),
    Screen::Slide("logs"),
    Screen::Slide("ring"),
    Screen::Story(Form::Wide),
    Screen::Story(Form::Low),
    Screen::Story(Form::Narrow),
];

/// A text as it stands in the picture.
#[derive(Clone, Debug)]
pub struct Text {
    pub content: String,
    /// The classes of the text and of its groups.
    classes: String,
    /// The position of its middle, and the direction in which it runs.
    pub at: Point,
    angle: f64,
    width: f64,
    pub size: f64,
}

impl Text {
    pub fn is(&self, class: &str) -> bool {
        self.classes.split(' ').any(|it| it == class)
    }

    /// The server whose body carries this text, if it is a server's letter or caption.
    fn written_on<'a>(&self, scene: &'a Scene) -> Option<&'a ServerShape> {
        let servers = scene.servers.iter().filter(|_| self.is("servers") && self.is("head"));
        servers.min_by(|one, other| one.at.distance(self.at).total_cmp(&other.at.distance(self.at)))
    }

    /// Whether this is a server's letter or caption, and comes within a unit of the outline of its body.
    pub fn leaves_its_body(&self, scene: &Scene) -> bool {
        self.written_on(scene).is_some_and(|server| self.width > 66.0 * server.scale * server.head_scale)
    }

    /// The distance from a point to the letters.
    pub fn distance(&self, to: Point) -> f64 {
        let at = turned(Point::new(to.x - self.at.x, to.y - self.at.y), -self.angle);
        Rect::around(Point::default(), self.width, 0.8 * self.size).distance(at)
    }

    pub fn outline(&self) -> impl Iterator<Item = Point> {
        let points = (-6..=6).flat_map(|nth| [-0.35, 0.35].map(|y| (f64::from(nth) / 12.5, y)));
        points.map(|(x, y)| {
            let offset = turned(Point::new(x * self.width, y * self.size), self.angle);
            Point::new(self.at.x + offset.x, self.at.y + offset.y)
        })
    }
}

fn turned(Point { x, y }: Point, angle: f64) -> Point {
    // Nearly all texts are level, and the checks spend much of their time here.
    if angle == 0.0 {
        return Point::new(x, y);
    }
    Point::new(x * angle.cos() - y * angle.sin(), x * angle.sin() + y * angle.cos())
}

pub fn attribute<'a>(shape: &'a Shape, name: &str) -> &'a str {
    shape.attributes.iter().find(|(key, _)| *key == name).map_or("", |(_, value)| value)
}

/// The origin, scale and angle of a group.
type Placement = (Point, f64, f64);

/// Collects the texts that carry their size. The style sheet sizes the others, so the browser tests check
/// those.
fn collect(
    shape: &Shape,
    (mut origin, mut scale, mut angle): Placement,
    classes: &str,
    texts: &mut Vec<Text>,
) {
    let attribute = |name| attribute(shape, name);
    let moved = |origin: Point, scale: f64, angle, x: f64, y: f64| {
        let offset = turned(Point::new(scale * x, scale * y), angle);
        Point::new(origin.x + offset.x, origin.y + offset.y)
    };
    for (name, values) in attribute("transform").split(')').filter_map(|part| part.trim().split_once('(')) {
        let values: Vec<f64> = values.split(' ').map(|value| value.parse().expect("a number")).collect();
        match name {
            "translate" => origin = moved(origin, scale, angle, values[0], values[1]),
            "scale" => scale *= values[0],
            _ => angle += values[0].to_radians(),
        }
    }
    let classes = format!("{classes} {}", attribute("class"));
    // A label with a remark is measured as one text, in the wider type of its first part.
    let content = match &shape.content {
        Content::Shapes(parts) if shape.tag == "text" => {
            let text = |part: &Shape| {
                if let Content::Text(text) = &part.content { text.clone() } else { String::new() }
            };
            &Content::Text(parts.iter().map(text).collect::<Vec<_>>().join(" "))
        }
        content => content,
    };
    match (content, attribute("font-size").parse::<f64>()) {
        (Content::Shapes(shapes), _) => {
            shapes.iter().for_each(|it| collect(it, (origin, scale, angle), &classes, texts))
        }
        (Content::Text(content), Ok(size)) => {
            let has = |class| attribute("class").contains(class);
            let [x, y] = ["x", "y"].map(|name| attribute(name).parse::<f64>().expect("a number"));
            let width = if has("bold") { bold_width(content, size) } else { regular_width(content, size) };
            let shift = width / 2.0 * (f64::from(has("starts")) - f64::from(has("ends")));
            let at = moved(origin, scale, angle, x + shift, y - 0.36 * size);
            texts.push(Text {
                content: content.clone(),
                classes,
                at,
                angle,
                width: scale * width,
                size: scale * size,
            });
        }
        _ => {}
    }
}

/// Routes take long to compute, so each layout is kept for the next frame with the same cast.
pub fn layout_of(frame: &Frame, form: Form) -> Layout {
    thread_local! { static KEPT: RefCell<BTreeMap<String, Layout>> = const { RefCell::new(BTreeMap::new()) }; }
    let clients = if form.is_comparison() { comparison::customer(frame) } else { seated_customers(frame) };
    let arrange = || Layout::seating(frame, &clients, form);
    if frame.lesson.is_some() || remote_region(frame).is_some() || LessonPictureKind::of(frame).is_some() {
        return arrange();
    }
    let cast =
        format!("{form:?} {clients:?} {} {:?}", frame.clients.len(), Vec::from_iter(frame.server_ids()));
    KEPT.with_borrow_mut(|kept| kept.entry(cast).or_insert_with(arrange).clone())
}

/// The same for the Raft view, which the page also keeps until one of these inputs changes.
fn raft_layout_of(frame: &Frame, viewport: Viewport) -> RaftLayout {
    thread_local! { static KEPT: RefCell<BTreeMap<String, RaftLayout>> = const { RefCell::new(BTreeMap::new()) }; }
    let servers = Vec::from_iter(frame.server_ids());
    let clients = Vec::from_iter(frame.clients.iter().map(|client| client.id));
    let inputs = format!("{viewport:?} {} {servers:?} {clients:?}", viewport.panels_for(frame));
    KEPT.with_borrow_mut(|kept| {
        kept.entry(inputs).or_insert_with(|| RaftLayout::new(frame, viewport)).clone()
    })
}

pub fn look(frame: &Frame, screen: Screen, words: &Words) -> (Scene, Vec<Text>) {
    let scene = match screen {
        Screen::Raft(width, height, panels, smallest) => {
            let panels = Panels::parse(panels).unwrap();
            // The sandbox on a laptop.
            let list = if width == 878.0 { Point::new(421.0, 170.0) } else { Point::default() };
            let viewport = Viewport {
                has_large_type: smallest == 20.0,
                playback: if smallest < 20.0 { Playback::Live } else { Playback::Still },
                list,
                ..Viewport::of_slide(width, height, panels)
            };
            let focus = Focus { is_explained: true, ..Focus::default() };
            ring_and_logs::draw(frame, &raft_layout_of(frame, viewport), focus, words)
        }
        Screen::Slide(panels) => {
            let viewport = Viewport::of_slide(1_216.0, 560.0, Panels::parse(panels).unwrap());
            let focus = Focus { is_explained: true, ..Focus::default() };
            ring_and_logs::draw(frame, &raft_layout_of(frame, viewport), focus, words)
        }
        Screen::Story(form) => story_view::draw(frame, &layout_of(frame, form)),
    };
    let mut texts = texts_of(&paint::picture(&scene, words));
    // The style sheet enlarges a leader, which the shapes do not show.
    for text in &mut texts {
        let Some(server) = text.written_on(&scene) else { continue };
        let (at, scale) = (server.at, server.head_scale);
        text.at = Point::new(at.x + scale * (text.at.x - at.x), at.y + scale * (text.at.y - at.y));
        text.width *= scale;
        text.size *= scale;
    }
    (scene, texts)
}

pub fn texts_of(shapes: &[Shape]) -> Vec<Text> {
    let mut texts = Vec::new();
    for shape in shapes {
        collect(shape, (Point::default(), 1.0, 0.0), "", &mut texts);
    }
    texts
}

/// The shapes with exactly this class, at any depth.
pub fn with_class<'a>(shapes: &'a [Shape], class: &str) -> Vec<&'a Shape> {
    let mut found = Vec::new();
    for shape in shapes {
        if attribute(shape, "class") == class {
            found.push(shape);
        } else if let Content::Shapes(parts) = &shape.content {
            found.extend(with_class(parts, class));
        }
    }
    found
}

/// The points of a path of straight segments.
pub fn points_of(path: &Shape) -> Vec<Point> {
    let numbers: Vec<f64> = attribute(path, "d").split(['M', 'L', ' ']).flat_map(str::parse).collect();
    numbers.chunks(2).map(|at| Point::new(at[0], at[1])).collect()
}

fn faults(frame: &Frame, screen: Screen, words: &Words) -> Vec<String> {
    let (scene, texts) = look(frame, screen, words);
    let middle = scene.servers.first().map_or(0.0, |top| top.at.x);
    let is_inside_ring = |note: &Note| match note {
        Note::Count { spot, .. } => (spot.center().x - middle).abs() < 1.0,
        Note::Captions { at, .. } => (at.x - middle).abs() < 1.0,
        _ => false,
    };
    let has_books = matches!(screen, Screen::Story(form) if layout_of(frame, form).books.is_some());
    let mut faults = Vec::new();
    let least = match screen {
        Screen::Raft(width, height, _, smallest) => {
            smallest / (width / scene.width).min(height / scene.height)
        }
        // On a phone of 390 px, the 400 units of these pictures make this 14 px.
        Screen::Story(form) if form.is_small() && scene.lesson_picture.is_some() => 15.0,
        Screen::Slide(_) | Screen::Story(..) => FONT,
    };
    let standing: Vec<&Text> = texts.iter().filter(|text| !text.is("packet") && !text.is("rides")).collect();
    let mut small = Vec::from_iter(texts.iter().filter(|text| text.size < least - 0.1));
    if matches!(screen, Screen::Story(Form::Wide)) && frame.lesson.is_some() && scene.lesson_picture.is_some()
    {
        // The width of a lesson's picture on a slide of 1280 by 720, where type that stands still has 20 px. For a
        // projector, the style sheet enlarges the servers' letters.
        let pixels = if frame.code.is_some() { 625.0 } else { 918.0 };
        small.extend(
            standing.iter().filter(|text| !text.is("letter") && text.size * pixels / scene.width < 19.9),
        );
    }
    faults.extend(small.iter().map(|text| format!("`{}` is too small", text.content)));
    let picture = Rect { left: 0.0, top: 0.0, width: scene.width, height: scene.height };
    let points = |path| Vec::from_iter((0..=30).map(|step| along(path, f64::from(step) / 30.0)));
    let routes = Vec::from_iter(scene.packets.iter().map(|shape| (shape, points(&shape.path))));
    for (nth, text) in standing.iter().enumerate() {
        let (content, outline) = (&text.content, Vec::from_iter(text.outline()));
        faults.extend(
            text.outline().any(|at| picture.distance(at) > 1.0).then(|| format!("`{content}` is clipped")),
        );
        faults.extend(text.leaves_its_body(&scene).then(|| format!("`{content}` leaves its server's body")));
        let covered =
            standing[..nth].iter().filter(|other| outline.iter().any(|at| other.distance(*at) == 0.0));
        faults.extend(covered.map(|other| format!("`{content}` overlaps `{}`", other.content)));
        if matches!(screen, Screen::Story(..)) && scene.lesson_picture.is_none() && !text.is("server") {
            let is_under = |at: Point| {
                scene
                    .servers
                    .iter()
                    .any(|it| Rect::around(it.at, 64.0 * it.scale, 64.0 * it.scale).distance(at) == 0.0)
            };
            let is_covered = !text.is("majority") && text.outline().any(is_under);
            faults.extend(is_covered.then(|| format!("`{content}` lies on a server")));
        }
        // A name is gone as soon as the messages move.
        let is_name = text.is("message-name");
        // A customer's message may brush what is opaque and in front of it, as long as its middle stays in sight.
        let is_opaque = text.is("books") || text.is("in-front") || (text.is("term-tag") && has_books);
        let crosses = |(shape, route): &&(&PacketShape, Vec<Point>)| match is_name {
            true => is_on(
                text,
                shape,
                cluster::motion::position(
                    shape,
                    cluster::motion::Moment { now: frame.at, reduced_motion: false },
                ),
            ),
            false if is_opaque => route.iter().any(|at| text.distance(*at) == 0.0),
            false => route.iter().any(|at| is_on(text, shape, *at)),
        };
        // In the Story view, a message that finds no way round a server passes behind it. Servers are painted
        // over the messages, so none covers what is written on a body.
        // A count of copies, or one that has no room beside its server, stands inside the ring, where every message passes.
        let is_in_front = text.is("head") && matches!(screen, Screen::Story(..))
            || text.is("note-of-episode")
                && (matches!(screen, Screen::Story(Form::Narrow)) || scene.notes.iter().any(is_inside_ring));
        // Routes are fixed for a cast, so they cannot avoid what one frame adds. On a phone, a side has no way round
        // its customer, nor has a full ring round every receipt, nor a phone round its second customer.
        let is_in_front = is_in_front
            || matches!(screen, Screen::Story(Form::SmallSide))
            || text.is("stock")
            || text.is("inventory")
            || text.is("saying") && frame.servers.len() > 5
            || text.is("client") && frame.clients.len() > 1 && matches!(screen, Screen::Story(Form::Narrow))
            || words.text("part.cut-off") == content
            || text.is("strip") && (frame.servers.len() != 5 || frame.clients.len() > 1);
        // More than five servers, or a low oval, can leave a customer's messages no way into the ring but behind a server.
        let is_tight = text.is("server") && (frame.servers.len() > 5 || scene.servers[0].scale <= 0.82);
        // So can four servers in a low picture, where the way to the right one leads between the books and a tag.
        let is_low_four = matches!(screen, Screen::Story(Form::Low)) && frame.servers.len() == 4;
        let is_tight = is_tight || (is_low_four && text.is("term-tag"));
        // The servers' messages pass beneath the books and the tag that goes with them.
        let is_behind = |shape: &PacketShape| {
            let is_of_server = shape.packet.term.is_some();
            is_in_front || (is_tight && !is_of_server) || (is_opaque && is_of_server)
        };
        faults.extend(routes.iter().filter(|(shape, _)| !is_behind(shape)).find(crosses).map(
            |(shape, _)| {
                format!(
                    "a message {} crosses `{content}`",
                    if shape.packet.term.is_some() { "of a server" } else { "of a client" }
                )
            },
        ));
    }
    let has_caches =
        matches!(screen, Screen::Story(form) if !form.is_comparison()) && scene.lesson_picture.is_none();
    let needs_strips = frame.clients.len() <= DETAILED_CLIENTS_MAX && !is_about_last_sword(frame);
    if has_caches && needs_strips && scene.operations.is_none() && scene.strips.len() != frame.servers.len() {
        faults.push("the strips are missing".to_string());
    }
    let leaders = frame.servers.iter().filter(|server| server.role == model::frame::Role::Leader).count();
    let needs_shelves = is_about_last_sword(frame) && frame.servers.len() <= 5 && scene.operations.is_none();
    if has_caches && needs_shelves && scene.shelves.len() != leaders {
        faults.push("a leader has no shelf".to_string());
    }
    for (server, strip) in frame.servers.iter().zip(&scene.strips).filter(|_| has_caches) {
        let saved: Vec<u64> =
            frame.answers.iter().filter(|it| it.server == server.id).map(|it| it.number).collect();
        // A retry can hit an older reply, which the frame does not list, or which the cache drops while the line stands.
        let is_older_hit = |number| strip.is_hit && saved.iter().any(|newer| *newer > number);
        let is_true =
            strip.receipt.map_or(saved.is_empty(), |number| saved.contains(&number) || is_older_hit(number));
        faults.extend(
            (!is_true).then(|| format!("{} has a receipt {:?} for {saved:?}", server.id, strip.receipt)),
        );
    }
    if matches!(screen, Screen::Raft(..)) {
        faults.extend(false_tiles(frame, &standing));
        faults.extend(false_count(frame, &standing));
        for name in standing.iter().filter(|text| text.is("message-name")) {
            let mut arrows = paint::picture(&scene, words).into_iter().flat_map(|it| solid_arrows(&it));
            let is_struck = arrows.any(|at| name.distance(at) == 0.0);
            faults.extend(is_struck.then(|| format!("an arrow crosses `{}`", name.content)));
        }
        let is_misplaced =
            |text: &&Text| text.content == words.text("raft.not-on-disk") && has_entry_after(text, &standing);
        faults
            .extend(standing.iter().any(is_misplaced).then(|| "an older entry is “not on disk”".to_string()));
    }
    faults
}

/// Points along the solid arrows in a shape.
fn solid_arrows(shape: &Shape) -> Vec<Point> {
    let Content::Shapes(parts) = &shape.content else { return Vec::new() };
    if attribute(shape, "class") != "arrow" {
        return parts.iter().flat_map(solid_arrows).collect();
    }
    let path = points_of(&parts[0]);
    (0..=30).map(|step| along(&path, f64::from(step) / 30.0)).collect()
}

/// Whether the row that a note stands in, or below, goes on to the right of the note.
fn has_entry_after(note: &Text, texts: &[&Text]) -> bool {
    let entries = || texts.iter().filter(|text| text.is("entries") && text.at.y < note.at.y + 3.0);
    let row = entries().map(|entry| entry.at.y).fold(0.0, f64::max);
    entries().any(|entry| entry.at.y == row && entry.at.x > note.at.x + note.width / 2.0)
}

fn is_on(text: &Text, shape: &PacketShape, at: Point) -> bool {
    let is_dot = matches!(&shape.symbol[..], [only] if only.tag == "circle");
    text.distance(at) < if is_dot { 5.0 } else { message::RADIUS - 2.0 }
}

/// Reads each term in a row together with the heading above it, and looks that entry up in the server's log.
fn false_tiles(frame: &Frame, texts: &[&Text]) -> Vec<String> {
    let of_class = |class| Vec::from_iter(texts.iter().filter(|text| text.is(class)));
    let (headings, mut badges, has_owners) =
        (of_class("headings"), of_class("letter"), !of_class("log-owner").is_empty());
    badges.retain(|text| text.is("log-owner") || !has_owners);
    let check = |tile: &&Text| {
        let nearest = |distance: f64| (10.0 * distance.abs()) as u32;
        let heading = headings.iter().min_by_key(|it| nearest(it.at.x - tile.at.x))?;
        let (index, term) = (heading.content.parse::<u64>().ok()?, tile.content.parse::<u64>().ok()?);
        let (row, _) = badges.iter().enumerate().min_by_key(|(_, it)| nearest(it.at.y - tile.at.y))?;
        let server = &frame.servers[row];
        let mut removed = frame.changes(server.id).flat_map(|change| match change {
            ChangeKind::Truncated { removed } => removed.as_slice(),
            _ => &[],
        });
        let entry =
            if tile.is("removed") { removed.find(|it| it.index == index) } else { server.entry(index) };
        (entry.map(|entry| entry.term) != Some(term))
            .then(|| format!("{} has no term {term} at {index}", server.id))
    };
    texts.iter().filter(|text| text.is("entries") || text.is("removed")).filter_map(check).collect()
}

/// Compares a count in the rule line, such as "It counts 2 of 5 votes", with the sockets of that server.
fn false_count(frame: &Frame, texts: &[&Text]) -> Option<String> {
    let explanation = frame.explanation()?;
    let counts = ["votes-so-far", "votes", "copies-so-far", "older-term", "copies-on-disk", "copies-counted"];
    let nth = explanation
        .grounds
        .iter()
        .position(|it| counts.iter().any(|name| it.text == format!("explain.reason.{name}")))?;
    let reason = rule_line(frame, &LANGUAGES[0])?.reasons.remove(nth);
    let said: usize =
        reason.parts.iter().find(|(_, is_value)| *is_value)?.0.split(' ').next()?.parse().ok()?;
    let mut shown =
        cluster::majority::Majority::of_votes(frame).into_iter().find(|it| it.server == explanation.server);
    let server = frame.server(explanation.server)?;
    if !explanation.grounds[nth].text.contains("votes") {
        let index = pins(frame)
            .find_map(|pin| if let Pin::Entry { index, .. } = pin { Some(index) } else { None })?;
        shown = cluster::majority::Majority::of_copies(frame, server, index);
    }
    let shown = shown.filter(|_| {
        server.role == model::frame::Role::Leader || server.role == model::frame::Role::Candidate
    })?;
    let tally = if explanation.grounds[nth].text.contains("votes") {
        format!("{}: ", server.id)
    } else {
        String::new()
    };
    let is_tally = |text: &&Text| {
        text.is("tally") && text.content.starts_with(&tally) && text.content.contains(&said.to_string())
    };
    let is_drawn = texts.iter().any(is_tally)
        || LANGUAGES
            .iter()
            .any(|words| texts.iter().any(|text| shown.captions(words).contains(&text.content)));
    (shown.members.len() != said || !is_drawn).then(|| {
        format!(
            "{} says {said}, but the sockets hold {} (drawn: {is_drawn})",
            explanation.decision,
            shown.members.len()
        )
    })
}

/// One example of each kind of fault.
#[derive(Default)]
pub struct Findings(Mutex<BTreeMap<String, String>>);

impl Findings {
    pub fn check(&self, frame: &Frame, turn: usize, origin: &str) {
        self.check_on(frame, SCREENS[turn % SCREENS.len()], &LANGUAGES[turn / SCREENS.len() % 2], origin);
    }

    pub fn check_on(&self, frame: &Frame, screen: Screen, words: &Words, origin: &str) {
        for fault in faults(frame, screen, words) {
            let kind =
                format!("{screen:?}: {}", fault.replace(|it: char| it.is_numeric() || it.is_uppercase(), ""));
            let example = format!("{origin} at {}, {} servers: {fault}", frame.at, frame.servers.len());
            self.0.lock().unwrap().entry(kind).or_insert(example);
        }
    }

    /// Checks a picture of the Story view at both sizes and in both languages.
    pub fn check_shop(&self, frame: &Frame, origin: &str) {
        for form in [Form::Wide, Form::Narrow] {
            LANGUAGES.iter().for_each(|words| self.check_on(frame, Screen::Story(form), words, origin));
        }
    }

    pub fn assert_none(self) {
        let findings = self.0.into_inner().unwrap();
        assert!(findings.is_empty(), "{findings:#?}");
    }
}
