//! Finds the name that the user probably meant, for the "did you mean" suggestion in diagnostics.

/// The closest known name, provided that it differs in at most a third of its characters, or starts with
/// `name`. Case and underscores are ignored.
pub(crate) fn nearest<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    let name = canonical(name);
    let mut best = None;
    for other in known {
        let canonical = canonical(other);
        let is_prefix = name.len() > 2 && canonical.starts_with(&name);
        let edits = if is_prefix { 1 } else { distance(&name, &canonical) };
        let limit = name.len().max(canonical.len()).div_ceil(3);
        if edits <= limit && best.is_none_or(|(least, _)| edits < least) {
            best = Some((edits, *other));
        }
    }
    best.map(|(_, other)| other)
}

/// Lowercases a name and removes underscores, so that `lastTerm` matches `last_term`.
fn canonical(name: &str) -> Vec<u8> {
    name.bytes().filter(|byte| *byte != b'_').map(|byte| byte.to_ascii_lowercase()).collect()
}

/// The Levenshtein distance: how many bytes must be inserted, deleted or replaced.
fn distance(one: &[u8], other: &[u8]) -> usize {
    let mut row: Vec<usize> = (0..=other.len()).collect();
    for (done, byte) in one.iter().enumerate() {
        let mut diagonal = std::mem::replace(&mut row[0], done + 1);
        for (nth, other_byte) in other.iter().enumerate() {
            let least = (diagonal + usize::from(byte != other_byte)).min(row[nth] + 1).min(row[nth + 1] + 1);
            diagonal = std::mem::replace(&mut row[nth + 1], least);
        }
    }
    row[other.len()]
}
