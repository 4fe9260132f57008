//! Keeps the served folder up to date. The folder always holds a complete build, and its `status.txt` tells
//! `reload.js` which build that is, and why it may be out of date.

use std::fs;
use std::path::PathBuf;
use std::time::UNIX_EPOCH;

use anyhow::{Context, Result};

use super::generator::Generator;
use crate::files;

pub struct Site {
    /// Each port has its own, so that two servers do not disturb each other.
    workspace: PathBuf,
    is_release: bool,
    generator: Option<Generator>,
    /// Identifies the build in the served folder.
    build: String,
    /// Whether the served pages lack a change that the generator could already write.
    is_stale: bool,
}

impl Site {
    pub fn new(port: u16, is_release: bool) -> Result<Site> {
        let workspace = PathBuf::from(format!("target/serve/{port}"));
        let site = Site { workspace, is_release, generator: None, build: String::new(), is_stale: true };
        fs::create_dir_all(site.folder())?;
        Ok(site)
    }

    pub fn folder(&self) -> PathBuf {
        self.workspace.join("site")
    }

    fn staging(&self) -> PathBuf {
        self.workspace.join("staging")
    }

    /// The first build leaves out the reader, the grader and the solver, so that the first page comes sooner.
    pub fn update(&mut self, are_assets_changed: bool) -> Result<()> {
        let result = self.rebuild(are_assets_changed);
        self.tell_pages(&match &result {
            Ok(()) => String::new(),
            Err(error) => format!("This page is out of date: {error:#}. The terminal shows the error."),
        })?;
        result
    }

    /// Shows a new text or style at once. Some of those files, such as `tokens.css`, are also compiled into
    /// Rust code, so Cargo is asked after every change.
    fn rebuild(&mut self, are_assets_changed: bool) -> Result<()> {
        self.is_stale |= are_assets_changed;
        if are_assets_changed && self.generator.as_ref().is_some_and(Generator::has_modules) {
            // The change may need code that is not compiled yet. If it does not, the error recurs below.
            let _ = self.write_pages();
        }
        self.announce("Compiling the site generator")?;
        let program = Generator::compile()?;
        self.generator.take_if(|generator| !generator.runs(&program));
        if self.generator.is_none() {
            self.generator = Some(Generator::start(&program, &self.staging(), self.is_release)?);
        }
        self.announce("Compiling the wasm modules")?;
        let is_first_build = self.build.is_empty();
        self.is_stale |= self.generator()?.build_modules(is_first_build)?;
        if self.is_stale { self.write_pages() } else { Ok(()) }
    }

    fn generator(&mut self) -> Result<&mut Generator> {
        self.generator.as_mut().context("the site generator is not running")
    }

    fn write_pages(&mut self) -> Result<()> {
        self.announce("Writing the pages")?;
        let (staging, build) = (self.staging(), UNIX_EPOCH.elapsed()?.as_millis().to_string());
        files::remove(&staging)?;
        fs::create_dir_all(&staging)?;
        let script = include_str!("reload.js").replace("{build}", &build);
        let template =
            files::read_text("index.html")?.replace("</body>", &format!("<script>{script}</script></body>"));
        fs::write(staging.join("index.html"), template)?;
        self.generator()?.write_pages()?;
        files::replace(&self.folder(), &staging)?;
        (self.build, self.is_stale) = (build, false);
        Ok(())
    }

    /// Replaces the style sheets of the served build. The single file keeps its own until the next build.
    pub fn restyle(&mut self) -> Result<()> {
        let list = fs::read_to_string(self.folder().join("build-files.txt"))?;
        let app = self.folder().join(list.split('/').next().unwrap_or_default());
        self.generator()?.write_styles(&app)?;
        self.build = UNIX_EPOCH.elapsed()?.as_millis().to_string();
        fs::write(app.join("reload.js"), include_str!("reload.js").replace("{build}", &self.build))?;
        self.tell_pages("")
    }

    fn announce(&self, stage: &str) -> Result<()> {
        println!("=== {stage}");
        self.tell_pages(&format!("{stage}…"))
    }

    fn tell_pages(&self, notice: &str) -> Result<()> {
        // `cargo clean` may have removed the folder.
        fs::create_dir_all(self.folder())?;
        Ok(fs::write(self.folder().join("status.txt"), format!("{}\n{notice}", self.build))?)
    }
}
