//! Derives students' names from the file names in the downloads of learning platforms.
//!
//! | platform | file or folder name | source |
//! |---|---|---|
//! | Moodle | `{name}_{id}_assignsubmission_{plugin}…` | `mod/assign/classes/downloader.php` |
//! | Canvas | `{name}_[LATE_]{user id}_{file id}_{file}`, `…_{user id}_text.html` | `lib/content_zipper.rb` |
//! | Canvas quiz | `{name}{user id}_question_{question id}_{file id}_{file}` | `app/models/quizzes/quiz_submission_zipper.rb` |
//! | Blackboard | `{assignment}_{user}_attempt_{time}_{file}`, and a receipt `…_{time}.txt` | its receipts |

use std::collections::{BTreeMap, BTreeSet};

/// The student's name and participant number.
pub(crate) fn moodle(file: &str) -> Option<&str> {
    file.split_once("_assignsubmission").map(|(student, _)| student)
}

/// Whether this holds a teacher's feedback, which Moodle names like the submission that it belongs to.
pub(crate) fn is_moodle_feedback(file: &str) -> bool {
    file.contains("_assignfeedback_")
}

/// The student's name and ID, which Canvas joins without a separator. It drops non-ASCII letters.
pub(crate) fn canvas_quiz(file: &str) -> Option<&str> {
    let is_id = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let (student, rest) = file.split_once("_question_")?;
    let (question, rest) = rest.split_once('_')?;
    let (upload, _) = rest.split_once('_')?;
    let has_ids = student.ends_with(|last: char| last.is_ascii_digit()) && is_id(question) && is_id(upload);
    has_ids.then(|| student.trim_start_matches('_'))
}

/// Whether a platform chose this name, and nobody would choose it by accident.
pub(crate) fn is_unmistakable(file: &str) -> bool {
    moodle(file).is_some()
        || canvas_quiz(file).is_some()
        || blackboard(file).is_some_and(|name| name.word == "attempt")
}

pub(crate) struct CanvasName<'a> {
    /// `anon` if the assignment is graded anonymously. Empty if the name has no letter that Canvas keeps.
    name: &'a str,
    user: &'a str,
    file: Option<&'a str>,
    /// The name of the uploaded file.
    upload: &'a str,
}

pub(crate) fn canvas(file: &str) -> Option<CanvasName<'_>> {
    split_canvas(file, true)
}

/// A short number is either a part of a group's name, as in `team_2_1002_50003_a.txt`, or a user ID.
fn split_canvas(file: &str, has_numbered_groups: bool) -> Option<CanvasName<'_>> {
    let is_id =
        |part: &str| part.starts_with(|first| first != '0') && part.bytes().all(|byte| byte.is_ascii_digit());
    let is_late = |part: &str| part.eq_ignore_ascii_case("late");
    let parts: Vec<&str> = file.split('_').collect();
    let first = usize::from(parts[0] == "LATE");
    let is_long_id = |part: &str| has_numbered_groups && is_id(part) && part.len() > 2;
    let after_group =
        (1..parts.len()).find(|nth| is_long_id(parts[*nth])).filter(|nth| match parts[nth + 1..] {
            ["text.html" | "link.html"] => true,
            [id, _, ..] => is_long_id(id),
            _ => false,
        });
    let user = match parts.get(first) {
        Some(&"anon") => first + 1,
        _ => after_group.or_else(|| (1..parts.len()).find(|nth| is_id(parts[*nth])))?,
    };
    let file_id = match parts.get(user + 1..)? {
        ["text.html" | "link.html"] => None,
        [id, _, ..] if is_id(id) => Some(*id),
        _ => return None,
    };
    let name_end = user - usize::from(user > 1 && is_late(parts[user - 1]));
    let length = |parts: &[&str]| parts.iter().map(|part| part.len() + 1).sum::<usize>();
    let name = file.get(length(&parts[..first])..length(&parts[..name_end]) - 1)?;
    let is_sanitized = !name.contains(|character: char| character.is_uppercase() || character == ' ');
    let upload = &file[length(&parts[..=user + usize::from(file_id.is_some())])..];
    is_sanitized.then_some(CanvasName { name, user: parts[user], file: file_id, upload })
}

/// Leaves out repeated uploads of a file, which Canvas renames from `a.txt` to `a-1.txt`, `a-2.txt` etc.
pub(crate) fn canvas_originals<'a>(files: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut uploads = BTreeMap::<_, BTreeMap<u8, Vec<&str>>>::new();
    for (file, name) in files.filter_map(|file| Some((file, canvas(file)?))) {
        let (stem, extension) = name.upload.rsplit_once('.').unwrap_or((name.upload, ""));
        let numbered = stem.rsplit_once('-').and_then(|(stem, number)| Some((stem, number.parse().ok()?)));
        let (stem, number) = numbered.unwrap_or((stem, 0));
        uploads.entry((stem, extension)).or_default().entry(number).or_default().push(file);
    }
    uploads.into_values().filter_map(|by_number| by_number.into_values().next()).flatten().collect()
}

/// The student of each file that Canvas named. Students with the same name also get their ID.
///
/// Names such as `kim_2026_3_hw.txt` have the same form, so the result is empty unless the IDs are
/// consistent.
pub(crate) fn canvas_students<'a>(files: &[&'a str]) -> BTreeMap<&'a str, String> {
    let readings =
        [true, false].map(|has_numbered_groups| consistent_canvas_students(files, has_numbered_groups));
    // The wrong reading takes file IDs for users, and so makes a student of every file.
    let count = |students: &BTreeMap<&str, String>| students.values().collect::<BTreeSet<_>>().len();
    readings.into_iter().flatten().min_by_key(count).unwrap_or_default()
}

fn consistent_canvas_students<'a>(
    files: &[&'a str],
    has_numbered_groups: bool,
) -> Option<BTreeMap<&'a str, String>> {
    let parsed: Vec<_> =
        files.iter().filter_map(|file| Some((*file, split_canvas(file, has_numbered_groups)?))).collect();
    let (mut name_of_user, mut user_of_file) = (BTreeMap::new(), BTreeMap::new());
    let mut users_by_name: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (_, CanvasName { name, user, file, .. }) in &parsed {
        let has_other_name = name_of_user.insert(user, name).is_some_and(|other| other != name);
        let has_other_user =
            file.and_then(|file| user_of_file.insert(file, user)).is_some_and(|other| other != user);
        if has_other_name || has_other_user {
            return None;
        }
        users_by_name.entry(name).or_default().insert(user);
    }
    let student = |CanvasName { name, user, .. }: &CanvasName| match *name {
        "" => user.to_string(),
        _ if *name == "anon" || users_by_name[name].len() > 1 => format!("{name}_{user}"),
        _ => name.to_string(),
    };
    Some(parsed.iter().map(|(file, name)| (*file, student(name))).collect())
}

pub(crate) struct BlackboardName<'a> {
    /// The assignment and the user name. Both may contain underscores.
    pub owner: &'a str,
    /// "attempt", in the language of the course.
    word: &'a str,
    /// The time of the attempt, in a form that sorts chronologically.
    pub time: &'a str,
    pub is_receipt: bool,
}

pub(crate) fn blackboard(file: &str) -> Option<BlackboardName<'_>> {
    const TIME: &str = "0000-00-00-00-00-00";
    file.match_indices('_').find_map(|(at, _)| {
        let (time, rest) = file[at + 1..].split_at_checked(TIME.len())?;
        let fits = |(byte, form): (u8, u8)| if form == b'0' { byte.is_ascii_digit() } else { byte == form };
        time.bytes().zip(TIME.bytes()).all(fits).then_some(())?;
        let (owner, word) = file[..at].rsplit_once('_')?;
        owner.contains('_').then_some(BlackboardName { owner, word, time, is_receipt: rest == ".txt" })
    })
}

/// Parses the files that Blackboard named. A translation of "attempt" counts only if it is the same in
/// all names, because otherwise it is probably a student's name.
pub(crate) fn blackboard_files<'a>(files: &[&'a str]) -> BTreeMap<&'a str, BlackboardName<'a>> {
    let mut parsed: BTreeMap<_, _> =
        files.iter().filter_map(|file| Some((*file, blackboard(file)?))).collect();
    let words: BTreeSet<&str> = parsed.values().map(|name| name.word).collect();
    let has_receipt = parsed.values().any(|name| name.is_receipt);
    parsed.retain(|_, name| name.word == "attempt" || (words.len() == 1 && has_receipt));
    parsed
}

/// The user name of each owner. A receipt begins with `Name: Full Name (user)`. Without one, the user
/// name is what remains after the prefix that all owners share.
pub(crate) fn blackboard_users<'a>(receipts: &BTreeMap<&'a str, String>) -> BTreeMap<&'a str, &'a str> {
    let (Some(first), Some(last)) = (receipts.keys().next(), receipts.keys().next_back()) else {
        return BTreeMap::new();
    };
    let common = first.bytes().zip(last.bytes()).take_while(|(a, b)| a == b).count();
    let prefix = first.as_bytes()[..common].iter().rposition(|byte| *byte == b'_').map_or(0, |at| at + 1);
    let user = |owner: &'a str, receipt: &str| {
        let (_, user) = receipt.lines().next()?.trim_end().strip_suffix(')')?.rsplit_once('(')?;
        let assignment = owner.strip_suffix(user).filter(|assignment| assignment.ends_with('_'))?;
        Some(&owner[assignment.len()..])
    };
    receipts
        .iter()
        .map(|(owner, receipt)| (*owner, user(owner, receipt).unwrap_or(&owner[prefix..])))
        .collect()
}
