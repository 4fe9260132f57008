//! All output of the program goes through this module. Code, file names, server names and logs come from
//! strangers, so control characters are replaced before they reach a terminal.

use std::io::{self, ErrorKind, Write as _};

use anyhow::{Context, Result};

use crate::Outcome;

/// Writes to standard output. A closed pipe, as with `| head`, is not an error.
pub fn print(text: &str, outcome: Outcome) -> Result<Outcome> {
    ignore_closed_pipe(io::stdout().write_all(sanitize(text).as_bytes())).map(|()| outcome)
}

/// Writes a line to standard error. A failure is ignored, because there is nowhere to report it.
pub fn print_stderr(line: &str) {
    let _ = writeln!(io::stderr(), "{}", sanitize(line));
}

pub fn ignore_closed_pipe(result: io::Result<()>) -> Result<()> {
    match result {
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        result => result.context("cannot write to standard output"),
    }
}

/// Replaces the characters that could start an escape sequence, overwrite a line or reverse its
/// direction. This also applies to a pipe, because its other end is often a terminal.
///
/// Whitespace stays whitespace, so that printed code still compiles.
fn sanitize(text: &str) -> String {
    let replace = |(at, character): (usize, char)| match character {
        '\n' | '\t' => character,
        '\r' if text[at..].starts_with("\r\n") => character,
        '\r' => '\n',
        '\u{b}' | '\u{c}' | '\u{85}' => ' ',
        '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => char::REPLACEMENT_CHARACTER,
        _ if character.is_control() => char::REPLACEMENT_CHARACTER,
        _ => character,
    };
    text.char_indices().map(replace).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_line_breaks_and_tabs_keep_their_effect() {
        assert_eq!(sanitize("철수\t✓\r\nb\n"), "철수\t✓\r\nb\n");
        assert_eq!(sanitize("\u{1b}]0;title\u{7} \u{9b}2J \u{8}\u{202e}"), "�]0;title� �2J ��");
        assert_eq!(sanitize("broken\rkept\u{c}"), "broken\nkept ");
    }
}
