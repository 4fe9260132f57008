//! Finds the name that the user probably meant, for the "did you mean" suggestion in diagnostics.

/// The known name that differs from `name` by a typo or starts with it. Case and underscores are
/// ignored. `None` if several are equally close, because a wrong guess would introduce a bug.
pub(crate) fn nearest<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    let name = canonical(name);
    let edits = |other: &&'a str| {
        let canonical = canonical(other);
        let limit = (name.len().max(canonical.len()) + 1) / 4;
        let is_prefix = name.len() > 2 && canonical.starts_with(&name);
        let is_far = !is_prefix && name.len().abs_diff(canonical.len()) > limit;
        let edits = if is_prefix { 1 } else { (!is_far).then(|| strsim::osa_distance(&name, &canonical))? };
        (edits <= limit).then_some((edits, *other))
    };
    let close: Vec<(usize, &str)> = known.iter().filter_map(edits).collect();
    let (least, best) = *close.iter().min()?;
    close.iter().all(|(edits, other)| *edits > least || *other == best).then_some(best)
}

/// The index of `name` in `known`. Case and underscores are ignored, so `lastTerm` is `last_term`.
pub(crate) fn position(name: &str, known: &[&str]) -> Option<usize> {
    known.iter().position(|other| is_same(name, other))
}

pub(crate) fn is_same(one: &str, other: &str) -> bool {
    letters(one).eq(letters(other))
}

fn letters(name: &str) -> impl Iterator<Item = u8> {
    name.bytes().filter(|byte| *byte != b'_').map(|byte| byte.to_ascii_lowercase())
}

/// Lowercases a name and removes underscores, so that `lastTerm` matches `last_term`.
fn canonical(name: &str) -> String {
    name.replace('_', "").to_ascii_lowercase()
}
