//! Declares the files that pages load, and bundles them. A new script needs only a row in [`SCRIPTS`].

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::{LazyLock, Mutex};

use anyhow::{Result, anyhow};
use flate2::Compression;
use flate2::write::GzEncoder;
use model::words::toml_loader::Language;
use model::words::{Words, panic_on_missing};
use player::host::url_params::HOME_PARAMETERS;

use crate::minify::{minify, minify_all};
use crate::pages::{article, lectures, prepared_slides};
use crate::routes::PageKind::{self, Article, Exercises, Homework, Lecture, Lecturers, YourRaft};
use crate::{Files, ROOT, home_film, read_text, styles, words};

/// Files of `www/` that other sites, browsers, hosts and cached pages look for in the root of the site.
pub(crate) const IN_ROOT: [&str; 5] = ["_headers", "favicon.svg", "preview.png", "embed.d.ts", "recover.js"];

pub(crate) struct Script {
    /// Its name in `www/` and in the site.
    pub name: &'static str,
    /// The files of `www/` that it uses, which are put before it.
    uses: &'static [&'static str],
    pub loaded_by: LoadedBy,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum LoadedBy {
    /// `index.html` names it.
    EveryPage,
    Pages(&'static [PageKind]),
    Workers,
}

/// In the order in which they run.
pub(crate) const SCRIPTS: [Script; 12] = [
    Script {
        name: "start.js",
        uses: &["site.js", "documents.js", "theme.js", "slide-url.js", "deck-item.js", "lecture-link.js"],
        loaded_by: LoadedBy::EveryPage,
    },
    Script {
        name: "launch.js",
        uses: &[
            "downloads.js",
            "film.js",
            "early.js",
            "early-deck.js",
            "early-home.js",
            "early-slide.js",
            "lecture-keys.js",
            "lecture-pointer.js",
            "lecture-frame.js",
            "sliders.js",
        ],
        loaded_by: LoadedBy::EveryPage,
    },
    Script { name: "boot.js", uses: &[], loaded_by: LoadedBy::Workers },
    Script::of("article.js", &[Article]),
    Script::of("share.js", &[Lecturers, Exercises]),
    Script { name: "exercises.js", uses: &["own-logs.js"], loaded_by: LoadedBy::Pages(&[Exercises]) },
    Script {
        name: "lecture-outline.js",
        uses: &["lecture-talk.js", "deck-link.js", "lecture-edits.js", "lecture-storage.js"],
        loaded_by: LoadedBy::Pages(&[Lecturers, Lecture]),
    },
    Script {
        name: "lecture-shell.js",
        uses: &[
            "lecture-items.js",
            "lecture-files.js",
            "lecture-view.js",
            "lecture-bar.js",
            "lecture-room.js",
            "lecture-host.js",
        ],
        loaded_by: LoadedBy::Pages(&[Lecture]),
    },
    Script {
        name: "lecturers.js",
        uses: &[
            "lecture-cards.js",
            "lecture-offer.js",
            "lecture.js",
            "lecture-paper.js",
            "lecture-export.js",
            "lecture-address.js",
            "lecture-list.js",
            "lecture-dialog.js",
        ],
        loaded_by: LoadedBy::Pages(&[Lecturers]),
    },
    Script::of("homework.js", &[Homework]),
    Script::of("grading.js", &[Homework]),
    Script::of("your-raft.js", &[YourRaft]),
];

impl Script {
    const fn of(name: &'static str, pages: &'static [PageKind]) -> Script {
        Script { name, uses: &[], loaded_by: LoadedBy::Pages(pages) }
    }

    fn bundle(&self) -> Result<String> {
        let code = joined(&[self.uses, &[self.name]].concat())?;
        let constants = match self.name {
            "launch.js" => format!("const BUILD = {};\n", build_facts()),
            "lecture-shell.js" => String::new(),
            "lecture-outline.js" => {
                return Ok(format!("var LECTURES = {};\n{code}", lectures::for_scripts()));
            }
            _ => return Ok(code),
        };
        // Within the block, the files see each other's constants, which do not become globals. There is no
        // `playground` if `start.js` has left for another page.
        Ok(format!("'use strict';\nif (window.playground) {{\n{constants}{code}}}\n"))
    }
}

/// The values that the scripts must share with the Rust code.
fn build_facts() -> serde_json::Value {
    serde_json::json!({
        "homeParameters": HOME_PARAMETERS,
        "topics": prepared_slides::topics(),
        "neededStyles": styles::REQUIRED_CSS_FEATURES,
    })
}

/// The names of the scripts that a page loads in addition to those of every page.
pub(crate) fn scripts_of(kind: PageKind) -> impl Iterator<Item = &'static str> {
    SCRIPTS
        .iter()
        .filter(move |script| matches!(script.loaded_by, LoadedBy::Pages(pages) if pages.contains(&kind)))
        .map(|script| script.name)
}

pub(crate) fn source(name: &str) -> PathBuf {
    Path::new(ROOT).join("www").join(name)
}

/// The text files in the site's root that the single file can hand out too.
pub(crate) fn handed_out(is_release: bool) -> Result<[(&'static str, String); 2]> {
    static NOTICES: LazyLock<Result<String>> = LazyLock::new(|| {
        notices::generate(&["page", "worker", "exercise-workers"], "wasm32-unknown-unknown")
    });
    let notices = NOTICES.as_ref().map_err(|why| anyhow!("{why:#}"))?;
    // Each pasted slide loads this script again, so its constants must stay inside a block.
    let mut script = format!("{{\n{}}}\n", joined(&["slide-url.js", "embed.js", "slide-element.js"])?);
    if is_release {
        script = String::from_utf8(minify(script.as_bytes(), "js")?)?;
    }
    Ok([("embed.js", script), (notices::FILE, notices.clone())])
}

/// Everything in the folder `app-<hash>/`.
pub(crate) fn app_files(wasm_files: Files, languages: &[Language]) -> Result<Files> {
    let mut app = wasm_files;
    for script in &SCRIPTS {
        app.insert(script.name.to_string(), script.bundle()?.into_bytes());
    }
    app.extend(styles::files()?);
    if is_release(&app) {
        minify_all(&mut app)?;
    }
    for language in languages {
        app.extend(words::language_files(language)?);
        app.extend([words::solver_file(language)?]);
        app.extend(film_files(language)?);
    }
    if is_release(&app) {
        let json = app.iter().filter(|(name, _)| name.ends_with(".json"));
        let copies = json.map(|(name, content)| Ok((format!("{name}.gzip"), gzip(content)?)));
        app.extend(copies.collect::<Result<Files>>()?);
    }
    Ok(app)
}

/// The films and the slides' pictures. They get only the texts of the app, so a resident generator can keep them until
/// one of those changes.
fn film_files(language: &Language) -> Result<Files> {
    type Texts = BTreeMap<String, String>;
    static KEPT: Mutex<BTreeMap<&str, (Texts, Files)>> = Mutex::new(BTreeMap::new());
    let mut kept = KEPT.lock().expect("a panic ends the generator");
    let lang = language.lang;
    if kept.get(lang).is_none_or(|(texts, _)| *texts != language.live) {
        let words = &Words::new(language.live.clone()).on_missing(panic_on_missing);
        let (films, (home, slides)) = rayon::join(
            || article::figures::file(lang, words),
            || rayon::join(|| home_film::files(lang, words), || prepared_slides::early_files(lang, words)),
        );
        let files = home?.into_iter().chain(slides?).chain([films?]).collect();
        kept.insert(lang, (language.live.clone(), files));
    }
    Ok(kept[lang].1.clone())
}

/// Only a release has compressed copies of its wasm and JSON files, because some hosts compress nothing.
pub(crate) fn is_release(app: &Files) -> bool {
    app.keys().any(|name| is_compressed_copy(name))
}

pub(crate) fn is_compressed_copy(name: &str) -> bool {
    name.ends_with(".gzip") || name.ends_with(".brotli")
}

pub(crate) fn gzip(content: &[u8]) -> Result<Vec<u8>> {
    let mut packer = GzEncoder::new(Vec::new(), Compression::default());
    packer.write_all(content)?;
    Ok(packer.finish()?)
}

fn joined(names: &[&str]) -> Result<String> {
    names.iter().map(|name| read_text(&source(name))).collect()
}
