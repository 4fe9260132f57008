//! Finds the constants that a text defines outside its functions. A [`Definition`] is compiled on its own, so
//! the compiler takes them for unknown names.

use std::collections::BTreeSet;

use crate::definitions::Definition;
use crate::diagnostic::Diagnostic;
use crate::lexer::{Kind, NormalizedSource, Token, normalize_line_breaks};

pub struct OuterNames(BTreeSet<String>);

impl OuterNames {
    /// `definitions` are those that were found in `text`.
    pub fn find(text: &str, definitions: &[Definition]) -> OuterNames {
        let normalized = NormalizedSource::new(&normalize_line_breaks(text));
        let tokens = normalized.tokens();
        let is_inside = |token: &Token| {
            let at = token.range.begin as usize;
            let next = definitions.partition_point(|definition| definition.range.end <= at);
            definitions.get(next).is_some_and(|definition| definition.range.contains(&at))
        };
        // Deeper lines belong to other functions, except in Go's `const ( … )`.
        let indent = tokens.iter().find(|token| is_inside(token)).map_or(0, |token| token.indent);
        let (mut names, mut is_in_group) = (BTreeSet::new(), false);
        for line in tokens.chunk_by(|_, next| !next.begins_line).filter(|line| !is_inside(&line[0])) {
            if line[0].indent <= indent {
                is_in_group = matches!(line, [first, open] if first.is("let") && open.is("("));
            } else if !is_in_group {
                continue;
            }
            let sign = line.iter().position(|token| token.is_any(&["=", ":="])).unwrap_or(0);
            let declared = line[..sign].iter().filter(|token| token.kind == Kind::Name);
            names.extend(declared.map(|token| token.text.to_string()));
        }
        OuterNames(names)
    }

    /// Replaces "Unknown name" if the name is one of these. `source` is the text that was compiled.
    pub fn explain(&self, error: Diagnostic, source: &str) -> Diagnostic {
        let is_unknown = matches!(error.key, "written.unknown" | "written.unknown-only");
        let is_field = source[..error.range.begin as usize].ends_with('.');
        match source.get(error.range.to_range()).filter(|name| self.0.contains(*name)) {
            Some(name) if is_unknown && !is_field => Diagnostic {
                key: "written.outside",
                args: vec![("sign", name.to_string())],
                fix: None,
                ..error
            },
            _ => error,
        }
    }
}
