//! The words of the rulebook's card before a search. They are about whatever the user has changed.

use model::rules::Reads;
use model::words::Words;

use super::RulebookState;
use super::note::{mistakes, variant_name};
use crate::text::commands::describe_options;

pub struct Invitation {
    pub heading: String,
    /// The test conditions that the user has changed.
    pub conditions: Option<String>,
    pub remark: Option<String>,
}

impl Invitation {
    pub fn of(book: &RulebookState, words: &Words) -> Invitation {
        let text = |key: &str| words.text(key).to_string();
        let (heading, remark) = if book.is_default() {
            (text("search.idle"), Some("search.idle-more"))
        } else if !mistakes(&book.rules).is_empty() {
            (text("search.changed"), None)
        } else if let Some(name) = variant_name(&book.rules, words) {
            let has_leases = book.rules.has(Reads::Lease);
            (name, Some(if has_leases { "search.idle-leases" } else { "search.idle-variant" }))
        } else {
            (text("search.idle-conditions"), None)
        };
        let conditions = describe_options(&book.environment, &[], words);
        Invitation { heading, conditions, remark: remark.map(text) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::words;
    use model::rules::PreVote;

    #[test]
    fn the_card_is_about_the_change() {
        let words = words("en");
        let mut book = RulebookState::default();
        book.environment.push(("clock-percent".to_string(), 40));
        let card = Invitation::of(&book, &words);
        assert_eq!(card.heading, "Does Raft hold under these conditions?");
        assert_eq!(card.conditions.unwrap(), "Conditions: A’s clock runs at 40% speed.");

        book.rules.set(PreVote::Off.into());
        assert_eq!(Invitation::of(&book, &words).heading, "Raft without pre-vote");

        book.rules.set(Reads::Lease.into());
        assert!(Invitation::of(&book, &words).remark.unwrap().starts_with("Leases are correct only"));
    }
}
