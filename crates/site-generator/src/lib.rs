//! Builds the site: compiles the wasm modules (`wasm.rs`) and writes the pages around them.
//!
//! Every page is ordinary HTML that is readable without scripts. Pages with a simulation show a still
//! picture until the app has loaded.

mod assets;
mod chunk_bundles;
mod films;
mod home_film;
mod lesson_table;
mod minify;
mod pages;
mod preview;
mod routes;
mod single_file;
mod stills;
mod styles;
mod template;
mod thumbnails;
pub mod wasm;
mod words;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use anyhow::{Context, Result, anyhow, bail};
use lessons::Lesson;
use model::escape::Escaped;
use model::words::toml_loader::{self, Language};
use pages::Site;
use pages::class_questions::ClassQuestion;
use pages::home_counterexample::HomeCounterexample;
use pages::lesson;
use routes::{PageKind, Route};
use template::{Page, Template};

/// File contents by file name.
pub type Files = BTreeMap<String, Vec<u8>>;

/// The root of the repository.
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

#[derive(Default)]
pub struct Settings {
    /// The URL at which the site will be published. Without it, pages have no absolute links.
    pub url: Option<String>,
    /// The URL of the source code, to which the footer links.
    pub repository: Option<String>,
    /// Adds a pseudo-language, which reveals what a new translation would break.
    pub pseudo: bool,
    /// Makes a missing Korean text an error. Otherwise the English text is used.
    pub complete: bool,
}

/// Writes the site into `folder`. If the folder already has an `index.html`, that is the page template
/// instead of the repository's, because `cargo xtask serve` and `trunk serve` add their reload scripts there.
pub fn write_site(folder: &Path, wasm_files: Files, settings: &Settings) -> Result<()> {
    let address = settings.url.as_deref().map(checked_url).transpose()?;
    let languages = load_languages(settings)?;
    for name in assets::IN_ROOT {
        write(folder, name, read(&assets::source(name))?)?;
    }
    let texts = assets::handed_out(assets::is_release(&wasm_files))?;
    texts.iter().try_for_each(|(name, text)| write(folder, name, text))?;
    let app = assets::app_files(wasm_files, &languages)?;
    let html = [folder, Path::new(ROOT)].iter().find_map(|folder| read_text(&folder.join("index.html")).ok());
    let html = html.context("there is no index.html")?;
    let template = Template::new(&with_origin(&html, address), app)?;
    let mut app_files = String::new();
    for (name, content) in &template.app {
        let path = format!("{}/{name}", template.folder());
        write(folder, &path, content)?;
        app_files += &format!("{path}\n");
    }
    // The next deployment downloads these files and keeps serving them (`xtask/src/ci/pages.rs`).
    write(folder, "build-files.txt", app_files)?;
    // Runs do not depend on texts or styles, so a resident generator plays them only once.
    static PLAYED: LazyLock<Result<(Vec<HomeCounterexample>, Vec<ClassQuestion>)>> =
        LazyLock::new(|| Ok((HomeCounterexample::find_all()?, ClassQuestion::all()?)));
    let (counterexamples, class_questions) = PLAYED.as_ref().map_err(|why| anyhow!("{why:#}"))?;
    let site = Site {
        template: &template,
        languages: &languages,
        url: address,
        repository: settings.repository.as_deref(),
        counterexamples,
        class_questions,
    };
    let pages = site.pages()?;
    write(folder, "index.html", site.root()?)?;
    for (address, page) in &pages {
        let path = address.path();
        write(folder, &format!("{path}index.html"), template.fill(page))?;
        if let Some(preview) = site.preview(*address, &path) {
            write(folder, &format!("{path}{}", preview::OEMBED), preview.oembed())?;
        }
    }
    #[cfg(feature = "previews")]
    for example in counterexamples.iter().filter(|_| address.is_some()) {
        write(folder, &preview::image_name(example.word), example.picture()?)?;
    }
    write_sources(folder)?;
    write(folder, single_file::NAME, single_file::file(&site, &pages, &texts)?)?;
    write(folder, "404.html", site.not_found())?;
    write(folder, "robots.txt", robots(address))?;
    match address {
        Some(address) => write(folder, "sitemap.xml", sitemap(address, &pages)),
        None => Ok(()),
    }
}

/// Writes only the style sheets, into the app's folder of an existing build.
pub fn write_styles(app: &Path) -> Result<()> {
    styles::files()?.iter().try_for_each(|(name, content)| write(app, name, content))
}

fn load_languages(settings: &Settings) -> Result<Vec<Language>> {
    let mut languages = toml_loader::load(&toml_loader::folder()).map_err(anyhow::Error::msg)?;
    for language in languages.iter().filter(|language| !language.untranslated.is_empty()) {
        let texts: String = language
            .untranslated
            .iter()
            .map(|text| format!("\n  locales/{}/{text}", language.lang))
            .collect();
        if settings.complete && language.must_be_complete() {
            bail!("these texts are not translated:{texts}");
        }
        eprintln!("site: these texts are in English, because they are not translated:{texts}");
    }
    if settings.complete {
        for language in &mut languages {
            language.words = std::mem::take(&mut language.words).on_missing(model::words::panic_on_missing);
        }
    }
    if settings.pseudo {
        languages.push(toml_loader::pseudo(&languages[0]).map_err(anyhow::Error::msg)?);
    }
    Ok(languages)
}

/// Adds the site's origin to every `'self'` in a content security policy. A strictly sandboxed iframe
/// has an opaque origin, and in Safari `'self'` then matches nothing.
fn with_origin(policy: &str, url: Option<&str>) -> String {
    let Some(url) = url else { return policy.to_string() };
    let origin = url.split('/').take(3).collect::<Vec<_>>().join("/");
    policy.replace("'self'", &format!("'self' {origin}"))
}

/// Validates the site's URL and removes any trailing slash, so that paths can be appended.
fn checked_url(url: &str) -> Result<&str> {
    match url.split_once("://") {
        Some(("http" | "https", host)) if !host.is_empty() && !host.contains(['?', '#']) => {
            Ok(url.trim_end_matches('/'))
        }
        _ => Err(anyhow!("SITE_URL must be an address such as https://example.org/path, not {url:?}")),
    }
}

/// Copies the source files that lessons link to into the site.
fn write_sources(folder: &Path) -> Result<()> {
    for path in Lesson::ALL.iter().flat_map(|lesson| lesson.code).copied() {
        let (package, file) = match path.strip_prefix("raft/") {
            // This file keeps its published URL.
            Some("in_place.rs") => ("raft", "wrong_rules/in_place.rs"),
            Some(file) => ("raft", file),
            None => ("simulation", path),
        };
        let file = Path::new(ROOT).join("crates").join(package).join("src").join(file);
        write(folder, &lesson::source_path(path), read(&file)?)?;
    }
    Ok(())
}

fn robots(url: Option<&str>) -> String {
    let sitemap = url.map(|url| format!("Sitemap: {url}/sitemap.xml\n")).unwrap_or_default();
    format!("User-agent: *\nAllow: /\n{sitemap}")
}

fn sitemap(address: &str, pages: &[(Route, Page)]) -> String {
    // Without a deck, a lecture's shell has no content.
    let listed = pages.iter().filter(|(route, _)| route.kind != PageKind::Lecture);
    let paths = std::iter::once(String::new()).chain(listed.map(|(address, _)| address.path()));
    let urls: String = paths
        .map(|path| format!("  <url><loc>{}</loc></url>\n", Escaped(&format!("{address}/{path}"))))
        .collect();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{urls}</urlset>\n"
    )
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| path.display().to_string())
}

fn read_text(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| path.display().to_string())
}

/// Writes a file of the site, creating its parent folders.
fn write(folder: &Path, name: &str, content: impl AsRef<[u8]>) -> Result<()> {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap_or(folder))
        .and_then(|()| fs::write(&path, content))
        .with_context(|| path.display().to_string())
}
