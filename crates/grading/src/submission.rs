//! Collects the functions that one student or team submitted. They come from the submission's files and,
//! for functions that no file defines, from share links.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use dsl::{Definition, find_definitions};
use model::decisions::SIGNATURES;

use crate::file::File;
use crate::formats::Document;
use crate::limits;
use crate::links::LinkReader;
use crate::problem::{Problem, Reason};
use crate::unpack::for_each_document;

pub struct Submission {
    pub name: String,
    /// The source of each submitted function, by its index in `SIGNATURES`. `None` if it does not
    /// compile, or if there are different versions of it.
    pub functions: BTreeMap<usize, Option<String>>,
    /// Whether any function was found, even one with an unknown name.
    pub has_code: bool,
    /// The first error in the code, or a file that may contain code but could not be read.
    pub error: Option<Problem>,
    /// Why functions may be missing, such as a PDF file. It is irrelevant if none are missing.
    pub hint: Option<Problem>,
}

/// One definition of a function.
struct Version {
    file: String,
    /// The index in `SIGNATURES`.
    function: Option<usize>,
    /// The source, if it compiles.
    source: Option<String>,
    line: u32,
    /// False also for a placeholder, such as `{ ... }`.
    has_body: bool,
    /// The compile error.
    error: Option<Reason>,
}

#[derive(Default)]
struct Collector {
    from_files: Vec<Version>,
    from_links: Vec<Version>,
    problems: Vec<Problem>,
    text_bytes: u64,
    links: LinkReader,
}

impl Submission {
    pub fn read(name: String, files: Vec<File>) -> Submission {
        let mut collector = Collector::default();
        let unreadable = for_each_document(files, &mut |path, document| collector.add(path, document));
        let Collector { from_files: mut versions, from_links, mut problems, .. } = collector;
        problems.extend(unreadable);
        let in_files: BTreeSet<_> = versions.iter().map(|version| version.function).collect();
        versions.extend(from_links.into_iter().filter(|version| !in_files.contains(&version.function)));
        // A signature without a body is only a mention, if the function is also defined.
        let defined: BTreeSet<_> =
            versions.iter().filter(|version| version.has_body).map(|version| version.function).collect();
        versions.retain(|version| version.has_body || !defined.contains(&version.function));

        let submitted: BTreeSet<usize> = versions.iter().filter_map(|version| version.function).collect();
        let source = |function| {
            let source = only_source(function, &versions).unwrap_or_else(|conflict| {
                problems.push(*conflict);
                None
            });
            (function, source)
        };
        let functions = submitted.into_iter().map(source).collect();

        let has_code =
            !versions.is_empty() || problems.iter().any(|problem| matches!(problem.reason, Reason::Code(_)));
        let (errors, hints): (Vec<_>, Vec<_>) =
            problems.into_iter().partition(|problem| problem.reason < Reason::BrokenLink);
        let first = |problems: Vec<Problem>| problems.into_iter().min_by(|a, b| a.reason.cmp(&b.reason));
        let hint = match first(hints) {
            hint if has_code => hint.filter(|hint| hint.reason < Reason::NoFunction),
            hint => hint.or_else(|| Some(Problem { file: name.clone(), reason: Reason::Empty })),
        };
        // Another function, such as `main` or a test, matters only if it may stand for a missing one.
        let is_answer = |version: &Version| match &version.error {
            Some(Reason::Code(diagnostic)) => version.function.is_some() || diagnostic.fix.is_some(),
            _ => true,
        };
        let hint = hint.or_else(|| first_error(&versions, |version| !is_answer(version)));
        let has_answer = versions.iter().any(is_answer);
        let error = first_error(&versions, |version| is_answer(version) || !has_answer).or(first(errors));
        Submission { functions, has_code, error, hint, name }
    }
}

/// The source of a function, if a version of it compiles. Versions that differ only in whitespace and
/// comments are copies.
fn only_source(function: usize, versions: &[Version]) -> Result<Option<String>, Box<Problem>> {
    let mut compiled =
        versions.iter().filter(|version| version.function == Some(function) && version.source.is_some());
    let Some(first) = compiled.next() else { return Ok(None) };
    let code = bare_code(first.source.as_deref().unwrap_or_default());
    let differs = |other: &&Version| bare_code(other.source.as_deref().unwrap_or_default()) != code;
    let Some(other) = compiled.find(differs) else {
        return Ok(first.source.clone());
    };
    let position = |version: &Version| format!("{}:{}", version.file, version.line);
    let reason = Reason::Conflict { function: SIGNATURES[function].name, other: position(other) };
    Err(Box::new(Problem { file: position(first), reason }))
}

/// A function's source without its comments and whitespace.
fn bare_code(source: &str) -> String {
    const LINE_BREAKS: [char; 6] = ['\n', '\r', '\u{b}', '\u{85}', '\u{2028}', '\u{2029}'];
    // In Python, `//` is a division.
    let is_python = source.starts_with(['d', 'D']);
    let (mut code, mut rest) = (String::new(), source);
    while let Some(first) = rest.chars().next() {
        let after = |begin: &str, end: &str| Some(rest.strip_prefix(begin)?.split_once(end)?.1);
        rest = if first == '#' || (!is_python && rest.starts_with("//")) {
            rest.split_once(LINE_BREAKS).map_or("", |(_, rest)| rest)
        } else if let Some(rest) = after("/*", "*/").or_else(|| after("\"\"\"", "\"\"\"")) {
            rest
        } else {
            code.extend(Some(first).filter(|first| !first.is_whitespace()));
            &rest[first.len_utf8()..]
        };
    }
    code
}

/// The first compile error, preferably in a function with a known name. Its position includes the file
/// name if several files contain functions.
fn first_error(versions: &[Version], counts: impl Fn(&Version) -> bool) -> Option<Problem> {
    let failed = versions.iter().filter(|version| version.error.is_some() && counts(version));
    let version = failed.min_by_key(|version| version.function.is_none())?;
    let has_other_files = versions.iter().any(|other| other.file != version.file);
    let file = if has_other_files { version.file.clone() } else { String::new() };
    Some(Problem { file, reason: version.error.clone()? })
}

impl Collector {
    fn add(&mut self, path: &str, document: Document) {
        let mut links = self.links.read(&document.candidates[0]);
        links.extend(self.links.read(&document.source));
        let is_empty = document.candidates[0].trim().is_empty() && document.source.is_empty();
        let mut reasons = vec![if is_empty { Reason::Empty } else { Reason::NoFunction }];
        match self.find_versions(path, document) {
            Ok(versions) => self.from_files.extend(versions),
            Err(reason) => reasons.push(reason),
        }
        for code in links {
            match code.and_then(|code| self.find_versions(path, Document::plain(code.to_string()))) {
                Ok(versions) => self.from_links.extend(versions),
                Err(reason) => reasons.push(reason),
            }
        }
        self.problems.extend(reasons.into_iter().map(|reason| Problem { file: path.to_string(), reason }));
    }

    /// Returns the definitions from the candidate text in which the most of them compile.
    fn find_versions(&mut self, path: &str, document: Document) -> Result<Vec<Version>, Reason> {
        let mut texts = document.candidates;
        let fits = |text: &String| self.text_bytes + text.len() as u64 <= limits::TEXT_BYTES;
        if !fits(&texts[0]) {
            // A long log or data file is no loss.
            let may_have_code = SIGNATURES.iter().any(|signature| texts[0].contains(signature.name));
            return if may_have_code { Err(Reason::TextTooLong) } else { Ok(Vec::new()) };
        }
        texts.retain(fits);
        self.text_bytes += texts.iter().map(String::len).max().unwrap_or(0) as u64;
        if document.is_autocorrected {
            texts.extend(texts.iter().map(|text| undo_capitals(text)).collect::<Vec<_>>());
        }
        texts.extend(without_false_comments(&texts[0]));
        texts.extend(without_line_prefixes(&texts[0]));
        texts.dedup();
        let room = limits::FUNCTIONS - self.from_files.len() - self.from_links.len();
        let mut candidates = Vec::new();
        for text in &texts {
            let definitions = find_definitions(text, &SIGNATURES);
            if definitions.len() > room {
                return Err(Reason::TooManyFunctions);
            }
            candidates.push(compile_all(path, text, &definitions));
        }
        let compiled =
            |versions: &[Version]| versions.iter().filter(|version| version.source.is_some()).count();
        let best =
            candidates.into_iter().min_by_key(|versions| (Reverse(compiled(versions)), versions.is_empty()));
        Ok(best.unwrap_or_default())
    }
}

fn compile_all(path: &str, text: &str, definitions: &[Definition]) -> Vec<Version> {
    let (mut line, mut column, mut counted) = (1, 1, 0);
    let version = |definition: &Definition| {
        for character in text[counted..definition.range.start].chars() {
            (line, column) = if character == '\n' { (line + 1, 1) } else { (line, column + 1) };
        }
        counted = definition.range.start;
        // Compile the definition on its own, so that locating each error does not rescan the whole text.
        let alone = Definition { range: 0..definition.range.len(), ..definition.clone() };
        let result = alone.checked_source(&text[counted..], &SIGNATURES);
        let body = bare_code(&text[definition.body.clone()]);
        Version {
            file: path.to_string(),
            function: definition.signature,
            source: result.as_ref().ok().cloned(),
            line,
            has_body: !["", "...", "…", "pass", "todo!()"].contains(&body.as_str()),
            error: result.err().map(|mut diagnostic| {
                diagnostic.column += if diagnostic.line == 1 { column - 1 } else { 0 };
                diagnostic.line += line - 1;
                Reason::Code(diagnostic)
            }),
        }
    };
    definitions.iter().map(version).collect()
}

/// In prose, `Task #1: fn …`, `https://…` and `src/*` begin no comment. Returns `None` if there are none.
fn without_false_comments(text: &str) -> Option<String> {
    let numbers = ('1'..='9').map(|digit| (format!("#{digit}"), format!(" {digit}")));
    let paths = ('a'..='z').map(|letter| (format!("{letter}/*"), format!("{letter}/ ")));
    let changed =
        numbers.chain(paths).fold(text.replace("://", ":  "), |text, (from, to)| text.replace(&from, &to));
    (changed != text).then_some(changed)
}

/// Removes the `>` of a quoted email and the line numbers of a listing. Returns `None` if there are none.
fn without_line_prefixes(text: &str) -> Option<String> {
    fn strip(line: &str) -> &str {
        let after_number =
            line.trim_start_matches(' ').trim_start_matches(|digit: char| digit.is_ascii_digit());
        match line.trim_start().starts_with(|digit: char| digit.is_ascii_digit()) {
            true => after_number.trim_start_matches(['.', ':', '|']),
            false => line.trim_start_matches('>'),
        }
    }
    // The code itself may continue a line with `>` or a number, but not the line that names a function.
    let is_prefixed_head =
        |line: &str| strip(line) != line && SIGNATURES.iter().any(|signature| line.contains(signature.name));
    text.lines().any(is_prefixed_head).then(|| text.split_inclusive('\n').map(strip).collect())
}

/// Changes the first letter of each line to lowercase.
fn undo_capitals(text: &str) -> String {
    let mut is_line_start = true;
    let undo = |character: char| {
        let result = if is_line_start { character.to_ascii_lowercase() } else { character };
        is_line_start = character == '\n' || (is_line_start && character.is_whitespace());
        result
    };
    text.chars().map(undo).collect()
}
