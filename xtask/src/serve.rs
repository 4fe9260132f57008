//! `cargo xtask serve`: builds the site and serves it locally. It uses Trunk if that is installed, which
//! rebuilds on every change. Otherwise it builds once and starts a static file server.

use std::net::TcpListener;

use anyhow::{Context, Result, bail};
use file_serve::ServerBuilder;
use lexopt::Arg::{Long, Short};
use lexopt::ValueExt;

use crate::{dist, tools};

const TRUNK_HINT: &str = "\
With Trunk, the site is built again whenever you save a file, and the page reloads itself. `serve` then
takes all options of `trunk serve`. To install it: cargo binstall trunk@0.21, or, in some minutes,
cargo install --locked trunk@0.21";

pub fn run(options: &[&str]) -> Result<()> {
    let open_browser = !options.contains(&"--no-open");
    let options = options.iter().copied().filter(|option| !["--open", "--no-open"].contains(option));
    let Some(mut trunk) = tools::trunk() else { return without_trunk(open_browser, options) };
    tools::install_wasm()?;
    trunk.arg("serve").args(open_browser.then_some("--open")).args(options);
    if trunk.get_args().any(|option| option == "--release") {
        tools::install_npm_packages()?;
    }
    tools::run(&mut trunk)
}

fn without_trunk<'a>(open_browser: bool, options: impl Iterator<Item = &'a str>) -> Result<()> {
    let (mut port, mut is_release) = (8080, false);
    let mut options = lexopt::Parser::from_args(options);
    while let Some(option) = options.next()? {
        match option {
            Short('p') | Long("port") => port = options.value()?.parse()?,
            Long("release") => is_release = true,
            other => bail!("{}\n\n{TRUNK_HINT}", other.unexpected()),
        }
    }
    let server = ServerBuilder::new("target/site").hostname("127.0.0.1").port(port).build();
    TcpListener::bind(server.addr()).context("--port can name another port")?;
    dist::write_site("target/site", is_release, [])?;
    let address = format!("http://{}/", server.addr());
    println!("\n{TRUNK_HINT}\n\nThe site is at {address} until you press Ctrl+C.");
    if open_browser {
        open::that_in_background(&address);
    }
    Ok(server.serve()?)
}
