//! Copies the published build's files into `dist/`, because open tabs and cached pages still load them.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::tools;

pub fn keep_previous_build(url: &str) -> Result<()> {
    let curl = |name: &str| {
        let mut curl = Command::new("curl");
        curl.args(["--fail", "--silent", "--show-error", "--location", "--retry", "3"]);
        curl.arg(format!("{}/{name}", url.trim_end_matches('/')));
        curl
    };
    let Ok(list) = tools::output(&mut curl("build-files.txt")) else {
        println!("{url} has no previous build.");
        return Ok(());
    };
    for name in list.lines().filter(|name| is_build_file(name)) {
        let path = Path::new("dist").join(name);
        if !path.exists() {
            tools::run(curl(name).args(["--remove-on-error", "--create-dirs", "--output"]).arg(path))?;
        }
    }
    Ok(())
}

/// The list comes from the network, so it must not name anything outside a build's folder.
fn is_build_file(name: &str) -> bool {
    let is_plain = |part: &str| {
        part.starts_with(|it| it != '.')
            && part.chars().all(|it| it.is_ascii_alphanumeric() || "_.-".contains(it))
    };
    name.strip_prefix("app-")
        .and_then(|rest| rest.split_once('/'))
        .is_some_and(|(hash, file)| is_plain(hash) && is_plain(file))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_of_a_build_are_kept() {
        assert!(is_build_file("app-0f3a/page_bg.wasm.gzip"));
        for line in ["index.html", "app-0f/../index.html", "app-0f/..", "app-0f/", "app-0f/{a,b}", "<html>"] {
            assert!(!is_build_file(line), "{line}");
        }
    }
}
