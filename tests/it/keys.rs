//! Checks the owner of each key against `docs/reference/keys.md`.

use player::Action;
use player::keys::Owner::{Clicker, Deck, Element, Nobody, Shortcuts};
use player::keys::{Control, Focus, Key, KeyContext, Owner, owner};

use crate::support::screen::Screen;

const SLIDE: &str = "sandbox?view=raft&presses=2";
const QUESTION: &str = "heartbeat?ask=1";

fn page(name: &str) -> KeyContext {
    let (url, presses, is_in_deck) = match name {
        "sandbox" => ("sandbox", 0, false),
        "run in a deck" => ("sandbox?embed=1", 0, true),
        "slide" => (SLIDE, 0, false),
        "slide in a deck" => (SLIDE, 0, true),
        "stepped slide" => ("sandbox?view=raft&presses=2&controls=steps", 0, false),
        "question" => (QUESTION, 0, false),
        "game" => (QUESTION, 1, false),
        "game in a deck" => (QUESTION, 1, true),
        _ => panic!("no page is called `{name}`"),
    };
    let mut screen = Screen::at(url);
    if presses > 0 {
        screen.press(Action::ShowPress(presses));
    }
    screen.player.key_context(is_in_deck, false)
}

fn focus(name: &str) -> Focus {
    let element = Focus::default();
    match name {
        "nothing" | "stage" | "server" => element,
        "button" => Focus { control: Control::Button, ..element },
        "field" => Focus { control: Control::Field, ..element },
        "radio" => Focus { control: Control::Radio, ..element },
        "slider" => Focus { control: Control::Slider, ..element },
        "menu" => Focus { control: Control::Button, is_in_menu: true, ..element },
        "details" => Focus { is_in_details: true, ..element },
        _ => {
            let clicked = name.strip_prefix("clicked ").expect("a known element");
            Focus { is_after_pointer: true, ..focus(clicked) }
        }
    }
}

fn key(text: &str) -> Key<'_> {
    let (modifier, name) = text.split_once('+').unwrap_or(("", text));
    Key { name, shift: modifier == "Shift", alt: modifier == "Alt", command: modifier == "Ctrl" }
}

#[rustfmt::skip]
const TABLE: &[(&str, &str, &[&str], Owner)] = &[
    ("sandbox", "stage", &[" ", "ArrowRight", "Shift+ArrowLeft", "PageDown", "Home", "c", "Ctrl+z"], Shortcuts),
    ("sandbox", "button", &[" ", "Enter"], Element),
    ("sandbox", "button", &["c", "ArrowRight"], Shortcuts),
    ("sandbox", "field", &["c", " ", "ArrowLeft", "PageDown", "Ctrl+z"], Element),
    ("sandbox", "slider", &["ArrowRight", "End", "PageUp"], Element),
    ("sandbox", "slider", &[" ", "r"], Shortcuts),
    ("sandbox", "menu", &["c", "Enter"], Element),
    ("sandbox", "menu", &["Ctrl+z", "Escape"], Shortcuts),
    ("sandbox", "details", &["Home", "End", " "], Element),

    ("run in a deck", "stage", &["PageDown", "PageUp"], Clicker),
    ("run in a deck", "server", &["ArrowRight", " "], Shortcuts),
    ("run in a deck", "clicked server", &["ArrowRight", "ArrowLeft"], Deck),
    ("run in a deck", "clicked radio", &["ArrowRight"], Deck),
    ("run in a deck", "clicked field", &["ArrowRight"], Element),

    ("slide", "stage", &["PageDown", "PageUp", "ArrowRight", "ArrowLeft", " "], Clicker),
    ("slide", "stage", &["c", "Shift+ArrowRight", "Enter"], Shortcuts),
    ("slide", "stage", &["Shift+ "], Nobody),
    ("slide", "field", &["PageDown"], Clicker),
    ("slide", "button", &[" "], Element),
    ("slide in a deck", "clicked server", &["ArrowRight"], Clicker),
    ("stepped slide", "stage", &["ArrowRight"], Clicker),
    ("stepped slide", "stage", &["c", "Home"], Nobody),

    ("question", "nothing", &["PageDown", "ArrowRight", " ", "Enter"], Clicker),
    ("question", "button", &["Enter"], Element),
    ("game", "nothing", &["ArrowRight", " ", "Enter"], Clicker),
    ("game", "stage", &["PageDown", "ArrowRight", "ArrowLeft"], Clicker),
    ("game", "stage", &["Shift+ArrowRight", "b"], Shortcuts),
    ("game", "clicked slider", &["ArrowRight"], Clicker),
    ("game", "slider", &["ArrowRight"], Element),
    ("game", "clicked radio", &["ArrowRight"], Element),
    ("game in a deck", "clicked server", &["ArrowRight", " "], Clicker),
];

#[test]
fn each_key_has_its_owner() {
    for (page_name, focus_name, keys, expected) in TABLE {
        let page = page(page_name);
        for name in *keys {
            let found = owner(key(name), focus(focus_name), page);
            assert_eq!(found, *expected, "`{name}` on {focus_name} of {page_name}");
        }
    }
}

#[test]
fn a_servers_open_menu_keeps_the_arrows_from_the_deck() {
    let page = Screen::at("sandbox?embed=1").player.key_context(true, true);
    assert_ne!(owner(key("ArrowRight"), focus("clicked menu"), page), Deck);
}
