//! Collects the license notices of the crates in `Cargo.lock`, for the site and for the `replay` archives.
//! `cargo-about` does this too, but every first build would have to compile it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

/// The name of the file with the notices.
pub const FILE: &str = "licenses.txt";

const OUR_LICENSE: &str = include_str!("../../../LICENSE-MIT");

/// The notices of everything that is compiled into these packages. Crates with the same text share one section.
pub fn generate(packages: &[&str], target: &str) -> Result<String> {
    let packages = packages.join(" -p ");
    let tree =
        cargo(&format!("tree --prefix none --edges normal,no-proc-macro --target {target} -p {packages}"))?;
    let linked: BTreeSet<&str> = tree.lines().collect();
    let metadata: Value =
        serde_json::from_str(&cargo(&format!("metadata --format-version 1 --filter-platform {target}"))?)?;
    let mut users = BTreeMap::from([(
        mit("The Rust Project Contributors"),
        "The Rust standard library (MIT OR Apache-2.0)\n".to_string(),
    )]);
    for package in metadata["packages"].as_array().context("Cargo lists no packages")? {
        let name = format!("{} v{}", field(package, "name"), field(package, "version"));
        // A crate from git has its source after the version. Our own crates have no source.
        if !package["source"].is_null() && linked.iter().any(|line| line.split(" (").next() == Some(&name)) {
            for text in texts(package).with_context(|| format!("the license of {name}"))? {
                *users.entry(text).or_default() += &format!("{name} ({})\n", field(package, "license"));
            }
        }
    }
    let rule = "=".repeat(80);
    let sections: String = users.iter().map(|(text, names)| format!("\n{rule}\n{names}\n{text}\n")).collect();
    // The byte order mark tells browsers the encoding where the web server does not.
    Ok(format!(
        "\u{feff}Consensus Playground\nCode: MIT OR Apache-2.0. Text and figures: CC BY 4.0.\n\n{OUR_LICENSE}\n\
         It includes the following software. Where there is a choice, it is used under the MIT license.\n{sections}"
    ))
}

fn cargo(arguments: &str) -> Result<String> {
    let mut cargo = Command::new("cargo");
    let output = cargo.args(arguments.split(' ')).args(["--locked", "--color=never"]).output()?;
    ensure!(
        output.status.success(),
        "`cargo {arguments}` failed: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(String::from_utf8(output.stdout)?)
}

fn field<'a>(package: &'a Value, name: &str) -> &'a str {
    package[name].as_str().unwrap_or_default()
}

/// The license files of a crate. Some MIT crates ship none, and get the standard text with their authors.
fn texts(package: &Value) -> Result<BTreeSet<String>> {
    let license = field(package, "license");
    let offers_mit = |terms: &str| terms.split([' ', '/', '(', ')']).any(|name| name == "MIT");
    let needs_apache = license.split(" AND ").any(|terms| terms.contains("Apache") && !offers_mit(terms));
    let folder = Path::new(field(package, "manifest_path")).parent().context("it has no folder")?;
    let mut texts = BTreeSet::new();
    for file in license_files(folder)?.iter().filter(|file| needs_apache || !name_of(file).contains("APACHE"))
    {
        texts.insert(String::from_utf8_lossy(&fs::read(file)?).replace('\r', "").trim().to_string());
    }
    if texts.is_empty() {
        ensure!(
            license.split(" AND ").all(offers_mit),
            "it has no file for {license:?}; add its text to crates/notices"
        );
        let authors: Vec<&str> =
            package["authors"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
        let unnamed = format!("the authors of {}", field(package, "name"));
        texts.insert(mit(&if authors.is_empty() { unnamed } else { authors.join(", ") }));
    }
    Ok(texts)
}

fn license_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let list =
        |folder: &Path| fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>();
    let mut files = Vec::new();
    for path in list(folder)? {
        if ["LICEN", "COPYING", "COPYRIGHT", "NOTICE"].iter().any(|start| name_of(&path).starts_with(start)) {
            files.extend(if path.is_dir() { list(&path)? } else { vec![path] });
        }
    }
    Ok(files)
}

fn name_of(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().to_uppercase()
}

fn mit(holders: &str) -> String {
    let terms = OUR_LICENSE.find("Permission is hereby").expect("LICENSE-MIT has the standard text");
    format!("Copyright (c) {holders}\n\n{}", OUR_LICENSE[terms..].trim())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_crate_without_a_license_file_is_refused_unless_mit_suffices() {
        let manifest = concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml");
        let under =
            |license| texts(&json!({ "license": license, "authors": ["Kim"], "manifest_path": manifest }));
        assert!(
            under("Apache-2.0/MIT").unwrap().first().unwrap().starts_with("Copyright (c) Kim\n\nPermission")
        );
        assert!(under("MIT AND BSD-3-Clause").is_err() && under("MPL-2.0").is_err());
    }
}
