//! `cargo xtask serve`: builds the site, serves it locally, and builds it again after each change.

mod generator;
mod server;
mod site;
mod sources;

use std::path::Path;
use std::time::Instant;

use anyhow::{Context, Result};
use lexopt::Arg::{Long, Short};
use lexopt::ValueExt;

use crate::tools;
use site::Site;
use sources::Sources;

const TRUNK_HINT: &str = "\
`serve` takes --port, --release and --no-open. It passes other options to `trunk serve`, but Trunk is not
installed. To install it: cargo install --locked trunk@0.21.14";

struct Options {
    port: u16,
    is_release: bool,
}

pub fn run(arguments: &[&str]) -> Result<()> {
    let opens_browser = !arguments.contains(&"--no-open");
    let arguments: Vec<&str> =
        arguments.iter().copied().filter(|argument| !["--open", "--no-open"].contains(argument)).collect();
    tools::install_wasm()?;
    if arguments.contains(&"--release") {
        tools::install_npm_packages()?;
    }
    match parse(&arguments) {
        Ok(options) => watch(&options, opens_browser),
        Err(error) => {
            let mut trunk = tools::trunk().with_context(|| format!("{error}\n\n{TRUNK_HINT}"))?;
            tools::run(trunk.arg("serve").args(opens_browser.then_some("--open")).args(arguments))
        }
    }
}

fn parse(arguments: &[&str]) -> Result<Options, lexopt::Error> {
    let mut options = Options { port: 8080, is_release: false };
    let mut arguments = lexopt::Parser::from_args(arguments);
    while let Some(argument) = arguments.next()? {
        match argument {
            Short('p') | Long("port") => options.port = arguments.value()?.parse()?,
            Long("release") => options.is_release = true,
            other => return Err(other.unexpected()),
        }
    }
    Ok(options)
}

fn watch(options: &Options, opens_browser: bool) -> Result<()> {
    let mut site = Site::new(options.port, options.is_release)?;
    let server = server::bind(options.port)?;
    println!("The first build takes several minutes. After that, only what you change is built again.");
    let mut unstarted = Some(server);
    let mut sources = Sources::read(Path::new("."));
    let mut are_assets_changed = false;
    loop {
        let start = Instant::now();
        match site.update(are_assets_changed) {
            Ok(()) if let Some(server) = unstarted.take() => {
                server::serve(server, site.folder());
                announce(options.port, opens_browser);
                // The next update builds the remaining modules.
                are_assets_changed = false;
                continue;
            }
            Ok(()) => println!("=== Up to date after {:.1} s", start.elapsed().as_secs_f64()),
            Err(error) => eprintln!("=== Failed: {error:#}. Save a file to try again."),
        }
        let assets = sources.wait_for_change();
        let are_styles = assets.iter().all(|path| path.extension().is_some_and(|it| it == "css"));
        are_assets_changed = !assets.is_empty();
        // If the quick way fails, writing all pages reports why.
        if are_assets_changed && are_styles && site.restyle().is_ok() {
            are_assets_changed = false;
        }
    }
}

fn announce(port: u16, opens_browser: bool) {
    let url = format!("http://127.0.0.1:{port}/");
    println!("\nThe site is at {url} until you press Ctrl+C. It reloads when you save a file.");
    if opens_browser {
        open::that_in_background(url);
    }
}
