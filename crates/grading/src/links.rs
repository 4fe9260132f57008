//! Finds the share links in a submission, and extracts their code.

use model::rules::Rule;
use simulation::share::{self, Unreadable};

use crate::problem::Reason;

/// Enough for a share string with the longest allowed code, even if a mail program wrapped it.
const SHARE_BYTES_MAX: usize = 20_000;

/// Outside a URL, a shorter word is not taken for a share string.
const SHARE_BYTES_MIN: usize = 16;

/// The most possible share strings that are decoded for one student.
const CANDIDATES_MAX: usize = 100;

#[derive(Default)]
pub(crate) struct LinkReader {
    decoded: usize,
}

impl LinkReader {
    /// Returns the code of each link in `text`, or the reason why it has none.
    pub(crate) fn read(&mut self, text: &str) -> Vec<Result<&'static str, Reason>> {
        let starts = text.match_indices('v').map(|(at, _)| at).filter(|at| is_candidate(text, *at));
        let starts: Vec<usize> = starts.take(CANDIDATES_MAX - self.decoded).collect();
        self.decoded += starts.len();
        starts.into_iter().filter_map(|at| code(text, at)).collect()
    }
}

fn is_in_url(text: &str, at: usize) -> bool {
    ["?s=", "&s=", ";s=", "s%3D"].iter().any(|parameter| text[..at].ends_with(parameter))
}

/// Whether a share string may begin at `at`. Most places in an embedded base64 picture are ruled out.
fn is_candidate(text: &str, at: usize) -> bool {
    let is_part = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_".contains(byte);
    let (before, rest) = text.as_bytes().split_at(at);
    let begins_word = before.last().is_none_or(|byte| !is_part(byte) && !b"+/".contains(byte));
    let is_long = || rest.get(..SHARE_BYTES_MIN).is_some_and(|start| start.iter().all(is_part));
    matches!(rest.get(1), Some(b'1' | b'4')) && (is_in_url(text, at) || (begins_word && is_long()))
}

fn code(text: &str, at: usize) -> Option<Result<&'static str, Reason>> {
    match share::open(&text[at..text.floor_char_boundary(at + SHARE_BYTES_MAX)]) {
        Ok(shared) => {
            let code = shared.start.rules.iter().find_map(|rule| match rule {
                Rule::Written(code) => *code,
                _ => None,
            });
            Some(code.map(|code| code.text()).ok_or(Reason::LinkWithoutCode))
        }
        Err(Unreadable::Mistake(diagnostic)) => Some(Err(Reason::Code(Box::new(diagnostic), None))),
        // Unrelated text can resemble a share string, so report the error only for an actual link.
        Err(_) => is_in_url(text, at).then_some(Err(Reason::BrokenLink)),
    }
}
