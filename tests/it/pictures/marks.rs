//! The marks in a picture agree with the words beside it.

use model::frame::SlidePlan;
use scene::slide::presses::Presses;

use super::*;
use crate::support::legibility::{texts_of, with_class};

/// C misses a purchase, and the next leader repairs its log.
const REPAIR: &str = "world seed=4 customers=1 sync-ms=40 jitter-ms=100 pre-vote=off check-quorum=off
    time-out server=A
    until A mark=1
    crash server=C
    buy client=Cheolsu item=magic-shield
    until Cheolsu 1=done
    crash server=A
    restart server=C
    time-out server=B
    until C mark=4";

fn from_start(script: &str) -> Start {
    Start { at: Time::ZERO, ..Script::read(script).unwrap().run() }
}

/// The frame of each press, as the page loads it.
fn presses_of(start: &Start, count: u16) -> Vec<Frame> {
    let presses = Presses::new(count, Stride::Raft);
    (0..=count).map(|press| World::new(1).ask(player::press_request(start, &presses, press)).frame).collect()
}

/// Three purchases that all logs share, and then a partition in which both leaders append.
fn diverging() -> Start {
    let past = "world seed=4 servers=7 customers=1 check-quorum=off patience-ms=60000\ntime-out server=A\npass ms=2000\n"
        .to_string()
        + &"buy client=Cheolsu item=magic-shield\npass ms=2000\n".repeat(3);
    let split = "partition groups=AB/CDEFG\nbuy client=Cheolsu item=legendary-sword\npass ms=9000";
    Start { at: Script::read(&past).unwrap().run().at, ..Script::read(&(past + split)).unwrap().run() }
}

#[test]
fn a_slide_folds_its_shared_past_and_no_tile_moves() {
    let frames = presses_of(&diverging(), 20);
    assert!(frames[20].servers[0].last_term < frames[20].servers[6].last_term);

    let mut first_tiles = Vec::new();
    for frame in &frames {
        assert_eq!(frame.slide_plan, SlidePlan::of(&frames));
        let (scene, texts) = look(frame, Screen::Slide("ring-logs-caches"), &LANGUAGES[0]);
        assert!(texts.iter().any(|text| text.content == "1–4"));
        assert!(scene.packets.is_empty());
        first_tiles.push(with_class(&scene.overlay, "tile gen-1 committed")[0].clone());
    }
    assert!(first_tiles.iter().all(|tile| *tile == first_tiles[0]));
}

#[test]
fn a_slide_unfolds_a_past_in_which_the_logs_come_to_differ() {
    let mut frame = presses_of(&diverging(), 1).remove(0);
    frame.servers[3].log[2].term += 1;
    let (_, texts) = look(&frame, Screen::Slide("ring-logs"), &LANGUAGES[0]);
    let headings = texts.iter().filter(|text| text.is("headings")).map(|text| text.content.as_str());
    assert_eq!(Vec::from_iter(headings), ["index", "1–2", "3", "4", "5"]);
}

/// The letters of the rows that have a red bar.
fn barred_rows(frame: &Frame) -> String {
    let (scene, _) = look(frame, Screen::Raft(1_216.0, 490.0, "ring-logs", 20.0), &LANGUAGES[0]);
    let rows = frame.servers.iter().zip(with_class(&scene.overlay, "log"));
    let barred = rows.filter(|(_, row)| !with_class(std::slice::from_ref(row), "cut-off").is_empty());
    barred.map(|(server, _)| server.id.to_string()).collect()
}

#[test]
fn the_red_bars_stay_with_the_servers_that_the_sentence_calls_cut_off() {
    for (groups, expected) in
        [("AB/CDE", "AB"), ("ABC/DE", "DE"), ("BCDE/A", "A"), ("AC/BDE", "AC"), ("AB/CD", "AB")]
    {
        let servers = groups.len() - 1;
        let script = format!(
            "world seed=4 servers={servers}\ntime-out server=A\npass ms=2000\npartition groups={groups}"
        );
        let steps = driver::slide::pictures(&from_start(&script), Stride::Raft).take(40);
        let divided: Vec<Frame> = steps.filter(|frame| !frame.links.is_empty()).collect();

        let Some((model::frame::Fact::CutOff { servers }, _)) = &divided[0].headline else {
            panic!("{groups} has no sentence")
        };
        assert_eq!(servers.iter().map(ToString::to_string).collect::<String>(), expected);
        for frame in &divided {
            assert_eq!(barred_rows(frame), expected, "{groups} at {}", frame.at);
        }
    }
}

#[test]
fn a_still_picture_draws_no_mark_of_a_leader_without_its_key() {
    let mut slides = Vec::new();
    for (width, height) in [(1_216.0, 490.0), (972.0, 600.0), (632.0, 280.0), (374.0, 400.0)] {
        for panels in ["ring-logs-caches", "ring-logs", "logs-caches"] {
            slides.push(Screen::Raft(width, height, panels, 20.0));
        }
    }

    let mut marks_seen = 0;
    for servers in [5, 9] {
        let script = REPAIR.replace("seed=4", &format!("seed=4 servers={servers}"));
        for (nth, frame) in driver::slide::pictures(&from_start(&script), Stride::Raft).take(60).enumerate() {
            for &screen in &slides {
                let (scene, texts) = look(&frame, screen, &LANGUAGES[nth % 2]);
                for (class, key) in [("match-index", "● matchIndex"), ("next-index", "▲ nextIndex")] {
                    let has_mark = !with_class(&scene.overlay, class).is_empty();
                    let has_key = texts.iter().any(|text| text.content.contains(key));
                    assert_eq!(has_mark, has_key, "{key} at step {nth} of {servers} servers on {screen:?}");
                    marks_seen += usize::from(has_mark);
                }
            }
        }
    }
    assert!(marks_seen > 20);
}

#[test]
fn a_granted_vote_stays_visible_until_it_is_counted() {
    let mut uncounted_seen = 0;
    for frame in driver::slide::pictures(&from_start(REPAIR), Stride::Raft).take(40) {
        let Some(candidate) =
            frame.servers.iter().find(|server| server.role == model::frame::Role::Candidate)
        else {
            continue;
        };
        let voters = frame
            .servers
            .iter()
            .filter(|server| server.term == candidate.term && server.voted_for == Some(candidate.id));
        let uncounted = voters
            .clone()
            .filter(|voter| voter.id != candidate.id && !candidate.votes.contains(&voter.id))
            .count();
        uncounted_seen += uncounted;

        for panels in ["ring-logs", "ring-logs-caches", "ring", "logs"] {
            let (_, texts) = look(&frame, Screen::Raft(1_216.0, 490.0, panels, 20.0), &LANGUAGES[0]);
            let filled_sockets = texts.iter().filter(|text| text.is("majority")).count();
            assert_eq!(filled_sockets, voters.clone().count().min(3), "{panels} at {}", frame.at);
        }
    }
    assert!(uncounted_seen > 3);
}

#[test]
fn rival_leaders_show_their_terms_within_their_bodies() {
    for (servers, elections) in [(5, 1), (5, 10), (8, 1), (8, 10), (5, 100)] {
        let script = format!(
            "world seed=4 servers={servers} customers=1 check-quorum=off pre-vote=off
            {}pass ms=1000
            partition groups=AB/{}
            time-out server=C
            pass ms=1000",
            "time-out server=B\npass ms=1\n".repeat(elections),
            &"CDEFGH"[..servers - 2],
        );
        let frame = World::start(Script::read(&script).unwrap().run()).frame();
        let sandbox = RaftLayout::new(
            &frame,
            Viewport::of_still(378.0, 354.0, Panels::parse("ring-logs-caches").unwrap()),
        );

        for words in LANGUAGES.iter() {
            let mut pictures = vec![look(&frame, Screen::Story(Form::Narrow), words)];
            if servers == 5 {
                let focus = Focus { is_story_view: true, ..Focus::default() };
                let scene = ring_and_logs::draw(&frame, &sandbox, focus, words);
                let texts = texts_of(&scene::paint::picture(&scene, words));
                pictures.push((scene, texts));
            }
            for (scene, texts) in pictures {
                let captions = Vec::from_iter(texts.iter().filter(|it| it.is("head") && it.is("caption")));
                assert_eq!(captions.len(), 2, "{servers} servers, term {elections}");
                for (caption, term) in captions.iter().zip(elections..) {
                    assert!(caption.content.ends_with(&term.to_string()), "{caption:?}");
                    assert!(!caption.leaves_its_body(&scene), "{caption:?}");
                }
            }
        }
    }
}
