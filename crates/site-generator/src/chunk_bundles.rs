//! The splitter makes a chunk for each combination of lazy parts that share code, and most chunks are tiny. Together
//! they compress to half the size, and need one request. A bundle is itself a wasm module, with a custom section for
//! each chunk, so that it is downloaded, cached and embedded like any other part.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Result;
use wasm_encoder::{CustomSection, Module};
use wasm_split_cli_support::SplitWasm;

use crate::wasm::file_stem;
use crate::{read, write};

const TINY_BYTES_MAX: usize = 16_000;

/// A lesson waits for this part of `src/lazy.rs` before it starts, so its chunks have a bundle of their own.
const FIRST_PART: &str = "lessons";

/// It compiles at once, so that a part whose files have loaded is there before the browser paints.
pub(crate) const COMPILE_BUNDLED: &str = "\
async function compileBundled(bundle, chunk) {
    return new WebAssembly.Module(WebAssembly.Module.customSections(await loader.compilePart(bundle), chunk)[0]);
}
";

/// The bundle and the content of each tiny chunk. Names have no extension.
pub(crate) struct Bundles(BTreeMap<String, (&'static str, Vec<u8>)>);

impl Bundles {
    pub(crate) fn of(parts: &SplitWasm) -> Result<Bundles> {
        let mut chunks = BTreeMap::new();
        for path in &parts.split_modules {
            let (name, content) = (file_stem(path), read(path)?);
            if name.starts_with("chunk_") && content.len() <= TINY_BYTES_MAX {
                let is_first = parts.prefetch_map[FIRST_PART].contains(&name);
                chunks.insert(name, (if is_first { "chunk_lessons" } else { "chunk_others" }, content));
            }
        }
        Ok(Bundles(chunks))
    }

    pub(crate) fn holding(&self, chunk: &str) -> Option<&'static str> {
        self.0.get(chunk).map(|(bundle, _)| *bundle)
    }

    /// The files that have these modules, each once and in their order.
    pub(crate) fn files_of<'a>(&self, modules: &'a [String]) -> Vec<&'a str> {
        let mut files = Vec::new();
        for module in modules {
            let file = self.holding(module).unwrap_or(module);
            if !files.contains(&file) {
                files.push(file);
            }
        }
        files
    }

    /// Writes the bundles into a folder, and returns their paths.
    pub(crate) fn write(&self, folder: &Path) -> Result<Vec<PathBuf>> {
        let mut bundles: BTreeMap<String, Module> = BTreeMap::new();
        for (name, (bundle, content)) in &self.0 {
            let section = CustomSection { name: name.into(), data: content.into() };
            bundles.entry(format!("{bundle}.wasm")).or_default().section(&section);
        }
        let mut paths = Vec::new();
        for (file, bundle) in bundles {
            write(folder, &file, bundle.finish())?;
            paths.push(folder.join(file));
        }
        Ok(paths)
    }
}
