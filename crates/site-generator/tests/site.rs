//! Integration tests of the site generator. They write the site with placeholder wasm modules, and check
//! its pages, links, styles and content security policy.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::{fs, io};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use flate2::read::GzDecoder;
use lessons::Lesson;
use model::words::{placeholders, toml_loader};
use simulation::share;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

const REPOSITORY: &str = "https://example.org/owner/playground";

/// Writing a site takes seconds, so tests share this one.
static WITHOUT_URL: LazyLock<Site> = LazyLock::new(|| Site::write("without-address", None).unwrap());

struct Site {
    folder: PathBuf,
}

impl Site {
    /// Writes the site into a temporary folder. Each test must use a different `name`.
    fn write(name: &str, url: Option<&str>) -> anyhow::Result<Site> {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let _ = fs::remove_dir_all(&folder);
        let wasm_files =
            ["page", "worker", "reader"].map(|name| [format!("{name}.js"), format!("{name}_bg.wasm")]);
        let wasm_files = wasm_files.into_iter().flatten().map(|name| (name.clone(), name.into())).collect();
        let settings = site_generator::Settings {
            url: url.map(str::to_string),
            repository: url.map(|_| REPOSITORY.into()),
            pseudo: true,
            complete: true,
        };
        site_generator::write_site(&folder, wasm_files, &settings)?;
        Ok(Site { folder })
    }

    fn page(&self, name: &str) -> String {
        fs::read_to_string(self.folder.join(name)).unwrap_or_else(|_| panic!("{name} is missing"))
    }

    /// The path of every `index.html`.
    fn pages(&self) -> Vec<String> {
        let mut pages = vec!["index.html".to_string()];
        for lang in languages() {
            pages.push(format!("{lang}/index.html"));
            let folders = fs::read_dir(self.folder.join(lang)).unwrap().map(Result::unwrap);
            let folders = folders.filter(|entry| entry.path().is_dir());
            pages.extend(folders.map(|entry| format!("{lang}/{}/index.html", entry.file_name().display())));
        }
        pages
    }
}

/// The languages in `locales/`, and the pseudo-language.
fn languages() -> Vec<&'static str> {
    let real = toml_loader::load(&toml_loader::folder()).unwrap().into_iter().map(|language| language.lang);
    real.chain(["pl"]).collect()
}

/// All values of an attribute in a page.
fn values<'a>(page: &'a str, attribute: &str) -> Vec<&'a str> {
    page.split(&format!(" {attribute}=\"")).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

#[test]
fn every_page_is_complete() {
    let site = &*WITHOUT_URL;
    let pages = site.pages();
    assert!(pages.len() > 1 + 2 * Lesson::ALL.len(), "{pages:?}");
    for name in &pages {
        let page = site.page(name);
        check_links(site, name, &page);
        check_policy(name, &page);
        check_placeholders(name, &page);
        assert!(page.contains("<title>") && page.contains("<h1 id=\"heading\">"), "{name}");
        let has_simulation = !values(&page, "data-page").is_empty();
        assert!(page.contains("<svg") || !has_simulation, "{name}: a still picture");
        let needs_scripts = has_simulation || name.contains("/exercises/") || name.contains("/lecture/");
        assert_eq!(page.contains("<noscript>"), needs_scripts, "{name}");
        assert!(!page.contains("canonical"), "{name}: without an address there are no absolute links");
    }
    check_policy("404.html", &site.page("404.html"));
    let build_files = site.page("build-files.txt");
    assert!(build_files.contains("/start.js\n"), "{build_files}");
    assert!(build_files.lines().all(|file| site.folder.join(file).is_file()), "{build_files}");
    assert!(site.page("index.html").contains("<template lang=\"ko\""), "the root page has both languages");
    let single = site.page("playground.html");
    assert_eq!(single.matches("\n<template data-path=").count(), pages.len() - 1, "all but the root page");
}

/// Checks that no text still has a placeholder such as `{rate}`. Only code may contain braces.
fn check_placeholders(name: &str, page: &str) {
    let is_code = |tag: &str| {
        ["script", "style", "pre", "code", "mark", "textarea"].iter().any(|it| tag.starts_with(it))
    };
    for (tag, text) in page.split('<').filter_map(|part| part.split_once('>')) {
        assert!(is_code(tag) || placeholders(text).is_empty(), "{name}: {text}");
    }
}

/// Checks that relative links point to existing files, that fragments match an element id, and that
/// share strings decode.
fn check_links(site: &Site, name: &str, page: &str) {
    let folder = site.folder.join(name).parent().unwrap().to_path_buf();
    for link in [values(page, "href"), values(page, "src")].concat() {
        if link.starts_with("https://") {
            continue;
        }
        let (path, fragment) = link.split_once('#').unwrap_or((link, ""));
        let path = path.split('?').next().unwrap();
        assert!(!path.starts_with('/'), "{name}: {link} is not relative");
        let target = folder.join(path);
        let target = if path.is_empty() || path.ends_with('/') { target.join("index.html") } else { target };
        assert!(target.is_file(), "{name}: {link} leads nowhere");
        if let Some(run) = fragment.strip_prefix("s=") {
            assert!(share::decode(run).is_ok(), "{name}: {link} cannot be opened");
        } else if !fragment.is_empty() {
            let target = fs::read_to_string(target).unwrap();
            assert!(values(&target, "id").contains(&fragment), "{name}: {link} leads to no place");
        }
    }
}

/// Checks that the page has no inline scripts or styles, which the content security policy forbids.
fn check_policy(name: &str, page: &str) {
    assert!(page.contains("Content-Security-Policy"), "{name}");
    for script in page.split("<script").skip(1) {
        let tag = script.split('>').next().unwrap();
        assert!(tag.contains(" src=") || tag.contains("type=\"application/json\""), "{name}: {tag}");
    }
    for inline in ["<style", " style=\"", " onclick=\"", " onload=\"", " onerror=\""] {
        assert!(!page.contains(inline), "{name}: {inline}");
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_site_with_a_url_can_be_found_and_embedded() {
    let url = "https://example.org/some/path";
    let site = Site::write("with-address", Some(&format!("{url}/"))).unwrap();
    let page = site.page("ko/heartbeat/index.html");
    for link in [
        format!("rel=\"canonical\" href=\"{url}/ko/heartbeat/\""),
        format!("hreflang=\"en\" href=\"{url}/en/heartbeat/\""),
        format!("property=\"og:image\" content=\"{url}/preview.png\""),
        format!("href=\"{REPOSITORY}\""),
        format!("type=\"application/json+oembed\" href=\"{url}/ko/heartbeat/oembed.json\""),
    ] {
        assert!(page.contains(&link), "{link} is missing");
    }
    assert!(site.page("ko/heartbeat/oembed.json").contains("<iframe"));
    if cfg!(feature = "previews") {
        assert!(fs::read(site.folder.join("one-of-five.png")).unwrap().starts_with(b"\x89PNG"));
    }
    let with_content = site.pages().iter().filter(|name| !name.contains("/lecture/")).count();
    assert_eq!(site.page("sitemap.xml").matches("<loc>").count(), with_content);
    assert!(site.page("404.html").contains("href=\"/some/path/en/\""));
    assert!(page.contains("style-src 'self' https://example.org;"), "for Safari, the policy names the site");
}

/// Chrome 117 and Safari 16.5 ignore a nested rule that begins with an element name. Write `& p` instead
/// of `p`.
#[test]
fn nested_rules_do_not_begin_with_an_element_name() {
    let folders = ["www/css", "www/css/layout"];
    for file in folders.iter().flat_map(|folder| fs::read_dir(Path::new(ROOT).join(folder)).unwrap()) {
        let file = file.unwrap().path();
        if file.extension().is_none_or(|extension| extension != "css") {
            continue;
        }
        let sheet = fs::read_to_string(&file).unwrap();
        let sheet: String =
            sheet.split("/*").map(|part| part.split_once("*/").map_or(part, |(_, rest)| rest)).collect();
        let mut around: Vec<&str> = Vec::new();
        for (end, brace) in sheet.match_indices(['{', '}']) {
            let rule = sheet[..end].rsplit(['{', '}', ';']).next().unwrap().trim();
            if brace == "}" {
                around.pop();
                continue;
            }
            let is_nested = around.iter().any(|outer| !outer.starts_with('@'));
            assert!(!is_nested || !rule.starts_with(char::is_alphabetic), "{}: {rule}", file.display());
            around.push(rule);
        }
    }
}

/// The styles need a modern browser. One that lacks only `light-dark()` gets the light colours.
#[test]
fn old_browsers_get_plain_text_or_light_colours() {
    let site = &*WITHOUT_URL;
    let page = site.page("index.html");
    let styles = values(&page, "href").into_iter().find(|link| link.ends_with(".css")).unwrap();
    let styles = site.page(styles);
    assert!(styles.starts_with("@supports selector(&)"));
    let (_, light) = styles.split_once("(not (color: light-dark(red, red))) {").unwrap();
    assert!(
        light.contains("--page: #ffffff;")
            && light.contains("0 2px 6px #17202b26,")
            && !light.contains("light-dark")
    );
}

#[test]
fn the_site_url_needs_a_scheme() {
    assert!(
        Site::write("bad-address", Some("example.org"))
            .is_err_and(|error| error.to_string().contains("SITE_URL"))
    );
}

#[test]
fn no_header_overrules_the_policy_of_the_single_file() {
    assert!(!WITHOUT_URL.page("_headers").contains("Content-Security-Policy"));
}

#[test]
fn the_site_and_the_single_file_have_the_notices_of_the_page_and_the_workers() {
    let single_file = WITHOUT_URL.page("playground.html");
    let (_, rest) = single_file.split_once("<template id=\"licenses.txt\">").unwrap();
    let packed = STANDARD.decode(rest.split('<').next().unwrap()).unwrap();
    let unpacked = io::read_to_string(GzDecoder::new(&packed[..])).unwrap();
    for text in [WITHOUT_URL.page("licenses.txt"), unpacked] {
        for part in ["\nleptos ", "Project Nayuki", "\nzip ", "WHATWG", "Permission is hereby granted"] {
            assert!(text.contains(part), "{part}");
        }
    }
}
