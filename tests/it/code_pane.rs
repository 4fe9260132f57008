//! Compares the code pane with the state of the run, on each main path and after actions of the servers' menus.

use lessons::Lesson;
use model::frame::{Answer, Code, CodeValue, Entry, Frame, LineKind, Ran, Role, SavedAnswer, Server, Stride};
use model::ids::{Endpoint, ServerId};
use model::lesson::LessonId;
use model::shop::Item;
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

/// The English phrases that a part of a line may have, by the frame after the server's decision.
fn true_phrases(part: &str, server: &Server, after: &Frame) -> Vec<String> {
    let disk = server.disk.as_ref();
    let records = disk.iter().flat_map(|disk| disk.tables.outgoing.iter().map(|record| &record.entry));
    let orders = Vec::from_iter(records.chain(&server.log).filter(|entry| entry.item.is_some()));
    let applied = || orders.iter().filter(|entry| entry.index <= server.applied);
    let item = |entry: &Entry| if entry.item == Some(Item::LegendarySword) { "sword" } else { "shield" };
    let change = |entry: &&Entry| {
        let price = after.prices.of(entry.item.expect("an order"));
        format!("−{price}, +1 {}", item(entry))
    };
    let is_sold = |entry: &Entry| {
        let is_its = |it: &&SavedAnswer| {
            (it.server, Some(it.client), Some(it.number)) == (server.id, entry.client, entry.number)
        };
        after.answers.iter().find(is_its).is_some_and(|it| it.answer == Answer::Done)
    };
    let saved = |is_saved: bool| vec![if is_saved { "done" } else { "not yet" }.to_string()];
    let memory =
        after.accounts.iter().find(|it| it.server == server.id && it.owner == "Cheolsu").expect("an account");
    let tables = || &disk.expect("a lone server").tables;
    match part {
        "save(balance)" => saved(tables().money == memory.money),
        "save(items)" => saved(tables().items == memory.items),
        "tables" => match tables().items[&Item::LegendarySword] {
            0 => vec![format!("{}, no sword", tables().money)],
            count => vec![format!("{}, {count} sword{}", tables().money, if count > 1 { "s" } else { "" })],
        },
        "log.after(tables)" => applied().map(change).collect(),
        "order" if disk.is_some() => orders.iter().map(change).collect(),
        "order" => Vec::from_iter(orders.last().map(|entry| item(entry).to_string())),
        "shop.apply(order)" => {
            let result = |entry: &&Entry| match (after.clients.len(), is_sold(entry)) {
                (1, is_sold) => format!("{}: {}", item(entry), if is_sold { "sold" } else { "refused" }),
                (_, is_sold) => if is_sold { "bought" } else { "refused" }.to_string(),
            };
            applied().map(result).collect()
        }
        // The worker may have taken the order at once.
        "queue" => vec![format!("{} waiting", server.queue.max(1))],
        "orders" => {
            let count = orders.iter().filter(|entry| entry.index > server.durable_index).count();
            vec![format!("{count} order{}", if count > 1 { "s" } else { "" })]
        }
        "wait_for_commit()" => {
            // Each order is appended when it has arrived, and the one before it is committed.
            let timelines =
                || after.clients.iter().filter_map(|client| Some(client.requests.first()?.timeline));
            let commits = Vec::from_iter(timelines().filter_map(|it| it.committed_at));
            let starts = commits.iter().copied().chain(timelines().filter_map(|it| it.accepted_at));
            let end = *commits.iter().max().expect("a commit");
            let usual = after.latency + after.sync + after.latency;
            starts
                .map(|start| end.since(start))
                .chain([usual])
                .map(|wait| format!("{} ms", wait.ms()))
                .collect()
        }
        _ => panic!("nothing checks “{part}”"),
    }
}

/// Whether the frames before and after a server's decision have the value that the pane gives a part of its line.
fn is_true(line: &str, part: &str, value: &CodeValue, server: &Server, [before, after]: [&Frame; 2]) -> bool {
    let mut arrived = before.packets.iter().filter(|packet| packet.to == Endpoint::Server(server.id));
    let is = |expected: &dyn ToString| *value == CodeValue::Text(expected.to_string());
    let mut own_orders = server.log.iter().filter(|entry| entry.item.is_some() && entry.term == server.term);
    let mut saved = after.answers.iter().filter(|saved| saved.server == server.id);
    match (part, value) {
        (_, CodeValue::Operator) => true,
        (_, CodeValue::Series(all)) => {
            let newest = all.iter().rfind(|(id, _)| *id == server.id);
            newest.is_some_and(|(_, value)| is_true(line, part, value, server, [before, after]))
        }
        (_, CodeValue::Phrase(name, args)) => {
            true_phrases(part, server, after).contains(&WORDS.fill(&format!("code.{name}"), args))
        }
        ("random(3, 6)", _) => server.timer.as_ref().is_some_and(|timer| {
            is(&format!("{:.1}", (timer.due.since(timer.set).ms() as f64 / 100.0).round() / 10.0))
        }),
        ("votes", _) => {
            is(&after.episode.iter().flat_map(|it| &it.votes).filter(|vote| vote.0 == server.id).count())
        }
        ("term", _) if line.contains("ask_for_votes") && is(&server.term) => true,
        ("me", _) => is(&server.id),
        ("leader", _) => server.leader.is_some_and(|leader| is(&leader)),
        ("shop.balance", _) => after.accounts.iter().any(|it| it.server == server.id && is(&it.money)),
        ("term+1", _) => is(&server.term) && matches!(server.role, Role::Leader | Role::Candidate),
        ("message.term", _) => arrived.any(|packet| packet.term.is_some_and(|term| is(&term))),
        ("term", _) => before.server(server.id).is_some_and(|earlier| is(&earlier.term)),
        ("message", CodeValue::Term(term)) => {
            arrived.any(|packet| packet.term == Some(*term)) && *term < server.term
        }
        // The loop runs once for each order that waits for its copies.
        ("len(copies)", _) => own_orders.any(|order| {
            let was_waiting = before.server(server.id).is_some_and(|it| order.index > it.commit_index);
            was_waiting && is(&stored(server).iter().filter(|it| **it >= order.index).count())
        }),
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

/// The lit line with only this server's part of each series, if the server has run it.
fn share_of(code: &Code, server: ServerId) -> Option<Ran> {
    let mut ran = code.ran.clone().filter(|_| code.servers.contains(&server))?;
    for (_, value) in &mut ran.values {
        if let CodeValue::Series(all) = value {
            all.retain(|(id, _)| *id == server);
        }
    }
    Some(ran)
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

            let is_new = |server: &&Server| {
                let share = |frame: &Frame| frame.code.as_ref().and_then(|code| share_of(code, server.id));
                servers.contains(&server.id) && server.role != Role::Down && share(&before) != share(&after)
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
    assert_eq!(
        lit,
        [
            vec![1, 4, 6, 7],
            vec![1, 3, 6, 7],
            vec![0, 3, 5, 6, 7],
            vec![0, 2, 4, 7],
            vec![5, 7],
            vec![1, 6, 7],
            vec![2, 4, 6, 7],
            vec![1, 3, 4]
        ]
    );
}

#[test]
fn no_action_of_a_menu_lights_a_missing_line_or_a_false_value_or_spoils_the_picture() {
    let (lessons, findings) = (with_programs(), Findings::default());
    // Two acknowledgments at one instant, two orders that wait together, two votes at one instant, a long order on
    // its card, a leader whose arcs reach Cheolsu's bubble, a batch, and a receipt for a lost sword.
    let rare = [260, 356, 370, 691, 1_130, 1_305, 141];
    let seeds = Vec::from_iter((0..sample_size(12, 300) * lessons.len() as u32).chain(rare));
    parallel_for_each(0..seeds.len() as u32, |nth| {
        let seed = seeds[nth as usize];
        let lesson = lessons[seed as usize % lessons.len()];
        let case = format!("{lesson}, seed {seed}");
        let mut rng = Rng::new(seed, 202);
        let mut screen =
            Screen::at_stop(lesson, rng.below(6) as usize).unwrap_or_else(|| Screen::at(lesson.name()));
        for turn in 0..4 {
            let server = screen.frame.servers[rng.below(screen.frame.servers.len() as u64) as usize].id;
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
    assert!(
        described("heartbeat?rule=votes:many")
            .is_some_and(|it| it.contains("vote_request") && it.contains("(1 line missing)"))
    );
    // No line stands for these rules.
    assert_eq!(described("majority-quorum?rule=quorum:of-the-living"), None);
    assert_eq!(described("generation-clock?rule=dedupe:off"), None);
}

#[test]
fn the_lines_of_an_election_are_unreached_until_a_timer_fires() {
    let unreached = |screen: Screen| {
        screen
            .frame
            .code
            .iter()
            .flat_map(|code| &code.lines)
            .filter(|it| it.kind == LineKind::Unreached)
            .count()
    };
    let stops = (0..).map_while(|stop| Screen::at_stop(LessonId::Heartbeat, stop));
    assert_eq!(Vec::from_iter(stops.map(unreached)), [3, 3, 0, 0, 0, 0]);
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
