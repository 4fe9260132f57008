//! Decides who gets a key. The page has several listeners, and each acts only on the keys that [`owner`] gives to it.
//! In a lecture, `www/lecture-keys.js` has taken its keys before. `docs/reference/keys.md` describes the result.

use crate::Player;
use crate::host::slide_params::Counter;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    /// The slide deck around the page, before any element hears the key.
    Deck,
    /// The element that has the focus.
    Element,
    /// The clicker, unless an element has handled the key. In a deck, it turns the slide if it has no press left.
    Clicker,
    /// The stage's shortcuts, unless an element has handled the key.
    Shortcuts,
    Nobody,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Key<'a> {
    /// As in `KeyboardEvent.key`.
    pub name: &'a str,
    pub shift: bool,
    pub alt: bool,
    /// Ctrl or Command.
    pub command: bool,
}

/// The element that has the focus.
#[derive(Clone, Copy, Debug, Default)]
pub struct Focus {
    pub control: Control,
    pub is_in_menu: bool,
    /// It is in a list of values that scrolls by itself.
    pub is_in_details: bool,
    /// A pointer or the page itself has put the focus there, and not the keyboard.
    pub is_after_pointer: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Control {
    /// A text field, a dropdown, or anything in a dialog.
    Field,
    Radio,
    Checkbox,
    Slider,
    Button,
    #[default]
    Other,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct KeyContext {
    /// The page is a slide with presses, or asks a question.
    pub is_slide: bool,
    pub has_presses: bool,
    /// The slide offers nothing but its presses.
    pub is_only_stepped: bool,
    pub is_in_deck: bool,
    /// A server's menu is open, or the slide must keep the focus for its clicker.
    pub keeps_arrows: bool,
}

/// The first rule that applies wins.
pub fn owner(key: Key, focus: Focus, page: KeyContext) -> Owner {
    let is_plain = !key.shift && !key.alt && !key.command;
    let is_arrow = matches!(key.name, "ArrowLeft" | "ArrowRight");

    if matches!(key.name, "PageUp" | "PageDown") && (page.is_slide || page.is_in_deck) {
        return Owner::Clicker;
    }
    if focus.control == Control::Field {
        return Owner::Element;
    }

    // Some clickers send arrows. They must work even if a click has left the focus on something that uses them.
    if is_arrow && focus.is_after_pointer {
        if page.is_in_deck && !page.keeps_arrows {
            return Owner::Deck;
        }
        if page.is_slide && is_plain && focus.control == Control::Slider {
            return Owner::Clicker;
        }
    }

    if is_needed_by_element(key, focus) {
        return Owner::Element;
    }
    if is_plain && is_press_of_slide(key, page) {
        return Owner::Clicker;
    }

    // Playing would lose the position of a slide with presses.
    if page.is_only_stepped || (page.has_presses && key.name == " ") {
        return Owner::Nobody;
    }
    Owner::Shortcuts
}

fn is_needed_by_element(key: Key, focus: Focus) -> bool {
    const MOVE: [&str; 8] =
        ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Home", "End", "PageUp", "PageDown"];
    let operates_control = match focus.control {
        Control::Field | Control::Radio | Control::Checkbox => true,
        Control::Slider => MOVE.contains(&key.name),
        Control::Button => matches!(key.name, " " | "Enter"),
        Control::Other => false,
    };
    let scrolls = focus.is_in_details && matches!(key.name, "Home" | "End" | " ");
    // In a menu, "c" would be meant for its item "Crash".
    let chooses_item = focus.is_in_menu && key.name.len() == 1 && !key.command;
    operates_control || scrolls || chooses_item
}

fn is_press_of_slide(key: Key, page: KeyContext) -> bool {
    let is_question = page.is_slide && !page.has_presses;
    match key.name {
        "ArrowLeft" | "ArrowRight" | " " => page.is_slide,
        "Enter" => is_question,
        _ => false,
    }
}

/// The direction of a key that belongs to a clicker or a deck.
pub fn is_forward(key_name: &str) -> bool {
    !matches!(key_name, "PageUp" | "ArrowLeft")
}

impl Player {
    /// Only the page knows whether its host has turned out to be a deck, and whether a server's menu is open.
    pub fn key_context(&self, is_in_deck: bool, has_server_menu: bool) -> KeyContext {
        let settings = &self.visit.settings;
        KeyContext {
            is_slide: self.press().is_some(),
            has_presses: settings.has_presses(),
            is_only_stepped: settings.story().is_some()
                || (settings.steps().is_some() && settings.only_steps),
            is_in_deck,
            keeps_arrows: has_server_menu || self.must_keep_focus(),
        }
    }

    /// Whether the page is a slide that counts its presses itself. With `host=deck` the deck does, and in a lecture the shell.
    pub fn has_clicker(&self) -> bool {
        self.press().is_some() && self.visit.settings.counter == Counter::Own
    }

    /// Whether this iframe must keep the focus to receive the clicker's keys. A deck that reports its slides
    /// also accepts forwarded keys, so the iframe can keep the focus throughout. Other decks must get it
    /// back at the last step of a question.
    pub fn must_keep_focus(&self) -> bool {
        let is_at_last_step =
            self.visit.question().is_some_and(|question| self.question_step() == Some(question.last_step()));
        self.has_clicker() && !(is_at_last_step && self.visit.settings.is_in_silent_deck())
    }
}
