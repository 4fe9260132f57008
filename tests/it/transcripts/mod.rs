//! Writes down what the main paths say, in `tests/transcripts/`. The diff of those files shows what a change does to
//! every story. They judge nothing: `results.rs`, `episodes.rs` and `completeness.rs` do that.

mod free_play;
mod home;
mod lessons;
mod sandbox;
mod wrong_rules;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use model::frame::Frame;
use model::shop::Item;
use model::words::{Words, grouped};
use tests::{CHEOLSU, golden, words};

use crate::support::hands::WORDS;

static KOREAN: LazyLock<Words> = LazyLock::new(|| words("ko"));

/// A text on the screen, after the name of its part.
type Row = (&'static str, String);

/// Formats the rows that `read` finds, with Korean beside English. Empty texts are left out.
fn in_both_languages(read: impl Fn(&Words) -> Vec<Row>) -> Vec<String> {
    let english = read(&WORDS);
    let korean = read(&KOREAN);
    assert_eq!(english.len(), korean.len(), "{english:?}");

    let mut rows = Vec::new();
    for ((part, english), (_, korean)) in english.into_iter().zip(korean) {
        if !english.is_empty() || !korean.is_empty() {
            rows.push(format!("  {part:<9}{english:<48} | {korean}\n"));
        }
    }
    rows
}

struct Transcript {
    text: String,
    case: String,
    /// Each episode that has been printed, and the case that has it.
    printed: BTreeMap<String, String>,
}

impl Transcript {
    fn new(introduction: &str) -> Transcript {
        let text = format!("Written by `cargo xtask update`. See README.md.\n{introduction}\n");
        Transcript { text, case: String::new(), printed: BTreeMap::new() }
    }

    fn begin_case(&mut self, name: &str) {
        self.text += &format!("\n== {name}\n");
        self.case = name.to_string();
    }

    fn press(&mut self, label: &str) {
        self.text += &format!("> {label}\n");
    }

    /// Prints these rows, or refers to the case that has the same.
    fn episode(&mut self, rows: &[String]) {
        let episode = rows.concat();
        if let Some(case) = self.printed.get(&episode) {
            // A case can have several episodes, so the reference quotes the answer or the prompt.
            let gist =
                rows.iter().find_map(|row| row.strip_prefix("  answer").or(row.strip_prefix("  prompt")));
            let english = gist.and_then(|row| row.split('|').next()).unwrap_or_default().trim();
            self.text += &format!("  as in    {case}: {english}\n");
            return;
        }
        self.text += &episode;
        // A reference to a single row would be no shorter.
        if rows.len() > 1 {
            self.printed.insert(episode, self.case.clone());
        }
    }

    fn account(&mut self, before: &Frame, after: &Frame) {
        let before = account(before);
        let after = account(after);
        let change = if before == after { after } else { format!("{before} -> {after}") };
        self.text += &format!("  account  {change}\n");
    }

    #[track_caller]
    fn compare(self, name: &str) {
        let difference = golden::difference(&format!("tests/transcripts/{name}.txt"), &self.text);
        assert_eq!(difference, None, "{}", golden::IF_ON_PURPOSE);
    }
}

/// Cheolsu's account, as the picture shows it.
fn account(frame: &Frame) -> String {
    let Some(cheolsu) = frame.client(CHEOLSU) else { return "none".to_string() };
    let mut text = format!("₩{}", grouped(cheolsu.account.money));
    for (item, name) in [(Item::LegendarySword, "sword"), (Item::MagicShield, "shield")] {
        match cheolsu.account.items.get(&item) {
            None | Some(0) => {}
            Some(1) => text += &format!(", 1 {name}"),
            Some(count) => text += &format!(", {count} {name}s"),
        }
    }
    text
}
