//! The commands of this project, run as `cargo xtask <command>`. Cargo, `crates/site-generator` and
//! Playwright do the work; this program installs what is missing and calls them in the right order.

#![allow(unreachable_pub, reason = "a binary has no other crate as its user")]

mod browsers;
mod ci;
mod dist;
mod files;
mod release;
mod serve;
mod slowest;
mod test;
mod tools;

use std::env;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context, Result, bail};
use lexopt::Arg::Long;
use lexopt::ValueExt;

use test::Scope;

const HELP: &str = "\
cargo xtask <command>

  serve                 Build the site, open it in a browser, and reload it after each change. Takes
                        --port 9000, --release and --no-open. With any other option, it runs
                        `trunk serve`.
  test                  Run the main checks: the format, the lints of `replay`, its dependencies and
                        the JavaScript, the native tests except the slowest, and the main browser
                        tests. These use a development build, which replaces dist/. It ends with the
                        slowest tests, and the time of each part.
  test --full           Run every lint, `cargo doc`, and every test that needs no release build.
  test --release        The same as --full with the release build, as before the site is published.
  test --all            The same as --release, with several hours of random runs, every lesson with
                        every input device and language, Safari's engine on Debian, and Firefox,
                        which must be installed (or named in FIREFOX).
  test --quick          Run only the format check, the Rust lints, `cargo doc` and the native tests.
                        Needs no Node.js.
  update                Renew what tests can write themselves: the event lists in tests/scripts/, the
                        transcripts, the state hashes, the digests of stored runs, and tables of
                        docs/reference/rules.md.
  dist [--site URL]     Write the site into dist/ and print its sizes. URL is the address at which it
                        will be published. Search engines, previews of links, and strict frames in
                        Safari need it.
  release [--site URL]  The same, and write the files of a release into dist-release/. Every text must
                        exist in English and Korean.
  setup                 Install what the other commands need.
  ci <step>             Run a step of the workflows in .github/workflows/.
";

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<()> {
    // Cargo has already chosen the folder for these tests.
    if env::args().nth(1).as_deref() == Some(test::TIME_TESTS) {
        return test::time_native_tests(env::args_os().skip(2));
    }
    let manifest = env::var_os("CARGO_MANIFEST_DIR").context("call this program as `cargo xtask`")?;
    env::set_current_dir(Path::new(&manifest).join(".."))?;
    let arguments: Vec<String> = env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match arguments[..] {
        ["serve", ref options @ ..] => serve::run(options),
        ["test", "--quick"] => test::run(Scope::Quick),
        ["test"] => test::run(Scope::Default),
        ["test", "--full"] => test::run(Scope::Full),
        ["test", "--release"] => test::run(Scope::Release),
        ["test", "--all"] => test::run(Scope::All),
        ["update"] => test::update(),
        ["dist", ref options @ ..] => dist::build(site(options)?.as_deref()),
        ["release", ref options @ ..] => release::site(site(options)?.as_deref()),
        ["ci", ref step @ ..] => ci::run(step),
        ["setup"] => setup(),
        [] | ["help" | "--help" | "-h"] => {
            print!("{HELP}");
            Ok(())
        }
        _ => bail!("unknown command or option: {}\n\n{HELP}", arguments.join(" ")),
    }
}

/// The value of `--site`, the only option of some commands.
fn site(options: &[&str]) -> Result<Option<String>> {
    let mut options = lexopt::Parser::from_args(options);
    let mut site = None;
    while let Some(option) = options.next()? {
        match option {
            Long("site") => site = Some(options.value()?.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(site)
}

fn setup() -> Result<()> {
    tools::install_wasm()?;
    tools::install_npm_packages()?;
    browsers::chromium()?;
    Ok(())
}
