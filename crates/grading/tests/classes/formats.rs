//! Correct code is read as it was typed, or the row asks for plain text.

use dsl::Program;
use encoding_rs::EUC_KR;
use model::decisions::SIGNATURES;
use model::rules::{Rule, WRITTEN};
use model::wire::Start;
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use crate::{COMMIT, HALF, MAJORITY, assert_rows, folder, rows, zip};

const HEAD: &str = "fn is_majority(count, servers) {";
const DEF: &str = "def is_majority(count, servers):";
const RETURN: &str = "return count &gt; servers // 2";

fn docx(paragraphs: &[&str]) -> Vec<u8> {
    let body: String =
        paragraphs.iter().map(|runs| format!("<w:p><w:r><w:t>{runs}</w:t></w:r></w:p>")).collect();
    zip(&[("[Content_Types].xml", ""), ("word/document.xml", &format!("<?xml?>\r\n<w:body>{body}</w:body>"))])
}

fn link(code: &str) -> String {
    let start = Start { rules: vec![Rule::read_from(WRITTEN, code).unwrap()], ..Start::default() };
    format!("https://example.org/en/write/?s={}", share::save(&SharedRun { engine: ENGINE, start }))
}

/// Files that each contain a correct `is_majority`, and often a wrong one that is deleted or a comment.
pub(crate) fn correct_files() -> Vec<(&'static str, Vec<u8>)> {
    let commented = format!("{HEAD}\n    // 과반수, no }} here\n    count > servers / 2\n}}\n");
    let utf16 = |text: &str, bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect();
    let texts = [
        ("prose.txt", format!("Here's my function (the best): {MAJORITY}\r\n\r\nMin-jun")),
        ("old-try.txt", format!("// {HALF}\n/*\n{COMMIT}\n*/\n{MAJORITY}")),
        ("twice.txt", format!("{MAJORITY}\n{}", MAJORITY.replace("{ ", "{\n"))),
        ("mention.txt", format!("fn is_majority(count, servers)\nThis is my answer.\n{MAJORITY}")),
        ("cr.txt", format!("// Answer\n{commented}").replace('\n', "\r")),
        ("tag.md", format!("# 1\n<b>Answer</b>\n```rust\n{commented}```\nIs a <b or b> a?")),
        ("entities.html", format!("<p>{HEAD}&#160;count&nbsp;&#x3E; servers / 2 }}</p>")),
        ("wrapped.html", format!("<div>{HEAD}<br>// more than\nhalf<br>count &gt; servers / 2<br>}}</div>")),
        ("canvas.html", format!("<p>{DEF}</p>\n<p style=\"padding-left: 40px;\">{RETURN}</p>")),
        ("moodle.html", format!("<p>{DEF}<div style='margin-left: 30px;'><p>{RETURN}</p></div><p>Thanks")),
        (
            "gmail.html",
            format!(
                "<div>{DEF}</div><blockquote style=\"margin:0 0 0 40px\"><div>{RETURN}</div></blockquote>"
            ),
        ),
        ("comparison.md", "<b>1</b> fn is_majority(a, b) { let s = b / 2; s<a && a>s }".to_string()),
        ("factor.txt", format!("1. {HEAD}\n2 * count > servers\n}}")),
        ("unit-test.rs", format!("{MAJORITY}\n#[test]\nfn majority() {{ assert!(is_majority(3, 5)); }}")),
        (
            "same-name.rs",
            format!("{MAJORITY}\nmod tests {{\n#[test]\nfn is_majority() {{ assert!(true); }}\n}}"),
        ),
        ("unwrapped.html", format!("<p>{commented}</p>")),
        (
            "pre.html",
            format!("<html><!-- <p>{HALF}</p> --><script>a<b\n{HALF}</script><pre>{commented}</pre>"),
        ),
        ("struck.html", format!("<p title='>'>{HEAD} count &gt;<del>=</del> servers / 2 }}</p>")),
        ("picture.html", format!("<img src=\"data:,{}\"><p>{MAJORITY}</p>", "v4/A".repeat(300_000))),
        (
            "textedit.rtf",
            r"{\rtf1\ansi{\fonttbl\f0 Menlo;}{\*\x y}
\f0 Fn is_majority(count, servers) \{\
// \u44284?\'b9\'dd\par Count >{\deleted =} servers / 2\
\}}"
            .to_string(),
        ),
        (
            "quoted-printable.eml",
            format!(
                "From: kim@example.org\r\nContent-Type: text/plain\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n\
             {HEAD} count >=\r\n servers / 2 }}\r\n"
            ),
        ),
        (
            "attachment.eml",
            format!(
                "Subject: Homework\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nSee the file.\n--b\n\
             Content-Type: application/octet-stream\nContent-Disposition: attachment; filename=a.txt\n\n{MAJORITY}\n--b--\n"
            ),
        ),
        ("link.txt", format!("My answer: {}.", link(MAJORITY))),
        ("hyperlink.html", format!("<a href=\"{}\">My answer</a>", link(MAJORITY))),
    ];
    let deleted = "count &gt;</w:t></w:r><w:del w:id=\"1\"><w:r><w:delText>=</w:delText></w:r></w:del><w:r><w:t> servers / 2";
    let odt = format!(
        "<text:p>{HEAD}</text:p><text:p><text:s text:c=\"4\"/>// half</text:p>\
         <text:p>count &gt; servers<office:annotation><text:p>Why?</text:p></office:annotation> / 2 }}</text:p>"
    );
    let hwpx = format!(
        "<hp:p><hp:t>{HEAD}<hp:lineBreak/>// half</hp:t></hp:p><hp:p>count &gt; servers / 2 }}</hp:p>"
    );
    let cp949 = EUC_KR.encode(&commented.replace("count >", "count　＞")).0.to_vec();
    let attached = |charset: &str| {
        let head = format!(
            "Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: text/plain{charset}\n\
             Content-Disposition: attachment; filename=a.txt\n\n"
        );
        [head.as_bytes(), &cp949, b"\n--b--\n"].concat()
    };
    let binaries = [
        ("stated-encoding.eml", attached("; charset=ks_c_5601-1987")),
        ("unstated-encoding.eml", attached("")),
        ("cp949.txt", cp949),
        ("utf-16-be.txt", utf16(&format!("\u{feff}{commented}"), u16::to_be_bytes)),
        (
            "indented.docx",
            docx(&[DEF, &format!("</w:t><w:pPr><w:ind w:left=\"720\"/></w:pPr><w:t>{RETURN}")]),
        ),
        ("tracked.docx", docx(&[HEAD, deleted, "}"])),
        (
            "capitals.docx",
            docx(&["Fn is_majority(count, servers) {", "// half", "Count &gt; servers / 2", "}"]),
        ),
        ("writer.odt", zip(&[("mimetype", ""), ("content.xml", &odt)])),
        (
            "hangul.hwpx",
            zip(&[("mimetype", ""), ("Contents/section0.xml", &hwpx), ("Preview/PrvText.txt", HALF)]),
        ),
        ("copies.zip", zip(&[("a.txt", MAJORITY), ("a - copy.txt", MAJORITY), ("photo.jpg", "")])),
    ];
    texts.into_iter().map(|(name, text)| (name, text.into_bytes())).chain(binaries).collect()
}

#[test]
fn correct_code_is_read_from_every_format() {
    for (name, bytes) in correct_files() {
        let class = folder(&[(&format!("kim/{name}"), bytes)]);
        assert_eq!(rows(&class), ["kim 1"], "{name}");
        let program = Program::compile(class.sources()[0], &SIGNATURES).unwrap();
        let is_majority = |count| program.call(0, &[count, 5].map(dsl::Argument::Number));
        assert_eq!([is_majority(2), is_majority(3)], [Some(0), Some(1)], "{name}");
    }
}

#[test]
fn other_formats_ask_for_plain_text() {
    let slides = zip(&[("[Content_Types].xml", ""), ("ppt/slides/slide1.xml", MAJORITY)]);
    let binary = [&[0, 1, 2, 3, 0][..], MAJORITY.as_bytes()].concat();
    let pdf = format!("%PDF-1.4\n({MAJORITY})").into_bytes();
    for (name, bytes) in [("a.ipynb", MAJORITY.into()), ("a.ppsx", slides), ("a.bin", binary), ("a.txt", pdf)]
    {
        let class = folder(&[
            (&format!("kim/{name}"), bytes),
            ("kim/b.txt", COMMIT.into()),
            ("lee.txt", HALF.into()),
        ]);
        assert_rows(&class, &[&format!("kim 1 {name}: This format cannot be read."), "lee 1"]);
    }
}

#[test]
fn links_add_the_functions_that_no_file_defines() {
    let both = link(&format!("{HALF}\n{COMMIT}"));
    let class = folder(&[("kim/a.txt", MAJORITY), ("kim/b.txt", &both), ("lee.txt", "")]);
    assert_eq!(class.sources(), [MAJORITY, COMMIT]);
    assert_rows(&folder(&[("kim.txt", &link(MAJORITY)[..60])]), &["kim 0 kim.txt: The link is incomplete"]);
}

#[test]
fn every_function_that_cannot_be_read_is_named() {
    let code =
        "bool fits(const P& previous, Me me) { return true; }\nint confirmed(const Log& log) { return 1; }";
    let rows = rows(&folder(&[("kim.cpp", format!("{MAJORITY}\n{code}"))]));
    assert!(
        rows[0].starts_with("kim 1 3:15: confirmed: Write the") && rows[0].contains(" – 2:11: fits: "),
        "{rows:?}"
    );
}

#[test]
fn errors_have_their_position_in_the_file() {
    let typo = "fn is_majority(count, servers) { cuont > 1 }";
    let message = Program::compile(typo, &SIGNATURES).unwrap_err().message();
    let class = folder(&[
        ("a.txt", format!("Hello,\n답: {typo}\n{COMMIT}")),
        ("b/1.txt", COMMIT.to_string()),
        ("b/2.txt", format!("\n  {}", typo.replace("{ ", "{\n"))),
        ("c/1.txt", HALF.to_string()),
        ("c/2.txt", format!("\n{MAJORITY}")),
    ]);
    let conflict = "c 0 is_majority has two different versions, at c/1.txt:1 and c/2.txt:2.";
    assert_rows(
        &class,
        &[
            &format!("a 1 2:37: is_majority: {message}"),
            &format!("b 1 2.txt:3:1: is_majority: {message}"),
            conflict,
        ],
    );
}
