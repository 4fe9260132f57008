//! Checks a release's tag against the repository, and publishes the release on GitHub.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::release::{FOLDER, VERSION};
use crate::{files, tools};

/// Checks that every file names the version of the tag.
pub fn check(root: &Path, tag: &str) -> Result<()> {
    ensure!(tag == format!("v{VERSION}"), "the tag is {tag}, but Cargo.toml needs the tag v{VERSION}");
    let changelog = files::read_text(root.join("CHANGELOG.md"))?;
    let (date, _) = section(&changelog, VERSION)?;
    for (name, text) in [
        ("package.json", format!("\"version\": \"{VERSION}\"")),
        ("CITATION.cff", format!("\nversion: {VERSION}\n")),
        ("CITATION.cff", format!("\ndate-released: {date}\n")),
    ] {
        ensure!(files::read_text(root.join(name))?.contains(&text), "{name} must say `{}`", text.trim());
    }
    Ok(())
}

pub fn publish(tag: &str) -> Result<()> {
    let changelog = files::read_text("CHANGELOG.md")?;
    let (_, notes) = section(&changelog, VERSION)?;
    let mut gh = Command::new("gh");
    gh.args(["release", "create", tag, "--verify-tag", "--title", tag, "--notes", notes]);
    tools::run(gh.args(files::below(Path::new(FOLDER))?))
}

/// The date and the text of a version in the changelog.
fn section<'a>(changelog: &'a str, version: &str) -> Result<(&'a str, &'a str)> {
    let heading = format!("[{version}] - ");
    let found = changelog.split("\n## ").find_map(|section| section.strip_prefix(&heading)?.split_once('\n'));
    found.with_context(|| format!("CHANGELOG.md needs the heading `## {heading}<date>`"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_repository_can_be_released_under_its_own_version_only() {
        check(Path::new(".."), &format!("v{VERSION}")).unwrap();
        assert!(check(Path::new(".."), "v0.9.0").is_err());
    }

    #[test]
    fn the_notes_are_one_section_of_the_changelog() {
        let changelog = "# Log\n## [2.0.0] - 2030-01-02\n### New\n- Two\n## [1.0.0] - 2030-01-01\n- One\n";
        assert_eq!(section(changelog, "2.0.0").unwrap(), ("2030-01-02", "### New\n- Two"));
        assert!(section(changelog, "3.0.0").is_err());
    }
}
