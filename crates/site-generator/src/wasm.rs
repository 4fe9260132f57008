//! Builds the wasm modules and their JavaScript glue: the app (`page`), the simulation (`worker`), the
//! recording reader (`reader`), the homework grader (`grader`) and the solver (`solving`). It runs Cargo, splits
//! the app into lazily loaded parts, and then runs `wasm-bindgen`. A release also gets `wasm-opt` and compressed
//! copies. The resulting files go to `write_site`.

use std::collections::BTreeMap;
use std::env;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, anyhow, bail, ensure};
use rayon::prelude::*;
use serde_json::Value;
use wasm_bindgen_cli_support::Bindgen;
use wasm_encoder::{Module, RawSection};
use wasm_split_cli_support::SplitWasm;
use wasmparser::{Parser, Payload};

use crate::chunk_bundles::{self, Bundles};
use crate::{Files, ROOT, read, read_text, write};

struct WasmModule {
    name: &'static str,
    /// True if the glue is an ES module. `launch.js` imports the app as one, but not all browsers
    /// support modules in workers.
    is_es_module: bool,
    /// The `wasm-opt` level for a release: speed for the simulation, size for the others.
    opt_level: &'static str,
}

const MODULES: [WasmModule; 5] = [
    WasmModule { name: "page", is_es_module: true, opt_level: "-Oz" },
    WasmModule { name: "worker", is_es_module: false, opt_level: "-O3" },
    WasmModule { name: "reader", is_es_module: false, opt_level: "-Oz" },
    WasmModule { name: "grader", is_es_module: false, opt_level: "-O3" },
    WasmModule { name: "solving", is_es_module: false, opt_level: "-Oz" },
];

/// The files that determine how a module is post-processed.
const TOOLS: [&str; 5] = [
    include_str!("wasm.rs"),
    include_str!("chunk_bundles.rs"),
    include_str!("../../../Cargo.lock"),
    include_str!("../../../end2end/compress.mjs"),
    include_str!("../../../end2end/package.json"),
];

/// The purpose of a build. `cargo xtask` passes the name.
#[derive(Clone, Copy, PartialEq, Eq, strum::EnumString)]
#[strum(serialize_all = "kebab-case")]
pub enum Profile {
    /// Compiles quickly, and a panic names its functions.
    Debug,
    /// The same without the names, which are two thirds of what a browser loads.
    Test,
    /// Also optimized, which pays off over all browser tests.
    FullTest,
    Release,
}

pub fn build(profile: Profile) -> Result<Files> {
    build_modules(&MODULES, profile)
}

/// Only the app and the simulation, which are all that most pages need.
pub fn build_first(profile: Profile) -> Result<Files> {
    build_modules(&MODULES[..2], profile)
}

fn build_modules(modules: &[WasmModule], profile: Profile) -> Result<Files> {
    let is_release = profile == Profile::Release;
    if is_release {
        // Compiling takes minutes, so this comes first.
        ensure!(wasm_opt().exists(), "a release build needs wasm-opt; `cargo xtask setup` installs it");
    }
    let compiled = compile(modules, profile)?;
    // `serve` and `test` may run at the same time.
    let lock = File::create(compiled.join("processed.lock"))?;
    lock.lock()?;
    let files = modules.par_iter().map(|module| module.processed(&compiled, is_release));
    let mut files: Files = files.collect::<Result<Vec<_>>>()?.into_iter().flatten().collect();

    if matches!(profile, Profile::Test | Profile::FullTest) {
        for (_, wasm) in files.iter_mut().filter(|(name, _)| name.ends_with(".wasm")) {
            *wasm = without_names(wasm)?;
        }
    }
    Ok(files)
}

/// The splitter needs the names of the functions, so the linker cannot strip them.
fn without_names(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        let is_names = matches!(&payload, Payload::CustomSection(section) if section.name() == "name");
        if let Some((id, range)) = payload.as_section()
            && !is_names
        {
            module.section(&RawSection { id, data: &wasm[range.start as usize..range.end as usize] });
        }
    }
    Ok(module.finish())
}

/// Runs Cargo, and returns the folder that contains the compiled wasm modules.
fn compile(modules: &[WasmModule], profile: Profile) -> Result<PathBuf> {
    let mut cargo = Command::new("cargo");
    cargo.args(["build", "--locked", "--target", "wasm32-unknown-unknown"]);
    cargo.args(modules.iter().flat_map(|module| ["--bin", module.name]));
    cargo.args(match profile {
        Profile::Debug | Profile::Test => None,
        Profile::FullTest => Some("--config=.cargo/optimized.toml"),
        Profile::Release => Some("--release"),
    });
    // Panic messages include source paths, which must not reveal the folders of the build machine.
    let home = env::home_dir().context("there is no home folder")?;
    let registry = env::var_os("CARGO_HOME").map_or_else(|| home.join(".cargo"), PathBuf::from);
    let flag = format!("--remap-path-prefix={}=cargo", registry.display());
    // A JSON string is also a TOML string, whatever quotes and backslashes the path contains.
    cargo.args(["--config", &format!("target.wasm32-unknown-unknown.rustflags=[{}]", Value::from(flag))]);
    // These variables would replace this flag and those in `.cargo/config.toml`.
    cargo.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS");
    // Cargo's JSON messages give the location of the output.
    cargo.args(["--message-format", "json-render-diagnostics"]).stderr(Stdio::inherit());
    let output = cargo.current_dir(ROOT).output().context("cannot run cargo")?;
    if !output.status.success() {
        bail!("the wasm modules do not compile");
    }
    let mut messages = output.stdout.split(|byte| *byte == b'\n');
    let folder = messages.find_map(|message| {
        let message: Value = serde_json::from_slice(message).ok()?;
        Some(Path::new(message["executable"].as_str()?).parent()?.to_path_buf())
    });
    folder.context("cargo built no wasm module")
}

impl WasmModule {
    /// The result of `post_process`, which is kept on disk until the module or one of the tools changes.
    fn processed(&self, folder: &Path, is_release: bool) -> Result<Files> {
        let cache = folder.join("processed").join(self.name);
        let mut key = format!("{:?}", folder.join(format!("{}.wasm", self.name)).metadata()?.modified()?);
        key.extend(TOOLS);
        let key_file = cache.with_extension("key");
        if read_text(&key_file).is_ok_and(|old| old == key) {
            let paths = fs::read_dir(&cache)?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
            return paths.iter().map(|path| Ok((file_name(path), read(path)?))).collect();
        }
        let files = self.post_process(folder, is_release)?;
        // Neither exists the first time. An interrupted build must leave no key.
        let _ = (fs::remove_file(&key_file), fs::remove_dir_all(&cache));
        files.iter().try_for_each(|(name, content)| write(&cache, name, content))?;
        fs::write(key_file, key)?;
        Ok(files)
    }

    /// Post-processes a compiled module, and returns its JavaScript glue and wasm files. The app has
    /// additional wasm files for the lazy parts declared in `src/lazy.rs`.
    fn post_process(&self, folder: &Path, is_release: bool) -> Result<Files> {
        let (name, out) = (self.name, folder.join("site"));
        let mut input = folder.join(format!("{name}.wasm"));
        let mut parts = None;
        let mut bindgen = Bindgen::new();
        let target = if self.is_es_module {
            let rest = out.join("first.wasm");
            parts = Some(split(&input, &out, &rest)?);
            input = rest;
            // Keep the linker's exports, because the lazy parts import functions from the main module by
            // name.
            bindgen.keep_lld_exports(true).out_name(name).web(true)
        } else {
            bindgen.no_modules(true)
        };
        target.and_then(|bindgen| bindgen.input_path(input).generate(&out)).context(name)?;
        let mut files = vec![out.join(format!("{name}_bg.wasm"))];
        files.extend(parts.iter().flat_map(|parts| parts.split_modules.clone()));
        if is_release {
            files.par_iter().try_for_each(|wasm| optimize(wasm, self.opt_level))?;
        }
        let script = format!("{name}.js");
        let glue = match &parts {
            Some(parts) => {
                let bundles = Bundles::of(parts)?;
                files.retain(|file| bundles.holding(&file_stem(file)).is_none());
                files.extend(bundles.write(&out)?);
                merge_scripts(&read(&out.join(&script))?, &read(&out.join(LOADER_SCRIPT))?, parts, &bundles)?
            }
            // Where there can be no workers, `launch.js` loads two of these scripts into one page.
            None => read_text(&out.join(&script))?.replacen("let wasm_bindgen", "var wasm_bindgen", 1),
        };
        let mut all = Files::from([(script, glue.into_bytes())]);
        if is_release {
            files.extend(compress(&files)?);
        }
        for file in &files {
            all.insert(file_name(file), read(file)?);
        }
        Ok(all)
    }
}

/// The script that `split` writes to load the parts.
const LOADER_SCRIPT: &str = "split.js";

/// Splits the app's wasm module. Writes the lazy parts into the folder `out`, and the main module to
/// `rest`.
fn split(page: &Path, out: &Path, rest: &Path) -> Result<SplitWasm> {
    let wasm = read(page)?;
    let mut options = wasm_split_cli_support::Options::new(&wasm);
    (options.output_dir, options.main_out_path) = (out, rest);
    (options.main_module, options.link_name) = ("./page.js", "./split.js");
    wasm_split_cli_support::transform(options).map_err(|error| anyhow!("page: {error:#}"))
}

/// Merges the app's glue with the loader script for the lazy parts. The two import each other, which
/// would not work in the single-file build. The merged script loads parts through `launch.js`, like all
/// other files, and exports the list of files that each part needs.
fn merge_scripts(page: &[u8], link: &[u8], parts: &SplitWasm, bundles: &Bundles) -> Result<String> {
    let [page, link] = [page, link].map(String::from_utf8_lossy);
    let replaced = |text: String, old: &str, new: &str| match text.contains(old) {
        true => Ok(text.replace(old, new)),
        false => Err(anyhow!("the script of the page has no place with {old}")),
    };
    // The glue imports `split.js` once for each part.
    let imported = |line: &&str| line.starts_with("import * as ") && line.contains("\"./split.js\"");
    let (imports, page): (Vec<&str>, Vec<&str>) = page.lines().partition(imported);
    let names: Vec<&str> = imports.iter().filter_map(|line| line.split(' ').nth(3)).collect();
    let mut link = replaced(link.into_owned(), "import { initSync } from \"./page.js\";", "")?;
    for name in parts.split_modules.iter().map(|path| file_stem(path)) {
        let new = match bundles.holding(&name) {
            Some(bundle) => format!("compileBundled(\"{bundle}\", \"{name}\")"),
            None => format!("loader.compilePart(\"{name}\")"),
        };
        link = replaced(link, &format!("fetch(new URL(\"./{name}.wasm\", import.meta.url))"), &new)?;
    }
    link += chunk_bundles::COMPILE_BUNDLED;
    let link = replaced(link, "instantiateStreaming(src, imports)", "instantiate(await src, imports)")?;
    // The page reports a failed load to the user, so it need not be a console error.
    let link = replaced(link, "console.error(e);", "console.info(String(e));")?;
    let link = replaced(link, "export const ", "const ")?;
    let needed: BTreeMap<_, _> =
        parts.prefetch_map.iter().map(|(part, names)| (part, bundles.files_of(names))).collect();
    let loaders: Vec<String> = needed.keys().map(|part| format!("__wasm_split_load_{part}")).collect();
    let loaders = format!("{{ {} }}", loaders.join(", "));
    let names: String = names.iter().map(|name| format!("const {name} = {loaders};\n")).collect();
    let needed = serde_json::to_string(&needed)?;
    Ok(format!("{}\n{link}\n{names}export const parts = {needed};\n", page.join("\n")))
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

pub(crate) fn file_stem(path: &Path) -> String {
    path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

/// Writes the compressed copies of wasm files, which `launch.js` prefers, and returns their paths.
fn compress(files: &[PathBuf]) -> Result<Vec<PathBuf>> {
    let status =
        Command::new("node").arg(Path::new(ROOT).join("end2end/compress.mjs")).args(files).status()?;
    ensure!(status.success(), "compress.mjs failed; `cargo xtask setup` installs its packages");
    Ok(files
        .iter()
        .flat_map(|file| ["wasm.brotli", "wasm.gzip"].map(|end| file.with_extension(end)))
        .collect())
}

/// The splitter gives each part an empty list of label names. `wasm-opt` cannot read such a list, and says so even with
/// `--quiet` (WebAssembly/binaryen#7707). Nothing is lost, because a release keeps no names.
const UNREAD_LABELS: &str = "warning: unknown name subsection with id 3 ";

/// It is installed with the npm packages of the browser tests.
fn wasm_opt() -> PathBuf {
    Path::new(ROOT).join("end2end/node_modules/binaryen/bin/wasm-opt")
}

/// Runs `wasm-opt`.
fn optimize(wasm: &Path, opt_level: &str) -> Result<()> {
    let mut node = Command::new("node");
    // `wasm-opt` is itself a wasm module. For a small input, V8's optimizing compiler costs more than it saves.
    node.args((wasm.metadata()?.len() < 50_000).then_some("--liftoff-only"));
    node.arg(wasm_opt()).arg(wasm).arg(opt_level);
    // Inlining a large function into its only caller saves a few bytes, but the result compresses worse.
    node.args(["--one-caller-inline-max-function-size", "20"]);
    // Puts the copies of each generic function side by side, where gzip sees how alike they are.
    node.arg("--reorder-functions-by-name").arg("--output").arg(wasm);
    let failure = "wasm-opt failed; `cargo xtask setup` installs it";
    let output = node.output().context(failure)?;
    for line in String::from_utf8_lossy(&output.stderr).lines() {
        if !line.starts_with(UNREAD_LABELS) {
            eprintln!("{line}");
        }
    }
    ensure!(output.status.success(), failure);
    Ok(())
}
