//! Finds the function definitions in a text that may also contain prose, such as an email. It uses the
//! lexer but not the parser, so it ignores comments and also finds functions that do not compile. Time
//! and memory are linear in the length of the text.

use std::ops::Range;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::is_line_break;
use crate::head::{
    Head, Style, head, is_part_of_parameter, is_part_of_type, skip_return_type, split_parameters,
};
use crate::lexer::{Kind, NormalizedSource, Token, normalize_line_breaks};
use crate::parameter_order;
use crate::program::Program;
use crate::signature::Signature;
use crate::suggest::{nearest, position};

/// A function definition in a text. All ranges are byte ranges in that text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Definition {
    /// The name as it is written.
    pub name: String,
    /// The index of the signature with this name. `None` if the name is unknown, usually a typo.
    pub signature: Option<usize>,
    /// False for `main` and unit tests, whatever they are called.
    pub has_parameters: bool,
    /// The whole definition. If its braces do not close, it ends where the next definition begins.
    pub range: Range<usize>,
    /// The names of the parameters, in the signature's order even if they were written in another.
    /// Empty if the function is unknown.
    pub parameters: Vec<String>,
    /// The body, without its braces.
    pub body: Range<usize>,
}

/// A function that compiles on its own.
#[derive(Debug)]
pub struct CheckedSource {
    pub source: String,
    pub lint: Option<Diagnostic>,
}

impl Definition {
    /// Compiles this function. `text` is the text in which it was found, and diagnostics have their position
    /// in it.
    ///
    /// # Errors
    /// Returns the first error.
    pub fn checked_source(
        &self,
        text: &str,
        signatures: &'static [Signature],
    ) -> Result<CheckedSource, Diagnostic> {
        let source = normalize_line_breaks(text[self.range.clone()].trim_end());
        let in_text =
            |diagnostic: Diagnostic| diagnostic.moved_by(self.range.start as u32).with_line_and_column(text);
        let lint = Program::check(&source, signatures).map_err(in_text)?.map(in_text);
        Ok(CheckedSource { source, lint })
    }

    /// The body, with the parameters renamed to those of `signature`. A variable that already has one of
    /// these names gets a suffix, so that the meaning stays the same.
    pub fn standard_body(&self, text: &str, signature: &Signature) -> String {
        let body = &normalize_line_breaks(&text[self.body.clone()]);
        let standard: Vec<&str> = signature.parameters.iter().map(|(name, _)| *name).collect();
        let written: Vec<&str> = self.parameters.iter().map(String::as_str).take(standard.len()).collect();
        let normalized = NormalizedSource::new(body);
        let (mut renamed, mut copied, mut is_field) = (String::new(), 0, false);
        for token in normalized.tokens() {
            let is_variable = token.kind == Kind::Name && !is_field;
            is_field = token.is(".");
            let name = match written.iter().position(|name| *name == token.text) {
                Some(nth) if is_variable => standard[nth].to_string(),
                None if is_variable && standard[..written.len()].contains(&token.text) => {
                    [token.text, "_2"].concat()
                }
                _ => continue,
            };
            renamed += &body[copied..token.range.begin as usize];
            renamed += &name;
            copied = token.range.end as usize;
        }
        renamed + &body[copied..]
    }
}

/// The most tokens between the parentheses of a definition. This keeps the search linear.
const PARAMETER_TOKENS_MAX: usize = 60;

/// The definitions in `text`, in order. The same function may occur more than once.
pub fn find_definitions(text: &str, signatures: &[Signature]) -> Vec<Definition> {
    let normalized = NormalizedSource::new(&normalize_line_breaks(text));
    let names: Vec<&str> = signatures.iter().map(|signature| signature.name).collect();
    let finder = Finder { text, tokens: &normalized.tokens(), signatures, names: &names };
    let mut starts = Vec::new();
    let mut at = 0;
    while at < finder.tokens.len() {
        let start = finder.start_at(at);
        at = start.as_ref().map_or(at + 1, |start| start.head.open);
        starts.extend(start);
    }
    let limits = starts.iter().skip(1).map(|next| next.first).chain([finder.tokens.len() - 1]);
    starts.iter().zip(limits).map(|(start, limit)| finder.definition(start, limit)).collect()
}

struct Finder<'a> {
    text: &'a str,
    tokens: &'a [Token<'a>],
    signatures: &'a [Signature],
    names: &'a [&'a str],
}

/// The part of a definition before its body. The numbers are token indexes.
struct Start<'a> {
    first: usize,
    head: Head<'a>,
    /// The last token of the parameter list, usually a closing parenthesis.
    close: usize,
    /// The `{`, `:` or `=>` that opens the body, unless it is missing.
    opener: Option<usize>,
}

impl<'a> Finder<'a> {
    fn start_at(&self, first: usize) -> Option<Start<'a>> {
        let (tokens, head) = (self.tokens, head(self.tokens, first)?);
        let keyword = self.text[tokens[first].range.to_range()].to_ascii_lowercase();
        let is_known = position(head.name.text, self.names).is_some();
        let is_typo = || head.style == Style::Keyword && nearest(head.name.text, self.names).is_some();
        // In Go and Rust, `if is_majority(votes, servers) {` looks like a method without a return type.
        let is_call = head.style == Style::Typed
            && first > 0
            && tokens[first - 1].is_any(&["if", "while", "for", "match", "&&", "||", "!", "."])
            && (!tokens[first].begins_line || tokens[first - 1].is_any(&["&&", "||"]));
        if is_call || !(is_known || keyword == "fn" || is_typo()) {
            return None;
        }
        if head.style == Style::Lambda {
            let colon =
                (head.open..tokens.len()).take(PARAMETER_TOKENS_MAX).find(|at| tokens[*at].is(":"))?;
            return Some(Start { first, head, close: colon - 1, opener: Some(colon) });
        }
        let has_parenthesis = tokens[head.open].is("(");
        let close = match has_parenthesis {
            true => (head.open + 1..tokens.len())
                .take(PARAMETER_TOKENS_MAX)
                .find(|at| !is_part_of_parameter(tokens[*at]))
                .filter(|at| tokens[*at].is(")")),
            false => (head.style == Style::Assigned).then_some(head.open),
        };
        // Prose mentions functions too, so a definition needs a body, or `fn` at the start of a line.
        let opener =
            close.map(|close| skip_return_type(tokens, close + 1)).filter(|at| match tokens[*at].text {
                "{" => head.style != Style::Assigned || tokens[head.open - 1].is("fn"),
                ":" => keyword == "def" || (keyword == "fn" && tokens[first].begins_line),
                // The lexer reads `=>` as `>=`, but `let is_majority = count >= needed` is no function.
                ">=" => head.style == Style::Assigned && &self.text[tokens[*at].range.to_range()] == "=>",
                _ => false,
            });
        let is_broken = head.style == Style::Keyword
            && has_parenthesis
            && (keyword == "fn" || keyword == "def")
            && (tokens[first].begins_line || close.is_none());
        // Parameters such as `({ waiting, limit })` get a diagnostic from the parser.
        let has_unusual_parameters = is_known
            && tokens[first].begins_line
            && match head.style {
                Style::Keyword => has_parenthesis && close.is_none() || tokens[head.open].is("<"),
                _ => has_parenthesis && tokens[head.open + 1].is("{"),
            };
        let is_foreign = || is_known && has_parenthesis && self.precedes_body(head.open);
        (opener.is_some() || is_broken || has_unusual_parameters || is_foreign()).then(|| Start {
            first,
            head,
            close: close.unwrap_or(head.open),
            opener,
        })
    }

    /// Whether the parentheses that begin at `open` hold parameters and are followed by a body, in whatever
    /// syntax. Such a function is a definition even if the parser refuses it, so that its author learns why.
    fn precedes_body(&self, open: usize) -> bool {
        let (list, mut depth) = (&self.tokens[open..self.tokens.len().min(open + PARAMETER_TOKENS_MAX)], 0);
        let Some(close) = list.iter().position(|token| {
            depth += i32::from(token.is("(")) - i32::from(token.is(")"));
            depth == 0
        }) else {
            return false;
        };
        let is_qualifier = |token: &&Token| {
            !token.begins_line && (is_part_of_type(**token) || token.is_any(&["let", ":", "->", "?"]))
        };
        let next = list[close + 1..].iter().find(|token| !is_qualifier(token));
        let opens_body = |token: &Token| {
            token.is_any(&["{", "="]) || &self.text[token.range.to_range()] == "=>" || token.is("return")
        };
        list[1].kind != Kind::Number && close > 1 && next.is_some_and(opens_body)
    }

    /// `limit` is the index of the first token of the next definition, or of the `Kind::End` token.
    fn definition(&self, start: &Start, limit: usize) -> Definition {
        let tokens = self.tokens;
        let begin = |at: usize| tokens[at].range.begin as usize;
        let end = |at: usize| tokens[at].range.end as usize;
        let opener = start.opener.filter(|opener| *opener < limit);
        let opener = opener.map(|at| at + usize::from(tokens[at].is(">=") && tokens[at + 1].is("{")));
        let (body, last) = match opener {
            Some(opener) if tokens[opener].is("{") => match self.closing_brace(opener, limit) {
                Some(close) => (end(opener)..begin(close), end(close)),
                None => (end(opener)..begin(limit), begin(limit)),
            },
            Some(opener) => {
                let mut last = end(self.dedent(opener, limit, tokens[start.first].indent) - 1);
                // The lexer reads a final `// 2` as a comment, but it is part of the lambda.
                if start.head.style == Style::Lambda {
                    let rest = &self.text[last..begin(limit).max(last)];
                    last += rest.find(is_line_break).unwrap_or(rest.len());
                }
                (end(opener)..last, last)
            }
            None => (begin(limit)..begin(limit), begin(limit)),
        };
        let Head { name, open, .. } = start.head;
        let signature = position(name.text, self.names);
        let list = &tokens[open..=start.close];
        let parameters = signature.map(|nth| &self.signatures[nth]).map(|signature| {
            parameter_order::restore(split_parameters(list, start.head.style, signature), signature)
        });
        let parameters =
            parameters.iter().flatten().map(|parameter| parameter.name.text.to_string()).collect();
        Definition {
            name: name.text.to_string(),
            signature,
            has_parameters: !(tokens[open].is("(") && tokens[open + 1].is(")")),
            range: begin(start.first)..last,
            parameters,
            body,
        }
    }

    fn closing_brace(&self, open: usize, limit: usize) -> Option<usize> {
        let mut depth = 0;
        (open..limit).find(|at| {
            depth += i32::from(self.tokens[*at].is("{")) - i32::from(self.tokens[*at].is("}"));
            depth == 0
        })
    }

    /// The index of the first token after `opener` that begins a line indented by at most `indent`,
    /// outside parentheses.
    fn dedent(&self, opener: usize, limit: usize, indent: u16) -> usize {
        let mut depth = 0;
        let is_outside = |at: &usize| {
            let token = self.tokens[*at];
            let is_outside = depth <= 0 && token.begins_line && token.indent <= indent;
            depth += i32::from(token.is("(")) - i32::from(token.is(")"));
            is_outside || token.kind == Kind::End
        };
        (opener + 1..limit).find(is_outside).unwrap_or(limit)
    }
}
