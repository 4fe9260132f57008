//! Runs `replay judge` on folders. The tests of the crate `grading` cover formats, names and limits.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const HALF: &str = "fn is_majority(count, servers) {\n    count >= servers / 2\n}\n";

/// Creates a fresh folder with these files in Cargo's temporary directory for tests.
fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a new folder");
    for (path, text) in files {
        let path = folder.join(path);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a new folder");
        fs::write(path, text).expect("a new file");
    }
    folder
}

/// Returns the exit code, and standard output followed by standard error.
fn replay(folder: &Path, arguments: &[&str]) -> (Option<i32>, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_replay")).args(arguments).current_dir(folder).output();
    let output = output.expect("it runs");
    (output.status.code(), String::from_utf8([output.stdout, output.stderr].concat()).expect("text"))
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_table_is_aligned_and_does_not_list_its_own_csv() {
    let may_buy = "fn may_buy(customer, price, shop) { customer.money >= price && shop.stock > 0 }";
    let class = folder("class", &[("anna.txt", may_buy), ("ben.pdf", "%PDF"), ("김/a/b.txt", HALF)]);
    let expected = "\
anna   1  - ✓
ben    0  - -  ben.pdf: This format cannot be read. Save the code as plain text (.txt) in UTF-8.
김     0  ✕ -  is_majority: A confirmed purchase is lost. Safety violated: Durability.

The functions are is_majority, may_buy.
";
    for _ in 0..2 {
        let (code, table) = replay(&class, &["judge", ".", "--csv", "results.csv"]);
        assert!(code == Some(1) && table.starts_with(expected), "{table}");
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn hunt_reports_a_lint_as_an_error_only_if_its_own_function_fails() {
    let correct = "fn is_majority(count, servers) {\n    count * 2 > servers // 3/5\n}\n";
    let with_other_bug = format!("{correct}fn confirmed(log) {{ log.last_index }}");
    let files = [("a.txt", with_other_bug.as_str()), ("b.txt", &correct.replace("* 2 >", ">"))];
    let folder = folder("lints", &files);
    for (file, expected, level) in [("a.txt", 1, "hint"), ("b.txt", 2, "error")] {
        let (code, output) = replay(&folder, &["hunt", "--code", file]);
        assert!(code == Some(expected) && output.contains(&format!("{level}: `//` begins")), "{output}");
    }
}

#[test]
fn a_run_with_long_code_replays_without_escape_sequences() {
    let code = HALF.replace("{\n", &format!("{{ /* \x1b]0;title\x07 {} */\n", "x".repeat(3_000)));
    let class = folder("long-code", &[("kim.txt", &code)]);
    let (_, csv) = replay(&class, &["judge", ".", "--csv", "-"]);
    let run = csv.lines().nth(1).and_then(|row| row.rsplit(',').next()).expect("a row");
    for (arguments, expected) in [(&[run][..], 1), (&[run, "--as", "script"], 0)] {
        let (code, output) = replay(&class, arguments);
        assert!(code == Some(expected) && output.contains("�]0;title�"), "{output}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn links_pipes_and_names_in_cp949_get_rows() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt as _;

    let class = folder("special-files", &[]);
    for name in [b"\xb0\xa1.txt", b"\xb3\xaa.txt"] {
        fs::write(class.join(OsStr::from_bytes(name)), HALF).expect("a new file");
    }
    std::os::unix::fs::symlink(".", class.join("link")).expect("a new link");
    assert!(Command::new("mkfifo").arg(class.join("pipe")).status().expect("mkfifo runs").success());
    let (_, table) = replay(&class, &["judge", "."]);
    // The loop would trap any tool that walks the target folder.
    fs::remove_dir_all(&class).expect("the folder exists");
    let starts =
        ["link   0  -  link: This is a symbolic", "pipe   0  -  pipe: This is", "가     0  ✕", "나     0  ✕"];
    assert!(table.lines().zip(starts).all(|(row, start)| row.starts_with(start)), "{table}");
}

#[test]
fn input_without_functions_is_refused_with_the_reason() {
    let class =
        folder("nothing", &[("empty/.hidden", ""), ("cut.zip", "PK\x03\x04"), ("kim.txt", "I was ill.")]);
    for (arguments, why) in [
        (&["judge"][..], "<SUBMISSIONS>"),
        (&["judge", "empty"], "contains no submissions"),
        (&["judge", "no/such/folder"], "no/such/folder: "),
        (&["judge", "kim.txt"], "kim.txt is neither a folder nor a zip file"),
        (&["judge", "cut.zip"], "cut.zip: This file is damaged"),
        (&["judge", ".", "--task", "quorum"], "the functions are is_majority, "),
        (&["judge", "."], "kim.txt: There is no function"),
    ] {
        let (code, output) = replay(&class, arguments);
        assert!(code == Some(2) && output.contains(why), "{arguments:?}: {output}");
    }
}
