//! Writes the files of a release into `dist-release/`: the site, and `replay` for this computer's platform.

use std::io::{Cursor, Write};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Result, bail, ensure};
use sha2::{Digest, Sha256};
use zip::write::SimpleFileOptions;
use zip::{DateTime, ZipWriter};

use crate::{dist, files, tools};

pub const FOLDER: &str = "dist-release";
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

const LICENSES: [&str; 3] = ["LICENSE-MIT", "LICENSE-APACHE", "LICENSE-CC-BY-4.0"];
const NPM_FILES: [&str; 3] = ["package.json", "README.md", "xtask/open.mjs"];
const TEXTS: &str = "locales";
const SAMPLE_RUN: &str = "tests/released/runs/run.txt";

/// The `READ-ME.txt` in a release's zip file.
const READ_ME: &str = "\
Consensus Playground

Without network or server: open playground.html with a double click.
The whole site: put this folder anywhere on any web server, or, in this folder,
    python3 -m http.server      (on Windows: py -m http.server)
and open http://localhost:8000/

합의 놀이터

네트워크나 서버 없이 쓰려면 playground.html을 두 번 클릭해 여세요.
사이트 전체를 쓰려면 이 폴더를 아무 웹 서버에나 그대로 올리거나, 이 폴더에서
    python3 -m http.server      (Windows: py -m http.server)
를 실행하고 http://localhost:8000/ 을 여세요.
";

/// Writes the single file, a zip of the site, the npm package, and the checksums. Fails if a text is missing in Korean.
pub fn site(url: Option<&str>) -> Result<()> {
    dist::write_site("release", url.map(|url| ("SITE_URL", url)).into_iter().chain([("COMPLETE", "1")]))?;
    dist::print_sizes()?;
    let name = format!("consensus-playground-{VERSION}");
    let mut contents = own_licenses()?;
    contents.push(("READ-ME.txt".to_string(), READ_ME.into()));
    for file in files::below(Path::new("dist"))? {
        contents.push((file.strip_prefix("dist")?.to_string_lossy().replace('\\', "/"), fs::read(file)?));
    }
    write_zip(&name, &contents)?;
    write_npm_package(&name)?;
    fs::copy("dist/playground.html", format!("{FOLDER}/{name}.html"))?;
    let sums = checksums(Path::new(FOLDER))?;
    print!("\n{sums}");
    Ok(fs::write(format!("{FOLDER}/SHA256SUMS"), sums)?)
}

/// Does not call `npm pack`, whose `prepare` script would build the site again, without its address.
fn write_npm_package(name: &str) -> Result<()> {
    let staging = Path::new("target/package");
    files::remove(staging)?;
    let mut contents = files::below(Path::new("dist"))?;
    contents.extend(LICENSES.iter().chain(&NPM_FILES).map(PathBuf::from));
    for file in contents {
        let copy = staging.join(&file);
        fs::create_dir_all(copy.parent().unwrap_or(staging))?;
        fs::copy(file, copy)?;
    }
    // npm would warn about that script at each install.
    tools::run(Command::new(tools::NPM).args(["pkg", "delete", "scripts"]).current_dir(staging))?;
    tools::run(Command::new("tar").args(["-czf", &format!("{FOLDER}/{name}.tgz"), "-C", "target", "package"]))
}

pub fn host_target() -> Result<String> {
    Ok(tools::output(Command::new("rustc").args(["--print", "host-tuple"]))?.trim().to_string())
}

/// Builds `replay` and packs it with its licenses. The target must have this computer's operating system. If it also
/// has this computer's processor, the program is tried first.
pub fn replay(target: &str) -> Result<()> {
    let mut cargo = Command::new("cargo");
    cargo.args([
        "build",
        "--locked",
        "--package=replay",
        "--profile=cli",
        "--target-dir=target",
        "--target",
        target,
    ]);
    // With a static C runtime, the program needs no particular glibc and no Visual C++ Redistributable.
    tools::run(
        cargo.envs(cfg!(not(target_os = "macos")).then_some(("RUSTFLAGS", "-Ctarget-feature=+crt-static"))),
    )?;
    let program_name = format!("replay{}", env::consts::EXE_SUFFIX);
    let program = Path::new("target").join(target).join("cli").join(&program_name);
    if target == host_target()? {
        check_without_texts(&program)?;
    }
    let mut notices = notices::generate(&["replay"], target)?;
    if cfg!(target_os = "linux") {
        let kind = tools::output(Command::new("file").arg(&program))?;
        ensure!(kind.contains("static"), "the program is not linked statically: {kind}");
        notices += &glibc_notice()
            .context("the Linux archive needs glibc's license, as Debian and Ubuntu have it")?;
    }
    let (name, mut contents) = (format!("replay-{VERSION}-{target}"), own_licenses()?);
    contents.push((notices::FILE.to_string(), notices.into()));
    if cfg!(windows) {
        contents.push((program_name, fs::read(program)?));
        return write_zip(&name, &contents);
    }
    let staging = Path::new("target").join(&name);
    [&staging, Path::new(FOLDER)].into_iter().try_for_each(fs::create_dir_all)?;
    contents.iter().try_for_each(|(name, content)| fs::write(staging.join(name), content))?;
    fs::copy(program, staging.join(program_name))?;
    tools::run(Command::new("tar").args(["-czf", &format!("{FOLDER}/{name}.tar.gz"), "-C", "target", &name]))
}

/// Users have no checkout, so the program must not read its texts from there.
fn check_without_texts(program: &Path) -> Result<()> {
    fs::rename(TEXTS, "locales.hidden")?;
    let played = tools::output(Command::new(program).arg(SAMPLE_RUN));
    fs::rename("locales.hidden", TEXTS)?;
    played.map(drop)
}

fn glibc_notice() -> Result<String> {
    let version = tools::output(Command::new("dpkg-query").args(["--show", "libc6-dev"]))?;
    let copyright = files::read_text("/usr/share/doc/libc6-dev/copyright")?;
    let license = files::read_text("/usr/share/common-licenses/LGPL-2.1")?;
    Ok(format!(
        "\nThe program is linked statically with the GNU C Library (LGPL-2.1-or-later), from the package {version}\
         To link it with another version, build it from this release's source: cargo build --profile cli -p replay\n\n\
         {copyright}\n{license}"
    ))
}

fn own_licenses() -> Result<Vec<(String, Vec<u8>)>> {
    LICENSES.iter().map(|name| Ok((name.to_string(), fs::read(name)?))).collect()
}

/// Zips files under one top-level folder. The output is reproducible.
fn write_zip(name: &str, contents: &[(String, Vec<u8>)]) -> Result<()> {
    let options = SimpleFileOptions::default().last_modified_time(release_date()?);
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, content) in contents {
        zip.start_file(format!("{name}/{path}"), options)?;
        zip.write_all(content)?;
    }
    fs::create_dir_all(FOLDER)?;
    Ok(fs::write(format!("{FOLDER}/{name}.zip"), zip.finish()?.into_inner())?)
}

/// A web server compares the dates of files to tell whether a browser's copy is still good, so each release needs its own.
fn release_date() -> Result<DateTime> {
    let mut lines = include_str!("../../CITATION.cff").lines();
    let date = lines.find_map(|line| line.strip_prefix("date-released: ")).unwrap_or_default();
    let [year, month, day] = date.split('-').collect::<Vec<_>>()[..] else {
        bail!("CITATION.cff needs a line such as `date-released: 2027-01-31`");
    };
    Ok(DateTime::from_date_and_time(year.parse()?, month.parse()?, day.parse()?, 0, 0, 0)?)
}

/// The checksums of this version's files, as `sha256sum` writes them.
fn checksums(folder: &Path) -> Result<String> {
    let mut sums = String::new();
    for file in files::below(folder)? {
        let name = file.strip_prefix(folder)?.to_string_lossy();
        if name.contains(VERSION) {
            let sum: String =
                Sha256::digest(fs::read(&file)?).iter().map(|byte| format!("{byte:02x}")).collect();
            sums += &format!("{sum}  {name}\n");
        }
    }
    Ok(sums)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksums_cover_the_archives_of_other_jobs_but_no_older_release() {
        let name = format!("replay-{VERSION}-x.zip");
        let folder =
            files::scratch_folder("sums", &[(&name, "abc"), ("replay-0.1.0-x.zip", ""), ("SHA256SUMS", "")]);
        let abc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        assert_eq!(checksums(&folder).unwrap(), format!("{abc}  {name}\n"));
    }

    #[test]
    fn a_release_is_newer_than_the_default_date_of_zip_files() {
        assert!(release_date().unwrap() > DateTime::default());
    }

    #[test]
    fn the_files_that_a_release_needs_exist() {
        for name in LICENSES.iter().chain(&NPM_FILES).chain(&[TEXTS, SAMPLE_RUN]) {
            assert!(Path::new("..").join(name).exists(), "{name}");
        }
    }
}
