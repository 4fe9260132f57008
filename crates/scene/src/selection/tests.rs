use model::rules::WebState;

use super::*;
use crate::cluster::tests::{cut_between, frame, keys, one_machine, web_servers, words};

const VIEWER: Viewer = Viewer {
    client: ClientId::of_customer(1),
    item: Item::LegendarySword,
    shows_raft: true,
    shows_ring: true,
    is_sandbox: true,
    can_act: true,
};

fn id(letter: char) -> ServerId {
    letter.to_string().parse().expect("a server")
}

fn panel(frame: &Frame, target: Selection) -> Inspection {
    inspect(frame, target, VIEWER, &words("en")).expect("it is there")
}

/// An impossible action stands in brackets.
fn names(buttons: &[Button]) -> String {
    let name = |button: &Button| match (button.name.as_ref().unwrap_or(&button.label), &button.press) {
        (name, Press::Impossible(_)) => format!("({name})"),
        (name, _) => name.clone(),
    };
    buttons.iter().map(name).collect::<Vec<_>>().join(", ")
}

#[test]
fn a_servers_four_actions_keep_their_places() {
    let mut frame = frame();
    let of = |frame: &Frame, letter| panel(frame, Selection::Server(id(letter)));
    assert_eq!(names(&of(&frame, 'A').main), "Crash, (Time out now), Cut off, Buy here");
    assert_eq!(names(&of(&frame, 'E').main), "Restart, (Time out now), Cut off, Buy here");
    cut_between(&mut frame, &[id('B')], &['A', 'C'].map(id));
    assert_eq!(names(&of(&frame, 'B').minor), "Reconnect, Read the account here, A closer look");
    cut_between(&mut frame, &[id('B')], &['D', 'E'].map(id));
    assert_eq!(names(&of(&frame, 'B').main), "Crash, Time out now, Reconnect, Buy here");
}

#[test]
fn what_is_gone_has_no_panel() {
    use Selection::*;
    for target in [Message(u64::MAX), Entry(99), Server(id('I')), CloserLook(id('I')), Link(id('A'), id('I'))]
    {
        assert_eq!(inspect(&frame(), target, VIEWER, &keys()), None, "{target:?}");
    }
}

#[test]
fn machine_shows_its_purpose_and_status() {
    let mut frame = web_servers();
    let first = |frame: &Frame, id| {
        let found = inspect(frame, Selection::CloserLook(id), VIEWER, &keys()).expect("it is there");
        (found.sentences[0].clone(), found.sentences.len())
    };
    assert_eq!(first(&frame, ServerId::web(1)), ("inspect.web-server".to_string(), 4));
    assert_eq!(first(&frame, ServerId::web(2)), ("inspect.web-server".to_string(), 2), "it is down");
    assert_eq!(first(&frame, ServerId::DATABASE), ("inspect.database".to_string(), 4));
    frame.rules.web_state = WebState::InWebServers;
    assert_eq!(first(&frame, ServerId::web(1)).0, "inspect.stateful-web-server");
    assert_eq!(first(&one_machine(), ServerId::SINGLE).0, "inspect.single-server");
}

#[test]
fn link_actions_depend_on_link_state() {
    let mut frame = frame();
    let labels = |frame: &Frame| {
        let found = panel(frame, Selection::Link(id('D'), id('A')));
        [&found.main, &found.rows[0].buttons, &found.rows[1].buttons].map(|buttons| names(buttons))
    };
    assert_eq!(labels(&frame), ["Cut both ways", "Cut D → A, Hold D → A", "Cut A → D, Hold A → D"]);
    cut_between(&mut frame, &[id('A')], &[id('D')]);
    assert_eq!(labels(&frame), ["Repair both ways", "Repair D → A, Hold D → A", "Repair A → D, Hold A → D"]);
}

#[test]
fn log_index_describes_each_distinct_entry() {
    let mut frame = frame();
    assert_eq!(panel(&frame, Selection::Entry(1)).rows.len(), 1);
    frame.servers[1].log[0].term = 9;
    assert_eq!(panel(&frame, Selection::Entry(1)).rows.len(), 2);
}
