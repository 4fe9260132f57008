//! Finds the name that the user probably meant, for the "did you mean" suggestion in diagnostics.

/// The closest known name, provided that it differs in at most a third of its characters, or starts with
/// `name`. Case and underscores are ignored.
pub(crate) fn nearest<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    let name = plain(name);
    let mut best = None;
    for other in known {
        let plain = plain(other);
        let is_begun = name.len() > 2 && plain.starts_with(&name);
        let far = if is_begun { 1 } else { distance(&name, &plain) };
        let limit = name.len().max(plain.len()).div_ceil(3);
        if far <= limit && best.is_none_or(|(least, _)| far < least) {
            best = Some((far, *other));
        }
    }
    best.map(|(_, other)| other)
}

/// Lowercases a name and removes underscores, so that `lastTerm` matches `last_term`.
fn plain(name: &str) -> Vec<u8> {
    name.bytes().filter(|byte| *byte != b'_').map(|byte| byte.to_ascii_lowercase()).collect()
}

/// The Levenshtein distance: how many bytes must be inserted, deleted or replaced.
fn distance(one: &[u8], other: &[u8]) -> usize {
    let mut row: Vec<usize> = (0..=other.len()).collect();
    for (done, letter) in one.iter().enumerate() {
        let mut diagonal = std::mem::replace(&mut row[0], done + 1);
        for (nth, its) in other.iter().enumerate() {
            let least = (diagonal + usize::from(letter != its)).min(row[nth] + 1).min(row[nth + 1] + 1);
            diagonal = std::mem::replace(&mut row[nth + 1], least);
        }
    }
    row[other.len()]
}
