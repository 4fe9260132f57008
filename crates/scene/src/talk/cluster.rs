//! The shop from pattern 4 on: five servers, each with its log on its disk. A is in the middle row.

use model::lesson::LessonId::{self, *};
use model::words::{Words, plain};

use super::Fact::{Last, Next, Shown};
use super::figures::{
    Look, curve, disk, entry, lane, plate, problem, question_mark, scaled, server, stall, web_servers,
};
use super::shop::{Pin, Use, customer};
use super::{Condition, Sheet};
use crate::cluster::message::{heart, receipt, request_number};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, line, path_shape, rectangle};
use crate::text::labels::args;

const Y: f64 = 438.0;
const LEADER: Point = Point::new(624.0, Y);
const FOLLOWERS_X: f64 = 772.0;

/// Each server's letter, the middle of its row, and the length of its log under a leader.
const ROWS: [(char, f64, usize); 5] =
    [('B', 286.0, 2), ('C', 356.0, 3), ('A', Y, 4), ('D', 520.0, 3), ('E', 590.0, 2)];

/// The middles of a log's entries. Three of the five servers have the third.
const ENTRIES_X: [f64; 4] = [850.0, 903.0, 956.0, 1_025.0];
const COMMITTED: usize = 3;
const ENTRY: f64 = 42.0;

const MARK_X: f64 = 992.0;
const TABLES_X: f64 = 1_097.0;
const REPLIES_X: f64 = 1_180.0;
const QUEUE: Rect = Rect { left: 384.0, top: Y - 30.0, width: 200.0, height: 60.0 };
const MAJORITY: Rect = Rect { left: 930.0, top: 329.0, width: 52.0, height: 218.0 };

const fn pin(pattern: LessonId, [x, y]: [f64; 2], name_anchor: Anchor, [tip_x, tip_y]: [f64; 2]) -> Pin {
    Pin { pattern, at: Point::new(x, y), name_anchor, tip: Point::new(tip_x, tip_y) }
}

pub(super) const PINS: [Pin; 10] = [
    pin(SingleServer, [548.0, 340.0], Anchor::End, [584.0, 394.0]),
    pin(StatelessWebServers, [262.0, 222.0], Anchor::Start, [262.0, 352.0]),
    pin(WriteAheadLog, [850.0, 222.0], Anchor::End, [850.0, 265.0]),
    pin(LeaderAndFollowers, [624.0, 280.0], Anchor::End, [624.0, 356.0]),
    pin(Heartbeat, [654.0, 664.0], Anchor::End, [708.0, 574.0]),
    pin(GenerationClock, [624.0, 608.0], Anchor::End, [624.0, 519.0]),
    pin(MajorityQuorum, [917.0, 664.0], Anchor::End, [956.0, 547.0]),
    pin(HighWaterMark, [MARK_X, 222.0], Anchor::Start, [MARK_X, 250.0]),
    pin(UpdateQueue, [540.0, 553.0], Anchor::End, [540.0, 468.0]),
    pin(IdempotentReceiver, [1_222.0, 664.0], Anchor::End, [1_192.0, 610.0]),
];

fn patterns_from(first: LessonId) -> impl Iterator<Item = LessonId> {
    LessonId::patterns().skip_while(move |pattern| *pattern != first)
}

/// Pattern 4 and all later ones need the five servers.
pub(super) fn is_shown() -> Condition {
    Condition::any(patterns_from(LeaderAndFollowers).flat_map(|pattern| [Shown(pattern), Next(pattern)]))
}

/// Only pattern 4's question can do without a leader.
fn has_leader() -> Condition {
    Condition::any(patterns_from(LeaderAndFollowers).map(Shown).chain(patterns_from(Heartbeat).map(Next)))
}

fn followers() -> impl Iterator<Item = (char, Point)> {
    ROWS.into_iter().filter(|(_, y, _)| *y != Y).map(|(letter, y, _)| (letter, Point::new(FOLLOWERS_X, y)))
}

pub(super) fn draw(sheet: &mut Sheet, used_as: Use, words: &Words) {
    let wall = stall(Rect { left: 206.0, top: 140.0, width: 1_044.0, height: 558.0 });
    sheet.add(is_shown(), wall);
    let problems = if used_as == Use::Bridge { problems() } else { Vec::new() };
    for (condition, area, _) in &problems {
        sheet.add(condition.clone(), [problem(*area)]);
    }

    way_in(sheet, used_as);
    servers(sheet, words);
    logs(sheet);

    for (condition, area, corner) in problems {
        sheet.add(condition, [question_mark(area, corner)]);
    }
}

/// Each outline of a next problem, with the corner that has its question mark.
fn problems() -> Vec<(Condition, Rect, [f64; 2])> {
    let rect = |left, top, width, height| Rect { left, top, width, height };
    let of_leader = || {
        is_shown() & Condition::any([SingleServer, StatelessWebServers, Heartbeat, GenerationClock].map(Next))
    };
    let leader = rect(556.0, 344.0, 136.0, 186.0);
    vec![
        (of_leader() & !Last(SingleServer), leader, [0.0, 0.0]),
        (of_leader() & Last(SingleServer), leader, [0.0, 1.0]),
        (is_shown() & Next(WriteAheadLog), rect(806.0, 396.0, 336.0, 84.0), [1.0, 0.0]),
        (Next(LeaderAndFollowers).into(), rect(733.0, 248.0, 78.0, 380.0), [0.0, 1.0]),
        (Next(MajorityQuorum).into(), rect(927.0, 250.0, 58.0, 378.0), [0.5, -0.05]),
        (Next(HighWaterMark).into(), rect(733.0, 248.0, 409.0, 146.0), [1.0, 0.0]),
        (Next(UpdateQueue).into(), rect(388.0, 396.0, 176.0, 84.0), [0.0, 0.0]),
        (Next(IdempotentReceiver).into(), rect(26.0, 348.0, 146.0, 170.0), [1.0, 0.0]),
    ]
}

/// Cheolsu, the web servers and the queue.
fn way_in(sheet: &mut Sheet, used_as: Use) {
    sheet.add(is_shown(), lane(&curve(Point::new(176.0, Y), LEADER)));
    let to_each = ROWS.map(|(_, y, _)| curve(Point::new(540.0, Y), Point::new(FOLLOWERS_X, y)));
    sheet.add(is_shown() & !has_leader(), lane(&to_each.concat()));
    sheet.add(
        is_shown() & Shown(StatelessWebServers),
        web_servers(Point::new(262.0, Y), 62.0, 0.7, [184.0, 340.0]),
    );
    sheet.add(is_shown(), [customer(used_as, Point::new(34.0, 362.0), 1.25)]);

    let orders = [0, 1, 2].map(|nth| entry(nth, false, Point::new(420.0 + 53.0 * nth as f64, Y), ENTRY));
    sheet.add(Shown(UpdateQueue), std::iter::once(rectangle("shop-card", QUEUE, 16.0)).chain(orders));
}

fn servers(sheet: &mut Sheet, words: &Words) {
    let wire = |from: Point, to: Point| path_shape("shop-wire", &curve(from, to));
    let to_disk = |from: Point| wire(from, Point::new(ENTRIES_X[0], from.y));
    let follower = |(letter, at)| [to_disk(at), server(letter, Look::Follower, at, 0.85)];

    let to_followers = followers().map(|(_, at)| wire(Point::new(676.0, Y), Point::new(748.0, at.y)));
    sheet.add(has_leader(), to_followers.chain([to_disk(LEADER), server('A', Look::Leader, LEADER, 1.55)]));
    sheet.add(is_shown() & !has_leader(), follower(('A', Point::new(FOLLOWERS_X, Y))));
    sheet.add(is_shown(), followers().flat_map(follower));

    let on_wire = |at: Point| Point::new(718.0, at.y + 0.24 * (Y - at.y));
    sheet.add(Shown(Heartbeat), followers().map(|(_, at)| scaled(heart(), on_wire(at), 1.25)));
    let term = words.fill("shop.term", &args([("term", plain(1))]));
    sheet.add(
        Shown(GenerationClock),
        [plate(&term, Rect::around(Point::new(LEADER.x, 502.0), 100.0, 34.0), 24.0)],
    );
}

fn logs(sheet: &mut Sheet) {
    let on_disk = |(_, y, _): (char, f64, usize)| {
        let side = Rect { left: 816.0, top: y - 29.0, width: 314.0, height: 56.0 };
        [disk(side), plate("₩", Rect::around(Point::new(TABLES_X, y + 2.0), ENTRY, ENTRY), 22.0)]
    };
    sheet.add(is_shown(), ROWS.into_iter().flat_map(on_disk));
    let majority = Label::new("3/5", MAJORITY.center().x, 481.0).size(22.0).bold();
    sheet.add(Shown(MajorityQuorum), [rectangle("shop-card", MAJORITY, 12.0), majority.shape()]);

    // An applied entry lies on its outline.
    let entries = |has: fn(char, usize) -> bool, is_applied: bool| -> Vec<Shape> {
        let row = |(letter, y, length)| {
            let columns = (0..length).filter(move |nth| has(letter, *nth));
            columns.map(move |nth| entry(nth, is_applied, Point::new(ENTRIES_X[nth], y), ENTRY))
        };
        ROWS.into_iter().flat_map(row).collect()
    };
    sheet.add(is_shown(), entries(|_, nth| nth < 2, false));
    sheet.add(has_leader(), entries(|_, nth| nth >= 2, false));
    let knows_commits = Condition::any([MajorityQuorum, HighWaterMark].map(Shown));
    sheet.add(knows_commits, entries(|letter, nth| letter == 'A' && nth < COMMITTED, true));
    let mark = path_shape("shop-mark", &line(&[250.0, 628.0].map(|y| Point::new(MARK_X, y))));
    sheet.add(Shown(HighWaterMark), entries(|letter, _| letter != 'A', true).into_iter().chain([mark]));

    let reply = |(_, y, _)| scaled(receipt(request_number(1), false), Point::new(REPLIES_X, y), 1.55);
    sheet.add(Shown(IdempotentReceiver), ROWS.map(reply));
}
