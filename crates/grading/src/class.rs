//! Finds the level of folders and zip files that has one entry per student, and assigns each file to its
//! student.

use std::collections::{BTreeMap, BTreeSet};

use model::decisions::{Decision, SIGNATURES};

use crate::encoding::decode_text;
use crate::file::{File, without_ignored};
use crate::formats::{self, HEAD_BYTES, Package};
use crate::namesakes::chosen_namesake;
use crate::problem::{Problem, Reason};
use crate::submission::Submission;
use crate::{limits, platforms};

/// The start of the header of our own CSV. A class's folder may contain that file from an earlier run.
pub(crate) const CSV_START: &str = "name,hold,";

pub struct Class {
    /// Sorted by name.
    pub(crate) submissions: Vec<Submission>,
    /// The functions to grade, by their index in `SIGNATURES`.
    pub(crate) tasks: BTreeSet<usize>,
}

/// The files of each file or folder at one level, by its name. Their paths begin with that name.
type Level = BTreeMap<String, Vec<File>>;

/// The most folders and zip files that may be wrapped around a class.
const WRAPPERS_MAX: usize = 5;

impl Class {
    /// Reads the files that the lecturer chose: one zip file, the files of one folder, whose name begins
    /// their paths, or the students' files themselves.
    ///
    /// # Errors
    /// Fails if the class's own zip file cannot be opened, if there are too many files, or if two of the chosen
    /// files have one name.
    pub fn read(files: Vec<File>) -> Result<Class, Problem> {
        if let Some(file) = files.get(limits::CLASS_FILES) {
            return Err(file.problem(Reason::TooManyFiles(limits::CLASS_FILES)));
        }
        let files = without_ignored(files);
        if let Some(problem) = chosen_namesake(&files) {
            return Err(problem);
        }
        let students = students(unwrap(level(files))?);
        let submissions: Vec<Submission> =
            students.into_iter().map(|(name, files)| Submission::read(name, files)).collect();
        Ok(Class { tasks: submitted(&submissions), submissions })
    }

    /// Grades these functions instead of all that anybody has submitted. An empty list changes nothing.
    pub fn with_tasks(self, tasks: &[Decision]) -> Class {
        match tasks {
            [] => self,
            _ => Class { tasks: tasks.iter().map(|task| *task as usize).collect(), ..self },
        }
    }

    /// The names of the functions that were submitted, but are not among the tasks.
    pub fn unassigned(&self) -> Vec<&'static str> {
        submitted(&self.submissions)
            .difference(&self.tasks)
            .map(|function| SIGNATURES[*function].name)
            .collect()
    }

    /// The names of the tasks that nobody has submitted.
    pub fn unanswered(&self) -> Vec<&'static str> {
        self.tasks
            .difference(&submitted(&self.submissions))
            .map(|function| SIGNATURES[*function].name)
            .collect()
    }

    pub fn student_count(&self) -> usize {
        self.submissions.len()
    }

    /// Whether any submission contains a function, even one that does not compile.
    pub fn has_code(&self) -> bool {
        self.submissions.iter().any(|submission| submission.has_code)
    }

    /// The functions to judge. Many submissions contain identical ones, which are listed once.
    pub fn sources(&self) -> Vec<&str> {
        let functions = self.submissions.iter().flat_map(|submission| &submission.functions);
        let assigned = functions.filter(|(task, _)| self.tasks.contains(task));
        let sources: BTreeSet<&str> =
            assigned.filter_map(|(_, function)| function.source.as_deref()).collect();
        sources.into_iter().collect()
    }
}

fn submitted(submissions: &[Submission]) -> BTreeSet<usize> {
    submissions.iter().flat_map(|submission| submission.functions.keys().copied()).collect()
}

fn level(files: Vec<File>) -> Level {
    let mut level = Level::new();
    for file in without_ignored(files).into_iter().filter(|file| !is_exported_table(file)) {
        level.entry(file.path.split('/').next().unwrap_or_default().to_string()).or_default().push(file);
    }
    let is_submission = |name: &String, files: &[File]| {
        !platforms::is_moodle_feedback(name) && (as_file(files).is_none() || !is_about_class(name))
    };
    if level.iter().any(|(name, files)| is_submission(name, files)) {
        level.retain(|name, files| is_submission(name, files));
    }
    level
}

/// Whether a lecturer or a platform put a file of this name next to the submissions.
fn is_about_class(name: &str) -> bool {
    let lowercase = name.to_lowercase();
    let first_word = lowercase.split(['.', '-', '_', ' ']).next().unwrap_or_default();
    let is_note = ["readme", "license", "instructions", "rubric", "roster", "grades"].contains(&first_word);
    let is_index = ["index.html", "submission_metadata.yml"].contains(&lowercase.as_str());
    is_index || (is_note && !lowercase.ends_with(".zip") && !platforms::is_unmistakable(name))
}

/// Whether this is the CSV file of an earlier run, which lecturers save next to the submissions.
fn is_exported_table(file: &File) -> bool {
    !file.path.contains('/') && file.read(64).is_ok_and(|head| decode_text(&head).starts_with(CSV_START))
}

/// The file, if an entry of a level is not a folder.
fn as_file(files: &[File]) -> Option<&File> {
    let [file] = files else { return None };
    (!file.is_folder() && !file.path.contains('/')).then_some(file)
}

/// Descends into a folder or zip file while it is the only entry. Below the one that the lecturer chose,
/// such an entry is either a wrapper around the class, or the submission of the only student.
fn unwrap(mut current: Level) -> Result<Level, Problem> {
    let (mut only_student, mut parent, mut is_in_zip) = (None, None, false);
    for _ in 0..=WRAPPERS_MAX {
        let Some((name, files)) = current.first_key_value().filter(|_| current.len() == 1) else { break };
        if platforms::is_unmistakable(name) {
            break;
        }
        let contents = match contents(name, files) {
            Ok(Some(contents)) => contents,
            Err(reason) if parent.is_none() => return Err(files[0].problem(reason)),
            _ => break,
        };
        let is_zip = as_file(files).is_some();
        let own_name = if is_zip { stem(name) } else { name }.to_string();
        match parent {
            None => is_in_zip = is_zip,
            // Zipping or unzipping a folder often repeats its name.
            Some(parent) if parent == own_name => {}
            Some(_) => only_student = only_student.or(Some(current)),
        }
        (current, parent) = (level(contents), Some(own_name));
    }
    let current = expand_downloads(current, 0, true);
    Ok(only_student.filter(|_| !is_class(&current, is_in_zip)).unwrap_or(current))
}

/// Replaces each folder or zip file that holds a platform's download with its contents. A class may
/// have one download per section, or a zip file next to its unpacked copy.
fn expand_downloads(current: Level, depth: usize, may_unzip: bool) -> Level {
    let named = platform_students(&current);
    let mut expanded = Level::new();
    for (name, files) in current {
        let may_open =
            depth < WRAPPERS_MAX && !named.contains_key(&name) && (may_unzip || as_file(&files).is_none());
        let inner = may_open.then(|| contents(&name, &files).ok().flatten()).flatten().map(level);
        let download = inner.map(|inner| {
            // A student may submit many zip files, which are only opened within the student's limits.
            let may_unzip = may_unzip && inner.len() == 1;
            expand_downloads(inner, depth + 1, may_unzip)
        });
        for (name, files) in download.filter(is_download).unwrap_or_else(|| Level::from([(name, files)])) {
            expanded.entry(name).or_default().extend(files);
        }
    }
    expanded
}

/// Whether a platform named these entries. The names of a student's own files may resemble that.
fn is_download(level: &Level) -> bool {
    let named = platform_students(level);
    if named.values().flatten().collect::<BTreeSet<_>>().len() < 2 {
        return !level.is_empty() && level.keys().all(|name| platforms::is_unmistakable(name));
    }
    named.keys().any(|name| platforms::is_unmistakable(name))
        || count_complementary(named.keys().map(|name| &level[name])).is_none()
}

/// The files in a folder or zip file, with paths relative to it. `None` for any other file.
fn contents(name: &str, files: &[File]) -> Result<Option<Vec<File>>, Reason> {
    let Some(file) = as_file(files) else {
        let relative = |mut file: File| {
            file.path = file.path[name.len()..].trim_start_matches('/').to_string();
            file
        };
        return Ok(Some(files.iter().cloned().map(relative).collect()));
    };
    if formats::has_unreadable_extension(name) || !formats::is_zip(&file.read(HEAD_BYTES)?) {
        return Ok(None);
    }
    let files = file.unzip(limits::CLASS_FILES)?;
    Ok(matches!(formats::package(&files), Package::Archive).then_some(files))
}

/// Whether the entries belong to several students rather than to one. Students answer the same tasks,
/// whereas the files of one student complement each other.
fn is_class(level: &Level, is_in_zip: bool) -> bool {
    let is_from_platform = |name: &String| {
        platforms::moodle(name).is_some()
            || platforms::canvas_quiz(name).is_some()
            || platforms::blackboard(name).is_some()
            || platforms::canvas(name).is_some()
    };
    if level.keys().any(is_from_platform) {
        return true;
    }
    let originals = level.iter().filter(|(name, _)| !is_copy(name)).map(|(_, files)| files);
    // With too little code to tell, assume that a zip file was made from the class's folder.
    count_complementary(originals).is_none_or(|with_code| is_in_zip && level.len() > 1 && with_code < 2)
}

/// Whether a file manager or a browser gave this name to a duplicate.
fn is_copy(name: &str) -> bool {
    [" copy", " Copy", " 복사본", "(1)"].iter().any(|end| stem(name).ends_with(end))
}

/// Counts the entries that contain functions. `None` if two of them define the same function.
fn count_complementary<'a>(entries: impl Iterator<Item = &'a Vec<File>>) -> Option<usize> {
    let (mut seen, mut count) = (BTreeSet::new(), 0);
    for files in entries {
        let functions = Submission::read(String::new(), files.clone()).functions;
        count += usize::from(!functions.is_empty());
        functions.into_keys().all(|function| seen.insert(function)).then_some(())?;
    }
    Some(count)
}

/// Regroups the entries by student.
fn students(level: Level) -> BTreeMap<String, Vec<File>> {
    let named = platform_students(&level);
    let mut stems: BTreeMap<&str, usize> = BTreeMap::new();
    level.keys().for_each(|name| *stems.entry(stem(name)).or_default() += 1);

    let mut students: BTreeMap<String, Vec<File>> = BTreeMap::new();
    for (name, files) in &level {
        let student = if let Some(student) = named.get(name) {
            let Some(student) = student else { continue };
            student.as_str()
        // `kim.txt` and `kim.pdf` are one student, but `j.kim` and `j.lee` are two.
        } else if as_file(files).is_some() && (formats::has_known_extension(name) || stems[stem(name)] == 1) {
            stem(name)
        } else {
            name
        };
        students.entry(student.to_string()).or_default().extend(files.iter().cloned());
    }
    students
}

/// The student of each entry that a platform named, or `None` if a later attempt replaces the entry.
fn platform_students(level: &Level) -> BTreeMap<String, Option<String>> {
    let names: Vec<&str> = level.keys().map(String::as_str).collect();
    let mut canvas = platforms::canvas_students(&names);
    // Names such as `raft_2026_1001_kim.txt` and `raft_2026_1002_lee.txt` look like one student's files.
    if canvas.values().collect::<BTreeSet<_>>().len() == 1 {
        let originals = platforms::canvas_originals(canvas.keys().copied());
        if originals.len() > 1 && count_complementary(originals.iter().map(|name| &level[*name])).is_none() {
            canvas.clear();
        }
    }
    let blackboard = blackboard_students(level, &names);
    let entry = |name: &&str| {
        let student = platforms::moodle(name).or(platforms::canvas_quiz(name));
        let student = student.map(Some).or_else(|| blackboard.get(name).copied());
        let student = student.or_else(|| Some(Some(canvas.get(name)?.as_str())))?;
        Some((name.to_string(), student.map(str::to_string)))
    };
    names.iter().filter_map(entry).collect()
}

/// The student of each entry that Blackboard named, or `None` if a later attempt replaces the entry.
fn blackboard_students<'a>(level: &Level, names: &[&'a str]) -> BTreeMap<&'a str, Option<&'a str>> {
    let entries = platforms::blackboard_files(names);
    let (mut receipts, mut latest) = (BTreeMap::<&str, String>::new(), BTreeMap::<&str, &str>::new());
    for (name, entry) in &entries {
        let receipt = receipts.entry(entry.owner).or_default();
        if entry.is_receipt {
            *receipt = decode_text(&level[*name][0].read(HEAD_BYTES).unwrap_or_default());
        }
        latest.entry(entry.owner).and_modify(|time| *time = entry.time.max(time)).or_insert(entry.time);
    }
    let users = platforms::blackboard_users(&receipts);
    let students = entries.iter();
    students
        .map(|(name, entry)| (*name, (entry.time == latest[entry.owner]).then(|| users[entry.owner])))
        .collect()
}

fn stem(name: &str) -> &str {
    let is_extension = |text: &str| text.len() <= 8 && text.bytes().all(|byte| byte.is_ascii_alphanumeric());
    match name.rsplit_once('.') {
        Some((stem, extension)) if !stem.is_empty() && is_extension(extension) => {
            stem.strip_suffix(".tar").unwrap_or(stem)
        }
        _ => name,
    }
}
