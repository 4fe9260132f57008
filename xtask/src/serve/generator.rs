//! The site generator as a child process that stays in memory, so that a changed text does not make it play all
//! its runs again. `crates/site-generator/src/main.rs` is the other end.

use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::SystemTime;
use std::{env, fs};

use anyhow::{Context, Result, bail, ensure};

use crate::dist;

pub struct Generator {
    process: Child,
    compiled_at: SystemTime,
    has_modules: bool,
}

impl Generator {
    /// Returns the path of the program.
    pub fn compile() -> Result<PathBuf> {
        let status = Command::new("cargo").args(["build", "--locked", "--bin", "site-generator"]).status()?;
        ensure!(status.success(), "the site generator does not compile");
        Ok(env::current_exe()?.with_file_name(format!("site-generator{}", env::consts::EXE_SUFFIX)))
    }

    pub fn start(program: &Path, staging: &Path, is_release: bool) -> Result<Generator> {
        // On Windows, Cargo cannot replace a program while it runs.
        let copy = staging.with_file_name(program.file_name().unwrap_or_default());
        // macOS remembers the signature of a file, and kills a program that was overwritten in place.
        if copy.exists() {
            fs::remove_file(&copy).with_context(|| format!("{} cannot be removed", copy.display()))?;
        }
        fs::copy(program, &copy)?;
        let mut command = Command::new(copy);
        let profile = if is_release { "release" } else { "debug" };
        command.arg("--resident").envs(dist::generator_variables(staging, profile));
        let process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        Ok(Generator { process, compiled_at: program.metadata()?.modified()?, has_modules: false })
    }

    /// Whether the process is alive, and was started from the current version of the program.
    pub fn runs(&mut self, program: &Path) -> bool {
        let compiled_at = program.metadata().and_then(|metadata| metadata.modified());
        matches!(self.process.try_wait(), Ok(None)) && compiled_at.is_ok_and(|at| at == self.compiled_at)
    }

    pub fn has_modules(&self) -> bool {
        self.has_modules
    }

    /// Returns whether the modules have changed.
    pub fn build_modules(&mut self, only_first: bool) -> Result<bool> {
        let request = if only_first { "first modules" } else { "modules" };
        let is_changed = self.request(request).context("the wasm modules cannot be built")?;
        self.has_modules = true;
        Ok(is_changed)
    }

    pub fn write_pages(&mut self) -> Result<()> {
        self.request("pages").map(drop).context("the pages cannot be written")
    }

    pub fn write_styles(&mut self, app: &Path) -> Result<()> {
        self.request(&format!("styles {}", app.display())).map(drop)
    }

    /// Returns whether anything has changed.
    fn request(&mut self, request: &str) -> Result<bool> {
        match self.answer(request).as_deref() {
            Some("changed") => Ok(true),
            Some("unchanged") => Ok(false),
            Some(_) => bail!("the site generator has printed why"),
            None => bail!("the site generator has ended ({})", self.process.wait()?),
        }
    }

    /// Passes other output on. `None` if the process has ended.
    fn answer(&mut self, request: &str) -> Option<String> {
        writeln!(self.process.stdin.as_mut()?, "{request}").ok()?;
        for line in BufReader::new(self.process.stdout.as_mut()?).lines().map_while(Result::ok) {
            if ["changed", "unchanged", "failed"].contains(&line.as_str()) {
                return Some(line);
            }
            println!("{line}");
        }
        None
    }
}

impl Drop for Generator {
    fn drop(&mut self) {
        // This closes its input, which ends it.
        let _ = self.process.wait();
    }
}
