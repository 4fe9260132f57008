//! Builds the site into an empty folder. Trunk runs this binary after each change (see `Trunk.toml`),
//! and `cargo xtask` runs it without Trunk. It reads these environment variables:
//!
//! - `TRUNK_STAGING_DIR`: the output folder
//! - `TRUNK_PROFILE`: `release` builds smaller and faster wasm modules
//! - `SITE_URL`: the URL at which the site will be published. Without it, pages have no absolute links.
//!   It needs the feature `previews`
//! - `COMPLETE`: if set, a missing text or translation is an error
//! - `PSEUDO`: if set, adds a pseudo-language, which reveals what a new translation would break

use std::env;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context, Result, ensure};
use site_generator::{Settings, wasm, write_site};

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
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let settings = Settings {
        url: env::var("SITE_URL").ok().filter(|address| !address.is_empty()),
        pseudo: env::var_os("PSEUDO").is_some(),
        complete: env::var_os("COMPLETE").is_some(),
    };
    ensure!(
        settings.url.is_none() || cfg!(feature = "previews"),
        "with SITE_URL, the site needs preview images; build it with `cargo xtask dist --site URL`"
    );
    write_site(Path::new(&folder), wasm::build(is_release)?, &settings)
}
