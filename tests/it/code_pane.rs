//! Compares the code pane with the state of the run, on each main path and after actions of the servers' menus.

use lessons::Lesson;
use model::frame::{Code, CodeValue, Frame, LineKind, Ran, Role, Server, Stride};
use model::ids::Endpoint;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::ToWorker;
use player::Action;
use scene::code_pane::Pane;
use scene::selection::Selection;
use search::{Rng, parallel_for_each};
use tests::sample_size;

use crate::support::hands::{WORDS, offered};
use crate::support::legibility::Findings;
use crate::support::screen::Screen;

fn with_programs() -> Vec<LessonId> {
    Lesson::ALL.iter().filter(|lesson| lesson.program.is_some()).map(|lesson| lesson.id).collect()
}

/// The number of the purchase at this index, as lesson 8 counts.
fn number(server: &Server, index: u64) -> u64 {
    let first = server.log.iter().find(|entry| entry.item.is_some()).expect("a purchase");
    (index + 1).saturating_sub(first.index)
}

/// How far each server has the leader's log, as far as the leader knows. The furthest comes first.
fn stored(leader: &Server) -> Vec<u64> {
    let mut all = Vec::from_iter(leader.progress.iter().map(|it| it.matched).chain([leader.durable_index]));
    all.sort_unstable_by(|one, other| other.cmp(one));
    all
}

/// Whether the frames before and after a server's decision have the value that the pane gives a part of its line.
fn is_true(line: &str, part: &str, value: &CodeValue, server: &Server, [before, after]: [&Frame; 2]) -> bool {
    let mut arrived = before.packets.iter().filter(|packet| packet.to == Endpoint::Server(server.id));
    let is = |expected: &dyn ToString| *value == CodeValue::Text(expected.to_string());
    let newest_order = server.log.iter().rfind(|entry| entry.item.is_some() && entry.term == server.term);
    let mut saved = after.answers.iter().filter(|saved| saved.server == server.id);
    match (part, value) {
        (_, CodeValue::Operator) => true,
        ("term+1", _) => is(&server.term) && server.role == Role::Leader,
        ("message.term", _) => arrived.any(|packet| packet.term.is_some_and(|term| is(&term))),
        ("term", _) => before.server(server.id).is_some_and(|earlier| is(&earlier.term)),
        ("message", CodeValue::Term(term)) => {
            arrived.any(|packet| packet.term == Some(*term)) && *term < server.term
        }
        ("len(copies)", _) => newest_order
            .is_some_and(|order| is(&stored(server).iter().filter(|it| **it >= order.index).count())),
        ("quorum", _) => after.quorum.as_ref().is_some_and(|quorum| is(&quorum.copies)),
        ("n", _) if line.contains("majority") => is(&number(server, stored(server)[2])),
        ("n", _) => is(&number(server, server.applied)),
        ("stored", _) => {
            is(&Vec::from_iter(stored(server).iter().map(|it| number(server, *it).to_string())).join(", "))
        }
        ("min(n, message.mark)", CodeValue::Text(text)) => {
            let has_mark = |mark: u64| text.contains(&format!(", {})", number(server, mark)));
            arrived.any(|packet| packet.rpc.leader_commit.is_some_and(has_mark))
                && text.ends_with(&format!("= {}", number(server, server.commit_index)))
        }
        ("order", CodeValue::Order(client, order)) => server
            .log
            .iter()
            .any(|it| (it.client, it.number) == (Some(*client), Some(*order)) && it.index <= server.applied),
        ("order.id", CodeValue::Order(client, order)) => {
            saved.any(|it| (it.client, it.number) == (*client, *order))
        }
        ("reply", CodeValue::Answer(answer)) => saved.any(|it| it.answer == *answer),
        _ => panic!("nothing checks “{part}” in “{line}”"),
    }
}

/// The result of the comparison that the values spell out, if they are one.
fn result(ran: &Ran) -> Option<bool> {
    let [(_, CodeValue::Text(left)), (operator, CodeValue::Operator), (_, CodeValue::Text(right))] =
        &ran.values[..]
    else {
        return None;
    };
    let [left, right] = [left, right].map(|text| text.parse::<u64>().expect("a number"));
    Some(if operator == "<" { left < right } else { left > right })
}

/// Goes through the run on the screen message by message, up to the present. Returns each line that it has seen lit.
fn check_run(screen: &mut Screen, case: &str) -> Vec<usize> {
    let (end, to) = (screen.frame.event_count, screen.frame.at);
    let mut before = screen.driver.receive(ToWorker::Seek { at: Time::ZERO }).into_done().frame;
    let mut lit = Vec::new();
    while before.event_count < end {
        screen.driver.receive(ToWorker::AdvanceToStep {
            to,
            stride: Stride::Line,
            stops_at_heartbeats: true,
        });
        let after = screen.driver.receive(ToWorker::State).into_done().frame;
        if let Some(Code { lines, ran: Some(ran), servers }) = &after.code {
            assert!(
                lines[ran.lines.clone()].iter().all(|line| line.kind != LineKind::Missing),
                "{case}: {ran:?}"
            );
            assert!(result(ran).is_none_or(|result| ran.holds == Some(result)), "{case}: {ran:?}");

            let earlier = before.code.as_ref().filter(|code| code.ran.as_ref() == Some(ran));
            let is_new = |server: &&Server| {
                servers.contains(&server.id) && earlier.is_none_or(|it| !it.servers.contains(&server.id))
            };
            for server in after.servers.iter().filter(is_new) {
                let line = &lines[ran.lines.start].text;
                for (part, value) in &ran.values {
                    let is_true = is_true(line, part, value, server, [&before, &after]);
                    assert!(
                        is_true,
                        "{case}, at {:?}: {} has no {value:?} for “{part}” in “{line}”",
                        after.at, server.id
                    );
                }
            }
            lit.push(ran.lines.start);
        }
        before = after;
    }
    lit
}

#[test]
fn a_main_path_lights_the_deciding_lines_with_the_values_of_the_run() {
    let lit_lines = |lesson: LessonId| {
        let stops = (0..).map_while(|stop| Screen::at_stop(lesson, stop));
        let mut lit = Vec::from_iter(stops.flat_map(|mut screen| check_run(&mut screen, lesson.name())));
        lit.sort_unstable();
        lit.dedup();
        lit
    };
    let lit = Vec::from_iter(with_programs().into_iter().map(lit_lines));
    assert_eq!(lit, [vec![0, 2, 4, 7], vec![5, 7], vec![1, 6, 7], vec![1, 3, 4]]);
}

#[test]
fn no_action_of_a_menu_lights_a_missing_line_or_a_false_value_or_spoils_the_picture() {
    let (lessons, findings) = (with_programs(), Findings::default());
    parallel_for_each(0..sample_size(12, 300) * lessons.len() as u32, |seed| {
        let lesson = lessons[seed as usize % lessons.len()];
        let case = format!("{lesson}, seed {seed}");
        let mut rng = Rng::new(seed, 202);
        let mut screen =
            Screen::at_stop(lesson, rng.below(6) as usize).unwrap_or_else(|| Screen::at(lesson.name()));
        for turn in 0..4 {
            let server = screen.frame.servers[rng.below(5) as usize].id;
            let mut items = offered(&screen.frame, Selection::Server(server));
            screen.press(Action::Commands(items.swap_remove(rng.below(items.len() as u64) as usize).1));
            screen.press(Action::Pause);
            if let Some(press @ Action::MakeMove(_)) = screen.main_press().filter(|_| rng.below(2) == 0) {
                screen.press(press);
            }
            for _ in 0..rng.below(12) {
                screen.press(Action::Step);
            }
            findings.check(&screen.frame, seed as usize + turn, &case);
        }
        check_run(&mut screen, &case);
    });
    findings.assert_none();
}

#[test]
fn the_rules_in_force_choose_the_lines() {
    let described = |url| Pane::of(&Screen::at(url).frame).map(|pane| pane.describe(&WORDS).join("\n"));
    assert!(described("majority-quorum").is_some_and(|it| it.contains("(4 lines missing)")));
    assert!(
        described("majority-quorum?rule=quorum:all").is_some_and(|it| it.contains("✕   quorum = servers"))
    );
    assert!(described("generation-clock?rule=generation:checked").is_some_and(|it| !it.contains("missing")));
    // No line stands for these rules.
    assert_eq!(described("majority-quorum?rule=quorum:of-the-living"), None);
    assert_eq!(described("generation-clock?rule=dedupe:off"), None);
}

#[test]
fn the_pane_is_only_in_the_story_view_of_a_game() {
    let has_pane = |screen: &Screen| screen.frame.code.is_some() && screen.player.situation().shows_code;
    assert!(has_pane(&Screen::at("high-water-mark")) && has_pane(&Screen::at("high-water-mark?embed=1")));
    for query in
        ["view=raft", "view=timeline", "embed=1&controls=none", "embed=1&ask=1", "embed=1&ask=1&step=game"]
    {
        assert!(!has_pane(&Screen::at(&format!("high-water-mark?{query}"))), "{query}");
    }
    let mut challenge = Screen::at("high-water-mark");
    challenge.press(Action::Challenge);
    assert!(!has_pane(&challenge));
}
