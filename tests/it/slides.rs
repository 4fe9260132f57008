//! Reads the URLs and the items of `tests/slides.json`, as `tests/slides.test.mjs` does with the scripts.

use std::collections::BTreeMap;

use player::host::slide_params::{Counter, SlideKind};
use scene::slide::Slide;
use scene::story_slide::StoryItem;
use serde_json::Value;

use crate::support::parameters;
use crate::support::screen::{Screen, visit_in};

fn rows(table: &str) -> Vec<Value> {
    let all: Value = serde_json::from_str(include_str!("../slides.json")).unwrap();
    all[table].as_array().unwrap().clone()
}

#[test]
fn each_url_gives_its_slide() {
    for row in rows("urls") {
        let (visit, _) = visit_in(row["url"].as_str().unwrap(), row["isFramed"] == true);
        let player = Screen::new(visit).player;
        let settings = &player.visit().settings;

        let kind = match settings.slide {
            Some(SlideKind::Question(_)) => "question",
            Some(SlideKind::Steps(_)) => "steps",
            Some(SlideKind::Story(_)) => "story",
            None => "none",
        };
        let counter = match settings.counter {
            Counter::Own => "own",
            Counter::Deck => "deck",
            Counter::Lecture { .. } => "lecture",
        };
        assert_eq!(kind, row["kind"], "{row}");
        assert_eq!(counter, row["counter"].as_str().unwrap_or("own"), "{row}");
        assert_eq!(settings.is_embedded, row["isPresented"] == true, "{row}");

        let last = player.last_press().map(u64::from);
        let press = if row["press"] == "last" { last } else { row["press"].as_u64() };
        assert_eq!(u64::from(player.press().unwrap_or(0)), press.unwrap_or(0), "{row}");
        assert_eq!(last, row["presses"].as_u64().or(last), "{row}");
    }
}

#[test]
fn each_item_gives_its_parameters() {
    for row in rows("items") {
        let item = row["item"].as_str().unwrap();
        let mut expected = BTreeMap::from_iter(parameters(&format!("?{}", row["query"].as_str().unwrap())));
        let actual = match (StoryItem::parse(item), Slide::parse(item)) {
            (Some(story), None) => {
                assert_eq!(row["kind"], "story");
                assert_eq!(row["page"], story.page.folder());
                assert_eq!(story.to_string(), item);
                // A card has the presses of a main path.
                let presses = expected.entry("presses".into()).or_insert("1".into());
                parameters(&format!("?{}", story.query(presses.parse().unwrap())))
            }
            (None, Some(slide)) => {
                assert_eq!(row["kind"], "steps");
                expected.entry("panels".into()).or_insert("ring-logs-caches".into());
                let others = [("embed", "1".to_string()), ("s", slide.share.clone())];
                slide
                    .parameters()
                    .into_iter()
                    .chain(others)
                    .map(|(name, value)| (name.into(), value))
                    .collect()
            }
            _ => {
                assert_eq!(row["kind"], "question");
                continue;
            }
        };
        assert_eq!(BTreeMap::from_iter(actual), expected, "{item}");
    }
}

#[test]
fn the_table_has_every_parameter_of_a_slide_with_steps() {
    let queries =
        Vec::from_iter(rows("items").iter().map(|row| format!("&{}", row["query"].as_str().unwrap())));
    for name in Slide::parameter_names() {
        assert!(queries.concat().contains(&format!("&{name}=")), "add an item with `{name}`");
    }
}

#[test]
fn a_damaged_item_is_no_slide() {
    for row in rows("damagedItems") {
        let item = row.as_str().unwrap();
        assert_eq!((StoryItem::parse(item), Slide::parse(item)), (None, None), "{item}");
    }
}
