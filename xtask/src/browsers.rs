//! Finds a browser for the tests, and installs one only if none starts. It never calls `sudo`: an ordinary user gets
//! the command to run instead.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

use crate::tools::{output, playwright, run};

/// The headless shell opens a page in half the time of a full browser, because it has no window.
const SHELL: &str = "chromium-headless-shell";

const FULL_BROWSERS: [&str; 3] = ["chromium", "chromium-browser", "google-chrome"];

/// Where macOS and Windows keep browsers. These folders are not on the `PATH`.
const APPLICATIONS: [&str; 3] = [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    r"C:\Program Files (x86)\Microsoft\Edge\Application\msedge.exe",
];

/// Returns the path of a Chromium that starts, or `None` for Playwright's own. The npm packages must be installed.
pub fn chromium() -> Result<Option<PathBuf>> {
    if let Some(chrome) = env::var_os("CHROME").map(PathBuf::from) {
        start(Some(&chrome)).context("the browser that CHROME names does not start; correct or unset it")?;
        return Ok(Some(chrome));
    }
    match installed().into_iter().find(|browser| start(browser.as_deref()).is_ok()) {
        Some(browser) => Ok(browser),
        None => install(),
    }
}

/// The browsers that may be there, the most suitable first.
fn installed() -> Vec<Option<PathBuf>> {
    let mut browsers = Vec::from_iter(find_in_path(SHELL).map(Some));
    browsers.push(None);
    // GitHub updates its Chrome without notice, and that must not keep the site from being published.
    if env::var_os("GITHUB_ACTIONS").is_none() {
        browsers.extend(FULL_BROWSERS.into_iter().filter_map(find_in_path).map(Some));
        browsers.extend(APPLICATIONS.into_iter().map(PathBuf::from).filter(|path| path.is_file()).map(Some));
    }
    browsers
}

fn install() -> Result<Option<PathBuf>> {
    println!("The browser tests need Chromium, and none starts here, so Playwright downloads its own.");
    let is_downloaded = run(&mut playwright(&["install", "--only-shell", "chromium"])).is_ok();
    let why = match start(None) {
        Ok(()) => return Ok(None),
        Err(error) if is_downloaded => format!("Playwright's Chromium does not start: {error:#}"),
        Err(_) => "there is no Chromium, and Playwright cannot download one".to_string(),
    };
    if is_debian() {
        install_on_debian(&[SHELL, "fonts-noto-cjk"], &why)?;
        return Ok(find_in_path(SHELL));
    }
    if is_downloaded && find_in_path("apt-get").is_some() {
        bail!(
            "{why}\nTo install its libraries, which needs root, run `npx playwright install-deps chromium` in end2end/"
        );
    }
    bail!("{why}\nInstall Google Chrome, or set CHROME to a Chrome or Chromium that is not a snap")
}

/// Opens and closes a browser as the tests do.
fn start(chrome: Option<&Path>) -> Result<()> {
    output(Command::new("node").arg("end2end/start-browser.mjs").args(chrome)).map(drop)
}

/// Installs WebKitGTK, which has Safari's engine, and its WebDriver. Distributions other than Debian
/// omit the driver or install it elsewhere.
pub fn install_webkit() -> Result<()> {
    match ["WebKitWebDriver", "xvfb-run"].into_iter().all(|name| find_in_path(name).is_some()) {
        true => Ok(()),
        false => {
            install_on_debian(&["webkit2gtk-driver", "xvfb", "xauth"], "WebKitGTK or its driver is missing")
        }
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

/// Ubuntu does not count, because its Chromium is a snap.
fn is_debian() -> bool {
    std::fs::read_to_string("/etc/os-release").is_ok_and(|text| text.lines().any(|line| line == "ID=debian"))
}

fn install_on_debian(packages: &[&str], why: &str) -> Result<()> {
    ensure!(is_debian(), "{why}");
    let is_root = output(Command::new("id").arg("-u")).is_ok_and(|id| id.trim() == "0");
    let install = [&["install", "--yes", "--no-install-recommends"], packages].concat();
    ensure!(is_root, "{why}\nDebian's packages need root. Run `sudo apt-get {}`", install.join(" "));
    println!("Installing Debian's {}, because {why}.", packages.join(" and "));
    run(Command::new("apt-get").arg("update"))?;
    run(Command::new("apt-get").args(install))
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
