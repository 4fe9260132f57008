//! Loads the translations from the TOML files in `locales/`, for the site generator and other native code.
//! Texts that are not translated yet fall back to English.
//!
//! To add a language, copy the folder of the default language, translate its files, and add its code to
//! `LANGUAGES` in `www/embed.js`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::{CODE, Words};
use crate::lesson::LessonId;

/// An error is a message for the person building the site.
pub type Result<T> = std::result::Result<T, String>;

const DEFAULT: &str = "en";

/// The files that do not belong to a lesson.
const FILES: [&str; 21] = [
    "article.toml",
    "slides.toml",
    "episodes.toml",
    "raft-view.toml",
    "selection.toml",
    "glossary.toml",
    "invariants.toml",
    "bugs.toml",
    "evidence.toml",
    "page.toml",
    "events.toml",
    "explanations.toml",
    "rulebook.toml",
    "site.toml",
    "pages.toml",
    "path.toml",
    "talk.toml",
    "your-raft.toml",
    "written.toml",
    "write.toml",
    "solver.toml",
];

/// All file names: `FILES`, plus one for each lesson and each incident.
fn files() -> impl Iterator<Item = String> {
    let lessons = LessonId::ALL.iter().chain(LessonId::INCIDENTS).map(|lesson| format!("{lesson}.toml"));
    FILES.into_iter().map(str::to_string).chain(lessons)
}

fn is_needed_at_runtime(file: &str, key: &str) -> bool {
    match file {
        "page.toml" | "events.toml" | "rulebook.toml" | "written.toml" => true,
        "raft-view.toml" | "explanations.toml" | "episodes.toml" | "slides.toml" => true,
        "article.toml" | "bugs.toml" | "evidence.toml" | "path.toml" | "your-raft.toml" | "write.toml" => {
            false
        }
        "invariants.toml" | "selection.toml" => true,
        "glossary.toml" => key.starts_with("concept."),
        "talk.toml" => key.starts_with("finale."),
        "site.toml" => SHARED.iter().any(|start| key.starts_with(start)),
        // From a lesson's file, the browser needs only the title, an incident's source, the question, the game texts
        // and the two paragraphs and the answers for a speaker's notes.
        _ => {
            [".game.", ".asked-"].iter().any(|part| key.contains(part))
                || [".link", ".where", ".aloud", ".why", ".how"].iter().any(|end| key.ends_with(end))
        }
    }
}

/// The prefixes of the keys in `site.toml` that are also needed at runtime.
const SHARED: [&str; 3] = ["card.", "host.", "pattern."];

pub struct Language {
    /// The name of its folder, such as `ko`.
    pub lang: &'static str,
    pub words: Words,
    /// The texts that the app needs at runtime. All others appear only in static pages.
    pub live: BTreeMap<String, String>,
    /// The file and key of each text that fell back to English, because its translation is missing or
    /// has different placeholders.
    pub untranslated: Vec<String>,
}

impl Language {
    /// Any other language can be merged and released with some of its texts.
    pub fn must_be_complete(&self) -> bool {
        [DEFAULT, "ko"].contains(&self.lang)
    }
}

type Texts = BTreeMap<String, String>;

/// The path of the `locales/` folder.
pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../locales")
}

/// Reads all languages, the default one first.
pub fn load(folder: &Path) -> Result<Vec<Language>> {
    let default = read_language(&folder.join(DEFAULT), files())?;
    let mut languages = vec![language(DEFAULT, default.clone())?];
    for lang in other_languages(folder)? {
        let folder = folder.join(&lang);
        let translated = read_language(&folder, files().filter(|file| folder.join(file).exists()))?;
        let (texts, untranslated) = merged(translated, &default);
        languages.push(Language { untranslated, ..language(lang.leak(), texts)? });
    }
    Ok(languages)
}

/// A pseudo-locale with long words and four plural forms, which reveals what a new language would break.
/// It uses Polish plural rules, and therefore the code `pl`.
pub fn pseudo(default: &Language) -> Result<Language> {
    let stretched = |(key, text): (&str, &str)| (key.to_string(), stretch(text));
    let texts: Texts = default.words.iter().filter(|(key, _)| *key != CODE).map(stretched).collect();
    let mut language = language("pl", BTreeMap::from([("page.toml".to_string(), texts)]))?;
    language.live.retain(|key, _| default.live.contains_key(key));
    Ok(language)
}

/// Doubles the vowels, but leaves placeholders as they are.
fn stretch(text: &str) -> String {
    let (mut stretched, mut depth) = (String::new(), 0);
    for character in text.chars() {
        depth += i32::from(character == '{') - i32::from(character == '}');
        stretched.push(character);
        if depth == 0 && "aeiou".contains(character) {
            stretched.push(character);
        }
    }
    stretched.replace("|other=", "|few=fewer|many=many|other=")
}

fn other_languages(folder: &Path) -> Result<Vec<String>> {
    let named = |error: std::io::Error| format!("{}: {error}", folder.display());
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).map_err(named)? {
        let entry = entry.map_err(named)?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if entry.path().is_dir() && name != DEFAULT && !name.starts_with('.') {
            found.push(name);
        }
    }
    found.sort();
    Ok(found)
}

fn language(lang: &'static str, files: BTreeMap<String, Texts>) -> Result<Language> {
    let all = files.iter().flat_map(|(file, texts)| texts.iter().map(move |(key, text)| (file, key, text)));
    let live = all.clone().filter(|(file, key, _)| is_needed_at_runtime(file, key));
    let code = (CODE.to_string(), lang.to_string());
    let live = live.map(|(_, key, text)| (key.clone(), text.clone())).chain([code.clone()]).collect();
    let words = all.map(|(_, key, text)| (key.clone(), text.clone())).chain([code]).collect();
    Ok(Language { lang, words: Words::new(words), live, untranslated: Vec::new() })
}

fn read_language(folder: &Path, files: impl Iterator<Item = String>) -> Result<BTreeMap<String, Texts>> {
    let mut read = BTreeMap::new();
    let mut seen: BTreeMap<String, String> = BTreeMap::new();
    for file in files {
        let texts = read_file(&folder.join(&file))?;
        for key in texts.keys() {
            if let Some(other) = seen.insert(key.clone(), file.clone()) {
                return Err(format!("{}: {key} is in {other} and in {file}", folder.display()));
            }
        }
        read.insert(file, texts);
    }
    Ok(read)
}

fn read_file(path: &Path) -> Result<Texts> {
    let named = |error: String| format!("{}: {error}", path.display());
    let text = fs::read_to_string(path).map_err(|error| named(error.to_string()))?;
    let table: toml::Table = text.parse().map_err(|error: toml::de::Error| named(error.to_string()))?;
    let mut texts = Texts::new();
    flatten("", table, &mut texts).map_err(named)?;
    Ok(texts)
}

/// Flattens nested TOML tables into dotted keys: `crash-leader` in `[button]` becomes
/// `button.crash-leader`.
fn flatten(prefix: &str, table: toml::Table, texts: &mut Texts) -> Result<()> {
    for (name, value) in table {
        let key = if prefix.is_empty() { name } else { format!("{prefix}.{name}") };
        match value {
            toml::Value::String(text) => drop(texts.insert(key, text)),
            toml::Value::Table(table) => flatten(&key, table, texts)?,
            _ => return Err(format!("{key} is not a text")),
        }
    }
    Ok(())
}

/// Overlays the translations on the default language, skipping any whose placeholders differ. Also
/// returns the file and key of each text that remains untranslated.
fn merged(
    translated: BTreeMap<String, Texts>,
    default: &BTreeMap<String, Texts>,
) -> (BTreeMap<String, Texts>, Vec<String>) {
    let (mut texts, mut untranslated) = (default.clone(), Vec::new());
    for (file, texts) in &mut texts {
        for (key, text) in texts {
            let fits = |other: &&String| super::placeholders(other) == super::placeholders(text);
            match translated.get(file).and_then(|texts| texts.get(key)).filter(fits) {
                Some(translation) => text.clone_from(translation),
                None => untranslated.push(format!("{file}, {key}")),
            }
        }
    }
    (texts, untranslated)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(texts: &[(&str, &str)]) -> BTreeMap<String, Texts> {
        let texts = texts.iter().map(|(key, text)| (key.to_string(), text.to_string())).collect();
        [("page.toml".to_string(), texts)].into()
    }

    #[test]
    fn missing_or_mismatched_translations_fall_back_to_english() {
        let english = texts(&[("buy", "Buy {item}"), ("sell", "Sell {item}"), ("new", "New")]);
        let korean = texts(&[("buy", "{item:을} 사기"), ("sell", "팔기"), ("old", "옛")]);
        let (merged, untranslated) = merged(korean, &english);
        assert_eq!(merged, texts(&[("buy", "{item:을} 사기"), ("sell", "Sell {item}"), ("new", "New")]));
        assert_eq!(untranslated, ["page.toml, new", "page.toml, sell"]);
    }
}
