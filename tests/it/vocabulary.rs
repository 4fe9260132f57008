//! Checks that the texts use one name for each of Raft's concepts, and for each button.

use tests::words;

/// The language, a word to avoid, the word to use instead, and the parts of keys that are exempt.
/// Exempt are the lessons that are named after a pattern, other systems' own terms, and the glossary's synonyms.
const AVOIDED: &[(&str, &str, &str, &[&str])] = &[
    ("en", "generation", "term", &["generation-clock", "definition.generation"]),
    ("en", "high-water mark", "commit index", &["high-water-mark", "kafka"]),
    ("en", "saved answer", "reply cache", &[]),
    ("en", "promise", "invariant", &["definition.invariant"]),
    ("ko", "세대", "텀", &["generation-clock", "definition.generation"]),
    ("ko", "세 대", "3대", &[]),
    ("ko", "워터마크", "커밋 인덱스", &["high-water-mark", "kafka"]),
    ("ko", "분단", "분할", &[]),
    ("ko", "약속", "불변식", &["definition.invariant"]),
];

/// Matches whole English words, also in the plural, but not placeholders such as `{term}`. A Korean
/// word matches anywhere, because particles are attached to it.
fn contains_word(text: &str, word: &str) -> bool {
    let text = text.to_lowercase();
    text.match_indices(word).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + word.len()..]);
        let is_letter = |character: char| character.is_ascii_alphabetic();
        let is_whole = !before.ends_with(is_letter) && !after.trim_start_matches('s').starts_with(is_letter);
        is_whole && before.rfind('{') <= before.rfind('}')
    })
}

#[test]
fn no_text_uses_an_avoided_word() {
    let mut problems = Vec::new();
    for lang in ["en", "ko"] {
        let words = words(lang);
        for (_, word, instead, exempt) in AVOIDED.iter().filter(|avoided| avoided.0 == lang) {
            let checked = words.iter().filter(|(key, _)| !exempt.iter().any(|part| key.contains(part)));
            let found = checked.filter(|(_, text)| contains_word(text, word));
            problems
                .extend(found.map(|(key, _)| format!("{lang} {key}: write \"{instead}\", not \"{word}\"")));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_text_that_quotes_a_label_in_english_quotes_the_same_label_in_korean() {
    let english = words("en");
    let korean = words("ko");
    let in_korean = |key: &str| korean.text(key).replace('\u{a0}', " ");
    // What the characters say may be retold in other words.
    let labels: Vec<_> = english.iter().filter(|(key, _)| !key.starts_with("say.")).collect();

    for (key, text) in english.iter() {
        let quotes = text.split(['“', '”']).skip(1).step_by(2);
        for quote in quotes.filter(|quote| quote.starts_with(char::is_uppercase)) {
            let quoted_labels = labels.iter().filter(|(_, label)| *label == quote);
            let names: Vec<String> = quoted_labels.map(|(key, _)| in_korean(key)).collect();
            let is_quoted = names.iter().any(|name| in_korean(key).contains(name));
            assert!(names.is_empty() || is_quoted, "ko {key}: “{quote}” is one of {names:?}");
        }
    }
}

/// At the start of a line, the 대만 of "한 대만" would read as Taiwan.
#[test]
fn no_line_can_break_between_a_korean_numeral_and_the_counter_for_servers() {
    for (key, text) in words("ko").iter() {
        let mut pairs = text.split(' ').zip(text.split(' ').skip(1));
        let is_count = |(numeral, next): (&str, &str)| {
            ["한", "두", "네", "다섯", "여섯"].contains(&numeral) && next.starts_with('대')
        };
        assert!(!pairs.any(is_count), "{key} needs \\u00A0 before 대");
    }
}
