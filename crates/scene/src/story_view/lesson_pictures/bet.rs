//! The bet in lesson 1, where the user guesses how long the queue will get. This module maps a tap to a place in the
//! lane, draws the places, and words the result.

use model::frame::Frame;
use model::words::{Words, plain};

use super::lane::Lane;
use super::parts::label;
use super::single_server::{Queue, people, plan};
use crate::cluster::layout::Layout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, rounded_square};
use crate::text::labels::args;

/// The number of places in the lane, and the highest possible bet.
pub const QUEUE_POSITIONS: u32 = 24;

/// Every fifth place shows its number.
const NUMBERED: u32 = 5;

fn lane(layout: &Layout) -> Lane {
    plan(layout).lane.lane()
}

/// The area that the lane's places occupy, in which the user can place a bet.
pub fn bet_area(layout: &Layout) -> Rect {
    let lane = lane(layout);
    let head = lane.places[0];
    let left = lane.places.iter().map(|at| at.x).fold(head.x, f64::min);
    let top = lane.entrance().y;
    Rect { left, top, width: head.x - left, height: head.y - top }.grown(lane.width / 2.0)
}

/// The queue position closest to a point, counted from 1.
pub fn nearest_position(layout: &Layout, at: Point) -> Option<u32> {
    let places = (1..).zip(lane(layout).places);
    places
        .min_by(|one, other| one.1.distance(at).total_cmp(&other.1.distance(at)))
        .map(|(position, _)| position)
}

/// True in the part of the lesson that has a bet, even after betting has closed.
pub fn has_bets(frame: &Frame) -> bool {
    frame.game.is_some()
        && frame.load.as_ref().is_some_and(|load| load.web_servers == 0 && load.users >= 50_000)
}

/// True if the user can place a bet now.
pub fn takes_bets(frame: &Frame) -> bool {
    has_bets(frame) && frame.game.as_ref().is_some_and(|game| game.ending.as_deref() == Some("fine"))
}

/// Draws the empty places that the user can bet on, and marks the current bet.
pub fn bet_shapes(frame: &Frame, layout: &Layout, bet: Option<u32>, words: &Words) -> Vec<Shape> {
    let Some(Queue::Steady(waiting)) = Queue::of(frame) else { return Vec::new() };
    let lane = lane(layout);
    let place = |(position, at): (u32, &Point)| {
        let is_chosen = Some(position) == bet;
        let is_taken = position <= waiting;
        let (class, half) = match (is_chosen, is_taken) {
            (true, true) => ("place chosen taken", lane.tile / 2.0 + 3.0),
            (true, false) => ("place chosen", lane.tile / 2.0),
            (false, false) if takes_bets(frame) => ("place", lane.tile / 2.0),
            (false, _) => return None,
        };
        let has_number = !is_taken && (is_chosen || position.is_multiple_of(NUMBERED));
        let number = label(position, *at).size(plan(layout).font).bold_or_faint(is_chosen);
        let number = has_number.then(|| number.shape());
        Some(group("", [rounded_square(class, *at, half, 0.48 * half)].into_iter().chain(number).collect()))
    };
    let name =
        |key| label(words.text(key), plan(layout).bet).size(plan(layout).font).anchor(Anchor::Start).bold();
    let name = match bet {
        Some(bet) => Some(name("bet.mine").remark(bet)),
        None => takes_bets(frame).then(|| name("bet.tap")),
    };
    (1..).zip(&lane.places).filter_map(place).chain(name.map(Label::shape)).collect()
}

/// A bet wins if it is off by at most this many positions.
const TOLERANCE: u32 = 2;

/// Replacements for the headline and its explanation after a bet. `None` keeps the lesson's own text.
pub(crate) fn bet_headline(bet: u32, frame: &Frame, words: &Words) -> [Option<String>; 2] {
    match frame.game.as_ref().and_then(|game| game.ending.as_deref()) {
        Some("fine") => [None, Some(words.text("bet.placed").to_string())],
        Some("slow") => [frame.load.as_ref().map(|load| result_text(bet, people(load), words)), None],
        _ => [None, None],
    }
}

fn result_text(bet: u32, line: u32, words: &Words) -> String {
    let key = if bet.abs_diff(line) <= TOLERANCE { "won" } else { "lost" };
    let args = args([("bet", plain(bet)), ("line", plain(line))]);
    words.fill(&format!("bet.{key}"), &args)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::layout::Form;
    use crate::cluster::tests::{one_machine, words};
    use model::frame::{Game, Point as Measured};
    use model::lesson::LessonId;
    use model::time::Time;

    /// A server near saturation: 950 purchases per second with a mean response time of 20 ms, so 19 are waiting.
    fn nearly_full(ending: &str) -> Frame {
        let game = Game {
            lesson: LessonId::SingleServer,
            part: model::wire::Part::Game,
            chapter: None,
            main_button: None,
            parts: Vec::new(),
            current_part: model::frame::LessonPart::Problem,
            extra: None,
            switched: None,
            has_foreign_rules: false,
            has_detours: false,
            viewpoint: None,
            variant: None,
            endings: Vec::new(),
            switch: None,
            moves: Vec::new(),
            touch: Vec::new(),
            slider: None,
            commands: 1,
            last_command: Time::ZERO,
            ordered_at: None,
            waits: true,
            ending: Some(ending.to_string()),
            speed_percent: None,
            pauses: false,
            named_servers: Vec::new(),
            is_off_course: false,
        };
        let mut frame = Frame { game: Some(game), ..one_machine() };
        frame.load.as_mut().expect("a machine under load").point = Some(Measured {
            users: 95_000,
            web_servers: 0,
            ms: 10_000,
            arrived: 950,
            answered: 950,
            failed: 0,
            mean_us: 20_000,
            p50_us: 14_000,
            p99_us: 90_000,
        });
        frame
    }

    #[test]
    fn bet_is_compared_with_the_final_queue_length() {
        let texts = |bet, ending| {
            bet_headline(bet, &nearly_full(ending), &words("en")).map(Option::unwrap_or_default)
        };
        assert_eq!(texts(3, "slow"), ["You guessed 3, and 19 are waiting.", ""]);
        assert_eq!(texts(17, "slow"), ["Good guess: 19 are waiting.", ""]);
        assert_eq!(texts(3, "fine"), ["", "You have made your guess. Now add customers."]);
    }

    #[test]
    fn every_position_can_be_tapped() {
        for form in [Form::Wide, Form::Narrow] {
            let layout = Layout::of(&one_machine(), form);
            let places = lane(&layout).places;
            assert_eq!(places.len(), QUEUE_POSITIONS as usize);
            for (position, at) in (1..).zip(places) {
                assert_eq!(bet_area(&layout).distance(at), 0.0);
                assert_eq!(nearest_position(&layout, at), Some(position));
            }
        }
    }
}
