//! Checks that the modules of `scene` and of the page import each other only in the order of their tables.

use std::fs;
use std::path::Path;

use crate::support::sources::{source_files, without_tests_and_comments};

const SCENE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../crates/scene/src");
const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../src");

fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric() && it != '_').filter(|name| !name.is_empty())
}

/// The names in each row of the table, with the items that `lib.rs` re-exports from those modules.
fn rows(lib: &str) -> Vec<Vec<&str>> {
    let cells = lib.lines().filter_map(|line| line.split('|').nth(2)).filter(|cell| cell.contains('`'));
    let mut rows: Vec<Vec<&str>> = cells.map(|cell| names(cell).collect()).collect();
    for path in lib.split("\npub use ").skip(1).filter_map(|rest| rest.split(';').next()) {
        let row = rows.iter_mut().find(|row| names(path).any(|name| row.contains(&name)));
        row.expect("a re-export from a module of the table").extend(names(path).last());
    }
    rows
}

/// The first name of each path at the start of this text: `a` of `a::b`, and `a` and `c` of `{a::b, c::{d, e}}`.
fn first_names(paths: &str) -> Vec<&str> {
    if !paths.starts_with('{') {
        return names(paths).take(1).collect();
    }
    let mut found = Vec::new();
    let mut depth = 0;
    for (at, character) in paths.char_indices() {
        depth += i32::from(character == '{') - i32::from(character == '}');
        match (depth, character) {
            (0, _) => break,
            (1, '{' | ',') if !paths[at + 1..].trim_start().starts_with('}') => {
                found.extend(names(&paths[at..]).next());
            }
            _ => {}
        }
    }
    found
}

/// Each import from a later row of the table in the crate's `root` file, as the importing module and the name.
fn upward_imports(folder: &str, root: &str) -> Vec<(String, String)> {
    let table = fs::read_to_string(Path::new(folder).join(root)).unwrap();
    let rows = rows(&table);
    let row_of = |name: &str| {
        let row = rows.iter().position(|row| row.contains(&name));
        row.unwrap_or_else(|| panic!("add `{name}` to the table in {folder}/{root}"))
    };

    let mut upwards = Vec::new();
    for path in source_files(folder.into()).into_iter().filter(|path| !path.ends_with(root)) {
        let file = path.strip_prefix(folder).unwrap().with_extension("");
        let modules: Vec<&str> = file.iter().filter_map(|it| it.to_str()).filter(|it| *it != "mod").collect();
        let code = without_tests_and_comments(&fs::read_to_string(&path).unwrap());
        let code = code.replace(&"super::".repeat(modules.len()), "crate::");
        for imported in code.split("crate::").skip(1).flat_map(first_names) {
            if row_of(imported) > row_of(modules[0]) {
                upwards.push((modules.join("::"), imported.to_string()));
            }
        }
    }
    upwards
}

#[test]
fn a_module_of_scene_imports_only_those_above_it() {
    let upwards = upward_imports(SCENE, "lib.rs");
    assert!(upwards.is_empty(), "move the item down, or its user up: {upwards:#?}");
}

#[test]
fn a_module_of_the_page_imports_only_those_above_it() {
    let mut upwards = upward_imports(PAGE, "main.rs");
    let is_view = |module: &str| !["browser", "store", "runtime"].iter().any(|it| module.starts_with(it));
    upwards.retain(|(module, imported)| !(is_view(module) && imported == "lazy"));

    let mount_page = ("runtime".to_string(), "pages".to_string());
    assert_eq!(upwards, [mount_page], "move the item down, or its user up");
}
