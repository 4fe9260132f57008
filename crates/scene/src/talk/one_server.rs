//! The shop of patterns 1 to 3: server A beside its disk, perhaps behind web servers.

use model::lesson::LessonId::{SingleServer, StatelessWebServers, WriteAheadLog};
use model::shop::Item;
use model::words::Words;

use super::Fact::{Next, Shown};
use super::figures::{Look, curve, disk, entry, lane, problem, question_mark, server, stall, web_servers};
use super::shop::{Pin, Use, customer};
use super::{Condition, Sheet, cluster};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, path_shape, rectangle};

const Y: f64 = 430.0;
const SERVER: Point = Point::new(820.0, Y);
const DISK: Rect = Rect { left: 930.0, top: 352.0, width: 220.0, height: 156.0 };
const WEB_SERVERS: Point = Point::new(490.0, Y);
const NAMES_Y: f64 = 546.0;

pub(super) const PINS: [Pin; 3] = [
    Pin {
        pattern: SingleServer,
        at: Point::new(820.0, 250.0),
        name_anchor: Anchor::End,
        tip: Point::new(820.0, 352.0),
    },
    Pin {
        pattern: StatelessWebServers,
        at: Point::new(490.0, 632.0),
        name_anchor: Anchor::Start,
        tip: Point::new(490.0, 580.0),
    },
    Pin {
        pattern: WriteAheadLog,
        at: Point::new(976.0, 250.0),
        name_anchor: Anchor::Start,
        tip: Point::new(976.0, 382.0),
    },
];

pub(super) fn draw(sheet: &mut Sheet, used_as: Use, words: &Words) {
    let here = || !cluster::is_shown();
    let [direct, behind_web] =
        [!Shown(StatelessWebServers), Shown(StatelessWebServers).into()].map(|it| here() & it);
    let wall = |left: f64| stall(Rect { left, top: 150.0, width: 1_230.0 - left, height: 536.0 });
    sheet.add(direct.clone(), wall(490.0));
    sheet.add(behind_web.clone(), wall(340.0));

    if used_as == Use::Bridge {
        let around_server = Rect { left: 720.0, top: 330.0, width: 198.0, height: 244.0 };
        let with_disk = Rect { width: 452.0, ..around_server };
        let of_server = Condition::any([Next(SingleServer), Next(StatelessWebServers)]);
        for (next, area) in [(of_server, around_server), (Next(WriteAheadLog).into(), with_disk)] {
            sheet.add(here() & next, [problem(area), question_mark(area, [0.0, 0.0])]);
        }
    }

    let from = |x: f64| lane(&curve(Point::new(x, Y), SERVER));
    let name = |key: &str, x: f64| Label::new(words.text(key), x, NAMES_Y).size(26.0).faint().shape();
    let alone = vec![customer(used_as, Point::new(130.0, 320.0), 1.95), name("talk.server", SERVER.x)];
    sheet.add(direct, [from(380.0), alone].concat());
    let with_web = vec![customer(used_as, Point::new(60.0, 325.0), 1.75), name("talk.database", SERVER.x)];
    sheet.add(
        behind_web,
        [from(290.0), web_servers(WEB_SERVERS, 112.0, 1.12, [320.0, 660.0]), with_web].concat(),
    );

    let wire = path_shape("shop-wire", &curve(SERVER, DISK.center()));
    sheet.add(
        here(),
        [wire, server('A', Look::Lone, SERVER, 2.3), disk(DISK), name("shop.disk", DISK.center().x)],
    );
    sheet.add(here() & !Shown(WriteAheadLog), [tables(DISK.at(0.5, 0.56))]);
    let log = [0, 1].map(|nth| entry(nth, false, Point::new(976.0 + 54.0 * nth as f64, 404.0), 44.0));
    sheet.add(here() & Shown(WriteAheadLog), log.into_iter().chain([tables(DISK.at(0.5, 0.77))]));
}

/// The balance and the items.
fn tables(middle: Point) -> Shape {
    let shapes = vec![
        rectangle("shop-card", Rect::around(Point::default(), 172.0, 60.0), 10.0),
        Label::new("₩", -36.0, 0.0).size(36.0).bold().shape(),
        draw_item(Item::LegendarySword, Point::new(36.0, 0.0), 46.0),
    ];
    group("", shapes).at(middle)
}
