//! `cargo xtask ci <step>`: the steps of the workflows in `.github/workflows/`. They are here so that tests reach them.

mod long_search;
mod pages;
mod tag;

use std::path::Path;

use anyhow::{Context, Result};

use crate::release;

type Step<'a> = Box<dyn FnOnce() -> Result<()> + 'a>;

pub fn run(arguments: &[&str]) -> Result<()> {
    step(arguments).context("unknown step; xtask/src/ci/mod.rs lists the steps")?()
}

fn step<'a>(arguments: &[&'a str]) -> Option<Step<'a>> {
    Some(match *arguments {
        ["keep-previous-build", url] => Box::new(move || pages::keep_previous_build(url)),
        ["check-tag", tag] => Box::new(move || tag::check(Path::new("."), tag)),
        ["pack-replay"] => Box::new(|| release::replay(&release::host_target()?)),
        ["pack-replay", target] => Box::new(move || release::replay(target)),
        ["publish", tag] => Box::new(move || tag::publish(tag)),
        ["search", week, part, runs] => {
            Box::new(move || long_search::run(week.parse()?, part.parse()?, runs.parse()?))
        }
        ["report-search"] => Box::new(long_search::report),
        _ => return None,
    })
}

/// The path and the text of each workflow that calls us. The owner may have added others from GitHub's templates.
#[cfg(test)]
pub fn own_workflows() -> Vec<(std::path::PathBuf, String)> {
    let paths = crate::files::below(Path::new("../.github/workflows")).unwrap();
    let all = paths.into_iter().map(|path| (path.clone(), crate::files::read_text(path).unwrap()));
    let own: Vec<_> = all.filter(|(_, text)| text.contains("cargo xtask")).collect();
    assert!(!own.is_empty());
    own
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_workflows_only_install_tools_and_call_steps_that_exist() {
        for (workflow, text) in own_workflows() {
            for (_, command) in text.lines().filter_map(|line| line.split_once(" run: ")) {
                match command.split(' ').collect::<Vec<_>>()[..] {
                    ["cargo", "xtask", "ci", ref arguments @ ..] => {
                        assert!(step(arguments).is_some(), "{command}")
                    }
                    ["cargo", "xtask", name, ..] => {
                        assert!(crate::HELP.contains(&format!("\n  {name} ")), "{command}")
                    }
                    ["rustup", ..] | ["sudo", "apt-get", ..] => (),
                    _ => panic!("{workflow:?}: move `{command}` into xtask/src/ci/, where it can be tested"),
                }
            }
        }
    }
}
