//! Collects the functions that one student or team submitted. They come from the submission's files and,
//! for functions that no file defines, from share links.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use dsl::{
    CheckedSource, Definition, Diagnostic, OuterNames, bare_code, find_definitions, without_integer_ceil,
};
use model::decisions::SIGNATURES;

use crate::cleaning::clean;
use crate::file::File;
use crate::formats::Document;
use crate::limits;
use crate::links::LinkReader;
use crate::namesakes::different_namesake;
use crate::problem::{Problem, Reason};
use crate::unpack::for_each_document;

pub(crate) struct Submission {
    pub name: String,
    /// The submitted functions, by their index in `SIGNATURES`.
    pub functions: BTreeMap<usize, Function>,
    /// Whether any function was found, even one with an unknown name.
    pub has_code: bool,
    /// A function with a misspelled name, or a file that may contain code but could not be read.
    pub error: Option<Problem>,
    /// Why functions may be missing, such as a PDF file. It is irrelevant if none are missing.
    pub hint: Option<Problem>,
}

pub(crate) struct Function {
    /// `None` if no version of the function compiles, or if different ones do.
    pub source: Option<String>,
    /// Why a version cannot be read.
    pub error: Option<Problem>,
    /// The likely cause if the function fails.
    pub lint: Option<Problem>,
}

/// One definition of a function.
struct Version {
    file: String,
    line: u32,
    /// The index in `SIGNATURES`.
    function: Option<usize>,
    compiled: Result<CheckedSource, Diagnostic>,
    /// False for a placeholder, such as `{ ... }`.
    has_body: bool,
    has_parameters: bool,
}

/// The code in a link is part of a stored run, and keeps the meaning that it has there.
#[derive(Clone, Copy)]
enum Origin {
    File,
    Link,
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
    pub(crate) fn read(name: String, files: Vec<File>) -> Submission {
        let mut collector = Collector::default();
        collector.problems.extend(different_namesake(&files));
        let unreadable = for_each_document(files, &mut |path, document| collector.add(path, document));
        let Collector { from_files: mut versions, from_links, mut problems, .. } = collector;
        problems.extend(unreadable);
        let in_files: BTreeSet<_> = versions.iter().map(|version| version.function).collect();
        versions.extend(from_links.into_iter().filter(|version| !in_files.contains(&version.function)));
        // A signature without a body is only a mention, and one without parameters a test, if the function is
        // defined too.
        let is_complete = |version: &Version| version.has_body && version.has_parameters;
        let defined: BTreeSet<_> =
            versions.iter().filter(|version| is_complete(version)).map(|version| version.function).collect();
        versions.retain(|version| is_complete(version) || !defined.contains(&version.function));

        let submitted: BTreeSet<usize> = versions.iter().filter_map(|version| version.function).collect();
        let functions: BTreeMap<usize, Function> =
            submitted.into_iter().map(|function| (function, Function::of(function, &versions))).collect();

        let has_code =
            !versions.is_empty() || problems.iter().any(|problem| matches!(problem.reason, Reason::Code(..)));
        let (errors, hints): (Vec<_>, Vec<_>) =
            problems.into_iter().partition(|problem| problem.reason < Reason::BrokenLink);
        let first = |problems: Vec<Problem>| problems.into_iter().min_by(|a, b| a.reason.cmp(&b.reason));
        let hint = match first(hints) {
            hint if has_code => hint.filter(|hint| hint.reason < Reason::NoFunction),
            hint => hint.or_else(|| Some(Problem { file: name.clone(), reason: Reason::Empty })),
        };
        // Another function, such as `main` or a test, is an error only if it stands for a missing one.
        let is_missing = |name: &str| !functions.keys().any(|function| SIGNATURES[*function].name == name);
        let is_misspelled = |version: &Version, error: &Diagnostic| {
            version.has_parameters && error.fix.as_ref().is_some_and(|fix| is_missing(&fix.text))
        };
        let unknown = versions.iter().filter(|version| version.function.is_none());
        let mut unknown = unknown.filter_map(|version| Some((version, version.compiled.as_ref().err()?)));
        let problem = |(version, error): (&Version, &Diagnostic)| version.problem(error, &versions);
        let misspelled = unknown.clone().find(|(version, error)| is_misspelled(version, error)).map(problem);
        let other = unknown.next().map(problem);
        let error = misspelled.or(other.clone().filter(|_| functions.is_empty())).or(first(errors));
        Submission { functions, has_code, error, hint: hint.or(other), name }
    }
}

impl Function {
    /// Versions that differ only in whitespace and comments are copies.
    fn of(function: usize, all: &[Version]) -> Function {
        let versions = all.iter().filter(|version| version.function == Some(function));
        let mut compiled =
            versions.clone().filter_map(|version| Some((version, version.compiled.as_ref().ok()?)));
        let mut errors =
            versions.filter_map(|version| Some(version.problem(version.compiled.as_ref().err()?, all)));
        let Some((first, CheckedSource { source, lint })) = compiled.next() else {
            return Function { source: None, error: errors.next(), lint: None };
        };
        let code = bare_code(source);
        if let Some((other, _)) = compiled.find(|(_, other)| bare_code(&other.source) != code) {
            let position = |version: &Version| format!("{}:{}", version.file, version.line);
            let reason = Reason::Conflict { function: SIGNATURES[function].name, other: position(other) };
            return Function {
                source: None,
                error: Some(Problem { file: position(first), reason }),
                lint: None,
            };
        }
        let lint = lint.as_ref().map(|lint| first.problem(lint, all));
        Function { source: Some(source.clone()), error: errors.next(), lint }
    }
}

impl Version {
    /// The position includes the file name if several files contain functions.
    fn problem(&self, diagnostic: &Diagnostic, all: &[Version]) -> Problem {
        let has_other_files = all.iter().any(|other| other.file != self.file);
        let file = if has_other_files { self.file.clone() } else { String::new() };
        Problem {
            file,
            reason: Reason::Code(Box::new(diagnostic.clone()), self.function.map(|nth| SIGNATURES[nth].name)),
        }
    }
}

impl Collector {
    fn add(&mut self, path: &str, document: Document) {
        let mut links = self.links.read(&document.text);
        links.extend(self.links.read(&document.source));
        let is_empty = document.text.trim().is_empty() && document.source.is_empty();
        let mut reasons = vec![if is_empty { Reason::Empty } else { Reason::NoFunction }];
        match self.find_versions(path, &document, Origin::File) {
            Ok(versions) => self.from_files.extend(versions),
            Err(reason) => reasons.push(reason),
        }
        for code in links {
            match code
                .and_then(|code| self.find_versions(path, &Document::plain(code.to_string()), Origin::Link))
            {
                Ok(versions) => self.from_links.extend(versions),
                Err(reason) => reasons.push(reason),
            }
        }
        self.problems.extend(reasons.into_iter().map(|reason| Problem { file: path.to_string(), reason }));
    }

    fn find_versions(
        &mut self,
        path: &str,
        document: &Document,
        origin: Origin,
    ) -> Result<Vec<Version>, Reason> {
        if self.text_bytes + document.text.len() as u64 > limits::TEXT_BYTES {
            // A long log or data file is no loss.
            let may_have_code = SIGNATURES.iter().any(|signature| document.text.contains(signature.name));
            return if may_have_code { Err(Reason::TextTooLong) } else { Ok(Vec::new()) };
        }
        self.text_bytes += document.text.len() as u64;
        let text = match origin {
            Origin::File => without_integer_ceil(&clean(document), &SIGNATURES),
            Origin::Link => clean(document),
        };
        let definitions = find_definitions(&text, &SIGNATURES);
        if self.from_files.len() + self.from_links.len() + definitions.len() > limits::FUNCTIONS {
            return Err(Reason::TooManyFunctions);
        }
        Ok(compile_all(path, &text, &definitions))
    }
}

fn compile_all(path: &str, text: &str, definitions: &[Definition]) -> Vec<Version> {
    let (mut line, mut column, mut counted) = (1, 1, 0);
    let outer_names = LazyCell::new(|| OuterNames::find(text, definitions));
    let version = |definition: &Definition| {
        for character in text[counted..definition.range.start].chars() {
            (line, column) = if character == '\n' { (line + 1, 1) } else { (line, column + 1) };
        }
        counted = definition.range.start;
        // Compile the definition on its own, so that locating each error does not rescan the whole text.
        let alone = Definition { range: 0..definition.range.len(), ..definition.clone() };
        let in_text = |mut diagnostic: Diagnostic| {
            diagnostic.column += if diagnostic.line == 1 { column - 1 } else { 0 };
            diagnostic.line += line - 1;
            diagnostic
        };
        let compiled = alone.checked_source(&text[counted..], &SIGNATURES);
        let compiled = compiled.map_err(|error| in_text(outer_names.explain(error, &text[counted..])));
        let body = bare_code(&text[definition.body.clone()]);
        Version {
            file: path.to_string(),
            line,
            function: definition.signature,
            compiled: compiled.map(|checked| CheckedSource { lint: checked.lint.map(in_text), ..checked }),
            has_body: !["", "...", "…", "pass", "todo!()"].contains(&body.as_str()),
            has_parameters: definition.has_parameters,
        }
    };
    definitions.iter().map(version).collect()
}
