//! Bundles the whole site into one HTML file, for lecture halls without a network. A page that is opened
//! from disk cannot fetch other files, so this one embeds the compressed wasm modules, and every page as
//! a `<template>`. `start.js` shows the one that `?page=` names.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::Mutex;

use anyhow::Result;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use model::escape::Escaped;

use crate::assets::{self, LoadedBy, SCRIPTS};
use crate::pages::Site;
use crate::routes::Route;
use crate::template::Page;

/// The file's name in the root of the site.
pub(crate) const NAME: &str = "playground.html";

/// The content security policy. It allows the file's embedded resources and nothing external.
const POLICY: &str = "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval' blob:; \
    style-src 'unsafe-inline'; img-src data: blob:; worker-src blob:; connect-src data: blob:; \
    base-uri 'none'; form-action 'none'";

/// Nearly all of the file is in its head, so a file that is cut off has an empty body.
const SHOWS_CUT: &str =
    "html:not(.scripted):has(> body:empty)::before { content: attr(data-cut); display: block; margin: 2em }";

/// The homework grader, which is large and is not needed in a lecture.
const LEFT_OUT: [&str; 3] = ["grading.js", "grader.js", "grader_bg.wasm"];

/// Builds the file. The first of `pages` is the start page. `texts` are the names and contents of other files in the
/// site's root, which `site.js` hands out.
pub(crate) fn file(site: &Site, pages: &[(Route, Page)], texts: &[(&str, String)]) -> Result<String> {
    let template = site.template;
    let is_cut = Vec::from_iter(site.languages.iter().map(|language| language.words.text("site.cut-file")));
    let mut html = format!(
        "<!DOCTYPE html>\n<html lang=\"en\" data-root=\"./\" data-build=\"{}\" data-cut=\"{}\" data-single>\n<head>\n\
         <meta charset=\"utf-8\">\n<meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <link rel=\"icon\" href=\"data:,\">\n\
         <title>Consensus Playground</title>\n<style>{SHOWS_CUT}</style>\n\
         <style data-source=\"style.css\">\n{}</style>\n",
        template.build,
        Escaped(&is_cut.join(" ")),
        template.text("style.css")
    );
    let scripts =
        SCRIPTS.iter().filter(|it| it.loaded_by != LoadedBy::Workers && !LEFT_OUT.contains(&it.name));
    let inlined: Vec<&str> = scripts.map(|script| script.name).collect();
    // The app is at hand, so it needs no recordings to answer before it.
    let is_needless = |name: &str| {
        assets::is_compressed_copy(name) || name.starts_with("early-") || LEFT_OUT.contains(&name)
    };
    // Embed the other files as compressed data, which `launch.js` unpacks.
    let is_embedded = |name: &str| !inlined.contains(&name) && !name.ends_with(".css") && !is_needless(name);
    for (name, content) in template.app.iter().filter(|(name, _)| is_embedded(name)) {
        // A release has gzip copies of its wasm files, which Zopfli has made smaller.
        let encoded = match template.app.get(&format!("{name}.gzip")) {
            Some(copy) => STANDARD.encode(copy),
            None => gzip_base64(name, content)?,
        };
        let _ = writeln!(html, "<script type=\"text/plain\" data-file=\"{name}\">{encoded}</script>");
    }
    // The pages stand before the scripts, which thus know their page from their first line on, as on the site.
    for (route, page) in pages {
        let (path, title) = (route.path(), Escaped(&page.title));
        let _ = write!(html, "<template data-path=\"{path}\" data-title=\"{title}\"");
        for (name, value) in &page.attributes {
            if !["data-root", "data-build"].contains(name) {
                let _ = write!(html, " {name}=\"{}\"", Escaped(value));
            }
        }
        let _ =
            writeln!(html, ">{}</template>", gzip_base64(&path, page.body.clone().into_string().as_bytes())?);
    }
    // A lecture's shell copies the styles and scripts into its frames, and finds them by `data-source`.
    for name in inlined {
        let _ = writeln!(html, "<script data-source=\"{name}\">{}</script>", template.text(name));
    }
    for (name, text) in texts {
        let _ = writeln!(html, "<template id=\"{name}\">{}</template>", gzip_base64(name, text.as_bytes())?);
    }
    html.push_str("</head>\n<body>\n");
    // `start.js` replaces these. A `<noscript>` would stay hidden where a server's policy blocks scripts.
    for language in site.languages {
        let text = Escaped(language.words.text("site.needs-scripts"));
        let _ = writeln!(html, "<p lang=\"{}\">{text}</p>", language.lang);
    }
    html.push_str("<template id=\"end-of-page\"></template>\n</body>\n</html>\n");
    Ok(html)
}

/// Compresses a file with gzip and encodes it as Base64. That takes seconds for the wasm modules and the pages, so a resident
/// generator keeps the last result for each name.
fn gzip_base64(name: &str, content: &[u8]) -> Result<String> {
    static ENCODED: Mutex<BTreeMap<String, (Vec<u8>, String)>> = Mutex::new(BTreeMap::new());
    let mut encoded = ENCODED.lock().expect("compressing does not panic");
    if encoded.get(name).is_none_or(|(old, _)| old != content) {
        encoded.insert(name.to_string(), (content.to_vec(), STANDARD.encode(assets::gzip(content)?)));
    }
    Ok(encoded[name].1.clone())
}
