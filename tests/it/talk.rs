//! A talk's opening, bridges and ending stay true and legible, whichever patterns the speaker has removed or moved.

use driver::Driver;
use model::frame::Act;
use model::lesson::LessonId::{self, *};
use model::story::{Path, Story};
use model::wire::Start;
use model::words::Words;
use player::story::caption;
use scene::graphics::shape::{Content, Shape};
use scene::talk::{self, Place, Use};
use tests::words;

use crate::support::hands::WORDS;
use crate::support::legibility::{attribute, texts_of, with_class};

/// The patterns whose bits are set.
fn chosen(bits: u16) -> Vec<LessonId> {
    LessonId::patterns().filter(|pattern| bits & (1 << (pattern.number() - 1)) != 0).collect()
}

fn having(shown: &[LessonId]) -> Place {
    Place { shown: shown.to_vec(), ..Place::default() }
}

fn said(shape: &Shape, role: &str) -> Vec<String> {
    match &shape.content {
        Content::Text(text) if attribute(shape, "data-says") == role => vec![text.clone()],
        Content::Text(_) => Vec::new(),
        Content::Shapes(shapes) => shapes.iter().flat_map(|it| said(it, role)).collect(),
    }
}

/// The numbers on the pins, in rising order.
fn pins(shapes: &[Shape]) -> Vec<u8> {
    let mut pins = Vec::from_iter(
        texts_of(shapes).iter().filter(|it| it.is("on-pin")).map(|it| it.content.parse().unwrap()),
    );
    pins.sort_unstable();
    pins.dedup();
    pins
}

fn numbers(patterns: &[LessonId]) -> Vec<u8> {
    patterns.iter().map(|pattern| pattern.number()).collect()
}

fn assert_legible(screen: Shape, origin: &str) {
    let texts = texts_of(&[screen]);
    for (nth, text) in texts.iter().enumerate() {
        assert!(text.size >= 20.0, "{origin}: “{}” is small", text.content);
        let is_inside =
            text.outline().all(|at| (0.0..1_280.0).contains(&at.x) && (0.0..720.0).contains(&at.y));
        assert!(is_inside, "{origin}: “{}” leaves the slide", text.content);
        // A blue pin lies on a black one.
        for other in texts[..nth].iter().filter(|other| other.at != text.at) {
            let touch = text.outline().any(|at| other.distance(at) == 0.0);
            assert!(!touch, "{origin}: “{}” touches “{}”", text.content, other.content);
        }
    }
}

#[test]
fn the_finished_shop_names_the_patterns_of_its_talk_and_claims_raft_only_with_4_to_7() {
    let sheet = talk::shop(Use::Finished, &WORDS);
    for shown in (1..1 << 10).map(chosen) {
        let screen = [sheet.at(&having(&shown))];
        assert_eq!(pins(&screen), numbers(&shown));

        let is_raft = (4..=7).all(|number| numbers(&shown).contains(&number));
        let [title, caption] = ["title", "caption"].map(|role| said(&screen[0], role));
        assert_eq!((title.len(), caption.len()), (1, 1), "{shown:?}");
        assert_eq!(title[0].contains("Raft"), is_raft, "{shown:?}");

        let blue = pins(&Vec::from_iter(with_class(&screen, "of-raft").into_iter().cloned()));
        let of_raft = numbers(&shown).into_iter().filter(|number| is_raft && (3..=8).contains(number));
        assert_eq!(blue, Vec::from_iter(of_raft));
        assert_eq!(caption[0].contains("3 to 8"), blue.len() == 6, "{shown:?}");
    }
}

#[test]
fn a_bridge_between_any_two_patterns_names_the_first_and_marks_one_problem() {
    for words in ["en", "ko"].map(words) {
        let sheet = talk::shop(Use::Bridge, &words);
        for (last, next) in
            LessonId::patterns().flat_map(|last| LessonId::patterns().map(move |next| (last, next)))
        {
            let others = LessonId::patterns().filter(|it| ![last, next].contains(it));
            for shown in [vec![last], others.chain([last]).collect()].into_iter().filter(|_| last != next) {
                let origin = format!("{shown:?} before {next}");
                let screen = [sheet.at(&Place { shown, next: Some(next), has_address: false })];
                assert_eq!(said(&screen[0], "caption"), [talk::gain(last, &words)], "{origin}");
                assert_eq!(said(&screen[0], "title"), [talk::question(next, &words)], "{origin}");
                assert_eq!(pins(&screen), [last.number()], "{origin}");
                for only_one in ["shop-problem", "shop-wall"] {
                    assert_eq!(with_class(&screen, only_one).len(), 1, "{origin}: {only_one}");
                }
                let [screen] = screen;
                assert_legible(screen, &origin);
            }
        }
    }
}

#[test]
fn the_shop_has_no_part_before_its_pattern() {
    let sheet = talk::shop(Use::Bridge, &WORDS);
    let parts = [
        (StatelessWebServers, "machine web"),
        (Heartbeat, "heart"),
        (HighWaterMark, "shop-mark"),
        (IdempotentReceiver, "receipt"),
    ];
    for shown in (1..1 << 10).step_by(7).map(chosen) {
        let next = LessonId::patterns().find(|pattern| !shown.contains(pattern));
        let screen = [sheet.at(&Place { next, ..having(&shown) })];
        for (pattern, class) in parts {
            assert_eq!(
                !with_class(&screen, class).is_empty(),
                shown.contains(&pattern),
                "{shown:?}: {class}"
            );
        }
    }
}

#[test]
fn the_ends_are_legible() {
    let everything = Vec::from_iter(LessonId::patterns());
    for words in ["en", "ko"].map(words) {
        for sheet in [talk::opening(&words), talk::shop(Use::Finished, &words), talk::last_screen(&words)] {
            for (shown, has_address) in [(&everything[..], true), (&everything[..3], false)] {
                assert_legible(sheet.at(&Place { has_address, ..having(shown) }), &format!("{shown:?}"));
            }
        }
    }
}

#[test]
fn the_table_has_the_rows_of_its_talk_or_else_all() {
    let sheet = talk::systems(&WORDS);
    let rows = |shown: &[LessonId]| {
        let screen = sheet.at(&having(shown));
        (said(&screen, "caption").concat().contains("Your own API"), pins(&[screen]))
    };
    assert_eq!(rows(&[SingleServer, UpdateQueue, Heartbeat]), (false, vec![5, 9]));
    assert_eq!(rows(&[IdempotentReceiver]), (true, vec![10]));
    assert_eq!(rows(&[SingleServer]), (true, Vec::from_iter(3..=10)));
}

/// The headline of each screen, and its rows as the numbers of their patterns. The crash is 0.
fn finale(path: &str, words: &Words) -> Vec<(String, Vec<u8>)> {
    let story = Story::untitled(Start::lost_receipt(), Path::parse(path));
    let seen = |screen: model::story::Screen| {
        let rows = screen.frame.finale.as_ref().unwrap().listed().map(Act::pattern);
        let headline = caption(&story, &screen.place, &screen.frame, false, words).headline;
        (headline, rows.map(|it| it.map_or(0, LessonId::number)).collect())
    };
    Driver::new().screens(story.clone()).into_iter().map(seen).collect()
}

#[test]
fn the_finale_lists_the_patterns_of_its_talk_as_they_act_and_counts_only_all_seven() {
    let [(_, first), (headline, second)] = &finale("finale", &WORDS)[..] else {
        panic!("it has two screens")
    };
    assert_eq!((&first[..], &second[..]), (&[4, 3, 7, 0, 5, 6][..], &[4, 3, 7, 0, 5, 6, 8, 10][..]));
    assert!(headline.starts_with("Seven patterns"), "{headline}");
    assert_eq!(finale("finale-10-8-7-6-5-4-3", &WORDS)[1].0, *headline);

    let (headline, rows) = &finale("finale-1-10-3-6", &WORDS)[1];
    assert_eq!((headline.as_str(), &rows[..]), ("One sword, one payment.", &[3, 0, 6, 10][..]));
}

#[test]
fn the_finale_is_the_run_of_homes_story() {
    let screens = |path| Driver::new().screens(Story::untitled(Start::lost_receipt(), Path::parse(path)));
    for (finale, home) in screens("finale").into_iter().zip(&screens("main")[2..]) {
        assert_eq!(model::frame::Frame { finale: None, ..finale.frame }, home.frame);
    }
}
