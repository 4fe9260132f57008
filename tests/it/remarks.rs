//! A link to a prepared slide shows its topic's remarks only while they are true of the link's own run.

use model::time::Span;
use model::wire::Start;
use player::{Action, Hold, PreparedSlide};
use scene::slide::presses::Presses;
use simulation::share;
use simulation::sim::ENGINE;

use crate::support::screen::{Screen, visit};

/// The link to "Follower, candidate, leader" that an earlier engine has made.
fn link() -> String {
    let line =
        include_str!("../released/slides.txt").lines().find(|line| line.starts_with("roles |")).unwrap();
    format!("sandbox?{}", line.split_once('?').unwrap().1)
}

/// The lines of each press of that link, on a site whose own slide is the link's after `edit`.
fn captions(edit: impl Fn(&mut Start, &mut Presses)) -> Vec<Vec<String>> {
    let stored = share::decode(&link()).unwrap();
    assert!(stored.engine < ENGINE);
    let mut visit = visit(&link());
    let mut run = stored.start;
    let mut presses = visit.settings.steps().unwrap().clone();
    let count = presses.count;
    edit(&mut run, &mut presses);
    let fingerprint = presses.fingerprint(&run);
    visit.data.prepared_slides =
        vec![PreparedSlide { topic: "roles".into(), url: String::new(), fingerprint }];

    let mut screen = Screen::new(visit);
    screen.settle();
    let mut captions = Vec::new();
    for press in (0..=count).rev() {
        screen.press(Action::ShowPress(press));
        let Some(Hold::Press(caption)) = screen.player.hold() else { panic!("press {press}") };
        captions.insert(0, caption.whole().plain_lines());
    }
    captions
}

/// The parts of the topic's texts that these captions show, such as `title`.
fn written_parts(captions: &[Vec<String>]) -> Vec<String> {
    let words = tests::words("en");
    let shown = words.iter().filter(|(_, text)| captions.iter().flatten().any(|line| line == text));
    shown.filter_map(|(key, _)| Some(key.strip_prefix("topic.roles.")?.to_string())).collect()
}

#[test]
fn a_link_of_another_engine_has_todays_remarks() {
    let parts = written_parts(&captions(|run, _| run.options.reverse()));
    for part in ["title", "opening", "press-6", "point", "point-more"] {
        assert!(parts.contains(&part.to_string()), "{part}: {parts:?}");
    }
}

#[test]
fn after_any_edit_of_the_slide_a_link_keeps_only_its_title_and_its_point() {
    let edits: [fn(&mut Start, &mut Presses); 7] = [
        |run, _| run.seed += 1,
        |run, _| run.options[0].1 += 1,
        |run, _| _ = run.rules.pop(),
        |run, _| _ = run.commands.pop(),
        |run, _| run.at += Span::from_ms(1),
        |_, presses| presses.stops[0] -= 1,
        |_, presses| presses.count += 1,
    ];
    let unedited = captions(|_, _| ());
    for (nth, edit) in edits.into_iter().enumerate() {
        let captions = captions(edit);
        assert_eq!(written_parts(&captions), ["point", "title"], "edit {nth}");
        assert_eq!(captions.len(), unedited.len(), "edit {nth}");
    }
}

#[test]
fn a_link_to_a_retired_topic_keeps_its_own_title_and_point() {
    let line =
        include_str!("../released/slides.txt").lines().find(|line| line.starts_with("two-logs |")).unwrap();
    let mut screen = Screen::new(visit(&format!("sandbox?{}", line.split_once('?').unwrap().1)));
    screen.settle();

    let words = tests::words("en");
    for (press, key) in [(7, "topic.two-logs.point"), (0, "topic.two-logs.title")] {
        screen.press(Action::ShowPress(press));
        let Some(Hold::Press(caption)) = screen.player.hold() else { panic!("press {press}") };
        assert_eq!(caption.headline, words.text(key));
    }
}
