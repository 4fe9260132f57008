//! Fills the `index.html` template with the parts of each page. It also hashes the build's wasm modules,
//! scripts and styles to name the folder that they are served from.

use std::borrow::Cow;
use std::hash::Hasher;

use anyhow::{Context, Result, bail};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use maud::{Html, html};
use model::escape::Escaped;
use sha2::{Digest, Sha256};
use siphasher::sip::SipHasher13;

use crate::styles::STAGE_STYLES;
use crate::{Files, assets};

/// The parts of a page that fill the template.
pub(crate) struct Page {
    /// Attributes of `<html>`.
    pub attributes: Vec<(&'static str, String)>,
    /// The relative URL of the site's root, such as `../`.
    pub root: String,
    pub title: String,
    /// The rest of `<head>`.
    pub head: Html,
    pub body: Html,
}

pub(crate) struct Template {
    html: String,
    /// A hash of all files in `app`. It also identifies the build in error reports.
    pub build: String,
    /// The wasm modules, scripts, styles and translations of this build.
    pub app: Files,
}

/// The attribute of `<html>` that marks a lecture's shell.
pub(crate) const SHELL_ATTRIBUTE: &str = "data-shell";

const HTML: &str = "<html lang=\"en\">";
const HEAD: &str = "<!--page:head-->";
const BODY: &str = "<!--page:body-->";

impl Template {
    pub(crate) fn new(html: &str, mut app: Files) -> Result<Template> {
        let html = without_trunk(html, &mut app)?;
        for placeholder in [HTML, HEAD, BODY] {
            if html.matches(placeholder).count() != 1 {
                bail!("index.html must contain {placeholder} once");
            }
        }
        let mut hasher = SipHasher13::new();
        app.values().for_each(|content| hasher.write(content));
        let mut template = Template { html, build: format!("{:016x}", hasher.finish()), app };
        template.html = template.html.replace("\"./app/", &format!("\"./{}/", template.folder()));
        Ok(template)
    }

    /// The folder of the files in `app`. Its name contains their hash, so a cached page never loads
    /// files from another build.
    pub(crate) fn folder(&self) -> String {
        format!("app-{}", self.build)
    }

    pub(crate) fn fill(&self, page: &Page) -> String {
        let attribute = |(name, value): &(&str, String)| format!(" {name}=\"{}\"", Escaped(value));
        let mut attributes: String = page.attributes.iter().map(attribute).collect();
        attributes.extend(assets::is_release(&self.app).then_some(" data-packed"));
        let is_stage = |(name, value): &(&str, String)| {
            *name == "data-page" && ["home", "lesson", "sandbox"].contains(&value.as_str())
        };
        let is_shell = page.attributes.iter().any(|(name, _)| *name == SHELL_ATTRIBUTE);
        let html = if is_shell { self.with_policy_for_frames() } else { self.html.clone() };
        html.replace(
            "style.css",
            if page.attributes.iter().any(is_stage) { STAGE_STYLES } else { "style.css" },
        )
        .replace("=\"./", &format!("=\"{}", Escaped(&page.root)))
        .replacen(HTML, &format!("<html{attributes}>"), 1)
        .replacen(HEAD, &html! { title { (page.title) } (page.head) }.into_string(), 1)
        .replacen(BODY, &page.body.clone().into_string(), 1)
    }

    /// The frames of a lecture inherit the shell's content security policy. Their styles and first scripts are inline,
    /// and they import the app from a blob.
    fn with_policy_for_frames(&self) -> String {
        let hash = |name: &str| format!("'sha256-{}'", STANDARD.encode(Sha256::digest(&self.app[name])));
        self.html
            .replacen(
                "script-src ",
                &format!("script-src blob: {} {} ", hash("start.js"), hash("launch.js")),
                1,
            )
            .replacen("style-src ", "style-src 'unsafe-inline' ", 1)
    }

    /// The contents of a text file in `app`, such as a script or the style sheet.
    pub(crate) fn text(&self, name: &str) -> Cow<'_, str> {
        String::from_utf8_lossy(&self.app[name])
    }
}

/// Removes the line that only Trunk needs. Also moves the live reload script that a development server adds
/// into a file, because the content security policy forbids inline scripts.
fn without_trunk(html: &str, app: &mut Files) -> Result<String> {
    let lines = html.split_inclusive('\n').filter(|line| !line.contains("data-trunk"));
    let html: String = lines.collect();
    let Some((before, rest)) = html.split_once("<script>") else { return Ok(html) };
    let (script, after) = rest.split_once("</script>").context("index.html has a script without an end")?;
    // Trunk's server replaces these two placeholders only in HTML files.
    let script =
        script.replace("'{{__TRUNK_ADDRESS__}}'", "location.host").replace("{{__TRUNK_WS_BASE__}}", "/");
    app.insert("reload.js".to_string(), script.into_bytes());
    Ok(format!("{before}<script src=\"./app/reload.js\"></script>{after}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<html lang=\"en\"><!--page:head--><body><!--page:body--></body>";

    #[test]
    fn template_needs_every_placeholder() {
        let error = Template::new(&PAGE.replace(BODY, ""), Files::new()).err();
        assert!(error.is_some_and(|error| error.to_string().contains(BODY)));
    }

    #[test]
    fn trunk_reload_script_becomes_a_file() {
        let script = "<script>open('{{__TRUNK_ADDRESS__}}' + '{{__TRUNK_WS_BASE__}}')</script></body>";
        let template = Template::new(&PAGE.replace("</body>", script), Files::new()).unwrap();
        assert_eq!(template.text("reload.js"), "open(location.host + '/')");
        assert!(template.html.contains(&format!("<script src=\"./{}/reload.js\">", template.folder())));
    }
}
