//! Finds, installs and runs the external tools that the other commands need: the wasm target, Trunk, npm
//! packages and browsers.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

/// Installs Rust's wasm target, unless it is there.
pub fn install_wasm() -> Result<()> {
    const TARGET: &str = "wasm32-unknown-unknown";
    let folder = output(Command::new("rustc").args(["--print", "target-libdir", "--target", TARGET]))?;
    if Path::new(folder.trim()).is_dir() { Ok(()) } else { add_to_rust("target", TARGET) }
}

/// Installs the component that provides a command of Cargo, unless it is there.
pub fn install_component(command: &str, component: &str) -> Result<()> {
    let version = output(Command::new("cargo").args([command, "--version"]));
    if version.is_ok() { Ok(()) } else { add_to_rust("component", component) }
}

fn add_to_rust(kind: &str, name: &str) -> Result<()> {
    run(Command::new("rustup").args([kind, "add", name])).with_context(|| {
        format!("Rust lacks the {kind} {name}; install it as you installed Rust, or use https://rustup.rs")
    })
}

/// A command that runs Trunk, if it is installed. Trunk itself checks its version against `Trunk.toml`.
pub fn trunk() -> Option<Command> {
    let trunk = || {
        let mut trunk = Command::new("trunk");
        // Trunk 0.21 does not understand the usual value `1` of NO_COLOR.
        trunk.env_remove("NO_COLOR");
        trunk
    };
    output(trunk().arg("--version")).is_ok().then(trunk)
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

/// Finds or installs a browser for the tests. Returns its path, or `None` if Playwright uses its own.
pub fn install_chromium() -> Result<Option<PathBuf>> {
    // The headless shell opens a page in half the time of a full browser, because it has no window.
    const SHELL: &str = "chromium-headless-shell";
    if let Some(chrome) = env::var_os("CHROME").map(PathBuf::from).or_else(|| find_in_path(SHELL)) {
        return Ok(Some(chrome));
    }
    println!("The browser tests use Playwright's Chromium, unless CHROME names another one.");
    if run(&mut playwright(&["install", "--only-shell", "chromium"])).is_ok() {
        // Chromium needs system libraries that a fresh Linux installation lacks.
        if run(&mut playwright(&["install-deps", "--dry-run", "chromium"])).is_err() {
            // If this fails, the browser tests name what is missing.
            let _ = run(&mut playwright(&["install-deps", "chromium"]));
        }
        return Ok(None);
    }
    if let Some(chrome) = ["chromium", "google-chrome"].into_iter().find_map(find_in_path) {
        println!("It cannot be downloaded, so they use {}.", chrome.display());
        return Ok(Some(chrome));
    }
    install_on_debian(&[SHELL, "fonts-noto-cjk"])
        .context("there is no browser; set CHROME to a Chrome or Chromium that is not a snap")?;
    Ok(find_in_path(SHELL))
}

/// Installs WebKitGTK, which has Safari's engine, and its WebDriver. Distributions other than Debian
/// omit the driver or install it elsewhere.
pub fn install_webkit() -> Result<()> {
    match ["WebKitWebDriver", "xvfb-run"].into_iter().all(|name| find_in_path(name).is_some()) {
        true => Ok(()),
        false => install_on_debian(&["webkit2gtk-driver", "xvfb"]),
    }
}

/// Finds a program on the `PATH`. It skips snaps, whose private temporary folder hides downloads from the tests.
fn find_in_path(name: &str) -> Option<PathBuf> {
    let folders = env::var_os("PATH")?;
    env::split_paths(&folders).map(|folder| folder.join(name)).find(|path| path.is_file() && !is_snap(path))
}

/// The programs in `/snap/bin` are links to `snap` itself.
fn is_snap(program: &Path) -> bool {
    program.parent().is_some_and(|folder| folder.ends_with("snap/bin"))
        || program.canonicalize().is_ok_and(|target| target.ends_with("snap"))
}

fn install_on_debian(packages: &[&str]) -> Result<()> {
    let is_root = output(Command::new("id").arg("-u")).is_ok_and(|id| id.trim() == "0");
    ensure!(is_root, "on Debian, run `sudo apt-get install {}`", packages.join(" "));
    run(Command::new("apt-get").arg("update"))?;
    run(Command::new("apt-get").args(["install", "-y"]).args(packages))
}

/// Runs a command, and returns its output.
pub fn output(command: &mut Command) -> Result<String> {
    let output = command.output().with_context(|| format!("could not start `{}`", shown(command)))?;
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "`{}` failed: {}", shown(command), errors.trim());
    Ok(String::from_utf8(output.stdout)?)
}

/// Runs a command, with its output on the terminal.
pub fn run(command: &mut Command) -> Result<()> {
    let shown = shown(command);
    println!("$ {shown}");
    let status = command.status().with_context(|| format!("could not start `{shown}`"))?;
    if !status.success() {
        bail!("`{shown}` failed ({status})");
    }
    Ok(())
}

fn shown(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use crate::files::scratch_folder;

    #[test]
    fn a_snap_is_recognized_by_its_folder_or_its_link() {
        let folder = scratch_folder("programs", &[("snap", ""), ("google-chrome", "")]);
        std::os::unix::fs::symlink(folder.join("snap"), folder.join("chromium")).unwrap();
        assert!(is_snap(&folder.join("chromium")) && is_snap(Path::new("/snap/bin/chromium")));
        assert!(!is_snap(&folder.join("google-chrome")));
    }
}
