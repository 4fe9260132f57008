//! Builds the site into an empty folder. Trunk runs this binary after each change (see `Trunk.toml`),
//! and `cargo xtask` runs it without Trunk. It reads these environment variables:
//!
//! - `TRUNK_STAGING_DIR`: the output folder
//! - `TRUNK_PROFILE`: `debug`, `release` or another [`Profile`] of the wasm modules
//! - `SITE_URL`: the URL at which the site will be published. Without it, pages have no absolute links.
//!   It needs the feature `previews`
//! - `GITHUB_SERVER_URL` and `GITHUB_REPOSITORY`, which GitHub sets in a workflow: the footer links to that repository
//! - `COMPLETE`: if set, a text that is missing in English or Korean is an error
//! - `PSEUDO`: if set, adds a pseudo-language, which reveals what a new translation would break
//!
//! With `--resident`, it stays in memory with the runs that it has played, and works for `cargo xtask serve`.

use std::env;
use std::io;
use std::mem::replace;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context, Result, anyhow, ensure};
use site_generator::wasm::{self, Profile};
use site_generator::{Files, Settings, write_site, write_styles};

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("site: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<()> {
    let folder = env::var_os("TRUNK_STAGING_DIR").context("TRUNK_STAGING_DIR must name a folder")?;
    let profile = env::var("TRUNK_PROFILE").ok().and_then(|name| name.parse().ok()).unwrap_or(Profile::Debug);
    let settings = Settings {
        url: env::var("SITE_URL").ok().filter(|address| !address.is_empty()),
        repository: repository(),
        pseudo: env::var_os("PSEUDO").is_some(),
        complete: env::var_os("COMPLETE").is_some(),
    };
    ensure!(
        settings.url.is_none() || cfg!(feature = "previews"),
        "with SITE_URL, the site needs preview images; build it with `cargo xtask dist --site URL`"
    );
    if env::args().any(|argument| argument == "--resident") {
        return answer_requests(Path::new(&folder), profile, &settings);
    }
    write_site(Path::new(&folder), wasm::build(profile)?, &settings)
}

fn repository() -> Option<String> {
    Some(format!("{}/{}", env::var("GITHUB_SERVER_URL").ok()?, env::var("GITHUB_REPOSITORY").ok()?))
}

/// Answers each line of standard input with one line. `xtask/src/serve/generator.rs` is the other end.
fn answer_requests(folder: &Path, profile: Profile, settings: &Settings) -> Result<()> {
    let mut modules = Files::new();
    for request in io::stdin().lines() {
        let is_changed = match request?.as_str() {
            "first modules" => wasm::build_first(profile).map(|new| replace(&mut modules, new) != modules),
            "modules" => wasm::build(profile).map(|new| replace(&mut modules, new) != modules),
            "pages" => write_site(folder, modules.clone(), settings).map(|()| true),
            line if let Some(app) = line.strip_prefix("styles ") => write_styles(app.as_ref()).map(|()| true),
            other => Err(anyhow!("unknown request {other:?}")),
        };
        match is_changed {
            Ok(true) => println!("changed"),
            Ok(false) => println!("unchanged"),
            Err(error) => {
                eprintln!("site: {error:#}");
                println!("failed");
            }
        }
    }
    Ok(())
}
