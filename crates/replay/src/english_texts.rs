//! The English texts from `locales/en`, compiled into the program so that it works without a checkout.
//! The site generator reads the same files from disk, so that a changed text needs no compilation.

use std::collections::BTreeMap;

use anyhow::{Context, Result, bail};
use include_dir::{Dir, include_dir};

use model::words::{CODE, Words};

static ENGLISH: Dir = include_dir!("$CARGO_MANIFEST_DIR/../../locales/en");

pub fn english() -> Result<Words> {
    let mut texts = BTreeMap::from([(CODE.to_string(), "en".to_string())]);
    for file in ENGLISH.files().filter(|file| file.path().extension().is_some_and(|end| end == "toml")) {
        let table = toml::from_slice(file.contents()).with_context(|| file.path().display().to_string())?;
        flatten("", table, &mut texts)?;
    }
    Ok(Words::new(texts))
}

/// Flattens nested tables into dotted keys, such as `button.crash-leader`.
fn flatten(prefix: &str, table: toml::Table, texts: &mut BTreeMap<String, String>) -> Result<()> {
    for (name, value) in table {
        match value {
            toml::Value::String(text) => drop(texts.insert(format!("{prefix}{name}"), text)),
            toml::Value::Table(table) => flatten(&format!("{prefix}{name}."), table, texts)?,
            _ => bail!("`{prefix}{name}` is not a string"),
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use model::words::toml_loader;

    use super::*;

    #[test]
    fn the_embedded_texts_equal_those_of_the_site() {
        let languages = toml_loader::load(&toml_loader::folder()).unwrap();
        assert!(english().unwrap().iter().eq(languages[0].words.iter()));
    }
}
