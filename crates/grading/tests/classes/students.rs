//! Every student gets exactly one row, under their own name.

use encoding_rs::{EUC_KR, SHIFT_JIS, WINDOWS_1252};
use grading::{Class, File, Language, Reason};

use crate::{COMMIT, HALF, MAJORITY, assert_rows, file, folder, zip, zipped};

#[test]
fn moodle_groups_files_and_online_text() {
    let class = zipped(&[
        ("Student A_101_assignsubmission_file_one.txt", MAJORITY),
        ("Student A_101_assignsubmission_file_two.txt", COMMIT),
        ("B. Student_102_assignsubmission_file_/one.txt", MAJORITY),
        ("Student A_103_assignsubmission_file/one.txt", MAJORITY),
        ("Student A_103_assignsubmission_onlinetext/onlinetext.html", &format!("<p>{COMMIT}</p>")),
        ("Student A_103_assignfeedback_file/correction.txt", HALF),
        ("Student D_104_assignsubmission_file/one.pdf", "%PDF-1.4"),
    ]);
    let pdf = "Student D_104 0 one.pdf: This format cannot be read. Save the code as plain text";
    assert_rows(&class, &["B. Student_102 1", "Student A_101 2", "Student A_103 2", pdf]);
}

#[test]
fn canvas_groups_by_user_id() {
    let class = zipped(&[
        ("kim_1001_50001_one.txt", MAJORITY),
        ("kim_1001_50002_task_2_b.txt", COMMIT),
        ("lee_LATE_1002_50003_one.txt", MAJORITY),
        ("lee_1003_text.html", MAJORITY),
        ("team_a_1004_50004_one.txt", MAJORITY),
        ("LATE_anon_Ab3xY_50005_one.txt", MAJORITY),
        ("김철수_1005_50006_one.txt", MAJORITY),
        ("_1006_50007_one.txt", MAJORITY),
        ("_1006_50008_two.txt", COMMIT),
        ("_LATE_1007_50009_one.txt", MAJORITY),
    ]);
    assert_rows(
        &class,
        &["1006 2", "1007 1", "anon_Ab3xY 1", "kim 2", "lee_1002 1", "lee_1003 1", "team_a 1", "김철수 1"],
    );
}

#[test]
fn blackboard_grades_the_last_attempt_and_the_text_in_receipts() {
    let receipt = format!("Name: Lee (j_lee)\nSubmission Field:\n<p>{}</p>\n", MAJORITY.replace('>', "&gt;"));
    for word in ["attempt", "poging"] {
        let files = [
            ("j_kim", "01-10-00-00_one.txt", HALF),
            ("j_kim", "02-09-00-00.txt", "Name: Kim (j_kim)\n"),
            ("j_kim", "02-09-00-00_one.txt", MAJORITY),
            ("j_kim", "02-09-00-00_two.txt", COMMIT),
            ("j_lee", "01-11-00-00.txt", &receipt),
        ];
        let files = files.map(|(user, rest, text)| (format!("Raft_1_{user}_{word}_2026-03-{rest}"), text));
        let class =
            Class::read(vec![file("gradebook_CS_Raft_2026-03-03-10-00-00.zip", zip(&files))]).unwrap();
        assert_rows(&class, &["j_kim 2", "j_lee 1"]);
        assert_eq!(class.sources(), [MAJORITY, COMMIT]);
    }
}

#[test]
fn ordinary_names_that_resemble_a_platform_are_not_merged() {
    for [first, second] in [
        ["raft_2026_1001_kim", "raft_2026_1002_lee"],
        ["hw_3_1001_raft", "hw_3_1002_raft"],
        ["kim_2026_3_raft", "lee_2026_3_raft"],
        ["raft_hw_kim_2026-03-01-10-00-00", "raft_hw_lee_2026-03-01-10-00-00"],
    ] {
        let class = folder(&[(&format!("{first}.txt"), MAJORITY), (&format!("{second}.txt"), MAJORITY)]);
        assert_rows(&class, &[&format!("{first} 1"), &format!("{second} 1")]);
    }
    let class = folder(&[("j.kim", MAJORITY), ("j.lee", MAJORITY), ("park.pdf", ""), ("park.txt", MAJORITY)]);
    assert_rows(&class, &["j.kim 1", "j.lee 1", "park 1"]);
}

#[test]
fn the_only_student_is_not_taken_for_a_class() {
    let two = [("one.txt", MAJORITY), ("two.txt", COMMIT)];
    assert_rows(&folder(&[("cara/one.txt", MAJORITY), ("cara/two.txt", COMMIT)]), &["cara 2"]);
    assert_rows(&folder(&[("cara/one.txt", MAJORITY), ("cara/report.pdf", "")]), &["cara 1"]);
    assert_rows(&folder(&[("cara/hw3/raft/src/main/java/edu/uni/cs/my.txt", MAJORITY)]), &["cara 1"]);
    assert_rows(&folder(&[("cara.zip", zip(&two))]), &["cara 2"]);
    assert_rows(&folder(&[("cara.docx", zip(&[("word/document.xml", MAJORITY)]))]), &["cara 1"]);
    let moodle = two.map(|(name, text)| (format!("Cara_1_assignsubmission_file/{name}"), text));
    assert_rows(&Class::read(vec![file("class.zip", zip(&moodle))]).unwrap(), &["Cara_1 2"]);
}

#[test]
fn wrappers_around_a_class_are_removed() {
    let both = ["kim 1", "lee 1"];
    assert_rows(&zipped(&[("./", ""), ("./kim.txt", MAJORITY), ("./lee.txt", HALF)]), &both);
    assert_rows(&zipped(&[("hw\\kim\\a.txt", MAJORITY), ("hw\\lee\\a.txt", MAJORITY)]), &both);
    assert_rows(&zipped(&[("class/kim.txt", MAJORITY), ("class/lee.txt", COMMIT)]), &both);
    assert_rows(&zipped(&[("hw/kim.txt", MAJORITY), ("hw/lee.pdf", "")]), &["kim 1", "lee 0 lee.pdf:"]);
    assert_rows(&folder(&[("download.zip", zip(&[("kim.txt", MAJORITY), ("lee.txt", HALF)]))]), &both);
    assert_rows(&Class::read(vec![file("kim.txt", MAJORITY), file("lee.txt", HALF)]).unwrap(), &both);
}

#[test]
fn downloads_are_expanded_next_to_other_entries() {
    let both = ["Kim_101 1", "Lee_102 1"];
    let kim = ("hw/Kim_101_assignsubmission_file/a.txt", MAJORITY);
    let lee = ("hw/Lee_102_assignsubmission_file/a.txt", HALF);
    assert_rows(&zipped(&[kim, lee, ("park.txt", "Hello")]), &[both[0], both[1], "park 0 park.txt:"]);
    assert_rows(&zipped(&[("one.zip", zip(&[kim])), ("two.zip", zip(&[lee]))]), &both);
    let unpacked = [("hw.zip", zip(&[kim, lee])), (kim.0, kim.1.into()), (lee.0, lee.1.into())];
    assert_rows(&zipped(&unpacked), &both);

    let canvas = zip(&[("kim_1001_50001_a.txt", MAJORITY), ("lee_1002_50002_a.txt", HALF)]);
    let own_files = zip(&[("task_1_1_a.txt", MAJORITY), ("answer_2_2_b.txt", COMMIT)]);
    assert_rows(&folder(&[("download.zip", canvas), ("park.zip", own_files)]), &["kim 1", "lee 1", "park 2"]);
}

#[test]
fn a_leading_dot_does_not_hide_a_student() {
    let class = zipped(&[
        (". Suharto_101_assignsubmission_file/a.txt", MAJORITY),
        ("._Kim_103_assignsubmission_file", "\0"),
        ("Kim_103_assignsubmission_file/.txt", MAJORITY),
        ("Lee_102_assignsubmission_file/.DS_Store", "\0"),
    ]);
    assert_rows(&class, &[". Suharto_101 1", "Kim_103 1", "Lee_102 0 Lee_102: It is empty."]);
}

#[test]
fn a_copy_with_other_comments_is_the_same_version() {
    let python =
        |end: &str| format!("def is_majority(count, servers):\n    return count > servers // {end}\n");
    let class = folder(&[
        ("a/1.txt", MAJORITY.to_string()),
        ("a/2.txt", MAJORITY.replace("{ ", "{ // more than half\n /* of all */ ")),
        ("b/1.txt", python("2")),
        ("b/2.txt", python("2").replace(":\n", ": # half\n    \"\"\"Counts.\"\"\"\n")),
        ("c/1.txt", python("2")),
        ("c/2.txt", python("3")),
    ]);
    assert_rows(&class, &["a 1", "b 1", "c 0 is_majority has two different versions, at c/1.txt:1"]);
}

#[test]
fn canvas_groups_repeated_uploads_and_numbered_groups() {
    assert_rows(
        &zipped(&[("kim_1001_50001_a.txt", MAJORITY), ("kim_1001_50002_a-1.txt", MAJORITY)]),
        &["kim 1"],
    );
    let class = zipped(&[
        ("project_group_2_1002_50003_a.txt", MAJORITY),
        ("project_group_2_1002_50004_20261234_b.txt", COMMIT),
        ("homework_group_2_LATE_1003_50005_a.txt", MAJORITY),
        ("homework_group_2_1003_text.html", COMMIT),
    ]);
    assert_rows(&class, &["homework_group_2 2", "project_group_2 2"]);
}

#[test]
fn a_short_canvas_id_is_not_taken_for_the_number_of_a_group() {
    for second in ["lee_42_50012_20260001_b.txt", "lee_42_50012_20260002_b.txt"] {
        let files =
            [("lee_42_50011_20260001_a.txt", MAJORITY), (second, COMMIT), ("li_1002_50013_a.txt", MAJORITY)];
        assert_rows(&zipped(&files), &["lee 2", "li 1"]);
    }
}

#[test]
fn files_that_programs_add_are_not_students() {
    let class = zipped(&[
        ("kim.txt", MAJORITY),
        ("kim.txt~", HALF),
        ("~$kim.docx", "lock"),
        ("__MACOSX/._kim.txt", "\0"),
        (".DS_Store", "\0"),
        ("results.csv", "\u{feff}name,hold,is_majority,harm,run\r\n"),
    ]);
    assert_rows(&class, &["kim 1"]);
}

#[test]
fn a_student_without_code_gets_the_reason() {
    let class =
        zipped(&[("a/", ""), ("b.txt", ""), ("c.txt", "I was ill."), ("d/x.txt", "See"), ("d/y.png", "")]);
    assert_rows(
        &class,
        &[
            "a 0 a: It is empty.",
            "b 0 b.txt: It is empty.",
            "c 0 c.txt: There is no function",
            "d 0 y.png: This format",
        ],
    );
    assert!(!class.has_code());
}

#[test]
fn names_are_decoded_and_composed() {
    let korean = ["김철수", "홍창호", "이똠방", "金철수"].map(|name| (name, EUC_KR.encode(name).0.to_vec()));
    let unicode = [("김", "\u{1100}\u{1175}\u{11b7}"), ("José", "José"), ("Núñez", "Núñez")];
    let unicode = unicode.map(|(name, written)| (name, Vec::from(written)));
    let cp437: [(_, &[u8]); 3] =
        [("Müller", b"M\x81ller"), ("Núñez", b"N\xa3\xa4ez"), ("Strauß", b"Strau\xe1")];

    for (name, bytes) in korean.iter().chain(&unicode) {
        let file = File::from_bytes(&["반/".as_bytes(), bytes, b".txt"].concat(), MAJORITY.as_bytes());
        assert_rows(&Class::read(vec![file]).unwrap(), &[&format!("{name} 1")]);
    }
    for (name, bytes) in korean.into_iter().chain(unicode).chain(cp437.map(|(name, it)| (name, it.to_vec())))
    {
        let row = format!("{name} 1");
        assert_rows(&class_with_raw_name(&bytes), &["0 1", &row]);
    }
}

/// A zip file that does not state the encoding of a student's name. The `zip` crate writes only UTF-8, so a name of the
/// same length is replaced afterwards.
fn class_with_raw_name(name: &[u8]) -> Class {
    let placeholder = "#".repeat(name.len());
    let mut archive = zip(&[(format!("{placeholder}.txt").as_str(), MAJORITY), ("0.txt", MAJORITY)]);
    while let Some(at) = archive.windows(name.len()).position(|part| part == placeholder.as_bytes()) {
        archive[at..at + name.len()].copy_from_slice(name);
    }
    Class::read(vec![File::from_bytes(b"class.zip", &archive)]).unwrap()
}

#[test]
fn texts_in_old_encodings_keep_their_letters() {
    for (language, encoding, text) in [
        (Language::Korean, EUC_KR, "가: 1 1 2\n나: 1 1\n다: 1"),
        (Language::Korean, WINDOWS_1252, "Müller: 1 1 2"),
        (Language::Unknown, EUC_KR, "count > servers / 2 // 과반수"),
        (Language::Unknown, WINDOWS_1252, "“wait” // Größe"),
        (Language::Unknown, SHIFT_JIS, "// 過半数のサーバーが必要です"),
    ] {
        assert_eq!(grading::decode(&encoding.encode(text).0, language), text);
    }
}

#[test]
fn the_uploads_of_a_canvas_quiz_are_grouped_by_student() {
    let class = zipped(&[
        ("kim_minjun1001_question_55_9001_a.txt", MAJORITY),
        ("kim_minjun1001_question_56_9002_b.txt", COMMIT),
        ("_1002_question_55_9003_a.txt", MAJORITY),
    ]);
    assert_rows(&class, &["1002 1", "kim_minjun1001 2"]);
}

#[test]
fn notes_next_to_the_submissions_get_no_row() {
    let files =
        [("README.md", HALF), ("Grades-HW1.csv", ""), ("kim.txt", MAJORITY), ("lee/README.md", MAJORITY)];
    assert_rows(&folder(&files), &["kim 1", "lee 1"]);
}

#[test]
fn a_main_function_or_a_placeholder_is_no_error() {
    let (kim, lee) =
        (format!("{MAJORITY}\nfn main() {{}}"), format!("fn is_majority(a, b) {{ ... }}\n{MAJORITY}"));
    let files = [("kim.rs", kim.as_str()), ("lee.txt", &lee), ("park.txt", "fn quorum(a, b) { a > b / 2 }")];
    assert_rows(&folder(&files), &["kim 1", "lee 1", "park 0 1:4: Unknown name `quorum`"]);
}

#[test]
fn a_task_number_hides_no_code_and_a_diff_is_not_taken_for_code() {
    let numbered = format!("Task #1: {MAJORITY}\nFrom https://example.org: {COMMIT}");
    let diff = " fn is_majority(count, servers) {\n-  count >= servers / 2\n+  count > servers / 2\n }";
    let class = folder(&[("kim.txt", numbered.as_str()), ("lee.diff", diff)]);
    assert_rows(&class, &["kim 2", "lee 0 lee.diff: This format cannot be read"]);
}

#[test]
fn a_path_with_a_star_hides_no_code_and_an_html_comment_is_a_comment() {
    let path = format!("My files are in /home/kim/*\n{MAJORITY}\n/* Thanks */");
    let markdown = format!("<!--\n{HALF}\n-->\n{MAJORITY}");
    assert_rows(&folder(&[("kim.txt", path), ("lee.md", markdown)]), &["kim 1", "lee 1"]);
}

#[test]
fn quotation_marks_and_line_numbers_are_not_taken_for_code() {
    let lines = ["fn is_majority(count, servers) {", "    count > servers / 2", "}"];
    let quoted = lines.map(|line| format!("> {line}\n")).concat();
    let listing: String = (1..).zip(lines).map(|(number, line)| format!("{number:>4}  {line}\n")).collect();
    assert_rows(&folder(&[("kim.txt", quoted), ("lee.txt", listing)]), &["kim 1", "lee 1"]);
}

#[test]
fn two_files_of_one_name_are_never_combined_in_silence() {
    for second in [MAJORITY, HALF, COMMIT] {
        let chosen = Class::read(vec![file("hw.txt", MAJORITY), file("hw.txt", second)]);
        assert_eq!(chosen.err().map(|problem| problem.reason), Some(Reason::SameName));
    }

    let path = "Kim_101_assignsubmission_file/a.txt";
    let sections = [("one.zip", zip(&[(path, MAJORITY)])), ("two.zip", zip(&[(path, COMMIT)]))];
    assert_rows(&zipped(&sections), &["Kim_101 2 a.txt: Two files have this name"]);
    let spellings = [("kim/a.txt", MAJORITY), ("kim\\a.txt", COMMIT), ("lee/a.txt", MAJORITY)];
    assert_rows(&zipped(&spellings), &["kim 2 a.txt: Two files have this name", "lee 1"]);
}

/// Writers refuse to make such a file, so the test renames an entry in its bytes.
#[test]
fn a_name_that_a_zip_file_lists_twice_is_not_graded() {
    let mut bytes = zip(&[("kim.txt", HALF), ("KIM.txt", MAJORITY), ("lee.txt", MAJORITY)]);
    while let Some(at) = bytes.windows(3).position(|name| name == b"KIM") {
        bytes[at..at + 3].copy_from_slice(b"kim");
    }
    let class = Class::read(vec![file("class.zip", bytes)]).unwrap();
    assert_rows(&class, &["kim 0 kim.txt: Two files have this name", "lee 1"]);
}
