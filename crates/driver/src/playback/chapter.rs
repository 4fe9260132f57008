//! Finds the chapter of a shared run. A share string has none, so a link or a file names it beside that.

use lessons::Game;
use model::command::common_length;
use model::wire::Start;

use super::Driver;
use super::game::game_of;

const PARAMETER: &str = "chapter=";

/// Adds the chapter to the share string of a saved file. Every release allows letters after a run.
pub(super) fn in_file(share: String, start: &Start) -> String {
    if game_of(start).is_some() { format!("{share}&{PARAMETER}{}", start.chapter) } else { share }
}

/// The chapter that a link or a file names.
pub(super) fn named_in(text: &str) -> Option<u8> {
    let (_, value) = text.split_once(PARAMETER)?;
    value.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}

/// The chapter in which a shared run opens. It is guessed for a script, and for a link or a file that names none of its game.
pub(super) fn of_shared_run(start: &Start, named: Option<u8>) -> u8 {
    let Some(game) = game_of(start) else { return 0 };
    let exists =
        |number: &u8| *number == 0 || (0..game.chapters.len()).any(|it| game.number_of(it) == *number);
    named.filter(exists).or_else(|| guess(game, start)).unwrap_or(0)
}

/// `None` if the run has the game's own opening, and not that of its likeliest chapter.
fn guess(game: &Game, start: &Start) -> Option<u8> {
    let rule = game.rule_of(start);
    let mut candidates = Vec::from_iter(game.chapters.iter().enumerate().filter(|(_, it)| it.rule == rule));
    if candidates.len() > 1 {
        let mut run = Driver::of(&Start { chapter: 0, ..start.clone() });
        run.seek(start.at);
        candidates.sort_by_key(|(_, chapter)| {
            let is_complete = run.ending().is_some_and(|ending| chapter.endings.contains(&ending));
            (!is_complete, !(chapter.fits)(&run.situation()), chapter.is_extra())
        });
    }
    let (index, likeliest) = *candidates.first()?;
    let number = game.number_of(index);

    let opening = |chapter| Driver::of(&Start { chapter, ..start.without_commands() }).opening;
    let has_its_opening = || {
        let own = opening(number);
        start.commands.starts_with(&own) && own.len() >= common_length(&start.commands, &opening(0))
    };
    // A run without commands plays its chapter's opening, so another would change the run.
    (likeliest.opening.is_none() || !start.commands.is_empty() && has_its_opening()).then_some(number)
}
