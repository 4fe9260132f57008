//! A talk's first and last screen. Both have the speaker's own title and name.

use model::lesson::LessonId::{self, SingleServer, StatelessWebServers, WriteAheadLog};
use model::shop::{Item, Prices};
use model::words::Words;

use super::Fact::{Address, First, Shown};
use super::figures::{Look, cheolsu, plate, server, stall};
use super::sheet::{MARGIN, line_at};
use super::{Condition, Sheet};
use crate::export::pptx::TextBox;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, circle, group, line, path_shape, rectangle};
use crate::queries::Mood;
use crate::text::labels::money;

const FLOOR_Y: f64 = 630.0;

const TITLE: TextBox = TextBox { area: [MARGIN, 80.0, 754.0, 220.0], size: 72.0 };
const SPEAKER: TextBox = TextBox { area: [MARGIN, 312.0, 754.0, 46.0], size: 32.0 };

const BYLINE: TextBox = line_at(676.0, 24.0);
const CODE: Rect = Rect { left: 736.0, top: 56.0, width: 488.0, height: 488.0 };

pub fn opening(words: &Words) -> Sheet {
    let mut sheet = Sheet::new(TITLE, SPEAKER);
    let has_all = || Condition::all(LessonId::patterns().map(Shown));
    for (condition, key) in [(has_all(), "talk.title-of-all"), (!has_all(), "talk.title")] {
        sheet.add(condition, [field("talk", "title", TITLE, words.text(key))]);
    }
    sheet.add(Condition::ALWAYS, [field("speaker", "caption", SPEAKER, "")]);
    for (key, y) in [("talk.wish", 540.0), ("talk.doubt", 586.0)] {
        sheet.add(Condition::ALWAYS, [from_left(words.text(key), MARGIN, y, 32.0).faint().shape()]);
        sheet.note(Condition::ALWAYS, words.text(key));
    }
    sheet.describe(Condition::ALWAYS, words.text("talk.opening-picture"));

    let window = Rect { left: 906.0, top: 176.0, width: 280.0, height: 200.0 };
    let price = money(Prices::default().of(Item::LegendarySword), words);
    let mut shapes = stall(Rect { left: 868.0, top: 84.0, width: 356.0, height: FLOOR_Y - 84.0 });
    shapes.extend([
        rectangle("shop-window", window, 16.0),
        draw_item(Item::LegendarySword, window.at(0.5, 0.44), 170.0),
        plate(&price, Rect::around(window.at(0.5, 1.0), 172.0, 48.0), 32.0),
        rectangle(
            "shop-counter",
            Rect { left: 868.0, top: 560.0, width: 356.0, height: FLOOR_Y - 560.0 },
            0.0,
        ),
        rectangle("shop-card", Rect { left: 855.0, top: 550.0, width: 382.0, height: 20.0 }, 6.0),
        arm([Point::new(790.0, 600.0), Point::new(850.0, 540.0), Point::new(876.0, 410.0)]),
        cheolsu(Mood::Calm, Point::new(610.0, FLOOR_Y - 257.0), 2.3),
        floor(1_244.0),
    ]);
    sheet.add(Condition::ALWAYS, shapes);

    let on_counter =
        |letter, look, x: f64, scale: f64| server(letter, look, Point::new(x, 549.0 - 34.0 * scale), scale);
    let begins_small = || Condition::any([SingleServer, StatelessWebServers, WriteAheadLog].map(First));
    sheet.add(begins_small(), [on_counter('A', Look::Lone, 1_110.0, 1.75)]);
    let followers = [('B', 928.0), ('C', 988.0), ('D', 1_132.0), ('E', 1_192.0)];
    let followers = followers.map(|(letter, x)| on_counter(letter, Look::Follower, x, 0.84));
    sheet.add(!begins_small(), followers.into_iter().chain([on_counter('A', Look::Leader, 1_060.0, 1.2)]));
    sheet
}

pub fn last_screen(words: &Words) -> Sheet {
    let mut sheet = Sheet::new(TextBox { area: [MARGIN, 72.0, 660.0, 72.0], size: 54.0 }, BYLINE);
    let hand = Point::new(392.0, 500.0);
    let shapes = [
        draw_item(Item::LegendarySword, Point::new(hand.x + 62.0, hand.y - 62.0), 220.0),
        arm([Point::new(320.0, 600.0), Point::new(372.0, 580.0), hand]),
        cheolsu(Mood::Happy, Point::new(76.0, FLOOR_Y - 325.0), 2.9),
        floor(660.0),
        field("byline", "caption", BYLINE, ""),
    ];
    sheet.add(Condition::ALWAYS, shapes);
    sheet.describe(Condition::ALWAYS, words.text("talk.last-picture"));

    sheet.title(Address, words.text("talk.try"));
    sheet.note(Address, words.text("talk.try-more"));
    let code = Shape::new("svg")
        .with("x", CODE.left)
        .with("y", CODE.top)
        .with("width", CODE.width)
        .with("height", CODE.height);
    let address = Label::new("", CODE.center().x, 596.0).size(34.0).bold().shape();
    let address = address.with("data-field", "address").with("data-says", "note");
    let shapes = [
        from_left(words.text("talk.try-more"), MARGIN, 176.0, 32.0).faint().shape(),
        rectangle("shop-code", CODE.grown(8.0), 16.0),
        code.with("data-field", "code").with_children(vec![path_shape("shop-modules", "")]),
        address.with("data-width", CODE.width + 80.0),
    ];
    sheet.add(Address, shapes);

    sheet.title(!Address, words.text("talk.questions"));
    let sources = [
        ("Patterns of Distributed Systems", "Unmesh Joshi, 2023"),
        (words.text("talk.paper"), "raft.github.io"),
    ];
    let mut list = vec![from_left(words.text("talk.read-on"), 716.0, 260.0, 28.0).faint().shape()];
    for ((title, detail), y) in sources.into_iter().zip([326.0, 450.0]) {
        list.push(from_left(title, 716.0, y, 31.0).bold().shape());
        list.push(from_left(detail, 716.0, y + 42.0, 28.0).faint().shape());
        sheet.note(!Address, &format!("{title} ({detail})"));
    }
    sheet.add(!Address, list);
    sheet
}

fn from_left(text: &str, x: f64, y: f64, size: f64) -> Label {
    Label::new(text, x, y).anchor(Anchor::Start).size(size)
}

/// A place for the speaker's own words. Only HTML can wrap them.
fn field(
    name: &str,
    says: &str,
    TextBox { area: [left, top, width, height], size }: TextBox,
    text: &str,
) -> Shape {
    let area = Shape::new("foreignObject")
        .with("x", left)
        .with("y", top)
        .with("width", width)
        .with("height", height);
    let room = area.with("data-width", width).with("data-height", height).with("font-size", size);
    room.with("data-field", name)
        .with("data-says", says)
        .with_children(vec![Shape::new("div").with_text(text)])
}

/// From the shoulder around the elbow to the hand.
fn arm(points: [Point; 3]) -> Shape {
    let [shoulder, elbow, hand] = points.map(|at| format!("{} {}", at.x, at.y));
    let sleeve =
        ["sleeve-edge", "sleeve"].map(|class| path_shape(class, &format!("M{shoulder} Q{elbow} {hand}")));
    group("", sleeve.into_iter().chain([circle("skin hand", 27.0).at(points[2])]).collect())
}

fn floor(right: f64) -> Shape {
    path_shape("shop-floor", &line(&[MARGIN, right].map(|x| Point::new(x, FLOOR_Y))))
}
