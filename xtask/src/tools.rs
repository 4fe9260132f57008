//! Finds, installs and runs the external tools that the other commands need: the wasm target, Trunk, npm
//! packages and browsers.

use std::env;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail};

/// Installs Rust's wasm target.
pub fn install_wasm() -> Result<()> {
    run(Command::new("rustup").args(["target", "add", "wasm32-unknown-unknown"]))
}

/// A command that runs Trunk, if the installed version is compatible with our `Trunk.toml`.
pub fn trunk() -> Option<Command> {
    let version = Command::new("trunk").arg("--version").stderr(Stdio::null()).output().ok()?;
    let mut trunk = Command::new("trunk");
    // Trunk 0.21 does not understand the usual value `1` of NO_COLOR.
    trunk.env_remove("NO_COLOR");
    version.stdout.starts_with(b"trunk 0.21.").then_some(trunk)
}

/// Installs Playwright, and wasm-opt for release builds.
pub fn install_npm_packages() -> Result<()> {
    let npm = if cfg!(windows) { "npm.cmd" } else { "npm" };
    // Pass `--include=dev`, because a parent npm process that installs for production would pass that
    // setting down.
    run(Command::new(npm).args(["install", "--no-save", "--include=dev"]).current_dir("end2end"))
        .context("release builds and browser tests need Node.js 22.13 or newer (https://nodejs.org)")
}

pub fn playwright(arguments: &[&str]) -> Command {
    let mut playwright = Command::new("node");
    playwright.arg("node_modules/@playwright/test/cli.js").args(arguments).current_dir("end2end");
    playwright
}

/// Finds or installs a browser for the tests. Returns the Chromium or Chrome named by `CHROME` or found
/// on the `PATH`, or `None` if Playwright uses its own.
pub fn install_chromium() -> Result<Option<PathBuf>> {
    // The headless shell opens a page in half the time, because it has no browser window.
    let find = || ["chromium-headless-shell", "chromium", "google-chrome"].into_iter().find_map(find_in_path);
    if let Some(chrome) = env::var_os("CHROME").map(PathBuf::from).or_else(find) {
        return Ok(Some(chrome));
    }
    println!("There is no Chromium or Chrome for the browser tests. Installing one.");
    if run(&mut playwright(&["install", "chromium"])).is_ok() {
        // Chromium needs system libraries that a fresh Linux installation lacks.
        if run(&mut playwright(&["install-deps", "--dry-run", "chromium"])).is_err() {
            // If this fails, the browser tests name what is missing.
            let _ = run(&mut playwright(&["install-deps", "chromium"]));
        }
        return Ok(None);
    }
    install_on_debian(&["chromium-headless-shell", "fonts-noto-cjk"])
        .context("set CHROME to a Chrome or Chromium that you have")?;
    Ok(find())
}

/// Installs WebKitGTK, which has Safari's engine, and its WebDriver. Distributions other than Debian
/// omit the driver or install it elsewhere.
pub fn install_webkit() -> Result<()> {
    match ["WebKitWebDriver", "xvfb-run"].into_iter().all(|name| find_in_path(name).is_some()) {
        true => Ok(()),
        false => install_on_debian(&["webkit2gtk-driver", "xvfb"]),
    }
}

/// Finds a program on the `PATH`.
fn find_in_path(name: &str) -> Option<PathBuf> {
    env::split_paths(&env::var_os("PATH")?).map(|folder| folder.join(name)).find(|path| path.is_file())
}

fn install_on_debian(packages: &[&str]) -> Result<()> {
    run(Command::new("apt-get").arg("update"))?;
    run(Command::new("apt-get").args(["install", "-y"]).args(packages))
}

/// Runs a command, with its output on the terminal.
pub fn run(command: &mut Command) -> Result<()> {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    let shown = words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ");
    println!("$ {shown}");
    let status = command.status().with_context(|| format!("could not start `{shown}`"))?;
    if !status.success() {
        bail!("`{shown}` failed ({status})");
    }
    Ok(())
}
