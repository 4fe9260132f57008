//! Minifies the scripts and styles of a release with esbuild, which is installed with the npm packages of the browser
//! tests. Development builds stay readable, and need no Node.js.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use rayon::prelude::*;

use crate::{Files, ROOT};

pub(crate) fn minify_all(files: &mut Files) -> Result<()> {
    files.par_iter_mut().try_for_each(|(name, content)| {
        if let Some((_, kind @ ("js" | "css"))) = name.rsplit_once('.') {
            *content = minify(content, kind).with_context(|| format!("cannot minify {name}"))?;
        }
        Ok(())
    })
}

/// `kind` is `js` or `css`.
pub(crate) fn minify(source: &[u8], kind: &str) -> Result<Vec<u8>> {
    let mut esbuild = Command::new("node")
        .arg(Path::new(ROOT).join("end2end/minify.mjs"))
        .arg(kind)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()?;
    // The script reads all its input before it writes, so the pipes cannot block each other.
    let written = esbuild.stdin.take().expect("it is piped").write_all(source);
    let output = esbuild.wait_with_output()?;
    ensure!(written.is_ok() && output.status.success(), "esbuild failed; `cargo xtask setup` installs it");
    Ok(output.stdout)
}
