//! Checks that the browser receives a text for every key that the code can ask for. The static pages need
//! no such check, because the site generator fails on a missing text in its tests and in a release.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use model::clause::Clause;
use model::command::Refusal;
use model::frame::{Answer, EntryKind, EventKind, MessageKind, RecordState, Role};
use model::shop::Item;
use model::words::toml_loader;
use player::host::embed_code::EmbedTarget;
use player::host::url_params::{StageView, Theme};
use serde::de::DeserializeOwned;
use strum::VariantNames;
use tests::words;

use crate::support::sources::{source_files, without_tests_and_comments};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// The code that takes no text from the page's own texts.
const EXCEPTIONS: [&str; 8] = [
    // These never run in a browser.
    "crates/notices",
    "crates/replay",
    "crates/site-generator",
    "crates/scene/src/talk",
    // The workers of the grader and the solver get texts of their own.
    "crates/grading",
    "crates/solver",
    "crates/exercise-workers",
    // It loads the texts, and names their files.
    "crates/model/src/words",
];

/// Four pages receive further texts: a part of the paths of their code, and the prefix of those keys.
const PAGE_TEXTS: [(&str, &str); 4] = [
    ("editor", "write."),
    ("exercise", "solver."),
    ("experiments", "sandbox.try."),
    ("recording", "recording."),
];

/// The keys of the texts that every page receives.
fn shared_keys() -> BTreeSet<String> {
    let languages = toml_loader::load(&toml_loader::folder()).expect("the folder of the words");
    languages[0].live.keys().cloned().collect()
}

/// The source files of the page and of every crate, without the exceptions.
fn browser_code() -> Vec<PathBuf> {
    let root = Path::new(ROOT);
    let mut files = source_files(root.join("src"));
    for entry in fs::read_dir(root.join("crates")).expect("the folder of the crates") {
        files.extend(source_files(entry.expect("a readable folder").path().join("src")));
    }
    files.retain(|file| !EXCEPTIONS.iter().any(|folder| file.starts_with(root.join(folder))));
    files
}

/// The string literals that look like keys, each with whether it is directly passed to a function that
/// looks up a text.
fn dotted_literals(code: &str) -> Vec<(&str, bool)> {
    let is_key_character = |character: char| character.is_ascii_alphanumeric() || "-_.{}".contains(character);
    let mut literals = Vec::new();
    for line in code.lines() {
        for (before, literal) in line.split('"').zip(line.split('"').skip(1)) {
            if literal.contains('.') && !literal.ends_with('.') && literal.chars().all(is_key_character) {
                let call = before.trim_end_matches("format!(").trim_end_matches('&');
                literals
                    .push((literal, [".text(", ".fill(", " word("].iter().any(|name| call.ends_with(name))));
            }
        }
    }
    literals
}

/// Whether a format string such as `role.{name}` can produce this key.
fn can_produce(format: &str, key: &str) -> bool {
    let Some((start, placeholder)) = format.split_once('{') else { return format == key };
    let rest = placeholder.split_once('}').map_or("", |(_, rest)| rest);
    key.strip_prefix(start).is_some_and(|key| (0..=key.len()).any(|at| can_produce(rest, &key[at..])))
}

#[test]
fn every_key_in_the_code_has_a_text_in_the_browser() {
    let (all, shared) = (words("en"), shared_keys());
    let sections: BTreeSet<&str> = all.iter().filter_map(|(key, _)| key.split('.').next()).collect();
    let (mut checked, mut missing) = (0, Vec::new());
    for path in browser_code() {
        let name = path.strip_prefix(ROOT).expect("a file of the project").display().to_string();
        let is_on_page =
            |key: &str| PAGE_TEXTS.iter().any(|(part, start)| name.contains(part) && key.starts_with(start));
        let code = without_tests_and_comments(&fs::read_to_string(&path).expect("a readable file"));
        for (literal, is_looked_up) in dotted_literals(&code) {
            // Other literals with a dot are file names, or code in the editor's language or in a lesson's program.
            let is_key = all.get(literal).is_some()
                || (literal.split('.').next().is_some_and(|section| sections.contains(section))
                    && !name.contains("editor")
                    && !name.starts_with("crates/lessons")
                    && !literal.ends_with(".ndjson"));
            if !is_looked_up && !is_key {
                continue;
            }
            checked += 1;
            let mut texts = all.iter().filter(|(key, _)| can_produce(literal, key));
            if !texts.any(|(key, _)| shared.contains(key) || is_on_page(key)) {
                missing.push(format!("{name}: {literal}"));
            }
        }
    }
    assert!(checked > 300, "only {checked} keys were found");
    assert!(missing.is_empty(), "the browser has no text for:\n{}", missing.join("\n"));
}

/// The names of an enum's variants, which serde lists when it rejects an unknown one.
fn variants<T: DeserializeOwned>() -> Vec<String> {
    let error = serde_json::from_str::<T>("\"?\"").err().expect("no variant has this name").to_string();
    let names: Vec<String> = error.split('`').skip(3).step_by(2).map(str::to_string).collect();
    assert!(names.len() > 1, "{error}");
    names
}

#[test]
fn every_variant_that_is_part_of_a_key_has_a_text_in_the_browser() {
    let owned = |names: &[&str]| names.iter().map(ToString::to_string).collect::<Vec<String>>();
    let without =
        |names: Vec<String>, absent: &str| names.into_iter().filter(|name| name != absent).collect();
    let targets = owned(&EmbedTarget::ALL.map(EmbedTarget::name));
    let clauses: Vec<String> = without(owned(Clause::VARIANTS), "whole");
    let families: [(&str, Vec<String>); 17] = [
        ("answer.", variants::<Answer>()),
        // A redirect has its own speech bubble.
        ("say.answer-", without(variants::<Answer>(), "not-leader")),
        // Only recordings have unknown entries, and their page adds that text.
        ("entry.", without(variants::<EntryKind>(), "unknown")),
        ("event.", owned(EventKind::VARIANTS)),
        ("history.", owned(&StageView::ALL.map(StageView::name))),
        ("item.", variants::<Item>()),
        ("item-short.", variants::<Item>()),
        ("kind.", variants::<MessageKind>()),
        ("why.", variants::<MessageKind>()),
        ("record.", variants::<RecordState>()),
        ("refusal.", variants::<Refusal>()),
        ("role.", variants::<Role>()),
        ("share.note-", targets.clone()),
        ("share.place-", targets),
        ("violation.", clauses.clone()),
        ("violation-detail.", clauses),
        ("view.", owned(&Theme::ALL.map(Theme::name))),
    ];
    let shared = shared_keys();
    // An event can have a table of texts instead of a single one.
    let has_text =
        |key: &String| shared.iter().any(|other| other == key || other.starts_with(&format!("{key}.")));
    let keys =
        families.iter().flat_map(|(prefix, names)| names.iter().map(move |name| format!("{prefix}{name}")));
    assert_eq!(keys.filter(|key| !has_text(key)).collect::<Vec<_>>(), Vec::<String>::new());
}
