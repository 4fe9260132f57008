//! A host gets only the code that it has supplied itself, and never the visitor's.

use model::rules::Rule;
use model::wire::Start;
use player::editor::Setup;
use player::host::incoming::Request;
use player::host::outgoing::State;
use player::{Action, Visit};
use tests::{World, words};

use crate::support::opening::{drop_file, host, load, reloaded};
use crate::support::screen::{Screen, majority, visit};

const FRAME: &str = "write?embed=1&id=a&seed=7";

/// The whole answer to a command, as the host gets it.
fn ask(screen: &mut Screen, command: Action) -> serde_json::Value {
    screen.press(command);
    let answer = screen.answers.pop().expect("each command is answered");
    let (status, frame) = answer.result.expect("the command is accepted");
    serde_json::to_value(State::new(None, status, &frame, &words("en"))).expect("plain values")
}

fn code_in_state(screen: &mut Screen) -> Option<String> {
    let state = ask(screen, host(Request::State));
    let code = state["rules"]["written"].as_str().map(String::from);
    assert_eq!(state.to_string().contains("is_majority"), code.is_some());
    code
}

fn link_with(code: &str) -> String {
    World::start(Start { rules: vec![Rule::written(code)], ..Start::home(7) }).share()
}

fn type_code(screen: &mut Screen, code: &str) {
    screen.press(Action::RunCode { code: code.into(), counterexample: None });
}

#[test]
fn no_answer_depends_on_the_text_of_the_stored_code() {
    let answers = |comment: &str| {
        let code = Some(Rule::written(&format!("// {comment}\n{}", majority(">"))));
        let mut screen = Screen::new(Visit { code, ..visit(FRAME) });
        [Request::State, Request::Step, Request::Reset].map(|request| ask(&mut screen, host(request)))
    };
    let [state, stepped, _] = answers("one secret");
    assert_ne!(state["hash"], stepped["hash"]);
    assert_eq!(answers("one secret"), answers("another"));
}

#[test]
fn a_host_gets_the_code_that_it_has_supplied() {
    let code = majority("==");
    let url = format!("sandbox?embed=1&id=a&s={}", link_with(&code));
    let mut screen = Screen::at(&url);
    assert_eq!(code_in_state(&mut screen), Some(code.clone()));
    assert_eq!(code_in_state(&mut reloaded(&url, &screen)), Some(code.clone()));

    let mut screen = Screen::at(FRAME);
    screen.press(load(&link_with(&code)));
    screen.press(host(Request::Reset));
    assert_eq!(code_in_state(&mut screen), Some(code));
}

#[test]
fn a_links_function_is_told_until_the_visitor_edits_it() {
    let code = "fn is_majority(k, n) { k == n / 2 }";
    let url = format!("{FRAME}&s={}", link_with(code));
    let parts = || Setup { link: Some(code.into()), ..Setup::default() }.link_parts().expect("a link");
    let mut screen = Screen::at(&url);
    screen.input(parts());
    let function = scene::editor::tasks::TASKS[0].function("count == servers / 2");
    type_code(&mut screen, &function);
    assert_eq!(code_in_state(&mut screen), Some(function));

    type_code(&mut screen, &majority(">"));
    assert_eq!(code_in_state(&mut screen), None);
    assert_eq!(code_in_state(&mut reloaded(&url, &screen)), None);
}

#[test]
fn neither_a_dropped_file_nor_a_url_that_the_page_wrote_counts_as_the_hosts() {
    let link = link_with(&majority("=="));
    let mut screen = Screen::at("sandbox?embed=1");
    screen.press(drop_file(&link));
    assert!(screen.frame.rules.written.is_some());
    assert_eq!(code_in_state(&mut screen), None);

    let visit = Visit { url_may_have_own_code: true, ..visit(&format!("rulebook?embed=1&s={link}")) };
    assert_eq!(code_in_state(&mut Screen::new(visit)), None);
}

#[test]
fn a_correct_guess_is_not_confirmed() {
    let stored = majority(">=");
    let mut guessing = visit(FRAME);
    guessing.settings.rules.push(Rule::written(&stored));
    let mut screen = Screen::new(guessing);
    assert_eq!(code_in_state(&mut screen), None);

    screen.press(load(&link_with(&stored)));
    type_code(&mut screen, &stored);
    assert_eq!(code_in_state(&mut screen), None);
}
