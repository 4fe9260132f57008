//! Runs `replay judge` on submissions in the forms that mail programs and learning platforms deliver.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use model::rules::{Rule, WRITTEN};
use model::wire::Start;
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

const HALF: &str = "fn is_majority(count, servers) {\n    count >= servers / 2\n}\n";

/// Creates a fresh folder in Cargo's temporary directory for tests.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("team-4")).expect("a new folder");
    folder
}

/// Returns the exit code, and standard output followed by standard error.
fn judge(arguments: &[&str]) -> (Option<i32>, String) {
    let output =
        Command::new(env!("CARGO_BIN_EXE_replay")).arg("judge").args(arguments).output().expect("it runs");
    let text = [output.stdout, output.stderr].concat();
    (output.status.code(), String::from_utf8(text).expect("text"))
}

#[test]
fn each_submission_gets_a_row_in_any_format() {
    let class = folder("class");
    let write = |name: &str, text: &[u8]| fs::write(class.join(name), text).expect("a new file");
    write("=1+1.txt", b"fn may_buy(customer, price, shop) { customer.money >= price && shop.stock > 0 }");
    write("team-1.txt", format!("\u{feff}{}", HALF.replace('\n', "\r\n")).as_bytes());
    write("team-2.html", format!("<div>Hello,</div><div>{}</div>", HALF.replace('>', "&gt;")).as_bytes());
    write("team-4/code.txt", HALF.as_bytes());
    write("team-4/photo.jpg", &[0xff, 0xd8, 0xff, 0]);
    write("team-5.txt", b"My answer:\nfn is_majority(count, servers) { cuont > 1 }");
    fs::create_dir(class.join("team-6")).expect("a new folder");
    write("team-6/a.txt", HALF.as_bytes());
    write("team-6/b.txt", b"fn may_buy(customer, price, shop) { shop.stock > 0 && custmer.money >= price }");
    let start = Start { rules: vec![Rule::read_from(WRITTEN, HALF).expect("code")], ..Start::default() };
    let link = share::encode(&SharedRun { engine: ENGINE, start }).expect("a short run");
    write("team-7.txt", format!("My answer: https://example.org/en/sandbox/?s={link}").as_bytes());
    write("team-8.txt", HALF.repeat(2).as_bytes());
    write("notes.pdf", b"%PDF");
    let mut zip = ZipWriter::new(File::create(class.join("team-3.zip")).expect("a new file"));
    zip.start_file("homework/code.txt", SimpleFileOptions::default()).expect("a new file");
    zip.write_all(HALF.as_bytes()).expect("it has room");
    zip.finish().expect("a whole zip file");

    let (code, table) = judge(&[class.to_str().expect("text")]);
    let half = |team: u32| format!("team-{team}   0  ✕ -  is_majority: His sword is gone.\n");
    let error = "team-5   0  - -  2:34: cuont? You mean count?\n";
    let both = half(6).replace("is_majority", "b.txt:1:55: custmer? You mean customer? – is_majority");
    let twice = "team-8   0  - -  is_majority is here twice. Which one counts?\n";
    let expected =
        ["=1+1     1  - ✓\n", &half(1), &half(2), &half(3), &half(4), error, &both, &half(7), twice].concat();
    assert!(table.starts_with(&expected), "{table}");
    assert!(table.contains("notes.pdf: there is no function and no link in it"), "{table}");
    assert_eq!(code, Some(1), "somebody is wrong");

    let (_, sheet) = judge(&[class.to_str().expect("text"), "--csv", "-"]);
    assert!(
        sheet.starts_with("name,hold,is_majority,may_buy,harm,run\r\n\"'=1+1\",1,,1,\"\",\r\n"),
        "{sheet}"
    );
    assert!(sheet.contains("\"team-1\",0,0,,\"is_majority: His sword is gone.\",v4"), "{sheet}");
}

/// macOS stores Korean file names decomposed, with two or three code points per syllable.
#[test]
fn decomposed_korean_names_are_aligned() {
    let (class, kim) = (folder("decomposed-names"), "\u{1100}\u{1175}\u{11b7}");
    for name in [kim, "anna"] {
        fs::write(class.join(format!("{name}.txt")), HALF).expect("a new file");
    }
    let (_, table) = judge(&[class.to_str().expect("text")]);
    assert!(table.starts_with("anna   0") && table.contains(&format!("\n{kim}     0")), "{table}");
}

#[test]
fn an_order_dropped_as_a_duplicate_is_not_reported_as_slow() {
    let class = folder("overlapping-orders");
    let code = "fn already_done(request, client) { request.number <= client.last }";
    fs::write(class.join("team-1.txt"), code).expect("a new file");
    let (_, table) = judge(&[class.to_str().expect("text")]);
    assert!(table.contains("already_done: A new order was dropped as a duplicate."), "{table}");
}

#[test]
fn invalid_input_is_refused_with_the_reason() {
    let empty = folder("empty");
    let empty = empty.to_str().expect("text");
    for (arguments, why) in [
        (&[][..], "<SUBMISSIONS>"),
        (&[empty], "contains no submissions"),
        (&["no/such/folder"], "no/such/folder: "),
        (&[env!("CARGO_BIN_EXE_replay")], "is neither a folder nor a zip file"),
    ] {
        let (code, output) = judge(arguments);
        assert!(code == Some(2) && output.contains(why), "{arguments:?}: {output}");
    }
}
